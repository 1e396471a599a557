"""What only an option can settle stops an import before its first write, and the advice of the error works."""

import pytest

from tests.support.definitions import typed
from tests.support.expiring_classes import typed as typed_class
from tests.unit.files.inputs import FORMS, IDS, written

Book = typed_class({"class": "Book", "vectorizer": "none", "properties": typed(title="text")})
CHUNKS = [{"text": "sea", "embedding": [0.5, 1.0]}, {"text": "salt", "embedding": [1.0, 0.5]}]


@pytest.mark.parametrize("form", FORMS)
def test_the_advice_on_a_column_embedding_stores_each_row_once(books, form):
    with pytest.raises(ValueError, match="embedding may have the vectors") as raised:
        books.load(written(CHUNKS, form, books.folder))
    books.load(written(CHUNKS, form, books.folder), **{raised.value.note.option: raised.value.note.value})

    stored = [{**properties, "embedding": vector} for properties, vector in books.contents().values()]
    assert sorted(stored, key=str, reverse=True) == CHUNKS


@pytest.mark.parametrize("options", [{"rename": {"embedding": "embedding"}}, {"columns": ["text", "embedding"]}])
def test_an_embedding_is_a_property_on_request_and_stays_one(books, options):
    books.load(CHUNKS[:1], **options)
    books.load(CHUNKS[1:])

    assert books.column("embedding") == [[0.5, 1.0], [1.0, 0.5]]


@pytest.mark.parametrize("row", [{"values": [1.5, 2.5]}, {"embed_ids": [1, 2]}, {"embed": "[v1.5](a)"}, {"embeds": []}])
def test_other_values_under_such_a_name_are_properties(books, row):
    books.load([row])

    assert [properties for properties, _ in books.contents().values()] == [row]


@pytest.mark.parametrize(
    ("name", "cells"),
    [
        ("Artikel", ["2403.01230", "2311.10000"]),
        ("ref", ["0704.0010", "1207.7210"]),
        ("ref", ["1207.7210", "1501.00010"]),
        ("diagnosis_id", ["250.00", "401.10"]),
        ("sectionID", ["2.10", "3.25"]),
    ],
)
def test_ids_with_a_point_keep_their_digits(books, name, cells):
    books.load(books.file("a.csv", f"{name},title\n" + "".join(f"{cell},x\n" for cell in cells)))

    assert [found for found in books.types().values() if found != "text"] == []
    assert books.column(name[0].lower() + name[1:]) == sorted(cells)


@pytest.mark.parametrize(
    ("name", "cells"),
    [
        ("amount_paid", ["12.50", "1999.00"]),
        ("bid", ["1203.5000", "1204.2500"]),
        ("rate", ["1305.4320", "1399.1234"]),
        ("latitude", ["48.13743", "52.52000"]),
        ("user_id", ["1.0", "2.0"]),
    ],
)
def test_prices_and_measures_stay_numbers(books, name, cells):
    books.load(books.file("a.csv", f"{name},title\n" + "".join(f"{cell},x\n" for cell in cells)))

    assert books.column(name) == list(map(float, cells))


@pytest.mark.parametrize("keys", [IDS[:1], ["17"], ["a-1", "a-2"]])
def test_an_object_whose_keys_are_data_is_named_as_a_whole(books, keys):
    rows = written([{"title": "chat", "turns": {key: {"text": "hi"} for key in keys}}], "jsonl", books.folder)

    (failed,) = books.load(rows).failed
    books.load(rows, rename={"turns": None})

    assert "rename={'turns': None}" in failed.reason
    assert books.column("title") == ["chat"]


def test_a_wide_header_with_an_odd_name_is_not_doubted(books):
    names = [f"field{number}" for number in range(20)]

    with pytest.raises(ValueError, match=r"^no property can be called 'Σ Time'"):
        books.load(books.file("a.csv", ",".join([*names, "Σ Time"]) + "\n" + ",".join("x" * 21) + "\n"))


def test_a_header_below_skipped_lines_does_not_become_an_object(books):
    path = books.file("a.csv", "Staff\nname,team,salary\nAda,Engines,high\n")

    with pytest.raises(ValueError, match=r"looks like a header.* 'salry'"):
        books.load(path, skip_lines=1, columns=["name", "team", "salry"])

    assert not books.client.schema.exists("Book")


@pytest.mark.parametrize("form", ["csv", "jsonl", "pandas"])
def test_a_strict_class_names_all_columns_that_it_lacks(books, caplog, monkeypatch, form):
    monkeypatch.setattr(Book, "__strict__", True)
    rows = written([{"title": "Tides", "Shop Language": "en", "visit": "family", "x": "a"}], form, books.folder)

    with pytest.raises(ValueError, match=r"no property 'shopLanguage'.*no property 'visit'") as raised:
        books.client.batch.import_objects(rows, Book, rename={"x": None})
    assert caplog.text == ""
    books.client.batch.import_objects(rows, Book, rename=raised.value.note.value)

    assert [properties for properties, _ in books.contents().values()] == [{"title": "Tides"}]


def test_a_number_property_takes_cells_that_look_like_ids(books):
    books.create(rate="number", title="text")

    books.load(books.file("a.csv", "rate,title\n1203.1230,x\n"))

    assert books.column("rate") == [1203.123]
