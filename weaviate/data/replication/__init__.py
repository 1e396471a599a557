"""`ConsistencyLevel`: how many replicas must respond to a read or a write of a replicated class."""

from typing import TYPE_CHECKING

from weaviate._core.arguments import consistency_value
from weaviate._core.imports import lazy_names

if TYPE_CHECKING:
    from weaviate.data.replication.replication import ConsistencyLevel
else:
    __getattr__, __dir__ = lazy_names(__name__, replication=["ConsistencyLevel"])

__all__ = ["ConsistencyLevel", "consistency_value"]
