"""What deletes, updates and exports cost on a long link: round trips, and bytes."""

import threading
from collections import Counter
from contextlib import closing
from uuid import UUID

import httpx2
import pytest

import weaviate
from tests.support.blocking_facade import blocking_client
from tests.support.loopback import Loopback, respond, server_context
from tests.support.relay import AUTHORITY
from weaviate.util import generate_uuid5

NAME = "CountedReport"
PROPERTIES = [{"name": "number", "dataType": ["int"]}, {"name": "status", "dataType": ["text"]}]
LOW = {"path": ["number"], "operator": "LessThan", "valueInt": 3}
DRAFT = {"path": ["status"], "operator": "Equal", "valueText": "draft"}
NO_STATUS = {"path": ["status"], "operator": "IsNull", "valueBoolean": True}

pytestmark = pytest.mark.since("1.38")
with_both_clients = pytest.mark.parametrize("connect_to", [weaviate.Client, blocking_client])


class Proxy:
    """Passes requests on to a server. Those that are named in one set of `together` wait for each other."""

    def __init__(self, url, *together):
        self.asked = []
        self.downloaded = b""
        self._server = httpx2.Client(base_url=url, trust_env=False, timeout=60)
        self._lock = threading.Lock()
        self._barriers = {}
        for names in together:
            self._barriers |= dict.fromkeys(names, threading.Barrier(len(names), timeout=20))
        self.front = Loopback(self._pass_on, tls=server_context())

    def _pass_on(self, exchange):
        method, target, _ = exchange.line.split()
        name = target.partition("?")[0].rpartition("/")[2]
        if barrier := self._barriers.pop(name, None):
            barrier.wait()
        response = self._server.request(method, target, headers=exchange.headers, content=exchange.body)
        with self._lock:
            self.asked.append(name)
            self.downloaded += response.content
        headers = [f"{key}: {value}" for key, value in response.headers.items() if key in {"content-type", "date"}]
        return respond(response.content, response.status_code, headers)(exchange)

    def close(self):
        self.front.stop()
        self._server.close()


@pytest.fixture
def fill(weaviate_server):
    with weaviate.Client(weaviate_server.url) as near:

        def fill(uuids, **settings):
            settings |= {"vectorIndexType": "flat", "invertedIndexConfig": {"indexNullState": True}}
            near.schema.create_class({"class": NAME, "properties": PROPERTIES, **settings})
            rows = [{"id": uuid, "number": n, "status": "draft", "vector": [n, 1]} for n, uuid in enumerate(uuids)]
            near.batch.import_objects(rows, NAME, uuid="id", vector="vector")

        yield fill
        near.schema.delete_class(NAME)


def some_uuids(count):
    return [generate_uuid5(number) for number in range(count)]


@with_both_clients
@pytest.mark.since("1.39")
def test_a_first_delete_takes_three_requests(weaviate_server, fill, connect_to):
    fill(some_uuids(5))
    with (
        closing(Proxy(weaviate_server.url, {"ready", "meta"})) as proxy,
        connect_to(url=proxy.front.url, verify=AUTHORITY) as client,
    ):
        proxy.asked.clear()

        assert client.batch.delete_objects(NAME, LOW)["results"]["successful"] == 3

    assert Counter(proxy.asked) == {NAME: 1, "Search": 1, "BatchDelete": 1}


@with_both_clients
def test_a_delete_opens_at_most_one_connection_for_each_of_its_two_first_reads(weaviate_server, fill, connect_to):
    fill(some_uuids(5))
    with (
        closing(Proxy(weaviate_server.url)) as proxy,
        connect_to(url=proxy.front.url, verify=AUTHORITY, startup_period=None) as client,
    ):
        assert client.batch.delete_objects(NAME, LOW)["results"]["successful"] == 3
        assert proxy.front.connections <= 2


@pytest.mark.parametrize(
    "call",
    [
        lambda client: client.batch.delete_objects(NAME, DRAFT),
        lambda client: client.batch.delete_objects(NAME, DRAFT, dry_run=True),
        lambda client: client.batch.delete_objects(NAME, DRAFT, exact=True),
        lambda client: client.batch.delete_objects(NAME, NO_STATUS),
        lambda client: client.data_object.export(NAME, where=NO_STATUS).to_dicts(),
    ],
    ids=["delete", "dry run", "exact delete", "delete by IsNull", "export by IsNull"],
)
def test_a_call_reads_the_class_once(weaviate_server, fill, call):
    fill(some_uuids(5))
    with closing(Proxy(weaviate_server.url)) as proxy, weaviate.Client(proxy.front.url, verify=AUTHORITY) as client:
        call(client)

    assert proxy.asked.count(NAME) == 1


def test_an_exact_delete_reads_the_class_once_over_a_single_connection(weaviate_server, fill):
    fill(some_uuids(5))
    with (
        closing(Proxy(weaviate_server.url)) as proxy,
        weaviate.Client(proxy.front.url, verify=AUTHORITY, startup_period=None) as client,
    ):
        assert client.batch.delete_objects(NAME, DRAFT, exact=True)["results"]["successful"] == 5

    assert proxy.asked.count(NAME) == 1


def test_a_query_without_results_reads_no_modules(weaviate_server, fill):
    fill(some_uuids(1))
    nothing = LOW | {"valueInt": 0}
    with closing(Proxy(weaviate_server.url)) as proxy, weaviate.Client(proxy.front.url, verify=AUTHORITY) as client:
        proxy.asked.clear()

        assert client.query.get(NAME, ["status"]).with_where(nothing).do() == {"data": {"Get": {NAME: []}}}

    assert proxy.asked == [NAME, "Search", NAME]  # for the time to live, and afresh for a misspelled name


def test_an_update_asks_the_leader_and_the_node_for_the_class_once_each(weaviate_server, fill):
    fill(some_uuids(5))
    with closing(Proxy(weaviate_server.url)) as proxy, weaviate.Client(proxy.front.url, verify=AUTHORITY) as client:
        assert client.batch.update_objects(NAME, {"number": 9}, where=DRAFT).updated == 5

    assert proxy.asked.count(NAME) == 2


def test_each_delete_reads_the_class_anew(weaviate_server, fill):
    fill(some_uuids(5))
    with closing(Proxy(weaviate_server.url)) as proxy, weaviate.Client(proxy.front.url, verify=AUTHORITY) as client:
        client.batch.delete_objects(NAME, LOW)
        client.batch.delete_objects(NAME, DRAFT)

    assert proxy.asked.count(NAME) == 2


@pytest.mark.parametrize("shards", [1, 3])
def test_an_export_with_vectors_downloads_each_object_once(weaviate_server, fill, shards):
    uuids = [*some_uuids(118), str(UUID(int=0)), str(UUID(int=2**128 - 1))]
    fill(uuids, shardingConfig={"desiredCount": shards})
    with closing(Proxy(weaviate_server.url)) as proxy, weaviate.Client(proxy.front.url, verify=AUTHORITY) as client:
        proxy.asked.clear()

        found = client.data_object.export(NAME, vectors=True, batch_size=100).to_dicts()

    assert [item["id"] for item in found] == sorted(uuids)
    assert proxy.downloaded.count(b"draft") == len(uuids)
    assert [each for each in proxy.asked if shards == 1 or each != "shards"] == [NAME, "Search", "Search", "objects"]


def test_parallel_ranges_of_an_export_overlap_little(weaviate_server, fill):
    uuids = some_uuids(5200)
    fill(uuids)
    with closing(Proxy(weaviate_server.url)) as proxy, weaviate.Client(proxy.front.url, verify=AUTHORITY) as client:
        found = client.data_object.export(NAME).to_dicts()

    assert sorted(item["id"] for item in found) == sorted(uuids)
    assert proxy.downloaded.count(b"draft") < 1.1 * len(uuids)
