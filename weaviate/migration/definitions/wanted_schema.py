"""The wanted schema of a migration: its classes, and the properties to rename and to drop."""

from __future__ import annotations

import hashlib
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from types import ModuleType
from typing import TYPE_CHECKING, Any

import orjson

from weaviate._core.arguments import check_type, class_name_of, property_name_of, type_name
from weaviate._core.definitions import (
    UNNAMED,
    data_type_of,
    omit,
    properties_by_name,
    section,
    vectors_by_name,
    without_dropped_vectors,
)
from weaviate._core.marks import CHECKPOINT_MARK, marked_alias
from weaviate.types import JsonObject, is_list_or_tuple, is_mapping, is_object

if TYPE_CHECKING:
    from weaviate.classes.record import Model


@dataclass(frozen=True)
class WantedClass:
    """The definition that a class should have, with the properties and vectors to rename and to drop.

    `renames` maps a path, such as "title" or "details.isbn", to its new name. `drops` contains paths too.
    `may_be_alias` is False if the user wants a real class under this name.
    """

    definition: JsonObject
    renames: Mapping[str, str]
    drops: frozenset[str] = frozenset()
    may_be_alias: bool = True
    refused_index: str = ""
    """A description of the index that the server rejected changing in place. If set, the next plan uses a copy."""
    begun_vectors: Mapping[str, str] = field(default_factory=dict[str, str])
    """The `kept_vectors` of an interrupted run of the same request. They are reused, since 0.6.0 and older guessed."""
    required: tuple[str, ...] = ()
    """The paths of the properties that a module of typed classes requires."""
    is_typed: bool = False
    """Whether the definition comes from a typed class."""

    @property
    def name(self) -> str:
        """The name that programs use for the class. On the server, it may be an alias."""
        return str(self.definition["class"])

    @property
    def digest(self) -> str:
        """A hash of the definition, renames, drops and alias option. It shows if two runs ask for the same change.

        Checkpoints store the hash, so it must not change between releases. Otherwise a run would delete an unfinished
        copy, and pay for its embeddings again. That is why a typed class is always hashed with a `vectorConfig`.
        """
        definition: JsonObject = {"vectorConfig": {}, **self.definition} if self.is_typed else self.definition
        parts = [definition, self.renames, sorted(self.drops), self.may_be_alias]
        return hashlib.sha256(orjson.dumps(parts, None, orjson.OPT_SORT_KEYS)).hexdigest()


def listed_classes(document: Mapping[str, Any]) -> list[JsonObject]:
    """Return the class definitions of a document, which is either `{"classes": [...]}` or a single class.

    Raises `ValueError` if a definition is malformed.
    """
    classes = _listed(document.get("classes", [document]), "classes")
    for item in classes:
        if not isinstance(item.get("class"), str):
            raise ValueError(f'each wanted class needs its name under "class", {item!r:.80} was given')  # noqa: TRY004
        if item.get("description") == CHECKPOINT_MARK:
            raise ValueError(
                f"{item['class']} belongs to an unfinished migration: remove it and the copy from the wanted schema"
            )
        _check_form(item)
    return classes


def _listed(value: Any, key: str) -> list[JsonObject]:
    items: Any = [] if value is None else value
    if not is_list_or_tuple(items) or not all(map(is_mapping, items)):
        raise ValueError(f'"{key}" must be a list of objects, {value!r:.80} was given')
    return [dict(item) for item in items]


def _check_form(definition: JsonObject) -> None:
    for key, value in definition.items():
        if key.endswith("Config") and not isinstance(value, dict | None):
            raise ValueError(f'"{key}" must be an object, {value!r:.80} was given')
    for name, vector in section(definition, "vectorConfig").items():
        if not is_object(vector) or not is_object(vector.get("vectorizer", {})):
            example = '{"vectorizer": {"none": {}}}'
            raise ValueError(f"the vector {name} needs the form {example}, {vector!r:.80} was given")
    for key in ("properties", "nestedProperties"):
        for item in _listed(definition.get(key), key):
            if not item.get("name") or not item.get("dataType"):
                raise ValueError(f'a property needs "name" and "dataType", {item!r:.80} was given')
            _check_form(item)


def wanted_classes(
    definitions: Sequence[JsonObject], rename: Mapping[str, str] | None, drop: Iterable[str], *, alias: bool
) -> list[WantedClass]:
    """Validate the arguments `rename` and `drop`, and return each class with its own renames and drops."""
    definitions = [without_dropped_vectors(item) for item in definitions]  # they may have been read from a server
    classes = {item["class"]: item | {"properties": _as_stored(item["properties"])} for item in definitions}
    if len(classes) < len(definitions):
        names = [item["class"] for item in definitions]
        raise ValueError(f"the wanted schema has the class {max(names, key=names.count)} twice: remove one")
    renames: dict[str, dict[str, str]] = {name: {} for name in classes}
    drops: dict[str, set[str]] = {name: set() for name in classes}
    for text, new in dict(rename or {}).items():
        name, path = _removed_path(text, "rename", classes)
        check_type(new, str, f"the new name of {text}")
        renames[name][path] = new if new in section(classes[name], "vectorConfig") else property_name_of(new)
    dropped = [drop] if isinstance(drop, str) else drop
    for text in dropped:
        name, path = _removed_path(text, "drop", classes)
        if path in renames[name]:
            raise ValueError(f"{text} can't be both renamed and dropped: choose one")
        drops[name].add(path)
    return [WantedClass(item, renames[name], frozenset(drops[name]), alias) for name, item in classes.items()]


def _removed_path(text: str, action: str, classes: Mapping[str, JsonObject]) -> tuple[str, str]:
    """Split an argument of `rename` or `drop`, such as "Article.title", into the class name and the property path.

    Raises `ValueError` if the wanted class still has the property, because every run would then remove it again.
    """
    name, _, path = check_type(text, str, f"a property to {action}").partition(".")
    if not name or not path:
        raise ValueError(f"can't {action} {text!r}: give the class and the property, such as Article.title")
    name = class_name_of(name)
    if name not in classes:
        name = next((stored for stored, item in classes.items() if marked_alias(item) == name), name)
    if name not in classes:
        raise ValueError(f"can't {action} {text}: the wanted schema has no class {name}, it has {', '.join(classes)}")
    if has_path(classes[name], path):
        raise ValueError(f"can't {action} {text}, because the wanted schema still has it: remove it there")
    return name, path


def has_path(definition: JsonObject, path: str) -> bool:
    """Return True if a class has this property, nested property or named vector."""
    found = definition
    for name in path.split("."):
        found = properties_by_name(found).get(name, {})
    return bool(found) or path in section(definition, "vectorConfig")


def vector_path(name: str) -> str:
    """Return the name of a vector in the arguments `rename` and `drop`, where the unnamed vector is called "vector"."""
    return "vector" if name == UNNAMED else name


def vector_paths(definition: JsonObject) -> list[str]:
    """Return the names of a class's vectors, as the arguments `rename` and `drop` spell them."""
    return [vector_path(name) for name in vectors_by_name(definition)]


def _as_stored(properties: Iterable[JsonObject], *, is_nested: bool = False) -> list[JsonObject]:
    """Normalize property definitions to the form that the server reports, such as `text` for the old type `string`."""
    result: list[JsonObject] = []
    for given in properties:
        item = omit(given, "indexInverted", "nestedProperties")
        item["name"] = item["name"] if is_nested else property_name_of(item["name"])
        if given.get("indexInverted") is not None:
            for key in ("indexFilterable", "indexSearchable"):
                item.setdefault(key, given["indexInverted"])
        kind = data_type_of(item)
        if kind.startswith("string"):
            item["dataType"] = [kind.replace("string", "text")]
            item["tokenization"] = "field" if item.get("tokenization") == "field" else "whitespace"
        if given.get("nestedProperties"):
            item["nestedProperties"] = _as_stored(given["nestedProperties"], is_nested=True)
        result.append(fitted_to_type(item))
    return result


def fitted_to_type(item: JsonObject) -> JsonObject:
    """Return a property without the settings that don't apply to its data type.

    Such settings are left over when a user edits the type, as `tokenization` is after a change from `text` to `int`.
    """
    kind = data_type_of(item)
    if not kind.startswith("text"):
        item = omit(item, "tokenization", "indexSearchable", "textAnalyzer")
    if kind not in {"int", "number", "date"}:
        item = omit(item, "indexRangeFilters")
    return item if kind.startswith("object") else omit(item, "nestedProperties")


def schema_source(wanted: object) -> object:
    """Normalize the argument `wanted` of `schema.ensure`, `schema.diff` and `schema.apply`.

    Typed classes and their module become `{"classes": [...]}`, and a path becomes a string.
    """
    models = _typed_classes(wanted)
    if models is not None:
        from weaviate.classes.class_definition import definition_of

        for model in models:
            _check_has_settings(model)
        return {"classes": [definition_of(model) for model in models]}
    if is_mapping(wanted) or isinstance(wanted, str):
        return wanted
    if hasattr(wanted, "__fspath__"):
        return str(wanted)
    given = wanted.__name__ if isinstance(wanted, type) else type_name(wanted)
    if is_list_or_tuple(wanted):
        given = "a list with other items"
    raise TypeError(
        "wanted must be the module of your typed classes, one typed class or a list of them, a dict such as "
        f'{{"classes": [...]}}, or the path or URL of a JSON file, {given} was given'
    )


def with_required(classes: Iterable[WantedClass], wanted: object) -> list[WantedClass]:
    """Return `classes` with `is_typed` and `required` set, if the argument `wanted` has typed classes."""
    models = _typed_classes(wanted)
    if models is None:
        return list(classes)
    from weaviate.classes.record import properties_of
    from weaviate.classes.required import required_paths

    paths = {model.__collection__: required_paths(list(properties_of(model).values())) for model in models}
    return [replace(item, required=tuple(paths.get(item.name, ())), is_typed=True) for item in classes]


def _typed_classes(wanted: object) -> list[type[Model]] | None:
    """Return the classes if `wanted` is a typed class, a list of them or their module. Otherwise return None."""
    if isinstance(wanted, ModuleType):
        return _classes_of_module(wanted)
    items: Sequence[Any] = wanted if is_list_or_tuple(wanted) else [wanted]
    are_typed = all(isinstance(item, type) and hasattr(item, "__collection__") for item in items)
    return list(dict.fromkeys(items)) if are_typed else None


def _check_has_settings(model: type[Model]) -> None:
    """Raise `ValueError` for a typed class that does not know its vectorizer, tokenizations and other settings."""
    from weaviate.classes.record import Model

    if not any("__settings__" in vars(kind) for kind in model.__mro__ if kind is not Model):
        raise ValueError(
            f"{model.__name__} has no __settings__, so its class would get the server's defaults: "
            "write its module again with weaviate-codegen classes"
        )


def _classes_of_module(module: ModuleType) -> list[type[Model]]:
    from weaviate.classes.record import Model

    kinds = [item for item in vars(module).values() if isinstance(item, type) and issubclass(item, Model)]
    models = [model for model in dict.fromkeys(kinds) if "__collection__" in vars(model)]
    if not models:
        raise ValueError(f"the module {module.__name__} has no typed classes: write it with weaviate-codegen classes")
    return models
