"""A server that runs only six searches at once answers a whole burst, and the client's jobs go on beside it."""

import asyncio
import logging
from concurrent.futures import ThreadPoolExecutor

import pytest

import weaviate
from tests.support.definitions import typed, uid
from tests.support.servers import NEWEST

pytestmark = [pytest.mark.starts_server(NEWEST), pytest.mark.parametrize("query_api", ["graphql", "search"])]

COUNT, SEARCHES, THREADS = 1000, 100, 40
ROWS = [{"id": uid(number), "title": f"tide {number}", "number": number} for number in range(1, COUNT + 1)]
ALL = {"path": ["number"], "operator": "GreaterThan", "valueInt": 0}


@pytest.fixture(scope="module")
def url(server):
    url = server(NEWEST, env={"MAXIMUM_CONCURRENT_GET_REQUESTS": "6"}).url
    with weaviate.Client(url) as client:
        for name in "Tide", "Wave":
            client.schema.create_class({"class": name, "properties": typed(title="text", number="int")})
        client.batch.import_objects(ROWS, "Tide")
    return url


@pytest.fixture
def config(query_api, caplog):
    caplog.set_level(logging.INFO, "weaviate")
    return weaviate.Config(query_api=query_api, raise_graphql_errors=True)


def search(client):
    """Search for all objects, which keeps the server busy for long enough to refuse other searches."""
    return client.query.get("Tide", ["title"]).with_bm25("tide").with_limit(COUNT).do()


def count_hits(answer):
    return len(answer["data"]["Get"]["Tide"])


def until_a_search_is_refused(caplog):
    """Yield for each burst. A server that gets the CPU before the client can keep up with a whole burst."""
    for _ in range(20):
        yield
        if "retry in" in caplog.text:
            return
    pytest.fail("the server has refused no search")


def test_gathered_searches_succeed_beside_an_import_and_an_export(url, config, caplog):
    async def export(client):
        return sum([len(batch) async for batch in client.data_object.export("Tide", where=ALL)])

    async def main():
        async with weaviate.AsyncClient(url, additional_config=config) as client:
            searches = asyncio.gather(*(search(client) for _ in range(SEARCHES)))
            return await asyncio.gather(searches, client.batch.import_objects(ROWS, "Wave"), export(client))

    for _ in until_a_search_is_refused(caplog):
        answers, imported, exported = asyncio.run(main())

        assert [count_hits(answer) for answer in answers] == [COUNT] * SEARCHES
        assert (imported.stored, exported) == (COUNT, COUNT)


def test_searches_of_threads_succeed_beside_an_import_and_an_export(url, config, caplog):
    def export(client):
        return sum(map(len, client.data_object.export("Tide", where=ALL)))

    for _ in until_a_search_is_refused(caplog):
        with weaviate.Client(url, additional_config=config) as client, ThreadPoolExecutor(THREADS) as threads:
            imported = threads.submit(client.batch.import_objects, ROWS, "Wave")
            exported = threads.submit(export, client)
            hits = [count_hits(answer) for answer in threads.map(search, [client] * SEARCHES)]

        assert hits == [COUNT] * SEARCHES
        assert (imported.result().stored, exported.result()) == (COUNT, COUNT)
