"""How many round trips everyday calls take, one after the other, on a new client of a distant server.

The clock is simulated: each request takes one round trip, and nothing else takes any time. Handshakes don't count.
"""

from contextlib import asynccontextmanager
from hashlib import shake_128
from inspect import isawaitable

import httpx2
import pytest

import weaviate
from tests.support.definitions import prop
from tests.support.servers import NEWEST
from tests.support.simulated_time import SimulatedTasks, SimulatedThreads, finish
from weaviate import classes as wv

NAME = "DistantPage"
SIZE = 5000
ROUND_TRIP = 0.125

pytestmark = [pytest.mark.only(NEWEST), pytest.mark.stress]


class DistantPage(wv.Model):
    __collection__ = NAME
    additional = wv.Additional()
    slug = wv.Text("slug")
    title = wv.Text("title")
    number = wv.Int("number")


def vector_of(text):
    return [byte - 127.5 for byte in shake_128(text.encode()).digest(8)]


EMBED = weaviate.Embed(lambda texts: [vector_of(text) for text in texts], "title")


def pages(numbers, edition=1):
    """Return rows, of which one in a hundred changes with each edition."""
    return [{"slug": f"p{n}", "title": f"Page {n}, {1 if n % 100 else edition}", "number": n} for n in numbers]


def store(client, rows):
    return client.batch.import_objects(rows, NAME, uuid="slug", vector=EMBED)


async def done(result):
    return await result if isawaitable(result) else result


class Link:
    """Runs a call of either client in simulated time."""

    def __init__(self, url, time, monkeypatch):
        self._url = url
        self._time = time
        self._monkeypatch = monkeypatch

    def round_trips(self, call, *, counts_start=False, **options):
        """Return the result of `call` for a new client, and its round trips."""

        async def program():
            started = self._time.now
            async with self._client(options) as client:
                started = started if counts_start else self._time.now
                result = await done(call(client))
                return result, (self._time.now - started) / ROUND_TRIP

        with self._monkeypatch.context() as patch:
            self._delay_requests(patch)
            return self._time.run(program())

    @asynccontextmanager
    async def _client(self, options):
        if isinstance(self._time, SimulatedTasks):
            async with weaviate.AsyncClient(self._url, **options) as client:
                yield client
        else:
            with weaviate.Client(self._url, **options) as client:
                yield client

    def _delay_requests(self, patch):
        send = httpx2.HTTPTransport.handle_request

        def answer(request, content):
            with httpx2.HTTPTransport() as transport:
                response = send(
                    transport, httpx2.Request(request.method, request.url, headers=request.headers, content=content)
                )
                stream = httpx2.ByteStream(b"".join(response.iter_raw()))
            return httpx2.Response(response.status_code, headers=response.headers, stream=stream)

        def in_thread(_, request):
            finish(self._time.sleep(ROUND_TRIP))
            return answer(request, request.read())

        async def in_task(_, request):
            await self._time.sleep(ROUND_TRIP)
            return answer(request, await request.aread())

        patch.setattr(httpx2.HTTPTransport, "handle_request", in_thread)
        patch.setattr(httpx2.AsyncHTTPTransport, "handle_async_request", in_task)
        patch.setattr("weaviate.connect.http.is_loopback", lambda _: False)
        patch.setattr("weaviate.connect.http.IdleTransports.pop_expired", lambda _: None)  # it goes by real time


@pytest.fixture(params=[SimulatedThreads, SimulatedTasks])
def link(request, weaviate_server, monkeypatch):
    return Link(weaviate_server.url, request.param(), monkeypatch)


@pytest.fixture
def near(weaviate_server):
    properties = [prop("slug", "text", tokenization="field"), prop("title", "text"), prop("number", "int")]
    with weaviate.Client(weaviate_server.url) as client:
        definition = {"class": NAME, "vectorizer": "none", "vectorIndexType": "flat", "properties": properties}
        client.schema.create_class(definition)
        yield client
        client.schema.delete_class(NAME)


def stored_pages(client):
    """Return the title and the vector of each page, by its number."""
    objects = client.data_object.iterate(NAME, include=["vector"])
    return {item["properties"]["number"]: (item["properties"]["title"], item["vector"]) for item in objects}


def as_stored(rows):
    return {row["number"]: (row["title"], vector_of(row["title"])) for row in rows}


@pytest.mark.each_commit
def test_connecting_and_a_typed_search(link, near):
    store(near, pages(range(20)))

    def search(client):
        return client.query.get(DistantPage).with_near_vector(vector_of("Page 7, 1")).with_limit(1).do()

    (hit,), round_trips = link.round_trips(search, counts_start=True)

    assert (hit.number, round_trips) == (7, 2)


@pytest.mark.each_commit
def test_without_repairs_the_first_requests_go_in_the_order_of_v3(link):
    config = weaviate.Config(repairs=False)

    assert link.round_trips(lambda _: None, counts_start=True, additional_config=config) == (None, 3)


@pytest.mark.each_commit
def test_a_delete_by_a_filter(link, near):
    store(near, pages(range(20)))

    _, round_trips = link.round_trips(lambda client: client.batch.delete_objects(DistantPage, DistantPage.number == 7))

    assert stored_pages(near).keys() == set(range(20)) - {7}
    assert round_trips == 2


@pytest.mark.each_commit
@pytest.mark.parametrize("first", [0, 14, 20], ids=["existing", "half new", "new"])
def test_an_import_of_12_keyed_rows(link, near, first):
    store(near, pages(range(20)))
    rows = pages(range(first, first + 12), edition=2)

    _, round_trips = link.round_trips(lambda client: store(client, rows))

    assert stored_pages(near) == as_stored(pages(range(20)) + rows)
    assert round_trips == 4


@pytest.mark.each_commit
def test_an_import_takes_no_more_round_trips_after_the_pool_has_shrunk(link, near):
    store(near, pages(range(20)))

    async def store_after_a_pause(client):
        await done(client._connection._transport.close())
        await done(client.schema.get())
        return await done(store(client, pages(range(20, 32))))

    _, round_trips = link.round_trips(store_after_a_pause)

    assert stored_pages(near) == as_stored(pages(range(32)))
    assert round_trips == 1 + 4


def test_an_import_of_5000_keyed_rows_that_exist(link, near):
    store(near, pages(range(SIZE)))
    rows = pages(range(SIZE), edition=2)

    _, round_trips = link.round_trips(lambda client: store(client, rows))

    assert stored_pages(near) == as_stored(rows)
    assert round_trips == 11


def test_a_sync_of_5000_rows_of_which_few_have_changed(link, near):
    store(near, pages(range(SIZE)))
    rows = pages(range(SIZE), edition=2)

    def sync(client):
        return client.batch.import_objects(rows, NAME, uuid="slug", delete_missing="all")

    _, round_trips = link.round_trips(sync, embed={NAME: EMBED})

    assert stored_pages(near) == as_stored(rows)
    assert round_trips == 12
