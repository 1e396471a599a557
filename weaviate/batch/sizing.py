"""The size and the pace of requests: fixed, or adapted to how fast the server is."""

from __future__ import annotations

import math
import sys
import threading
from collections import Counter
from typing import TYPE_CHECKING

from weaviate._server.catalog import read_nodes

if TYPE_CHECKING:
    from weaviate.batch.items import Kind
    from weaviate.batch.settings import BatchSettings
    from weaviate.connect.flow import Flow

MAX_DYNAMIC_SIZE = 1000
"""Dynamic requests have at most this many items."""

POLL_SECONDS = 2.0
"""The time between two requests for the statistics of the nodes."""

_SMOOTHING = 0.3
_TARGET = 0.75  # of `creation_time`, so that most requests stay below it
_MIN_CHANGE = 0.1  # smaller changes are ignored, so that the size settles
_MAX_QUEUE_SECONDS = 2.0  # a node with more work waiting gets smaller requests


class Pacer:
    """Spreads the requests of all blocks and workers of a batch over time. Thread-safe."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._free_at = -math.inf

    def reserve(self, seconds: float, now: float, longest_wait: float) -> float:
        """Return the wait before a request that uses up so many seconds. Reserves nothing if the wait is too long."""
        with self._lock:
            wait = max(0.0, self._free_at - now)
            if wait <= longest_wait:
                self._free_at = now + wait + seconds
            return wait


class Sizer:
    """The number of objects and of references in a request.

    With `dynamic`, a request has as many items as the server stored in `creation_time` seconds lately. The size at most
    doubles or halves at a time. Failed requests halve it, and busy nodes reduce it for objects.

    `hopeless` has classes, each with a number of waits that did not help. Their objects fail without a wait until one
    is stored: otherwise an outage would cost minutes for each request.
    """

    def __init__(self, settings: BatchSettings, pacer: Pacer | None = None) -> None:
        size = settings.batch_size or MAX_DYNAMIC_SIZE
        self.mode = settings.mode
        self.max_bytes = settings.max_bytes
        self._creation_time = settings.creation_time
        self._max_size = max(MAX_DYNAMIC_SIZE, size)
        self._sizes: dict[Kind, int] = {"object": size, "reference": size}
        self._rates: dict[Kind, float] = {}
        self._load = 1.0
        self.pacer = pacer or Pacer()
        self.hopeless: set[tuple[str, int]] = set()
        self.splits_in_vain = Counter[str]()
        """For each class, how often refused objects were sent again in halves since one was stored."""
        self.look_ups_in_vain = 0
        """How many items without an error of their own were not found, since the last response without a doubt."""
        rate = settings.objects_per_minute
        self._most_objects = sys.maxsize if rate is None else math.ceil(rate / 60)
        self._resize("object", size)

    def most(self, kind: Kind) -> int:
        """Return the most items that any request may have: with `objects_per_minute`, the objects of one second."""
        return self._most_objects if kind == "object" else sys.maxsize

    def _resize(self, kind: Kind, size: float) -> None:
        self._sizes[kind] = min(self._max_size, self.most(kind), max(1, round(size)))

    def size(self, kind: Kind) -> int:
        """Return the number of items that fill a request."""
        return self._sizes[kind]

    def succeeded(self, kind: Kind, count: int, seconds: float) -> None:
        """Adapt to a request that stored `count` items."""
        if self.mode != "dynamic" or not count:
            return
        rate = count / max(seconds, 1e-6)
        known = self._rates.get(kind, rate)
        self._rates[kind] = known + _SMOOTHING * (rate - known)
        self._adapt(kind)

    def failed(self, kind: Kind) -> None:
        """Adapt to a request that timed out, or that the server could not handle."""
        if self.mode == "dynamic":
            self._sizes[kind] = max(1, self._sizes[kind] // 2)

    def too_large(self, size: int) -> None:
        """Adapt to a request that had too many bytes for the server."""
        self.max_bytes = max(1, min(self.max_bytes, size // 2))

    def rescale(self, creation_time: float) -> None:
        """Change the time that requests aim at."""
        factor = creation_time / self._creation_time
        self._creation_time = creation_time
        if self.mode == "dynamic":
            for kind, size in self._sizes.items():
                self._resize(kind, size * factor)

    def busy(self, seconds: float) -> None:
        """Adapt to the busiest node, which has work for this many seconds in its queue."""
        self._load = 1.0 if seconds <= _MAX_QUEUE_SECONDS else max(0.1, _MAX_QUEUE_SECONDS / seconds)
        if "object" in self._rates:
            self._adapt("object")

    def _adapt(self, kind: Kind) -> None:
        size = self._sizes[kind]
        aim = min(self._max_size, self._rates[kind] * self._creation_time * _TARGET)
        if kind == "object":
            aim *= self._load
        aim = min(self._max_size, size * 2.0, max(1.0, size / 2.0, aim))
        if abs(aim - size) > _MIN_CHANGE * size:
            self._resize(kind, aim)


def queue_seconds() -> Flow[float | None]:
    """Return for how many seconds the busiest node has batches in its queue, or None if the server does not say."""
    nodes = yield from read_nodes()
    try:
        statistics = [node["batchStats"] for node in nodes or ()]
        return max(_seconds(float(node["queueLength"]), float(node["ratePerSecond"])) for node in statistics)
    except (ValueError, TypeError, LookupError):
        return None


def _seconds(length: float, rate: float) -> float:
    return length / rate if rate > 0 else 0.0
