"""`client.users`: database users with their API keys, and the roles of users and OIDC groups."""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from typing import TypeVar

from weaviate._core.arguments import check_type
from weaviate.connect import operations
from weaviate.connect.connection import Connection
from weaviate.connect.flow import Flow
from weaviate.connect.operations import expect, moment_of, require_server, typed_or_none, typed_result
from weaviate.rbac.roles import Role, read_role
from weaviate.types import JsonObject, is_text, resource

T = TypeVar("T")


@dataclass(frozen=True, slots=True)
class User:
    """A database user with an API key.

    `is_static` is True for a user defined in the server's environment variables, whose key the client can't change.
    `key_prefix` is the beginning of the key. `last_used_at` is None unless you pass `with_last_used=True` and the key
    was used. A key stops working at `expires_at`, whatever `is_active` says. Servers before 1.41 have no expiry.
    """

    name: str
    roles: tuple[str, ...]
    is_active: bool
    is_static: bool
    key_prefix: str | None
    created_at: datetime | None
    last_used_at: datetime | None
    expires_at: datetime | None = None


@dataclass(frozen=True, slots=True)
class CurrentUser:
    """The user that a client is authenticated as."""

    name: str
    roles: tuple[Role, ...]
    groups: tuple[str, ...]


class Groups:
    """Assign roles to the groups of an identity provider. The server reads a user's groups from the OIDC token."""

    def __init__(self, connection: Connection) -> None:
        self._connection = connection

    def assign_roles(self, group: str, roles: str | Iterable[str]) -> None:
        """Give roles to all members of a group (server 1.30 and later).

        >>> client.users.groups.assign_roles("support", "reader")
        """
        operation = operations.assign_role_to_group.build(group, body={"roles": _names(roles), "groupType": "oidc"})
        self._run("1.30", typed_result(operation, f"Assign roles to group {group}"))

    def revoke_roles(self, group: str, roles: str | Iterable[str]) -> None:
        """Take roles away from a group (server 1.30 and later).

        >>> client.users.groups.revoke_roles("staff", "reader")
        """
        operation = operations.revoke_role_from_group.build(group, body={"roles": _names(roles), "groupType": "oidc"})
        self._run("1.30", typed_result(operation, f"Revoke roles from group {group}"))

    def get_roles(self, group: str) -> list[str]:
        """Return the names of the roles of a group (server 1.32.5 and later).

        >>> client.users.groups.get_roles("staff")
        ['reader']
        """
        operation = operations.get_roles_for_group.build(group, "oidc")
        found = self._run("1.32.5", typed_result(operation, f"Get roles of group {group}"))
        return sorted(each.name for each in found)

    def get_all(self) -> list[str]:
        """Return the names of the groups that have roles (server 1.32.5 and later).

        >>> client.users.groups.get_all()
        ['staff']
        """
        flow = typed_result(operations.get_groups.build("oidc"), "Get groups")
        return sorted(self._run("1.32.5", flow))

    def _run(self, since: str, flow: Flow[T]) -> T:
        require_server(since, "this method of client.users.groups", self._connection.server_version)
        return self._connection.run(flow)


class Users:
    """Create users with API keys, and assign roles (server 1.30 and later, with AUTHENTICATION_DB_USERS_ENABLED).

    `oidc=True` means a user of an identity provider, who is not created here.
    """

    def __init__(self, connection: Connection) -> None:
        self._connection = connection

    @resource
    def groups(self) -> Groups:
        """Assign roles to OIDC groups."""
        return Groups(self._connection)

    def create(self, user: str) -> str:
        """Create a user without roles, and return the API key. The server never shows it again.

        >>> api_key = client.users.create("ben")
        """
        return self._run(typed_result(operations.create_user.build(user, body={}), f"Create user {user}")).apikey

    def get(self, user: str, *, with_last_used: bool = False) -> User | None:
        """Return a user, or None if there is none. `with_last_used` asks all nodes when the key was last used.

        >>> client.users.get("anna").roles
        ('reader',)
        """
        operation = operations.get_user_info.build(user, include_last_used_time=with_last_used)
        flow = typed_or_none(operation, f"Get user {user}")
        found = self._run(flow)
        return None if found is None else _user(found.to_dict())

    def get_all(self, *, with_last_used: bool = False) -> list[User]:
        """Return all users with API keys and their roles, ordered by name. OIDC users are not listed.

        >>> [user.name for user in client.users.get_all()]
        ['anna', 'root']
        """
        operation = operations.list_all_users.build(include_last_used_time=with_last_used)
        found = self._run(typed_result(operation, "Get users"))
        return sorted((_user(each.to_dict()) for each in found), key=lambda user: user.name)

    def get_current(self) -> CurrentUser:
        """Return the user that this client is authenticated as. It needs no permission.

        >>> client.users.get_current().name
        'root'
        """
        found = self._run(typed_result(operations.get_own_info.build(), "Get the current user"))
        roles = sorted((read_role(each.to_dict()) for each in found.roles or ()), key=lambda role: role.name)
        return CurrentUser(found.username, tuple(roles), tuple(found.groups or ()))

    def exists(self, user: str) -> bool:
        """Return True if a user with an API key has this name.

        >>> client.users.exists("anna")
        True
        """
        return self.get(user) is not None

    def delete(self, user: str) -> None:
        """Delete a user, whose key stops working. Does nothing if the user does not exist.

        >>> client.users.delete("anna")
        """
        self._run(typed_or_none(operations.delete_user.build(user), f"Delete user {user}"))

    def rotate_key(self, user: str) -> str:
        """Return a new API key for a user. The old one stops working.

        >>> api_key = client.users.rotate_key("anna")
        """
        return self._run(typed_result(operations.rotate_user_api_key.build(user), f"Rotate key of user {user}")).apikey

    def deactivate(self, user: str, *, revoke_key: bool = False) -> None:
        """Deactivate a user, so that the server rejects the user's requests until `activate` is called.

        >>> client.users.deactivate("anna", revoke_key=True)

        With `revoke_key`, the API key also becomes invalid, and the user needs a new key from `rotate_key`.
        """
        self._run(_deactivate(user, revoke_key=check_type(revoke_key, bool, "revoke_key")))

    def activate(self, user: str) -> None:
        """Activate a user, so that the server accepts the user's requests again. Does nothing for an active user.

        >>> client.users.activate("anna")
        """
        self._run(_activate(user))

    def assign_roles(self, user: str, roles: str | Iterable[str], *, oidc: bool = False) -> None:
        """Give roles to a user, in addition to those that the user has.

        >>> client.users.assign_roles("anna", "viewer")

        Name each role only once, or the server reports that a role does not exist.
        """
        operation = operations.assign_role_to_user.build(user, body={"roles": _names(roles), "userType": _type(oidc)})
        self._run(typed_result(operation, f"Assign roles to user {user}"))

    def revoke_roles(self, user: str, roles: str | Iterable[str], *, oidc: bool = False) -> None:
        """Take roles away from a user.

        >>> client.users.revoke_roles("anna", "reader")

        Name each role only once, or the server reports that a role does not exist.
        """
        operation = operations.revoke_role_from_user.build(user, body={"roles": _names(roles), "userType": _type(oidc)})
        self._run(typed_result(operation, f"Revoke roles from user {user}"))

    def get_roles(self, user: str, *, oidc: bool = False) -> list[str]:
        """Return the names of the roles that a user was assigned, without those of the user's groups.

        >>> client.users.get_roles("anna")
        ['reader']
        """
        operation = operations.get_roles_for_user.build(user, _type(oidc))
        found = self._run(typed_result(operation, f"Get roles of user {user}"))
        return sorted(each.name for each in found)

    def _run(self, flow: Flow[T]) -> T:
        require_server("1.30", "client.users", self._connection.server_version)
        return self._connection.run(flow)


def _activate(user: str) -> Flow[None]:
    expect((yield operations.activate_user.build(user)), f"Activate user {user}", 200, 409)


def _deactivate(user: str, *, revoke_key: bool) -> Flow[None]:
    response = yield operations.deactivate_user.build(user, body={"revoke_key": revoke_key})
    if response.status_code == 409 and revoke_key:
        # The user is inactive already, and the server has left the key valid. Nobody gets to know the new one.
        response = yield operations.rotate_user_api_key.build(user)
        expect(response, f"Revoke key of user {user}", 200)
    expect(response, f"Deactivate user {user}", 200, 409)


def _type(oidc: bool) -> str:
    return "oidc" if check_type(oidc, bool, "oidc") else "db"


def _names(roles: str | Iterable[str]) -> list[str]:
    return [check_type(role, str, "each of roles") for role in ([roles] if is_text(roles) else roles)]


def _user(body: JsonObject) -> User:
    return User(
        name=body["userId"],
        roles=tuple(sorted(body.get("roles", ()))),
        is_active=bool(body.get("active")),
        is_static=body.get("dbUserType") == "db_env_user",
        key_prefix=body.get("apiKeyFirstLetters") or None,
        created_at=moment_of(body.get("createdAt")),
        last_used_at=moment_of(body.get("lastUsedAt")),
        expires_at=moment_of(body.get("expiresAt")),
    )
