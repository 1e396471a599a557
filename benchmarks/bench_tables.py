"""The client's CPU time for importing the same rows as dicts, dataframes, Arrow tables and a Parquet file.

Needs the binary of the newest server, as the tests do. All forms are imported in turn, by messages and by the REST API.
"""

import sys
import tempfile
import time
from importlib import import_module
from itertools import product
from pathlib import Path
from statistics import median
from typing import Any

import numpy as np

import weaviate
from benchmarks.harness import print_table
from tests.support import servers
from weaviate.embedded import EmbeddedDB

ROWS, DIMENSIONS, ROUNDS = 5000, 768, 5


def main() -> None:
    """Start a server, and print a row for each form."""
    release = servers.release_for(servers.NEWEST)
    if release is None:
        sys.exit(f"there is no binary of Weaviate {servers.NEWEST}: scripts/servers downloads it")
    with tempfile.TemporaryDirectory() as folder:
        forms = make_forms(Path(folder) / "rows.parquet")
        database = EmbeddedDB(servers.options(release, Path(folder) / "server"))
        database.start()
        try:
            times = {api: measure(database.url, api, forms) for api in ("search", "graphql")}
        finally:
            database.stop()
    rows = [
        [form, *(text for own in times.values() for text in (f"{own[form]:.0f}", f"{own[form] / own['dicts']:.2f}"))]
        for form in forms
    ]
    title = f"{ROWS:,} rows with {DIMENSIONS} floats: client CPU in microseconds per row, medians of {ROUNDS} rounds"
    print_table(["", "messages", "to dicts", "REST", "to dicts"], rows, title)


def make_forms(path: Path) -> dict[str, Any]:
    """Return the same rows in all forms."""
    arrow, polars, parquet = (import_module(name) for name in ("pyarrow", "polars", "pyarrow.parquet"))
    chance = np.random.default_rng(1)
    vectors = chance.standard_normal(ROWS * DIMENSIONS, np.float32)
    table = arrow.table(
        {
            "title": [f"Article {number} about the tides of the North Sea" for number in range(ROWS)],
            "words": range(ROWS),
            "price": chance.random(ROWS),
            "embedding": arrow.FixedSizeListArray.from_arrays(vectors, DIMENSIONS),
        }
    )
    parquet.write_table(table, path)
    return {
        "dicts": table.to_pylist(),
        "pandas": table.to_pandas(),
        "polars": polars.from_arrow(table),
        "Arrow table": table,
        "Parquet file": path,
    }


def measure(url: str, api: Any, forms: dict[str, Any]) -> dict[str, float]:
    """Import all forms in turn, and return the median for each in microseconds of CPU time per row."""
    times: dict[str, list[float]] = {form: [] for form in forms}
    with weaviate.Client(url, additional_config=weaviate.Config(query_api=api)) as client:
        for number, form in product(range(ROUNDS + 1), forms):
            client.schema.create_class({"class": "Imported", "vectorizer": "none", "vectorIndexType": "flat"})
            started = time.process_time()
            result = client.batch.import_objects(forms[form], "Imported", vector="embedding", progress=False)
            seconds = time.process_time() - started
            assert result.stored == ROWS
            client.schema.delete_class("Imported")
            if number:  # the first round is for caches
                times[form].append(1e6 * seconds / ROWS)
    return {form: median(own) for form, own in times.items()}


if __name__ == "__main__":
    main()
