"""Every clause has its effect with every call that runs a query, or the call says why not.

`clause_table.py` draws the clauses, `query_calls.py` makes the calls, and `clause_rules.py` is the oracle.
"""

import inspect

import pytest

from tests.server.clauses.clause_table import SEARCHES
from tests.server.clauses.offers import open_shop, server_settings
from tests.server.clauses.query_calls import AggregateTrial, GetTrial, basic_plans, drawn_plans, searches_of, try_plans
from tests.server.combinations.workbench import on_real_servers
from weaviate.classes import TypedAggregate, TypedGet

SEED = 2
SEND_NOTHING = {"ast", "build", "check_tenant", "field", "rows"}
NOT_COVERED = {"with_ask"}
"""It needs a question-answering module, for which the tests have no stand-in."""


@pytest.mark.parametrize(("builder", "kind"), [(TypedGet, GetTrial), (TypedAggregate, AggregateTrial)])
def test_the_matrix_has_every_method_of_a_query(builder, kind):
    methods = {name for name, _ in inspect.getmembers(builder, inspect.isfunction) if not name.startswith("_")}

    unknown = methods - {*SEARCHES, *kind.clauses, *kind.calls} - SEND_NOTHING - NOT_COVERED

    assert not unknown, "clause_table.py says how to cover a new clause"


def check_matrix(shop, drawn_queries):
    unproved = {*searches_of(shop), *GetTrial.clauses, *AggregateTrial.clauses}
    for kind in (GetTrial, AggregateTrial):
        plans = [*basic_plans(shop, kind), *drawn_plans(kind, drawn_queries, seed=SEED)]

        report = try_plans(shop, kind, plans, seed=SEED)

        assert not report.failures, "\n".join(report.failures)
        unproved -= report.effective
    assert not unproved, "these clauses were always refused"


@pytest.mark.exhaustive
@pytest.mark.parametrize("form", [pytest.param("file", marks=pytest.mark.smoke), "http"])
def test_clauses_have_their_effect_in_local_mode(providers, form):
    url, _ = providers
    with open_shop(form, url, seed=SEED) as shop:
        check_matrix(shop, drawn_queries=20)


@on_real_servers
def test_clauses_have_their_effect_on_a_server(server, providers, version, env):
    url, _ = providers
    with open_shop(server(version, server_settings(url) | env).url, url, seed=SEED) as shop:
        check_matrix(shop, drawn_queries=60)
