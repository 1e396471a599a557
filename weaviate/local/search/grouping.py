"""`groupBy` and `group` of `Get`: results grouped by a property, or merged because their vectors are similar."""

from __future__ import annotations

from dataclasses import dataclass, replace
from math import sqrt
from typing import TYPE_CHECKING, Any

from weaviate._core.definitions import is_reference
from weaviate.local.exchange import Refusal
from weaviate.local.json_values import json_text, sequence, value_text
from weaviate.local.storage.columns import float32s
from weaviate.local.storage.partition import StoredObject
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from array import array
    from collections.abc import Callable, Iterable, Mapping, Sequence

    from weaviate.local.search.result_rows import GeneratorOutput, Row
    from weaviate.local.storage.collection import Collection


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

    @property
    def distances(self) -> list[float]:
        """The distances of the hits. After a keyword or hybrid search, only the first hit counts, as on servers."""
        return [hit.distance or 0.0 for hit in self.hits[: 1 if self.by_score else None]]


def first_row(result: Row | RowGroup) -> Row:
    """Return the first hit of a group, or the result itself if it is a row."""
    return result.hits[0] if isinstance(result, RowGroup) else result


def group_by_property(rows: Sequence[Row], group_by: Mapping[str, Any], collection: Collection) -> list[RowGroup]:
    """Group the results of a vector search by a property. Objects without a value go into the group ""."""
    path = sequence(group_by["path"])
    name: str = path[0] if len(path) == 1 else ""
    definition = collection.require_property(name)

    def values(row: Row) -> list[str]:
        value = row.stored.properties.get(name)
        if is_reference(definition):
            return [each["beacon"] for each in value or ()] or [""]
        return [_json_text(each) for each in (value if is_list(value) else [value])] or [""]

    return _grouped(rows, name, group_by, values)


def group_by_words(rows: Sequence[Row], group_by: Mapping[str, Any], collection: Collection) -> list[RowGroup]:
    """Group the results of a keyword or hybrid search by the whole value of a property.

    As on the server, only text, date and uuid properties give groups, and objects without a value are dropped.
    """
    path = sequence(group_by["path"])
    name: str = path[0] if len(path) == 1 else ""
    definition = collection.properties.get(name)
    if definition is None or definition["dataType"][0].removesuffix("[]") not in ("text", "date", "uuid"):
        return []

    def values(row: Row) -> list[str]:
        value = row.stored.properties.get(name)
        return [each for each in (value if is_list(value) else [value]) if each is not None]

    rows = [replace(row, distance=row.group_distance) for row in rows]
    return [replace(group, by_score=True) for group in _grouped(rows, name, group_by, values)]


def _grouped(
    rows: Sequence[Row], name: str, group_by: Mapping[str, Any], values: Callable[[Row], Iterable[str]]
) -> list[RowGroup]:
    """Group rows by `values(row)`, in the order of the groups' first hits, up to the limits in `group_by`.

    As on the server, if one value of a row would exceed the number of groups, its remaining values are skipped.
    """
    most, largest = group_by["groups"], group_by["objectsPerGroup"]
    found: dict[str, list[Row]] = {}
    for row in rows:
        for value in values(row):
            if value not in found and (len(found) >= most or largest < 1):
                break
            hits = found.setdefault(value, [])
            if len(hits) < largest:
                hits.append(replace(row, distance=row.distance or 0.0, has_additional=True))
    return [RowGroup(position, name, value, hits) for position, (value, hits) in enumerate(found.items())]


def _json_text(value: Any) -> str:
    """Format a property value as a group name: as JSON, but without quotes around strings, and "" for None."""
    if is_object(value):
        return json_text(value)
    return "" if value is None else value_text(value, smallest=-6, largest=21, width=2)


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
    data_type: str = definition["dataType"][0]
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
