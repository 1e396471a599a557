"""A typed object can be given its uuid, and a property can be the key of an import or update."""

import copy
import dataclasses
import json
import pickle
import re
from uuid import UUID as Uuid

import pydantic
import pytest

from tests.support.paths import SCHEMA
from tests.support.stand_ins import UUID
from tests.typing.typed_library import Article, Author, Category, Journal
from weaviate import classes as wv
from weaviate.util import generate_uuid5

OTHER = "00000000-0000-4000-8000-000000000007"


class _NoteProperties(wv.Properties):
    additional = wv.Additional()
    content = wv.Text("content")


class Note(_NoteProperties, wv.Model):
    """As released versions generated it, without a line for `uuid`."""

    __collection__ = "Note"


class _DeviceProperties(wv.Properties):
    additional = wv.Additional()
    uuid = wv.Text("uuid")


class Device(_DeviceProperties, wv.Model):
    __collection__ = "Device"


@pytest.fixture
def client(client):
    client.schema.create(SCHEMA)
    for name, text in ("Note", "content"), ("Device", "uuid"):
        client.schema.create_class({"class": name, "properties": [{"name": text, "dataType": ["text"]}]})
    return client


def stored(client, kind):
    return {item["id"]: item["properties"] for item in client.data_object.iterate(kind.__collection__)}


def in_a_batch(client, item):
    with client.batch as batch:
        batch.add_data_object(item)


WRITES = {
    "create": lambda client, item: client.data_object.create(item),
    "batch": in_a_batch,
    "import": lambda client, item: client.batch.import_objects([item], type(item)),
    "import a stream": lambda client, item: client.batch.import_objects(iter([item]), item.__collection__),
    "upsert": lambda client, item: client.batch.update_objects(type(item), [item], upsert=True),
}


@pytest.mark.parametrize("write", WRITES)
def test_an_object_is_stored_under_its_uuid(write, client, caplog):
    WRITES[write](client, Category(uuid=UUID, name="Sea"))
    WRITES[write](client, Note(uuid=Uuid(OTHER), content="Tides"))

    assert stored(client, Category) == {UUID: {"name": "Sea"}}
    assert stored(client, Note) == {OTHER: {"content": "Tides"}}
    assert [each.message for each in caplog.records if each.name.startswith("weaviate")] == []


@pytest.mark.parametrize("container", [list, iter])
def test_an_import_takes_objects_with_and_without_a_uuid(container, client):
    items = [*(Category(rank=rank) for rank in range(3)), Category(uuid=UUID, rank=3), Category(rank=4)]

    client.batch.import_objects(container(items), Category)

    assert stored(client, Category) == {str(item.uuid): {"rank": item.rank} for item in items}
    assert items[3].uuid == Uuid(UUID)


def test_update_and_replace_find_an_object_by_its_uuid(client):
    client.data_object.create(Category(uuid=UUID, name="Sea"))

    client.data_object.update(Category(uuid=UUID, rank=1))
    assert stored(client, Category) == {UUID: {"name": "Sea", "rank": 1}}
    client.data_object.replace(Category(uuid=UUID, rank=2))
    assert stored(client, Category) == {UUID: {"rank": 2}}


def test_a_reference_needs_no_write_of_its_target_first(client):
    author = Author(uuid=UUID, name="Ada")
    article = Article(uuid=OTHER, has_authors=[author])

    client.data_object.create(author)
    client.data_object.create(article)

    assert client.query.get(Article, [Article.has_authors.on(Author).name]).do()[0].has_authors[0].name == "Ada"


def test_the_uuid_of_a_call_comes_first(client):
    category = Category(uuid=UUID)

    client.data_object.create(category, uuid=OTHER)

    assert list(stored(client, Category)) == [str(category.uuid)] == [OTHER]


def test_an_object_without_a_given_uuid_is_created_anew_each_time(client):
    category = Category(uuid=None, name="Sea")

    assert client.data_object.create(category) != client.data_object.create(category)


def test_an_assigned_uuid_is_kept_by_copies_and_shown(client):
    category = Category(name="Sea")
    category.uuid = UUID

    assert repr(category) == f"Category(uuid='{UUID}', name='Sea')"
    assert client.data_object.create(pickle.loads(pickle.dumps(copy.copy(category)))) == UUID


def test_a_wrong_uuid_is_refused_at_once():
    with pytest.raises(ValueError, match="T-1"):
        Category(uuid="T-1")


@pytest.mark.parametrize("write", ["create", "batch", "import"])
def test_a_property_named_uuid_stays_a_property(write, client):
    device = Device(uuid=UUID)

    WRITES[write](client, device)

    assert stored(client, Device) == {str(device.additional.id): {"uuid": UUID}}
    assert device.additional.id != Uuid(UUID)
    assert repr(device) == f"Device(additional.id='{device.additional.id}', uuid='{UUID}')"


@dataclasses.dataclass
class ArticleRow:
    word_count: int
    title: str


class ArticleModel(pydantic.BaseModel):
    word_count: int
    title: str


def in_a_file(title, folder):
    folder.joinpath("rows.jsonl").write_text(json.dumps({"word_count": 4, "title": title}))
    return folder / "rows.jsonl"


ROWS = {
    "typed objects": lambda title, _: [Article(word_count=4, title=title)],
    "a stream": lambda title, _: iter([Article(word_count=4, title=title)]),
    "the server's names": lambda title, _: [{"wordCount": 4, "title": title}],
    "Python's names": lambda title, _: [{"word_count": 4, "title": title}],
    "dataclasses": lambda title, _: [ArticleRow(4, title)],
    "pydantic models": lambda title, _: [ArticleModel(word_count=4, title=title)],
    "a file": in_a_file,
}


@pytest.mark.parametrize("rows", ROWS)
def test_a_property_gives_the_uuids_of_its_name_without_a_warning(rows, client, tmp_path, caplog):
    client.batch.import_objects([{"wordCount": 4, "title": "First"}], "Article", uuid="wordCount")
    (uuid,) = stored(client, Article)

    client.batch.import_objects(ROWS[rows]("Second", tmp_path), Article, uuid=Article.word_count)
    assert stored(client, Article) == {uuid: {"wordCount": 4, "title": "Second"}}
    client.batch.update_objects(Article, ROWS[rows]("Third", tmp_path), uuid=Article.word_count)
    assert stored(client, Article) == {uuid: {"wordCount": 4, "title": "Third"}}
    assert [each.message for each in caplog.records if each.name.startswith("weaviate")] == []


@pytest.mark.parametrize(
    ("rows", "code"),
    [("typed objects", "row.word_count"), ("dataclasses", "row.word_count"), ("Python's names", 'row["word_count"]')],
)
def test_the_advice_for_other_uuids_fits_the_rows(rows, code, client, tmp_path):
    client.data_object.create(Article(word_count=4))

    with pytest.raises(ValueError, match=re.escape(f"uuid=lambda row: generate_uuid5({code}, ")):
        client.batch.import_objects(ROWS[rows]("Tides", tmp_path), Article, uuid=Article.word_count)

    assert list(stored(client, Article).values()) == [{"wordCount": 4}]


def test_an_object_that_was_read_is_updated_under_its_own_uuid(client):
    client.data_object.create(Category(uuid=UUID, name="Sea"))
    (category,) = client.query.get(Category).do()
    category.rank = 2

    client.batch.update_objects(Category, [category], uuid=Category.name)

    assert stored(client, Category) == {UUID: {"name": "Sea", "rank": 2}}


def test_a_property_named_content_is_a_key_like_any_other(client):
    client.batch.import_objects([Note(content="Tides")], Note, uuid=Note.content)
    client.batch.import_objects([{"key": "Tides"}], "Note", uuid="key", rename={"key": "content"})

    assert list(stored(client, Note).values()) == [{"content": "Tides"}]


@pytest.mark.parametrize(
    ("key", "error", "message"),
    [
        (Journal.title, ValueError, "uuid=Journal.title is of another class: give a property of Article"),
        (Article.has_authors.on(Author).name, TypeError, "must be a property of Article with one value"),
        (Article.tags, TypeError, "must be a property of Article with one value"),
        (Article.uuid, TypeError, "leave uuid out for objects that have their own"),
    ],
    ids=["another class", "behind a reference", "list", "uuid"],
)
def test_a_key_must_be_a_single_value_of_the_class(key, error, message, client):
    with pytest.raises(error, match=message):
        client.batch.import_objects([Article(title="Tides")], Article, uuid=key)
    with pytest.raises(error, match=message):
        client.batch.update_objects("Article", [Article(title="Tides")], uuid=key)


def test_a_typed_class_as_the_namespace_of_a_uuid_stands_for_its_text_and_gives_no_warning():
    assert generate_uuid5("tide", Note) == generate_uuid5("tide", str(Note))
