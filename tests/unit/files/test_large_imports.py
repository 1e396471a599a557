"""What an import holds at once is bounded in bytes, and its time is linear in the number of keys."""

import json
import subprocess
import sys
import time
import tracemalloc

import httpx2
import pandas as pd
import pyarrow as pa
import pyarrow.parquet as pq
import pytest

import weaviate

MEGABYTE = 10**6
ROWS = 60


def answer(request):
    """Act as a server without classes that keeps nothing."""
    if request.url.path == "/v1/meta":
        return httpx2.Response(200, json={"version": "1.30.0", "modules": {}})
    if (request.method, request.url.path) == ("POST", "/v1/batch/objects"):
        return httpx2.Response(
            200, json=[{"id": it["id"], "result": {}} for it in json.loads(request.content)["objects"]]
        )
    return httpx2.Response(200 if request.method == "POST" or "ready" in request.url.path else 404, json={})


@pytest.fixture
def client():
    with weaviate.Client("http://127.0.0.1:1", transport=httpx2.MockTransport(answer)) as client:
        client.batch.configure(batch_size=100, num_workers=1, max_bytes=MEGABYTE, dynamic=False)
        yield client


def pages():
    return (str(number).ljust(MEGABYTE, "x") for number in range(ROWS))


def parquet_file(folder):
    pq.write_table(pa.table({"body": list(pages())}), folder / "a.parquet", row_group_size=10)
    return folder / "a.parquet"


SOURCES = {
    "generator": lambda _: ({"body": page} for page in pages()),
    "generator of nested rows": lambda _: ({"scan": {"pages": [page]}} for page in pages()),
    "parquet": parquet_file,
    "arrow": lambda _: pa.table({"body": list(pages())}),
    "pandas": lambda _: pd.DataFrame({"body": pd.array(list(pages()), "string[pyarrow]")}),
}


@pytest.mark.parametrize("kind", SOURCES)
@pytest.mark.stress
def test_only_a_few_large_rows_are_in_memory(client, tmp_path, kind):
    source = SOURCES[kind](tmp_path)
    client.batch.import_objects(pa.table({"body": ["loads the modules"]}), "Scan")

    tracemalloc.start()
    try:
        result = client.batch.import_objects(source, "Scan")
        peak = tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()

    assert result.stored == ROWS
    assert peak < 45 * MEGABYTE


@pytest.mark.tools
def test_a_parquet_file_does_not_load_pandas(tmp_path):
    pq.write_table(pa.table({"title": ["Tides"], "pages": [12], "price": [9.5]}), tmp_path / "a.parquet")
    program = (
        "import sys, weaviate\n"
        "print(weaviate.Client(':memory:').batch.import_objects(sys.argv[1], 'Book').stored, 'pandas' in sys.modules)"
    )

    assert subprocess.check_output([sys.executable, "-c", program, tmp_path / "a.parquet"]).split() == [b"1", b"False"]


@pytest.mark.stress
def test_each_row_of_a_generator_may_bring_a_new_key(client):
    start = time.process_time()

    result = client.batch.import_objects(({f"feature{number}": "y"} for number in range(3000)), "Sparse")

    assert result.stored == 3000
    assert time.process_time() - start < 10  # it takes 0.3 s, and took many minutes
