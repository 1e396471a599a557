"""Move the objects of a migration or a copy over the network: vectors in binary form, in requests that fit the link."""

from __future__ import annotations

from typing import TYPE_CHECKING

import orjson

from weaviate._core.definitions import UNNAMED
from weaviate._core.objects import vectors_of
from weaviate.batch.items import Item, batch_request, encode_object
from weaviate.batch.payloads import is_message
from weaviate.connect import operations
from weaviate.connect.fallback import Fallback
from weaviate.connect.message_api import MessagesUnavailableError, RefusedCall, batch_errors, needs_rest
from weaviate.connect.operations import decode_list, unexpected_status
from weaviate.data.arrow_columns import ArrowColumns, unpacked
from weaviate.data.object_messages import has_large_integers, search_objects, with_found_vectors
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateBaseError, WeaviateTimeoutError, item_error
from weaviate.search.filters import uuid_filter

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence
    from typing import TypeVar

    from weaviate._server.objects import Pager
    from weaviate.connect.flow import Flow
    from weaviate.connect.protobuf import messages
    from weaviate.connect.server_apis import ServerApis
    from weaviate.types import JsonObject

    T = TypeVar("T")

PAGE_SIZE = 500
BATCH_SIZE = 100


class ObjectTransfer:
    """Reads vectors and writes batches for one job, over the message API where the server has it.

    Messages never decide which objects exist, or what their properties are. Only the REST API returns these exactly.
    """

    def __init__(self, apis: ServerApis) -> None:
        self._apis = apis
        self._reads = _RequestSize(PAGE_SIZE)
        self._writes = _RequestSize(BATCH_SIZE)
        self._confirmed: set[tuple[str, frozenset[str]]] = set()
        """Classes with a set of vector names, for which the REST API has shown that messages leave no vector out."""

    def read(
        self, pager: Pager, names: Sequence[str], list_objects: Callable[[str | None], Flow[list[JsonObject]]]
    ) -> Flow[list[JsonObject]]:
        """Return the objects of `list_objects(include)` with their vectors, sorted by uuid.

        `names` are the vectors of the class that `pager` lists.
        """
        if self._apis.has_messages:
            listed = yield from list_objects(None)
            objects = yield from self._reads.in_parts(listed, lambda part: self._with_vectors(pager, names, part))
            if len(objects) == len(listed):  # else some were just deleted, and a short page would look like the end
                return sorted(objects, key=lambda item: item["id"])
        return (yield from list_objects("vector"))

    def write(self, bodies: Sequence[JsonObject], level: str | None) -> Flow[dict[str, str]]:
        """Create or replace objects, given as the REST API takes them. Return the reason for each uuid that failed."""
        errors = yield from self._writes.in_parts(bodies, lambda part: self._write(part, level))
        return {item["id"]: error for item, error in zip(bodies, errors, strict=True) if error}

    def _with_vectors(self, pager: Pager, names: Sequence[str], listed: Sequence[JsonObject]) -> Flow[list[JsonObject]]:
        which: messages.SearchRequest = {
            "collection": pager.class_name,
            "tenant": pager.tenant or "",
            "limit": len(listed),
            "filters": uuid_filter([item["id"] for item in listed]),
        }
        try:
            fallback, found = yield from search_objects(self._apis, pager.class_name, ArrowColumns([], names), which)
        except (RefusedCall, UnexpectedStatusCodeException):  # the list below works, or raises the usual error
            fallback, found = Fallback(), None
        if found and not (yield from self._has_all_vectors(pager, found)):
            found = None
        complete, others = with_found_vectors(listed, found or ())
        read_again = yield from pager.listed(others, "vector")
        fallback.report_success(self._apis)
        return unpacked(complete) + read_again

    def _has_all_vectors(self, pager: Pager, found: Sequence[JsonObject]) -> Flow[bool]:
        """Return True if the REST API has no further vector, for one object with each set of vector names.

        A vector that messages left out would be missing on both sides of a comparison, and be lost in silence.
        """
        samples = {frozenset(vectors_of(item)): item["id"] for item in found}
        for names, uuid in samples.items():
            if (pager.class_name, names) not in self._confirmed:
                stored = yield from pager.listed([uuid], "vector")
                if not stored or frozenset(vectors_of(stored[0])) != names:
                    return False
                self._confirmed.add((pager.class_name, names))
        return True

    def _write(self, bodies: Sequence[JsonObject], level: str | None) -> Flow[list[str | None]]:
        """Send one batch, and return the error of each object, or None."""
        context = f"Write objects to class {bodies[0]['class']}"
        fallback = Fallback()
        if self._apis.has_messages and (items := _as_messages(bodies)):
            fallback, errors = yield from Fallback.attempt(self._apis, _send_messages(items, level, context))
            if errors is not None:
                return errors
        body = operations.encoded(orjson.dumps({"objects": bodies}))
        response = yield operations.batch_objects_create.build(body=body, consistency_level=level)
        results = decode_list(response, context)
        fallback.report_success(self._apis)
        return [item_error(result) for result in results]


class _RequestSize:
    """The number of objects in one request. It is halved whenever a request was too large."""

    def __init__(self, most: int) -> None:
        self._most = most

    def in_parts(
        self, objects: Sequence[JsonObject], send: Callable[[Sequence[JsonObject]], Flow[list[T]]]
    ) -> Flow[list[T]]:
        """Run `send` for each part of the objects, and join the results."""
        results: list[T] = []
        size = self._most
        while part := objects[:size]:
            try:
                results += yield from send(part)
            except WeaviateBaseError as error:
                if len(part) == 1 or not _is_too_large(error):
                    raise
                size = len(part) // 2
            else:
                objects = objects[size:]
                self._most = size  # only now, because a server that has stalled fails at every size
        return results


def _is_too_large(error: WeaviateBaseError) -> bool:
    if isinstance(error, WeaviateTimeoutError):
        return error.sent
    return getattr(error, "status_code", None) == 413 or "i/o timeout" in str(error)


def _as_messages(bodies: Sequence[JsonObject]) -> list[Item] | None:
    """Encode objects as an import does. Return None if one of them arrives unchanged only as JSON."""
    if has_large_integers([body["properties"] for body in bodies]):
        return None
    items: list[Item] = []
    for number, body in enumerate(bodies):
        name, uuid, tenant = body["class"], body["id"], body.get("tenant")
        vectors = vectors_of(body)
        vector = vectors.get(UNNAMED) if vectors.keys() <= {UNNAMED} else vectors
        try:
            payload, _ = encode_object(body["properties"], name, uuid, vector, tenant, as_message=True)
        except (TypeError, ValueError):  # the server has stored this value, so the server decides
            return None
        if not is_message(payload):
            return None
        items.append(Item(number, "object", name, uuid, tenant, payload))
    return items


def _send_messages(items: Sequence[Item], level: str | None, context: str) -> Flow[list[str | None]]:
    response = yield batch_request(items, level, as_message=True)
    if needs_rest(response, len(items)):
        raise MessagesUnavailableError(response)
    errors = batch_errors(response)
    if errors is None:
        raise unexpected_status(response, context)
    reasons = {error["index"]: error["error"] for error in errors}
    return [reasons.get(item.sequence) for item in items]
