"""Send overlapping requests to a FastAPI service with one client. A tenth of them have an object that is refused.

    python -m tests.programs.overlapping_requests VERSION [COUNT]

Exactly these requests must raise, each with its own object. Memory must stay flat over ten times as many.
"""

import argparse
import asyncio
import gc
import json
import sys
from typing import Annotated

import httpx
from fastapi import Depends, FastAPI
from fastapi.responses import JSONResponse

import weaviate
from tests.support import servers
from weaviate.batch import Batch
from weaviate.exceptions import BatchError


def bill(number):
    return {"total": number if number % 10 else f"private text {number}"}


def service(client, async_client):
    app = FastAPI()

    @app.exception_handler(BatchError)
    async def refuse(request, error):
        return JSONResponse([item.object for item in error.failed], 422)

    @app.post("/asyncio/{number}")
    async def by_asyncio(number: int):
        async with async_client.batch(raise_on_error=True, callback=None) as batch:
            await batch.add_data_object(bill(number), "Bill")
        return async_client.batch.snapshot().stored

    @app.post("/threads/{number}")
    def by_threads(number: int):
        with client.batch(raise_on_error=True, callback=None) as batch:
            batch.add_data_object(bill(number), "Bill")
        return client.batch.snapshot().stored

    def block():
        with client.batch(raise_on_error=True, callback=None) as batch:
            yield batch

    @app.post("/dependency/{number}")
    def by_dependency(number: int, batch: Annotated[Batch, Depends(block, scope="function")]):
        batch.add_data_object(bill(number), "Bill")
        return batch.snapshot().added

    return app


async def blocks_of_memory_after(http, path, count):
    async def request(number):
        response = await http.post(f"/{path}/{number}")
        expected = (200, 1) if number % 10 else (422, [bill(number)])
        assert (response.status_code, json.loads(response.content)) == expected, (number, response.text)

    await asyncio.gather(*map(request, range(count)))
    await asyncio.sleep(0)
    gc.collect()
    return sys.getallocatedblocks()


async def run(url, count):
    with weaviate.Client(url) as client, client.batch:  # some block is always open
        client.schema.create_class({"class": "Bill", "properties": [{"name": "total", "dataType": ["int"]}]})
        async with weaviate.AsyncClient(url) as async_client, async_client.batch:
            transport = httpx.ASGITransport(service(client, async_client))
            async with httpx.AsyncClient(transport=transport, base_url="http://service") as http:
                for path, rounds in {"asyncio": 11, "threads": 11, "dependency": 1}.items():
                    memory = [await blocks_of_memory_after(http, path, count) for _ in range(rounds)]
                    print(f"{path}: {rounds} x {count} requests were right, blocks of memory: {memory}", flush=True)
                    assert memory[-1] < 1.03 * max(memory[:2])
        print(client.query.aggregate("Bill").with_meta_count().do())


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("version", choices=servers.VERSIONS)
    parser.add_argument("count", type=int, nargs="?", default=1000)
    args = parser.parse_args()
    with servers.temporary(args.version) as server:
        asyncio.run(run(server.url, args.count))


if __name__ == "__main__":
    main()
