"""Programs that follow the manual's advice on uuids and copies get the right result, and others get what it warns of."""

import copy
import importlib
import re

import pytest

import weaviate
from tests.support.pages import LIBRARY_SCHEMA, blocks, provide_library, serve_with_stand_ins
from tests.support.paths import ROOT
from weaviate.classes import with_class_name
from weaviate.util import generate_uuid5


@pytest.fixture
def library(tmp_path, monkeypatch):
    provide_library(tmp_path, monkeypatch)
    return importlib.import_module("library")


@pytest.fixture
def url():
    with serve_with_stand_ins() as server:
        yield server.url


@pytest.fixture
def client(url):
    with weaviate.Client(url) as client:
        client.schema.create(str(LIBRARY_SCHEMA))
        yield client


def example(page, words):
    """Return the code of the one example of a page that has these words."""
    [code] = [text for _, lines in blocks(ROOT / "docs" / page) if words in (text := "\n".join(lines))]
    return code


def titles(client):
    return sorted(item["properties"]["title"] for item in client.data_object.iterate("Article"))


def vectors(client, tenant):
    return [item.get("vector") for item in client.data_object.iterate("Note", tenant=tenant, include=["vector"])]


def test_the_advised_copy_for_another_tenant_has_the_vector(client, library):
    client.schema.add_class_tenants("Note", ["anna", "ben"])
    client.data_object.create(library.Note(text="Buy bread"), vector=[0.5, 1.5], tenant="anna")
    [note] = client.data_object.iterate(library.Note, tenant="anna", include=["vector"])

    client.batch.import_objects([copy.copy(note)], library.Note, tenant="ben")

    assert vectors(client, "anna") == vectors(client, "ben") == [[0.5, 1.5]]
    client.data_object.delete(note)
    assert (vectors(client, "anna"), vectors(client, "ben")) == ([], [[0.5, 1.5]])


def test_a_copy_by_create_has_the_vector_that_was_read(client, library):
    client.schema.add_class_tenants("Note", ["anna", "ben"])
    client.data_object.create(library.Note(text="Buy bread"), vector=[0.5, 1.5], tenant="anna")
    [note] = client.data_object.iterate(library.Note, tenant="anna", include=["vector"])

    client.data_object.create(copy.copy(note), tenant="ben")

    assert vectors(client, "ben") == [[0.5, 1.5]]


def test_the_advised_key_keeps_the_rows_of_both_sources_and_a_repeated_import_adds_none(client):
    for _ in range(2):
        exec(example("reference/files.md", "def import_source"), {"client": client})

    assert titles(client) == ["Coral", "Kelp"]


def test_a_plain_id_stops_the_second_source(client):
    client.batch.import_objects([{"id": 0, "title": "Kelp"}], "Article")

    with pytest.raises(ValueError, match="same id"):
        client.batch.import_objects([{"id": 0, "title": "Coral"}], "Article")

    assert titles(client) == ["Kelp"]


@pytest.mark.parametrize("name", ["Project_42", "users_notes"])
@pytest.mark.usefixtures("library")
def test_the_advised_uuid_finds_an_imported_key_under_a_name_from_run_time(client, name):
    [advice] = re.findall(r"`(generate_uuid5\(key, .*?)`", (ROOT / "docs/recipes/open-keys-and-names.md").read_text())
    passages = importlib.import_module("passages")
    project = with_class_name(passages.Passage, name)
    client.schema.ensure(project)
    client.batch.import_objects([project(text="Eels migrate", topic="eels")], project, uuid=passages.Passage.topic)

    uuid = eval(advice, {"generate_uuid5": generate_uuid5, "key": "eels", "Project": project})

    assert client.data_object.get_by_id(uuid, class_name=project).text == "Eels migrate"
    assert (uuid == generate_uuid5("eels", name)) is name[0].isupper()
