"""Rows of generators and functions are sent together, and give the same objects as one by one."""

import asyncio

import numpy as np
import pandas as pd
import pytest

import weaviate
from weaviate.files.import_report import RecordError
from weaviate.files.rows import Layout, Part
from weaviate.files.sources.base_source import Source
from weaviate.files.sources.dialects import PythonValues
from weaviate.util import generate_uuid5


@pytest.mark.parametrize("has_function", [False, True])
def test_a_generator_and_its_functions_share_their_buffers(books, has_function):
    vector, row = np.ones(2), {"parts": [{"pages": [0]}]}

    def rows():
        for number in range(60):
            vector[0] = row["parts"][0]["pages"][0] = number
            yield row if has_function else row | {"vector": vector}

    books.load(
        rows(), uuid=lambda _: generate_uuid5(int(vector[0])), vector=(lambda _: vector) if has_function else None
    )

    found = {uuid: (item["vector"], item["properties"]["parts"]) for uuid, item in books.objects().items()}
    assert found == {generate_uuid5(number): ([number, 1], [{"pages": [number]}]) for number in range(60)}


@pytest.mark.parametrize("source", [list, iter, pd.DataFrame])
def test_rows_before_the_error_of_a_function_are_stored(books, source):
    with pytest.raises(ZeroDivisionError):
        books.load(source([{"n": 1}, {"n": 2}, {"n": 0}, {"n": 3}]), vector=lambda row: [1 / row["n"]])

    assert books.column("n") == [1, 2]


@pytest.mark.parametrize(("error", "stored"), [(OSError, 5), (asyncio.CancelledError, 0)])
def test_rows_before_the_end_of_an_async_generator_are_counted(error, stored):
    async def rows():
        for number in range(5):
            yield {"title": str(number)}
        raise error

    async def load():
        async with weaviate.AsyncClient(":memory:") as client:
            with pytest.raises(error) as caught:
                await client.batch.import_objects(rows(), "Book")
            return caught.value.result

    result = asyncio.run(load())

    assert (result.read, result.stored, len(result.failed)) == (5, stored, 5 - stored)


def test_a_row_that_its_source_could_not_read_fails_beside_a_function(books):
    class DamagedSource(Source):
        layout = Layout(dialect=PythonValues())

        def parts(self, size, vectors):
            yield Part([{"title": "Tides"}, RecordError("damaged", "x"), {"title": "Waves"}])

    result = books.load(DamagedSource(), vector=lambda _: [0.5, 1.5])

    assert [(item.index, item.reason.endswith("damaged")) for item in result.failed] == [(1, True)]
    assert books.column("title") == ["Tides", "Waves"]
