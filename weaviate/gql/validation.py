"""Check whole queries against the server's classes: `Config(validation="schema")`.

The GraphQL schema is built from the server's class definitions, without introspection.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from graphql import GraphQLError, GraphQLSchema, validate
from graphql.language import (
    ArgumentNode,
    DocumentNode,
    EnumValueNode,
    FieldNode,
    ListValueNode,
    Node,
    ObjectFieldNode,
    ObjectValueNode,
    OperationDefinitionNode,
    StringValueNode,
)
from graphql.validation import (
    FieldsOnCorrectTypeRule,
    FragmentsOnCompositeTypesRule,
    KnownArgumentNamesRule,
    KnownTypeNamesRule,
    PossibleFragmentSpreadsRule,
    ProvidedRequiredArgumentsRule,
    ScalarLeafsRule,
    ValuesOfCorrectTypeRule,
)

from weaviate._core.definitions import has_tenants
from weaviate.connect import operations
from weaviate.connect.message_tables import INSTALLED, MessageTables
from weaviate.connect.operations import decode_object
from weaviate.connect.startup import META
from weaviate.connect.transport import Request
from weaviate.gql.document import VectorValueNode
from weaviate.gql.ranking import MESSAGE_ARGUMENTS

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping

    from graphql.language import ValueNode

    from weaviate.connect.flow import Flow
    from weaviate.connect.server_apis import ServerApis

_RULES = (
    FieldsOnCorrectTypeRule,
    FragmentsOnCompositeTypesRule,
    KnownArgumentNamesRule,
    KnownTypeNamesRule,
    PossibleFragmentSpreadsRule,
    ProvidedRequiredArgumentsRule,
    ScalarLeafsRule,
    ValuesOfCorrectTypeRule,
)
_UNKNOWN_NAME = re.compile(
    r"(?:Unknown argument|Value|.* unknown field) '(\w+)'|Field '(\w+)' is not defined"
    r"|Cannot query field '(\w+)' on type '(?:\w+Additional\w*|\w+Fields|Aggregate\w+Obj)'"
)
"""Errors of graphql-core for unknown names, except those of properties."""

_CACHE_SIZE = 1024


@dataclass(frozen=True, slots=True)
class _Description:
    """All that a server's GraphQL schema is made from."""

    definitions: dict[str, Any]
    meta: dict[str, Any]
    aliases: dict[str, str]

    def schema(self, *, exact: bool = False) -> GraphQLSchema | None:
        from weaviate.gql.server_schema import ServerFeatures, build_server_schema

        if not self.definitions.get("classes"):
            return None
        features = ServerFeatures.from_meta(self.meta)
        return build_server_schema(self.definitions, features, exact=exact, aliases=self.aliases)


@dataclass(frozen=True, slots=True)
class _Known:
    """A schema, and the shapes of the queries that fit it."""

    stamp: tuple[int, float]
    description: _Description
    schema: GraphQLSchema | None
    valid: set[tuple[Any, ...]]
    tables: MessageTables

    def errors(self, document: DocumentNode) -> list[str]:
        shape = document_shape(document)
        errors = (
            []
            if shape in self.valid
            else schema_errors(document, self.description.definitions, self.schema, self.tables)
        )
        if not errors and len(self.valid) < _CACHE_SIZE:
            self.valid.add(shape)
        return errors


class SchemaCheck:
    """Checks the queries of one client. Queries that differ only in their values are checked once.

    The schema is fetched again if a query does not fit, after the client changed it, and when it has expired.
    """

    def __init__(self, apis: ServerApis) -> None:
        self._apis = apis
        self._known: _Known | None = None

    def errors(self, document: DocumentNode, *, fresh: bool = False) -> Flow[list[str]]:
        """Return what does not fit the server's schema. `fresh` fetches it in any case."""
        known = self._known
        if known is not None and not fresh and self._apis.is_current(known.stamp) and not known.errors(document):
            return []
        stamp = self._apis.stamp()
        description = yield from _fetch_description()
        schema = known.schema if known is not None and known.description == description else description.schema()
        self._known = known = _Known(stamp, description, schema, set(), self._apis.message_tables)
        return known.errors(document)

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), (self._apis,)


def fetch_server_schema(*, exact: bool = False) -> Flow[tuple[dict[str, Any], GraphQLSchema | None]]:
    """Return the server's class definitions and their GraphQL schema, which is None if there are no classes.

    `exact` is that of `build_server_schema`, whose errors are raised.
    """
    description = yield from _fetch_description()
    return description.definitions, description.schema(exact=exact)


def _fetch_description() -> Flow[_Description]:
    from weaviate.gql.server_schema import ServerFeatures

    definitions = decode_object((yield operations.schema_dump.build()), "Get schema")
    meta = decode_object((yield META), "Get meta")
    aliases: dict[str, str] = {}
    if definitions.get("classes") and ServerFeatures.from_meta(meta).since(1, 32):
        response = yield Request("GET", "/v1/aliases", template="/aliases", repeatable=True)
        found = None if response.status_code in {403, 404} else decode_object(response, "Get aliases").get("aliases")
        aliases = {item["alias"]: item["class"] for item in found or ()}
    return _Description(definitions, meta, aliases)


def schema_errors(
    document: DocumentNode, definitions: dict[str, Any], schema: GraphQLSchema | None, tables: MessageTables = INSTALLED
) -> list[str]:
    if schema is None:
        return ["the server has no classes: create a class first"]
    errors = [error.message for error in validate(schema, document, _RULES) if not _is_for_messages(error)]
    errors = [error for error in errors if not is_about_addition(error, tables)]
    return errors[:5] or class_errors(document, definitions)


def is_about_addition(error: str, tables: MessageTables) -> bool:
    """Return True for an error about a name that a client's messages have gained. The installed schema lacks those."""
    found = _UNKNOWN_NAME.match(error)
    return found is not None and tables.is_addition(next(filter(None, found.groups())))


def _is_for_messages(error: GraphQLError) -> bool:
    """Return True if the error is about something that search messages have: an argument, or a multi-vector."""
    return any(
        node.name.value in MESSAGE_ARGUMENTS if isinstance(node, ArgumentNode) else isinstance(node, ListValueNode)
        for node in error.nodes or ()
    )


def document_shape(node: Any) -> tuple[Any, ...]:
    """Return everything in a document except the values of strings, numbers, booleans and vectors. Paths are names."""
    if isinstance(node, ObjectFieldNode) and node.name.value == "path":
        return ("path", *_steps(node.value))
    if isinstance(node, Node):
        if node.kind in _VALUES or (isinstance(node, VectorValueNode) and node.vector is not None):
            return (node.kind,)
        return (node.kind, *(document_shape(getattr(node, key)) for key in node.keys if key != "loc"))
    if isinstance(node, (tuple, list)):
        return tuple(document_shape(item) for item in node)  # pyright: ignore[reportUnknownVariableType]
    return (node,)


_VALUES = frozenset({"string_value", "int_value", "float_value", "boolean_value"})

# Rules that the server's GraphQL schema does not express.

_VALUE_KEYS = {
    "text": ("valueText", "valueString"),
    "string": ("valueText", "valueString"),
    # Filters take a uuid as text:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/entities/filters/filters_validator.go#L233-L240
    "uuid": ("valueText", "valueString"),
    "int": ("valueInt",),
    "number": ("valueNumber",),
    "boolean": ("valueBoolean",),
    "date": ("valueDate",),
    "geoCoordinates": ("valueGeoRange",),
}


def class_errors(document: DocumentNode, definitions: Mapping[str, Any]) -> list[str]:
    """Return missing tenants and filter values of the wrong type. Classes without a definition are skipped."""
    classes = {definition["class"]: definition for definition in definitions.get("classes") or ()}
    return [error for field in _class_fields(document) for error in _field_errors(field, classes)]


def _class_fields(document: DocumentNode) -> Iterator[FieldNode]:
    for definition in document.definitions:
        if not isinstance(definition, OperationDefinitionNode):
            continue
        for root in definition.selection_set.selections:
            if isinstance(root, FieldNode) and root.name.value in {"Get", "Aggregate"} and root.selection_set:
                yield from (node for node in root.selection_set.selections if isinstance(node, FieldNode))


def _field_errors(field: FieldNode, classes: Mapping[str, Any]) -> Iterator[str]:
    name = field.name.value
    definition = classes.get(name)
    if definition is None:
        return
    arguments = {argument.name.value: argument.value for argument in field.arguments or ()}
    if has_tenants(definition) and "tenant" not in arguments:
        yield f"class {name} is multi-tenant and the query has no tenant: use with_tenant"
    if "where" in arguments:
        yield from _where_errors(arguments["where"], name, classes, "where")


def _where_errors(node: ValueNode, class_name: str, classes: Mapping[str, Any], place: str) -> Iterator[str]:
    if not isinstance(node, ObjectValueNode):
        return
    fields = {field.name.value: field.value for field in node.fields}
    operands = fields.get("operands")
    if isinstance(operands, ListValueNode):
        for index, operand in enumerate(operands.values):
            yield from _where_errors(operand, class_name, classes, f"{place}.operands[{index}]")
    operator = fields.get("operator")
    steps = _steps(fields.get("path"))
    # IsNull takes a boolean, whatever the type of the property is:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/entities/filters/filters_validator.go#L119-L125
    if not steps or (isinstance(operator, EnumValueNode) and operator.value == "IsNull"):
        return
    data_type = _data_type_at(steps, class_name, classes)
    if data_type is None:
        yield f"{place}.path: class {class_name} has no property {'.'.join(steps)}"
        return
    allowed = _VALUE_KEYS.get(data_type.removesuffix("[]"))
    given = next((key for key in fields if key.startswith("value")), None)
    if allowed is not None and given is not None and given not in allowed:
        yield f"{place}: {'.'.join(steps)} is of type {data_type} and takes {allowed[0]}, not {given}"


def _steps(path: ValueNode | None) -> list[str]:
    if isinstance(path, StringValueNode):
        return [path.value]
    if not isinstance(path, ListValueNode):
        return []
    return [item.value for item in path.values if isinstance(item, StringValueNode)]


def _data_type_at(steps: list[str], class_name: str, classes: Mapping[str, Any]) -> str | None:
    """Return the data type at a path: "" if any value key fits, None if there is no such property."""
    while len(steps) >= 3:
        reference, target, *steps = steps
        if not _data_type(reference, class_name, classes) or target not in classes:
            return None
        class_name = target
    name = steps[0]
    # Every class has these, and "id" is the old name of "_id":
    # https://github.com/weaviate/weaviate/blob/v1.39.0/entities/filters/filters_validator.go#L197-L207
    if name in {"id", "_id", "_creationTimeUnix", "_lastUpdateTimeUnix"} or name.startswith("len("):
        return ""
    return _data_type(name, class_name, classes)


def _data_type(name: str, class_name: str, classes: Mapping[str, Any]) -> str | None:
    definition: Mapping[str, Any] = classes.get(class_name) or {}
    properties: list[dict[str, Any]] = definition.get("properties") or []
    return next((str(item["dataType"][0]) for item in properties if item["name"] == name), None)
