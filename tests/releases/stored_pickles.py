"""Pickled clients and queries. Every release runs this file, so it uses only what they all have.

    python tests/releases/stored_pickles.py tests/releases/0.5.0

`record.py` does it. It writes `pickles/0.5.0.xz`. The pickles name the host `weaviate.test`, which `serving` leads to a
server in this process.
"""

from __future__ import annotations

import lzma
import pickle
import socket
import sys
import warnings
from contextlib import contextmanager
from pathlib import Path
from unittest import mock

import weaviate_graphql

import weaviate
import weaviate.local

URL = "http://weaviate.test"
SCHEMA = Path(__file__).with_name("library.schema.json")
WHERE = {"path": ["name"], "operator": "Equal", "valueText": "Rachel"}
AUTHORS = [{"name": "Rachel"}, {"name": "Marie"}]


@contextmanager
def serving():
    """Run a server with two authors at `URL`."""
    look_up = socket.getaddrinfo
    with weaviate.local.serve(grpc_port=None) as server:
        port = int(server.url.rpartition(":")[2])
        with mock.patch("socket.getaddrinfo", lambda _host, _port, *rest: look_up("127.0.0.1", port, *rest)):
            with weaviate.Client(URL) as client:
                client.schema.create(str(SCHEMA))
                for number, author in enumerate(AUTHORS):
                    client.data_object.create(author, "Author", f"{number + 1:032}", vector=[1, number])
            yield


def clients():
    """Return clients with different settings."""
    strict = weaviate.Config(validation="schema", query_api="graphql", total_timeout=9)
    return {
        "plain": weaviate.Client(URL, timeout_config=(3, 7), additional_headers={"X-Team": "tides"}),
        "strict": weaviate.Client(URL, additional_config=strict).with_options(retry=weaviate.Retry(attempts=1)),
        "generated": weaviate.Client(URL, query_types=weaviate_graphql),
    }


def queries(client):
    """Return a query of each kind. `library` is the module that the release generated."""
    from library import Author

    get = client.query.get
    every = [Author.name, Author.born] if weaviate.__version__ == "0.3.0" else None
    return {
        "filter": get("Author", ["name", "born"]).with_where(WHERE).with_sort({"path": ["name"]}).with_limit(5),
        "vector": get("Author", ["name"]).with_near_vector({"vector": [1, 0], "distance": 0.1}).with_additional("id"),
        "hybrid": get("Author", ["name"]).with_hybrid("Marie", vector=[1.0, 1.0]).with_limit(1),
        "aggregate": client.query.aggregate("Author").with_meta_count().with_where(WHERE),
        "several": client.query.multi_get([get("Author", ["name"]).with_bm25("Marie").with_alias("found")]),
        "typed": get(Author, [Author.name]).with_where(Author.name == "Marie"),
        "typed with all properties": get(Author, every).with_sort(Author.name.asc()),
    }


def results(client):
    """Return a result and an error, which programs keep or send to other processes."""
    with warnings.catch_warnings(action="ignore"):
        found = {"import": client.batch.import_objects([{"born": "never"}], "Author", progress=False)}
    try:
        client.schema.get("Missing")
    except weaviate.UnexpectedStatusCodeException as error:
        found["error"] = error
    return found


def record(file):
    """Write a dict with a pickle of each thing. Its keys are the kind of thing, the client, and a name."""
    things = {}
    with serving():
        for name, client in clients().items():
            things["client", name, ""] = client
            things |= {("query", name, kind): query for kind, query in queries(client).items()}
            things |= {("resource", name, each): getattr(client, each) for each in ("data_object", "query", "schema")}
        things |= {("result", "", kind): result for kind, result in results(client).items()}
    file.parent.mkdir(exist_ok=True)
    file.write_bytes(lzma.compress(pickle.dumps({key: pickle.dumps(thing) for key, thing in things.items()})))


if __name__ == "__main__":
    sys.path.append(sys.argv[1])
    record(Path(__file__).with_name("pickles") / f"{Path(sys.argv[1]).name}.xz")
