"""The last table of docs/operations/new-servers.md works, as far as one node can show that."""

import re
import time
from operator import attrgetter

import pytest

import weaviate
from tests.support import servers
from tests.support.paths import ROOT
from tests.support.servers import NEWEST

pytestmark = pytest.mark.starts_server(NEWEST)

PAGE = (ROOT / "docs" / "operations" / "new-servers.md").read_text("utf-8").partition("## Replica moves")[2]
CALLS = dict(re.findall(r"`(?!client\.)(\w+\.\w+)(\(.*?\))?`", PAGE))
"""The operations that the page names, each with the arguments that it shows."""


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    return tmp_path_factory.mktemp("exports")


@pytest.fixture(scope="module")
def admin(folder):
    settings = dict(re.findall(r"`([A-Z_]+)=(\w+)`", PAGE)) | {"EXPORT_DEFAULT_PATH": str(folder)}
    with servers.temporary(NEWEST, settings) as server, weaviate.Client(server.url) as client:
        client.data_object.create({"title": "Tides"}, "Article")
        yield client


def call_as_shown(client, operation):
    return eval(f"client.rest.{operation}{CALLS[operation]}", {"client": client})


def test_each_operation_exists(admin):
    assert "replication.replicate" in CALLS
    assert all(callable(attrgetter(operation)(admin.rest)) for operation in CALLS)


def test_the_sharding_state_names_the_node_of_each_shard(admin):
    state = call_as_shown(admin, "replication.get_collection_sharding_state").sharding_state

    assert [shard.replicas for shard in state.shards] == [["node1"]]


def test_the_server_takes_back_its_own_scale_plan(admin):
    plan = admin.rest.replication.get_replication_scale_plan(collection="Article", replication_factor=1)

    applied = admin.rest.replication.apply_replication_scale_plan(body=plan)

    assert applied.plan_id == plan.plan_id


def test_the_server_writes_a_parquet_file(admin, folder):
    call_as_shown(admin, "export.create")
    give_up = time.monotonic() + 120
    while (status := call_as_shown(admin, "export.status")).status != "SUCCESS":
        assert time.monotonic() < give_up, status
        time.sleep(0.05)

    [file] = folder.rglob("*.parquet")
    assert file.read_bytes().startswith(b"PAR1")


@pytest.mark.parametrize("operation", ["tokenize.tokenize", "schema.objects_properties_tokenize"])
def test_a_text_is_split_into_words(admin, operation):
    assert call_as_shown(admin, operation).indexed == ["after", "work"]
