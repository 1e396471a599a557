"""`weaviate.AsyncClient`: how it connects and closes, event loops, cancellation. tests/server has the rest of the API."""

import asyncio
import ctypes
import gc
import io
import ssl
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from inspect import iscoroutinefunction, isfunction
from operator import attrgetter
from pathlib import Path

import httpx
import httpx2
import pytest
import trio

import weaviate
from tests.support.loopback import Loopback, respond, silence
from tests.unit.connect.login_world import WEAVIATE, World
from weaviate.exceptions import WeaviateBaseError

BATCH = """configure empty_objects empty_references is_empty_objects is_empty_references num_objects num_references
    pop_object pop_reference snapshot start"""


def public(value):
    return {name for name in dir(value) if not name.startswith("_")}


def test_it_has_the_methods_of_the_blocking_client():
    names = public(weaviate.Client)
    waiting = {name for name in names if iscoroutinefunction(getattr(weaviate.AsyncClient, name))}

    assert public(weaviate.AsyncClient) == names | {"connect"}
    assert waiting == {"close", "get_meta", "get_open_id_configuration", "is_live", "is_ready"}


@pytest.mark.parametrize(
    ("resource", "functions"),
    [
        ("backup", ""),
        ("batch", BATCH),
        ("classification", "schedule"),
        ("cluster", ""),
        ("contextionary", ""),
        ("data_object", "export iterate"),
        ("data_object.reference", ""),
        ("graphql", "session"),
        ("query", "aggregate get multi_get"),
        ("schema", ""),
        ("schema.property", ""),
    ],
)
def test_methods_of_resources_are_coroutines_except_those_that_send_nothing(resource, functions):
    blocking = attrgetter(resource)(weaviate.Client(":memory:"))
    asynchronous = attrgetter(resource)(weaviate.AsyncClient(":memory:"))
    methods = {name for name in public(blocking) if isfunction(getattr(type(blocking), name, None))}

    assert public(asynchronous) == public(blocking)
    assert {name for name in methods if not iscoroutinefunction(getattr(asynchronous, name))} == {*functions.split()}


def test_connect_and_close_instead_of_a_with_statement():
    async def main():
        client = weaviate.AsyncClient(":memory:")
        await client.connect()
        await client.connect()
        assert await client.is_ready()
        await client.close()
        await client.close()
        await client.connect()
        return await client.is_ready()

    assert asyncio.run(main())


def test_options_that_were_made_before_connect_follow_the_client():
    world = World()
    client = weaviate.AsyncClient(
        WEAVIATE, weaviate.AuthClientCredentials("s", "all"), transport=httpx.MockTransport(world)
    )
    patient = client.with_options(retry=False).with_options(timeout=120)
    other_user = client.with_options(headers={"Authorization": "Bearer mine"})

    async def main():
        async with client:
            await patient.get_meta()
            await other_user.get_meta()
        return [request.headers["authorization"] for request in world.requests[-2:]]

    assert asyncio.run(main()) == ["Bearer access-1", "Bearer mine"]
    assert asyncio.run(main()) == ["Bearer access-2", "Bearer mine"]
    with pytest.raises(WeaviateBaseError, match="not connected"):
        asyncio.run(patient.get_meta())


def test_connecting_through_options_connects_the_client():
    client = weaviate.AsyncClient(":memory:")

    async def main():
        async with client.with_options(timeout=120) as patient:
            await patient.data_object.create({}, "Article")
        async with client:
            return await client.schema.exists("Article")

    assert asyncio.run(main())


def test_an_import_reads_its_file_in_another_thread(tmp_path, monkeypatch):
    (tmp_path / "a.jsonl").write_text('{"n": 1}\n')
    threads = []

    class Watched(io.FileIO):
        def readinto(self, buffer):
            threads.append(threading.current_thread())
            return super().readinto(buffer)

    def open_file(path, *arguments, real=Path.open, **options):
        return io.BufferedReader(Watched(path)) if path.name == "a.jsonl" else real(path, *arguments, **options)

    monkeypatch.setattr(Path, "open", open_file)

    async def main():
        async with weaviate.AsyncClient(":memory:") as client:
            return await client.batch.import_objects(tmp_path / "a.jsonl", "Article")

    assert asyncio.run(main()).stored == 1
    assert threads and threading.current_thread() not in threads


@pytest.mark.parametrize("method", ["create", "create_class", "contains", "ensure", "diff", "apply"])
def test_a_schema_file_is_read_in_another_thread(tmp_path, monkeypatch, method):
    file, threads = tmp_path / "schema.json", []
    file.write_text('{"class": "Article"}' if method == "create_class" else '{"classes": [{"class": "Article"}]}')

    def open_file(path, *arguments, real=Path.open, **options):
        if path == file:
            threads.append(threading.current_thread())
        return real(path, *arguments, **options)

    monkeypatch.setattr(Path, "open", open_file)

    async def main():
        async with weaviate.AsyncClient(":memory:") as client:
            await getattr(client.schema, method)(file)

    asyncio.run(main())
    assert threads and threading.current_thread() not in threads


def test_certificates_are_read_in_another_thread(monkeypatch):
    threads = []

    def load(**_):
        threads.append(threading.current_thread())
        raise OSError

    monkeypatch.setattr(ssl, "create_default_context", load)
    with Loopback(silence) as server, pytest.raises(ValueError, match="ca.pem"):
        asyncio.run(weaviate.AsyncClient(server.url.replace("http", "https"), verify="ca.pem").connect())

    assert threads and threading.current_thread() not in threads


def test_a_client_that_is_not_connected_says_so():
    client = weaviate.AsyncClient("http://localhost:1")

    with pytest.raises(WeaviateBaseError, match=r"not connected.*async with.*await client\.connect\(\)"):
        asyncio.run(client.is_ready())


def test_a_server_that_is_not_there():
    async def main():
        async with weaviate.AsyncClient("http://127.0.0.1:1", startup_period=1):
            pass

    with pytest.raises(weaviate.WeaviateStartUpError, match="127.0.0.1:1"):
        asyncio.run(main())


@pytest.mark.parametrize("transport", [httpx2.HTTPTransport(), object()])
def test_a_blocking_transport_is_refused(transport):
    with pytest.raises(TypeError, match="transport must be asynchronous"):
        weaviate.AsyncClient("http://localhost", transport=transport)


def test_objects_in_a_file(tmp_path):
    async def create():
        async with weaviate.AsyncClient(path=str(tmp_path / "library.db")) as client:
            return await client.data_object.create({"title": "Tides"}, "Article")

    async def read(uuid):
        async with weaviate.AsyncClient(path=str(tmp_path / "library.db")) as client:
            return await client.data_object.get_by_id(uuid, class_name="Article")

    assert asyncio.run(read(asyncio.run(create())))["properties"] == {"title": "Tides"}


def test_local_mode_does_not_block_the_event_loop():
    """The vectorizer waits for the event loop, which it could not do in the loop's thread."""
    released = threading.Event()

    def vectorizer(texts):
        assert released.wait(10)
        return [[1.0] for _ in texts]

    async def main():
        async with weaviate.AsyncClient(":memory:", vectorizer=vectorizer) as client:
            creating = asyncio.create_task(client.data_object.create({"title": "Tides"}, "Article"))
            asyncio.get_running_loop().call_later(0.01, released.set)
            return await creating

    assert asyncio.run(main())


def test_objects_and_classes_from_files(tmp_path):
    (tmp_path / "class.json").write_text('{"class": "Article"}')
    (tmp_path / "article.json").write_text('{"title": "Tides"}')

    async def main():
        async with weaviate.AsyncClient(":memory:") as client:
            await client.schema.create_class(str(tmp_path / "class.json"))
            uuid = await client.data_object.create(str(tmp_path / "article.json"), "Article")
            return await client.data_object.get_by_id(uuid, class_name="Article")

    assert asyncio.run(main())["properties"] == {"title": "Tides"}


def test_a_cancelled_request_leaves_the_client_usable():
    answer = respond(b'{"version":"1.39.0"}')

    async def main(url):
        async with weaviate.AsyncClient(url, weaviate.AuthApiKey("key"), startup_period=None) as client:
            with pytest.raises(TimeoutError):
                await asyncio.wait_for(client.schema.get(), 0.05)
            return await client.get_meta()

    with Loopback(lambda exchange: (silence if "/schema" in exchange.line else answer)(exchange)) as server:
        assert asyncio.run(main(server.url)) == {"version": "1.39.0"}


def test_one_client_in_several_event_loops():
    with Loopback(respond(b'{"version":"1.39.0"}')) as server:
        client = weaviate.AsyncClient(server.url, weaviate.AuthApiKey("key"))

        async def main():
            await client.connect()
            return await asyncio.gather(*(client.get_meta() for _ in range(5)))

        with ThreadPoolExecutor(2) as threads:
            for answers in threads.map(asyncio.run, [main() for _ in range(4)]):
                assert answers == [{"version": "1.39.0"}] * 5


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_client_that_is_dropped_closes_its_connections():
    problems = []

    async def main(url):
        asyncio.get_running_loop().set_exception_handler(lambda _, context: problems.append(context))
        client = weaviate.AsyncClient(url, weaviate.AuthApiKey("key"))
        await client.connect()
        await client.get_meta()
        del client
        gc.collect()

    with Loopback(respond()) as server:
        asyncio.run(main(server.url))

    assert problems == []


def test_closing_closes_the_connections_of_all_event_loops():
    """Both connections end while the event loop of the thread is still running."""
    in_thread, ended = threading.Event(), threading.Event()

    async def handle(reader, writer):
        while await reader.readline():
            while (await reader.readline()).strip():
                pass
            writer.write(b"HTTP/1.1 200 OK\r\ncontent-length: 21\r\n\r\n" + b'{"version": "1.39.0"}')
        writer.close()
        handled.append(writer)
        if len(handled) == 2:
            all_closed.set()

    async def use_in_thread(client):
        await client.get_meta()
        in_thread.set()
        while not ended.is_set():
            await asyncio.sleep(0.001)

    async def main():
        nonlocal all_closed
        all_closed = asyncio.Event()
        async with await asyncio.start_server(handle, "127.0.0.1", 0) as server:
            url = f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}"
            async with weaviate.AsyncClient(url, weaviate.AuthApiKey("key"), startup_period=None) as client:
                thread = asyncio.create_task(asyncio.to_thread(asyncio.run, use_in_thread(client)))
                await asyncio.to_thread(in_thread.wait, 20)
            await asyncio.wait_for(all_closed.wait(), 20)
            ended.set()
            await thread

    handled, all_closed = [], None
    asyncio.run(main())


@pytest.mark.skipif(
    sys.platform == "win32" and hasattr(ctypes.windll.ntdll, "wine_get_version"),
    reason="trio does not start under Wine",
)
def test_trio_gets_an_error_that_names_asyncio():
    async def main():
        async with weaviate.AsyncClient(":memory:"):
            pass

    with pytest.raises(RuntimeError, match=r"needs asyncio.*trio\.to_thread"):
        trio.run(main)
