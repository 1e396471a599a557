"""A search with a depth and a sort: its pages equal what plain Python makes of the unsorted ranking."""

import random
from collections import Counter
from datetime import UTC, datetime, timedelta, timezone

import pytest

from tests.support import expiring_classes
from tests.support.definitions import prop, rows, typed, uid
from weaviate.exceptions import QueryValueError

pytestmark = [pytest.mark.since("1.30"), pytest.mark.not_for("file", "reopened", reason="the same as other forms")]

SIZE = 150
START = datetime(2024, 1, 1, tzinfo=UTC)
SEARCHES = [
    lambda query, depth: query.with_hybrid("shelf", vector=[1.0, 0.0], depth=depth),
    lambda query, depth: query.with_bm25("shelf", depth=depth),
    lambda query, depth: query.with_near_vector([1.0, 0.0], depth=depth),
]
FILTERS = [None, {"path": ["kind"], "operator": "Equal", "valueInt": 1}]
PROPERTIES = typed(n="int", kind="int", title="text", price="number", size="int", at="date", brand="text")
SORTED = ("price", "size", "at", "brand")


def drawn_row(n, missing):
    """Return a row with many ties, dates in several zones, and ints that GraphQL returns as null."""
    draw = random.Random(n)
    zone = timezone(timedelta(hours=draw.randrange(-9, 9)))
    values = {
        "price": draw.randrange(-20, 20) / 4,
        "size": draw.choice([-(2**40), 0, 1, 7, 2**31, 2**40 + 1]),
        "at": (START + timedelta(hours=draw.randrange(30))).astimezone(zone).isoformat(),
        "brand": draw.choice(["acme", "Acme", "Bolt", "bell", "2024-01-01T00:00:00Z"]),
    }
    has_value = {name: (n * 37 + place * 11) % 100 >= missing for place, name in enumerate(values)}
    title = ("shelf" if n % 5 else "desk") + " wide" * n  # no two scores are equal
    given = {"id": uid(n * 97 % SIZE), "vector": [1, n * 53 % SIZE / 50], "n": n, "kind": n % 2, "title": title}
    return given | {name: value for name, value in values.items() if has_value[name]}


def in_order(given, keys):
    for name, order in reversed(keys):
        if name == "brand":
            given = sorted(given, key=lambda row: row.get("brand", "").lower(), reverse=order == "desc")
            continue
        value = (lambda row: datetime.fromisoformat(row["at"])) if name == "at" else (lambda row, name=name: row[name])
        with_value = sorted((row for row in given if name in row), key=value, reverse=order == "desc")
        given = with_value + [row for row in given if name not in row]
    return given


def by(*keys):
    return [{"path": [name], "order": order} for name, order in keys]


@pytest.mark.stress
@pytest.mark.parametrize("missing", [0, 2, 90, 100], ids="{}_percent_missing".format)
@pytest.mark.parametrize("shards", [1, 3], ids="{}_shards".format)
def test_drawn_pages_of_searches(client, make_class, shards, missing):
    given = [drawn_row(n, missing) for n in range(SIZE)]
    settings = {"shardingConfig": {"desiredCount": shards}, "vectorIndexType": "flat"}
    name = make_class(*PROPERTIES, vectorizer="none", **settings)
    client.batch.import_objects(given, name)
    product = expiring_classes.typed(client.schema.get(name))
    draw = random.Random(f"{shards} {missing}")

    for search in SEARCHES:
        for where in FILTERS:
            depth, size = draw.choice([40, 110, 300]), draw.choice([17, 45])
            by_name = search(client.query.get(name, ["n"]).with_where(where), depth)
            ranking = [given[row["n"]] for row in rows(by_name.copy().with_limit(depth))]
            keys = [(each, draw.choice(["asc", "desc"])) for each in draw.sample(SORTED, draw.choice([1, 1, 2]))]
            expected = [row["n"] for row in in_order(ranking, keys)]
            by_name.with_sort(by(*keys)).with_limit(size)
            query = search(client.query.get(product).with_where(where), depth).with_sort(by(*keys))

            assert query.copy().first().n == expected[0], keys
            for offset in range(0, len(ranking) + 1, size):
                page = query.copy().with_limit(size).with_offset(offset).page()
                shown = [row["n"] for row in rows(by_name.copy().with_offset(offset))]
                assert shown == [hit.n for hit in page.hits] == expected[offset : offset + size], (keys, offset)
                assert page.total == len(ranking)


@pytest.fixture
def product(client, make_class):
    name = make_class(*PROPERTIES, vectorizer="none")
    client.batch.import_objects([drawn_row(n, 30) for n in range(12)], name)
    return expiring_classes.typed(client.schema.get(name))


def test_a_sorted_page_has_the_scores_the_total_and_the_facets_of_the_ranking(client, product):
    kinds = product.kind.agg.sum
    query = client.query.get(product, [product.n, product.kind]).with_additional("score")
    query.with_hybrid("shelf", vector=[1, 0], depth=8)
    ranked = query.copy().do()

    page = query.with_sort(product.n.desc()).with_limit(3).page(kinds)

    expected = sorted(ranked, key=lambda hit: -hit.n)[:3]
    assert [(hit.n, hit.additional.score) for hit in page.hits] == [(hit.n, hit.additional.score) for hit in expected]
    assert (page.total, query.count()) == (8, 8)
    assert page[kinds] == Counter(hit.kind for hit in ranked)[1]


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("order", ["asc", "desc"])
def test_other_data_types_and_metadata_are_sorted_as_in_a_list(client, make_class, order):
    values = {
        "new": [True, None, False],
        "tags": [["b"], ["A", "c"], None, ["a"]],
        "sizes": [[2.5], [1, 9], None, [1]],
        "days": [["2024-01-01T05:00:00+06:00"], None, ["2024-01-01T00:00:00Z"]],
        "place": [{"latitude": 1, "longitude": 9}, {"latitude": 5, "longitude": 2}, None],
        "phone": [{"input": "+49 171 1234567"}, None, {"input": "+31 20 1234567"}],
    }
    types = typed(new="boolean", tags="text[]", sizes="number[]", days="date[]", place="geoCoordinates")
    name = make_class(*types, *typed(phone="phoneNumber", n="int", title="text"), vectorizer="none")
    for n in range(6):
        given = {key: items[n % len(items)] for key, items in values.items()}
        client.data_object.create(given | {"n": n, "title": "shelf"}, name, uid(n * 5 % 6), [1, n])

    for key in *values, "id", "_creationTimeUnix", "_lastUpdateTimeUnix":
        query = client.query.get(name, ["n"]).with_sort(by((key, order), ("n", "desc")))
        expected = rows(query.copy())
        for search in SEARCHES:
            assert rows(search(query.copy(), 10)) == expected, key


def test_a_missing_text_ties_with_an_empty_one(client, make_class):
    name = make_class(prop("n", "int"), prop("brand", "text"), vectorizer="none")
    for n, brand in enumerate(["a", "", None, ""]):
        client.data_object.create({"n": n, "brand": brand}, name, vector=[1, n])

    query = client.query.get(name, ["n"]).with_near_vector([1, 0], depth=9).with_sort(by(("brand", "asc")))

    assert [row["n"] for row in rows(query)] == [1, 2, 3, 0]


@pytest.mark.parametrize(
    ("path", "message"),
    [(["prize"], "has no property prize"), (["key"], "don't sort by uuids"), (["a", "b"], "has one property")],
)
def test_a_key_that_a_list_rejects_is_refused(client, make_class, path, message):
    name = make_class(prop("title", "text"), prop("key", "uuid"))

    with pytest.raises(QueryValueError, match=message):
        client.query.get(name, ["title"]).with_bm25("shelf", depth=9).with_sort({"path": path}).do()


def test_autocut_chooses_the_results_that_are_sorted(client, make_class):
    name = make_class(prop("n", "int"), vectorizer="none")
    client.batch.import_objects([{"n": n, "vector": [1, n / 100 + 5 * (n > 3)]} for n in range(8)], name)

    query = client.query.get(name, ["n"]).with_near_vector([1, 0], depth=8).with_autocut(1)

    assert [row["n"] for row in rows(query.with_sort(by(("n", "desc"))))] == [3, 2, 1, 0]


@pytest.mark.since("1.38")
def test_a_boost_orders_the_ties_of_a_sort(client, product):
    query = client.query.get(product).with_near_vector([1, 0], depth=12).with_sort(product.kind.asc())

    hits = query.with_boost({"conditions": [{"propertyValue": {"property": "n"}}], "weight": 1}).do()

    assert [hit.n for hit in hits] == [10, 8, 6, 4, 2, 0, 11, 9, 7, 5, 3, 1]
