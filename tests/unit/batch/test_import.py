"""`batch.import_objects`: what can be imported, and how failures are reported."""

import dataclasses
import io
import re
import sys
from datetime import datetime, timedelta, timezone
from fractions import Fraction
from functools import partial

import attrs
import numpy as np
import pandas as pd
import polars as pl
import pytest

from tests.unit.batch.fault_server import LOST, FaultServer, batch_on
from weaviate.exceptions import BatchError, WeaviateConnectionError

ID = "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"
NOON = datetime(2024, 5, 1, 12)


@pytest.fixture
def batch(server):
    return batch_on(server)


@dataclasses.dataclass
class Row:
    n: int


@attrs.define
class Record:
    n: int


@pytest.mark.parametrize(
    ("objects", "properties"),
    [
        ([{"n": 1}, {"n": 2}], [{"n": 1}, {"n": 2}]),
        (({"n": n} for n in (1, 2)), [{"n": 1}, {"n": 2}]),
        ([Row(1), Record(2)], [{"n": 1}, {"n": 2}]),
        (pd.DataFrame({"n": [1, 2], "text": ["a", None]}), [{"n": 1, "text": "a"}, {"n": 2}]),
    ],
)
def test_what_can_be_imported(server, batch, objects, properties):
    result = batch.import_objects(objects, "article")

    assert [item["properties"] for item in server.batches[0]] == properties
    assert (result.read, result.stored, result.failed) == (2, 2, [])
    assert batch.snapshot().added == 0


@pytest.mark.parametrize("frame", [pd.DataFrame, partial(pl.DataFrame, schema={"made": pl.Object, "all": pl.Object})])
def test_datetimes_of_a_dataframe_without_a_time_zone_are_utc(server, batch, frame):
    berlin = NOON.replace(tzinfo=timezone(timedelta(hours=2)))

    batch.import_objects(frame({"made": [NOON, berlin], "all": [[NOON], []]}), "Book")
    batch.import_objects([{"made": pd.Timestamp(NOON)}], "Book")

    assert [item["properties"] for items in server.batches for item in items] == [
        {"made": "2024-05-01T12:00:00+00:00", "all": ["2024-05-01T12:00:00+00:00"]},
        {"made": "2024-05-01T12:00:00+02:00", "all": []},
        {"made": "2024-05-01T12:00:00+00:00"},
    ]


def test_uuid_and_vector_come_from_keys_or_functions(server, batch):
    rows = [{"isbn": ID, "title": "a", "embedding": np.array([0.5, 1])}]

    batch.import_objects(rows, "Book", uuid="isbn", vector="embedding", tenant="t")
    batch.import_objects(rows, "Book", uuid=lambda row: row["isbn"], vector=lambda row: row["embedding"] * 2)

    (first,), (second,) = server.batches
    assert first == {
        "class": "Book",
        "properties": {"isbn": ID, "title": "a"},
        "id": ID,
        "vector": [0.5, 1],
        "tenant": "t",
    }
    assert (second["id"], second["vector"]) == (ID, [1, 2])
    assert "isbn" in rows[0]


def test_uuids_of_the_content_stay_the_same(server, batch):
    rows = [{"a": 1, "b": "x"}, {"b": "x", "a": 1}, {"a": 2, "b": "x"}]

    batch.import_objects(rows, "Book", uuid="content")
    batch.import_objects(rows, "Book", uuid="content", tenant="t")

    first, second = server.sent
    assert first[0] == first[1] != first[2]
    assert not set(first) & set(second)


def test_refused_objects_were_never_sent(batch):
    rows = [{"n": 1}, {"price": Fraction(99, 10)}, Row({1}), {"n": 2}]

    result = batch.import_objects(rows, "Book", raise_on_error=False)
    rejected = batch.import_objects([{"n": 1}] * 4, "Nowhere", raise_on_error=False)

    assert [(each.read, len(each.failed)) for each in (result, rejected)] == [(4, 2), (4, 4)]
    assert [(item.index, item.object) for item in result.refused] == [(1, rows[1]), (2, rows[2])]
    assert "Fraction" in result.refused[0].reason
    assert result.refused[0].message == result.refused[0].reason
    assert (rejected.refused, rejected.failed[0].object) == ([], {"n": 1})


def test_one_dict_is_not_a_list_of_objects(batch):
    with pytest.raises(TypeError, match="one dict was given"):
        batch.import_objects({"title": "Tides"}, "Book")


def test_objects_that_can_t_be_sent_are_reported_like_rejected_ones(batch):
    batch.configure(callback=None)
    rows = [{"n": 1}, {"price": Fraction(99, 10)}, {"made": NOON}, 5, {"price": float("inf")}]

    result = batch.import_objects(rows, "Book", uuid=lambda row: ID, progress=False, raise_on_error=False)
    rejected = batch.import_objects(rows[:1] * 2, "Nowhere", raise_on_error=False)

    assert (rejected.read, LOST in rejected.failed[0].reason) == (2, True)
    assert (result.read, result.stored, result.number_errors) == (5, 1, 4)
    assert [item.item["properties"] for item in result.failed] == rows[1:]
    assert result.failed[0].reason.startswith("objects[1] can't be sent: TypeError: properties.price: ")
    assert [item.item["properties"] for item in rejected.failed] == rows[:1] * 2


def test_a_failed_object_has_the_number_of_its_row(batch):
    rows = [{"n": 0}, {"n": Fraction(1)}, {"n": 2}]

    result = batch.import_objects(rows, "Nowhere", raise_on_error=False)

    assert {item.index: item.item["properties"] for item in result.failed} == dict(enumerate(rows))


@pytest.mark.parametrize("argument", ["uuid", "vector"])
def test_a_misspelled_column_is_reported(server, batch, argument):
    rows = [{"title": "a", "embedding": [1, 2]}] * 3

    result = batch.import_objects(rows, "Book", raise_on_error=False, **{argument: "embeding"})

    assert re.search(f"{argument}='embeding' is not a key.*title, embedding", result.failed[0].reason)
    assert (result.stored, len(result.failed), server.batches) == (0, 3, [])


def test_raise_on_error_includes_objects_that_can_t_be_sent(batch):
    batch.configure(raise_on_error=True)

    with pytest.raises(BatchError, match="Fraction") as caught:
        batch.import_objects([{"n": 1}, {"n": Fraction(1)}], "Book")

    assert caught.value.result.stored == 1
    assert caught.value.failed == caught.value.result.failed


def test_the_error_of_an_import_that_stopped_has_its_result():
    batch = batch_on(FaultServer("", *["refused"] * 9), batch_size=2, dynamic=False)
    rows = ({"n": number} for number in range(1000))

    with pytest.raises(WeaviateConnectionError, match="stopped after 4 objects: 2 were stored, 2 were not") as caught:
        batch.import_objects(rows, "Book")

    result = caught.value.result
    assert (result.read, result.stored) == (4, 2)
    assert [item.item["properties"]["n"] for item in result.failed] == [2, 3]


def test_an_error_of_the_iterable_ends_the_import(server, batch):
    def rows():
        yield {"n": 1}
        raise ZeroDivisionError

    with pytest.raises(ZeroDivisionError) as caught:
        batch.import_objects(rows(), "Book")

    assert len(server.batches) == 1
    assert caught.value.result.stored == 1


class Terminal(io.StringIO):
    def isatty(self):
        return True


@pytest.mark.parametrize(
    ("stream", "progress", "shown"),
    [(Terminal, None, True), (Terminal, False, False), (io.StringIO, None, False), (io.StringIO, True, True)],
)
def test_progress_is_shown_on_terminals(monkeypatch, batch, stream, progress, shown):
    monkeypatch.setattr(sys, "stderr", stream())

    batch.import_objects([{"n": 1}], "Book", progress=progress)

    assert ("Importing Book" in sys.stderr.getvalue()) is shown


def test_progress_counts_the_rows(batch, capsys):
    batch.import_objects([{"n": 1}] * 7, "Book", progress=True)

    assert "7/7" in capsys.readouterr().err


def test_a_progress_bar_leaves_redirected_output_in_its_file(monkeypatch, batch):
    monkeypatch.setattr(sys, "stderr", Terminal())
    monkeypatch.setattr(sys, "stdout", io.StringIO())

    def rows():
        for n in range(3000):  # the first rows are read before the bar appears
            print(n)
            yield {"n": n}

    batch.import_objects(rows(), "Book")

    assert "Importing Book" in sys.stderr.getvalue()
    assert len(sys.stdout.getvalue().split()) == 3000


def test_progress_needs_rich(monkeypatch, batch):
    monkeypatch.setitem(sys.modules, "rich", None)
    monkeypatch.setattr(sys, "stderr", Terminal())

    assert batch.import_objects([{"n": 1}], "Book").stored == 1
    with pytest.raises(ImportError, match=r"pip install .*\[progress\]"):
        batch.import_objects([{"n": 1}], "Book", progress=True)
