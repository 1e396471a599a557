"""Waits for the queue of ASYNC_INDEXING before an index is checked, because queued vectors look like missing ones."""

from __future__ import annotations

import math
from collections.abc import Callable, Sequence
from typing import TYPE_CHECKING, Any

from weaviate._server.queued_vectors import VectorQueues
from weaviate.connect.flow import Flow, Pause
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateBaseError

if TYPE_CHECKING:
    from weaviate._gaps.index_searches import VectorIndex


_STALL_SECONDS = 120.0
"""How long a job waits for a queue that shows no progress."""

_POLL_SECONDS = 1.0


class UnconfirmedGapsError(WeaviateBaseError):
    """An index seems to lack objects, but the API key may not ask whether their vectors are only queued."""


class QueuedVectorsError(WeaviateBaseError):
    """An index seems to lack objects, but their vectors may still be in the queue of `ASYNC_INDEXING`."""


class IndexQueue:
    """The queued vectors of one class or tenant. `run` gets a function for each read, and may retry it."""

    def __init__(
        self,
        name: str,
        tenant: str | None,
        clock: Callable[[], float],
        run: Callable[[Callable[[], Flow[Any]]], Flow[Any]],
        *,
        may_wait: bool,
    ) -> None:
        self._name = name
        self._queues = VectorQueues(name, [tenant])
        self._clock = clock
        self._run = run
        self._may_wait = may_wait

    def is_empty(self) -> Flow[bool]:
        """Return True if no vector waits for its index."""
        return self._read(self._queues.look_empty)

    def wait(self, index: VectorIndex | None = None, missing: Sequence[str] = ()) -> Flow[None]:
        """Wait until the queue is empty, or until `index` has all the objects in `missing`.

        Raise `QueuedVectorsError` if the wait makes no progress, and without `may_wait` if any vector is queued.
        """
        if not self._may_wait:
            if not (yield from self.is_empty()):
                raise self._error()
            return
        while not (yield from self._drain()):
            if index is None:
                raise self._error()
            # A key without read_nodes sees no length, and other programs can keep the queue from getting shorter.
            before = len(missing)
            missing = yield from index.missing(missing)
            if not missing:
                return
            if len(missing) == before:
                raise self._error()

    def _drain(self) -> Flow[bool]:
        """Wait while the queue gets shorter. Return True if it is empty."""
        shortest = math.inf
        end = math.inf
        while length := (yield from self._read(self._queues.count)):
            if length < shortest:
                shortest = length
                end = self._clock() + _STALL_SECONDS
            if self._clock() >= end:
                return False
            yield Pause(_POLL_SECONDS)
        return True

    def _read[T](self, read: Callable[[], Flow[T]]) -> Flow[T]:
        try:
            result: T = yield from self._run(read)
        except UnexpectedStatusCodeException as error:
            if error.status_code != 403:
                raise
            raise UnconfirmedGapsError(
                f"a vector index of {self._name} lacks objects, unless their vectors are only queued. "
                "To tell that, the key needs the permission read_tenants"
            ) from error
        return result

    def _error(self) -> QueuedVectorsError:
        return QueuedVectorsError(
            f"{self._name} has queued vectors, which look the same as missing ones. "
            "Check it again when the server has indexed them"
        )
