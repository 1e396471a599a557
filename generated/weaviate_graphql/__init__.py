# Made by `weaviate-codegen graphql`. Not to be edited: run it again instead.
"""The arguments and results of Weaviate's GraphQL queries.

`tables` has them as data, `types` as TypedDicts, and `features` says which server versions have what. The modules are
imported when they are first used.

PYTEST_DONT_REWRITE: pytest need not warn if this package was imported before it started.
"""

from importlib import import_module
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from . import features, tables, types

__all__ = ["features", "tables", "types"]


def __getattr__(name: str) -> Any:
    if name in __all__:
        return import_module(f".{name}", __name__)
    raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
