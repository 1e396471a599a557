# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from ...operation import Operation

if TYPE_CHECKING:
    from ...models.assign_role_to_user_body import AssignRoleToUserBody


def build(id: str, *, body: AssignRoleToUserBody | Mapping[str, Any]) -> Operation[None]:
    return Operation(
        operation_id="assignRoleToUser",
        method="POST",
        path="/authz/users/{id}/assign",
        path_values={"id": id},
        query={},
        headers={},
        body=body,
        success=(200,),
        parse=parse,
    )


def parse(status: int, value: Any) -> None:

    return None
