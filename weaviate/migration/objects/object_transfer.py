"""Read and write the objects of a migration or a copy, with binary vectors and requests that suit a slow network."""

from __future__ import annotations

import logging
import time
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import TYPE_CHECKING, cast

from weaviate._core.hints import with_advice
from weaviate._core.objects import vector_argument, vectors_of
from weaviate._objects.arrow_columns import ArrowColumns, unpacked
from weaviate._objects.object_messages import has_large_integers, search_objects, with_found_vectors
from weaviate._server.catalog import Catalog
from weaviate._server.error_texts import hides_after_rewrite, is_half_stored
from weaviate._server.listed_vectors import ListedVectors
from weaviate._server.objects import Pager
from weaviate._server.patience import took_too_long
from weaviate.batch._engine.item_encoding import encode_object
from weaviate.batch._engine.items import Item, batch_request
from weaviate.connect import operations
from weaviate.connect.fallback import Fallback
from weaviate.connect.flow import Flow, FlowStep, intercept
from weaviate.connect.message_api import MessagesUnavailableError, RefusedCall, batch_errors, needs_rest
from weaviate.connect.operations import decode_list, unexpected_status
from weaviate.connect.retry import Outcome
from weaviate.connect.server_apis import ServerApis
from weaviate.connect.transport import Response
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateConnectionError, item_error
from weaviate.search.filters import uuid_filter
from weaviate.types import JsonObject

if TYPE_CHECKING:
    from weaviate.connect.protobuf import messages


type ListObjects = Callable[[str | None], Flow[list[JsonObject]]]

_LOG = logging.getLogger("weaviate.migration")

PAGE_SIZE = 500
BATCH_SIZE = 100

_QUICK_SHARE = 1 / 3
"""A request is quick if it takes less than this share of the time after which one failed. Twice its size then fits."""


class _BatchSize:
    """The number of objects in a batch, which shrinks if requests time out or are too large.

    It grows again after quick requests, because an outage can look like a slow network.
    """

    def __init__(self) -> None:
        self.objects = BATCH_SIZE
        self._quick_seconds = 0.0
        self._quick_requests = 0
        self._needed_requests = 2

    def shrink(self, objects: int, time_limit: float) -> None:
        """Reduce the size to `objects`, after a larger request has failed.

        `time_limit` is the seconds after which that request timed out. If it is 0, the size never grows again.
        """
        self.objects = objects
        self._quick_seconds = _QUICK_SHARE * time_limit
        self._quick_requests = 0
        self._needed_requests *= 2  # back off, in case large requests keep failing

    def succeeded(self, objects: int, seconds: float) -> None:
        """Record a successful request. Double the size after several full requests in a row were quick."""
        if objects < self.objects:
            return
        self._quick_requests = self._quick_requests + 1 if seconds < self._quick_seconds else 0
        if self._quick_requests >= self._needed_requests:
            self.objects = min(2 * self.objects, BATCH_SIZE)
            self._quick_requests = 0


class HalfStoredObjects:
    """Records the objects that a job has left half stored: they are stored, but searches can miss them.

    Such an object equals its source, so no comparison finds it. A step that is retried would pass over it, and succeed.
    The job therefore keeps this record until it has reported them.
    """

    def __init__(self) -> None:
        self._reasons: dict[str, dict[tuple[str | None, str], str]] = {}

    def note(self, class_name: str, tenant: str | None, failed: Mapping[str, str]) -> None:
        """Record the half-stored objects among `failed`. Log them too, because the job may not reach its end."""
        uuids = [uuid for uuid, reason in failed.items() if hides_after_rewrite(reason)]
        if uuids:
            self.add(class_name, tenant, {uuid: failed[uuid] for uuid in uuids})
            place = f"{class_name}, tenant {tenant}" if tenant else class_name
            _LOG.warning("%s: a write has left these objects half stored: %s", place, ", ".join(uuids))

    def add(self, class_name: str, tenant: str | None, reasons: Mapping[str, str]) -> None:
        """Record objects that are stored, but that searches can miss for these reasons."""
        self._reasons.setdefault(class_name, {}).update({(tenant, uuid): text for uuid, text in reasons.items()})

    def of(self, class_name: str) -> dict[tuple[str | None, str], str]:
        """Return the error of each half-stored object of a class, by tenant and uuid."""
        return dict(self._reasons.get(class_name, {}))


class ObjectTransfer:
    """Reads vectors and writes batches for one job, over the message API where the server has it.

    Messages never decide which objects exist, or what their properties are. Only the REST API returns these exactly.
    """

    def __init__(self, apis: ServerApis, clock: Callable[[], float] = time.monotonic) -> None:
        self.listed_vectors: ListedVectors | None = ListedVectors(Catalog(apis), raises=lambda _: True)
        """The workaround for lists that lack named vectors. It raises every error, since a copy would lose them."""
        self.half_stored = HalfStoredObjects()
        self.cut: set[str] = set()
        """The uuids in the writes that may have been cut off. A vector index may lack them."""
        self._apis = apis
        self._clock = clock
        self._batch_size = _BatchSize()
        self._page_sizes = {False: PAGE_SIZE, True: PAGE_SIZE}
        """The page size that the network can carry in time, without vectors (False) and with them (True)."""
        self._confirmed: set[tuple[str, frozenset[str]]] = set()
        """Classes with a set of vector names, for which the REST API has shown that messages leave no vector out."""

    @classmethod
    def as_json(cls, listed_vectors: ListedVectors | None) -> ObjectTransfer:
        """Return a transfer that uses only the REST API, for a few objects.

        If `listed_vectors` is None, the objects in a list can lack their named vectors.
        """
        transfer = cls(ServerApis())
        transfer.listed_vectors = listed_vectors
        return transfer

    def read(self, pager: Pager, vectors: Sequence[str] | None, list_objects: ListObjects) -> Flow[list[JsonObject]]:
        """Return the objects that `list_objects(include)` reads from `pager`, sorted by uuid.

        `vectors` names all vectors of the class, or is None to read none. Pages get smaller if they take too long.
        """
        has_vectors = vectors is not None

        def read_at_most(size: int) -> Flow[list[JsonObject]]:
            pager.limit = self._page_sizes[has_vectors] = min(size, pager.limit)
            return list_objects(None) if vectors is None else self._read_whole(pager, vectors, list_objects)

        pager.limit = self._page_sizes[has_vectors]
        return (yield from pager.fit(pager.limit, read_at_most))

    def write(self, bodies: Sequence[JsonObject], level: str | None) -> Flow[dict[str, str]]:
        """Create or replace objects, given as the REST API takes them. Return the reason for each uuid that failed."""
        errors: list[str | None] = []
        size = self._batch_size.objects
        time_limit = 0.0
        messages_arrive = self._apis.messages_arrive
        while part := bodies[len(errors) : len(errors) + size]:
            started = self._clock()
            try:
                write = self._write(part, level, messages_arrive=messages_arrive)
                results = yield from intercept(write, partial(self._note_cut, part))
            except (UnexpectedStatusCodeException, WeaviateConnectionError) as error:
                outcome = error if isinstance(error, WeaviateConnectionError) else cast("Response", error.response)
                seconds = self._clock() - started
                is_too_large = getattr(outcome, "status_code", None) == 413
                if len(part) == 1 or not (is_too_large or took_too_long(outcome, seconds)):
                    raise
                size = len(part) // 2
                time_limit = 0.0 if is_too_large else seconds
            else:
                errors += self._note_half_stored(part, results)
                if size < self._batch_size.objects:  # only now, because a server that has stalled fails at every size
                    self._batch_size.shrink(size, time_limit)
                self._batch_size.succeeded(len(part), self._clock() - started)
                size = self._batch_size.objects
        return {item["id"]: error for item, error in zip(bodies, errors, strict=True) if error}

    def _note_cut(self, bodies: Sequence[JsonObject], step: FlowStep) -> Flow[Response]:
        """Send one request of a write, and add its objects to `cut` if it may have been cut off, or was retried."""
        is_answered = False
        try:
            response = yield step
            is_answered = response.status_code < 500 and response.attempts == 1
            return response
        finally:
            if not is_answered:
                self.cut.update(body["id"] for body in bodies)

    def _note_half_stored(self, bodies: Sequence[JsonObject], errors: Sequence[str | None]) -> list[str | None]:
        """Record the half-stored objects of a batch. Return its errors, with advice on how to repair these objects."""
        advised = [with_advice(error) if error and is_half_stored(error) else error for error in errors]
        failed = {body["id"]: error for body, error in zip(bodies, advised, strict=True) if error}
        self.half_stored.note(bodies[0]["class"], bodies[0].get("tenant"), failed)
        return advised

    def _read_whole(self, pager: Pager, names: Sequence[str], list_objects: ListObjects) -> Flow[list[JsonObject]]:
        if self._apis.has_messages:
            listed = yield from list_objects(None)
            objects: list[JsonObject] = []
            size = pager.limit
            for start in range(0, len(listed), size):
                objects += yield from self._with_vectors(pager, names, listed[start : start + size])
            if len(objects) == len(listed):  # else some were just deleted, and a short page would look like the end
                return sorted(objects, key=lambda item: item["id"])
        return (yield from list_objects("vector"))

    def _with_vectors(self, pager: Pager, names: Sequence[str], listed: Sequence[JsonObject]) -> Flow[list[JsonObject]]:
        which: messages.SearchRequest = {
            "collection": pager.class_name,
            "tenant": pager.tenant or "",
            "limit": len(listed),
            "filters": uuid_filter([item["id"] for item in listed]),
        }
        try:
            fallback, found = yield from search_objects(self._apis, pager.class_name, ArrowColumns([], names), which)
        except RefusedCall, UnexpectedStatusCodeException:  # the list below works, or raises the usual error
            fallback, found = Fallback(), None
        if found and not (yield from self._has_all_vectors(pager, found)):
            found = None
        complete, others = with_found_vectors(listed, found or ())
        read_again = yield from pager.listed(others, "vector")
        fallback.report_success(self._apis)
        return unpacked(complete) + read_again

    def _has_all_vectors(self, pager: Pager, found: Sequence[JsonObject]) -> Flow[bool]:
        """Return True if the search messages have returned all vectors of the objects `found`.

        For each set of vector names, one object is read again over the REST API. Without that check, a vector that
        messages leave out would be missing on both sides of a comparison, and be lost.
        """
        samples = {frozenset(vectors_of(item)): item["id"] for item in found}
        for names, uuid in samples.items():
            if (pager.class_name, names) not in self._confirmed:
                stored = yield from pager.listed([uuid], "vector")
                if not stored or frozenset(vectors_of(stored[0])) != names:
                    return False
                self._confirmed.add((pager.class_name, names))
        return True

    def _write(
        self, bodies: Sequence[JsonObject], level: str | None, *, messages_arrive: bool
    ) -> Flow[list[str | None]]:
        """Send one batch, and return the error of each object, or None.

        If messages are known to arrive, one that takes too long is not sent again as JSON, which is larger.
        """
        started = self._clock()

        def falls_back(outcome: Outcome) -> bool:
            if messages_arrive and took_too_long(outcome, self._clock() - started):
                return False
            is_refused = isinstance(outcome, Response) and needs_rest(outcome, len(bodies))
            return is_refused or self._apis.needs_fallback(outcome)

        context = f"Write objects to class {bodies[0]['class']}"
        fallback = Fallback()
        if self._apis.has_messages and (items := _as_messages(bodies)):
            try:
                fallback, errors = yield from Fallback.attempt(self._apis, _send_messages(items, level), falls_back)
            except MessagesUnavailableError as error:
                raise unexpected_status(error.response, context) from None
            if errors is not None:
                return errors
        # The connection would retry an encoded batch as it is, even one that is too large. The job retries this one.
        body: JsonObject = {"objects": bodies}
        response = yield operations.batch_objects_create.build(body=body, consistency_level=level)
        results = decode_list(response, context)
        fallback.report_success(self._apis)
        return [item_error(result) for _, result in zip(bodies, results, strict=True)]


def _send_messages(items: Sequence[Item], level: str | None) -> Flow[list[str | None]]:
    response = yield batch_request(items, level, as_message=True)
    errors = batch_errors(response)
    if errors is None or needs_rest(response, len(items)):
        raise MessagesUnavailableError(response)
    reasons = {error["index"]: error["error"] for error in errors}
    return [reasons.get(item.sequence) for item in items]


def _as_messages(bodies: Sequence[JsonObject]) -> list[Item] | None:
    """Encode objects for a batch message. Return None if a message would change a value, so that JSON is needed."""
    if has_large_integers([body["properties"] for body in bodies]):
        return None
    items: list[Item] = []
    for number, body in enumerate(bodies):
        name, uuid, tenant = body["class"], body["id"], body.get("tenant")
        vector = vector_argument(vectors_of(body))
        try:
            payload, form = encode_object(body["properties"], name, uuid, vector, tenant, as_message=True)
        except TypeError, ValueError:  # the server has stored this value, so the server decides
            return None
        if not form.is_message:
            return None
        items.append(Item(number, "object", name, uuid, tenant, payload, form))
    return items
