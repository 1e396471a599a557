"""Helpers for decoded JSON."""

from __future__ import annotations

import re
import uuid
from typing import Any

import orjson

from weaviate.local.errors import Refusal

UUID = re.compile(r"[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}", re.IGNORECASE)
SECONDS = {"ms": 0.001, "s": 1, "m": 60, "h": 3600, "d": 86400}
DURATION = rf"(\d+(?:\.\d+)?)({'|'.join(SECONDS)})"


def mapping(value: Any) -> dict[str, Any]:
    """Return a JSON object, or an empty one for null."""
    return value or {}


def sequence(value: Any) -> list[Any]:
    """Return a JSON array, or an empty one for null."""
    return value or []


def objects(value: Any) -> list[dict[str, Any]]:
    """Return a JSON array of objects. Null becomes empty, also inside."""
    return [each or {} for each in sequence(value)]


def excerpt(value: Any) -> str:
    """Return the beginning of a value's JSON, for error messages."""
    text = orjson.dumps(value).decode()
    return text if len(text) <= 80 else f"{text[:80]}..."


def parse_uuid(text: str) -> str:
    """Return a UUID in its canonical form. A URN and braces are accepted, as on the server."""
    if not UUID.fullmatch(text.removeprefix("urn:uuid:").strip("{}")):
        raise Refusal(f"'{text}' is not a valid UUID")
    return str(uuid.UUID(text))


def check_unchanged(what: str, old: Any, new: Any) -> None:
    """Raise an error if an update changes a setting that is fixed."""
    if old != new:
        raise Refusal(f"{what} can't be changed from {excerpt(old)} to {excerpt(new)}")


def seconds_of(duration: str) -> float:
    """Return the length of a duration like 7d or 1h30m."""
    if not re.fullmatch(f"0|(?:{DURATION})+", duration):
        raise Refusal(f"'{duration}' is not a duration: use a number and one of {', '.join(SECONDS)}, as in 7d")
    return sum(float(number) * SECONDS[unit] for number, unit in re.findall(DURATION, duration))
