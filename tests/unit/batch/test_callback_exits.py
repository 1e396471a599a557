"""Whatever a callback raises reaches the caller, also if it is no `Exception`."""

import asyncio
import sys
import threading
import traceback

import pytest

import weaviate
from weaviate.exceptions import WeaviateBaseError, WriteRefusedError

ROWS = [{"number": number} for number in range(12)]


def raising(error):
    def callback(_):
        raise error("an object was rejected")

    return callback


def count(client):
    return len(client.data_object.get(class_name="Article", limit=100)["objects"])


def in_a_block(batch):
    with batch:
        for row in ROWS:
            batch.add_data_object(row, "Article")


def by_an_import(batch):
    batch.import_objects(ROWS, "Article")


@pytest.mark.parametrize("write", [in_a_block, by_an_import])
@pytest.mark.parametrize("workers", [1, 2])
@pytest.mark.parametrize("error", [SystemExit, pytest.fail.Exception])
def test_the_caller_gets_the_exception_of_any_worker(client, error, workers, write):
    client.batch.configure(batch_size=2, dynamic=False, num_workers=workers, callback=raising(error))

    with pytest.raises(error, match="an object was rejected"):
        write(client.batch)


@pytest.mark.parametrize("write", [in_a_block, by_an_import])
@pytest.mark.parametrize("error", [WriteRefusedError, WeaviateBaseError])
def test_our_exception_in_a_callback_is_not_taken_for_a_failed_request(client, error, write):
    client.batch.configure(batch_size=2, dynamic=False, raise_on_error=True, callback=raising(error))

    with pytest.raises(error, match="an object was rejected"):
        write(client.batch)


def test_workers_outlive_more_exits_than_there_are_workers(client):
    client.batch.configure(batch_size=10, dynamic=False, num_workers=2, callback=raising(SystemExit))

    for row in ROWS:
        client.batch.add_data_object(row, "Article")
        with pytest.raises(SystemExit):
            client.batch.flush()

    assert count(client) == len(ROWS)


def test_ctrl_c_in_a_callback_is_not_kept_for_a_later_call(client):
    client.batch.configure(batch_size=1, dynamic=False, callback=raising(KeyboardInterrupt))

    with pytest.raises(KeyboardInterrupt):
        client.batch.add_data_object(ROWS[0], "Article")
    client.batch.flush()

    assert count(client) == 1


def test_ctrl_c_in_the_wait_for_a_new_worker_does_not_freeze_the_batch(client):
    def press_ctrl_c(frame, event, _):
        """Raise after the first C function of that wait, which may have taken a lock."""
        callers = {each.f_code.co_name for each, _ in traceback.walk_stack(frame)}
        is_waiting = "_start_threads" in callers and "start" not in callers
        if event == "c_return" and is_waiting and set(threading.enumerate()) - earlier_threads:
            raise KeyboardInterrupt

    client.batch.configure(batch_size=1, dynamic=False, num_workers=2)
    earlier_threads = set(threading.enumerate())
    sys.setprofile(press_ctrl_c)
    try:
        with pytest.raises(KeyboardInterrupt):
            client.batch.add_data_object(ROWS[0], "Article")
    finally:
        sys.setprofile(None)
    client.batch.flush()

    assert count(client) == 1


async def in_an_async_block(batch):
    async with batch:
        await batch.add_data_object(ROWS[0], "Article")


async def by_an_async_import(batch):
    await batch.import_objects(ROWS[:1], "Article")


async def by_create_objects(batch):
    await batch.add_data_object(ROWS[0], "Article")
    await batch.create_objects()


@pytest.mark.filterwarnings("ignore:Dep002")
@pytest.mark.parametrize("write", [in_an_async_block, by_an_async_import, by_create_objects])
def test_a_failed_test_in_a_callback_of_the_asyncio_batch_fails_once(write):
    async def main():
        async with weaviate.AsyncClient(":memory:") as client:
            client.batch.configure(callback=raising(pytest.fail.Exception))
            with pytest.raises(pytest.fail.Exception, match="an object was rejected"):
                await write(client.batch)
            await client.batch.flush()
            return await client.data_object.get(class_name="Article")

    assert len(asyncio.run(main())["objects"]) == 1


def test_an_exit_in_a_callback_of_the_asyncio_batch_lets_the_program_clean_up():
    steps = []

    async def main():
        async with weaviate.AsyncClient(":memory:") as client:
            client.batch.configure(callback=raising(SystemExit))
            try:
                await in_an_async_block(client.batch)
            finally:
                await asyncio.sleep(0.001)
                steps.append("cleaned up")

    with pytest.raises(SystemExit, match="an object was rejected"):
        asyncio.run(main())

    assert steps == ["cleaned up"]
