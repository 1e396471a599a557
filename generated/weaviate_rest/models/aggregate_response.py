# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from attrs import define
from attrs import field as _field

from ..types import NEW_DICT, UNSET, Model, Unset, present, put, read_list, read_model, write

if TYPE_CHECKING:
    from collections.abc import Mapping
    from typing import Self


@define(kw_only=True, eq=False, repr=False, getstate_setstate=False)
class AggregateResponse(Model):
    count: int | Unset = UNSET
    groups: list[AggregateGroup] | Unset = UNSET
    took_ms: int
    additional_properties: dict[str, Any] = _field(factory=NEW_DICT)

    def to_dict(self) -> dict[str, Any]:
        result: dict[str, Any] = dict(self.additional_properties)
        if self.count is not UNSET:
            result["count"] = self.count
        if self.groups is not UNSET:
            result["groups"] = write(self.groups)
        put(result, "tookMs", self.took_ms)
        return result

    @classmethod
    def from_dict(cls, source: Mapping[str, Any]) -> Self:
        rest = dict(source)
        take = rest.pop
        return cls(
            count=UNSET if (value := take("count", None)) is None else value,
            groups=UNSET
            if (value := take("groups", None)) is None
            else read_list(value, lambda item: read_model(item, AggregateGroup.from_dict)),
            took_ms=present(take("tookMs", None)),
            additional_properties=rest,
        )


from .aggregate_group import AggregateGroup
