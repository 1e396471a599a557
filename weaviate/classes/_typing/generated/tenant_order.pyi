# Made by `scripts/codegen`. Not to be edited: change the source and run it again.
"""The resources of `clients.pyi` that mypy reads in another form. `by_checker.pyi` explains the conditions."""

from typing import Final

MYPY: Final = False
TYPE_CHECKING_WITH_PYREFLY: Final = False

if MYPY:
    if not TYPE_CHECKING_WITH_PYREFLY:
        from weaviate.classes._typing.generated.tenant_order_for_mypy import (
            AsyncBatch as AsyncBatch, AsyncDataObject as AsyncDataObject, Batch as Batch, DataObject as DataObject,
        )
else:
    from weaviate.aio.batch import AsyncBatch as AsyncBatch
    from weaviate.aio.data import AsyncDataObject as AsyncDataObject
    from weaviate.batch.crud_batch import Batch as Batch
    from weaviate.data.crud_data import DataObject as DataObject
