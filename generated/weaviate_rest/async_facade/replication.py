# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..models.replication_rebalance_create_response import ReplicationRebalanceCreateResponse
    from ..models.replication_rebalance_plan import ReplicationRebalancePlan
    from ..models.replication_rebalance_request import ReplicationRebalanceRequest
    from ..models.replication_replicate_details_replica_response import ReplicationReplicateDetailsReplicaResponse
    from ..models.replication_replicate_force_delete_request import ReplicationReplicateForceDeleteRequest
    from ..models.replication_replicate_force_delete_response import ReplicationReplicateForceDeleteResponse
    from ..models.replication_replicate_replica_request import ReplicationReplicateReplicaRequest
    from ..models.replication_replicate_replica_response import ReplicationReplicateReplicaResponse
    from ..models.replication_scale_apply_response import ReplicationScaleApplyResponse
    from ..models.replication_scale_plan import ReplicationScalePlan
    from ..models.replication_sharding_state_response import ReplicationShardingStateResponse
    from ..operation import AsyncTransport


class AsyncReplicationApi:
    """Operations with the tag `replication`."""

    __slots__ = ("_transport",)

    def __init__(self, transport: AsyncTransport) -> None:
        self._transport = transport

    async def apply_replication_scale_plan(
        self, *, body: ReplicationScalePlan | Mapping[str, Any]
    ) -> ReplicationScaleApplyResponse:
        """Carry out a plan that changes the replication factor.

        `POST /replication/scale`
        """
        from ..api.replication.apply_replication_scale_plan import build

        return await self._transport.execute(build(body=body))

    async def approve_rebalance_plan(self) -> None:
        """Approve the plan that evens out the replicas of the nodes.

        `POST /replication/rebalance/approve`
        """
        from ..api.replication.approve_rebalance_plan import build

        return await self._transport.execute(build())

    async def cancel_replication(self, id: str) -> None:
        """Stop a replica movement.

        `POST /replication/replicate/{id}/cancel`
        """
        from ..api.replication.cancel_replication import build

        return await self._transport.execute(build(id))

    async def create_rebalance_plan(
        self, *, body: ReplicationRebalanceRequest | Mapping[str, Any] | None = None
    ) -> ReplicationRebalanceCreateResponse:
        """Start to plan how to even out the replicas of the nodes.

        `POST /replication/rebalance`
        """
        from ..api.replication.create_rebalance_plan import build

        return await self._transport.execute(build(body=body))

    async def delete_all_replications(self) -> None:
        """Cancel and remove all replica movements.

        `DELETE /replication/replicate`
        """
        from ..api.replication.delete_all_replications import build

        return await self._transport.execute(build())

    async def delete_rebalance_plan(self) -> None:
        """Remove the plan that evens out the replicas of the nodes.

        `DELETE /replication/rebalance`
        """
        from ..api.replication.delete_rebalance_plan import build

        return await self._transport.execute(build())

    async def delete_replication(self, id: str) -> None:
        """Cancel and remove a replica movement.

        `DELETE /replication/replicate/{id}`
        """
        from ..api.replication.delete_replication import build

        return await self._transport.execute(build(id))

    async def force_delete_replications(
        self, *, body: ReplicationReplicateForceDeleteRequest | Mapping[str, Any] | None = None
    ) -> ReplicationReplicateForceDeleteResponse:
        """Remove replica movements without cleaning up after them.

        `POST /replication/replicate/force-delete`
        """
        from ..api.replication.force_delete_replications import build

        return await self._transport.execute(build(body=body))

    async def get_collection_sharding_state(
        self, *, collection: str | None = None, shard: str | None = None
    ) -> ReplicationShardingStateResponse:
        """Return the nodes that hold each shard of a class.

        `GET /replication/sharding-state`
        """
        from ..api.replication.get_collection_sharding_state import build

        return await self._transport.execute(build(collection=collection, shard=shard))

    async def get_rebalance_plan(self, *, consistency: bool | None = None) -> ReplicationRebalancePlan:
        """Return the plan that evens out the replicas of the nodes.

        `GET /replication/rebalance`
        """
        from ..api.replication.get_rebalance_plan import build

        return await self._transport.execute(build(consistency=consistency))

    async def get_replication_scale_plan(self, *, collection: str, replication_factor: int) -> ReplicationScalePlan:
        """Return a plan that changes the replication factor of a class.

        `GET /replication/scale`
        """
        from ..api.replication.get_replication_scale_plan import build

        return await self._transport.execute(build(collection=collection, replication_factor=replication_factor))

    async def list_replication(
        self,
        *,
        collection: str | None = None,
        include_history: bool | None = None,
        shard: str | None = None,
        target_node: str | None = None,
    ) -> list[ReplicationReplicateDetailsReplicaResponse]:
        """Return the replica movements.

        `GET /replication/replicate/list`
        """
        from ..api.replication.list_replication import build

        return await self._transport.execute(
            build(collection=collection, include_history=include_history, shard=shard, target_node=target_node)
        )

    async def replicate(
        self, *, body: ReplicationReplicateReplicaRequest | Mapping[str, Any]
    ) -> ReplicationReplicateReplicaResponse:
        """Start to copy or move a shard replica to another node.

        `POST /replication/replicate`
        """
        from ..api.replication.replicate import build

        return await self._transport.execute(build(body=body))

    async def replication_details(
        self, id: str, *, include_history: bool | None = None
    ) -> ReplicationReplicateDetailsReplicaResponse:
        """Return the status of a replica movement.

        `GET /replication/replicate/{id}`
        """
        from ..api.replication.replication_details import build

        return await self._transport.execute(build(id, include_history=include_history))

    async def stop_rebalance_plan(self) -> None:
        """Stop planning how to even out the replicas of the nodes.

        `POST /replication/rebalance/stop`
        """
        from ..api.replication.stop_rebalance_plan import build

        return await self._transport.execute(build())
