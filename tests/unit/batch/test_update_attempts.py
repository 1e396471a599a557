"""`batch.update_objects`: when it sends a change, how often, and what it then knows about the object."""

import threading

import pytest

import weaviate
from tests.support.definitions import ONE, THREE, TWO, prop, uid
from tests.support.stand_ins import URL, ScriptedLocalMode, answer
from tests.unit.batch.fault_server import batch_on
from weaviate import Retry
from weaviate.exceptions import UnauthorizedException, WeaviateConnectionError

ARTICLES = [ONE, TWO, THREE, uid(4), uid(5)]
RATE_LIMIT = answer(500, b"merge and vectorize: failed with status: 429")


class Server(ScriptedLocalMode):
    """Local mode with `ARTICLES`. `faults` has the next answers to the patches or checks of each uuid."""

    def __init__(self):
        super().__init__()
        self.faults = {}
        self.attempts = []
        client = weaviate.Client(URL, transport=self)
        client.schema.create_class({"class": "Article", "properties": [prop("n", "int")]})
        client.schema.property.create("Article", prop("cites", "Article"))
        for uuid in ARTICLES:
            client.data_object.create({"n": 0}, "Article", uuid)

    def script(self, request, send):
        if request.method not in {"PATCH", "HEAD"}:
            return send(request)
        uuid = request.target[-36:]
        self.attempts.append(uuid)
        if not self.faults.get(uuid):
            return send(request)
        fault = self.faults[uuid].pop(0)
        if isinstance(fault, Exception):
            raise fault
        return fault


@pytest.fixture
def server():
    return Server()


@pytest.fixture
def update(server, clock):
    def update(rows, *, dry_run=False, **settings):
        batch = batch_on(server, clock=clock, **{"retry": Retry()} | settings)
        return batch.update_objects("Article", rows, parallel=1, dry_run=dry_run, raise_on_error=False)

    return update


def rows(*uuids):
    return [{"id": uuid, "n": 1} for uuid in uuids]


@pytest.mark.parametrize(("dry_run", "seconds"), [(False, 4), (True, 0)])
def test_objects_per_minute_spreads_an_update_but_no_dry_run(update, clock, dry_run, seconds):
    result = update(rows(ONE, TWO, THREE), dry_run=dry_run, objects_per_minute=30)

    assert (result.updated, sum(clock.slept)) == (3, seconds)


@pytest.mark.parametrize("dry_run", [False, True])
@pytest.mark.parametrize(("retry", "attempts"), [(None, 1), (Retry(attempts=1), 2)])
def test_a_request_gets_the_retries_of_the_client(update, server, retry, attempts, dry_run):
    server.faults[ONE] = [WeaviateConnectionError("reset")] * 20

    update(rows(ONE), dry_run=dry_run, retry=retry)

    assert len(server.attempts) == attempts


@pytest.mark.parametrize(
    ("faults", "dry_run", "stored"),
    [
        ([answer(422)], False, False),
        ([WeaviateConnectionError("reset"), answer(422)], False, None),
        ([answer(500)], True, False),
    ],
    ids=["refused", "lost and then refused", "dry run"],
)
def test_a_failed_change_may_be_stored_if_any_of_its_patches_may_be(update, server, faults, dry_run, stored):
    server.faults[ONE] = list(faults)

    result = update(rows(ONE), dry_run=dry_run)

    assert [item.stored for item in result.failed] == [stored]


def test_a_part_of_a_failed_change_with_references_may_be_stored(update, server):
    server.faults[ONE] = [answer(422)]

    result = update([{"id": ONE, "n": 1, "cites": [{"beacon": f"weaviate://localhost/Article/{TWO}"}]}])

    assert [item.stored for item in result.failed] == [None]


def test_a_change_that_can_not_be_encoded_has_no_attempt(update):
    result = update([{"id": ONE, "other": object()}])

    assert [(item.stored, item.attempts) for item in result.failed] == [(False, 0)]


def test_an_error_of_the_programs_own_value_fails_only_its_row(update):
    class Broken:
        def to_dict(self):
            raise KeyError("price")

    result = update([{"id": ONE, "other": Broken()}, *rows(TWO)])

    assert [(item.stored, item.attempts, "price" in item.reason) for item in result.failed] == [(False, 0, True)]
    assert result.updated == 1


def test_a_rate_limit_is_waited_for_again_after_a_change_was_stored(update, server):
    server.faults = {ONE: [RATE_LIMIT] * 20, THREE: [RATE_LIMIT]}

    result = update(rows(ONE, TWO, THREE))

    assert (result.updated, [item.uuid for item in result.failed]) == (2, [ONE])


def test_no_change_is_sent_after_the_key_was_refused(update, server):
    server.faults[THREE] = [answer(401)]

    with pytest.raises(UnauthorizedException):
        update(rows(*ARTICLES))

    assert server.attempts == [ONE, TWO, THREE]


def test_an_update_that_is_interrupted_during_a_wait_does_not_retry(update, server, clock):
    server.faults[TWO] = [answer(503)]
    is_waiting, is_interrupted = threading.Event(), threading.Event()
    workers = []

    def sleep(_):
        workers.append(threading.current_thread())
        is_waiting.set()
        is_interrupted.wait(60)

    def interrupted_rows():
        yield from rows(ONE, TWO)
        is_waiting.wait(60)
        raise KeyboardInterrupt

    clock.sleep = sleep
    with pytest.raises(KeyboardInterrupt):
        update(interrupted_rows())
    is_interrupted.set()
    workers[0].join()

    assert server.attempts == [ONE, TWO]


@pytest.mark.parametrize(
    ("fault", "dry_run", "is_logged"),
    [(answer(504), False, True), (answer(504), True, False), (answer(503), False, False)],
    ids=["timeout", "dry run", "quick refusal"],
)
def test_the_log_names_only_a_change_that_may_land_late(update, server, caplog, fault, dry_run, is_logged):
    server.faults[ONE] = [fault] * 20

    update(rows(ONE), dry_run=dry_run)

    assert (f"can undo later changes of {ONE}" in caplog.text) == is_logged
