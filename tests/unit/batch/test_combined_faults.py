"""Batches in which two things meet, such as two faults, or a fault and two objects with one uuid."""

from contextlib import suppress

import pytest

from tests.support.definitions import ONE, THREE, TWO, uid
from tests.support.stand_ins import ScriptedTransport, answer, connection_over
from tests.unit.batch.fault_server import FaultServer, batch_on
from weaviate import Retry, WeaviateErrorRetryConf
from weaviate.batch import Batch
from weaviate.connect.transport import connection_error
from weaviate.exceptions import (
    ResponseCannotBeDecodedException,
    WeaviateBaseError,
)

INVALID = "invalid text property 'n' on class 'Article': not a string"
TOO_LONG = "connection to Cohere failed with status: 400 error: the text is too long"
RATE_LIMIT = "connection to Cohere failed with status: 429 error: too many requests"
LARGE_RESPONSE = ResponseCannotBeDecodedException("The response is too large", answer(200))
RETRY_ALL = {"weaviate_error_retries": WeaviateErrorRetryConf(2)}


class Server(FaultServer):
    """A fault may also be a list with the fate of each item: "stored", the text of an error, or None for no result.

    An exception is raised after the items were stored.
    """

    def __init__(self, *plan, **options):
        super().__init__(*plan, **options)
        self.rejection = INVALID
        self.deadlines = []
        self.lookup_statuses = []

    def send(self, request, deadline):
        self.deadlines.append(deadline.at)
        if request.method == "GET" and self.lookup_statuses:
            return answer(self.lookup_statuses.pop(0))
        return super().send(request, deadline)

    def _batch(self, items, size):
        if self.plan and isinstance(self.plan[0], BaseException):
            self.carry_out(items)
            raise self.plan.popleft()
        if not (self.plan and isinstance(self.plan[0], list)):
            return super()._batch(items, size)
        self.batches.append(items)
        return answer(200, [self._meet(item, fate) for item, fate in zip(items, self.plan.popleft(), strict=True)])

    def _meet(self, item, fate):
        if fate == "stored":
            return self._store(item)
        return fate and item | {"result": {"status": "FAILED", "errors": {"error": [{"message": fate}]}}}

    def value(self, uuid, tenant=None):
        return self.objects["Article", tenant, uuid]["properties"]["n"]


@pytest.fixture
def make_batch(clock):
    defaults = {"clock": clock, "retry": Retry(), "dynamic": False, "callback": None}
    return lambda server, **settings: batch_on(server, **defaults | settings)


def add(batch, *uuids, n=1, name="Article", tenant=None):
    for uuid in uuids:
        batch.add_data_object({"n": n}, name, uuid, tenant=tenant)


def refer(batch, source=ONE, target=TWO, name="cites", target_class="Article", tenant=None):
    batch.add_reference(source, "Article", name, target, target_class, tenant)


def outcome(batch):
    """Flush, and return the numbers of the items that are stored, have failed, and may be stored."""
    with suppress(WeaviateBaseError):
        batch.flush()
    counts = batch.snapshot()
    return counts.stored, counts.failed, counts.unknown


# Several faults in one response


def test_a_rejected_item_and_an_unanswered_one_are_both_sent_again(make_batch):
    server = Server([INVALID, "stored", None])
    batch = make_batch(server, **RETRY_ALL)

    add(batch, ONE, TWO, THREE)

    assert outcome(batch) == (3, 0, 0)
    assert sorted(server.sent[1:]) == [[ONE], [THREE]]


@pytest.mark.parametrize("fates", [[INVALID, None], [None, INVALID], [None, "stored"], [INVALID, "stored"]])
def test_the_later_version_wins_if_two_have_different_fates(make_batch, fates):
    server = Server(fates)
    batch = make_batch(server, **RETRY_ALL)

    add(batch, ONE, n=1)
    add(batch, ONE, n=2)
    batch.flush()

    assert server.value(ONE) == 2


def test_a_rejected_version_that_a_later_one_has_replaced_keeps_its_own_error(make_batch):
    batch = make_batch(Server([INVALID, "stored"]), **RETRY_ALL)

    add(batch, ONE, ONE)
    batch.flush()

    assert [(failed.reason, failed.status) for failed in batch.failed_objects] == [(INVALID, 200)]


@pytest.mark.parametrize("use_messages", [False, True])
@pytest.mark.filterwarnings("ignore:Dep002")
def test_create_objects_has_the_results_of_all_attempts(make_batch, use_messages):
    server = Server(["stored", None])
    server._store = lambda item: item | {"creationTimeUnix": 7, "result": {}}
    batch = make_batch(server, use_messages=use_messages)

    add(batch, ONE, TWO)

    assert [result["creationTimeUnix"] for result in batch.create_objects()] == [7, 7]


@pytest.mark.parametrize(("fault", "shrinks"), [("timeout", True), ("500", True), ("reset", False), ("", False)])
def test_a_dynamic_batch_shrinks_only_for_a_server_that_is_overloaded(make_batch, fault, shrinks):
    batch = make_batch(Server(fault), dynamic=True, batch_size=40, timeout_retries=0, connection_error_retries=0)

    add(batch, ONE)
    outcome(batch)

    assert (batch.recommended_num_objects < 40) == shrinks


@pytest.mark.parametrize(("plan", "grows"), [([], True), ([[RATE_LIMIT] * 4], False)], ids=["stored", "rate limit"])
def test_a_dynamic_batch_grows_after_fast_responses_unless_they_are_about_rejected_objects(make_batch, plan, grows):
    batch = make_batch(Server(*plan), dynamic=True, batch_size=4)

    add(batch, *map(uid, range(4)))

    assert outcome(batch) == (4, 0, 0)
    assert (batch.recommended_num_objects > 4) == grows


# One uuid in several places

PLACES = {"tenant": {"tenant": "b"}, "class": {"name": "Book", "tenant": "a"}}
each_other_place = pytest.mark.parametrize("elsewhere", PLACES.values(), ids=PLACES)


@each_other_place
def test_a_rejected_object_is_sent_again_although_its_uuid_was_stored_elsewhere(make_batch, elsewhere):
    server = Server("items fail")
    batch = make_batch(server, **RETRY_ALL)

    add(batch, ONE, tenant="a")
    add(batch, ONE, **elsewhere)

    assert outcome(batch) == (2, 0, 0)
    assert len(server.objects) == 2


@pytest.mark.parametrize("other", [{"target": THREE}, {"name": "answers"}], ids=str)
def test_a_rejected_reference_is_sent_again_although_another_of_its_source_was_stored(make_batch, other):
    server = Server("", "items fail")
    batch = make_batch(server, **RETRY_ALL)

    add(batch, ONE)
    refer(batch)
    refer(batch, **other)

    assert outcome(batch) == (3, 0, 0)
    assert list(server.references.values()) == [1, 1]


@pytest.mark.parametrize("fates", [["stored", INVALID], [INVALID, "stored"]])
@pytest.mark.parametrize("ends", [(ONE, TWO), (TWO, ONE)])
def test_a_failed_object_holds_back_only_the_references_of_its_own_tenant(make_batch, fates, ends):
    server = Server([*fates, "stored", "stored"])
    batch = make_batch(server)

    for uuid in ONE, TWO:
        add(batch, uuid, tenant="a")
        add(batch, uuid, tenant="b")
    refer(batch, *ends, tenant="a")
    refer(batch, *ends, tenant="b")
    batch.flush()

    assert [item["tenant"] for item in server.batches[-1] if "from" in item] == ["ab"[fates.index("stored")]]


def carry_out_first_request_late(server, clock):
    """Let a stalled node store the first request 20 seconds after it was sent."""
    due = clock.now + 20
    waiting = [0]

    def catch_up(_=None):
        if waiting and clock.now >= due:
            server.carry_out(server.batches[waiting.pop()])

    server.before_lookup = catch_up
    return catch_up


@pytest.mark.parametrize("first", ["timeout", "504"])
@pytest.mark.parametrize("second", ["", "timeout", "timeout stored"])
def test_a_late_write_does_not_replace_a_later_version_whatever_happens_to_its_request(
    make_batch, clock, first, second
):
    server = Server(first, "", second)
    batch = make_batch(server)
    catch_up = carry_out_first_request_late(server, clock)

    for n in 1, 2:
        add(batch, ONE, n=n)
        batch.flush()
    clock.sleep(60)
    catch_up()

    assert server.value(ONE) == 2
    assert sum(clock.slept) < 100


@pytest.mark.parametrize("second", ["", "reset stored", "timeout stored"])
def test_a_late_write_does_not_remove_a_reference_whatever_happens_to_its_request(make_batch, clock, second):
    server = Server("timeout", "", second)
    batch = make_batch(server)
    catch_up = carry_out_first_request_late(server, clock)

    add(batch, ONE)
    refer(batch)
    batch.flush()
    clock.sleep(60)
    catch_up()

    assert server.references.total() == 1


@each_other_place
def test_a_late_write_is_still_expected_after_its_uuid_was_found_elsewhere(make_batch, clock, elsewhere):
    server = Server("timeout", "", "timeout stored")
    batch = make_batch(server)
    catch_up = carry_out_first_request_late(server, clock)

    for place in {"tenant": "a"}, elsewhere, {"tenant": "a", "n": 2}:
        add(batch, ONE, **place)
        batch.flush()
    clock.sleep(60)
    catch_up()

    assert server.value(ONE, "a") == 2


@pytest.mark.parametrize(
    "other",
    [{"tenant": "b"}, {"source": TWO}, {"name": "answers"}, {"target": THREE}, {"target_class": "Book"}],
    ids=str,
)
def test_a_similar_reference_is_not_taken_for_one_whose_request_failed(make_batch, other):
    server = Server("", [None, "stored"], "reset")
    batch = make_batch(server)
    add(batch, ONE, TWO, tenant="a")
    add(batch, ONE, tenant="b")

    refer(batch, tenant="a")
    refer(batch, **{"tenant": "a"} | other)

    assert outcome(batch) == (5, 0, 0)
    assert list(server.references.values()) == [1, 1]


@pytest.mark.parametrize(("name", "tenant"), [("Article", "b"), ("Book", "a")])
def test_each_source_with_one_uuid_is_looked_up_for_its_own_references(make_batch, name, tenant):
    server = Server("", "reset")
    batch = make_batch(server)
    add(batch, ONE, tenant="a")
    add(batch, ONE, name=name, tenant=tenant)
    server.before_batch = lambda items: len(server.batches) == 2 and server.carry_out(items[1:])

    refer(batch, tenant="a")
    batch.add_reference(ONE, name, "cites", TWO, "Article", tenant)

    assert (outcome(batch), list(server.references.values())) == ((4, 0, 0), [1, 1])


@pytest.mark.parametrize(("beacon", "is_found"), [(f"weaviate://localhost/Book/{TWO}", True), ("broken", False)])
@pytest.mark.filterwarnings("ignore:.*to_object_class_name")
def test_a_reference_without_a_class_is_found_by_the_uuid_of_its_target(make_batch, beacon, is_found):
    server = Server("", "reset")
    batch = make_batch(server)
    batch.add_data_object({"cites": [{"beacon": beacon}]}, "Article", ONE)

    refer(batch, target_class=None)

    assert (outcome(batch), server.references.total()) == ((2, 0, 0), not is_found)


@pytest.mark.parametrize("fate", [INVALID, TOO_LONG, None])
def test_an_object_that_awaits_a_late_write_is_not_forgotten_when_others_are_sent_again(make_batch, fate):
    server = Server("timeout", "", ["stored", fate, fate])
    batch = make_batch(server, **RETRY_ALL)
    add(batch, ONE)
    batch.flush()

    add(batch, ONE, TWO, THREE, n=2)

    assert outcome(batch) == (4, 0, 0)
    assert [uuid for sent in server.sent[3:] for uuid in sent] == [TWO, THREE]


def test_an_object_that_awaits_a_late_write_does_not_replace_a_version_that_was_stored_meanwhile(make_batch, clock):
    server = Server("timeout", "", "500", ["stored", None])
    server.before_batch = lambda _: clock.sleep(60 * (not server.plan))
    batch = make_batch(server)
    add(batch, ONE)
    batch.flush()

    add(batch, ONE, n=2)
    add(batch, ONE, n=3)
    batch.flush()

    assert server.value(ONE) == 3


def test_a_reference_that_awaits_a_late_write_may_be_stored_if_it_cannot_be_looked_up(make_batch):
    server = Server("timeout")
    server.lookup_statuses = [403]
    batch = make_batch(server)

    add(batch, ONE)
    refer(batch)

    assert outcome(batch) == (1, 0, 1)


def test_a_reference_that_a_late_write_doubles_is_reported(make_batch, clock):
    server = Server("timeout")
    server.carry_out([{"class": "Article", "id": ONE, "properties": {}}])
    batch = make_batch(server)
    carry_out_first_request_late(server, clock)

    refer(batch)
    batch.flush()

    assert "stored twice" in batch.failed_references[0].reason


def test_a_reference_whose_source_is_missing_gets_the_server_s_error_after_a_lookup(make_batch):
    class WithClass(Server):
        def send(self, request, deadline):
            return answer(200, {}) if "/nodes" in request.target else super().send(request, deadline)

    batch = make_batch(WithClass("reset"))

    refer(batch)

    assert outcome(batch) == (0, 1, 0)


def test_a_reference_that_was_there_before_is_not_reported_as_doubled(make_batch):
    server = Server("", "", "reset stored")
    batch = make_batch(server)
    add(batch, ONE)

    for _ in range(2):
        refer(batch)
        batch.flush()

    assert outcome(batch) == (3, 0, 0)


def test_a_reference_that_another_client_adds_during_the_wait_for_a_late_write_is_no_failure(make_batch, clock):
    server = Server("timeout")
    server.carry_out([{"class": "Article", "id": ONE, "properties": {}}])
    batch = make_batch(server)
    due = clock.now + 10

    def store_both(_):
        if clock.now >= due:
            server.carry_out(server.batches[0] * 2)

    server.before_lookup = store_both
    refer(batch)

    assert (outcome(batch), len(server.batches)) == ((1, 0, 0), 1)


@pytest.mark.parametrize("target_class", ["Book", None])
@pytest.mark.filterwarnings("ignore:.*to_object_class_name")
def test_a_failed_object_without_a_tenant_holds_back_the_references_of_any_tenant(make_batch, target_class):
    batch = make_batch(Server(["stored", INVALID]))
    add(batch, ONE, tenant="a")
    add(batch, TWO, name="Book")

    refer(batch, target_class=target_class, tenant="a")
    refer(batch, target_class="Article", tenant="a")
    batch.flush()

    assert [failed.reason for failed in batch.failed_references] == [f"not sent, because Book {TWO} was not stored"]


# Lookups


@pytest.mark.parametrize(("status", "expected"), [(500, (2, 0, 0)), (403, (1, 0, 1))])
def test_a_reference_whose_lookup_fails_is_not_sent_again(make_batch, status, expected):
    server = Server("", "reset stored")
    server.lookup_statuses = [status]
    batch = make_batch(server)

    add(batch, ONE)
    refer(batch)

    assert (outcome(batch), server.references.total()) == (expected, 1)
    assert all("403" in failed.reason for failed in batch.failed_references)


@pytest.mark.parametrize(("fault", "expected"), [("reset", (1, 1, 0)), ("timeout", (1, 0, 1))])
def test_a_lookup_ends_the_doubt_about_a_reference_unless_a_late_write_may_store_it(make_batch, fault, expected):
    batch = make_batch(Server("", fault, "422"))

    add(batch, ONE)
    refer(batch)

    assert outcome(batch) == expected


@pytest.mark.parametrize("error", [KeyboardInterrupt(), LARGE_RESPONSE], ids=["Ctrl-C", "large response"])
def test_references_whose_response_was_not_read_are_stored_once(make_batch, error):
    server = Server("", error)
    batch = make_batch(server)
    add(batch, ONE)
    refer(batch)
    refer(batch, target=THREE)

    with suppress(KeyboardInterrupt):
        batch.flush()

    assert (outcome(batch), server.references.total()) == ((3, 0, 0), 2)


@pytest.mark.parametrize(("total", "first"), [(None, 8), (99, 8), (3, 3)])
def test_no_write_or_lookup_outlasts_the_timeout_of_a_flush(clock, total, first):
    server = Server("timeout stored", "reset")
    batch = Batch(connection_over(server, clock=clock, retry=Retry(), total=total)).configure(dynamic=False)
    add(batch, ONE)
    refer(batch)
    start = clock.now

    batch.flush(timeout=8)

    assert server.deadlines[0] == start + first
    assert max(server.deadlines) <= start + 8


def test_the_lookup_of_a_reference_does_not_outlast_the_timeout_of_a_flush(make_batch, clock):
    server = Server("", "reset stored")
    batch = make_batch(server)
    add(batch, ONE)
    refer(batch)
    end = clock.now + 8

    batch.flush(timeout=8)

    assert server.deadlines == [end, end, end]


@pytest.mark.parametrize("seconds", [1, 2, 3, 18, 20, 40])
@pytest.mark.parametrize("plan", [["timeout"], ["", "timeout"], ["timeout", "", "reset stored"]], ids=str)
def test_a_flush_whose_time_ends_during_any_wait_leaves_the_rest_to_the_next(make_batch, clock, plan, seconds):
    server = Server(*plan)
    batch = make_batch(server)
    add(batch, ONE)
    refer(batch)

    batch.flush(timeout=seconds)

    assert sum(clock.slept) <= seconds
    assert (outcome(batch), server.references.total()) == ((2, 0, 0), 1)


def test_each_write_and_each_lookup_has_the_consistency_level_and_the_tenant(make_batch):
    server = Server("timeout stored", "timeout stored")
    batch = make_batch(server, consistency_level="ALL")

    add(batch, ONE, tenant="a")
    refer(batch, tenant="a")

    assert (outcome(batch), len(server.batches)) == ((2, 0, 0), 2)
    assert all("consistency_level=ALL" in line for line in server.lines)


@pytest.mark.parametrize(
    ("faults", "expected"),
    [
        (["refused", "422"], (0, 1, 0)),
        (["429", "422"], (0, 1, 0)),
        (["reset", "422"], (0, 0, 1)),
        (["500", "items fail"], (0, 0, 1)),
        (["empty", "422"], (0, 0, 1)),
        ([LARGE_RESPONSE], (0, 0, 1)),
        (["300"], (0, 1, 0)),
    ],
    ids=str,
)
def test_a_rejection_does_not_end_the_doubt_about_an_earlier_attempt(make_batch, faults, expected):
    batch = make_batch(Server(*faults))

    add(batch, ONE)

    assert outcome(batch) == expected


# Sizes and limits


@pytest.mark.parametrize("reason", [TOO_LONG, RATE_LIMIT])
def test_objects_that_a_provider_rejects_together_are_sent_in_halves(make_batch, reason):
    server = Server([reason] * 4)
    batch = make_batch(server)

    add(batch, *map(uid, range(4)))
    batch.flush()

    assert list(map(len, server.sent)) == [4, 2, 2]


def test_a_size_that_was_too_large_is_not_tried_again(make_batch):
    server = Server("413")
    batch = make_batch(server)

    for _ in range(2):
        add(batch, ONE, TWO)
        batch.flush()

    assert list(map(len, server.sent)) == [2, 1, 1, 1, 1]


def test_without_retries_a_timeout_is_reported(make_batch):
    batch = make_batch(Server("timeout"), retry=None)

    add(batch, ONE)

    assert outcome(batch) == (0, 0, 1)


def test_references_do_not_count_as_objects_per_minute(make_batch, clock):
    batch = make_batch(Server(), objects_per_minute=1)

    add(batch, ONE)
    refer(batch)

    assert (outcome(batch), clock.slept) == ((2, 0, 0), [])


def test_a_paced_flush_that_runs_out_of_time_keeps_both_halves_of_a_request(make_batch):
    batch = make_batch(Server("413", "503"), objects_per_minute=60_000)
    add(batch, ONE, TWO)

    batch.flush(timeout=1)

    assert outcome(batch) == (2, 0, 0)


def test_a_flush_with_a_timeout_keeps_the_shorter_timeouts_of_the_client(make_batch):
    server = ScriptedTransport([answer(200, [])])
    batch = make_batch(server)
    add(batch, ONE)

    batch.flush(timeout=60)

    assert (server.deadlines[0].connect, server.deadlines[0].read) == (2, 5)


@pytest.mark.parametrize(("kind", "sent"), [("ConnectTimeout", False), ("ConnectionError", True)])
def test_a_flush_that_runs_out_of_time_while_a_server_is_awaited_keeps_its_objects(make_batch, clock, kind, sent):
    class Stalled(Server):
        def send(self, request, deadline):
            if self.objects:
                self.deadlines.append(deadline.at)
                clock.sleep(11 * (request.method == "POST"))
                raise connection_error("no response", kind, sent=sent)
            return super().send(request, deadline)

    server = Stalled()
    batch = make_batch(server)
    add(batch, ONE)
    with batch:
        batch.flush(timeout=60)

        add(batch, TWO)
        batch.flush(timeout=60)

        assert batch.snapshot().pending == 1
        assert max(server.deadlines) <= clock.now
        batch.empty_objects()


@pytest.mark.parametrize("callback", [None, list])
def test_each_stored_request_gives_back_one_retry_of_the_budget(make_batch, callback):
    server = Server("500", "500", "", "500", "500", "500")
    batch = make_batch(server, retry=Retry(budget=3), timeout_retries=0, callback=callback)
    add(batch, ONE)
    batch.flush()

    add(batch, TWO)

    with pytest.raises(WeaviateBaseError, match="retry budget"):
        batch.flush()
    assert len(server.batches) == 6


@pytest.mark.filterwarnings("ignore:Dep002")
def test_objects_per_minute_limits_the_objects_of_one_request(make_batch):
    server = Server()
    batch = make_batch(server, objects_per_minute=60, batch_size=None)

    add(batch, ONE, TWO)
    batch.create_objects()

    assert server.sent == [[ONE], [TWO]]


def test_a_program_that_chose_its_retries_for_connections_gets_the_usual_ones_for_timeouts(make_batch):
    server = Server(*[connection_error("timed out", "ConnectTimeout", sent=False)] * 4)
    server.carry_out = lambda _: None
    batch = make_batch(server, connection_error_retries=1)

    add(batch, ONE)

    assert (outcome(batch), len(server.plan)) == ((0, 1, 0), 0)
