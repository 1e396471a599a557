"""Finds objects that an import skips although an earlier import ended before it had added their cross-references.

An import stores an object without its references if a target is still missing, and adds them later. To a repetition
with `if_exists="skip"`, such an object looks finished.
"""

from __future__ import annotations

from contextlib import suppress
from typing import TYPE_CHECKING, TypeAlias

from weaviate._core.arguments import beacon_of
from weaviate._core.definitions import section
from weaviate._core.objects import links_of
from weaviate.connect.flow import concurrently
from weaviate.data.late_references import has_stand_ins
from weaviate.exceptions import WeaviateBaseError
from weaviate.files.import_report import ROW_ERRORS, Note

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence

    from weaviate.connect.flow import Flow
    from weaviate.files.steps.destination import Destination, ReadPart
    from weaviate.files.steps.job_context import JobContext
    from weaviate.types import JsonObject

_Targets: TypeAlias = dict[str, list[str]]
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

    def check(self, parts: Sequence[ReadPart], kept: Sequence[ReadPart]) -> Flow[None]:
        """Record unfinished objects among the rows of `parts` (chunks of rows) that are not in `kept`."""
        if not self._can_read:
            return
        try:
            for destination, rows in self._skipped_rows(parts, kept).items():
                yield from self._check_rows(destination, {uuid: targets for uuid, targets in rows.items() if targets})
        except WeaviateBaseError as error:
            self._can_read = False
            self._job.say(Note(f"skipped objects may lack their references, which could not be read: {error}"))

    def warn(self) -> None:
        """Warn if a skipped object lacks the references of its row."""
        if not self._unfinished:
            return
        destination, uuid = next(iter(self._unfinished))
        self._job.warn(
            f"Skipped objects of {destination.class_name} lack references that their rows have, such as {uuid}. "
            "Their targets may be missing, or a program may have removed them. If an earlier import ended before it "
            "added them, run the import again without skipping, which replaces the stored objects."
        )

    def _skipped_rows(
        self, parts: Sequence[ReadPart], kept: Sequence[ReadPart]
    ) -> dict[Destination, dict[str, _Targets]]:
        """Return the targets of each skipped row that an import may add late. The last row with a uuid counts."""
        rows: dict[Destination, dict[str, _Targets]] = {}
        for read, rest in zip(parts, kept, strict=True):
            destination = read.destination
            names = self._job.deferrable_references(destination)
            if not names:
                continue
            sent = {uuid for _, uuid, _ in rest.entries}
            for values, uuid, _ in read.entries:
                if uuid not in sent and not isinstance(values, Exception):
                    with suppress(*ROW_ERRORS):  # a row with an invalid reference was never stored
                        rows.setdefault(destination, {})[uuid] = _targets(values, names)
                        self._unfinished.pop((destination, uuid), None)
        return rows

    def _check_rows(self, destination: Destination, rows: dict[str, _Targets]) -> Flow[None]:
        if not rows:
            return
        look_up = self._job.look_up
        names = sorted({name for targets in rows.values() for name in targets})
        shown = yield from look_up.living_targets(destination, list(rows), names)
        doubtful = [uuid for uuid in rows if _looks_unfinished_in_query(uuid, shown.get(uuid, {}), rows[uuid])]
        last = doubtful[-_MOST_READS:]
        objects = yield from concurrently([look_up.read(destination, uuid) for uuid in last], _MOST_READS)
        for uuid, stored in zip(last, objects, strict=True):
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
