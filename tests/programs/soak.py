"""Threads and tasks share small pools, through real signals, cancellations and dropped connections.

    python -m tests.programs.soak 5000

The number says how many calls of the main thread a signal interrupts. Each call asks for a name of its own, which the
server returns. The program fails if a call gets another's response, times out or hangs, if a pool loses a connection
slot, or if threads, open files or Python objects grow. It needs no Weaviate, and runs on Linux and macOS.
"""

import argparse
import asyncio
import faulthandler
import gc
import itertools
import multiprocessing
import os
import random
import signal
import sys
import threading
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress

import weaviate
from tests.support.web_servers import QuietHandler, WebServer, running
from weaviate.exceptions import WeaviateConnectionError, WeaviateTimeoutError

POOL_SIZE = 3
THREADS = TASKS = 4
ROUNDS = 10
TIMEOUT = 30
ALLOWED_GROWTH = {"threads": 0, "open files": POOL_SIZE, "objects": 2000}


class Handler(QuietHandler):
    """Returns a class of any name. Drops some connections before or within the response."""

    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    full_pool = threading.Barrier(POOL_SIZE)

    def handle(self):
        with suppress(OSError):  # the client was interrupted
            super().handle()

    def do_GET(self):
        name = self.path.rpartition("/")[2]
        if name == "Together":
            self.full_pool.wait()
        if name.startswith("Call") and random.random() < 0.03:
            self.wfile.write(random.choice([b"", b"HTTP/1.1 200 OK\r\ncontent-length: 99\r\n\r\n{"]))
            self.close_connection = True
            return
        time.sleep(random.uniform(0, 0.004))
        self.answer_json(200, {"class": name, "version": "1.39.0"})


def serve(server):
    """Serve until the parent has ended. After a hang, the parent exits without any cleanup."""
    with running(server):
        multiprocessing.parent_process().join()


@contextmanager
def server_process():
    """Serve from another process, whose threads and sockets don't count as the client's."""
    with WebServer(Handler) as server:
        process = multiprocessing.get_context("fork").Process(target=serve, args=[server], daemon=True)
        process.start()
        try:
            yield server.url
        finally:
            process.kill()


class TimeLimitError(Exception):
    """What a task queue raises from its signal handler."""


class Soak:
    """Two clients, and the callers that share them. Each caller counts the outcomes of its calls."""

    def __init__(self, url):
        pool = weaviate.ConnectionConfig(session_pool_maxsize=POOL_SIZE)
        config = weaviate.Config(connection_config=pool, retry=None)  # a retry would hide a timeout
        options = {"timeout_config": TIMEOUT, "additional_config": config}
        self.client = weaviate.Client(url, weaviate.AuthApiKey("key"), **options)
        self.async_client = weaviate.AsyncClient(url, weaviate.AuthApiKey("key"), **options)
        self.read = self.client.rest.schema.objects_get
        self.read("First")  # no signal must interrupt an import
        self.numbers = itertools.count()
        self.is_running = False
        self.is_in_call = False
        signal.signal(signal.SIGALRM, self.interrupt)

    def interrupt(self, *_):
        if self.is_in_call:
            raise random.choice([KeyboardInterrupt, TimeLimitError])

    def call(self):
        name = f"Call{next(self.numbers)}"
        try:
            return "answered" if self.read(name).class_ == name else "foreign"
        except WeaviateTimeoutError:
            return "timed out"
        except WeaviateConnectionError:
            return "dropped"

    def call_with_signal(self, seconds):
        try:
            try:
                self.is_in_call = True
                signal.setitimer(signal.ITIMER_REAL, seconds)
                return self.call()
            finally:
                self.is_in_call = False
                signal.setitimer(signal.ITIMER_REAL, 0)
        except KeyboardInterrupt, TimeLimitError:
            return "interrupted"

    async def call_in_task(self):
        name = f"Call{next(self.numbers)}"
        try:
            async with asyncio.timeout(random.choice([None, moment()])):
                found = await self.async_client.rest.schema.objects_get(name)
        except WeaviateTimeoutError:
            return "timed out"
        except WeaviateConnectionError:
            return "dropped"
        except TimeoutError:
            return "canceled"
        return "answered" if found.class_ == name else "foreign"

    def run_thread(self):
        outcomes = Counter()
        while self.is_running:
            outcomes[self.call()] += 1
            time.sleep(moment())  # so that the pool is full only at times
        return outcomes

    async def run_tasks(self):
        outcomes = Counter()

        async def run_task():
            while self.is_running:
                outcome = await self.call_in_task()
                outcomes[outcome] += 1

        await self.async_client.connect()
        await asyncio.gather(*(run_task() for _ in range(TASKS)))
        await asyncio.gather(*(self.async_client.rest.schema.objects_get("Together") for _ in range(POOL_SIZE)))
        return outcomes

    def run_round(self, interruptions):
        """Return the outcomes of all callers. Raises a timeout if a pool can't use all its connections afterward."""
        outcomes = Counter()
        self.is_running = True
        with ThreadPoolExecutor(THREADS + 1) as threads:
            callers = [threads.submit(self.run_thread) for _ in range(THREADS)]
            callers.append(threads.submit(asyncio.run, self.run_tasks()))
            try:
                while outcomes["interrupted"] < interruptions:
                    faulthandler.dump_traceback_later(4 * TIMEOUT, exit=True)
                    outcomes[self.call_with_signal(moment())] += 1
            finally:
                self.is_running = False
            for caller in callers:
                outcomes += caller.result()
            list(threads.map(self.read, ["Together"] * POOL_SIZE))
        return outcomes


def moment():
    """Draw seconds from 0.03 to 30 ms, so that both the start and the end of a call are hit."""
    return 10 ** random.uniform(-4.5, -1.5)


def resources():
    gc.collect()
    files = os.listdir("/dev/fd")
    return {"threads": threading.active_count(), "open files": len(files), "objects": len(gc.get_objects())}


def report_unraisable(event):
    """Leave out the signals that arrive in a finalizer, where Python drops any exception."""
    if event.exc_type not in {KeyboardInterrupt, TimeLimitError}:
        sys.__unraisablehook__(event)


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("interruptions", type=int)
    per_round = max(1, parser.parse_args().interruptions // ROUNDS)
    sys.unraisablehook = report_unraisable
    outcomes, used = Counter(), []
    with server_process() as url:
        soak = Soak(url)
        for _ in range(ROUNDS):
            outcomes += soak.run_round(per_round)
            used.append(resources())
            print(dict(outcomes), used[-1], flush=True)
    problems = [f"{outcomes[outcome]} calls: {outcome}" for outcome in ("foreign", "timed out") if outcomes[outcome]]
    halfway = used[ROUNDS // 2 - 1]  # caches have filled by then
    for name, allowed in ALLOWED_GROWTH.items():
        if used[-1][name] > halfway[name] + allowed:
            problems.append(f"{name} grew from {halfway[name]} to {used[-1][name]}")
    if problems:
        sys.exit("\n".join(problems))
    print("ok")


if __name__ == "__main__":
    main()
