# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from typing import Any

from ...operation import Operation


def build(alias_name: str) -> Operation[None]:
    return Operation(
        operation_id="aliases.delete",
        method="DELETE",
        path="/aliases/{aliasName}",
        path_values={"aliasName": alias_name},
        query={},
        headers={},
        body=None,
        success=(204,),
        parse=parse,
    )


def parse(status: int, value: Any) -> None:

    return None
