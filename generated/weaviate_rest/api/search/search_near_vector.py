# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from ...operation import Operation, expect

if TYPE_CHECKING:
    from ...models.search_near_vector_request import SearchNearVectorRequest
    from ...models.search_response import SearchResponse


def build(collection: str, *, body: SearchNearVectorRequest | Mapping[str, Any]) -> Operation[SearchResponse]:
    return Operation(
        operation_id="search.nearVector",
        method="POST",
        path="/search/{collection}/near-vector",
        path_values={"collection": collection},
        query={},
        headers={},
        body=body,
        success=(200,),
        parse=parse,
    )


def parse(status: int, value: Any) -> SearchResponse:
    from ...models.search_response import SearchResponse

    return SearchResponse.from_dict(expect("search.nearVector", status, value, dict))
