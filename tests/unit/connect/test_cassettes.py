"""A vcrpy cassette plays although it lacks the checks for lost shards and for named vectors."""

from contextlib import contextmanager
from uuid import UUID

import httpx2
import pydantic
import pytest

import weaviate
from tests.support.blocking_facade import blocking_client
from tests.support.cassettes import imported_vcr  # noqa: F401 - a fixture
from tests.support.definitions import typed
from tests.support.stand_ins import DisguisedLocalMode, answer, serving
from weaviate._core.server_faults import Fault
from weaviate.connect import Deadline

pytestmark = pytest.mark.large_package

TIDES = {"path": ["title"], "operator": "Equal", "valueText": "Tides"}
ROWS = [{"id": str(UUID(int=number)), "title": "Waves" if number % 50 else "Tides"} for number in range(1, 121)]
JOBS = {
    "iterate": lambda client: list(client.data_object.iterate("Note", include=["vector"])),
    "iterate by a filter": lambda client: list(client.data_object.iterate("Note", where=TIDES)),
    "get": lambda client: client.data_object.get(class_name="Note", with_vector=True),
    "export": lambda client: client.data_object.export("Note", vectors=True, parallel=1).to_dicts(),
    "update": lambda client: client.batch.update_objects("Note", {"title": "Gulls"}, where=TIDES, parallel=1).updated,
    "delete all": lambda client: client.batch.delete_objects("Note", TIDES, all=True)["results"],
    "delete exact": lambda client: client.batch.delete_objects("Note", TIDES, exact=True)["results"],
    "skip": lambda client: client.batch.import_objects([{"id": UUID(int=999)}], "Note", if_exists="skip").stored,
}


@contextmanager
def server_with_notes(version, shards):
    """Serve notes that have no value for their named vector, so that they look like those of another node."""
    server = DisguisedLocalMode(answers={"/v1/meta": answer(200, {"version": version, "modules": {}})})
    near = weaviate.Client(":memory:", transport=server.local)
    vectors = {"body": {"vectorizer": {"none": {}}, "vectorIndexType": "flat"}}
    settings = {"vectorConfig": vectors, "shardingConfig": {"desiredCount": shards}}
    near.schema.create_class({"class": "Note", "properties": typed(title="text"), **settings})
    near.batch.import_objects(ROWS, "Note")
    with serving(lambda request: server.send(request, Deadline())) as url:
        yield url


@contextmanager
def without_checks():
    never = Fault("", first=((9,),))
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr("weaviate._server.shard_check.SKIPPED_SHARDS", never)
        patch.setattr("weaviate._server.listed_vectors.VECTORS_ON_OTHER_NODE", never)
        yield


def run(job, url, *, is_asyncio=False):
    """Run a job, and then the calls whose recorded responses a check could have used up."""
    connect = blocking_client if is_asyncio else weaviate.Client
    transport = httpx2.AsyncHTTPTransport() if is_asyncio else httpx2.HTTPTransport()
    with connect(url=url, transport=transport) as client:
        return [
            JOBS[job](client),
            client.schema.get("Note"),
            client.schema.get_class_shards("Note"),
            client.query.get("Note", ["title"]).with_limit(1).do(),
        ]


@pytest.mark.parametrize("job", JOBS)
@pytest.mark.parametrize(("shards", "is_asyncio"), [(1, False), (3, False), (3, True)])
@pytest.mark.parametrize("version", ["1.35.23", "1.39.0"])
def test_a_cassette_without_the_checks_plays(job, shards, is_asyncio, version, vcr, tmp_path):
    with server_with_notes(version, shards) as url, without_checks(), vcr.use_cassette(tmp_path / "old.yaml"):
        recorded = run(job, url, is_asyncio=is_asyncio)

    with vcr.use_cassette(tmp_path / "old.yaml") as cassette:
        assert run(job, url, is_asyncio=is_asyncio) == recorded
        assert cassette.all_played


def test_a_cassette_without_the_look_up_for_erased_values_plays(vcr, tmp_path):
    path = tmp_path / "notes.csv"
    path.write_text(f"id,title\n{UUID(int=1)},Gulls\n")

    def load(url, *, repairs):
        with weaviate.Client(url, transport=ForwardingTransport()) as client:
            return client.with_options(repairs=repairs).batch.import_objects(path, "Note").stored

    class ForwardingTransport(httpx2.HTTPTransport):
        only_forwards = True

    with server_with_notes("1.37.14", 1) as url, vcr.use_cassette(tmp_path / "old.yaml"):
        load(url, repairs=False)

    with vcr.use_cassette(tmp_path / "old.yaml") as cassette:
        assert load(url, repairs=True) == 1
        assert cassette.all_played


def test_a_cassette_without_the_look_up_for_computed_fields_plays(vcr, tmp_path):
    class Note(pydantic.BaseModel):
        title: str

        @pydantic.computed_field
        def length(self) -> int:
            return len(self.title)

    def update(url, note):
        with weaviate.Client(url, transport=httpx2.HTTPTransport()) as client:
            client.data_object.update(note, "Note", UUID(int=1))

    with server_with_notes("1.39.0", 1) as url, vcr.use_cassette(tmp_path / "old.yaml"):
        update(url, {"title": "Gulls"})

    with vcr.use_cassette(tmp_path / "old.yaml") as cassette:
        update(url, Note(title="Gulls"))
        assert cassette.all_played


@pytest.mark.each_commit
def test_a_new_cassette_has_the_checks(vcr, tmp_path):
    with server_with_notes("1.35.23", 3) as url, vcr.use_cassette(tmp_path / "new.yaml") as cassette:
        recorded = run("iterate", url)

    checks = {request.path for request in cassette.requests if ("check", "true") in request.query}
    assert checks == {"/v1/schema/Note", "/v1/schema/Note/shards", "/v1/graphql"}
    with vcr.use_cassette(tmp_path / "new.yaml"):
        assert run("iterate", url) == recorded


def test_a_job_whose_own_request_is_not_recorded_still_raises(vcr, tmp_path):
    with server_with_notes("1.39.0", 3) as url, vcr.use_cassette(tmp_path / "other.yaml"):
        run("skip", url)

    with vcr.use_cassette(tmp_path / "other.yaml"), pytest.raises(vcr.errors.CannotOverwriteExistingCassetteException):
        run("iterate", url)
