"""A typed class of chunks under a new name, and clients that declare a model for it."""

import pytest

from tests.support.declared_models import Model, chunk_class
from tests.support.tools import generated_module
from weaviate import Embed
from weaviate.classes import with_class_name


@pytest.fixture(scope="package")
def library(tmp_path_factory):
    return generated_module(tmp_path_factory.mktemp("declared") / "declared_library.py", {"classes": [chunk_class()]})


@pytest.fixture
def model():
    return Model()


@pytest.fixture
def chunk(library, class_name):
    """The typed class. Its class is created by `declare`."""
    return with_class_name(library.Chunk, class_name)


@pytest.fixture
def class_name(request):
    return f"Chunk{abs(hash(request.node.nodeid))}"


@pytest.fixture
def declare(connect, class_name, model):
    """Return a client with this value of `embed` for the class, which is created with these settings."""
    clients = []

    def make(embed=None, **settings):
        client = connect(embed={class_name: embed or Embed(model, "text")})
        client.schema.create_class(chunk_class(class_name, **settings))
        clients.append(client)
        return client

    yield make
    for client in clients:
        client.schema.delete_class(class_name)
