"""Choose the size of batch requests, which is fixed or adapts to the speed of the server, and limit their rate."""

import math
import sys
import threading
from collections import Counter

from weaviate.batch.payloads import Kind
from weaviate.batch.settings import BatchSettings
from weaviate.connect.connection import BaseConnection

MAX_DYNAMIC_SIZE = 1000
"""The maximum number of items in a dynamically sized request, unless `batch_size` is larger."""

_TARGET = 0.75  # the fraction of `creation_time` to aim at, so that most requests stay below it
_MAX_GROWTH = 4  # later items may cost more than those that were measured
_LARGER_HALF = 0.6  # items rarely divide evenly
_RECENT_REQUESTS = 16
_MIN_SPREAD = 1.5  # the factor by which two requests must differ in size, so that their durations show the latency
_SAFE_SHARE = 0.4  # the fraction of the read timeout that leaves time for a request of twice the size

_SLOW_START_CONNECTS = 4
"""The latency that TCP's slow start may add to a request, as a multiple of the time that connecting took.

That is about 12 round trips. TCP needs 9 to send its first 7 MB, and slows down again whenever it waits for a response.
So a request may take about 5 seconds at a round trip of 300 ms, and 10 seconds at 700 ms.
"""

_MAX_SLOW_START_SECONDS = 10.0  # connecting may also have been slow because the server was waking up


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

    In dynamic mode, the next request gets as many items as the last one would have stored in the allowed time. That is
    `creation_time`, or longer if latency takes up most of it. The size at most halves or quadruples in one step, and a
    failed request halves it.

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
        self.last_seconds = 0.0
        """The duration of the last request that succeeded."""
        self.first_sent_at = math.inf
        """The time at which the first request was sent."""
        self._latencies: dict[Kind, _Latency] = {"object": _Latency(), "reference": _Latency()}
        self._creation_time = settings.creation_time
        self._max_size = max(MAX_DYNAMIC_SIZE, size)
        self.sizes: dict[Kind, int] = {"object": size, "reference": size}
        """The results of `size`. The check after each added item reads them here, which is faster."""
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
        self.sizes[kind] = min(self._max_size, self.most(kind), max(1, round(size)))

    def size(self, kind: Kind) -> int:
        """Return the current number of objects or references that fills a request."""
        return self.sizes[kind]

    def succeeded(self, kind: Kind, count: int, size: int, seconds: float, connection: BaseConnection) -> None:
        """Adapt the sizes after a request that stored `count` items with `size` bytes in `seconds`."""
        seconds = max(seconds, 1e-6)
        self.last_seconds = seconds
        fitting = int(size * self._safe_seconds / seconds)
        self.max_bytes = min(self._accepted_bytes, max(self.max_bytes, fitting))
        if self.mode == "dynamic" and count:
            self._adapt(kind, count, seconds, connection)

    def _adapt(self, kind: Kind, count: int, seconds: float, connection: BaseConnection) -> None:
        self._latencies[kind].record(count, seconds)
        timeouts = connection.timeouts
        safe_seconds = _SAFE_SHARE * min(timeouts.read, timeouts.total or math.inf)
        allowed = self._allowed_seconds(kind, connection.apis.latency, safe_seconds)
        fitting = count * allowed / seconds
        current = self.sizes[kind]
        if seconds <= allowed:
            larger = min(math.ceil(fitting), _MAX_GROWTH * count)
            self._resize(kind, max(current, larger))  # a request that was not full is no reason to shrink
        elif current == 1 and seconds < safe_seconds:
            self._resize(kind, 2)  # only a larger request can show whether the time is latency
        else:
            smaller = max(math.floor(fitting), current // 2)
            self._resize(kind, min(current, smaller))

    def _allowed_seconds(self, kind: Kind, connect_seconds: float, safe_seconds: float) -> float:
        """Return the time that a request may take: the target, unless smaller requests would hardly be faster."""
        target = self._creation_time * _TARGET
        slow_start = min(_SLOW_START_CONNECTS * connect_seconds, _MAX_SLOW_START_SECONDS, safe_seconds)
        latency = max(self._latencies[kind].seconds, slow_start)
        return max(target, latency + min(latency, target))

    def failed(self, kind: Kind) -> None:
        """Halve the dynamic size after a request that timed out, or that the server could not handle."""
        if self.mode == "dynamic":
            self.sizes[kind] = max(1, self.sizes[kind] // 2)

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
            for kind, size in self.sizes.items():
                self._resize(kind, size * factor)
