"""The recipe "A nightly sync" keeps every vector with its text, and pays only for new texts."""

import json
import re
import shlex
import sys
from contextlib import closing
from functools import partial
from itertools import count
from typing import NamedTuple

import pytest
from weaviate_codegen.cli import main as codegen

from tests.docs import projects
from tests.support.indexes import assert_searchable
from tests.support.pages import blocks
from tests.support.providers import serving_provider
from tests.support.servers import NEWEST
from tests.support.stand_ins import URL, answer
from tests.support.tools import environment, load_module, run_python
from weaviate.connect.encoding import ServerUrl
from weaviate.connect.http import HttpTransport
from weaviate.exceptions import BatchError, WeaviateBaseError
from weaviate.local import HashingVectorizer, LocalTransport

PAGE = projects.RECIPES / "nightly-sync.md"
SQLMODEL, DJANGO, VECTORIZER = ("\n".join(code) for _, code in blocks(PAGE, ("py no-run", "json")))

READS = "graphql", "Search", "Aggregate"


class Row(NamedTuple):
    id: int
    title: str
    body: str | None
    likes: int | None

    @property
    def text(self):
        return f"{self.title}\n{self.body or ''}".strip()


CHANGES = {
    "nothing": (Row(1, "R&D", 'A 27" screen', 1), Row(1, "R&D", 'A 27" screen', 1)),
    "a text": (Row(2, "Tides", "The moon", 2), Row(2, "Tides", "The sun", 2)),
    "a text becomes NULL": (Row(3, "Bread", "Flour", 3), Row(3, "Bread", None, 3)),
    "all texts are emptied": (Row(4, "Owls", "At night", 4), Row(4, "", " ", 4)),
    "a first text": (Row(5, "", None, 5), Row(5, "Bees", None, 5)),
    "a number": (Row(6, "Eels", None, 6), Row(6, "Eels", None, 60)),
    "a number becomes NULL": (Row(7, "Salt", "From the sea", 7), Row(7, "Salt", "From the sea", None)),
    "a number of a row without a text": (Row(8, "", None, 8), Row(8, "", None, 80)),
    "deleted": (Row(9, "Ice", "It melts", 9), None),
    "new": (None, Row(10, "Rain", "Clouds", 10)),
}
MONDAY = [before for before, _ in CHANGES.values() if before]
TUESDAY = [after for _, after in CHANGES.values() if after]
NEW_TEXTS_OF_TUESDAY = ["Bees", "Bread", "Rain\nClouds", "Tides\nThe sun"]
SAMPLE = 3
"""The most unchanged texts that a night embeds to check the model."""


def vector_of(text):
    return list(HashingVectorizer(32).vector(text))


class Model:
    """An embedding model that records its texts, and fails after `calls_left` calls."""

    def __init__(self):
        self.texts, self.calls_left = [], sys.maxsize

    def __call__(self, texts):
        if not self.calls_left:
            raise MemoryError
        self.calls_left -= 1
        self.texts += texts
        return [vector_of(text) for text in texts]

    def respond(self, request):
        return answer(200, {"embeddings": self(json.loads(request.content)["input"])})


class Link:
    """A transport that passes on only the first writes. The server sees the same of a process that is killed."""

    def __init__(self, transport, writes):
        self.transport, self.writes, self.counter = transport, writes, count()

    def send(self, request, deadline):
        is_write = request.method not in {"GET", "HEAD"} and not request.target.endswith(READS)
        if is_write and next(self.counter) >= self.writes:
            return answer(401)
        return self.transport.send(request, deadline)

    def close(self):
        """Stay open for the next night."""


class Project:
    """The files of the page, with a model and a server."""

    def __init__(self, model, transport):
        self.model, self.transport = model, transport
        generate = next(step for step in projects.steps(PAGE) if isinstance(step, projects.Command))
        load_module("schema.py")
        assert codegen(shlex.split(generate.line)[1:]) == 0
        load_module("models.py")
        self.library, self.job = load_module("library.py"), load_module("sync.py")
        self.job.model = model
        with self.client() as client:
            client.schema.delete_all()
            client.schema.ensure(self.library)

    def client(self, writes=sys.maxsize):
        self.job.TypedClient = partial(self.library.TypedClient, transport=Link(self.transport, writes))
        return self.job.connect(URL)

    def night(self, rows, writes=sys.maxsize):
        """Run the job with a new client, and return the texts that were embedded."""
        self.model.texts.clear()
        with self.client(writes) as client:
            self.job.sync(client, iter(rows))
        return sorted(self.model.texts)

    def stored(self):
        """Return the vector of each stored row."""
        with self.client() as client:
            articles = client.data_object.iterate(self.library.Article, include=["vector"])
            return {Row(each.post_id, each.title, each.body, each.likes): each.additional.vector for each in articles}

    def assert_has(self, rows):
        assert self.stored() == {row: pytest.approx(vector_of(row.text)) if row.text else None for row in rows}

    def assert_searchable(self):
        with self.client() as client:
            assert_searchable(client, "Article")


def on(*versions):
    servers = (pytest.param(each, marks=pytest.mark.starts_server(each)) for each in versions)
    return pytest.mark.parametrize("transport", ["memory", *servers], indirect=True)


@pytest.fixture(autouse=True)
def _files_of_the_page(tmp_path, monkeypatch):
    projects.save_files(PAGE, tmp_path)
    monkeypatch.chdir(tmp_path)
    for name in "library", "models", "schema", "sync":  # other tests have modules of these names
        monkeypatch.setitem(sys.modules, name, None)


@pytest.fixture
def model():
    return Model()


@pytest.fixture
def transport(request, model):
    """Local mode, or a server that no other file shares."""
    version = getattr(request, "param", "memory")
    if version == "memory":
        transport = LocalTransport(vectorizer=model)
    else:
        settings = {"ENABLE_MODULES": "text2vec-ollama"} if version == NEWEST else {"AUTOSCHEMA_ENABLED": "false"}
        transport = HttpTransport(ServerUrl.parse(request.getfixturevalue("server")(version, settings).url))
    with closing(transport):
        yield transport


@pytest.fixture
def project(model, transport, request, tmp_path):
    if "1.24" in request.node.name:  # the page advises the import for this server
        job = tmp_path / "sync.py"
        job.write_text(job.read_text().replace("update_objects(Article, articles", "import_objects(articles, Article"))
        job.write_text(job.read_text().replace(" upsert=True,", ""))
    return Project(model, transport)


@on("1.24", NEWEST)
def test_a_night_embeds_only_new_texts_and_a_quiet_night_writes_nothing(project):
    assert project.night(MONDAY) == sorted(row.text for row in MONDAY if row.text)
    project.assert_has(MONDAY)

    paid = project.night(TUESDAY)
    assert set(paid) >= set(NEW_TEXTS_OF_TUESDAY)
    assert len(paid) <= len(NEW_TEXTS_OF_TUESDAY) + SAMPLE
    project.assert_has(TUESDAY)

    assert len(project.night(TUESDAY, writes=0)) <= SAMPLE
    project.assert_has(TUESDAY)
    project.assert_searchable()


@on("1.24", NEWEST)
def test_a_vector_search_no_longer_finds_an_emptied_text(project):
    project.night(MONDAY)
    project.night(TUESDAY)

    with project.client() as client:
        hits = client.query.get(project.library.Article).with_near_vector({"vector": vector_of("Owls")}).do()

    assert {hit.post_id for hit in hits} == {row.id for row in TUESDAY if row.text}


@pytest.mark.stress
@pytest.mark.each_commit
@on(NEWEST)
def test_after_the_model_has_failed_halfway_the_next_night_pays_only_for_the_rest(project, model):
    drafts = [Row(number, f"Draft {number}", None, 0) for number in range(100, 200)]
    finals = [row._replace(title=f"Final {row.id}") for row in drafts]
    project.night(MONDAY + drafts)
    project.assert_has(MONDAY + drafts)

    model.calls_left = 2  # the sample, and one batch
    with pytest.raises(MemoryError):
        project.night(TUESDAY + finals)
    paid = list(model.texts)
    project.assert_has(project.stored())

    model.calls_left = sys.maxsize
    rest = project.night(TUESDAY + finals)

    project.assert_has(TUESDAY + finals)
    assert len(paid) > SAMPLE
    assert len(paid + rest) <= len(NEW_TEXTS_OF_TUESDAY + finals) + 2 * SAMPLE
    project.assert_searchable()


@on(NEWEST)
@pytest.mark.parametrize("wednesday", [TUESDAY, MONDAY], ids=["changes stay", "changes are undone"])
def test_a_night_can_end_after_any_write(project, wednesday):
    for writes in range(20):
        project.night(MONDAY)
        try:
            project.night(TUESDAY, writes)
        except WeaviateBaseError:
            project.night(wednesday)
            project.assert_has(wednesday)
            project.assert_searchable()
        else:
            break

    assert 2 <= writes < 19, "the night has writes and a delete"
    project.assert_has(TUESDAY)
    project.assert_searchable()


def test_a_rejected_row_stops_the_deletes_until_it_is_left_out(project):
    project.night(MONDAY)
    project.job.model = lambda texts: [[1.0, 0.0] if text == "Fog" else vector_of(text) for text in texts]

    with pytest.raises(BatchError):
        project.night([Row(11, "Fog", None, 11), *TUESDAY])
    project.assert_has([*TUESDAY, CHANGES["deleted"][0]])

    project.night(TUESDAY)
    project.assert_has(TUESDAY)


def test_an_empty_table_or_a_failed_query_deletes_nothing(project):
    def half_of_the_rows():
        yield from TUESDAY[:4]
        raise ConnectionError

    project.night(MONDAY)

    with pytest.raises(ValueError, match="Nothing was deleted"):
        project.night([])
    with pytest.raises(ConnectionError):
        project.night(half_of_the_rows())

    project.assert_has(TUESDAY[:4] + MONDAY[4:])


@pytest.fixture
def with_vectorizer(model, transport, tmp_path):
    """Make the two edits of the section on vectorizers, with these settings in the schema."""
    [(argument, setting)] = re.findall(r"leave out `(.+?)`. In the schema, replace `(.+?)`", PAGE.read_text())
    job, schema = tmp_path / "sync.py", tmp_path / "schema.py"

    def edit(settings):
        settings = settings.replace('"text2vec-ollama": {', f'"text2vec-ollama": {{"apiEndpoint": "{address}", ')
        assert address in settings
        job.write_text(job.read_text().replace(argument, ""))
        schema.write_text(schema.read_text().replace(setting, settings))
        return Project(model, transport)

    with serving_provider(model.respond) as address:
        yield edit


def vectors_by_post(project):
    with project.client() as client:
        objects = client.data_object.iterate("Article", include=["vector"])
        return {each["properties"]["postId"]: each.get("vectors") for each in objects}


@on(NEWEST)
def test_a_vectorizer_embeds_only_changed_texts(with_vectorizer):
    monday, tuesday = ([row._replace(title=row.title or None) for row in rows] for rows in (MONDAY, TUESDAY))
    project = with_vectorizer(VECTORIZER)
    project.night(tuesday)
    of_a_first_night = vectors_by_post(project)
    project.night(monday)

    embedded = " ".join(project.night(tuesday)).lower()

    assert set(project.stored()) == set(tuesday)
    assert vectors_by_post(project) == of_a_first_night
    assert {row.title for row in TUESDAY if row.title.lower() in embedded} == {"", "Bees", "Bread", "Rain", "Tides"}
    assert project.night(tuesday) == []


SQLMODEL_TABLE = """
from sqlmodel import Field, Session, SQLModel, create_engine, delete

class Post(SQLModel, table=True):
    id: int | None = Field(None, primary_key=True)
    title: str
    body: str | None
    likes: int | None

engine = create_engine("sqlite://")
SQLModel.metadata.create_all(engine)

def fill(rows):
    with Session(engine) as session:
        session.exec(delete(Post))
        session.add_all(Post(**row) for row in rows)
        session.commit()
"""
DJANGO_TABLE = """
import django
from django.conf import settings
from django.db import connection, models

settings.configure(DATABASES={"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}})
django.setup()

class Post(models.Model):
    title = models.TextField()
    body = models.TextField(null=True)
    likes = models.IntegerField(null=True)

    class Meta:
        app_label = "blog"

with connection.schema_editor() as editor:
    editor.create_model(Post)

def fill(rows):
    Post.objects.all().delete()
    Post.objects.bulk_create(Post(**row) for row in rows)
"""
THREE_NIGHTS = """
import library
from models import *
from sync import connect, sync

with connect(":memory:") as client:
    client.schema.ensure(library)
    for rows in {nights!r}:
        fill(rows)
        exec({lines!r})
    articles = client.data_object.iterate(library.Article)
    print(sorted((each.post_id, each.title, each.body, each.likes) for each in articles))
"""


@pytest.mark.tools
@pytest.mark.large_package
@pytest.mark.usefixtures("project")
@pytest.mark.parametrize(
    ("table", "lines"), [(SQLMODEL_TABLE, SQLMODEL), (DJANGO_TABLE, DJANGO)], ids=["SQLModel", "Django"]
)
def test_the_rows_can_come_from_an_orm(table, lines, tmp_path):
    (tmp_path / "models.py").write_text(table)
    nights = [[row._asdict() for row in rows] for rows in (MONDAY, TUESDAY, TUESDAY)]

    finished = run_python("-c", THREE_NIGHTS.format(nights=nights, lines=lines), env=environment())

    assert finished.stderr == ""
    assert finished.stdout.splitlines() == [
        "9 created, 0 updated, 0 unchanged, 0 deleted",
        "1 created, 7 updated, 1 unchanged, 1 deleted",
        "0 created, 0 updated, 9 unchanged, 0 deleted",
        str([tuple(row) for row in TUESDAY]),
    ]
