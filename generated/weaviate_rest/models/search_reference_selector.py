# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from attrs import define
from attrs import field as _field

from ..types import NEW_DICT, UNSET, Model, Unset, present, put, read_list, read_model, write

if TYPE_CHECKING:
    from collections.abc import Mapping
    from typing import Self

    from .search_reference_selector_return_metadata_item import SearchReferenceSelectorReturnMetadataItem


@define(kw_only=True, eq=False, repr=False, getstate_setstate=False)
class SearchReferenceSelector(Model):
    link_on: str
    return_metadata: list[SearchReferenceSelectorReturnMetadataItem] | Unset = UNSET
    return_properties: list[str] | Unset = UNSET
    return_references: list[SearchReferenceSelector] | Unset = UNSET
    target_collection: str | Unset = UNSET
    additional_properties: dict[str, Any] = _field(factory=NEW_DICT)

    def to_dict(self) -> dict[str, Any]:
        result: dict[str, Any] = dict(self.additional_properties)
        put(result, "linkOn", self.link_on)
        if self.return_metadata is not UNSET:
            result["returnMetadata"] = self.return_metadata
        if self.return_properties is not UNSET:
            result["returnProperties"] = self.return_properties
        if self.return_references is not UNSET:
            result["returnReferences"] = write(self.return_references)
        if self.target_collection is not UNSET:
            result["targetCollection"] = self.target_collection
        return result

    @classmethod
    def from_dict(cls, source: Mapping[str, Any]) -> Self:
        rest = dict(source)
        take = rest.pop
        return cls(
            link_on=present(take("linkOn", None)),
            return_metadata=UNSET if (value := take("returnMetadata", None)) is None else value,
            return_properties=UNSET if (value := take("returnProperties", None)) is None else value,
            return_references=UNSET
            if (value := take("returnReferences", None)) is None
            else read_list(value, lambda item: read_model(item, SearchReferenceSelector.from_dict)),
            target_collection=UNSET if (value := take("targetCollection", None)) is None else value,
            additional_properties=rest,
        )
