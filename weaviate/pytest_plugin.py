"""pytest fixtures for tests of applications. They are available without an import."""

from __future__ import annotations

from importlib import import_module
from typing import TYPE_CHECKING, Any

import pytest

if TYPE_CHECKING:
    from collections.abc import AsyncIterator, Callable, Iterator

    from weaviate.client import Client
    from weaviate.local import RunningServer


@pytest.fixture
def weaviate_local() -> Iterator[Client]:
    """Return a client with an empty server inside this process."""
    from weaviate.client import Client

    with Client(":memory:") as client:
        yield client


@pytest.fixture
def weaviate_local_server() -> Iterator[RunningServer]:
    """Return an empty server on free ports. Override this fixture to give `serve` a vectorizer or settings."""
    from weaviate.local import serve

    with serve() as server:
        yield server


@pytest.fixture
def weaviate_v4(weaviate_local_server: RunningServer) -> Iterator[Any]:
    """Return a client of weaviate-client 4, connected to `weaviate_local_server`."""
    with weaviate_local_server.v4_client() as client:
        yield client


@pytest.fixture
def weaviate_v4_async(request: pytest.FixtureRequest, weaviate_local_server: RunningServer) -> Any:  # noqa: ARG001
    """Return an asyncio client of weaviate-client 4, connected to `weaviate_local_server`.

    It is connected by the plugin that runs the test, pytest-asyncio or anyio, because it needs the same event loop.
    """
    if "anyio_backend" in request.fixturenames:
        return request.getfixturevalue("_weaviate_v4_by_anyio")
    if not request.config.pluginmanager.has_plugin("asyncio"):
        pytest.fail("weaviate_v4_async needs pytest-asyncio, or the mark pytest.mark.anyio", pytrace=False)
    return request.getfixturevalue("_weaviate_v4_by_asyncio")


def pytest_configure(config: pytest.Config) -> None:
    """Add the fixtures behind `weaviate_v4_async`. pytest-asyncio runs only those that have its own decorator."""
    plugins = config.pluginmanager
    plugins.register(_connecting_plugin(pytest.fixture(name="_weaviate_v4_by_anyio")))
    if plugins.has_plugin("asyncio"):
        plugins.register(_connecting_plugin(import_module("pytest_asyncio").fixture(name="_weaviate_v4_by_asyncio")))


def _connecting_plugin(fixture: Callable[[Any], object]) -> object:
    class ConnectingPlugin:
        @fixture
        async def client(self, weaviate_local_server: RunningServer) -> AsyncIterator[Any]:
            async with weaviate_local_server.v4_async_client() as client:
                yield client

    return ConnectingPlugin()
