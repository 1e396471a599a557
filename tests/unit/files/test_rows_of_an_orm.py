"""The rows of an ORM go in: they have an integer `id`, and a queryset must not block an event loop."""

import asyncio
import json
import runpy

import pytest
from weaviate_codegen.cli import main as codegen

import weaviate
from tests.support.definitions import typed
from tests.unit.files.inputs import FORMS, written
from weaviate.util import generate_uuid5

ROWS = [{"id": 1, "sku": "hammer"}, {"id": 2, "sku": "saw"}]
STORED = {generate_uuid5(row["id"], "Book"): ({"sku": row["sku"]}, None) for row in ROWS}


def generated(folder, *flags, **types):
    schema = folder / "schema.json"
    schema.write_text(json.dumps({"classes": [{"class": "Book", "properties": typed(sku="text", **types)}]}))
    codegen(["classes", *flags, f"--schema={schema}", f"--out={folder / 'shop.py'}"])
    return runpy.run_path(str(folder / "shop.py"))["Book"]


@pytest.fixture(scope="module")
def strict_book(tmp_path_factory):
    return generated(tmp_path_factory.mktemp("strict"), "--strict")


@pytest.fixture(scope="module")
def loose_book(tmp_path_factory):
    return generated(tmp_path_factory.mktemp("loose"))


@pytest.fixture(params=["strict_book", "loose_book"])
def book(request):
    return request.getfixturevalue(request.param)


@pytest.mark.parametrize("form", FORMS)
def test_an_id_without_a_property_is_only_the_key(books, book, form, caplog):
    books.create(sku="text")

    for _ in range(2):
        books.client.batch.import_objects(written(ROWS, form, books.folder), book, uuid="id")

    assert books.contents() == STORED
    assert books.types() == {"sku": "text"}
    assert caplog.text == ""


@pytest.mark.parametrize("class_exists", [True, False])
def test_an_upsert_uses_the_id_as_an_import_does(books, book, class_exists):
    if class_exists:
        books.create(sku="text")

    books.client.batch.update_objects(book, ROWS, uuid="id", upsert=True)

    assert books.contents() == STORED


def test_a_class_that_has_the_id_from_an_earlier_import_keeps_it(books, loose_book):
    books.load(ROWS, uuid="id")

    books.client.batch.import_objects(ROWS, loose_book, uuid="id")

    assert books.objects().keys() == STORED.keys()
    assert books.column("sourceId") == [1, 2]


def test_a_typed_class_with_a_property_for_the_id_stores_it(books):
    book = generated(books.folder, "--strict", sourceId="int", number="int")

    books.client.batch.import_objects(ROWS, book, uuid="id")
    assert books.column("sourceId") == [1, 2]

    books.client.batch.import_objects(ROWS, book, uuid="id", rename={"id": "number"}, if_exists="replace")
    assert books.column("number") == [1, 2]


@pytest.mark.parametrize(
    ("types", "options", "advice", "cure"),
    [
        ({}, {}, 'pass uuid="id".', {"uuid": "id"}),
        ({}, {"uuid": "sku"}, 'pass rename={"id": None}.', {"rename": {"id": None}}),
        ({}, {"uuid": "content"}, 'pass rename={"id": None}.', {"rename": {"id": None}}),
        ({"sourceId": "int"}, {"uuid": "id"}, 'pass uuid="id" and rename={"id": None}.', {"rename": {"id": None}}),
    ],
)
def test_an_error_names_the_column_and_a_cure_that_works(books, strict_book, types, options, advice, cure):
    books.create(sku="text", **types)

    with pytest.raises(ValueError, match="Book has no property for the column 'id'") as raised:
        books.client.batch.import_objects(ROWS, strict_book, **options)
    books.client.batch.import_objects(ROWS, strict_book, **options | cure)

    assert advice in str(raised.value)
    assert [item["properties"].keys() for item in books.objects().values()] == [{"sku"}] * 2


def test_a_class_that_is_not_strict_warns_of_the_column_and_stores_it(books, loose_book):
    with pytest.warns(UserWarning, match="no property for the column 'id'.*uuid=\"id\""):
        books.client.batch.import_objects(ROWS, loose_book)

    assert books.column("sourceId") == [1, 2]


class QuerySet:
    """Like Django's, it has both kinds of iteration, and only one of them is allowed in an event loop."""

    def __len__(self):
        raise RuntimeError("a blocking query")

    def __iter__(self):
        raise RuntimeError("a blocking query")

    async def __aiter__(self):
        for row in ROWS:
            yield row


@pytest.mark.parametrize("options", [{}, {"columns": ["sku"]}, {"progress": True}])
def test_the_async_client_reads_a_queryset_asynchronously(strict_book, options):
    async def main():
        async with weaviate.AsyncClient(":memory:") as client:
            imported = await client.batch.import_objects(QuerySet(), strict_book, uuid="id", **options)
            updated = await client.batch.update_objects(strict_book, QuerySet(), uuid="id", **options)
        return imported.stored, updated.unchanged

    assert asyncio.run(main()) == (2, 2)
