"""An import with a tenant creates a missing class with tenants, and leaves the tenants of an existing class alone."""

from uuid import uuid4

import pytest

from weaviate import Tenant

pytestmark = [
    pytest.mark.same_on_all_versions,
    pytest.mark.not_for("file", "reopened", "http", reason="the same as other forms"),
]

# A row of only integers is planned without the definition of its class.
ROWS = [pytest.param({"title": "Tides"}, id="text"), pytest.param({"pages": 12}, id="integer")]


@pytest.fixture
def missing(client):
    """The name of a class that does not exist yet."""
    name = f"Test{uuid4().hex}"
    yield name
    client.schema.delete_class(name)


def stored(client, name, tenant):
    return [item["properties"] for item in client.data_object.iterate(name, tenant=tenant)]


@pytest.mark.parametrize("row", ROWS)
def test_a_missing_class_gets_the_tenant_of_the_call(client, missing, row):
    client.batch.import_objects([row], missing, tenant="ada")

    assert stored(client, missing, "ada") == [row]


def test_a_missing_class_gets_the_tenant_of_the_client(client, missing):
    client.with_options(tenant="ada").batch.import_objects(iter([{"title": "Tides"}]), missing)

    assert stored(client, missing, "ada") == [{"title": "Tides"}]


def test_an_import_without_rows_creates_no_class(client, missing):
    client.batch.import_objects([], missing, tenant="ada")

    assert not client.schema.exists(missing)


@pytest.mark.parametrize("row", ROWS)
def test_an_existing_class_gets_no_misspelled_tenant(client, make_class, row):
    name = make_class(multiTenancyConfig={"enabled": True})
    client.schema.add_class_tenants(name, [Tenant("ada")])

    result = client.batch.import_objects([row], name, tenant="adda", raise_on_error=False)

    assert (result.read, len(result.failed)) == (1, 1)
    assert [tenant.name for tenant in client.schema.get_class_tenants(name)] == ["ada"]
