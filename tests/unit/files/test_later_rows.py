"""A value is never converted to a data type that the import took from other rows."""

import gzip
import json
import os
import threading
from collections import deque

import numpy as np
import pyarrow as pa
import pytest

from tests.support.stand_ins import wait_for_reader_of_pipe

UUID, CHECKSUM, INSTANT = "0a000000-0000-4000-8000-00000000000a", "ab" * 16, "2024-03-25T00:00:00Z"
PLACE = {"latitude": 52.5, "longitude": 4.25}
FIX = "create the class before the import"

MISFITS = [
    (1, "007"),
    (1.5, "NA"),
    (True, 1),
    ("Tides", 1776),
    (UUID, CHECKSUM),
    (INSTANT, "20240325"),
    ([1], ["01"]),
    ([UUID], [CHECKSUM]),
    (["sea"], "['tides']"),
    ({"key": UUID}, {"key": CHECKSUM}),
    ({"size": 1}, {"hash": CHECKSUM}),
    (PLACE, PLACE | {"altitude": 3}),
]
FITS = [(1, 1.5), ("Tides", CHECKSUM), ({"size": 1}, {"name": "a"}), ([1], []), (None, CHECKSUM), (PLACE, PLACE)]


def rows_of(pairs):
    """One row with all first values, then a row for each later value."""
    yield {f"p{number}": first for number, (first, _) in enumerate(pairs)}
    yield from ({f"p{number}": later} for number, (_, later) in enumerate(pairs))


def load_one_by_one(books, rows):
    books.client.batch.configure(batch_size=1, dynamic=False, callback=None)
    return books.load(rows, vector=lambda _: None)  # with a function, no row waits for later ones


@pytest.fixture
def load_pipe(books, monkeypatch):
    """Import standard input, with more empty lines between two texts than a survey reads."""

    def load(start, rest, **options):
        reading, writing = os.pipe()

        def write():
            with os.fdopen(writing, "wb") as pipe:
                pipe.write((start + "\n" * 70_000 + rest).encode())

        threading.Thread(target=write, daemon=True).start()
        with os.fdopen(reading) as pipe:
            monkeypatch.setattr("sys.stdin", pipe)
            try:
                return books.load("-", **options)
            finally:
                wait_for_reader_of_pipe()

    return load


def test_rows_of_a_generator_that_do_not_fit_fail_with_a_fix(books):
    result = load_one_by_one(books, rows_of(MISFITS))

    assert [item.index for item in result.failed if FIX in item.reason] == list(range(1, len(MISFITS) + 1))


def test_rows_of_a_generator_that_fit_are_stored_unchanged(books):
    load_one_by_one(books, rows_of(FITS))

    stored = [item["properties"] for item in books.objects().values()]
    assert [row for row in list(rows_of(FITS))[1:] if row not in stored] == []


def test_a_string_after_whole_numbers(books):
    result = load_one_by_one(books, iter([{"code": 1}, {"code": "007"}]))

    assert books.column("code") == [1]
    assert FIX in result.failed[0].reason


def test_strings_are_converted_for_a_type_that_the_user_chose(books):
    books.create(code="int")

    load_one_by_one(books, iter([{"code": 1}, {"code": "007"}]))

    assert books.column("code") == [1, 7]


def test_a_later_record_batch_of_a_stream(books):
    stream = pa.table({"key": [UUID, CHECKSUM]}).to_reader(max_chunksize=1)

    result = books.load(stream)

    assert books.column("key") == [UUID]
    assert FIX in result.failed[0].reason


@pytest.mark.stress
def test_later_json_lines_of_a_pipe(load_pipe):
    first, *later = map(json.dumps, rows_of([*MISFITS, (1, 2**60 + 1), ({"size": 1}, {"size": 2**60 + 1})]))

    result = load_pipe(first, "\n".join(later))

    assert [item.line for item in result.failed if FIX in item.reason] == list(range(70_001, 70_001 + len(later)))


def test_later_cells_of_a_pipe(books, load_pipe):
    result = load_pipe("code;sold\n1;true", "007;true\n2;n\n1.000;true\n3;NA\n", detect_types=True)

    assert books.column("code") == [1, 3]
    assert [FIX in item.reason for item in result.failed] == [True, True, False]
    assert "--decimal" in result.failed[2].reason


def test_a_column_of_a_pipe_that_is_empty_at_first(books, load_pipe):
    result = load_pipe("title,hash,note\nTides,,", f"Bread,{CHECKSUM},\nWaves,,new\n")

    assert books.column("title") == ["Tides", "Waves"]
    assert FIX in result.failed[0].reason


@pytest.mark.parametrize("pack", [bytes, gzip.compress], ids=["plain", "gzip"])
@pytest.mark.stress
def test_a_file_as_standard_input_is_judged_whole(books, monkeypatch, pack):
    content = pack(b'{"code": 1}' + b"\n" * 70_000 + b'{"code": "007"}')

    with books.file("books", b"read by a script\n" + content).open("rb", buffering=0) as file:
        file.readline()
        monkeypatch.setattr("sys.stdin", file)
        books.load("-")

    assert books.column("code") == ["007", "1"]


@pytest.mark.parametrize("container", [deque, np.array, lambda rows: dict(enumerate(rows)).values()])
def test_containers_are_judged_whole(books, container):
    load_one_by_one(books, container([{"code": 1}, {"code": "007"}]))

    assert books.column("code") == ["007", "1"]


def test_an_integer_beyond_64_bits_is_not_rounded_in_silence(books):
    books.create(simCard="int")

    result = books.load(iter([{"simCard": 1}, {"simCard": 2**70 + 1}]))

    assert [f"simCard is {2**70 + 1}" in item.reason for item in result.failed] == [True]
    assert books.column("simCard") == [1]


def test_a_late_key_of_a_table_in_another_spelling_is_the_same_uuid(books):
    result = books.load(pa.table({"id": [UUID] * 250 + [UUID.upper(), "é" * 36]}))

    assert (result.stored, result.replaced, len(result.failed)) == (1, 250, 1)


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("order", [["north", "south"], ["south", "north"]])
def test_a_pipe_gives_a_tenant_no_row_of_another(books, load_pipe, order):
    books.client.schema.create_class({"class": "Book", "multiTenancyConfig": {"enabled": True}})
    books.client.schema.add_class_tenants("Book", ["north"])
    lines = [json.dumps({"title": tenant, "_additional": {"class": "Book", "tenant": tenant}}) for tenant in order]

    with pytest.raises(ValueError, match=r"south, which would"):
        load_pipe(*lines, tenant="north")

    assert "south" not in [
        each["properties"]["title"] for each in books.client.data_object.iterate("Book", tenant="north")
    ]
