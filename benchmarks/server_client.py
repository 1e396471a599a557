"""Searches and imports on a real server, run by the interpreter of the client that is measured.

    server_client.py CLIENT URL GRPC_PORT NUMPY

CLIENT is "ours", "messages" or "graphql" for ours with the API that it chooses or must use, "v3" for weaviate-client 3,
or "v4" for weaviate-client 4, which uses gRPC. "http" repeats the finished requests of ours and decodes nothing: that
is the time of the HTTP library and the server. NUMPY is a folder with numpy. Reads names of works from the standard
input, and prints the wall and CPU time of each in milliseconds.
"""

from __future__ import annotations

import asyncio
import atexit
import random
import sys
import time
import warnings
from concurrent.futures import ThreadPoolExecutor
from importlib import import_module
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable

DIMENSIONS, OBJECTS, BATCH_SIZE = 768, 20_000, 1000
SEARCHES, IN_FLIGHT = 1000, 50
FIELDS = ["title", "number"]


def main() -> None:
    """Run works until the standard input ends."""
    warnings.simplefilter("ignore")
    client, url, grpc_port, numpy = sys.argv[1:]
    sys.path.append(numpy)
    random.seed(1)
    vectors = [[random.gauss(0, 1) for _ in range(DIMENSIONS)] for _ in range(BATCH_SIZE)]
    works = _version_4(url, int(grpc_port), vectors) if client == "v4" else _ours(url, client, vectors)
    if client == "http":
        works = {name: _repeated(url, work) for name, work in works.items()}
    for line in sys.stdin:
        work = works[line.strip()]
        wall, cpu = time.perf_counter(), time.process_time()
        work()
        print(1000 * (time.perf_counter() - wall), 1000 * (time.process_time() - cpu), flush=True)


def _ours(url: str, name: str, vectors: list[list[float]]) -> dict[str, Callable[[], object]]:
    import weaviate

    config: Any = None
    batch_options: dict[str, Any] = {}
    if name != "v3":
        api: Any = {"messages": "search", "graphql": "graphql"}.get(name, "auto")
        config = weaviate.Config(query_api=api)
        batch_options["raise_on_error"] = True
    client = weaviate.Client(url, additional_config=config)

    def rows(limit: int) -> Any:
        return client.query.get("Article", FIELDS).with_limit(limit)

    def import_objects() -> None:
        with client.batch(batch_size=BATCH_SIZE, dynamic=False, **batch_options) as batch:
            for number in range(OBJECTS):
                batch.add_data_object({"number": number}, "Imported", vector=vectors[number % BATCH_SIZE])

    near = {"vector": vectors[0]}

    async def search_at_once() -> None:
        async with weaviate.AsyncClient(url, additional_config=config) as many:
            await _in_flight(lambda: many.query.get("Article", FIELDS).with_near_vector(near).with_limit(10).do())

    def search_in_threads() -> None:
        with ThreadPoolExecutor(IN_FLIGHT) as threads:
            list(threads.map(lambda _: rows(10).with_near_vector(near).do(), range(SEARCHES)))

    return {
        "10 rows": lambda: rows(10).do(),
        "1000 rows": lambda: rows(1000).do(),
        "10 rows near a vector": lambda: rows(10).with_near_vector(near).do(),
        "100 rows with vectors": lambda: rows(100).with_additional("vector").do(),
        "1000 rows with vectors": lambda: rows(1000).with_additional("vector").do(),
        "3 queries in one": lambda: client.query.multi_get([rows(10).with_alias(alias) for alias in "abc"]).do(),
        "sorted search": lambda: rows(10).with_near_vector(near).with_sort({"path": ["number"], "order": "asc"}).do(),
        "count": lambda: client.query.aggregate("Article").with_meta_count().do(),
        "1000 searches, 50 at once": search_in_threads if name == "v3" else lambda: asyncio.run(search_at_once()),
        "import of 20000 objects": import_objects,
    }


def _repeated(url: str, work: Callable[[], object]) -> Callable[[], object]:
    """Return a function that runs a work once, and from then on only sends its messages again."""
    from unittest.mock import patch

    from weaviate.connect.async_http import AsyncHttpTransport
    from weaviate.connect.encoding import ServerUrl
    from weaviate.connect.http import HttpTransport
    from weaviate.connect.transport import Deadline

    transport, many = HttpTransport(ServerUrl.parse(url)), AsyncHttpTransport(ServerUrl.parse(url))
    requests: list[Any] = []
    deadline = Deadline(10, 60)

    def record() -> None:
        with (
            patch.object(HttpTransport, "send", autospec=True, side_effect=HttpTransport.send) as blocking,
            patch.object(AsyncHttpTransport, "send", autospec=True, side_effect=AsyncHttpTransport.send) as waiting,
        ):
            work()
        sent = [call.args[1] for call in (*blocking.call_args_list, *waiting.call_args_list)]
        requests.extend(request for request in sent if request.method == "POST")

    def repeat() -> None:
        if not requests:
            record()
        elif len(requests) == SEARCHES:
            asyncio.run(_in_flight(lambda: many.send(requests[0], deadline)))
        elif any(transport.send(request, deadline).status_code != 200 for request in requests):
            sys.exit("a repeated request failed")

    return repeat


def _version_4(url: str, grpc_port: int, vectors: list[list[float]]) -> dict[str, Callable[[], object]]:
    weaviate, data = import_module("weaviate"), import_module("weaviate.classes.data")
    host, _, port = url.removeprefix("http://").partition(":")
    address = (host, int(port), False, host, grpc_port, False)
    client = weaviate.connect_to_custom(*address, skip_init_checks=True)
    atexit.register(client.close)
    articles, imported = client.collections.use("Article"), client.collections.use("Imported")

    def import_objects() -> None:
        for start in range(0, OBJECTS, BATCH_SIZE):
            numbers = range(start, start + BATCH_SIZE)
            made = [data.DataObject({"number": number}, vector=vectors[number % BATCH_SIZE]) for number in numbers]
            if imported.data.insert_many(made).has_errors:
                sys.exit("insert_many failed")

    async def search_at_once() -> None:
        async with weaviate.use_async_with_custom(*address, skip_init_checks=True) as many:
            query = many.collections.use("Article").query
            await _in_flight(lambda: query.near_vector(vectors[0], limit=10, return_properties=FIELDS))

    return {
        "10 rows": lambda: articles.query.fetch_objects(limit=10, return_properties=FIELDS),
        "1000 rows": lambda: articles.query.fetch_objects(limit=1000, return_properties=FIELDS),
        "10 rows near a vector": lambda: articles.query.near_vector(vectors[0], limit=10, return_properties=FIELDS),
        "100 rows with vectors": lambda: articles.query.fetch_objects(
            limit=100, return_properties=FIELDS, include_vector=True
        ),
        "1000 rows with vectors": lambda: articles.query.fetch_objects(
            limit=1000, return_properties=FIELDS, include_vector=True
        ),
        "count": lambda: articles.aggregate.over_all(total_count=True),
        "1000 searches, 50 at once": lambda: asyncio.run(search_at_once()),
        "import of 20000 objects": import_objects,
    }


async def _in_flight(search: Callable[[], Awaitable[object]]) -> None:
    async def work() -> None:
        for _ in range(SEARCHES // IN_FLIGHT):
            await search()

    await asyncio.gather(*(work() for _ in range(IN_FLIGHT)))


if __name__ == "__main__":
    main()
