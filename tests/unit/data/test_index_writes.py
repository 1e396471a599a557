"""Which objects the repair of a vector index writes, and what its patches have. The classes are small and flat."""

import json

import pytest

from tests.support.cut_writes import NOTES, DamagedIndex, note_rows, refusing
from tests.support.definitions import uid
from tests.support.stand_ins import Clock, answer, connection_over
from weaviate._core.objects import ObjectContent
from weaviate._gaps.index_nudges import nudged
from weaviate._gaps.index_queue import QueuedVectorsError, UnconfirmedGapsError
from weaviate._gaps.index_repair import IndexRepair
from weaviate.connect.transport import connection_error
from weaviate.exceptions import UnexpectedStatusCodeException

FLAT = NOTES | {"vectorIndexType": "flat"}
WALKED = NOTES | {"vectorIndexConfig": {"flatSearchCutoff": 0}, "shardingConfig": {"desiredCount": 2}}
FIRST, SECOND = uid(0), uid(1)


class Check:
    """A check of two objects, of which the index lacks the second. `stored` changes the class that the client sees."""

    def __init__(self, occasion="job", definition=FLAT, tenant=None, name="Note", stored=None, clock=None):
        self.server = server = DamagedIndex(definition)
        server.fill(note_rows(2), tenant=tenant)
        server.gaps.add(SECOND)
        if stored:
            changed = answer(200, server.near.schema.get("Note") | stored)
            server.fault = lambda request: changed if request.target == "/v1/schema/Note" else None
        self.clock = clock or Clock()
        self.connection = connection_over(server, clock=self.clock, retry=None)
        self.connection.server_version, self.connection.apis.choice = "1.39.0", "graphql"
        self.gaps = IndexRepair(self.connection, name, tenant, occasion, level="ALL")

    def repair(self, uuids=(FIRST, SECOND), **options):
        return self.connection.run(self.gaps.repair(uuids, **options))

    def patches(self):
        return [json.loads(each.content) for each in self.server.requests if each.method == "PATCH"]


# The patches


@pytest.mark.parametrize("tenant", [None, "anna"])
def test_a_vector_is_changed_by_one_step_and_restored(tenant, caplog):
    tenants = {"multiTenancyConfig": {"enabled": True, "autoTenantCreation": True}} if tenant else {}
    check = Check(definition=FLAT | tenants, tenant=tenant)
    vector = check.server.near.data_object.get_by_id(SECOND, class_name="Note", with_vector=True, tenant=tenant)[
        "vector"
    ]

    assert check.repair() == {}

    changed, restored = check.patches()
    plain = {"class": "Note", "id": SECOND, "properties": {}, "vector": pytest.approx(vector, abs=1e-9)}
    assert restored == plain | ({"tenant": tenant} if tenant else {})
    assert changed["vector"][1:] == restored["vector"][1:]
    assert 0 < abs(changed["vector"][0] / vector[0] - 1) < 1.5e-7
    assert list(check.gaps.rewritten) == [SECOND]
    assert "Note: repaired 1 object that" in caplog.text


def test_the_reads_and_both_patches_have_the_consistency_level():
    check = Check()

    check.repair()

    targets = [each.target for each in check.server.requests if each.target.startswith("/v1/objects/")]
    assert ["consistency_level=ALL" in each for each in targets] == [True] * 4


def test_an_alias_is_repaired_by_the_name_of_its_class():
    check = Check(name="Memo")
    check.server.near.alias.create("Memo", "Note")

    check.repair()

    assert [each["class"] for each in check.patches()] == ["Note", "Note"]


@pytest.mark.parametrize(("status", "patches"), [(403, 1), (500, 2)])
def test_a_vector_is_restored_after_each_failure_that_may_have_stored_its_change(status, patches, caplog):
    check = Check()
    refuse = refusing("PATCH", "/objects", status)
    check.server.fault = lambda request: refuse(request) if len(check.patches()) == 1 else None

    failed = check.repair()

    assert (list(failed), len(check.patches())) == ([SECOND], patches)
    assert "The repair failed: Repair object" in failed[SECOND]
    assert "repaired 1" not in caplog.text


def test_a_vector_is_restored_after_a_lost_connection():
    check = Check()

    def lose_first_patch(_):
        if len(check.patches()) == 1:
            raise connection_error("the connection was closed", "ConnectionError")

    check.server.fault = lose_first_patch

    assert (list(check.repair()), len(check.patches())) == ([SECOND], 2)


@pytest.mark.parametrize(("method", "patches"), [("GET", 0), ("PATCH", 2)])
def test_an_object_that_is_deleted_meanwhile_is_no_failure(method, patches):
    check = Check()

    def delete(request):
        if (request.method, SECOND in request.target) == (method, True):
            check.server.near.data_object.delete(SECOND, "Note")

    check.server.fault = delete

    assert (check.repair(), len(check.patches())) == ({}, patches)


@pytest.mark.parametrize(("module", "is_written"), [("none", True), ("text2vec-openai", False)])
def test_an_object_without_one_of_its_vectors_is_written_only_if_that_costs_no_embedding(module, is_written):
    own = {"vectorizer": {"none": {}}, "vectorIndexType": "flat"}
    check = Check()
    check.server.near.schema.delete_class("Note")
    check.server.near.schema.create_class({"class": "Note", "vectorConfig": {"own": own, "other": own}})
    check.server.near.data_object.create({}, "Note", SECOND, {"own": [1.0, 0.0]})
    vectors = {"own": own, "other": own | {"vectorizer": {module: {}}}}
    definition = answer(200, check.server.near.schema.get("Note") | {"vectorConfig": vectors})
    check.server.fault = lambda request: definition if request.target == "/v1/schema/Note" else None

    failed = check.repair()

    assert (len(check.patches()), "would pay" in str(failed)) == ((2, False) if is_written else (0, True))


def test_a_computed_vector_is_written_again_as_it_is():
    check = Check(stored={"vectorizer": "text2vec-openai"})

    assert (check.repair(), len(check.patches())) == ({}, 2)


@pytest.mark.parametrize(
    ("version", "has_muvera", "is_written"),
    [("1.37.9", False, False), ("1.37.9", True, True), ("1.37.10", False, True)],
)
def test_a_multi_vector_is_not_written_on_a_server_that_would_keep_the_changed_one(version, has_muvera, is_written):
    index = {"multivector": {"enabled": True, "muvera": {"enabled": has_muvera}}}
    vectors = {"tokens": {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw", "vectorIndexConfig": index}}
    check = Check("call")
    check.server.near.schema.delete_class("Note")
    check.server.near.schema.create_class({"class": "Note", "vectorConfig": vectors})
    for uuid, rows in {FIRST: [[1.0, 0.0]], SECOND: [[0.0, 1.0]]}.items():
        check.server.near.data_object.create({}, "Note", uuid, {"tokens": rows})
    check.connection.server_version = version

    failed = check.repair()

    assert bool(check.patches()) == is_written
    assert ["Rebuild the index" in reason for reason in failed.values()] == [True] * (not is_written)


def test_a_multi_vector_is_changed_only_in_its_first_number():
    changed = nudged(ObjectContent({}, {"tokens": [[1.0, 2.0], [3.0, 4.0]]}))

    assert changed.vectors == {"tokens": [[1.0 - 2**-24, 2.0], [3.0, 4.0]]}


@pytest.mark.parametrize("zero", [0, 0.0, -0.0, 1e-60])
def test_a_zero_becomes_the_least_float32(zero):
    assert nudged(ObjectContent({}, {"": [zero, 1.0]})).vectors == {"": [2**-149, 1.0]}


def test_a_vector_that_the_server_is_dropping_is_left_out_and_needs_no_embedding():
    own = {"vectorizer": {"none": {}}, "vectorIndexType": "flat"}
    check = Check()
    check.server.near.schema.delete_class("Note")
    check.server.near.schema.create_class({"class": "Note", "vectorConfig": {"old": own, "own": own}})
    check.server.near.data_object.create({}, "Note", SECOND, {"old": [0.0, 1.0], "own": [1.0, 0.0]})
    vectors = {"old": {"vectorizer": {"text2vec-openai": {}}, "vectorIndexType": "none"}, "own": own}
    definition = answer(200, check.server.near.schema.get("Note") | {"vectorConfig": vectors})
    check.server.fault = lambda request: definition if request.target == "/v1/schema/Note" else None

    assert check.repair() == {}
    assert [list(each["vectors"]) for each in check.patches()] == [["own"], ["own"]]


def test_an_object_that_another_program_saves_between_the_read_and_the_patches_is_reported():
    check = Check("call")

    def save(request):
        if request.method == "PATCH" and len(check.patches()) == 1:
            check.server.near.data_object.replace({"number": -1}, "Note", SECOND, vector=[1.0, 0.0, 0.0, 0.0])

    check.server.fault = save

    assert "another program changed it during the repair" in check.repair()[SECOND]


# Who writes


def test_nothing_is_asked_for_no_objects():
    check = Check()

    assert (check.repair([]), check.server.requests) == ({}, [])


def test_a_healthy_index_gets_no_write():
    check = Check()

    assert (check.repair([FIRST]), check.patches()) == ({}, [])


@pytest.mark.parametrize(("occasion", "patches"), [("call", 2), ("job", 0)])
def test_a_class_with_replicas_is_written_only_if_the_user_asks(occasion, patches):
    check = Check(occasion, stored={"replicationConfig": {"factor": 3}})

    assert (check.repair(), len(check.patches())) == ({}, patches)


def test_a_vector_without_an_index_is_not_checked():
    check = Check(stored={"vectorIndexType": "hnsw", "vectorIndexConfig": {"skip": True}})

    assert (check.repair(), check.server.searches()) == ({}, [])


@pytest.mark.parametrize(
    ("occasion", "options", "patches"), [("job", {}, 0), ("job", {"were_cut": True}, 2), ("call", {}, 2)]
)
def test_an_index_that_needs_probes_is_checked_only_after_a_cut_or_if_the_user_asks(occasion, options, patches):
    check = Check(occasion, WALKED)

    assert (check.repair(**options), len(check.patches())) == ({}, patches)


# Objects that only look missing


@pytest.mark.parametrize(("were_cut", "seconds"), [(False, 5), (True, 1)])
def test_a_gap_must_stay_for_longer_if_the_client_has_seen_no_cut(were_cut, seconds):
    check = Check()

    check.repair(were_cut=were_cut)

    assert check.clock.slept == [seconds]


def test_objects_get_no_write_while_the_index_takes_some_of_them():
    class Indexing(Clock):
        def sleep(self, seconds):
            super().sleep(seconds)
            check.server.gaps.pop()

    check = Check(clock=Indexing())
    check.server.gaps.add(FIRST)

    assert (check.repair(), check.patches()) == ({}, [])


@pytest.mark.parametrize("busy", [{"vectorQueueSize": 2}, {"status": "INDEXING"}, {"status": "LOADING"}])
def test_an_object_gets_no_write_if_it_enters_the_queue_during_the_check(busy):
    check = Check()
    turns = iter([{}, {}, busy, busy, busy, {}])

    def list_shards(request):
        if "/shards" not in request.target:
            return None
        if not (state := next(turns)) and check.clock.slept:
            check.server.gaps.clear()
        return answer(200, [{"name": "one", "status": "READY", "vectorQueueSize": 0} | state])

    check.server.fault = list_shards

    assert (check.repair(), check.patches()) == ({}, [])
    assert check.clock.slept == [5, 1, 1, 5]


def test_an_object_that_a_busy_writer_keeps_saving_gets_no_write():
    class Writing(Clock):
        def sleep(self, seconds):
            super().sleep(seconds)
            check.server.fill([note_rows(2)[1] | {"number": -1}])

    check = Check(clock=Writing())

    assert (check.repair(), check.patches()) == ({}, [])


def test_only_the_queue_of_the_tenant_counts():
    check = Check(
        definition=FLAT | {"multiTenancyConfig": {"enabled": True, "autoTenantCreation": True}}, tenant="anna"
    )

    check.repair()

    assert {each.target for each in check.server.requests if "/shards" in each.target} == {
        "/v1/schema/Note/shards?tenant=anna"
    }


@pytest.mark.parametrize(("status", "error"), [(403, UnconfirmedGapsError), (400, UnexpectedStatusCodeException)])
def test_an_object_gets_no_write_if_the_queue_cannot_be_read(status, error):
    check = Check()
    check.server.fault = refusing("GET", "/shards", status)

    with pytest.raises(error):
        check.repair()

    assert check.patches() == []


def test_a_node_without_links_that_cannot_be_written_is_reported_although_the_gap_is_closed():
    check = Check(definition=NOTES)
    check.server.unlinked.add(FIRST)
    check.server.fault = refusing("PATCH", FIRST)

    assert (list(check.repair()), check.server.gaps) == ([FIRST], set())


# Repairs that don't work


def test_an_object_that_stays_missing_gets_two_tries_and_is_reported():
    check = Check()
    check.server.heals = False

    failed = check.repair()

    assert (list(failed), len(check.patches())) == ([SECOND], 4)
    assert "writing it again does not repair that" in failed[SECOND]


def test_a_repair_waits_for_the_queue_before_it_counts_as_failed():
    check = Check()
    check.server.heals = False
    check.server.queue = lambda: len(check.patches())

    with pytest.raises(QueuedVectorsError):
        check.repair()

    assert len(check.patches()) == 2


@pytest.mark.parametrize(("occasion", "tried"), [("job", 2), ("call", 5)])
def test_only_a_repair_that_the_user_asked_for_goes_on_after_a_round_of_failures(occasion, tried, monkeypatch):
    monkeypatch.setattr("weaviate._gaps.index_repair._REPAIRS_PER_ROUND", 2)
    check = Check(occasion)
    check.server.fill(note_rows(4, start=2))
    gaps = [uid(number) for number in range(1, 6)]
    check.server.gaps.update(gaps)
    check.server.fault = refusing("PATCH", "/objects")

    failed = check.repair([FIRST, *gaps])

    assert (sorted(failed), len(check.patches())) == (gaps, tried)
    assert all("The repair failed" in reason for reason in failed.values())


def test_a_round_with_one_failure_does_not_end_the_repair(monkeypatch):
    monkeypatch.setattr("weaviate._gaps.index_repair._REPAIRS_PER_ROUND", 2)
    check = Check()
    check.server.fill(note_rows(2, start=2))
    gaps = [uid(number) for number in range(1, 4)]
    check.server.gaps.update(gaps)
    check.server.fault = refusing("PATCH", SECOND)

    assert (list(check.repair([FIRST, *gaps])), check.server.gaps) == ([SECOND], {SECOND})
    assert sorted(check.server.patched()) == [SECOND, uid(2), uid(2), uid(3), uid(3)]


# Graphs


def with_graph(occasion="call", definition=NOTES, tenant=None):
    """Return a check of two requests, of the objects 0 to 1 and 2 to 7. The last object is a gap."""
    check = Check(occasion, definition, tenant)
    check.server.fill(note_rows(6, start=2), tenant=tenant)
    check.server.gaps = {uid(7)}
    return check


def written(check, numbers=range(8)):
    """Repair these objects, and return the numbers of those that were written, and the failures."""
    failed = check.repair([uid(number) for number in numbers])
    return [number for number in range(8) if uid(number) in check.gaps.rewritten], failed


@pytest.mark.parametrize(
    ("settings", "tenant", "numbers"),
    [
        ({}, None, [0, 6, 7]),
        ({"multiTenancyConfig": {"enabled": True, "autoTenantCreation": True}}, "anna", [0, 6, 7]),
        ({"shardingConfig": {"desiredCount": 2}}, None, [7]),
        ({"vectorIndexType": "flat"}, None, [7]),
    ],
    ids=["one shard", "a tenant", "two shards", "no graph"],
)
def test_unlinked_nodes_are_written_only_if_the_class_has_one_graph(settings, tenant, numbers):
    check = with_graph(definition=NOTES | settings, tenant=tenant)
    check.server.unlinked.update([FIRST, uid(6)])

    assert written(check) == (numbers, {})
    assert len(check.patches()) == 2 * len(numbers)


@pytest.mark.parametrize(("occasion", "numbers"), [("call", range(2, 8)), ("job", range(8))])
def test_an_isolated_component_is_written_and_the_objects_near_it_are_not(occasion, numbers):
    check = with_graph(occasion)
    check.server.isolated = [uid(6), FIRST]
    check.server.near_isolated.add(uid(5))

    assert written(check, numbers) == ([0, 6, 7], {})
    assert (check.server.isolated, check.server.unlinked) == ([], set())


def test_a_flat_index_needs_the_update_times_only_of_its_gaps():
    check = Check()

    check.repair()

    reads = [each.content for each in check.server.requests if b"lastUpdateTimeUnix" in (each.content or b"")]
    assert [FIRST.encode() in each for each in reads] == [False, False]


def test_the_objects_of_a_cut_request_are_found_in_every_part_of_a_long_list(monkeypatch):
    monkeypatch.setattr("weaviate._gaps.index_gaps._UUIDS_PER_ROUND", 4)
    check = with_graph()
    check.server.unlinked.update([uid(3), uid(6)])

    assert written(check) == ([3, 6, 7], {})


def test_an_isolated_component_is_told_from_the_rest_of_the_graph_if_its_node_is_the_only_one_to_probe():
    check = with_graph()
    check.server.isolated = [uid(6)]

    assert written(check, [6, 7]) == ([6, 7], {})


@pytest.mark.parametrize(("occasion", "tries"), [("job", 1), ("call", 8)])
def test_a_node_without_links_gets_one_try_in_a_job_and_more_in_a_call(occasion, tries):
    check = with_graph(occasion)
    check.server.unlinked.add(uid(6))
    check.server.heals = False

    written(check)

    assert check.server.patched().count(uid(6)) == 2 * tries


@pytest.mark.parametrize("gaps", [{SECOND}, set()], ids=["a gap", "no gap"])
def test_a_failure_in_one_graph_is_reported_although_the_next_graph_has_none(gaps):
    own = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
    check = Check("call")
    server = check.server
    server.near.schema.delete_class("Note")
    server.near.schema.create_class({"class": "Note", "vectorConfig": {"head": own, "body": own}})
    server.fill([row | {"vector": {"head": row["vector"], "body": row["vector"]}} for row in note_rows(4)])
    server.gaps, server.unlinked = set(gaps), {FIRST}
    server.fault = lambda request: answer(403) if request.method == "PATCH" and len(server.patched()) == 1 else None

    assert list(check.repair([uid(number) for number in range(4)])) == [FIRST]


@pytest.mark.parametrize("gaps", [[7], []], ids=["a gap", "no gap"])
def test_a_job_does_not_take_its_page_for_the_whole_class(gaps):
    check = with_graph("job")
    check.server.gaps = set(map(uid, gaps))
    check.server.hidden.add(uid(6))

    assert written(check, range(2, 8)) == (gaps, {})


def test_a_job_writes_no_isolated_component_that_reaches_beyond_its_page():
    check = with_graph("job")
    check.server.isolated = [uid(6), FIRST]

    numbers, failed = written(check, range(2, 8))

    assert (numbers, list(failed)) == ([7], [uid(6)])
    assert "Rebuild the index" in failed[uid(6)]


@pytest.mark.stress
@pytest.mark.each_commit
def test_an_isolated_component_that_stays_is_reported():
    check = with_graph()
    check.server.isolated = [uid(6), FIRST]
    check.server.heals = False

    _, failed = written(check)

    assert ["Rebuild the index" in failed[each] for each in (FIRST, uid(6))] == [True, True]


def test_a_job_reports_an_isolated_component_that_stays():
    check = with_graph("job")
    check.server.isolated = [uid(6), uid(5)]
    check.server.heals = False

    assert written(check)[1].keys() >= {uid(5), uid(6)}


def test_an_isolated_component_that_cannot_be_written_gets_one_try():
    check = with_graph()
    check.server.isolated = [uid(6), FIRST]
    check.server.fault = refusing("PATCH", uid(6))

    _, failed = written(check)

    assert (list(failed), check.server.patched().count(uid(6))) == ([uid(6)], 1)


def test_the_node_that_began_an_isolated_component_is_written_first(monkeypatch):
    monkeypatch.setattr("weaviate._gaps.index_repair._REPAIRS_AT_ONCE", 1)
    check = with_graph()
    check.server.isolated = [uid(6), FIRST]

    written(check)

    assert check.server.patched()[:4] == [uid(6), uid(6), FIRST, FIRST]


def test_an_isolated_component_is_not_probed_again_while_its_vectors_are_queued():
    check = with_graph()
    check.server.isolated = [uid(6), FIRST]
    check.server.queue = lambda: len(check.patches())

    with pytest.raises(QueuedVectorsError):
        written(check)

    assert sorted(check.server.patched()) == [FIRST, FIRST, uid(6), uid(6)]


def test_a_small_graph_is_not_probed_again_while_its_vectors_are_queued():
    check = with_graph()
    check.server.gaps, check.server.unlinked = set(), {uid(6)}
    check.server.queue = lambda: len(check.patches())

    with pytest.raises(QueuedVectorsError):
        written(check)


def test_a_node_that_stays_without_links_is_reported_beside_a_gap_that_stays():
    check = with_graph()
    check.server.unlinked.add(uid(6))
    check.server.heals = False

    assert written(check)[1].keys() == {uid(6), uid(7)}


# Objects that no filter finds


@pytest.mark.parametrize(
    ("occasion", "hides_expired", "is_written"), [("job", False, True), ("import", False, False), ("job", True, False)]
)
def test_an_object_that_no_filter_finds_is_written_unless_a_filter_may_be_right(occasion, hides_expired, is_written):
    expiry = {"enabled": True, "deleteOn": "_creationTimeUnix", "defaultTtl": 3600}
    check = Check(occasion, stored={"objectTtlConfig": expiry | {"filterExpiredObjects": hides_expired}})
    check.server.unlisted.add(SECOND)

    assert (check.repair(), bool(check.patches())) == ({}, is_written)
