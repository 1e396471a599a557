"""Raise a helpful `ImportError` in programs that expect weaviate-client 4, which has a module of this name."""

from weaviate.version import version_4_message

raise ImportError(version_4_message(__name__))
