"""A forwarding module for the stubs of version 0.4.0, and for the name that the API reference gives."""

from weaviate.files.sources import FileOptions as FileOptions  # noqa: PLC0414
