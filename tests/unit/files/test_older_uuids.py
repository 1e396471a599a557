"""A class that a released version has filled gets no second copy of its rows."""

import json

import pandas as pd
import polars as pl
import pytest

from tests.support.stand_ins import client_behind
from weaviate.util import generate_uuid5


def store(books, content):
    """Store an object under the uuid that all versions derive from this content."""
    uuid = generate_uuid5(json.dumps(sorted(content.items()), separators=(",", ":")), "Book//")
    return books.client.data_object.create({"title": "old"}, "Book", uuid)


@pytest.mark.parametrize(
    ("source", "content"),
    [
        ([{"title": "a", "note": None}], {"title": "a", "note": None}),
        (pl.DataFrame([{"title": "a", "note": None}]), {"title": "a", "note": None}),
        (pd.DataFrame({"title": ["a"]}).rename_axis("row"), {"title": "a"}),
        (pd.DataFrame({"title": ["a"]}).rename_axis("row"), {"title": "a", "row": 0}),
        (pd.DataFrame({"title": ["a"], "pages": [5.0]}), {"title": "a", "pages": 5.0}),
        (("a.jsonl", '{"title": "a", "pages": 5.0}'), {"title": "a", "pages": 5.0}),
        (("a.jsonl", '{"title": "a", "pages": 5.0}'), {"title": "a", "pages": 5}),
        (("a.jsonl", '{"title": "a", "__index_level_0__": 4}'), {"title": "a", "__index_level_0__": 4}),
        (("a.csv", "title,note\na,\\N\n"), {"title": "a", "note": "\\N"}),
        (("a.csv", "title,note\na,\\N\n"), {"title": "a"}),
    ],
)
def test_a_row_keeps_its_uuid(books, source, content):
    books.create(title="text", pages="int")
    uuid = store(books, content)

    books.load(books.file(*source) if isinstance(source, tuple) else source, uuid="content")

    assert (list(books.objects()), books.column("title")) == ([uuid], ["a"])


def test_rows_that_were_one_object_without_their_index(books):
    store(books, {"title": "a"})

    for _ in range(2):
        result = books.load(pd.DataFrame({"title": ["a"] * 3}, pd.Index([1, 2, 1], name="row")), uuid="content")

        assert (books.column("row"), result.replaced) == ([1, 2], 1)


def test_a_row_does_not_take_the_uuid_of_another(books):
    for _ in range(2):
        books.load(books.file("a.csv", "title,note\na,\na,\\N\n"), uuid="content", null="")

    assert books.column("note") == [None, "\\N"]


def test_many_rows_keep_their_uuids(books):
    rows = [{"title": str(number), "note": None} for number in range(10)]
    uuids = {store(books, row) for row in rows[::2]}

    books.load(iter(rows), uuid="content")

    assert (len(books.objects()), uuids - books.objects().keys()) == (10, set())


def test_other_rows_are_not_looked_up():
    targets = []

    def respond(request, send):
        targets.append(request.target.rpartition("/")[2])
        return send(request)

    with client_behind(respond) as client:
        client.data_object.create({"title": "a"}, "Book")
        targets.clear()
        client.batch.import_objects([{"title": "b", "vector": [1.0]}], "Book", uuid="content")

    assert [target for target in targets if not target.startswith("nodes")] == ["Book", "aliases", "BatchObjects"]
