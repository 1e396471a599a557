"""Clients and stores, each with a class that is gone after the test. A plugin, so that tests/releases can use it."""

from uuid import uuid4

import pytest
from shared import URL

import weaviate


@pytest.fixture
def class_name():
    return f"Store{uuid4().hex}"


@pytest.fixture
def client(class_name):
    with weaviate.Client(URL) as client:
        yield client
        client.schema.delete_class(class_name)


@pytest.fixture
def place(tmp_path, class_name):
    """The arguments for clients that see the same data, one after the other."""
    yield {"path": str(tmp_path / "notes.db")} if URL == ":memory:" else {"url": URL}
    with weaviate.Client(URL) as client:
        client.schema.delete_class(class_name)


@pytest.fixture
def haystack_store(class_name):
    from weaviate.frameworks.haystack import TypedDocumentStore  # here, so that LangChain's checks don't wait for it

    store = TypedDocumentStore(URL, class_name)
    yield store
    store.client.schema.delete_class(class_name)
    store.close()
