"""Decimals and bytes, as database drivers return them, give the same objects from every container."""

import dataclasses
from decimal import Decimal

import attrs
import pandas
import pyarrow
import pydantic
import pytest

from tests.unit.files.inputs import IDS

ROW = {"price": Decimal("19.99"), "rate": Decimal(1) / 3, "sizes": [Decimal("1.5")], "cover": b"\x00\xff"}
NESTED = {"tax": {"share": Decimal("0.19")}}
STORED = {"price": 19.99, "rate": 1 / 3, "sizes": [1.5], "cover": "AP8=", "tax": {"share": 0.19}}
CONTAINERS = {
    "dicts": lambda row: [row],
    "generator": lambda row: iter([row]),
    "dataclass": lambda row: [dataclasses.make_dataclass("Row", row)(**row)],
    "attrs": lambda row: [attrs.make_class("Row", list(row))(**row)],
    "pydantic": lambda row: [pydantic.create_model("Row", **dict.fromkeys(row, (object, ...)))(**row)],
    "pandas": lambda row: pandas.DataFrame([row]),
    "arrow": lambda row: pyarrow.Table.from_pylist([row]),
}


@pytest.mark.parametrize("container", CONTAINERS)
def test_an_import_stores_numbers_and_a_blob(books, container):
    books.load(CONTAINERS[container]({"id": IDS[0], **ROW, **NESTED}))

    assert books.contents()[IDS[0]][0] == STORED
    assert books.types() == {"price": "number", "rate": "number", "sizes": "number[]", "cover": "blob", "tax": "object"}


@pytest.mark.parametrize("container", CONTAINERS)
def test_an_update_stores_the_same(books, container):
    books.load([{"id": IDS[0]}])

    books.client.batch.update_objects("Book", CONTAINERS[container]({"id": IDS[0], **ROW, **NESTED}))

    assert books.contents()[IDS[0]][0] == STORED


@pytest.mark.parametrize("kind", [bytearray, memoryview])
def test_other_forms_of_bytes(books, kind):
    books.load([{"cover": kind(b"\x00\xff")}])

    assert (books.column("cover"), books.types()) == (["AP8="], {"cover": "blob"})


@pytest.mark.parametrize("container", CONTAINERS)
def test_bytes_for_a_text_property_are_logged(books, container, caplog):
    books.create(title="text")

    books.load(CONTAINERS[container]({"title": b"Tides"}))

    assert "title has bytes, which are stored as base64" in caplog.text
