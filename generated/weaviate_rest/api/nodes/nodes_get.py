# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...operation import Operation, QueryValue, expect

if TYPE_CHECKING:
    from ...models.nodes_status_response import NodesStatusResponse


def build(*, output: str | None = None) -> Operation[NodesStatusResponse]:
    _query: dict[str, QueryValue] = {}
    if output is not None:
        _query["output"] = output
    return Operation(
        operation_id="nodes.get",
        method="GET",
        path="/nodes",
        path_values={},
        query=_query,
        headers={},
        body=None,
        success=(200,),
        parse=parse,
    )


def parse(status: int, value: Any) -> NodesStatusResponse:
    from ...models.nodes_status_response import NodesStatusResponse

    return NodesStatusResponse.from_dict(expect("nodes.get", status, value, dict))
