"""A typed object loses no change, and overwrites nothing else, however a program reuses it.

`life_history.py` draws the programs, and `life_rules.py` is the oracle.
"""

import pytest

from tests.server.combinations.life_data import life_workbench
from tests.server.combinations.life_history import HABITS, failing_histories
from tests.server.combinations.workbench import MEMORY, on_real_servers


@pytest.fixture(scope="module")
def bench():
    with life_workbench(MEMORY) as bench:
        yield bench


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("habit", HABITS)
def test_writes_store_the_changes_of_the_program(bench, habit):
    failures = failing_histories(bench, habit, seeds=[4, 5])  # one for each client

    assert not failures, failures[0]


@on_real_servers
def test_writes_store_the_changes_of_the_program_on_a_server(server, version, env):
    with life_workbench(server(version, env).url) as bench:
        failures = failing_histories(bench, "all", seeds=range(10))

    assert not failures, failures[0]
