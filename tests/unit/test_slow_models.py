"""A slow embedding model holds up no other call, and an error says where the time went."""

import asyncio
import threading
from concurrent.futures import ThreadPoolExecutor
from contextvars import ContextVar
from functools import partial

import pytest

import weaviate
from tests.support.declared_models import chunk_class
from weaviate import Config, Embed
from weaviate.exceptions import WeaviateTimeoutError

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


class SlowModel:
    """Moves its own clock in place of waiting."""

    def __init__(self, seconds):
        self.seconds, self.now = seconds, 0

    def encode(self, texts, key=None):
        self.now += self.seconds
        return [[1.0, 2.0] for _ in texts]

    __call__ = encode


def client_with(model, function):
    config = Config(total_timeout=120)
    client = weaviate.Client(":memory:", embed={"Chunk": Embed(function, "text")}, additional_config=config)
    client.schema.create_class(chunk_class())
    client._connection.clock = lambda: model.now
    return client


@pytest.mark.parametrize(
    ("function_of", "name"),
    [
        (lambda model: model.encode, "SlowModel.encode"),
        (lambda model: model, "SlowModel"),
        (lambda model: partial(model.encode, key="secret"), "SlowModel.encode"),
    ],
)
def test_a_search_whose_time_runs_out_in_the_model_names_the_model(function_of, name):
    model = SlowModel(seconds=121)

    with pytest.raises(WeaviateTimeoutError, match=f"model {name} timed out: .* total timeout of 120 s") as raised:
        search(client_with(model, function_of(model)))

    assert raised.value.is_total
    assert not raised.value.sent


def test_a_model_that_leaves_time_gets_its_search_and_a_write_waits_for_any():
    model = SlowModel(seconds=100)
    client = client_with(model, model)

    assert search(client) == {"data": {"Get": {"Chunk": []}}}
    model.seconds = 1000
    assert client.data_object.exists(client.data_object.create({"text": "tides"}, "Chunk"), "Chunk")
