"""Draw a history: a few calls of two programs that write the same three objects."""

import itertools
import random
from dataclasses import dataclass, field

UUIDS = [f"00000000-0000-4000-8000-{number:012}" for number in (1, 2, 3)]
TARGETS = [f"00000000-0000-4000-9000-{number:012}" for number in range(8)]
TENANTS = ["north", "south"]

READ_TIMEOUT = 3
TOTAL_TIMEOUT = 4


@dataclass(eq=False)
class Write:
    """One change of an object. `kind` is put, upsert, set, note, link, unlink or delete.

    Put and upsert store a whole object that only has a `value`. Set changes the value, and note another property.
    """

    kind: str
    uuid: str
    value: int | str
    call: Call = field(init=False, repr=False)
    sends: int = 0
    is_acknowledged: bool = False
    repeated_at: float | None = None  # when it was first sent again after it had been acknowledged

    @property
    def place(self):
        return self.call.tenant, self.uuid

    def __str__(self):
        return f"{self.kind} {self.uuid[-1]}={str(self.value)[-3:]}"


@dataclass(eq=False)
class Call:
    """A block, an import, an update or a single write. A block flushes after each of its `rounds`, and then sleeps.

    `client` is main, copy (from `with_options`), hasty (with `retry=False`) or other (of the second program).
    """

    kind: str
    client: str
    tenant: str | None
    start: float
    rounds: list[list[Write]]
    sleep: float

    added: list[Write] = field(default_factory=list)  # to a block, which an error can end early
    timed_out: list[Write] = field(default_factory=list)
    busy: list[tuple[float, float]] = field(default_factory=list)  # the times of its start, writes, sleeps and end
    failed: list[Write] = field(default_factory=list)

    @property
    def writes(self):
        return [write for writes in self.rounds for write in writes]


@dataclass
class History:
    seed: int
    calls: list[Call]
    tenants: list[str | None]
    total_timeout: int | None
    num_workers: int

    @property
    def class_name(self):
        return "Doc" if self.tenants == [None] else "TenantDoc"

    @property
    def places(self):
        return list(itertools.product(self.tenants, UUIDS))


def first_value(uuid):
    """Return the value that an object has before the history begins."""
    return UUIDS.index(uuid)


def draw(seed):
    return _Drawing(seed).history()


class _Drawing:
    def __init__(self, seed):
        self._seed = seed
        self._random = random.Random(seed)
        self._values = itertools.count(100)
        self._targets = list(TARGETS)
        self._unchanged = list(UUIDS)
        self._calls = []

    def history(self):
        tenants = self._random.choice([[None], [None], TENANTS])
        start = 0.0
        for _ in range(self._random.randint(2, 6)):
            self._calls.append(self._call(start, tenants))
            start += self._random.uniform(1, 14)
        total_timeout = self._random.choice([None, None, None, TOTAL_TIMEOUT])
        return History(self._seed, self._calls, tenants, total_timeout, self._random.choice([1, 1, 2]))

    def _call(self, start, tenants):
        kinds = ["block", "block", "import", "update"]
        clients = ["main"] * 4 + ["copy", "hasty"]
        if self._calls:
            kinds += ["single"] * 4
            clients += ["other"] * 3
        kind = self._random.choice(kinds)
        tenant = self._random.choice([tenants[0], *tenants])
        rounds = self._rounds(kind)
        call = Call(kind, self._random.choice(clients), tenant, start, rounds, self._random.choice([0, 0, 4]))
        for write in call.writes:
            write.call = call
        return call

    def _rounds(self, kind):
        if kind == "block":
            rounds = [self._some(self._put, 1, 2) for _ in range(self._random.randint(1, 2))]
            rounds[-1] += self._some(self._link, 0, min(4, len(self._targets)))
            return rounds
        if kind == "import":
            return [self._some(self._put, 1, 4)]
        if kind == "update":
            return [self._some(lambda: self._new("set"), 1, 3)]
        return [[self._single()]]

    def _some(self, make, least, most):
        return [make() for _ in range(self._random.randint(least, most))]

    def _new(self, kind):
        return Write(kind, self._random.choice(UUIDS), next(self._values))

    def _put(self):
        write = self._new("put")
        if write.uuid in self._unchanged and self._random.random() < 0.3:  # a repeated sync sends what is stored
            self._unchanged.remove(write.uuid)
            write.value = first_value(write.uuid)
        return write

    def _link(self):
        return Write("link", self._random.choice(UUIDS), self._targets.pop())

    def _single(self):
        kind = self._random.choice(["put", "upsert", "set", "note", "delete", "unlink", "revert"])
        if kind not in {"unlink", "revert"}:
            return self._new(kind)
        # These undo an earlier write: they delete its reference, or restore its value, as if a flag were switched twice.
        earlier_kind, kind = ("link", "unlink") if kind == "unlink" else ("put", "upsert")
        earlier = [write for call in self._calls for write in call.writes if write.kind == earlier_kind]
        if not earlier:
            return self._new("upsert")
        write = self._random.choice(earlier)
        return Write(kind, write.uuid, write.value)
