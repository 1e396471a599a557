"""The name `weaviate` for the copy that `beside/` builds, inside one process."""

from __future__ import annotations

import sys
from importlib import import_module
from importlib.machinery import ModuleSpec
from importlib.util import find_spec
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from types import ModuleType

_SHARED_NAME = "weaviate"
_OWN_NAME = __name__.partition(".")[0]


def install_as_weaviate() -> None:
    """Make the name `weaviate` and its submodules import this client, in your code and in your libraries.

    This is for the package weaviate-typed-beside, which is imported as `weaviate_typed`. The call lasts until the
    process ends and changes no file, so weaviate-client can stay installed. It does nothing if `weaviate` is this
    client already.

    Raises:
        RuntimeError: if weaviate-client was imported before the call.
    """
    package = sys.modules[_OWN_NAME]
    imported = sys.modules.get(_SHARED_NAME)
    if imported is package:
        return
    if imported is not None:
        raise RuntimeError(
            f"install_as_weaviate() came too late: {imported!r} is imported already, and its users would keep it. "
            "Move the call above all other imports, in the first file that your program loads. "
            "`python -X importtime` shows what is imported before it."
        )
    sys.meta_path.insert(0, _SharedNames())
    sys.modules[_SHARED_NAME] = package


class _SharedNames:
    """An import finder and loader that gives our submodules a second name. It makes no second module."""

    def find_spec(self, name: str, path: object = None, target: object = None) -> ModuleSpec | None:  # noqa: ARG002
        """Return a spec for a name below `weaviate`, if this package has such a module."""
        first, dot, rest = name.partition(".")
        if first != _SHARED_NAME or (own := find_spec(_OWN_NAME + dot + rest)) is None:
            return None
        spec = ModuleSpec(name, self, origin=own.origin, loader_state=own)  # type: ignore[arg-type]  # pyright: ignore[reportArgumentType]
        spec.submodule_search_locations = own.submodule_search_locations
        return spec

    def create_module(self, spec: ModuleSpec) -> ModuleType:
        """Return the module itself. Other threads could get hold of a placeholder that is exchanged later."""
        module = import_module(spec.loader_state.name)
        spec.loader_state = module.__spec__
        return module

    def exec_module(self, module: ModuleType) -> None:
        """Give the module its own spec back, which Python has replaced by that of the second name."""
        assert module.__spec__ is not None
        module.__spec__ = module.__spec__.loader_state
