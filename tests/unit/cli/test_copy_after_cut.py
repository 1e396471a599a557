"""`weaviate copy` to a server whose vector index lacks the objects of a killed run."""

import pytest

from tests.support.cut_writes import NOTES, DamagedIndex, note_rows, refusing, skip_waits
from tests.support.definitions import stored, uid
from tests.support.stand_ins import serving
from weaviate.connect import Deadline

ROWS = note_rows(20)


@pytest.fixture
def source():
    server = DamagedIndex()
    server.fill(ROWS)
    return server


@pytest.fixture
def target(source):
    server = DamagedIndex(NOTES)
    server.fill(ROWS[:10])
    server.gaps.add(uid(9))
    return server


@pytest.fixture
def copy(command, source, target, monkeypatch):
    skip_waits(monkeypatch)

    def run():
        with (
            serving(lambda request: source.send(request, Deadline())) as source_url,
            serving(lambda request: target.send(request, Deadline())) as target_url,
        ):
            return command("copy", "--from", source_url, "--to", target_url)

    return run


def test_a_second_run_repairs_the_index_and_a_third_writes_nothing(copy, target):
    assert (copy().status, target.gaps) == (0, set())
    assert (copy().status, target.patched()) == (0, [uid(9)] * 2)


def test_a_repair_does_not_hide_a_change_of_the_source(copy, source, target):
    def change_source(request):
        if request.method == "PATCH" and len(target.patched()) == 1:
            source.near.data_object.update({"number": -9}, "Note", uid(9))

    target.fault = change_source

    assert copy().status == 0
    assert stored(target.near, "Note") == stored(source.near, "Note")


def test_an_object_that_is_newer_at_the_target_is_not_written(copy, target):
    target.near.data_object.update({"number": -9}, "Note", uid(9))

    copy()

    assert (target.patched(), stored(target.near, "Note")[uid(9)]) == ([], {"number": -9})


def test_a_failed_repair_fails_the_copy_and_names_the_object(copy, target):
    target.fault = refusing("PATCH", "/objects")

    done = copy()

    assert done.status == 1
    assert f"{uid(9)}: it is stored, but a vector index lacks it" in done.err
    assert len(stored(target.near, "Note")) == 20


def test_a_failed_check_names_the_repair_and_the_copy_goes_on(copy, target, caplog):
    target.fault = refusing("POST", "nearVector")

    done = copy()

    assert (done.status, len(stored(target.near, "Note"))) == (0, 20)
    assert "call schema.repair_index('Note')" in done.err + caplog.text


def test_an_island_with_objects_of_other_programs_is_reported_and_not_written(copy, target):
    target.fill(note_rows(1, start=50))
    target.island = [uid(8), uid(50)]

    done = copy()

    assert (done.status, set(target.patched())) == (1, {uid(9)})
    assert "Rebuild the index" in done.err
