"""`columns=` takes the properties of a typed class."""

import openpyxl
import pytest

from tests.support.definitions import typed
from tests.support.tools import generated_module
from tests.unit.files.inputs import ARROW_FORMS, FORMS, written

TYPES = {"docId": "text", "wordCount": "int", "body": "text", "tags": "text[]"}
DETAILS = {"name": "details", "dataType": ["object"], "nestedProperties": typed(isbn="text")}
SCHEMA = {
    "classes": [
        {"class": "Book", "properties": [*typed(**TYPES), DETAILS]},
        {"class": "Twins", "properties": typed(wordCount="int", word_count="int")},
    ]
}
STORED = {"docId": "a", "wordCount": 7}


@pytest.fixture(scope="module")
def shelf(tmp_path_factory):
    path = tmp_path_factory.mktemp("shelf") / "shelf.py"
    return generated_module(path, SCHEMA, "--strict", "--name=Twins.word_count=words")


@pytest.fixture
def columns(shelf):
    return [shelf.Book.doc_id, shelf.Book.word_count]


@pytest.fixture
def books(books):
    books.create(**TYPES)
    return books


def stored(client, name="Book"):
    return [item["properties"] for item in client.data_object.iterate(name)]


@pytest.mark.parametrize("form", [*FORMS, *ARROW_FORMS, "dataclass", "pydantic"])
@pytest.mark.parametrize("row", [STORED, {"doc_id": "a", "word_count": 7}], ids=["server", "python"])
@pytest.mark.parametrize("call", ["import", "import by name", "content", "upsert"])
def test_a_property_selects_the_column_with_either_of_its_names(books, shelf, columns, form, row, call):
    source = written([row | {"body": "left out"}], form, books.folder)
    options = {"columns": columns, "uuid": "content" if call == "content" else shelf.Book.doc_id}

    if call == "upsert":
        books.client.batch.update_objects(shelf.Book, source, upsert=True, **options)
    else:
        books.client.batch.import_objects(source, "Book" if call == "import by name" else shelf.Book, **options)

    assert stored(books.client) == [STORED]


def test_properties_and_names_select_from_typed_objects(either_client, shelf):
    book = shelf.Book(doc_id="a", word_count=7, tags=["sea"], body="left out")

    either_client.batch.import_objects([book], shelf.Book, columns=["docId", shelf.Book.word_count, shelf.Book.tags])

    assert stored(either_client) == [STORED | {"tags": ["sea"]}]


def test_properties_name_the_columns_of_files_without_a_header(books, shelf, columns):
    workbook = openpyxl.Workbook()
    workbook.active.append(["a", 7])
    workbook.save(books.folder / "rows.xlsx")

    for path in books.file("rows.csv", "a,7\n"), books.folder / "rows.xlsx":
        books.client.batch.import_objects(path, shelf.Book, columns=columns)

    assert stored(books.client) == [STORED, STORED]


@pytest.mark.parametrize("form", FORMS)
def test_a_property_selects_the_column_that_is_renamed_to_it(books, shelf, columns, form):
    source = written([{"Doc Id": "a", "Length": 7, "body": "left out"}], form, books.folder)

    books.client.batch.import_objects(source, shelf.Book, columns=columns, rename={"Length": "wordCount"})

    assert stored(books.client) == [STORED]


@pytest.mark.parametrize("attribute", ["word_count", "words"])
def test_a_property_does_not_select_another_one_with_a_similar_name(books, shelf, attribute):
    row = {"wordCount": 1, "word_count": 2}
    chosen = getattr(shelf.Twins, attribute)

    books.client.batch.import_objects([row], shelf.Twins, columns=[chosen])

    assert stored(books.client, "Twins") == [{chosen.name: row[chosen.name]}]


def test_a_property_of_another_class_is_refused(books, shelf):
    with pytest.raises(ValueError, match=r"Twins\.word_count in columns is of another class"):
        books.client.batch.import_objects([STORED], shelf.Book, columns=[shelf.Twins.word_count])


def test_an_expression_that_is_no_top_level_property_is_refused(books, shelf):
    for expression in shelf.Book.details.isbn, shelf.Book.uuid, shelf.Book.tags.length:
        with pytest.raises(TypeError, match="columns takes only top-level properties of Book"):
            books.client.batch.import_objects([STORED], shelf.Book, columns=[expression])
