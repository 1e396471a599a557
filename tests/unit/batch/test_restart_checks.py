"""An import or update that has outlasted a restart checks its rows, because a crash loses the last vectors."""

import asyncio

import pytest

import weaviate
from tests.support.cut_writes import DamagedIndex, crash_after_first_batch, is_batch, note_rows, refusing, skip_waits
from tests.support.definitions import uid
from tests.support.stand_ins import URL, AsyncTransport, Clock, answer
from weaviate.connect.transport import Deadline, connection_error
from weaviate.exceptions import BatchError, WeaviateBaseError

ROWS = note_rows(30)
ADVICE = r"miss 2 objects of Note, such as .*, because the server crashed .*: call schema.repair_index\('Note'\)"


@pytest.fixture
def server(monkeypatch):
    skip_waits(monkeypatch)
    monkeypatch.setitem(weaviate.connect.Connection.__init__.__kwdefaults__, "sleep", lambda _: None)
    return DamagedIndex()


def import_in_batches(server):
    return server.client().batch.configure(batch_size=10, dynamic=False).import_objects(ROWS, "Note")


@pytest.mark.parametrize("in_memory", [1000, 4], ids=["uuids in memory", "uuids in a file"])
def test_an_import_raises_for_the_rows_whose_vectors_a_crash_has_lost(server, in_memory, monkeypatch):
    monkeypatch.setattr("weaviate._gaps.index_ledger._UUIDS_IN_MEMORY", in_memory)
    crash_after_first_batch(server, [uid(8), uid(9)])

    with pytest.raises(WeaviateBaseError, match=ADVICE) as raised:
        import_in_batches(server)

    assert (raised.value.result.stored, server.patched()) == (30, [])


def test_an_import_checks_all_rows_without_room_for_a_temporary_file(server, monkeypatch, tmp_path):
    monkeypatch.setattr("weaviate._gaps.index_ledger._UUIDS_IN_MEMORY", 4)
    monkeypatch.setattr("tempfile.tempdir", str(tmp_path / "missing"))
    crash_after_first_batch(server, [uid(8), uid(9)])

    with pytest.raises(WeaviateBaseError, match=ADVICE):
        import_in_batches(server)


def test_an_asyncio_import_raises_for_a_crash_between_its_last_batch_and_its_flush(server):
    crash_after_first_batch(server, [uid(28), uid(29)])

    async def run():
        async with weaviate.AsyncClient(URL, transport=AsyncTransport(server)) as client:
            await client.batch.import_objects(ROWS, "Note")

    with pytest.raises(WeaviateBaseError, match=ADVICE):
        asyncio.run(run())
    assert server.flushes() == [("Note", None)]


def test_an_import_raises_for_the_vectors_that_the_crash_of_another_node_has_lost(server):
    failed = {"result": {"errors": {"error": [{"message": "cannot reach enough replicas"}]}}}

    def lose_node(request):
        if not (is_batch(request.target) and len(server.batches()) == 3 and request.method == "POST"):
            return None
        server.gaps.update([uid(0), uid(1)])
        return answer(200, [failed] * len(server.batches()[-1]))

    server.fault = lose_node

    with pytest.raises(WeaviateBaseError, match=ADVICE):
        import_in_batches(server)


def fail_once(server, method, *, lost=(), then=lambda _: None):
    def fault(request):
        if request.method == method and "/objects" in request.target:
            server.fault = then
            server.gaps.update(lost)
            raise connection_error("connection refused", "ConnectionError", sent=False)

    server.fault = fault


def test_an_update_raises_for_the_objects_whose_vectors_a_crash_has_lost(server):
    server.fill(ROWS)
    fail_once(server, "PATCH", lost=[uid(0), uid(1)])

    with pytest.raises(WeaviateBaseError, match=ADVICE) as raised:
        server.client().batch.update_objects("Note", [{"id": uid(number), "number": 7} for number in range(5)])

    assert raised.value.result.updated == 5


def test_an_import_succeeds_after_a_restart_that_has_lost_nothing(server):
    fail_once(server, "POST")

    assert import_in_batches(server).stored == 30
    assert server.searches()


def test_an_import_whose_key_may_not_search_logs_the_repair_after_a_restart(server, caplog):
    fail_once(server, "POST", then=refusing("POST", "/graphql"))
    rows = [{"vector": row["vector"]} for row in ROWS]

    assert server.client().batch.import_objects(rows, "Note").stored == 30
    assert "call schema.repair_index('Note'). The server was away during the import" in caplog.text


def test_jobs_without_a_restart_make_no_search(server):
    client = server.client()

    client.batch.import_objects([{"vector": row["vector"]} for row in ROWS], "Note")
    client.batch.update_objects("Note", {"number": 1}, all_objects=True)

    assert server.searches() == []


# A restart that fails no request


@pytest.fixture
def clock(monkeypatch, timed_jobs):
    clock = Clock()
    monkeypatch.setitem(weaviate.connect.Connection.__init__.__kwdefaults__, "clock", clock)
    return clock


def after_a_long_batch(server, clock, then):
    """Let two seconds pass in the first batch. Later requests meet the fault `then`."""

    def fault(request):
        if request.method == "POST" and "/batch/objects" in request.target:
            clock.sleep(2)
            server.fault = then

    server.fault = fault


@pytest.mark.parametrize("lost", [(8, 9), (28, 29)], ids=["between batches", "before the flush"])
@pytest.mark.parametrize("page_size", [1000, 12])
def test_a_long_import_raises_for_what_an_unseen_crash_has_lost(server, clock, lost, page_size, monkeypatch):
    monkeypatch.setattr("weaviate._gaps.index_searches._PAGE_SIZE", page_size)
    crash_after_first_batch(server, [uid(number) for number in lost], wait=lambda: clock.sleep(1))

    with pytest.raises(WeaviateBaseError, match=ADVICE.replace("because", "probably because")) as raised:
        import_in_batches(server)

    assert raised.value.result.stored == 30


@pytest.mark.parametrize(("seconds", "searches"), [(0.1, 0), (2, 2)])
def test_only_a_long_import_pays_for_searches(server, clock, seconds, searches):
    def slow_batch(request):
        if request.method == "POST" and "/batch/objects" in request.target:
            clock.sleep(seconds)

    server.fault = slow_batch

    assert server.client().batch.import_objects([{"vector": row["vector"]} for row in ROWS], "Note").stored == 30
    assert len(server.searches()) == searches


def test_the_time_before_the_first_write_makes_no_import_long(server, clock):
    def slow_lookups(request):
        if request.method == "GET":
            clock.sleep(2)

    server.fault = slow_lookups

    assert server.client().batch.import_objects([{"vector": row["vector"]} for row in ROWS], "Note").stored == 30
    assert server.searches() == []


def test_a_long_import_whose_key_may_not_search_does_not_log_that_the_server_was_away(server, clock, caplog):
    caplog.set_level("INFO")
    after_a_long_batch(server, clock, refusing("POST", "/graphql"))

    assert server.client().batch.import_objects([{"vector": row["vector"]} for row in ROWS], "Note").stored == 30
    assert [record.levelname for record in caplog.records if "not checked" in record.message] == ["INFO"]
    assert "away" not in caplog.text


def test_an_import_raises_for_rows_whose_links_a_crash_has_lost(server):
    server.unlinked.update([uid(8), uid(9)])
    fail_once(server, "POST")

    with pytest.raises(WeaviateBaseError, match=r"miss 2 objects of Note.*repair_index"):
        import_in_batches(server)


def test_a_long_import_only_logs_rows_without_links_if_nothing_shows_a_crash(server, clock, caplog):
    server.unlinked.update([uid(8), uid(9)])
    after_a_long_batch(server, clock, lambda _: None)

    assert import_in_batches(server).stored == 30

    assert f"repair_index('Note'). Its graph has no link to {uid(8)}" in caplog.text.replace('"', "'")


def test_a_long_import_of_equal_vectors_succeeds_although_a_graph_misses_some(server, clock):
    server.unlinked.update([uid(8), uid(29)])
    after_a_long_batch(server, clock, lambda _: None)
    rows = [row | {"vector": ROWS[0]["vector"]} for row in ROWS[:20]] + ROWS[20:]

    assert server.client().batch.import_objects(rows, "Note").stored == 30


def test_a_long_import_does_not_wait_for_queued_vectors(server, clock):
    crash_after_first_batch(server, [uid(8), uid(9)], wait=lambda: clock.sleep(1))
    server.queue = lambda: 2

    assert import_in_batches(server).stored == 30


def test_a_long_import_reports_a_rejected_vector_as_a_failed_row_and_not_as_a_crash(server, clock):
    def reject_first_vector(request):
        if request.method == "POST" and "/batch/objects" in request.target:
            server.fault = lambda _: None
            clock.sleep(2)
            first, *others = server.local.send(request, Deadline()).json()
            server.gaps.add(first["id"])
            error = {"message": "insert to vector index: new node has a vector with length 3"}
            return answer(200, [first | {"result": {"errors": {"error": [error]}}}, *others])
        return None

    server.fault = reject_first_vector

    with pytest.raises(BatchError, match="insert to vector index") as raised:
        server.client().batch.import_objects(ROWS, "Note")

    assert [item.uuid for item in raised.value.result.failed] == [uid(0)]
