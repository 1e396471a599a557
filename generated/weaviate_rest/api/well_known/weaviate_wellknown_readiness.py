# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from typing import Any

from ...operation import Operation


def build() -> Operation[None]:
    return Operation(
        operation_id="weaviate.wellknown.readiness",
        method="GET",
        path="/.well-known/ready",
        path_values={},
        query={},
        headers={},
        body=None,
        success=(200,),
        parse=parse,
    )


def parse(status: int, value: Any) -> None:

    return None
