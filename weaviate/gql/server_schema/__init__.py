"""The GraphQL schema that a server has for its classes."""

from typing import TYPE_CHECKING

from weaviate._core.imports import lazy_names

if TYPE_CHECKING:
    from weaviate.gql.server_schema.graphql_schema import build_server_schema, object_name
    from weaviate.gql.server_schema.server_types import ServerFeatures
else:
    __getattr__, __dir__ = lazy_names(
        __name__, graphql_schema=["build_server_schema", "object_name"], server_types=["ServerFeatures"]
    )

__all__ = ["ServerFeatures", "build_server_schema", "object_name"]
