"""The workaround for deletes and updates that would match a text by the words that it had before an update."""

from dataclasses import replace
from functools import partial

from weaviate._core import server_faults
from weaviate._core.definitions import has_filterable_index, has_searchable_index, section
from weaviate._core.objects import COMPARISONS, RANGES
from weaviate._core.server_faults import Release
from weaviate._core.tokenization import TOKENIZERS, Analyzer, like_pattern
from weaviate._core.uuids import uuid_spellings
from weaviate._query.class_request import ClassRequest
from weaviate._query.conditions import (
    FIRST_WITH_NOT,
    by_uuids,
    combined,
    condition,
    conditions,
    listed,
    negation,
    operators_in,
    replaced,
)
from weaviate._query.exact_texts import TextCondition, first_text
from weaviate._query.look_ups import NoAnswerError, uuids_of
from weaviate._query.staged_query import StageFlow
from weaviate._query.stored_texts import owner_definition, rows_with_texts
from weaviate._query.workaround import Workaround, WorkaroundFlow, refusal, rows_of
from weaviate.gql.where import METADATA
from weaviate.search.thresholds import MOST_RESULTS
from weaviate.types import JsonObject, is_text

_MAY_WIDEN = frozenset({"IsNull", "Not", "WithinGeoRange"})
"""The operators with which a corrected filter can match objects that the given one does not."""


class OldWords(Workaround):
    """Protect updated objects from a write by Like or a range on a text with only a searchable index.

    Symptom: the segment files of that index record removed words in a list that these filters don't read. Until the
    files are compacted, an updated object still matches by its old words.
    Remedy: read the texts of the matches, and exclude the objects whose words don't match. If one query can't list
    the matches, the write is provisional, and raises `QueryValueError` before a part that has a wrong match.
    Cost: one lookup of the class definition. For such a text, the client also reads the matches.
    Limit: a text that only the server can split gets a warning.
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/lsmkv/cursor_segment_map.go#L33
    """

    name = "Like with only a searchable index"
    faults = (server_faults.OLD_WORDS,)
    kinds = frozenset({"Write"})
    triggers = RANGES | {"Like"}

    def applies(self, request: ClassRequest) -> bool:
        # Local mode knows if a text was changed, and warns itself.
        return not self.server.connection.apis.is_local_mode and bool(self._clauses(request))

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        replacements: list[tuple[JsonObject, JsonObject]] = []
        for clause in self._clauses(request):
            owner = yield from owner_definition(self.server, clause)
            text = TextCondition(clause, owner, frozenset([first_text(clause)]))
            if not _keeps_old_words(text):
                continue
            stale, is_complete = yield from self._stale_matches(request, text)
            if stale and request.among is not None:
                raise refusal(server_faults.OLD_WORDS, text.path[-1])
            if stale:
                replacements.append((text.clause, combined("And", text.clause, *self._excluding(stale))))
            if not is_complete and request.among is None:
                request = replace(request, is_provisional=True)
        if replacements:
            request = request.changed(where=replaced(request.where, replacements))
        return (yield from rows_of(request))

    def _clauses(self, request: ClassRequest) -> list[JsonObject]:
        """Return the conditions that compare a property with a pattern or a range of texts."""
        clauses = [each for each in conditions(request.where) if each["operator"] in self.triggers]
        clauses = [each for each in clauses if len(listed(each["path"])) % 2 == 1]  # the server reports other paths
        return [each for each in clauses if listed(each["path"])[-1] not in METADATA and is_text(first_text(each))]

    def _stale_matches(self, request: ClassRequest, text: TextCondition) -> StageFlow[tuple[list[str], bool]]:
        """Return the uuids that match a condition only by old words, and True if all matches were read."""
        if text.definition.get("tokenization") not in TOKENIZERS:
            raise NoAnswerError(f"only the server can split {text.path[-1]} into words")
        where = text.clause
        if request.among is not None or _MAY_WIDEN.isdisjoint(operators_in(request.where)):
            where = combined("And", where, request.where)
        limit = len(request.among) if request.among else MOST_RESULTS
        rows, is_complete = yield from rows_with_texts(self.server, text.selection, where, limit)
        matches = partial(_words_match, text, self.server.release)
        return uuids_of(row for row in rows if not any(map(matches, text.targets(row)))), is_complete

    def _excluding(self, uuids: list[str]) -> list[JsonObject]:
        if self.server.release >= FIRST_WITH_NOT:
            return [negation(by_uuids(uuids))]
        return [condition("_id", "NotEqual", valueText=uuid) for uuid in uuid_spellings(uuids)]


def _keeps_old_words(text: TextCondition) -> bool:
    if text.is_nested or not section(text.owner, "invertedIndexConfig").get("usingBlockMaxWAND"):
        return False
    return has_searchable_index(text.definition) and not has_filterable_index(text.definition)


def _words_match(text: TextCondition, release: Release, target: JsonObject) -> bool:
    """Return True if each word of a condition fits a word of one object, which is how the server compares."""
    analyzer, (value,) = Analyzer.of(text.definition), text.values
    words = [word for each in listed(target.get(text.path[-1])) for word in analyzer.tokens(each)]
    if text.operator in RANGES:
        compare = COMPARISONS[text.operator]
        return all(any(compare(word, limit) for word in words) for limit in text.words_of(value, release))
    # The server drops a stop word from a pattern too.
    patterns = [each for each in analyzer.patterns(value) if {"*", "?"} & {*each} or text.words_of(each, release)]
    words = [word.replace("\n", " ") for word in words]
    return all(any(map(like_pattern(each.replace("\n", " ")).fullmatch, words)) for each in patterns)
