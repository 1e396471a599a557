"""Compare the outcome of a history with that of a plain client.

A plain client retries a request that has timed out. It never sends an acknowledged item again, and waits only to back
off. So it leaves the objects that the same writes leave without the repeated ones.
"""

from collections import Counter
from dataclasses import dataclass, field
from enum import Enum

from tests.support.histories.calls import TARGETS, first_value

MOMENT = 0.5
"""The time for the round trips of a few lookups."""

LONGEST_BACKOFF = 8
WATCH = 32


class Fault(Enum):
    UNDONE = "a repeated item undid a write that a plain client leaves"
    BACK = "a repeated item brought back what was deleted"
    NO_EVIDENCE = "an acknowledged item was sent again, although the server did not hold the object that timed out"
    WAIT = "a call waited beyond its settings, or for a timeout of another call"
    FALSE_ALARM = "an acknowledged object, or a reference that is stored once, was reported as failed"
    NOT_STORED = "an item counts as stored, but the server never had it"
    LOST = "a late request undid or doubled an item of its own block or import, which did not report that"
    NOT_LOGGED = "neither a failure nor the log names an object whose write timed out"


class Limit(Enum):
    """The accepted limits, which "Late writes after a timeout" in the reference lists."""

    RESTORED = "a writer who restores exactly the object that timed out looks like a late write"
    RACE = "a write between the lookup and the repeated item is undone"
    OVERLAP = "a block waits for an overlapping block that has the same object"
    REFERENCE_REPORTED = "an acknowledged reference that is missing or doubled is reported as unknown"
    ONLY_LOGGED = "only the log reports a late write of an update, or after a short watch"
    HIDDEN = "another program's write hides a late write, or a late write hides that program's write"


@dataclass
class Verdict:
    faults: set[Fault] = field(default_factory=set)
    limits: set[Limit] = field(default_factory=set)


def judge(outcome):
    """Return the faults of a played history, and the accepted limits that it has met."""
    found = [*_reports(outcome), *_waits(outcome.history)]
    for place in outcome.history.places:
        landings = [landing for landing in outcome.landings if landing.write.place == place]
        assert _Object(place, landings).values == outcome.stored[place], (
            "the landings must explain the server's objects"
        )
        found += _repeated_writes(place, landings)
        found += _late_writes(outcome.history, place, landings)
    return Verdict({each for each in found if each in [*Fault]}, {each for each in found if each in [*Limit]})


def describe(outcome):
    """Return the calls and the landings of a history, for the message of a failed test."""
    history = outcome.history
    lines = [f"seed {history.seed}, total_timeout={history.total_timeout}, num_workers={history.num_workers}"]
    for call in history.calls:
        rounds = " | ".join(", ".join(map(str, writes)) for writes in call.rounds)
        times = f"{min(call.busy)[0]:7.2f} to {max(call.busy)[1]:7.2f}"
        lines.append(f"{times} {call.client} {call.kind} {call.tenant}: {rounds}. Failed: {[*map(str, call.failed)]}")
    return "\n".join([*lines, *map(str, outcome.landings)])


class _Object:
    """An object after some landings. `values` has its properties, and the number of references to each target.

    `changed_by` has the last landing that has set or removed each of them.
    """

    def __init__(self, place, landings):
        self.values = {"value": first_value(place[1])}
        self.changed_by = {}
        for landing in landings:
            self._apply(landing)

    def _apply(self, landing):
        write = landing.write
        if write.kind in {"put", "upsert", "delete"}:
            self.values = {} if write.kind == "delete" else {"value": write.value}
            self.changed_by = dict.fromkeys(["value", "note", *TARGETS], landing)
            return
        if not self.values:
            return
        name = {"set": "value", "note": "note"}.get(write.kind, write.value)
        self.changed_by[name] = landing
        if write.kind == "unlink":
            self.values.pop(name, None)
        elif write.kind == "link":
            self.values[name] = self.values.get(name, 0) + 1
        else:
            self.values[name] = write.value

    def differences(self, other):
        names = self.values.keys() | other.values.keys()
        return sorted(name for name in names if self.values.get(name) != other.values.get(name))


def _rightly(place, landings):
    """Return the object that the calls mean: no write is repeated or late, and each reference is stored once."""
    copies = Counter(landing.write for landing in landings)
    # A reference that lands just once is right, however late.
    meant = [
        landing
        for landing in landings
        if not landing.is_repeated
        and (not landing.is_late or (landing.write.kind, copies[landing.write]) == ("link", 1))
    ]
    right = _Object(place, meant)
    right.values |= dict.fromkeys(right.values.keys() & set(TARGETS), 1)
    return right


def _repeated_writes(place, landings):
    """Judge the acknowledged items that were sent again."""
    repeated = [landing for landing in landings if landing.is_repeated]
    if any(_evidence(place, landings, landing.write) is None for landing in repeated):
        yield Fault.NO_EVIDENCE
    real = _Object(place, landings)
    plain = _Object(place, [landing for landing in landings if not landing.is_repeated])
    right = _rightly(place, landings)
    for name in set(real.differences(right)) - set(plain.differences(right)):
        if limits := {_limit_of(place, landings, landing) for landing in repeated} - {None}:
            yield from limits
        elif name in right.changed_by and right.changed_by[name].write.kind in {"delete", "unlink"}:
            yield Fault.BACK
        else:
            yield Fault.UNDONE


def _evidence(place, landings, write):
    """Return the landings after which the server held an object of the call that had timed out, or None.

    Only the last moment before the write was repeated counts.
    """
    timed_out = [{"value": each.value} for each in write.call.timed_out if each.place == place]
    for number in range(len(landings), -1, -1):
        before, after = landings[:number], landings[number:]
        is_earlier = not before or before[-1].time < write.repeated_at
        is_recent = not after or after[0].time > write.repeated_at - MOMENT
        if is_earlier and is_recent and _Object(place, before).values in timed_out:
            return before
    return None


def _limit_of(place, landings, repeated):
    """Return the limit by which this repeated write may do harm, or None."""
    before = _evidence(place, landings, repeated.write)
    if not before:
        return None
    call = repeated.write.call
    if before[-1].write.call is not call:
        return Limit.RESTORED
    acknowledged = next(number for number, landing in enumerate(landings) if landing.write is repeated.write)
    position = landings.index(repeated)
    if _has_other_writer(call, before[acknowledged:]):
        return Limit.HIDDEN
    if _has_other_writer(call, landings[len(before) : position]):
        return Limit.RACE
    if repeated.is_late and _has_other_writer(call, landings[position:]):
        return Limit.HIDDEN
    return None


def _has_other_writer(call, landings):
    return any(landing.write.call is not call for landing in landings)


def _late_writes(history, place, landings):
    """Judge the items that a late request of their own call has undone or doubled."""
    real, right = _Object(place, landings), _rightly(place, landings)
    for name in real.differences(right):
        owner, culprit = right.changed_by.get(name), real.changed_by.get(name)
        if owner is None or culprit is None:
            continue
        call = owner.write.call
        is_doubled = owner.write.kind == "link" and real.values.get(name, 0) > 1
        earlier_writes = call.writes[: call.writes.index(owner.write)]
        is_undone = culprit.is_late and culprit.write in earlier_writes
        if not (is_doubled or is_undone) or owner.write in call.failed:
            continue
        if call.kind == "update" or call.client == "hasty" or history.total_timeout:
            yield Limit.ONLY_LOGGED
        elif is_undone and _has_other_writer(call, landings[landings.index(culprit) :]):
            yield Limit.HIDDEN
        else:
            yield Fault.LOST


def _reports(outcome):
    for call in outcome.history.calls:
        if any(write.uuid not in outcome.log and write not in call.failed for write in call.timed_out):
            yield Fault.NOT_LOGGED
        for write in call.failed:
            # An item whose second send has failed was overwritten, and an error fails the whole call.
            if write.is_acknowledged and write.repeated_at is None and call.failed != call.writes:
                is_damaged = write.kind == "link" and _was_missing_or_doubled(outcome, write)
                yield Limit.REFERENCE_REPORTED if is_damaged else Fault.FALSE_ALARM
        items = {"block": call.added, "single": []}.get(call.kind, call.writes)
        if not all(_is_accounted_for(outcome, write, items[number:]) for number, write in enumerate(items, 1)):
            yield Fault.NOT_STORED


def _states(outcome, place, start, end):
    """Return the values that an object had from one time to another."""
    landings = [landing for landing in outcome.landings if landing.write.place == place and landing.time <= end]
    earlier = sum(landing.time <= start for landing in landings)
    return [_Object(place, landings[:number]).values for number in range(earlier, len(landings) + 1)]


def _was_missing_or_doubled(outcome, link):
    stored_at = min(landing.time for landing in outcome.landings if landing.write is link)
    states = _states(outcome, link.place, stored_at, max(link.call.busy)[1])
    return any(values.get(link.value) != 1 for values in states)


def _is_accounted_for(outcome, write, later):
    """Return True if a write was reported as failed, was replaced by a later one, or was stored during its call."""
    call = write.call
    is_replaced = write.kind != "link" and any((each.kind, each.uuid) == (write.kind, write.uuid) for each in later)
    if write in call.failed or is_replaced or write.is_acknowledged:
        return True
    states = _states(outcome, write.place, min(call.busy)[0], max(call.busy)[1])
    if write.kind == "link":
        return any(write.value in values for values in states)
    return any(values.get("value") == write.value for values in states)


def _waits(history):
    for call in history.calls:
        if not call.timed_out or call.client == "hasty":
            allowed = 0
        elif call.kind == "update":
            allowed = LONGEST_BACKOFF
        else:
            allowed = max(LONGEST_BACKOFF, history.total_timeout or WATCH)
        if _longest_wait(call) > allowed + MOMENT:
            is_behind_another = any(_may_wait_for(call, other) for other in history.calls)
            yield Limit.OVERLAP if is_behind_another else Fault.WAIT


def _longest_wait(call):
    """Return the longest time in which a call neither had a write on its way, nor slept of its own accord."""
    longest = 0
    busy_until = min(call.busy)[0]
    for start, end in sorted(call.busy):
        longest = max(longest, start - busy_until)
        busy_until = max(busy_until, end)
    return longest


def _may_wait_for(call, other):
    are_blocks_of_one_client = (call.kind, other.kind, other.client) == ("block", "block", call.client)
    if other is call or not are_blocks_of_one_client or not other.timed_out:
        return False
    overlaps = min(other.busy) < max(call.busy) and min(call.busy) < max(other.busy)
    return overlaps and not {write.place for write in call.writes}.isdisjoint(write.place for write in other.writes)
