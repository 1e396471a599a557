"""The checks of a vector index that a batch makes after a cut, and that a large import makes at its end."""

import asyncio
import logging

import pytest

import weaviate
from tests.support.cut_writes import NOTES, DamagedIndex, is_batch, note_rows, refusing, skip_waits
from tests.support.definitions import ids, uid
from tests.support.stand_ins import URL, AsyncTransport, answer
from weaviate.config import Retry

ADVICE = "call schema.repair_index('Note')"
QUICK = Retry(base=0.001, cap=0.001)
LARGE = note_rows(1001)


@pytest.fixture(autouse=True)
def _no_waits(monkeypatch):
    skip_waits(monkeypatch)


def add_rows(batch, rows):
    for row in rows:
        batch.add_data_object({"number": row["number"]}, "Note", row["id"], row["vector"])


def write_block(server, rows, **settings):
    client = server.client(retry=QUICK, **settings)
    with client.batch(batch_size=100, dynamic=False, callback=None) as batch:
        add_rows(batch, rows)
    return client.batch.failed_objects


def advice(caplog, level=logging.WARNING):
    return [each.message for each in caplog.records if ADVICE in each.message and each.levelno == level]


# After a cut


def test_a_block_repairs_what_its_retry_has_left_out_of_the_index(caplog):
    server = DamagedIndex()
    server.cut_next_batch([uid(8), uid(9)])
    server.unlinked.add(uid(7))

    assert write_block(server, note_rows(10)) == []

    assert (server.gaps, server.unlinked) == (set(), set())
    assert "Note: repaired 3 objects that a vector index lacked" in caplog.messages


def test_a_block_without_a_cut_makes_no_request_but_its_batch():
    server = DamagedIndex()

    write_block(server, note_rows(10))

    others = {each.target for each in server.requests if not (is_batch(each.target) or ".well-known" in each.target)}
    assert others == {"/v1/meta"}


def test_a_cut_that_has_lost_nothing_is_followed_by_no_write_and_no_probe():
    server = DamagedIndex()
    server.cut_next_batch([])

    assert (write_block(server, note_rows(10)), server.patched(), len(server.searches())) == ([], [], 1)


@pytest.mark.parametrize("error", ["ConnectionError", "ReadTimeout"])
def test_an_object_that_stays_out_of_the_index_is_reported_as_failed(error):
    server = DamagedIndex()
    server.cut_next_batch([uid(9)], error=error)
    server.fault = refusing("PATCH", "/objects")

    with pytest.warns(UserWarning, match="not stored"):
        (failed,) = write_block(server, note_rows(10))

    assert failed.uuid == uid(9)
    assert "a vector index lacks it" in failed.reason


def test_the_callback_gets_the_result_of_an_object_that_stays_out_of_the_index():
    server = DamagedIndex()
    server.cut_next_batch([uid(1)])
    server.fault = refusing("PATCH", "/objects")
    results = []

    with server.client(retry=QUICK).batch(callback=results.extend) as batch:
        add_rows(batch, note_rows(2))

    stored, failed = results
    assert (stored["id"], stored["result"]["status"]) == (uid(0), "SUCCESS")
    assert (failed["id"], failed["properties"]) == (uid(1), {"number": 1})
    assert "a vector index lacks it" in failed["result"]["errors"]["error"][0]["message"]


def test_a_repair_has_the_consistency_level_of_its_batch():
    server = DamagedIndex()
    server.cut_next_batch([uid(1)])

    with server.client(retry=QUICK).batch(consistency_level="ONE") as batch:
        add_rows(batch, note_rows(2))

    levels = [each.target.partition("?")[2] for each in server.requests if each.method == "PATCH"]
    assert levels == ["consistency_level=ONE"] * 2


def test_a_flush_with_a_timeout_names_the_repair_and_does_not_begin_it(caplog):
    server = DamagedIndex()
    server.cut_next_batch([uid(1)])

    with server.client(retry=QUICK).batch as batch:
        add_rows(batch, note_rows(2))
        batch.flush(timeout=60)

    assert (server.searches(), len(advice(caplog))) == ([], 1)


def test_each_block_names_the_repair_again(caplog):
    server = DamagedIndex()
    client = server.client(retry=QUICK, repairs=False)

    for _ in range(2):
        server.cut_next_batch([uid(1)])
        with client.batch as batch:
            add_rows(batch, note_rows(2))

    assert len(advice(caplog)) == 2


def test_a_block_stops_patching_after_twenty_failures_and_reports_all():
    server = DamagedIndex()
    server.cut_next_batch(ids(note_rows(50)))
    server.fault = refusing("PATCH", "/objects")

    with pytest.warns(UserWarning, match="not stored"):
        failed = write_block(server, note_rows(50))

    assert (len(failed), len(server.patched())) == (50, 20)


@pytest.mark.parametrize("fault", [refusing("GET", "/shards"), refusing("POST", "nearVector")], ids=["queue", "search"])
def test_a_check_that_fails_names_the_repair_once_and_writes_nothing(fault, caplog):
    server = DamagedIndex()
    server.cut_next_batch([uid(9)])
    server.cut_next_batch([uid(8)])
    server.fault = fault

    assert (write_block(server, note_rows(150)), server.patched(), len(advice(caplog))) == ([], [], 1)


def test_without_repairs_a_cut_is_only_logged(caplog):
    server = DamagedIndex()
    server.cut_next_batch([uid(9)])

    assert (write_block(server, note_rows(10), repairs=False), server.searches(), len(advice(caplog))) == ([], [], 1)


def test_a_class_with_replicas_gets_no_search():
    server = DamagedIndex()
    server.cut_next_batch([uid(9)])
    definition = server.near.schema.get("Note") | {"replicationConfig": {"factor": 3}}
    server.fault = lambda request: answer(definition) if request.target == "/v1/schema/Note" else None

    assert (write_block(server, note_rows(10)), server.searches()) == ([], [])


def test_ctrl_c_during_a_request_names_the_repair(caplog):
    server = DamagedIndex()
    interrupts = [KeyboardInterrupt()]

    def interrupt(request):
        if is_batch(request.target) and interrupts:
            raise interrupts.pop()

    server.fault = interrupt

    with pytest.raises(KeyboardInterrupt):
        write_block(server, note_rows(10))
    assert len(advice(caplog)) == 1


def test_ctrl_c_outside_a_block_names_the_repair_at_once(caplog):
    def interrupt(request):
        if is_batch(request.target):
            raise KeyboardInterrupt

    server = DamagedIndex()
    server.fault = interrupt
    batch = server.client().batch
    add_rows(batch, note_rows(2))

    with pytest.raises(KeyboardInterrupt):
        batch.flush()

    assert len(advice(caplog)) == 1
    batch.empty_objects()


# At the end of an import


@pytest.fixture
def killed():
    """A server on which a first run of `LARGE` was cut off."""
    server = DamagedIndex(NOTES | {"vectorIndexType": "flat"})
    server.fill(LARGE[:10])
    server.gaps.add(uid(9))
    return server


@pytest.mark.parametrize("if_exists", ["replace", "skip"])
def test_a_large_import_repairs_the_objects_of_an_earlier_run(killed, if_exists):
    result = killed.client().batch.import_objects(LARGE, "Note", if_exists=if_exists)

    assert (result.failed, killed.gaps, killed.patched()) == ([], set(), [uid(9)] * 2)


def test_a_large_import_with_asyncio_does_too(killed):
    async def run():
        async with weaviate.AsyncClient(URL, transport=AsyncTransport(killed)) as client:
            await client.batch.import_objects(LARGE, "Note")

    asyncio.run(run())

    assert killed.gaps == set()


def test_a_small_import_and_one_without_repairs_or_keys_get_no_check(killed):
    killed.client().batch.import_objects(LARGE[:1000], "Note")
    killed.client(repairs=False).batch.import_objects(LARGE, "Note")
    killed.client().batch.import_objects([{"number": row["number"]} for row in LARGE], "Note")

    assert killed.searches() == []


def test_an_import_that_creates_its_class_gets_no_check():
    server = DamagedIndex(None)

    server.client().batch.import_objects(LARGE, "Note")

    assert server.searches() == []


def test_an_import_into_a_healthy_class_does_not_ask_for_the_queue(killed, caplog):
    killed.gaps.clear()

    killed.client().batch.import_objects(LARGE, "Note")

    assert len(killed.searches()) == 2
    assert [each for each in killed.requests if "/shards" in each.target or each.method == "PATCH"] == []
    assert not caplog.messages


def test_an_import_without_read_tenants_warns_of_a_gap_and_writes_nothing(killed, caplog):
    killed.fault = refusing("GET", "/shards")

    assert killed.client().batch.import_objects(LARGE, "Note").failed == []

    (line,) = advice(caplog)
    assert ("read_tenants" in line, killed.patched()) == (True, [])


def test_an_import_does_not_wait_for_a_queue(killed, caplog):
    caplog.set_level(logging.INFO, "weaviate")
    killed.queue = lambda: 5

    killed.client().batch.import_objects(LARGE, "Note")

    assert (len(advice(caplog, logging.INFO)), advice(caplog), killed.patched()) == (1, [], [])


def test_an_import_warns_of_the_objects_that_it_could_not_repair(killed, caplog):
    killed.heals = False

    assert killed.client().batch.import_objects(LARGE, "Note").failed == []

    assert [uid(9) in line for line in advice(caplog)] == [True]


def test_an_import_does_not_extend_a_time_to_live(caplog):
    expiry = {"enabled": True, "deleteOn": "_lastUpdateTimeUnix", "defaultTtl": 3600}
    server = DamagedIndex(NOTES | {"objectTtlConfig": expiry})
    server.fill(LARGE[:10])
    server.gaps.add(uid(9))

    server.client().batch.import_objects(LARGE, "Note", if_exists="skip")

    assert (["time to live" in line for line in advice(caplog)], server.patched()) == ([True], [])
