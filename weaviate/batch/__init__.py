"""Create, import and delete many objects at once."""

from typing import TYPE_CHECKING

from weaviate._core.imports import lazy_names

if TYPE_CHECKING:
    from weaviate.batch.crud_batch import Batch
else:
    __getattr__, __dir__ = lazy_names(__name__, crud_batch=["Batch"])

__all__ = ["Batch"]
