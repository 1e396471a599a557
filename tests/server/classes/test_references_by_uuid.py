"""A typed cross-reference knows its class, so its source and its target need only their uuids."""

import pytest

from tests.support.definitions import ONE, TWO
from tests.support.tools import generated_module
from weaviate import Tenant
from weaviate.exceptions import WriteRefusedError

pytestmark = pytest.mark.not_for("file", "reopened", "http", reason="the same as other forms")

DISH, COOK = ONE, TWO


@pytest.fixture
def kitchen(client, make_class, tmp_path):
    """Makes a typed class of dishes and one of cooks. Each has one object, whose uuid is the same in every kitchen."""

    def make(tenant=None):
        tenancy = {"enabled": tenant is not None}
        cooks = make_class(multiTenancyConfig=tenancy)
        dishes = make_class({"name": "cook", "dataType": [cooks]}, multiTenancyConfig=tenancy)
        client.schema.property.create(dishes, {"name": "origin", "dataType": [cooks, dishes]})
        for name, uuid in (dishes, DISH), (cooks, COOK):
            if tenant:
                client.schema.add_class_tenants(name, [Tenant(tenant)])
            client.data_object.create({}, name, uuid, tenant=tenant)
        schema = {"classes": [client.schema.get(name) for name in (cooks, dishes)]}
        module = generated_module(tmp_path / f"{dishes.lower()}.py", schema, "--strict")
        return getattr(module, dishes), getattr(module, cooks)

    return make


def beacons(client, dishes, name="cook", tenant=None):
    stored = client.data_object.get_by_id(DISH, class_name=dishes.__collection__, tenant=tenant)
    return [item["beacon"] for item in stored["properties"].get(name) or ()]


def beacon_to(cooks):
    return f"weaviate://localhost/{cooks.__collection__}/{COOK}"


@pytest.mark.same_on_all_versions
def test_each_call_reaches_the_class_of_its_property_although_others_have_the_uuids(client, kitchen):
    kitchens = [(*kitchen(tenant), tenant) for tenant in (None, None, "south")]
    reference = client.data_object.reference

    for dishes, cooks, tenant in kitchens:
        reference.add(DISH, dishes.cook, COOK, tenant=tenant)
        with client.batch as batch:
            batch.add_reference(DISH, dishes, dishes.cook, COOK, tenant=tenant)
        assert beacons(client, dishes, tenant=tenant) == [beacon_to(cooks)] * 2

        reference.update(DISH, dishes.cook, [COOK], tenant=tenant)
        assert beacons(client, dishes, tenant=tenant) == [beacon_to(cooks)]

        reference.delete(DISH, dishes.cook, COOK, tenant=tenant)
        assert beacons(client, dishes, tenant=tenant) == []


@pytest.mark.parametrize("tenant", [None, "south"])
@pytest.mark.same_on_all_versions
def test_the_tenant_of_a_client_is_used_only_if_the_class_has_tenants(client, kitchen, tenant):
    dishes, cooks = kitchen(tenant)

    client.with_options(tenant="south").data_object.reference.add(DISH, dishes.cook, COOK)

    assert beacons(client, dishes, tenant=tenant) == [beacon_to(cooks)]


@pytest.mark.same_on_all_versions
def test_a_copy_that_the_call_names_gets_references_to_its_own_target_class(client, kitchen):
    dishes, _ = kitchen()
    old_dishes, old_cooks = kitchen()

    class Archived(dishes):
        __collection__ = old_dishes.__collection__

    client.data_object.reference.add(DISH, dishes.cook, COOK, old_dishes.__collection__)
    client.data_object.reference.add(old_dishes(uuid=DISH), dishes.cook, COOK)
    client.data_object.reference.add(DISH, Archived.cook, COOK)
    with client.batch as batch:
        batch.add_reference(DISH, old_dishes.__collection__, dishes.cook, COOK)

    assert beacons(client, old_dishes) == [beacon_to(old_cooks)] * 4
    assert beacons(client, dishes) == []


@pytest.mark.since("1.32")
def test_the_class_of_the_property_may_have_become_an_alias(client, kitchen):
    dishes, _ = kitchen()
    new_dishes, new_cooks = kitchen()
    client.schema.delete_class(dishes)
    client.alias.create(dishes.__collection__, new_dishes.__collection__)

    try:
        client.data_object.reference.add(DISH, dishes.cook, COOK)
    finally:
        client.alias.delete(dishes.__collection__)

    assert beacons(client, new_dishes) == [beacon_to(new_cooks)]


@pytest.mark.parametrize("name", ["cook", "origin"])
@pytest.mark.filterwarnings("ignore:.*to_class_name:DeprecationWarning")
def test_a_reference_that_was_added_without_the_class_of_its_target_is_deleted(client, kitchen, name):
    dishes, _ = kitchen()
    with pytest.warns(DeprecationWarning, match="to_object_class_name"), client.batch as batch:
        batch.add_reference(DISH, dishes, name, COOK)
    assert len(beacons(client, dishes, name)) == 1

    client.data_object.reference.delete(DISH, getattr(dishes, name), COOK)

    assert beacons(client, dishes, name) == []


@pytest.mark.parametrize("tenant", [None, "south"])
@pytest.mark.parametrize("is_typed", [True, False])
@pytest.mark.filterwarnings("ignore:.*to_class_name:DeprecationWarning")
@pytest.mark.same_on_all_versions
def test_a_delete_without_the_class_of_its_target_finds_the_stored_reference(client, kitchen, is_typed, tenant):
    dishes, cooks = kitchen(tenant)
    reference = client.data_object.reference
    reference.update(DISH, dishes.origin, [COOK, DISH], to_class_names=[cooks, dishes], tenant=tenant)

    reference.delete(DISH, dishes.origin if is_typed else "origin", COOK, dishes.__collection__, tenant=tenant)

    assert beacons(client, dishes, "origin", tenant) == [f"weaviate://localhost/{dishes.__collection__}/{DISH}"]


@pytest.mark.same_on_all_versions
def test_a_target_that_was_read_with_a_guessed_class_is_deleted(client, kitchen):
    dishes, cooks = kitchen()
    with pytest.warns(DeprecationWarning, match="to_object_class_name"), client.batch as batch:
        batch.add_reference(DISH, dishes, "origin", COOK)
    client.data_object.reference.add(DISH, dishes.origin, COOK, to_class_name=cooks)
    dish = client.data_object.get_by_id(DISH, class_name=dishes)

    client.data_object.reference.delete(dish, dishes.origin, dish.origin[0])

    assert beacons(client, dishes, "origin") == []


@pytest.mark.filterwarnings("ignore:.*to_class_name:DeprecationWarning")
@pytest.mark.same_on_all_versions
def test_a_delete_by_a_uuid_that_the_targets_of_two_classes_have_is_refused(client, kitchen):
    dishes, cooks = kitchen()
    client.data_object.create({}, dishes, COOK)
    reference = client.data_object.reference
    reference.update(DISH, dishes.origin, [COOK, COOK], to_class_names=[cooks, dishes])

    with pytest.raises(WriteRefusedError, match="pass to_class_name"):
        reference.delete(DISH, dishes.origin, COOK)
    reference.delete(DISH, dishes.origin, COOK, to_class_name=dishes)

    assert beacons(client, dishes, "origin") == [beacon_to(cooks)]


@pytest.mark.same_on_all_versions
def test_a_property_with_several_target_classes_asks_for_the_class_of_the_target(client, kitchen):
    dishes, cooks = kitchen()

    with pytest.raises(DeprecationWarning, match="to_class_name"):
        client.data_object.reference.add(DISH, dishes.origin, COOK)
    with pytest.raises(DeprecationWarning, match="to_object_class_name"):
        client.batch.add_reference(DISH, dishes, dishes.origin, COOK)
    client.data_object.reference.add(DISH, dishes.origin, COOK, to_class_name=cooks)

    assert beacons(client, dishes, "origin") == [beacon_to(cooks)]
