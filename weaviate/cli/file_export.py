"""Write the objects of a class to Parquet, JSON lines, CSV and Excel files."""

from __future__ import annotations

import csv
import io
import re
import sys
from codecs import BOM_UTF8
from contextlib import ExitStack
from functools import partial
from importlib import import_module
from pathlib import Path
from types import NoneType
from typing import IO, TYPE_CHECKING, Any, TypeAlias

import orjson

from weaviate.cli.connection_options import UsageError
from weaviate.cli.object_rows import new_object, row_of
from weaviate.imports import optional_package

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence

    from weaviate.data.export import Export
    from weaviate.types import JsonObject

_Writer: TypeAlias = "Callable[[IO[bytes], Export[JsonObject], Sequence[str], Callable[[int], None]], None]"

STANDARD_OUTPUT = "-"

_LONGEST_NUMBER = 10**15
"""Excel rounds longer numbers."""

_LONGEST_CELL = 32767
_CONTROLS = re.compile(r"[\x00-\x08\x0b\x0c\x0e-\x1f]")
_FORMULA_STARTS = ("=", "+", "-", "@", "\t", "\r")


def file_format(place: str) -> str:
    """Return "parquet", "jsonl", "csv" or "xlsx" by the ending of a file. `-` has JSON lines."""
    if place == STANDARD_OUTPUT:
        return "jsonl"
    ending = Path(place).suffix.lower().removeprefix(".").replace("ndjson", "jsonl")
    if ending not in {"csv", "jsonl", "parquet", "xlsx"}:
        raise UsageError(f"{place} must end in .parquet, .jsonl, .csv or .xlsx, or be - for JSON lines")
    return ending


def write_rows(
    place: str,
    export: Export[JsonObject],
    columns: Sequence[str],
    advance: Callable[[int], None],
    *,
    for_spreadsheets: bool = False,
) -> None:
    """Write all objects of an export. A file appears when it is complete.

    `for_spreadsheets`: write a CSV file that Excel opens with the right letters, and without formulas.
    """
    write_csv: _Writer = partial(_write_csv, for_spreadsheets=for_spreadsheets)
    writers: dict[str, _Writer] = {
        "csv": write_csv,
        "jsonl": _write_json_lines,
        "parquet": _write_parquet,
        "xlsx": _write_sheet,
    }
    write = writers[file_format(place)]
    if place == STANDARD_OUTPUT:
        write(sys.stdout.buffer, export, columns, advance)
        sys.stdout.buffer.flush()
        return
    part = Path(f"{place}.part")
    try:
        with part.open("wb") as file:
            write(file, export, columns, advance)
        part.replace(place)
    finally:
        part.unlink(missing_ok=True)


def _write_json_lines(
    file: IO[bytes], export: Export[JsonObject], _: Sequence[str], advance: Callable[[int], None]
) -> None:
    for batch in export:
        file.writelines(orjson.dumps(row_of(new_object(item, None))) + b"\n" for item in batch.to_dicts())
        advance(len(batch))


def _write_csv(
    file: IO[bytes],
    export: Export[JsonObject],
    columns: Sequence[str],
    advance: Callable[[int], None],
    *,
    for_spreadsheets: bool,
) -> None:
    cell_of = _spreadsheet_cell if for_spreadsheets else _cell
    lines = io.StringIO(newline="")
    writer = csv.writer(lines)
    writer.writerow(columns)
    if for_spreadsheets:
        file.write(BOM_UTF8)
    for batch in export:
        rows = (row_of(new_object(item, None)) for item in batch.to_dicts())
        writer.writerows([cell_of(row.get(name)) for name in columns] for row in rows)
        file.write(lines.getvalue().encode())
        lines.seek(0)
        lines.truncate()
        advance(len(batch))
    file.write(lines.getvalue().encode())


def _cell(value: Any) -> str:
    return value or "" if value is None or isinstance(value, str) else orjson.dumps(value).decode()


def _spreadsheet_cell(value: Any) -> str:
    """Return a cell with an apostrophe before texts that a spreadsheet would compute."""
    return f"'{value}" if isinstance(value, str) and value.startswith(_FORMULA_STARTS) else _cell(value)


def _write_sheet(
    file: IO[bytes], export: Export[JsonObject], columns: Sequence[str], advance: Callable[[int], None]
) -> None:
    """Write an Excel file. Its texts are never formulas."""
    packages: Any = optional_package("openpyxl")
    cells: Any = import_module("openpyxl.cell")
    book = packages.Workbook(write_only=True)
    sheet = book.create_sheet("Objects")

    def cell_of(value: Any) -> Any:
        if isinstance(value, (bool, float, NoneType)) or (isinstance(value, int) and abs(value) < _LONGEST_NUMBER):
            return value
        text = _CONTROLS.sub("", _cell(value))
        if len(text) > _LONGEST_CELL:
            raise ValueError(f"a cell of an Excel file has at most {_LONGEST_CELL} characters: export a .csv file")
        cell = cells.WriteOnlyCell(sheet, text)
        cell.data_type = "s"
        return cell

    sheet.append(list(columns))
    for batch in export:
        for item in batch.to_dicts():
            row = row_of(new_object(item, None))
            sheet.append([cell_of(row.get(name)) for name in columns])
        advance(len(batch))
    book.save(file)


def _write_parquet(
    file: IO[bytes], export: Export[JsonObject], _: Sequence[str], advance: Callable[[int], None]
) -> None:
    optional_package("pyarrow")
    parquet: Any = import_module("pyarrow.parquet")
    writer: Any = None
    with ExitStack() as stack:
        for batch in export:
            table: Any = batch.to_arrow()
            writer = writer or stack.enter_context(parquet.ParquetWriter(file, table.schema, compression="zstd"))
            writer.write_table(table.cast(writer.schema))
            advance(len(batch))
        if writer is None:
            parquet.write_table(export.to_arrow(), file)
