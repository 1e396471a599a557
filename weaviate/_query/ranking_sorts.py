"""Sorts the ranking of a search with a depth in the client, by values that the search itself returns."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from weaviate._core.definitions import data_type_of, properties_by_name
from weaviate._core.objects import SORT_FORMS, stored_date
from weaviate._query.class_request import ADDITIONAL, ClassRequest, Rows
from weaviate._query.conditions import is_descending, is_name, listed
from weaviate._query.look_ups import LookUps
from weaviate._query.staged_query import StagedQuery, StageFlow
from weaviate.exceptions import QueryValueError
from weaviate.gql.validation import sort_errors
from weaviate.search.fields import SelectedField, new_field
from weaviate.types import JsonObject

_METADATA: Mapping[str, tuple[str, str]] = {
    "_creationTimeUnix": ("creationTimeUnix", "timestamp"),
    "_id": ("id", "text"),
    "_lastUpdateTimeUnix": ("lastUpdateTimeUnix", "timestamp"),
    "id": ("id", "text"),
}
"""The field of `_additional`, and the type of its values, for each path that is no property."""

_SUBFIELDS = {"geoCoordinates": ("latitude", "longitude"), "phoneNumber": ("countryCode", "national")}
_MISSING_LAST = frozenset({"date", "int", "number"})


@dataclass(frozen=True, slots=True)
class RankingKey:
    """A key of the argument `sort`. `name` is a property or a field of `_additional`. `data_type` is "" if unknown."""

    name: str
    data_type: str
    is_descending: bool
    is_metadata: bool = False

    @property
    def field(self) -> SelectedField:
        """The field that the search must select."""
        return new_field(self.name, *map(new_field, _SUBFIELDS.get(self.data_type, ())))

    def sorted(self, rows: Rows) -> Rows:
        """Return the rows in the order of this key, as in a sorted list. Ties keep their order."""
        values = [(row[ADDITIONAL.name] if self.is_metadata else row).get(self.name) for row in rows]
        data_type = self.data_type or _type_of(values)
        places = range(len(rows))
        last = [place for place in places if values[place] is None and data_type in _MISSING_LAST]
        others = [place for place in places if values[place] is not None or data_type not in _MISSING_LAST]
        others.sort(key=lambda place: _compared(values[place], data_type), reverse=self.is_descending)
        return [rows[place] for place in others + last]


def ranking_keys(query: StagedQuery, request: ClassRequest) -> StageFlow[list[RankingKey]]:
    """Return the sort keys of a request. Raises `QueryValueError` for a key that the server rejects in a list.

    The data types come from the typed class. Other queries take them from the cached class definition.
    """
    paths = [listed(key.get("path")) for key in request.keys]
    names = {path[0].partition(".")[0] for path in paths if path} - _METADATA.keys()
    definition = query.declared_types(request)
    if not names <= properties_by_name(definition).keys():
        server = LookUps(query, "Get", request.class_name, request.arguments.get("tenant"))
        definition = yield from server.definition_if_known(*names)
    keys: list[RankingKey] = []
    for index, (key, path) in enumerate(zip(request.keys, paths, strict=True)):
        _check_path(path, definition, f"sort[{index}].path")
        if (found := _ranking_key(key, path[0], definition)) is not None:
            keys.append(found)
    return keys


def _check_path(path: list[str], definition: JsonObject, place: str) -> None:
    if not (path and is_name(path[0].partition(".")[0])):  # the name becomes a field of the query
        raise QueryValueError(f"{place} is {path}: give the name of a property")
    # Without a definition, the server rejects a wrong property when the search selects it.
    if (definition or len(path) > 1) and (error := next(sort_errors(path, definition, place), None)):
        raise QueryValueError(error)


def _ranking_key(key: JsonObject, name: str, definition: JsonObject) -> RankingKey | None:
    """Return the `RankingKey` for a sort key, or None for a nested object or its property.

    The server can't sort a list by these either: all objects tie.
    """
    if name in _METADATA:
        return RankingKey(*_METADATA[name], is_descending(key), is_metadata=True)
    known = properties_by_name(definition).get(name)
    data_type = data_type_of(known) if known else ""
    if "." in name or data_type.startswith("object"):
        return None
    return RankingKey(name, data_type, is_descending(key))


def _compared(value: Any, data_type: str) -> list[Any]:
    """Return the form in which the server compares a value: a list, which is empty for a missing value."""
    if value is None:
        return [""] if data_type == "text" else []
    form = int if data_type == "timestamp" else SORT_FORMS.get(data_type.removesuffix("[]"))
    return [*map(form, listed(value))] if form else listed(value)


def _type_of(values: Sequence[Any]) -> str:
    """Guess the data type of a property from its values. This is for an API key that may not read the class."""
    items = [item for value in values for item in listed(value)]
    suffix = "[]" if list in map(type, values) else ""
    if all(isinstance(item, str) for item in items):
        return ("date" if all("T" in item and stored_date(item) for item in items) else "text") + suffix
    return ("boolean" if isinstance(items[0], bool) else "number") + suffix
