"""Puts the objects without a value last in an ascending sort by a number or date, as a descending sort does.

The server has no such order. It puts these objects first, or leaves them out: `sort_bounds.py` explains when.
"""

from collections.abc import Generator
from dataclasses import replace
from itertools import dropwhile
from typing import Any

from weaviate._core import server_faults
from weaviate._core.definitions import expiry_filter, section
from weaviate._query.class_request import ADDITIONAL, ClassRequest, Rows
from weaviate._query.conditions import (
    by_uuids,
    combined,
    has_any_value,
    may_be_from_index,
    narrowed,
    needs_value,
    no_object,
    sort_key,
    without_index,
)
from weaviate._query.look_ups import FEW, UUID, LookUps, NoAnswerError, uuids_of
from weaviate._query.page_selection import ID, PageSelection
from weaviate._query.staged_query import StagedQuery, StageFlow
from weaviate._query.workaround import Workaround, WorkaroundFlow, rows_of
from weaviate._query.workarounds.prompts import move_grouped_result
from weaviate._query.workarounds.sort_bounds import (
    FIRST_WITH_INDEX_FOR_SEVERAL_KEYS,
    IndexedProperty,
    filtered,
    up_to_end_of_page,
)
from weaviate.connect.flow import FlowStep
from weaviate.search.thresholds import DEFAULT_LIMIT, asks_for_all
from weaviate.types import JsonObject

type _Flow[T] = Generator[FlowStep | StagedQuery | ClassRequest, Any, T]

_ROWS_TO_SKIP = 100
"""The highest offset for which the client reads and drops the earlier rows, which costs less than another request."""


class AscendingSort(Workaround):
    """Put the objects without a value last in a list that ascends by a number or date.

    Symptom: a shard with many matches reads the index of the values, which lacks these objects. A shard with few puts
    them first. So a page with an offset can be shifted, and does not show it.
    Remedy: read from the first row on. Whatever each shard does, the rows with a value are the lowest ones. Where the
    values end, a descending sort `without_index` has the other objects at the right positions.
    Cost: none for a full page, unless objects without a value came first. One more request for a short page, a deep
    page, or one that calls a model.
    https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/sorter/lsm_sorter.go#L77-L78
    """

    name = "an ascending sort"
    faults = (server_faults.MISSING_FIRST, server_faults.SORT_WITHOUT_VALUE)
    kinds = frozenset({"Get"})
    triggers = frozenset({"sort"})

    def applies(self, request: ClassRequest) -> bool:
        has_other_order = request.searches or request.boost_depth or "after" in request.arguments
        return request.nullable_ascending_key is not None and not has_other_order and request.offset >= 0

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        name = request.nullable_ascending_key or ""
        definition = yield from _definition_if_sorted_last(name, self.server)
        if definition is None:
            return (yield from rows_of(request))
        limit = request.limit or (yield from _default_limit(request, self.server))
        request = request.changed(sort=request.keys)
        page = _Page(request.changed(limit=limit), name, definition, self.server)
        is_plain = not request.calls_models and not request.has_groups
        if is_plain and not (yield from _may_filter(request, definition, self.server)):
            return (yield from page.rows(request)) or []
        if is_plain and request.offset <= _ROWS_TO_SKIP:
            rows = yield from page.rows(request, most_rows=limit + 2 * _ROWS_TO_SKIP)
            if rows is not None:
                return rows
        yield from _require_filters(request, definition, self.server)
        uuids = replace(request.changed(group=None, groupBy=None), hidden=()).with_fields(
            [ADDITIONAL.with_fields([ID])]
        )
        listed = yield from page.rows(uuids)
        return (yield from page.objects(uuids_of(listed or [])))


class AscendingSearch(Workaround):
    """Put the objects without a value last in a vector search that ascends by a number or date.

    Symptom: the server sorts the nearest objects up to the end of the page, and puts those without a value first.
    Remedy: read these objects from the first row on, and move the others to the front.
    Cost: a lookup of the class definition once a minute. A model gets the objects of the page in a second request.
    https://github.com/weaviate/weaviate/blob/v1.41.3/adapters/repos/db/sorter/basic_comparators.go#L367-L375
    """

    name = "an ascending vector search"
    faults = (server_faults.MISSING_FIRST,)
    kinds = frozenset({"Get"})
    triggers = frozenset({"sort"})

    def applies(self, request: ClassRequest) -> bool:
        if not request.is_sorted_search or request.nullable_ascending_key is None or request.offset < 0:
            return False
        return "groupBy" not in request.arguments  # the server then ignores the sort

    def run(self, request: ClassRequest) -> WorkaroundFlow:
        name = request.nullable_ascending_key or ""
        definition = yield from _definition_if_sorted_last(name, self.server)
        if definition is None:
            return (yield from rows_of(request))
        search = request.changed(offset=None)
        if "offset" in request.arguments and not asks_for_all(request.arguments):
            limit = request.limit or (yield from _default_limit(request, self.server))
            search = search.changed(limit=request.offset + limit)
        if not request.calls_models or "group" in request.arguments:
            rows = yield from _missing_last(search, name)
            return _with_profile(request, rows, rows[request.offset :])
        yield from _require_filters(request, definition, self.server)
        selection = PageSelection(request, self.server.connection.apis.message_tables.additions)
        listing = replace(search, hidden=()).with_fields([selection.hit_field])
        rows = yield from _missing_last(listing, name)
        hits = [row[ADDITIONAL.key] for row in _with_profile(listing, rows, rows[request.offset :])]
        if not hits:
            return []
        found = selection.objects_query.for_uuids([hit["id"] for hit in hits], request.where)
        return selection.joined(hits, (yield from rows_of(found.changed(sort=without_index(request.own_keys)))))


class _Page:
    """Reads one page of a list that is sorted by the property `name`, ascending and with missing values last.

    `definition` is that of the class, or {} if it can't be read.
    """

    def __init__(self, request: ClassRequest, name: str, definition: JsonObject, server: LookUps) -> None:
        self._request = request
        self._name = name
        self._definition = definition
        self._server = server
        self._sorted_by = IndexedProperty.in_class(name, definition)
        self._end = request.offset + (request.limit or 0)

    def rows(self, shown: ClassRequest, most_rows: int | None = None) -> _Flow[Rows | None]:
        """Return the page with the fields of `shown`, or None if a response would need more than `most_rows` rows."""
        shown = yield from self._in_steady_order(shown.selecting([self._name]))
        rows: Rows = []
        for _ in range(2):  # a write between the two requests could repeat or skip an object
            lowest = yield from self._lowest(shown, most_rows)
            if lowest is None:
                return None
            rows = _with_profile(shown, lowest, lowest[self._request.offset :])
            if len(lowest) == self._end:
                break
            rest, has_changed = yield from self._rest(shown, len(lowest))
            rows += rest
            if not has_changed:
                break
        return rows

    def _rest(self, shown: ClassRequest, number: int) -> _Flow[tuple[Rows, bool]]:
        """Return the rows without a value that end the page, and True if a write has shifted them meanwhile.

        `number` is how many objects had a value in the previous response.
        """
        offset = self._request.offset
        start = number - 1 if number > offset else offset  # the last value shows that both responses agree
        # Without any value, the direction only matters to integers that GraphQL hides.
        keys = without_index([sort_key(self._name, "desc" if number else "asc"), *shown.own_keys[1:]])
        rows = yield from rows_of(shown.changed(sort=keys, offset=start, limit=self._end - start))
        rest = [row for row in rows if _value(shown, row, self._name) is None]
        return rest[: self._end - max(offset, number)], len(rows) - len(rest) != int(number > offset)

    def objects(self, uuids: list[str]) -> WorkaroundFlow:
        """Read the objects of the page by their `uuids`, with the fields that the user has selected.

        Only this request runs a generative or reranker model, so that the model sees no other objects.
        """
        if not uuids:
            return []
        request = self._request
        where, keys = narrowed(request.where, by_uuids(uuids)), without_index(request.own_keys)
        page = request.changed(where=where, sort=keys, offset=None, limit=len(uuids))
        if request.has_groups or not request.calls_models:
            return (yield from _missing_last(page, self._name))
        selection = PageSelection(page, {})  # a grouped task would read the property if the request selected it
        objects = yield from rows_of(selection.objects_query)
        return selection.joined([{"id": uuid} for uuid in uuids], objects)

    def _in_steady_order(self, request: ClassRequest) -> StageFlow[ClassRequest]:
        """Return the request, with `_id` as its last sort key if ties could otherwise change their order between pages.

        With a filter, ties are in the order of their writes, whether the server reads the index or the objects. Without
        one, it reads the objects in the order of their uuids.
        """
        if self._server.connection.apis.is_local_mode:  # which would warn that a server may read the index
            request = request.changed(sort=without_index(request.own_keys))
        if request.where is not None or (yield from self._reads_index_with_filter()):
            return request
        return request if sort_key("_id") in request.keys else request.changed(sort=[*request.keys, sort_key("_id")])

    def _reads_index_with_filter(self) -> StageFlow[bool]:
        """Return True if the server can sort by the index of the property, and the key may use a filter."""
        server, sorted_by = self._server, self._sorted_by
        if sorted_by is None or not sorted_by.is_filterable or server.connection.apis.is_local_mode:
            return False
        if not server.has(server_faults.SORT_WITHOUT_VALUE):
            return False
        return (yield from _may_filter(self._request, self._definition, server))

    def _first_request(self, request: ClassRequest) -> StageFlow[ClassRequest]:
        """Return the request for the objects with the lowest values, with a filter if that keeps ties in order."""
        server = self._server
        if request.where is not None or not (yield from self._reads_index_with_filter()):
            return request
        reads_index = len(request.keys) == 1 or server.release >= FIRST_WITH_INDEX_FOR_SEVERAL_KEYS
        if reads_index and not server.has(server_faults.OLD_VERSIONS):
            return filtered(request, combined("Not", no_object()), self._definition)
        return (yield from self._only_values(request)) or request

    def _only_values(self, request: ClassRequest) -> StageFlow[ClassRequest | None]:
        """Return the request with a filter for objects that have a value, or None if no such filter is possible."""
        server, sorted_by = self._server, self._sorted_by
        if sorted_by is None or not (sorted_by.is_filterable or sorted_by.has_range_index):
            return None
        if not (yield from _may_filter(self._request, self._definition, server)):
            return None
        if not server.connection.apis.is_local_mode:
            bounded = yield from up_to_end_of_page(request.changed(offset=0, limit=self._end), sorted_by, server)
            if needs_value(bounded.where, self._name):
                return bounded
        return filtered(request, has_any_value(self._name, sorted_by.data_type), self._definition)

    def _lowest(self, shown: ClassRequest, most_rows: int | None) -> _Flow[Rows | None]:
        """Return the rows that have a value, from the start of the list to the end of the page.

        The server may put objects without a value first, so the limit grows until there are enough rows. Return None if
        that would need more than `most_rows` rows.
        """
        request = yield from self._first_request(shown)
        # The server drops expired objects from a response, so that only a second one shows where the values end.
        may_drop = not self._definition or bool(expiry_filter(self._definition))
        size, previous = self._end, -1
        while most_rows is None or size <= most_rows:
            rows = yield from self._first_rows(request, size)
            found = self._from_first_value(request, rows)
            values = (_value(request, row, self._name) for row in found)
            if request.keys == request.own_keys and any(map(server_faults.is_far_date, values)):
                request = request.changed(sort=without_index(request.keys))  # the index misplaces these dates
                continue
            has_ended = len(rows) < size and (not may_drop or len(rows) == previous)
            if len(found) >= self._end or has_ended:
                return found[: self._end]
            most = yield from self._server.highest_limit()
            if size >= most or (not found and size >= FEW):
                if request.may_lack(self._name) and (narrower := (yield from self._only_values(request))):
                    request, size = narrower, self._end
                    continue
                if size >= most and len(rows) < size:
                    return found
                if size >= most:
                    return None if most_rows else (yield from self._lowest_of_parts(request, most))
            size, previous = min(self._next_size(size, len(rows), len(found)), most), len(rows)
        return None

    def _next_size(self, size: int, number: int, with_value: int) -> int:
        """Return the next limit to try. The limit `size` gave `number` rows, of which `with_value` had a value."""
        if with_value or number < size:
            return self._end + 2 * (size - with_value)
        return max(10 * size, FEW)

    def _first_rows(self, request: ClassRequest, size: int) -> WorkaroundFlow:
        """Return the first `size` rows of a request as the server sorts them, even if it omits objects without a value.

        The property is marked as required, so that no later workaround adds those objects.
        """
        return rows_of(replace(request.changed(offset=0, limit=size), required=request.required | {self._name}))

    def _from_first_value(self, request: ClassRequest, rows: Rows) -> Rows:
        """Return the rows without the leading ones that have no value for the sorted number or date."""
        if not request.may_lack(self._name):
            return rows
        found = list(dropwhile(lambda row: _value(request, row, self._name) is None, rows))
        is_other_type = bool(found) and not may_be_from_index(_value(request, found[0], self._name))
        return rows if is_other_type else _with_profile(request, rows, found)

    def _lowest_of_parts(self, request: ClassRequest, size: int) -> WorkaroundFlow:
        """Return the rows with the lowest values, up to the end of the page, by listing the whole class with a cursor.

        This is the last resort, if the property has no index and the objects without a value fill the largest response.
        For each part of the cursor, the server sorts the objects that have a value together with the lowest ones so
        far.
        """
        yield from _require_filters(self._request, self._definition, self._server)
        yield from self._server.warn_if_slow(f"A filterable index on {self._name} makes it fast.", request.where)
        cursor = request.keeping("tenant").changed(limit=size)
        lowest: Rows = []
        while part := (yield from rows_of(cursor)):
            with_value = [row for row in part if _value(request, row, self._name) is not None]
            if with_value:
                where = narrowed(request.where, by_uuids(uuids_of(lowest + with_value)))
                lowest = yield from self._first_rows(request.changed(where=where), self._end)
            cursor = cursor.changed(after=uuids_of(part)[-1])
        return lowest


def _definition_if_sorted_last(name: str, server: LookUps) -> StageFlow[JsonObject | None]:
    """Return the class definition if the property `name` is a number or date, whose missing values sort last.

    Return None for any other property, and {} if the class can't be read.
    """
    definition = yield from server.definition_if_known(name, fresh=server.query.is_paid())
    if definition:
        return definition if IndexedProperty.in_class(name, definition) else None
    return definition if (yield from server.selectable([name])) else None


def _default_limit(request: ClassRequest, server: LookUps) -> StageFlow[int]:
    """Return the size of a page without a limit, which is a setting of the server, or the number of all matches."""
    if server.query.is_typed and request.arguments.keys().isdisjoint({"limit", "offset"}):
        return DEFAULT_LIMIT  # `AllMatches` continues a list that fills it
    page = request.keeping("autocut", "limit", "where").changed(offset=0 if "offset" in request.arguments else None)
    return len((yield from server.rows(UUID, **page.arguments))) or 1


def _may_filter(request: ClassRequest, definition: JsonObject, server: LookUps) -> StageFlow[bool]:
    """Return True if the API key may use a filter. That needs the permission to read the class."""
    return request.where is not None or (bool(definition) and (yield from server.may_filter()))


def _require_filters(request: ClassRequest, definition: JsonObject, server: LookUps) -> StageFlow[None]:
    if not (yield from _may_filter(request, definition, server)):
        raise NoAnswerError("filters need the permissions read_collections, and read_data for all tenants")


def _value(request: ClassRequest, row: JsonObject, name: str) -> Any:
    return row.get(request.key_of(name) or name)


def _missing_last(request: ClassRequest, name: str) -> WorkaroundFlow:
    """Send a request whose rows the server sorts itself, and move those without a number or date to the end."""
    request = request.selecting([name])
    rows = yield from rows_of(request)
    first = next((place for place, row in enumerate(rows) if _value(request, row, name) is not None), 0)
    if not first or request.nested({"rerank"}) or not may_be_from_index(_value(request, rows[first], name)):
        return rows
    for additional, generate in request.nested({"generate"}):
        if generate.arguments.get("groupedResult") is not None:
            move_grouped_result([row[additional.key] for row in rows], rows[first][additional.key], generate)
    return _with_profile(request, rows, rows[first:] + rows[:first])


def _with_profile(request: ClassRequest, response: Rows, page: Rows) -> Rows:
    """Return `page`, with the query's profile moved to its first row from the first row of the server's `response`."""
    for additional, profile in request.nested({"queryProfile"}):
        if page and page[0] is not response[0]:
            found = section(response[0], additional.key).get(profile.key)
            response[0][additional.key] = section(response[0], additional.key) | {profile.key: None}
            page[0][additional.key] = section(page[0], additional.key) | {profile.key: found}
    return page
