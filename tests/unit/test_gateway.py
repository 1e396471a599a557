"""The GraphQL gateway over a scripted server."""

import json
from dataclasses import dataclass, field

import pytest

from tests.gateway.process import BlockingGateway
from tests.support.definitions import typed
from tests.support.messages import reply_with
from tests.support.stand_ins import URL, UUID, answer
from weaviate.connect.flow import drive
from weaviate.connect.protobuf import decode
from weaviate.connect.transport import Request
from weaviate.exceptions import WeaviateConnectionError, WeaviateTimeoutError
from weaviate.gateway import Limits

GRAPHQL_OFF = answer(422, {"error": [{"message": "graphql api is disabled"}]}, access_control_allow_origin="*")
GRAPHQL_ANSWER = answer(200, {"data": {"Get": {"Article": [{"title": "from GraphQL"}]}}})
ROW = {"properties": {"nonRefProps": {"fields": {"title": {"textValue": "from messages"}}}}, "metadata": {"id": ""}}
ARTICLES = {"data": {"Get": {"Article": [{"title": "from messages"}]}}}
QUERY = {"query": "{Get {Article {title}}}"}


@dataclass
class Server:
    """A server without GraphQL, unless a test replaces its responses. An exception is raised."""

    graphql: object = GRAPHQL_OFF
    messages: object = field(default_factory=lambda: reply_with("SearchReply", {"results": [ROW]}))
    others: object = field(default_factory=lambda: answer(200, {}))
    requests: list[Request] = field(default_factory=list)

    def send(self, request, _deadline):
        self.requests.append(request)
        response = getattr(self, self.apis[-1])
        if isinstance(response, Exception):
            raise response
        return response

    @property
    def apis(self):
        names = {"graphql": "graphql", "grpc-web": "messages"}
        return [names.get(request.target.partition("?")[0].split("/")[2], "others") for request in self.requests]


def ask(gateway, body, path="/v1/graphql", **headers):
    content = body if isinstance(body, bytes) else json.dumps(body).encode()
    names = {name.replace("_", "-"): value for name, value in headers.items()}
    sent = {"host": "localhost:8080", "content-type": "application/json", "content-length": str(len(content)), **names}
    return gateway.respond(Request("POST", path, tuple(sent.items()), content))


def test_other_requests_are_passed_on_as_they_are():
    server = Server(others=answer(404, b"<gone>", content_type="text/html", x_trace="5", connection="close"))
    headers = (("host", "localhost:8080"), ("connection", "keep-alive"), ("x-openai-api-key", "secret"))

    response = BlockingGateway(URL, server).respond(
        Request("PUT", "/v1/objects/Article/1?tenant=a%20b", headers, b"{}")
    )

    (request,) = server.requests
    assert (request.method, request.target, request.content) == ("PUT", "/v1/objects/Article/1?tenant=a%20b", b"{}")
    assert dict(request.headers) == {"x-openai-api-key": "secret"}
    assert (response.status_code, response.content) == (404, b"<gone>")
    assert response.headers == {"content-type": "text/html", "x-trace": "5", "x-weaviate-date": ""}


def test_the_server_answers_queries_while_it_has_graphql():
    server = Server(graphql=GRAPHQL_ANSWER)
    gateway = BlockingGateway(URL, server)

    assert [ask(gateway, QUERY).content, ask(gateway, QUERY).content] == [GRAPHQL_ANSWER.content] * 2
    assert server.apis == ["graphql", "graphql"]


def test_queries_are_translated_when_graphql_is_off():
    server = Server()
    gateway = BlockingGateway(URL, server)

    responses = [ask(gateway, QUERY, authorization="Bearer key", x_cohere_api_key="secret") for _ in range(2)]

    assert [response.json() for response in responses] == [ARTICLES, ARTICLES]
    assert responses[0].headers == {
        "content-type": "application/json",
        "access-control-allow-origin": "*",
        "x-weaviate-date": "",
    }
    assert server.apis == ["graphql", "messages", "messages"]
    sent = dict(server.requests[-1].headers)
    assert (sent["authorization"], sent["x-cohere-api-key"]) == ("Bearer key", "secret")


def test_credentials_of_one_request_are_not_sent_with_the_next():
    server = Server()
    gateway = BlockingGateway(URL, server)

    ask(gateway, QUERY, authorization="Bearer key", x_cohere_api_key="secret")
    ask(gateway, QUERY)

    assert not {"authorization", "x-cohere-api-key"} & dict(server.requests[-1].headers).keys()


def test_variables_and_the_name_of_the_operation():
    server = Server()
    text = "query Titles($limit: Int) {Get {Article(limit: $limit) {title}}} query Other {Get {Author {name}}}"

    response = ask(BlockingGateway(URL, server), {"query": text, "variables": {"limit": 7}, "operationName": "Titles"})

    assert response.json() == ARTICLES
    assert decode("SearchRequest", server.requests[-1].content)["limit"] == 7


def test_a_batch_of_queries():
    response = ask(BlockingGateway(URL, Server()), [QUERY, {"query": "{Get {"}, QUERY], "/v1/graphql/batch")

    first, wrong, last = response.json()
    assert (first, last) == (ARTICLES, ARTICLES)
    assert wrong["errors"][0]["locations"] == [{"line": 1, "column": 7}]


@pytest.mark.parametrize(
    ("path", "body", "status", "message"),
    [
        ("/v1/graphql", b"{", 400, "not JSON"),
        ("/v1/graphql", {"text": "{Get}"}, 422, "query cannot be empty"),
        ("/v1/graphql", {"query": 5}, 422, "query cannot be empty"),
        ("/v1/graphql", [QUERY], 422, "query cannot be empty"),
        ("/v1/graphql", {**QUERY, "variables": 5}, 422, "variables must be a JSON object"),
        ("/v1/graphql/batch", QUERY, 422, "must be a list"),
        ("/v1/graphql/batch", [None], 422, "query cannot be empty"),
    ],
)
def test_invalid_bodies(path, body, status, message):
    response = ask(BlockingGateway(URL, Server()), body, path)

    assert response.status_code == status
    assert message in response.json()["error"][0]["message"]


def test_a_clause_that_needs_graphql_is_named_until_the_server_has_it():
    server = Server()
    gateway = BlockingGateway(URL, server)
    question = {"query": '{Get {Article(ask: {question: "Why?"}) {title}}}'}

    response = ask(gateway, question)
    server.graphql = GRAPHQL_ANSWER

    assert "ask needs the GraphQL API" in response.json()["errors"][0]["message"]
    assert ask(gateway, question).content == GRAPHQL_ANSWER.content


def test_wrong_credentials_get_the_answer_of_the_server():
    server = Server()
    gateway = BlockingGateway(URL, server)
    ask(gateway, QUERY)
    server.messages = answer(500, {"code": "unknown", "message": "extract auth: unauthorized: invalid api key"})
    server.graphql = answer(401, {"code": 401, "message": "invalid api key"})

    response = ask(gateway, QUERY)

    assert (response.status_code, response.content) == (401, server.graphql.content)


@pytest.mark.parametrize(
    ("messages", "status", "text"),
    [
        (answer(404, {"code": 404, "message": "not found"}), 422, "need server 1.38.3 or later"),
        (answer(403, {"code": "permission_denied", "message": "forbidden action"}), 403, "forbidden action"),
        (
            answer(429, {"code": "resource_exhausted", "message": "max buffer size (9) exceeded"}),
            413,
            "lower the limit",
        ),
        (answer(503, {"code": "unavailable", "message": "busy"}), 503, "busy"),
        (WeaviateConnectionError("can't connect to http://weaviate.test"), 502, "Check that Weaviate is running"),
        (WeaviateTimeoutError("no response within 600 s"), 504, "no response within 600 s"),
        (RuntimeError("broken"), 500, "please report it: RuntimeError: broken"),
    ],
)
def test_failures(messages, status, text):
    response = ask(BlockingGateway(URL, Server(messages=messages)), QUERY)

    assert response.status_code == status
    assert text in response.json()["error"][0]["message"]


def test_a_cluster_of_the_cloud_is_told_its_url():
    server = Server()

    ask(BlockingGateway("https://my.weaviate.cloud", server), QUERY)

    assert {dict(request.headers)["x-weaviate-cluster-url"] for request in server.requests} == {
        "https://my.weaviate.cloud"
    }


FORBIDDEN = answer(403, {"error": [{"message": "due to GraphQL introspection, this role must have the permission"}]})


def test_users_who_may_read_only_some_classes_get_answers():
    server = Server(graphql=FORBIDDEN)
    gateway = BlockingGateway(URL, server)

    assert [ask(gateway, QUERY).json() for _ in range(2)] == [ARTICLES, ARTICLES]
    server.graphql = GRAPHQL_ANSWER  # for another user
    assert ask(gateway, QUERY).content == GRAPHQL_ANSWER.content


@pytest.mark.parametrize(
    ("messages", "status"), [(answer(404), 403), (answer(403, {"code": "permission_denied", "message": "no"}), 403)]
)
def test_a_forbidden_query_stays_forbidden(messages, status):
    response = ask(BlockingGateway(URL, Server(graphql=FORBIDDEN, messages=messages)), QUERY)

    assert response.status_code == status


REFUSED = answer(401, {"code": 401, "message": "invalid api key"})


@pytest.mark.parametrize(
    "other",
    [
        {},
        {"authorization": "Bearer other"},
        {"authorization": "Bearer key", "cookie": "user=other"},
        {"authorization": "Bearer key", "path": "/v1/graphql?access_token=other"},
    ],
)
def test_the_server_checks_other_credentials_before_their_query_is_read(other):
    server = Server()
    gateway = BlockingGateway(URL, server)
    ask(gateway, QUERY, authorization="Bearer key")
    server.graphql = REFUSED

    assert ask(gateway, {"query": "{Get {"}, **other).content == REFUSED.content


def test_an_accepted_key_in_the_url_does_not_stand_for_another_one():
    server = Server()
    gateway = BlockingGateway(URL, server)
    assert ask(gateway, QUERY, "/v1/graphql?access_token=key").json() == ARTICLES
    server.graphql = REFUSED

    assert ask(gateway, {"query": "{Get {"}, "/v1/graphql?access_token=other").content == REFUSED.content


def test_credentials_are_checked_again_after_ten_seconds():
    server, now = Server(), [0.0]
    gateway = BlockingGateway(URL, server, clock=lambda: now[0])
    ask(gateway, QUERY)
    server.graphql, now[0] = REFUSED, 10.0

    assert ask(gateway, {"query": "{Get {"}).status_code == 401


@pytest.mark.parametrize(
    ("path", "body"),
    [
        ("/v1/graphql", {"query": "{Get {Article {" + "title " * 50 + "}}}"}),
        ("/v1/graphql", {**QUERY, "variables": {"where": {"operands": [{}] * 50}}}),
        ("/v1/graphql/batch", [QUERY] * 6),
    ],
)
def test_a_query_with_too_many_tokens_is_not_translated(path, body):
    server = Server()

    response = ask(BlockingGateway(URL, server, Limits(max_query_tokens=50)), body, path)

    assert (response.status_code, server.apis) == (413, ["graphql"])
    assert "more than 50 tokens: split it, or raise the gateway's --max-query-tokens" in response.text


def test_a_string_and_a_vector_are_one_token_each():
    text = f'{{Get {{Article(hybrid: {{query: "{"a b " * 100}", vector: {[0.5] * 768}}}) {{title}}}}}}'

    assert ask(BlockingGateway(URL, Server(), Limits(max_query_tokens=50)), {"query": text}).json() == ARTICLES


def test_a_long_string_without_its_end_is_a_syntax_error():
    response = ask(BlockingGateway(URL, Server()), {"query": '{Get {Article(after: "' + '\\"' * 50_000})

    assert "Unterminated string" in response.json()["errors"][0]["message"]


def test_a_limit_must_be_positive():
    with pytest.raises(ValueError, match="max_body_bytes must be at least 1, 0 was given"):
        Limits(max_body_bytes=0)


def admit(gateway, path, length=1_000_000):
    return drive(gateway.admit(Request("POST", path, (("content-length", str(length)),))))


@pytest.mark.parametrize("refusal", [REFUSED, answer(403), answer(302, location="/login"), answer(407)])
def test_a_large_body_is_not_read_for_a_caller_that_a_proxy_refuses(refusal):
    assert admit(BlockingGateway(URL, Server(others=refusal)), "/v1/batch/objects").status_code == refusal.status_code


def test_a_proxy_may_pass_only_queries():
    server = Server(others=answer(403), graphql=answer(405))

    assert admit(BlockingGateway(URL, server), "/v1/graphql").size == Limits().max_query_bytes


def test_an_unknown_caller_cannot_announce_a_small_body_and_send_a_large_one():
    assert admit(BlockingGateway(URL, Server()), "/v1/batch/objects", length=2).size == 64 * 1024


@pytest.mark.parametrize("path", ["v1/meta", "/../other", "/v1/%2e%2E/..%2Fother"])
def test_requests_stay_below_the_url_of_the_server(path):
    server = Server()

    assert (admit(BlockingGateway(f"{URL}/weaviate", server), path).status_code, server.requests) == (400, [])


def test_cookies_in_several_lines_all_arrive():
    server = Server()

    BlockingGateway(URL, server).respond(Request("GET", "/v1/meta", (("cookie", "a=1"), ("cookie", "b=2"))))

    assert dict(server.requests[0].headers) == {"cookie": "a=1; b=2"}


@pytest.mark.parametrize(("method", "expected"), [("GET", True), ("POST", False), ("DELETE", False)])
def test_only_reads_may_take_an_old_connection(method, expected):
    server = Server()

    BlockingGateway(URL, server).respond(Request(method, "/v1/objects"))

    assert server.requests[0].is_free_read is expected


def test_a_web_page_can_read_that_the_server_is_down():
    response = ask(BlockingGateway(URL, Server(messages=WeaviateConnectionError("can't connect"))), QUERY)

    assert (response.status_code, response.headers["access-control-allow-origin"]) == (502, "*")


@pytest.mark.stress
@pytest.mark.each_commit
def test_introspection_cannot_repeat_the_schema_without_end():
    classes = [{"class": "Article", "properties": [{"name": "title", "dataType": ["text"]}]}]
    gateway = BlockingGateway(URL, Server(others=answer(200, {"version": "1.39.0", "classes": classes, "aliases": []})))
    schemas, types = (" ".join(f"a{n}: {each}" for n in range(100)) for each in ("__schema {...s}", "types {name}"))

    response = ask(gateway, {"query": f"{{{schemas}}} fragment s on __Schema {{{types}}}"})

    assert "select each part of the schema once" in response.json()["errors"][0]["message"]


def test_a_huge_number_beside_a_vector_is_an_error_of_the_query():
    text = f"{{Get {{Article(nearVector: {{vector: {[0.5] * 20}}}, limit: [5E+0300]) {{title}}}}}}"

    assert ask(BlockingGateway(URL, Server()), {"query": text}).json()["errors"]


@pytest.mark.parametrize(
    "body",
    [
        {"query": "{Get {Article(nearVector: {vector: [1, 0], depth: 50}, limit: 5) {title}}}"},
        {
            "query": "query ($near: GetObjectsArticleNearVectorInpObj) {Get {Article(nearVector: $near) {title}}}",
            "variables": {"near": {"vector": [1, 0], "depth": 50}},
        },
        {"query": '{Get {Article(nearVector: {vector: [1, 0], depth: 50}, sort: {path: "title"}) {title}}}'},
    ],
    ids=["text", "variable", "sorted"],
)
def test_a_vector_search_is_ranked_to_its_depth(body):
    hit = reply_with("SearchReply", {"results": [ROW | {"metadata": {"id": UUID}}]})
    server = Server(messages=hit, others=answer(200, {"class": "Article", "properties": typed(title="text")}))

    response = ask(BlockingGateway(URL, server), body)

    assert response.json() == ARTICLES
    searches = [request for request in server.requests if request.target.endswith("/Search")]
    assert [decode("SearchRequest", request.content)["limit"] for request in searches] == [50, 1]
