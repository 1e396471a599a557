"""The pages of a sort by a number or date have each match once, also those without a value, as plain Python sorts."""

import logging
import random
from datetime import UTC, datetime, timedelta

import pytest

from tests.search.program_parts import reload_tenant
from tests.support import local_mode
from tests.support.definitions import prop, rows, typed
from weaviate.util import generate_uuid5

pytestmark = [pytest.mark.since("1.30"), pytest.mark.not_for(*local_mode.BACK_ENDS, reason="it sorts by no index")]

SIZE = 240
START = datetime(2024, 1, 1, tzinfo=UTC)
SORTED = ("price", "stars", "at", "ranged")
TENANTS = {"multiTenancyConfig": {"enabled": True}}
NULL_INDEX = {"invertedIndexConfig": {"indexNullState": True}}
SHARDS = {"shardingConfig": {"desiredCount": 3}}
CLASSES = {
    "one shard": {},
    "a null index": NULL_INDEX,
    "a tenant": TENANTS,
    "a tenant with a null index": TENANTS | NULL_INDEX,
    "shards": SHARDS,
    "shards with a null index": SHARDS | NULL_INDEX,
}
FILTERS = [
    (None, lambda _: True),
    (None, lambda _: True),
    ({"path": ["kind"], "operator": "Equal", "valueInt": 1}, lambda row: row["kind"] == 1),
    ({"path": ["n"], "operator": "GreaterThan", "valueInt": 30}, lambda row: row["n"] > 30),
]


def drawn_row(n):
    draw = random.Random(n)
    values = {
        "price": draw.randrange(-400, 400) / 4,
        "stars": draw.randrange(5),
        "at": (START + timedelta(hours=draw.randrange(60))).isoformat(),
        "ranged": draw.randrange(30),
    }
    return {"n": n, "kind": n % 2} | {name: value for name, value in values.items() if draw.random() > 0.12}


ROWS = [drawn_row(n) for n in range(SIZE)]


def filled(client, make_class, settings, given=ROWS, unsaved=()):
    """Return a function that builds a query for these rows. A tenant has `given` in its files, and then `unsaved`."""
    properties = typed(n="int", kind="int", price="number", stars="int", at="date")
    name = make_class(*properties, prop("ranged", "int", indexRangeFilters=True), **settings)
    tenant = "shop" if "multiTenancyConfig" in settings else None
    if tenant:
        client.schema.add_class_tenants(name, [tenant])
    client.batch.import_objects(
        [{**row, "id": generate_uuid5(row["n"])} for row in given], name, uuid="id", tenant=tenant
    )
    if tenant:
        reload_tenant(client, name, tenant)
        for row in unsaved:  # an import would make the server save them
            client.data_object.create(row, name, generate_uuid5(row["n"]), tenant=tenant)
        return lambda reader=client: reader.query.get(name, ["n"]).with_tenant(tenant)
    return lambda: client.query.get(name, ["n"])


def by(*keys):
    return [{"path": [name], "order": order} for name, order in keys]


def walk(query, size, end):
    return [row["n"] for offset in range(0, end, size) for row in rows(query.with_limit(size).with_offset(offset))]


def in_order(given, keys):
    for name, order in reversed(keys):
        given = sorted(given, key=lambda row: (name in row, row.get(name, 0)), reverse=order == "desc")
    return sorted(given, key=lambda row: keys[0][0] not in row)


def values(given, keys):
    return [[row.get(name) for name, _ in keys] for row in given]


@pytest.mark.parametrize("kind", CLASSES)
def test_drawn_pages(client, make_class, kind):
    query_all = filled(client, make_class, CLASSES[kind])
    draw = random.Random(kind)
    for order in ("asc", "desc"):
        for name in SORTED:
            for more in ([], [draw.choice([("kind", "desc"), ("n", "asc"), ("stars", "asc")])]):
                keys = [(name, order), *more]
                where, matches = draw.choice(FILTERS)
                size = draw.choice([20, 48, 70])
                query = query_all().with_sort(by(*keys))
                expected = in_order([*filter(matches, ROWS)], keys)

                found = walk(query.with_where(where) if where else query, size, len(expected) + 1)

                assert sorted(found) == sorted(row["n"] for row in expected), (keys, where, size)
                assert values([ROWS[n] for n in found], keys) == values(expected, keys), (keys, where, size)


@pytest.mark.parametrize("kind", ["one shard", "a tenant"])
@pytest.mark.parametrize("keys", [[("stars", "desc")], [("stars", "desc"), ("kind", "asc")]])
def test_the_last_page_continues_the_ties_of_the_others(client, make_class, kind, keys):
    given = [{"n": n, "kind": n % 2, "stars": n % 3} for n in range(SIZE)]
    query = filled(client, make_class, CLASSES[kind], given)().with_sort(by(*keys))

    assert sorted(walk(query, 20, SIZE)) == [*range(SIZE)]


@pytest.mark.since("1.37")
@pytest.mark.parametrize("order", ["asc", "desc"])
@pytest.mark.parametrize("without_value", [0, 25])
def test_the_pages_of_objects_that_the_server_has_not_saved_yet(client, make_class, order, without_value):
    given = [{"n": n, "stars": n % 2 if n >= without_value else None} for n in reversed(range(SIZE))]
    query = filled(client, make_class, TENANTS, given[:30], unsaved=given[30:])().with_sort(by(("stars", order)))

    assert sorted(walk(query, 20, SIZE)) == [*range(SIZE)]


@pytest.mark.parametrize(("kind", "more"), [("one shard", [("n", "asc")]), ("shards", [])])
def test_ascending_pages_by_integers_beyond_32_bits(client, make_class, kind, more):
    given = [{"n": n, "stars": 2**40 + n % 3 if n < 10 else None} for n in range(14)]
    query = filled(client, make_class, CLASSES[kind], given)().with_sort(by(("stars", "asc"), *more))

    assert sorted(walk(query, 4, 14)) == [*range(14)]


def test_a_second_key_takes_a_lookup_where_the_server_would_read_all_objects(client, make_class, caplog):
    keys = [("price", "asc"), ("n", "asc")]
    query = filled(client, make_class, TENANTS)().with_sort(by(*keys)).with_limit(5)
    rows(query)

    with caplog.at_level(logging.DEBUG, "weaviate"):
        found = rows(query)

    assert found == [{"n": row["n"]} for row in in_order(ROWS, keys)[:5]]
    assert caplog.text.count(" ms attempt ") == (2 if client.get_meta()["version"] < "1.42" else 1)


def test_a_full_descending_page_of_two_keys_reads_the_index_where_the_server_can(client, make_class, caplog):
    keys = [("price", "desc"), ("n", "asc")]
    query = filled(client, make_class, TENANTS)().with_sort(by(*keys)).with_limit(5)
    rows(query)

    with caplog.at_level(logging.DEBUG, "weaviate"):
        found = rows(query)

    assert found == [{"n": row["n"]} for row in in_order(ROWS, keys)[:5]]
    assert caplog.text.count(" ms attempt ") == 1
    assert ("price.none" in caplog.text) == (client.get_meta()["version"] < "1.42")


def test_the_last_object_of_two_keys_has_no_value_for_a_new_client(client, connect, make_class):
    query_all = filled(client, make_class, TENANTS)
    reader = connect()

    found = rows(query_all(reader).with_sort(by(("at", "asc"), ("n", "asc"))).with_offset(SIZE - 1).with_limit(1))

    assert found == [{"n": max(row["n"] for row in ROWS if "at" not in row)}]


def test_a_list_of_objects_by_two_keys_begins_with_those_without_a_value(client, make_class):
    name = make_class(*typed(n="int", price="number"))
    client.batch.import_objects([{"n": row["n"], "price": row.get("price")} for row in ROWS], name)

    page = client.data_object.get(class_name=name, sort={"properties": ["price", "n"]}, limit=5)

    assert [each["properties"] for each in page["objects"]] == [{"n": row["n"]} for row in ROWS if "price" not in row][
        :5
    ]


def test_the_error_for_a_misspelled_key_names_no_other(client, make_class):
    name = make_class(*typed(n="int", price="number"))

    (error,) = client.query.get(name, ["n"]).with_sort(by(("pirce", "asc"), ("n", "asc"))).do()["errors"]

    assert error["message"].count("pirce") == 1
