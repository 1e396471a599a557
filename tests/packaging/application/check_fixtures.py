"""The fixtures and `serve`, as the tests of an application for weaviate-client 4 use them."""

import pytest
import weaviate_typed
from weaviate_typed.local import serve

from weaviate.classes.config import Configure
from weaviate.classes.query import Rerank
from weaviate.exceptions import WeaviateBaseError

ARTICLES = [{"title": "the tides of the sea"}, {"title": "a history of bread"}]
BY_TEXT = {"name": "Article", "vector_config": Configure.Vectors.text2vec_openai()}


@pytest.mark.parametrize("article", ARTICLES)
def test_each_test_has_an_empty_server_that_searches_by_text(weaviate_v4, article):
    articles = weaviate_v4.collections.create(**BY_TEXT)
    articles.data.insert_many(ARTICLES)

    assert articles.query.near_text(article["title"][-9:]).objects[0].properties == article


async def nearest_to_bread(client):
    articles = await client.collections.create(**BY_TEXT)
    await articles.data.insert_many(ARTICLES)
    return (await articles.query.near_text("bread")).objects[0].properties


@pytest.mark.asyncio
async def test_with_pytest_asyncio(weaviate_v4_async):
    assert await nearest_to_bread(weaviate_v4_async) == ARTICLES[1]


@pytest.mark.anyio
async def test_with_anyio(weaviate_v4_async):
    assert await nearest_to_bread(weaviate_v4_async) == ARTICLES[1]


class TestAnotherVectorizer:
    @pytest.fixture
    def weaviate_local_server(self):
        with serve(vectorizer=lambda texts: [[1, 2] for _ in texts]) as server:
            yield server

    def test_it_makes_the_vectors(self, weaviate_v4):
        articles = weaviate_v4.collections.create(**BY_TEXT)

        id = articles.data.insert(ARTICLES[0])

        assert articles.query.fetch_object_by_id(id, include_vector=True).vector == {"default": [1, 2]}


def test_a_file_outlasts_its_server(tmp_path):
    with serve(tmp_path / "library.db") as server, server.v4_client() as client:
        client.collections.create("Article").data.insert_many(ARTICLES[:1])

    with weaviate_typed.Client(path=tmp_path / "library.db") as client:
        assert client.query.get("Article", ["title"]).do()["data"]["Get"]["Article"] == ARTICLES[:1]


def test_multi_vectors_reranking_and_generation_work_together(weaviate_v4):
    articles = weaviate_v4.collections.create("Article", vector_config=Configure.MultiVectors.self_provided(name="v"))
    for number, article in enumerate(ARTICLES):
        articles.data.insert(article, vector={"v": [[1, number], [1, 0]]})

    found = articles.generate.near_vector(
        [[0, 1]], rerank=Rerank(prop="title", query="sea"), single_prompt="On {title}"
    )

    assert [each.generative.text for each in found.objects] == ["On the tides of the sea", "On a history of bread"]
    with pytest.raises(WeaviateBaseError, match="local mode does not have searches by images"):
        articles.query.near_image("aGk=")
