"""Leads converted rows through the steps that their job has listed, until they are ready for a sink."""

from collections import deque
from collections.abc import Callable, Generator, Iterable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import replace
from functools import partial
from typing import Any

from weaviate._core.terminal import progress_bar
from weaviate._given.object_kinds import traits_of
from weaviate._given.typed_objects import model_of
from weaviate._objects.queued_writes import uuid_in
from weaviate._write import rules
from weaviate._write.marks import READ, marks_of_many
from weaviate._write.write import Target, Write
from weaviate.connect.flow import Flow
from weaviate.files.import_report import ROW_ERRORS
from weaviate.files.plan.row_reader import Entry, RowReader
from weaviate.files.rows import Part, detached
from weaviate.files.steps.destination import Destination, ReadPart
from weaviate.files.steps.embedding_queue import EmbeddingQueue
from weaviate.files.steps.job_context import JobContext, Step
from weaviate.files.steps.row_counter import RowCounter
from weaviate.files.steps.stored_rows import StoredRows


class RowSteps:
    """Takes converted chunks by `add`, and puts them into `ready`, in the same order. Three stages can hold them.

    1. `settle` runs those of the `steps` that the plan needs.
    2. `stored` reads the objects that rows may harm.
    3. `EmbeddingQueue` calls the models, if the job `embeds`. So a refused row is never embedded.
    """

    def __init__(
        self,
        job: JobContext,
        counter: RowCounter,
        steps: Sequence[Step],
        stored: StoredRows | None,
        *,
        embeds: bool = True,
    ) -> None:
        self.counter = counter
        self.waiting: deque[ReadPart] = deque()
        self.ready: deque[ReadPart] = deque()
        self.has_embeds = embeds and bool(job.request.given_vectors.embeds)
        self._embedding = EmbeddingQueue(job, self.ready, counter) if self.has_embeds else None
        self._finish = self._embedding.add if self._embedding else self.ready.append
        self._job = job
        self._offered = steps, stored
        self._steps: list[Step] = []
        self._stored: StoredRows | None = None
        self._reader: RowReader | None = None  # that of the last plan for which steps were chosen
        self._overtakes_block = False

    def _choose(self, destination: Destination) -> None:
        """Add the steps that a new plan needs. The others stay, because rows of an earlier plan may wait."""
        steps, stored = self._offered
        self._steps = [step for step in steps if step in self._steps or step.applies_to(destination)]
        if stored and stored.is_needed:
            self._stored = stored
        self._reader = destination.reader

    def add(self, destination: Destination, part: Part, entries: list[Entry]) -> None:
        """Pass on a converted chunk, or hold it for `settle`."""
        if destination.reader is not self._reader:
            self._choose(destination)
        read = ReadPart(destination, part, entries, self.counter.next_numbers(len(entries)))
        if destination.reader.uuids.has_key:
            read = self.counter.separate(read)
        if block := self._job.block:
            uuids = [*(uuid for _, uuid, _ in read.entries), *filter(None, map(uuid_in, part.items))]
            self._overtakes_block |= any(block.queue.has_object(uuid, destination.tenant) for uuid in uuids)
        if self.waiting or any(step.wants(read) for step in self._steps):
            if self._job.layout.is_stream or self._job.request.has_functions:
                read.detach_last_row()
            self.waiting.append(read)
        else:
            self._pass_on(read)

    @property
    def is_due(self) -> bool:
        """True if so many rows wait for their stored objects that `settle` must run now."""
        return self._stored is not None and self._stored.is_due

    def settle(self, *, is_last: bool) -> Flow[None]:
        """Run the steps on the chunks that wait, and pass them on. `is_last` says that no more rows will come."""
        for step in self._steps:
            self.waiting = deque((yield from step.run(list(self.waiting))))
        request = self._job.request
        while self.waiting:
            if request.if_exists == "skip" and callable(request.vector):
                self.waiting[0] = _with_vectors(self.waiting[0], request.vector)
            self._pass_on(self.waiting.popleft())
        if self._stored:
            for read in (yield from self._stored.check(is_last=is_last)):
                self._finish(read)

    def _pass_on(self, read: ReadPart) -> None:
        if read.destination.reader.uuids.has_key:
            read = self.counter.with_repeats(read)
        if not (self._stored and self._stored.holds(read)):
            self._finish(read)

    def give_up(self, reason: str, unplanned: Iterable[Part]) -> None:
        """Move all waiting rows to `ready` as failures with this reason, and then the `unplanned` ones."""
        if self._embedding:
            self._embedding.give_up(reason)
        if self._stored:
            self.ready.extend(read.given_up(reason) for read in self._stored.take())
        waiting = [(read.part, read.numbers) for read in self.waiting]
        for part, numbers in [*waiting, *((part, self.counter.next_numbers(len(part.rows))) for part in unplanned)]:
            self.ready.append(ReadPart(self._job.main, part, [], numbers).given_up(reason))
        self.waiting.clear()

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
        return self._embedding.calls(is_last=is_last) if self._embedding else ()

    def take_overtaken_block(self) -> Any:
        """Return the job's `block` if a new row has the uuid of one of its items. Flush it before that row."""
        if not self._overtakes_block:
            return None
        self._overtakes_block = False
        self._job.block.start()
        return self._job.block

    def take_ready(self) -> Iterator[ReadPart]:
        """Remove and yield the chunks of converted rows that are ready to send."""
        while self.ready:
            yield self.ready.popleft()


class WriteRules(Step):
    """The step that runs the rules of `_write` on whole objects. It fails each row that they refuse."""

    def applies_to(self, _: Destination, /) -> bool:
        return not self._job.is_copy

    def wants(self, read: ReadPart) -> bool:
        return any(_marked_rows(read))

    def run(self, parts: list[ReadPart]) -> Flow[list[ReadPart]]:
        for read in parts:
            target = self._job.target_of(read.destination)
            yield from self._job.look_up.retry(partial(_apply_rules, target, read), target.class_name)
        return parts


def _apply_rules(target: Target, read: ReadPart) -> Flow[None]:
    writes = list(_marked_rows(read))
    if read.destination.reader.uuids.has_key:
        yield from target.read_ahead([it for _, it in writes if it.marks & READ and it.vector is None])
    for position, write in writes:
        try:
            yield from rules.check(target, write)
        except ROW_ERRORS as error:
            read.fail(position, error)
        else:
            read.change(position, write.values, read.entries[position][1], write.vector)


def _marked_rows(read: ReadPart) -> Iterator[tuple[int, Write]]:
    """Yield the position and the write of each row to which a rule may apply."""
    items = read.part.items
    if {dict}.issuperset(map(type, items)) and not marks_of_many(read.entries) & rules.triggers_of("import"):
        return
    for position, (values, uuid, vector) in enumerate(read.entries):
        if values.__class__ is dict:
            traits = traits_of(items[position] if items else None)
            model = model_of(traits.typed, None) if traits.marks & READ else None  # the planner serves new objects
            if write := rules.marked("import", model, uuid, values, vector, traits):
                yield position, write


def _with_vectors(read: ReadPart, compute: Callable[[Any], Any]) -> ReadPart:
    """Call the user's `vector` function, which gets only the rows that are not skipped."""
    read = replace(read, entries=list(read.entries))
    for position, (values, uuid, _) in enumerate(read.entries):
        try:
            if not isinstance(values, Exception):
                read.change(position, values, uuid, detached(compute(read.part.given(position))))
        except ROW_ERRORS as error:
            read.fail(position, error)
    return read
