"""The queue of a batch, which tracks the state of each item and decides which items are sent next."""

import threading
from collections import deque
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import replace
from functools import reduce
from itertools import chain, takewhile
from typing import TYPE_CHECKING, NamedTuple

from weaviate._given.typed_objects import Sent
from weaviate._write.held_writes import HeldWrite
from weaviate.batch._engine.cut_writes import CutWrites
from weaviate.batch._engine.failures import Failure, Report, read, sum_of
from weaviate.batch._engine.item_encoding import Form
from weaviate.batch._engine.items import SENT, STORED, Item, State
from weaviate.batch._engine.senders import Sender
from weaviate.batch._engine.sizing import Sizer
from weaviate.batch._engine.unclear_outcomes import LateWrites
from weaviate.batch.payloads import Kind
from weaviate.batch.results import BatchSnapshot, FailedItem
from weaviate.types import VectorInput


class _InterruptSafeCondition(threading.Condition):
    """A `Condition` whose `with` statement can't leave the lock held after Ctrl-C.

    `threading.Condition` acquires and releases its lock inside Python methods, which KeyboardInterrupt can interrupt.
    This class lets `with` call the methods of the lock directly.
    """

    if not TYPE_CHECKING:
        __enter__ = property(lambda self: self._lock.__enter__)
        __exit__ = property(lambda self: self._lock.__exit__)


class ItemQueue:
    """The items of a batch, in the order in which they were added. This class is thread-safe.

    The condition `changed` is notified when items get a result, return to the queue, or are released. The caller of a
    method whose name ends in `_locked` must hold the lock of `changed`.

    The counts stay consistent if Ctrl-C arrives at any moment. CPython raises KeyboardInterrupt only after calls and
    jumps, so statements that must take effect together have no call or jump between them. Keep it that way.
    """

    def __init__(self, cuts: CutWrites | None = None) -> None:
        self.cuts = cuts
        self._lock = threading.RLock()  # `wait` reacquires an `RLock` even after Ctrl-C, but not a `Lock`
        self.changed = _InterruptSafeCondition(self._lock)
        self.last_sequence = 0
        self._waiting: dict[Kind, deque[Item]] = {"object": deque(), "reference": deque()}
        self._waiting_bytes: dict[Kind, int] = {"object": 0, "reference": 0}
        self._unfinished: dict[int, Item] = {}
        self._chunks: dict[int, Sequence[Item]] = {}
        self._objects_sent: dict[str, Item] = {}
        self._by_uuid: dict[tuple[str, str | None], int] = {}
        self._last_indexed = 0
        self.is_abandoned = False
        self._start = 0
        self._older_indexes: dict[int, int] = {}
        self._stored = 0
        self._unknown = 0
        self._failed: dict[int, Failure] = {}
        self.last_failure = 0
        self._last_read = 0
        self.refused: dict[object, Failure] = {}
        self._failed_uuids: dict[tuple[str, str | None], set[str]] = {}  # class names by uuid and tenant
        self.undo: dict[tuple[str, str | None], Callable[[], None]] = {}
        """The `Item.undo` of the typed objects that are about to be added, by uuid and tenant."""
        self.late = LateWrites()
        self.deferrable: dict[str, Collection[str]] = {}
        """The reference properties of each class that an object is stored without, if one of their targets is missing.

        Only a job sets this. It finds such objects in `unlinked`, and adds their references later.
        """
        self.unlinked: deque[tuple[int, Item]] = deque()
        """The objects that were stored without their references, each with its index."""
        self.last_urgent = 0
        """Objects up to this sequence number don't wait for a full request, only for the objects in flight."""

    def add(
        self,
        kind: Kind,
        class_name: str,
        uuid: str,
        tenant: str | None,
        payload: bytes,
        form: Form,
        target: tuple[str | None, str] | None = None,
        refers_to: Sequence[str] = (),
        sender: Sender | None = None,
        held: HeldWrite | None = None,
        whole: bytes | None = None,
    ) -> None:
        """Append an object or reference to the queue. `Item` describes the arguments."""
        with self._lock:
            self.last_sequence = sequence = self.last_sequence + 1
            item = Item(sequence, kind, class_name, uuid, tenant, payload, form, target, refers_to, sender, held)
            item.whole = whole
            if self.undo and kind == "object":
                item.undo = self.undo.pop((uuid, tenant), None)
            size = len(payload)
            self._waiting_bytes[kind] += size
            self._unfinished[sequence] = item
            self._waiting[kind].append(item)

    def mark_saved(self, sent: Sent, uuid: str, tenant: str | None, vector: VectorInput | None) -> None:
        """Record a write on the typed object that is added next. If its item fails, its changes are unsaved again."""
        if undo := sent.undo(uuid, tenant):
            self.undo[uuid, tenant] = undo
        sent.mark_stored(uuid, tenant, vector)

    def add_objects(
        self,
        class_name: str,
        tenant: str | None,
        encoded: Sequence[tuple[str, bytes, Form]],
        sender: Sender | None = None,
    ) -> None:
        """Append several objects of one class and tenant. Each entry of `encoded` is `(uuid, payload, form)`."""
        with self._lock:
            items = [
                Item(sequence, "object", class_name, uuid, tenant, payload, form, None, (), sender)
                for sequence, (uuid, payload, form) in enumerate(encoded, self.last_sequence + 1)
            ]
            for item in reversed(items) if self.undo else ():
                item.undo = self.undo.pop((item.uuid, tenant), None)
            by_sequence = {item.sequence: item for item in items}
            size = sum(len(payload) for _, payload, _ in encoded)
            last = self.last_sequence + len(items)
            self.last_sequence = last
            self._waiting_bytes["object"] += size
            self._unfinished |= by_sequence
            self._waiting["object"] += items

    def add_failed(self, item: FailedItem, keys: tuple[object, ...] = ()) -> int:
        """Count an item that can't be sent as both added and failed. Return the serial number of the failure."""
        failure = Failure(item, keys)
        with self._lock:
            self.last_failure += 1
            self.last_sequence += 1
            self._failed |= {self.last_failure: failure}
            return self.last_failure

    def refuse(
        self, kind: Kind, class_name: str, uuid: str, tenant: str | None, payload: bytes, reason: str, *keys: object
    ) -> None:
        """Record a failure for an item that was not queued, because its call raises the error of an earlier request.

        The failure is removed again if `withdraw` is called with one of `keys`.
        """
        with self._lock:
            index = self.last_sequence - self._start
            failed = FailedItem(kind, class_name, uuid, tenant, payload, reason, None, 0, stored=False, index=index)
            self.expect_again([self._failed[self.add_failed(failed, keys)]])
            if kind == "object":
                self._failed_uuids.setdefault((uuid, tenant), set()).add(class_name)

    def expect_again(self, failures: Iterable[Failure]) -> None:
        """Index these failures by their keys, so that `withdraw` finds them if their items are added again."""
        with self._lock:
            self.refused |= {key: failure for failure in failures for key in failure.keys}

    def withdraw(self, key: object) -> None:
        """Remove the failure that `refuse` has recorded under this key, if any, because the item is added again."""
        with self._lock:
            if failure := self.refused.get(key):
                failure.is_withdrawn = True
                number = next((n for n, each in reversed(self._failed.items()) if each is failure), 0)
                self._failed.pop(number, None)
                for each_key in failure.keys:
                    self.refused.pop(each_key, None)

    @property
    def is_empty(self) -> bool:
        """True if no item is queued or in flight."""
        return not self._unfinished

    def has_object(self, uuid: str, tenant: str | None) -> bool:
        """Return True if an object with this uuid and tenant is queued or in flight, and not yet acknowledged.

        The index by uuid is built on demand, because few programs need it.
        """
        if self._last_indexed != self.last_sequence:
            with self._lock:
                if len(self._by_uuid) > 2 * len(self._unfinished):
                    self._by_uuid = {}
                    self._last_indexed = 0
                new = list(
                    takewhile(lambda item: item.sequence > self._last_indexed, reversed(self._unfinished.values()))
                )
                self._by_uuid |= {
                    (item.uuid, item.tenant): item.sequence for item in new[::-1] if item.kind == "object"
                }
                self._last_indexed = self.last_sequence
        found = self._unfinished.get(self._by_uuid.get((uuid, tenant), 0))
        return found is not None and not found.is_acknowledged

    def has_write_to(self, uuid: str, tenant: str | None) -> bool:
        """Return True if an object with this uuid and tenant, or a reference from it, is not yet acknowledged."""
        with self._lock:
            items = self._unfinished.values()
            return any(item.uuid == uuid and item.tenant == tenant and not item.is_acknowledged for item in items)

    def class_names(self, tenant: str | None) -> set[str]:
        """Return the classes and aliases in which objects or references of this tenant are queued or in flight."""
        with self._lock:
            return {item.class_name for item in self._unfinished.values() if item.tenant == tenant}

    def number_unfinished(self) -> int:
        """Return the number of items that are queued or in flight. This takes no lock."""
        return len(self._unfinished)

    def abandon(self) -> int:
        """Stop handing out items to send, and return the number of items without a result. This takes no lock."""
        self.is_abandoned = True
        return self.number_unfinished()

    def waiting(self, kind: Kind) -> int:
        """Return the number of queued objects or references, without the items in flight."""
        return len(self._waiting[kind])

    def is_full(self, sizer: Sizer, chunks: int = 1) -> bool:
        """Return True if the queued items fill `chunks` requests, by count or by bytes. Always False in manual mode."""
        if sizer.mode == "manual":
            return False
        objects = len(self._waiting["object"])
        references = len(self._waiting["reference"])
        if sizer.mode == "fixed":
            if objects + references >= chunks * sizer.sizes["object"]:
                return True
        elif objects >= chunks * sizer.sizes["object"] or references >= chunks * sizer.sizes["reference"]:
            return True
        limit = chunks * sizer.max_bytes
        return self._waiting_bytes["object"] >= limit or self._waiting_bytes["reference"] >= limit

    def take_next_locked(self, sizer: Sizer, *, flush: bool) -> list[Item]:
        """Take the items for the next request from the queue. Return an empty list if no request is ready.

        A request is ready if it is full, or with `flush=True` if it has any item. A reference is not taken while
        objects that were added before it are queued or in flight.
        """
        kind = self._next_kind(sizer, flush=flush)
        if kind is None:
            return []
        max_items = sizer.size(kind)
        if kind == "reference" and self.deferrable:
            max_items = _before_split_source(self._waiting[kind], max_items)
        return self.take_locked(kind, max_items, sizer.max_bytes)

    def _next_kind(self, sizer: Sizer, *, flush: bool) -> Kind | None:
        """Return the kind of items to send next, or None if nothing should be sent now."""
        if self.is_abandoned:
            return None
        objects = self._waiting["object"]
        references = self._waiting["reference"]
        full = flush or self.is_full(sizer)
        objects_in_flight = any(
            item.kind == "object" and item.state is SENT for chunk in self._chunks.values() for item in chunk
        )
        references_are_due = full and (len(references) >= sizer.size("reference") or not objects)
        if references and references_are_due:
            has_earlier_objects = objects and objects[0].sequence < references[0].sequence
            if has_earlier_objects:
                return "object"
            return None if objects_in_flight else "reference"
        fill_a_request = len(objects) >= sizer.size("object") or self._waiting_bytes["object"] >= sizer.max_bytes
        are_urgent = full or (objects and objects[0].sequence <= self.last_urgent)
        objects_are_due = flush or fill_a_request or (are_urgent and not objects_in_flight)
        return "object" if objects and objects_are_due else None

    def take_locked(self, kind: Kind, max_items: int, max_bytes: int, *, ordered: bool = True) -> list[Item]:
        """Take the oldest queued items of one kind, and mark them as in flight.

        The result has at most `max_items` items and `max_bytes` bytes, but a single larger item is allowed. It ends
        before an object whose uuid is in flight, so that the later of two writes wins. It also ends before an object
        that refers to an object in flight. With `ordered=True`, it ends before a reference that was added after a
        queued object. In a job, it ends before a reference whose source has references in flight.

        All items of the result have the same credentials. With `ordered=True`, it passes over the items of other users,
        which stay queued. Otherwise it ends before the first of them.
        """
        waiting = self._waiting[kind]
        objects = self._waiting["object"]
        end = objects[0].sequence if ordered and kind == "reference" and objects else self.last_sequence + 1
        sent = self._objects_sent if kind == "object" else self._sources_sent()
        taken: list[Item] = []
        sender = waiting[0].sender if waiting else None
        passed: set[str] = set()
        position = 0
        for _ in range(min(max_items, len(waiting))):
            item = waiting[position]
            if item.sequence >= end:
                break
            if (passed or item.sender is not sender) and not _may_join(item, sender, passed):
                if not ordered:
                    break
                passed.add(item.uuid)
                position += 1
                continue
            size = len(item.payload)
            max_bytes -= size
            if taken and max_bytes < 0:  # the first item is taken whatever its size
                break
            if item.uuid in sent and sent[item.uuid].state is SENT:
                break
            if item.refers_to and any(uuid in sent and sent[uuid].state is SENT for uuid in item.refers_to):
                break
            del waiting[position]
            self._waiting_bytes[kind] -= size
            item.attempts += 1
            item.state = SENT
            taken.append(item)
        if taken:
            self._chunks[taken[0].sequence] = taken
            if kind == "object":
                self._objects_sent.update({item.uuid: item for item in taken})
        return taken

    def _sources_sent(self) -> dict[str, Item]:
        """Return a job's references in flight by the uuid of their source, whose list must keep its order."""
        if not self.deferrable:
            return {}
        items = chain.from_iterable(self._chunks.values())
        return {item.uuid: item for item in items if item.kind == "reference" and item.state is SENT}

    def release(self, items: Sequence[Item]) -> None:
        """Record that the delivery of items has ended, and wake up waiting threads.

        `items` must be the same list that `take_locked` has returned.
        """
        with self.changed:
            if items and self._chunks.get(items[0].sequence) is items:
                del self._chunks[items[0].sequence]
            for item in items:
                if self._objects_sent.get(item.uuid) is item:
                    del self._objects_sent[item.uuid]
            self.changed.notify_all()

    def put_back(self, items: Sequence[Item]) -> None:
        """Return items that are still in flight to the front of the queue, in their original order.

        Acknowledged items count as stored instead.
        """
        with self.changed:
            self._mark_acknowledged_stored(items)
            for item in reversed(items):
                if item.state is SENT:
                    size = len(item.payload)
                    self._waiting_bytes[item.kind] += size
                    item.state = State.PENDING
                    self._waiting[item.kind].appendleft(item)
            if items and items[0].sender is not None:  # these items may have passed over older ones
                kind = items[0].kind
                self._waiting[kind] = deque(sorted(self._waiting[kind], key=lambda item: item.sequence))
            self.changed.notify_all()

    def mark_stored(self, items: Iterable[Item]) -> None:
        """Mark items in flight as stored. Items that were given up in the meantime stay failed."""
        with self.changed:
            for item in items:
                if item.state is not SENT:
                    continue
                if self._failed_uuids and item.kind == "object":
                    self._failed_uuids.get((item.uuid, item.tenant), set()).discard(item.class_name)
                if item.whole:
                    self.unlinked.append((self._index(item.sequence), item))
                item.state = STORED
                del self._unfinished[item.sequence]
                self._stored += 1
            self.changed.notify_all()

    def _mark_acknowledged_stored(self, items: Iterable[Item]) -> None:
        """End the wait of items for a late write. If anyone sent them again, that could undo a newer write."""
        self.mark_stored([item for item in items if item.is_acknowledged])

    def mark_failed(
        self, items: Iterable[Item], reason: str, status: int | None = None, *, called_back: bool = False
    ) -> None:
        """Mark items in flight as failed.

        If an earlier request may have stored an item, its outcome is recorded as unknown instead. `called_back=True`
        records that the user's callback receives the failure.
        """
        with self.changed:
            for item in items:
                if item.state is SENT:
                    self._fail(item, reason, status, called_back=called_back)
            self.changed.notify_all()

    def _fail(self, item: Item, reason: str, status: int | None, *, called_back: bool = False) -> None:
        unknown = 1 if item.doubtful else 0
        state = State.UNKNOWN if unknown else State.FAILED
        stored = None if unknown else False
        number = self.last_failure + 1
        failed_item = FailedItem(
            kind=item.kind,
            class_name=item.class_name,
            uuid=item.uuid,
            tenant=item.tenant,
            payload=item.whole or item.payload,
            reason=reason,
            status=status,
            attempts=item.attempts,
            stored=stored,
            index=self._index(item.sequence),
        )
        failed = {number: Failure(failed_item, is_called_back=called_back)}
        if not unknown and item.kind == "object":
            self._failed_uuids.setdefault((item.uuid, item.tenant), set()).add(item.class_name)
        if item.undo:
            item.undo()
        item.reason = reason
        item.state = state
        del self._unfinished[item.sequence]
        self._failed |= failed
        self.last_failure = number
        self._unknown += unknown

    def mark_reported(self, items: Iterable[Item], after: int) -> None:
        """Record that a call returns the results of these items. `after` is `last_failure` before they were sent."""
        with self._lock:
            indexes = {self._index(item.sequence) for item in items}
            for failure in self.failures(after):
                failure.is_reported = failure.is_reported or failure.item.index in indexes

    def _index(self, sequence: int) -> int:
        """Return the number of items that were added before the item `sequence`, since its `with` block began."""
        return self._older_indexes.get(sequence, sequence - self._start - 1)

    def missing_end(self, reference: Item) -> str | None:
        """Return "<class> <uuid>" for the source or target object of a reference, if that object has failed.

        Return None if neither object is known to have failed.
        """
        with self._lock:
            if reference.class_name in self._failed_uuids.get((reference.uuid, reference.tenant), ()):
                return f"{reference.class_name} {reference.uuid}"
            class_name, uuid = reference.target or (None, "")
            classes = self._failed_uuids.get((uuid, reference.tenant)) or self._failed_uuids.get((uuid, None))
            if classes and (class_name is None or class_name in classes):
                return f"{class_name or min(classes)} {uuid}"
        return None

    def pop(self, kind: Kind, index: int) -> Item:
        """Remove the queued item at `index` and return it. The item then counts as never added."""
        with self.changed:
            if not self._waiting[kind]:
                raise IndexError(f"pop from an empty batch: there is no {kind} in the queue")
            item = self._remove(kind, index)
            self.changed.notify_all()
        return item

    def clear(self, kind: Kind) -> None:
        """Remove all queued items of one kind. They then count as never added."""
        with self.changed:
            while self._waiting[kind]:
                self._remove(kind, -1)
            self.changed.notify_all()

    def _remove(self, kind: Kind, index: int) -> Item:
        waiting = self._waiting[kind]
        item = waiting[index]
        size = len(item.payload)
        del waiting[index]
        self._waiting_bytes[kind] -= size
        del self._unfinished[item.sequence]
        if item.undo:
            item.undo()
        return item

    def give_up(self, event: str) -> int:
        """Mark all queued items as failed, and all items in flight as unknown. Return the number of these items.

        `event` completes the reason of each failure, as in "not sent before the program ended". Acknowledged items
        count as stored.
        """
        with self.changed:
            self._mark_acknowledged_stored(self._unfinished.values())
            items = list(self._unfinished.values())
            self._chunks.clear()
            self._objects_sent.clear()
            for kind, waiting in self._waiting.items():
                self._waiting_bytes[kind] = 0
                waiting.clear()
            for item in items:
                item.doubtful = item.doubtful or item.state is SENT
                fate = "no response" if item.doubtful else "not sent"
                self._fail(item, f"{fate} before {event}", None)
            self.changed.notify_all()
        if self.cuts:
            self.cuts.warn(items)
        return len(items)

    def has_given_up(self, items: Sequence[Item]) -> bool:
        """Return True if `give_up` has ended the delivery of this result of `take_locked`, as at the end of a block."""
        return self._chunks.get(items[0].sequence) is not items

    def forget_late_writes(self) -> None:
        """Stop watching the requests that have timed out. Only the block or job that sent them may wait for them."""
        self.late = LateWrites()
        if self.cuts:
            self.cuts.forget()

    def take_report(self) -> Report:
        """Return the failures and counts of the items that have a result, and clear them in the queue."""
        with self._lock:
            counts = replace(self.snapshot(), added=self._stored + len(self._failed), pending=0, sent=0)
            finished = Report(self.failures(), counts)
            self._failed = {}
            self._stored = self._unknown = 0
            return finished

    def forget_finished(self) -> Report:
        """Reset the counts, failures and item indexes for a new block. Return the previous failures and counts.

        Items that are queued or in flight are kept.
        """
        with self._lock:
            self.refused = {}
            self._failed_uuids = {}
            self._older_indexes = {sequence: self._index(sequence) for sequence in self._unfinished}
            self._start = self.last_sequence
            return self.take_report()

    def is_done_locked(self, sequence: int, *, in_callback: bool) -> bool:
        """Return True if no item up to this sequence number is queued or in an unfinished delivery.

        With `in_callback=True`, a delivery counts as finished once all its items have a result. Otherwise a callback
        that flushes would wait for its own delivery.
        """
        if any(waiting and waiting[0].sequence <= sequence for waiting in self._waiting.values()):
            return False
        return all(
            first > sequence or (in_callback and all(item.state is not SENT for item in chunk))
            for first, chunk in self._chunks.items()
        )

    def is_idle_locked(self) -> bool:
        """Return True if no delivery is in progress."""
        return not self._chunks

    def number_failed(self) -> int:
        """Return the number of items that were not stored, or may not have been."""
        return len(self._failed)

    def read_number_failed(self) -> int:
        """Return the number of failed items, and mark the failures as read, so that the next block discards them."""
        with self._lock:
            for number in takewhile(lambda number: number > self._last_read, reversed(self._failed)):
                self._failed[number].is_read = True
            self._last_read = self.last_failure
            return len(self._failed)

    def failed(self) -> list[FailedItem]:
        """Return the items that were not stored, or may not have been, oldest failure first."""
        return [failure.item for failure in self.failures()]

    def failures(self, after: int = 0) -> tuple[Failure, ...]:
        """Return the failures whose serial number is above `after`, which is an earlier value of `last_failure`."""
        with self._lock:
            if not after:
                return (*self._failed.values(),)
            return tuple(each for number, each in self._failed.items() if number > after)

    def snapshot(self) -> BatchSnapshot:
        """Return the number of items in each state, all taken at the same moment."""
        with self._lock:
            pending = sum(map(len, self._waiting.values()))
            failed = len(self._failed)
            return BatchSnapshot(
                added=self._stored + failed + len(self._unfinished),
                stored=self._stored,
                failed=failed - self._unknown,
                unknown=self._unknown,
                pending=pending,
                sent=len(self._unfinished) - pending,
            )


def _before_split_source(references: deque[Item], max_items: int) -> int:
    """Return how many references to take, so that the next request has other sources and need not wait for this one."""
    if len(references) <= max_items:
        return max_items
    next_source = references[max_items].uuid
    number = max_items
    while number and references[number - 1].uuid == next_source:
        number -= 1
    return number or max_items  # one source may fill several requests


def _may_join(item: Item, sender: Sender | None, passed: set[str]) -> bool:
    """Return True if an item may go out in a request of `sender`, before older items with the uuids in `passed`."""
    if item.uuid in passed or not passed.isdisjoint(item.refers_to):
        return False
    return (item.sender and item.sender.credentials) == (sender and sender.credentials)


class CallerResults(NamedTuple):
    """The failures and counts that a caller sees: the report of ended blocks, plus the queues that are in use."""

    ended: Report
    queues: Sequence[ItemQueue]

    def read(self, kind: Kind) -> list[FailedItem]:
        """Return the failed objects or the failed references, and mark them as read."""
        self.ended.read_unlisted()
        return read(chain(self.ended.failures, *(queue.failures() for queue in self.queues)), kind)

    def read_number(self) -> int:
        """Return the number of failures, and mark them as read. This must be fast: programs call it for each item."""
        return self.ended.read_number() + sum(queue.read_number_failed() for queue in self.queues)

    def counts(self) -> BatchSnapshot:
        """Return the number of items in each state."""
        return reduce(sum_of, (queue.snapshot() for queue in self.queues), self.ended.counts)
