import pytest

import weaviate
from tests.unit.files.inputs import Library


@pytest.fixture
def books(tmp_path):
    with weaviate.Client(":memory:") as client:
        client.batch.configure(callback=None)
        yield Library(client, tmp_path)
