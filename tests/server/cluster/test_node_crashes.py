"""Jobs on three real nodes, of which one is killed or stopped."""

import time
from concurrent.futures import ThreadPoolExecutor

import pytest

import weaviate
from tests.programs.three_nodes import NODES, ThreeNodes
from tests.support.definitions import prop, uid
from tests.support.indexes import assert_searchable, drawn_vector, missed_by_search
from tests.support.servers import NEWEST

pytestmark = pytest.mark.starts_server(NEWEST)

ROWS = [{"id": uid(number), "number": number, "vector": drawn_vector(number)} for number in range(60)]
EVERY_NOTE = {"path": ["number"], "operator": "GreaterThanEqual", "valueInt": 0}


@pytest.fixture(scope="module")
def cluster(tmp_path_factory):
    with ThreeNodes(NEWEST, tmp_path_factory.mktemp("nodes"), offset=None) as cluster:
        yield cluster


def create(cluster, name, **settings):
    with weaviate.Client(cluster.urls[0]) as client:
        client.schema.create_class(
            {"class": name, "vectorizer": "none", "properties": [prop("number", "int")], **settings}
        )
    for url in cluster.urls:
        with weaviate.Client(url) as client:
            list(client.data_object.iterate(name))  # it waits until the node has loaded the class


def restart(cluster, node):
    cluster.start(node)
    cluster.wait_until_healthy()


def test_the_vectors_of_an_import_survive_the_crash_of_a_replica_or_of_the_node_of_a_shard(cluster):
    layouts = {
        "Replicas": {"shardingConfig": {"desiredCount": 1}, "replicationConfig": {"factor": 3}},
        "ReplicatedShards": {"shardingConfig": {"desiredCount": 3}, "replicationConfig": {"factor": 3}},
        "Shards": {"shardingConfig": {"desiredCount": 3}},
    }
    for name, settings in layouts.items():
        create(cluster, name, **settings)
        with weaviate.Client(cluster.urls[0]) as client:
            client.batch.configure(consistency_level="ALL").import_objects(ROWS, name)

    cluster.kill(2)
    restart(cluster, 2)

    for node in reversed(NODES):  # each searches its own replica
        with weaviate.Client(cluster.urls[node]) as client:
            assert {name: len(missed_by_search(client, name)) for name in layouts} == dict.fromkeys(layouts, 0)


JOBS = {
    "Keyed": lambda batch, name: batch.import_objects(ROWS, name).stored,
    "Synced": lambda batch, name: batch.import_objects(ROWS, name, delete_missing="all").stored,
    "Unkeyed": lambda batch, name: batch.import_objects([{"number": 1} for _ in ROWS], name).stored,
    "Updated": lambda batch, name: batch.update_objects(name, [row | {"number": -1} for row in ROWS]).updated,
    "Filtered": lambda batch, name: batch.update_objects(name, {"number": 1}, where=EVERY_NOTE).updated,
    "Deleted": lambda batch, name: batch.delete_objects(name, EVERY_NOTE, all=True)["results"]["successful"],
}


@pytest.mark.parametrize("end", ["stop", "kill"])
def test_jobs_wait_for_the_node_of_a_shard_without_replicas(cluster, end):
    names = {job: f"{job}{end.title()}" for job in JOBS}
    for name in names.values():
        create(cluster, name, shardingConfig={"desiredCount": 3})
        with weaviate.Client(cluster.urls[0]) as client:
            client.batch.import_objects(ROWS, name)

    def run(job):
        with weaviate.Client(cluster.urls[0]) as client:
            return JOBS[job](client.batch, names[job])

    getattr(cluster, end)(2)
    with ThreadPoolExecutor(len(JOBS)) as pool:
        running = {job: pool.submit(run, job) for job in JOBS}
        time.sleep(10)  # longer than the retries of a single call, and than the cluster takes to notice a crash
        ended_early = {job: each.exception() for job, each in running.items() if each.done()}
        restart(cluster, 2)

    assert ended_early == {}
    assert {job: each.result() for job, each in running.items()} == dict.fromkeys(JOBS, len(ROWS))
    with weaviate.Client(cluster.urls[2]) as client:
        assert list(client.data_object.iterate(names["Deleted"])) == []
        for job in JOBS.keys() - {"Deleted"}:
            assert_searchable(client, names[job])


def test_writes_by_a_filter_spare_what_matches_only_on_a_restarted_replica(cluster):
    names = ["StaleDeleted", "StaleCounted", "StaleUpdated"]
    moved = [row | {"number": -1} for row in ROWS[:20]]
    with weaviate.Client(cluster.urls[0]) as client:
        client.batch.configure(consistency_level="ALL")
        for name in names:
            create(cluster, name, replicationConfig={"factor": 3})
            client.batch.import_objects(ROWS, name)
    cluster.stop(2)
    cluster.wait_for_leader([0, 1])
    with weaviate.Client(cluster.urls[0]) as client:
        for name in names:
            client.batch.import_objects(moved, name)
    restart(cluster, 2)

    with weaviate.Client(cluster.urls[2]) as client:
        client.batch.delete_objects("StaleDeleted", EVERY_NOTE)
        preview = client.batch.delete_objects("StaleCounted", EVERY_NOTE, dry_run=True)
        client.batch.update_objects("StaleUpdated", {"number": 99}, where=EVERY_NOTE)

        def numbers(name):
            return [item["properties"]["number"] for item in client.data_object.iterate(name, consistency_level="ALL")]

        assert numbers("StaleDeleted") == [-1] * 20
        assert preview["results"]["matches"] == 40
        assert numbers("StaleUpdated") == [-1] * 20 + [99] * 40
