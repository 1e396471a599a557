"""Jobs on a cluster with a node that is starting or behind, and what clients remember about classes."""

import json
import re
from uuid import UUID

import pytest

import weaviate
from tests.unit.support import URL, Clock, answer
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateBaseError
from weaviate.local import LocalTransport

IDS = [str(UUID(int=number << 124)) for number in range(1, 9)]
OLD = {"path": ["status"], "operator": "Equal", "valueText": "old"}
JOBS = {
    "iterate": lambda client, level: len([*client.data_object.iterate("Note", consistency_level=level)]),
    "iterate where": lambda client, level: len(
        [*client.data_object.iterate("Note", where=OLD, consistency_level=level)]
    ),
    "export": lambda client, level: len(client.data_object.export("Note", consistency_level=level).to_dicts()),
    "update": lambda client, level: (
        client.batch.configure(consistency_level=level).update_objects("Note", {"rank": 1}, where=OLD).updated
    ),
}


class Node(LocalTransport):
    """A node of a class with three replicas. It has the first `count` objects, and `leader` has all."""

    def __init__(self, count=8, leader=None):
        super().__init__(production_schema=True)
        self.leader, self.lines, self.clock, self.loading_until, self.healthy = leader or self, [], Clock(), 0, 3
        self.owner = weaviate.Client(":memory:", transport=self)
        properties = [{"name": name, "dataType": ["text"]} for name in ("status", "remark")]
        self.owner.schema.create_class({"class": "Note", "replicationConfig": {"factor": 3}, "properties": properties})
        for uuid in IDS[:count]:
            self.owner.data_object.create({"status": "old"}, "Note", uuid)
        self.client = weaviate.Client(URL, transport=self)
        self.client._connection._sleep, self.client._connection.clock = self.clock.sleep, self.clock
        self.lines.clear()

    def send(self, request, deadline):
        self.lines.append(line := f"{request.method} {request.target}")
        if self.clock() < self.loading_until and re.match("/v1/(objects|nodes/)", request.target):
            return answer(404)
        if line.startswith("GET /v1/nodes/Note"):
            node = {"status": "HEALTHY", "shards": [{"name": "shard", "vectorIndexingStatus": "READY"}]}
            return answer(200, {"nodes": [node] * self.healthy})
        if self.leader is not self and line == "DELETE /v1/batch/objects?consistency_level=ALL":
            assert json.loads(request.content)["dryRun"]
            return self.leader.send(request, deadline)
        if self.leader is not self and (
            read := re.fullmatch(r"GET /v1/objects/Note/(.*)\?consistency_level=ALL", line)
        ):
            self.owner.batch.import_objects([{"id": read[1], "status": "old"}], "Note")
        return super().send(request, deadline)


@pytest.mark.parametrize("job", JOBS)
@pytest.mark.parametrize(("level", "found"), [(None, 3), ("ONE", 3), ("QUORUM", 8), ("ALL", 8)])
def test_a_level_above_one_finds_what_the_listing_replica_lacks(job, level, found):
    assert JOBS[job](Node(3, leader=Node()).client, level) == found


@pytest.mark.parametrize("job", JOBS)
def test_a_replica_that_stays_away_is_an_error_and_no_short_result(job):
    node = Node(3, leader=Node())
    node.healthy = 2

    with pytest.raises(WeaviateBaseError, match="not all 3 replicas of Note answer"):
        JOBS[job](node.client, "QUORUM")

    assert 100 < sum(node.clock.slept) < 180


@pytest.mark.parametrize("job", JOBS)
def test_a_job_waits_for_a_node_that_has_not_loaded_the_class(job):
    node = Node()
    node.loading_until = node.clock() + 20

    assert JOBS[job](node.client, None) == 8


def test_a_closed_export_waits_no_longer():
    node = Node()
    node.loading_until = node.clock() + 1000
    export = node.client.data_object.export("Note")
    node.client._connection._sleep = lambda seconds: (node.clock.sleep(seconds), export.close())

    with pytest.raises(UnexpectedStatusCodeException):
        node.client._connection.run(export._reader.next_page())

    assert len(node.clock.slept) == 1


@pytest.mark.filterwarnings("ignore:.*were not updated")
def test_what_is_really_missing_takes_no_wait():
    node = Node(1)

    result = node.client.batch.update_objects("Note", [{"id": uuid, "status": "new"} for uuid in IDS[:2]])
    with pytest.raises(UnexpectedStatusCodeException, match="The class Notes does not exist, did you mean 'Note'"):
        next(node.client.data_object.iterate("Notes"))

    assert (result.updated, [item.uuid for item in result.failed], node.clock.slept) == (1, IDS[1:2], [])


@pytest.mark.parametrize("validation", ["static", "schema"])
def test_clients_of_with_options_share_what_they_know_only_with_the_same_credentials(validation):
    node = Node()
    config = weaviate.Config(query_api="search", validation=validation)
    client = weaviate.Client(URL, transport=node, additional_config=config)

    def requests(**options):
        node.lines.clear()
        assert "errors" not in client.with_options(**options).query.get("Note", ["status", "remark"]).do()
        return len(node.lines)

    first, anna = requests(), {"authorization": "Bearer anna"}
    assert (requests(timeout=5), requests(headers={"x-request-id": "7"})) == (1, 1)
    assert (requests(headers=anna), requests(headers=anna)) == (first, 1)
    assert first > 1


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_a_call_without_a_class_name_reads_no_schema():
    node = Node()

    assert node.client.data_object.exists(IDS[0])
    assert [line.split()[0] for line in node.lines] == ["HEAD", "HEAD"]
