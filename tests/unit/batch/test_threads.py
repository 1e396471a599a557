"""Many threads use one batch: no item is lost or sent twice, and every failure is reported."""

import re
import sys
import threading
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

import pytest

import weaviate
from tests.support.stand_ins import connection_over
from tests.unit.batch.fault_server import FaultServer, batch_on
from weaviate.batch import Batch
from weaviate.connect import Response
from weaviate.exceptions import BatchError, UnexpectedStatusCodeException
from weaviate.util import generate_uuid5

UUID = re.compile(rb'"id":"([^"]+)"')
RESULT = b'{"result":{"status":"SUCCESS"}}'


class Sink:
    """A server that stores everything, and counts how many requests it has at the same time."""

    def __init__(self):
        self.uuids, self.current, self.most = Counter(), 0, 0
        self.lock = threading.Lock()
        self.before = lambda: None

    def send(self, request, deadline):
        with self.lock:
            self.current += 1
            self.most = max(self.most, self.current)
        try:
            self.before()
            found = UUID.findall(request.content)
            with self.lock:
                self.uuids.update(found)
            return Response(200, {}, b"[" + b",".join([RESULT] * len(found)) + b"]")
        finally:
            with self.lock:
                self.current -= 1


@pytest.fixture
def switch_threads_often():
    before = sys.getswitchinterval()
    sys.setswitchinterval(1e-5)
    yield
    sys.setswitchinterval(before)


@pytest.mark.stress
@pytest.mark.usefixtures("switch_threads_often")
@pytest.mark.parametrize("workers", [1, 4])
def test_sixteen_threads_add_five_thousand_objects_each(workers):
    sink = Sink()
    batch = Batch(connection_over(sink)).configure(100, dynamic=False, num_workers=workers)

    def add(thread):
        return [batch.add_data_object({"n": number}, "Article") for number in range(5000)]

    with batch, ThreadPoolExecutor(16) as pool:
        added = Counter(uuid.encode() for uuids in pool.map(add, range(16)) for uuid in uuids)

    assert len(added) == 80_000
    assert sink.uuids == added
    assert sink.most <= workers
    counts = batch.snapshot()
    assert (counts.added, counts.stored, counts.pending, counts.sent) == (80_000, 80_000, 0, 0)


def test_four_workers_send_four_requests_at_once():
    sink = Sink()
    together = threading.Barrier(4)
    sink.before = lambda: together.wait(20)
    batch = Batch(connection_over(sink))

    with batch.configure(10, dynamic=False, num_workers=4):
        for number in range(80):
            batch.add_data_object({"n": number}, "Article")

    assert sink.most == 4
    assert batch.snapshot().stored == 80


@pytest.mark.parametrize("kind", ["reference", "object with the same uuid"])
def test_items_wait_for_objects_that_another_thread_sends(server, kind):
    first, second, may_answer = threading.Event(), threading.Event(), threading.Event()

    def wait(items):
        if first.is_set():
            second.set()
        first.set()
        assert may_answer.wait(20)

    server.before_batch = wait
    batch = batch_on(server, batch_size=1, dynamic=False, num_workers=2)
    id = batch.add_data_object({"n": 1}, "Article")
    assert first.wait(20)
    if kind == "reference":
        batch.add_reference(id, "Article", "by", id, "Article")
    else:
        batch.add_data_object({"n": 2}, "Article", id)

    assert not second.wait(0.1)
    may_answer.set()
    assert second.wait(20)
    batch.flush()
    batch.shutdown()


@pytest.mark.parametrize("workers", [1, 3])
def test_failures_of_two_blocks_at_once_are_all_reported(workers):
    sink = Sink()
    batch = Batch(connection_over(sink)).configure(7, dynamic=False, num_workers=workers, raise_on_error=True)
    refused = iter([True, False, True] + [False] * 1000)

    def send(request, deadline, store=sink.send):
        return Response(422) if next(refused) else store(request, deadline)

    sink.send = send
    told = Counter()
    together = threading.Barrier(2)

    def work(thread):
        try:
            with batch:
                together.wait(20)
                return [batch.add_data_object({}, "Article", generate_uuid5((thread, number))) for number in range(50)]
        except BatchError as error:
            told.update(item.uuid for item in error.failed)
            return [generate_uuid5((thread, number)) for number in range(50)]

    with ThreadPoolExecutor(2) as pool:
        added = {uuid for uuids in pool.map(work, range(2)) for uuid in uuids}

    named = {item.uuid for item in batch.failed_objects}
    assert named == set(told)
    assert len(named) == 14
    assert added == named | {uuid.decode() for uuid in sink.uuids}


def test_adding_again_after_an_error_stores_nothing_twice():
    sink = Sink()
    fail = [True]
    store = sink.send
    sink.send = lambda request, deadline: Response(422) if fail and fail.pop() else store(request, deadline)
    batch = Batch(connection_over(sink)).configure(2, dynamic=False)  # with workers, `flush` may raise the error

    errors = []
    for number in range(20):
        try:
            batch.add_data_object({"n": number}, "Article")
        except UnexpectedStatusCodeException as error:
            errors.append(str(error))
            batch.add_data_object({"n": number}, "Article")
    with pytest.raises(BatchError, match=r"^2 item"):
        batch.flush()

    assert len(errors) == 1
    assert "The item of this call was not added" in errors[0]
    counts = batch.snapshot()
    assert (counts.added, counts.stored) == (20, 18)
    assert [item.attempts for item in batch.failed_objects] == [1, 1]
    batch.shutdown()


def test_a_worker_survives_unexpected_errors():
    sink = Sink()
    store, broken = sink.send, [ZeroDivisionError("a bug")]

    def send(request, deadline):
        if broken:
            raise broken.pop()
        return store(request, deadline)

    sink.send = send
    batch = Batch(connection_over(sink)).configure(2, dynamic=False, num_workers=2)
    with suppress(ZeroDivisionError):
        for number in range(2):
            batch.add_data_object({"n": number}, "Article")
        batch.flush()

    assert [item.reason for item in batch.failed_objects] == ["ZeroDivisionError('a bug')"] * 2
    batch.add_data_object({}, "Article")
    batch.flush()
    assert batch.snapshot().stored == 1
    batch.shutdown()


@pytest.mark.parametrize("is_copy", [False, True], ids=["client", "with_options"])
def test_the_idle_threads_end_with_their_client(is_copy, monkeypatch):
    monkeypatch.setattr("weaviate.batch._engine.thread_engine.IDLE_SECONDS", 600)
    original = weaviate.Client(":memory:")
    client = original.with_options(timeout=30) if is_copy else original
    before = set(threading.enumerate())
    client.batch.configure(2, dynamic=False, num_workers=2).add_data_object({}, "Article")
    client.batch.flush()
    workers = [thread for thread in set(threading.enumerate()) - before if thread.name == "weaviate-batch"]

    client.close()

    for thread in workers:
        thread.join(60)
    assert [thread.is_alive() for thread in workers] == [False, False]


@pytest.mark.filterwarnings("error")
def test_a_closed_copy_of_a_client_still_sends_its_items_without_a_warning():
    with weaviate.Client(":memory:") as original:
        client = original.with_options(timeout=30)
        client.batch.configure(2, dynamic=False, num_workers=2)

        for _ in range(3):
            client.batch.add_data_object({}, "Article")
            client.close()
        client.batch.flush()
        client.close()

        assert len(original.data_object.get(class_name="Article")["objects"]) == 3


def test_the_threads_end_with_the_block():
    batch = Batch(connection_over(Sink()))

    with batch.configure(1, dynamic=False, num_workers=3):
        for _ in range(20):
            batch.add_data_object({}, "Article")
        assert [thread for thread in threading.enumerate() if thread.name.startswith("weaviate-batch")]

    for thread in threading.enumerate():
        if thread.name.startswith("weaviate-batch"):
            thread.join(60)
    assert not [thread for thread in threading.enumerate() if thread.name.startswith("weaviate-batch")]


@pytest.mark.parametrize("workers", [1, 4])
def test_a_callback_may_add_and_flush(workers):
    sink = Sink()
    left = list(range(30))

    def callback(results):
        if left:
            batch.add_data_object({"n": left.pop()}, "Article")
            batch.flush()

    batch = Batch(connection_over(sink)).configure(2, dynamic=False, num_workers=workers, callback=callback)
    with batch:
        for number in range(20):
            batch.add_data_object({"n": number}, "Article")

    assert batch.snapshot().stored == 50 - len(left)
    assert left == []


@pytest.mark.parametrize("workers", [1, 3])
def test_a_callback_may_send_what_depends_on_the_objects_of_its_request(workers):
    id, more = "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11", [1]

    def callback(results):
        if more:
            number = more.pop()
            batch.add_reference(id, "Article", "by", id, "Article")
            batch.add_data_object({"n": number}, "Article", id)
            batch.flush()

    server = FaultServer()
    batch = batch_on(server, batch_size=1, dynamic=False, num_workers=workers, callback=callback)
    batch.add_data_object({}, "Article", id)
    batch.flush()

    assert batch.snapshot().stored == 3
    assert server.objects["Article", None, id]["properties"] == {"n": 1}
    batch.shutdown()


def test_threads_that_add_wait_for_a_slow_server():
    sink = Sink()
    may_answer = threading.Event()
    sink.before = lambda: may_answer.wait(20)
    batch = Batch(connection_over(sink)).configure(5, dynamic=False, num_workers=2)

    with ThreadPoolExecutor(4) as pool:
        futures = [pool.submit(lambda: [batch.add_data_object({}, "Article") for _ in range(50)]) for _ in range(4)]
        for future in futures:
            with suppress(TimeoutError):
                future.result(0.05)
        counts = batch.snapshot()
        may_answer.set()
        for future in futures:
            future.result(20)
    batch.flush()
    batch.shutdown()

    assert counts.pending + counts.sent <= 2 * 5 + 2 * 5 + 4
    assert batch.snapshot().stored == 200
