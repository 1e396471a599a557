"""The GraphQL gateway: an HTTP proxy that answers GraphQL queries for servers whose GraphQL API is off."""

from weaviate.gateway.asgi import GatewayApp
from weaviate.gateway.command import main as main
from weaviate.gateway.command import serve as serve
from weaviate.gateway.limits import Limits
from weaviate.gateway.proxy import Gateway as Gateway

__all__ = ["GatewayApp", "Limits"]
