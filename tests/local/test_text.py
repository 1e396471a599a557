"""Tokenizers and dates."""

import pytest

from weaviate._core.tokenization import PATTERN_TOKENIZERS, TOKENIZERS
from weaviate.local.objects.property_values import parse_date


@pytest.mark.parametrize(
    ("name", "text", "tokens"),
    [
        ("word", "The quick-Brown_fox's 中文 Ünï 12²!", ["the", "quick", "brown", "fox", "s", "中文", "ünï", "12²"]),
        ("lowercase", " The quick-Brown  fox ", ["the", "quick-brown", "fox"]),
        ("whitespace", " The quick-Brown  fox ", ["The", "quick-Brown", "fox"]),
        ("field", " The quick-Brown  fox ", ["The quick-Brown  fox"]),
        ("field", "", [""]),
        ("word", "-", []),
        ("trigram", "Ab-cd", ["abc", "bcd"]),
        ("trigram", "ab", []),
    ],
)
def test_tokens(name: str, text: str, tokens: list[str]) -> None:
    assert TOKENIZERS[name](text) == tokens


def test_patterns_keep_their_wildcards() -> None:
    assert PATTERN_TOKENIZERS["word"]("Qu?ck*-*fox") == ["qu?ck*", "*fox"]


@pytest.mark.parametrize(
    ("text", "nanoseconds", "stored"),
    [
        ("1970-01-01T00:00:00Z", 0, "1970-01-01T00:00:00Z"),
        ("1970-01-01T01:00:00.5+01:00", 500_000_000, "1970-01-01T01:00:00.5+01:00"),
        ("1970-01-01T00:00:00.123456789Z", 123456789, "1970-01-01T00:00:00.123456789Z"),
        ("1969-12-31T23:59:59Z", -(10**9), "1969-12-31T23:59:59Z"),
        ("1970-01-01T00:00:00,50Z", 500_000_000, "1970-01-01T00:00:00.5Z"),
    ],
)
def test_dates(text: str, nanoseconds: int, stored: str) -> None:
    assert parse_date(text) == (nanoseconds, stored)


@pytest.mark.parametrize(
    "text",
    [
        "",
        "1970-01-01",
        "1970-02-30T00:00:00Z",
        "1970-01-01T00:00:00",
        "1970-01-01t00:00:00z",
        "1970-01-01T00:00:00+24:00",
    ],
)
def test_texts_that_are_no_dates(text: str) -> None:
    assert parse_date(text) is None
