"""Which stored object a typed object stands for after writes to several tenants, and after imports that skip."""

import pytest

from tests.support.definitions import ONE, TWO, prop, stored
from tests.support.expiring_classes import typed
from tests.support.tools import generated_module
from weaviate.exceptions import BatchError

PROPERTIES = [prop("code", "text"), prop("price", "int")]
PLAN = {"class": "Plan", "multiTenancyConfig": {"enabled": True}, "properties": [*PROPERTIES, prop("base", "Plan")]}
OFFER = {"class": "Offer", "properties": PROPERTIES}
Plan = typed(PLAN)
Offer = typed(OFFER)


@pytest.fixture
def client(client):
    client.schema.create({"classes": [PLAN, OFFER]})
    client.schema.add_class_tenants(Plan, ["north", "south", "west"])
    return client


@pytest.fixture
def plan(client):
    client.data_object.create({"code": "basic"}, Plan, ONE, tenant="north")
    return client.data_object.get_by_id(ONE, class_name=Plan, tenant="north")


def seed(client, item, tenant=None, uuid="code"):
    return client.batch.import_objects([item], type(item), uuid=uuid, if_exists="skip", tenant=tenant)


def test_an_object_remembers_its_first_tenant_until_it_returns_there(client, plan):
    for tenant in "south", "west":
        client.data_object.create(plan, uuid=ONE, tenant=tenant)

    with pytest.raises(ValueError, match="this Plan came from the tenant 'north', but it was written to 'west'"):
        client.data_object.exists(plan)
    client.data_object.replace(plan, tenant="north")

    assert client.data_object.exists(plan)


@pytest.mark.parametrize("write", ["update", "replace"])
def test_a_uuid_that_the_program_sets_leads_back_to_the_first_tenant(client, plan, write):
    plan.uuid = TWO
    client.data_object.create(plan, tenant="south")
    plan.uuid = ONE
    plan.price = 2

    getattr(client.data_object, write)(plan, tenant="north")

    assert stored(client, "Plan", tenant="north") == {ONE: {"code": "basic", "price": 2}}


def test_an_object_whose_uuid_was_removed_has_no_original(client, plan):
    plan.uuid = None

    client.data_object.create(plan, tenant="south")

    assert client.data_object.exists(plan)


def test_a_target_without_tenants_has_no_original_in_the_tenant_of_its_source(client, tmp_path):
    client.schema.property.create(Plan, prop("offer", "Offer"))
    classes = generated_module(tmp_path / "plans_and_offers.py", client.schema.get())
    plans, offers = classes.Plan, classes.Offer
    basic = offers(code="basic")
    client.data_object.create(basic, uuid=ONE)
    client.data_object.create(plans(offer=[basic]), uuid=ONE, tenant="north")
    (offer,) = client.data_object.get_by_id(ONE, class_name=plans, tenant="north").offer
    offer.code = "basic"
    client.data_object.update(offer)
    client.data_object.create(offer, uuid=TWO)
    offer.price = 2

    client.batch.update_objects(offers, [offer], uuid="code")

    assert stored(client, "Offer") == {ONE: {"code": "basic"}, TWO: {"code": "basic", "price": 2}}


def test_an_update_by_key_returns_to_the_copy_that_it_has_written(client, plan):
    client.batch.update_objects(Plan, [plan], uuid="code", upsert=True, tenant="south")
    key = str(plan.uuid)
    client.data_object.create({"code": "other"}, Plan, ONE, tenant="south")
    client.data_object.update(plan, uuid=ONE, tenant="north")
    plan.price = 2

    client.batch.update_objects(Plan, [plan], uuid="code", tenant="south")

    assert stored(client, "Plan", tenant="south") == {ONE: {"code": "other"}, key: {"code": "basic", "price": 2}}


def test_an_update_by_key_does_not_move_on_from_a_deleted_copy(client, plan):
    client.batch.import_objects([plan], Plan, uuid="code", tenant="south")
    for tenant in "south", "west":
        client.data_object.create(plan, uuid=ONE, tenant=tenant)
    client.data_object.delete(ONE, Plan, tenant="south")
    plan.price = 2

    with pytest.raises(BatchError):
        client.batch.update_objects(Plan, [plan], uuid="code", tenant="south")

    assert list(stored(client, "Plan", tenant="south").values()) == [{"code": "basic"}]


def test_an_object_that_was_read_does_not_become_free_for_other_tenants(client, plan):
    assert seed(client, plan, "south").stored == 1

    with pytest.raises(ValueError, match="belongs to the tenant 'south'"):
        client.with_options(tenant="west").data_object.exists(plan)


def test_a_seed_belongs_to_its_tenant_after_another_write(client):
    plan = Plan(code="basic")
    seed(client, plan, "north")

    client.data_object.update(plan)

    with pytest.raises(ValueError, match="belongs to the tenant 'north'"):
        client.with_options(tenant="west").data_object.exists(plan)


def test_a_seed_that_was_stored_is_found_by_its_uuid_after_its_key_has_changed(client):
    offer = Offer(code="basic")
    seed(client, offer)
    offer.code = "plus"

    client.batch.update_objects(Offer, [offer], uuid="code", upsert=True)

    assert list(stored(client, "Offer").values()) == [{"code": "plus"}]


def test_a_seed_that_was_skipped_is_found_by_its_key(client):
    seed(client, Offer(code="basic"))
    offer = Offer(code="basic")
    seed(client, offer)
    offer.code = "plus"

    client.batch.update_objects(Offer, [offer], uuid="code", upsert=True)

    assert sorted(item["code"] for item in stored(client, "Offer").values()) == ["basic", "plus"]


def test_only_a_new_object_takes_the_uuid_of_the_object_for_which_it_is_skipped(client):
    client.data_object.create({}, Offer, TWO)
    new = Offer()
    written = Offer()
    client.data_object.create(written, uuid=ONE)
    read = client.data_object.get_by_id(ONE, class_name=Offer)

    for offer in new, written, read:
        seed(client, offer, uuid=lambda _: TWO)

    assert [str(offer.uuid) for offer in (new, written, read)] == [TWO, ONE, ONE]


def test_a_skipped_target_of_a_written_object_stays_in_its_tenant(client, plan):
    client.data_object.create({}, Plan, TWO, tenant="south")
    plus = Plan(base=[plan])
    client.data_object.create(plus, tenant="north")
    (target,) = plus.base

    seed(client, target, "south", uuid=lambda _: TWO)

    assert (target.additional.tenant, str(target.uuid)) == ("north", ONE)
