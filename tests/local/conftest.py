"""Requests to local mode and to real servers, and short names for what many tests send."""

from __future__ import annotations

import itertools
import json
from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING, Any

import hypothesis
import pytest

from weaviate.connect.encoding import ServerUrl
from weaviate.connect.http import HttpTransport
from weaviate.connect.transport import Deadline, Request, Transport
from weaviate.local import LocalTransport
from weaviate.local.server_settings import Settings

if TYPE_CHECKING:
    from pathlib import Path

Exchange = Callable[..., tuple[int, Any]]

hypothesis.settings.register_profile("local", deadline=None)
hypothesis.settings.load_profile("local")


def exchange_with(server: Transport | str) -> Exchange:
    """Return a function that sends a request and returns status and decoded body, None for an empty one."""
    transport = HttpTransport(ServerUrl.parse(server)) if isinstance(server, str) else server

    def exchange(method: str, path: str, body: Any = None) -> tuple[int, Any]:
        content = None if body is None else (body if isinstance(body, str) else json.dumps(body)).encode()
        request = Request(method, path, (("Content-Type", "application/json"),), content)
        response = transport.send(request, Deadline())
        return response.status_code, response.json() if response.content else None

    return exchange


def uid(number: int) -> str:
    """Return a UUID that sorts like its number."""
    return f"{number:08d}-1111-4111-8111-000000000001"


def prop(name: str, data_type: str, **more: Any) -> dict[str, Any]:
    """Return the definition of a property."""
    return {"name": name, "dataType": [data_type], **more}


@pytest.fixture
def exchange(tmp_path: Path) -> Iterator[Exchange]:
    """An empty local server with a clock that ticks at each look."""
    clock = itertools.count(1_700_000_000_000)
    settings = Settings(backups=str(tmp_path / "backups"))
    transport = LocalTransport(now=lambda: next(clock), settings=settings)
    yield exchange_with(transport)
    transport.close()
