"""`LocalTransport`: responses, threads, lazy imports, and requests with unexpected content."""

from concurrent.futures import ThreadPoolExecutor

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

import weaviate
from tests.support.definitions import uid
from tests.support.stand_ins import Exchange, exchange_with
from tests.support.tools import environment, run_python
from weaviate.connect.transport import Deadline, Request, Transport
from weaviate.local import LocalTransport

BUG = "this is a bug of local mode"


def test_responses_look_as_if_they_had_come_over_http() -> None:
    transport = LocalTransport()

    response = transport.send(Request("GET", "/v1/meta"), Deadline())

    assert isinstance(transport, Transport)
    assert response.headers == {
        "content-type": "application/json",
        "content-length": str(len(response.content)),
        "x-weaviate-local-mode": "true",
    }
    assert response.json()["version"] == "1.41.3"
    assert transport.send(Request("GET", "/"), Deadline()).headers["location"] == "/v1"


def test_other_content_types_than_json_are_refused() -> None:
    request = Request("POST", "/v1/schema", (("content-type", "text/plain"),), b"{}")

    assert LocalTransport().send(request, Deadline()).status_code == 415


def test_clients_in_memory_share_nothing() -> None:
    one, other = weaviate.Client(":memory:"), weaviate.Client(":memory:")

    one.schema.create_class({"class": "A"})

    assert other.schema.get() == {"classes": []}


def test_head_has_no_body(exchange: Exchange) -> None:
    exchange("POST", "/v1/objects", {"class": "A", "id": uid(1)})

    assert exchange("HEAD", f"/v1/objects/A/{uid(1)}") == (204, None)
    assert exchange("HEAD", "/v1/nothing") == (404, None)


TRANSPORT = """
from weaviate.connect.transport import Deadline, Request
from weaviate.local import LocalTransport
transport = LocalTransport()
"""
OBJECT = """
transport.send(Request("POST", "/v1/batch/objects", (), b'{"objects":[{"class":"A","vector":[1]}]}'), Deadline())
"""
QUERY = """
transport.send(Request("POST", "/v1/graphql", (), b'{"query":"{Get{A{_additional{id}}}}"}'), Deadline())
"""


@pytest.mark.tools
@pytest.mark.parametrize(
    ("program", "absent"),
    [
        ("import weaviate.local", {"orjson", "graphql", "numpy", "sqlite3", "weaviate.local.server"}),
        (TRANSPORT, {"graphql", "numpy", "sqlite3", "httpcore2", "weaviate.local.routes"}),
        (TRANSPORT + OBJECT, {"graphql", "numpy", "sqlite3", "httpcore2", "weaviate.local.messages"}),
        (TRANSPORT + OBJECT + QUERY, {"numpy", "sqlite3", "httpcore2"}),
    ],
    ids=["import", "transport", "object", "query"],
)
def test_modules_are_loaded_when_they_are_needed(program: str, absent: set[str]) -> None:

    source = f"{program}\nimport sys; print(*sys.modules)"

    loaded = run_python("-c", source, check=True, env=environment()).stdout.split()

    assert not absent & set(loaded)


@pytest.mark.stress
@pytest.mark.each_commit
def test_threads_share_a_client() -> None:
    client = weaviate.Client(":memory:")

    def work(first: int) -> None:
        for number in range(first, first + 50):
            client.data_object.create({"n": number}, "A", uid(number), vector=[number, 1])
            client.query.get("A", ["n"]).with_near_vector({"vector": [1, 1]}).with_limit(2).do()

    with ThreadPoolExecutor(4) as threads:
        list(threads.map(work, (0, 100, 200, 300)))

    assert client.query.aggregate("A").with_meta_count().do()["data"]["Aggregate"]["A"] == [{"meta": {"count": 200}}]


KEYS = (
    "class id properties vector vectors where match operator path valueInt valueText operands beacon from to name"
    " dataType nestedProperties query objects vectorConfig vectorIndexConfig t A"
).split()
JSON = st.recursive(
    st.none() | st.booleans() | st.integers() | st.floats(allow_nan=False) | st.text(max_size=5),
    lambda inner: st.lists(inner, max_size=3) | st.dictionaries(st.sampled_from(KEYS), inner, max_size=4),
    max_leaves=12,
)
PATHS = (
    "schema schema/A schema/A/properties schema/A/tenants schema/A/shards/x aliases aliases/A objects objects/validate"
    " batch/objects batch/references graphql graphql/batch classifications backups/filesystem"
).split()
OBJECTS = [f"objects/A/{uid(1)}", f"objects/{uid(1)}", f"objects/A/{uid(1)}/references/t"]


@settings(max_examples=300)
@given(st.sampled_from(["GET", "POST", "PUT", "PATCH", "DELETE", "HEAD"]), st.sampled_from(PATHS + OBJECTS), JSON)
def test_any_json_gets_an_answer(method: str, path: str, body: object) -> None:
    exchange = exchange_with(LocalTransport())
    exchange("POST", "/v1/objects", {"class": "A", "id": uid(1), "properties": {"t": "x"}})

    assert BUG not in str(exchange(method, f"/v1/{path}", body))


@settings(max_examples=200)
@given(st.binary(max_size=30), st.text(max_size=20))
def test_any_bytes_and_paths_get_an_answer(content: bytes, path: str) -> None:
    transport = LocalTransport()

    responses = [
        transport.send(Request("POST", "/v1/objects", (), content), Deadline()),
        transport.send(Request("GET", f"/v1/{path}"), Deadline()),
        transport.send(Request("GET", f"/v1/objects?{path}"), Deadline()),
    ]

    assert all(BUG not in response.text for response in responses)


def test_an_unsupported_search_is_an_error_of_its_class(exchange: Exchange) -> None:
    exchange("POST", "/v1/objects", {"class": "A", "properties": {"t": "x"}, "vector": [1]})

    status, answer = exchange("POST", "/v1/graphql", {"query": "{Get{A(nearVector:{vector:[[1]]}){t} other:A{t}}}"})

    assert (status, answer["data"]["Get"]) == (200, {"A": None, "other": [{"t": "x"}]})
    assert "multi-vectors need multivector.enabled" in answer["errors"][0]["message"]
