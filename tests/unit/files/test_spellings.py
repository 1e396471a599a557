"""An option finds a column by each spelling of its name, in every source."""

import pytest

from tests.unit.files.inputs import FORMS, update, written
from weaviate.util import generate_uuid5, key_uuid

SPELLINGS = {
    "underscores": ("part_code", "unit_price"),
    "camel case": ("partCode", "unitPrice"),
    "words": ("Part Code", "Unit Price"),
    "capitals": ("PART_CODE", "UNIT_PRICE"),
}
PRICES = {"p1": 3.5, "p2": 4.25}
each_form = pytest.mark.parametrize("form", FORMS)


@pytest.fixture
def parts(books):
    books.create(partCode="text", unitPrice="number", cost="number", remark="text")
    return books


def source(books, form, header, **more):
    code, price = header
    return written([{price: value, code: key, **more} for key, value in PRICES.items()], form, books.folder)


def expected(price_name, **more):
    return {
        generate_uuid5(key, "Book"): ({"partCode": key, **({price_name: price} if price_name else {}), **more}, None)
        for key, price in PRICES.items()
    }


@pytest.mark.stress
@pytest.mark.each_commit
@each_form
@pytest.mark.parametrize("header", SPELLINGS.values(), ids=SPELLINGS)
def test_each_spelling_in_each_option_gives_the_same_objects(parts, form, header):
    for code, price in SPELLINGS.values():
        for options, objects in [
            ({"columns": [code, price]}, expected("unitPrice")),
            ({"rename": {price: "cost"}}, expected("cost", remark="x")),
            ({"rename": {price: None}}, expected(None, remark="x")),
            ({"rename": {price: "cost"}, "columns": [code, "cost"]}, expected("cost")),
        ]:
            parts.load(source(parts, form, header, remark="x"), uuid=code, if_exists="replace", **options)

            assert parts.contents() == objects, (code, options)


@each_form
def test_columns_in_another_order_and_spelling_choose_from_the_header(parts, form):
    parts.load(source(parts, form, SPELLINGS["underscores"]), uuid="partCode", columns=["partCode", "unitPrice"])

    assert parts.contents() == expected("unitPrice")


@each_form
def test_an_update_changes_a_column_that_is_named_by_its_property(parts, form):
    parts.load([{"partCode": key, "unitPrice": 1.0} for key in PRICES], uuid="partCode")
    rows = source(parts, form, SPELLINGS["underscores"], remark="x")

    update(parts, rows, uuid="partCode", columns=["partCode", "unitPrice"])

    assert parts.contents() == expected("unitPrice")


@each_form
def test_a_part_of_a_key_has_each_spelling(parts, form):
    parts.load(source(parts, form, SPELLINGS["camel case"], remark="x"), uuid=["part_code", "Remark"])

    assert parts.contents().keys() == {key_uuid("Book", key, "x") for key in PRICES}


@pytest.mark.parametrize("form", ["jsonl", "pandas", "csv"])
def test_the_name_of_one_property_does_not_mean_the_column_of_another(books, form):
    books.create(part_code="text", unit_price="number", unitPrice="number")

    with pytest.raises(ValueError, match="no column 'unitPrice'"):
        books.load(source(books, form, SPELLINGS["underscores"]), columns=["part_code", "unitPrice"])

    assert books.contents() == {}


@pytest.mark.parametrize("name", ["unitPrice", "unit_price"])
def test_a_renamed_column_gets_the_type_of_its_values_and_not_of_its_former_property(parts, name):
    parts.load([{"unitPrice": 1}, {"unitPrice": "on request"}], rename={name: "offer"})

    assert parts.column("offer") == ["1", "on request"]


def test_a_path_does_not_mean_a_column_with_its_words(books):
    books.load([{"userName": "Ada"}], rename={"user.name": "name"})

    assert books.column("userName") == ["Ada"]


def test_columns_stores_the_id_by_the_name_of_its_property(books):
    books.load([{"id": "a", "title": "Tides", "note": "x"}], columns=["sourceId", "title"])

    assert books.contents() == {generate_uuid5("a", "Book"): ({"sourceId": "a", "title": "Tides"}, None)}


def test_a_row_that_was_stored_without_its_listed_column_keeps_its_content_uuid(parts):
    rows = source(parts, "jsonl", ("partCode", "unit_price"))
    parts.load(rows, uuid="content", columns=["partCode"])  # all that 0.24.0 stored for the next call
    uuids = parts.contents().keys()

    parts.load(rows, uuid="content", columns=["partCode", "unitPrice"])

    assert parts.contents().keys() == uuids
    assert parts.column("unitPrice") == [3.5, 4.25]


def test_a_row_that_was_stored_without_its_renaming_keeps_its_content_uuid(parts):
    rows = source(parts, "dicts", SPELLINGS["words"])
    parts.load(rows, uuid="content")  # 0.24.0 ignored the next call's `rename`
    uuids = parts.contents().keys()

    parts.load(rows, uuid="content", rename={"unit_price": "cost"}, if_exists="replace")

    assert parts.contents().keys() == uuids
    assert parts.column("cost") == [3.5, 4.25]


def test_a_column_that_is_renamed_to_itself_gets_its_own_property(parts):
    parts.load([{"unit_price": 3.5}], rename={"unit_price": "unit_price"})

    assert [properties for properties, _ in parts.contents().values()] == [{"unit_price": 3.5}]
