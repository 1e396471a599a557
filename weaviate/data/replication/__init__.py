"""Consistency levels of classes with replicas."""

from weaviate._core.arguments import consistency_value
from weaviate.data.replication.replication import ConsistencyLevel

__all__ = ["ConsistencyLevel", "consistency_value"]
