"""Queries by name in a class that hides its expired objects. `test_living_objects.py` has the typed reads."""

from contextlib import nullcontext
from math import hypot
from uuid import uuid4

import pytest

import weaviate
from tests.search import modules
from tests.search.program_parts import built, remove, wait_for_vectors, without_definitions, write
from tests.support.definitions import prop
from tests.support.expiring_classes import NO_CLEAN_UP
from tests.support.servers import NEWEST, since

pytestmark = pytest.mark.usefixtures("emptied_servers")

APIS = pytest.mark.parametrize("api", ["auto", "graphql"])


def create(client, rows, expired, **settings):
    """Create a class with these rows. `expired` has the numbers of those that have expired."""
    name = f"Expiring{uuid4().hex}"
    expiry = {"enabled": True, "deleteOn": "until", "defaultTtl": 0, "filterExpiredObjects": True}
    properties = [prop("n", "int"), prop("until", "date"), prop("title", "text"), prop("price", "int")]
    client.schema.create_class({"class": name, "properties": properties, "objectTtlConfig": expiry, **settings})
    dated = [row | {"n": n, "until": f"{2000 if n in expired else 2200}-01-01T00:00:00Z"} for n, row in enumerate(rows)]
    client.batch.import_objects(dated, name)
    return name


def fan(size):
    """Return rows whose distance from [1, 0] grows with their number."""
    return [{"vector": [1, n / 100]} for n in range(size)]


def up_to(client, name, number):
    """Return a search for the rows of a `fan` up to a number."""
    distance = 1 - 1 / hypot(1, (number + 0.5) / 100)
    return client.query.get(name, ["n", "until"]).with_near_vector([1, 0], distance=distance)


def numbers(client, query):
    return [row["n"] for row in built(client, query)]


def connected(url, api):
    return weaviate.Client(url, additional_config=weaviate.Config(query_api=api))


@APIS
@pytest.mark.parametrize("index", ["hnsw", "flat"])
@pytest.mark.parametrize("expired", [{7}, {*range(120)}], ids=["one", "the nearest"])
@pytest.mark.parametrize("reading", [nullcontext, without_definitions], ids=["with the class", "without it"])
def test_expired_objects_do_not_end_the_search(server, api, index, expired, reading):
    with connected(server(NEWEST, env=NO_CLEAN_UP).url, api) as client:
        name = create(client, fan(300), expired, vectorIndexType=index)
        living = [n for n in range(250) if n not in expired]

        with reading():
            assert numbers(client, up_to(client, name, 249)) == living
            assert numbers(client, up_to(client, name, 249).with_sort({"path": ["n"], "order": "desc"})) == living[::-1]
            assert numbers(client, up_to(client, name, 20)) == [n for n in living if n <= 20]
            assert len(numbers(client, up_to(client, name, 299))) == 300 - len(expired)


@APIS
def test_a_few_results_are_not_taken_for_all_if_most_of_the_nearest_objects_have_expired(server, api):
    with connected(server(NEWEST, env=NO_CLEAN_UP).url, api) as client:
        name = create(client, fan(300), {*range(10, 100)})

        assert numbers(client, up_to(client, name, 249)) == [*range(10), *range(100, 250)]


def test_local_mode_finds_all_objects_too():
    with weaviate.Client(":memory:") as client:
        name = create(client, fan(130), {7})

        assert numbers(client, up_to(client, name, 119)) == [n for n in range(120) if n != 7]


@APIS
def test_expired_objects_do_not_hide_that_the_servers_maximum_is_reached(server, api):
    with connected(server(NEWEST, env=NO_CLEAN_UP | {"QUERY_MAXIMUM_RESULTS": "150"}).url, api) as client:
        name = create(client, fan(300), {7})

        with pytest.warns(UserWarning, match="More objects may be within the distance .* 150 at most"):
            assert len(numbers(client, up_to(client, name, 249))) == 150


def test_a_search_by_text_is_embedded_once_and_finds_all_living_objects(server):
    calls = []
    settings = {
        "vectorIndexType": "flat",
        "vectorizer": "multi2vec-bind",
        "moduleConfig": {"multi2vec-bind": {"textFields": ["title"]}},
    }
    with (
        modules.serving(calls) as url,
        connected(server(NEWEST, env=NO_CLEAN_UP | modules.environment(url)).url, "auto") as client,
    ):
        rows = [{"title": "sea", "vector": [*modules.embedding("sea")[:3], n / 100]} for n in range(150)]
        query = client.query.get(create(client, rows, {*range(0, 150, 10)}, **settings), ["n", "until"])
        query.with_near_text({"concepts": ["sea"], "distance": 1.9})
        calls.clear()

        assert len(numbers(client, query)) == 135
        assert calls == ["embed"]

        query = client.query.get(create(client, rows[:60], (), **settings), ["n", "until"])
        with without_definitions():  # nothing has expired, so a warning would be wrong
            assert len(numbers(client, query.with_near_text({"concepts": ["sea"], "distance": 1.9}))) == 60


@APIS
@pytest.mark.parametrize("reading", [nullcontext, without_definitions], ids=["with the class", "without it"])
def test_a_descending_sort_does_not_take_expired_objects_for_the_end_of_its_values(server, api, reading):
    with connected(server(NEWEST, env=NO_CLEAN_UP).url, api) as client:
        name = create(client, [{"price": 100 - n} for n in range(90)] + [{}] * 5, {*range(20)})
        every = {"path": ["n"], "operator": "GreaterThanEqual", "valueInt": 0}
        query = client.query.get(name, ["n", "until"]).with_where({"operator": "And", "operands": [every, every]})

        with reading():
            found = numbers(client, query.with_sort({"path": ["price"], "order": "desc"}))

        assert found[:70] == [*range(20, 90)]
        assert sorted(found[70:]) == [*range(90, 95)]


@APIS
@pytest.mark.starts_server(NEWEST)
def test_the_filter_for_living_objects_lets_hfresh_find_more_than_its_limit(server, api):
    index = {"vectorIndexType": "hfresh", "vectorIndexConfig": {"rq": {"rescoreLimit": 120}}}
    with connected(server(NEWEST, env=NO_CLEAN_UP).url, api) as client:
        name = create(client, fan(200), {*range(0, 200, 5)}, **index)
        wait_for_vectors(client, name)
        ranking = client.query.get(name, ["n", "until"]).with_hybrid("sea", vector=[1, 0], depth=1000).with_limit(200)

        assert len(numbers(client, up_to(client, name, 179))) == 144
        assert len(numbers(client, ranking)) == 160
        assert len(numbers(client, up_to(client, name, 69))) == 56


@APIS
@pytest.mark.starts_server(NEWEST)
@pytest.mark.filterwarnings("error")
def test_complete_answers_of_hfresh_do_not_warn(server, api):
    index = {"vectorIndexType": "hfresh", "vectorIndexConfig": {"rq": {"rescoreLimit": 120}}}
    with connected(server(NEWEST, env=NO_CLEAN_UP).url, api) as client:
        far_ones_expired = create(client, fan(60) + [{"vector": [-1, n]} for n in range(90)], range(60, 150), **index)
        small = create(client, fan(110), range(20), **index)
        sharded = create(client, fan(150), (), shardingConfig={"desiredCount": 3}, **index)
        for name in far_ones_expired, small, sharded:
            wait_for_vectors(client, name)
        ranking = client.query.get(small, ["n", "until"]).with_hybrid("sea", vector=[1, 0], depth=1000)

        assert len(numbers(client, up_to(client, far_ones_expired, 99))) == 60
        assert len(numbers(client, ranking.with_limit(200))) == 90
        assert len(numbers(client, up_to(client, sharded, 149))) == 150


@APIS
@pytest.mark.parametrize("version", since("1.38"))
def test_repaired_counts_have_neither_the_expired_objects_nor_the_deleted_ones(server, version, api):
    place = {"latitude": 52, "longitude": 4}
    area = {"geoCoordinates": place, "distance": {"max": 100}}
    rows = [{"n": n, "until": f"{2200 if n else 2000}-01-01T00:00:00Z", "place": place} for n in range(5)]
    with connected(server(version, env=NO_CLEAN_UP).url, api) as client:
        name = create(client, [], set(), invertedIndexConfig={"indexNullState": True})
        client.schema.property.create(name, prop("place", "geoCoordinates"))
        write(client, name, None, rows, str.upper)  # the index of uuids keeps these after a delete
        client.batch.delete_objects(name, {"path": ["n"], "operator": "GreaterThan", "valueInt": 2})
        write(client, name, None, rows[3:4])
        client.schema.property.create(name, prop("late", "int"))

        for where in (
            {"path": ["place"], "operator": "WithinGeoRange", "valueGeoRange": area},
            {"path": ["late"], "operator": "IsNull", "valueBoolean": True},
        ):
            assert built(client, client.query.aggregate(name).with_where(where).with_meta_count()) == [
                {"meta": {"count": 3}}
            ]


def test_an_iteration_passes_a_uuid_that_has_more_old_versions_than_a_page(server):
    with connected(server(NEWEST, env=NO_CLEAN_UP).url, "auto") as client:
        name = create(client, [], set())
        for _ in range(4):
            remove(client, name, None, range(5))
            write(client, name, None, [{"n": n} for n in range(5)], str.upper)

        found = client.data_object.iterate(
            name, where={"path": ["id"], "operator": "Like", "valueText": "*"}, batch_size=2
        )

        assert sorted(each["properties"]["n"] for each in found) == [*range(5)]


@APIS
def test_missing_groups_warn_without_the_class_although_the_best_result_has_expired(server, api):
    with connected(server(NEWEST, env=NO_CLEAN_UP).url, api) as client:
        name = create(client, [{"title": "sea"}, {"title": "sea and land"}], {0})
        query = client.query.get(name, ["n"]).with_bm25("sea").with_group_by(["n"], 5, 5)

        with without_definitions(), pytest.warns(UserWarning, match="groups of a keyword or hybrid search was left"):
            assert built(client, query) == []


@APIS
@pytest.mark.parametrize("version", [*since("1.38"), "local"])
def test_expired_objects_take_no_place_in_the_groups_of_a_hybrid_search(server, version, api):
    with connected(":memory:" if version == "local" else server(version, env=NO_CLEAN_UP).url, api) as client:
        name = create(client, [row | {"price": n % 2} for n, row in enumerate(fan(4))], {0, 1})
        query = client.query.get(name, ["n"]).with_hybrid("sea", vector=[1, 0]).with_group_by(["price"], 5, 1)

        rows = built(client, query.with_additional("group { hits { n until } }"))

        assert [[hit["n"] for hit in row["_additional"]["group"]["hits"]] for row in rows] == [[2], [3]]
