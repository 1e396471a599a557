"""The failures that a batch keeps, and when it forgets them."""

from __future__ import annotations

import warnings
from collections import Counter
from dataclasses import dataclass
from functools import cached_property
from typing import TYPE_CHECKING

from weaviate.batch.results import BatchSnapshot
from weaviate.exceptions import BatchError

if TYPE_CHECKING:
    from collections.abc import Iterable, Sequence

    from weaviate.batch.items import Kind
    from weaviate.batch.results import FailedItem
    from weaviate.batch.settings import BatchSettings

MAX_UNREAD = 10_000
"""The number of failures of earlier blocks that are kept for a program that has not read them."""

MAX_HANDLED = 100
"""The number of failures of overlapping blocks that are kept although the program or its callback has seen them."""

_NOTHING = BatchSnapshot(0, 0, 0, 0, 0, 0)


@dataclass(slots=True, eq=False)
class Failure:
    """A failed item, and what the program knows of it.

    `keys` identify an item whose call raised an earlier error. Adding that item again withdraws the failure.
    """

    item: FailedItem
    keys: tuple[object, ...] = ()
    is_read: bool = False
    is_called_back: bool = False
    is_warned_of: bool = False
    is_withdrawn: bool = False


@dataclass(slots=True, eq=False)
class _Unlisted:
    """Failures of which only the number is kept."""

    number: int
    is_read: bool


@dataclass(frozen=True)
class Report:
    """The failures and counts of one or more blocks."""

    failures: tuple[Failure, ...] = ()
    counts: BatchSnapshot = _NOTHING
    unlisted: tuple[_Unlisted, ...] = ()

    def __add__(self, other: Report) -> Report:
        return Report(self.failures + other.failures, sum_of(self.counts, other.counts), self.unlisted + other.unlisted)

    def read_number(self) -> int:
        """Return the number of failures, which counts as reading them. Only the first call looks at all."""
        withdrawn = sum(each.is_withdrawn for each in self._refusals_after_reading)
        return len(self.failures) - withdrawn + sum(each.number for each in self.unlisted)

    @cached_property
    def _refusals_after_reading(self) -> list[Failure]:
        self.read_unlisted()
        read(self.failures)
        return [each for each in self.failures if each.keys]

    def read_unlisted(self) -> None:
        """Let the next block forget the failures of which only the number is kept."""
        for each in self.unlisted:
            each.is_read = True

    def unread(self) -> Report:
        """Return what the next block starts with: no counts, and the failures that the program has not read."""
        failures = tuple(each for each in self.failures if not (each.is_read or each.is_withdrawn))
        unread = Report(failures, unlisted=tuple(each for each in self.unlisted if not each.is_read))
        return unread._without(failures[:-MAX_UNREAD])

    def trimmed(self) -> Report:
        """Return the same numbers with only the latest failures."""
        handled = [each for each in self.failures if each.is_read or each.is_called_back]
        rest = self._without(handled[:-MAX_HANDLED])
        return rest._without(rest.failures[:-MAX_UNREAD])

    def _without(self, failures: Sequence[Failure]) -> Report:
        if not failures:
            return self
        numbers = Counter(each.is_read for each in failures if not each.is_withdrawn)
        for each in self.unlisted:
            numbers[each.is_read] += each.number
        gone, unlisted = set(failures), tuple(_Unlisted(number, is_read) for is_read, number in numbers.items())
        return Report(tuple(each for each in self.failures if each not in gone), self.counts, unlisted)


def sum_of(first: BatchSnapshot, second: BatchSnapshot) -> BatchSnapshot:
    """Return the counts of two blocks together."""
    return BatchSnapshot(*(getattr(first, name) + getattr(second, name) for name in BatchSnapshot.__match_args__))


def read(failures: Iterable[Failure], kind: Kind | None = None) -> list[FailedItem]:
    """Return failed items to the program. The next block forgets them."""
    found = [each for each in failures if not each.is_withdrawn and kind in {None, each.item.kind}]
    for failure in found:
        failure.is_read = True
    return [failure.item for failure in found]


def report_failures(own: Sequence[Failure], unowned: Sequence[Failure], settings: BatchSettings) -> None:
    """Raise or warn at the end of a block. Items of no block are only counted: they may be somebody else's data."""
    candidates = unowned if settings.raise_on_error or settings.has_own_callback else (*own, *unowned)
    if new := [each for each in candidates if not (each.is_read or each.is_warned_of or each.is_called_back)]:
        for failure in new:
            failure.is_warned_of = True
        warnings.warn(
            f"{len(new)} item(s) of the batch were not stored: see batch.failed_objects and batch.failed_references",
            stacklevel=3,
        )
    if settings.raise_on_error and (failed := read(own)):
        raise BatchError(failed)
