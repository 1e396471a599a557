"""Resolvers of GraphQL fields, and helpers for the selections of a query."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING, Any, cast

from graphql import (
    FieldNode,
    FragmentSpreadNode,
    GraphQLInt,
    GraphQLResolveInfo,
    InlineFragmentNode,
    SelectionNode,
    SelectionSetNode,
    get_named_type,
)

from weaviate._core.definitions import data_type_of, is_reference
from weaviate.connect.floats import shortest_float
from weaviate.gql.server_schema import object_name
from weaviate.local.objects.beacons import parse
from weaviate.local.search.aggregation import ObjectMetrics, Statistics
from weaviate.local.search.result_rows import DISTANCES, SCORES, STORED_FIELDS, Row
from weaviate.local.storage.columns import float32s, shortest
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from weaviate.local.search.grouping import RowGroup

LARGEST_INT = 2**31 - 1


def selections(nodes: Iterable[FieldNode]) -> Iterator[SelectionNode]:
    """Yield the selections, both fields and fragments, that are directly inside the fields `nodes`."""
    for node in nodes:
        if node.selection_set is not None:
            yield from node.selection_set.selections


def fields(info: GraphQLResolveInfo[Any], selected: Iterable[SelectionNode]) -> Iterator[FieldNode]:
    """Yield the fields in `selected`, with fragments expanded to their fields."""
    for node in selected:
        if isinstance(node, FieldNode):
            yield node
        elif isinstance(node, InlineFragmentNode):
            yield from fields(info, node.selection_set.selections)
        elif isinstance(node, FragmentSpreadNode):
            yield from fields(info, info.fragments[node.name.value].selection_set.selections)


def selected_names(info: GraphQLResolveInfo[Any], nodes: Iterable[FieldNode]) -> set[str]:
    """Return the names of the fields selected directly inside `nodes`, with fragments expanded."""
    return {node.name.value for node in fields(info, selections(nodes))}


def fragments(info: GraphQLResolveInfo[Any], node: FieldNode) -> Iterator[tuple[str, SelectionSetNode]]:
    """Yield the type and the selections of each fragment inside a field."""
    for each in selections((node,)):
        if isinstance(each, InlineFragmentNode) and each.type_condition is not None:
            yield each.type_condition.name.value, each.selection_set
        elif isinstance(each, FragmentSpreadNode):
            definition = info.fragments[each.name.value]
            yield definition.type_condition.name.value, definition.selection_set


@dataclass(frozen=True, slots=True)
class Members:
    """A resolver for a GraphQL object whose fields are the items of a mapping. Missing keys resolve to null."""

    values: Mapping[str, Any]

    def resolve(self, name: str, info: GraphQLResolveInfo[Any], _arguments: Mapping[str, Any]) -> Any:
        """Return the value of a field."""
        value = self.values.get(name)
        kind = cast("object", get_named_type(cast("Any", info).return_type))
        if value is not None and kind is GraphQLInt:
            return _graphql_int(value)
        return _resolvable(value)


def _resolvable(value: Any) -> Any:
    """Prepare a JSON value for graphql-core: wrap mappings in `Members`, and convert integers to floats.

    graphql-core accepts large numbers only as floats.
    """
    if is_object(value):
        return Members(value)
    if is_list(value) and value and type(value[0]) in (dict, int, float):
        return list(map(_resolvable, value))
    return float(value) if type(value) is int else value


def asks_for_prompt(arguments: Mapping[str, Any]) -> bool:
    """Return True if the arguments of `generate` set `debug`."""
    return any(each.get("debug") for each in arguments.values() if is_object(each))


def _module_fields(result: Row | RowGroup, *, shows_prompt: bool = False) -> dict[str, Any]:
    """Return the `_additional` fields `rerank` and `generate` of a result. A field without a value is left out."""
    found: dict[str, Any] = {} if result.rerank_score is None else {"rerank": [{"score": result.rerank_score}]}
    if texts := result.generated:
        found["generate"] = {
            **{name: each.text for name, each in texts.items()},
            "error": next((each.error for each in texts.values() if each.error), None),
            "debug": {"prompt": [*texts.values()][-1].prompt} if shows_prompt else None,
        }
    return found


def _graphql_int(value: Any) -> Any:
    """Return an integer unchanged, or None if it does not fit GraphQL's 32-bit `Int`.

    A list is handled item by item.
    """
    if is_list(value):
        return [_graphql_int(each) for each in value]
    return value if -LARGEST_INT - 1 <= value <= LARGEST_INT else None


@dataclass(frozen=True, slots=True)
class RowResolver:
    """The resolver for one object in the results of `Get`."""

    row: Row

    @property
    def type_name(self) -> str:
        """The name of the GraphQL type."""
        return object_name(self.row.collection.name, underscore=True)

    def resolve(self, name: str, info: GraphQLResolveInfo[Any], _arguments: Mapping[str, Any]) -> Any:
        """Return a property, or `_additional`."""
        if name == "_additional":
            names = selected_names(info, info.field_nodes)
            return AdditionalResolver(self.row) if self.row.has_additional or self._has_value(names) else None
        definition = self.row.collection.properties[name]
        if is_reference(definition):
            return self._targets(name, info)
        value = self.row.stored.properties.get(name)
        if value is None:
            return None
        data_type = data_type_of(definition)
        if data_type.startswith("int"):
            return _graphql_int(value)
        if data_type == "phoneNumber":
            return Members({"defaultCountry": "", **value})
        return _resolvable(value)

    def _has_value(self, names: set[str]) -> bool:
        """Return True if one of these fields of `_additional` has a value."""
        return (
            not names.isdisjoint(STORED_FIELDS)
            or bool(_module_fields(self.row))
            or (self.row.score is not None and not names.isdisjoint(SCORES))
            or (self.row.distance is not None and not names.isdisjoint(DISTANCES))
            or ("classification" in names and self.row.collection.classification(self.row.stored) is not None)
        )

    def _targets(self, name: str, info: GraphQLResolveInfo[Any]) -> list[RowResolver] | None:
        """Return resolvers for the target objects of the reference property `name`, grouped by class in fragment order.

        Returns `[]` if the property is an empty list, and None if no target is found.
        """
        beacons = self.row.stored.properties.get(name, ())
        if beacons == []:
            return []
        types = dict.fromkeys(type_name for node in info.field_nodes for type_name, _ in fragments(info, node))
        ids = [parse(each["beacon"]).id for each in beacons]
        return [RowResolver(row) for type_name in types for id in ids for row in self.row.target(type_name, id)] or None


@dataclass(frozen=True, slots=True)
class AdditionalResolver:
    """The resolver for the `_additional` field of an object."""

    row: Row

    def resolve(self, name: str, info: GraphQLResolveInfo[Any], arguments: Mapping[str, Any]) -> Any:
        """Return the value of a field. Fields that do not apply are null."""
        row, stored = self.row, self.row.stored
        match name:
            case "id":
                return stored.id
            case "creationTimeUnix":
                return str(stored.created)
            case "lastUpdateTimeUnix":
                return str(stored.updated)
            case "vector":
                vector = row.partition.vector(stored.document, "") if row.vector is None else row.vector
                return [] if vector is None else shortest(vector)
            case "vectors":
                wanted = selected_names(info, info.field_nodes)
                vectors = row.partition.vectors(stored.document)
                return Members({each: shortest(vector) for each, vector in vectors.items() if each in wanted})
            case "generate" | "rerank":
                return _resolvable(_module_fields(row, shows_prompt=asks_for_prompt(arguments)).get(name))
            case "classification":
                found = row.collection.classification(stored)
                return None if found is None else Members({**found, "basedOn": []})
            case _:
                return self._of_search(name)

    def _of_search(self, name: str) -> Any:
        """Return `distance`, `certainty`, `score` or `explainScore`, or None if the search did not compute it."""
        row = self.row
        match name:
            case "distance" if row.distance is not None:
                return shortest_float(row.distance)
            case "certainty" if row.distance is not None:
                return 1 - row.distance / 2
            case "score" if row.score is not None:
                return str(shortest_float(row.score))
            case "explainScore" if row.score is not None:
                return "" if row.explain is None else row.explain()
            case _:
                return None


@dataclass(frozen=True, slots=True)
class GroupResolver:
    """The resolver for one group in the results of a `Get` query with `groupBy`. Its properties are null."""

    group: RowGroup
    has_vectors: bool
    """True if the query selects `vector` next to `group`. Only then do servers return the vectors of the hits."""
    shows_prompt: bool

    @property
    def type_name(self) -> str:
        """The name of the GraphQL type."""
        return RowResolver(self.group.hits[0]).type_name

    def resolve(self, name: str, _info: GraphQLResolveInfo[Any], _arguments: Mapping[str, Any]) -> Any:
        """Return the group's data for the field `_additional`, and None for every other field."""
        if name != "_additional":
            return None
        group = self.group
        content = {
            "id": group.position,
            "groupedBy": {"path": [group.name], "value": group.value},
            "count": len(group.hits),
            "minDistance": min(group.distances),
            "maxDistance": max(group.distances),
            "hits": [RowResolver(hit if self.has_vectors else replace(hit, vector=float32s(()))) for hit in group.hits],
        }
        return Members({"group": content, **_module_fields(group, shows_prompt=self.shows_prompt)})


@dataclass(frozen=True, slots=True)
class AggregateResolver:
    """The resolver for one result of `Aggregate`."""

    aggregated: ObjectMetrics

    def resolve(self, name: str, _info: GraphQLResolveInfo[Any], _arguments: Mapping[str, Any]) -> Any:
        """Return `meta`, `groupedBy`, or the statistics of a property."""
        if name == "meta":
            return Members({"count": len(self.aggregated.objects)})
        if name == "groupedBy":
            return _resolvable(self.aggregated.grouped_by)
        return StatisticsResolver(self.aggregated.statistics(name))


@dataclass(frozen=True, slots=True)
class StatisticsResolver:
    """The resolver for the statistics of one property in `Aggregate`."""

    statistics: Statistics

    def resolve(self, name: str, _info: GraphQLResolveInfo[Any], arguments: Mapping[str, Any]) -> Any:
        """Return one statistic."""
        figure = self.statistics.figure(name, arguments.get("limit"))
        return _resolvable(figure) if name == "topOccurrences" else figure
