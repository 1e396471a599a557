# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from typing import Any

from ...operation import Operation, QueryValue


def build(id: str, *, consistency_level: str | None = None, tenant: str | None = None) -> Operation[None]:
    _query: dict[str, QueryValue] = {}
    if consistency_level is not None:
        _query["consistency_level"] = consistency_level
    if tenant is not None:
        _query["tenant"] = tenant
    return Operation(
        operation_id="objects.delete",
        method="DELETE",
        path="/objects/{id}",
        path_values={"id": id},
        query=_query,
        headers={},
        body=None,
        success=(204,),
        parse=parse,
    )


def parse(status: int, value: Any) -> None:

    return None
