"""Pickled queries of versions up to 0.5.0 look for `QueryApi` here."""

from weaviate._core.pickles import former_names

__getattr__ = former_names(__name__, QueryApi="weaviate._query.stages")
