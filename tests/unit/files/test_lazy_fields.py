"""pydantic makes an iterator of a field of the type `Iterable`. A job stores its items, though it reads a row twice."""

from collections.abc import Iterable
from typing import Annotated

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
