"""A typed write of one uuid takes an expired object for missing.

A write by a filter reaches every stored match, except those that an update would bring back.
"""

import asyncio
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import nullcontext
from datetime import UTC, datetime, timedelta
from email.utils import formatdate

import httpx2
import pytest

import weaviate
from tests.gateway.process import gateway_process
from tests.server.roles_guide import SETTINGS
from tests.support.cluster import CLASS, ClusterNode
from tests.support.definitions import prop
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
from tests.support.stand_ins import ScriptedLocalMode
from weaviate.connect.transport import Response
from weaviate.exceptions import BatchError, ObjectAlreadyExistsException
from weaviate.local import LocalTransport
from weaviate.rbac import Permissions

pytestmark = [pytest.mark.filterwarnings("error", *EXPECTED_WARNINGS), pytest.mark.usefixtures("emptied_servers")]

ROOT = weaviate.AuthApiKey("root-key")
STARTS = pytest.mark.parametrize("start", ["until", "_creationTimeUnix", "_lastUpdateTimeUnix"])
# Over GraphQL, a key must be allowed to read all class definitions.
WITH_MESSAGES = pytest.mark.parametrize("url", since("1.38"), indirect=True)
NOT_RENEWED = pytest.mark.parametrize("start", ["until", "_creationTimeUnix"])


class Network(httpx2.HTTPTransport):
    """Records requests, calls `before_delete`, and puts the dates of responses `ahead` by some seconds."""

    def __init__(self, before_delete=lambda: None, ahead=0):
        super().__init__()
        self.methods, self.before_delete, self.ahead = [], before_delete, ahead

    def handle_request(self, request):
        self.methods.append(request.method)
        if request.method == "DELETE":
            self.before_delete()
        response = super().handle_request(request)
        response.headers["date"] = formatdate(time.time() + self.ahead, usegmt=True)
        return response


def url_of(server, version):
    return server(version, env=SETTINGS).url


@pytest.fixture(params=since("1.35"))
def url(request, server):
    return url_of(server, request.param)


@pytest.fixture
def admin(url):
    with weaviate.Client(url, ROOT) as client:
        yield client


@pytest.fixture(
    params=[
        *(
            pytest.param((each, "graphql"), marks=pytest.mark.starts_server(each))
            for each in since("1.35", usually=["1.37"])
        ),
        pytest.param((NEWEST, "auto"), marks=pytest.mark.starts_server(NEWEST)),
        ("local", "auto"),
    ],
    ids="-".join,
)
def client(request):
    version, api = request.param
    place = [":memory:"] if version == "local" else [url_of(request.getfixturevalue("server"), version), ROOT]
    with weaviate.Client(*place, additional_config=weaviate.Config(query_api=api)) as client:
        yield client


def with_two_expired(client):
    """Return a class with the objects 0 to 3, of which 0 and 1 have expired."""
    memory = create(client)
    store(client, memory, range(4), {0, 1})
    return memory


def all_expired(client, start, size=4, tenant=None):
    """Return a class whose objects have expired. With a timestamp as `start`, new ones also do so at once."""
    memory = create(client, start, multiTenancyConfig={"enabled": bool(tenant)})
    if tenant:
        client.schema.add_class_tenants(memory, [tenant])
    store(client, memory, range(size), range(size), tenant=tenant)
    return memory


def stored(client, memory, name="text", **options):
    objects = client.with_options(repairs=False).data_object.iterate(memory.__collection__, **options)
    return [each["properties"].get(name) for each in objects]


def key_for(admin, memory, **permissions):
    role = memory.__collection__.lower()
    data = Permissions.data(memory, create=True, read=True, update=True, **permissions)
    admin.roles.create(role, [Permissions.classes(memory, read=True), data])
    key = admin.users.create(role)
    admin.users.assign_roles(role, role)
    return weaviate.AuthApiKey(key)


def tomorrow():
    return datetime.now(UTC) + timedelta(days=1)


def rows(*chosen, **values):
    return [{"id": str(uuid_of(n)), "text": "new", **values} for n in chosen]


WRITES = {
    "create": lambda client, memory: client.data_object.create(memory(text="new"), uuid=uuid_of(0)),
    "create a dict": lambda client, memory: client.data_object.create({"text": "new"}, memory, uuid_of(0)),
    "skip": lambda client, memory: client.batch.import_objects(rows(0), memory, if_exists="skip"),
    "upsert": lambda client, memory: client.batch.update_objects(memory, rows(0), upsert=True),
    "replace": lambda client, memory: client.data_object.replace(memory(uuid=uuid_of(0), text="new"), upsert=True),
}
EACH_WRITE = pytest.mark.parametrize("write", WRITES.values(), ids=WRITES)


# One uuid


def test_exists_agrees_with_get_by_id(client):
    memory = with_two_expired(client)

    assert [client.data_object.exists(uuid_of(n), memory) for n in (0, 2, 9)] == [False, True, False]
    assert client.data_object.exists(uuid_of(0), memory.__collection__)


@EACH_WRITE
def test_a_new_object_takes_the_place_of_an_expired_one_and_inherits_nothing(client, write):
    memory = with_two_expired(client)

    write(client, memory)

    found = client.data_object.get_by_id(uuid_of(0), class_name=memory, with_vector=True)
    assert (found.text, found.n, found.until, found.additional.vector) == ("new", None, None, None)
    assert stored(client, memory, "n") == [None, 1, 2, 3]


@EACH_WRITE
@pytest.mark.parametrize("start", ["_creationTimeUnix", "_lastUpdateTimeUnix"])
def test_the_new_object_has_a_new_creation_time(admin, start, write):
    memory = all_expired(admin, start)
    old = admin.data_object.get_by_id(uuid_of(0), class_name=memory.__collection__)

    write(admin, memory)

    new = admin.data_object.get_by_id(uuid_of(0), class_name=memory.__collection__)
    assert new["properties"] == {"text": "new"}
    assert new["creationTimeUnix"] > old["creationTimeUnix"]


def test_living_objects_and_calls_by_name_are_treated_as_usual(client):
    memory = with_two_expired(client)

    for subject, n in (memory, 2), (memory.__collection__, 0):
        with pytest.raises(ObjectAlreadyExistsException):
            client.data_object.create({}, subject, uuid_of(n))
    assert client.batch.import_objects(rows(0), memory.__collection__, if_exists="skip").skipped == 1
    assert client.batch.import_objects(rows(1, 2, 3), memory, if_exists="skip").skipped == 2
    assert stored(client, memory, "n") == [0, None, 2, 3]


@pytest.mark.parametrize(("dry_run", "left"), [(True, [0, 1, 2, 3]), (False, [None, 1, 2, 3, None])])
def test_an_upsert_counts_an_expired_object_as_created(client, dry_run, left):
    memory = with_two_expired(client)

    result = client.batch.update_objects(memory, rows(0, 2, 9), upsert=True, dry_run=dry_run)

    assert (result.created, result.updated) == (2, 1)
    assert stored(client, memory, "n") == left


def test_an_update_with_a_later_date_brings_an_expired_object_back(client):
    memory = with_two_expired(client)

    client.data_object.update({"until": tomorrow()}, memory, uuid_of(0))

    assert numbers(client.data_object.iterate(memory)) == [0, 2, 3]


def test_a_replacement_that_stays_hidden_raises():
    seconds = 1_500_000_000
    client = weaviate.Client("http://localhost:8080", transport=LocalTransport(now=lambda: 1000 * seconds))
    memory = create(client, "_creationTimeUnix", 90)
    store(client, memory, [0])
    seconds += 89
    client.data_object.replace({"text": "in time"}, memory, uuid_of(0), vector=[])
    seconds += 1

    with pytest.raises(weaviate.exceptions.WeaviateBaseError, match="stays hidden.* pass upsert=True"):
        client.data_object.replace({"text": "late"}, memory, uuid_of(0))
    assert client.query.get(memory).do() == []
    client.data_object.replace({"text": "late"}, memory, uuid_of(0), upsert=True)

    assert [each.text for each in client.query.get(memory).do()] == ["late"]


def test_an_asyncio_client_has_the_rule(admin, url):
    memory = with_two_expired(admin)

    async def refill():
        async with weaviate.AsyncClient(url, ROOT) as client:
            assert not await client.data_object.exists(uuid_of(0), memory)
            await client.data_object.create(memory(n=7), uuid=uuid_of(0))
            await client.batch.update_objects(memory, rows(1, n=8), upsert=True)

    asyncio.run(refill())

    assert numbers(admin.data_object.iterate(memory)) == [7, 8, 2, 3]


def test_a_free_uuid_takes_one_request(admin, url):
    memory, network = with_two_expired(admin), Network()

    with weaviate.Client(url, ROOT, transport=network) as client:
        client.data_object.create(memory())  # the first typed write reads the class
        network.methods.clear()
        client.data_object.create(memory(), uuid=uuid_of(9))

    assert network.methods == ["POST"]


@WITH_MESSAGES
def test_a_lookup_of_more_uuids_than_before_does_not_read_the_class_again(admin, url):
    memory, network = create(admin), Network()

    with weaviate.Client(url, ROOT, transport=network, additional_config=weaviate.Config(query_api="search")) as client:
        for size in 2, 3:
            network.methods.clear()
            where = {"path": ["id"], "operator": "ContainsAny", "valueText": [str(uuid_of(n)) for n in range(size)]}
            client.query.get(memory.__collection__, ["until"]).with_where(where).do()

    assert network.methods == ["POST", "POST"]  # a count shows that the short page lacks no living object


def test_an_object_is_gone_in_the_second_in_which_it_expires(admin):
    memory = create(admin)

    for n in range(5):
        admin.data_object.create(memory(n=n, until=datetime.now(UTC)), uuid=uuid_of(0))

        assert admin.data_object.get_by_id(uuid_of(0), class_name=memory) is None
        assert admin.data_object.get(class_name=memory) == []
        assert admin.query.get(memory, [memory.n]).with_where(memory.n == n).do() == []


# What must not be removed


@STARTS
def test_an_object_that_another_writer_has_just_renewed_stays(admin, url, start):
    memory = all_expired(admin, start)
    network = Network(before_delete=lambda: store(admin, memory, [1]))

    with weaviate.Client(url, ROOT, transport=network) as client, pytest.raises(ObjectAlreadyExistsException):
        client.data_object.create(memory(), uuid=uuid_of(1))

    assert "DELETE" in network.methods
    assert stored(admin, memory, "n") == [0, 1, 2, 3]


def test_an_upsert_patches_an_object_that_another_writer_has_just_renewed(admin, url):
    memory = with_two_expired(admin)
    network = Network(before_delete=lambda: admin.data_object.update({"until": tomorrow()}, memory, uuid_of(0)))

    with weaviate.Client(url, ROOT, transport=network) as client:
        assert client.batch.update_objects(memory, rows(0), upsert=True).updated == 1

    found = admin.data_object.get_by_id(uuid_of(0), class_name=memory)
    assert (found.n, found.text) == (0, "new")


def test_an_upsert_removes_nothing_for_a_row_that_lacks_a_required_property(client):
    given = client.schema.get(with_two_expired(client))
    memory = typed(given, f"{given['class']}.topic")

    with pytest.raises(BatchError, match="topic is required"):
        client.batch.update_objects(memory, rows(2, 0, until=tomorrow()), upsert=True)

    assert stored(client, memory, "n") == [0, 1, 2, 3]


def test_a_duration_that_another_client_has_just_lengthened_counts(admin, url):
    memory = with_two_expired(admin)

    with weaviate.Client(url, ROOT) as client:
        assert not client.data_object.exists(uuid_of(0), memory)
        admin.schema.update_config(memory.__collection__, {"objectTtlConfig": {"defaultTtl": 2 * DAY}})
        with pytest.raises(ObjectAlreadyExistsException):
            client.data_object.create(memory(), uuid=uuid_of(0))


def test_the_date_of_a_proxy_removes_nothing(admin, url):
    memory = with_two_expired(admin)

    with weaviate.Client(url, ROOT, transport=Network(ahead=2 * DAY)) as client:
        with pytest.raises(ObjectAlreadyExistsException):
            client.data_object.create(memory(), uuid=uuid_of(2))
        assert client.batch.import_objects(rows(2), memory, if_exists="skip").skipped == 1


@pytest.mark.parametrize("api", ["graphql", "search"])
@pytest.mark.starts_server(NEWEST)
def test_the_clock_of_the_gateway_hides_nothing(server, api):
    url = server(NEWEST, env=NO_CLEAN_UP | {"DISABLE_GRAPHQL": "true"}).url

    with gateway_process(url, ahead=2 * DAY) as (_, port):
        config = weaviate.Config(query_api=api)
        with weaviate.Client(f"http://127.0.0.1:{port}", additional_config=config) as client:
            memory = with_two_expired(client)

            assert numbers(client.data_object.iterate(memory)) == [2, 3]
            assert [client.query.aggregate(memory).with_meta_count().do()[0].count for _ in range(2)] == [2, 2]


@pytest.mark.parametrize("level", ["ONE", "QUORUM"])
def test_a_replica_that_has_missed_a_renewal_removes_nothing(level):
    majority, given = LocalTransport(), definition(properties=[prop("until", "date")]) | {"class": CLASS}
    node, memory = ClusterNode(majority), typed(given)
    for replica, expired in (node.local, {1}), (majority, ()):
        owner = weaviate.Client("http://localhost:8080", transport=replica)
        owner.schema.create_class(given)
        store(owner, memory, [1], expired)
    client = weaviate.Client("http://localhost:8080", transport=node)

    with pytest.raises(ObjectAlreadyExistsException):
        client.data_object.create(memory(), uuid=uuid_of(1), consistency_level=level)

    assert "DELETE" not in [request.method for request in node.requests]


def test_an_import_that_can_not_query_reads_the_objects_that_it_finds():
    refusals = dict.fromkeys(["/graphql", "/Search"], Response(403))
    client = weaviate.Client("http://localhost:8080", transport=ScriptedLocalMode(answers=refusals))
    memory = with_two_expired(client)

    assert client.batch.import_objects(rows(0, 2), memory, if_exists="skip").skipped == 1
    assert stored(client, memory, "n") == [None, 1, 2, 3]


def test_a_key_that_may_not_delete_is_told_of_the_expiry(admin, url):
    memory = with_two_expired(admin)

    with weaviate.Client(url, key_for(admin, memory)) as client:
        with pytest.raises(ObjectAlreadyExistsException, match="expired.* permission delete_data"):
            client.data_object.create(memory(), uuid=uuid_of(0))
        with pytest.raises(BatchError, match="expired.* permission delete_data"):
            client.batch.update_objects(memory, rows(0) + rows(1, until=tomorrow()), upsert=True)

    assert numbers(admin.data_object.iterate(memory)) == [1, 2, 3]


def test_without_the_permission_to_delete_an_upsert_of_one_object_renews_it_if_it_can(admin, url):
    by_date, by_creation = all_expired(admin, "until"), all_expired(admin, "_creationTimeUnix")

    with weaviate.Client(url, key_for(admin, by_date)) as client:
        client.data_object.replace(by_date(uuid=uuid_of(0), n=9), vector=[1, 0], upsert=True)
    with weaviate.Client(url, key_for(admin, by_creation)) as client:
        with pytest.raises(weaviate.WeaviateBaseError, match="expired.* permission delete_data"):
            client.data_object.replace(by_creation(uuid=uuid_of(0), n=9), upsert=True)

    assert numbers(admin.data_object.iterate(by_date)) == [9]
    assert stored(admin, by_creation, "n") == [0, 1, 2, 3]


def test_callers_that_upsert_the_same_expired_object_at_once_all_succeed(admin):
    memory = all_expired(admin, "until")
    objects = [memory(uuid=uuid_of(n), n=9) for n in range(4) for _ in range(4)]

    with ThreadPoolExecutor(4) as threads:
        list(threads.map(lambda each: admin.data_object.replace(each, upsert=True), objects))

    assert numbers(admin.data_object.iterate(memory)) == [9] * 4


# Filters


def test_an_update_and_an_exact_delete_reach_expired_and_living_objects(client):
    memory = with_two_expired(client)

    assert client.batch.update_objects(memory, {"topic": "old"}, where=memory.n > 0).updated == 3
    assert stored(client, memory, "topic") == ["topic0", "old", "old", "old"]
    assert client.batch.delete_objects(memory, memory.topic == "old", exact=True)["results"]["successful"] == 3
    assert stored(client, memory, "n") == [0]


EXACT_FILTERS = {
    "equal": (lambda memory: memory.text == "sea x", [0, 2, 3]),
    "not equal": (lambda memory: memory.text != "sea x", [1]),
    "or a number": (lambda memory: (memory.text == "sea x") | (memory.n == 3), [0, 2]),
    "behind a reference": (
        lambda memory: {"path": ["answers", memory.__collection__, "text"], "operator": "Equal", "valueText": "sea x"},
        [1, 2, 3],
    ),
}


@pytest.mark.parametrize("start", ["until", "_creationTimeUnix"])
@pytest.mark.parametrize(("where", "left"), EXACT_FILTERS.values(), ids=EXACT_FILTERS)
def test_an_exact_delete_compares_the_texts_of_expired_objects(admin, start, where, left):
    memory = all_expired(admin, start)
    name = memory.__collection__
    for n in 0, 1:
        admin.data_object.reference.add(uuid_of(n), "answers", uuid_of(n + 1), name, name)

    admin.batch.delete_objects(memory, where(memory), exact=True)

    assert stored(admin, memory, "n") == left


@NOT_RENEWED
@WITH_MESSAGES
def test_a_key_for_one_tenant_reaches_expired_objects(admin, url, start):
    memory = all_expired(admin, start, tenant="anna")

    with weaviate.Client(url, key_for(admin, memory, tenant="anna", delete=True)) as client:
        anna = client.with_options(tenant="anna")
        assert anna.batch.update_objects(memory, {"topic": "old"}, all_objects=True).updated == 4
        anna.batch.delete_objects(memory, memory.text == "sea x", exact=True)
        anna.data_object.create(memory(topic="new"), uuid=uuid_of(0))

    assert stored(admin, memory, "topic", tenant="anna") == ["new", "old", "old"]


@NOT_RENEWED
def test_a_write_reaches_more_expired_objects_than_the_server_lists_at_once(server, start):
    with weaviate.Client(server(NEWEST, env=NO_CLEAN_UP | {"QUERY_MAXIMUM_RESULTS": "10"}).url) as client:
        memory = all_expired(client, start, size=30)

        assert client.batch.update_objects(memory, {"text": "old"}, where=memory.n > 0).updated == 29
        client.batch.delete_objects(memory, memory.text == "old", exact=True, all=True)

        assert stored(client, memory) == ["sea"]


@WITH_MESSAGES
def test_an_update_needs_the_permission_to_delete_only_to_find_what_has_expired_by_a_timestamp(admin, url):
    by_date, by_time = all_expired(admin, "until"), all_expired(admin, "_creationTimeUnix")

    with weaviate.Client(url, key_for(admin, by_date)) as client:
        assert client.batch.update_objects(by_date, {"text": "old"}, where=by_date.n > 0).updated == 3
    with weaviate.Client(url, key_for(admin, by_time)) as client, pytest.warns(match="reach 3 objects.* delete_data"):
        client.batch.update_objects(by_time, {"text": "old"}, where=by_time.n > 0)


def test_an_update_names_the_hidden_objects_that_it_can_not_check_against_its_filter(admin):
    memory = create(admin, "_creationTimeUnix", invertedIndexConfig={"indexNullState": True})
    admin.data_object.create(memory(n=0))
    admin.data_object.update({"text": "?"}, memory, admin.data_object.create(memory(n=1)))
    no_text = {"path": ["text"], "operator": "IsNull", "valueBoolean": True}

    with pytest.warns(UserWarning, match="does not reach .* use another filter"):
        assert admin.batch.update_objects(memory, {"text": "none"}, where=no_text).updated == 0


SELECTIONS = {
    "filter": lambda memory: {"where": memory.n >= 0},
    "exact": lambda memory: {"where": memory.topic == "topic0", "exact": True},
    "all": lambda _: {"all_objects": True},
}
EACH_SELECTION = pytest.mark.parametrize("selection", SELECTIONS.values(), ids=SELECTIONS)


@EACH_SELECTION
@pytest.mark.parametrize("by_name", [False, True])
def test_an_update_does_not_bring_back_what_has_expired_by_its_update_time(caplog, selection, by_name):
    seconds = 1_500_000_000
    client = weaviate.Client("http://localhost:8080", transport=LocalTransport(now=lambda: 1000 * seconds))
    memory = create(client, "_lastUpdateTimeUnix", 90)
    store(client, memory, [0, 1])
    seconds += 89
    store(client, memory, [2])
    seconds += 2

    subject = memory.__collection__ if by_name else memory
    result = client.batch.update_objects(subject, {"text": "new"}, **selection(memory))

    assert (result.matches, result.updated) == (1, 1)
    assert numbers(client.query.get(memory).do()) == [2]
    assert "left out 2 expired objects" in caplog.text


@EACH_SELECTION
def test_a_delete_reaches_what_an_update_has_left_out(admin, caplog, selection):
    memory = all_expired(admin, "_lastUpdateTimeUnix")

    assert admin.batch.update_objects(memory, {"topic": "new"}, **selection(memory)).updated == 0

    assert stored(admin, memory, "topic") == ["topic0"] * 4
    assert caplog.text.count("left out 4 expired objects") == 1
    assert admin.batch.delete_objects(memory, memory.topic == "topic0", exact=True)["results"]["successful"] == 4


def test_the_log_has_the_sum_of_all_pages(server, caplog):
    with weaviate.Client(server(NEWEST, env=NO_CLEAN_UP | {"QUERY_MAXIMUM_RESULTS": "10"}).url) as client:
        memory = create(client, "_lastUpdateTimeUnix")
        # Between hidden objects with consecutive uuids, it takes hundreds of requests to find the end of a page.
        client.batch.import_objects([{"n": n} for n in range(30)], memory, uuid="n")

        assert client.batch.update_objects(memory, {"text": "old"}, where=memory.n > 0).updated == 0

    assert "left out 29 expired objects" in caplog.text


@pytest.mark.parametrize("seconds", [0, DAY])
@WITH_MESSAGES
def test_a_key_that_can_not_read_the_class_brings_nothing_back(admin, url, monkeypatch, seconds):
    monkeypatch.setattr("weaviate._scan.object_reader._UUIDS_PER_PAGE", 3)
    memory = create(admin, "_lastUpdateTimeUnix", seconds)
    store(admin, memory, range(4))
    role = memory.__collection__.lower()
    admin.roles.create(role, [Permissions.data(memory, read=True, update=True, delete=True)])
    key = weaviate.AuthApiKey(admin.users.create(role))
    admin.users.assign_roles(role, role)
    warning = nullcontext() if seconds else pytest.warns(UserWarning, match="does not reach .* read_collections")

    with weaviate.Client(url, key) as client, warning:
        result = client.batch.update_objects(memory, {"topic": "new"}, all_objects=True)

    assert result.updated == (4 if seconds else 0)


def test_an_update_by_a_filter_that_sets_the_date_brings_expired_objects_back(client):
    memory = with_two_expired(client)

    client.batch.update_objects(memory, {"until": tomorrow()}, where=memory.n > 0)

    assert numbers(client.data_object.iterate(memory)) == [1, 2, 3]
