"""`Explore`: a vector search in all classes."""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Any

from weaviate.connect.floats import shortest_float
from weaviate.local.errors import Refusal
from weaviate.local.graphql.resolvers import Members
from weaviate.local.objects.beacons import BeaconTarget
from weaviate.local.search.fusion import single
from weaviate.local.search.near import (
    NoVector,
    VectorSearch,
    check_certainty,
    check_targets,
    metric_of,
    near_argument,
    vector_search,
)
from weaviate.local.storage.columns import float32s

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence
    from collections.abc import Set as AbstractSet

    from weaviate.local.search.near import Near
    from weaviate.local.server import Server
    from weaviate.local.storage.collection import Collection

DEFAULT_LIMIT = 20


def explore(server: Server, arguments: Mapping[str, Any], selected: AbstractSet[str]) -> list[Members]:
    """Return the nearest objects of all classes. `selected` are the fields that the query asks for."""
    near = near_argument(arguments)
    if near is None:
        raise Refusal("Explore needs nearVector, nearObject or nearText")
    collections = [each for each in server.store.collections.values() if each.vector_indexes]
    metrics = {metric_of(each, next(iter(each.vector_indexes))) for each in collections}
    if len(metrics) > 1:
        raise Refusal(f"Explore needs classes with the same distance metric, these have {', '.join(sorted(metrics))}")
    for collection in collections:
        check_targets(collection, near.targets)
    if near.argument.get("certainty") is not None or "certainty" in selected:
        check_certainty(collections[0], near)
    offset, limit = arguments.get("offset") or 0, arguments.get("limit") or DEFAULT_LIMIT
    if offset < 0 or limit < 0:
        raise Refusal("offset and limit must not be negative")
    search = _search_anywhere(server, near, collections)
    found: list[tuple[float, str, str]] = []
    for collection in collections:
        partition = collection.partition("")
        nearest = replace(search, collection=collection, within=None).run(partition, None, offset + limit)
        found += [
            (distance, collection.name, partition.documents[document].id)
            for document, distance in nearest
            if search.reaches(distance)
        ]
    return [_result(*each) for each in sorted(found)[offset : offset + limit]]


def _search_anywhere(server: Server, near: Near, collections: Sequence[Collection]) -> VectorSearch:
    """Look up the vector to search for in the first class that has it. An object without a vector has an empty one."""
    problem = Refusal("there is no class to search")
    for collection in collections:
        try:
            search = vector_search(near, server, collection, "")
        except NoVector:
            names = tuple(near.targets or ("",))
            return VectorSearch(collection, names, [float32s(())] * len(names), within=near.within)
        except Refusal as refusal:
            problem = refusal
        else:
            return search if near.targets or near.kind == "nearObject" else replace(search, names=("",))
    raise problem


def _result(distance: float, class_name: str, id: str) -> Members:
    """Return one result."""
    return Members(
        {
            "className": class_name,
            "beacon": BeaconTarget("localhost", class_name, id).beacon,
            "distance": shortest_float(distance),
            "certainty": shortest_float(single(1 - distance / 2)),
        }
    )
