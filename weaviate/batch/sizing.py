"""Choose the size of batch requests, which is fixed or adapts to the speed of the server, and limit their rate."""

from __future__ import annotations

import math
import sys
import threading
from collections import Counter
from typing import TYPE_CHECKING

from weaviate._server.catalog import read_nodes

if TYPE_CHECKING:
    from weaviate.batch.payloads import Kind
    from weaviate.batch.settings import BatchSettings
    from weaviate.connect.flow import Flow

MAX_DYNAMIC_SIZE = 1000
"""The maximum number of items in a dynamically sized request, unless `batch_size` is larger."""

POLL_SECONDS = 2.0
"""The time between two requests for the statistics of the nodes."""

_SMOOTHING = 0.3
_TARGET = 0.75  # the fraction of `creation_time` to aim at, so that most requests stay below it
_MIN_CHANGE = 0.1  # smaller changes are ignored, so that the size settles
_LARGER_HALF = 0.6  # items rarely divide evenly
_RECENT_REQUESTS = 16
_MIN_SPREAD = 1.5  # the factor by which two requests must differ in size, so that their durations show the latency
_MAX_QUEUE_SECONDS = 2.0  # a node with more work waiting gets smaller requests


class Pacer:
    """The rate limiter for `objects_per_minute`, shared by all blocks and workers of a batch. It is thread-safe."""

    def __init__(self) -> None:
        self._lock = threading.Lock()
        self._free_at = -math.inf

    def reserve(self, seconds: float, now: float, longest_wait: float) -> float:
        """Reserve the next time slot of length `seconds` for a request, and return how long to wait for its start.

        If the wait is longer than `longest_wait`, it is still returned, but nothing is reserved.
        """
        with self._lock:
            wait = max(0.0, self._free_at - now)
            if wait <= longest_wait:
                self._free_at = now + wait + seconds
            return wait


class _Latency:
    """Estimates the `seconds` that a request takes whatever its size, such as the round trip and a provider's delay."""

    def __init__(self) -> None:
        self.seconds = 0.0
        self._recent: tuple[tuple[int, float], ...] = ()

    def record(self, count: int, seconds: float) -> None:
        """Update the estimate after a request of `count` items, from the smallest and the largest recent request."""
        recent = self._recent = (*self._recent, (count, seconds))[-_RECENT_REQUESTS:]
        few, seconds_for_few = min(recent)
        many, seconds_for_many = max(recent)
        estimate = self.seconds
        if many >= _MIN_SPREAD * few:
            per_item = (seconds_for_many - seconds_for_few) / (many - few)
            estimate = max(0.0, seconds_for_few - few * per_item)
        self.seconds = min(estimate, *(duration for _, duration in recent))


class Sizer:
    """Decides how many objects or references go into one request.

    In dynamic mode, the size follows the number of items that the server has recently stored in `creation_time`
    seconds. It at most doubles or halves in one step. A failed request halves it, and busy nodes reduce it for objects.
    If latency takes up most of that time, smaller requests would be no faster, so requests may take longer.

    In every mode, `max_bytes` falls after a request that was too large or too slow.

    The sizer also holds the counters that all deliveries of an engine share. `exhausted_waits` has a pair of a class
    name and a number of backoff waits for each class whose retries were used up. Objects of that class then fail
    without a wait until one is stored. Otherwise an outage would cost minutes for each request.
    """

    def __init__(self, settings: BatchSettings, pacer: Pacer | None = None) -> None:
        size = settings.batch_size or MAX_DYNAMIC_SIZE
        self.mode = settings.mode
        self.max_bytes = settings.max_bytes
        self._accepted_bytes = settings.max_bytes
        self._safe_seconds = 0.0
        self._latencies: dict[Kind, _Latency] = {"object": _Latency(), "reference": _Latency()}
        self._creation_time = settings.creation_time
        self._max_size = max(MAX_DYNAMIC_SIZE, size)
        self._sizes: dict[Kind, int] = {"object": size, "reference": size}
        self._rates: dict[Kind, float] = {}
        self._load = 1.0
        self.pacer = pacer or Pacer()
        self.exhausted_waits: set[tuple[str, int]] = set()
        self.failed_splits = Counter[str]()
        """For each class, the number of times that rejected objects were split in halves since an object was stored."""
        self.missed_lookups = 0
        """The number of items that were reported as stored, but that lookups did not find.

        Items are looked up if they may have failed along with another item. A response without such items resets the
        count.
        """
        rate = settings.objects_per_minute
        self._most_objects = sys.maxsize if rate is None else math.ceil(rate / 60)
        self._resize("object", size)

    def most(self, kind: Kind) -> int:
        """Return the hard limit for the number of items in a request.

        With `objects_per_minute`, a request has at most one second's worth of objects. For references, and without that
        setting, the result is `sys.maxsize`.
        """
        return self._most_objects if kind == "object" else sys.maxsize

    def _resize(self, kind: Kind, size: float) -> None:
        self._sizes[kind] = min(self._max_size, self.most(kind), max(1, round(size)))

    def size(self, kind: Kind) -> int:
        """Return the current number of objects or references that fills a request."""
        return self._sizes[kind]

    def succeeded(self, kind: Kind, count: int, size: int, seconds: float) -> None:
        """Adapt the sizes after a request that stored `count` items with `size` bytes in `seconds`."""
        seconds = max(seconds, 1e-6)
        fitting = int(size * self._safe_seconds / seconds)
        self.max_bytes = min(self._accepted_bytes, max(self.max_bytes, fitting))
        if self.mode != "dynamic" or not count:
            return
        self._latencies[kind].record(count, seconds)
        rate = count / seconds
        known = self._rates.get(kind, rate)
        self._rates[kind] = known + _SMOOTHING * (rate - known)
        self._adapt(kind)

    def failed(self, kind: Kind) -> None:
        """Halve the dynamic size after a request that timed out, or that the server could not handle."""
        if self.mode == "dynamic":
            self._sizes[kind] = max(1, self._sizes[kind] // 2)

    def too_large(self, size: int) -> None:
        """Lower `max_bytes` to at most half of `size`, after a request of `size` bytes was too large."""
        self._accepted_bytes = max(1, min(self._accepted_bytes, size // 2))
        self.max_bytes = min(self.max_bytes, self._accepted_bytes)

    def too_slow(self, size: int, seconds: float) -> None:
        """Lower `max_bytes` after a request of `size` bytes was given up after `seconds`.

        The cause may pass, so the limit rises again to what later requests can carry in half of that time.
        """
        self._safe_seconds = seconds / 2
        self.max_bytes = min(self.max_bytes, math.ceil(size * _LARGER_HALF))

    def rescale(self, creation_time: float) -> None:
        """Set a new target duration for requests, and scale the dynamic sizes in proportion."""
        factor = creation_time / self._creation_time
        self._creation_time = creation_time
        if self.mode == "dynamic":
            for kind, size in self._sizes.items():
                self._resize(kind, size * factor)

    def busy(self, seconds: float) -> None:
        """Adapt the dynamic size for objects to the load. `seconds` is the backlog in the queue of the busiest node."""
        self._load = 1.0 if seconds <= _MAX_QUEUE_SECONDS else max(0.1, _MAX_QUEUE_SECONDS / seconds)
        if "object" in self._rates:
            self._adapt("object")

    def _adapt(self, kind: Kind) -> None:
        size = self._sizes[kind]
        target = self._creation_time * _TARGET
        latency = self._latencies[kind].seconds
        seconds = max(target, latency + min(latency, target))
        aim = min(self._max_size, self._rates[kind] * seconds)
        if kind == "object":
            aim *= self._load
        aim = min(self._max_size, size * 2.0, max(1.0, size / 2.0, aim))
        if abs(aim - size) > _MIN_CHANGE * size:
            self._resize(kind, aim)


def queue_seconds() -> Flow[float | None]:
    """Fetch the status of the nodes, and return how many seconds the busiest node needs to work off its batch queue.

    Return None if the server does not report these statistics.
    """
    nodes = yield from read_nodes()
    try:
        statistics = [node["batchStats"] for node in nodes or ()]
        return max(_seconds(float(node["queueLength"]), float(node["ratePerSecond"])) for node in statistics)
    except (ValueError, TypeError, LookupError):
        return None


def _seconds(length: float, rate: float) -> float:
    return length / rate if rate > 0 else 0.0
