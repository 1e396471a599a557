"""A run outlasts a restart and a rate limit. If it waits in vain, it says what is left."""

import json
from dataclasses import replace
from itertools import count

import pytest

from tests.support.definitions import THREE
from tests.support.migrations import (
    AFTER_REFILL,
    BEFORE_SWITCH,
    CONVERTED,
    UNCHANGED,
    WANTED,
    Scene,
    Worker,
    crash_at,
    once,
)
from tests.support.stand_ins import Clock, answer, connection_over
from weaviate.config import Retry
from weaviate.exceptions import (
    MigrationError,
    UnexpectedStatusCodeException,
    WeaviateBaseError,
    WeaviateConnectionError,
    WeaviateTimeoutError,
)
from weaviate.schema import Schema

DOWN = answer(500, {"error": [{"message": "node down"}]})


class Outage(Scene):
    """A server that fails requests for some seconds, from the first write with a text on, or from the start."""

    clock, end = Clock(), 0

    def apply_with_outage(self, moment, seconds, *, only="", response=DOWN, is_carried_out=False):
        self.clock, self.end, self.only, self.response = Clock(), 0, only, response
        if not moment:
            self.end = self.clock() + seconds

        def begin(text):
            if moment in text and not self.end:
                self.end = self.clock() + seconds
                return response
            return None

        self.before, self.after = (lambda _: None, begin) if is_carried_out else (begin, lambda _: None)
        connection = connection_over(self, clock=self.clock, retry=Retry())
        connection.server_version, connection.apis.choice = "1.39.0", "graphql"
        # The claim of a name polls from a second thread, for as long as the delete takes.
        connection._sleep = lambda seconds: seconds >= 1 and self.sleep(seconds)
        self.statuses_while_waiting = set()
        try:
            Schema(connection).apply(WANTED, alias=self.alias)
        finally:
            self.end = 0

    def sleep(self, seconds):
        self.clock.sleep(seconds)
        if self.only == "Article_migration":
            self.statuses_while_waiting.add(self.client.schema.get_class_shards("Article")[0]["status"])

    def is_down(self, request):
        return self.clock() < self.end and self.only in request.target

    def send(self, request, deadline):
        response = None if self.is_down(request) else super().send(request, deadline)
        return self.response if response is None or self.is_down(request) else response


class Starting(Outage):
    """From one request on, a node behind a load balancer is starting: it has the leader's schema, and nothing else."""

    def __init__(self, way, tenant, first):
        super().__init__(way, tenant)
        self.first, self.requests = first, count(1)

    def is_down(self, request):
        if request.method == "GET" and next(self.requests) == self.first:
            self.end = self.clock() + 20
        parts = ("/objects", "/shards", "/nodes/")
        return self.clock() < self.end and any(part in request.target for part in parts)


@pytest.mark.exhaustive
@pytest.mark.parametrize(("way", "tenant"), [("moved alias", None), ("refill", "a")])
def test_a_node_that_starts_at_any_moment_is_waited_for(way, tenant):
    for first in count(1, 19):
        scene = Starting(way, tenant, first)

        scene.apply_with_outage("never", 0, response=answer(404))

        assert (scene.objects(), scene.is_tidy()) == (CONVERTED, True), first
        assert not tenant or scene.tenants() == {"a": "HOT", "z": "COLD"}, first
        if next(scene.requests) <= first:
            break
    assert first > 50


@pytest.mark.parametrize("moment", ["POST /v1/objects", "Article_v2", "POST /v1/aliases"])
@pytest.mark.parametrize("only", ["/objects", "/shards"])
def test_a_node_that_stops_while_the_copy_is_prepared_is_waited_for(moment, only):
    scene = Outage("new alias")

    scene.apply_with_outage(moment, 20, only=only, is_carried_out=True)

    assert (scene.objects(), scene.is_tidy()) == (CONVERTED, True)


def fail_to_create_the_copy(*failures):
    waiting = list(failures)

    def script(request, send):
        if not (waiting and request.target == "/v1/schema" and b'"Article_v2"' in (request.content or b"")):
            return send(request)
        if isinstance(failure := waiting.pop(0), Exception):
            raise failure
        return failure

    return script


@pytest.mark.parametrize("failure", [answer(429), WeaviateTimeoutError("timed out")])
def test_the_copy_is_created_again_after_a_rate_limit_or_a_timeout(failure):
    scene = Scene("new alias")

    Worker(scene, fail_to_create_the_copy(failure), retry=Retry()).apply()

    assert (scene.objects(), scene.is_tidy()) == (CONVERTED, True)


def untrusted_certificate():
    error = WeaviateConnectionError("certificate verify failed")
    error.sent, error.is_lasting = False, True
    return error


@pytest.mark.parametrize(("failure", "text"), [(answer(422), "422"), (untrusted_certificate(), "certificate")])
def test_a_lasting_error_of_creating_the_copy_is_not_retried(failure, text):
    scene = Scene("new alias")

    with pytest.raises(WeaviateBaseError, match=text):
        Worker(scene, fail_to_create_the_copy(failure), retry=Retry()).apply()

    assert scene.objects() == UNCHANGED


def test_a_starting_node_does_not_make_a_run_delete_the_checkpoint():
    scene = Outage("refill")
    crash_at(scene, AFTER_REFILL)
    scene.is_down = lambda request: scene.end and ("/objects" in request.target or "/nodes/" in request.target)

    with pytest.raises(UnexpectedStatusCodeException, match="has not loaded yet"):
        scene.apply_with_outage("", 3600, response=answer(404))

    assert "finish the interrupted switch" in str(scene.client.schema.diff(WANTED))


@pytest.mark.parametrize("moment", ["/batch/", "READONLY", BEFORE_SWITCH, "DELETE /v1/schema/Article_migration"])
def test_a_run_outlasts_a_restart(moment):
    scene = Outage("new alias", "a")

    scene.apply_with_outage(moment, 150)

    assert (scene.objects(), scene.tenants(), scene.is_tidy()) == (CONVERTED, {"a": "HOT", "z": "COLD"}, True)


class RateLimit(Outage):
    """A provider that embeds one object every 100 seconds, or refuses with another status."""

    status, sent = 429, 0

    def send(self, request, deadline):
        if request.method != "POST" or "/batch/" not in request.target:
            return super().send(request, deadline)
        objects = json.loads(request.content)["objects"]
        taken = objects[: self.clock() >= self.end + 100] if self.end else []
        self.end, self.sent = self.clock() if taken or not self.end else self.end, self.sent + 1
        if taken:
            self.server.send(replace(request, content=json.dumps({"objects": taken}).encode()), deadline)
        error = {"errors": {"error": [{"message": f"connection to Cohere failed with status: {self.status}"}]}}
        return answer(200, [{"result": {} if item in taken else error} for item in objects])

    def is_down(self, _):
        return False


def test_a_copy_goes_on_as_long_as_a_rate_limit_lets_objects_through():
    scene = RateLimit("new alias")

    scene.apply_with_outage("never", 0)

    assert scene.objects() == CONVERTED


def test_a_wrong_key_is_not_waited_for():
    scene = RateLimit("new alias")
    scene.status = 401

    with pytest.raises(MigrationError, match="2 objects can't be copied"):
        scene.apply_with_outage("never", 0)

    assert (scene.sent, scene.objects()) == (1, UNCHANGED)


def test_the_class_takes_writes_at_once_if_only_the_node_of_the_checkpoint_is_down():
    scene = Outage("new alias")

    with pytest.raises(UnexpectedStatusCodeException, match="has its old schema and takes writes"):
        scene.apply_with_outage(BEFORE_SWITCH, 3600, only="Article_migration")

    assert scene.statuses_while_waiting == {"READY"}


@pytest.mark.parametrize("is_carried_out", [False, True])
@pytest.mark.parametrize(
    ("way", "moment"),
    [
        ("new alias", "DELETE /v1/schema/Article "),
        ("moved alias", "PUT /v1/aliases/Article "),
        ("refill", '{"objects":[{"class":"Article"'),
    ],
)
def test_a_switch_that_has_begun_is_finished_when_the_server_is_back(way, moment, is_carried_out):
    scene = Outage(way)

    scene.apply_with_outage(moment, 50, is_carried_out=is_carried_out)

    assert scene.objects() == CONVERTED
    assert scene.is_tidy()


def test_the_run_after_a_crash_waits_for_the_node_of_the_checkpoint():
    scene = Outage("new alias")
    crash_at(scene, BEFORE_SWITCH)

    with pytest.raises(UnexpectedStatusCodeException, match="After the interrupted run, Article may be read-only"):
        scene.apply_with_outage("", 3600, only="Article_migration")
    scene.apply_with_outage("", 50, only="Article_migration")

    assert scene.objects() == CONVERTED


@pytest.mark.parametrize("name", ["Article_v2", "Article"])
def test_objects_that_a_replica_refused_are_written_again(name):
    scene = Outage("refill")
    refusal = answer(200, [{"result": {"errors": {"error": [{"message": "cannot reach enough replicas"}]}}}] * 2)

    scene.apply_with_outage(f'{{"objects":[{{"class":"{name}"', 10, only="/batch/", response=refusal)

    assert scene.objects() == CONVERTED


def test_a_repeated_switch_keeps_what_a_restarted_node_accepted():
    scene = Outage("moved alias")

    def restart_and_write():
        scene.client.schema.update_class_shard("Article", "READY")
        scene.put(THREE, 3)

    write, is_down = once("/ready", restart_and_write), scene.is_down
    scene.is_down = lambda request: write(request.target) or is_down(request)
    scene.apply_with_outage("PUT /v1/aliases/Article ", 10)

    assert scene.objects().keys() == {*CONVERTED, THREE}


@pytest.mark.parametrize(
    ("way", "moment", "text"),
    [
        ("refill", BEFORE_SWITCH, "all objects, but is still read-only"),
        ("moved alias", "PUT /v1/aliases/Article ", "did not confirm the switch.*All objects are in Article_v3"),
        ("refill", AFTER_REFILL, "missing or incomplete.*All objects are in Article_v2"),
        ("refill", "clean up", "has the new schema and takes writes"),
    ],
)
def test_after_three_minutes_the_error_says_what_is_left_and_the_next_run_finishes(way, moment, text):
    scene = Outage(way)

    with pytest.raises(UnexpectedStatusCodeException, match=text):
        scene.apply_with_outage(moment, 3600)
    scene.apply()

    assert 180 <= sum(scene.clock.slept) < 200
    assert scene.objects() == CONVERTED
    assert scene.is_tidy()
