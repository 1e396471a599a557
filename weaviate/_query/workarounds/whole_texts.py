"""The filters of typed classes, such as `Account.status == "Verified"`, compare texts as whole values."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING

from weaviate._core.definitions import has_tenants
from weaviate._core.objects import RANGES
from weaviate._core.tokenization import TOKENIZERS, WholeField, Words
from weaviate._query.conditions import (
    FIRST_WITH_NOT,
    by_uuids,
    combined,
    is_name,
    listed,
    narrowed,
    no_object,
    property_of,
    read_whole,
    replaced,
    required_filters,
    signed_conditions,
)
from weaviate._query.exact_texts import POSITIVE_OPERATORS, first_text, owner_of, typed_texts, whole_clauses
from weaviate._query.look_ups import LookUps, NoAnswerError, uuids_of
from weaviate._query.stored_texts import (
    has_no_other_texts,
    lists_all_targets,
    rows_with_texts,
    with_expiry_and_uuid,
)
from weaviate._query.workaround import Workaround, rows_of
from weaviate._server.error_texts import is_forbidden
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

_POSITIVE_FORMS = {"ContainsNone": EnumName("ContainsAny"), "NotEqual": EnumName("Equal")}

_RELATIVE_RANKINGS = frozenset({"boost", "hybrid", "mmr"})
"""The arguments with which the order of the rows also depends on the candidates that are not returned."""


class WholeTexts(Workaround):
    """Make a typed `==`, `!=`, `contains_...` or range on a text compare whole values.

    Symptom: the server compares words, so `== "Verified"` matches "Not Verified".
    Remedy: send a plain query as it is, and check its rows. Otherwise ask which texts have these words. If others do,
    list their objects, and correct the filter by uuids. A write reaches only objects whose texts were compared.
    Cost: none for the tokenization "field". Otherwise the cached class definition, and one aggregate for each condition
    unless the rows prove the answer. If other texts have the words, a count and a list of the candidates too.
    Limit: raises if that list would have 10,000 objects.
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/inverted/searcher.go#L869-L942
    """

    name = "whole texts"
    kinds = frozenset({"Aggregate", "Get", "Write"})
    is_optional = False

    def applies(self, request: ClassRequest) -> bool:
        return bool(whole_clauses(request.where))

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        texts = yield from self._split_texts(request, trusts_field=request.kind != "Write")
        if not texts:
            rows = yield from rows_of(request)
            # A typed class may declare "field" for a property that auto-schema has created with words.
            if _shows_other_text(request, rows):
                texts = yield from self._split_texts(request, trusts_field=False)
            if not texts:
                return rows
        elif _is_plain_query(request) and self._narrows_words(request, texts):
            shown = request.selecting(text.path[0] for text in texts)
            if (yield from _has_right_start(shown, texts)):
                rows = yield from rows_of(shown)
                if _all_match(shown, rows, texts):
                    return rows
        try:
            right = yield from self._right_request(request, texts)
        except NoAnswerError as error:
            if request.kind != "Write":
                # A missing class or tenant gets the usual error. The server would also reject a filter of stop words.
                yield from rows_of(request.changed(where=no_object()))
            raise _refusal(request, texts, str(error)) from None
        return (yield from rows_of(right))

    def _split_texts(self, request: ClassRequest, *, trusts_field: bool) -> StageFlow[list[TextCondition]]:
        """Return the typed conditions that the server would compare by words.

        With `trusts_field`, a declared "field" needs no lookup, unless the client has once seen another tokenization,
        or an old server may take the value for a stop word.
        """
        classes: dict[str, JsonObject] = {}
        for clause in whole_clauses(request.where):
            name = owner_of(clause, request.class_name)
            classes.setdefault(name, self.server.last_seen_class(name))
            is_trusted = trusts_field and isinstance(first_text(clause), WholeField)
            if not is_trusted or typed_texts(clause, request.class_name, classes, self.server.release):
                classes[name] = yield from self.server.recent_class(name)
        return typed_texts(request.where, request.class_name, classes, self.server.release)

    def _narrows_words(self, request: ClassRequest, texts: Sequence[TextCondition]) -> bool:
        """Return True if the right matches are those of the server's matches that have all the whole texts."""
        required = [*required_filters(request.where)]
        return all(
            len(text.path) == 1
            and text.operator in POSITIVE_OPERATORS
            and self._has_words(text)
            and any(text.clause is each for each in required)
            for text in texts
        )

    def _has_words(self, text: TextCondition) -> bool:
        """Return True if the words of a condition find all objects with its texts. Stop words find none."""
        return text.operator not in RANGES and not text.wordless(self.server.release)

    def _right_request(self, request: ClassRequest, texts: Sequence[TextCondition]) -> StageFlow[ClassRequest]:
        """Return the request with a filter that matches the objects with the whole texts."""
        may_be_few = request.kind == "Write" and request.among is None and lists_all_targets(self.server)
        if may_be_few and self._narrows_words(request, texts):
            # The filter can usually stay as it is, and then also finds the uuids that were written in mixed case.
            selection = [text.path[0] for text in texts]
            sample, may_be_few = yield from rows_with_texts(self.server, selection, request.where)
            if may_be_few and all(text.matches(row) for row in sample for text in texts):
                return request.with_checked(uuids_of(sample))
        replacements: list[tuple[JsonObject, JsonObject]] = []
        is_provisional = request.is_provisional
        for text in texts:
            rows = yield from self._candidates(request, text, texts, may_be_few=may_be_few)
            right = self._by_words(text) if rows is None else self._by_uuids(request, text, rows)
            if right is not text.clause:
                replacements.append((text.clause, right))
            # The words would also match the first other text that is written after the lookup.
            is_provisional |= rows is None and request.kind == "Write"
        request = request.changed(where=replaced(request.where, replacements))
        return replace(request, is_provisional=True) if is_provisional else request

    def _candidates(
        self, request: ClassRequest, text: TextCondition, texts: Sequence[TextCondition], *, may_be_few: bool
    ) -> StageFlow[Rows | None]:
        """Return the objects that a condition must decide, with their texts, or None if its words decide rightly."""
        unreliable = [text.clause, *(each.clause for each in texts if not self._has_words(each))]
        rest = [each for each in required_filters(request.where) if _is_reliable(each) and each not in unreliable]
        where = combined("And", *rest) if rest else None
        if self._has_words(text):
            where = narrowed(where, _positive(text))
            if may_be_few:
                rows, is_complete = yield from rows_with_texts(self.server, text.selection, where)
                if is_complete:
                    return rows
            if (yield from self._is_clear(request, text, where)):
                return None
        return (yield from _all_matches(self.server, text.selection, where))

    def _is_clear(self, request: ClassRequest, text: TextCondition, where: JsonObject) -> StageFlow[bool]:
        """Return True if no other text among the candidates `where` has the words of a condition."""
        server, name = self.server, text.path[-1]
        if len(text.path) > 1:  # an aggregate can't follow a cross-reference, so it asks about all possible targets
            tenant = request.arguments.get("tenant") if has_tenants(text.owner) else None
            server = LookUps(self.server.query, request.kind, text.path[-2], tenant)
            where = _positive(text) | {"path": [name]}
        if text.is_list:
            return (yield from has_no_other_texts(server, text, where))
        stored = yield from server.distinct(name, where, len(text.values))
        return stored is not None and stored <= text.values

    def _by_uuids(self, request: ClassRequest, text: TextCondition, rows: Rows) -> JsonObject:
        """Return a condition that is right for the candidates `rows`.

        Its uuids name the objects that the whole filter may select, so that no object that is written later matches.
        """
        by_words = self._by_words(text) if self._has_words(text) else None
        matching = by_uuids(uuids_of(row for row in rows if text.matches(row)))
        if by_words and text.operator in _POSITIVE_FORMS:
            return combined("Or", by_words, matching)
        if any(is_negated for each, is_negated in signed_conditions(request.where) if each is text.clause):
            matching = combined("Not", by_uuids(uuids_of(row for row in rows if not text.matches(row))))
        return narrowed(by_words, matching)

    def _by_words(self, text: TextCondition) -> JsonObject:
        """Return a condition that is right unless another text has all of its words."""
        if text.operator != "NotEqual":
            return text.clause
        # `NotEqual "a b"` finds only the texts that lack both words.
        if len(text.path) == 1 and self.server.release >= FIRST_WITH_NOT:
            return combined("Not", _positive(text))
        if text.definition.get("tokenization") not in TOKENIZERS:
            raise NoAnswerError("only the server knows its words")
        words = text.words_of("".join(text.values), self.server.release)
        return combined("Or", *(text.clause | {"valueText": Words(word)} for word in words))


def _positive(text: TextCondition) -> JsonObject:
    """Return the condition that finds the objects with the words of a text, also for NotEqual and ContainsNone."""
    return text.clause | {"operator": _POSITIVE_FORMS.get(text.operator, text.clause["operator"])}


def _is_plain_query(request: ClassRequest) -> bool:
    """Return True for a query whose rows show all that its filter has decided, and that calls no model on them."""
    if request.kind != "Get" or request.calls_models or "group" in request.arguments or "groupBy" in request.arguments:
        return False
    if not _RELATIVE_RANKINGS.isdisjoint(request.arguments):
        return False
    return not (request.offset and request.embeds)  # the objects before the page would cost another embedding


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


def _all_matches(server: LookUps, selection: Sequence[str], where: JsonObject | None) -> StageFlow[Rows]:
    """Return all matches with their uuids. Raises `NoAnswerError` if one request can't list them."""
    number = yield from server.count(where)
    if number < MOST_RESULTS:
        # Expired objects leave a page short, so only the count shows that the page had room for all matches.
        selected = with_expiry_and_uuid(server, selection)
        rows, limit = yield from server.first_rows(selected, where=where and read_whole(where))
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
    for clause in required_filters(request.where):
        key = request.key_of(property_of(clause) or "")
        if key and clause["operator"] in POSITIVE_OPERATORS and isinstance(first_text(clause), WholeField):
            values = {*listed(clause["valueText"])}
            if any(values.isdisjoint(listed(row.get(key))) for row in rows):
                return True
    return False


def _refusal(request: ClassRequest, texts: Sequence[TextCondition], cause: str) -> QueryValueError:
    names = " and ".join(dict.fromkeys(".".join(text.path) for text in texts))
    if is_forbidden(cause):
        way_out = "let the key read the class and its data"
    else:
        way_out = "pass exact=True" if request.kind == "Write" else "read the matches with data_object.iterate"
    return QueryValueError(
        f"{request.class_name}: {names} can't be compared as a whole value, because the server splits it into words, "
        f'and {cause.rstrip(".")}. Give the property "tokenization": "field", or {way_out}. To match words, use '
        "has_words."
    )
