"""The filters of typed classes, such as `Account.status == "Verified"`, compare texts as whole values."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from weaviate._core.definitions import expiry_filter, expiry_property, has_tenants
from weaviate._core.objects import RANGES
from weaviate._core.tokenization import TOKENIZERS, Analyzer, WholeField, Words
from weaviate._query.conditions import (
    FIRST_WITH_NOT,
    by_uuids,
    combined,
    is_name,
    listed,
    narrowed,
    property_of,
    replaced,
    required_filters,
    signed_conditions,
)
from weaviate._query.exact_texts import POSITIVE_OPERATORS, first_text, owner_of, split_texts, whole_clauses
from weaviate._query.look_ups import UUID, LookUps, NoAnswerError, uuids_of
from weaviate._query.workaround import Workaround, rows_of
from weaviate.exceptions import QueryValueError
from weaviate.gql.where import METADATA
from weaviate.search.fields import EnumName
from weaviate.search.thresholds import MOST_RESULTS

if TYPE_CHECKING:
    from collections.abc import Generator, Sequence

    from weaviate._query.class_request import ClassRequest, Rows
    from weaviate._query.exact_texts import TextCondition
    from weaviate._query.staged_query import StageFlow
    from weaviate._query.workaround import WorkaroundFlow
    from weaviate.types import JsonObject

_FEW = 100
_POSITIVE_FORMS = {"ContainsNone": EnumName("ContainsAny"), "NotEqual": EnumName("Equal")}


class WholeTexts(Workaround):
    """Make a typed `==`, `!=`, `contains_...` or range on a text compare whole values.

    Symptom: the server compares words, so `== "Verified"` matches "Not Verified".
    Remedy: send a plain query as it is, and check its rows. Otherwise ask which texts have these words. If others do,
    list their objects, and correct the filter by uuids.
    Cost: none for the tokenization "field". Otherwise the cached class definition, and one aggregate for each condition
    unless the rows prove the answer. If other texts have the words, a count and a list of the candidates too.
    Limit: raises if that list would have 10,000 objects.
    """

    name = "whole texts"
    kinds = frozenset({"Aggregate", "Get", "Write"})
    is_optional = False

    def applies(self, request: ClassRequest) -> bool:
        return bool(whole_clauses(request.where))

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        texts = yield from self._split_texts(request, trusts_module=request.kind != "Write")
        if not texts:
            rows = yield from rows_of(request)
            # The module says "field", but a class that auto-schema has made splits its texts.
            if not _shows_other_text(request, rows):
                return rows
            if not (texts := (yield from self._split_texts(request, trusts_module=False))):
                return rows
        elif self._rows_can_prove(request, texts):
            shown = request.selecting(text.path[0] for text in texts)
            if (yield from _has_right_start(shown, texts)):
                rows = yield from rows_of(shown)
                if _all_match(shown, rows, texts):
                    return rows
        replacements: list[tuple[JsonObject, JsonObject]] = []
        for text in texts:
            try:
                right = yield from self._corrected(request, text, texts)
            except NoAnswerError as error:
                if request.kind != "Write":
                    yield from rows_of(request)  # a missing class or tenant gets the usual error
                raise _refusal(request, text, str(error)) from None
            if right is not text.clause:
                replacements.append((text.clause, right))
        return (yield from rows_of(request.changed(where=replaced(request.where, replacements))))

    def _split_texts(self, request: ClassRequest, *, trusts_module: bool) -> StageFlow[list[TextCondition]]:
        classes: dict[str, JsonObject] = {}
        for clause in whole_clauses(request.where):
            name = owner_of(clause, request.class_name)
            if trusts_module and isinstance(first_text(clause), WholeField):
                classes.setdefault(name, self.server.cached_class(name))
            else:
                classes[name] = yield from self.server.recent_class(name)
        texts = split_texts(whole_clauses(request.where), request.class_name, classes, self.server.release)
        if trusts_module and any(isinstance(first_text(text.clause), WholeField) for text in texts):
            return (yield from self._split_texts(request, trusts_module=False))  # the class may have other stop words
        return texts

    def _rows_can_prove(self, request: ClassRequest, texts: Sequence[TextCondition]) -> bool:
        """Return True if the answer is right when each of its rows has the whole texts."""
        is_plain = request.arguments.keys().isdisjoint({"group", "groupBy"}) and not (request.offset and request.embeds)
        if request.kind != "Get" or not is_plain or request.calls_models:
            return False
        required = [*required_filters(request.where)]
        return all(
            len(text.path) == 1
            and text.clause["operator"] in POSITIVE_OPERATORS
            and self._has_words(text)
            and any(text.clause is each for each in required)
            for text in texts
        )

    def _has_words(self, text: TextCondition) -> bool:
        """Return True if the words of a condition find all objects with its texts. Stop words find none."""
        if text.clause["operator"] in RANGES:
            return False
        is_known = text.definition["tokenization"] in TOKENIZERS
        return not is_known or all(text.words_of(value, self.server.release) for value in text.values)

    def _corrected(
        self, request: ClassRequest, text: TextCondition, texts: Sequence[TextCondition]
    ) -> StageFlow[JsonObject]:
        """Return a condition that is right for all objects that pass the rest of the filter.

        A list of uuids names the objects that the user means, so that it can't let a later write match.
        """
        clause, operator = text.clause, text.clause["operator"]
        is_negated = next(sign for each, sign in signed_conditions(request.where) if each is clause)
        others = [each.clause for each in texts if not self._has_words(each)]
        rest = [
            each for each in required_filters(request.where) if _is_reliable(each) and each not in (clause, *others)
        ]
        candidates = combined("And", *rest) if rest else None
        by_words: JsonObject | None = None
        rows: Rows | None = None
        if self._has_words(text):
            by_words = clause | {"operator": _POSITIVE_FORMS.get(operator, operator)}
            candidates = narrowed(candidates, by_words)
            rows = yield from self._few_targets(request, text, candidates)
            if rows is None and (yield from self._is_clear(request, text, by_words, candidates)):
                return self._opposite(text, by_words) if operator in _POSITIVE_FORMS else clause
        if rows is None:
            rows = yield from _all_matches(self.server, text.selection, candidates)
        matching = by_uuids(uuids_of(row for row in rows if text.matches(row)))
        if by_words and operator in _POSITIVE_FORMS:
            return combined("Or", self._opposite(text, by_words), matching)
        if is_negated:
            matching = combined("Not", by_uuids(uuids_of(row for row in rows if not text.matches(row))))
        return narrowed(by_words, matching)

    def _few_targets(self, request: ClassRequest, text: TextCondition, where: JsonObject) -> StageFlow[Rows | None]:
        """Return the candidates of a small write, which then can't reach another text that is written meanwhile."""
        if request.kind != "Write" or expiry_filter(self.server.cached_class(request.class_name)):
            return None
        rows, limit = yield from self.server.first_rows(" ".join([*text.selection, UUID]), _FEW, where=where)
        return rows if len(rows) < limit else None

    def _is_clear(
        self, request: ClassRequest, text: TextCondition, by_words: JsonObject, candidates: JsonObject
    ) -> StageFlow[bool]:
        if len(text.path) == 1:
            return has_no_other_texts(self.server, text, candidates)
        tenant = request.arguments.get("tenant") if has_tenants(text.owner) else None
        targets = LookUps(self.server.query, request.kind, text.path[-2], tenant)
        return has_no_other_texts(targets, text, by_words | {"path": text.path[-1:]})

    def _opposite(self, text: TextCondition, by_words: JsonObject) -> JsonObject:
        """Return a filter for the texts that lack a word. `NotEqual "a b"` would find those that lack both."""
        clause = text.clause
        if clause["operator"] != "NotEqual":
            return clause
        if len(text.path) == 1 and self.server.release >= FIRST_WITH_NOT:
            return combined("Not", by_words)
        if text.definition["tokenization"] not in TOKENIZERS:
            raise NoAnswerError("only the server knows its words")
        words = text.words_of("".join(text.values), self.server.release)
        return combined("Or", *(clause | {"valueText": Words(word)} for word in words))


def _all_match(request: ClassRequest, rows: Rows, texts: Sequence[TextCondition]) -> bool:
    keys = {text.path[0]: request.key_of(text.path[0]) or "" for text in texts}
    return all(text.matches({name: row.get(key) for name, key in keys.items()}) for row in rows for text in texts)


def _has_right_start(page: ClassRequest, texts: Sequence[TextCondition]) -> Generator[ClassRequest, Rows, bool]:
    """Return True if the objects before a page have the whole texts. The server reads them for the page too."""
    if not page.offset:
        return True
    before = replace(page, selection=None, hidden=()).changed(offset=0, limit=page.offset)
    before = before.selecting(text.path[0] for text in texts)
    return _all_match(before, (yield before), texts)


def has_no_other_texts(server: LookUps, text: TextCondition, where: JsonObject) -> StageFlow[bool]:
    """Return True if the matches of `where` have no text that fits a condition only by its words. It is one request."""
    name, operator = text.path[-1], text.clause["operator"]
    stored = yield from server.distinct(name, where)
    if stored is None:
        return False
    if text.definition["tokenization"] not in TOKENIZERS:
        return stored <= text.values and operator != "ContainsAll"
    words_in = Analyzer.of(text.definition).tokens
    words = [word for value in text.values for word in {*words_in(value)}]
    if operator == "ContainsAll" and len({*words}) < len(words):  # one item can then stand in for another
        return False
    # The other items of a list are among the texts too.
    return {*words}.isdisjoint(word for each in stored - text.values for word in words_in(each))


def _all_matches(server: LookUps, selection: Sequence[str], where: JsonObject | None) -> StageFlow[Rows]:
    """Return all matches with their uuids. Raises `NoAnswerError` if one request can't list them."""
    number = yield from server.count(where)
    if number < MOST_RESULTS:
        date = None
        if server.connection.apis.local_time is not None:  # local mode warns if a query leaves out this date
            date = expiry_property((yield from server.recent_class(server.class_name)))
        fields = " ".join(filter(None, [*selection, date, UUID]))
        rows, limit = yield from server.first_rows(fields, where=where and combined("Or", where, by_uuids(())))
        if max(number, len(rows)) < limit:
            return rows
    raise NoAnswerError(f"{number:,} objects would have to be read")


def _is_reliable(clause: JsonObject) -> bool:
    """Return True for a condition that misses no object, also without the workarounds."""
    name = property_of(clause)
    if clause.get("operator") in RANGES:
        return is_name(name) and name not in METADATA and not clause.keys().isdisjoint({"valueInt", "valueNumber"})
    return is_name(name) and clause.get("operator") in POSITIVE_OPERATORS


def _shows_other_text(request: ClassRequest, rows: Rows) -> bool:
    """Return True if a row lacks the text that the filter requires of it."""
    if request.kind != "Get" or "groupBy" in request.arguments:
        return False
    for clause in whole_clauses(combined("And", *(each for each in required_filters(request.where) if "path" in each))):
        key = request.key_of(property_of(clause) or "")
        if key and clause["operator"] in POSITIVE_OPERATORS:
            values = {*listed(clause["valueText"])}
            if any(values.isdisjoint(listed(row.get(key))) for row in rows):
                return True
    return False


def _refusal(request: ClassRequest, text: TextCondition, cause: str) -> QueryValueError:
    name = ".".join(text.path)
    job = ", or pass exact=True" if request.kind == "Write" else ""
    return QueryValueError(
        f"{request.class_name}: {name} can't be compared as a whole value, because the server splits it into words, and "
        f'{cause.rstrip(".")}. Give the property "tokenization": "field"{job}. To match words, use has_words.'
    )
