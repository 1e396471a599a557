"""A field of a pydantic model can hold an iterator. A job stores its items, though it reads a row twice."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Annotated, Any

import pytest
from pydantic import BaseModel, Field, PlainSerializer, computed_field


class Plain(BaseModel):
    title: str
    tags: Iterable[str]


class Serialized(BaseModel):
    title: str
    tags: Annotated[Iterable[str], PlainSerializer(list)]


class Computed(BaseModel):
    title: str
    words: Iterable[str] = Field(exclude=True, alias="tags")

    @computed_field
    @property
    def tags(self) -> Iterable[str]:
        return (word for word in self.words)


class Series(BaseModel):
    volumes: list[Plain]


@pytest.mark.parametrize("source", [list, iter])
@pytest.mark.parametrize("model", [Plain, Serialized, Computed])
def test_an_import_stores_the_items(books, model, source):
    books.load(source([model(title="Tides", tags=["sea", "moon"])]), uuid="title")

    assert books.column("tags") == [["sea", "moon"]]


@pytest.mark.parametrize("upsert", [False, True])
@pytest.mark.parametrize("model", [Plain, Serialized])
def test_an_update_stores_the_items(books, model, upsert):
    books.load([{"title": "Tides", "tags": ["sea"]}], uuid="title")

    books.client.batch.update_objects("Book", [model(title="Tides", tags=["moon"])], uuid="title", upsert=upsert)

    assert books.column("tags") == [["moon"]]


def test_a_nested_model_keeps_its_items(books):
    books.load([Series(volumes=[Plain(title="Tides", tags=["sea"])])])

    assert books.column("volumes") == [[{"title": "Tides", "tags": ["sea"]}]]


def test_a_second_write_of_a_model_has_the_items_too(books):
    book = Plain(title="Tides", tags=["sea"])

    uuid = books.client.data_object.create(book, "Book")
    books.client.data_object.replace(book, "Book", uuid)

    assert books.column("tags") == [["sea"]]


def test_an_invalid_item_fails_its_row(books):
    result = books.load([Plain(title="Tides", tags=["sea", 7, "moon"]), Plain(title="Eels", tags=["mud"])])

    assert "Input should be a valid string" in result.failed[0].reason
    assert books.column("tags") == [["mud"]]


class Open(BaseModel, extra="allow"):
    title: str


class Untyped(BaseModel):
    title: str
    tags: Any


class UntypedSerialized(BaseModel):
    title: str
    tags: Annotated[Any, PlainSerializer(list)]


class Listed(BaseModel):
    title: str
    tags: list[str] = []


@dataclass(frozen=True)
class Shelf:
    tags: Any


@pytest.mark.parametrize("model", [Open, Untyped, UntypedSerialized])
def test_a_field_without_a_type_keeps_the_items_of_its_iterator(books, model):
    books.load([model(title="Tides", tags=map(str.lower, ["Sea", "Moon"]))], uuid="title")
    imported = books.column("tags")
    books.client.batch.update_objects("Book", [model(title="Tides", tags=iter(["mud"]))], uuid="title")

    assert (imported, books.column("tags")) == ([["sea", "moon"]], [["mud"]])


@pytest.mark.filterwarnings("ignore:Pydantic serializer warnings")
def test_a_generator_that_was_assigned_to_a_list_field_keeps_its_items(books):
    book = Listed(title="Tides", tags=["Sea"])
    book.tags = (tag.lower() for tag in book.tags)

    books.load([book])

    assert books.column("tags") == [["sea"]]


@pytest.mark.parametrize("outer", [list, tuple, iter])
@pytest.mark.parametrize("inner", [dict, Shelf])
def test_an_iterator_deep_in_a_field_keeps_its_items(books, outer, inner):
    books.load([Open(title="Tides", shelves=outer([inner(tags=iter(["sea"]))]))])

    assert books.column("shelves") == [[{"tags": ["sea"]}]]


def test_an_iterator_that_raises_fails_its_row(books):
    result = books.load([Untyped(title="Tides", tags=map(int, ["1", "x", "3"])), Untyped(title="Eels", tags=[4])])

    assert "invalid literal" in result.failed[0].reason
    assert books.column("title") == ["Eels"]


def test_an_iterator_that_raises_in_a_serializer_fails_its_row(books):
    rows = [UntypedSerialized(title="Tides", tags=map(int, ["1", "x", "3"])), UntypedSerialized(title="Eels", tags=[4])]

    result = books.load(rows)

    assert "invalid literal" in result.failed[0].reason
    assert books.column("title") == ["Eels"]


class Counted(BaseModel):
    words: Any = Field(exclude=True, alias="tags")

    @computed_field
    @property
    def tags(self) -> list[str]:
        return list(self.words)


@pytest.mark.parametrize("inner", [UntypedSerialized, Counted])
def test_an_iterator_that_a_function_of_a_nested_model_reads_keeps_its_items(books, inner):
    class Outer(BaseModel):
        volumes: list[inner]

    books.load([Outer(volumes=[inner(title="Tides", tags=iter(["sea"]))])])

    assert [volume["tags"] for [volume] in books.column("volumes")] == [["sea"]]


def test_an_update_calls_no_unused_computed_field_of_a_model_with_a_nested_one(books):
    class Outer(BaseModel):
        title: str
        volume: Listed

        @computed_field
        @property
        def price(self) -> float:
            raise ValueError("the shop is closed")

    books.load([{"title": "Tides", "volume": {"title": "One"}}], uuid="title")

    books.client.batch.update_objects("Book", [Outer(title="Tides", volume=Listed(title="Two"))], uuid="title")

    assert [volume["title"] for volume in books.column("volume")] == ["Two"]
