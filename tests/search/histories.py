"""Draw a case: a class, the steps of its history, and calls between them.

A step is source code, so that a printed program is what ran. `client` makes the calls. `other` is a second client.
"""

from copy import deepcopy
from dataclasses import dataclass, replace
from typing import Any

from tests.search.calls import Call, CursorWalk, KeyWalk
from tests.search.drawn_calls import Calls, has_index, type_of
from tests.search.drawn_classes import (
    DATA_TYPES,
    EXPIRY_DATE,
    NUMERIC,
    PAST,
    TIMESTAMPS,
    WITHOUT_WORDS,
    Abilities,
    CaseRandom,
    draw_class,
    draw_property,
    draw_row,
    hiding_date,
)
from tests.search.plain_answers import Row
from tests.search.program_parts import uid, vector
from tests.search.search_calls import DepthWalk

RESTART = "restart()"
FLUSH = "wait_for_flush()"
CREATE = "other.schema.create_class({'class': NAME} | DATA)"

EXPIRE = "expire_up_to(other, client, NAME, BORDER)"

EXPIRY_GAP = 6
"""The seconds between the last object that has expired by a timestamp, and the first that has not."""

RESCORE_LIMIT = 110
"""A limit for the results of an hfresh index that the largest classes exceed."""


@dataclass(frozen=True)
class Step:
    """A change. `DATA` in its template stands for `data`, which shrinking makes smaller."""

    template: str
    data: Any = None
    facts: tuple[str, ...] = ()
    """What the step makes true of the class, such as "late stars". Its definition and objects don't show that."""

    def code(self) -> str:
        return self.template.replace("DATA", repr(self.data))


@dataclass(frozen=True)
class Case:
    seed: int
    query_api: str
    has_low_thresholds: bool
    """True if the client has the thresholds of `lowered_thresholds.py`."""
    hides_definitions: bool
    """True if the workarounds can't read the definition of the class."""
    steps: tuple[Step | Call, ...]
    has_tenant_key: bool = False
    """True if the client's key may use the objects of only one tenant."""

    def with_steps(self, steps: Any) -> Case:
        return replace(self, steps=tuple(steps))


def draw_case(seed: int, server: Abilities) -> Case:
    draw = CaseRandom(seed)
    query_api = draw.choice(["graphql", "search", "auto"] if server.since("1.38") else ["graphql", "auto"])
    has_low_thresholds = draw.random() < 0.8
    steps = History(draw, server).draw_steps()
    hides_definitions = draw.random() < 0.15
    if hides_definitions and any(isinstance(step, Call) and step.way == "typed" for step in steps):
        # Objects expire, and the client can't know which. It warns that pages may be short, and these need full ones.
        steps = [step for step in steps if not isinstance(step, CursorWalk | DepthWalk | KeyWalk)]
    classes = [step.data for step in steps if isinstance(step, Step) and CREATE in step.template]
    # Such a key deletes by messages.
    may_have_key = server.has_roles and query_api != "graphql" and all("multiTenancyConfig" in each for each in classes)
    has_tenant_key = may_have_key and draw.random() < 0.8
    return Case(seed, query_api, has_low_thresholds, hides_definitions, tuple(steps), has_tenant_key)


class History:
    """Draws the steps of a case, and follows what they do to the definition."""

    def __init__(self, draw: CaseRandom, server: Abilities) -> None:
        self.draw = draw
        self.server = server
        self.steps: list[Step | Call] = []
        self.size = draw.choice([8, 8, 25, 25, 25, 25, 25, 25, 25, 25, 60, 60, 60, 220])
        self.missing = draw.choice([0, 0.15, 0.15, 0.3, 0.5])
        self.has_upper_case = draw.random() < 0.15
        self.definition: Row = {}
        self.changed: str | None = None

    def draw_steps(self) -> list[Step | Call]:
        draw = self.draw
        self._create("")
        self._read(4)
        weights = {
            self._import_again: 3,
            self._patch: 3,
            self._set_texts_without_words: 2,
            self._remove: 3,
            self._add_property: 6,
            self._add_index: 2,
            self._reload: 2,
            self._recreate: 1,
            self._make_read_only: 0.5,
            self._write_call: 4,
        }
        for change in draw.choices(list(weights), list(weights.values()), k=draw.randint(2, 5)):
            change()
            if draw.random() < 0.25:  # a write may be the first call after a change
                self._write_call()
            self._read(8)
        if self.server.has_own_process and draw.random() < 0.3:
            self.steps.append(Step(FLUSH, facts=("flushed",)))
        self._read(10)
        self._write_call()
        return self.steps

    def _calls(self) -> Calls:
        return Calls(self.draw, self.definition, self.size, self.server, self.changed)

    def _read(self, count: int) -> None:
        calls = self._calls()
        self.steps += [calls.read() for _ in range(count)]

    def _write_call(self) -> None:
        self.steps.append(self._calls().write())

    def _rows(self, numbers: Any) -> list[Row]:
        return [draw_row(self.draw, number, self.definition, self.missing) for number in numbers]

    def _some_numbers(self, most: int) -> list[int]:
        return self.draw.sample(range(self.size), min(self.size // 3, most))

    def _write(self, numbers: Any) -> None:
        if self.has_upper_case and self.draw.random() < 0.8:
            step = Step("write(other, NAME, TENANT, DATA, str.upper)", self._rows(numbers), ("upper case",))
        else:
            step = Step("write(other, NAME, TENANT, DATA)", self._rows(numbers))
        self.steps.append(step)

    def _create(self, before: str) -> None:
        self.definition = draw_class(self.draw, self.server)
        if self.definition["vectorIndexType"] == "hfresh" and self.draw.random() < 0.5:
            self.size = 220
            self.definition["vectorIndexConfig"] = {"rq": {"rescoreLimit": RESCORE_LIMIT}}
        before += "BORDER = 0\n" * bool(before)
        template = f"{before}{CREATE}\nTENANT = None"
        has_tenants = "multiTenancyConfig" in self.definition
        if has_tenants:
            tenants = "other.schema.add_class_tenants(NAME, [weaviate.Tenant('shop'), weaviate.Tenant('neighbor')])"
            template = f"{before}{CREATE}\nTENANT = 'shop'\n{tenants}"
        self.steps.append(Step(template, deepcopy(self.definition), ("recreated", "redefined") if before else ()))
        if has_tenants:
            self.steps.append(Step("write(other, NAME, 'neighbor', DATA)", self._rows(range(4))))
        self._write(range(self.size))
        if hiding_date(self.definition) in TIMESTAMPS:
            self._let_expire()
        elif hiding_date(self.definition) and self.draw.random() < 0.5:
            rows = [row | {EXPIRY_DATE: PAST} for row in self._rows(self._run())]
            self.steps.append(Step("write(other, NAME, TENANT, DATA)", rows))

    def _run(self) -> list[int]:
        """Return the numbers of many objects that follow each other by number, by uuid or by distance."""
        ordered = sorted(range(self.size), key=self.draw.choice([int, uid, vector]))
        length = self.size * self.draw.choice([3, 6, 9]) // 10
        start = self.draw.choice([0, (self.size - length) // 2, self.size - length])
        return ordered[start : start + length]

    def _let_expire(self) -> None:
        """Let the stored objects expire, and write some of them again. `Stage` keeps the duration at that border."""
        self.steps.append(Step("BORDER = time.time()"))
        self.steps.append(Step(FLUSH, facts=("flushed",)))
        self.steps.append(Step(f"time.sleep(max(BORDER + {EXPIRY_GAP} - time.time(), 0))"))
        numbers = self.draw.sample(range(self.size), self.size * 3 // 4)
        if self.draw.random() < 0.5:
            numbers = sorted({*range(self.size)} - {*self._run()})
        if hiding_date(self.definition) == "_creationTimeUnix":
            self.steps.append(Step("remove(other, NAME, TENANT, DATA)", numbers[:10]))
        self._write(numbers)

    def _recreate(self) -> None:
        self._create("other.schema.delete_class(NAME)\n")

    def _import_again(self) -> None:
        self._write(self.draw.sample(range(self.size * 5 // 4), self.size // 2))

    def _patch(self) -> None:
        rows = [draw_row(self.draw, number, self.definition, 0.5) for number in self._some_numbers(10)]
        self.steps.append(Step("patch(other, NAME, TENANT, DATA)", rows))

    def _set_texts_without_words(self) -> None:
        names = [item["name"] for item in self.definition["properties"] if type_of(item) == "text"]
        if not names:
            return
        self.changed = self.draw.choice(names)
        rows = [{"n": number, self.changed: self.draw.choice(WITHOUT_WORDS)} for number in self._some_numbers(6)]
        self.steps.append(Step("patch(other, NAME, TENANT, DATA)", rows))

    def _remove(self) -> None:
        self.steps.append(Step("remove(other, NAME, TENANT, DATA)", self._some_numbers(10)))

    def _add_property(self) -> None:
        draw = self.draw
        taken = {item["name"] for item in self.definition["properties"]}
        free = [name for name in DATA_TYPES if name not in taken and name != "place"]
        has_shards = self.definition.get("shardingConfig") != {"desiredCount": 1}  # each tenant has its own
        if not free or (has_shards and not self.server.since("1.30")):  # that can hang 1.24, for all of its clients
            return
        self.changed = name = draw.choice(free)
        who = draw.choice(["other", "other", "client"])
        facts = (f"late {name}", "redefined")
        if DATA_TYPES[name] == "text" and draw.random() < 0.4:  # by auto-schema
            item = {"name": name, "dataType": ["text"]}
            self.steps.append(Step(f"write({who}, NAME, TENANT, DATA)", [{"n": self.size * 2, name: "sea"}], facts))
        else:
            item = draw_property(draw, name, self.server)
            self.steps.append(Step(f"{who}.schema.property.create(NAME, DATA)", deepcopy(item), facts))
        self.definition["properties"].append(item)
        if draw.random() < 0.7:
            self._import_again()

    def _add_index(self) -> None:
        """Older servers can't add an index in place, and `schema.apply` would copy the class."""
        if not self.server.since("1.39") or not self.server.has_own_process:
            return
        choices = []
        for item in self.definition["properties"]:
            if item.get("indexFilterable") is False and type_of(item) != "geoCoordinates":
                choices += [(item, "indexFilterable")] * (2 if has_index(item) else 4)
            if item.get("indexRangeFilters") is False and type_of(item) in NUMERIC and self.draw.random() < 0.2:
                choices.append((item, "indexRangeFilters"))
        if not choices:
            return
        item, setting = self.draw.choice(choices)
        indexes = self.definition["invertedIndexConfig"]
        needs_reload = not has_index(item) and (indexes["indexNullState"] or indexes["indexPropertyLength"])
        item[setting] = True
        self.changed = item["name"]
        changed = {"name": self.changed, setting: True}
        if needs_reload:  # `schema.apply` would copy the class, but other programs don't
            facts = (f"first index {self.changed}", "redefined")
            self.steps.append(Step("build_index(other, NAME, DATA)", changed, facts))
            self.steps.append(_RELOAD_STEP if "multiTenancyConfig" in self.definition else _RESTART_STEP)
            return
        self.steps.append(Step("add_index(other, NAME, DATA)", changed, (f"indexed {self.changed}", "redefined")))
        if self.draw.random() < 0.7:
            self._read(3)
            self._reload()

    def _reload(self) -> None:
        if "multiTenancyConfig" in self.definition and self.draw.random() < 0.8:
            self.steps.append(_RELOAD_STEP)
        elif self.server.has_own_process and not any(step == _RESTART_STEP for step in self.steps):
            self.steps.append(_RESTART_STEP)

    def _make_read_only(self) -> None:
        if hiding_date(self.definition) in TIMESTAMPS:  # the duration can't be changed meanwhile
            return
        self.steps.append(Step("set_shard(other, NAME, TENANT, 'READONLY')"))
        reads = [self._calls().read() for _ in range(2)]
        self.steps += [call for call in reads if not call.writes]  # a dry run does not list that shard's objects
        self.steps.append(self._calls().write(may_fail=True))
        self.steps.append(Step("set_shard(other, NAME, TENANT, 'READY')"))


_RELOAD_STEP = Step("reload_tenant(other, NAME, TENANT)", facts=("reloaded",))
_RESTART_STEP = Step(RESTART, facts=("reloaded",))
