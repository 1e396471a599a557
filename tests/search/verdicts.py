"""Run a case on a server and on local mode, and judge each call against plain Python."""

import re
from collections.abc import Iterator
from contextlib import ExitStack
from dataclasses import dataclass, field
from typing import Any

from tests.search.blame import OTHERWISE_WRONG, WORSE, WRONG, blame, is_explained, outcome_of
from tests.search.calls import Call, uuids_of, values_of
from tests.search.causes import BROKEN_GEO_INDEX, FAILED_INDEX_BUILD, Circumstances, known_fault, suspect
from tests.search.drawn_classes import LOCAL_VERSION, Abilities
from tests.search.histories import CREATE, EXPIRE, FLUSH, RESTART, Case, Step
from tests.search.plain_answers import Contents, Row, numbers_of, token_changes, with_empty_token, with_large_ints
from tests.search.stage import Answer, Stage
from weaviate.exceptions import WeaviateBaseError

WRONG_WRITE = "wrong write"
WRONG_WRITE_OF_SERVER = "wrong write, as plain is"
WRONG_COUNT = "wrong count"
STALE = "old client differs"
LOCAL = "local mode differs"
FAILED_STEP = "history failed"
FINDINGS = (WRONG_WRITE, WRONG_WRITE_OF_SERVER, WRONG_COUNT, WORSE, OTHERWISE_WRONG, STALE, WRONG, LOCAL, FAILED_STEP)
"""The outcomes that fail a run, the worst first."""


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
        self.verdicts: list[Verdict] = []
        self._facts: set[str] = set()
        self._codes: list[str] = []
        self._twin: Stage | None = None
        self._seen: Contents | None = None

    def steps(self) -> Iterator[str]:
        """Run the case. Yields `RESTART` and `FLUSH`, which the caller carries out for many cases at once."""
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
            # A listing has 0 for it, so only the program shows it.
            self._facts.update(f"negative zero {name}" for name in re.findall(r"'(\w+)': -0\.0\b", self._codes[-1]))
            self._facts.update(f"empty token {name}" for name in with_empty_token(contents))
        if self._seen is not None and self._seen is not contents:
            self._facts.update(token_changes(self._seen, contents))
            had_values = {name for row in self._seen.rows.values() for name in row}
            only_small = had_values - with_large_ints(self._seen)
            self._facts.update(f"first large {name}" for name in only_small & with_large_ints(contents))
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
                if BROKEN_GEO_INDEX.search(str(error)):
                    outcome = "known: a failed write to a geo index"
                if step.template.startswith("build_index") and FAILED_INDEX_BUILD.search(str(error)):
                    outcome = "known: a failed build of a first index"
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
            self._codes.append(call.code(call.seen(before)))
            return
        if self._twin and _values(self._twin.contents()) != _values(before):
            self._twin = None  # after a wrong write, or one to a read-only shard, which has other objects there
        stages = [*filter(None, [self._stage, self._twin])]
        for stage in stages:
            stage.was_too_slow = False
        outcome, text = self._judge(call)
        if outcome in FINDINGS and any(stage.was_too_slow for stage in stages):
            outcome = "too slow for its time to live"
        if before.border:
            self._codes.append(EXPIRE)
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
            self.verdicts.append(
                Verdict(outcome, suspect(given), text, case, [*self._codes, shown.code(shown.seen(before))])
            )
        else:
            self.verdicts.append(Verdict(outcome))
        self._codes.append(call.code(call.seen(before)))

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
        outcome, text = blame(stage, call, ours)
        if outcome in FINDINGS:  # answers change while a server writes its files
            again = [stage.answer(call) for _ in range(4)]
            wrong = [each for each in again if not each.is_right]
            if not wrong:
                outcome = "wrong for a moment"
            elif outcome == OTHERWISE_WRONG:
                outcome, text = blame(stage, call, wrong[-1])
        return ours, outcome, text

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
        plain = self._stage.plain_answer(call.plain(before))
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
        if plain is None and any(map(BROKEN_GEO_INDEX.search, [ours.error or "", *ours.warned])):
            return ours, "known: a failed write to a geo index", text
        if ours.error and call.may_fail:
            return ours, "refused", text
        if (ours.problem or "").startswith("reports") and (plain is None or plain.is_right):
            return ours, WRONG_COUNT, text
        if plain is None:
            return ours, WORSE, text
        misjudged = [plain.wrong_objects & ours.wrong_objects]
        if call.may_fail:
            # A read-only shard does not show which objects a write has tried. They only count as failed.
            misjudged.append(plain.wrong_objects)
        is_same = is_explained(call, ours, misjudged, before, after)
        return ours, outcome_of(ours, plain, is_same=is_same), text


def _values(contents: Contents) -> dict[str, Row]:
    return {key: values_of(row) for key, row in contents.rows.items()}
