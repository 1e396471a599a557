"""`verify(client)` of generated modules: the differences between typed classes and the server's schema."""

from __future__ import annotations

from collections.abc import Coroutine, Iterable, Mapping
from typing import TYPE_CHECKING, Any, cast, overload

from weaviate._core.definitions import has_tenants, properties_by_name, section, vectors_by_name
from weaviate.classes.class_definition import definition_of
from weaviate.classes.property import TypedProperty
from weaviate.classes.record import Model, Record, properties_of
from weaviate.classes.relations import Nesting, Reference
from weaviate.classes.required import required_paths
from weaviate.types import JsonObject

if TYPE_CHECKING:
    from weaviate.async_client import AsyncClient
    from weaviate.client import Client
    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow


class Verifier:
    """The callable `verify` of a generated module, which compares the module's classes with the server's schema.

    `verify(client)` checks the names of classes, properties and vectors, data types, multi-tenancy, tokenizations and
    distance metrics. It also reports stored objects that lack a required property. With an `AsyncClient`, write
    `await verify(client)`.
    """

    def __init__(self, *models: type[Model]) -> None:
        self._models = models

    @overload
    def __call__(self, client: Client[Any]) -> list[str]: ...
    @overload
    def __call__(self, client: AsyncClient[Any]) -> Coroutine[Any, Any, list[str]]: ...
    def __call__(self, client: Any) -> Any:
        """Return the differences between the server's schema and the module. With an `AsyncClient`, await it.

        A required property that stored objects lack is a difference too.
        """
        return client.schema._run_flow(self._compare(client._connection))

    def _compare(self, connection: BaseConnection) -> Flow[list[str]]:
        from weaviate._server.catalog import is_class_hidden, read_schema, with_aliases
        from weaviate.classes.missing_values import MissingValues

        schema = yield from read_schema()
        names = [model.__collection__ for model in self._models]
        schema = yield from with_aliases(schema, names)
        lines = differences(schema, self._models)
        stored = {item.get("class"): item for item in schema["classes"]}
        for name, model in zip(names, self._models, strict=True):
            if name in stored:
                paths = required_paths(list(properties_of(model).values()))
                lines += yield from MissingValues(stored[name], paths).describe(connection, name)
            elif (line := _missing(name)) in lines and (yield from is_class_hidden(name)):
                lines[lines.index(line)] = f"{line}, or the key may not read it"
        return lines


def differences(schema: Mapping[str, Any], models: Iterable[type[Model]]) -> list[str]:
    """Compare typed classes with a schema, and return a message for each difference. Extra classes are ignored.

    A schema has no aliases. For a class whose name may be an alias, as after a migration, use `verify`.
    """
    classes: list[JsonObject] = schema.get("classes") or []
    by_name = {item.get("class"): item for item in classes}
    return [line for model in models for line in _of_class(model, by_name.get(model.__collection__))]


def _missing(name: str) -> str:
    return f"{name} is not on the server"


def _of_class(model: type[Model], definition: JsonObject | None) -> list[str]:
    name = model.__collection__
    if definition is None:
        return [_missing(name)]
    lines = _of_properties(model, definition, name)
    if has_tenants(definition) != model.__multi_tenant__:
        lines.append(f"{name} is {'' if has_tenants(definition) else 'not '}multi-tenant on the server")
    vectors: JsonObject = definition.get("vectorConfig") or {}
    if sorted(vectors) != sorted(model.__vectors__):
        there, here = (", ".join(sorted(names)) or "none" for names in (vectors, model.__vectors__))
        lines.append(f"{name} has the named vectors {there} on the server, {here} here")
    stored = _search_settings(definition)
    return lines + [
        f"{name}{place} {stored[place]} on the server, {value} here"
        for place, value in _search_settings(definition_of(model)).items()
        if stored.get(place, value) != value
    ]


def _search_settings(definition: JsonObject) -> dict[str, str]:
    """Return the tokenizations and distance metrics of a class, keyed by a phrase for messages.

    Only these settings are compared, because they decide what queries find. Other settings may differ between test and
    production servers.
    """
    properties = properties_by_name(definition)
    found = {f".{name} has the tokenization": item.get("tokenization") for name, item in properties.items()}
    for name, vector in vectors_by_name(definition).items():
        place = name and f".{name}"
        found[f"{place} has the distance"] = section(vector, "vectorIndexConfig").get("distance")
    return {place: value for place, value in found.items() if value}


def _of_properties(kind: type[Record], owner: JsonObject, place: str) -> list[str]:
    there, here = properties_by_name(owner), properties_of(kind)
    lines = [f"{place}.{name} is not on the server" for name in here if name not in there]
    lines += [f"{place}.{name} is only on the server" for name in there if name not in here]
    for name, item in here.items():
        if name in there:
            lines += _of_property(item, there[name], f"{place}.{name}")
    return lines


def _of_property(item: TypedProperty, definition: JsonObject, place: str) -> list[str]:
    found = ", ".join(sorted(map(str, definition.get("dataType") or ()))) or "none"
    if isinstance(item, Reference):
        expected = ", ".join(sorted(item.targets))
        return [] if found == expected else [f"{place} leads to {found} on the server, to {expected} here"]
    if found.replace("string", "text") != item.data_type:
        return [f"{place} is of type {found} on the server, {item.data_type} here"]
    if not isinstance(item, Nesting):
        return []
    nesting = cast("Nesting[Any, Any]", item)
    return _of_properties(nesting.kind, definition, place)
