"""An empty cell removes a stored value in a sync, and keeps it in any other update, whatever its source."""

from datetime import UTC, datetime
from decimal import Decimal
from math import nan

import numpy as np
import pandas as pd
import pytest

from tests.support.declared_models import Model, assert_vectors_fit, chunk_class
from tests.support.definitions import prop, typed
from tests.support.tools import generated_module
from tests.unit.files.inputs import ARROW_FORMS, FORMS, OBJECT_FORMS, update, written
from weaviate import Client, Embed

BOOK = {
    "class": "Book",
    "properties": [
        prop("isbn", "text", tokenization="field"),
        prop("shelf", "text", tokenization="field"),
        *typed(title="text", price="number", sold="date"),
    ],
}
SOLD = datetime(2026, 5, 1, tzinfo=UTC)
STORED = {"isbn": "a", "shelf": "top", "title": "Tides", "price": 2.5, "sold": "2026-05-01T00:00:00Z"}
SYNC = {"uuid": "isbn", "upsert": True, "delete_missing": "all"}
EMPTY_CELLS = [nan, np.float32(nan), Decimal("NaN"), pd.NA, pd.NaT, np.datetime64("NaT", "s")]
WITH_NAN = ["dicts", "generator", "pandas", "polars", "parquet", "jsonl", *ARROW_FORMS, "dataclass", "pydantic"]


@pytest.fixture(scope="module")
def book(tmp_path_factory):
    return generated_module(tmp_path_factory.mktemp("empty_cells") / "shelves.py", {"classes": [BOOK]}).Book


@pytest.fixture
def shop(books):
    books.client.schema.create_class(BOOK)
    books.load([STORED], uuid="isbn")
    return books


def stored(shop):
    return next(item["properties"] for item in shop.objects().values() if item["properties"]["isbn"] == "a")


def without(*names):
    return {name: value for name, value in STORED.items() if name not in names}


@pytest.mark.parametrize("form", [*FORMS, *ARROW_FORMS, *OBJECT_FORMS])
def test_a_sync_removes_the_values_of_empty_cells_once(shop, book, form):
    rows = [
        {"isbn": "a", "title": None, "price": None, "sold": None},
        {"isbn": "b", "title": "Eels", "price": 1.5, "sold": SOLD},
    ]

    first, second = (update(shop, written(rows, form, shop.folder, book), **SYNC) for _ in range(2))

    assert stored(shop) == without("title", "price", "sold")
    assert [(first.created, first.updated), second.unchanged] == [(1, 1), 2]


@pytest.mark.parametrize("form", WITH_NAN)
class TestNan:
    @pytest.fixture
    def rows(self, shop, form):
        return written([{"isbn": "a", "price": nan}, {"isbn": "b", "price": nan}], form, shop.folder)

    def test_removes_a_value_in_a_sync(self, shop, rows):
        assert not update(shop, rows, **SYNC).failed
        assert (stored(shop), shop.column("price")) == (without("price"), [None, None])

    def test_keeps_a_value_in_an_upsert(self, shop, rows):
        assert not update(shop, rows, uuid="isbn", upsert=True).failed
        assert shop.column("price") == [2.5, None]

    def test_is_left_out_by_an_import(self, shop, rows):
        assert shop.load(rows, uuid="isbn", if_exists="replace").stored == 2
        assert shop.column("price") == [None, None]


@pytest.mark.parametrize("container", [list, iter])
@pytest.mark.parametrize("cell", EMPTY_CELLS, ids=repr)
def test_each_empty_cell_of_a_library_is_missing_in_a_dict(shop, container, cell):
    row = {"isbn": "a", "title": cell, "price": cell, "sold": cell}

    assert update(shop, container([row]), uuid="isbn").unchanged == 1
    assert update(shop, container([row]), **SYNC).updated == 1

    assert stored(shop) == without("title", "price", "sold")


@pytest.mark.parametrize("container", [list, iter])
def test_nan_in_the_first_row_decides_no_type(books, container):
    books.load(container([{"isbn": "a", "title": nan}, {"isbn": "b", "title": "Eels"}]), uuid="isbn")

    assert books.column("title") == ["Eels", None]


def test_an_update_from_a_json_list_tells_nan_from_null(shop):
    update(shop, shop.file("books.json", '[{"isbn": "a", "title": null, "price": NaN, "shelf": "NaN"}]'), uuid="isbn")

    assert stored(shop) == without("title") | {"shelf": "NaN"}


@pytest.mark.parametrize("form", ["dicts", "pandas", "csv", "typed"])
def test_a_sync_removes_a_value_for_the_text_that_null_names(shop, book, form):
    update(shop, written([{"isbn": "a", "title": "n/a"}], form, shop.folder, book), null="n/a", **SYNC)

    assert stored(shop) == without("title")


def test_a_sync_removes_a_number_for_a_sign_that_means_none(shop):
    update(shop, shop.file("books.csv", "isbn,price\na,NULL\n"), **SYNC)

    assert stored(shop) == without("price")


def test_a_sync_removes_the_value_of_a_path_into_none(shop):
    rows = [{"isbn": "b", "offer": {"price": 1.5}}, {"isbn": "a", "offer": None}]

    update(shop, rows, rename={"offer.price": "price"}, **SYNC)

    assert stored(shop) == without("price")


def test_a_sync_keeps_the_property_of_a_column_that_is_left_out(shop):
    update(shop, shop.file("books.csv", "isbn,title,price\na,,\n"), rename={"price": None}, **SYNC)

    assert stored(shop) == without("title")


def test_a_sync_keeps_the_value_of_a_key_that_one_dict_lacks(shop):
    update(shop, [{"isbn": "a", "title": None}, {"isbn": "b", "title": "Dunes", "price": 3.5}], **SYNC)

    assert stored(shop) == without("title")
    assert sorted(shop.column("price")) == [2.5, 3.5]


def test_an_empty_column_adds_no_property(shop):
    assert update(shop, pd.DataFrame({"isbn": ["a"], "note": [None]}), **SYNC).unchanged == 1

    assert "note" not in shop.types()


def test_the_vector_follows_a_text_that_a_sync_removes(tmp_path):
    with Client(":memory:", embed={"Chunk": Embed(Model(), ["title", "text"])}) as client:
        client.schema.create_class(chunk_class())
        for title in "Tides", None:
            file = written([{"doc": "a", "title": title, "text": "The moon"}], "csv", tmp_path)
            client.batch.update_objects("Chunk", file, uuid="doc", upsert=True, delete_missing="all")

        (item,) = assert_vectors_fit(client, "Chunk", ["title", "text"])
        assert "title" not in item["properties"]


class TestABlankTextThatTheServerCanNotIndex:
    @pytest.mark.parametrize("options", [SYNC, {"uuid": "isbn", "upsert": True}], ids=["sync", "upsert"])
    @pytest.mark.parametrize("form", ["dicts", "pandas", "pydantic", "typed"])
    def test_counts_as_none_and_is_no_change_the_next_time(self, shop, book, form, options):
        rows = [{"isbn": "a", "shelf": ""}, {"isbn": "b", "shelf": " "}]

        first, second = (update(shop, written(rows, form, shop.folder, book), **options) for _ in range(2))

        assert (stored(shop), shop.column("shelf")) == (without("shelf"), [None, None])
        assert [(first.created, first.updated), second.unchanged] == [(1, 1), 2]

    def test_counts_as_none_for_a_filter(self, shop):
        update(shop, {"shelf": ""}, all_objects=True)

        assert stored(shop) == without("shelf")

    def test_is_stored_if_the_client_accepts_it(self, shop):
        shop.client.with_options(accept=["blank-text"]).batch.update_objects("Book", [STORED | {"shelf": ""}], **SYNC)

        assert stored(shop)["shelf"] == ""
