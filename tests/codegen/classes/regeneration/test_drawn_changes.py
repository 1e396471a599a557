"""Drawn changes of a schema. `schema_history.py` has the rules, and `tests.programs.regeneration` is the long form."""

import pytest

from tests.codegen.classes.regeneration.schema_history import SOURCES, broken_rules

SEEDS = [*range(3), *(pytest.param(seed, marks=pytest.mark.exhaustive) for seed in range(3, 15))]


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("seed", SEEDS)
@pytest.mark.parametrize("source", SOURCES)
def test_a_module_follows_the_changes_of_its_schema(tmp_path, source, seed):
    assert broken_rules(tmp_path, source, seed) == []
