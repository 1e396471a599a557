# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from ...operation import Operation

if TYPE_CHECKING:
    from ...models.set_user_expiration_body import SetUserExpirationBody


def build(user_id: str, *, body: SetUserExpirationBody | Mapping[str, Any]) -> Operation[None]:
    return Operation(
        operation_id="setUserExpiration",
        method="PUT",
        path="/users/db/{user_id}/expiration",
        path_values={"user_id": user_id},
        query={},
        headers={},
        body=body,
        success=(200,),
        parse=parse,
    )


def parse(status: int, value: Any) -> None:

    return None
