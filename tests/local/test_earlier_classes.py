"""Classes that local mode would no longer create, or would create otherwise, stay as they are, and keep working.

Version 0.24.0 wrote the file and the backup. Each class has one object, with the title "Tides" and the vector [1, 0].
"""

import json
import tarfile
from pathlib import Path

import pytest

import weaviate

ARCHIVE = Path(__file__).parents[1] / "data" / "local-0.24.0.tar.xz"
OLD, NEW = (f"00000000-0000-0000-0000-00000000000{number}" for number in (1, 2))

CLASSES = {
    "Automatic": "from auto-schema, with an unnamed vector",
    "Bare": "with an empty vectorConfig, and yet an unnamed vector",
    "Dropped": "with the index type none",
    "Folder": "with the property geo__map",
    "Manhattan": "with RQ and the distance manhattan",
    "Words": "with multi-vectors in an hfresh index without MUVERA",
}
NAMED = {"Dropped", "Words"}

each_class = pytest.mark.parametrize("name", CLASSES, ids=CLASSES.values())


@pytest.fixture(params=["file", "backup"])
def client(request, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setenv("BACKUP_FILESYSTEM_PATH", "backups")
    with tarfile.open(ARCHIVE) as packed:
        packed.extractall(filter="data")
    with weaviate.Client(path="library.db" if request.param == "file" else "restored.db") as client:
        if request.param == "backup":
            client.backup.restore("everything", "filesystem", wait_for_completion=True)
        yield client


def by_name(schema):
    return {each["class"]: each for each in schema["classes"]}


def titles_near(client, name, vector):
    query = client.query.get(name, ["title"]).with_near_vector(vector, target="default" if name in NAMED else None)
    return [each["title"] for each in query.do()["data"]["Get"][name]]


def test_the_definitions_are_as_they_were_stored(client):
    assert by_name(client.schema.get()) == by_name(json.loads(Path("schema.json").read_text()))


@each_class
def test_a_class_is_written_searched_and_exported(client, name):
    client.data_object.create({"title": "Waves"}, name, NEW, vector={"default": [0, 1]} if name in NAMED else [0, 1])
    client.data_object.update({"title": "Ebb"}, name, OLD)

    rows = client.data_object.export(name, vectors=True).to_dicts()

    assert [row["properties"]["title"] for row in rows] == ["Ebb", "Waves"]
    assert [row["vectors"]["default"] if name in NAMED else row["vector"] for row in rows] == [[1, 0], [0, 1]]
    assert titles_near(client, name, [0.1, 1]) == ["Waves", "Ebb"]


@each_class
def test_a_class_gets_another_setting_and_a_property(client, name):
    client.schema.update_config(name, {"description": "Changed"})
    client.schema.property.create(name, {"name": "pages", "dataType": ["int"]})

    changed = client.schema.get(name)
    assert (changed["description"], changed["properties"][-1]["name"]) == ("Changed", "pages")
    assert titles_near(client, name, [1, 0]) == ["Tides"]


def test_an_index_with_rq_and_another_distance_can_be_tuned(client):
    client.schema.update_config("Manhattan", {"vectorIndexConfig": {"ef": 64}})

    index = client.schema.get("Manhattan")["vectorIndexConfig"]
    assert (index["ef"], index["distance"], index["rq"]["rescoreLimit"]) == (64, "manhattan", 20)


def test_a_property_with_a_refused_name_is_written_and_filtered(client):
    client.data_object.create({"title": "Waves", "geo__map": "south"}, "Folder", NEW)

    where = {"path": ["geo__map"], "operator": "Equal", "valueText": "south"}
    assert client.query.get("Folder", ["title"]).with_where(where).do()["data"]["Get"]["Folder"] == [{"title": "Waves"}]


def test_multi_vectors_without_muvera_are_searched(client):
    query = client.query.get("Words", ["title"]).with_near_vector([[1, 0]], target="words")

    assert query.do()["data"]["Get"]["Words"] == [{"title": "Tides"}]


def test_a_schema_that_was_read_from_the_classes_needs_no_change(client):
    assert not client.schema.diff(json.loads(Path("schema.json").read_text()))
