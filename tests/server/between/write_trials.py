"""The oracle for deletes and updates. Plain Python knows which objects match before and after the event.

A call can break these rules:

    written    it reaches the object that the event wrote, which matched neither before nor after
    untouched  it reaches another object that does not match
    skipped    it returns, and has not reached an untouched match
"""

from functools import partial

from tests.search.program_parts import lowered
from tests.server.between.events import FAILURES, Trial, Write, attempt
from tests.server.between.stored_class import StoredClass
from tests.server.between.write_cases import BYSTANDER, OWN_CLASS
from tests.support.definitions import typed
from weaviate.util import generate_uuid5 as uuid_of

NEW_TASK = 5
NOTHING_IS_FEW = {"weaviate._query.workarounds.null_filters.FEW": 0}


class Tasks(StoredClass):
    """A task for each pair of a value and a state. `originals` has them by number."""

    def __init__(self, transport, case):
        super().__init__(transport)
        self.case = case
        self.property = case.item["name"]
        self.is_reference = case.item["dataType"] == [OWN_CLASS]
        other = case.matching if case.all_match else case.other
        self.originals = {
            0: task(case.matching, done=True),
            1: task(case.matching, done=False),
            2: task(other, done=True),
            3: task(other, done=False),
            BYSTANDER: task(case.matching, done=True),
        }

    def definitions(self):
        item = self.case.item | ({"dataType": [self.name]} if self.is_reference else {})
        definition = {
            "class": self.name,
            "vectorIndexType": "flat",
            "properties": [*typed(number="int", done="boolean", updated="boolean"), item],
            "invertedIndexConfig": {"indexNullState": self.case.has_null_index, "indexPropertyLength": True},
        }
        return [definition]

    def fill(self):
        self.create(without=self.property if self.case.is_added_later else None)
        for number in self._older_tasks():
            self.store(number, self.originals[number])
        if self.case.is_added_later:
            self.add_property(self.property)
        for number in sorted(self.originals.keys() - self._older_tasks()):
            self._store_original(number)

    def _older_tasks(self):
        without_value = {number for number, values in self.originals.items() if values["value"] is None}
        return without_value if self.case.is_added_later else set()

    def _store_original(self, number):
        """Give a task the matching value first, which a stale index then keeps. A task without a value never had one."""
        values = self.originals[number]
        if values["value"] not in (self.case.matching, None):
            self.store(number, values | {"value": self.case.matching})
        self.store(number, values)

    def store(self, number, values):
        uuid = uuid_of(number)
        if number == BYSTANDER and self.case.spares_bystander:
            uuid = uuid.upper()
        value = values["value"]
        properties = {"number": number, "done": values["done"], self.property: None if self.is_reference else value}
        is_moved = self.case.moves_vector and value != self.case.matching
        self.put(uuid, properties, vector=[1, int(is_moved)])
        if self.is_reference and value is not None:
            link = {"from": f"{self.beacon(number)}/{self.property}", "to": self.beacon(value)}
            [added] = self.send("POST", "/batch/references", [link])
            assert not added["result"].get("errors"), added

    def writes(self):
        """Return writes after which their task does not match."""
        other = self.case.other
        return [
            Write("insert of the other value", NEW_TASK, task(other, done=True)),
            Write("update that ends a task with the other value", 3, task(other, done=True)),
            Write("update that ends a task, and sets the other value", 1, task(other, done=True)),
            Write("delete of an open task", 1, None),
        ]

    def apply(self, write, _request=None):
        if write.values is None:
            self.delete(uuid_of(write.number))
        else:
            self.store(write.number, write.values)

    def matches(self):
        numbers = {number for number, values in self.originals.items() if values == task(self.case.matching, done=True)}
        return numbers - {BYSTANDER} if self.case.spares_bystander else numbers

    def restore(self, write=None):
        """Undo a call and an event. Return the numbers of the tasks that the call has deleted or updated."""
        stored = [item["properties"] for item in self.send("GET", f"/objects?class={self.name}")["objects"]]
        written = {write.number} if write else set()
        existed = self.originals.keys() | written if write and write.values else self.originals.keys() - written
        reached = existed - {values["number"] for values in stored if not values.get("updated")}
        changed = reached | written
        if changed & self._older_tasks():  # no write makes them older than the property
            self.drop()
            self.fill()
            return reached
        for number in sorted(changed & {values["number"] for values in stored}):
            self.delete(uuid_of(number))
        for number in sorted(changed - {NEW_TASK}):
            self._store_original(number)
        return reached


def task(value, *, done):
    return {"value": value, "done": done}


def delete(tasks, client):
    """Delete the matches, and return the number of failures."""
    return client.batch.delete_objects(tasks.name, tasks.case.where)["results"]["failed"]


def update(tasks, client):
    """Update the matches, and return the failures."""
    return client.batch.update_objects(tasks.name, {"updated": True}, where=tasks.case.where).failed


def write_trials(tasks, call):
    """Make a call without an event, and then yield a `Trial` for each event before each of its requests."""
    run = partial(attempt, tasks.transport, partial(call, tasks))
    with lowered(NOTHING_IS_FEW if tasks.case.is_large else {}):
        quiet = run()
        assert not (quiet.error or quiet.result or quiet.warnings), quiet
        assert tasks.restore() == tasks.matches()

        # Once an update has sent its first change, it has chosen its objects.
        last = next((at for at, each in enumerate(quiet.requests, 1) if each.method == "PATCH"), len(quiet.requests))
        for failure in FAILURES:
            for position in quiet.positions[:last]:
                outcome = run({position: failure})
                yield Trial(failure.__name__, position, outcome, set(broken_rules(tasks, outcome, tasks.restore())))

        positions = [gap for gap in quiet.gaps if gap < last] + [last]
        for write in tasks.writes():
            for position in positions:
                outcome = run({position: partial(tasks.apply, write)})
                happened = write if position in outcome.positions else None
                reached = tasks.restore(happened)
                yield Trial(write.name, position, outcome, set(broken_rules(tasks, outcome, reached, happened)))


def broken_rules(tasks, outcome, reached, write=None):
    written = {write.number} if write else set()
    wrong = reached - tasks.matches()
    if wrong & written:
        yield "written"
    if wrong - written:
        yield "untouched"
    has_failed = outcome.error or outcome.result
    if tasks.matches() - reached - written and not has_failed:
        yield "skipped"
