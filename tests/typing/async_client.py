"""Types of the asyncio client: awaited results have the types of `Client`. This module is never run."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, assert_type

from gql.client import AsyncClientSession
from weaviate_rest import AsyncRestApi
from weaviate_rest.models import Meta

import weaviate
from tests.typing.typed_library import Article, Author
from weaviate.aio.batch import AsyncBatch
from weaviate.aio.data import AsyncDataObject
from weaviate.aio.query import AsyncGetBuilder
from weaviate.batch.results import FailedItem, ImportResult
from weaviate.classes.queries import Aggregated
from weaviate.responses import BatchDeleteResponse

if TYPE_CHECKING:
    from collections.abc import AsyncIterator


async def a_connected_client() -> None:
    async with weaviate.AsyncClient("http://localhost:8080") as client:
        assert_type(client, weaviate.AsyncClient)
        assert_type(client.data_object, AsyncDataObject)
        assert_type(client.rest, AsyncRestApi)
        assert_type(await client.rest.meta.get(), Meta)
        assert_type(await client.is_ready(), bool)
        assert_type(client.with_options(timeout=5), weaviate.AsyncClient)
    weaviate.AsyncClient("http://localhost:8080", transport=object())  # type: ignore[arg-type]  # pyright: ignore[reportArgumentType]


async def objects(client: weaviate.AsyncClient, uuid: str) -> None:
    assert_type(await client.data_object.create(Article(title="Tides"), uuid=uuid), str)
    assert_type(await client.data_object.get_by_id(uuid, class_name="Article"), dict[str, Any] | None)
    assert_type(await client.data_object.get_by_id(uuid, class_name=Article), Article | None)
    assert_type(await client.data_object.get(class_name=Article, limit=5), list[Article])
    assert_type(client.data_object.iterate(Article), "AsyncIterator[Article]")
    assert_type([article async for article in client.data_object.iterate("Article")], list[dict[str, Any]])


async def batches(client: weaviate.AsyncClient, rows: AsyncIterator[dict[str, Any]]) -> None:
    async with client.batch(batch_size=100, num_workers=2) as batch:
        assert_type(batch, AsyncBatch)
        assert_type(await batch.add_data_object({"title": "Tides"}, "Article"), str)
        assert_type(await batch.add_data_object(Article(title="Tides")), str)
        await batch.add_data_object({"title": "Tides"})  # type: ignore[call-overload]  # pyright: ignore[reportCallIssue]
    assert_type(await batch.flush(), int | None)
    assert_type(batch.failed_objects, list[FailedItem])
    assert_type(await client.batch.import_objects(rows, "Article"), ImportResult)
    assert_type(await client.batch.import_objects([Article(title="Tides")], Article), ImportResult)
    assert_type(await client.batch.delete_objects(Article, Article.title == "Tides"), BatchDeleteResponse)
    async with client.graphql.session() as session:
        assert_type(session, AsyncClientSession)


async def queries(client: weaviate.AsyncClient) -> None:
    builder = client.query.get("Article", ["title"]).with_limit(5)
    assert_type(builder, AsyncGetBuilder)
    assert_type(await builder.do(), dict[str, Any])

    articles = client.query.get(Article, [Article.title]).with_where(Article.title == "Tides").with_limit(5)
    authors = client.query.get(Author, [Author.name])
    assert_type(await articles.do(), list[Article])
    assert_type(await client.query.multi_get((articles, authors)).do(), tuple[list[Article], list[Author]])
    assert_type(await client.query.aggregate(Article).with_meta_count().do(), list[Aggregated[Article]])
