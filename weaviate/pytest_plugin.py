"""pytest fixtures for tests of applications. They are available without an import.

PYTEST_DONT_REWRITE: pytest need not warn if this module was imported before it started.
"""

from __future__ import annotations

from collections.abc import AsyncIterator, Callable, Iterator
from importlib import import_module
from typing import TYPE_CHECKING, Any, cast

import pytest

if TYPE_CHECKING:
    from weaviate.async_client import AsyncClient
    from weaviate.client import Client
    from weaviate.local import RunningServer

_PACKAGES = {__name__.partition(".")[0], "weaviate_codegen", "weaviate_graphql", "weaviate_messages", "weaviate_rest"}


@pytest.fixture
def weaviate_local_options() -> dict[str, Any]:
    """Return the options of the local-mode fixtures, which are empty by default.

    Override this fixture to set `vectorizer`, `generator`, `reranker` or `production_schema`.
    """
    return {}


def _with_stand_ins(options: dict[str, Any]) -> dict[str, Any]:
    from weaviate.local.modules import echo_generator, word_reranker
    from weaviate.local.vectorizer import StandInVectorizer

    return {"vectorizer": StandInVectorizer(), "generator": echo_generator, "reranker": word_reranker, **options}


@pytest.fixture
def weaviate_local(weaviate_local_options: dict[str, Any]) -> Iterator[Client]:
    """Return a client with an empty server inside this process."""
    from weaviate.client import Client

    with Client(":memory:", **_with_stand_ins(weaviate_local_options)) as client:
        yield client


@pytest.fixture
def weaviate_local_async(request: pytest.FixtureRequest, weaviate_local_options: dict[str, Any]) -> Any:  # noqa: ARG001
    """Return a connected `AsyncClient` with an empty server inside this process."""
    return _connected(request, "weaviate_local")


@pytest.fixture
def weaviate_local_server(weaviate_local_options: dict[str, Any]) -> Iterator[RunningServer]:
    """Return an empty local-mode server that listens on free ports.

    Override this fixture to pass a file or other settings to `weaviate.local.serve`.
    """
    from weaviate.local import serve

    with serve(**weaviate_local_options) as server:
        yield server


@pytest.fixture
def weaviate_v4(weaviate_local_server: RunningServer) -> Iterator[Any]:
    """Return a client of weaviate-client 4, connected to `weaviate_local_server`."""
    with weaviate_local_server.v4_client() as client:
        yield client


@pytest.fixture
def weaviate_v4_async(request: pytest.FixtureRequest, weaviate_local_server: RunningServer) -> Any:  # noqa: ARG001
    """Return an asyncio client of weaviate-client 4, connected to `weaviate_local_server`."""
    return _connected(request, "weaviate_v4")


def _connected(request: pytest.FixtureRequest, name: str) -> Any:
    """Return the connected asyncio client for the fixture `name`, from a hidden fixture of pytest-asyncio or anyio.

    The plugin that runs the test has to connect the client, because both must use the same event loop.
    """
    if "anyio_backend" in request.fixturenames:
        return request.getfixturevalue(f"_{name}_by_anyio")
    if not request.config.pluginmanager.has_plugin("asyncio"):
        pytest.fail(f"{name}_async needs pytest-asyncio, or the mark pytest.mark.anyio", pytrace=False)
    return request.getfixturevalue(f"_{name}_by_asyncio")


def pytest_addoption(pluginmanager: pytest.PytestPluginManager) -> None:
    """Let our packages load from their installed bytecode. This hook runs before a `conftest.py` can import them.

    pytest compiles all modules in a plugin's wheel again to rewrite their assertions, which takes seconds. It has no
    public way to exempt a package. If its private list goes away, imports only get slower.
    """
    marked: object = getattr(pluginmanager.rewrite_hook, "_must_rewrite", None)
    if isinstance(marked, set):
        cast("set[str]", marked).difference_update(_PACKAGES)


def pytest_configure(config: pytest.Config) -> None:
    """Register the hidden fixtures that connect asyncio clients, once for anyio and once for pytest-asyncio.

    Two sets are needed because pytest-asyncio runs only fixtures that have its own decorator.
    """
    plugins = config.pluginmanager
    plugins.register(_connecting_plugin(pytest.fixture, "anyio"))
    if plugins.has_plugin("asyncio"):
        plugins.register(_connecting_plugin(import_module("pytest_asyncio").fixture, "asyncio"))


def _connecting_plugin(fixture: Callable[..., Callable[[Any], object]], runner: str) -> object:
    class ConnectingPlugin:
        @fixture(name=f"_weaviate_v4_by_{runner}")
        async def official_client(self, weaviate_local_server: RunningServer) -> AsyncIterator[Any]:
            async with weaviate_local_server.v4_async_client() as client:
                yield client

        @fixture(name=f"_weaviate_local_by_{runner}")
        async def client(self, weaviate_local_options: dict[str, Any]) -> AsyncIterator[AsyncClient]:
            from weaviate.async_client import AsyncClient

            async with AsyncClient(":memory:", **_with_stand_ins(weaviate_local_options)) as client:
                yield client

    return ConnectingPlugin()
