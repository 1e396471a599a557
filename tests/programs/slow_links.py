"""Connects, imports, searches, exports and changes a schema over slow links with TLS, with default settings.

    python -m tests.programs.slow_links 1.39 [OBJECTS]

Both clients run on each link, side by side, because they mostly wait. The server has its default timeouts.
The links have a round trip of 300 ms or 700 ms, or carry 2 Mbit/s. None of the 2,000 objects may be uploaded twice.
"""

import json
import os
import random
import sys
import time
from array import array
from collections import Counter
from concurrent.futures import ProcessPoolExecutor
from contextlib import ExitStack, contextmanager
from multiprocessing import get_context
from unittest.mock import patch
from uuid import UUID

import weaviate
from tests.support import servers
from tests.support.blocking_facade import blocking_client
from tests.support.indexes import assert_searchable
from tests.support.relay import AUTHORITY, Relay
from weaviate.connect.http import HttpTranslation
from weaviate.connect.protobuf import decode

DIMENSIONS = 1536
LINKS = {
    "300 ms": {"round_trip": 0.3, "up": 5e7, "down": 5e7},
    "700 ms": {"round_trip": 0.7, "up": 5e7, "down": 5e7},
    "2 Mbit/s up": {"round_trip": 0.04, "up": 2e6, "down": 2e7},
}
CLIENTS = {"Client": weaviate.Client, "AsyncClient": blocking_client}


def definition(name, distance):
    """Return a class. A change of its distance needs a copy."""
    title = {"name": "title", "dataType": ["text"]}
    index = {"vectorIndexType": "flat", "vectorIndexConfig": {"distance": distance}}
    return {"class": name, "vectorizer": "none", "properties": [title], **index}


def draw_vectors(count):
    """Return vectors by uuid."""
    draw = random.Random(1)
    return {
        str(UUID(int=draw.getrandbits(128))): array("f", [draw.random() for _ in range(DIMENSIONS)])
        for _ in range(count)
    }


@contextmanager
def counted_uploads():
    """Count how often each object is in a batch request of this process, by class and uuid."""
    uploads, encode = Counter(), HttpTranslation._encode

    def count(transport, request):
        if request.target.endswith("/BatchObjects"):
            objects = decode("BatchObjectsRequest", request.content)["objects"]
            uploads.update((item["collection"], item["uuid"]) for item in objects)
        elif (request.method, request.template) == ("POST", "/batch/objects"):
            uploads.update((item["class"], item["id"]) for item in json.loads(request.content)["objects"])
        return encode(transport, request)

    with patch.object(HttpTranslation, "_encode", count):
        yield uploads


def exported(client, name):
    return {
        item["id"]: array("f", item["vector"])
        for each in client.data_object.export(name, vectors=True)
        for item in each
    }


def run(url, name, link, kind, count):
    """Do all steps with one client on one link, and print what each took."""

    @contextmanager
    def step(title):
        start, up, down = time.monotonic(), relay.bytes_up, relay.bytes_down
        yield
        traffic = f"{(relay.bytes_up - up) / 1e6:5.1f} MB up {(relay.bytes_down - down) / 1e6:5.1f} MB down"
        print(f"{link:12} {kind:12} {title:14} {time.monotonic() - start:6.1f} s {traffic}", flush=True)

    vectors = draw_vectors(count)
    with Relay(url, tls=True, **LINKS[link]) as relay, counted_uploads() as uploads, ExitStack() as running:
        with step("connect"):
            client = running.enter_context(CLIENTS[kind](url=relay.url))
        client.schema.create_class(definition(name, "cosine"))
        with step("batch"), client.batch as batch:
            for uuid, vector in vectors.items():
                batch.add_data_object({"title": uuid}, name, uuid, vector.tolist())
        with step("search"):
            query = client.query.get(name, ["title"]).with_near_vector({"vector": vector.tolist()}).with_limit(1)
            assert query.do()["data"]["Get"][name] == [{"title": uuid}]
        with step("export"):
            assert exported(client, name) == vectors
        with step("schema change"):
            client.schema.apply({"classes": [definition(name, "dot")]})
    with weaviate.Client(url) as near:
        assert near.schema.get(name)["vectorIndexConfig"]["distance"] == "dot"
        assert exported(near, name) == vectors
        assert_searchable(near, name)
    assert Counter(uploads.values()) == {1: 2 * count}, "each object goes once to the class, and once to its copy"


def main(version, count="2000"):
    os.environ["SSL_CERT_FILE"] = AUTHORITY
    cases = [(link, kind) for link in LINKS for kind in CLIENTS]
    with (
        patch("weaviate.embedded.database.LIMITS", ()),
        servers.temporary(version) as server,
        ProcessPoolExecutor(len(cases), get_context("spawn")) as pool,
    ):
        runs = [pool.submit(run, server.url, f"Far{number}", *case, int(count)) for number, case in enumerate(cases)]
        for each in runs:
            each.result()
    print("ok")


if __name__ == "__main__":
    main(*sys.argv[1:])
