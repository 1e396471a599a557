"""Pickled clients of version 0.4.0 look for their generated packages here."""

from weaviate._core.pickles import former_names

__getattr__ = former_names(__name__, **dict.fromkeys(["GeneratedParts", "_import"], "weaviate.connect.generated_api"))
