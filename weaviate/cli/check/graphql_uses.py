"""Find code that needs the server's GraphQL API by its syntax alone, without evaluating queries."""

import ast
import re
from collections.abc import Iterator

from weaviate.cli.check.project_files import ParsedFile, Project
from weaviate.cli.check.query_calls import DOCUMENT
from weaviate.exceptions import GraphQLRequiredError

MAY_NEED_GRAPHQL = re.compile(r"with_ask|v1/graphql")

_ENDPOINT = re.compile(r"(?<!\w)v1/graphql(?:/batch)?/?$")
_OTHER_DOCUMENT = re.compile(r"\s*(?:(?:query|mutation)\b[^{]*)?\{\s*[a-z]\w*\s*[({]")
_SENDS_NOTHING = re.compile(
    r"(?i)mock|assert|expect|^(?:responses|respx|rsps|st)\.|log(?:ger|ging)\.|(?<![a-z])log\."
    r"|(?:route|register_uri|print|startswith|endswith|compile|replace|removesuffix)$"
)
_DIRECT_POST = (
    "/v1/graphql needs the GraphQL API, and this request does not go through the client: use client.query.raw,"
    " or send it to the gateway (python -m weaviate.gateway --upstream URL)"
)


def graphql_uses(project: Project, source: ParsedFile) -> Iterator[tuple[ast.expr, str]]:
    """Yield the node and the message for each use of `with_ask` and each direct use of Weaviate's /v1/graphql URL."""
    for node, parent in source.parents.items():
        match node:
            case ast.Attribute(attr="with_ask", ctx=ast.Load()) if _asks(node, parent) and not project.defines_with_ask:
                yield node, str(GraphQLRequiredError("Get.ask"))
            case ast.Constant(value=str(text)) if _ENDPOINT.search(text) and " " not in text:
                if _is_address(source, node) and _is_of_weaviate(source, node):
                    yield node, _DIRECT_POST
            case _:
                pass


def _asks(method: ast.Attribute, parent: ast.AST) -> bool:
    """Return True if an attribute `with_ask` looks like a use of this client's method.

    Return False for the setup of a mock, as in `with_ask.return_value`, and for a call whose only arguments are
    positional constants, which belongs to another library.
    """
    if isinstance(parent, ast.Call) and parent.func is method:
        return any(not isinstance(argument, ast.Constant) for argument in [*parent.args, *parent.keywords])
    return not isinstance(parent, ast.Attribute)


def _is_address(source: ParsedFile, text: ast.expr) -> bool:
    """Return True if a string with a GraphQL URL may be used for a request.

    Return False if the string is only printed, logged, compared, mocked, or declared as a route.
    """
    inner: ast.AST = text
    for node in source.ancestors(text):
        if isinstance(node, ast.stmt):
            is_decorator = inner in getattr(node, "decorator_list", ())
            return not is_decorator and not (isinstance(node, ast.Expr) and not isinstance(inner, ast.Call | ast.Await))
        if isinstance(node, ast.Compare) and not isinstance(inner, (ast.Attribute, ast.Call, ast.Subscript)):
            return False
        if isinstance(node, ast.Call) and inner is not node.func:
            called = ast.unparse(node.func)
            if _SENDS_NOTHING.search(called):
                return False
            if called.endswith(("post", "request")):
                return not any(node in getattr(each, "decorator_list", ()) for each in source.ancestors(node))
        inner = node
    return False


def _is_of_weaviate(source: ParsedFile, text: ast.expr) -> bool:
    """Return True if the code around a /v1/graphql URL shows that it is Weaviate's. Hasura uses the same path."""
    scope = source.scope_of(text)
    if any(map(DOCUMENT.search, scope.strings)):
        return True
    is_foreign = source.mentions("(?i)hasura") or any(map(_OTHER_DOCUMENT.match, scope.strings))
    return not is_foreign and (source.mentions("(?i)weaviate") or source.mentions(DOCUMENT.pattern))
