"""Lookups of the texts that a class stores, which show whether a filter by words finds only the wanted texts."""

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
    """Return the definition of the class that has a condition's property, or {} if it can't be read.

    This is for writes, so the filtered class is read again. A referenced class may come from the cache.
    """
    path = listed(clause["path"])
    return server.recent_class(path[-2]) if len(path) > 1 else server.definition_if_known()


def with_expiry_and_uuid(server: LookUps, selection: Sequence[str]) -> str:
    """Return a GraphQL selection of these fields and the uuid.

    In local mode, also select the date of the class's time to live. Local mode warns about a query that leaves it out.
    """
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
    """Return up to `limit` matches with their uuids and `selection`, and True if these are all matches.

    Without a limit, read a small sample.
    """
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


class TextCounts(NamedTuple):
    """The most frequent texts of a property, among the matches of a filter.

    `occurrences` maps each text to its count, and `objects` is the number of matches. `is_complete` is True if the
    matches have no other text.
    """

    occurrences: dict[str, int]
    objects: int
    is_complete: bool

    @staticmethod
    def selection(name: str, most: int) -> str:
        """Return the aggregate field that lists a property's `most` most frequent texts, and one more if it exists."""
        return f"{name}{{topOccurrences(limit:{most + 1}){{value occurs}}}}"

    @classmethod
    def of(cls, rows: Rows, key: str, most: int) -> TextCounts:
        """Read the answer to an aggregate that has the `selection` under `key`."""
        top = [each for row in rows for each in listed(section(row, key).get("topOccurrences"))]
        objects = sum(section(row, "meta").get("count") or 0 for row in rows)
        return cls({each["value"] or "": each["occurs"] for each in top}, objects, len(top) <= most)


def most_texts(text: TextCondition) -> int:
    """Return how many texts an aggregate should list for a condition.

    The number is kept low, because the server compares each stored text with all listed ones.
    """
    return _TEXTS_IN_RANGE if text.operator in RANGES else _OTHER_TEXTS + 2 * len(text.values)


def count_texts(server: LookUps, text: TextCondition, where: JsonObject) -> StageFlow[TextCounts]:
    """Count the texts in a condition's property among the matches of `where`, with one aggregate."""
    name, most = text.path[-1], most_texts(text)
    return TextCounts.of(
        (yield from server.aggregate(f"meta{{count}} {TextCounts.selection(name, most)}", where)), name, most
    )


def has_no_other_texts(server: LookUps, text: TextCondition, where: JsonObject) -> StageFlow[bool]:
    """Return True if a condition finds only its own texts by words, among the matches of `where`.

    It does if an aggregate lists all stored texts, and no other one shares a word with the condition's values.
    """
    stored = yield from count_texts(server, text, where)
    others = text.sharing_words(stored.occurrences.keys() - text.values, server.release)
    return stored.is_complete and not others and _has_own_words(text)


def narrowed_by_stored(server: LookUps, words: WordFilter, scope: Simplified) -> StageFlow[WordFilter]:
    """Look up the texts that the candidates of a filter have, and return a filter that excludes the wrong ones.

    Only the candidates within `scope` count. The filter stays as it is if an aggregate can't tell them apart.
    """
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
    stored = yield from count_texts(server, text, as_filter(candidates, server.release))
    if is_single:
        may_have_nulls = words.candidates is True or bool(text.wordless(server.release))
        has_nulls = may_have_nulls and sum(stored.occurrences.values()) < stored.objects
        narrower = words.given_other_texts(
            stored.occurrences.keys() - text.values, are_all=stored.is_complete and not has_nulls
        )
        if stored.is_complete or narrower.excluded == words.excluded or words.excluded:
            return narrower
        return (yield from narrowed_by_stored(server, narrower, scope))  # the rarer texts may have these words too
    if stored.is_complete or not text.is_list or len(text.values) * FEW > stored.objects:
        return words.given_other_texts(stored.occurrences.keys() - text.values, are_all=stored.is_complete)
    for value in sorted(text.values):
        where = as_filter(joined("And", [candidates, text.with_words([value], server.release)]), server.release)
        number = stored.objects if len(text.values) == 1 else (yield from server.count(where))
        if number and (yield from _lists_with(server, text, value, where)) < number:
            return words
    return replace(words, ambiguous=False)


def _has_own_words(text: TextCondition) -> bool:
    """Return True unless the condition is a ContainsAll whose values share a word, or have none.

    For such a condition, one stored item could supply the words of two values.
    """
    if text.operator != "ContainsAll":
        return True
    if not text.can_split:
        return False
    tokens = [{*Analyzer.of(text.definition).tokens(value)} for value in text.values]
    return all(tokens) and len(set[str]().union(*tokens)) == sum(map(len, tokens))


def _lists_with(server: LookUps, text: TextCondition, item: str, where: JsonObject) -> StageFlow[int]:
    """Count the matches of `where` whose list has the text `item`. The result is 0 if that text is rare.

    This uses groups, because `count_texts` would count a list twice if it repeats the item.
    """
    groups = yield from server.aggregate("groupedBy{value} meta{count}", where, groupBy=text.path, limit=_GROUPS)
    return sum(group["meta"]["count"] for group in groups if group["groupedBy"]["value"] == item)


def compare_texts(
    server: LookUps, text: TextCondition, where: Simplified, wants_matches: Callable[[int, int], bool]
) -> StageFlow[tuple[PackedUuids, bool]]:
    """Read all matches of `where`, and compare their texts with a condition in the client.

    Return (the uuids that satisfy it, True), or (the uuids that don't, False). `wants_matches` gets the sizes of both
    lists, and chooses one. To save memory, the other list is dropped once it is far longer.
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
    return (yield from compare_texts(server, text, where, lambda _matches, _others: wanted))  # the first pages misled


def count_exact_matches(server: LookUps, text: TextCondition, where: Simplified) -> StageFlow[int]:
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
    """Turn True or False into a filter. Wrap a lone range or Like, so that the server reads all of its matches."""
    if where is False:
        return no_object()
    if where is True:
        where = negation(no_object()) if release >= FIRST_WITH_NOT else every_object()
    return read_whole(where) if lone_range(where) else where


def all_have_prefix(server: LookUps, text: TextCondition, where: JsonObject) -> StageFlow[bool]:
    """Return True if a Like pattern such as "logs/*" matches the whole text of each object that it finds by words.

    Only the matches of `where` count. Two sorted queries check the lowest and the highest text: if both have the
    prefix, all have it. The server sorts by whole texts, and ignores case.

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
