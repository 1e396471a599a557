"""The items of one batch request, the ways to split them, and their results."""

from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from itertools import groupby
from typing import Any

from weaviate.batch._engine.items import Item
from weaviate.batch._engine.outcomes import Answer
from weaviate.batch._engine.senders import Sender
from weaviate.connect.fallback import Fallback
from weaviate.types import JsonObject


@dataclass
class Chunk:
    """Items that are sent in one request, with the number of retries that they have had for each kind of error.

    After a gRPC message has failed, `fallback` makes the next attempt use the REST API. If `check_at` is set, the items
    were already stored, but an earlier request that timed out may still overwrite or duplicate them. They are looked up
    at that time.

    If the chunk is a part of a request that timed out, `whole` has all items of that request. They fail together when
    one part has no retry left, so that a stalled server does not cost a timeout for each part.

    `sent_as` is the digest of the credentials in the last request. `is_renewed` is True if they were just renewed after
    a rejection, which makes the next rejection final.

    If the server has just refused these references because they start from aliases, `sources` has the class of each.
    """

    items: list[Item]
    timeouts: int = 0
    connection_errors: int = 0
    rejections: int = 0
    saw_restart: bool = False
    fallback: Fallback = field(default_factory=Fallback)
    check_at: float | None = None
    whole: Sequence[Item] = ()
    sent_as: object = None
    is_renewed: bool = False
    sources: dict[str, str] = field(default_factory=dict[str, str])

    @property
    def size(self) -> int:
        """The number of bytes in the items."""
        return sum([len(item.payload) for item in self.items])

    @property
    def context(self) -> str:
        """A description of the request for error messages, such as "Create objects in batch"."""
        return f"Create {self.items[0].kind}s in batch"

    @property
    def is_new_attempt(self) -> bool:
        """False if the chunk only completes the last attempt of its items: by a lookup, or by following an alias."""
        return self.check_at is None and not self.sources

    def take_sources(self) -> dict[str, str]:
        """Return `sources` for one request, and forget them. An alias can move before a retry."""
        sources = self.sources
        self.sources = {}
        return sources

    def parts(self, size: int) -> list[Chunk]:
        """Split this chunk into chunks of at most `size` items. They are in reverse order, for use as a stack."""
        starts = reversed(range(0, len(self.items), size))
        return [replace(self, items=self.items[start : start + size]) for start in starts]

    def by_credentials(self) -> list[Chunk]:
        """Split this chunk wherever the credentials of its items change. The chunks are in reverse order."""
        runs = groupby(self.items, lambda item: item.sender and item.sender.credentials)
        parts = [list(run) for _, run in runs]
        return [replace(self, items=part) for part in reversed(parts)]

    def halves(self) -> list[Chunk]:
        """Split a chunk of several items into two halves by bytes, in reverse order."""
        missing = self.size / 2
        middle = 0
        while middle < len(self.items) - 1 and missing > 0:
            missing -= len(self.items[middle].payload)
            middle += 1
        return [replace(self, items=self.items[middle:]), replace(self, items=self.items[:middle])]


@dataclass
class Result:
    """The outcome of a `Delivery`.

    `lists` has a list of final item results for each response and caller, to pass to the callback. `by_item` has the
    server's result for each item, by sequence number. `errors` has the errors of requests that failed for good.
    """

    lists: list[tuple[Sender | None, list[Any]]] = field(default_factory=list[tuple["Sender | None", list[Any]]])
    by_item: dict[int, JsonObject] = field(default_factory=dict[int, "JsonObject"])
    errors: list[Exception] = field(default_factory=list[Exception])

    def add_final(self, answers: Sequence[Answer]) -> None:
        """Keep the final results of a response for the callback. Callers who share a key get separate lists."""
        by_caller: dict[object, tuple[Sender | None, list[Any]]] = {}
        for item, result, _ in answers:
            _, results = by_caller.setdefault(item.sender and item.sender.caller, (item.sender, []))
            if result:
                results.append(result)
        self.lists += by_caller.values()
