"""What the tally of a refill counts and stores, and when it objects to the delete of the copy."""

import json
import time
from dataclasses import replace

import pytest

from tests.support.definitions import ONE, THREE, TWO
from tests.support.migrations import TALLY, WANTED
from tests.support.stand_ins import ScriptedLocalMode, connection_over
from weaviate.migration.checkpoints import Checkpoint, CheckpointKeeper, CopyOrder, create_checkpoint_class, read_record
from weaviate.migration.checks.tally import RefillTally

DAY = 86_400
NOW = 1_893_456_000  # 2030-01-01T00:00:00Z


@pytest.fixture(autouse=True)
def _fixed_time(monkeypatch):
    monkeypatch.setattr(time, "time", lambda: NOW)


def page(*uuids):
    return {uuid: {"id": uuid} for uuid in uuids}


class Refill:
    """Calls a tally as a migration does. The keywords are the settings of a time to live."""

    def __init__(self, **ttl):
        definition = WANTED | {"objectTtlConfig": {"enabled": bool(ttl), **ttl}}
        order = CopyOrder("", "Article", "Article", "Article_v2", True, definition, {}, {}, [])
        self.keeper = CheckpointKeeper("Article", Checkpoint(order, {}), "test", 0)
        self.tally = RefillTally(self.keeper)
        self.server = ScriptedLocalMode()
        self.run = connection_over(self.server).run
        self.run(create_checkpoint_class("Article"))

    def prove(self, *pages, tenants=(None,)):
        self.tally.begin_round(tenants)
        for each in pages:
            self.tally.note_held(each)
        self.run(self.tally.save())
        if tenants != (None,):
            self.run(self.tally.note_tenants(tenants))

    def read(self, *uuids, tenant=None):
        self.run(self.tally.note_read(tenant, page(*uuids)))
        self.move_cursor(uuids[-1], tenant)

    def move_cursor(self, uuid, tenant=None):
        self.keeper.state = replace(self.keeper.state, refilled_to=(tenant or "", uuid))

    def resume(self):
        self.tally = RefillTally(self.keeper)
        self.run(self.tally.resume())

    def stored(self):
        return json.loads(self.run(read_record("Article", TALLY))["properties"]["state"])


def test_the_record_keeps_its_stored_format():
    refill = Refill()
    proved = {"at": NOW, "objects": 3, "tenants": 2, "read_tenants": 2, "read": {}, "skipped": 0}

    refill.prove(page(ONE, TWO), page(ONE), tenants=["a", "b"])
    assert refill.stored() == proved

    refill.read(ONE, TWO, tenant="a")
    refill.read(ONE, tenant="b")
    assert refill.stored() == proved | {"read": {f"a{TWO}": 2, f"b{ONE}": 3}}


def test_only_the_last_proof_counts():
    refill = Refill()
    refill.prove(page(ONE, TWO, THREE))

    refill.prove(page(ONE, TWO))
    refill.resume()

    assert refill.tally.shortfall() == "0 of 2 objects"


def test_a_page_that_is_read_again_after_a_crash_counts_once():
    refill = Refill()
    refill.prove(page(ONE, TWO, THREE))
    refill.read(ONE)
    refill.run(refill.tally.note_read(None, page(TWO)))

    refill.resume()

    refill.read(TWO)
    assert refill.tally.shortfall() == "2 of 3 objects"
    refill.read(THREE)
    assert refill.tally.shortfall() is None


def test_a_refill_that_starts_over_is_counted_anew():
    refill = Refill()
    refill.prove(page(ONE, TWO))
    refill.read(ONE, TWO)

    refill.move_cursor("")
    refill.read(TWO)

    assert refill.tally.shortfall() == "1 of 2 objects"


@pytest.mark.parametrize(("found", "shortfall"), [(["a"], "1 of 2 tenants"), (["a", "b"], None)])
def test_empty_tenants_count_too(found, shortfall):
    refill = Refill()
    refill.prove(tenants=["a", "b"])

    refill.run(refill.tally.note_tenants(found))
    refill.resume()

    assert refill.tally.shortfall() == shortfall


@pytest.mark.parametrize("is_last", [True, False])
@pytest.mark.parametrize("listed", [[ONE], [ONE, TWO]], ids=["short", "whole"])
def test_a_removed_tenant_counts_once_however_often_it_is_skipped(listed, is_last):
    refill = Refill(deleteOn="until")
    refill.prove(page(THREE), page(ONE, TWO), tenants=["a", "b"])
    if is_last:
        refill.read(THREE, tenant="a")

    for _ in range(2):
        refill.run(refill.tally.resume())
        for uuid in listed:
            refill.tally.note_skipped(page(uuid))
    if not is_last:
        refill.read(THREE, tenant="b")
    refill.run(refill.tally.end_refill())

    refill.resume()
    assert (refill.tally.shortfall() is None) == (TWO in listed)


def test_numbers_that_the_run_knows_cost_no_request():
    refill = Refill()
    refill.prove(page(ONE))
    refill.server.requests.clear()

    refill.run(refill.tally.resume())
    refill.run(refill.tally.note_tenants([]))

    assert refill.server.requests == []


def test_a_copy_that_an_earlier_release_has_proved_gets_no_objection():
    refill = Refill(deleteOn="until")

    refill.resume()
    refill.run(refill.tally.note_tenants(["a"]))
    refill.read(ONE, tenant="a")
    refill.tally.note_skipped(page(TWO))
    refill.run(refill.tally.end_refill())

    assert refill.tally.shortfall() is None


def test_a_cursor_that_an_earlier_release_has_moved_gets_no_objection():
    refill = Refill()
    refill.prove(page(ONE, TWO))

    refill.move_cursor(ONE)
    refill.read(TWO)

    assert refill.tally.shortfall() is None


@pytest.mark.parametrize(
    ("ttl", "seconds", "is_compared"),
    [({"deleteOn": "until"}, DAY, True), ({"deleteOn": "until"}, DAY + 1, False), ({}, 30 * DAY, True)],
)
def test_the_count_of_objects_that_can_expire_holds_for_a_day(ttl, seconds, is_compared, monkeypatch):
    refill = Refill(**ttl)
    refill.prove(page(ONE))

    monkeypatch.setattr(time, "time", lambda: NOW + seconds)
    refill.run(refill.tally.end_refill())

    assert bool(refill.tally.shortfall()) == is_compared


def test_the_count_of_tenants_still_holds_after_that_day(monkeypatch):
    refill = Refill(deleteOn="until")
    refill.prove(page(ONE), tenants=["a", "b"])
    refill.run(refill.tally.note_tenants(["a"]))

    monkeypatch.setattr(time, "time", lambda: NOW + DAY + 1)
    refill.run(refill.tally.end_refill())

    assert refill.tally.shortfall() == "1 of 2 tenants"


@pytest.mark.parametrize(
    ("date", "days", "counted"),
    [
        (None, 0, 1),
        ("2030-01-02T23:59:59Z", 0, 0),
        ("2030-01-03T00:00:01Z", 0, 1),
        ("2029-12-23T12:00:00Z", 10, 0),
        ("2029-12-24T12:00:00Z", 10, 1),
        ("9999-12-31T00:00:00Z", 0, 0),
        ("0000-01-01T00:00:00Z", 0, 0),
        ("1970-01-01T00:00:00.5Z", 10**7, 1),
        ("2200-01-01T00:00:00Z", -(10**7), 0),
    ],
)
def test_an_object_that_may_expire_within_two_days_is_not_counted(date, days, counted):
    refill = Refill(deleteOn="until", defaultTtl=days * DAY)
    objects = {ONE: {"properties": {"until": date}}}

    refill.prove(objects)
    refill.run(refill.tally.note_read(None, objects))

    assert refill.stored()["objects"] == refill.stored()["read"][ONE] == counted


@pytest.mark.parametrize("timestamp", ["creationTimeUnix", "lastUpdateTimeUnix"])
@pytest.mark.parametrize(("seconds", "counted"), [(2 * DAY, 0), (2 * DAY + 1, 1)])
def test_the_same_holds_if_the_time_counts_from_a_timestamp(timestamp, seconds, counted):
    refill = Refill(deleteOn=f"_{timestamp}", defaultTtl=seconds)

    refill.prove({ONE: {timestamp: 1000 * NOW}})

    assert refill.stored()["objects"] == counted
