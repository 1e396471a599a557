"""A node refuses the searches beyond its limit. The client retries those that cost no money."""

import asyncio
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest

import weaviate
from tests.support.stand_ins import DisguisedLocalMode, ScriptedTransport, answer, connection_over, disguised
from tests.support.web_servers import QuietHandler, WebServer, running
from weaviate.config import ConnectionConfig, Retry
from weaviate.connect.flow import respond
from weaviate.connect.operations import graphql_post, message_call
from weaviate.connect.repeatable import may_call_vectorizer
from weaviate.connect.retry import is_overload
from weaviate.exceptions import UnexpectedStatusCodeException, WeaviateGraphQLError

SHED = answer(429, {"code": "resource_exhausted", "message": "query admission: node overloaded, request shed (429)"})
BY_OLDER_LIMITER = answer(500, {"code": "unknown", "message": "429 Too many requests"})
BY_GRAPHQL = answer(200, b'{"data":{"Get":{"Tide":null}},"errors":[{"message":"429 Too many requests"}]}')
ROWS = {"data": {"Get": {"Tide": []}}}
SEATS, SEARCHES = 10, 40


class Handler(QuietHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_GET(self):
        self.answer_json(200, {"version": "1.37.17"})

    def do_POST(self):
        self.read_body()
        if not self.server.seats.acquire(blocking=False):
            with self.server.lock:
                self.server.refusals += 1
                if self.server.refusals >= 4 * (SEARCHES - SEATS):
                    self.server.has_loaded.set()
            self.answer(200, BY_GRAPHQL.content)
            return
        self.server.has_loaded.wait(10)
        self.server.seats.release()
        self.answer_json(200, ROWS)


@pytest.fixture
def node(monkeypatch):
    """A node that answers no search before it has refused the others about four times each."""
    monkeypatch.setattr("weaviate.connect.retry.backoff", lambda *_: 0.05)
    with running(WebServer(Handler)) as server:
        server.seats, server.refusals = threading.Semaphore(SEATS), 0
        server.lock, server.has_loaded = threading.Lock(), threading.Event()
        yield server


def search(client):
    return client.query.get("Tide", ["title"]).with_near_vector({"vector": [1, 0]}).with_limit(1).do()


def search_by_text(client):
    return client.query.get("Tide", ["title"]).with_near_text({"concepts": ["sea"]}).with_limit(1).do()


@pytest.mark.stress
@pytest.mark.each_commit
def test_gathered_searches_succeed_although_the_first_ones_outlast_the_usual_retries(node):
    async def main():
        async with weaviate.AsyncClient(node.url, weaviate.AuthApiKey("key")) as client:
            return await asyncio.gather(*(search(client) for _ in range(SEARCHES)))

    assert asyncio.run(main()) == [ROWS] * SEARCHES


@pytest.mark.stress
@pytest.mark.each_commit
def test_searches_of_threads_succeed_although_the_first_ones_outlast_the_usual_retries(node):
    with weaviate.Client(node.url, weaviate.AuthApiKey("key")) as client, ThreadPoolExecutor(SEARCHES) as threads:
        assert list(threads.map(search, [client] * SEARCHES)) == [ROWS] * SEARCHES


def test_the_advised_size_of_the_pool_avoids_refusals(node):
    config = weaviate.Config(connection_config=ConnectionConfig(session_pool_maxsize=SEATS))

    async def main():
        async with weaviate.AsyncClient(node.url, weaviate.AuthApiKey("key"), additional_config=config) as client:
            searches = asyncio.gather(*(search_by_text(client) for _ in range(SEARCHES)))
            asyncio.get_running_loop().call_later(0.2, node.has_loaded.set)
            return await searches

    assert asyncio.run(main()) == [ROWS] * SEARCHES
    assert node.refusals == 0


def test_a_lone_search_stops_after_the_usual_retries(node):
    async def main():
        async with weaviate.AsyncClient(node.url, weaviate.AuthApiKey("key")) as client:
            return await search(client)

    node.seats = threading.Semaphore(0)
    with weaviate.Client(node.url, weaviate.AuthApiKey("key")) as client:
        assert search(client) == asyncio.run(main()) == BY_GRAPHQL.json()
    assert node.refusals == 6


@pytest.mark.parametrize(
    "response",
    [
        answer(429, b"Too Many Requests"),
        answer(429, {"errorCode": "USAGE_LIMIT_EXCEEDED"}),
        answer(500, {"code": "unknown", "message": "OpenAI API failed with status: 429 Too Many Requests"}),
        answer(500, {"code": "unknown", "message": "vectorize params: status 429: 429 Too many requests"}),
        answer(200, b'{"data":{"Get":{"Tide":[{"title":"429 Too many requests"}]}}}'),
        answer(200, {"data": {"Get": {"Log": [{"message": "429 Too many requests"}]}}, "errors": [{"message": "no"}]}),
        answer(200, {"data": None, "errors": [{"message": "429 Too many requests"}, {"message": "a model failed"}]}),
    ],
)
def test_other_rate_limits_are_no_overload(response):
    assert not is_overload(response)


def requests_of_two_calls(clauses, retry, response=SHED):
    transport = ScriptedTransport([response])
    connection = connection_over(transport, retry=retry)
    for _ in range(2):
        connection.run(respond(message_call("Search", {"collection": "Tide", **clauses})))
    return len(transport.requests)


VECTOR = [{"vectorBytes": bytes(4)}]


@pytest.mark.parametrize(
    ("clauses", "requests"),
    [
        ({"bm25Search": {"query": "nearText"}}, 6),
        ({"nearVector": {"vectors": VECTOR}}, 6),
        ({"hybridSearch": {"query": "sea", "vectors": VECTOR}}, 6),
        ({"bm25Search": {"query": "sea"}, "rerank": {"property": "title"}}, 6),
        ({"nearText": {"query": ["sea"]}}, 3),
        ({"nearImage": {"image": "AAAA"}}, 3),
        ({"hybridSearch": {"query": "sea"}}, 3),
        ({"hybridSearch": {"query": "sea", "vectors": VECTOR, "nearText": {"query": ["sea"]}}}, 3),
    ],
)
def test_only_a_search_that_pays_for_an_embedding_needs_the_budget(clauses, requests):
    assert requests_of_two_calls(clauses, Retry(budget=1)) == requests


@pytest.mark.parametrize(
    ("arguments", "pays"),
    [
        ('nearText: {concepts: ["sea"]}', True),
        ('hybrid: {query: "sea"}', True),
        ('nearImage : {image: "AAAA"}', True),
        ("nearVector: {vector: [1, 0]}", False),
        ('bm25: {query: "hybrid nearText"}', False),
    ],
)
def test_searches_in_graphql_that_pay_for_an_embedding(arguments, pays):
    query = graphql_post.build(body={"query": f"{{Get {{Tide({arguments}) {{title}}}}}}"})

    assert may_call_vectorizer(query) is pays


def test_properties_with_the_names_of_searches_pay_for_no_embedding():
    query = graphql_post.build(body={"query": '{Get {Car(bm25: {query: "van"}) {hybrid nearCity ask}}}'})

    assert not may_call_vectorizer(query)


@pytest.mark.parametrize(
    ("retry", "refusals", "requests"),
    [
        (Retry(), 5, 6),
        (Retry(), 99, 7),
        (Retry(attempts=1), 5, 2),
        (Retry(attempts=3), 5, 6),
        (Retry(budget=100), 5, 6),
    ],
)
def test_a_search_waits_until_its_deadline_while_others_succeed(retry, refusals, requests):
    def refuse(_):
        connection.retry_policy.refund()
        return SHED

    transport = ScriptedTransport([*[refuse] * refusals, answer(200)])
    connection = connection_over(transport, retry=retry, total=30)

    connection.run(respond(message_call("Search", {"collection": "Tide"})))

    assert len(transport.requests) == requests


def test_the_rate_limit_of_a_proxy_needs_the_budget():
    assert requests_of_two_calls({}, Retry(budget=1), answer(429, {"code": "resource_exhausted"})) == 3


@pytest.mark.parametrize("retry", [None, Retry(attempts=0), Retry(budget=0)])
def test_retries_that_are_off_stay_off(retry):
    assert requests_of_two_calls({}, retry) == 2


class BusyNode(DisguisedLocalMode):
    """Refuses the next `refusals` searches."""

    refusals = 0
    refused_message = SHED

    def script(self, request, send):
        if self.refusals and request.target.endswith(("/Search", "/graphql")):
            self.refusals -= 1
            return self.refused_message if request.target.endswith("/Search") else BY_GRAPHQL
        return disguised(send(request))

    def filled_client(self, **settings):
        client = self.client(retry=Retry(base=0.001, cap=0.001), **settings)
        client.data_object.create({"title": "sea"}, "Tide", vector=[1, 0])
        return client


def test_a_dict_query_that_stays_refused_returns_the_errors_of_graphql():
    node = BusyNode()
    client = node.filled_client()
    node.refusals = 100

    assert search(client) == BY_GRAPHQL.json()


def test_the_error_of_a_refused_message_says_what_to_do():
    node = BusyNode()
    client = node.filled_client(query_api="search")
    node.refusals = 100

    with pytest.raises(UnexpectedStatusCodeException, match="The server runs too many searches"):
        search(client)


@pytest.mark.parametrize("refused_message", [SHED, BY_OLDER_LIMITER])
@pytest.mark.parametrize("query_api", ["auto", "graphql", "search"])
def test_the_error_of_a_search_that_may_pay_names_the_size_of_the_pool(query_api, refused_message):
    node = BusyNode()
    client = node.filled_client(query_api=query_api, raise_graphql_errors=True)
    node.refusals, node.refused_message = 100, refused_message

    with pytest.raises((UnexpectedStatusCodeException, WeaviateGraphQLError)) as caught:
        search_by_text(client)

    assert str(caught.value).count("session_pool_maxsize") == 1


@pytest.mark.parametrize("query_api", ["auto", "graphql", "search"])
def test_dict_queries_that_return_errors_log_the_advice_once(query_api, caplog):
    node = BusyNode()
    client = node.filled_client(query_api=query_api)
    node.refusals, node.refused_message = 100, BY_OLDER_LIMITER

    answers = [search_by_text(each) for each in (client, client, client.with_options(timeout=30))]

    assert [each["errors"][0]["message"] for each in answers] == ["429 Too many requests"] * 3
    assert caplog.text.count("session_pool_maxsize") == 1


def test_a_search_that_succeeds_after_a_refusal_logs_no_advice(caplog):
    node = BusyNode()
    client = node.filled_client()
    node.refusals = 2

    assert search(client) == {"data": {"Get": {"Tide": [{"title": "sea"}]}}}
    assert caplog.messages == []


def test_the_rate_limit_of_a_provider_gets_no_advice_on_the_pool(caplog):
    node = BusyNode()
    client = node.filled_client(query_api="search", raise_graphql_errors=True)
    node.refusals = 100
    node.refused_message = answer(500, {"code": "unknown", "message": "vectorize params: 429 Too many requests"})

    with pytest.raises(WeaviateGraphQLError, match="vectorize params") as caught:
        search_by_text(client)

    assert "session_pool_maxsize" not in f"{caught.value} {caplog.text}"


@pytest.mark.parametrize("query_api", ["auto", "graphql", "search"])
def test_a_job_outlasts_the_retries_of_a_call(query_api):
    node = BusyNode()
    client = node.filled_client(query_api=query_api)
    node.refusals = 20

    found = client.data_object.iterate("Tide", where={"path": ["title"], "operator": "Equal", "valueText": "sea"})

    assert (len(list(found)), node.refusals) == (1, 0)
