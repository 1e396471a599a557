"""Memory stays flat in a program that keeps using new class names."""

import gc
import sys

import pytest

import weaviate
from tests.support.definitions import typed
from tests.support.stand_ins import DisguisedLocalMode
from tests.support.tools import generated_module
from weaviate.classes import with_class_name

pytestmark = pytest.mark.stress

KEY = {"name": "key", "dataType": ["text"], "tokenization": "field"}
CHUNK = {"class": "Chunk", "properties": [KEY, *typed(page="int")]}
FILLS_ALL_CACHES = 4500


@pytest.fixture
def chunk(tmp_path):
    return generated_module(tmp_path / "many_chunks.py", CHUNK, "--strict").Chunk


def blocks_after(use, numbers):
    """Use a name for each number, and return how many blocks of memory Python holds then."""
    for number in numbers:
        use(f"Docs{number}")
    gc.collect()
    return sys.getallocatedblocks()


def test_30_000_names_with_objects_and_built_queries(client, chunk):
    def use(name):
        docs = with_class_name(chunk, name)
        client.query.get(docs).with_where(docs.page > docs(page=1).page).build()

    before = blocks_after(use, range(FILLS_ALL_CACHES))

    assert blocks_after(use, range(FILLS_ALL_CACHES, 30_000)) - before < 2000


def test_a_client_lets_go_of_the_classes_that_it_has_written_and_queried(chunk):
    with weaviate.Client("http://localhost", transport=DisguisedLocalMode()) as client:
        for number in range(1500):
            docs = with_class_name(chunk, f"Docs{number}")
            client.schema.ensure(docs)
            client.data_object.create(docs(key="a", page=number))
            assert client.query.get(docs).with_where(docs.key == "a").first().page == number
            client.rest.schema.objects_delete(f"Docs{number}")  # unnoticed, as if by another program
        gc.collect()

        assert len(chunk.__subclasses__()) < 1300
        client.schema.ensure(with_class_name(chunk, "Latest"))
        with pytest.raises(ValueError, match="Latest.key has a blank text"):
            client.data_object.create({"key": ""}, "Latest")
