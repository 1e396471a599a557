# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from typing import Any

from ...operation import Operation


def build(user_id: str) -> Operation[None]:
    return Operation(
        operation_id="activateUser",
        method="POST",
        path="/users/db/{user_id}/activate",
        path_values={"user_id": user_id},
        query={},
        headers={},
        body=None,
        success=(200,),
        parse=parse,
    )


def parse(status: int, value: Any) -> None:

    return None
