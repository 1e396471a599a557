"""Escapes the texts of a CSV export that a spreadsheet would run as formulas, and restores them in an import.

A row names its escaped columns in the column `_additional`, so that other apostrophes are never removed. Where the
list separator is a semicolon, a spreadsheet starts a cell after each one and each line end, so those are escaped too.

This is format 2 of exports, and stored files depend on these patterns. Format 1 has no marks.
"""

import re
from collections.abc import Sequence
from typing import cast

import orjson

from weaviate._core.definitions import ABOUT
from weaviate.types import is_list, is_mapping, is_object

_FORMULA = re.compile(r"""^[-=+@\t\r]|[;\r\n]"*[-=+@]""")
# In an escaped cell, the text's own apostrophes before a sign get one more, so that the escape can be undone.
_TO_ESCAPE = re.compile(r"""^(?='*[-=+@\t\r])|(?<=[;\r\n])(?=['"]*[-=+@])""")
_ESCAPED = re.compile(r"""^'(?='*[-=+@\t\r])|(?<=[;\r\n])'(?=['"]*[-=+@])""")


def escape_row(names: Sequence[str], values: Sequence[object], cells: list[str]) -> str:
    """Escape the `cells` that `values` were formatted as, in place. Return the row's mark, or "" if none is needed."""
    escaped: list[str] = []
    for place, cell in enumerate(cells):
        if not isinstance(values[place], int | float) and _FORMULA.search(cell):
            cells[place] = _TO_ESCAPE.sub("'", cell)
            escaped.append(names[place])
    return orjson.dumps({"escaped": escaped}).decode() if escaped else ""


def restore_cells(names: Sequence[str], cells: list[str], mark: str) -> None:
    """Remove the apostrophes that `escape_row` has added, in place, as far as they are still there."""
    escaped = _escaped_columns(mark)
    for place, name in enumerate(names):
        if name in escaped and "'" in cells[place]:
            cells[place] = _ESCAPED.sub("", cells[place])


def restored[T](item: T) -> T:
    """Return a row of an export that a program has loaded as a dict, without its escapes. Other items are unchanged.

    The new row has no mark, so it is never restored twice.
    """
    row: object = item
    if not is_mapping(row) or not (escaped := _escaped_columns(row.get(ABOUT))):
        return item
    texts = {name: _ESCAPED.sub("", text) for name, text in row.items() if name in escaped and isinstance(text, str)}
    return cast("T", {**row, **texts, ABOUT: None})


def _escaped_columns(mark: object) -> Sequence[object]:
    """Return the names in a row's mark. Other programs have other values in `_additional`, which name no column."""
    if isinstance(mark, str) and '"escaped"' in mark:
        try:
            mark = orjson.loads(mark)
        except ValueError:
            return ()
    names = mark.get("escaped") if is_object(mark) else None
    return names if is_list(names) else ()
