"""Local mode warns about reads that get expired objects from a server, and tests can move its clock."""

import logging
import time

import pytest

import weaviate
from tests.support.expiring_classes import DAY, create, numbers, store, uuid_of
from weaviate.local import LocalTransport, ProductionWarning, serve

pytestmark = pytest.mark.filterwarnings("error")

SMALL = {"path": ["n"], "operator": "LessThan", "valueInt": 9}
LATER = {"path": ["until"], "operator": "GreaterThan", "valueDate": "2020-01-01T00:00:00Z"}


@pytest.fixture(params=["memory", "http"])
def client(request):
    with (
        serve(grpc_port=None) as server,
        weaviate.Client(server.url if request.param == "http" else ":memory:") as made,
    ):
        yield made


@pytest.fixture
def name(client):
    """The name of a class in which nothing has expired yet."""
    memory = create(client)
    store(client, memory, range(3))
    return memory.__collection__


WITH_EXPIRED = {
    "iteration": lambda client, name: list(client.data_object.iterate(name)),
    "export": lambda client, name: client.data_object.export(name).to_dicts(),
    "list": lambda client, name: client.data_object.get(class_name=name),
    "object": lambda client, name: client.data_object.get_by_id(uuid_of(0), class_name=name),
}

WITHOUT_EXPIRED = {
    "filter": lambda client, name: client.query.get(name, ["n"]).with_where(SMALL).do(),
    "vector": lambda client, name: client.query.get(name, ["n"]).with_near_vector([1, 0]).do(),
    "uuids by keywords": lambda client, name: client.query.get(name).with_additional("id").with_bm25("sea").do(),
    "count": lambda client, name: client.query.aggregate(name).with_meta_count().do(),
    "text": lambda client, name: client.query.raw(f"{{Aggregate{{{name}{{meta{{count}}}}}}}}"),
    "list": lambda client, name: client.query.get(name, ["n"]).do(),
    "date": lambda client, name: client.query.get(name, ["until"]).with_where(SMALL).do(),
    "keywords": lambda client, name: client.query.get(name, ["n"]).with_bm25("sea").do(),
    "distance": lambda client, name: client.query.get(name, ["n"]).with_near_vector([1, 0], distance=0.5).do(),
    "own filter": lambda client, name: client.query.aggregate(name).with_where(LATER).with_meta_count().do(),
    "iteration": lambda client, name: list(client.data_object.iterate(name, where=SMALL)),
    "update": lambda client, name: client.batch.update_objects(name, {"text": "tide"}, where=SMALL),
    "delete": lambda client, name: client.batch.delete_objects(name, SMALL, all=True),
}


@pytest.mark.parametrize("read", WITH_EXPIRED.values(), ids=WITH_EXPIRED)
def test_a_read_by_name_warns_before_any_object_has_expired(client, name, read):
    with pytest.warns(ProductionWarning, match="expired objects .* pass the typed class") as caught:
        read(client, name)

    assert all("right result" not in str(each.message) for each in caught)


@pytest.mark.parametrize("call", WITHOUT_EXPIRED.values(), ids=WITHOUT_EXPIRED)
def test_a_call_that_gets_no_expired_objects_from_a_server_does_not_warn(client, name, call):
    assert call(client, name)


def test_the_warning_points_to_the_line_of_the_program(client, name):
    with pytest.warns(ProductionWarning) as caught:
        client.data_object.get(class_name=name)

    assert [each.filename for each in caught] == [__file__]


def test_a_file_warns_when_it_is_opened_again(tmp_path):
    with weaviate.Client(path=tmp_path / "a.db") as client:
        memory = create(client)
        store(client, memory, range(1))

    with weaviate.Client(path=tmp_path / "a.db") as client, pytest.warns(ProductionWarning, match="expired objects"):
        client.data_object.get(class_name=memory.__collection__)


def test_another_client_gets_a_warning_that_claims_no_right_result(client):
    memory = create(client)
    store(client, memory, range(2), {0})
    query = client.query.get(memory.__collection__, ["n"]).with_where(SMALL).build()

    with pytest.warns(ProductionWarning, match="^In production, Weaviate 1.41 can return expired objects"):
        client.rest.graphql.post(body={"query": query})


@pytest.mark.parametrize("start", ["_creationTimeUnix", "_lastUpdateTimeUnix"])
def test_a_test_lets_objects_expire_by_moving_the_clock(client, monkeypatch, start):
    memory = create(client, start, DAY)
    store(client, memory, range(2))
    tomorrow = time.time_ns() + DAY * 10**9

    monkeypatch.setattr(time, "time_ns", lambda: tomorrow)
    store(client, memory, [2])

    assert numbers(client.query.get(memory).do()) == [2]
    assert client.query.aggregate(memory).with_meta_count().do()[0].count == 1


@pytest.mark.parametrize(("start", "living"), [("_creationTimeUnix", []), ("_lastUpdateTimeUnix", [1])])
def test_an_update_extends_a_life_only_if_that_starts_at_the_last_update(start, living):
    seconds = 1_500_000_000
    client = weaviate.Client("http://localhost:8080", transport=LocalTransport(now=lambda: 1000 * seconds))
    memory = create(client, start, 90)
    store(client, memory, range(2))

    seconds += 60
    client.data_object.update({"text": "tide"}, memory.__collection__, uuid_of(1))
    seconds += 60

    assert numbers(client.query.get(memory).do()) == living


def test_the_client_follows_the_clock_of_a_local_transport():
    seconds = 1_500_000_000
    client = weaviate.Client("http://localhost:8080", transport=LocalTransport(now=lambda: 1000 * seconds))
    memory = create(client, "_creationTimeUnix", 90)
    store(client, memory, range(2))

    counts = {}
    for seconds in 1_500_000_089, 1_500_000_090:
        counts[seconds % 100] = client.query.aggregate(memory).with_meta_count().do()[0].count

    assert counts == {89: 2, 90: 0}


def test_a_class_without_expiry_takes_one_request_for_each_query(client, caplog):
    memory = create(client, objectTtlConfig={"enabled": False})
    store(client, memory, range(2))
    client.query.aggregate(memory.__collection__).with_meta_count().do()  # it reads the class
    caplog.set_level(logging.DEBUG, "weaviate")

    client.query.aggregate(memory).with_meta_count().do()
    client.query.get(memory.__collection__, ["n"]).with_near_vector([1, 0]).with_limit(2).do()

    assert sum("attempt" in each.getMessage() for each in caplog.records) == 2


def test_an_accepted_reference_from_a_batch_only_warns_of_a_server_because_an_update_renews_its_object(
    client, monkeypatch
):
    memory = create(client, "_lastUpdateTimeUnix", DAY)
    store(client, memory, range(2))
    start = time.time_ns()

    with pytest.raises(ValueError, match="early-expiry"):
        client.batch.add_reference(uuid_of(0), memory, "answers", uuid_of(0), memory)
    accepting = client.with_options(accept=["early-expiry"])
    with pytest.warns(ProductionWarning, match="too early"), accepting.batch as batch:
        batch.add_reference(uuid_of(0), memory, "answers", uuid_of(0), memory)
    monkeypatch.setattr(time, "time_ns", lambda: start + DAY * 10**9 * 3 // 4)
    client.data_object.update({"text": "tide"}, memory, uuid_of(0))
    monkeypatch.setattr(time, "time_ns", lambda: start + DAY * 10**9 * 3 // 2)

    assert [(each.n, len(each.answers)) for each in client.data_object.iterate(memory)] == [(0, 1)]


def test_a_reference_from_a_batch_is_stored_if_objects_expire_by_their_creation(client):
    memory = create(client, "_creationTimeUnix", DAY)
    store(client, memory, range(2))

    with client.batch as batch:
        batch.add_reference(uuid_of(0), memory, "answers", uuid_of(1), memory)

    assert len(client.data_object.get_by_id(uuid_of(0), class_name=memory).answers) == 1
