"""Translate `Get { Article(...) { ... } }` to search messages."""

from __future__ import annotations

from itertools import groupby
from typing import TYPE_CHECKING, Any

from weaviate.connect.message_api import (
    TOO_MANY_RESULTS,
    RefusedCall,
    ReplyTooLargeError,
    call,
    call_binary,
    maximum_results,
)
from weaviate.exceptions import QueryValueError
from weaviate.gql.ranking import MESSAGE_ARGUMENTS
from weaviate.search.fields import Content
from weaviate.search.filters import both_filters, filter_message
from weaviate.search.generative import generate_message, rerank_message
from weaviate.search.reply_values import inner_list
from weaviate.search.rows import ClassSelection, GroupSelection
from weaviate.search.search_messages import SEARCHES, boost_message, is_multi, mmr_message, search_message
from weaviate.search.stored_objects import uuid_filter
from weaviate.search.thresholds import FIRST_STEP, MOST_RESULTS, asks_for_all
from weaviate.types import is_list, is_object
from weaviate.warnings import Warnings

if TYPE_CHECKING:
    from collections.abc import Iterator, Sequence

    from weaviate.connect.flow import Flow
    from weaviate.search.fields import Field
    from weaviate.search.rows import Row
    from weaviate.types import JsonObject

_DEFAULT_LIMIT = 100
"""The limit that GraphQL has for a query without limit, offset and autocut."""

_THRESHOLD_LIMITS = (FIRST_STEP, 1000, MOST_RESULTS, 10 * MOST_RESULTS, 100 * MOST_RESULTS)
"""The limits to try for all objects within a distance. Servers refuse those above QUERY_MAXIMUM_RESULTS."""

_VECTORS = frozenset({"vector", "vectors"})
"""The metadata that a search does not need to find objects."""


class GetTranslation:
    """A query for objects of one class. The constructor translates it, `answer()` sends it."""

    def __init__(self, field: Field) -> None:
        if field.selection is None:
            raise QueryValueError(f"{field.name} needs the properties to select")
        self._selected = ClassSelection(field.name, field.selection)
        # A message consists of what all messages of the query have in common, the search with its filter, and options.
        self._scope: JsonObject = {"collection": field.name, "uses127Api": True}
        self._search: JsonObject = {}
        self._options: JsonObject = {}
        self._near: JsonObject | None = None
        self.asks_for_all = asks_for_all(field.arguments)
        """True for a query for all objects within a distance or certainty."""
        with Content(field.name, field.arguments) as arguments:
            self._translate_search(arguments)
            self._translate_options(arguments)
            self._translate_limits(arguments)
            self._sort = [_sort_message(item) for item in arguments.take_list("sort") or ()]
        self._group = self._translate_additional(field.name)
        hybrid_vectors = inner_list(self._search.get("hybridSearch"), "vectors")
        self.needs_messages = (
            self.asks_for_all or not MESSAGE_ARGUMENTS.isdisjoint(field.arguments) or any(map(is_multi, hybrid_vectors))
        )
        """True for a query that GraphQL can't answer, or not whole."""

    def _translate_search(self, arguments: Content) -> None:
        for name in sorted(SEARCHES):
            if (content := arguments.take(name)) is not None:
                search = search_message(name, content)
                self._search.update(search)
                if name.startswith("near"):
                    (self._near,) = search.values()
        if (mmr := arguments.take("mmr")) is not None:
            vector_search = next((search for name, search in self._search.items() if name != "bm25Search"), None)
            if vector_search is None:
                raise QueryValueError("mmr needs a vector search, such as nearVector or hybrid")
            vector_search["selection"] = mmr_message(mmr)
        if self._search and "after" in arguments:
            raise QueryValueError("after can't be combined with a search")
        if (group_by := arguments.take("groupBy")) is not None:
            if not self._search:
                raise QueryValueError("groupBy needs a search, such as nearVector or bm25")
            self._options["groupBy"] = _group_by_message(group_by)
        if (where := arguments.take("where")) is not None:
            self._search["filters"] = filter_message(where)

    def _translate_options(self, arguments: Content) -> None:
        if (boost := arguments.take("boost")) is not None:
            self._options["boost"] = boost_message(boost)
        arguments.refuse("ask")
        arguments.refuse("group")
        if (tenant := arguments.take("tenant")) is not None:
            self._scope["tenant"] = tenant
        if (level := arguments.take("consistencyLevel")) is not None:
            self._scope["consistencyLevel"] = f"CONSISTENCY_LEVEL_{level}"
        if (after := arguments.take("after")) is not None:
            if "limit" not in arguments:
                raise QueryValueError("after needs a limit")
            self._search["after"] = after

    def _translate_limits(self, arguments: Content) -> None:
        is_plain = not any(name in arguments for name in ("autocut", "limit", "offset"))
        limit, offset, autocut = (arguments.take_int(name) for name in ("limit", "offset", "autocut"))
        if limit == 0 or (offset or 0) < 0:
            raise QueryValueError(f"limit is {limit} and offset {offset}: they must be at least 1 and 0")
        if autocut is not None and autocut > 0:
            self._options["autocut"] = autocut
        self._offset = offset or 0
        self._limits: Sequence[int | None] = [limit if limit is not None and limit > 0 else None]
        if limit is None and is_plain:
            self._limits = [_DEFAULT_LIMIT]
        if self.asks_for_all:
            self._limits = [total - self._offset for total in _THRESHOLD_LIMITS if total > self._offset]

    def _translate_additional(self, class_name: str) -> GroupSelection | None:
        if (additional := self._selected.additional) is None:
            return None
        if (generate := additional.named("generate")) is not None and generate.arguments:
            self._options["generative"] = generate_message(generate)
        if self._search.get("hybridSearch", {}).get("fusionType") == "FUSION_TYPE_RANKED":
            additional.is_never_null = True
        if (rerank := additional.named("rerank")) is not None:
            self._options["rerank"] = rerank_message(rerank)
        if (group := additional.named("group")) is None or "groupBy" not in self._options:
            return None
        return GroupSelection(group, class_name, self._options["groupBy"]["path"])

    @property
    def takes_one_message(self) -> bool:
        """Return True if one message has the answer, except for generated texts, which may fail for some objects."""
        is_sorted_search = self._sort and not self._search.keys() <= {"after", "filters"}
        return (
            len(self._limits) == self._selected.size == 1 and not is_sorted_search and "generative" not in self._options
        )

    def answer(self) -> Flow[list[JsonObject]]:
        """Return the objects as GraphQL does."""
        plain = yield from self._plain_rows()
        if plain is not None:
            return plain
        limits, offset = self._limits, self._offset
        within: list[str] = []
        if len(limits) > 1 and not self._options.keys().isdisjoint({"autocut", "generative", "groupBy"}):
            # These are for the objects within the threshold alone, but messages apply them to all up to the limit.
            if not self._sort and "groupBy" not in self._options:
                offset = 0  # this search leaves out the first objects, and the next one does not
            within = yield from self._found(limits, offset=self._offset - offset)
            if not within:
                return []
            self._search["filters"] = both_filters(self._search.get("filters"), uuid_filter(within))
            limits = [max(MOST_RESULTS - self._offset, len(within))]
        if "groupBy" in self._options:
            return (yield from self._groups(limits))
        if self._sort and self._near:
            results = yield from self._sorted_search(limits)
        elif self._sort and "generative" in self._options:
            results = yield from self._sorted_generation(limits)
        else:
            sort = [] if self._near else self._sort
            order = [] if "rerank" in self._options else within  # keeps the order of objects with equal distances
            results = yield from self._results(limits, order, offset=offset, sortBy=sort)
        rows = yield from self._rows(self._selected, results)
        return [self._selected.read(row) for row in rows]

    def _plain_rows(self) -> Flow[list[JsonObject] | None]:
        """Return the objects if one message is enough for plain rows, else None."""
        reader = None if self._options or (self._sort and self._near) or self.asks_for_all else self._selected.plain()
        if reader is None:
            return None
        properties, metadata = self._selected.request(0)
        message = {**self._scope, **self._search, "properties": properties, "metadata": metadata or None}
        message |= {"limit": self._limits[0], "offset": self._offset, "sortBy": self._sort}
        try:
            return reader.read((yield from call_binary("Search", message)))
        except ReplyTooLargeError:
            results = (yield from self._in_parts(message))["results"]
            return [self._selected.read(row) for row in (yield from self._rows(self._selected, results))]

    def _send(self, limits: Sequence[int | None], message: JsonObject) -> Flow[JsonObject]:
        """Send a search with growing limits until its results don't fill the limit, and return the reply.

        If a generative module fails, the search is repeated without: GraphQL gives the objects beside the error.
        """
        if "boost" in message:
            message = {**message, "properties": _with_scored_properties(message["properties"], message["boost"])}
        reply: JsonObject = {}
        offset = message.get("offset", 0)
        untried = [*limits]
        while untried:
            limit = untried.pop(0)
            sent = {key: value for key, value in {**message, "limit": limit}.items() if value or key == "properties"}
            try:
                reply = yield from self._reply(sent)
            except RefusedCall as refused:
                if self.asks_for_all and limit and TOO_MANY_RESULTS in str(refused):
                    lower = (maximum_results(str(refused)) or (limit + offset) // 2) - offset
                    if lower <= 0:
                        raise
                    untried = [lower] if lower > len(reply.get("results", ())) else []
                    continue
                if "generative" not in sent:
                    raise
                reply = yield from call("Search", {key: value for key, value in sent.items() if key != "generative"})
                reply["generativeError"] = str(refused)
            if limit is None or len(reply["results"]) < limit:
                return reply
        if self.asks_for_all:
            Warnings.results_cut_off(len(reply["results"]) + offset)
        return reply

    def _reply(self, message: JsonObject) -> Flow[JsonObject]:
        """Send a search. If the reply is too large for a message, read it in parts."""
        try:
            return (yield from call("Search", message))
        except ReplyTooLargeError:
            if not message.keys().isdisjoint({"boost", "generative", "groupBy", "rerank"}):
                raise
        return (yield from self._in_parts(message))

    def _in_parts(self, message: JsonObject) -> Flow[JsonObject]:
        """Find the objects of a search first, then fetch them in parts."""
        metadata: JsonObject = message.get("metadata") or {}
        vectors = {key: metadata[key] for key in metadata if key in _VECTORS}
        others = {key: metadata[key] for key in metadata if key not in _VECTORS}
        reply = yield from call("Search", {**message, "properties": {}, "metadata": {**others, "uuid": True}})
        selected = {"properties": message["properties"], "metadata": {**vectors, "uuid": True}}
        found = yield from self._halves([result["metadata"]["id"] for result in reply["results"]], selected)
        results: list[JsonObject] = []
        for result in reply["results"]:
            if (item := found.get(result["metadata"]["id"])) is not None:
                vectors = {key: value for key, value in item["metadata"].items() if key.startswith("vector")}
                results.append({**item, "metadata": {**result["metadata"], **vectors}})
        return {**reply, "results": results}

    def _objects(self, uuids: list[str], selected: JsonObject) -> Flow[dict[str, JsonObject]]:
        """Fetch objects by uuid, in as many parts as the size of messages needs."""
        try:
            reply = yield from self._fetch(uuids, **selected)
        except ReplyTooLargeError:
            if len(uuids) == 1:
                raise
            return (yield from self._halves(uuids, selected))
        return {result["metadata"]["id"]: result for result in reply["results"]}

    def _halves(self, uuids: list[str], selected: JsonObject) -> Flow[dict[str, JsonObject]]:
        found: dict[str, JsonObject] = {}
        middle = len(uuids) // 2
        for half in (uuids[:middle], uuids[middle:]):
            if half:
                found |= yield from self._objects(half, selected)
        return found

    def _found(self, limits: Sequence[int | None], **changes: Any) -> Flow[list[str]]:
        """Return the uuids of the objects that the search finds."""
        message = {**self._scope, **self._search, **changes, "properties": {}, "metadata": {"uuid": True}}
        reply = yield from self._send(limits, message)
        return [result["metadata"]["id"] for result in reply["results"]]

    def _results(
        self, limits: Sequence[int | None], order: Sequence[str] = (), **changes: Any
    ) -> Flow[list[JsonObject]]:
        """Return the results of the search with all selected fields, in the order of `order` if it is given."""
        properties, selected = self._selected.request(0)
        needs_uuids = order or self._sort or self._selected.size > 1
        metadata = {**selected, "uuid": True} if needs_uuids else selected
        message = {**self._scope, **self._search, **self._options, **changes}
        reply = yield from self._send(limits, {**message, "properties": properties, "metadata": metadata})
        results: list[JsonObject] = reply["results"]
        if "hybridSearch" in self._search and "distance" in selected and metadata != selected:
            # Servers leave out the distances of hybrid searches that ask for uuids.
            distances = yield from self._send(limits, {**message, "properties": {}, "metadata": selected})
            for result, found in zip(results, distances["results"], strict=False):
                result["metadata"] = {**found["metadata"], "id": result["metadata"]["id"]}
        if order:
            results.sort(key=lambda result: order.index(result["metadata"]["id"]))
        for number, result in enumerate(results):
            self._add_generated(result["metadata"], number, result.get("generative"), reply)
        if results and reply.get("queryProfile") is not None:
            results[0]["metadata"]["queryProfile"] = reply["queryProfile"]
        return results

    def _add_generated(self, metadata: JsonObject, number: int, single: Any, reply: JsonObject) -> None:
        """Add generated texts to the metadata of an object. The first object also gets the text for all objects."""
        generative = self._options.get("generative")
        if generative is not None and (number == 0 or "single" in generative):
            # With groupBy, replies have an older field for the result.
            result = reply.get("generativeGroupedResults") or {
                "values": [{"result": reply.get("generativeGroupedResult")}]
            }
            grouped = result if number == 0 else None
            metadata["generated"] = {"single": single, "grouped": grouped, "error": reply.get("generativeError")}

    def _sorted_search(self, limits: Sequence[int | None]) -> Flow[list[JsonObject]]:
        """Search, then let the server sort the objects: a message can't combine both."""
        if limits[0] is None:
            limits = [len((yield from self._found(limits, offset=self._offset)))]
        results = yield from self._results([limit + self._offset for limit in limits if limit is not None])
        by_uuid = {result["metadata"]["id"]: result for result in results}
        if not by_uuid:
            return []
        names = sorted({item["path"][0] for item in self._sort})
        properties = [name for name in names if name != "id" and name[0] != "_"]
        reply = yield from self._fetch(
            list(by_uuid),
            sortBy=[*self._sort, self._sort[-1]],  # with one criterion, servers may drop objects that lack the property
            properties={"nonRefProperties": properties},
        )
        uuids: list[str] = []
        for _, group in groupby(reply["results"], lambda result: result["properties"]["nonRefProps"]):
            tied = [result["metadata"]["id"] for result in group]
            # Objects with equal values stay in the order of the search.
            uuids += [uuid for uuid in by_uuid if uuid in tied] if properties == names and len(tied) > 1 else tied
        page = [by_uuid[uuid] for uuid in uuids[self._offset :]]
        if "rerank" in self._options:
            page.sort(key=lambda result: result["metadata"]["rerankScore"], reverse=True)
        return page

    def _sorted_generation(self, limits: Sequence[int | None]) -> Flow[list[JsonObject]]:
        """Find the sorted objects, then generate for them: a message can't combine both."""
        uuids = yield from self._found(limits, offset=self._offset, sortBy=self._sort)
        if not uuids:
            return []
        order = [] if "rerank" in self._options else uuids
        return (yield from self._results([len(uuids)], order, filters=uuid_filter(uuids), after=None))

    def _rows(self, selected: ClassSelection, results: list[JsonObject]) -> Flow[list[Row]]:
        """Return the objects with all their references, which may take further messages."""
        rows: list[Row] = [[{**(result["properties"] or {}), "metadata": result["metadata"]}] for result in results]
        uuids = [result["metadata"]["id"] for result in results]
        for number in range(1, selected.size if results else 0):
            found = yield from self._objects(uuids, {"properties": selected.request(number)[0]})
            rows = [[*row, found.get(uuid, {}).get("properties")] for row, uuid in zip(rows, uuids, strict=True)]
        return rows

    def _fetch(self, uuids: list[str], **more: Any) -> Flow[JsonObject]:
        """Send a search for objects that were found before."""
        common = {"limit": len(uuids), "filters": uuid_filter(uuids), "properties": {}, "metadata": {"uuid": True}}
        return call("Search", {**self._scope, **common, **more})

    def _groups(self, limits: Sequence[int | None]) -> Flow[list[JsonObject]]:
        """Return the groups of a search. As in GraphQL, each is an object whose own properties are null."""
        hits = None if self._group is None else self._group.hits
        properties, metadata = ({}, {}) if hits is None else hits.request(0)
        message = {**self._scope, **self._search, **self._options, "offset": self._offset, "properties": properties}
        reply = yield from self._send(limits, {**message, "metadata": {**metadata, "uuid": True}})
        first = self._offset if self._near else 0  # where the numbers of groups begin
        groups: list[JsonObject] = []
        for number, result in enumerate(reply["groupByResults"]):
            group: JsonObject = {}
            if self._group is not None:
                rows = [] if hits is None else (yield from self._rows(hits, result["objects"]))
                group["group"] = self._group.read(first + number, result, rows)
            if result.get("rerank") is not None:
                group |= {"rerankScore": result["rerank"]["score"], "rerankScorePresent": True}
            self._add_generated(group, number, {"values": [result.get("generative")]}, reply)
            groups.append(self._selected.read([{"metadata": group}]))
        return groups


def _with_scored_properties(properties: JsonObject, boost: JsonObject) -> JsonObject:
    """Also request the properties that a boost uses, because servers ignore the others."""
    names = dict.fromkeys([*properties.get("nonRefProperties", ()), *_properties_of(boost["conditions"])])
    return {**properties, "nonRefProperties": list(names)} if names else properties


def _properties_of(message: Any) -> Iterator[str]:
    """Return the names of all properties that the conditions of a boost use."""
    if is_list(message):
        for item in message:
            yield from _properties_of(item)
    elif is_object(message):
        for key, value in message.items():
            if key != "property":
                yield from _properties_of(value)
            elif value.isidentifier() and value[0] != "_":
                yield value


def _sort_message(content: Any) -> JsonObject:
    with Content("sort", content) as sort:
        order = sort.take("order") or "asc"
        if order not in {"asc", "desc"}:
            raise QueryValueError(f"sort.order is {order!r}: it must be asc or desc")
        return {"path": sort.take_list("path"), "ascending": order == "asc"}


def _group_by_message(content: Any) -> JsonObject:
    with Content("groupBy", content) as group_by:
        return {
            "path": group_by.take_list("path"),
            "numberOfGroups": group_by.take_int("groups"),
            "objectsPerGroup": group_by.take_int("objectsPerGroup"),
        }
