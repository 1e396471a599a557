"""The objects of a finished job stay searchable when the idle server is killed."""

import pytest

import weaviate
from tests.support import servers
from tests.support.definitions import prop, uid
from tests.support.indexes import assert_searchable, drawn_vector, missed_by_search
from weaviate.cli.command_line import main

TENANTS = ["anna", "ben", "carl"]
ROWS = [{"id": uid(number), "number": number, "vector": drawn_vector(number)} for number in range(40)]


def notes(name):
    tenants = {"multiTenancyConfig": {"enabled": True}}
    return {"class": name, "vectorizer": "none", "properties": [prop("number", "int")], **tenants}


def create(client, name):
    client.schema.create_class(notes(name))
    client.schema.add_class_tenants(name, TENANTS)


def import_rows(client, name):
    create(client, name)
    for tenant in TENANTS:
        client.batch.import_objects(ROWS, name, tenant=tenant)


def add_block(client, tenant):
    with client.batch as batch:
        for row in ROWS:
            batch.add_data_object({"number": row["number"]}, "Block", row["id"], row["vector"], tenant=tenant)


def crash(server):
    server.database.process.kill()
    server.database.process.wait()
    server.database.ensure_running()


def tenant_with_a_lost_block(server):
    """Crash after a block for each tenant, until one loses vectors. Now and then, the server flushes by itself."""
    for tenant in TENANTS:
        with weaviate.Client(server.url) as client:
            add_block(client, tenant)
        crash(server)
        with weaviate.Client(server.url) as client:
            if missed_by_search(client, "Block", tenant):
                return tenant
    pytest.fail("no crash has lost a vector, so this test proves nothing")


@pytest.mark.parametrize(
    "version", [pytest.param(version, marks=pytest.mark.starts_server(version)) for version in servers.VERSIONS]
)
def test_imports_copies_and_migrations_survive_a_crash_and_a_block_needs_a_repair(version, tmp_path):
    server = servers.start(version, tmp_path / "data")
    try:
        with weaviate.Client(server.url) as client, weaviate.Client(path=tmp_path / "source.db") as source:
            for name in "Imported", "Moved", "Refilled":
                import_rows(client, name)
            for name in "Moved", "Refilled":
                client.schema.apply(notes(name) | {"properties": [prop("number", "number")]}, alias=name == "Moved")
            import_rows(source, "Copied")
            assert main(["copy", "--from", str(tmp_path / "source.db"), "--to", server.url]) == 0
            create(client, "Block")

        damaged = tenant_with_a_lost_block(server)

        with weaviate.Client(server.url) as client:
            for name in "Imported", "Moved", "Refilled", "Copied":
                for tenant in TENANTS:
                    assert_searchable(client, name, tenant)
            client.schema.repair_index("Block", tenant=damaged)
            assert_searchable(client, "Block", damaged)
    finally:
        server.database.stop()
