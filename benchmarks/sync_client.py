"""One call of the tables of `bench_sync.py`, run by the interpreter of the client that is measured.

    sync_client.py CALL URL GRPC_PORT SIZE EDITION

Prints the wall and CPU time of the call in seconds.
"""

import sys
import time
import warnings
from collections.abc import Callable
from hashlib import shake_128
from importlib import import_module
from typing import Any

NAME = "Product"
DIMENSIONS = 32

type Rows = list[dict[str, Any]]


def products(size: int, edition: int) -> Rows:
    """Return rows, of which one in a hundred changes its price with each edition."""
    return [
        {
            "sku": f"P-{number}",
            "title": f"Lamp {number} with a shade of linen",
            "price": 10.5 + number % 90 + (0 if number % 100 else edition),
            "stock": number % 40,
            "vector": [byte - 127.5 for byte in shake_128(str(number).encode()).digest(DIMENSIONS)],
        }
        for number in range(size)
    ]


def _properties(row: dict[str, Any]) -> dict[str, Any]:
    return {name: value for name, value in row.items() if name != "vector"}


def _uuid(row: dict[str, Any]) -> str:
    return str(import_module("weaviate.util").generate_uuid5(row["sku"], NAME))


def import_rows(client: Any, rows: Rows) -> None:
    """Store all rows."""
    client.batch.import_objects(rows, NAME, uuid="sku", progress=False)


def sync(client: Any, rows: Rows) -> None:
    """Make the class match the rows."""
    result = client.batch.update_objects(NAME, rows, uuid="sku", upsert=True, delete_missing="all", progress=False)
    assert result.updated <= len(rows) // 100 + 1, result


def create_each(client: Any, rows: Rows) -> None:
    """Store each row with a request of its own."""
    for row in rows:
        client.data_object.create(_properties(row), NAME, _uuid(row), row["vector"])


def import_by_v4(client: Any, rows: Rows) -> None:
    """Store all rows with weaviate-client 4."""
    collection = client.collections.use(NAME)
    with collection.batch.fixed_size(batch_size=500) as batch:
        for row in rows:
            batch.add_object(_properties(row), uuid=_uuid(row), vector=row["vector"])
    assert not collection.batch.failed_objects


def sync_by_v4(client: Any, rows: Rows) -> None:
    """Make the class match the rows by a hand-written diff. It compares no vectors, and replaces changed objects."""
    collection = client.collections.use(NAME)
    stored = {each.properties["sku"]: each for each in collection.iterator(cache_size=1000)}
    changed = [row for row in rows if getattr(stored.pop(row["sku"], None), "properties", None) != _properties(row)]
    if changed:
        make = import_module("weaviate.classes.data").DataObject
        answer = collection.data.insert_many([make(_properties(row), _uuid(row), row["vector"]) for row in changed])
        assert not answer.has_errors
    if missing := [each.uuid for each in stored.values()]:
        collection.data.delete_many(import_module("weaviate.classes.query").Filter.by_id().contains_any(missing))


OF_V4: dict[str, Callable[[Any, Rows], None]] = {call.__name__: call for call in (import_by_v4, sync_by_v4)}
CALLS = OF_V4 | {call.__name__: call for call in (import_rows, sync, create_each)}


def main() -> None:
    """Connect, build the rows, and time one call."""
    warnings.simplefilter("ignore")
    call, url, grpc_port, size, edition = sys.argv[1:]
    weaviate = import_module("weaviate")
    if call in OF_V4:
        client = weaviate.connect_to_local(
            "127.0.0.1", int(url.rpartition(":")[2]), int(grpc_port), skip_init_checks=True
        )
    else:
        client = weaviate.Client(url)
    rows = products(int(size), int(edition))
    with client:
        wall, cpu = time.perf_counter(), time.process_time()
        CALLS[call](client, rows)
        print(time.perf_counter() - wall, time.process_time() - cpu)


if __name__ == "__main__":
    main()
