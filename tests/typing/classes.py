"""The types of typed classes. mypy and basedpyright check this file, nothing runs it."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from datetime import datetime
from typing import TYPE_CHECKING, Any, Literal, assert_type
from uuid import UUID

from tests.typing.typed_library import Article, ArticleChapters, ArticleDetails, Author, Category, Journal, verify
from weaviate.classes import Condition, GeoCoordinates, PhoneNumber, Ref, Selectable
from weaviate.classes.expressions import (
    Comparable,
    DateExpression,
    IntExpression,
    ListExpression,
    Occurrence,
    Ordering,
    TextExpression,
    Value,
)
from weaviate.classes.queries import Aggregated, GroupedBy, TypedAggregate, TypedGet
from weaviate.classes.relations import ObjectExpression
from weaviate.gql.aggregate import AggregateBuilder
from weaviate.gql.get import GetBuilder

if TYPE_CHECKING:
    import weaviate

Vectors = Literal["body_vector", "title_vector"]


def properties_of_a_class_are_expressions() -> None:
    assert_type(Article.title, TextExpression[Article])
    assert_type(Article.word_count, IntExpression[Article])
    assert_type(Article.published_at, DateExpression[Article])
    assert_type(Article.tags, ListExpression[Article, str])
    details: ObjectExpression[Article, ArticleDetails] = Article.details  # a subclass has its properties
    assert_type(details.name, str)
    assert_type(Article.details.only(ArticleDetails.isbn), Selectable[Article])
    assert_type(Article.title.length, Comparable[Article, int])
    assert_type(Article.title == "x", Condition[Article])
    assert_type(
        (Article.word_count > 1) & Article.title.like("*") | Article.tags.contains_any(["a"]), Condition[Article]
    )
    assert_type((Article.title.name, Article.title.path()), tuple[str, list[str]])
    assert_type(Article.title.desc(), Ordering[Article])
    assert_type(Article.additional.distance, Value[Article, float])
    assert_type(Article.additional.vectors("body_vector"), Value[Article, dict[str, Any]])


def references_keep_the_class_that_the_query_is_for() -> None:
    assert_type(Article.has_authors.on(Author).name, TextExpression[Article])
    assert_type(Article.mentions.on(Category).rank, IntExpression[Article])
    assert_type(Article.mentions.on(Article).has_authors.on(Author).born, DateExpression[Article])
    assert_type(Article.has_authors.count > 2, Condition[Article])


def objects_have_python_values(article: Article, author: Author) -> None:
    assert_type(article.title, str | None)
    assert_type(article.word_count, int | None)
    assert_type(article.score, float | None)
    assert_type(article.published, bool | None)
    assert_type(article.published_at, datetime | None)
    assert_type(article.doi, UUID | None)
    assert_type(article.cover, bytes | None)
    assert_type(article.location, GeoCoordinates | None)
    assert_type(article.contact, PhoneNumber | None)
    assert_type(article.details, ArticleDetails | None)
    assert_type(article.chapters, list[ArticleChapters] | None)
    assert_type(article.tags, list[str] | None)
    assert_type(article.revisions, list[datetime] | None)
    assert_type(article.has_authors, list[Author] | None)
    assert_type(article.mentions, list[Article | Author | Category] | None)
    assert_type(article.uuid, UUID)
    assert_type(Article(uuid=article.uuid, title="Tides").uuid, UUID)
    assert_type(Article.uuid == article.uuid, Condition[Article])
    assert_type(article.additional.id, UUID | None)
    assert_type(article.additional.distance, float | Any)
    assert_type(article.additional.creation_time, datetime | None)
    assert_type(article.additional.vectors, Mapping[Literal["body_vector", "title_vector"], Sequence[float]])
    assert_type(author.to_dict(), dict[str, Any])
    group = article.additional.group
    assert_type(group.hits if group else [], list[Article])


def constructors_and_attributes_take_the_same_values(author: Author) -> None:
    article = Article(
        title="Tides",
        word_count=3,
        details=ArticleDetails(isbn="978"),
        has_authors=[
            author,
            Author.ref("6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"),
            "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11",
        ],
        mentions=[author, Category.ref("6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11")],
    )
    article.title = None
    article.tags = ("sea", "tide")
    (article.tags or []).append("wave")
    article.doi = "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"
    assert_type(article, Article)
    assert_type(Author.ref("6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"), Ref[Author])


def a_typed_query_returns_objects(client: weaviate.Client, clause: dict[str, Any]) -> None:
    query = client.query.get(Article, [Article.title, Article.has_authors.on(Author).name, Article.additional.id])
    query = query.with_where(Article.word_count > 3).with_sort([Article.title.asc()]).with_limit(3)
    query = query.with_near_vector({"vector": [0.1]}).with_where(clause).with_bm25("x", [Article.title, "body"])

    assert_type(query, TypedGet[Article, Vectors])
    assert_type(query.build(), str)
    assert_type(query.do(), list[Article])


def near_object_takes_every_form_of_an_object(
    client: weaviate.Client, author: Author, clause: dict[str, Any], read_only: Mapping[str, Any]
) -> None:
    query = client.query.get(Article, [Article.title])
    assert_type(query.with_near_object(author, distance=0.2), TypedGet[Article, Vectors])
    query.with_near_object(Author.ref("x")).with_near_object("x", certainty=0.7).with_near_object(UUID(int=0))
    query.with_near_object({"id": "x", "distance": 0.1}).with_near_object(clause).with_near_object(read_only)
    assert_type(client.query.aggregate(Article).with_near_object(author), TypedAggregate[Article, Vectors])


def multi_get_returns_a_list_for_each_query(client: weaviate.Client) -> None:
    articles = client.query.get(Article, [Article.title])
    authors = client.query.get(Author, [Author.name])
    journals = client.query.get(Journal, [Journal.title])

    assert_type(client.query.multi_get([articles, articles.copy().with_alias("b")]).do(), list[list[Article]])
    assert_type(client.query.multi_get((articles, authors)).do(), tuple[list[Article], list[Author]])
    assert_type(
        client.query.multi_get((articles, authors, journals)).do(),
        tuple[list[Article], list[Author], list[Journal]],
    )
    assert_type(client.query.multi_get([articles, authors]).do(), list[list[Any]])
    assert_type(client.query.multi_get([client.query.get("Article", ["title"])]).do(), dict[str, Any])


def a_typed_aggregate_returns_metrics(client: weaviate.Client) -> None:
    mean, top = Article.word_count.agg.mean, Article.title.agg.top_occurrences(3)
    query = client.query.aggregate(Article).with_fields(mean, top).with_group_by_filter([Article.published])

    assert_type(query, TypedAggregate[Article, Vectors])
    for row in query.do():
        assert_type(row, Aggregated[Article])
        assert_type(row[mean], float | None)
        assert_type(row[top], list[Occurrence])
        assert_type(row.count, int)
        assert_type(row.grouped_by, GroupedBy | None)


def objects_are_written_and_read(client: weaviate.Client, article: Article) -> None:
    assert_type(client.data_object.create(article, vector=[0.1], tenant="a"), str)
    assert_type(client.data_object.get_by_id("x", class_name=Article), Article | None)
    assert_type(client.data_object.iterate(Article), Iterator[Article])
    assert_type(client.batch.add_data_object(article, uuid="x"), str)
    client.data_object.update(article)
    assert_type(client.data_object.get("x", class_name=Article), Article | None)
    assert_type(client.data_object.get(class_name=Article, limit=3), list[Article])
    assert_type(client.data_object.get("x", class_name="Article"), dict[str, Any] | None)
    client.data_object.exists("x", Article)
    client.data_object.delete(article)
    client.data_object.reference.add(article, "hasAuthors", "x", to_class_name=Author)
    client.data_object.reference.update("x", "mentions", [article, "y"], Article, [Article, Category])
    client.batch.delete_objects(Article, Article.title == "x")
    client.batch.delete_objects("Article", {"path": ["title"], "operator": "Equal", "valueText": "x"})
    client.batch.import_objects([article], Article)
    client.batch.add_reference(article, Article, "mentions", article)
    client.schema.exists(Journal)
    client.schema.property.create(Article, {"name": "note", "dataType": ["text"]})
    client.cluster.get_nodes_status(Article)
    client.backup.create("nightly", "s3", include_classes=[Article, "Author"], exclude_classes=Journal)
    client.classification.schedule().with_class_name(Article).with_source_where_filter(Article.word_count > 1)
    assert_type(verify(client), list[str])


def untyped_calls_keep_their_types(client: weaviate.Client, clause: dict[str, Any]) -> None:
    assert_type(client.query.get("Article", ["title"]).with_where(clause), GetBuilder)
    assert_type(client.query.get("Article", ["title"]).do(), dict[str, Any])
    assert_type(client.query.aggregate("Article"), AggregateBuilder)
    assert_type(client.data_object.get_by_id("x", class_name="Article"), dict[str, Any] | None)
    assert_type(client.data_object.iterate("Article"), Iterator[dict[str, Any]])
    client.query.get("Article", ["title"]).with_where(
        {"operator": "And", "operands": [{"path": ["title"], "operator": "Equal", "valueText": "x"}]}
    ).with_near_text({"concepts": ["sea"], "certainty": 0.7}).with_sort({"path": ["title"], "order": "asc"})
    client.query.get("Article").with_where({"path": ["tags"], "operator": "ContainsAny", "valueTextArray": ["a"]})
