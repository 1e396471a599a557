"""Fixtures that run a test with both HTTP transports."""

import asyncio

import pytest

from tests.support.loopback import Loopback
from weaviate.connect.async_http import AsyncHttpTransport
from weaviate.connect.encoding import ServerUrl
from weaviate.connect.http import HttpTransport


@pytest.fixture(scope="module")
def runner():
    with asyncio.Runner() as InLoop.runner:
        InLoop.runner.get_loop()
        yield


class InLoop:
    """An asyncio transport whose calls run in one event loop, and block."""

    def __init__(self, *arguments, **options):
        self.transport = AsyncHttpTransport(*arguments, **options)

    def send(self, request, deadline):
        return self.runner.run(self.transport.send(request, deadline))

    def close(self):
        self.runner.run(self.transport.close())


@pytest.fixture(params=[HttpTransport, InLoop], ids=["blocking", "asyncio"])
def kind(request):
    return request.param


@pytest.fixture
def serve(kind):
    """Starts servers, and transports to them; stops both."""
    started = []

    def start(*behaviours, early=False, prefix="", **options):
        server = Loopback(*behaviours, early=early)
        transport = kind(ServerUrl.parse(server.url + prefix), **options)
        started.extend([transport.close, server.stop])
        return transport, server

    yield start
    for stop in started:
        stop()


blocking = pytest.mark.parametrize("kind", [HttpTransport], ids=["blocking"])
