"""A forwarding module for clients pickled by version 0.4.0. The code is now in `weaviate.connect.generated_api`."""

from weaviate._core.pickles import former_names

__getattr__ = former_names(__name__, **dict.fromkeys(["GeneratedParts", "_import"], "weaviate.connect.generated_api"))
