"""Faults of servers and networks: what a batch sends again, and what it reports."""

import asyncio
import json
import math
import threading
from collections import deque

import pytest

from tests.support.stand_ins import AsyncTransport, Clock, ScriptedTransport, answer, connection_over
from tests.unit.batch.fault_server import TRANSIENT, FaultServer, batch_on
from weaviate import WeaviateErrorRetryConf
from weaviate.batch._engine.delivery import Delivery
from weaviate.batch._engine.item_encoding import encode_object
from weaviate.batch._engine.queue import ItemQueue
from weaviate.batch._engine.sizing import Sizer
from weaviate.batch.settings import BatchSettings
from weaviate.config import Retry
from weaviate.connect import Response
from weaviate.connect.flow import drive_async
from weaviate.exceptions import (
    ResponseCannotBeDecodedException,
    UnexpectedStatusCodeException,
    WeaviateBaseError,
    WeaviateTimeoutError,
)

IDS = [f"00000000-0000-0000-0000-00000000000{digit}" for digit in range(9)]


@pytest.fixture(params=["REST", "messages"])
def make_batch(clock, request):
    """Makes batches of one request that retry, with waits that take no time. They use each API in turn."""
    defaults = {"clock": clock, "retry": Retry(), "use_messages": request.param == "messages"}

    def make(server, **settings):
        return batch_on(server, **defaults | {"dynamic": False, "callback": None} | settings)

    return make


def add(batch, *ids, tenant=None, **properties):
    for id in ids:
        batch.add_data_object({"n": 1} | properties, "Article", id, tenant=tenant)


def refer(batch, source, target, tenant=None):
    batch.add_reference(source, "Article", "by", target, "Article", tenant)


def test_objects_that_refer_to_earlier_ones_take_few_requests_and_keep_their_order(server, make_batch):
    batch = make_batch(server)

    for source, target in ((1, 0), (3, 2)):
        add(batch, IDS[target])
        add(batch, IDS[source], cites=[{"beacon": f"weaviate://localhost/{IDS[target]}"}])
    add(batch, IDS[1], IDS[4])
    batch.flush()

    assert server.sent == [[IDS[0], IDS[2], IDS[4]], [IDS[1], IDS[3], IDS[1]]]


# Retries


@pytest.mark.parametrize("fault", [*TRANSIENT, *(f"{fault} stored" for fault in TRANSIENT), "429", "refused"])
def test_transient_faults_are_retried_and_everything_is_stored(make_batch, clock, fault):
    server = FaultServer(fault)
    batch = make_batch(server)

    add(batch, *IDS, tenant="a")
    batch.flush()

    assert {key[1:] for key in server.objects} == {("a", id) for id in IDS}
    assert batch.snapshot().stored == 9
    assert clock.slept == [7.0 if fault[:3] in {"503", "429"} else 2.0]  # these have a Retry-After header


def test_only_items_without_a_result_are_sent_again(make_batch):
    server = FaultServer("short")
    batch = make_batch(server)

    add(batch, *IDS[:4])
    batch.flush()

    assert server.sent == [IDS[:4], IDS[3:4]]


def test_waits_grow_until_the_retries_are_used_up(make_batch, clock):
    server = FaultServer(*["500"] * 9)
    batch = make_batch(server)

    add(batch, *IDS[:2])
    with pytest.raises(UnexpectedStatusCodeException, match="500"):
        batch.flush()

    assert clock.slept == [2.0, 4.0, 8.0]
    assert [(item.uuid, item.attempts, item.status, item.stored) for item in batch.failed_objects] == [
        (id, 4, 500, None) for id in IDS[:2]
    ]


@pytest.mark.parametrize(
    ("settings", "fault", "requests"),
    [
        ({"timeout_retries": 1, "connection_error_retries": 5}, "timeout", 2),
        ({"timeout_retries": 5, "connection_error_retries": 1}, "reset", 2),
        ({"timeout_retries": 0, "connection_error_retries": 0}, "503", 1),
        ({"retry": None}, "503", 1),
    ],
)
def test_the_settings_limit_retries(make_batch, settings, fault, requests):
    server = FaultServer(*[fault] * 20)
    batch = make_batch(server, **settings)

    add(batch, IDS[0])
    with pytest.raises(WeaviateBaseError):
        batch.flush()

    assert len(server.batches) == requests


def test_a_very_long_retry_after_is_not_waited_for(make_batch, clock):
    batch = make_batch(ScriptedTransport([answer(429, b"", retry_after="100000")]))

    add(batch, IDS[0])
    with pytest.raises(UnexpectedStatusCodeException):
        batch.flush()

    assert clock.slept == []
    assert batch.failed_objects[0].stored is False


def test_the_retry_budget_ends_a_storm(make_batch, clock):
    server = FaultServer(*["500"] * 100)
    batch = make_batch(server, batch_size=1, connection_error_retries=10, retry=Retry(budget=1))

    for id in IDS[:5]:
        add(batch, id)
        with pytest.raises(UnexpectedStatusCodeException):
            batch.flush()

    assert len(clock.slept) == 10 + 3  # one request may use up the retries of both settings
    assert len(server.batches) == 5 + 13


def test_a_flush_that_runs_out_of_time_returns_what_is_left(make_batch, clock):
    batch = make_batch(FaultServer("503", "503"))
    add(batch, *IDS[:3])

    assert batch.flush(timeout=5) == 3
    assert batch.snapshot().pending == 3
    assert clock.slept == [5.0]

    assert batch.flush() is None
    assert batch.snapshot().stored == 3


@pytest.mark.parametrize("fault", ["422", "400", "401"])
def test_a_refused_request_is_reported_and_not_sent_again(make_batch, clock, fault):
    server = FaultServer(fault)
    batch = make_batch(server)

    add(batch, *IDS[:2])
    with pytest.raises(UnexpectedStatusCodeException):
        batch.flush()

    assert [(item.status, item.stored) for item in batch.failed_objects] == [(int(fault), False)] * 2
    assert (len(server.batches), clock.slept) == (1, [])


def test_a_request_that_is_too_large_is_split(make_batch):
    server = FaultServer(max_bytes=250)
    batch = make_batch(server)

    add(batch, *IDS[:4])
    add(batch, IDS[4], text="x" * 300)
    add(batch, *IDS[5:])
    with pytest.raises(UnexpectedStatusCodeException, match="413"):
        batch.flush()

    assert [(item.uuid, item.status) for item in batch.failed_objects] == [(IDS[4], 413)]
    assert {id for _, _, id in server.objects} == {*IDS} - {IDS[4]}


def test_an_import_goes_on_when_the_message_api_is_switched_off(server, make_batch, clock):
    batch = make_batch(server, batch_size=2)

    add(batch, *IDS[:4])
    server.has_messages = False
    add(batch, *IDS[4:])
    refer(batch, IDS[0], IDS[1])
    batch.flush()

    assert (len(server.objects), server.references.total(), clock.slept) == (9, 1, [])
    assert len([line for line in server.lines if "grpc-web" in line]) in {0, 3}


@pytest.mark.parametrize(
    ("status", "message"),
    [
        (429, {"errorCode": "USAGE_LIMIT_EXCEEDED", "limit": "objects", "message": "limit of 5 reached"}),
        (503, {"error": [{"message": "read-only mode is enabled temporally at the config level"}]}),
    ],
)
def test_a_full_or_read_only_server_gets_one_request_and_the_size_stays(make_batch, clock, status, message):
    server = ScriptedTransport([answer(status, message)])
    batch = make_batch(server, dynamic=True)

    add(batch, *IDS)
    with pytest.raises(UnexpectedStatusCodeException, match=message.get("message", "read-only mode")):
        batch.flush()

    assert (len(server.requests), clock.slept, batch.recommended_num_objects) == (1, [], 50)
    assert {(item.status, item.stored) for item in batch.failed_objects} == {(status, False)}


# Look-ups after unclear outcomes


def test_after_a_timeout_only_missing_objects_are_sent_again(make_batch):
    server = FaultServer("timeout stored")
    batch = make_batch(server)

    add(batch, *IDS[:3], tenant="a")
    batch.flush()

    assert sorted(server.lines[1:]) == [
        *(f"GET /v1/objects/Article/{id}?include=vector&tenant=a" for id in IDS[:3]),
        *(f"HEAD /v1/objects/Article/{id}?tenant=a" for id in IDS[:3]),
    ]
    assert batch.snapshot().stored == 3


@pytest.mark.parametrize(("seconds", "requests"), [(1, 2), (61, 1)])
def test_a_connection_that_is_lost_late_counts_as_a_timeout(make_batch, clock, seconds, requests):
    """Servers drop responses that take too long, after they have stored the objects."""
    server = FaultServer("reset stored")
    server.before_batch = lambda items: clock.sleep(seconds)
    batch = make_batch(server)

    add(batch, *IDS[:3])
    batch.flush()

    assert (len(server.batches), batch.snapshot().stored) == (requests, 3)


def test_the_error_of_a_connection_that_is_lost_late_names_the_setting_of_the_server(make_batch, clock):
    server = FaultServer("reset")
    server.before_batch = lambda items: clock.sleep(61)
    batch = make_batch(server, connection_error_retries=0)

    add(batch, IDS[0])
    with pytest.raises(WeaviateBaseError, match=r"lost after 61 s\. .*--write-timeout"):
        batch.flush()


@pytest.mark.parametrize("fault", ["reset", "timeout"])
def test_other_errors_do_not_name_that_setting(make_batch, fault):
    batch = make_batch(FaultServer(fault), connection_error_retries=0, timeout_retries=0)

    add(batch, IDS[0])
    with pytest.raises(WeaviateBaseError) as raised:
        batch.flush()

    assert "--write-timeout" not in str(raised.value)


def test_after_a_timeout_changed_objects_are_sent_again(make_batch):
    server = FaultServer("", "timeout")
    batch = make_batch(server)
    add(batch, *IDS[:2])
    batch.flush()

    add(batch, IDS[0])
    add(batch, IDS[1], n=2)
    batch.flush()

    assert server.sent[2:] == [IDS[1:2]]
    assert server.objects["Article", None, IDS[1]]["properties"] == {"n": 2}


def test_a_failed_look_up_only_concerns_its_own_object(make_batch):
    server = FaultServer("timeout stored")
    batch = make_batch(server)

    def fail(id):
        if id in IDS[1:3]:
            raise WeaviateTimeoutError("timed out")

    server.before_lookup = fail
    add(batch, *IDS)
    batch.flush()

    assert server.sent == [IDS, IDS[1:3]]


@pytest.mark.parametrize("kind", ["object", "reference"])
def test_a_few_objects_are_looked_up_at_once(make_batch, kind):
    server = FaultServer("", "timeout stored")
    batch = make_batch(server)
    add(batch, *IDS)
    batch.flush()
    first, together = set(IDS[:3]), threading.Barrier(3)

    def wait_for_others(id):
        if id in first:
            first.remove(id)
            together.wait(20)

    server.before_lookup = wait_for_others
    for id in IDS:
        add(batch, id) if kind == "object" else refer(batch, id, IDS[0])
    batch.flush()

    assert (first, len(server.batches)) == (set(), 2)


def stall(server, clock, seconds):
    """Let the next request time out, and carry it out that much later."""
    held = []

    def hold(items):
        server.before_batch = lambda items: None
        server.plan.append("timeout")
        held.append((clock() + seconds, items))

    def pass_time(_):
        if held and clock() >= held[0][0]:
            server.carry_out(held.pop()[1])

    server.before_batch, server.before_lookup = hold, pass_time


@pytest.mark.parametrize(("seconds", "stored", "reported"), [(7, 1, []), (25, 2, [None]), (math.inf, 1, [])])
def test_a_reference_that_a_stalled_node_holds_is_stored_once_or_reported(
    server, make_batch, clock, seconds, stored, reported
):
    batch = make_batch(server)
    add(batch, *IDS[:2])
    batch.flush()
    stall(server, clock, seconds)

    refer(batch, IDS[0], IDS[1])
    batch.flush()

    assert (server.references.total(), [item.stored for item in batch.failed_references]) == (stored, reported)


def test_what_the_late_write_of_an_object_undoes_is_sent_again(server, make_batch, clock):
    batch = make_batch(server)
    stall(server, clock, 25)
    add(batch, *IDS[:2])
    batch.flush()

    refer(batch, IDS[0], IDS[1])
    batch.flush()

    assert (server.references.total(), len(server.batches), batch.snapshot().stored) == (1, 4, 3)


def test_the_late_write_of_an_object_does_not_replace_a_later_one(server, make_batch, clock):
    batch = make_batch(server)
    stall(server, clock, 25)
    add(batch, IDS[0], n=1)
    batch.flush()

    add(batch, IDS[0], n=2)
    batch.flush()

    assert (server.objects["Article", None, IDS[0]]["properties"], len(server.batches)) == ({"n": 2}, 4)


def test_a_late_write_is_expected_even_if_its_objects_were_stored_before(server, make_batch, clock):
    batch = make_batch(server)
    add(batch, *IDS[:2])
    batch.flush()
    stall(server, clock, 25)
    add(batch, *IDS[:2])
    batch.flush()

    add(batch, IDS[0], n=2)
    refer(batch, IDS[1], IDS[0])
    batch.flush()
    clock.sleep(60)
    server.before_lookup(None)

    assert (server.objects["Article", None, IDS[0]]["properties"], server.references.total()) == ({"n": 2}, 1)


def test_a_late_write_that_lands_while_a_response_is_on_its_way_is_noticed(server, make_batch, clock, monkeypatch):
    batch = make_batch(server)
    stall(server, clock, 25)
    add(batch, IDS[0], n=1)
    batch.flush()
    send = server.send

    def respond_slowly(request, deadline):
        monkeypatch.undo()
        response = send(request, deadline)
        clock.sleep(40)
        server.before_lookup(None)
        return response

    monkeypatch.setattr(server, "send", respond_slowly)
    add(batch, IDS[0], n=2)
    batch.flush()

    assert server.objects["Article", None, IDS[0]]["properties"] == {"n": 2}


def test_a_late_copy_of_a_reference_is_reported_if_the_response_to_its_retry_was_lost(server, make_batch, clock):
    batch = make_batch(server)
    add(batch, *IDS[:2])
    batch.flush()
    stall(server, clock, 30)
    pass_time = server.before_lookup

    def lose_next_response(uuid):
        pass_time(uuid)
        server.plan = deque(["reset stored"])

    server.before_lookup = lose_next_response
    refer(batch, IDS[0], IDS[1])
    batch.flush()

    assert (server.references.total(), [item.stored for item in batch.failed_references]) == (2, [None])
    assert sum(clock.slept) < 60


@pytest.mark.parametrize(
    ("fault", "seconds", "waits"),
    [("reset", 1, False), ("reset", 61, True), ("502", 1, False), ("500", 61, False), ("504", 1, True)],
)
def test_a_late_write_is_expected_only_if_a_proxy_may_have_timed_out(make_batch, clock, fault, seconds, waits):
    server = FaultServer(fault)
    server.before_batch = lambda items: clock.sleep(seconds if server.plan else 0)
    batch = make_batch(server)
    add(batch, IDS[0], n=1)
    batch.flush()
    before = clock()

    add(batch, IDS[0], n=2)
    batch.flush()

    assert (clock() > before) == waits


def test_no_object_is_looked_up_after_the_watch_for_a_late_write_has_ended(make_batch, clock):
    server = FaultServer("timeout")
    batch = make_batch(server)
    add(batch, IDS[0], n=1)
    batch.flush()
    clock.sleep(60)
    server.lines.clear()

    add(batch, IDS[0], n=2)
    batch.flush()

    assert len(server.lines) == 1


def test_a_reference_that_is_found_after_its_only_request_is_not_waited_for(make_batch, clock):
    batch = make_batch(FaultServer("", "timeout stored"))
    add(batch, *IDS[:2])
    refer(batch, IDS[0], IDS[1])
    batch.flush()

    assert (len(clock.slept), batch.snapshot().stored) == (1, 3)


def test_other_objects_do_not_wait_for_a_late_write(make_batch, clock):
    batch = make_batch(FaultServer("timeout stored"))
    add(batch, *IDS[:2])
    batch.flush()

    add(batch, IDS[2])
    refer(batch, IDS[2], IDS[0])
    batch.flush()

    assert (len(clock.slept), batch.snapshot().stored) == (1, 4)


def test_look_ups_take_one_read_timeout_at_most(make_batch, clock):
    server = FaultServer("timeout stored")
    batch = make_batch(server)

    def hang(id):
        clock.sleep(5)
        raise WeaviateTimeoutError("timed out")

    server.before_lookup = hang
    add(batch, *IDS)
    batch.flush()

    assert len([line for line in server.lines if line.startswith("HEAD")]) <= 4
    assert server.sent == [IDS, IDS]


@pytest.mark.parametrize("fault", ["timeout", "reset", "503", "empty", "cut json"])
def test_a_reference_is_looked_up_before_it_is_sent_again(make_batch, fault):
    server = FaultServer("", f"{fault} stored")
    batch = make_batch(server)

    add(batch, *IDS[:2], tenant="a")
    refer(batch, IDS[0], IDS[1], "a")
    refer(batch, IDS[0], IDS[1], "a")
    refer(batch, IDS[1], IDS[0], "a")
    batch.flush()

    assert dict(server.references) == {
        ("Article", "a", IDS[0], "by", f"weaviate://localhost/Article/{IDS[1]}"): 2,
        ("Article", "a", IDS[1], "by", f"weaviate://localhost/Article/{IDS[0]}"): 1,
    }
    assert batch.snapshot().stored == 5


def test_a_reference_is_not_sent_again_because_a_starting_node_misses_its_source(make_batch):
    class StartingOnce(FaultServer):
        is_starting = False

        def send(self, request, deadline):
            if self.is_starting and request.method == "GET":
                self.is_starting = "ready" not in request.target
                return Response(404 if request.target.startswith("/v1/objects/") else 503)
            return super().send(request, deadline)

    server = StartingOnce("", "reset stored")
    batch = make_batch(server)
    add(batch, *IDS[:2])
    batch.flush()
    server.is_starting = True

    refer(batch, IDS[0], IDS[1])
    batch.flush()

    assert list(server.references.values()) == [1]
    assert batch.snapshot().stored == 3


def test_of_equal_references_as_many_are_sent_again_as_the_source_lacks(make_batch):
    server = FaultServer("", "reset")
    batch = make_batch(server)
    add(batch, *IDS[:2])
    batch.flush()
    reference = ("Article", None, IDS[0], "by", f"weaviate://localhost/Article/{IDS[1]}")
    server.references[reference] = 1

    for _ in range(3):
        refer(batch, IDS[0], IDS[1])
    batch.flush()

    assert server.references[reference] == 3


def test_the_rules_run_in_asyncio_too():
    server, clock, queue = FaultServer("timeout stored"), Clock(), ItemQueue()

    async def sleep(seconds):
        clock.sleep(seconds)

    connection = connection_over(AsyncTransport(server), clock=clock, retry=Retry())
    settings = BatchSettings(2.0)
    for id in IDS:
        queue.add("object", "Article", id, None, *encode_object({"n": 1}, "Article", id, None, None))
    with queue.changed:
        items = queue.take_next_locked(Sizer(settings), flush=True)
    delivery = Delivery(connection, queue, Sizer(settings), settings, connection.retry_policy)
    asyncio.run(drive_async(delivery.run(items), sleep))

    assert queue.snapshot().stored == 9
    assert len(server.batches) == 1


# Rejected items


@pytest.mark.parametrize(
    ("reason", "stored"),
    [
        ("insert to vector index: insert doc id 0: 2 vs 3: vector lengths don't match", None),
        ("insert to multi vector index: insert doc id 1: 3 vs 2: vector lengths don't match", None),
        ("inconsistent vector lengths: 3 != 2", None),
        ("update prop-specific indices: no such property", None),
        ("Validate vector index for 5: new node has a vector with length 3", False),
        ("invalid number property 'n' on class 'Article': requires a float", False),
        ("collection Article does not have configuration for vector b", False),
    ],
)
def test_an_object_may_be_stored_if_only_its_index_failed(make_batch, reason, stored):
    server = FaultServer("items fail")
    server.rejection = reason
    batch = make_batch(server)

    add(batch, *IDS[:2])
    batch.flush()

    assert [(item.reason, item.stored) for item in batch.failed_objects] == [(reason, stored)]


def test_references_of_rejected_objects_are_reported_and_not_sent(make_batch):
    server = FaultServer("items fail")
    batch = make_batch(server)

    add(batch, *IDS[:3])
    refer(batch, IDS[0], IDS[1])
    refer(batch, IDS[1], IDS[0])
    refer(batch, IDS[1], IDS[2])
    batch.flush()

    reason = f"not sent, because Article {IDS[0]} was not stored"
    assert [item.reason for item in batch.failed_references] == [reason] * 2
    assert len(server.batches[1]) == 1


def test_an_object_that_is_stored_in_the_end_can_have_references(make_batch):
    batch = make_batch(FaultServer("items fail"))
    add(batch, IDS[0])
    batch.flush()

    add(batch, *IDS[:2])
    refer(batch, IDS[1], IDS[0])
    batch.flush()

    assert batch.failed_references == []


def test_rejected_items_are_retried_if_the_settings_say_so(make_batch, clock):
    server = FaultServer(*["items fail"] * 5)
    conf = WeaviateErrorRetryConf(2, errors_to_include=["read-only"])
    seen = []
    batch = make_batch(server, weaviate_error_retries=conf, callback=seen.append)

    add(batch, *IDS[:3], tenant="a")
    batch.flush()

    assert server.sent == [IDS[:3], IDS[:1], IDS[:1]]
    assert clock.slept == []
    assert [(item.uuid, item.tenant, item.attempts) for item in batch.failed_objects] == [(IDS[0], "a", 3)]
    assert [[item["result"]["status"] for item in results] for results in seen] == [["SUCCESS"] * 2, ["FAILED"]]


def test_objects_are_sent_again_if_another_request_created_their_class(make_batch):
    server = FaultServer("items fail")
    server.rejection = "auto-schema: create collection: class name Article already exists"
    batch = make_batch(server)

    add(batch, *IDS[:3])
    batch.flush()

    assert server.sent == [IDS[:3], IDS[:1]]
    assert batch.snapshot().stored == 3


def test_a_retry_does_not_overwrite_a_later_object_with_the_same_uuid(make_batch):
    server = FaultServer("items fail")
    batch = make_batch(server, weaviate_error_retries=WeaviateErrorRetryConf())

    add(batch, IDS[0])
    add(batch, IDS[0], n=2)
    batch.flush()

    assert server.objects["Article", None, IDS[0]]["properties"] == {"n": 2}
    assert len(batch.failed_objects) == 1


def test_create_objects_returns_results_after_a_timeout(make_batch):
    batch = make_batch(FaultServer("timeout stored"), batch_size=None)

    add(batch, *IDS[:2])
    with pytest.warns(DeprecationWarning, match="Dep002"):
        results = batch.create_objects()

    assert [(item["id"], item["result"]) for item in results] == [(id, {"status": "SUCCESS"}) for id in IDS[:2]]


# Unusual answers

STORED = {"result": {"status": "SUCCESS"}}


def rejected(errors):
    return {"result": {"status": "FAILED", "errors": errors}}


@pytest.mark.parametrize(
    ("result", "reason"),
    [
        (STORED, None),
        ({}, None),
        ({"result": None}, None),
        ({"result": {"errors": None, "status": "SUCCESS"}}, None),
        ({"result": {"errors": {"error": None}}}, None),
        (rejected({"error": [{"message": "a"}, {"message": "b"}]}), "a; b"),
        (rejected({}), "FAILED without a reason"),
        ({"result": {"errors": {"error": [{"message": "m"}]}}}, "m"),
        (rejected({"error": [{"code": 5}, None]}), "{'code': 5}; None"),
        (rejected({"error": {"message": "m"}}), "m"),
        (rejected("text"), "text"),
        ({"result": "panic"}, "panic"),
    ],
)
def test_the_result_of_an_item(make_batch, result, reason):
    def script(request):
        if "/v1/batch/" not in request.target:  # after an error that it doesn't know, the client looks up the others
            return server.send(request, None)
        server.carry_out(json.loads(request.content)["objects"][:1])
        return answer(200, [STORED, result])

    server = FaultServer()
    server.has_messages = False
    batch = make_batch(ScriptedTransport([script]))

    add(batch, *IDS[:2])
    batch.flush()

    assert [(item.uuid, item.reason) for item in batch.failed_objects] == ([(IDS[1], reason)] if reason else [])


@pytest.mark.parametrize("body", [b"", b"null", b"{}", b"<html>", b'[{"result":', b"[" * 200_000, b"5", [None, 5]])
def test_an_answer_without_results_leaves_the_outcome_unknown(make_batch, body):
    batch = make_batch(ScriptedTransport([answer(200, body)]), connection_error_retries=0)

    add(batch, *IDS[:2])
    with pytest.raises(ResponseCannotBeDecodedException):
        batch.flush()

    assert [item.stored for item in batch.failed_objects] == [None, None]


def test_text_that_looks_like_a_result_is_not_taken_for_one(make_batch):
    server = FaultServer("items fail")
    batch = make_batch(server)

    batch.add_data_object({"a": STORED}, "Article", IDS[0])
    add(batch, IDS[1])
    batch.flush()

    assert [item.uuid for item in batch.failed_objects] == [IDS[0]]
