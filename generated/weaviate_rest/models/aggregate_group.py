# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from attrs import define
from attrs import field as _field

from ..types import NEW_DICT, Model, present, put, read_model, write

if TYPE_CHECKING:
    from collections.abc import Mapping
    from typing import Self


@define(kw_only=True, eq=False, repr=False, getstate_setstate=False)
class AggregateGroup(Model):
    count: int
    grouped_by: AggregateGroupedBy
    additional_properties: dict[str, Any] = _field(factory=NEW_DICT)

    def to_dict(self) -> dict[str, Any]:
        result: dict[str, Any] = dict(self.additional_properties)
        put(result, "count", self.count)
        put(result, "groupedBy", write(self.grouped_by))
        return result

    @classmethod
    def from_dict(cls, source: Mapping[str, Any]) -> Self:
        rest = dict(source)
        take = rest.pop
        return cls(
            count=present(take("count", None)),
            grouped_by=read_model(present(take("groupedBy", None)), AggregateGroupedBy.from_dict),
            additional_properties=rest,
        )


from .aggregate_grouped_by import AggregateGroupedBy
