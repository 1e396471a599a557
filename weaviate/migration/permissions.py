"""Checks of roles: the caller's permissions for a copy, and the access of others after it.

Servers check a request for an alias against the class behind it, and leave out of lists what the caller may not read.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import TYPE_CHECKING

from weaviate._core.definitions import has_tenants, section
from weaviate.connect import operations
from weaviate.connect.operations import decode_list, decode_object
from weaviate.migration.checkpoints import checkpoint_class
from weaviate.types import is_object

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping, Sequence

    from weaviate.connect.flow import Flow
    from weaviate.migration.checkpoints import CopyOrder
    from weaviate.types import JsonObject

_FIRST_WITH_OWN_INFO = (1, 29)

_ALL = "*"
"""As a name, it is matched only by the pattern for all names."""


@dataclass(frozen=True)
class Permissions:
    """The permissions of the caller and of each role. `own` is empty on servers without roles."""

    own: Sequence[JsonObject]
    roles: Mapping[str, Sequence[JsonObject]]

    @property
    def may_miss_roles(self) -> bool:
        """True if the server can have roles that the caller does not see."""
        return bool(self.own) and not any(map(_reads_all_roles, self.own))

    def reason_to_keep(self, source: str, successor: str, *, has_alias: bool) -> str | None:
        """Return why the objects of a class have to stay under its name, or None if they can move to another."""
        if not self.own:
            return None
        if role := self.locked_out(source, successor):
            return f"the role {role} has permissions for {source} that it lacks for {successor}"
        if not (_allows(self.own, "read_collections", _ALL) and _allows(self.own, "read_aliases", _ALL)):
            return f"you may not read all classes and aliases, and others may lead to {source}"
        if self.may_miss_roles and not has_alias:  # an alias moves without a gap, and a refill is the greater risk
            return f"you may not read all roles, and some may name {source}"
        return None

    def locked_out(self, source: str, successor: str) -> str | None:
        """Return a role that may do something with a class, and not with its successor."""
        for role, permissions in self.roles.items():
            actions = {item["action"] for item in permissions if "aliases" not in item}
            if any(
                _allows(permissions, each, source) and not _allows(permissions, each, successor) for each in actions
            ):
                return role
        return None

    def missing(self, name: str, order: CopyOrder) -> list[str]:
        """Return the permissions that the caller lacks for the migration of a class."""
        needed = dict.fromkeys(_needed(name, order) if self.own else ())
        return [
            f"{action} for {owner}" for action, owner, alias in needed if not _allows(self.own, action, owner, alias)
        ]


def read_permissions(version: tuple[int, ...]) -> Flow[Permissions]:
    """Read the caller's roles, and all others that it may see."""
    if version < _FIRST_WITH_OWN_INFO:
        return Permissions((), {})
    response = yield operations.get_own_info.build()
    if response.status_code in {401, 404, 422}:  # anonymous access, or local mode
        return Permissions((), {})
    roles: list[JsonObject] = decode_object(response, "Get the own roles").get("roles") or []
    own: list[JsonObject] = [item for role in roles for item in role.get("permissions") or ()]
    if own and (response := (yield operations.get_roles.build())).status_code != 403:
        roles += decode_list(response, "Get roles")
    return Permissions(own, {role["name"]: role.get("permissions") or [] for role in roles})


def _needed(name: str, order: CopyOrder) -> Iterator[tuple[str, str, str]]:
    """Yield the action, class and alias of what must not be refused once the source is gone."""
    for owner in (order.source, order.copy, checkpoint_class(name)):
        if owner != order.copy or order.refills:
            yield "delete_collections", owner, _ALL
    for kind in ("collections", "data", "tenants") if has_tenants(order.definition) else ("collections", "data"):
        yield from ((f"{verb}_{kind}", order.successor, _ALL) for verb in ("create", "read", "update"))
    if not order.refills:
        yield "update_aliases", order.copy, order.name
    if not order.refills and order.name == order.source:
        yield "create_aliases", order.copy, order.name


def _allows(permissions: Sequence[JsonObject], action: str, name: str, alias: str = _ALL) -> bool:
    actions = {action, f"manage_{action.partition('_')[2]}"}
    scopes = [each for item in permissions if item["action"] in actions for each in item.values() if is_object(each)]
    return any(_matches(each.get("collection"), name) and _matches(each.get("alias"), alias) for each in scopes)


def _matches(pattern: str | None, name: str) -> bool:
    """Match a name as servers do: a pattern is a regular expression in which * stands for any text."""
    try:
        return re.fullmatch((pattern or "*").replace("*", ".*"), name) is not None
    except re.error:
        return False


def _reads_all_roles(permission: JsonObject) -> bool:
    scope = section(permission, "roles")
    return permission["action"] in {"read_roles", "manage_roles"} and (scope.get("role"), scope.get("scope")) == (
        "*",
        "all",
    )
