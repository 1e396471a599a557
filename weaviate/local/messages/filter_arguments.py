"""Turn the message `Filters` into a `where` clause. In messages, the schema decides the type of a value."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from weaviate._core.definitions import is_reference
from weaviate.local.errors import Refusal
from weaviate.local.jsonvalues import excerpt
from weaviate.local.schema.properties import uncapitalised
from weaviate.local.search.filtering import BRANCHES, TIMES, definition_at, measured_property, parse_path, value_key
from weaviate.types import is_list

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from weaviate.local.storage.collection import Collection
    from weaviate.local.storage.store import Store
    from weaviate.types import JsonObject


def where_of(filters: JsonObject, collection: Collection, store: Store) -> JsonObject:
    """Return the `where` clause of a filter. `parse_filter` checks it."""
    operator = operator_name(filters["operator"])
    if operator in BRANCHES:
        return {"operator": operator, "operands": [where_of(each, collection, store) for each in filters["filters"]]}
    path = parse_path(filters["on"] if filters["target"] is None else _path_of(filters["target"], collection, store))
    data_type = "boolean" if operator == "IsNull" else _data_type_at(path, collection, store)
    return {"operator": operator, "path": list(path), **_compared_value(filters, data_type)}


def operator_name(value: object) -> str:
    """Return `NotEqual` for `OPERATOR_NOT_EQUAL`."""
    return str(value).removeprefix("OPERATOR_").title().replace("_", "")


def _path_of(target: JsonObject | None, collection: Collection, store: Store) -> list[str]:
    """Return a property, or the way to it through references."""
    if not target:
        raise Refusal("the filter has no target: name a property")
    if "property" in target:
        return [target["property"]]
    if "count" in target:
        return [uncapitalised(target["count"]["on"])]
    step = target.get("singleTarget") or target["multiTarget"]
    definition = collection.require_property(uncapitalised(step["on"]))
    linked = linked_class(definition, step.get("targetCollection", ""), store)
    return [definition["name"], linked.name, *_path_of(step["target"], linked, store)]


def linked_class(definition: Mapping[str, Any], named: str, store: Store) -> Collection:
    """Return the class that a reference leads to. It must be named if there are several."""
    name, classes = definition["name"], definition["dataType"]
    if not is_reference(definition):
        raise Refusal(f"property '{name}' is not a reference")
    if len(classes) > 1 and not named:
        raise Refusal(f"reference '{name}' has several targets: name one of {', '.join(classes)} as target collection")
    return store.require(named if len(classes) > 1 else classes[0])


def _data_type_at(path: Sequence[str], collection: Collection, store: Store) -> str:
    """Return the data type of what a filter compares. References are compared by their number."""
    name = path[-1]
    if name == "_id":
        return "text"
    if name in TIMES:
        return "date"
    if measured_property(name) is not None:
        return "int"
    definition = definition_at(path, name, collection, store)
    return "int" if is_reference(definition) else str(definition["dataType"][0]).removesuffix("[]")


def _compared_value(filters: JsonObject, data_type: str) -> JsonObject:
    """Return the value of a filter under its key in `where`."""
    key = next((key for key in filters if key.startswith("value")), None)
    if key is None:
        return {}
    if key == "valueGeo":
        return {"valueGeoRange": {"geoCoordinates": filters[key], "distance": {"max": filters[key]["distance"]}}}
    value = filters[key]["values"] if key.endswith("Array") else filters[key]
    if data_type in ("int", "number") and not key.startswith(("valueBoolean", "valueTextArray")):
        numbers = [_number_of(each, data_type) for each in value] if is_list(value) else _number_of(value, data_type)
        return {value_key(data_type): numbers}
    return {"valueDate" if data_type == "date" and key.startswith("valueText") else key: value}


def _number_of(value: float | str, data_type: str) -> float:
    """Return a number for an int or number property. Servers also take its text."""
    try:
        number = float(value)
    except ValueError:
        raise Refusal(f"the filter needs a number, {excerpt(value)} was given") from None
    if data_type == "int" and not number.is_integer():
        raise Refusal(f"the filter needs an integer, the floating point number {value} was given")
    return number
