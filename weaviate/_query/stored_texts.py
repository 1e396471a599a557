"""The lookups that show whether the words of a condition find other texts than its whole values do.

With the tokenization "field", a typed `==` needs none. For a split text, a call takes these further requests:

* None, for a list or search whose rows all have the wanted text. A later page first reads the texts of earlier pages.
* Usually two, for a list or a keyword or vector search with other texts among its rows, or with `!=` or a range: the
  texts of its first candidates, and then the page.
* One aggregate for each condition, which reads all objects that have the words: for a count, an aggregate, groups, a
  prompt, a hybrid search with other texts among its rows, a boost, MMR, or a condition within `|` or `~`. A range, or
  a list with over 100 different items, takes more.

In the worst case, the client reads the texts of all objects that have the words, about 7,000 in each request. It then
sends the uuids of the matches or of the others, whichever are fewer. Each takes about 1 KB of memory. That happens:

* for the calls of the last item except a count, if another text has only the wanted words, as "Open" has those of
  "open", or if hundreds of different texts have them.
* for a page that is not among its first 10,000 candidates, and for a search by text. That search can then pay for a
  second embedding, as a hybrid search can.
* for a count, if the text is in a list or behind a cross-reference, or if the other texts are too many for an
  aggregate, as in a range of unique texts.
"""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Sequence
from dataclasses import replace
from typing import NamedTuple

from weaviate._core.definitions import (
    expiry_filter,
    expiry_property,
    has_several_shards,
    has_tenants,
    replication_factor,
    section,
)
from weaviate._core.objects import RANGES
from weaviate._core.server_faults import Release
from weaviate._core.tokenization import Analyzer
from weaviate._core.uuids import PackedUuids
from weaviate._query.class_request import Rows
from weaviate._query.conditions import (
    FIRST_WITH_NOT,
    every_object,
    listed,
    lone_range,
    narrowed,
    negation,
    no_object,
    read_whole,
    required_filters,
    sort_key,
)
from weaviate._query.exact_texts import ExactFilter, Simplified, TextCondition, joined
from weaviate._query.look_ups import FEW, UUID, LookUps, uuids_of
from weaviate._query.match_finder import TextReader
from weaviate._query.staged_query import StageFlow
from weaviate._query.word_filters import StopWords, WordFilter
from weaviate.search.thresholds import MOST_RESULTS
from weaviate.types import JsonObject

_SAMPLE = 100
"""A write first reads the texts of this many matches. Most writes have fewer, and need no other lookup."""

_OTHER_TEXTS = 100
"""The number of other texts that an aggregate lists beside those of a condition."""

_TEXTS_IN_RANGE = 2000
"""A range is rewritten as a list of the stored texts if the property has at most this many, as five years have days."""

_GROUPS = 10

_PREFIX = re.compile(r"[^*?]+\**")


def owner_definition(server: LookUps, clause: JsonObject) -> StageFlow[JsonObject]:
    """Return the class that has the property of a write's condition, or {}. Only a referenced class may be cached."""
    path = listed(clause["path"])
    return server.recent_class(path[-2]) if len(path) > 1 else server.definition_if_known()


def with_expiry_and_uuid(server: LookUps, selection: Sequence[str]) -> str:
    """Return a selection with the uuid, and in local mode with the date of a time to live, which it warns without."""
    is_local = server.connection.apis.server_clock.local_time is not None
    date = expiry_property(server.last_seen_class(server.class_name)) if is_local else None
    return " ".join(filter(None, [*selection, date, UUID]))


def rows_with_texts(
    server: LookUps,
    selection: Sequence[str],
    where: JsonObject,
    limit: int | None = None,
    *,
    sort: Sequence[JsonObject] | None = None,
) -> StageFlow[tuple[Rows, bool]]:
    """Return a sample of the matches, or up to `limit`, with their uuids, and True if no other match is left."""
    where = read_whole(where) if lone_range(where) else where  # or the page has only the lowest words
    arguments: JsonObject = {"where": where, "sort": sort} if sort else {"where": where}
    rows, limit = yield from server.first_rows(with_expiry_and_uuid(server, selection), limit or _SAMPLE, **arguments)
    may_expire = expiry_filter(server.last_seen_class(server.class_name))  # expired objects leave a page short
    return rows, len(rows) < limit and not may_expire


def lists_all_targets(server: LookUps) -> bool:
    """Return True if a query shows every object that a write would reach.

    A query hides expired objects, and asks one replica, which may lack the latest writes.
    """
    definition = server.last_seen_class(server.class_name)
    return not expiry_filter(definition) and replication_factor(definition) == 1


class Tally(NamedTuple):
    """The most frequent texts of some objects, each with its number of occurrences, and the number of the objects."""

    occurrences: dict[str, int]
    objects: int
    is_complete: bool

    @staticmethod
    def selection(name: str, most: int) -> str:
        """Return the field of an aggregate that lists up to `most` texts of a property, and shows if it has more."""
        return f"{name}{{topOccurrences(limit:{most + 1}){{value occurs}}}}"

    @classmethod
    def of(cls, rows: Rows, key: str, most: int) -> Tally:
        """Read the answer to an aggregate that has the `selection` under `key`."""
        top = [each for row in rows for each in listed(section(row, key).get("topOccurrences"))]
        objects = sum(section(row, "meta").get("count") or 0 for row in rows)
        return cls({each["value"] or "": each["occurs"] for each in top}, objects, len(top) <= most)


def most_texts(text: TextCondition) -> int:
    """Return how many texts to list for a condition. The server compares each stored text with all listed ones."""
    return _TEXTS_IN_RANGE if text.operator in RANGES else _OTHER_TEXTS + 2 * len(text.values)


def tally(server: LookUps, text: TextCondition, where: JsonObject) -> StageFlow[Tally]:
    """Return the texts that the matches of `where` have in the property of a condition. It takes one aggregate."""
    name, most = text.path[-1], most_texts(text)
    return Tally.of((yield from server.aggregate(f"meta{{count}} {Tally.selection(name, most)}", where)), name, most)


def has_no_other_texts(server: LookUps, text: TextCondition, where: JsonObject) -> StageFlow[bool]:
    """Return True if an aggregate shows that no other text among the matches of `where` has a word of a condition."""
    stored = yield from tally(server, text, where)
    others = text.sharing_words(stored.occurrences.keys() - text.values, server.release)
    return stored.is_complete and not others and _has_own_words(text)


def narrowed_by_stored(server: LookUps, words: WordFilter, scope: Simplified) -> StageFlow[WordFilter]:
    """Return the filter with what an aggregate shows about the texts of its candidates within `scope`."""
    text = words.text
    is_single = not text.is_list and len(text.path) == 1
    if isinstance(text, StopWords) or not _has_own_words(text) or (not is_single and words.candidates is True):
        return words
    if len(text.path) > 1:  # an aggregate can't follow a cross-reference, so it asks about all possible targets
        server = server.of_class(text.path[-2], server.tenant if has_tenants(text.owner) else None)
        text = replace(text, clause=text.clause | {"path": text.path[-1:]})
        candidates = text.with_words(text.values, server.release)
    else:
        candidates = joined("And", [scope, words.candidates])
    stored = yield from tally(server, text, as_filter(candidates, server.release))
    if is_single:
        may_have_nulls = words.candidates is True or bool(text.wordless(server.release))
        has_nulls = may_have_nulls and sum(stored.occurrences.values()) < stored.objects
        narrower = words.beside(stored.occurrences.keys() - text.values, are_all=stored.is_complete and not has_nulls)
        if stored.is_complete or narrower.excluded == words.excluded or words.excluded:
            return narrower
        return (yield from narrowed_by_stored(server, narrower, scope))  # the rarer texts may have these words too
    if stored.is_complete or not text.is_list or len(text.values) * FEW > stored.objects:
        return words.beside(stored.occurrences.keys() - text.values, are_all=stored.is_complete)
    for value in sorted(text.values):
        where = as_filter(joined("And", [candidates, text.with_words([value], server.release)]), server.release)
        number = stored.objects if len(text.values) == 1 else (yield from server.count(where))
        if number and (yield from _lists_with(server, text, value, where)) < number:
            return words
    return replace(words, doubted=False)


def _has_own_words(text: TextCondition) -> bool:
    """Return False for a ContainsAll in which one item can stand in for another, or has no word."""
    if text.operator != "ContainsAll":
        return True
    if not text.can_split:
        return False
    tokens = [{*Analyzer.of(text.definition).tokens(value)} for value in text.values]
    return all(tokens) and len(set[str]().union(*tokens)) == sum(map(len, tokens))


def _lists_with(server: LookUps, text: TextCondition, item: str, where: JsonObject) -> StageFlow[int]:
    """Return how many matches of `where` have an item, or less if it is rare. Unlike a tally, groups count lists."""
    groups = yield from server.aggregate("groupedBy{value} meta{count}", where, groupBy=text.path, limit=_GROUPS)
    return sum(group["meta"]["count"] for group in groups if group["groupedBy"]["value"] == item)


def compared(
    server: LookUps, text: TextCondition, where: Simplified, wants_matches: Callable[[int, int], bool]
) -> StageFlow[tuple[PackedUuids, bool]]:
    """Read the texts of all matches of `where`. Return the uuids that satisfy a condition and True, or the rest.

    `wants_matches` chooses the side by the numbers of both. A side that seems unwanted and far larger is not kept.
    """
    sides = {True: PackedUuids(), False: PackedUuids()}
    numbers = Counter[bool]()

    def compare(rows: Iterable[JsonObject]) -> None:
        verdicts = [(row, text.matches(row)) for row in rows]
        numbers.update(is_match for _, is_match in verdicts)
        likely = wants_matches(numbers[True], numbers[False])
        if likely in sides and numbers[not likely] > numbers[likely] + MOST_RESULTS:
            sides.pop(not likely, None)
        for side, uuids in sides.items():
            uuids.extend(uuids_of(row for row, is_match in verdicts if is_match == side))

    yield from _read_texts(server, text, where, compare)
    wanted = wants_matches(numbers[True], numbers[False])
    if wanted in sides:
        return sides[wanted], wanted
    return (yield from compared(server, text, where, lambda _matches, _others: wanted))  # the first pages misled


def count_compared(server: LookUps, text: TextCondition, where: Simplified) -> StageFlow[int]:
    """Read the texts of all matches of `where`, and return how many satisfy a condition."""
    numbers: list[int] = []
    yield from _read_texts(server, text, where, lambda rows: numbers.append(sum(map(text.matches, rows))))
    return sum(numbers)


def _read_texts(
    server: LookUps, text: TextCondition, where: Simplified, take_page: Callable[[Iterable[JsonObject]], None]
) -> StageFlow[None]:
    given = None if where is True else as_filter(where, server.release)
    number = yield from server.count(given)
    if number < MOST_RESULTS:
        # Expired objects leave a page short, so only the count shows that the page had room for all matches.
        rows, limit = yield from server.first_rows(with_expiry_and_uuid(server, text.selection), where=given)
        if max(number, len(rows)) < limit:
            take_page(rows)
            return
    queries, exact = server.query.context.job_queries(server.connection), ExactFilter(text.clause, [text])
    pages = TextReader(server.connection, queries, server.class_name, server.tenant, given, exact, number)
    while (page := (yield from pages.next_rows())) is not None:
        take_page(page.values())


def as_filter(where: Simplified, release: Release) -> JsonObject:
    """Return a filter whose matches the server reads completely, in the order in which it has stored them."""
    if where is False:
        return no_object()
    if where is True:
        where = negation(no_object()) if release >= FIRST_WITH_NOT else every_object()
    return read_whole(where) if lone_range(where) else where


def all_have_prefix(server: LookUps, text: TextCondition, where: JsonObject) -> StageFlow[bool]:
    """Return True if a pattern such as "logs/*" fits the whole text of each match of `where` that it finds by words.

    The server sorts by whole texts, and ignores case. So if the first and the last text have a prefix, all have it:
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/sorter/basic_comparators.go#L72
    """
    if text.is_list or not _PREFIX.fullmatch("".join(text.values)):
        return False
    # A shard sorts by the texts as JSON escapes them, and the merge of shards by the real ones, so it can lose an end.
    if has_several_shards(server.last_seen_class(server.class_name)):
        return False
    if text.clause not in required_filters(where):
        where = narrowed(where, text.clause)
    where = read_whole(where) if lone_range(where) else where
    selection = with_expiry_and_uuid(server, text.selection)
    for order in ("asc", "desc"):
        rows = yield from server.rows(selection, where=where, sort=[sort_key(text.path[0], order)], limit=1)
        if not (rows and text.matches(rows[0])):
            return False
    return True
