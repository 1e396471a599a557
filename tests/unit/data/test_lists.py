"""Lists of objects: pages of `get`, and `iterate` over a whole class."""

import copy
import uuid

import httpx
import pytest

import weaviate
from tests.support.cluster import CLASS, ClusterNode
from tests.support.definitions import ids, typed
from tests.support.stand_ins import URL, UUID, client_by, client_of
from weaviate import ConsistencyLevel
from weaviate.exceptions import ResponseCannotBeDecodedException, UnexpectedStatusCodeException

PAGE = {"objects": [{"id": UUID, "class": "Article", "properties": {}}], "totalResults": 1, "somethingNew": None}
IDS = [str(uuid.UUID(int=number + 1)) for number in range(7)]


@pytest.mark.parametrize(
    ("arguments", "query"),
    [
        ({}, {}),
        ({"class_name": "article"}, {"class": "Article"}),
        ({"offset": 0, "limit": 5}, {"offset": "0", "limit": "5"}),
        ({"after": UUID.upper()}, {"after": UUID}),
        ({"after": uuid.UUID(UUID)}, {"after": UUID}),
        ({"additional_properties": ["classification"], "with_vector": True}, {"include": "classification,vector"}),
        (
            {"node_name": "n1", "consistency_level": ConsistencyLevel.ALL, "tenant": "a&b"},
            {"node_name": "n1", "consistency_level": "ALL", "tenant": "a&b"},
        ),
        ({"sort": {"properties": "a"}}, {"sort": "a", "order": "asc"}),
        ({"sort": {"properties": "a", "order_asc": [False]}}, {"sort": "a", "order": "desc"}),
        ({"sort": {"properties": ["a", "b"], "order_asc": False}}, {"sort": "a.none,a,b", "order": "desc,desc,desc"}),
        (
            {"sort": {"properties": ["a", "b"], "order_asc": [True, False]}},
            {"sort": "a.none,a,b", "order": "asc,asc,desc"},
        ),
    ],
)
def test_a_page(arguments, query):
    client, server = client_of(httpx.Response(200, json=PAGE))
    before = copy.deepcopy(arguments)

    assert client.data_object.get(**arguments) == PAGE

    (request,) = server.requests
    assert (request.method, request.url.path) == ("GET", "/v1/objects")
    assert dict(request.url.params) == query
    assert arguments == before


def test_several_sort_keys_are_sent_as_given_without_repairs():
    client, server = client_of(httpx.Response(200, json=PAGE))

    client.with_options(repairs=False).data_object.get(sort={"properties": ["a", "b"], "order_asc": [True, False]})

    assert dict(server.requests[0].url.params) == {"sort": "a,b", "order": "asc,desc"}


@pytest.mark.parametrize(
    ("arguments", "error", "message"),
    [
        ({"limit": 0}, ValueError, "limit must be at least 1, 0"),
        ({"limit": "3"}, TypeError, "limit must be int or None, str"),
        ({"limit": True}, TypeError, "limit must be int or None, bool"),
        ({"offset": -1}, ValueError, "offset must be at least 0"),
        ({"after": "x"}, ValueError, "not a uuid"),
        ({"additional_properties": "vector"}, TypeError, "additional_properties must be a list"),
        ({"additional_properties": [1]}, TypeError, "additional_properties must be str, int"),
        ({"consistency_level": "SOME"}, ValueError, "SOME"),
        ({"class_name": 3}, TypeError, "class_name must be str"),
        ({"sort": "a"}, ValueError, 'the key "properties"'),
        ({"sort": {"order_asc": True}}, ValueError, 'the key "properties"'),
        ({"sort": {"properties": []}}, ValueError, "is empty"),
        ({"sort": {"properties": [3]}}, TypeError, "must be str, int"),
        ({"sort": {"properties": "a", "order_asc": "asc"}}, TypeError, "must be bool, str"),
        ({"sort": {"properties": ["a", "b"], "order_asc": [True]}}, ValueError, "1 values for 2 properties"),
    ],
)
def test_wrong_arguments_of_a_page_are_refused_before_a_request(arguments, error, message):
    client, server = client_of()

    with pytest.raises(error, match=message):
        client.data_object.get(**arguments)
    assert server.lines == []


@pytest.mark.parametrize(
    ("arguments", "numbers"),
    [
        ({"limit": 2}, [0, 1]),
        ({"limit": 2, "offset": 3}, [3, 4]),
        ({"limit": 2, "after": IDS[1]}, [2, 3]),
        ({"limit": 2, "offset": 1, "sort": {"properties": "n", "order_asc": False}}, [5, 4]),
        ({"offset": len(IDS)}, []),
    ],
    ids=["limit", "offset", "after", "sort", "the end"],
)
def test_a_key_for_one_tenant_gets_the_same_page_as_any_other_key(arguments, numbers):
    node = ClusterNode(tenant="anna")
    client = weaviate.Client(URL, transport=node)
    client.schema.create_class({"class": CLASS, "properties": typed(n="int"), "multiTenancyConfig": {"enabled": True}})
    client.schema.add_class_tenants(CLASS, ["anna"])
    for number, each in enumerate(IDS):
        node.own.put(each, {"n": number}, [1.0, 0.0])

    for node.key in None, "own":
        page = client.data_object.get(class_name=CLASS, tenant="anna", **arguments)

        assert [each["properties"]["n"] for each in page["objects"]] == numbers


def test_a_class_that_does_not_exist_has_no_page():
    client, _ = client_of(httpx.Response(404))

    assert client.data_object.get(class_name="Article") is None


def library(request):
    """A server with seven objects."""
    after, limit = request.url.params["after"], int(request.url.params["limit"])
    following = [name for name in IDS if name > after]
    return httpx.Response(200, json={"objects": [{"id": name} for name in following[:limit]]})


@pytest.mark.parametrize("batch_size", [1, 3, 7, 100])
def test_iterate_returns_every_object_once(batch_size):
    client, _ = client_by(library)

    assert ids(client.data_object.iterate("Article", batch_size=batch_size)) == IDS


@pytest.mark.parametrize("seen", range(7))
def test_iterate_resumes_after_an_object(seen):
    client, _ = client_by(library)

    assert ids(client.data_object.iterate("Article", after=IDS[seen].upper(), batch_size=2)) == IDS[seen + 1 :]


def large_library(count, text="", refusal=None):
    def answer(request):
        if request.url.path == "/v1/schema/Article":  # for the check that all shards answer
            return httpx.Response(200, json={"class": "Article"})
        after, limit = request.url.params["after"], int(request.url.params["limit"])
        if refusal is not None and limit > 500:
            return refusal()
        numbers = range(uuid.UUID(after).int + 1 if after else 0, count)[:limit]
        objects = [{"id": str(uuid.UUID(int=number)), "properties": {"text": text}} for number in numbers]
        return httpx.Response(200, json={"objects": objects})

    return answer


def page_sizes(count, batch_size="auto", **library_options):
    client, server = client_by(large_library(count, **library_options))
    found = ids(client.data_object.iterate("Article", batch_size=batch_size))
    assert found == [str(uuid.UUID(int=number)) for number in range(count)]
    return [int(request.url.params["limit"]) for request in server.requests if request.url.path == "/v1/objects"]


def test_pages_of_iterate_grow_unless_their_size_is_given():
    assert page_sizes(5000) == [100, 400, 1600, 2000, 2000, 2000]
    assert page_sizes(300, batch_size=100) == [100] * 4


def test_pages_of_large_objects_stay_small():
    assert page_sizes(101, text="x" * 50_000) == [100] * 3


@pytest.mark.parametrize(
    ("refusal", "later"),
    [
        (lambda: httpx.Response(500, text="query maximum results exceeded"), [800, 400, 400]),
        (lambda: httpx.Response(200), [100, 100, 100]),
    ],
)
def test_iterate_goes_on_with_smaller_pages_if_a_large_one_fails(refusal, later):
    assert page_sizes(700, refusal=refusal) == [100, 400, 1600, *later]


def test_iterate_requests_pages_when_they_are_needed():
    client, server = client_by(library)

    objects = client.data_object.iterate("article", tenant="t", include=["vector", "classification"], batch_size=2)
    assert server.lines == []
    next(objects), next(objects)
    assert len(server.lines) == 1
    next(objects)

    assert [dict(request.url.params) for request in server.requests] == [
        {"after": after, "class": "Article", "include": "vector,classification", "limit": "2", "tenant": "t"}
        for after in ("", IDS[1])
    ]


@pytest.mark.parametrize(
    ("arguments", "error"),
    [
        ({"class_name": 3}, TypeError),
        ({"batch_size": 0}, ValueError),
        ({"batch_size": None}, TypeError),
        ({"after": "x"}, ValueError),
        ({"include": "vector"}, TypeError),
    ],
)
def test_wrong_arguments_of_iterate_are_refused_at_the_call(arguments, error):
    client, server = client_by(library)

    with pytest.raises(error):
        client.data_object.iterate(**{"class_name": "Article"} | arguments)
    assert server.lines == []


@pytest.mark.parametrize(("item", "requests"), [({"id": IDS[0]}, 2), ({}, 1)])
def test_a_server_that_repeats_a_page_is_noticed(item, requests):
    client, server = client_of(httpx.Response(200, json={"objects": [item]}))

    with pytest.raises(ResponseCannotBeDecodedException, match="the same page twice"):
        list(client.data_object.iterate("Article"))
    assert len(server.lines) == requests


@pytest.mark.parametrize("read", [lambda data: data.get(class_name="A"), lambda data: list(data.iterate("A"))])
@pytest.mark.parametrize(
    ("response", "error"),
    [
        *((httpx.Response(status), UnexpectedStatusCodeException) for status in (400, 401, 403, 422, 500)),
        (httpx.Response(200), ResponseCannotBeDecodedException),
        (httpx.Response(200, content=b"[]"), ResponseCannotBeDecodedException),
    ],
)
def test_errors_of_the_server(read, response, error):
    client, _ = client_of(response)

    with pytest.raises(error):
        read(client.data_object)


def test_an_unknown_key_of_a_sort_is_refused_if_it_may_be_meant_as_the_order():
    client, _ = client_of(httpx.Response(200, json=PAGE))

    client.data_object.get(sort={"properties": "a", "order_asc": False, "label": "Highest first"})
    with pytest.raises(ValueError, match="sort has no key 'order'"):
        client.data_object.get(sort={"properties": "a", "order": "desc"})
