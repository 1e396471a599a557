"""`scripts/mutate` runs once for a release. These checks notice a renamed function or test in each commit."""

import fnmatch
import re
import tomllib
from importlib.util import find_spec
from pathlib import Path

import pytest

from tests.support.named_tests import exists, functions_in
from tests.support.paths import ROOT

SUBJECTS = tomllib.loads(ROOT.joinpath("tests/mutation/subjects.toml").read_text("utf-8"))["subjects"]
SURVIVORS = tomllib.loads(ROOT.joinpath("tests/mutation/survivors.toml").read_text("utf-8"))


def matching_functions(module, pattern):
    spec = find_spec(module)
    return fnmatch.filter(functions_in(Path(spec.origin)), pattern) if spec else []


def functions_by_pattern(subject):
    code = SUBJECTS[subject]["code"]
    return {(module, pattern): matching_functions(module, pattern) for module in code for pattern in code[module]}


@pytest.mark.parametrize("subject", SUBJECTS)
def test_a_subject_names_functions_and_tests_that_exist(subject):
    assert [pattern for pattern, names in functions_by_pattern(subject).items() if not names] == []
    assert [test for test in SUBJECTS[subject]["tests"] if not exists(test)] == []


@pytest.mark.parametrize("subject", SURVIVORS)
def test_a_listed_survivor_is_in_a_function_of_its_subject(subject):
    functions = {name for names in functions_by_pattern(subject).values() for name in names}
    listed = {mutant.partition(":")[0] for group in SURVIVORS[subject] for mutant in group["mutants"]}

    assert listed - functions == set()


def test_the_script_runs_each_subject_and_each_is_described():
    (pattern,) = re.findall(r"sed -n 's/(.*)/\\1/p'", ROOT.joinpath("scripts/mutate").read_text("utf-8"))
    table = ROOT.joinpath("tests/mutation/subjects.toml").read_text("utf-8")
    in_script = re.findall(pattern.replace(r"\(", "(").replace(r"\)", ")"), table, re.M)

    assert in_script == [name for name, subject in SUBJECTS.items() if subject["about"]] == list(SUBJECTS)
