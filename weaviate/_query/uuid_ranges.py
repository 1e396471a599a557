"""Tracks the uuids that an export has not read yet, as ranges that can be read in parallel."""

from dataclasses import dataclass
from itertools import pairwise

from weaviate._core.uuids import uuid_text

END = 2**128
"""The exclusive end of all uuids as numbers: the highest uuid plus 1."""

_MOST_BATCHES = 100_000
"""The maximum number of batches assumed when a range is split. A higher estimate means unevenly spread uuids."""

_SPARE_OBJECTS = 50
"""The margin that is added to the estimated size of a range's last page, so that another page is rarely needed."""


@dataclass(eq=False, slots=True)
class UuidRange:
    """The uuids, as numbers, from `start` up to but not including `end`.

    `step` is the size of a section that holds about one batch, or `END` if that is unknown. `is_active` is True while
    the range is being read.
    """

    start: int = 0
    end: int = END
    step: int = END
    is_active: bool = False

    def page_size(self, batch_size: int) -> int:
        """Return the limit for the next cursor request in this range.

        A cursor does not stop at `end`, so the limit of the last page is lowered to avoid reading objects for nothing.

        >>> UuidRange(0, 2**120, step=2**122).page_size(1000)
        300
        """
        if END in {self.end, self.step}:
            return batch_size
        expected = batch_size * (self.end - self.start) // self.step
        return min(batch_size, expected + _SPARE_OBJECTS)


class UuidRanges:
    """The ranges that are left to read. At most `parallel` ranges are read at the same time.

    If there are fewer ranges than `parallel`, a range is split after its next read.

    >>> ranges = UuidRanges(parallel=2)
    >>> first = ranges.take()
    >>> ranges.advance(first, 2**126, 2**126)
    >>> ranges.position
    '4-a,a-'
    """

    def __init__(self, parallel: int, position: str | None = None) -> None:
        self._parallel = parallel
        self._ranges = [UuidRange()] if position is None else list(map(_decode, position.split(",")))
        self._is_first = True

    @property
    def position(self) -> str | None:
        """The remaining ranges as a string for `UuidRanges(parallel, position)`. None if nothing is left."""
        return ",".join(map(_encode, self._ranges)) or None

    def idle_copy(self) -> UuidRanges:
        """Return a copy in which no range is being read."""
        copy = UuidRanges(self._parallel)
        copy._ranges = [UuidRange(part.start, part.end, part.step) for part in self._ranges]
        return copy

    def take(self) -> UuidRange | None:
        """Mark an idle range as active and return it. Return None if no further read can start now.

        Only one range is active until the first read has finished.
        """
        active = sum(part.is_active for part in self._ranges)
        most_active = 1 if self._is_first else self._parallel
        if active < most_active:
            for part in self._ranges:
                if not part.is_active:
                    part.is_active = True
                    return part
        return None

    def advance(self, part: UuidRange, start: int, step: int) -> None:
        """Record that `part` was read up to `start`, and that the next batch spans a range of about `step` uuids."""
        self._is_first = part.is_active = False
        part.start, part.step = start, max(step, 1)
        if start >= part.end:
            self._ranges.remove(part)
        else:
            self._share(part)

    def _share(self, part: UuidRange) -> None:
        """Split the unread part of a range, so that up to `parallel` ranges can be read at the same time."""
        rest = min(part.end - part.start, part.step * _MOST_BATCHES)
        count = min(self._parallel - len(self._ranges) + 1, rest // part.step)
        if count > 1:
            size = rest // count
            starts = [rounded(part.start + size * number, size) for number in range(1, count)]
            self._ranges += [
                UuidRange(start, end, part.step) for start, end in zip(starts, [*starts[1:], part.end], strict=True)
            ]
            part.end = starts[0]


def divided(first: int, last: int, count: int) -> list[str]:
    """Split all uuids into at most `count` ranges, and return each range as a position string.

    The boundaries are evenly spaced between `first` and `last`, where most of the stored uuids are expected.

    >>> divided(0, 2**127, 2)
    ['0-4', '4-']
    """
    size = (last - first) // count
    starts = [0, *sorted({rounded(first + size * number, size) for number in range(1, count)} - {0}), END]
    return [_encode(UuidRange(start, end)) for start, end in pairwise(starts)]


def rounded(number: int, size: int) -> int:
    """Round a boundary down by at most a 16th of the range's `size`, so that few uuid prefixes cover the range."""
    unit = 1 << max(0, size.bit_length() - 5) // 4 * 4
    return number - number % unit


def boundary(before: int, after: int) -> int:
    """Return a number with as many trailing hex zeros as possible, greater than `before` and at most `after`."""
    unit = 1 << ((before ^ after).bit_length() - 1) // 4 * 4
    return after - after % unit


def prefixes(start: int, end: int) -> list[str]:
    """Return the shortest list of uuid prefixes that covers exactly the range from `start` up to `end`.

    >>> prefixes(0x5E << 120, 0x70 << 120)
    ['5e', '5f', '6']
    """
    found: list[str] = []
    while start < end:
        digits, size = 32, 1
        while digits and start % (16 * size) == 0 and start + 16 * size <= end:
            digits, size = digits - 1, 16 * size
        hyphens = sum(digits > before for before in (8, 12, 16, 20))
        found.append(uuid_text(start)[: digits + hyphens])
        start += size
    return found


def _encode(part: UuidRange) -> str:
    return f"{_short(part.start)}-{_short(part.end)}"


def _short(number: int) -> str:
    """Return a boundary as hex digits without trailing zeros. `END` becomes the empty string."""
    return "" if number == END else f"{number:032x}".rstrip("0") or "0"


def _decode(text: str) -> UuidRange:
    start, end = text.split("-")
    return UuidRange(_boundary(start), _boundary(end))


def _boundary(text: str) -> int:
    if len(text) > 32:
        raise ValueError("a uuid has 32 digits")
    return int(text.ljust(32, "0"), 16) if text else END
