"""`groupBy` and `group` of `Get`: results grouped by a property, or merged because their vectors are similar."""

from array import array
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from math import sqrt
from typing import Any

from weaviate._core import server_faults
from weaviate._core.definitions import data_type_of, is_reference
from weaviate._query.workarounds.search_groups import grouped, is_grouped_by_server
from weaviate.local.exchange import Refusal
from weaviate.local.json_values import json_text, sequence, value_text
from weaviate.local.search.result_rows import GeneratorOutput, Row
from weaviate.local.storage.collection import Collection
from weaviate.local.storage.columns import float32s
from weaviate.local.storage.partition import StoredObject
from weaviate.types import is_list, is_object


@dataclass(frozen=True, slots=True)
class RowGroup:
    """One group of a `groupBy` search: the results in `hits`, which have `value` in the property `name`."""

    position: int
    name: str
    value: str
    hits: Sequence[Row]
    by_score: bool = False
    rerank_score: float | None = None
    generated: Mapping[str, GeneratorOutput] | None = None
    keyword_results: KeywordResults | None = None

    @property
    def distances(self) -> list[float]:
        """The distances of the hits. After a keyword or hybrid search, only the first hit counts, as on servers."""
        return [hit.distance or 0.0 for hit in self.hits[: 1 if self.by_score else None]]


@dataclass(frozen=True, slots=True)
class KeywordResults:
    """All results of a grouped keyword search. Servers rerank them, and run a grouped task, before they form groups."""

    rows: Sequence[Row]
    group_by: Mapping[str, Any]


def keyword_results_of(results: Sequence[Row | RowGroup]) -> KeywordResults | None:
    """Return the results before grouping if these are the groups of a keyword search, or else None."""
    return results[0].keyword_results if results and isinstance(results[0], RowGroup) else None


def first_row(result: Row | RowGroup) -> Row:
    """Return the first hit of a group, or the result itself if it is a row."""
    return result.hits[0] if isinstance(result, RowGroup) else result


def group_by_property(rows: Sequence[Row], group_by: Mapping[str, Any], collection: Collection) -> list[RowGroup]:
    """Group the results of a vector search by a property. Objects without a value go into the group ""."""
    definition = collection.require_property(_property_name(group_by))
    return _groups(rows, definition["name"], group_by, lambda row: _group_names(row, definition) or [""])


def group_by_words(
    rows: Sequence[Row], group_by: Mapping[str, Any], collection: Collection, *, is_hybrid: bool
) -> list[RowGroup]:
    """Group the results of a keyword or hybrid search by the whole value of a property.

    As on the server, objects without a value are dropped, and an unknown property gives no groups.
    """
    definition = collection.properties.get(_property_name(group_by))
    if definition is None:
        return []
    rows = [replace(row, distance=row.group_distance) for row in rows]
    groups = _groups(rows, definition["name"], group_by, lambda row: _group_names(row, definition))
    if groups and not is_grouped_by_server(definition):
        rows[0].store.note_fault(server_faults.KEYWORD_GROUPS, definition["name"])
    keyword_results = None if is_hybrid else KeywordResults(rows, group_by)
    return [replace(group, by_score=True, keyword_results=keyword_results) for group in groups]


def _property_name(group_by: Mapping[str, Any]) -> str:
    path = sequence(group_by["path"])
    return path[0] if len(path) == 1 else ""


def _group_names(row: Row, definition: Mapping[str, Any]) -> list[str]:
    """Return the names of the groups that a row belongs to, one for each of its values of a property."""
    value = row.stored.properties.get(definition["name"])
    if is_reference(definition):
        return [each["beacon"] for each in value or ()]
    return [_json_text(each) for each in (value if is_list(value) else [value]) if each is not None]


def _groups(
    rows: Sequence[Row], name: str, group_by: Mapping[str, Any], values: Callable[[Row], Iterable[str]]
) -> list[RowGroup]:
    return [
        RowGroup(
            position, name, value, [replace(row, distance=row.distance or 0.0, has_additional=True) for row in hits]
        )
        for position, (value, hits) in enumerate(grouped(rows, values, group_by).items())
    ]


def _json_text(value: Any) -> str:
    """Format a property value as a group name: as JSON, but without quotes around strings."""
    if is_object(value):
        return json_text(value)
    return value_text(value, smallest=-6, largest=21, width=2)


def merge_similar(rows: Sequence[Row], group: Mapping[str, Any]) -> list[Row]:
    """Apply the argument `group`: cluster rows with similar vectors, and return one row for each cluster.

    The type `closest` returns a cluster's first row, and `merge` returns a row that combines all of its rows.
    """
    if group.get("type") is None:
        raise Refusal("group needs a type: closest or merge")
    found = _clusters(rows, group["force"])
    return [cluster[0] if group["type"] == "closest" else _merged_row(cluster) for cluster in found]


def _clusters(rows: Iterable[Row], force: float) -> list[list[Row]]:
    """Cluster rows by vector. A row joins the first cluster with a vector at a scaled cosine distance below `force`."""
    found: list[list[tuple[Row, array[float] | None]]] = []
    for row in rows:
        vector = row.partition.vector(row.stored.document, "")
        for cluster in found:
            if vector is not None and any(
                other is not None and _half_cosine(vector, other) < force for _, other in cluster
            ):
                cluster.append((row, vector))
                break
        else:
            found.append([(row, vector)])
    return [[row for row, _ in cluster] for cluster in found]


def _half_cosine(one: array[float], other: array[float]) -> float:
    """Return the cosine distance, scaled to the range from 0 to 1. It is 1 if either vector is zero."""
    lengths = sqrt(sum(a * a for a in one) * sum(b * b for b in other))
    return (1 - sum(a * b for a, b in zip(one, other, strict=True)) / lengths) / 2 if lengths else 1.0


def _merged_row(cluster: Sequence[Row]) -> Row:
    """Merge rows into one without an id, with the mean of their vectors."""
    first = cluster[0]
    properties: dict[str, Any] = {}
    for name, definition in first.collection.properties.items():
        given = [row.stored.properties.get(name) for row in cluster]
        value = _merged_value(definition, [each for each in given if each is not None])
        if value is not None:
            properties[name] = value
    found = [row.partition.vector(row.stored.document, "") for row in cluster]
    vectors = [vector for vector in found if vector is not None]
    mean = [sum(each) / len(vectors) for each in zip(*vectors, strict=True)]
    distance = None if first.distance is None else 0.0
    return replace(first, stored=StoredObject("", -1, 0, 0, properties), distance=distance, vector=float32s(mean))


def _merged_value(definition: Mapping[str, Any], values: Sequence[Any]) -> Any:
    """Merge the values that a cluster's rows have for a property. Returns None if the data type can't be merged."""
    data_type = data_type_of(definition)
    if not values:
        return None
    if is_reference(definition):
        return list({each["beacon"]: each for value in values for each in value}.values())
    if data_type in MERGED:
        return MERGED[data_type](values)
    if not data_type.endswith("[]") or values[0]:
        return None
    if any(values):
        raise Refusal(f"can't merge the lists of '{definition['name']}'")
    return []


def _merged_text(values: Sequence[str]) -> str:
    """Merge distinct texts into the form "first (second, third)"."""
    first, *others = dict.fromkeys(values)
    return f"{first} ({', '.join(others)})" if others else first


def _merged_geo(values: Sequence[Mapping[str, float]]) -> dict[str, float]:
    """Return the mean of coordinates."""
    return {axis: sum(each[axis] for each in values) / len(values) for axis in ("latitude", "longitude")}


MERGED: Mapping[str, Callable[[Sequence[Any]], Any]] = {
    "text": _merged_text,
    "date": _merged_text,
    "uuid": _merged_text,
    "blob": _merged_text,
    "number": lambda values: sum(values) / len(values),
    "int": lambda values: int(sum(values) / len(values)),
    "boolean": lambda values: sum(values) * 2 >= len(values),
    "geoCoordinates": _merged_geo,
    "object[]": lambda _values: [],
}
