"""Where a guess would drop a line or change a value, the plain reading counts, or the import names an option."""

import csv
import gzip
import json
import zipfile

import openpyxl
import pytest

PAGE = {"total": 2, "data": {"Get": [{"v": 1}, {"v": 2}]}}
DETECT = {"detect_types": True}


def workbook(books, **sheets):
    book = openpyxl.Workbook(write_only=True)
    for name, rows in sheets.items():
        sheet = book.create_sheet(name)
        for row in rows:
            sheet.append(row)
    book.save(books.folder / "a.xlsx")
    return books.folder / "a.xlsx"


@pytest.mark.parametrize(
    ("name", "content", "options", "values"),
    [
        ("a.csv", "v\nsea;tide\nbread;flour\n", {}, ["bread;flour", "sea;tide"]),
        ("a.csv", "v\nHome | Shop\nHelp\n", {}, ["Help", "Home | Shop"]),
        ("a.csv", "Stock\nv;w\na;b\n", {"skip_lines": 1}, ["a"]),
        ("a.csv", 'v,w\n1.125,"3,4"\n', DETECT, [1.125]),
        ("a.csv", 'v,w\n"2,4",a\n"0,2",b\n2,c\n2,d\n', DETECT, ["0,2", "2", "2", "2,4"]),
        ("a.csv", 'v,w\n"2,4",a\n', DETECT | {"decimal": ","}, [2.4]),
        ("a.csv", "v,w\nNA,a\n", DETECT, ["NA"]),
        ("a.csv", "v,w\nE001,a\nE002,b\n", DETECT, ["E001", "E002"]),
        ("a.csv", "v,w\n12,a\nE-10,b\ne4021,c\n", DETECT, ["12", "E-10", "e4021"]),
        ("a.csv", "v,w\n-.5e1,a\n1E-2,b\n", DETECT, [-5, 0.01]),
        ("a.csv", "Additives\nv;name\nE100;curcumin\nE101;riboflavin\n", {}, ["E100", "E101"]),
        ("a.csv", "Additives\nv;name\nE100;curcumin\nE101;riboflavin\n", DETECT, ["E100", "E101"]),
        ("a.csv", "v\n2301.10000\n", DETECT | {"uuid": "v"}, ["2301.10000"]),
        ("a.csv", "automobile price\n5\n", DETECT | {"rename": {"automobile price": "v"}}, [5]),
        ("a.csv", "v\n3/4/2024\n", DETECT, ["3/4/2024"]),
        ("a.csv", "v\n3/4/2024\n", DETECT | {"date_order": "dmy"}, ["2024-04-03T00:00:00Z"]),
        ("a.csv", "v\n3/4/2024 1:05 PM\n", DETECT | {"date_order": "mdy"}, ["2024-03-04T13:05:00Z"]),
        ("a.csv", "v\n[np.float32(0.5)]\n", DETECT, [[0.5]]),
        ("a.csv", 'v,w\n"a,1\nb",2\n', {"quoting": False}, ['"a', 'b"']),
        ("a.tsv", 'w\tv\n1\t"Hi" you\n2\t"a\n3\tb"\n', {}, ['"Hi" you', '"a', 'b"']),
        ("a.tsv", 'w\tv\n1\t"a\nb"\n2\t"c ""d"""\n', {}, ["a\nb", 'c "d"']),
        ("a.tsv", 'w\tv\n2\t"a\n3\tb"\n', {"quoting": True}, ["a\n3\tb"]),
        ("a.json", '[{"v": 1}]\n[]\n[{"v": 2}] {"v": 3}', {}, [1, 2, 3]),
        ("a.jsonl", '{"v": 1}\n[{"v": 2}, {"v": 3}]\n', {}, [1, 2, 3]),
        ("a.jsonl", '{"v": 89014103211118510721}\n', {}, ["89014103211118510721"]),
        ("a.jsonl", '{"v": {"keys": [89014103211118510721]}}\n', {}, [{"keys": ["89014103211118510721"]}]),
        ("a.jsonl", '{"v": "1.10"}\n{"v": NaN}\n', DETECT, ["1.10", None]),
        ("a.jsonl", '{"_id": {"$oid": "5c"}, "v": {"$date": {"$numberLong": "1000"}}}', {}, ["1970-01-01T00:00:01Z"]),
        ("a.json", json.dumps(PAGE) * 2, {"rows_key": "data.Get"}, [1, 1, 2, 2]),
        ("a.json", '{"v": [{"n": 1}]}', {"rows_key": "."}, [[{"n": 1}]]),
        ("a.json", '{"v": "Tides", "authors": [{"name": "Ann"}]}', {"rows_key": "."}, ["Tides"]),
        ("a.jsonl", '{"v": "Tides", "authors": [{"name": "Ann"}]}', {}, ["Tides"]),
    ],
)
def test_values_are_kept(books, name, content, options, values):
    result = books.load(books.file(name, content), **options)

    assert (result.failed, books.column("v")) == ([], values)


@pytest.mark.parametrize(
    ("name", "content", "options", "message"),
    [
        ("a.csv", "Page Title\nHome|Shop\nHelp|Shop\n", {}, "is line 1 a title, or the header.*skip_lines=1$"),
        ("a.csv", "v;w\n1.125;3,4\n", DETECT, "v is 1.125 in line 2.*decimal=','$"),
        ("a.csv", "v;w\n1,125;1.5\n", DETECT, "v is 1,125 in line 2"),
        ("a.csv", 'v,w\n1.125,"12,50"\n', DETECT, "v is 1.125 in line 2"),
        ("a.csv", "cake,E100,E100\njam,E120,E122\n", {}, "looks like a row of values"),
        ("a.csv", "name\nSmith, John\nDoe, Jane\n", {}, "is line 1 a title, or the header"),
        ("a.csv", "Stock list\nv;w\na;b\nc;d\nEnd\n", {}, "is line 1 a title, or the header"),
        ("a.tsv", 'w\tv\n2\t"a\n3\tb"\n', {}, "a quote in line 2 would join lines.*quoting=False$"),
        ("a.json", json.dumps(PAGE), {}, "rows_key='data.Get'$"),
        ("a.json", json.dumps(PAGE), {"rows_key": "rows"}, "no key 'rows', it has total, data"),
        ("a.json", '{"ids": ["a", "b"], "documents": ["c", "d"]}', {}, "the values of each column"),
        ("a.json", '{"v": {"0": "a", "1": "b"}}', {}, 'orient="records"'),
        ("a.json", '{"21645374": {"v": 1}, "16418930": {"v": 2}}', {}, "a row under each key"),
        ("a.json", json.dumps({f"doc{number}": {"v": number} for number in range(10)}), {}, "a row under each key"),
        ("a.json", '{"17": {"authors": [{"name": "Ann"}]}}', {}, "a row under each key"),
        ("a.json", '[{"v": 1}]\nand more', {}, "line 2 can't be read"),
        ("a.json", '[{"v": 1},', {}, "line 1 can't be read"),
        ("a.csv", "v\n1\n", {"date_order": "ymd"}, "must be dmy or mdy"),
    ],
)
def test_an_unclear_file_stops_before_the_first_row(books, name, content, options, message):
    with pytest.raises(ValueError, match=message):
        books.load(books.file(name, content), **options)

    assert not books.client.schema.exists("Book")


@pytest.mark.parametrize(("count", "options"), [(9, {}), (10, {"rows_key": "."})])
def test_nested_objects_are_one_object_if_they_are_few_or_the_user_says_so(books, count, options):
    rows = {f"doc{number}": {"v": number} for number in range(count)}

    assert books.load(books.file("a.json", json.dumps(rows)), **options).stored == 1


@pytest.mark.parametrize(
    ("kind", "cell"),
    [("date", "1711010100"), ("date", "2024-03-25-05:00"), ("date", "2024-03-25+02:00"), ("int", "1e999")],
)
def test_a_value_in_no_listed_form_fails_its_row(books, kind, cell):
    books.create(v=kind)

    assert [item.line for item in books.load(books.file("a.csv", f"v\n{cell}\n")).failed] == [2]


def test_skipped_rows_and_rows_that_the_server_refuses_have_their_lines(books, caplog):
    books.create(title="text", key="uuid")

    result = books.load(books.file("a.csv", 'Stock of May\ntitle,key\n"two\nlines",\n,\nWaves,none\n'))

    assert result.skipped_rows == ((1, "above the header in line 2"), (5, "no values"))
    assert [(item.line, item.attempts) for item in result.failed] == [(6, 1)]
    assert "skipped line 5: no values" in caplog.text


def test_names_that_surprise_are_logged(books, caplog):
    books.load([{"DESCRIPTION": "a"}])

    assert "'DESCRIPTION' as dESCRIPTION" in caplog.text


@pytest.mark.parametrize("options", [{}, DETECT, {"decimal": ","}])
def test_cells_of_excel_keep_their_types(books, options):
    books.load(workbook(books, Stock=[list("abcde"), [1.125, "3,4", "1.10", "\\N", 1e20]]), **options)

    assert [books.column(name) for name in "abcde"] == [[1.125], ["3,4"], ["1.10"], ["\\N"], [1e20]]


def test_commas_between_cells_speak_against_points_between_thousands(books):
    books.create(v="int", w="number")

    with pytest.raises(ValueError, match="Give the decimal mark"):
        books.load(books.file("a.csv", 'v,w\n1.125,"3,4"\n'))


def test_thousands_in_a_text_cell_for_an_int(books):
    books.create(v="int")

    books.load(workbook(books, Stock=[["v", "w"], ["1,200", 2.5]]))

    assert books.column("v") == [1200]


@pytest.mark.parametrize("sheet", ["Sold", "sold", 2, "2"])
def test_another_sheet(books, sheet):
    books.load(workbook(books, Stock=[["v"], [1]], Sold=[["v"], [2]]), sheet=sheet)

    assert books.column("v") == [2]


def test_a_long_cell_leaves_the_limit_of_the_module_csv_alone(books):
    limit = csv.field_size_limit()

    books.load(books.file("a.csv", f"v\n{'a' * 200_000}\n"))

    assert (len(books.column("v")[0]), csv.field_size_limit()) == (200_000, limit)


@pytest.mark.stress
def test_a_line_beyond_the_limit(books):
    path = books.file("a.csv.gz", gzip.compress(b"v\n") + gzip.compress(b"a" * 2**20) * 200)

    with pytest.raises(ValueError, match="line 2 has more than 134,217,728 characters"):
        books.load(path)


@pytest.mark.parametrize(
    ("letter", "count", "message"),
    [(b"a", 2**24 + 2**21, "row 2 of .* has a cell of more than 16,777,216 bytes"), (b"<", 1, "not well-formed")],
)
def test_a_sheet_that_can_t_be_read(books, letter, count, message):
    good, bad = workbook(books, Stock=[["v"], ["Tides"]]), books.folder / "bad.xlsx"
    with zipfile.ZipFile(good) as source, zipfile.ZipFile(bad, "w") as target:
        for name in source.namelist():
            target.writestr(name, source.read(name).replace(b"Tides", letter * count))

    with pytest.raises(ValueError, match=message):
        books.load(bad)


def test_a_schema_creates_only_the_classes_that_the_import_needs(books):
    book = '{"class": "Book", "properties": [{"name": "author", "dataType": ["Author"]}]}'
    schema = books.file("schema.json", f'{{"classes": [{{"class": "Shop"}}, {book}, {{"class": "Author"}}]}}')

    books.load([{"title": "Tides"}], schema=schema)

    assert {item["class"] for item in books.client.schema.get()["classes"]} == {"Author", "Book"}


@pytest.mark.parametrize("name", ["Headphones", "Halifax", "smartphone_sales", "Zippers", "HEADPHONES"])
def test_a_code_inside_a_word_leaves_a_column_of_numbers_a_number(books, name):
    books.load(books.file("a.csv", f"{name}\n12\n"))

    assert list(books.types().values()) == ["number"]


@pytest.mark.parametrize("name", ["homePhone", "HOME_PHONE", "Telephone", "Fax No", "billingzipcode", "itemSKU"])
def test_a_column_that_is_named_for_a_code_stays_a_text(books, name):
    books.load(books.file("a.csv", f"{name}\n12\n"))

    assert list(books.types().values()) == ["text"]
