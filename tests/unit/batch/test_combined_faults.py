"""Batches in which two things meet, such as two faults, or a fault and two objects with one uuid."""

from contextlib import suppress

import pytest

from tests.support.definitions import ONE, THREE, TWO
from tests.support.stand_ins import answer
from tests.unit.batch.fault_server import FaultServer, batch_on
from weaviate import Retry, WeaviateErrorRetryConf
from weaviate.exceptions import WeaviateBaseError

INVALID = "invalid text property 'n' on class 'Article': not a string"
RETRY_ALL = {"weaviate_error_retries": WeaviateErrorRetryConf(2)}


class Server(FaultServer):
    """A fault may also be a list with the fate of each item: "stored", the text of an error, or None for no result."""

    def __init__(self, *plan, **options):
        super().__init__(*plan, **options)
        self.rejection = INVALID
        self.deadlines = []

    def send(self, request, deadline):
        self.deadlines.append((deadline.connect, deadline.read, deadline.total))
        return super().send(request, deadline)

    def _batch(self, items, size):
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
    assert len(server.objects) == 3


@pytest.mark.parametrize("fates", [[INVALID, None], [None, INVALID], [None, "stored"], [INVALID, "stored"]])
def test_the_later_version_wins_if_two_have_different_fates(make_batch, fates):
    server = Server(fates)
    batch = make_batch(server, **RETRY_ALL)

    add(batch, ONE, n=1)
    add(batch, ONE, n=2)
    batch.flush()

    assert server.value(ONE) == 2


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


@pytest.mark.parametrize("second", ["", "timeout", "timeout stored"])
def test_a_late_write_does_not_replace_a_later_version_whatever_happens_to_its_request(make_batch, clock, second):
    server = Server("timeout", "", second)
    batch = make_batch(server)
    catch_up = carry_out_first_request_late(server, clock)

    for n in 1, 2:
        add(batch, ONE, n=n)
        batch.flush()
    clock.sleep(60)
    catch_up()

    assert server.value(ONE) == 2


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


# Lookups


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
    ],
    ids=str,
)
def test_a_rejection_does_not_end_the_doubt_about_an_earlier_attempt(make_batch, faults, expected):
    batch = make_batch(Server(*faults))

    add(batch, ONE)

    assert outcome(batch) == expected
