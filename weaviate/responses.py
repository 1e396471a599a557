"""The types of the dicts that the client returns, for annotations. At run time, results are plain dicts and lists.

They come from the server's OpenAPI document, and describe the results of `schema.get`, `get_meta`, `get_nodes_status`,
`get_class_shards`, backups and batch deletes: `client.get_meta()["version"]` is a `str`. They are assignable to
`dict[str, Any]`, and allow unknown keys, whose values are `Any`. Servers leave out some empty values and send others as
None, which the types don't show.
"""

# Comes first, because its error says what to do if `weaviate_rest` is missing.
from weaviate import _core  # noqa: F401  # pyright: ignore[reportUnusedImport]

# isort: split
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
