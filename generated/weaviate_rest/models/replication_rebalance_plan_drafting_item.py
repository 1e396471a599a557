# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from attrs import define
from attrs import field as _field

from ..types import NEW_DICT, UNSET, Model, Unset

if TYPE_CHECKING:
    from collections.abc import Mapping
    from typing import Self

    from .replication_rebalance_plan_drafting_item_status import ReplicationRebalancePlanDraftingItemStatus


@define(kw_only=True, eq=False, repr=False, getstate_setstate=False)
class ReplicationRebalancePlanDraftingItem(Model):
    node: str | Unset = UNSET
    status: ReplicationRebalancePlanDraftingItemStatus | Unset = UNSET
    additional_properties: dict[str, Any] = _field(factory=NEW_DICT)

    def to_dict(self) -> dict[str, Any]:
        result: dict[str, Any] = dict(self.additional_properties)
        if self.node is not UNSET:
            result["node"] = self.node
        if self.status is not UNSET:
            result["status"] = self.status
        return result

    @classmethod
    def from_dict(cls, source: Mapping[str, Any]) -> Self:
        rest = dict(source)
        take = rest.pop
        return cls(
            node=UNSET if (value := take("node", None)) is None else value,
            status=UNSET if (value := take("status", None)) is None else value,
            additional_properties=rest,
        )
