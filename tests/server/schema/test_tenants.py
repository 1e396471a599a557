"""Tenants on servers: made, switched, read, removed, and objects that belong to one."""

from collections import UserString
from enum import Enum, StrEnum
from uuid import uuid4

import pytest

from weaviate import Shard, Tenant, TenantActivityStatus
from weaviate.exceptions import TenantNotFoundError, UnexpectedStatusCodeException, WeaviateGraphQLError

HOT, COLD = TenantActivityStatus.HOT, TenantActivityStatus.COLD


@pytest.fixture
def shared(make_class):
    """A class for tenants."""
    return make_class({"name": "title", "dataType": ["text"]}, multiTenancyConfig={"enabled": True})


def statuses(client, name):
    return {tenant.name: tenant.activity_status for tenant in client.schema.get_class_tenants(name)}


def test_tenants_come_and_go(client, shared):
    assert client.schema.get_class_tenants(shared) == []

    client.schema.add_class_tenants(shared, [Tenant("ada"), Tenant("bob", COLD)])
    assert statuses(client, shared) == {"ada": HOT, "bob": COLD}

    client.schema.update_class_tenants(shared, [Tenant("ada", COLD), Tenant("bob", HOT)])
    assert statuses(client, shared) == {"ada": COLD, "bob": HOT}

    client.schema.remove_class_tenants(shared, ["ada", "unknown"])
    assert statuses(client, shared) == {"bob": HOT}


@pytest.mark.since("1.30")
def test_a_tenant_has_the_status_that_it_was_given_by_the_newer_name(client, shared):
    active, inactive = TenantActivityStatus.ACTIVE, TenantActivityStatus.INACTIVE
    client.schema.add_class_tenants(shared, [Tenant("ada", active), Tenant("bob", inactive)])

    found = statuses(client, shared)

    assert found == {"ada": active, "bob": inactive}
    assert [name for name, status in found.items() if status != active] == ["bob"]
    assert found["ada"] is HOT


@pytest.mark.since("1.30")
def test_a_tenant_with_two_statuses_is_refused(client, shared):
    with pytest.raises(UnexpectedStatusCodeException, match="ada.* (multiple times|twice)"):
        client.schema.add_class_tenants(shared, [Tenant("ada"), Tenant("ada", COLD)])

    assert statuses(client, shared) == {}


@pytest.mark.since("1.30")
def test_newer_names_of_statuses(client, shared):
    client.schema.add_class_tenants(shared, [Tenant("ada"), Tenant("bob", TenantActivityStatus.INACTIVE)])

    client.schema.update_class_tenants(shared, [Tenant("ada", TenantActivityStatus.INACTIVE)])

    assert statuses(client, shared) == {"ada": COLD, "bob": COLD}


def test_more_tenants_than_servers_change_at_once(client, shared):
    names = [f"tenant{number}" for number in range(230)]
    client.schema.add_class_tenants(shared, [Tenant(name) for name in names])

    client.schema.update_class_tenants(shared, [Tenant(name, COLD) for name in names])

    assert statuses(client, shared) == dict.fromkeys(names, COLD)


def test_objects_belong_to_one_tenant(client, shared):
    client.schema.add_class_tenants(shared, [Tenant("ada"), Tenant("bob")])
    uuid = client.data_object.create({"title": "Tides"}, shared, tenant="ada")

    assert client.data_object.get_by_id(uuid, class_name=shared, tenant="ada")["tenant"] == "ada"
    assert client.data_object.get_by_id(uuid, class_name=shared, tenant="bob") is None
    assert client.data_object.exists(uuid, shared, tenant="ada")
    assert not client.data_object.exists(uuid, shared, tenant="bob")

    client.data_object.update({"title": "Currents"}, shared, uuid, tenant="ada")
    assert client.data_object.get(uuid, class_name=shared, tenant="ada")["properties"] == {"title": "Currents"}
    client.data_object.replace({}, shared, uuid, tenant="ada")
    assert client.data_object.get(uuid, class_name=shared, tenant="ada")["properties"] == {}

    assert [item["id"] for item in client.data_object.get(class_name=shared, tenant="ada")["objects"]] == [uuid]
    assert [item["id"] for item in client.data_object.iterate(shared, tenant="ada")] == [uuid]
    assert list(client.data_object.iterate(shared, tenant="bob")) == []

    client.data_object.delete(uuid, shared, tenant="ada")
    assert not client.data_object.exists(uuid, shared, tenant="ada")


def test_a_tenant_is_needed(client, shared):
    with pytest.raises(UnexpectedStatusCodeException) as caught:
        client.data_object.create({}, shared)
    assert caught.value.status_code == 422
    with pytest.raises(UnexpectedStatusCodeException) as caught:
        list(client.data_object.iterate(shared, tenant="unknown"))
    assert caught.value.status_code == 422


def test_one_tenant_is_found_by_its_name(client, shared):
    client.schema.add_class_tenants(shared, [Tenant("ada"), Tenant("bob", COLD)])

    assert client.schema.get_class_tenant(shared, "bob") == Tenant("bob", COLD)
    assert [client.schema.tenant_exists(shared, name) for name in ("ada", Tenant("bob"), "Ada")] == [True, True, False]


def test_one_tenant_of_a_class_without_tenants_is_an_error(client, make_class):
    with pytest.raises(UnexpectedStatusCodeException):
        client.schema.tenant_exists(make_class(), "ada")


def test_a_v3_query_returns_the_error_for_a_missing_tenant(client, shared):
    answer = client.query.get(shared, ["title"]).with_tenant("nobody").do()

    assert isinstance(WeaviateGraphQLError(answer["errors"]), TenantNotFoundError)


def test_a_uuid_names_a_tenant_that_is_managed(client, shared):
    ada, bob = uuid4(), uuid4()

    client.schema.add_class_tenants(shared, [ada, Tenant(bob)])
    client.schema.update_class_tenants(shared, [Tenant(bob, COLD)])
    assert statuses(client, shared) == {str(ada): HOT, str(bob): COLD}
    assert client.schema.get_class_tenant(shared, bob) == Tenant(str(bob), COLD) == Tenant(bob, COLD)
    assert client.schema.update_class_shard(shared, "READY", shard_name=ada) == {"status": "READY"}

    client.schema.remove_class_tenants(shared, [ada, Tenant(bob)])
    assert not client.schema.tenant_exists(shared, ada)
    assert statuses(client, shared) == {}


def test_a_batch_refuses_a_number_as_a_tenant_by_name(client, shared):
    with pytest.raises(TypeError, match="tenant must be str"):
        client.batch.import_objects([{"title": "milk"}], shared, tenant=42)
    with client.batch as batch:
        with pytest.raises(TypeError, match="tenant must be str"):
            batch.add_data_object({"title": "salt"}, shared, tenant=42)
        with pytest.raises(TypeError, match="tenant must be str"):
            batch.add_reference(uuid4(), shared, "next", uuid4(), shared, tenant=42)


def test_a_uuid_names_the_tenant_of_writes_and_reads(client, shared):
    user, data = uuid4(), client.data_object
    client.schema.property.create(shared, {"name": "next", "dataType": [shared]})
    client.schema.add_class_tenants(shared, [str(user)])
    client.batch.configure(raise_on_error=True)
    is_milk = {"path": ["title"], "operator": "Equal", "valueText": "milk"}

    first = data.create({"title": "tea"}, shared, tenant=user)
    with client.batch as batch:
        second = batch.add_data_object({"title": "salt"}, shared, tenant=user)
        batch.add_reference(second, shared, "next", first, shared, tenant=user)
    client.batch.import_objects([{"title": "milk"}], shared, tenant=user)
    client.batch.wait_for_vector_indexing([Shard(shared, user)])
    client.batch.update_objects(shared, [{"id": second, "title": "sugar"}], tenant=user)
    data.update({"title": "coffee"}, shared, first, tenant=user)
    data.reference.add(first, "next", second, shared, shared, tenant=user)

    for objects in (
        data.get(class_name=shared, tenant=user)["objects"],
        data.iterate(shared, tenant=user),
        data.export(shared, tenant=user).to_dicts(),
        client.with_options(tenant=user).data_object.iterate(shared),
    ):
        links = {each["properties"]["title"]: len(each["properties"].get("next") or []) for each in objects}
        assert links == {"coffee": 1, "sugar": 1, "milk": 0}
    assert data.get_by_id(first, class_name=shared, tenant=user)["properties"]["title"] == "coffee"

    client.batch.delete_objects(shared, is_milk, tenant=user)
    data.delete(second, shared, tenant=user)
    assert not data.exists(second, shared, tenant=user)
    assert client.query.get(shared, ["title"]).with_tenant(user).do()["data"]["Get"][shared] == [{"title": "coffee"}]


def test_an_enum_of_texts_is_a_list_of_tenants(client, shared):
    client.schema.add_class_tenants(shared, StrEnum("Region", ["EAST", "WEST"]))

    assert statuses(client, shared) == {"east": HOT, "west": HOT}


def test_a_member_of_a_plain_enum_names_the_tenant_of_a_batch(client, shared):
    east = Enum("Region", {"EAST": "east"}).EAST
    client.schema.property.create(shared, {"name": "next", "dataType": [shared]})
    client.schema.add_class_tenants(shared, ["east"])

    with client.batch as batch:
        uuid = batch.add_data_object({"title": "salt"}, shared, tenant=east)
        batch.add_reference(uuid, shared, "next", uuid, shared, tenant=east)

    assert len(client.data_object.get_by_id(uuid, class_name=shared, tenant="east")["properties"]["next"]) == 1


def test_a_text_is_no_list_of_tenants(client, shared):
    with pytest.raises(TypeError, match="tenants must be a list"):
        client.schema.remove_class_tenants(shared, UserString("ada"))


def test_an_import_says_how_to_add_or_activate_its_tenant(client, shared):
    client.schema.add_class_tenants(shared, [Tenant("bob", COLD)])
    client.batch.configure(raise_on_error=False, callback=None)

    for tenant, advice in ("ada", "schema.add_class_tenants"), ("bob", "status to HOT"):
        result = client.batch.import_objects([{"title": "tea"}], shared, tenant=tenant)
        assert advice in result.failed[0].reason

    client.batch.configure(raise_on_error=True, callback=None)
    with pytest.raises(TenantNotFoundError, match="add_class_tenants"):
        client.batch.import_objects([{"title": "tea"}], shared, tenant="ada")
