"""Add properties to existing classes."""

from typing import TYPE_CHECKING

from weaviate._core.imports import lazy_names

if TYPE_CHECKING:
    from weaviate.schema.properties.crud_properties import Property
else:
    __getattr__, __dir__ = lazy_names(__name__, crud_properties=["Property"])

__all__ = ["Property"]
