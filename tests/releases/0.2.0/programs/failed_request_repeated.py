"""A program adds an object again if `add_data_object` raised an error. Every object is stored once, or failed."""

import json

import httpx2

import weaviate
from weaviate.exceptions import WeaviateBaseError

stored = []
requests = []


def server(request: httpx2.Request) -> httpx2.Response:
    if request.url.path != "/v1/batch/objects":
        return httpx2.Response(200 if request.url.path == "/v1/meta" else 404, json={"version": "1.30.0"})
    requests.append(request)
    if len(requests) == 1:
        return httpx2.Response(422, json={"error": [{"message": "no"}]})
    objects = json.loads(request.content)["objects"]
    stored.extend(each["properties"]["n"] for each in objects)
    return httpx2.Response(200, json=[{**each, "result": {"status": "SUCCESS"}} for each in objects])


client = weaviate.Client("http://test", startup_period=None, transport=httpx2.MockTransport(server))
batch = client.batch
batch.configure(batch_size=5, num_workers=1, callback=None)
for n in range(20):
    try:
        batch.add_data_object({"n": n}, "Article")
    except WeaviateBaseError:
        batch.add_data_object({"n": n}, "Article")
try:
    batch.flush()
except WeaviateBaseError:
    pass
failed = {each.item["properties"]["n"] for each in batch.failed_objects}

assert len(stored) == len(set(stored)) == 15, stored
assert not failed & set(stored), f"{failed & set(stored)} are stored and also in failed_objects"
assert failed | set(stored) == set(range(20)), f"{stored} are stored, {failed} are in failed_objects"
