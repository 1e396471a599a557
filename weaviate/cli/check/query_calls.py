"""Distinguish calls that start a Weaviate query from calls of other libraries, such as `request.query.get("page")`."""

import ast
import re
from collections.abc import Sequence

from weaviate.cli.check.known_values import Trace
from weaviate.cli.check.project_files import ParsedFile
from weaviate.gql.aggregate import AggregateBuilder
from weaviate.gql.get import GetBuilder
from weaviate.types import is_object

TYPED_SENDS = frozenset({"count", "first", "page"})
"""The methods that send only a query for the objects of a typed class."""

SENDS = frozenset({"ast", "build", "do", *TYPED_SENDS})
"""The methods that end a query."""

MAY_HAVE_QUERY = re.compile(r"query[\s\\)]*\.\s*(?:get|aggregate|multi_get|raw)\b|delete_objects")
DOCUMENT = re.compile(r"\{\s*(?:Get|Aggregate|Explore)\s*[({]")
_OF_A_MOCK = re.compile(r"return_value|side_effect|assert_|call(?:ed|_args|_count)")


def query_kind(call: ast.Call) -> str | None:
    """Return the method name, such as "get" or "delete_objects", if a call looks like a query, or else None."""
    match call.func:
        case ast.Attribute(
            attr="get" | "aggregate" | "multi_get" | "raw" as kind,
            value=ast.Attribute(attr="query") | ast.Name(id="query"),
        ):
            return kind
        case ast.Attribute(attr="delete_objects"):
            return "delete_objects"
        case _:
            return None


def is_ours(source: ParsedFile, call: ast.Call, traces: Sequence[Trace]) -> bool:
    """Return True if a call that looks like a query belongs to the Weaviate client and not to another library.

    The evidence is the call's arguments, its receiver, and the methods that are called on its result.
    """
    assert isinstance(call.func, ast.Attribute)
    kind, receiver, chained = call.func.attr, ast.unparse(call.func.value), _chained(source, call)
    if not (call.args or call.keywords) or any(map(_OF_A_MOCK.match, chained)):
        return False
    arguments = [value for trace in traces for value in (*trace.steps[0].args, *trace.steps[0].keywords.values())]
    if kind == "delete_objects":
        if any(is_object(value) and {"operator", "path"} & value.keys() for value in arguments):
            return True
        return receiver.endswith(".batch") and _is_client(source, receiver.removesuffix(".batch"))
    if kind == "raw" and any(isinstance(value, str) and DOCUMENT.search(value) for value in arguments):
        return True
    methods = chained | {step.name for trace in traces for step in trace.steps[1:]}
    if kind != "raw" and any(name == "do" or is_clause(name) for name in methods):
        return True
    return receiver.endswith(".query") and _is_client(source, receiver.removesuffix(".query"))


def _chained(source: ParsedFile, node: ast.AST) -> set[str]:
    """Return the names of the attributes and methods that are chained after a call, such as {"with_limit", "do"}."""
    parent = source.parents[node]
    if isinstance(parent, ast.Attribute):
        return {parent.attr} | _chained(source, parent)
    return _chained(source, parent) if isinstance(parent, ast.Call) and parent.func is node else set()


def is_clause(name: str) -> bool:
    """Return True if `name` is a query builder method with an inner underscore, such as `with_limit`.

    One-word names such as `copy` don't count, because strings and dicts have them too.
    """
    return "_" in name.strip("_") and (hasattr(GetBuilder, name) or hasattr(AggregateBuilder, name))


def _is_client(source: ParsedFile, expression: str) -> bool:
    name = expression.rpartition(".")[2]
    is_model = re.fullmatch(r"[A-Z][a-z]\w*", name)  # SQLAlchemy's `WeaviateSource.query`
    if "weaviate" in expression.lower() and not is_model:
        return True
    made = rf"\b{re.escape(name)}\s*[:=]\s*((weaviate\w*\.)?(Async)?Client|(\w+\.)?(Async)?TypedClient)\b"
    return source.mentions("(?i)weaviate") and (name.strip("_") == "client" or source.mentions(made))


def is_wrong_on_purpose(source: ParsedFile, call: ast.expr) -> bool:
    """Return True for a call in a test that expects an error or a warning."""
    items = [item for node in source.ancestors(call) if isinstance(node, ast.With) for item in node.items]
    return any(re.match(r"[\w.]*(raises|warns|assertRaises|assertWarns)", ast.unparse(item)) for item in items)
