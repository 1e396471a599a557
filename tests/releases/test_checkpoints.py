"""A migration that the code of a released version began is finished, wherever that was interrupted."""

import json
import shutil
import tarfile
from contextlib import closing, suppress
from itertools import count

import pytest

import weaviate
from tests.releases.releases import FORMATS
from tests.releases.write_formats import run_release
from tests.server.text_model import MODULE, serving_model, vector_of
from tests.support.definitions import ONE, THREE, TWO
from tests.support.indexes import assert_searchable
from tests.support.migrations import CONVERTED, OLD, UNCHANGED, WANTED, Crash
from tests.support.servers import NEWEST
from tests.support.stand_ins import Clock, ScriptedLocalMode, connection_over
from weaviate import classes
from weaviate._core.marks import CHECKPOINT_UUID
from weaviate.exceptions import MigrationError
from weaviate.schema import Schema

pytestmark = pytest.mark.tools


@pytest.fixture(scope="module")
def sample(tmp_path_factory):
    """Return a function that unpacks the local files which a release has left at the moments of its migrations."""

    def unpack(name):
        folder = tmp_path_factory.mktemp("checkpoints")
        with tarfile.open(FORMATS / "checkpoints" / f"{name}.tar.xz") as packed:
            packed.extractall(folder, filter="data")
        return folder

    return unpack


@pytest.fixture(scope="module")
def interrupted(sample):
    """The files of version 0.3.0, whose checkpoints have format 1."""
    return sample("0.3.0")


@pytest.fixture(scope="module")
def in_format_2(sample):
    return sample("0.4.0")


def opened(file, folder):
    return weaviate.Client(path=shutil.copy(file, folder))


def objects(client, name="Article", tenant=None):
    items = client.data_object.iterate(name, include=["vector"], tenant=tenant)
    return {item["id"]: (item["properties"], item.get("vector")) for item in items}


@pytest.mark.parametrize(
    ("release", "least"),
    [
        pytest.param("0.3.0", 50, marks=pytest.mark.each_commit),
        pytest.param("0.4.0", 25, marks=pytest.mark.each_commit),
        ("0.7.0", 50),
        ("0.8.0", 50),
        ("0.9.0", 50),
        ("0.13.0", 25),
        ("0.17.0", 35),  # the last version whose refills have no tally
        ("0.18.0", 35),
        ("0.19.0", 35),
        pytest.param("0.23.0", 35, marks=pytest.mark.each_commit),
    ],
)
def test_every_checkpoint_continues(release, least, sample, tmp_path):
    files = sorted(sample(release).glob("*.db"))
    assert len(files) > least
    for file in files:
        way, tenant, _ = file.stem.split(",")
        name = {"new alias": "Article_v2", "moved alias": "Article_v3"}.get(way, "Article")
        with opened(file, tmp_path) as client:
            client.schema.apply(WANTED, alias=way.endswith("alias"))

            assert objects(client, tenant=tenant or None) == CONVERTED, file.name
            assert [item["class"] for item in client.schema.get()["classes"]] == [name], file.name
            if tenant:
                statuses = {each.name: each.activity_status for each in client.schema.get_class_tenants("Article")}
                assert statuses == {"a": "HOT", "z": "COLD"}, file.name


def finish_with_kept_class(file):
    """Apply the schema as on a server, and return the seconds until the run makes the kept class writable, or None."""
    clock = Clock()
    started = clock()
    thaws = []

    def record(request, send):
        if b'"READY"' in (request.content or b""):
            thaws.append(clock() - started)
        return send(request)

    network = ScriptedLocalMode(record, path=file)
    with closing(network.local):
        connection = connection_over(network, clock=clock)
        connection.server_version, connection.apis.choice = "1.39.0", "graphql"
        Schema(connection).apply(WANTED, keep_old=True)
    return max(thaws, default=None)


@pytest.mark.parametrize("tenant", ["", "a"])
def test_a_run_of_0_19_0_with_keep_old_is_finished_after_the_wait(tenant, sample):
    files = sorted(sample("0.19.0-keep-old").glob(f"moved alias,{tenant},*.db"))

    waits = [seconds for seconds in map(finish_with_kept_class, files) if seconds is not None]

    assert len(waits) > 10
    assert min(waits) >= 5
    for file in files:
        with weaviate.Client(path=file) as client:
            assert class_names(client) == ["Article_v2", "Article_v3"], file.name
            assert objects(client, tenant=tenant or None) == CONVERTED, file.name
            assert objects(client, "Article_v2", tenant or None) == UNCHANGED, file.name


def write_later(client, kind, tenant):
    """Write as an application does after the interruption, and return the objects that must stay."""
    if kind == "update":
        client.data_object.update({"words": 7}, "Article", ONE, tenant=tenant)
    elif kind == "delete":
        client.data_object.delete(ONE, "Article", tenant=tenant)
    else:
        with client.batch as batch:
            for uuid in (ONE, TWO, THREE):
                batch.add_data_object({"words": 7}, "Article", uuid, [7], tenant=tenant)
    return objects(client, tenant=tenant)


def class_names(client):
    return sorted(item["class"] for item in client.schema.get()["classes"])


@pytest.mark.parametrize("kind", ["update", "import"])
@pytest.mark.parametrize("moment", ["moved alias,a,16", "refill,a,19", "refill,a,22", "alias to class,,16"])
def test_a_switch_of_0_4_0_is_finished_after_later_writes(moment, kind, in_format_2, tmp_path):
    way, tenant, _ = moment.split(",")
    with opened(in_format_2 / f"{moment}.db", tmp_path) as client:
        assert len(class_names(client)) > 2
        written = write_later(client, kind, tenant or None)

        client.schema.apply(WANTED, alias=way == "moved alias")

        assert objects(client, tenant=tenant or None) == written != CONVERTED
        assert len(class_names(client)) == 1


@pytest.mark.parametrize("moment", ["refill,a,19", "refill,a,22"])
def test_a_refill_of_0_4_0_is_finished_once_later_deletes_are_accepted(moment, in_format_2, tmp_path):
    with opened(in_format_2 / f"{moment}.db", tmp_path) as client:
        written = write_later(client, "delete", "a")

        with pytest.raises(MigrationError, match=r"1 deleted.*--accept writers"):
            client.schema.apply(WANTED, alias=False)
        client.schema.apply(WANTED, alias=False, accept=["writers"])

        assert (objects(client, tenant="a"), class_names(client)) == (written, ["Article"])


def test_a_class_that_replaced_a_refill_of_0_4_0_keeps_its_writes_and_gets_the_other_objects(in_format_2, tmp_path):
    with opened(in_format_2 / "refill,a,22.db", tmp_path) as client:
        client.schema.delete_class("Article")
        client.schema.create_class(WANTED | {"multiTenancyConfig": {"enabled": True}})
        client.schema.add_class_tenants("Article", ["a", "z"])
        client.data_object.create({"words": 7}, "Article", ONE, [7], tenant="a")

        for _ in range(2):
            with pytest.raises(MigrationError, match="Keep Article, which has the later writes"):
                client.schema.apply(WANTED, alias=False, accept=["writers"])
        kept = client.data_object.export("Article_v2", vectors=True, tenant="a")
        client.batch.import_objects(kept, "Article", tenant="a", if_exists="skip")
        client.schema.apply(WANTED, alias=False, accept=["writers"])

        assert objects(client, tenant="a") == CONVERTED | {ONE: ({"words": 7}, [7.0])}
        assert class_names(client) == ["Article"]


def test_a_run_of_0_6_0_that_guessed_the_new_name_of_a_vector_is_finished(sample):
    wanted = {"class": "Article", "vectorConfig": {"content": {"vectorizer": {"none": {}}}}}

    with weaviate.Client(path=sample("0.6.0-vector") / "begun.db") as client:
        assert "continue the unfinished copy" in str(client.schema.apply(wanted))

        (item,) = client.data_object.iterate("Article", include=["vector"])
        assert (item["vectors"], class_names(client)) == ({"content": [7.0]}, ["Article_v2"])


@pytest.mark.each_commit
def test_a_copy_that_0_24_0_began_for_a_typed_class_is_continued(sample):
    """A new copy would embed every object again."""

    class Article(classes.Model):
        __collection__ = "Article"
        __settings__ = '{"vectorizer": "none"}'
        words = classes.Int("words")

    with weaviate.Client(path=sample("0.24.0-typed") / "begun.db") as client:
        assert "continue the unfinished copy" in str(client.schema.apply(Article))

        assert (objects(client), class_names(client)) == ({ONE: ({"words": 7}, [7.0])}, ["Article_v2"])


STUCK_PROGRAM = """
import json, sys, pytest, weaviate
from weaviate._server import patience

patience.LONG_WAITS = 0  # give up at once, and not after minutes
with weaviate.Client(sys.argv[1]) as client:
    with pytest.raises(weaviate.exceptions.MigrationError, match="Article is not available"):
        client.schema.apply(json.loads(sys.argv[2]), alias=False, accept=["writers"])
"""


def test_a_class_that_0_12_0_deleted_and_could_not_create_again_comes_back(server, tmp_path):
    """That state needs a real server, so it has no sample, and the release has to run."""
    wanted = OLD | {"vectorizer": "none", "vectorConfig": {"meaning": {"vectorizer": {MODULE: {}}}}}
    with serving_model() as settings:
        url = server(NEWEST, settings).url
        with weaviate.Client(url) as client:
            client.schema.create_class(OLD)
            client.data_object.create({"words": "tides"}, "Article", ONE, [7])
            try:
                run_release("0.12.0", STUCK_PROGRAM, tmp_path, url, json.dumps(wanted))
            except LookupError as error:
                pytest.skip(str(error))
            assert class_names(client) == ["Article_migration", "Article_v2"]

            client.schema.apply(wanted, alias=False, accept=["writers"])

            (item,) = client.data_object.iterate("Article", include=["vector"])
            assert (item["properties"], class_names(client)) == ({"words": "tides"}, ["Article"])
            assert (item["vector"], item["vectors"]) == ([7], {"meaning": vector_of("tides")})
            assert_searchable(client, "Article")


RQ = {"vectorIndexConfig": {"rq": {"enabled": True}}}


def kill_refill(file, definition, last_write):
    """Kill a refill after a number of writes, and return the requests that it has sent."""
    with weaviate.Client(path=file) as client:
        client.schema.create_class(definition)
        for number, uuid in enumerate([ONE, TWO], 1):
            client.data_object.create({"words": str(number)}, "Article", uuid, [number])
    writes = []

    def crash(request, send):
        if len(writes) == last_write:
            raise Crash
        if request.method != "GET" and request.target.startswith(("/v1/schema", "/v1/objects", "/v1/batch")):
            writes.append(f"{request.method} {request.target}")
        return send(request)

    network = ScriptedLocalMode(crash, path=file)
    with suppress(Crash):
        weaviate.Client(":memory:", transport=network).schema.apply(WANTED, alias=False)
    network.local.close()
    return writes


def killed_refills(folder, definition):
    """Return a file for each moment of a refill, before and after it has deleted the class."""
    files = {}
    for number in count(1):
        file = folder / f"{number}.db"
        writes = kill_refill(file, definition, number)
        if "DELETE /v1/schema/Article_migration" in writes:
            break
        files[file] = "DELETE /v1/schema/Article" in writes
    assert set(files.values()) == {False, True}
    return list(files)


def test_a_refill_with_rq_is_finished_wherever_it_was_killed(tmp_path):
    for file in killed_refills(tmp_path, OLD | RQ):
        with weaviate.Client(path=file) as client:
            client.schema.apply(WANTED, alias=False)

            assert (objects(client), class_names(client)) == (CONVERTED, ["Article"]), file.name


@pytest.mark.parametrize("release", ["0.13.0", pytest.param("0.14.0", marks=pytest.mark.each_commit)])
def test_a_refill_with_rq_that_a_release_began_is_finished(release, sample):
    files = sorted(sample(f"{release}-rq").glob("*.db"))
    assert len(files) > 5
    for file in files:
        with weaviate.Client(path=file) as client:
            client.schema.apply(WANTED, alias=False)

            stored = client.schema.get("Article")
            assert (objects(client), class_names(client)) == (CONVERTED, ["Article"]), file.name
            assert stored["vectorIndexConfig"]["rq"]["enabled"]
            assert not stored.get("description")


@pytest.mark.smoke
@pytest.mark.parametrize(
    ("name", "moment", "number"),
    [("0.3.0", "alias to class,,08", 1), ("0.4.0", "alias to class,,16", 2), ("0.14.0-rq", "alias to class,,16", 3)],
)
def test_each_format_has_a_sample_that_is_finished(name, moment, number, sample):
    with weaviate.Client(path=sample(name) / f"{moment}.db") as client:
        stored = client.data_object.get_by_id(CHECKPOINT_UUID, class_name="Article_migration")

        client.schema.apply(WANTED, alias=False)

        assert json.loads(stored["properties"]["state"]).get("format", 1) == number
        assert (objects(client), class_names(client)) == (CONVERTED, ["Article"])


def test_its_copy_follows_a_delete(interrupted, tmp_path):
    with opened(interrupted / "new alias,,08.db", tmp_path) as client:
        assert objects(client, "Article_v2") == CONVERTED
        client.data_object.delete(TWO, "Article")

        assert "continue the unfinished copy" in str(client.schema.apply(WANTED))
        assert objects(client) == {ONE: CONVERTED[ONE]}


def test_a_class_of_the_user_in_place_of_its_copy_is_left_alone(interrupted, tmp_path):
    with opened(interrupted / "new alias,,08.db", tmp_path) as client:
        client.schema.delete_class("Article_v2")
        client.schema.create_class(WANTED | {"class": "Article_v2"})
        client.data_object.create({}, "Article_v2", THREE)

        client.schema.apply(WANTED)

        assert (objects(client), list(objects(client, "Article_v2"))) == (CONVERTED, [THREE])


@pytest.mark.smoke
def test_a_checkpoint_in_format_1_does_not_claim_a_class_of_the_user(client):
    """The checkpoint only has the number of that format, so this test needs no code of a release."""
    client.schema.create_class(OLD)
    client.data_object.create({"words": "1"}, "Article", ONE, [1])
    client.schema.apply(WANTED, switch=False)
    stored = client.data_object.get_by_id(CHECKPOINT_UUID, class_name="Article_migration")
    state = json.loads(stored["properties"]["state"]) | {"format": 1}
    client.data_object.update({"state": json.dumps(state)}, "Article_migration", CHECKPOINT_UUID)
    client.schema.delete_class("Article_v2")
    client.schema.create_class(WANTED | {"class": "Article_v2"})
    client.data_object.create({}, "Article_v2", THREE)

    client.schema.apply(WANTED)

    assert (objects(client), list(objects(client, "Article_v2"))) == ({ONE: CONVERTED[ONE]}, [THREE])
