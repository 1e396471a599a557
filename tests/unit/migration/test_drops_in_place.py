"""When `schema.apply` drops a named vector in place, and how long it waits for the server."""

from dataclasses import replace

import pytest

import weaviate
from tests.support.definitions import classes_like, stored, uid
from tests.support.stand_ins import ScriptedLocalMode, answer, connection_over
from weaviate.exceptions import UnexpectedStatusCodeException
from weaviate.schema import Schema

OWN = {"vectorizer": {"none": {}}}
WANTED = {"class": "Note", "vectorConfig": {"new": OWN}}
DROP = ["Note.old"]
KEPT = {uid(1): {"new": [3, 4]}}


@pytest.fixture
def server():
    return ScriptedLocalMode()


@pytest.fixture
def client(server):
    with weaviate.Client("http://localhost:8080", transport=server) as connected:
        connected.schema.create_class({"class": "Note", "vectorConfig": {"old": OWN, "new": OWN}})
        connected.data_object.create({}, "Note", uid(1), {"old": [1, 2], "new": [3, 4]})
        yield connected


def schema_of(server, clock, version="1.40.0"):
    connection = connection_over(server, clock=clock)
    connection.server_version, connection.apis.choice = version, "graphql"
    server.answers["/v1/meta"] = answer(200, {"version": version})
    return Schema(connection)


@pytest.mark.parametrize(("version", "name"), [("1.39.18", "Note_v2"), ("1.40.0", "Note")])
def test_only_older_servers_get_a_copy(server, client, clock, version, name):
    schema_of(server, clock, version).apply(WANTED, drop=DROP)

    assert (classes_like(client, "Note"), stored(client, "Note", "vectors")) == ([name], KEPT)


def test_a_copy_that_began_before_an_upgrade_of_the_server_is_finished(server, client, clock):
    schema_of(server, clock, "1.39.18").apply(WANTED, drop=DROP, switch=False)

    plan = schema_of(server, clock).apply(WANTED, drop=DROP)

    assert "continue the unfinished copy Note_v2" in str(plan)
    assert (classes_like(client, "Note"), stored(client, "Note", "vectors")) == (["Note_v2"], KEPT)


@pytest.mark.parametrize(
    ("status", "cost"), [(400, "copy"), (403, "call"), (404, "copy"), (405, "copy"), (422, "call"), (501, "copy")]
)
def test_a_preview_asks_for_the_endpoint(server, client, status, cost):
    server.answers["/vectors/-/index"] = answer(status)

    (plan,) = client.schema.diff(WANTED, drop=DROP).classes

    assert [change.takes for change in plan.changes] == [cost]


@pytest.mark.parametrize(("path", "status"), [("/vectors/-/index", 401), ("/vectors/old/index", 403)])
def test_a_refusal_is_raised_and_the_vector_stays(server, client, path, status):
    server.answers[path] = answer(status)

    with pytest.raises(UnexpectedStatusCodeException, match=str(status)):
        client.schema.apply(WANTED, drop=DROP)

    assert stored(client, "Note", "vectors")[uid(1)].keys() == {"old", "new"}


@pytest.mark.parametrize(("seconds", "waited"), [(30, 30), (5000, 600)])
def test_the_run_waits_for_the_end_of_the_drop_for_ten_minutes(server, client, clock, caplog, seconds, waited):
    end = clock() + seconds

    def drop_slowly(request, send):
        response = send(request)
        if (request.method, request.target) != ("GET", "/v1/schema/Note") or clock() >= end:
            return response
        definition = response.json()
        definition["vectorConfig"].setdefault("old", OWN | {"vectorIndexType": "none"})
        return replace(response, content=answer(200, definition).content)

    server.script = drop_slowly

    schema_of(server, clock).apply(WANTED, drop=DROP)

    assert sum(clock.slept) == waited
    assert ("still removing the vector old" in caplog.text) == (seconds > waited)
