"""Create, read, replace, update, delete and validate an object: requests, results and errors."""

import copy
import datetime
import types
import uuid
from pathlib import Path

import httpx
import numpy
import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.support.definitions import declare, typed
from tests.support.stand_ins import HIDDEN_CLASS, UUID, client_of
from weaviate import Config, ConsistencyLevel, Retry
from weaviate.exceptions import (
    BatchError,
    ObjectAlreadyExistsException,
    ResponseCannotBeDecodedException,
    UnexpectedStatusCodeException,
    WeaviateConnectionError,
)

STORED = {"id": UUID, "class": "Article", "properties": {"title": "Tides"}, "somethingNew": {"a": None}}
PATH = f"/v1/objects/Article/{UUID}"
CALLS = {
    # call, method and path, successful response, result
    "create": (lambda data: data.create({}, "article", UUID), "POST /v1/objects", (200, STORED), UUID),
    "update": (lambda data: data.update({}, "article", UUID), f"PATCH {PATH}", (204, None), None),
    "replace": (lambda data: data.replace({}, "article", UUID), f"PUT {PATH}", (200, STORED), None),
    "get": (lambda data: data.get(UUID, class_name="article"), f"GET {PATH}", (200, STORED), STORED),
    "get_by_id": (lambda data: data.get_by_id(UUID, class_name="article"), f"GET {PATH}", (200, STORED), STORED),
    "exists": (lambda data: data.exists(UUID, "article"), f"HEAD {PATH}", (204, None), True),
    "delete": (lambda data: data.delete(UUID, "article"), f"DELETE {PATH}", (204, None), None),
    "validate": (
        lambda data: data.validate({}, "article", UUID),
        "POST /v1/objects/validate",
        (200, None),
        {"error": None, "valid": True},
    ),
}
WRITES = ("create", "update", "replace")


@pytest.mark.parametrize(("call", "line", "response", "result"), CALLS.values(), ids=CALLS.keys())
def test_each_call_sends_one_request(call, line, response, result):
    status, body = response
    client, server = client_of(httpx.Response(status, json=body), definition=HIDDEN_CLASS)

    assert call(client.data_object) == result
    assert server.lines == [line]


@pytest.mark.parametrize("status", [201, 302, 400, 401, 403, 500, 503])
@pytest.mark.parametrize("name", CALLS)
def test_other_statuses_raise(name, status):
    client, _ = client_of(httpx.Response(status, content=b"<html>"))

    with pytest.raises(UnexpectedStatusCodeException) as caught:
        CALLS[name][0](client.data_object)
    assert caught.value.status_code == status


@pytest.mark.parametrize("name", ["get", "get_by_id", "exists"])
def test_an_object_that_does_not_exist_is_no_error_when_reading(name):
    client, _ = client_of(httpx.Response(404))

    assert not CALLS[name][0](client.data_object)


@pytest.mark.parametrize("name", ["update", "replace", "delete"])
def test_status_404_names_the_object(name):
    client, _ = client_of(httpx.Response(404))

    with pytest.raises(UnexpectedStatusCodeException, match=f"Article {UUID} does not exist: create it first"):
        CALLS[name][0](client.data_object)


@pytest.mark.parametrize("name", ["create", "get", "get_by_id"])
@pytest.mark.parametrize("content", [b"", b"[]", b'{"id":', b"null", b"<html>"])
def test_a_response_without_an_object_is_an_error(name, content):
    client, _ = client_of(httpx.Response(200, content=content))

    with pytest.raises(ResponseCannotBeDecodedException, match="object: "):
        CALLS[name][0](client.data_object)


@pytest.mark.parametrize(
    ("options", "query", "added"),
    [
        ({"vector": [0.5, 1]}, "", {"vector": [0.5, 1]}),
        ({"vector": []}, "", {"vector": []}),
        ({"vector": numpy.array([[0.5, 1.5]], dtype=numpy.float32)}, "", {"vector": [0.5, 1.5]}),
        ({"vector": {"a": numpy.array([0.5]), "b": [[1.5]]}}, "", {"vectors": {"a": [0.5], "b": [[1.5]]}}),
        ({"consistency_level": "QUORUM", "tenant": "t"}, "?consistency_level=QUORUM", {"tenant": "t"}),
        ({"consistency_level": ConsistencyLevel.ALL}, "?consistency_level=ALL", {}),
    ],
)
@pytest.mark.parametrize("name", WRITES)
def test_options_of_writes(name, options, query, added):
    client, server = client_of(httpx.Response(*CALLS[name][2][:1], json=STORED), definition=HIDDEN_CLASS)

    getattr(client.data_object, name)(data_object={"n": 1}, class_name="article", uuid=UUID.upper(), **options)

    assert server.lines == [CALLS[name][1] + query]
    assert server.bodies == [{"class": "Article", "properties": {"n": 1}, "id": UUID, **added}]


@pytest.mark.parametrize(
    ("options", "query"),
    [
        ({"additional_properties": ["classification", "vector"], "with_vector": True}, "include=classification,vector"),
        ({"additional_properties": []}, ""),
        ({"with_vector": True}, "include=vector"),
        ({"additional_properties": ["a&b"]}, "include=a%26b"),
        ({"node_name": "node 1", "tenant": "a/b"}, "node_name=node%201&tenant=a%2Fb"),
        ({"consistency_level": ConsistencyLevel.ONE}, "consistency_level=ONE"),
    ],
)
@pytest.mark.parametrize("name", ["get", "get_by_id"])
def test_options_of_reads(name, options, query):
    client, server = client_of(httpx.Response(200, json=STORED))

    getattr(client.data_object, name)(UUID, class_name="article", **options)

    assert server.lines == [f"GET {PATH}" + (f"?{query}" if query else "")]


def test_get_by_id_calls_get_which_programs_may_have_replaced(monkeypatch):
    client, server = client_of()
    monkeypatch.setattr(type(client.data_object), "get", lambda _, **arguments: arguments)

    arguments = client.data_object.get_by_id(UUID, ["vector"], True, "Article", "n", "ONE", "t")

    assert list(arguments.values()) == [UUID, ["vector"], True, "Article", "n", "ONE", "t"]
    assert server.lines == []


@pytest.mark.parametrize("form", [uuid.UUID(UUID), UUID.replace("-", ""), f"weaviate://localhost/Article/{UUID}"])
def test_forms_of_a_uuid(form):
    client, server = client_of(httpx.Response(204))

    client.data_object.exists(form, "Article")

    assert server.lines == [f"HEAD {PATH}"]


@pytest.mark.parametrize("name", WRITES)
def test_properties_of_python_and_numpy_are_sent_as_json(name):
    client, server = client_of(httpx.Response(*CALLS[name][2][:1], json=STORED), definition=HIDDEN_CLASS)
    properties = {
        "made": datetime.datetime(2024, 1, 2, 3, 4, 5, tzinfo=datetime.UTC),
        "day": datetime.date(2024, 1, 2),
        "ref": uuid.UUID(UUID),
        "count": numpy.int64(5),
        "scores": numpy.array([0.5, 1.5]),
        "nothing": None,
        "nested": {"a": [1]},
    }
    before = copy.deepcopy(properties)

    getattr(client.data_object, name)(types.MappingProxyType(properties), "Article", UUID)

    assert server.bodies[0]["properties"] == {
        "made": "2024-01-02T03:04:05+00:00",
        "day": "2024-01-02T00:00:00Z",
        "ref": UUID,
        "count": 5,
        "scores": [0.5, 1.5],
        "nothing": None,
        "nested": {"a": [1]},
    }
    assert repr(properties) == repr(before)


CLIENT, SERVER = client_of(httpx.Response(200, json=STORED), definition=HIDDEN_CLASS)


@given(st.text(st.characters(exclude_categories=["Cs"])), st.text(st.characters(exclude_categories=["Cs"])))
def test_texts_arrive_unchanged(key, text):
    CLIENT.data_object.create({key: text}, "Article", tenant=text)

    assert SERVER.bodies[-1] == {"class": "Article", "properties": {key: text}, "tenant": text}
    SERVER.requests.clear()


@pytest.mark.parametrize("name", WRITES)
@pytest.mark.parametrize("kind", [str, Path])
def test_properties_can_be_in_a_file(name, kind, tmp_path):
    client, server = client_of(httpx.Response(*CALLS[name][2][:1], json=STORED), definition=HIDDEN_CLASS)
    file = tmp_path / "article.json"
    file.write_text('{"title": "Tides"}')

    getattr(client.data_object, name)(kind(file), "Article", UUID)

    assert server.bodies[0]["properties"] == {"title": "Tides"}


@pytest.mark.parametrize(
    ("arguments", "error", "message"),
    [
        ((None, "A", UUID), TypeError, "data_object must be"),
        (([], "A", UUID), TypeError, "data_object must be"),
        (("/no/such/file.json", "A", UUID), ValueError, "/no/such/file.json"),
        (({}, "", UUID), ValueError, "class_name is empty"),
        (({}, None, UUID), TypeError, "class_name must be str"),
        (("A", {}, UUID), TypeError, "the object comes first"),
        (({}, "A", "no-uuid"), ValueError, "not a uuid"),
        (({}, "A", 5), TypeError, "uuid must be"),
        (({}, "A", UUID, "0.5"), TypeError, "vector"),
        (({}, "A", UUID, [float("nan")]), ValueError, r"vector\[0\] is nan"),
        (({}, "A", UUID, {"title": [None]}), TypeError, r"vector\[0\]"),
        (({}, "A", UUID, None, "TWO"), ValueError, "TWO"),
        (({"score": float("nan")}, "A", UUID), ValueError, r"properties\.score: nan"),
        (({"scores": numpy.array([numpy.inf])}, "A", UUID), ValueError, r"properties\.scores\[0\]: inf"),
        (({"made": datetime.datetime(2024, 1, 2)}, "A", UUID), TypeError, r"properties\.made: .*time zone"),
        (({"a": {"b": [{1, 2}]}}, "A", UUID), TypeError, r"properties\.a\.b\[0\]: .*set"),
        (({"text": "\ud800"}, "A", UUID), ValueError, r"properties\.text: .*surrogate"),
    ],
)
@pytest.mark.parametrize("name", WRITES)
def test_wrong_arguments_of_writes_are_refused_before_a_request(name, arguments, error, message):
    client, server = client_of()

    with pytest.raises(error, match=message):
        getattr(client.data_object, name)(*arguments)
    assert server.lines == []


@pytest.mark.parametrize(
    ("arguments", "error", "message"),
    [
        ({"uuid": "x"}, ValueError, "not a uuid"),
        ({"uuid": 3}, TypeError, "uuid must be"),
        ({"uuid": f"{UUID}/../x"}, ValueError, "not a uuid"),
        ({"class_name": ""}, ValueError, "class_name is empty"),
        ({"class_name": 5}, TypeError, "class_name must be str"),
        ({"class_name": "../schema"}, ValueError, "className"),
        ({"consistency_level": "all"}, ValueError, "all"),
    ],
)
@pytest.mark.parametrize("name", ["get", "get_by_id", "exists", "delete"])
def test_wrong_addresses_are_refused_before_a_request(name, arguments, error, message):
    client, server = client_of()

    with pytest.raises(error, match=message):
        getattr(client.data_object, name)(**{"uuid": UUID, "class_name": "A"} | arguments)
    assert server.lines == []


@pytest.mark.parametrize("name", ["update", "replace"])
def test_a_uuid_is_required(name):
    client, _ = client_of()

    with pytest.raises(TypeError, match="uuid must be str"):
        getattr(client.data_object, name)({}, "A", None)


@pytest.mark.parametrize("status", [422, 500])
def test_creating_an_object_that_exists(status):
    client, _ = client_of(httpx.Response(status, json={"error": [{"message": f"id '{UUID}' already exists"}]}))

    with pytest.raises(ObjectAlreadyExistsException) as caught:
        client.data_object.create({}, "Article", UUID.upper())
    assert str(caught.value) == UUID


def test_other_things_that_exist_are_no_object():
    client, _ = client_of(httpx.Response(422, json={"error": [{"message": "tenant already exists"}]}))

    with pytest.raises(UnexpectedStatusCodeException, match="tenant already exists"):
        client.data_object.create({}, "Article")


def test_the_uuid_of_a_created_object_may_be_missing_in_the_response():
    client, _ = client_of(httpx.Response(200, json={}))

    assert client.data_object.create({}, "Article", UUID) == UUID
    with pytest.raises(ResponseCannotBeDecodedException):
        client.data_object.create({}, "Article")


def test_a_lost_connection():
    client, _ = client_of(httpx.ReadTimeout("slow"))

    with pytest.raises(WeaviateConnectionError, match="POST /objects of .* timed out"):
        client.data_object.create({}, "Article")


@pytest.mark.parametrize(
    ("call", "requests"),
    [
        (lambda data: data.create({}, "A"), 1),
        (lambda data: data.update({}, "A", UUID), 1),
        (lambda data: data.create({}, "A", UUID), 4),
        (lambda data: data.replace({}, "A", UUID), 4),
        (lambda data: data.delete(UUID, "A"), 4),
    ],
)
def test_only_requests_that_can_be_repeated_are_retried(call, requests):
    client, server = client_of(
        httpx.Response(503), additional_config=Config(retry=Retry(attempts=3, base=0.001, cap=0.001))
    )

    with pytest.raises(UnexpectedStatusCodeException):
        call(client.data_object)
    assert len(server.lines) == requests


@pytest.mark.parametrize(
    ("content", "errors"),
    [
        (b'{"error":[{"message":"no such property"}]}', [{"message": "no such property"}]),
        (b'{"error":[]}', []),
        (b'{"code":601,"message":"id in body must be of type uuid"}', [{"message": "id in body must be of type uuid"}]),
        (b"a proxy's page", [{"message": "a proxy's page"}]),
        (b"[]", [{"message": "[]"}]),
        (b"", [{"message": ""}]),
    ],
)
def test_the_errors_of_an_invalid_object(content, errors):
    client, _ = client_of(httpx.Response(422, content=content))

    assert client.data_object.validate({}, "Article", UUID) == {"error": errors, "valid": False}


@pytest.mark.parametrize(
    "write",
    [
        lambda client: client.data_object.create({"created": 2**53 + 1}, "Article"),
        lambda client: client.data_object.update({"updated": 2**53 + 1}, "Article", UUID),
        lambda client: client.data_object.replace({"replaced": 2**53 + 1}, "Article", UUID),
        lambda client: (client.batch.add_data_object({"added": 2**53 + 1}, "Article"), client.batch.flush()),
        lambda client: client.batch.import_objects([{"imported": 2**53 + 1}], "Article"),
    ],
    ids=["create", "update", "replace", "batch", "import"],
)
def test_an_integer_that_servers_round_is_refused(client, write):
    client.data_object.create({}, "Article", UUID)

    with pytest.raises((ValueError, BatchError), match="is 9007199254740993, which Weaviate would store as"):
        write(client)


@pytest.mark.parametrize("name", ["get", "get_by_id"])
def test_a_class_in_the_place_of_additional_properties(name):
    client, _ = client_of()

    with pytest.raises(TypeError, match='use class_name="Article"'):
        getattr(client.data_object, name)(UUID, "Article")


@pytest.mark.parametrize("read", [lambda data: next(data.iterate("Artcle")), lambda data: next(data.export("Artcle"))])
def test_reading_a_misspelled_class_names_the_closest_one(client, read):
    client.schema.create_class({"class": "Article"})

    with pytest.raises(UnexpectedStatusCodeException, match="Artcle does not exist, did you mean 'Article'") as caught:
        read(client.data_object)

    assert caught.value.status_code == 404


@pytest.fixture
def counted(client):
    properties = [*typed(count="int", size="number"), declare("thread", "object", *typed(ids="int[]"))]
    client.schema.create_class({"class": "Tweet", "properties": properties})
    return client


@pytest.mark.parametrize("ids", [[1, 2**62 + 1], [1] * 20 + [-(2**62) - 1], numpy.array([2**62 + 1])], ids=len)
def test_a_rounded_integer_is_found_in_nested_lists(counted, ids):
    with pytest.raises(ValueError, match=r"Tweet\.thread\.ids is -?4611686018427387905"):
        counted.data_object.create({"thread": {"ids": ids}}, "Tweet")


@pytest.mark.parametrize("number", [2**53, -(2**53), 2**60, 10**18])
def test_an_integer_that_servers_keep_is_stored(counted, number):
    counted.data_object.create({"count": number, "size": 2**53 + 1}, "Tweet", UUID)

    assert float(counted.data_object.get_by_id(UUID, class_name="Tweet")["properties"]["count"]) == number
