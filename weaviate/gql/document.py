"""GraphQL documents: make nodes of graphql-core's AST, and print them as short text.

The nodes are the same for graphql-core 3.2 and 3.3. They are shared between documents, so never change one.
"""

import re
from collections.abc import Callable, Iterable, Sequence
from dataclasses import fields, is_dataclass
from functools import cached_property, lru_cache
from operator import attrgetter
from typing import Any, TypeVar, cast

import orjson
from graphql import (
    ArgumentNode,
    BooleanValueNode,
    DocumentNode,
    EnumValueNode,
    FieldNode,
    FloatValueNode,
    InlineFragmentNode,
    IntValueNode,
    ListValueNode,
    Location,
    NamedTypeNode,
    NameNode,
    Node,
    ObjectFieldNode,
    ObjectValueNode,
    OperationDefinitionNode,
    OperationType,
    SelectionNode,
    SelectionSetNode,
    StringValueNode,
    ValueNode,
    Visitor,
    parse,
    print_ast,
    visit,
)

from weaviate.connect.repeatable import STRING_OR_COMMENT
from weaviate.exceptions import QueryValueError
from weaviate.types import is_list

N = TypeVar("N", bound=Node)


def _constructor(kind: type[N], *names: str) -> Callable[..., N]:
    """Return a fast constructor for nodes of one type; callers pass all fields by keyword.

    Nodes of graphql-core 3.3 are frozen dataclasses. Writing their `__dict__` takes a third of the time of `__init__`,
    and making nodes is half of the cost of a query. Nodes of 3.2 have slots and use their own constructor.
    """
    known = {field.name for field in fields(kind)} if is_dataclass(kind) else set[str]()
    if known - {"loc"} != set(names):
        return kind
    new: Callable[[type[N]], N] = kind.__new__
    put = object.__setattr__

    def make(**values: Any) -> N:
        node = new(kind)
        put(node, "__dict__", values)
        return node

    return make


_argument = _constructor(ArgumentNode, "name", "value")
_document = _constructor(DocumentNode, "definitions")
_field = _constructor(FieldNode, "alias", "name", "arguments", "directives", "selection_set")
_float = _constructor(FloatValueNode, "value")
_int = _constructor(IntValueNode, "value")
_list = _constructor(ListValueNode, "values")
_object = _constructor(ObjectValueNode, "fields")
_object_field = _constructor(ObjectFieldNode, "name", "value")
_operation = _constructor(
    OperationDefinitionNode, "operation", "name", "variable_definitions", "directives", "selection_set", "description"
)
_selection_set = _constructor(SelectionSetNode, "selections")
_string = _constructor(StringValueNode, "value", "block")

_NAME = re.compile(r"[_A-Za-z][_0-9A-Za-z]*")


def checked_name(value: Any, what: str) -> str:
    """Return `value` if it is a valid GraphQL name, else raise `QueryValueError`."""
    if not isinstance(value, str) or not _NAME.fullmatch(value):
        raise QueryValueError(f"{value!r} can't be {what}: use a letter or _, then letters, digits and _")
    return value


@lru_cache(maxsize=4096)
def name_node(value: str) -> NameNode:
    """Return the AST node of a name, without validating it. Check names from users with `checked_name` first."""
    return NameNode(value=value)


@lru_cache(maxsize=256)
def enum_node(value: str) -> EnumValueNode:
    """Return the AST node of an enum value."""
    return EnumValueNode(value=value)


@lru_cache(maxsize=2)
def boolean_node(value: bool) -> BooleanValueNode:
    """Return the AST node of a boolean."""
    return BooleanValueNode(value=value)


def string_node(value: str) -> StringValueNode:
    """Return the AST node of a string. It is never a block string, because servers re-indent block strings."""
    return _string(value=value, block=False)


def int_node(value: int) -> IntValueNode:
    """Return the AST node of an integer."""
    return _int(value=str(value))


def float_node(value: float) -> FloatValueNode:
    """Return the AST node of a finite float, written in its shortest exact form."""
    return _float(value=repr(value))


def list_node(values: Iterable[ValueNode]) -> ListValueNode:
    """Return the AST node of a list."""
    return _list(values=tuple(values))


def object_node(entries: Iterable[tuple[str, ValueNode]]) -> ObjectValueNode:
    """Return the AST node of an input object with these keys and values."""
    return _object(fields=tuple([_object_field(name=name_node(key), value=value) for key, value in entries]))


def argument_node(name: str, value: ValueNode) -> ArgumentNode:
    """Return the AST node of a field's argument."""
    return _argument(name=name_node(name), value=value)


def field_node(
    name: str,
    selections: Iterable[SelectionNode] | None = None,
    *,
    arguments: Sequence[ArgumentNode] = (),
    alias: str | None = None,
) -> FieldNode:
    """Return the AST node of a field. `selections` are its subfields, or None for a scalar field."""
    return _field(
        alias=None if alias is None else name_node(alias),
        name=name_node(name),
        arguments=tuple(arguments),
        directives=(),
        selection_set=None if selections is None else _selection_set(selections=tuple(selections)),
    )


def fragment_node(type_name: str, selections: Iterable[SelectionNode]) -> InlineFragmentNode:
    """Return the AST node of an inline fragment, such as `... on Author {name}`."""
    return InlineFragmentNode(
        type_condition=NamedTypeNode(name=name_node(type_name)),
        directives=(),
        selection_set=_selection_set(selections=tuple(selections)),
    )


def query_document(*roots: FieldNode) -> DocumentNode:
    """Return an anonymous query with these root fields."""
    operation = _operation(
        operation=OperationType.QUERY,
        description=None,
        name=None,
        variable_definitions=(),
        directives=(),
        selection_set=_selection_set(selections=roots),
    )
    return _document(definitions=(operation,))


def selections(node: Node) -> Sequence[SelectionNode]:
    """Return the fields and fragments in a node's selection set, or an empty tuple if it has no selection set."""
    selected: SelectionSetNode | None = getattr(node, "selection_set", None)
    return () if selected is None else selected.selections


def fields_of(node: Node) -> list[FieldNode]:
    """Return the fields that a node selects, without its fragments."""
    return [each for each in selections(node) if isinstance(each, FieldNode)]


def key_of(node: FieldNode) -> str:
    """Return the key of a field in the server's answer: its alias, or else its name."""
    return (node.alias or node.name).value


class VectorValueNode(ListValueNode):
    """An AST node that stores a vector, or a list of vectors, as Python numbers.

    It is printed by the JSON encoder, which takes microseconds. The nodes of its numbers are made when graphql-core
    reads `values`.
    """

    def __init__(
        self,
        *,
        loc: Location | None = None,
        values: tuple[ValueNode, ...] | None = None,
        vector: list[Any] | None = None,
        is_single_row: bool = False,
    ) -> None:
        # graphql-core copies nodes with `loc` and `values`. Nodes of 3.3 are frozen.
        state = self.__dict__
        state["vector"] = vector
        state["is_single_row"] = is_single_row
        if values is not None:
            state["values"] = values
        object.__setattr__(self, "loc", loc)

    vector: list[Any] | None
    """The numbers; None in a copy that graphql-core made."""

    is_single_row = False
    """True if the numbers came as an array of shape (1, n)."""

    @cached_property
    def values(self) -> tuple[ValueNode, ...]:  # pyright: ignore[reportIncompatibleVariableOverride]
        """One node for each number."""
        return tuple(_vector_item(item) for item in self.vector or ())


VectorValueNode.kind = ListValueNode.kind


def _vector_item(item: Any) -> ValueNode:
    if is_list(item):
        return VectorValueNode(vector=item)
    return FloatValueNode(value=orjson.dumps(float(item)).decode())


LONG_LIST = 100
"""A list of at least this many strings becomes a `StringListNode`."""


class StringListNode(ListValueNode):
    """An AST node that stores a long list of strings, such as the uuids of a filter.

    The node of a uuid takes three times the memory of its string. So the nodes of the strings are made only when
    graphql-core reads `values`.
    """

    def __init__(
        self,
        *,
        loc: Location | None = None,
        values: tuple[ValueNode, ...] | None = None,
        strings: tuple[str, ...] = (),
    ) -> None:
        # graphql-core copies nodes with `loc` and `values`. Nodes of 3.3 are frozen.
        self.__dict__["strings"] = strings
        if values is not None:
            self.__dict__["values"] = values
        object.__setattr__(self, "loc", loc)

    strings: tuple[str, ...]
    """The strings; empty in a copy that graphql-core made."""

    @cached_property
    def values(self) -> tuple[ValueNode, ...]:  # pyright: ignore[reportIncompatibleVariableOverride]
        """One node for each string."""
        return tuple(map(string_node, self.strings))


StringListNode.kind = ListValueNode.kind


def print_node(node: Node) -> str:
    """Return a node as GraphQL text without optional white space. Parsing the text gives an equal AST.

    In strings, only quotes, backslashes and control characters are escaped. JSON encoders also escape other characters
    as surrogate pairs, which the server would read as two replacement characters.
    """
    try:
        return _PRINTERS[type(node)](node)
    except RecursionError:
        raise QueryValueError("the query is nested too deeply") from None


def print_short(document: DocumentNode) -> str:
    """Return a document as text for display, with long vectors cut to their first three numbers."""
    return print_node(cast("DocumentNode", visit(document, _VectorShortener())))


class _VectorShortener(Visitor):
    def enter_list_value(self, node: ListValueNode, *_: Any) -> EnumValueNode | None:
        vector = node.vector if isinstance(node, VectorValueNode) else None
        if vector is None or len(vector) <= 4:
            return None
        return EnumValueNode(value=f"[{','.join(map(str, vector[:3]))},... {len(vector)} numbers]")


_ESCAPES = {'"': '\\"', "\\": "\\\\", "\n": "\\n", "\r": "\\r", "\t": "\\t"}
_TO_ESCAPE = re.compile('["\\\\\x00-\x1f\x7f-\x9f]')


def _print_string(node: StringValueNode) -> str:
    value = node.value
    if value.isalnum():
        return f'"{value}"'
    return f'"{_TO_ESCAPE.sub(_escape, value)}"'


def _escape(match: re.Match[str]) -> str:
    char = match[0]
    return _ESCAPES.get(char) or f"\\u{ord(char):04x}"


def _print_document(node: DocumentNode) -> str:
    return " ".join([_PRINTERS[type(definition)](definition) for definition in node.definitions])


def _print_operation(node: OperationDefinitionNode) -> str:
    if node.variable_definitions or node.directives or node.operation.value != "query":
        return print_ast(node)
    if node.name is not None:
        return f"query {node.name.value}{_print_selection_set(node.selection_set)}"
    return _print_selection_set(node.selection_set)


def _print_selection_set(node: SelectionSetNode) -> str:
    return "{" + " ".join([_PRINTERS[type(item)](item) for item in node.selections]) + "}"


def _print_field(node: FieldNode) -> str:
    text = node.name.value if node.alias is None else f"{node.alias.value}:{node.name.value}"
    if node.arguments:
        text += "(" + " ".join([_print_entry(argument) for argument in node.arguments]) + ")"
    if node.directives:
        text += _print_directives(node.directives)
    return text if node.selection_set is None else text + _print_selection_set(node.selection_set)


def _print_inline_fragment(node: InlineFragmentNode) -> str:
    on: NamedTypeNode | None = node.type_condition  # may be None in 3.3, whose types say otherwise
    condition = "" if on is None else f" on {on.name.value}"
    directives = _print_directives(node.directives) if node.directives else ""
    return f"...{condition}{directives}{_print_selection_set(node.selection_set)}"


def _print_directives(nodes: Iterable[Node]) -> str:
    return " ".join([print_ast(node) for node in nodes])


def _print_entry(node: ArgumentNode | ObjectFieldNode) -> str:
    return f"{node.name.value}:{_PRINTERS[type(node.value)](node.value)}"


def _print_object(node: ObjectValueNode) -> str:
    entries = [f"{item.name.value}:{_PRINTERS[type(item.value)](item.value)}" for item in node.fields]
    return "{" + " ".join(entries) + "}"


def _print_list(node: ListValueNode) -> str:
    items: list[str] = []
    for item in node.values:  # a comprehension takes a frame for each level of a filter
        items.append(_PRINTERS[type(item)](item))  # noqa: PERF401
    return "[" + ",".join(items) + "]"


def _print_vector(node: VectorValueNode) -> str:
    return _print_list(node) if node.vector is None else orjson.dumps(node.vector, default=float).decode()


def _print_strings(node: StringListNode) -> str:
    if not node.strings:
        return _print_list(node)
    items = '","'.join([_TO_ESCAPE.sub(_escape, each) for each in node.strings])
    return f'["{items}"]'


_print_literal = attrgetter("value")


class _Printers(dict[type[Node], "Callable[[Any], str]"]):
    """The printer for each type of node; types that builders never make are printed by graphql-core."""

    def __missing__(self, kind: type[Node]) -> Callable[[Any], str]:
        return print_ast


_PRINTERS = _Printers(
    {
        ArgumentNode: _print_entry,
        BooleanValueNode: lambda node: "true" if node.value else "false",
        DocumentNode: _print_document,
        EnumValueNode: _print_literal,
        FieldNode: _print_field,
        FloatValueNode: _print_literal,
        InlineFragmentNode: _print_inline_fragment,
        IntValueNode: _print_literal,
        ListValueNode: _print_list,
        ObjectFieldNode: _print_entry,
        ObjectValueNode: _print_object,
        OperationDefinitionNode: _print_operation,
        SelectionSetNode: _print_selection_set,
        StringListNode: _print_strings,
        StringValueNode: _print_string,
        VectorValueNode: _print_vector,
    }
)


# Parse GraphQL text that may contain long vectors.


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
    """Replace the long vectors in GraphQL text with placeholders. Return the new text and the vectors.

    This speeds up parsing, because graphql-core reads text one character at a time.

    The placeholder of vector number n is the list `[n * 1e300]`, which can't be a vector. The placeholder is padded to
    the length of the vector's text, so that error locations stay the same.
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
