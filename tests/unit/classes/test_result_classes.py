"""`into`: pydantic models, dataclasses and attrs classes as results, and pydantic models in writes."""

import dataclasses
import datetime
import decimal
import json
import uuid
from typing import Any

import attrs
import pytest
from pydantic import BaseModel, Field, HttpUrl, TypeAdapter, create_model
from pydantic_core import to_json

from tests.support.paths import SCHEMA
from tests.support.stand_ins import UUID
from tests.typing.typed_library import Article, ArticleChapters, ArticleDetails, Author, Category
from weaviate.classes import pick, require
from weaviate.exceptions import QueryTypeError, ResultValueError

NOON = datetime.datetime(2024, 1, 1, 12, tzinfo=datetime.UTC)
KINDS = {
    "pydantic": (BaseModel, lambda kind: kind),
    "dataclass": (object, dataclasses.dataclass(frozen=True, slots=True)),
    "attrs": (object, attrs.define),
}


@pytest.fixture
def client(client):
    client.schema.create(SCHEMA)
    ada, bob, sea = Author(name="Ada"), Author(name="Bob"), Category(name="sea", rank=1)
    for item in ada, bob, sea:
        client.data_object.create(item)
    article = Article(title="Tides", word_count=3, published_at=NOON, details=ArticleDetails(isbn="978"))
    article.chapters, article.cover = [ArticleChapters(first_page=7)], b"\xff"
    article.has_authors, article.in_category, article.mentions = [ada, bob], [sea], [sea, ada]
    client.data_object.create(article, uuid=UUID, vector={"body_vector": [1, 0]})
    return client


@pytest.mark.parametrize(("base", "define"), KINDS.values(), ids=KINDS)
def test_fields_match_by_name_or_by_choice(client, base, define):
    @define
    class Hit(base):
        id: str
        published_at: datetime.datetime
        wordCount: int
        body: str | None
        tags: list[str]
        note: str = "own"
        rating: float | None = pick(Article.score)
        headline: str = require(Article.title)
        gap: float = require(Article.additional.distance)
        subject: str = require(Article.in_category.on(Category).name)

    hits = client.query.get(Article).into(Hit).with_near_vector([0, 1], target="body_vector").do()

    assert hits == [
        Hit(id=UUID, published_at=NOON, wordCount=3, body=None, tags=[], headline="Tides", gap=1, subject="sea")
    ]


@pytest.mark.parametrize(("base", "define"), KINDS.values(), ids=KINDS)
def test_a_missing_value_names_the_object_and_the_field(client, base, define):
    @define
    class Hit(base):
        text: str = require(Article.body)

    with pytest.raises(ResultValueError, match=rf"Article {UUID} does not fit Hit: Hit\.text is required"):
        client.query.get(Article).into(Hit).do()


@dataclasses.dataclass
class Named:
    name: str


@dataclasses.dataclass
class Ranked:
    rank: int


class Chapter(BaseModel):
    first_page: int


def test_nested_objects_and_references_have_result_classes(client):
    class Hit(BaseModel):
        chapters: list[Chapter]
        in_category: Ranked
        mentions: list[Ranked | Named]
        subjects: list[Ranked] = require(Article.mentions)
        writers: list[Named] = require(Article.has_authors)
        has_authors: set[uuid.UUID]

    (hit,) = client.query.get(Article).into(Hit).do()

    assert (hit.chapters, hit.in_category, hit.subjects) == ([Chapter(first_page=7)], Ranked(1), [Ranked(1)])
    assert (hit.mentions, hit.writers) == ([Named("Ada"), Ranked(1)], [Named("Ada"), Named("Bob")])
    assert hit.has_authors == {author.additional.id for author in client.data_object.iterate(Author)}


def test_the_class_is_the_selection_and_the_query_stays(client):
    query = client.query.get(Category, Category.name)

    ranks, names = client.query.multi_get((query.into(Ranked).with_alias("ranks"), query)).do()

    assert query.into(Ranked).build() == "{Get{Category{rank _additional{id}}}}"
    assert (ranks, names[0].name) == ([Ranked(1)], "sea")


def test_aliases_and_inherited_fields(client):
    class Base(BaseModel):
        title: str = require(Article.body)
        headline: str = require(Article.title)

    class Hit(Base):
        title: str
        words: int = Field(alias="wordCount")

    assert client.query.get(Article).into(Hit).do() == [Hit(title="Tides", headline="Tides", wordCount=3)]


class Endless(BaseModel):
    mentions: list["Endless"]


@pytest.mark.parametrize(
    ("kind", "message"),
    [
        (dict, "takes a pydantic model, a dataclass or an attrs class"),
        (create_model("Hit", titel=str), "Hit.titel is not a property of Article, did you mean 'title'"),
        (create_model("Hit", name=(str, require(Author.name))), "takes a property of Author, not of Article"),
        (create_model("Hit", has_authors=list[Ranked]), "Ranked.rank is not a property of Author"),
        (Endless, "contains itself"),
    ],
)
def test_a_class_that_does_not_fit_is_refused_at_once(client, kind, message):
    with pytest.raises(QueryTypeError, match=message):
        client.query.get(Article).into(kind)


@pytest.mark.parametrize(
    ("kind", "message"),
    [
        (create_model("Hit", has_authors=Named), "Hit.has_authors takes one value, but there are 2"),
        (create_model("Hit", word_count=(int, Field(gt=5))), "word_count"),
        (dataclasses.make_dataclass("Hit", [("title", int)]), "Hit.title is int, but the value is 'Tides'"),
    ],
)
def test_a_value_that_does_not_fit_is_an_error(client, kind, message):
    with pytest.raises(ResultValueError, match=f"(?s)Article {UUID}.*{message}"):
        client.query.get(Article).into(kind).do()


class Draft(BaseModel):
    id: uuid.UUID
    headline: str = require(Article.title)
    body: HttpUrl | None = None
    score: decimal.Decimal | None = None
    published_at: datetime.datetime | None = None
    cover: bytes | None = None
    chapters: list[Chapter] = []
    mentions: None = None


@pytest.mark.parametrize(
    "write",
    [
        lambda client, draft: client.data_object.create(draft, Article),
        lambda client, draft: client.batch.add_data_object(draft, Article),
        lambda client, draft: client.batch.import_objects([draft], Article),
    ],
    ids=["create", "batch", "import"],
)
def test_a_pydantic_model_is_written(client, write):
    draft = Draft(
        id=uuid.uuid4(), headline="New", body="https://example.org/", score="0.5", published_at=NOON, cover=b"\xff"
    )
    draft.chapters = [Chapter(first_page=2)]

    with client.batch:
        write(client, draft)

    assert client.query.get(Article).with_where(Article.title == "New").into(Draft).do() == [draft]


def test_an_update_sends_only_the_fields_that_were_given(client):
    client.data_object.update(Draft(id=UUID, headline="New"), Article, UUID)

    stored = client.data_object.get_by_id(UUID, class_name=Article)
    assert (stored.title, stored.published_at) == ("New", NOON)


def test_typed_objects_are_json_for_pydantic_and_fastapi(client):
    encoders = pytest.importorskip("fastapi.encoders")
    selected = [Article.word_count, Article.cover, Article.in_category.on(Category).name, Article.additional.id]

    articles = client.query.get(Article, selected).do()

    expected = [{"word_count": 3, "cover": "/w==", "in_category": [{"name": "sea"}], "additional": {"id": UUID}}]
    assert encoders.jsonable_encoder(articles) == expected
    assert TypeAdapter(list[Article]).dump_python(articles, mode="json") == expected
    assert TypeAdapter(Any).dump_python({"hits": articles}, mode="json") == {"hits": expected}
    assert json.loads(to_json(articles, fallback=str)) == expected  # how an MCP server writes the text of a result


@pytest.mark.parametrize("annotation", [Article, Any])
def test_a_typed_object_stays_an_object_in_a_dump_that_is_not_json(annotation):
    article = Article(title="Tides")

    assert TypeAdapter(annotation).dump_python(article) is article


def test_pydantic_leaves_out_the_excluded_properties_of_a_typed_object():
    article, adapter = Article(title="Tides", word_count=3), TypeAdapter(Article)

    assert adapter.dump_json(article, include={"title"}) == b'{"title":"Tides"}'
    assert "title" not in adapter.dump_python(article, mode="json", exclude={"title"})


def test_a_result_is_written_back_without_new_properties_or_references(client):
    hit_class = create_model("Hit", uuid=(str, ...), distance=(float, ...), has_authors=(list[str], ...))
    (hit,) = client.query.get(Article).with_near_vector([1, 0], target="body_vector").into(hit_class).do()
    before = client.schema.get(Article)

    client.data_object.update(hit, Article, hit.uuid)

    assert client.schema.get(Article) == before
    assert len(client.data_object.get_by_id(UUID, class_name=Article).has_authors) == 2


def test_a_required_id_is_the_uuid_of_a_write(client):
    class Named(BaseModel):
        name: str
        id: uuid.UUID = require(Author.additional.id)

    assert client.data_object.create(Named(name="Cy", id=UUID), Author) == UUID
