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
class ShardStatusGetResponse(Model):
    name: str | Unset = UNSET
    per_node_status: ShardStatusGetResponsePerNodeStatus | Unset = UNSET
    status: str | Unset = UNSET
    vector_queue_size: int | Unset = UNSET
    additional_properties: dict[str, Any] = _field(factory=NEW_DICT)

    def to_dict(self) -> dict[str, Any]:
        result: dict[str, Any] = dict(self.additional_properties)
        if self.name is not UNSET:
            result["name"] = self.name
        if self.per_node_status is not UNSET:
            result["per_node_status"] = write(self.per_node_status)
        if self.status is not UNSET:
            result["status"] = self.status
        if self.vector_queue_size is not UNSET:
            result["vectorQueueSize"] = self.vector_queue_size
        return result

    @classmethod
    def from_dict(cls, source: Mapping[str, Any]) -> Self:
        rest = dict(source)
        take = rest.pop
        return cls(
            name=UNSET if (value := take("name", None)) is None else value,
            per_node_status=UNSET
            if (value := take("per_node_status", None)) is None
            else read_model(value, ShardStatusGetResponsePerNodeStatus.from_dict),
            status=UNSET if (value := take("status", None)) is None else value,
            vector_queue_size=UNSET if (value := take("vectorQueueSize", None)) is None else value,
            additional_properties=rest,
        )


from .shard_status_get_response_per_node_status import ShardStatusGetResponsePerNodeStatus
