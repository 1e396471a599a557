# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

"""All operations and models of Weaviate's REST API. Each module is imported when it is first used.

PYTEST_DONT_REWRITE: pytest need not warn if this package was imported before it started.
"""

from typing import TYPE_CHECKING, Any

SPEC_VERSION: str = "1.41.3"

if TYPE_CHECKING:
    from .async_rest_api import AsyncRestApi
    from .operation import AsyncTransport, Operation, Transport
    from .rest_api import RestApi
    from .types import UNSET, Unset

__all__ = ["SPEC_VERSION", "UNSET", "AsyncRestApi", "AsyncTransport", "Operation", "RestApi", "Transport", "Unset"]

_MODULES = {
    "AsyncRestApi": "async_rest_api",
    "AsyncTransport": "operation",
    "Operation": "operation",
    "RestApi": "rest_api",
    "Transport": "operation",
    "UNSET": "types",
    "Unset": "types",
}


def __getattr__(name: str) -> Any:
    if name not in _MODULES:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    from importlib import import_module

    value = getattr(import_module(f".{_MODULES[name]}", __name__), name)
    globals()[name] = value
    return value


def __dir__() -> list[str]:
    return __all__
