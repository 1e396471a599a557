"""A CSV file with many rows is converted by column, and gives what each of its rows gives alone."""

import csv
import io

import pytest

COLUMNS = {
    "int": (["12", "-7", "007", ""], ["5.0", "NA", " 3", "1_000", "1\n2", "9007199254740993", "\u0663", "x"]),
    "number": (["1.5", "-20", "0.25", ""], ["1e3", "nan", "inf", "1.5\n", "$3.50", "1,200.5", "x"]),
    "boolean": (["true", "FALSE", "y", ""], [" no ", "NULL", "x"]),
    "date": (["2024-02-29", "1999-12-31", ""], ["2023-02-29", "2024-03-25 10:00:00", "2024-W01-1", "-", "x"]),
}
CASES = [(kind, usual, odd, {}) for kind, (usual, odds) in COLUMNS.items() for odd in [usual[0], *odds]]
CASES += [("number", ["1,5", "-20", ""], odd, {"decimal": ","}) for odd in ["0,25", "1.200", "1.5", "1,2,3"]]
CASES += [("date", ["2024-03-25 10:00:00"], odd, {}) for odd in ["2024-03-25T23:59:59", "2024-03-25 25:00:00"]]
CASES += [("date", ["2024-03-04"], "2024-05-06", {"date_format": "%Y-%d-%m"})]


def outcome(books, kind, path, **options):
    books.client.schema.delete_all()
    books.create(name="text", v=kind)
    failed = [(item.line, item.reason) for item in books.load(path, **options).failed]
    return {item["properties"]["name"]: item["properties"].get("v") for item in books.objects().values()}, failed


@pytest.mark.parametrize(("kind", "usual", "odd", "options"), CASES, ids=repr)
def test_a_cell_is_read_among_many_as_it_is_alone(books, kind, usual, odd, options):
    text = io.StringIO()
    cells = [*usual * 12, odd]
    csv.writer(text).writerows([("name", "v"), *((f"row {number}", cell) for number, cell in enumerate(cells))])
    path = books.file("a.csv", text.getvalue())

    by_column = outcome(books, kind, path, **options)

    # With a function, an import reads one row at a time.
    assert by_column == outcome(books, kind, path, vector=lambda _: [0.5, 1.5], **options)
    assert len(by_column[0]) >= len(cells) - 1


def test_a_stray_quote_in_the_header_loses_no_row(books):
    result = books.load(books.file("a.csv", '"name" x,v\nTides,a\nWaves,b\n'))

    assert (result.stored, [item.line for item in result.failed]) == (2, [1])
