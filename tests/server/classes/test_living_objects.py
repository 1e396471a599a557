"""Every read of a typed class that hides expired objects gives what it would give if they were deleted."""

import logging
import time
import warnings
from datetime import UTC, datetime
from email.utils import formatdate

import httpx2
import pytest

import weaviate
from tests.server.roles_guide import SETTINGS
from tests.support.definitions import prop, rows
from tests.support.expiring_classes import (
    DAY,
    EXPECTED_WARNINGS,
    NO_CLEAN_UP,
    create,
    definition,
    numbers,
    store,
    typed,
    uuid_of,
)
from tests.support.servers import NEWEST, since
from weaviate._core.arguments import release_numbers
from weaviate.exceptions import WeaviateGraphQLError
from weaviate.local import ProductionWarning
from weaviate.rbac import Permissions

pytestmark = [pytest.mark.filterwarnings("error", *EXPECTED_WARNINGS), pytest.mark.usefixtures("emptied_servers")]

EXPIRED = {*range(12), *range(12, 60, 3), 59}
LIVING = [n for n in range(60) if n not in EXPIRED]


@pytest.fixture(
    params=[
        *(
            pytest.param((each, "graphql"), marks=pytest.mark.starts_server(each))
            for each in since("1.35", usually=["1.37"])
        ),
        *(pytest.param((each, "auto"), marks=pytest.mark.starts_server(each)) for each in since("1.38")),
        ("local", "auto"),
    ],
    ids="-".join,
)
def client(request):
    version, api = request.param
    url = ":memory:" if version == "local" else request.getfixturevalue("server")(version, env=NO_CLEAN_UP).url
    with weaviate.Client(url, additional_config=weaviate.Config(query_api=api)) as client:
        yield client


@pytest.fixture
def memory(client):
    memory = create(client)
    if release_numbers(client.get_meta()["version"]) >= (1, 36, 19):
        store(client, memory, range(60), EXPIRED)
    else:
        for number in range(60):  # a keyword search would miss the best matches if they were written last
            store(client, memory, [number], EXPIRED)
    return memory


def select(client, memory):
    return client.query.get(memory, [memory.n])


def count(query):
    return query.with_meta_count().do()[0].count


def test_pages_of_a_list_are_full_and_in_the_order_of_the_uuids(client, memory):
    assert numbers(select(client, memory).do()) == LIVING
    assert numbers(select(client, memory).with_limit(5).do()) == LIVING[:5]
    assert numbers(select(client, memory).with_limit(5).with_offset(7).do()) == LIVING[7:12]
    assert numbers(select(client, memory).with_limit(5).with_after(uuid_of(LIVING[2])).do()) == LIVING[3:8]
    assert numbers(select(client, memory).with_limit(5).with_after(uuid_of(LIVING[-1])).do()) == []


def test_the_latest_object_is_the_latest_living_one(client, memory):
    assert numbers(select(client, memory).with_sort(memory.n.desc()).with_limit(1).do()) == [58]
    assert numbers(select(client, memory).with_sort(memory.n.asc()).with_limit(2).with_offset(1).do()) == LIVING[1:3]


def test_filters_and_searches_fill_their_pages_without_selecting_the_date(client, memory):
    first = select(client, memory).with_limit(5)

    assert sorted(numbers(select(client, memory).with_where(memory.n < 20).do())) == [13, 14, 16, 17, 19]
    assert numbers(first.copy().with_near_vector([1, 0]).do()) == LIVING[:5]
    assert numbers(first.copy().with_near_object(uuid_of(13)).with_limit(2).do()) == [13, 14]
    assert numbers(first.copy().with_bm25("sea").do()) == LIVING[:5]
    assert numbers(first.copy().with_hybrid("sea", vector=[1, 0]).do()) == LIVING[:5]


def test_pages_and_totals_with_a_depth_have_the_living_objects_also_by_name(client, memory):
    name = memory.__collection__
    page = client.query.get(name, ["n"]).with_bm25("sea", depth=20).with_limit(5).with_offset(15).do()

    assert [row["n"] for row in page["data"]["Get"][name]] == LIVING[15:20]
    assert numbers(select(client, memory).with_bm25("sea", depth=20).with_offset(15).do()) == LIVING[15:20]
    highest_first = select(client, memory).with_bm25("sea", depth=20).with_sort(memory.n.desc())
    assert numbers(highest_first.do()) == LIVING[:20][::-1]
    assert count(client.query.aggregate(memory).with_hybrid("sea", vector=[1, 0], depth=1000)) == len(LIVING)


@pytest.mark.parametrize("search", ["near_vector", "bm25"])
def test_groups_have_only_living_hits(client, memory, search):
    query = select(client, memory).with_group_by([memory.topic], groups=2, objects_per_group=2).with_limit(60)
    query = query.with_bm25("sea") if search == "bm25" else query.with_near_vector([1, 0])

    groups = [best.additional.group for best in query.with_additional(memory.additional.group(memory.n)).do()]

    assert [numbers(group.hits) for group in groups] == [[13, 14], [20, 22]]


def test_aggregates_leave_out_expired_objects(client, memory):
    (figures,) = client.query.aggregate(memory).with_fields(memory.n.agg.sum).do()
    topics = client.query.aggregate(memory).with_group_by_filter([memory.topic]).with_meta_count().do()

    assert count(client.query.aggregate(memory)) == len(LIVING)
    assert count(client.query.aggregate(memory).with_where(memory.n < 20)) == 5
    assert count(client.query.aggregate(memory).with_where(memory.n != 13)) == len(LIVING) - 1
    assert count(client.query.aggregate(memory).with_bm25("sea")) == len(LIVING)
    assert figures[memory.n.agg.sum] == sum(LIVING)
    assert sorted(each[memory.topic] for each in topics) == [f"topic{n}" for n in range(1, 6)]


def test_an_empty_class_has_no_objects(client):
    memory = create(client)

    assert (count(client.query.aggregate(memory)), select(client, memory).with_limit(3).do()) == (0, [])


def test_each_query_of_a_request_has_the_rule(client, memory):
    queries = [select(client, memory).with_limit(2).with_alias("a"), select(client, memory).with_where(memory.n < 15)]

    assert [sorted(numbers(each)) for each in client.query.multi_get(queries).do()] == [[13, 14], [13, 14]]


def test_iterations_exports_and_objects_leave_out_expired_objects(client, memory):
    objects = client.data_object

    assert numbers(objects.iterate(memory, batch_size=4)) == LIVING
    assert numbers(objects.iterate(memory, properties=[memory.n], batch_size=4)) == LIVING
    assert numbers(objects.iterate(memory, where=memory.n < 15, properties=[memory.n])) == [13, 14]
    assert sorted(each["properties"]["n"] for each in objects.export(memory, vectors=True).to_dicts()) == LIVING
    assert numbers(objects.get(class_name=memory, limit=3)) == LIVING[:3]
    assert numbers(objects.get(class_name=memory, limit=3, offset=2)) == LIVING[2:5]
    assert numbers(objects.get(class_name=memory, limit=3, after=uuid_of(13))) == LIVING[1:4]
    assert objects.get_by_id(uuid_of(0), class_name=memory) is None
    assert objects.get_by_id(uuid_of(14), class_name=memory).n == 14


def test_a_query_by_name_has_the_living_objects(client, memory):
    name = memory.__collection__
    small = {"path": ["n"], "operator": "LessThan", "valueInt": 20}

    def found(query):
        return [row["n"] for row in rows(query)]

    assert found(client.query.get(name, ["n"]).with_limit(5)) == LIVING[:5]
    assert found(client.query.get(name, ["n"]).with_near_vector([1, 0]).with_limit(5)) == LIVING[:5]
    assert sorted(found(client.query.get(name, ["n"]).with_where(small))) == [n for n in LIVING if n < 20]
    total = {"data": {"Aggregate": {name: [{"meta": {"count": len(LIVING)}}]}}}
    assert client.query.aggregate(name).with_meta_count().do() == total
    assert client.query.raw(f"{{Aggregate{{{name}{{meta{{count}}}}}}}}") == total


def test_a_filter_on_the_date_and_an_iteration_by_name_reach_expired_objects(client, memory):
    name = memory.__collection__
    overdue = {"path": ["until"], "operator": "LessThan", "valueDate": datetime.now(UTC)}

    answer = client.query.aggregate(name).with_where(overdue).with_meta_count().do()

    assert answer["data"]["Aggregate"][name] == [{"meta": {"count": len(EXPIRED)}}]
    with warnings.catch_warnings(action="ignore", category=ProductionWarning):  # local mode names the typed class
        assert len(list(client.data_object.iterate(name))) == 60


def test_a_search_by_name_from_an_expired_object_returns_an_error(client, memory):
    name = memory.__collection__

    answer = client.query.get(name, ["n"]).with_near_object({"id": str(uuid_of(0))}).do()

    assert answer["data"] == {"Get": {name: None}}
    assert "has expired" in answer["errors"][0]["message"]


def test_a_search_can_not_start_from_an_expired_object(client, memory):
    beacon = {"beacon": f"weaviate://localhost/{memory.__collection__}/{uuid_of(0)}"}

    for start in uuid_of(0), beacon:
        with pytest.raises(WeaviateGraphQLError, match="vector not found, because .* has expired"):
            select(client, memory).with_near_object(start).do()
    with pytest.raises(WeaviateGraphQLError, match="not found|does not exist"):
        select(client, memory).with_near_object(uuid_of(99)).do()


def test_a_first_page_is_full_after_a_long_run_of_expired_objects(client):
    memory = create(client)
    store(client, memory, range(130), set(range(130)) - {1, 128})
    first = select(client, memory).with_limit(2)

    assert numbers(first.copy().with_sort(memory.n.asc()).do()) == [1, 128]
    assert numbers(first.copy().with_bm25("sea").do()) == [1, 128]
    assert sorted(numbers(first.copy().with_where(memory.n > 0).do())) == [1, 128]
    assert sorted(numbers(select(client, memory).with_where(memory.n > 0).do())) == [1, 128]


def test_a_delete_by_a_text_reaches_expired_objects_without_a_warning(client, memory):
    assert client.batch.delete_objects(memory, memory.topic == "topic1")["results"]["successful"] == 10


def test_without_repairs_a_count_is_that_of_the_server(client, memory):
    assert count(client.with_options(repairs=False).query.aggregate(memory)) == 60


def test_the_servers_duration_counts_and_not_that_of_an_older_module(client, memory):
    assert count(client.query.aggregate(memory)) == len(LIVING)

    client.schema.update_config(memory.__collection__, {"objectTtlConfig": {"defaultTtl": 2 * DAY}})

    assert count(client.query.aggregate(memory)) == len(list(client.data_object.iterate(memory))) == 60


def test_groups_by_a_reference_are_refused_only_if_they_would_have_an_expired_object(client, memory):
    name = memory.__collection__
    query = client.query.aggregate(memory).with_group_by_filter(["answers"]).with_meta_count()

    client.data_object.reference.add(uuid_of(min(LIVING)), "answers", uuid_of(1), name, name)
    assert [group.count for group in query.do()] == [1]

    client.data_object.reference.add(uuid_of(0), "answers", uuid_of(1), name, name)
    with pytest.raises(ValueError, match="the groups by answers would include 1 expired object"):
        query.do()
    with_expired = client.with_options(repairs=False).query.aggregate(memory).with_group_by_filter(["answers"])
    assert [group.count for group in with_expired.with_meta_count().do()] == [2]


def test_an_aggregate_that_selects_a_reference_counts_only_living_objects(client, memory):
    name = memory.__collection__
    client.data_object.reference.add(uuid_of(min(LIVING)), "answers", uuid_of(1), name, name)

    answer = client.query.aggregate(name).with_meta_count().with_fields("answers { pointingTo }").do()

    assert answer["data"]["Aggregate"][name][0]["meta"]["count"] == len(LIVING)


def test_a_tenant_behind_an_alias_has_the_rule(client):
    given = definition(multiTenancyConfig={"enabled": True})
    client.schema.create_class(given | {"properties": given["properties"][:-1]})
    client.schema.add_class_tenants(given["class"], ["anna"])
    client.alias.create(f"{given['class']}Alias", given["class"])
    memory = typed(given | {"class": f"{given['class']}Alias", "properties": given["properties"][:-1]})
    anna = client.with_options(tenant="anna")
    store(anna, memory, range(6), {0, 2})

    assert numbers(select(anna, memory).with_near_vector([1, 0]).do()) == [1, 3, 4, 5]
    assert numbers(select(anna, memory).with_limit(2).with_offset(1).do()) == [3, 4]
    assert count(anna.query.aggregate(memory)) == 4


@pytest.fixture(params=since("1.35"))
def real(request, server):
    with weaviate.Client(server(request.param, env=NO_CLEAN_UP).url) as client:
        yield client


class WithDate(httpx2.HTTPTransport):
    def __init__(self, date):
        super().__init__()
        self.date = date

    def handle_request(self, request):
        response = super().handle_request(request)
        response.headers["date"] = self.date
        return response


@pytest.mark.parametrize(("start", "living"), [("_creationTimeUnix", [3, 4]), ("_lastUpdateTimeUnix", [1, 3, 4])])
def test_objects_expire_by_their_timestamps(real, start, living):
    memory = create(real, start, DAY)
    store(real, memory, range(3))
    border = int(time.time()) + 1
    time.sleep(4)
    store(real, memory, range(3, 5))
    real.data_object.update({"text": "tide"}, memory, uuid_of(1))

    with weaviate.Client(real._connection.url, transport=WithDate(formatdate(border + DAY, usegmt=True))) as client:
        assert sorted(numbers(select(client, memory).with_where(memory.n < 9).with_offset(0).do())) == living
        assert numbers(client.data_object.iterate(memory)) == living
        assert count(client.query.aggregate(memory)) == len(living)


@pytest.mark.parametrize("days", [-2, 2])
def test_the_clock_of_the_client_does_not_count(real, monkeypatch, days):
    memory = create(real)
    store(real, memory, range(3), {0})
    wrong = time.time_ns() + days * DAY * 10**9
    monkeypatch.setattr(time, "time_ns", lambda: wrong)

    assert count(real.query.aggregate(memory)) == 2
    assert numbers(real.data_object.iterate(memory)) == [1, 2]
    assert [real.data_object.exists(uuid_of(n), memory) for n in (0, 1)] == [False, True]


@pytest.mark.parametrize(("key", "limit", "requests"), [(13, 1, 1), (13, None, 2), (0, 1, 2), (0, None, 2), (99, 5, 2)])
def test_a_lookup_by_key_sends_no_filter_on_the_date(real, caplog, key, limit, requests):
    memory = create(real)
    store(real, memory, range(60), EXPIRED)
    query = select(real, memory).with_where(memory.n == key)
    query = query.with_limit(limit) if limit else query
    query.do()
    caplog.set_level(logging.DEBUG, "weaviate")

    assert numbers(query.do()) == [key] * (key in LIVING)
    assert caplog.text.count(" attempt ") == requests
    assert "LessThanEqual" not in caplog.text


@pytest.mark.parametrize("is_filtered", [False, True])
def test_the_log_says_once_that_many_expired_objects_slow_down_a_count(real, caplog, is_filtered):
    memory = create(real)
    store(real, memory, range(1001), range(1000))
    query = real.query.aggregate(memory).with_where(memory.n > 0 if is_filtered else None)

    assert [count(query.copy()) for _ in range(2)] == [1, 1]
    (line,) = [text for text in caplog.messages if "1,000 expired objects" in text]
    assert "OBJECTS_TTL_DELETE_SCHEDULE" in line


def test_expired_objects_inside_an_area_do_not_count_as_outside_in_silence(real):
    memory = create(real, "_creationTimeUnix", 1, properties=[prop("place", "geoCoordinates")])
    name, place = memory.__collection__, {"latitude": 1, "longitude": 1}
    real.data_object.create({"place": place}, name)
    area = {"geoCoordinates": place, "distance": {"max": 100}}
    inside = {"path": ["place"], "operator": "WithinGeoRange", "valueGeoRange": area}
    outside = {"operator": "Not", "operands": [inside]}
    by_name = real.query.aggregate(name).with_where(outside).with_meta_count()
    time.sleep(2.5)  # a count can lag a second behind

    assert count(real.query.aggregate(memory).with_where(outside)) == 0
    assert by_name.do()["data"]["Aggregate"][name] == [{"meta": {"count": 0}}]


@pytest.mark.parametrize(("start", "seconds"), [("_creationTimeUnix", 1), ("until", 0)])
def test_a_count_by_an_area_leaves_out_expired_objects_also_if_the_module_is_older_than_expiry(real, start, seconds):
    given = definition(start, seconds, properties=[prop("until", "date"), prop("place", "geoCoordinates")])
    real.schema.create_class(given)
    older = typed({"class": given["class"], "properties": given["properties"]})
    for degrees in 1, 9:
        values = {"until": "2020-01-01T00:00:00Z", "place": {"latitude": degrees, "longitude": degrees}}
        real.data_object.create(values, given["class"])
    inside = older.place.within(100, latitude=1, longitude=1)
    if seconds:
        time.sleep(2.5)  # a count can lag a second behind

    assert count(real.query.aggregate(older).with_where(~inside)) == 0
    assert real.query.get(older).with_where(inside).count() == 0


@pytest.mark.since("1.36")  # which can delete an index
def test_a_date_without_an_index_is_named_once(real):
    memory = create(real)
    store(real, memory, range(4), {0})
    query = select(real, memory).with_where(memory.n < 9).with_offset(0)
    query.do()
    with weaviate.Client(real._connection.url) as other:
        other.rest.schema.objects_properties_delete(memory.__collection__, "until", "filterable")

    with pytest.warns(UserWarning, match="Set indexFilterable or indexRangeFilters on until"):
        assert sorted(numbers(query.do())) == [1, 2, 3]
    assert sorted(numbers(query.do())) == [1, 2, 3]


@pytest.mark.since("1.36")  # which can delete an index
def test_a_search_within_a_distance_by_name_has_all_living_objects_if_the_date_has_no_index(real):
    name = (memory := create(real)).__collection__
    store(real, memory, range(250), range(90))
    real.rest.schema.objects_properties_delete(name, "until", "filterable")

    with pytest.warns(UserWarning, match="Set indexFilterable"):
        answer = real.query.get(name, ["n"]).with_near_vector({"vector": [1, 0], "distance": 0.9}).do()

    assert [row["n"] for row in answer["data"]["Get"][name]] == list(range(90, 250))


def test_pages_are_full_up_to_the_servers_maximum(server):
    with weaviate.Client(server(NEWEST, env=NO_CLEAN_UP | {"QUERY_MAXIMUM_RESULTS": "10"}).url) as client:
        memory = create(client)
        store(client, memory, range(60), EXPIRED)

        assert numbers(select(client, memory).with_limit(10).do()) == LIVING[:10]
        assert numbers(select(client, memory).with_limit(10).with_near_vector([1, 0]).do()) == LIVING[:10]
        assert numbers(select(client, memory).with_limit(3).with_after(uuid_of(0)).do()) == LIVING[:3]
        with pytest.raises(weaviate.exceptions.QueryValueError, match="have expired. Use data_object.iterate"):
            client.data_object.get(class_name=memory, limit=3)
        assert numbers(client.data_object.iterate(memory)) == LIVING


def test_a_key_that_may_not_read_the_class_is_told_once_and_gets_the_servers_answers(server, caplog):
    url = server(NEWEST, SETTINGS).url
    admin = weaviate.Client(url, weaviate.AuthApiKey("root-key"))
    memory = create(admin)
    store(admin, memory, range(60), EXPIRED)
    role = memory.__collection__.lower()
    admin.roles.create(role, Permissions.data(memory.__collection__, read=True))
    reader = weaviate.Client(url, weaviate.AuthApiKey(admin.users.create(role)))
    admin.users.assign_roles(role, role)
    nearest = select(reader, memory).with_near_vector([1, 0]).with_limit(17)
    with pytest.warns(UserWarning, match="Give your role the permission read_collections"):
        assert numbers(nearest.do()) == [13, 14, 16]
    caplog.set_level(logging.DEBUG, "weaviate")

    assert numbers(nearest.do()) == [13, 14, 16]
    with pytest.warns(UserWarning, match="can't leave out the expired ones. Give your role the permission"):
        assert reader.data_object.get_by_id(uuid_of(0), class_name=memory).n == 0
    assert " 403 " not in caplog.text
    assert numbers(reader.data_object.iterate(memory)) == list(range(60))


def test_a_key_for_one_tenant_gets_full_pages_of_objects(server):
    url = server(NEWEST, SETTINGS).url
    with weaviate.Client(url, weaviate.AuthApiKey("root-key")) as admin:
        memory = create(admin, multiTenancyConfig={"enabled": True, "autoTenantCreation": True})
        store(admin, memory, range(60), EXPIRED, tenant="anna")
        name, role = memory.__collection__, memory.__collection__.lower()
        own_objects = Permissions.data(name, tenant="anna", read=True)
        admin.roles.create(role, [Permissions.classes(name, read=True), own_objects])
        key = admin.users.create(role)
        admin.users.assign_roles(role, role)

    with weaviate.Client(url, weaviate.AuthApiKey(key)) as anna:
        assert numbers(anna.data_object.get(class_name=memory, tenant="anna", limit=5)) == LIVING[:5]
        assert numbers(anna.data_object.get(class_name=memory, tenant="anna", limit=5, offset=7)) == LIVING[7:12]


@pytest.mark.starts_server("1.37")
def test_a_key_for_one_tenant_can_search_by_name_where_it_may_not_filter(server):
    url = server("1.37", SETTINGS).url
    with weaviate.Client(url, weaviate.AuthApiKey("root-key")) as admin:
        memory = create(admin, multiTenancyConfig={"enabled": True, "autoTenantCreation": True})
        store(admin, memory, range(5), tenant="anna")
        name, role = memory.__collection__, memory.__collection__.lower()
        own_objects = Permissions.data(name, tenant="anna", read=True)
        admin.roles.create(role, [Permissions.classes("*", read=True), own_objects])
        key = admin.users.create(role)
        admin.users.assign_roles(role, role)

    with weaviate.Client(url, weaviate.AuthApiKey(key), additional_config=weaviate.Config(query_api="graphql")) as anna:
        query = anna.query.get(name, ["n"]).with_tenant("anna").with_limit(9)

        with pytest.warns(UserWarning, match="your key may not use a filter"):
            assert len(rows(query.copy().with_hybrid("sea", vector=[1, 0]))) == 5
        assert len(rows(query.copy().with_near_vector([1, 0]).with_offset(1))) == 4
        assert len(rows(query)) == 5


class WithoutClasses(httpx2.HTTPTransport):
    def handle_request(self, request):
        is_lookup = request.url.path.startswith("/v1/schema/")
        return httpx2.Response(400, text="no route") if is_lookup else super().handle_request(request)


def test_the_duration_of_an_older_module_hides_nothing_if_the_class_can_not_be_read(real):
    memory = create(real)
    store(real, memory, range(3), {0})
    real.schema.update_config(memory.__collection__, {"objectTtlConfig": {"defaultTtl": 2 * DAY}})

    with weaviate.Client(real._connection.url, transport=WithoutClasses()) as client:
        with pytest.warns(UserWarning, match="reads of objects can't leave out .* 400"):
            assert numbers(client.data_object.iterate(memory)) == [0, 1, 2]
        with pytest.warns(UserWarning, match="queries can't leave out .* 400"):
            assert count(client.query.aggregate(memory)) == 3
        assert numbers(client.data_object.get(class_name=memory)) == [0, 1, 2]
        assert numbers(select(client, memory).do()) == [0, 1, 2]


@pytest.mark.parametrize("api", ["search", "graphql"])
def test_no_living_object_is_lost_if_the_class_can_not_be_read(server, api):
    url, config = server(NEWEST, env=NO_CLEAN_UP).url, weaviate.Config(query_api=api)
    with weaviate.Client(url) as owner:
        few, many = create(owner), create(owner)
        store(owner, few, range(90), {1, 2, 3})
        owner.data_object.create(few(text="no number"))
        store(owner, many, range(250), range(1, 90))

    with weaviate.Client(url, transport=WithoutClasses(), additional_config=config) as client:
        highest = select(client, few).with_where(~(few.n > 90)).with_sort(few.n.desc())
        near = select(client, many).with_near_vector([1, 0], distance=0.9)
        with pytest.warns(UserWarning, match="queries can't leave out all expired objects, .* can lack living ones"):
            in_order, nearest = numbers(highest.do()), numbers(near.do())
        groups = select(client, few).with_near_object(uuid_of(2)).with_group_by([few.topic], 1, 10)
        (best,) = groups.with_additional(few.additional.group(few.n)).do()

    assert in_order == [*range(89, 3, -1), 0, None]
    assert nearest == [0, *range(90, 250)]
    assert {0, 4, 5} <= set(numbers(best.additional.group.hits))


@pytest.mark.parametrize(("seconds", "hits"), [(0, [1, 2]), (2 * DAY, [0, 1, 2])], ids=["same duration", "longer"])
def test_a_group_outlives_its_best_hit_if_the_class_can_not_be_read(real, seconds, hits):
    memory = create(real)
    store(real, memory, range(3), {0})
    real.schema.update_config(memory.__collection__, {"objectTtlConfig": {"defaultTtl": seconds}})

    with weaviate.Client(real._connection.url, transport=WithoutClasses()) as client:
        query = client.query.get(memory, [memory.until]).with_near_vector([1, 0]).with_group_by([memory.topic], 1, 9)
        with pytest.warns(UserWarning, match="queries can't leave out all"):
            (best,) = query.with_additional(memory.additional.group(memory.n)).do()

    assert numbers(best.additional.group.hits) == hits


def test_the_first_read_of_a_client_without_a_startup_check_has_the_rule(real):
    memory = create(real)
    store(real, memory, range(3), {0})

    with weaviate.Client(real._connection.url, startup_period=None) as client:
        assert count(client.query.aggregate(memory)) == 2


def test_a_reference_from_a_batch_keeps_the_old_time_in_the_index_and_needs_consent(real):
    memory = create(real, "_lastUpdateTimeUnix", DAY)
    name = memory.__collection__
    store(real, memory, range(2))
    stored = datetime.now(UTC)
    time.sleep(0.01)

    real.data_object.reference.add(uuid_of(0), "answers", uuid_of(1), name, name)
    with real.batch as batch, pytest.raises(ValueError, match=f"can delete objects of {name} too early.*early-expiry"):
        batch.add_reference(uuid_of(0), memory, "answers", uuid_of(0), memory)
    with real.with_options(accept=["early-expiry"]).batch as batch:
        batch.add_reference(uuid_of(1), memory, "answers", uuid_of(1), memory)
    real.data_object.update({"text": "tide"}, name, uuid_of(1))

    # The server finds the objects to delete with such a filter.
    old = {"path": ["_lastUpdateTimeUnix"], "operator": "LessThanEqual", "valueDate": stored.isoformat()}
    assert real.query.get(name, ["n"]).with_where(old).do()["data"]["Get"][name] == [{"n": 1}]


def test_a_reference_from_a_batch_is_refused_by_name_if_the_class_is_cached_and_also_without_hiding(real):
    expiry = {"enabled": True, "deleteOn": "_lastUpdateTimeUnix", "defaultTtl": DAY}
    memory = create(real, objectTtlConfig=expiry)
    name = memory.__collection__
    store(real, memory, range(2))

    with weaviate.Client(real._connection.url) as client, client.batch as batch:
        batch.add_reference(uuid_of(0), name, "answers", uuid_of(1), name)
        client.query.get(name, ["n"]).with_near_vector([1, 0], distance=0.5).do()
        with pytest.raises(ValueError, match="too early"):
            batch.add_reference(uuid_of(1), name, "answers", uuid_of(0), name)
    with (
        weaviate.Client(real._connection.url) as client,
        client.batch as batch,
        pytest.raises(ValueError, match="too early"),
    ):
        batch.add_reference(uuid_of(0), memory, "answers", uuid_of(0), memory)


def test_a_reference_from_a_batch_is_refused_by_name_in_a_class_that_the_client_has_just_created(real):
    name = create(real, "_lastUpdateTimeUnix", DAY).__collection__
    uuid = real.data_object.create({}, name)

    with real.batch as batch, pytest.raises(ValueError, match="too early"):
        batch.add_reference(uuid, name, "answers", uuid, name)


READS_OF_OBJECTS = {
    "iterate": (0, lambda objects, memory: numbers(objects.iterate(memory))),
    "export": (0, lambda objects, memory: [each["properties"]["n"] for each in objects.export(memory).to_dicts()]),
    "get": (1, lambda objects, memory: numbers(objects.get(class_name=memory))),
    "get_by_id": (1, lambda objects, memory: numbers(filter(None, [objects.get_by_id(uuid_of(0), class_name=memory)]))),
}


@pytest.mark.parametrize(("seconds", "read"), READS_OF_OBJECTS.values(), ids=READS_OF_OBJECTS)
def test_reads_of_objects_follow_a_duration_that_another_client_has_lengthened(real, seconds, read):
    memory = create(real)
    store(real, memory, [0], {0})
    assert read(real.data_object, memory) == []

    with weaviate.Client(real._connection.url) as other:
        other.schema.update_config(memory.__collection__, {"objectTtlConfig": {"defaultTtl": 2 * DAY}})
    time.sleep(seconds)

    assert read(real.data_object, memory) == [0]


def test_many_reads_of_an_expired_object_share_a_lookup_each_second(real, caplog):
    memory = create(real)
    store(real, memory, [0], {0})
    create(real)  # another class, so that the client forgets what it has read for its writes
    caplog.set_level(logging.DEBUG, "weaviate")
    start = time.monotonic()

    assert not any(real.data_object.get_by_id(uuid_of(0), class_name=memory) for _ in range(20))
    assert 1 <= caplog.text.count("/schema/") <= 1 + time.monotonic() - start


def test_a_high_limit_takes_no_request_that_the_server_rejects(real, caplog):
    memory = create(real)
    store(real, memory, range(3))
    count(real.query.aggregate(memory))
    caplog.set_level(logging.DEBUG, "weaviate")

    def requests_for(limit):
        caplog.clear()
        assert numbers(select(real, memory).with_limit(limit).do()) == [0, 1, 2]
        return caplog.text.count(" attempt ")

    assert requests_for(7000) == requests_for(10_000) == requests_for(70)


@pytest.mark.filterwarnings("ignore:Slow query")
def test_hidden_objects_with_a_value_do_not_match_is_null(server, monkeypatch):
    monkeypatch.setattr("weaviate._query.workarounds.null_filters.FEW", 1)
    indexes = {"indexNullState": True, "indexTimestamps": True}

    with weaviate.Client(server(NEWEST, env=NO_CLEAN_UP).url) as client:
        memory = create(client, "_creationTimeUnix", properties=[prop("_source", "text")], invertedIndexConfig=indexes)
        name = memory.__collection__
        for properties in {"_source": "a"}, {"_source": "b"}, {}:
            client.data_object.create(properties, name)
        without_source = {"path": ["_source"], "operator": "IsNull", "valueBoolean": True}

        # All three have expired. A count shows them only until the server's next full second, and a delete always.
        results = client.batch.delete_objects(name, without_source, dry_run=True)["results"]

        assert results["matches"] == 1
