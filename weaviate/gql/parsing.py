"""Parse GraphQL text that may contain long vectors."""

from __future__ import annotations

import re
from typing import TYPE_CHECKING, Any

import orjson
from graphql import parse
from graphql.language import FloatValueNode, ListValueNode, Visitor, visit

from weaviate.connect.repeatable import STRING_OR_COMMENT
from weaviate.gql.document import VectorValueNode

if TYPE_CHECKING:
    from graphql.language import DocumentNode

_NUMBER = r"-?(?:0|[1-9]\d{0,30})(?:\.\d+)?(?:[eE][+-]?0?\d\d?)?"
STRING_COMMENT_OR_VECTOR = re.compile(rf"{STRING_OR_COMMENT}|(?P<vector>\[ *(?:{_NUMBER} *, *){{16,}}{_NUMBER} *\])")
_EXPONENT = "E+0300"


def parse_document(text: str) -> DocumentNode:
    """Parse a document. Long vectors become `VectorValueNode`, which takes a fifth of the time.

    Raises `graphql.GraphQLError` if the syntax is wrong.
    """
    short, vectors = extract_vectors(text)
    document = parse(short)
    return visit(document, _VectorInserter(vectors)) if vectors else document


def extract_vectors(text: str) -> tuple[str, list[list[float]]]:
    """Replace long vectors by placeholders, because graphql-core reads them one character at a time.

    The placeholder of vector number n is the list `[n * 1e300]`, which can't be a vector. It is as long as the vector,
    so that locations stay the same.
    """
    vectors: list[list[float]] = []

    def replacement(match: re.Match[str]) -> str:
        vector = match["vector"]
        if vector is None:
            return match[0]
        vectors.append(orjson.loads(vector))
        return f"[{len(vectors)}{_EXPONENT}".ljust(len(vector) - 1) + "]"

    return STRING_COMMENT_OR_VECTOR.sub(replacement, text), vectors


class _VectorInserter(Visitor):
    def __init__(self, vectors: list[list[float]]) -> None:
        super().__init__()
        self._vectors = vectors

    def leave_list_value(self, node: ListValueNode, *_: Any) -> VectorValueNode | None:
        if len(node.values) == 1 and isinstance(number := node.values[0], FloatValueNode):
            digits, exponent, rest = number.value.partition(_EXPONENT)
            if exponent and not rest and 1 <= float(digits) <= len(self._vectors) and digits.isdecimal():
                return VectorValueNode(loc=node.loc, vector=self._vectors[int(digits) - 1])
        return None
