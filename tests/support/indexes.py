"""Compare what a vector index finds with what its class stores. An equal object proves nothing about its index."""

from collections import defaultdict
from random import Random

import weaviate
from tests.support.definitions import rows_in

_MOST_RESULTS = 10_000
"""The server's default QUERY_MAXIMUM_RESULTS."""

_SPARE_RESULTS = 100
"""An index can also have vectors that their objects have lost. They take places among the results."""


def drawn_vector(seed, dimensions=8):
    """Return a small vector for a number or uuid. It differs from all others, and a server returns it unchanged."""
    random = Random(str(seed))
    return [round(random.uniform(-1, 1), 3) for _ in range(dimensions)]


def assert_searchable(client, name, tenant=None):
    """Assert that a class has vectors, and that vector searches find every object that has one."""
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
    indexes = {target: _Index(client, name, tenant, target) for target in stored}
    return {uuid for target, index in indexes.items() for uuid in index.missed(stored[target])}


class _Index:
    """The index of the named vector `target`, or with None that of the unnamed one."""

    def __init__(self, client, name, tenant, target):
        self.client, self.name, self.tenant, self.target = client, name, tenant, target
        definition = client.schema.get(name)
        self.kind = definition.get("vectorConfig", {}).get(target, definition).get("vectorIndexType")
        self.limit = _MOST_RESULTS

    def missed(self, vectors):
        """Search for all objects at once. If the server can't return them all, search on for those that are left."""
        self.limit = min(2 * len(vectors) + _SPARE_RESULTS, _MOST_RESULTS)
        found = self.search(next(iter(vectors.values())))
        left = {uuid: vector for uuid, vector in vectors.items() if uuid not in found}
        if len(found) < self.limit and self.kind != "hfresh":  # hfresh returns a few hundred objects for any limit
            return left.keys()
        return self.missed_in_pages(left) if self.kind == "flat" else self.missed_by_own_vector(left)

    def missed_in_pages(self, vectors):
        """Search among pages of uuids. A filter hides objects without links, but a flat index has no graph."""
        uuids, size = list(vectors), min(self.limit, 1000)
        pages = [uuids[start : start + size] for start in range(0, len(uuids), size)]
        return {uuid for page in pages for uuid in set(page) - self.search(vectors[page[0]], among=page)}

    def missed_by_own_vector(self, vectors):
        """Each object must be near its own vector, which the distance `dot` and many equal vectors can prevent."""
        left, missed = set(vectors), set()
        while left:
            uuid = left.pop()
            found = self.search(vectors[uuid])
            left -= found
            if uuid not in found:
                missed.add(uuid)
        return missed

    def search(self, vector, among=None):
        """Return the uuids of the nearest objects. Lower the limit until the server accepts it."""
        near = {"vector": vector} | ({"targetVectors": [self.target]} if self.target else {})
        query = self.client.query.get(self.name).with_additional("id").with_near_vector(near)
        if self.tenant:
            query = query.with_tenant(self.tenant)
        if among:
            query = query.with_where({"path": ["id"], "operator": "ContainsAny", "valueText": among})
        while errors := (answer := query.with_limit(self.limit).do()).get("errors"):
            assert "query maximum results exceeded" in str(errors), errors
            self.limit //= 2
        return {row["_additional"]["id"] for row in rows_in(answer)}
