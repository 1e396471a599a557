"""The stages for `with_all_properties`, which selects the field `ALL_PROPERTIES`. No server knows that field.

Between these stages, the value of the field is one dict with the stored properties, as the REST API returns them. So
the workarounds treat it like any other field. Search messages answer it themselves, in `ClassSelection`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from weaviate._core.definitions import data_type_of, is_reference, properties_by_name, section
from weaviate._core.objects import without_nulls
from weaviate._query.api_choice import choose_api
from weaviate._query.class_request import ADDITIONAL, HIDDEN
from weaviate._query.workarounds.second_reads import changed_at
from weaviate._server.catalog import look_up_class
from weaviate._server.objects import get_object
from weaviate.connect.flow import concurrently
from weaviate.gql.selection import ALL_PROPERTIES
from weaviate.search.answer_vectors import objects_at
from weaviate.search.fields import new_field
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from collections.abc import Sequence

    from weaviate._query.class_request import ClassRequest, Rows
    from weaviate._query.staged_query import Stage, StagedQuery, StageFlow
    from weaviate.connect.flow import Flow
    from weaviate.search.fields import SelectedField
    from weaviate.types import JsonObject

_REASON = "all properties"
_UUID = new_field("id", key=f"{HIDDEN}all")
_MAX_CONCURRENT_READS = 10
_SUBFIELDS = {
    "geoCoordinates": "latitude longitude",
    "phoneNumber": "countryCode defaultCountry input internationalFormatted national nationalFormatted valid",
}


def with_all_properties(stages: Sequence[Stage]) -> Sequence[Stage]:
    """Return the stages for a query that selects all properties. Other queries don't pay for them."""
    after_choice = stages.index(choose_api) + 1
    return (_merge_into_rows, *stages[:after_choice], _select_by_name, *stages[after_choice:])


def _merge_into_rows(query: StagedQuery) -> StageFlow[JsonObject]:
    """Replace the dict of all properties with its items, in each row of the answer."""
    answer: JsonObject = yield query
    for root, request in query.classes():
        if key := request.key_of(ALL_PROPERTIES):
            for row in objects_at(answer, ["data", root.key, request.key]):
                row.update(row.pop(key, None) or {})
    return answer


def _select_by_name(query: StagedQuery) -> StageFlow[JsonObject]:
    """Answer over GraphQL: read the class, and select each property.

    A cached definition would lack the keys that were written since, so each query reads the class.
    """
    asking = [(root, request) for root, request in query.classes() if request.key_of(ALL_PROPERTIES)]
    classes: dict[str, dict[str, JsonObject]] = {}
    for name in dict.fromkeys(request.name for _, request in asking):
        found = yield from look_up_class(name, node_first=True)
        if found.definition is None:
            problem = "may not be read with this key" if found.may_exist else "does not exist"
            message = f"with_all_properties() over GraphQL needs the definition of the class {name}, which {problem}"
            return {"errors": [{"locations": [], "message": message, "path": None}]}
        classes[name] = _selectable(found.definition)
    answer: JsonObject = yield _expanded(query, classes) if asking else query
    for root, request in asking:
        rows = objects_at(answer, ["data", root.key, request.key])
        second_reads = _collect(rows, request, classes[request.name])
        if second_reads and query.context.connection.repairs:
            yield from concurrently(second_reads, _MAX_CONCURRENT_READS)
    return answer


def _selectable(owner: JsonObject) -> dict[str, JsonObject]:
    """Return the properties of a class or a nested object by name, without cross-references and blobs."""
    return {
        name: item
        for name, item in properties_by_name(owner).items()
        if not (is_reference(item) or data_type_of(item).startswith("blob"))
        if not data_type_of(item).startswith("object") or _selectable(item)
    }


def _field(definition: JsonObject) -> SelectedField:
    fixed = map(new_field, _SUBFIELDS.get(data_type_of(definition), "").split())
    return new_field(definition["name"], *fixed, *map(_field, _selectable(definition).values()))


def _expanded(query: StagedQuery, classes: dict[str, dict[str, JsonObject]]) -> StagedQuery:
    """Return a query that names each property. It also selects the uuids, by which large ints are read."""

    def changed(request: ClassRequest) -> ClassRequest:
        if not request.key_of(ALL_PROPERTIES):
            return request
        others = [field for field in request.fields if field.name != ALL_PROPERTIES]
        if all(field.key != ADDITIONAL.key for field in others):
            others.append(ADDITIONAL)
        named = request.with_fields([*map(_field, classes[request.name].values()), *others])
        return changed_at(named, [ADDITIONAL.key], add=[_UUID])

    expanded = query.with_requests(changed, _REASON)
    expanded.int_properties = ints = dict(query.int_properties)
    for class_name, properties in classes.items():
        stored = {name: item | {"required": False} for name, item in properties.items() if data_type_of(item) == "int"}
        if stored:
            ints[class_name] = {**stored, **ints.get(class_name, {})}
    return expanded


def _collect(rows: Rows, request: ClassRequest, properties: dict[str, JsonObject]) -> list[Flow[None]]:
    """Move the properties of each row into one dict, and remove the uuid that `_expanded` has added.

    Return a flow for each row that may hide a large int, which reads that object again.
    """
    key = request.key_of(ALL_PROPERTIES) or ""
    has_additional = any(field.key == ADDITIONAL.key for field in request.fields)
    second_reads: list[Flow[None]] = []
    for row in rows:
        uuid = section(row, ADDITIONAL.key).pop(_UUID.key, None)
        if not has_additional:
            row.pop(ADDITIONAL.key, None)
        elif all(value is None for value in section(row, ADDITIONAL.key).values()):
            row[ADDITIONAL.key] = None  # as the server answers without the uuid
        values = {name: row.pop(name, None) for name in sorted(properties)}
        phones = [name for name, item in properties.items() if data_type_of(item) == "phoneNumber"]
        row[key] = without_nulls(values, phones)
        if in_doubt := {name: item for name, item in properties.items() if _may_hide_int(values[name], item)}:
            second_reads.append(_read_again(row[key], in_doubt, uuid, request))
    return second_reads


def _may_hide_int(value: Any, definition: JsonObject) -> bool:
    """Return True if a list or a nested object has a null int. GraphQL returns null for an int beyond 32 bits.

    `LargeInts` reads only the ints at the top level.
    """
    if is_list(value) and data_type_of(definition) == "int[]":
        return None in value
    if is_list(value):
        return any(_may_hide_int(item, definition) for item in value)
    return is_object(value) and any(
        (data_type_of(item) == "int" and value.get(name) is None) or _may_hide_int(value.get(name), item)
        for name, item in _selectable(definition).items()
    )


def _read_again(values: JsonObject, in_doubt: dict[str, JsonObject], uuid: str, request: ClassRequest) -> Flow[None]:
    """Replace the values `in_doubt` with those of the REST API. Like a query, this asks one replica by default."""
    level = str(request.arguments.get("consistencyLevel", "ONE"))
    stored = yield from get_object(uuid, request.name, consistency_level=level, tenant=request.arguments.get("tenant"))
    values |= _only(section(stored, "properties"), in_doubt)


def _only(value: Any, properties: dict[str, JsonObject]) -> Any:
    """Return a value with only these properties in its objects, and without nested blobs."""
    if is_list(value):
        return [_only(item, properties) for item in value]
    if not is_object(value):
        return value
    return {name: _only(item, _selectable(properties[name])) for name, item in value.items() if name in properties}
