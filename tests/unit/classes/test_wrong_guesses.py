"""The error for a call that other libraries spell differently leads to ours."""

import pytest

from tests.support.client_fixtures import local_client
from tests.support.paths import SCHEMA
from tests.support.stand_ins import UUID
from tests.typing.typed_library import Article, Category
from weaviate.exceptions import QueryTypeError

client = local_client(SCHEMA)


def advice_for(owner, name):
    assert name not in dir(owner)
    with pytest.raises(AttributeError, match=f"has no attribute '{name}'") as caught:
        getattr(owner, name)
    return str(caught.value).partition(": use ")[2]


@pytest.mark.parametrize(
    ("name", "advice"),
    [
        ("all", "do()"),
        ("exists", "first()"),
        ("filter", "and_where("),
        ("group_by", "with_group_by("),
        ("include", ".on(Author)"),
        ("limit", "with_limit("),
        ("near_text", "with_near_text("),
        ("one", "first()"),
        ("order_by", "with_sort("),
        ("skip", "with_offset("),
        ("where", "and_where("),
    ],
)
def test_a_query_names_its_own_method(client, name, advice):
    assert advice in advice_for(client.query.get(Article), name)


@pytest.mark.parametrize(
    ("owner", "name", "advice"),
    [
        (Article.word_count, "between", "two comparisons"),
        (Article.word_count, "equal", "=="),
        (Article.word_count, "in_", "contains_any("),
        (Article.tags, "contains", "contains_any("),
        (Article.title, "is_", "is_null()"),
        (Article.title, "startswith", "like("),
    ],
)
def test_a_property_names_its_own_filter(owner, name, advice):
    assert advice in advice_for(owner, name)


@pytest.mark.parametrize(
    ("name", "advice"),
    [
        ("delete_by_id", "delete("),
        ("fetch_object_by_id", "get_by_id("),
        ("insert", "create("),
        ("insert_many", "import_objects("),
        ("upsert", "upsert=True"),
    ],
)
def test_data_object_names_its_own_method(client, name, advice):
    assert advice in advice_for(client.data_object, name)


@pytest.mark.parametrize("name", ["count", "first"])
def test_a_query_by_class_name_advises_a_typed_class(client, name):
    assert f"query.get(Article).{name}()" in advice_for(client.query.get("Article", ["title"]), name)


def test_advice_is_given_only_where_it_fits(client):
    assert advice_for(client.query.aggregate(Article), "group_by") == "with_group_by_filter([...])"
    assert advice_for(client.query.aggregate(Article), "order_by") == ""
    assert advice_for(Article.word_count, "startswith") == ""


def test_a_property_behind_a_reference_advises_on():
    with pytest.raises(AttributeError, match=r"use \.on\(Author\)\.born"):
        _ = Article.has_authors.born


def test_a_filter_by_the_name_of_a_reference_advises_on(client):
    with pytest.raises(QueryTypeError, match=r"needs \.on\("):
        client.query.get(Article).with_where(Article.has_authors.name == "Ada")


@pytest.mark.parametrize("method", ["get", "get_by_id", "exists", "delete"])
def test_a_class_before_the_uuid_is_told_the_order(client, method):
    with pytest.raises(TypeError, match="the class Article was given: the uuid comes first"):
        getattr(client.data_object, method)(Article, UUID)


@pytest.mark.parametrize("name", ["score", "distance", "certainty"])
def test_a_value_of_a_search_is_found_under_additional(client, name):
    client.data_object.create(Category(rank=1), vector=[1.0, 0.0])
    hit = client.query.get(Category).with_near_vector([1.0, 0.0]).first()

    assert advice_for(hit, name) == f"hit.additional.{name}"
    assert advice_for(Category, name) == f"Category.additional.{name}"


def test_a_score_of_the_program_takes_precedence():
    class Scored:
        __slots__ = ()

        @property
        def score(self):
            return self.rank * 10

    class Mixed(Category, Scored):
        pass

    class Own(Category):
        __slots__ = ("score",)

    own = Own()
    own.score = 3

    assert (Article(score=0.5).score, Mixed(rank=2).score, own.score) == (0.5, 20, 3)
    assert "score" in dir(own)
    assert "score" in dir(Mixed)


@pytest.mark.parametrize(
    "build",
    [
        lambda: Article.word_count > 1 & Article.word_count < 9,
        lambda: Article.title == "Tides" | Article.title == "Eels",
        lambda: (Article.word_count > 1) & Article.title == "Tides",
        lambda: Article.word_count > 1 & (Article.title == "Tides"),
        lambda: Article.word_count > 1 | Article.title.like("T*"),
        lambda: ~Article.word_count > 1,
    ],
)
def test_a_filter_without_parentheses_is_told_to_add_them(build):
    with pytest.raises(TypeError, match=r"put each one in parentheses, as in \(a > 1\) & \(b == 2\)"):
        build()


def test_none_before_a_filter_is_told_about_all_of():
    with pytest.raises(TypeError, match="None is not a filter: all_of and any_of"):
        _ = None & (Article.word_count > 1)


def test_an_import_without_a_class_is_told_where_it_goes(client):
    with pytest.raises(TypeError, match=r"as in import_objects\(articles, Article\)"):
        client.batch.import_objects([Article(title="Tides")])


class OwnFilter(dict):
    @classmethod
    def is_null(cls, name):
        return cls(path=[name], operator="IsNull", valueBoolean=True)


def test_a_filter_class_with_a_method_is_null_is_not_taken_for_a_property(client):
    client.batch.import_objects([Category(rank=1), Category(rank=2)], Category)
    where = OwnFilter(path=["rank"], operator="Equal", valueInt=1)

    assert client.query.get("Category", "rank").with_where(where).do()["data"]["Get"]["Category"] == [{"rank": 1}]
    assert client.query.get(Category).with_where({"operator": "And", "operands": [where, where]}).count() == 1
    assert client.batch.delete_objects("Category", where)["results"]["successful"] == 1
