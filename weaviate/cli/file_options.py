"""The options of `weaviate import` that say how a file is read. Every command loads this module, but no import code."""

from __future__ import annotations

import argparse
from typing import TYPE_CHECKING

from weaviate.cli.connection_options import UsageError

if TYPE_CHECKING:
    from weaviate.files.sources import FileOptions


def add_file_options(parser: argparse.ArgumentParser) -> None:
    """Add the options that control how the file is parsed, such as its encoding, separator and column names."""
    group = parser.add_argument_group("how to read the file")
    group.add_argument(
        "--rename",
        metavar="OLD=NEW",
        action="append",
        default=[],
        help="store the column or nested value OLD as the property NEW, or drop it with OLD=; can be repeated",
    )
    group.add_argument(
        "--detect-types",
        action=argparse.BooleanOptionalAction,
        help="in new columns of a CSV file, also find integers and lists, or keep all cells as texts; "
        "default: the numbers, booleans and dates that all cells prove",
    )
    group.add_argument(
        "--columns",
        metavar="NAMES",
        help="store only these columns or nested values, such as title,payload.city; "
        "for a file without a header, the names of its columns",
    )
    group.add_argument("--encoding", metavar="NAME", help="encoding of a text, such as cp1252; default: UTF-8")
    group.add_argument("--separator", metavar="CHARACTER", help="what is between the cells of a CSV file")
    group.add_argument("--decimal", metavar="MARK", help="the decimal mark of numbers that are written as text: . or ,")
    group.add_argument("--null", metavar="TEXT", help="a text that stands for no value, such as NULL")
    group.add_argument(
        "--skip-lines", metavar="NUMBER", type=int, help="the number of lines before the names of the columns"
    )
    group.add_argument(
        "--skip-footer", metavar="NUMBER", type=int, help="the number of rows below the table, such as a total"
    )
    group.add_argument("--date-order", choices=["dmy", "mdy"], help="the order of day and month in 03/04/2024")
    group.add_argument(
        "--date-format",
        metavar="FORMAT",
        help="the form of other dates, as for strptime, such as %%d/%%m/%%y or %%Y-%%m",
    )
    group.add_argument("--list-separator", metavar="TEXT", help="what is between the items of a list in a cell")
    group.add_argument(
        "--quoting", action=argparse.BooleanOptionalAction, help="quotes in a CSV file enclose cells, or are characters"
    )
    group.add_argument("--sheet", metavar="NAME", help="the name or number of an Excel sheet, if several have values")
    group.add_argument("--rows-key", metavar="KEY", help="the key under which a JSON file has its rows, such as data")
    group.add_argument(
        "--schema", metavar="FILE", help="the definition for a missing class; default: the one that came with an export"
    )


def file_options(args: argparse.Namespace) -> FileOptions:
    """Convert the command-line options to the file options of `client.batch.import_objects`.

    Raises `UsageError` for a missing file, an unsupported file extension, or a malformed `--rename`.
    """
    from weaviate.files.import_report import FileError
    from weaviate.files.sources.any_source import file_kind

    try:
        file_kind(args.file)
    except (FileError, FileNotFoundError) as error:
        raise UsageError(str(error)) from None
    pairs: list[tuple[str, str, str]] = [text.rpartition("=") for text in args.rename]
    if wrong := [new for _, equals, new in pairs if not equals]:
        raise UsageError(f"--rename must have the form OLD=NEW, {wrong[0]!r} was given")
    separator = {"tab": "\t", r"\t": "\t"}.get(args.separator, args.separator)
    return {
        "rename": {old: new or None for old, _, new in pairs},
        "columns": None if args.columns is None else args.columns.split(","),
        "detect_types": args.detect_types,
        "encoding": args.encoding,
        "separator": separator,
        "decimal": args.decimal,
        "null": args.null,
        "skip_lines": args.skip_lines,
        "skip_footer": args.skip_footer,
        "date_order": args.date_order,
        "date_format": args.date_format,
        "list_separator": args.list_separator,
        "quoting": args.quoting,
        "sheet": args.sheet,
        "rows_key": args.rows_key,
        "schema": args.schema,
    }
