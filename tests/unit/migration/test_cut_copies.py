"""Migrations whose new class has objects that a cut has left out of its vector index."""

import pytest

from tests.support.cut_writes import NOTES, DamagedIndex, note_rows, refusing
from tests.support.definitions import classes_like, uid
from tests.support.migrations import Crash
from tests.support.stand_ins import connection_over
from weaviate.config import Retry
from weaviate.connect.peer import Peer
from weaviate.exceptions import MigrationError
from weaviate.schema import Schema

each_index = pytest.mark.parametrize("index", [{}, {"flatSearchCutoff": 0}], ids=["by a filter", "by probes"])


@pytest.fixture
def server():
    server = DamagedIndex()
    server.fill(note_rows(20))
    return server


def apply(server, index=(), **options):
    connection = connection_over(server, retry=Retry())
    connection.server_version, connection.apis.choice = "1.39.0", "graphql"
    connection.apis.peer = Peer("forwarding", "server", has_version=True)
    Schema(connection).apply(NOTES | {"vectorIndexConfig": {"distance": "l2-squared", **dict(index)}}, **options)


def kill_after_first_batch(server, index=()):
    server.cut_next_batch([uid(19)], "Note_v2")

    def crash(_):
        if server.gaps:
            raise Crash

    server.fault = crash
    with pytest.raises(Crash):
        apply(server, index)
    server.fault = lambda _: None


def test_a_migration_without_a_cut_makes_no_vector_search(server):
    apply(server)

    assert server.searches() == []


@each_index
def test_a_migration_repairs_the_objects_of_a_request_that_was_cut(server, index):
    server.cut_next_batch([uid(19)], "Note_v2")

    apply(server, index)

    assert (server.gaps, classes_like(server.near, "Note")) == (set(), ["Note_v2"])


@each_index
def test_a_resumed_migration_repairs_the_objects_of_the_killed_run(server, index):
    kill_after_first_batch(server, index)

    apply(server, index)

    assert (server.gaps, classes_like(server.near, "Note")) == (set(), ["Note_v2"])


@each_index
@pytest.mark.parametrize(
    "fault",
    [refusing("POST", "near"), refusing("PATCH", "/objects/Note_v2")],
    ids=["a refused check", "a refused repair"],
)
def test_the_original_stays_until_the_copy_is_checked_and_repaired(server, index, fault):
    kill_after_first_batch(server, index)
    server.fault = fault

    for _ in range(2):
        with pytest.raises(MigrationError, match="vector index"):
            apply(server, index)
        assert "Note" in classes_like(server.near, "Note")

    server.fault = lambda _: None
    apply(server, index)
    assert server.gaps == set()


@pytest.mark.parametrize("is_refused", [False, True])
def test_a_refill_completes_and_repairs_or_names_the_repair(server, is_refused, caplog):
    server.cut_next_batch([uid(19)], "Note")
    if is_refused:
        server.fault = refusing("POST", "nearVector")

    apply(server, alias=False)

    assert (bool(server.gaps), "call schema.repair_index('Note')" in caplog.text) == (is_refused, is_refused)
    assert classes_like(server.near, "Note") == ["Note"]
