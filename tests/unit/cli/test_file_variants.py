"""One table, saved in many ways, gives the same objects in a new and a typed class, in Python and by the command.

A variant either needs no option, or is refused before its first write with the option that then gives those objects.
"""

import csv
import io
import json
import subprocess
import sys
from datetime import date
from pathlib import Path
from typing import NamedTuple

import openpyxl
import pytest

import weaviate
from tests.support.definitions import typed

TYPES = {"name": "text", "qty": "int", "price": "number", "fresh": "boolean", "delivered": "date"}
HEADER = list(TYPES)
ROWS = [
    ["Café, ground", 1200, 1234.5, True, date(2024, 3, 25)],
    ["Rice", 35, -2.25, False, date(2024, 4, 3)],
    ["Salt", 800, 0.5, True, date(2023, 11, 5)],
]
TOTAL = ["Total", 2035, 1232.75, None, None]
OBJECTS = [dict(zip(HEADER, [*row[:-1], f"{row[-1]}T00:00:00Z"], strict=True)) for row in ROWS]


class Variant(NamedTuple):
    """A file, and the option that its refusal names. With `typed_needs_it` False, only a new class needs that."""

    name: str
    content: bytes
    option: tuple[str, object] | None = None
    typed_needs_it: bool = True


def spelled(**forms):
    """Return the rows, with a function or a format for the values of some columns."""
    functions = [form.format if isinstance(form, str) else form for form in (forms.get(name, str) for name in HEADER)]
    return [[write(value) for write, value in zip(functions, row, strict=True)] for row in ROWS]


def german(number):
    return f"{number:,}".translate(str.maketrans(",.", ".,"))


def accounting(number):
    return f" ${number:,.2f} " if number >= 0 else f" $({-number:,.2f})"


def text(rows=(HEADER, *ROWS), encoding="utf-8", **dialect):
    file = io.StringIO()
    csv.writer(file, **dialect).writerows(rows)
    return file.getvalue().encode(encoding)


def table(rows, *option, typed_needs_it=True, **dialect):
    return Variant("a.csv", text(rows, **dialect), option or None, typed_needs_it)


def workbook(*option, **sheets):
    book = openpyxl.Workbook()
    book.remove(book.active)
    for title, rows in sheets.items():
        sheet = book.create_sheet(title)
        for row in rows:
            sheet.append(row)
    file = io.BytesIO()
    book.save(file)
    return Variant("a.xlsx", file.getvalue(), option or None)


def document(value, *option, encoding="utf-8", **style):
    return Variant("a.json", json.dumps(value, ensure_ascii=False, **style).encode(encoding), option or None)


CLEAN = [HEADER, *ROWS]
VARIANTS = {
    "clean": table(CLEAN),
    "Unix line ends": table(CLEAN, lineterminator="\n"),
    "all quoted": table(CLEAN, quoting=csv.QUOTE_ALL),
    "semicolons": table(CLEAN, delimiter=";"),
    "bars": table(CLEAN, delimiter="|"),
    "Excel's UTF-8": table(CLEAN, encoding="utf-8-sig"),
    "Excel's Unicode text": table(CLEAN, encoding="utf-16", delimiter="\t"),
    "Windows-1252": table(CLEAN, "encoding", "cp1252", encoding="cp1252"),
    "a line for the separator": Variant("a.csv", b"sep=;\r\n" + text(delimiter=";")),
    "a header in capitals": table([[name.upper() for name in HEADER], *ROWS]),
    "a header with spaces": table([[f"{name.title()} " for name in HEADER], *ROWS]),
    "a title": table([["Stock list", *[""] * 4], [""] * 5, *CLEAN]),
    "labels above": table([["Report", "Stock"], ["Shop", "Main"], *CLEAN], "skip_lines", 2, typed_needs_it=False),
    "a wide title": table(
        [["Stock", "Main shop", "March", "Ann", "draft"], *CLEAN], "skip_lines", 1, typed_needs_it=False
    ),
    "empty rows and columns": table([[*row, ""] for row in [HEADER, ROWS[0], [""] * 5, *ROWS[1:], [""] * 5]]),
    "two joined files": Variant("a.csv", text(CLEAN[:2], "utf-8-sig") + text([HEADER, *ROWS[1:]], "utf-8-sig")),
    "a total": table([*CLEAN, TOTAL], "skip_footer", 1),
    "sums without a label": table([*CLEAN, [None, *TOTAL[1:]]], "skip_footer", 1),
    "a total and a note": table([*CLEAN, TOTAL, [""] * 5, ["Source: our count", *[""] * 4]], "skip_footer", 2),
    "German": table([HEADER, *spelled(qty=german, price=german, delivered="{:%d.%m.%Y}")], delimiter=";"),
    "euros": table([HEADER, *spelled(price=lambda price: f"{german(price)} €")], delimiter=";"),
    "American": table([HEADER, *spelled(qty="{:,}", price=accounting, delivered="{:%m/%d/%Y}")]),
    "British": table([HEADER, *spelled(price="£{}", delivered="{:%d/%m/%Y}")]),
    "a minus sign": table([HEADER, *spelled(price=lambda price: str(price).replace("-", "\u2212"))]),
    "names of days": table([HEADER, *spelled(delivered="{:%A, %B %d, %Y}")]),
    "booleans in capitals": table([HEADER, *spelled(fresh=lambda fresh: str(fresh).upper())]),
    "Excel": workbook(Stock=CLEAN),
    "Excel with a title": workbook(Stock=[["Stock list"], [], *CLEAN]),
    "Excel with a margin": workbook(Stock=[[], *([None, *row] for row in CLEAN)]),
    "Excel with a total": workbook("skip_footer", 1, Stock=[*CLEAN, TOTAL]),
    "Excel with an empty sheet": workbook(Sheet1=[], Stock=CLEAN),
    "Excel with a cover": workbook("sheet", "Stock", About=[["Counted each month"]], Stock=CLEAN),
    "Excel with dates as texts": workbook(Stock=[HEADER, *([*row[:-1], f"{row[-1]:%d/%m/%Y}"] for row in ROWS)]),
    "JSON": document(OBJECTS),
    "JSON of PowerShell": document(OBJECTS, encoding="utf-16", indent=4),
    "JSON with keys in capitals": document([{name.upper(): row[name] for name in row} for row in OBJECTS]),
    "JSON in Windows-1252": document(OBJECTS, "encoding", "cp1252", encoding="cp1252"),
    "JSON of an API": document({"kind": "stockList", "items": OBJECTS}, "rows_key", "items"),
    "JSON lines": Variant("a.jsonl", "".join(f"{json.dumps(row)}\r\n" for row in OBJECTS).encode("utf-8-sig")),
}


@pytest.fixture(autouse=True)
def in_own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def stored():
    with weaviate.Client(path="library.db") as client:
        found = client.data_object.iterate("Stock") if client.schema.exists("Stock") else ()
        return sorted((item["properties"] for item in found), key=lambda row: row["name"])


def flag(name):
    return "--" + name.replace("_", "-")


@pytest.fixture(params=["Python", "command"])
def load(request, command):
    """Import a file, and return the message of its refusal, or None."""

    def in_python(path, *option):
        with weaviate.Client(path="library.db") as client:
            try:
                client.batch.import_objects(path, "Stock", **dict([option] if option else []))
            except ValueError as error:
                return str(error)
        return None

    def by_command(path, *option):
        flags = [flag(option[0]), option[1]] if option else []
        done = command("import", path, "--class", "Stock", "--url", "library.db", *flags)
        return done.err if done.status else None

    return in_python if request.param == "Python" else by_command


@pytest.mark.parametrize("is_typed", [False, True], ids=["new", "typed"])
@pytest.mark.parametrize("variant", VARIANTS.values(), ids=VARIANTS)
def test_a_variant_gives_the_objects_of_the_clean_file(load, variant, is_typed):
    Path(variant.name).write_bytes(variant.content)
    if is_typed:
        with weaviate.Client(path="library.db") as client:
            client.schema.create_class({"class": "Stock", "properties": typed(**TYPES)})

    refusal = load(variant.name)
    if variant.option and (variant.typed_needs_it or not is_typed):
        name, value = variant.option
        assert f"{name}={value!r}" in refusal or f"{flag(name)} {value}" in refusal
        assert stored() == []
        refusal = load(variant.name, name, value)

    assert (refusal, stored()) == (None, OBJECTS)


def test_the_command_takes_a_date_format_and_a_list_separator(command):
    with weaviate.Client(path="library.db") as client:
        client.schema.create_class({"class": "Stock", "properties": typed(name="text", day="date", tags="text[]")})
    Path("a.csv").write_text("name,day,tags\nTea,25/03/24,green; loose\n")

    command("import", "a.csv", "--class=Stock", "--url=library.db", "--date-format=%d/%m/%y", "--list-separator=;")

    assert stored() == [{"name": "Tea", "day": "2024-03-25T00:00:00Z", "tags": ["green", "loose"]}]


def piped(content, *flags):
    arguments = [sys.executable, "-m", "weaviate", "import", "-", "--class=Stock", "--url=library.db", *flags]
    return subprocess.run(arguments, input=content.encode(), capture_output=True, check=False)


@pytest.mark.tools
@pytest.mark.each_commit
@pytest.mark.parametrize(("count", "indent"), [(1, None), (400, 2)], ids=["one line", "beyond the surveyed lines"])
def test_wrapped_json_is_refused_on_standard_input_too(count, indent):
    content = json.dumps({"kind": "stockList", "items": OBJECTS * count}, indent=indent) + "\n"

    refused = piped(content)
    assert (refused.returncode, refused.stderr.strip().endswith(b"--rows-key items"), stored()) == (1, True, [])

    assert piped(content, "--rows-key=items").returncode == 0
    assert len(stored()) == 3 * count


@pytest.mark.tools
def test_lines_on_standard_input_may_have_lists_of_objects():
    done = piped("".join(json.dumps({**row, "shops": [{"city": "York"}]}) + "\n" for row in OBJECTS))

    assert (done.returncode, len(stored())) == (0, 3)


@pytest.mark.tools
def test_the_first_dates_of_a_pipe_do_not_decide_an_order_that_they_do_not_show():
    with weaviate.Client(path="library.db") as client:
        client.schema.create_class({"class": "Stock", "properties": typed(name="text", day="date")})
    long_name = "a" * 100

    done = piped("name,day\n" + f"{long_name},2024-03-25\n" * 2000 + "late,03/04/2024\n")

    assert b"--date-order" in done.stderr
    assert {row["name"] for row in stored()} == {long_name}
