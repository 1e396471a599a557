"""Geo filters on a server whose index misses objects. `tests/server/query/test_geo_filters.py` has the real index."""

import re
from dataclasses import replace

import pytest

import weaviate
from tests.support.definitions import prop, rows, stored, uid
from tests.support.expiring_classes import typed
from tests.support.filtered_writes import all_of, negated, where
from tests.support.server_versions import VersionStandIn
from tests.support.stand_ins import URL, DisguisedLocalMode, ScriptedLocalMode, answer

NUMBERS = range(1, 11)
CIRCLE = {"geoCoordinates": {"latitude": 0, "longitude": 0}, "distance": {"max": 600_000}}
UP_TO_FIVE = {"path": ["place"], "operator": "WithinGeoRange", "valueGeoRange": CIRCLE}


def client_that_misses(*numbers):
    """A client whose server leaves the objects with these numbers out of each search of an area."""
    missed = set(map(uid, numbers))

    def leave_out(request, send):
        response = VersionStandIn("1.39.0").answer(request, send)  # which gets uuids in place of the area
        if b"{Get{" not in (request.content or b"") or b"WithinGeoRange" not in request.content:
            return response
        rows = [row for row in response.json()["data"]["Get"]["Shop"] if row["_additional"]["id"] not in missed]
        return answer(200, {"data": {"Get": {"Shop": rows}}})

    config = weaviate.Config(query_api="graphql")
    client = weaviate.Client(URL, transport=ScriptedLocalMode(leave_out), additional_config=config)
    client._connection.apis.is_local_mode = False
    client.schema.create_class({"class": "Shop", "properties": [prop("place", "geoCoordinates")]})
    for n in NUMBERS:
        client.data_object.create({"place": {"latitude": n, "longitude": 0}}, "Shop", uid(n))
    return client


def count(client):
    result = client.query.aggregate("Shop").with_where(UP_TO_FIVE).with_meta_count().do()
    return result["data"]["Aggregate"]["Shop"][0]["meta"]["count"]


def iterate(client):
    return len(list(client.data_object.iterate("Shop", where=UP_TO_FIVE)))


def delete(client):
    return client.batch.delete_objects("Shop", UP_TO_FIVE)["results"]["successful"]


each_call = pytest.mark.parametrize("call", [count, iterate, delete])


@pytest.fixture
def _large_class(monkeypatch):
    monkeypatch.setattr("weaviate._query.workarounds.geo_gaps.MOST_RESULTS", 8)


@each_call
@pytest.mark.parametrize("missed", [[], [4], NUMBERS])
def test_a_call_reaches_every_match_of_a_small_class(call, missed):
    assert call(client_that_misses(*missed)) == 5


@pytest.mark.parametrize("call", [iterate, delete])
@pytest.mark.usefixtures("_large_class")
def test_a_job_warns_once_that_an_index_which_reaches_beyond_the_area_may_have_lost_objects(call):
    client = client_that_misses(9, 10)

    with pytest.warns(UserWarning, match="can't check all 10 objects against the geo filter"):
        assert call(client) == 5
    call(client)


@pytest.mark.usefixtures("_large_class")
def test_a_count_only_logs_that_the_index_may_have_lost_objects(caplog):
    client = client_that_misses(9, 10)

    assert [count(client), count(client)] == [5, 5]
    assert caplog.text.count("can't check all 10 objects against the geo filter") == 1


@each_call
@pytest.mark.usefixtures("_large_class")
@pytest.mark.parametrize("missed", [NUMBERS[4:], NUMBERS, [2]], ids=["cut off", "empty", "lost"])
def test_a_call_reaches_the_matches_that_the_index_of_a_large_class_has_missed(call, missed):
    assert call(client_that_misses(*missed)) == 5


@each_call
def test_a_call_warns_if_the_area_has_more_objects_than_a_request_lists(call, monkeypatch):
    monkeypatch.setattr("weaviate._query.workarounds.geo_gaps.MOST_RESULTS", 5)

    with pytest.warns(UserWarning, match="some may be missing"):
        call(client_that_misses(2))


class OpeningShop(DisguisedLocalMode):
    """Shop 1 is inside the area, and shop 9 outside. Shop 2 opens inside just before the first delete or dry run."""

    def __init__(self, version):
        super().__init__()
        self.version = version
        self.direct = weaviate.Client(":memory:", transport=self.local)
        self.direct.schema.create_class({"class": "Shop", "properties": [prop("place", "geoCoordinates")]})
        self.open(1)
        self.open(9)
        self.deletes = 0

    def open(self, number):
        self.direct.data_object.create({"place": {"latitude": number, "longitude": 0}}, "Shop", uid(number))

    def script(self, request, send):
        if request.method == "DELETE":
            if not self.deletes:
                self.open(2)
            self.deletes += 1
        response = super().script(request, send)
        is_meta = request.target == "/v1/meta"
        return answer(200, {"version": self.version}, **response.headers) if is_meta else response


@pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")
@pytest.mark.parametrize(
    ("version", "given", "kept", "deletes"),
    [
        ("1.39.0", negated(UP_TO_FIVE), [1, 2], 2),
        ("1.39.0", UP_TO_FIVE, [2, 9], 1),
        ("1.40.0", negated(UP_TO_FIVE), [1, 2], 1),
    ],
    ids=["negated uuids", "only uuids", "no uuids"],
)
def test_a_delete_lists_its_matches_first_only_if_it_could_reach_a_new_place_wrongly(version, given, kept, deletes):
    server = OpeningShop(version)

    server.client(query_api="graphql").batch.delete_objects("Shop", given)

    assert sorted(stored(server.direct, "Shop")) == [uid(number) for number in kept]
    assert server.deletes == deletes


SHOP = {"class": "Shop", "properties": [prop("n", "int"), prop("kind", "text"), prop("place", "geoCoordinates")]}


class CrowdedShops(DisguisedLocalMode):
    """Shop n is n degrees from the center, and the index returns the five nearest. Uuids fall as n grows."""

    def __init__(self):
        super().__init__()
        direct = weaviate.Client(":memory:", transport=self.local)
        direct.schema.create_class(SHOP)
        for n in range(1, 13):
            values = {"n": n, "kind": "shop" if n % 3 else "Shop", "place": {"latitude": n, "longitude": 0}}
            direct.data_object.create(values, "Shop", uid(20 - n))

    def script(self, request, send):
        content = request.content and re.sub(rb"max: ?1150000", b"max:600000", request.content)
        return super().script(replace(request, content=content), send)

    def query(self, given):
        return self.client(query_api="graphql").query.get("Shop", "n").with_where(given)

    def reads_of_all_places(self):
        return sum(b"(limit:10000){place{" in (request.content or b"") for request in self.requests)


UP_TO_TEN = UP_TO_FIVE | {"valueGeoRange": CIRCLE | {"distance": {"max": 1_150_000}}}


@pytest.fixture
def crowded(monkeypatch):
    monkeypatch.setattr("weaviate._core.server_faults.GEO_MATCHES", 5)
    return CrowdedShops()


def numbers(query):
    return [row["n"] for row in rows(query)]


@pytest.mark.parametrize("size", [1, 2, 3, 4, 20])
@pytest.mark.parametrize(
    ("given", "meant"),
    [(UP_TO_TEN, NUMBERS), (all_of(UP_TO_TEN, where("n", "GreaterThan", 2)), NUMBERS[2:])],
    ids=["only the area", "another condition"],
)
def test_the_pages_of_a_crowded_area_show_each_match_once(crowded, given, meant, size):
    starts = range(0, len(meant) + size, size)

    pages = [numbers(crowded.query(given).with_offset(start).with_limit(size)) for start in starts]

    assert [len(page) for page in pages] == [len(meant[start : start + size]) for start in starts]
    assert sorted(n for page in pages for n in page) == [*meant]


def test_a_sort_and_a_negation_see_the_whole_of_a_crowded_area(crowded):
    assert numbers(crowded.query(UP_TO_TEN).with_sort({"path": ["n"], "order": "desc"}).with_limit(2)) == [10, 9]
    assert sorted(numbers(crowded.query(negated(UP_TO_TEN)))) == [11, 12]


@pytest.mark.stress
@pytest.mark.each_commit
def test_the_requests_for_a_whole_text_share_one_check_of_a_crowded_area(crowded):
    shop = typed(SHOP)
    query = crowded.client(query_api="graphql").query.get(shop, [shop.n]).with_limit(20)
    nearby = shop.place.within(1_150_000, 0, 0)

    found = query.copy().with_where(nearby & (shop.kind == "shop")).do()

    assert sorted(each.n for each in found) == [1, 2, 4, 5, 7, 8, 10]
    assert crowded.reads_of_all_places() == 1
    assert query.copy().with_where(nearby & (shop.kind != "shop")).count() == 3
    assert crowded.reads_of_all_places() == 2


def test_each_query_checks_its_own_areas(crowded):
    client = crowded.client(query_api="graphql")
    ring = client.query.get("Shop", "n").with_where(all_of(UP_TO_TEN, negated(UP_TO_FIVE)))
    assert sorted(numbers(ring)) == [6, 7, 8, 9, 10]

    client.data_object.update({"place": {"latitude": 9, "longitude": 0}}, "Shop", uid(20 - 12))

    assert sorted(numbers(ring)) == [6, 7, 8, 9, 10, 12]


def test_a_vector_search_finds_the_nearest_object_of_a_crowded_area(crowded):
    for n in 1, 9, 12:
        crowded.client().data_object.update({}, "Shop", uid(20 - n), vector=[n, 1])

    assert numbers(crowded.query(UP_TO_TEN).with_near_vector({"vector": [1, 0]}).with_limit(1)) == [9]


def test_a_query_that_the_index_answers_whole_keeps_its_rows(crowded):
    assert sorted(numbers(crowded.query(UP_TO_FIVE))) == [1, 2, 3, 4, 5]
