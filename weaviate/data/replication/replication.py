"""Consistency levels of classes with replicas, at the path of v3."""

from weaviate.types import ConsistencyLevel as ConsistencyLevel  # noqa: PLC0414
