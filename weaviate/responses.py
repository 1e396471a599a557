"""The types of the dicts that the client returns, for annotations. At run time, results are plain dicts and lists."""

from weaviate_rest.results import (
    BackupCreateResponse,
    BackupCreateStatusResponse,
    BackupRestoreResponse,
    BackupRestoreStatusResponse,
    BatchDeleteResponse,
    BatchReferenceResponse,
    Class,
    Classification,
    ListOf,
    Meta,
    NodeStatus,
    ObjectsGetResponse,
    Schema,
    ShardStatusGetResponse,
    Validation,
)

__all__ = [
    "BackupCreateResponse",
    "BackupCreateStatusResponse",
    "BackupRestoreResponse",
    "BackupRestoreStatusResponse",
    "BatchDeleteResponse",
    "BatchReferenceResponse",
    "Class",
    "Classification",
    "ListOf",
    "Meta",
    "NodeStatus",
    "ObjectsGetResponse",
    "Schema",
    "ShardStatusGetResponse",
    "Validation",
]
