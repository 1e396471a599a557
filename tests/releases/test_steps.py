"""`steps.toml` names a test for each upgrade step of docs/upgrading.md."""

import tomllib

import pytest

from tests.releases.breaks import UPGRADE_PAGE, upgrade_steps
from tests.releases.releases import HERE
from tests.support.named_tests import exists

STEPS = upgrade_steps(UPGRADE_PAGE.read_text("utf-8"))
TESTS = tomllib.loads(HERE.joinpath("steps.toml").read_text("utf-8"))


def test_each_step_has_a_test():
    untested = [step for step in STEPS if not any(phrase in step and tests for phrase, tests in TESTS.items())]

    assert untested == [], "add a row to tests/releases/steps.toml"


def test_each_phrase_is_in_exactly_one_step():
    assert [phrase for phrase in TESTS if sum(phrase in step for step in STEPS) != 1] == []


@pytest.mark.stress
@pytest.mark.each_commit
def test_each_named_test_exists():
    assert [test for tests in TESTS.values() for test in tests if "::" not in test or not exists(test)] == []
