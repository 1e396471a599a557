"""A default export has the vectors that no vectorizer can compute again, and an update takes only those it names."""

import json

import pytest

import weaviate
from tests.support.definitions import ONE, prop, stored
from weaviate.cli.command_line import main
from weaviate.local import HashingVectorizer

OLD, NEW = [1, 0], [0, 1]
OWN = {"vectorizer": {"none": {}}, "vectorIndexType": "flat"}
COMPUTED = {"vectorizer": {"text2vec-openai": {}}, "vectorIndexType": "flat"}
PROPERTIES = [prop("name", "text"), prop("price", "int")]


@pytest.fixture
def database(tmp_path):
    return tmp_path / "shop.db"


@pytest.fixture
def client(database):
    with weaviate.Client(path=database, vectorizer=HashingVectorizer()) as client:
        yield client


def create_photo(client, vector=OLD, **settings):
    client.schema.create_class({"class": "Photo", "properties": PROPERTIES, **(settings or {"vectorizer": "none"})})
    client.data_object.create({"name": "Reef", "price": 1}, "Photo", ONE, vector)


def vector_columns(client, **options):
    return [name for name in client.data_object.export("Photo", **options).to_arrow().column_names if "vector" in name]


@pytest.mark.parametrize("form", ["to_dicts", "to_pandas", "to_arrow"])
def test_an_import_of_a_default_export_has_the_own_vectors(client, form):
    create_photo(client)

    client.batch.import_objects(getattr(client.data_object.export("Photo"), form)(), "Copy")

    assert stored(client, "Copy", "vector") == {ONE: OLD}


def test_a_default_export_leaves_computed_vectors_out(client):
    create_photo(client, {"image": OLD}, vectorConfig={"image": OWN, "words": COMPUTED})

    assert vector_columns(client) == ["vectors.image"]
    assert vector_columns(client, vectors=True) == ["vectors.image", "vectors.words"]


@pytest.mark.parametrize("options", [{"vectors": False}, {"properties": ["name"]}])
def test_options_leave_own_vectors_out(client, options):
    create_photo(client)

    assert vector_columns(client, **options) == []


def test_a_property_called_vector_keeps_its_column(client):
    client.schema.create_class({"class": "Photo", "vectorizer": "none", "properties": [prop("vector", "text")]})
    client.data_object.create({"vector": "svg"}, "Photo")

    assert client.data_object.export("Photo").to_arrow()["vector"].to_pylist() == ["svg"]

    client.data_object.create({"vector": "eps"}, "Photo", vector=OLD)
    with pytest.raises(ValueError, match="pass vectors=False"):
        client.data_object.export("Photo").to_arrow()


@pytest.mark.parametrize(("flags", "expected"), [([], OLD), (["--vectors"], OLD), (["--no-vectors"], None)])
def test_the_command_exports_own_vectors(client, database, tmp_path, flags, expected):
    create_photo(client)
    client.close()
    path = tmp_path / "photos.jsonl"

    assert main(["export", "--class=Photo", f"--out={path}", f"--url={database}", *flags]) == 0

    assert json.loads(path.read_text()).get("vector") == expected


@pytest.mark.parametrize("flags", [[], ["--vectors"], ["--schema"]])
def test_a_spreadsheet_has_vectors_only_on_request_or_as_a_backup(client, database, tmp_path, flags):
    create_photo(client)
    client.close()
    path = tmp_path / "photos.csv"

    assert main(["export", "--class=Photo", f"--out={path}", f"--url={database}", "--spreadsheet", *flags]) == 0

    assert ("vector" in path.read_text("utf-8-sig").splitlines()[0]) is bool(flags)


# Updates from an export


@pytest.mark.parametrize("form", ["to_dicts", "to_pandas", "to_arrow"])
@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ({"columns": ["price"]}, NEW),
        ({"columns": ["price"], "upsert": True}, NEW),
        ({"columns": ["price", "vector"]}, OLD),
        ({}, OLD),
    ],
)
def test_an_update_of_some_columns_keeps_a_newer_vector(client, form, options, expected):
    create_photo(client)
    rows = getattr(client.data_object.export("Photo"), form)()
    client.data_object.update({"name": "Kelp", "price": 2}, "Photo", ONE, NEW)

    client.batch.update_objects("Photo", rows, **options)

    assert stored(client, "Photo")[ONE]["price"] == 1
    assert stored(client, "Photo", "vector") == {ONE: expected}


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ({"columns": ["price"]}, {"front": NEW, "back": NEW}),
        ({"columns": ["price", "vectors.back"]}, {"front": NEW, "back": OLD}),
        ({"columns": ["price"], "vector": {"back": "vectors.back"}}, {"front": NEW, "back": OLD}),
    ],
)
def test_it_writes_the_named_vectors_that_the_call_names(client, options, expected):
    create_photo(client, {"front": OLD, "back": OLD}, vectorConfig={"front": OWN, "back": OWN})
    rows = client.data_object.export("Photo").to_pandas()
    client.data_object.update({}, "Photo", ONE, {"front": NEW, "back": NEW})

    client.batch.update_objects("Photo", rows, **options)

    assert stored(client, "Photo", "vectors") == {ONE: expected}
