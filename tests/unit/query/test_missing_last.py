"""An ascending sort has the objects without a value last, also with a model, with groups, and in a deep page."""

import pytest

from tests.support.definitions import rows, typed, uid
from tests.support.stand_ins import DisguisedLocalMode

pytestmark = pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")

PRICES = [30, None, 10, None, 20, 40]
CHEAPEST = {"path": ["price"], "order": "asc"}
APIS = pytest.mark.parametrize("api", ["graphql", "search"])


def offers(server, api="graphql", prices=PRICES):
    """Return a query for the titles of offers, cheapest first. A title is the place of its price in `prices`."""
    client = server.client(query_api=api)
    client.schema.create_class({"class": "Offer", "properties": typed(title="text", price="number")})
    for n, price in enumerate(prices):
        client.data_object.create({"title": str(n), "price": price}, "Offer", uid(n), vector=[1, n])
    return client.query.get("Offer", ["title"]).with_sort(CHEAPEST)


def titles(found):
    return "".join(row["title"] for row in found)


def pages(query, size, end):
    return [row for offset in range(0, end, size) for row in rows(query.copy().with_offset(offset).with_limit(size))]


@APIS
def test_a_full_page_of_values_is_one_request(api):
    server = DisguisedLocalMode()
    query = offers(server, api, [30, 10, 20, 40]).with_limit(2).with_offset(1)
    rows(query)
    server.requests.clear()

    assert titles(rows(query)) == "20"
    assert len(server.requests) == 1


@APIS
@pytest.mark.parametrize("is_search", [False, True], ids=["list", "vector search"])
@pytest.mark.parametrize(("offset", "limit", "expected"), [(0, 6, "240513"), (2, 4, "0513")])
def test_a_prompt_runs_once_for_each_object_of_the_page(api, is_search, offset, limit, expected):
    prompts = []
    query = offers(DisguisedLocalMode(generator=lambda prompt: prompts.append(prompt) or prompt), api)
    if is_search:
        query.with_near_vector({"vector": [1, 0]})

    found = rows(query.with_offset(offset).with_limit(limit).with_generate("{title}"))

    assert titles(found) == expected
    assert "".join(row["_additional"]["generate"]["singleResult"] for row in found) == expected
    assert sorted(prompts) == sorted(expected)


@APIS
@pytest.mark.parametrize("is_search", [False, True], ids=["list", "vector search"])
def test_a_grouped_task_runs_once_and_answers_in_the_first_row(api, is_search):
    prompts = []
    query = offers(DisguisedLocalMode(generator=lambda prompt: prompts.append(prompt) or "Summary"), api)
    if is_search:
        query.with_near_vector({"vector": [1, 0]})

    found = rows(query.with_limit(6).with_generate(grouped_task="Sum up"))

    assert titles(found) == "240513"
    assert found[0]["_additional"]["generate"]["groupedResult"] == "Summary"
    (prompt,) = prompts
    assert prompt.count("title") == 6


def test_similar_objects_are_merged_among_those_of_the_page():
    server = DisguisedLocalMode()
    offers(server)
    text = '{Get{Offer(sort:{path:["price"] order:asc} limit:5 group:{type:closest force:0}){title}}}'

    assert titles(server.client().query.raw(text)["data"]["Get"]["Offer"]) == "24051"


@APIS
def test_a_deep_page_has_only_the_selected_fields(api, monkeypatch):
    monkeypatch.setattr("weaviate._query.workarounds.missing_last._ROWS_TO_SKIP", 1)

    found = pages(offers(DisguisedLocalMode(), api), 3, 9)

    assert found == [{"title": title} for title in "240513"]


def test_a_missing_text_comes_first_as_an_empty_one_does(weaviate_local):
    weaviate_local.schema.create_class({"class": "Note", "properties": typed(text="text")})
    for text in ("a", "", None):
        weaviate_local.data_object.create({"text": text}, "Note")

    found = rows(weaviate_local.query.get("Note", ["text"]).with_sort({"path": ["text"], "order": "asc"}))

    assert [row["text"] for row in found] == [None, "", "a"]


@pytest.mark.parametrize("offset", [0, 2])
def test_a_key_without_an_order_is_sent_as_ascending(offset):
    server = DisguisedLocalMode()
    offers(server)
    query = server.client(query_api="graphql").query.get("Offer", ["title", "price"]).with_sort({"path": ["price"]})
    query.with_where({"path": ["title"], "operator": "Like", "valueText": "*"}).with_offset(offset).with_limit(2)
    server.requests.clear()

    assert titles(rows(query)) == "240513"[offset : offset + 2]
    sent = [request.content.decode() for request in server.requests if b"sort:" in (request.content or b"")]
    assert sent
    assert all(r"{path:[\"price\"] order:asc}" in text for text in sent)
    assert 'sort:[{path:["price"]}]' in query.build()
