"""Numbers, dates and lists as people spell them are stored rightly, or the import names the option that it needs."""

import csv
import io
import re

import pytest

from tests.support.definitions import prop, typed
from tests.support.stand_ins import answer, client_behind
from tests.typing.typed_library import Author
from tests.unit.files.inputs import IDS, update, written

MARCH = "2024-03-25T00:00:00Z"
APRIL = "2024-04-03T00:00:00Z"


def column(books, *cells, separator=","):
    """Return a CSV file with these cells in the column `v`, beside their numbers."""
    text = io.StringIO()
    csv.writer(text, delimiter=separator).writerows([["n", "v"], *([f"row {n}", it] for n, it in enumerate(cells))])
    return books.file("a.csv", text.getvalue())


def values(books):
    rows = sorted((item["properties"] for item in books.objects().values()), key=lambda row: row["n"])
    return [row.get("v") for row in rows]


@pytest.mark.parametrize(
    ("data_type", "stored"),
    [
        ("number", {" $1,200.50 ": 1200.5, "$3.00": 3, " $(12.50)": -12.5, " $-   ": 0, "-$4": -4}),
        ("number", {"2.5": 2.5, "-": None, "..": None}),
        ("number", {"\u22123.5": -3.5, "1,03,320.50": 103320.5}),
        ("int", {"1,250": 1250, "800": 800}),
        ("int", {"12.000": 12, "1200.000": 1200}),
        ("date", {"4/3/2024": APRIL, "3/25/2024": MARCH}),
        ("date", {"03/04/2024": APRIL, "25/03/2024": MARCH}),
        ("date", {"03.04.2024": APRIL}),
        ("date", dict.fromkeys(["Mar 25 2024", "Monday, March 25, 2024", "Mon, 25 Mar 2024 00:00:00 GMT"], MARCH)),
        ("date", {"2024.03.25": MARCH, "2024.04.03.": APRIL, "2024-03": "2024-03-01T00:00:00Z"}),
        ("text[]", {"Drama": ["Drama"], "Crime | Drama": ["Crime", "Drama"], "(no genres)": ["(no genres)"], "": None}),
        ("int[]", {"1|2": [1, 2], "3": [3]}),
    ],
)
def test_cells_with_one_reading_need_no_option(books, data_type, stored):
    books.create(n="text", v=data_type)

    result = books.load(column(books, *stored))

    assert (result.failed, values(books)) == ([], list(stored.values()))


@pytest.mark.parametrize(
    ("data_type", "stored", "named", "option"),
    [
        ("int", {"12.000": 12000, "800": 800}, "12.000 in line 2", {"decimal": ","}),
        ("int", {"12.000": 12000, "3.500": 3500}, "12.000 in line 2", {"decimal": ","}),
        ("number", {"1.200": 1200, "3,50 €": 3.5}, "1.200 in line 2", {"decimal": ","}),
        ("number", {"2.5": 2.5, "<1": None}, "'<1' in line 3", {"null": "<1"}),
        ("int", {"?": None, "4": 4}, "'?' in line 2", {"null": "?"}),
        ("date", {"2024-03-25": MARCH, "n.a.": None}, "'n.a.' in line 3", {"null": "n.a."}),
        ("date", {"03/04/2024": APRIL}, "03/04/2024 in line 2", {"date_order": "dmy"}),
        ("date", {"04.03.2024": APRIL, "03.25.2024": MARCH}, "03.25.2024 in line 3", {"date_order": "mdy"}),
        ("date", {"25/03/24": MARCH, "03/04/24": APRIL}, "25/03/24 in line 2", {"date_format": "%d/%m/%y"}),
        ("date", {"25-Mar-24": MARCH}, "25-Mar-24 in line 2", {"date_format": "%d-%b-%y"}),
        ("date", {"3/25/24 12:00 AM": MARCH}, "in line 2", {"date_format": "%m/%d/%y %I:%M %p"}),
        ("text[]", {"Crime, Drama": ["Crime", "Drama"]}, "'Crime, Drama' in line 2", {"list_separator": ","}),
        ("text[]", {"Crime;Drama": ["Crime", "Drama"]}, "'Crime;Drama' in line 2", {"list_separator": ";"}),
    ],
)
def test_an_unclear_column_stops_the_import_and_names_the_cell_and_the_option(books, data_type, stored, named, option):
    books.create(n="text", v=data_type)
    path = column(books, *stored, separator="\t")
    ((name, value),) = option.items()
    with pytest.raises(ValueError, match=f"^v is .*{re.escape(named)}.*{re.escape(f'{name}={value!r}')}"):
        books.load(path)
    assert values(books) == []

    result = books.load(path, **option)

    assert (result.failed, values(books)) == ([], list(stored.values()))


@pytest.mark.parametrize(("form", "place"), [("jsonl", ""), ("parquet", ""), ("xlsx", " in line 3")])
def test_a_placeholder_stops_an_update_from_any_file(books, form, place):
    books.create(v="number")
    books.load([{"id": IDS[0], "v": 1}])

    with pytest.raises(ValueError, match=rf"^v is '<1'{place}, which .*null='<1'$"):
        update(books, written([{"id": IDS[0], "v": "2"}, {"id": IDS[1], "v": "<1"}], form, books.folder))

    assert books.column("v") == [1]


@pytest.mark.parametrize(
    ("data_type", "cells", "stored", "reason"),
    [
        ("number", ["(1)", "5"], [5], "expected a number"),
        ("number", ["5%", "5"], [5], "5% may mean 5 or 0.05"),
        ("number", ["<1", "?", "5"], [5], "null='<1'"),
        ("number", ["$3.00", "£2.50"], [], "expected a number"),
        ("date", ["03/04/2024", "2024-03-25"], [MARCH], "date_order"),
        ("date", ["25/03/24", "2024-03-25"], [MARCH], "date_format='%d/%m/%y' for 2024-03-25"),
        ("date", ["03/04/2024", "25.03.2024"], [MARCH], "date_order"),
        ("date", ["45376", "2024-03-25"], [MARCH], "the number of a day"),
        ("text[]", ['"x"]', '["x"]'], [["x"]], "expected a list"),
    ],
)
def test_a_stray_cell_fails_only_its_row(books, data_type, cells, stored, reason):
    books.create(n="text", v=data_type)

    result = books.load(column(books, *cells))

    assert reason in result.failed[0].reason
    assert values(books) == stored


def test_a_column_of_dates_takes_the_order_that_another_one_proves(books):
    books.load(books.file("a.csv", "ordered,sent\n3/25/2024,4/3/2024\n"))

    assert (books.column("ordered"), books.column("sent")) == ([MARCH], [APRIL])


@pytest.mark.parametrize("form", ["dicts", "pandas", "jsonl", "csv", "xlsx"])
def test_a_date_format_applies_to_every_source_and_leaves_other_dates_alone(books, form):
    books.create(n="text", v="date")
    rows = [{"n": "a", "v": "03.25.24"}, {"n": "b", "v": "04.03.2024"}, {"n": "c", "v": "2024-03-25"}]

    books.load(written(rows, form, books.folder), date_format="%m.%d.%y")

    assert values(books) == [MARCH, APRIL, MARCH]


@pytest.mark.parametrize("form", ["csv", "xlsx"])
@pytest.mark.parametrize(
    ("cell", "date_format", "stored"),
    [("25/03/24", "%d/%m/%y", MARCH), ("2004-01", "%Y-%m", "2004-01-01T00:00:00Z"), ("240325", "%y%m%d", MARCH)],
)
def test_a_date_format_gives_a_new_property_its_type(books, form, cell, date_format, stored):
    books.load(written([{"n": "12", "v": cell}], form, books.folder), date_format=date_format)

    assert (values(books), books.types()["v"]) == ([stored], "date")


@pytest.mark.parametrize("date_format", ["dd/mm/yy", "%d/%m", "%Q", "%y %y", "", 7])
def test_a_date_format_must_find_a_year(books, date_format):
    with pytest.raises(ValueError, match="must be one of strptime with a year"):
        books.load([{"v": "a"}], date_format=date_format)


def test_a_date_format_of_only_digits_leaves_shorter_numbers_alone(books):
    books.load(books.file("a.csv", "day,order\n20240325,100123\n"), date_format="%Y%m%d")

    assert (books.column("day"), books.column("order")) == ([MARCH], [100123])


def test_a_date_of_only_digits_fails_if_it_has_lost_one(books):
    books.create(n="text", v="date")

    result = books.load(column(books, "25032024", "1112024"), date_format="%d%m%Y")

    assert (values(books), len(result.failed)) == ([MARCH], 1)


def test_an_empty_list_separator_keeps_each_cell_as_one_item(books):
    books.create(n="text", v="text[]")

    books.load(column(books, "Smith, Ann", "a|b"), list_separator="")

    assert values(books) == [["Smith, Ann"], ["a|b"]]


@pytest.mark.parametrize(
    ("data_type", "stored"),
    [
        ("number", {"9.5": 9.5, "100": 100, "1e-05": 1e-05, "NA": None}),
        ("number", {"3": 3}),
        ("number", {"$1,200.50": 1200.5, "$3.00": 3}),
        ("boolean", {"TRUE": True, "false": False}),
        ("date", {"3/25/2024": MARCH, "4/3/2024": APRIL}),
    ],
)
def test_a_new_property_gets_the_type_that_all_its_cells_prove(books, data_type, stored):
    books.load(column(books, *stored))

    assert (books.types()["v"], values(books)) == (data_type, list(stored.values()))


@pytest.mark.parametrize(
    ("cells", "separator"),
    [
        (["1.9", "1.10"], ","),
        (["1e5", "2E10"], ","),
        (["007", "12"], ","),
        (["t", "f"], ","),
        (["612 345 678", "698 765 432"], ","),
        (["192.168.100.200", "172.217.169.110"], ";"),
        (["1,2", "3,4"], ","),
        (["1,2", "3,4"], "\t"),
        (["1.5", "2,5"], ";"),
        (["1,200", "3,500"], ","),
        (["1\n2", "3"], ","),
        (["0.123456789012345678901", "2.5"], ","),
        (["2004-05", "2005-06"], ","),
        (["03/04/2024", "05/06/2024"], ","),
        (["25/03/24", "26/03/24"], ","),
        (["$3.00", "£2.50"], ","),
    ],
)
def test_cells_that_only_resemble_a_type_stay_texts(books, cells, separator):
    books.load(column(books, *cells, separator=separator))

    assert values(books) == cells


def test_the_name_of_a_column_can_show_codes(books):
    books.load(books.file("a.csv", "zip,version\n80202,3.11\n"))

    assert books.types() == {"zip": "text", "version": "text"}


@pytest.mark.parametrize("form", ["csv", "xlsx"])
@pytest.mark.parametrize("cell", ["20240325_0001", "2024-03-25_01", "2024-03-25 10-12", "2024-03-25 10:00-12:00"])
def test_a_code_or_a_span_of_hours_that_starts_with_a_date_stays_a_text(books, form, cell):
    books.load(written([{"n": "a", "v": cell}], form, books.folder))

    assert values(books) == [cell]


def test_conversions_are_no_versions(books):
    books.load(books.file("a.csv", "Conversions,appVersion\n9.5,3.11\n"))

    assert books.types() == {"conversions": "number", "appVersion": "text"}


@pytest.mark.parametrize("sign", ["$", "$ NA"])
def test_a_currency_sign_without_a_number_keeps_a_new_column_a_text(books, sign):
    books.load(column(books, "$2.50", sign, "$3.00"))

    assert values(books) == ["$2.50", sign, "$3.00"]


def test_a_note_quotes_an_amount_with_its_currency_sign(books, caplog):
    books.load(written([{"v": 500}, {"v": "$1,000.00"}, {"v": 4}], "xlsx", books.folder))

    assert "line 3 has the text '$1,000.00'" in caplog.text


def test_a_late_cell_keeps_a_new_column_a_text(books):
    books.load(column(books, *["12"] * 1000, "007"))

    assert set(values(books)) == {"12", "007"}


@pytest.mark.parametrize(
    ("cells", "note"),
    [
        (["2", "<1", "3"], "line 3 has the text '<1'. If that means no value: null='<1'"),
        (["2", "(4)", "3"], "v is a text, because line 3 has the text '(4)'"),
        (["25/03/24"], "date_format='%d/%m/%y' for 2024-03-25"),
    ],
)
def test_a_note_names_the_cell_that_keeps_a_new_column_a_text(books, caplog, cells, note):
    books.load(column(books, *cells))

    assert note in caplog.text


@pytest.mark.parametrize(("other", "helps"), [("05/04/2023", True), ("next week", False)])
def test_a_note_asks_for_the_order_of_dates_only_if_that_helps(books, caplog, other, helps):
    books.load(column(books, "04/05/2023", other))

    assert ("date_order=" in caplog.text) == helps


@pytest.mark.parametrize(("first", "later", "lost"), [("80202", "02134", "zero of 02134"), ("$3", "£2", "the sign £")])
def test_a_later_file_loses_nothing_to_a_detected_number_unless_asked(books, first, later, lost):
    books.load(column(books, first))

    with pytest.raises(ValueError, match=f"{lost}.*detect_types=True$"):
        books.load(column(books, later))

    assert books.load(column(books, later), detect_types=True).stored == 1


def test_a_later_file_may_have_the_same_currency_or_none(books):
    books.load(column(books, "$3"))

    books.load(column(books, "$2", "4", "\u22125"))

    assert books.column("v") == [-5, 2, 3, 4]


def test_a_number_that_the_user_has_declared_takes_leading_zeros(books):
    books.client.schema.create_class({"class": "Book", "properties": [prop("v", "int", description="A code")]})

    books.load(column(books, "007"))

    assert values(books) == [7]


def test_a_later_file_may_have_fractions(books):
    books.load(column(books, "3"))

    books.load(column(books, "2.5"))

    assert books.column("v") == [2.5, 3]


def test_a_typed_class_that_the_server_lacks_keeps_digits_in_its_texts(books):
    books.client.batch.import_objects(books.file("a.csv", "name\n101\n"), Author)

    assert [author.name for author in books.client.data_object.iterate(Author)] == ["101"]


def test_a_class_that_the_key_may_not_read_gets_texts_under_their_old_names(books):
    def hide_schema(request, send):
        is_lookup = request.method == "GET" and "/schema" in request.target and is_hidden
        return answer(403, {"error": [{"message": "forbidden"}]}) if is_lookup else send(request)

    is_hidden = False
    with client_behind(hide_schema) as client:
        client.schema.create_class({"class": "Book", "properties": typed(nAME="text", qty="text")})
        is_hidden = True
        client.batch.import_objects(books.file("a.csv", "NAME,qty\nTea,12\n"), "Book")
        is_hidden = False

        assert [item["properties"] for item in client.data_object.iterate("Book")] == [{"nAME": "Tea", "qty": "12"}]


def test_only_the_import_that_creates_a_class_sends_more_requests_for_its_types(books):
    requests = []

    def count(request, send):
        requests.append(request)
        return send(request)

    def cost(class_name, **options):
        requests.clear()
        client.batch.import_objects(books.file("a.csv", "name,price\nTea,9.5\n"), class_name, **options)
        return len(requests)

    with client_behind(count) as client:
        cost("WarmUp")
        assert cost("Typed") <= cost("Texts", detect_types=False) + 5
        assert cost("Typed") == cost("Texts", detect_types=False)
