"""The warning for a delete or update that reaches other objects by words than it would by whole texts."""

from __future__ import annotations

import re
from contextlib import suppress
from itertools import compress
from typing import TYPE_CHECKING

from weaviate._core import server_faults
from weaviate._core.definitions import expiry_property
from weaviate._core.objects import COMPARISONS, RANGES
from weaviate._core.tokenization import TOKENIZERS
from weaviate._query.conditions import by_uuids, combined, lone_range, read_whole, signed_conditions
from weaviate._query.exact_texts import OPERATORS, POSITIVE_OPERATORS, ExactFilter, compared_clauses, owner_of
from weaviate._query.look_ups import FEW, UUID, uuids_of
from weaviate._query.workaround import Workaround, rows_of
from weaviate.exceptions import QueryTypeError, QueryValueError
from weaviate.search.fields import EnumName

if TYPE_CHECKING:
    from weaviate._core.server_faults import Release
    from weaviate._query.class_request import ClassRequest
    from weaviate._query.exact_texts import TextCondition
    from weaviate._query.staged_query import StageFlow
    from weaviate._query.workaround import WorkaroundFlow
    from weaviate.types import JsonObject

_SAMPLE = 100
_SAMPLE_BYTES = 100_000
"""If the texts are short, the sample grows to about this size, or to `FEW` objects."""

_ADVICE = (
    'To compare whole values, pass exact=True, or create the property with "tokenization": "field". If you mean words,'
    " use has_words, or a Contains operator with single words."
)
_ADVICE_FOR_LIKE = (
    "Like matches single words, also with exact=True. To match whole values, create the property with"
    ' "tokenization": "field", or select the objects in Python and filter by their uuids.'
)


class OtherTexts(Workaround):
    """Warn before a write reaches or skips an object only because texts are compared by words.

    Symptom: the server compares the words of a text, and ignores stop words. So `Equal "a.pdf"` matches "b.pdf",
    `NotEqual "report.pdf"` skips "manual.pdf", `Like "Report*"` matches "Annual report", and `LessThan "m"` matches
    "Zoe Adams".
    Remedy: none, because v3 programs rely on that behavior.
    Cost: a cached lookup of the class definition. Unless the tokenization is "field", the client also reads the texts
    of a sample of the matches, and of a sample of the objects that may be skipped.
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/inverted/searcher.go#L869-L942
    """

    name = "texts that are compared by words"
    faults = (server_faults.OTHER_TEXTS,)
    kinds = frozenset({"Write"})
    triggers = OPERATORS | {"Like"}

    def applies(self, request: ClassRequest) -> bool:
        return request.checks_texts and bool(self._by_words(request))

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        classes: dict[str, JsonObject] = {}
        for clause in compared_clauses(request.where, self.triggers):
            if (name := owner_of(clause, request.class_name)) not in classes:
                classes[name] = yield from self.server.recent_class(name)
        with suppress(QueryTypeError, QueryValueError):  # the client can't compare the texts of this filter
            yield from self._check(request, classes)
        return (yield from rows_of(request))

    def _by_words(self, request: ClassRequest) -> list[JsonObject]:
        """Return the conditions that the write leaves to the server."""
        if request.is_exact:
            return compared_clauses(request.where, {"Like"})
        return compared_clauses(request.where, self.triggers)

    def _check(self, request: ClassRequest, classes: dict[str, JsonObject]) -> StageFlow[None]:
        """Warn about the first object for which words and whole texts disagree."""
        whole = ExactFilter(request.where, request.class_name, classes, self.triggers)
        by_words = self._by_words(request)
        texts = [text for text in whole.texts if text.clause in by_words and _suggests_whole_texts(text)]
        # What a pattern misses, its negation reaches.
        reaching = [text for text in texts if _selects(text, request.where) or _before_inner_wildcard(text)]
        if reaching:
            rows = yield from self._sample(whole, request.where)
            reached = set(rows)
            if request.is_exact:
                reached = yield from self._matches(ExactFilter(request.where, request.class_name, classes), rows)
            for uuid in sorted(reached - (yield from self._matches(whole, rows))):
                for text in reaching:
                    must_match = _is_positive(text) and _selects(text, request.where)
                    if text.matches(rows[uuid]) != must_match and self._warn("also matches", text, rows[uuid]):
                        return
        yield from self._check_skipped(request.where, whole, texts)

    def _check_skipped(self, where: JsonObject, whole: ExactFilter, texts: list[TextCondition]) -> StageFlow[None]:
        release = self.server.connection.apis.release
        filters = [_maybe_skipped(text, release, selects=_selects(text, where)) for text in texts]
        skipping = list(compress(texts, filters))
        if not skipping:
            return
        rows = yield from self._sample(whole, whole.with_candidates(skipping, combined("Or", *filter(None, filters))))
        if meant := (yield from self._matches(whole, rows)):
            reached = yield from self._uuids(combined("And", where, by_uuids(sorted(meant))), len(meant))
            for uuid in sorted(meant - reached):
                if any(self._warn("skips", text, rows[uuid]) for text in skipping):
                    return

    def _sample(self, whole: ExactFilter, where: JsonObject) -> StageFlow[dict[str, JsonObject]]:
        where = read_whole(where) if lone_range(where) else where  # or the page has only the lowest words
        date = None
        if self.server.connection.apis.local_time is not None:  # local mode warns if a query leaves out this date
            date = expiry_property((yield from self.server.recent_class(self.server.class_name)))
        selection = " ".join(filter(None, [*whole.selection, date, UUID]))
        page, _ = yield from self.server.first_rows(selection, _SAMPLE, where=where)
        if len(page) == _SAMPLE:
            fitting = _SAMPLE * _SAMPLE_BYTES // len(repr(page))
            if fitting >= 2 * _SAMPLE:
                page, _ = yield from self.server.first_rows(selection, min(fitting, FEW), where=where)
        return dict(zip(uuids_of(page), page, strict=True))

    def _matches(self, exact: ExactFilter, rows: dict[str, JsonObject]) -> StageFlow[set[str]]:
        matching, follow_up = exact.decide(rows)
        if follow_up is not None:
            matching += yield from self._uuids(follow_up, len(rows))
        return set(matching)

    def _uuids(self, where: JsonObject, limit: int) -> StageFlow[set[str]]:
        return set(uuids_of((yield from self.server.rows(UUID, where=where, limit=limit))))

    def _warn(self, verb: str, text: TextCondition, row: JsonObject) -> bool:
        """Warn about a text of the row that the filter does not have. Return False if there is none."""
        other = next((each for each in text.texts(row) if each not in text.values), None)
        if other is None:
            return False
        given = ", ".join(map(repr, sorted(text.values)))
        advice = _ADVICE_FOR_LIKE if text.clause["operator"] == "Like" else _ADVICE
        server_faults.OTHER_TEXTS.warn(self.server.class_name, verb, ".".join(text.path), other, given, advice)
        return True


def _is_positive(text: TextCondition) -> bool:
    return text.clause["operator"] in {*POSITIVE_OPERATORS, *RANGES, "Like"}


def _selects(text: TextCondition, where: JsonObject) -> bool:
    """Return True for a condition that selects objects by their texts, such as Equal or a negated NotEqual."""
    return (text.clause, not _is_positive(text)) in signed_conditions(where)


def _suggests_whole_texts(text: TextCondition) -> bool:
    """Return False if the text is not split, or for Contains or Like with single words, which ask for words."""
    tokenization, operator = text.definition.get("tokenization"), text.clause["operator"]
    if tokenization == "field":
        return False
    if operator in COMPARISONS or (operator == "Like" and re.search(r"[*?]", "".join(text.values))):
        return True
    if tokenization in {"lowercase", "whitespace"}:
        return any(len(value.split()) != 1 for value in text.values)
    return not all(value.isalnum() for value in text.values)


def _before_inner_wildcard(text: TextCondition) -> str | None:
    """Return a pattern of Like up to its first inner wildcard, or None. Such a wildcard can't span two words."""
    start = re.match(r"([*?]*[^*?]*\w)[*?]+\w", "".join(text.values))
    return start[1] if start and text.clause["operator"] == "Like" else None


def _maybe_skipped(text: TextCondition, release: Release, *, selects: bool) -> JsonObject | None:
    """Return a filter for the objects that a condition may skip although their whole texts pass, or None."""
    operator = text.clause["operator"]
    if selects:
        start = _before_inner_wildcard(text)
        return None if start is None else _condition(text, "Like", f"{start}*")
    if _is_positive(text):
        return text.clause
    if operator == "NotEqual" and text.definition.get("tokenization") in TOKENIZERS:
        words = text.words_of("".join(text.values), release)  # one of them is enough to exclude an object
        return _condition(text, "ContainsAny", words) if words else None
    return _condition(text, "ContainsAny", sorted(text.values))


def _condition(text: TextCondition, operator: str, value: str | list[str]) -> JsonObject:
    return {"path": text.path, "operator": EnumName(operator), "valueText": value}
