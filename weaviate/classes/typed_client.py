"""The runtime values of `TypedClient`, `ArticleWhere` and the other names of `--strict` and `--client` modules."""

from __future__ import annotations

import datetime
import re
import uuid
from collections.abc import Collection, Mapping
from functools import cache, lru_cache, wraps
from importlib import import_module
from types import GenericAlias
from typing import TYPE_CHECKING, Annotated, Any, ClassVar, Literal, Never, TypedDict, cast, overload

from weaviate.classes.property import TypedProperty
from weaviate.classes.record import properties_of

if TYPE_CHECKING:

    class _AnyText(str, Any):  # type: ignore[misc]
        """A string type that type checkers accept anywhere.

        With a plain `Any`, they could not infer the result of `get`.
        """

        __slots__ = ()


_CLIENTS = ("AsyncTenantClient", "AsyncTypedClient", "TenantClient", "TypedClient")
_DEFINITIONS = ("ClassDefinition", "PropertyDefinition", "SchemaDefinition")
_DICTS = ("Data", "NearImage", "NearObject", "NearText", "NearVector", "Property", "Row", "Sort", "Where")
_QUERIES = ("Aggregate", "Get")

_PLAIN_TYPES: Mapping[str, Any] = {
    "blob": str,
    "blobHash": str,
    "boolean": bool,
    "date": str | datetime.datetime | datetime.date,
    "int": int,
    "number": float,
    "text": str,
    "uuid": str | uuid.UUID,
}


@overload
def unchecked(value: str) -> _AnyText: ...
@overload
def unchecked(value: object) -> Any: ...
def unchecked(value: object) -> Any:
    """Return the value, and let type checkers accept it where `TypedClient` expects a name or a dict."""
    return value


def client_names(module: Mapping[str, Any]) -> list[str]:
    """Return the public names that only a generated module's stub declares, so that `import *` gives them too.

    `module` is the globals of the generated module. As in the stub, a name gets underscores until no class has it.
    """
    taken = _class_names(module)
    names = [*_CLIENTS, *(name for name in _DEFINITIONS if name not in taken)]
    for owner in (name for name in taken if hasattr(module[name], "__collection__")):
        own = [owner + kind for kind in _DICTS + _QUERIES] + [f"Async{owner}{kind}" for kind in _QUERIES]
        names += [_unused(name, taken) for name in own]
    return list(dict.fromkeys(names))


def _unused(name: str, taken: Collection[str]) -> str:
    return _unused(f"{name}_", taken) if name in taken else name


def _class_names(module: Mapping[str, Any]) -> dict[str, None]:
    """Return the names of a generated module's classes, in order."""
    return dict.fromkeys(name for name in module["__all__"] if name in module)


def client_name(module: Mapping[str, Any], name: str, api: str | None = None, *, has_stub: bool = True) -> Any:
    """Return the runtime value of a name that a generated module only declares, such as `TypedClient`.

    `module` is the globals of the generated module, and `api` is its package from `--api`. Raises `AttributeError` if
    `name` is not such a name.
    """
    if match := re.fullmatch(r"(Async)?(Typed|Tenant)Client", name):
        client = getattr(import_module("...", __name__), "AsyncClient" if match[1] else "Client")
        return client if api is None or match[2] == "Tenant" else _with_api(client, api, module["__name__"], name)
    if name in _DEFINITIONS:
        return _dict_type(name, None)
    classes = _class_names(module)
    match = re.fullmatch(rf"(\w+?)({'|'.join(_DICTS)})_*", name)
    if match and match[1] in classes:
        model = module[match[1]]
        if match[2] == "Property":
            return _plain_names(model, has_stub=has_stub)
        if match[2] in {"Sort", "Where"} and hasattr(model, "__collection__"):
            models = tuple(module[each] for each in classes if hasattr(module[each], "__collection__"))
            return _argument_type(name, match[2].lower(), model, models)
        return _dict_type(name, model if match[2] in {"Data", "Row"} else None)
    match = re.fullmatch(r"(Async)?(\w+?)(Aggregate|Get)_*", name)
    if match and (match[2] in classes or f"Async{match[2]}" in classes):
        is_async = match[1] and match[2] in classes
        home = import_module("...aio.query" if is_async else f"...gql.{match[3].lower()}", __name__)
        return getattr(home, f"{'Async' if is_async else ''}{match[3]}Builder")
    raise AttributeError(f"module {module['__name__']!r} has no attribute {name!r}")


@cache
def _with_api(client: Any, api: str, module: str, name: str) -> type:
    """Return a subclass of `client` whose argument `api` defaults to the package `api`. Pickles find it in `module`."""

    @wraps(client.__init__)
    def initialize(self: object, *arguments: Any, **options: Any) -> None:
        if options.keys().isdisjoint({"api", "query_types", "rest"}):
            options["api"] = import_module(api)
        client.__init__(self, *arguments, **options)

    return type(name, (client,), {"__init__": initialize, "__module__": module, "__doc__": client.__doc__})


@lru_cache(maxsize=1024)
def _plain_names(model: Any, *, has_stub: bool) -> Any:
    """Return a `Literal` of the class's properties that a query selects without subfields, or `Never` if none."""
    names = [name for name, item in properties_of(model).items() if _item_type(item) in _PLAIN_TYPES]
    if not names:
        return Never
    literal = cast("Any", Literal)[*names]
    # Programs with a stub may read the names with `typing.get_args`, from which `Annotated` would hide them.
    if has_stub or not hasattr(model, "__collection__"):
        return literal
    return cast("Any", Annotated)[literal, _PropertyName(model, names)]


class _PropertyName:
    """The hooks with which pydantic describes the properties `names` of `model`, and takes their Python names too."""

    def __init__(self, model: Any, names: list[str]) -> None:
        self.model = model
        self.names = names

    def __get_pydantic_core_schema__(self, source: object, handler: object) -> Any:
        from pydantic_core import core_schema

        from weaviate.classes.request_dicts import server_name

        def respelled(name: object) -> object:
            return (server_name(self.model, name) or name) if isinstance(name, str) else name

        return core_schema.no_info_before_validator_function(respelled, core_schema.literal_schema(self.names))

    def __get_pydantic_json_schema__(self, schema: object, handler: object) -> Any:
        from weaviate.classes.class_definition import definition_of
        from weaviate.classes.request_schemas import names_schema

        return names_schema(definition_of(self.model), self.names)


def _item_type(item: TypedProperty) -> str:
    return "" if item.is_reference else item.data_type.removesuffix("[]")


class _Dict(dict[str, Any]):
    """The runtime stand-in for a TypedDict that only the generated stub declares. Calling it returns a plain dict."""

    model: ClassVar[Any] = None

    def __new__(cls, /, *items: Any, **values: Any) -> Any:
        return dict[str, Any](*items, **values)

    @classmethod
    def __get_pydantic_core_schema__(cls, source: object, handler: Any) -> Any:
        if cls.model is None:
            return handler.generate_schema(dict[str, Any])
        is_row = cls.__name__.rstrip("_").endswith("Row")
        return handler.generate_schema(_typed_dict(cls.__name__, cls.model, is_row=is_row))


class _Argument(_Dict):
    """The runtime type of a filter or sort dict for `model`, which pydantic can validate.

    `models` are all typed classes in the module of `model`.
    """

    argument: ClassVar[str]
    models: ClassVar[tuple[Any, ...]]

    @classmethod
    def __get_pydantic_core_schema__(cls, source: object, handler: Any) -> Any:
        from weaviate.classes.request_dicts import RequestArgument

        argument = RequestArgument(cls.argument, cls.model, cls.models)
        return argument.core_schema(f"{cls.model.__module__}.{cls.__name__}:{id(cls)}")

    @classmethod
    def __get_pydantic_json_schema__(cls, schema: Any, handler: Any) -> Any:
        from weaviate.classes.request_dicts import RequestArgument

        argument = RequestArgument(cls.argument, cls.model, cls.models)
        return argument.json_schema(schema["ref"], handler) | {"title": cls.__name__}


@lru_cache(maxsize=1024)
def _argument_type(name: str, argument: str, model: Any, models: tuple[Any, ...]) -> type:
    return type(name, (_Argument,), {"argument": argument, "model": model, "models": models})


@lru_cache(maxsize=1024)
def _dict_type(name: str, model: Any) -> type:
    return type(name, (_Dict,), {"model": model})


def _typed_dict(name: str, kind: Any, *, is_row: bool) -> Any:
    """Return a TypedDict with the properties of `kind`, for which pydantic rejects other keys.

    Every key is optional, because a query may select only some properties, and an update may change only some.
    A required property can be None only in a row, which nothing checks.
    """
    keys: dict[str, Any] = {}
    for key, item in properties_of(kind).items():
        inner = getattr(item, "kind", None)
        plain = _PLAIN_TYPES.get(_item_type(item), dict[str, Any])
        one: Any = _typed_dict(inner.__name__, inner, is_row=is_row) if inner else plain
        value: Any = GenericAlias(list, one) if item.is_reference or item.data_type.endswith("[]") else one
        keys[key] = value if item.is_required and not is_row else value | None
    if name.rstrip("_").endswith("Row"):
        keys |= {"_additional": dict[str, Any], "__typename": str}
    result = cast("Any", TypedDict)(name, keys, total=False)
    result.__pydantic_config__ = {"extra": "forbid"}
    return result
