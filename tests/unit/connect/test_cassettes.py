"""vcrpy records the requests of a default client, and plays them again without the server."""

from contextlib import contextmanager
from uuid import UUID

import pytest
import vcr

import weaviate
from tests.support.blocking_facade import blocking_client
from tests.support.definitions import typed
from tests.support.stand_ins import DisguisedLocalMode, answer, serving
from weaviate.connect import Deadline

pytestmark = pytest.mark.large_package

MATCH_ON = ["method", "uri", "body"]
TIDES = {"path": ["title"], "operator": "Equal", "valueText": "Tides"}
ROWS = [{"id": str(UUID(int=number)), "title": "Waves" if number % 50 else "Tides"} for number in range(1, 121)]
JOBS = {
    "iterate": lambda client: list(client.data_object.iterate("Note", include=["vector"])),
    "iterate by a filter": lambda client: list(client.data_object.iterate("Note", where=TIDES)),
    "get": lambda client: client.data_object.get(class_name="Note", with_vector=True),
    "export": lambda client: client.data_object.export("Note", vectors=True, parallel=1).to_dicts(),
    "update": lambda client: client.batch.update_objects("Note", {"title": "Gulls"}, where=TIDES, parallel=1).updated,
    "delete": lambda client: client.data_object.delete(UUID(int=1), "Note"),
    "delete all": lambda client: client.batch.delete_objects("Note", TIDES, all=True)["results"],
    "delete exact": lambda client: client.batch.delete_objects("Note", TIDES, exact=True)["results"],
    "skip": lambda client: client.batch.import_objects([{"id": UUID(int=999)}], "Note", if_exists="skip").stored,
}


@contextmanager
def server_with_notes(version="1.39.0"):
    """Serve notes in three shards, without their named vector, so that jobs send their checks. Yield URL and server."""
    server = DisguisedLocalMode(answers={"/v1/meta": answer(200, {"version": version, "modules": {}})})
    near = weaviate.Client(":memory:", transport=server.local)
    vectors = {"body": {"vectorizer": {"none": {}}, "vectorIndexType": "flat"}}
    settings = {"vectorConfig": vectors, "shardingConfig": {"desiredCount": 3}}
    near.schema.create_class({"class": "Note", "properties": typed(title="text"), **settings})
    near.batch.import_objects(ROWS, "Note")
    with serving(lambda request: server.send(request, Deadline())) as url:
        yield url, server


def run(job, url, connect=weaviate.Client):
    """Run a job, and then the calls whose recorded responses its checks could have used up."""
    with connect(url=url) as client:
        return [
            JOBS[job](client),
            client.schema.get("Note"),
            client.schema.get_class_shards("Note"),
            client.query.get("Note", ["title"]).with_limit(1).do(),
        ]


@pytest.mark.parametrize(
    "job", [pytest.param(job, marks=[pytest.mark.each_commit] * (job == "delete")) for job in JOBS]
)
@pytest.mark.parametrize("connect", [weaviate.Client, blocking_client], ids=["blocking", "asyncio"])
@pytest.mark.parametrize("version", ["1.35.23", "1.39.0"])
def test_a_cassette_plays_without_the_server(job, connect, version, tmp_path):
    with server_with_notes(version) as (url, server):
        with vcr.use_cassette(tmp_path / "job.yaml"):
            recorded = run(job, url, connect)
        server.requests.clear()

        with vcr.use_cassette(tmp_path / "job.yaml", record_mode="none") as cassette:
            played = run(job, url, connect)

    assert (played, cassette.all_played, server.requests) == (recorded, True, [])


def test_a_request_that_the_cassette_lacks_raises_and_is_not_sent(tmp_path):
    with server_with_notes() as (url, server):
        with vcr.use_cassette(tmp_path / "get.yaml"):
            run("get", url)
        server.requests.clear()

        with (
            vcr.use_cassette(tmp_path / "get.yaml"),
            pytest.raises(vcr.errors.CannotOverwriteExistingCassetteException),
        ):
            run("delete", url)

    assert server.requests == []


@pytest.mark.parametrize("version", ["1.35.23", "1.39.0"])
def test_matching_on_the_body_gives_each_query_its_own_rows(version, tmp_path):
    def titles(url, *words):
        with vcr.use_cassette(tmp_path / "queries.yaml", match_on=MATCH_ON), weaviate.Client(url) as client:
            queries = [client.query.get("Note", ["title"]).with_where(TIDES | {"valueText": word}) for word in words]
            return [query.do()["data"]["Get"]["Note"][0]["title"] for query in queries]

    with server_with_notes(version) as (url, _):
        titles(url, "Tides", "Waves")

    assert titles(url, "Waves", "Tides") == ["Waves", "Tides"]
