"""Dumps the pydantic models of a job, which reads a list several times, although an iterator can be read only once."""

from collections import deque
from collections.abc import Collection
from typing import Any

from weaviate._given.user_models import dump_model, properties_of_dump
from weaviate.files.import_report import ROW_ERRORS
from weaviate.files.values.table_cells import PLAIN_TYPES
from weaviate.types import ClassName, JsonObject

_CONTAINERS = frozenset({dict, list, tuple, deque})


class ModelDumps:
    """Converts models to properties. If a model of a list holds an iterator, its first result counts for each read."""

    def __init__(self, class_name: ClassName, *, is_stream: bool) -> None:
        self._class_name = class_name
        self._is_stream = is_stream
        self._first: dict[int, JsonObject | Exception] = {}  # by the model's id, which the job's list keeps in use

    def properties(self, item: object, *, only_given: bool, computed: Collection[str]) -> JsonObject:
        """Return the properties of a model, as `model_properties` describes."""
        dump = dump_model(item, only_given=only_given, computed=computed)
        if self._is_stream or not (_has_iterator(dump) or _has_iterator_field(item)):
            return properties_of_dump(dump, item, self._class_name)
        first = self._first.get(id(item), {})
        if isinstance(first, Exception):
            raise first
        try:
            values = properties_of_dump(dump, item, self._class_name)
        except ROW_ERRORS as error:
            self._first[id(item)] = error
            raise
        self._first[id(item)] = values | first  # reads can differ in their fields
        return {name: first.get(name, value) for name, value in values.items()}


def _has_iterator(dump: Any) -> bool:
    """Return True if a dump has an iterator at any depth. pydantic leaves it unread."""
    values = dump.values() if dump.__class__ is dict else dump
    if PLAIN_TYPES.issuperset(map(type, values)):
        return False
    return any(_has_iterator(each) if each.__class__ in _CONTAINERS else hasattr(each, "__next__") for each in values)


def _has_iterator_field(item: object) -> bool:
    """Return True if a field holds an iterator, which a serializer or a computed field may have read."""
    return any(hasattr(each, "__next__") for each in getattr(item, "__dict__", {}).values())
