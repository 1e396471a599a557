"""Imports that wait for their first use: optional packages, and the public names of our own packages."""

from collections.abc import Mapping
from importlib import import_module
from typing import Any

from weaviate.version import install_command

_EXTRAS = {"gql": "gql", "openpyxl": "excel", "pyarrow": "arrow"}
"""The extras of `pyproject.toml`, by the package that they are for."""


def optional_package(name: str, user: str = "this", extra: str = "") -> Any:
    """Import a package or module that may be missing. `ImportError` says that `user` needs it, and how to install it.

    `extra` is for packages that several extras have.
    """
    try:
        return import_module(name)
    except ImportError as error:
        package = name.partition(".")[0]
        extra = _EXTRAS.get(package, extra)
        command = install_command(extra) if extra else f"pip install {package}"
        raise ImportError(f"{user} needs the package {package}: {command}") from error


def lazy_name(package: str, modules: Mapping[str, tuple[str, ...]], name: str) -> Any:
    """The `__getattr__` of a package: import one of its `modules`, or one of the names that they give to it."""
    for module, names in modules.items():
        if name == module.partition(".")[0]:
            return import_module(f"{package}.{name}")
        if name in names:
            value = getattr(import_module(f"{package}.{module}"), name)
            setattr(import_module(package), name, value)
            return value
    raise AttributeError(f"module {package!r} has no attribute {name!r}")
