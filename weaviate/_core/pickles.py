"""Pickles of released versions, whose classes have moved or gained attributes since.

A pickle has the module and name of each class, and the attributes of each object. Whoever moves a class leaves
`former_names` behind, and whoever adds an attribute gives it a value in `upgrade_pickles`.
`tests/releases/test_pickles.py` loads the pickles of each release, and names what is missing.
"""

from collections.abc import Callable
from dataclasses import MISSING, fields
from importlib import import_module
from typing import Any, TypeAlias, TypeVar, cast

T = TypeVar("T", bound=type)
State: TypeAlias = dict[str, Any]


def former_names(module: str, **homes: str) -> Callable[[str], Any]:
    """Return the `__getattr__` of a module. Each keyword is a name that it had, with the module that has it now."""

    def find(name: str) -> Any:
        if name not in homes:
            raise AttributeError(f"module {module!r} has no attribute {name!r}")
        return getattr(import_module(homes[name]), name)

    return find


def upgrade_pickles(upgrade: Callable[[State], State] = dict) -> Callable[[T], T]:
    """Decorate a class. `upgrade` gets the attributes in a pickle of any version, and returns those of today.

    The fields of a dataclass get their defaults first. If it has slots, new fields must be its last ones.
    """

    def set_state(self: Any, stored: State | list[Any]) -> None:
        if isinstance(stored, list):
            defaults = {each.name: each.default for each in fields(self) if each.default is not MISSING}
            stored = defaults | {each.name: value for each, value in zip(fields(self), stored, strict=False)}
        for name, value in upgrade(stored).items():
            object.__setattr__(self, name, value)

    def decorate(kind: T) -> T:
        cast("Any", kind).__setstate__ = set_state
        return kind

    return decorate
