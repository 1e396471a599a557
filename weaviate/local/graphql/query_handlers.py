"""Handlers of POST /v1/graphql and /v1/graphql/batch. They import graphql-core only when a query runs."""

from typing import Any

from weaviate.local.exchange import LocalRequest, LocalResponse, Refusal, ServerError
from weaviate.local.json_values import excerpt, mapping, objects
from weaviate.local.server_settings import ServerState
from weaviate.types import is_object


def query(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Answer POST /v1/graphql."""
    return LocalResponse(200, _result(server, mapping(request.body)))


def query_batch(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Answer POST /v1/graphql/batch. A query that fails does not stop the others."""
    bodies = objects(request.body)
    if not bodies:
        raise ServerError(422, {"error": None})
    return LocalResponse(200, [_result_or_error(server, body) for body in bodies])


def _result_or_error(server: ServerState, body: dict[str, Any]) -> dict[str, Any]:
    """Return the result of one query of a batch."""
    try:
        return _result(server, body)
    except Refusal as refusal:
        return {"errors": [{"locations": None, "message": refusal.message, "path": None}]}


def _result(server: ServerState, body: dict[str, Any]) -> dict[str, Any]:
    """Validate a GraphQL request body, and run its query. Return the response with `data`, `errors` or both."""
    variables: Any = body.get("variables")
    if not body.get("query"):
        raise Refusal("the query is empty")
    if not server.store.collections:
        raise Refusal("there is no GraphQL without classes: create a class first")
    if variables is not None and not is_object(variables):
        raise Refusal(f"variables must be an object, {excerpt(variables)} was given")
    from weaviate.local.graphql.execution import Queries

    queries = server.queries = server.queries or Queries(server)
    return queries.run(body["query"], mapping(variables), body.get("operationName") or None)
