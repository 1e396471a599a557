"""While the server drops a vector, reads return it and writes reject it. What the client writes again leaves it out."""

import json

import httpx
import pytest

import weaviate
from tests.search.program_parts import typed_class
from tests.support.definitions import classes_like, prop, stored, uid
from tests.support.servers import since
from weaviate.cli.command_line import main
from weaviate.exceptions import MigrationError

SETTINGS = {
    "DISTRIBUTED_TASKS_SCHEDULER_TICK_INTERVAL_SECONDS": "3600",  # no drop ends during a test
    "ENABLE_EXPERIMENTAL_ALTER_SCHEMA_DROP_VECTOR_INDEX_ENDPOINT": "true",
}
OWN = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
KEPT = {"new": OWN, "skipped": OWN | {"vectorIndexConfig": {"skip": True}}}
WANTED = {"class": "Drop", "properties": [prop("number", "int")], "vectorConfig": KEPT}
VECTORS = {uid(number): {"new": [2, number], "skipped": [3, number]} for number in range(5)}

pytestmark = pytest.mark.parametrize("version", since("1.39", usually=["1.39"]))


@pytest.fixture
def url(server, version):
    return server(version, SETTINGS).url


@pytest.fixture
def dropping(url):
    """A client whose class Drop is losing the vector `old`."""
    with weaviate.Client(url) as client:
        client.schema.delete_all()
        client.schema.create_class(WANTED | {"vectorConfig": KEPT | {"old": OWN}})
        for number, (uuid, vectors) in enumerate(VECTORS.items()):
            client.data_object.create({"number": number}, "Drop", uuid, vectors | {"old": [1, number]})
        httpx.delete(f"{url}/v1/schema/Drop/vectors/old/index", trust_env=False).raise_for_status()
        assert "old" in stored(client, "Drop", "vectors")[uid(0)]
        yield client


def assert_has_only_kept_vectors(client, name="Drop"):
    assert client.schema.get(name)["vectorConfig"].keys() == KEPT.keys()
    assert stored(client, name, "vectors") == VECTORS


@pytest.mark.parametrize("ending", ["jsonl", "csv"])
def test_an_export_can_be_imported(dropping, url, tmp_path, ending):
    rows = str(tmp_path / f"rows.{ending}")

    assert main(["export", "--class", "Drop", "--out", rows, "--vectors", "--schema", "--url", url]) == 0
    dropping.schema.delete_class("Drop")
    assert main(["import", rows, "--class", "Drop", "--url", url]) == 0

    assert_has_only_kept_vectors(dropping)


@pytest.mark.parametrize("query_api", ["auto", "graphql"])
def test_an_export_has_the_vector_only_if_it_is_named(dropping, url, query_api):
    with weaviate.Client(url, additional_config=weaviate.Config(query_api=query_api)) as client:
        everything, named = (client.data_object.export("Drop", vectors=each).to_dicts() for each in (True, ["old"]))

    assert {item["id"]: item["vectors"] for item in everything} == VECTORS
    assert sorted(item["vectors"]["old"] for item in named) == [[1, number] for number in range(5)]


def test_a_copy_has_the_other_vectors_and_can_be_repeated(dropping, url, tmp_path):
    target = str(tmp_path / "copy.db")

    assert [main(["copy", "--from", url, "--to", target]) for _ in range(2)] == [0, 0]

    with weaviate.Client(path=target) as copy:
        assert_has_only_kept_vectors(copy)


@pytest.mark.parametrize("alias", [True, False])
def test_a_migration_and_its_backup_have_the_other_vectors(dropping, url, tmp_path, alias):
    backup = tmp_path / "old.jsonl"

    dropping.schema.apply(WANTED | {"invertedIndexConfig": {"indexNullState": True}}, alias=alias, backup=backup)
    assert_has_only_kept_vectors(dropping)

    dropping.schema.delete_all()
    assert main(["schema", "apply", str(tmp_path / "old.schema.json"), "--yes", "--url", url]) == 0
    assert main(["import", str(backup), "--url", url]) == 0
    assert_has_only_kept_vectors(dropping)


def test_a_migration_outlasts_the_end_of_the_drop(dropping, url):
    class EndsTheDrop(httpx.HTTPTransport):
        """From the first write to the copy on, the source is listed as after its drop."""

        has_ended = False

        def handle_request(self, request):
            self.has_ended |= b"Drop_v2" in request.read() and "schema" not in request.url.path
            response = super().handle_request(request)
            if not (self.has_ended and request.url.path == "/v1/schema" and request.method == "GET"):
                return response
            body = json.loads(response.read())
            for definition in body["classes"]:
                definition.get("vectorConfig", {}).pop("old", None)
            return httpx.Response(200, json=body)

    with weaviate.Client(url, transport=EndsTheDrop()) as client:
        client.schema.apply(WANTED | {"invertedIndexConfig": {"indexNullState": True}})

    assert_has_only_kept_vectors(dropping)


def test_the_vector_is_no_difference_and_a_change_in_place_works(dropping):
    assert not dropping.schema.diff(WANTED)
    assert not dropping.schema.diff(dropping.schema.get("Drop"))

    dropping.schema.apply(WANTED | {"description": "Changed"})

    assert (dropping.schema.get("Drop")["description"], classes_like(dropping, "Drop")) == ("Changed", ["Drop"])


@pytest.mark.parametrize("call", ["apply", "ensure"])
def test_a_definition_that_was_read_creates_a_class(dropping, call):
    getattr(dropping.schema, call)(dropping.schema.get("Drop") | {"class": "Other"})

    assert dropping.schema.get("Other")["vectorConfig"].keys() == KEPT.keys()


def test_a_wanted_class_that_still_has_the_vector_is_refused(dropping):
    with pytest.raises(MigrationError, match="the server is dropping the vector old: leave it out"):
        dropping.schema.apply(WANTED | {"vectorConfig": KEPT | {"old": OWN}})

    assert classes_like(dropping, "Drop") == ["Drop"]


def test_the_vector_cannot_be_renamed(dropping):
    with pytest.raises(MigrationError, match="there is no old to rename"):
        dropping.schema.apply(WANTED | {"vectorConfig": KEPT | {"moved": OWN}}, rename={"Drop.old": "moved"})


def replace(client, item):
    client.data_object.replace(item)


def import_again(client, item):
    assert client.batch.import_objects([item], type(item), uuid=lambda each: each.uuid).failed == []


def delete_and_upsert(client, item):
    client.data_object.delete(uid(0), "Drop")
    assert client.batch.update_objects(type(item), [item], upsert=True).failed == []


@pytest.mark.parametrize("write", [replace, import_again, delete_and_upsert])
def test_a_typed_object_that_was_read_is_written_with_its_other_vectors(dropping, write):
    item = dropping.data_object.get_by_id(uid(0), class_name=typed_class(dropping, "Drop"), with_vector=True)
    item.number = 7

    write(dropping, item)

    assert stored(dropping, "Drop")[uid(0)] == {"number": 7}
    assert stored(dropping, "Drop", "vectors")[uid(0)] == VECTORS[uid(0)]
