"""Overlapping `with` blocks of threads and tasks: each owns what was added in it."""

import asyncio
import contextvars
import gc
import threading
import time
import weakref
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager, suppress

import pytest

import weaviate
from tests.support.definitions import uid
from tests.support.stand_ins import connection_over
from tests.unit.batch.fault_server import AsyncServer, FaultServer, async_batch_on, batch_on
from weaviate.batch import Batch
from weaviate.exceptions import BatchError, UnexpectedStatusCodeException

ID = "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"


class WallClock:
    __call__, sleep = staticmethod(time.monotonic), staticmethod(time.sleep)


class Request:
    """A thread that does one step at a time."""

    def __init__(self):
        self.thread, self.blocks = ThreadPoolExecutor(1), ExitStack()

    def __call__(self, step, *arguments):
        return self.thread.submit(step, *arguments).result(20)

    def begin(self, batch, **settings):
        return self(lambda: self.blocks.enter_context(batch(**settings) if settings else batch))

    def end(self):
        self(self.blocks.close)


@pytest.fixture
def anna():
    request = Request()
    with request.thread:
        yield request


@pytest.fixture
def ben():
    request = Request()
    with request.thread:
        yield request


@pytest.fixture
def batch(server):
    return batch_on(server, callback=None)


def names(failed):
    return [item.object["by"] for item in failed]


@pytest.mark.parametrize("bad_begins", [True, False])
def test_a_block_raises_only_for_its_own_objects(batch, anna, ben, bad_begins):
    for request in (anna, ben) if bad_begins else (ben, anna):
        request.begin(batch, raise_on_error=True, batch_size=1, callback=None)
    ben(batch.add_data_object, {"by": "ben"}, "Article")
    anna(batch.add_data_object, {"by": "anna"}, "Nowhere")

    with pytest.raises(BatchError) as caught:
        anna.end()
    ben.end()

    assert [(item.object, item.index) for item in caught.value.failed] == [({"by": "anna"}, 0)]
    assert (names(anna(lambda: batch.failed_objects)), ben(lambda: batch.failed_objects)) == (["anna"], [])
    assert (anna(batch.snapshot).stored, ben(batch.snapshot).stored) == (0, 1)
    assert (names(batch.failed_objects), batch.snapshot().added) == (["anna"], 2)


def test_the_error_of_a_request_is_raised_in_its_block(server, batch, anna, ben):
    server.plan.append("422")
    anna.begin(batch, batch_size=1)
    ben.begin(batch)
    anna(batch.add_data_object, {}, "Article")

    ben(batch.add_data_object, {}, "Article")
    ben.end()

    with pytest.raises(UnexpectedStatusCodeException):
        anna.end()


@pytest.mark.parametrize("workers", [1, 2])
def test_callbacks_and_settings_stay_in_their_block(server, batch, anna, ben, workers):
    seen = []
    anna.begin(batch, callback=seen.extend, consistency_level="ALL", num_workers=workers)
    ben.begin(batch)
    anna(batch.add_data_object, {"by": "anna"}, "Article")
    ben(batch.add_data_object, {"by": "ben"}, "Article")
    ben.end()
    anna.end()
    anna.begin(batch)
    anna(batch.add_data_object, {"by": "the next request of this thread"}, "Article")
    anna.end()

    assert [result["properties"] for result in seen] == [{"by": "anna"}]
    assert ["ALL" in line for line in server.lines] == [False, True, False]


def test_configure_is_for_all_later_blocks_and_for_no_open_one(batch, anna, ben):
    anna.begin(batch, batch_size=7)

    batch.configure(batch_size=9)
    ben.begin(batch)

    assert (anna(lambda: batch.batch_size), ben(lambda: batch.batch_size), batch.batch_size) == (7, 9, 9)


def test_configure_of_a_thread_replaces_earlier_settings_of_the_main_program(batch, anna):
    batch.configure(batch_size=7)
    anna(batch.configure, 9)

    with batch:
        assert batch.batch_size == 9


def test_the_main_program_keeps_its_settings_beside_an_open_block(batch, anna):
    chosen = batch(batch_size=7)
    anna(batch.configure, 9)
    anna.begin(batch)

    with chosen:
        assert (batch.batch_size, anna(lambda: batch.batch_size)) == (7, 9)


def test_settings_stay_for_the_next_block_while_none_overlap(batch, anna, ben):
    anna.begin(batch, batch_size=7)
    anna.end()

    assert ben.begin(batch) is batch
    assert ben(lambda: batch.batch_size) == 7


def test_a_block_does_not_wait_for_the_request_of_another(server, batch, anna, ben):
    arrived, may_answer = threading.Event(), threading.Event()
    server.before_batch = lambda items: items[0]["properties"] and (arrived.set(), may_answer.wait(60))
    anna.begin(batch, batch_size=1)
    slow = anna.thread.submit(batch.add_data_object, {"slow": True}, "Article")
    assert arrived.wait(20)

    ben.begin(batch, num_workers=2)
    ben(batch.add_data_object, {}, "Article")
    ben.end()

    assert (len(server.objects), slow.done()) == (1, False)
    may_answer.set()
    anna.end()


@pytest.mark.parametrize("fault", ["items fail", "422"])
def test_a_late_response_does_not_reach_the_next_block(fault):
    seen, server, arrived, may_answer = [], FaultServer(fault), threading.Event(), threading.Event()
    server.before_batch = lambda items: (arrived.set(), may_answer.wait(20))
    batch = Batch(connection_over(server, timeout=0.01, clock=WallClock()))
    with pytest.raises(ZeroDivisionError), batch(batch_size=1, num_workers=2):
        batch.add_data_object({}, "Article")
        assert arrived.wait(20)
        raise ZeroDivisionError

    with batch(num_workers=2, callback=seen.extend):
        may_answer.set()
        batch.shutdown()

    assert seen == []


def test_helper_threads_add_to_the_block_that_they_are_given(batch, anna, ben):
    for name, block in {"anna": anna.begin(batch), "ben": ben.begin(batch)}.items():
        block.add_data_object({"by": name}, "Nowhere")

    for name, request in {"ben": ben, "anna": anna}.items():
        request.end()
        assert names(request(lambda: batch.failed_objects)) == [name]


def test_what_may_belong_to_any_block_is_sent_by_the_first_that_ends(server, batch, anna, ben, caplog):
    with batch:
        anna.begin(batch, raise_on_error=True)
        ben.begin(batch)
    batch.add_data_object({}, "Article")
    batch.add_data_object({"by": "a helper"}, "Nowhere")

    anna.end()

    assert (len(server.objects), names(batch.failed_objects)) == (1, ["a helper"])
    assert "1 item(s) of the batch failed" in caplog.text
    assert anna(lambda: batch.failed_objects) == []


def test_what_a_callback_adds_belongs_to_its_block(server, batch, anna, ben):
    more = [{"by": "ben"}]
    anna.begin(batch)
    ben.begin(batch, num_workers=2, callback=lambda _: more and batch.add_data_object(more.pop(), "Nowhere"))
    ben(batch.add_data_object, {}, "Article")
    ben(batch.flush)
    ben.end()

    assert (names(ben(lambda: batch.failed_objects)), anna(batch.snapshot).added) == (["ben"], 0)


def test_a_reference_follows_the_object_that_another_block_has_queued(server, batch, anna, ben):
    anna.begin(batch)
    ben.begin(batch, raise_on_error=True)
    anna(batch.add_data_object, {}, "Article", ID)

    ben(batch.add_reference, ID, "Article", "by", ID, "Article")
    ben.end()

    assert server.references.total() == 1


def test_of_two_objects_with_one_uuid_the_later_one_stays(server, batch, anna, ben):
    anna.begin(batch)
    ben.begin(batch)
    anna(batch.add_data_object, {"by": "anna"}, "Article", ID)
    ben(batch.add_data_object, {"by": "ben"}, "Article", ID)
    ben.end()
    anna.end()

    assert server.objects["Article", None, ID]["properties"] == {"by": "ben"}


@pytest.mark.parametrize("removed", [0, 4])
def test_the_later_object_stays_while_the_queue_of_the_earlier_one_changes(server, batch, anna, ben, removed):
    anna.begin(batch, batch_size=None, dynamic=False)
    ben.begin(batch)
    for uuid in ID, uid(1), uid(2), uid(3), uid(4):
        anna(batch.add_data_object, {"by": "anna"}, "Article", uuid)
    ben(batch.add_data_object, {"by": "ben"}, "Article", uid(5))
    for _ in range(removed):
        anna(batch.pop_object)
    anna(batch.add_data_object, {"by": "anna"}, "Article", uid(6))

    ben(batch.add_data_object, {"by": "ben"}, "Article", ID)
    ben.end()
    anna.end()

    assert server.objects["Article", None, ID]["properties"] == {"by": "ben"}


def test_a_block_waits_for_the_second_version_of_an_object_whose_first_one_is_gone(server, batch, anna, ben):
    other = "00000000-0000-0000-0000-000000000001"
    anna.begin(batch, batch_size=None, dynamic=False)
    anna(batch.add_data_object, {"by": "anna, first"}, "Article", ID)
    anna(batch.add_data_object, {"by": "anna, second"}, "Article", ID)
    ben.begin(batch)
    ben(batch.add_data_object, {"by": "ben"}, "Article", other)
    anna(batch.pop_object, 0)

    ben(batch.add_data_object, {"by": "ben"}, "Article", ID)
    ben.end()
    anna.end()

    assert server.objects["Article", None, ID]["properties"] == {"by": "ben"}


def test_a_block_may_end_in_another_context_as_dependencies_of_fastapi_do(batch, anna, ben):
    @contextmanager
    def dependency():
        with batch(raise_on_error=True, callback=None) as block:
            yield block

    requests = [dependency() for _ in range(3)]
    blocks = [anna(contextvars.Context().run, request.__enter__) for request in requests]
    for number, block in enumerate(blocks):
        ben(block.add_data_object, {"by": number}, "Nowhere")

    for number in (1, 0, 2):
        with pytest.raises(BatchError) as caught:
            ben(contextvars.Context().run, requests[number].__exit__, None, None, None)
        assert names(caught.value.failed) == [number]


def test_a_subclass_keeps_its_attributes_in_every_block(server, anna):
    class Counting(Batch):
        count = 0

        def add_data_object(self, *arguments):
            self.count += 1
            return super().add_data_object(*arguments)

    batch = Counting(connection_over(server))
    anna.begin(batch)
    with batch as block:
        block.add_data_object({}, "Article")

    assert (batch.count, len(server.objects)) == (1, 1)


def test_the_main_program_sees_the_failures_of_its_threads(batch, anna, ben):
    with batch:
        batch.add_data_object({"by": "main"}, "Nowhere")
    for name, request in {"anna": anna, "ben": ben}.items():
        request.begin(batch)
        request(batch.add_data_object, {"by": name}, "Nowhere")
    anna.end()
    ben.end()

    assert names(batch.failed_objects) == ["main", "anna", "ben"]


def test_a_function_in_a_worker_thread_sees_the_failures_of_all_its_blocks_and_none_of_its_last_call(batch, anna, ben):
    def store(*authors):
        for author in authors:
            with batch:
                batch.add_data_object({"by": author}, "Nowhere" if author else "Article")

    anna.begin(batch)
    ben(store, "an earlier request")
    ben(store, "first", None, "third")

    assert names(ben(lambda: batch.failed_objects)) == ["first", "third"]


@pytest.mark.parametrize("settings", [{"raise_on_error": True, "callback": None}, {"callback": lambda _: None}])
@pytest.mark.stress
def test_handled_failures_do_not_pile_up_while_a_block_is_open(batch, anna, settings):
    def serve(count):
        for _ in range(count):
            with suppress(BatchError), batch(**settings):
                batch.add_data_object({}, "Nowhere")

    with ThreadPoolExecutor(1) as pool:
        anna.begin(batch)
        pool.submit(serve, 400).result()

    assert (len(batch.failed_objects), batch.snapshot().failed, batch.number_errors) == (101, 400, 400)


def store(batch, name):
    with batch:
        batch.add_data_object({"by": name}, "Nowhere" if name else "Article")


@pytest.mark.stress
@pytest.mark.each_commit
def test_number_errors_counts_unread_failures_that_are_no_longer_listed(batch, anna, ben):
    batch.configure(callback=lambda _: None)
    anna.begin(batch)
    ben(store, batch, "ben")
    anna.end()
    for _ in range(299):
        ben(store, batch, "ben")

    assert (batch.number_errors, len(batch.failed_objects)) == (300, 101)
    store(batch, None)
    assert batch.number_errors == 0


def test_the_blocks_of_a_pool_count_in_the_block_of_the_main_program(batch):
    with batch, ThreadPoolExecutor(2) as pool:
        list(pool.map(store, [batch] * 3, ["anna", None, "ben"]))
        assert batch.number_errors == 2

    assert (sorted(names(batch.failed_objects)), batch.snapshot().stored) == (["anna", "ben"], 1)


def test_a_block_raises_for_the_blocks_of_threads_that_have_its_context(batch, anna, ben):
    anna.begin(batch, raise_on_error=True, callback=None)

    unread = ben.thread.submit(anna(contextvars.copy_context).run, store, batch, "ben")

    assert isinstance(unread.exception(20), BatchError)
    with pytest.raises(BatchError) as caught:
        anna.end()
    assert names(caught.value.failed) == ["ben"]


def test_a_block_that_began_earlier_does_not_count_in_that_of_the_main_program(batch, anna):
    anna.begin(batch)
    anna(batch.add_data_object, {"by": "anna"}, "Nowhere")

    with batch:
        anna.end()

    assert batch.failed_objects == []


def test_an_object_follows_the_one_of_another_block_that_it_refers_to(server, batch, anna, ben):
    anna.begin(batch)
    ben.begin(batch)
    anna(batch.add_data_object, {}, "Article", ID)

    last = ben(batch.add_data_object, {"cites": [{"beacon": f"weaviate://localhost/Article/{ID}"}]}, "Article")
    ben.end()

    assert server.sent == [[ID], [last]]


def test_a_thread_does_not_keep_a_batch_alive(server):
    with batch_on(server) as batch:
        batch.add_data_object({}, "Article")
    reference = weakref.ref(batch)

    del batch
    gc.collect()

    assert reference() is None


@pytest.mark.parametrize("use_messages", [False, True])
def test_an_object_without_a_uuid_is_known_again_by_its_content(use_messages):
    batch = batch_on(FaultServer("422"), batch_size=1, dynamic=False, use_messages=use_messages)
    with pytest.raises(UnexpectedStatusCodeException), batch:
        batch.add_data_object({"by": "lost"}, "Article")
        batch.add_data_object({"by": "again"}, "Article", vector=[0.1])

    with batch(callback=lambda _: None):
        batch.add_data_object({"by": "again"}, "Article", vector=[0.2])
        assert batch.number_errors == 2
        batch.add_data_object({"by": "again"}, "Article", vector=[0.1])

    assert (names(batch.failed_objects), batch.number_errors) == (["lost"], 1)


# Tasks


def test_tasks_get_their_own_failures_and_those_of_the_tasks_that_they_start():
    batch = async_batch_on(AsyncServer(turns=lambda: 2), raise_on_error=True)

    async def request(number):
        with suppress(BatchError):
            async with batch:
                await asyncio.create_task(
                    batch.add_data_object({"by": number}, "Article" if number % 10 else "Nowhere")
                )
        await asyncio.sleep(0)
        return names(batch.failed_objects)

    async def main():
        with pytest.raises(BatchError) as caught:
            async with batch:
                seen = await asyncio.gather(*map(request, range(100)))
        return seen, sorted(names(caught.value.failed))

    assert asyncio.run(main()) == ([[] if number % 10 else [number] for number in range(100)], [*range(0, 100, 10)])


def test_a_request_does_not_see_what_the_one_before_it_has_not_read():
    batch = async_batch_on(AsyncServer())

    async def request(class_name):
        async with batch:
            await batch.add_data_object({}, class_name)
        return class_name == "Article" and batch.failed_objects

    asyncio.run(request("Nowhere"))

    assert (asyncio.run(request("Article")), batch.number_errors) == ([], 1)


def test_tasks_inherit_the_settings_of_the_task_that_starts_them():
    batch = async_batch_on(AsyncServer())

    async def work():
        async with batch:
            await asyncio.sleep(0)
            return batch.batch_size

    async def main():
        async with batch(batch_size=7):
            inside = await asyncio.gather(work(), work())
        return inside + await asyncio.gather(work(), work())

    assert asyncio.run(main()) == [7] * 4


def test_a_cancelled_block_gives_up_only_its_own_items():
    server = AsyncServer()
    batch = async_batch_on(server)

    async def request(name, added, go_on):
        async with batch:
            await batch.add_data_object({"by": name}, "Article")
            await added.wait()
            await go_on.wait()

    async def main():
        added, go_on = asyncio.Barrier(3), asyncio.Event()
        anna, ben = (asyncio.create_task(request(name, added, go_on)) for name in ("anna", "ben"))
        await added.wait()
        anna.cancel()
        await asyncio.wait([anna])
        go_on.set()
        await ben

    asyncio.run(main())

    assert names(batch.failed_objects) == ["anna"]
    assert [item["properties"] for item in server.faults.objects.values()] == [{"by": "ben"}]


def test_a_later_request_of_a_worker_thread_does_not_see_the_failures_of_an_earlier_one():
    both_are_open = threading.Barrier(2)

    def request(value):
        with client.batch(callback=None) as batch:
            batch.add_data_object({"n": value}, "Article")
            both_are_open.wait(60)
        return list(batch.failed_objects) if value == 1 else None

    with weaviate.Client(":memory:") as client, ThreadPoolExecutor(2) as workers:
        client.data_object.create({"n": 1}, "Article")
        list(workers.map(request, ["no number"] * 2))

        assert list(workers.map(request, [1, 1])) == [[], []]
        assert len(client.batch.failed_objects) == 2
