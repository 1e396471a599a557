"""Jobs on a cluster with a node that is starting or behind, and what clients remember about classes."""

import json
import math
import re
from dataclasses import replace
from uuid import UUID

import pytest

import weaviate
from tests.support.cluster import NODES, QUERY, ClusterNode
from tests.support.definitions import typed
from tests.support.stand_ins import URL, Clock, answer
from weaviate import classes as wv
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateBaseError, WeaviateTimeoutError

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


PAID = [{"id": uuid, "status": "paid"} for uuid in IDS]


class Node(ClusterNode):
    """A node of a class with three replicas. It has the first `count` objects, and `leader` has all.

    `refused` has the starts of the requests that the client's role may not send. `owner` reaches only this replica.
    """

    lists_lost_nodes = False
    gets_probes = False

    def __init__(self, count=8, leader=None, factor=3, query_api="auto"):
        super().__init__(leader and leader.local, production_schema=True)
        self.lines, self.clock, self.loading_until, self.refused = [], Clock(), 0, ()
        self.owner = weaviate.Client(":memory:", transport=self.local)
        properties = typed(status="text", remark="text")
        self.owner.schema.create_class(
            {"class": "Note", "replicationConfig": {"factor": factor}, "properties": properties}
        )
        for uuid in IDS[:count]:
            self.owner.data_object.create({"status": "old"}, "Note", uuid)
        self.client = weaviate.Client(URL, transport=self, additional_config=weaviate.Config(query_api=query_api))
        self.client._connection._sleep, self.client._connection.clock = self.clock.sleep, self.clock
        self.lines.clear()

    def script(self, request, send):
        self.lines.append(line := f"{request.method} {request.target}")
        if request.target.endswith("/BatchDelete") and "DELETE".startswith(self.refused):
            return answer(403, {"code": "permission_denied", "message": "rbac: forbidden action: no permission"})
        if line.startswith(self.refused):
            return answer(403, {"error": [{"message": "rbac: forbidden action: no permission to do that"}]})
        if line.startswith("DELETE") and self.majority is not self.own:
            assert json.loads(request.content)["dryRun"]
        return super().script(request, send)

    @property
    def is_starting(self):
        return self.clock() < self.loading_until

    def while_loading(self, request):
        """Answer as a starting node does, behind a load balancer that passes new objects to a ready one."""
        if self.gets_probes and request.target.endswith("/ready"):
            return answer(503)
        if request.method != "POST" and re.match("/v1/(objects|nodes/|schema/Memo)", request.target):
            return answer(404)
        if request.target == "/v1/graphql" or request.target.endswith("/Search"):
            name = "Memo" if b"Memo" in request.content else "Note"
            return answer(500, {"code": "unknown", "message": f"could not find class {name} in schema"})
        return None

    def statuses(self):
        return [item["properties"]["status"] for item in self.owner.data_object.iterate("Note")]


@pytest.mark.parametrize("job", JOBS)
@pytest.mark.parametrize(("level", "found"), [(None, 3), ("ONE", 3), ("QUORUM", 8), ("ALL", 8)])
def test_a_level_above_one_finds_what_the_listing_replica_lacks(job, level, found):
    assert JOBS[job](Node(3, leader=Node()).client, level) == found


@pytest.mark.parametrize("job", JOBS)
@pytest.mark.parametrize(
    ("level", "healthy", "message"), [("ALL", 2, "not all 3 replicas"), ("QUORUM", 1, "fewer than 2 of the 3 replicas")]
)
def test_too_few_replicas_are_an_error_and_no_short_result(job, level, healthy, message):
    node = Node(3, leader=Node())
    node.lost = 3 - healthy

    with pytest.raises(WeaviateBaseError, match=f"{message} of Note answer"):
        JOBS[job](node.client, level)

    assert 100 < sum(node.clock.slept) < 180


@pytest.mark.parametrize("job", JOBS)
def test_two_replicas_of_three_are_a_quorum(job):
    node = Node(3, leader=Node())
    node.lost = 1

    assert (JOBS[job](node.client, "QUORUM"), sum(node.clock.slept)) == (8, 0)


class OutsideOfQuorum(Node):
    """A stale node whose requests at QUORUM are answered by the two other replicas, which agree."""

    def _repair(self, uuids):
        if self.asked[-1].level == "ALL":
            super()._repair(uuids)


@pytest.mark.parametrize("job", ["iterate", "iterate where", "export"])
def test_a_read_at_quorum_also_repairs_the_replica_outside_of_that_quorum(job):
    assert JOBS[job](OutsideOfQuorum(3, leader=Node()).client, "QUORUM") == 8


def test_an_update_without_the_permission_for_nodes_repairs_that_replica_too():
    node = OutsideOfQuorum(3, leader=Node())
    node.refused = "GET /v1/nodes"

    assert JOBS["update"](node.client, "QUORUM") == 8


class WithLateShard(OutsideOfQuorum):
    """A starting node that has loaded one of two shards. It loads the other when the first matches are listed."""

    def outage(self, asked):
        if not asked.is_one_of(NODES):
            return None
        has_listed = any(each.is_one_of(QUERY) and each.level is None for each in self.asked)
        shards = {"node1": "ab" if has_listed else "a", "node2": "ab", "node3": "ab"}
        nodes = [{"name": name, "shards": [{"name": each} for each in own]} for name, own in shards.items()]
        return answer(200, {"nodes": nodes})


@pytest.mark.parametrize("job", ["iterate where", "update"])
def test_a_node_that_loads_its_last_shard_after_the_comparison_is_compared_too(job):
    assert JOBS[job](WithLateShard(3, leader=Node()).client, "QUORUM") == 8


@pytest.mark.parametrize("status", [404, 500])
def test_a_quorum_is_compared_while_the_server_lists_no_nodes(status):
    node = Node(3, leader=Node())
    node.answers["/v1/nodes"] = answer(status)
    node.lost = 1

    assert (JOBS["iterate"](node.client, "QUORUM"), sum(node.clock.slept)) == (8, 0)


def test_a_replica_that_returns_during_an_iteration_is_compared_before_its_pages_count():
    node = Node(leader=Node())
    node.lost = 1
    objects = node.client.data_object.iterate("Note", consistency_level="QUORUM", batch_size=2)
    first = [next(objects), next(objects)]

    node.lost = 0
    node.owner.data_object.delete(IDS[2], "Note")

    assert [item["id"] for item in (*first, *objects)] == IDS


@pytest.mark.parametrize("level", ["QUORUM", "ALL"])
@pytest.mark.parametrize(
    ("job", "refused", "permission", "found"),
    [(job, "GET /v1/nodes", "read_nodes", 8) for job in JOBS if job != "update"]
    + [(job, "DELETE", "delete_data", 3) for job in JOBS],
)
def test_without_a_permission_to_compare_replicas_jobs_go_on_and_warn_once(job, level, refused, permission, found):
    node = Node(3, leader=Node())
    node.refused = refused

    with pytest.warns(UserWarning, match=f"needs the permission {permission}") as warned:
        assert [JOBS[job](node.client, level) for _ in range(2)] == [found, found]

    assert len(warned) == 1


@pytest.mark.parametrize("level", ["QUORUM", "ALL"])
def test_an_update_needs_no_permission_for_nodes(level):
    node = Node(3, leader=Node())
    node.refused = "GET /v1/nodes"

    assert JOBS["update"](node.client, level) == 8


def test_without_the_permission_for_nodes_one_replica_is_still_no_quorum():
    node = Node(0, leader=Node(0))
    node.refused, node.lost = "GET /v1/nodes", 2

    with pytest.raises(WeaviateBaseError, match="consistency level"):
        JOBS["iterate"](node.client, "QUORUM")


@pytest.mark.parametrize("refused", [(), "DELETE", ("POST /v1/graphql", "POST /v1/grpc-web/weaviate.v1.Weaviate/S")])
@pytest.mark.parametrize(("level", "skipped"), [("ONE", 3), (None, 7), ("QUORUM", 7), ("ALL", 7)])
def test_an_import_skips_what_other_replicas_have(refused, level, skipped):
    node = Node(3, leader=Node(7))
    node.refused = refused

    result = node.client.batch.configure(consistency_level=level).import_objects(PAID, "Note", if_exists="skip")

    assert (result.skipped, result.stored) == (skipped, 8 - skipped)


class WithDeletions(Node):
    """A node of a cluster in which one replica has missed the deletion of all but three objects."""

    def __init__(self, *, is_stale):
        super().__init__(8 if is_stale else 3)
        self.current, self.stale = Node(3), Node(8)

    def send(self, request, deadline):
        if request.method == "HEAD":
            return self.current.send(request, deadline)
        if request.method == "DELETE":  # a dry run finds the objects of any replica
            return self.stale.send(request, deadline)
        response = super().send(request, deadline)
        if b"isConsistent" not in (request.content or b""):
            return response
        rows = [{"_additional": {"id": uuid, "isConsistent": uuid in IDS[:3]}} for uuid in IDS if uuid in response.text]
        return answer(200, {"data": {"Get": {"Note": rows}}})


@pytest.mark.parametrize("is_stale", [True, False], ids=["the asked node", "another node"])
@pytest.mark.parametrize("level", [None, "QUORUM", "ALL"])
def test_an_import_skips_no_object_that_only_a_replica_with_missed_deletions_has(is_stale, level):
    node = WithDeletions(is_stale=is_stale)
    client = weaviate.Client(URL, transport=node, additional_config=weaviate.Config(query_api="graphql"))

    result = client.batch.configure(consistency_level=level).import_objects(PAID, "Note", if_exists="skip")

    assert (result.skipped, result.stored) == (3, 5)


@pytest.mark.parametrize(("factor", "look_ups"), [(1, ["POST"]), (3, ["POST", "DELETE", "HEAD"])])
def test_new_rows_are_looked_up_in_bulk(factor, look_ups):
    node = Node(3, factor=factor, query_api="graphql")

    node.client.batch.import_objects(PAID, "Note", if_exists="skip")

    assert [line.split()[0] for line in node.lines] == ["GET", *look_ups, "POST"]


@pytest.mark.parametrize("name", ["Note", "Memo"])
@pytest.mark.parametrize("refused", [(), ("GET /v1/nodes", "GET /v1/aliases")])
class TestAStartingNode:
    @pytest.fixture(params=["auto", "graphql"])
    def node(self, request, name, refused):
        node = Node(7, query_api=request.param)
        node.owner.alias.create("Memo", "Note")
        node.loading_until, node.refused = node.clock() + 20, refused
        node.gets_probes = name == "Memo" and bool(refused)  # nothing else shows a hidden alias that the node lacks
        return node

    def test_makes_no_import_replace_what_it_should_skip(self, node, name):
        node.client.batch.import_objects(PAID, name, if_exists="skip")

        assert node.statuses() == ["old"] * 7 + ["paid"]

    def test_makes_no_upsert_create_what_exists(self, node, name):
        result = node.client.batch.update_objects(name, PAID, upsert=True, parallel=1)

        assert (result.updated, result.created) == (7, 1)

    def test_ends_no_iteration(self, node, name):
        assert len([*node.client.data_object.iterate(name)]) == 7

    def test_ends_no_export(self, node, name):
        assert len(node.client.data_object.export(name).to_dicts()) == 7


def test_without_queries_an_import_does_not_believe_a_starting_node_either():
    node = Node(7)
    node.loading_until = node.clock() + 20
    node.refused = ("POST /v1/graphql", "POST /v1/grpc-web/weaviate.v1.Weaviate/Search")

    node.client.batch.import_objects(PAID, "Note", if_exists="skip")

    assert node.statuses() == ["old"] * 7 + ["paid"]


@pytest.mark.parametrize("factor", [1, 3])
@pytest.mark.parametrize("is_starting", [False, True])
def test_without_queries_an_import_erases_no_value_that_a_starting_node_hides(factor, is_starting):
    node = Node(7, factor=factor)
    node.loading_until = node.clock() + 20 * is_starting
    node.refused = ("POST /v1/graphql", "POST /v1/grpc-web/weaviate.v1.Weaviate/Search")

    with pytest.raises(ValueError, match="a row would erase status"):
        node.client.batch.import_objects([{"id": IDS[0], "remark": "late"}], "Note")

    assert node.statuses() == ["old"] * 7


class Note(wv.Model):
    __collection__ = "Note"
    status: wv.Text = wv.Text("status")
    remark: wv.Text = wv.Text("remark")


def in_a_block(client, notes):
    with client.batch as batch:
        for note in notes:
            batch.add_data_object(note, uuid=note.uuid)


def in_an_import(client, notes):
    client.batch.import_objects(notes, Note, uuid=lambda note: note.uuid, if_exists="replace")


def read_without_vectors(node, count):
    """Give some notes their own vectors, and return them as a program has read and changed them."""
    for uuid in IDS[:count]:
        node.owner.data_object.update({}, "Note", uuid, vector=[1.0, 2.0])
    notes = [node.owner.data_object.get_by_id(uuid, class_name=Note) for uuid in IDS[:count]]
    for note in notes:
        note.status = "paid"
    return notes


def statuses_and_vectors(node):
    return [(properties["status"], vector) for properties, vector in node.own.objects().values()]


@pytest.mark.parametrize("count", [1, 3])
@pytest.mark.parametrize("write_back", [in_a_block, in_an_import])
class TestObjectsThatAreWrittenBack:
    def test_keep_the_vectors_that_a_starting_node_hides(self, write_back, count):
        node = Node(count)
        notes = read_without_vectors(node, count)
        node.loading_until = node.clock() + 5

        write_back(node.client, notes)

        assert statuses_and_vectors(node) == [("paid", [1.0, 2.0])] * count

    def test_keep_the_vectors_that_the_listing_replica_lacks(self, write_back, count):
        leader = Node(count)

        write_back(Node(0, leader=leader).client, read_without_vectors(leader, count))

        assert statuses_and_vectors(leader) == [("paid", [1.0, 2.0])] * count


def test_a_replacement_fails_if_a_starting_node_hides_the_vector_that_it_must_keep():
    node = Node(1)
    (note,) = read_without_vectors(node, 1)
    node.loading_until = node.clock() + 20

    with pytest.raises(UnexpectedStatusCodeException, match="which a node has not loaded yet"):
        node.client.data_object.replace(note, upsert=True)

    assert statuses_and_vectors(node) == [("old", [1.0, 2.0])]


class BehindALoadBalancer(Node):
    """Only reads reach the node that is starting."""

    def while_loading(self, request):
        return super().while_loading(request) if request.method == "GET" else None


@pytest.mark.parametrize("sources", [["status", "remark"], ["status"]])
def test_an_update_leaves_no_old_embedding_that_a_starting_node_hides(sources):
    node = BehindALoadBalancer(0)
    embed = weaviate.Embed(lambda texts: [[1.0, len(text)] for text in texts], sources)
    node.owner.schema.delete_class("Note")
    vectors = {"text": {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}}
    properties = typed(status="text", remark="text")
    node.owner.schema.create_class({"class": "Note", "properties": properties, "vectorConfig": vectors})
    client = weaviate.Client(URL, transport=node, embed={"Note": embed})
    client.data_object.create({"status": "old", "remark": "late"}, "Note", IDS[0])
    node.loading_until = node.clock() + 20

    with pytest.raises(UnexpectedStatusCodeException, match="which a node has not loaded yet"):
        client.data_object.update({"status": ""}, "Note", IDS[0])

    assert node.statuses() == ["old"]


class WithoutAliases(Node):
    """A starting node that refuses items by an alias with `reason`."""

    reason = ""

    def while_loading(self, request):
        if request.target.startswith("/v1/batch/"):
            return answer(200, [{"result": {"errors": {"error": [{"message": self.reason}]}, "status": "FAILED"}}])
        return answer(404) if "/grpc-web/" in request.target else super().while_loading(request)


@pytest.mark.parametrize(
    "reason",
    [
        "auto-schema: create collection: rpc error: code = Internal desc = alias name Memo already exists",
        "auto-schema: create collection: rbac: authorization, forbidden action: user 'app' has insufficient permissions",
        "class 'Memo' not present in schema",
    ],
)
def test_a_block_waits_for_a_node_that_lacks_its_alias(reason):
    node = WithoutAliases(0, query_api="graphql")
    node.owner.alias.create("Memo", "Note")
    node.loading_until, node.reason = node.clock() + 20, reason

    with node.client.batch as batch:
        batch.add_data_object({"status": "paid"}, "Memo")

    assert node.statuses() == ["paid"]


def test_a_reference_whose_target_class_is_not_found_takes_no_wait():
    node = WithoutAliases(0, query_api="graphql")
    node.loading_until, node.reason = node.clock() + 20, 'target class "Note" not found in schema'

    with pytest.raises(WeaviateBaseError, match=node.reason), node.client.batch(raise_on_error=True) as batch:
        batch.add_reference(IDS[0], "Note", "next", IDS[1], "Memo")

    assert node.clock.slept == []


def test_an_alias_whose_class_was_deleted_takes_no_wait():
    node = Node(0)
    node.owner.alias.create("Memo", "Note")
    node.owner.schema.delete_class("Note")

    with pytest.raises(UnexpectedStatusCodeException, match="The class Memo does not exist"):
        next(node.client.data_object.iterate("Memo"))

    assert node.clock.slept == []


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

    with pytest.raises(WeaviateBaseError, match="could not find class Note"):
        node.client._connection.run(export._reader.next_page())

    assert len(node.clock.slept) == 1


def test_what_is_really_missing_takes_no_wait():
    node = Node(1)

    result = node.client.batch.update_objects(
        "Note", [{"id": uuid, "status": "new"} for uuid in IDS[:2]], raise_on_error=False
    )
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


class WithOldDefinition(Node):
    """A node that does not have the property `remark` yet, until it has loaded its classes or forever."""

    is_behind = False

    def send(self, request, deadline):
        response = super().send(request, deadline)
        if ("consistency", "false") in request.headers and (self.is_behind or self.clock() < self.loading_until):
            return answer(200, response.json() | {"properties": response.json()["properties"][:1]})
        return response


def test_the_leader_is_asked_before_a_property_counts_as_unknown():
    node = WithOldDefinition()
    node.is_behind = True

    assert len([*node.client.data_object.iterate("Note", properties=["remark"])]) == 8


def test_an_export_does_not_keep_the_definition_of_a_starting_node():
    node = WithOldDefinition()
    node.loading_until = node.clock() + 5

    assert "remark" in node.client.data_object.export("Note", parallel=1).to_arrow().column_names


@pytest.mark.parametrize("call", ["exists", "skip", "dry run"])
def test_status_200_for_head_means_that_an_object_exists(call):
    node = Node(factor=1)
    node.refused = ("POST /v1/graphql", "POST /v1/grpc-web")
    node.while_loading = lambda request: answer(200, {}) if request.method == "HEAD" else None
    node.loading_until = math.inf
    rows = [{"id": str(UUID(int=1)), "status": "paid"}]
    calls = {
        "exists": lambda: node.client.data_object.exists(rows[0]["id"], "Note"),
        "skip": lambda: node.client.batch.import_objects(rows, "Note", if_exists="skip").skipped,
        "dry run": lambda: node.client.batch.update_objects("Note", rows, dry_run=True).updated,
    }

    assert calls[call]() == 1


@pytest.mark.parametrize(("level", "found"), [(None, 8), ("ONE", 3)])
def test_an_exact_delete_asks_a_quorum_for_its_matches_by_default(level, found):
    node = Node(3, leader=Node())
    node.lost = 1
    batch = node.client.batch.configure(consistency_level=level)

    assert batch.delete_objects("Note", OLD, exact=True, dry_run=True)["results"]["matches"] == found
    assert set(re.findall(r"consistency_level=(\w+)", str(node.lines))) <= {level or "QUORUM"}


def test_an_update_waits_for_a_node_that_is_loading_its_objects():
    node = Node(7)
    node.loading_until = node.clock() + 20

    node.client.batch.update_objects("Note", PAID[:7], parallel=1)

    assert node.statuses() == ["paid"] * 7


def test_an_update_waits_for_a_replica_that_has_just_frozen():
    text = 'search index note: cannot achieve consistency level "QUORUM": read error: context deadline exceeded'
    node = Node()
    node.while_loading = lambda request: (
        answer(500, {"error": [{"message": text}]}) if request.method == "PATCH" else None
    )
    node.loading_until = node.clock() + 5

    node.client.batch.update_objects("Note", PAID)

    assert node.statuses() == ["paid"] * 8


class LosingResponse(Node):
    """A node whose first response to a deletion is lost. `meanwhile` runs before that deletion."""

    def __init__(self, meanwhile=lambda _: None):
        self.meanwhile = meanwhile
        super().__init__(3, factor=1, query_api="graphql")

    def send(self, request, deadline):
        if not self.meanwhile or request.method != "DELETE" or IDS[0] not in self._matches(request, deadline):
            return super().send(request, deadline)
        self.meanwhile(self.owner)
        self.meanwhile = None
        super().send(request, deadline)
        return answer(502)

    def _matches(self, request, deadline):
        body = json.loads(request.content)
        dry_run = replace(request, content=json.dumps(body | {"dryRun": True, "output": "verbose"}).encode())
        return "" if body["dryRun"] else super().send(dry_run, deadline).text


@pytest.mark.parametrize("changed", [[], IDS[1:2]], ids=["alone", "beside an update"])
def test_an_exact_delete_counts_what_a_request_without_a_response_has_deleted(changed):
    node = LosingResponse(lambda other: [other.data_object.update({"status": "new"}, "Note", each) for each in changed])
    deleted = [{"id": uuid, "status": "SUCCESS"} for uuid in IDS[:3] if uuid not in changed]

    results = node.client.batch.delete_objects("Note", OLD, output="verbose", exact=True)["results"]

    assert (results["successful"], results["failed"], results["objects"]) == (len(deleted), 0, deleted)
    assert node.statuses() == ["new"] * len(changed)


@pytest.mark.parametrize("exact", [False, True])
def test_a_repeated_delete_outlasts_a_request_that_waits_forever_for_the_old_leader(exact):
    node, timeouts = Node(3, factor=1, query_api="graphql"), [WeaviateTimeoutError("timed out")]

    def time_out_once(request):
        if timeouts and request.method == "DELETE" and not json.loads(request.content)["dryRun"]:
            raise timeouts.pop()

    node.while_loading, node.loading_until = time_out_once, math.inf

    results = node.client.batch.delete_objects("Note", OLD, all=True, exact=exact)["results"]

    assert (results["successful"], timeouts, node.statuses()) == (3, [], [])


def test_a_repeated_delete_says_that_it_cannot_count_what_a_request_without_a_response_has_deleted(caplog):
    node = LosingResponse()

    node.client.batch.delete_objects("Note", OLD, all=True)

    assert "the deletion can't count" in caplog.text
    assert node.statuses() == []


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
def test_a_call_without_a_class_name_reads_no_schema():
    node = Node()

    assert node.client.data_object.exists(IDS[0])
    assert [line.split()[0] for line in node.lines] == ["HEAD", "HEAD"]
