"""Queries, counts and jobs with a geo filter reach every match or say why not, whatever the geo index has missed."""

from functools import partial

import pytest

import weaviate
from tests.support.definitions import prop, rows, uid
from tests.support.servers import since
from weaviate.exceptions import QueryValueError

pytestmark = pytest.mark.parametrize("version", since("1.38"))

NAME = "Shop"
FARTHEST = 1200


def place(n):
    """Return a place that is about 111 meters from the center for each `n`."""
    return {"latitude": 50 + n / 1000, "longitude": 8}


def area(up_to):
    circle = {"geoCoordinates": place(0), "distance": {"max": (up_to + 0.5) * 111.195}}
    return {"path": ["place"], "operator": "WithinGeoRange", "valueGeoRange": circle}


def below(n):
    return {"path": ["n"], "operator": "LessThan", "valueInt": n}


def count(client, where):
    answer = client.query.aggregate(NAME).with_where(where).with_meta_count().do()
    return answer["data"]["Aggregate"][NAME][0]["meta"]["count"]


@pytest.fixture
def shops(server, version):
    """Return a function that creates shops at `place(1)` to `place(FARTHEST)`, and returns a client."""
    clients = []

    def create(env=None, tenant=None, **settings):
        client = weaviate.Client(server(version, env or {}).url)
        clients.append(client)
        properties = [prop("n", "int"), prop("place", "geoCoordinates"), prop("closed", "boolean")]
        client.schema.create_class({"class": NAME, "vectorizer": "none", "properties": properties, **settings})
        if tenant:
            client.schema.add_class_tenants(NAME, [weaviate.Tenant(tenant)])
        objects = [{"id": uid(n), "n": n, "place": place(n)} for n in range(1, FARTHEST + 1)]
        client.batch.import_objects(objects, NAME, tenant=tenant)
        return client.with_options(tenant=tenant)

    yield create
    for client in clients:
        client.schema.delete_class(NAME)
        client.close()


@pytest.mark.parametrize(
    ("deleted", "settings"),
    [
        pytest.param(1, {}, id="one deleted"),
        pytest.param(850, {}, id="more deleted than the index takes"),
        pytest.param(850, {"shardingConfig": {"desiredCount": 3}}, id="shards"),
        pytest.param(850, {"tenant": "anna", "multiTenancyConfig": {"enabled": True}}, id="tenant"),
    ],
)
def test_each_call_reaches_every_match_after_a_batch_delete(shops, deleted, settings):
    client = shops(**settings)
    client.batch.delete_objects(NAME, below(deleted + 1))
    nested = {"operator": "And", "operands": [below(2000), {"operator": "Or", "operands": [area(1000), below(0)]}]}

    reached = [
        count(client, area(1000)),
        len(list(client.data_object.iterate(NAME, where=nested))),
        len(client.data_object.export(NAME, where=area(1000)).to_dicts()),
        client.batch.delete_objects(NAME, nested, all=True)["results"]["successful"],
    ]

    assert reached == [1000 - deleted] * 4
    assert count(client, below(2000)) == FARTHEST - 1000


def test_an_update_reaches_the_matches_behind_deleted_objects(shops):
    client = shops()
    client.batch.delete_objects(NAME, below(851))

    assert client.batch.update_objects(NAME, {"closed": True}, where=area(900)).updated == 50


@pytest.fixture
def many_shops(shops, monkeypatch):
    """Return `shops` for a server that lists 1,000 objects, and a client for which that many make a class large."""
    monkeypatch.setattr("weaviate._query.workarounds.geo_gaps.MOST_RESULTS", 1000)
    return partial(shops, {"QUERY_MAXIMUM_RESULTS": "1000", "QUERY_HYBRID_MAXIMUM_RESULTS": "100"})


@pytest.mark.parametrize("shards", [1, 3])
def test_a_delete_in_a_small_area_of_a_large_class_warns_that_deletions_can_break_the_index(many_shops, shards):
    client = many_shops(shardingConfig={"desiredCount": shards})
    client.batch.delete_objects(NAME, below(2))

    assert count(client, area(20)) == 19
    with pytest.warns(UserWarning, match="can't check all 1,199 objects"):
        assert client.batch.delete_objects(NAME, area(20))["results"]["successful"] == 19


@pytest.mark.parametrize("shards", [1, 3])
def test_each_call_reaches_every_match_of_a_crowded_area_in_a_large_class(many_shops, shards):
    client = many_shops(shardingConfig={"desiredCount": shards})

    assert count(client, area(900)) == len(list(client.data_object.iterate(NAME, where=area(900)))) == 900
    assert found(client, area(900), limit=2, sort="desc") == [900, 899]
    assert sorted(found(client, within(900, above=890))) == [*range(891, 901)]

    client.batch.delete_objects(NAME, {"operator": "Not", "operands": [area(900)]})

    assert count(client, below(2000)) == count(client, below(901)) == 900


def test_a_delete_in_an_area_too_crowded_to_list_warns_before_it_deletes(many_shops):
    client = many_shops()
    client.batch.delete_objects(NAME, below(2))

    with pytest.raises(UserWarning, match="at most the 800 nearest"):  # the tests turn warnings into errors
        client.batch.delete_objects(NAME, area(1100), all=True)
    with pytest.raises(ValueError, match="would delete objects inside the area"):
        client.batch.delete_objects(NAME, {"operator": "Not", "operands": [area(1100)]})

    assert count(client, below(2000)) == FARTHEST - 1


def test_a_large_count_outside_an_area_ignores_the_deleted_objects_inside(shops, monkeypatch):
    monkeypatch.setattr("weaviate._query.workarounds.negations.MOST_RESULTS", 100)
    client = shops()
    client.batch.delete_objects(NAME, below(6))

    assert count(client, {"operator": "Not", "operands": [area(20)]}) == FARTHEST - 20


def found(client, where, *, offset=0, limit=20, sort=None):
    query = client.query.get(NAME, "n").with_where(where).with_offset(offset)
    if limit:
        query.with_limit(limit)
    if sort:
        query.with_sort({"path": ["n"], "order": sort})
    return [row["n"] for row in rows(query)]


def within(up_to, *, above):
    return {"operator": "And", "operands": [area(up_to), {"path": ["n"], "operator": "GreaterThan", "valueInt": above}]}


def test_a_query_finds_the_matches_beyond_the_800_nearest_places(shops):
    client = shops()

    assert found(client.with_options(repairs=False), within(1000, above=990)) == []
    assert sorted(found(client, within(1000, above=990))) == [*range(991, 1001)]
    assert found(client, area(1000), limit=2, sort="desc") == [1000, 999]
    assert min(found(client, {"operator": "Not", "operands": [area(1000)]})) > 1000


@pytest.mark.parametrize(("limit", "size"), [(30, 30), (None, 10)], ids=["a limit", "the server's default"])
def test_the_pages_of_a_crowded_area_show_each_match_once(shops, limit, size):
    client = shops()

    pages = [found(client, within(845, above=785), offset=offset, limit=limit) for offset in range(0, 60, size)]

    assert {len(page) for page in pages} == {size}
    assert sorted(n for page in pages for n in page) == [*range(786, 846)]


def test_only_full_pages_of_an_area_too_crowded_to_list_are_answered(many_shops):
    client = many_shops()

    assert len({*found(client, within(1000, above=0)), *found(client, within(1000, above=0), offset=20)}) == 40
    assert sorted(found(client, within(500, above=495))) == [*range(496, 501)]
    with pytest.raises(QueryValueError, match=r"can't list all objects of Shop in this area.*repairs=False"):
        found(client, within(1000, above=990))
