# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..models.create_user_body import CreateUserBody
    from ..models.db_user_info import DBUserInfo
    from ..models.deactivate_user_body import DeactivateUserBody
    from ..models.set_user_expiration_body import SetUserExpirationBody
    from ..models.user_api_key import UserApiKey
    from ..models.user_own_info import UserOwnInfo
    from ..operation import AsyncTransport


class AsyncUsersApi:
    """Operations with the tag `users`."""

    __slots__ = ("_transport",)

    def __init__(self, transport: AsyncTransport) -> None:
        self._transport = transport

    async def activate_user(self, user_id: str) -> None:
        """Let a deactivated user authenticate again.

        `POST /users/db/{user_id}/activate`
        """
        from ..api.users.activate_user import build

        return await self._transport.execute(build(user_id))

    async def create_user(self, user_id: str, *, body: CreateUserBody | Mapping[str, Any] | None = None) -> UserApiKey:
        """Create a database user, and return its API key.

        `POST /users/db/{user_id}`
        """
        from ..api.users.create_user import build

        return await self._transport.execute(build(user_id, body=body))

    async def deactivate_user(
        self, user_id: str, *, body: DeactivateUserBody | Mapping[str, Any] | None = None
    ) -> None:
        """Stop a user from authenticating.

        `POST /users/db/{user_id}/deactivate`
        """
        from ..api.users.deactivate_user import build

        return await self._transport.execute(build(user_id, body=body))

    async def delete_user(self, user_id: str) -> None:
        """Delete a database user with its API key.

        `DELETE /users/db/{user_id}`
        """
        from ..api.users.delete_user import build

        return await self._transport.execute(build(user_id))

    async def get_own_info(self) -> UserOwnInfo:
        """Return the name, groups and roles of the caller.

        `GET /users/own-info`
        """
        from ..api.users.get_own_info import build

        return await self._transport.execute(build())

    async def get_user_info(self, user_id: str, *, include_last_used_time: bool | None = None) -> DBUserInfo:
        """Return one database user.

        `GET /users/db/{user_id}`
        """
        from ..api.users.get_user_info import build

        return await self._transport.execute(build(user_id, include_last_used_time=include_last_used_time))

    async def list_all_users(self, *, include_last_used_time: bool | None = None) -> list[DBUserInfo]:
        """Return all database users.

        `GET /users/db`
        """
        from ..api.users.list_all_users import build

        return await self._transport.execute(build(include_last_used_time=include_last_used_time))

    async def rotate_user_api_key(self, user_id: str) -> UserApiKey:
        """Replace the API key of a user, and return the new one.

        `POST /users/db/{user_id}/rotate-key`
        """
        from ..api.users.rotate_user_api_key import build

        return await self._transport.execute(build(user_id))

    async def set_user_expiration(self, user_id: str, *, body: SetUserExpirationBody | Mapping[str, Any]) -> None:
        """Set or clear the time at which the API key of a user expires.

        `PUT /users/db/{user_id}/expiration`
        """
        from ..api.users.set_user_expiration import build

        return await self._transport.execute(build(user_id, body=body))
