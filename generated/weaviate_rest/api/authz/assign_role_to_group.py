# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from ...operation import Operation

if TYPE_CHECKING:
    from ...models.assign_role_to_group_body import AssignRoleToGroupBody


def build(id: str, *, body: AssignRoleToGroupBody | Mapping[str, Any]) -> Operation[None]:
    return Operation(
        operation_id="assignRoleToGroup",
        method="POST",
        path="/authz/groups/{id}/assign",
        path_values={"id": id},
        query={},
        headers={},
        body=body,
        success=(200,),
        parse=parse,
    )


def parse(status: int, value: Any) -> None:

    return None
