"""An object of one tenant reaches another only by `tenant=`."""

import pytest

from tests.support.stand_ins import UUID
from tests.typing.typed_library import Journal
from weaviate.exceptions import BatchError

REFUSAL = "belongs to the tenant 'anna', the call is for 'ben'"
READS = {
    "get_by_id": lambda data: data.get_by_id(UUID, class_name="Journal"),
    "get": lambda data: data.get(class_name="Journal")["objects"][0],
    "iterate": lambda data: next(data.iterate("Journal")),
    "export": lambda data: data.export("Journal").to_dicts()[0],
    "typed": lambda data: data.get_by_id(UUID, class_name=Journal),
}


@pytest.fixture
def client(client):
    client.schema.create_class({"class": "Journal", "multiTenancyConfig": {"enabled": True}})
    client.schema.add_class_tenants(Journal, ["anna", "ben"])
    for name in "anna", "ben":
        client.data_object.create(Journal(title=name), uuid=UUID, tenant=name)
    return client


@pytest.fixture
def ben(client):
    return client.with_options(tenant="ben")


@pytest.fixture(params=READS)
def of_anna(request, client):
    item = READS[request.param](client.with_options(tenant="anna").data_object)
    if isinstance(item, dict):
        item["properties"]["title"] = "changed"
    else:
        item.title = "changed"
    return item


def titles(client, tenant):
    return sorted(item.title for item in client.data_object.iterate(Journal, tenant=tenant))


def test_the_client_of_another_tenant_neither_updates_nor_imports(ben, of_anna):
    with pytest.raises(BatchError, match=REFUSAL):
        ben.batch.update_objects("Journal", [of_anna], upsert=True)
    for rows in [of_anna], iter([of_anna]):
        with pytest.raises(BatchError, match=REFUSAL):
            ben.batch.import_objects(rows, "Journal")

    assert (titles(ben, "anna"), titles(ben, "ben")) == (["anna"], ["ben"])


def test_an_update_goes_to_the_tenant_of_its_object(client, of_anna):
    client.batch.update_objects("Journal", [of_anna])

    assert (titles(client, "anna"), titles(client, "ben")) == (["changed"], ["ben"])


def test_the_tenant_of_an_update_wins(ben, of_anna):
    ben.batch.update_objects("Journal", [of_anna], tenant="ben")

    assert (titles(ben, "anna"), titles(ben, "ben")) == (["anna"], ["changed"])


def test_an_import_with_a_tenant_copies(client, ben):
    for each in client, ben:
        each.batch.import_objects(client.data_object.iterate(Journal, tenant="anna"), Journal, tenant="ben")

    assert titles(client, "ben") == ["anna", "anna", "ben"]


def test_a_property_named_tenant_is_a_property(ben):
    assert ben.batch.update_objects("Journal", [{"id": UUID, "tenant": "anna"}]).updated == 1


@pytest.mark.parametrize(
    "write",
    [
        lambda ben, item: ben.data_object.create(item),
        lambda ben, item: ben.data_object.replace(item),
        lambda ben, item: ben.batch.add_data_object(item),
        lambda ben, item: ben.batch.update_objects(Journal, item, all_objects=True),
        lambda ben, item: ben.batch.add_reference(UUID, Journal, "cites", item),
        lambda ben, item: ben.data_object.reference.add(UUID, "cites", item, Journal),
        lambda ben, item: ben.data_object.reference.delete(UUID, "cites", item, Journal),
        lambda ben, item: ben.data_object.reference.update(UUID, "cites", [item], Journal),
    ],
)
def test_other_writes_raise(ben, write):
    with pytest.raises(ValueError, match=REFUSAL):
        write(ben, ben.data_object.get_by_id(UUID, class_name=Journal, tenant="anna"))


def test_none_removes_the_tenant_of_a_client(ben):
    assert "ben" not in ben.with_options(tenant=None).query.get("Journal", "title").build()
    assert "ben" in ben.with_options(timeout=5).query.get("Journal", "title").build()
