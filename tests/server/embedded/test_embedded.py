"""`EmbeddedOptions` with a real server."""

import asyncio
from dataclasses import replace
from functools import partial
from pathlib import Path

import httpx
import pytest

import weaviate
from tests.support import servers
from tests.support.pages import blocks
from tests.support.paths import ROOT
from weaviate.embedded import EmbeddedDB
from weaviate.embedded.ports import free_ports

pytestmark = pytest.mark.tools


@pytest.mark.each_commit
def test_data_is_there_after_a_restart(tmp_path: Path, cached_release) -> None:
    release = cached_release(servers.NEWEST)
    options = servers.options(release, tmp_path)

    with weaviate.Client(embedded_options=options) as client:
        client.schema.create_class({"class": "Article", "vectorizer": "none"})
        client.data_object.create({"title": "One"}, "Article", vector=[1, 0])
        guard = client._connection._transport.database.process
        assert client.get_meta()["version"] == release
    assert guard.poll() == 0

    with weaviate.Client(embedded_options=options) as client:
        found = client.query.get("Article", ["title"]).with_near_vector({"vector": [1, 0]}).do()
        assert found["data"]["Get"]["Article"] == [{"title": "One"}]


def test_the_asyncio_client_starts_a_server_that_was_killed_and_stops_it(tmp_path: Path, cached_release) -> None:
    release = cached_release(servers.NEWEST)

    async def main() -> EmbeddedDB:
        async with weaviate.AsyncClient(embedded_options=servers.options(release, tmp_path)) as client:
            database = client._connection._transport.database
            database.process.kill()
            database.process.wait()
            assert await client.is_ready()
            assert database.is_running()
        return database

    assert asyncio.run(main()).process.poll() is not None


@pytest.mark.parametrize("version", servers.VERSIONS)
def test_data_opens_with_any_port(tmp_path: Path, version: str, cached_release) -> None:
    release = cached_release(version)
    options = servers.options(release, tmp_path)
    del options.additional_env_vars["CLUSTER_HOSTNAME"]

    with weaviate.Client(embedded_options=options) as client:
        client.data_object.create({"title": "Tides"}, "Article")
        options.port = client._connection._transport.database.port
    (tmp_path / "weaviate-embedded.json").unlink()  # as if another client had written the data

    with weaviate.Client(embedded_options=options) as client:
        assert [item["properties"] for item in client.data_object.iterate("Article")] == [{"title": "Tides"}]


@pytest.mark.parametrize("version", servers.VERSIONS)
def test_web_pages_and_the_cluster_port_get_no_data(tmp_path: Path, version: str, cached_release) -> None:
    release = cached_release(version)
    gossip, data = map(str, free_ports(2))
    ports = {"CLUSTER_GOSSIP_BIND_PORT": gossip, "CLUSTER_ADVERTISE_PORT": gossip, "CLUSTER_DATA_BIND_PORT": data}

    with weaviate.Client(embedded_options=servers.options(release, tmp_path, ports)) as client:
        client.data_object.create({"title": "Tides"}, "Article")
        for_page = httpx.get(f"{client._connection.url}/v1/objects", headers={"Origin": "http://localhost"})

        assert for_page.headers.get("Access-Control-Allow-Origin") not in {"*", "http://localhost"}
        assert httpx.get(f"http://127.0.0.1:{data}/nodes/status").status_code == 401
        assert client.backup.create("first", "filesystem", wait_for_completion=True)["status"] == "SUCCESS"


@pytest.mark.parametrize("version", servers.VERSIONS)
def test_only_the_clients_of_its_folder_can_use_a_private_server(tmp_path: Path, version: str, cached_release) -> None:
    release = cached_release(version)
    options = servers.options(release, tmp_path)
    options.private = True

    with weaviate.Client(embedded_options=options) as client:
        client.batch.import_objects([{"title": "Tides"}], "Article")
        database = client._connection.embedded_db
        database.stop()  # the next request starts it again

        assert [item["properties"] for item in client.data_object.iterate("Article")] == [{"title": "Tides"}]
        assert httpx.get(f"{database.url}/v1/objects").status_code == 401
        assert database.api_key not in database.log.read_text()
        with weaviate.Client(embedded_options=options) as second:
            assert second._connection.embedded_db.process is None
            assert second.schema.exists("Article")


def test_the_data_of_an_open_server_is_whole_in_a_private_one(tmp_path: Path, cached_release) -> None:
    options = servers.options(cached_release(servers.NEWEST), tmp_path)
    with weaviate.Client(embedded_options=options) as client:
        other_tool = weaviate.Client(client._connection.url)
        other_tool.data_object.create({"title": "Tides"}, "Article", vector=[1, 0])
        other_tool.close()

    with weaviate.Client(embedded_options=replace(options, private=True)) as client:
        found = client.query.get("Article", ["title"]).with_near_vector({"vector": [1, 0]}).do()

        assert found["data"]["Get"]["Article"] == [{"title": "Tides"}]


def test_own_keys_take_the_place_of_the_key_of_the_folder(tmp_path: Path, cached_release) -> None:
    options = servers.options(cached_release(servers.NEWEST), tmp_path, servers.with_keys({"ann": "own-key"}))
    options.private = True

    with weaviate.Client(embedded_options=options, auth_client_secret=weaviate.AuthApiKey("own-key")) as client:
        assert client.schema.get() == {"classes": []}
        assert httpx.get(f"{client._connection.url}/v1/schema").status_code == 401


def test_the_example_of_the_page_starts_a_private_server(tmp_path: Path, cached_release, monkeypatch) -> None:
    options = servers.options(cached_release(servers.NEWEST), tmp_path)  # with a folder and ports of its own
    default = weaviate.EmbeddedOptions().private
    monkeypatch.setattr(weaviate, "EmbeddedOptions", partial(replace, options, private=default))
    [(_, code)] = blocks(ROOT / "docs" / "operations" / "embedded.md", ("python no-run",))

    exec("\n".join(code), namespace := {})

    with namespace["client"] as client:
        assert client.schema.get() == {"classes": []}
        assert httpx.get(f"{client._connection.embedded_db.url}/v1/schema").status_code == 401
