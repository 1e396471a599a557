# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from ...operation import Operation, expect

if TYPE_CHECKING:
    from ...models.replication_rebalance_create_response import ReplicationRebalanceCreateResponse
    from ...models.replication_rebalance_request import ReplicationRebalanceRequest


def build(
    *, body: ReplicationRebalanceRequest | Mapping[str, Any] | None = None
) -> Operation[ReplicationRebalanceCreateResponse]:
    return Operation(
        operation_id="createRebalancePlan",
        method="POST",
        path="/replication/rebalance",
        path_values={},
        query={},
        headers={},
        body=body,
        success=(202,),
        parse=parse,
    )


def parse(status: int, value: Any) -> ReplicationRebalanceCreateResponse:
    from ...models.replication_rebalance_create_response import ReplicationRebalanceCreateResponse

    return ReplicationRebalanceCreateResponse.from_dict(expect("createRebalancePlan", status, value, dict))
