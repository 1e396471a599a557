"""Role checks: whether the caller may run a migration, and whether other roles keep their access afterwards.

The server authorizes a request to an alias against the class behind the alias. Its lists omit whatever the caller may
not read.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING

from weaviate._core.definitions import has_tenants, section
from weaviate._core.marks import checkpoint_class
from weaviate._server.catalog import is_class_hidden
from weaviate._server.own_permissions import (
    ALL_NAMES,
    allows,
    has_key,
    matches,
    permissions_of,
    read_own_roles,
    read_permissions_unless_refused,
)
from weaviate.connect import operations
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.connect.operations import decode_list
from weaviate.exceptions import WeaviateBaseError
from weaviate.types import JsonObject

if TYPE_CHECKING:
    from weaviate.migration.checkpoints import CopyOrder

_FIRST_WITH_ROLES = (1, 28)


@dataclass(frozen=True)
class RoleAccess:
    """The permissions of the caller (`own`) and of each visible role. `own` is empty on servers without roles."""

    own: Sequence[JsonObject]
    roles: Mapping[str, Sequence[JsonObject]]

    @property
    def may_miss_roles(self) -> bool:
        """True if the server can have roles that the caller does not see."""
        return bool(self.own) and not any(map(_reads_all_roles, self.own))

    @property
    def may_miss_classes(self) -> bool:
        """True if the server can have classes that it omits from the caller's schema."""
        return bool(self.own) and not allows(self.own, "read_collections", ALL_NAMES)

    @property
    def may_miss_aliases(self) -> bool:
        """True if the server can have aliases that it omits from the caller's list."""
        return bool(self.own) and not allows(self.own, "read_aliases", ALL_NAMES)

    def misses_all_classes(self, version: tuple[int, ...]) -> Flow[bool]:
        """Return True if the caller's schema is empty, whatever classes a server of this version has."""
        if version < _FIRST_WITH_ROLES:
            return False
        if self.own:
            return not any(item["action"] in {"read_collections", "manage_collections"} for item in self.own)
        # A key without a role has no permissions to show, like a key of a server without roles.
        return (yield from is_class_hidden("Any"))

    def may_miss_tenants(self, name: str) -> bool:
        """Return True if the class can have tenants that the server omits from the caller's list."""
        for_all = [item for item in self.own if matches(section(item, "tenants").get("tenant"), ALL_NAMES)]
        return bool(self.own) and not allows(for_all, "read_tenants", name)

    def misses_all_tenants(self, name: str) -> bool:
        """Return True if the caller's list of tenants is empty, whatever tenants the class has."""
        return bool(self.own) and not allows(self.own, "read_tenants", name)

    def reason_to_keep(self, source: str, successor: str, *, has_alias: bool) -> str | None:
        """Return the reason why the class must keep the name `source`, or None if its objects can move to `successor`.

        `successor` is the name of the new class that would replace `source`. A move to that class is unsafe in each of
        these cases:

        * A role would lose access.
        * The caller lacks the permission to read all classes and aliases, some of which could lead to `source`.
        * The caller can't read all roles, and programs don't use the class through an alias yet (`has_alias` is False).
        """
        if not self.own:
            return None
        if role := self.locked_out(source, successor):
            return f"the role {role} has permissions for {source} that it lacks for {successor}"
        if not (allows(self.own, "read_collections", ALL_NAMES) and allows(self.own, "read_aliases", ALL_NAMES)):
            return f"you may not read all classes and aliases, and others may lead to {source}"
        if self.may_miss_roles and not has_alias:  # moving an existing alias is less risky than a refill
            return f"you may not read all roles, and some may name {source}"
        return None

    def locked_out(self, source: str, successor: str) -> str | None:
        """Return the name of a role that has a permission for `source` but not for `successor`, or None.

        `successor` is the name of the new class that would replace the class `source`.
        """
        for role, permissions in self.roles.items():
            actions = {item["action"] for item in permissions if "aliases" not in item}
            if any(allows(permissions, each, source) and not allows(permissions, each, successor) for each in actions):
                return role
        return None

    def missing(self, name: str, order: CopyOrder) -> list[str]:
        """Return the permissions that the caller lacks for the migration of a class."""
        needed = dict.fromkeys(_needed(name, order) if self.own else ())
        return [
            f"{action} for {owner}" for action, owner, alias in needed if not allows(self.own, action, owner, alias)
        ]


def may_hide_classes(connection: BaseConnection, listed: Collection[object]) -> Flow[bool]:
    """Return True if the server may have classes that it hides from the connection's API key.

    `listed` has the classes that it has shown. The result only decides whether a message mentions hidden classes. So it
    is False after an error, and a client without an API key sends no request.
    """
    if not has_key(connection) or not connection.repairs:
        return False
    try:
        return (yield from _may_hide_classes(connection.apis.release, listed))
    except WeaviateBaseError:
        return False


def _may_hide_classes(version: tuple[int, ...], listed: Collection[object]) -> Flow[bool]:
    permissions = yield from read_own_permissions(version)
    return permissions.may_miss_classes or (not listed and (yield from permissions.misses_all_classes(version)))


def read_own_permissions(version: tuple[int, ...]) -> Flow[RoleAccess]:
    """Read the caller's permissions, but not those of other roles. If a proxy refuses, assume all permissions."""
    return RoleAccess((yield from read_permissions_unless_refused(version)), {})


def read_permissions(version: tuple[int, ...]) -> Flow[RoleAccess]:
    """Read the permissions of the caller, and of all roles that the caller may see."""
    roles = yield from read_own_roles(version)
    own = permissions_of(roles)
    if own:
        response = yield operations.get_roles.build()
        if response.status_code != 403:
            roles += decode_list(response, "Get roles")
    return RoleAccess(own, {role["name"]: role.get("permissions") or [] for role in roles})


def _needed(name: str, order: CopyOrder) -> Iterator[tuple[str, str, str]]:
    """Yield (action, class, alias) for each permission that the caller needs to finish the switch and clean up."""
    for owner in (order.source, order.copy, checkpoint_class(name)):
        if owner != order.copy or order.refills:
            yield "delete_collections", owner, ALL_NAMES
    kinds = ["collections", "data"]
    if has_tenants(order.definition):
        kinds.append("tenants")
    for kind in kinds:
        for verb in ("create", "read", "update"):
            yield f"{verb}_{kind}", order.successor, ALL_NAMES
    if not order.refills:
        yield "update_aliases", order.copy, order.name
    if not order.refills and order.name == order.source:
        yield "create_aliases", order.copy, order.name


def _reads_all_roles(permission: JsonObject) -> bool:
    scope = section(permission, "roles")
    may_read = permission["action"] in {"read_roles", "manage_roles"}
    return may_read and scope.get("role") == "*" and scope.get("scope") == "all"
