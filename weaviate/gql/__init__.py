"""Query builders. The modules are imported when they are first used."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from weaviate._core.imports import lazy_name

if TYPE_CHECKING:
    from weaviate.gql import aggregate as aggregate
    from weaviate.gql import filter as filter
    from weaviate.gql import get as get
    from weaviate.gql import multi_get as multi_get
    from weaviate.gql import query as query
    from weaviate.gql.query import Query

__all__ = ["Query"]


def __getattr__(name: str) -> Any:
    return lazy_name(__name__, {"aggregate": (), "filter": (), "get": (), "multi_get": (), "query": ("Query",)}, name)
