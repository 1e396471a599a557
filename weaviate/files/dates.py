"""Reads dates as databases, spreadsheets and people write them, unless they have two meanings."""

from __future__ import annotations

import datetime
import re

from weaviate._core.arguments import rfc3339

_INSTANT = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)", re.ASCII)
_DAY_AND_TIME = re.compile(r"(.*?\d{4}|\d{4}\S*?)(?:[T,]?\s*(\d\d?:\d\d.*))?", re.IGNORECASE)
_TIME = re.compile(r"(\d\d?)(:\d\d)(:\d\d)?(?:\.(\d+))?\s*([AP]M)?\s*(Z|UTC|GMT|[+-]\d\d(?::?\d\d)?)?", re.IGNORECASE)
_ISO = re.compile(r"(?:\d{4}-\d\d-\d\d|\d{8}|\d{4}-?W\d\d(?:-?\d)?)(?:[Tt _]\d\d.*)?", re.ASCII)
"""`fromisoformat` takes more: a Unix time as a day in 1711, and an offset as the time of day."""

_SHORT_DAY = re.compile(r"(\d\d?)([/.-])(\d\d?)\2(\d{4})", re.ASCII)
_DAYS = ("%d.%m.%Y", "%Y/%m/%d", "%Y-%m-%d", "%d %b %Y", "%d %B %Y", "%b %d, %Y", "%B %d, %Y", "%d-%b-%Y")
"""Other forms than ISO 8601. 03/04/2024 is not among them, because it can be in March or in April."""


def is_instant(text: str) -> bool:
    """Return True for the form that servers take as a date."""
    if not _INSTANT.fullmatch(text):
        return False
    try:
        datetime.datetime.fromisoformat(f"2000{text[4:]}" if text.startswith("0000") else text)
    except ValueError:
        return False
    return True


def needs_order(text: str) -> bool:
    """Return True for dates such as 03/04/2024."""
    found = _SHORT_DAY.match(text.strip())
    return found is not None and found[2] != "."


def read_date(cell: str, order: str | None = None) -> str:
    """Return a date as servers take it. Without a time zone it is UTC. Raises `ValueError` for other texts.

    `order`: "dmy" or "mdy", for days that are written in digits with the year at the end.
    """
    if _INSTANT.fullmatch(cell):
        return cell
    text = cell.strip()
    if _ISO.fullmatch(text):
        try:
            return _with_zone(datetime.datetime.fromisoformat(text))
        except ValueError:
            pass
    return _read_parts(text, order)


def _read_parts(text: str, order: str | None) -> str:
    match = _DAY_AND_TIME.fullmatch(text) if len(text) < 100 else None
    if match is None:
        raise ValueError(text)
    day = _read_day(match[1], order)
    time = _TIME.fullmatch(match[2] or "0:00")
    if time is None:
        raise ValueError(text)
    hour, minute, second, fraction, half, zone = time.groups()
    if half:
        if not 1 <= int(hour) <= 12:
            raise ValueError(text)
        hour = str(int(hour) % 12 + (12 if half.upper() == "PM" else 0))
    zone = "" if zone is None else "+00:00" if zone.isalpha() else zone
    fraction = f".{fraction[:6]:0<6}" if fraction else ""
    return _with_zone(datetime.datetime.fromisoformat(f"{day}T{hour:0>2}{minute}{second or ':00'}{fraction}{zone}"))


def _read_day(text: str, order: str | None) -> datetime.date:
    if order and (found := _SHORT_DAY.fullmatch(text)):
        day, month = (found[1], found[3]) if order == "dmy" else (found[3], found[1])
        return datetime.date(int(found[4]), int(month), int(day))
    for form in _DAYS:
        try:
            return datetime.datetime.strptime(text, form).date()  # noqa: DTZ007 - a day has no time zone
        except ValueError:
            continue
    raise ValueError(text)


def _with_zone(moment: datetime.datetime) -> str:
    return rfc3339(moment) if moment.tzinfo else f"{moment.isoformat()}+00:00"
