"""Execute GraphQL queries."""

import re
from collections.abc import Iterator, Mapping, Sequence
from collections.abc import Set as AbstractSet
from dataclasses import dataclass, replace
from typing import Any, cast

from graphql import (
    ArgumentNode,
    ASTValidationRule,
    DocumentNode,
    FieldNode,
    GraphQLError,
    GraphQLResolveInfo,
    GraphQLSchema,
    InlineFragmentNode,
    NullValueNode,
    OperationDefinitionNode,
    OperationType,
    SelectionNode,
    SelectionSetNode,
    ValuesOfCorrectTypeRule,
    Visitor,
    execute_sync,  # pyright: ignore[reportUnknownVariableType] - the library leaves one of its types open
    get_named_type,
    parse,
    specified_rules,
    validate,
    visit,
)
from graphql.execution.values import get_argument_values

from weaviate.connect.floats import json_number, shortest_float
from weaviate.gql.document import extract_vectors
from weaviate.gql.server_schema import ServerFeatures, build_server_schema
from weaviate.local.exchange import Refusal, lacking
from weaviate.local.graphql.resolvers import (
    AggregateResolver,
    GroupResolver,
    Members,
    RowResolver,
    asks_for_prompt,
    fields,
    fragments,
    selected_names,
    selections,
)
from weaviate.local.meta import information
from weaviate.local.objects.beacons import BeaconTarget
from weaviate.local.objects.beacons import parse as parse_beacon
from weaviate.local.search.aggregation import aggregate
from weaviate.local.search.generation import check_rerank, generate, rerank
from weaviate.local.search.hybrid import single
from weaviate.local.search.near import (
    Near,
    NoVector,
    VectorSearch,
    check_certainty,
    check_targets,
    metric_of,
    near_argument,
    vector_search,
)
from weaviate.local.search.object_search import ObjectSearch, ReturnedNames
from weaviate.local.search.result_rows import Row
from weaviate.local.server_settings import ServerState
from weaviate.local.storage.collection import Collection
from weaviate.local.storage.columns import float32s
from weaviate.types import is_list, is_object

CACHED_DOCUMENTS = 100

PLACEHOLDER = 1e300


class Queries:
    """Runs GraphQL queries for one local server, and caches its GraphQL schema and the parsed queries."""

    def __init__(self, server: ServerState) -> None:
        self.server = server
        self.version = -1
        self.schema: GraphQLSchema
        self.documents: dict[str, DocumentNode] = {}

    def run(self, text: str, variables: Mapping[str, Any], operation: str | None) -> dict[str, Any]:
        """Execute a GraphQL query, and return the response with `data`, `errors` or both.

        `operation` is the name of the operation to run, if the query text has several.
        """
        self._update_schema()
        short, vectors = extract_vectors(text)
        try:
            document = self.documents.get(short) or self._parse(text, short)
            return self._execute(document, variables, operation, vectors)
        except InvalidQuery as invalid:
            return {"errors": [{**_formatted(error), "path": None} for error in invalid.errors]}
        except RecursionError:
            return {"errors": [_formatted(GraphQLError(lacking("queries that are nested so deeply")))]}

    def _update_schema(self) -> None:
        """Build the GraphQL schema again if a class has changed."""
        store = self.server.store
        if self.version == store.version:
            return
        classes = [each.document for each in store.collections.values()]
        features = ServerFeatures.from_meta(information(self.server))
        # These fields exist even without a generator or reranker, so that their errors can say what is missing.
        features = replace(features, modules=features.modules | {"generative-dummy", "reranker-local"})
        try:
            self.schema = build_server_schema({"classes": classes}, features, aliases=store.aliases)
        except ValueError as error:
            raise Refusal(str(error)) from error
        self.version = store.version
        self.documents.clear()

    def _parse(self, text: str, short: str) -> DocumentNode:
        """Parse, validate and cache `short`, which is the query `text` with placeholders for its long vectors.

        If `short` is invalid, `text` is parsed instead, so that errors refer to the original query.
        """
        try:
            document = parse_query(self.schema, short)
        except InvalidQuery:
            return parse_query(self.schema, text)
        if len(self.documents) >= CACHED_DOCUMENTS:
            del self.documents[next(iter(self.documents))]
        self.documents[short] = document
        return document

    def _execute(
        self, document: DocumentNode, variables: Mapping[str, Any], operation: str | None, vectors: list[list[float]]
    ) -> dict[str, Any]:
        """Execute a parsed query, and return the response. `vectors` replace the placeholders in its arguments."""
        executed = execute_sync(
            self.schema,
            document,
            Root(self.server),
            vectors,
            dict(variables),
            operation,
            field_resolver=_resolve,
            type_resolver=lambda value, _info, _type: value.type_name,
        )
        errors = [_formatted(error) for error in executed.errors or ()]
        if executed.data is None and errors and errors[0]["path"] is None:
            return {"errors": errors}
        data = _plain_numbers(executed.data)
        return {"data": data, "errors": errors} if errors else {"data": data}


def _formatted(error: GraphQLError) -> dict[str, Any]:
    """Format a GraphQL error as the server does, with `locations`, `message` and `path`."""
    locations = [{"line": each.line, "column": each.column} for each in error.locations or ()]
    return {"locations": locations, "message": error.message, "path": error.path}


def _resolve(source: Any, info: GraphQLResolveInfo[Any], **arguments: Any) -> Any:
    """Resolve a field by calling `resolve` on its parent object `source`. Converts `Refusal` to a GraphQL error."""
    try:
        return source.resolve(
            info.field_name, info, insert_vectors(arguments, info.context) if info.context else arguments
        )
    except Refusal as refusal:
        raise GraphQLError(refusal.message) from refusal


def _plain_numbers(value: Any) -> Any:
    """Convert the floats in a JSON value to the server's format, recursively. For example, 2.0 becomes 2."""
    if type(value) is float:
        return json_number(value)
    if is_object(value):
        return {name: _plain_numbers(each) for name, each in value.items()}
    if is_list(value):
        return [_plain_numbers(each) for each in value]
    return value


@dataclass(frozen=True, slots=True)
class Root:
    """The resolver for the root of a query, with the fields `Get`, `Aggregate` and `Explore`."""

    server: ServerState

    def resolve(self, name: str, info: GraphQLResolveInfo[Any], arguments: Mapping[str, Any]) -> Any:
        """Return the results for `Explore`, or the `Classes` resolver for `Get` and `Aggregate`."""
        if name == "Explore":
            return explore(self.server, arguments, selected_names(info, info.field_nodes))
        return Classes(self.server, aggregated=name == "Aggregate")


@dataclass(frozen=True, slots=True)
class Classes:
    """The resolver for `Get`, or for `Aggregate` if `aggregated` is True. Its fields are the class names."""

    server: ServerState
    aggregated: bool

    def resolve(self, name: str, info: GraphQLResolveInfo[Any], arguments: Mapping[str, Any]) -> Sequence[Any]:
        """Run the `Get` or `Aggregate` query for the class `name`, and return a resolver for each result."""
        _check_fragments(list(selections(info.field_nodes)))
        collection = self.server.store.require(name)
        if self.aggregated:
            selected = selected_names(info, info.field_nodes)
            return list(map(AggregateResolver, aggregate(self.server, collection, arguments, selected)))
        return get_results(self.server, collection, arguments, info)


def _check_fragments(selected: Sequence[SelectionNode]) -> None:
    """Raise `Refusal` for fragments that the server does not support: directly inside a class, or on `Beacon`."""
    if not all(isinstance(node, FieldNode) for node in selected):
        raise Refusal("fragments directly inside a class are not supported: select its properties")
    if any(map(_has_beacon_fragment, selected)):
        raise Refusal("fragments on Beacon are not supported: use a fragment on the class of the target")


def _has_beacon_fragment(node: SelectionNode) -> bool:
    """Return True if a selection is or contains an inline fragment on the type `Beacon`."""
    if isinstance(node, InlineFragmentNode) and node.type_condition and node.type_condition.name.value == "Beacon":
        return True
    inner = node.selection_set if isinstance(node, FieldNode | InlineFragmentNode) else None
    return inner is not None and any(map(_has_beacon_fragment, inner.selections))


# `Get`: run a search, and return the fields that the query selects.


def get_results(
    server: ServerState, collection: Collection, arguments: Mapping[str, Any], info: GraphQLResolveInfo[Any]
) -> list[RowResolver | GroupResolver]:
    """Run a `Get` query for one class, with reranking and generation. Return a resolver for each object or group."""
    nodes = [node for node in fields(info, selections(info.field_nodes)) if node.name.value == "_additional"]
    additional = {node.name.value: node for node in fields(info, selections(nodes))}
    if "featureProjection" in additional:
        raise Refusal(lacking("featureProjection"))

    selected = list(_selected_below(info, info.field_nodes))
    hits = [node for node in selected if node.name.value == "hits"]
    returned = ReturnedNames(selected_names(info, info.field_nodes), selected_names(info, hits))

    def check_references(rows: Sequence[Row]) -> None:
        if arguments.get("tenant"):
            _check_tenant(info, rows, selected)

    search = ObjectSearch(server, collection, arguments, set(additional), check_references)
    results = search.results(returned)
    if "rerank" in additional:
        argument = _additional_arguments(info, additional["rerank"])
        check_rerank(collection, argument)
        results = rerank(server, results, argument)
    shows_prompt = False
    if "generate" in additional:
        prompts = _additional_arguments(info, additional["generate"])
        results = generate(server, results, prompts)
        shows_prompt = asks_for_prompt(prompts)
    return [
        RowResolver(each) if isinstance(each, Row) else GroupResolver(each, "vector" in additional, shows_prompt)
        for each in results
    ]


def _additional_arguments(info: GraphQLResolveInfo[Any], node: FieldNode) -> dict[str, Any]:
    """Return the arguments of a field of `_additional`."""
    row_type = cast("Any", get_named_type(cast("Any", info).return_type))
    return get_argument_values(row_type.fields["_additional"].type.fields[node.name.value], node, info.variable_values)


def _selected_below(info: GraphQLResolveInfo[Any], nodes: Sequence[FieldNode]) -> Iterator[FieldNode]:
    """Yield the fields selected inside `nodes`, and also the fields inside `_additional`, `group` and `hits`."""
    for node in fields(info, selections(nodes)):
        yield node
        if node.name.value in ("_additional", "group", "hits"):
            yield from _selected_below(info, [node])


def _check_tenant(info: GraphQLResolveInfo[Any], rows: Sequence[Row], selected: Sequence[FieldNode]) -> None:
    """Raise `Refusal` if a selected reference leads to a multi-tenant class where the rows' tenant is not usable.

    The tenant may be missing or inactive there. Like the server, this checks references at every depth.
    """
    steps = [
        (node.name.value, type_name, list(fields(info, inner.selections)))
        for node in selected
        if any(row.stored.properties.get(node.name.value) for row in rows)
        for type_name, inner in fragments(info, node)
    ]
    for name, type_name, inner in steps:
        target = rows[0].store.find(type_name)
        if target is not None and target.multi_tenant:
            target.partition(rows[0].tenant)
        below = [
            found
            for row in rows
            for reference in row.stored.properties.get(name, ())
            for found in row.target(type_name, parse_beacon(reference["beacon"]).id)
        ]
        _check_tenant(info, below, inner)


# `Explore`: a vector search in all classes.


DEFAULT_LIMIT = 20


def explore(server: ServerState, arguments: Mapping[str, Any], selected: AbstractSet[str]) -> list[Members]:
    """Return the nearest objects of all classes. `selected` are the fields that the query asks for."""
    near = near_argument(arguments)
    if near is None:
        raise Refusal("Explore needs nearVector, nearObject or nearText")
    collections = [each for each in server.store.collections.values() if each.vector_indexes]
    metrics = {metric_of(each, next(iter(each.vector_indexes))) for each in collections}
    if len(metrics) > 1:
        raise Refusal(f"Explore needs classes with the same distance metric, these have {', '.join(sorted(metrics))}")
    for collection in collections:
        check_targets(collection, near.targets)
    if near.argument.get("certainty") is not None or "certainty" in selected:
        check_certainty(collections[0], near)
    # Here the server treats a limit of 0 as the default, although `Get` rejects it:
    # https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/traverser/traverser_explore_concepts.go#L26-L28
    offset, limit = arguments.get("offset") or 0, arguments.get("limit") or DEFAULT_LIMIT
    if offset < 0 or limit < 0:
        raise Refusal("offset and limit must not be negative")
    search = _search_anywhere(server, near, collections)
    found: list[tuple[float, str, str]] = []
    for collection in collections:
        partition = collection.partition("")
        nearest = replace(search, collection=collection, within=None).run(partition, None, offset + limit)
        found += [
            (distance, collection.name, partition.documents[document].id)
            for document, distance in nearest
            if search.reaches(distance)
        ]
    return [_result(*each) for each in sorted(found)[offset : offset + limit]]


def _search_anywhere(server: ServerState, near: Near, collections: Sequence[Collection]) -> VectorSearch:
    """Build the vector search for `Explore`, with the query vector from the first class that can supply it.

    If `nearObject` names an object without a vector, the query vector is empty.
    """
    problem = Refusal("there is no class to search")
    for collection in collections:
        try:
            search = vector_search(near, server, collection, "")
        except NoVector:
            names = tuple(near.targets or ("",))
            return VectorSearch(collection, names, [float32s(())] * len(names), within=near.within)
        except Refusal as refusal:
            problem = refusal
        else:
            return search if near.targets or near.kind == "nearObject" else replace(search, names=("",))
    raise problem


def _result(distance: float, class_name: str, id: str) -> Members:
    """Return the fields of one `Explore` result: class name, beacon, distance and certainty."""
    return Members(
        {
            "className": class_name,
            "beacon": BeaconTarget("localhost", class_name, id).beacon,
            "distance": shortest_float(distance),
            # The server rounds this certainty to float32, but not that of `Get`.
            "certainty": shortest_float(single(1 - distance / 2)),
        }
    )


# Parse and validate GraphQL queries. For speed, validation skips the rules that a query can't break.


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
