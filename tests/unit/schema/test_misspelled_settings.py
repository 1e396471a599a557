"""Servers ignore settings that they don't know, so the client warns of misspelled ones."""

import httpx
import pytest

from tests.unit.support import client_by

TITLE = {"name": "title", "dataType": ["text"]}


@pytest.fixture
def schema():
    return client_by(lambda _: httpx.Response(200, json={"class": "Note"}))[0].schema


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"vectorIndexConfig": {"distnce": "dot"}}, "'distnce' in vectorIndexConfig of class Note.*'distance'"),
        ({"vectorIndexConfig": {"hnsw": {"pq": {"enable": True}}}}, "vectorIndexConfig.hnsw.pq.*'enabled'"),
        ({"vectorConfig": {"a": {"vectorIndexConfig": {"ef_construction": 9}}}}, "vectorConfig.a.*'efConstruction'"),
        ({"vectorConfig": {"a": {"vectorizer": {"text2vec-openai": {"modle": "a"}}}}}, "'model'"),
        ({"moduleConfig": {"generative-openai": {"baseUrl": "a"}}}, "'baseURL'"),
        ({"moduleConfig": {"text2vec-opnai": {}}}, "'text2vec-openai'"),
        ({"properties": [TITLE | {"moduleConfig": {"text2vec-cohere": {"skipp": True}}}]}, "Note.title.*'skip'"),
    ],
)
def test_a_misspelled_setting_warns(schema, settings, message):
    with pytest.warns(UserWarning, match=message):
        schema.create_class({"class": "Note", **settings})
    with pytest.warns(UserWarning, match=message):
        schema.update_config("Note", settings)


def test_a_misspelled_key_of_a_new_property_warns(schema):
    with pytest.warns(UserWarning, match="did you mean 'tokenization'"):
        schema.property.create("Note", TITLE | {"tokenisation": "field"})


def test_modules_and_settings_of_newer_servers_pass(schema, recwarn):
    schema.create_class(
        {"class": "Note", "moduleConfig": {"text2vec-acme": {"a": 1}}, "vectorIndexConfig": {"warp": 9}}
    )

    assert not recwarn
