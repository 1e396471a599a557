"""`AsyncClient` with the methods of `Client`, so that the tests of the blocking client run on both."""

import asyncio
from collections.abc import AsyncIterator, Callable, Iterator
from contextlib import contextmanager
from inspect import isawaitable
from typing import Any

import weaviate
from weaviate.data.export import AsyncExport


@contextmanager
def blocking_client(**arguments: Any) -> Iterator[Any]:
    """Connect an asyncio client and wrap it."""
    with asyncio.Runner() as runner, _Blocking(weaviate.AsyncClient(**arguments), runner.run) as client:
        yield client


_MODULES = (
    "contextlib",
    "gql.",
    "weaviate.aio",
    "weaviate.async_client",
    "weaviate.data.export",
    "weaviate.gql.bridge",
    "weaviate_rest.async",
)
"""The modules of objects with coroutines."""


class _Blocking:
    """An object whose coroutines are run until they are done. Everything that it returns is wrapped if needed."""

    def __init__(self, wrapped: Any, run: Callable[[Any], Any]) -> None:
        self._wrapped = wrapped
        self._run = run

    def __getattr__(self, name: str) -> Any:
        return self._wrap(getattr(self._wrapped, name))

    def __call__(self, *arguments: Any, **options: Any) -> Any:
        return self._wrap(self._wrapped(*map(_unwrap, arguments), **options))

    def __enter__(self) -> Any:
        return self._wrap(self._wrapped.__aenter__())

    def __exit__(self, *error: object) -> None:
        self._run(self._wrapped.__aexit__(*error))

    def _wrap(self, value: Any) -> Any:
        if isawaitable(value):

            async def wait() -> Any:
                return await value

            return self._wrap(self._run(wait()))
        if isinstance(value, AsyncIterator) and not isinstance(value, AsyncExport):
            return self._items(value)
        is_wrapped = type(value).__module__.startswith(_MODULES) or hasattr(value, "__func__")
        return _Blocking(value, self._run) if is_wrapped else value

    def __iter__(self) -> Iterator[Any]:
        return self._items(self._wrapped)

    def _items(self, items: AsyncIterator[Any]) -> Iterator[Any]:
        end = object()
        while (item := self._run(anext(items, end))) is not end:
            yield item


def _unwrap(value: Any) -> Any:
    if isinstance(value, (list, tuple)):
        return type(value)(map(_unwrap, value))
    return value._wrapped if isinstance(value, _Blocking) else value
