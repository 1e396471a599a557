"""The usual variants of the fixture `client`. A file chooses one with a line such as `client = local_client(BOOK)`.

Without such a line, `client` is an empty local mode, and in tests/server each back end in turn. To fill that one
with objects, write a fixture `client(client)`.
"""

import pytest

import weaviate
from tests.support.stand_ins import URL


def local_client(*schemas):
    """Local mode in memory. A schema is the definition of one class, or what `schema.create` takes."""

    @pytest.fixture
    def client():
        with weaviate.Client(":memory:") as client:
            yield _with_classes(client, schemas)

    return client


def scripted_client(*schemas, **config):
    """A client with this `Config`. Its transport is the file's fixture `server`, such as a `ScriptedLocalMode`."""

    @pytest.fixture
    def client(server):
        with weaviate.Client(URL, transport=server, additional_config=weaviate.Config(**config)) as client:
            yield _with_classes(client, schemas)

    return client


def back_end_client(**config):
    """A client with this `Config`, of each back end in turn. Only for tests/server."""

    @pytest.fixture
    def client(connect):
        return connect(additional_config=weaviate.Config(**config))

    return client


def own_server_client():
    """A client of the server at the file's fixture `url`. All its classes are deleted after each test."""

    @pytest.fixture
    def client(url):
        with weaviate.Client(url) as client:
            yield client
            client.schema.delete_all()

    return client


def _with_classes(client, schemas):
    for schema in schemas:
        if isinstance(schema, dict) and "class" in schema:
            client.schema.create_class(schema)
        else:
            client.schema.create(schema)
    return client
