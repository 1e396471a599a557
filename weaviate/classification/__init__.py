"""Classifications: the server fills in properties from the properties of similar objects."""

from typing import TYPE_CHECKING

from weaviate._core.imports import lazy_names

if TYPE_CHECKING:
    from weaviate.classification.classification import Classification
    from weaviate.classification.config_builder import ConfigBuilder
else:
    __getattr__, __dir__ = lazy_names(__name__, classification=["Classification"], config_builder=["ConfigBuilder"])

__all__ = ["Classification", "ConfigBuilder"]
