"""Find where a sorted page ends, so that the server has to sort only the objects up to there.

For one number or date, servers read the page from the index of its values, which is fast. With a second sort key they
read every match instead, which is right. A filter that ends behind the page makes that fast too.
https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/sorter/query_planner.go#L195-L210
"""

from __future__ import annotations

from typing import TYPE_CHECKING, NamedTuple

from weaviate._core import server_faults
from weaviate._core.definitions import expiry_filter, properties_by_name, section
from weaviate._query.conditions import (
    METADATA,
    VALUE_KEYS,
    combined,
    comparable,
    condition,
    has_any_value,
    is_descending,
    narrowed,
    needs_value,
    property_of,
    read_whole,
)
from weaviate._query.look_ups import LookUpError
from weaviate._server.error_texts import lower_limit

if TYPE_CHECKING:
    from weaviate._query.class_request import ClassRequest
    from weaviate._query.look_ups import LookUps
    from weaviate._query.staged_query import StageFlow
    from weaviate.types import JsonObject

_SLACK = 20
"""The objects behind a page that its bound includes, in case some are deleted before the page is read."""


class IndexedProperty(NamedTuple):
    """A property with one number or date, and its class."""

    name: str
    data_type: str
    settings: JsonObject
    definition: JsonObject

    @classmethod
    def of(cls, clause: JsonObject, server: LookUps) -> StageFlow[IndexedProperty | None]:
        """Return the property of a sort key or a condition, None if it has another type. Raises `LookUpError`."""
        name = property_of(clause)
        if name is None or name in METADATA:
            return None
        definition = yield from server.definition(name)
        settings = properties_by_name(definition).get(name)
        if settings is None or settings["dataType"][0] not in VALUE_KEYS:
            return None
        return cls(name, settings["dataType"][0], settings, definition)

    @property
    def is_filterable(self) -> bool:
        """True if the property has the index that servers sort by."""
        return self.settings.get("indexFilterable") is not False

    @property
    def has_range_index(self) -> bool:
        """True if any range costs about the same, and is always read whole."""
        return bool(self.settings.get("indexRangeFilters"))

    def with_value(self, server: LookUps) -> JsonObject | None:
        """Return a cheap filter that matches only objects with a value, and usually all. None if there is none.

        Not of it finds the others. That needs a server without `OLD_VERSIONS`.
        """
        if server.has(server_faults.OLD_VERSIONS):
            return None
        has_null_index = section(self.definition, "invertedIndexConfig").get("indexNullState")
        if has_null_index and not self.name.startswith("_"):  # the null index has no values of such a property
            return condition(self.name, "IsNull", valueBoolean=False)
        return has_any_value(self.name, self.data_type) if self.has_range_index else None

    def filtered(self, request: ClassRequest, more: JsonObject) -> ClassRequest:
        """Return the request with a further filter, and with the same treatment of expired objects."""
        date = expiry_filter(self.definition)
        if request.where is None and date is not None and date not in METADATA:
            request = request.selecting([date])  # `EXPIRED_OBJECTS` affects only queries with a filter
        return request.changed(where=narrowed(request.where, more))


def bound_of_page(
    request: ClassRequest, sorted_by: IndexedProperty, where: JsonObject | None, server: LookUps
) -> StageFlow[JsonObject | None]:
    """Return a range that has all values up to the end of the page. None if the values may end before the page does.

    It asks the index for the values behind the page, among the matches of `where`.
    """
    if not (request.is_page and sorted_by.is_filterable and server.has(server_faults.SORT_WITHOUT_VALUE)):
        return None
    name, key = sorted_by.name, request.keys[0]
    size = request.limit
    if size is None:
        if expiry_filter(sorted_by.definition):
            return None
        size = len((yield from server.rows(name, where=where, sort=[key], offset=request.arguments.get("offset"))))
    value = yield from value_behind(request.offset + size, key, where, server)
    if comparable(value, sorted_by.data_type) is None:
        return None
    operator = "GreaterThanEqual" if is_descending(key) else "LessThanEqual"
    return condition(name, operator, **{VALUE_KEYS[sorted_by.data_type]: value})


def value_behind(position: int, key: JsonObject, where: JsonObject | None, server: LookUps) -> StageFlow[object]:
    """Return a value that a sort has at a position or a little later. None if none was found."""
    name = property_of(key) or ""
    try:
        rows = yield from server.rows(name, where=where, sort=[key], offset=position, limit=_SLACK)
    except LookUpError as error:
        if lower_limit(position + _SLACK, error) is None:
            raise
        return None
    return next((row[name] for row in reversed(rows) if row.get(name) is not None), None)


def up_to_end_of_page(request: ClassRequest, sorted_by: IndexedProperty, server: LookUps) -> StageFlow[ClassRequest]:
    """Return the request with a filter that ends behind its page. It is the same request if there is no such filter."""
    with_value = sorted_by.with_value(server)
    # In ascending order, the objects without a value come first.
    needs_nulls = not is_descending(request.keys[0]) and not needs_value(request.where, sorted_by.name)
    if needs_nulls and with_value is None:
        return request
    bound = yield from bound_of_page(request, sorted_by, request.where, server)
    if bound is None:
        return request
    if needs_nulls and with_value is not None:
        return sorted_by.filtered(request, combined("Or", combined("Not", with_value), bound))
    return sorted_by.filtered(request, read_whole(bound))
