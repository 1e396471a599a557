"""`client.cluster`: read the status of the server's nodes."""

from typing import TYPE_CHECKING

from weaviate._core.imports import lazy_names

if TYPE_CHECKING:
    from weaviate.cluster.cluster import Cluster
else:
    __getattr__, __dir__ = lazy_names(__name__, cluster=["Cluster"])

__all__ = ["Cluster"]
