"""Mistakes that only the server finds are answered with their fix, whichever API and words the server uses."""

import re

import pytest

import weaviate
from tests.support.client_fixtures import back_end_client

pytestmark = pytest.mark.since("1.37")

UUID = "00000000-0000-0000-0000-000000000001"
TITLE = {"name": "title", "dataType": ["text"]}
NEAR = {"vector": [1, 2]}


client = back_end_client(raise_graphql_errors=True)


@pytest.fixture
def query(client):
    return client.query


@pytest.fixture
def article(client, make_class):
    name = make_class(TITLE, {"name": "words", "dataType": ["int"]}, {"name": "at", "dataType": ["date"]})
    client.data_object.create({"title": "Tides"}, name, UUID, [1, 2])
    return name


def advised(text):
    return pytest.raises(weaviate.WeaviateBaseError, match=re.escape(text))


def test_queries(client, query, article):
    mistakes = {
        "vector=[...]": query.get(article, "title").with_hybrid("sea"),
        "with_additional('id')": query.get(article, "uuid"),
        "with_additional('distance')": query.get(article, "distance"),
        "the same model": query.get(article, "title").with_near_vector({"vector": [1, 2, 3]}),
        "use with_hybrid": query.get(article, "title").with_bm25("sea").with_near_vector(NEAR),
        "leave the tenant out": query.get(article, "title").with_tenant("anna"),
        "generative module": query.get(article, "title").with_generate("About {title}"),
        "mean, median": query.aggregate(article).with_fields("words { avg }"),
        "selection": query.aggregate(article).with_fields("words"),
    }
    if "generative-dummy" in client.get_meta()["modules"]:  # the stand-in of a local server
        del mistakes["generative module"]

    for advice, mistake in mistakes.items():
        with advised(advice):
            mistake.do()


def test_objects_and_classes(client, article):
    client.schema.property.create(article, {"name": "cites", "dataType": [article]})

    for advice, properties in {"12:00:00Z": {"at": "2024-01-31"}, "reference.add": {"cites": [UUID]}}.items():
        with advised(advice):
            client.data_object.create(properties, article)
    with advised("data_object.update"):
        client.data_object.create({}, article, UUID)
    with advised("letters, digits and _"):
        client.schema.create_class({"class": "my-articles"})
    with advised("a data type such as text"):
        client.schema.property.create(article, {"name": "body", "dataType": ["Txt"]})


def test_settings_that_need_a_copy(client, make_class):
    name = make_class(TITLE)
    changes = [
        {"invertedIndexConfig": {"indexNullState": True}},
        {"properties": [TITLE | {"tokenization": "field"}]},
        {"shardingConfig": {"desiredCount": 2}},
        {"vectorIndexConfig": {"distance": "l2-squared"}},
    ]

    for change in changes:
        with advised("client.schema.apply or `weaviate schema apply`"):
            client.schema.update_config(name, change)
    for change in {"multiTenancyConfig": {"enabled": True}}, {"invertedIndexConfig": {"bm25": {"b": 2}}}:
        with pytest.raises(weaviate.UnexpectedStatusCodeException) as caught:
            client.schema.update_config(name, change)
        assert "schema.apply" not in str(caught.value)


@pytest.mark.since("1.42")
def test_a_host_name_that_the_server_does_not_allow(url_with):
    host = {"Host": "db.example.com"}

    with advised("ALLOW_HOSTS"):
        weaviate.Client(url_with({}), additional_headers=host)
    with weaviate.Client(url_with({"ALLOW_HOSTS": host["Host"]}), additional_headers=host) as client:
        assert client.get_meta()["version"]


def test_tenants(client, query, make_class):
    note = make_class(TITLE, multiTenancyConfig={"enabled": True})

    with advised("with_tenant("):
        query.get(note, "title").do()
    with advised("add_class_tenants"):
        client.data_object.create({}, note, tenant="anna")
