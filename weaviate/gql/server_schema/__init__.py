"""The GraphQL schema that a server has for its classes."""

from weaviate.gql.server_schema.graphql_schema import build_server_schema, object_name
from weaviate.gql.server_schema.server_features import ServerFeatures

__all__ = ["ServerFeatures", "build_server_schema", "object_name"]
