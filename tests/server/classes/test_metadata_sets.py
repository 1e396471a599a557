"""Drawn metadata goes through each kind of write, and comes back on each API. `open_keys.py` is the long form."""

import pytest

from tests.server.classes.metadata_sets import WRITES, differences
from weaviate import Config

pytestmark = pytest.mark.exhaustive


@pytest.fixture
def clients(connect, back_end):
    apis = ["search"] if back_end.version >= "1.39" else []
    if "DISABLE_GRAPHQL" not in back_end.env:
        apis.append("graphql")
    return {api: connect(additional_config=Config(query_api=api)) for api in apis}


@pytest.mark.since("1.30")  # 1.24 rejects a list of texts if only some of them look like dates
@pytest.mark.not_for("memory", "file", "reopened", reason="needs several clients of one server")
def test_drawn_metadata_comes_back_as_get_by_id_has_it(clients, name):
    lines = []
    for number, write in enumerate(WRITES):
        lines += differences(clients, f"{name}_{number}", write, count=10, seed=1)

    assert lines == []
