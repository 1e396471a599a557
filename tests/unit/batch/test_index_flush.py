"""An import ends with a request that makes the server flush its indexes. A crash would lose their last vectors."""

import json

import pytest

import weaviate
from tests.support.cut_writes import NOTES, DamagedIndex, note_rows, refusing
from tests.support.definitions import stored
from tests.support.stand_ins import URL, answer, serving
from weaviate.cli.command_line import main
from weaviate.connect import Deadline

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


def test_the_flush_deletes_nothing_even_without_its_dry_run():
    server = DamagedIndex()
    server.client().batch.import_objects(ROWS, "Note")
    (flush,) = [json.loads(each.content) for each in server.requests if each.method == "DELETE"]

    server.near.rest.batch.objects_delete(body=flush | {"dryRun": False})

    assert len(stored(server.near, "Note")) == 3


@pytest.mark.parametrize("status", [403, 405, 500, 503])
def test_an_import_has_stored_its_rows_whatever_becomes_of_the_flush(status):
    server = DamagedIndex()
    server.fault = refusing("DELETE", "/batch/objects", status)

    assert server.client().batch.import_objects(ROWS, "Note").stored == 3
    assert len(server.flushes()) == 1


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

    assert bool(server.flushes()) == is_flushed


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
