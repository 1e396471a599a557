"""What an import does with empty values in each kind of source, and what it says about them."""

import json
from datetime import UTC, datetime

import pytest
from weaviate_codegen.cli import main as codegen

from tests.unit.files.inputs import CHECKSUM, IDS, update, written


@pytest.mark.parametrize("form", ["dicts", "generator", "pandas", "jsonl"])
def test_a_column_of_empty_objects_is_left_out_with_one_note(books, form, caplog):
    rows = [{"title": "Tides", "meta": {}}, {"title": "Reefs", "meta": {}}]

    result = books.load(written(rows, form, books.folder))

    assert result.stored == 2
    assert books.types() == {"title": "text"}
    assert caplog.text.count("empty values of meta are left out") == 1


@pytest.mark.parametrize("form", ["dicts", "generator", "pandas", "polars", "parquet", "jsonl"])
def test_empty_fields_are_left_out_of_a_copy(books, form):
    rows = [{"parts": [{"name": "a", "size": None, "pages": []}]}]

    books.load(written(rows, form, books.folder))

    lists = {} if form == "generator" else {"pages": []}  # a later row of a stream may have another type there
    assert books.column("parts") == [[{"name": "a", **lists}]]
    assert rows == [{"parts": [{"name": "a", "size": None, "pages": []}]}]


@pytest.mark.parametrize("meta", [{"page": 1, "labels": []}, {"labels": []}, {"inner": {"labels": []}}], ids=str)
def test_nested_empty_lists_come_back_in_a_new_class(books, meta, caplog):
    books.load(written([{"id": IDS[0], "meta": meta}], "jsonl", books.folder))

    assert books.column("meta") == [meta]
    assert "left out" not in caplog.text


def test_a_nested_empty_list_adds_no_field_to_an_existing_property(books):
    books.load([{"meta": {"page": 1}}])

    books.load(written([{"meta": {"page": 2, "labels": []}}], "jsonl", books.folder))

    assert books.column("meta") == [{"page": 1}, {"page": 2}]


def test_the_note_on_an_empty_column_is_no_difference_of_schemas(books):
    books.load(books.file("a.csv", "title,price\nTides,\n"), detect_types=True)
    with_note = books.client.schema.get("Book")
    schema = books.file("schema.json", json.dumps(with_note))
    command = ["classes", f"--schema={schema}", f"--out={books.folder / 'made.py'}"]
    codegen(command)
    books.client.schema.delete_class("Book")
    books.load(books.file("b.csv", "title,price\nTides,free\n"), detect_types=True)
    schema.write_text(json.dumps(books.client.schema.get("Book")))

    assert "was empty" in json.dumps(with_note)
    assert not codegen([*command, "--check"])
    assert not books.client.schema.diff({"classes": [with_note]})


def test_a_stream_takes_the_type_from_the_first_value_with_content(books):
    books.client.batch.configure(batch_size=1, dynamic=False, callback=None)
    rows = ({"title": "a", "meta": meta} for meta in [{}, {}, {"hash": CHECKSUM, "size": None}, {"size": 2}])

    books.load(rows, vector=lambda _: None)  # with a function, no row waits for later ones

    assert books.column("meta") == [None, None, {"hash": CHECKSUM}, {"size": 2}]


def test_a_new_text_field_of_a_file_keeps_its_empty_values(books):
    books.load([{"meta": {"size": 1}}])

    books.load(written([{"meta": {"tags": []}}, {"meta": {"tags": ["sea"]}}], "jsonl", books.folder))

    assert books.column("meta") == [{"size": 1}, {"tags": ["sea"]}, {"tags": []}]


@pytest.mark.parametrize("earlier", [[], [{"meta": {"size": 1}}]], ids=["new", "existing"])
def test_a_null_does_not_make_a_list_of_texts_a_text(books, earlier):
    books.load(earlier)

    result = books.load(written([{"meta": {"tags": None}}, {"meta": {"tags": ["sea"]}}], "jsonl", books.folder))

    assert result.stored == 2


def test_a_uuid_from_the_content_includes_the_values_that_are_left_out(books):
    books.load([{"meta": {"name": "a", "size": None}, "more": {"size": []}}], uuid="content")

    assert list(books.objects()) == ["3dd28b2a-247b-5e87-9622-0de874b4a40e"]


def test_an_update_leaves_out_the_same_values(books):
    books.load([{"id": IDS[0], "title": "Tides"}])

    result = update(books, [{"id": IDS[0], "title": "Reefs", "meta": {}}])

    assert result.failed == []
    assert books.objects()[IDS[0]]["properties"] == {"title": "Reefs"}


@pytest.fixture
def without_prices(books):
    books.load(books.file("january.csv", "title,price\nTides,\n"), detect_types=True)
    assert books.types()["price"] == "text"
    return books


@pytest.mark.parametrize("options", [{}, {"detect_types": True}], ids=str)
@pytest.mark.parametrize(
    ("cell", "kind"), [("9.5", "number"), ("9,50", "number"), ("9", "int"), ("2024-01-02", "date")]
)
def test_numbers_and_dates_for_a_column_that_was_empty_get_a_note(without_prices, cell, kind, options, caplog):
    without_prices.load(without_prices.file("february.csv", f"title;price\nReefs;{cell}\n"), **options)

    assert cell in without_prices.column("price")
    assert f"price has {kind} values, which are stored as text, because price was empty" in caplog.text


@pytest.mark.parametrize("form", ["dicts", "pandas", "parquet", "jsonl", "xlsx"])
def test_dates_of_other_sources_get_the_note_too(without_prices, form, caplog):
    rows = [{"title": "Reefs", "price": datetime(2024, 1, 2, tzinfo=UTC)}]

    without_prices.load(written(rows, form, without_prices.folder))

    assert "price has date values" in caplog.text


@pytest.mark.parametrize("cells", [("", ""), ("9.5", "free"), ("007", "008")], ids=str)
def test_texts_for_a_column_that_was_empty_get_no_note(without_prices, cells, caplog):
    text = "title,price\n" + "".join(f"Reefs,{cell}\n" for cell in cells)

    without_prices.load(without_prices.file("february.csv", text), detect_types=True)

    assert "stored as text" not in caplog.text


@pytest.mark.parametrize("detects", [False, True])
def test_another_text_property_gets_the_note_only_if_types_are_detected(books, detects, caplog):
    books.create(title="text", price="text")

    books.load(books.file("books.csv", "title,price\nReefs,9.5\n"), detect_types=detects)

    assert ("because price is a text property" in caplog.text) == detects
