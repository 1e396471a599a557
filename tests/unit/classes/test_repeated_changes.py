"""What an update of a typed object sends to a second tenant or uuid, and which stored object it reaches."""

import copy

import pytest

import weaviate
from tests.support.definitions import ONE, TWO, prop, stored
from tests.support.expiring_classes import typed
from tests.support.stand_ins import URL, ScriptedLocalMode, answer
from weaviate.exceptions import BatchError

DEFINITION = {
    "class": "Folder",
    "vectorizer": "none",
    "multiTenancyConfig": {"enabled": True},
    "properties": [
        prop("name", "text"),
        prop("readers", "text[]"),
        prop("quota", "object", nestedProperties=[prop("payer", "text"), prop("size", "int")]),
    ],
}
Folder = typed(DEFINITION)
PLACES = [("north", ONE), ("north", TWO), ("south", ONE)]


@pytest.fixture
def server():
    return ScriptedLocalMode()


@pytest.fixture
def client(server):
    with weaviate.Client(URL, transport=server, additional_config=weaviate.Config(retry=None)) as client:
        client.schema.create_class(DEFINITION)
        client.schema.add_class_tenants(Folder, ["north", "south"])
        for number, (tenant, uuid) in enumerate(PLACES):
            values = {"name": "plans", "readers": [f"user {number}"], "quota": {"payer": f"user {number}"}}
            client.data_object.create(values, Folder, uuid, tenant=tenant)
        yield client


@pytest.fixture
def folder(client):
    return client.data_object.get_by_id(ONE, class_name=Folder, tenant="north")


def values_at(client, tenant, uuid=ONE):
    return stored(client, "Folder", tenant=tenant)[uuid]


def append_reader(folder):
    folder.readers.append("support")


def add_readers(folder):
    folder.readers += ["support"]


def rebuild_readers(folder):
    folder.readers = [*folder.readers, "support"]


def change_quota(folder):
    folder.quota.size = 5


def rebuild_quota(folder):
    folder.quota = type(folder.quota)(payer=folder.quota.payer, size=5)


@pytest.mark.parametrize("edit", [append_reader, add_readers, rebuild_readers, change_quota, rebuild_quota])
@pytest.mark.parametrize(("tenant", "uuid"), PLACES[1:], ids=["another uuid", "another tenant"])
def test_a_value_that_was_built_from_a_read_one_is_not_repeated(client, folder, edit, tenant, uuid):
    before = values_at(client, tenant, uuid)
    edit(folder)
    folder.name = "shared"
    client.data_object.update(folder)

    with pytest.raises(ValueError, match=r"this Folder .* leave out Folder\.(readers|quota): "):
        client.data_object.update(folder, uuid=uuid, tenant=tenant)

    assert values_at(client, tenant, uuid) == before


@pytest.mark.parametrize("upsert", [False, True])
def test_an_update_of_rows_does_not_repeat_it_either(client, folder, upsert):
    rebuild_readers(folder)
    change_quota(folder)
    client.batch.update_objects(Folder, [folder])

    with pytest.raises(BatchError, match=r"leave out Folder\.quota, Folder\.readers"):
        client.batch.update_objects(Folder, [folder], upsert=upsert, tenant="south")

    assert values_at(client, "north")["readers"] == ["user 0", "support"]
    assert values_at(client, "south")["readers"] == ["user 2"]


def test_a_list_that_has_only_the_program_s_items_is_repeated(client, folder):
    folder.readers = ["sales"]
    folder.readers.append("support")

    for tenant in "north", "south":
        client.data_object.update(folder, tenant=tenant)

    assert values_at(client, "south")["readers"] == ["sales", "support"]


@pytest.mark.parametrize("show", [repr, lambda folder: folder._repr_html_()], ids=["as text", "in a notebook"])
def test_showing_an_object_does_not_change_what_is_repeated(client, folder, show):
    assert "user 0" in show(folder)
    folder.readers = ["sales"]
    folder.quota = None

    for tenant in "north", "south":
        client.data_object.update(folder, tenant=tenant)

    assert values_at(client, "south") == {"name": "plans", "readers": ["sales"]}


def test_a_list_that_was_taken_before_printing_is_still_not_repeated(client, folder):
    readers = folder.readers
    readers.append("support")
    assert "readers=['user 0', 'support']" in repr(folder)
    readers.append("sales")
    client.data_object.update(folder)

    with pytest.raises(ValueError, match=r"leave out Folder\.readers"):
        client.data_object.update(folder, tenant="south")

    assert values_at(client, "north")["readers"] == ["user 0", "support", "sales"]
    assert values_at(client, "south")["readers"] == ["user 2"]


def test_the_write_of_a_copy_does_not_count_for_its_original(client, folder):
    folder.name = "shared"
    twin = copy.copy(folder)
    twin.name = "private"
    client.data_object.update(twin, tenant="south")

    for tenant in "north", "south":
        client.data_object.update(folder, tenant=tenant)

    assert values_at(client, "south")["name"] == "shared"


def test_a_failed_lookup_of_its_uuid_does_not_create_an_object_under_its_key(client, server, folder):
    server.answers[f"{ONE}?tenant=south"] = answer(500)

    with pytest.raises(BatchError) as raised:
        client.batch.update_objects(Folder, [folder], uuid=Folder.name, upsert=True, tenant="south")

    result = raised.value.result
    assert [item.status for item in result.failed] == [500]
    assert list(stored(client, "Folder", tenant="south")) == [ONE]


def test_a_change_is_not_repeated_for_a_target_that_has_got_it(client, folder):
    folder.name = "shared"
    client.data_object.update(folder)
    client.data_object.update({"name": "final"}, Folder, ONE, tenant="north")

    client.data_object.update(folder)

    assert values_at(client, "north")["name"] == "final"


def test_an_update_with_a_vector_repeats_nothing(client, folder):
    folder.name = "shared"
    client.data_object.update(folder)

    with pytest.raises(ValueError, match=r"leave out Folder\.name"):
        client.data_object.update(folder, vector=[1, 2], tenant="south")

    assert values_at(client, "south")["name"] == "plans"


def test_an_update_by_a_filter_sends_the_edits_or_else_all_values(client, folder):
    before = values_at(client, "south")
    edited = copy.copy(folder)
    edited.readers.append("support")

    client.batch.update_objects(Folder, edited, all_objects=True, tenant="south")
    assert values_at(client, "south") == before | {"readers": ["user 0", "support"]}

    client.batch.update_objects(Folder, folder, all_objects=True, tenant="south")
    assert values_at(client, "south") == values_at(client, "north")


def test_a_late_response_to_an_older_update_does_not_make_a_saved_change_go_out_again(client, server, folder):
    def save_a_newer_change_meanwhile(request, send):
        response = send(request)
        if b"draft" in (request.content or b""):
            folder.name = "final"
            client.data_object.update(folder)
        return response

    server.script = save_a_newer_change_meanwhile
    folder.name = "draft"
    client.data_object.update(folder)
    client.data_object.update({"name": "by another program"}, Folder, ONE, tenant="north")

    client.data_object.update(folder)

    assert values_at(client, "north")["name"] == "by another program"
