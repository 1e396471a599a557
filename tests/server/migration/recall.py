"""Measure the recall of an index. Vectors need hundreds of dimensions for that, because a damaged one still uses 64."""

import numpy as np

from tests.support.definitions import rows, uid

UNNAMED = "default"
COUNT = 200
QUERIES = 10
NEAREST = 10


class DrawnVectors:
    """The vectors of `COUNT` objects, and searches for them. A class needs the int `n`, and the distance l2-squared."""

    def __init__(self, seed, dimensions=256):
        random = np.random.default_rng(seed)
        self.vectors = random.normal(size=(COUNT, dimensions)).round(2)
        self.queries = random.normal(size=(QUERIES, dimensions)).round(2)

    def store(self, client, name, targets, numbers=range(COUNT), tenant=None):
        """Store the objects with these numbers, with a value for each vector in `targets`."""
        with client.batch(consistency_level="ALL") as batch:
            for number in numbers:
                values = self.vectors[number].tolist()
                vector = values if targets == [UNNAMED] else dict.fromkeys(targets, values)
                batch.add_data_object({"n": number}, name, uid(number), vector, tenant)

    def recall(self, client, name, target, tenant=None):
        """Return the share of the nearest objects that searches find."""
        found = 0
        for vector in self.queries:
            near = {"vector": vector.tolist()}
            if target != UNNAMED:
                near["targetVectors"] = [target]
            query = client.query.get(name, ["n"]).with_near_vector(near).with_limit(NEAREST)
            hits = rows(query.with_tenant(tenant) if tenant else query)
            nearest = np.linalg.norm(self.vectors - vector, axis=1).argsort()[:NEAREST]
            found += len({hit["n"] for hit in hits} & set(nearest.tolist()))
        return found / (QUERIES * NEAREST)
