"""Runs the gateway on uvicorn, in this process or in several.

The supervisor of uvicorn is not used. It keeps its port open while the workers finish, so new connections would wait
and then be reset.
"""

import ipaddress
import logging
import multiprocessing
import signal
import socket
import threading
import time
from collections.abc import Generator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from typing import Any

import uvicorn

from weaviate.connect.transport import Request, Response
from weaviate.gateway.asgi import GatewayApp, Receive
from weaviate.gateway.limits import Limits
from weaviate.local.allowed_hosts import AllowedHosts
from weaviate.local.http_server import IDLE_TIMEOUT, host_and_port

_BACKLOG = 2048


@dataclass(frozen=True)
class WorkerSettings:
    """The options of the command that a worker needs."""

    upstream: str
    limits: Limits
    workers: int
    access_log: bool
    shutdown_timeout: int
    hosts: AllowedHosts


@contextmanager
def serving(host: str, port: int, settings: WorkerSettings) -> Generator[str]:
    """Serve the gateway during a `with` block, and yield its URL. Leaving the block waits for requests in flight."""
    try:
        family = socket.AF_INET6 if ":" in host else socket.AF_INET
        both = host == "::" and socket.has_dualstack_ipv6()
        listener = socket.create_server((host, port), family=family, backlog=_BACKLOG, dualstack_ipv6=both)
    except (OSError, OverflowError) as error:
        raise ValueError(f"can't listen at {host}:{port}: {error}") from error
    listener.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)  # asyncio sets this only on sockets that it creates
    run = _in_a_thread if settings.workers == 1 else _in_processes
    with listener, run(listener, settings):
        yield f"http://{host_and_port(host, listener.getsockname()[1])}"


class _LoopbackApp(GatewayApp):
    """The gateway on a loopback address. It refuses web pages, which the server's CORS headers would let in."""

    def __init__(self, settings: WorkerSettings) -> None:
        super().__init__(settings.upstream, settings.limits)
        self._hosts = settings.hosts

    async def _respond(self, head: Request, receive: Receive) -> Response | None:
        return self._hosts.refusal(head) or self._hosts.refusal_of_page(head) or await super()._respond(head, receive)


class _Server(uvicorn.Server):
    async def shutdown(self, sockets: list[socket.socket] | None = None) -> None:
        """Close the port first, then give open connections one second to deliver a request that is in flight."""
        for server in self.servers:
            server.close()
        self.config.timeout_lame_duck = 1 if self.server_state.connections else 0
        await super().shutdown(sockets)


@contextmanager
def _in_a_thread(listener: socket.socket, settings: WorkerSettings) -> Generator[None]:
    if settings.access_log:
        _start_access_log()
    is_loopback = ipaddress.ip_address(listener.getsockname()[0]).is_loopback
    config = uvicorn.Config(
        _LoopbackApp(settings) if is_loopback else GatewayApp(settings.upstream, settings.limits),
        ws="none",
        workers=settings.workers,
        backlog=_BACKLOG,
        log_config=None,
        access_log=settings.access_log,
        server_header=False,
        timeout_keep_alive=IDLE_TIMEOUT,
        timeout_graceful_shutdown=settings.shutdown_timeout,
    )
    server = _Server(config)
    thread = threading.Thread(target=server.run, args=([listener],), daemon=True)
    thread.start()
    while not server.started:
        if not thread.is_alive():
            raise ValueError("uvicorn did not start: see its error above")
        time.sleep(0.01)
    try:
        yield
    finally:
        server.should_exit = True
        thread.join()


def _start_access_log() -> None:
    handler = logging.StreamHandler()
    handler.setFormatter(logging.Formatter("%(asctime)s %(message)s"))
    log = logging.getLogger("uvicorn.access")
    log.addFilter(_drop_parameters)
    log.addHandler(handler)
    log.setLevel(logging.INFO)


def _drop_parameters(record: logging.LogRecord) -> bool:
    """Remove the query string from a line of the access log, because it can contain an API key."""
    record.args = tuple(each.partition("?")[0] if isinstance(each, str) else each for each in record.args or ())
    return True


class _Worker:
    """A worker process. It serves requests until `pipe` is closed, which also happens if its parent is killed."""

    def __init__(self, listener: socket.socket, settings: WorkerSettings) -> None:
        context = multiprocessing.get_context("spawn")
        reader, self.pipe = context.Pipe(duplex=False)
        self.process = context.Process(target=_work, args=(listener, settings, reader))
        with reader:
            self.process.start()


def _work(listener: socket.socket, settings: WorkerSettings, pipe: Any) -> None:
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, signal.SIG_IGN)  # terminals and systemd send them to all processes
    with _in_a_thread(listener, settings), suppress(EOFError):
        pipe.recv()


@contextmanager
def _in_processes(listener: socket.socket, settings: WorkerSettings) -> Generator[None]:
    workers = [_Worker(listener, settings) for _ in range(settings.workers)]
    stopping = threading.Event()

    def replace_ended() -> None:
        while not stopping.wait(1):
            for number, worker in enumerate(workers):
                if (status := worker.process.exitcode) is not None:
                    logging.getLogger("weaviate").error("a worker ended with status %d, starting a new one", status)
                    worker.pipe.close()
                    workers[number] = _Worker(listener, settings)

    supervisor = threading.Thread(target=replace_ended, daemon=True)
    supervisor.start()
    try:
        yield
    finally:
        stopping.set()
        supervisor.join()
        listener.close()
        for worker in workers:
            worker.pipe.close()
        for worker in workers:
            worker.process.join()
