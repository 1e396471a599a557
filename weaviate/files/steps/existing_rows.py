"""`if_exists="skip"`: drops the rows whose objects exist, and finds those objects that lack their cross-references.

An import stores an object without its references if a target is still missing, and adds them later. If it ends before
that, the object looks finished to a repetition.
"""

from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import compress

from weaviate._core.arguments import beacon_of
from weaviate._core.definitions import section
from weaviate._core.objects import links_of
from weaviate._given.typed_objects import typed_object
from weaviate._objects.late_references import has_stand_ins
from weaviate.connect.flow import Flow
from weaviate.exceptions import WeaviateBaseError
from weaviate.files.import_report import ROW_ERRORS, CompactCounter, Note
from weaviate.files.steps.destination import Destination, ReadPart
from weaviate.files.steps.job_context import JobContext, Step
from weaviate.types import JsonObject
from weaviate.warnings import warn_caller


class ExistingRows(Step):
    """Drops the rows whose uuid existed before the import started, for `if_exists="skip"`.

    A row whose uuid was first stored by this import is kept, and replaces the earlier row as usual. For a typed class,
    an expired object does not exist. `on_skip` gets each chunk, and the uuids that are skipped.
    """

    def __init__(self, job: JobContext, on_skip: Callable[[ReadPart, Collection[str]], None]) -> None:
        self.references = SkippedReferences(job)
        super().__init__(job)
        self._on_skip = on_skip
        self._sent = CompactCounter()

    def run(self, parts: list[ReadPart]) -> Flow[list[ReadPart]]:
        wanted = [(read.destination, read.uuids()) for read in parts if read.destination.may_have_objects]
        existing = yield from self._job.look_up.find(wanted, only_living=True)
        for destination, found in existing.items():
            uuids = list(found)
            found.difference_update(compress(uuids, self._sent.add(_keys(destination, uuids), 0)))
        kept = [self._without(read, existing.get(read.destination)) for read in parts]
        yield from self.references.check(parts, existing)
        for read in parts:
            self._on_skip(read, existing.get(read.destination, ()))
        return [replace(read, older={}) for read in kept if read.entries]

    def _without(self, read: ReadPart, existing: set[str] | None) -> ReadPart:
        """Return a chunk without the rows whose uuid is in `existing`, and record the other uuids as sent."""
        if existing is not None:
            _mark_skipped(read, existing)
            read = read.where([uuid not in existing for _, uuid, _ in read.entries])
            self._sent.add(_keys(read.destination, read.uuids()))
        return read


def _mark_skipped(read: ReadPart, existing: set[str]) -> None:
    """Give each skipped typed object its uuid, because later objects may refer to it."""
    for item, (_, uuid, _) in zip(read.part.items, read.entries, strict=False):
        if uuid in existing and (typed := typed_object(item)):
            from weaviate.classes.record_writes import mark_skipped

            mark_skipped(typed, (read.destination.tenant, uuid))


def _keys(destination: Destination, uuids: Sequence[str]) -> list[str]:
    return [f"{destination.class_name}/{destination.tenant}/{uuid}" for uuid in uuids]


type _Targets = dict[str, list[str]]
"""The uuids that an object refers to, by property. A property without references is left out."""

_MOST_READS = 8
"""The most objects of one lookup that are read one by one. They are the last, because references are added in order."""


class SkippedReferences:
    """Compares the references of skipped rows with those of their objects. It only reads, and never fails the import.

    One query shows the objects that may be unfinished. It hides references to missing objects, so a few of these
    objects are then read to be sure.
    """

    def __init__(self, job: JobContext) -> None:
        self._job = job
        self._unfinished: dict[tuple[Destination, str], None] = {}
        self._can_read = True

    def check(self, parts: Sequence[ReadPart], existing: Mapping[Destination, set[str]]) -> Flow[None]:
        """Record unfinished objects among the rows of `parts` (chunks of rows) whose uuids are `existing`."""
        if not self._can_read:
            return
        try:
            for destination, uuids in existing.items():
                own = [read for read in parts if read.destination is destination]
                yield from self._check_rows(destination, self._skipped_rows(destination, own, uuids))
        except WeaviateBaseError as error:
            self._can_read = False
            self._job.say(Note(f"skipped objects may lack their references, which could not be read: {error}"))

    def warn(self) -> None:
        """Warn if a skipped object lacks the references of its row."""
        if not self._unfinished:
            return
        destination, uuid = next(iter(self._unfinished))
        text = (
            f"Skipped objects of {destination.class_name} lack references that their rows have, such as {uuid}. "
            "Their targets may be missing, or a program may have removed them. If an earlier import ended before it "
            "added them, run the import again without skipping, which replaces the stored objects."
        )
        if self._job.is_command or self._job.layout.shared is not None:  # nobody sees the warnings of a task of Ray
            self._job.say(Note(text))
        else:
            warn_caller(str(Note(text)))

    def _skipped_rows(self, destination: Destination, parts: list[ReadPart], uuids: set[str]) -> dict[str, _Targets]:
        """Return the targets of each skipped row that an import may add late. The last row with a uuid counts."""
        rows: dict[str, _Targets] = {}
        names = self._job.deferrable_references(destination)
        for read in parts if names else ():
            for values, uuid, _ in read.entries:
                if uuid in uuids and not isinstance(values, Exception):
                    with suppress(*ROW_ERRORS):  # a row with an invalid reference was never stored
                        rows[uuid] = _targets(values, names)
                        self._unfinished.pop((destination, uuid), None)
        return {uuid: targets for uuid, targets in rows.items() if targets}

    def _check_rows(self, destination: Destination, rows: dict[str, _Targets]) -> Flow[None]:
        if not rows:
            return
        look_up = self._job.look_up
        names = sorted({name for targets in rows.values() for name in targets})
        shown = yield from look_up.living_targets(destination, list(rows), names)
        doubtful = [uuid for uuid in rows if _looks_unfinished_in_query(uuid, shown.get(uuid, {}), rows[uuid])]
        objects = yield from look_up.read_each(destination, doubtful[-_MOST_READS:], _MOST_READS)
        for uuid, stored in objects.items():
            if stored is not None and _is_stored_unfinished(stored, rows[uuid]):
                self._unfinished[destination, uuid] = None


def _targets(properties: JsonObject, names: Iterable[str]) -> _Targets:
    targets: _Targets = {}
    for name, _, uuid in links_of(properties, [name for name in names if properties.get(name)]):
        targets.setdefault(name, []).append(uuid)
    return targets


def _looks_unfinished_in_query(uuid: str, shown: _Targets, wanted: _Targets) -> bool:
    """Return True if a query shows no target for a property, or the object itself in the place of its targets."""
    for name, targets in wanted.items():
        found = shown.get(name, [])
        if not found or (uuid in found and found != targets):
            return True
    return False


def _is_stored_unfinished(stored: JsonObject, wanted: _Targets) -> bool:
    """Return True if a property has no references, or the stand-ins of an import. Other targets are somebody's edit."""
    class_name = stored["class"]
    found = _targets(section(stored, "properties"), wanted)
    for name, targets in wanted.items():
        old = [beacon_of(uuid, class_name) for uuid in found.get(name, ())]
        new = [beacon_of(uuid, class_name) for uuid in targets]
        if not old or (old != new and has_stand_ins(class_name, stored["id"], old, new)):
            return True
    return False
