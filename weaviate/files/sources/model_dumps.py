"""Dumps the pydantic models of a job, which reads a list several times, although an iterator can be read only once."""

from collections.abc import Collection
from functools import lru_cache

from weaviate._given.user_models import is_pydantic, model_properties
from weaviate.files.import_report import ROW_ERRORS
from weaviate.files.values.table_cells import PLAIN_TYPES
from weaviate.types import ClassName, JsonObject, is_list_or_tuple, is_mapping


class ModelDumps:
    """Converts models to properties. If a model of a list holds an iterator, its first result counts for each read."""

    def __init__(self, class_name: ClassName, *, is_stream: bool) -> None:
        self._class_name = class_name
        self._is_stream = is_stream
        self._first: dict[int, JsonObject | Exception] = {}  # by the model's id, which the job's list keeps in use

    def properties(self, item: object, *, only_given: bool, computed: Collection[str]) -> JsonObject:
        """Return the properties of a model, as `model_properties` describes."""
        if self._is_stream:
            return model_properties(item, self._class_name, only_given=only_given, computed=computed)
        first = self._first.get(id(item), {})
        if isinstance(first, Exception):
            raise first
        # A serializer or a computed field reads an iterator before the conversion can see it, at any depth of a field.
        model: type = item.__class__
        fields = vars(item).values() if _calls_functions(model) else ()
        iterators: list[object] = [each for each in fields if _may_hold_iterator(each)]
        try:
            values = model_properties(
                item, self._class_name, only_given=only_given, computed=computed, iterators=iterators
            )
        except ROW_ERRORS as error:
            if iterators:
                self._first[id(item)] = error
            raise
        if not iterators:
            return values
        self._first[id(item)] = values | first  # reads can differ in their fields
        return {name: first.get(name, value) for name, value in values.items()}


@lru_cache(maxsize=256)
def _calls_functions(model: type) -> bool:
    """Return True if a model, or one inside it, may have a serializer or a computed field."""
    schema = repr(getattr(model, "__pydantic_core_schema__", None))
    return "'serialization': " in schema or "'computed-field'" in schema


def _may_hold_iterator(value: object) -> bool:
    """Return True for an iterator, or a container that may hold one. Looks no deeper, because models can be cyclic."""
    if is_mapping(value) or is_list_or_tuple(value):
        return not PLAIN_TYPES.issuperset(map(type, value.values() if is_mapping(value) else value))
    return hasattr(value, "__next__") or is_pydantic(value)
