"""`client.data_object.reference`: add, replace and delete cross-references between objects."""

from typing import TYPE_CHECKING

from weaviate._core.imports import lazy_names

if TYPE_CHECKING:
    from weaviate.data.references.crud_references import Reference
else:
    __getattr__, __dir__ = lazy_names(__name__, crud_references=["Reference"])

__all__ = ["Reference"]
