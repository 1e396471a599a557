"""Batches and deletes count only what has happened, although a read-only shard has one error for many items."""

from uuid import UUID

import pytest

from tests.support.local_mode import BACK_ENDS
from weaviate import Tenant, TenantActivityStatus
from weaviate.exceptions import ReadOnlyShardError, UnexpectedStatusCodeException

IDS = [str(UUID(int=number)) for number in range(1, 31)]
NUMBER = {"name": "n", "dataType": ["int"]}
EVERYTHING = {"path": ["n"], "operator": "GreaterThanEqual", "valueInt": 0}

pytestmark = pytest.mark.not_for("reopened", reason="shards become writable when they are loaded")


def rows(n):
    return [{"id": uuid, "n": n} for uuid in IDS]


def close_a_shard(client, name):
    client.schema.update_class_shard(name, "READONLY", client.schema.get_class_shards(name)[0]["name"])


def having(client, name, test):
    return {item["id"] for item in client.data_object.iterate(name) if test(item["properties"])}


@pytest.mark.filterwarnings("ignore:Dep002")
@pytest.mark.parametrize("shards", [1, 2])
def test_objects_references_and_deletes_are_counted_as_they_happened(client, make_class, shards):
    name = make_class(NUMBER, shardingConfig={"desiredCount": shards})
    client.schema.property.create(name, {"name": "next", "dataType": [name]})
    client.batch.import_objects(rows(0), name)
    close_a_shard(client, name)

    imported = client.batch.import_objects(rows(1), name, raise_on_error=False)

    assert "read-only" in imported.failed[0].reason
    changed = having(client, name, lambda properties: properties["n"] == 1)
    client.batch.configure(batch_size=None)
    for uuid in IDS:
        client.batch.add_reference(uuid, name, "next", IDS[0], name)
    statuses = [each["result"]["status"] for each in client.batch.create_references()]
    linked = having(client, name, lambda properties: properties.get("next"))
    deleted = client.batch.delete_objects(name, EVERYTHING, all=True)["results"]

    refused = set(IDS) - changed
    assert len(refused) > 1
    assert (imported.stored, {item.uuid for item in imported.failed}) == (len(changed), refused)
    assert {(item.stored, "READY" in item.reason) for item in imported.failed} == {(False, True)}
    assert {uuid for uuid, status in zip(IDS, statuses, strict=True) if status == "SUCCESS"} == linked == changed
    assert (deleted["matches"], deleted["successful"], deleted["failed"]) == (30, len(changed), len(refused))
    assert having(client, name, bool) == refused


def test_a_delete_without_matches_has_no_failures(client, make_class):
    name = make_class(NUMBER)
    client.data_object.create({"n": -1}, name)
    close_a_shard(client, name)

    results = client.batch.delete_objects(name, EVERYTHING)["results"]

    assert (results["matches"], results["failed"], results["objects"]) == (0, 0, None)


def test_the_advice_works_beside_an_inactive_tenant(client, make_class, back_end):
    name = make_class(NUMBER, multiTenancyConfig={"enabled": True})
    client.schema.add_class_tenants(name, ["busy", Tenant("idle", TenantActivityStatus.COLD)])
    client.data_object.create({"n": 1}, name, tenant="busy")
    client.schema.update_class_shard(name, "READONLY", shard_name="busy")

    with pytest.raises(ReadOnlyShardError, match="READY" if back_end.is_local else "shard_name=tenant"):
        client.data_object.create({"n": 2}, name, tenant="busy")
    client.schema.update_class_shard(name, "READY", shard_name="busy")
    client.data_object.create({"n": 3}, name, tenant="busy")

    assert sorted(item["properties"]["n"] for item in client.data_object.iterate(name, tenant="busy")) == [1, 3]


@pytest.mark.only("1.24", "1.39")
@pytest.mark.not_for(*BACK_ENDS, reason="local mode lists the shards, and warns")
def test_a_call_for_all_shards_says_how_to_leave_out_an_inactive_tenant(client, make_class):
    name = make_class(NUMBER, multiTenancyConfig={"enabled": True})
    client.schema.add_class_tenants(name, ["busy", Tenant("idle", TenantActivityStatus.COLD)])

    with pytest.raises(UnexpectedStatusCodeException, match=r"has an inactive tenant.*shard_name=tenant"):
        client.schema.update_class_shard(name, "READY")
