"""An Excel file gives the values that Excel shows, from the sheet that the user means."""

import openpyxl
import pytest

HEADER, TEA, RICE = ["name", "qty"], ["Tea", 2], ["Rice", 3]
COVER = [["About this file"], ["The stock is counted each month."]]


def workbook(**sheets):
    book = openpyxl.Workbook()
    book.remove(book.active)
    for title, rows in sheets.items():
        sheet = book.create_sheet(title)
        for row in rows:
            sheet.append(row)
    return book


def merged(rows, *ranges):
    book = workbook(Stock=rows)
    for cells in ranges:
        book["Stock"].merge_cells(cells)
    return book


def load(books, book, **options):
    book.save(books.folder / "a.xlsx")
    return books.load(books.folder / "a.xlsx", **options)


def stored(books):
    return sorted((sorted(item["properties"].values(), key=str) for item in books.objects().values()), key=str)


@pytest.mark.parametrize("has_class", [False, True])
def test_several_sheets_are_refused_with_the_likely_one(books, has_class):
    if has_class:
        books.create(name="text", qty="int")
    book = workbook(About=COVER, Stock=[HEADER, TEA])
    with pytest.raises(ValueError, match=r"the sheets 'About', 'Stock' have values.*sheet='Stock'$"):
        load(books, book)

    load(books, book, sheet="Stock")

    assert stored(books) == [[2, "Tea"]]


def test_a_month_with_other_labels_is_not_dropped(books):
    books.create(name="text", qty="int")

    with pytest.raises(ValueError, match="the sheets 'March', 'April' have values"):
        load(books, workbook(March=[HEADER, TEA], April=[["Product", "Pieces"], RICE]))


def test_empty_and_hidden_sheets_do_not_count(books, caplog):
    book = workbook(Empty=[], Lists=COVER, Stock=[HEADER, TEA])
    book["Lists"].sheet_state = "hidden"

    load(books, book)

    assert stored(books) == [[2, "Tea"]]
    assert "the hidden sheet Lists is not read" in caplog.text


def test_merged_cells_give_each_of_their_rows_the_text(books):
    load(books, merged([["region", "city"], ["North", "Leeds"], [None, "York"], [None, "Bath"]], "A2:A3"))

    assert stored(books) == [["Bath"], ["Leeds", "North"], ["North", "York"]]


def test_a_record_that_is_two_rows_high_is_one_object(books):
    load(books, merged([HEADER, TEA, [None, None], RICE], "A2:A3", "B2:B3"))

    assert stored(books) == [[2, "Tea"], [3, "Rice"]]


@pytest.mark.parametrize("data_type", [None, "int", "number"])
def test_a_merged_number_is_refused_because_a_sum_would_count_it_twice(books, data_type):
    if data_type:
        books.create(name="text", qty=data_type)
    book = merged([HEADER, TEA, ["Rice", None]], "B2:B3")
    with pytest.raises(ValueError, match=r"qty is 2 in line 3 only because.*rename=\{'qty': None\}$"):
        load(books, book)

    load(books, book, rename={"qty": None})

    assert stored(books) == [["Rice"], ["Tea"]]


def test_a_merged_number_fills_a_text_property(books):
    books.create(name="text", order="text")

    load(books, merged([["name", "order"], ["Tea", 7], ["Rice", None]], "B2:B3"))

    assert books.column("order") == ["7", "7"]


@pytest.mark.parametrize("key", ["A1", 7])
def test_rows_that_share_a_merged_key_do_not_replace_each_other(books, key):
    result = load(books, merged([["order", "name"], [key, "Tea"], [None, "Rice"]], "A2:A3"), uuid="order")

    assert (books.column("name"), [item.line for item in result.failed]) == (["Tea"], [3])


def test_the_lower_row_of_a_header_names_the_columns_of_a_group(books):
    rows = [["name", "Price", None, "qty"], [None, "net", "gross", None], ["Tea", 2, 3, 4]]

    load(books, merged(rows, "A1:A2", "B1:C1", "D1:D2"))

    assert books.types() == {"name": "text", "net": "number", "gross": "number", "qty": "number"}


@pytest.mark.parametrize("options", [{"rename": {"cost": None}}, {"columns": ["qty"]}])
def test_a_formula_without_a_result_is_refused_unless_its_column_is_left_out(books, options):
    book = workbook(Stock=[["qty", "cost"], [2, "=A2*10"]])
    with pytest.raises(ValueError, match="cost has a formula without a saved result in line 2"):
        load(books, book)

    load(books, book, **options)

    assert stored(books) == [[2]]


@pytest.mark.parametrize(("data_type", "code"), [(None, "02134"), ("text", "02134"), ("int", 2134)])
def test_a_format_of_zeros_pads_a_code(books, data_type, code):
    if data_type:
        books.create(code=data_type)
    book = workbook(Shops=[["code"], [2134]])
    book["Shops"]["A2"].number_format = "00000"

    load(books, book)

    assert books.column("code") == [code]


def test_text_cells_prove_dates_but_stay_texts_if_they_have_digits(books, caplog):
    load(books, workbook(Stock=[["day", "code"], ["25.03.2024", "12"], ["3 Apr 2024", "1,234.5"]]))

    assert books.types() == {"day": "date", "code": "text"}
    assert "code is a text, because line 2 has the text '12'" in caplog.text


def test_text_cells_with_thousands_become_numbers_on_request(books):
    load(books, workbook(Stock=[["price"], [2], ["1,234.5"]]), detect_types=True)

    assert books.column("price") == [1234.5, 2]


def test_whole_prices_may_get_cents_later(books):
    load(books, workbook(Shop=[["sku", "price"], [1, 20], [2, 35]]), uuid="sku")
    load(books, workbook(Shop=[["sku", "price"], [1, 19.5], [2, 35]]), uuid="sku")

    assert books.types() == {"sku": "int", "price": "number"}
    assert books.column("price") == [19.5, 35]


def test_whole_numbers_are_integers_on_request(books):
    load(books, workbook(Stock=[HEADER, TEA]), detect_types=True)

    assert books.types() == {"name": "text", "qty": "int"}


def test_whole_numbers_give_the_content_uuids_of_an_int_property(books):
    books.create(name="text", qty="int")
    load(books, workbook(Stock=[HEADER, TEA, RICE]), uuid="content")
    uuids = set(books.objects())
    books.client.schema.delete_class("Book")

    load(books, workbook(Stock=[HEADER, TEA, RICE]), uuid="content")
    load(books, workbook(Stock=[HEADER, TEA, RICE, ["Salt", 0.5]]), uuid="content")

    assert books.column("qty") == [0.5, 2, 3]
    assert uuids < set(books.objects())
    stored_mark = books.client.schema.get("Book")["properties"][1]["description"]
    assert stored_mark == "Numbers, which were whole in the first file."
