"""A class has an unnamed vector, and a named one with a module. Servers don't create that in one request."""

import pytest

import weaviate
from tests.server.migration.two_models import TRANSFORMERS
from tests.server.text_model import vector_of
from tests.support.client_fixtures import own_server_client
from tests.support.definitions import ONE, prop
from tests.support.indexes import assert_searchable
from tests.support.servers import NEWEST
from weaviate.cli.command_line import main

NOTE = {"class": "Note", "vectorizer": "none", "properties": [prop("text", "text")]}
WITH_MEANING = NOTE | {"vectorConfig": {"meaning": {"vectorizer": {TRANSFORMERS: {}}}}}
SKIPPED = prop("code", "text", moduleConfig={TRANSFORMERS: {"skip": True}})
REFILL = {"alias": False, "accept": ["writers"]}


@pytest.fixture
def url(server, models):
    return server(NEWEST, models.server_settings(NEWEST)).url


client = own_server_client()


def store_note(client, definition):
    client.schema.ensure(definition)
    client.data_object.create({"text": "tides"}, "Note", ONE, [1, 2])


def check_note(client):
    (item,) = client.data_object.iterate("Note", include=["vector"])
    assert item["properties"] == {"text": "tides"}
    assert (item["vector"], item["vectors"]) == ([1, 2], {"meaning": vector_of("tides")})


def skipped_properties(client):
    properties = client.schema.get("Note")["properties"]
    return [item["name"] for item in properties if item["moduleConfig"][TRANSFORMERS]["skip"]]


def test_a_refill_adds_the_named_vector(client):
    store_note(client, NOTE)

    client.schema.apply(WITH_MEANING, **REFILL)

    check_note(client)


def test_a_property_that_is_added_before_the_switch_keeps_its_settings(client):
    store_note(client, WITH_MEANING)
    wanted = WITH_MEANING | {"invertedIndexConfig": {"indexNullState": True}}
    client.schema.apply(wanted, switch=False, **REFILL)
    client.schema.property.create("Note", SKIPPED)

    client.schema.apply(wanted, **REFILL)

    check_note(client)
    assert skipped_properties(client) == ["code"]
    assert_searchable(client, "Note")


def test_ensure_creates_the_class_from_the_definition_of_a_server(client):
    client.schema.ensure(WITH_MEANING)
    client.schema.property.create("Note", SKIPPED)
    definition = client.schema.get("Note")
    client.schema.delete_class("Note")

    client.schema.ensure(definition)

    assert skipped_properties(client) == ["code"]


def test_an_export_is_restored(client, url, tmp_path):
    file = str(tmp_path / "notes.jsonl")
    store_note(client, WITH_MEANING)
    client.schema.property.create("Note", SKIPPED)
    assert main(["export", "--class", "Note", "--out", file, "--vectors", "--schema", "--url", url]) == 0
    client.schema.delete_class("Note")

    assert main(["import", file, "--class", "Note", "--url", url]) == 0

    check_note(client)
    assert skipped_properties(client) == ["code"]


def test_the_class_is_copied_to_another_server(client, url, server, models):
    other_url = server(NEWEST, models.server_settings(NEWEST) | {"CLUSTER_HOSTNAME": "other"}).url
    store_note(client, WITH_MEANING)
    client.schema.property.create("Note", SKIPPED)

    assert main(["copy", "--from", url, "--to", other_url]) == 0

    with weaviate.Client(other_url) as other:
        check_note(other)
        assert skipped_properties(other) == ["code"]
