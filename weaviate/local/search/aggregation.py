"""`Aggregate`: counts and statistics for a whole class, for the matches of a filter or search, and for groups."""

from collections import Counter
from collections.abc import Callable, Iterable, Mapping, Sequence, ValuesView
from collections.abc import Set as AbstractSet
from dataclasses import dataclass
from statistics import median, multimode
from typing import Any

from weaviate._core import server_faults
from weaviate._core.definitions import data_type_of, has_filterable_index, is_reference
from weaviate.local.exchange import Refusal
from weaviate.local.json_values import value_text
from weaviate.local.objects.property_values import date_text, nanoseconds
from weaviate.local.search import bm25
from weaviate.local.search.filters import Evaluation, parse_filter, parse_path
from weaviate.local.search.hybrid import hybrid_argument
from weaviate.local.search.near import Near, check_has_vector, check_targets, near_argument, vector_search
from weaviate.local.server_settings import ServerState
from weaviate.local.storage.collection import Collection
from weaviate.local.storage.partition import StoredObject
from weaviate.types import is_list


def aggregate(
    server: ServerState, collection: Collection, arguments: Mapping[str, Any], selected: Iterable[str]
) -> list[ObjectMetrics]:
    """Run an `Aggregate` query. Return one result for all matches, or one result for each group with `groupBy`.

    `selected` are the names of the fields that the query asks for.
    """
    tenant: str = arguments.get("tenant") or ""
    partition = collection.partition(tenant)
    path = None if arguments.get("groupBy") is None else parse_path(arguments["groupBy"])
    documents = _searched_documents(server, collection, tenant, arguments)
    everything = documents is None and path is None
    for name in selected:
        _check_property(collection, name, indexed=everything)
    if everything:
        return [ObjectMetrics(collection, partition.documents.values(), None, exact=False)]
    objects = list(partition.inserted(partition.documents if documents is None else documents))
    if path is None:
        return [ObjectMetrics(collection, objects, None, exact=True)]
    return [
        ObjectMetrics(collection, members, {"path": list(path), "value": value}, exact=True)
        for value, members in _grouped(collection, objects, path, arguments.get("limit"))
    ]


def _check_property(collection: Collection, name: str, *, indexed: bool) -> None:
    """Raise `Refusal` if the property `name` can't be aggregated.

    Blobs can never be aggregated. `indexed` is True for a query without a filter, search or groups. Numbers, booleans
    and dates then need a filterable index.
    """
    definition = collection.properties.get(name)
    if definition is None:
        return
    data_type = data_type_of(definition)
    if data_type.startswith("blob"):
        raise Refusal(f"can't aggregate '{name}': its data type is blob")
    if indexed and not has_filterable_index(definition) and data_type in ("int", "number", "boolean", "date"):
        raise Refusal(f"can't aggregate '{name}': set indexFilterable of the property to true")


def _searched_documents(
    server: ServerState, collection: Collection, tenant: str, arguments: Mapping[str, Any]
) -> AbstractSet[int] | None:
    """Return the document numbers that match an aggregate's filter and search, or None if it has neither."""
    limit: int | None = arguments.get("objectLimit")
    near, hybrid = near_argument(arguments), arguments.get("hybrid")
    if limit is not None and (limit < 1 or (near is None and hybrid is None)):
        raise Refusal("objectLimit must be at least 1, and needs a near* or hybrid search")
    where: Mapping[str, Any] | None = arguments.get("where")
    allowed: set[int] | None = None
    if where is not None:
        clause = parse_filter(where, collection, server.store)
        allowed = Evaluation(collection, tenant, server.store).found(clause)
    if hybrid is not None:
        return _hybrid_documents(server, collection, tenant, hybrid, allowed, limit)
    if near is None:
        return allowed
    if limit is None and near.within is None:
        raise Refusal(f"aggregates with {near.kind} need objectLimit, distance or certainty")
    return {document for document, _ in _nearest(server, collection, tenant, near, allowed, limit)}


def _nearest(
    server: ServerState,
    collection: Collection,
    tenant: str,
    near: Near,
    allowed: AbstractSet[int] | None,
    limit: int | None,
) -> list[tuple[int, float]]:
    """Return (document number, distance) pairs for a vector search. Like the server, search only the first target."""
    check_targets(collection, near.targets)
    search = vector_search(near.with_first_target(), server, collection, tenant)
    found = search.run(collection.partition(tenant), allowed, limit)
    search.note_faults(server.store)
    return found


def _hybrid_documents(
    server: ServerState,
    collection: Collection,
    tenant: str,
    argument: Mapping[str, Any],
    allowed: AbstractSet[int] | None,
    limit: int | None,
) -> set[int]:
    """Return the document numbers that the vector part or the keyword part of a hybrid search finds.

    As on the server, the keyword part ignores the argument `properties`.
    """
    hybrid = hybrid_argument(argument)
    check_has_vector(collection)
    if len(collection.searched_vectors) > 1 and len(Near("hybrid", argument).targets) != 1:
        raise Refusal("aggregates with hybrid search a single vector: name it in targetVectors")
    by_text = hybrid.near is not None and hybrid.near.kind == "nearText" and not argument.get("searches")
    if limit is None and not (argument.get("vector") or by_text):
        raise Refusal("aggregates with hybrid need objectLimit")
    most = server_faults.HYBRID_RESULTS if limit is None else limit
    near: list[tuple[int, float]] = []
    if hybrid.near is not None:
        near = _nearest(server, collection, tenant, hybrid.near, allowed, most)
    scored: list[tuple[int, float]] = []
    # Servers leave lists of texts out here:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/repos/db/aggregator/hybrid.go
    texts = [name for name, each in collection.searchable.items() if each["dataType"] == ["text"]]
    if hybrid.alpha < 1 and collection.searchable:
        wanted = bm25.keywords(collection, hybrid.text, texts, argument.get("bm25SearchOperator"))
        ranking = bm25.Ranking(wanted, collection, collection.partition(tenant))
        ranking.note_faults(server.store)
        scored = ranking.best(most, allowed)
        if hybrid.near is not None and argument.get("maxVectorDistance") is not None:
            within = {document for document, _ in near}
            scored = [(document, score) for document, score in scored if document in within]
    return {document for document, _ in (*near, *scored)}


def _grouped(
    collection: Collection, objects: Iterable[StoredObject], path: Sequence[str], limit: int | None
) -> list[tuple[str, list[StoredObject]]]:
    """Group objects by a property, and return (value, objects) pairs. The largest groups are first, ties by value."""
    if len(path) > 1:
        raise Refusal("can't group by properties of references")
    definition = collection.properties.get(path[0])
    if definition is None or data_type_of(definition) in ("geoCoordinates", "phoneNumber", "object[]"):
        return []
    groups: dict[str, list[StoredObject]] = {}
    for stored in objects:
        value = stored.properties.get(path[0])
        if value is None:
            continue
        if data_type_of(definition) == "object":
            raise Refusal(f"can't group by '{path[0]}': its data type is object")
        items = [each["beacon"] for each in value] if is_reference(definition) else value
        for text in dict.fromkeys(map(value_text, items if is_list(items) else [items])):
            groups.setdefault(text, []).append(stored)
    most = server_faults.DEFAULT_GROUPS if limit is None else max(limit, 1)
    return sorted(groups.items(), key=lambda pair: (-len(pair[1]), pair[0]))[:most]


@dataclass(frozen=True, slots=True)
class ObjectMetrics:
    """One result of `Aggregate`: a set of objects, whose statistics are computed on request.

    If `exact` is True, date statistics keep their stored time zone. Otherwise single dates are converted to UTC.
    """

    collection: Collection
    objects: Sequence[StoredObject] | ValuesView[StoredObject]
    grouped_by: Mapping[str, Any] | None
    exact: bool

    def statistics(self, name: str) -> Statistics:
        """Return the statistics of a property."""
        found = [stored.properties.get(name) for stored in self.objects]
        values = [each for value in found if value is not None for each in (value if is_list(value) else (value,))]
        return Statistics(self.collection.require_property(name), values, exact=self.exact)


@dataclass(frozen=True, slots=True)
class Statistics:
    """Computes the metrics of an `Aggregate` query, such as the mean, from the values of one property."""

    definition: Mapping[str, Any]
    values: Sequence[Any]
    exact: bool

    def figure(self, name: str, limit: int | None = None) -> Any:
        """Return the statistic `name`, such as "mean" or "count". `limit` applies only to `topOccurrences`."""
        data_type = data_type_of(self.definition)
        if is_reference(self.definition):
            return "cref" if name == "type" else list(self.definition["dataType"])
        if name == "count":
            return len(self.values)
        if name == "type":
            return data_type
        match data_type.removesuffix("[]"):
            case "text":
                return self._top_occurrences(limit)
            case "boolean":
                return self._share(name)
            case "date" if self.values:
                return self._date(name)
            case _:
                return NUMBERS[name](list(map(float, self.values))) if self.values else None

    def _top_occurrences(self, limit: int | None) -> list[dict[str, Any]]:
        counts = sorted(Counter(self.values).items(), key=lambda pair: (-pair[1], pair[0]))
        most = server_faults.DEFAULT_OCCURRENCES if limit is None else max(limit, 0)
        return [{"value": value, "occurs": occurs} for value, occurs in counts[:most]]

    def _share(self, name: str) -> float | None:
        """Return totalTrue, totalFalse, percentageTrue or percentageFalse."""
        counted = sum(value is name.endswith("True") for value in self.values)
        if name.startswith("total"):
            return counted
        return counted / len(self.values) if self.values else None

    def _date(self, name: str) -> str:
        """Return the minimum, maximum, median or mode of the dates, as `name` says. Dates are compared as instants."""
        ordered = sorted((nanoseconds(value), value) for value in self.values)
        middle = len(ordered) // 2
        if name == "median" and len(ordered) % 2 == 0 and ordered[middle - 1][0] != ordered[middle][0]:
            low, high = ordered[middle - 1][0], ordered[middle][0]
            return date_text(low + (high - low) // 2)
        if name == "mode":
            wanted = _mode([instant for instant, _ in ordered])
            instant, text = next(pair for pair in ordered if pair[0] == wanted)
        else:
            place = {"minimum": 0, "maximum": -1, "median": (len(ordered) - 1) // 2}[name]
            instant, text = ordered[place]
        # The server reads lists from the objects, and never from the index, which has no time zones.
        return text if self.exact or data_type_of(self.definition) == "date[]" else date_text(instant)


def _mode(values: Sequence[float]) -> float:
    """Return the most frequent value. In a tie, return the smallest."""
    return min(multimode(values))


NUMBERS: Mapping[str, Callable[[Sequence[float]], float]] = {
    "minimum": min,
    "maximum": max,
    "sum": sum,
    "mean": lambda values: sum(values) / len(values),
    "median": median,
    "mode": _mode,
}
