# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from attrs import define
from attrs import field as _field

from ..types import NEW_DICT, UNSET, Model, Unset, read_model, write

if TYPE_CHECKING:
    from collections.abc import Mapping
    from typing import Self


@define(kw_only=True, eq=False, repr=False, getstate_setstate=False)
class DistributedTaskUnitSummary(Model):
    counts: DistributedTaskUnitSummaryCounts | Unset = UNSET
    additional_properties: dict[str, Any] = _field(factory=NEW_DICT)

    def to_dict(self) -> dict[str, Any]:
        result: dict[str, Any] = dict(self.additional_properties)
        if self.counts is not UNSET:
            result["counts"] = write(self.counts)
        return result

    @classmethod
    def from_dict(cls, source: Mapping[str, Any]) -> Self:
        rest = dict(source)
        take = rest.pop
        return cls(
            counts=UNSET
            if (value := take("counts", None)) is None
            else read_model(value, DistributedTaskUnitSummaryCounts.from_dict),
            additional_properties=rest,
        )


from .distributed_task_unit_summary_counts import DistributedTaskUnitSummaryCounts
