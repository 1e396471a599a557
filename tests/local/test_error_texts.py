"""Error texts that programs look for. All other texts of local mode may change."""

import pytest

import weaviate
from tests.support.definitions import uid


@pytest.fixture
def client(client: weaviate.Client) -> weaviate.Client:
    client.schema.create_class({"class": "Article", "properties": [{"name": "title", "dataType": ["text"]}]})
    client.data_object.create({"title": "Tides"}, "Article", uid(1))
    return client


def test_the_client_recognizes_an_object_that_exists_by_the_text(client: weaviate.Client) -> None:
    with pytest.raises(weaviate.ObjectAlreadyExistsException):
        client.data_object.create({"title": "Tides again"}, "Article", uid(1))


def test_programs_create_a_class_and_ignore_that_it_already_exists(client: weaviate.Client) -> None:
    with pytest.raises(weaviate.UnexpectedStatusCodeException, match="already exists"):
        client.schema.create_class({"class": "Article"})


def test_programs_recognize_a_missing_property_by_the_text(client: weaviate.Client) -> None:
    answer = client.query.get("Article", ["nothing"]).do()

    assert "Cannot query field" in answer["errors"][0]["message"]


def test_programs_that_page_recognize_the_end_by_the_text(client: weaviate.Client) -> None:
    answer = client.query.get("Article", ["title"]).with_limit(100).with_offset(10_000).do()

    assert "query maximum results exceeded" in answer["errors"][0]["message"]


def test_a_refused_sort_names_the_property_as_it_was_given():
    with weaviate.Client(":memory:") as client:
        client.schema.create_class({"class": "Note", "properties": [{"name": "owner", "dataType": ["uuid"]}]})

        answer = client.query.get("Note", ["owner"]).with_sort({"path": ["owner"], "order": "asc"}).do()

    assert answer["errors"][0]["message"] == "can't sort by 'owner': its data type is uuid"
