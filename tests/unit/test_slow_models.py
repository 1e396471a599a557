"""A slow embedding model holds up no other call, and an error says where the time went."""

import asyncio
import threading
from concurrent.futures import ThreadPoolExecutor
from contextvars import ContextVar

import pytest

import weaviate
from tests.support.declared_models import chunk_class
from weaviate import Embed

USER = ContextVar("user")


def search(client):
    return client.query.get("Chunk", ["text"]).with_near_text({"concepts": ["sea"]}).do()


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("has_query", [False, True])
def test_a_call_without_a_model_passes_the_searches_that_wait_for_theirs(has_query):
    has_started, may_end, users = threading.Event(), threading.Event(), []

    def vector_of(_text):
        has_started.set()
        users.append(may_end.wait(60) and USER.get())
        return [1.0, 2.0]

    async def main():
        USER.set("anna")
        asyncio.get_running_loop().set_default_executor(ThreadPoolExecutor(1))  # local mode answers in it
        embed = Embed(lambda texts: map(vector_of, texts), "text", query=vector_of if has_query else None)
        async with weaviate.AsyncClient(":memory:", embed={"Chunk": embed}) as client:
            await client.schema.create_class(chunk_class())
            searches = asyncio.gather(search(client), search(client))
            while not (has_started.is_set() or searches.done()):
                await asyncio.sleep(0.001)
            await client.data_object.create({"title": "Tides"}, "Article")
            may_end.set()
            await searches

    asyncio.run(main())

    assert users == ["anna", "anna"]
