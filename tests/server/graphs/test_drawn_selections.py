"""Drawn selections of cross-references return what a walk of the graph finds. tests/programs/graphs.py runs more."""

import pytest

from tests.server.graphs.graph_data import PLAIN, TENANTS, TWINS, definitions_of, store_graphs
from tests.server.graphs.graph_queries import run_case, wrong_cases
from tests.support.tools import generated_module

FAMILIES = [PLAIN, TENANTS, TWINS]
SCHEMA = {"classes": definitions_of(FAMILIES)}


@pytest.fixture(scope="module")
def module(tmp_path_factory):
    return generated_module(tmp_path_factory.mktemp("graphs") / "graph_models.py", SCHEMA)


@pytest.fixture
def graphs(client):
    client.schema.create(SCHEMA)
    yield store_graphs(client, FAMILIES, seed=0)
    for definition in SCHEMA["classes"]:
        client.schema.delete_class(definition["class"])


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.not_for("file", "reopened", "http", reason="they follow references as the other forms of local mode do")
def test_every_path_to_an_object_gets_what_it_selected(client, back_end, module, graphs):
    seeds = range(20 if back_end.is_local else 80)

    outcomes = {seed: run_case(client, module, graphs, seed) for seed in seeds}

    assert wrong_cases(outcomes) == []
