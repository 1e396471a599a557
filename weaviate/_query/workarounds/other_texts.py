"""The refusal of a delete or update that reaches other objects by words than it would by whole texts."""

from __future__ import annotations

import re
from contextlib import suppress
from itertools import compress
from typing import TYPE_CHECKING

from weaviate._core import server_faults
from weaviate._core.definitions import data_type_of, expiry_filter, expiry_property
from weaviate._core.objects import COMPARISONS, RANGES
from weaviate._core.tokenization import TOKENIZERS, Analyzer, Whole
from weaviate._query.conditions import by_uuids, combined, every_object, lone_range, read_whole, signed_conditions
from weaviate._query.exact_texts import (
    OPERATORS,
    POSITIVE_OPERATORS,
    ExactFilter,
    NestedTextError,
    compared_clauses,
    first_text,
    owner_of,
    with_assumed,
)
from weaviate._query.look_ups import UUID, NoAnswerError, uuids_of
from weaviate._query.workaround import Workaround, rows_of
from weaviate._query.workarounds.whole_texts import has_no_other_texts
from weaviate.exceptions import QueryTypeError, QueryValueError
from weaviate.search.fields import EnumName

if TYPE_CHECKING:
    from collections.abc import Callable

    from weaviate._core.server_faults import Release
    from weaviate._query.class_request import ClassRequest
    from weaviate._query.exact_texts import TextCondition
    from weaviate._query.staged_query import StageFlow
    from weaviate._query.workaround import WorkaroundFlow
    from weaviate.types import JsonObject

_SAMPLE = 100

_ADVICE = 'To compare whole values, pass exact=True, or create the property with "tokenization": "field".'
_ADVICE_FOR_LIKE = (
    'To match whole values by Like, create the property with "tokenization": "field", or select the objects in Python'
    " and filter by their uuids."
)
_IF_MEANT = "If you mean words, pass exact=False."


class OtherTexts(Workaround):
    """Refuse a write that reaches or skips an object only because texts are compared by words.

    Symptom: the server compares the words of a text, and ignores stop words. So `Equal "a.pdf"` matches "b.pdf",
    `NotEqual "report.pdf"` skips "manual.pdf", `Like "Report*"` matches "Annual report", and `LessThan "m"` matches
    "Zoe Adams".
    Remedy: raise an error, unless the call has `exact=False`, or words and whole texts select the same objects.
    Cost: a cached lookup of the class definition. Unless the tokenization is "field", the client also reads the texts
    of up to 100 matches, and of as many objects that may be skipped. If there are more, one aggregate usually settles
    it. For patterns and ranges, the client reads the texts of all matches.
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
            classes[name] = with_assumed(clause, classes[name])
        try:
            with suppress(QueryTypeError, NestedTextError):  # the client can't compare the texts of this filter
                yield from self._check(request, classes)
        except NoAnswerError as error:
            raise QueryValueError(
                f"Weaviate compares the words of a text, and the client can't check which objects of "
                f"{request.class_name} this write would reach: {str(error).rstrip('.')}. "
                f'If you mean words, or the property has "tokenization": "field", pass exact=False.'
            ) from None
        return (yield from rows_of(request))

    def _by_words(self, request: ClassRequest) -> list[JsonObject]:
        """Return the conditions that the write leaves to the server."""
        if request.is_exact:
            return compared_clauses(request.where, {"Like"})
        clauses = compared_clauses(request.where, self.triggers)
        return [clause for clause in clauses if not isinstance(first_text(clause), Whole)]

    def _check(self, request: ClassRequest, classes: dict[str, JsonObject]) -> StageFlow[None]:
        """Raise for the first object for which words and whole texts disagree."""
        whole = ExactFilter(request.where, request.class_name, classes, self.triggers)
        by_words = self._by_words(request)
        texts = [text for text in whole.texts if text.clause in by_words and _suggests_whole_texts(text)]
        # What a pattern misses, its negation reaches.
        reaching = [
            text
            for text in texts
            if _selects(text, request.where) or _before_inner_wildcard(text) or text.clause["operator"] in RANGES
        ]

        def check(rows: dict[str, JsonObject]) -> StageFlow[None]:
            reached = set(rows)
            if request.is_exact:
                reached = yield from self._matches(ExactFilter(request.where, request.class_name, classes), rows)
            for uuid in sorted(reached - (yield from self._matches(whole, rows))):
                for text in reaching:
                    must_match = _is_positive(text) and _selects(text, request.where)
                    if text.matches(rows[uuid]) != must_match:
                        self._refuse("also matches", text, rows[uuid])

        if reaching:
            yield from self._check_matches(request, request.where, whole, reaching, check)
        yield from self._check_skipped(request, whole, texts)

    def _check_skipped(self, request: ClassRequest, whole: ExactFilter, texts: list[TextCondition]) -> StageFlow[None]:
        release, where = self.server.connection.apis.release, request.where
        filters = [_maybe_skipped(text, release, selects=_selects(text, where)) for text in texts]
        skipping = list(compress(texts, filters))

        def check(rows: dict[str, JsonObject]) -> StageFlow[None]:
            if meant := (yield from self._matches(whole, rows)):
                reached = yield from self._uuids(combined("And", where, by_uuids(sorted(meant))), len(meant))
                for uuid in sorted(meant - reached):
                    for text in skipping:
                        self._refuse("skips", text, rows[uuid])

        if skipping:
            candidates = whole.with_candidates(skipping, combined("Or", *filter(None, filters)))
            yield from self._check_matches(request, candidates, whole, skipping, check)

    def _check_matches(
        self,
        request: ClassRequest,
        where: JsonObject,
        whole: ExactFilter,
        texts: list[TextCondition],
        check: Callable[[dict[str, JsonObject]], StageFlow[None]],
    ) -> StageFlow[None]:
        """Pass all matches of `where` to `check`, by uuid and in pages, unless an aggregate shows their texts."""
        from weaviate.data.match_finder import TextReader

        where = read_whole(where) if lone_range(where) else where  # or the page has only the lowest words
        server = self.server
        definition = server.cached_class(server.class_name)
        # Local mode warns if a query leaves out this date.
        date = expiry_property(definition) if server.connection.apis.local_time is not None else None
        selection = " ".join(filter(None, [*whole.selection, date, UUID]))
        page, limit = yield from server.first_rows(selection, _SAMPLE, where=where)
        yield from check(dict(zip(uuids_of(page), page, strict=True)))
        if len(page) < limit and not expiry_filter(definition):  # expired objects leave a page short
            return
        for text in texts:
            has_few_texts = len(text.path) == 1 and text.clause["operator"] not in {*RANGES, "Like"}
            if not (has_few_texts and (yield from has_no_other_texts(server, text, where))):
                reader = TextReader(
                    server.connection, server.class_name, request.arguments.get("tenant"), where, whole, None
                )
                yield from reader.read_all(check, definition or None)
                return

    def _matches(self, exact: ExactFilter, rows: dict[str, JsonObject]) -> StageFlow[set[str]]:
        matching, follow_up = exact.decide(rows)
        if follow_up is not None:
            matching += yield from self._uuids(follow_up, len(rows))
        return set(matching)

    def _uuids(self, where: JsonObject, limit: int) -> StageFlow[set[str]]:
        return set(uuids_of((yield from self.server.rows(UUID, where=where, limit=limit))))

    def _refuse(self, verb: str, text: TextCondition, row: JsonObject) -> None:
        """Raise `QueryValueError` if the row has a text that the filter does not have."""
        if others := [each for each in text.texts(row) if each not in text.values]:
            given = ", ".join(map(repr, sorted(text.values)))
            advice = _ADVICE_FOR_LIKE if text.clause["operator"] == "Like" else _ADVICE
            values = self.server.class_name, verb, ".".join(text.path), others[0], given, f"{advice} {_IF_MEANT}"
            raise QueryValueError(f"Weaviate {server_faults.OTHER_TEXTS.about(*values)}")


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
    if operator == "Like" and re.fullmatch(r"\*[^\W_]+\*", "".join(text.values)):
        return False  # a text has these letters if one of its words has them
    if operator != "Like" and data_type_of(text.definition).endswith("[]"):
        return True  # the items of a list are its values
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
    if selects and operator in RANGES:
        # The server wants a word in the range for each word of the limit, and "2024-01" has none above "2024".
        limit = "".join(text.values)
        if len(Analyzer.of(text.definition).tokens(limit)) > 1:
            return every_object()
        return _condition(text, "Equal", limit) if operator == "GreaterThan" else None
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
