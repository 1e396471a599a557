"""A JSON file of whole objects, as the server returns them, is imported as the same rows in a list are."""

import json

import pytest

import weaviate
from tests.support.definitions import stored, typed, uid
from weaviate.cli.command_line import main

TIDES = {"class": "Book", "id": uid(1), "properties": {"title": "Tides"}, "vector": [0.5, 0.25]}
FORMS = {
    "list.json": (json.dumps, {}),
    "lines.jsonl": (lambda objects: "\n".join(map(json.dumps, objects)), {}),
    "response.json": (lambda objects: json.dumps({"objects": objects, "totalResults": 2}), {"rows_key": "objects"}),
}


@pytest.mark.parametrize("form", FORMS)
@pytest.mark.parametrize("call", ["import", "update"])
def test_saved_objects_come_back_with_their_vectors_and_references(either_client, tmp_path, form, call):
    client = either_client
    client.schema.create_class({"class": "Book", "properties": typed(title="text", pages="int", sequel="Book")})
    rows = [TIDES, {"id": uid(2), "title": "Waves", "pages": 7, "sequel": [uid(1)], "vector": [1, 2]}]
    client.batch.import_objects(rows[:1], "Book")
    client.batch.import_objects(rows[1:], "Book")
    before = stored(client, "Book"), stored(client, "Book", "vector"), client.schema.get("Book")
    dump, options = FORMS[form]
    (tmp_path / form).write_text(dump(client.data_object.get(class_name="Book", with_vector=True)["objects"]))
    client.data_object.replace({"title": "Lost"}, "Book", uid(2), vector=[9, 9])

    if call == "import":
        client.batch.import_objects(tmp_path / form, "Book", **options)
    else:
        client.batch.update_objects("Book", tmp_path / form, **options)

    assert (stored(client, "Book"), stored(client, "Book", "vector"), client.schema.get("Book")) == before


def test_named_vectors_come_back(books):
    vectors = {"cover": [1, 2], "plot": [3, 4]}
    saved = {"class": "Book", "id": uid(1), "properties": {"title": "Tides"}, "vectors": vectors}

    books.load(books.file("book.json", json.dumps([saved])))

    assert stored(books.client, "Book", "vectors") == {uid(1): vectors}


@pytest.mark.parametrize("is_file", [True, False], ids=["file", "list"])
@pytest.mark.parametrize(
    ("option", "vector"), [("vector", [0.5, 0.25]), ("_additional.vector", [0.5, 0.25]), ("vectors.plot", [3, 4])]
)
def test_the_option_vector_names_a_vector_of_the_object(books, is_file, option, vector):
    saved = [TIDES | {"vectors": {"plot": [3, 4]}}]
    source = books.file("books.json", json.dumps(saved)) if is_file else saved

    books.client.batch.import_objects(source, "Book", vector=option)

    assert books.contents() == {uid(1): ({"title": "Tides"}, vector)}


def test_the_option_vector_keeps_the_vectors_of_whole_objects_beside_flat_rows(books):
    rows = [TIDES, {"id": uid(2), "title": "Waves", "vector": [1, 2]}]

    books.client.batch.import_objects(books.file("books.json", json.dumps(rows)), "Book", vector="vector")

    assert stored(books.client, "Book", "vector") == {uid(1): [0.5, 0.25], uid(2): [1, 2]}


def test_a_single_object_is_no_wrapper_around_its_lists(books, caplog):
    properties = {"chapters": [{"title": "Ebb"}, {"title": "Flood"}]}

    books.load(books.file("book.json", json.dumps(TIDES | {"properties": properties})))

    assert stored(books.client, "Book") == {uid(1): properties}
    assert "rows_key" not in caplog.text


def test_functions_get_the_whole_object(books):
    path = books.file("books.json", json.dumps([TIDES]))

    books.load(path, uuid=lambda item: item["id"], vector=lambda item: [1, len(item["properties"]["title"])])

    assert books.contents() == {uid(1): ({"title": "Tides"}, [1, 5])}


def test_flat_rows_and_broken_lines_may_stand_between_objects(books):
    lines = [json.dumps(TIDES), '{"title": "Waves"}', "{oops}", json.dumps(TIDES | {"id": uid(2)})]

    result = books.load(books.file("books.jsonl", "\n".join(lines)))

    assert books.column("title") == ["Tides", "Tides", "Waves"]
    assert [item.line for item in result.failed] == [3]


def test_an_object_of_another_tenant_than_the_clients_fails(books):
    path = books.file("books.json", json.dumps([TIDES | {"tenant": tenant} for tenant in ("north", "south")]))

    result = books.client.with_options(tenant="north").batch.import_objects(path, "Book")

    assert "belongs to the tenant 'south'" in result.failed[0].reason
    assert (result.stored, len(result.failed)) == (1, 1)


def test_the_command_imports_a_failed_object_after_its_correction(books, tmp_path):
    database, failed = tmp_path / "books.db", tmp_path / "failed.jsonl"
    with weaviate.Client(path=database) as client:
        client.schema.create_class({"class": "Book", "properties": typed(pages="int")})
    path = books.file("books.json", json.dumps([TIDES | {"properties": {"pages": "many"}}]))

    assert main(["import", str(path), "--class=Book", f"--url={database}", f"--failed={failed}"]) != 0
    failed.write_text(failed.read_text().replace("many", "7"))
    assert main(["import", str(failed), "--class=Book", f"--url={database}"]) == 0

    with weaviate.Client(path=database) as client:
        assert stored(client, "Book") == {uid(1): {"pages": 7}}


@pytest.mark.parametrize(
    ("more", "options"),
    [
        ({"type": "Feature"}, {}),
        ({}, {"columns": ["properties"]}),
        ({}, {"rename": {"class": None}}),
        ({"properties": {"title": "Tides", "key": 7}}, {"uuid": "properties.key"}),
    ],
)
def test_geojson_and_chosen_columns_keep_their_nested_properties(books, more, options):
    books.load(books.file("books.json", json.dumps([TIDES | more])), **options)

    assert books.column("properties") == [{"title": "Tides"}]


def test_a_class_with_a_property_named_properties_keeps_it(books):
    books.client.data_object.create({"properties": {"title": "Old"}}, "Book", uid(1))

    books.load(books.file("books.json", json.dumps([TIDES])))

    assert books.column("properties") == [{"title": "Tides"}]
