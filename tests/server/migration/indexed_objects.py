"""Compare what a vector index finds with what its class stores."""

import weaviate


def missed_by_search(client, name):
    """Wait for the queue of a small class, and return the uuids that a vector search for all of its objects lacks."""
    client.batch.wait_for_vector_indexing([weaviate.Shard(name)])
    stored = list(client.data_object.iterate(name, include=["vector"]))
    query = client.query.get(name).with_additional("id").with_near_vector({"vector": stored[0]["vector"]})
    hits = query.with_limit(2 * len(stored)).do()["data"]["Get"][name]
    return {item["id"] for item in stored} - {hit["_additional"]["id"] for hit in hits}
