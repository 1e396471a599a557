# Made by `scripts/codegen`. Not to be edited: change the source and run it again.
# Source: rbac/roles.py, rbac/users.py
# pyright: reportPrivateUsage=false
"""`client.users`: database users with their API keys, and the roles of users and OIDC groups."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate.arguments import check_type
from weaviate.connect import operations
from weaviate.connect.operations import require_server, typed_or_none, typed_result
from weaviate.rbac.permissions import permission_bodies
from weaviate.rbac.roles import Role, RoleMember, T, _create, _has_all, read_role
from weaviate.rbac.users import CurrentUser, T, User, _activate, _deactivate, _names, _type, _user
from weaviate.types import resource

if TYPE_CHECKING:
    from collections.abc import Iterable

    from weaviate.connect.connection import AsyncConnection
    from weaviate.connect.flow import Flow
    from weaviate.rbac.permissions import PermissionList
    from weaviate.types import JsonObject


class AsyncRoles:
    """Create, read, change and delete roles (server 1.29 and later, with AUTHORIZATION_RBAC_ENABLED).

    `permissions` come from the methods of `Permissions`, alone or in a list. `client.users` assigns roles.
    """

    def __init__(self, connection: AsyncConnection) -> None:
        self._connection = connection

    async def create(self, role: str, permissions: PermissionList) -> None:
        """Create a role. Raises `UnexpectedStatusCodeException` with status 409 if it exists."""
        body = {"name": check_type(role, str, "role"), "permissions": self._bodies(permissions)}
        await self._run(_create(body))

    async def get(self, role: str) -> Role | None:
        """Return a role, or None if it does not exist."""
        found = await self._run(typed_or_none(operations.get_role.build(role), f"Get role {role}"))
        return None if found is None else read_role(found.to_dict())

    async def get_all(self) -> list[Role]:
        """Return all roles, also the built-in ones, ordered by name."""
        found = await self._run(typed_result(operations.get_roles.build(), "Get roles"))
        return sorted((read_role(each.to_dict()) for each in found), key=lambda role: role.name)

    async def exists(self, role: str) -> bool:
        """Return True if a role has this name."""
        return await self.get(role) is not None

    async def delete(self, role: str) -> None:
        """Delete a role, and revoke it from its users and groups. An unknown role is no error."""
        await self._run(typed_result(operations.delete_role.build(role), f"Delete role {role}"))

    async def add_permissions(self, role: str, permissions: PermissionList) -> None:
        """Add permissions to a role."""
        operation = operations.add_permissions.build(role, body={"permissions": self._bodies(permissions)})
        await self._run(typed_result(operation, f"Add permissions to role {role}"))

    async def remove_permissions(self, role: str, permissions: PermissionList) -> None:
        """Remove permissions as they were added. Removing one for "Article" does not narrow one for "*"."""
        operation = operations.remove_permissions.build(role, body={"permissions": self._bodies(permissions)})
        await self._run(typed_result(operation, f"Remove permissions from role {role}"))

    async def has_permissions(self, role: str, permissions: PermissionList) -> bool:
        """Return True if a role allows all of these."""
        return await self._run(_has_all(role, self._bodies(permissions)))

    async def get_users(self, role: str) -> list[RoleMember]:
        """Return the users who were assigned a role (server 1.30 and later)."""
        require_server("1.30", "roles.get_users", self._connection.server_version)
        found = await self._run(typed_result(operations.get_users_for_role.build(role), f"Get users of role {role}"))
        return sorted(RoleMember(each.user_id or "", each.user_type == "oidc") for each in found)

    async def get_groups(self, role: str) -> list[str]:
        """Return the OIDC groups that were assigned a role (server 1.32 and later)."""
        require_server("1.32", "roles.get_groups", self._connection.server_version)
        found = await self._run(typed_result(operations.get_groups_for_role.build(role), f"Get groups of role {role}"))
        return sorted(each.group_id or "" for each in found)

    def _bodies(self, permissions: PermissionList) -> list[JsonObject]:
        return permission_bodies(permissions, self._connection.server_version)

    async def _run(self, flow: Flow[T]) -> T:
        require_server("1.29", "client.roles", self._connection.server_version)
        return await self._connection.run(flow)


class AsyncGroups:
    """Assign roles to the groups of an identity provider. The server reads a user's groups from the OIDC token."""

    def __init__(self, connection: AsyncConnection) -> None:
        self._connection = connection

    async def assign_roles(self, group: str, roles: str | Iterable[str]) -> None:
        """Give roles to all members of a group (server 1.30 and later)."""
        operation = operations.assign_role_to_group.build(group, body={"roles": _names(roles), "groupType": "oidc"})
        await self._run("1.30", typed_result(operation, f"Assign roles to group {group}"))

    async def revoke_roles(self, group: str, roles: str | Iterable[str]) -> None:
        """Take roles away from a group (server 1.30 and later)."""
        operation = operations.revoke_role_from_group.build(group, body={"roles": _names(roles), "groupType": "oidc"})
        await self._run("1.30", typed_result(operation, f"Revoke roles from group {group}"))

    async def get_roles(self, group: str) -> list[str]:
        """Return the names of the roles of a group (server 1.32 and later)."""
        operation = operations.get_roles_for_group.build(group, "oidc")
        found = await self._run("1.32", typed_result(operation, f"Get roles of group {group}"))
        return sorted(each.name for each in found)

    async def get_all(self) -> list[str]:
        """Return the names of the groups that have roles (server 1.32 and later)."""
        return sorted(await self._run("1.32", typed_result(operations.get_groups.build("oidc"), "Get groups")))

    async def _run(self, since: str, flow: Flow[T]) -> T:
        require_server(since, "this method of client.users.groups", self._connection.server_version)
        return await self._connection.run(flow)


class AsyncUsers:
    """Create users with API keys, and assign roles (server 1.30 and later, with AUTHENTICATION_DB_USERS_ENABLED).

    `oidc=True` means a user of an identity provider, who is not created here.
    """

    def __init__(self, connection: AsyncConnection) -> None:
        self._connection = connection

    @resource
    def groups(self) -> AsyncGroups:
        """Assign roles to OIDC groups."""
        return AsyncGroups(self._connection)

    async def create(self, user: str) -> str:
        """Create a user without roles, and return the API key. The server never shows it again."""
        return (
            await self._run(typed_result(operations.create_user.build(user, body={}), f"Create user {user}"))
        ).apikey

    async def get(self, user: str, *, with_last_used: bool = False) -> User | None:
        """Return a user, or None if there is none. `with_last_used` asks all nodes when the key was last used."""
        operation = operations.get_user_info.build(user, include_last_used_time=with_last_used)
        found = await self._run(typed_or_none(operation, f"Get user {user}"))
        return None if found is None else _user(found.to_dict())

    async def get_all(self, *, with_last_used: bool = False) -> list[User]:
        """Return all users with API keys, ordered by name."""
        operation = operations.list_all_users.build(include_last_used_time=with_last_used)
        found = await self._run(typed_result(operation, "Get users"))
        return sorted((_user(each.to_dict()) for each in found), key=lambda user: user.name)

    async def get_current(self) -> CurrentUser:
        """Return the user that this client is authenticated as. It needs no permission."""
        found = await self._run(typed_result(operations.get_own_info.build(), "Get the current user"))
        roles = sorted((read_role(each.to_dict()) for each in found.roles or ()), key=lambda role: role.name)
        return CurrentUser(found.username, tuple(roles), tuple(found.groups or ()))

    async def exists(self, user: str) -> bool:
        """Return True if a user with an API key has this name."""
        return await self.get(user) is not None

    async def delete(self, user: str) -> None:
        """Delete a user, whose key stops working. An unknown user is no error."""
        await self._run(typed_or_none(operations.delete_user.build(user), f"Delete user {user}"))

    async def rotate_key(self, user: str) -> str:
        """Return a new API key for a user. The old one stops working."""
        return (
            await self._run(typed_result(operations.rotate_user_api_key.build(user), f"Rotate key of user {user}"))
        ).apikey

    async def deactivate(self, user: str, *, revoke_key: bool = False) -> None:
        """Refuse the requests of a user until `activate`. After `revoke_key`, the user also needs `rotate_key`."""
        await self._run(_deactivate(user, revoke_key=check_type(revoke_key, bool, "revoke_key")))

    async def activate(self, user: str) -> None:
        """Accept the requests of a user again. An active user is no error."""
        await self._run(_activate(user))

    async def assign_roles(self, user: str, roles: str | Iterable[str], *, oidc: bool = False) -> None:
        """Give roles to a user, in addition to those that the user has."""
        operation = operations.assign_role_to_user.build(user, body={"roles": _names(roles), "userType": _type(oidc)})
        await self._run(typed_result(operation, f"Assign roles to user {user}"))

    async def revoke_roles(self, user: str, roles: str | Iterable[str], *, oidc: bool = False) -> None:
        """Take roles away from a user."""
        operation = operations.revoke_role_from_user.build(user, body={"roles": _names(roles), "userType": _type(oidc)})
        await self._run(typed_result(operation, f"Revoke roles from user {user}"))

    async def get_roles(self, user: str, *, oidc: bool = False) -> list[str]:
        """Return the names of the roles that a user was assigned, without those of the user's groups."""
        operation = operations.get_roles_for_user.build(user, _type(oidc))
        found = await self._run(typed_result(operation, f"Get roles of user {user}"))
        return sorted(each.name for each in found)

    async def _run(self, flow: Flow[T]) -> T:
        require_server("1.30", "client.users", self._connection.server_version)
        return await self._connection.run(flow)
