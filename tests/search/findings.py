"""Run many cases, group their findings, shrink them, and print them as programs."""

import inspect
import re
import time
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from math import inf
from typing import Any

from tests.search import program_parts
from tests.search.calls import Call
from tests.search.drawn_classes import Abilities
from tests.search.histories import CREATE, FLUSH, RESTART, Case, Step, draw_case
from tests.search.lowered_thresholds import LOWERED
from tests.search.stage import ROOT_KEY
from tests.search.verdicts import FINDINGS, LOCAL, Run, Verdict

FLUSH_SECONDS = 3
LOCAL_EVERY = 4
"""One of this many cases also runs on local mode, which more than doubles its time."""


class Exploration:
    """The outcomes of drawn cases on one server. Without a URL, local mode takes its place."""

    def __init__(self, url: str | None, server: Abilities, restart: Callable[[], None] = lambda: None) -> None:
        self.url = url
        self.server = server
        self.restart = restart
        self.cases = 0
        self.outcomes = Counter[str]()
        self.findings: dict[tuple[str, str], list[Verdict]] = {}

    def run(self, seeds: Iterable[int], *, end: float = inf, stops_at_first: bool = False) -> list[Verdict]:
        """Run some cases, and return the findings that start a new group. `end` is a time of `time.monotonic`."""
        runs = [
            Run(draw_case(seed, self.server), self.url, self.server, with_local=seed % LOCAL_EVERY == 0)
            for seed in seeds
        ]

        def is_over() -> bool:
            verdicts = (verdict for run in runs for verdict in run.verdicts)
            return time.monotonic() > end or (stops_at_first and any(each.outcome in FINDINGS for each in verdicts))

        self._finish(runs, is_over)
        self.cases += sum(bool(run.verdicts) for run in runs)
        new = []
        for verdict in (verdict for run in runs for verdict in run.verdicts):
            self.outcomes[verdict.outcome] += 1
            if verdict.outcome in FINDINGS:
                group = self.findings.setdefault((verdict.outcome, verdict.cause), [])
                if not group:
                    new.append(verdict)
                group.append(verdict)
        return new

    def _finish(self, runs: list[Run], is_over: Callable[[], bool] = lambda: False) -> None:
        """Run each case until it has to wait. The cases share their pauses and restarts, which take seconds."""
        begun = ready = [run.steps() for run in runs]
        waiting: dict[str, list[Iterator[str]]] = {FLUSH: [], RESTART: []}
        flushed_at = 0.0
        while ready:
            for steps in ready:
                if is_over():
                    for each in begun:
                        each.close()
                    return
                if need := next(steps, None):
                    waiting[need].append(steps)
                    if need == FLUSH:
                        flushed_at = time.monotonic() + FLUSH_SECONDS
            need = FLUSH if waiting[FLUSH] else RESTART
            ready = waiting[need]
            waiting[need] = []
            if ready and need == FLUSH:
                time.sleep(max(flushed_at - time.monotonic(), 0))
            elif ready:
                self.restart()

    def reports(self, seconds: float) -> Iterator[str]:
        """Yield a program for each group of findings, the worst first. Shrinking takes about `seconds` for each."""
        for key in sorted(self.findings, key=lambda key: (FINDINGS.index(key[0]), key[1])):
            group = self.findings[key]
            shortest = min(group, key=lambda verdict: len("".join(verdict.codes)))
            verdict = self._shrunk(shortest, time.monotonic() + seconds)
            seeds = list(dict.fromkeys(each.case.seed for each in group))
            yield (
                f"# {key[0].upper()}: {verdict.cause}. {len(group)} calls in the cases {', '.join(map(str, seeds[:6]))}\n"
                f"# {verdict.text}\n"
                f"# Again: {self._command(verdict.case)}\n"
                f"{program(verdict, self.server)}\n"
            )

    def _command(self, case: Case) -> str:
        server = self.server
        options = [f"--case {case.seed}", f"--version {server.version}" if self.url else "--local"]
        if server.maximum_results != 10_000:
            options.append(f"--maximum-results {server.maximum_results}")
        if server.async_indexing:
            options.append("--async-indexing")
        if server.mostly_exact:
            options.append("--exact")
        if not server.has_own_process:
            options.append("--as-in-tests")
        if server.mostly_expiring:
            options.append("--expiry")
        if server.mostly_searches:
            options.append("--searches")
        return f"python -m tests.programs.explore {' '.join(options)}"

    def _shrunk(self, verdict: Verdict, end: float) -> Verdict:
        """Leave out what the finding does not need, for as long as there is time."""
        if len(verdict.case.steps) == 1:
            return verdict
        for shrink in (_without_much, _without_a_step, _without_properties, _with_less_data, _without_a_step):
            position = 0
            while time.monotonic() < end and (candidates := list(shrink(verdict.case))[position:]):
                if smaller := self._repeated(candidates[0], verdict):
                    verdict = smaller
                else:
                    position += 1
        return verdict

    def _repeated(self, case: Case, verdict: Verdict) -> Verdict | None:
        """Return the last verdict of a case if it is the same finding."""
        run = Run(case, self.url, self.server, only_last=True, with_local=verdict.outcome == LOCAL)
        try:
            self._finish([run])
        except KeyError, NameError, TypeError:  # a step needs a property or a variable that the smaller case lacks
            return None
        last = run.verdicts[-1] if run.verdicts else None
        if last and last.outcome == verdict.outcome and _gist(last.text) == _gist(verdict.text):
            return last
        return None


def _gist(text: str) -> list[str]:
    return re.findall(r"raises|is right|lacks|repeats|don't match|reaches", text)[:2]


def _without_much(case: Case) -> Iterator[Case]:
    """Yield the case without its reads, its waits, its first classes, its writes by a filter, and its patches."""
    *earlier, last = case.steps
    templates = [step.template if isinstance(step, Step) else "" for step in earlier]
    created = max(index for index, template in enumerate(templates) if CREATE in template)
    for kept in (
        [step for step in earlier if isinstance(step, Step) or step.writes],
        [step for step in earlier if isinstance(step, Call) or step.template not in (FLUSH, RESTART)],
        earlier[created:],
        [step for step in earlier if isinstance(step, Step)],
    ):
        if len(kept) < len(earlier):
            yield case.with_steps([*kept, last])
    if case.has_low_thresholds:
        yield replace(case, has_low_thresholds=False)
    if case.hides_definitions:
        yield replace(case, hides_definitions=False)


def _without_a_step(case: Case) -> Iterator[Case]:
    """Yield the case without runs of steps, the longest first. The first step creates the class."""
    steps = case.steps
    length = max((len(steps) - 2) // 2, 1)
    while length:
        for start in reversed(range(1, len(steps) - length, length)):
            yield case.with_steps([*steps[:start], *steps[start + length :]])
        length //= 2


def _without_properties(case: Case) -> Iterator[Case]:
    """Yield the case without the properties that its calls don't name, then with a simpler last call."""
    if isinstance(case.steps[-1], Call):
        for simpler in case.steps[-1].simpler():
            yield case.with_steps([*case.steps[:-1], simpler])
    text = repr([step for step in case.steps if isinstance(step, Call)])
    kept = {"n", "until", *re.findall(r"\w+", text)}
    steps = [replace(step, data=_only(kept, step.data)) if isinstance(step, Step) else step for step in case.steps]
    if tuple(steps) != case.steps:
        yield case.with_steps(steps)


def _only(names: set[str], data: Any) -> Any:
    if isinstance(data, dict) and "properties" in data:
        return data | {"properties": [item for item in data["properties"] if item["name"] in names]}
    if isinstance(data, list) and isinstance(data[0], dict):
        return [{name: value for name, value in row.items() if name in names} for row in data]
    return data


def _with_less_data(case: Case) -> Iterator[Case]:
    for index, step in enumerate(case.steps):
        if isinstance(step, Step):
            for data in _smaller(step):
                yield case.with_steps([*case.steps[:index], replace(step, data=data), *case.steps[index + 1 :]])


def _smaller(step: Step) -> Iterator[Any]:
    data = step.data
    if CREATE in step.template:
        for key in data.keys() & {"shardingConfig", "objectTtlConfig"}:
            if data[key] != {"desiredCount": 1}:
                yield {name: value for name, value in data.items() if name != key}
    elif isinstance(data, list) and len(data) > 1:
        half = len(data) // 2
        yield data[:half]
        yield data[half:]
        if len(data) > 3:
            yield data[: len(data) * 3 // 4]
            yield data[len(data) // 4 :]


def program(verdict: Verdict, server: Abilities) -> str:
    """Return a program that repeats a finding. Its argument is the URL of a server."""
    body = "\n".join(verdict.codes)
    if len(body) > 20_000:
        return f"# The program is too long: add --shrink 60 to that command. Its last step:\n{verdict.codes[-1]:.1000}"
    if "TENANT = 'shop'" not in body:
        body = re.sub(r"\n *if TENANT:\n.*", "", body)
    if verdict.case.has_low_thresholds:
        body = f"lowered({LOWERED})\n{body}"
    if verdict.case.hides_definitions:
        body = f"hidden = without_definitions()\n{body}"
    root = f"weaviate.AuthApiKey({ROOT_KEY!r})" if server.has_roles else None
    key = "tenant_key(other, NAME)" if verdict.case.has_tenant_key else root
    body = (
        f"NAME = 'Case{verdict.case.seed}'\n"
        f"other = weaviate.Client(sys.argv[1], {root})\n"
        f"config = weaviate.Config(query_api={verdict.case.query_api!r})\n"
        f"client = weaviate.Client(sys.argv[1], {key}, additional_config=config)\n"
        f"other.schema.delete_class(NAME)\n{body}"
    )
    parts: dict[str, str] = {}
    for name, function in reversed(vars(program_parts).items()):
        if inspect.isfunction(inspect.unwrap(function)) and re.search(
            rf"(?<![\w.]){name}\(", body + "".join(parts.values())
        ):
            parts[name] = inspect.getsource(function)
    end = "print(result)" if isinstance(verdict.case.steps[-1], Call) else ""
    imports = "import contextlib, datetime, functools, json, sys, time, unittest.mock, uuid, weaviate\n"
    return "\n".join([imports, *reversed(parts.values()), body, end])
