# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...operation import Operation, expect

if TYPE_CHECKING:
    from ...models.replication_rebalance_plan import ReplicationRebalancePlan


def build(*, consistency: bool | None = None) -> Operation[ReplicationRebalancePlan]:
    _headers: dict[str, str | bool | int] = {}
    if consistency is not None:
        _headers["consistency"] = consistency
    return Operation(
        operation_id="getRebalancePlan",
        method="GET",
        path="/replication/rebalance",
        path_values={},
        query={},
        headers=_headers,
        body=None,
        success=(200,),
        parse=parse,
    )


def parse(status: int, value: Any) -> ReplicationRebalancePlan:
    from ...models.replication_rebalance_plan import ReplicationRebalancePlan

    return ReplicationRebalancePlan.from_dict(expect("getRebalancePlan", status, value, dict))
