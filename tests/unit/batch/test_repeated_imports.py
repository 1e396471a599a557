"""An import that is run again after a kill closes the gaps of its own rows, and patches no object."""

import asyncio
import logging

import pytest

import weaviate
from tests.support.cut_writes import NOTES, DamagedIndex, is_batch, note_rows, refusing, skip_waits
from tests.support.definitions import ids, stored, uid
from tests.support.stand_ins import URL, AsyncTransport, answer
from weaviate.config import Retry
from weaviate.connect.base_connection import BaseConnection
from weaviate.exceptions import WeaviateBaseError

ADVICE = "call schema.repair_index('Note')"
FLAT = NOTES | {"vectorIndexType": "flat"}
SMALL, LARGE = note_rows(10), note_rows(1001)
each_size = pytest.mark.parametrize("rows", [SMALL, LARGE], ids=["10 rows", "1,001 rows"])


@pytest.fixture(autouse=True)
def _no_waits(monkeypatch):
    skip_waits(monkeypatch)


@pytest.fixture
def killed():
    """A server on which a first run was cut off."""
    server = DamagedIndex(FLAT)
    server.fill(SMALL)
    server.gaps.add(uid(9))
    return server


def advice(caplog, level=logging.WARNING):
    return [each.message for each in caplog.records if ADVICE in each.message and each.levelno == level]


def requests_of(server, *arguments, **options):
    """Import rows, and return the method and the path of each request."""
    client = server.client(query_api="graphql")
    server.requests.clear()
    client.batch.import_objects(*arguments, **options)
    return [f"{each.method} {each.target.removeprefix('/v1')}" for each in server.requests]


# Rows that replace their objects


@pytest.mark.stress
@pytest.mark.each_commit
@each_size
def test_a_second_run_closes_the_gaps_and_stores_the_given_vectors(killed, rows):
    before = stored(killed.near, "Note", "vector")

    result = killed.client().batch.import_objects(rows, "Note")

    assert (result.stored, result.failed, killed.gaps, killed.patched()) == (len(rows), [], set(), [])
    assert before.items() <= stored(killed.near, "Note", "vector").items()


def test_a_second_run_with_asyncio_does_too(killed):
    async def run():
        async with weaviate.AsyncClient(URL, transport=AsyncTransport(killed)) as client:
            await client.batch.import_objects(SMALL, "Note")

    asyncio.run(run())

    assert (killed.gaps, killed.flushes()) == (set(), [("Note", None)])


def test_a_second_run_from_a_generator_with_a_function_for_its_keys_does_too(killed):
    rows = ({"number": row["number"], "vector": row["vector"]} for row in SMALL)

    killed.client().batch.import_objects(rows, "Note", uuid=lambda row: uid(row["number"]), vector="vector")

    assert killed.gaps == set()


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("gaps", [set(), {uid(70)}], ids=["healthy", "with a gap"])
def test_a_distant_server_is_checked_ahead_and_for_each_request_only_after_a_gap(gaps, monkeypatch):
    monkeypatch.setattr(BaseConnection, "saves_round_trips", True)
    server, rows = DamagedIndex(FLAT), note_rows(90)
    server.fill(rows)
    server.gaps.update(gaps)
    client = server.client()
    client.batch.configure(batch_size=30, dynamic=False)

    assert client.batch.import_objects(rows, "Note").stored == 90

    assert server.gaps == set()
    assert set(server.reindexed) == ({uid(number) for number in range(60, 90)} if gaps else set())
    assert gaps or len(server.searches()) == 1


def test_only_the_request_with_a_gap_is_written_anew_and_all_of_it(killed):
    killed.fill(note_rows(10, start=10))
    client = killed.client()
    client.batch.configure(batch_size=10, dynamic=False)

    client.batch.import_objects(note_rows(20), "Note")

    assert set(killed.reindexed) == set(ids(SMALL))


def test_no_row_is_written_after_it_has_been_acknowledged_and_another_program_has_saved_it(killed):
    client = killed.client()
    client.batch.configure(batch_size=10, dynamic=False)

    def save_after_the_first_rows(request):
        if is_batch(request.target) and uid(10).encode() in (request.content or b""):
            killed.near.data_object.replace({"number": -9}, "Note", uid(9), vector=[1.0, 0.0, 0.0, 0.0])

    killed.fault = save_after_the_first_rows

    client.batch.import_objects(note_rows(20), "Note")

    assert stored(killed.near, "Note")[uid(9)] == {"number": -9}
    assert stored(killed.near, "Note", "vector")[uid(9)] == [1.0, 0.0, 0.0, 0.0]


@pytest.mark.stress
@pytest.mark.each_commit
def test_an_isolated_component_with_objects_of_other_requests_is_left_to_repair_index_which_then_finds_it():
    server = DamagedIndex()
    server.fill(note_rows(20))
    server.gaps.add(uid(19))
    server.isolated = [uid(9), uid(12)]
    server.near_isolated.add(uid(15))
    client = server.client()
    client.batch.configure(batch_size=10, dynamic=False)

    result = client.batch.import_objects(note_rows(20), "Note", raise_on_error=False)

    assert result.read == 20
    assert [(each.uuid, ADVICE in each.reason) for each in result.failed] == [(uid(12), True), (uid(19), True)]
    assert server.reindexed == []
    client.schema.repair_index("Note")
    assert (server.isolated, server.unlinked, server.gaps) == ([], set(), set())


@pytest.mark.stress
@pytest.mark.each_commit
def test_an_isolated_component_within_one_request_is_written_anew():
    server = DamagedIndex()
    server.fill(SMALL)
    server.gaps.add(uid(9))
    server.isolated = [uid(8), uid(2)]

    assert server.client().batch.import_objects(SMALL, "Note").failed == []
    assert (server.isolated, server.unlinked, server.gaps) == ([], set(), set())


def test_a_first_row_with_a_vector_of_the_wrong_length_does_not_hide_a_gap(killed):
    wrong = {"id": uid(50), "number": 50, "vector": [1.0]}

    result = killed.client().batch.import_objects([wrong, *SMALL], "Note", raise_on_error=False)

    assert (result.read, len(result.failed)) == (11, 1)
    assert killed.gaps == set()


def test_a_key_without_read_tenants_closes_the_gaps_too(killed):
    killed.fault = refusing("GET", "/shards")

    assert (killed.client().batch.import_objects(SMALL, "Note").failed, killed.gaps) == ([], set())


def test_a_check_that_meets_a_restart_is_made_again(killed):
    def restart(request):
        is_down = len(killed.batches()) < 2 and (is_batch(request.target) or b"near" in (request.content or b""))
        return answer(429) if is_down and not (killed.batches() and "graphql" in request.target) else None

    killed.fault = restart

    killed.client(retry=Retry(base=0.001, cap=0.001)).batch.import_objects(SMALL, "Note")

    assert killed.gaps == set()


@pytest.mark.stress
@pytest.mark.each_commit
def test_an_import_does_not_wait_for_a_queue_and_writes_each_row_once(killed, caplog):
    caplog.set_level(logging.INFO, "weaviate")
    killed.queue = lambda: 5

    killed.client().batch.import_objects(LARGE, "Note")

    assert (len(advice(caplog, logging.INFO)), advice(caplog), killed.reindexed) == (1, [], [])


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_key_that_may_not_search_asks_once_and_stores_its_rows(killed):
    killed.fault = refusing("POST", "/graphql")

    assert killed.client().batch.import_objects(LARGE, "Note").stored == len(LARGE)
    assert len(killed.searches()) == 1


# Rows that are skipped


@pytest.mark.stress
@pytest.mark.each_commit
@each_size
def test_an_import_that_skips_an_object_with_a_gap_stores_the_rest_and_names_the_repair(killed, rows):
    with pytest.raises(WeaviateBaseError, match=f"miss 1 skipped object of Note, such as {uid(9)}") as raised:
        killed.client().batch.import_objects(rows, "Note", if_exists="skip")

    assert ADVICE in str(raised.value)
    assert (raised.value.result.skipped, raised.value.result.stored) == (10, len(rows) - 10)
    assert (killed.reindexed, killed.patched()) == ([], [])


def test_after_that_repair_the_import_passes(killed):
    client = killed.client()

    client.schema.repair_index("Note")

    assert client.batch.import_objects(SMALL, "Note", if_exists="skip").skipped == 10


def test_an_object_that_a_busy_writer_keeps_saving_is_no_gap(killed):
    def save(request):
        if b"lastUpdateTimeUnix" in (request.content or b""):
            killed.fill([SMALL[9] | {"number": len(killed.requests)}])

    killed.fault = save

    assert killed.client().batch.import_objects(SMALL, "Note", if_exists="skip").skipped == 10


def test_without_read_tenants_a_skipped_object_that_may_be_queued_is_only_logged(killed, caplog):
    killed.fault = refusing("GET", "/shards")

    killed.client().batch.import_objects(SMALL, "Note", if_exists="skip")

    (line,) = advice(caplog)
    assert "read_tenants" in line


# The cost for a healthy class


def test_a_small_second_run_costs_one_search_and_the_flush(killed):
    killed.gaps.clear()

    assert requests_of(killed, SMALL, "Note") == [
        "GET /schema/Note",
        "POST /graphql",
        "POST /batch/objects",
        "DELETE /batch/objects",  # it matches nothing, and shows that the next one is a dry run
        "DELETE /batch/objects",
    ]


def test_skipping_a_few_rows_costs_one_search_and_no_flush(killed):
    killed.gaps.clear()

    requests_of(killed, SMALL, "Note", if_exists="skip")

    assert (len(killed.searches()), killed.flushes()) == (1, [])


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_large_second_run_costs_one_search_for_each_request():
    server = DamagedIndex(FLAT)
    server.fill(LARGE)

    requests = requests_of(server, LARGE, "Note")

    assert requests.count("POST /graphql") == requests.count("POST /batch/objects")
    assert not [each for each in requests if "/shards" in each]


def test_new_rows_among_stored_ones_cost_a_second_count(killed):
    killed.gaps.clear()

    assert requests_of(killed, note_rows(15), "Note").count("POST /graphql") == 2


def test_rows_without_vectors_cost_no_further_request(killed):
    rows = [{"id": row["id"], "number": row["number"]} for row in SMALL]

    assert requests_of(killed, rows, "Note", if_exists="replace") == ["GET /schema/Note", "POST /batch/objects"]


def test_an_import_without_repairs_or_keys_makes_no_search(killed):
    killed.client(repairs=False).batch.import_objects(SMALL, "Note")
    assert (killed.searches(), killed.flushes()) == ([], [])

    killed.client().batch.import_objects([{"number": 1, "vector": SMALL[0]["vector"]}], "Note", vector="vector")
    assert killed.searches() == []


@pytest.mark.stress
@pytest.mark.each_commit
def test_an_import_that_creates_its_class_makes_no_search():
    server = DamagedIndex(None)

    server.client().batch.import_objects(LARGE, "Note")

    assert server.searches() == []


def test_an_import_that_has_seen_its_class_empty_makes_no_search():
    server = DamagedIndex()
    rows = [{"number": row["number"], "vector": row["vector"]} for row in SMALL]

    server.client().batch.import_objects(rows, "Note", uuid="number")

    assert server.searches() == []
