"""The properties, references and metadata that a search returns of each object."""

from collections.abc import Iterable, Mapping
from typing import Any

from weaviate._core.arguments import property_name_of
from weaviate._core.definitions import data_type_of, is_reference
from weaviate.local.exchange import Refusal
from weaviate.local.messages.search_arguments import int64, linked_class, pack, vector_message
from weaviate.local.objects.beacons import parse as parse_beacon
from weaviate.local.schema.properties import NESTED
from weaviate.local.search.result_rows import Row
from weaviate.local.storage.collection import Collection
from weaviate.local.storage.store import Store
from weaviate.types import JsonObject

type Chosen = dict[str, tuple[str, Chosen]]
"""The properties to return. Maps each name to its data type and the nested properties to return."""

VALUE_KINDS = {"boolean": "bool", "geoCoordinates": "geo", "phoneNumber": "phone", "blobHash": "blob"}
"""The data types that have another name in the message `Value`."""


class ReturnedFields:
    """The properties, references and metadata that a search asks for. Builds the result message for each object."""

    def __init__(
        self, store: Store, collection: Collection, properties: JsonObject | None, metadata: JsonObject | None
    ) -> None:
        self.collection = collection
        self.wanted = metadata or {}
        self.values = _chosen_values(collection, properties)
        self.references: list[tuple[str, ReturnedFields]] = []
        for each in properties["refProperties"] if properties else ():
            definition = collection.require_property(property_name_of(each["referenceProperty"]))
            linked = linked_class(definition, each["targetCollection"], store)
            inner = ReturnedFields(store, linked, each["properties"], each["metadata"])
            self.references.append((definition["name"], inner))

    def result(self, row: Row) -> JsonObject:
        """Return the message `SearchResult`."""
        return {"properties": self.properties(row), "metadata": self.metadata(row)}

    def properties(self, row: Row) -> JsonObject:
        """Return the message `PropertiesResult`."""
        stored = row.stored.properties
        fields = {name: _value_message(stored.get(name), *chosen) for name, chosen in self.values.items()}
        references = [(name, inner.referenced(row, name)) for name, inner in self.references]
        return {
            "refProps": [
                {"properties": found, "propName": name} for name, found in references if found or stored.get(name) == []
            ],
            "targetCollection": self.collection.name,
            "nonRefProps": {"fields": fields} if fields else None,
            "refPropsRequested": bool(references) or None,
        }

    def referenced(self, source: Row, name: str) -> list[JsonObject]:
        """Return a `PropertiesResult` for each object that the reference property `name` of `source` points to.

        Only targets in the class `self.collection` are returned.
        """
        targets = [parse_beacon(each["beacon"]) for each in source.stored.properties.get(name, ())]
        return [
            {**self.properties(row), "metadata": self.metadata(row)}
            for target in targets
            for row in source.target(self.collection.name, target.id)
        ]

    def metadata(self, row: Row) -> JsonObject:
        """Return the message `MetadataResult`."""
        stored, wanted = row.stored, self.wanted
        found = self.vectors(row)
        if wanted.get("uuid"):
            found |= {"id": stored.id, "idAsBytes": uuid_bytes(stored.id)}
        values: JsonObject = {
            "creationTimeUnix": stored.created,
            "lastUpdateTimeUnix": stored.updated,
            "distance": row.distance,
            "certainty": None if row.distance is None else 1 - row.distance / 2,
            "score": row.score,
        }
        if wanted.get("explainScore") and row.score is not None:
            values["explainScore"] = "" if row.explain is None else row.explain()
        for name, value in values.items():
            if wanted.get(name) and value is not None:
                found |= {name: value, f"{name}Present": True}
        return found

    def vectors(self, row: Row) -> JsonObject:
        """Return the requested vectors of an object as `MetadataResult` fields.

        If the request sets its flag `vector`, all vectors are returned. Otherwise only those named in `vectors` are.
        """
        names = self.collection.vector_indexes if self.wanted.get("vector") else self.wanted.get("vectors", ())
        found = ((name, row.partition.vector(row.stored.document, name)) for name in names)
        messages = {name: vector_message(name, vector) for name, vector in found if vector}
        return {"vectorBytes": messages.pop("", {}).get("vectorBytes"), "vectors": list(messages.values())}


def uuid_bytes(id: str) -> bytes:
    """Return the 16 bytes of a stored id."""
    return bytes.fromhex(id.replace("-", ""))


def _chosen_values(collection: Collection, request: JsonObject | None) -> Chosen:
    """Return the properties that a request asks for, without references."""
    if request is None or request["returnAllNonrefProperties"]:
        chosen = all_values(collection.properties.values())
    else:
        names = map(property_name_of, request["nonRefProperties"])
        chosen = {name: _whole_value(collection.require_property(name)) for name in names}
    for each in request["objectProperties"] if request else ():
        definition = collection.require_property(property_name_of(each["propName"]))
        chosen[definition["name"]] = _part_of_value(definition, each)
    return chosen


def all_values(definitions: Iterable[Mapping[str, Any]]) -> Chosen:
    """Select all properties except references and blobs, which are returned only if a request names them."""
    return {
        each["name"]: _whole_value(each)
        for each in definitions
        if not is_reference(each) and not data_type_of(each).startswith("blob")
    }


def _whole_value(definition: Mapping[str, Any]) -> tuple[str, Chosen]:
    """Select a whole property: return its data type and its nested properties. Raises `Refusal` for a reference."""
    if is_reference(definition):
        raise Refusal(f"property '{definition['name']}' is a reference: ask for it among the references")
    return data_type_of(definition), all_values(definition.get("nestedProperties", ()))


def _part_of_value(definition: Mapping[str, Any], request: JsonObject) -> tuple[str, Chosen]:
    """Select the nested properties that `request` names. Unknown names are ignored, as on the server."""
    data_type = data_type_of(definition)
    if data_type not in NESTED:
        raise Refusal(f"property '{definition['name']}' has no nested properties: its data type is {data_type}")
    whole = set(map(property_name_of, request["primitiveProperties"]))
    parts = {property_name_of(each["propName"]): each for each in request["objectProperties"]}
    chosen: Chosen = {}
    for inner in definition["nestedProperties"]:
        name = property_name_of(inner["name"])
        if name in parts or name in whole:
            chosen[inner["name"]] = _part_of_value(inner, parts[name]) if name in parts else _whole_value(inner)
    return data_type, chosen


def _value_message(value: Any, data_type: str, inside: Chosen) -> JsonObject:
    """Convert a stored property value to a `Value` message. `inside` selects the nested properties of an object."""
    if value is None:
        return {"nullValue": 0}
    base = data_type.removesuffix("[]")
    kind = VALUE_KINDS.get(base, base)
    if base == data_type:
        return {f"{kind}Value": _item_of(value, base, inside)}
    items = [_item_of(each, base, inside) for each in value]
    values = pack("q", items) if base == "int" else pack("d", items) if base == "number" else items
    return {"listValue": {f"{kind}Values": {"values": values or None}}}


def _item_of(value: Any, base: str, inside: Chosen) -> Any:
    """Convert a single value, or one item of a list, for a `Value` message. `base` is its data type without `[]`."""
    if base == "object":
        return {"fields": {name: _value_message(value[name], *inside[name]) for name in inside if name in value}}
    return int64(value) if base == "int" else value
