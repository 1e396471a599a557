"""`schema.repair_index`: what it writes, what it leaves alone, and when it raises.

`tests/server/batch/test_index_gaps.py` shows that real servers lose objects, and get them back, as this stand-in does.
"""

import asyncio
import json
import re
from itertools import chain, repeat

import pytest

import weaviate
from tests.support.cut_writes import NOTES, DamagedIndex, note_rows, refusing, skip_waits
from tests.support.definitions import prop, stored, uid
from tests.support.stand_ins import URL, AsyncTransport, Clock, answer, connection_over
from weaviate.config import Retry
from weaviate.connect.transport import connection_error
from weaviate.exceptions import ClassNotFoundError, WeaviateBaseError
from weaviate.schema import Schema

WALKED = NOTES | {"vectorIndexConfig": {"flatSearchCutoff": 0}}
TENANTS = NOTES | {"multiTenancyConfig": {"enabled": True, "autoTenantCreation": True}}


def uids(*numbers):
    return [uid(number) for number in numbers]


def damaged(*gaps, definition=NOTES, **options):
    """Return a server with two requests of 20 objects. The second one was cut off."""
    server = DamagedIndex(definition, **options)
    server.fill(note_rows(20))
    server.fill(note_rows(20, start=20))
    server.gaps.update(uids(*gaps))
    return server


def repair(server, clock=None, retry=None):
    connection = connection_over(server, clock=clock, retry=retry)
    connection.server_version, connection.apis.choice = "1.41.3", "graphql"
    return Schema(connection).repair_index("Note")


def probed(server):
    probes = [each.content for each in server.searches() if b"nearObject" in each.content]
    return {uid(number) for number in range(40) if any(uid(number).encode() in probe for probe in probes)}


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("definition", [NOTES, WALKED], ids=["by a filter", "by probes"])
def test_only_the_missing_objects_are_written_and_they_keep_their_vectors(definition):
    server = damaged(38, 39, definition=definition)
    before = stored(server.near, "Note", "vector")

    assert repair(server) == uids(38, 39)

    assert (sorted(server.patched()), server.gaps) == (uids(38, 38, 39, 39), set())
    assert stored(server.near, "Note", "vector") == before


@pytest.mark.parametrize("definition", [NOTES, WALKED], ids=["by a filter", "by probes"])
def test_a_healthy_class_gets_no_write_and_no_wait_and_needs_no_read_tenants(definition):
    server, clock = damaged(definition=definition), Clock()
    server.near.data_object.create({"number": -1}, "Note", uid(99))  # it has no vector
    server.fault = refusing("GET", "/shards")

    assert (repair(server, clock), server.patched(), clock.slept) == ([], [], [])


@pytest.mark.stress
@pytest.mark.each_commit
def test_the_first_object_need_not_have_a_vector():
    server = damaged(39)
    server.near.data_object.replace({"number": 0}, "Note", uid(0))

    assert repair(server) == uids(39)


def test_an_object_that_a_crash_has_left_out_of_all_indexes_is_repaired():
    server = damaged()
    server.unlisted.add(uid(39))

    assert (repair(server), server.unlisted) == (uids(39), set())


def test_an_object_that_filters_miss_is_not_revived_if_it_may_have_expired():
    expiry = {"enabled": True, "deleteOn": "_lastUpdateTimeUnix", "defaultTtl": 3600, "filterExpiredObjects": True}
    server = damaged(definition=NOTES | {"objectTtlConfig": expiry})
    server.unlisted.add(uid(39))

    assert (repair(server), server.patched()) == ([], [])


def test_asyncio_repairs_a_tenant(monkeypatch):
    skip_waits(monkeypatch)
    server = DamagedIndex(TENANTS)
    server.fill(note_rows(3), tenant="anna")
    server.gaps.add(uid(2))

    async def call():
        async with weaviate.AsyncClient(URL, transport=AsyncTransport(server)) as client:
            return await client.with_options(tenant="anna").schema.repair_index("Note")

    assert (asyncio.run(call()), server.gaps) == (uids(2), set())


def test_local_mode_raises_for_a_missing_class_or_tenant(client):
    with pytest.raises(ClassNotFoundError):
        client.schema.repair_index("Note")
    client.schema.create_class(TENANTS)
    client.data_object.create({}, "Note", vector=[1.0], tenant="anna")

    for tenant in None, "ben":
        with pytest.raises(WeaviateBaseError, match="tenant"):
            client.schema.repair_index("Note", tenant=tenant)
    assert client.schema.repair_index("Note", tenant="anna") == []


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_terminal_shows_the_progress(monkeypatch, capsys):
    pytest.importorskip("rich")
    monkeypatch.setattr("sys.stderr.isatty", lambda: True)

    repair(damaged(39))

    shown = capsys.readouterr().err
    assert [f"{verb} Note" in shown for verb in ("Listing", "Checking", "Repairing")] == [True] * 3


def test_an_object_of_the_last_request_gets_its_links_in_a_small_class_that_has_no_gap():
    server = damaged()
    server.unlinked.add(uid(39))

    assert (repair(server), server.unlinked) == (uids(39), set())


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_repair_ends_with_a_flush_and_a_healthy_class_gets_none():
    server = damaged(39)
    connection = connection_over(server)
    connection.server_version, connection.apis.choice = "1.41.3", "graphql"

    for _ in range(2):
        Schema(connection).repair_index("Note")

    assert server.flushes() == [("Note", None)]


# Places


def with_places(count):
    """Return a server with a class without vectors. Two objects share each place, and one has none."""
    server = DamagedIndex({"class": "Note", "vectorizer": "none", "properties": [prop("at", "geoCoordinates")]})
    for number in range(count):
        server.near.data_object.create({"at": {"latitude": 50.0, "longitude": number // 2}}, "Note", uid(number))
    server.near.data_object.create({}, "Note", uid(count))
    return server


def test_a_place_that_geo_filters_miss_is_repaired_and_stays_where_it_is():
    server = with_places(6)
    server.gaps.update(uids(0, 3))
    before = stored(server.near, "Note")

    assert (repair(server), server.gaps) == (uids(0, 3), set())
    assert stored(server.near, "Note") == before


def test_a_place_that_no_search_reaches_after_its_patches_is_no_failure():
    server = with_places(6)
    server.gaps.add(uid(0))
    server.heals = False

    assert (repair(server), server.patched()) == (uids(0), uids(0) * 4)


def test_healthy_places_get_one_search_each_and_no_write():
    server = with_places(6)

    assert (repair(server), server.patched()) == ([], [])
    assert sum(b"WithinGeoRange" in (each.content or b"") for each in server.requests) == 6


# Nodes without links


def test_only_the_objects_of_the_cut_request_are_probed_if_no_others_lack_links():
    server = damaged(38, 39)
    server.unlinked.add(uid(37))

    assert repair(server) == uids(37, 38, 39)
    assert probed(server) == set(uids(0, *range(20, 39)))  # wide searches start at the first object and the first gap


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("gaps", [(), (39,)])
def test_objects_of_any_request_get_their_links_in_a_small_class(gaps):
    server = damaged(*gaps)
    server.unlinked.update(uids(3, 7, 37))

    assert (repair(server), server.unlinked) == (uids(3, 7, 37, *gaps), set())


@pytest.mark.stress
@pytest.mark.each_commit
def test_the_error_has_the_uuid_of_each_object_that_stays_without_links():
    server = damaged()
    server.unlinked.update(uids(3, 7, 37))
    server.heals = False

    with pytest.raises(WeaviateBaseError, match=r"3 objects could not be repaired.*Rebuild the index") as raised:
        repair(server)

    assert sorted(re.findall(r"[0-9a-f-]{36}", str(raised.value))) == uids(3, 7, 37)


@pytest.mark.stress
@pytest.mark.each_commit
def test_an_object_that_others_outrank_by_the_distance_dot_is_written_once_and_is_no_failure():
    server = DamagedIndex(NOTES | {"vectorIndexConfig": {"distance": "dot"}})
    server.fill([{"id": uid(number), "number": number, "vector": [40 - number, 1]} for number in range(40)])
    server.unlinked.add(uid(20))
    server.heals = False

    assert (repair(server), server.patched()) == (uids(20), uids(20, 20))


@pytest.mark.stress
@pytest.mark.each_commit
def test_an_isolated_component_is_written_again_and_its_healthy_neighbors_are_not():
    server = damaged(38, 39)
    server.isolated = uids(37, 5, 6)
    server.near_isolated.update(uids(21, 22, 39))

    assert repair(server) == uids(5, 6, 37, 38, 39)
    assert (server.isolated, server.unlinked, server.gaps) == ([], set(), set())


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("gaps", [(), (39,)])
def test_an_isolated_component_is_not_taken_for_the_graph_if_the_first_searches_end_on_it(gaps):
    server = damaged(*gaps)
    server.isolated = uids(37)
    server.near_isolated.update(uids(*range(5), *range(20, 30), 39))

    assert repair(server) == uids(37, *gaps)
    assert (server.isolated, server.unlinked, server.gaps) == ([], set(), set())


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("gaps", [(), (39,)])
def test_a_node_that_only_its_own_vector_leads_to_is_written_again(gaps):
    server = damaged(*gaps)
    server.hidden.add(uid(37))

    assert (repair(server), server.hidden) == (uids(37, *gaps), set())


@pytest.mark.stress
@pytest.mark.each_commit
def test_an_isolated_component_that_stays_is_reported():
    server = damaged(39)
    server.isolated = uids(37, 5)
    server.heals = False

    with pytest.raises(WeaviateBaseError, match=r"3 objects could not be repaired.*Rebuild the index"):
        repair(server)


def with_twins(count, definition=NOTES):
    """Return a server whose first `count` objects have equal vectors."""
    server = DamagedIndex(definition)
    rows = note_rows(40)
    server.fill([row | {"vector": rows[0]["vector"]} if row["number"] < count else row for row in rows])
    return server


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize(("twins", "repaired"), [(3, uids(0)), (20, [])])
def test_a_probe_excuses_a_missing_object_only_if_many_have_its_vector(twins, repaired):
    server = with_twins(twins, WALKED)
    server.gaps.add(uid(0))

    assert repair(server) == repaired


@pytest.mark.stress
@pytest.mark.each_commit
def test_in_a_large_class_a_node_that_no_probe_reaches_gets_no_write_without_a_sign_of_a_cut(monkeypatch):
    monkeypatch.setattr("weaviate._gaps.index_searches._PAGE_SIZE", 30)
    server = damaged(definition=WALKED)
    server.unlinked.add(uid(5))

    assert (repair(server), server.patched()) == ([], [])


@pytest.mark.stress
@pytest.mark.each_commit
def test_objects_with_equal_vectors_are_no_isolated_component():
    server = with_twins(5)
    server.gaps.add(uid(39))
    server.isolated = uids(0, 1, 2, 3)
    server.unlinked.add(uid(4))
    server.near_isolated.add(uid(4))

    assert repair(server) == uids(39)


def test_a_class_with_several_shards_gets_no_probes():
    server = damaged(39, definition=NOTES | {"shardingConfig": {"desiredCount": 2}})

    assert (repair(server), probed(server)) == (uids(39), set())


# Objects that only look missing


def test_objects_that_another_request_is_indexing_get_no_write():
    server = damaged(37, 38, 39)

    class Indexing(Clock):
        def sleep(self, seconds):
            super().sleep(seconds)
            server.gaps.pop()

    assert (repair(server, Indexing()), server.patched()) == ([], [])


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_queue_that_shrinks_is_waited_for_however_long_it_takes():
    server, clock = damaged(39), Clock()
    lengths = chain(range(400, 0, -1), repeat(0))
    server.queue = lambda: next(lengths) or server.gaps.clear() or 0

    assert (repair(server, clock), server.patched()) == ([], [])
    assert sum(clock.slept) >= 400


def test_a_queue_that_stalls_raises_after_two_minutes():
    server, clock = damaged(39), Clock()
    server.queue = lambda: 7

    with pytest.raises(WeaviateBaseError, match="Note has queued vectors"):
        repair(server, clock)

    assert (sum(clock.slept), server.patched()) == (120, [])


def test_without_read_tenants_a_gap_raises_and_gets_no_write():
    server = damaged(39)
    server.fault = refusing("GET", "/shards")

    with pytest.raises(WeaviateBaseError, match="needs the permission read_tenants"):
        repair(server)

    assert server.patched() == []


# Failures


def test_a_failed_search_raises():
    server = damaged()
    server.fault = refusing("POST", "nearVector")

    with pytest.raises(WeaviateBaseError, match="refused"):
        repair(server)


def test_a_refused_patch_raises_after_each_object_had_its_try():
    server = damaged(*range(10, 40))
    server.fault = refusing("PATCH", "/objects")

    with pytest.raises(WeaviateBaseError, match=r"30 objects could not be repaired.*refused"):
        repair(server)

    assert sorted(server.patched()) == uids(*range(10, 40))


@pytest.mark.stress
@pytest.mark.each_commit
def test_an_object_that_stays_missing_after_its_patches_raises():
    server = damaged(39)
    server.heals = False

    with pytest.raises(WeaviateBaseError, match=f"1 object could not be repaired. The first is {uid(39)}"):
        repair(server)


def test_a_vector_is_restored_if_its_change_was_stored_in_spite_of_an_error():
    server = damaged(39)
    before = stored(server.near, "Note", "vector")

    def store_and_fail(request):
        if request.method == "PATCH" and len(server.patched()) == 1:
            server.near.data_object.update({}, "Note", uid(39), vector=json.loads(request.content)["vector"])
            return answer(500, {"error": [{"message": "insert to vector index: not enough memory"}]})
        return None

    server.fault = store_and_fail

    with pytest.raises(WeaviateBaseError, match="not enough memory"):
        repair(server)
    assert stored(server.near, "Note", "vector") == before


@pytest.mark.stress
@pytest.mark.each_commit
def test_an_object_that_is_deleted_meanwhile_is_not_created_again():
    server = damaged(39)
    server.fault = lambda request: (
        server.near.data_object.delete(uid(39), "Note") if server.patched() == uids(39) else None
    )

    repair(server)

    assert not server.near.data_object.exists(uid(39), "Note")


def test_an_object_that_lacks_a_computed_vector_is_not_embedded():
    module = {"text2vec-openai": {"vectorizeClassName": False, "properties": ["title"]}}
    vectors = {"own": {"vectorizer": {"none": {}}}, "title": {"vectorizer": module}}
    vectors = {name: settings | {"vectorIndexType": "flat"} for name, settings in vectors.items()}
    definition = {"class": "Note", "properties": [prop("title", "text")], "vectorConfig": vectors}
    server = DamagedIndex(definition, vectorizer=lambda texts: [[1.0, 2.0] for _ in texts])
    server.near.data_object.create({}, "Note", uid(0), {"own": [1.0, 0.0]})
    server.gaps.add(uid(0))

    with pytest.raises(WeaviateBaseError, match="would pay for the embedding"):
        repair(server)

    assert server.patched() == []


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize("moment", [b"/objects?", b"nearVector", b"nearObject", b"/shards", b'"properties":{}'])
@pytest.mark.parametrize("turn", [1, 2])
def test_the_repair_outlasts_a_restart(moment, turn):
    server, clock = damaged(39), Clock()
    server.near.batch.import_objects(note_rows(70, start=40), "Note")  # a second page
    before = stored(server.near, "Note", "vector")
    seen, ends = [], []

    def restart(request):
        if moment in request.target.encode() + (request.content or b""):
            seen.append(request)
        if len(seen) == turn and not ends:
            ends.append(clock.now + 60)
        if ends and clock.now < ends[0]:
            raise connection_error("connection refused", "ConnectionError")

    server.fault = restart

    assert (repair(server, clock, Retry()), server.gaps) == (uids(39), set())
    assert ends
    assert stored(server.near, "Note", "vector") == before


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_server_with_a_low_maximum_of_results_is_checked_in_smaller_pages():
    server = damaged(39)
    server.unlinked.add(uid(38))
    too_many = {"errors": [{"message": "query maximum results exceeded"}]}

    def refuse_high_limits(request):
        query = json.loads(request.content)["query"] if request.target == "/v1/graphql" else "limit: 0"
        limit = int(query.partition("limit:")[2].split(",")[0].split(")")[0].split()[0])
        return answer(200, too_many) if limit > 16 else None

    server.fault = refuse_high_limits

    assert repair(server) == uids(38, 39)
