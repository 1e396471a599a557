"""Embedded mode: runs the Weaviate binary as a child process of the client."""

from __future__ import annotations

from typing import TYPE_CHECKING

from weaviate._core.imports import lazy_name
from weaviate.embedded.options import EmbeddedOptions
from weaviate.embedded.options import release_tag as parse_version

if TYPE_CHECKING:
    from weaviate.embedded.database import EmbeddedDB

__all__ = ["EmbeddedDB", "EmbeddedOptions", "parse_version"]


def __getattr__(name: str) -> object:
    return lazy_name(__name__, {"database": ("EmbeddedDB",)}, name)
