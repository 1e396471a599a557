"""A number with two meanings, such as 1.250, is read alike by imports and updates, and never in silence."""

from functools import partial

import pandas
import pytest

from tests.unit.files.inputs import IDS, update, written
from weaviate.exceptions import BatchError
from weaviate.util import generate_uuid5

A = IDS[0]
FIELDS = [{"name": "page", "dataType": ["int"]}, {"name": "weight", "dataType": ["number"]}]
UNCLEAR = [
    ("stock", "12.000", 12, 12000),
    ("price", "1,250", 1250, 1.25),
    ("sizes", ["12.000"], [12], [12000]),
    ("weights", ["1,250"], [1250], [1.25]),
    ("weights", '["1,250"]', [1250], [1.25]),
    ("meta", {"page": "12.000"}, {"page": 12}, {"page": 12000}),
    ("parts", [{"weight": "1,250"}], [{"weight": 1250}], [{"weight": 1.25}]),
]
LIKELY = [("stock", "1,000", 1000, 1), ("price", "1.250", 1.25, 1250), ("weights", ["1.250"], [1.25], [1250])]


@pytest.fixture
def shop(books):
    books.create(stock="int", price="number", sizes="int[]", weights="number[]")
    for name, kind in ("meta", "object"), ("parts", "object[]"):
        books.client.schema.property.create("Book", {"name": name, "dataType": [kind], "nestedProperties": FIELDS})
    books.load([{"id": A}])
    return books


@pytest.mark.parametrize("form", [iter, pandas.DataFrame])
@pytest.mark.parametrize(("name", "given", "with_points", "with_commas"), LIKELY)
def test_an_update_reads_what_an_import_does_and_says_so(shop, form, name, given, with_points, with_commas, caplog):
    shop.load(form([{"id": IDS[1], name: given}]))
    caplog.clear()

    update(shop, form([{"id": A, name: given}]))
    assert shop.column(name) == [with_points, with_points]
    assert "decimal=','" in caplog.text

    update(shop, form([{"id": A, name: given}]), decimal=",")
    assert shop.contents()[A][0][name] == with_commas


@pytest.mark.parametrize("call", ["import", "update", "update by a filter"])
@pytest.mark.parametrize(("name", "given", "with_points", "with_commas"), UNCLEAR)
def test_a_number_with_two_likely_readings_is_stored_only_with_its_mark(
    shop, call, name, given, with_points, with_commas
):
    rows = [{"id": A, name: given}]
    write = {
        "import": partial(shop.client.batch.import_objects, rows, "Book", raise_on_error=True),
        "update": partial(update, shop, rows, raise_on_error=True),
        "update by a filter": partial(update, shop, {name: given}, all_objects=True),
    }[call]

    with pytest.raises((ValueError, BatchError), match="decimal='[.,]'"):
        write()
    assert shop.column(name) == [None]

    for mark, stored in (".", with_points), (",", with_commas):
        write(decimal=mark)
        assert shop.column(name) == [stored]


@pytest.mark.parametrize(("name", "given", "with_points", "with_commas"), LIKELY)
def test_an_update_by_a_filter_reads_the_same(shop, name, given, with_points, with_commas):
    update(shop, {name: given}, all_objects=True)
    assert shop.column(name) == [with_points]

    update(shop, {name: given}, all_objects=True, decimal=",")
    assert shop.column(name) == [with_commas]


@pytest.mark.parametrize("form", ["csv", "jsonl", "parquet", "xlsx"])
def test_an_update_from_a_file_that_an_import_would_refuse_stops_before_its_first_row(shop, form):
    rows = [{"id": A, "price": "950"}, {"id": A, "price": "1,250"}]

    with pytest.raises(ValueError, match=r"price is 1,250.*Give the decimal mark"):
        update(shop, written(rows, form, shop.folder))

    assert shop.column("price") == [None]


def test_an_unclear_number_stops_an_import_of_dicts_and_fails_only_its_row_in_an_update(shop):
    rows = [{"id": A, "price": "950"}, {"id": IDS[1], "price": "1,250"}]

    with pytest.raises(ValueError, match=r"price is 1,250: .*Give the decimal mark of the rows"):
        shop.load(rows)
    assert shop.column("price") == [None]

    result = update(shop, rows, upsert=True)

    assert (result.matches, len(result.failed)) == (2, 1)
    assert shop.column("price") == [950]


@pytest.mark.parametrize(
    ("content", "mark"), [("price\tstock\n1,250\t2\n", "."), ("price;stock\n2;1,250\n", ",")], ids=["tab", "semicolon"]
)
def test_the_refusal_suggests_the_mark_that_fits_the_separator(shop, content, mark):
    with pytest.raises(ValueError, match=f"is the , a decimal mark.*decimal='[{mark}]'$"):
        shop.load(shop.file("a.csv", content))


@pytest.mark.parametrize(
    ("content", "stored"),
    [
        ("size,cost\n2.5,1.200\n", [1.2]),
        ("size;cost\n2.5;1.200\n", ["1.200"]),
        ("size;cost\n2,4;1,200\n3,5;3,500\n", [1.2, 3.5]),
        ("size;cost\n2,50;1.200\n3,75;3,50 €\n", ["1.200", "3,50 €"]),
    ],
)
def test_a_new_column_is_a_number_only_if_another_one_proves_its_mark(books, content, stored):
    books.load(books.file("a.csv", content))

    assert books.column("cost") == stored


def test_each_integer_that_may_be_a_thousand_times_more_gets_a_note(books, caplog):
    books.create(price="number", stock="int", sold="int")

    books.load(books.file("a.csv", "price,stock,sold\n2.5,12.000,3.000\n"))

    assert (books.column("stock"), books.column("sold")) == ([12], [3])
    assert "stock is 12.000 in line 2, which is read as 12. If it is a thousand times that" in caplog.text
    assert "sold is 3.000 in line 2" in caplog.text


def test_a_column_with_both_marks_has_points(shop):
    result = update(shop, [{"id": A, "price": price} for price in ("2.5", "12,5", "1.250")])

    assert (result.matches, len(result.failed)) == (3, 1)
    assert "12,5" in result.failed[0].reason
    assert shop.column("price") == [1.25]


def test_a_file_with_commas_between_its_cells_has_decimal_points(shop, caplog):
    update(shop, shop.file("a.csv", f"id,price\n{A},1.125\n"))

    assert shop.column("price") == [1.125]
    assert "price is 1.125 in line 2, which is read as 1.125" in caplog.text


def test_a_list_in_a_file_with_decimal_commas_may_have_points(shop):
    shop.load(shop.file("a.csv", f"id;weights\n{A};['1.5', 1.125]\n"), decimal=",")

    assert shop.column("weights") == [[1.5, 1.125]]


def test_nested_values_are_converted_like_others_and_the_given_ones_stay(shop):
    row = {"id": A, "meta": {"page": 3.0, "weight": "NA"}, "parts": [{"page": "4", "weight": "0.5"}]}

    update(shop, [row])

    assert shop.contents()[A][0] == {"meta": {"page": 3}, "parts": [{"page": 4, "weight": 0.5}]}
    assert row["parts"] == [{"page": "4", "weight": "0.5"}]


def test_nested_values_count_as_given_in_the_uuid_of_the_content(shop):
    path = shop.file("a.jsonl", '{"meta": {"page": 3.0}}')

    shop.load(path, uuid="content")

    assert generate_uuid5('[["meta",{"page":3.0}]]', "Book//") in shop.objects()
