"""Warnings for what servers are known to answer wrongly. In these tests, any other warning is an error."""

import json
from datetime import UTC, datetime

import httpx
import pytest

from tests.support.stand_ins import UUID, client_of


def before(date):
    return {"operator": "And", "operands": [{"path": ["at"], "operator": "LessThan", "valueDate": date}]}


USES = {
    "filter by text": lambda client, date: client.query.get("Event", ["at"]).with_where(
        {"path": ["at"], "operator": "LessThan", "valueText": date}
    ),
    "raw boost": lambda client, date: client.query.raw(
        "{ Get { Event(boost: {conditions: [{filter: "
        f'{{path: "at", operator: LessThan, valueDate: "{date}"}}'
        "}]}) { at } } }"
    ),
    "boost": lambda client, date: client.query.get("Event", ["at"]).with_boost(
        {"conditions": [{"filter": before(date)}]}
    ),
}


@pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")
@pytest.mark.parametrize("use", USES)
@pytest.mark.parametrize(
    ("near", "far", "side"), [(1678, 1677, "before"), (2262, 2263, "after"), (2024, 9999, "after")]
)
def test_a_far_date(client, use, near, far, side):
    client.data_object.create({"at": datetime(2024, 1, 1, tzinfo=UTC)}, "Event", UUID)

    USES[use](client, f"{near}-01-01T00:00:00Z")
    with pytest.warns(UserWarning, match=f"has a date {side}"):
        USES[use](client, f"{far}-01-01T00:00:00Z")


EVENT = httpx.Response(200, json={"class": "Event"})


@pytest.mark.parametrize(
    "change",
    [
        lambda query: query.with_where({"path": ["n"], "operator": "GreaterThan", "valueInt": 1}).with_limit(1),
        lambda query: query.with_bm25("sort by offset").with_offset(0),
        lambda query: query.with_sort({"path": ["n"], "order": "desc"}).with_limit(1),
        lambda query: query.with_additional("vector"),
    ],
)
def test_a_query_that_no_fault_touches_is_sent_as_it_is(change):
    rows = [{"n": 1, "_additional": {"vector": [1]}}]
    client, server = client_of(httpx.Response(200, json={"data": {"Get": {"Event": rows}}}), definition=EVENT)
    query = change(client.query.get("Event", ["n"]))

    query.do()
    client.query.raw(query.build())

    assert [json.loads(request.content) for request in server.requests] == [{"query": query.build()}] * 2


def test_a_short_descending_page_gets_the_objects_without_a_value_of_all_shards():
    first = [{"n": 2, "k": "a"}, {"n": None, "k": "c"}]
    whole = [{"n": 2, "k": "a"}, {"n": None, "k": "b"}, {"n": None, "k": "c"}]
    count = {"data": {"Aggregate": {"Event": [{"meta": {"count": 3}}]}}}
    answers = [{"data": {"Get": {"Event": first}}}, count, {"data": {"Get": {"Event": whole}}}]
    client, server = client_of(*(httpx.Response(200, json=each) for each in answers), definition=EVENT)

    answer = client.query.get("Event", ["n", "k"]).with_sort({"path": ["n"], "order": "desc"}).with_limit(5).do()

    assert [row["k"] for row in answer["data"]["Get"]["Event"]] == ["a", "b", "c"]
    assert server.requests[-1].content.count(b"order:desc") == 2


def test_a_short_page_that_is_sorted_by_a_text_is_complete():
    rows = [{"k": "a"}, {"k": None}]
    client, server = client_of(httpx.Response(200, json={"data": {"Get": {"Event": rows}}}), definition=EVENT)

    answer = client.query.get("Event", ["k"]).with_sort({"path": ["k"], "order": "desc"}).with_limit(5).do()

    assert (answer["data"]["Get"]["Event"], len(server.requests)) == (rows, 1)
