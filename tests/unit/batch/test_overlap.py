"""`import_objects` encodes the next request while the server stores the last."""

import threading

import orjson
import pytest

import weaviate
from tests.support.loopback import Loopback, respond
from weaviate.connect.http import HttpSettings


def storing(before_each):
    def answer(exchange):
        if not exchange.line.startswith("POST /v1/batch/objects"):
            return respond(b'{"version": "1.30.0", "class": "Note", "properties": []}')(exchange)
        objects = orjson.loads(exchange.body)["objects"]
        if before_each([item["properties"]["number"] for item in objects]) is False:
            return respond(status=403)(exchange)
        return respond(orjson.dumps([{**item, "result": {"status": "SUCCESS"}} for item in objects]))(exchange)

    return Loopback(answer)


@pytest.mark.stress
@pytest.mark.each_commit
def test_objects_are_read_while_a_request_is_in_flight_and_are_sent_in_order(monkeypatch):
    monkeypatch.setitem(HttpSettings.__init__.__kwdefaults__, "keep_alive", 600)  # a busy machine reads slowly
    next_is_read, stored = threading.Event(), []

    def notes():
        for number in range(12_000):
            if number == 11_000:
                next_is_read.set()
            yield {"number": number}

    def store(numbers):
        if next_is_read.wait(20):
            stored.extend(numbers)

    with storing(store) as server, weaviate.Client(server.url, weaviate.AuthApiKey("k")) as client:
        result = client.batch.configure(batch_size=6000, dynamic=False).import_objects(notes(), "Note")

    assert (result.stored, stored, server.connections) == (12_000, list(range(12_000)), 1)


def test_a_callback_stays_in_the_thread_that_imports():
    threads = []

    with storing(len) as server, weaviate.Client(server.url, weaviate.AuthApiKey("k")) as client:
        client.batch.configure(batch_size=2, dynamic=False, callback=lambda _: threads.append(threading.get_ident()))
        client.batch.import_objects([{"number": number} for number in range(4)], "Note")

    assert threads == [threading.get_ident()] * 2


def test_an_import_that_is_refused_midway_stops_soon_and_accounts_for_all_that_it_read():
    with (
        storing(lambda numbers: numbers[0] < 20) as server,
        weaviate.Client(server.url, weaviate.AuthApiKey("k")) as client,
    ):
        client.batch.configure(batch_size=10, dynamic=False)
        with pytest.raises(weaviate.exceptions.UnexpectedStatusCodeException) as caught:
            client.batch.import_objects(({"number": number} for number in range(100_000)), "Note")

    result = caught.value.result
    assert (result.stored, sorted(item.index for item in result.failed)) == (20, list(range(20, result.read)))
    assert result.read <= 50
