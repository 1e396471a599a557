"""The errors that GraphQL has for rejected calls, and for unknown names, which messages may leave without a value."""

from __future__ import annotations

import difflib
import re
from typing import TYPE_CHECKING, Any, cast

from graphql import (
    FieldNode,
    GraphQLError,
    NamedTypeNode,
    OperationDefinitionNode,
    Visitor,
    get_location,
    get_named_type,
    is_object_type,
    is_union_type,
    validate,
    visit,
)
from graphql.validation import FieldsOnCorrectTypeRule, KnownTypeNamesRule, PossibleFragmentSpreadsRule, ScalarLeafsRule

from weaviate._core.definitions import referred_classes
from weaviate._server.catalog import Catalog, find_class, read_classes, read_meta
from weaviate.gql.document import parse_document, print_node, selections
from weaviate.gql.validation import ServerClasses, document_shape, is_about_addition
from weaviate.types import is_list, is_object

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator, Sequence

    from graphql import GraphQLSchema, GraphQLUnionType
    from graphql.language import DocumentNode, Node

    from weaviate.connect.flow import Flow
    from weaviate.connect.server_apis import ServerApis
    from weaviate.search.fields import Field, Selection
    from weaviate.types import JsonObject


_PREFIXES = ("aggregate: ", "parse params: ", "extract filters: ")
_UNKNOWN_IN_FILTER = "no such prop with name"


def error_of(reason: str, document: DocumentNode, root: Field, query: Field) -> JsonObject:
    """Return the GraphQL error for a rejected call."""
    for prefix in _PREFIXES:
        reason = reason.removeprefix(prefix)
    if reason.startswith(_UNKNOWN_IN_FILTER) and query.arguments.get("where"):
        reason = f"invalid 'where' filter: {reason}"
    return {"locations": _locations(document, query.key), "message": reason, "path": [root.key, query.key]}


def _locations(document: DocumentNode, key: str) -> list[JsonObject]:
    """Return the location of the first field with this alias or name."""
    if document.definitions[0].loc is None:
        document = parse_document(print_node(document))
    for definition in document.definitions:
        if isinstance(definition, OperationDefinitionNode):
            for field in _fields(definition):
                if key in {field.name.value, field.alias and field.alias.value} and field.loc is not None:
                    place = get_location(field.loc.source, field.loc.start)
                    return [{"column": place.column, "line": place.line}]
    return []


def _fields(node: Node) -> Iterator[FieldNode]:
    for item in selections(node):
        if isinstance(item, FieldNode):
            yield item
        yield from _fields(item)


def fields_without_values(
    selection: Selection, objects: Sequence[JsonObject], *, is_nested: bool = False
) -> Iterator[bool]:
    """Return an item for each selected field that has no value in any object, and so may not exist.

    It is True if only the class definition can tell. Servers refuse unknown properties, but not unknown nested fields,
    and they make a first capital small.
    """
    for field in selection.every_field():
        if field.selection is None:
            if objects and objects[0].get(field.key) is not None:
                continue
            if field.name != "__typename" and all(item.get(field.key) is None for item in objects):
                yield is_nested or field.name[0].isupper()
            continue
        values = [item.get(field.key) for item in objects]
        inner = [item for value in values for item in (value if is_list(value) else [value]) if is_object(item)]
        if field.name == "_additional":
            yield from (False for _ in fields_without_values(field.selection, inner))
        else:
            yield from fields_without_values(field.selection, inner, is_nested=not field.selection.by_class)
    if len(selection.by_class) > 1:
        yield False  # the objects don't tell their classes


def is_unknown_class(error: JsonObject) -> bool:
    """Return True for an error of `name_errors` that is about a class."""
    return _UNKNOWN_CLASS.match(error["message"]) is not None


def name_errors(document: DocumentNode, schema: GraphQLSchema | None) -> list[JsonObject]:
    """Return the errors that GraphQL has for unknown classes, properties and other fields."""
    if schema is None:
        return [{"locations": [], "message": "the server has no classes: create a class first", "path": None}]
    errors = validate(schema, document, _RULES)
    if errors and document.definitions[0].loc is None:
        errors = validate(schema, parse_document(print_node(document)), _RULES)
    return [{"path": None, **error.formatted} for error in errors]


_UNKNOWN_CLASS = re.compile(
    "Unknown type .[A-Z]|Cannot query field .[A-Z][0-9A-Za-z_]*. on type .(Get|Aggregate)ObjectsObj"
)


class _SelectionsRule(ScalarLeafsRule):
    """References need selected fields. Messages return nested objects, places and phone numbers as a whole too."""

    def enter_field(self, node: FieldNode, *args: Any) -> None:
        type_ = cast("Any", self.context).get_type()
        named: Any = None if type_ is None else cast("Any", get_named_type(type_))
        if node.selection_set is None and is_union_type(named):
            name, example = node.name.value, _example(named)
            reason = f'Field "{name}" is a cross-reference: select fields of its class, as in "{name} {{ {example} }}".'
            self.report_error(GraphQLError(reason, node))
        elif node.selection_set is not None or not is_object_type(named):
            super().enter_field(node, *args)


def _example(reference: GraphQLUnionType) -> str:
    target = reference.types[0]
    field = next((name for name in target.fields if name != "_additional"), "_additional { id }")
    return f"... on {target.name} {{ {field} }}"


_RULES = (FieldsOnCorrectTypeRule, KnownTypeNamesRule, PossibleFragmentSpreadsRule, _SelectionsRule)


# Find unknown classes and properties in a query, which messages refuse in other words or leave without a value.


class KnownNames:
    """Checks the names in the queries of one credential, by the definitions of the classes that each query names.

    Every error comes from definitions that were just fetched. Only that a query had no error is remembered, until that
    expires or the client changes the schema. Safe for use by several threads.
    """

    def __init__(self, apis: ServerApis, catalog: Catalog | None = None) -> None:
        self.tables = apis.message_tables
        self._catalog = catalog or Catalog(apis)

    def errors(self, document: DocumentNode, *, fresh: bool = False) -> Flow[list[JsonObject]]:
        """Return the errors that GraphQL has for unknown names. Raises the error of a look-up that fails.

        `fresh` fetches the definitions even if the query was valid a moment ago.
        """
        shape = document_shape(document)
        before, is_current = self._catalog.recall(shape)
        if is_current and not fresh:
            return []
        errors: list[JsonObject] = []

        def check() -> Flow[ServerClasses | None]:
            names = _ClassNames.of(document)
            definitions = yield from _fetch(names)
            is_same = is_current and before.definitions == definitions
            classes = before if is_same else ServerClasses(definitions, (yield from read_meta()))
            found = [] if classes == before else (yield from _explained_errors(document, classes, names))
            errors.extend(error for error in found if not is_about_addition(error["message"], self.tables))
            return None if errors else classes

        yield from self._catalog.learn(shape, check())
        return errors


def _fetch(names: Iterable[str]) -> Flow[dict[str, JsonObject]]:
    found: dict[str, JsonObject] = {}
    for name in names:
        if "class" in (definition := (yield from find_class(name)) or {}):
            found[name] = definition
    return found


def _explained_errors(document: DocumentNode, classes: ServerClasses, names: list[str]) -> Flow[list[JsonObject]]:
    """Return the errors of a document. Only for an unknown class, the list of all confirms it and has similar names."""

    def errors_with(definitions: dict[str, JsonObject]) -> list[JsonObject]:
        targets = {name: {"class": name} for name in sorted(referred_classes(*definitions.values()))}
        return name_errors(document, ServerClasses(targets | definitions, classes.meta).schema)

    known = classes.definitions
    errors = errors_with(known)
    if any("reference" in error["message"] or "Obj'" in error["message"] for error in errors):
        # The advice for a reference names properties of its classes.
        known = (yield from _fetch(sorted(referred_classes(*known.values()) - known.keys()))) | known
        errors = errors_with(known)
    if known and not any(map(is_unknown_class, errors)):
        return errors
    by_name = yield from read_classes()
    similar = [match for name in names or [""] for match in difflib.get_close_matches(name, by_name, cutoff=0)]
    return errors_with({name: by_name[name] for name in similar} | known)


class _ClassNames(Visitor):
    """Collects the fields below `Get` and `Aggregate`, and the types of fragments."""

    def __init__(self) -> None:
        super().__init__()
        self._names: dict[str, None] = {}

    @classmethod
    def of(cls, document: DocumentNode) -> list[str]:
        visit(document, visitor := cls())
        return [name for name in visitor._names if name]

    def enter_field(self, node: FieldNode, *context: Any) -> None:
        name = node.name.value
        parents = [item.name.value for item in context[-1] if isinstance(item, FieldNode)]
        # A field without a parent is a root field, or stands in a fragment.
        if parents in (["Get"], ["Aggregate"]) or not (parents or name in _ROOTS or name[0].islower()):
            self._names["" if name[0] == "_" else name[0].upper() + name[1:]] = None

    def enter_named_type(self, node: NamedTypeNode, key: str, *_: Any) -> None:
        if key == "type_condition":
            self._names[node.name.value.lstrip("_")] = None

    def enter_argument(self, *_: Any) -> Any:
        return self.SKIP


_ROOTS = frozenset({"Aggregate", "Explore", "Get"})
