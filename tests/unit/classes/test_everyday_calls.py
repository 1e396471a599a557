"""Calls that users of typed classes expect to work, and those that must not give a wrong result in silence."""

import asyncio
import pickle
import uuid
from uuid import uuid4

import pytest

import weaviate
from tests.support.paths import SCHEMA
from tests.support.stand_ins import URL, UUID, ScriptedLocalMode
from tests.typing.typed_library import Article, Author, Category, Journal, verify
from weaviate.classes import AsyncTypedGet, TypedGet, all_of, any_of
from weaviate.exceptions import BatchError, QueryValueError
from weaviate.local import HashingVectorizer

NAME = Article.has_authors.on(Author).name


@pytest.fixture
def client():
    with weaviate.Client(":memory:", vectorizer=HashingVectorizer()) as client:
        client.schema.create(SCHEMA)
        client.data_object.create(Category(name="sea", rank=1), uuid=UUID)
        yield client


@pytest.mark.parametrize(
    "use",
    [
        lambda client: client.query.aggregate(Article).with_group_by_filter([NAME]),
        lambda client: client.query.aggregate(Article).with_hybrid("a", properties=[NAME]),
        lambda client: client.query.get(Article).with_group_by([NAME], 1, 1),
        lambda client: client.query.get(Article).with_bm25("a", [NAME]),
        lambda client: client.query.get(Article).with_hybrid("a", properties=[NAME]),
        lambda client: client.query.get(Article).with_generate(None, "a", [NAME]),
        lambda client: client.query.get(Article).with_rerank(NAME, "a"),
        lambda client: client.data_object.reference.add(UUID, Article.mentions.on(Article).mentions, UUID, Article),
        lambda _: NAME.boost(2),
        lambda _: NAME.agg,
        lambda _: Article.has_authors.on(Author).aliases.agg,
    ],
)
def test_a_property_behind_a_reference_is_not_taken_for_an_own_one(client, use):
    with pytest.raises(QueryValueError, match="is behind a reference"):
        use(client)


def test_the_default_selection(client):
    query = client.query.get(Category)

    assert query.copy().with_additional("id").build() == "{Get{Category{_additional{id}}}}"
    assert (
        query.with_additional(Category.additional.score).build() == "{Get{Category{name rank _additional{id score}}}}"
    )
    assert not any(name in client.query.get(Article).build() for name in ("cover", "hasAuthors"))


def test_an_unknown_vector_is_refused(client):
    with pytest.raises(QueryValueError, match="no named vector 'body_vectr', did you mean 'body_vector'"):
        client.query.get(Article).with_near_text("a", target="body_vectr")


def test_an_additional_value_that_was_not_selected_warns(client):
    (row,) = client.query.get(Category, Category.name).with_bm25("sea").do()

    with pytest.warns(UserWarning, match=r"add \.with_additional\(Category\.additional\.score\)"):
        assert row.additional.score is None


def test_a_result_has_its_uuid_and_shows_only_what_was_selected(client):
    client.data_object.create(article := Article(title="Tides", mentions=[Category.ref(UUID)]))
    query = client.query.get(Article, [Article.title, Article.mentions.on(Category).name])

    (found,) = query.do()
    (category,) = pickle.loads(pickle.dumps(found)).mentions

    assert found.uuid == found.additional.id == article.uuid
    assert category.uuid == uuid.UUID(UUID)
    assert found.to_dict() == {"title": "Tides", "mentions": [{"__typename": "Category", "name": "sea"}]}
    assert client.query.get(Article, Article.title).do() == [Article(title="Tides")]
    assert "id" not in query.build()
    with pytest.raises(AttributeError, match="uuid of this Article is not known"):
        print(Article().uuid)


def test_the_uuid_of_a_class_selects_and_filters(client):
    client.data_object.create(Category(name="land"))

    (found,) = client.query.get(Category, [Category.name, Category.uuid]).with_where(Category.uuid == UUID).do()

    assert found.to_dict() == {"name": "sea", "_additional": {"id": UUID}}


def test_a_class_in_a_selection_stands_for_its_properties(client):
    client.data_object.create(Article(title="Tides", in_category=[Category.ref(UUID)]))

    (found,) = client.query.get(Article, [Article, Article.in_category.on(Category)]).do()

    assert (found.title, found.word_count) == ("Tides", None)
    assert [(each.name, each.rank, str(each.uuid)) for each in found.in_category] == [("sea", 1, UUID)]


def test_counts_are_ints_also_if_only_other_metrics_are_selected(client):
    names, ranks = Category.name.agg.top_occurrences(), Category.rank.agg.count
    query = client.query.aggregate(Category).with_fields(names, ranks)

    (row,), (empty,) = query.do(), query.copy().with_where(Category.rank > 5).do()

    assert (row.count, row[ranks], "meta" in row.to_dict()) == (1, 1, False)
    assert (empty.count, empty[ranks], empty[names]) == (0, 0, [])


def test_an_aggregate_without_metrics_counts(client):
    query = client.query.aggregate(Category)

    (row,), (empty,) = query.do(), query.copy().with_where(Category.rank > 5).do()

    assert (row.count, row.to_dict(), empty.count) == (1, {"meta": {"count": 1}}, 0)
    assert query.build() == "{Aggregate{Category{meta{count}}}}"


def test_an_aggregate_that_has_counted_shows_only_the_metrics_that_it_gets_later(client):
    query = client.query.aggregate(Category)
    query.do()

    (row,) = query.copy().with_fields(Category.rank.agg.count).do()

    assert row.to_dict() == {"rank": {"count": 1}}


def test_a_metric_that_was_not_selected_names_the_fix(client):
    (row,) = client.query.aggregate(Category).with_meta_count().do()

    with pytest.raises(KeyError, match="mean of rank was not selected: add it to with_fields"):
        row[Category.rank.agg.mean]


def test_optional_filters():
    low, sea = Category.rank < 3, Category.name == "sea"

    assert all_of([low, None, sea]).content == (low & sea).content
    assert any_of([low, None, sea]).content == (low | sea).content
    assert all_of([None]) is None
    with pytest.raises(ValueError, match="no object matches"):
        any_of([])


def test_names_paths_and_annotations_work_at_run_time():
    assert (Article.word_count.name, NAME.path()) == ("wordCount", ["hasAuthors", "Author", "name"])
    assert TypedGet[Article].__args__[0] is AsyncTypedGet[Article].__args__[0] is Article


def test_a_batch_copies_an_object_that_was_read_only_with_a_new_uuid(client):
    (read,) = client.data_object.iterate(Category)

    advice = r"stored again under a new uuid.*uuid=item\.uuid.*a random uuid"
    with pytest.raises(BatchError, match=advice), client.batch as batch:
        for key in None, uuid4():
            batch.add_data_object(read, uuid=key)

    assert len(client.query.get(Category).do()) == 2


def test_a_block_looks_for_the_originals_of_another_servers_objects_by_pages(client):
    client.batch.import_objects([Category(name="hill", rank=rank) for rank in range(200)], Category)
    other = ScriptedLocalMode()
    with weaviate.Client(URL, transport=other) as target:
        target.schema.create(SCHEMA)
        target.data_object.create(Category(name="sea", rank=1), uuid=UUID)
        read = sorted(client.data_object.iterate(Category), key=lambda item: item.name)
        other.requests.clear()

        with pytest.raises(BatchError, match=f"comes from the stored object {UUID}"), target.batch as batch:
            for item in read:
                batch.add_data_object(item)

        assert len(other.requests) < 30
        assert len(list(target.data_object.iterate(Category))) == 201


def test_an_import_refuses_to_copy_an_object_that_was_read(client):
    (read,) = client.data_object.iterate(Category)

    with pytest.raises(ValueError, match=r"stored again under a new uuid.*batch\.update_objects"):
        client.batch.import_objects([read], Category)

    assert len(client.query.get(Category).do()) == 1


def test_replace_keeps_own_vectors_and_lets_vectorizers_make_theirs(client):
    vectors = {"body_vector": {"vectorizer": {"none": {}}}, "title_vector": {"vectorizer": {"text2vec-openai": {}}}}
    client.schema.delete_class(Article)
    client.schema.create_class(
        {
            "class": "Article",
            "vectorConfig": {name: item | {"vectorIndexType": "hnsw"} for name, item in vectors.items()},
            "properties": [{"name": "title", "dataType": ["text"]}],
        }
    )
    client.data_object.create(Article(title="old"), uuid=UUID, vector={"body_vector": [1, 2]})
    article = client.data_object.get_by_id(UUID, class_name=Article, with_vector=True)

    article.title = "new"
    client.data_object.replace(article)

    stored = client.data_object.get_by_id(UUID, class_name=Article, with_vector=True).additional.vectors
    assert stored["body_vector"] == [1, 2]
    assert stored["title_vector"] != article.additional.vectors["title_vector"]


def test_an_object_of_one_tenant_does_not_go_through_the_client_of_another(client):
    client.schema.add_class_tenants(Journal, ["anna", "ben"])
    journal = Journal(title="Nature")
    client.data_object.create(journal, tenant="anna")

    with pytest.raises(ValueError, match="belongs to the tenant 'anna', the call is for 'ben'"):
        client.with_options(tenant="ben").data_object.delete(pickle.loads(pickle.dumps(journal)))


def test_verify_with_asyncio():
    async def differences():
        async with weaviate.AsyncClient(":memory:") as client:
            await client.schema.create(SCHEMA)
            await client.schema.delete_class(Journal)
            return await verify(client)

    assert asyncio.run(differences()) == ["Journal is not on the server"]
