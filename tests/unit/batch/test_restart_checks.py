"""An import or update that has outlasted a restart checks its rows, because a crash loses the last vectors."""

import asyncio

import pytest

import weaviate
from tests.support.cut_writes import DamagedIndex, crash_after_first_batch, note_rows, refusing, skip_waits
from tests.support.definitions import uid
from tests.support.stand_ins import URL, AsyncTransport
from weaviate.connect.transport import connection_error
from weaviate.exceptions import WeaviateBaseError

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
