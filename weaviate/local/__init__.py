"""Local mode: a Weaviate server in this process, with its data in memory or in one SQLite file.

It behaves like the server version `exchange.VERSION`. Modules are imported when a request first needs them.
"""

from typing import TYPE_CHECKING

from weaviate._core.imports import lazy_names
from weaviate.warnings import ProductionWarning

if TYPE_CHECKING:
    from weaviate.local.embedding_model import ModelVectorizer
    from weaviate.local.file_copy import copy_file
    from weaviate.local.modules import echo_generator, word_reranker
    from weaviate.local.server import LocalTransport
    from weaviate.local.serving import RunningServer, serve
    from weaviate.local.vectorizer import HashingVectorizer
else:
    __getattr__, __dir__ = lazy_names(
        __name__,
        embedding_model=["ModelVectorizer"],
        file_copy=["copy_file"],
        server=["LocalTransport"],
        serving=["RunningServer", "serve"],
        modules=["echo_generator", "word_reranker"],
        vectorizer=["HashingVectorizer"],
    )

__all__ = [
    "HashingVectorizer",
    "LocalTransport",
    "ModelVectorizer",
    "ProductionWarning",
    "RunningServer",
    "copy_file",
    "echo_generator",
    "serve",
    "word_reranker",
]
