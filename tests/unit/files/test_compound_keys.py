"""A list in `uuid=` is a key of several properties. Its formula is a stored format."""

from datetime import UTC, date, datetime, timedelta, timezone
from enum import StrEnum
from uuid import UUID

import numpy as np
import pandas as pd
import pytest

from tests.support.definitions import typed
from tests.support.tools import generated_module
from tests.unit.files.inputs import ARROW_FORMS, FORMS, OBJECT_FORMS, update, written
from weaviate.exceptions import BatchError
from weaviate.util import generate_uuid5, key_uuid

KEY = ["doc", "position"]
ROWS = [{"doc": "Café.md", "position": 7, "text": "tides"}, {"doc": "Café.md", "position": 8, "text": "waves"}]
UUIDS = {key_uuid("Book", "Café.md", 7), key_uuid("Book", "Café.md", 8)}
NOON = datetime(2026, 5, 1, 12, tzinfo=UTC)
OWNER = UUID("ABCDEF01-2345-4789-8BCD-EF0123456789")


class Kind(StrEnum):
    NOTE = "a.md"


@pytest.fixture(scope="module")
def library(tmp_path_factory):
    book = {"class": "Book", "properties": typed(doc="text", position="int", text="text")}
    return generated_module(tmp_path_factory.mktemp("keys") / "key_library.py", {"classes": [book]})


@pytest.mark.parametrize(
    ("parts", "text", "uuid"),
    [
        (("a.md", 7), '["a.md", "7"]', "e1839fbb-2fe8-5be4-abac-945985525cf6"),
        (('Café "1"\\😀', -3), r'["Caf\u00e9 \"1\"\\\ud83d\ude00", "-3"]', "da65ff8a-72c7-5438-86a3-0a8c5d338985"),
        (
            (OWNER, NOON),
            '["abcdef01-2345-4789-8bcd-ef0123456789", "2026-05-01T12:00:00+00:00"]',
            "b49ff10b-4304-578a-99d4-eff911f1c410",
        ),
        (
            ("a", "b", NOON.replace(microsecond=5000)),
            '["a", "b", "2026-05-01T12:00:00.005000+00:00"]',
            "64a58a3f-2e98-5d18-a0cd-27282067e9b1",
        ),
        (("a.md",), "a.md", "af24eb8e-2c8e-5017-9516-8ef5d1ba91b7"),
    ],
)
def test_the_formula_never_changes(parts, text, uuid):
    assert key_uuid("Chunk", *parts) == generate_uuid5(text, "Chunk") == uuid


@pytest.mark.parametrize(
    ("one", "other"),
    [
        (7, 7.0),
        (7, np.int32(7)),
        (7, "7"),
        ("a.md", " a.md\n"),
        ("a.md", Kind.NOTE),
        (NOON, NOON.astimezone(timezone(timedelta(hours=2)))),
        (NOON, pd.Timestamp(NOON)),
        (NOON.replace(hour=0), date(2026, 5, 1)),
    ],
)
def test_equal_values_give_one_uuid(one, other):
    assert key_uuid("Chunk", "x", one) == key_uuid("chunk", "x", other)


@pytest.mark.parametrize("part", [None, " ", 2.1, float("nan"), 1e17, True, [1], NOON.replace(tzinfo=None), pd.NaT])
def test_a_value_that_identifies_nothing_is_no_part(part):
    with pytest.raises(ValueError, match="a key"):
        key_uuid("Chunk", "a.md", part)


@pytest.mark.parametrize("key", [None, "", " "])
def test_a_blank_single_key_has_no_uuid_as_in_an_import(key):
    with pytest.raises(ValueError, match="a key must not be blank"):
        key_uuid("Chunk", key)


def test_no_separator_makes_two_keys_equal():
    pairs = [("a/b", "c"), ("a", "b/c"), ("ab", "c"), ("a", "bc"), ("c", "ab"), ('a", "b', "c"), ("a", 'b", "c')]
    assert len({key_uuid("Chunk", *pair) for pair in pairs}) == len(pairs)


@pytest.mark.parametrize("form", FORMS + ARROW_FORMS + OBJECT_FORMS)
def test_every_source_gives_the_same_uuids_in_imports_and_updates(books, library, form):
    books.client.schema.ensure(library)
    key = [library.Book.doc, library.Book.position]
    books.load(written(ROWS, form, books.folder, library.Book), uuid=key)
    assert books.objects().keys() == UUIDS

    changes = written([ROWS[0] | {"text": "found"}], form, books.folder, library.Book)
    assert update(books, changes, uuid=key).updated == 1
    assert books.column("text") == ["found", "waves"]


@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize("value", [NOON, "2026-05-01T14:00:00+02:00", str(OWNER).upper(), 7, "2.1"])
def test_the_import_that_creates_a_class_gives_the_uuids_of_the_next(books, form, value):
    for _ in range(2):
        books.load(written([{"doc": "a", "part": value}], form, books.folder), uuid=("doc", "part"))
    assert len(books.objects()) == 1


def test_a_cell_counts_as_its_property_stores_it(books):
    books.create(doc="text", position="int", day="date")
    path = books.file("rows.csv", "Doc,POSITION,Day\n a.md ,07,2026-05-01 14:00:00+02:00\n")
    books.load(path, uuid=["doc", "POSITION", "day"])
    assert list(books.objects()) == [key_uuid("Book", "a.md", 7, NOON)]


@pytest.mark.parametrize("data_type", ["text", "int", "number"])
def test_a_rounded_barcode_fails_its_row_so_that_a_sync_keeps_the_true_one(books, data_type):
    books.create(shop="text", ean=data_type)
    books.load(books.file("true.csv", "shop,ean\nnorth,4006381333931\nnorth,96385074\n"), uuid=["shop", "ean"])
    before = books.contents()
    rounded = books.file("rounded.csv", "shop,ean\nnorth,4.00638E+12\nnorth,96385074\n")
    with pytest.raises(BatchError, match=r"ean is .4.00638E\+12., expected"):
        books.load(rounded, uuid=["shop", "ean"], delete_missing="all")
    assert books.contents() == before


@pytest.mark.parametrize("options", [{}, {"detect_types": True}])
@pytest.mark.parametrize("form", ["csv", "xlsx"])
def test_detection_gives_a_part_no_type_that_fails_its_rows(books, form, options):
    rows = [{"doc": "a", "section": 2, "price": 1.5}, {"doc": "a", "section": 2.1, "price": 2.5}]
    assert books.load(written(rows, form, books.folder), uuid=["doc", "section"], **options).stored == 2
    assert books.types() == {"doc": "text", "section": "text", "price": "number"}


def test_a_blank_part_fails_its_row(books):
    rows = [{"doc": "z", "position": 0}, {"doc": "z", "position": None}, {"doc": " ", "position": 1}, {"doc": "z"}]
    result = books.load(rows, uuid=KEY)
    assert [item.index for item in result.failed] == [1, 2, 3]
    assert "position is a part of the key, but it is blank" in result.failed[0].reason


def test_a_failed_row_has_its_uuid(books):
    books.create(doc="text", position="int", pages="int")
    result = books.load([{"doc": "a", "position": 0, "pages": "many"}], uuid=KEY)
    assert result.failed[0].uuid == key_uuid("Book", "a", 0)


@pytest.mark.parametrize("options", [{"uuid": ["doc", "place"]}, {"uuid": KEY, "columns": ["doc", "text"]}])
def test_a_part_that_a_table_does_not_store_is_refused_before_the_class_is_created(books, options):
    with pytest.raises(ValueError, match="each part of a key must be a stored column: doc"):
        books.load(written(ROWS, "csv", books.folder), **options)
    assert not books.client.schema.exists("Book")


@pytest.mark.parametrize(("key", "uuid"), [("a.md", generate_uuid5("a.md", "Book")), (str(OWNER), str(OWNER))])
def test_a_list_of_one_is_a_single_key(books, key, uuid):
    books.load([{"doc": key, "text": "tides"}], uuid=["doc"])
    assert list(books.objects()) == [key_uuid("Book", key)] == [uuid]


@pytest.mark.parametrize(("key", "error"), [([], ValueError), ({"doc", "position"}, TypeError), ([OWNER], TypeError)])
def test_other_collections_are_no_keys(books, key, error):
    with pytest.raises(error, match="uuid"):
        books.load(ROWS, uuid=key)


def test_a_function_that_joins_the_parts_is_sent_to_a_list(books):
    result = books.load(ROWS, uuid=lambda row: f"{row['doc']}/{row['position']}")
    assert 'uuid=["doc", "position"]' in result.failed[0].reason
    assert books.load(ROWS, uuid=["doc", "position"]).stored == 2


def test_an_alias_finds_the_objects_that_were_imported_by_the_name_of_its_class(books):
    books.load(ROWS, uuid=KEY)
    books.client.alias.create("Volume", "Book")
    result = books.client.batch.import_objects(ROWS, "Volume", uuid=KEY, delete_missing="all")
    assert result.deleted == 0
    assert books.objects().keys() == UUIDS
