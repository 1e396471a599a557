"""Local mode knows every operation of the REST API: it has a handler, or its error says that it is not supported."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import TYPE_CHECKING

import pytest

from tests.support import local_mode

if TYPE_CHECKING:
    from tests.support.stand_ins import Exchange

SNAPSHOT = Path(__file__).parents[2] / "codegen" / "snapshots" / f"openapi-{local_mode.VERSION}.json"
OPERATIONS = [
    (method.upper(), path)
    for path, item in json.loads(SNAPSHOT.read_text("utf-8"))["paths"].items()
    for method in item
    if method != "parameters"
]
UNSUPPORTED = re.compile(
    "/(aggregate|authz|cluster|experimental|export|mcp|namespaces|replication|search|tasks|users).*|/schema/.*/index.*"
)


@pytest.mark.parametrize(("method", "path"), OPERATIONS)
def test_every_operation_is_known(method: str, path: str, exchange: Exchange) -> None:
    status, answer = exchange(method, f"/v1{re.sub('{.*?}', 'x', path)}", {})

    assert status != 405
    assert "was not found" not in str(answer)
    deletes_index = method == "DELETE" and path.endswith(("/index/{indexName}", "/index"))
    assert ("local mode does not have" in str(answer)) == bool(UNSUPPORTED.fullmatch(path) and not deletes_index)
