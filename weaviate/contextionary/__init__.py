"""The vocabulary of the module text2vec-contextionary."""

from typing import TYPE_CHECKING

from weaviate._core.imports import lazy_names

if TYPE_CHECKING:
    from weaviate.contextionary.crud_contextionary import Contextionary
else:
    __getattr__, __dir__ = lazy_names(__name__, crud_contextionary=["Contextionary"])

__all__ = ["Contextionary"]
