"""The fields that a query selects: properties, references and `_additional`."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, fields
from functools import lru_cache
from typing import Any, TypeAlias, cast

from graphql import ArgumentNode, GraphQLError, NamedTypeNode, SelectionNode, ValueNode, parse
from graphql.language import FieldNode, InlineFragmentNode, OperationDefinitionNode, SelectionSetNode

from weaviate._core.hints import did_you_mean, with_regeneration
from weaviate.exceptions import AdditionalPropertiesException, QueryAttributeError, QueryTypeError, QueryValueError
from weaviate.gql.argument_checker import ArgumentChecker, ResultField, json_value, wrong_type
from weaviate.gql.document import argument_node, checked_name, field_node, fragment_node, key_of, print_node, selections
from weaviate.types import is_list, is_list_or_tuple, is_mapping


@dataclass
class LinkTo:
    """Properties of the objects that a cross-reference points to.

    >>> import weaviate
    >>> from weaviate.gql.get import LinkTo
    >>> client = weaviate.Client(":memory:")
    >>> client.query.get("Article", ["title", LinkTo("hasAuthor", "Author", ["name"])]).build()
    '{Get{Article{title hasAuthor{... on Author{name}}}}}'
    """

    link_on: str
    linked_class: str
    properties: Properties

    def node(self) -> FieldNode:
        """Return the AST node that selects the cross-reference and its properties."""
        linked_class = checked_name(self.linked_class, "the name of a class")
        link_on = checked_name(self.link_on, "the name of a property")
        selected = property_nodes(self.properties)
        if not selected:
            raise QueryAttributeError(f"the link {link_on} to {linked_class} selects nothing: give properties")
        return field_node(link_on, [fragment_node(linked_class, selected)])

    def __str__(self) -> str:
        return print_node(self.node())


Properties: TypeAlias = str | LinkTo | Sequence[str | LinkTo]

ALL_PROPERTIES = "__allProperties"
"""The field that `with_all_properties` selects. Only this client knows it, and GraphQL reserves such names."""

_ONLY_STRINGS = frozenset({str})


def property_nodes(properties: Any) -> list[SelectionNode]:
    """Return the AST nodes that select `properties`: a string such as "title", a `LinkTo`, or a list of both kinds."""
    if properties is None:
        return []
    if is_list(properties) and _ONLY_STRINGS.issuperset(map(type, properties)):
        return [*_parse_strings(*properties)]
    if isinstance(properties, (str, LinkTo)):
        properties = [properties]
    if not is_list_or_tuple(properties):
        raise wrong_type(properties, "str, LinkTo or a list of them", "properties")
    for item in properties:
        if not isinstance(item, (str, LinkTo)):
            if hasattr(item, "_filter_key"):
                raise QueryTypeError("a typed property needs the typed class: get(Article, ...), without quotes")
            raise wrong_type(item, "str or LinkTo", "a property")
    return parse_selections(properties)


@lru_cache(maxsize=256)
def _parse_strings(*texts: str) -> tuple[SelectionNode, ...]:
    return tuple(parse_selections(texts))


def parse_selections(items: Sequence[str | LinkTo]) -> list[SelectionNode]:
    """Parse a list of selected fields. One field may be split over several texts: "hasAuthor {", "...", "}"."""
    nodes: list[SelectionNode] = []
    try:
        for item in items:
            nodes.extend(parse_selection(item) if isinstance(item, str) else [item.node()])
    except QueryValueError:
        try:
            return list(parse_selection(" ".join(map(str, items))))
        except QueryValueError:
            pass
        raise  # the error of the single text is clearer
    return nodes


@lru_cache(maxsize=1024)
def parse_selection(text: str) -> tuple[SelectionNode, ...]:
    """Parse selected fields, such as "title" or "hasAuthor { ... on Author { name } }". Blank text selects nothing."""
    stripped = text.strip()
    if not stripped:
        return ()
    if stripped == "*":
        raise QueryValueError("a query can't select '*': list the properties, or call with_all_properties()")
    if stripped.isidentifier() and stripped.isascii():
        return (field_node(stripped),)
    try:
        document = parse(f"{{{text}}}", no_location=True)
    except (GraphQLError, RecursionError) as error:
        reason = getattr(error, "message", "nested too deeply")
        raise QueryValueError(f"the property {text!r} is not valid GraphQL: {reason}") from None
    definition = document.definitions[0]
    if len(document.definitions) != 1 or not isinstance(definition, OperationDefinitionNode):
        raise QueryValueError(f"the property {text!r} has unbalanced braces")
    selections = tuple(definition.selection_set.selections)
    if _has_empty_braces(selections):
        raise QueryValueError(f"the property {text!r} has empty braces, which servers refuse")
    return selections


def _has_empty_braces(selections: Sequence[SelectionNode]) -> bool:
    nested = [node.selection_set for node in selections if isinstance(node, (FieldNode, InlineFragmentNode))]
    return not selections or any(_has_empty_braces(inner.selections) for inner in nested if inner is not None)


def merge(selections: Sequence[SelectionNode]) -> tuple[SelectionNode, ...]:
    """Merge fields of the same name, and fragments on the same class.

    If a query repeats a field or a fragment, servers resolve only its first occurrence.
    """
    if len(selections) == 1:
        return (selections[0],)
    merged: dict[object, SelectionNode] = {}
    for index, node in enumerate(selections):
        key = (node.alias or node.name).value if type(node) is FieldNode else _key(node, index)
        known = merged.get(key)
        merged[key] = node if known is None else _union(known, node)
    return tuple(merged.values())


def _key(node: SelectionNode, index: int) -> object:
    if isinstance(node, InlineFragmentNode):
        on: NamedTypeNode | None = node.type_condition  # may be None in 3.3, whose types say otherwise
        return "fragment", None if on is None else on.name.value
    return "other", index


def _union(first: SelectionNode, second: SelectionNode) -> SelectionNode:
    inner = merge([*selections(first), *selections(second)])
    if isinstance(first, FieldNode) and isinstance(second, FieldNode):
        if first.name != second.name or (first.arguments and second.arguments and first.arguments != second.arguments):
            name = (first.alias or first.name).value
            raise QueryValueError(
                f"{name!r} is selected twice with different arguments: select it once, or send a second query"
            )
        return FieldNode(
            alias=first.alias,
            name=first.name,
            arguments=first.arguments or second.arguments,
            directives=first.directives,
            selection_set=SelectionSetNode(selections=inner) if inner else None,
        )
    if isinstance(first, InlineFragmentNode):
        return InlineFragmentNode(
            type_condition=first.type_condition,
            directives=first.directives,
            selection_set=SelectionSetNode(selections=inner),
        )
    return first


@dataclass
class AdditionalProperties:
    """Flags that select common `_additional` properties. `str()` returns their text in a query."""

    uuid: bool = False
    vector: bool = False
    creationTimeUnix: bool = False  # noqa: N815 - v3's names
    lastUpdateTimeUnix: bool = False  # noqa: N815
    distance: bool = False
    certainty: bool = False
    score: bool = False
    explainScore: bool = False  # noqa: N815

    def names(self) -> list[str]:
        """Return the server's names of the selected properties."""
        selected = [field.name for field in fields(self) if getattr(self, field.name)]
        return ["id" if name == "uuid" else name for name in selected]

    def __str__(self) -> str:
        names = self.names()
        return f" _additional{{{' '.join(names)}}} " if names else ""


class AdditionalSelection:
    """Collects the `_additional` fields that the calls of `with_additional` select for one query."""

    def __init__(self, checker: ArgumentChecker) -> None:
        self._checker = checker
        self._nodes: list[SelectionNode] = []
        self._properties: AdditionalProperties | None = None

    def add(self, properties: Any) -> None:
        """Add fields to the `_additional` selection, in any form that `with_additional` accepts.

        An `AdditionalProperties` object replaces the `AdditionalProperties` object of an earlier call. Mixing such an
        object with strings, lists, dicts or tuples raises `AdditionalPropertiesException`.
        """
        if isinstance(properties, AdditionalProperties):
            named = [
                node
                for node in self._nodes
                if getattr(getattr(node, "name", None), "value", "") not in {"generate", "rerank"}
            ]
            if named:
                raise AdditionalPropertiesException(str(len(named)), str(properties))
            self._properties = properties
        else:
            added = additional_nodes(properties, self._checker)
            if self._properties is not None:
                raise AdditionalPropertiesException(str(properties), str(self._properties))
            self._nodes.extend(added)

    def add_node(self, node: SelectionNode) -> None:
        """Add a field such as `generate` or `rerank`, which may also be combined with `AdditionalProperties`."""
        self._nodes.append(node)

    def remove(self, key: str) -> None:
        """Remove the fields that have this key in the answer."""
        self._nodes = [node for node in self._nodes if not (isinstance(node, FieldNode) and key_of(node) == key)]

    def copy(self) -> AdditionalSelection:
        """Return an independent copy."""
        copy = AdditionalSelection(self._checker)
        copy._nodes, copy._properties = list(self._nodes), self._properties
        return copy

    def selection(self) -> list[SelectionNode]:
        """Return a list with the AST node of `_additional`, or an empty list if nothing is selected."""
        if self._properties is None and not self._nodes:
            return []
        names = [] if self._properties is None else self._properties.names()
        nodes = [*map(field_node, names), *self._nodes]
        return [field_node("_additional", merge(nodes))] if nodes else []


def additional_nodes(properties: Any, checker: ArgumentChecker) -> list[SelectionNode]:
    """Return the AST nodes of the fields that `properties` selects in `_additional`.

    `properties` is a name ("id"), a list of names, a dict of names and their fields
    (`{"classification": ["completed"]}`), or a pair of such a dict with one key and the arguments of that field.
    """
    nodes = _additional_nodes(properties, checker)
    if checker.strict:
        _check_fields(nodes, checker.tables.ADDITIONAL, "_additional")
    return nodes


def _additional_nodes(properties: Any, checker: ArgumentChecker) -> list[SelectionNode]:
    if isinstance(properties, str):
        return list(parse_selection(properties))
    if is_mapping(properties):
        return [_field_with_fields(name, properties[name]) for name in sorted(properties, key=str)]
    if isinstance(properties, tuple):
        return [_field_with_arguments(cast("tuple[Any, ...]", properties), checker)]
    if is_list(properties):
        if not all(isinstance(name, str) for name in properties):
            raise QueryTypeError("additional properties in a list must be str")
        return [*_parse_strings(*sorted(properties))]
    raise wrong_type(properties, "str, list, dict, tuple or AdditionalProperties", "additional properties")


def _field_with_arguments(pair: tuple[Any, ...], checker: ArgumentChecker) -> FieldNode:
    if len(pair) != 2 or not all(isinstance(part, Mapping) for part in pair) or len(pair[0]) != 1:
        raise QueryTypeError(
            "additional properties as a tuple must be ({name: fields}, {argument: value}) with one name"
        )
    selected, arguments = pair
    ((name, inner),) = selected.items()
    known = checker.tables.ADDITIONAL.get(name)
    types: Mapping[str, str] = {} if known is None else known.arguments
    return _field_with_fields(
        name,
        inner,
        [
            argument_node(checked_name(key, "an argument"), _argument(key, value, name, types, checker))
            for key, value in sorted(arguments.items(), key=str)
        ],
    )


def _argument(key: str, value: Any, name: str, types: Mapping[str, str], checker: ArgumentChecker) -> ValueNode:
    if key in types:
        return checker.check(types[key])(value, f"_additional.{name}({key})")
    if checker.strict:
        raise QueryValueError(
            with_regeneration(f"_additional.{name} has no argument {key!r}{did_you_mean(key, types)}")
        )
    return json_value(value, key)


def _field_with_fields(name: Any, selected: Any, arguments: Sequence[ArgumentNode] = ()) -> FieldNode:
    checked_name(name, "an additional property")
    texts = [selected] if isinstance(selected, str) else selected
    if not is_list_or_tuple(texts):
        raise wrong_type(selected, "a name or a list of names", f"_additional.{name}")
    for item in texts:
        if not isinstance(item, str):
            raise wrong_type(item, "str", f"a field of _additional.{name}")
    nodes = parse_selections(texts)
    if not nodes:
        raise QueryAttributeError(f"_additional.{name} selects nothing: give its fields")
    return field_node(name, nodes, arguments=arguments)


def _check_fields(nodes: Iterable[SelectionNode], known: Mapping[str, ResultField], path: str) -> None:
    """Raise `QueryValueError` for selected fields and arguments that do not match the generated table `known`.

    A table with the key "*" has user-defined field names, and is not checked.
    """
    if "*" in known:
        return
    for node in nodes:
        if not isinstance(node, FieldNode) or node.name.value == "__typename":
            continue
        name = node.name.value
        if name not in known:
            raise QueryValueError(with_regeneration(f"{path} has no field {name!r}{did_you_mean(name, known)}"))
        for argument in node.arguments or ():
            if argument.name.value not in known[name].arguments:
                raise QueryValueError(f"{path}.{name} has no argument {argument.name.value!r}")
        inner = known[name].selection
        if (inner is None) != (node.selection_set is None):
            problem = "has no fields to select" if inner is None else "needs the fields to select"
            raise QueryValueError(f"{path}.{name} {problem}")
        if inner is not None and node.selection_set is not None:
            _check_fields(node.selection_set.selections, inner, f"{path}.{name}")
