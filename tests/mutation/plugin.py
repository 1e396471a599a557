"""The pytest plugin of `scripts/mutate`. It tries each mutant in a fork, with the tests that reach its line.

`mutmut run` would skip properties, and start pytest again for each mutant.
"""

import gc
import hashlib
import mmap
import os
import signal
import sys
import threading
import time
import tomllib
from collections import Counter, defaultdict
from pathlib import Path

import pytest
from _pytest.runner import runtestprotocol
from _pytest.warnings import catch_warnings_for_item

from tests.mutation.mutants import functions_of, mutants_of

SETTINGS = tomllib.loads(Path(__file__).with_name("subjects.toml").read_text("utf-8"))
SURVIVORS = tomllib.loads(Path(__file__).with_name("survivors.toml").read_text("utf-8"))


def pytest_addoption(parser):
    parser.addoption("--subject", choices=list(SETTINGS["subjects"]))
    parser.addoption("--changed", action="store_true", help="try only changed functions and unlisted survivors")


def pytest_configure(config):
    subject = SETTINGS["subjects"][config.option.subject]
    config.args = config.option.file_or_dir or subject["tests"]
    config.option.keyword = config.option.keyword or subject.get("keywords", "")


class Trials:
    """Runs the tests once to see which lines they reach, and then against mutants."""

    def __init__(self, tests, functions):
        self.tests = tests
        self.files = {function.original.__code__.co_filename for function in functions}
        self.reached = defaultdict(set)
        self.seconds = {}
        self.kills = Counter()
        for test in tests:
            for function in functions:
                function.clear_cache()
            self._trace(test)
        gc.freeze()
        if failed := self._first_failure(tests, lambda: None):
            pytest.exit(f"{failed} fails in a fork without a mutant", 1)

    def _trace(self, test):
        def on_call(frame, _event, _argument):
            return on_line if frame.f_code.co_filename in self.files else None

        def on_line(frame, _event, _argument):
            self.reached[frame.f_code.co_filename, frame.f_lineno].add(test)
            return on_line

        started = time.process_time()
        threading.settrace(on_call)
        sys.settrace(on_call)
        has_passed = _passes(test)
        sys.settrace(None)
        threading.settrace(None)
        self.seconds[test] = time.process_time() - started
        if not has_passed:
            pytest.exit(f"{test.nodeid} fails without a mutant", 1)

    def killer_of(self, mutant, last_killer):
        """Return the id of a test that fails for a mutant, or None if the mutant survives."""
        killer = self._first_failure(self._tests_for(mutant, last_killer), mutant.activate)
        self.kills[mutant.function.name, killer] += 1
        return killer

    def _tests_for(self, mutant, last_killer):
        """Return the tests that reach a mutant: earlier killers, a fast test for each path, and then the rest."""
        function = mutant.function
        file = function.original.__code__.co_filename
        tests = set().union(*(self.reached[file, line] for line in mutant.lines))
        paths = Counter()
        ranks = {}
        for test in sorted(tests, key=self.seconds.get):
            path = tuple(test in self.reached[file, line] for line in function.lines[1])
            paths.update([path, (path, test.function)])
            kills = self.kills[function.name, test.nodeid]
            ranks[test] = test.nodeid != last_killer, -kills, paths[path, test.function], paths[path]
        return sorted(ranks, key=ranks.get)

    def _first_failure(self, tests, prepare):
        """Run tests in a fork. A test also fails if it hangs."""
        progress = mmap.mmap(-1, 4)
        if not (child := os.fork()):
            try:
                prepare()
                pytest.Function.repr_failure = lambda *_: "failed"  # a report takes longer than most tests
                for number, test in enumerate(tests, 1):
                    progress[:] = number.to_bytes(4)
                    signal.setitimer(signal.ITIMER_PROF, 1 + 3 * self.seconds[test])
                    signal.setitimer(signal.ITIMER_REAL, 5 + 30 * self.seconds[test])
                    if not _passes(test):
                        os._exit(1)
                os._exit(0)
            finally:
                os._exit(1)
        if not os.waitpid(child, 0)[1]:
            return None
        number = int.from_bytes(progress)
        return tests[number - 1].nodeid if number else "the compiler"


def _passes(test):
    with catch_warnings_for_item(test.config, test.ihook, "runtest", test, record=False):
        return not any(report.failed for report in runtestprotocol(test, log=False))


@pytest.hookimpl(tryfirst=True)
def pytest_runtestloop(session):
    if session.testsfailed:
        return None  # pytest reports the errors of the collection
    config = session.config
    subject = config.option.subject
    code = SETTINGS["subjects"][subject]["code"]
    functions = [function for module, patterns in code.items() for function in functions_of(module, patterns)]
    mutants = [mutant for function in functions for mutant in mutants_of(function, SETTINGS)]
    listed = {name for group in SURVIVORS.get(subject, ()) for name in group["mutants"]}
    earlier = config.cache.get(f"mutants/{subject}", {})
    trials = Trials(session.items, functions)
    survivors = listed & {mutant.name for mutant in mutants}
    for mutant in [mutant for mutant in mutants if mutant.name not in listed]:
        digest = hashlib.sha256(mutant.text.encode()).hexdigest()[:12]
        last_digest, killer = earlier.get(mutant.name, (None, None))
        if not (config.option.changed and digest == last_digest and killer):
            killer = trials.killer_of(mutant, killer)
            earlier[mutant.name] = digest, killer
        if not killer:
            survivors.add(mutant.name)
            print(f"survived: {mutant.name}", flush=True)
    config.cache.set(f"mutants/{subject}", earlier)
    for name in sorted(listed - survivors):
        print(f"listed, but gone: {name}")
    print(f"{subject}: {len(mutants)} mutants, {len(mutants) - len(survivors)} killed, {len(survivors)} survived")
    session.testsfailed = len(listed ^ survivors)
    return True
