"""A run that loses the server waits for a minute to leave the class whole and writable, and else says what is left."""

import pytest

from tests.unit.migration.test_gate import AFTER_REFILL, BEFORE_SWITCH, UNCHANGED, crash_at
from tests.unit.migration.test_interruptions import CONVERTED, THREE, WANTED, Scene, once
from tests.unit.support import Clock, answer, connection_over
from weaviate.exceptions import UnexpectedStatusCodeException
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
        connection = connection_over(self, clock=self.clock)
        connection.server_version, connection.apis.choice = "1.39.0", "graphql"
        # The claim of a name polls from a second thread, for as long as the delete takes.
        connection._sleep = lambda seconds: seconds >= 1 and self.clock.sleep(seconds)
        try:
            Schema(connection).apply(WANTED, alias=self.alias)
        finally:
            self.end = 0

    def is_down(self, request):
        return self.clock() < self.end and self.only in request.target

    def send(self, request, deadline):
        response = None if self.is_down(request) else super().send(request, deadline)
        return self.response if response is None or self.is_down(request) else response


def test_the_class_takes_writes_and_has_its_tenants_as_before_when_the_server_is_back():
    scene = Outage("new alias", "a")

    with pytest.raises(UnexpectedStatusCodeException, match="has its old schema and takes writes"):
        scene.apply_with_outage(BEFORE_SWITCH, 50)

    assert (scene.objects(), scene.tenants()) == (UNCHANGED, {"a": "HOT", "z": "COLD"})
    assert scene.client.data_object.create({}, "Article", tenant="a")


def test_the_class_takes_writes_at_once_if_only_the_node_of_the_checkpoint_is_down():
    scene = Outage("new alias")

    with pytest.raises(UnexpectedStatusCodeException, match="has its old schema and takes writes"):
        scene.apply_with_outage(BEFORE_SWITCH, 3600, only="Article_migration")

    assert scene.put(THREE, 3)
    assert not scene.clock.slept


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


def test_objects_that_a_replica_refused_are_written_again():
    scene = Outage("refill")
    refusal = answer(200, [{"result": {"errors": {"error": [{"message": "cannot reach enough replicas"}]}}}] * 2)

    scene.apply_with_outage('{"objects":[{"class":"Article"', 10, only="/batch/", response=refusal)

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
def test_after_a_minute_the_error_says_what_is_left_and_the_next_run_finishes(way, moment, text):
    scene = Outage(way)

    with pytest.raises(UnexpectedStatusCodeException, match=text):
        scene.apply_with_outage(moment, 3600)
    scene.apply()

    assert 60 <= sum(scene.clock.slept) < 70
    assert scene.objects() == CONVERTED
    assert scene.is_tidy()
