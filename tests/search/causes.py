"""The faults that a run accepts, and guesses at the cause of a finding."""

import re
from collections.abc import Callable, Iterator
from dataclasses import dataclass

from tests.search.calls import Call, Get, KeyWalk, OffsetWalk, Page
from tests.search.drawn_classes import DATA_TYPES, NUMERIC, WITHOUT_WORDS, Abilities
from tests.search.plain_answers import RANGES, Contents, Row, conditions, name_of, terms_of
from tests.search.search_calls import Groups
from tests.support.real_values import LARGE_INTS, is_missorted
from weaviate._core.definitions import DEFAULT_RESCORE_LIMIT


@dataclass(frozen=True)
class Circumstances:
    """A call, and what is unusual about its class and history."""

    call: Call
    contents: Contents
    facts: set[str]
    """Those of `Step.facts`, and these:

    * "same tokens NAME" after an update that changed a value, but not its tokens
    * "resized NAME" after an update that only added or only removed words or items
    * "changed NAME" after a value was replaced or removed
    * "was empty NAME" after an update has changed an empty text
    * "empty token NAME" after a searchable text with the tokenization `field` was empty
    * "deleted NAME" after an object with a value was deleted
    * "first large NAME" after a property with only small integers got one beyond 32 bits
    * "negative zero NAME" after -0.0 was written
    * "old versions" after an object was deleted or moved to another place, which gives it a new document id
    """
    hides_definitions: bool

    def names(self, *operators: str) -> set[str]:
        """Return the properties that the filter uses with one of these operators, or with any."""
        found = conditions(self.call.where)
        return {name_of(each) for each in found if not operators or each["operator"] in operators}

    def negated(self, operator: str) -> set[str]:
        """Return the properties that the filter uses with an operator below an odd number of Not."""
        return {name_of(each) for each in _negated_conditions(self.call.where) if each["operator"] == operator}

    def measured(self) -> set[str]:
        """Return the properties whose length the filter uses."""
        return {name_of(each) for each in conditions(self.call.where) if each["path"] != [name_of(each)]}

    def measures_changed_text_without_words(self) -> bool:
        names = [name for name in self.measured() if f"changed {name}" in self.facts]
        return any(row.get(name) in WITHOUT_WORDS for name in names for row in self.contents.rows.values())

    def sorted_by(self) -> set[str]:
        return {name for name, _ in self.call.sort} if isinstance(self.call, Get) else set()

    def any_is(self, fact: str, names: set[str]) -> bool:
        return any(f"{fact} {name}" in self.facts for name in names)

    def has_only_range_index(self, names: set[str]) -> bool:
        items = [self.contents.properties.get(name, {}) for name in names]
        return any(item.get("indexRangeFilters") and not item.get("indexFilterable") for item in items)

    def scanned_searchable_texts(self) -> set[str]:
        """Return the properties with only a searchable index that the filter compares with a pattern or a range."""
        names = self.names("GreaterThan", "GreaterThanEqual", "LessThan", "LessThanEqual", "Like")
        items = {name: self.contents.properties.get(name, {}) for name in names}
        return {name for name, item in items.items() if item.get("indexSearchable") and not item["indexFilterable"]}

    def reads_index_with_empty_token(self) -> bool:
        """Return True if keywords or a filter read a searchable index that has had an empty text as a token."""
        properties = self.contents.properties
        names = {name for name in self.names() if not properties.get(name, {}).get("indexFilterable")}
        search = getattr(self.call, "search", None)
        if search and search.kind != "near_vector":
            names.update(search.arguments.get("properties", properties))
        return self.any_is("empty token", names)

    def range_index_lacks_objects(self, names: set[str]) -> bool:
        """Return True if one of these properties has only a range index, and an object has no value for it."""
        names = {name for name in names if self.has_only_range_index({name})}
        return any(row.get(name) is None for name in names for row in self.contents.rows.values())

    def negates_with_old_spellings(self) -> bool:
        """Return True for a negated filter on a class whose index of uuids may have old versions."""
        negates = not _operators(self.call.where).isdisjoint({"ContainsNone", "Not", "NotEqual"})
        return negates and {"upper case", "old versions"} <= self.facts

    def gets_area(self) -> bool:
        """Return True for a `Get` with a geo filter. Counts and jobs find all objects that a small class has there."""
        return isinstance(self.call, Get) and bool(self.names("WithinGeoRange"))

    def searches_vectors_in(self, index: str) -> bool:
        search = getattr(self.call, "search", None)
        return search is not None and search.uses_vectors and self.contents.definition["vectorIndexType"] == index

    def rescore_limit(self) -> int:
        return self.contents.definition["vectorIndexConfig"]["rq"]["rescoreLimit"]

    def exceeds_rescore_limit(self) -> bool:
        return self.searches_vectors_in("hfresh") and len(self.call.matches(self.contents)) > self.rescore_limit()

    def groups_beyond_rescore_limit(self) -> bool:
        return isinstance(self.call, Groups) and self.exceeds_rescore_limit()

    def exceeds_unknown_rescore_limit(self) -> bool:
        """Return True if hfresh cuts off a search at a number that only the hidden class definition shows."""
        if not (self.hides_definitions and self.exceeds_rescore_limit()):
            return False
        return self.rescore_limit() != DEFAULT_RESCORE_LIMIT or self.contents.has_shards

    def searches_reloaded_graph_with_deletions(self) -> bool:
        """Return True for a search that reads an hnsw index, which was loaded again after deletions."""
        return self.searches_vectors_in("hnsw") and {"old versions", "reloaded"} <= self.facts

    def is_sorted_by_index(self) -> bool:
        """Return True for a sort by one number or date."""
        names = self.sorted_by()
        return len(names) == 1 and all(name == "n" or DATA_TYPES.get(name) in NUMERIC for name in names)

    def has_deleted_places(self) -> bool:
        return self.any_is("deleted", self.names("WithinGeoRange"))

    def is_descending_walk(self) -> bool:
        """Return True for pages by offset without a filter, by one number or date in descending order."""
        call = self.call
        if not isinstance(call, OffsetWalk) or call.where or len(call.sort) != 1:
            return False
        ((name, order),) = call.sort
        return order == "desc" and DATA_TYPES.get(name) in NUMERIC

    def descends_to_hidden_ints(self) -> bool:
        """Return True for untyped descending pages over GraphQL, whose lowest value is an integer beyond 32 bits."""
        call = self.call
        if not isinstance(call, OffsetWalk) or len(call.sort) != 1 or call.way == "typed":
            return False
        ((name, order),) = call.sort
        lowest = min((row[name] for row in call.matches(self.contents).values() if name in row), default=None)
        return order == "desc" and lowest in LARGE_INTS and self.contents.uses_graphql

    def is_walk_of_shards(self) -> bool:
        """Return True for sorted or filtered pages with an offset. Pages by key have one if their range includes its bound."""
        call = self.call
        has_offset = isinstance(call, OffsetWalk) or (isinstance(call, KeyWalk) and "Equal" in call.where["operator"])
        return has_offset and bool(call.sort or call.where) and self.contents.has_shards

    def merges_missorted_texts(self) -> bool:
        """Return True for a sort of several shards by a text, if escaping changes the order of the matches."""
        rows = self.call.matches(self.contents).values()
        names = [name for name in self.sorted_by() if DATA_TYPES.get(name) == "text"]
        return self.contents.has_shards and any(is_missorted(row.get(name, "") for row in rows) for name in names)

    def has_token_with_line_break(self, names: set[str]) -> bool:
        rows, properties = self.contents.rows.values(), self.contents.properties
        return any("\n" in term for name in names for row in rows for term in terms_of(row.get(name), properties[name]))

    def reads_negative_zero(self) -> bool:
        """Return True if the filter has -0.0, or if the call compares or adds up a property that has had it."""
        names = self.names() | self.sorted_by() | {getattr(self.call, "measured", None)}
        return self.any_is("negative zero", names) or bool(re.search(r"-0\.0\b", str(self.call.where)))

    def writes_without_definition(self) -> bool:
        return self.call.writes and self.hides_definitions

    def null_index_lacks_objects(self, names: set[str]) -> bool:
        is_indexed_late = self.any_is("late", names) or self.any_is("first index", names)
        return is_indexed_late or any(name.startswith("_") for name in names)


@dataclass(frozen=True)
class KnownFault:
    name: str
    reason: str
    applies: Callable[[Circumstances, Abilities], bool]
    outcomes: tuple[str, ...] = ("wrong, as plain is",)
    symptom: str | Callable[[str], bool] = ""
    """A regular expression for a part of the finding's text, or a check of that text."""
    is_noted_locally: bool = True
    """True if local mode must warn where it is right and the server is not."""

    def is_shown_by(self, text: str) -> bool:
        return self.symptom(text) if callable(self.symptom) else bool(re.search(self.symptom, text))


def warns_of_count_below_plain(text: str) -> bool:
    """Return True for a count with a warning that is too high, but not higher than that of the plain request."""
    figures = r"has other figures: \[(\d+)\], not \[(\d+)\]"
    found = re.match(f"the call {figures}, with a warning; the plain request {figures}", text)
    return found is not None and int(found[2]) < int(found[1]) <= int(found[3])


KNOWN_FAULTS = [
    KnownFault(
        "length of a name with _",
        "UNDERSCORE_NAME: the index lacks all values, and only IsNull has a workaround",
        lambda given, _: any(name.startswith("_") for name in given.measured()),
    ),
    KnownFault(
        "length of a name with _, beside a condition that is corrected",
        "the same. The plain request finds such an object only because its other condition matches too much",
        lambda given, _: any(name.startswith("_") for name in given.measured()) and bool(given.negated("IsNull")),
        outcomes=("wrong in another way than plain",),
        symptom="the call lacks objects.*; the plain request has objects that don't match",
    ),
    KnownFault(
        "length of a late property",
        "LATE_PROPERTY: the index lacks the older objects, and only IsNull has a workaround",
        lambda given, _: given.any_is("late", given.measured()),
    ),
    KnownFault(
        "length after a first index in place",
        "FIRST_INDEX: the index lacks the older objects, and only IsNull has a workaround",
        lambda given, _: given.any_is("first index", given.measured()),
    ),
    KnownFault(
        "a text without words in a late property",
        "LATE_PROPERTY: above FEW unindexed objects, IsNull false is sent as it is. Local mode has no such threshold",
        lambda given, _: any({f"late {name}", f"same tokens {name}"} <= given.facts for name in given.names("IsNull")),
        is_noted_locally=False,
    ),
    KnownFault(
        "stale length or null state",
        "STALE_STATE: an update that keeps the tokens leaves both indexes as they were",
        lambda given, _: given.any_is("same tokens", given.measured() | given.names("IsNull")),
    ),
    KnownFault(
        "length or null state of a text that was empty",
        "an update that keeps the vector leaves the entries of the empty text in both indexes",
        lambda given, server: (
            not server.since("1.30") and given.any_is("was empty", given.measured() | given.names("IsNull"))
        ),
        outcomes=("wrong, as plain is", "wrong write, as plain is"),
    ),
    KnownFault(
        "length or null state of a resized value",
        "before 1.28.5, such an update leaves the old entries in both indexes, or adds no new ones",
        lambda given, server: (
            not server.since("1.30") and given.any_is("resized", given.measured() | given.names("IsNull"))
        ),
    ),
    KnownFault(
        "a write by a stale length",
        "STALE_STATE: a write misses the objects whose length is stale, and checks the others only if it can read them",
        lambda given, _: given.any_is("same tokens", given.measured()),
        outcomes=("wrong write, as plain is",),
    ),
    KnownFault(
        "stale length after an update to a text without words, on 1.24",
        'STALE_STATE: that version also misses the new length of a text that was changed from "sea" to "?"',
        lambda given, server: not server.since("1.30") and given.measures_changed_text_without_words(),
    ),
    KnownFault(
        "IsNull before 1.33",
        "LATE_PROPERTY, UNDERSCORE_NAME: the workaround needs Not",
        lambda given, server: not server.since("1.33") and given.null_index_lacks_objects(given.names("IsNull")),
    ),
    KnownFault(
        "a write by Not of IsNull, without the definition",
        "LATE_PROPERTY: above FEW unindexed objects, the workaround needs the data type. It spares them all, and warns",
        lambda given, _: given.writes_without_definition() and given.null_index_lacks_objects(given.negated("IsNull")),
        outcomes=("worse than plain",),
        symptom="the call lacks objects.*, with a warning; the plain request",
    ),
    KnownFault(
        "NotEqual with only a range index",
        "RANGE_INDEX_ALONE: that index has no objects without a value. Local mode does the same",
        lambda given, _: given.range_index_lacks_objects(given.names("NotEqual")),
    ),
    KnownFault(
        "a write by Not of NotEqual, with only a range index",
        "the same. Not then matches these objects",
        lambda given, _: given.range_index_lacks_objects(given.negated("NotEqual")),
        outcomes=("wrong write, as plain is",),
    ),
    KnownFault(
        "old words with only a searchable index",
        "OLD_WORDS: Like and ranges don't see which words an update or a delete has removed from the files",
        lambda given, server: server.since("1.30") and given.any_is("changed", given.scanned_searchable_texts()),
        outcomes=("wrong, as plain is", "wrong write, as plain is"),
    ),
    KnownFault(
        "a searchable index with an empty token",
        "a compaction takes the empty token for the end of a file, and drops all words of that file",
        lambda given, server: server.since("1.37") and given.reads_index_with_empty_token(),
        outcomes=("wrong, as plain is", "wrong write, as plain is"),
        is_noted_locally=False,
    ),
    KnownFault(
        "a filter by uuids in upper case",
        "UUID_SPELLING: the index has a uuid as a REST batch wrote it",
        lambda given, _: "upper case" in given.facts and "_id" in given.names(),
    ),
    KnownFault(
        "a write by a range of uuids in upper case",
        "the same. Only a write that excludes single uuids has a workaround",
        lambda given, _: "upper case" in given.facts and "_id" in given.names(*RANGES),
        outcomes=("wrong write, as plain is",),
    ),
    KnownFault(
        "old versions with uuids in upper case",
        "OLD_VERSIONS: its workaround asks the index of uuids, which keeps an old version if UUID_SPELLING applies",
        lambda given, server: not server.since("1.37") and given.negates_with_old_spellings(),
        outcomes=("wrong, as plain is", "wrong write, as plain is"),
    ),
    KnownFault(
        "old versions with uuids in upper case, in a sort",
        "the same. A plain sort by the index of one number or date skips them, and the workarounds sort the objects",
        lambda given, server: (
            not server.since("1.37") and given.negates_with_old_spellings() and given.is_sorted_by_index()
        ),
        outcomes=("worse than plain",),
    ),
    KnownFault(
        "old versions with uuids in upper case, in a count",
        "COUNT_BY_UUIDS: the workaround narrows the filter, which removes only some old versions. The client warns",
        lambda given, server: not server.since("1.37") and given.negates_with_old_spellings(),
        outcomes=("wrong in another way than plain",),
        symptom=warns_of_count_below_plain,
    ),
    KnownFault(
        "a geo filter after a shard was loaded again",
        "GEO_AFTER_LOAD: the index loses objects",
        lambda given, server: not server.since("1.37") and "reloaded" in given.facts and given.gets_area(),
    ),
    KnownFault(
        "a vector search after deletions and a restart",
        "hnsw can lose the way to objects that exist. A plain nearVector lacks the same ones, on 1.39 and 1.40.0-dev",
        lambda given, _: given.searches_reloaded_graph_with_deletions(),
        symptom="lacks objects|has other figures",
        is_noted_locally=False,
    ),
    KnownFault(
        "an hfresh index after its shard was loaded again",
        "the index can be empty, usually for less than a second. A plain nearVector finds nothing either",
        lambda given, _: "reloaded" in given.facts and given.searches_vectors_in("hfresh"),
        symptom=r"the plain request (has other figures: (\[0\b|\{\})|lacks objects: .*\((\d+)\) of \3 matches)",
        is_noted_locally=False,
    ),
    KnownFault(
        "groups of a vector search in an hfresh index",
        "RESCORE_LIMIT: the client warns only for a search that asks for all objects",
        lambda given, server: not server.since("1.40") and given.groups_beyond_rescore_limit(),
        symptom="lacks objects",
    ),
    KnownFault(
        "another rescore limit, without the definition",
        "RESCORE_LIMIT: the client then recognizes only the default limit of one shard",
        lambda given, server: not server.since("1.40") and given.exceeds_unknown_rescore_limit(),
    ),
    KnownFault(
        "a geo filter after deletions",
        "GEO_AFTER_DELETES: the index now and then loses another object. Local mode can't know which",
        lambda given, _: "old versions" in given.facts and given.gets_area(),
        is_noted_locally=False,
    ),
    KnownFault(
        "old versions in a geo index",
        "OLD_VERSIONS: the index keeps a deleted object, and the server returns the new one with that uuid",
        lambda given, server: not server.since("1.37") and not given.call.writes and given.has_deleted_places(),
        symptom="objects that don't match",
    ),
    KnownFault(
        "ties in a descending sort without a filter",
        "TIES_WITHOUT_FILTER: their order depends on how many objects are in files, which local mode can't know",
        lambda given, server: (
            server.since("1.30")
            and not server.since("1.37")
            and given.is_descending_walk()
            and not given.contents.has_shards
        ),
        symptom="the call repeats objects",
        is_noted_locally=False,
    ),
    KnownFault(
        "pages of several shards, without the definition",
        "TIES_OF_SHARDS, PAGE_OF_SHARDS: both need the number of shards. The client warns. Plain pages are right by luck",
        lambda given, _: given.hides_definitions and given.is_walk_of_shards(),
        outcomes=("worse than plain",),
        symptom="the call repeats objects.*, with a warning; the plain request",
    ),
    KnownFault(
        "pages of a class that was created again with several shards",
        "TIES_OF_SHARDS, PAGE_OF_SHARDS: a read trusts the cached number of shards for a minute",
        lambda given, _: "recreated" in given.facts and given.is_walk_of_shards(),
        outcomes=("old client differs",),
        symptom="the call repeats objects.*; by a new one, it is right",
    ),
    KnownFault(
        "a sort of several shards by escaped texts",
        "each shard sorts the escaped texts, and the merge the real ones. For one shard, `blame.py` knows the order",
        lambda given, _: given.merges_missorted_texts(),
        outcomes=("wrong, as plain is", "wrong in another way than plain"),
        symptom="the call (has other values|is not in order|repeats objects)",
        is_noted_locally=False,
    ),
    KnownFault(
        "Like across a line break",
        "the wildcards match no line break, which only a token of `field` can have. In local mode, a prefix does",
        lambda given, _: given.has_token_with_line_break(given.names("Like")),
        is_noted_locally=False,
    ),
    KnownFault(
        "a write by Not of Like, across a line break",
        "the same. Not then matches these objects",
        lambda given, _: given.has_token_with_line_break(given.negated("Like")),
        outcomes=("wrong write, as plain is",),
    ),
    KnownFault(
        "negative zero",
        "the indexes have -0.0 as the lowest number",
        lambda given, server: not server.since("1.38") and given.reads_negative_zero(),
        outcomes=("wrong, as plain is", "wrong write, as plain is"),
    ),
    KnownFault(
        "negative zero in a sort",
        "the same. A sort of the objects takes it for 0, so each request of a workaround may have it at another place",
        lambda given, server: not server.since("1.38") and given.any_is("negative zero", given.sorted_by()),
        outcomes=("wrong in another way than plain",),
    ),
    KnownFault(
        "large integers with uuids in upper case",
        "LARGE_INTS: the workaround finds such an object once for each write, and keeps None",
        lambda given, _: "upper case" in given.facts,
        outcomes=("worse than plain", "wrong in another way than plain"),
        symptom="the call has None for large integers",
    ),
    KnownFault(
        "ties of large integers at the end of a descending sort",
        "LARGE_INTS: `DescendingSort` takes these nulls from its second answer, which orders ties in another way",
        lambda given, server: server.since("1.30") and given.descends_to_hidden_ints(),
        outcomes=("wrong in another way than plain",),
        symptom="the call repeats objects.*; the plain request lacks objects",
    ),
    KnownFault(
        "the first large integer of a property",
        "LARGE_INTS: the client trusts for a minute that a property has only small values",
        lambda given, _: given.any_is("first large", set(given.call.returned)),
        outcomes=("worse than plain", "wrong in another way than plain", "old client differs"),
        symptom="the call has None for large integers",
    ),
]
"""Wrong answers that the client neither repairs nor warns of. Keep each as narrow as its reason."""

BROKEN_GEO_INDEX = re.compile("insert into geo index: .* no (usable|valid) entrypoint")
"""The error with which a plain write now and then fails after objects with coordinates were deleted or replaced."""

FAILED_INDEX_BUILD = re.compile("the index is not ready: .*'status': 'failed'")
"""The report of a first index that the server now and then fails to build in place, for a class with tenants."""


def known_fault(given: Circumstances, server: Abilities, outcome: str, text: str) -> KnownFault | None:
    for fault in KNOWN_FAULTS:
        if outcome in fault.outcomes and fault.is_shown_by(text) and fault.applies(given, server):
            return fault
    return None


def suspect(given: Circumstances) -> str:
    """Name the likeliest cause of a finding. It only groups the output: the shrunk program shows the real cause."""
    call = given.call
    nulls = given.names("IsNull")
    lengths = given.measured()
    is_walk = isinstance(call, OffsetWalk | KeyWalk)
    suspects = {
        "a read-only shard": getattr(call, "may_fail", False),
        "sorted pages in several shards": is_walk and given.contents.has_shards and bool(given.sorted_by()),
        "a first index that was added in place": given.any_is("first index", given.names() | given.sorted_by()),
        "an index that was added in place": given.any_is("indexed", given.names() | given.sorted_by()),
        "IsNull of a name with _": any(name.startswith("_") for name in nulls),
        "length of a name with _": any(name.startswith("_") for name in lengths),
        "IsNull of a late property": given.any_is("late", nulls),
        "length of a late property": given.any_is("late", lengths),
        "IsNull after an update without new tokens": given.any_is("same tokens", nulls),
        "length after an update without new tokens": given.any_is("same tokens", lengths),
        "only a range index": given.has_only_range_index(given.names()),
        "a filter by uuids in upper case": "upper case" in given.facts and "_id" in given.names(),
        "expired objects": bool(given.contents.expired),
        "uuids in upper case": "upper case" in given.facts and not isinstance(call, Page),
    }
    guess = next((name for name, applies in suspects.items() if applies), None)
    search = getattr(call, "search", None)
    kind = "query" if isinstance(call, Get) and not search else type(call).__name__.lower()
    if search:
        kind += f" of {search.kind}"
    return f"{kind}, {guess or ' '.join(sorted(_operators(call.where))) or 'no filter'}"


def _negated_conditions(where: Row | None, *, is_negated: bool = False) -> Iterator[Row]:
    if where is None:
        return
    if is_negated and "operands" not in where:
        yield where
    for operand in where.get("operands", ()):
        yield from _negated_conditions(operand, is_negated=is_negated != (where["operator"] == "Not"))


def _operators(where: Row | None) -> set[str]:
    if where is None:
        return set()
    kind = "range" if "Than" in where["operator"] else where["operator"]
    return {kind}.union(*map(_operators, where.get("operands", ())))
