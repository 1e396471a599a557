"""A read trusts a class definition for a minute, unless the client has changed the schema. Other calls don't."""

import pytest

from tests.support.client_fixtures import scripted_client
from tests.support.definitions import rows, typed
from tests.support.stand_ins import DisguisedLocalMode, answer
from weaviate.connect import caches

pytestmark = pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")

FREE = {"path": ["price"], "operator": "Equal", "valueInt": 0}
NO_PRICE = {"path": ["price"], "operator": "IsNull", "valueBoolean": True}


def definition(name="Offer", shards=1, price="int", nested="depth"):
    size = {"name": "size", "dataType": ["object"], "nestedProperties": typed(width="int", **{nested: "int"})}
    return {
        "class": name,
        "properties": [*typed(title="text", price=price), size],
        "shardingConfig": {"desiredCount": shards},
        "invertedIndexConfig": {"indexNullState": True},
    }


def recreate(client, **changes):
    client.schema.delete_class("Offer")
    client.schema.create_class(definition(**changes))
    client.data_object.create({"title": "Lamp", "size": {"width": 1}}, "Offer", vector=[1, 0])


@pytest.fixture
def server():
    server = DisguisedLocalMode(generator=str.upper)
    recreate(server.client())
    return server


client = scripted_client(query_api="graphql")


def sorted_page(client, name="Offer"):
    return client.query.get(name, "title").with_sort({"path": ["title"], "order": "asc"}).with_offset(0)


def filtered_page(client):
    return client.query.get("Offer", "title").with_where(FREE).with_offset(0)


def last_request(server, query):
    rows(query)
    return server.requests[-1].content or b""


def is_for_several_shards(server, page):
    return b"_id" in last_request(server, page)


@pytest.mark.parametrize("page", [sorted_page, filtered_page])
def test_more_shards_from_another_client_count_after_a_minute(server, client, monkeypatch, page):
    page(client).do()

    recreate(server.client(), shards=3)

    assert not is_for_several_shards(server, page(client))
    monkeypatch.setattr(caches, "MEMORY_SECONDS", 0)
    assert is_for_several_shards(server, page(client))


def recreate_by_rest(client):
    client.rest.schema.objects_delete("Offer")
    client.rest.schema.objects_create(body=definition(shards=3))


OWN_CHANGES = {
    "schema": lambda client: recreate(client, shards=3),
    "rest": recreate_by_rest,
    "a copy": lambda client: recreate(client.with_options(timeout=5), shards=3),
    "another key": lambda client: recreate(client.with_options(headers={"Authorization": "Bearer admin"}), shards=3),
    "apply": lambda client: client.schema.apply(definition(shards=3)),
    "apply without an alias": lambda client: client.schema.apply(definition(shards=3), alias=False),
}


@pytest.mark.parametrize("change", OWN_CHANGES)
def test_an_own_change_counts_at_once_in_all_copies_of_a_client(server, client, change):
    pages = [sorted_page(client), sorted_page(client.with_options(headers={"Authorization": "Bearer reader"}))]
    assert not any(is_for_several_shards(server, page) for page in pages)

    OWN_CHANGES[change](client)

    assert all(is_for_several_shards(server, page) for page in pages)


def test_an_alias_that_the_client_has_moved_counts_at_once(server, client):
    client.schema.create_class(definition("Sharded", shards=3))
    client.alias.create("Current", "Offer")
    assert not is_for_several_shards(server, sorted_page(client, "Current"))

    client.alias.update("Current", "Sharded")

    assert is_for_several_shards(server, sorted_page(client, "Current"))


@pytest.mark.parametrize("page", [sorted_page, filtered_page])
def test_a_paid_page_notices_more_shards_at_once(server, client, page):
    paid = page(client).with_generate("{title}")
    assert not is_for_several_shards(server, paid)

    recreate(server.client(), shards=3)

    assert is_for_several_shards(server, paid)


@pytest.mark.parametrize("is_paid", [False, True])
def test_a_text_that_has_become_a_number_counts_after_a_minute_or_for_a_paid_sort(server, client, monkeypatch, is_paid):
    recreate(client, price="text")
    query = client.query.get("Offer", "title").with_sort({"path": ["price"], "order": "asc"})
    query.do()

    recreate(server.client())
    server.client().data_object.create({"title": "Desk", "price": 5}, "Offer")

    assert not has_no_price_last(query)
    if is_paid:
        query.with_generate("{title}")
    else:
        monkeypatch.setattr(caches, "MEMORY_SECONDS", 0)
    assert has_no_price_last(query)


def has_no_price_last(query):
    return [row["title"] for row in rows(query)] == ["Desk", "Lamp"]


def depths(client):
    return client.query.get("Offer", "title size { width depth }")


def test_a_nested_field_that_another_client_has_dropped_is_none_for_a_minute(server, monkeypatch):
    query = depths(server.client())
    query.do()

    recreate(server.client(), nested="height")

    assert rows(query)[0]["size"] == {"width": 1, "depth": None}
    monkeypatch.setattr(caches, "MEMORY_SECONDS", 0)
    assert "depth" in query.do()["errors"][0]["message"]


def test_a_nested_field_that_the_client_has_dropped_is_an_error_at_once(server):
    client = server.client()
    rows(depths(client))

    recreate(client.with_options(timeout=5), nested="height")

    assert "depth" in depths(client).do()["errors"][0]["message"]


def test_a_paid_query_with_a_dropped_nested_field_is_not_sent(server):
    query = depths(server.client(query_api="search")).with_bm25("lamp").with_rerank("title", "lamp")
    query.do()
    recreate(server.client(), nested="height")
    server.requests.clear()

    assert "depth" in query.do()["errors"][0]["message"]
    assert {request.method for request in server.requests} == {"GET"}


def count(client):
    return client.query.aggregate("Offer").with_meta_count()


FRESH_CALLS = {
    "delete": lambda client: client.batch.delete_objects("Offer", NO_PRICE),
    "update": lambda client: client.batch.update_objects("Offer", {"title": "Desk"}, where=NO_PRICE),
    "import": lambda client: client.batch.import_objects([{"title": "Desk"}], "Offer"),
    "iterate": lambda client: list(client.data_object.iterate("Offer", where=NO_PRICE)),
    "export": lambda client: list(client.data_object.export("Offer", where=NO_PRICE).to_dicts()),
    "count within a distance": lambda client: count(client).with_near_vector([1, 0], distance=0.5).do(),
}


@pytest.mark.parametrize("call", FRESH_CALLS)
def test_these_calls_read_the_class_although_it_is_cached(server, call):
    client = server.client()
    FRESH_CALLS[call](client)
    sorted_page(client).do()
    server.requests.clear()

    FRESH_CALLS[call](client)

    assert "/v1/schema/Offer" in [request.target for request in server.requests]


def test_a_negated_count_reads_the_class_before_it_lowers_the_result(server):
    server.answers["/v1/meta"] = answer(200, {"version": "1.39.0"})
    client = server.client(query_api="graphql")
    query = count(client).with_where(FREE | {"operator": "NotEqual"})
    too_high = {"data": {"Aggregate": {"Offer": [{"meta": {"count": 5}}]}}}
    server.answers["Aggregate{Offer(where:{path"] = answer(200, too_high)
    sorted_page(client).do()
    server.requests.clear()

    assert query.do()["data"]["Aggregate"]["Offer"] == [{"meta": {"count": 1}}]
    assert server.requests[-1].target == "/v1/schema/Offer"
