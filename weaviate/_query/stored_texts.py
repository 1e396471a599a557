"""The lookups that show whether the words of a condition find other texts than its whole values do."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING

from weaviate._core.definitions import expiry_filter, expiry_property, has_several_shards, replication_factor
from weaviate._core.tokenization import TOKENIZERS, Analyzer
from weaviate._query.conditions import listed, lone_range, narrowed, read_whole, required_filters, sort_key
from weaviate._query.look_ups import UUID

if TYPE_CHECKING:
    from collections.abc import Sequence

    from weaviate._query.class_request import Rows
    from weaviate._query.exact_texts import TextCondition
    from weaviate._query.look_ups import LookUps
    from weaviate._query.staged_query import StageFlow
    from weaviate.types import JsonObject

_SAMPLE = 100
"""A write first reads the texts of this many matches. Most writes have fewer, and need no other lookup."""

_PREFIX = re.compile(r"[^*?]+\**")


def owner_definition(server: LookUps, clause: JsonObject) -> StageFlow[JsonObject]:
    """Return the class that has the property of a write's condition, or {}. Only a referenced class may be cached."""
    path = listed(clause["path"])
    return server.recent_class(path[-2]) if len(path) > 1 else server.definition_if_known()


def with_expiry_and_uuid(server: LookUps, selection: Sequence[str]) -> str:
    """Return a selection with the uuid, and in local mode with the date of a time to live, which it warns without."""
    is_local = server.connection.apis.local_time is not None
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


def has_no_other_texts(server: LookUps, text: TextCondition, where: JsonObject) -> StageFlow[bool]:
    """Return True if no other text among the matches of `where` has a word of a condition. It takes one aggregate."""
    stored = yield from server.distinct(text.path[-1], where)
    if stored is None:
        return False
    if text.definition.get("tokenization") not in TOKENIZERS:
        return stored <= text.values and text.operator != "ContainsAll"
    words_in = Analyzer.of(text.definition).tokens
    words = [word for value in text.values for word in {*words_in(value)}]
    if text.operator == "ContainsAll" and len({*words}) < len(words):  # one item can then stand in for another
        return False
    # The other items of a list are among the texts too.
    return {*words}.isdisjoint(word for each in stored - text.values for word in words_in(each))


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
