"""The keys that `with_extra_properties` refuses, twin keys in typed writes, and joins with filter dicts."""

import pytest

import weaviate
from tests.support.stand_ins import UUID
from tests.typing import typed_library
from tests.typing.typed_library import Article, Author
from weaviate.classes import any_of, extra_properties, with_extra_properties
from weaviate.exceptions import QueryValueError


@pytest.fixture
def client():
    with weaviate.Client(":memory:") as client:
        client.schema.ensure(typed_library)
        yield client


@pytest.mark.parametrize(
    ("keys", "message"),
    [
        *(([key], "no valid property name") for key in ("", "a b", "a\n", "é", "2nd", "a.b", "a" * 232, 3)),
        *(([key], "reserved") for key in ("id", "Id", "_id", "_additional", "vector", "vectors", "__typename")),
        *(([key], "the property Article.word_count") for key in ("wordCount", "WordCount", "word_count", "wordcount")),
        (["page", "Page"], "collides with the key 'page'"),
    ],
)
def test_a_key_that_could_land_elsewhere_is_refused(keys, message):
    with pytest.raises(ValueError, match=message):
        with_extra_properties(Article(title="Tides"), dict.fromkeys(keys, 1))


@pytest.mark.parametrize("beacon", [f"weaviate://localhost/Author/{UUID}", "b-12", 5])
def test_a_value_that_would_become_a_cross_reference_is_refused(beacon):
    with pytest.raises(ValueError, match="'links' has a dict with the key 'beacon'"):
        with_extra_properties(Article(), {"links": [{"beacon": beacon, "text": "a"}]})


def test_a_row_is_a_dict_and_leaves_its_object_alone(client):
    article = Article(word_count=3)
    row = with_extra_properties(article, {"Page": 1})

    client.data_object.create(row, Article)

    assert (row, article.to_dict(), extra_properties(article)) == ({"wordCount": 3, "page": 1}, {"wordCount": 3}, {})


def test_an_update_does_not_repeat_references(client):
    author = Author(name="Ada")
    client.data_object.create(author)
    client.data_object.create(Article(uuid=UUID, has_authors=[author]))
    row = with_extra_properties(Article(uuid=UUID, has_authors=[author]), {"page": 3})

    client.data_object.update(row, Article)
    client.batch.update_objects(Article, [row])

    [hit] = client.query.get(Article, [Article.has_authors.on(Author)]).with_all_properties().do()
    assert ([each.name for each in hit.has_authors], extra_properties(hit)) == (["Ada"], {"page": 3})


def test_twin_keys_are_refused_unless_their_values_are_equal_or_one_is_none(client):
    with pytest.raises(ValueError, match="'Title' and 'title'"):
        client.data_object.create({"Title": "a", "title": "b"}, Article)
    with pytest.raises(ValueError, match="'WordCount' and 'wordCount'"):
        client.batch.add_data_object({"word_count": 1, "WordCount": 2}, Article)

    for first, second in ("a", "a"), ("a", None), (None, "a"):
        client.data_object.create({"Title": first, "title": second}, Article)


@pytest.mark.parametrize("where", [{"path": ["title"]}, {"operator": "Or", "operands": []}])
def test_a_join_does_not_hide_an_incomplete_dict(where):
    with pytest.raises(QueryValueError, match="operator"):
        any_of([Article.word_count > 1, where])
