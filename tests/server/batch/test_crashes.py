"""The objects of a job stay searchable when the server is killed, after the job or in its middle."""

import re
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from pathlib import Path

import httpx2
import pytest

import weaviate
from tests.support import servers
from tests.support.definitions import prop, uid
from tests.support.indexes import assert_searchable, drawn_vector, missed_by_search
from weaviate.cli.command_line import main
from weaviate.exceptions import WeaviateBaseError

TENANTS = ["anna", "ben", "carl"]
ROWS = [{"id": uid(number), "number": number, "vector": drawn_vector(number)} for number in range(40)]
LAYOUTS = {
    "Single": ({}, [None]),
    "Shards": ({"shardingConfig": {"desiredCount": 5}}, [None]),
    "Tenants": ({"multiTenancyConfig": {"enabled": True}}, TENANTS),
}
"""The settings of a class, and its tenants."""

each_version = pytest.mark.parametrize(
    "version", [pytest.param(version, marks=pytest.mark.starts_server(version)) for version in servers.VERSIONS]
)
on_newest = pytest.mark.starts_server(servers.NEWEST)
pytestmark = pytest.mark.usefixtures("timed_jobs")


def notes(name, layout, data_type="int"):
    return {"class": name, "vectorizer": "none", "properties": [prop("number", data_type)], **LAYOUTS[layout][0]}


def tenants_of(layout):
    return LAYOUTS[layout][1]


def create(client, name, layout):
    client.schema.create_class(notes(name, layout))
    if layout == "Tenants":
        client.schema.add_class_tenants(name, TENANTS)


def import_rows(client, name, layout, rows=ROWS):
    create(client, name, layout)
    for tenant in tenants_of(layout):
        client.batch.import_objects(rows, name, tenant=tenant)


def kill(server):
    server.database.process.kill()
    server.database.process.wait()


def crash(server):
    kill(server)
    server.database.ensure_running()


@each_version
def test_imports_copies_and_migrations_survive_a_crash(version, tmp_path):
    with servers.temporary(version) as server:
        with weaviate.Client(server.url) as client, weaviate.Client(path=tmp_path / "source.db") as source:
            for layout in LAYOUTS:
                import_rows(client, f"Imported{layout}", layout)
                for name, alias in (f"Moved{layout}", True), (f"Refilled{layout}", False):
                    import_rows(client, name, layout)
                    client.schema.apply(notes(name, layout, "number"), alias=alias, accept="writers")
                import_rows(source, f"Copied{layout}", layout)
            assert main(["copy", "--from", str(tmp_path / "source.db"), "--to", server.url]) == 0

        crash(server)

        with weaviate.Client(server.url) as client:
            missed = {
                (job, layout, tenant): len(missed_by_search(client, f"{job}{layout}", tenant))
                for job in ("Imported", "Moved", "Refilled", "Copied")
                for layout in LAYOUTS
                for tenant in tenants_of(layout)
            }
        assert {place: count for place, count in missed.items() if count} == {}


@on_newest
@pytest.mark.each_commit
def test_an_import_survives_a_crash_if_its_shards_have_more_objects_than_a_delete_takes():
    with servers.temporary(servers.NEWEST, {"QUERY_MAXIMUM_RESULTS": "100"}) as server:
        rows = [{"id": uid(number), "number": number, "vector": drawn_vector(number)} for number in range(750)]
        with weaviate.Client(server.url) as client:
            import_rows(client, "Note", "Shards", rows)

        crash(server)

        with weaviate.Client(server.url) as client:
            assert_searchable(client, "Note")


@each_version
def test_the_vectors_and_places_of_an_update_survive_a_crash(version):
    with servers.temporary(version) as server:
        with weaviate.Client(server.url) as client:
            import_rows(client, "Note", "Single")
            client.schema.property.create("Note", prop("at", "geoCoordinates"))
            changes = [
                {"id": row["id"], "at": place(row["number"]), "vector": drawn_vector(-1 - row["number"])}
                for row in ROWS
            ]
            client.batch.update_objects("Note", changes)

        crash(server)

        with weaviate.Client(server.url) as client:
            assert_searchable(client, "Note")
            around = {"geoCoordinates": place(20), "distance": {"max": 10**6}}
            where = {"path": ["at"], "operator": "WithinGeoRange", "valueGeoRange": around}
            found = client.query.get("Note", "number").with_where(where).do()["data"]["Get"]["Note"]
            assert len(found) == len(ROWS) or version < "1.37"  # no request flushes a geo index before that


def place(number):
    return {"latitude": 50 + number / 100, "longitude": 4.0}


def tenant_with_a_lost_block(server):
    """Crash after a block for each tenant, until one loses vectors. Now and then, the server flushes by itself."""
    for tenant in (f"attempt{number}" for number in range(20)):
        with weaviate.Client(server.url) as client, client.batch as batch:
            client.schema.add_class_tenants("Block", [tenant])
            for row in ROWS:
                batch.add_data_object({"number": row["number"]}, "Block", row["id"], row["vector"], tenant=tenant)
        crash(server)
        with weaviate.Client(server.url) as client:
            if missed_by_search(client, "Block", tenant):
                return tenant
    pytest.fail("no crash has lost a vector, so this test proves nothing")


@each_version
def test_a_block_needs_a_repair_after_a_crash_and_the_repair_survives_the_next(version):
    with servers.temporary(version) as server:
        with weaviate.Client(server.url) as client:
            create(client, "Block", "Tenants")
        damaged = tenant_with_a_lost_block(server)

        with weaviate.Client(server.url) as client:
            client.schema.repair_index("Block", tenant=damaged)
        crash(server)

        with weaviate.Client(server.url) as client:
            assert_searchable(client, "Block", damaged)


@on_newest
def test_repair_index_mends_a_graph_whose_log_ends_between_a_node_and_its_links():
    """A batch flushes that log while it still fills it, so a crash can leave any part of it."""
    lost_bytes = {f"lost{count}": count for count in range(100, 300, 20)}
    with servers.temporary(servers.NEWEST) as server:
        with weaviate.Client(server.url) as client:
            create(client, "Note", "Tenants")
            client.schema.add_class_tenants("Note", list(lost_bytes))
            for tenant in lost_bytes:
                client.batch.import_objects(ROWS, "Note", tenant=tenant)
        kill(server)
        for tenant, count in lost_bytes.items():
            (log,) = graph_logs(server, "Note", tenant)
            log.write_bytes(log.read_bytes()[:-count])
        server.database.ensure_running()

        with weaviate.Client(server.url) as client, ThreadPoolExecutor(len(lost_bytes)) as pool:
            assert any(missed_by_search(client, "Note", tenant) for tenant in lost_bytes)
            list(pool.map(lambda tenant: client.schema.repair_index("Note", tenant=tenant), lost_bytes))

            for tenant in lost_bytes:
                assert_searchable(client, "Note", tenant)


@on_newest
def test_repair_index_links_the_objects_of_a_class_that_has_shrunk_before_a_restart():
    """After a restart, no search passes through the node of a deleted object."""
    rows = [{"id": uid(number), "number": number, "vector": drawn_vector(number, 32)} for number in range(400)]
    deleted = {"path": ["number"], "operator": "GreaterThanEqual", "valueInt": 20}
    with servers.temporary(servers.NEWEST) as server:
        with weaviate.Client(server.url) as client:
            create(client, "Note", "Tenants")
            for tenant in TENANTS:
                client.batch.configure(batch_size=10, dynamic=False).import_objects(rows[::-1], "Note", tenant=tenant)
                client.batch.delete_objects("Note", deleted, tenant=tenant)
        server.database.stop()
        server.database.ensure_running()

        with weaviate.Client(server.url) as client:
            assert any(missed_by_search(client, "Note", tenant) for tenant in TENANTS)
            for tenant in TENANTS:
                client.schema.repair_index("Note", tenant=tenant)

                assert_searchable(client, "Note", tenant)


def graph_logs(server, name, shard="*"):
    folder = Path(server.database.options.persistence_data_path, name.lower())
    return [log for log in folder.glob(f"{shard}/*.hnsw.commitlog.d/*") if log.stat().st_size]


# A crash in the middle of a job


class CrashAfterBatch(httpx2.HTTPTransport):
    """Kills the server once it has acknowledged `count` batches of a class. It is back after one refused request.

    Unless the crash `is_seen`, the server is back before the next request.
    The logs of the class's graphs are emptied. Usually they are empty, but a busy server may have flushed a part.
    """

    def __init__(self, server, name, count, is_seen):
        super().__init__()
        self.server, self.name, self.left, self.is_seen = server, name, count, is_seen

    def handle_request(self, request):
        try:
            response = super().handle_request(request)
        except httpx2.ConnectError:
            self.server.database.ensure_running()
            raise
        is_batch = request.method == "POST" and re.search("batch/objects|BatchObjects", request.url.path)
        if is_batch and re.search(rf"{self.name}(?!_)".encode(), request.content):
            self.left -= 1
            if self.left == 0:
                response.read()
                kill(self.server)
                for log in graph_logs(self.server, self.name):
                    log.write_bytes(b"")
                if not self.is_seen:
                    self.server.database.ensure_running()
        return response


@contextmanager
def crashing_client(server, name, count=1, *, is_seen):
    transport = CrashAfterBatch(server, name, count, is_seen)
    with weaviate.Client(server.url, transport=transport) as client:
        yield client
    assert transport.left <= 0


seen_or_not = pytest.mark.parametrize("is_seen", [True, False], ids=["seen", "unseen"])


@on_newest
@seen_or_not
def test_an_import_that_outlasts_a_crash_names_the_repair_of_the_rows_that_it_stored_before(is_seen):
    with servers.temporary(servers.NEWEST) as server, weaviate.Client(server.url) as reader:
        create(reader, "Note", "Shards")

        with crashing_client(server, "Note", is_seen=is_seen) as client, pytest.raises(WeaviateBaseError) as raised:
            client.batch.import_objects(ROWS, "Note")

        assert "because the server crashed during the import: call schema.repair_index('Note')" in str(raised.value)
        assert raised.value.result.stored == len(ROWS)
        assert len(reader.schema.repair_index("Note")) == len(ROWS)
        assert_searchable(reader, "Note")


@on_newest
@pytest.mark.parametrize(("alias", "new_class"), [(True, "Note_v2"), (False, "Note")], ids=["moved", "refilled"])
@seen_or_not
def test_a_migration_that_outlasts_a_crash_repairs_what_it_stored_before(alias, new_class, is_seen):
    with servers.temporary(servers.NEWEST) as server, weaviate.Client(server.url) as reader:
        import_rows(reader, "Note", "Tenants")

        with crashing_client(server, new_class, 2, is_seen=is_seen) as client:  # the first tenant is done by then
            client.schema.apply(notes("Note", "Tenants", "number"), alias=alias)

        for tenant in TENANTS:
            assert_searchable(reader, "Note", tenant)
        assert [each["class"] for each in reader.schema.get()["classes"]] == [new_class]
