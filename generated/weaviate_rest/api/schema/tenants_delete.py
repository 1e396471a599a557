# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from collections.abc import Sequence
from typing import Any

from ...operation import Operation


def build(class_name: str, *, body: Sequence[str]) -> Operation[None]:
    return Operation(
        operation_id="tenants.delete",
        method="DELETE",
        path="/schema/{className}/tenants",
        path_values={"className": class_name},
        query={},
        headers={},
        body=body,
        success=(200,),
        parse=parse,
    )


def parse(status: int, value: Any) -> None:

    return None
