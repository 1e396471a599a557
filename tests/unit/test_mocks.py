"""A mock gets the requests that a server gets. One setting limits them to those of v3."""

from contextlib import contextmanager
from dataclasses import replace

import httpx2
import pytest

import weaviate
from tests.support.definitions import typed, uid
from tests.support.stand_ins import URL, DisguisedLocalMode, ScriptedTransport, answer, serving
from weaviate.connect import Deadline, Request

A, B = uid(1), uid(2)
CARD = f"/objects/Card/{A}"
OBJECT = {"class": "Card", "id": A, "properties": {"title": "Ace"}}
IS_NULL = {"path": ["title"], "operator": "IsNull", "valueBoolean": True}
NOT_EQUAL = {"path": ["title"], "operator": "NotEqual", "valueText": "King of spades"}
QUERY = "POST /graphql"
V3_ANSWERS = {
    QUERY: {"data": {"Get": {"Card": [{"title": "Ace"}] * 2}, "Aggregate": {"Card": [{"meta": {"count": 2}}]}}},
    "POST /objects": OBJECT,
    "GET /objects": {"objects": [OBJECT], "totalResults": 1},
    f"GET {CARD}": OBJECT,
    f"PUT {CARD}": OBJECT,
    f"POST {CARD}/references/next": {},
    "POST /batch/objects": [OBJECT | {"result": {}}],
    "POST /batch/references": [{"result": {"status": "SUCCESS"}}],
    "DELETE /batch/objects": {"results": {"matches": 0, "limit": 10000, "successful": 0, "failed": 0}},
    "POST /schema": {"class": "Deck"},
    "GET /schema": {"classes": []},
}


def cards(client):
    return client.query.get("Card", ["title"]).with_limit(2)


def send_objects(client):
    client.batch.add_data_object({"title": "Ace"}, "Card", A, vector=[1, 2])
    client.batch.create_objects()


def send_references(client):
    client.batch.add_reference(A, "Card", "next", B, "Card")
    client.batch.create_references()


CALLS = {
    "query": (QUERY, lambda client: cards(client).do()),
    "filter": (QUERY, lambda client: cards(client).with_where(IS_NULL).do()),
    "sorted page": (QUERY, lambda client: cards(client).with_sort({"path": ["title"]}).with_offset(2).do()),
    "distance": (QUERY, lambda client: cards(client).with_near_vector({"vector": [1, 2], "distance": 1}).do()),
    "bm25": (QUERY, lambda client: cards(client).with_bm25("ace").do()),
    "hybrid": (QUERY, lambda client: cards(client).with_hybrid("ace", vector=[1, 2]).do()),
    "later page": (QUERY, lambda client: cards(client).with_hybrid("ace", vector=[1, 2]).with_offset(120).do()),
    "count": (QUERY, lambda client: client.query.aggregate("Card").with_meta_count().do()),
    "raw": (QUERY, lambda client: client.query.raw("{Get {Card {title}}}")),
    "create": ("POST /objects", lambda client: client.data_object.create({"title": "Ten"}, "Card", uid(3), [1, 2])),
    "list": ("GET /objects", lambda client: client.data_object.get(class_name="Card", with_vector=True)),
    "read": (f"GET {CARD}", lambda client: client.data_object.get_by_id(A, class_name="Card")),
    "exists": (f"HEAD {CARD}", lambda client: client.data_object.exists(A, "Card")),
    "update": (f"PATCH {CARD}", lambda client: client.data_object.update({"title": None}, "Card", A)),
    "replace": (f"PUT {CARD}", lambda client: client.data_object.replace({"title": "Ace"}, "Card", A)),
    "delete": (f"DELETE {CARD}", lambda client: client.data_object.delete(A, "Card")),
    "reference": (
        f"POST {CARD}/references/next",
        lambda client: client.data_object.reference.add(A, "next", B, "Card", "Card"),
    ),
    "batch of objects": ("POST /batch/objects", send_objects),
    "batch of references": ("POST /batch/references", send_references),
    "delete by IsNull": ("DELETE /batch/objects", lambda client: client.batch.delete_objects("Card", IS_NULL)),
    "delete by NotEqual": ("DELETE /batch/objects", lambda client: client.batch.delete_objects("Card", NOT_EQUAL)),
    "create a class": ("POST /schema", lambda client: client.schema.create_class({"class": "Deck"})),
    "read the schema": ("GET /schema", lambda client: client.schema.get()),
}
WAYS = "a port", "a MockTransport", "a class of the user"

pytestmark = pytest.mark.filterwarnings("ignore::weaviate.warnings.WeaviateWarning", "ignore:Dep002")


def line_of(request):
    return f"{request.method} {request.target.partition('?')[0].removeprefix('/v1')}"


def lines_of(call, respond, way, **settings):
    """Return the requests that a call sends to `respond`, without those of the client's start."""
    lines = []

    def record(request):
        lines.append(line_of(request))
        return respond(request)

    with reached_by(way, record) as (url, transport):
        config = weaviate.Config(**settings)
        with weaviate.Client(url, weaviate.AuthApiKey("key"), additional_config=config, transport=transport) as client:
            lines.clear()
            call(client)
    return lines


@contextmanager
def reached_by(way, respond):
    """Yield a client's URL and transport. Only the responses on a port have the header Date."""

    def handle(sent):
        response = respond(Request(sent.method, sent.url.raw_path.decode(), tuple(sent.headers.items()), sent.content))
        return httpx2.Response(response.status_code, headers=response.headers, content=response.content)

    if way == "a port":
        with serving(respond) as url:
            yield url, None
    else:
        yield URL, httpx2.MockTransport(handle) if way == "a MockTransport" else ScriptedTransport([respond])


def server_with_cards(version):
    server = DisguisedLocalMode(answers={"/v1/meta": answer(200, {"version": version, "modules": {"a-module": {}}})})
    near = weaviate.Client(":memory:", transport=server.local)
    properties = typed(title="text", next="Card")
    near.schema.create_class(
        {"class": "Card", "properties": properties, "invertedIndexConfig": {"indexNullState": True}}
    )
    for uuid in A, B:
        near.data_object.create({"title": "Ace"}, "Card", uuid, [1, 2])

    def respond(request):
        response = server.send(request, Deadline())
        return replace(response, headers={name: text for name, text in response.headers.items() if name != "date"})

    return respond


@pytest.mark.parametrize("name", CALLS)
@pytest.mark.parametrize("version", ["1.33.0", "1.39.0"])
def test_a_mock_gets_the_requests_that_a_server_gets(name, version):
    _, call = CALLS[name]

    on_port, *others = (lines_of(call, server_with_cards(version), way) for way in WAYS)

    assert others == [on_port, on_port]


@pytest.mark.parametrize("name", CALLS)
@pytest.mark.parametrize("way", WAYS[:2])
@pytest.mark.parametrize("version", ["1.24.1", "1.33.0", "1.39.0"])
def test_a_strict_mock_gets_only_the_request_of_v3(name, way, version):
    expected, call = CALLS[name]
    meta = {"version": version, "modules": {"text2vec-openai": {}}}
    answers = V3_ANSWERS | {"GET /meta": meta, "GET /.well-known/ready": {}}

    def respond(request):
        line = line_of(request)
        return answer(200, answers[line]) if line in answers else answer(204 if line.endswith(CARD) else 404)

    assert lines_of(call, respond, way, repairs=False, query_api="graphql") == [expected]


@pytest.mark.parametrize("name", ["query", "count"])
def test_turning_repairs_off_does_not_choose_the_api(name):
    (line,) = lines_of(CALLS[name][1], server_with_cards("1.39.0"), "a MockTransport", repairs=False)

    assert line.startswith("POST /grpc-web/")
