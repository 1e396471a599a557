"""The works of `bench_counts.py`. Takes a server's URL, and prints the counts of the release on its path as JSON."""

from __future__ import annotations

import gc
import json
import sys
from collections import Counter
from collections.abc import Callable
from pathlib import Path
from types import FrameType
from typing import TYPE_CHECKING, Any, NamedTuple

import weaviate
from weaviate import classes as wv

if TYPE_CHECKING:
    from weaviate.gql.get import GetBuilder

TYPES = {"number": "int", "title": "text", "category": "text", "price": "number", "added": "date"}
CHAIRS = {"path": ["category"], "operator": "Equal", "valueText": "chairs"}
NEWEST_FIRST = {"path": ["added"], "order": "desc"}
OFFERS = 100
PAGE_SIZE = 20
RUNS = 9


class Counts(NamedTuple):
    """The function calls of one run, and its instructions in each file. A resumed generator counts as a call."""

    calls: int
    by_file: dict[str, int]

    @property
    def instructions(self) -> int:
        return sum(self.by_file.values())


class Offer(wv.Model):
    __collection__ = "Offer"
    additional = wv.Additional[Any]()
    number = wv.Int("number")
    title = wv.Text("title")


def store_offers(client: weaviate.Client) -> None:
    """Store the objects one by one. After a batch, their order would vary, and with it the rows of a page."""
    properties = [{"name": name, "dataType": [data_type]} for name, data_type in TYPES.items()]
    client.schema.create_class({"class": "Offer", "vectorizer": "none", "properties": properties})
    for number in range(OFFERS):
        offer = {
            "number": number,
            "title": f"Offer {number}",
            "category": "desks" if number % 2 else "chairs",
            "price": number + 0.5,
            "added": f"{1980 + number}-01-01T00:00:00Z",
        }
        client.data_object.create(offer, "Offer", f"10000000-0000-4000-8000-{number:012}")


def second_page(client: weaviate.Client) -> GetBuilder:
    query = client.query.get("Offer", ["number", "title", "category", "price"]).with_additional("id")
    return query.with_offset(PAGE_SIZE).with_limit(PAGE_SIZE)


def row_count(query: GetBuilder) -> int:
    return len(query.do()["data"]["Get"]["Offer"])


def object_count(client: weaviate.Client) -> int:
    (group,) = client.query.aggregate("Offer").with_meta_count().do()["data"]["Aggregate"]["Offer"]
    return int(group["meta"]["count"])


WORKS: dict[str, tuple[Callable[[weaviate.Client], int], int]] = {
    "10 rows": (lambda client: row_count(client.query.get("Offer", ["title", "number"]).with_limit(10)), 10),
    "10 typed rows": (lambda client: len(client.query.get(Offer).with_limit(10).do()), 10),
    "a count": (object_count, OFFERS),
    "a filtered page": (lambda client: row_count(second_page(client).with_where(CHAIRS)), PAGE_SIZE),
    "a sorted page": (lambda client: row_count(second_page(client).with_sort(NEWEST_FIRST)), PAGE_SIZE),
}
"""Each work, with the number of objects that it must report."""


def trace(work: Callable[[weaviate.Client], int], client: weaviate.Client) -> Counts:
    """Run a work once, and count what it executes."""
    events, by_path = Counter[str](), Counter[str]()

    def on_call(_frame: FrameType, event: str, _argument: object) -> None:
        events[event] += 1

    def on_step(frame: FrameType, event: str, _argument: object) -> Any:
        frame.f_trace_opcodes = True
        if event == "opcode":
            by_path[frame.f_code.co_filename] += 1
        return on_step

    sys._getframe().f_trace_opcodes = True  # Python 3.12 needs this before `settrace`
    sys.setprofile(on_call)
    sys.settrace(on_step)
    try:
        work(client)
    finally:
        sys.settrace(None)
        sys.setprofile(None)
    by_file = Counter[str]()
    for path, instructions in by_path.items():
        by_file["/".join(Path(path).parts[-2:])] += instructions  # each release is in another folder
    return Counts(events["call"] + events["c_call"], by_file)


def main(url: str) -> None:
    gc.disable()  # a collection would add the calls of finalizers
    counts: dict[str, Counts] = {}
    with weaviate.Client(url) as client:
        for name, (work, expected) in WORKS.items():
            if (found := work(client)) != expected:
                sys.exit(f"{name}: expected {expected} objects, found {found}")
            # The cheapest run has no lookup of the class, and gets its response in one piece.
            counts[name] = min((trace(work, client) for _ in range(RUNS)), key=lambda run: run.instructions)
    print(json.dumps(counts))


if __name__ == "__main__":
    main(sys.argv[1])
