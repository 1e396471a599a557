"""Query builders. The modules are imported when they are first used."""

from typing import TYPE_CHECKING

from weaviate._core.imports import lazy_names

if TYPE_CHECKING:
    from weaviate.gql import aggregate as aggregate
    from weaviate.gql import filter as filter
    from weaviate.gql import get as get
    from weaviate.gql import multi_get as multi_get
    from weaviate.gql import query as query
    from weaviate.gql.query import Query
else:
    __getattr__, __dir__ = lazy_names(__name__, query=["Query"])

__all__ = ["Query"]
