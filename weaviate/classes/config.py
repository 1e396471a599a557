"""Raise a helpful `ImportError` in programs that expect weaviate-client 4, which has a module of this name."""

from weaviate.version import V4_NAME

raise ImportError(V4_NAME.format(__name__))
