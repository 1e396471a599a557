"""A backup that a program has loaded warns before it gives one tenant the objects of another."""

import pytest

from tests.support.definitions import stored, typed, uid
from tests.unit.files.inputs import written
from weaviate.warnings import WeaviateWarning

DEFINITION = {"class": "Note", "multiTenancyConfig": {"enabled": True}, "properties": typed(text="text")}
MERGE = "rows of other classes or tenants, which all go to the tenant north of Note"
REPEATABLE = ["dicts", "pandas", "polars", "arrow"]
STREAMS = ["generator", "arrow reader"]


@pytest.fixture
def client(either_client):
    either_client.schema.create_class(DEFINITION)
    either_client.schema.add_class_tenants("Note", ["north"])
    return either_client


@pytest.fixture(params=["import", "update"])
def write_to_north(request, client, tmp_path):
    def write(rows, form):
        source = written(rows, form, tmp_path)
        if request.param == "import":
            return client.batch.import_objects(source, "Note", tenant="north")
        return client.batch.update_objects("Note", source, tenant="north", upsert=True)

    return write


def backup_of(tenant, count=4):
    origin = {"class": "Note", "tenant": tenant}
    return [{"id": uid(number), "text": tenant, "_additional": origin} for number in range(count)]


def texts_of_north(client):
    return [values["text"] for values in stored(client, "Note", tenant="north").values()]


@pytest.mark.parametrize("form", REPEATABLE)
def test_a_list_or_table_warns_before_its_first_row_is_written(client, write_to_north, form):
    with pytest.raises(WeaviateWarning, match=MERGE):
        write_to_north(backup_of("south", 60) + backup_of("north"), form)

    assert texts_of_north(client) == []


@pytest.mark.parametrize("form", STREAMS)
def test_a_stream_warns_before_the_second_tenant_and_reports_the_rows_that_it_took(client, write_to_north, form):
    with pytest.raises(WeaviateWarning, match=MERGE) as raised:
        write_to_north(backup_of("north") + backup_of("south", 1), form)

    assert texts_of_north(client) == ["north"] * 4
    assert [item.index for item in raised.value.result.failed] == [4]


def test_a_list_warns_even_if_its_first_row_names_no_tenant(client, write_to_north):
    with pytest.raises(WeaviateWarning, match=MERGE):
        write_to_north([{"id": uid(9), "text": "new"}, *backup_of("north"), *backup_of("south")], "dicts")

    assert "south" not in texts_of_north(client)


@pytest.mark.parametrize("form", REPEATABLE + STREAMS)
def test_tenants_are_merged_after_one_warning(client, write_to_north, form):
    with pytest.warns(WeaviateWarning, match=MERGE) as warned:
        write_to_north(backup_of("north", 3) + backup_of("south", 2) + backup_of("west", 1), form)

    assert len(warned) == 1
    assert texts_of_north(client) == ["west", "south", "north"]


@pytest.mark.parametrize("form", ["dicts", "generator"])
def test_the_rows_of_one_tenant_go_to_another_without_a_warning(client, write_to_north, form):
    write_to_north(backup_of("south"), form)

    assert texts_of_north(client) == ["south"] * 4
