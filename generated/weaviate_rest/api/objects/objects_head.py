# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from typing import Any

from ...operation import Operation


def build(id: str) -> Operation[None]:
    return Operation(
        operation_id="objects.head",
        method="HEAD",
        path="/objects/{id}",
        path_values={"id": id},
        query={},
        headers={},
        body=None,
        success=(204,),
        parse=parse,
    )


def parse(status: int, value: Any) -> None:

    return None
