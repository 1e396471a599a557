"""Workarounds take other ways for thousands of objects than for a few. These ways give the answers of plain Python."""

import logging
import warnings
from datetime import UTC, datetime, timedelta
from math import inf

import pytest

import weaviate
from tests.search.program_parts import uid as uuid_of
from tests.support import local_mode
from tests.support.definitions import prop, rows_in
from tests.support.servers import NEWEST

pytestmark = [
    pytest.mark.since("1.30"),
    pytest.mark.stress,
    pytest.mark.not_for(*local_mode.BACK_ENDS, reason="it has none of the faults"),
]
SIZE = 2600
START = datetime(2024, 1, 1, tzinfo=UTC)


def row(n):
    values = {"n": n, "price": n * 7919 % SIZE / 4, "stars": n % 5, "at": day(n * 1009 % SIZE)}
    return values | ({"gap": n * 31 % 97, "ranged": n * 13 % 89} if n % 200 else {})


def day(number):
    return (START + timedelta(hours=number)).strftime("%Y-%m-%dT%H:%M:%SZ")


def write(client, name, rows, spell=str):
    """Store objects as another program would, by a REST batch."""
    objects = [{"class": name, "id": spell(uuid_of(each["n"])), "properties": each} for each in rows]
    assert not any(each.result.errors for each in client.rest.batch.objects_create(body={"objects": objects}))


ROWS = [row(n) for n in range(SIZE)]


@pytest.fixture(scope="module", params=[1, 3], ids=["one shard", "three shards"])
def shop(request, weaviate_url):
    name = f"Shop{request.param}"
    types = {"n": "int", "price": "number", "stars": "int", "at": "date", "gap": "int"}
    properties = [*map(prop, types, types.values()), prop("ranged", "int", indexRangeFilters=True)]
    settings = {"shardingConfig": {"desiredCount": request.param}, "invertedIndexConfig": {"indexNullState": True}}
    with weaviate.Client(weaviate_url) as client:
        client.schema.create_class({"class": name, "properties": properties, **settings})
        write(client, name, ROWS[::2])
        write(client, name, ROWS[1::2], str.upper)
        yield name
        client.schema.delete_class(name)


def where(name, operator, value):
    key = {bool: "valueBoolean", float: "valueNumber", int: "valueInt", str: "valueDate"}[type(value)]
    return {"path": [name], "operator": operator, key: value}


def numbers(query):
    return [each["meta"]["count"] if "meta" in each else each["n"] for each in rows_in(query.do())]


def walk(query, size, end):
    return [n for offset in range(0, end, size) for n in numbers(query.with_limit(size).with_offset(offset))]


@pytest.mark.parametrize("name", ["price", "stars", "gap", "ranged"])
@pytest.mark.parametrize("order", ["asc", "desc"])
def test_sorted_pages_have_each_object_once(client, shop, name, order):
    query = client.query.get(shop, ["n"]).with_sort({"path": [name], "order": order})

    found = walk(query, 650, SIZE + 1)
    if found[:650] != walk(query, 650, 1):  # 1.30 has flushed the class meanwhile: see `TIES_WITHOUT_FILTER`
        found = walk(query, 650, SIZE + 1)

    values = [ROWS[n].get(name, -inf if order == "desc" else inf) for n in found]
    assert sorted(found) == [*range(SIZE)]
    assert values == sorted(values, reverse=order == "desc")


@pytest.mark.parametrize(
    ("operator", "bound", "first"),
    [("GreaterThan", 100, SIZE - 1), ("LessThan", 2500, 2499), ("LessThanEqual", 2500, 2500), ("LessThan", 8, 7)],
)
def test_newest_first_in_a_range(client, shop, operator, bound, first):
    query = client.query.get(shop, ["n"]).with_where(where("at", operator, day(bound)))
    query.with_sort({"path": ["at"], "order": "desc"})

    assert [ROWS[n]["at"] for n in walk(query, 10, 20)] == [day(each) for each in range(first, -1, -1)][:20]
    assert [ROWS[n]["at"] for n in numbers(query.with_limit(5).with_offset(0))][0] == day(first)


@pytest.mark.parametrize(
    ("given", "matches"),
    [
        (where("price", "GreaterThan", 400.0), lambda each: each["price"] > 400),
        (where("stars", "LessThan", 2), lambda each: each["stars"] < 2),
        (where("stars", "Equal", 3), lambda each: each["stars"] == 3),
    ],
)
def test_filtered_pages_have_each_match_once(client, shop, given, matches):
    expected = [each["n"] for each in ROWS if matches(each)]
    query = client.query.get(shop, ["n"]).with_where(given)

    found = walk(query, 300, len(expected))

    assert sorted(found) == expected
    assert walk(query, 10, 30) == found[:30]


def test_an_iteration_checks_wide_ranges_itself(client, shop):
    ranges = [where("at", "GreaterThan", day(99)), where("price", "LessThanEqual", 600.0)]
    given = {"operator": "And", "operands": [*ranges, where("stars", "NotEqual", 0)]}

    found = list(client.data_object.iterate(shop, where=given, batch_size=100))

    expected = [each for each in ROWS if each["at"] > day(99) and each["price"] <= 600 and each["stars"]]
    assert [each["properties"] for each in found] == sorted(expected, key=lambda each: uuid_of(each["n"]))


@pytest.mark.only("1.37")
def test_an_iteration_of_a_wide_range_has_the_integers_beyond_32_bits(client, make_class):
    name = make_class(prop("n", "int"), prop("size", "int"))
    write(client, name, [{"n": n, "size": n if n % 100 else 5 * 2**30 + n} for n in range(SIZE)])

    found = client.data_object.iterate(name, where=where("size", "GreaterThan", 1), batch_size=100)

    assert sorted(each["properties"]["n"] for each in found) == [0, *range(2, SIZE)]


@pytest.mark.only(NEWEST)
def test_the_server_sorts_by_its_index(client, shop, caplog):
    caplog.set_level(logging.DEBUG, "weaviate")

    # A higher limit makes a first page, which gets `_id` as a second key in several shards.
    numbers(client.query.get(shop, ["n", "price"]).with_sort({"path": ["price"]}).with_limit(1))

    (sent,) = [line for line in caplog.messages if line.startswith("workaround for an ascending sort:")]
    assert sent.count('path:["price"]') == 1


@pytest.mark.parametrize(
    "spell", [lambda each: each.replace("-", ""), "{{{}}}".format, "urn:uuid:{}".format, str.title]
)
def test_an_iteration_finds_uuids_in_any_spelling(client, make_class, spell):
    name = make_class(prop("n", "int"))
    write(client, name, [{"n": n} for n in range(60)], spell)

    found = client.data_object.iterate(name, where=where("n", "NotEqual", 0), batch_size=10)

    assert sorted(each["properties"]["n"] for each in found) == [*range(1, 60)]


@pytest.mark.since("1.33")
def test_a_page_of_is_null_is_full_although_an_old_object_got_a_text_without_words(client, make_class):
    name = make_class(prop("n", "int"), invertedIndexConfig={"indexNullState": True})
    write(client, name, [{"n": n} for n in range(1200)])
    client.schema.property.create(name, prop("note", "text"))
    write(client, name, [{"n": 1190, "note": "?"}])
    last_ones = {"operator": "And", "operands": [where("note", "IsNull", True), where("n", "GreaterThan", 1188)]}
    query = client.query.get(name, ["n"]).with_where(last_ones).with_sort({"path": ["n"], "order": "asc"}).with_limit(3)

    assert numbers(query) == [1189, 1191, 1192]
    assert numbers(query.with_offset(1)) == [1191, 1192, 1193]
    assert numbers(query.with_offset(3)) == [1193, 1194, 1195]
    assert numbers(query.with_offset(8)) == [1198, 1199]


@pytest.mark.since("1.33")
@pytest.mark.parametrize(
    ("late", "value"),
    [(prop("note", "text"), "?"), (prop("_note", "text"), "seen"), (prop("_rank", "int"), 0), (prop("rank", "int"), 0)],
)
@pytest.mark.parametrize("with_value", [3, 1150], ids=["few with a value", "most with a value"])
def test_is_null_on_many_objects_that_its_index_lacks(client, make_class, back_end, late, value, with_value):
    if back_end.version < "1.34":
        warnings.filterwarnings("ignore", ".* can count a few old versions")
    name = make_class(prop("n", "int"), prop("mark", "int"), invertedIndexConfig={"indexNullState": True})
    write(client, name, [{"n": n} for n in range(1200)])
    client.schema.property.create(name, late)
    write(client, name, [{"n": n, late["name"]: value} for n in range(with_value)])
    is_null = where(late["name"], "IsNull", True)
    has_value = {"operator": "Not", "operands": [is_null]}
    last_ones = {"operator": "And", "operands": [is_null, where("n", "LessThan", with_value + 2)]}

    page = numbers(client.query.get(name, ["n"]).with_where(is_null).with_limit(50))
    assert len({n for n in page if n >= with_value}) == 50
    assert numbers(client.query.aggregate(name).with_where(has_value).with_meta_count()) == [with_value]
    assert client.batch.update_objects(name, {"mark": 1}, where=last_ones).updated == 2
    results = client.batch.delete_objects(name, is_null)["results"]

    assert (results["matches"], results["successful"]) == (1200 - with_value, 1200 - with_value)
    assert sorted(each["properties"]["n"] for each in client.data_object.iterate(name)) == [*range(with_value)]


@pytest.mark.filterwarnings("ignore:.* has a date")
def test_newest_since_a_date_is_complete_beside_dates_that_overflow_the_index(client, make_class):
    name = make_class(prop("n", "int"), prop("at", "date"))
    write(client, name, [{"n": n, "at": day(n) if n < 15 else "9999-12-31T00:00:00Z"} for n in range(45)])
    query = client.query.get(name, ["n", "at"]).with_where(where("at", "GreaterThanEqual", day(0)))

    assert numbers(query.with_sort({"path": ["at"], "order": "desc"}).with_limit(35))[30:] == [*range(14, 9, -1)]
