"""Queries whose shape was translated before send the same bytes, and get the same answers, as those without a plan."""

import random
import sys
import threading
import uuid
from concurrent.futures import ThreadPoolExecutor

import pytest
from graphql import parse

import weaviate
from tests.support.stand_ins import ScriptedLocalMode
from weaviate.connect.protobuf import Constant, encode
from weaviate.connect.transport import Response
from weaviate.local import HashingVectorizer
from weaviate.search.prepared_queries import prepared

pytestmark = pytest.mark.filterwarnings(
    "ignore::weaviate.local.ProductionWarning", "ignore:.*(autocut to|differently for) each page"
)

IDS = [str(uuid.UUID(int=number + 1)) for number in range(12)]
WORDS = ["tide", "moon", "salt", "wave"]
SELECTIONS = [
    "title number",
    "name: title __typename _additional { id distance }",
    "number _additional { v: vector score }",
    "_additional { distance }",
    "title rare cites { ... on Note { number _additional { vector } } }",
    "title size { width }",
    "size { widht }",
    "titel",
]


class Recorder(ScriptedLocalMode):
    """Keeps the messages of each thread. Large replies are refused as GRPC_MAX_MESSAGE_SIZE does it."""

    def __init__(self):
        super().__init__(vectorizer=HashingVectorizer(8))
        self.thread = threading.local()
        self.thread.sent = []

    def script(self, request, send):
        response = send(request)
        if "grpc-web" in request.target:
            self.thread.sent.append(request.content)
            if len(response.content) > 1500:
                body = b'{"code":"resource_exhausted","message":"message larger than max"}'
                return Response(429, {"content-type": "application/json"}, body)
        return response


@pytest.fixture(scope="module")
def ask():
    """Return the messages of a query and the text of its answer, which also shows the order of keys."""
    recorder = Recorder()
    client = weaviate.Client("http://local", transport=recorder, additional_config=weaviate.Config(query_api="search"))
    types = {"title": "text", "number": "int", "rare": "text", "cites": "Note"}
    properties = [{"name": name, "dataType": [kind]} for name, kind in types.items()]
    client.schema.create_class({"class": "Note", "properties": properties, "multiTenancyConfig": {"enabled": True}})
    client.schema.add_class_tenants("Note", [weaviate.Tenant("ada"), weaviate.Tenant("bob")])
    for tenant in ("ada", "bob"):
        for number, identity in enumerate(IDS):
            note = {"title": f"{WORDS[number % 4]} {tenant} {number}", "number": number, "size": {"width": number}}
            cites = [{"beacon": f"weaviate://localhost/Note/{each}"} for each in IDS[:number][-1:]]
            client.data_object.create({**note, "cites": cites}, "Note", identity, tenant=tenant)

    def ask(query):
        recorder.thread.sent = []
        try:
            answer = client.query.raw(query)
        except weaviate.exceptions.WeaviateBaseError as error:
            answer = error
        return recorder.thread.sent, repr(answer)

    with client:
        yield ask


def random_query(chance):
    def mostly(usual, *odd):
        return chance.choice(odd) if chance.random() < 0.12 else usual

    number, word, identity = chance.randrange(12), chance.choice(WORDS), chance.choice(IDS)
    vector, threshold = [round(chance.gauss(0, 1), 3) for _ in range(8)], chance.choice(["", "", "distance: 0.9"])
    value = mostly(f"valueInt: {number}", 'valueInt: "3"', "valueInt: 1.5", f'valueText: "{word}"', "valueNo: 1")
    arguments = [f"tenant: {mostly(chance.choice(['`ada`', '`bob`']), '`eve`', '``', 'null', '1')}"]
    arguments += chance.choice([[], [f"where: {{path: `number` operator: GreaterThan {value}}}"]])
    if chance.random() < 0.15:
        root, selected = "Aggregate", chance.choice(["meta { count }", "number { sum }"])
        arguments.append(mostly("", "groupBy: `number`", "groupBy: `number` limit: 2", "limit: 0"))
    else:
        root, selected = "Get", chance.choice(SELECTIONS)
        searches = [
            chance.choice(["", f"after: `{identity}`", "sort: {path: `number` order: desc}"]),
            f"nearVector: {{vector: {mostly(vector, [vector], [1], '`x`')} {threshold}}}",
            f"nearText: {{concepts: `{word}` {threshold}}}",
            f"nearObject: {{{mostly(f'id: `{identity}`', f'beacon: `weaviate://localhost/Other/{identity}`')}}}",
            f"bm25: {{query: `{word}`}}",
            f"hybrid: {{query: `{word}` alpha: {number / 10} {chance.choice(['', 'fusionType: rankedFusion'])}}}",
        ]
        limit = f"limit: {mostly(number + 1, 0, -1, 2**31, 'null')}"
        arguments += [chance.choice(searches), chance.choice([limit, limit, f"{limit} offset: {number % 4 - 1}", ""])]
        arguments.append(mostly("", "autocut: 1", "consistencyLevel: ONE", "sort: {path: `title`}", "limit: 1"))
    name = mostly("Note", "other: Note", "note", "Missing")
    return f"{{ {root} {{ {name}({' '.join(arguments)}) {{ {selected} }} }} }}".replace("`", '"')


@pytest.fixture(scope="module")
def without_plans(ask):
    chance = random.Random(1)
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("weaviate._query.api_choice.prepared", lambda *_: None)
        return {query: ask(query) for query in (random_query(chance) for _ in range(400))}


@pytest.mark.stress
def test_random_queries_have_the_same_messages_and_answers(ask, without_plans):
    for query, expected in without_plans.items():
        assert ask(query) == expected, query

    with_plan = [outcome for query, outcome in without_plans.items() if prepared(parse(query))]
    assert sum("errors" not in answer for _, answer in with_plan) > 100
    assert sum("errors" in answer for _, answer in with_plan) > 20
    assert any(len(messages) > 1 for messages, _ in with_plan)


@pytest.mark.stress
def test_threads_share_plans_and_none_of_their_values(ask, without_plans):
    alike_together = sorted(without_plans, key=lambda query: query[::-1])
    interval = sys.getswitchinterval()
    sys.setswitchinterval(1e-4)
    try:
        with ThreadPoolExecutor(8) as threads:
            outcomes = dict(zip(alike_together, threads.map(ask, alike_together), strict=True))
    finally:
        sys.setswitchinterval(interval)

    assert outcomes == without_plans


def test_a_shape_is_translated_once_until_many_others_push_it_out(monkeypatch):
    shapes = []
    monkeypatch.setattr("weaviate.search.prepared_queries.parse", lambda text, **_: shapes.append(text) or parse(text))

    def search(name, number):
        assert prepared(parse(f'{{Get{{{name}(bm25:{{query:"secret{number}"}} limit:{number + 1}){{title}}}}}}'))

    for number in range(5):
        search("Once", number)
    assert len(shapes) == 1
    assert "secret" not in shapes[0]

    for number in range(300):
        search(f"Other{number}", 0)
    search("Once", 0)
    assert shapes[-1] == shapes[0]


def test_a_constant_part_is_still_refused_for_a_server_that_is_too_old_for_it():
    message = {"searchOperator": Constant(operator="OPERATOR_AND_CROSS")}

    assert encode("BM25", message, "1.39.0") == encode("BM25", {"searchOperator": {"operator": "OPERATOR_AND_CROSS"}})
    with pytest.raises(ValueError, match="needs Weaviate 1.38.8"):
        encode("BM25", message, "1.38.3")
