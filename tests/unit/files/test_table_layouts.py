"""Titles, totals, notes and wrappers become no objects, and rows that only resemble them do."""

import json
import re

import pytest

from tests.unit.files.inputs import IDS

TABLE = "name,qty,price\nTea,2,1.5\nRice,3,2.5\n"
ROWS = [{"name": "Rice", "qty": 3, "price": 2.5}, {"name": "Tea", "qty": 2, "price": 1.5}]


@pytest.fixture
def stock(books):
    books.create(name="text", qty="int", price="number")
    return books


def stored(books):
    return sorted((item["properties"] for item in books.objects().values()), key=lambda row: row.get("name", ""))


def test_a_header_in_another_spelling_fills_the_properties_that_its_rows_replace(books):
    books.create(name="text", in_stock="boolean", unitPrice="number")
    books.load(books.file("a.csv", "name,in_stock,unitPrice\nTea,true,1.5\n"), uuid="name")

    books.load(books.file("b.csv", "Name,In Stock,UNIT_PRICE\nTea,false,2.5\n"), uuid="name")

    assert stored(books) == [{"name": "Tea", "in_stock": False, "unitPrice": 2.5}]
    assert list(books.types()) == ["name", "in_stock", "unitPrice"]


@pytest.mark.parametrize(
    ("properties", "header", "names"),
    [
        ([], "NAME,CITY", ["name", "city"]),
        ([], "Straße,Größe", ["strasse", "grosse"]),
        ([], "Country,2019,2020", ["country", "year2019", "year2020"]),
        (["nAME"], "NAME", ["nAME"]),
        (["name", "q11", "score"], "name,q1_1,_score", ["name", "q1_1", "_score"]),
        (["in_stock"], "in_stock,inStock", ["in_stock", "inStock"]),
        (["word_count", "wordCount"], "word_count,wordCount", ["word_count", "wordCount"]),
    ],
)
def test_the_properties_of_a_header(books, properties, header, names):
    if properties:
        books.create(**dict.fromkeys(properties, "text"))
    cells = list("abc")[: len(names)]

    books.load(books.file("a.csv", f"{header}\n{','.join(cells)}\n"))

    assert stored(books) == [dict(zip(names, cells, strict=True))]


@pytest.mark.parametrize("content", ["Ann,1985\nBob,1990\n", "Ann,1985,2020\nBob,1990,2021\n", "Lamp,2000\nDesk,350\n"])
def test_a_row_with_years_is_no_header(books, content):
    with pytest.raises(ValueError, match="the file has no header"):
        books.load(books.file("a.csv", content))


@pytest.mark.parametrize("above", ["Stock list,Main shop,March\n", "Report,Stock list,\nShop,Main,\n", "By,Ann\n\n"])
def test_the_line_that_names_the_properties_is_the_header(stock, above):
    stock.load(stock.file("a.csv", above + TABLE))

    assert (stored(stock), list(stock.types())) == (ROWS, ["name", "qty", "price"])


@pytest.mark.parametrize("above", ["Stock list,Main shop,March\n", "Report,Stock list,\n"])
def test_for_a_new_class_a_wide_title_is_refused_with_the_line_to_skip(books, above):
    path = books.file("a.csv", above + TABLE)
    with pytest.raises(ValueError, match="skip_lines=1$"):
        books.load(path)

    books.load(path, skip_lines=1)

    assert stored(books) == ROWS


@pytest.mark.parametrize("units", [",kg,EUR", ",%,%", "-,,$"])
@pytest.mark.parametrize("has_class", [False, True])
def test_a_row_of_units_is_refused_with_the_options_that_skip_it(books, units, has_class):
    if has_class:
        books.create(name="text", qty="int", price="number")
    path = books.file("a.csv", "Stock list\n" + TABLE.replace("\n", f"\n{units}\n", 1))
    with pytest.raises(ValueError, match=r"^line 3 .* units.*skip_lines=3 .*columns=\['name', 'qty', 'price'\]$"):
        books.load(path)

    books.load(path, skip_lines=3, columns=["name", "qty", "price"])

    assert stored(books) == ROWS


@pytest.mark.parametrize(("line", "advice"), [("kg,EUR", "If it is the header, pass skip_lines=1. "), ("%,%", "")])
def test_a_row_of_units_that_has_names_may_be_the_header(books, line, advice):
    with pytest.raises(ValueError, match=rf"a row of units\. {advice}To store it"):
        books.load(books.file("a.csv", f"qty,price\n{line}\n1,2\n3,4\n"))


def test_a_row_of_units_is_stored_on_request(books):
    assert books.load(books.file("a.csv", "name,qty\n,kg\nTea,2\nRice,3\n"), skip_lines=0).stored == 3


@pytest.mark.parametrize(
    "content",
    [
        "name,qty\nSalt,some\nTea,2\nRice,3\n",
        "qty,price\n<1,?\n1,2\n3,4\n",
        "qty,price\nsome,5\n1,2\n3,4\n",
        "code\nA\n1\n2\n",
    ],
)
def test_a_first_row_that_only_resembles_units_is_stored(books, content):
    assert books.load(books.file("a.csv", content)).stored == 3


def test_below_scattered_titles_the_line_with_the_most_names_is_suggested_as_the_header(books):
    path = books.file("a.csv", "Stock,,,March\n,Main,shop,\nname,qty,price,unit\nTea,2,1.5,kg\n")

    with pytest.raises(ValueError, match=r"If line 3 is the header.*skip_lines=2$"):
        books.load(path)


def test_without_a_fuller_line_of_names_the_first_value_without_a_name_shows_the_header(books):
    with pytest.raises(ValueError, match=r"column 2 has no name in the header, but '1' in line 2\. If line 2 is the"):
        books.load(books.file("a.csv", "name,,,unit\nTea,1,2,kg\n"))


@pytest.mark.parametrize(
    ("content", "options", "row"),
    [
        ("name,,color\nTea,,green\n", {}, {"name": "Tea", "color": "green"}),
        ("name,\nTea,green\n", {"rename": {"column 2": "color"}}, {"name": "Tea", "color": "green"}),
    ],
)
def test_a_column_without_a_name_is_empty_or_renamed(books, content, options, row):
    books.load(books.file("a.csv", content), **options)

    assert stored(books) == [row]


def test_a_value_without_a_name_is_refused_with_the_option_that_names_it(books):
    with pytest.raises(ValueError, match=r"but '7' in line 2\. Name the column: rename=\{'column 2': 'name'\}$"):
        books.load(books.file("a.csv", "title,,color\nTea,7,green\n"))


@pytest.mark.parametrize(("content", "count"), [("color,taste\n", 0), ("_additional.distance\n1\n", 1)])
def test_a_file_without_rows_or_properties_needs_no_confirmation(stock, content, count):
    assert stock.load(stock.file("a.csv", content)).stored == count


def test_a_header_that_names_no_property_needs_to_be_confirmed(stock):
    path = stock.file("a.csv", "color,taste\ngreen,mild\n")
    with pytest.raises(ValueError, match=r"line 1 has color, taste, and names no property of Book.*skip_lines=0$"):
        stock.load(path)

    stock.load(path, skip_lines=0)

    assert stored(stock) == [{"color": "green", "taste": "mild"}]


@pytest.mark.parametrize(
    ("content", "options", "row"),
    [
        ("name,color\nTea,green\n", {}, {"name": "Tea", "color": "green"}),
        (f"id,color\n{IDS[0]},green\n", {}, {"color": "green"}),
        (f"uuid,color\n{IDS[0]},green\n", {"uuid": "uuid"}, {"color": "green"}),
        ('vector,color\n"[1, 2]",green\n', {}, {"color": "green"}),
        ("Product\nTea\n", {"rename": {"Product": "name"}}, {"name": "Tea"}),
        ("Product\nTea\n", {"rename": {"Product": "label"}}, {"label": "Tea"}),
    ],
)
def test_a_property_a_key_or_an_option_confirms_a_header(stock, content, options, row):
    stock.load(stock.file("a.csv", content), **options)

    assert stored(stock) == [row]


@pytest.mark.parametrize(
    ("below", "line", "count"),
    [
        ("Total,5,4.0\n", 4, 1),
        ("Total sales,5,4.0\n", 4, 1),
        ("Transactions Total,5,4.0\n", 4, 1),
        ("Total (2 items),5,\n", 4, 1),
        (",5,4.0\n", 4, 1),
        (",,\n,5,\n", 5, 1),
        (",,\nCounted on Monday,,\n", 5, 1),
        ("Source: our count,,\n", 4, 1),
        ("Counted,,\n,by Ann,\n", 4, 2),
        ("\nSource: our count\nPage 1\n", 5, 2),
        ("Summe,5,\n,,\nNote: without tax,,\nPage 1,,\n,,\n", 4, 3),
    ],
)
def test_a_total_or_a_note_is_refused_with_the_number_of_rows_to_skip(stock, below, line, count):
    path = stock.file("a.csv", TABLE + below)
    with pytest.raises(ValueError, match=rf"^line {line} has .* a total or a note.*skip_footer={count}$"):
        stock.load(path)
    assert stored(stock) == []

    stock.load(path, skip_footer=count)

    assert stored(stock) == ROWS


def test_a_total_is_stored_on_request(stock):
    assert stock.load(stock.file("a.csv", TABLE + "Total,5,4.0\n"), skip_footer=0).stored == 3


def test_a_footer_is_skipped_wherever_a_chunk_of_rows_ends(stock):
    rows = "".join(f"row {number},1\n" for number in range(999))

    result = stock.load(stock.file("a.csv", f"name,qty\n{rows}Total,999\n,\nSource: us,\n"), skip_footer=2)

    assert (result.stored, result.skipped, set(stock.column("qty"))) == (999, 3, {1})


@pytest.mark.parametrize(
    "content",
    [
        "name,qty\nTea,2\nRice,3\nTotal,40\n",
        "name,qty\nTea,2\nRice,3\nSalt,5\n",
        "name,qty\nTea,2\nRice,3\nSumac,5\n",
        "name,qty\nTea,2\nRice,3\nTotal Recall,4\n",
        "name,qty\nTea,2\nRice,3\n,5\n",
        "name,qty\nTea,2\nRice,3\nSource Code: Part Two,\n",
        "name,qty\n\nTea,2\n\nRice,3\n\nSalt,\n",
        'name,qty\nTea,2\n"two\rlines",3\nSalt,\n',
        "qty,price\n1,0\n2,0\n3,0\n",
        "name\nsea\nname\nNote: a song\n",
        f"id,name,qty\n{IDS[0]},Tea,2\n{IDS[1]},Rice,3\n{IDS[2]},Total,5\n",
    ],
)
def test_a_last_row_that_only_resembles_a_total_or_a_note_is_stored(stock, content):
    assert stock.load(stock.file("a.csv", content)).stored == 3


def test_the_header_of_a_joined_file_is_skipped(books):
    books.load(books.file("a.csv", "\ufeffname,qty,price\nTea,2,1.5\n\ufeffname,qty,price\nRice,3,2.5\n"))

    assert stored(books) == ROWS


@pytest.mark.parametrize(
    ("wrapper", "has_class"), [({"kind": "stock"}, False), ({"kind": "stock"}, True), ({"name": "Main shop"}, True)]
)
def test_wrapped_json_is_refused_with_the_key_of_its_rows(books, wrapper, has_class):
    if has_class:
        books.create(name="text", qty="int", price="number")
    path = books.file("a.json", json.dumps({**wrapper, "items": ROWS}))
    with pytest.raises(ValueError, match=r"rows_key='items'$"):
        books.load(path)

    books.load(path, rows_key="items")

    assert stored(books) == ROWS


def test_rows_under_their_names_are_refused(stock):
    with pytest.raises(ValueError, match="a row under each key"):
        stock.load(stock.file("a.json", json.dumps({row["name"]: row for row in ROWS})))


def test_one_object_with_the_properties_of_its_class_may_have_a_list_of_objects(stock):
    stock.load(stock.file("a.json", json.dumps({**ROWS[0], "shops": [{"name": "Main"}]})))

    assert stock.column("qty") == [3]


def test_keys_that_a_spreadsheet_has_rounded_replace_no_object(books):
    result = books.load(books.file("a.csv", "isbn,name\n9.78038E+12,Tides\n9.78038E+12,Eels\n7,Salt\n"), uuid="isbn")

    assert ["a spreadsheet has rounded it" in item.reason for item in result.failed] == [True, True]
    assert books.column("name") == ["Salt"]


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32", "utf-32-le"])
def test_unicode_needs_no_option_in_the_rows_or_in_the_schema(books, encoding):
    definition = {"class": "Book", "properties": [{"name": "qty", "dataType": ["int"]}]}
    schema = books.file("book.json", json.dumps(definition).encode(encoding))

    books.load(books.file("a.csv", "name,qty\nMálaga,2\n".encode(encoding)), schema=schema)

    assert (stored(books), books.types()["qty"]) == ([{"name": "Málaga", "qty": 2}], "int")


@pytest.mark.parametrize(
    ("word", "encoding"), [("España", "cp1252"), ("Łódź", "cp1250"), ("Москва", "cp1251"), ("北京", "gbk")]
)
def test_a_legacy_encoding_is_refused_and_the_message_shows_which_spells_the_word(books, word, encoding):
    path = books.file("a.csv", f"name\n{word}\n".encode(encoding))
    with pytest.raises(ValueError, match=re.escape(f"encoding={encoding!r} for {word!r}")):
        books.load(path)

    books.load(path, encoding=encoding)

    assert books.column("name") == [word]


def test_the_message_shows_a_word_that_tells_similar_encodings_apart(books):
    with pytest.raises(ValueError, match=r"^line 2 .*'cp1252' for 'Gdañsk', encoding='cp1250' for 'Gdańsk'"):
        books.load(books.file("a.csv", "name\nKraków\nGdańsk\n".encode("cp1250")))


@pytest.mark.parametrize(("saved", "given"), [("utf-8-sig", "cp1252"), ("utf-16-le", "utf-16-le")])
def test_only_a_byte_order_mark_wins_over_the_given_encoding(books, saved, given):
    books.load(books.file("a.csv", "一,b\n".encode(saved)), encoding=given, columns=["name", "code"])

    assert stored(books) == [{"name": "一", "code": "b"}]


@pytest.mark.parametrize("has_class", [True, False])
def test_a_row_whose_cells_all_stand_for_no_value_is_skipped(books, has_class):
    if has_class:
        books.create(year="int", title="text", price="number")
    path = books.file("a.csv", "year,title,price\n2020,Tides,2.5\n-,,NA\n,,-\n,-,-\n2021,Waves,3.5\n")

    result = books.load(path, vector=[[1.0, 2.0]] * 3)

    assert result.skipped_rows == ((3, "no values"), (4, "no values"))
    assert sorted(item["properties"]["title"] for item in books.objects().values()) == ["-", "Tides", "Waves"]


def test_a_first_row_of_missing_values_is_not_taken_for_units(books):
    result = books.load(books.file("a.csv", "qty,price\nNA,NA\n1,2\n3,4\n"))

    assert (result.stored, result.skipped_rows) == (2, ((2, "no values"),))
