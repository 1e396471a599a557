# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from attrs import define
from attrs import field as _field

from ..types import NEW_DICT, UNSET, Model, Unset, read_list, read_model, write

if TYPE_CHECKING:
    from collections.abc import Mapping
    from typing import Self

    from .replication_rebalance_plan_state import ReplicationRebalancePlanState


@define(kw_only=True, eq=False, repr=False, getstate_setstate=False)
class ReplicationRebalancePlan(Model):
    baseline: list[ReplicationRebalancePlanBaselineItem] | Unset = UNSET
    collections: list[str] | Unset = UNSET
    created_at_unix_ms: int | Unset = UNSET
    drafting: list[ReplicationRebalancePlanDraftingItem] | Unset = UNSET
    id: str | Unset = UNSET
    measured_at_unix_ms: int | Unset = UNSET
    nodes: list[ReplicationRebalancePlanNodesItem] | Unset = UNSET
    reason: str | Unset = UNSET
    source_nodes: list[str] | Unset = UNSET
    state: ReplicationRebalancePlanState | Unset = UNSET
    target_nodes: list[str] | Unset = UNSET
    additional_properties: dict[str, Any] = _field(factory=NEW_DICT)

    def to_dict(self) -> dict[str, Any]:
        result: dict[str, Any] = dict(self.additional_properties)
        if self.baseline is not UNSET:
            result["baseline"] = write(self.baseline)
        if self.collections is not UNSET:
            result["collections"] = self.collections
        if self.created_at_unix_ms is not UNSET:
            result["createdAtUnixMs"] = self.created_at_unix_ms
        if self.drafting is not UNSET:
            result["drafting"] = write(self.drafting)
        if self.id is not UNSET:
            result["id"] = self.id
        if self.measured_at_unix_ms is not UNSET:
            result["measuredAtUnixMs"] = self.measured_at_unix_ms
        if self.nodes is not UNSET:
            result["nodes"] = write(self.nodes)
        if self.reason is not UNSET:
            result["reason"] = self.reason
        if self.source_nodes is not UNSET:
            result["sourceNodes"] = self.source_nodes
        if self.state is not UNSET:
            result["state"] = self.state
        if self.target_nodes is not UNSET:
            result["targetNodes"] = self.target_nodes
        return result

    @classmethod
    def from_dict(cls, source: Mapping[str, Any]) -> Self:
        rest = dict(source)
        take = rest.pop
        return cls(
            baseline=UNSET
            if (value := take("baseline", None)) is None
            else read_list(value, lambda item: read_model(item, ReplicationRebalancePlanBaselineItem.from_dict)),
            collections=UNSET if (value := take("collections", None)) is None else value,
            created_at_unix_ms=UNSET if (value := take("createdAtUnixMs", None)) is None else value,
            drafting=UNSET
            if (value := take("drafting", None)) is None
            else read_list(value, lambda item: read_model(item, ReplicationRebalancePlanDraftingItem.from_dict)),
            id=UNSET if (value := take("id", None)) is None else value,
            measured_at_unix_ms=UNSET if (value := take("measuredAtUnixMs", None)) is None else value,
            nodes=UNSET
            if (value := take("nodes", None)) is None
            else read_list(value, lambda item: read_model(item, ReplicationRebalancePlanNodesItem.from_dict)),
            reason=UNSET if (value := take("reason", None)) is None else value,
            source_nodes=UNSET if (value := take("sourceNodes", None)) is None else value,
            state=UNSET if (value := take("state", None)) is None else value,
            target_nodes=UNSET if (value := take("targetNodes", None)) is None else value,
            additional_properties=rest,
        )


from .replication_rebalance_plan_baseline_item import ReplicationRebalancePlanBaselineItem
from .replication_rebalance_plan_drafting_item import ReplicationRebalancePlanDraftingItem
from .replication_rebalance_plan_nodes_item import ReplicationRebalancePlanNodesItem
