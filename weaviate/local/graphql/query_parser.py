"""Parse and validate GraphQL queries. For speed, validation skips the rules that a query can't break."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

from graphql import (
    GraphQLError,
    NullValueNode,
    OperationDefinitionNode,
    OperationType,
    SelectionSetNode,
    ValuesOfCorrectTypeRule,
    Visitor,
    parse,
    specified_rules,
    validate,
    visit,
)

from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from collections.abc import Mapping

    from graphql import ArgumentNode, ASTValidationRule, DocumentNode, GraphQLSchema

PLACEHOLDER = 1e300


class InvalidQuery(Exception):
    """A query that can't be executed."""

    def __init__(self, *errors: GraphQLError) -> None:
        super().__init__(errors)
        self.errors = errors


def insert_vectors(value: Any, vectors: list[list[float]]) -> Any:
    """Replace the placeholders that `extract_vectors` left in an argument value with the original vectors."""
    if is_object(value):
        return {name: insert_vectors(each, vectors) for name, each in value.items()}
    if is_list(value):
        if len(value) == 1 and type(value[0]) is float and value[0] >= PLACEHOLDER:
            return vectors[round(value[0] / PLACEHOLDER) - 1]
        return [insert_vectors(each, vectors) for each in value]
    return value


def parse_query(schema: GraphQLSchema, query: str) -> DocumentNode:
    """Parse a query, validate it against `schema`, and return its document. Raises `InvalidQuery` with the errors."""
    try:
        document = parse(query)
    except GraphQLError as error:
        raise InvalidQuery(error) from error
    if re.search(r"\{\s*\}|null", query):
        visit(document, NewerSyntax())
    for definition in document.definitions:
        if isinstance(definition, OperationDefinitionNode) and definition.operation is not OperationType.QUERY:
            raise InvalidQuery(GraphQLError(f"{definition.operation.value}s are not supported", definition))
    errors = validate(schema, document, rules_for(query))
    if errors:
        raise InvalidQuery(*errors)
    return document


class NewerSyntax(Visitor):
    """Raises `InvalidQuery` for syntax that the server does not know: null literals and empty selections."""

    def enter_null_value(self, node: NullValueNode, *_: Any) -> None:
        """Refuse a `null` literal, which the server does not support."""
        raise InvalidQuery(GraphQLError("null is not supported: leave the argument out", node))

    def enter_selection_set(self, node: SelectionSetNode, *_: Any) -> None:
        """Refuse a selection set that is empty."""
        if not node.selections:
            raise InvalidQuery(GraphQLError("a selection must not be empty", node))


class OneErrorPerArgument(ValuesOfCorrectTypeRule):
    """Reports wrong values once for each argument, as the server does."""

    argument: ArgumentNode | None = None
    reported: ArgumentNode | None = None

    def enter_argument(self, node: ArgumentNode, *_: Any) -> None:
        """Record the current argument, so that `report_error` knows which argument a value belongs to."""
        self.argument = node

    def report_error(self, error: GraphQLError) -> None:
        """Report an error, unless an error was already reported for the current argument."""
        if self.argument is None:
            super().report_error(error)
        elif self.argument is not self.reported:
            self.reported = self.argument
            super().report_error(
                GraphQLError(f"argument {self.argument.name.value}: {error.message}", self.argument.value)
            )


RULES = (*(rule for rule in specified_rules if rule is not ValuesOfCorrectTypeRule), OneErrorPerArgument)
VARIABLES, DIRECTIVES, FRAGMENTS = re.compile(r"\$"), re.compile("@"), re.compile(r"\.\.\.|fragment")
NEEDED: Mapping[str, re.Pattern[str]] = {
    "VariablesAreInputTypesRule": VARIABLES,
    "UniqueVariableNamesRule": VARIABLES,
    "NoUndefinedVariablesRule": VARIABLES,
    "NoUnusedVariablesRule": VARIABLES,
    "VariablesInAllowedPositionRule": VARIABLES,
    "KnownDirectivesRule": DIRECTIVES,
    "UniqueDirectivesPerLocationRule": DIRECTIVES,
    "DeferStreamDirectiveOnRootField": DIRECTIVES,
    "DeferStreamDirectiveOnValidOperationsRule": DIRECTIVES,
    "DeferStreamDirectiveLabel": DIRECTIVES,
    "StreamDirectiveOnListField": DIRECTIVES,
    "FragmentsOnCompositeTypesRule": FRAGMENTS,
    "UniqueFragmentNamesRule": FRAGMENTS,
    "KnownFragmentNamesRule": FRAGMENTS,
    "NoUnusedFragmentsRule": FRAGMENTS,
    "PossibleFragmentSpreadsRule": FRAGMENTS,
    "NoFragmentCyclesRule": FRAGMENTS,
    "KnownTypeNamesRule": re.compile(r"\.\.\.|fragment|\$"),
    "SingleFieldSubscriptionsRule": re.compile("subscription"),
    "MaxIntrospectionDepthRule": re.compile("__"),
}
"""For each rule, a pattern that a query must contain to break it. Some versions of graphql-core lack some rules."""


def rules_for(query: str) -> list[type[ASTValidationRule]]:
    """Return the validation rules that a query could break. Each rule costs time, even if it has nothing to check."""
    return [rule for rule in RULES if (needed := NEEDED.get(rule.__name__)) is None or needed.search(query)]
