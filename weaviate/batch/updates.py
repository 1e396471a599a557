"""The former module of `UpdateResult`. Type stubs and pickles from version 0.4.0 import the class from here."""

from weaviate.batch.results import UpdateResult as UpdateResult  # noqa: PLC0414
