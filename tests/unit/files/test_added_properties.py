"""An update changes only what it was given, and says when it adds a property."""

import pydantic
import pytest

import weaviate
from tests.typing.typed_library import Article
from tests.unit.files.inputs import CHECKSUM, FORMS, IDS, Library, update, written
from weaviate.util import generate_uuid5

A, B = IDS[:2]
META = {"name": "meta", "dataType": ["object"], "nestedProperties": [{"name": "page", "dataType": ["int"]}]}


@pytest.fixture
def strict(tmp_path):
    with weaviate.Client(":memory:", additional_config=weaviate.Config(validation="schema")) as client:
        client.batch.configure(raise_on_error=False)
        client.data_object.create({"status": "live"}, "Book", A)
        client.schema.property.create("Book", META)
        yield Library(client, tmp_path)


@pytest.mark.parametrize("form", FORMS)
def test_a_misspelled_name_is_reported_once_from_every_source(books, form, caplog):
    books.load([{"id": A, "status": "live"}])

    update(books, written([{"id": A, "staus": "archived"}] * 2, form, books.folder))

    assert caplog.text.count("Book has no property") == 1
    assert "staus (did you mean 'status'?)" in caplog.text


def test_the_changes_for_a_filter_are_reported_also_in_a_dry_run(books, caplog):
    books.load([{"id": A, "status": "live"}])

    update(books, {"staus": "archived"}, all_objects=True, dry_run=True)

    assert "Book has no property staus (did you mean 'status'?)" in caplog.text


def test_a_nested_name_a_later_row_and_a_new_key_are_reported(books, caplog):
    books.client.schema.create_class({"class": "Book", "properties": [META]})
    rows = [{"sku": "a", "meta": {"page": 1}}, {"sku": "a", "meta": {"pages": 2}}, {"sku": "a", "note": "late"}]

    update(books, iter(rows), uuid="sku", upsert=True)

    for text in "no property sku.", "no property 'meta.pages', did you mean 'page'?", "note. The server adds":
        assert text in caplog.text


def test_a_typed_object_with_a_property_that_the_server_lacks_is_reported(books, caplog):
    books.client.data_object.create({"title": "Tides"}, "Article", A)
    article = books.client.data_object.get_by_id(A, class_name=Article)
    article.word_count = 3

    books.client.batch.update_objects(Article, [article])

    assert "Article has no property 'wordCount'" in caplog.text


@pytest.mark.parametrize("form", ["dicts", "generator", "pandas", "csv"])
def test_with_validation_the_row_fails_and_the_class_stays(strict, form):
    before = strict.client.schema.get("Book")

    result = update(strict, written([{"id": A, "staus": CHECKSUM}], form, strict.folder))

    (failed,) = result.failed
    assert "Book has no property 'staus', did you mean 'status'" in failed.reason
    assert strict.client.schema.get("Book") == before


@pytest.mark.parametrize("changes", [{"staus": "archived"}, {"meta": {"pages": 2}}])
def test_with_validation_an_update_by_a_filter_raises(strict, changes):
    with pytest.raises(ValueError, match="Book has no property"):
        update(strict, changes, all_objects=True)

    assert strict.contents()[A][0] == {"status": "live"}


def test_with_validation_an_upsert_adds_neither_its_key_nor_a_default(strict):
    class Row(pydantic.BaseModel):
        sku: str
        note: str = "new"

    assert update(strict, [{"sku": "a", "status": "new"}], uuid="sku", upsert=True).created == 1
    (failed,) = update(strict, [Row(sku="b")], uuid="sku", upsert=True).failed

    assert "Book has no property 'note'" in failed.reason
    assert list(strict.types()) == ["status", "meta"]


@pytest.mark.parametrize("uuid", [None, "id", lambda row: generate_uuid5(row["id"])])
@pytest.mark.parametrize(
    ("types", "kept"), [(None, 7), ({"title": "text", "sourceId": "int"}, 7), ({"title": "text"}, None)]
)
def test_an_upsert_writes_the_id_only_to_a_class_that_has_a_place_for_it_or_is_new(books, uuid, types, kept):
    if types:
        books.create(**types)

    update(books, [{"id": 7, "title": "Lamp"}], uuid=uuid, upsert=True)

    assert (books.column("sourceId"), "sourceId" in books.types()) == ([kept], kept is not None)


@pytest.fixture
def named(books):
    vectors = {name: {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"} for name in ("title", "body")}
    books.client.schema.create_class({"class": "Book", "vectorConfig": vectors})
    books.load([{"id": A, "vectors": {"title": [1, 1], "body": [2, 2]}}])
    return books


@pytest.mark.parametrize("form", FORMS[:6])
def test_the_vectors_of_a_row_are_its_named_vectors(named, form):
    update(named, written([{"id": A, "vectors": {"title": [3.0, 4.0]}}], form, named.folder))

    assert (named.objects()[A]["vectors"], named.objects()[A]["properties"]) == ({"title": [3, 4], "body": [2, 2]}, {})


def test_vectors_in_a_cell_and_for_a_filter(named):
    update(named, named.file("a.csv", f'id,vectors\n{A},"{{""title"": [3, 4]}}"\n'))
    update(named, {"vectors": {"body": [5, 6]}}, all_objects=True)

    assert (named.objects()[A]["vectors"], named.objects()[A]["properties"]) == ({"title": [3, 4], "body": [5, 6]}, {})


def test_an_upsert_creates_a_class_with_the_named_vectors(books):
    update(books, [{"id": A, "vectors": {"title": [3, 4]}}], upsert=True)

    assert books.objects()[A]["vectors"] == {"title": [3, 4]}


def test_an_import_into_a_new_class_keeps_vectors_as_a_property_and_so_does_an_update(books):
    with pytest.raises(ValueError, match="vector='vectors'"):
        books.load([{"id": A, "vectors": {"wind": [1, 2]}}])
    books.load([{"id": A, "vectors": {"wind": [1, 2]}}], rename={"vectors": "vectors"})
    update(books, [{"id": A, "vectors": {"wind": [3, 4]}}])

    assert books.column("vectors") == [{"wind": [3, 4]}]
