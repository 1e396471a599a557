# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from ...operation import Operation, expect

if TYPE_CHECKING:
    from ...models.aggregate_request import AggregateRequest
    from ...models.aggregate_response import AggregateResponse


def build(collection: str, *, body: AggregateRequest | Mapping[str, Any]) -> Operation[AggregateResponse]:
    return Operation(
        operation_id="aggregate",
        method="POST",
        path="/aggregate/{collection}",
        path_values={"collection": collection},
        query={},
        headers={},
        body=body,
        success=(200,),
        parse=parse,
    )


def parse(status: int, value: Any) -> AggregateResponse:
    from ...models.aggregate_response import AggregateResponse

    return AggregateResponse.from_dict(expect("aggregate", status, value, dict))
