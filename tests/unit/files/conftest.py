import pytest

import weaviate
from tests.support.blocking_facade import blocking_client
from tests.unit.files.inputs import Library


@pytest.fixture
def books(tmp_path):
    with weaviate.Client(":memory:") as client:
        client.batch.configure(callback=None, raise_on_error=False)
        yield Library(client, tmp_path)


@pytest.fixture(params=["blocking", "asyncio"])
def either_client(request):
    connect = weaviate.Client if request.param == "blocking" else blocking_client
    with connect(url=":memory:") as client:
        yield client
