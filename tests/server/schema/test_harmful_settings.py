"""Settings that a server takes without an error, but not as they were meant, are completed or refused."""

import pytest

import weaviate
from tests.support.servers import NEWEST
from weaviate.exceptions import MigrationError

OWN = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}


@pytest.fixture
def name(client, make_class):
    """The name of a class that does not exist yet."""
    name = make_class()
    client.schema.delete_class(name)
    return name


@pytest.mark.parametrize("call", ["create_class", "ensure"])
@pytest.mark.parametrize(("given", "stored"), [({"b": 0.5}, {"b": 0.5, "k1": 1.2}), ({"k1": 2}, {"b": 0.75, "k1": 2})])
def test_a_missing_bm25_parameter_gets_its_default(client, name, call, given, stored):
    getattr(client.schema, call)({"class": name, "invertedIndexConfig": {"bm25": given}})

    assert client.schema.get(name)["invertedIndexConfig"]["bm25"] == stored


@pytest.mark.parametrize(("key", "stored"), [("k1", {"b": 0.5, "k1": 1.2}), ("b", {"b": 0.75, "k1": 2})])
def test_an_update_of_a_bm25_parameter_to_none_sets_its_default(client, name, key, stored):
    client.schema.create_class({"class": name, "invertedIndexConfig": {"bm25": {"b": 0.5, "k1": 2}}})

    client.schema.update_config(name, {"invertedIndexConfig": {"bm25": {key: None}}})

    assert client.schema.get(name)["invertedIndexConfig"]["bm25"] == stored


def test_a_saved_definition_keeps_a_bm25_parameter_of_zero(client, name):
    client.schema.create_class({"class": name, "invertedIndexConfig": {"bm25": {"b": 0, "k1": 1}}})
    saved = client.schema.get(name)
    client.schema.delete_class(name)

    client.schema.create_class(saved)

    assert not client.schema.get(name)["invertedIndexConfig"]["bm25"].get("b")


@pytest.mark.parametrize("skip", [True, False])
def test_an_update_of_skip_is_refused_and_apply_makes_the_change(client, name, skip):
    client.schema.create_class({"class": name, "vectorizer": "none", "vectorIndexConfig": {"skip": not skip}})
    client.data_object.create({"title": "Tides"}, name, vector=[1.0, 2.0])
    change = {"vectorIndexConfig": {"skip": skip}}

    with pytest.raises(ValueError, match="was not changed.*schema.apply"):
        client.schema.update_config(name, change)
    assert client.schema.get(name)["vectorIndexConfig"]["skip"] is not skip
    client.schema.apply({"class": name, **change}, accept=[f"{name}.filters"] if skip else [])

    assert client.schema.get(name)["vectorIndexConfig"]["skip"] is skip


def test_an_update_can_skip_the_index_of_an_empty_class(client, name):
    client.schema.create_class({"class": name, "vectorizer": "none"})

    client.schema.update_config(name, {"vectorIndexConfig": {"skip": True}})

    assert client.schema.get(name)["vectorIndexConfig"]["skip"]


def test_an_update_of_the_index_type_of_a_named_vector_is_refused_and_apply_makes_the_change(client, name):
    client.schema.create_class({"class": name, "vectorConfig": {"plot": OWN}})
    change = {"vectorConfig": {"plot": {"vectorIndexType": "flat"}}}

    with pytest.raises(ValueError, match="was not changed.*schema.apply"):
        client.schema.update_config(name, change)
    client.schema.apply({"class": name, **change})

    assert client.schema.get(name)["vectorConfig"]["plot"]["vectorIndexType"] == "flat"


def with_code(name, tokenization, **settings):
    code = {"name": "code", "dataType": ["text"], "tokenization": tokenization}
    details = {"name": "details", "dataType": ["object"], "nestedProperties": [code]}
    return {"class": name, "properties": [details], **settings}


@pytest.mark.parametrize("tenant", [None, "anna"])
def test_a_nested_tokenization_needs_no_consent_if_the_server_has_no_nested_filters(client, name, tenant):
    client.schema.create_class(with_code(name, "field", multiTenancyConfig={"enabled": bool(tenant)}))
    if tenant:
        client.schema.add_class_tenants(name, [tenant])
    client.data_object.create({"details": {"code": "A-1"}}, name, tenant=tenant)

    plan = client.schema.diff(with_code(name, "word"))

    assert plan
    assert not plan.classes[0].obstacles


@pytest.mark.starts_server(NEWEST)
def test_a_nested_tokenization_needs_consent_if_the_server_has_nested_filters(server):
    client = weaviate.Client(server(NEWEST, env={"WEAVIATE_PREVIEW_NESTED_FILTERING": "true"}).url)
    client.schema.create_class(with_code("Part", "field"))
    client.data_object.create({"details": {"code": "1-A"}}, "Part")
    query = client.query.aggregate("Part").with_meta_count()
    query.with_where({"path": ["details.code"], "operator": "Equal", "valueText": "A-1"})

    with pytest.raises(MigrationError, match=r"compare details\.code by its tokens"):
        client.schema.apply(with_code("Part", "word"))
    assert query.do()["data"]["Aggregate"]["Part"] == [{"meta": {"count": 0}}]
    client.schema.apply(with_code("Part", "word"), accept="filters")

    assert query.do()["data"]["Aggregate"]["Part"] == [{"meta": {"count": 1}}]
