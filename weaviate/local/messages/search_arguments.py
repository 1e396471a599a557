"""Convert the searches in a message to the GraphQL-style arguments that `weaviate.local.search` takes."""

import struct
from array import array
from collections.abc import Callable, Mapping, Sequence
from math import isfinite
from typing import Any, Literal

from weaviate._core.arguments import property_name_of
from weaviate._core.definitions import base_type_of, is_reference, measured_property
from weaviate.local.exchange import Refusal, lacking
from weaviate.local.json_values import excerpt
from weaviate.local.search.filters import BRANCHES, TIMES, definition_at, parse_path, value_key
from weaviate.local.storage.collection import Collection
from weaviate.local.storage.columns import MultiVector, float32s
from weaviate.local.storage.store import Store
from weaviate.types import JsonObject, is_list

MODULE_FEATURES = {
    "nearAudio": "searches by audio",
    "nearDepth": "searches by depth images",
    "nearImage": "searches by images",
    "nearImu": "searches by motion data",
    "nearThermal": "searches by thermal images",
    "nearVideo": "searches by videos",
}
COMBINATIONS = {
    "COMBINATION_METHOD_TYPE_AVERAGE": "average",
    "COMBINATION_METHOD_TYPE_MANUAL": "manualWeights",
    "COMBINATION_METHOD_TYPE_RELATIVE_SCORE": "relativeScore",
    "COMBINATION_METHOD_TYPE_SUM": "sum",
}


def search_arguments(request: JsonObject, collection: Collection, store: Store) -> JsonObject:
    """Convert the tenant, filter and search of a `SearchRequest` or `AggregateRequest` to GraphQL-style arguments."""
    for field, feature in MODULE_FEATURES.items():
        if request.get(field) is not None:
            raise Refusal(lacking(feature))
    arguments: JsonObject = {"tenant": request["tenant"]}
    if request["filters"] is not None:
        arguments["where"] = where_of(request["filters"], collection, store)
    for field, convert in SEARCHES.items():
        if request.get(field) is not None:
            arguments[field.removesuffix("Search")] = convert(request[field], collection)
    return arguments


def _near_vector(message: JsonObject, collection: Collection) -> JsonObject:
    """Convert a `NearVector` message to the GraphQL-style argument `nearVector`."""
    vectors = _query_vectors(message, collection)
    return {**_thresholds(message), **vectors, **_targets(message, vectors.get("vectorPerTarget"))}


def _near_object(message: JsonObject, _collection: Collection) -> JsonObject:
    """Convert a `NearObject` message to the GraphQL-style argument `nearObject`."""
    if not message["id"]:
        raise Refusal("nearObject needs an id")
    return {**_thresholds(message), **_targets(message), "id": message["id"]}


def _near_text(message: JsonObject, _collection: Collection) -> JsonObject:
    """Convert a near-text message to the GraphQL-style argument `nearText`."""
    return {**_thresholds(message), **_targets(message), **_concepts(message)}


def _bm25(message: JsonObject, _collection: Collection) -> JsonObject:
    """Convert a BM25 message to the GraphQL-style argument `bm25`."""
    return {**_keywords(message), "searchOperator": _keyword_operator(message["searchOperator"])}


def _hybrid(message: JsonObject, collection: Collection) -> JsonObject:
    """Convert a `Hybrid` message to the GraphQL-style argument `hybrid`. A sub-search's own targets are ignored."""
    inner: dict[str, JsonObject] = {}
    if message["nearVector"] is not None:
        inner["nearVector"] = {
            **_thresholds(message["nearVector"]),
            **_query_vectors(message["nearVector"], collection),
        }
    if message["nearText"] is not None:
        inner["nearText"] = _concepts(message["nearText"])
    alpha = message["alphaParam"] if message["useAlphaParam"] else message["alpha"]
    return {
        **_keywords(message),
        **_targets(message, inner.get("nearVector", {}).get("vectorPerTarget")),
        "alpha": None if alpha is None else float32s([alpha])[0],
        "bm25SearchOperator": _keyword_operator(message["bm25SearchOperator"]),
        "fusionType": "rankedFusion" if message["fusionType"] == "FUSION_TYPE_RANKED" else "relativeScoreFusion",
        "maxVectorDistance": message.get("vectorDistance"),
        "searches": [inner] if inner else None,
        "vector": _only_vector(message),
    }


SEARCHES: Mapping[str, Callable[[JsonObject, Collection], JsonObject]] = {
    "bm25Search": _bm25,
    "hybrid": _hybrid,
    "hybridSearch": _hybrid,
    "nearObject": _near_object,
    "nearText": _near_text,
    "nearVector": _near_vector,
}


def _thresholds(message: JsonObject) -> JsonObject:
    """Return a dict with the `certainty` and `distance` of a vector search message. It always has both keys."""
    return {"certainty": message["certainty"], "distance": message["distance"]}


def _only_vector(message: JsonObject) -> list[float] | None:
    """Return the query vector that a search message gives for all of its target vectors, or None if it has none.

    Raises `Refusal` if the message has several such vectors.
    """
    if len(message["vectors"]) > 1:
        raise Refusal(f"a search takes one vector, {len(message['vectors'])} were given: give each one a target vector")
    return vector_of(message["vectors"][0] if message["vectors"] else message) or None


def _query_vectors(message: JsonObject, collection: Collection) -> JsonObject:
    """Return `vector`, or `vectorPerTarget` with a list of vectors for each target."""
    if vector := _only_vector(message):
        return {"vector": vector}
    found = {name: several_vectors({"vectorBytes": data}) for name, data in message["vectorPerTarget"].items()}
    for target in message["vectorForTargets"]:
        parts = target["vectors"] or [target]
        if collection.is_multi_vector(target["name"]):
            vectors: list[Any] = [vector_of(each) for each in parts]
            if vectors[0] and not is_list(vectors[0][0]):  # the server takes plain vectors for the rows of one
                vectors = [vectors]
        else:
            vectors = [vector for each in parts for vector in several_vectors(each)]
        found.setdefault(target["name"], []).extend(vectors)
    return {"vectorPerTarget": found or None}


def _targets(message: JsonObject, vectors: Mapping[str, list[Any]] | None = None) -> JsonObject:
    """Return the argument `targets` in a dict, or `{}` if the search names no target vectors.

    `vectors` has the query vectors by target. A target's name is repeated once for each of its query vectors.
    """
    given: JsonObject = message["targets"] or {"targetVectors": message["targetVectors"]}
    names: list[str] = given["targetVectors"]
    if vectors:
        if names and set(names) != set(vectors):
            raise Refusal(f"the search has vectors for {', '.join(vectors)}, but the targets {', '.join(names)}")
        names = [name for name, each in vectors.items() for _ in each]
    if not names:
        return {}
    weights: dict[str, list[float]] = {}
    for each in given.get("weightsForTargets", ()):
        weights.setdefault(each["target"], []).append(each["weight"])
    for name, numbers in weights.items():
        if len(numbers) != names.count(name):
            raise Refusal(f"target '{name}' has {len(numbers)} weights for {names.count(name)} vectors: give one each")
    method = COMBINATIONS.get(given.get("combination", ""), "minimum")
    return {"targets": {"targetVectors": names, "combinationMethod": method, "weights": weights}}


def _concepts(message: JsonObject) -> JsonObject:
    """Return the `concepts`, `moveTo` and `moveAwayFrom` arguments of a near-text message."""
    moves = {
        name: {"force": move["force"], "concepts": move["concepts"], "objects": [{"id": id} for id in move["uuids"]]}
        for name, move in (("moveTo", message["moveTo"]), ("moveAwayFrom", message["moveAway"]))
        if move is not None
    }
    return {"concepts": message["query"], **moves}


def _keywords(message: JsonObject) -> JsonObject:
    """Return the text and the properties of a keyword search."""
    return {"query": message["query"], "properties": list(map(property_name_of, message["properties"]))}


def _keyword_operator(message: JsonObject | None) -> JsonObject | None:
    """Convert a keyword search's operator message to its GraphQL-style form.

    The operator says which words must match.
    """
    return message and {**message, "operator": operator_name(message["operator"])}


# Turn the message `Filters` into a `where` clause. In messages, the schema decides the type of a value.


def where_of(filters: JsonObject, collection: Collection, store: Store) -> JsonObject:
    """Convert a `Filters` message to a `where` clause of the REST API. `parse_filter` validates the clause later."""
    operator = operator_name(filters["operator"])
    if operator in BRANCHES:
        return {"operator": operator, "operands": [where_of(each, collection, store) for each in filters["filters"]]}
    path = parse_path(filters["on"] if filters["target"] is None else _path_of(filters["target"], collection, store))
    data_type = "boolean" if operator == "IsNull" else _data_type_at(path, collection, store)
    return {"operator": operator, "path": list(path), **_compared_value(filters, data_type)}


def operator_name(value: object) -> str:
    """Convert an operator's protobuf name to its GraphQL name, such as `OPERATOR_NOT_EQUAL` to `NotEqual`."""
    return str(value).removeprefix("OPERATOR_").title().replace("_", "")


def _path_of(target: JsonObject | None, collection: Collection, store: Store) -> list[str]:
    """Convert a filter's target to a `where` path, such as `["title"]` or `["author", "Person", "name"]`."""
    if not target:
        raise Refusal("the filter has no target: name a property")
    if "property" in target:
        return [target["property"]]
    if "count" in target:
        return [property_name_of(target["count"]["on"])]
    step = target.get("singleTarget") or target["multiTarget"]
    definition = collection.require_property(property_name_of(step["on"]))
    linked = linked_class(definition, step.get("targetCollection", ""), store)
    return [definition["name"], linked.name, *_path_of(step["target"], linked, store)]


def linked_class(definition: Mapping[str, Any], named: str, store: Store) -> Collection:
    """Return the target class of a reference property. If the property has several, `named` must choose the class."""
    name, classes = definition["name"], definition["dataType"]
    if not is_reference(definition):
        raise Refusal(f"property '{name}' is not a reference")
    if len(classes) > 1 and not named:
        raise Refusal(f"reference '{name}' has several targets: name one of {', '.join(classes)} as target collection")
    return store.require(named if len(classes) > 1 else classes[0])


def _data_type_at(path: Sequence[str], collection: Collection, store: Store) -> str:
    """Return the data type of the value at a filter's `path`. It is "int" for a reference, whose count is compared."""
    name = path[-1]
    # Unlike GraphQL, messages know the uuid only as `_id`, and take times only as dates, not as milliseconds:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/handlers/grpc/v1/filters.go#L303-L306
    if name == "_id":
        return "text"
    if name in TIMES:
        return "date"
    if measured_property(name) is not None:
        return "int"
    definition = definition_at(path, name, collection, store)
    return "int" if is_reference(definition) else base_type_of(definition)


def _compared_value(filters: JsonObject, data_type: str) -> JsonObject:
    """Return a filter's value with its `where` key, such as `{"valueInt": 3}`, or `{}` if it has no value."""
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
    """Convert a filter value for an `int` or `number` property to a float.

    Like servers, this accepts numeric strings.
    """
    try:
        number = float(value)
    except ValueError:
        raise Refusal(f"the filter needs a number, {excerpt(value)} was given") from None
    if data_type == "int" and not number.is_integer():
        raise Refusal(f"the filter needs an integer, the floating point number {value} was given")
    return number


# Messages encode vectors and other lists of numbers as little-endian bytes.


MULTI_VECTOR = "VECTOR_TYPE_MULTI_FP32"


def pack(code: Literal["f", "d", "q"], numbers: Sequence[float]) -> bytes:
    """Encode numbers as float32, float64 or int64."""
    return struct.pack(f"<{len(numbers)}{code}", *numbers)


def unpack(code: Literal["f", "d"], data: bytes) -> list[float]:
    """Decode float32 or float64 numbers. Leftover bytes at the end are dropped, as on the server."""
    return list(struct.unpack_from(f"<{len(data) // struct.calcsize(code)}{code}", data))


def int64(number: float) -> int:
    """Convert a stored number to an integer, clamped to the int64 range, which rounding to float64 can exceed."""
    return max(-(2**63), min(int(number), 2**63 - 1))


def vector_of(message: JsonObject) -> list[Any]:
    """Decode the vector or multi-vector in `vectorBytes`, or in the older field `vector`.

    Returns `[]` if both are empty.
    """
    if message.get("type") == MULTI_VECTOR:
        return several_vectors(message)
    numbers: list[Any] = unpack("f", message["vectorBytes"]) or message.get("vector", [])
    if not isfinite(sum(numbers)):
        raise Refusal("a vector must have finite numbers, NaN or infinity was given")
    return numbers


def several_vectors(message: JsonObject) -> list[list[float]]:
    """Return the vectors of a message. Clients send several vectors for one target as a multi-vector."""
    if message.get("type") != MULTI_VECTOR:
        return [vector_of(message)]
    data: bytes = message["vectorBytes"]
    size = 4 * int.from_bytes(data[:2], "little")
    if not size:
        raise Refusal("the multi-vector has no dimensions")
    return [vector_of({"vectorBytes": data[at : at + size]}) for at in range(2, len(data), size)]


def vector_message(name: str, vector: array[float]) -> JsonObject:
    """Return the message `Vectors`."""
    if isinstance(vector, MultiVector):
        data = vector.dimensions.to_bytes(2, "little") + pack("f", vector)
        return {"name": name, "vectorBytes": data, "type": MULTI_VECTOR}
    return {"name": name, "vectorBytes": pack("f", vector), "type": "VECTOR_TYPE_SINGLE_FP32"}
