"""A server that goes down during an import: how long a batch waits for it."""

import pickle

import pytest

from tests.support.stand_ins import Clock
from tests.unit.batch.fault_server import FaultServer, _fail, batch_on
from weaviate.config import Retry
from weaviate.exceptions import WeaviateBaseError, WeaviateTimeoutError

FAULTS = ("refused", "reset", "502 html", "503", "connect timeout")
USUAL_WAITS = [2.0, 4.0, 8.0]


class Restarting(FaultServer):
    """Answers every request with a fault while it is down."""

    def __init__(self, fault="refused"):
        super().__init__()
        self.clock, self.fault, self.back_at, self.missed = Clock(), fault, 0, []

    def go_down(self, seconds):
        self.back_at = self.clock() + seconds

    def send(self, request, deadline):
        if self.clock() >= self.back_at:
            return super().send(request, deadline)
        self.missed.append(request.method)
        if self.fault == "connect timeout":
            error = WeaviateTimeoutError("connecting timed out")
            error.sent = False
            raise error
        return _fail(self.fault)

    def batch(self, **settings):
        return batch_on(self, clock=self.clock, **{"retry": Retry(), "callback": None} | settings)


def store_one(batch):
    with batch:
        batch.add_data_object({"n": 1}, "Article")


@pytest.mark.parametrize("use_messages", [False, True])
@pytest.mark.parametrize("fault", FAULTS)
def test_a_batch_outlasts_each_restart_without_sending_its_objects_all_the_time(fault, use_messages, caplog):
    server = Restarting(fault)

    with server.batch(use_messages=use_messages, batch_size=2, dynamic=False) as batch:
        for number in range(12):
            if number in {4, 8}:
                server.go_down(170)
            batch.add_data_object({"n": number}, "Article")

    assert (len(server.objects), batch.failed_objects) == (12, [])
    assert server.missed.count("POST") <= 12
    assert caplog.text.count("waits up to 180 s for a restart, unless its client has with_options(retry=False)") == 2


@pytest.mark.parametrize("fault", FAULTS)
def test_an_import_outlasts_a_restart_while_it_reads_the_class(fault):
    server = Restarting(fault)
    server.go_down(120)

    result = server.batch().import_objects([{"title": "Tides"}], "Article")

    assert (server.missed[0], result.stored) == ("GET", 1)


def store_two(batch, between):
    with batch:
        batch.add_data_object({"n": 1}, "Article")
        batch.flush()
        between()
        batch.add_data_object({"n": 2}, "Article")


def test_a_block_does_not_wait_for_the_responses_of_earlier_ones():
    server = Restarting()
    batch = server.batch()
    store_one(batch)
    server.go_down(60)

    with pytest.raises(WeaviateBaseError, match="refused"):
        store_one(batch)

    assert server.clock.slept == USUAL_WAITS


def test_a_server_that_never_responded_is_not_waited_for():
    server = Restarting()
    server.go_down(60)

    with pytest.raises(WeaviateBaseError, match="refused"):
        store_one(server.batch())

    assert server.clock.slept == USUAL_WAITS


def test_a_server_that_stays_down_is_waited_for_once():
    server = Restarting()
    batch = server.batch()

    with pytest.raises(WeaviateBaseError, match="refused"):
        store_two(batch, lambda: server.go_down(10_000))
    with pytest.raises(WeaviateBaseError, match="refused"):
        store_one(batch)

    assert sum(server.clock.slept) == 180 + 3 * sum(USUAL_WAITS)
    assert [item.stored for item in batch.failed_objects] == [False, False]


@pytest.mark.parametrize(
    ("settings", "fault", "waits"),
    [
        ({"connection_error_retries": 3}, "refused", USUAL_WAITS),
        ({"timeout_retries": 3}, "connect timeout", USUAL_WAITS),
        ({"retry": Retry(cap=1)}, "refused", [1, 1, 1]),
        ({"retry": None}, "refused", []),
    ],
)
def test_retries_that_the_program_chose_are_all_that_it_gets(settings, fault, waits):
    server = Restarting(fault)
    batch = server.batch(**settings)

    with pytest.raises(WeaviateBaseError):
        store_two(batch, lambda: server.go_down(60))

    assert server.clock.slept == waits


def test_settings_that_were_sent_to_another_process_still_wait():
    server = Restarting()
    settings = pickle.loads(pickle.dumps(server.batch().settings))
    batch = server.batch(connection_error_retries=settings.connection_error_retries)

    store_two(batch, lambda: server.go_down(60))

    assert len(server.objects) == 2


def test_a_server_that_is_up_gets_no_more_retries():
    server = Restarting()
    batch = server.batch()

    with pytest.raises(WeaviateBaseError, match="502"):
        store_two(batch, lambda: server.plan.extend(["502 html"] * 9))

    assert server.clock.slept == USUAL_WAITS


def test_a_request_that_crashes_the_server_is_given_up():
    server = Restarting()

    def crash_at_each_request():
        server.plan.extend(["reset"] * 9)
        server.before_batch = lambda items: server.go_down(20)

    with pytest.raises(WeaviateBaseError, match="reset"):
        store_two(server.batch(), crash_at_each_request)

    assert len(server.batches) == 1 + 3


def test_the_timeout_of_a_flush_ends_the_wait():
    server = Restarting()
    batch = server.batch()
    batch.add_data_object({"n": 1}, "Article")
    batch.flush()
    server.go_down(100)
    batch.add_data_object({"n": 2}, "Article")

    assert (batch.flush(timeout=31), sum(server.clock.slept)) == (1, 31)
    assert (batch.flush(), len(server.objects)) == (None, 2)
