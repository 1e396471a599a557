"""Requests that take too long are halved, and a distant server gets the time that it needs."""

from contextlib import suppress
from uuid import UUID

import pytest

from tests.support.proxy import is_message
from tests.support.stand_ins import answer, connection_over
from tests.unit.batch.fault_server import FaultServer, batch_on
from weaviate.batch import Batch
from weaviate.config import Retry
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateConnectionError, WeaviateTimeoutError

NO_CODEC = 'response uses incorrect codec: expecting "proto" but instead got "?"'
CUT_MESSAGES = {
    "server": answer(499, {"code": "canceled", "message": "context canceled"}),
    "server, at times": answer(500, {"code": "unknown", "message": NO_CODEC}),
}
CUT_JSON = answer(400, {"message": 'parsing body body from "" failed, because read tcp a->b: i/o timeout'})

on_both_apis = pytest.mark.parametrize("use_messages", [False, True], ids=["REST", "messages"])


class ThinLink(FaultServer):
    """Carries `fitting` objects in 30 s, and then ends the request by `ending`. `uploads` has the numbers of objects."""

    def __init__(self, clock, fitting, ending):
        super().__init__()
        self.clock, self.fitting, self.ending = clock, fitting, ending
        self.uploads, self.used_messages = [], set()

    def send(self, request, deadline):
        if count := (request.content or b"").count(b"Article"):
            self.uploads.append(count)
            self.used_messages.add(is_message(request))
            self.clock.sleep(30 * min(1, count / self.fitting))
        if count <= self.fitting:
            return super().send(request, deadline)
        if self.ending in CUT_MESSAGES:
            return CUT_MESSAGES[self.ending] if is_message(request) else CUT_JSON
        if isinstance(self.ending, int):
            return answer(self.ending, b"<html>")
        raise self.ending("gave up")


def fixed_batch(link, size, **options):
    return batch_on(link, clock=link.clock, retry=Retry(), batch_size=size, dynamic=False, **options)


def send(batch, count):
    for _ in range(count):
        batch.add_data_object({}, "Article")
    batch.flush()


@on_both_apis
@pytest.mark.parametrize(
    "ending", [*CUT_MESSAGES, WeaviateTimeoutError, WeaviateConnectionError, 408, 502, 503, 504, 524]
)
def test_a_size_that_was_too_slow_is_not_tried_again_nor_sent_as_json(clock, ending, use_messages):
    link = ThinLink(clock, 5, ending)

    send(fixed_batch(link, 16, use_messages=use_messages), 32)

    assert link.uploads == [16, 8, *[4] * 8]
    assert link.used_messages == {use_messages}
    assert len(link.objects) == 32


@on_both_apis
def test_an_upload_that_the_server_cuts_off_costs_no_retry_and_no_lookup(clock, use_messages):
    link = ThinLink(clock, 1, "server")

    send(fixed_batch(link, 32, use_messages=use_messages), 32)

    assert len(link.objects) == len(link.lines) == 32


@on_both_apis
def test_the_error_for_one_object_that_is_too_large_names_the_option_of_the_server(clock, use_messages):
    batch = fixed_batch(ThinLink(clock, 0.5, "server"), 16, use_messages=use_messages)

    with pytest.raises(UnexpectedStatusCodeException, match=r"cut off after 30 s.*--read-timeout"):
        send(batch, 1)


@on_both_apis
def test_a_stalled_server_gets_no_more_requests_than_there_are_retries(clock, use_messages):
    link = ThinLink(clock, 0.5, WeaviateTimeoutError)
    batch = fixed_batch(link, 16, use_messages=use_messages)

    with pytest.raises(WeaviateTimeoutError, match="raise timeout_config of the client, or lower batch_size"):
        send(batch, 16)

    assert link.uploads == [16, 8, 4, 2]
    assert [item.stored for item in batch.failed_objects] == [None] * 16


@pytest.mark.parametrize(("stored", "uploads"), [(1, [8, 7]), (7, [8, 1])])
def test_the_rest_of_a_request_that_is_partly_stored_goes_out_in_one_piece(clock, stored, uploads):
    link = ThinLink(clock, 7, WeaviateTimeoutError)
    batch = fixed_batch(link, 8)

    for count in stored, 8:
        link.uploads = []
        for number in range(count):
            batch.add_data_object({}, "Article", UUID(int=number))
        batch.flush()

    assert link.uploads == uploads
    assert len(link.objects) == 8


def test_requests_get_their_size_back_when_the_link_recovers(clock):
    link = ThinLink(clock, 5, WeaviateTimeoutError)
    batch = fixed_batch(link, 16)
    send(batch, 16)
    link.fitting, link.uploads = 1000, []

    send(batch, 36)

    assert link.uploads == [4, 16, 16]


def test_a_batch_still_turns_to_rest_if_a_proxy_drops_all_messages(clock):
    class Dropping(ThinLink):
        def send(self, request, deadline):
            if is_message(request):
                clock.sleep(5)
                raise WeaviateTimeoutError("timed out")
            return super().send(request, deadline)

    link = Dropping(clock, 1000, None)

    send(fixed_batch(link, 16, use_messages=True), 16)

    assert len(link.objects) == 16


class Distant(FaultServer):
    """Takes as long for each request as a new connection with TLS does at 700 ms."""

    def __init__(self, clock):
        super().__init__()
        self.clock = clock
        self.connection = connection_over(self, clock=clock, timeout=(10, 60))
        self.connection.apis.latency = 2.1

    def send(self, request, deadline):
        if deadline.within(deadline.read) < 2.1:
            raise WeaviateTimeoutError("timed out")
        self.clock.sleep(2.1)
        return super().send(request, deadline)


def test_the_last_items_reach_a_distant_server_after_ctrl_c(clock):
    server = Distant(clock)

    with suppress(KeyboardInterrupt), Batch(server.connection) as batch:
        batch.add_data_object({}, "Article")
        raise KeyboardInterrupt

    assert len(server.objects) == 1
