"""What whole values, far dates and safe deletes cost, next to the plain requests.

Needs the binary of a server, as the tests do. One class grows from one size to the next. Its objects are small, and
have no vectors. The plain request is the same call with `repairs=False` and a filter dict, so its answer may be wrong.

    python -m benchmarks.bench_filters --version 1.37 --sizes 24000,240000 "dry run|count"
"""

from __future__ import annotations

import argparse
import logging
import re
import sys
import tempfile
import time
import warnings
from collections.abc import Callable, Sequence
from contextlib import ExitStack
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path
from statistics import median
from typing import TYPE_CHECKING, Any
from uuid import NAMESPACE_OID, uuid5

import weaviate
from benchmarks.harness import print_table
from tests.support import servers
from weaviate import classes as wv
from weaviate.embedded import EmbeddedDB

if TYPE_CHECKING:
    from weaviate.classes.expressions import Condition
    from weaviate.types import JsonObject

ROUNDS = 3
LIMIT = 10
FLUSH_SECONDS = 2
OTHER_CLASSES = 28
"""A delete by a uuid alone asks every class."""
MOST_AMBIGUOUS = 8000
"""The objects whose status has the word "verified". From 10,000 on, a query would be refused."""
FEW = 10
"""The matches of a small delete."""
START = datetime(2020, 1, 1, tzinfo=UTC)
TEXTS = ("state", "status", "path", "batch")


class Entry(wv.Model):
    """`state` is always "Active", `path` is unique, and `batch` names the objects that a small delete removes."""

    __collection__ = "Entry"
    __settings__ = '{"properties": {"key": {"tokenization": "field"}}}'

    key = wv.Text("key")
    state = wv.Text("state")
    status = wv.Text("status")
    path = wv.Text("path")
    batch = wv.Text("batch")
    number = wv.Int("number")
    version = wv.Int("version")
    added = wv.Date("added")


DEFINITION = {
    "class": "Entry",
    "vectorIndexConfig": {"skip": True},
    "properties": [
        {"name": "key", "dataType": ["text"], "tokenization": "field"},
        *({"name": name, "dataType": ["text"]} for name in TEXTS),
        *({"name": name, "dataType": ["int"]} for name in ("number", "version")),
        {"name": "added", "dataType": ["date"]},
    ],
}


@dataclass(frozen=True)
class Call:
    """A row of the table. `send` takes a client and the filter. With `deletes`, each run gets new objects first."""

    name: str
    where: Condition[Entry]
    send: Callable[[weaviate.Client, Any], object]
    deletes: bool = False


def entry(number: int) -> JsonObject:
    """Return the row of an object that stays."""
    status = ("Verified", "Not verified")[number % 2] if number < MOST_AMBIGUOUS else "Pending"
    return {
        "id": uuid5(NAMESPACE_OID, str(number)),
        "key": f"key-{number % 100}",
        "state": "Active",
        "status": status,
        "path": f"logs/p{number}.txt",
        "number": number,
        "version": 2,
        "added": START + timedelta(minutes=number),
    }


def doomed(number: int) -> JsonObject:
    """Return the row of an object that every small delete matches."""
    added = START - timedelta(days=1)
    return {"id": uuid5(NAMESPACE_OID, f"old {number}"), "batch": "old", "number": -1, "version": 1, "added": added}


def page(client: weaviate.Client, where: Any, offset: int = 0) -> object:
    """Read ten objects."""
    return client.query.get(Entry, [Entry.number]).with_where(where).with_limit(LIMIT).with_offset(offset).do()


def search(client: weaviate.Client, where: Any) -> object:
    """Search by a keyword."""
    return client.query.get(Entry, [Entry.number]).with_where(where).with_bm25("p7", ["path"]).with_limit(LIMIT).do()


def total(client: weaviate.Client, where: Any) -> object:
    """Count the matches."""
    return client.query.get(Entry, [Entry.number]).with_where(where).count()


def delete(client: weaviate.Client, where: Any, *, dry_run: bool = False) -> object:
    """Delete the matches."""
    return client.batch.delete_objects(Entry, where, dry_run=dry_run)


def delete_one(client: weaviate.Client, _where: Any) -> object:
    """Delete an object without naming its class."""
    return client.data_object.delete(doomed(0)["id"])


def calls(size: int) -> list[Call]:
    """Return the calls for a class of this size. The deletes come last, because they leave work for the server."""
    is_active = Entry.state == "Active"
    dry_run = partial(delete, dry_run=True)
    most = size * 23 // 24
    return [
        Call("== on a field", Entry.key == "key-7", page),
        Call("== on words, a list", is_active, page),
        Call("== on words, a search", is_active, search),
        Call("== on words, a later page", is_active, partial(page, offset=5 * LIMIT)),
        Call("== on words, a count of all", is_active, total),
        Call("!= that excludes all", Entry.state != "Active", page),
        Call(f"== among {min(size, MOST_AMBIGUOUS):,} ambiguous candidates", Entry.status == "Verified", page),
        Call("a list by a range of dates", Entry.added > entry(size - LIMIT)["added"], page),
        Call(f"dry run by a date, {most:,} matches", Entry.added < entry(most)["added"], dry_run),
        Call("dry run by Like with a prefix, all texts", Entry.path.like("logs/*"), dry_run),
        Call("dry run by Like with a suffix, all texts", Entry.path.like("*.txt"), dry_run),
        Call("small delete by a text", Entry.batch == "old", delete, deletes=True),
        Call("small delete by a number", Entry.number == -1, delete, deletes=True),
        Call("small delete by a date", Entry.added < START, delete, deletes=True),
        Call("small delete by a negation", Entry.version != 2, delete, deletes=True),
        Call(f"delete(uuid), {OTHER_CLASSES + 1} classes", Entry.number == -1, delete_one, deletes=True),
    ]


def as_dict(where: Condition[Entry]) -> JsonObject:
    """Return a condition as a v3 program writes it, so that the server decides how texts compare."""
    return {key: str(value) if key == "valueText" else value for key, value in where.content.items()}


def main() -> None:
    """Print a table for each size."""
    parser = argparse.ArgumentParser(description="Measure what right filters and deletes cost.")
    parser.add_argument("pattern", nargs="?", default="", help="a regular expression for the names of the rows")
    parser.add_argument("--version", default=servers.NEWEST, help="the server's version")
    parser.add_argument("--sizes", default="24000", help="numbers of objects, separated by commas")
    options = parser.parse_args()
    release = servers.release_for(options.version)
    if release is None:
        sys.exit(f"there is no binary of Weaviate {options.version}: scripts/servers downloads it")
    warnings.simplefilter("ignore")  # a delete without a class name is deprecated, and plain requests may be wrong
    settings = {"PERSISTENCE_MEMTABLES_FLUSH_DIRTY_AFTER_SECONDS": str(FLUSH_SECONDS)}
    with tempfile.TemporaryDirectory() as folder, ExitStack() as running:
        database = EmbeddedDB(servers.options(release, Path(folder), settings))
        running.callback(database.stop)
        database.start()
        client = running.enter_context(weaviate.Client(database.url))
        sizes = sorted(int(size) for size in options.sizes.split(","))
        print_tables(client, database.url, sizes, options.pattern, f"Weaviate {release}")


def print_tables(client: weaviate.Client, url: str, sizes: Sequence[int], pattern: str, server: str) -> None:
    """Fill the class up to each size, and measure what the pattern selects."""
    client.schema.create_class(DEFINITION)
    for number in range(OTHER_CLASSES):
        client.schema.create_class({"class": f"Other{number}", "vectorIndexConfig": {"skip": True}})
    counter = RequestCounter()
    for stored, size in zip([0, *sizes], sizes, strict=False):
        client.batch.import_objects(map(entry, range(stored, size)), "Entry", progress=False)
        time.sleep(2 * FLUSH_SECONDS)  # objects in memtables make filters by uuids slow
        rows = [compare(call, client, url, counter) for call in calls(size) if re.search(pattern, call.name)]
        title = f"{server} with {size:,} objects, wall time in milliseconds, medians of {ROUNDS} rounds"
        print_table(["", "plain", "requests", "default", "requests", "at first", "ratio"], rows, title)


class RequestCounter(logging.Handler):
    """Counts the requests in the debug log of the clients."""

    def __init__(self) -> None:
        super().__init__()
        self.requests = 0
        logging.getLogger("weaviate").addHandler(self)

    def emit(self, record: logging.LogRecord) -> None:
        """Count the record if it is that of a request."""
        if re.search(r" ms attempt \d+$", record.getMessage()):
            self.requests += 1

    def count(self, work: Callable[[], object]) -> int:
        """Return the number of requests of a call. The log is on only meanwhile, because it prints long filters."""
        logger = logging.getLogger("weaviate")
        self.requests = 0
        logger.setLevel(logging.DEBUG)
        try:
            work()
        finally:
            logger.setLevel(logging.NOTSET)
        return self.requests


def compare(call: Call, client: weaviate.Client, url: str, counter: RequestCounter) -> list[str]:
    """Return the row of a call. "At first" are the requests of a new client, which recur about once a minute."""
    with weaviate.Client(url) as new:
        plain = partial(call.send, client.with_options(repairs=False), as_dict(call.where))
        default = partial(call.send, new, call.where)

        def run(measure: Callable[[Callable[[], object]], float], work: Callable[[], object]) -> float:
            if call.deletes:
                client.batch.import_objects(map(doomed, range(FEW)), "Entry", progress=False)
            return measure(work)

        at_first = run(counter.count, default)
        requests = run(counter.count, default)
        run(milliseconds, plain)  # it may look up something once too
        plain_requests = run(counter.count, plain)
        rounds = [(run(milliseconds, plain), run(milliseconds, default)) for _ in range(ROUNDS)]
    if call.deletes:
        delete(client, Entry.number == -1)
    before, after = (median(times) for times in zip(*rounds, strict=True))
    return [
        call.name,
        f"{before:.1f}",
        str(plain_requests),
        f"{after:.1f}",
        str(requests),
        str(at_first),
        f"{after / before:.1f}",
    ]


def milliseconds(work: Callable[[], object]) -> float:
    """Return the wall time of a call."""
    started = time.perf_counter()
    work()
    return 1000 * (time.perf_counter() - started)


if __name__ == "__main__":
    main()
