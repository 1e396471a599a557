"""Helpers to read and validate decoded JSON values, and to format them as the server does."""

import re
import uuid
from decimal import Decimal
from typing import Any

import orjson

from weaviate.local.exchange import Refusal
from weaviate.types import is_object

# Read values that may be missing or malformed: objects, lists, uuids and durations.


UUID = re.compile(r"[0-9a-f]{8}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{4}-?[0-9a-f]{12}", re.IGNORECASE)
SECONDS = {"ms": 0.001, "s": 1, "m": 60, "h": 3600, "d": 86400}
DURATION = rf"(\d+(?:\.\d+)?)({'|'.join(SECONDS)})"


def mapping(value: Any) -> dict[str, Any]:
    """Return `value`, a decoded JSON object, or `{}` if it is None. The type is not checked."""
    return value or {}


def sequence(value: Any) -> list[Any]:
    """Return `value`, a decoded JSON array, or `[]` if it is None. The type is not checked."""
    return value or []


def objects(value: Any) -> list[dict[str, Any]]:
    """Return a JSON array of objects. A null array becomes `[]`, and a null item becomes `{}`."""
    return [each or {} for each in sequence(value)]


def excerpt(value: Any) -> str:
    """Return the beginning of a value's JSON, for error messages."""
    text = orjson.dumps(value).decode()
    return text if len(text) <= 80 else f"{text[:80]}..."


def optional_object(what: str, value: Any) -> dict[str, Any]:
    """Return an object of a request, or `{}` for None. Raises `Refusal` for any other value."""
    if value is not None and not is_object(value):
        raise Refusal(f"{what} must be an object, {excerpt(value)} was given")
    return mapping(value)


def parse_uuid(text: str) -> str:
    """Return a UUID in its canonical form. A URN and braces are accepted, as on the server."""
    if not UUID.fullmatch(text.removeprefix("urn:uuid:").strip("{}")):
        raise Refusal(f"'{text}' is not a valid UUID")
    return str(uuid.UUID(text))


def check_unchanged(what: str, old: Any, new: Any) -> None:
    """Raise `Refusal` if an update changes an immutable setting from `old` to `new`. `what` names the setting."""
    if old != new:
        raise Refusal(f"{what} can't be changed from {excerpt(old)} to {excerpt(new)}")


def seconds_of(duration: str) -> float:
    """Convert a duration such as "7d" or "1h30m" to seconds. Raises `Refusal` if it is invalid."""
    if not re.fullmatch(f"0|(?:{DURATION})+", duration):
        raise Refusal(f"'{duration}' is not a duration: use a number and one of {', '.join(SECONDS)}, as in 7d")
    return sum(float(number) * SECONDS[unit] for number, unit in re.findall(DURATION, duration))


# Format values as the server does in group names, in prompts, and in the texts that it embeds.


ESCAPED = {ord(each): f"\\u{ord(each):04x}" for each in "<>&\u2028\u2029"}


def json_text(value: Any) -> str:
    """Return JSON as Go writes it: with sorted keys, and safe for HTML."""
    return orjson.dumps(value, option=orjson.OPT_SORT_KEYS).decode().translate(ESCAPED)


def value_text(value: Any, *, smallest: int = -4, largest: int = 6, width: int = 3) -> str:
    """Format a value as a string, as the server's Go code does.

    Numbers below 10**smallest, or of at least 10**largest, use scientific notation. `width` is the minimum width of the
    exponent, including its sign.
    """
    if isinstance(value, bool):
        return "true" if value else "false"
    if is_object(value):
        return f"map[{' '.join(f'{key}:{value_text(value[key])}' for key in sorted(value))}]"
    if not isinstance(value, int | float):
        return str(value)
    number = Decimal(repr(float(value))).normalize()
    if not number or smallest <= number.adjusted() < largest:
        return f"{number:f}"
    return f"{number.scaleb(-number.adjusted()):f}e{number.adjusted():+0{width}}"
