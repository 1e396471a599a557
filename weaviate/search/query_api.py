"""The former module of `QueryApi`. Queries that were pickled by version 0.5.0 or earlier import the class from here."""

from weaviate._compat.pickles import former_names

__getattr__ = former_names(__name__)
