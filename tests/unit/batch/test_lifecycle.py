"""Batches in programs that are interrupted, fork, or end."""

import gc
import json
import signal
import subprocess
import sys

import pytest

from tests.support.loopback import Loopback, respond, silence
from tests.support.paths import ROOT
from tests.support.stand_ins import forks, press_ctrl_c, sends_signals
from tests.support.tools import environment
from tests.unit.batch.fault_server import FaultServer, batch_on

START = """
import os, signal, sys, time
import weaviate
signal.signal(signal.SIGINT, signal.default_int_handler)  # shells let background jobs ignore it
client = weaviate.Client(sys.argv[1], startup_period=None)
def add(count):
    for number in range(count):
        client.batch.add_data_object({"n": number}, "Article")
"""


def stored(exchange):
    items = json.loads(exchange.body)["objects"]
    return respond(json.dumps([{"result": {"status": "SUCCESS"}}] * len(items)).encode())(exchange)


def server_of(*behaviours):
    """A server that answers batches in turn as these functions do, the last one for all that follow."""
    rest = list(behaviours)

    def behave(exchange):
        if "openid" in exchange.line or "/grpc-web/" in exchange.line:
            return respond(status=404)(exchange)
        if "/batch/" not in exchange.line:
            return respond(b'{"version":"1.39.0"}')(exchange)
        return (rest.pop(0) if len(rest) > 1 else rest[0])(exchange)

    return Loopback(behave)


def python(program, server):
    return subprocess.Popen(
        [sys.executable, "-c", START + program, server.url],
        env=environment({"PYTHONUNBUFFERED": "1"}),
        cwd=ROOT,
        text=True,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
    )


def batches(server):
    return [exchange for exchange in server.exchanges if "/batch/" in exchange.line]


@pytest.mark.tools
@pytest.mark.parametrize(("workers", "dynamic"), [(1, True), (4, False)])
@sends_signals
def test_ctrl_c_while_the_server_stalls_returns_soon_and_reports_the_rest(workers, dynamic):
    program = f"""
try:
    with client.batch(batch_size=5, dynamic={dynamic}, num_workers={workers}):
        add(8)
        client.batch.flush()
except KeyboardInterrupt:
    counts = client.batch.snapshot()
    print(counts.added, len(client.batch.failed_objects), counts.pending, counts.sent)
"""
    with server_of(silence) as server:
        process = python(program, server)
        while not batches(server):
            assert process.poll() is None
        process.send_signal(signal.SIGINT)
        output, errors = process.communicate(timeout=50)  # the client's own timeout is 60 s

    assert process.returncode == 0, errors
    added, failed, pending, sent = map(int, output.split())
    assert added == failed >= 5
    assert pending == sent == 0


ASYNCIO = """
import asyncio
async def main():
    async with weaviate.AsyncClient(sys.argv[1], startup_period=None) as client:
        BLOCK
try:
    asyncio.run(main())
except KeyboardInterrupt:
    print("interrupted")
"""


@pytest.mark.tools
@sends_signals
def test_ctrl_c_ends_an_asyncio_batch_with_an_account():
    program = """
        try:
            async with client.batch(batch_size=5, dynamic=False) as batch:
                for number in range(100):
                    await batch.add_data_object({"n": number}, "Article")
        finally:
            print(batch.snapshot().unknown, batch.snapshot().failed, len(batch.failed_objects))
"""
    with server_of(silence) as server:
        process = python(ASYNCIO.replace("BLOCK", program), server)
        while not batches(server):
            assert process.poll() is None
        press_ctrl_c(process)
        output, errors = process.communicate(timeout=50)  # the client's own timeout is 60 s

    assert output == "5 5 10\ninterrupted\n"
    assert errors == (
        "Vector searches may miss objects of Article: call schema.repair_index('Article'). A batch was cut off\n"
    )


@pytest.mark.tools
def test_items_that_an_asyncio_program_did_not_flush_are_logged():
    with server_of(stored) as server:
        process = python(ASYNCIO.replace("BLOCK", 'await client.batch.add_data_object({}, "Article")'), server)
        _, errors = process.communicate(timeout=50)

    assert "1 item(s) of a batch were not stored before the" in errors


@pytest.mark.tools
@pytest.mark.parametrize("workers", [1, 3])
@pytest.mark.each_commit
def test_queued_items_are_sent_when_the_program_ends(workers):
    with server_of(stored) as server:
        process = python(f"client.batch.configure(20, dynamic=False, num_workers={workers})\nadd(30)", server)
        _, errors = process.communicate(timeout=50)

    assert (process.returncode, errors) == (0, "")
    assert sorted(exchange.body.count(b'"id"') for exchange in batches(server)) == [10, 20]


@pytest.mark.tools
@pytest.mark.parametrize(
    ("program", "when"),
    [
        ("from weaviate.batch._engine import engine; engine.EXIT_SECONDS = 0.2\nadd(30)", "before the program ended"),
        ("client.batch.configure(None, dynamic=False)\nadd(30)", "before the program ended"),
        ("add(30)\ndel client", "before the batch was dropped"),
    ],
)
def test_items_that_are_lost_at_the_end_are_logged(program, when):
    with server_of(silence) as server:
        process = python(program, server)
        _, errors = process.communicate(timeout=50)

    assert f"30 item(s) of a batch were not stored {when}" in errors


@pytest.mark.tools
def test_a_callback_that_never_returns_does_not_keep_the_program_alive():
    program = """
import threading
from weaviate.batch._engine import engine
engine.EXIT_SECONDS = 0.5
called = threading.Event()
def callback(results):
    called.set()
    threading.Event().wait()
client.batch.configure(2, dynamic=False, num_workers=2, callback=callback)
add(5)
called.wait()
"""
    with server_of(stored) as server:
        process = python(program, server)
        _, errors = process.communicate(timeout=50)

    assert process.returncode == 0
    assert "1 item(s) of a batch were not stored before the program ended" in errors


@pytest.mark.tools
def test_items_that_the_server_rejects_at_the_end_are_logged():
    with server_of(respond(b"{}", 422)) as server:
        process = python("add(3)", server)
        _, errors = process.communicate(timeout=50)

    assert "3 item(s) of a batch were not stored before the program ended" in errors


@pytest.mark.tools
def test_items_that_are_sent_at_the_end_have_the_key_of_the_user_who_added_them():
    program = """
from contextvars import ContextVar
user = ContextVar("user", default="service")
client = client.with_options(headers={"X-User": user.get})
for name in ("ann", "ben"):
    token = user.set(name)
    add(2)
    user.reset(token)
"""
    with server_of(stored) as server:
        process = python(program, server)
        _, errors = process.communicate(timeout=50)

    assert errors == ""
    assert [dict(exchange.headers)["x-user"] for exchange in batches(server)] == ["ann", "ben"]


@pytest.mark.tools
def test_programs_with_idle_worker_threads_end():
    program = """
clients = [weaviate.Client(":memory:") for _ in range(10)]
for client in clients:
    with client.batch(num_workers=4):
        pass
"""
    with server_of(stored) as server:
        processes = [python(program, server) for _ in range(4)]
        try:
            codes = [process.wait(300) for process in processes]
        finally:
            for process in processes:
                process.kill()
                process.communicate()

    assert codes == [0] * 4


def test_a_batch_can_be_collected_while_its_queue_is_locked(caplog):
    """A garbage collection runs in any thread at any time, also in a worker thread that takes items."""
    batch = batch_on(FaultServer())
    batch.add_data_object({}, "Article")
    queue = batch._engine.queue

    with queue.changed:
        del batch
        gc.collect()

    assert "1 item(s) of a batch were not stored before the batch was dropped" in caplog.text


@pytest.mark.tools
@pytest.mark.parametrize("workers", [1, 3])
@forks
def test_a_forked_child_has_an_empty_batch_that_works(workers):
    program = f"""
import warnings
warnings.simplefilter("ignore", DeprecationWarning)
client.batch.configure(batch_size=10, dynamic=False, num_workers={workers})
add(25)
while client.batch.snapshot().stored < 20:
    time.sleep(0.001)
child = os.fork()
if child == 0:
    assert client.batch.shape == (0, 0)
    assert client.batch.snapshot().added == 0
    add(13)
    assert client.batch.flush() is None
    print("child", client.batch.snapshot().stored, flush=True)
    os._exit(0)
_, status = os.waitpid(child, 0)
assert status == 0
assert client.batch.flush() is None
print("parent", client.batch.snapshot().stored, flush=True)
client.batch.shutdown()
"""
    with server_of(stored) as server:
        process = python(program, server)
        output, errors = process.communicate(timeout=50)

    assert process.returncode == 0, errors
    assert output.split("\n")[:2] == ["child 13", "parent 25"]
    sent = [exchange.body.count(b'"id"') for exchange in batches(server)]
    assert sum(sent) == 25 + 13


WORKERS = """
import multiprocessing, threading, warnings
from concurrent.futures import ProcessPoolExecutor, ThreadPoolExecutor
warnings.simplefilter("ignore", DeprecationWarning)
fork = multiprocessing.get_context("fork")
client.batch.configure(100, dynamic=False)
def run(target):
    worker = fork.Process(target=target, args=[130])
    worker.start()
    worker.join()
    assert worker.exitcode == 0
def add_after_the_return(count):
    global threads
    add(1)
    threads = ThreadPoolExecutor(1)
    threads.submit(lambda: (time.sleep(0.2), add(count - 1)))
def add_and_flush(count):
    add(count)
    assert signal.getsignal(signal.SIGTERM) is signal.SIG_DFL and signal.set_wakeup_fd(-1) == -1
    client.batch.flush()
"""


def run_workers(program):
    """Return the number of objects that the server got from a program with workers, and the program's stderr."""
    with server_of(stored) as server:
        process = python(WORKERS + program, server)
        _, errors = process.communicate(timeout=100)

    assert process.returncode == 0, errors
    return sum(exchange.body.count(b'"id"') for exchange in batches(server)), errors


@pytest.mark.tools
@pytest.mark.parametrize(
    "program",
    [
        "run(add)",
        "client.batch.configure(100, dynamic=False, num_workers=3)\nrun(add)",
        "with client.batch:\n    run(add)",
        "run(add_after_the_return)",
        "with ProcessPoolExecutor(1, fork) as pool:\n    pool.submit(add, 130).result()",
        "pool = fork.Pool(1)\npool.apply(add, [130])\npool.close()\npool.join()",
        "with fork.Pool(1) as pool:\n    pool.apply(add_and_flush, [130])",
    ],
)
@forks
def test_a_forked_worker_sends_its_last_items(program):
    assert run_workers(program) == (130, "")


@pytest.mark.tools
@forks
def test_a_forked_worker_reports_the_items_that_it_does_not_send():
    sent, errors = run_workers("client.batch.configure(None)\nrun(add)")

    assert sent == 0
    assert errors.count("130 item(s) of a batch were not stored before the program ended") == 1
