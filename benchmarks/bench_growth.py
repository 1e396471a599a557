"""Everyday calls on a growing class with skewed texts. None may raise, and each answer must be that of plain Python.

Needs the binary of the newest server, as the tests do. One class grows from one size to the next. Its texts have the
default tokenization: a frequent value, its other spellings, longer values that contain it, and stop words.

The plain request is the same call with `repairs=False` and a filter dict. It gets a ratio only where its answer is
right. The memory is how far one call raises the resident memory of the process, and is measured only on Linux.
The exit status is 1 if a call fails.

    python -m benchmarks.bench_growth --sizes 5000,50000 --rounds 1 "count|sort"
"""

from __future__ import annotations

import argparse
import ctypes
import gc
import heapq
import logging
import platform
import re
import sys
import tempfile
import time
import warnings
from collections import Counter
from collections.abc import Callable, Generator, Sequence
from contextlib import contextmanager, nullcontext, suppress
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from functools import partial
from pathlib import Path
from statistics import median
from typing import TYPE_CHECKING, Any, NamedTuple
from uuid import NAMESPACE_OID, uuid5

import orjson

import weaviate
from benchmarks.bench_filters import milliseconds
from benchmarks.harness import print_table
from tests.support import servers
from tests.support.definitions import prop
from weaviate import classes as wv
from weaviate.exceptions import WeaviateBaseError
from weaviate.warnings import WeaviateWarning

if TYPE_CHECKING:
    from weaviate.classes.expressions import Condition
    from weaviate.types import JsonObject

LIMIT = 10
WORST = 5
START = datetime(2020, 1, 1, tzinfo=UTC)
PLANS = ("Pro",) * 7 + ("Free",) * 9 + ("Pro Plus",) * 3 + ("pro",)
COUNTRIES = ("DE",) * 9 + ("US",) * 9 + ("IT", "IS", "AT", "FR", "FR")
RARE = 97
"""One of this many objects has a rare word in its title, and another one has coordinates."""
GUIDE = "docs/guide.pdf"
GUIDE_CHUNKS = 50


class Ticket(wv.Model):
    """Only `key` is compared as a whole by the server."""

    __collection__ = "Ticket"
    __settings__ = '{"properties": {"key": {"tokenization": "field"}}}'

    number = wv.Int("number")
    key = wv.Text("key")
    plan = wv.Text("plan")
    status = wv.Text("status")
    country = wv.Text("country")
    source = wv.Text("source")
    day = wv.Text("day")
    title = wv.Text("title")
    readers = wv.TextList("readers")
    price = wv.Number("price")
    added = wv.Date("added")
    place = wv.Geo("place")
    mark = wv.Int("mark")


DEFINITION = {
    "class": "Ticket",
    "vectorizer": "none",
    "vectorIndexType": "flat",
    "vectorIndexConfig": {"distance": "cosine"},
    "properties": [
        prop("key", "text", tokenization="field", indexSearchable=False),
        *(prop(name, "text", indexSearchable=False) for name in ("plan", "status", "country", "source", "day")),
        prop("title", "text", indexFilterable=False),
        prop("readers", "text[]", indexSearchable=False),
        *(prop(name, "int", indexFilterable=False) for name in ("number", "mark")),
        prop("price", "number"),
        prop("added", "date"),
        prop("place", "geoCoordinates"),
    ],
}


class Row(NamedTuple):
    """The values of one object, for plain Python."""

    number: int
    key: str
    plan: str
    status: str
    country: str
    source: str
    day: str
    title: str
    readers: list[str]
    price: float
    added: datetime
    latitude: float | None
    vector: list[float]


def row(number: int) -> Row:
    """Return the values of an object. Only one has the status "Open", and only 50 are chunks of the guide."""
    scattered = number * 611_953 % 1_000_003
    return Row(
        number=number,
        key=f"key-{number % 500}",
        plan=PLANS[number % len(PLANS)],
        status="Open" if number == 1 else ("open", "closed", "closed")[number % 3],
        country=COUNTRIES[number % len(COUNTRIES)],
        source=GUIDE if number < GUIDE_CHUNKS else f"docs/v{number // GUIDE_CHUNKS}/guide.pdf",
        day=f"{START + timedelta(days=number % 2100):%Y-%m-%d}",
        title="refund" if number % RARE == 0 else "question",
        readers=[f"user{number}", "staff" if number % 2 else "guests"],
        price=scattered % 3000 / 4,
        added=START + timedelta(minutes=number),
        latitude=scattered % 1000 / 100 if number % RARE == 1 else None,
        vector=[1, scattered / 1_000_003],
    )


def as_object(values: Row) -> JsonObject:
    """Return a row as an import takes it."""
    properties = values._asdict()
    if (latitude := properties.pop("latitude")) is not None:
        properties["place"] = {"latitude": latitude, "longitude": 0}
    return properties | {"id": uuid5(NAMESPACE_OID, str(values.number))}


class Filter(NamedTuple):
    """A typed condition, and the same in plain Python."""

    name: str
    where: Condition[Ticket] | None
    matches: Callable[[Row], bool]


class Action(NamedTuple):
    """`send` takes a client and a filter. `is_right` takes its answer and the rows that match the filter."""

    name: str
    send: Callable[[weaviate.Client, Any], Any]
    is_right: Callable[[Any, Sequence[Row]], bool]


def query(client: weaviate.Client, where: Any) -> wv.TypedGet[Ticket]:
    """Return a query for the first page."""
    return client.query.get(Ticket, [Ticket.number]).with_where(where).with_limit(LIMIT)


def numbers(tickets: wv.TypedGet[Ticket]) -> list[int | None]:
    """Send a query, and return the number of each result."""
    return [ticket.number for ticket in tickets.do()]


def is_page(found: list[int], matches: Sequence[Row]) -> bool:
    """Return True for a full page of different matches, in any order."""
    return len(set(found)) == len(found) == min(LIMIT, len(matches)) and {*found} <= {each.number for each in matches}


def is_sorted_page(key: Callable[[Row], float], found: list[int], matches: Sequence[Row]) -> bool:
    """Return True for a page with the lowest keys. Ties can have any order."""
    lowest = heapq.nsmallest(LIMIT, map(key, matches))
    return is_page(found, matches) and [key(row(number)) for number in found] == lowest


def two_pages(client: weaviate.Client, where: Any) -> list[int | None]:
    """Read the fifth and the sixth page of five objects."""
    return [n for offset in (20, 25) for n in numbers(query(client, where).with_limit(5).with_offset(offset))]


def nearest(client: weaviate.Client, where: Any) -> list[int | None]:
    """Search by a vector. The distance falls steeply as the second number of an object's vector grows."""
    return numbers(query(client, where).with_near_vector([-1, 1]))


def is_nearest_page(found: list[int], matches: Sequence[Row]) -> bool:
    """Return True for the matches with the highest second number, except for those that the server's floats mix up."""
    last = heapq.nlargest(LIMIT, (each.vector[1] for each in matches))[-1]
    return is_page(found, matches) and all(row(number).vector[1] > last - 1e-5 for number in found)


def is_page_of_refunds(found: list[int], matches: Sequence[Row]) -> bool:
    """Return True for a page of a keyword search, whose hits all have the same score."""
    return is_page(found, [each for each in matches if each.title == "refund"])


def top_plans(client: weaviate.Client, where: Any) -> Counter[str]:
    """Return the facets of the plans."""
    top = Ticket.plan.agg.top_occurrences(5)
    [total] = client.query.aggregate(Ticket).with_where(where).with_fields(top).do()
    return Counter({each.value: each.occurs for each in total[top]})


def groups(client: weaviate.Client, where: Any) -> Counter[str | None]:
    """Return the number of objects for each of the 500 keys."""
    found = client.query.aggregate(Ticket).with_where(where).with_group_by_filter([Ticket.key]).do()
    return Counter({group[Ticket.key]: group.count for group in found})


def within_distance(client: weaviate.Client, where: Any) -> int:
    """Count the objects within a distance that all of them have."""
    return client.query.aggregate(Ticket).with_where(where).with_near_vector([1, 0], distance=0.5).do()[0].count


def iterate(client: weaviate.Client, where: Any) -> int:
    """Return the sum of the numbers of all matches, without keeping them."""
    tickets = client.data_object.iterate(Ticket, where=where, properties=[Ticket.number])
    return sum(ticket.number or 0 for ticket in tickets)


def dry_run(client: weaviate.Client, where: Any) -> int:
    """Return the number of objects that a delete would reach."""
    matches: int = client.batch.delete_objects(Ticket, where, dry_run=True)["results"]["matches"]
    return matches


def update(client: weaviate.Client, where: Any) -> int:
    """Set a new mark, and return the number of objects that got it."""
    return client.batch.update_objects(Ticket, {"mark": time.monotonic_ns() % 2**31}, where=where).updated


def is_total(total: int, matches: Sequence[Row]) -> bool:
    """Return True for the number of matches."""
    return total == len(matches)


PAGE = Action("page", lambda client, where: numbers(query(client, where)), is_page)
LATER_PAGES = Action("two later pages", two_pages, is_page)
COUNT = Action("count", lambda client, where: query(client, where).count(), is_total)
CHEAPEST = Action(
    "sort, cheapest first",
    lambda client, where: numbers(query(client, where).with_sort(Ticket.price.asc())),
    partial(is_sorted_page, lambda each: each.price),
)
NEWEST = Action(
    "sort, newest first",
    lambda client, where: numbers(query(client, where).with_sort(Ticket.added.desc())),
    partial(is_sorted_page, lambda each: -each.number),
)
VECTOR = Action("vector search", nearest, is_nearest_page)
KEYWORDS = Action(
    "keyword search", lambda client, where: numbers(query(client, where).with_bm25("refund")), is_page_of_refunds
)
HYBRID = Action(
    "hybrid search", lambda client, where: numbers(query(client, where).with_hybrid("refund", vector=[-1, 1])), is_page
)
FACETS = Action("facets", top_plans, lambda found, matches: found == Counter(each.plan for each in matches))
GROUPS = Action("groups", groups, lambda found, matches: found == Counter(each.key for each in matches))
WITHIN_DISTANCE = Action("count within a distance", within_distance, is_total)
ITERATE = Action("iterate", iterate, lambda total, matches: total == sum(each.number for each in matches))
DRY_RUN = Action("dry run of a delete", dry_run, is_total)
UPDATE = Action("update", update, is_total)

ALL = Filter("all", None, lambda _: True)
BY_KEY = Filter("key ==", Ticket.key == "key-7", lambda each: each.key == "key-7")
PRO = Filter('plan == "Pro"', Ticket.plan == "Pro", lambda each: each.plan == "Pro")
NOT_PRO = Filter('plan != "Pro"', Ticket.plan != "Pro", lambda each: each.plan != "Pro")
FREE = Filter('plan == "Free"', Ticket.plan == "Free", lambda each: each.plan == "Free")
OPEN = Filter('status == "open"', Ticket.status == "open", lambda each: each.status == "open")
ANY_STATUS = Filter('status != ""', Ticket.status != "", lambda _: True)
ICELAND = Filter('country == "IS"', Ticket.country == "IS", lambda each: each.country == "IS")
SOURCE = Filter("source ==", Ticket.source == GUIDE, lambda each: each.source == GUIDE)
DAYS = Filter("day >=", Ticket.day >= "2025-06-01", lambda each: each.day >= "2025-06-01")
STAFF = Filter("readers has staff", Ticket.readers.contains_any(["staff"]), lambda each: "staff" in each.readers)
CHEAP = Filter("price <", Ticket.price < 10, lambda each: each.price < 10)
SINCE = Filter("added >=", Ticket.added >= row(1000).added, lambda each: each.number >= 1000)
NEARBY = Filter(
    "within 556 km",
    Ticket.place.within(556_500, 0, 0),
    lambda each: each.latitude is not None and each.latitude <= 5,
)

CALLS = [
    (ALL, (PAGE, COUNT, CHEAPEST, NEWEST, VECTOR, KEYWORDS, FACETS, GROUPS, WITHIN_DISTANCE)),
    (BY_KEY, (PAGE, CHEAPEST, ITERATE)),
    (PRO, (PAGE, LATER_PAGES, COUNT, NEWEST, VECTOR, KEYWORDS, FACETS)),
    (NOT_PRO, (PAGE, COUNT)),
    (FREE, (PAGE, COUNT, CHEAPEST, VECTOR)),
    (OPEN, (PAGE, COUNT, HYBRID, GROUPS)),
    (ANY_STATUS, (PAGE, COUNT)),
    (ICELAND, (PAGE, COUNT, VECTOR, ITERATE, DRY_RUN)),
    (DAYS, (PAGE, COUNT)),
    (STAFF, (PAGE, COUNT, HYBRID)),
    (CHEAP, (PAGE, COUNT, DRY_RUN)),
    (SINCE, (PAGE, NEWEST)),
    (NEARBY, (PAGE, COUNT, CHEAPEST)),
    (SOURCE, (PAGE, COUNT, VECTOR, DRY_RUN, UPDATE)),  # the update comes last, because it leaves work for the server
]


@dataclass
class Result:
    """The measurements of one call. `plain` is None if the plain request is wrong."""

    name: str
    problem: str = ""
    default: float = 0
    plain: float | None = None
    megabytes: float = 0

    @property
    def ratio(self) -> float:
        """The time of the call divided by that of the plain request, or 0."""
        return self.default / self.plain if self.plain else 0

    def cells(self) -> list[str]:
        """Return the row of the table."""
        if self.problem:
            return [self.name, "failed", "", "", ""]
        compared = [f"{self.plain:.1f}", f"{self.ratio:.1f}"] if self.plain else ["not right", ""]
        return [self.name, f"{self.default:.1f}", *compared, f"{self.megabytes:.1f}"]


def main() -> None:
    """Print a table for each size."""
    parser = argparse.ArgumentParser(description="Check and measure everyday calls in classes of several sizes.")
    parser.add_argument("pattern", nargs="?", default="", help="a regular expression for the names of the rows")
    parser.add_argument("--sizes", default="5000,50000,500000", help="numbers of objects, separated by commas")
    parser.add_argument("--rounds", type=int, default=3, help="how often each call is timed")
    parser.add_argument("--folder", help="keep the server's data here, so that the next run needs no import")
    options = parser.parse_args()
    release = servers.release_for(servers.NEWEST)
    if release is None:
        sys.exit(f"there is no binary of Weaviate {servers.NEWEST}: scripts/servers downloads it")
    logging.getLogger("weaviate").setLevel(logging.ERROR)  # the tables show the slow queries
    warnings.simplefilter("error", WeaviateWarning)
    failures = 0
    with nullcontext(options.folder) if options.folder else tempfile.TemporaryDirectory() as folder:
        for size in sorted(int(size) for size in options.sizes.split(",")):
            with started(Path(folder)) as client:  # the server flushes its indexes when it stops
                grow(client, size)
            with started(Path(folder)) as client:
                results = measure_all(client, size, options.pattern, options.rounds)
            print_results(results, f"Weaviate {release} with {size:,} objects, median wall time in milliseconds")
            failures += sum(bool(result.problem) for result in results)
    sys.exit(f"{failures} calls failed" if failures else 0)


@contextmanager
def started(folder: Path) -> Generator[weaviate.Client]:
    """Run a server with the data in a folder, and yield a new client for it."""
    server = servers.start(servers.NEWEST, folder)
    try:
        with weaviate.Client(server.url, timeout_config=(10, 600)) as client:
            yield client
    finally:
        server.database.stop()


def grow(client: weaviate.Client, size: int) -> None:
    """Add objects until the class has this many."""
    if not client.schema.exists("Ticket"):
        client.schema.create_class(DEFINITION)
    stored = COUNT.send(client, None)
    if stored > size:
        sys.exit(f"the folder has {stored:,} objects, which is more than {size:,}: choose another folder or size")
    with client.batch(batch_size=2000, dynamic=False) as batch:
        for number in range(stored, size):
            values = as_object(row(number))
            uuid, vector = values.pop("id"), values.pop("vector")
            batch.add_data_object(values, "Ticket", uuid, vector)


def measure_all(client: weaviate.Client, size: int, pattern: str, rounds: int) -> list[Result]:
    """Measure the calls whose names match a pattern."""
    PAGE.send(client, None)  # the server loads the shard, and the client imports its modules
    rows = [row(number) for number in range(size)]
    gc.freeze()  # or each full collection in a call would visit these rows
    results: list[Result] = []
    for given, actions in CALLS:
        matches = [each for each in rows if given.matches(each)]
        for action in actions:
            result = Result(f"{given.name}: {action.name}")
            if re.search(pattern, result.name):
                try:
                    measure(result, client, action, given.where, matches, rounds)
                except (WeaviateBaseError, ValueError, Warning) as error:
                    result.problem = f"{type(error).__name__}: {error}"
                results.append(result)
    return results


def measure(
    result: Result,
    client: weaviate.Client,
    action: Action,
    where: Condition[Ticket] | None,
    matches: Sequence[Row],
    rounds: int,
) -> None:
    """Check a call, and time it in turns with the plain request. The checked call is the first round."""
    answers: list[Any] = []
    default = partial(action.send, client, where)
    reset_peak()
    before = peak_megabytes()
    times = [milliseconds(lambda: answers.append(default()))]
    result.megabytes = peak_megabytes() - before
    if not action.is_right(answers[0], matches):
        result.problem = f"the answer is wrong: {answers[0]!r:.200}"
        return
    plain = partial(action.send, client.with_options(repairs=False), None if where is None else as_dict(where))
    plain_times: list[float] = []
    # The server would never end the plain count, and the plain update would change every object of the class.
    if action not in (WITHIN_DISTANCE, UPDATE):
        with suppress(WeaviateBaseError, ValueError, Warning):
            plain_time = milliseconds(lambda: answers.append(plain()))
            plain_times = [plain_time] if action.is_right(answers[1], matches) else []
    for _ in range(rounds - 1):
        times.append(milliseconds(default))
        if plain_times:
            plain_times.append(milliseconds(plain))
    result.default, result.plain = median(times), median(plain_times) if plain_times else None


def reset_peak() -> None:
    """Return free memory to Linux, so that no call reuses it unseen, and make what is left the peak."""
    gc.collect()
    if platform.libc_ver()[0] == "glibc":
        ctypes.CDLL(None).malloc_trim(0)
    if sys.platform == "linux":
        Path("/proc/self/clear_refs").write_text("5")


def peak_megabytes() -> float:
    """Return the peak of the resident memory since `reset_peak`, or 0 without Linux. tracemalloc would slow calls."""
    lines = Path("/proc/self/status").read_text().splitlines() if sys.platform == "linux" else []
    return sum(int(line.split()[1]) for line in lines if line.startswith("VmHWM")) / 2**10


def as_dict(where: Condition[Ticket]) -> JsonObject:
    """Return a condition as a v3 program writes it, so that the server compares texts by their words."""
    content: JsonObject = orjson.loads(orjson.dumps(where.content))
    return content


def print_results(results: Sequence[Result], title: str) -> None:
    """Print the table, the failures and the highest ratios."""
    print_table(["", "default", "plain", "ratio", "peak MB"], [result.cells() for result in results], title)
    for result in results:
        if result.problem:
            print(f"{result.name}: {result.problem}")
    worst = heapq.nlargest(WORST, results, key=lambda result: result.ratio)
    print("Highest ratios:", "; ".join(f"{result.name} {result.ratio:.1f}" for result in worst), end="\n\n", flush=True)


if __name__ == "__main__":
    main()
