"""A released server from 1.40 on: a real one if the cache has it, or else the stand-in before the build of August."""

from contextlib import ExitStack

import pytest

import weaviate
from tests.support.server_versions import CAN_DROP_VECTORS, as_released
from tests.support.servers import NEWEST


@pytest.fixture
def released(server):
    """Return a function that takes the settings of a server, and returns the URL of such a server without classes."""
    with ExitStack() as stand_ins:

        def released(**settings):
            running = server(NEWEST, CAN_DROP_VECTORS | settings)
            with weaviate.Client(running.url) as client:
                client.schema.delete_all()
            return stand_ins.enter_context(as_released(running.url, running.database.options.additional_env_vars))

        yield released
