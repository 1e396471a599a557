"""Decides how each column spells its values: the decimal mark, the currency, dates, and the separator of lists.

A format holds for a whole column. If the cells fit two formats, a new column stays a text, and a column for an existing
property stops the import before its first write.
"""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from weaviate.files.import_report import FileError
from weaviate.files.values.conversions import Notation, shortened
from weaviate.files.values.date_formats import DateShape, order_of_format, short_year_advice

if TYPE_CHECKING:
    from collections.abc import Collection, Sequence

    from weaviate.files.plan.decimal_marks import DecimalMarks
    from weaviate.files.sources import FileOptions
    from weaviate.files.sources.base_source import Source
    from weaviate.files.values.cell_survey import CellSurvey
    from weaviate.types import JsonObject

DETECTED = "Numbers, detected in a file. "
"""The start of the description of a property whose column has proved numbers. The currency sign follows, if any."""

_WITH_POINTS = frozenset(
    {DateShape.DAY_FIRST_WITH_POINTS, DateShape.MONTH_FIRST_WITH_POINTS, DateShape.OPEN_WITH_POINTS}
)
_PROOFS = {DateShape.DAY_FIRST: "dmy", DateShape.MONTH_FIRST: "mdy"}
_WITH_SLASHES = frozenset({*_PROOFS, DateShape.OPEN, DateShape.SAME})


class ColumnFormats:
    """The formats of the columns of an import or an update. The user's options come first, and then the cells."""

    def __init__(self, source: Source, options: FileOptions, decimals: DecimalMarks) -> None:
        self._source = source
        self._options = options
        self._date_format = options.get("date_format")
        self._date_order = options.get("date_order") or order_of_format(self._date_format)
        self._notations: dict[str, Notation] = {}
        self._decimals = decimals

    def decide(self, columns: Sequence[CellSurvey]) -> None:
        """Choose the formats of the surveyed columns. Raises `FileError` if one can be read in two ways."""
        self._decimals.decide(columns)
        if not self._source.has_cells:
            return
        dates = [column for column in columns if column.is_date]
        orders_of_file = {order for column in dates for order in _proven_orders(column)}
        separator = self._options.get("list_separator")
        for column in columns:
            self._notations[column.name] = Notation(
                partial(self._decimals.reader, column.name),
                date_order=self._date_order or self._order_of(column, orders_of_file),
                date_format=self._date_format,
                currency=_currency(column),
                list_separator=_list_separator(column) if separator is None else separator,
            )

    def notation(self, name: str) -> Notation:
        """Return the format in which the strings of a column are read."""
        if name in self._notations:
            return self._notations[name]
        return Notation(partial(self._decimals.reader, name), self._date_order, self._date_format)

    def proven_definition(self, column: CellSurvey | None) -> JsonObject | None:
        """Return the definition of a new property if all its cells prove numbers, booleans or dates."""
        if column is None or not column.needs_proof:
            return None
        data_type = column.data_type(self._decimals.of(column.name))
        if data_type in {"int", "number"}:  # a later file may have fractions
            return {"dataType": ["number"], "description": DETECTED + (_currency(column) or "")}
        return None if data_type == "text" else {"dataType": [data_type]}

    def check(self, column: CellSurvey, definition: JsonObject) -> None:
        """Raise `FileError` if a file's column needs an option to fill the existing property `definition`."""
        if self._options.get("null") is None:
            _refuse_placeholder(column)
        if column.date_shapes.keys() == {DateShape.SHORT_YEAR}:
            line, cell = column.date_shapes[DateShape.SHORT_YEAR]
            raise FileError(f"{column.name} is {cell} in line {line}. Give {short_year_advice(cell)}")
        if not self._options.get("detect_types"):
            _refuse_losses(column, definition)

    def _order_of(self, column: CellSurvey, orders_of_file: Collection[str]) -> str | None:
        """Return the order of day and month in a column, or None if it has no such dates, or their order is open."""
        shapes = column.date_shapes.keys()
        if not column.is_date or shapes.isdisjoint(_WITH_POINTS | _WITH_SLASHES):
            return None
        has_points = not shapes.isdisjoint(_WITH_POINTS)
        if has_points:
            orders = _orders_with_points(column)
            if orders == {"dmy"} and not shapes.isdisjoint(_WITH_SLASHES):  # these may come from another country
                column.rule_out_dates()
                return None
        else:
            # Later rows of a pipe may need the order, although 01/01/2024 does not.
            needs_order = DateShape.OPEN in shapes or self._source.is_cut
            orders = _proven_orders(column) or set(orders_of_file if needs_order else ["dmy"])
        if len(orders) == 1:
            return orders.pop()
        if column.is_new:
            column.rule_out_dates()
        elif has_points or DateShape.OTHER not in shapes:  # among other dates, only the rows of these fail
            raise _unclear_order(column)
        return None


def _proven_orders(column: CellSurvey) -> set[str]:
    """Return the orders that dates such as 25/03/2024 prove. Points prove nothing about other columns."""
    return {order for shape, order in _PROOFS.items() if shape in column.date_shapes}


def _orders_with_points(column: CellSurvey) -> set[str]:
    """Return the orders that fit a column with dates such as 04.03.2024.

    Those are day first, and stored content uuids depend on that. So a cell that disproves it leaves the order open.
    """
    shapes = column.date_shapes.keys()
    if DateShape.MONTH_FIRST_WITH_POINTS not in shapes:
        return {"dmy"}
    if DateShape.DAY_FIRST_WITH_POINTS in shapes:  # for a date property, a stray 03.25.2024 fails only its own row
        return {"dmy", "mdy"} if column.is_new else {"dmy"}
    return {"dmy", "mdy"} if DateShape.OPEN_WITH_POINTS in shapes else {"mdy"}


def _unclear_order(column: CellSurvey) -> FileError:
    """Return the error that offers both orders. It suggests neither, because a wrong one is stored in silence."""
    examples = [
        f"{cell} in line {line}" for shape, (line, cell) in column.date_shapes.items() if shape != DateShape.OTHER
    ]
    return FileError(
        f"{column.name} is {' and '.join(examples)}. Give the order (--date-order): date_order='dmy' if the day comes "
        "first, or date_order='mdy' if the month does"
    )


def _currency(column: CellSurvey) -> str | None:
    """Return the `currency` of a column's `Notation`. With two signs it is "", so that their amounts fail."""
    if not column.currencies:
        return None
    signs = column.currencies - {""}
    return signs.pop() if len(signs) == 1 else ""


def _list_separator(column: CellSurvey) -> str | None:
    """Return the `list_separator` of a column's `Notation`. Raises `FileError` for commas and semicolons.

    Names have those too, as in `Smith, Ann`. In a column with JSON, any other cell is a mistake.
    """
    marks = column.list_marks
    if column.has_json or not marks:
        return None
    unclear = next((mark for mark in ";," if mark in marks), None)
    if unclear is None:
        return "|"
    line, cell = marks[unclear]
    raise FileError(
        f"{column.name} is {shortened(cell)} in line {line}. Give the text between the items of lists, '' for none, or",
        "list_separator",
        "|" if unclear == "," and "|" in marks else unclear,
    )


def _refuse_placeholder(column: CellSurvey) -> None:
    """Raise `FileError` if a column has one sign such as `<1`, whose rows would fail after the others are stored."""
    if placeholder := column.placeholder:
        line, cell = placeholder
        place = f" in line {line}" if line else ""
        raise FileError(
            f"{column.name} is {cell!r}{place}, which its property can't hold. Correct it, or if it means no value",
            "null",
            cell,
        )


def _refuse_losses(column: CellSurvey, definition: JsonObject) -> None:
    """Raise `FileError` if a number property that an import has chosen would drop zeros, or mix currencies."""
    description: str = definition.get("description") or ""
    if not description.startswith(DETECTED):
        return
    if column.padded:
        line, cell = column.padded
        lost = f"the leading zero of {cell} in line {line}"
    elif signs := column.currencies - {"", description.removeprefix(DETECTED)}:
        lost = f"the sign {min(signs)}"
    else:
        return
    raise FileError(
        f"{column.name} would lose {lost}, because an earlier file has made {definition['name']} a number without "
        "that. Import all files into a class in which it is a text, or to store only the number",
        "detect_types",
    )
