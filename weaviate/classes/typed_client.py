"""Runtime support for modules of `weaviate-codegen classes --client`. Their types are in their stub files."""

from __future__ import annotations

import re
from importlib import import_module
from typing import TYPE_CHECKING, Any, overload

if TYPE_CHECKING:
    from collections.abc import Mapping

    class _AnyText(str, Any):  # type: ignore[misc]
        """Fits every type. With `Any` itself among its arguments, checkers would not know the result of `get`."""

        __slots__ = ()


@overload
def unchecked(value: str) -> _AnyText: ...
@overload
def unchecked(value: object) -> Any: ...
def unchecked(value: object) -> Any:
    """Return the value, and let type checkers accept it where `TypedClient` expects a name or a dict."""
    return value


def client_name(module: Mapping[str, Any], name: str) -> Any:
    """Return the value of a name that only the stub of a generated module has. `module` are its globals."""
    if match := re.fullmatch(r"(Async)?(Typed|Tenant)Client", name):
        return getattr(import_module("...", __name__), "AsyncClient" if match[1] else "Client")
    if re.fullmatch(r"(Class|Property|Schema)Definition", name):
        return dict[str, Any]
    match = re.fullmatch(r"(\w+?)(Data|NearImage|NearObject|NearText|NearVector|Property|Row|Sort|Where)_*", name)
    if match and match[1] in module["__all__"]:
        return str if match[2] == "Property" else dict[str, Any]
    raise AttributeError(f"module {module['__name__']!r} has no attribute {name!r}")
