"""Migrations on a server with ASYNC_INDEXING, whose source has vectors queued when it becomes read-only."""

import time

import httpx
import pytest

import weaviate
from tests.support.indexes import assert_searchable, missed_by_search
from tests.support.migrations import BEFORE_SWITCH, OLD, WANTED
from tests.support.servers import NEWEST, since
from weaviate._core.arguments import release_numbers
from weaviate._core.server_faults import DROPPED_QUEUE
from weaviate.util import generate_uuid5

# Vectors stay queued for a second after the last write, so that the freeze comes first on a slow machine too.
SETTINGS = {"ASYNC_INDEXING": "true", "ASYNC_INDEXING_STALE_TIMEOUT": "1s", "QUEUE_SCHEDULER_INTERVAL": "50ms"}


def write(client, numbers, version):
    with client.batch as batch:
        for number in numbers:
            batch.add_data_object({"words": str(number)}, "Article", generate_uuid5(number), [number, version])


class LateWriter(httpx.HTTPTransport):
    """Lets another program replace vectors just before the freeze, and presses Ctrl-C just before the switch."""

    def __init__(self, other):
        super().__init__()
        self.other, self.frozen_at = other, None

    def handle_request(self, request):
        if b'"READONLY"' in request.read() and self.frozen_at is None:
            write(self.other, range(10), version=2)
            self.frozen_at = time.monotonic()
        if BEFORE_SWITCH.encode() in request.content:
            raise KeyboardInterrupt
        if self.frozen_at is not None and "/nodes/" in request.url.path:
            assert time.monotonic() < self.frozen_at + 120, "the run waits for its own freeze"
        return super().handle_request(request)


@pytest.mark.parametrize("version", since("1.37", usually=["1.39", NEWEST]))
def test_a_blocked_run_reaches_its_switch_and_the_advice_after_ctrl_c_rebuilds_the_index(server, version):
    url = server(version, SETTINGS).url
    with weaviate.Client(url) as client, weaviate.Client(url, transport=LateWriter(client)) as interrupted:
        client.schema.create_class(OLD | {"class": "Article_v2", "vectorIndexType": "flat"})
        client.alias.create("Article", "Article_v2")
        write(client, range(30), version=1)

        with pytest.raises(KeyboardInterrupt) as raised:
            interrupted.schema.apply(WANTED)
        if not DROPPED_QUEUE.is_in(release_numbers(client.get_meta()["version"])):
            assert "can miss" not in str(raised.value)
            assert_searchable(client, "Article_v2")
            return
        raised.match("searches in Article_v2 can miss.*finish a migration")
        dropped = missed_by_search(client, "Article_v2")
        write(client, range(30, 40), version=1)
        client.schema.apply(WANTED, keep_old=True)

        assert dropped
        assert missed_by_search(client, "Article_v2") == dropped
        assert_searchable(client, "Article_v3")
