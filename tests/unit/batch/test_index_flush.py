"""An import ends with a request that makes the server flush its indexes. A crash would lose their last vectors."""

import json
from dataclasses import replace

import pytest

import weaviate
from tests.support.cut_writes import NOTES, DamagedIndex, note_rows, refusing
from tests.support.definitions import prop, stored, uid
from tests.support.stand_ins import URL, answer, disguised, serving
from weaviate.cli.command_line import main
from weaviate.connect import Deadline
from weaviate.exceptions import WeaviateBaseError

TENANTS = NOTES | {"multiTenancyConfig": {"enabled": True, "autoTenantCreation": True}}
ROWS = note_rows(3)


def data_permission(action, collection="*", tenant="*"):
    return {"action": action, "data": {"collection": collection, "tenant": tenant, "object": "*"}}


def with_roles(server, permissions_by_key):
    def own_info(request):
        if not request.target.endswith("/own-info"):
            return None
        key = dict(request.headers)["authorization"].removeprefix("Bearer ")
        return answer(200, {"username": key, "roles": [{"name": key, "permissions": permissions_by_key[key]}]})

    server.fault = own_info


def client_with_key(server, key):
    return weaviate.Client(URL, weaviate.AuthApiKey(key), transport=server)


def lookups(server):
    return sum(each.target.endswith("/own-info") for each in server.requests)


def test_an_import_flushes_its_tenant_and_a_client_without_a_key_asks_for_no_permissions():
    server = DamagedIndex(TENANTS)

    server.client().batch.import_objects(ROWS, "Note", tenant="anna")

    assert (server.flushes(), lookups(server)) == ([("Note", "anna")], 0)


def test_a_block_sends_no_flush():
    server = DamagedIndex()

    with server.client().batch as batch:
        batch.add_data_object({"number": 1}, "Note", vector=[1.0])

    assert server.flushes() == []


def drop_dry_run(server):
    """Put a proxy in front of the server that passes a batch delete on without its flag."""

    def without_flag(request):
        if request.method != "DELETE":
            return None
        body = json.loads(request.content)
        del body["dryRun"]
        return server.local.send(replace(request, content=json.dumps(body).encode()), Deadline())

    server.fault = without_flag


def test_the_flush_deletes_nothing_behind_a_proxy_that_drops_its_dry_run(caplog):
    server = DamagedIndex()
    drop_dry_run(server)
    client = server.client()

    for _ in range(2):
        client.batch.import_objects(ROWS, "Note")

    assert (len(stored(server.near, "Note")), server.flushes()) == (3, [])
    assert "a proxy drops dryRun" in caplog.text


def test_an_import_raises_if_a_proxy_begins_to_drop_the_dry_run_and_the_next_one_is_safe():
    server = DamagedIndex()
    client = server.client()
    client.batch.import_objects(ROWS, "Note")
    drop_dry_run(server)

    with pytest.raises(WeaviateBaseError, match=f"may be deleted, such as {uid(0)}"):
        client.batch.import_objects(ROWS, "Note")
    client.batch.import_objects(ROWS, "Note")

    assert len(stored(server.near, "Note")) == 3


def test_a_client_confirms_the_dry_run_once_and_names_one_object_of_a_single_shard():
    server = DamagedIndex()
    client = server.client()

    for _ in range(2):
        client.batch.import_objects(ROWS, "Note")

    assert [uuids for _, _, uuids in server.dry_runs()] == [[], [uid(0)], [uid(0)]]


def test_the_flush_names_the_other_objects_if_the_first_one_is_gone():
    server = DamagedIndex()
    server.fault = lambda request: request.method == "DELETE" and delete_first_object(server)

    server.client().batch.import_objects(ROWS, "Note")

    assert [uuids for _, _, uuids in server.dry_runs()] == [[], [uid(0)], [uid(1), uid(2)]]


def delete_first_object(server):
    if server.near.data_object.exists(uid(0), class_name="Note"):
        server.near.data_object.delete(uid(0), "Note")


@pytest.mark.parametrize("in_memory", [1000, 4], ids=["uuids in memory", "uuids in a file"])
def test_with_several_shards_the_flush_names_every_object_within_the_limit_of_the_server(in_memory, monkeypatch):
    monkeypatch.setattr("weaviate._gaps.index_ledger._UUIDS_IN_MEMORY", in_memory)
    server = DamagedIndex(NOTES | {"shardingConfig": {"desiredCount": 3}})
    server.local.server.settings = replace(server.local.server.settings, maximum_results=5)

    server.client().batch.import_objects(iter(note_rows(23)), "Note")

    pages = [uuids for _, _, uuids in server.dry_runs()]
    assert sorted(uuid for page in pages for uuid in page) == [uid(number) for number in range(23)]
    assert max(map(len, pages)) <= 5


@pytest.mark.parametrize(("factor", "level", "waits"), [(3, None, True), (3, "ALL", False), (1, None, False)])
def test_the_flush_waits_only_for_replicas_that_may_still_index_the_last_batch(factor, level, waits, monkeypatch):
    pauses = []
    monkeypatch.setitem(weaviate.connect.Connection.__init__.__kwdefaults__, "sleep", pauses.append)
    server = DamagedIndex()
    definition = server.near.schema.get("Note") | {"replicationConfig": {"factor": factor}}
    server.fault = lambda request: answer(200, definition) if request.target == "/v1/schema/Note" else None

    server.client().batch.configure(consistency_level=level).import_objects([{"vector": [1.0]}], "Note")

    assert (bool(pauses), server.flushes()) == (waits, [("Note", None)])


def test_an_older_server_gets_only_the_dry_run_that_matches_nothing():
    server = DamagedIndex(answers={"/v1/meta": disguised(answer(200, {"version": "1.39.6", "modules": {}}))})

    server.client().batch.import_objects(ROWS, "Note")

    assert server.dry_runs() == [("Note", None, [])]


@pytest.mark.parametrize(("data_type", "flushes"), [("geoCoordinates", [("Note", None)]), ("text", [])])
def test_an_update_flushes_only_a_class_with_places(data_type, flushes):
    server = DamagedIndex(NOTES | {"properties": [*NOTES["properties"], prop("at", data_type)]})
    server.fill(ROWS)

    server.client().batch.update_objects("Note", {"number": 7}, all_objects=True)

    assert server.flushes() == flushes


@pytest.mark.parametrize(("status", "attempts"), [(403, 1), (405, 1), (500, 1), (503, 2)])
def test_an_import_has_stored_its_rows_whatever_becomes_of_the_flush(status, attempts):
    server = DamagedIndex()
    server.fault = refusing("DELETE", "/batch/objects", status)

    assert server.client().batch.import_objects(ROWS, "Note").stored == 3
    assert len(server.dry_runs()) == attempts


@pytest.mark.parametrize(
    ("permission", "is_flushed"),
    [
        (data_permission("delete_data"), True),
        (data_permission("delete_data", "No*", "anna"), True),
        (data_permission("delete_data", "Other"), False),
        (data_permission("delete_data", tenant="ben"), False),
        (data_permission("create_data"), False),
    ],
)
def test_a_key_sends_no_flush_that_would_be_denied(permission, is_flushed):
    server = DamagedIndex(TENANTS)
    with_roles(server, {"app": [permission]})

    client_with_key(server, "app").batch.import_objects(ROWS, "Note", tenant="anna")

    assert bool(server.dry_runs()) == is_flushed


def test_an_alias_is_flushed_with_the_permission_for_its_class():
    server = DamagedIndex()
    server.near.alias.create("Memo", "Note")
    with_roles(server, {"app": [data_permission("delete_data", "Note")]})

    client_with_key(server, "app").batch.import_objects(ROWS, "Memo")

    assert server.flushes() == [("Note", None)]


def test_permissions_are_read_once_for_each_key_of_a_client():
    server = DamagedIndex()
    with_roles(server, {"app": [data_permission("create_data")], "admin": [data_permission("delete_data")]})
    app = client_with_key(server, "app")
    admin = app.with_options(headers={"Authorization": "Bearer admin"})

    for client in app, admin, app, admin:
        client.batch.import_objects(ROWS, "Note")

    assert (lookups(server), len(server.flushes())) == (2, 2)


def test_a_tenant_that_is_deactivated_during_an_import_of_several_stays_inactive(tmp_path):
    server = DamagedIndex(TENANTS)
    path = tmp_path / "backup.jsonl"
    rows = [ROWS[0] | {"_additional": {"class": "Note", "tenant": tenant}} for tenant in ("anna", "ben", "carl")]
    path.write_text("\n".join(map(json.dumps, rows)))
    inactive = weaviate.Tenant("ben", weaviate.TenantActivityStatus.COLD)

    def deactivate(request):
        if request.target.endswith("/tenants") and request.method == "GET" and server.batches():
            server.near.schema.update_class_tenants("Note", [inactive])

    server.fault = deactivate

    with serving(lambda request: server.send(request, Deadline())) as url:
        assert main(["import", str(path), "--url", url]) == 0

    assert sorted(server.flushes()) == [("Note", "anna"), ("Note", "carl")]


def test_the_only_tenant_of_an_import_stays_inactive_if_it_was_deactivated_meanwhile():
    server = DamagedIndex(TENANTS)
    inactive = weaviate.Tenant("anna", weaviate.TenantActivityStatus.COLD)

    def deactivate(request):
        if request.method != "POST" and server.batches():
            server.near.schema.update_class_tenants("Note", [inactive])

    server.fault = deactivate

    server.client().batch.import_objects(ROWS, "Note", tenant="anna")

    assert server.dry_runs() == []


def test_a_key_that_may_not_read_its_tenant_still_flushes_it():
    server = DamagedIndex(TENANTS)
    server.fault = lambda request: answer(403) if "/tenants/anna" in request.target and server.batches() else None

    server.client().batch.import_objects(ROWS, "Note", tenant="anna")

    assert server.flushes() == [("Note", "anna")]


def rows_and_then(error, rows=ROWS):
    yield from rows
    raise error


@pytest.mark.parametrize("error", [KeyError("mine"), WeaviateBaseError("another server")], ids=repr)
def test_an_import_whose_source_raises_flushes_the_stored_rows(error):
    server = DamagedIndex()

    with pytest.raises(type(error)) as caught:
        server.client().batch.import_objects(rows_and_then(error), "Note")

    assert (caught.value, server.flushes()) == (error, [("Note", None)])


def test_an_update_whose_source_raises_flushes_the_stored_places():
    server = DamagedIndex(NOTES | {"properties": [*NOTES["properties"], prop("at", "geoCoordinates")]})
    server.fill(ROWS)
    rows = [{"id": uid(0), "at": {"latitude": 1.0, "longitude": 2.0}}]

    with pytest.raises(KeyError, match="mine"):
        server.client().batch.update_objects("Note", rows_and_then(KeyError("mine"), rows))

    assert server.flushes() == [("Note", None)]


def test_a_flush_that_fails_after_an_error_is_sent_once_and_does_not_hide_that_error():
    server = DamagedIndex()
    server.fault = refusing("DELETE", "/batch/objects", 503)

    with pytest.raises(KeyError, match="mine") as caught:
        server.client().batch.import_objects(rows_and_then(KeyError("mine")), "Note")

    assert (caught.value.result.stored, len(server.dry_runs())) == (3, 1)


def test_ctrl_c_waits_for_no_flush():
    server = DamagedIndex()

    with pytest.raises(KeyboardInterrupt):
        server.client().batch.import_objects(rows_and_then(KeyboardInterrupt()), "Note")

    assert server.dry_runs() == []
