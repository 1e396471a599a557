"""Drawn sorted pages have the objects without a number or date last, as plain Python sorts them."""

import pytest

import weaviate
from tests.server.query import drawn_sorts
from tests.server.query.drawn_sorts import SHARES_MISSING, SortedList
from tests.support.servers import NEWEST

pytestmark = [pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")]


def filled(client, make_class, given, shards=1):
    name = make_class(*drawn_sorts.PROPERTIES, **drawn_sorts.settings(shards))
    drawn_sorts.store(client, name, given)
    return name


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("shards", [1, 3])
@pytest.mark.parametrize("share_missing", SHARES_MISSING)
def test_drawn_pages_equal_plain_python(client, make_class, share_missing, shards):
    given = [*drawn_sorts.drawn_rows(150, share_missing)]
    name = filled(client, make_class, given, shards)

    assert [*drawn_sorts.differences(client, name, given, f"{share_missing} {shards}", lists=4)] == []


@pytest.mark.parametrize("is_search", [False, True], ids=["list", "vector search"])
@pytest.mark.parametrize(("order", "expected"), [("asc", [3, 0, 2, 1]), ("desc", [2, 0, 3, 1])])
def test_an_object_without_a_price_is_last_in_both_directions(client, make_class, order, expected, is_search):
    name = filled(client, make_class, [{"n": n, "price": price} for n, price in enumerate([5, None, 9, -1])])

    assert SortedList([("price", order)], is_search=is_search).page(client, name, 0, 4) == expected


@pytest.mark.starts_server(NEWEST)
@pytest.mark.parametrize("key", ["price", "loose"])
def test_more_values_are_missing_than_a_response_can_have(server, key):
    given = [*drawn_sorts.drawn_rows(200, 0.5)]
    drawn = SortedList([(key, "asc"), ("n", "asc")], range(200))
    with weaviate.Client(server(NEWEST, env={"QUERY_MAXIMUM_RESULTS": "40"}).url) as client:
        client.schema.create_class({"class": key, "properties": drawn_sorts.PROPERTIES, **drawn_sorts.settings(1)})
        drawn_sorts.store(client, key.title(), given)

        found = [n for offset in (0, 20) for n in drawn.page(client, key.title(), offset, 20)]

    assert found == [row["n"] for row in drawn.in_order(given)[:40]]
