"""Translate the shape of a query once, and only its values in each call, like a prepared statement in SQL.

The shape of a query is its text with fixed examples in place of its values. A template is the cached translation of a
shape. It is built from that text alone, so it contains no data from a server, and no search, filter or tenant of a
user.

Templates are used only for queries that take a single message and call no generative or reranker module. `Translation`
handles all other queries, and produces all error messages. It also handles queries with the new fields of
`Client(api=...)`, so all clients can share the same templates.
"""

from collections.abc import Callable
from dataclasses import dataclass
from functools import lru_cache

from graphql import DocumentNode, GraphQLError, parse
from graphql.language import FieldNode, OperationDefinitionNode, OperationType

from weaviate.connect.flow import Flow, FlowStep, intercept
from weaviate.connect.message_api import RefusedCall, ReplyTooLargeError
from weaviate.connect.message_tables import INSTALLED
from weaviate.connect.transport import Response
from weaviate.exceptions import QueryValueError, WeaviateQueryError
from weaviate.gql.document import print_node
from weaviate.search.answer_vectors import KeyPath, convert_vectors, vector_paths
from weaviate.search.argument_types import check_arguments
from weaviate.search.fields import SelectedField, Selection, entries, translated
from weaviate.search.filters import filter_message
from weaviate.search.graphql_errors import fields_without_values
from weaviate.search.known_names import KnownNames
from weaviate.search.new_fields import completed
from weaviate.search.search_messages import SEARCHES, has_multi_vector
from weaviate.search.thresholds import asks_for_all
from weaviate.search.translation import Translation, check_names
from weaviate.types import JsonObject

_MAX_TEMPLATES = 256
_MAX_SHAPE_LENGTH = 4000
"""The maximum length of a shape that is cached, in characters."""

_SCOPE = {"tenant": 'tenant:"t"', "where": 'where:{path:"p" operator:IsNull valueBoolean:true}'}
_EXAMPLES = {
    "Aggregate": _SCOPE,
    "Get": {
        **_SCOPE,
        "after": 'after:"a"',
        "bm25": 'bm25:{query:"q"}',
        "hybrid": 'hybrid:{query:"q"}',
        "limit": "limit:1",
        "nearObject": 'nearObject:{id:"i"}',
        "nearText": 'nearText:{concepts:"c"}',
        "nearVector": "nearVector:{vector:[1]}",
        "offset": "offset:1",
    },
}
"""The arguments that count as values, with the example that replaces each of them in a shape.

Each of these arguments becomes one field of the message, independently of the other arguments.
"""

_RANKED_HYBRID = 'hybrid:{query:"q" fusionType:rankedFusion}'
"""The example for a hybrid search with ranked fusion. It needs its own shape, because its rows are read differently."""

_PART_OF_SHAPE = frozenset({"autocut", "consistencyLevel", "groupBy", "limit", "sort"})


@dataclass(frozen=True, slots=True)
class _Template:
    """The cached translation of a query shape.

    `message` is the search message with the example values. `send` sends such a message with the real values, and
    returns the objects. `key` is the key of the class in the answer, and `vectors` has the paths of the selected
    vectors.
    """

    root: SelectedField
    key: str
    selection: Selection
    message: JsonObject
    send: Callable[[JsonObject], Flow[list[JsonObject]]]
    vectors: tuple[KeyPath, ...]


class PreparedQuery:
    """A query whose message was built from a cached template.

    It sends the same bytes and returns the same answer as a `Translation` of the same document.
    """

    is_paid = needs_messages = False
    is_best_by_messages = True

    def __init__(self, document: DocumentNode, template: _Template, message: JsonObject) -> None:
        self._document = document
        self._template = template
        self._message = message

    def answer(self, names: KnownNames | None = None, *, arrays: bool = False) -> Flow[JsonObject]:
        """Send the message, and return the GraphQL response. The arguments are the same as for `Translation.answer`."""
        template = self._template
        try:
            objects = yield from template.send(self._message)
        except (QueryValueError, RefusedCall, ReplyTooLargeError) as error:
            flow = Translation(self._document).answer(names, arrays=arrays)
            return (yield from _after_failure(flow, error))
        data = {template.root.key: {template.key: objects}}
        has_gaps = [*fields_without_values(template.selection, objects[:1])]
        if has_gaps:
            unknown = yield from check_names(self._document, [template.root], names, data)
            if unknown:
                return {"errors": unknown}
        convert_vectors(data, template.vectors, arrays=arrays)
        return {"data": data}


def prepared(
    document: DocumentNode,
    operation_name: str | None = None,
    arguments: JsonObject | None = None,
    *,
    are_checked: bool = False,
) -> PreparedQuery | None:
    """Return a `PreparedQuery` for a document, or None if the document needs a full `Translation`.

    `arguments` are those of its only class, if the caller has converted them. `are_checked` is about their types.
    """
    operation = document.definitions[0] if len(document.definitions) == 1 and not operation_name else None
    if not isinstance(operation, OperationDefinitionNode) or operation.operation is not OperationType.QUERY:
        return None
    root = None if operation.variable_definitions else _only_field(operation)
    if root is None or root.alias or root.arguments:
        return None
    query = _only_field(root)
    kind = root.name.value
    if query is None or kind not in _EXAMPLES:
        return None
    try:
        if arguments is None or len(arguments) != len(query.arguments or ()):  # the stages leave out a null
            arguments = entries(query.arguments or (), {})
        if not are_checked:
            check_arguments(kind, arguments)
        shape = _shape(kind, query, arguments)
        template = None if shape is None or len(shape) > _MAX_SHAPE_LENGTH else _template(shape)
        values = None if template is None else _values(kind, arguments)
    except WeaviateQueryError:
        return None
    if template is None or values is None:
        return None
    return PreparedQuery(document, template, template.message | values)


def _only_field(parent: OperationDefinitionNode | FieldNode) -> FieldNode | None:
    """Return the subfield of `parent` if it selects exactly one field, without directives. Otherwise return None."""
    nodes = () if parent.selection_set is None else parent.selection_set.selections
    return nodes[0] if len(nodes) == 1 and isinstance(nodes[0], FieldNode) and not nodes[0].directives else None


def _shape(kind: str, query: FieldNode, arguments: JsonObject) -> str | None:
    """Return the text of a query with examples in place of its values. `kind` is "Get" or "Aggregate".

    Return None if the query can't use a template: a subfield has arguments, or an argument is null or unsupported.
    """
    selected = "" if query.selection_set is None else print_node(query.selection_set)
    if "(" in selected or None in arguments.values():
        return None
    examples = _EXAMPLES[kind]
    parts = ""
    for node in query.arguments or ():
        name = node.name.value
        if name == "hybrid" and arguments[name].get("fusionType") == "rankedFusion" and name in examples:
            parts += f" {_RANKED_HYBRID}"
        elif name in examples or name in _PART_OF_SHAPE:
            parts += f" {examples.get(name) or print_node(node)}"
        else:
            return None
    key = (query.alias or query.name).value
    argument_list = f"({parts})" if parts else ""
    class_query = f"{key}:{query.name.value}{argument_list}{selected}"
    return "{" + kind + "{" + class_query + "}}"


@lru_cache(maxsize=_MAX_TEMPLATES)
def _template(shape: str) -> _Template | None:
    """Translate `shape`, the text of a query with examples in place of its values, to a reusable `_Template`.

    Return None if the text is invalid. Also return None if the query needs a full `Translation` in every call, for
    example because it takes several messages or calls a reranker.
    """
    try:
        root, query = Translation(parse(shape, no_location=True)).only_query()
    except GraphQLError, WeaviateQueryError:
        return None
    (field,) = root.fields
    # A class name that is not capitalized must be checked in every call, which `Translation` does.
    if query is None or field.selection is None or not field.name[0].isupper():
        return None
    message = query.only_message()
    paths = tuple(vector_paths([root]))
    return None if message is None else _Template(root, field.key, field.selection, message, query.answer_to, paths)


def _values(kind: str, arguments: JsonObject) -> JsonObject | None:
    """Translate the values of a query to the message fields that replace the examples of its template.

    The template is the cached message for this query, built with example values. Return None if a value needs a full
    `Translation`, such as a beacon, an invalid limit, or a distance without a limit.
    """
    fields: JsonObject = {}
    for name, value in arguments.items():
        if name == "where":
            fields["filters"] = translated(name, value, filter_message)
        elif name in SEARCHES:
            field, message_of = SEARCHES[name]
            fields[field] = translated(name, value, message_of)
            if "beacon" in value or asks_for_all(arguments) or (name == "hybrid" and has_multi_vector(fields[field])):
                return None
        elif name in _EXAMPLES[kind]:
            if value == "" or (name == "limit" and value < 1) or (name == "offset" and value < 0):
                return None
            fields[name] = value or None
    has_new_fields = INSTALLED.additions and completed("SearchRequest", fields, INSTALLED) != fields
    return None if has_new_fields else fields


def _after_failure(flow: Flow[JsonObject], error: Exception) -> Flow[JsonObject]:
    """Run `flow`, but raise `error` in it instead of sending its first request.

    The prepared query has already sent that request and got this error. The flow handles the error without a resend.
    """
    failures = [error]

    def send(step: FlowStep) -> Flow[Response]:
        if failures:
            raise failures.pop()
        return (yield step)

    return intercept(flow, send)
