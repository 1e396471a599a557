"""Split texts into tokens as the server's tokenizations do, and find the stopwords of a property."""

import re
import unicodedata
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from weaviate._core.definitions import STOPWORDS, section
from weaviate.types import is_list_or_tuple

WORD, WORD_PATTERN = re.compile(r"[^\W_]+"), re.compile(r"(?:[^\W_]|[*?])+")
OTHER_PUNCTUATION = re.compile(r"[^\x00-\x7f\w]")
SEPARATOR, EMPTY_TOKEN = b"\xff", b"\xfe"
"""Bytes that never occur in UTF-8. In encoded text, they separate tokens and stand for an empty token."""
WORD_BYTES = bytes(code if code > 127 or chr(code).isalnum() else SEPARATOR[0] for code in range(256))
DECORATED_LETTER = re.compile(r"LATIN (?:SMALL|CAPITAL) LETTER ([A-Z]) WITH .*(?:STROKE|HOOK)")
SPELLED_OUT = {"æ": "ae", "œ": "oe", "ß": "ss", "ð": "d", "þ": "th", "\N{LATIN SMALL LETTER DOTLESS I}": "i"}
_BLANK = re.compile(r"[^\S\x1c-\x1f]*")
"""A text of which the tokenization `field` leaves nothing. Go trims the same spaces as Python, except for four."""


class Words(str):
    """The text of a `has_words` filter. It is compared by words, also under `exact=True`."""

    __slots__ = ()


class Whole(str):
    """The text of a typed `==`, `!=`, `contains_...` or range. It is compared as a whole value in every call."""

    __slots__ = ()


class WholeField(Whole):
    """A `Whole` for a property whose typed class declares the tokenization "field"."""

    __slots__ = ()


class Alternatives(list[Whole]):
    """The texts of several `==` that `any_of` has joined into one ContainsAny."""

    __slots__ = ()


@dataclass(frozen=True, slots=True)
class Analyzer:
    """Splits the texts of a property into tokens, as the server does.

    If `folds` is True, accented letters become ASCII (é becomes e), except for the letters in `unfolded`.
    """

    tokenization: str
    folds: bool
    unfolded: str

    @classmethod
    def of(cls, definition: Mapping[str, Any]) -> Analyzer:
        """Return the analyzer of a text property."""
        settings: Mapping[str, Any] = definition.get("textAnalyzer", {})
        unfolded = unicodedata.normalize("NFC", "".join(settings.get("asciiFoldIgnore", ()))).lower()
        return cls(definition["tokenization"], settings.get("asciiFold", False), unfolded)

    def tokens(self, text: str) -> list[str]:
        """Split a text into tokens."""
        return TOKENIZERS[self.tokenization](self._folded(text))

    def encoded(self, text: str) -> bytes:
        """Return the tokens of a text as UTF-8 bytes, with one or more `SEPARATOR` bytes between tokens."""
        if self.tokenization != "word":
            return SEPARATOR.join(map(encoded_token, self.tokens(text)))
        lowered = text.lower() if text.isascii() else OTHER_PUNCTUATION.sub(" ", lower_case(self._folded(text)))
        return lowered.encode().translate(WORD_BYTES)

    def patterns(self, text: str) -> list[str]:
        """Split the pattern of a `Like` filter into tokens, and keep the wildcards * and ?."""
        return PATTERN_TOKENIZERS[self.tokenization](self._folded(text))

    def _folded(self, text: str) -> str:
        if not self.folds or text.isascii():
            return text
        letters = unicodedata.normalize("NFC", text)
        folded = "".join(each if each.isascii() or each.lower() in self.unfolded else _plain(each) for each in letters)
        return unicodedata.normalize("NFC", folded)


def like_pattern(text: str, *, spans_lines: bool = False) -> re.Pattern[str]:
    """Compile a `Like` pattern with the wildcards `*` and `?` to a regular expression.

    Each part between stars is an atomic group at its first match. That loses no matches, and avoids backtracking.
    As on a server, the wildcards match no line break, unless `spans_lines` is True.
    """
    first, *others = (re.escape(part).replace(r"\?", ".") for part in re.split(r"\*+", text))
    middle = "".join(f"(?>.*?{part})" for part in others[:-1])
    return re.compile(f"{first}{middle}.*{others[-1]}" if others else first, re.DOTALL if spans_lines else 0)


def encoded_token(token: str) -> bytes:
    """Return a token as UTF-8 bytes, or `EMPTY_TOKEN` for an empty token, as in `Analyzer.encoded`."""
    return token.encode() or EMPTY_TOKEN


def _plain(letter: str) -> str:
    """Return a letter without accents, strokes and hooks, and a ligature as its letters."""
    name = unicodedata.name(letter, "")
    parts = unicodedata.normalize("NFKD" if name.startswith("LATIN") and "LIGATURE" in name else "NFD", letter)
    bare = "".join(each for each in parts if unicodedata.category(each) != "Mn")
    decorated = DECORATED_LETTER.match(name)
    plain = decorated[1].lower() if decorated else SPELLED_OUT.get(bare.lower(), bare)
    return plain.upper() if letter.isupper() else plain


def stopwords_of(definition: Mapping[str, Any], inverted_index: Mapping[str, Any]) -> frozenset[str]:
    """Return the stopwords of a property's own preset. If the property has no preset, return the class's stopwords."""
    if preset := definition.get("textAnalyzer", {}).get("stopwordPreset"):
        return frozenset(inverted_index.get("stopwordPresets", {}).get(preset) or STOPWORDS[preset])
    settings = section(inverted_index, "stopwords")
    words = STOPWORDS[settings.get("preset") or "en"] | set(settings.get("additions") or ())
    return words - set(settings.get("removals") or ())


def has_blank_text(value: Any) -> bool:
    """Return True for a text that the tokenization `field` turns into an empty token, and for a list with one."""
    if isinstance(value, str):
        return not value.strip() and _BLANK.fullmatch(value) is not None
    if hasattr(value, "tolist"):
        return has_blank_text(value.tolist())
    return is_list_or_tuple(value) and any(map(has_blank_text, value))


def lower_case(text: str) -> str:
    """Lowercase a text letter by letter, as the server does.

    `str.lower` differs from the server: it adds a combining dot for İ, and turns Σ at the end of a word into ς.
    """
    return text.replace("İ", "i").replace("Σ", "\N{GREEK SMALL LETTER SIGMA}").lower()


def _word(text: str) -> list[str]:
    """Split at everything but letters and digits, in lower case."""
    return WORD.findall(lower_case(text))


def _trigram(text: str, word: re.Pattern[str] = WORD) -> list[str]:
    """Return every three adjacent letters or digits, in lower case."""
    letters = "".join(word.findall(lower_case(text)))
    return [letters[at : at + 3] for at in range(len(letters) - 2)]


TOKENIZERS: Mapping[str, Callable[[str], list[str]]] = {
    "word": _word,
    "lowercase": lambda text: lower_case(text).split(),
    "whitespace": str.split,
    "field": lambda text: [text.strip()],
    "trigram": _trigram,
}
PATTERN_TOKENIZERS: Mapping[str, Callable[[str], list[str]]] = {
    **TOKENIZERS,
    "word": lambda text: WORD_PATTERN.findall(lower_case(text)),
    "trigram": lambda text: _trigram(text, WORD_PATTERN),
}
"""The tokenizers for the patterns of `Like`, which keep wildcards."""
