"""Where auto-schema is off, an import changes the schema only if the user asks for it."""

import pandas as pd
import pytest

import weaviate
from tests.support.servers import NEWEST

CHECKSUM = "ab" * 16
BOOK = {"class": "Book", "properties": [{"name": "title", "dataType": ["text"]}]}


@pytest.fixture
def strict(server):
    with weaviate.Client(server(NEWEST, {"AUTOSCHEMA_ENABLED": "false"}).url) as client:
        client.schema.delete_all()
        yield client


@pytest.mark.parametrize("classes", [[], [BOOK]])
def test_rows_create_nothing(strict, classes):
    for definition in classes:
        strict.schema.create_class(definition)
    before = strict.schema.get()

    result = strict.batch.import_objects([{"title": "Tides", "hash": CHECKSUM}], "Book", raise_on_error=False)

    assert (result.read, len(result.failed)) == (1, 1)
    assert strict.schema.get() == before


def test_a_tenant_creates_no_class(strict):
    result = strict.batch.import_objects([{"title": "Tides"}], "Book", tenant="ada", raise_on_error=False)

    assert (result.read, len(result.failed)) == (1, 1)
    assert not strict.schema.exists("Book")


def test_an_index_that_the_class_lacks_is_left_out(strict, caplog):
    strict.schema.create_class(BOOK)

    strict.batch.import_objects(pd.DataFrame({"title": ["Tides"]}).rename_axis("row"), "Book")

    assert [item["properties"] for item in strict.data_object.iterate("Book")] == [{"title": "Tides"}]
    assert "the index 'row' is left out" in caplog.text


def test_detected_types_are_created(strict, tmp_path):
    (tmp_path / "books.csv").write_text("title,pages\nTides,12\n")

    assert strict.batch.import_objects(tmp_path / "books.csv", "Book", detect_types=True).stored == 1


def test_types_that_the_user_has_not_asked_for_create_no_class(strict, tmp_path):
    (tmp_path / "books.csv").write_text("title,pages\nTides,12\n")

    with pytest.raises(weaviate.exceptions.BatchError):
        strict.batch.import_objects(tmp_path / "books.csv", "Book")

    assert not strict.schema.exists("Book")


def test_the_check_leaves_no_trace_where_auto_schema_is_on(client, make_class):
    name = make_class()

    client.batch.import_objects([{"hash": CHECKSUM}], name)

    assert [item["properties"] for item in client.data_object.iterate(name)] == [{"hash": CHECKSUM}]
    assert [item["name"] for item in client.schema.get(name)["properties"]] == ["hash"]
