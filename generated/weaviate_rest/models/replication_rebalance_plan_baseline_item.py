# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from attrs import define
from attrs import field as _field

from ..types import NEW_DICT, UNSET, Model, Unset

if TYPE_CHECKING:
    from collections.abc import Mapping
    from typing import Self


@define(kw_only=True, eq=False, repr=False, getstate_setstate=False)
class ReplicationRebalancePlanBaselineItem(Model):
    disk_utilisation: float | Unset = UNSET
    node: str | Unset = UNSET
    replica_count: int | Unset = UNSET
    additional_properties: dict[str, Any] = _field(factory=NEW_DICT)

    def to_dict(self) -> dict[str, Any]:
        result: dict[str, Any] = dict(self.additional_properties)
        if self.disk_utilisation is not UNSET:
            result["diskUtilisation"] = self.disk_utilisation
        if self.node is not UNSET:
            result["node"] = self.node
        if self.replica_count is not UNSET:
            result["replicaCount"] = self.replica_count
        return result

    @classmethod
    def from_dict(cls, source: Mapping[str, Any]) -> Self:
        rest = dict(source)
        take = rest.pop
        return cls(
            disk_utilisation=UNSET if (value := take("diskUtilisation", None)) is None else value,
            node=UNSET if (value := take("node", None)) is None else value,
            replica_count=UNSET if (value := take("replicaCount", None)) is None else value,
            additional_properties=rest,
        )
