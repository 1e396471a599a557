"""Keep the failed items of a batch, report them to the program, and discard them once they have been read."""

import logging
from collections import Counter
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import cached_property
from inspect import CO_ASYNC_GENERATOR
from traceback import walk_tb

from weaviate.batch.payloads import Kind
from weaviate.batch.results import BatchSnapshot, FailedItem
from weaviate.batch.settings import BatchSettings
from weaviate.exceptions import BatchError

MAX_UNREAD = 10_000
"""The maximum number of failures from earlier blocks that are kept if the program has not read them."""

MAX_HANDLED = 100
"""The maximum number of failures that are kept after the program has read them or a callback has received them.

This limit applies once two `with` blocks have been open at the same time.
"""

_LOG = logging.getLogger("weaviate")
_NOTHING = BatchSnapshot(0, 0, 0, 0, 0, 0)


@dataclass(slots=True, eq=False)
class Failure:
    """A failed item, with flags for the ways in which the program has been told about it.

    `keys` is set for an item that was never queued, because the call that added it raised the error of an earlier
    request. If an item with one of these keys is added again, the failure is withdrawn.
    """

    item: FailedItem
    keys: tuple[object, ...] = ()
    is_read: bool = False
    is_called_back: bool = False
    is_reported: bool = False  # in a `BatchError`, or in the results that a call has returned
    is_withdrawn: bool = False


@dataclass(slots=True, eq=False)
class _Unlisted:
    """A count of failures whose details were discarded to limit memory."""

    number: int
    is_read: bool


@dataclass(frozen=True)
class Report:
    """The failures and item counts of one or more `with client.batch` blocks. Reports are combined with `+`."""

    failures: tuple[Failure, ...] = ()
    counts: BatchSnapshot = _NOTHING
    unlisted: tuple[_Unlisted, ...] = ()

    def __add__(self, other: Report) -> Report:
        return Report(self.failures + other.failures, sum_of(self.counts, other.counts), self.unlisted + other.unlisted)

    def read_number(self) -> int:
        """Return the number of failures, and mark them as read. Only the first call iterates over all failures."""
        withdrawn = sum(each.is_withdrawn for each in self._withdrawable_after_reading)
        return len(self.failures) - withdrawn + sum(each.number for each in self.unlisted)

    @cached_property
    def _withdrawable_after_reading(self) -> list[Failure]:
        """Mark all failures as read, and return the failures that are removed if their item is added again."""
        self.read_unlisted()
        read(self.failures)
        return [each for each in self.failures if each.keys]

    def read_unlisted(self) -> None:
        """Mark the failures that have only a count and no details as read, so the next `with` block discards them."""
        for each in self.unlisted:
            each.is_read = True

    def unread(self) -> Report:
        """Return the report that the next `with` block starts with: the unread failures, and no item counts."""
        failures = tuple(each for each in self.failures if not (each.is_read or each.is_withdrawn))
        unread = Report(failures, unlisted=tuple(each for each in self.unlisted if not each.is_read))
        return unread._without(failures[:-MAX_UNREAD])

    def trimmed(self) -> Report:
        """Return a copy that lists only the most recent failures. The older failures are still counted."""
        handled = [each for each in self.failures if each.is_read or each.is_called_back]
        rest = self._without(handled[:-MAX_HANDLED])
        return rest._without(rest.failures[:-MAX_UNREAD])

    def _without(self, failures: Sequence[Failure]) -> Report:
        """Return a report in which these failures are only counted, and no longer listed."""
        if not failures:
            return self
        numbers = Counter(each.is_read for each in failures if not each.is_withdrawn)
        for each in self.unlisted:
            numbers[each.is_read] += each.number
        gone = set(failures)
        unlisted = tuple(_Unlisted(number, is_read) for is_read, number in numbers.items())
        return Report(tuple(each for each in self.failures if each not in gone), self.counts, unlisted)


def sum_of(first: BatchSnapshot, second: BatchSnapshot) -> BatchSnapshot:
    """Add two snapshots field by field."""
    return BatchSnapshot(*(getattr(first, name) + getattr(second, name) for name in BatchSnapshot.__match_args__))


def read(failures: Iterable[Failure], kind: Kind | None = None) -> list[FailedItem]:
    """Return the failed items, optionally of one kind only, and mark them as read.

    A failure that was withdrawn, because its item was added again, is skipped. The next `with` block discards failures
    that were read.
    """
    found = [each for each in failures if not each.is_withdrawn and kind in {None, each.item.kind}]
    for failure in found:
        failure.is_read = True
    return [failure.item for failure in found]


def raise_for(failures: Sequence[Failure]) -> None:
    """Raise `BatchError` for these failures, if there are any, and mark them as read."""
    for failure in failures:
        failure.is_reported = True
    if failed := read(failures):
        raise BatchError(failed)


def report_failures(own: Sequence[Failure], unowned: Sequence[Failure], settings: BatchSettings) -> None:
    """At the end of a block, raise `BatchError` for its failures, or log them if the program has turned that off.

    By default, a block raises those of its `own` failures that no call inside it has reported. `unowned` has the
    failures of items that belong to no block. They are only logged, because they may contain another user's data.
    """
    logged = unowned if settings.block_raises else (*own, *unowned)
    if unread := [each for each in logged if not (each.is_read or each.is_reported or each.is_withdrawn)]:
        _LOG.warning("%d item(s) of the batch failed: see batch.failed_objects and failed_references", len(unread))
    if settings.block_raises:
        raise_for([each for each in own if settings.raise_on_error or not each.is_reported])


def arose_in_async_generator(error: BaseException) -> bool:
    """Return True if the innermost frame of an exception is an async generator, as when `break` closes one."""
    frames = [frame for frame, _ in walk_tb(error.__traceback__)]
    return bool(frames and frames[-1].f_code.co_flags & CO_ASYNC_GENERATOR)


def log_closed_generator(own: Sequence[Failure], error: BaseException | None) -> None:
    """Log the failures of a block if `error` has closed its generator. No exception tells the program about them."""
    if error is None or isinstance(error, Exception):
        return
    is_closed = isinstance(error, GeneratorExit) or arose_in_async_generator(error)  # `asyncio.run` cancels one
    if is_closed and (unread := [each for each in own if not (each.is_read or each.is_withdrawn)]):
        _LOG.warning(
            "%d item(s) of the batch were not stored, or may not be, when a generator was closed inside its `with` "
            "block: see batch.failed_objects. Close an async generator before its client, with contextlib.aclosing.",
            len(unread),
        )
