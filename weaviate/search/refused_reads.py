"""Fallbacks for reads that the REST API refuses to an API key with limited permissions.

A key that may read only data, and no class definitions, gets its vectors here. `_objects/tenant_list.py` has the
fallback for lists.
"""

from __future__ import annotations

from collections.abc import Callable
from typing import TYPE_CHECKING, Any

from weaviate._server.catalog import ClassNotLoadedError
from weaviate._server.error_texts import RACES, is_forbidden
from weaviate.connect.floats import read_floats
from weaviate.connect.flow import Flow
from weaviate.connect.message_api import RefusedCall
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateGraphQLError
from weaviate.types import JsonObject

if TYPE_CHECKING:
    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.protobuf import messages


def unless_refused[T](flow: Flow[T], refusal: UnexpectedStatusCodeException) -> Flow[T]:
    """Run a fallback flow and return its result. If the fallback is also forbidden or unavailable, raise `refusal`.

    `refusal` is the error of the original REST request.
    """
    try:
        return (yield from flow)
    except UnexpectedStatusCodeException as error:
        if error.status_code in {403, 404, 405, 422} and not isinstance(error, ClassNotLoadedError):
            raise refusal from error
        raise
    except (RefusedCall, WeaviateGraphQLError) as error:
        if is_forbidden(str(error)):
            raise refusal from error
        raise


def read_with_fallback(
    connection: BaseConnection, read: Callable[..., Flow[JsonObject | None]], include: str | None, tenant: str | None
) -> Flow[JsonObject | None]:
    """Read one object with `read(include=include)`. If the REST API refuses its vectors, fetch them with a message.

    The error of the first read is raised if it has another cause, or if the fallback fails too.

    For any `include`, the REST API requires the permission to read the class. A message only requires the permission to
    read data:
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/handlers/rest/handlers_objects.go#L166-L178
    """
    try:
        return (yield from read(include=include))
    except UnexpectedStatusCodeException as error:
        if not (include == "vector" and is_forbidden(str(error))):  # the status is 403, or 400 before 1.40
            raise
        refusal = error
    for _ in range(RACES):  # another program may write the object between the two requests
        if (found := (yield from read())) is None:
            return None
        with_vectors = yield from unless_refused(_search_vectors(connection, found, tenant), refusal)
        if with_vectors is None:
            break
        if with_vectors["lastUpdateTimeUnix"] == found["lastUpdateTimeUnix"]:
            return found | {key: with_vectors[key] for key in ("vector", "vectors") if key in with_vectors}
    raise refusal


def _search_vectors(connection: BaseConnection, item: JsonObject, tenant: str | None) -> Flow[JsonObject | None]:
    """Fetch the vectors and the update time of `item` over the message API.

    Return None if the object is not found, or if the message API is unavailable.
    """
    from weaviate.connect.fallback import Fallback  # other reads need no messages
    from weaviate.search.filters import uuid_filter
    from weaviate.search.replies import packed_vector, search

    if not connection.apis.has_messages:
        return None
    message: messages.SearchRequest = {
        "uses127Api": True,
        "collection": item["class"],
        "tenant": tenant or "",
        "filters": uuid_filter([item["id"]]),
        "limit": 1,
        "properties": {"nonRefProperties": []},
        # The server returns the named vectors along with the unnamed vector.
        "metadata": {"uuid": True, "lastUpdateTimeUnix": True, "vector": True},
    }
    _, reply = yield from Fallback.attempt(connection.apis, search(message))
    if reply is None or not reply["results"]:
        return None
    metadata = reply["results"][0].metadata
    found: JsonObject = {"lastUpdateTimeUnix": metadata.get("lastUpdateTimeUnix", 0)}
    if "vectorBytes" in metadata:
        found["vector"] = read_floats(metadata["vectorBytes"])
    if metadata["vectors"]:
        found["vectors"] = {vector["name"]: _unpacked(packed_vector(vector)) for vector in metadata["vectors"]}
    return found


def _unpacked(vector: bytes | list[bytes]) -> list[Any]:
    return read_floats(vector) if isinstance(vector, bytes) else [read_floats(row) for row in vector]
