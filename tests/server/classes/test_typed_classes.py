"""Typed classes on servers: the module that a server's schema gives, and every data type written and read back."""

import dataclasses
import datetime
import json
import re
import time
import uuid

import pytest
from weaviate_codegen.cli import main as codegen

import weaviate
from tests.search import modules
from tests.support.local_mode import IN_PROCESS
from tests.support.paths import SCHEMA
from tests.support.servers import NEWEST
from tests.support.tools import load_module
from weaviate.classes import GeoCoordinates, PhoneNumber, require

UTC = datetime.UTC
BEYOND_32_BITS = 2**40


def load(path):
    return load_module(path, f"typed_{path.stem}")


@pytest.fixture(scope="session")
def expected(tmp_path_factory):
    """The module that the schema's file gives."""
    out = tmp_path_factory.mktemp("expected") / "library.py"
    assert codegen(["classes", "--schema", str(SCHEMA), "--out", str(out)]) == 0
    return out


@pytest.fixture
def client(connect):
    names = [definition["class"] for definition in json.loads(SCHEMA.read_text())["classes"]]
    with connect() as client:
        for name in names:
            client.schema.delete_class(name)
        client.schema.create(str(SCHEMA))
        yield client
        for name in names:
            client.schema.delete_class(name)


@pytest.fixture
def library(expected):
    return load(expected)


def test_a_server_gives_the_classes_of_the_file_with_its_default_settings(client, expected, tmp_path):
    schema = client.schema.get()
    wanted = {definition["class"] for definition in json.loads(SCHEMA.read_text())["classes"]}
    schema["classes"] = [definition for definition in schema["classes"] if definition["class"] in wanted]
    (tmp_path / "schema.json").write_text(json.dumps(schema))

    status = codegen(["classes", "--schema", str(tmp_path / "schema.json"), "--out", str(tmp_path / "library.py")])

    assert status == 0
    written = tmp_path / "library.py", expected
    ours, of_file = (re.sub(r'__settings__ = r""".*?"""', "", path.read_text(), flags=re.DOTALL) for path in written)
    assert ours == of_file
    assert codegen(["classes", "--schema", str(tmp_path / "schema.json"), "--out", str(expected), "--check"]) == 0
    assert [str(client.schema.diff(load(path))) for path in written] == [str(client.schema.diff(SCHEMA))] * 2


@pytest.mark.not_for(*IN_PROCESS, reason="the command runs in another process")
@pytest.mark.same_on_all_versions
def test_the_url_of_a_server_is_enough(client, weaviate_url, tmp_path, capsys):
    out = tmp_path / "everything.py"

    assert codegen(["classes", "--url", weaviate_url, "--out", str(out)]) == 0
    assert codegen(["classes", "--url", weaviate_url, "--out", str(out), "--check"]) == 0

    client.schema.property.create("Category", {"name": "colour", "dataType": ["text"]})
    assert codegen(["classes", "--url", weaviate_url, "--out", str(out), "--check"]) == 1
    assert capsys.readouterr().out == "Category.colour is not in the module\n"


@pytest.mark.same_on_all_versions
def test_verify_names_the_drift(client, library):
    assert library.verify(client) == []

    client.schema.property.create("Category", {"name": "colour", "dataType": ["text"]})
    client.schema.delete_class("Journal")

    assert library.verify(client) == ["Category.colour is only on the server", "Journal is not on the server"]


def test_every_data_type_makes_the_round_trip(client, back_end, library):
    author = library.Author(
        name="Ada 🌊",
        aliases=["A", "B"],
        born=datetime.datetime(1815, 12, 10, tzinfo=UTC),
        orcid=uuid.UUID(int=7),
        rating=4.5,
        active=True,
        phone=PhoneNumber("020 1234567", default_country="nl"),
        lives_at=GeoCoordinates(51.5, -0.125),
        portrait=b"\x00\xffbytes",
        address=library.AuthorAddress(street="Elm", number=3, city=library.AuthorAddressCity(name="X", zip="1")),
    )
    client.data_object.create(author)
    category = library.Category(name="Maths", rank=BEYOND_32_BITS)
    client.data_object.create(category)
    values = {
        "title": "Notes",
        "tags": ["x", "y"],
        "word_count": 12,
        "pages": [1, 2],
        "score": 0.25,
        "weights": [1.0, 2.5],
        "published": False,
        "flags": [True, False],
        "published_at": datetime.datetime(2024, 2, 29, 12, 30, 15, 123456, tzinfo=UTC),
        "revisions": [datetime.datetime(2024, 3, 1, tzinfo=UTC)],
        "doi": uuid.UUID(int=8),
        "related_ids": [uuid.UUID(int=9)],
        "cover": b"cover",
        "location": GeoCoordinates(1.5, 2.5),
        "details": library.ArticleDetails(isbn="978", price=9.75, available=True),
        "chapters": [library.ArticleChapters(heading="One", first_page=1)],
    }
    article = library.Article(
        **values, has_authors=[author], in_category=[category], mentions=[author, category, article_of(client, library)]
    )
    vectors = {"title_vector": [1.0, 0.0], "body_vector": [0.0, 1.0]}
    identity = client.data_object.create(article, vector=vectors)

    Article, Author, Category = library.Article, library.Author, library.Category
    plain = [getattr(Article, name) for name in values]
    (queried,) = (
        client.query.get(
            Article,
            [
                *plain,
                Article.has_authors.on(Author).name,
                Article.has_authors.on(Author).address.only(library.AuthorAddress.city),
                Article.in_category.on(Category).rank,
                Article.mentions.on(Author).phone,
                Article.mentions.on(Category).name,
                Article.mentions.on(Article).title,
                Article.additional.id,
                Article.additional.vectors("title_vector"),
                Article.additional.creation_time,
            ],
        )
        .with_where((Article.additional.id == identity) & (Article.published_at == values["published_at"]))
        .do()
    )
    stored = client.data_object.get_by_id(identity, class_name=Article, with_vector=True)

    for row in (queried, stored):
        assert {name: getattr(row, name) for name in values} == values
        assert row.additional.id == uuid.UUID(identity)
        assert list(row.additional.vectors["title_vector"]) == [1.0, 0.0]
        assert abs(row.additional.creation_time - datetime.datetime.now(UTC)) < datetime.timedelta(hours=1)
    assert queried.has_authors[0].name == "Ada 🌊"
    assert queried.has_authors[0].address.city == library.AuthorAddressCity(name="X", zip="1")
    by_messages = "DISABLE_GRAPHQL" in back_end.env
    assert queried.in_category[0].rank == (BEYOND_32_BITS if by_messages else None), "GraphQL gives null"
    found = {type(item): item for item in queried.mentions}
    assert found[Author].phone.national_formatted == "020 123 4567"
    assert found[Category].name == "Maths"
    assert found[Article].title == "Other"
    assert [type(item) for item in stored.has_authors] == [Author]
    assert client.data_object.get_by_id(category.additional.id, class_name=Category).rank == BEYOND_32_BITS
    read = client.data_object.get_by_id(author.additional.id, class_name=Author)
    assert (read.portrait, read.orcid, read.lives_at) == (
        b"\x00\xffbytes",
        uuid.UUID(int=7),
        GeoCoordinates(51.5, -0.125),
    )
    assert (read.phone.input, read.phone.default_country, read.phone.valid) == ("020 1234567", "NL", True)
    assert (read.born, read.aliases, read.active, read.rating) == (author.born, ["A", "B"], True, 4.5)


def article_of(client, library):
    other = library.Article(title="Other")
    client.data_object.create(other)
    return other


def wait_for_the_next_millisecond():
    """So that what is made next is younger, also by the clock of a server that answers at once."""
    now = time.time_ns() // 1_000_000
    while time.time_ns() // 1_000_000 == now:
        pass


def test_every_kind_of_filter(client, library):
    Article, Author = library.Article, library.Author
    ada, bob = Author(name="Ada", rating=4.5), Author(name="Bob", lives_at=GeoCoordinates(52.0, 5.0))
    for author in (ada, bob):
        client.data_object.create(author)
        wait_for_the_next_millisecond()
    with client.batch as batch:
        for number in range(4):
            batch.add_data_object(
                Article(
                    title=f"number {number}",
                    word_count=number,
                    score=number / 2,
                    published=number % 2 == 0,
                    tags=["all", f"t{number}"],
                    published_at=datetime.datetime(2024, 1, 1 + number, tzinfo=UTC),
                    doi=uuid.UUID(int=number),
                    location=GeoCoordinates(float(number * 10), 0.0),
                    has_authors=[ada] if number < 2 else [ada, bob],
                )
            )
    second = datetime.datetime(2024, 1, 2, tzinfo=UTC)
    filters = [
        (Article.word_count >= 2, [2, 3]),
        (Article.word_count != 2, [0, 1, 3]),
        (Article.word_count.contains_any([0, 3]), [0, 3]),
        (Article.score < 1, [0, 1]),
        (Article.published == True, [0, 2]),  # noqa: E712
        (Article.published_at <= second, [0, 1]),
        (Article.doi == uuid.UUID(int=3), [3]),
        (Article.title.like("number*"), [0, 1, 2, 3]),
        (Article.tags.contains_all(["all", "t1"]), [1]),
        (Article.tags.contains_any(["t1", "t2"]), [1, 2]),
        (Article.location.within(1_000, 10.0, 0.0), [1]),
        (Article.has_authors.on(Author).name == "Bob", [2, 3]),
        (Article.has_authors.count > 1, [2, 3]),
        ((Article.word_count > 0) & (Article.word_count < 3) & (Article.published == True), [2]),  # noqa: E712
        ((Article.word_count == 0) | (Article.word_count == 3), [0, 3]),
    ]

    for condition, expected in filters:
        query = client.query.get(Article, [Article.word_count]).with_where(condition)
        assert [row.word_count for row in query.with_sort(Article.word_count.asc()).do()] == expected, condition

    by_null = client.query.get(Author, [Author.name]).with_where(Author.rating.is_null()).do()
    by_length = client.query.get(Author, [Author.name]).with_where(Author.name.length == 3).do()
    assert [row.name for row in by_null] == ["Bob"]
    assert sorted(row.name for row in by_length) == ["Ada", "Bob"]
    oldest_first = client.query.get(Author, [Author.name]).with_sort(Author.additional.creation_time.asc())
    assert [row.name for row in oldest_first.do()] == ["Ada", "Bob"]
    assert len(client.query.get(Author, [Author.name]).with_where(Author.additional.creation_time > second).do()) == 2
    ids = client.query.get(Author, [Author.additional.id]).with_sort(Author.additional.id.asc()).do()
    assert [row.additional.id for row in ids] == sorted([ada.additional.id, bob.additional.id], key=str)


@pytest.mark.since("1.33")
def test_a_filter_is_negated(client, library):
    for rank in range(3):
        client.data_object.create(library.Category(rank=rank))

    query = client.query.get(library.Category, [library.Category.rank]).with_where(~(library.Category.rank == 1))

    assert sorted(row.rank for row in query.do()) == [0, 2]


@pytest.mark.same_on_all_versions
def test_filters_add_up_and_an_empty_list_matches_nothing(client, library):
    category = library.Category
    for rank, name in enumerate(["sea", "sea", "sky"]):
        client.data_object.create(category(name=name, rank=rank))
    no_id, no_rank = category.additional.id.contains_any([]), category.rank.contains_any([])
    named = {"path": ["name"], "operator": "Equal", "valueText": "sea"}

    def ranks(first, second=None):
        return [each.rank for each in client.query.get(category).with_where(first).and_where(second).do()]

    counted = client.query.aggregate(category).with_meta_count().and_where(named).and_where(category.rank > 0)
    assert ranks(category.rank > 0, named) == [1]
    assert counted.do()[0].count == 1
    assert ranks(no_id) == ranks(named, no_rank) == []
    assert ranks(no_rank | (category.name == "sky")) == [2]
    assert client.data_object.export(category, where=no_id).to_dicts() == []
    assert client.batch.delete_objects(category, no_id)["results"]["matches"] == 0
    for everything in ~no_id, category.rank.contains_none([]), category.name.contains_all([]):
        with pytest.raises(ValueError, match="has an empty list"):
            client.batch.delete_objects(category, everything)
    assert len(ranks(None)) == 3


@pytest.mark.same_on_all_versions
def test_an_update_stores_what_was_assigned_and_what_was_changed_in_place(client, library):
    Article, Author, Details = library.Article, library.Author, library.ArticleDetails
    ada, bob = Author(name="Ada"), Author(name="Bob")
    for author in (ada, bob):
        client.data_object.create(author)
    article = Article(title="Tides", tags=["sea"], has_authors=[ada], details=Details(isbn="978", price=1.0))
    identity = client.data_object.create(article)

    for authors in ([bob], [ada, bob], [], [ada], None, [bob]):
        article.has_authors = authors
        client.data_object.update(article)
        stored = client.data_object.get_by_id(identity, class_name=Article)
        assert [item.additional.id for item in stored.has_authors or []] == [
            item.additional.id for item in authors or []
        ]
    stored.tags.append("tide")
    stored.details.price = 2.0
    stored.has_authors.append(ada)
    client.data_object.update(stored)

    changed = client.data_object.get_by_id(identity, class_name=Article)
    assert (changed.title, changed.tags) == ("Tides", ["sea", "tide"])
    assert changed.details == Details(isbn="978", price=2.0)
    assert len(changed.has_authors) == 2


def test_searches_figures_and_tenants(client, library):
    Article, Journal = library.Article, library.Journal
    with client.batch as batch:
        for number, title in enumerate(["tides and waves", "tides", "stones"]):
            batch.add_data_object(
                Article(title=title, word_count=number, published=number > 0),
                vector={"title_vector": [1.0, float(number)]},
            )

    near = client.query.get(Article, [Article.title, Article.additional.distance]).with_limit(1)
    (nearest,) = near.with_near_vector({"vector": [1.0, 0.0], "targetVectors": ["title_vector"]}).do()
    words = client.query.get(Article, [Article.title, Article.additional.score])
    ranked = words.with_bm25("tides", [Article.title.boost(2), Article.body]).do()
    mean, top = Article.word_count.agg.mean, Article.title.agg.top_occurrences(5)
    (figures,) = client.query.aggregate(Article).with_meta_count().with_fields(mean, top).do()
    groups = client.query.aggregate(Article).with_group_by_filter([Article.published]).with_fields(mean).do()

    assert (nearest.title, nearest.additional.distance) == ("tides and waves", 0.0)
    assert {row.title for row in ranked} == {"tides", "tides and waves"}
    assert all(row.additional.score > 0 for row in ranked)
    assert (figures.count, figures[mean], len(figures[top])) == (3, 1.0, 3)
    assert {group.grouped_by.value: group[mean] for group in groups} == {"true": 1.5, "false": 0.0}

    Category = library.Category
    for name in ("a", "a", "b"):
        client.data_object.create(Category(name=name, rank=1), vector=[1.0, 0.0])
    grouped = client.query.get(Category, [Category.additional.group(Category.name)]).with_near_vector(
        {"vector": [1.0, 0.0]}
    )
    found = grouped.with_group_by([Category.name], groups=2, objects_per_group=2).do()
    assert {row.additional.group.value: [hit.name for hit in row.additional.group.hits] for row in found} == {
        "a": ["a", "a"],
        "b": ["b"],
    }

    client.schema.add_class_tenants(Journal, [weaviate.Tenant("one")])
    client.data_object.create(Journal(title="Nature"), tenant="one")
    assert [row.title for row in client.query.get(Journal, [Journal.title]).with_tenant("one").do()] == ["Nature"]
    assert [row.title for row in client.data_object.iterate(Journal, tenant="one")] == ["Nature"]


@pytest.mark.not_for("file", "reopened", reason="the example takes a URL or :memory:")
@pytest.mark.same_on_all_versions
def test_the_example_runs(address, capsys):
    from examples.typed_library.__main__ import main

    main(address)

    assert "by Rachel Carson: ['The Sea Around Us']" in capsys.readouterr().out
    with weaviate.Client(address) as client:
        client.schema.delete_class("Article")
        client.schema.delete_class("Author")


@pytest.mark.same_on_all_versions
def test_a_client_has_a_tenant_and_objects_remember_theirs(client, library):
    Journal = library.Journal
    client.schema.add_class_tenants(Journal, ["anna", "ben", "carl"])
    client.schema.remove_class_tenants(Journal, [weaviate.Tenant("carl")])
    anna, journal = client.with_options(tenant="anna"), Journal(title="a")
    key = anna.data_object.create(journal)
    anna.data_object.create(library.Category(name="shared"))
    read = [
        anna.data_object.get_by_id(key, class_name=Journal),
        *anna.data_object.get(class_name=Journal),
        *anna.data_object.iterate(Journal),
        *anna.query.get(Journal).do(),
        *(item for batch in anna.data_object.export(Journal) for item in batch),
    ]
    imported = Journal(title="c")
    with anna.batch as batch:
        batch.add_data_object({"title": "b"}, "Journal")
        batch.add_data_object({"title": "b"}, "Journal", tenant="ben")
    anna.batch.import_objects([imported], Journal)

    assert [client.data_object.exists(item) for item in (journal, imported, *read)] == [True] * 7
    journal.title = "changed"
    client.data_object.update(journal)
    client.data_object.delete(imported)
    anna.batch.delete_objects(Journal, Journal.title == "b")
    assert anna.query.get("Journal", "title").do()["data"]["Get"]["Journal"] == [{"title": "changed"}]
    assert anna.query.aggregate(Journal).with_tenant("ben").with_meta_count().do()[0].count == 1
    assert len(anna.query.get(library.Category).do()) == 1


def test_replace_keeps_own_vectors(client, library):
    article, category = library.Article(title="old"), library.Category(name="old")
    client.data_object.create(article, vector={"body_vector": [1, 2], "title_vector": [3, 4]})
    client.data_object.create(category, vector=[5, 6])

    client.data_object.replace(next(client.data_object.iterate(library.Article)), vector={"title_vector": [7, 8]})
    client.data_object.replace(next(client.data_object.iterate(library.Category)))

    (article,) = client.query.get(library.Article).with_additional(library.Article.additional.vectors()).do()
    (category,) = client.data_object.iterate(library.Category, include=["vector"])
    assert article.additional.vectors == {"body_vector": [1, 2], "title_vector": [7, 8]}
    assert category.additional.vector == [5, 6]


def test_lists_have_filters_and_metrics_and_groups_have_typed_values(client, library):
    Article, noon = library.Article, datetime.datetime(2024, 1, 1, 12, tzinfo=UTC)
    values = {"word_count": 12_000_000, "published": False, "score": 0.5, "published_at": noon}
    client.data_object.create(Article(title="sea tides", tags=["sea"], pages=[1, 5], **values))
    top, last = Article.tags.agg.top_occurrences(), Article.pages.agg.maximum
    where = Article.title.contains_all(["tides", "sea"]) & Article.tags.like("s*") & (Article.pages > 4)

    (row,) = client.query.aggregate(Article).with_where(where).with_fields(top, last).do()

    assert (row[top], repr(row[last])) == ([("sea", 1)], "5")
    for name, value in values.items():
        by = getattr(Article, name)
        (group,) = client.query.aggregate(Article).with_group_by_filter([by]).with_meta_count().do()
        assert repr(group[by]) == repr(value)


@pytest.mark.same_on_all_versions
def test_a_result_class_with_references(client, library):
    @dataclasses.dataclass
    class Subject:
        rank: int

    @dataclasses.dataclass
    class Hit:
        mentions: list[Subject]
        in_category: list[Subject]
        relevance: float = require(library.Article.additional.score)

    linked = [library.Author(name="Ada"), library.Category(rank=2)]
    for item in linked:
        client.data_object.create(item)
    client.data_object.create(library.Article(title="Tides", mentions=linked))

    (hit,) = client.query.get(library.Article).with_bm25("tides").into(Hit).do()

    assert (hit.mentions, hit.in_category) == ([Subject(2)], [])
    assert hit.relevance > 0


@pytest.mark.parametrize("api", ["graphql", "search"])
def test_rerank_and_a_provider_fill_a_result_class(server, library, api):
    Category = library.Category

    @dataclasses.dataclass
    class Hit:
        name: str
        rerank_score: float
        said: str = require(Category.additional.generate.single)

    with modules.serving() as url:
        started = server(NEWEST, modules.environment(url))
        with weaviate.Client(started.url, additional_config=weaviate.Config(query_api=api)) as client:
            settings = {"generative-mistral": {"baseURL": url}, "reranker-transformers": {}}
            client.schema.create_class({"class": "Category", "vectorizer": "none", "moduleConfig": settings})
            client.schema.property.create("Category", {"name": "name", "dataType": ["text"], "tokenization": "word"})
            for name in "sea", "the deep sea":
                client.data_object.create(Category(name=name))
            query = client.query.get(Category).with_bm25("sea").with_rerank(Category.name)

            first, second = (
                query.with_generate("Say {name}", provider="mistral", model="tiny", options={"baseURL": url})
                .into(Hit)
                .do()
            )

    assert first.name == "the deep sea"
    assert first.rerank_score > second.rerank_score
    assert second.said.startswith("Say sea")
    assert '"model": "tiny"' in second.said


def test_a_filter_by_a_nested_property_names_the_setting_that_it_needs(client, library):
    query = client.query.get(library.Article).with_where(library.Article.details.isbn.has_words("978"))

    with pytest.raises(weaviate.exceptions.WeaviateGraphQLError, match="WEAVIATE_PREVIEW_NESTED_FILTERING=true"):
        query.do()


def test_a_server_with_that_setting_filters_by_a_nested_property(server, library):
    Article, url = library.Article, server(NEWEST, env={"WEAVIATE_PREVIEW_NESTED_FILTERING": "true"}).url
    with weaviate.Client(url) as client:
        client.schema.create(str(SCHEMA))
        for isbn in "978 1", "979 2":
            client.data_object.create(Article(details=library.ArticleDetails(isbn=isbn)))

    for api in "graphql", "search":
        with weaviate.Client(url, additional_config=weaviate.Config(query_api=api)) as client:
            found = client.query.get(Article, [Article.details.isbn]).with_where(Article.details.isbn.has_words("978"))

            assert [article.details.isbn for article in found.do()] == ["978 1"]


def test_the_group_of_the_hits_without_a_value_has_the_value_none(client, library):
    Article, noon = library.Article, datetime.datetime(2024, 1, 1, 12, tzinfo=UTC)
    author = client.data_object.create(library.Author(name="Ada"))
    values = {"title": "Tides", "word_count": 0, "score": 0.0, "published": False, "published_at": noon}
    values |= {"doi": uuid.UUID(int=1)}
    client.data_object.create(Article(**values, pages=[0], has_authors=[author]), vector={"body_vector": [1, 0]})
    client.data_object.create(Article(body="Nothing else"), vector={"body_vector": [1, 1]})
    search = client.query.get(Article, [Article.additional.group(Article.body)])
    search.with_near_vector([1, 0], target="body_vector")

    for name, value in (values | {"pages": 0, "has_authors": f"weaviate://localhost/Author/{author}"}).items():
        by = getattr(Article, name)
        rows = search.copy().with_group_by([by], 5, 5).do()
        assert repr([row.additional.group[by] for row in rows]) == repr([value, None])


def test_the_group_of_an_empty_text_in_an_aggregate_has_that_text(client, library):
    Article = library.Article
    client.data_object.create(Article(title=""))
    client.data_object.create(Article(body="No title"))

    groups = client.query.aggregate(Article).with_group_by_filter([Article.title]).with_meta_count().do()

    assert [(group[Article.title], group.count) for group in groups] == [("", 1)]
