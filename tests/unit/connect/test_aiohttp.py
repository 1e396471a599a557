"""The transport of httpx-aiohttp, which the manual recommends for busy asyncio services."""

import asyncio

import pytest
from httpx_aiohttp.httpx2 import AiohttpTransport

import weaviate
from tests.support.loopback import Loopback, raw, reset, respond, server_context, silence
from tests.support.web_servers import free_port
from tests.unit.connect.transports import answer_in_plain_text, listening
from weaviate.exceptions import WeaviateConnectionError, WeaviateTimeoutError

META = respond(b'{"version": "1.30.0"}')


async def create(url, text="Tides", timeout=20, **settings):
    config = weaviate.Config(repairs=False, **settings)
    options = {"startup_period": None, "additional_config": config, "transport": AiohttpTransport()}
    try:
        async with weaviate.AsyncClient(url, weaviate.AuthApiKey("key"), **options) as client:
            await client.with_options(timeout=timeout).data_object.create({"text": text}, "Note")
    finally:
        await asyncio.sleep(0.05)  # aiohttp closes its sockets in later rounds of the event loop


@pytest.mark.parametrize("end", [reset, raw(b"")], ids=["reset", "closed"])
def test_a_write_whose_connection_breaks_is_not_sent_again(end):
    with Loopback(META, end) as server, pytest.raises(WeaviateConnectionError) as caught:
        asyncio.run(create(server.url))

    assert [exchange.line for exchange in server.exchanges[1:]] == ["POST /v1/objects HTTP/1.1"]
    assert caught.value.sent


def test_a_refused_connection_has_sent_nothing():
    with pytest.raises(WeaviateConnectionError, match="can't connect") as caught:
        asyncio.run(create(f"http://127.0.0.1:{free_port()}", retry=None))

    assert not caught.value.sent


def test_an_untrusted_certificate_is_named():
    with Loopback(META, tls=server_context()) as server, pytest.raises(WeaviateConnectionError, match="not trusted"):
        asyncio.run(create(server.url, retry=None))


def test_a_server_without_tls_is_named():
    with listening(answer_in_plain_text) as url, pytest.raises(WeaviateConnectionError, match="speaks http, not"):
        asyncio.run(create(url, retry=None))


def test_a_silent_server_is_left_after_the_read_timeout():
    with Loopback(META, silence) as server, pytest.raises(WeaviateTimeoutError) as caught:
        asyncio.run(create(server.url, timeout=0.5))

    assert caught.value.sent


@pytest.mark.filterwarnings("ignore:Sending a large body:ResourceWarning")
@pytest.mark.stress
def test_the_total_timeout_ends_an_upload_that_nobody_reads():
    not_reading = Loopback(META, lambda exchange: exchange.stopped.wait() and False, early=True)

    with asyncio.Runner() as runner:
        with not_reading as server, pytest.raises(WeaviateTimeoutError, match="the total timeout"):
            runner.run(create(server.url, "x" * 2**24, total_timeout=3))
        runner.run(asyncio.sleep(0.1))  # aiohttp goes on with the upload until it sees that the server is gone
