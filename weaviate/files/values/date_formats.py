"""Parses dates in the formats that databases, spreadsheets and people write.

An ambiguous date, such as 03/04/2024 or 25/03/24, is parsed only if its order or its format is given.
"""

import datetime
import re
from collections.abc import Collection
from contextlib import suppress
from enum import Enum, auto
from functools import lru_cache

from weaviate._core.arguments import rfc3339
from weaviate.files.values.cell_formats import TypedCell, digit_shapes

_INSTANT = re.compile(r"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)", re.ASCII)
_DAY_AND_TIME = re.compile(r"(.*?\d{4}|\d{4}\S*?)(?:[T,]?\s*(\d\d?:\d\d.*))?", re.IGNORECASE)
_TIME = re.compile(r"(\d\d?)(:\d\d)(:\d\d)?(?:\.(\d+))?\s*([AP]M)?\s*(Z|UTC|GMT|[+-]\d\d(?::?\d\d)?)?", re.IGNORECASE)
_ISO = re.compile(r"(?:\d{4}-\d\d-\d\d|\d{8}|\d{4}-?W\d\d(?:-?\d)?)(?:[Tt _]\d\d.*)?", re.ASCII)
"""The ISO 8601 forms that are passed to `fromisoformat`.

That function accepts too much: it reads a Unix time as a day in 1711, and an offset as the time of day.
"""

_SHORT_DAY = re.compile(r"(\d\d?)([/.-])(\d\d?)\2(\d{4})", re.ASCII)
_SHORT_YEAR = re.compile(r"\d\d?([/. -])(\d\d?|[A-Za-z]{3})\1\d\d(?:,? (\d\d?:\d\d)(:\d\d)?( [AP]M)?)?", re.ASCII)
_WEEKDAY = re.compile(r"(?:Mon|Tues?|Wed(?:nes)?|Thu(?:rs)?|Fri|Sat(?:ur)?|Sun)(?:day)?,? ")
_DAY_FORMATS = (
    *("%d.%m.%Y", "%Y/%m/%d", "%Y-%m-%d", "%Y.%m.%d", "%Y.%m.%d.", "%Y-%m"),
    *("%d %b %Y", "%d %B %Y", "%b %d, %Y", "%B %d, %Y", "%b %d %Y", "%B %d %Y", "%d-%b-%Y"),
)
"""The accepted date formats besides ISO 8601. 03/04/2024 is left out, because it can be in March or in April."""


class DateShape(Enum):
    """The evidence that a cell gives for the format of the dates in its column."""

    DAY_FIRST = auto()  # 25/03/2024
    MONTH_FIRST = auto()  # 03/25/2024
    OPEN = auto()  # 03/04/2024
    SAME = auto()  # 03/03/2024
    DAY_FIRST_WITH_POINTS = auto()  # 25.03.2024
    MONTH_FIRST_WITH_POINTS = auto()  # 03.25.2024
    OPEN_WITH_POINTS = auto()  # 04.03.2024
    SHORT_YEAR = auto()  # 25/03/24
    OTHER = auto()  # 2024-03-25, 03.03.2024, or no date


def is_instant(text: str) -> bool:
    """Return True for a valid RFC 3339 timestamp with a time zone, which is the format of the server's `date` type."""
    if not _INSTANT.fullmatch(text):
        return False
    try:
        datetime.datetime.fromisoformat(f"2000{text[4:]}" if text.startswith("0000") else text)
    except ValueError:
        return False
    return True


def is_iso_day(text: str) -> bool:
    """Return True for a valid date such as 2024-03-25."""
    try:
        return len(text) == 10 and text[4] == text[7] == "-" and bool(datetime.date.fromisoformat(text))
    except ValueError:
        return False


def needs_order(text: str) -> bool:
    """Return True for a date such as 03/04/2024, which can only be parsed if the order of day and month is given."""
    found = _SHORT_DAY.match(text.strip())
    return found is not None and found[2] != "."


def shape_of(text: str) -> DateShape:
    """Return what a text without spaces around it shows about the order of day and month, or about its year."""
    found = _SHORT_DAY.match(text)
    if found is None:
        return DateShape.SHORT_YEAR if _SHORT_YEAR.fullmatch(text) else DateShape.OTHER
    first, second = int(found[1]), int(found[3])
    has_points = found[2] == "."
    if min(first, second) > 12 or max(first, second) > 31:
        return DateShape.OTHER
    if first > 12:
        return DateShape.DAY_FIRST_WITH_POINTS if has_points else DateShape.DAY_FIRST
    if second > 12:
        return DateShape.MONTH_FIRST_WITH_POINTS if has_points else DateShape.MONTH_FIRST
    if first == second:
        return DateShape.OTHER if has_points else DateShape.SAME
    return DateShape.OPEN_WITH_POINTS if has_points else DateShape.OPEN


def short_year_advice(text: str) -> str:
    """Return the formats that read a date such as 25/03/24, for a message. It suggests none: only the user knows."""
    found = _SHORT_YEAR.fullmatch(text)
    if found is None:
        return "the format, as for strptime: date_format= (--date-format)"
    between, middle, minutes, seconds, half = found.groups()
    time = ""
    if minutes:
        time = ("," if "," in text else "") + (" %I:%M" if half else " %H:%M")
        time += (":%S" if seconds else "") + (" %p" if half else "")
    month = "%m" if middle.isdigit() else "%b"
    orders = [("%d", month, "%y"), ("%m", "%d", "%y"), ("%y", month, "%d")]
    forms = [between.join(parts) + time for parts in orders]
    choices = [f"date_format={form!r} for {day[:10]}" for form in forms if (day := read_formatted(text, form))]
    listed = ", or ".join(choices) or "date_format="
    return f"the format (--date-format), in which %y is a year from 1969 to 2068: {listed}"


def is_date_format(form: str) -> bool:
    """Return True if `strptime` accepts a format, and finds a year with it."""
    moment = datetime.datetime(2001, 2, 3, 4, 5, 6, tzinfo=datetime.UTC)
    try:
        text = moment.strftime(form)
        # `strptime` warns of a day without a year. 2007 has the same weekdays, so only a year can change the text.
        has_year = text != moment.replace(year=2007).strftime(form)
        return has_year and datetime.datetime.strptime(text, form).year == moment.year  # noqa: DTZ007
    except ValueError, re.error:
        return False


def order_of_format(form: str | None) -> str | None:
    """Return the order that a format such as %m/%d/%y implies for other dates, such as 03/04/2024, or None."""
    return {"%d%m": "dmy", "%m%d": "mdy"}.get("".join(re.findall("%[dmyY]", form or "")[:2]))


@lru_cache(2**12)
def read_formatted(text: str, form: str) -> str | None:
    """Convert a date in a format of `strptime` to an RFC 3339 timestamp. Returns None if it has another format.

    A date of only digits must have all of them, because `strptime` reads the number 100123 as 1001-02-03.
    """
    try:
        moment = datetime.datetime.strptime(text, form)  # noqa: DTZ007 - without a zone, it is UTC
    except ValueError:
        return None
    lacks_digits = text.isdigit() and len(text) < len(moment.strftime(form))
    return None if lacks_digits else _with_zone(moment)


def read_date(cell: str, order: str | None = None, form: str | None = None) -> str:
    """Convert a date to an RFC 3339 timestamp, or raise `ValueError`. A date without a time zone is taken as UTC.

    `order` is "dmy" or "mdy". It applies to dates such as 03/04/2024. `form` is a format of `strptime`, which is tried
    first.
    """
    if form is None and is_iso_day(cell):  # a fast path for the most common form
        return f"{cell}T00:00:00+00:00"
    if _INSTANT.fullmatch(cell):
        return cell
    text = cell.strip()
    is_date_of_sheet = isinstance(cell, TypedCell) and "-" in text  # its format is ours, and not the user's
    if form and not is_date_of_sheet and (found := read_formatted(text, form)):
        return found
    if _ISO.fullmatch(text):
        with suppress(ValueError):
            return _with_zone(datetime.datetime.fromisoformat(text))
    return _read_parts(text, order)


def read_plain_dates(cells: Collection[str]) -> list[str]:
    """Convert ISO dates without a time zone all at once. Raises `ValueError` if one needs `read_date`."""
    shapes = digit_shapes(cells)
    if shapes == {"0000-00-00"} and all(map(datetime.date.fromisoformat, cells)):
        return [f"{cell}T00:00:00+00:00" for cell in cells]
    if shapes <= {"0000-00-00 00:00:00", "0000-00-00T00:00:00"}:
        return list(map(_with_zone, map(datetime.datetime.fromisoformat, cells)))
    raise ValueError("not plain")


def _read_parts(text: str, order: str | None) -> str:
    """Convert a date that is not ISO 8601, such as "3 Apr 2024 5:30 PM", to an RFC 3339 timestamp."""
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
    if zone is None:
        zone = ""
    elif zone.isalpha():  # Z, UTC or GMT
        zone = "+00:00"
    fraction = f".{fraction[:6]:0<6}" if fraction else ""
    return _with_zone(datetime.datetime.fromisoformat(f"{day}T{hour:0>2}{minute}{second or ':00'}{fraction}{zone}"))


@lru_cache(2**14)
def _read_day(text: str, order: str | None) -> datetime.date:
    if weekday := _WEEKDAY.match(text):
        text = text[weekday.end() :]
    if order and (found := _SHORT_DAY.fullmatch(text)):
        day, month = (found[1], found[3]) if order == "dmy" else (found[3], found[1])
        return datetime.date(int(found[4]), int(month), int(day))
    for form in _DAY_FORMATS:
        try:
            return datetime.datetime.strptime(text, form).date()  # noqa: DTZ007 - a day has no time zone
        except ValueError:
            continue
    raise ValueError(text)


def _with_zone(moment: datetime.datetime) -> str:
    """Format a datetime as RFC 3339. A naive datetime is taken as UTC."""
    return rfc3339(moment) if moment.tzinfo else f"{moment.isoformat()}+00:00"
