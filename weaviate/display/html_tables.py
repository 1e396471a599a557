"""HTML tables for notebooks. `value_html` escapes every name and value, so stored text can't inject markup."""

from collections.abc import Iterator, Mapping, Sequence
from html import escape
from typing import Any, cast

from weaviate._core.arguments import check_type, count_text, with_lists
from weaviate.types import JsonObject

MOST_ROWS = 20
_MOST_ITEMS = 5
_LEFT = 'style="text-align:left"'


def value_html(value: object, width: int = 200) -> str:
    """Return a value as escaped text for the inside of an element. It is cut after `width` characters."""
    text = _text(with_lists(value) if getattr(value, "ndim", 0) else value)
    return escape(text if len(text) <= width else f"{text[:width]}…", quote=False)


def _text(value: object) -> str:
    if isinstance(value, list):
        items = cast("list[object]", value)
        shown = [f"{item:.4g}" if isinstance(item, float) else _text(item) for item in items[:_MOST_ITEMS]]
        rest = [f"… {len(items):,} in all"] if len(items) > _MOST_ITEMS else []
        return f"[{', '.join(shown + rest)}]"
    return "" if value is None else str(value)


def rows_html(title: str, rows: Sequence[Mapping[str, Any]], total: int) -> str:
    """Return an HTML table of `rows`, which are the first of `total` rows. A note counts the rows that are not shown.

    Nested dicts become columns such as "details.price".
    """
    flat = [_flattened(row) for row in rows]
    names = dict.fromkeys(name for row in flat for name in row)
    head = "".join(_cell("th", name) for name in names)
    body = "".join(f"<tr>{''.join(_cell('td', row.get(name)) for name in names)}</tr>" for row in flat)
    rest = f"<p>… and {total - len(rows):,} more</p>" if total > len(rows) else ""
    table = f"<table><thead><tr>{head}</tr></thead><tbody>{body}</tbody></table>" if rows else ""
    return _titled(title, table + rest)


def record_html(title: str, values: Mapping[str, Any]) -> str:
    """Return an HTML table with one row for each name and value."""
    lines = "".join(f"<tr>{_cell('th', name)}{_cell('td', value)}</tr>" for name, value in _flattened(values).items())
    return _titled(title, f"<table><tbody>{lines}</tbody></table>")


def objects_html(objects: Sequence[JsonObject], total: int) -> str:
    """Return a table of objects in the form of the REST API."""
    return rows_html(count_text(total), [object_row(item) for item in objects], total)


def object_row(item: JsonObject) -> JsonObject:
    """Return the id, properties and vectors of an object of the REST API."""
    properties: JsonObject = item.get("properties") or {}
    given = {name: with_lists(item.get(name)) for name in ("vector", "vectors") if name not in properties}
    vectors = {name: value for name, value in given.items() if value}
    return {"id": item["id"], **properties, **vectors}


def _flattened(row: Mapping[str, Any], prefix: str = "") -> dict[str, Any]:
    flat: dict[str, Any] = {}
    for name, value in row.items():
        if isinstance(value, dict):
            flat |= _flattened(cast("JsonObject", value), f"{prefix}{name}.")
        else:
            flat[f"{prefix}{name}"] = value
    return flat


def _cell(tag: str, value: object) -> str:
    return f"<{tag} {_LEFT}>{value_html(value)}</{tag}>"


def _titled(title: str, content: str) -> str:
    # Without these classes, Jupyter shows the text between two dollar signs as a formula.
    return f'<div class="tex2jax_ignore mathjax_ignore"><p><b>{value_html(title)}</b></p>{content}</div>'


# The answer of a query as a table. Answers are plain dicts and lists, which have no HTML form.


class AnswerTable:
    """A wrapper that makes notebooks show a query result as a table.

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
    """Yield a title prefix and the rows for each table of a query result: one for its errors, and one per class."""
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
