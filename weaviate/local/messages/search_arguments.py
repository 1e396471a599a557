"""Turn the searches in a message into the arguments that `weaviate.local.search` takes."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from weaviate.local.errors import Refusal, lacking
from weaviate.local.messages.filter_arguments import operator_name, where_of
from weaviate.local.messages.packed_numbers import several_vectors, vector_of
from weaviate.local.schema.properties import uncapitalised
from weaviate.local.storage.columns import float32s

if TYPE_CHECKING:
    from collections.abc import Callable, Mapping

    from weaviate.local.storage.collection import Collection
    from weaviate.local.storage.store import Store
    from weaviate.types import JsonObject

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
    """Return tenant, filter and search of a `SearchRequest` or an `AggregateRequest`."""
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
    """Return the argument `nearVector`."""
    vectors = _query_vectors(message, collection)
    return {**_thresholds(message), **vectors, **_targets(message, vectors.get("vectorPerTarget"))}


def _near_object(message: JsonObject, _collection: Collection) -> JsonObject:
    """Return the argument `nearObject`."""
    if not message["id"]:
        raise Refusal("nearObject needs an id")
    return {**_thresholds(message), **_targets(message), "id": message["id"]}


def _near_text(message: JsonObject, _collection: Collection) -> JsonObject:
    """Return the argument `nearText`."""
    return {**_thresholds(message), **_targets(message), **_concepts(message)}


def _bm25(message: JsonObject, _collection: Collection) -> JsonObject:
    """Return the argument `bm25`."""
    return {**_keywords(message), "searchOperator": _keyword_operator(message["searchOperator"])}


def _hybrid(message: JsonObject, collection: Collection) -> JsonObject:
    """Return the argument `hybrid`. The search in it has no target vectors of its own."""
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
    """Return `certainty` and `distance`."""
    return {"certainty": message["certainty"], "distance": message["distance"]}


def _only_vector(message: JsonObject) -> list[float] | None:
    """Return the vector that a search has for all its targets."""
    if len(message["vectors"]) > 1:
        raise Refusal(f"a search takes one vector, {len(message['vectors'])} were given: give each one a target vector")
    return vector_of(message["vectors"][0] if message["vectors"] else message) or None


def _query_vectors(message: JsonObject, collection: Collection) -> JsonObject:
    """Return `vector`, or `vectorPerTarget` with a list of vectors for each target."""
    if vector := _only_vector(message):
        return {"vector": vector}
    found = {name: several_vectors({"vectorBytes": data}) for name, data in message["vectorPerTarget"].items()}
    for target in message["vectorForTargets"]:
        for each in target["vectors"] or [target]:
            vectors = [vector_of(each)] if collection.is_multi_vector(target["name"]) else several_vectors(each)
            found.setdefault(target["name"], []).extend(vectors)
    return {"vectorPerTarget": found or None}


def _targets(message: JsonObject, vectors: Mapping[str, list[Any]] | None = None) -> JsonObject:
    """Return `targets`, which names a target once for each of its vectors."""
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
    """Return the texts of `nearText`, and what their vector is moved by."""
    moves = {
        name: {"force": move["force"], "concepts": move["concepts"], "objects": [{"id": id} for id in move["uuids"]]}
        for name, move in (("moveTo", message["moveTo"]), ("moveAwayFrom", message["moveAway"]))
        if move is not None
    }
    return {"concepts": message["query"], **moves}


def _keywords(message: JsonObject) -> JsonObject:
    """Return the text and the properties of a keyword search."""
    return {"query": message["query"], "properties": list(map(uncapitalised, message["properties"]))}


def _keyword_operator(message: JsonObject | None) -> JsonObject | None:
    """Return how many of the keywords must match."""
    return message and {**message, "operator": operator_name(message["operator"])}
