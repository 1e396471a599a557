"""Inputs that have only one likely reading need no option."""

import pandas as pd
import pytest

UUID = "41eee1dc-fc64-5e04-ae66-44e5d4bb437d"


@pytest.mark.parametrize(
    ("name", "content", "value"),
    [
        ("a.csv", "v;w\n1.200;12,50\n", 1200),
        ("a.tsv", "v\tw\n1.200\t12,50\n", 1200),
        ("a.csv", 'v,w\n"1,200",12.5\n', 1200),
        ("a.csv", "v;w\n1,125;2,5\n", 1.125),
        ("a.csv", "Customers\nv,w\na,b\n", "a"),
        ("a.tsv", "Stock list\nv\tw\na\tb\n", "a"),
        ("a.csv", "Stock of 25.03.2024\nv;w\na;b\n", "a"),
        ("a.csv", f"id,v,w\n{UUID},\\N,b\n", None),
        ("a.json", '{"v": 1, "x": [1, 2], "y": [3, 4]}', 1),
        ("a.json", '[{"v": 1}];', 1),
    ],
)
def test_a_file_for_a_new_class(books, name, content, value):
    result = books.load(books.file(name, content), detect_types=True)

    assert (result.failed, books.column("v")) == ([], [value])


def test_thousands_for_an_int_below_a_title_that_is_also_a_property(books, caplog):
    books.create(stock="int", price="number")

    books.load(books.file("a.csv", "Stock\nstock;price\n1.200;2,5\n"))

    assert books.column("stock") == [1200]
    assert "stock is 1.200 in line 3, which is read as 1200" in caplog.text


def test_a_json_schema_beside_a_file_is_no_class(books):
    books.file("a.json.schema.json", '{"type": "array"}')

    assert books.load(books.file("a.json", '[{"v": 1}]')).stored == 1


@pytest.mark.parametrize(
    ("kind", "labels", "values"),
    [
        ("uuid", [UUID.upper(), None], [UUID, None]),
        ("int", [2.0, None], [2, None]),
        ("uuid", [UUID, "none"], [None, None]),
        ("int", [2.0, 2.5], [None, None]),
    ],
)
def test_an_index_is_stored_if_its_property_holds_all_labels(books, kind, labels, values):
    books.create(key=kind)

    books.load(pd.DataFrame({"title": ["a", "b"]}, pd.Index(labels, name="key")))

    assert books.column("key") == values


def test_a_program_s_long_integer_in_a_list_is_not_rounded(books):
    books.create(times="int[]")

    assert "which Weaviate would store as" in books.load([{"times": [2**60 + 1]}]).failed[0].reason
