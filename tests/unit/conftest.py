from contextlib import closing

import pytest

from tests.support.proxy import Proxy
from tests.support.stand_ins import Clock


@pytest.fixture
def clock():
    return Clock()


@pytest.fixture
def proxy():
    """Four books behind a proxy."""
    with closing(Proxy()) as proxy:
        client = proxy.client()
        client.schema.create_class(
            {"class": "Book", "vectorizer": "none", "properties": [{"name": "n", "dataType": ["int"]}]}
        )
        for n in range(4):
            client.data_object.create({"n": n, "title": "T" * (n + 1), "details": {"isbn": "1"}}, "Book", vector=[1, n])
        proxy.asked()
        yield proxy
