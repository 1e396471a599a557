"""Finds all matches of a filter, one range of uuids at a time, because the server's cursor accepts no filter."""

from collections.abc import Callable, Collection, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from itertools import product
from math import inf
from typing import Any, NamedTuple, Protocol

from weaviate._core.definitions import data_type_of, expiry_filter, expiry_property, has_range_index, properties_by_name
from weaviate._core.objects import COMPARISONS, RANGES
from weaviate._core.server_faults import EXPIRED_OBJECTS
from weaviate._core.uuids import uuid_number, uuid_spellings
from weaviate._query.conditions import (
    VALUE_KEYS,
    combined,
    comparable,
    condition,
    every_object,
    lone_range,
    narrowed,
    order_value,
    property_of,
    read_whole,
    required_filters,
)
from weaviate._query.exact_texts import ExactFilter, TextCheck
from weaviate._query.job_queries import JobQueries, RightFilter
from weaviate._query.uuid_ranges import END, UuidRange, boundary, prefixes
from weaviate._query.workarounds.int_look_ups import LARGEST, SMALLEST, large_ranges
from weaviate._server.catalog import Catalog, look_up_class
from weaviate._server.error_texts import lower_limit
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateGraphQLError
from weaviate.search.thresholds import MOST_RESULTS
from weaviate.types import JsonObject
from weaviate.warnings import warn_caller

type ReadObjects = Callable[[JsonObject, int], Flow[list[JsonObject] | None]]
"""A function that returns complete objects for a filter and a limit, or None if it can't read them."""

type Confirm = Callable[[Callable[[str], Flow[dict[str, JsonObject]]], int], Flow[dict[str, JsonObject]]]
"""A function that gets a query for a consistency level and its limit, and returns the rows that replicas confirm."""

_FILL_FACTOR = 0.7
"""The target number of matches in a range, as a fraction of the limit. A range over the limit must be read again."""

_SAMPLE = 500

_BEFORE_DIGITS = ("{", "urn:uuid:")
"""Prefixes that the server accepts before the digits of a uuid. A REST batch indexes such a uuid as it was written."""

_MOST_LETTERS = 3
"""A uuid prefix with up to this many letters is searched in every mix of upper and lower case.

A prefix with more letters is searched only in all lower case and all upper case.
"""

# Estimated costs. The unit is the time that the server needs to read one value of a range.
_OBJECT_COST = 5
_REQUEST_COST = 1000


class Matches(NamedTuple):
    """The matches in one range of uuids.

    `objects` maps each uuid to its object, or to None if only the uuid was read. `end` is the uuid, as a number, at
    which the next range starts. `step` is the estimated size of the range that holds the next batch of matches.
    """

    objects: Mapping[str, JsonObject | None]
    end: int
    step: int


class ExpiredMatches(Protocol):
    """Finds the matches of a write that queries hide, because they have expired."""

    def rows(
        self, where: JsonObject | None, shown: Collection[str], paths: Sequence[list[str]]
    ) -> Flow[dict[str, JsonObject]]:
        """Return the expired matches by uuid, with their values at `paths`. `shown` are the other matches."""
        ...

    def among(self, where: JsonObject, uuids: Collection[str]) -> Flow[set[str]]:
        """Return those of the `uuids` that match a filter and have expired."""
        ...


class MatchFinder:
    """Finds the matches of a validated filter, one range of uuids at a time.

    `hidden` is given if the matches are about to be updated or deleted. With `exact`, the client compares whole texts,
    and `where` is the wider filter that finds the candidates. `where=None` matches all objects. `text_check` is as in
    `QueryApi.write_filter`. With `confirm`, each match is confirmed by a quorum.
    """

    def __init__(
        self,
        connection: BaseConnection,
        queries: JobQueries,
        name: str,
        tenant: str | None,
        where: JsonObject | None,
        exact: ExactFilter | None,
        hidden: ExpiredMatches | None,
        text_check: TextCheck | None = None,
        confirm: Confirm | None = None,
    ) -> None:
        self._queries = queries
        self._catalog = Catalog.of(connection)
        self._name = name
        self._tenant = tenant
        self._where = where
        self._exact = exact
        self._hidden = hidden
        self._text_check = text_check
        self._confirm = confirm
        self._writes = hidden is not None
        self._apis = connection.apis
        self._has_workarounds = connection.repairs and not connection.apis.is_local_mode
        self._may_scan = self._has_workarounds
        self._right: RightFilter | None = None
        self._definition: JsonObject | None = None
        self._scan: RangeScan | None = None
        self._small_int_stamps: dict[str, tuple[int, float]] = {}
        self._beginnings: Sequence[str] | None = None

    def next_matches(
        self, part: UuidRange, limit: int, definition: JsonObject | None, read_objects: ReadObjects | None
    ) -> Flow[Matches]:
        """Return the first matches in a range of uuids, at most `limit`.

        `definition` is the class definition if the caller has just read it. If it is None, the definition is fetched.
        """
        if (right := self._right) is None:
            self._definition = definition or (yield from self._read_class())
            if self._definition:
                self._catalog.keep(self._name, self._definition)  # for the workarounds
            right = yield from self._right_filter()
            # A node that is starting fails the lookups and the page. The retry then gets the workarounds after all.
            self._right = None if right.warning else right
        matches = yield from self._find(right.where or None, part, limit, read_objects)
        if right.warning:
            self._right = right._replace(warning="")
            warn_caller(right.warning)
        if self._where is not None and self._writes and right.is_provisional and matches.objects:
            found = yield from self._find_among(self._where, list(matches.objects))
            return matches._replace(objects=dict.fromkeys(found))
        if right.checked is not None:
            return matches._replace(objects={uuid: None for uuid in matches.objects if uuid in right.checked})
        return matches

    def _right_filter(self) -> Flow[RightFilter]:
        """Return the filter, rewritten to work around server bugs. Its `where` is empty if all objects must be read."""
        if self._where is None:
            return RightFilter({})
        if not self._writes:
            return (yield from self._queries.read_filter(self._name, self._tenant, self._where))
        return (yield from self._write_filter(self._where))

    def _write_filter(self, where: JsonObject, among: Sequence[str] | None = None) -> Flow[RightFilter]:
        return self._queries.write_filter(self._name, self._tenant, where, among, text_check=self._text_check)

    def _find_among(self, where: JsonObject, uuids: list[str]) -> Flow[list[str]]:
        """Return the subset of `uuids` that matches a filter.

        For a write, the filter is restricted to `uuids` here. For a read, `where` must already have that restriction.
        """
        if self._writes:
            right = yield from self._write_filter(where, uuids)
        else:
            right = yield from self._queries.read_filter(self._name, self._tenant, where)
        if right.warning:
            warn_caller(right.warning)
        found = yield from self._query(right.where, len(uuids) + 1)
        hidden = (yield from self._hidden.among(right.where, set(uuids) - found.keys())) if self._hidden else ()
        return [*found, *hidden]

    def _query(self, where: JsonObject | None, limit: int, selected: Sequence[str] = ()) -> Flow[dict[str, JsonObject]]:
        """Return up to `limit` matches by uuid. A full page may lack matches, so the caller must not rely on it."""
        find = partial(self._queries.find, self._name, self._tenant, where, limit, selected)
        return find() if self._confirm is None else self._confirm(find, limit)

    def _exact_matches(self, rows: dict[str, JsonObject]) -> Flow[dict[str, JsonObject | None]]:
        """Return the candidates that pass the comparison of whole texts, as a dict from uuid to None.

        Without `exact`, all candidates pass.
        """
        if self._exact is None:
            return dict.fromkeys(rows)
        matching, question = self._exact.decide(rows)
        if question is not None:
            matching += yield from self._find_among(question, list(rows))
        return dict.fromkeys(matching)

    def _read_class(self) -> Flow[JsonObject | None]:
        """Return the class definition, or None if it can't be read.

        If the class does not exist, the result is an empty dict, and the following query reports the error.
        """
        try:
            found = yield from look_up_class(self._name, node_first=True)
        except UnexpectedStatusCodeException:
            return None
        return found.definition if found.may_exist else {}

    def _find(
        self, where: JsonObject | None, part: UuidRange, limit: int, read_objects: ReadObjects | None
    ) -> Flow[Matches]:
        """Return the first matches in a range. Shrink the range until it has at most `limit` candidates."""
        end = _expected_end(part)
        attempt = 0
        while (scan := self._scan) is None:
            within = yield from self._within(where, part.start, end)
            objects = yield from self._read_whole(within, limit, read_objects)
            if objects is None:
                rows, is_complete = yield from self._read_rows(within, limit, ())
                is_complete = is_complete or end - part.start == 1
            else:
                rows, is_complete = objects, len(objects) <= limit
            if is_complete:
                found = (yield from self._exact_matches(rows)) if objects is None else objects
                return Matches(found, end, _step(len(rows), end - part.start, limit))
            if self._may_scan and where is not None:
                self._may_scan = False
                self._scan = yield from self._cheaper_scan(where, part, limit)
            attempt += 1
            end = _earlier_end(list(rows), part.start, end, attempt)
        rows, end = yield from self._read_candidates(scan, part, limit)
        if (yield from self._may_hide_large_ints(scan, rows, limit)):
            self._scan = None
            return (yield from self._find(where, part, limit, read_objects))
        found = yield from self._exact_matches({uuid: row for uuid, row in rows.items() if scan.matches(row)})
        return Matches(found, end, _step(len(rows), end - part.start, limit))

    def _may_hide_large_ints(self, scan: RangeScan, rows: dict[str, JsonObject], limit: int) -> Flow[bool]:
        """Return True if a null in these rows may be an integer beyond 32 bits, which only the server can compare."""
        if self._apis.has_search_messages:
            return False
        names = [name for name in scan.ints_with_null(rows.values()) if not self._has_only_small_ints(name)]
        if not (ranges := [each for name in names for each in scan.large_ranges(name)]):
            return False
        stamp = self._apis.caches.stamp()
        large, is_complete = yield from self._read_rows(combined("Or", *ranges), limit, ())
        if large or not is_complete:
            return True
        if not self._writes:
            self._small_int_stamps |= dict.fromkeys(names, stamp)
        return False

    def _has_only_small_ints(self, name: str) -> bool:
        """Return True if this reader has found no int beyond 32 bits in a property, within the last minute.

        Always False for a write, which checks the property for each page.
        """
        return name in self._small_int_stamps and self._apis.caches.is_current(self._small_int_stamps[name])

    def _read_whole(
        self, where: JsonObject | None, limit: int, read_objects: ReadObjects | None
    ) -> Flow[dict[str, JsonObject] | None]:
        """Return at most `limit + 1` matches as complete objects by uuid.

        Return None if there is no filter, if texts are compared as whole values, if objects can expire, if replicas
        must confirm the matches, or if `read_objects` is None or returns None. The caller must then use `_read_rows`.
        """
        if read_objects is None or where is None or self._exact is not None or self._may_expire or self._confirm:
            return None
        objects = yield from read_objects(where, limit + 1)
        return None if objects is None else {item["id"]: item for item in objects}

    def _read_candidates(self, scan: RangeScan, part: UuidRange, limit: int) -> Flow[tuple[dict[str, JsonObject], int]]:
        """Return the first rows in a range that match `scan.rest`, and the end of the range that these rows cover.

        `scan.rest` is the filter without the conditions, such as `price > 10`, that the client checks itself.
        """
        end = _expected_end(part)
        attempt = 0
        while True:
            within = yield from self._within(scan.rest, part.start, end)
            rows, is_complete = yield from self._read_rows(within, limit, scan.properties)
            if is_complete or end - part.start == 1:
                return rows, end
            attempt += 1
            end = _earlier_end(list(rows), part.start, end, attempt)

    def _read_rows(
        self, where: JsonObject | None, limit: int, properties: Sequence[str]
    ) -> Flow[tuple[dict[str, JsonObject], bool]]:
        """Return the matches by uuid with the given properties, and True if these are all matches.

        They are all if the filter has at most `limit` matches.
        """
        selected = [*properties, *(self._exact.selection if self._exact else ())]
        # A server hides the objects that have expired by a date if a query selects that date, or has no filter.
        if date := expiry_property(self._definition or {}):
            if self._writes and not self._apis.is_local_mode:
                where = where or read_whole(every_object())
            else:
                selected.append(date)
        number = 0
        if self._may_expire:
            # Queries drop expired objects after the limit is applied, so a short page may be incomplete. Counts
            # include expired objects.
            number = yield from self._queries.count(self._name, self._tenant, where, as_written=True)
        rows = yield from self._query(where, limit + 1, selected)
        is_complete = max(number, len(rows)) <= limit
        if len(rows) <= limit < number <= _SAMPLE:
            # A count can also include the old versions of one object, which no smaller range would leave out.
            with suppress(WeaviateGraphQLError):  # the server's QUERY_MAXIMUM_RESULTS may be lower
                rows = yield from self._query(where, number + 1, selected)
                is_complete = len(rows) <= limit
        if self._hidden and is_complete and len(rows) < number and EXPIRED_OBJECTS.is_in(self._apis.release):
            paths = [text.path for text in self._exact.texts] if self._exact else []
            rows |= yield from self._hidden.rows(where, rows, paths)
        return rows, is_complete and len(rows) <= limit

    @property
    def _may_expire(self) -> bool:
        return self._definition is None or expiry_filter(self._definition) is not None

    def _cheaper_scan(self, where: JsonObject, part: UuidRange, limit: int) -> Flow[RangeScan | None]:
        """Return a `RangeScan`, which checks conditions such as `price > 10` in the client, or None.

        The scan is returned only if a sample shows that it is faster than sending the whole filter to the server.
        """
        if self._writes and self._may_expire:  # queries may hide the values of expired candidates
            return None
        if (scan := RangeScan.of(where, self._definition or {})) is None:
            return None
        try:
            rows, end = yield from self._read_candidates(scan, UuidRange(part.start), _SAMPLE)
        except WeaviateGraphQLError:  # the server's QUERY_MAXIMUM_RESULTS may be lower
            return None
        share = (end - part.start) / (END - part.start)
        return scan if scan.is_cheaper(list(rows.values()), share, limit) else None

    def _within(self, where: JsonObject | None, start: int, end: int) -> Flow[JsonObject | None]:
        """Return the filter restricted to the uuids from `start` up to `end`.

        The range is expressed as uuid prefixes, because the server finds prefixes quickly. For `GreaterThan`, it reads
        all greater uuids. A range should have round ends so that it needs few prefixes, because for each prefix the
        server copies all uuids that were written in the last minute:
        https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/lsmkv/cursor_memtable_collection.go#L25
        """
        if (start, end) == (0, END):
            return self._for_all_uuids(where) if where else where
        if self._beginnings is None:
            is_unusual = yield from self._queries.find(self._name, self._tenant, _starting_with(_BEFORE_DIGITS), 1)
            self._beginnings = ("", *_BEFORE_DIGITS) if is_unusual else ("",)
        spellings = [spelling for prefix in prefixes(start, end) for spelling in _spellings(prefix)]
        starts = [*map("".join, product(self._beginnings, spellings))]
        return _with_full_pages(narrowed(where, _starting_with(starts)))

    def _for_all_uuids(self, where: JsonObject) -> JsonObject:
        """Return the filter to send if one request asks for all matches."""
        if self._apis.is_local_mode and lone_range(where):
            # Local mode would warn that a server fills the page with other matches. But a full page is discarded.
            return read_whole(where)
        return _with_full_pages(where) if self._has_workarounds else where


class TextReader(MatchFinder):
    """Reads all matches of a filter with the texts that `exact` selects. The caller compares them.

    `number` is the number of the matches, if the caller has counted them. It only chooses the size of the first page.
    """

    def __init__(
        self,
        connection: BaseConnection,
        queries: JobQueries,
        name: str,
        tenant: str | None,
        where: JsonObject | None,
        exact: ExactFilter,
        number: int | None = None,
    ) -> None:
        super().__init__(connection, queries, name, tenant, where, exact, None)
        self._number = number
        self._rest: UuidRange | None = None
        # The server evaluates the whole filter again for each page, so the pages are as large as it allows.
        self._limit = MOST_RESULTS - 1

    def next_rows(self) -> Flow[Mapping[str, Any] | None]:
        """Return the next page of rows by their uuids, or None after the last page."""
        if self._rest is None:  # a count costs less than a first page that overflows
            if (number := self._number) is None:
                number = yield from self._queries.count(self._name, self._tenant, self._where, as_written=True)
            self._rest = UuidRange(step=END if number <= self._limit else _step(number, END, self._limit))
        if self._rest.start >= END:
            return None
        try:
            rows, end, step = yield from self.next_matches(self._rest, self._limit, None, None)
        except WeaviateGraphQLError as error:
            if (maximum := lower_limit(self._limit + 1, error)) is None or self._limit == 1:
                raise
            self._limit = max(maximum - 1, 1)
            return {}
        self._rest = UuidRange(end, step=max(step, 1))
        return rows

    def _exact_matches(self, rows: dict[str, JsonObject]) -> Flow[dict[str, JsonObject | None]]:
        yield from ()
        return {**rows}


def _with_full_pages(where: JsonObject) -> JsonObject:
    """Return an equivalent filter for which a short page proves that there are no more matches.

    For a single range or pattern, the server reads only as many index entries as the limit, and then drops those of
    deleted objects. Indexes of texts can keep such entries: see `UUID_SPELLING` and `OLD_WORDS`.
    """
    single = lone_range(where) or {}
    return read_whole(where) if "valueText" in single or "valueString" in single else where


def _starting_with(starts: Sequence[str]) -> JsonObject:
    return combined("Or", *(condition("id", "Like", valueText=f"{start}*") for start in starts))


def _spellings(prefix: str) -> list[str]:
    """Return the ways to write a uuid prefix: its `uuid_spellings`, and mixed case if it has few letters.

    >>> _spellings("5e"), _spellings("00000000-1")
    (['5e', '5E'], ['00000000-1', '000000001'])
    """
    if sum(map(str.isalpha, prefix)) > _MOST_LETTERS:
        return uuid_spellings([prefix])
    cases = product(*(dict.fromkeys((digit, digit.upper())) for digit in prefix))
    return uuid_spellings(map("".join, cases))


def _expected_end(part: UuidRange) -> int:
    """Return the end of the first section of a range that is expected to hold one batch of matches."""
    if part.step >= part.end - part.start:
        return part.end
    return min(part.end, boundary(part.start + part.step * 2 // 3, part.start + part.step * 5 // 4))


def _earlier_end(uuids: Sequence[str], start: int, end: int, attempt: int) -> int:
    """Return a smaller `end` to try for a range that had too many matches.

    `uuids` is an arbitrary subset of the matches, so it may lack the lowest uuids. Odd attempts estimate the new end
    from `uuids`. Even attempts cut the range to between a quarter and a half of its size.
    """
    if attempt % 2 and len(uuids) > 1:
        numbers = sorted(map(uuid_number, uuids))
        most = len(numbers) - 1
        return boundary(numbers[most // 24], numbers[most // 12 + 1])
    return boundary(start + (end - start) // 4, start + (end - start) // 2)


def _step(found: int, size: int, limit: int) -> int:
    """Estimate the size of the uuid range for the next batch, given that a range of `size` had `found` objects."""
    return int(size * min(8, _FILL_FACTOR * limit / found)) if found else END


# Evaluates the range conditions of a filter in the client, so that reading all matches takes linear time.
#
# For a condition such as `price > 10`, the server reads every value in the range again for each page, unless the
# property has a range index. With many values and many pages, it is faster to also fetch the objects outside the range
# and discard them in the client.


class _Range(NamedTuple):
    name: str
    data_type: str
    compare: Callable[[float, float], bool]
    bound: float

    def matches(self, row: JsonObject) -> bool:
        value = order_value(row.get(self.name), self.data_type)
        return value is not None and self.compare(value, self.bound)

    def overlaps(self, lowest: float, highest: float) -> bool:
        return self.compare(lowest, self.bound) or self.compare(highest, self.bound)


@dataclass(frozen=True, slots=True)
class RangeScan:
    """A filter split in two: the server finds candidates with `rest`, and the client checks the `ranges`."""

    ranges: tuple[_Range, ...]
    rest: JsonObject | None

    @classmethod
    def of(cls, where: JsonObject, definition: JsonObject) -> RangeScan | None:
        """Split a validated filter into its slow range conditions and the rest.

        A range condition is slow if its property has no range index. Returns None if the filter has no slow range
        condition that every match must satisfy.
        """
        ranges: list[_Range] = []
        others: list[JsonObject] = []
        for clause in required_filters(where):
            if (slow := _slow_range(clause, definition)) is None:
                others.append(clause)
            else:
                ranges.append(slow)
        if not ranges:
            return None
        return cls(tuple(ranges), combined("And", *others) if others else None)

    @property
    def properties(self) -> list[str]:
        """The properties that `matches` reads."""
        return [*dict.fromkeys(each.name for each in self.ranges)]

    def matches(self, row: JsonObject) -> bool:
        """Return True if the values of a row satisfy all range conditions, such as `price > 10`."""
        return all(each.matches(row) for each in self.ranges)

    def ints_with_null(self, rows: Collection[JsonObject]) -> list[str]:
        """Return the int properties of the range conditions that are null in one of these rows."""
        names = dict.fromkeys(each.name for each in self.ranges if each.data_type == "int")
        return [name for name in names if any(row.get(name) is None for row in rows)]

    def large_ranges(self, name: str) -> list[JsonObject]:
        """Return the filters for a property's values above and below 32 bits, unless the conditions exclude them."""
        above, below = large_ranges(name)
        ranges = [each for each in self.ranges if each.name == name]
        filters: list[JsonObject] = []
        if all(each.overlaps(LARGEST + 1, inf) for each in ranges):
            filters.append(above)
        if all(each.overlaps(-inf, SMALLEST - 1) for each in ranges):
            filters.append(below)
        return filters

    def is_cheaper(self, sample: Sequence[JsonObject], share: float, batch_size: int) -> bool:
        """Return True if the scan is estimated to be faster than sending the whole filter to the server.

        `sample` has some of the candidates, and `share` is the fraction of all candidates that it represents.
        """
        pages = sum(map(self.matches, sample)) / share / batch_size
        values = sum(len({row[each.name] for row in sample if each.matches(row)}) for each in self.ranges)
        return pages * values > len(sample) * (_OBJECT_COST + _REQUEST_COST / batch_size)


def _slow_range(clause: JsonObject, definition: JsonObject) -> _Range | None:
    name = property_of(clause) or ""
    item = properties_by_name(definition).get(name)
    if item is None or has_range_index(item) or clause["operator"] not in RANGES:
        return None
    data_type = data_type_of(item)
    bound = comparable(clause.get(VALUE_KEYS.get(data_type, "")), data_type)
    return None if bound is None else _Range(name, data_type, COMPARISONS[clause["operator"]], bound)
