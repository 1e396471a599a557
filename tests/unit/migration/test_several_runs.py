"""Several processes apply a schema at once. Here, the other one acts between two requests of this one."""

import asyncio
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from email.utils import formatdate
from itertools import count
from uuid import UUID

import pytest

import weaviate
from tests.support.definitions import ONE, TWO, typed
from tests.support.migrations import CONVERTED, FORBIDDEN, OLD, WANTED, Scene, Worker, classes, each_way, kill_at
from tests.support.stand_ins import serving
from weaviate.connect.transport import Deadline
from weaviate.exceptions import MigrationError, UnexpectedStatusCodeException

OWN_VECTOR = {"vectorConfig": {"heading": {"vectorizer": {"none": {}}}}}
NEW_CLASS = {"class": "Book", "vectorizer": "none", "properties": typed(about="Book"), **OWN_VECTOR}
IN_PLACE = OLD | {"description": "New", "properties": typed(a="text", b="int")}


class Interruption:
    """A script that runs `action` before the request with this number."""

    def __init__(self, number, action):
        self.left, self.action = number, action

    def __call__(self, request, send):
        self.left -= 1
        if self.left == 0:
            self.action()
        return send(request)


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("wanted", [NEW_CLASS, IN_PLACE], ids=["new class", "in place"])
def test_the_same_change_may_come_before_any_request(wanted):
    for number in count(1):
        scene = Scene("new alias")
        script = Interruption(number, lambda scene=scene: Worker(scene).apply(wanted))

        Worker(scene, script).apply(wanted)

        assert not scene.client.schema.diff(wanted), number
        if script.left > 0:
            break
    assert number > 10


@pytest.mark.exhaustive
@each_way
def test_a_whole_migration_may_come_before_any_request_until_this_run_has_the_lease(way):
    for number in count(1):
        scene, had_lease = Scene(way), []

        def overtake(scene=scene, had_lease=had_lease):
            had_lease.append("Article_migration" in classes(scene))
            if not had_lease[0]:
                Worker(scene).apply()

        plan = Worker(scene, Interruption(number, overtake)).apply()

        assert (scene.objects(), scene.is_tidy(), [bool(plan)]) == (CONVERTED, True, had_lease), number
        if had_lease[0]:
            break
    assert number > 15


def book(kind):
    return {"class": "Book", "properties": typed(pages=kind)}


@pytest.mark.parametrize(
    ("mine", "theirs", "difference"),
    [
        (book("int"), book("text"), "pages is 'text', not 'int'"),
        (IN_PLACE, OLD | {"properties": typed(b="date")}, "b is 'date', not 'int'"),
        (IN_PLACE, OLD | {"description": "Other"}, "description is 'Other', not 'New'"),
        (WANTED, OLD | {"properties": typed(words="number")}, "words is 'number', not 'int'"),
    ],
)
def test_a_different_change_is_named_and_stays(mine, theirs, difference):
    scene = Scene("new alias")

    with pytest.raises(MigrationError, match=rf"another program has just changed .* different way \({difference}\)"):
        Worker(scene).apply(mine, confirm=lambda _: Worker(scene).apply(theirs))

    assert not scene.client.schema.diff(theirs)


def test_a_change_of_something_else_is_no_conflict():
    scene, theirs = Scene("new alias"), OLD | {"properties": typed(a="text", c="date")}

    Worker(scene).apply(IN_PLACE, confirm=lambda _: Worker(scene).apply(theirs))

    assert not scene.client.schema.diff(IN_PLACE)
    assert not scene.client.schema.diff(theirs)


def apply_blocking(url):
    with weaviate.Client(url) as client:
        return client.schema.apply(WANTED)


def apply_with_asyncio(url):
    async def apply():
        async with weaviate.AsyncClient(url) as client:
            plan = await client.schema.apply(WANTED)
        assert len(asyncio.all_tasks()) == 1
        return plan

    return asyncio.run(apply())


def beside_a_slow_run(scene, apply_first, wanted):
    """Apply `wanted` while one request of an earlier run takes as long as 20 polls."""
    is_stuck, may_go_on, heartbeats = threading.Event(), threading.Event(), threading.Semaphore(0)

    def respond(request):
        if "Batch" in request.target:
            is_stuck.set()
            may_go_on.wait()
        response = scene.server.send(request, Deadline())
        if request.method == "PATCH" and is_stuck.is_set():
            heartbeats.release()
        return response

    def on_poll():
        assert heartbeats.acquire(timeout=60)
        if len(second.slept) == 20:
            may_go_on.set()
            assert first.result()

    second = Worker(scene, on_poll=on_poll)
    with serving(respond) as url, ThreadPoolExecutor() as pool:
        first = pool.submit(apply_first, url)
        try:
            assert is_stuck.wait(60)
            return second.apply(wanted)
        finally:
            may_go_on.set()
            assert {request.method for request in second.network.requests if "graphql" not in request.target} == {"GET"}


@pytest.fixture
def fast_heartbeat(monkeypatch):
    monkeypatch.setattr("weaviate.migration.jobs.run_lease._HEARTBEAT_SECONDS", 0.02)


@pytest.mark.stress
@pytest.mark.usefixtures("fast_heartbeat")
@pytest.mark.parametrize("apply_first", [apply_blocking, apply_with_asyncio])
def test_a_run_with_a_heartbeat_is_waited_for(apply_first):
    scene = Scene("new alias")

    assert not beside_a_slow_run(scene, apply_first, WANTED)
    assert (scene.objects(), scene.is_tidy()) == (CONVERTED, True)


@pytest.mark.stress
@pytest.mark.usefixtures("fast_heartbeat")
def test_a_worker_with_the_old_schema_neither_stops_nor_undoes_a_running_migration():
    scene = Scene("new alias")

    with pytest.raises(MigrationError, match="words is 'int', not 'text'"):
        beside_a_slow_run(scene, apply_blocking, OLD)

    assert (scene.objects(), scene.is_tidy()) == (CONVERTED, True)


@pytest.mark.parametrize("moment", ["POST /v1/objects", "/batch/", "DELETE /v1/schema/Article_migration"])
def test_a_killed_run_is_taken_over_after_10_seconds(moment):
    scene = Scene("new alias")
    kill_at(scene, moment)
    worker = Worker(scene)

    worker.apply()

    assert 5 <= sum(worker.slept) < 15
    assert (scene.objects(), scene.is_tidy()) == (CONVERTED, True)


def with_clock_ahead(seconds):
    """Return a script for a proxy whose clock is ahead of the node that stores the objects."""

    def script(request, send):
        return replace(send(request), headers={"date": formatdate(time.time() + seconds, usegmt=True)})

    return script


@pytest.mark.parametrize(("seconds", "polls"), [(3600, 5), (-3600, 10)])
def test_a_heartbeat_that_is_old_on_the_clock_of_the_server_is_watched_only_briefly(seconds, polls):
    scene = Scene("new alias")
    kill_at(scene, "/batch/")
    worker, waited = Worker(scene, with_clock_ahead(seconds)), []

    worker.apply(confirm=lambda _: waited.append(sum(worker.slept)) or True)

    assert (waited, scene.objects(), scene.is_tidy()) == ([polls], CONVERTED, True)


def test_a_run_whose_heartbeats_look_old_is_waited_for_as_long_as_they_come():
    scene, waited = Scene("new alias"), []
    kill_at(scene, "/batch/")

    def beat_every_fourth_second():
        if len(worker.slept) in {4, 8, 12, 16, 20}:
            heartbeat = "00000000-0000-4000-8000-000000000002"
            scene.client.data_object.update({"state": str(len(worker.slept))}, "Article_migration", heartbeat)

    worker = Worker(scene, with_clock_ahead(3600), beat_every_fourth_second)

    worker.apply(confirm=lambda _: waited.append(sum(worker.slept)) or True)

    assert waited == [25]


def test_a_check_of_the_owner_whose_response_comes_late_is_repeated(monkeypatch):
    rehearsal, scene = Worker(Scene("new alias")), Scene("new alias")
    rehearsal.apply()
    targets = [request.target for request in rehearsal.network.requests if request.method != "PATCH"]
    before_batch = targets[: targets.index("/v1/batch/objects")]
    checks, later = count(sum("/objects/Article_migration/" in each for each in before_batch), -1), time.time() + 60

    def stall(request, send):
        response = send(request)
        if request.method == "GET" and "/objects/Article_migration/" in request.target and next(checks) == 1:
            Worker(scene).apply()
            scene.client.data_object.delete(ONE, "Article")
            monkeypatch.setattr(time, "time", lambda: later)
        return response

    Worker(scene, stall).apply()

    assert list(scene.objects()) == [TWO]


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize(("way", "successor"), [("new alias", "Article_v2"), ("refill", "Article")])
def test_a_run_that_wakes_up_between_two_batches_overwrites_nothing(way, successor, monkeypatch, caplog):
    scene, stalls = Scene(way), []
    uuids = [str(UUID(int=2**128 - number)) for number in range(1, 101)]
    scene.client.batch.import_objects([{"id": uuid, "words": "3"} for uuid in uuids], "Article")

    def stall(request, send):
        response = send(request)
        if "/batch/" in request.target and f'"{successor}"'.encode() in request.content and not stalls:
            stalls.append(time.time() + 60)
            Worker(scene).apply()
            scene.client.data_object.replace({"words": 4}, "Article", uuids[0])
            scene.client.data_object.delete(uuids[1], "Article")
            monkeypatch.setattr(time, "time", lambda: stalls[0])
        return response

    Worker(scene, stall).apply()

    objects = scene.objects()
    assert (objects[uuids[0]][0], uuids[1] in objects, len(objects)) == ({"words": 4}, False, 101)
    assert "has taken over Article" in caplog.text


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_run_that_wakes_up_after_its_last_check_does_not_delete_the_finished_class(monkeypatch):
    rehearsal, scene = Worker(Scene("refill")), Scene("refill")
    rehearsal.apply()
    reads = 0
    for request in rehearsal.network.requests:
        if (request.method, request.target) == ("DELETE", "/v1/schema/Article"):
            break
        reads += request.method == "GET"
    numbers, later = count(1), time.time() + 60

    def stall(request, send):
        response = send(request)
        if request.method == "GET" and next(numbers) == reads:
            Worker(scene).apply()
            monkeypatch.setattr(time, "time", lambda: later)
        return response

    Worker(scene, stall).apply()

    assert scene.objects() == CONVERTED


def test_a_run_that_wakes_up_during_its_clean_up_ends_well(monkeypatch):
    scene, later = Scene("moved alias"), time.time() + 60
    rehearsal = Worker(Scene("moved alias"))
    rehearsal.apply()
    lines = [(request.method, request.target) for request in rehearsal.network.requests]
    before_delete = lines[: lines.index(("DELETE", "/v1/schema/Article_v2"))]
    last_inventory = max(number for number, line in enumerate(before_delete) if line == ("GET", "/v1/schema"))
    numbers = count()

    def stall(request, send):
        if next(numbers) == last_inventory:
            Worker(scene).apply()
            monkeypatch.setattr(time, "time", lambda: later)
        return send(request)

    Worker(scene, stall).apply()

    assert (scene.objects(), scene.is_tidy()) == (CONVERTED, True)


def test_a_run_that_has_failed_or_paused_is_not_waited_for(caplog):
    scene = Scene("new alias")
    with pytest.raises(UnexpectedStatusCodeException):
        Worker(scene, lambda request, send: FORBIDDEN if "/batch/" in request.target else send(request)).apply()

    Worker(scene).apply(switch=False)
    Worker(scene).apply()

    assert "Another run" not in caplog.text
    assert (scene.objects(), scene.is_tidy()) == (CONVERTED, True)


@pytest.mark.stress
@pytest.mark.each_commit
def test_of_two_runs_that_take_over_together_the_first_one_writes_only_its_name():
    scene = Scene("new alias")
    Worker(scene).apply(switch=False)
    first = Worker(scene, on_poll=lambda: Worker(scene).apply())

    assert not first.apply()

    writes = [each.method for each in first.network.requests if each.method != "GET" and "graphql" not in each.target]
    assert (writes, scene.objects(), scene.is_tidy()) == (["PATCH"], CONVERTED, True)
