"""A forwarding module for failed rows of Excel files that were pickled by versions up to 0.6.0."""

from weaviate._core.pickles import former_names

__getattr__ = former_names(
    __name__, TypedCell="weaviate.files.values.cell_formats", EscapedCell="weaviate.files.sources.excel_sheets"
)
