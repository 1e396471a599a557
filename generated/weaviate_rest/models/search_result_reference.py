# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from attrs import define
from attrs import field as _field

from ..types import NEW_DICT, UNSET, Model, Unset, present, put, read_model, write

if TYPE_CHECKING:
    from collections.abc import Mapping
    from typing import Self

    from .search_result_reference_references import SearchResultReferenceReferences


@define(kw_only=True, eq=False, repr=False, getstate_setstate=False)
class SearchResultReference(Model):
    collection: str | Unset = UNSET
    metadata: SearchResultReferenceMetadata | Unset = UNSET
    properties: SearchResultReferenceProperties
    references: SearchResultReferenceReferences | Unset = UNSET
    additional_properties: dict[str, Any] = _field(factory=NEW_DICT)

    def to_dict(self) -> dict[str, Any]:
        result: dict[str, Any] = dict(self.additional_properties)
        if self.collection is not UNSET:
            result["collection"] = self.collection
        if self.metadata is not UNSET:
            result["metadata"] = write(self.metadata)
        put(result, "properties", write(self.properties))
        if self.references is not UNSET:
            result["references"] = write(self.references)
        return result

    @classmethod
    def from_dict(cls, source: Mapping[str, Any]) -> Self:
        from .search_result_reference_references import SearchResultReferenceReferences

        rest = dict(source)
        take = rest.pop
        return cls(
            collection=UNSET if (value := take("collection", None)) is None else value,
            metadata=UNSET
            if (value := take("metadata", None)) is None
            else read_model(value, SearchResultReferenceMetadata.from_dict),
            properties=read_model(present(take("properties", None)), SearchResultReferenceProperties.from_dict),
            references=UNSET
            if (value := take("references", None)) is None
            else read_model(value, SearchResultReferenceReferences.from_dict),
            additional_properties=rest,
        )


from .search_result_reference_metadata import SearchResultReferenceMetadata
from .search_result_reference_properties import SearchResultReferenceProperties
