"""Reads on three real nodes give what plain Python computes. tests/programs/cluster_reads.py runs more seeds."""

import statistics
from contextlib import suppress

import pytest

from tests.search import modules
from tests.server.cluster_reads.cluster_data import CLIENTS, LAYOUTS, connect, filled_cluster, url_for, wait_for_schema
from tests.server.cluster_reads.drawn_reads import KINDS, results, run_read
from tests.support.definitions import rows, typed
from tests.support.servers import NEWEST
from weaviate.exceptions import WeaviateBaseError

pytestmark = pytest.mark.starts_server(NEWEST)

SPREAD_LAYOUTS = ["remote shard", "three shards", "remote tenant"]
PLACE = {"latitude": 52.5, "longitude": 4.25}


@pytest.fixture(scope="module")
def cluster(tmp_path_factory, providers):
    url, _ = providers
    with filled_cluster(NEWEST, tmp_path_factory.mktemp("nodes"), modules.environment(url)) as cluster:
        yield cluster


@pytest.mark.parametrize("kind", KINDS)
def test_drawn_reads_are_right_or_meet_a_named_limit(cluster, kind):
    outcomes = [run_read(cluster, kind, seed) for seed in range(25)]

    assert [outcome.problem for outcome in outcomes if outcome.problem] == []


@pytest.mark.parametrize("kind", CLIENTS)
def test_hits_from_other_nodes_keep_their_lists_references_and_coordinates(cluster, kind):
    hits = "n tags makers { ... on Maker { number } } place { latitude longitude }"
    query = cluster.clients["three shards", kind].query.get("ThreeShards").with_near_vector({"vector": [1, 0, 0, 0]})

    found = rows(query.with_group_by(["topic"], 4, 100).with_additional(f"group {{ hits {{ {hits} }} }}"))

    by_number = {hit.pop("n"): hit for row in found for hit in row["_additional"]["group"]["hits"]}
    assert by_number == {
        row["n"]: {name: row.get(name) for name in ("tags", "makers", "place")} for row in cluster.rows
    }


@pytest.mark.parametrize("kind", CLIENTS)
@pytest.mark.parametrize("layout", SPREAD_LAYOUTS)
def test_a_typed_mean_covers_the_objects_of_other_nodes(cluster, layout, kind):
    model = getattr(cluster.module, LAYOUTS[layout])

    [row] = cluster.clients[layout, kind].query.aggregate(model).with_fields(model.n.agg.mean).do()

    assert row[model.n.agg.mean] == statistics.mean(each["n"] for each in cluster.rows)


@pytest.fixture(scope="module")
def remote_notes(cluster, providers):
    """The URL of a node that lacks the only shard of the class Note, which has a vectorizer and other models."""
    models = {
        "multi2vec-bind": {"textFields": ["title"]},
        "generative-mistral": {"baseURL": providers[0]},
        "reranker-transformers": {},
    }
    definition = {
        "class": "Note",
        "properties": typed(n="int", title="text", tags="text[]", place="geoCoordinates"),
        "vectorizer": "multi2vec-bind",
        "moduleConfig": models,
        "shardingConfig": {"desiredCount": 1},
    }
    client = cluster.clients["local shard", "default"]
    client.schema.create_class(definition)
    wait_for_schema(cluster.nodes)
    client.data_object.create({"n": 1, "title": "Tides", "tags": ["sea"], "place": PLACE}, "Note")
    return url_for(cluster.nodes, "Note", is_remote=True)


@pytest.fixture(params=CLIENTS)
def reader(request, remote_notes):
    with connect(remote_notes, request.param) as client:
        yield client


@pytest.fixture
def paid(remote_notes, providers):
    """The calls of models during a test."""
    _, calls = providers
    calls.clear()
    return calls


def note_groups(client, hits):
    query = client.query.get("Note").with_near_text({"concepts": ["sea"]}).with_group_by(["title"], 1, 2)
    return query.with_additional(f"group {{ hits {{ {hits} }} }}")


def test_a_text_is_embedded_once_for_hits_that_are_read_again(reader, paid):
    [row] = rows(note_groups(reader, "tags"))

    assert row["_additional"]["group"]["hits"] == [{"tags": ["sea"]}]
    assert paid == ["embed"]


def test_each_model_is_called_once_for_hits_with_coordinates(reader, paid):
    query = note_groups(reader, "place { latitude longitude }").with_rerank("title", "sea")

    [row] = rows(query.with_generate("Explain {title}"))

    assert row["_additional"]["group"]["hits"] == [{"place": PLACE}]
    assert sorted(paid) == ["embed", "generate", "rerank"]


def test_a_text_is_embedded_once_for_groups_that_the_server_fails(reader, paid):
    with suppress(WeaviateBaseError):
        results(note_groups(reader, "place { latitude }"))

    assert paid == ["embed"]


def test_a_text_is_embedded_once_for_a_mean_that_the_server_fails(reader, paid):
    query = reader.query.aggregate("Note").with_near_text({"concepts": ["sea"]}).with_object_limit(5)

    with suppress(WeaviateBaseError):
        results(query.with_fields("n { mean }"))

    assert paid == ["embed"]
