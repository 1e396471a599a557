"""No call of the conditions table empties a replica, on servers that repair it with only the values of a query."""

import pytest

import weaviate
from tests.support.cluster import CLASS, ClusterNode
from tests.support.definitions import typed
from tests.support.stand_ins import URL
from tests.unit.conditions.calls import CALLS, Caller
from tests.unit.conditions.faults import BEFORE, ONE, TWO, embedding

pytestmark = pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")


class Node(ClusterNode):
    """A node with the two notes of the table, which a third replica has missed."""

    def __init__(self, version):
        super().__init__(production_schema=True, vectorizer=lambda texts: list(map(embedding, texts)))
        properties = typed(title="text", number="int", next=CLASS)
        settings = {"vectorizer": "text2vec-cohere", "replicationConfig": {"factor": 3}}
        self.own.ask("POST", "/schema", {"class": CLASS, "properties": properties, **settings})
        link = {"beacon": f"weaviate://localhost/{CLASS}/{TWO}"}
        self.own.put(TWO, {"title": "Waves", "number": 2}, embedding("Waves"))
        self.own.put(ONE, {"title": "Tides", "number": 1, "next": [link]}, embedding("Tides"))
        self.version = version
        self.missed = set(BEFORE)


def emptied_by(name, version, level):
    """Make a call while a third replica is stale, check its result, and return the uuids that lost values there."""
    node = Node(version)
    with weaviate.Client(URL, transport=node) as client:
        client.batch.configure(callback=None, raise_on_error=True, consistency_level=level)
        result = CALLS[name].make(Caller(client, CLASS, None, level, None))
    assert result == CALLS[name].returns
    return node.emptied


@pytest.mark.parametrize("version", ["1.35.23", "1.38.6"], ids=["GraphQL", "messages"])
@pytest.mark.parametrize("call", CALLS)
@pytest.mark.exhaustive
def test_a_call_empties_no_object_at_any_level(call, version):
    assert [level for level in (None, "QUORUM", "ALL") if emptied_by(call, version, level)] == []


@pytest.mark.parametrize("version", ["1.35.23", "1.38.6"], ids=["GraphQL", "messages"])
@pytest.mark.parametrize("call", ["data_object.export", "batch.delete_objects:exact", "query.raw"])
def test_only_the_workaround_prevents_the_damage(call, version, monkeypatch):
    assert not emptied_by(call, version, "QUORUM")

    monkeypatch.setattr("weaviate._query.workarounds.whole_repairs.compares_replicas", lambda _: False)

    assert emptied_by(call, version, "QUORUM")
