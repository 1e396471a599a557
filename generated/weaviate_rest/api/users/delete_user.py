# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from typing import Any

from ...operation import Operation


def build(user_id: str) -> Operation[None]:
    return Operation(
        operation_id="deleteUser",
        method="DELETE",
        path="/users/db/{user_id}",
        path_values={"user_id": user_id},
        query={},
        headers={},
        body=None,
        success=(204,),
        parse=parse,
    )


def parse(status: int, value: Any) -> None:

    return None
