"""Run a case on a server and on local mode, and judge each call against plain Python."""

from __future__ import annotations

import time
import warnings
from contextlib import ExitStack, nullcontext, redirect_stdout, suppress
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, Any

import weaviate
from tests.search import program_parts
from tests.search.aggregate_calls import Count
from tests.search.calls import Call, PlainDryRun, uuids_of, values_of
from tests.search.causes import Circumstances, known_fault, suspect
from tests.search.drawn_classes import LOCAL_VERSION
from tests.search.histories import CREATE, FLUSH, RESTART, Step
from tests.search.lowered_thresholds import LOWERED
from tests.search.plain_answers import Contents, changed_with_same_tokens, numbers_of, with_empty_token
from weaviate.exceptions import WeaviateBaseError

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

    from tests.search.drawn_classes import Abilities
    from tests.search.histories import Case
    from tests.search.plain_answers import Row

WORSE = "worse than plain"
WRONG = "wrong, as plain is"
OTHERWISE_WRONG = "wrong in another way than plain"
WRONG_WRITE = "wrong write"
WRONG_WRITE_OF_SERVER = "wrong write, as plain is"
WRONG_COUNT = "wrong count"
STALE = "old client differs"
LOCAL = "local mode differs"
FAILED_STEP = "history failed"
FINDINGS = (WRONG_WRITE, WRONG_WRITE_OF_SERVER, WRONG_COUNT, WORSE, OTHERWISE_WRONG, STALE, WRONG, LOCAL, FAILED_STEP)
"""The outcomes that fail a run, the worst first."""

SLOW = "Slow query"
"""The beginning of the warning about a slow workaround, which excuses no wrong answer."""

LEFT_OUT = "was left out of a request"
"""A part of the warning about a skipped workaround. The other workarounds may then shift which objects are wrong."""

LOCAL_CLEAN_UP = 50
"""The seconds after which local mode is no longer compared for a class with expiry. It cleans up after a minute."""


def settings_of(server: Abilities) -> dict[str, str]:
    """Return the environment of a server."""
    return {
        "ASYNC_INDEXING": str(server.async_indexing).lower(),
        "DISTRIBUTED_TASKS_SCHEDULER_TICK_INTERVAL_SECONDS": "1",
        "OBJECTS_TTL_DELETE_SCHEDULE": "@every 8760h",
        "PERSISTENCE_MEMTABLES_FLUSH_DIRTY_AFTER_SECONDS": "1",  # servers sort in another way once they have files
        "QUERY_MAXIMUM_RESULTS": str(server.maximum_results),
        "RUNTIME_REINDEX_ENABLED": "true",
    }


@dataclass(frozen=True)
class Answer:
    """What a call returned or raised, and what is wrong with it."""

    result: Any
    error: str | None
    problem: str | None
    warned: frozenset[str]
    """The warnings that say that the result may be wrong."""
    wrong_objects: frozenset[str]

    @property
    def is_right(self) -> bool:
        return not self.error and not self.problem

    def __str__(self) -> str:
        text = f"raises {self.error:.250}" if self.error else self.problem or "is right"
        return f"{text}, with a warning" if self.warned else text


@dataclass(frozen=True)
class Verdict:
    outcome: str
    cause: str = ""
    """A guess, by which findings are grouped."""
    text: str = ""
    case: Case | None = None
    """For a finding: the case up to its call."""
    codes: list[str] = field(default_factory=list)
    """The source code of these steps."""


class Stage:
    """The variables of a drawn program on a server, or on local mode if there is no URL."""

    def __init__(self, url: str | None, case: Case, server: Abilities) -> None:
        self.url = url
        self.server = server
        self.name = f"Case{case.seed}"
        self.query_api = case.query_api
        self.thresholds = LOWERED if case.has_low_thresholds else {}
        self.hides_definitions = case.hides_definitions
        self.client = self.connect()
        self.other = weaviate.Client(url) if url else self.client
        self.variables = vars(program_parts) | {"weaviate": weaviate, "NAME": self.name, "other": self.other}
        if url is None:  # local mode builds no index in place
            self.variables["build_index"] = program_parts.add_index
        self._contents: Contents | None = None

    def connect(self) -> weaviate.Client:
        if self.url:
            return weaviate.Client(self.url, additional_config=weaviate.Config(query_api=self.query_api))
        return weaviate.Client(":memory:", production_schema=True)

    def close(self) -> None:
        with self.client, self.other, suppress(WeaviateBaseError):
            self.other.schema.delete_class(self.name)

    def change(self, step: Step) -> None:
        self._contents = None
        with warnings.catch_warnings(action="ignore"):
            self._execute(step.code(), self.client)

    def _execute(self, code: str, client: weaviate.Client) -> Any:
        self.variables |= {"client": client, "result": None}
        hidden = program_parts.without_definitions() if self.hides_definitions else nullcontext()
        with program_parts.lowered(self.thresholds), hidden, redirect_stdout(None):  # batches print their failures
            exec(code, self.variables)
        return self.variables["result"]

    def answer(self, call: Call, client: weaviate.Client | None = None) -> Answer:
        before = self.contents()
        result = error = None
        with warnings.catch_warnings(record=True, action="always") as caught:
            try:
                result = self._execute(call.code(before), client or self.client)
            except Exception as raised:
                error = f"{type(raised).__name__}: {raised}"
        if call.writes:
            self._contents = None
        texts = (str(each.message) for each in caught if issubclass(each.category, UserWarning))
        warned = frozenset(text for text in texts if not text.startswith(SLOW))
        problem = None if error else call.problem(result, before, self.contents())
        wrong = call.wrong_objects(result, before, self.contents()) - before.expired if problem else ()
        return Answer(result, error, problem, warned, frozenset(wrong))

    def contents(self) -> Contents:
        if self._contents is None:
            definition = self.other.rest.schema.objects_get(self.name).to_dict()
            tenant = self.variables["TENANT"]
            neighbors = self._list("neighbor") if tenant else {}
            self._contents = Contents(definition, self._list(tenant), neighbors, self.server.maximum_results)
        return self._contents

    def _list(self, tenant: str | None) -> dict[str, Row]:
        rows: dict[str, Row] = {}
        options = {"class_": self.name, "limit": min(self.server.maximum_results, 1000)}
        if tenant:
            options["tenant"] = tenant
        while objects := self.other.rest.objects.list(**options).to_dict().get("objects"):
            for item in objects:
                key = item["id"].lower()
                rows[key] = item["properties"] | {"_id": key, "_creationTimeUnix": str(item["creationTimeUnix"])}
            options["after"] = key
        return rows


class Run:
    """One run of a case. Without a URL, local mode takes the place of the server."""

    def __init__(
        self, case: Case, url: str | None, server: Abilities, *, only_last: bool = False, with_local: bool = True
    ) -> None:
        self.case = case
        self.url = url
        self.server = server
        self.only_last = only_last
        is_like_local = server.since(LOCAL_VERSION) and server.maximum_results == 10_000
        self.with_local = with_local and url is not None and is_like_local
        self._start = 0.0
        self.verdicts: list[Verdict] = []
        self._facts: set[str] = set()
        self._codes: list[str] = []
        self._twin: Stage | None = None
        self._seen: Contents | None = None

    def steps(self) -> Iterator[str]:
        """Run the case. Yields `RESTART` and `FLUSH`, which the caller carries out for many cases at once."""
        self._start = time.monotonic()
        with ExitStack() as stack:
            self._stage = Stage(self.url, self.case, self.server)
            stack.callback(self._stage.close)
            if self.with_local:
                self._twin = Stage(None, self.case, self.server)
                stack.callback(self._twin.close)
            for index, step in enumerate(self.case.steps):
                if isinstance(step, Call):
                    self._call(step, index)
                    self._look()
                    continue
                self._codes.append(step.code())
                if CREATE in step.template:
                    self._facts.clear()
                    self._seen = None
                self._facts.update(step.facts)
                if step.template in (RESTART, FLUSH):
                    if self.url:
                        yield step.template
                elif self._change(step, index):
                    self._look()
                else:
                    return

    def _look(self) -> Contents:
        """Return the class as it is, and note what the last write has done to it."""
        contents = self._stage.contents()
        if self._seen is not contents:
            self._facts.update(f"empty token {name}" for name in with_empty_token(contents))
        if self._seen is not None and self._seen is not contents:
            self._facts.update(f"same tokens {name}" for name in changed_with_same_tokens(self._seen, contents))
            for key, row in self._seen.rows.items():
                now = contents.rows.get(key, {})
                self._facts.update(f"changed {name}" for name, value in row.items() if now.get(name) != value)
                self._facts.update(f"was empty {name}" for name, value in row.items() if value == "" and now.get(name))
                if key not in contents.rows:
                    self._facts.update(f"deleted {name}" for name in row)
                if key not in contents.rows or row.get("place") != contents.rows[key].get("place"):
                    self._facts.add("old versions")
        self._seen = contents
        return contents

    def _has_new_index(self) -> bool:
        return any(fact.startswith(("indexed", "first index")) for fact in self._facts)

    def _change(self, step: Step, index: int) -> bool:
        for stage in filter(None, [self._stage, self._twin]):
            try:
                stage.change(step)
            except (WeaviateBaseError, AssertionError) as error:
                outcome = FAILED_STEP if stage is self._stage else LOCAL
                case = self.case.with_steps(self.case.steps[: index + 1])
                text = f"{type(error).__name__}: {error!s:.300}"
                cause = "an index that was added in place" if self._has_new_index() else f"{step.template:.40}"
                self.verdicts.append(Verdict(outcome, cause, text, case, list(self._codes)))
                self._twin = None
                return stage is not self._stage
        return True

    def _call(self, call: Call, index: int) -> None:
        before = self._look()
        if self.only_last and index < len(self.case.steps) - 1:
            for stage in filter(None, [self._stage, self._twin]):
                stage.answer(call)
            self._codes.append(call.code(before))
            return
        if self._twin and _values(self._twin.contents()) != _values(before):
            self._twin = None  # after a wrong write, or one to a read-only shard, which has other objects there
        outcome, text = self._judge(call)
        if "objectTtlConfig" in before.definition and time.monotonic() - self._start > LOCAL_CLEAN_UP:
            self._twin = None
            if outcome in FINDINGS and (self.url is None or outcome == LOCAL):
                outcome = "too late for local mode"
        shown = call
        if outcome in (WORSE, OTHERWISE_WRONG, WRONG, LOCAL) and not call.writes:
            shown, text = self._simplest(call, outcome, text)
        given = Circumstances(shown, before, self._facts, self.case.hides_definitions)
        if fault := known_fault(given, self.server, outcome, text):
            is_local_kinder = fault.is_noted_locally and text.endswith("in local mode, it is right")
            # Local mode copies a class for a new index, which also leaves the faults of its history behind.
            outcome = LOCAL if is_local_kinder and not self._has_new_index() else f"known: {fault.name}"
        if outcome in FINDINGS:
            case = self.case.with_steps([*self.case.steps[:index], shown])
            self.verdicts.append(Verdict(outcome, suspect(given), text, case, [*self._codes, shown.code(before)]))
        else:
            self.verdicts.append(Verdict(outcome))
        self._codes.append(call.code(before))

    def _simplest(self, call: Call, outcome: str, text: str) -> tuple[Call, str]:
        for simpler in call.simpler():
            new_outcome, new_text = self._judge(simpler)
            if new_outcome == outcome:
                return self._simplest(simpler, outcome, new_text)
        return call, text

    def _judge(self, call: Call) -> tuple[str, str]:
        """Return the outcome of a call, and a text that explains it."""
        ours, outcome, text = self._judge_write(call) if call.writes else self._judge_read(call)
        if self._twin is None:
            return outcome, text
        local = self._twin.answer(call)
        is_same = local.is_right == ours.is_right and bool(local.error) == bool(ours.error)
        is_excused = local.warned or ours.warned or getattr(call, "may_fail", False)
        if not is_same and not is_excused and outcome in ("right", "refused"):
            return LOCAL, f"on the server, the call {ours}; in local mode, it {local}"
        if outcome in (WRONG, WRONG_WRITE_OF_SERVER):
            text += f"; in local mode, it {local}"
        return outcome, text

    def _plain(self, call: Call) -> Answer | None:
        plain = call.plain(self._stage.contents())
        return plain and self._stage.answer(plain, self._stage.other)

    def _judge_read(self, call: Call) -> tuple[Answer, str, str]:
        stage = self._stage
        ours = stage.answer(call)
        if self.url and "redefined" in self._facts:
            with stage.connect() as client:
                new = stage.answer(call, client)
            if new.is_right != ours.is_right and self._is_steady(call, new):
                return ours, STALE, f"by the old client, the call {ours}; by a new one, it {new}"
        if ours.is_right:
            return ours, "right", ""
        outcome, text = self._blame(call, ours)
        if outcome in FINDINGS:  # answers change while a server writes its files
            again = [stage.answer(call) for _ in range(4)]
            wrong = [each for each in again if not each.is_right]
            if not wrong:
                outcome = "wrong for a moment"
            elif outcome == OTHERWISE_WRONG:
                outcome, text = self._blame(call, wrong[-1])
        return ours, outcome, text

    def _blame(self, call: Call, ours: Answer) -> tuple[str, str]:
        """Return the outcome of a read that is not right, and a text that explains it."""
        stage = self._stage
        contents = stage.contents()
        plain = self._plain(call)
        listing = call.listing(contents)
        listed = stage.answer(listing, stage.other)
        if isinstance(call, Count) and plain and plain.is_right and listed.problem and not ours.error:
            plain = listed  # an object too many and a missing one give the right count by chance
        disputed = listed.wrong_objects.union(plain.wrong_objects if plain else ())
        # A workaround may put some of these objects right. A page or a count does not show which.
        remaining = stage.answer(replace(listing, way="built")).wrong_objects if disputed else disputed
        choices = [disputed, disputed & ours.wrong_objects, disputed & remaining]
        if call.where and contents.expired:
            choices.append(disputed | self._misjudged_expired(call.where))
        is_same = bool(plain and plain.result == ours.result) or _is_explained(call, ours, choices, contents, contents)
        return _outcome(ours, plain, is_same=is_same), f"the call {ours}; the plain request {plain or 'does not exist'}"

    def _misjudged_expired(self, where: Row) -> set[str]:
        """Return the expired objects that the server's filter gets wrong. They count, and take places on pages."""
        stage = self._stage
        contents = stage.contents()
        listed = stage.answer(PlainDryRun(where=where), stage.other)
        if listed.error:
            return set()
        return (set(uuids_of(listed.result)) ^ contents.matches(where).keys()) & contents.expired

    def _is_steady(self, call: Call, first: Answer) -> bool:
        """Return True if new clients always get the same, and the old one never. Some faults come and go."""
        for _ in range(4):
            if self._stage.answer(call).is_right == first.is_right:
                return False
            with self._stage.connect() as client:
                if self._stage.answer(call, client).is_right != first.is_right:
                    return False
        return True

    def _judge_write(self, call: Any) -> tuple[Answer, str, str]:
        before = self._stage.contents()
        plain = self._plain(call)
        ours = self._stage.answer(call)
        after = self._stage.contents()
        of_plain = f"the plain request {plain or 'does not exist'}"
        text = f"the call {ours}; {of_plain}"
        if after.neighbors != before.neighbors:
            return ours, WRONG_WRITE, "the call changes the objects of another tenant"
        if harmed := call.reached(ours.result, before, after) - call.meant(before):
            is_servers = plain is not None and not plain.error and harmed <= set(uuids_of(plain.result))
            text = f"the call reaches {numbers_of(sorted(harmed), before)}, which it does not mean; {of_plain}"
            return ours, WRONG_WRITE_OF_SERVER if is_servers else WRONG_WRITE, text
        if ours.is_right:
            return ours, "right", ""
        if ours.error and call.may_fail:
            return ours, "refused", text
        if (ours.problem or "").startswith("reports") and (plain is None or plain.is_right):
            return ours, WRONG_COUNT, text
        if plain is None:
            return ours, WORSE, text
        is_same = _is_explained(call, ours, [plain.wrong_objects & ours.wrong_objects], before, after)
        return ours, _outcome(ours, plain, is_same=is_same), text


def _is_explained(
    call: Call, answer: Answer, choices: Iterable[frozenset[str]], before: Contents, after: Contents
) -> bool:
    """Return True if an answer would be right if the server misjudged just one of these sets of objects."""
    if answer.error:
        return False
    return any(not call.problem(answer.result, replace(before, misjudged=each), after) for each in choices if each)


def _outcome(ours: Answer, plain: Answer | None, *, is_same: bool) -> str:
    """Return the outcome of an answer that is not right.

    `is_same` is True if plain requests get all of its wrong objects wrong too. Without that, only `LEFT_OUT` excuses.
    """
    if plain and plain.is_right:
        return WORSE
    if ours.error:
        is_deliberate = not ours.error.startswith(_CRASHES)
        return "refused" if is_deliberate else WORSE
    if not is_same and not any(LEFT_OUT in text for text in ours.warned):
        return OTHERWISE_WRONG
    return "warned" if ours.warned else WRONG


_CRASHES = ("AssertionError", "AttributeError", "IndexError", "KeyError", "NameError", "RecursionError", "TypeError")


def _values(contents: Contents) -> dict[str, Row]:
    return {key: values_of(row) for key, row in contents.rows.items()}
