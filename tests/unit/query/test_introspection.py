"""Introspection queries on servers without the GraphQL API."""

import json

import pytest
from graphql import build_client_schema, get_introspection_query

from tests.support.messages import reply_with
from tests.support.stand_ins import ScriptedTransport, answer, connection_over
from weaviate._query.api_choice import answer_by_messages
from weaviate.connect.server_apis import ServerApis
from weaviate.gql.execute import QueryText
from weaviate.search.known_names import KnownNames

ARTICLE = {"class": "Article", "properties": [{"name": "title", "dataType": ["text"]}]}
ROW = {"properties": {"nonRefProps": {"fields": {"title": {"textValue": "Tides"}}}}, "metadata": {"id": ""}}
NOT_FOUND = answer(404)


def server_with(classes=(ARTICLE,), aliases=NOT_FOUND):
    """A server that has search messages and no GraphQL."""
    responses = {
        "/v1/schema": answer(200, {"classes": list(classes)}),
        "/v1/meta": answer(200, {"version": "1.39.0", "modules": {}}),
        "/v1/aliases": aliases,
        "/v1/grpc-web/weaviate.v1.Weaviate/Search": reply_with("SearchReply", {"results": [ROW]}),
    }
    return ScriptedTransport([lambda request: responses[request.target]])


def ask(server, text, variables=None, operation_name=None):
    result = connection_over(server).run(
        answer_by_messages(QueryText(text), KnownNames(ServerApis()), variables, operation_name)
    )
    return json.loads(json.dumps(result))


def test_tools_get_a_schema_with_the_classes_and_their_aliases():
    aliases = answer(200, {"aliases": [{"alias": "Paper", "class": "Article"}]})

    result = ask(server_with(aliases=aliases), get_introspection_query())

    schema = build_client_schema(result["data"])
    assert set(schema.type_map["GetObjectsObj"].fields) == {"Article", "Paper"}
    assert "GetObjectsArticleWhereInpObj" in schema.type_map


def test_a_query_for_the_schema_and_for_objects():
    text = "query A($name: String!) {__type(name: $name) {name} Get {Article {title}}} query B {__typename}"

    result = ask(server_with(), text, {"name": "Article"}, "A")

    assert result == {"data": {"Get": {"Article": [{"title": "Tides"}]}, "__type": {"name": "Article"}}}
    assert list(result["data"]) == ["Get", "__type"]


@pytest.mark.parametrize(
    ("text", "classes", "message"),
    [
        ("{__schema {nope}}", [ARTICLE], "nope"),
        ("{__schema {queryType {name}}}", [], "create a class first"),
        ("query($name: String!) {__type(name: $name) {name}}", [ARTICLE], "String!"),
    ],
)
def test_errors_have_the_form_of_graphql(text, classes, message):
    (error,) = ask(server_with(classes), text)["errors"]

    assert message in error["message"]
    assert error["path"] is None
    assert isinstance(error["locations"], list)
