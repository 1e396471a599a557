"""Every feature with a small and a large input, next to the last release and weaviate-client 4.

    python -m benchmarks.bench_features [COMMIT] [--only PATTERN] [--rounds N] [--large N]

Needs the binary of the newest server, as the tests do. `features_client.py` has the works. Each runs with dicts, with
typed classes, and with typed classes in asyncio. All clients take turns, as in `bench_server.py`.

The number in a work's name is that of its objects, results, tenants or classes. For a single object, it is the length
of a list, and a text has ten times as many words. The requests of new processes and of version 4 are not counted.
"""

import argparse
import json
import re
import sys
import tempfile
from collections.abc import Callable, Generator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, replace
from functools import partial
from pathlib import Path
from typing import Any

from weaviate_codegen.cli import main as codegen

import weaviate
from benchmarks.bench_release import LAST_RELEASE, write_sources
from benchmarks.bench_server import Work, Worker, count, take_turns
from benchmarks.features_client import (
    ASYNCIO,
    DICTS,
    TENANT,
    WAYS,
    Version4Works,
    definition,
    recipe,
    recipes,
    shelf,
    uuid_of,
    vectors_of,
)
from benchmarks.harness import ROOT, environment, print_table
from tests.support import servers
from tests.support.definitions import prop
from weaviate.embedded.ports import free_ports

SMALL, LARGE = 12, 1500
PAGE, LONG_PAGE = 7, 300
SHORT_LIST, LONG_LIST = 3, 300
UPDATES = 150
SHELVES = 30
MENU = {"vectorizer": "none", "properties": [prop("title", "text"), prop("dishes", "Edited")]}
CLASSES = {
    **{name: definition(name) for name in ("Recipe", "Listed", "Edited", "Synced", "Draft", "Imported", "Embedded")},
    **{name: {"class": name, **MENU} for name in ("Menu", "Plan")},
    "Private": definition("Private", multiTenancyConfig={"enabled": True}),
}


@dataclass(frozen=True)
class Servers:
    """The benchmark's own clients. The second server has many classes, and is the target of copies."""

    first: weaviate.Client
    second: weaviate.Client


@dataclass(frozen=True)
class Feature:
    """A method of the works with one size. `prepare` runs before each round.

    Each run must change the number of objects in the class `writes_to` by `adds`.
    """

    method: str
    size: int
    runs: int = 1
    rounds: int = 3
    prepare: Callable[[Servers, Feature], None] | None = None
    writes_to: str = "Draft"
    adds: int = 0

    @property
    def work(self) -> Work:
        return Work(f"{self.method.replace('_', ' ')}: {self.size:,}", self.rounds, self.runs)


def store(client: weaviate.Client, name: str, rows: Sequence[dict[str, Any]], **options: Any) -> None:
    """Write whole objects. Their uuids come from their numbers, unless the options have `uuid`."""
    defaults: dict[str, Any] = {"uuid": lambda row: uuid_of(row["number"]), "vector": vectors_of(rows)}
    client.batch.import_objects(rows, name, if_exists="replace", progress=False, **(defaults | options))


def store_menus(client: weaviate.Client, name: str, menus: int, dishes: int) -> None:
    """Write objects that each refer to `dishes` recipes."""
    with client.batch(raise_on_error=True) as batch:
        for number in range(menus):
            beacons = [{"beacon": f"weaviate://localhost/Edited/{uuid_of(number + each)}"} for each in range(dishes)]
            links = {"dishes": beacons} if beacons else {}  # a batch of references can't add to an empty list
            batch.add_data_object({"title": f"Menu {number}"} | links, name, uuid_of(number))


def fill(both: Servers, large: int) -> None:
    """Create all classes, and store the objects that the works read."""
    client = both.first
    client.schema.create({"classes": list(CLASSES.values())})
    store(client, "Recipe", recipes(large), uuid="slug")
    store(client, "Synced", recipes(large), uuid="slug")
    store(client, "Listed", recipes(large), uuid="slug", vector=None)
    store(client, "Edited", recipes(LONG_PAGE + 3))
    store_menus(client, "Menu", LONG_PAGE, dishes=3)
    client.schema.add_class_tenants("Private", [TENANT])
    store(client, "Private", recipes(PAGE), tenant=TENANT)
    both.second.schema.create({"classes": [shelf(number) for number in range(SHELVES)]})


def new_class(both: Servers, feature: Feature) -> None:
    """Replace the class that a work fills with an empty one."""
    both.first.schema.delete_class(feature.writes_to)
    both.first.schema.create_class(CLASSES[feature.writes_to])


def an_object_for_each_run(both: Servers, feature: Feature) -> None:
    store(both.first, "Draft", [recipe(number, feature.size) for number in range(feature.runs)])


def only_its_objects(both: Servers, feature: Feature) -> None:
    new_class(both, feature)
    store(both.first, "Draft", recipes(feature.size * feature.runs))


def plans_without_dishes(both: Servers, feature: Feature) -> None:
    store_menus(both.first, "Plan", max(feature.runs, feature.size // 3 + 1), dishes=0)


def outdated_objects(both: Servers, feature: Feature) -> None:
    """Give 1% of the objects of a sync another text, and add one that its source lacks."""
    changed = [row | {"title": "outdated"} for row in recipes(feature.size)[::100]]
    store(both.first, "Synced", [*changed, recipe(-1)], uuid="slug")


def no_copy_yet(both: Servers, feature: Feature) -> None:
    if count(both.first, "Draft") != feature.size:
        only_its_objects(both, feature)
    both.second.schema.delete_class("Draft")


def features(large: int) -> list[Feature]:
    """Return all works. A large input has `large` rows."""
    call = partial(Feature, runs=15)
    job = partial(Feature, size=SMALL, runs=3)
    searches = "query_with_references", "filter_by_a_key", "filter_by_a_range", "bm25", "vector_search", "hybrid"
    new_rows = {"block": "Draft", "import_new_rows": "Imported", "import_a_new_csv_file": "Imported"}
    new_rows |= {"import_with_a_model": "Embedded"}
    return [
        Feature("start", 1),
        *(call("create", items, adds=1) for items in (SHORT_LIST, LONG_LIST)),
        *(
            call(method, items, prepare=an_object_for_each_run)
            for method in ("get", "update", "replace")
            for items in (SHORT_LIST, LONG_LIST)
        ),
        call("delete", SHORT_LIST, prepare=an_object_for_each_run, adds=-1),
        call("add_a_reference", 1, prepare=plans_without_dishes),
        job("block_of_references", prepare=plans_without_dishes),
        Feature("block_of_references", large // 2, prepare=plans_without_dishes),
        *(
            feature
            for method in (*searches, "search_with_a_model", "aggregate_groups")
            for feature in (call(method, PAGE), Feature(method, LONG_PAGE, runs=2))
        ),
        call("filter_by_a_title", 1),
        call("aggregate", 1),
        job("iterate_by_a_filter"),
        *(Feature(method, large) for method in ("iterate_by_a_filter", "iterate", "export")),
        *(
            feature
            for method, name in new_rows.items()
            for feature in (
                job(method, writes_to=name, adds=SMALL),
                Feature(method, large, prepare=new_class, writes_to=name, adds=large),
            )
        ),
        *(
            feature
            for method, name in (("import_rows_again", "Recipe"), ("import_a_csv_file_again", "Listed"))
            for feature in (job(method, writes_to=name), Feature(method, large, writes_to=name))
        ),
        *(Feature(method, size) for method in ("update_rows", "update_by_a_filter") for size in (SMALL, UPDATES)),
        job("delete_by_a_filter", prepare=only_its_objects, adds=-SMALL),
        Feature("delete_by_a_filter", large // 4, prepare=only_its_objects, adds=-(large // 4)),
        call("create_with_a_model", SHORT_LIST, writes_to="Embedded", adds=1),
        *(Feature("sync", size, prepare=outdated_objects, writes_to="Synced", adds=-1) for size in (SMALL, large)),
        call("write_and_read_in_a_tenant", PAGE),
        *(Feature("add_list_and_remove_tenants", size) for size in (SMALL, LONG_PAGE)),
        *(job("ensure_existing_classes", size=size) for size in (1, SHELVES)),
        *(Feature("import_and_search_in_local_mode", size) for size in (SMALL, large // 2)),
        *(
            Feature("command_import", size, prepare=new_class, writes_to="Imported", adds=size)
            for size in (SMALL, large)
        ),
        *(Feature(f"command_export_to_{kind}", size) for kind in ("json_lines", "csv") for size in (SMALL, large)),
        *(Feature("command_schema_diff", size) for size in (1, SHELVES)),
        *(Feature("command_copy", size, prepare=no_copy_yet) for size in (SMALL, large)),
    ]


def run_round(feature: Feature, both: Servers, worker: Worker) -> list[float]:
    """Prepare a round, run it, and check the number of objects."""
    if feature.prepare is not None:
        feature.prepare(both, feature)
    before = count(both.first, feature.writes_to)
    figures = worker.run(feature.work)
    if (added := count(both.first, feature.writes_to) - before) != feature.adds * feature.runs:
        sys.exit(f"{feature.work.name} changed the number of objects by {added}")
    return figures


def compare(feature: Feature, both: Servers, workers: Mapping[str, Worker]) -> list[list[str]]:
    """Run a work with all clients that have it, and return a row for each way to call it."""
    is_command = feature.method.startswith("command")
    ways = [DICTS] if is_command else WAYS
    names = [f"{client} {way}" for way in ways for client in ("ours", "release")]
    if hasattr(Version4Works, feature.method):
        names += [f"v4 {DICTS}", f"v4 {ASYNCIO}"]
    run = partial(run_round, feature, both)
    if feature.size <= SMALL:  # this also loads the modules for the large input
        for name in names:
            run(workers[name])
    medians = take_turns(feature.work, {name: workers[name] for name in names}, run)
    rows: list[list[str]] = []
    for way in ways:
        ours, release = medians[f"ours {way}"], medians[f"release {way}"]
        version_4 = medians.get(f"v4 {ASYNCIO if way == ASYNCIO else DICTS}")
        times = f"{ours[0]:.2f} / {ours[1]:.2f}"
        ratios = [
            f"{ours[0] / other[0]:.2f} / {ours[1] / other[1]:.2f}" if other else "" for other in (release, version_4)
        ]
        requests = f"{ours[2]:.0f} / {release[2]:.0f}" if ours[2] else ""
        rows.append([feature.work.name, "" if is_command else way, times, *ratios, requests])
    return rows


@contextmanager
def filled_servers(large: int) -> Generator[tuple[Servers, list[str]]]:
    """Start both servers. Yield clients of them, and the addresses that `features_client.py` takes."""
    grpc_port = str(*free_ports(1))
    with (
        servers.temporary(servers.NEWEST, {"GRPC_PORT": grpc_port}) as first,
        servers.temporary(servers.NEWEST, {"DISABLE_GRAPHQL": "true"}) as second,
        weaviate.Client(first.url) as first_client,
        weaviate.Client(second.url) as second_client,
    ):
        both = Servers(first_client, second_client)
        fill(both, large)
        yield both, [first.url, grpc_port, second.url]


@contextmanager
def all_workers(addresses: Sequence[str], commit: str) -> Generator[dict[str, Worker]]:
    """Start a process for each client and each way to call it."""
    program = ROOT / "benchmarks" / "features_client.py"
    python, python_of_version_4 = environment("bench"), environment("v4")
    with tempfile.TemporaryDirectory() as temporary, ExitStack() as running:
        folder = Path(temporary)
        (folder / "schema.json").write_text(json.dumps({"classes": list(CLASSES.values())}))
        codegen(["classes", f"--schema={folder / 'schema.json'}", f"--out={folder / 'kitchen.py'}"])
        commands: dict[str, list[str | Path]] = {}
        for client, sources in ("ours", ROOT), ("release", write_sources(folder, commit)):
            for way in WAYS:
                commands[f"{client} {way}"] = [python, "-I", program, client, way, *addresses, folder, sources]
        for way in DICTS, ASYNCIO:
            commands[f"v4 {way}"] = [python_of_version_4, "-I", program, "v4", way, *addresses, folder]
        yield {name: running.enter_context(Worker(command)) for name, command in commands.items()}


def main() -> None:
    parser = argparse.ArgumentParser(description="Measure every feature next to an earlier release and version 4.")
    parser.add_argument("commit", nargs="?", default=LAST_RELEASE)
    parser.add_argument("--only", default="", help="a regular expression for the names of the works")
    parser.add_argument("--rounds", type=int, help="the number of rounds of each work")
    parser.add_argument("--large", type=int, default=LARGE, help=f"the rows of a large input, at least {LARGE}")
    options = parser.parse_args()
    if options.large < LARGE:
        parser.error(f"--large must be at least {LARGE}, so that each query fills its page")
    chosen = [
        replace(feature, rounds=options.rounds or feature.rounds)
        for feature in features(options.large)
        if re.search(options.only, feature.work.name)
    ]
    header = ["", "way", "wall / CPU", f"divided by {options.commit}", "by version 4", "requests / before"]
    with filled_servers(options.large) as (both, addresses), all_workers(addresses, options.commit) as workers:
        rows = [row for feature in chosen for row in compare(feature, both, workers)]
    print_table(header, rows, f"Weaviate {servers.NEWEST} on loopback, medians in milliseconds")


if __name__ == "__main__":
    main()
