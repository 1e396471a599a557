"""Dumps the pydantic models of a job, which reads a list several times, although an iterator can be read only once."""

from collections.abc import Collection

from weaviate._given.user_models import model_properties
from weaviate.files.import_report import ROW_ERRORS
from weaviate.types import ClassName, JsonObject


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
        # A serializer or a computed field reads the iterator of a field before the conversion can see it.
        iterators = [each for each in getattr(item, "__dict__", {}).values() if hasattr(each, "__next__")]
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
