"""The answer of a query as a table. Answers are plain dicts and lists, which can't show themselves."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, cast

from weaviate._core.arguments import check_type, count_text
from weaviate.display.html_tables import MOST_ROWS, object_row, rows_html

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from weaviate.types import JsonObject


class AnswerTable:
    """An answer that notebooks show as a table.

    `answer`: the result of `do()` or of `data_object.get`, or a list of dicts or typed objects.
    `limit`: the largest number of rows for each class.
    """

    def __init__(self, answer: Mapping[str, Any] | Sequence[object], limit: int = MOST_ROWS) -> None:
        if check_type(limit, int, "limit") < 1:
            raise ValueError(f"limit must be at least 1, {limit} was given")
        self._answer = answer
        self._html = "".join(
            rows_html(prefix + count_text(len(rows), "row"), [_row(row) for row in rows[:limit]], len(rows))
            for prefix, rows in _parts(answer)
        )

    def __repr__(self) -> str:
        return f"{type(self).__name__}({self._answer!r})"

    def _repr_html_(self) -> str:
        return self._html


def _parts(answer: object) -> Iterator[tuple[str, Sequence[object]]]:
    """Yield the beginning of a title and the rows, for the errors and for each class."""
    if isinstance(answer, (list, tuple)):
        rows = cast("Sequence[Any]", answer)
        is_multi_get = bool(rows) and all(isinstance(each, list) for each in rows)
        yield from (("", each) for each in (rows if is_multi_get else [rows]))
        return
    kind = type(answer).__name__
    body = cast("JsonObject", answer) if isinstance(answer, dict) else {}
    if not body.keys() & {"data", "errors", "objects"}:
        raise TypeError(f"answer must be the result of .do() or a list of objects, {kind} was given")
    if body.get("errors"):
        yield "Errors: ", [{"message": error.get("message")} for error in body["errors"]]
    if "objects" in body:
        yield "", body["objects"] or []
    for root, found in cast("JsonObject", body.get("data") or {}).items():
        classes = cast("JsonObject", found) if isinstance(found, dict) else {root: found}
        yield from ((f"{name}: ", rows) for name, rows in classes.items() if rows is not None)


def _row(item: Any) -> Mapping[str, Any]:
    if hasattr(item, "_repr_row_"):
        return dict(item._repr_row_())
    row: JsonObject = item.to_dict() if hasattr(item, "to_dict") else item
    check_type(row, dict, "each row")
    return object_row(row) if {"id", "class"} <= row.keys() else row
