"""The works of `bench_counts.py`. Prints the counts of the release on its path as JSON.

counts_client.py URL PATTERN [plain] [asyncio]
"""

from __future__ import annotations

import asyncio
import gc
import json
import re
import sys
import threading
from collections import Counter
from collections.abc import Callable, Generator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from types import FrameType
from typing import Any, NamedTuple

import weaviate
from weaviate import classes as wv
from weaviate.types import is_list, is_object

TYPES = {"number": "int", "title": "text", "category": "text", "price": "number", "added": "date"}
FIELD = {"category": {"tokenization": "field"}}
CHAIRS = {"path": ["category"], "operator": "Equal", "valueText": "chairs"}
NEWEST_FIRST = {"path": ["added"], "order": "desc"}
VECTOR = [0.5, 20.5, 3.5]
OFFERS = 100
PAGE_SIZE = 20
RUNS = 3


class Counts(NamedTuple):
    """The function calls of one run, its requests, and its instructions in each file.

    A resumed generator counts as a call.
    """

    calls: int
    requests: int
    by_file: dict[str, int]

    @property
    def instructions(self) -> int:
        return sum(self.by_file.values())


class Offer(wv.Model):
    __collection__ = "Offer"
    __settings__ = json.dumps({"properties": FIELD})
    additional = wv.Additional[Any]()
    number = wv.Int("number")
    title = wv.Text("title")
    category = wv.Text("category")
    added = wv.Date("added")


def uuid_of(number: int) -> str:
    return f"10000000-0000-4000-8000-{number:012}"


STORED, SPARE = uuid_of(0), uuid_of(OFFERS)
STOOL: dict[str, Any] = {"number": OFFERS, "title": "Stool", "category": "stools"}
BENCH: dict[str, Any] = {"title": "Bench"}
IS_STOOL = {"path": ["number"], "operator": "Equal", "valueInt": OFFERS}


def store_offers(client: weaviate.Client) -> None:
    """Store the objects one by one. After a batch, their order would vary, and with it the rows of a page."""
    properties = [{"name": name, "dataType": [kind], **FIELD.get(name, {})} for name, kind in TYPES.items()]
    client.schema.create_class({"class": "Offer", "vectorizer": "none", "properties": properties})
    for number in range(OFFERS):
        offer = {
            "number": number,
            "title": f"Offer {number}",
            "category": "desks" if number % 2 else "chairs",
            "price": number + 0.5,
            "added": f"{1980 + number}-01-01T00:00:00Z",
        }
        client.data_object.create(offer, "Offer", uuid_of(number), vector=[1.5, number + 0.5, 2.5])


def rows(client: Any) -> Any:
    return client.query.get("Offer", ["title", "number"]).with_limit(10)


def typed_rows(client: Any) -> Any:
    return client.query.get(Offer, [Offer.title, Offer.number]).with_limit(10)


def second_page(client: Any) -> Any:
    query = client.query.get("Offer", ["number", "title", "category", "price"]).with_additional("id")
    return query.with_offset(PAGE_SIZE).with_limit(PAGE_SIZE)


def second_typed_page(client: Any) -> Any:
    return client.query.get(Offer).with_offset(PAGE_SIZE).with_limit(PAGE_SIZE)


type Work = Callable[[Any], Any]

QUERIES: dict[str, tuple[Work, int]] = {
    "a count": (lambda it: it.query.aggregate("Offer").with_meta_count().do(), OFFERS),
    "a count, typed": (lambda it: it.query.get(Offer).count(), OFFERS),
    "10 rows": (lambda it: rows(it).do(), 10),
    "10 rows, typed": (lambda it: typed_rows(it).do(), 10),
    "a filtered page": (lambda it: second_page(it).with_where(CHAIRS).do(), PAGE_SIZE),
    "a filtered page, typed": (lambda it: second_typed_page(it).with_where(Offer.category == "chairs").do(), PAGE_SIZE),
    "a sorted page": (lambda it: second_page(it).with_sort(NEWEST_FIRST).do(), PAGE_SIZE),
    "a sorted page, typed": (lambda it: second_typed_page(it).with_sort(Offer.added.desc()).do(), PAGE_SIZE),
    "a vector search": (lambda it: rows(it).with_near_vector({"vector": VECTOR}).do(), 10),
    "a vector search, typed": (lambda it: typed_rows(it).with_near_vector(VECTOR).do(), 10),
    "a filtered search": (lambda it: rows(it).with_near_vector({"vector": VECTOR}).with_where(CHAIRS).do(), 10),
    "a filtered search, typed": (
        lambda it: typed_rows(it).with_near_vector(VECTOR).with_where(Offer.category == "chairs").do(),
        10,
    ),
    "a keyword search": (lambda it: rows(it).with_bm25("offer").do(), 10),
    "a keyword search, typed": (lambda it: typed_rows(it).with_bm25("offer").do(), 10),
    "a hybrid search": (lambda it: rows(it).with_hybrid("offer", vector=VECTOR).do(), 10),
    "a hybrid search, typed": (lambda it: typed_rows(it).with_hybrid("offer", vector=VECTOR).do(), 10),
    "page, typed": (
        lambda it: typed_rows(it).with_where(Offer.category == "chairs").page(Offer.category.agg.top_occurrences(5)),
        10,
    ),
    "get_by_id": (lambda it: it.data_object.get_by_id(STORED, class_name="Offer"), 1),
    "get_by_id, typed": (lambda it: it.data_object.get_by_id(STORED, class_name=Offer), 1),
    "exists": (lambda it: it.data_object.exists(STORED, "Offer"), 1),
    "exists, typed": (lambda it: it.data_object.exists(STORED, Offer), 1),
}
"""Each read, with the number of objects that it must report."""

WRITES: dict[str, Work] = {
    "create": lambda it: it.data_object.create(STOOL, "Offer", SPARE, vector=VECTOR),
    "create, typed": lambda it: it.data_object.create(Offer(**STOOL), uuid=SPARE, vector=VECTOR),
    "update": lambda it: it.data_object.update(BENCH, "Offer", SPARE),
    "update, typed": lambda it: it.data_object.update(Offer(**BENCH), uuid=SPARE),
    "replace": lambda it: it.data_object.replace(STOOL, "Offer", SPARE, vector=VECTOR),
    "replace, typed": lambda it: it.data_object.replace(Offer(**STOOL), uuid=SPARE, vector=VECTOR),
    "delete": lambda it: it.data_object.delete(SPARE, "Offer"),
    "delete, typed": lambda it: it.data_object.delete(SPARE, Offer),
    "delete by a filter": lambda it: it.batch.delete_objects("Offer", IS_STOOL),
    "delete by a filter, typed": lambda it: it.batch.delete_objects(Offer, Offer.number == OFFERS),
}
"""Each write to the object `SPARE`, which exists before all but a `create`."""

WORKS = {name: work for name, (work, _) in QUERIES.items()} | WRITES


def objects_in(result: Any) -> int:
    """Return the number of objects that the result of a read has, or that it counts."""
    if isinstance(result, int):
        return result
    if is_object(result) and "data" in result:
        data = result["data"]
        return len(data["Get"]["Offer"]) if "Get" in data else int(data["Aggregate"]["Offer"][0]["meta"]["count"])
    found = getattr(result, "hits", result)
    return len(found) if is_list(found) else int(found is not None)


@contextmanager
def counting(runs: list[Counts]) -> Generator[None]:
    """Count what all threads execute, and add that to `runs`."""
    events, by_path = Counter[str](), Counter[str]()

    def on_call(frame: FrameType, event: str, _argument: object) -> None:
        events[event] += 1
        if event == "call" and frame.f_code.co_qualname == "Request.__init__" and "h11" in frame.f_code.co_filename:
            events["request"] += 1

    def on_step(frame: FrameType, event: str, _argument: object) -> Any:
        frame.f_trace_opcodes = True
        if event == "opcode":
            by_path[frame.f_code.co_filename] += 1
        return on_step

    threading.setprofile_all_threads(on_call)
    threading.settrace_all_threads(on_step)
    try:
        yield
    finally:
        threading.settrace_all_threads(None)
        threading.setprofile_all_threads(None)
    by_file = Counter[str]()
    for path, instructions in by_path.items():
        by_file["/".join(Path(path).parts[-2:])] += instructions  # each release is in another folder
    runs.append(Counts(events["call"] + events["c_call"], events["request"], by_file))


async def count_work(name: str, client: Any, admin: weaviate.Client) -> Counts:
    """Return the counts of the cheapest run. That has no lookup of the class, and gets its response in one piece."""
    runs: list[Counts] = []
    spare_exists = partial(admin.data_object.exists, SPARE, "Offer")
    for _ in range(RUNS):
        if name in WRITES and not name.startswith("create"):
            admin.data_object.create(STOOL, "Offer", SPARE, vector=VECTOR)
        with counting(runs):
            result = WORKS[name](client)
            if asyncio.iscoroutine(result):
                result = await result
        if name in QUERIES and objects_in(result) != QUERIES[name][1]:
            sys.exit(f"{name}: expected {QUERIES[name][1]} objects, found {objects_in(result)}")
        if name in WRITES and spare_exists() == name.startswith("delete"):
            sys.exit(f"{name} had no effect")
        if name in WRITES and not name.startswith("delete"):
            admin.data_object.delete(SPARE, "Offer")
    return min(runs, key=lambda run: run.instructions)


def main(url: str, pattern: str, *modes: str) -> None:
    gc.disable()  # a collection would add the calls of finalizers
    config = weaviate.Config(repairs="plain" not in modes)
    names = [name for name in WORKS if re.search(pattern, name)]

    async def with_asyncio(admin: weaviate.Client) -> dict[str, Counts]:
        async with weaviate.AsyncClient(url, additional_config=config) as client:
            return {name: await count_work(name, client, admin) for name in names}

    async def blocking(admin: weaviate.Client) -> dict[str, Counts]:
        with weaviate.Client(url, additional_config=config) as client:
            return {name: await count_work(name, client, admin) for name in names}

    with weaviate.Client(url) as admin:
        print(json.dumps(asyncio.run(with_asyncio(admin) if "asyncio" in modes else blocking(admin))))


if __name__ == "__main__":
    main(*sys.argv[1:])
