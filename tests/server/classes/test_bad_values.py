"""A bad value raises an exception of this package, and a mistake in the program raises one of Python's."""

import pickle
from datetime import UTC, datetime
from math import nan

import pytest

from tests.support.definitions import declare
from tests.support.tools import generated_module
from weaviate import Client, Embed
from weaviate.classes import any_of, with_extra_properties
from weaviate.exceptions import (
    QueryTypeError,
    QueryValueError,
    UnexpectedStatusCodeException,
    WeaviateBaseError,
    WeaviateGraphQLError,
    WriteRefusedError,
)
from weaviate.util import key_uuid

pytestmark = pytest.mark.not_for("file", "reopened", "http", reason="the same as other forms")

LAMP = "00000000-0000-4000-8000-000000000001"
NAIVE = datetime(2026, 1, 1, 10)
VECTOR = [1.0, 0.0]
WARE = {
    "class": "Ware",
    "vectorizer": "none",
    "properties": [
        declare("title", "text"),
        declare("price", "number"),
        declare("stock", "int"),
        declare("listed", "date"),
        declare("maker", "uuid"),
        declare("tags", "text[]"),
        declare("parts", "Ware"),
    ],
}


@pytest.fixture(scope="module")
def shop(tmp_path_factory):
    """The generated module."""
    path = tmp_path_factory.mktemp("bad_values") / "bad_values_shop.py"
    return generated_module(path, {"classes": [WARE]}, "--required=Ware.title")


@pytest.fixture
def client(connect):
    """A client whose server has one ware, which no test changes."""
    with connect() as client:
        client.schema.create_class(WARE)
        client.data_object.create({"title": "Lamp"}, "Ware", LAMP, vector=VECTOR)
        yield client
        stored = [item["properties"] for item in client.data_object.iterate("Ware")]
        client.schema.delete_class("Ware")
    assert stored == [{"title": "Lamp"}]


def error_of(call, *arguments, **keywords):
    """Return the error of a call, after a trip to another process would have pickled it."""
    with pytest.raises(WeaviateBaseError) as raised:
        call(*arguments, **keywords)
    return pickle.loads(pickle.dumps(raised.value))


def assert_is(error, *kinds):
    assert [kind for kind in kinds if not isinstance(error, kind)] == [], repr(error)


@pytest.mark.parametrize(
    ("name", "value", "general"),
    [
        ("title", None, ValueError),
        ("title", 7, TypeError),
        ("price", nan, TypeError),
        ("price", 10**400, TypeError),
        ("listed", NAIVE, TypeError),
        ("maker", "acme", TypeError),
        ("tags", ["new", None], TypeError),
        ("parts", ["bulb"], TypeError),
        ("uuid", "lamp", ValueError),
        ("uuid", 7, TypeError),
    ],
    ids=lambda value: repr(value)[:20],
)
def test_a_typed_object_refuses_a_value(shop, name, value, general):
    assert_is(error_of(shop.Ware, **{name: value}), WriteRefusedError, general)
    assert_is(error_of(setattr, shop.Ware(), name, value), WriteRefusedError, general)


def test_a_bad_key_is_refused(shop):
    for parts in [" "], [None], ["\ud800"], ["a.pdf", ""], ["a.pdf", NAIVE]:
        assert_is(error_of(key_uuid, shop.Ware, *parts), WriteRefusedError)
    assert_is(error_of(with_extra_properties, shop.Ware(), {"no name": 1}), WriteRefusedError)


@pytest.mark.same_on_all_versions
@pytest.mark.parametrize(
    ("values", "keywords", "general"),
    [
        ({"title": None}, {}, ValueError),
        ({"title": "\ud800"}, {}, ValueError),
        ({"price": nan}, {}, ValueError),
        ({"listed": NAIVE}, {}, TypeError),
        ({"tags": [1.0, NAIVE]}, {}, TypeError),
        ({}, {"uuid": "lamp"}, ValueError),
        ({}, {"vector": [nan, 1.0]}, ValueError),
        ({}, {"vector": ["a", "b"]}, TypeError),
    ],
    ids=ascii,
)
def test_each_write_refuses_a_value_before_it_is_sent(client, shop, values, keywords, general):
    objects = client.data_object

    for write in objects.create, objects.update, objects.replace, client.batch.add_data_object:
        error = error_of(write, {"title": "Desk"} | values, shop.Ware, **{"uuid": LAMP, "vector": VECTOR} | keywords)

        assert_is(error, WriteRefusedError, general)
        assert "accept" not in str(error)


@pytest.mark.parametrize(
    "values",
    [
        {"title": 7},
        {"price": "low"},
        {"stock": 1.5},
        {"listed": "today"},
        {"maker": "acme"},
        {"tags": "new"},
        {"tags": ["new", None]},
        {"parts": [{"beacon": "bulb"}]},
    ],
    ids=repr,
)
def test_a_value_that_the_server_rejects_is_refused(client, shop, values):
    objects, row = client.data_object, {"title": "Desk"} | values

    for write, uuid in (objects.create, None), (objects.update, LAMP), (objects.replace, LAMP):
        error = error_of(write, row, shop.Ware, uuid, vector=VECTOR)

        assert_is(error, WriteRefusedError, UnexpectedStatusCodeException)


@pytest.mark.same_on_all_versions
@pytest.mark.parametrize(
    "values",
    [{"title": None}, {"price": "low"}, {"price": ""}, {"listed": NAIVE}, {"parts": ["bulb"]}],
    ids=repr,
)
def test_an_update_by_a_filter_refuses_a_value(client, shop, values):
    error = error_of(client.batch.update_objects, shop.Ware, values, where=shop.Ware.uuid == LAMP)

    assert_is(error, WriteRefusedError)


@pytest.mark.parametrize("name", ["no name", "id"])
def test_a_key_that_is_no_name_for_a_property_is_refused(client, name):
    error = error_of(client.data_object.create, {name: 1}, "Ware", vector=VECTOR)

    assert_is(error, WriteRefusedError, UnexpectedStatusCodeException)


def test_an_import_stores_the_rows_that_it_has_read_before_a_bad_value_of_a_query():
    def rows():
        yield from [{"title": "Desk"}, {"title": "Shelf"}]
        any_of([])

    with Client(":memory:", embed={"Ware": Embed(lambda texts: [VECTOR] * len(texts), "title")}) as client:
        client.schema.create_class(WARE)
        with pytest.raises(QueryValueError):
            client.batch.import_objects(rows(), "Ware")

        assert sorted(item["properties"]["title"] for item in client.data_object.iterate("Ware")) == ["Desk", "Shelf"]


@pytest.mark.since("1.30")
def test_a_vector_of_another_length_is_refused(client, shop):
    error = error_of(client.data_object.create, shop.Ware(title="Desk"), vector=[1.0, 2.0, 3.0])

    assert_is(error, WriteRefusedError, UnexpectedStatusCodeException)


def test_a_page_beyond_the_limit_is_a_bad_value(client, shop):
    query = client.query.get(shop.Ware).with_offset(10_000).with_limit(20)

    for read in query.do, query.page, query.copy().with_sort(shop.Ware.price.asc()).page:
        assert_is(error_of(read), QueryValueError, WeaviateGraphQLError)
    listing = error_of(client.data_object.get, class_name=shop.Ware, offset=10_000, limit=20)
    assert_is(listing, QueryValueError, UnexpectedStatusCodeException)


def test_a_value_that_the_server_rejects_in_a_query_is_a_bad_value(client, shop):
    ware, get = shop.Ware, client.query.get
    queries = [
        get(ware).with_where(ware.listed > "today"),
        get(ware).with_where(ware.maker == "acme"),
        get(ware).with_near_vector([1.0, 2.0, 3.0]),
        get(ware).with_bm25(""),
        get(ware).with_sort({"path": ["prize"], "order": "asc"}),
    ]

    for query in queries:
        assert_is(error_of(query.do), QueryValueError, WeaviateGraphQLError)


@pytest.mark.same_on_all_versions
def test_a_bad_value_of_a_read_is_a_query_error_and_no_refused_write(client, shop):
    ware, get = shop.Ware, client.query.get
    wrong_types = [
        lambda: ware.price > None,
        lambda: ware.price == [1, 2],
        lambda: ware.tags.contains_any("new"),
        lambda: get(ware).with_where(ware.listed > NAIVE),
        lambda: get(ware).with_near_vector(["a", "b"]),
        lambda: client.data_object.get(class_name=ware, limit="all"),
    ]
    wrong_values = [
        lambda: any_of([]),
        lambda: get(ware).with_where(ware.price > nan),
        lambda: get(ware).with_bm25("\ud800"),
        lambda: get(ware).with_near_vector([nan, 1.0]),
        lambda: client.data_object.get(class_name=ware, offset=-1),
    ]

    assert {type(error_of(read)) for read in wrong_types} == {QueryTypeError}
    assert {type(error_of(read)) for read in wrong_values} == {QueryValueError}


@pytest.mark.same_on_all_versions
def test_a_bad_uuid_or_tenant_of_a_read_is_a_query_error(client, shop):
    assert_is(error_of(client.data_object.get_by_id, "lamp", class_name=shop.Ware), QueryValueError)
    assert_is(error_of(client.data_object.exists, 7, shop.Ware), QueryTypeError)
    assert_is(error_of(client.with_options, tenant=""), QueryValueError)


@pytest.mark.same_on_all_versions
def test_a_mistake_in_the_program_stays_an_error_of_python(client, shop):
    objects = client.data_object
    mistakes = [
        lambda: shop.Ware(titel="Desk"),
        lambda: objects.update({"title": "Desk"}, shop.Ware),
        lambda: objects.create({"title": "Desk", "listed": datetime.now(UTC)}),
        lambda: objects.get_by_id(shop.Ware, LAMP),
        lambda: client.batch.import_objects([shop.Ware(title="Desk")]),
        lambda: shop.Ware.stock > 1 & shop.Ware.price < 5,
    ]

    for mistake in mistakes:
        with pytest.raises(TypeError) as raised:
            mistake()
        assert type(raised.value) is TypeError


def test_a_search_by_text_without_a_model_names_embed(client, shop):
    get = client.query.get

    for query in get(shop.Ware).with_near_text("lamp"), get(shop.Ware).with_hybrid("lamp"):
        assert "embed=" in str(error_of(query.do))
