"""`weaviate copy` to a server whose vector index lacks the objects of a killed run."""

import time

import pytest

from tests.support.cut_writes import (
    NOTES,
    DamagedIndex,
    crash_after_first_batch,
    is_batch,
    note_rows,
    refusing,
    skip_waits,
)
from tests.support.definitions import ids, stored, uid
from tests.support.stand_ins import answer, serving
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

    def run(*options):
        with (
            serving(lambda request: source.send(request, Deadline())) as source_url,
            serving(lambda request: target.send(request, Deadline())) as target_url,
        ):
            return command("copy", "--from", source_url, "--to", target_url, *options)

    return run


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_second_run_writes_the_cut_request_anew_and_a_third_writes_nothing(copy, source, target):
    target.unlinked.add(uid(8))

    assert (copy().status, target.gaps, target.unlinked, target.patched()) == (0, set(), set(), [])
    assert stored(target.near, "Note", "vector") == stored(source.near, "Note", "vector")

    target.requests.clear()
    assert (copy().status, target.batches(), target.flushes()) == (0, [], [])


@pytest.mark.stress
@pytest.mark.each_commit
def test_the_objects_of_other_requests_are_not_written_again(copy, target):
    target.fill(ROWS[10:])

    copy()

    assert set(target.reindexed) == set(ids(ROWS[:10]))


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.usefixtures("timed_jobs")
@pytest.mark.parametrize("wait", [None, lambda: time.sleep(0.5)], ids=["seen", "unseen"])
def test_a_copy_that_outlasts_a_crash_writes_the_objects_anew_whose_vectors_it_has_lost(copy, source, target, wait):
    target.gaps.clear()
    crash_after_first_batch(target, [uid(19)], wait=wait)

    assert (copy().status, target.gaps, target.patched()) == (0, set(), [])
    assert uid(19) in target.reindexed
    assert stored(target.near, "Note", "vector") == stored(source.near, "Note", "vector")


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_copy_fails_for_an_object_that_stays_out_of_the_index_after_a_crash(copy, target):
    target.gaps.clear()
    target.heals = False
    crash_after_first_batch(target, [uid(19)])

    assert copy().status == 1


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_copy_ends_with_a_flush_of_what_it_has_written(copy, target):
    copy()

    assert target.flushes() == [("Note", None)]


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_repair_does_not_hide_a_change_of_the_source(copy, source, target):
    def change_source(request):
        if is_batch(request.target) and request.method == "POST" and len(target.batches()) == 2:
            source.near.data_object.update({"number": -9}, "Note", uid(9))

    target.fault = change_source

    assert copy().status == 0
    assert stored(target.near, "Note")[uid(9)] == {"number": -9}


def test_an_object_that_is_newer_at_the_target_is_not_written(copy, target):
    target.near.data_object.update({"number": -9}, "Note", uid(9))

    copy()

    assert (target.reindexed, stored(target.near, "Note")[uid(9)]) == ([], {"number": -9})


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("number", [8, 9], ids=["a neighbor", "the gap"])
def test_an_object_that_another_program_saves_during_the_check_is_not_written(copy, target, number):
    def save(request):
        if "/shards" in request.target and sum("/shards" in each.target for each in target.requests) == 3:
            time.sleep(0.002)
            target.near.data_object.replace({"number": -1}, "Note", uid(number), vector=[1.0, 0.0, 0.0, 0.0])

    target.fault = save

    copy()

    assert stored(target.near, "Note")[uid(number)] == {"number": -1}


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_failed_repair_fails_the_copy_and_names_the_object(copy, target):
    refuse = refusing("POST", "/batch/objects")
    target.fault = lambda request: refuse(request) if len(target.batches()) > 1 else None

    done = copy()

    assert done.status == 1
    assert f"{uid(0)}: it is stored, but a write was cut off" in done.err
    assert len(stored(target.near, "Note")) == 20


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_failed_check_names_the_repair_and_the_copy_succeeds_only_on_request(copy, target):
    target.fault = refusing("POST", "nearVector")

    done = copy()

    assert (done.status, len(stored(target.near, "Note"))) == (1, 20)
    assert "call schema.repair_index('Note')" in done.err
    assert "add --accept unchecked" in done.err
    assert copy("--accept", "unchecked").status == 0


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_failed_check_is_not_forgotten_for_a_later_class(copy, source, target):
    source.near.data_object.create({}, "Zone")
    target.fault = refusing("POST", "nearVector")

    done = copy()

    assert (done.status, "add --accept unchecked" in done.err) == (1, True)


@pytest.mark.stress
@pytest.mark.each_commit
def test_an_isolated_component_with_objects_of_other_programs_is_reported_and_not_written(copy, target):
    target.fill(note_rows(1, start=50))
    target.isolated = [uid(50), uid(8)]

    done = copy()

    assert (done.status, target.reindexed, target.patched()) == (1, [], [])
    assert "call schema.repair_index('Note')" in done.err


def test_a_copy_that_fails_in_a_later_class_flushes_the_earlier_one(source, target, copy):
    source.near.schema.create_class(NOTES | {"class": "Other"})
    source.fault = lambda request: answer(401) if target.batches() and "Other" in request.target else None

    copy()

    assert ("Note", None) in target.flushes()
    assert len(stored(target.near, "Note")) == 20
