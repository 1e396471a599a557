"""Reads objects over the message API, and converts them to the format of the REST API."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING

import orjson

from weaviate._core.definitions import UNNAMED, is_reference, properties_by_name
from weaviate._objects.arrow_columns import ArrowColumns
from weaviate.connect.fallback import Fallback
from weaviate.connect.flow import Flow
from weaviate.connect.server_apis import ServerApis
from weaviate.search.replies import FoundObject, packed_vector, search
from weaviate.types import JsonObject

if TYPE_CHECKING:
    from weaviate.connect.protobuf import messages


def can_search(apis: ServerApis, columns: ArrowColumns) -> bool:
    """Return True if the message API is available and can return all values of these columns."""
    return apis.has_messages and all(map(_is_whole_in_messages, columns.properties))


def search_objects(
    apis: ServerApis, stored_name: str, columns: ArrowColumns, which: messages.SearchRequest
) -> Flow[tuple[Fallback, list[JsonObject] | None]]:
    """Send the search request `which`, and return the `Fallback` of the attempt and the objects.

    The objects are None if the caller must fall back to the REST API. Raises `RefusedCall` if the server rejects the
    request.
    """
    if not can_search(apis, columns):
        return Fallback(), None
    message: messages.SearchRequest = {
        "uses127Api": True,
        "properties": {"nonRefProperties": [item["name"] for item in columns.properties]},
        "metadata": {
            "uuid": True,
            "creationTimeUnix": True,
            "lastUpdateTimeUnix": True,
            "vector": UNNAMED in columns.vectors,
            "vectors": [name for name in columns.vectors if name != UNNAMED],
        },
    }
    fallback, reply = yield from Fallback.attempt(apis, search(message | which))
    if reply is None or has_large_integers([found.values for found in reply["results"]]):
        return fallback, None
    return fallback, [_rest_object(stored_name, found) for found in reply["results"]]


def with_found_vectors(
    objects: Sequence[JsonObject], found: Sequence[JsonObject]
) -> tuple[list[JsonObject], list[str]]:
    """Give listed objects the vectors that a search has found for the same version of each.

    Returns these objects, and the uuids of the others, which the caller has to read again.
    """
    versions = {(item["id"], item["lastUpdateTimeUnix"]): item for item in found}
    complete: list[JsonObject] = []
    changed: list[str] = []
    for item in objects:
        if same := versions.get((item["id"], item["lastUpdateTimeUnix"])):
            complete.append(item | {key: same[key] for key in ("vector", "vectors") if key in same})
        else:
            changed.append(item["id"])
    return complete, changed


def _is_whole_in_messages(definition: JsonObject) -> bool:
    """Return True if messages return a property completely. That excludes references and objects with nested blobs."""
    nested = properties_by_name(definition).values()
    return not is_reference(definition) and all(
        item["dataType"] != ["blob"] and _is_whole_in_messages(item) for item in nested
    )


def has_large_integers(values: object) -> bool:
    """Return True if JSON values have an integer beyond 2**53, which messages don't carry correctly.

    In Weaviate 1.39, such integers have different digits in a message, and 2**63 - 1 becomes negative.
    """
    try:
        orjson.dumps(values, option=orjson.OPT_STRICT_INTEGER)
    except TypeError:
        return True
    return False


def _rest_object(class_name: str, found: FoundObject) -> JsonObject:
    """Convert a search result to the format of the REST API, which omits null values. Vectors stay packed as bytes."""
    metadata = found.metadata
    properties = {name: value for name, value in sorted(found.values.items()) if value is not None}
    for name, kind in found.kinds.items():
        if kind == "phoneValue":
            properties[name] = {key: value for key, value in properties[name].items() if value}
    item: JsonObject = {
        "class": class_name,
        "creationTimeUnix": metadata.get("creationTimeUnix", 0),
        "id": metadata["id"],
        "lastUpdateTimeUnix": metadata.get("lastUpdateTimeUnix", 0),
        "properties": properties,
        "vectorWeights": None,
    }
    if "vectorBytes" in metadata:
        item["vector"] = metadata["vectorBytes"]
    if metadata["vectors"]:
        item["vectors"] = {vector["name"]: packed_vector(vector) for vector in metadata["vectors"]}
    return item
