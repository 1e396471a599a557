# Made by `weaviate-codegen messages`. Not to be edited: run it again instead.
"""The messages of the server's search and batch API.

`types` has a TypedDict for each message, `tables` the same as data, with the server versions, and `numbers` what binary
messages have in the place of names. `validation` checks messages in tests: a server ignores fields and enum values that
it does not know.

PYTEST_DONT_REWRITE: pytest need not warn if this package was imported before it started.
"""

from importlib import import_module
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from . import numbers, tables, types, validation

__all__ = ["numbers", "tables", "types", "validation"]


def __getattr__(name: str) -> Any:
    if name in __all__:
        return import_module(f".{name}", __name__)
    raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
