"""Remedies that the manual gives for bugs of the server which the client can't correct."""

import random
import time

import pytest

import weaviate
from tests.server import text_model
from tests.support import local_mode, servers
from tests.support.definitions import prop, rows_in, uid
from tests.support.indexes import assert_searchable, drawn_vector
from tests.support.servers import NEWEST
from weaviate._core.arguments import release_numbers
from weaviate._core.server_faults import STALE_STATE
from weaviate.cli.command_line import main

pytestmark = pytest.mark.not_for(*local_mode.BACK_ENDS, reason="the bugs are those of real servers")


def wait_until(is_done):
    give_up = time.monotonic() + 120
    while not is_done():
        assert time.monotonic() < give_up
        time.sleep(0.01)


def stored_uuids(client, name):
    return {item["id"] for item in client.data_object.iterate(name)}


@pytest.mark.parametrize(("key", "selection"), [("place", "place {latitude longitude}"), ("phone", "phone {input}")])
def test_shards_are_merged_in_order_if_the_sort_key_is_selected(client, make_class, key, selection):
    properties = prop("n", "int"), prop("place", "geoCoordinates"), prop("phone", "phoneNumber")
    name = make_class(*properties, shardingConfig={"desiredCount": 2})
    for n in range(10):
        values = {"n": n, "place": {"latitude": n, "longitude": n}, "phone": {"input": f"+31 20 123456{n}"}}
        client.data_object.create(values, name, uid(9 - n))

    rows = rows_in(client.query.get(name, ["n", selection]).with_sort({"path": [key], "order": "asc"}).do())

    assert [row["n"] for row in rows] == list(range(10))


def test_a_number_a_date_and_a_text_keep_what_is_too_large_for_an_int(client, make_class):
    name = make_class(prop("size", "number"), prop("sent", "date"), prop("key", "text"))
    values = {"size": 2**53 - 1, "sent": "2024-03-25T10:00:00.123Z", "key": str(2**63 - 1)}
    client.data_object.create(values, name)

    rows = rows_in(client.query.get(name, list(values)).do())

    assert rows == [values]


@pytest.mark.only("1.37")
@pytest.mark.parametrize(("limit", "matches"), [("2", 2), ("200000", 3)])
def test_a_setting_limits_the_targets_of_a_filter_through_a_reference(url_with, limit, matches):
    with weaviate.Client(url_with({"QUERY_NESTED_CROSS_REFERENCE_LIMIT": limit})) as client:
        client.schema.create_class({"class": "Author", "properties": [prop("n", "int")]})
        client.schema.create_class({"class": "Book", "properties": [prop("by", "Author")]})
        for n in range(3):
            author = client.data_object.create({"n": n}, "Author")
            client.data_object.create({"by": [{"beacon": f"weaviate://localhost/Author/{author}"}]}, "Book")
        any_author = {"path": ["by", "Author", "n"], "operator": "GreaterThanEqual", "valueInt": 0}

        rows = rows_in(client.query.get("Book").with_additional("id").with_where(any_author).do())

    assert len(rows) == matches


def test_reading_the_matches_saves_a_text_that_only_had_the_length(client, make_class):
    name = make_class(prop("title", "text"), invertedIndexConfig={"indexPropertyLength": True})
    empty, filled = (client.data_object.create({"title": ""}, name) for _ in range(2))
    client.data_object.update({"title": "?"}, name, filled)
    is_empty = {"path": ["len(title)"], "operator": "Equal", "valueInt": 0}

    matches = rows_in(client.query.get(name, ["title"]).with_additional("id").with_where(is_empty).do())
    for row in matches:
        if not row["title"]:
            client.data_object.delete(row["_additional"]["id"], name)

    is_stale = STALE_STATE.is_in(release_numbers(client.get_meta()["version"]))
    assert {row["_additional"]["id"] for row in matches} == ({empty, filled} if is_stale else {empty})
    assert stored_uuids(client, name) == {filled}


def test_reading_the_matches_saves_an_object_that_has_got_a_reference(client, make_class, back_end):
    authors = make_class(prop("n", "int"))
    books = make_class(prop("by", authors), invertedIndexConfig={"indexNullState": True})
    author = client.data_object.create({"n": 1}, authors)
    unlinked, linked = (client.data_object.create({}, books) for _ in range(2))
    with client.batch as batch:
        batch.add_reference(linked, books, "by", author, authors)
    query = client.query.get(books, [f"by {{... on {authors} {{n}}}}"]).with_additional("id")

    matches = rows_in(query.with_where({"path": ["by"], "operator": "IsNull", "valueBoolean": True}).do())
    for row in matches:
        if not row["by"]:
            client.data_object.delete(row["_additional"]["id"], books)

    assert {row["_additional"]["id"] for row in matches} == (
        {unlinked} if back_end.version >= "1.33" else {unlinked, linked}
    )
    assert stored_uuids(client, books) == {linked}


@pytest.mark.since("1.38")
def test_a_boosted_hybrid_search_keeps_the_objects_within_its_vector_distance(client, make_class):
    name = make_class(prop("n", "int"), prop("text", "text"))
    for n in range(9):
        client.data_object.create({"n": n, "text": "sea"}, name, vector=[1, 0] if n < 3 else [0, 1])
    favor_far_objects = {"conditions": [{"propertyValue": {"property": "n"}}], "weight": 1}
    query = client.query.get(name, ["n"]).with_hybrid("sea", vector=[1, 0], max_vector_distance=0.3)

    rows = rows_in(query.with_boost(favor_far_objects).with_limit(5).do())

    assert [row["n"] for row in rows] == [2, 1, 0]


@pytest.mark.only(NEWEST)
def test_a_class_takes_writes_once_its_shards_are_compressed_and_ready(client, make_class):
    name = make_class(prop("n", "int"))
    draw = random.Random(1)
    vectors = [[draw.random() for _ in range(16)] for _ in range(500)]
    client.batch.import_objects([{"n": n} for n in range(500)], name, vector=vectors)

    def is_trained():
        shards = [shard for node in client.cluster.get_nodes_status(name, "verbose") for shard in node["shards"]]
        return all(shard["compressed"] and shard["vectorIndexingStatus"] == "READY" for shard in shards)

    client.schema.update_config(name, {"vectorIndexConfig": {"pq": {"enabled": True}}})
    wait_until(is_trained)
    uuid = client.data_object.create({"n": 500}, name, vector=vectors[0])

    assert client.data_object.exists(uuid, name)


@pytest.mark.starts_server(NEWEST)
def test_a_backup_with_a_new_id_succeeds_after_a_restart_during_a_backup():
    with servers.temporary(NEWEST) as server, weaviate.Client(server.url) as client:
        uuid = client.data_object.create({"title": "Tides"}, "Article", vector=drawn_vector(1))
        client.backup.create("first", "filesystem")
        server.database.process.kill()
        server.database.process.wait()
        server.database.ensure_running()

        client.backup.create("second", "filesystem")
        wait_until(lambda: client.backup.get_create_status("second", "filesystem")["status"] == "SUCCESS")

        client.schema.delete_class("Article")
        client.backup.restore("second", "filesystem", wait_for_completion=True)
        assert stored_uuids(client, "Article") == {uuid}
        client.schema.repair_index("Article")  # a killed server can lose the last vectors of an index
        assert_searchable(client, "Article")


@pytest.mark.starts_server(NEWEST)
def test_apply_switches_the_generative_module_where_update_config_fails(providers):
    settings = {"ENABLE_MODULES": "generative-dummy,generative-mistral"}
    change = {"moduleConfig": {"generative-mistral": {"baseURL": providers[0]}}}
    with servers.temporary(NEWEST, settings) as server, weaviate.Client(server.url) as client:
        client.schema.create_class({"class": "Article", "moduleConfig": {"generative-dummy": {}}})
        with pytest.raises(weaviate.UnexpectedStatusCodeException, match="422"):
            client.schema.update_config("Article", change)

        client.schema.apply({"class": "Article", **change})

        assert list(client.schema.get("Article")["moduleConfig"]) == ["generative-mistral"]


@pytest.mark.starts_server(NEWEST)
def test_a_class_returns_from_a_file_with_its_vectorizer_if_it_is_created_first(tmp_path):
    file = str(tmp_path / "library.db")
    title = {"name": "title", "dataType": ["text"]}
    definition = {"class": "Article", "vectorizer": text_model.MODULE, "properties": [title]}
    with (
        text_model.serving_model() as settings,
        servers.temporary(NEWEST, settings) as server,
        weaviate.Client(server.url) as client,
    ):
        client.schema.create_class(definition)
        client.data_object.create({"title": "tides"}, "Article")
        assert main(["copy", "--from", server.url, "--to", file]) == 0
        client.schema.delete_class("Article")

        client.schema.create_class(definition)
        status = main(["copy", "--from", file, "--to", server.url, "--any-definition"])

        assert status == 0
        answer = client.query.get("Article", ["title"]).with_near_text("tides").do()
        assert answer["data"]["Get"]["Article"] == [{"title": "tides"}]
