"""A repeated import stores nothing twice, and with `if_exists="skip"` sends only the new rows."""

import asyncio
import datetime

import pydantic
import pytest

import weaviate
from tests.support.stand_ins import client_behind
from tests.support.tools import generated_module
from tests.unit.files.inputs import FORMS, IDS, written
from weaviate.connect.transport import Response
from weaviate.exceptions import UnexpectedStatusCodeException


@pytest.mark.parametrize("form", FORMS)
def test_rows_that_exist_are_skipped(books, form):
    books.load(written([{"isbn": "a", "title": "old"}], form, books.folder), uuid="isbn")
    rows = [{"isbn": isbn, "title": "new"} for isbn in "abcde"]

    result = books.load(written(rows, form, books.folder), uuid="isbn", if_exists="skip")

    assert (result.stored, result.skipped, books.column("title")) == (4, 1, ["new"] * 4 + ["old"])


def test_a_failed_row_keeps_its_index_and_line_among_skipped_ones(books):
    books.create(pages="int", key="uuid")
    books.load([{"id": IDS[0]}])
    path = books.file("a.csv", f"id,pages,key\n{IDS[0]},1,\n{IDS[1]},many,\n{IDS[2]},3,none\n,4,\n")

    result = books.load(path, if_exists="skip")

    assert [(item.index, item.line) for item in result.failed] == [(1, 3), (2, 4), (3, 5)]
    assert "the row has no uuid" in result.failed[2].reason


@pytest.mark.stress
def test_a_later_row_replaces_one_that_the_same_import_has_stored(books):
    books.create(title="text")
    books.client.batch.configure(batch_size=1, dynamic=False, num_workers=1, callback=None)

    def rows():
        yield from ({"id": IDS[0], "title": "x" * 2**20} for _ in range(20))  # too large to wait for the last row
        yield {"id": IDS[0], "title": "last"}

    result = books.load(rows(), if_exists="skip")

    assert (result.skipped, books.column("title")) == (0, ["last"])


def test_rows_that_repeat_an_id_are_skipped_one_by_one(books):
    books.load(books.file("a.csv", "id,item\n7,tea\n"))

    result = books.load(books.file("a.csv", "id,item\n7,tea\n7,milk\n"), if_exists="skip")

    assert (result.stored, result.skipped, books.column("item")) == (1, 1, ["milk", "tea"])


def test_a_file_that_gets_a_second_row_for_an_id_loses_none(books):
    books.load(books.file("a.csv", "id,item\n7,tea\n"))

    books.load(books.file("a.csv", "id,item\n7,tea\n7,milk\n"))

    assert books.column("item") == ["milk", "tea"]


@pytest.mark.parametrize("form", ["dicts", "generator", "pandas", "csv"])
def test_the_function_for_vectors_sees_only_new_rows(books, form):
    books.load([{"id": IDS[0], "title": "a"}])
    rows, embedded = [{"id": IDS[0], "title": "a"}, {"id": IDS[1], "title": "bb"}], []

    def embed(row):
        embedded.append(row["title"])
        return [len(row["title"]), 1]

    books.load(written(rows, form, books.folder), vector=embed, if_exists="skip")

    assert (embedded, books.objects()[IDS[1]]["vector"]) == (["bb"], [2, 1])


@pytest.mark.parametrize("form", ["dicts", "generator", "csv"])
def test_skipping_needs_a_key(books, form):
    with pytest.raises(ValueError, match=r"rows need a key .* uuid=\"isbn\""):
        books.load(written([{"title": "a"}], form, books.folder), if_exists="skip")

    assert not books.client.schema.exists("Book")


def test_uuids_are_looked_up_in_bulk_and_a_refused_look_up_is_no_answer():
    methods, refused = [], []

    def respond(request, send):
        methods.append(request.method)
        is_read = request.method == "HEAD" or request.target.endswith(("Search", "graphql"))
        return Response(403, {}, b"") if refused and is_read else send(request)

    rows = [{"n": number} for number in range(300)]
    with client_behind(respond) as client:
        client.batch.import_objects(rows, "Book", uuid="n")
        methods.clear()

        assert client.batch.import_objects(rows, "Book", uuid="n", if_exists="skip").skipped == 300
        assert len(methods) <= 10
        refused.append(True)
        with pytest.raises(UnexpectedStatusCodeException, match="403"):
            client.batch.import_objects(rows, "Book", uuid="n", if_exists="skip")


def test_skipping_with_asyncio():
    async def rows():
        for uuid in IDS:
            yield {"id": uuid}

    async def run():
        async with weaviate.AsyncClient(":memory:") as client:
            await client.batch.import_objects([{"id": IDS[1]}], "Book")
            return await client.batch.import_objects(rows(), "Book", if_exists="skip")

    result = asyncio.run(run())

    assert (result.stored, result.skipped) == (3, 1)


def test_a_misspelled_option_is_named(books):
    with pytest.raises(TypeError, match="no argument 'progres', did you mean 'progress'"):
        books.load([{"isbn": "a"}], progres=False)
    with pytest.raises(ValueError, match='"replace" or "skip", \'ignore\' was given'):
        books.load([{"isbn": "a"}], if_exists="ignore")


def test_a_set_of_a_model_has_the_same_order_in_every_process(client):
    class Shift(pydantic.BaseModel):
        tags: set[str]
        starts: set[datetime.datetime]

    tags = ["moon", "reef", "salt", "sea", "tide", "wave", "wind"]
    shift = Shift(tags=tags, starts={datetime.datetime(2026, month, 1, tzinfo=datetime.UTC) for month in range(1, 7)})
    starts = list(shift.model_dump()["starts"])  # their order is fixed already, and stored uuids depend on it

    for row in shift, {"tags": tags, "starts": starts}:
        client.batch.import_objects([row], "Shift", uuid="content")

    assert [item["properties"]["tags"] for item in client.data_object.iterate("Shift")] == [tags]


@pytest.mark.stress
@pytest.mark.each_commit
def test_a_set_for_a_typed_class_has_the_same_order_in_every_process(client, tmp_path):
    properties = [{"name": "tags", "dataType": ["text[]"]}, {"name": "hours", "dataType": ["int[]"]}]
    module = generated_module(tmp_path / "shifts.py", {"classes": [{"class": "Shift", "properties": properties}]})
    client.schema.ensure(module)
    tags = ["moon", "reef", "salt", "sea", "tide", "wave", "wind"]
    hours = {9, 16, 2}  # their order is fixed already, and stored uuids depend on it

    for row in module.Shift(tags=set(tags), hours=hours), module.Shift(tags=tags, hours=list(hours)):
        client.batch.import_objects([row], module.Shift, uuid="content")
    client.data_object.create({"tags": frozenset(tags), "hours": hours}, module.Shift)

    stored = [(shift.tags, shift.hours) for shift in client.data_object.iterate(module.Shift)]
    assert stored == [(tags, list(hours))] * 2
