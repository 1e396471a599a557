# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..models.search_bm_25_request import SearchBm25Request
    from ..models.search_hybrid_request import SearchHybridRequest
    from ..models.search_near_object_request import SearchNearObjectRequest
    from ..models.search_near_text_request import SearchNearTextRequest
    from ..models.search_near_vector_request import SearchNearVectorRequest
    from ..models.search_response import SearchResponse
    from ..operation import Transport


class SearchApi:
    """Operations with the tag `search`."""

    __slots__ = ("_transport",)

    def __init__(self, transport: Transport) -> None:
        self._transport = transport

    def bm25(self, collection: str, *, body: SearchBm25Request | Mapping[str, Any]) -> SearchResponse:
        """Search a class by keywords.

        `POST /search/{collection}/bm25`
        """
        from ..api.search.search_bm25 import build

        return self._transport.execute(build(collection, body=body))

    def hybrid(self, collection: str, *, body: SearchHybridRequest | Mapping[str, Any]) -> SearchResponse:
        """Search a class by keywords and by meaning.

        `POST /search/{collection}/hybrid`
        """
        from ..api.search.search_hybrid import build

        return self._transport.execute(build(collection, body=body))

    def near_object(self, collection: str, *, body: SearchNearObjectRequest | Mapping[str, Any]) -> SearchResponse:
        """Search a class for objects that are similar to a stored one.

        `POST /search/{collection}/near-object`
        """
        from ..api.search.search_near_object import build

        return self._transport.execute(build(collection, body=body))

    def near_text(self, collection: str, *, body: SearchNearTextRequest | Mapping[str, Any]) -> SearchResponse:
        """Search a class by meaning.

        `POST /search/{collection}/near-text`
        """
        from ..api.search.search_near_text import build

        return self._transport.execute(build(collection, body=body))

    def near_vector(self, collection: str, *, body: SearchNearVectorRequest | Mapping[str, Any]) -> SearchResponse:
        """Search a class by a vector.

        `POST /search/{collection}/near-vector`
        """
        from ..api.search.search_near_vector import build

        return self._transport.execute(build(collection, body=body))
