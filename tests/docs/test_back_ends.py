"""The page on tests says truly where a test runs, and `--commit` takes one back end of each family."""

import os
import re
import subprocess
import sys
from collections import Counter

import pytest

from tests.support.back_ends import BY_NAME, TABLE
from tests.support.paths import ROOT
from tests.support.servers import NEWEST

ORDINARY = "tests/server/data/test_upserts.py"
ABOUT_VERSIONS = "tests/server/query/test_known_faults.py"
COSTLY = "tests/server/query/test_large_classes.py"


def test_the_page_has_a_row_for_each_back_end():
    page = ROOT.joinpath("docs/development/tests.md").read_text("utf-8")
    page = page.replace("NEWEST", NEWEST).replace("| newest |", f"| {NEWEST} |")

    shown = re.findall(r"^\| `(\S+)` \| (\S+) \| (\w+) \| (blocking|asyncio) \|", page, re.M)

    assert sorted(shown) == sorted((row.name, row.version, row.family, row.client) for row in TABLE)


def collect(part, cache):
    """Return the ids of the tests that a part selects from the three files, and the output."""
    command = [sys.executable, "-m", "pytest", "--collect-only", "--part", part, ORDINARY, ABOUT_VERSIONS, COSTLY]
    env = {key: value for key, value in os.environ.items() if not key.startswith("WEAVIATE_")}
    env["XDG_CACHE_HOME"] = str(cache)
    output = subprocess.run(command, cwd=ROOT, env=env, capture_output=True, text=True, check=True).stdout
    return [line for line in output.splitlines() if "::" in line], output


@pytest.mark.tools
@pytest.mark.each_commit
def test_a_commit_runs_each_family_once_and_counts_what_it_leaves(tmp_path):
    for version in "1.24", "1.30", "1.37", "1.39", NEWEST:
        tmp_path.joinpath(f"weaviate-v{version}.0-{'0' * 64}").touch()

    long, _ = collect("long", tmp_path)
    chosen, output = collect("commit", tmp_path)

    ordinary = [re.fullmatch(r"(.*)\[([\w.]+)(.*)", test).groups() for test in chosen if test.startswith(ORDINARY)]
    runs = Counter((function, rest, BY_NAME[name].family) for function, name, rest in ordinary)
    assert set(runs.values()) == {1}
    assert {family for *_, family in runs} == {"older", "newer", "local"}
    assert {function for function, *_ in runs} == {test.partition("[")[0] for test in long if test.startswith(ORDINARY)}
    faults = {test.partition("[")[0] for test in chosen if test.startswith(ABOUT_VERSIONS)}
    assert faults
    assert {test for test in long if test.partition("[")[0] in faults and "[1." in test} <= set(chosen)
    assert not [test for test in chosen if test.startswith(COSTLY)]
    assert f"{len(long) - len(chosen)} long tests were left" in output
