"""A forwarding module for failed rows of Arrow tables that were pickled by versions up to 0.6.0."""

from weaviate._compat.pickles import former_names

__getattr__ = former_names(__name__)
