"""A header may repeat a name, as the exports of ticket systems do."""

import csv

import openpyxl
import pandas as pd
import pyarrow as pa
import pytest

from tests.unit.files.inputs import IDS, update

TICKETS = [["Summary", "Comment", "Comment", "Comment"], ["Login fails", "Seen", "Needs a log", "Added"]]


@pytest.fixture(params=["csv", "xlsx", "pandas", "arrow"])
def table(request, tmp_path):
    """Return a function that makes a source from a header and rows."""

    def make(lines):
        header, *rows = lines
        path = tmp_path / f"tickets.{request.param}"
        if request.param == "pandas":
            return pd.DataFrame(rows, columns=header)
        if request.param == "arrow":
            return pa.table([list(cells) for cells in zip(*rows, strict=True)], names=header)
        if request.param == "csv":
            with path.open("w", newline="") as file:
                csv.writer(file).writerows(lines)
        else:
            book = openpyxl.Workbook()
            for cells in lines:
                book.active.append(cells)
            book.save(path)
        return path

    return make


def stored(books):
    return [item["properties"] for item in books.objects().values()]


def test_the_repeats_are_numbered_with_one_note(books, table, caplog):
    books.load(table(TICKETS))

    assert stored(books) == [
        {"summary": "Login fails", "comment": "Seen", "comment_2": "Needs a log", "comment_3": "Added"}
    ]
    assert caplog.text.count("are numbered: Comment_2 to Comment_3") == 1


def test_a_number_that_another_column_has_is_skipped(books, table):
    books.load(table([["Note", "Note", "note_2"], ["a", "b", "c"]]))

    assert stored(books) == [{"note": "a", "note_3": "b", "note_2": "c"}]


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ({"columns": ["Summary"]}, {"summary": "Login fails"}),
        ({"columns": ["Comment", "Comment_3"]}, {"comment": "Seen", "comment_3": "Added"}),
        (
            {"rename": {"Comment": None, "Comment_2": None, "Comment_3": "last"}},
            {"summary": "Login fails", "last": "Added"},
        ),
    ],
)
def test_options_choose_among_the_columns(books, table, options, expected):
    books.load(table(TICKETS), **options)

    assert stored(books) == [expected]


def test_an_update_reads_the_same_names(books, table):
    books.load(table([["id", "Note", "Note"], [IDS[0], "a", "b"]]))

    update(books, table([["id", "Note", "Note"], [IDS[0], "c", "d"]]))

    assert stored(books) == [{"note": "c", "note_2": "d"}]


def test_a_repeat_can_be_renamed_by_its_position(books, caplog):
    books.load(books.file("a.csv", "title,title\nWaves,Salt\n"), rename={"column 2": "title2"})

    assert stored(books) == [{"title": "Waves", "title2": "Salt"}]
    assert "numbered" not in caplog.text


def test_a_repeat_keeps_its_name_if_the_first_column_is_renamed_by_its_position(books):
    books.load(books.file("a.csv", "title,title\nWaves,Salt\n"), rename={"column 1": "series"})

    assert stored(books) == [{"series": "Waves", "title": "Salt"}]


def test_a_repeat_that_is_renamed_by_its_position_is_no_sign_of_a_row_of_values(books):
    books.load(books.file("a.csv", "title,title\ntitle,Salt\n"), rename={"column 2": "series"})

    assert stored(books) == [{"title": "title", "series": "Salt"}]


@pytest.mark.parametrize("text", ["Waves,yes,yes\nSalt,no,yes\n", "Waves,4,4\nSalt,5,6\n"])
def test_a_row_with_repeated_values_is_no_header(books, text):
    file = books.file("a.csv", text)

    with pytest.raises(ValueError, match="looks like a row of values"):
        books.load(file)

    assert books.load(file, columns=["title", "old", "new"]).stored == 2


def test_the_names_for_a_file_without_a_header_hold_for_a_first_row_with_repeats(books):
    books.load(books.file("a.csv", "Waves,Bonn,Bonn\nSalt,Kiel,Ulm\n"), columns=["title", "start", "end"])

    assert books.column("end") == ["Bonn", "Ulm"]


def test_a_header_that_looks_like_values_is_taken_if_the_user_says_so(books):
    books.load(books.file("a.csv", "Tag,Tag\nTag,sea\n"), skip_lines=0)

    assert stored(books) == [{"tag": "Tag", "tag_2": "sea"}]
