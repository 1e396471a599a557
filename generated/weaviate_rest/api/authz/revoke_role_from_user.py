# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from ...operation import Operation

if TYPE_CHECKING:
    from ...models.revoke_role_from_user_body import RevokeRoleFromUserBody


def build(id: str, *, body: RevokeRoleFromUserBody | Mapping[str, Any]) -> Operation[None]:
    return Operation(
        operation_id="revokeRoleFromUser",
        method="POST",
        path="/authz/users/{id}/revoke",
        path_values={"id": id},
        query={},
        headers={},
        body=body,
        success=(200,),
        parse=parse,
    )


def parse(status: int, value: Any) -> None:

    return None
