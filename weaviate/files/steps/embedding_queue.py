"""Holds converted rows back until the functions of `Embed` have computed their vectors, in batches."""

import math
from collections import deque
from collections.abc import Callable, Iterator
from itertools import islice
from operator import itemgetter
from typing import Any, NamedTuple

from weaviate._core.arguments import count_text
from weaviate._core.definitions import UNNAMED, multi_vector_names
from weaviate._core.objects import vectors_in
from weaviate._given.typed_objects import typed_object
from weaviate._server.declared_vectors import NO_VECTOR
from weaviate._server.embed import Embed, call_model, joined_text, single_embeds, text_name
from weaviate.batch._engine.sizing import Pacer
from weaviate.connect.flow import Flow, Pause
from weaviate.files.import_report import Note
from weaviate.files.options.given_vectors import text_column
from weaviate.files.plan.row_reader import RowReader
from weaviate.files.steps.destination import ReadPart
from weaviate.files.steps.job_context import JobContext
from weaviate.files.steps.reused_vectors import VectorReuse, drop_unnamed_columns
from weaviate.files.steps.row_counter import RowCounter
from weaviate.types import is_list_or_tuple

_DRY_RUN_VECTOR = [0.0]
"""Stands for each vector in a dry run, so that its row counts as a change."""

_MOST_HELD_ROWS = 2000
"""A row that waits for the model holds back at most this many rows that have their vectors."""

_ONE_BY_ONE = Note(
    "the model gets one text in each call, because the class refers to itself, so each object may need the uuid of "
    "the one before it. For larger batches, pass a list instead of a generator"
)


class _Row(NamedTuple):
    """A row that waits for one vector. Its `text` is None if it has none."""

    read: ReadPart
    position: int
    text: str | None


class EmbeddingQueue:
    """The last stage before `ready`. Rows leave it in their order, as soon as they have their vectors.

    The progress bar also gets the rows that `counter` counts as skipped, which never come here.
    """

    def __init__(self, job: JobContext, ready: deque[ReadPart], counter: RowCounter) -> None:
        self._advance: Callable[[int], None] | None = None
        self._job = job
        self._embeds = job.request.given_vectors.embeds
        self._declared = job.request.given_vectors.declared
        self._reuse = VectorReuse(job)
        self._uncompared: list[ReadPart] = []  # the chunks of a lookup, before their stored vectors are checked
        self._checked_reader: RowReader | None = None
        self._ready = ready
        self._held: deque[ReadPart] = deque()
        self._released = 0  # the number of rows that have left the first held chunk
        self._waiting = {name: deque[_Row]() for name in self._embeds}
        self._holds_target = False  # the next typed object may refer to a held one, which has no uuid yet
        self._pacers = {name: Pacer() for name in self._embeds}
        self._blank_texts = dict.fromkeys(self._embeds, 0)  # only for the vectors that have had no text so far
        self._counter = counter
        self._added = 0  # without the rows that were given up, so that the bar of a stopped job stays where it is
        self._passed = 0  # the rows of the chunks that have left
        self._shown = 0

    def show_progress_by(self, advance: Callable[[int], None]) -> None:
        """Move a progress bar with this function from now on."""
        self._advance = advance

    def add(self, read: ReadPart) -> None:
        """Hold a chunk of rows until they have their vectors."""
        if any(map(self._job.request.may_be_target, read.part.items)):
            self._holds_target = True
            if self._job.layout.is_stream:
                self._job.say(_ONE_BY_ONE)
        read.detach_last_row()
        if self._declared:
            self._check_declared(read)
        if read.stored or self._uncompared:
            self._uncompared.append(read)
        else:
            self._take_texts(read)

    def _check_declared(self, read: ReadPart) -> None:
        """Raise for a misspelled source, and drop the vectors that the declared model replaces."""
        plan = read.destination.plan
        if read.destination.reader is not self._checked_reader and any(it[0].__class__ is dict for it in read.entries):
            self._checked_reader = read.destination.reader
            if declared := self._job.request.declared:
                declared.check_sources({*plan.properties, *filter(None, map(plan.names.property_of, plan.columns))})
        drop_unnamed_columns(self._job, read, self._declared.values())

    def _compare(self) -> Flow[None]:
        """Compare the rows of a lookup with their objects. Unchanged rows are ready at once, because none is sent."""
        parts = yield from self._reuse.compare(self._uncompared)
        self._uncompared = []
        for read in parts:
            if read.is_unchanged:
                self._blank_texts.clear()
                self._added += len(read.entries)
                self._passed += len(read.entries)
                self._ready.append(read)
            else:
                self._take_texts(read)

    def _texts_of(self, read: ReadPart, position: int) -> dict[str, str | None]:
        """Return the text for each vector of a row. A declared vector that the row has already is left out."""
        values, _, own = read.entries[position]
        texts: dict[str, str | None] = {}
        for name, embed in self._embeds.items():
            if name not in self._declared:
                texts[name] = joined_text(_text_of(each, read, position) for each in single_embeds(embed))
            elif self._declared[name].found_in(vectors_in(own)) is None:
                texts[name] = self._declared[name].text(values)
            else:
                self._blank_texts.pop(name, None)
        return texts

    def _take_texts(self, read: ReadPart) -> None:
        """Take the texts of a chunk's valid rows, and hold the chunk. A row whose text can't be read fails."""
        for position, (values, _, _) in enumerate(read.entries):
            if isinstance(values, Exception):
                continue
            try:
                texts = self._texts_of(read, position)
            except Exception as error:  # noqa: BLE001 - reported with the row
                read.fail(position, ValueError(f"no text to embed: {type(error).__name__}: {error}"))
                continue
            for name, text in texts.items():
                self._waiting[name].append(_Row(read, position, text))
                if text:
                    self._blank_texts.pop(name, None)
                elif name in self._blank_texts:
                    self._blank_texts[name] += 1
        self._held.append(read)
        self._added += len(read.entries)
        self._release()

    def _has_batch(self, name: str, *, is_last: bool) -> bool:
        is_crowded = bool(self._declared) and self._added - self._passed > _MOST_HELD_ROWS
        size = 1 if is_last or self._holds_target or is_crowded else self._embeds[name].batch_size
        return len(self._waiting[name]) >= size

    def calls(self, *, is_last: bool) -> Iterator[Flow[None]]:
        """Yield a flow for each full batch, or with `is_last` for all rows. Run each one before taking the next."""
        self._show_progress()
        if self._uncompared:
            yield self._guarded(self._compare())
        while names := [name for name in self._embeds if self._has_batch(name, is_last=is_last)]:
            # The vector that is furthest behind comes first, so that an error wastes few paid vectors.
            yield self._guarded(self._embed_batch(max(names, key=lambda name: len(self._waiting[name]))))
        self._holds_target = False
        if is_last:
            self._report_blank_texts()

    def _report_blank_texts(self) -> None:
        """Log a note if no row had a text, as with a misspelled `row.get("text")`. Some blank texts are usual."""
        for name, count in self._blank_texts.items():
            if count:
                vector = f"vector {name!r}" if name else "vector"
                text = f"Embed computed no {vector} for {count_text(count)}, because every text is None or blank"
                self._job.say(Note(text))

    def _guarded(self, flow: Flow[None]) -> Flow[None]:
        """Run a flow that calls the model, and release its rows. After an error, the rows that still wait fail."""
        try:
            yield from flow
        except BaseException:  # the connection closes this generator if the function raises
            self.give_up("the embedding function failed before this row had its vector")
            raise
        self._release()

    def _embed_batch(self, name: str) -> Flow[None]:
        embed = self._embeds[name]
        waiting = self._waiting[name]
        batch = list(islice(waiting, embed.batch_size))
        rows = [row for row in batch if row.text and not isinstance(row.read.entries[row.position][0], Exception)]
        vectors = [_DRY_RUN_VECTOR] * len(rows)
        if rows and not self._job.is_dry:
            if (rate := self._job.rate) is not None:
                yield Pause(self._pacers[name].reserve(60 * len(rows) / rate, self._job.connection.clock(), math.inf))
            vectors = yield from call_model(embed, [row.text for row in rows if row.text])
        for (read, position, _), vector in zip(rows, vectors, strict=True):
            if vector:
                read.add_vectors(position, {name: _flattened(vector, name, read)})
            else:
                read.fail(position, ValueError(NO_VECTOR))
        for _ in batch:
            waiting.popleft()

    def _release(self) -> None:
        """Move the rows before the first waiting one to `ready`."""
        while self._held:
            read = self._held[0]
            waiting = [rows[0].position for rows in self._waiting.values() if rows and rows[0].read is read]
            end = min(waiting, default=len(read.entries))
            if end > self._released:
                self._ready.append(read.select(itemgetter(slice(self._released, end))))
            if waiting:
                self._released = end
                break
            self._released = 0
            self._passed += len(self._held.popleft().entries)
        self._show_progress()

    def _show_progress(self) -> None:
        """Advance the progress bar to the number of rows that are embedded, skipped or invalid."""
        finished = self._counter.skipped + self._added - self._count_waiting()
        if self._advance:
            self._advance(finished - self._shown)
        self._shown = finished

    def _count_waiting(self) -> int:
        """Return the number of rows that lack a vector. The longest queue has all of them."""
        return max(map(len, self._waiting.values()))

    def give_up(self, reason: str) -> None:
        """Move all chunks to `ready`. The rows that still wait fail with this reason, and the others can be sent."""
        self._added -= self._count_waiting()
        for rows in self._waiting.values():
            for read, position, _ in rows:
                read.fail(position, InterruptedError(reason))
            rows.clear()
        for read in self._uncompared:
            for position in range(len(read.entries)):
                read.fail(position, InterruptedError(reason))
            self._held.append(read)
        self._uncompared = []
        self._release()


def _flattened(vector: list[Any], name: str, read: ReadPart) -> list[Any]:
    """Return a vector of shape (1, n) as n numbers, unless its class may take it as a multi-vector with one row."""
    row = vector[0]
    if len(vector) > 1 or not is_list_or_tuple(row) or not row:
        return vector
    definition = read.destination.plan.definition
    may_have_rows = name in multi_vector_names(definition) if definition else name != UNNAMED
    return vector if may_have_rows else list(row)


def _text_of(embed: Embed, read: ReadPart, position: int) -> str | None:
    """Return the text of a row, or None if it is blank. Raises if the row lacks the property or column."""
    item = read.part.given(position)
    text: object
    if callable(embed.text):
        text = embed.text(item)
    elif typed := typed_object(item):  # the row of an update has only its key
        from weaviate.classes.record import find_property

        name = str(text_name(embed))
        found = find_property(type(typed), name)
        text = getattr(typed, found.attribute if found else name)
        text = None if read.destination.plan.edits.is_null(text) else text
    else:
        row = read.part.rows[position]
        properties = read.destination.reader.properties
        column = text_column(embed, row, properties, read.destination.plan.request.in_python)
        # The converted value is the one that is stored. A column that `columns` leaves out has none.
        text = read.entries[position][0].get(properties[column]) if column in properties else row[column]
    return joined_text([text])
