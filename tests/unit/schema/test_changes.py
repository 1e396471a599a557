"""Change existing classes: settings, shards and properties."""

import copy
import json

import httpx
import pytest

from tests.support.stand_ins import client_of
from weaviate._core.definitions import merged
from weaviate.exceptions import ResponseCannotBeDecodedException, UnexpectedStatusCodeException

STORED = {
    "class": "Article",
    "description": "old",
    "vectorIndexConfig": {"ef": -1, "pq": {"enabled": False, "centroids": 256}},
    "vectorConfig": {"title": {"vectorIndexType": "hnsw"}},
    "properties": [{"name": "title"}],
    "replicationConfig": None,
}
MERGES = [
    ({}, {}, {}),
    ({"a": 1}, {}, {"a": 1}),
    ({"a": 1}, {"a": 2}, {"a": 2}),
    ({}, {"a": {"b": 1}}, {"a": {"b": 1}}),
    ({"a": {"b": 1, "c": {"d": 1}}}, {"a": {"c": {"e": 2}}}, {"a": {"b": 1, "c": {"d": 1, "e": 2}}}),
    ({"a": [1, 2]}, {"a": [3]}, {"a": [3]}),
    ({"a": None}, {"a": {"b": 1}}, {"a": {"b": 1}}),
    ({"a": 1}, {"a": {"b": 1}}, {"a": {"b": 1}}),
    ({"a": {"b": 1}}, {"a": None}, {"a": None}),
]


@pytest.mark.parametrize(("settings", "changes", "result"), MERGES)
def test_merging(settings, changes, result):
    before = copy.deepcopy((settings, changes))

    assert merged(settings, changes) == result
    assert (settings, changes) == before


def test_the_whole_class_is_written_back():
    client, server = client_of(httpx.Response(200, json=STORED), httpx.Response(200, json={}))

    result = client.schema.update_config("article", {"vectorIndexConfig": {"ef": 100, "pq": {"enabled": True}}})

    assert result is None
    assert server.lines == ["GET /v1/schema/Article", "PUT /v1/schema/Article"]
    changed = {"vectorIndexConfig": {"ef": 100, "pq": {"enabled": True, "centroids": 256}}}
    assert server.bodies == [None, STORED | changed]


def test_the_class_is_read_by_the_method_that_programs_may_have_wrapped(monkeypatch):
    client, server = client_of(httpx.Response(200, json={}))
    monkeypatch.setattr(type(client.schema), "get", lambda schema, class_name: {"class": class_name})

    client.schema.update_config("article", {"description": "new"})

    assert server.bodies == [{"class": "Article", "description": "new"}]


@pytest.mark.parametrize(
    ("name", "config", "error"),
    [(3, {}, TypeError), ("", {}, ValueError), ("A", [1], TypeError), ("A", None, TypeError)],
)
def test_wrong_settings_are_refused_before_anything_is_sent(name, config, error):
    client, server = client_of()

    with pytest.raises(error):
        client.schema.update_config(name, config)
    assert server.lines == []


@pytest.mark.parametrize("status", [401, 404, 500])
def test_a_class_that_can_not_be_read(status):
    client, server = client_of(httpx.Response(status))

    with pytest.raises(UnexpectedStatusCodeException) as caught:
        client.schema.update_config("Article", {})
    assert caught.value.status_code == status
    assert server.lines == ["GET /v1/schema/Article"]


@pytest.mark.parametrize("status", [201, 403, 422, 500])
def test_a_change_that_is_refused(status):
    client, _ = client_of(httpx.Response(200, json=STORED), httpx.Response(status, json={"error": []}))

    with pytest.raises(UnexpectedStatusCodeException) as caught:
        client.schema.update_config("Article", {"vectorizer": "x"})
    assert caught.value.status_code == status


SHARDS = [{"name": "aQ1", "status": "READY", "vectorQueueSize": 0}, {"name": "bQ2", "status": "READY"}]
READONLY = {"status": "READONLY"}


def test_shards_are_read():
    client, server = client_of(httpx.Response(200, json=SHARDS))

    assert client.schema.get_class_shards("article") == SHARDS
    assert server.lines == ["GET /v1/schema/Article/shards"]


def test_one_shard():
    client, server = client_of(httpx.Response(200, json=READONLY))

    assert client.schema.update_class_shard("article", "READONLY", "aQ1") == READONLY
    assert server.lines == ["PUT /v1/schema/Article/shards/aQ1"]
    assert server.bodies == [READONLY]


def test_all_shards():
    client, server = client_of(httpx.Response(200, json=SHARDS), httpx.Response(200, json=READONLY))

    assert client.schema.update_class_shard("article", "READONLY") == [READONLY, READONLY]
    assert server.lines == [
        "GET /v1/schema/Article/shards",
        "PUT /v1/schema/Article/shards/aQ1",
        "PUT /v1/schema/Article/shards/bQ2",
    ]
    assert server.bodies == [None, READONLY, READONLY]


def test_the_shards_of_a_class_without_any():
    client, _ = client_of(httpx.Response(200, json=[]))

    assert client.schema.update_class_shard("Article", "READY") == []


def test_all_shards_are_read_by_the_method_that_programs_may_have_wrapped(monkeypatch):
    client, server = client_of(httpx.Response(200, json=READONLY))
    monkeypatch.setattr(type(client.schema), "get_class_shards", lambda schema, class_name: [{"name": "mine"}])

    client.schema.update_class_shard("Article", "READONLY")

    assert server.lines == ["PUT /v1/schema/Article/shards/mine"]


@pytest.mark.parametrize(
    ("arguments", "error"),
    [
        ((3, "READY"), TypeError),
        (("A", 3), TypeError),
        (("A", None), TypeError),
        (("A", "READY", 3), TypeError),
        (("A", "READY", ""), ValueError),
        (("A", "READY", ".."), ValueError),
        (("A/B", "READY", "s"), ValueError),
    ],
)
def test_wrong_shards_are_refused_before_anything_is_sent(arguments, error):
    client, server = client_of()

    with pytest.raises(error):
        client.schema.update_class_shard(*arguments)
    assert server.lines == []


@pytest.mark.parametrize("status", [401, 404, 422, 500])
def test_other_statuses_of_shards(status):
    client, _ = client_of(httpx.Response(status))

    for call in (
        lambda: client.schema.get_class_shards("A"),
        lambda: client.schema.update_class_shard("A", "READY", "s"),
        lambda: client.schema.update_class_shard("A", "READY"),
    ):
        with pytest.raises(UnexpectedStatusCodeException) as caught:
            call()
        assert caught.value.status_code == status


@pytest.mark.parametrize("content", [b"", b"null", b"{}"])
def test_answers_that_are_no_list(content):
    client, _ = client_of(httpx.Response(200, content=content))

    with pytest.raises(ResponseCannotBeDecodedException):
        client.schema.get_class_shards("A")


TITLE = {"name": "Title", "dataType": ["text", "article"], "somethingNew": {"a": [1]}}


@pytest.mark.parametrize("definition", [TITLE, {"name": "x"}, {}])
def test_a_property_is_sent_as_it_is_given(definition):
    client, server = client_of(httpx.Response(200, json=definition))
    before = json.dumps(definition)

    assert client.schema.property.create("article", definition) is None
    assert server.lines == ["POST /v1/schema/Article/properties"]
    assert server.bodies == [definition]
    assert json.dumps(definition) == before


def test_a_property_may_be_in_a_file(tmp_path):
    client, server = client_of(httpx.Response(200, json={}))
    file = tmp_path / "title.json"
    file.write_text(json.dumps(TITLE))

    client.schema.property.create("Article", str(file))

    assert server.bodies == [TITLE]


@pytest.mark.parametrize(
    ("arguments", "error"),
    [
        ((3, TITLE), TypeError),
        (("", TITLE), ValueError),
        (("A B", TITLE), ValueError),
        (("A", None), TypeError),
        (("A", [TITLE]), TypeError),
        (("A", "/no/such/file.json"), ValueError),
        (("A", {"name": "x", "description": float("nan")}), ValueError),
    ],
)
def test_wrong_properties_are_refused_before_anything_is_sent(arguments, error):
    client, server = client_of()

    with pytest.raises(error):
        client.schema.property.create(*arguments)
    assert server.lines == []


@pytest.mark.parametrize("status", [201, 401, 422, 500])
def test_other_statuses_of_properties(status):
    client, _ = client_of(httpx.Response(status, json={"error": []}))

    with pytest.raises(UnexpectedStatusCodeException) as caught:
        client.schema.property.create("Article", TITLE)
    assert caught.value.status_code == status
