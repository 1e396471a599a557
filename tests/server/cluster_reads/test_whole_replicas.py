"""Reads leave every replica of 1.30 whole. tests/programs/reads_keep_replicas.py runs all calls, on any version."""

import pytest

import weaviate
from tests.programs.three_nodes import NODES
from tests.server.cluster_reads.stale_replicas import UUIDS, Case, notes_on_cluster
from tests.support.pages import blocks
from tests.support.paths import ROOT

pytestmark = pytest.mark.starts_server("1.30")

SERVER_BUGS = ROOT / "docs" / "reference" / "server-bugs.md"
PROTECTED = [
    Case("data_object.export", "QUORUM"),
    Case("data_object.iterate:where", "ALL"),
    Case("batch.delete_objects:dry_run", None),
    Case("query.get:where", "ALL"),
]
UNPROTECTED = [case._replace(repairs=False) for case in PROTECTED]
TO_RESTORE = Case("data_object.iterate", "ALL", repairs=False)
LINKED = Case("data_object.export", "ALL")


@pytest.fixture(scope="module")
def notes(tmp_path_factory):
    cases = [*PROTECTED, *UNPROTECTED, TO_RESTORE, LINKED]
    with notes_on_cluster("1.30", tmp_path_factory.mktemp("nodes"), cases) as notes:
        notes.begin_outage()
        notes.end_outage()
        yield notes


@pytest.mark.parametrize("case", PROTECTED, ids=lambda case: case.call)
def test_a_read_after_an_outage_leaves_every_replica_whole(notes, case):
    outcome = notes.damage_by(case, [0])

    assert outcome.stale
    assert not outcome.damaged


@pytest.mark.parametrize("case", UNPROTECTED, ids=lambda case: case.call)
def test_without_the_workaround_the_same_read_does_damage(notes, case):
    assert notes.damage_by(case, [0]).damaged


def test_a_read_after_a_batch_of_references_leaves_every_replica_whole(notes):
    notes.add_references(LINKED)

    assert not notes.damage_by(LINKED, NODES).damaged


def test_the_manual_finds_damaged_objects_and_its_advice_restores_them(notes):
    [program] = (text for _, code in blocks(SERVER_BUGS) if "def find_damaged" in (text := "\n".join(code)))
    names = {}
    exec(program, names)
    name = notes.classes[TO_RESTORE]
    notes.write(name, UUIDS[6:18], "ALL")
    damaged = notes.damage_by(TO_RESTORE, [0]).damaged
    replicas = notes.replicas(TO_RESTORE)

    with weaviate.Client(notes.nodes.urls[0]) as client:
        found = list(names["find_damaged"](client, name))

        assert found == sorted(damaged) == [*UUIDS[:6], *UUIDS[18:]]
        assert notes.replicas(TO_RESTORE) == replicas

        for uuid in found:
            client.data_object.delete(uuid, name, consistency_level="ALL")
        with client.batch(consistency_level="ALL") as batch:
            for uuid in found:
                batch.add_data_object(replicas[0][uuid]["properties"], name, uuid, replicas[0][uuid]["vector"])

        assert list(names["find_damaged"](client, name)) == []
    assert notes.damage_by(TO_RESTORE, NODES) == (set(), set())
