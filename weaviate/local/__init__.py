"""Local mode: a Weaviate server in this process, with its data in memory or in one SQLite file.

It behaves like the server version `meta.VERSION`. Modules are imported when a request first needs them.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from weaviate.local.embedding_model import ModelVectorizer
    from weaviate.local.server import LocalTransport
    from weaviate.local.serving import RunningServer, serve
    from weaviate.local.vectorizer import HashingVectorizer

__all__ = ["HashingVectorizer", "LocalTransport", "ModelVectorizer", "RunningServer", "serve"]


def __getattr__(name: str) -> object:
    if name == "LocalTransport":
        from weaviate.local.server import LocalTransport

        return LocalTransport
    if name == "HashingVectorizer":
        from weaviate.local.vectorizer import HashingVectorizer

        return HashingVectorizer
    if name == "ModelVectorizer":
        from weaviate.local.embedding_model import ModelVectorizer

        return ModelVectorizer
    if name in ("RunningServer", "serve"):
        from weaviate.local.serving import RunningServer, serve

        return serve if name == "serve" else RunningServer
    raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
