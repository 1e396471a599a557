"""Generated operations, and the checks of their responses."""

import enum
import importlib
import pkgutil
import subprocess
import sys

import httpx
import pytest
import weaviate_rest
import weaviate_rest.api
import weaviate_rest.operations
from hypothesis import given, settings
from hypothesis import strategies as st
from weaviate_rest import UNSET
from weaviate_rest.models import Meta, Object, Schema

from tests.support.stand_ins import UUID, ScriptedTransport, answer, client_of, connection_over
from weaviate.connect import operations
from weaviate.connect.connection import RestTransport
from weaviate.connect.operations import decode, decode_list, decode_object, expect, expect_success
from weaviate.exceptions import ResponseCannotBeDecodedException, UnexpectedStatusCodeException, WeaviateConnectionError


@pytest.mark.parametrize("name", weaviate_rest.operations.__all__)
def test_every_operation_is_there(name):
    operation = getattr(operations, name)

    assert callable(operation.build)
    assert operation.__name__.endswith(f".{name}")


def test_the_facade_is_there():
    assert operations.RestApi is weaviate_rest.RestApi
    assert operations.AsyncRestApi is weaviate_rest.AsyncRestApi


def test_other_names_are_not():
    with pytest.raises(AttributeError, match="objects_explode"):
        _ = operations.objects_explode


def test_nothing_is_imported_before_it_is_used():
    program = """
import sys
from weaviate.connect import operations
before = [name for name in sys.modules if name.startswith("weaviate_rest.api.")]
operations.objects_class_get.build("Article", "x")
after = [name for name in sys.modules if name.startswith("weaviate_rest.api.")]
print(before, after)
"""
    printed = subprocess.check_output([sys.executable, "-c", program], text=True)

    assert printed == "[] ['weaviate_rest.api.objects', 'weaviate_rest.api.objects.objects_class_get']\n"


def test_amending_leaves_the_original_alone():
    original = operations.objects_get.build("x", include="vector")

    amended = operations.amended(original, path="/other", query={"tenant": "t", "node_name": None})

    assert (amended.path, amended.query) == ("/other", {"include": "vector", "tenant": "t"})
    assert (original.path, original.query) == ("/objects/{id}", {"include": "vector"})
    assert (amended.method, amended.path_values, amended.parse) == (
        original.method,
        original.path_values,
        original.parse,
    )
    assert operations.amended(original, query={"tenant": None}) is original


def test_an_expected_status_gives_the_answer_back():
    response = answer(404)

    assert expect(response, "Get object", 200, 404) is response


@pytest.mark.parametrize("status", [100, 199, 201, 301, 400, 401, 500, 599, 999])
def test_any_other_status_raises(status):
    with pytest.raises(UnexpectedStatusCodeException, match=f"^Get object! Unexpected status code: {status}") as caught:
        expect(answer(status), "Get object", 200)

    assert caught.value.status_code == status


@pytest.mark.parametrize(
    ("status", "good"), [(199, False), (200, True), (204, True), (299, True), (300, False), (401, False)]
)
def test_success_is_any_2xx(status, good):
    if good:
        assert expect_success(answer(status), "Call").status_code == status
    else:
        with pytest.raises(UnexpectedStatusCodeException):
            expect_success(answer(status), "Call")


@pytest.mark.parametrize("value", [{"a": 1}, [1], None, 0, False, "x"])
def test_decode_gives_any_json(value):
    assert decode(answer(200, b"null" if value is None else value), "Call") == value


@pytest.mark.parametrize(
    "body",
    [
        b"",
        b" \n",
        b'{"a": [1, 2',
        b"<html><h1>502</h1></html>",
        b"\x1f\x8b\x08",
        b"[" * 200_000 + b"]" * 200_000,
        b"NaN",
    ],
    ids=["empty", "blank", "cut", "html", "gzip", "deep", "nan"],
)
@pytest.mark.parametrize("read", [decode, decode_object, decode_list])
def test_what_is_not_json_is_one_error_with_status_and_snippet(read, body):
    with pytest.raises(
        ResponseCannotBeDecodedException, match=r"^Call: the response \(status 200\) is not the expected JSON"
    ) as caught:
        read(answer(200, body), "Call")

    assert caught.value.status_code == 200
    assert repr(body[:5].decode("utf-8", "replace"))[1:-1] in str(caught.value)
    assert len(str(caught.value)) < 3000


@pytest.mark.parametrize(
    ("read", "value"),
    [(decode_object, []), (decode_object, "x"), (decode_object, None), (decode_list, {}), (decode_list, 5)],
)
def test_another_kind_of_json_than_is_due(read, value):
    with pytest.raises(ResponseCannotBeDecodedException):
        read(answer(200, b"null" if value is None else value), "Call")


def test_an_error_status_counts_before_the_body():
    with pytest.raises(UnexpectedStatusCodeException, match="502, with response body: '<html>'"):
        decode_object(answer(502, b"<html>"), "Call")


def test_objects_and_lists():
    assert decode_object(answer(200, {"a": 1}), "Call") == {"a": 1}
    assert decode_list(answer(200, [1]), "Call") == [1]


def api_over(*script):
    transport = ScriptedTransport(script)
    return weaviate_rest.RestApi(RestTransport(connection_over(transport))), transport


def test_a_result_is_a_model():
    api, transport = api_over(answer(200, {"classes": [{"class": "Article", "new": 1}], "maintainer": None}))

    schema = api.schema.dump(consistency=True)

    assert isinstance(schema, Schema)
    assert schema.classes[0].class_ == "Article"
    assert schema.classes[0].additional_properties == {"new": 1}
    assert transport.requests[0].target == "/v1/schema"
    assert ("consistency", "true") in transport.requests[0].headers


def test_models_and_dicts_are_bodies_alike():
    api, transport = api_over(answer(200, {"id": UUID, "class": "Article"}))

    made = api.objects.create(body=Object(class_="Article", id=UUID, properties={"n": 1}), consistency_level="ALL")
    api.objects.create(body={"class": "Article", "id": UUID, "properties": {"n": 1}})

    assert made.id == UUID
    assert transport.requests[0].target == "/v1/objects?consistency_level=ALL"
    bodies = [importlib.import_module("orjson").loads(request.content) for request in transport.requests]
    assert bodies == [{"class": "Article", "id": UUID, "properties": {"n": 1}}] * 2


def test_lists_of_models_are_bodies():
    api, transport = api_over(answer(200, []))

    api.schema.tenants_create("Article", body=[weaviate_rest.models.Tenant(name="a"), {"name": "b"}])

    assert transport.requests[0].target == "/v1/schema/Article/tenants"
    assert transport.requests[0].content == b'[{"name":"a"},{"name":"b"}]'


def test_success_without_a_body_is_none():
    api, _ = api_over(answer(204))

    assert api.objects.class_delete("Article", UUID) is None


@pytest.mark.parametrize("status", [201, 204, 301, 400, 401, 404, 422, 500, 503])
def test_a_status_that_the_document_does_not_call_success_raises(status):
    api, _ = api_over(answer(status, {"error": [{"message": "no such thing"}]}))

    with pytest.raises(UnexpectedStatusCodeException, match=rf"^GET /schema/{{className}}! .*{status}.*no such thing"):
        api.schema.objects_get("Article")


@pytest.mark.parametrize("body", [b"", b"<html>", b'{"classes":', b"[]", b"5", b"[" * 200_000])
def test_a_body_that_the_document_does_not_promise_raises(body):
    api, _ = api_over(answer(200, body))

    with pytest.raises(ResponseCannotBeDecodedException, match=r"^GET /schema: ") as caught:
        api.schema.dump()
    assert caught.value.status_code == 200


def test_failures_of_the_connection_pass_through():
    api, _ = api_over(WeaviateConnectionError("reset"))

    with pytest.raises(WeaviateConnectionError, match="reset"):
        api.meta.get()


def test_identifiers_are_checked_as_everywhere():
    api, transport = api_over(answer(204))

    with pytest.raises(ValueError, match="className"):
        api.schema.objects_delete("../meta")
    assert transport.requests == []


def parsers():
    for module in pkgutil.walk_packages(weaviate_rest.api.__path__, "weaviate_rest.api."):
        parse = getattr(importlib.import_module(module.name), "parse", None)
        if parse is not None:
            yield parse


PARSERS = list(parsers())
json_values = st.recursive(
    st.none() | st.booleans() | st.integers(-9, 9) | st.text(max_size=3),
    lambda inner: (
        st.lists(inner, max_size=3)
        | st.dictionaries(
            st.sampled_from(["classes", "class", "objects", "result", "errors", "name", "x"]), inner, max_size=3
        )
    ),
    max_leaves=8,
)


@given(st.sampled_from(PARSERS), json_values)
@settings(max_examples=300)
def test_whatever_json_comes_only_the_typed_error_is_raised(parse, value):
    operation = weaviate_rest.Operation(
        operation_id="some.call",
        method="GET",
        path="/some",
        path_values={},
        query={},
        headers={},
        body=None,
        success=(200,),
        parse=parse,
    )
    transport = RestTransport(
        connection_over(ScriptedTransport([answer(200, value if value is not None else b"null")]))
    )

    try:
        transport.execute(operation)
    except ResponseCannotBeDecodedException as error:
        assert error.status_code == 200


def test_a_dict_omits_unset_as_a_model_does():
    client, server = client_of()
    own = enum.Enum("Unset", {"UNSET": "UNSET"}).UNSET
    values = {"a": UNSET, "b": [{"c": UNSET}], "text": "UNSET", "own": own, "none": None, "list": [0.5]}

    client.rest.objects.create(body={"class": "Note", "tenant": UNSET, "properties": values})
    client.rest.objects.create(body=Object(class_="Note", properties=values))

    sent = {"b": [{}], "text": "UNSET", "own": "UNSET", "none": None, "list": [0.5]}
    assert server.bodies == [{"class": "Note", "properties": sent}] * 2
    assert values["a"] is UNSET


def test_the_client_s_facade():
    client, server = client_of(httpx.Response(200, json={"version": "1.39.0"}))

    meta = client.rest.schema.dump()

    assert isinstance(client.rest, weaviate_rest.RestApi)
    assert client.rest is client.rest
    assert isinstance(meta, Schema)
    assert server.lines == ["GET /v1/schema"]


class OtherApi:
    """What `weaviate-codegen rest` makes for another server, in a few lines."""

    def __init__(self, transport):
        self.transport = transport

    def count_moons(self, planet):
        operation = weaviate_rest.Operation(
            operation_id="moons.count",
            method="POST",
            path="/planets/{planet}/moons",
            path_values={"planet": planet},
            query={"large": True},
            headers={"x-trace": "1"},
            body=Meta(version="1"),
            success=(202,),
            parse=lambda status, value: (status, value["moons"]),
        )
        return self.transport.execute(operation)


def test_a_facade_that_was_generated_for_another_server_plugs_in():
    client, server = client_of(httpx.Response(202, json={"moons": 95}), rest=OtherApi)

    assert client.rest.count_moons("Jupiter/Io") == (202, 95)
    assert server.lines == ["POST /v1/planets/Jupiter%2FIo/moons?large=true"]
    assert server.bodies == [{"version": "1"}]
    assert server.requests[0].headers["x-trace"] == "1"
