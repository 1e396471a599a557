# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from typing import Any

from ...operation import Operation, expect


def build(group_type: str) -> Operation[list[str]]:
    return Operation(
        operation_id="getGroups",
        method="GET",
        path="/authz/groups/{groupType}",
        path_values={"groupType": group_type},
        query={},
        headers={},
        body=None,
        success=(200,),
        parse=parse,
    )


def parse(status: int, value: Any) -> list[str]:

    result: list[str] = expect("getGroups", status, value, list)
    return result
