"""Embedded mode: runs the Weaviate binary as a child process of the client."""

from typing import TYPE_CHECKING

from weaviate._core.imports import lazy_names

if TYPE_CHECKING:
    from weaviate.embedded.database import EmbeddedDB
    from weaviate.embedded.options import EmbeddedOptions, parse_version
else:
    __getattr__, __dir__ = lazy_names(__name__, database=["EmbeddedDB"], options=["EmbeddedOptions", "parse_version"])

__all__ = ["EmbeddedDB", "EmbeddedOptions", "parse_version"]
