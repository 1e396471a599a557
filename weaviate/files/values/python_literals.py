r"""Parses the lists and dicts that Python, pandas and numpy print.

Python's parser warns of text such as '\/' and `1.in`, and refuses it if warnings are errors. Filters of warnings are
shared by all threads, so they can't be changed here. Instead, the parser only gets text that it does not warn of.
"""

import ast
import re
from io import StringIO
from tokenize import NAME, NUMBER, STRING, TokenError, TokenInfo, generate_tokens
from typing import Any

_NAMES = frozenset({"True", "False", "None", "set"})
_STRING_START = re.compile(r"""([A-Za-z]*)['"]""")
_ESCAPE = re.compile(r"\\(?:(?P<octal>[0-7]{1,3})|(?P<character>.))", re.DOTALL)
_ESCAPED_IN_BYTES = frozenset("\n\\'\"abfnrtvx")
_ESCAPED_IN_TEXT = _ESCAPED_IN_BYTES | frozenset("NuU")


def read_literal(text: str) -> Any:
    """Parse a Python literal, with or without commas. Raises `ValueError` or `SyntaxError` for other text."""
    try:
        return ast.literal_eval(_with_commas(text))
    except TokenError, TypeError:  # TypeError: a list as a key, or in a set
        raise ValueError(text) from None


def _with_commas(text: str) -> str:
    """Insert the commas that numpy omits between array items. Otherwise, Python would concatenate adjacent strings."""
    parts: list[str] = []
    follows_item = False
    end_of_number: tuple[int, int] | None = None
    lines = StringIO(f"({text})", newline=None)  # the parser ends a line at a carriage return too
    for token in generate_tokens(lines.readline):
        if not token.string.strip():  # a line end
            continue
        if not _may_be_in_literal(token):
            raise ValueError(text)
        if token.start == end_of_number and (token.type == NUMBER or token.string == "-"):
            raise ValueError(text)  # `10-20` is not two numbers
        end_of_number = token.end if token.type == NUMBER else None
        is_item = token.type in {NAME, NUMBER, STRING}
        if follows_item and (is_item or token.string in {"[", "{", "-", "..."}):
            parts.append(",")
        parts.append(_with_valid_escapes(token.string) if token.type == STRING else token.string)
        follows_item = is_item or token.string in {"]", "}"}
    return "".join(parts).strip()


def _may_be_in_literal(token: TokenInfo) -> bool:
    """Return False for a token that no literal has. Even reading on in an f-string may warn."""
    if token.type == NAME:
        return token.string in _NAMES
    return token.type == NUMBER or {"f", "t"}.isdisjoint(_prefix(token.string))


def _prefix(token: str) -> str:
    """Return the letters before the quote of a string, in lower case."""
    start = _STRING_START.match(token)
    return start[1].lower() if start else ""


def _with_valid_escapes(string: str) -> str:
    """Rewrite the escape sequences of a quoted string that Python warns of. The string keeps its value."""
    if "\\" not in string or "r" in _prefix(string):
        return string
    is_bytes = "b" in _prefix(string)
    known = _ESCAPED_IN_BYTES if is_bytes else _ESCAPED_IN_TEXT

    def rewrite(escape: re.Match[str]) -> str:
        if escape["octal"]:
            code = int(escape["octal"], 8)
            return rf"\x{code % 256:02x}" if is_bytes else rf"\u{code:04x}"
        return escape[0] if escape["character"] in known else "\\" + escape[0]

    return _ESCAPE.sub(rewrite, string)
