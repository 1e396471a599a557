"""A migration trains a compression that it turns on, and costs no index its recall."""

from pathlib import Path

import pytest

import weaviate
from tests.server.migration.recall import COUNT, DrawnVectors
from tests.server.migration.rq_cases import NEEDS_COPY, ON, REFILL, named
from tests.support.definitions import prop
from tests.support.servers import since, wait_until_writable

pytestmark = pytest.mark.parametrize("version", since("1.38"))

DRAWN = DrawnVectors(seed=1)
RQ = named(rq=ON)
TRAINED = {"pq": named(pq=ON | {"centroids": 16, "segments": 128}), "sq": named(sq=ON)}

each_switch = pytest.mark.parametrize("options", [REFILL, {"alias": True}], ids=["refill", "alias"])


@pytest.fixture
def database(server, version):
    return server(version, {"CLUSTER_HOSTNAME": "training"}).database


@pytest.fixture
def client(database):
    with weaviate.Client(database.url) as client:
        yield client
        client.schema.delete_all()


def note(**vectors):
    return {"class": "Note", "properties": [prop("n", "int")], "vectorConfig": vectors}


def is_compressed(client):
    """Return True if any vector of the class is compressed."""
    (node,) = client.cluster.get_nodes_status(client.schema.get("Note")["class"], "verbose")
    (shard,) = node["shards"]
    return shard["compressed"]


@each_switch
@pytest.mark.parametrize("compression", TRAINED)
@pytest.mark.parametrize("before", [named(), RQ], ids=["none", "rq"])
def test_the_new_compression_is_trained_when_apply_returns(client, before, compression, options):
    client.schema.create_class(note(first=before))
    DRAWN.store(client, "Note", ["first"])

    client.schema.apply(note(first=TRAINED[compression]) | NEEDS_COPY, **options)

    assert is_compressed(client)
    assert DRAWN.recall(client, "Note", "first") >= 0.9


@each_switch
def test_a_class_that_is_too_small_for_pq_is_migrated_and_takes_writes(client, options):
    client.schema.create_class(note(first=RQ))
    DRAWN.store(client, "Note", ["first"], range(20))

    client.schema.apply(note(first=named(pq=ON)), **options)

    DRAWN.store(client, "Note", ["first"], range(20, COUNT))
    assert not is_compressed(client)
    assert DRAWN.recall(client, "Note", "first") >= 0.9


@each_switch
def test_an_empty_index_with_rq_keeps_its_recall_also_after_the_advised_training(client, options, caplog):
    client.schema.create_class(note(first=RQ, second=RQ))
    DRAWN.store(client, "Note", ["first"])

    client.schema.apply(note(first=TRAINED["sq"], second=RQ), **options)

    DRAWN.store(client, "Note", ["first", "second"])
    assert DRAWN.recall(client, "Note", "second") >= 0.9

    name = client.schema.get("Note")["class"]
    assert f"call schema.update_config('{name}', {{}})" in caplog.text
    client.schema.update_config(name, {})
    wait_until_writable(client, name)

    assert DRAWN.recall(client, "Note", "first") >= 0.9
    assert DRAWN.recall(client, "Note", "second") >= 0.9


@each_switch
def test_a_compression_beside_bq_is_trained_again(client, database, options):
    definition = note(first=TRAINED["sq"], second=named(bq=ON))
    client.schema.create_class(definition)
    DRAWN.store(client, "Note", ["first", "second"])
    client.schema.update_config("Note", {})
    wait_until_writable(client, "Note")

    client.schema.apply(definition | NEEDS_COPY, **options)

    stored = client.schema.get("Note")["class"]
    folder = Path(database.options.persistence_data_path)  # no response tells one compressed vector from another
    assert list(folder.glob(f"{stored.lower()}/*/lsm/vectors_compressed_first"))
    assert DRAWN.recall(client, "Note", "first") >= 0.9
