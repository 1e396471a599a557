"""`examples/search_service` with 1,200 notes: its nightly sync, and all pages of its searches.

The same tests run on local mode and on the newest server. Only the vectorizer is a stand-in on this machine.
"""

import asyncio
import csv
import hashlib
import json
from collections import Counter
from contextlib import ExitStack
from itertools import count
from pathlib import Path

import pytest
from fastapi.testclient import TestClient

import weaviate
from examples.search_service import sync
from examples.search_service.service import DEPTH, app
from tests.support.providers import serving_provider
from tests.support.servers import NEWEST, WITHOUT_GRAPHQL
from tests.support.stand_ins import answer
from weaviate.local import HashingVectorizer, serve

# On a real server, the class has the stand-in's module in place of the example's, which the service notices.
pytestmark = pytest.mark.filterwarnings("ignore:schema.ensure left .* from text2vec-ollama to text2vec-openai")

SCHEMA = Path(sync.__file__).with_name("notes.schema.json")
TOPICS = ("printer", "invoice", "login")
ROWS = [
    {
        "source": f"{number}.pdf" if number else "a.pdf",
        "title": f"{TOPICS[number % 3]} case {number}",
        "body": f"the {TOPICS[number % 3]} fails " + "again " * (number % 7),
        "tags": "open;urgent" if number % 4 == 0 else "closed",
    }
    for number in range(1200)
]


class Provider:
    """An embedding model that records its texts."""

    def __init__(self):
        self.texts = []

    def embed(self, texts):
        self.texts += texts
        return [list(vector) for vector in HashingVectorizer(32)(texts)]

    def respond(self, request):
        return answer(200, {"embeddings": self.embed(json.loads(request.content)["input"])})


@pytest.fixture(scope="module")
def provider():
    return Provider()


REAL = [pytest.param(name, marks=pytest.mark.starts_server(name[:4])) for name in (NEWEST, WITHOUT_GRAPHQL)]


@pytest.fixture(scope="module", params=[pytest.param("local_mode", marks=pytest.mark.stress), *REAL])
def client(request, provider):
    """A client of the server that the example finds in its environment. The server has the class."""
    definition = json.loads(SCHEMA.read_text())
    with ExitStack() as stack:
        if request.param == "local_mode":
            url = stack.enter_context(serve(vectorizer=provider.embed, grpc_port=None)).url
        else:
            no_graphql = json.dumps(request.param == WITHOUT_GRAPHQL)
            server = request.getfixturevalue("server")
            url = server(request.param[:4], {"ENABLE_MODULES": "text2vec-ollama", "DISABLE_GRAPHQL": no_graphql}).url
            address = stack.enter_context(serving_provider(provider.respond))
            vectorizer = {"text2vec-ollama": {"apiEndpoint": address, "properties": ["title", "body"]}}
            definition["vectorConfig"]["meaning"]["vectorizer"] = vectorizer
            del definition["moduleConfig"]
        stack.enter_context(pytest.MonkeyPatch.context()).setenv("WEAVIATE_URL", url)
        client = stack.enter_context(weaviate.Client(url))
        client.schema.create_class(definition)
        yield client


@pytest.fixture(scope="module")
def run_sync(client, tmp_path_factory):
    def run(customer, rows):
        path = tmp_path_factory.mktemp("sync") / "notes.csv"
        with path.open("w", newline="") as file:
            writer = csv.DictWriter(file, sync.COLUMNS)
            writer.writeheader()
            writer.writerows(rows)
        return asyncio.run(sync.main(customer, path))

    return run


@pytest.fixture(scope="module")
def browser(run_sync):
    """A browser of the service, in which the customer anna has all rows."""
    assert run_sync("anna", ROWS) == (1200, 0, 0)
    with TestClient(app) as browser:
        yield browser


def notes_of(client, customer):
    return {note["id"]: note for note in client.data_object.iterate("Note", tenant=customer)}


def all_pages(browser, **search):
    hits = []
    for page in count(1):
        found = browser.get("/anna/search", params=search | {"page": page, "limit": 100}).json()["hits"]
        if not found:
            return hits
        assert len(hits) % 100 == 0, "only the last page is short"
        hits += found


@pytest.mark.parametrize(("tag", "total"), [("", DEPTH), ("open", 300)])
def test_pages_total_and_facets_agree(browser, client, tag, total):
    hits = all_pages(browser, words="printer", tag=tag)
    first = browser.get("/anna/search", params={"words": "printer", "tag": tag}).json()

    notes = notes_of(client, "anna")
    tags = Counter(each for hit in hits for each in notes[hit["id"]]["properties"]["tags"])
    assert len({hit["id"] for hit in hits}) == len(hits) == total
    assert first == {"hits": hits[:10], "total": total, "tags": tags}
    assert sum("printer" in hit["title"] for hit in hits) == (100 if tag else 400)
    assert [hit["relevance"] for hit in hits] == sorted((hit["relevance"] for hit in hits), reverse=True)


def test_a_distance_leaves_out_notes_that_are_about_something_else(browser):
    search = {"words": "printer", "max_distance": 0.6}

    hits = all_pages(browser, **search)

    assert 0 < len(hits) == browser.get("/anna/search", params=search).json()["total"] < DEPTH


@pytest.mark.parametrize("route", ["search?words=a", "notes/6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"])
def test_an_unknown_customer_gets_404(browser, route):
    response = browser.get(f"/nobody/{route}")

    assert (response.status_code, response.json()) == (404, {"detail": "nobody has no notes"})


@pytest.mark.usefixtures("browser")
def test_a_sync_with_an_unchanged_file_writes_nothing_and_embeds_nothing(run_sync, client, provider):
    before = notes_of(client, "anna")
    provider.texts.clear()

    assert run_sync("anna", ROWS) == (0, 0, 0)

    assert provider.texts == []
    assert notes_of(client, "anna") == before  # with the times of their last writes


def test_a_sync_adds_updates_and_deletes_and_embeds_only_new_texts(run_sync, browser, client, provider):
    run_sync("ben", ROWS[:4])
    browser.post("/ben/notes", json={"title": "By hand", "body": "Not in the file"})
    provider.texts.clear()
    edited = [ROWS[1] | {"body": "solved"}, ROWS[2] | {"tags": "open"}, ROWS[3], ROWS[4]]

    assert run_sync("ben", edited) == (1, 2, 1)

    notes = {note["properties"].get("source"): note["properties"] for note in notes_of(client, "ben").values()}
    assert notes.keys() == {"1.pdf", "2.pdf", "3.pdf", "4.pdf", None}
    assert (notes["1.pdf"]["body"], notes["2.pdf"]["tags"]) == ("solved", ["open"])
    assert sorted("solved" in text for text in provider.texts) == [False, True]


@pytest.mark.usefixtures("browser")
@pytest.mark.parametrize(("rows", "problem"), [([], "has no rows"), ([ROWS[1], ROWS[1]], "a source of its own")])
def test_a_sync_rejects_a_damaged_file(run_sync, client, rows, problem):
    with pytest.raises(ValueError, match=problem):
        run_sync("anna", rows)

    assert len(notes_of(client, "anna")) == 1200


@pytest.mark.filterwarnings("error")
def test_a_sync_rejects_a_row_whose_cells_are_shifted_by_a_comma(tmp_path):
    path = tmp_path / "notes.csv"
    path.write_text("source,title,body,tags\na.pdf,Hello, world,The text,open\n")

    with pytest.raises(ValueError, match="line 2 .* 5 cells in a file with 4 columns"):
        sync.read_notes(path)


@pytest.mark.parametrize(("separator", "encoding"), [(",", "utf-8"), (";", "utf-8-sig"), ("\t", "utf-16")])
def test_a_sync_rejects_shifted_cells_also_if_the_last_is_empty(tmp_path, separator, encoding):
    path = tmp_path / "notes.csv"
    path.write_text("Source,title,body,tags\na.pdf,Tides,The moon, the sun,\n".replace(",", separator), encoding)

    with pytest.raises(ValueError, match="line 2 .* more cells than the header"):
        sync.read_notes(path)


@pytest.mark.filterwarnings("error")
def test_a_sync_keeps_texts_that_mean_null_elsewhere(tmp_path):
    (tmp_path / "notes.csv").write_text("source,title,body,tags\na.pdf,NULL,\\N,\n")

    (note,) = sync.read_notes(tmp_path / "notes.csv").values()

    assert (note.title, note.body, note.tags) == ("NULL", "\\N", [])


def test_a_sync_takes_long_texts_and_sources_that_look_like_uuids(run_sync, client):
    uuid = "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"
    rows = [ROWS[1] | {"source": source} for source in (uuid, uuid.upper(), "a.pdf")]
    edited = [row | {"body": "x" * 140_000} for row in rows]

    assert [run_sync("cleo", each) for each in (rows, edited, edited)] == [(3, 0, 0), (0, 3, 0), (0, 0, 0)]
    assert len(notes_of(client, "cleo")) == 3


@pytest.mark.parametrize(
    "content",
    [
        b'source;title;body;tags\r\nk.pdf;Kites;Wind, and string;"sky;toys"\r\n',
        b"source\ttitle\tbody\ttags\nk.pdf\tKites\tWind, and string\tsky;toys\n",
        b'\xef\xbb\xbfSource, TITLE ,Body,Tags \nk.pdf,Kites,"Wind, and string",sky;toys\n',
        b'Our notes\n\nsource,title,body,tags\nk.pdf,Kites,"Wind, and string",sky;toys\n,,,\n',
        'id,tags,body,title,source,Größe,vector\n7,sky;toys,"Wind, and string",Kites,k.pdf,4,[1]\n'.encode(),
        "source\ttitle\tbody\ttags\r\nk.pdf\tKites\tWind, and string\tsky;toys\r\n".encode("utf-16"),
    ],
    ids=["semicolons", "tabs", "capitals and spaces", "a title", "more columns", "UTF-16"],
)
def test_a_sync_reads_a_file_as_people_save_it(tmp_path, content):
    (tmp_path / "notes.csv").write_bytes(content)

    (note,) = sync.read_notes(tmp_path / "notes.csv").values()

    assert (note.source, note.title, note.body, note.tags) == ("k.pdf", "Kites", "Wind, and string", ["sky", "toys"])
    assert note.digest == hashlib.sha256(b'["Kites", "Wind, and string", "sky;toys"]').hexdigest()


@pytest.mark.parametrize(
    ("content", "problem"),
    [
        ("source,title,body\nk.pdf,Kites,Wind\n", "no column 'tags', it has source, title, body"),
        ("Quelle,Titel,Text,Themen\nk.pdf,Kites,Wind,sky\n", "no column 'source'. It has Quelle, Titel"),
        ("k.pdf,Kites,Wind,sky\nb.pdf,Bread,Flour,food\n", "no column 'source'"),
        ("", "no column 'source'. It has none"),
    ],
)
def test_a_sync_names_the_column_that_a_file_lacks(tmp_path, content, problem):
    (tmp_path / "notes.csv").write_text(content)

    with pytest.raises(ValueError, match=problem):
        sync.read_notes(tmp_path / "notes.csv")
