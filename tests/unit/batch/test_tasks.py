"""`AsyncClient.batch`: tasks that share a batch, are cancelled, or run in several event loops."""

import asyncio
import gc
import itertools
import random
from concurrent.futures import ThreadPoolExecutor
from contextlib import aclosing, asynccontextmanager, suppress
from dataclasses import replace

import pytest

import weaviate
from tests.unit.batch.fault_server import AsyncServer, async_batch_on
from weaviate.exceptions import BatchError, UnexpectedStatusCodeException, WeaviateBaseError
from weaviate.util import generate_uuid5

ID = "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"
FAULTS = ("500 stored", "500", "reset stored", "reset", "timeout stored", "timeout", "refused", "short", "422")


@pytest.fixture(scope="module", autouse=True)
def _collect_abandoned_tasks():
    """asyncio logs a pending task when it is collected, which must not happen in a later test of the log."""
    yield
    gc.collect()


@asynccontextmanager
async def timeout_after_turns():
    """A timeout that counts turns of the event loop, so that neither a busy machine nor a coarse clock ends it early."""

    def count(turns):
        if turns:
            asyncio.get_running_loop().call_soon(count, turns - 1)
        else:
            timeout.reschedule(0)

    async with asyncio.timeout(None) as timeout:
        count(200)
        yield


async def add(batch, count):
    return [await batch.add_data_object({"n": number}, "Article") for number in range(count)]


def test_requests_are_sent_while_others_are_added():
    server = AsyncServer(turns=lambda: 3)

    async def main():
        async with async_batch_on(server, batch_size=5, num_workers=3) as batch:
            await add(batch, 100)
        return batch

    batch = asyncio.run(main())

    assert server.most == 3
    assert batch.snapshot().stored == len(server.faults.objects) == 100


def test_a_task_that_only_adds_lets_others_run_again_and_again():
    batch = async_batch_on(AsyncServer(), batch_size=None, clock=itertools.count(step=0.001).__next__)

    async def main():
        adding, seen = asyncio.create_task(add(batch, 100)), set()
        while not adding.done():
            seen.add(batch.num_objects())
            await asyncio.sleep(0)
        batch.empty_objects()
        return seen

    assert 5 < len(asyncio.run(main())) < 100


def test_a_flush_without_time_counts_queued_and_unanswered_items():
    server = AsyncServer()

    async def main():
        server.may_answer = asyncio.Event()
        batch = async_batch_on(server, batch_size=3)
        await add(batch, 5)
        counts, left = batch.snapshot(), await batch.flush(timeout=0)
        server.may_answer.set()
        return counts.sent, counts.pending, left, await batch.flush()

    assert asyncio.run(main()) == (3, 2, 5, None)


def test_tasks_that_add_wait_for_a_slow_server():
    server = AsyncServer()

    async def main():
        server.may_answer = asyncio.Event()
        batch = async_batch_on(server, batch_size=5, num_workers=2)
        tasks = [asyncio.create_task(add(batch, 50)) for _ in range(4)]
        await asyncio.wait(tasks, timeout=0.02)
        waiting = batch.snapshot()
        server.may_answer.set()
        await asyncio.gather(*tasks)
        await batch.flush()
        return waiting, batch.snapshot()

    waiting, done = asyncio.run(main())

    assert waiting.pending + waiting.sent <= 2 * 5 + 2 * 5 + 4
    assert done.stored == 200


def test_adding_lets_other_tasks_run():
    async def main():
        batch = async_batch_on(AsyncServer(), batch_size=10**6)
        adding = asyncio.create_task(add(batch, 10**6))
        await asyncio.sleep(0)
        await asyncio.sleep(0)
        adding.cancel()
        await asyncio.wait([adding])
        batch.empty_objects()
        return adding.cancelled()

    assert asyncio.run(main())


def test_an_object_whose_call_was_cancelled_is_not_added():
    server = AsyncServer()

    async def main():
        server.may_answer = asyncio.Event()
        batch = async_batch_on(server, batch_size=1)
        ids = await add(batch, 2)
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(batch.add_data_object({}, "Article", ID), 0.01)
        server.may_answer.set()
        await batch.flush()
        return ids

    ids = asyncio.run(main())

    assert {uuid for _, _, uuid in server.faults.objects} == set(ids)


@pytest.mark.stress
def test_whenever_tasks_are_cancelled_every_item_is_stored_or_reported():
    """200 times, three tasks add to a batch on a faulty server. One of them, or the whole import, is cancelled."""
    for seed in range(200):
        asyncio.run(cancel_at_random(seed, random.Random(seed)))


async def cancel_at_random(seed, numbers):
    plan = numbers.choices(["", *FAULTS], [20] + [1] * len(FAULTS), k=30)
    server = AsyncServer(*plan, turns=lambda: numbers.randrange(4))
    batch = async_batch_on(server, batch_size=3, num_workers=numbers.randint(1, 3), use_messages=seed % 2 == 0)
    added, tasks = [], []

    async def work(name):
        for number in range(12):
            uuid = generate_uuid5((name, number))
            with suppress(WeaviateBaseError):
                await batch.add_data_object({"n": number}, "Article", uuid)
            added.append(uuid)
            if number % 5 == 4:
                with suppress(WeaviateBaseError):
                    await batch.add_reference(added[-1], "Article", "by", added[0], "Article")

    async def work_together():
        with suppress(WeaviateBaseError):
            async with batch, asyncio.TaskGroup() as group:
                tasks.extend(group.create_task(work(name)) for name in "abc")

    tasks.append(asyncio.create_task(work_together()))
    for _ in range(numbers.randrange(60)):
        await asyncio.sleep(0)
    numbers.choice(tasks).cancel()
    await asyncio.wait(tasks[:1])
    counts = batch.snapshot()
    await server.close()

    there = {uuid for _, _, uuid in server.faults.objects}
    named = {item.uuid: item.stored for item in batch.failed_objects}
    assert (counts, set(added)) == (replace(counts, pending=0, sent=0), there | named.keys()), seed
    assert not [uuid for uuid, stored in named.items() if stored is False and uuid in there], seed
    assert counts.stored + len(batch.failed_objects) + len(batch.failed_references) == counts.added, seed
    assert len(asyncio.all_tasks()) == 1, seed


def test_a_timeout_ends_the_block_at_once_with_an_account():
    server = AsyncServer()

    async def main():
        server.may_answer = asyncio.Event()
        batch = async_batch_on(server, batch_size=2)
        with pytest.raises(TimeoutError):
            async with timeout_after_turns(), batch:
                await add(batch, 100)
        server.may_answer.set()
        return batch

    batch = asyncio.run(main())

    event = "before the `with` block ended with CancelledError"
    assert [(item.stored, item.reason) for item in batch.failed_objects] == [
        *[(None, f"no response {event}")] * 2,
        *[(False, f"not sent {event}")] * 2,
    ]


def test_a_cancelled_block_sends_nothing_more():
    server = AsyncServer()

    async def main():
        batch = async_batch_on(server)
        with pytest.raises(TimeoutError):
            async with timeout_after_turns(), batch:
                await add(batch, 3)
                await asyncio.Event().wait()
        return batch

    batch = asyncio.run(main())

    assert (server.requests, [item.stored for item in batch.failed_objects]) == ([], [False] * 3)


def test_a_timeout_ends_an_import_with_its_result():
    server = AsyncServer()

    async def rows():
        for number in range(100):
            yield {"n": number}

    async def main():
        server.may_answer = asyncio.Event()
        async with timeout_after_turns():
            await async_batch_on(server, batch_size=2).import_objects(rows(), "Article")

    with pytest.raises(TimeoutError) as caught:
        asyncio.run(main())

    result = caught.value.__cause__.result
    assert (result.read, result.stored) == (4, 0)
    assert [item.stored for item in result.failed] == [None, None, False, False]


def test_requests_that_fail_are_reported_as_by_the_blocking_batch():
    async def main():
        batch = async_batch_on(AsyncServer("422", "", "422"), batch_size=2)
        lost = await add(batch, 2)
        while batch.snapshot().failed < 2:
            await asyncio.sleep(0)
        with pytest.raises(UnexpectedStatusCodeException, match="was not added"):
            await batch.add_data_object({}, "Article", ID)
        assert [item.uuid for item in batch.failed_objects] == [*lost, ID]
        await batch.add_data_object({}, "Article", ID)
        await add(batch, 1)
        await batch.flush()
        assert [item.uuid for item in batch.failed_objects] == lost
        with pytest.raises(BatchError, match="^2 item"):
            async with batch.configure(2, dynamic=False, raise_on_error=True):
                await add(batch, 2)

    asyncio.run(main())


@pytest.mark.parametrize("workers", [1, 3])
def test_a_callback_may_be_a_coroutine_that_uses_the_batch(workers):
    more, server = [1], AsyncServer()

    async def callback(results):
        if more:
            number = more.pop()
            await batch.add_reference(ID, "Article", "by", ID, "Article")
            await batch.add_data_object({"n": number}, "Article", ID)
            await batch.flush()
            raise ZeroDivisionError

    async def main():
        async with batch:
            await batch.add_data_object({"n": 0}, "Article", ID)

    batch = async_batch_on(server, batch_size=1, num_workers=workers, callback=callback)
    with pytest.raises(ZeroDivisionError):
        asyncio.run(main())

    assert batch.snapshot().stored == 3
    assert server.faults.objects["Article", None, ID]["properties"] == {"n": 1}


def test_sending_by_hand():
    async def main():
        batch = async_batch_on(AsyncServer("reset stored"), batch_size=None)
        ids = await add(batch, 3)
        with pytest.warns(DeprecationWarning, match="Dep002"):
            results = await batch.create_objects()
        return ids, results

    ids, results = asyncio.run(main())

    assert [item["id"] for item in results] == ids


# Event loops


def test_what_one_event_loop_leaves_is_sent_by_the_next():
    server = AsyncServer()
    batch = async_batch_on(server, batch_size=3)

    async def leave():
        server.may_answer = asyncio.Event()
        await add(batch, 3)
        await asyncio.sleep(0)

    asyncio.run(leave())
    loop = asyncio.new_event_loop()
    loop.run_until_complete(leave())
    loop.close()  # without waiting for its tasks
    server.may_answer = None
    asyncio.run(batch.flush())

    assert (batch.snapshot().stored, len(server.faults.objects)) == (6, 6)


@pytest.mark.stress
@pytest.mark.each_commit
def test_several_event_loops_share_a_batch():
    server = AsyncServer(turns=lambda: 2)
    batch = async_batch_on(server, batch_size=7, num_workers=2)

    async def work():
        ids = await add(batch, 200)
        await batch.flush()
        return ids

    with ThreadPoolExecutor(4) as threads:
        added = {uuid for ids in threads.map(asyncio.run, [work() for _ in range(8)]) for uuid in ids}

    assert {uuid for _, _, uuid in server.faults.objects} == added
    assert batch.snapshot().stored == 1600


async def ingest(client):
    async with client.batch as batch:
        for number in itertools.count():
            yield await batch.add_data_object({"n": number}, "Article")


def test_an_async_generator_that_is_closed_sends_its_queue(caplog):
    async def main():
        async with weaviate.AsyncClient(":memory:") as client:
            async with aclosing(ingest(client)) as progress:
                uuid = await anext(progress)
            return await client.data_object.exists(uuid, class_name="Article")

    assert asyncio.run(main())
    assert not caplog.text


def test_an_async_generator_that_a_canceled_task_closes_ends_at_once(caplog):
    async def main():
        async with weaviate.AsyncClient(":memory:") as client:
            with suppress(TimeoutError):
                async with timeout_after_turns(), aclosing(ingest(client)) as progress:
                    await anext(progress)
                    await asyncio.Event().wait()
            return await client.schema.exists("Article")

    assert not asyncio.run(main())
    assert "1 item(s) of the batch were not stored" in caplog.text


def test_an_async_generator_that_outlives_its_client_logs_the_loss(caplog):
    async def main():
        async with weaviate.AsyncClient(":memory:") as client:
            progress = ingest(client)
            await anext(progress)
        await progress.aclose()

    asyncio.run(main())

    assert "contextlib.aclosing" in caplog.text
