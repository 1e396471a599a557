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
class SearchResultReferenceMetadata(Model):
    creation_time: int | Unset = UNSET
    id: str | Unset = UNSET
    last_update_time: int | Unset = UNSET
    additional_properties: dict[str, Any] = _field(factory=NEW_DICT)

    def to_dict(self) -> dict[str, Any]:
        result: dict[str, Any] = dict(self.additional_properties)
        if self.creation_time is not UNSET:
            result["creationTime"] = self.creation_time
        if self.id is not UNSET:
            result["id"] = self.id
        if self.last_update_time is not UNSET:
            result["lastUpdateTime"] = self.last_update_time
        return result

    @classmethod
    def from_dict(cls, source: Mapping[str, Any]) -> Self:
        rest = dict(source)
        take = rest.pop
        return cls(
            creation_time=UNSET if (value := take("creationTime", None)) is None else value,
            id=UNSET if (value := take("id", None)) is None else value,
            last_update_time=UNSET if (value := take("lastUpdateTime", None)) is None else value,
            additional_properties=rest,
        )
