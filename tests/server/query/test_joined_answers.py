"""Descending sorts, facets and IsNull take several requests. In these cases, a simpler way goes wrong."""

from itertools import count
from uuid import uuid4

import httpx2
import pytest

import weaviate
from tests.support.definitions import prop, rows, stored, typed, uid
from tests.support.filtered_writes import where
from weaviate.util import generate_uuid5
from weaviate.warnings import WeaviateWarning

pytestmark = pytest.mark.since("1.35", usually=["1.37", "1.39"])


class WatchedTransport(httpx2.HTTPTransport):
    """Calls `before` with each request. If that returns a response, the request is not sent."""

    def __init__(self, before):
        super().__init__()
        self.before = before

    def handle_request(self, request):
        return self.before(request) or super().handle_request(request)


@pytest.fixture
def writer(weaviate_server):
    with weaviate.Client(weaviate_server.url) as client:
        yield client


@pytest.fixture
def watched_client(weaviate_server):
    return lambda before: weaviate.Client(weaviate_server.url, transport=WatchedTransport(before))


@pytest.fixture
def name(writer):
    name = f"Test{uuid4().hex}"
    yield name
    writer.schema.delete_class(name)


def store_ties(writer, name):
    """Store 30 objects with the same instant in two time zones. All but the first have the same number of likes."""
    properties = typed(n="int", likes="int", at="int", sent="int", day="date")
    writer.schema.create_class({"class": name, "properties": properties, "multiTenancyConfig": {"enabled": True}})
    writer.schema.add_class_tenants(name, ["a"])
    for n in range(30):
        day = "2024-01-01T00:00:00Z" if n % 3 else "2024-01-01T01:00:00+01:00"
        values = {"n": n, "likes": 5 if n else 1, "day": day, "at": 2**40, "sent": 2**40 if n else None}
        writer.data_object.create(values, name, generate_uuid5(n), tenant="a")
    for status in weaviate.TenantActivityStatus.COLD, weaviate.TenantActivityStatus.HOT:
        writer.schema.update_class_tenants(name, [weaviate.Tenant("a", status)])  # on disk, sorts use the index


@pytest.mark.parametrize(("key", "event"), [("day", None), ("likes", "update"), ("likes", "delete")])
def test_descending_pages_have_each_tie_once(writer, watched_client, name, key, event):
    def change_last_object(request):
        is_second_sort = request.read().count(key.encode()) > 2  # which selects the key, and sorts by it twice
        if is_second_sort and event == "update":
            writer.data_object.update({"likes": 2}, name, generate_uuid5(0), tenant="a")
        if is_second_sort and event == "delete":
            writer.data_object.delete(generate_uuid5(0), name, tenant="a")
        second_sorts.append(is_second_sort)

    store_ties(writer, name)
    second_sorts = []

    with watched_client(change_last_object) as client:
        query = client.query.get(name, ["n", key]).with_tenant("a").with_sort({"path": [key], "order": "desc"})
        found = [row["n"] for offset in range(0, 30, 8) for row in rows(query.with_limit(8).with_offset(offset))]

    assert sum(second_sorts) == 1
    assert sorted(n for n in found if n) == list(range(1, 30))


@pytest.mark.parametrize("keys", [["at"], ["sent", "_id"]])
def test_descending_pages_by_name_have_each_tied_large_integer_once(writer, name, keys):
    store_ties(writer, name)
    query = writer.query.get(name, ["n"]).with_tenant("a").with_sort([{"path": [key], "order": "desc"} for key in keys])

    found = [row["n"] for offset in range(0, 30, 8) for row in rows(query.with_limit(8).with_offset(offset))]

    assert sorted(found) == list(range(30))


def test_a_keyword_aggregate_does_not_make_the_next_facets_repeat_their_lookups(writer, watched_client, name):
    writer.data_object.create({"title": "R&D"}, name)
    requests = []

    with watched_client(requests.append) as client:
        facets = client.query.aggregate(name).with_fields("title { topOccurrences { value } }")
        facets.do()
        client.query.aggregate(name).with_bm25("R&D").with_meta_count().do()
        requests.clear()

        assert rows(facets) == [{"title": {"topOccurrences": [{"value": "R&D"}]}}]
    assert len(requests) == 1


def store_one_and_add_property(writer, name, data_type):
    settings = {"invertedIndexConfig": {"indexNullState": True}}
    writer.schema.create_class({"class": name, "properties": typed(n="int"), **settings})
    writer.data_object.create({"n": 0}, name, uid(0))
    writer.schema.property.create(name, prop("_added", data_type))


def refuse_the_class(request):
    return httpx2.Response(403, json={"error": [{"message": "forbidden"}]}) if "/schema" in request.url.path else None


def test_is_null_on_an_added_int_is_right_beside_an_import(writer, watched_client, name):
    def insert(_request):
        for _ in range(3):
            writer.data_object.create({"n": 1, "_added": 1}, name, uid(next(numbers)))

    numbers = count(1)
    store_one_and_add_property(writer, name, "int")

    with watched_client(insert) as client:
        assert rows(client.query.get(name, ["n"]).with_where(where("_added", "IsNull", True))) == [{"n": 0}]


@pytest.mark.parametrize("data_type", ["text", "text[]", "date", "number", "boolean", "int", "uuid"])
def test_is_null_on_an_added_property_needs_no_class_definition(writer, watched_client, name, data_type):
    store_one_and_add_property(writer, name, data_type)

    with watched_client(refuse_the_class) as client:
        assert rows(client.query.get(name, ["n"]).with_where(where("_added", "IsNull", True))) == [{"n": 0}]


def test_a_delete_without_the_class_definition_spares_a_large_integer(writer, watched_client, name):
    store_one_and_add_property(writer, name, "int")
    writer.data_object.create({"n": 1, "_added": 2**40}, name, uid(1))

    with watched_client(refuse_the_class) as client, pytest.warns(WeaviateWarning, match="may hide a large integer"):
        client.batch.delete_objects(name, where("_added", "IsNull", True))

    assert uid(1) in stored(writer, name)
