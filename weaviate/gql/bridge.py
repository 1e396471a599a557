"""`client.graphql`: sessions of the gql package over the client's connection. Needs the extra `gql`."""

from __future__ import annotations

from contextlib import asynccontextmanager
from typing import TYPE_CHECKING, Any, cast

from graphql import ExecutionResult, GraphQLError
from graphql.language import (
    REMOVE,
    DocumentNode,
    ListTypeNode,
    NonNullTypeNode,
    OperationDefinitionNode,
    VariableDefinitionNode,
    VariableNode,
    Visitor,
    visit,
)

from weaviate._core.imports import optional_package
from weaviate.connect.flow import OneDeadline
from weaviate.gql.argument_checker import json_value
from weaviate.gql.execute import QueryDocument, send_query
from weaviate.gql.validation import read_server_classes

if TYPE_CHECKING:
    from collections.abc import AsyncGenerator, Mapping
    from contextlib import AbstractContextManager

    from gql import GraphQLRequest
    from gql.client import AsyncClientSession, SyncClientSession
    from gql.transport import AsyncTransport, Transport
    from graphql import ValueNode

    from weaviate.connect.connection import AsyncConnection, Connection
    from weaviate.connect.flow import Flow
    from weaviate.gql.execute import QuerySettings


class GraphQLBridge:
    """Opens sessions of the gql package, with the client's authentication and retries."""

    def __init__(self, connection: Connection, settings: QuerySettings) -> None:
        self._connection = connection
        self._settings = settings

    def session(self, *, with_schema: bool = False) -> AbstractContextManager[SyncClientSession]:
        """Open a gql session, for a `with` statement.

        `with_schema` validates documents against the server's schema before they are sent, and enables gql's DSL:
        `DSLSchema(session.client.schema)`.
        """
        client = optional_package("gql", "client.graphql").Client
        schema = self._connection.run(read_server_classes()).schema if with_schema else None
        transport = _transport(self._connection, self._settings)
        session: AbstractContextManager[SyncClientSession] = client(
            transport=transport, schema=schema, execute_timeout=None
        )
        return session


class AsyncGraphQLBridge:
    """`GraphQLBridge` for asyncio."""

    def __init__(self, connection: AsyncConnection, settings: QuerySettings) -> None:
        self._connection = connection
        self._settings = settings

    @asynccontextmanager
    async def session(self, *, with_schema: bool = False) -> AsyncGenerator[AsyncClientSession]:
        """Open a gql session, for an `async with` statement. `await session.execute(query)` sends a query.

        `with_schema` validates documents against the server's schema before they are sent, and enables gql's DSL:
        `DSLSchema(session.client.schema)`.
        """
        client = optional_package("gql", "client.graphql").Client
        schema = (await self._connection.run(read_server_classes())).schema if with_schema else None
        transport = _async_transport(self._connection, self._settings)
        async with client(transport=transport, schema=schema, execute_timeout=None) as session:
            yield session


def _transport(connection: Connection, settings: QuerySettings) -> Transport:
    from gql import transport

    class ConnectionTransport(transport.Transport):
        def execute(self, request: GraphQLRequest, *_args: Any, **_kwargs: Any) -> ExecutionResult:
            return connection.run(_execute(request, settings))

    return ConnectionTransport()


def _async_transport(connection: AsyncConnection, settings: QuerySettings) -> AsyncTransport:
    from gql import transport

    class ConnectionTransport(transport.AsyncTransport):
        async def connect(self) -> None:
            pass

        async def close(self) -> None:
            pass

        async def execute(self, request: GraphQLRequest, *_args: Any, **_kwargs: Any) -> ExecutionResult:
            return await connection.run(_execute(request, settings))

        def subscribe(self, request: GraphQLRequest) -> AsyncGenerator[ExecutionResult]:
            raise NotImplementedError("Weaviate has no subscriptions")

    return ConnectionTransport()


def _execute(request: GraphQLRequest, settings: QuerySettings) -> Flow[ExecutionResult]:
    query = QueryDocument(inline_variables(request.document, request.variable_values or {}))
    yield OneDeadline()
    answer = yield from send_query(query, settings, request.operation_name)
    errors: list[dict[str, Any]] = answer.get("errors") or []
    return ExecutionResult(
        data=answer.get("data"),
        errors=[GraphQLError(str(error.get("message")), path=error.get("path")) for error in errors] or None,
    )


_INLINED = frozenset({"Boolean", "Float", "ID", "Int", "String"})


def inline_variables(document: DocumentNode, values: Mapping[str, Any]) -> DocumentNode:
    """Replace variables by their values, because servers ignore or alter most variables.

    Variables of enum types stay: write their values into the document. Raises `QueryValueError` or `QueryTypeError` for
    values that GraphQL cannot express.
    """
    # For example, `valueInt` reads a list only as a literal, not from a variable:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/adapters/handlers/graphql/local/common_filters/filters_types.go#L64-L82
    nodes: dict[str, ValueNode] = {}
    for definition in document.definitions:
        if isinstance(definition, OperationDefinitionNode):
            for variable in definition.variable_definitions or ():
                nodes |= _inlined(variable, values)
    return cast("DocumentNode", visit(document, _Inliner(nodes))) if nodes else document


def _inlined(definition: VariableDefinitionNode, values: Mapping[str, Any]) -> dict[str, ValueNode]:
    name = definition.variable.name.value
    if _type_name(definition.type) not in _INLINED:
        return {}
    if name in values and values[name] is not None:
        return {name: json_value(values[name], f"${name}")}
    return {} if definition.default_value is None else {name: cast("ValueNode", definition.default_value)}


def _type_name(node: Any) -> str:
    while isinstance(node, (ListTypeNode, NonNullTypeNode)):
        node = node.type
    name: str = node.name.value
    return name


class _Inliner(Visitor):
    def __init__(self, nodes: Mapping[str, ValueNode]) -> None:
        super().__init__()
        self._nodes = nodes

    def enter_variable_definition(self, node: VariableDefinitionNode, *_: Any) -> Any:
        return REMOVE if node.variable.name.value in self._nodes else False

    def enter_variable(self, node: VariableNode, *_: Any) -> Any:
        return self._nodes.get(node.name.value)
