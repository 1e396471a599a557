"""Requests to an empty local server."""

import itertools
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.support.stand_ins import Exchange, exchange_with
from weaviate.local import LocalTransport
from weaviate.local.server_settings import Settings


@pytest.fixture
def exchange(tmp_path: Path) -> Iterator[Exchange]:
    """An empty local server with a clock that ticks at each look."""
    clock = itertools.count(1_700_000_000_000)
    settings = Settings(backups=str(tmp_path / "backups"))
    transport = LocalTransport(now=lambda: next(clock), settings=settings)
    yield exchange_with(transport)
    transport.close()
