"""Compare what a vector index finds with what its class stores. An equal object proves nothing about its index."""

from collections import defaultdict

import weaviate
from tests.support.definitions import rows

_MOST_RESULTS = 10_000
"""The server's default QUERY_MAXIMUM_RESULTS."""


def assert_searchable(client, name, tenant=None):
    """Assert that a class has vectors, and that unfiltered vector searches find every object that has one."""
    missed = missed_by_search(client, name, tenant)
    assert not missed, f"vector searches miss {len(missed)} object(s) of {name}, such as {min(missed)}"


def missed_by_search(client, name, tenant=None):
    """Wait for the queue of a class, and return the uuids of the objects that a search by one of their vectors lacks."""
    client.batch.wait_for_vector_indexing([weaviate.Shard(name, tenant)])
    stored = defaultdict(dict)
    for item in client.data_object.iterate(name, include=["vector"], tenant=tenant):
        named = item.get("vectors") or {}
        unnamed = None if "default" in named else item.get("vector")
        for target, vector in {None: unnamed, **named}.items():
            if vector:
                stored[target][item["id"]] = vector
    assert stored, f"{name} has no vectors, so no search can show a loss"
    return {uuid for target, vectors in stored.items() for uuid in _missed(client, name, tenant, target, vectors)}


def _missed(client, name, tenant, target, vectors):
    """Search for all objects at once. If the server can't return them all, search on from those that are left."""

    def search(vector):
        near = {"vector": vector} | ({"targetVectors": [target]} if target else {})
        query = client.query.get(name).with_additional("id").with_near_vector(near).with_limit(limit)
        return {row["_additional"]["id"] for row in rows(query.with_tenant(tenant) if tenant else query)}

    limit = min(2 * len(vectors), _MOST_RESULTS)
    left = vectors.keys() - search(next(iter(vectors.values())))
    if len(vectors) <= limit and not _has_hfresh(client, name):
        return left
    missed = set()
    while left:
        uuid = left.pop()
        found = search(vectors[uuid])
        left -= found
        if uuid not in found:
            missed.add(uuid)
    return missed


def _has_hfresh(client, name):
    """Return True if a class has an index that returns only a few hundred objects for any limit."""
    definition = client.schema.get(name)
    return any(
        each.get("vectorIndexType") == "hfresh" for each in [definition, *definition.get("vectorConfig", {}).values()]
    )
