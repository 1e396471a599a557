"""Calls for the modules and stubs of the last release. Type checkers report the marked lines, and no other."""

from datetime import UTC, datetime
from typing import assert_type

from library import Article, AsyncTypedClient, Author, TypedClient

from weaviate.classes import Selectable, TypedGet, unchecked


def search(client: TypedClient) -> None:
    query = client.query.get(Article, [Article.title, Article.has_authors.on(Author).name])
    query = query.with_where((Article.word_count > 10) & (Article.published_at < datetime.now(UTC)))
    for hit in query.with_bm25("sea", [Article.title]).with_additional(Article.additional.score).do():
        assert_type(hit.title, str | None)
        print(hit.additional.score, hit.uuid)
        print(hit.titel)  # mistake
    query.with_hybrid("sea", alpha=0.5, properties=["title^2"]).with_sort(Article.title.asc()).with_limit(3)
    query.with_where({"path": ["title"], "operator": "Equal", "valueText": "sea"})
    query.with_where(Article.word_count > "many")  # mistake


def annotated(client: TypedClient) -> list[Article]:
    fields: list[Selectable[Article]] = [Article.title]
    query: TypedGet[Article] = client.query.get(Article, fields).with_near_text("sea")
    return list(query.do())


def by_name(client: TypedClient, name: str) -> None:
    response = client.query.get("Article", ["title"]).with_additional("id").with_bm25("sea", ["title"]).do()
    print(response["data"]["Get"]["Article"][0]["title"])
    print(response["data"]["Get"]["Article"][0]["titel"])  # mistake
    client.query.get(unchecked(name), [unchecked(name)]).with_limit(1).do()
    client.query.aggregate("Article").with_meta_count().do()
    client.query.get("Article").with_where({"path": ["titel"], "operator": "Equal", "valueText": "sea"})  # mistake
    client.query.get("Artikel", ["title"])  # mistake
    client.query.get("Article", ["titel"])  # mistake


def write(client: TypedClient) -> None:
    client.data_object.create(Article(title="Tides"))
    client.data_object.create({"title": "Tides"}, "Article")
    client.data_object.create({"titel": "Tides"}, "Article")  # mistake
    client.batch.delete_objects(Article, Article.title == "Tides", exact=True)
    for article in client.data_object.iterate(Article, properties=[Article.title]):
        assert_type(article.title, str | None)


async def search_async(client: AsyncTypedClient) -> None:
    for hit in await client.query.get(Article, [Article.title]).with_near_vector([1.0]).do():
        assert_type(hit.title, str | None)
        print(hit.titel)  # mistake
