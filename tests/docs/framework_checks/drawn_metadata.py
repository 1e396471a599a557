"""Awkward values for drawn metadata, and the rules by which a store may differ from its framework. Model-written."""

import json
import re
from datetime import UTC, date, datetime
from decimal import Decimal
from pathlib import Path
from uuid import UUID

FAMILIES = {
    "ints": [0, 1, 3, 12, -1, 10115],
    "floats": [0.5, 1.0, 12.0, -0.0, 1e-7, 2.5, 0.1],
    "large": [2**53, 2**53 + 1, 1_790_000_000_000_000_001, -(2**70), 1e300, 10**400],
    "not finite": [float("inf"), float("-inf"), float("nan")],
    "booleans": [True, False],
    "spelled": ["12", "3", " 12", "12.0", "007", "1.10", "0.5", "true", "1", "-0.0", "1e-07", str(2**53 + 1)],
    "names": ["report.pdf", " report.pdf", "report.pdf\n", "Report.PDF", "old/report.pdf", "iv", "keep", "draft"],
    "signs": ["a*", "a?", "R&D", '27"', "C:\\new", "x\nkeep", "é b", "\u212aeep", "\u3000draft", "\x01", "!", "a"],
    "empty": [None, "", " ", [], {}, [""], [None]],
    "days": ["2015-03-01", "2026-03-01", "2026-03-02", "2026-02-28", "2020-01-01", " 2026-03-01", "0001-01-01"],
    "instants": [
        *("2026-03-01T09:00:00Z", "2026-03-01T11:00:00+02:00", "2026-03-01T00:30:00+02:00", "2026-03-01T00:00:00Z"),
        *("2026-02-28T23:00:00-10:00", "2026-03-01 09:00:00.5+00:00", "2026-03-01t09:00Z", "9999-12-31T23:00:00-05:00"),
    ],
    "clocks": [
        "2026-03-01T09:00:00",
        "2026-03-01 09:00",
        "2026-03-01T00:00:00",
        "2026-03-01T11",
        "2015-03-01T00:00:01",
    ],
    "other dates": [
        *("06/15/2026", "Tue, 3 Mar 2015 10:00:00 +0000", "June-15-2026", "20260301", "2026-03", "unknown"),
        *("2026-03-01 09:00:00 UTC", "2026-03-01T01:00:00 +0200"),
    ],
    "tags": [["keep", "legal"], ["draft"], ["draft", "old"], [" keep"], ["keeper", ""], ["x\nkeep", "a"], ["12", "iv"]],
    "lists": [[3], [1, 12], [3, "iv"], [12, None], [True], [1, float("inf")], ["2015-03-01", "2026-03-01T09:00:00Z"]],
    "nested": [{"keep": 1}, {"a": {"b": [1]}}, {'27"': None}, [[3]], [{"keep": 1}, "draft"]],
    "objects": [
        *(date(2026, 3, 1), datetime(2026, 3, 1, 9), datetime(2026, 3, 1, 9, tzinfo=UTC), Path("report.pdf")),
        *(Decimal("12.00"), Decimal("0.5"), Decimal("2.50"), Decimal("1E+1"), UUID(int=1), (1, 3), {"keep"}, b"a"),
    ],
}
PARTS = [
    "keep",
    "KEEP",
    "report",
    "port.p",
    " rep",
    "a",
    "*",
    "?",
    "É",
    "1",
    "+02",
    "11:00",
    '"',
    "\\",
    "\n",
    "",
    "draft",
]
KEYS = ["page", "File name", "to"]


def drawn_metadata(draw, count):
    """Return metadata for some documents, and values to filter each key by. A key has one to four families."""
    families = {key: draw.sample(list(FAMILIES), draw.choice([1, 2, 2, 3, 4])) for key in KEYS}
    values = {key: [value for name in names for value in FAMILIES[name]] for key, names in families.items()}
    metadata = [{key: draw.choice(values[key]) for key in KEYS if draw.random() < 0.85} for _ in range(count)]
    return metadata, values | {"nobody": FAMILIES["ints"] + FAMILIES["names"]}


def drawn_value(draw, values):
    """Return mostly a value that the key has, or an item of one."""
    value = draw.choice(values if draw.random() < 0.75 else draw.choice(list(FAMILIES.values())))
    return draw.choice(value) if isinstance(value, list) and value and draw.random() < 0.8 else value


def rule_for(value, wanted, *, is_range):
    """Return the name of the documented rule that covers a comparison of a value with a filter's values, or None."""
    if isinstance(value, list | tuple | set):
        return "a list matches by one item"
    for each in wanted:
        if _is_number(value) and _is_number(each) and len({_kind(value), _kind(each)}) == 2:
            return '"12" counts as 12'
        if _is_time(value) and _is_time(each):
            return "times compare as times"
        if isinstance(value, Path | UUID) and isinstance(each, str):
            return "a path counts as its text"
        if is_range and _is_time(each) != _is_time(value):
            return "a range passes over other kinds"
    return None


def _kind(value):
    return "number" if isinstance(value, int | float) else type(value)


def _is_number(value):
    if not isinstance(value, str):
        return isinstance(value, int | float | Decimal)
    try:
        return json.dumps(number := json.loads(value)) == value.strip() and isinstance(number, int | float)
    except ValueError:
        return False


def _is_time(value):
    return isinstance(value, date) or (isinstance(value, str) and bool(re.match(r"\s*\d{4}-\d\d", value)))
