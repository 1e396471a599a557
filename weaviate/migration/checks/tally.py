"""Count the objects and tenants of a verified copy, and check that the refill later reads as many from it.

A refill reads the copy's list of objects, and is verified against the same list. If that list silently leaves objects
or tenants out, only a count from an earlier time can show it.
"""

import time
from collections import Counter
from collections.abc import Collection, Mapping
from datetime import UTC, datetime
from typing import TypedDict

import orjson

from weaviate._core.arguments import count_text
from weaviate._core.definitions import section
from weaviate._core.time_to_live import TimeToLive
from weaviate.connect.flow import Flow
from weaviate.migration.checkpoints import CheckpointKeeper, read_record, store_record, write_record
from weaviate.types import JsonObject

_RECORD_UUID = "00000000-0000-4000-8000-000000000004"
"""An optional object of the checkpoint class. It is a stored format, which the checkpoints of early releases lack."""

_VALID_SECONDS = 86_400
"""How long the count of a class with a time to live holds. It leaves out objects that expire within twice this time."""

_LAST_DATE = datetime(2262, 1, 1, tzinfo=UTC)
"""Servers compare later dates wrongly, so such an object may expire at any time."""


class _Record(TypedDict):
    """The numbers of a tally, as they are stored in the property `state`."""

    at: float
    """The time at which the copy was counted, in seconds since 1970."""
    objects: int
    """The number of objects that the copy held then."""
    tenants: int
    """The number of tenants that the copy held then."""
    read_tenants: int
    """The number of tenants that the refill has found."""
    read: dict[str, int]
    """The number of objects up to each of the refill's last two cursors, also in tenants that others have removed."""
    skipped: int
    """The number of objects in the removed tenants after the final cursor."""


class RefillTally:
    """Detects a refill that has read fewer objects or tenants than its copy had.

    Nothing is detected if an earlier release of this client, which does not count, has done a part of the work.
    """

    def __init__(self, keeper: CheckpointKeeper) -> None:
        self._keeper = keeper
        self._ttl = TimeToLive.of(keeper.state.order.definition)
        self._round: _Record
        """The counts of the current round of copying. `begin_round` sets them."""
        self._record: _Record | None = None
        """The stored numbers. None before the switch, and if an earlier release has verified the copy."""
        self._skipped = Counter[str]()
        """The number of objects in the removed tenants that follow a cursor. Each attempt counts them again."""

    def begin_round(self, tenants: Collection[str | None]) -> None:
        """Reset the counts for a new round of copying. Those of the last round, which verifies the copy, are stored."""
        names = [name for name in tenants if name is not None]
        self._round = _Record(at=time.time(), objects=0, tenants=len(names), read_tenants=0, read={}, skipped=0)

    def note_held(self, page: Mapping[str, JsonObject]) -> None:
        """Add the objects in a page of the copy to the count of the current round."""
        self._round["objects"] += self._count_lasting(page, self._round["at"])

    def save(self) -> Flow[None]:
        """Store the counts of the verified copy in the checkpoint class, before the source is deleted."""
        self._record = self._round.copy()
        yield from store_record(self._keeper.name, self._record, _RECORD_UUID)

    def resume(self) -> Flow[None]:
        """Load the counts that an earlier run has stored, and reset the count of skipped objects."""
        self._skipped.clear()
        if not self._record and (stored := (yield from read_record(self._keeper.name, _RECORD_UUID))):
            self._record = orjson.loads(stored["properties"]["state"])

    def note_tenants(self, tenants: Collection[str]) -> Flow[None]:
        """Store the number of tenants that the refill has found in the copy."""
        if self._record:
            yield from self._store({**self._record, "read_tenants": len(tenants)})

    def note_read(self, tenant: str | None, page: Mapping[str, JsonObject]) -> Flow[None]:
        """Store the number of objects that the refill has read, including this page. Call it before the cursor moves.

        The number for the old cursor is stored too, because a crash may come before the new cursor is saved.
        """
        if not self._record:
            return
        before = self._objects_read(self._record)
        if before is None:
            return
        after = before + self._skipped[self._cursor] + self._count_lasting(page, self._record["at"])
        next_cursor = (tenant or "") + max(page)
        yield from self._store({**self._record, "read": {self._cursor: before, next_cursor: after}})

    def note_skipped(self, page: Mapping[str, JsonObject]) -> None:
        """Count a page of the copy as read, because another program has removed its tenant from the new class.

        The cursor is not moved past the page, because its first move must store the identity of the new class.
        """
        if self._record:
            self._skipped[self._cursor] += self._count_lasting(page, self._record["at"])

    def end_refill(self) -> Flow[None]:
        """Store the final counts of the refill. Turn off the check of objects if some may have expired by now."""
        if not self._record:
            return
        yield from self._store({**self._record, "skipped": self._skipped[self._cursor]})
        if self._ttl and time.time() > self._record["at"] + _VALID_SECONDS:
            yield from self._store({**self._record, "objects": 0})

    def shortfall(self) -> str | None:
        """Return a text such as "2 of 3 tenants" if the refill has read less than the copy held."""
        record = self._record
        if not record:
            return None
        if record["read_tenants"] < record["tenants"]:
            return f"{record['read_tenants']:,} of {count_text(record['tenants'], 'tenant')}"
        read = self._objects_read(record)
        if read is not None and read + record["skipped"] < record["objects"]:
            return f"{read:,} of {count_text(record['objects'])}"
        return None

    @property
    def _cursor(self) -> str:
        return "".join(self._keeper.state.refilled_to)

    def _objects_read(self, record: _Record) -> int | None:
        """Return the number of objects up to the cursor, or None if an earlier release has moved the cursor."""
        return record["read"].get(self._cursor) if self._cursor else 0

    def _store(self, record: _Record) -> Flow[None]:
        if record != self._record:
            yield from write_record(self._keeper.name, {"state": orjson.dumps(record).decode()}, _RECORD_UUID)
            self._record = record

    def _count_lasting(self, page: Mapping[str, JsonObject], at: float) -> int:
        """Count the objects of a page, except those that may expire soon after the time `at`.

        The margin allows for time zones and for clocks that differ.
        """
        if self._ttl is None:
            return len(page)
        return sum(_outlasts(item, self._ttl, at + 2 * _VALID_SECONDS) for item in page.values())


def _outlasts(item: JsonObject, ttl: TimeToLive, moment: float) -> bool:
    """Return True if an object expires only after a moment, which is in seconds since 1970."""
    earliest_start = moment - ttl.seconds
    if ttl.is_by_timestamp:
        milliseconds: int = item[ttl.start.removeprefix("_")]
        return milliseconds / 1000 > earliest_start
    date: str | None = section(item, "properties").get(ttl.start)
    if date is None:
        return True
    # Dates are compared as text, because servers store some that Python can't parse, such as those of the year 0.
    within_range = min(max(earliest_start, 0), _LAST_DATE.timestamp())
    return datetime.fromtimestamp(within_range, UTC).isoformat() < date < _LAST_DATE.isoformat()
