"""Calls that new users try either work, or raise an error that names the fix."""

import re

import pytest

import weaviate
from tests.typing.typed_library import Article, Author
from weaviate.local import HashingVectorizer

UUID = "00000000-0000-0000-0000-000000000001"


def with_properties(properties):
    return lambda client: client.schema.create_class({"class": "Article", "properties": properties})


MISTAKES = {
    "concepts": lambda client: client.query.get("Article").with_near_text({"query": "sea"}),
    "operator, path": lambda client: client.query.get("Article").with_where({"title": "Tides"}),
    "list the properties": lambda client: client.query.get("Article", ["*"]),
    "without quotes": lambda client: client.query.get("Article", [Article.title]),
    "agg.mean": lambda client: client.query.aggregate(Article).with_fields("wordCount { mean }"),
    "takes metrics": lambda client: client.query.aggregate(Article).with_fields(Article.word_count),
    "batch.import_objects": lambda client: client.data_object.create([{}], "Article"),
    "generate_uuid5": lambda client: client.data_object.create({}, "Article", uuid="17"),
    "use class_name=": lambda client: client.data_object.delete("Article", UUID),
    "order of the arguments": lambda client: client.batch.import_objects("Article", [{}]),
    "one vector for each row": lambda client: client.batch.import_objects([{}], "Article", vector=[1, 2]),
    "each uuid to its row": lambda client: client.batch.import_objects([{}], "Article", uuid=[UUID]),
    'use {"name": "title"': with_properties(["title"]),
    'use [{"name": "title"': with_properties({"title": "text"}),
    'use the names "text"': with_properties([{"name": "title", "dataType": [str]}]),
    "HashingVectorizer()": lambda _: weaviate.Client(":memory:", vectorizer=HashingVectorizer),
    "ModelVectorizer(name)": lambda _: weaviate.Client(":memory:", vectorizer="all-MiniLM-L6-v2"),
}


@pytest.mark.parametrize("fix", MISTAKES)
def test_the_error_names_the_fix(weaviate_local, fix):
    with pytest.raises((TypeError, ValueError), match=re.escape(fix)):
        MISTAKES[fix](weaviate_local)


def test_a_typed_property_names_a_reference(weaviate_local):
    client = weaviate_local
    article, first, second = Article(), Author(name="Carson"), Author(name="Cousteau")
    for each in (article, first, second):
        client.data_object.create(each)
    client.schema.property.create(Article, {"name": "hasAuthors", "dataType": ["Author"]})

    client.data_object.reference.add(article, Article.has_authors, first)
    with client.batch as batch:
        batch.add_reference(article, Article, Article.has_authors, second)

    [found] = client.query.get(Article, [Article.has_authors.on(Author).name]).do()
    assert [author.name for author in found.has_authors] == ["Carson", "Cousteau"]
