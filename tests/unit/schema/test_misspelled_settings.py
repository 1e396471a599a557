"""Servers ignore settings that they don't know, so the client refuses mistaken ones, or warns if it is unsure."""

import re

import httpx
import pytest

import weaviate
from tests.support.server_versions import VersionStandIn
from tests.support.stand_ins import URL, ScriptedLocalMode

TITLE = {"name": "title", "dataType": ["text"]}


@pytest.fixture
def schema():
    """The schema of a server that is newer than the client."""

    def answer(request):
        if request.url.path.endswith("openid-configuration"):
            return httpx.Response(404)
        return httpx.Response(200, json={"version": "1.99.0"} if request.url.path == "/v1/meta" else {"class": "Note"})

    transport = httpx.MockTransport(answer)
    return weaviate.Client("http://newer.test", startup_period=None, transport=transport).schema


@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"vectorIndexConfig": {"distnce": "dot"}}, "'distnce' in vectorIndexConfig of class Note.*'distance'"),
        ({"vectorIndexConfig": {"hnsw": {"pq": {"enable": True}}}}, "vectorIndexConfig.hnsw.pq.*'enabled'"),
        ({"vectorConfig": {"a": {"vectorIndexConfig": {"ef_construction": 9}}}}, "vectorConfig.a.*'efConstruction'"),
        ({"properties": [TITLE | {"moduleConfig": {"text2vec-cohere": {"skipp": True}}}]}, "Note.title.*'skip'"),
        ({"vectorConfig": {"a": {"vectorizer": {"text2vec-openai": {"modle": "a"}}}}}, "'model'"),
        ({"moduleConfig": {"generative-openai": {"baseUrl": "a"}}}, "'baseURL'"),
    ],
)
def test_a_misspelled_setting_is_refused_on_a_newer_server_too(schema, settings, message):
    with pytest.raises(ValueError, match=f'{message}.*validation="off"'):
        schema.create_class({"class": "Note", **settings})
    with pytest.raises(ValueError, match=message):
        schema.update_config("Note", settings)


def test_a_module_with_nearly_a_known_name_warns(schema):
    with pytest.warns(UserWarning, match="'text2vec-openai'"):
        schema.create_class({"class": "Note", "moduleConfig": {"text2vec-opnai": {"model": "a"}}})


def test_a_misspelled_key_of_a_new_property_is_refused(schema):
    with pytest.raises(ValueError, match="did you mean 'tokenization'"):
        schema.property.create("Note", TITLE | {"tokenisation": "field"})


def test_modules_and_settings_of_newer_servers_pass(schema, recwarn):
    schema.create_class(
        {"class": "Note", "moduleConfig": {"text2vec-acme": {"a": 1}}, "vectorIndexConfig": {"warp": 9}}
    )

    assert not recwarn


def vector(module=None, **settings):
    return {"vectorConfig": {"a": {"vectorizer": {"text2vec-openai": module or {}}, **settings}}}


@pytest.mark.parametrize(
    ("settings", "meant"),
    [
        (vector(sourceProperties=["title"]), "'properties' in vectorConfig.a.vectorizer.text2vec-openai"),
        (vector(properties=["title"]), "'properties' in vectorConfig.a.vectorizer.text2vec-openai"),
        (vector(distance="dot"), "'distance' in vectorConfig.a.vectorIndexConfig"),
        (vector({"sourceProperties": ["title"]}), "'properties'"),
        (vector({"vectorize_collection_name": False}), "'vectorizeClassName'"),
        (vector({"vectorIndexType": "flat"}), "'vectorIndexType' in vectorConfig.a"),
        (vector({"skip": True}), "'skip' in moduleConfig.<module> of property Note.<name>"),
        (vector() | {"distance": "dot"}, "'distance' in vectorConfig.a.vectorIndexConfig"),
        ({"distance": "dot"}, "'distance' in vectorIndexConfig"),
        ({"vectorIndexConfig": {"distance_metric": "dot"}}, "'distance'"),
        ({"vectorIndexConfig": {"quantizer": {"bits": 8}}}, "'bq' or 'pq' or 'rq' or 'sq'"),
        ({"invertedIndexConfig": {"k1": 1}}, "'k1' in invertedIndexConfig.bm25"),
        ({"timeToLive": 60}, "'defaultTtl' in objectTtlConfig"),
        ({"moduleConfig": {"vectorizeClassName": False}}, "'vectorizeClassName' in moduleConfig.<module>"),
        ({"properties": [TITLE | {"skip_vectorization": True}]}, "'skip' in moduleConfig.<module>"),
        ({"properties": [TITLE | {"indexNullState": True}]}, "'indexNullState' in invertedIndexConfig of class Note"),
        ({"Properties": [TITLE]}, "'properties'"),
    ],
)
def test_a_setting_at_the_wrong_level_or_under_the_name_of_version_4_is_refused(schema, settings, meant):
    with pytest.raises(ValueError, match=re.escape(f"(did you mean {meant}?)")):
        schema.create_class({"class": "Note", **settings})


@pytest.mark.parametrize(
    "settings",
    [
        {"MultiTenancyConfig": {"Enabled": True}},
        {"properties": [TITLE | {"Tokenization": "field"}]},
        {"moduleConfig": {"text2vec-cohere": {"baseUrl": "https://api.cohere.ai"}}},
        vector({"threshold": 1, "description": "a module's own settings"}),
    ],
)
def test_what_a_server_honors_or_returns_passes(schema, settings, recwarn):
    schema.create_class({"class": "Note", **settings})
    schema.update_config("Note", settings)

    assert not recwarn


def test_a_plan_names_the_ignored_setting_of_a_vector():
    client = weaviate.Client(":memory:")
    note = {"class": "Note", "vectorConfig": {"a": {"vectorizer": {"none": {}}}}}
    client.schema.create_class(note)
    note["vectorConfig"]["a"]["distance"] = "cosine"

    with pytest.warns(UserWarning, match="'distance' in vectorConfig.a.vectorIndexConfig"):
        plan = client.schema.diff(note)

    assert not plan
    assert "ignore distance of the vector a" in str(plan)


def with_skip(value):
    return TITLE | {"moduleConfig": {"text2vec-openai": {"skip": value}}}


@pytest.fixture
def local():
    with weaviate.Client(":memory:", vectorizer=lambda texts: [[1.0, 2.0]] * len(texts)) as client:
        yield client.schema


@pytest.mark.parametrize("call", ["create_class", "ensure"])
@pytest.mark.parametrize(
    ("settings", "message"),
    [
        ({"properties": [with_skip("true")]}, "skip='true' in .*Note.title counts as False"),
        ({"moduleConfig": {"text2vec-openai": {"vectorizeClassName": "false"}}}, "counts as True"),
        ({"vectorIndexConfig": {"vectorCacheMaxObjects": "100"}}, "counts as 0"),
        ({"vectorIndexConfig": {"bq": True}}, "counts as not set"),
    ],
)
def test_a_value_that_the_server_misreads_is_refused(local, call, settings, message):
    with pytest.raises(ValueError, match=message):
        getattr(local, call)({"class": "Note", "vectorizer": "text2vec-openai", **settings})

    assert not local.exists("Note")


@pytest.mark.parametrize("call", ["create_class", "ensure", "apply"])
@pytest.mark.parametrize(
    ("settings", "meant"),
    [
        ({"vectorIndexConfig": {"distnce": "dot"}}, "distance"),
        ({"vectorIndexConfig": {"Distance": "dot"}}, "distance"),
        ({"multi_tenancy_config": {"enabled": True}}, "multiTenancyConfig"),
        ({"multiTenancyConfig": {"enable": True}}, "enabled"),
        ({"properties": [TITLE | {"tokenisation": "field"}]}, "tokenization"),
        ({"properties": [TITLE | {"moduleConfig": {"text2vec-openai": {"skipp": True}}}]}, "skip"),
    ],
)
def test_a_misspelled_setting_creates_no_class(local, call, settings, meant):
    with pytest.raises(ValueError, match=f"misspelled keys.*did you mean '{meant}'"):
        getattr(local, call)({"class": "Note", **settings})

    assert not local.exists("Note")


@pytest.mark.parametrize(
    "settings",
    [
        {"keywords": [], "vectorizeClassName": True},
        {"descripton": "Notes"},
        {"ef": -1, "efConstruction": 128},
        {"properties": [TITLE | {"cardinality": "atMostOne", "index": True}]},
        {"properties": [TITLE | {"tokenisation": "field", "tokenization": "field"}]},
        {"distance": "cosine", "moduleConfig": {"text2vec-openai": {"skip": False, "vectorizePropertyName": False}}},
        {"properties": [TITLE | {"source": "the wiki", "key": True}]},
        {"properties": [with_skip(True) | {"skip": True, "vectorizer": "text2vec-openai"}]},
        {"vectorizer": "none", "properties": [TITLE | {"skip": True}]},
    ],
)
def test_other_ignored_keys_of_v3_programs_only_warn(local, settings):
    with pytest.warns(UserWarning, match="Unknown keys"):
        local.create_class({"class": "Note", "vectorizer": "text2vec-openai", **settings})

    assert local.exists("Note")


def test_a_misread_value_is_sent_without_validation():
    client = weaviate.Client(":memory:", additional_config=weaviate.Config(validation="off"))

    client.schema.create_class({"class": "Note", "vectorIndexConfig": {"bq": True}})

    assert client.schema.exists("Note")


def test_none_in_a_vector_index_is_refused_unless_it_means_an_omitted_setting(local):
    note = {"class": "Note", "vectorIndexConfig": {"vectorCacheMaxObjects": None}}

    with pytest.raises(ValueError, match="counts as 0"):
        local.create_class(note)
    local.ensure(note)

    assert local.get("Note")["vectorIndexConfig"]["vectorCacheMaxObjects"] > 0
    assert not local.apply(note)


def test_values_with_the_effect_that_they_suggest_do_not_warn(local, recwarn):
    modules = {"text2vec-openai": {"vectorizeClassName": "true", "dimensions": "2"}}
    note = {"class": "Note", "vectorizer": "text2vec-openai", "properties": [with_skip("false")]}

    local.create_class(note | {"invertedIndexConfig": {"bm25": {"b": 0, "k1": 1}}, "moduleConfig": modules})
    local.create_class(local.get("Note") | {"class": "Saved"})
    local.update_config("Note", {"invertedIndexConfig": {"bm25": {"b": 0.5}}})

    assert not recwarn


@pytest.mark.parametrize("version", ["1.42.0", "2.0.0"])
def test_an_unknown_distance_is_refused_on_a_newer_server_unless_repairs_are_off(version):
    server = ScriptedLocalMode(VersionStandIn(version).answer)
    client = weaviate.Client(URL, transport=server)
    note = {"class": "Note", "vectorIndexConfig": {"distance": "l2"}}

    with pytest.raises(ValueError, match=r"the distance of the vector is 'l2'.*repairs=False"):
        client.schema.ensure(note)
    assert [each for each in server.requests if each.method == "POST"] == []

    with pytest.raises(weaviate.UnexpectedStatusCodeException, match="l2"):  # local mode does not know it either
        client.with_options(repairs=False).schema.ensure(note)


def test_a_class_with_tenants_can_be_created_from_its_stored_definition(local):
    local.create_class({"class": "Note", "multiTenancyConfig": {"enabled": True}})

    local.create_class(local.get("Note") | {"class": "Saved"})

    assert local.get("Saved") == local.get("Note") | {"class": "Saved"}
