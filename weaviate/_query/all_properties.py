"""The stages for `with_all_properties`, which selects the field `ALL_PROPERTIES`. No server knows that field.

Between these stages, the value of the field is one dict with the stored properties, as the REST API returns them. So
the workarounds treat it like any other field. Search messages answer it themselves, in `ClassSelection`.

GraphQL returns null for an int beyond 32 bits. `LargeInts` reads those at the top level. In a list such an int stays
None, and in a nested object it is missing.
"""

from collections.abc import Mapping, Sequence

from weaviate._core.definitions import ABOUT, data_type_of, is_reference, properties_by_name
from weaviate._core.objects import without_nulls
from weaviate._query.api_choice import choose_api
from weaviate._query.class_request import ClassRequest
from weaviate._query.staged_query import Stage, StagedQuery, StageFlow
from weaviate._query.workarounds.second_reads import remove_uuid, with_uuid
from weaviate._server.catalog import look_up_class
from weaviate.gql.selection import ALL_PROPERTIES
from weaviate.search.answer_vectors import objects_at
from weaviate.search.fields import SelectedField, new_field
from weaviate.types import JsonObject

type _Properties = Mapping[str, JsonObject]
"""The definitions of the properties of a class or of a nested object, by name."""

_REASON = "all properties"
SUBFIELDS = {
    "geoCoordinates": ("latitude", "longitude"),
    "phoneNumber": (
        "countryCode",
        "defaultCountry",
        "input",
        "internationalFormatted",
        "national",
        "nationalFormatted",
        "valid",
    ),
}


def stages_for_all_properties(stages: Sequence[Stage]) -> Sequence[Stage]:
    """Add the two stages for a query that selects all properties. Other queries don't pay for them."""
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
    names = [request.name for _, request in query.classes() if request.key_of(ALL_PROPERTIES)]
    classes: dict[str, _Properties] = {}
    for name in dict.fromkeys(names):
        found = yield from look_up_class(name, node_first=True)
        if found.definition is None:
            return _answer_without_class(name, may_exist=found.may_exist)
        classes[name] = _selectable(found.definition)
    answer: JsonObject = yield _with_property_names(query, classes) if classes else query
    for root, request in query.classes():
        if key := request.key_of(ALL_PROPERTIES):
            rows = objects_at(answer, ["data", root.key, request.key])
            remove_uuid(rows, request)
            for row in rows:
                row[key] = _take_properties(row, classes[request.name])
    return answer


def _answer_without_class(name: str, *, may_exist: bool) -> JsonObject:
    problem = "may not be read with this key" if may_exist else "does not exist"
    message = f"The class {name} {problem}, but with_all_properties() over GraphQL needs its definition"
    return {"errors": [{"locations": [], "message": message, "path": None}]}


# The query


def _selectable(owner: JsonObject) -> _Properties:
    """Return the properties of a class or a nested object that `with_all_properties` selects."""
    return {name: definition for name, definition in properties_by_name(owner).items() if _is_selectable(definition)}


def _is_selectable(definition: JsonObject) -> bool:
    """Return False for a cross-reference, a blob, and a nested object that has only blobs."""
    data_type = data_type_of(definition)
    if data_type.startswith("object"):
        return bool(_selectable(definition))
    return not (is_reference(definition) or data_type.startswith("blob"))


def _with_property_names(query: StagedQuery, classes: Mapping[str, _Properties]) -> StagedQuery:
    """Return a query that names each property. It also selects the uuids, which `LargeInts` needs."""

    def changed(request: ClassRequest) -> ClassRequest:
        if not request.key_of(ALL_PROPERTIES):
            return request
        fields = [_field_for(definition) for definition in classes[request.name].values()]
        fields += [field for field in request.fields if field.name != ALL_PROPERTIES]
        return with_uuid(request.with_fields(fields))

    named = query.with_requests(changed, _REASON)
    named.int_properties = _with_stored_ints(query.int_properties, classes)
    return named


def _field_for(definition: JsonObject) -> SelectedField:
    """Return the field that selects the whole value of a property."""
    subfields = [new_field(name) for name in SUBFIELDS.get(data_type_of(definition), ())]
    subfields += [_field_for(nested) for nested in _selectable(definition).values()]
    return new_field(definition["name"], *subfields)


def _with_stored_ints(
    declared: Mapping[str, _Properties], classes: Mapping[str, _Properties]
) -> Mapping[str, _Properties]:
    """Return `StagedQuery.int_properties` with the int properties that no typed class declares."""
    merged = dict(declared)
    for class_name, properties in classes.items():
        stored = {name: item | {"required": False} for name, item in properties.items() if data_type_of(item) == "int"}
        if stored:
            merged[class_name] = {**stored, **declared.get(class_name, {})}
    return merged


# The answer


def _take_properties(row: JsonObject, properties: _Properties) -> JsonObject:
    """Remove the properties from a row, and return those that have a value."""
    values = {name: row.pop(name, None) for name in properties}
    phone_numbers = [name for name, definition in properties.items() if data_type_of(definition) == "phoneNumber"]
    return without_nulls(values, phone_numbers)


def selection_of(definition: JsonObject) -> str:
    """Return the GraphQL that selects the whole value of a property."""
    if is_reference(definition):
        fields = [f"... on {target} {{{ABOUT} {{id}}}}" for target in definition["dataType"]]
    else:
        nested = map(selection_of, properties_by_name(definition).values())
        fields = [*SUBFIELDS.get(data_type_of(definition), ()), *nested]
    name: str = definition["name"]
    return f"{name} {{{' '.join(fields)}}}" if fields else name
