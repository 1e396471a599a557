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
class AggregateRequest(Model):
    group_by: str | Unset = UNSET
    limit: int | Unset = UNSET
    object_limit: int | Unset = UNSET
    over: Any = UNSET
    return_metrics: list[str] | Unset = UNSET
    tenant: str | Unset = UNSET
    where: WhereFilter | Unset = UNSET
    additional_properties: dict[str, Any] = _field(factory=NEW_DICT)

    def to_dict(self) -> dict[str, Any]:
        result: dict[str, Any] = dict(self.additional_properties)
        if self.group_by is not UNSET:
            result["groupBy"] = self.group_by
        if self.limit is not UNSET:
            result["limit"] = self.limit
        if self.object_limit is not UNSET:
            result["objectLimit"] = self.object_limit
        if self.over is not UNSET:
            result["over"] = self.over
        if self.return_metrics is not UNSET:
            result["returnMetrics"] = self.return_metrics
        if self.tenant is not UNSET:
            result["tenant"] = self.tenant
        if self.where is not UNSET:
            result["where"] = write(self.where)
        return result

    @classmethod
    def from_dict(cls, source: Mapping[str, Any]) -> Self:
        rest = dict(source)
        take = rest.pop
        return cls(
            group_by=UNSET if (value := take("groupBy", None)) is None else value,
            limit=UNSET if (value := take("limit", None)) is None else value,
            object_limit=UNSET if (value := take("objectLimit", None)) is None else value,
            over=UNSET if (value := take("over", None)) is None else value,
            return_metrics=UNSET if (value := take("returnMetrics", None)) is None else value,
            tenant=UNSET if (value := take("tenant", None)) is None else value,
            where=UNSET if (value := take("where", None)) is None else read_model(value, WhereFilter.from_dict),
            additional_properties=rest,
        )


from .where_filter import WhereFilter
