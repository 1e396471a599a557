"""`AsyncClient` keeps files out of the event loop."""

import asyncio
import threading
from tempfile import SpooledTemporaryFile

import anyio
import httpx
import pytest

import weaviate
from tests.support.tools import run_python
from weaviate.connect.flow import finish_in_thread
from weaviate.files.sinks import row_queue
from weaviate.util import generate_uuid5

ARTICLE = {"class": "Article", "properties": [{"name": "title", "dataType": ["text"]}]}
PROGRAM = """
import asyncio, json, sys, threading
from pathlib import Path
import weaviate

def watch(event, arguments):
    if event in {"open", "os.rename", "os.remove"} and threading.current_thread() is threading.main_thread():
        if Path(str(arguments[0])).name.startswith("my-"):
            print(event, arguments[0])

def article(**settings):
    return {"class": "Article", "properties": [{"name": "title", "dataType": ["text"], **settings}]}

Path("my-class.json").write_text(json.dumps(article()))
Path("my-schema.json").write_text(json.dumps({"classes": [article(tokenization="field")]}))
Path("my-object.json").write_text('{"title": "Tides"}')
Path("my-rows.csv").write_text("title\\nWaves\\n")

async def main():
    async with weaviate.AsyncClient(path="my-library.db") as client:
        await client.schema.create_class("my-class.json")
        uuid = await client.data_object.create("my-object.json", "Article")
        await client.data_object.update("my-object.json", "Article", uuid)
        await client.batch.import_objects("my-rows.csv", "Article")
        await client.batch.import_objects(iter([{"title": "Foam"}]), "Article", schema="my-schema.json")
        await client.schema.apply("my-schema.json", backup="my-backup.jsonl")
        print((await client.batch.import_objects("my-backup.jsonl", "Article")).stored)

sys.addaudithook(watch)
asyncio.run(main())
"""


@pytest.mark.tools
def test_no_file_is_opened_in_the_event_loop(tmp_path):
    """Runs in a process of its own, because an audit hook can't be removed."""
    done = run_python("-c", PROGRAM, cwd=tmp_path)

    assert (done.returncode, done.stdout) == (0, "3\n"), done.stderr


def test_references_that_wait_in_a_temporary_file_are_read_in_a_thread(monkeypatch):
    readers = set()

    class Watched(SpooledTemporaryFile):
        def read(self, *arguments):
            readers.add(threading.current_thread())
            return super().read(*arguments)

    monkeypatch.setattr(row_queue, "SpooledTemporaryFile", Watched)
    monkeypatch.setattr(row_queue, "_SPOOLED_BYTES", 1)
    last = f"weaviate://localhost/Article/{generate_uuid5(2)}"
    rows = [{"id": generate_uuid5(number), "cites": [{"beacon": last}]} for number in range(3)]

    async def main():
        async with weaviate.AsyncClient(":memory:") as client:
            await client.schema.create_class(ARTICLE | {"properties": [{"name": "cites", "dataType": ["Article"]}]})
            await client.batch.import_objects(rows, "Article")
            return [each["properties"]["cites"][0]["beacon"] async for each in client.data_object.iterate("Article")]

    assert asyncio.run(main()) == [last] * 3
    assert readers
    assert threading.current_thread() not in readers


def test_a_backup_that_cannot_be_written_leaves_the_class_as_it_was(tmp_path):
    (tmp_path / "old.jsonl.part").mkdir()

    async def main():
        async with weaviate.AsyncClient(":memory:") as client:
            await client.schema.create_class(ARTICLE)
            await client.data_object.create({"title": "Tides"}, "Article")
            with pytest.raises(OSError, match=r"old\.jsonl"):
                await client.schema.apply({"class": "Article"}, drop=["Article.title"], backup=tmp_path / "old.jsonl")
            return [each["properties"] async for each in client.data_object.iterate("Article")]

    assert asyncio.run(main()) == [{"title": "Tides"}]


def test_a_canceled_task_waits_until_its_file_is_written():
    written = threading.Event()

    async def main():
        task = asyncio.create_task(finish_in_thread(written.wait))
        await asyncio.sleep(0)
        task.cancel()
        for _ in range(5):
            await asyncio.sleep(0)
        ended_early = task.done()
        written.set()
        await asyncio.wait([task])
        return ended_early, task.cancelled()

    assert asyncio.run(main()) == (False, True)


def test_a_search_by_media_keeps_what_the_file_had_at_the_call(tmp_path):
    image = tmp_path / "upload.png"
    image.write_bytes(b"sea")

    query = weaviate.AsyncClient(":memory:").query.get("Clip", ["title"]).with_near_image({"image": str(image)})
    image.write_bytes(b"sky")

    assert "c2Vh" in query.build()


def test_an_import_that_a_cancel_scope_of_anyio_ends_has_its_result():
    async def main():
        async def handle(request):
            if request.method == "GET":
                return httpx.Response(200, json={"version": "1.39.0", "class": "Article"})
            scope.cancel()
            return await asyncio.Future()

        transport = httpx.MockTransport(handle)
        async with weaviate.AsyncClient("http://server", weaviate.AuthApiKey("key"), transport=transport) as client:
            with anyio.CancelScope() as scope:
                try:
                    await client.batch.import_objects([{"number": 1}], "Article")
                except asyncio.CancelledError as error:
                    errors.append(error)
                    raise

    errors = []
    asyncio.run(main())

    assert [(error.result.read, error.result.stored) for error in errors] == [(1, 0)]
