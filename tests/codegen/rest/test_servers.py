"""The pipeline against real servers: what they serve is what is kept, what they answer is read."""

import importlib
from typing import get_type_hints, is_typeddict

import pytest
from weaviate_codegen import cli
from weaviate_codegen.output import read_tree
from weaviate_codegen.rest.generate import generate
from weaviate_rest import settings

import weaviate
from tests.codegen.rest import scenario
from tests.codegen.rest.record_payloads import Server, key_for, settings_for
from tests.codegen.rest.support import SHIPPED, SNAPSHOTS, VERSIONS, difference, snapshot, to_json


@pytest.fixture(autouse=True)
def no_proxy(monkeypatch):
    monkeypatch.setenv("no_proxy", "127.0.0.1")


@pytest.mark.only(*VERSIONS)
def test_what_a_server_serves_is_the_snapshot(weaviate_server, weaviate_url, tmp_path):
    kept = tmp_path / "kept.json"

    assert cli.main(["rest", "--url", weaviate_url, "--document", str(kept)]) == 0

    assert kept.read_bytes() == (SNAPSHOTS / f"openapi-{weaviate_server.version}.json").read_bytes()


@pytest.mark.only(SHIPPED)
def test_a_server_gives_the_same_package_as_its_snapshot(weaviate_url, tmp_path):
    assert cli.main(["rest", "--url", weaviate_url, "--out", str(tmp_path / "weaviate_rest")]) == 0

    assert read_tree(tmp_path / "weaviate_rest") == generate(snapshot(SHIPPED))


def test_a_package_made_from_a_server_plugs_into_the_client(weaviate_server, weaviate_url, tmp_path, monkeypatch):
    name = f"rest_of_{weaviate_server.version.replace('.', '_')}"
    assert cli.main(["rest", "--url", weaviate_url, "--out", str(tmp_path / name)]) == 0
    monkeypatch.syspath_prepend(str(tmp_path))
    own = importlib.import_module(name)
    importlib.import_module(f"{name}.models")

    with weaviate.Client(weaviate_url, rest=own.RestApi) as client:
        created = client.rest.schema.objects_create(body=own.models.Class(class_="PluggedIn"))
        tenants_known = client.rest.schema.objects_get("PluggedIn").multi_tenancy_config
        client.rest.schema.objects_delete("PluggedIn")

        assert isinstance(created, own.models.Class)
        assert tenants_known.enabled is False
        assert client.rest.meta.get().version == own.SPEC_VERSION
        with pytest.raises(weaviate.UnexpectedStatusCodeException):
            client.rest.schema.objects_get("PluggedIn")


def undescribed(value, kind):
    """Return the keys in a part of a class definition that its generated type lacks."""
    types = get_type_hints(kind)
    inner = [undescribed(item, types[key]) for key, item in value.items() if is_typeddict(types.get(key))]
    return (value.keys() - types.keys()).union(*inner)


@pytest.mark.parametrize("index", ["dynamic", "flat", "hfresh", "hnsw"])
def test_the_open_settings_have_every_key_of_an_index_and_of_shards(server, index):
    with weaviate.Client(server(SHIPPED, {"ASYNC_INDEXING": "true"}).url) as client:
        stored = client.rest.schema.objects_create(body={"class": index.title(), "vectorIndexType": index}).to_dict()
        client.schema.delete_class(index.title())

    missing = undescribed(stored["vectorIndexConfig"], settings.VectorIndexConfig)
    assert missing | undescribed(stored["shardingConfig"], settings.ShardingConfig) == set(), "edit open_settings.py"


@pytest.mark.parametrize("version", VERSIONS)
def test_every_answer_to_the_scenario_is_read(server, rest_packages, version, tmp_path):
    recorder = Server(server(version, env=settings_for(version, tmp_path)).url, key_for(version))
    scenario.run(recorder)

    for answer in recorder.recorded:
        if answer["body"] is not None:
            read = rest_packages[version].read(answer["operation"], answer["status"], answer["body"])
            assert difference(answer["body"], to_json(read)) is None, answer["operation"]
    assert len(recorder.recorded) > 120
