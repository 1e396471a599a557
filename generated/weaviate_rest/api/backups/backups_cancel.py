# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from typing import Any

from ...operation import Operation, QueryValue


def build(backend: str, id: str, *, bucket: str | None = None, path: str | None = None) -> Operation[None]:
    _query: dict[str, QueryValue] = {}
    if bucket is not None:
        _query["bucket"] = bucket
    if path is not None:
        _query["path"] = path
    return Operation(
        operation_id="backups.cancel",
        method="DELETE",
        path="/backups/{backend}/{id}",
        path_values={"backend": backend, "id": id},
        query=_query,
        headers={},
        body=None,
        success=(204,),
        parse=parse,
    )


def parse(status: int, value: Any) -> None:

    return None
