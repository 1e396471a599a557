"""New processes whose threads make different first calls at the same moment.

    python -m tests.programs.first_calls 200

A seed chooses the calls of a start, the client that makes each, and whether the server is in the process. This module
imports nothing of ours at its top, and nothing that the package imports lazily.
"""

import random
import subprocess
import sys
import threading
import traceback
from contextlib import suppress
from importlib import import_module
from pathlib import Path

ROOT = Path(__file__).parents[2]
THREADS = 12
UUID = "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"
TITLE = {"name": "title", "dataType": ["text"]}
ARTICLE = {"class": "Article", "vectorizer": "none", "properties": [TITLE]}
WHERE = {"path": ["title"], "operator": "Equal", "valueText": "Moon"}

CALLS = {
    "alias": [lambda alias: alias.get_all()],
    "backup": [lambda backup: backup.get_create_status("none", "filesystem")],
    "batch": [
        lambda batch: batch.delete_objects("Article", WHERE),
        lambda batch: batch.import_objects([{"title": "Tides"}], "Article", progress=False),
        lambda batch: batch.update_objects("Article", {"title": "Sun"}, where=WHERE, progress=False),
    ],
    "classification": [lambda classification: classification.get(UUID)],
    "cluster": [lambda cluster: cluster.get_nodes_status()],
    "contextionary": [lambda contextionary: contextionary.get_concept_vector("tide")],
    "data_object": [
        lambda objects: objects.create({"title": "Tides"}, "Article", vector=[0.5] * 300),
        lambda objects: objects.get_by_id(UUID, class_name="Article"),
        lambda objects: objects.reference.delete(UUID, "cites", UUID, "Article", "Article"),
        lambda objects: objects.export("Article", where=WHERE).to_arrow(),
    ],
    "graphql": [lambda bridge: bridge.session()],
    "query": [
        lambda query: query.get("Article", ["title"]).with_where(WHERE).do(),
        lambda query: query.aggregate("Article").with_meta_count().do(),
        lambda query: query.raw("{Get{Article{title}}}"),
    ],
    "rest": [lambda rest: rest.schema.dump(), lambda rest: rest.objects.list(class_="Article")],
    "roles": [lambda roles: roles.get_all()],
    "schema": [lambda schema: schema.get(), lambda schema: schema.diff({"classes": [ARTICLE]})],
    "users": [lambda users: users.get_current()],
}
"""Calls by the resource of a client."""

IMPORTS = [
    "from weaviate import Shard, Tenant, LinkTo",
    "from weaviate.batch import Batch",
    "from weaviate.batch.crud_batch import WeaviateErrorRetryConf",
    "from weaviate.classes import Model, TypedGet",
    "from weaviate.connect.connection import Connection",
    "from weaviate.data.replication import ConsistencyLevel",
    "from weaviate.gql.get import HybridFusion",
    "from weaviate.rbac.roles import Role",
    "from weaviate.schema.crud_schema import Schema",
]
"""What the threads of a program import meanwhile."""


def call_blocking(url, shared, resource, call):
    client = shared or import_module("weaviate").Client(url)
    with answered():
        call(getattr(client, resource))


def call_async(url, _shared, resource, call):
    async def main():
        async with import_module("weaviate").AsyncClient(url) as client:
            with answered():
                if hasattr(result := call(getattr(client, resource)), "__await__"):
                    await result

    import_module("asyncio").run(main())


def answered():
    """Accept a refusal: the server has no backups, roles or modules, and a new one in the process has no class."""
    errors = import_module("weaviate.exceptions")
    return suppress(errors.UnexpectedStatusCodeException, errors.WeaviateGraphQLError)


def start(seed, url):
    """Make the first calls of this process. Returns the tracebacks of those that failed."""
    chance = random.Random(seed)
    shared = import_module("weaviate").Client(url) if chance.random() < 0.5 else None
    calls = [(resource, call) for resource, each in CALLS.items() for call in each]
    work = [(chance.choice([call_blocking, call_async]), url, shared, *each) for each in chance.sample(calls, THREADS)]
    work += [(exec, statement, {}) for statement in chance.sample(IMPORTS, 3)]
    chance.shuffle(work)
    together, failures = threading.Barrier(len(work)), []

    def run(function, *arguments):
        together.wait()
        try:
            function(*arguments)
        except Exception:
            failures.append(traceback.format_exc())

    sys.setswitchinterval(chance.choice([0.0001, 0.005]))
    threads = [threading.Thread(target=run, args=each) for each in work]
    for thread in threads:
        thread.start()
    for thread in threads:
        thread.join()
    return failures


def failed_starts(seeds):
    """Start a process for each seed. Returns the output of those that failed."""
    import weaviate.local

    failed = {}
    with weaviate.local.serve(grpc_port=None) as server, weaviate.Client(server.url) as client:
        client.schema.create_class(ARTICLE)
        for seed in seeds:
            url = ":memory:" if seed % 3 == 0 else server.url
            program = (
                f"import tests.programs.first_calls as calls; exit('\\n'.join(calls.start({seed}, {url!r})) or None)"
            )
            done = subprocess.run(
                [sys.executable, "-c", program], cwd=ROOT, capture_output=True, text=True, timeout=300
            )
            if done.returncode:
                failed[seed] = done.stderr
    return failed


if __name__ == "__main__":
    found = failed_starts(range(int(sys.argv[1])))
    for number, output in found.items():
        print(f"seed {number}:\n{output}")
    sys.exit(f"{len(found)} of {sys.argv[1]} starts failed" if found else print(f"{sys.argv[1]} starts, no failure"))
