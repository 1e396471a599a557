"""Re-exports `ConsistencyLevel` at the import path of the v3 client."""

from weaviate.types import ConsistencyLevel as ConsistencyLevel  # noqa: PLC0414
