# Made by `scripts/codegen`. Not to be edited: change the source and run it again.
# Source: rbac/users.py
# pyright: reportPrivateUsage=false
"""`client.users`: database users with their API keys, and the roles of users and OIDC groups."""

from __future__ import annotations

from collections.abc import Iterable

from weaviate._core.arguments import check_type
from weaviate.connect import operations
from weaviate.connect.connection import AsyncConnection
from weaviate.connect.flow import Flow
from weaviate.connect.operations import require_server, typed_or_none, typed_result
from weaviate.rbac.roles import read_role
from weaviate.rbac.users import CurrentUser, T, User, _activate, _deactivate, _names, _type, _user
from weaviate.types import resource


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
        """Return the names of the roles of a group (server 1.32.5 and later)."""
        operation = operations.get_roles_for_group.build(group, "oidc")
        found = await self._run("1.32.5", typed_result(operation, f"Get roles of group {group}"))
        return sorted(each.name for each in found)

    async def get_all(self) -> list[str]:
        """Return the names of the groups that have roles (server 1.32.5 and later)."""
        flow = typed_result(operations.get_groups.build("oidc"), "Get groups")
        return sorted(await self._run("1.32.5", flow))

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
        flow = typed_or_none(operation, f"Get user {user}")
        found = await self._run(flow)
        return None if found is None else _user(found.to_dict())

    async def get_all(self, *, with_last_used: bool = False) -> list[User]:
        """Return all users with API keys and their roles, ordered by name. OIDC users are not listed."""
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
        """Delete a user, whose key stops working. Does nothing if the user does not exist."""
        await self._run(typed_or_none(operations.delete_user.build(user), f"Delete user {user}"))

    async def rotate_key(self, user: str) -> str:
        """Return a new API key for a user. The old one stops working."""
        return (
            await self._run(typed_result(operations.rotate_user_api_key.build(user), f"Rotate key of user {user}"))
        ).apikey

    async def deactivate(self, user: str, *, revoke_key: bool = False) -> None:
        """Deactivate a user, so that the server rejects the user's requests until `activate` is called.

        With `revoke_key`, the API key also becomes invalid, and the user needs a new key from `rotate_key`.
        """
        await self._run(_deactivate(user, revoke_key=check_type(revoke_key, bool, "revoke_key")))

    async def activate(self, user: str) -> None:
        """Activate a user, so that the server accepts the user's requests again. Does nothing for an active user."""
        await self._run(_activate(user))

    async def assign_roles(self, user: str, roles: str | Iterable[str], *, oidc: bool = False) -> None:
        """Give roles to a user, in addition to those that the user has.

        Name each role only once, or the server reports that a role does not exist.
        """
        operation = operations.assign_role_to_user.build(user, body={"roles": _names(roles), "userType": _type(oidc)})
        await self._run(typed_result(operation, f"Assign roles to user {user}"))

    async def revoke_roles(self, user: str, roles: str | Iterable[str], *, oidc: bool = False) -> None:
        """Take roles away from a user.

        Name each role only once, or the server reports that a role does not exist.
        """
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
