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
class NamespaceCreateRequest(Model):
    home_node: str | Unset = UNSET
    home_nodes: list[str] | Unset = UNSET
    additional_properties: dict[str, Any] = _field(factory=NEW_DICT)

    def to_dict(self) -> dict[str, Any]:
        result: dict[str, Any] = dict(self.additional_properties)
        if self.home_node is not UNSET:
            result["home_node"] = self.home_node
        if self.home_nodes is not UNSET:
            result["home_nodes"] = self.home_nodes
        return result

    @classmethod
    def from_dict(cls, source: Mapping[str, Any]) -> Self:
        rest = dict(source)
        take = rest.pop
        return cls(
            home_node=UNSET if (value := take("home_node", None)) is None else value,
            home_nodes=UNSET if (value := take("home_nodes", None)) is None else value,
            additional_properties=rest,
        )
