"""Typed objects in writes to several tenants, with keys, and with the vectors that they were read with."""

import uuid

import pydantic
import pytest

from tests.support.definitions import prop, uid
from tests.support.expiring_classes import typed
from weaviate.exceptions import BatchError

pytestmark = [
    pytest.mark.same_on_all_versions,
    pytest.mark.not_for("file", "reopened", "http", reason="the same as other forms"),
]

TENANTS = ["north", "south", "west"]
LINE = [prop("item", "text"), prop("cents", "int")]


@pytest.fixture
def model(client, make_class):
    properties = prop("code", "text"), prop("price", "int"), prop("lines", "object[]", nestedProperties=LINE)
    name = make_class(*properties, vectorizer="none", multiTenancyConfig={"enabled": True})
    client.schema.add_class_tenants(name, TENANTS)
    return typed(client.schema.get(name))


@pytest.fixture
def plan(client, model):
    """An object that was read from the north, whose uuid does not come from its code."""
    values = {"code": "basic", "price": 1, "lines": [{"item": "rope", "cents": 900}, {"item": "gift"}]}
    key = client.data_object.create(values, model, vector=[1, 2], tenant="north")
    return client.data_object.get_by_id(key, class_name=model, with_vector=True, tenant="north")


def prices(client, model):
    return [[each.price for each in client.data_object.iterate(model, tenant=tenant)] for tenant in TENANTS]


@pytest.mark.parametrize("upsert", [False, True])
def test_each_tenant_s_object_is_found_by_the_uuid_or_by_the_key(client, model, plan, upsert):
    client.batch.import_objects([{"code": "basic", "price": 1}], model, uuid="code", tenant="south")
    client.data_object.create({"code": "basic", "price": 1}, model, plan.uuid, tenant="west")
    plan.price = 2

    for tenant in "south", "west", "north":
        for dry_run in True, False:
            options = {"uuid": model.code, "upsert": upsert, "tenant": tenant, "dry_run": dry_run}
            assert client.batch.update_objects(model, [plan], **options).updated == 1

    assert prices(client, model) == [[2], [2], [2]]


def test_an_upsert_in_another_tenant_creates_the_object_under_its_key(client, model, plan):
    client.batch.update_objects(model, [plan], uuid=model.code, upsert=True, tenant="south")
    client.batch.update_objects(model, [{"code": "basic", "price": 3}], uuid="code", upsert=True, tenant="south")

    assert prices(client, model) == [[1], [3], []]


def test_a_result_without_its_key_is_found_in_another_tenant_by_its_uuid(client, model, plan):
    client.data_object.create({"price": 1}, model, plan.uuid, tenant="south")
    (hit,) = client.query.get(model, [model.price]).with_tenant("north").do()
    hit.price = 2

    client.batch.update_objects(model, [hit], uuid=model.code, tenant="south")

    assert prices(client, model) == [[1], [2], []]


def test_an_upsert_refuses_to_leave_out_values_only_if_its_object_exists(client, model, plan):
    patch = model(uuid=plan.uuid, code="new")
    client.batch.update_objects(model, [patch], upsert=True, tenant="south")
    patch.price = 2

    client.batch.update_objects(model, [patch], upsert=True, tenant="west")
    with pytest.raises(BatchError, match=r"would leave out \w+\.code: .* copy\.copy"):
        client.batch.update_objects(model, [patch], upsert=True, tenant="north")

    assert prices(client, model) == [[1], [None], [2]]


def test_the_same_objects_seed_the_clients_of_several_tenants(client, model):
    for _ in range(2):
        seed = model(code="basic", price=1)
        for tenant in TENANTS:
            bound = client.with_options(tenant=tenant)
            bound.batch.import_objects([seed], model, uuid="content", vector=lambda _: [1, 2], if_exists="skip")
            assert bound.data_object.exists(seed)

    assert prices(client, model) == [[1], [1], [1]]


def test_a_skipped_object_that_was_read_still_stands_for_its_original(client, model, plan):
    client.batch.import_objects([{"code": "basic", "price": 5}], model, uuid="code", tenant="south")
    plan.price = 2

    client.batch.import_objects([plan], model, uuid="code", if_exists="skip", tenant="south")
    client.data_object.update(plan)

    assert prices(client, model) == [[2], [5], []]


def test_a_call_that_would_miss_the_original_of_a_copy_is_refused(client, model, plan):
    client.data_object.create(plan, tenant="south")
    plan.price = 2
    refusal = "came from the tenant 'north', but it was written to 'south'"

    with pytest.raises(BatchError, match=refusal):
        client.batch.update_objects(model, [plan])
    with pytest.raises(ValueError, match=refusal):
        client.data_object.delete(plan)
    with pytest.raises(ValueError, match=refusal):
        client.data_object.exists(plan, tenant="north")
    client.data_object.update(plan, tenant="south")

    assert client.data_object.exists(plan, tenant="south")
    assert prices(client, model) == [[1], [2], []]


@pytest.mark.since("1.30")  # 1.24 rejects the null of a nested field
def test_only_the_update_of_a_partly_selected_list_is_refused(client, model, plan):
    (whole,) = client.query.get(model, [model.lines]).with_tenant("north").do()
    (part,) = client.query.get(model, [model.lines.item]).with_tenant("north").do()
    for each in whole, part:
        each.lines.reverse()

    client.data_object.update(whole)
    assert part.to_dict()["lines"] == [{"item": "gift"}, {"item": "rope"}]
    with pytest.raises(BatchError, match="lines has only what a query selected"):
        client.batch.update_objects(model, [part])


def test_the_vector_of_an_imported_object_does_not_change_its_content_uuid(client, model, plan):
    (without_vector,) = client.data_object.iterate(model, tenant="north")

    for each in without_vector, plan:
        client.batch.import_objects([each], model, uuid="content", tenant="south")

    (stored,) = client.data_object.iterate(model, include=["vector"], tenant="south")
    assert stored.additional.vector == [1, 2]


def test_a_value_that_is_assigned_during_an_import_is_sent_by_the_next_update(client, model):
    def embed(item):
        item.price = 2
        return [1, 2]

    plan = model(uuid=uuid.uuid4(), price=1)
    client.batch.import_objects([plan], model, vector=embed, tenant="north")
    client.data_object.update(plan)

    assert prices(client, model) == [[2], [], []]


def test_the_options_of_an_update_by_a_filter_see_values_that_were_only_read(client, model, plan):
    client.data_object.create({"code": "other", "price": 9}, model, vector=[9, 9], tenant="south")
    plan.code = "edited"

    options = {"columns": ["price"], "vector": lambda row: [len(row["lines"]), 1]}
    client.batch.update_objects(model, plan, all_objects=True, tenant="south", **options)

    (stored,) = client.data_object.iterate(model, include=["vector"], tenant="south")
    assert (stored.code, stored.price, stored.additional.vector) == ("other", 1, [2, 1])


@pytest.mark.parametrize("in_place", [True, False])
def test_a_list_with_read_items_is_not_repeated(client, model, plan, in_place):
    client.data_object.create({"code": "basic"}, model, plan.uuid, tenant="south")
    if in_place:
        plan.lines[0].cents = 5
    else:
        plan.lines = plan.lines[:1]
    client.data_object.update(plan)

    with pytest.raises(ValueError, match=r"leave out \w+\.lines"):
        client.data_object.update(plan, tenant="south")
    assert client.data_object.get_by_id(plan.uuid, class_name=model, tenant="south").lines is None


def test_a_skipped_object_with_a_new_key_does_not_overwrite_the_existing_one(client, model):
    client.batch.import_objects([{"code": "basic", "price": 1}], model, uuid="code", tenant="north")
    plan = model(code="basic", price=2)
    client.batch.import_objects([plan], model, uuid="code", if_exists="skip", tenant="north")
    plan.code = "basic-2"

    assert client.batch.update_objects(model, [plan], uuid="code", upsert=True, tenant="north").created == 1


def test_copies_get_the_vector_that_an_object_was_last_written_with(client, model, plan):
    client.batch.update_objects(model, [plan], vector=lambda _: [9, 9])

    client.batch.import_objects([plan], model, tenant="south")
    client.batch.update_objects(model, [plan], upsert=True, tenant="west")

    for tenant in TENANTS:
        (stored,) = client.data_object.iterate(model, include=["vector"], tenant=tenant)
        assert stored.additional.vector == [9, 9]


def test_a_model_s_uuid_is_no_key_if_the_server_has_such_a_property(client, model):
    class Link(pydantic.BaseModel):
        uuid: str
        price: int

    client.schema.property.create(model.__collection__, prop("uuid", "text"))
    shared = str(uuid.uuid4())

    client.batch.import_objects([Link(uuid=shared, price=1)] * 2, model, tenant="north")

    assert prices(client, model) == [[1, 1], [], []]


class Hit(pydantic.BaseModel):
    uuid: uuid.UUID
    price: int


def test_a_model_s_uuid_that_columns_leaves_out_replaces_its_source_only_if_asked(client, model, plan):
    def import_price(price, **options):
        hit = Hit(uuid=plan.uuid, price=price)
        client.batch.import_objects([hit], model, columns=["price"], tenant="north", **options)
        return sorted(prices(client, model)[0])

    with pytest.raises(ValueError, match=r"""add all rows again.* uuid="uuid".* rename=\{'uuid': None\}"""):
        import_price(2)
    assert import_price(3, rename={"uuid": None}) == [1, 3]
    assert import_price(4, if_exists="skip") == [1, 3]
    assert import_price(5, uuid="uuid", if_exists="replace") == [3, 5]


@pytest.fixture
def linked(client, model):
    """The class with the reference `base` to itself."""
    name = model.__collection__
    client.schema.property.create(name, prop("base", name))
    return typed(client.schema.get(name))


def test_the_copy_of_a_result_refers_to_the_copy_of_its_target(client, linked, plan):
    client.data_object.create(linked(code="plus", base=[plan.uuid]), tenant="north")
    query = client.query.get(linked, [linked.code, linked.base.on(linked).code]).with_where(linked.code == "plus")
    (plus,) = query.with_tenant("north").do()

    client.batch.import_objects([*plus.base, plus], linked, tenant="south")

    (copy,) = query.copy().with_tenant("south").do()
    assert [each.code for each in copy.base] == ["basic"]


def test_a_generator_and_an_upsert_store_a_chain_whose_parents_come_first(client, linked):
    chain = [linked(uuid=uid(0), price=0)]
    chain += [linked(uuid=uid(number), price=number, base=[uid(number - 1)]) for number in range(1, 12)]
    client.data_object.create({"price": 0}, linked, uid(11), tenant="west")

    client.batch.import_objects(iter(chain), linked, tenant="north")
    read = list(client.data_object.iterate(linked, tenant="north"))
    client.batch.update_objects(linked, read, upsert=True, tenant="south")
    client.batch.update_objects(linked, chain, upsert=True, tenant="west")

    for tenant in TENANTS:
        _root, *children = client.data_object.iterate(linked, tenant=tenant)
        assert [str(each.base[0].uuid) for each in children] == [uid(number) for number in range(11)]


@pytest.mark.since("1.37")
def test_an_update_keeps_the_hash_of_a_blob_and_a_replacement_is_refused(client, make_class):
    model = typed(client.schema.get(make_class(prop("title", "text"), prop("image", "blobHash"))))
    key = client.data_object.create(model(image="cGljdHVyZQ=="))
    photo = client.data_object.get_by_id(key, class_name=model)

    client.batch.update_objects(model, [{"id": key, "title": "new", "image": photo.image}])
    with pytest.raises(ValueError, match="image has a hash in place of its blob"):
        client.data_object.replace(photo)

    found = client.data_object.get_by_id(key, class_name=model)
    assert (found.title, found.image) == ("new", photo.image)
