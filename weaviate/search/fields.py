"""The fields that a GraphQL document selects, with variables, fragments, directives and aliases resolved."""

from __future__ import annotations

from collections import Counter
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, Any, Self, TypeVar, cast

from graphql import (
    BooleanValueNode,
    DocumentNode,
    EnumValueNode,
    FieldNode,
    FloatValueNode,
    FragmentDefinitionNode,
    FragmentSpreadNode,
    InlineFragmentNode,
    IntValueNode,
    ListValueNode,
    ObjectValueNode,
    OperationDefinitionNode,
    OperationType,
    StringValueNode,
    VariableNode,
)

from weaviate._core.hints import with_regeneration
from weaviate.connect.message_tables import INSTALLED, MessageTables
from weaviate.exceptions import GraphQLRequiredError, QueryTypeError, QueryValueError
from weaviate.gql.argument_checker import json_value
from weaviate.gql.document import (
    VectorValueNode,
    argument_node,
    enum_node,
    field_node,
    fragment_node,
    list_node,
    object_node,
    query_document,
)
from weaviate.types import is_list, is_mapping

if TYPE_CHECKING:
    from collections.abc import Callable, Container, Iterable, Iterator, Mapping, Sequence

    from graphql.language import (
        ArgumentNode,
        DirectiveNode,
        NamedTypeNode,
        ObjectFieldNode,
        SelectionNode,
        SelectionSetNode,
        ValueNode,
    )

    from weaviate.types import JsonObject

T = TypeVar("T")

_MOST_FIELDS = 10_000
"""The fields that fragments may add to a document. Those that use each other double it with each level."""


class EnumName(str):
    """A value of an enum. Unlike other strings, it is printed without quotes."""

    __slots__ = ()


@dataclass(frozen=True, slots=True)
class Selection:
    """The fields selected of one object, sorted by their keys as servers sort them.

    `by_class` has what `... on Author {}` selects, by the name of the class.
    """

    fields: tuple[Field, ...] = ()
    by_class: Mapping[str, Selection] = field(default_factory=dict[str, "Selection"])

    def of(self, class_name: str) -> Selection:
        """Return the selection for an object of this class."""
        if class_name not in self.by_class:
            return self
        others = {name: selection for name, selection in self.by_class.items() if name != class_name}
        return merged([replace(self, by_class=others), self.by_class[class_name]])

    def of_any(self) -> Selection:
        """Return the selection for an object with one possible type. Type conditions are ignored."""
        if not self.by_class:
            return self
        return merged([replace(self, by_class={}), *(selection.of_any() for selection in self.by_class.values())])

    def every_field(self) -> Iterator[Field]:
        """Return the fields for all classes, without merging them."""
        yield from self.fields
        for selection in self.by_class.values():
            yield from selection.every_field()

    def size(self) -> int:
        """Return the number of fields at any depth."""
        return sum(1 if item.selection is None else 1 + item.selection.size() for item in self.every_field())


@dataclass(frozen=True, slots=True)
class Field:
    """A selected field; `key` is its alias or name. `tables` describe the messages that it is translated to."""

    name: str
    key: str
    arguments: Mapping[str, Any]
    selection: Selection | None
    tables: MessageTables = INSTALLED

    @property
    def fields(self) -> tuple[Field, ...]:
        """The fields that are selected below this one, whatever their type conditions."""
        return () if self.selection is None else self.selection.of_any().fields


def select(fields: Iterable[Field], type_name: str, value_of: Callable[[Field], Any]) -> JsonObject:
    """Return the value of each field by its key. `__typename` is the name of the type with these fields."""
    return {field.key: type_name if field.name == "__typename" else value_of(field) for field in fields}


def select_from(values: Mapping[str, Any], fields: Iterable[Field], type_name: str) -> JsonObject:
    """Return the selected ones of `values`, None for those that are missing."""
    return select(fields, type_name, lambda field: values.get(field.name))


def merged(selections: Iterable[Selection]) -> Selection:
    """Merge selections. Fields with the same key are merged too."""
    fields: dict[str, Field] = {}
    by_class: dict[str, Selection] = {}
    for selection in selections:
        for item in selection.fields:
            known = fields.get(item.key)
            fields[item.key] = item if known is None else _union(known, item)
        for name, inner in selection.by_class.items():
            by_class[name] = merged([by_class[name], inner]) if name in by_class else inner
    return Selection(tuple(map(fields.__getitem__, sorted(fields))), by_class)


def _union(first: Field, second: Field) -> Field:
    if first.name != second.name or first.arguments != second.arguments:
        raise QueryValueError(f"{first.key!r} is selected twice, and differently: give one of them an alias")
    if first.selection is None or second.selection is None:
        return first
    return replace(first, selection=merged([first.selection, second.selection]))


def selected_fields(
    document: DocumentNode, variables: Mapping[str, Any], operation_name: str | None, tables: MessageTables = INSTALLED
) -> Selection:
    """Return the root fields of the named operation, or of the only one."""
    operations = [node for node in document.definitions if isinstance(node, OperationDefinitionNode)]
    named = [node for node in operations if node.name is not None and node.name.value == operation_name]
    chosen = named if operation_name else operations
    if len(chosen) != 1:
        raise QueryValueError(
            f"the document has no operation {operation_name!r}"
            if operation_name
            else f"the document has {len(operations)} operations: give the name of one"
        )
    operation = chosen[0]
    if operation.operation is not OperationType.QUERY:
        raise QueryValueError(f"the server has queries only, no {operation.operation.value}")
    values = {
        definition.variable.name.value: _literal(cast("ValueNode", definition.default_value), {})
        for definition in operation.variable_definitions or ()
        if definition.default_value is not None
    }
    fragments = {node.name.value: node for node in document.definitions if isinstance(node, FragmentDefinitionNode)}
    return _Reader(fragments, {**values, **variables}, tables).selection(operation.selection_set)


def document_of(roots: Iterable[Field]) -> DocumentNode:
    """Return the document with these root fields. The reverse of `selected_fields`."""
    return query_document(*map(node_of, roots))


def node_of(item: Field) -> FieldNode:
    """Return the node of a field."""
    arguments = [argument_node(name, value_node(value)) for name, value in item.arguments.items() if value is not None]
    selections = None if item.selection is None else _selection_nodes(item.selection)
    return field_node(item.name, selections, arguments=arguments, alias=None if item.key == item.name else item.key)


def _selection_nodes(selection: Selection) -> list[SelectionNode]:
    fragments = [fragment_node(name, _selection_nodes(inner)) for name, inner in selection.by_class.items()]
    return [*map(node_of, selection.fields), *fragments]


def value_node(value: Any) -> ValueNode:
    """Return the node for the value of an argument. The reverse of `entries`."""
    if is_mapping(value):
        return object_node((key, value_node(item)) for key, item in value.items() if item is not None)
    if is_list(value):
        return VectorValueNode(vector=value) if value and type(value[0]) is float else list_node(map(value_node, value))
    return enum_node(str(value)) if isinstance(value, EnumName) else json_value(value, "an argument")


class _Reader:
    def __init__(
        self, fragments: Mapping[str, FragmentDefinitionNode], variables: Mapping[str, Any], tables: MessageTables
    ) -> None:
        self._tables = tables
        self._fragments = fragments
        self._variables = variables
        self._open: list[str] = []
        self._resolved: dict[str, tuple[Selection, int]] = {}
        self._spread_fields = 0

    def selection(self, node: SelectionSetNode) -> Selection:
        fields: list[Field] = []
        parts: list[Selection] = []
        for item in node.selections:
            if item.directives and not all(map(self._includes, item.directives)):
                continue
            if isinstance(item, FieldNode):
                fields.append(self._field(item))
            elif isinstance(item, FragmentSpreadNode):
                parts.append(self._spread(item.name.value))
            elif isinstance(item, InlineFragmentNode):
                parts.append(self._typed(item.type_condition, item.selection_set))
        own = Selection(tuple(fields))
        return merged([own, *parts]) if parts or len(fields) > 1 else own

    def _field(self, node: FieldNode) -> Field:
        return Field(
            node.name.value,
            (node.alias or node.name).value,
            entries(node.arguments, self._variables) if node.arguments else {},
            None if node.selection_set is None else self.selection(node.selection_set),
            self._tables,
        )

    def _spread(self, name: str) -> Selection:
        if name not in self._fragments:
            raise QueryValueError(f"the fragment {name!r} is not defined")
        if name in self._open:
            raise QueryValueError(f"the fragment {name!r} contains itself")
        if name not in self._resolved:
            self._open.append(name)
            fragment = self._fragments[name]
            selection = self._typed(fragment.type_condition, fragment.selection_set)
            self._resolved[self._open.pop()] = selection, selection.size()
        selection, size = self._resolved[name]
        self._spread_fields += size or 1
        if self._spread_fields > _MOST_FIELDS:
            raise QueryValueError(f"the fragments select more than {_MOST_FIELDS} fields: divide the query")
        return selection

    def _typed(self, condition: NamedTypeNode | None, node: SelectionSetNode) -> Selection:
        selection = self.selection(node)
        if condition is None or not (selection.fields or selection.by_class):
            return selection
        # Servers call the type of a class `String` `_String`; no class has a name that begins with _.
        name = condition.name.value.lstrip("_")
        return Selection((), {name: selection.of(name)})

    def _includes(self, directive: DirectiveNode) -> bool:
        name, arguments = directive.name.value, entries(directive.arguments or (), self._variables)
        if name not in {"include", "skip"} or len(arguments) != 1 or type(arguments.get("if")) is not bool:
            raise QueryValueError(f"the directive @{name} is invalid: use @include or @skip, with (if: true) or false")
        return arguments["if"] is not (name == "skip")


def entries(nodes: Sequence[ArgumentNode | ObjectFieldNode], variables: Mapping[str, Any]) -> JsonObject:
    """Return the values of arguments, or of the fields of an input object, in plain Python."""
    values = {item.name.value: _literal(item.value, variables) for item in nodes}
    if len(values) < len(nodes):
        ((name, _),) = Counter(item.name.value for item in nodes).most_common(1)
        raise QueryValueError(f"{name} is given twice: remove one")
    return values


def _literal(node: ValueNode, variables: Mapping[str, Any]) -> Any:
    """Return the value of a node in plain Python."""
    if isinstance(node, IntValueNode) and len(node.value) < 400:  # longer ones are infinite, and `int` may refuse them
        return int(node.value)
    if isinstance(node, ObjectValueNode):
        return entries(node.fields, variables)
    if isinstance(node, ListValueNode):
        vector = node.vector if isinstance(node, VectorValueNode) else None
        return [_literal(item, variables) for item in node.values] if vector is None else vector
    if isinstance(node, (StringValueNode, BooleanValueNode)):
        return node.value
    if isinstance(node, EnumValueNode):
        return EnumName(node.value)
    if isinstance(node, (FloatValueNode, IntValueNode)):
        return float(node.value)
    return _variable(node.name.value, variables) if isinstance(node, VariableNode) else None


def _variable(name: str, variables: Mapping[str, Any]) -> Any:
    if name not in variables:
        raise QueryValueError(f"the variable ${name} has no value")
    return variables[name]


@dataclass(frozen=True, slots=True)
class Untranslated:
    """Stands in a message for a key that may be a new field, or with `is_choice` for what may be a new enum value.

    `new_fields.completed` converts it, or raises `error` if this message has no such thing.
    """

    path: str
    value: Any
    error: Exception
    is_choice: bool = False


class Content:
    """The keys of an argument. A `with` block must take each of them, or it raises an error for the unknown ones.

    Servers ignore the fields of a message that they don't know, so a forgotten key would give a wrong result.
    """

    def __init__(self, name: str, content: Any, tables: MessageTables = INSTALLED, *, is_class: bool = False) -> None:
        if not is_mapping(content):
            raise QueryTypeError(f"{name} must be an object, {type(content).__name__} was given")
        self.name = name
        self.tables = tables
        self._prefix = "" if is_class else f"{name}."
        self._rest = {key: value for key, value in content.items() if value is not None}

    def __contains__(self, key: object) -> bool:
        return key in self._rest

    def among(self, keys: Container[str]) -> list[str]:
        """Return those of the keys that are given and not yet taken."""
        return [key for key in self._rest if key in keys]

    def left(self) -> list[str]:
        """Return the keys that are not yet taken."""
        return list(self._rest)

    def take(self, key: str) -> Any:
        """Return the value of a key, None if it is missing."""
        return self._rest.pop(key, None)

    def take_int(self, key: str) -> int | None:
        """Return the value of a key that must be a whole number."""
        value = self.take(key)
        if value is not None and type(value) is not int:
            raise QueryTypeError(f"{self.name}.{key} must be a whole number, {value!r} was given")
        return value

    def take_count(self, key: str) -> int | None:
        """Return the value of a key for a field without a sign."""
        value = self.take_int(key)
        if value is not None and not 0 <= value < 2**31:
            raise QueryValueError(f"{self.name}.{key} is {value}: it must be between 0 and {2**31 - 1}")
        return value

    def take_list(self, key: str) -> list[Any]:
        """Return the value of a key as a list. A single value becomes a list, as in GraphQL."""
        value = self.take(key)
        return [] if value is None else value if is_list(value) else [value]

    def take_choice(self, key: str, choices: Mapping[str, str], *, required: bool = False) -> Any:
        """Return what `choices` has for the value of a key, None if it is missing."""
        value = self.take(key)
        if (required or value is not None) and str(value) not in choices:
            error = QueryValueError(f"{self.name}.{key} is {value!r}: it must be one of {', '.join(choices)}")
            if value is None or not self.tables.is_addition(value):
                raise error
            return Untranslated(f"{self._prefix}{key}", value, error, is_choice=True)
        return None if value is None else choices[value]

    def take_new(self, keys: Container[str] | None = None) -> Any:
        """Return the keys that are left and may be new fields, or are among `keys`, as a part of a message."""
        new = list(filter(self.tables.is_addition, self._rest)) if keys is None else self.among(keys)
        return {key: Untranslated(f"{self._prefix}{key}", self.take(key), self._unknown(key)) for key in new}

    def _unknown(self, key: str) -> QueryTypeError:
        return QueryTypeError(with_regeneration(f"{self.name} has no key {key!r}"))

    def translate(self, key: str, message_of: Callable[[Content], object]) -> Any:
        """Return the message for the object that a key has, None if it is missing. Messages leave out None."""
        value = self.take(key)
        return None if value is None else translated(f"{self._prefix}{key}", value, message_of, self.tables)

    def translate_each(self, key: str, message_of: Callable[[Content], T]) -> list[T]:
        """Return a message for each object in the list that a key has."""
        items = enumerate(self.take_list(key))
        return [translated(f"{self._prefix}{key}[{index}]", item, message_of, self.tables) for index, item in items]

    def refuse(self, key: str) -> None:
        """Raise `GraphQLRequiredError` if this key is given, because search messages don't support it."""
        if self._rest.pop(key, None):
            raise GraphQLRequiredError(f"{self.name}.{key}")

    def __enter__(self) -> Self:
        return self

    def __exit__(self, kind: object, *_: object) -> None:
        if kind is None and self._rest:
            raise self._unknown(next(iter(self._rest)))


def translated(name: str, value: Any, message_of: Callable[[Content], T], tables: MessageTables = INSTALLED) -> T:
    """Return the message for an argument. Raises `QueryTypeError` for keys that `message_of` does not take."""
    with Content(name, value, tables) as content:
        message = message_of(content)
        if tables.additions and type(message) is dict:
            cast("JsonObject", message).update(content.take_new())
        return cast("T", message)
