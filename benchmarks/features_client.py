"""The works of `bench_features.py`, run by the interpreter of the client that is measured.

    features_client.py CLIENT WAY URL GRPC_PORT SECOND_URL FOLDER [SOURCES]

CLIENT is "v4" for weaviate-client 4, and any other name for the release in the folder SOURCES. WAY is one of `WAYS`.
FOLDER has the typed classes, and takes the files of the works.

Reads lines like "20 import new rows: 12" from the standard input, and calls `import_new_rows(12)` 20 times. Prints the
wall and CPU time of one run in milliseconds, and its requests. Only what a work does under `self.clock` counts.

Each work is written once, as a coroutine. With a blocking client it never waits, and runs without an event loop.
"""

import asyncio
import csv
import json
import os
import random
import resource
import subprocess
import sys
import time
import warnings
from collections.abc import Coroutine, Generator, Iterable, Sequence, Sized
from contextlib import AsyncExitStack, contextmanager, suppress
from datetime import UTC, datetime, timedelta
from functools import cache
from hashlib import shake_128
from importlib import import_module
from inspect import isawaitable
from pathlib import Path
from typing import Any, NamedTuple
from uuid import UUID, uuid4

type Row = dict[str, Any]

DICTS, TYPED, ASYNCIO = WAYS = "dicts", "typed", "asyncio"
"""The blocking client with dicts, the blocking client with typed classes, and asyncio with typed classes."""

DIMENSIONS = 96
TENANT = "anna"
COURSES = ("starter", "soup", "main", "side", "dessert")
WORDS = [
    f"{start}{end}" for start in ("sal", "bro", "crè", "pan", "mis", "tor") for end in ("t", "th", "me", "o", "ta")
]
TYPES = {
    "slug": "text",
    "number": "int",
    "title": "text",
    "course": "text",
    "steps": "text",
    "rating": "number",
    "vegan": "boolean",
    "published": "date",
    "tags": "text[]",
}
KEYS = ("slug", "course")


def definition(name: str, **settings: Any) -> Row:
    """Return the definition of a class of recipes, with a vector index that is quick to fill."""
    properties = [
        {"name": key, "dataType": [data_type]} | ({"tokenization": "field"} if key in KEYS else {})
        for key, data_type in TYPES.items()
    ]
    index = {"efConstruction": 16, "maxConnections": 8}
    return {"class": name, "vectorizer": "none", "vectorIndexConfig": index, "properties": properties, **settings}


def shelf(number: int) -> Row:
    """Return the definition of a class of the second server. Without tenants it has no shard, and so costs little."""
    return definition(f"Shelf{number}", multiTenancyConfig={"enabled": True})


@cache
def recipe(number: int, items: int = 3) -> Row:
    """Return the properties of a recipe with `items` tags, and ten times as many words."""
    chance = random.Random(number)
    return {
        "slug": f"recipe-{number}",
        "number": number,
        "title": " ".join(chance.choices(WORDS, k=3)),
        "course": COURSES[number % len(COURSES)],
        "steps": " ".join(chance.choices(WORDS, k=10 * items)),
        "rating": chance.randrange(50) / 10,
        "vegan": number % 3 == 0,
        "published": datetime(2020, 1, 1, tzinfo=UTC) + timedelta(hours=number),
        "tags": chance.choices(WORDS, k=items),
    }


def recipes(count: int, *, are_new: bool = False) -> list[Row]:
    """Return the first recipes. With `are_new`, no class has their keys yet."""
    prefix = uuid4().hex if are_new else "recipe"
    return [recipe(number) | {"slug": f"{prefix}-{number}"} for number in range(count)]


@cache
def vector_of(text: str) -> list[float]:
    """Return the vector of a text."""
    return [byte - 127.5 for byte in shake_128(text.encode()).digest(DIMENSIONS)]


def model(texts: Iterable[str]) -> list[list[float]]:
    """Embed texts in almost no time."""
    return [vector_of(text) for text in texts]


def vectors_of(rows: Iterable[Row]) -> list[list[float]]:
    """Return the vectors of the titles of rows."""
    return model(row["title"] for row in rows)


def uuid_of(number: int) -> UUID:
    """Return the uuid of a recipe in a class whose uuids don't come from keys."""
    return UUID(int=number + 1)


async def done(result: Any) -> Any:
    """Return the result of a call of a blocking or an asyncio client."""
    return await result if isawaitable(result) else result


async def listed(items: Any) -> list[Any]:
    """Read a blocking or an asynchronous iterator."""
    return [item async for item in items] if hasattr(items, "__aiter__") else list(items)


async def entered(stack: AsyncExitStack, manager: Any) -> Any:
    """Enter a blocking or an asynchronous context manager."""
    if hasattr(manager, "__aenter__"):
        return await stack.enter_async_context(manager)
    return stack.enter_context(manager)


def expect(found: Sized, count: int) -> None:
    """End the program unless a work has read `count` results."""
    if len(found) != count:
        sys.exit(f"{len(found)} results in place of {count}")


class Arguments(NamedTuple):
    """The arguments of this program."""

    client: str
    way: str
    url: str
    grpc_port: str
    second_url: str
    folder: str
    sources: str = ""


class Works:
    """What the works of all clients share. `run` is the number of the current run in its round."""

    def __init__(self, arguments: Arguments) -> None:
        self.arguments = arguments
        self.is_async = arguments.way == ASYNCIO
        self.run = 0
        self.requests = 0
        self.spent = [0.0, 0.0, 0.0]

    async def connect(self, running: AsyncExitStack) -> None:
        """Open the clients until the program ends."""
        raise NotImplementedError

    @property
    @contextmanager
    def clock(self) -> Generator[None]:
        """Add the costs of a block to `spent`. The CPU time includes that of child processes."""
        before = self._meters()
        yield
        self.spent = [total + end - start for total, end, start in zip(self.spent, self._meters(), before, strict=True)]

    def _meters(self) -> tuple[float, float, float]:
        children = resource.getrusage(resource.RUSAGE_CHILDREN)
        cpu = time.process_time() + children.ru_utime + children.ru_stime
        return 1000 * time.perf_counter(), 1000 * cpu, self.requests

    def python(self, *arguments: str | Path) -> None:
        """Time a new Python process that imports the same client."""
        sources = self.arguments.sources
        environment = os.environ | ({"PYTHONPATH": f"{sources}{os.pathsep}{sources}/generated"} if sources else {})
        with self.clock:
            ended = subprocess.run(
                [sys.executable, *arguments],
                cwd=self.arguments.folder,
                env=environment,
                capture_output=True,
                check=False,
            )
        if ended.returncode:
            sys.exit((ended.stdout + ended.stderr).decode())


class DictWorks(Works):
    """The works of this client, with strings and dicts. `TypedWorks` replaces the first group of methods."""

    def named(self, name: str) -> Any:
        """Return what names a class in a call."""
        return name

    def item(self, name: str, row: Row) -> Any:  # noqa: ARG002 - a typed object needs it
        """Return what a write takes for a row."""
        return row

    def below(self, name: str, number: int) -> Any:  # noqa: ARG002 - a typed filter needs it
        """Return a filter for the first recipes."""
        return {"path": ["number"], "operator": "LessThan", "valueInt": number}

    def equal(self, key: str, text: str) -> Any:
        """Return a filter for a text of `Recipe`."""
        return {"path": [key], "operator": "Equal", "valueText": text}

    def query(self, client: Any, name: str) -> Any:
        """Return a query for all properties and the uuid."""
        return client.query.get(name, list(TYPES)).with_additional("id")

    def menus(self) -> Any:
        """Return a query for menus with their dishes."""
        return self.client.query.get("Menu", ["title", "dishes { ... on Edited { title rating } }"])

    def ratings(self) -> Any:
        """Return an aggregate of the ratings."""
        return self.client.query.aggregate("Recipe").with_meta_count().with_fields("rating { mean }")

    def rows_in(self, answer: Any) -> Sequence[Any]:
        """Return the results of a query."""
        (by_class,) = answer["data"].values()
        (rows,) = by_class.values()
        return list(rows)

    def shelves(self, count: int) -> Any:
        """Return the schema of the first classes of the second server."""
        return {"classes": [shelf(number) for number in range(count)]}

    async def connect(self, running: AsyncExitStack) -> None:
        self.weaviate = import_module("weaviate")
        self.new_client = self.weaviate.AsyncClient if self.is_async else self.weaviate.Client
        self.client = await entered(running, self.new_client(self.arguments.url))
        self.client.batch.configure(raise_on_error=True)
        self.second = await entered(running, self.new_client(self.arguments.second_url))
        self.declares_model = hasattr(self.weaviate.util, "key_uuid")  # `embed=` came with it
        self.embed = self.weaviate.Embed(model, "title")
        declared = {"embed": {"Embedded": self.embed, "Synced": self.embed}} if self.declares_model else {}
        self.embedding = await entered(running, self.new_client(self.arguments.url, **declared))
        self._count_requests(import_module("weaviate.connect.http").HttpTransport)
        self._count_requests(import_module("weaviate.connect.async_http").AsyncHttpTransport)

    def _count_requests(self, transport: Any) -> None:
        send = transport.send

        def counted(*arguments: Any) -> Any:
            self.requests += 1
            return send(*arguments)

        transport.send = counted

    async def start(self, _: int) -> None:
        client = f"weaviate.{'Async' if self.is_async else ''}Client({self.arguments.url!r})"
        programs = {
            DICTS: f"import weaviate\n{client}.query.get('Recipe', ['title']).with_limit(1).do()",
            TYPED: f"import kitchen, weaviate\n{client}.query.get(kitchen.Recipe).with_limit(1).do()",
            ASYNCIO: f"import asyncio, kitchen, weaviate\nasync def main():\n async with {client} as client:\n"
            "  await client.query.get(kitchen.Recipe).with_limit(1).do()\nasyncio.run(main())",
        }
        self.python("-c", programs[self.arguments.way])

    async def create(self, items: int) -> None:
        row = recipe(self.run, items)
        with self.clock:
            await done(self.client.data_object.create(self.item("Draft", row), self.named("Draft"), vector=QUERY))

    async def get(self, _: int) -> None:
        with self.clock:
            found = await done(self.client.data_object.get_by_id(uuid_of(self.run), class_name=self.named("Draft")))
        assert found is not None

    async def update(self, items: int) -> None:
        change = {"tags": recipe(self.run + 1, items)["tags"], "rating": 5.0}
        with self.clock:
            item = self.item("Draft", change)
            await done(self.client.data_object.update(item, self.named("Draft"), uuid_of(self.run)))

    async def replace(self, items: int) -> None:
        row = recipe(self.run + 1, items)
        with self.clock:
            item = self.item("Draft", row)
            await done(self.client.data_object.replace(item, self.named("Draft"), uuid_of(self.run), vector=QUERY))

    async def delete(self, _: int) -> None:
        with self.clock:
            await done(self.client.data_object.delete(uuid_of(self.run), self.named("Draft")))

    async def block(self, count: int) -> None:
        rows = recipes(count)
        vectors = vectors_of(rows)
        with self.clock:
            async with AsyncExitStack() as stack:
                batch = await entered(stack, self.client.batch)
                for row, vector in zip(rows, vectors, strict=True):
                    await done(batch.add_data_object(self.item("Draft", row), self.named("Draft"), vector=vector))

    async def add_a_reference(self, _: int) -> None:
        classes = {"from_class_name": self.named("Plan"), "to_class_name": self.named("Edited")}
        with self.clock:
            await done(self.client.data_object.reference.add(uuid_of(self.run), "dishes", uuid_of(0), **classes))

    async def block_of_references(self, count: int) -> None:
        plan, edited = self.named("Plan"), self.named("Edited")
        with self.clock:
            async with AsyncExitStack() as stack:
                batch = await entered(stack, self.client.batch)
                for number in range(count):
                    await done(batch.add_reference(uuid_of(number // 3), plan, "dishes", uuid_of(number % 3), edited))

    async def read(self, query: Any, limit: int) -> None:
        """Run a query that must fill its limit."""
        expect(self.rows_in(await done(query.with_limit(limit).do())), limit)

    async def query_with_references(self, limit: int) -> None:
        with self.clock:
            await self.read(self.menus(), limit)

    async def filter_by_a_key(self, limit: int) -> None:
        with self.clock:
            await self.read(self.query(self.client, "Recipe").with_where(self.equal("course", "soup")), limit)

    async def filter_by_a_title(self, limit: int) -> None:
        with self.clock:
            where = self.equal("title", recipe(self.run)["title"])
            await self.read(self.query(self.client, "Recipe").with_where(where), limit)

    async def filter_by_a_range(self, limit: int) -> None:
        with self.clock:
            await self.read(self.query(self.client, "Recipe").with_where(self.below("Recipe", 500 + self.run)), limit)

    async def bm25(self, limit: int) -> None:
        with self.clock:
            await self.read(self.query(self.client, "Recipe").with_bm25(WORDS[self.run]), limit)

    async def vector_search(self, limit: int) -> None:
        with self.clock:
            await self.read(self.query(self.client, "Recipe").with_near_vector({"vector": QUERY}), limit)

    async def hybrid(self, limit: int) -> None:
        with self.clock:
            await self.read(self.query(self.client, "Recipe").with_hybrid(WORDS[self.run], vector=QUERY), limit)

    async def aggregate(self, _: int) -> None:
        with self.clock:
            expect(self.rows_in(await done(self.ratings().with_where(self.below("Recipe", 500)).do())), 1)

    async def aggregate_groups(self, limit: int) -> None:
        with self.clock:
            await self.read(self.ratings().with_group_by_filter(["slug"]), limit)

    async def iterate(self, count: int) -> None:
        with self.clock:
            expect(await listed(self.client.data_object.iterate(self.named("Recipe"))), count)

    async def iterate_by_a_filter(self, count: int) -> None:
        with self.clock:
            where = self.below("Recipe", count)
            expect(await listed(self.client.data_object.iterate(self.named("Recipe"), where=where)), count)

    async def export(self, count: int) -> None:
        with self.clock:
            export = self.client.data_object.export(self.named("Recipe"), vectors=True)
            expect(await done(export.to_dicts()), count)

    async def _import(self, name: str, rows: Sequence[Row], client: Any, **options: Any) -> None:
        with self.clock:
            items = [self.item(name, row) for row in rows]
            await done(client.batch.import_objects(items, self.named(name), uuid="slug", progress=False, **options))

    async def import_new_rows(self, count: int) -> None:
        rows = recipes(count, are_new=True)
        await self._import("Imported", rows, self.client, vector=vectors_of(rows))

    async def import_rows_again(self, count: int) -> None:
        rows = recipes(count)
        await self._import("Recipe", rows, self.client, vector=vectors_of(rows))

    def csv_file(self, rows: Iterable[Row]) -> Path:
        """Write rows to a CSV file."""
        path = Path(self.arguments.folder, "recipes.csv")
        with path.open("w", encoding="utf-8", newline="") as file:
            writer = csv.DictWriter(file, list(TYPES))
            writer.writeheader()
            for row in rows:
                as_json = {key: json.dumps(row[key]) for key in ("vegan", "tags")}
                writer.writerow(row | as_json | {"published": row["published"].isoformat()})
        return path

    async def _import_csv(self, name: str, rows: Sequence[Row]) -> None:
        path = self.csv_file(rows)
        with self.clock:
            await done(self.client.batch.import_objects(path, self.named(name), uuid="slug", progress=False))

    async def import_a_new_csv_file(self, count: int) -> None:
        await self._import_csv("Imported", recipes(count, are_new=True))

    async def import_a_csv_file_again(self, count: int) -> None:
        await self._import_csv("Listed", recipes(count))

    async def update_rows(self, count: int) -> None:
        rows = [{"id": str(uuid_of(number)), "rating": random.random()} for number in range(count)]
        with self.clock:
            await done(self.client.batch.update_objects(self.named("Edited"), rows, progress=False))

    async def update_by_a_filter(self, count: int) -> None:
        with self.clock:
            change, where = {"rating": random.random()}, self.below("Edited", count)
            result = await done(
                self.client.batch.update_objects(self.named("Edited"), change, where=where, progress=False)
            )
        assert result.updated == count

    async def delete_by_a_filter(self, count: int) -> None:
        with self.clock:
            where = self.below("Draft", count * (self.run + 1))
            await done(self.client.batch.delete_objects(self.named("Draft"), where))

    async def create_with_a_model(self, items: int) -> None:
        row = recipe(self.run, items)
        with self.clock:
            item, vector = self.item("Embedded", row), None if self.declares_model else vector_of(row["title"])
            await done(self.embedding.data_object.create(item, self.named("Embedded"), vector=vector))

    async def search_with_a_model(self, limit: int) -> None:
        with self.clock:
            query, text = self.query(self.embedding, "Synced"), WORDS[self.run]
            if self.declares_model:
                await self.read(query.with_near_text({"concepts": [text]}), limit)
            else:
                await self.read(query.with_near_vector({"vector": vector_of(text)}), limit)

    async def import_with_a_model(self, count: int) -> None:
        vector = None if self.declares_model else self.embed
        await self._import("Embedded", recipes(count, are_new=True), self.embedding, vector=vector)

    async def sync(self, count: int) -> None:
        """Without `delete_missing`, a client writes all rows again, and is told which objects to delete."""
        if self.declares_model:
            await self._import("Synced", recipes(count), self.embedding, delete_missing=self.below("Synced", count))
            return
        await self._import("Synced", recipes(count), self.embedding, vector=self.embed)
        with self.clock:
            await done(self.embedding.batch.delete_objects(self.named("Synced"), self.below("Synced", 0)))

    async def write_and_read_in_a_tenant(self, limit: int) -> None:
        with self.clock:
            client = self.client.with_options(tenant=TENANT)
            await done(client.data_object.create(self.item("Private", recipe(self.run)), self.named("Private")))
            await self.read(self.query(client, "Private"), limit)

    async def add_list_and_remove_tenants(self, count: int) -> None:
        names = [f"guest{number}" for number in range(count)]
        schema, private = self.client.schema, self.named("Private")
        with self.clock:
            tenants = [self.weaviate.Tenant(name, self.weaviate.TenantActivityStatus.COLD) for name in names]
            await done(schema.add_class_tenants(private, tenants))
            expect(await done(schema.get_class_tenants(private)), count + 1)
            await done(schema.remove_class_tenants(private, names))

    async def ensure_existing_classes(self, count: int) -> None:
        schema = self.shelves(count)
        with self.clock:
            await done(self.second.schema.ensure(schema))

    async def import_and_search_in_local_mode(self, count: int) -> None:
        rows = recipes(count)
        async with AsyncExitStack() as stack:
            with self.clock:
                client = await entered(stack, self.new_client(":memory:"))
                await done(client.schema.create_class(definition("Recipe")))
            await self._import("Recipe", rows, client, vector=vectors_of(rows))
            with self.clock:
                await self.read(self.query(client, "Recipe").with_hybrid(WORDS[0], vector=QUERY), 5)

    async def command_import(self, count: int) -> None:
        path, url = self.csv_file(recipes(count, are_new=True)), self.arguments.url
        self.python("-m", "weaviate", "import", path, "--class=Imported", "--uuid=slug", f"--url={url}")

    def _export(self, count: int, name: str) -> None:
        where, url = json.dumps(self.below("Recipe", count)), self.arguments.url
        options = "--class=Recipe", "--vectors", f"--where={where}", f"--out={name}", f"--url={url}"
        self.python("-m", "weaviate", "export", *options)

    async def command_export_to_json_lines(self, count: int) -> None:
        self._export(count, "export.jsonl")

    async def command_export_to_csv(self, count: int) -> None:
        self._export(count, "export.csv")

    def schema_file(self, count: int) -> Path:
        """Write the schema of the first classes of the second server to a file."""
        path = Path(self.arguments.folder, "shelves.json")
        path.write_text(json.dumps(self.shelves(count)))
        return path

    async def command_schema_diff(self, count: int) -> None:
        path = self.schema_file(count)
        self.python("-m", "weaviate", "schema", "diff", path, f"--url={self.arguments.second_url}")

    async def command_copy(self, _: int) -> None:
        source, target = self.arguments.url, self.arguments.second_url
        self.python("-m", "weaviate", "copy", "--class=Draft", f"--from={source}", f"--to={target}")


class TypedWorks(DictWorks):
    """The works of this client, with typed classes."""

    def named(self, name: str) -> Any:
        return getattr(sys.modules.get("kitchen") or import_module("kitchen"), name)

    def item(self, name: str, row: Row) -> Any:
        return self.named(name)(**row)

    def below(self, name: str, number: int) -> Any:
        return self.named(name).number < number

    def equal(self, key: str, text: str) -> Any:
        return getattr(self.named("Recipe"), key) == text

    def query(self, client: Any, name: str) -> Any:
        return client.query.get(self.named(name))

    def menus(self) -> Any:
        menu, dish = self.named("Menu"), self.named("Edited")
        return self.client.query.get(menu, [menu.title, menu.dishes.on(dish).title, menu.dishes.on(dish).rating])

    def ratings(self) -> Any:
        typed = self.named("Recipe")
        return self.client.query.aggregate(typed).with_meta_count().with_fields(typed.rating.agg.mean)

    def rows_in(self, answer: Any) -> Sequence[Any]:
        rows: list[Any] = answer
        return rows

    def shelves(self, count: int) -> Any:
        with_class_name = import_module("weaviate.classes").with_class_name
        return [with_class_name(self.named("Private"), f"Shelf{number}") for number in range(count)]


class Version4Works(Works):
    """The works that weaviate-client 4 has a call for."""

    async def connect(self, running: AsyncExitStack) -> None:
        weaviate, self.classes = import_module("weaviate"), import_module("weaviate.classes")
        port = int(self.arguments.url.rpartition(":")[2])
        self.address = "127.0.0.1", port, False, "127.0.0.1", int(self.arguments.grpc_port), False
        new_client = weaviate.use_async_with_custom if self.is_async else weaviate.connect_to_custom
        client = await entered(running, new_client(*self.address, skip_init_checks=True))
        self.use = cache(client.collections.use)
        self.by_property = self.classes.query.Filter.by_property

    def below(self, number: int) -> Any:
        """Return a filter for the first recipes."""
        return self.by_property("number").less_than(number)

    async def start(self, _: int) -> None:
        arguments = f"*{self.address}, skip_init_checks=True"
        query = "client.collections.use('Recipe').query.fetch_objects(limit=1)"
        blocking = f"import weaviate\nwith weaviate.connect_to_custom({arguments}) as client:\n {query}"
        with_asyncio = (
            f"import asyncio, weaviate\nasync def main():\n async with weaviate.use_async_with_custom({arguments}) "
            f"as client:\n  await {query}\nasyncio.run(main())"
        )
        self.python("-c", with_asyncio if self.is_async else blocking)

    async def create(self, items: int) -> None:
        row = recipe(self.run, items)
        with self.clock:
            await done(self.use("Draft").data.insert(row, vector=QUERY))

    async def get(self, _: int) -> None:
        with self.clock:
            found = await done(self.use("Draft").query.fetch_object_by_id(uuid_of(self.run)))
        assert found is not None

    async def update(self, items: int) -> None:
        change = {"tags": recipe(self.run + 1, items)["tags"], "rating": 5.0}
        with self.clock:
            await done(self.use("Draft").data.update(uuid_of(self.run), change))

    async def replace(self, items: int) -> None:
        row = recipe(self.run + 1, items)
        with self.clock:
            await done(self.use("Draft").data.replace(uuid_of(self.run), row, vector=QUERY))

    async def delete(self, _: int) -> None:
        with self.clock:
            await done(self.use("Draft").data.delete_by_id(uuid_of(self.run)))

    async def block(self, count: int) -> None:
        rows = recipes(count)
        if self.is_async:
            await self._import("Draft", recipes(count, are_new=True))
            return
        vectors = vectors_of(rows)
        with self.clock, self.use("Draft").batch.fixed_size() as batch:
            for row, vector in zip(rows, vectors, strict=True):
                batch.add_object(row, vector=vector)

    async def add_a_reference(self, _: int) -> None:
        with self.clock:
            await done(self.use("Plan").data.reference_add(uuid_of(self.run), "dishes", uuid_of(0)))

    async def block_of_references(self, count: int) -> None:
        with self.clock:
            reference = self.classes.data.DataReference
            references = [reference("dishes", uuid_of(number // 3), uuid_of(number % 3)) for number in range(count)]
            await done(self.use("Plan").data.reference_add_many(references))

    async def read(self, search: Any, limit: int, *arguments: Any, **options: Any) -> None:
        """Run a query that must fill its limit."""
        expect((await done(search(*arguments, limit=limit, **options))).objects, limit)

    async def query_with_references(self, limit: int) -> None:
        with self.clock:
            dishes = self.classes.query.QueryReference(link_on="dishes", return_properties=["title", "rating"])
            fetch = self.use("Menu").query.fetch_objects
            await self.read(fetch, limit, return_properties=["title"], return_references=dishes)

    async def filter_by_a_key(self, limit: int) -> None:
        with self.clock:
            where = self.by_property("course").equal("soup")
            await self.read(self.use("Recipe").query.fetch_objects, limit, filters=where)

    async def filter_by_a_title(self, limit: int) -> None:
        with self.clock:
            where = self.by_property("title").equal(recipe(self.run)["title"])
            await self.read(self.use("Recipe").query.fetch_objects, limit, filters=where)

    async def filter_by_a_range(self, limit: int) -> None:
        with self.clock:
            await self.read(self.use("Recipe").query.fetch_objects, limit, filters=self.below(500 + self.run))

    async def bm25(self, limit: int) -> None:
        with self.clock:
            await self.read(self.use("Recipe").query.bm25, limit, WORDS[self.run])

    async def vector_search(self, limit: int) -> None:
        with self.clock:
            await self.read(self.use("Recipe").query.near_vector, limit, QUERY)

    async def hybrid(self, limit: int) -> None:
        with self.clock:
            await self.read(self.use("Recipe").query.hybrid, limit, WORDS[self.run], vector=QUERY)

    async def _ratings(self, **options: Any) -> Any:
        mean = self.classes.query.Metrics("rating").number(mean=True)
        return await done(self.use("Recipe").aggregate.over_all(total_count=True, return_metrics=mean, **options))

    async def aggregate(self, _: int) -> None:
        with self.clock:
            await self._ratings(filters=self.below(500))

    async def aggregate_groups(self, limit: int) -> None:
        with self.clock:
            by_slug = self.classes.aggregate.GroupByAggregate(prop="slug", limit=limit)
            expect((await self._ratings(group_by=by_slug)).groups, limit)

    async def iterate(self, count: int) -> None:
        with self.clock:
            expect(await listed(self.use("Recipe").iterator(cache_size=1000)), count)

    async def export(self, count: int) -> None:
        with self.clock:
            expect(await listed(self.use("Recipe").iterator(include_vector=True, cache_size=1000)), count)

    async def _import(self, name: str, rows: Sequence[Row]) -> None:
        vectors, generate_uuid5 = vectors_of(rows), import_module("weaviate.util").generate_uuid5
        with self.clock:
            objects = [
                self.classes.data.DataObject(row, generate_uuid5(row["slug"], name), vector)
                for row, vector in zip(rows, vectors, strict=True)
            ]
            for start in range(0, len(objects), 1000):
                result = await done(self.use(name).data.insert_many(objects[start : start + 1000]))
                assert not result.has_errors

    async def import_new_rows(self, count: int) -> None:
        await self._import("Imported", recipes(count, are_new=True))

    async def import_rows_again(self, count: int) -> None:
        await self._import("Recipe", recipes(count))

    async def update_rows(self, count: int) -> None:
        with self.clock:
            for number in range(count):
                await done(self.use("Edited").data.update(uuid_of(number), {"rating": random.random()}))

    async def delete_by_a_filter(self, count: int) -> None:
        with self.clock:
            await done(self.use("Draft").data.delete_many(self.below(count * (self.run + 1))))

    async def write_and_read_in_a_tenant(self, limit: int) -> None:
        with self.clock:
            private = self.use("Private").with_tenant(TENANT)
            await done(private.data.insert(recipe(self.run)))
            await self.read(private.query.fetch_objects, limit)

    async def add_list_and_remove_tenants(self, count: int) -> None:
        names = [f"guest{number}" for number in range(count)]
        tenants, kinds = self.use("Private").tenants, self.classes.tenants
        with self.clock:
            inactive = kinds.TenantActivityStatus.INACTIVE
            await done(tenants.create([kinds.Tenant(name=name, activity_status=inactive) for name in names]))
            expect(await done(tenants.get()), count + 1)
            await done(tenants.remove(names))


QUERY = vector_of("broth")


async def serve(works: Works) -> None:
    """Run works until the standard input ends."""
    async with AsyncExitStack() as running:
        await works.connect(running)
        for line in sys.stdin:
            runs, _, name = line.strip().partition(" ")
            title, _, size = name.partition(": ")
            work = getattr(works, title.replace(" ", "_"))
            works.spent = [0, 0, 0]
            for works.run in range(int(runs)):
                await work(int(size.replace(",", "")))
            print(*(figure / int(runs) for figure in works.spent), flush=True)


def run_without_loop(coroutine: Coroutine[Any, Any, None]) -> None:
    """Run a coroutine that never waits."""
    with suppress(StopIteration):
        coroutine.send(None)


def main() -> None:
    warnings.showwarning = lambda *_, **__: None  # a filter would not do: a package of version 4 adds its own
    arguments = Arguments(*sys.argv[1:])
    if arguments.client == "v4":
        works: Works = Version4Works(arguments)
    else:
        sys.path[:0] = arguments.sources, f"{arguments.sources}/generated", arguments.folder
        works = DictWorks(arguments) if arguments.way == DICTS else TypedWorks(arguments)
    if works.is_async:
        asyncio.run(serve(works))
    else:
        run_without_loop(serve(works))


if __name__ == "__main__":
    main()
