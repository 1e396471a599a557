"""Holds back the rows of an import that may harm a stored object, reads these objects, and asks the rules for writes.

A refusal stops the import, and not only its row: the rows of one source have the same mistake.
"""

from __future__ import annotations

import time
from collections import deque
from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from dataclasses import replace
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from weaviate._core.arguments import DEFAULT_VECTOR, count_text
from weaviate._core.definitions import (
    UNNAMED,
    has_several_shards,
    names_of_hashes,
    own_vector_names,
    properties_by_name,
    reference_targets,
    vectors_by_name,
    without_dropped_vectors,
)
from weaviate._core.error_causes import Cause, cause_of
from weaviate._core.objects import vector_column, vectors_in, vectors_of
from weaviate._core.uuids import PackedUuids, is_uuid, read_uuid
from weaviate._given.typed_objects import read_uuid_of
from weaviate._objects.expired_objects import ExpiringClass
from weaviate._objects.tenant_list import TenantPager
from weaviate._server.catalog import when_loaded
from weaviate._server.error_texts import is_tenancy_wrong, is_tenant_missing
from weaviate._write import marks, rules
from weaviate._write.imported_rows import ImportedRow, given_fields, lacking_fields, unreadable
from weaviate._write.write import Target, Traits
from weaviate.connect.flow import Flow
from weaviate.exceptions import WeaviateBaseError, WriteRefusedError
from weaviate.files.plan.import_plan import DUMPED_UUID
from weaviate.files.rows import PART_BYTES, SURVEYED_ROWS, size_of
from weaviate.files.steps.destination import Destination, ReadPart
from weaviate.files.steps.earlier_rows import CheckAhead
from weaviate.files.steps.job_context import JobContext
from weaviate.files.steps.reused_vectors import may_count_vectors
from weaviate.files.steps.uuid_look_up import is_unanswerable
from weaviate.types import JsonObject, is_mapping

if TYPE_CHECKING:
    from weaviate.files.steps.stored_values import Found

_WAITING_SECONDS = 1.0
_REUSE_SECONDS = 10.0
"""The rows of a stream wait this long with `embed`, where each lookup pays for a check of the model."""
_HELD_BYTES = 4 * PART_BYTES
_PAGES_AT_ONCE = 4
"""This many pages of objects are read or checked side by side on a distant server."""


class StoredRows:
    """The stage that holds rows back until their objects were read. It comes before `Embed`, which costs money.

    In a rehearsal, the rows that pass are not written.
    """

    def __init__(self, job: JobContext, *, is_rehearsal: bool = False) -> None:
        self.is_due = False
        """True if `check` should run now."""
        self._is_on = True
        self._is_rehearsal = is_rehearsal
        self._job = job
        self._ahead = CheckAhead(job)
        self._finder: DoubtfulRows | None = None
        self._held: deque[ReadPart] = deque()
        self._doubtful: list[ImportedRow] = []
        self._passed = PackedUuids()
        self._rows = self._bytes = 0
        self._deadline = 0.0
        self._is_empty: bool | None = None
        self._refusal: WriteRefusedError | None = None

    @property
    def is_needed(self) -> bool:
        """True if the rows of the newest plan may stand for stored objects that must be read."""
        main = self._job.main
        may_find_objects = main.reader.uuids.may_find_objects or main.plan.has_dumped_uuids
        return (self._applies and may_find_objects) or self._may_reuse(main) or self._ahead.applies_to(main)

    @property
    def _applies(self) -> bool:
        main = self._job.main
        is_empty = self._is_empty or (main.was_empty and self._trusts_lists)
        may_replace = self._job.request.if_exists == "replace" and main.reader.uuids.has_key
        return self._is_on and main.may_have_objects and not (is_empty or may_replace)

    @property
    def _trusts_lists(self) -> bool:
        """False if a list may be empty only because a replica is stale, or a shard is away."""
        main = self._job.main
        return not (self._job.look_up.level_for(main) or has_several_shards(main.plan.definition or {}))

    def leave_to_rehearsal(self, path: str | None) -> bool:
        """Return True if another run must check all rows before the first write. This stage then checks none.

        The ways out of some refusals give the rows other uuids, which would store the first rows twice.
        """
        job = self._job
        layout = job.layout
        if layout.is_cut or layout.is_stream or job.request.has_functions or not self._applies:
            return False
        if not (job.main.renumbers or job.main.plan.has_dumped_uuids):
            return False
        is_short = layout.count is not None and layout.count <= SURVEYED_ROWS
        if is_short and not (path and Path(path).stat().st_size > PART_BYTES):
            return False  # all its rows are held at once
        self._is_on = False
        return True

    def holds(self, read: ReadPart) -> bool:
        """Hold back a chunk of rows until `check`, or return False if it can go on."""
        # The rows of a backup have other destinations. They are meant to replace what was stored since.
        if read.destination is self._job.main and self._applies:
            self._doubtful += self._doubts_about(read)
        if self._doubtful or self._held or self._may_reuse(read.destination) or self._checks_ahead(read):
            self._hold(read)
        else:
            self._released(read)
        return bool(self._held)

    def _checks_ahead(self, read: ReadPart) -> bool:
        return not (self._is_rehearsal or self._is_empty) and self._ahead.wants(read)

    def _may_reuse(self, destination: Destination) -> bool:
        """Return True if the objects of these rows may have vectors that the client's `embed` would compute again."""
        main, request = self._job.main, self._job.request
        if not request.given_vectors.declared or self._is_rehearsal:
            return False
        has_objects = main.may_have_objects and not (self._is_empty or main.was_empty)
        return destination is main and has_objects and main.reader.uuids.has_key and bool(main.plan.definition)

    def _doubts_about(self, read: ReadPart) -> Iterator[ImportedRow]:
        job = self._job
        if self._finder is None or self._finder.reader is not job.main.reader:  # the plan has changed
            self._finder = DoubtfulRows(job.main, may_erase="erased-values" in job.connection.accepted)
        return self._finder.keyed(read) if job.main.reader.uuids.has_key else self._finder.copies(read)

    def _hold(self, read: ReadPart) -> None:
        layout = self._job.layout
        if read.entries and (layout.is_stream or self._job.request.has_functions):
            self._detach_last_row(read)
        if not self._held:
            self._deadline = time.monotonic() + (
                _REUSE_SECONDS if self._may_reuse(read.destination) else _WAITING_SECONDS
            )
        self._held.append(read)
        self._rows += len(read.entries)
        if not layout.is_in_memory:
            self._bytes += size_of(read.part.rows) if read.part.size is None else read.part.size
        # The next typed object may refer to a held one, which has no uuid yet.
        has_target = any(map(self._job.request.may_be_target, read.part.items))
        is_late = layout.is_stream and time.monotonic() > self._deadline
        self.is_due |= self._rows >= self._most_rows() or self._bytes >= _HELD_BYTES or has_target or is_late

    def _most_rows(self) -> int:
        reads_pages = self._may_reuse(self._job.main) or not self._doubtful
        return SURVEYED_ROWS * (_PAGES_AT_ONCE if reads_pages and self._job.connection.saves_round_trips else 1)

    def _detach_last_row(self, read: ReadPart) -> None:
        values = read.entries[-1][0]
        read.detach_last_row()
        if self._doubtful and self._doubtful[-1].values is values:
            self._doubtful[-1] = replace(self._doubtful[-1], values=read.entries[-1][0])

    def _released(self, read: ReadPart) -> ReadPart:
        if self._applies and read.destination is self._job.main and read.destination.reader.uuids.has_key:
            with suppress(TypeError, ValueError):  # a row with an invalid uuid fails
                self._passed.extend(read.valid_uuids())
        return read

    def check(self, *, is_last: bool) -> Flow[Iterable[ReadPart]]:
        """Read the objects of the held rows. Refuse a row that would harm one, or else release the rows."""
        if self._refusal:  # the import flushes its rows once more before it ends
            raise self._refusal
        if not (self._held and (is_last or self.is_due)):
            return ()
        reuses = self._may_reuse(self._held[0].destination)
        lacks_vectors = reuses and may_count_vectors(self._job, self._rows)
        found = None
        if reuses or self._doubtful:
            found = yield from self._read_and_judge(is_last=is_last, is_whole=reuses, with_vectors=not lacks_vectors)
        stored, existing = (found.objects, set(found.objects)) if found and reuses else (None, None)
        checks = not reuses and all(map(self._checks_ahead, self._held))
        is_indexed = checks and (yield from self._ahead.passes(self._held))
        marked = partial(replace, stored=stored, existing=existing, lacks_vectors=lacks_vectors, is_indexed=is_indexed)
        return (self._released(marked(it) if it.destination is self._job.main else it) for it in self.take())

    def _read_and_judge(self, *, is_last: bool, is_whole: bool, with_vectors: bool) -> Flow[Found | None]:
        try:
            found = yield from self._read(is_last=is_last, is_whole=is_whole, with_vectors=with_vectors)
            if found:
                yield from self._refuse_harm(found)
        except WriteRefusedError as refusal:
            self._refusal = refusal
            raise
        return found

    def _refuse_harm(self, found: Found) -> Flow[None]:
        target = self._job.target_of(self._job.main)
        for row in self._doubtful:
            if row.uuid in found.unclear or (yield from _seems_harmful(target, row, found)):
                yield from self._job.look_up.retry(partial(self._check_alone, target, row), target.class_name)

    def _check_alone(self, target: Target, row: ImportedRow) -> Flow[None]:
        """Ask the rules with the exact object, as the consistency level of the writes has it."""
        job = self._job
        if row.uuid in self._passed:  # the last row of a key wins
            return
        expiring = ExpiringClass.of(job.connection, target.tenant, target.level, job.request.given_class)
        if expiring and not (yield from when_loaded(target.class_name, expiring.has(row.uuid or ""))):
            return
        row.stored = None
        row.is_of_sync = job.request.delete_missing is not None
        try:
            yield from rules.check(target, row)
        except WriteRefusedError as refusal:
            earlier = self._held[0].numbers[0]
            if not earlier or row.marks == marks.PARTIAL or self._is_rehearsal or job.is_dry:
                raise
            raise WriteRefusedError(
                f"{refusal}. With another uuid=, leave out the first {count_text(earlier, 'row')}, "
                "which this import has sent"
            ) from None

    def take(self) -> Iterator[ReadPart]:
        """Remove and yield the held rows."""
        self._doubtful = []
        self._rows = self._bytes = 0
        self.is_due = False
        while self._held:
            yield self._held.popleft()

    def _read(self, *, is_last: bool, is_whole: bool, with_vectors: bool) -> Flow[Found | None]:
        """Return the objects of the doubtful rows, with the values that are in doubt, or those of all rows whole.

        Return None if they can't be read, and the rows may replace them unseen.
        """
        from weaviate.files.steps.stored_values import Found, StoredValues, read_whole_objects

        job = self._job
        main = job.main
        if main.plan.definition is None:
            raise unreadable(main.class_name, "the key lacks the permission read_collections")
        rows = self._doubtful
        doubtful = [row.uuid or "" for row in rows]
        vectors = set[str]().union(*(row.lacking_vectors for row in rows))
        values = StoredValues(job, self._properties_in_doubt(), vectors)
        try:
            if not is_last and (yield from self._finds_no_objects()):
                return Found({}, set())
            if is_whole:
                uuids = {uuid for read in self._held for uuid in read.valid_uuids()}
                return (yield from read_whole_objects(job, uuids, set(doubtful), with_vectors=with_vectors))
            return (yield from values.read(doubtful))
        except WeaviateBaseError as error:
            # The first objects may create the tenant. Otherwise they fail, with the right cause.
            if is_tenant_missing(str(error)) or cause_of(str(error)) is Cause.TENANT_NOT_ACTIVE:
                return Found({}, set())
            self._check_unseen(error)
            return None

    def _check_unseen(self, error: WeaviateBaseError) -> None:
        """Raise unless the rows may replace their objects unseen, after the read of these has failed with `error`."""
        if not is_unanswerable(error):
            raise error
        if self._job.request.if_exists == "replace" or not self._doubtful:
            return
        if is_tenancy_wrong(str(error)):  # the advice to replace them would fail too
            raise error
        raise unreadable(self._job.main.class_name, str(error)) from error

    def _properties_in_doubt(self) -> set[str]:
        names = set[str]().union(*(row.lacking_properties for row in self._doubtful))
        names.update(path.partition(".")[0] for row in self._doubtful for path in row.lacking_fields)
        if any(row.marks & marks.IMPLIED_KEY for row in self._doubtful):
            definition = self._job.main.plan.definition or {}
            names |= properties_by_name(definition).keys() - reference_targets(definition).keys()
        return names

    def _finds_no_objects(self) -> Flow[bool]:
        """Look once whether the class is empty, which saves all later lookups. A sample of keys has shown that too."""
        main = self._job.main
        if self._is_empty is None and main.spellings is None and self._trusts_lists:
            pager = TenantPager(self._job.connection, main.class_name, main.tenant, 1, [])
            self._is_empty = not (yield from pager.page(""))
        return bool(self._is_empty)


def _seems_harmful(target: Target, row: ImportedRow, found: Found) -> Flow[bool]:
    """Return True if the rules refuse a row for the values that a query has shown."""
    stored = found.objects.get(row.uuid or "")
    if stored is None:
        return False
    if row.marks == marks.PARTIAL and not (stored.get("properties") or vectors_of(stored)):
        return False  # the usual case, for speed: the object has none of the values in doubt
    row.stored = [stored]
    try:
        yield from rules.check(target, row)
    except WriteRefusedError:
        return True
    return False


class DoubtfulRows:
    """Marks the rows that one reader has converted. With `may_erase`, it marks none for what they lack."""

    def __init__(self, destination: Destination, *, may_erase: bool) -> None:
        self.reader = destination.reader
        self._plan = plan = destination.plan
        self._definition = definition = {} if may_erase else without_dropped_vectors(plan.definition or {})
        self._common_marks = marks.IMPLIED_KEY if destination.renumbers else 0
        if plan.definition is None and not may_erase:  # any row may lack something
            self._common_marks |= marks.PARTIAL
        dropped = {plan.names.property_of(column) for column in plan.names.roles.dropped}
        known = properties_by_name(definition)
        self._properties = {name for name in known if name not in dropped}
        filled = {column: known[name] for column, name in self.reader.properties.items() if name and name in known}
        self._nested = {column: item for column, item in filled.items() if item.get("nestedProperties")}
        self._erasable = set(plan.names.roles.dropped)
        for column, item in self._nested.items():
            self._erasable |= given_fields(item, plan.layout.cells_of(column))
        # The reader leaves out the hashes of an export, because the server would hash them again.
        self._hashes = set(names_of_hashes(definition) if plan.layout.classes else ())
        embedded = plan.request.given_vectors.embeds
        self._own_vectors = [name for name in own_vector_names(definition) if name not in embedded]
        self._lacking: dict[tuple[str, ...], set[str]] = {}

    def copies(self, read: ReadPart) -> Iterator[ImportedRow]:
        """Yield the rows without a key that come from a dump, or are typed objects that were read."""
        if self._plan.definition is None:
            return
        if self._plan.has_dumped_uuids:
            for row in read.part.rows:
                if row.__class__ is dict and is_uuid(uuid := row.get(DUMPED_UUID)):
                    yield ImportedRow(read_uuid(uuid), {}, None, Traits(), marks.COPY, key_column=DUMPED_UUID)
        for item in read.part.items:
            if item.__class__ is not dict and (uuid := read_uuid_of(item, self._plan.request.tenant)):
                yield ImportedRow(uuid, {}, None, Traits(), marks.COPY)

    def keyed(self, read: ReadPart) -> Iterator[ImportedRow]:
        """Yield the rows with a key whose stored objects must be read."""
        key_column = self._plan.names.uuid or ""
        for row, (values, uuid, vector) in zip(read.part.rows, read.entries, strict=True):
            if values.__class__ is not dict or uuid in read.new_uuids:
                continue
            properties = self._lacking_properties(row, values)
            vectors = self._lacking_vectors(row, vector) if self._own_vectors else ()
            fields = self._lacking_fields(row, values) if self._nested else ()
            if found := self._common_marks | (marks.PARTIAL if properties or fields or vectors else 0):
                yield ImportedRow(
                    uuid,
                    values,
                    None,
                    Traits(),
                    found,
                    lacking_properties=properties,
                    lacking_fields=fields,
                    lacking_vectors=vectors,
                    key_column=key_column,
                )

    def _lacking_properties(self, row: JsonObject, values: JsonObject) -> Collection[str]:
        """Return the properties for which a row has neither a column nor a value."""
        columns = tuple(row)
        lacking = self._lacking.get(columns)
        if lacking is None:
            if len(self._lacking) > 100:  # sparse rows can all differ
                self._lacking.clear()
            written = {self.reader.properties.get(column) for column in columns} - self._hashes
            lacking = self._lacking[columns] = {name for name in self._properties if name not in written}
        return lacking if lacking.isdisjoint(values) else lacking.difference(values)

    def _lacking_fields(self, row: JsonObject, values: JsonObject) -> Collection[str]:
        """Return the paths of the nested fields for which a row has no key, and a table no cell."""
        paths = (lacking_fields(it, values.get(it["name"]), row.get(column)) for column, it in self._nested.items())
        return set[str]().union(*paths) - self._erasable

    def _lacking_vectors(self, row: JsonObject, vector: Any) -> Collection[str]:
        """Return the own vectors for which a row has neither a value, nor a column, nor an argument."""
        own = self._own_vectors
        if vector is not None and own == [UNNAMED] and not is_mapping(vector):  # the usual case
            return ()
        given = self._plan.request.given_vectors
        covered = {*given.embeds, *given.by_name, *vectors_in(vector)}
        covered.update(name for name, column in self.reader.vector_columns.items() if column in row)
        covered.update(name for name in (UNNAMED, *own) if self._plan.names.is_dropped(vector_column(name)))
        if not covered:
            return own
        of_class = vectors_by_name(self._definition)
        if len(of_class) == 1:  # the only vector needs no name
            return ()
        if covered - of_class.keys():  # the server may take the unnamed vector and `default` for each other
            covered |= {UNNAMED, DEFAULT_VECTOR}
        return [name for name in own if name not in covered]
