"""A backup that a program has loaded is refused before it gives one tenant the objects of another."""

import pandas as pd
import pytest

from tests.support.definitions import stored, typed, uid
from tests.unit.files.inputs import written
from weaviate.cli.command_line import main

DEFINITION = {"class": "Note", "multiTenancyConfig": {"enabled": True}, "properties": typed(text="text")}
MERGE = "rows of several tenants, such as north and south, which would all go to the tenant north of Note"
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
def test_a_list_or_table_is_refused_before_its_first_row_is_written(client, write_to_north, form):
    with pytest.raises(ValueError, match=MERGE):
        write_to_north(backup_of("south", 60) + backup_of("north"), form)

    assert texts_of_north(client) == []


@pytest.mark.parametrize("form", STREAMS)
def test_a_stream_is_refused_before_the_second_tenant(client, write_to_north, form):
    with pytest.raises(ValueError, match=MERGE):
        write_to_north(backup_of("north") + backup_of("south", 1), form)

    assert "south" not in texts_of_north(client)


@pytest.mark.parametrize("form", STREAMS)
def test_a_stream_is_refused_at_its_first_row_of_another_tenant(client, write_to_north, form):
    with pytest.raises(ValueError, match=r"a row of the tenant south, which would go to north.* pass them as a list"):
        write_to_north(backup_of("south", 120), form)
    assert texts_of_north(client) == []

    write_to_north(backup_of("south"), "dicts")

    assert texts_of_north(client) == ["south"] * 4


def test_a_list_is_refused_even_if_its_first_row_names_no_tenant(client, write_to_north):
    with pytest.raises(ValueError, match=MERGE):
        write_to_north([{"id": uid(9), "text": "new"}, *backup_of("north"), *backup_of("south")], "dicts")

    assert "south" not in texts_of_north(client)


@pytest.mark.parametrize("form", REPEATABLE + STREAMS)
def test_rows_without_their_origin_are_merged_as_the_refusal_says(client, write_to_north, form):
    rows = backup_of("north", 3) + backup_of("south", 2)
    with pytest.raises(ValueError, match="To merge them, remove _additional from the rows"):
        write_to_north(rows, form)

    write_to_north([{"id": row["id"], "text": row["text"]} for row in rows], form)

    assert texts_of_north(client) == ["south", "south", "north"]


def test_the_tenant_of_a_client_takes_the_rows_of_another_only_if_the_call_names_it(client):
    batch = client.with_options(tenant="north").batch
    with pytest.raises(ValueError, match=r"but the client is for north\. To move them: tenant='north'"):
        batch.import_objects(backup_of("south"), "Note")
    assert texts_of_north(client) == []

    batch.import_objects(backup_of("south"), "Note", tenant="north")

    assert texts_of_north(client) == ["south"] * 4


@pytest.mark.parametrize(
    ("origin", "kind"), [({"class": "Note", "tenant": "south"}, "tenants"), ({"class": "Draft"}, "classes")]
)
def test_a_class_without_tenants_takes_no_mixed_backup(either_client, origin, kind):
    rows = [*backup_of("north"), {"id": uid(9), "text": "other", "_additional": origin}]

    with pytest.raises(ValueError, match=f"rows of several {kind}, .* which would all go to Archive"):
        either_client.batch.import_objects(rows, "Archive")

    assert not either_client.schema.exists("Archive")


def test_a_stream_without_a_tenant_is_refused_at_its_second_class(either_client):
    origins = [{"class": "Note", "tenant": "north"}, {"distance": 1}, {"class": "Draft", "tenant": "north"}]
    rows = [{"id": uid(number), "text": "note", "_additional": origin} for number, origin in enumerate(origins)]

    with pytest.raises(ValueError, match="rows of several classes, such as Draft and Note"):
        either_client.batch.import_objects(iter(rows), "Archive")

    assert not either_client.data_object.exists(uid(2), "Archive")


def test_a_stream_remembers_a_tenant_across_other_rows(either_client):
    shared = {"id": uid(8), "text": "shared", "_additional": {"class": "Note"}}
    rows = [*backup_of("north", 1), shared, *backup_of("south", 1)]
    either_client.schema.create_class({"class": "Archive"})

    with pytest.raises(ValueError, match="rows of several tenants, such as north and south"):
        either_client.batch.import_objects(iter(rows), "Archive")

    assert {"text": "south"} not in stored(either_client, "Archive").values()


def test_an_invalid_row_of_a_backup_fails_alone(client):
    result = client.batch.import_objects([*backup_of("north", 1), 7], "Note", tenant="north", raise_on_error=False)

    assert (result.read, len(result.failed)) == (2, 1)
    assert texts_of_north(client) == ["north"]


def as_whole_objects(rows):
    return [{"id": row["id"], "properties": {"text": row["text"]}, **row["_additional"]} for row in rows]


@pytest.mark.parametrize("form", [*REPEATABLE, "csv", "parquet", "jsonl"])
@pytest.mark.parametrize("shape", [list, as_whole_objects])
def test_flattened_rows_are_refused_before_any_write(client, write_to_north, form, shape):
    frame = pd.json_normalize(shape(backup_of("south", 60) + backup_of("north")))

    with pytest.raises(ValueError, match=MERGE):
        write_to_north(frame.to_dict("records"), form)

    assert texts_of_north(client) == []


def test_a_stream_of_flattened_rows_is_refused_before_the_second_tenant(client, write_to_north):
    frame = pd.json_normalize(backup_of("north") + backup_of("south", 1))

    with pytest.raises(ValueError, match=MERGE):
        write_to_north(frame.to_dict("records"), "generator")

    assert "south" not in texts_of_north(client)


def test_flattened_rows_of_one_tenant_are_stored_beside_rows_without_an_origin(client, write_to_north):
    frame = pd.json_normalize([{"id": uid(9), "text": "new"}, *backup_of("south", 1)])

    write_to_north(frame.to_dict("records"), "dicts")

    assert sorted(texts_of_north(client)) == ["new", "south"]


def test_the_command_does_not_merge_a_flattened_file(tmp_path, capsys):
    path = tmp_path / "notes.csv"
    pd.json_normalize(backup_of("south") + backup_of("north")).to_csv(path, index=False)

    assert main(["import", str(path), "--class=Note", "--tenant=north", f"--url={tmp_path / 'notes.db'}"]) == 1
    assert MERGE in capsys.readouterr().err
