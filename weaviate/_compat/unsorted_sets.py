"""Keeps the order in which releases up to 0.20.0 hashed the sets of a pydantic model for `uuid="content"`.

That was the order of iteration. It differs between processes, unless `PYTHONHASHSEED` is fixed, so sets are sorted now.
A row carries the former order in an extra column, from which `legacy_uuids.py` computes the former uuid.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, cast

from weaviate.types import is_list_or_tuple, is_mapping

if TYPE_CHECKING:
    from collections.abc import Iterable

    from weaviate.types import JsonObject

UNSORTED_COLUMN = "_additional.unsorted"
"""The column that has a dict with the former values of the row's other columns."""


def unsorted_fields(dump: JsonObject) -> JsonObject:
    """Return the fields of a model's dump that hold a set, with each set as a list in the order of iteration."""
    return {name: _with_lists(value) for name, value in dump.items() if _holds_set(value)}


def _holds_set(value: object) -> bool:
    if is_mapping(value):
        return any(map(_holds_set, value.values()))
    if is_list_or_tuple(value):
        is_vector = bool(value) and isinstance(value[0], float)
        return not is_vector and any(map(_holds_set, value))
    return isinstance(value, (frozenset, set))


def _with_lists(value: Any) -> Any:
    if is_mapping(value):
        return {key: _with_lists(item) for key, item in value.items()}
    if isinstance(value, (frozenset, list, set, tuple)):
        return [_with_lists(item) for item in cast("Iterable[object]", value)]
    return value
