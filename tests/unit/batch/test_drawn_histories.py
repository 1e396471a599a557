"""In drawn histories of several writers and timeouts, the client is never worse than a plain one.

`Limit` in `tests/support/histories/verdict.py` names the exceptions. `tests.programs.timeout_histories` plays more.
"""

from contextlib import closing

import pytest

from tests.support.histories.calls import draw
from tests.support.histories.play import Stage
from tests.support.histories.verdict import Limit, describe, judge

SEEDS = [range(20), range(20, 40), pytest.param(range(40, 300), marks=pytest.mark.exhaustive)]

pytestmark = pytest.mark.parametrize("in_threads", [True, False], ids=["threads", "asyncio"])


@pytest.fixture(scope="module")
def stage():
    with closing(Stage()) as stage:
        yield stage


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("seeds", SEEDS, ids=str)
def test_if_no_request_lands_late_no_write_is_undone_and_no_call_waits_too_long(stage, seeds, in_threads):
    for seed in seeds:
        outcome = stage.play(draw(seed), in_threads=in_threads, may_be_late=False)

        verdict = judge(outcome)

        assert not verdict.faults, describe(outcome)
        assert verdict.limits <= {Limit.RESTORED, Limit.OVERLAP, Limit.REFERENCE_REPORTED}, describe(outcome)


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("seeds", SEEDS, ids=str)
def test_if_requests_land_late_nothing_is_worse_than_with_a_plain_client(stage, seeds, in_threads):
    repairs = 0
    for seed in seeds:
        outcome = stage.play(draw(seed), in_threads=in_threads, may_be_late=True)

        assert not judge(outcome).faults, describe(outcome)
        repairs += sum(landing.is_repeated for landing in outcome.landings)

    assert repairs, "these histories must exercise the second send"
