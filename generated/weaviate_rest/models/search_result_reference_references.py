# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from attrs import define
from attrs import field as _field

from ..types import NEW_DICT, Model, read_list, read_model, write

if TYPE_CHECKING:
    from collections.abc import Iterator, Mapping
    from typing import Self

    from .search_result_reference import SearchResultReference


@define(kw_only=True, eq=False, repr=False, getstate_setstate=False)
class SearchResultReferenceReferences(Model):
    additional_properties: dict[str, list[SearchResultReference]] = _field(factory=NEW_DICT)

    def to_dict(self) -> dict[str, Any]:
        result: dict[str, Any] = {key: write(value) for key, value in self.additional_properties.items()}
        return result

    @classmethod
    def from_dict(cls, source: Mapping[str, Any]) -> Self:
        from .search_result_reference import SearchResultReference

        rest = dict(source)
        return cls(
            additional_properties={
                key: read_list(value, lambda item: read_model(item, SearchResultReference.from_dict))
                for key, value in rest.items()
            }
        )

    def __getitem__(self, key: str) -> list[SearchResultReference]:
        return self.additional_properties[key]

    def __contains__(self, key: str) -> bool:
        return key in self.additional_properties

    def __iter__(self) -> Iterator[str]:
        return iter(self.additional_properties)

    def __len__(self) -> int:
        return len(self.additional_properties)
