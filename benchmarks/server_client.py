"""Searches and imports on a real server, run by the interpreter of the client that is measured.

    server_client.py CLIENT URL GRPC_PORT FOLDER...

CLIENT is "v3" or "v4" for weaviate-client, and any other name for ours; "messages" and "graphql" must use that API,
and "plain" has no workarounds.

Packages are also imported from the folders. Reads lines like "20 10 rows" from the standard input, runs that work 20
times, and prints the wall and CPU time of one run in milliseconds. Vectors, filters and offsets change with each query.
With "answers" in place of the number, it prints the rows of all pages of that work as JSON.
"""

import asyncio
import json
import random
import sys
import time
import warnings
from collections.abc import Awaitable, Callable, Iterable, Iterator, Sequence
from contextlib import ExitStack
from dataclasses import dataclass, field, replace
from functools import cache, partial
from importlib import import_module
from itertools import cycle
from string import ascii_lowercase
from typing import Any

DIMENSIONS, BATCH_SIZE, NOTES = 768, 1000, 5000
FIELDS = ["title", "number"]
DEPTHS = (100, 1000, 10_000)
PAGE_SIZE = 20
TICKET_DIMENSIONS = 128
TICKET_FIELDS = ["title", "body"]
REPORTS, DRAFTS = 1200, 60
NEW_CLIENT = "from a new client to its first result"
ALL_PROPERTIES = "10 rows near a vector, with all properties"
WITH_AIOHTTP = "500 searches, 50 in flight, with aiohttp"
ANSWERS = "answers"
PAGES = 10
OFFER_FIELDS = ["number", "title", "category", "price"]
CATEGORY, HIGHEST_PRICE = "chairs", 50.0
CHEAPEST = {
    "cheapest first": (None, 0),
    "cheapest first, filtered": ("inStock", 0),
    "cheapest first, offset 2,000": (None, 2000),
    "cheapest first, filtered, offset 2,000": ("inStock", 2000),
    "cheapest first, 68 matches": ("isRare", 0),
    "cheapest first, 68 matches, the short last page": ("isRare", 60),
}
"""Ascending pages, each with the boolean property that its filter asks for, and its offset."""
FACETS = ("facets of a filter", "facets of a hybrid search at depth 500", "facets of a keyword search")
EVERYDAY = (
    "a count of a class",
    "a list of 10 rows",
    "a page with two conditions",
    "a filtered vector search",
    "a later page of a hybrid search",
    "50 searches at once",
)
CASE_FIELDS = ["title", "product"]


@dataclass
class Pages:
    """A work that reads the next of the first `PAGES` pages of a query in each run, or always the page at `offset`.

    `read` takes an offset and a limit. `summary` returns the number of an offer, followed by those of its sellers.
    """

    read: Callable[[int, int], Sequence[Any]]
    summary: Callable[[Any], list[int]]
    size: int = PAGE_SIZE
    offset: int | None = None
    _numbers: Iterator[int] = field(default_factory=lambda: cycle(range(PAGES)))

    @property
    def _offsets(self) -> Sequence[int]:
        return range(0, PAGES * self.size, self.size) if self.offset is None else [self.offset]

    def __call__(self) -> object:
        """Read the next page."""
        offsets = self._offsets
        return self.read(offsets[next(self._numbers) % len(offsets)], self.size)

    def answers(self) -> list[list[int]]:
        """Return the summaries of the rows of all pages."""
        return [self.summary(row) for offset in self._offsets for row in self.read(offset, self.size)]


class Works:
    """What the works of all clients share: values, and an event loop."""

    def __init__(self, running: ExitStack) -> None:
        chance = random.Random(2)
        self.vectors = cycle([[chance.gauss(0, 1) for _ in range(DIMENSIONS)] for _ in range(BATCH_SIZE)])
        self.numbers = cycle(chance.sample(range(950, 990), 40))
        self.offsets = cycle(range(7))
        self.products = cycle(f"Product {number}" for number in chance.sample(range(30), 30))
        self.words = cycle(f"login word{number}" for number in chance.sample(range(5000), 100))
        self.reports = reports()
        self.running = running
        self.runner = running.enter_context(asyncio.Runner())

    def short_vector(self) -> list[float]:
        """Return the next vector for tickets and cases."""
        return next(self.vectors)[:TICKET_DIMENSIONS]

    def connected(self, client: Any) -> Any:
        """Connect an asyncio client until the program ends."""
        self.runner.run(client.connect())
        self.running.callback(lambda: self.runner.run(client.close()))
        return client

    def at_once(self, search: Callable[[], Awaitable[object]], count: int, in_flight: int) -> None:
        """Run `count` searches, `in_flight` of them at a time."""

        async def one_after_the_other() -> None:
            for _ in range(count // in_flight):
                await search()

        async def together() -> None:
            await asyncio.gather(*(one_after_the_other() for _ in range(in_flight)))

        self.runner.run(together())


def main() -> None:
    """Run works until the standard input ends."""
    warnings.simplefilter("ignore")
    name, url, grpc_port, *folders = sys.argv[1:]
    sys.path += folders
    with ExitStack() as running:
        shared = Works(running)
        works = _version_4(shared, url, int(grpc_port)) if name == "v4" else _ours(shared, url, name)
        for line in sys.stdin:
            count, _, title = line.strip().partition(" ")
            if count == ANSWERS and isinstance(pages := works[title], Pages):
                print(json.dumps(pages.answers()), flush=True)
                continue
            wall, cpu = time.perf_counter(), time.process_time()
            for _ in range(int(count)):
                works[title]()
            times = time.perf_counter() - wall, time.process_time() - cpu
            print(*(1000 * seconds / int(count) for seconds in times), flush=True)


def reports() -> list[tuple[dict[str, Any], list[float]]]:
    """Return the properties and vectors of objects with 3 KB of text. `DRAFTS` of them have the status "draft"."""
    chance = random.Random(3)
    words = ["".join(chance.choices(ascii_lowercase, k=chance.randint(3, 9))) for _ in range(2000)]
    made: list[tuple[dict[str, Any], list[float]]] = []
    for number in range(REPORTS):
        status = "draft" if number < DRAFTS else "final"
        properties = {"number": number, "status": status, "body": " ".join(chance.choices(words, k=430))}
        made.append((properties, [chance.gauss(0, 1) for _ in range(DIMENSIONS)]))
    return made


def page_name(depth: int) -> str:
    """Return the name of the work that reads a page of a hybrid search with this depth."""
    return f"a page at depth {depth:,}"


def _check_page(objects: Sequence[object]) -> None:
    if len(objects) != PAGE_SIZE:
        sys.exit(f"a page has {len(objects)} objects")


@cache
def _offer_class() -> Any:
    """Return the typed class that `weaviate-codegen classes --required Offer.price` would write."""
    wv = import_module("weaviate.classes")
    properties = {
        "number": wv.Int("number"),
        "title": wv.Text("title"),
        "category": wv.Text("category"),
        "price": wv.Number("price", required=True),
    }
    return type("Offer", (wv.Model,), {"__collection__": "Offer", "additional": wv.Additional(), **properties})


@cache
def _case_class() -> Any:
    """Return the typed class of a support case, with only what a query needs."""
    wv = import_module("weaviate.classes")
    properties = {name: wv.Text(name) for name in ("title", "product", "status")}
    settings = json.dumps({"properties": {name: {"tokenization": "field"} for name in ("product", "status")}})
    namespace = {"__collection__": "Case", "__settings__": settings, "additional": wv.Additional(), **properties}
    return type("Case", (wv.Model,), namespace)


def _cheapest_typed_offers(client: Any, offset: int, limit: int) -> Any:
    offer = _offer_class()
    return client.query.get(offer).with_sort(offer.price.asc()).with_offset(offset).with_limit(limit).do()


@cache
def _aiohttp_client(shared: Works, url: str) -> Any:
    """Return a connected client with the transport and the timeout that the manual advises for busy services."""
    weaviate, transport = import_module("weaviate"), import_module("httpx_aiohttp.httpx2").AiohttpTransport()
    config = weaviate.Config(total_timeout=180, raise_graphql_errors=True)
    return shared.connected(weaviate.AsyncClient(url, transport=transport, additional_config=config))


def _search_with_aiohttp(shared: Works, url: str, near: Callable[[Any], Any]) -> None:
    client = _aiohttp_client(shared, url)
    shared.at_once(lambda: near(client).do(), 500, 50)


def _ours(shared: Works, url: str, name: str) -> dict[str, Callable[[], object]]:
    weaviate = import_module("weaviate")
    api = {"messages": "search", "graphql": "graphql"}.get(name, "auto")
    config = (
        None if name == "v3" else weaviate.Config(query_api=api, repairs=name != "plain", raise_graphql_errors=True)
    )
    client = weaviate.Client(url, additional_config=config)
    many = None if name == "v3" else shared.connected(weaviate.AsyncClient(url, additional_config=config))

    @cache
    def with_arrays() -> Any:
        return weaviate.Client(url, additional_config=weaviate.Config(vectors="numpy", raise_graphql_errors=True))

    def rows(limit: int, client: Any = client) -> Any:
        return client.query.get("Article", FIELDS).with_limit(limit)

    def near(client: Any = client) -> Any:
        return rows(10, client).with_near_vector({"vector": next(shared.vectors)})

    def near_with_all_properties() -> Any:
        query = client.query.get("Article").with_all_properties().with_additional("id")
        return query.with_near_vector({"vector": next(shared.vectors)}).with_limit(10)

    def filtered() -> Any:
        return rows(10).with_where({"path": ["number"], "operator": "GreaterThan", "valueInt": next(shared.numbers)})

    def import_objects() -> None:
        objects = ({"number": number, "vector": next(shared.vectors)} for number in range(20_000))
        client.batch.configure(batch_size=BATCH_SIZE, dynamic=False)
        client.batch.import_objects(objects, "Imported", vector="vector", progress=False)

    def add_to_batch(count: int) -> None:
        with client.batch(batch_size=BATCH_SIZE, dynamic=False) as batch:
            for number in range(count):
                batch.add_data_object({"number": number}, "Imported", vector=next(shared.vectors))

    def last_page(depth: int) -> None:
        vector = shared.short_vector()
        query = client.query.get("Ticket", TICKET_FIELDS).with_hybrid("printer", 0.5, vector, depth=depth)
        _check_page(query.with_limit(PAGE_SIZE).with_offset(depth - PAGE_SIZE).do()["data"]["Get"]["Ticket"])

    return {
        **{page_name(depth): partial(last_page, depth) for depth in DEPTHS},
        "10 rows": lambda: rows(10).with_offset(next(shared.offsets)).do(),
        "10 rows, filtered": lambda: filtered().do(),
        "10 rows near a vector": lambda: near().do(),
        ALL_PROPERTIES: lambda: near_with_all_properties().do(),
        "count": lambda: client.query.aggregate("Article").with_meta_count().do(),
        "1,000 rows": lambda: rows(1000).do(),
        "100 rows with vectors": lambda: rows(100).with_additional("vector").do(),
        "1,000 rows with vectors": lambda: rows(1000).with_additional("vector").do(),
        "1,000 rows with vectors, as arrays": lambda: rows(1000, with_arrays()).with_additional("vector").do(),
        "3 queries in one": lambda: client.query.multi_get([rows(10).with_alias(alias) for alias in "abc"]).do(),
        "sorted search": lambda: near().with_sort({"path": ["number"], "order": "asc"}).do(),
        "500 searches, 50 in flight": lambda: shared.at_once(lambda: near(many).do(), 500, 50),
        WITH_AIOHTTP: partial(_search_with_aiohttp, shared, url, near),
        "import of 2,000 objects": lambda: add_to_batch(2000),
        "import of 20,000 objects": import_objects,
        "20,000 objects added to a batch": lambda: add_to_batch(20_000),
        "a search after 12 idle seconds": lambda: near().do(),
        "100 searches at once": lambda: shared.at_once(lambda: near(many).do(), 100, 100),
        "iterate over 5,000 objects": lambda: _read(client.data_object.iterate("Note"), NOTES),
        **_our_new_clients(shared, partial(weaviate.Client, url), near),
        **_our_pages(client),
        **_our_facets(shared, client),
        **_our_everyday_reads(shared, client, many),
    }


def _our_pages(client: Any) -> dict[str, Pages]:
    in_category = {"path": ["category"], "operator": "Equal", "valueText": CATEGORY}
    cheap = {"path": ["price"], "operator": "LessThanEqual", "valueNumber": HIGHEST_PRICE}
    sellers = "sellers { ... on Seller { number name _additional { id } } }"

    def summary(row: Any) -> list[int]:
        return [each["number"] for each in (row, *row.get("sellers", ()))]

    def pages(name: str, *linked: str, where: object = None, sort: object = None, size: int = PAGE_SIZE) -> Pages:
        def read(offset: int, limit: int) -> Any:
            query = client.query.get(name, [*OFFER_FIELDS, *linked]).with_additional("id")
            if where:
                query = query.with_where(where)
            if sort:
                query = query.with_sort(sort)
            return query.with_offset(offset).with_limit(limit).do()["data"]["Get"][name]

        return Pages(read, summary, size)

    def cheapest(flag: str | None, offset: int) -> Pages:
        where = flag and {"path": [flag], "operator": "Equal", "valueBoolean": True}
        return replace(pages("Offer", where=where, sort={"path": ["price"], "order": "asc"}), offset=offset)

    return {
        "a filtered page": pages("Offer", where=in_category),
        "a sorted page": pages("Offer", sort={"path": ["added"], "order": "desc"}),
        "a page of a price range": pages("Offer", where=cheap),
        "a page of a price range, with indexRangeFilters": pages("RangeIndexed", where=cheap),
        "20 rows with references": pages("Offer", sellers),
        "200 rows with references": pages("Offer", sellers, size=200),
        **{name: cheapest(flag, offset) for name, (flag, offset) in CHEAPEST.items()},
        "cheapest first, by a required property": Pages(
            partial(_cheapest_typed_offers, client), lambda row: [row.number], offset=0
        ),
        "newest first": pages("Offer", sort={"path": ["added"], "order": "desc"}),
    }


def _our_facets(shared: Works, client: Any) -> dict[str, Callable[[], object]]:
    def page(clause: Callable[[Any, Any], Any]) -> None:
        case = _case_class()
        query = clause(client.query.get(case), case).with_limit(PAGE_SIZE)
        _check_page(query.page(case.product.agg.top_occurrences(10), case.status.agg.top_occurrences(10)).hits)

    clauses: tuple[Callable[[Any, Any], Any], ...] = (
        lambda query, case: query.with_where(case.status == "open"),
        lambda query, _: query.with_hybrid("refund", 0.5, shared.short_vector(), depth=500),
        lambda query, _: query.with_bm25("refund"),
    )
    return {name: partial(page, clause) for name, clause in zip(FACETS, clauses, strict=True)}


def _our_everyday_reads(shared: Works, client: Any, many: Any) -> dict[str, Callable[[], object]]:
    def cases(limit: int, client: Any = client) -> Any:
        return client.query.get("Case", CASE_FIELDS).with_limit(limit)

    def closed_of_product() -> dict[str, Any]:
        values = {"product": next(shared.products), "status": "closed"}
        operands = [{"path": [name], "operator": "Equal", "valueText": value} for name, value in values.items()]
        return {"operator": "And", "operands": operands}

    def near(limit: int, client: Any = client) -> Any:
        return cases(limit, client).with_near_vector({"vector": shared.short_vector()})

    def read_page(query: Any) -> None:
        _check_page(query.do()["data"]["Get"]["Case"])

    def hybrid() -> Any:
        return cases(PAGE_SIZE).with_hybrid(next(shared.words), 0.5, shared.short_vector())

    works: tuple[Callable[[], object], ...] = (
        lambda: client.query.aggregate("Case").with_meta_count().do(),
        lambda: cases(10).with_offset(next(shared.offsets)).do(),
        lambda: read_page(cases(PAGE_SIZE).with_where(closed_of_product()).with_offset(PAGE_SIZE)),
        lambda: read_page(near(PAGE_SIZE).with_where(closed_of_product())),
        lambda: read_page(hybrid().with_offset(PAGE_SIZE)),
        lambda: shared.at_once(lambda: near(10, many).do(), 50, 50),
    )
    return dict(zip(EVERYDAY, works, strict=True))


def _our_new_clients(
    shared: Works, connect: Callable[[], Any], near: Callable[[Any], Any]
) -> dict[str, Callable[[], object]]:
    """Return the work that connects a new client, and the works that use the newest one."""
    clients: list[Any] = []

    def new_client() -> None:
        clients.append(shared.running.enter_context(connect()))
        near(clients[-1]).do()

    def default_batch() -> None:
        with clients[-1].batch as batch:
            for properties, vector in shared.reports:
                batch.add_data_object(properties, "Imported", vector=vector)

    def export() -> None:
        _read(clients[-1].data_object.export("Report", vectors=True).to_dicts(), REPORTS)

    def delete() -> None:
        clients[-1].batch.delete_objects("Report", {"path": ["status"], "operator": "Equal", "valueText": "draft"})

    return {
        NEW_CLIENT: new_client,
        "a default batch of 1,200 objects": default_batch,
        "an export of 1,200 objects": export,
        "a first delete by a filter": delete,
    }


def _version_4(shared: Works, url: str, grpc_port: int) -> dict[str, Callable[[], object]]:
    weaviate, classes = import_module("weaviate"), import_module("weaviate.classes")
    has_tls = url.startswith("https")
    address = ("127.0.0.1", int(url.rpartition(":")[2]), has_tls, "127.0.0.1", grpc_port, has_tls)
    # By default, gRPC would lend a new client the open connection of another.
    grpc = classes.init.GrpcConfig(channel_options=[("grpc.use_local_subchannel_pool", 1)])
    config = classes.init.AdditionalConfig(trust_env=has_tls, grpc_config=grpc)
    options = {"skip_init_checks": True, "additional_config": config}

    def connect() -> Any:
        return shared.running.enter_context(weaviate.connect_to_custom(*address, **options))

    client = connect()
    async_client = shared.connected(weaviate.use_async_with_custom(*address, **options))
    many = async_client.collections.use("Article")
    articles, imported, notes = map(client.collections.use, ("Article", "Imported", "Note"))
    tickets = client.collections.use("Ticket")
    by_property = classes.query.Filter.by_property

    def rows(limit: int, **options: Any) -> Any:
        return articles.query.fetch_objects(limit=limit, return_properties=FIELDS, **options)

    def near(collection: Any = articles) -> Any:
        return collection.query.near_vector(next(shared.vectors), limit=10, return_properties=FIELDS)

    def import_objects() -> None:
        for start in range(0, 20_000, BATCH_SIZE):
            numbers = range(start, start + BATCH_SIZE)
            made = [classes.data.DataObject({"number": number}, vector=next(shared.vectors)) for number in numbers]
            imported.data.insert_many(made)

    def last_page(depth: int) -> None:
        vector = shared.short_vector()
        found = tickets.query.hybrid("printer", alpha=0.5, vector=vector, limit=depth, return_properties=TICKET_FIELDS)
        _check_page(found.objects[depth - PAGE_SIZE :])

    return {
        **{page_name(depth): partial(last_page, depth) for depth in DEPTHS},
        "10 rows": lambda: rows(10, offset=next(shared.offsets)),
        "10 rows, filtered": lambda: rows(10, filters=by_property("number").greater_than(next(shared.numbers))),
        "10 rows near a vector": near,
        ALL_PROPERTIES: lambda: articles.query.near_vector(next(shared.vectors), limit=10),
        "count": lambda: articles.aggregate.over_all(total_count=True),
        "1,000 rows": lambda: rows(1000),
        "1,000 rows with vectors": lambda: rows(1000, include_vector=True),
        "1,000 rows with vectors, as arrays": lambda: rows(1000, include_vector=True),  # it only has lists
        "500 searches, 50 in flight": lambda: shared.at_once(lambda: near(many), 500, 50),
        WITH_AIOHTTP: lambda: shared.at_once(lambda: near(many), 500, 50),  # it only has gRPC
        "import of 20,000 objects": import_objects,
        "20,000 objects added to a batch": import_objects,
        "a search after 12 idle seconds": near,
        "100 searches at once": lambda: shared.at_once(lambda: near(many), 100, 100),
        "iterate over 5,000 objects": lambda: _read(notes.iterator(cache_size=BATCH_SIZE), NOTES),
        **_new_clients_of_version_4(shared, connect, near),
        **_pages_of_version_4(client),
        **_facets_of_version_4(shared, client),
        **_everyday_reads_of_version_4(shared, client, async_client),
    }


def _pages_of_version_4(client: Any) -> dict[str, Pages]:
    query = import_module("weaviate.classes").query
    in_category = query.Filter.by_property("category").equal(CATEGORY)
    cheap = query.Filter.by_property("price").less_or_equal(HIGHEST_PRICE)
    sellers = query.QueryReference(link_on="sellers", return_properties=["number", "name"])

    def summary(row: Any) -> list[int]:
        linked: list[Any] = row.references["sellers"].objects if row.references else []
        return [each.properties["number"] for each in (row, *linked)]

    def pages(name: str, *, size: int = PAGE_SIZE, **options: Any) -> Pages:
        fetch = partial(client.collections.use(name).query.fetch_objects, return_properties=OFFER_FIELDS, **options)
        return Pages(lambda offset, limit: fetch(offset=offset, limit=limit).objects, summary, size)

    def cheapest(flag: str | None, offset: int) -> Pages:
        filters = flag and query.Filter.by_property(flag).equal(val=True)
        return replace(pages("Offer", filters=filters, sort=query.Sort.by_property("price")), offset=offset)

    return {
        "a filtered page": pages("Offer", filters=in_category),
        "a sorted page": pages("Offer", sort=query.Sort.by_property("added", ascending=False)),
        "a page of a price range": pages("Offer", filters=cheap),
        "a page of a price range, with indexRangeFilters": pages("RangeIndexed", filters=cheap),
        "20 rows with references": pages("Offer", return_references=sellers),
        "200 rows with references": pages("Offer", return_references=sellers, size=200),
        **{name: cheapest(flag, offset) for name, (flag, offset) in CHEAPEST.items()},
        "cheapest first, by a required property": cheapest(None, 0),
        "newest first": pages("Offer", sort=query.Sort.by_property("added", ascending=False)),
    }


def _facets_of_version_4(shared: Works, client: Any) -> dict[str, Callable[[], object]]:
    query = import_module("weaviate.classes").query
    cases = client.collections.use("Case")
    top = {"top_occurrences_value": True, "top_occurrences_count": True, "limit": 10}
    metrics = {"return_metrics": [query.Metrics(name).text(**top) for name in ("product", "status")]}

    def by_filter() -> None:
        is_open = query.Filter.by_property("status").equal("open")
        _check_page(cases.query.fetch_objects(filters=is_open, limit=PAGE_SIZE).objects)
        cases.aggregate.over_all(filters=is_open, **metrics)

    def by_hybrid() -> None:
        search = {"query": "refund", "alpha": 0.5, "vector": shared.short_vector()}
        _check_page(cases.query.hybrid(**search, limit=PAGE_SIZE).objects)
        cases.aggregate.hybrid(**search, object_limit=500, **metrics)

    def by_keyword() -> None:
        _check_page(cases.query.bm25("refund", limit=PAGE_SIZE).objects)
        cases.aggregate.over_all(filters=query.Filter.by_property("title").equal("refund"), **metrics)

    return dict(zip(FACETS, (by_filter, by_hybrid, by_keyword), strict=True))


def _everyday_reads_of_version_4(shared: Works, client: Any, many: Any) -> dict[str, Callable[[], object]]:
    by_property = import_module("weaviate.classes").query.Filter.by_property
    cases, async_cases = client.collections.use("Case"), many.collections.use("Case")
    ten = {"limit": 10, "return_properties": CASE_FIELDS}
    page = ten | {"limit": PAGE_SIZE}

    def closed_of_product() -> Any:
        return by_property("product").equal(next(shared.products)) & by_property("status").equal("closed")

    def near() -> Any:
        return cases.query.near_vector(shared.short_vector(), filters=closed_of_product(), **page)

    def hybrid() -> Any:
        return cases.query.hybrid(next(shared.words), alpha=0.5, vector=shared.short_vector(), offset=PAGE_SIZE, **page)

    works: tuple[Callable[[], object], ...] = (
        lambda: cases.aggregate.over_all(total_count=True),
        lambda: cases.query.fetch_objects(offset=next(shared.offsets), **ten),
        lambda: _check_page(cases.query.fetch_objects(filters=closed_of_product(), offset=PAGE_SIZE, **page).objects),
        lambda: _check_page(near().objects),
        lambda: _check_page(hybrid().objects),
        lambda: shared.at_once(lambda: async_cases.query.near_vector(shared.short_vector(), **ten), 50, 50),
    )
    return dict(zip(EVERYDAY, works, strict=True))


def _new_clients_of_version_4(
    shared: Works, connect: Callable[[], Any], near: Callable[[Any], Any]
) -> dict[str, Callable[[], object]]:
    by_property = import_module("weaviate.classes").query.Filter.by_property
    clients: list[Any] = []

    def collection(name: str) -> Any:
        return clients[-1].collections.use(name)

    def new_client() -> None:
        clients.append(connect())
        near(collection("Article"))

    def default_batch() -> None:
        with collection("Imported").batch.dynamic() as batch:
            for properties, vector in shared.reports:
                batch.add_object(properties, vector=vector)

    def export() -> None:
        _read(collection("Report").iterator(include_vector=True, cache_size=BATCH_SIZE), REPORTS)

    def delete() -> None:
        collection("Report").data.delete_many(by_property("status").equal("draft"))

    return {
        NEW_CLIENT: new_client,
        "a default batch of 1,200 objects": default_batch,
        "an export of 1,200 objects": export,
        "a first delete by a filter": delete,
    }


def _read(objects: Iterable[object], expected: int) -> None:
    if (count := sum(1 for _ in objects)) != expected:
        sys.exit(f"{count} of {expected} objects were read")


if __name__ == "__main__":
    main()
