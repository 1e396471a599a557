"""Creates the new objects of a sync in batches, where a batch can erase nothing.

A batch replaces an object that another program has created since the lookup. That is harmless only if the patch of the
row would have set every value anyway. A changed row stays a patch, because a batch renews the creation time.
"""

from collections.abc import Sequence
from contextlib import suppress

from weaviate._core.definitions import own_vector_names, properties_by_name, reference_targets, vectors_by_name
from weaviate._core.objects import vector_argument, vectors_of
from weaviate._server.catalog import look_up_class
from weaviate._server.patience import Patience
from weaviate.batch._engine.cut_writes import CutWrites
from weaviate.batch._engine.delivery import Delivery
from weaviate.batch._engine.item_encoding import Form, encode_object
from weaviate.batch._engine.items import Item, State
from weaviate.batch._engine.queue import ItemQueue
from weaviate.batch._engine.sizing import Pacer, Sizer
from weaviate.batch.settings import BatchSettings
from weaviate.connect.flow import Flow, Steps
from weaviate.exceptions import WeaviateBaseError
from weaviate.files.import_report import ROW_ERRORS
from weaviate.files.sinks.patches import IN_FLIGHT, Change, Failure, Outcome, Patches
from weaviate.types import JsonObject


class _WholeRow:
    """The values that a row must set or remove, so that it leaves nothing of an object of this class."""

    def __init__(self, definition: JsonObject) -> None:
        self._properties = properties_by_name(definition).keys()
        self._has_references = bool(reference_targets(definition))
        self._own_vectors = set(own_vector_names(definition))
        self._has_one_vector = len(vectors_by_name(definition)) == 1

    def is_set_by(self, change: Change) -> bool:
        if self._has_references or not change.body["properties"].keys() >= self._properties:
            return False
        given = vectors_of(change.body).keys()
        return given >= self._own_vectors or (self._has_one_vector and bool(given))  # that vector has several names


class NewObjects:
    """Sends changes through the delivery of the batch engine. Only one lane may call `send`.

    `outcomes` has the results by the numbers of the changes. A change without one must be sent alone. That includes a
    row which the server has rejected, so that it fails as any other row of an update does.
    """

    def __init__(self, patches: Patches, settings: BatchSettings, pacer: Pacer, patience: Patience) -> None:
        self.outcomes: dict[int, Outcome] = {}
        self.has_sent = False
        self._patches = patches
        self._connection = connection = patches.target.connection
        self._settings = settings
        self._patience = patience
        self._queue = ItemQueue(CutWrites(connection))
        self._sizer = Sizer(settings, pacer)
        self._last_tried = -1
        self._whole_row = _WholeRow(patches.definition) if patches.definition else None
        self._is_on = patches.request.delete_missing is not None and not patches.target.is_dry

    def takes(self, change: Change) -> bool:
        """Return True if a change is for a new object, and seems to have all its values. `send` checks that again."""
        return self._is_on and change.is_new and (self._whole_row is None or self._whole_row.is_set_by(change))

    def stop(self) -> None:
        """Send no more batches."""
        self._is_on = False

    def send(self, changes: Sequence[Change]) -> Steps[None]:
        """Create the objects of those changes that `takes` accepts. No change is tried twice."""
        untried = [change for change in changes if change.number > self._last_tried and self.takes(change)]
        if not untried:
            return
        self._last_tried = untried[-1].number
        creations = yield from self._connection.steps(self._queue_objects(untried))
        while items := self._next_request():
            self.has_sent = True
            self.outcomes |= {creations[item.uuid].number: IN_FLIGHT for item in items}
            retries = self._connection.retry_policy
            delivery = Delivery(
                self._connection, self._queue, self._sizer, self._settings, retries, patience=self._patience
            )
            result = yield from delivery.run(items)
            for item in items:
                self._record(creations[item.uuid], item)
            self._queue.release(items)
            self._queue.forget_finished()
            if result.errors:  # the request has failed as a whole, and single writes will show why
                self.stop()

    def _queue_objects(self, changes: Sequence[Change]) -> Flow[dict[str, Change]]:
        """Queue the objects of the whole rows, and return their changes by uuid, each with its checked `creation`."""
        yield from self._read_class()
        creations: dict[str, Change] = {}
        for change in filter(self.takes, changes):
            with suppress(WeaviateBaseError, *ROW_ERRORS):  # its single write reports the error
                body = yield from self._patches.checked_creation(change)
                self._queue.add_objects(body["class"], body.get("tenant"), [self._encoded(body)])
                creations[body["id"]] = change._replace(creation=body)
        return creations

    def _read_class(self) -> Flow[None]:
        """Another program may have added a property since the job began. Without the class, no row counts as whole."""
        definition = None
        with suppress(WeaviateBaseError):
            definition = (yield from look_up_class(self._patches.request.class_name)).definition
        if definition is None:
            self.stop()
        else:
            self._whole_row = _WholeRow(definition)

    def _encoded(self, body: JsonObject) -> tuple[str, bytes, Form]:
        name, uuid, vector = body["class"], body["id"], vector_argument(vectors_of(body))
        as_message = self._connection.apis.has_messages
        return uuid, *encode_object(body["properties"], name, uuid, vector, body.get("tenant"), as_message=as_message)

    def _next_request(self) -> list[Item]:
        if not self._is_on:
            return []
        with self._queue.changed:
            return self._queue.take_next_locked(self._sizer, flush=True)

    def _record(self, change: Change, item: Item) -> None:
        if item.state is State.STORED:
            self.outcomes[change.number] = "created"
            if change.sent:
                change.sent.mark_stored(item.uuid, item.tenant, vectors_of(change.creation or {}))
        elif item.state is State.FAILED:
            self.outcomes.pop(change.number, None)
        else:  # a patch would find an equal object, and leave it out of its index
            self.outcomes[change.number] = Failure(WeaviateBaseError(item.reason), item.attempts, stored=None)
