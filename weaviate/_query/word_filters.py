"""`WordFilter`, which rewrites a comparison of whole texts as conditions that the server has: on words and uuids."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from weaviate._core.definitions import has_filterable_index
from weaviate._core.objects import RANGES
from weaviate._core.server_faults import Release
from weaviate._core.tokenization import Analyzer, Words
from weaviate._query.conditions import FIRST_WITH_NOT, by_uuids, combined, condition, conditions, listed, negation
from weaviate._query.exact_texts import FIRST_WITH_STOPWORDS_IN_LIKE, Simplified, TextCondition, first_text, joined
from weaviate._query.look_ups import FEW
from weaviate.search.fields import EnumName
from weaviate.types import JsonObject


class StopWords(TextCondition):
    """A `has_words` that the server would reject, because its text has only stop words, or no word at all."""

    @cached_property
    def words(self) -> frozenset[str]:
        """The words that a match must have."""
        return self._words_in(self.values)

    def is_decided_by_server(self, release: Release) -> bool:
        """Return True if the server finds exactly the matches, and False if the client must check the candidates."""
        has_word_index = self.definition["tokenization"] == "word" and has_filterable_index(self.definition)
        return not self.words or (has_word_index and release >= FIRST_WITH_STOPWORDS_IN_LIKE)

    def matches(self, row: JsonObject) -> bool:
        return any(self.words <= self._words_in(listed(each.get(self.path[-1]))) for each in self.targets(row))

    def with_words(self, texts: Collection[str], release: Release, **_options: bool) -> Simplified:
        words = sorted(self._words_in(texts))
        return super().with_words(words, release, needs_all=True) if words else False

    def _words_in(self, texts: Iterable[str]) -> frozenset[str]:
        tokens = Analyzer.of(self.definition).tokens
        return frozenset(word for text in texts for word in tokens(text) if word)


def word_clauses(where: Any) -> list[JsonObject]:
    """Return the typed conditions that ask for all of some words: `has_words`, and a text's `contains_all`."""
    clauses = (each for each in conditions(where) if isinstance(first_text(each), Words))
    return [each for each in clauses if each["operator"] in {"ContainsAll", "Equal"}]


def only_stop_words(clause: JsonObject, owner: JsonObject, release: Release) -> StopWords | None:
    """Return a condition as `StopWords` if its text has only stop words or punctuation, and otherwise None.

    `owner` is the class that has the property. If it is {}, the default tokenization and stop words are assumed.
    """
    text = StopWords(clause, owner, frozenset(listed(clause["valueText"])))
    return text if text.values <= text.wordless(release) else None


@dataclass(frozen=True)
class WordFilter:
    """Rewrites a condition on whole texts as a filter by words.

    The *candidates* are the objects that have the words of a wanted text. Some may have another text: "Not Verified" is
    a candidate for "Verified".

    `excluded` has words that only other texts have, such as "not". An object with them is no candidate. `ambiguous` is
    a filter for the candidates that may still have another text. It is True if any may, and False if none may.
    """

    text: TextCondition
    release: Release
    excluded: frozenset[str] = frozenset()
    ambiguous: Simplified = True

    @property
    def is_negative(self) -> bool:
        """True if the condition matches the objects that lack its texts."""
        return self.text.operator in {"ContainsNone", "NotEqual"}

    @cached_property
    def candidates(self) -> Simplified:
        """The filter for the objects that have the words of a wanted text, and none of the `excluded` ones."""
        return joined("And", [self._with_words, self._lacking(self.excluded)])

    @property
    def undecided(self) -> Simplified:
        """The filter for the ambiguous candidates, whose whole texts the client must compare."""
        return joined("And", [self.candidates, self.ambiguous])

    @property
    def by_words(self) -> Simplified:
        """The condition as a filter by words alone. It can be wrong only for the `undecided` objects."""
        text = self.text
        is_unchanged = self._is_as_given and not self.excluded
        if not self.is_negative:
            return text.clause if is_unchanged else self.candidates
        if is_unchanged and self._has_not and text.operator == "ContainsNone":
            return text.clause
        return joined("Or", [self._without_words, text.with_words(self.excluded, self.release)])

    def with_uuids(self, uuids: Iterable[str], *, are_matches: bool) -> Simplified:
        """Return the exact filter for the condition, once the client has compared the `undecided` objects.

        `uuids` are those that match if `are_matches` is True, and otherwise those that don't.
        """
        return self._including(uuids) if are_matches else self._excluding(uuids)

    def prefers_matches(self, matches: int, others: int) -> bool:
        """Return True if listing the uuids of `matches` objects costs less than excluding those of `others` objects."""
        # Without Not, each uuid is a condition of its own, for which the server copies a list of all objects.
        may_negate = self.release >= FIRST_WITH_NOT or others <= FEW // 4
        return matches <= others or not may_negate

    def _including(self, uuids: Iterable[str]) -> Simplified:
        """Return the exact filter, which matches an `undecided` object only if it has one of these uuids."""
        decided = self.by_words
        if not self.is_negative:
            decided = joined("And", [decided, joined("Not", [self.ambiguous])])
        return joined("Or", [decided, joined("And", [self.undecided, by_uuids(uuids)])])

    def _excluding(self, uuids: Iterable[str]) -> Simplified:
        """Return the exact filter, which matches all `undecided` objects except those with these uuids."""
        wider = joined("Or", [self.by_words, self.undecided]) if self.is_negative else self.by_words
        named = by_uuids(uuids)
        if self.release >= FIRST_WITH_NOT:
            return joined("And", [wider, negation(named)])
        return joined("And", [wider, *(condition("_id", "NotEqual", valueText=uuid) for uuid in _values(named))])

    def given_other_texts(self, others: Iterable[str], *, are_all: bool) -> WordFilter:
        """Return a narrower filter, given that some candidates have the unwanted texts `others`.

        It excludes them by words that no wanted text has, where that is possible. `are_all` says that no candidate has
        any further text.
        """
        text, others = self.text, {*others}
        excluded: set[str] = set()
        if text.is_list or len(text.path) > 1:  # an object can have another text beside a wanted one
            others = text.sharing_words(others, self.release)
        elif text.has_known_words:
            wanted = [{*text.words_of(value, self.release)} for value in text.values]
            for other in sorted(others):
                if further := self._further_words(other, wanted):
                    excluded.update(further)
                    others.remove(other)
        ambiguous: Simplified = True
        if are_all and not others:
            ambiguous = False
        elif are_all and text.has_known_words and self.release >= FIRST_WITH_NOT and len(others) < FEW:
            ambiguous = text.with_words(others, self.release)
        return replace(self, excluded=self.excluded | excluded, ambiguous=ambiguous)

    def _further_words(self, other: str, wanted: list[set[str]]) -> list[str]:
        """Return the words by which a filter can exclude the text `other`, and none of the `wanted` texts.

        The result is `[other]` if only its words together set it apart, and [] if words can't.
        """
        words = self.text.words_of(other, self.release)
        if not words or any(each.issuperset(words) for each in wanted):
            return []
        unused = {*words}.difference(*wanted)
        return sorted(unused)[:3] or [other]  # one word is enough, and more may exclude texts that were not listed

    @property
    def _is_as_given(self) -> bool:
        """True if the server can search for the values unchanged: each has a word, and the operator is no range."""
        return self.text.clause["operator"] not in RANGES and not self.text.wordless(self.release)

    @property
    def _has_not(self) -> bool:
        """True if the operator Not can express the negative form of the condition.

        Older servers lack Not. And behind a cross-reference, NotEqual does not mean Not Equal.
        """
        return self.release >= FIRST_WITH_NOT and (len(self.text.path) == 1 or self.text.operator == "ContainsNone")

    @cached_property
    def _with_words(self) -> Simplified:
        text = self.text
        has_not_equal = len(text.path) == 1 or text.operator == "NotEqual"
        can_negate = self._has_not or (has_not_equal and self._is_as_given and text.can_split)
        if text.operator in RANGES or (self.is_negative and not can_negate):
            return True
        return text.with_words(text.values, self.release, needs_all=text.operator == "ContainsAll", finds_blanks=True)

    @property
    def _without_words(self) -> Simplified:
        if self._has_not or self._with_words is True:
            return _opposite(self._with_words)
        return self._lacking(self.text.values)

    def _lacking(self, texts: frozenset[str]) -> Simplified:
        """Return a filter for the objects that lack at least one word of each of these texts."""
        if self._has_not:
            return _opposite(self.text.with_words(texts, self.release))
        # `NotEqual "a b"` finds only the texts that lack both words.
        unequal = {"path": self.text.path, "operator": EnumName("NotEqual")}
        words = (self.text.words_of(each, self.release) for each in sorted(texts))
        lacking = [combined("Or", *(unequal | {"valueText": Words(word)} for word in each)) for each in words]
        return joined("And", [*lacking])


def _opposite(where: Simplified) -> Simplified:
    return not where if isinstance(where, bool) else negation(where)


def _values(clause: JsonObject) -> list[str]:
    return listed(clause["valueText"])
