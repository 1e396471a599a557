"""The gRPC port of `serve`: keys, errors, and its end. tests/packaging/ tries it with the official client."""

import re
import socket
import struct
import subprocess
import sys
from dataclasses import replace
from math import inf, nan

import grpc
import pytest

import weaviate
from tests.support.definitions import prop, uid
from tests.support.stand_ins import exchange_with
from tests.support.tools import environment
from weaviate.connect.protobuf import decode, encode
from weaviate.local import HashingVectorizer, serve
from weaviate.version import install_command

KEYS = {"AUTHENTICATION_APIKEY_ENABLED": "true", "AUTHENTICATION_APIKEY_ALLOWED_KEYS": "right"}
FOLDING = {"class": "Place", "properties": [prop("name", "text", textAnalyzer={"asciiFold": True})]}


def send(server, path, content, **metadata):
    with grpc.insecure_channel(f"{server.host}:{server.grpc_port}", [("grpc.enable_http_proxy", 0)]) as channel:
        return channel.unary_unary(path)(content, metadata=list(metadata.items()))


def call(server, method, message, **metadata):
    content = encode(f"{method}Request", message)
    return decode(f"{method}Reply", send(server, f"/weaviate.v1.Weaviate/{method}", content, **metadata))


def article(number, **more):
    return {"collection": "Article", "uuid": uid(number), **more}


@pytest.fixture
def running():
    with serve() as server:
        definition = {"class": "Article", "vectorizer": "none", "properties": [prop("year", "int")]}
        exchange_with(server.url)("POST", "/v1/schema", definition)
        yield server


def test_all_calls_but_the_health_check_need_the_key():
    with serve(env=KEYS) as server:
        assert send(server, "/grpc.health.v1.Health/Check", b"") == b"\x08\x01"
        assert call(server, "BatchObjects", {"objects": [article(1)]}, authorization="Bearer right")["errors"] == []
        for metadata in ({}, {"authorization": "Bearer wrong"}):
            with pytest.raises(grpc.RpcError, match="unauthorized"):
                call(server, "Search", {"collection": "Article"}, **metadata)


@pytest.mark.tools
def test_the_gateway_passes_on_calls_with_their_key():
    with serve(grpc_port=None, env=KEYS) as upstream:
        command = [sys.executable, "-m", "weaviate.gateway", "--upstream", upstream.url, "--port=0", "--grpc-port=0"]
        with subprocess.Popen(command, stdout=subprocess.PIPE, env=environment(), text=True) as process:
            try:
                gateway = replace(upstream, grpc_port=int(process.stdout.readline().split()[-1]))
                stored = call(gateway, "BatchObjects", {"objects": [article(1)]}, authorization="Bearer right")
                with pytest.raises(grpc.RpcError, match="unauthorized"):
                    call(gateway, "Search", {"collection": "Article"})
            finally:
                process.kill()

    assert stored["errors"] == []


def year(**value):
    return {"filters": {"operator": "OPERATOR_EQUAL", "target": {"property": "year"}, **value}}


@pytest.mark.parametrize(
    ("message", "error"),
    [
        ({"collection": "Ä" * 10_000}, "class 'ÄÄÄ"),
        ({"limit": 10_001}, "QUERY_MAXIMUM_RESULTS"),
        (year(), "needs exactly one value"),
        (year(valueNumber=1.5), "needs an integer"),
        (year(valueText="soon"), "needs a number"),
        (year(target={}), "name a property"),
        ({"nearVector": {}}, "needs vector"),
        ({"nearVector": {"vector": [1], "selection": {"mmr": {}}}}, "MMR limit"),
        ({"nearVector": {"vectors": [{"type": "VECTOR_TYPE_MULTI_FP32"}]}}, "has no dimensions"),
        ({"nearImage": {}}, "does not have searches by images"),
        ({"nearText": {"query": ["sea"]}}, "has no vectorizer"),
        ({"boost": {"conditions": [{"timeDecay": {"property": "year"}}]}}, "property of type date"),
        ({"groupBy": {"path": ["year"]}}, "needs a search"),
        ({"properties": {"refProperties": [{"referenceProperty": "year"}]}}, "is not a reference"),
    ],
)
def test_a_mistake_in_a_search_is_named(running, message, error):
    with pytest.raises(grpc.RpcError, match=error):
        call(running, "Search", {"collection": "Article", **message})


@pytest.mark.parametrize(("method", "error"), [("Search", "cut off"), ("Guess", "UNIMPLEMENTED")])
def test_a_damaged_call_is_refused(running, method, error):
    with pytest.raises(grpc.RpcError, match=error):
        send(running, f"/weaviate.v1.Weaviate/{method}", b"\x0a\x20")


def test_an_object_that_cannot_be_stored_stops_no_other(running):
    objects = [
        article(0, uuid="none"),
        article(1, vectorBytes=struct.pack("<f", inf)),
        article(2, properties={"nonRefProperties": {"text": "larger than gRPC allows by default" * 200_000}}),
        article(3, properties={"nonRefProperties": {"price": [nan]}}),
        article(4, collection=""),
    ]

    errors = call(running, "BatchObjects", {"objects": objects})["errors"]

    counted = call(running, "Aggregate", {"collection": "Article", "objectsCount": True})
    assert ([each["index"] for each in errors], counted["singleResult"]["objectsCount"]) == ([0, 1, 3, 4], 1)


def test_a_delete_stops_counting_beyond_its_limit():
    where = {"path": ["year"], "operator": "Equal", "valueInt": 1}
    with serve(env={"QUERY_MAXIMUM_RESULTS": "2"}) as server:
        exchange = exchange_with(server.url)
        exchange("POST", "/v1/schema", {"class": "Article", "properties": [prop("year", "int")]})
        exchange("POST", "/v1/batch/objects", {"objects": [{"class": "Article", "properties": {"year": 1}}] * 5})

        by_rest = exchange(
            "DELETE", "/v1/batch/objects", {"match": {"class": "Article", "where": where}, "dryRun": True}
        )
        by_message = call(server, "BatchDelete", {"collection": "Article", **year(valueInt=1)})

    assert (by_rest[1]["results"]["matches"], by_message["matches"], by_message["successful"]) == (3, 3, 2)


@pytest.mark.parametrize(("vectorizer", "module"), [(None, None), (HashingVectorizer(), "text2vec-local")])
def test_only_a_given_vectorizer_is_the_default_of_classes(vectorizer, module):
    with serve(vectorizer=vectorizer) as server:
        assert exchange_with(server.url)("POST", "/v1/schema", {"class": "Article"})[1].get("vectorizer") == module


def test_a_class_in_a_file_keeps_its_text_analyzer(tmp_path):
    with serve(tmp_path / "places.db") as server:
        exchange_with(server.url)("POST", "/v1/schema", FOLDING)

    with weaviate.Client(path=tmp_path / "places.db") as client:
        client.schema.update_config("Place", {"description": "towns"})
        client.data_object.create({"name": "Málaga"}, "Place")

        assert client.query.get("Place", ["name"]).with_bm25("malaga").do()["data"]["Get"]["Place"] != []


def test_two_servers_do_not_share_a_port(running):
    with pytest.raises(ValueError, match=f"can't listen at 127.0.0.1:{running.grpc_port}"):
        serve(grpc_port=running.grpc_port).__enter__()


def test_open_connections_end_with_the_server():
    with serve() as server:
        connection = socket.create_connection((server.host, server.port), timeout=30)
        connection.sendall(b"GET /v1/.well-known/live HTTP/1.1\r\n\r\n")
        connection.recv(1000)

    with connection:
        assert connection.recv(1000) == b""


def test_missing_packages_are_named(running, monkeypatch):
    monkeypatch.setitem(sys.modules, "grpc", None)

    with pytest.raises(ImportError, match=r"\[grpc\]"):
        serve(grpc_port=50051).__enter__()
    with serve() as server:
        assert server.grpc_port is None
    with pytest.raises(ImportError, match=re.escape(install_command(beside=True))):
        running.v4_client()
