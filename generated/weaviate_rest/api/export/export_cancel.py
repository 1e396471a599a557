# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from typing import Any

from ...operation import Operation


def build(backend: str, id: str) -> Operation[None]:
    return Operation(
        operation_id="export.cancel",
        method="DELETE",
        path="/export/{backend}/{id}",
        path_values={"backend": backend, "id": id},
        query={},
        headers={},
        body=None,
        success=(204,),
        parse=parse,
    )


def parse(status: int, value: Any) -> None:

    return None
