"""Drawn sorted pages have the objects without a number or date last, as plain Python sorts them."""

import pytest

from tests.server.query import drawn_sorts
from tests.server.query.drawn_sorts import SHARES_MISSING, SortedList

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
