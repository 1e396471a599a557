# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from typing import Any

from ...operation import Operation


def build(namespace_id: str) -> Operation[None]:
    return Operation(
        operation_id="resumeNamespace",
        method="POST",
        path="/namespaces/{namespace_id}/resume",
        path_values={"namespace_id": namespace_id},
        query={},
        headers={},
        body=None,
        success=(202,),
        parse=parse,
    )


def parse(status: int, value: Any) -> None:

    return None
