"""A program for `TypedClient`. Type checkers report the marked lines and no others. Its imports are generated."""

import json
import random
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import TYPE_CHECKING, Any, Final, Literal, TypeVar, assert_type
from uuid import UUID

import odd
import own_uuid
from library import (
    Article,
    ArticleData,
    ArticleNearText,
    ArticleProperty,
    ArticleRow,
    ArticleSort,
    ArticleWhere,
    AsyncTypedClient,
    Author,
    ClassDefinition,
    Journal,
    TenantClient,
    TypedClient,
    verify,
)
from pydantic import BaseModel

import weaviate
from weaviate.classes import (
    AsyncTypedAggregate,
    AsyncTypedGet,
    TypedAggregate,
    TypedGet,
    all_of,
    pick,
    require,
    unchecked,
)
from weaviate.gql.get import AdditionalProperties, GetBuilder, HybridFusion

if TYPE_CHECKING:
    from weaviate.schema import CheckedDefinition

AsyncObjects = TypeVar("AsyncObjects", bound=AsyncTypedGet[Any])
Metrics = TypeVar("Metrics", bound=TypedAggregate[Any])
AsyncMetrics = TypeVar("AsyncMetrics", bound=AsyncTypedAggregate[Any])


def it_is_a_client(client: TypedClient, other: AsyncTypedClient) -> tuple[weaviate.Client, weaviate.AsyncClient]:
    with TypedClient(":memory:") as opened:
        assert_type(opened.with_options(timeout=5), TypedClient)
        assert_type(opened.with_options(tenant="anna").with_options(timeout=5), TenantClient)
        assert_type(opened.with_options(tenant="anna").with_options(tenant=None), TypedClient)
    builder: GetBuilder = client.query.get("Article", "title")
    typed: TypedGet[Article] = client.query.get(Article)
    client.query.multi_get([builder, client.query.get("Author", ["name"]).with_alias("a")])
    assert_type(typed.do(), list[Article])
    return client, other


def responses_are_typed(client: TypedClient, uuid: str) -> tuple[dict[str, Any], list[dict[str, Any]]]:
    response = client.query.get("Article", ["title"]).do()
    rows = response["data"]["Get"]["Article"]
    for _, row in enumerate(rows):
        assert_type(row, ArticleRow)
        assert_type(row["tags"], list[str] | None)
        assert_type(row["_additional"]["vectors"]["body_vector"], list[float])
        assert_type([author["name"] for author in row["hasAuthors"] or ()], list[str | None])
    counted = client.query.aggregate("Author").with_meta_count().do()["data"]["Aggregate"]["Author"][0]
    assert_type(counted["meta"]["count"], int)
    assert_type(counted["rating"]["mean"], float)
    if stored := client.data_object.get_by_id(uuid, class_name="Article"):
        assert_type(stored["properties"]["wordCount"], int)
        client.data_object.replace(stored["properties"], "Article", stored["id"])
    response["data"]["Get"]["Author"]  # mistake
    return response, rows


def old_annotations_fit(client: weaviate.Client, key: str) -> list[list[dict[str, Any]]]:
    client.get_meta()[key].anything()
    client.schema.get().get("classes", []).append({})
    client.schema.get("Article")["vectorIndexConfig"]["ef"] = 5
    dicts: list[dict[str, Any]] = [client.get_meta(), client.schema.get(), client.backup.create("a", key)]
    return [dicts, client.cluster.get_nodes_status(), client.schema.get()["classes"], client.batch.create_objects()]


def variables_get_other_results(client: weaviate.Client) -> None:
    result = client.backup.create("a", "s3")
    result = client.backup.get_create_status("a", "s3")
    result = client.query.get("Article", "title").do()
    result = {"rows": result["data"]}
    items = client.batch.create_objects()
    items = client.batch.create_references()
    items = [item for item in items if item["result"]]
    nodes = client.cluster.get_nodes_status()
    nodes = sorted(nodes, key=lambda node: node["name"])
    print(random.choice(nodes)["name"], list(reversed(nodes)), nodes + items)
    schema = client.schema.get()
    schema = client.schema.get("Article")
    copy, changed = dict(client.get_meta()), {**client.schema.get("Article"), "class": "Other"}
    copy["own"] = [changed["properties"]]
    copy.update(client.schema.get())
    client.schema.create_class(changed)
    print(result, items, nodes, {**schema}, schema | {"a": 1})


def classes_share_a_property(client: TypedClient) -> None:
    client.query.get("Article", ["title"])
    client.query.get("Journal", ["title"])
    client.query.get("Journal", "title")
    client.query.get("Author", ["title"]).do()  # mistake


def forms_of_v3(client: TypedClient, uuid: UUID, words: list[str]) -> None:
    query = client.query.get("Article", ("title", "body"))
    query.with_where({"path": "title", "operator": "Equal", "valueString": "a"})
    query.with_where({"path": ["id"], "operator": "ContainsAny", "valueText": words})
    query.with_where({"path": ["title"], "operator": "IsNull", "valueBoolean": True})
    query.with_where({"path": ["len(tags)"], "operator": "LessThan", "valueInt": 2})
    query.with_where({"path": ["hasAuthors"], "operator": "Equal", "valueInt": 0})
    query.with_where({"path": ["_creationTimeUnix"], "operator": "LessThan", "valueDate": "2024-01-01T00:00:00Z"})
    query.with_bm25("a", ["title^2", "tags"]).with_hybrid("a", 0.5, [1], ["body"], HybridFusion.RANKED)
    query.with_additional("id").with_additional(AdditionalProperties(uuid=True))
    query.with_additional(({"tokens": ["word"]}, {"limit": 1})).with_additional({"vectors": ["body_vector"]})
    query.with_near_object({"id": uuid}).with_near_image({"image": "a.png"}).with_sort([{"path": ["_id"]}])
    client.query.get("Author").with_near_vector({"vector": [1]}).with_near_text({"concepts": "a"}).do()
    client.data_object.create({"hasAuthors": [{"beacon": "a"}], "chapters": [{"heading": "a"}]}, "Article", uuid, [1])
    client.schema.create_class(client.schema.get("Article"))
    client.schema.create(client.schema.get())
    client.schema.exists("Unknown")
    with client.batch(batch_size=5, consistency_level=weaviate.ConsistencyLevel.ALL) as batch:
        batch.add_data_object({"title": "a"}, "Journal", uuid, None, "anna")
        batch.add_reference(uuid, "Article", "hasAuthors", uuid, "Author")
        batch.add_data_object({"titel": "a"}, "Article")  # mistake
        batch.add_data_object({"issn": "a"}, "Article")  # mistake


def variables_and_computed_values(client: TypedClient, name: str, loaded: dict[str, object]) -> None:
    article: Final = "Article"
    properties: list[ArticleProperty] = ["title"]
    where: ArticleWhere = {"path": ["wordCount"], "operator": "GreaterThan", "valueInt": 1000}
    near: ArticleNearText = {"concepts": ["sea"], "moveTo": {"concepts": ["moon"], "force": 0.5}}
    order: ArticleSort = {"path": ["title"]}
    data: ArticleData = {"title": "Tides"}
    definition: ClassDefinition = {"class": "Note", "properties": [{"name": "by", "dataType": ["Author"]}]}
    client.schema.create_class(definition)
    client.data_object.create(data, article)
    client.data_object.create(unchecked(loaded), article)
    query = client.query.get(article, properties).with_near_text(near).with_sort(order)
    query.with_where({"operator": "Or", "operands": [where, {"operator": "Not", "operands": [unchecked(loaded)]}]})
    linked = client.query.get("Article", ["title", unchecked("hasAuthors { ... on Author { name } }")])
    assert_type(linked.do()["data"]["Get"]["Article"][0], ArticleRow)
    assert_type(client.query.get(unchecked(name), [name]), GetBuilder)
    client.query.get(unchecked(name), [name]).with_where(loaded).do()["data"]["Get"][name]
    client.query.aggregate(unchecked(name)).with_meta_count().do()["data"]["Aggregate"][name]
    client.query.get(unchecked(name), ["title"]).do()["data"]["Get"][name]
    client.data_object.create(loaded, unchecked(name), consistency_level=unchecked(name))
    query.with_where({"path": [unchecked(name)], "operator": unchecked(name), "valueInt": 1}).with_bm25(
        "a", [unchecked(name)]
    )
    query.with_where(unchecked(json.loads(name))).with_sort(unchecked(loaded)).do()
    searched = query.with_near_text(unchecked(loaded)).with_sort(unchecked(loaded))
    assert_type(searched.do()["data"]["Get"]["Article"][0], ArticleRow)
    client.query.get(name)  # mypy


async def tenants(client: AsyncTypedClient, journal: Journal) -> None:
    query = client.query.get("Journal", ["title"])
    query = query.with_tenant("anna")
    await query.with_limit(1).do()
    await client.data_object.update(journal)
    await client.data_object.delete(journal)
    async with client.with_options(tenant="anna").batch as batch:
        await batch.add_data_object({"title": "a"}, "Journal")
    assert_type(await verify(client), list[str])
    await client.query.aggregate(Journal).with_meta_count().do()  # mistake
    await client.batch.update_objects(Journal, [journal])
    await client.batch.update_objects(Article, {"title": "b"}, where=Article.title == "a")
    await client.data_object.reference.add(journal, "mentions", journal)
    await client.batch.add_reference("a", "Journal", "mentions", "b", "Author", "anna")
    await client.batch.add_reference("a", "Journal", "mentions", "b", "Author")  # mistake
    await client.with_options(tenant="anna").batch.delete_objects(Journal, Journal.title == "a")
    await client.batch.delete_objects(Journal, Journal.title == "a")  # mistake
    await client.batch.import_objects([journal], Journal)  # mistake


def a_tenant_keeps_the_type_of_any_query(
    objects: AsyncObjects, metrics: Metrics, awaited: AsyncMetrics
) -> tuple[AsyncObjects, Metrics, AsyncMetrics]:
    return (
        assert_type(objects.with_tenant("anna"), AsyncObjects),
        assert_type(metrics.with_tenant("anna"), Metrics),
        assert_type(awaited.with_tenant("anna"), AsyncMetrics),
    )


def a_user_chooses_the_order(client: TypedClient, choice: str) -> list[Article]:
    columns = {"title": Article.title, "words": Article.word_count, "new": Article.published_at, "id": Article.uuid}
    created = [Article.additional.creation_time, Article.word_count]
    client.query.get(Journal).with_sort(columns[choice].desc())  # mistake
    return client.query.get(Article).with_sort([columns[choice].desc(), *(each.asc() for each in created)]).do()


def jobs_take_filters_and_options(client: TypedClient, where: dict[str, Any]) -> None:
    long = client.data_object.iterate(Article, where=Article.word_count > 1, consistency_level="ALL")
    assert_type(next(long), Article)
    stored = client.data_object.iterate("Author", where={"path": ["name"], "operator": "Equal", "valueText": "a"})
    assert_type(next(stored)["properties"]["name"], str)
    client.data_object.iterate(Article, where=where)
    client.data_object.iterate("Article", where=where, consistency_level="QUORUM")
    client.data_object.export(Article, consistency_level=weaviate.ConsistencyLevel.ALL)
    client.query.aggregate(Article).with_bm25("a", [Article.title]).and_where(Article.word_count > 1).do()
    client.query.aggregate("Article").with_bm25("a", ["title"]).with_meta_count().do()
    client.batch.import_objects("a.csv", Article, uuid="doi", if_exists="skip")
    client.batch.update_objects(Article, "a.csv", uuid="doi", vector="embedding", upsert=True, rename={"a": "title"})
    client.batch.update_objects("Article", [{"a": [1]}], vector={"body_vector": "a"})
    client.data_object.iterate(Article, where=Author.name == "a")  # mistake
    client.query.aggregate("Article").with_bm25("a", ["titel"])  # mistake


def administration_and_ranking(client: TypedClient) -> None:
    query = client.query.get("Article", ["title"]).with_near_text("a").with_argument("autocut", 1)
    query = query.with_boost({"conditions": [{"filter": {"path": ["title"], "operator": "Equal", "valueText": "a"}}]})
    assert_type(query.do()["data"]["Get"]["Article"][0], ArticleRow)
    assert_type(client.schema.tenant_exists("Journal", "anna"), bool)
    assert_type(client.batch.update_objects("Article", {"title": "a"}, all_objects=True).updated, int)
    print(client.alias, client.users, client.roles.get("reader"), client.backup.get_all("s3"))
    client.backup.create("b", "s3", base_backup_id="a", compression="BestSpeed")
    client.backup.restore("b", "s3", restore_users=True, overwrite_aliases=True)
    client.backup.cancel("b", "s4")  # mistake
    client.schema.get_class_tenant("Jornal", "anna")  # mistake
    client.batch.update_objects("Artcle", [])  # mistake


@dataclass
class Writer:
    name: str


class Hit(BaseModel):
    key: UUID = require(Article.additional.id)
    at: datetime | None = pick(Article.published_at)
    related: list[UUID] = require(Article.related_ids)
    summary: str = require(Article.additional.generate.single)
    writers: list[Writer] = require(Article.has_authors)
    writer: str = require(Article.has_authors.on(Author).name)
    wrong: str = require(Article.word_count)  # mistake
    careless: float = pick(Article.additional.score)  # mistake


def typed_classes_on_a_plain_client(client: weaviate.Client, hit: Hit, words: int | None) -> None:
    query = client.query.get(Article).with_where(
        all_of([Article.title == "a", Article.word_count > words if words else None])
    )
    assert_type(query.into(Hit).with_near_text("a", target="body_vector").do(), list[Hit])
    assert_type(client.query.get(Author).with_near_vector([1]).do(), list[Author])
    (row,) = client.query.aggregate(Article).do()
    assert_type(row[Article.pages.agg.maximum], int | None)
    assert_type(row[Article.published], bool)
    client.data_object.create(hit, Article)
    query.with_hybrid("a", target="body")  # mistake
    client.query.get(Author).with_near_vector([1], target="body_vector")  # mistake


def annotated_queries_keep_their_results(client: weaviate.Client, query: TypedGet[Article]) -> None:
    assert_type(client.query.multi_get((query, query)).do(), tuple[list[Article], list[Article]])
    assert_type(client.query.multi_get([query, query]).do(), list[list[Article]])
    other = client.query.get(Article)
    other = query
    query = other


def definitions_are_checked_without_a_generated_module(client: weaviate.Client) -> None:
    note: CheckedDefinition[Literal["Author"]] = {
        "class": "Note",
        "properties": [{"name": "a", "dataType": ["Author"]}],
    }
    client.schema.create_class(note)
    note = {"class": "Note", "properties": [{"name": "a", "dataType": ["txt"]}]}  # mistake
    bare: CheckedDefinition = {"class": "Note", "properties": [{"name": "a", "dataType": ["Author"]}]}
    client.schema.create_class(bare)
    bare = {"class": "Note", "vectorIndexConfig": {"distnce": "dot"}}  # mistake


def a_property_called_uuid_keeps_its_name(item: own_uuid.Ticket) -> None:
    assert_type(item.uuid, str | None)


def odd_names(client: odd.TypedClient) -> None:
    error = odd.Exception(self="a", url="b")
    assert_type(error.cause, list[odd.Exception] | None)
    assert_type(error.additional.vectors["tokens"], Sequence[Sequence[float]])
    assert_type(error.additional.vectors["whole"], Sequence[float])
    row = client.query.get("Exception", ["from", "uRL"]).do()["data"]["Get"]["Exception"][0]
    assert_type(row, odd.ExceptionRow_)
    assert_type(row["from"], str | None)
