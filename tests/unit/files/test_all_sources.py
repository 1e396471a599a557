"""One table gives the same objects from every source, and every row is counted."""

import asyncio
from datetime import UTC, datetime
from uuid import UUID

import numpy as np
import pandas as pd
import pyarrow as pa
import pydantic
import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

import weaviate
from tests.support.stand_ins import client_behind
from tests.unit.files.inputs import CHECKSUM, FORMS, IDS, cell_of, written
from weaviate.connect.transport import Response
from weaviate.util import generate_uuid5

WITH_LISTS = FORMS[:6]


TEXTS = st.text('aé字1.,;|"\t\n ', min_size=1, max_size=6) | st.sampled_from(["1.10", "3,4", "NA", "12E3", CHECKSUM])
MOMENTS = st.integers(0, 2**31).map(lambda seconds: datetime.fromtimestamp(seconds, UTC))
COLUMNS = {
    "Book Title": ("bookTitle", "text", TEXTS),
    "note": ("note", "text", TEXTS),
    "Pages": ("pages", "int", st.integers(-(10**14), 10**14)),
    "weight": ("weight", "number", st.integers(-(10**6), 10**6).map(lambda eighths: eighths / 8)),
    "is sold": ("isSold", "boolean", st.booleans()),
    "printed": ("printed", "date", MOMENTS),
    "tags": ("tags", "text[]", st.lists(TEXTS, max_size=2)),
    "sizes": ("sizes", "int[]", st.lists(st.integers(0, 9), max_size=2)),
}


@st.composite
def tables(draw):
    names = draw(st.lists(st.sampled_from(list(COLUMNS)), min_size=1, unique=True))
    cells = {name: COLUMNS[name][2] | st.none() for name in names}
    cells["id"] = st.sampled_from(draw(st.sampled_from([IDS, ["a", "007", "2301.10000"]])))
    cells["vector"] = st.lists(st.sampled_from([0.5, -1.0, 2.0]), min_size=2, max_size=2) | st.none()
    return [{name: draw(values) for name, values in cells.items()} for _ in range(draw(st.integers(1, 6)))]


def from_csv(value, data_type):
    """Return what a new property of this type stores for a value in a CSV file, or None."""
    if data_type == "text":
        return str(cell_of(value, "csv"))
    if isinstance(value, str):  # all texts of its column are numbers, or stand for none
        return float(value.replace(",", "")) if "1" in value or "3" in value else None
    return value


def expected_objects(rows, form, has_class, types):
    """Without a class, CSV and Excel have no lists, and CSV has the `types` that all cells of a column prove."""
    found = {}
    for number, row in enumerate(rows):
        properties = {} if row["id"] in IDS else {"sourceId": row["id"]}
        for name in row.keys() & COLUMNS.keys():
            value = row[name]
            if isinstance(value, datetime):
                properties[COLUMNS[name][0]] = value.isoformat().replace("+00:00", "Z")
            elif value is not None and form == "csv" and not has_class:
                properties[COLUMNS[name][0]] = from_csv(value, types[COLUMNS[name][0]])
            elif value is not None:
                is_string = not has_class and form == "xlsx" and isinstance(value, list)
                properties[COLUMNS[name][0]] = str(cell_of(value, form)) if is_string else value
        properties = {name: value for name, value in properties.items() if value is not None}
        found[row["id"] if row["id"] in IDS else number] = (properties, row["vector"])
    return list(found.values())


@given(rows=tables(), has_class=st.booleans(), updated=st.sampled_from([FORMS[start::3] for start in range(3)]))
@settings(max_examples=30, suppress_health_check=list(HealthCheck), deadline=None)
def test_a_random_table_gives_the_same_objects_from_every_source(books, rows, has_class, updated):
    """Updates take a request for each row, so each table is upserted and updated from a third of the sources."""
    uuids = set()
    for form in FORMS:
        books.client.schema.delete_all()
        if has_class:
            books.create(**{name: kind for name, kind, _ in COLUMNS.values()})

        result = books.load(written(rows, form, books.folder))

        types = books.types() if form == "csv" and not has_class else {}
        expected = expected_objects(rows, form, has_class, types)
        for name in {"Pages", "is sold"} & {name for row in rows for name in row if row[name] is not None}:
            assert types.get(COLUMNS[name][0]) != "text"
        objects = books.objects()
        found = [(item["properties"], item.get("vector")) for item in objects.values()]
        assert (result.failed, result.read, result.stored, len(found)) == ([], len(rows), len(expected), len(expected))
        assert all(found.count(item) == expected.count(item) for item in expected), (form, found)
        uuids.add(frozenset(objects))
        if form in updated:
            assert_that_updates_give(objects, books, rows, form, has_class)
    assert len(uuids) == 1


def assert_that_updates_give(objects, books, rows, form, has_class):
    """Rows for one uuid are merged by an update, and replaced by an import. So only the last one is used."""
    rows = list({row["id"] if row["id"] in IDS else number: row for number, row in enumerate(rows)}.values())
    wanted = {uuid: (item["properties"], item.get("vector")) for uuid, item in objects.items()}

    for uuid, (_, vector) in wanted.items():
        books.client.data_object.replace({}, "Book", uuid, vector and [9, 9])
    updated = books.client.batch.update_objects("Book", written(rows, form, books.folder))
    assert (updated.updated + updated.unchanged, books.contents()) == (len(rows), wanted), form

    types = books.types()
    books.client.schema.delete_all()
    if has_class:
        books.create(**types)
    created = books.client.batch.update_objects("Book", written(rows, form, books.folder), upsert=True)
    assert (created.created, books.contents()) == (len(rows), wanted), form


@pytest.mark.parametrize("form", FORMS)
def test_a_repeated_id_loses_no_row_and_a_repeated_import_adds_none(books, form):
    rows = [{"id": 7, "item": "tea"}, {"id": 7, "item": "milk"}, {"id": 7, "item": "milk"}]

    for _ in range(2):
        assert books.load(written(rows, form, books.folder)).stored == 3

    first = generate_uuid5(7, "Book")
    found = {uuid: item["properties"]["item"] for uuid, item in books.objects().items()}
    assert found == {first: "tea", generate_uuid5(2, f"{first}/"): "milk", generate_uuid5(3, f"{first}/"): "milk"}


@pytest.mark.parametrize("form", FORMS)
def test_rows_with_one_named_key_replace_each_other(books, form):
    rows = [{"id": 7, "item": "tea"}, {"id": 7, "item": "milk"}]

    result = books.load(written(rows, form, books.folder), uuid="id")

    assert (result.stored, result.replaced, books.column("item")) == (1, 1, ["milk"])


@pytest.mark.parametrize(
    ("values", "counts"),
    [([1, "x"], (1, 1, 0)), ([[1], 2], (1, 1, 0)), ([[1], "x"], (0, 2, 0)), ([1, [1], 2], (1, 1, 1))],
)
def test_a_failed_row_replaces_none(books, values, counts):
    """The client refuses "x", and the server the list."""
    books.create(title="text", pages="int")

    result = books.load([{"id": IDS[0], "pages": value} for value in values])

    assert (result.stored, len(result.failed), result.replaced) == counts


@pytest.mark.parametrize("form", WITH_LISTS)
def test_a_new_class_comes_from_all_rows(books, form):
    moment = "2024-03-25T10:00:00Z"
    first = {"sum": CHECKSUM, "when": moment, "at": moment, "key": IDS[0], "sizes": [], "shelf": {"row": None}, "n": 1}
    rows = [first, first | {"when": "soon", "sizes": [7], "shelf": {"row": 2}}]

    result = books.load(written(rows, form, books.folder))

    assert result.failed == []
    assert list(books.types().values()) == ["text", "text", "date", "uuid", "number[]", "object", "number"]
    assert books.column("sum") == [CHECKSUM] * 2


@pytest.mark.parametrize("form", ["dicts", "generator", "pandas", "jsonl", "xlsx"])
def test_a_number_among_strings(books, form):
    for _ in range(2):
        assert (
            books.load(written([{"title": 1776}, {"title": "Tides"}], form, books.folder), uuid="content").stored == 2
        )

    assert books.column("title") == ["1776", "Tides"]


@pytest.mark.parametrize("form", ["dicts", "pandas", "polars", "parquet", "jsonl"])
def test_the_last_of_many_rows_counts(books, form):
    assert books.load(written([{"key": IDS[0]}] * 1001 + [{"key": "none"}], form, books.folder)).failed == []


def test_the_schema_of_a_table_counts(books):
    books.load(pa.table({"sizes": pa.array([[]], pa.list_(pa.int8())), "cover": [b"\0\1"]}))

    assert books.types() == {"sizes": "number[]", "cover": "blob"}


@pytest.mark.parametrize("form", FORMS)
def test_a_class_with_a_property_called_vector(books, form):
    books.create(vector="number[]")

    books.load(written([{"vector": [1.0, 2.0]}], form, books.folder))

    assert [(item["properties"], item.get("vector")) for item in books.objects().values()] == [
        ({"vector": [1, 2]}, None)
    ]


@pytest.mark.parametrize("form", WITH_LISTS)
def test_saved_rows_of_a_query(books, form):
    books.load(written([{"n": 1, "_additional": {"id": IDS[0], "vectors": {"body": [1.0, 2.0]}}}], form, books.folder))

    assert books.objects()[IDS[0]]["vectors"] == {"body": [1, 2]}


def test_pydantic_models(books):
    class Book(pydantic.BaseModel):
        id: UUID
        page_count: int = pydantic.Field(serialization_alias="pageCount")

    books.load([Book(id=IDS[0], page_count=90)])

    assert books.objects()[IDS[0]]["properties"] == {"pageCount": 90}


@pytest.mark.parametrize("array", [list, np.array])
def test_a_generator_that_fills_one_dict_again_and_again(books, array):
    def rows():
        row = {"note": None, "vector": array([0.0, 1.0])}
        for number in range(3):
            row["title"], row["vector"][0] = str(number), number
            yield row

    for _ in range(2):
        books.load(rows(), uuid="content")

        found = {item["properties"]["title"]: item["vector"][0] for item in books.objects().values()}
        assert found == {"0": 0, "1": 1, "2": 2}


def test_rows_before_an_error_of_the_generator_are_stored():
    async def rows():
        yield {"title": "Tides"}
        yield {"title": "Waves"}
        raise ZeroDivisionError

    async def run():
        async with weaviate.AsyncClient(":memory:") as client:
            await client.batch.import_objects(rows(), "Book")

    with pytest.raises(ZeroDivisionError) as caught:
        asyncio.run(run())

    assert (caught.value.result.read, caught.value.result.stored) == (2, 2)


def test_references_to_later_rows_and_of_replaced_rows(books):
    books.create(sequel="Book", pages="int")
    rows = [{"id": IDS[0], "sequel": IDS[0]}, {"id": IDS[0], "sequel": IDS[1]}, {"id": IDS[1]}]

    result = books.load([*rows, {"id": IDS[2], "sequel": IDS[1], "pages": [1]}])

    beacon = f"weaviate://localhost/Book/{IDS[1]}"
    assert [item["beacon"] for item in books.objects()[IDS[0]]["properties"]["sequel"]] == [beacon]
    assert [(item.index, item.object) for item in result.failed] == [
        (3, {"pages": [1], "sequel": [{"beacon": beacon}]})
    ]


@pytest.mark.parametrize(
    "index",
    [
        pd.Index(["a", "b"], name="title"),
        pd.Index([1, 2], name="Title"),
        pd.Index([1, 2], name="名前"),
        pd.Index([1, 2], name=0),
        pd.Index(["x", "y"], name="pages"),
        pd.Index([IDS[0], "y"], name="id"),
        pd.Index([7, 7], name="id"),
        pd.Index([1, "b"], name="mixed"),
        pd.period_range("2024-01", periods=2, freq="M", name="month"),
        pd.interval_range(0, 2, name="range"),
    ],
    ids=repr,
)
def test_a_named_index_makes_no_row_fail(books, index):
    books.create(title="text", pages="int")

    books.load(pd.DataFrame({"title": ["a", "b"]}, index=index))

    assert books.column("title") == ["a", "b"]


def test_a_user_who_may_only_write(caplog):
    def respond(request, send):
        is_allowed = "/schema" not in request.target and request.method != "HEAD"
        return send(request) if is_allowed else Response(403, {}, b"")

    with client_behind(respond) as client:
        result = client.batch.import_objects(
            [{"sum": CHECKSUM, "note": None}], "Book", uuid="content", if_exists="replace"
        )

    assert result.stored == 1
    assert "the server chooses the data types" in caplog.text


@pytest.mark.parametrize("form", ["dicts", "pandas", "polars", "parquet"])
def test_late_rows_of_a_long_table_are_read_like_the_first(books, form):
    keys = [str(UUID(int=0xA00 + number)) for number in range(450)]
    rows = [
        {"id": key, "note": key[-3:] if n % 2 else None, "vector": [n + 0.5] if n % 3 else None}
        for n, key in enumerate(keys)
    ]
    rows[-1]["id"] = keys[-1].upper()

    books.load(written(rows, form, books.folder))

    found = [(uuid, item["properties"], item.get("vector")) for uuid, item in books.objects().items()]
    assert found == [(row["id"].lower(), {"note": row["note"]} if row["note"] else {}, row["vector"]) for row in rows]


def test_a_first_row_without_a_vector_makes_it_no_property(books):
    books.load([{"vector": float("nan")}, {"vector": [1, 2]}])
    books.load(books.file("a.csv", 'vector\n\\N\n"[1, 2]"\n'))

    assert [item.get("vector") for item in books.objects().values()].count([1, 2]) == 2
