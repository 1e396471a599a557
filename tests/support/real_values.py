"""The pool of values that the drawn tests share. They are model-written, in the forms that real data has."""

import json
import re
from itertools import pairwise

ESCAPED_TEXTS = [
    "R&D",
    "AT&T",
    "Home & Garden",
    "home & garden",
    "<b>bold</b>",
    "x > y",
    "https://example.com/p?b=1&c=%20#d",
    "long & winding " * 20 + "road",
    '27" monitor',
    '"Heroes"',
    '{"t": "x", "beacon": "y"}',
    "C:\\new\\table.txt",
    "C:\\temp\\",
    "\\\\host\\share",
    "docs\\new",
    "\\frac{1}{2}",
    "literal \\u0026",
    "two\nlines",
    "crlf\r\nend",
    "tab\there",
    "bell\x07",
    "line\u2028break",
]
"""Texts that have an escape sequence in the server's JSON."""

UNESCAPED_TEXTS = [
    "Home Office",
    "27 inch",
    "O'Reilly",
    "TOYS",
    "Éclair",
    "cafe\N{COMBINING ACUTE ACCENT}",
    "Straße",
    "東京",
    "한국어",
    "مرحبا",
    "🙂 smile",
    "  leading",
    "trailing ",
    "10\N{NO-BREAK SPACE}kg",
    "x,y",
    "100%",
    "$x @y",
    # These look like values of other types.
    "null",
    "true",
    "007",
    "1e3",
    "[1, 2]",
    "2020-01-01T00:00:00Z",
    "5F0E1A2B-0000-4000-8000-00000000000A",
]
TEXTS = ESCAPED_TEXTS + UNESCAPED_TEXTS

SMALL_INTS = [-40, 1_000_000, 20_240_101, 2**31 - 1, -(2**31)]
LARGE_INTS = [1_709_251_200_123, 1_709_251_200_124, -14_182_940_000, 2**31, 5 * 2**30]
"""Integers beyond 32 bits: times in milliseconds, and sizes in bytes. GraphQL returns null for them."""
INTS = SMALL_INTS + LARGE_INTS

NUMBERS = [-0.0, -1.5, -273.15, 0.1, 19.99, 3.0, 1e-7, 1e6, 1234567.891, 1e21, -1e21, 6.02e23]

DATES = [
    "1815-06-18T11:00:00Z",
    "1912-04-15T02:20:00-03:00",
    "1969-07-20T20:17:40Z",
    "1969-12-31T23:59:59.5Z",
    "1970-01-01T00:00:00Z",
    "2024-02-29T23:30:00+05:30",
    "2024-02-29T19:00:00Z",
    "2024-02-29T20:00:00+01:00",  # the same instant
    "2024-03-01T00:00:00.12Z",
    "2024-03-01T00:00:00.123456Z",
    "2099-12-31T23:59:59-08:00",
]

POOL = {"text": TEXTS, "int": INTS, "number": NUMBERS, "date": DATES}


def in_turn(values, number):
    """Return the value for a running number. After the last value, the first one follows."""
    return values[number % len(values)]


def escaped(text):
    """Return a text as the server's JSON has it. The server sorts by this form, and returns it in some facets."""
    content = json.dumps(text, ensure_ascii=False)[1:-1]
    return re.sub("[&<>\u2028\u2029]", lambda found: f"\\u{ord(found[0]):04x}", content)


def is_missorted(texts):
    """Return True if the server sorts these texts wrongly, because their escaped forms have another order."""
    in_order = sorted(text.lower() for text in texts)
    return any(escaped(earlier) > escaped(later) for earlier, later in pairwise(in_order))
