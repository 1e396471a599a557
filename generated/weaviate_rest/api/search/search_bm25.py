# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from ...operation import Operation, expect

if TYPE_CHECKING:
    from ...models.search_bm_25_request import SearchBm25Request
    from ...models.search_response import SearchResponse


def build(collection: str, *, body: SearchBm25Request | Mapping[str, Any]) -> Operation[SearchResponse]:
    return Operation(
        operation_id="search.bm25",
        method="POST",
        path="/search/{collection}/bm25",
        path_values={"collection": collection},
        query={},
        headers={},
        body=body,
        success=(200,),
        parse=parse,
    )


def parse(status: int, value: Any) -> SearchResponse:
    from ...models.search_response import SearchResponse

    return SearchResponse.from_dict(expect("search.bm25", status, value, dict))
