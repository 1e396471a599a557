"""The pool serves threads in order, survives an exception at any moment, and lets go of closed event loops."""

import asyncio
import gc
import itertools
import signal
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

import pytest

import weaviate
from tests.support.stand_ins import not_on_windows
from tests.support.web_servers import QuietHandler, WebServer, running
from weaviate.connect import http
from weaviate.exceptions import WeaviateTimeoutError

PATIENCE = 60


class Handler(QuietHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def handle(self):
        self.server.connections.add(self.client_address)
        with suppress(OSError):  # the client was interrupted
            super().handle()
        self.server.connections.remove(self.client_address)

    def do_GET(self):
        if self.path.startswith("/v1/schema/"):
            name = self.path.rpartition("/")[2]
            self.server.addresses[name] = self.client_address
            if name.startswith("Slow"):
                self.server.may_answer.wait(PATIENCE)
            self.answer_json(200, {"class": name})
        else:
            self.answer_json(200, {"version": "1.30.0"})


class Server(WebServer):
    """Has a class of any name. Holds the requests for names that start with "Slow", until `may_answer` is set."""

    def __init__(self):
        super().__init__(Handler)
        self.addresses = {}
        self.connections = set()
        self.may_answer = threading.Event()

    def client(self, pool_size, kind=weaviate.Client):
        pool = weaviate.ConnectionConfig(session_pool_maxsize=pool_size)
        config = weaviate.Config(connection_config=pool, retry=None)
        return kind(self.url, weaviate.AuthApiKey("key"), timeout_config=PATIENCE, additional_config=config)


@pytest.fixture
def server():
    with running(Server()) as server:
        yield server
        server.may_answer.set()


@pytest.fixture
def threads():
    with ThreadPoolExecutor(8) as threads:
        yield threads


def wait_until(condition):
    end = time.monotonic() + PATIENCE
    while not condition():
        assert time.monotonic() < end
        time.sleep(0.001)


def read(client, name):
    return client.rest.schema.objects_get(name).class_


def queue_up(threads, client, name):
    """Read a class in another thread. Return its future once the request waits for a connection, or has ended."""
    tickets = client._connection._transport._pool().tickets
    earlier = set(tickets)
    call = threads.submit(read, client, name)
    wait_until(lambda: call.done() or any(ticket.locked() for ticket in set(tickets) - earlier))
    return call


def read_with_signal(client, place, handler, is_in_pool=lambda file: file in {http.__file__, threading.__file__}):
    """Run `handler` at one of the places where Python handles signals in the pool. Return False if there are fewer."""
    places = itertools.count()

    def profile(frame, event, _):
        # A finalizer of an earlier client, or the end of a generator, can't pass an exception on.
        can_raise = frame.f_code.co_name not in {"__del__", "close", "<genexpr>"}
        is_place = can_raise and event in {"call", "c_return"} and is_in_pool(frame.f_code.co_filename)
        if is_place and next(places) == place:
            handler()

    sys.setprofile(profile)
    try:
        with suppress(KeyboardInterrupt):
            assert read(client, "Interrupted") == "Interrupted"
    finally:
        sys.setprofile(None)
    return next(places) > place


def test_a_busy_thread_does_not_overtake_those_that_wait(server, threads):
    with server.client(pool_size=1) as client:
        busy = threads.submit(lambda: [read(client, "Slow"), read(client, "Again")])
        wait_until(lambda: server.addresses)
        calls = [queue_up(threads, client, name) for name in "ABCDE"]

        server.may_answer.set()

        assert [call.result() for call in calls] == [*"ABCDE"]
        assert busy.result() == ["Slow", "Again"]
    assert list(server.addresses) == ["Slow", *"ABCDE", "Again"]


def test_a_call_that_stops_waiting_neither_takes_a_connection_nor_adds_one(server, threads):
    with server.client(pool_size=1) as client:
        threads.submit(read, client, "Slow")
        wait_until(lambda: server.addresses)
        patient = queue_up(threads, client, "Patient")

        for _ in range(3):
            with pytest.raises(WeaviateTimeoutError):
                read(client.with_options(timeout=0.01), "Hasty")
        assert list(server.addresses) == ["Slow"]
        server.may_answer.set()

        assert [patient.result(), read(client, "Later")] == ["Patient", "Later"]
    assert len(set(server.addresses.values())) == 1


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.filterwarnings("ignore::ResourceWarning")  # for a connection that was on its way from or to the pool
def test_the_next_thread_gets_its_turn_wherever_ctrl_c_arrives(server, threads):
    calls = []

    def press_ctrl_c():
        calls.append(queue_up(threads, client, "Next"))
        raise KeyboardInterrupt

    with server.client(pool_size=1) as client:
        read(client, "First")
        while read_with_signal(client, len(calls), press_ctrl_c):
            assert calls[-1].result() == "Next"
    gc.collect()

    assert len(calls) > 10


def test_a_thread_that_waits_already_gets_its_turn_after_ctrl_c_at_the_end_of_a_request(server, threads, monkeypatch):
    def interrupted(_):
        monkeypatch.undo()
        raise KeyboardInterrupt

    with server.client(pool_size=1) as client:
        first = threads.submit(read, client, "Slow")
        wait_until(lambda: server.addresses)
        second = queue_up(threads, client, "Next")
        monkeypatch.setattr(http._Pool, "wake", interrupted)

        server.may_answer.set()

        assert isinstance(first.exception(), KeyboardInterrupt)
        assert second.result() == "Next"


@pytest.mark.stress
@pytest.mark.filterwarnings("ignore::ResourceWarning", "ignore::pytest.PytestUnraisableExceptionWarning")
def test_other_calls_get_their_own_answers_wherever_ctrl_c_arrives_in_httpx2(server, threads):
    def press_ctrl_c():
        raise KeyboardInterrupt

    with server.client(pool_size=2) as client:
        for place in itertools.count():
            server.may_answer.clear()
            in_flight = threads.submit(read, client, f"Slow{place}")
            wait_until(lambda name=f"Slow{place}": name in server.addresses)
            read(client, "Before")

            was_pressed = read_with_signal(client, place, press_ctrl_c, lambda file: "httpcore2" in file)
            server.may_answer.set()

            assert in_flight.result(PATIENCE) == f"Slow{place}"
            assert threads.submit(read, client, "Next").result(PATIENCE) == "Next"
            if not was_pressed:
                break
    gc.collect()

    assert place > 100


def test_closing_a_client_spares_its_running_call(server, threads):
    with server.client(pool_size=1) as client:
        running = threads.submit(read, client, "Slow")
        wait_until(lambda: server.addresses)

    server.may_answer.set()

    assert running.result() == "Slow"
    wait_until(lambda: not server.connections)


def test_closing_an_asyncio_client_spares_its_running_call(server):
    async def close_early():
        async with server.client(pool_size=1, kind=weaviate.AsyncClient) as client:
            running = asyncio.create_task(client.rest.schema.objects_get("Slow"))
            await asyncio.to_thread(wait_until, lambda: server.addresses)
        server.may_answer.set()
        assert (await running).class_ == "Slow"
        await asyncio.to_thread(wait_until, lambda: not server.connections)

    asyncio.run(close_early())


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.filterwarnings("ignore::ResourceWarning")  # anyio drops a socket that was just connected
def test_a_call_that_is_canceled_at_any_turn_leaves_no_answer_and_no_connection_behind(server):
    async def cancel_at_each_turn():
        async with server.client(pool_size=1, kind=weaviate.AsyncClient) as client:
            for turns in range(30):
                call = asyncio.create_task(client.rest.schema.objects_get("Canceled"))
                for _ in range(turns):
                    await asyncio.sleep(0)
                while call.cancel():  # a timeout and a shutdown can both cancel
                    await asyncio.sleep(0)
                assert (await client.rest.schema.objects_get("Next")).class_ == "Next"
            gc.collect()
            await asyncio.to_thread(wait_until, lambda: len(server.connections) == 1)

    asyncio.run(cancel_at_each_turn())


def test_a_signal_handler_can_use_the_client_at_any_moment(server):
    names = []

    with server.client(pool_size=2) as client:
        read(client, "First")
        while read_with_signal(client, len(names), lambda: names.append(read(client, "Handler"))):
            assert names[-1] == "Handler"

    assert len(names) > 10


@not_on_windows("it has no such signal")
def test_a_handler_ends_a_call_with_an_exception_class_of_its_own(server, threads):
    class TooSlowError(Exception):
        pass

    def give_up(*_):
        raise TooSlowError

    def ring():
        wait_until(lambda: server.addresses)
        signal.pthread_kill(threading.main_thread().ident, signal.SIGUSR1)  # pytest-timeout needs SIGALRM

    before = signal.signal(signal.SIGUSR1, give_up)
    try:
        with server.client(pool_size=1) as client:
            threads.submit(ring)
            with pytest.raises(TooSlowError):
                read(client.with_options(retry=weaviate.Retry()), "Slow")
            assert read(client, "Later") == "Later"
    finally:
        signal.signal(signal.SIGUSR1, before)


def run_in_new_loop(coroutine):
    """Run a coroutine without the cleanup of `asyncio.run`, as some blocking workers do."""
    loop = asyncio.new_event_loop()
    try:
        return loop.run_until_complete(coroutine)
    finally:
        loop.close()


@not_on_windows("the sockets of its event loop end in another way")
@pytest.mark.filterwarnings("ignore::ResourceWarning")  # only the garbage collector can close these sockets
def test_the_sockets_of_closed_loops_are_freed(server):
    client = server.client(pool_size=1, kind=weaviate.AsyncClient)
    run_in_new_loop(client.connect())

    for name in "ABCDE":
        run_in_new_loop(client.rest.schema.objects_get(name))
    gc.collect()
    wait_until(lambda: server.connections == {server.addresses["E"]})

    run_in_new_loop(client.close())
    gc.collect()
    wait_until(lambda: not server.connections)


def test_a_loop_that_only_pauses_keeps_its_connection(server):
    client = server.client(pool_size=1, kind=weaviate.AsyncClient)

    with asyncio.Runner() as runner:
        runner.run(client.connect())
        runner.run(client.rest.schema.objects_get("Before"))
        asyncio.run(client.rest.schema.objects_get("Between"))
        runner.run(client.rest.schema.objects_get("After"))
        runner.run(client.close())

    assert server.addresses["Before"] == server.addresses["After"] != server.addresses["Between"]
