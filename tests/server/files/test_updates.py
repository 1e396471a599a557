"""`batch.update_objects`."""

import pytest

import weaviate
from tests.support import local_mode
from weaviate.util import generate_uuid5

STATUS = {"name": "status", "dataType": ["text"], "tokenization": "field"}
NUMBER = {"name": "number", "dataType": ["int"]}
LIVE = {"path": ["status"], "operator": "Equal", "valueText": "live"}
A, B, C = map(generate_uuid5, "abc")

pytestmark = pytest.mark.not_for("reopened", reason="it closes the file while other requests run")


def stored(client, name, **options):
    return {each["id"]: each["properties"] for each in client.data_object.export(name, **options).to_dicts()}


def targets(client, name, uuid):
    properties = client.data_object.get_by_id(uuid, class_name=name)["properties"]
    return [each["beacon"][-36:] for each in properties.get("parent") or ()]


@pytest.fixture
def name(client, make_class):
    """A class in which A is live and refers to B, which is a draft."""
    name = make_class(STATUS, NUMBER)
    client.schema.property.create(name, {"name": "parent", "dataType": [name]})
    client.data_object.create({"status": "draft", "number": 2}, name, B, vector=[0, 1])
    parent = [{"beacon": f"weaviate://localhost/{name}/{B}"}]
    client.data_object.create({"status": "live", "number": 1, "parent": parent}, name, A, vector=[1, 0])
    return name


def test_other_properties_references_vectors_and_objects_stay(client, name):
    before = stored(client, name)

    result = client.batch.update_objects(name, {"status": "archived"}, where=LIVE)

    assert (result.matches, result.updated, result.failed) == (1, 1, [])
    assert stored(client, name) == {A: {**before[A], "status": "archived"}, B: before[B]}
    assert client.data_object.get_by_id(A, class_name=name, with_vector=True)["vector"] == [1, 0]


def test_named_vectors_stay_unless_a_row_has_them(client, make_class):
    config = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
    name = make_class(STATUS, vectorConfig={"title": config, "body": config})
    client.data_object.create({"status": "live"}, name, A, vector={"title": [1, 0], "body": [0, 1]})

    client.batch.update_objects(name, {"status": "archived"}, all_objects=True)
    client.batch.update_objects(name, [{"id": A, "vectors.title": [1, 1]}])

    found = client.data_object.get_by_id(A, class_name=name, with_vector=True)
    assert (found["properties"], found["vectors"]) == ({"status": "archived"}, {"title": [1, 1], "body": [0, 1]})


@pytest.mark.not_for(*local_mode.IN_PROCESS, reason="it needs a setting of the server")
@pytest.mark.parametrize("changes", [{"status": "archived"}, {"number": -1}], ids=["leaving", "staying"])
def test_each_match_is_updated_once_beyond_the_maximum_of_results(url_with, changes):
    rows = {generate_uuid5(n): {"status": "live" if n % 4 else "draft", "number": n} for n in range(160)}
    with weaviate.Client(url_with({"QUERY_MAXIMUM_RESULTS": "50"})) as client:
        client.schema.delete_class("Updated")
        client.schema.create_class({"class": "Updated", "properties": [STATUS, NUMBER]})
        client.batch.import_objects([{"id": uuid, **row} for uuid, row in rows.items()], "Updated")

        result = client.batch.update_objects("Updated", changes, where=LIVE)

        assert (result.matches, result.updated) == (120, 120)
        assert stored(client, "Updated") == {
            key: row | changes if row["number"] % 4 else row for key, row in rows.items()
        }


@pytest.mark.not_for(*local_mode.IN_PROCESS, reason="it needs a setting of the server")
def test_objects_that_match_through_a_changed_object_are_all_updated(url_with):
    uuids = sorted(map(generate_uuid5, range(80)))
    row = {"status": "live", "parent": [{"beacon": f"weaviate://localhost/Chained/{uuids[0]}"}]}
    with weaviate.Client(url_with({"QUERY_MAXIMUM_RESULTS": "50"})) as client:
        client.schema.delete_class("Chained")
        client.schema.create_class({"class": "Chained", "properties": [STATUS]})
        client.schema.property.create("Chained", {"name": "parent", "dataType": ["Chained"]})
        client.batch.import_objects([{"id": uuid, **row} for uuid in uuids], "Chained")
        where = LIVE | {"path": ["parent", "Chained", "status"]}

        assert client.batch.update_objects("Chained", {"status": "archived"}, where=where).updated == 80


@pytest.mark.not_for(*local_mode.IN_PROCESS, reason="it needs a setting of the server")
def test_rows_that_exist_are_skipped_beyond_the_maximum_of_results(url_with):
    rows = [{"number": number} for number in range(130)]
    with weaviate.Client(url_with({"QUERY_MAXIMUM_RESULTS": "50"})) as client:
        client.schema.delete_class("Skipped")
        client.batch.import_objects(rows[:120], "Skipped", uuid="number")

        result = client.batch.import_objects(rows, "Skipped", uuid="number", if_exists="skip")

        assert (result.skipped, result.stored) == (120, 10)


@pytest.mark.since("1.30")
def test_an_upsert_and_an_import_that_skips_create_their_tenants(client, make_class):
    name = make_class(NUMBER, multiTenancyConfig={"enabled": True, "autoTenantCreation": True})
    rows = [{"number": number} for number in range(5)]

    planned = client.batch.update_objects(name, rows, uuid="number", tenant="anna", upsert=True, dry_run=True)
    done = client.batch.update_objects(name, rows, uuid="number", tenant="anna", upsert=True)
    imported = client.batch.import_objects(rows, name, uuid="number", tenant="ben", if_exists="skip")

    assert (planned.created, done.created, imported.stored) == (5, 5, 5)


def test_each_row_that_fails_is_named(client, name):
    rows = [{"id": A, "number": "many"}, {"id": B, "number": None}, {"id": C, "number": 3}, {"number": 4}]

    result = client.batch.update_objects(name, rows, raise_on_error=False)

    assert result.matches == 4
    assert [(each.index, each.uuid, each.stored) for each in result.failed] == [
        (0, A, False),
        (2, C, False),
        (3, "", False),
    ]
    assert "number" in result.failed[0].reason
    assert result.failed[1].status == 404
    assert stored(client, name, properties=["number"]) == {A: {"number": 1}, B: {}}


@pytest.mark.same_on_all_versions
def test_a_dry_run_counts_what_an_upsert_then_does(client, name):
    rows, before = [{"id": B, "number": 20}, {"id": C, "number": 30, "status": None}], stored(client, name)

    assert client.batch.update_objects(name, {"number": 0}, where=LIVE, dry_run=True).updated == 1
    planned = client.batch.update_objects(name, rows, upsert=True, dry_run=True)
    assert stored(client, name) == before
    done = client.batch.update_objects(name, rows, upsert=True)

    assert (planned.updated, planned.created) == (done.updated, done.created) == (1, 1)
    assert stored(client, name) == {A: before[A], B: {"status": "draft", "number": 20}, C: {"number": 30}}


def test_references_are_replaced_so_that_exported_objects_can_be_written_back(client, name):
    client.batch.update_objects(name, client.data_object.export(name).to_dicts())
    assert targets(client, name, A) == [B]

    rows = [{"id": A, "parent": []}, {"id": C, "parent": [f"weaviate://localhost/{name}/{A}"]}]
    client.batch.update_objects(name, rows, upsert=True)

    assert (targets(client, name, A), targets(client, name, C)) == ([], [A])


def test_other_tenants_stay(client, make_class):
    name = make_class(STATUS, multiTenancyConfig={"enabled": True})
    client.schema.add_class_tenants(name, [weaviate.Tenant("anna"), weaviate.Tenant("ben")])
    for tenant in "anna", "ben":
        client.batch.update_objects(name, [{"id": A, "status": "live"}], tenant=tenant, upsert=True)

    client.with_options(tenant="anna").batch.update_objects(name, {"status": "archived"}, where=LIVE)

    assert [stored(client, name, tenant=tenant)[A]["status"] for tenant in ("anna", "ben")] == ["archived", "live"]


@pytest.mark.same_on_all_versions
def test_a_dataframe_of_an_export_finds_its_objects_and_keeps_nested_ints(client, make_class):
    nested = [{"name": "page", "dataType": ["int"]}, {"name": "source", "dataType": ["text"]}]
    name = make_class({"name": "meta", "dataType": ["object"], "nestedProperties": nested})
    rows = [{"sku": sku, "meta": {"page": sku} if sku else {"source": "web"}} for sku in range(5)]
    client.batch.import_objects(rows, name, uuid="sku")
    before, frame = stored(client, name), client.data_object.export(name).to_pandas().drop(columns="id")
    client.batch.update_objects(name, {"meta": {"source": "lost"}}, all_objects=True)

    result = client.batch.update_objects(name, frame, uuid="sku", upsert=True)

    assert (result.updated, stored(client, name)) == (5, before)


@pytest.mark.since("1.30")
def test_keys_of_a_new_tenant_and_named_vectors_of_a_row(client, make_class):
    vectors = {"title": {"vectorizer": {"none": {}}, "vectorIndexType": "flat"}}
    name = make_class(NUMBER, vectorConfig=vectors, multiTenancyConfig={"enabled": True, "autoTenantCreation": True})

    client.batch.import_objects([{"number": 1, "vectors": {"title": [1, 0]}}], name, uuid="number", tenant="new")
    client.batch.update_objects(name, [{"number": 1.0, "vectors": {"title": [0, 1]}}], uuid="number", tenant="new")

    (found,) = client.data_object.iterate(name, include=["vector"], tenant="new")
    assert (found["properties"], found["vectors"]) == ({"number": 1}, {"title": [0, 1]})
