"""The packages of `weaviate-codegen` that a client takes: `Client(url, api=my_api)`."""

from __future__ import annotations

import pickle
import sys
from dataclasses import dataclass
from importlib import import_module
from types import ModuleType
from typing import TYPE_CHECKING, Any, Protocol, TypeVar

if TYPE_CHECKING:
    from collections.abc import Callable

RestT_co = TypeVar("RestT_co", covariant=True)


class GeneratedApi(Protocol[RestT_co]):
    """A package of `weaviate-codegen all`, as `Client` sees it."""

    @property
    def RestApi(self) -> Callable[[Any], RestT_co]:  # noqa: N802
        """The class of `client.rest`."""
        ...


class AsyncGeneratedApi(Protocol[RestT_co]):
    """A package of `weaviate-codegen all`, as `AsyncClient` sees it."""

    @property
    def AsyncRestApi(self) -> Callable[[Any], RestT_co]:  # noqa: N802
        """The class of `client.rest`."""
        ...


@dataclass(frozen=True, slots=True)
class PicklableModule:
    """A module. It is pickled by its name, and imported again."""

    module: ModuleType

    def __reduce__(self) -> tuple[object, tuple[str]]:
        name = self.module.__name__
        if sys.modules.get(name) is not self.module:
            raise pickle.PicklingError(f"can't pickle the module {name}: it can't be imported by this name")
        return _import, (name,)


def _import(name: str) -> PicklableModule:
    return PicklableModule(import_module(name))


@dataclass(frozen=True, slots=True)
class GeneratedParts:
    """The generated code that a client uses in place of the installed. None stands for the installed."""

    rest: Callable[[Any], Any] | PicklableModule | None
    query_types: PicklableModule | None
    messages: PicklableModule | None

    @classmethod
    def check(cls, api: object, rest: Callable[[Any], Any] | None, query_types: ModuleType | None) -> GeneratedParts:
        """Check the arguments of a client with these names."""
        if api is None:
            return cls(rest, None if query_types is None else PicklableModule(query_types), None)
        if rest is not None or query_types is not None:
            raise TypeError("api includes rest and query_types: pass either api, or these two")
        parts = [getattr(api, name, None) for name in ("rest", "graphql", "messages")]
        modules = [PicklableModule(part) for part in parts if isinstance(part, ModuleType)]
        if len(modules) < len(parts):
            raise TypeError(
                f"api must be an imported package of `weaviate-codegen all`, {api!r} was given. Those of "
                "`weaviate-codegen rest` and `graphql` go to rest=my_rest.RestApi and query_types=my_graphql"
            )
        return cls(*modules)

    def rest_class(self, installed: type) -> Callable[[Any], Any]:
        """Return the class that takes the place of `RestApi` or `AsyncRestApi`."""
        if isinstance(self.rest, PicklableModule):
            generated: type = getattr(self.rest.module, installed.__name__)
            return generated
        return self.rest or installed
