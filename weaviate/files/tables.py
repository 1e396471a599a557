"""A forwarding module for failed rows of Arrow tables that were pickled by versions up to 0.6.0."""

from weaviate._core.pickles import former_names

__getattr__ = former_names(__name__, _UnreadableValue="weaviate.files.values.table_cells")
