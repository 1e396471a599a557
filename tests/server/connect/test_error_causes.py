"""A missing tenant, an inactive tenant, a missing class and a read-only shard each have their own exception."""

import pytest

import weaviate
from weaviate import Tenant, TenantActivityStatus
from weaviate.exceptions import (
    BatchError,
    ClassNotFoundError,
    ObjectNotFoundError,
    QueryValueError,
    ReadOnlyShardError,
    TenantNotActiveError,
    TenantNotFoundError,
    UnexpectedStatusCodeException,
    WeaviateBaseError,
    WeaviateGraphQLError,
    WriteRefusedError,
)
from weaviate.util import generate_local_beacon

CAUSES = (ObjectNotFoundError, TenantNotFoundError, TenantNotActiveError, ClassNotFoundError, ReadOnlyShardError)
ID = "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"
PROPERTIES = ({"name": "title", "dataType": ["text"]}, {"name": "day", "dataType": ["date"]})
SEA = {"path": ["title"], "operator": "Equal", "valueText": "sea"}


def add_in_a_block(client, name):
    with client.batch as batch:
        batch.add_data_object({"title": "sea"}, name)


CALLS = {
    "create": lambda client, name: client.data_object.create({"title": "sea"}, name),
    "update": lambda client, name: client.data_object.update({"title": "bay"}, name, ID),
    "replace": lambda client, name: client.data_object.replace({"title": "bay"}, name, ID),
    "delete": lambda client, name: client.data_object.delete(ID, name),
    "get_by_id": lambda client, name: client.data_object.get_by_id(ID, class_name=name),
    "exists": lambda client, name: client.data_object.exists(ID, name),
    "iterate": lambda client, name: list(client.data_object.iterate(name)),
    "export": lambda client, name: list(client.data_object.export(name)),
    "get": lambda client, name: client.query.get(name, ["title"]).with_where(SEA).do(),
    "aggregate": lambda client, name: client.query.aggregate(name).with_meta_count().do(),
    "aggregate_bm25": lambda client, name: client.query.aggregate(name).with_bm25("sea").with_meta_count().do(),
    "delete_objects": lambda client, name: client.batch.delete_objects(name, SEA),
    "update_objects": lambda client, name: client.batch.update_objects(name, [{"id": ID, "title": "bay"}], uuid="id"),
    "import_objects": lambda client, name: client.batch.import_objects([{"title": "sea"}], name, progress=False),
    "block": add_in_a_block,
    "schema.get": lambda client, name: client.schema.get(name),
    "add_class_tenants": lambda client, name: client.schema.add_class_tenants(name, ["anna"]),
}
WRITES = ("create", "update", "replace", "delete", "update_objects", "import_objects", "block")
READS = ("iterate", "export", "get", "aggregate", "aggregate_bm25")


@pytest.fixture
def client(connect):
    """A client whose queries and batches raise their errors."""
    client = connect(additional_config=weaviate.Config(raise_graphql_errors=True))
    client.batch.configure(raise_on_error=True, callback=None)
    return client


def errors_of(client, name, calls):
    errors = {}
    for call in calls:
        with pytest.raises(WeaviateBaseError) as raised:
            CALLS[call](client, name)
        errors[call] = raised.value
    return errors


def causes_of(errors):
    return {call: [cause for cause in CAUSES if isinstance(error, cause)] for call, error in errors.items()}


def test_every_call_names_a_missing_or_inactive_tenant(client, make_class):
    name = make_class(*PROPERTIES, multiTenancyConfig={"enabled": True})
    client.schema.add_class_tenants(name, [Tenant("ben", TenantActivityStatus.COLD)])
    calls = (*WRITES, *READS, "get_by_id", "exists", "delete_objects")

    for tenant, cause in {"nobody": TenantNotFoundError, "ben": TenantNotActiveError}.items():
        scoped = client.with_options(tenant=tenant)
        scoped.batch.configure(raise_on_error=True, callback=None)
        errors = errors_of(scoped, name, calls)

        assert causes_of(errors) == {call: [cause] for call in calls}
        assert isinstance(errors["get"], WeaviateGraphQLError)
        assert isinstance(errors["block"], BatchError)
        assert isinstance(errors["exists"], UnexpectedStatusCodeException)
        assert errors["exists"].status_code == 422

    with pytest.raises(TenantNotFoundError):
        client.schema.update_class_tenants(name, [Tenant("nobody")])


def test_calls_name_a_missing_object(client, make_class):
    name = make_class(*PROPERTIES)
    client.schema.property.create(name, {"name": "cites", "dataType": [name]})
    stored = client.data_object.create({"title": "sea"}, name, vector=[1.0, 0.0])
    references = client.data_object.reference

    errors = errors_of(client, name, ("update", "replace", "update_objects"))

    assert causes_of(errors) == {call: [ObjectNotFoundError] for call in errors}
    assert errors["update"].status_code == 404
    assert isinstance(errors["update_objects"], BatchError)
    for change in (references.add, references.update, references.delete):
        with pytest.raises(ObjectNotFoundError):
            change(ID, "cites", stored, name, name)
    with pytest.raises(ObjectNotFoundError), client.batch as batch:
        batch.add_reference(ID, name, "cites", stored, name)
    if client.get_meta()["version"] >= "1.41":  # older servers only say that a vector is missing
        with pytest.raises(ObjectNotFoundError):
            client.query.get(name, ["title"]).with_near_object({"id": ID}).do()


def test_a_missing_target_of_a_reference_is_a_missing_object(client, make_class):
    name = make_class(*PROPERTIES)
    client.schema.property.create(name, {"name": "cites", "dataType": [name]})
    stored = client.data_object.create({"title": "sea"}, name)
    objects, cites = client.data_object, {"cites": [generate_local_beacon(ID, name)]}
    writes = (
        lambda: objects.create(cites, name),
        lambda: objects.update(cites, name, stored),
        lambda: objects.replace(cites, name, stored),
        lambda: objects.reference.add(stored, "cites", ID, name, name),
        lambda: objects.reference.update(stored, "cites", ID, name, name),
    )

    for write in writes:
        with pytest.raises(ObjectNotFoundError, match=ID) as raised:
            write()
        assert isinstance(raised.value, UnexpectedStatusCodeException)
    assert "cites" not in objects.get_by_id(stored, class_name=name)["properties"]


def test_refused_writes_have_one_class(client, make_class):
    name = make_class(*PROPERTIES)
    client.batch.import_objects([{"title": "deep sea", "day": "2020-01-01T00:00:00Z"}], name, uuid="title")
    refused = (
        lambda: client.batch.import_objects([{"title": "deep sea"}], name, uuid="title"),
        lambda: client.batch.delete_objects(name, SEA),
        lambda: client.data_object.create({"day": "9999-01-01T00:00:00Z"}, name),
    )

    for write in refused:
        with pytest.raises(WriteRefusedError) as raised:
            write()
        assert isinstance(raised.value, ValueError)
        assert isinstance(raised.value, WeaviateBaseError)


def test_calls_name_a_missing_class(client, make_class):
    make_class(*PROPERTIES)
    calls = (*READS, "delete", "delete_objects", "update_objects", "schema.get", "add_class_tenants")

    errors = errors_of(client, "NeverCreated", calls)

    assert causes_of(errors) == {call: [ClassNotFoundError] for call in calls}
    assert isinstance(errors["aggregate_bm25"], QueryValueError)


def test_a_query_that_is_checked_against_the_schema_names_a_missing_class(connect):
    client = connect(additional_config=weaviate.Config(validation="schema", raise_graphql_errors=True))

    with pytest.raises(ClassNotFoundError):
        client.query.get("NeverCreated", ["title"]).do()


@pytest.mark.not_for("reopened", reason="shards become writable when they are loaded")
def test_every_write_names_a_read_only_shard(client, make_class):
    name = make_class(*PROPERTIES)
    client.data_object.create({"title": "sea"}, name, ID)
    client.schema.update_class_shard(name, "READONLY")

    errors = errors_of(client, name, WRITES)

    assert causes_of(errors) == {call: [ReadOnlyShardError] for call in WRITES}


def test_a_value_that_an_error_quotes_selects_no_cause(client, make_class):
    name = make_class(*PROPERTIES)

    for value in ('x: tenant not found: "anna"', "store is read-only"):
        with pytest.raises(UnexpectedStatusCodeException) as single:
            client.data_object.create({"day": value}, name)
        with pytest.raises(BatchError) as batch:
            client.batch.import_objects([{"day": value}], name, progress=False)

        assert type(single.value).__bases__ == (WriteRefusedError, UnexpectedStatusCodeException)
        assert type(batch.value) is BatchError
