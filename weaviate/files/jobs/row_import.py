"""Turns the rows of a source into objects that are ready to send, with as few requests as possible."""

from __future__ import annotations

import os
import time
from collections import deque
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace
from itertools import compress
from operator import itemgetter
from pathlib import Path
from typing import TYPE_CHECKING, Any

import orjson

from weaviate._core.arguments import class_name_of
from weaviate._core.definitions import omit, properties_by_name
from weaviate._core.uuids import CONTENT
from weaviate._server.catalog import ClassLookUp, look_up_class, read_class
from weaviate.connect.encoding import encode_json
from weaviate.data.objects import typed_object
from weaviate.data.user_models import check_required, row_names
from weaviate.files.import_report import CompactCounter, FileError, ImportCounts, Note, ReplacedRows
from weaviate.files.jobs.class_setup import are_all_invalid, may_set_up, set_up
from weaviate.files.jobs.existing_rows import ExistingRows, OlderUuids, repeat_uuid
from weaviate.files.jobs.key_spellings import KeySpellings
from weaviate.files.jobs.twin_vectors import TwinVectors
from weaviate.files.jobs.uuid_look_up import UuidLookUp
from weaviate.files.plan.import_plan import ImportPlan
from weaviate.files.plan.option_checks import check_options_apply
from weaviate.files.plan.plan_notes import notes_of, notes_on_index
from weaviate.files.plan.row_reader import Destination, ReadPart, RowReader
from weaviate.files.plan.row_uuids import KEY_ADVICE
from weaviate.files.sources.base_source import PART_BYTES, ROW_ERRORS, SURVEYED_ROWS, Part, Source, size_of, survey_rows
from weaviate.files.sources.exported_schema import needed_classes, read_classes
from weaviate.files.sources.file_sources import check_options, open_file
from weaviate.files.sources.import_request import ImportRequest
from weaviate.files.sources.object_source import PART_ROWS, ObjectSource, RowGroups, detached
from weaviate.files.sources.table_sources import TableSource, open_table
from weaviate.files.values.column_names import UUID_COLUMN, UUID_NAMES, PropertyKey, property_name
from weaviate.types import is_object
from weaviate.warnings import warn_caller

if TYPE_CHECKING:
    from collections.abc import Callable, Iterator, Sequence

    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.files.import_report import UuidCounter
    from weaviate.files.plan.row_reader import Entry
    from weaviate.types import JsonObject

_UUID_OF = itemgetter(1)
_TABLE_ROWS = 200
_WAITING_SECONDS = 1.0
"""Buffered rows are processed when the next part arrives after this time, even if the buffer is not full."""


class RowImport:
    """Converts the rows of an import to objects.

    `feed` takes parts, which are chunks of consecutive rows. `ready` has their objects in the same order.

    First call `open`, `find_class`, `survey` and `start`, in this order. `open` and `survey` read the source.
    `find_class` and `start` are flows, which send requests.

    `level` is the consistency level of the writes. `is_command` is True for `weaviate import`, where the rows of a file
    of failed objects go to the class and the tenant that they name.
    """

    source: Source
    main: Destination

    def __init__(
        self,
        objects: Any,
        request: ImportRequest,
        connection: BaseConnection,
        say: Callable[[Note], None],
        *,
        level: str | None,
        is_command: bool = False,
    ) -> None:
        if isinstance(objects, Mapping):
            raise TypeError("objects must be a list or another iterable of objects, one dict was given: use [object]")
        check_options(request.options)
        self.objects: Any = objects
        names = row_names(request.given_class, connection)
        self.request = replace(request, row_names=names, is_strict=connection.validation == "schema")
        self.is_command = is_command
        self.is_file = isinstance(objects, (str, os.PathLike))
        self.tally = ImportCounts()
        self.ready: deque[ReadPart] = deque()
        self.is_dry = False
        """True for a dry run, which must not create a class or a property."""
        self._say = say
        self._reported = set[str]()
        self._class = ClassLookUp(None, may_exist=False)
        self._knows_class = False
        self._first_row: JsonObject = {}
        self._other_destinations: dict[tuple[str, str | None], Destination] = {}
        self._counter: UuidCounter = CompactCounter()
        self._replaced = ReplacedRows(None)
        self._connection = connection
        self._look_up = look_up = UuidLookUp(connection, level)
        self._older = OlderUuids(look_up, self.say)
        self._existing = ExistingRows(look_up) if request.if_exists == "skip" else None
        self._unchecked_spellings: KeySpellings | None = None
        self._twins = TwinVectors(look_up, self.say)
        self._first_of_repeated: dict[str, JsonObject] = {}
        self._unplanned: deque[Part] = deque()  # parts that wait for the plan to cover their columns
        # Converted parts that wait for a lookup, each with the older uuids that its rows may have.
        self._unresolved: deque[tuple[ReadPart, dict[int, list[str]]]] = deque()
        self._looks_ahead = False
        self._has_checked_options = False
        self._has_only_invalid_rows = False
        self._fed = self._numbered = 0
        self._waiting = 0
        self._waiting_bytes = 0
        self._deadline = 0.0

    def say(self, note: Note) -> None:
        """Report a note to the user, unless the same text was already reported."""
        if note.text not in self._reported:
            self._reported.add(note.text)
            self._say(note)

    def open(self) -> None:
        """Open the source if it is a table or an iterable. Files need the class, so `survey` opens them later."""
        if not self.is_file:
            table = self.objects if isinstance(self.objects, Source) else open_table(self.objects)
            self.source = table or ObjectSource(self.objects, self.request)
            self._first_row = self.source.first_row()

    def find_class(self) -> Flow[None]:
        """Fetch the class definition if the import needs it, so that the survey can skip existing properties."""
        name = self.request.class_name
        self._knows_class = not name or self.is_file or self._needs_class(self._first_row)
        if name and self._knows_class:
            self._class = yield from look_up_class(name)
            if not (self._class.may_exist or self.request.creates):
                self._class = ClassLookUp((yield from read_class(name)), may_exist=True)

    def _needs_class(self, row: JsonObject) -> bool:
        """Return True if the class definition is needed to convert this row.

        It is not needed for a plain import of rows that only have integers and the vector that the user named.
        """
        request = self.request
        if request.uuid == CONTENT or request.options or request.patches or self.source.index or self._existing:
            return True
        if request.row_names or isinstance(request.uuid, (str, PropertyKey)) or any(request.given_vectors.first()):
            return True
        vectors = self.request.roles.vectors or {}
        return not all(
            name == vectors.get("") or (type(value) is int and name == property_name(str(name)) not in UUID_NAMES)
            for name, value in row.items()
        )

    def survey(self) -> None:
        """Survey the columns of the source, if it can be read twice, and make the import plan.

        Raises `FileError` if the format of a file is ambiguous.
        """
        definition = self._class.definition
        options = self.request.options
        if self.is_file:
            self.source = open_file(os.fsdecode(self.objects), options, properties_by_name(definition or {}))
        elif isinstance(self.source, ObjectSource):
            self.source.takes_stored_objects = "properties" not in properties_by_name(definition or {})
        if schema := options.get("schema"):
            classes = read_classes(Path(schema).read_bytes(), str(schema))
            self.source.classes = needed_classes(classes, self.request.class_name)
        plan = ImportPlan(self.source, self.request, self._class)
        plan.survey()
        plan.decide()
        plan.check()
        if self.source.count is not None and not (self.source.is_file and self.source.is_cut):
            self.request.given_vectors.check_count(self.source.count - self.source.skipped_count)
        if may_set_up(plan) and not (self.source.is_cut or self.source.has_failed_rows):
            self._has_only_invalid_rows = are_all_invalid(
                plan, map(plan.edits.edit_part, self.source.parts(PART_ROWS, ()))
            )
        self.main = Destination(plan, knows_class=self._knows_class, may_have_objects=self._class.may_exist)
        self._replaced = ReplacedRows(self.source.counter)
        self._looks_ahead = self.source.is_stream and not self.request.has_functions
        key = plan.names.uuid
        if key and plan.derives_uuids:
            repeats = plan.columns[key].repeats
            if repeats and repeats.found:
                self._read_first_rows(key, set(repeats.found))

    def _read_first_rows(self, key: str, wanted: set[str]) -> None:
        """Save the properties of the first row for each `wanted` value of the column `key`, for `were_merged`."""
        reader = RowReader(self.main.plan)
        names = [key, *reader.properties]
        parts = map(self.main.plan.edits.edit_part, self.source.parts(_TABLE_ROWS, ()))
        for row in (row for part in parts for row in part.rows if row.__class__ is dict):
            if (text := str(row.get(key)).strip()) in wanted:
                wanted.remove(text)
                with suppress(*ROW_ERRORS):
                    values = reader.values.read({name: row.get(name) for name in names})
                    self._first_of_repeated[values[UUID_COLUMN]] = orjson.loads(encode_json(values, "row"))
                if not wanted:
                    return

    def start(self) -> Flow[None]:
        """Report the notes about the plan, and create the class and the properties that the import needs."""
        plan = self.main.plan
        if self.is_command and self.request.class_name and not self.main.may_have_objects:
            origin = "it is created from its schema" if plan.classes else "the server creates it from the data"
            self.say(Note(f"{self.request.class_name} does not exist, so {origin}"))
        first = {name: column.first for name, column in plan.columns.items()}
        if self._needs_class(first) or any(map(plan.needs_definition, first)):
            yield from self._fetch_class(self.main)
        plan.merges_rows = yield from self._older.were_merged(self.main, self._first_of_repeated)
        yield from self._prepare(self.main)

    def groups(self, batch_size: int | None) -> RowGroups:
        """Return a `RowGroups` that collects this import's objects, or the rows of its table, into chunks."""
        row_of = self.source.row_of if isinstance(self.source, ObjectSource) else dict[str, Any]
        return RowGroups(row_of, self.request, batch_size)

    def parts(self, batch_size: int | None) -> Iterator[Part]:
        """Return an iterator over the rows of the source, in chunks whose size suits the source and the batch size."""
        source = self.source
        has_functions = self.request.has_functions
        if isinstance(source, ObjectSource) and (source.is_stream or has_functions):
            return self.groups(batch_size).parts(source.objects)
        if has_functions and source.is_file:  # what a function returns is encoded before its next call
            return source.parts(1, ())
        if has_functions:
            return self.groups(batch_size).parts(row for part in source.parts(_TABLE_ROWS, ()) for row in part.rows)
        is_remote = self.source.counter is not None  # then each part may be a call
        size = SURVEYED_ROWS if is_remote else min(PART_ROWS, batch_size or PART_ROWS)
        if isinstance(self.source, TableSource) and size == PART_ROWS:
            size = _TABLE_ROWS
        return self.source.parts(size, self.main.plan.vector_columns().values())

    def feed(self, part: Part) -> bool:
        """Convert a part (a chunk of rows) to objects, or buffer it if it has new columns or needs a lookup.

        Returns True if the caller must run `settle` before feeding the next part.
        """
        self._fed += len(part.rows)
        self.request.given_vectors.check_count(self._fed, is_complete=False)
        self.tally.read += len(part.rows)
        if part.skipped:
            self.tally.skip(part.skipped)
        destination = self.main if part.shard is None else self._destination_of(part, part.shard)
        if self.request.patches and _is_typed(part):
            self._check_typed_update()
        part = destination.plan.edits.edit_part(part)
        # An import sees several rows before it chooses a decimal mark, so an update has to wait for them too.
        reads_ahead = self._is_streamed_update and any(
            map(destination.plan.has_unclear_number, filter(is_object, part.rows))
        )
        if self._unplanned or reads_ahead or not destination.covers(part):
            self._unplanned.append(self._safe_to_buffer(part))
            is_first = len(self._unplanned) == 1 and len(destination.seen) <= PART_ROWS
            return (is_first and not reads_ahead) or self._is_due(part)
        self._read(destination, part)
        return bool(self._unresolved) and (self._is_streamed_update or self._is_due(part))

    def check_vectors_used(self) -> None:
        """Raise `ValueError` if the source has ended before the vectors that were passed beside it."""
        self.request.given_vectors.check_count(self._fed)

    def _check_typed_update(self) -> None:
        """Raise `TypeError` if options select columns, because an update sends all changes of a typed object."""
        roles = self.request.roles
        if roles.selected or roles.dropped:
            raise TypeError(
                "columns and rename can't leave out properties of typed objects in an update, "
                "which sends all of their changes: pass dicts instead"
            )

    @property
    def _is_streamed_update(self) -> bool:
        """Return True for an update from a source that can be read only once, such as a generator.

        The rows of such an update are looked up without waiting for more rows.
        """
        return self.request.patches and self.source.is_stream

    def _is_due(self, part: Part) -> bool:
        """Count a chunk of rows as buffered, and return True if the buffered rows should be processed now.

        That is the case after enough rows, bytes or time, and for a typed object. More columns allow more rows, because
        planning takes time for each column.
        """
        if not self._waiting:
            self._deadline = time.monotonic() + _WAITING_SECONDS
        self._waiting += len(part.rows)
        self._waiting_bytes += size_of(part.rows) if part.size is None else part.size
        is_full = self._waiting >= max(SURVEYED_ROWS, len(self.main.seen)) or self._waiting_bytes >= PART_BYTES
        return is_full or time.monotonic() > self._deadline or _is_typed(part)

    def _safe_to_buffer(self, part: Part) -> Part:
        """Return a chunk of rows that is safe to buffer. Rows of a stream are copied: a generator may reuse them."""
        if not self.source.is_stream:
            return part
        return replace(part, rows=list(map(detached, part.rows)), originals=list(map(detached, part.originals)))

    def settle(self, *, is_last: bool = False) -> Flow[None]:
        """Process the buffered rows and move them to `ready`: plan new columns, and look up existing objects.

        There is one exception. If a stream is imported into a new class, the first call leaves the rows buffered, so
        that types are inferred from more rows. `is_last` says that no more rows will come, so the rows are always
        processed.
        """
        if self._unplanned:
            first = self._unplanned[0]
            destination = self.main if first.shard is None else self._destination_of(first, first.shard)
            rows = [row for part in self._unplanned for row in part.rows if row.__class__ is dict]
            if first.shard or any(map(self._needs_class, rows)):
                yield from self._fetch_class(destination)
            is_new = destination.knows_class and not destination.may_have_objects
            waits = self._looks_ahead and is_new and not (is_last or _is_typed(first))
            self._looks_ahead = False
            if waits:
                return
            survey_rows(rows, destination.plan.column)
            yield from self._prepare(destination, self._unplanned)
            while self._unplanned:
                self._read(destination, self._unplanned[0])
                self._unplanned.popleft()
        yield from self._check_keys()
        yield from self._older.restore(self._unresolved)
        if self._existing:
            yield from self._skip(self._existing)
        yield from self._twins.drop_outdated([read for read, _ in self._unresolved])
        while self._unresolved:
            self._make_ready(self._unresolved.popleft()[0])
        self._waiting = self._waiting_bytes = 0

    def _check_keys(self) -> Flow[None]:
        """Warn before a row is written whose key a stored object has under a uuid that can't be derived from it."""
        parts = [read for read, _ in self._unresolved]
        if self._unchecked_spellings is None or not parts:
            return
        text = yield from self._unchecked_spellings.check(parts, self._older)
        if text and (self.is_command or self.source.counter is not None):  # the tasks of Ray show no warnings
            self.say(Note(text))
        elif text:
            warn_caller(text, UserWarning)
        # Reset this last, so that no row is sent if the warning is raised as an error.
        if text or not self._unchecked_spellings.strays:
            self._unchecked_spellings = None

    def _skip(self, existing: ExistingRows) -> Flow[None]:
        """Drop the buffered rows that already exist, and call the user's `vector` function for the remaining rows."""
        before = [read for read, _ in self._unresolved]
        after = yield from existing.without(before)
        self.tally.skipped += sum(len(old.entries) - len(new.entries) for old, new in zip(before, after, strict=True))
        self._unresolved = deque((read, dict[int, list[str]]()) for read in after if read.entries)
        while callable(compute := self.request.vector) and self._unresolved:
            read = self._unresolved[0][0]
            items = read.part.items or read.part.rows
            read.entries = [_with_vector(entry, compute, item) for entry, item in zip(read.entries, items, strict=True)]
            self._make_ready(self._unresolved.popleft()[0])

    def take_ready(self) -> Iterator[ReadPart]:
        """Remove and yield the chunks of converted rows that are ready to send."""
        while self.ready:
            yield self.ready.popleft()

    def give_up(self, reason: str) -> None:
        """Move all buffered rows to `ready` as failures, with this reason."""
        waiting = [(read.part, read.numbers) for read, _ in self._unresolved]
        for part, numbers in [*waiting, *((part, self._numbers_of(part)) for part in self._unplanned)]:
            self.ready.append(ReadPart(self.main, part, [(InterruptedError(reason), "", None)] * len(numbers), numbers))
        self._unresolved.clear()
        self._unplanned.clear()

    def _fetch_class(self, destination: Destination) -> Flow[None]:
        """Fetch the class definition of a destination and pass it to the plan, unless that was already done."""
        if not destination.knows_class:
            found = yield from look_up_class(destination.class_name)
            destination.knows_class = True
            destination.may_have_objects = found.may_exist
            plan = destination.plan
            plan.use_class(found.definition)
            # Only integers were sent so far, for which auto-schema adds `number` properties. So a property of any other
            # type was defined by the user, and is not inferred.
            plan.inferred -= {name for name, item in plan.properties.items() if item["dataType"] != ["number"]}

    def _check_options(self) -> None:
        """Check once that the options fit the source, as soon as the plan has columns."""
        if self.main.plan.columns and not self._has_checked_options:
            for note in check_options_apply(self.main.plan):
                self.say(note)
            self._has_checked_options = True

    def _prepare(self, destination: Destination, parts: Sequence[Part] = ()) -> Flow[None]:
        """Finalize the plan for the columns seen so far, create what the schema lacks, and renew the row reader.

        `parts` are the rows that wait for this plan. If all of them are invalid, nothing is created for them.
        """
        plan = destination.plan
        plan.decide()
        if self._existing and destination is self.main and plan.columns and not (plan.request.uuid or plan.names.uuid):
            raise FileError(f"rows need a key to be skipped if they exist: {KEY_ADVICE}. Without one", "uuid", CONTENT)
        if destination is self.main:
            self._check_options()
        plan.fix_types()
        plan.refuse_old_names()
        if parts:
            self._has_only_invalid_rows = may_set_up(plan) and are_all_invalid(plan, parts)
        if destination.class_name:
            yield from self._prepare_class(destination)
        is_derived = plan.derives_uuids or plan.request.uuid == CONTENT
        if is_derived and destination.may_have_objects and destination.spellings is None:
            yield from self._find_spellings(destination)
        destination.follow_plan()
        if self._has_only_invalid_rows and self.source.is_cut:
            destination.planned.clear()  # a later row may be valid, and need the class

    def _prepare_class(self, destination: Destination) -> Flow[None]:
        """Report the notes about the plan, and create the class and the properties that the plan needs.

        Nothing is created in a dry run, or in an update whose rows must fail if they have an unknown property.
        """
        plan = destination.plan
        for note in notes_of(plan):
            self.say(note)
        plan.is_hidden = plan.definition is None and destination.may_have_objects
        if not plan.is_closed:
            plan.fitted({to.name or "": plan.columns[name].first for name, to in plan.new_properties().items()})
        if not (self.is_dry or plan.is_closed or self._has_only_invalid_rows):
            yield from set_up(plan, self.say)
            for note in notes_on_index(plan):
                self.say(note)

    def _find_spellings(self, destination: Destination) -> Flow[None]:
        """Find out under which other uuids the class may have the rows, and set `destination.spellings`."""
        spellings = KeySpellings(destination, self.say)
        yield from spellings.learn(self._connection)
        other = spellings.unseen_uuid()
        # Without bulk lookups, each additional spelling would cost a request for each row.
        if self._is_streamed_update:
            spellings.keep_seen()
        elif other:
            finds_in_bulk = yield from self._look_up.finds_in_bulk(destination, other)
            if not finds_in_bulk:
                spellings.keep_seen()
        destination.spellings = spellings
        if spellings.sample:
            self._unchecked_spellings = spellings

    def _destination_of(self, part: Part, shard: tuple[str, str | None]) -> Destination:
        """Return the destination for rows from a file of failed objects. `shard` is the class and tenant they name.

        These rows have the columns of an export, so the import's options for columns don't apply.
        """
        request = self.request
        if request.uuid == CONTENT:  # the content may have been corrected
            part.rows = [omit(row, UUID_COLUMN) for row in part.rows]
        key = (request.class_name, request.tenant)
        if self.is_command:
            key = (class_name_of(shard[0]), shard[1] or request.tenant)
        if key not in self._other_destinations:
            own = ImportRequest(key[0], CONTENT if request.uuid == CONTENT else None, None, key[1])
            plan = ImportPlan(self.source, own, ClassLookUp(None, may_exist=False))
            self._other_destinations[key] = Destination(plan, knows_class=False, may_have_objects=False)
        return self._other_destinations[key]

    def _read(self, destination: Destination, part: Part) -> None:
        """Convert a chunk of rows to objects. Move the objects to `ready`, or buffer them if they need a lookup."""
        reader = destination.reader
        read = ReadPart(destination, part, reader.read(part), self._numbers_of(part))
        if (self.request.row_names or part.items) and not self.request.patches:
            _fail_incomplete_rows(read, self.request)
        if (given := self.request.given_vectors).by_name:
            pairs = zip(read.numbers, read.entries, strict=True)
            read.entries = [(values, uuid, given.of_row(number, own)) for number, (values, uuid, own) in pairs]
        for note in destination.plan.decimals.notes.values():
            self.say(note)
        if not destination.class_name:
            unknown = ValueError("the class is unknown: give --class")
            read.entries = [(row if isinstance(row, Exception) else unknown, "", None) for row in part.rows]
        if reader.uuids.keyless or reader.uuids.unnumbered:
            self._count_blank_keys(read)
        if destination.renumbers:
            self.tally.renumbered += self._renumber(read, self._keys_of(read), range(len(read.entries)))
        needs_look_up = reader.uuids.older or self._existing or self._unchecked_spellings or self._twins.may_be_in(read)
        if needs_look_up or self._unresolved:
            # `RowGroups` has copied every row of the part, except possibly the last.
            if self.source.is_stream or self.request.has_functions:
                read.entries[-1:] = [(detached(it), uuid, detached(vector)) for it, uuid, vector in read.entries[-1:]]
            self._unresolved.append((read, reader.uuids.older))
            reader.uuids.older = {}
        elif reader.uuids.has_key:
            self._make_ready(read)
        else:
            self.ready.append(read)

    def _numbers_of(self, part: Part) -> range:
        """Assign the import's next row indexes to a chunk of rows, and return the indexes."""
        self._numbered += len(part.rows)
        return range(self._numbered - len(part.rows), self._numbered)

    def _keys_of(self, read: ReadPart) -> list[str]:
        """Return the key that identifies each row's object when duplicates are counted."""
        destination = read.destination
        keys = list(map(_UUID_OF, read.entries))
        if destination is self.main:
            return keys
        return [uuid and self._key(destination.class_name, destination.tenant, uuid) for uuid in keys]

    def _count_blank_keys(self, read: ReadPart) -> None:
        """Count the rows whose key is blank, and give a separate uuid to each row whose key is an empty string."""
        uuids = read.destination.reader.uuids
        empty = sorted(uuids.unnumbered)
        keys = self._keys_of(read)
        self._renumber(read, [f"empty/{keys[position]}" for position in empty], empty)
        read.empty_keys = {read.numbers[position] for position in empty}
        self.tally.lack_keys([read.numbers[position] for position in sorted([*uuids.keyless, *empty])])
        uuids.keyless = []
        uuids.unnumbered = set()

    def _renumber(self, read: ReadPart, keys: Sequence[str], positions: Sequence[int]) -> int:
        """Give a separate uuid to each row at `positions` whose key an earlier row has. Return the number of these."""
        older = read.destination.reader.uuids.older
        counts = (self.source.counter or self._counter).add(keys) if keys else []
        renumbered = 0
        for position, count in compress(zip(positions, counts, strict=True), counts):
            values, uuid, vector = read.entries[position]
            if uuid:
                renumbered += 1
                read.entries[position] = values, repeat_uuid(uuid, count), vector
                if position in older:
                    older[position] = [repeat_uuid(each, count) for each in older[position]]
        return renumbered

    def _make_ready(self, read: ReadPart) -> None:
        """Move a chunk of rows to `ready`, and record its uuids to count the rows that replace earlier rows."""
        destination = read.destination
        if not destination.renumbers:
            keys = self._keys_of(read)
            self._replaced.add(keys)
            if destination.reader.references or destination is not self.main:
                read.repeats = self._counter.add(keys)
        self.ready.append(read)

    def final_tally(self) -> ImportCounts:
        """Return the row counts, with `replaced` filled in. Call this after the last row."""
        self.tally.replaced = self._replaced.total()
        return self.tally

    def _key(self, class_name: str, tenant: str | None, uuid: str) -> str:
        """Return the uuid, prefixed with the class and the tenant if they are not the import's own."""
        is_main = (class_name, tenant) == (self.main.class_name, self.main.tenant)
        return uuid if is_main else f"{class_name}/{tenant}/{uuid}"

    def count_failures(self, objects: Sequence[tuple[str, str | None, str]]) -> None:
        """Count rows as failed. Each row is given as its class, tenant and uuid.

        A failed row counts neither as replacing another row nor as being replaced.
        """
        self.tally.failed += len(objects)
        if objects and not self.main.renumbers and (self.main.reader.uuids.has_key or self._other_destinations):
            self._replaced.add([self._key(*each) for each in objects if each[2]], -1)


def _fail_incomplete_rows(read: ReadPart, request: ImportRequest) -> None:
    """Put an error in place of the properties of each row that lacks a required property of its typed class."""
    items = read.part.items
    for position, (values, uuid, _) in enumerate(read.entries):
        if not isinstance(values, Exception):
            try:
                check_required(values, items[position] if items else None, request.given_class)
            except ValueError as error:
                read.entries[position] = error, uuid, None


def _with_vector(entry: Entry, compute: Callable[[Any], Any], item: Any) -> Entry:
    """Return a row's entry (properties, uuid, vector) with the vector `compute(item)`.

    If `compute` raises one of `ROW_ERRORS`, the returned entry has the exception, so that only this row fails.
    """
    values, uuid, _ = entry
    try:
        return entry if isinstance(values, Exception) else (values, uuid, detached(compute(item)))
    except ROW_ERRORS as error:
        return error, uuid, None


def _is_typed(part: Part) -> bool:
    """Return True if a chunk of rows ends with an object of a typed class.

    That object can't be buffered: it needs its uuid now, because the next object may refer to it.
    """
    return bool(part.items) and typed_object(part.items[-1]) is not None
