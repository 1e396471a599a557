"""`replace(..., upsert=True)` creates or replaces one object."""

from concurrent.futures import ThreadPoolExecutor
from threading import Barrier
from uuid import uuid4

import pytest

from tests.support.definitions import prop
from tests.support.expiring_classes import typed
from tests.support.indexes import assert_searchable, drawn_vector
from tests.support.stand_ins import UUID
from weaviate.exceptions import TenantNotFoundError, UnexpectedStatusCodeException

PROPERTIES = prop("name", "text"), prop("size", "int")


@pytest.fixture
def product(client, make_class):
    return typed(client.schema.get(make_class(*PROPERTIES, vectorizer="none")))


def read(client, name, uuid=UUID, **options):
    return client.data_object.get_by_id(uuid, class_name=name, with_vector=True, **options)


def test_a_missing_object_is_created_and_a_stored_one_is_replaced(client, make_class):
    name = make_class(*PROPERTIES, vectorizer="none")

    client.data_object.replace({"name": "hammer", "size": 3}, name, UUID, [1, 0], upsert=True)
    created = read(client, name)
    client.data_object.replace({"name": "saw"}, name, UUID, [0, 1], upsert=True)
    replaced = read(client, name)

    assert (created["properties"], created["vector"]) == ({"name": "hammer", "size": 3}, [1, 0])
    assert (replaced["properties"], replaced["vector"]) == ({"name": "saw"}, [0, 1])
    assert replaced["creationTimeUnix"] == created["creationTimeUnix"]


def test_an_object_that_was_read_keeps_its_vector_and_comes_back_after_a_delete(client, product):
    client.data_object.replace(product(uuid=UUID, name="hammer"), vector=[1, 0], upsert=True)
    stored = read(client, product)
    stored.name = "saw"

    client.data_object.replace(stored, upsert=True)
    replaced = read(client, product)
    client.data_object.delete(stored)
    client.data_object.replace(stored, upsert=True)

    assert (replaced.name, replaced.additional.vector) == ("saw", [1, 0])
    assert read(client, product).name == "saw"


@pytest.mark.same_on_all_versions
def test_an_object_needs_a_uuid_because_each_call_would_add_another_copy(client, product):
    with pytest.raises(ValueError, match=r"is not known: .* create it with uuid="):
        client.data_object.replace(product(name="hammer"), upsert=True)


@pytest.mark.parametrize("is_stored", [False, True])
def test_a_rejected_object_raises(client, make_class, is_stored):
    name = make_class(*PROPERTIES, vectorizer="none")
    if is_stored:
        client.data_object.create({"size": 3}, name, UUID)

    with pytest.raises(UnexpectedStatusCodeException, match="size") as raised:
        client.data_object.replace({"size": "large"}, name, UUID, upsert=True)

    assert raised.value.status_code == 422
    assert client.data_object.exists(UUID, name) == is_stored


def test_auto_schema_creates_the_class(client, name):
    client.data_object.replace({"name": "hammer"}, name, UUID, upsert=True)

    assert read(client, name)["properties"] == {"name": "hammer"}


def test_only_a_tenant_that_exists_takes_the_object(client, make_class):
    name = make_class(*PROPERTIES, vectorizer="none", multiTenancyConfig={"enabled": True})
    client.schema.add_class_tenants(name, ["anna"])

    client.with_options(tenant="anna").data_object.replace({"size": 1}, name, UUID, upsert=True)
    with pytest.raises(TenantNotFoundError):
        client.data_object.replace({"size": 2}, name, UUID, tenant="ben", upsert=True)

    assert read(client, name, tenant="anna")["properties"] == {"size": 1}


@pytest.mark.since("1.30")
def test_a_class_that_creates_its_tenants_does_so_for_a_new_object_and_for_one_that_was_read(client, make_class):
    tenancy = {"enabled": True, "autoTenantCreation": True}
    product = typed(client.schema.get(make_class(*PROPERTIES, vectorizer="none", multiTenancyConfig=tenancy)))

    client.data_object.replace(product(uuid=UUID, size=1), tenant="anna", upsert=True)
    client.data_object.replace(read(client, product, tenant="anna"), tenant="ben", upsert=True)

    assert read(client, product, tenant="ben").size == 1


def test_callers_that_save_the_same_new_uuid_at_once_all_succeed(connect, product):
    clients = [connect() for _ in range(4)]
    uuids = [uuid4() for _ in range(10)]
    start = Barrier(len(clients), timeout=120)

    def save(size):
        for uuid in uuids:
            start.wait()
            clients[size].data_object.replace(product(uuid=uuid, size=size), vector=drawn_vector(uuid), upsert=True)

    with ThreadPoolExecutor(len(clients)) as threads:
        list(threads.map(save, range(len(clients))))

    assert sorted(each.uuid for each in clients[0].data_object.iterate(product)) == sorted(uuids)
    assert_searchable(clients[0], product.__name__)
