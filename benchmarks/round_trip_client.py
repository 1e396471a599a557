"""The calls of `bench_round_trips.py`, run by the interpreter of the client that is measured.

    round_trip_client.py CLIENT URL GRPC_PORT CLASS

Reads lines as `server_client.py` does, and prints the wall and CPU time of each call in milliseconds.
"""

import sys
import time
import warnings
from collections.abc import Callable, Iterable
from functools import partial
from hashlib import shake_128
from importlib import import_module
from itertools import count
from typing import Any

SIZE, DIMENSIONS = 5000, 128
CONNECT = "connect, and a typed search"
IMPORT = "5,000 keyed rows that exist"
SYNC = "a sync of 5,000 rows, 1% changed"
SMALL_IMPORT = "an import of 12 keyed rows"
DELETE = "a delete by a filter"
PAUSE = 12
LATE_SEARCH = f"a search after {PAUSE} idle seconds"
LATE_IMPORT = f"an import of 12 keyed rows, after {PAUSE} idle seconds and a search"
AFTER_A_PAUSE = (LATE_SEARCH, LATE_IMPORT)

_editions = count(1)
_new_numbers = count(SIZE)
_doomed_numbers = count()


def vector_of(text: str) -> list[float]:
    """Stand in for a model."""
    return [byte - 127.5 for byte in shake_128(text.encode()).digest(DIMENSIONS)]


def pages(numbers: Iterable[int], edition: int = 0) -> list[dict[str, Any]]:
    """Return rows, of which one in a hundred changes with each edition."""
    return [{"slug": f"p{n}", "title": f"Page {n}, {0 if n % 100 else edition}", "number": n} for n in numbers]


class Ours:
    """A new client of this package."""

    def __init__(self, url: str, _: int, name: str, *, syncs: bool) -> None:
        weaviate, wv = import_module("weaviate"), import_module("weaviate.classes")
        properties = {"slug": wv.Text("slug"), "title": wv.Text("title"), "number": wv.Int("number")}
        self._page: Any = type(name, (wv.Model,), {"__collection__": name, "additional": wv.Additional(), **properties})
        self._embed = weaviate.Embed(self._model, "title")
        self._name = name
        self.client = weaviate.Client(url, embed={name: self._embed} if syncs else None)

    @staticmethod
    def _model(texts: list[str]) -> list[list[float]]:
        return [vector_of(text) for text in texts]

    def search(self) -> None:
        """Search by a vector."""
        self.client.query.get(self._page).with_near_vector(vector_of("tides")).with_limit(10).do()

    def store(self, rows: list[dict[str, Any]]) -> None:
        """Embed and write all rows."""
        self.client.batch.import_objects(rows, self._name, uuid="slug", vector=self._embed, progress=False)

    def sync(self, rows: list[dict[str, Any]]) -> None:
        """Make the class match the rows."""
        self.client.batch.import_objects(rows, self._name, uuid="slug", delete_missing="all", progress=False)

    def delete(self, number: int) -> None:
        """Delete one object by a filter."""
        self.client.batch.delete_objects(self._page, self._page.number == number)


class Version4:
    """A new client of weaviate-client 4, with the same methods. Its sync is a hand-written diff."""

    def __init__(self, url: str, grpc_port: int, name: str, *, syncs: bool) -> None:
        del syncs
        weaviate, self._classes = import_module("weaviate"), import_module("weaviate.classes")
        has_tls = url.startswith("https")
        address = ("127.0.0.1", int(url.rpartition(":")[2]), has_tls, "127.0.0.1", grpc_port, has_tls)
        # By default, gRPC would lend a new client the open connection of another.
        grpc = self._classes.init.GrpcConfig(channel_options=[("grpc.use_local_subchannel_pool", 1)])
        config = self._classes.init.AdditionalConfig(trust_env=has_tls, grpc_config=grpc)
        self.client = weaviate.connect_to_custom(*address, skip_init_checks=True, additional_config=config)
        self._pages = self.client.collections.use(name)
        self._uuid_of = import_module("weaviate.util").generate_uuid5

    def search(self) -> None:
        """Search by a vector."""
        self._pages.query.near_vector(vector_of("tides"), limit=10)

    def store(self, rows: list[dict[str, Any]]) -> None:
        """Embed and write all rows."""
        make, name = self._classes.data.DataObject, self._pages.name
        for start in range(0, len(rows), 1000):
            some = rows[start : start + 1000]
            self._pages.data.insert_many(
                [make(it, self._uuid_of(it["slug"], name), vector_of(it["title"])) for it in some]
            )

    def sync(self, rows: list[dict[str, Any]]) -> None:
        """Make the class match the rows."""
        stored = {each.properties["slug"]: each for each in self._pages.iterator(cache_size=1000)}
        self.store([row for row in rows if getattr(stored.pop(row["slug"], None), "properties", None) != row])
        if missing := [each.uuid for each in stored.values()]:
            self._pages.data.delete_many(self._classes.query.Filter.by_id().contains_any(missing))

    def delete(self, number: int) -> None:
        """Delete one object by a filter."""
        self._pages.data.delete_many(self._classes.query.Filter.by_property("number").equal(number))


CALLS: dict[str, Callable[[Ours | Version4], None]] = {
    CONNECT: lambda _: None,
    IMPORT: lambda client: client.store(pages(range(SIZE), next(_editions))),
    SYNC: lambda client: client.sync(pages(range(SIZE), next(_editions))),
    SMALL_IMPORT: lambda client: client.store(pages(next(_new_numbers) for _ in range(12))),
    DELETE: lambda client: client.delete(next(_doomed_numbers)),
    LATE_SEARCH: lambda client: client.search(),
    LATE_IMPORT: lambda client: client.store(pages(next(_new_numbers) for _ in range(12))),
}
"""In this order, the sync has nothing to delete."""


def main() -> None:
    """Run each call on a new client that has sent one search. Only the first call counts the time until then.

    The calls after a pause share one client, which stays open.
    """
    warnings.simplefilter("ignore")
    kind, url, grpc_port, name = sys.argv[1:]
    connect = partial(Version4 if kind == "v4" else Ours, url, int(grpc_port), name)
    lasting = connect(syncs=False)
    for line in sys.stdin:
        title = line.strip().partition(" ")[2]
        wall, cpu = time.perf_counter(), time.process_time()
        client = lasting if title in AFTER_A_PAUSE else connect(syncs=title == SYNC)
        if title != LATE_SEARCH:
            client.search()
        if title != CONNECT:
            wall, cpu = time.perf_counter(), time.process_time()
        CALLS[title](client)
        print(1000 * (time.perf_counter() - wall), 1000 * (time.process_time() - cpu), flush=True)
        if client is not lasting:
            client.client.close()
    lasting.client.close()


if __name__ == "__main__":
    main()
