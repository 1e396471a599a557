"""Errors for the sources and rows that an import can't read. Each names the remedy, and imports no library."""

from __future__ import annotations

from typing import Any

_ONE_CALL_EACH = "loop over the chunks, and pass each one to a call of its own"

_CONVERSIONS = {
    "_asdict": "pass row._asdict() for each row",
    "_sa_class_manager": "select the columns, and pass session.execute(statement).mappings()",
    "refresh_from_db": "pass queryset.values()",
    "__struct_fields__": "pass msgspec.to_builtins(rows)",
}
"""How to get dicts from named tuples and the rows of SQLAlchemy, Django and msgspec, by an attribute of their types."""


def check_source(objects: object) -> None:
    """Raise `TypeError` for a lazy frame or a reader of chunks. They look like iterables of rows."""
    kind = _library_type(objects)
    if kind == "polars.LazyFrame":
        raise TypeError("expected rows or a dataframe, a LazyFrame was given: pass frame.collect()")
    if kind in {"pandas.TextFileReader", "pandas.JsonReader"}:
        raise TypeError(
            f"expected rows or a dataframe, a reader of chunks was given: pass the file's path, or {_ONE_CALL_EACH}"
        )


def is_whole_table(item: Any) -> bool:
    """Return True for a table that can't be one object. A pandas dataframe with text labels gives nested objects."""
    kind = _library_type(item)
    if kind == "pandas.DataFrame":
        return not all(isinstance(label, str) for label in item.index)
    return kind in {"polars.DataFrame", "pyarrow.Table", "pyarrow.RecordBatch"}


def row_type_error(item: object) -> TypeError:
    """Return the error for an item that is not a row."""
    kind = type(item)
    if is_whole_table(item):
        return TypeError(f"expected one row, a whole {kind.__name__} was given: {_ONE_CALL_EACH}")
    problem = f"expected a dict, a dataclass, an attrs object or a pydantic model, {kind.__name__} was given"
    for attribute, advice in _CONVERSIONS.items():
        if hasattr(kind, attribute):
            return TypeError(f"{problem}: {advice}")
    return TypeError(problem)


def _library_type(value: object) -> str:
    """Return the package and the name of a value's type, such as "polars.LazyFrame"."""
    return f"{type(value).__module__.partition('.')[0]}.{type(value).__name__}"
