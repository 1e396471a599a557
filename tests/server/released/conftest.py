"""The newest release of the server, without classes."""

import pytest

import weaviate
from tests.support.servers import NEWEST


@pytest.fixture
def released(server):
    """Return a function that takes the settings of a server, and returns the URL of such a server without classes."""

    def released(**settings):
        url = server(NEWEST, settings).url
        with weaviate.Client(url) as client:
            client.schema.delete_all()
        return url

    return released
