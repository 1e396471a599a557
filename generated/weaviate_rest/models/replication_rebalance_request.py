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
class ReplicationRebalanceRequest(Model):
    collections: list[str] | Unset = UNSET
    source_nodes: list[str] | Unset = UNSET
    target_nodes: list[str] | Unset = UNSET
    additional_properties: dict[str, Any] = _field(factory=NEW_DICT)

    def to_dict(self) -> dict[str, Any]:
        result: dict[str, Any] = dict(self.additional_properties)
        if self.collections is not UNSET:
            result["collections"] = self.collections
        if self.source_nodes is not UNSET:
            result["sourceNodes"] = self.source_nodes
        if self.target_nodes is not UNSET:
            result["targetNodes"] = self.target_nodes
        return result

    @classmethod
    def from_dict(cls, source: Mapping[str, Any]) -> Self:
        rest = dict(source)
        take = rest.pop
        return cls(
            collections=UNSET if (value := take("collections", None)) is None else value,
            source_nodes=UNSET if (value := take("sourceNodes", None)) is None else value,
            target_nodes=UNSET if (value := take("targetNodes", None)) is None else value,
            additional_properties=rest,
        )
