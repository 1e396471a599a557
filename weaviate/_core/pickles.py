"""Support for loading pickles of earlier releases, whose classes have since moved or gained attributes.

A pickle has the module and name of each class, and the attributes of each object. If you move a class, add
`former_names` to its old module. If you add an attribute, give it a value with `upgrade_pickles`.
`tests/releases/test_pickles.py` loads the pickles of each release, and names what is missing.
"""

from collections.abc import Callable
from dataclasses import MISSING, fields
from importlib import import_module
from typing import Any, TypeAlias, TypeVar, cast

T = TypeVar("T", bound=type)
State: TypeAlias = dict[str, Any]


def former_names(module: str, **homes: str) -> Callable[[str], Any]:
    """Return a module-level `__getattr__` that resolves names which have moved, so that old pickles still load.

    Each keyword is a name that `module` used to have, and its value is the module that has the name now.
    """

    def find(name: str) -> Any:
        if name not in homes:
            raise AttributeError(f"module {module!r} has no attribute {name!r}")
        return getattr(import_module(homes[name]), name)

    return find


def upgrade_pickles(upgrade: Callable[[State], State] = dict) -> Callable[[T], T]:
    """Return a class decorator that upgrades the attributes of old pickles when they are loaded.

    `upgrade` gets the attributes in a pickle of any version, and returns the attributes of the current version. The
    missing fields of a dataclass with slots get their defaults first, so its new fields must be its last fields.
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
