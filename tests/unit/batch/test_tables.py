"""`batch.import_objects` with Arrow tables, polars dataframes and Parquet files."""

import datetime as dt
import struct
import sys
from decimal import Decimal
from uuid import UUID
from zoneinfo import ZoneInfo

import numpy as np
import pandas as pd
import polars as pl
import pyarrow as pa
import pyarrow.dataset
import pyarrow.parquet as pq
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from tests.support.messages import STORED, batch_and_server, objects_of
from tests.unit.batch.fault_server import FaultServer, batch_on
from weaviate.util import generate_uuid5

pytestmark = pytest.mark.filterwarnings("ignore:The property .* has the integer")

ID = "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"
BEACON = f"weaviate://localhost/Journal/{ID}"
NOON = dt.datetime(2024, 5, 1, 12)
ROWS = [{"n": 1, "title": "a"}, {"n": 2, "title": "b"}]
TABLE = pa.Table.from_pylist(ROWS)


def sent(objects, **arguments):
    """Import, and return the objects that arrived."""
    server = FaultServer()
    result = batch_on(server).import_objects(objects, "Article", progress=False, **arguments)
    assert result.failed == []
    return [item for items in server.batches for item in items]


def properties(objects, **arguments):
    return [item["properties"] for item in sent(objects, **arguments)]


class Stream:
    """What DuckDB and others return."""

    def __arrow_c_stream__(self, requested_schema=None):
        return TABLE.__arrow_c_stream__(requested_schema)


@pytest.mark.parametrize(
    "objects",
    [
        TABLE,
        pa.concat_tables([TABLE[:1], TABLE[1:]]),
        TABLE.to_batches()[0],
        TABLE.to_reader(),
        pa.dataset.dataset(TABLE),
        pl.DataFrame(ROWS),
        pd.DataFrame(ROWS),
        Stream(),
    ],
    ids=lambda value: type(value).__name__,
)
def test_sources(objects):
    assert properties(objects) == ROWS


def test_more_rows_than_are_converted_at_once():
    table = pa.table({"n": range(2500)})

    assert [item["n"] for item in properties(table[1:])] == list(range(1, 2500))


@pytest.mark.parametrize(
    ("kind", "value", "expected"),
    [
        (pa.timestamp("s"), NOON, "2024-05-01T12:00:00+00:00"),
        (pa.timestamp("ns"), NOON, "2024-05-01T12:00:00+00:00"),
        (pa.timestamp("us", "Europe/Berlin"), NOON.replace(tzinfo=dt.UTC), "2024-05-01T14:00:00+02:00"),
        (pa.date32(), NOON.date(), "2024-05-01T00:00:00Z"),
        (pa.date64(), NOON.date(), "2024-05-01T00:00:00Z"),
        (pa.decimal128(5, 2), Decimal("9.90"), 9.9),
        (pa.decimal128(38, 0), Decimal(2**60), 2**60),
        (pa.uint64(), 2**63, 2**63),
        (pa.float16(), np.float16(0.5), 0.5),
        (pa.large_string(), "ä", "ä"),
        (pa.string_view(), "ä", "ä"),
        (pa.dictionary(pa.int8(), pa.string()), "ä", "ä"),
        (pa.binary(), b"\0\1\2", "AAEC"),
        (pa.binary(16), UUID(ID).bytes, ID),
        (pa.uuid(), UUID(ID).bytes, ID),
        (pa.list_(pa.string()), ["a", "b"], ["a", "b"]),
        (pa.list_(pa.string()), [BEACON], [{"beacon": BEACON}]),
        (pa.list_(pa.timestamp("us")), [NOON], ["2024-05-01T12:00:00+00:00"]),
        (pa.struct({"a": pa.int8(), "b": pa.timestamp("us")}), {"b": NOON}, {"b": "2024-05-01T12:00:00+00:00"}),
        (pa.list_(pa.struct({"a": pa.int8(), "b": pa.string()})), [{"a": 1}], [{"a": 1}]),
        (pa.map_(pa.string(), pa.int8()), {"a": 1}, {"a": 1}),
    ],
    ids=str,
)
def test_types(kind, value, expected):
    table = pa.table({"value": pa.array([value, None], kind), "n": [1, 2]})

    assert properties(table) == [{"value": expected, "n": 1}, {"n": 2}]


# An import refuses larger integers and farther dates, which the server would round or index wrongly.
FIRST, LAST = dt.datetime(1678, 1, 2), dt.datetime(2261, 12, 30)
CELLS = {
    pa.int64(): st.integers(-(2**53), 2**53),
    pa.float64(): st.floats(allow_nan=False, allow_infinity=False),
    pa.bool_(): st.booleans(),
    pa.string(): st.text(),
    pa.date32(): st.dates(FIRST.date(), LAST.date()),
    pa.timestamp("us", "UTC"): st.datetimes(FIRST, LAST, timezones=st.just(dt.UTC)),
    pa.timestamp("us", "Asia/Tokyo"): st.datetimes(
        dt.datetime(1970, 1, 2), LAST, timezones=st.just(ZoneInfo("Asia/Tokyo"))
    ),
    pa.list_(pa.string()): st.lists(st.text()),
    pa.struct({"a": pa.string()}): st.fixed_dictionaries({"a": st.text()}),
}


@st.composite
def tables(draw):
    """Rows, and the table that holds them: in chunks, sliced, and with nulls for missing keys."""
    kinds = draw(st.lists(st.sampled_from(list(CELLS)), min_size=1, max_size=4))
    vector = st.lists(st.floats(width=32, allow_nan=False, allow_infinity=False), min_size=2, max_size=2)
    optional = {f"c{index}": CELLS[kind] for index, kind in enumerate(kinds)}
    rows = draw(st.lists(st.fixed_dictionaries({"embedding": vector}, optional=optional), min_size=1, max_size=8))
    width = draw(st.sampled_from([-1, 2]))
    schema = pa.schema(
        {f"c{index}": kind for index, kind in enumerate(kinds)} | {"embedding": pa.list_(pa.float32(), width)}
    )
    middle, start = draw(st.integers(0, len(rows))), draw(st.integers(0, len(rows)))
    parts = [pa.Table.from_pylist(part, schema) for part in (rows[:middle], rows[middle:])]
    return rows[start:], pa.concat_tables(parts)[start:]


@settings(max_examples=40)
@given(tables())
def test_a_table_gives_the_same_objects_as_its_rows(rows_and_table):
    rows, table = rows_and_table

    given_rows, given_table = (sent(source, uuid="content", vector="embedding") for source in (rows, table))

    for item in (*given_rows, *given_table):
        item["vector"] = np.float32(item["vector"]).tolist()
    assert given_table == given_rows


@pytest.mark.parametrize(
    "kind",
    [pa.list_(pa.float32()), pa.list_(pa.float32(), 2), pa.large_list(pa.float64()), pa.list_(pa.float16())],
    ids=str,
)
def test_vectors(kind):
    vectors = [vector and list(map(np.float16, vector)) for vector in ([0.5, 1], None, [1.5, 2])]
    table = pa.table({"n": [0, 1, 2], "embedding": pa.array(vectors, kind)})
    batch, server = batch_and_server(STORED)

    rest = sent(table[1:], vector="embedding")
    batch.import_objects(table[1:], "Article", vector="embedding")

    assert [item.get("vector") for item in rest] == [None, [1.5, 2]]
    assert [item["vectorBytes"] for item in objects_of(server)] == [b"", struct.pack("<2f", 1.5, 2)]


def test_named_vectors():
    rows = [{"n": 1, "a": [0.5, 1], "b": [2.0]}, {"n": 2, "a": [1.5, 2], "b": None}]

    for objects in (rows, pa.Table.from_pylist(rows), pl.DataFrame(rows), pd.DataFrame(rows)):
        items = sent(objects, vector={"title": "a", "body": "b"})

        assert [item["vectors"] for item in items] == [{"title": [0.5, 1], "body": [2]}, {"title": [1.5, 2]}]
        assert [item["properties"] for item in items] == [{"n": 1}, {"n": 2}]


def test_columns_of_an_export_need_no_arguments():
    row = {"id": ID, "title": "a", "inJournal": [BEACON]}
    expected = {"class": "Article", "id": ID, "properties": {"title": "a", "inJournal": [{"beacon": BEACON}]}}

    for rows, vectors in (
        ([row], {}),
        ([row | {"vector": [0.5]}], {"vector": [0.5]}),
        ([row | {"vectors.a": [0.5], "vectors.b": [1.5]}], {"vectors": {"a": [0.5], "b": [1.5]}}),
        ([row | {"vectors.a": [0.5], "vector": [1.5]}], {"vectors": {"a": [0.5], "default": [1.5]}}),
    ):
        for objects in (rows, pa.Table.from_pylist(rows), pl.DataFrame(rows), pa.Table.from_pylist(rows).to_pandas()):
            assert sent(objects) == [expected | vectors]


def test_functions_get_rows():
    table = pa.table({"n": [1, 2], "embedding": [[0.5], [1.5]]})

    items = sent(table, uuid=lambda row: UUID(int=row["n"]), vector=lambda row: row["embedding"])

    assert [(item["id"][-1], item["vector"]) for item in items] == [("1", [0.5]), ("2", [1.5])]


def test_a_table_of_nothing_but_vectors():
    items = sent(pa.table({"embedding": [[0.5], [1.5]]}), vector="embedding")

    assert [(item["properties"], item["vector"]) for item in items] == [({}, [0.5]), ({}, [1.5])]


def test_a_property_named_vector_stays_one():
    assert properties(pa.table({"vector": ["airborne"]})) == [{"vector": "airborne"}]


def test_a_bad_value_fails_only_its_row(server):
    table = pa.table(
        {
            "key": [ID, "7", ID, ID, ID],
            "price": [1.5, 2.5, float("inf"), 3.5, 4.5],
            "made": pa.array([0, 0, 0, 10**12, 0], pa.timestamp("s")),
            "embedding": [[0.5], [0.5], [0.5], [0.5], [float("nan")]],
        }
    )

    result = batch_on(server).import_objects(table, "Article", uuid="key", vector="embedding", raise_on_error=False)

    assert result.read == 5
    assert [(failed.uuid, failed.reason.partition(": ")[2]) for failed in result.failed] == [
        ("", "ValueError: '7' is not a uuid, a beacon or the URL of an object: generate_uuid5 makes one from a key"),
        (ID, "ValueError: properties.price: inf can't be encoded as JSON"),
        (ID, "TypeError: properties.made: date value out of range"),
        (ID, "ValueError: vector[0] is nan, a vector must hold finite numbers of 32 bits"),
    ]
    assert result.failed[1].item["properties"]["embedding"] == [0.5]
    assert len(server.batches[0]) == 1


@pytest.mark.parametrize("frame", [pa.table, pd.DataFrame, pl.DataFrame])
def test_an_id_that_is_no_uuid_is_kept_as_a_property(frame):
    items = sent(frame({"id": [0, 7], "title": ["a", "b"]}))

    assert [item["properties"] for item in items] == [{"sourceId": 0, "title": "a"}, {"sourceId": 7, "title": "b"}]
    assert [item["id"] for item in items] == [generate_uuid5(number, "Article") for number in (0, 7)]


def test_a_named_index_is_a_column():
    frame = pd.DataFrame({"title": ["a", "b"]}, index=pd.Index(["978-1", "978-2"], name="isbn"))
    sizes = pd.DataFrame({"kind": ["x", "x"], "size": [1, 2], "year": [5, 5]}).groupby(["kind", "year"]).sum()

    assert properties(frame) == [{"isbn": "978-1", "title": "a"}, {"isbn": "978-2", "title": "b"}]
    assert properties(sizes) == [{"kind": "x", "year": 5, "size": 3}]


def test_two_columns_with_one_name():
    frame = pd.DataFrame([["Tides", "Ann"]], columns=["name", "name"])

    for table in (frame, pa.table([["Tides"], ["Ann"]], names=["name", "name"])):
        assert properties(table) == [{"name": "Tides", "name_2": "Ann"}]


def test_parquet_files(tmp_path):
    (tmp_path / "year=2023").mkdir()
    pq.write_table(TABLE[:1], tmp_path / "year=2023" / "1.parquet")
    pq.write_table(pa.table({"n": [3], "extra": [True]}), tmp_path / "2.parquet")

    assert properties(tmp_path / "2.parquet") == [{"n": 3, "extra": True}]
    assert properties(str(tmp_path / "2.parquet")) == [{"n": 3, "extra": True}]
    rows = sorted(properties(tmp_path), key=lambda row: row["n"])
    assert rows == [{"n": 1, "title": "a", "year": 2023}, {"n": 3, "extra": True}]


def test_other_paths_are_refused(tmp_path):
    batch = batch_on(FaultServer())

    with pytest.raises(FileNotFoundError, match="has no .parquet files"):
        batch.import_objects(tmp_path, "Article")
    with pytest.raises(ValueError, match=r"articles.pdf must end in .csv, .*\.parquet"):
        batch.import_objects("articles.pdf", "Article")


def test_without_pyarrow(monkeypatch):
    monkeypatch.setitem(sys.modules, "pyarrow", None)

    assert properties(pl.DataFrame(ROWS)) == properties(pd.DataFrame(ROWS)) == ROWS
    with pytest.raises(ImportError, match=r"pip install .*\[arrow\]"):
        properties(Stream())


def test_types_that_only_polars_has():
    frame = pl.DataFrame({"n": pl.Series([2**40], dtype=pl.Int128), "key": pl.Series([UUID(ID)], dtype=pl.Object)})

    assert properties(frame) == [{"n": 2**40, "key": ID}]


def test_polars_before_its_first_arrow_stream():
    class Frame:
        """A dataframe of polars 1.0."""

        def __init__(self, frame):
            self.dtypes, self.iter_rows = frame.dtypes, frame.iter_rows

    frame = Frame(pl.DataFrame({"title": ["Tides"], "tags": [["sea", "moon"]], "at": [NOON]}))

    assert properties(frame) == [{"title": "Tides", "tags": ["sea", "moon"], "at": "2024-05-01T12:00:00+00:00"}]
