"""With a function for credentials, each item goes out with the key of the user who added it."""

import asyncio
import json
import random
import threading
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from contextlib import nullcontext
from contextvars import ContextVar, copy_context
from itertools import count
from typing import NamedTuple

import httpx
import pytest

import weaviate
from tests.support.stand_ins import URL
from weaviate import AuthApiKey, Config
from weaviate.config import Retry

USERS = ("ann", "ben", "cem")
SHARED = [str(uuid.UUID(int=number)) for number in range(1, 5)]
user = ContextVar("user", default="service")


class Write(NamedTuple):
    key: str
    labels: list[str]


class Recorder:
    """A server that records the key of each batch request, and the labels of its items, such as "ann_7"."""

    def __init__(self):
        self.writes = []
        self.stored = {}
        self.is_down = False

    def __call__(self, request):
        if "/batch/" not in request.url.path:
            return httpx.Response(200, json={"version": "1.30.0"})
        if self.is_down:
            return httpx.Response(503)
        body = json.loads(request.content)
        if isinstance(body, dict):
            labels = [item["properties"]["label"] for item in body["objects"]]
            self.stored |= {item["id"]: item["properties"]["label"] for item in body["objects"]}
        else:
            labels = [item["from"].rpartition("/")[2] for item in body]  # the name of the property is the label
        self.writes.append(Write(request.headers["authorization"].removeprefix("Bearer "), labels))
        return httpx.Response(200, json=[{"result": {"status": "SUCCESS"}}] * len(labels))

    def keys_and_labels(self):
        return sorted((write.key, label) for write in self.writes for label in write.labels)


def connect(kind, server, key=user.get, **options):
    return kind(URL, AuthApiKey(key), transport=httpx.MockTransport(server), startup_period=None, **options)


def acting_as(name, function, *arguments):
    def run():
        user.set(name)
        return function(*arguments)

    return copy_context().run(run)


def add(client, label, identity=None, **properties):
    """Add an object as the user whose name the label starts with."""
    name = label.partition("_")[0]
    acting_as(name, client.batch.add_data_object, {"label": label, **properties}, "Note", identity)


# Three users at random

mixes_blocks_and_other_calls = pytest.mark.filterwarnings("ignore:The workers of the batch were shut down")


class Visit(NamedTuple):
    """One web request: its calls of the batch, as names of methods with their arguments."""

    has_block: bool
    calls: list[tuple[str, tuple]]


def draw_visits(draw, name):
    labels = (f"{name}_{number}" for number in count())

    def draw_call():
        label, one, other = next(labels), draw.choice(SHARED), draw.choice(SHARED)
        link = [{"beacon": f"weaviate://localhost/Note/{other}"}]
        return draw.choice(
            [
                ("add_data_object", ({"label": label}, "Note")),
                ("add_data_object", ({"label": label}, "Note", one)),
                ("add_data_object", ({"label": label, "cites": link}, "Note")),
                ("add_reference", (one, "Note", label, other, "Note")),
                ("flush", ()),
            ]
        )

    return [Visit(draw.random() < 0.6, [draw_call() for _ in range(draw.randint(1, 8))]) for _ in range(5)]


def draw_service(seed):
    """Return the settings of a batch, the visits of each user, and the key that each label must go out with."""
    draw = random.Random(seed)
    settings = {"batch_size": draw.choice([2, 5, 100]), "dynamic": False, "num_workers": draw.choice([1, 1, 3])}
    visits = {name: draw_visits(draw, name) for name in USERS}
    expected = [
        (name, arguments[2] if method == "add_reference" else arguments[0]["label"])
        for name in USERS
        for visit in visits[name]
        for method, arguments in visit.calls
        if method != "flush"
    ]
    return settings, visits, sorted(expected)


@mixes_blocks_and_other_calls
@pytest.mark.parametrize("seed", range(30))
def test_the_items_of_three_users_in_threads_go_out_with_their_own_keys(seed):
    settings, visits, expected = draw_service(seed)
    server, start = Recorder(), threading.Barrier(len(USERS))
    client = connect(weaviate.Client, server)
    client.batch.configure(**settings)

    def serve(name):
        user.set(name)
        start.wait()
        for visit in visits[name]:
            with client.batch if visit.has_block else nullcontext():
                for method, arguments in visit.calls:
                    getattr(client.batch, method)(*arguments)
                    time.sleep(0)  # lets another thread run

    with ThreadPoolExecutor(len(USERS)) as threads:
        list(threads.map(serve, USERS))
    client.batch.flush()
    client.batch.shutdown()

    assert server.keys_and_labels() == expected


@mixes_blocks_and_other_calls
@pytest.mark.parametrize("seed", range(30))
def test_the_items_of_three_users_in_tasks_go_out_with_their_own_keys(seed):
    settings, visits, expected = draw_service(seed)
    server = Recorder()

    async def coroutine_key():
        await asyncio.sleep(0)
        return user.get()

    async def serve(client, name):
        user.set(name)
        for visit in visits[name]:
            async with client.batch if visit.has_block else nullcontext():
                for method, arguments in visit.calls:
                    await getattr(client.batch, method)(*arguments)
                    await asyncio.sleep(0)

    async def main():
        async with connect(weaviate.AsyncClient, server, coroutine_key if seed % 2 else user.get) as client:
            client.batch.configure(**settings)
            await asyncio.gather(*(serve(client, name) for name in USERS))
            await client.batch.flush()

    asyncio.run(main())

    assert server.keys_and_labels() == expected


# Requests and their order


@pytest.fixture
def server():
    return Recorder()


@pytest.fixture
def client(server):
    with connect(weaviate.Client, server, additional_config=Config(retry=Retry(base=1))) as client:
        yield client


def test_users_who_take_turns_get_one_request_each(client, server):
    for label in ("ann_1", "ben_1", "ann_2", "ben_2"):
        add(client, label)
    client.batch.flush()

    assert server.writes == [("ann", ["ann_1", "ann_2"]), ("ben", ["ben_1", "ben_2"])]


def test_the_later_of_two_writes_wins_whoever_made_them(client, server):
    add(client, "ann_1")
    add(client, "ben_1", SHARED[0])
    add(client, "ann_2", SHARED[0])
    client.batch.flush()

    assert server.stored[SHARED[0]] == "ann_2"


def test_an_object_goes_out_after_the_object_of_another_user_that_it_refers_to(client, server):
    add(client, "ann_1")
    add(client, "ben_1", SHARED[0])
    add(client, "ann_2", cites=[{"beacon": f"weaviate://localhost/Note/{SHARED[0]}"}])
    client.batch.flush()

    assert server.writes == [("ann", ["ann_1"]), ("ben", ["ben_1"]), ("ann", ["ann_2"])]


def test_items_that_return_to_the_queue_keep_their_order_and_their_keys(client, server):
    for label in ("ann_1", "ben_1", "ann_2", "ben_2"):
        add(client, label)
    server.is_down = True
    assert client.batch.flush(timeout=0.01) == 4
    server.is_down = False

    assert [client.batch.pop_object()["properties"]["label"] for _ in range(2)] == ["ben_2", "ann_2"]
    client.batch.flush()
    assert server.writes == [("ann", ["ann_1"]), ("ben", ["ben_1"])]


@pytest.mark.filterwarnings("ignore:Dep002")
def test_create_objects_sends_as_each_user_in_the_order_of_the_objects(client, server):
    client.batch.configure(None)
    for label in ("ann_1", "ben_1", "ann_2"):
        add(client, label)

    assert len(client.batch.create_objects()) == 3
    assert server.writes == [("ann", ["ann_1"]), ("ben", ["ben_1"]), ("ann", ["ann_2"])]


def test_leftover_items_do_not_get_the_key_of_the_next_block(client, server):
    def use_block():
        with client.batch:
            add(client, "ben_1")

    add(client, "ann_1")
    acting_as("ben", use_block)

    assert server.writes == [("ann", ["ann_1"]), ("ben", ["ben_1"])]


def test_a_callback_acts_as_the_user_whose_results_it_gets(client):
    seen = []
    client.batch.configure(callback=lambda results: seen.append((user.get(), len(results))))
    for label in ("ann_1", "ben_1", "ben_2"):
        add(client, label)
    client.batch.flush()

    assert seen == [("ann", 1), ("ben", 2)]


# The calls of the function


def test_variables_that_name_no_user_do_not_split_a_request(client, server):
    row = ContextVar("row")
    with client.batch as batch:
        for number in range(20):
            row.set(object())
            batch.add_data_object({"label": str(number)}, "Note")

    assert [len(write.labels) for write in server.writes] == [20]


def test_each_request_costs_one_call_of_the_function_and_gets_a_fresh_token(server, monkeypatch):
    monkeypatch.setattr("weaviate.batch._engine.senders._FRESH_SECONDS", 600)  # for a machine that pauses
    numbers = count(1)
    client = connect(weaviate.Client, server, lambda: f"token-{next(numbers)}")
    first = next(numbers)

    with client.batch(batch_size=10, dynamic=False) as batch:
        for number in range(30):
            batch.add_data_object({"label": str(number)}, "Note")

    assert [write.key for write in server.writes] == [f"token-{first + number}" for number in (1, 2, 3)]


def test_a_function_that_fails_for_one_user_costs_only_that_user_s_items(server):
    def key():
        if user.get() == "ben":
            raise weaviate.AuthenticationFailedException("revoked")
        return user.get()

    client = connect(weaviate.Client, server, key)
    for label in ("ann_1", "ben_1", "ann_2"):
        add(client, label)

    with pytest.raises(weaviate.AuthenticationFailedException, match="revoked"):
        client.batch.flush()
    assert server.writes == [("ann", ["ann_1", "ann_2"])]
    assert [failed.item["properties"]["label"] for failed in client.batch.failed_objects] == ["ben_1"]


def test_a_thread_does_not_lend_a_key_in_thread_local_data_to_the_items_of_another(server):
    local = threading.local()
    client = connect(weaviate.Client, server, lambda: getattr(local, "key", "service"))

    with ThreadPoolExecutor(1) as guest:
        guest.submit(setattr, local, "key", "guest")
        guest.submit(client.batch.add_data_object, {"label": "guest_1"}, "Note").result()
    local.key = "admin"
    client.batch.add_data_object({"label": "admin_1"}, "Note")
    client.batch.flush()

    assert server.writes == [("guest", ["guest_1"]), ("admin", ["admin_1"])]


def test_an_item_keeps_its_key_after_the_state_of_its_web_request_was_cleared(server):
    state = {"user": "guest"}
    client = connect(weaviate.Client, server, lambda: state.get("user", "service"))

    client.batch.add_data_object({"label": "guest_1"}, "Note")
    state.clear()
    with client.batch:
        client.batch.add_data_object({"label": "service_1"}, "Note")

    assert server.writes == [("guest", ["guest_1"]), ("service", ["service_1"])]


def test_a_token_that_expires_in_the_queue_is_renewed_for_its_own_user(server):
    generation = 1

    def respond(request):
        is_expired = "/batch/" in request.url.path and request.headers["authorization"].endswith("-1")
        return httpx.Response(401) if is_expired else server(request)

    client = connect(weaviate.Client, respond, lambda: f"{user.get()}-{generation}")
    add(client, "ann_1")
    generation = 2
    acting_as("ben", client.batch.flush)

    assert server.writes == [("ann-2", ["ann_1"])]


def test_a_call_after_a_batch_does_not_get_the_key_of_its_items():
    server, keys = Recorder(), []

    def handle(request):
        keys.append(request.headers["authorization"])
        return server(request)

    client = connect(weaviate.Client, handle)
    add(client, "ann_1")
    acting_as("ann", client.batch.flush)
    keys.clear()

    acting_as("ben", client.get_meta)

    assert keys == ["Bearer ben"]
