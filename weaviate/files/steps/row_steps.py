"""The steps between the conversion of rows and a sink, in their order."""

from __future__ import annotations

from collections import deque
from contextlib import contextmanager
from dataclasses import replace
from typing import TYPE_CHECKING, Any, cast

from weaviate._core.terminal import progress_bar
from weaviate._core.uuids import PackedUuids
from weaviate._write import rules
from weaviate._write.marks import READ, marks_of_many
from weaviate._write.write import Target, Write, model_of
from weaviate.data.queued_writes import uuid_in
from weaviate.files.import_report import ROW_ERRORS
from weaviate.files.rows import Part, detached
from weaviate.files.steps.destination import Destination, ReadPart
from weaviate.files.steps.earlier_rows import EarlierRows
from weaviate.files.steps.embedding_queue import EmbeddingQueue
from weaviate.files.steps.existing_rows import ExistingRows, SkippedReferences
from weaviate.files.steps.stored_rows import StoredRows
from weaviate.files.steps.twin_vectors import TwinVectors
from weaviate.types import TypedClass

if TYPE_CHECKING:
    from collections.abc import Callable, Generator, Iterable, Iterator

    from weaviate.connect.flow import Flow
    from weaviate.files.plan.row_reader import Converted, Entry
    from weaviate.files.steps.job_context import JobContext
    from weaviate.files.steps.key_spellings import OtherUuids
    from weaviate.files.steps.row_counter import RowCounter


class RowSteps:
    """Takes converted chunks by `add`, and puts them into `ready`, in the same order. Three stages can hold them.

    1. `settle` looks up other uuids, skips existing rows, runs the rules for writes, and drops outdated vectors.
    2. `StoredRows` reads the objects that rows may harm.
    3. `EmbeddingQueue` calls the models, at most `rate` texts per minute. So a refused row is never embedded.

    `block` is the engine of the caller's `with client.batch` block, if that has unsent items.
    """

    def __init__(
        self,
        job: JobContext,
        other_uuids: OtherUuids,
        counter: RowCounter,
        rate: float | None,
        block: Any,
        *,
        is_rehearsal: bool,
    ) -> None:
        self.counter = counter
        self.ready: deque[ReadPart] = deque()
        self.has_embeds = bool(job.request.given_vectors.embeds) and not is_rehearsal
        self.earlier = EarlierRows()
        self.used_uuids = PackedUuids()
        """With `delete_missing`, the uuids of all rows, including skipped ones."""
        self.skipped_references = SkippedReferences(job)
        self._embedding = EmbeddingQueue(job, self.ready, counter.tally, rate) if self.has_embeds else None
        self.stored = StoredRows(
            job, self._embedding.add if self._embedding else self.ready.append, is_rehearsal=is_rehearsal
        )
        self.unresolved: deque[ReadPart] = deque()
        """The chunks that wait for `settle`."""
        self._job = job
        self._other_uuids = other_uuids
        self._existing = ExistingRows(job.look_up, self.earlier) if job.request.if_exists == "skip" else None
        self._twins = TwinVectors(job)
        self._block = block
        self._overtakes_block = False

    def add(self, destination: Destination, part: Part, converted: Converted) -> None:
        """Pass on a converted chunk, or hold it for `settle`."""
        read = self.counter.number(destination, part, converted)
        if self._block:
            uuids = [*(uuid for _, uuid, _ in read.entries), *filter(None, map(uuid_in, part.items))]
            self._overtakes_block |= any(self._block.queue.has_object(uuid, destination.tenant) for uuid in uuids)
        if self._must_wait(read):
            if self._job.layout.is_stream or self._job.request.has_functions:
                read.detach_last_row()
            self.unresolved.append(read)
        else:
            self._pass_on(self.counter.with_repeats(read) if destination.reader.uuids.has_key else read)

    def _must_wait(self, read: ReadPart) -> bool:
        if self.unresolved or self._existing or self._other_uuids.applies_to(read) or self._twins.may_be_in(read):
            return True
        return not self._job.is_copy and any(_marked_rows(read))

    def settle(self) -> Flow[None]:
        """Run the first stage on the chunks that wait, and pass them on."""
        yield from self._other_uuids.resolve(list(self.unresolved))
        if self._existing:
            yield from self._skip(self._existing)
        for read in () if self._job.is_copy else self.unresolved:
            yield from _apply_rules(self._job.target_of(read.destination), read)
        while self._existing and callable(compute := self._job.request.vector) and self.unresolved:
            _compute_vectors(self.unresolved[0], compute)
            self._pass_on(self.counter.with_repeats(self.unresolved.popleft()))
        yield from self._twins.drop_outdated(list(self.unresolved))
        while self.unresolved:
            self._pass_on(self.counter.with_repeats(self.unresolved.popleft()))

    def _skip(self, existing: ExistingRows) -> Flow[None]:
        """Drop the waiting rows that already exist."""
        before = list(self.unresolved)
        for read in before:
            self._note_used(read)
        after = yield from existing.without(before)
        yield from self.skipped_references.check(before, after)
        self.counter.count_existing(sum(len(it.entries) for it in before) - sum(len(it.entries) for it in after))
        self.unresolved = deque(replace(read, older={}) for read in after if read.entries)

    def _pass_on(self, read: ReadPart) -> None:
        self._note_used(read)
        self.stored.add(read)

    def give_up(self, reason: str, unplanned: Iterable[Part]) -> None:
        """Move all waiting rows to `ready` as failures with this reason, and then the `unplanned` ones."""
        if self._embedding:
            self._embedding.give_up(reason)
        self.ready.extend(self.stored.give_up(reason))
        waiting = [(read.part, read.numbers) for read in self.unresolved]
        for part, numbers in [*waiting, *((part, self.counter.numbers_of(part)) for part in unplanned)]:
            self.ready.append(ReadPart(self._job.main, part, [], numbers).given_up(reason))
        self.unresolved.clear()

    @contextmanager
    def progress_bar(self, title: str, total: int | None, *, wanted: bool | None) -> Generator[Callable[[int], None]]:
        """Show a progress bar, and yield a function that advances it by a count.

        With `Embed`, that function does nothing. The bar follows the model instead.
        """
        with progress_bar(title, total, wanted=wanted) as advance:
            if self._embedding:
                self._embedding.show_progress_by(advance)
                yield lambda _: None
            else:
                yield advance

    def model_calls(self, *, is_last: bool = False) -> Iterable[Flow[None]]:
        """Return a flow for each due call of `Embed`. Send the rows in `ready` after each: they are paid for."""
        # The unsent items of a block may change an object after its lookup.
        return self._embedding.calls(is_last=is_last, may_leave_out=not self._block) if self._embedding else ()

    def take_overtaken_block(self) -> Any:
        """Return `block` if a new row has the uuid of one of its items. The caller must flush it before that row."""
        if not self._overtakes_block:
            return None
        self._overtakes_block = False
        self._block.start()
        return self._block

    def take_ready(self) -> Iterator[ReadPart]:
        """Remove and yield the chunks of converted rows that are ready to send."""
        while self.ready:
            yield self.ready.popleft()

    def _note_used(self, read: ReadPart) -> None:
        if self._job.request.delete_missing is not None:
            self.used_uuids.extend([uuid for values, uuid, _ in read.entries if not isinstance(values, Exception)])


def _marked_rows(read: ReadPart) -> Iterator[tuple[int, Write]]:
    """Yield the position and the write of each row to which a rule may apply. An update checks its patches later."""
    request = read.destination.plan.request
    if request.patches:
        return
    items = read.part.items
    if {dict}.issuperset(map(type, items)) and not marks_of_many(read.entries) & rules.triggers_of("import"):
        return
    for position, (values, uuid, vector) in enumerate(read.entries):
        if values.__class__ is dict:
            item: Any = items[position] if items else None
            was_read = isinstance(item, TypedClass) and cast("Any", item)._origin.was_read
            model = model_of(item, None) if was_read else None  # the planner creates what a new object needs
            if write := rules.marked("import", model, uuid, values, vector, item):
                yield position, write


def _apply_rules(target: Target, read: ReadPart) -> Flow[None]:
    """Correct the rows of a chunk, and put an error in place of the properties of each that is refused."""
    writes = list(_marked_rows(read))
    if read.destination.reader.uuids.has_key:
        yield from target.read_ahead([write for _, write in writes if write.marks & READ and write.vector is None])
    for position, write in writes:
        try:
            yield from rules.check(target, write)
        except ROW_ERRORS as error:
            read.fail(position, error)
        else:
            read.change(position, write.values, read.entries[position][1], write.vector)


def _compute_vectors(read: ReadPart, compute: Callable[[Any], Any]) -> None:
    """Call the user's `vector` function, which gets only the rows that are not skipped."""
    items = read.part.items or read.part.originals or read.part.rows
    entries = [_with_vector(entry, compute, item) for entry, item in zip(read.entries, items, strict=True)]
    for position, entry in enumerate(entries):
        read.change(position, *entry)


def _with_vector(entry: Entry, compute: Callable[[Any], Any], item: Any) -> Entry:
    values, uuid, _ = entry
    try:
        return entry if isinstance(values, Exception) else (values, uuid, detached(compute(item)))
    except ROW_ERRORS as error:
        return error, uuid, None
