"""nearVector, nearObject and nearText: which vectors are searched, and how their distances are combined."""

from array import array
from collections.abc import Iterator, Mapping, Sequence
from collections.abc import Set as AbstractSet
from dataclasses import dataclass, field, replace
from functools import cache
from math import inf
from typing import Any

from weaviate._core import server_faults
from weaviate.local.exchange import Refusal
from weaviate.local.json_values import mapping, objects, parse_uuid
from weaviate.local.objects.beacons import parse as parse_beacon
from weaviate.local.search.result_rows import Row
from weaviate.local.search.vectors import METRICS, nearest
from weaviate.local.server_settings import ServerState
from weaviate.local.storage.collection import Collection
from weaviate.local.storage.columns import MultiVector, dimensions_of, float32s, parts_of, unit
from weaviate.local.storage.partition import Partition
from weaviate.local.storage.store import Store
from weaviate.local.vectorizer import VectorForm, mean, require_vectorizer
from weaviate.types import is_list

NEAR = ("nearVector", "nearObject", "nearText")
ROUNDING = 1e-6
"""The tolerance that is added to distance thresholds, because distances are rounded to float32."""


@dataclass(frozen=True, slots=True)
class Near:
    """The vector search argument of a query, such as `nearVector` or `nearText`, with its threshold and targets."""

    kind: str
    argument: Mapping[str, Any]

    @property
    def within(self) -> float | None:
        """The maximum distance of results, from `distance` or `certainty`. None if the search has no threshold."""
        certainty, distance = self.argument.get("certainty"), self.argument.get("distance")
        return distance if certainty is None else 2 * (1 - certainty)

    @property
    def targets(self) -> Sequence[str]:
        """The names of the target vectors. If none are named but `vectorPerTarget` has a single key, that key."""
        combined = mapping(self.argument.get("targets"))
        given = list(mapping(self.argument.get("vectorPerTarget")))
        return combined.get("targetVectors") or self.argument.get("targetVectors") or (given if len(given) == 1 else ())

    def with_first_target(self) -> Near:
        """Return a copy of this argument that searches only the first target vector, as aggregates do."""
        return Near(self.kind, {**self.argument, "targets": None, "targetVectors": self.targets[:1]})


def near_argument(arguments: Mapping[str, Any]) -> Near | None:
    """Return the near* argument of a query, if it has one."""
    given = [name for name in NEAR if arguments.get(name) is not None]
    if not given:
        return None
    if len(given) > 1:
        raise Refusal(f"a query takes only one of {', '.join(NEAR)}, {' and '.join(given)} were given")
    near = Near(given[0], arguments[given[0]])
    argument = near.argument
    if near.kind == "nearVector" and argument.get("vector") is None and argument.get("vectorPerTarget") is None:
        raise Refusal("nearVector needs vector or vectorPerTarget")
    if argument.get("certainty") is not None and argument.get("distance") is not None:
        raise Refusal(f"{near.kind} takes either certainty or distance, both were given")
    _weights_of(near.targets, mapping(argument.get("targets")))
    return near


def _weights_of(names: Sequence[str], combined: Mapping[str, Any]) -> list[float]:
    """Return the weight of each target vector."""
    method, given = combined.get("combinationMethod"), mapping(combined.get("weights"))
    if method == "average":
        return [1.0 / len(names)] * len(names)
    if method not in ("manualWeights", "relativeScore"):
        return [1.0] * len(names)
    weights: list[float] = []
    for position, name in enumerate(names):
        weight = given.get(name)
        if weight is None:
            raise Refusal(f"{method} needs a weight for the target vector '{name}'")
        weights.append(weight[names[:position].count(name)] if is_list(weight) else weight)
    return weights


def _depth(value: Any) -> int:
    """Return 1 for a vector, 2 for a list of vectors, and 3 for a list of multi-vectors.

    Only the first item at each level is inspected.
    """
    return 1 + (_depth(value[0]) if value else 0) if is_list(value) else 0


def check_has_vector(collection: Collection) -> None:
    """Raise `Refusal` if a class has no vector."""
    if not collection.vector_indexes:
        raise Refusal(f"class '{collection.name}' is configured without a vector index: add a named vector to it")


def check_targets(collection: Collection, targets: Sequence[str]) -> None:
    """Raise `Refusal` if a search names no target vectors, although the class has several and no default vector."""
    if not targets and len(collection.searched_vectors) > 1:
        raise Refusal(f"class '{collection.name}' has several vectors, and the search names no target vector")


def metric_of(collection: Collection, name: str) -> str:
    """Return the distance metric of a vector."""
    metric: str = collection.vector_indexes[name]["vectorIndexConfig"]["distance"]
    return metric


def has_certainty(collection: Collection, near: Near) -> bool:
    """Return True if a search has a certainty: it uses a single vector, with the cosine distance."""
    names = [name for name in near.targets or collection.searched_vectors if name in collection.vector_indexes]
    is_cosine = all(metric_of(collection, name) == "cosine" for name in names)
    return bool(collection.vector_indexes) and len(near.targets) <= 1 and is_cosine


def check_certainty(collection: Collection, near: Near) -> None:
    """Raise `Refusal` unless the search supports `certainty`, which needs a single vector with cosine distance."""
    check_targets(collection, near.targets)
    if not has_certainty(collection, near):
        raise Refusal("certainty needs a single vector with cosine distance: use distance instead")


@dataclass(frozen=True, slots=True)
class VectorSearch:
    """A search for one or more target vectors of a class. Their distances are combined."""

    collection: Collection
    names: tuple[str, ...]
    vectors: Sequence[array[float]]
    method: str = "minimum"
    weights: Sequence[float] = ()
    within: float | None = None
    lacking: set[str] = field(default_factory=set[str])
    """The target vectors for whose lack `run` has left an object out."""

    def run(
        self, partition: Partition, allowed: AbstractSet[int] | None, limit: int | None = None
    ) -> list[tuple[int, float]]:
        """Return up to `limit` (document number, distance) pairs, nearest first.

        `allowed` restricts the search to these document numbers. None allows all objects.
        """
        for name, vector in zip(self.names, self.vectors, strict=True):
            self._check(partition, name, vector)
        within = None if self.within is None else self.within + ROUNDING
        if len(self.names) == 1:
            (name,) = self.names
            metric = metric_of(self.collection, name)
            return nearest(partition, name, metric, self.vectors[0], allowed, within, limit)
        found = self._combined(partition, allowed, limit)
        pairs = [(document, distance) for document, distance in found.items() if within is None or distance <= within]
        return _by_distance(pairs)[:limit]

    def reaches(self, distance: float) -> bool:
        """Return True for a distance within the threshold."""
        return self.within is None or distance <= self.within + ROUNDING

    def note_faults(self, store: Store) -> None:
        """Note the objects that `run` has left out, as a real server does, because they lack a target vector."""
        for name in sorted(self.lacking):
            store.note_fault(server_faults.MISSING_VECTOR, name, self.method)

    def unlimited(self) -> VectorSearch:
        """Return the same search without its maximum distance."""
        return replace(self, within=None)

    def _check(self, partition: Partition, name: str, vector: array[float]) -> None:
        if name not in self.collection.vector_indexes:
            raise Refusal(f"class '{self.collection.name}' has no vector named '{name}'")
        if name in self.collection.unindexed_vectors:
            raise Refusal("the class has no vector index: its vectorIndexConfig has skip set to true")
        column = partition.columns.get(name)
        if column is not None and column.dimensions not in (0, dimensions_of(vector)):
            raise Refusal(f"the vector has {dimensions_of(vector)} dimensions, the class has {column.dimensions}")

    def _combined(self, partition: Partition, allowed: AbstractSet[int] | None, limit: int | None) -> dict[int, float]:
        """Combine each document's distances for all target vectors into one distance.

        With any method except `minimum`, documents that lack one of the target vectors are left out.
        """
        lists = [
            nearest(partition, name, metric_of(self.collection, name), vector, allowed)
            for name, vector in zip(self.names, self.vectors, strict=True)
        ]
        found = list(map(dict, lists))
        if self.method == "minimum":
            every = set[int]().union(*found)
            return {document: min(each[document] for each in found if document in each) for document in every}
        met = {document for each in lists for document, _ in each[:limit]}
        common = met.intersection(*found)
        self.lacking.update(name for name, each in zip(self.names, found, strict=True) if not met <= each.keys())
        found = [{document: each[document] for document in common} for each in found]
        if self.method == "relativeScore":
            found = list(map(normalized, found))
        return {document: _weighted_sum(self.weights, [each[document] for each in found]) for document in common}


def _by_distance(pairs: Sequence[tuple[int, float]]) -> list[tuple[int, float]]:
    """Sort (document number, distance) pairs by distance. Ties are in insertion order."""
    return sorted(pairs, key=lambda pair: (pair[1], pair[0]))


def _weighted_sum(weights: Sequence[float], distances: Sequence[float]) -> float:
    """Return the weighted sum in float32."""
    total = 0.0
    for weight, distance in zip(weights, distances, strict=True):
        total = float32s((total + weight * distance,))[0]
    return total


def normalized(found: Mapping[int, float]) -> dict[int, float]:
    """Scale values linearly, so that the smallest is 0 and the largest is 1. If all are equal, they become 1."""
    least, greatest = min(found.values(), default=0.0), max(found.values(), default=0.0)
    spread = greatest - least
    return {document: (distance - least) / spread if spread else 1.0 for document, distance in found.items()}


def vector_search(near: Near, server: ServerState, collection: Collection, tenant: str) -> VectorSearch:
    """Build the `VectorSearch` for a near* argument: take its vectors, look up its object, or vectorize its text."""
    check_has_vector(collection)
    check_targets(collection, near.targets)
    names = tuple(near.targets or collection.searched_vectors)
    if near.kind == "nearText":
        vectors = _text_vectors(near.argument, names, server, collection, tenant)
    elif near.kind == "nearObject":
        vectors = [_object_vector(near.argument, name, server, collection, tenant) for name in names]
    else:
        vectors = [_given_vector(near.argument, collection, names, place) for place in range(len(names))]
    vectors = [_scaled(vector, collection, name) for vector, name in zip(vectors, names, strict=True)]
    combined = mapping(near.argument.get("targets"))
    method = combined.get("combinationMethod") or "minimum"
    return VectorSearch(collection, names, vectors, method, _weights_of(names, combined), near.within)


def _scaled(vector: array[float], collection: Collection, name: str) -> array[float]:
    """Normalize the parts of a multi-vector query if the metric is cosine. Other query vectors are unchanged.

    Servers normalize only the query and not the stored multi-vectors. With MUVERA they normalize neither.
    """
    if not collection.is_multi_vector(name) or metric_of(collection, name) != "cosine":
        return vector
    has_muvera = collection.vector_indexes[name]["vectorIndexConfig"]["multivector"]["muvera"]["enabled"]
    return vector if has_muvera else MultiVector.of(list(map(unit, parts_of(vector))))


def _given_vector(
    argument: Mapping[str, Any], collection: Collection, names: Sequence[str], place: int
) -> array[float]:
    """Return the query vector that `nearVector` gives for the target `names[place]`.

    A target may occur several times in `names`, once for each of its query vectors.
    """
    name = names[place]
    per_target: Mapping[str, Any] | None = argument.get("vectorPerTarget")
    vector: Any = argument.get("vector") if per_target is None else per_target.get(name)
    if vector is None:
        raise Refusal(f"vectorPerTarget has no vector for '{name}'")
    if per_target is not None and _depth(vector) > 1 + collection.is_multi_vector(name):
        if len(vector) != names.count(name):
            raise Refusal(
                f"vectorPerTarget has {len(vector)} vectors for '{name}': targetVectors must name it as often"
            )
        vector = vector[names[:place].count(name)]
    if not vector:
        raise Refusal("the vector of the search is empty: it needs as many numbers as the vectors of the class")
    return collection.checked_vector(name, vector)


class NoVector(Refusal):
    """The error for a `nearObject` search whose object has no vector."""


def _object_vector(
    argument: Mapping[str, Any], name: str, server: ServerState, collection: Collection, tenant: str
) -> array[float]:
    """Return a vector of the object that `id` or `beacon` names."""
    id: str = argument.get("id") or ""
    if not id:
        target = parse_beacon(argument.get("beacon") or "")
        id, collection = target.id, server.store.require(target.class_name or collection.name, by_alias=False)
    partition = collection.partition(tenant if collection.multi_tenant else "")
    stored = partition.objects.get(parse_uuid(id))
    if stored is None:
        raise Refusal(f"object {id} does not exist")
    vector = partition.vector(stored.document, name)
    if vector is None:
        raise NoVector(f"object {id} has no vector{f' named {name}' if name else ''}")
    return vector


def _text_vectors(
    argument: Mapping[str, Any], names: Sequence[str], server: ServerState, collection: Collection, tenant: str
) -> list[array[float]]:
    """Return the vector of the concepts for each target, moved towards and away from other texts and objects."""
    _check_vectorized(collection, names)
    embed = cache(require_vectorizer(server.vectorizer, collection).query_vector)

    def vector_for(name: str) -> array[float]:
        form = VectorForm.of(collection, name)
        vector = embed(tuple(argument.get("concepts") or [""]), form)
        for key, sign in (("moveTo", 1), ("moveAwayFrom", -1)):
            move = mapping(argument.get(key))
            force: float = move.get("force") or 0.0
            if force <= 0:
                continue
            if form.is_multi:
                raise Refusal(f"{key} can't be used with the multi-vector '{name}'")
            others = [embed(tuple(move["concepts"]), form)] if move.get("concepts") else []
            others += [_object_vector(each, name, server, collection, tenant) for each in objects(move.get("objects"))]
            if others:
                vector = _moved(vector, mean(others), force, sign)
        return vector

    return list(map(vector_for, names))


def _check_vectorized(collection: Collection, names: Sequence[str]) -> None:
    """Raise `Refusal` if a text search targets a vector that has no vectorizer."""
    if not set(names) <= set(collection.vectorized):
        raise Refusal(
            f"class '{collection.name}' has no vectorizer for this vector: give the client your model, as in"
            f' embed={{"{collection.name}": Embed(model.encode, "title")}}. Or give the vector of the text, as in'
            ' with_hybrid("sea", vector=[...]) and with_near_vector'
        )


def _moved(vector: array[float], target: array[float], force: float, sign: int) -> array[float]:
    """Move a vector towards a target (sign 1), or away from it (sign -1). A force of 1 goes half of the way."""
    if len(vector) != len(target):
        raise Refusal(f"can't move a vector with {len(vector)} dimensions to one with {len(target)}")
    if sign > 0 and force > 1:
        raise Refusal(f"force of moveTo must be between 0 and 1, {float(force)} was given")
    # The server halves the force in both directions:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/modulecomponents/arguments/nearText/searcher_movements.go#L43-L93
    weight = force / 2 * sign
    return float32s([value + weight * (other - value) for value, other in zip(vector, target, strict=True)])


# Maximal marginal relevance (MMR): choose results that are relevant, and unlike each other.


def diversify(rows: Sequence[Row], target: str, limit: int, balance: float, *, by_distance: bool) -> list[Row]:
    """Select up to `limit` rows by maximal marginal relevance (MMR), so that they are relevant but not too similar.

    A `balance` of 1 considers only relevance, and 0 only diversity. Relevance is the distance if `by_distance` is True,
    and otherwise the score. Rows without the vector `target` keep their positions.
    """
    if not 0 <= balance <= 1:
        raise Refusal(f"MMR balance must be between 0 and 1, {balance} was given")
    if rows and rows[0].collection.is_multi_vector(target):
        raise Refusal(f"MMR can't be used with the multi-vector '{target}'")
    by_document = {row.stored.document: row for row in rows}
    found = ((document, row.partition.vector(document, target)) for document, row in by_document.items())
    vectors = {document: vector for document, vector in found if vector}
    if by_distance:
        relevance = {document: -(by_document[document].distance or 0.0) for document in vectors}
    else:
        relevance = normalized({document: by_document[document].score or 0.0 for document in vectors})
    chosen = _in_diverse_order(by_document, vectors, relevance, target, balance)
    return [next(chosen) if row.stored.document in vectors else row for row in rows[:limit]]


def _in_diverse_order(
    rows: Mapping[int, Row],
    vectors: Mapping[int, array[float]],
    relevance: Mapping[int, float],
    target: str,
    balance: float,
) -> Iterator[Row]:
    """Yield rows in MMR order: the most relevant first, then by relevance and by distance from the earlier rows."""
    gaps: dict[int, float] = dict.fromkeys(vectors, inf)
    worth: Mapping[int, float] = relevance
    while gaps:
        best = max(gaps, key=worth.__getitem__)
        row = rows[best]
        yield row
        del gaps[best]
        metric = metric_of(row.collection, target)
        gaps = {each: min(gap, _distance(metric, vectors[best], vectors[each])) for each, gap in gaps.items()}
        worth = {document: balance * relevance[document] + (1 - balance) * gap for document, gap in gaps.items()}


def _distance(metric: str, one: array[float], other: array[float]) -> float:
    """Return the distance of two vectors for MMR."""
    if metric == "cosine":
        return max(0.0, 1 + METRICS["dot"](unit(one), unit(other)))
    return METRICS[metric](one, other)
