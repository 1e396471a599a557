"""Imports that wait for their first use: optional packages, and the public names of our own packages.

Threads may begin them at the same moment. Python locks each module while it loads. If two threads take these locks in
opposite order, one gets an `ImportError` or half a module. `import a.b` locks `a.b` before `a`, so two rules keep one
order, and `tests/architecture.py` checks them:

* No `__init__.py` of ours imports a module of its own folder while it loads. It uses `lazy_names`.
* Another project's package is imported before its modules: `graphql` before `graphql.language`.

A lock of our own could deadlock with the imports of the program's threads, and would not order those.
"""

from collections.abc import Callable, Mapping, Sequence
from importlib import import_module
from importlib.util import find_spec
from typing import Any

from weaviate.version import install_command

_EXTRAS = {"gql": "gql", "openpyxl": "excel", "pyarrow": "arrow"}
"""The extras of `pyproject.toml`, by the package that they are for."""


def optional_package(name: str, user: str = "this", extra: str = "") -> Any:
    """Import a package or module that may be missing. `ImportError` says that `user` needs it, and how to install it.

    `extra` is for packages that several extras have.
    """
    package = name.partition(".")[0]
    try:
        import_module(package)
        return import_module(name)
    except ImportError as error:
        extra = _EXTRAS.get(package, extra)
        command = install_command(extra) if extra else f"pip install {package}"
        raise ImportError(f"{user} needs the package {package}: {command}") from error


def lazy_name(package: str, modules: Mapping[str, Sequence[str]], name: str) -> Any:
    """Import a module of a package, or one of the names that `modules` give to the package."""
    for module, names in modules.items():
        if name in names:
            value = getattr(import_module(f"{package}.{module}"), name)
            setattr(import_module(package), name, value)
            return value
    if name.isidentifier() and not name.startswith("_") and find_spec(f"{package}.{name}"):
        return import_module(f"{package}.{name}")
    raise AttributeError(f"module {package!r} has no attribute {name!r}")


def lazy_names(package: str, **modules: Sequence[str]) -> tuple[Callable[[str], Any], Callable[[], list[str]]]:
    """Return `__getattr__` and `__dir__` for a package. Each keyword is a module, with the names that it gives."""
    return (
        lambda name: lazy_name(package, modules, name),
        lambda: sorted(set(vars(import_module(package))).union(modules, *modules.values())),
    )
