"""Check rules that the builders and the GraphQL schema miss: for cursors, prompts, vectors and computed class names."""

import re
from collections.abc import Collection, Iterator, Mapping
from typing import Any

from graphql import DocumentNode, FieldNode, value_from_ast_untyped

from weaviate._core.definitions import properties_by_name
from weaviate.cli.check.vector_names import in_searches, unknown_vectors
from weaviate.gql.document import fields_of
from weaviate.gql.selection import ALL_PROPERTIES
from weaviate.gql.validation import argument_errors, class_fields, no_property
from weaviate.search.generative import prompt_properties
from weaviate.types import JsonObject, is_object

ANY_CLASS = "the schema has"
CURSOR_CONFLICT = "after can't be combined with "
_STAND_IN = re.compile(r"[sS]tandIn\d+")
_MISSING_NAME = re.compile(r"(?:Cannot query field '|has no (?:property|method) )(\w+)")
_NOT_PROPERTIES = frozenset({ALL_PROPERTIES, "__typename", "_additional", "groupedBy", "meta"})


def missing_name(message: str) -> str | None:
    """Return the name of the property or method that an error message reports as missing, or None for other errors."""
    found = _MISSING_NAME.search(message)
    return found[1] if found else None


def cursor_errors(document: DocumentNode) -> Iterator[str]:
    """Yield an error message for each `where`, `sort` or `offset` that a query combines with the cursor `after`."""
    # https://github.com/weaviate/weaviate/blob/v1.39.0/entities/filters/cursor_validator.go
    for query in class_fields(document):
        if isinstance(_argument(query, "after"), str):
            for name in ("where", "sort", "offset"):
                if _argument(query, name):
                    way_out = "data_object.iterate(class_name, where=...)" if name == "where" else "one of them"
                    yield f"{CURSOR_CONFLICT}{name}: use {way_out}"


def name_errors(document: DocumentNode, classes: Mapping[str, JsonObject], defined: Collection[str]) -> Iterator[str]:
    """Yield errors for unknown vectors, and for unknown properties in prompts and queries with a computed class name.

    With a computed class name, a property is unknown if no class that matches the name has it. `defined` has the
    properties that the program defines itself. The properties in `defined` are not reported, because the program may
    create such a class.
    """
    for query in class_fields(document):
        name = query.name.value
        if name in classes:
            yield from _prompt_errors(query, classes[name])
            yield from unknown_vectors(in_searches(query), f"class {name} has", classes[name])
        elif _STAND_IN.search(name):
            yield from (error for error in _errors_in_any_class(query, classes) if missing_name(error) not in defined)


def _errors_in_any_class(query: FieldNode, classes: Mapping[str, JsonObject]) -> Iterator[str]:
    name = query.name.value
    pattern = _STAND_IN.sub("*", name)
    fitting = [item for each, item in classes.items() if re.fullmatch(pattern.replace("*", ".*"), each)]
    if not fitting:  # the program may create it
        return
    merged = {"class": name, "properties": [each for item in fitting for each in properties_by_name(item).values()]}
    selected = [field.name.value for field in fields_of(query) if field.name.value not in _NOT_PROPERTIES]
    errors = [no_property("properties", [each], merged) for each in selected if each not in properties_by_name(merged)]
    arguments = {argument.name.value: argument.value for argument in query.arguments or ()}
    errors += [*argument_errors(name, arguments, {**classes, name: merged}), *_prompt_errors(query, merged)]
    subject = ANY_CLASS if pattern == "*" else f"class {pattern} has"
    # Other errors, such as a value of the wrong type, depend on which class it is.
    yield from (error.replace(f"class {name} has", subject) for error in errors if "has no property" in error)
    yield from unknown_vectors(in_searches(query), subject, *fitting)


def _prompt_errors(query: FieldNode, definition: JsonObject) -> Iterator[str]:
    """Yield an error message for each `{property}` in a query's single prompt that the class does not have.

    Grouped tasks are not checked, because servers fill no properties into them.
    """
    additional = [field for each in fields_of(query) if each.name.value == "_additional" for field in fields_of(each)]
    for single in (_argument(field, "singleResult") for field in additional if field.name.value == "generate"):
        prompt = single.get("prompt") if is_object(single) else None
        for name in map(str.strip, prompt_properties(prompt) if isinstance(prompt, str) else ()):
            if name and name not in properties_by_name(definition):
                yield no_property("prompt", [name], definition)


def _argument(field: FieldNode, name: str) -> Any:
    return next((value_from_ast_untyped(each.value) for each in field.arguments or () if each.name.value == name), None)
