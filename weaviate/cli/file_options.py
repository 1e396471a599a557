"""The options of `weaviate import` that say how a file is read."""

from __future__ import annotations

import argparse
from typing import TYPE_CHECKING

from weaviate.cli.connection_options import UsageError

if TYPE_CHECKING:
    from weaviate.files.records import FileOptions


def add_file_options(parser: argparse.ArgumentParser) -> None:
    """Add the options for files that don't say everything themselves."""
    group = parser.add_argument_group("how to read the file")
    group.add_argument(
        "--rename",
        metavar="OLD=NEW",
        action="append",
        default=[],
        help="store the column OLD as the property NEW; can be repeated",
    )
    group.add_argument(
        "--detect-types",
        action="store_true",
        help="find numbers, dates, booleans and lists in the columns of a CSV file that are no properties yet",
    )
    group.add_argument(
        "--columns", metavar="NAMES", help="the names of the columns, such as title,price, if the file has none"
    )
    group.add_argument("--encoding", metavar="NAME", help="encoding of a text, such as cp1252; default: UTF-8")
    group.add_argument("--separator", metavar="CHARACTER", help="what is between the cells of a CSV file")
    group.add_argument("--decimal", metavar="MARK", help="the decimal mark of a CSV file: . or ,")
    group.add_argument("--null", metavar="TEXT", help="a text that stands for no value, such as NULL")
    group.add_argument(
        "--skip-lines", metavar="NUMBER", type=int, help="the number of lines before the names of the columns"
    )
    group.add_argument("--date-order", choices=["dmy", "mdy"], help="the order of day and month in 03/04/2024")
    group.add_argument(
        "--quoting", action=argparse.BooleanOptionalAction, help="quotes in a CSV file enclose cells, or are characters"
    )
    group.add_argument("--sheet", metavar="NAME", help="the name or number of an Excel sheet; default: the first")
    group.add_argument("--rows-key", metavar="KEY", help="the key under which a JSON file has its rows, such as data")
    group.add_argument(
        "--schema", metavar="FILE", help="the definition for a missing class; default: the one that came with an export"
    )


def file_options(args: argparse.Namespace) -> FileOptions:
    """Return the options as `client.batch.import_objects` takes them, and check that the file exists."""
    from weaviate.files.notes import FileError
    from weaviate.files.records import file_kind

    try:
        file_kind(args.file)
    except (FileError, FileNotFoundError) as error:
        raise UsageError(str(error)) from None
    pairs: list[tuple[str, str, str]] = [text.rpartition("=") for text in args.rename]
    if wrong := [new for _, equals, new in pairs if not equals]:
        raise UsageError(f"--rename must have the form OLD=NEW, {wrong[0]!r} was given")
    separator = {"tab": "\t", r"\t": "\t"}.get(args.separator, args.separator)
    return {
        "rename": {old: new for old, _, new in pairs},
        "columns": None if args.columns is None else args.columns.split(","),
        "detect_types": args.detect_types,
        "encoding": args.encoding,
        "separator": separator,
        "decimal": args.decimal,
        "null": args.null,
        "skip_lines": args.skip_lines,
        "date_order": args.date_order,
        "quoting": args.quoting,
        "sheet": args.sheet,
        "rows_key": args.rows_key,
        "schema": args.schema,
    }
