"""Create, import and delete many objects at once."""

from typing import TYPE_CHECKING, Any

from weaviate._core.imports import lazy_name

if TYPE_CHECKING:
    from weaviate.batch.crud_batch import Batch

__all__ = ["Batch"]


def __getattr__(name: str) -> Any:
    # `Batch` stands above the other modules of this folder, which must be importable without it.
    return lazy_name(__name__, {"crud_batch": ("Batch",)}, name)
