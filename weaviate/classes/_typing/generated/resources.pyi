# Made by `scripts/codegen`. Not to be edited: change the source and run it again.
"""Each type checker reads its own file. `by_checker.pyi` explains the conditions.

With `import *`, pyright would parse all three.
"""

from typing import Final

MYPY: Final = False
TYPE_CHECKING_WITH_PYREFLY: Final = False

if MYPY:
    if not TYPE_CHECKING_WITH_PYREFLY:
        from weaviate.classes._typing.generated.resources_for_mypy import (
            CheckedBackup as CheckedBackup, CheckedBatch as CheckedBatch, ReadyBatch as ReadyBatch,
            CheckedCluster as CheckedCluster, CheckedReference as CheckedReference, ReadyReference as ReadyReference,
            CheckedDataObject as CheckedDataObject, ReadyDataObject as ReadyDataObject, CheckedQuery as CheckedQuery,
            CheckedProperty as CheckedProperty, CheckedSchema as CheckedSchema, CheckedClient as CheckedClient,
            AsyncCheckedBackup as AsyncCheckedBackup, AsyncCheckedBatch as AsyncCheckedBatch,
            AsyncReadyBatch as AsyncReadyBatch, AsyncCheckedCluster as AsyncCheckedCluster,
            AsyncCheckedReference as AsyncCheckedReference, AsyncReadyReference as AsyncReadyReference,
            AsyncCheckedDataObject as AsyncCheckedDataObject, AsyncReadyDataObject as AsyncReadyDataObject,
            AsyncCheckedQuery as AsyncCheckedQuery, AsyncCheckedProperty as AsyncCheckedProperty,
            AsyncCheckedSchema as AsyncCheckedSchema, AsyncCheckedClient as AsyncCheckedClient,
        )
elif TYPE_CHECKING_WITH_PYREFLY or "ty" == "ty":
    from weaviate.classes._typing.generated.resources_for_others import (
        CheckedBackup as CheckedBackup, CheckedBatch as CheckedBatch, ReadyBatch as ReadyBatch,
        CheckedCluster as CheckedCluster, CheckedReference as CheckedReference, ReadyReference as ReadyReference,
        CheckedDataObject as CheckedDataObject, ReadyDataObject as ReadyDataObject, CheckedQuery as CheckedQuery,
        CheckedProperty as CheckedProperty, CheckedSchema as CheckedSchema, CheckedClient as CheckedClient,
        AsyncCheckedBackup as AsyncCheckedBackup, AsyncCheckedBatch as AsyncCheckedBatch,
        AsyncReadyBatch as AsyncReadyBatch, AsyncCheckedCluster as AsyncCheckedCluster,
        AsyncCheckedReference as AsyncCheckedReference, AsyncReadyReference as AsyncReadyReference,
        AsyncCheckedDataObject as AsyncCheckedDataObject, AsyncReadyDataObject as AsyncReadyDataObject,
        AsyncCheckedQuery as AsyncCheckedQuery, AsyncCheckedProperty as AsyncCheckedProperty,
        AsyncCheckedSchema as AsyncCheckedSchema, AsyncCheckedClient as AsyncCheckedClient,
    )
else:
    from weaviate.classes._typing.generated.resources_for_pyright import (
        CheckedBackup as CheckedBackup, CheckedBatch as CheckedBatch, ReadyBatch as ReadyBatch,
        CheckedCluster as CheckedCluster, CheckedReference as CheckedReference, ReadyReference as ReadyReference,
        CheckedDataObject as CheckedDataObject, ReadyDataObject as ReadyDataObject, CheckedQuery as CheckedQuery,
        CheckedProperty as CheckedProperty, CheckedSchema as CheckedSchema, CheckedClient as CheckedClient,
        AsyncCheckedBackup as AsyncCheckedBackup, AsyncCheckedBatch as AsyncCheckedBatch,
        AsyncReadyBatch as AsyncReadyBatch, AsyncCheckedCluster as AsyncCheckedCluster,
        AsyncCheckedReference as AsyncCheckedReference, AsyncReadyReference as AsyncReadyReference,
        AsyncCheckedDataObject as AsyncCheckedDataObject, AsyncReadyDataObject as AsyncReadyDataObject,
        AsyncCheckedQuery as AsyncCheckedQuery, AsyncCheckedProperty as AsyncCheckedProperty,
        AsyncCheckedSchema as AsyncCheckedSchema, AsyncCheckedClient as AsyncCheckedClient,
    )
