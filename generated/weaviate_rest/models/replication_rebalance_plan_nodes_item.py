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
class ReplicationRebalancePlanNodesItem(Model):
    disk_available_bytes: int | Unset = UNSET
    disk_total_bytes: int | Unset = UNSET
    disk_warning_percentage: int | Unset = UNSET
    error: str | Unset = UNSET
    memory_limit_bytes: int | Unset = UNSET
    node: str | Unset = UNSET
    replication_workers: int | Unset = UNSET
    additional_properties: dict[str, Any] = _field(factory=NEW_DICT)

    def to_dict(self) -> dict[str, Any]:
        result: dict[str, Any] = dict(self.additional_properties)
        if self.disk_available_bytes is not UNSET:
            result["diskAvailableBytes"] = self.disk_available_bytes
        if self.disk_total_bytes is not UNSET:
            result["diskTotalBytes"] = self.disk_total_bytes
        if self.disk_warning_percentage is not UNSET:
            result["diskWarningPercentage"] = self.disk_warning_percentage
        if self.error is not UNSET:
            result["error"] = self.error
        if self.memory_limit_bytes is not UNSET:
            result["memoryLimitBytes"] = self.memory_limit_bytes
        if self.node is not UNSET:
            result["node"] = self.node
        if self.replication_workers is not UNSET:
            result["replicationWorkers"] = self.replication_workers
        return result

    @classmethod
    def from_dict(cls, source: Mapping[str, Any]) -> Self:
        rest = dict(source)
        take = rest.pop
        return cls(
            disk_available_bytes=UNSET if (value := take("diskAvailableBytes", None)) is None else value,
            disk_total_bytes=UNSET if (value := take("diskTotalBytes", None)) is None else value,
            disk_warning_percentage=UNSET if (value := take("diskWarningPercentage", None)) is None else value,
            error=UNSET if (value := take("error", None)) is None else value,
            memory_limit_bytes=UNSET if (value := take("memoryLimitBytes", None)) is None else value,
            node=UNSET if (value := take("node", None)) is None else value,
            replication_workers=UNSET if (value := take("replicationWorkers", None)) is None else value,
            additional_properties=rest,
        )
