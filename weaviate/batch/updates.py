"""Stubs and pickles of version 0.4.0 look for the result of `batch.update_objects` here."""

from weaviate.batch.results import UpdateResult as UpdateResult  # noqa: PLC0414
