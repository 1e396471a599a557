"""`Config(query_api=...)`: which API gets a query, and what happens when a server has one of them only."""

import json
import re
from contextlib import nullcontext
from dataclasses import dataclass, field

import httpx
import pytest

from tests.support.messages import reply_with
from tests.support.stand_ins import Clock, answer, connection_over
from tests.unit.connect.login_world import WEAVIATE, World
from weaviate._query.query_api import QueryApi
from weaviate.auth import AuthClientPassword
from weaviate.config import Config, Retry
from weaviate.connect.transport import Response, request_error
from weaviate.exceptions import (
    GraphQLRequiredError,
    UnauthorizedException,
    UnexpectedStatusCodeException,
    WeaviateTimeoutError,
)
from weaviate.gql.execute import QuerySettings
from weaviate.gql.query import Query

GRAPHQL_OFF = answer(422, {"error": [{"message": "graphql api is disabled"}]})
MESSAGES_OFF = answer(404, {"code": 404, "message": "path /v1/grpc-web/... was not found"})
GRAPHQL_ANSWER = {"data": {"Get": {"Article": [{"title": "from GraphQL"}]}}}
TITLE = {"nonRefProps": {"fields": {"title": {"textValue": "from messages"}}}}
ROW = {"properties": TITLE, "metadata": {"id": "", "vectorBytes": bytes(4)}}
MESSAGES_ANSWER = {"data": {"Get": {"Article": [{"title": "from messages"}]}}}


@dataclass
class Server:
    """A server with both APIs, unless a test replaces their responses."""

    graphql: Response = field(default_factory=lambda: answer(200, GRAPHQL_ANSWER))
    messages: Response = field(default_factory=lambda: reply_with("SearchReply", {"results": [ROW]}))
    asked: list[str] = field(default_factory=list)

    def send(self, request, _deadline):
        if request.method == "GET":
            return answer(403)  # the user may not read the classes
        api = "graphql" if request.target == "/v1/graphql" else "messages"
        self.asked.append(api)
        response = getattr(self, api)
        return response(request) if callable(response) else response


def query_of(server, choice="auto", version="1.39.0"):
    connection = connection_over(server, retry=Retry())
    connection.server_version = version
    connection.apis.choice = choice
    return Query(connection, settings=QuerySettings(send=QueryApi(connection).execute))


def titles(query):
    return query.get("Article", ["title"]).with_near_vector({"vector": [1.0]}).with_limit(10).do()


@pytest.mark.parametrize(
    "ask",
    [
        titles,
        lambda query: query.get("Article", ["title"]).do(),
        lambda query: query.get("Article", ["title"]).with_additional("vector").do(),
        lambda query: query.get("Article", ["title"]).with_hybrid("sea", vector=[1.0]).do(),
        lambda query: query.raw("{Get{Article{title}}}"),
        lambda query: query.raw('{Get{Article(nearText:{concepts:"sea" distance:0.1}){title}}}'),
    ],
)
def test_a_query_that_takes_one_message_is_sent_as_one(ask):
    server = Server()

    ask(query_of(server))

    assert server.asked == ["messages"]


@pytest.mark.parametrize(
    "ask",
    [
        lambda query: query.raw('{Explore(nearText:{concepts:"sea"}){beacon}}'),
        lambda query: query.raw("{__typename"),
        lambda query: query.get("Article", ["by { ... on Author { name } ... on Publisher { city } }"]).do(),
        lambda query: query.get("Article", ["title"]).with_generate(single_prompt="Translate {title}").do(),
        lambda query: query.multi_get([query.get("Article", ["title"]), query.get("Author", ["name"])]).do(),
        lambda query: query.get("Article", ["title"]).with_ask({"question": "Why?"}).do(),
    ],
)
def test_other_queries_go_to_graphql_while_it_is_there(ask):
    server = Server()

    assert ask(query_of(server)) == GRAPHQL_ANSWER
    assert server.asked == ["graphql"]


@pytest.mark.parametrize(
    "add",
    [
        lambda query: query.with_boost({"conditions": [{"propertyValue": {"property": "likes"}}], "depth": 100}),
        lambda query: query.with_hybrid("sea", vector=[[1.0, 0.0], [0.0, 1.0]]),
        lambda query: query.with_near_vector({"vector": [1.0, 0.0]}).with_mmr(3),
    ],
)
def test_a_clause_that_only_messages_have_goes_there(add):
    server = Server()
    fields = ["title", "by { ... on Author { name } ... on Publisher { city } }"]

    add(query_of(server).get("Article", fields)).do()

    assert set(server.asked) == {"messages"}


@pytest.mark.parametrize(("maximum", "within", "asked"), [(10_000, 150, 2), (200, 150, 3), (50_000, 15_000, 4)])
def test_graphql_is_asked_for_the_rest_of_the_objects_within_a_distance(maximum, within, asked):
    def search(request):
        text = json.loads(request.content)["query"]
        limit = int(re.search(r"limit:(\d+)", text)[1]) if "limit" in text else 100
        if limit + 50 > maximum:
            reason = f"query maximum results exceeded: ... for QUERY_MAXIMUM_RESULTS '{maximum}'."
            return answer(200, {"data": {"Get": {"near": None}}, "errors": [{"message": reason}]})
        return answer(200, {"data": {"Get": {"near": [{"n": number} for number in range(min(limit, within))]}}})

    server = Server(graphql=search)
    near = {"vector": [1.0], "distance": 0.1}
    query = query_of(server, version="1.30.0").get("Article", ["n"]).with_near_vector(near).with_offset(50)

    with pytest.warns(UserWarning, match="200 at most") if maximum == 200 else nullcontext():
        rows = query.with_alias("near").do()["data"]["Get"]["near"]

    assert (len(rows), len(server.asked)) == (within, asked)


def test_servers_without_messages_get_graphql():
    server = Server()

    assert titles(query_of(server, version="1.38.2")) == GRAPHQL_ANSWER
    assert server.asked == ["graphql"]


@pytest.mark.parametrize("response", [MESSAGES_OFF, answer(200, GRAPHQL_ANSWER), answer(200, b"<html>"), answer(500)])
def test_a_server_that_does_not_answer_messages_is_asked_once(response):
    server = Server(messages=response)
    query = query_of(server)

    assert [titles(query), titles(query)] == [GRAPHQL_ANSWER, GRAPHQL_ANSWER]
    assert server.asked == ["messages", "graphql", "graphql"]


@pytest.mark.parametrize(
    "refusal",
    [
        GRAPHQL_OFF,
        answer(410, {"error": [{"message": "graphql api is not supported in the current cluster configuration"}]}),
        answer(
            403, {"error": [{"message": "due to GraphQL introspection, this role must have the permission to ..."}]}
        ),
    ],
)
def test_messages_answer_when_graphql_refuses(refusal):
    server = Server()
    query = query_of(server)
    two = query.multi_get([query.get("Article", ["title"]), query.get("Author", ["title"])])
    assert two.do() == GRAPHQL_ANSWER

    server.graphql = refusal

    for _ in range(2):
        assert two.do()["data"]["Get"]["Author"] == [{"title": "from messages"}]
    assert server.asked == ["graphql", "graphql", *["messages"] * 4]


def test_a_refusal_stays_an_error_where_there_are_no_messages():
    forbidden = answer(403, {"error": [{"message": "due to GraphQL introspection, this role must have ..."}]})

    with pytest.raises(UnexpectedStatusCodeException, match="403"):
        titles(query_of(Server(graphql=forbidden), version="1.30.0"))


def test_queries_go_on_when_messages_are_switched_off():
    server = Server(graphql=GRAPHQL_OFF)
    query = query_of(server)
    query.raw("{Get{Article{title}}}")

    server.graphql, server.messages = answer(200, GRAPHQL_ANSWER), MESSAGES_OFF

    assert titles(query) == GRAPHQL_ANSWER


def test_a_syntax_error_is_an_error_of_the_answer():
    result = query_of(Server(graphql=GRAPHQL_OFF)).raw("{Get{")

    assert [list(error) for error in result["errors"]] == [["path", "message", "locations"]]
    assert "Syntax Error" in result["errors"][0]["message"]


def test_a_clause_that_needs_graphql_is_named():
    query = query_of(Server(graphql=GRAPHQL_OFF))

    with pytest.raises(GraphQLRequiredError, match="ask needs the GraphQL API"):
        query.get("Article", ["title"]).with_ask({"question": "Why?"}).do()


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ("words { avg }", "an aggregate has no 'avg': use one of count, maximum, mean"),
        ("words { mean topOccurrences { value } }", "no data type has all of these aggregates of 'words'"),
    ],
)
def test_aggregates_that_do_not_exist(fields, message):
    query = query_of(Server(), "search")

    answered = query.aggregate("Article").with_fields(fields).do()

    assert answered["errors"][0]["message"].startswith(message)


def test_a_server_without_any_query_api_says_so():
    query = query_of(Server(graphql=GRAPHQL_OFF, messages=MESSAGES_OFF))

    with pytest.raises(UnexpectedStatusCodeException, match=r"GraphQL API is off.*1\.38\.3.*grpc_web_enabled"):
        titles(query)


@pytest.mark.parametrize(("choice", "expected"), [("graphql", GRAPHQL_ANSWER), ("search", MESSAGES_ANSWER)])
def test_a_choice_is_final(choice, expected):
    server = Server()

    assert titles(query_of(server, choice)) == expected
    assert query_of(server, choice).raw("{Get{Article{title}}}") == expected
    assert len(set(server.asked)) == 1


def test_graphql_alone_on_a_server_without_it_is_an_error():
    with pytest.raises(UnexpectedStatusCodeException, match='GraphQL API is off, and query_api="graphql"'):
        titles(query_of(Server(graphql=GRAPHQL_OFF), "graphql"))


def test_a_refused_message_is_an_error_of_the_answer_and_not_repeated():
    server = Server(messages=answer(500, {"code": "unknown", "message": "tenant not found: 'x'"}))

    result = titles(query_of(server))

    assert result["data"] == {"Get": {"Article": None}}
    assert result["errors"][0]["message"] == "tenant not found: 'x'"
    assert server.asked == ["messages"]


@pytest.mark.parametrize("reason", ["unauthorized: invalid api key", "no authentication scheme is configured"])
def test_wrong_credentials_are_an_error_of_the_client(reason):
    refused = answer(500, {"code": "unknown", "message": f"extract auth: {reason}"})

    with pytest.raises(UnauthorizedException):
        titles(query_of(Server(messages=refused)))


def test_a_token_that_messages_refuse_is_renewed_once():
    def search(request):
        if request.headers["authorization"] == "Bearer access-1":
            return httpx.Response(500, json={"code": "unknown", "message": "extract auth: unauthorized: expired"})
        reply = reply_with("SearchReply", {"results": [ROW]})
        return httpx.Response(200, headers=reply.headers, content=reply.content)

    world = World({f"POST {WEAVIATE}/v1/grpc-web/weaviate.v1.Weaviate/Search": search})
    client = world.client(AuthClientPassword("ann", ""), additional_config=Config(query_api="search"))

    assert titles(client.query) == MESSAGES_ANSWER
    assert world.issued == 2


def test_an_answer_that_is_too_large_for_messages_comes_from_graphql():
    too_large = answer(429, {"code": "resource_exhausted", "message": "max buffer size (1000) exceeded"})
    server = Server(messages=too_large)
    query = query_of(server)

    assert titles(query) == GRAPHQL_ANSWER
    server.graphql = GRAPHQL_OFF
    with pytest.raises(UnexpectedStatusCodeException, match="lower the limit"):
        titles(query)
    assert server.asked == [*["messages"] * 2, "graphql"] * 2 + ["messages"] * 2


class Frozen(Server):
    """A server whose `silent` APIs let each request wait as long as it may."""

    silent = ()

    def send(self, request, deadline):
        response = super().send(request, deadline)
        if request.method == "GET" or self.asked[-1] not in self.silent:
            return response
        deadline.clock.sleep(min(deadline.read, deadline.remaining()))
        raise request_error(request, "the server", deadline, TimeoutError(), timeout=True, sent=True)


def frozen_query(server, clock, **timeouts):
    connection = connection_over(server, clock=clock, retry=Retry(), **timeouts)
    connection.server_version = "1.39.0"
    return Query(connection, settings=QuerySettings(send=QueryApi(connection).execute))


@pytest.mark.parametrize(("timeouts", "seconds"), [({"timeout": 60, "total": 3}, 3), ({"timeout": 3}, 9)])
def test_a_query_ends_with_its_total_timeout_whatever_it_tries(timeouts, seconds):
    server, clock = Frozen(), Clock()
    query = frozen_query(server, clock, **timeouts)
    titles(query)
    server.silent = ("messages", "graphql")

    for _ in range(4):
        started = clock.now
        with pytest.raises(WeaviateTimeoutError, match=f"no response within the total timeout of {seconds} s"):
            titles(query)
        assert clock.now - started == pytest.approx(seconds)


def test_a_message_that_a_proxy_swallows_leaves_time_for_graphql():
    server, clock = Frozen(), Clock()
    server.silent = ("messages",)

    assert titles(frozen_query(server, clock, timeout=3)) == GRAPHQL_ANSWER
    assert server.asked == ["messages", "graphql"]


def test_if_it_leaves_none_the_next_query_begins_with_graphql():
    server = Frozen()
    server.silent = ("messages",)
    query = frozen_query(server, Clock(), timeout=60, total=3)

    with pytest.raises(WeaviateTimeoutError):
        titles(query)

    assert titles(query) == GRAPHQL_ANSWER
    assert server.asked == ["messages", "graphql"]
