"""Calls without a class name, as old programs make them: the path without the class, and one deprecation warning."""

import json
import warnings

import httpx
import pytest

from tests.support.stand_ins import client_by, client_of

A, B = (f"0000000{number}-1111-4111-8111-000000000001" for number in (1, 2))
BEACON = "weaviate://localhost"


@pytest.fixture
def warned():
    """The deprecation warnings of a test. They all point to its own lines."""
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        yield caught
    assert {(warning.category, warning.filename) for warning in caught} <= {(DeprecationWarning, __file__)}


@pytest.mark.parametrize(
    ("call", "method", "query", "status"),
    [
        (
            lambda data: data.get(A, ["vector"], False, None, "n", "ONE", tenant="t"),
            "GET",
            {"consistency_level": "ONE", "include": "vector", "node_name": "n", "tenant": "t"},
            200,
        ),
        (lambda data: data.get_by_id(A), "GET", {}, 200),
        (lambda data: data.exists(A, None, "ONE", "t"), "HEAD", {"consistency_level": "ONE", "tenant": "t"}, 204),
        (lambda data: data.delete(A, None, "ONE", "t"), "DELETE", {"consistency_level": "ONE", "tenant": "t"}, 204),
    ],
)
def test_an_object(call, method, query, status, warned):
    client, server = client_by(lambda sent: httpx.Response(200 if sent.method == "GET" else status, json={}))

    call(client.data_object)

    *lookups, request = server.requests
    assert [each.url.path for each in lookups] == (["/v1/schema"] if method == "DELETE" else [])
    assert (request.method, request.url.path) == (method, f"/v1/objects/{A}")
    assert dict(request.url.params) == query
    assert len(warned) == 1


def test_a_list_does_not_warn(warned):
    client, server = client_of(httpx.Response(200, json={"objects": []}))

    client.data_object.get()

    assert server.lines == ["GET /v1/objects"]
    assert len(warned) == 0


@pytest.mark.parametrize(
    ("call", "method", "status"), [("add", "POST", 200), ("delete", "DELETE", 204), ("update", "PUT", 200)]
)
@pytest.mark.parametrize(
    ("source", "target", "path", "beacon", "count"),
    [
        ("Article", "Person", f"/Article/{A}", f"{BEACON}/Person/{B}", 0),
        ("Article", None, f"/Article/{A}", f"{BEACON}/{B}", 1),
        (None, "Person", f"/{A}", f"{BEACON}/Person/{B}", 1),
        (None, None, f"/{A}", f"{BEACON}/{B}", 1),
    ],
)
def test_references(call, method, status, source, target, path, beacon, count, warned):
    client, server = client_by(lambda sent: httpx.Response(404 if sent.method == "GET" else status))

    getattr(client.data_object.reference, call)(A, "author", B, source, target, "ONE", "t")

    *reads, request = server.requests
    assert {each.method for each in reads} == ({"GET"} if call == "delete" and target is None else set())
    assert (request.method, request.url.path) == (method, f"/v1/objects{path}/references/author")
    assert dict(request.url.params) == {"consistency_level": "ONE", "tenant": "t"}
    assert json.loads(request.content) == ([{"beacon": beacon}] if call == "update" else {"beacon": beacon})
    assert len(warned) == count


def test_many_references_warn_once(warned):
    client, _ = client_of(httpx.Response(200))

    client.data_object.reference.update(A, "author", [A, B], "Article")

    assert len(warned) == 1
