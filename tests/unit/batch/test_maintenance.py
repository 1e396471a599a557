"""Deleting objects, waiting for the index, and the names of v3."""

import inspect
import json
import time
import typing

import numpy as np
import pytest

from tests.support.messages import reply_with
from tests.support.stand_ins import ScriptedTransport, answer, connection_over
from weaviate import Retry, Shard
from weaviate.batch import Batch
from weaviate.connect.protobuf import decode
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateConnectionError, WeaviateQueryError

WHERE = {"path": ["n"], "operator": "Equal", "valueInt": 1}


def batch_with(*answers, clock=None):
    transport = ScriptedTransport(answers)
    return Batch(connection_over(transport, clock=clock)), transport


def test_deleting_sends_the_request_of_v3():
    batch, server = batch_with(answer(200, {"results": {}}))
    batch.configure(consistency_level="ONE")

    assert batch.delete_objects("article", WHERE, "verbose", True, "a&b") == {"results": {}}

    (request,) = server.requests
    assert (request.method, request.target) == ("DELETE", "/v1/batch/objects?consistency_level=ONE&tenant=a%26b")
    assert json.loads(request.content) == {
        "match": {"class": "Article", "where": WHERE},
        "output": "verbose",
        "dryRun": True,
    }


@pytest.mark.parametrize(
    ("given", "sent"),
    [
        ({"operator": "Equal", "valueText": "a"}, {"operator": "Equal", "valueText": "a"}),
        ({"operator": "Equal", "valueText": ["a"]}, {"operator": "Equal", "valueTextArray": ["a"]}),
        ({"operator": "ContainsAny", "valueTextList": ["a"]}, {"operator": "ContainsAny", "valueTextArray": ["a"]}),
        ({"operator": "ContainsAny", "valueTextArray": ("a",)}, {"operator": "ContainsAny", "valueTextArray": ["a"]}),
        (
            {"operator": "ContainsAll", "valueBooleanList": [True]},
            {"operator": "ContainsAll", "valueBooleanArray": [True]},
        ),
        (
            {"operator": "ContainsAny", "valueInt": np.array([1, 2])},
            {"operator": "ContainsAny", "valueIntArray": [1, 2]},
        ),
        (
            {"operator": "ContainsAny", "valueDate": "2024-01-01T00:00:00Z"},
            {"operator": "ContainsAny", "valueDateArray": ["2024-01-01T00:00:00Z"]},
        ),
    ],
)
def test_filters_get_the_form_of_the_rest_api(given, sent):
    batch, server = batch_with(answer(200, {}))
    where = {"operator": "Or", "operands": [{"path": ["p"], **given}, {"path": "p", **given}]}
    before = repr(where)

    batch.delete_objects("Article", where, exact=False)

    operands = [{"path": ["p"], **sent}] * 2
    assert json.loads(server.requests[-1].content)["match"]["where"] == {"operator": "Or", "operands": operands}
    assert repr(where) == before


@pytest.mark.parametrize(
    ("arguments", "error"),
    [
        (("", WHERE), ValueError),
        (("A", []), WeaviateQueryError),
        (("A", {"operator": "Equal"}), WeaviateQueryError),
        (("A", {"operator": "Or", "operands": [WHERE | {"operator": "Equals"}]}), ValueError),
        (("A", WHERE, 5), TypeError),
        (("A", WHERE, "much"), ValueError),
        (("A", WHERE, "minimal", 1), TypeError),
    ],
)
def test_wrong_arguments_are_refused_before_anything_is_deleted(arguments, error):
    batch, server = batch_with()
    with pytest.raises(error):
        batch.delete_objects(*arguments)
    assert server.requests == []


def test_deleting_all_repeats_until_nothing_can_be_deleted():
    def results(successful, failed, matches):
        objects = [{"status": "SUCCESS"}] * successful + [{"status": "FAILED"}] * failed
        return answer(
            200, {"results": {"matches": matches, "successful": successful, "failed": failed, "objects": objects}}
        )

    rounds = results(1, 1, 5), results(2, 0, 4), results(1, 1, 2), results(0, 1, 1)
    batch, server = batch_with(answer(200, {"class": "A"}), *rounds)

    deleted = batch.delete_objects("A", WHERE, all=True)["results"]

    assert [request.method for request in server.requests] == ["GET"] + ["DELETE"] * 4
    assert (deleted["matches"], deleted["successful"], deleted["failed"]) == (5, 4, 1)
    assert [item["status"] for item in deleted["objects"]] == ["SUCCESS"] * 4 + ["FAILED"]


def refusal(status, message):
    return answer(status, {"error": [{"message": message}]})


@pytest.mark.parametrize(
    "starting",
    [
        [refusal(500, "batch delete objects: cannot find index for class A")],
        [refusal(422, "validate: failed to get class: A"), answer(503), answer(503)],
    ],
)
def test_deleting_all_waits_for_a_starting_node(starting, clock):
    transport = ScriptedTransport([*starting, answer(200, {"results": {"matches": 2, "successful": 2}})])

    deleted = Batch(connection_over(transport, clock=clock, retry=Retry())).delete_objects("A", WHERE, all=True)

    assert (deleted["results"]["successful"], len(clock.slept) > 0) == (2, True)


def test_a_deletion_by_the_rest_api_has_the_time_so_that_replicas_do_not_undo_it():
    batch, server = batch_with(answer(200, {}))
    before = int(time.time() * 1000)

    batch.delete_objects("A", WHERE)

    assert before <= json.loads(server.requests[-1].content)["deletionTimeUnixMilli"] <= time.time() * 1000


IDS = [f"00000000-0000-0000-0000-00000000000{number}" for number in range(3)]


def found(*objects, **counts):
    results = {"limit": 10, "matches": len(objects), "successful": 0, "failed": 0, "objects": objects, **counts}
    return answer(200, {"match": {"class": "A"}, "results": results})


@pytest.mark.parametrize(
    ("of_shard", "repeat", "failed"),
    [([{"status": "FAILED"}], False, 10), ([], False, 10), ([{"status": "FAILED"}], True, 25)],
)
def test_all_matches_that_a_failed_shard_has_kept_are_failures(of_shard, repeat, failed):
    batch, _ = batch_with(found(*of_shard, matches=25, failed=len(of_shard)))

    results = batch.delete_objects("A", WHERE, all=repeat)["results"]

    assert (results["matches"], results["successful"], results["failed"]) == (25, 0, failed)
    assert [item["status"] for item in results["objects"]] == ["FAILED"]


BY_UUIDS = {"path": ["id"], "operator": "ContainsAny", "valueTextArray": list(IDS)}
"""With replicas, a delete by any other filter lists its matches, and then sends such a filter."""


def batch_with_messages(*answers, replicas=3):
    definition = answer(200, {"class": "A", "replicationConfig": {"factor": replicas}})
    preview = found(*({"id": uuid, "status": "DRYRUN"} for uuid in IDS))
    look_up = [reply_with("SearchReply", {})] if replicas > 1 else []  # a workaround for filters by uuids
    transport = ScriptedTransport([definition, *look_up, preview, *answers])
    connection = connection_over(transport)
    connection.server_version = "1.39.0"
    return Batch(connection, use_messages=True), transport


def test_without_replicas_a_deletion_reads_its_class_anew_and_needs_no_dry_run():
    batch, server = batch_with_messages(answer(200, {"class": "A"}), found(), replicas=1)

    for _ in range(2):
        batch.delete_objects("A", WHERE)

    assert [request.method for request in server.requests] == ["GET", "DELETE", "GET", "DELETE"]


def test_a_server_with_messages_deletes_by_its_own_clock():
    objects = [{"uuid": bytes(16), "error": "broken"}, {"uuid": bytes(15) + b"\1", "successful": True}]
    reply = {"matches": 2, "successful": 1, "failed": 1, "objects": objects}
    batch, server = batch_with_messages(reply_with("BatchDeleteReply", reply))

    deleted = batch.configure(consistency_level="ALL").delete_objects("A", BY_UUIDS, tenant="anna")

    failed = {"id": IDS[0], "status": "FAILED", "errors": {"error": [{"message": "broken"}]}}
    assert deleted["results"] == {"limit": 10, "matches": 2, "successful": 1, "failed": 1, "objects": [failed]}
    assert (json.loads(server.requests[-2].content)["dryRun"], deleted["dryRun"]) == (True, False)
    message = decode("BatchDeleteRequest", server.requests[-1].content)
    assert (message["tenant"], message["consistencyLevel"]) == ("anna", "CONSISTENCY_LEVEL_ALL")


@pytest.mark.parametrize("no_reply", [answer(500, {"code": "unknown", "message": "batch delete reply"}), answer(502)])
def test_what_a_message_without_a_reply_has_deleted_is_counted(no_reply):
    batch, _ = batch_with_messages(no_reply, found({"id": IDS[2], "status": "FAILED"}, failed=1))

    results = batch.delete_objects("A", BY_UUIDS, "verbose")["results"]

    assert (results["matches"], results["successful"], results["failed"]) == (3, 2, 1)
    assert [item["status"] for item in results["objects"]] == ["SUCCESS", "SUCCESS", "FAILED"]


def test_a_refused_deletion_raises():
    batch, _ = batch_with(answer(422))
    with pytest.raises(UnexpectedStatusCodeException):
        batch.delete_objects("A", WHERE)


def nodes(*queues, tenant="a&b", **fields):
    """The response of a cluster whose nodes have these numbers of vectors to index."""
    shards = ([{"name": tenant, "class": "Article", "vectorQueueLength": queue}] for queue in queues)
    return answer(200, {"nodes": [{"name": "n", "status": "HEALTHY", "shards": each, **fields} for each in shards]})


def status(value):
    return answer(200, {"nodes": [{"shards": [{"name": "a&b", "vectorIndexingStatus": value}]}]})


READY = nodes(0, 0)
BUSY = nodes(0, 7)
WITHOUT_QUEUE = answer(200, {"nodes": [{"name": "n", "status": "HEALTHY", "shards": [{"name": "a&b"}]}]})
CUT = WeaviateConnectionError("cut")
NODE_IS_DOWN = nodes(0, status="UNAVAILABLE", shards=None)


@pytest.mark.parametrize(
    ("answers", "slept"),
    [
        ([READY], []),
        ([WITHOUT_QUEUE], []),
        ([nodes(0, 7, tenant="other")], []),
        ([BUSY, BUSY, READY], [0.25, 0.25]),
        ([status("INDEXING"), status("LOADING"), status("READY")], [0.25, 0.25]),
        ([CUT, CUT, READY], [2.0, 4.0]),
        ([NODE_IS_DOWN, READY], [2.0]),
    ],
)
def test_waiting_until_every_node_has_indexed(answers, slept, clock):
    batch, server = batch_with(*answers, clock=clock)

    batch.wait_for_vector_indexing([Shard("article", "a&b")])

    assert clock.slept == slept
    assert {request.target for request in server.requests} == {"/v1/nodes/Article?output=verbose"}


@pytest.mark.parametrize(("failure", "reason"), [(CUT, "cut"), (NODE_IS_DOWN, "node n is UNAVAILABLE")])
def test_waiting_ends_after_too_many_connection_errors(failure, reason):
    batch, server = batch_with(failure)
    with pytest.raises(WeaviateConnectionError, match=reason):
        batch.wait_for_vector_indexing([Shard("A")], how_many_failures=2)
    assert len(server.requests) == 3


def test_users_who_may_not_read_the_nodes_wait_for_the_shards(clock):
    forbidden = answer(403, {"error": [{"message": "forbidden"}]})
    busy, ready = (answer(200, [{"name": "t", "status": status}]) for status in ("INDEXING", "READY"))
    batch, server = batch_with(forbidden, busy, forbidden, ready, clock=clock)

    batch.wait_for_vector_indexing([Shard("A", "t")])

    assert clock.slept == [0.25]
    assert server.requests[1].target == "/v1/schema/A/shards?tenant=t"


def test_by_default_the_classes_of_all_added_objects_are_waited_for():
    batch, server = batch_with(READY)
    for class_name, tenant in [("A", None), ("B", "x"), ("A", None), ("B", "y")]:
        batch.add_data_object({}, class_name, tenant=tenant)
    batch.empty_objects()

    batch.wait_for_vector_indexing()

    assert [request.target for request in server.requests] == [
        "/v1/nodes/A?output=verbose",
        "/v1/nodes/B?output=verbose",
    ]


@pytest.mark.parametrize("shards", ["x", ["Article"], Shard("Article")])
def test_only_shards_can_be_waited_for(shards):
    batch, server = batch_with()

    with pytest.raises(TypeError, match="Shard"):
        batch.wait_for_vector_indexing(shards)
    assert server.requests == []


def test_the_names_of_v3_are_where_they_were():
    from weaviate.batch.crud_batch import Batch as SameBatch
    from weaviate.batch.crud_batch import BatchResponse, WeaviateErrorRetryConf

    assert SameBatch is Batch
    assert typing.get_origin(BatchResponse) is list
    assert {Shard("A"), Shard("A"), Shard("A", "t")} == {Shard("A"), Shard("A", "t")}
    assert WeaviateErrorRetryConf().number_retries == 3


@pytest.mark.parametrize(
    ("method", "arguments"),
    [
        ("__init__", "connection"),
        (
            "configure",
            "batch_size creation_time timeout_retries connection_error_retries weaviate_error_retries callback dynamic "
            "num_workers consistency_level",
        ),
        ("add_data_object", "data_object class_name uuid vector tenant"),
        (
            "add_reference",
            "from_object_uuid from_object_class_name from_property_name to_object_uuid to_object_class_name tenant",
        ),
        ("delete_objects", "class_name where output dry_run tenant"),
        ("wait_for_vector_indexing", "shards how_many_failures"),
        ("pop_object", "index"),
        ("pop_reference", "index"),
        *((name, "") for name in ("create_objects", "create_references", "start", "shutdown", "num_objects")),
    ],
)
def test_positional_arguments_are_those_of_v3(method, arguments):
    parameters = list(inspect.signature(getattr(Batch, method)).parameters.values())[1:]
    assert [one.name for one in parameters if one.kind is not one.KEYWORD_ONLY] == arguments.split()
