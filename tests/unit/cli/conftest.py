"""Runs the `weaviate` command inside the process, and servers for it."""

from __future__ import annotations

import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import TYPE_CHECKING, TypeAlias

import pytest

from weaviate.cli.command_line import main
from weaviate.local.http_server import HttpServer

if TYPE_CHECKING:
    from weaviate.connect.transport import Request, Response


@dataclass(frozen=True)
class Finished:
    status: int
    out: str
    err: str


Command: TypeAlias = Callable[..., Finished]


@pytest.fixture
def command(capsys: pytest.CaptureFixture[str]) -> Command:
    """Run the command with these arguments."""

    def run(*arguments: object) -> Finished:
        try:
            status = main([str(argument) for argument in arguments])
        except SystemExit as end:
            status = int(end.code or 0)
        return Finished(status, *capsys.readouterr())

    return run


@contextmanager
def serving(respond: Callable[[Request], Response]) -> Iterator[str]:
    """Serve what `respond` answers, and return the URL."""
    with HttpServer("127.0.0.1", 0) as front:
        front.respond = respond
        threading.Thread(target=front.serve_forever, kwargs={"poll_interval": 0.01}, daemon=True).start()
        yield front.url
        front.shutdown()
