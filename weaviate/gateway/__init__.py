"""The GraphQL gateway: an HTTP proxy that answers GraphQL queries for servers whose GraphQL API is off."""

from typing import TYPE_CHECKING

from weaviate._core.imports import lazy_names

if TYPE_CHECKING:
    from weaviate.gateway.asgi import GatewayApp
    from weaviate.gateway.command import main as main
    from weaviate.gateway.command import serve as serve
    from weaviate.gateway.limits import Limits
    from weaviate.gateway.proxy import Gateway as Gateway
else:
    __getattr__, __dir__ = lazy_names(
        __name__, asgi=["GatewayApp"], command=["main", "serve"], limits=["Limits"], proxy=["Gateway"]
    )

__all__ = ["GatewayApp", "Limits"]
