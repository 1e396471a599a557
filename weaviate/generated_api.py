"""A forwarding module for clients pickled by version 0.4.0. The code is now in `weaviate.connect.generated_api`."""

from weaviate._compat.pickles import former_names

__getattr__ = former_names(__name__)
