"""The repairs of the query for one class. `prepare` changes it before it is sent, `complete` changes its rows."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from weaviate._core import server_faults
from weaviate._core.definitions import properties_by_name, section, vectors_by_name
from weaviate._server.catalog import Catalog
from weaviate._server.error_texts import lower_limit
from weaviate.exceptions import QueryValueError, WeaviateGraphQLError
from weaviate.gql.document import field_node, fields_of, key_of, query_document, selections
from weaviate.gql.execute import QueryDocument
from weaviate.gql.selection import parse_selection
from weaviate.search.argument_types import check_arguments
from weaviate.search.fields import EnumName, entries
from weaviate.search.filter_repairs import (
    areas,
    combined,
    every_object,
    is_negative,
    listed,
    lone_range,
    needs_value,
    no_object,
    property_of,
    with_late_objects,
    with_uuids_for_areas,
)
from weaviate.search.query_nodes import calls_models, with_arguments, with_selections
from weaviate.search.thresholds import MOST_RESULTS, has_threshold, needs_embedding

if TYPE_CHECKING:
    from graphql import FieldNode, SelectionNode

    from weaviate._core.server_faults import Fault
    from weaviate.connect.base_connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.search.thresholds import Send
    from weaviate.types import JsonObject

_NAME = re.compile(r"[_A-Za-z][_0-9A-Za-z]*")
_METADATA = frozenset({"_creationTimeUnix", "_id", "_lastUpdateTimeUnix", "id"})
_COUNT = "_objects"
"""The alias of a count that the client adds to an aggregate."""

_SORTED = "_sorted_"
"""The start of the alias of a property that the client selects for a sort."""


class ClassRepair:
    """Repairs the filter of a query, a batch delete or an export.

    `send` sends a query as it is. If a further query fails, the methods raise `WeaviateGraphQLError`.
    """

    def __init__(self, given: FieldNode, send: Send, connection: BaseConnection) -> None:
        self.given, self.is_changed = given, False
        self.added: list[SelectionNode] = []
        """Fields that the client adds to the query for its own use."""
        self.arguments = {
            name: value for name, value in entries(given.arguments or (), {}).items() if value is not None
        }
        self._name, self._send, self._connection = given.name.value, send, connection

    def field(self) -> FieldNode:
        """Return the query with its repairs."""
        return with_arguments(with_selections(self.given, [*selections(self.given), *self.added]), self.arguments)

    def right_filter(self, where: Any, *, deletes: bool = False) -> Flow[Any]:
        """Return the filter for a request that works on all matches. It is the same object if nothing is wrong."""
        where = yield from self._for_any_request(where)
        if self._has(server_faults.GEO_FILTER) or self._has(server_faults.GEO_LIMIT):
            return (yield from with_uuids_for_areas(where, self._find, deletes=deletes))
        return where

    def _for_any_request(self, where: Any) -> Flow[Any]:
        where = yield from with_late_objects(where, self._connection.apis.release, self._definition)
        # The indexes of a search have no old versions.
        if self._has(server_faults.OLD_VERSIONS) and is_negative(where) and not self._searches():
            return combined("And", where, every_object())
        return where

    def _has(self, fault: Fault) -> bool:
        return fault.is_in(self._connection.apis.release)

    def _change(self, **arguments: Any) -> None:
        if any(value is not self.arguments.get(name) for name, value in arguments.items()):
            self.arguments, self.is_changed = self.arguments | arguments, True

    def _searches(self) -> list[str]:
        return [name for name in self.arguments if name.startswith(("ask", "bm25", "hybrid", "near"))]

    def _definition(self, *, fresh: bool = False) -> Flow[JsonObject]:
        """Return the class. It is empty if the class is missing, or if the user may not read it."""
        return (yield from Catalog.of(self._connection).recent_class(self._name, fresh=fresh)) or {}

    def _rows(self, root: str, arguments: JsonObject, selection: str | None = None) -> Flow[list[JsonObject]]:
        """Send a further query for the class. By default, it selects the same."""
        node = self.field() if selection is None else with_selections(self.given, parse_selection(selection))
        document = query_document(field_node(root, [with_arguments(node, arguments)]))
        answer = yield from self._send(QueryDocument(document), None)
        if answer.get("errors"):
            raise WeaviateGraphQLError(answer["errors"], answer.get("data"))
        return listed(section(answer.get("data"), root).get(key_of(node)))

    def _find(self, area: JsonObject, limit: int = MOST_RESULTS) -> Flow[list[str] | None]:
        """Return the uuids of the objects in an area. None if there are too many for a search of local mode."""
        arguments = {
            "where": area | {"operator": EnumName(area["operator"])},
            "limit": limit,
            "tenant": self.arguments.get("tenant"),
        }
        try:
            rows = yield from self._rows("Get", arguments, "_additional{id}")
        except WeaviateGraphQLError as error:
            if (lower := lower_limit(limit, error)) is None:
                raise
            return (yield from self._find(area, lower))
        if len(rows) < limit:
            return [row["_additional"]["id"] for row in rows]
        if self._connection.is_in_process:
            return None
        raise QueryValueError(
            f"the geo filter on {property_of(area)} matches {limit:,} objects or more, which is all that the server"
            " returns (QUERY_MAXIMUM_RESULTS). This request needs their uuids: use smaller areas"
        )


class GetRepair(ClassRepair):
    """The repairs of a query for objects. Raises `QueryTypeError` for arguments of the wrong type."""

    def __init__(self, given: FieldNode, send: Send, connection: BaseConnection) -> None:
        super().__init__(given, send, connection)
        check_arguments("Get", self.arguments)
        self._may_end_early = False

    def prepare(self) -> Flow[None]:
        """Change the arguments, or warn."""
        has_late_threshold = "boost" in self.arguments and has_threshold(self.arguments)
        # Local mode knows if the fault touches the data.
        if has_late_threshold and self._has(server_faults.BOOST_THRESHOLD) and not self._connection.is_in_process:
            server_faults.BOOST_THRESHOLD.warn()
        self._change(where=(yield from self._for_any_request(self.arguments.get("where"))))
        keys = listed(self.arguments.get("sort"))
        yield from self._select_keys(keys)
        if not self._searches():
            self._sort_objects(keys)
            yield from self._read_all_matches(keys)
            is_page = not keys and {"offset", "where"} <= self.arguments.keys()
            if is_page and (yield from self._has_shards(server_faults.PAGE_OF_SHARDS)):
                self._change(sort=[{"path": ["_id"], "order": EnumName("asc")}])

    def _may_have_shards(self, fault: Fault) -> bool:
        return self._has(fault) and "tenant" not in self.arguments and not self._connection.is_in_process

    def _has_shards(self, fault: Fault) -> Flow[bool]:
        """Return True if the query reads several shards, and the server has this fault for them."""
        definition = (yield from self._definition()) if self._may_have_shards(fault) else None
        return bool(section(definition, "shardingConfig").get("actualCount", 1) > 1)

    def _select_keys(self, keys: list[JsonObject]) -> Flow[None]:
        """A server merges shards by the returned properties. Selecting more is cheaper than asking for the class."""
        selected = {each.name.value for each in fields_of(self.given)} | _METADATA
        names = [name for name in map(property_of, keys) if name and _NAME.fullmatch(name) and name not in selected]
        if not names or "groupBy" in self.arguments or not self._may_have_shards(server_faults.SORT_OF_SHARDS):
            return
        # A grouped task reads what is selected.
        if not calls_models(self.given) or (yield from self._has_shards(server_faults.SORT_OF_SHARDS)):
            self.added += (field_node(name, alias=_SORTED + name) for name in names)
            self.is_changed = True

    def _sort_objects(self, keys: list[JsonObject]) -> None:
        """With a second key, a server sorts the objects themselves, not an index that lacks those without a value."""
        name = property_of(keys[0]) if len(keys) == 1 else None
        if name is None or name in _METADATA or not self._has(server_faults.SORT_WITHOUT_VALUE):
            return
        if needs_value(self.arguments.get("where"), name):
            return
        # The index is far faster. In descending order those objects come last, so a full page from it is right.
        is_page = keys[0].get("order") == "desc" and self.arguments.get("limit", 0) > 0
        is_divisible = "group" not in self.arguments and not calls_models(self.given)
        self._may_end_early = is_page and is_divisible and not self._connection.is_in_process
        if not self._may_end_early:
            self._change(sort=keys * 2)

    def _read_all_matches(self, keys: list[JsonObject]) -> Flow[None]:
        """A server reads all matches of a filter with two operands. Any first matches are right for a limit alone."""
        lone = lone_range(self.arguments.get("where")) if keys or "offset" in self.arguments else None
        if lone is None or not self._has(server_faults.RANGE_PAGE):
            return
        if not (keys and (yield from self._asks_for_lowest(lone, keys[0]))):
            self._change(where=combined("Or", lone, no_object()))

    def _asks_for_lowest(self, lone: JsonObject, key: JsonObject) -> Flow[bool]:
        """Return True if a sort begins with the values that the server reads first. Pages by key must stay fast."""
        name = property_of(lone) or ""
        if property_of(key) != name or key.get("order") == "desc":
            return False
        if name in _METADATA or lone.keys().isdisjoint({"valueDate", "valueInt", "valueNumber"}):
            return name in _METADATA
        item = section(properties_by_name((yield from self._definition())), name)
        return item.get("dataType") in (["date"], ["int"], ["number"])

    def complete(self, rows: list[JsonObject]) -> Flow[None]:
        """Complete a page, and remove what the client has selected."""
        yield from self._fill(rows)
        for row in rows if self.added else ():
            for key in [key for key in row if key.startswith(_SORTED)]:
                del row[key]

    def _fill(self, rows: list[JsonObject]) -> Flow[None]:
        """Add the objects without a value to a page that is not full."""
        if not self._may_end_early or len(rows) >= self.arguments["limit"]:
            return
        keys = listed(self.arguments["sort"])
        shown = [key_of(each) for each in fields_of(self.field()) if each.name.value == property_of(keys[0])]
        kept = len(rows)
        while kept and shown and rows[kept - 1].get(shown[0]) is None:  # some shards may have sorted their objects
            kept -= 1
        if not kept or not shown or _may_be_from_index(rows[kept - 1][shown[0]]):
            rest = {"offset": self.arguments.get("offset", 0) + kept, "limit": self.arguments["limit"] - kept}
            rows[kept:] = yield from self._rows("Get", self.arguments | rest | {"sort": keys * 2})


class AggregateRepair(ClassRepair):
    """The repairs of a query for metrics. Raises `QueryTypeError` for arguments of the wrong type."""

    def __init__(self, given: FieldNode, send: Send, connection: BaseConnection) -> None:
        super().__init__(given, send, connection)
        check_arguments("Aggregate", self.arguments)
        check_arguments("Get", {"bm25": self.arguments.get("bm25")})

    def prepare(self) -> Flow[None]:
        """Change the arguments, or warn."""
        if "hybrid" in self.arguments and (hybrid := self.arguments["hybrid"]).get("alpha") != 1:
            if "where" in self.arguments and self._has(server_faults.HYBRID_FILTER):
                server_faults.HYBRID_FILTER.warn(self._name)
            if hybrid.get("properties") and self._has(server_faults.HYBRID_PROPERTIES):
                server_faults.HYBRID_PROPERTIES.warn(self._name)
        given = self.arguments.get("where")
        self._change(where=(yield from self.right_filter(given)))
        if "bm25" in self.arguments:
            yield from self._filter_by_keywords()
        elif not self._searches():
            self._count_living_objects(given)
        elif "objectLimit" not in self.arguments and (yield from self._needs_limit()):
            self.added += parse_selection(f"{_COUNT}:meta{{count}}")
            self._change(objectLimit=MOST_RESULTS)

    def _count_living_objects(self, given: Any) -> None:
        """Without groups, a server counts the matches in its indexes, and does not look for the objects."""
        is_counted = any(each.name.value == "meta" for each in fields_of(self.given))
        if not is_counted or "groupBy" in self.arguments or self._connection.is_in_process:
            return
        where: Any = self.arguments.get("where")
        if is_negative(where) and self._has(server_faults.NEGATED_COUNT):
            self._change(where=combined("And", where, every_object()))
        # Both repairs filter by uuids, whose index has the old versions too on these servers.
        if (is_negative(given) or areas(given)) and self._has(server_faults.COUNT_BY_UUIDS):
            server_faults.COUNT_BY_UUIDS.warn(self._name)

    def _filter_by_keywords(self) -> Flow[None]:
        from weaviate.search.filter_repairs import keyword_filter

        if others := sorted({*self._searches(), "objectLimit"} & self.arguments.keys() - {"bm25"}):
            raise QueryValueError(
                f"an aggregate with bm25 is of all objects that have the words: leave {others[0]} out"
            )
        if not (definition := (yield from self._definition(fresh=True))):
            raise QueryValueError(
                f"bm25 needs the definition of {self._name}: it does not exist, or you may not read it"
            )
        words = yield from keyword_filter(self.arguments["bm25"], definition, self._connection.apis.release)
        where = self.arguments.get("where")
        self._change(bm25=None, where=words if where is None else combined("And", where, words))

    def _needs_limit(self) -> Flow[bool]:
        """Return True for a search within a distance that would never end: only hnsw stops without a limit."""
        if not has_threshold(self.arguments) or not self._has(server_faults.OPEN_DISTANCE):
            return False
        near: JsonObject = next(value for name, value in self.arguments.items() if name.startswith("near"))
        # Servers refuse a distance from 2 on without a limit. With one, they would ignore it.
        if self._connection.is_in_process or (near.get("distance") or 0) >= 2:
            return False
        vectors = vectors_by_name((yield from self._definition(fresh=True)))
        targets = listed(near.get("targetVectors") or section(near, "targets").get("targetVectors")) or vectors
        return not targets or any(section(vectors, name).get("vectorIndexType") != "hnsw" for name in targets)

    def complete(self, rows: list[JsonObject]) -> Flow[None]:
        """Warn if the limit that the client has set was reached."""
        if not self.added:
            return
        count = sum(row.pop(_COUNT)["count"] for row in rows)
        # Groups lack the objects without a value. A second search by a text would cost an embedding.
        if "groupBy" in self.arguments and count < MOST_RESULTS and not needs_embedding(self.arguments):
            total = yield from self._rows("Aggregate", self.arguments | {"groupBy": None, "limit": None}, "meta{count}")
            count = sum(row["meta"]["count"] for row in total)
        if count >= MOST_RESULTS:
            server_faults.OPEN_DISTANCE.warn(self._name, MOST_RESULTS)


def _may_be_from_index(value: Any) -> bool:
    """Return True for a number or a date."""
    return type(value) in {float, int} or bool(isinstance(value, str) and re.match(r"\d{4}-", value))
