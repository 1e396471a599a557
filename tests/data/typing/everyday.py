"""Sixty pieces of right code with typed classes, model-written before the types were designed.

They follow how public applications are built: repositories, services, web routes, retrievers and import scripts.
No type checker flags a line, with `TypedClient` or with `weaviate.Client` in its place.
"""

import asyncio
import json
from collections.abc import AsyncIterator, Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import reduce
from typing import Any, ClassVar, Generic, Literal, TypeVar
from uuid import UUID

from library import Article, ArticleDetails, Author, Category, Journal
from library import AsyncTypedClient as AsyncClient
from library import TypedClient as Client
from pydantic import BaseModel

import weaviate
from weaviate.classes import (
    AsyncTypedGet,
    Condition,
    Model,
    Ordering,
    Selectable,
    TypedAggregate,
    TypedGet,
    TypedGetQuery,
    all_of,
    any_of,
)
from weaviate.util import generate_uuid5

M = TypeVar("M", bound=Model)
T = TypeVar("T")
AnyQuery = TypeVar("AnyQuery", bound=TypedGetQuery[Any])
Articles = TypeVar("Articles", bound=TypedGetQuery[Article])
Blocking = TypeVar("Blocking", bound=TypedGet[Any])


class Draft(BaseModel):
    title: str
    word_count: int = 0


@dataclass
class Hit:
    title: str


def embed(text: str) -> dict[str, list[float]]:
    return {"body_vector": [float(len(text))]}


# Queries as values


def piece_01_takes_and_returns_a_query(query: TypedGet[Article]) -> TypedGet[Article]:
    return query.with_where(Article.word_count > 0)


def piece_02_assigns_the_result_to_the_same_variable(client: Client) -> list[Article]:
    query = client.query.get(Article)
    query = piece_01_takes_and_returns_a_query(query)
    return query.do()


def piece_03_returns_a_base_query(client: Client) -> TypedGet[Article]:
    return client.query.get(Article, [Article.title]).with_limit(20)


def piece_04_adds_clauses_in_branches(client: Client, text: str | None, limit: int | None) -> list[Article]:
    query = client.query.get(Article)
    query = query.with_bm25(text) if text else query.with_sort(Article.published_at.desc())
    if limit is not None:
        query = query.with_limit(limit)
    return query.do()


def piece_05_pages_any_query(query: AnyQuery, page: int) -> AnyQuery:
    return query.with_limit(20).with_offset(20 * page)


def piece_06_filters_for_both_clients(query: Articles) -> Articles:
    return query.and_where(Article.word_count > 0).with_sort(Article.title.asc())


async def piece_07_uses_one_function_on_both_clients(client: Client, other: AsyncClient) -> list[Article]:
    first = piece_06_filters_for_both_clients(client.query.get(Article)).do()
    return first + await piece_05_pages_any_query(other.query.get(Article), 2).do()


def piece_08_returns_the_first_of_any_class(query: TypedGet[M]) -> M | None:
    return next(iter(query.with_limit(1).do()), None)


def piece_09_passes_a_query_before_it_has_its_tenant(client: Client, tenant: str) -> list[Journal]:
    def newest(query: TypedGet[Journal]) -> TypedGet[Journal]:
        return query.with_sort(Journal.founded.desc())

    return newest(client.query.get(Journal)).with_tenant(tenant).do()


def piece_10_adds_the_tenant_in_a_function(client: Client, tenant: str) -> list[Journal]:
    def scoped(query: TypedGet[M]) -> TypedGet[M]:
        return query.with_tenant(tenant)

    return scoped(client.query.get(Journal)).do()


def piece_11_keeps_the_type_of_a_query_with_a_tenant(query: Blocking, tenant: str) -> Blocking:
    return query.with_tenant(tenant)


def piece_12_applies_steps(client: Client, steps: list[Callable[[TypedGet[Article]], TypedGet[Article]]]) -> int:
    query = client.query.get(Article)
    for step in steps:
        query = step(query)
    return len(query.do())


async def piece_13_takes_an_async_query(client: AsyncClient) -> list[Article]:
    def short(query: AsyncTypedGet[Article]) -> AsyncTypedGet[Article]:
        return query.and_where(Article.word_count < 100)

    query = client.query.get(Article)
    query = short(query)
    return await query.do()


def piece_14_takes_an_aggregate(client: Client) -> int:
    def counted(query: TypedAggregate[Article]) -> TypedAggregate[Article]:
        return query.with_meta_count()

    query = client.query.aggregate(Article)
    query = counted(query)
    return query.do()[0].count


def piece_15_copies_a_base_query(client: Client) -> tuple[list[Article], list[Hit]]:
    base = client.query.get(Article).with_where(Article.word_count > 0)
    return base.copy().with_limit(1).do(), base.into(Hit).do()


# Code for any class


@dataclass
class Repository(Generic[M]):
    client: Client
    model: type[M]

    def piece_16_finds(self, where: Condition[M] | None = None) -> list[M]:
        return self.client.query.get(self.model).with_where(where).do()

    def piece_17_counts(self, where: Condition[M] | None = None) -> int:
        return self.client.query.aggregate(self.model).with_where(where).with_meta_count().do()[0].count

    def piece_18_reads_one(self, uuid: UUID) -> M | None:
        return self.client.data_object.get_by_id(uuid, class_name=self.model)

    def piece_19_adds(self, item: M, vector: Sequence[float] | None = None) -> UUID:
        self.client.data_object.create(item, vector=vector)
        return item.uuid

    def piece_20_saves(self, item: M) -> None:
        self.client.data_object.update(item)

    def piece_21_patches(self, uuid: UUID, changes: dict[str, Any]) -> None:
        self.client.data_object.update(changes, self.model, uuid)

    def piece_22_removes(self, uuid: UUID) -> None:
        if self.client.data_object.exists(uuid, self.model):
            self.client.data_object.delete(uuid, self.model)

    def piece_23_iterates(self) -> Iterator[M]:
        yield from self.client.data_object.iterate(self.model)

    def piece_24_indexes_by_id(self) -> dict[UUID, M]:
        return {item.uuid: item for item in self.piece_16_finds()}

    def piece_25_adds_many(self, items: Iterable[M]) -> None:
        with self.client.batch as batch:
            for item in items:
                batch.add_data_object(item)

    def piece_26_removes_many(self, where: Condition[M]) -> int:
        return self.client.batch.delete_objects(self.model, where)["results"]["successful"]

    def piece_27_reads_by_ids(self, ids: list[UUID]) -> list[M]:
        return self.client.query.get(self.model).with_where(self.model.additional.id.contains_any(ids)).do()

    def piece_28_reads_into(self, result: type[T], tenant: str | None) -> list[T]:
        query = self.client.query.get(self.model)
        if tenant:
            query = query.with_tenant(tenant)
        return query.into(result).do()


def piece_29_makes_repositories(client: Client) -> tuple[list[Author], int]:
    journals = Repository(client.with_options(tenant="anna"), Journal)
    return Repository(client, Author).piece_16_finds(Author.name == "a"), journals.piece_17_counts()


async def piece_30_iterates_any_class(client: AsyncClient, model: type[M], tenant: str | None) -> AsyncIterator[M]:
    async for item in client.data_object.iterate(model, tenant=tenant):
        yield item


def piece_31_loops_over_classes(client: Client) -> dict[str, int]:
    models = (Article, Author, Category)
    return {model.__name__: client.query.aggregate(model).with_meta_count().do()[0].count for model in models}


def piece_32_looks_a_class_up(client: Client, models: Mapping[str, type[Model]], kind: str) -> list[float | None]:
    query = client.query.get(models[kind]).with_near_text("sea")
    return [item.additional.distance for item in query.with_additional("distance").do()]


# Filters, sorts and selections that are computed


def piece_33_joins_optional_filters(client: Client, tag: str | None, since: datetime | None) -> list[Article]:
    tagged = Article.tags.contains_any([tag]) if tag else None
    return client.query.get(Article).with_where(all_of([tagged, Article.published_at > since if since else None])).do()


def piece_34_collects_filters(client: Client, words: list[str]) -> list[Article]:
    filters = [Article.title.like(f"*{word}*") for word in words]
    filters.append(Article.word_count > 10)
    return client.query.get(Article).with_where(any_of(filters)).do()


def piece_35_reduces_filters(filters: list[Condition[Article]]) -> Condition[Article]:
    return reduce(lambda first, second: first & second, filters)


def piece_36_adds_filters_up(client: Client, extra: Condition[Article] | None) -> list[Article]:
    return client.query.get(Article).and_where(Article.word_count > 0).and_where(extra).do()


def piece_37_takes_a_filter_from_a_request(client: Client, body: str, known: dict[str, Any] | None) -> list[Article]:
    return client.query.get(Article).with_where(known).and_where(json.loads(body)).do()


def piece_38_filters_by_a_set(client: Client, tags: set[str], ids: Sequence[str]) -> list[Article]:
    where = Article.tags.contains_any(tags) | Article.additional.id.contains_any(ids)
    return client.query.get(Article).with_where(where).do()


def piece_39_looks_an_order_up(client: Client, name: str) -> list[Article]:
    orders = {"new": Article.published_at.desc(), "short": Article.word_count.asc()}
    return client.query.get(Article).with_sort(orders[name]).do()


def piece_40_sorts_by_a_parameter(client: Client, field: str, orders: list[Ordering[Article]]) -> list[Article]:
    return client.query.get(Article).with_sort(orders).with_sort({"path": [field], "order": "asc"}).do()


def piece_41_keeps_columns_in_a_list(client: Client) -> list[Article]:
    columns = [Article.title, Article.word_count, Article.tags]
    return client.query.get(Article, columns).do()


def piece_42_extends_the_columns(client: Client, with_authors: bool) -> list[Article]:
    columns: list[Selectable[Article]] = [Article.title]
    if with_authors:
        columns.append(Article.has_authors.on(Author).name)
    return client.query.get(Article, [*columns, Article.body]).do()


def piece_43_selects_all_and_a_reference(client: Client) -> list[str | None]:
    articles = client.query.get(Article, [Article, Article.has_authors.on(Author)]).do()
    return [author.name for article in articles for author in article.has_authors or ()]


# Searches


class Retriever:
    searched: ClassVar = [Article.title, Article.body]

    def __init__(self, client: Client, alpha: float, target: Literal["body_vector", "title_vector"]) -> None:
        self.client, self.alpha = client, alpha
        self.target: Literal["body_vector", "title_vector"] = target

    def piece_44_searches_by_vector(self, vector: list[float], limit: float | None) -> list[tuple[UUID, float]]:
        query = self.client.query.get(Article).with_near_vector(vector, target=self.target, distance=limit)
        found = query.with_additional(Article.additional.distance).do()
        return [(article.uuid, article.additional.distance or 0) for article in found]

    def piece_45_searches_both_ways(self, text: str, vector: list[float] | None) -> list[Article]:
        return self.client.query.get(Article).with_hybrid(text, self.alpha, vector, self.searched).do()

    def piece_46_takes_names_from_settings(self, text: str, fields: list[str], extra: list[str]) -> list[Article]:
        return self.client.query.get(Article).with_bm25(text, fields).with_additional(extra).do()

    def piece_47_builds_a_search(self, text: str, certainty: float | None) -> list[Article]:
        near: dict[str, Any] = {"concepts": [text]}
        if certainty:
            near["certainty"] = certainty
        return self.client.query.get(Article).with_near_text(near).do()

    def piece_48_finds_similar_ones(self, article: Article) -> list[Article]:
        query = self.client.query.get(Article).with_near_object(article, target=self.target)
        return query.with_where(Article.additional.id != article.uuid).do()


def piece_49_counts_facets(client: Client) -> dict[str, int]:
    groups = client.query.aggregate(Article).with_group_by_filter([Article.tags]).with_meta_count().do()
    return {group[Article.tags]: group.count for group in groups}


async def piece_50_gathers_hits_and_a_total(client: AsyncClient, where: Condition[Article]) -> tuple[int, int]:
    hits, total = await asyncio.gather(
        client.query.get(Article).with_where(where).do(),
        client.query.aggregate(Article).with_where(where).with_meta_count().do(),
    )
    return len(hits), total[0].count // 20


def piece_51_reads_in_pages(client: Client) -> Iterator[Author]:
    after: UUID | None = None
    while page := client.query.get(Author).with_limit(100).with_after(after).do():
        yield from page
        after = page[-1].uuid


# Writes


def piece_52_writes_computed_vectors(client: Client, text: str) -> str:
    client.batch.add_data_object(Article(body=text), uuid=generate_uuid5(text), vector=embed(text))
    return client.data_object.create(Article(body=text), vector=embed(text))


async def piece_53_writes_the_body_of_a_request(client: AsyncClient, draft: Draft, uuid: UUID) -> str:
    await client.data_object.update(draft.model_dump(exclude_unset=True), Article, uuid)
    return await client.data_object.create(draft, Article)


def piece_54_writes_a_dict_that_was_built(client: Client, title: str, uuid: str) -> None:
    changes = {"title": title}
    client.data_object.update(changes, Article, uuid)
    client.data_object.update({"word_count": len(title)}, Article, uuid)


def piece_55_creates_or_replaces(client: Client, row: dict[str, Any], level: weaviate.ConsistencyLevel | None) -> None:
    article, uuid = Article(**row, details=ArticleDetails(isbn="9")), generate_uuid5(row)
    if client.data_object.exists(uuid, Article):
        client.data_object.replace(article, uuid=uuid, consistency_level=level)
    else:
        client.data_object.create(article, uuid=uuid, consistency_level=level)


def piece_56_writes_objects_of_several_classes(client: Client, items: list[Article | Author]) -> list[str]:
    return [client.data_object.create(item) for item in items]


def piece_57_imports_rows(client: Client, drafts: list[Draft], tenant: str) -> int:
    client.batch.import_objects("journals.csv", Journal, tenant=tenant)
    return client.batch.import_objects((draft.model_dump() for draft in drafts), Article).stored


def piece_58_passes_an_optional_tenant_on(client: Client, journal: Journal, tenant: str | None) -> Journal | None:
    uuid = client.data_object.create(journal, tenant=tenant)
    return client.data_object.get_by_id(uuid, class_name=Journal, tenant=tenant)


def piece_59_links_objects(client: Client, article: Article, authors: list[UUID]) -> None:
    for author in authors:
        client.data_object.reference.add(article, Article.has_authors, author, to_class_name=Author)
    client.batch.update_objects(Article, {"published": True}, where=Article.additional.id == article.uuid)


def piece_60_resets_the_schema(client: Client, models: Sequence[type[Model]], definition: dict[str, Any]) -> None:
    for model in models:
        if client.schema.exists(model):
            client.schema.delete_class(model)
    client.schema.create_class(definition)
