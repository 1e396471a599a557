"""A batch that was cut off writes its own rows anew, so that a vector index takes them."""

import logging
from functools import partial

import pytest

from tests.support.cut_writes import DamagedIndex, is_batch, note_rows, refusing, skip_waits
from tests.support.definitions import ids, prop, stored, uid
from tests.support.stand_ins import answer
from tests.unit.batch.fault_server import batch_on
from weaviate import WeaviateErrorRetryConf
from weaviate.config import Retry
from weaviate.connect.transport import connection_error

ADVICE = "call schema.repair_index('Note')"
QUICK = Retry(base=0.001, cap=0.001)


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


def from_batch(server, number, fault):
    """Return a fault that meets the batch requests from this number on. The cut one is 1, and its retry is 2."""
    return lambda request: fault(request) if is_batch(request.target) and len(server.batches()) >= number else None


def at_batch(server, number, fault):
    return lambda request: fault(request) if is_batch(request.target) and len(server.batches()) == number else None


def as_after_a_plain_write(server, rows):
    plain = DamagedIndex()
    plain.fill(rows)
    return all(stored(server.near, "Note", *key) == stored(plain.near, "Note", *key) for key in [(), ("vector",)])


@pytest.mark.parametrize("error", ["ConnectionError", "ReadTimeout"])
def test_a_block_repairs_what_its_retry_has_left_out_of_the_index(error):
    server = DamagedIndex()
    server.cut_next_batch([uid(8), uid(9)], error=error)
    server.unlinked.add(uid(7))

    assert write_block(server, note_rows(10)) == []

    assert (server.gaps, server.unlinked, server.patched()) == (set(), set(), [])
    assert as_after_a_plain_write(server, note_rows(10))


@pytest.mark.parametrize("moment", [2, 3, 4], ids=["the retry", "the first rewrite", "the second rewrite"])
def test_an_object_that_another_program_saves_meanwhile_keeps_the_vector_of_its_values(moment):
    server = DamagedIndex()
    server.cut_next_batch([uid(9)])
    rows = note_rows(10)
    theirs = [0.5, 0.25, 0.5, 0.25]
    save = partial(server.near.data_object.replace, {"number": -9}, "Note", uid(9), vector=theirs)
    server.fault = at_batch(server, moment, lambda _: save())

    write_block(server, rows)

    assert as_after_a_plain_write(server, rows)


def test_the_last_of_two_objects_with_one_uuid_is_written_anew():
    server = DamagedIndex()
    server.cut_next_batch([uid(0)])
    first, second = note_rows(2)

    write_block(server, [first, second | {"id": uid(0)}])

    assert (stored(server.near, "Note"), server.gaps) == ({uid(0): {"number": 1}}, set())


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_row_that_loses_its_links_when_it_is_written_anew_is_written_once_more():
    server = DamagedIndex()
    server.cut_next_batch([uid(9)])

    def after_the_rewrite(request):
        if b"nearObject" in (request.content or b"") and len(server.batches()) == 4:
            server.unlinked.add(uid(3))

    server.fault = after_the_rewrite

    assert (write_block(server, note_rows(10)), server.unlinked) == ([], set())
    assert [ids(batch) for batch in server.batches()[4:]] == [[uid(3)]] * 2


def test_a_row_that_joins_the_isolated_component_of_another_object_is_reported():
    server = DamagedIndex()
    server.fill(note_rows(1, start=50))
    server.cut_next_batch([uid(9)])
    server.isolated = [uid(50)]
    server.near_isolated.add(uid(4))

    (failed,) = write_block(server, note_rows(10))

    assert (failed.uuid, failed.stored, "Rebuild the index" in failed.reason) == (uid(4), None, True)
    assert uid(50) not in server.reindexed


def test_a_row_that_no_search_reaches_gets_one_more_write_and_does_not_fail():
    server = DamagedIndex()
    server.cut_next_batch([])
    server.unlinked.add(uid(4))
    server.heals = False

    assert write_block(server, note_rows(10)) == []

    assert [ids(batch) for batch in server.batches()[4:]] == [[uid(4)]] * 2


def test_a_cut_that_meets_the_second_write_repeats_both():
    server = DamagedIndex()
    server.cut_next_batch([uid(9)])
    server.fault = at_batch(server, 4, lambda _: server.cut_next_batch([uid(5)]))

    assert write_block(server, note_rows(10)) == []

    assert (len(server.batches()), server.gaps) == (6, set())
    assert as_after_a_plain_write(server, note_rows(10))


def test_rows_are_written_anew_in_smaller_requests_if_a_proxy_refuses_their_size():
    server = DamagedIndex()
    server.cut_next_batch([uid(9)])
    server.fault = from_batch(server, 3, lambda _: answer(413) if len(server.batches()[-1]) > 3 else None)

    assert (write_block(server, note_rows(10)), server.gaps) == ([], set())
    assert as_after_a_plain_write(server, note_rows(10))


@pytest.mark.stress
@pytest.mark.each_commit
def test_rows_are_written_anew_in_smaller_requests_after_a_timeout():
    def time_out(_):
        if len(server.batches()[-1]) > 5:
            raise connection_error("timed out", "ReadTimeout")

    server = DamagedIndex()
    server.cut_next_batch([uid(9)])
    server.fault = from_batch(server, 3, time_out)

    assert (write_block(server, note_rows(10)), server.gaps) == ([], set())
    assert as_after_a_plain_write(server, note_rows(10))


class Embedding(DamagedIndex):
    """A server with a vectorizer. `texts` has what it has embedded."""

    def __init__(self):
        self.texts = []
        properties = [prop("text", "text"), prop("scan", "blobHash")]
        super().__init__(
            {"class": "Note", "vectorizer": "text2vec-openai", "properties": properties}, vectorizer=self.embed
        )

    def embed(self, texts):
        self.texts += texts
        return [[float(len(text)), 1.0] for text in texts]

    def write_notes(self, **more):
        with self.client(retry=QUICK).batch(callback=None) as batch:
            for number in range(2):
                batch.add_data_object({"text": f"note {number}", **more}, "Note", uid(number))
        return batch.failed_objects

    def edit_before_the_rewrite(self, vector):
        """Edit the first object once its lookup has found it. The other lookup may read the class before that."""

        def edit(request):
            was_found = any(each.method == "GET" and uid(0) in each.target for each, _ in self.exchanges)
            if was_found and request.target == "/v1/schema/Note":
                self.near.data_object.update({"text": "edited"}, "Note", uid(0), vector=vector)

        self.fault = edit


@pytest.mark.parametrize("more", [{}, {"scan": "aGk="}], ids=["a text", "beside a hashed blob"])
@pytest.mark.parametrize("error", ["ConnectionError", "ReadTimeout"])
def test_computed_vectors_are_written_anew_without_another_embedding(more, error):
    server = Embedding()
    server.cut_next_batch([uid(0), uid(1)], error=error)
    embedded = []
    server.fault = at_batch(server, 3, lambda _: embedded.extend(server.texts))

    assert (server.write_notes(**more), server.gaps, server.texts) == ([], set(), embedded)
    assert list(stored(server.near, "Note", "vector").values()) == [[len(server.texts[0]), 1.0]] * 2


def test_an_object_that_another_program_has_saved_since_keeps_its_text_and_vector():
    server = Embedding()
    server.cut_next_batch([uid(1)], error="ReadTimeout")
    server.edit_before_the_rewrite([7.0, 7.0])

    assert (server.write_notes(), server.gaps) == ([], set())
    assert (stored(server.near, "Note")[uid(0)], stored(server.near, "Note", "vector")[uid(0)]) == (
        {"text": "edited"},
        [7.0, 7.0],
    )


def test_such_an_object_is_reported_if_the_index_still_lacks_it():
    server = Embedding()
    server.cut_next_batch([uid(0)], error="ReadTimeout")
    server.edit_before_the_rewrite([7.0, 7.0])

    (failed,) = server.write_notes()

    assert (failed.uuid, ADVICE in failed.reason) == (uid(0), True)
    assert stored(server.near, "Note")[uid(0)] == {"text": "edited"}


def test_a_place_is_written_anew_and_ends_where_it_was():
    server = DamagedIndex({"class": "Note", "vectorizer": "none", "properties": [prop("at", "geoCoordinates")]})
    server.cut_next_batch([])
    place = {"latitude": 50.0, "longitude": -180.0}

    with server.client(retry=QUICK).batch as batch:
        batch.add_data_object({"at": place}, "Note", uid(0))

    first, retry, changed, restored = (batch[0]["properties"]["at"] for batch in server.batches())
    assert first == retry == restored == place
    assert -180.0 < changed["longitude"] < -179.9999


def test_rows_without_vectors_get_no_further_write():
    server = DamagedIndex()
    server.cut_next_batch([])

    write_block(server, [row | {"vector": None} for row in note_rows(3)])

    assert (len(server.batches()), server.searches()) == (2, [])


@pytest.mark.parametrize(("gaps", "failures"), [([], []), ([uid(1)], [uid(1)])])
def test_multi_vectors_are_only_checked_on_a_server_that_would_keep_the_nudged_one(gaps, failures, recwarn):
    tokens = {
        "vectorizer": {"none": {}},
        "vectorIndexType": "hnsw",
        "vectorIndexConfig": {"multivector": {"enabled": True}},
    }
    server = DamagedIndex({"class": "Note", "vectorConfig": {"tokens": tokens}})
    server.fault = lambda request: answer(200, {"version": "1.37.9"}) if request.target == "/v1/meta" else None
    server.cut_next_batch(gaps)

    failed = write_block(server, [row | {"vector": {"tokens": [row["vector"]] * 2}} for row in note_rows(3)])

    assert ([each.uuid for each in failed], server.reindexed) == (failures, [])


def test_a_batch_that_a_proxy_turns_away_costs_one_search():
    server = DamagedIndex()
    server.fault = at_batch(server, 1, lambda _: answer(503))

    assert write_block(server, note_rows(10)) == []

    assert (len(server.batches()), len(server.searches())) == (2, 1)
    assert as_after_a_plain_write(server, note_rows(10))


def test_a_batch_that_is_turned_away_twice_costs_one_search_too():
    server, left = DamagedIndex(), [503, 503]
    server.fault = lambda request: answer(left.pop()) if left and is_batch(request.target) else None

    assert write_block(server, note_rows(10)) == []

    assert (len(server.batches()), len(server.searches())) == (3, 1)


def test_a_gap_behind_status_503_is_closed_with_its_neighbors():
    server = DamagedIndex()
    server.fault = at_batch(server, 1, lambda _: answer(503))
    server.gaps.add(uid(9))
    server.unlinked.add(uid(8))

    assert write_block(server, note_rows(10)) == []

    assert (server.gaps, server.unlinked) == (set(), set())


@pytest.mark.parametrize("statuses", [[502], [502, 503], [503, 502]])
def test_any_other_failure_also_repairs_a_node_without_links(statuses):
    server, left = DamagedIndex(), list(statuses)
    server.fault = lambda request: answer(left.pop(0)) if left and is_batch(request.target) else None
    server.unlinked.add(uid(8))

    assert write_block(server, note_rows(10)) == []

    assert server.unlinked == set()


def test_a_slow_status_503_also_repairs_a_node_without_links(clock):
    server = DamagedIndex()
    server.fault = at_batch(server, 1, lambda _: clock.sleep(30) or answer(503))
    server.unlinked.add(uid(8))

    with batch_on(server, clock=clock, retry=QUICK, batch_size=100, dynamic=False) as batch:
        add_rows(batch, note_rows(10))

    assert server.unlinked == set()


def test_a_lost_replica_also_repairs_a_node_without_links():
    server = DamagedIndex()
    failed = {"result": {"errors": {"error": [{"message": "cannot reach enough replicas"}]}}}
    server.fault = at_batch(server, 1, lambda _: answer(200, [failed] * 10))
    server.unlinked.add(uid(8))

    with batch_on(server, batch_size=100, dynamic=False, weaviate_error_retries=WeaviateErrorRetryConf(1)) as batch:
        add_rows(batch, note_rows(10))

    assert server.unlinked == set()


def test_a_block_without_a_cut_makes_no_request_but_its_batch():
    server = DamagedIndex()

    write_block(server, note_rows(10))

    others = {each.target for each in server.requests if not (is_batch(each.target) or ".well-known" in each.target)}
    assert others == {"/v1/meta"}


def test_an_object_that_cannot_be_written_anew_is_reported_as_failed():
    server = DamagedIndex()
    server.cut_next_batch([uid(1)])
    server.fault = from_batch(server, 3, refusing("POST", "/batch"))

    failed = write_block(server, note_rows(2))

    assert [(each.uuid, each.stored, ADVICE in each.reason) for each in failed] == [
        (uid(0), None, True),
        (uid(1), None, True),
    ]


def test_the_callback_gets_the_failure_of_the_one_object_that_is_rejected_when_written_anew():
    server = DamagedIndex()
    server.cut_next_batch([uid(1)])
    rejected = {"status": "FAILED", "errors": {"error": [{"message": "not enough memory"}]}}
    server.fault = at_batch(server, 3, lambda _: answer(200, [{"result": {"status": "SUCCESS"}}, {"result": rejected}]))
    results = []

    with server.client(retry=QUICK).batch(callback=results.extend) as batch:
        add_rows(batch, note_rows(2))

    written, failed = results
    assert (written["id"], written["result"]["status"]) == (uid(0), "SUCCESS")
    assert (failed["id"], failed["properties"]) == (uid(1), {"number": 1})
    assert "not enough memory" in failed["result"]["errors"]["error"][0]["message"]


def test_a_repair_has_the_consistency_level_of_its_batch():
    server = DamagedIndex()
    server.cut_next_batch([uid(1)])

    with server.client(retry=QUICK).batch(consistency_level="ONE") as batch:
        add_rows(batch, note_rows(2))

    levels = [each.target.partition("?")[2] for each in server.requests if "/batch/" in each.target]
    assert levels == ["consistency_level=ONE"] * 4


def flush_in_time(server, rows):
    with server.client(retry=QUICK).batch(callback=lambda _: None) as batch:
        add_rows(batch, rows)
        batch.flush(timeout=60)
    return batch.failed_objects


def test_a_flush_with_a_timeout_fails_the_objects_of_a_gap_and_begins_no_repair():
    server = DamagedIndex()
    server.cut_next_batch([uid(1)])

    failed = flush_in_time(server, note_rows(2))

    assert [(each.uuid, each.stored) for each in failed] == [(uid(0), None), (uid(1), None)]
    assert ADVICE in failed[1].reason
    assert (len(server.batches()), len(stored(server.near, "Note"))) == (2, 2)


def test_a_flush_with_a_timeout_fails_nothing_if_the_cut_has_left_no_gap():
    server = DamagedIndex()
    server.cut_next_batch([])

    assert flush_in_time(server, note_rows(2)) == []


def test_each_block_names_the_repair_again(caplog):
    server = DamagedIndex()
    client = server.client(retry=QUICK, repairs=False)

    for _ in range(2):
        server.cut_next_batch([uid(1)])
        with client.batch as batch:
            add_rows(batch, note_rows(2))

    assert len(advice(caplog)) == 2


@pytest.mark.parametrize("part", ["/shards", "/schema/Note", "/graphql"])
def test_a_key_that_may_not_read_still_closes_the_gaps(part):
    server = DamagedIndex()
    server.cut_next_batch([uid(9)])
    server.fault = lambda request: answer(403) if part in request.target else None

    assert (write_block(server, note_rows(10)), server.gaps) == ([], set())


def test_without_repairs_a_cut_is_only_logged(caplog):
    server = DamagedIndex()
    server.cut_next_batch([uid(9)])

    assert (write_block(server, note_rows(10), repairs=False), server.searches(), len(advice(caplog))) == ([], [], 1)


def test_a_class_with_replicas_gets_no_search_and_no_further_write():
    server = DamagedIndex()
    server.cut_next_batch([uid(9)])
    definition = server.near.schema.get("Note") | {"replicationConfig": {"factor": 3}}
    server.fault = lambda request: answer(200, definition) if request.target == "/v1/schema/Note" else None

    assert (write_block(server, note_rows(10)), server.searches(), server.reindexed) == ([], [], [])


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
