"""The error of a request says whether any of its attempts was sent, and a proxy's timeout is the same for all calls."""

import pytest

import weaviate
from tests.support.definitions import ONE, TWO
from tests.support.stand_ins import URL, Clock, ScriptedLocalMode, answer
from weaviate.connect.transport import connection_error
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateConnectionError

FAILURES = {
    "refused": lambda: connection_error("refused", "ConnectionError", sent=False),
    "unreachable": lambda: connection_error("no connection in time", "ConnectTimeout", sent=False),
    "lost": lambda: connection_error("lost", "ConnectionError"),
    "timeout": lambda: connection_error("timed out", "ReadTimeout"),
    "504": lambda: answer(504),
}


class FailingServer(ScriptedLocalMode):
    """Local mode. After `fail`, requests meet these failures in turn, and the last one until `seconds` have passed."""

    def __init__(self):
        super().__init__()
        self.clock = Clock()
        self.failures = []
        self.back_at = 0
        self.first_part = ""

    def fail(self, *failures, seconds=10_000, first_part=""):
        """The failures begin with the first request that has `first_part` in its method and path."""
        self.failures = list(failures)
        self.back_at = self.clock.now + seconds
        self.first_part = first_part

    def script(self, request, send):
        if (
            self.clock.now >= self.back_at
            or self.first_part.lower() not in f"{request.method} {request.target}".lower()
        ):
            return send(request)
        self.first_part = ""
        failure = self.failures.pop(0) if len(self.failures) > 1 else self.failures[0]
        outcome = FAILURES.get(failure, failure)()
        if isinstance(outcome, Exception):
            raise outcome
        return outcome


@pytest.fixture
def server():
    return FailingServer()


@pytest.fixture
def client(monkeypatch, server):
    monkeypatch.setitem(weaviate.connect.Connection.__init__.__kwdefaults__, "sleep", server.clock.sleep)
    monkeypatch.setitem(weaviate.connect.Connection.__init__.__kwdefaults__, "clock", server.clock)
    with weaviate.Client(URL, transport=server) as client:
        client.data_object.create({"title": "Tides"}, "Article", ONE)
        yield client


def replace(client):
    client.data_object.replace({"title": "Moons"}, "Article", ONE)


def query(client):
    client.query.get("Article", ["title"]).do()


def iterate(client):
    return list(client.data_object.iterate("Article"))


def block(client):
    with client.batch as batch:
        batch.add_data_object({"title": "Moons"}, "Article", ONE)


CALLS = pytest.mark.parametrize(
    ("call", "first_part"), [(replace, "PUT"), (query, ""), (iterate, ""), (block, "batch")]
)


@CALLS
@pytest.mark.parametrize("first", ["lost", "timeout", "504"])
def test_a_request_was_sent_if_an_earlier_attempt_was(server, client, call, first_part, first):
    server.fail(first, "refused", first_part=first_part)

    with pytest.raises(WeaviateConnectionError, match="refused") as caught:
        call(client)

    assert (caught.value.sent, caught.value.sent_earlier_only) == (True, True)


@CALLS
def test_a_request_was_not_sent_if_no_attempt_was(server, client, call, first_part):
    server.fail("refused", first_part=first_part)

    with pytest.raises(WeaviateConnectionError, match="refused") as caught:
        call(client)

    assert (caught.value.sent, caught.value.sent_earlier_only) == (False, False)


def test_a_job_waits_for_a_server_that_went_away_during_its_request(server, client):
    client.data_object.create({"title": "Moons"}, "Article", TWO)
    server.fail("lost", "unreachable", seconds=60, first_part=f"after={ONE}")

    assert len(list(client.data_object.iterate("Article", batch_size=1))) == 2
    assert server.clock.now >= server.back_at


@pytest.mark.parametrize("status", [502, 503, 504, 524])
def test_a_generation_is_not_paid_for_again_after_a_timeout_of_a_proxy(server, client, status):
    generations = []

    def give_up():
        generations.append(server.clock.now)
        server.clock.sleep(30)
        return answer(status)

    builder = client.query.get("Article", ["title"]).with_generate(single_prompt="Explain {title}")
    server.fail(give_up, first_part="POST")

    with pytest.raises(UnexpectedStatusCodeException, match="timeout"):
        builder.do()

    assert len(generations) == 1


WRITES = {
    "create": lambda client: client.data_object.create({"title": "Moons"}, "Article"),
    "update": lambda client: client.data_object.update({"title": "Moons"}, "Article", ONE),
}
each_write = pytest.mark.parametrize("write", WRITES.values(), ids=WRITES)


def titles(client):
    return [item["properties"]["title"] for item in iterate(client)]


@each_write
@pytest.mark.parametrize("failure", ["refused", "unreachable"])
def test_any_write_that_was_never_sent_is_retried(server, client, write, failure):
    server.fail(failure, seconds=1)

    write(client)

    assert titles(client).count("Moons") == 1


@each_write
def test_a_write_is_not_retried_once_it_was_sent(server, client, write):
    server.fail("refused", "lost")

    with pytest.raises(WeaviateConnectionError, match="lost") as caught:
        write(client)

    assert (caught.value.attempts, caught.value.sent) == (2, True)


@each_write
@pytest.mark.parametrize(("retry", "attempts"), [(None, 3), (False, 1), (weaviate.Retry(attempts=1), 2)])
def test_a_write_to_a_server_that_is_down_gets_the_retries_of_a_read(server, client, write, retry, attempts):
    server.fail("refused")
    started = server.clock.now

    with pytest.raises(WeaviateConnectionError, match="refused") as caught:
        write(client.with_options(retry=retry))

    assert (caught.value.attempts, caught.value.sent) == (attempts, False)
    assert server.clock.now - started <= 1.5
