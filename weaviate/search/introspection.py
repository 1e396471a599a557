"""Answer GraphQL introspection queries from the server's class definitions, without using its GraphQL API."""

from collections.abc import Callable, Iterable, Mapping
from typing import Any

from graphql import DocumentNode, GraphQLError, GraphQLSchema, execute_sync, validate  # pyright: ignore[reportUnknownVariableType]
from graphql.language import REMOVE, FieldNode, Visitor, visit

from weaviate.connect.flow import Flow
from weaviate.gql.document import fields_of
from weaviate.gql.validation import read_server_classes
from weaviate.search.graphql_errors import name_errors
from weaviate.search.translation import answer_document
from weaviate.types import JsonObject

_FIELDS = frozenset({"__schema", "__type"})
_FIELDS_PER_PART = 50
"""The number of fields that an answer may have for each type, field and argument of the schema.

The standard introspection query returns about 10.
"""


def is_introspection(document: DocumentNode) -> bool:
    """Return True if a document selects `__schema` or `__type`."""
    return any(field.name.value in _FIELDS for definition in document.definitions for field in fields_of(definition))


def answer_introspection(
    document: DocumentNode, variables: Mapping[str, Any] | None = None, operation_name: str | None = None
) -> Flow[JsonObject]:
    """Answer a document that selects `__schema` or `__type`, and return the GraphQL response.

    The introspection fields are resolved in the client. Any other fields of the document are sent as gRPC messages.
    """
    try:
        classes = yield from read_server_classes()
        schema = classes.build(exact=True)
    except ValueError as error:
        return {"errors": [{"locations": [], "message": str(error), "path": None}]}
    if schema is None:
        return {"errors": name_errors(document, schema)}
    if errors := validate(schema, document):
        return {"errors": _formatted(errors)}
    values = dict(variables or {})
    limit = _FieldLimit(schema)
    try:
        result = execute_sync(schema, document, None, None, values, operation_name, middleware=[limit])
    except _TooManyFields:
        message = f"the introspection query returns more than {limit.size} fields: select each part of the schema once"
        return {"errors": [{"locations": [], "message": message, "path": None}]}
    if result.errors:
        return {"errors": _formatted(result.errors)}
    rest: DocumentNode = visit(document, _WithoutSchema())
    answer = yield from answer_document(rest, variables, operation_name)
    if "data" in answer:
        answer["data"] = dict(sorted({**(result.data or {}), **answer["data"]}.items()))
    return answer


class _TooManyFields(BaseException):
    """Aborts an introspection query whose answer has too many fields.

    This is not an `Exception`, because graphql-core would catch that and continue with the next field.
    """


class _FieldLimit:
    """A graphql-core middleware that limits the number of fields in the answer to an introspection query.

    With aliases and fragments, a short query could otherwise repeat the schema until memory runs out.
    """

    def __init__(self, schema: GraphQLSchema) -> None:
        parts = len(schema.type_map)
        for type_ in schema.type_map.values():
            members: Mapping[str, object] = getattr(type_, "fields", None) or getattr(type_, "values", {})
            parts += sum(1 + len(getattr(member, "args", ())) for member in members.values())
        self.size = self._left = _FIELDS_PER_PART * parts

    def resolve(self, resolver: Callable[..., object], /, *args: Any, **arguments: Any) -> object:
        self._left -= 1
        if self._left < 0:
            raise _TooManyFields
        return resolver(*args, **arguments)


def _formatted(errors: Iterable[GraphQLError]) -> list[JsonObject]:
    return [{"locations": [], "path": None, **error.formatted} for error in errors]


class _WithoutSchema(Visitor):
    """Removes the fields `__schema` and `__type` from a document."""

    def enter_field(self, node: FieldNode, *_: Any) -> Any:
        return REMOVE if node.name.value in _FIELDS else None
