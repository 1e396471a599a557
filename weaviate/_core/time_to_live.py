"""The time to live (TTL) of a class's objects: how servers read `objectTtlConfig`, and its duration in words."""

from __future__ import annotations

import time
from typing import TYPE_CHECKING, Any, NamedTuple

from weaviate._core.arguments import count_text
from weaviate.types import is_mapping

if TYPE_CHECKING:
    from collections.abc import Collection, Mapping

_TIMESTAMPS = {"_creationTimeUnix": "its creation", "_lastUpdateTimeUnix": "its last update"}
_DURATION_NAMES = frozenset({"defaultttl", "timetolive", "ttl", "ttloffset"})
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
        if settings.get("enabled") and isinstance(start, str) and isinstance(seconds, int):
            return cls(start.strip(), seconds)
        return None

    @property
    def is_by_timestamp(self) -> bool:
        """True if the time counts from the creation or the last update of an object."""
        return self.start in _TIMESTAMPS

    @property
    def is_too_long(self) -> bool:
        """True if servers miscalculate this duration, and may delete every object at once."""
        if self.is_by_timestamp and 0 < time.time() - self.seconds < _FIRST_RIGHT_TIMESTAMP:
            return True
        return self.seconds > _LONGEST_SECONDS

    def __str__(self) -> str:
        start = _TIMESTAMPS.get(self.start, f"its date in {self.start}")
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

    The unknown key may be meant as the duration, and so may a key beside the section that is named like one. The server
    would drop it, and delete objects after 0 seconds or after the stored duration. `stored` is the class that `given`
    is merged into, or {}. `known` has the keys of the section.
    """
    settings = _settings(given)
    before = _settings(stored)
    merged = {key.lower(): value for key, value in (*before.items(), *settings.items())}
    if not merged.get("enabled") or "defaultttl" in map(str.lower, settings):
        return
    understood = {key.lower() for key in (*known, *before)}
    unknown = [key for key in settings if key.lower() not in understood]
    unknown += [key for key in given if settings and str(key).replace("_", "").lower() in _DURATION_NAMES]
    if unknown:
        raise ValueError(
            f"objectTtlConfig of class {name} has no duration, and the server would ignore "
            f"{' and '.join(map(repr, unknown))}, so objects could be deleted at once. Give the duration as "
            "'defaultTtl', in seconds, inside objectTtlConfig: 7776000 is 90 days, and 0 lets objects expire at the "
            "date in deleteOn"
        )


def _settings(definition: Mapping[str, Any]) -> dict[str, Any]:
    """Return the settings that are not null. Servers match the section's name in any case."""
    sections = [value for key, value in definition.items() if str(key).lower() == "objectttlconfig"]
    return {str(key): item for each in sections if is_mapping(each) for key, item in each.items() if item is not None}
