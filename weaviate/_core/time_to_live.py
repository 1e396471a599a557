"""The time to live (TTL) of a class's objects: how servers read `objectTtlConfig`, and its duration in words."""

import re
import time
from collections.abc import Collection, Iterator, Mapping
from numbers import Integral
from typing import Any, NamedTuple

from weaviate._core.arguments import count_text
from weaviate.types import is_list_or_tuple, is_mapping

TIMESTAMPS = {"_creationTimeUnix": "its creation", "_lastUpdateTimeUnix": "its last update"}
_DURATION = re.compile("(default|object)?(ttl|timetolive)(offset|seconds|days)?")
_UNITS = (("day", 86_400), ("hour", 3_600), ("minute", 60))

_FIRST_RIGHT_TIMESTAMP = 10**9
"""September 2001, in seconds. Servers compare timestamps as text, so one between 1970 and then can be after today."""

_LONGEST_SECONDS = 2**63 // 10**9
"""About 292 years. Servers keep a duration in nanoseconds, and a longer one overflows."""


class TimeToLive(NamedTuple):
    """Objects expire `seconds` after `start`, which is a date property or the name of a timestamp."""

    start: str
    seconds: int

    @classmethod
    def of(cls, definition: Mapping[str, Any]) -> TimeToLive | None:
        """Return the time to live of a class, or None if it is off or so malformed that servers reject it."""
        settings = {key.lower(): value for key, value in _settings(definition).items()}
        start = settings.get("deleteon")
        seconds = settings.get("defaultttl", 0)
        if settings.get("enabled") and isinstance(start, str) and isinstance(seconds, Integral):  # also NumPy's ints
            return cls(start.strip(), int(seconds))
        return None

    @classmethod
    def hiding(cls, definition: Mapping[str, Any]) -> TimeToLive | None:
        """Return the time to live of a class if it has `filterExpiredObjects`, and otherwise None."""
        hides = any(key.lower() == "filterexpiredobjects" and value for key, value in _settings(definition).items())
        return cls.of(definition) if hides else None

    @property
    def is_by_timestamp(self) -> bool:
        """True if the time counts from the creation or the last update of an object."""
        return self.start in TIMESTAMPS

    @property
    def is_too_long(self) -> bool:
        """True if servers miscalculate this duration, and may delete every object at once."""
        if self.is_by_timestamp and 0 < time.time() - self.seconds < _FIRST_RIGHT_TIMESTAMP:
            return True
        return self.seconds > _LONGEST_SECONDS

    def __str__(self) -> str:
        start = TIMESTAMPS.get(self.start, f"its date in {self.start}")
        return f"{duration_text(abs(self.seconds))} {'before' if self.seconds < 0 else 'after'} {start}"


def duration_text(seconds: int) -> str:
    """Return an exact duration in the largest unit that divides it, such as "90 seconds" or "90 days"."""
    for unit, length in _UNITS:
        if seconds and seconds % length == 0:
            return count_text(seconds // length, unit)
    text = count_text(seconds, "second")
    for unit, length in _UNITS:
        if seconds >= 2 * length:
            return f"{text} (about {count_text(round(seconds / length), unit)})"
    return text


def check_duration(name: str, given: Mapping[str, Any], stored: Mapping[str, Any], known: Collection[str]) -> None:
    """Raise `ValueError` if `given` turns on or changes a time to live with an unknown key and no duration.

    The unknown key may be meant as the duration, and so may a key elsewhere that is named like one. The server
    would drop it, and delete objects after 0 seconds or after the stored duration. `stored` is the class that `given`
    is merged into, or {}. `known` has the keys of the section.
    """
    settings = _settings(given)
    before = _settings(stored)
    merged = {key.lower(): value for key, value in (*before.items(), *settings.items())}
    duration = {key.lower(): value for key, value in settings.items()}.get("defaultttl")
    if not settings or not merged.get("enabled") or duration:
        return
    understood = {key.lower() for key in (*known, *before)}
    unknown = [key for key in settings if key.lower() not in understood and (duration is None or _is_duration(key))]
    unknown += _misplaced_durations(given)
    if unknown:
        raise ValueError(
            f"objectTtlConfig of class {name} has no duration, and the server would ignore "
            f"{' and '.join(map(repr, unknown))}, so objects could be deleted at once. Give the duration as "
            "'defaultTtl', in seconds, inside objectTtlConfig: 7776000 is 90 days, and 0 lets objects expire at the "
            f"date in deleteOn. The keys of that section are {', '.join(sorted(known))}"
        )


def check_kept_duration(name: str, changed: Mapping[str, Any], stored: Mapping[str, Any]) -> None:
    """Raise `ValueError` if an update replaces the duration of a time to live by None, which servers read as 0."""
    old = TimeToLive.of(stored)
    if old and old.seconds and TimeToLive.of(changed) and "defaultTtl" not in _settings(changed):
        raise ValueError(
            f"defaultTtl of class {name} is None, which the server reads as 0 seconds, so objects could be deleted "
            'at once. To turn the time to live off, give "enabled": False'
        )


def _is_duration(key: object) -> bool:
    return _DURATION.fullmatch(str(key).replace("_", "").lower()) is not None


def _misplaced_durations(value: Any) -> Iterator[str]:
    """Yield the keys of a definition, outside of `objectTtlConfig`, that are named like a duration."""
    if is_list_or_tuple(value):
        for item in value:
            yield from _misplaced_durations(item)
    elif is_mapping(value):
        for key, item in value.items():
            if isinstance(item, int | float | str) and _is_duration(key):
                yield key
            elif str(key).lower() != "objectttlconfig":
                yield from _misplaced_durations(item)


def _settings(definition: Mapping[str, Any]) -> dict[str, Any]:
    """Return the settings that are not null. Servers match the section's name in any case."""
    sections = [value for key, value in definition.items() if str(key).lower() == "objectttlconfig"]
    return {str(key): item for each in sections if is_mapping(each) for key, item in each.items() if item is not None}
