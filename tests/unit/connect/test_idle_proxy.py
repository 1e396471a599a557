"""A quiet client behind a proxy that ends idle connections: no read fails, and nothing is sent twice."""

import asyncio
import socket
import time
from inspect import isawaitable

import pytest

import weaviate
from tests.support.loopback import Loopback, reset, respond, server_context
from tests.support.relay import AUTHORITY

UUID = "00000000-0000-4000-8000-000000000001"
ANSWER = b'{"version": "1.30.0", "classes": [], "data": {"Get": {"Note": []}}, "id": "%s"}' % UUID.encode()
GENERATE = '_additional{generate(singleResult:{prompt:"Sum up {text}"}){singleResult}}'
RERANK = '_additional{rerank(property:"text"){score}}'

RESENT = {
    "get": lambda client: client.schema.get(),
    "search": lambda client: client.query.get("Note", ["text"]).with_bm25("eels").do(),
    "large search": lambda client: client.query.get("Note", ["text"]).with_bm25("eels " * 50_000).do(),
    "embedded search": lambda client: client.query.get("Note", ["text"]).with_near_text({"concepts": ["eels"]}).do(),
}
NEVER_RESENT = {
    "create": lambda client: client.data_object.create({"text": "eels"}, "Note"),
    "replace": lambda client: client.data_object.replace({"text": "eels"}, "Note", UUID),
    "update": lambda client: client.data_object.update({"text": "eels"}, "Note", UUID),
    "delete": lambda client: client.data_object.delete(UUID, "Note"),
    "generation": lambda client: client.query.raw(f"{{Get{{Note{{{GENERATE}}}}}}}"),
    "reranking": lambda client: client.query.raw(f"{{Get{{Note{{{RERANK}}}}}}}"),
}


class Proxy:
    """Ends its connections during a pause, or when the next request arrives. `passed` has the other requests."""

    def __init__(self, ending, *, tls):
        self.passed = []
        self.dropped = []
        self.server = Loopback(self._answer, tls=server_context() if tls else None)
        self._ending = ending
        self._last_ended = 0

    def end_connections(self):
        self._last_ended = self.server.connections
        if self._ending.endswith("at the next request"):
            return
        for exchange in self.server.exchanges:
            if exchange.socket.fileno() != -1:
                if self._ending == "resets":
                    reset(exchange)
                socket.socket.shutdown(exchange.socket, socket.SHUT_RD)  # its thread then closes it
            while exchange.socket.fileno() != -1:
                time.sleep(0.001)

    def _answer(self, exchange):
        if exchange.connection <= self._last_ended:
            self.dropped.append(exchange)
            return self._ending.startswith("resets") and reset(exchange)
        self.passed.append(exchange)
        if exchange.line.startswith(("PATCH", "DELETE")):
            return respond(b"", 204)(exchange)
        return respond(ANSWER)(exchange)


async def done(result):
    return await result if isawaitable(result) else result


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("retry", [weaviate.Retry(), None], ids=["retries", "no retries"])
@pytest.mark.parametrize("tls", [False, True], ids=["http", "https"])
@pytest.mark.parametrize("ending", ["closes", "resets", "closes at the next request", "resets at the next request"])
@pytest.mark.parametrize("client_class", [weaviate.Client, weaviate.AsyncClient])
def test_each_call_after_a_pause_succeeds_and_arrives_once(client_class, ending, tls, retry, pause):
    proxy = Proxy(ending, tls=tls)
    config = weaviate.Config(retry=retry, repairs=False, query_api="graphql")

    async def call_after_pauses():
        client = client_class(proxy.server.url, weaviate.AuthApiKey("k"), verify=AUTHORITY, additional_config=config)
        if client_class is weaviate.AsyncClient:
            await client.connect()
        for name, call in (RESENT | NEVER_RESENT).items():
            pause(60)
            proxy.end_connections()
            proxy.passed, proxy.dropped = [], []

            await done(call(client))

            meets_dead_connection = name in RESENT and ending.endswith("at the next request")
            assert (name, len(proxy.passed), len(proxy.dropped)) == (name, 1, int(meets_dead_connection))
        await done(client.close())

    with proxy.server:
        asyncio.run(call_after_pauses())
