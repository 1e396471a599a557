"""The known faults of the server. Each version has those that the list gives it, and the client repairs what it can.

If a test fails because a new version is right, set `fixed` of that fault. Local mode is right, with a warning.
"""

import struct
import sys
import time
import warnings
from contextlib import nullcontext
from random import Random
from uuid import uuid4

import httpx
import pytest

import weaviate
from tests.search.program_parts import build_index, built, reload_tenant, without_definitions, write
from tests.support import servers
from tests.support.definitions import prop, rows_in, uid
from tests.support.expiring_classes import typed
from tests.support.servers import NEWEST, WITHOUT_GRAPHQL, since
from tests.support.stand_ins import client_of
from weaviate._core import server_faults as faults
from weaviate._core.arguments import release_numbers
from weaviate.local import ProductionWarning
from weaviate.search.replies import search

pytestmark = pytest.mark.not_for("file", "reopened", "http_without_graphql", reason="the same as other forms")
PLACE = {"latitude": 52, "longitude": 4}
ALL = {"path": ["n"], "operator": "GreaterThanEqual", "valueInt": 0}
HERE = {
    "path": ["place"],
    "operator": "WithinGeoRange",
    "valueGeoRange": {"geoCoordinates": PLACE, "distance": {"max": 100}},
}

# The client does nothing about these two faults.
GROUP_BY_REFERENCE = faults.Fault(
    "fails to group a filtered or searched aggregate by a reference",
    fixed=((1, 40, 12), (1, 41, 3)),  # https://github.com/weaviate/weaviate/pull/13922
)
SHARDS_WITH_INACTIVE_TENANT = faults.Fault(
    "fails to list the shards of a class that has an inactive tenant",
    # 1.24 has it too. The releases in between load the inactive shard, in `IncomingGetShardStatus`.
    first=((1, 34, 15), (1, 35, 8)),
    fixed=((1, 40),),
)

SPELLINGS = pytest.mark.parametrize(
    "spell",
    [str.upper, lambda uuid: uuid.replace("-", ""), lambda uuid: uuid.upper().replace("-", "")],
    ids=["upper case", "no hyphens", "both"],
)


@pytest.fixture
def name(client, make_class):
    """Four objects, written in the order 3, 2, 1, 0. The last one is in another place."""
    types = {"n": "int", "odd": "int", "at": "date", "place": "geoCoordinates", "title": "text"}
    name = make_class(*map(prop, types, types.values()), invertedIndexConfig={"indexNullState": True})
    for n in (3, 2, 1, 0):
        place = PLACE if n else {"latitude": 0, "longitude": 0}
        values = {"n": n, "odd": n if n % 2 else None, "at": "2024-01-01T00:00:00Z", "place": place, "title": f"sea{n}"}
        client.data_object.create(values, name, uid(n), vector=[1, n])
    return name


@pytest.fixture
def check(client, back_end):
    def check(fault, ask, *, right, is_noted=True):
        """Check the result of a request that reaches the server as it is."""
        with warnings.catch_warnings(record=True, action="always") as caught:
            result = ask()
        has_fault = fault.is_in(release_numbers(client.get_meta()["version"]))
        has_warned = any(each.category is ProductionWarning for each in caught)
        assert (result != right) == (has_fault and not back_end.is_local), result
        assert has_warned == (has_fault and back_end.is_local and is_noted)

    return check


@pytest.fixture
def repaired(client, back_end, check):
    def repaired(fault, query, *, right, **noted):
        """Check that a query has the fault as it is written, and that the client answers it rightly."""
        if "DISABLE_GRAPHQL" not in back_end.env:
            check(
                fault,
                lambda: numbers(client.rest.graphql.post(body={"query": query.build()}).to_dict()),
                right=right,
                **noted,
            )
        assert numbers(query.do()) == numbers(client.query.raw(query.build())) == right

    return repaired


def numbers(answer):
    """Return `n` of each object, or the count of each group."""
    rows = rows_in(answer)
    return rows and [row["meta"]["count"] if "meta" in row else row["n"] for row in rows]


def by(name, order="asc"):
    return {"path": [name], "order": order}


def test_a_range_or_a_pattern_with_a_sort_or_an_offset(client, name, repaired):
    query, like = client.query.get(name, ["n"]), {"path": ["title"], "operator": "Like", "valueText": "sea*"}

    repaired(faults.RANGE_PAGE, query.copy().with_where(ALL).with_sort(by("n", "desc")).with_limit(2), right=[3, 2])
    repaired(faults.RANGE_PAGE, query.copy().with_where(like).with_offset(0).with_limit(1), right=[3])
    alone = {"operator": "And", "operands": [ALL]}
    assert numbers(query.copy().with_where(alone).with_offset(1).with_limit(1).do()) == [2]
    assert numbers(query.with_where(ALL).with_sort(by("n")).with_offset(1).with_limit(2).do()) == [1, 2]


def test_a_sort_with_missing_values(client, name, check, back_end):
    query = client.query.get(name, ["n"]).with_where({"operator": "And", "operands": [ALL, ALL]})

    ascending = query.copy().with_sort(by("odd")).with_limit(4)

    def as_written():
        return numbers(client.rest.graphql.post(body={"query": ascending.build()}).to_dict())

    if "DISABLE_GRAPHQL" not in back_end.env:  # a server that keeps these objects has `MISSING_FIRST`
        check(faults.SORT_WITHOUT_VALUE, as_written, right=[2, 0, 1, 3])
    assert numbers(ascending.do()) == numbers(client.query.raw(ascending.build())) == [1, 3, 2, 0]
    in_area = client.query.get(name, ["n"]).with_where(HERE).with_sort(by("odd")).with_limit(3)
    assert numbers(in_area.do()) == [1, 3, 2]
    if back_end.name != "http":  # it can't know that the client will ask for the rest of the page
        assert numbers(query.with_sort(by("odd", "desc")).with_offset(1).with_limit(2).do()) == [1, 2]


def test_sorts_and_pages_across_shards(client, make_class, repaired, back_end):
    types = {"n": "int", "rank": "int", "place": "geoCoordinates"}
    for _ in range(3):  # servers spread objects over shards at random, which can hide the fault
        name = make_class(*map(prop, types, types.values()), shardingConfig={"desiredCount": 2})
        for n in range(24):  # shards return the first ones written, and are merged by uuid
            client.data_object.create({"n": n, "rank": n}, name, uid(30 - n))
        query = client.query.get(name, ["n"]).with_where({"operator": "And", "operands": [ALL, ALL]}).with_limit(12)
        if back_end.is_local or "DISABLE_GRAPHQL" in back_end.env:
            break
        as_written = client.rest.graphql.post(body={"query": query.copy().with_sort(by("rank")).build()})
        if numbers(as_written.to_dict()) != [*range(12)]:
            break

    repaired(faults.SORT_OF_SHARDS, query.copy().with_sort(by("rank")), right=[*range(12)], is_noted=False)
    assert query.copy().with_sort(by("rank")).with_limit(1).do()["data"]["Get"][name] == [{"n": 0}]
    assert len(numbers(query.copy().with_sort(by("place")).do())) == 12
    pages = [query.copy().with_limit(4).with_offset(offset) for offset in range(0, 24, 4)]
    assert sorted(n for page in pages for n in numbers(page.do())) == [*range(24)]
    if not back_end.is_local and "DISABLE_GRAPHQL" not in back_end.env:
        repaired(faults.PAGE_OF_SHARDS, pages[0], right=[23, 22, 21, 20])


def test_a_negation_after_a_shard_was_loaded_again(client, make_class, repaired, back_end):
    name = make_class(prop("n", "int"), multiTenancyConfig={"enabled": True})
    client.schema.add_class_tenants(name, ["anna"])
    for values in [1, 2, 3], [4, 5], [9, 9]:
        for status in (weaviate.TenantActivityStatus.COLD, weaviate.TenantActivityStatus.HOT):
            client.schema.update_class_tenants(name, [weaviate.Tenant("anna", status)])
        rows = [{"id": uid(key), "n": n, "vector": [1, n]} for key, n in enumerate(values)]
        client.batch.import_objects(rows, name, uuid="id", tenant="anna")
    not_nine = ALL | {"operator": "NotEqual", "valueInt": 9}

    count = client.query.aggregate(name).with_where(not_nine).with_meta_count().with_tenant("anna")
    with pytest.warns(UserWarning, match="old versions") if "1.25" <= back_end.version < "1.34" else nullcontext():
        repaired(faults.NEGATED_COUNT, count, right=[1], is_noted=False)
    objects = client.query.get(name, ["n"]).with_where(not_nine).with_tenant("anna")
    if not "1.25" <= back_end.version < "1.34":  # there it takes the flushes of `tests/programs/explore.py`
        repaired(faults.OLD_VERSIONS, objects, right=[3], is_noted=False)
    assert client.batch.delete_objects(name, not_nine, tenant="anna")["results"]["successful"] == 1


def test_a_property_that_was_added_later(client, name, check, repaired, back_end):
    client.schema.property.create(name, prop("late", "text"))
    client.data_object.create({"n": 4}, name)
    client.data_object.create({"n": 5, "late": "yes"}, name)
    is_null = {"path": ["late"], "operator": "IsNull", "valueBoolean": True}
    query = client.query.get(name, ["n"]).with_where(is_null)

    if back_end.version < "1.33":  # which has brought Not
        check(faults.LATE_PROPERTY, lambda: numbers(query.do()), right=[3, 2, 1, 0, 4])
        return
    repaired(faults.LATE_PROPERTY, query, right=[3, 2, 1, 0, 4])
    assert len(list(client.data_object.iterate(name, where=is_null))) == 5
    assert client.batch.delete_objects(name, is_null)["results"]["successful"] == 5


@pytest.mark.since("1.33")
@pytest.mark.parametrize(("name_of_text", "text"), [("_source", "crawler"), ("reply", "?")])
def test_a_value_that_the_null_index_lacks_is_not_deleted(client, make_class, name_of_text, text):
    name = make_class(prop("n", "int"), prop(name_of_text, "text"), invertedIndexConfig={"indexNullState": True})
    for n in range(3):
        client.data_object.create({"n": n}, name, uid(n))
    client.data_object.update({name_of_text: text}, name, uid(1))
    is_null = {"path": [name_of_text], "operator": "IsNull", "valueBoolean": True}

    assert numbers(client.query.get(name, ["n"]).with_where(is_null | {"valueBoolean": False}).do()) == [1]
    assert client.batch.delete_objects(name, is_null)["results"]["successful"] == 2
    assert numbers(client.query.get(name, ["n"]).do()) == [1]


@pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")
def test_a_text_that_the_null_index_takes_for_empty_is_not_deleted(client, make_class):
    name = make_class(prop("n", "int"), prop("reply", "text"), invertedIndexConfig={"indexNullState": True})
    for n in range(2):
        client.data_object.create({"n": n, "reply": ""}, name, uid(n))
    client.data_object.update({"reply": "?"}, name, uid(1))

    client.batch.delete_objects(name, {"path": ["reply"], "operator": "IsNull", "valueBoolean": True})

    assert numbers(client.query.get(name, ["n"]).do()) == [1]


@pytest.mark.since("1.33")
@pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")
def test_a_delete_by_a_negated_length_spares_the_objects_that_its_index_lacks(client, make_class):
    name = make_class(prop("n", "int"), invertedIndexConfig={"indexPropertyLength": True, "indexNullState": True})
    client.data_object.create({"n": 0}, name)
    client.schema.property.create(name, prop("_note", "text"))
    client.data_object.create({"n": 1, "_note": "a"}, name)
    client.data_object.create({"n": 2, "_note": "long"}, name)
    short = {"path": ["len(_note)"], "operator": "LessThan", "valueInt": 2}

    client.batch.delete_objects(name, {"operator": "Not", "operands": [short]})

    assert sorted(numbers(client.query.get(name, ["n"]).do())) == [0, 1]


@pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")
@SPELLINGS
def test_a_search_within_a_distance_finds_uuids_in_other_spellings(client, make_class, spell):
    name = make_class(prop("n", "int"))
    objects = [{"class": name, "id": spell(uid(0xA + n)), "properties": {"n": n}, "vector": [1, n]} for n in range(2)]
    client.rest.batch.objects_create(body={"objects": objects})

    query = client.query.get(name, ["n"]).with_near_vector([1, 0], distance=0.5).with_autocut(5)

    assert numbers(query.do()) == [0, 1]


@SPELLINGS
def test_a_delete_spares_a_uuid_that_was_imported_in_another_spelling(client, make_class, spell):
    name, kept = make_class(prop("n", "int")), "abcdefab-1111-4111-8111-000000000001"
    objects = [{"class": name, "id": spell(uuid), "properties": {"n": n}} for n, uuid in enumerate([kept, uid(1)])]
    client.rest.batch.objects_create(body={"objects": objects})

    client.batch.delete_objects(name, {"path": ["id"], "operator": "NotEqual", "valueText": kept})

    assert numbers(client.query.get(name, ["n"]).do()) == [0]


@pytest.mark.since("1.35")
@pytest.mark.not_for("memory", "http", reason="local mode cleans up by itself")
def test_expired_objects_end_no_reader_early_and_repeat_no_object(url_with):
    living = [n for n in range(100) if n % 10 != 7]
    expiry = {"enabled": True, "deleteOn": "until", "defaultTtl": 0, "filterExpiredObjects": True}
    with weaviate.Client(url_with({"OBJECTS_TTL_DELETE_SCHEDULE": "0 0 1 1 *"})) as client:
        name = f"Expiring{uuid4().hex}"
        properties = [prop("n", "int"), prop("until", "date")]
        client.schema.create_class({"class": name, "properties": properties, "objectTtlConfig": expiry})
        rows = [
            {"n": n, "until": f"{2200 if n in living else 2000}-01-01T00:00:00Z", "vector": [1, n]} for n in range(100)
        ]
        client.batch.import_objects(rows, name)

        matches = client.data_object.iterate(name, where=ALL, batch_size=20)
        exported = client.data_object.export(name, vectors=True, batch_size=20).to_dicts()
        page = client.query.get(name, ["n", "until"]).with_sort(by("n", "desc")).with_limit(10)

        assert sorted(each["properties"]["n"] for each in matches) == living
        assert sorted(each["properties"]["n"] for each in exported) == [*range(100)]
        assert numbers(page.do()) == living[::-1][:10]


@pytest.mark.since("1.33")
@pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")
@pytest.mark.parametrize("reading", [nullcontext, without_definitions], ids=["with the class", "without it"])
@pytest.mark.parametrize(("property_", "kept"), [("reply", [0, 2]), ("stars", [2])])
def test_a_delete_spares_a_text_whose_null_state_is_stale(client, make_class, reading, property_, kept):
    properties = [prop("n", "int"), prop("reply", "text"), prop("stars", "int")]
    name = make_class(*properties, invertedIndexConfig={"indexNullState": True})
    for n, values in enumerate([{"reply": ""}, {}, {"reply": "sea", "stars": 3}]):
        client.data_object.create({"n": n, **values}, name, uid(n))
    client.data_object.update({"reply": "?"}, name, uid(0))
    has_value = {"path": [property_], "operator": "IsNull", "valueBoolean": False}

    with reading():
        client.batch.delete_objects(name, {"operator": "Not", "operands": [has_value]})

    assert sorted(numbers(client.query.get(name, ["n"]).do())) == kept


@pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")
def test_a_delete_spares_an_empty_list_whose_null_state_is_stale(client, make_class):
    name = make_class(prop("tags", "text[]"), invertedIndexConfig={"indexNullState": True})
    for n, tags in enumerate([["?"], ["sea"], ["tide"]]):
        client.data_object.create({"tags": tags}, name, uid(n))
    client.data_object.update({"tags": []}, name, uid(0))

    client.batch.delete_objects(name, {"path": ["tags"], "operator": "IsNull", "valueBoolean": False})

    assert [each["id"] for each in client.data_object.iterate(name)] == [uid(0)]


@pytest.mark.since("1.33")
@pytest.mark.not_for("memory", "http", reason="its indexes keep no deleted objects")
@pytest.mark.parametrize(
    "where",
    [
        {"path": ["id"], "operator": "GreaterThan", "valueText": uid(0)},
        {"operator": "Not", "operands": [{"path": ["title"], "operator": "Equal", "valueText": "?"}]},
    ],
    ids=["a range of uuids", "all objects are candidates"],
)
def test_deleted_uuids_in_upper_case_do_not_end_an_iteration(client, make_class, where):
    name = make_class(prop("title", "text"))
    uuids = [f"{n:03}00000-0000-4000-8000-00000000000a" for n in range(0, 1000, 7)]
    client.rest.batch.objects_create(body={"objects": [{"class": name, "id": each.upper()} for each in uuids]})
    for each in uuids[::2]:
        client.data_object.delete(each, name)

    for size in range(3, 14):
        found = client.data_object.iterate(name, where=where, exact=True, batch_size=size)
        assert [each["id"] for each in found] == uuids[1::2]


def test_a_geo_filter_in_an_aggregate_and_a_delete(client, name, repaired, back_end):
    with pytest.warns(UserWarning, match="old versions") if "1.25" <= back_end.version < "1.34" else nullcontext():
        repaired(faults.GEO_FILTER, client.query.aggregate(name).with_where(HERE).with_meta_count(), right=[3])
    nowhere = HERE | {"valueGeoRange": {"geoCoordinates": {"latitude": 9, "longitude": 9}, "distance": {"max": 1}}}
    assert client.batch.delete_objects(name, nowhere)["results"]["matches"] == 0

    response = client.batch.delete_objects(name, {"operator": "And", "operands": [HERE, ALL | {"valueInt": 2}]})

    assert response["match"]["where"]["operands"][0]["operator"] == "WithinGeoRange"
    assert sorted(numbers(client.query.get(name, ["n"]).do())) == [0, 1]


@pytest.mark.filterwarnings("ignore:.* old versions")
def test_a_geo_filter_after_deletions(client, name, back_end):
    client.batch.delete_objects(name, ALL | {"valueInt": 3})
    client.data_object.delete(uid(2), name)
    client.data_object.create({"n": 2, "place": {"latitude": 0, "longitude": 0}}, name, uid(2))

    assert numbers(client.query.aggregate(name).with_where(HERE).with_meta_count().do()) == [1]
    found = numbers(client.query.get(name, ["n"]).with_where(HERE).with_sort(by("n")).do())
    assert found == ([1, 2] if back_end.version == "1.34" else [1])  # there, the plain request has `GEO_OF_RECREATED`
    client.batch.delete_objects(name, HERE)
    assert sorted(numbers(client.query.get(name, ["n"]).do())) == [0, 2]


@pytest.mark.only(NEWEST)
@pytest.mark.not_for("memory", "http", WITHOUT_GRAPHQL, reason="it takes a second")
def test_a_geo_filter_with_many_matches(weaviate_url):
    with weaviate.Client(weaviate_url) as client:
        client.schema.create_class({"class": "ManyPlaces", "properties": [prop("place", "geoCoordinates")]})
        places = [{"place": PLACE | {"latitude": 52 + n / 10**6}} for n in range(faults.GEO_MATCHES + 1)]
        client.batch.import_objects(places, "ManyPlaces")

        count = client.query.aggregate("ManyPlaces").with_where(HERE).with_meta_count()
        plain = client.with_options(repairs=False).query.aggregate("ManyPlaces").with_where(HERE).with_meta_count()
        outside = client.batch.delete_objects("ManyPlaces", {"operator": "Not", "operands": [HERE]})

        assert (numbers(plain.do()), numbers(count.do()), outside["results"]["matches"]) == ([800], [801], 0)
        client.schema.delete_class("ManyPlaces")


@pytest.mark.since("1.33")
@pytest.mark.not_for("memory", "http", WITHOUT_GRAPHQL, reason="it takes a second")
def test_a_delete_outside_an_area_that_no_shard_cuts_off(client, make_class):
    name = make_class(prop("place", "geoCoordinates"), shardingConfig={"desiredCount": 3})
    inside = [{"place": PLACE | {"latitude": 52 + n / 10**7}} for n in range(900)]
    client.batch.import_objects([*inside, {"place": PLACE | {"latitude": 0}}], name)

    assert client.batch.delete_objects(name, {"operator": "Not", "operands": [HERE]})["results"]["successful"] == 1


@pytest.mark.since("1.36")
@pytest.mark.not_for("http", reason="its warnings are errors of the server's thread")
def test_a_search_that_hfresh_cuts_off_warns(client, make_class, back_end):
    index = {"vectorIndexType": "hfresh", "vectorIndexConfig": {"rq": {"rescoreLimit": 120}}}
    name = make_class(prop("n", "int"), prop("title", "text"), **index)
    client.batch.import_objects(
        [{"n": n, "title": "sea", "vector": [1, n / 1000, 0.5, 0.25]} for n in range(150)], name
    )
    target = [1, 0, 0.5, 0.25]
    count, objects = client.query.aggregate(name).with_meta_count(), client.query.get(name, ["n"])
    has_fault = faults.RESCORE_LIMIT.is_in(release_numbers(client.get_meta()["version"]))
    found = 120 if has_fault and not back_end.is_local else 150

    def warned(query):
        with pytest.warns(UserWarning, match="at most 120 objects") if has_fault else nullcontext():
            return numbers(query.do())

    assert warned(count.copy().with_near_vector(target, distance=0.5)) == [found]
    assert warned(count.copy().with_hybrid("tide", vector=target, depth=1000)) == [found]
    nearest = count.copy().with_near_vector(target)
    assert numbers(nearest.with_object_limit(120).do()) == [120]
    assert warned(nearest.copy().with_object_limit(1000)) == [found]
    assert warned(nearest.copy().with_object_limit(1000).with_group_by_filter(["n"]).with_limit(2)) == [1, 1]
    assert len(warned(objects.copy().with_near_vector(target, distance=0.5))) == found
    assert len(warned(objects.with_hybrid("tide", vector=target, depth=1000).with_offset(100))) == found - 100
    assert numbers(count.with_where(ALL).with_hybrid("tide", vector=target, depth=1000).do()) == [150]


def test_a_far_date(client, name, repaired):
    before = {"path": ["at"], "operator": "LessThan", "valueDate": "9999-12-31T00:00:00Z"}
    query = client.query.get(name, ["n"]).with_where(before)

    repaired(faults.FAR_DATE, query, right=[3, 2, 1, 0], is_noted=False)


@pytest.mark.parametrize("first_limit", [10_000, 12])
def test_an_aggregate_within_a_distance_in_a_flat_index(client, make_class, monkeypatch, first_limit):
    monkeypatch.setattr("weaviate._query.workarounds.vector_searches.MOST_RESULTS", first_limit)
    name = make_class(prop("n", "int"), vectorIndexType="flat")
    client.batch.import_objects([{"n": n % 2, "vector": [1, n / 1000]} for n in range(150)], name)
    query = client.query.aggregate(name).with_near_vector([1, 0], distance=0.5).with_meta_count()

    assert query.do() == {"data": {"Aggregate": {name: [{"meta": {"count": 150}}]}}}
    assert numbers(query.copy().with_group_by_filter(["n"]).do()) == [75, 75]


@pytest.fixture
def doomed_url(server, tmp_path):
    """A server with hfresh that is killed after the test."""
    started = servers.start(server(NEWEST).version, tmp_path, {"DEFAULT_VECTOR_INDEX": "hfresh"})
    yield started.url
    started.database.process.kill()  # the guard, which takes the server with it
    started.database.stop()


@pytest.mark.skipif(sys.platform != "linux", reason="elsewhere, the server would outlive its guard")
@pytest.mark.since("1.40")
def test_an_aggregate_within_a_distance_on_hfresh_ends_only_with_a_limit(doomed_url):
    with weaviate.Client(doomed_url) as client:
        client.batch.import_objects([{"vector": [1, n / 1000, 0.5, 0.25]} for n in range(450)], "Near")
        query = client.query.aggregate("Near").with_near_vector([1, 0, 0.5, 0.25], distance=0.5).with_meta_count()

        assert numbers(query.do()) == [450]
        with pytest.raises(httpx.ReadTimeout):
            httpx.post(f"{doomed_url}/v1/graphql", json={"query": query.build()}, timeout=1, trust_env=False)


def test_an_aggregate_within_a_distance_gets_a_higher_limit_when_it_reaches_one():
    cut, whole = (
        httpx.Response(200, json={"data": {"Aggregate": {"Near": [{"_workaround_count": count, "n": total}]}}})
        for count, total in [({"count": 10_000}, {"sum": 7}), ({"count": 10_001}, {"sum": 8})]
    )
    client, _ = client_of(httpx.Response(403), cut, whole)
    query = client.query.aggregate("Near").with_near_vector([1], certainty=0.5).with_fields("n { sum }")

    assert query.do() == {"data": {"Aggregate": {"Near": [{"n": {"sum": 8}}]}}}


def test_an_object_limit_in_several_shards(client, make_class, check):
    name = make_class(prop("n", "int"), shardingConfig={"desiredCount": 3})
    client.batch.import_objects([{"n": n, "vector": [1, n / 20]} for n in range(60)], name)

    def nearest(client, limit):
        return client.query.aggregate(name).with_meta_count().with_near_vector([1, 0]).with_object_limit(limit)

    plain = nearest(client.with_options(repairs=False), 5)
    check(faults.OBJECT_LIMIT_OF_SHARDS, lambda: numbers(plain.do()), right=[5], is_noted=False)
    from_ten = nearest(client, 5).with_where(ALL | {"valueInt": 10}).with_fields("n { sum }")
    assert rows_in(from_ten.do()) == [{"meta": {"count": 5}, "n": {"sum": sum(range(10, 15))}}]
    assert numbers(nearest(client, 5).with_group_by_filter(["n"]).do()) == [1] * 5
    assert numbers(nearest(client, 60).do()) == [60]


def test_a_filter_and_properties_in_a_hybrid_aggregate(client, name):
    client.schema.property.create(name, prop("note", "text"))
    client.data_object.create({"note": "tides"}, name)
    ignores_filter = faults.HYBRID_FILTER.is_in(release_numbers(client.get_meta()["version"]))  # local mode does too

    def counts(client):
        query = client.query.aggregate(name).with_meta_count().with_object_limit(9)
        filtered = query.copy().with_hybrid("sea0", alpha=0, vector=[1, 0]).with_where(ALL | {"valueInt": 1})
        in_titles = query.with_hybrid("tides", alpha=0, vector=[1, 0], properties=["title"])
        return numbers(filtered.do()), numbers(in_titles.do())

    assert counts(client.with_options(repairs=False)) == ([int(ignores_filter)], [1])
    assert counts(client) == ([0], [0])


@pytest.mark.since("1.30")
def test_the_groups_of_a_hybrid_search(client, name, check, back_end):
    def query(*returned, groups=4):
        search = client.query.get(name, list(returned)).with_hybrid("sea0", vector=[1, 0])
        return search.with_group_by(["title"], groups, 1).with_additional("group { hits { title } }")

    def titles(answer):
        return [hit["title"] for row in answer["data"]["Get"][name] for hit in row["_additional"]["group"]["hits"]]

    def as_written(query):
        return titles(client.rest.graphql.post(body={"query": query.build()}).to_dict())

    right = ["sea0", "sea1", "sea2", "sea3"]
    if "DISABLE_GRAPHQL" not in back_end.env:
        check(faults.HYBRID_GROUPS, lambda: as_written(query()), right=right)
        assert as_written(query("title")) == right
        assert as_written(query(groups=1)) == ["sea0"]
    assert titles(query().do()) == titles(client.query.raw(query().build())) == right


@pytest.mark.since("1.30")
@pytest.mark.parametrize("search", ["bm25", "hybrid"])
def test_a_field_that_only_the_hits_of_groups_select(client, make_class, check, back_end, search):
    book = make_class(prop("title", "text"))
    name = make_class(prop("text", "text"), prop("source", "text"), prop("book", book))
    client.data_object.create({"title": "Tides"}, book, uid(9))
    link = [{"beacon": f"weaviate://localhost/{book}/{uid(9)}"}]
    for n, text in enumerate(["sea", "land"]):
        client.data_object.create({"text": text, "source": "a", "book": link}, name, vector=[1, n])
    query = client.query.get(name, ["source"]).with_group_by(["source"], 1, 2)
    if search == "bm25":
        query.with_bm25("sea").with_additional(f"group {{ hits {{ book {{ ... on {book} {{ title }} }} }} }}")
        right = [{"book": [{"title": "Tides"}]}]
    else:
        query.with_hybrid("sea", vector=[1, 0]).with_additional("group { hits { text } }")
        right = [{"text": "sea"}, {"text": "land"}]

    def hits(answer):
        (row,) = answer["data"]["Get"][name]
        return row["_additional"]["group"]["hits"]

    if "DISABLE_GRAPHQL" not in back_end.env:
        body = {"query": query.build()}
        check(faults.GROUP_HITS, lambda: hits(client.rest.graphql.post(body=body).to_dict()), right=right)
    assert hits(query.do()) == hits(client.query.raw(query.build())) == right


def test_an_aggregate_grouped_by_a_reference(client, name, check):
    client.schema.property.create(name, prop("cites", name))
    client.data_object.reference.add(uid(1), "cites", uid(2), name, name)
    query = client.query.aggregate(name).with_where(ALL).with_group_by_filter(["cites"]).with_meta_count()

    check(GROUP_BY_REFERENCE, lambda: numbers(query.do()), right=[1])


@pytest.mark.since("1.38")
def test_a_boost_with_a_distance(client, name, check):
    def boosted(client, distance=0.4, **search):
        query = client.query.get(name, ["n"]).with_near_vector([1, 0], distance=distance, **search).with_limit(2)
        return query.with_boost({"conditions": [{"propertyValue": {"property": "n"}}], "weight": 1})

    check(faults.BOOST_THRESHOLD, lambda: numbers(boosted(client.with_options(repairs=False)).do()), right=[1, 0])
    assert numbers(boosted(client).do()) == [1, 0]
    assert [numbers(boosted(client).with_limit(1).with_offset(n).do()) for n in range(3)] == [[1], [0], []]
    with pytest.raises(ValueError, match="only after the boost.*Give the search a depth"):
        boosted(client).with_autocut(5).do()
    assert numbers(boosted(client, depth=100).with_autocut(5).do()) == [1, 0]
    assert numbers(boosted(client, distance=2).with_autocut(5).do()) == [3, 2]


@pytest.mark.since("1.38")
@pytest.mark.not_for("memory", reason="its clients send GraphQL")
def test_a_boost_by_a_property_that_is_not_returned(client, name, check, weaviate_url):
    boost = {"conditions": [{"propertyValue": {"property": "n"}}], "weight": 1}
    near = {"vectorBytes": struct.pack("<2f", 1, 0)}
    message = {"collection": name, "nearVector": near, "boost": boost, "properties": {}, "metadata": {"uuid": True}}
    query = client.query.get(name).with_additional("id").with_near_vector([1, 0]).with_boost(boost)

    with weaviate.Client(weaviate_url) as plain:
        check(faults.BOOST_PROPERTY, lambda: plain._connection.run(search(message))["results"][0].uuid, right=uid(3))
    assert query.do()["data"]["Get"][name][0]["_additional"]["id"] == uid(3)


def test_a_pattern_for_trigrams(client, make_class, check):
    name = make_class(prop("n", "int"), prop("title", "text", tokenization="trigram"))
    client.data_object.create({"n": 1, "title": "Ökonomie"}, name)
    query = client.query.get(name, ["n"]).with_where({"path": ["title"], "operator": "Like", "valueText": "öko?o"})

    check(faults.TRIGRAM_PATTERN, lambda: numbers(query.do()), right=[1])


def test_an_empty_list_of_references(client, name, check):
    client.schema.property.create(name, prop("cites", name))
    client.data_object.reference.update(uid(1), "cites", [], name, name)
    citing = client.query.get(name, ["n"]).with_where({"path": ["cites"], "operator": "Equal", "valueInt": 1})

    def delete():
        try:
            return client.data_object.reference.delete(uid(1), "cites", uid(2), name, name)
        except weaviate.UnexpectedStatusCodeException as error:
            return error

    def add_and_find():
        client.batch.configure(batch_size=None, dynamic=False, callback=None)
        client.batch.add_reference(uid(1), name, "cites", uid(2), name)
        client.batch.create_references()
        return numbers(citing.do())

    check(faults.DELETE_FROM_EMPTY, delete, right=None)
    check(faults.EMPTY_REFERENCES, add_and_find, right=[1])


@pytest.mark.since("1.30")
def test_is_null_on_coordinates(client, name, check):
    client.data_object.create({"n": 4}, name)
    is_null = {"path": ["place"], "operator": "IsNull", "valueBoolean": True}
    query = client.with_options(repairs=False).query.get(name, ["n"]).with_where(is_null)

    check(faults.NULL_WITHOUT_INDEX, lambda: numbers(query.do()), right=[4])


@pytest.mark.since("1.33")
def test_an_object_of_latitude_and_longitude_as_texts(client, make_class, check):
    fields = [prop("latitude", "text"), prop("longitude", "text")]
    name = make_class(prop("place", "object", nestedProperties=fields))

    def can_be_read():
        unguarded = client.with_options(repairs=False)
        unguarded.data_object.create({"place": {"latitude": "52", "longitude": "4"}}, name, uid(1))
        try:
            return bool(client.with_options(retry=False).data_object.get_by_id(uid(1), class_name=name))
        except weaviate.UnexpectedStatusCodeException:
            return False

    check(faults.OBJECT_AS_COORDINATES, can_be_read, right=True)


def test_a_keyword_search_has_its_groups_on_every_version(client, name):
    query = client.query.get(name, ["title", "_additional { group { count } }"]).with_bm25("sea1")

    (row,) = rows_in(query.with_group_by(["title"], 2, 2).do())

    assert row["_additional"] == {"group": {"count": 1}}


@pytest.mark.only("1.24")
def test_an_old_server_ignores_the_groups_of_a_keyword_search(client, name):
    query = client.with_options(repairs=False).query.get(name, ["_additional { group { count } }"]).with_bm25("sea1")

    (row,) = rows_in(query.with_group_by(["title"], 2, 2).do())

    assert row["_additional"] != {"group": {"count": 1}}


def test_a_reference_to_several_classes_that_share_a_uuid(client, name, make_class):
    other = make_class(prop("n", "int"))
    note = make_class({"name": "about", "dataType": [name, other]})
    client.data_object.create({"n": 7}, other, uid(2))
    client.data_object.create({"about": [{"beacon": f"weaviate://localhost/{name}/{uid(2)}"}]}, note)

    (row,) = rows_in(client.query.get(note, f"about {{ ... on {name} {{ n }} ... on {other} {{ n }} }}").do())

    has_fault = faults.TARGET_OF_OTHER_CLASS.is_in(release_numbers(client.get_meta()["version"]))  # local mode too
    assert {target["n"] for target in row["about"]} == ({2, 7} if has_fault else {2})


def test_references_from_a_tenant_to_a_class_without_tenants(client, connect, back_end, name, make_class, check):
    note = make_class(prop("about", name), multiTenancyConfig={"enabled": True})
    client.schema.add_class_tenants(note, ["anna"])
    client.data_object.create({}, note, uid(9), tenant="anna")
    client.data_object.reference.add(uid(9), "about", uid(2), note, name, tenant="anna")
    query = client.query.get(note, f"about {{ ... on {name} {{ n }} }}").with_tenant("anna")

    check(faults.TARGET_WITHOUT_TENANTS, lambda: query.do()["data"]["Get"][note], right=[{"about": [{"n": 2}]}])
    if not back_end.is_local:
        strict = connect(additional_config=weaviate.Config(raise_graphql_errors=True))
        with pytest.raises(weaviate.WeaviateBaseError, match="read them with a second request"):
            strict.query.get(note, f"about {{ ... on {name} {{ n }} }}").with_tenant("anna").do()


@pytest.mark.stress
def test_a_blank_text_in_a_field_property(client, make_class, check, back_end):
    sku = prop("sku", "text") | {"tokenization": "field"}
    name = make_class(prop("n", "int"), sku, multiTenancyConfig={"enabled": True})
    client.schema.add_class_tenants(name, ["anna"])
    has_new_index = client.schema.get(name)["invertedIndexConfig"].get("usingBlockMaxWAND")
    fault = faults.BLANK_TEXT if has_new_index else faults.BLANK_TEXT_IN_OLD_INDEX
    release = release_numbers(client.get_meta()["version"])
    if fault.is_in(release) and not back_end.is_local:
        with pytest.raises(ValueError, match="blank text"):
            client.data_object.create({"sku": " "}, name, tenant="anna")
    client.with_options(accept=["blank-text"]).data_object.create({"sku": " "}, name, tenant="anna")
    for first in 0, 300:  # two files, which the server then compacts. It writes no file for a few objects
        rows = [{"n": n, "sku": f"A-{n}"} for n in range(first, first + 300)]
        client.batch.import_objects(rows, name, tenant="anna")
        reload_tenant(client, name, "anna")
    search = client.query.get(name, ["n"]).with_bm25("A-7")
    equal = client.query.get(name, ["n"]).with_where({"path": ["sku"], "operator": "Equal", "valueText": "A-7"})

    def after_compaction(query, fault):
        seconds = 300 if fault.is_in(release) else 10  # no request shows whether a compaction has run
        for _ in range(0 if back_end.is_local else seconds):
            if not numbers(query.with_tenant("anna").do()):
                break
            time.sleep(1)
        return numbers(query.with_tenant("anna").do())

    check(fault, lambda: after_compaction(search, fault), right=[7])
    in_filters = faults.BLANK_TEXT_IN_FILTERS
    check(in_filters, lambda: after_compaction(equal, in_filters), right=[7], is_noted=False)


@pytest.mark.since("1.30")
def test_the_shards_of_a_class_with_an_inactive_tenant(client, make_class, check):
    name = make_class(prop("n", "int"), multiTenancyConfig={"enabled": True})
    client.schema.add_class_tenants(name, ["busy", weaviate.Tenant("idle", weaviate.TenantActivityStatus.COLD)])

    def lists_the_active_shard():
        try:
            return "busy" in {shard["name"] for shard in client.schema.get_class_shards(name)}
        except weaviate.UnexpectedStatusCodeException:
            return False

    check(SHARDS_WITH_INACTIVE_TENANT, lists_the_active_shard, right=True)


def test_a_rejected_reference_of_a_batch_leaves_its_unknown_property_until_a_replace(client, make_class, back_end):
    name = make_class(prop("n", "int"))
    for n in 0, 1:
        client.data_object.create({"n": n}, name, uid(n))

    with client.batch(callback=None) as batch:
        batch.add_reference(uid(0), name, "nope", uid(1), name)

    assert len(batch.failed_references) == 1
    assert ("nope" in client.data_object.get_by_id(uid(0), class_name=name)["properties"]) != back_end.is_local
    client.data_object.replace({"n": 0}, name, uid(0))
    assert client.data_object.get_by_id(uid(0), class_name=name)["properties"] == {"n": 0}


WITH_NULL_AND_LENGTH = {"indexNullState": True, "indexPropertyLength": True}


def of_length(name, length):
    return {"path": [f"len({name})"], "operator": "Equal", "valueInt": length}


def matches(client, name, where):
    """Return `n` of the objects that a filter matches as it is written."""
    query = client.with_options(repairs=False).query.get(name, ["n"]).with_where(where)
    return sorted(numbers(query.do()))


def test_the_length_of_a_name_with_an_underscore(client, make_class, check):
    name = make_class(prop("n", "int"), prop("_source", "text"), invertedIndexConfig=WITH_NULL_AND_LENGTH)
    client.data_object.create({"n": 1, "_source": "web"}, name)
    client.data_object.create({"n": 2}, name)

    check(faults.UNDERSCORE_NAME, lambda: matches(client, name, of_length("_source", 3)), right=[1])
    assert matches(client, name, of_length("_source", 0)) == [2]


def test_the_length_of_a_late_property_after_an_update_of_another(client, make_class, check):
    name = make_class(prop("n", "int"), invertedIndexConfig=WITH_NULL_AND_LENGTH)
    client.data_object.create({"n": 1}, name, uid(1))
    client.schema.property.create(name, prop("late", "text"))
    client.data_object.update({"n": 2}, name, uid(1))

    check(faults.LATE_PROPERTY, lambda: matches(client, name, of_length("late", 0)), right=[2])


@pytest.mark.parametrize(
    ("texts", "where", "right"),
    [
        (["sea", "Sea!"], of_length("reply", 4), [1]),
        (["sea", "Sea!", "tides"], of_length("reply", 3), []),
        (["", "?"], {"path": ["reply"], "operator": "IsNull", "valueBoolean": False}, [1]),
    ],
)
def test_an_update_that_keeps_the_words(client, make_class, check, texts, where, right):
    name = make_class(prop("n", "int"), prop("reply", "text"), invertedIndexConfig=WITH_NULL_AND_LENGTH)
    client.data_object.create({"n": 1, "reply": texts[0]}, name, uid(1))
    client.data_object.create({"n": 2, "reply": "sea"}, name, uid(2))
    for text in texts[1:]:
        client.data_object.update({"reply": text}, name, uid(1))
    client.data_object.update({"reply": "reefs and bays"}, name, uid(2))
    first = {"operator": "And", "operands": [where, ALL | {"operator": "Equal", "valueInt": 1}]}

    check(faults.STALE_STATE, lambda: matches(client, name, first), right=right)
    assert matches(client, name, of_length("reply", 14)) == [2]


@pytest.mark.parametrize(
    "is_empty", [of_length("owners", 0), {"path": ["owners"], "operator": "IsNull", "valueBoolean": True}]
)
def test_a_delete_spares_a_list_that_an_update_has_filled(client, make_class, check, is_empty):
    name = make_class(prop("n", "int"), prop("owners", "int[]"), invertedIndexConfig=WITH_NULL_AND_LENGTH)
    for n in (1, 2):
        client.data_object.create({"n": n, "owners": []}, name, uid(n))
    client.data_object.update({"owners": [7]}, name, uid(1))
    check(faults.STALE_AFTER_RESIZE, lambda: matches(client, name, is_empty), right=[2], is_noted=False)

    client.batch.delete_objects(name, is_empty)

    assert matches(client, name, ALL) == [1]


@pytest.mark.parametrize(("length", "left"), [(0, [1]), (3, [2])])
def test_a_delete_by_an_unequal_length_takes_a_missing_value_for_empty(client, make_class, length, left):
    name = make_class(prop("n", "int"), prop("reply", "text"), invertedIndexConfig={"indexPropertyLength": True})
    client.data_object.create({"n": 1}, name)
    client.data_object.create({"n": 2, "reply": "sea"}, name)

    client.batch.delete_objects(name, of_length("reply", length) | {"operator": "NotEqual"})

    assert matches(client, name, ALL) == left


def reached_by(client, name, where, **options):
    """Return the `n` of the objects that a delete would reach, as their uuids show it."""
    answer = client.batch.delete_objects(name, where, output="verbose", dry_run=True, **options)
    listed = {each["id"] for each in answer["results"]["objects"] or ()}
    return [n for n in range(9) if uid(n) in listed]


@pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")
@pytest.mark.parametrize(
    ("data_type", "short", "long"), [("text", "sea", "Sea!"), ("int[]", [1, 2, 3], [1, 2, 3, 3])], ids=["text", "list"]
)
def test_a_write_spares_an_object_that_matches_only_by_its_former_length(client, make_class, data_type, short, long):
    name = make_class(prop("n", "int"), prop("value", data_type), invertedIndexConfig=WITH_NULL_AND_LENGTH)
    linking = make_class(prop("to", name))
    for n, value in enumerate([short, short, long, short]):
        client.data_object.create({"n": n, "value": value}, name, uid(n))
        client.data_object.create({"to": [{"beacon": f"weaviate://localhost/{name}/{uid(n)}"}]}, linking, uid(n))
    for n in 1, 3:
        client.data_object.update({"value": long}, name, uid(n))
    is_short, is_last = of_length("value", 3), ALL | {"valueInt": 3}

    assert reached_by(client, name, of_length("value", 4) | {"operator": "NotEqual"}) == [0]
    assert reached_by(client, name, {"operator": "Or", "operands": [is_short, is_last]}) == [0, 3]
    assert reached_by(client, linking, is_short | {"path": ["to", name, "len(value)"]}) == [0]
    assert client.batch.update_objects(name, {"n": 4}, where=is_short).updated == 1
    client.batch.delete_objects(name, is_short)
    assert sorted(matches(client, name, ALL)) == [1, 2, 3]


@pytest.mark.since("1.33")
def test_a_write_by_a_negated_pattern_spares_a_text_with_a_line_break(client, make_class):
    name = make_class(prop("title", "text", tokenization="field"))
    for n, title in enumerate(["two lines", "two\nlines", "two\nwords", "one"]):
        client.data_object.create({"title": title}, name, uid(n))

    for pattern, others in {"*lines": [2, 3], "two?lines": [2, 3], "two *": [1, 2, 3], "two*": [3]}.items():
        like = {"path": ["title"], "operator": "Like", "valueText": pattern}
        assert reached_by(client, name, {"operator": "Not", "operands": [like]}) == others
    has_break = {"operator": "Not", "operands": [{"path": ["title"], "operator": "Like", "valueText": "*?"}]}
    assert reached_by(client, name, has_break, exact=False) == [1, 2]  # the stores for frameworks rely on it
    assert client.batch.update_objects(name, {"title": "lost"}, where=has_break).updated == 0


@pytest.mark.since("1.33")
def test_a_write_by_a_double_negation_spares_the_objects_that_a_range_index_lacks(client, make_class):
    name = make_class(prop("year", "int", indexFilterable=False, indexRangeFilters=True))
    for n, values in enumerate([{"year": 2020}, {"year": 2021}, {}]):
        client.data_object.create(values, name, uid(n))

    for other in {"operator": "NotEqual", "valueInt": 2020}, {"operator": "ContainsNone", "valueInt": [2020, 2022]}:
        assert reached_by(client, name, {"operator": "Not", "operands": [other | {"path": ["year"]}]}) == [0]


def test_a_uuid_that_a_batch_wrote_in_upper_case(client, make_class, check):
    name, uuid = make_class(prop("n", "int")), "abcdefab-1111-4111-8111-000000000001"
    client.rest.batch.objects_create(body={"objects": [{"class": name, "id": uuid.upper(), "properties": {"n": 1}}]})
    lower, upper = ({"path": ["id"], "operator": "Equal", "valueText": each} for each in (uuid, uuid.upper()))

    check(faults.UUID_SPELLING, lambda: matches(client, name, lower), right=[1])
    assert matches(client, name, {"operator": "Or", "operands": [lower, upper]}) == [1]


@pytest.mark.since("1.30")
def test_not_equal_with_only_a_range_index(client, make_class):
    """Local mode has this fault too."""
    name = make_class(prop("n", "int"), prop("year", "int", indexFilterable=False, indexRangeFilters=True))
    for values in {"n": 1, "year": 2020}, {"n": 2, "year": 2021}, {"n": 3}:
        client.data_object.create(values, name)
    has_fault = faults.RANGE_INDEX_ALONE.is_in(release_numbers(client.get_meta()["version"]))

    found = matches(client, name, {"path": ["year"], "operator": "NotEqual", "valueInt": 2020})

    assert found == ([2] if has_fault else [2, 3])


STARTS_WITH_S = {"path": ["title"], "operator": "Like", "valueText": "s*"}
ONLY_SEARCHABLE = prop("title", "text", indexFilterable=False)


@pytest.mark.parametrize("version", since("1.30"))
def test_like_with_only_a_searchable_index_matches_old_words_in_files(server, version):
    # The server writes a tenant's files when it unloads the tenant, and these settings keep it from merging them.
    settings = {"PERSISTENCE_LSM_MAX_SEGMENT_SIZE": "1", "PERSISTENCE_MAX_REUSE_WAL_SIZE": "0"}
    definition = {"class": "Words", "properties": [ONLY_SEARCHABLE], "multiTenancyConfig": {"enabled": True}}
    with weaviate.Client(server(version, settings).url) as root:
        root.schema.create_class(definition)
        root.schema.add_class_tenants("Words", [weaviate.Tenant("shop")])
        client = root.with_options(tenant="shop")
        for title in "sea", "land":
            client.batch.import_objects([{"title": title}], "Words", uuid=lambda _: uid(1))
            reload_tenant(root, "Words", "shop")
        has_fault = faults.OLD_WORDS.is_in(release_numbers(client.get_meta()["version"]))

        found = client.query.get("Words", ["title"]).with_where(STARTS_WITH_S).do()["data"]["Get"]["Words"]

        assert found == ([{"title": "land"}] if has_fault else [])


@pytest.mark.parametrize("version", since("1.30"))
def test_a_write_leaves_out_the_objects_that_match_only_by_old_words(server, version):
    settings = {"PERSISTENCE_LSM_MAX_SEGMENT_SIZE": "1", "PERSISTENCE_MAX_REUSE_WAL_SIZE": "0"}
    properties = [ONLY_SEARCHABLE, prop("n", "int")]
    definition = {"class": "Renamed", "properties": properties, "multiTenancyConfig": {"enabled": True}}
    from_r = {"path": ["title"], "operator": "GreaterThan", "valueText": "r"}
    with weaviate.Client(server(version, settings).url) as root:
        root.schema.create_class(definition)
        root.schema.add_class_tenants("Renamed", [weaviate.Tenant("shop")])
        client = root.with_options(tenant="shop")
        client.data_object.create({"title": "Sun and moon"}, "Renamed", uid(2))
        for title in "sea", "land":
            client.batch.import_objects([{"title": title}], "Renamed", uuid=lambda _: uid(1))
            reload_tenant(root, "Renamed", "shop")

        def matches_of(where):
            answer = client.batch.delete_objects("Renamed", where, output="verbose", dry_run=True, exact=False)
            return [each["id"] for each in answer["results"]["objects"]]

        assert matches_of(from_r) == [uid(2)]
        if release_numbers(client.get_meta()["version"]) >= (1, 33):
            assert matches_of({"operator": "Not", "operands": [STARTS_WITH_S]}) == [uid(1)]
        client.batch.update_objects("Renamed", {"n": 1}, where=STARTS_WITH_S)
        assert [each["properties"].get("n") for each in client.data_object.iterate("Renamed")] == [None, 1]
        client.batch.delete_objects("Renamed", STARTS_WITH_S)
        assert [each["properties"] for each in client.data_object.iterate("Renamed")] == [{"title": "land"}]


@pytest.mark.parametrize("version", since("1.30"))
def test_a_write_leaves_out_the_objects_whose_cross_references_match_only_by_old_words(server, version):
    settings = {"PERSISTENCE_LSM_MAX_SEGMENT_SIZE": "1", "PERSISTENCE_MAX_REUSE_WAL_SIZE": "0"}
    classes = {"Topic": [ONLY_SEARCHABLE], "Post": [prop("about", "Topic"), prop("n", "int")]}
    renamed, sun, moon = uid(11), uid(12), uid(13)
    topics_of_posts = {uid(1): [renamed], uid(2): [sun], uid(3): [renamed, sun], uid(4): [renamed, moon], uid(5): []}

    def by_topic(operator, text):
        return {"path": ["about", "Topic", "title"], "operator": operator, "valueText": text}

    with weaviate.Client(server(version, settings).url) as root:
        for name, properties in classes.items():
            root.schema.create_class({"class": name, "properties": properties, "multiTenancyConfig": {"enabled": True}})
            root.schema.add_class_tenants(name, [weaviate.Tenant("shop")])
        client = root.with_options(tenant="shop")
        client.data_object.create({"title": "Sun and land"}, "Topic", sun)
        client.data_object.create({"title": "Moon"}, "Topic", moon)
        for title in "sea moon", "land":
            client.batch.import_objects([{"title": title}], "Topic", uuid=lambda _: renamed)
            reload_tenant(root, "Topic", "shop")
        for post, topics in topics_of_posts.items():
            links = [{"beacon": f"weaviate://localhost/Topic/{topic}"} for topic in topics]
            client.data_object.create({"about": links}, "Post", post)

        def matches_of(where):
            answer = client.batch.delete_objects("Post", where, output="verbose", dry_run=True, exact=False)
            return sorted(each["id"] for each in answer["results"]["objects"] or ())

        assert matches_of(by_topic("GreaterThan", "r")) == [uid(2), uid(3)]
        assert matches_of(by_topic("Like", "mo* la*")) == []  # one topic must have both words
        if release_numbers(client.get_meta()["version"]) >= (1, 33):
            assert matches_of({"operator": "Not", "operands": [by_topic("Like", "s*")]}) == [uid(1), uid(4), uid(5)]
        client.batch.update_objects("Post", {"n": 1}, where=by_topic("Like", "s*"))
        assert [each["properties"].get("n") for each in client.data_object.iterate("Post")] == [None, 1, 1, None, None]
        client.batch.delete_objects("Post", by_topic("Like", "s*"))
        assert [each["id"] for each in client.data_object.iterate("Post")] == [uid(1), uid(4), uid(5)]


def test_a_typed_stop_word_does_not_match_a_list_by_its_old_words(server):
    settings = {"PERSISTENCE_LSM_MAX_SEGMENT_SIZE": "1", "PERSISTENCE_MAX_REUSE_WAL_SIZE": "0"}
    countries = prop("countries", "text[]", indexFilterable=False)
    definition = {"class": "Trip", "properties": [countries], "multiTenancyConfig": {"enabled": True}}
    trip = typed(definition)
    with weaviate.Client(server(NEWEST, settings).url) as root:
        root.schema.create_class(definition)
        root.schema.add_class_tenants("Trip", [weaviate.Tenant("shop")])
        client = root.with_options(tenant="shop")
        client.data_object.create({"countries": ["IS"]}, "Trip", uid(2))
        for country in "IS", "DE":
            client.batch.import_objects([{"countries": [country]}], "Trip", uuid=lambda _: uid(1))
            reload_tenant(root, "Trip", "shop")

        assert client.query.get(trip).with_where(trip.countries.contains_any(["IS"])).count() == 1
        elsewhere = client.query.get(trip).with_where(trip.countries.contains_none(["IS"])).do()
        assert [each.countries for each in elsewhere] == [["DE"]]


def test_a_write_in_parts_spares_an_object_that_matches_only_by_old_words(server):
    settings = {"PERSISTENCE_LSM_MAX_SEGMENT_SIZE": "1", "PERSISTENCE_MAX_REUSE_WAL_SIZE": "0"}
    definition = {"class": "Many", "properties": [ONLY_SEARCHABLE], "multiTenancyConfig": {"enabled": True}}
    with weaviate.Client(server(NEWEST, settings | {"QUERY_MAXIMUM_RESULTS": "100"}).url) as root:
        root.schema.create_class(definition)
        root.schema.add_class_tenants("Many", [weaviate.Tenant("shop")])
        client = root.with_options(tenant="shop")
        with client.batch as batch:
            for number in range(300):
                batch.add_data_object({"title": "sea"}, "Many", uid(number))
        reload_tenant(root, "Many", "shop")
        client.data_object.update({"title": "land"}, "Many", uid(299))
        reload_tenant(root, "Many", "shop")

        client.batch.delete_objects("Many", STARTS_WITH_S, exact=False)

        assert [each["id"] for each in client.data_object.iterate("Many")] == [uid(299)]


def test_an_empty_token_makes_a_compaction_drop_the_other_words(server):
    codes = prop("code", "text", tokenization="field")
    with weaviate.Client(server(NEWEST, {"PERSISTENCE_MAX_REUSE_WAL_SIZE": "0"}).url) as root:
        root.schema.create_class({"class": "Codes", "properties": [codes], "multiTenancyConfig": {"enabled": True}})
        root.schema.add_class_tenants("Codes", [weaviate.Tenant("shop")])
        client = root.with_options(tenant="shop", accept=["blank-text"])
        search = client.query.get("Codes", ["code"]).with_bm25("sea")
        for texts in ["", "sea"], ["land"]:
            for text in texts:
                client.data_object.create({"code": text}, "Codes")
            assert built(client, search) == [{"code": "sea"}]
            reload_tenant(root, "Codes", "shop")

        give_up = time.monotonic() + 300
        while built(client, search):
            assert time.monotonic() < give_up, "the server keeps the word"
            time.sleep(0.1)

        by_filter = client.query.get("Codes", ["code"]).with_where(STARTS_WITH_S | {"path": ["code"]})
        assert built(client, by_filter) == [{"code": "sea"}]


@pytest.mark.parametrize("version", since("1.39"))
def test_a_first_index_in_place(server, version):
    year = prop("year", "int", indexFilterable=False)
    with weaviate.Client(server(version, {"RUNTIME_REINDEX_ENABLED": "true"}).url) as client:
        client.schema.create_class(
            {"class": "First", "properties": [year], "invertedIndexConfig": WITH_NULL_AND_LENGTH}
        )
        client.data_object.create({"year": 2020}, "First")
        has_fault = faults.FIRST_INDEX.is_in(release_numbers(client.get_meta()["version"]))

        build_index(client, "First", {"name": "year", "indexFilterable": True})

        with pytest.raises(weaviate.WeaviateBaseError, match="no bucket for prop") if has_fault else nullcontext():
            client.data_object.create({"year": 2021}, "First")
        client.schema.delete_class("First")


@pytest.mark.since("1.37")
def test_a_geo_count_after_a_batch_delete(client, name):
    client.batch.delete_objects(name, ALL | {"valueInt": 3})
    query = client.with_options(repairs=False).query.aggregate(name).with_where(HERE)
    release = release_numbers(client.get_meta()["version"])
    counted = 3 if faults.GEO_COUNT.is_in(release) else 2

    (row,) = query.with_meta_count().with_fields("n { count }").do()["data"]["Aggregate"][name]

    assert (row["meta"]["count"], row["n"]["count"]) == ((0, 0) if faults.GEO_FILTER.is_in(release) else (counted, 2))


def test_ties_in_a_sort_while_few_objects_are_in_files(client, make_class, check):
    types = {"n": "int", "stars": "int", "text": "text"}
    name = make_class(*map(prop, types, types.values()), multiTenancyConfig={"enabled": True})
    client.schema.add_class_tenants(name, ["anna"])
    for n in range(20):
        client.data_object.create({"n": n, "stars": 1, "text": "sea " * 1000}, name, uid(30 - n), tenant="anna")
        if n == 3:
            reload_tenant(client, name, "anna")
    query = client.with_options(repairs=False).query.get(name, ["n"]).with_tenant("anna").with_sort(by("stars", "desc"))

    def walk():
        return sorted(n for offset in range(0, 20, 5) for n in numbers(query.with_limit(5).with_offset(offset).do()))

    check(faults.TIES_WITHOUT_FILTER, walk, right=[*range(20)], is_noted=False)


def test_a_geo_filter_after_a_shard_was_loaded_again(client, make_class, check):
    name = make_class(prop("n", "int"), prop("place", "geoCoordinates"), multiTenancyConfig={"enabled": True})
    client.schema.add_class_tenants(name, ["anna"])
    write(client, name, "anna", [{"n": 1, "place": PLACE}])
    reload_tenant(client, name, "anna")
    write(client, name, "anna", [{"n": 2, "place": PLACE | {"latitude": 52.0001}}])
    query = client.query.get(name, ["n"]).with_where(HERE).with_tenant("anna")

    check(faults.GEO_AFTER_LOAD, lambda: sorted(numbers(query.do())), right=[1, 2], is_noted=False)


@pytest.mark.since("1.36")
@pytest.mark.not_for("memory", "http", reason="it has no geo index that could lose objects")
def test_a_geo_filter_after_most_objects_were_deleted_and_the_shard_was_loaded_again(client, make_class, check):
    name = make_class(prop("n", "int"), prop("place", "geoCoordinates"), multiTenancyConfig={"enabled": True})
    client.schema.add_class_tenants(name, ["anna"])
    draw = Random(0).random
    places = ({"latitude": 52 + draw(), "longitude": 4 + draw()} for _ in range(300))
    wide = HERE | {"valueGeoRange": {"geoCoordinates": PLACE, "distance": {"max": 500_000}}}
    client.batch.import_objects([{"n": n, "place": place} for n, place in enumerate(places)], name, tenant="anna")
    client.batch.delete_objects(name, ALL | {"operator": "LessThan", "valueInt": 270}, tenant="anna")
    reload_tenant(client, name, "anna")
    anna = client.with_options(tenant="anna")

    check(faults.GEO_AFTER_DELETES, lambda: matches(anna, name, wide), right=[*range(270, 300)])
    assert numbers(anna.query.aggregate(name).with_where(wide).with_meta_count().do()) == [30]


def test_a_range_of_dates_on_a_text(client, make_class):
    """Local mode has this fault too."""
    name = make_class(prop("n", "int"), prop("day", "text"))
    client.data_object.create({"n": 1, "day": "2020-12-31T00:00:00Z"}, name)
    later = {"path": ["day"], "operator": "GreaterThan", "valueText": "2024-01-01T00:00:00Z"}
    has_fault = faults.DATES_AS_TEXTS.is_in(release_numbers(client.get_meta()["version"]))

    assert matches(client, name, later) == ([1] if has_fault else [])


@pytest.mark.since("1.30")
@pytest.mark.not_for("memory", "http", WITHOUT_GRAPHQL, reason="only GraphQL of a server has this fault")
def test_groups_of_a_keyword_search_by_a_list_of_large_integers(connect, make_class):
    client = connect(additional_config=weaviate.Config(query_api="graphql"))
    name = make_class(prop("title", "text"), prop("sizes", "int[]"))
    client.data_object.create({"title": "sea", "sizes": [2**40]}, name)
    query = client.query.get(name, ["title"]).with_bm25("sea").with_group_by(["sizes"], 2, 2)

    with pytest.warns(UserWarning, match="these results have no group"):
        assert rows_in(query.with_additional("group { count }").do()) == []


@pytest.mark.since("1.34")  # 1.33 has Not too, but its negated counts only get the warning of COUNT_BY_UUIDS
@pytest.mark.not_for("memory", "http", reason="its indexes keep no deleted objects")
def test_repaired_counts_of_more_objects_than_the_server_lists(client, make_class, monkeypatch):
    monkeypatch.setattr("weaviate._query.workarounds.negations.MOST_RESULTS", 1)
    name = make_class(prop("n", "int"), prop("title", "text"), invertedIndexConfig={"indexNullState": True})
    write(client, name, None, [{"n": 0, "title": "?"}, {"n": 1}, {"n": 2, "title": "sea"}], str.upper)
    write(client, name, None, [{"n": 0}, {"n": 1, "title": "?"}], str.upper)
    client.batch.delete_objects(name, {"path": ["n"], "operator": "Equal", "valueInt": 0})
    write(client, name, None, [{"n": 0}])
    client.schema.property.create(name, prop("late", "int"))
    count = client.query.aggregate(name).with_meta_count()
    no_title = {"path": ["title"], "operator": "IsNull", "valueBoolean": True}

    assert numbers(count.copy().with_where({"operator": "Not", "operands": [no_title]}).do()) == [2]
    assert numbers(count.with_where(no_title | {"path": ["late"]}).do()) == [3]


def test_a_descending_sort_keeps_large_integers_first(client, make_class):
    name = make_class(prop("n", "int"), prop("size", "int"))
    for n, size in enumerate([2**40, 2**31, 7, 0, -(2**40), None]):
        client.data_object.create({"n": n, "size": size}, name)
    query = client.query.get(name, ["n"]).with_sort(by("size", "desc"))

    assert numbers(query.do()) == [0, 1, 2, 3, 4, 5]
    assert numbers(query.with_offset(1).with_limit(10).do()) == [1, 2, 3, 4, 5]


@pytest.mark.since("1.33")
@pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")
@pytest.mark.parametrize("few", [0, 1000])
def test_a_large_integer_is_not_null(client, make_class, monkeypatch, few):
    monkeypatch.setattr("weaviate._query.workarounds.null_filters.FEW", few)
    name = make_class(prop("n", "int"), prop("_at", "int"), invertedIndexConfig={"indexNullState": True})
    for n, at in enumerate([None, 2**40, -(2**40), 5]):
        client.data_object.create({"n": n, "_at": at}, name, uid(n))
    is_null = {"path": ["_at"], "operator": "IsNull", "valueBoolean": True}

    client.batch.delete_objects(name, is_null)

    query = client.query.get(name, ["n"])
    with_value = query.copy().with_where(is_null | {"valueBoolean": False})
    assert numbers(query.do()) == numbers(with_value.do()) == [1, 2, 3]


def test_a_negative_zero_and_the_advice(client, make_class, check):
    name = make_class(prop("n", "int"), prop("x", "number"))
    query = client.query.get(name, ["n"]).with_where({"path": ["x"], "operator": "LessThan", "valueNumber": -100.0})
    client.data_object.create({"n": 0, "x": round(-0.04, 1) + 0.0}, name)
    assert numbers(query.do()) == []

    client.data_object.create({"n": 1, "x": round(-0.04, 1)}, name)

    check(faults.NEGATIVE_ZERO, lambda: numbers(query.do()), right=[], is_noted=False)


@pytest.mark.only("1.37")
def test_a_delete_without_the_class_takes_no_large_integer_for_a_stale_null_state(client, make_class):
    name = make_class(prop("n", "int"), prop("sent", "int"), invertedIndexConfig={"indexNullState": True})
    write(client, name, None, [{"n": 0}, {"n": 1, "sent": 1_709_251_200_123}])

    with without_definitions():
        client.batch.delete_objects(name, {"path": ["sent"], "operator": "IsNull", "valueBoolean": False})

    assert numbers(client.query.get(name, ["n"]).do()) == [0]


def test_a_delete_of_a_class_in_another_case(client, name, check):
    def survives(deleting):
        deleting.schema.delete_class(name.upper())
        return client.data_object.get(class_name=name) == before

    before = client.data_object.get(class_name=name)
    with warnings.catch_warnings(action="ignore"):
        assert survives(client)

    check(faults.DELETE_IN_OTHER_CASE, lambda: survives(client.with_options(repairs=False)), right=True, is_noted=False)
