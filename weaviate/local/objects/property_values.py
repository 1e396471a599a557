"""Validate property values, and convert them to the form that is stored. Dates have nanosecond precision.

Each converter takes a decoded JSON value, and `place`, the property's name for error messages. It raises `Refusal` if
the value is invalid.
"""

import base64
import binascii
import re
from collections.abc import Callable, Mapping
from datetime import UTC, datetime, timedelta, timezone
from hashlib import sha256
from importlib import import_module
from typing import Any

from weaviate._core.definitions import data_type_of
from weaviate.connect.floats import json_number, shortest_float
from weaviate.local.exchange import Refusal, lacking
from weaviate.local.json_values import excerpt, parse_uuid
from weaviate.local.storage.columns import float32s
from weaviate.types import is_list, is_object
from weaviate.version import install_command

RFC3339 = re.compile(
    r"(\d{4})-(\d\d)-(\d\d)T(\d{1,2}):(\d\d):(\d\d)(?:[.,](\d+))?(?:(Z)|([+-])(\d\d):(\d\d))", re.ASCII
)
EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
CALENDAR_CYCLE = timedelta(days=146097)
"""400 years. Python has no year 0, so the year 400 stands in for it."""


def _wrong_type(place: str, wanted: str, value: Any) -> Refusal:
    """Return the error for a value that a property can't hold."""
    return Refusal(f"{place} must be {wanted}, {excerpt(value)} was given")


def _text(value: Any, place: str) -> str:
    """Check that a value is a string, and return it."""
    if not isinstance(value, str):
        raise _wrong_type(place, "a string", value)
    return value


def _integer(value: Any, place: str) -> float:
    """Check that a value is a 64-bit integer, and return it as an int, rounded to the 53-bit precision of float64."""
    if type(value) is not int or not -(2**63) <= value < 2**63:
        raise _wrong_type(place, "an integer", value)
    return json_number(float(value))


def _number(value: Any, place: str) -> float:
    """Check that a value is a number, and return it rounded to float64 precision.

    A whole number that fits into 64 bits is returned as an int, so 3.0 gives 3, as in the server's JSON.
    """
    if type(value) is not float and type(value) is not int:
        raise _wrong_type(place, "a number", value)
    return json_number(float(value))


def _boolean(value: Any, place: str) -> bool:
    """Check that a value is a boolean, and return it."""
    if not isinstance(value, bool):
        raise _wrong_type(place, "a boolean", value)
    return value


def _date(value: Any, place: str) -> str:
    """Check that a value is an RFC 3339 date, and return its normalized text, which keeps the UTC offset."""
    parsed = parse_date(value) if isinstance(value, str) else None
    if parsed is None:
        raise _wrong_type(place, "an RFC 3339 date like 2024-01-31T12:00:00Z", value)
    return parsed[1]


def _uuid(value: Any, place: str) -> str:
    """Check that a value is a UUID, and return its canonical form."""
    try:
        return parse_uuid(_text(value, place))
    except Refusal as refusal:
        raise _wrong_type(place, "a UUID", value) from refusal


def _geo(value: Any, place: str) -> dict[str, float]:
    """Validate geo coordinates, and round them to float32. As on the server, their range is not checked."""
    if not is_object(value):
        raise _wrong_type(place, "an object with latitude and longitude", value)
    names = ("latitude", "longitude")
    given = [_number(value.get(name), f"{place}.{name}") for name in names]
    return dict(zip(names, map(shortest_float, float32s(given)), strict=True))


def _phone(value: Any, place: str) -> dict[str, Any]:
    """Parse a phone number value, and return it with its country code and formatted forms."""
    given, country = (value.get("input"), value.get("defaultCountry")) if is_object(value) else (None, None)
    if not isinstance(given, str) or not isinstance(country, str | None):
        raise _wrong_type(place, "an object with input and optionally defaultCountry", value)
    try:
        library: Any = import_module("phonenumbers")
    except ImportError as error:
        package = f"phone numbers without the package phonenumbers ({install_command('local')})"
        raise Refusal(lacking(package)) from error
    country = (country or "").upper()
    try:
        parsed = library.parse(given, country or None)
    except library.NumberParseException as error:
        raise Refusal(
            f"'{given}' is not a valid phone number: {error}. National numbers need defaultCountry"
        ) from error
    return {
        "input": given,
        **({"defaultCountry": country} if country else {}),
        "countryCode": parsed.country_code,
        "national": parsed.national_number,
        "internationalFormatted": library.format_number(parsed, library.PhoneNumberFormat.INTERNATIONAL),
        "nationalFormatted": library.format_number(parsed, library.PhoneNumberFormat.NATIONAL),
        "valid": library.is_valid_number(parsed),
    }


def _blob(value: Any, place: str) -> str:
    """Check that a value is a base64 string that is not empty, and return it unchanged."""
    try:
        valid = isinstance(value, str) and bool(base64.b64decode(value, validate=True))
    except binascii.Error, ValueError:
        valid = False
    if not valid:
        raise _wrong_type(place, "base64 data that is not empty", value)
    return str(value)


def _blob_hash(value: Any, place: str) -> str:
    """Validate a base64 string, and return its SHA-256 hash, which is stored instead of the data."""
    return sha256(_blob(value, place).encode()).hexdigest()


def _nested(value: Any, definition: Mapping[str, Any], place: str) -> dict[str, Any]:
    """Validate a value of the data type `object`, and convert its nested properties. Null values are kept."""
    if not is_object(value):
        raise _wrong_type(place, "an object", value)
    definitions: dict[str, Any] = {each["name"]: each for each in definition["nestedProperties"]}
    for name in value:
        if name not in definitions:
            raise Refusal(f"{place} has no property '{name}'")
    return {
        name: None if member is None else convert_value(member, definitions[name], f"{place}.{name}")
        for name, member in value.items()
    }


CONVERTERS: Mapping[str, Callable[[Any, str], Any]] = {
    "text": _text,
    "int": _integer,
    "number": _number,
    "boolean": _boolean,
    "date": _date,
    "uuid": _uuid,
    "geoCoordinates": _geo,
    "phoneNumber": _phone,
    "blob": _blob,
    "blobHash": _blob_hash,
}


def convert_value(value: Any, definition: Mapping[str, Any], place: str) -> Any:
    """Validate a property value, and return its stored form. Handles all data types except cross-references."""
    data_type = data_type_of(definition)
    base = data_type.removesuffix("[]")

    def convert(each: Any) -> Any:
        return _nested(each, definition, place) if base == "object" else CONVERTERS[base](each, place)

    if base == data_type:
        return convert(value)
    if not is_list(value):
        raise _wrong_type(place, "a list", value)
    return [convert(each) for each in value]


def parse_date(text: str) -> tuple[int, str] | None:
    """Parse an RFC 3339 date into (nanoseconds since 1970, normalized text). Returns None if it is invalid."""
    match = RFC3339.fullmatch(text)
    if match is None:
        return None
    year, month, day, hour, minute, second = map(int, match.group(1, 2, 3, 4, 5, 6))
    try:
        moment = datetime(year or 400, month, day, hour, minute, second, tzinfo=_time_zone(match))
    except ValueError:
        return None
    fraction = (match[7] or "")[:9]
    since = moment - EPOCH - (timedelta() if year else CALENDAR_CYCLE)
    nanoseconds = (since.days * 86400 + since.seconds) * 10**9 + int(fraction.ljust(9, "0"))
    trimmed = fraction.rstrip("0")
    offset = f"{match[9]}{match[10]}:{match[11]}" if match[9] and (match[10], match[11]) != ("00", "00") else "Z"
    decimals = f".{trimmed}" if trimmed else ""
    return nanoseconds, f"{match[1]}-{match[2]}-{match[3]}T{hour:02}:{match[5]}:{match[6]}{decimals}{offset}"


def _time_zone(match: re.Match[str]) -> timezone:
    """Return the time zone of a date. Raises `ValueError` if it is invalid."""
    if match[8]:
        return UTC
    hours, minutes = int(match[10]), int(match[11])
    if hours > 23 or minutes > 59:
        raise ValueError("zone out of range")
    return timezone(timedelta(hours=hours, minutes=minutes) * (1 if match[9] == "+" else -1))


def nanoseconds(text: str) -> int:
    """Convert an RFC 3339 date to nanoseconds since 1970. Raises `Refusal` if it is invalid."""
    parsed = parse_date(text)
    if parsed is None:
        raise Refusal(f"'{text}' is not an RFC 3339 date: use for example 2024-01-31T12:00:00Z")
    return parsed[0]


def date_text(instant: int) -> str:
    """Format nanoseconds since 1970 as an RFC 3339 date in UTC."""
    seconds, nanoseconds = divmod(instant, 10**9)
    decimals = f".{nanoseconds:09}".rstrip("0") if nanoseconds else ""
    cycles, rest = divmod(timedelta(seconds=seconds), CALENDAR_CYCLE)
    moment = EPOCH + rest
    return f"{moment.year + 400 * cycles:04}-{moment:%m-%dT%H:%M:%S}{decimals}Z"
