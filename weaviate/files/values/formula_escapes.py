"""Escapes the texts of a CSV export that a spreadsheet would run as formulas, and restores them in an import.

A row names its escaped columns in the column `_additional`, so that other apostrophes are never removed. Where the
list separator is a semicolon, a spreadsheet starts a cell after each one and each line end, so those are escaped too.
"""

from __future__ import annotations

import re
from contextlib import suppress
from typing import TYPE_CHECKING

import orjson

if TYPE_CHECKING:
    from collections.abc import Sequence

_FORMULA = re.compile(r"""^[-=+@\t\r]|[;\r\n]"*[-=+@]""")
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


def restore_row(names: Sequence[str], cells: list[str], mark: str) -> None:
    """Remove the apostrophes that `escape_row` has added, in place, as far as they are still there."""
    with suppress(ValueError, TypeError, LookupError):  # other programs have other values in this column
        escaped = orjson.loads(mark)["escaped"]
        for place, name in enumerate(names):
            if name in escaped:
                cells[place] = _ESCAPED.sub("", cells[place])
