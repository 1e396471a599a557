"""The permissions of a role, and their form in the REST API."""

import re
from collections.abc import Iterable
from dataclasses import dataclass, fields
from types import EllipsisType
from typing import Any, Literal, TypeAlias

from weaviate._core.arguments import check_type, class_name_of, type_name
from weaviate.connect.operations import require_server
from weaviate.types import ClassName, JsonObject, is_text

_KEYS = {
    "aliases": {"collection": "class_name", "alias": "alias"},
    "backups": {"collection": "class_name"},
    "collections": {"collection": "class_name"},
    "data": {"collection": "class_name", "tenant": "tenant"},
    "groups": {"group": "group"},
    "namespaces": {"namespace": "namespace"},
    "nodes": {"collection": "class_name", "verbosity": "verbosity"},
    "replicate": {"collection": "class_name", "shard": "shard"},
    "roles": {"role": "role", "scope": "scope"},
    "tenants": {"collection": "class_name", "tenant": "tenant"},
    "users": {"users": "user"},
}
"""For each resource (the last word of an action): the server's keys that restrict it, and their `Permission` fields."""

_FIXED = {"data": {"object": "*"}, "groups": {"groupType": "oidc"}}
_SINCE = {
    "aliases": "1.32",
    "groups": "1.32.5",
    "mcp": "1.37.1",
    "namespaces": "1.38",
    "read_backups": "1.39.10",
    "replicate": "1.31",
}
"""The first server version that has an action, or all actions of a resource."""


@dataclass(frozen=True, slots=True, repr=False)
class Permission:
    """One action, such as "read_data", and the names that it is limited to. `Permissions` creates them.

    Fields that don't apply to the action are None. `other` holds restrictions from newer servers that have no field
    here.
    """

    action: str
    class_name: str | None = None
    tenant: str | None = None
    alias: str | None = None
    shard: str | None = None
    role: str | None = None
    user: str | None = None
    group: str | None = None
    namespace: str | None = None
    scope: str | None = None
    verbosity: str | None = None
    other: tuple[tuple[str, Any], ...] = ()

    def __post_init__(self) -> None:
        # Servers ignore a limit that an action does not have, and take an empty name for all.
        allowed = {"action", "other", *_KEYS.get(_subject(check_type(self.action, str, "action")), {}).values()}
        for name, value in self._given().items():
            if name not in allowed:
                raise ValueError(f"{self.action} can't be limited by {name}={value!r}: leave it out")
            if name != "other" and not check_type(value, str, name):
                raise ValueError(f'{name} is empty: give a name, or "*" for all')

    def __repr__(self) -> str:
        return f"Permission({', '.join(f'{name}={value!r}' for name, value in self._given().items())})"

    def _given(self) -> JsonObject:
        return {each.name: value for each in fields(self) if (value := getattr(self, each.name)) != each.default}


PermissionList: TypeAlias = Permission | Iterable[Permission | Iterable[Permission]]
"""One permission, the result of a method of `Permissions`, or a list of these."""


class Permissions:
    """Creates permissions, one for each action that is True.

    >>> from weaviate.rbac import Permissions
    >>> Permissions.data("Note", tenant="anna", read=True)
    [Permission(action='read_data', class_name='Note', tenant='anna')]

    Names are patterns: "*" matches all, and "Article*" matches names that start with "Article". Apart from the star,
    servers read a name as a regular expression. An empty name or None raises an error, because servers would treat
    both as "*". Only `nodes` accepts None. A text in braces is a wildcard too, so granting such a name raises.
    """

    @staticmethod
    def data(
        class_name: ClassName,
        *,
        tenant: str = "*",
        create: bool = False,
        read: bool = False,
        update: bool = False,
        delete: bool = False,
    ) -> list[Permission]:
        """Return permissions for objects and their cross-references.

        >>> Permissions.data("Article", read=True)
        [Permission(action='read_data', class_name='Article', tenant='*')]

        Queries need `read` both here and in `classes`. Imports need `create` and `update`.
        """
        actions = {"create": create, "read": read, "update": update, "delete": delete}
        return _allowed("data", actions, class_name=class_name_of(class_name), tenant=tenant)

    @staticmethod
    def classes(
        class_name: ClassName, *, create: bool = False, read: bool = False, update: bool = False, delete: bool = False
    ) -> list[Permission]:
        """Return permissions for class (collection) definitions. `delete` allows deleting a class with its objects.

        >>> Permissions.classes("Article", read=True)
        [Permission(action='read_collections', class_name='Article')]
        """
        actions = {"create": create, "read": read, "update": update, "delete": delete}
        return _allowed("collections", actions, class_name=class_name_of(class_name))

    @staticmethod
    def tenants(
        class_name: ClassName,
        *,
        tenant: str = "*",
        create: bool = False,
        read: bool = False,
        update: bool = False,
        delete: bool = False,
    ) -> list[Permission]:
        """Return permissions for the tenants of a class and their activity status. For their objects, see `data`.

        >>> Permissions.tenants("Note", create=True)
        [Permission(action='create_tenants', class_name='Note', tenant='*')]
        """
        actions = {"create": create, "read": read, "update": update, "delete": delete}
        return _allowed("tenants", actions, class_name=class_name_of(class_name), tenant=tenant)

    @staticmethod
    def aliases(
        alias: ClassName,
        *,
        class_name: ClassName = "*",
        create: bool = False,
        read: bool = False,
        update: bool = False,
        delete: bool = False,
    ) -> list[Permission]:
        """Return permissions for the aliases that match `alias` and point to classes that match `class_name`.

        >>> Permissions.aliases("Articles", read=True)
        [Permission(action='read_aliases', class_name='*', alias='Articles')]
        """
        actions = {"create": create, "read": read, "update": update, "delete": delete}
        return _allowed("aliases", actions, alias=class_name_of(alias, "alias"), class_name=class_name_of(class_name))

    @staticmethod
    def roles(
        role: str,
        *,
        scope: Literal["match", "all"] = "match",
        create: bool = False,
        read: bool = False,
        update: bool = False,
        delete: bool = False,
    ) -> list[Permission]:
        """Return permissions to manage roles.

        >>> Permissions.roles("team-*", read=True)
        [Permission(action='read_roles', role='team-*', scope='match')]

        With the scope "match", a user can manage only roles whose permissions that user has too.
        """
        actions = {"create": create, "read": read, "update": update, "delete": delete}
        return _allowed("roles", actions, role=role, scope=scope)

    @staticmethod
    def users(
        user: str,
        *,
        create: bool = False,
        read: bool = False,
        update: bool = False,
        delete: bool = False,
        assign_and_revoke: bool = False,
    ) -> list[Permission]:
        """Return permissions to manage users.

        >>> Permissions.users("*", assign_and_revoke=True)
        [Permission(action='assign_and_revoke_users', user='*')]

        `update` allows rotating keys and deactivating users. `assign_and_revoke` allows changing their roles.
        """
        actions = {
            "create": create,
            "read": read,
            "update": update,
            "delete": delete,
            "assign_and_revoke": assign_and_revoke,
        }
        return _allowed("users", actions, user=user)

    @staticmethod
    def groups(group: str, *, read: bool = False, assign_and_revoke: bool = False) -> list[Permission]:
        """Return permissions to read, assign and revoke the roles of OIDC groups. `group` can't contain a slash.

        >>> Permissions.groups("staff", read=True)
        [Permission(action='read_groups', group='staff')]
        """
        actions = {"read": read, "assign_and_revoke": assign_and_revoke}
        return _allowed("groups", actions, group=group)

    @staticmethod
    def replication(
        class_name: ClassName,
        *,
        shard: str = "*",
        create: bool = False,
        read: bool = False,
        update: bool = False,
        delete: bool = False,
    ) -> list[Permission]:
        """Return permissions for the operations that move and copy shard replicas.

        >>> Permissions.replication("Article", read=True)
        [Permission(action='read_replicate', class_name='Article', shard='*')]
        """
        actions = {"create": create, "read": read, "update": update, "delete": delete}
        return _allowed("replicate", actions, class_name=class_name_of(class_name), shard=shard)

    @staticmethod
    def mcp(*, create: bool = False, read: bool = False, update: bool = False) -> list[Permission]:
        """Return permissions for the tools of the server's Model Context Protocol endpoint.

        >>> Permissions.mcp(read=True)
        [Permission(action='read_mcp')]
        """
        actions = {"create": create, "read": read, "update": update}
        return _allowed("mcp", actions)

    @staticmethod
    def backups(class_name: ClassName, *, read: bool | EllipsisType = ...) -> list[Permission]:
        """Return the permission to create, restore, cancel and list backups of classes.

        >>> Permissions.backups("Article")
        [Permission(action='manage_backups', class_name='Article')]

        With `read=True`, it only allows listing backups and reading their status (server 1.39.10 and later).
        `read=False` allows nothing, and raises an error.
        """
        actions = {"manage": True} if read is ... else {"read": read}
        return _allowed("backups", actions, class_name=class_name_of(class_name))

    @staticmethod
    def namespaces(namespace: str) -> list[Permission]:
        """Return the permission to manage namespaces.

        >>> Permissions.namespaces("acme")
        [Permission(action='manage_namespaces', namespace='acme')]
        """
        return _allowed("namespaces", {"manage": True}, namespace=namespace)

    @staticmethod
    def cluster() -> list[Permission]:
        """Return the permission to read the cluster's statistics.

        >>> Permissions.cluster()
        [Permission(action='read_cluster')]
        """
        return [Permission("read_cluster")]

    @staticmethod
    def nodes(class_name: ClassName | None = None) -> list[Permission]:
        """Return the permission to read the status of nodes.

        >>> Permissions.nodes("Article")
        [Permission(action='read_nodes', class_name='Article', verbosity='verbose')]

        With `class_name`, it allows the verbose status, which lists the shards of the matching classes. With None, it
        allows the status without shards.
        """
        if class_name is None:
            return [Permission("read_nodes", verbosity="minimal")]
        return [Permission("read_nodes", class_name=class_name_of(class_name), verbosity="verbose")]


def _allowed(subject: str, actions: dict[str, bool], **names: Any) -> list[Permission]:
    for name, value in names.items():
        check_type(value, str, name)  # None would allow all
    chosen = [action for action, is_allowed in actions.items() if check_type(is_allowed, bool, action)]
    if not chosen:
        raise ValueError(f"this permission allows nothing: set at least one of {', '.join(actions)} to True")
    return [Permission(f"{action}_{subject}", **names) for action in chosen]


def _subject(action: str) -> str:
    return action.rpartition("_")[2]


def permission_bodies(permissions: Any, server_version: str) -> list[JsonObject]:
    """Flatten a `PermissionList`, and return each permission in the JSON form of the REST API."""
    if isinstance(permissions, Permission):
        return [_body(permissions, server_version)]
    kind = type_name(permissions)
    if isinstance(permissions, (str, dict)) or not hasattr(permissions, "__iter__"):
        raise TypeError(f'expected permissions such as Permissions.data("Article", read=True), {kind} was given')
    return [body for item in permissions for body in permission_bodies(item, server_version)]


def granted_bodies(permissions: Any, server_version: str) -> list[JsonObject]:
    """Return `permission_bodies` for a call that grants them, and refuse names with braces."""
    bodies = permission_bodies(permissions, server_version)
    names = [name for body in bodies for name in body.get(_subject(body["action"]), {}).values() if is_text(name)]
    for name in names:
        # https://github.com/weaviate/weaviate/blob/v1.39.0/usecases/auth/authorization/rbac/model.go#L361
        if re.search(r"\{[^/]+\}", name):
            raise ValueError(
                f"a permission for {name!r} would allow more than it seems to, because servers read any text in braces "
                "as a wildcard. For a variable, write an f-string. For a number of repeats, repeat the characters. For "
                'any text, write "*"'
            )
    return bodies


def _body(permission: Permission, server_version: str) -> JsonObject:
    subject = _subject(permission.action)
    if first_version := _SINCE.get(permission.action, _SINCE.get(subject)):
        require_server(first_version, f"the permission {permission.action}", server_version)
    named = {key: value for key, name in _KEYS.get(subject, {}).items() if (value := getattr(permission, name))}
    limits = _FIXED.get(subject, {}) | named | dict(permission.other)
    return {"action": permission.action, **({subject: limits} if limits else {})}


def read_permission(body: JsonObject) -> Permission:
    """Parse a permission from its JSON form in a response."""
    subject = _subject(body["action"])
    keys, fixed = _KEYS.get(subject, {}), _FIXED.get(subject, {})
    limits: JsonObject = body.get(subject) or {}
    other = tuple((key, value) for key, value in sorted(limits.items()) if key not in keys and value != fixed.get(key))
    named: JsonObject = {name: limits.get(key) or None for key, name in keys.items()}
    return Permission(body["action"], other=other, **named)
