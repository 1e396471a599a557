"""With `--strict`, typed classes have the checks of a query by name. Checkers flag only the marked lines."""

from typing import Any, TypeVar, assert_type

from strict_library import Article, ArticleGet, ArticleWhere, AsyncTypedClient, Author, Journal, TypedClient

import weaviate
from weaviate.classes import Selectable, TypedAggregate, TypedGet, TypedGetQuery, unchecked

Query = TypeVar("Query", bound=TypedGet[Any])
SyncOrAsync = TypeVar("SyncOrAsync", bound=TypedGetQuery[Any])
ByName = TypeVar("ByName", bound=ArticleGet)


def written_names_and_dicts_are_checked(client: TypedClient) -> None:
    query = client.query.get(Article, [Article.title])
    query.with_where({"path": ["wordCount"], "operator": "Equal", "valueInt": 1})
    query.with_where({"path": ["wordcount"], "operator": "Equal", "valueInt": 1})  # mistake
    query.and_where({"path": ["wordCount"], "operator": "Like", "valueInt": 1})  # mistake
    query.with_sort({"path": ["publishedAt"]}).with_sort([Article.title.asc(), {"path": ["wordCount"]}])
    query.with_sort({"path": ["published_at"]})  # basedpyright
    query.with_sort([{"path": ["published_at"]}])  # basedpyright
    query.with_sort({"path": ["title"], "order": "down"})  # mistake
    query.with_near_vector({"vector": [0.1], "distance": 0.2, "targetVectors": ["body_vector"]})
    query.with_near_vector({"vector": [0.1], "distanse": 0.2})  # mistake
    query.with_near_vector({"vector": [0.1], "certainty": "0.7"})  # mistake
    query.with_near_text({"concepts": ["a"], "targetVectors": ["body"]})  # mistake
    query.with_near_object(Article()).with_near_object(Author.ref("a")).with_near_object({"id": "a"})
    query.with_near_object({"uuid": "a"})  # mistake
    query.with_bm25("a", ["title^2", Article.body.boost(2)], search_operator={"operator": "And"})
    query.with_bm25("a", ["titel", Article.body])  # mistake
    query.with_bm25("a", search_operator={"operator": "AND"})  # mistake
    query.with_hybrid("a", properties=["title", Article.body], bm25_search_operator={"operator": "Or"})
    query.with_hybrid("a", properties=["titel^2"])  # mistake
    query.with_hybrid("a", max_vector_distance=0.4, depth=1000)
    query.with_hybrid("a", depth="deep")  # mistake
    client.query.aggregate(Article).with_hybrid("a", fusion_type="rankedFusion", depth=1000)
    client.query.aggregate("Article").with_hybrid("a", fusion_type="rankedFusion", depth=1000)
    query.with_hybrid("a", bm25_search_operator={"operator": "OR"})  # mistake
    query.with_rerank("body").with_group_by(["wordCount"], 1, 1).with_argument("autocut", 1)
    query.with_rerank("content")  # mistake
    query.with_group_by(["tag"], 1, 1)  # mistake
    query.with_argument("autocutt", 1)  # mistake
    query.with_ask({"questoin": "a"})  # mistake
    query.with_generate("a", grouped_properties=["titel"])  # mistake


def additional_values_are_checked(client: TypedClient) -> None:
    query = client.query.get(Article, [Article.title])
    query.with_additional("distance").with_additional(["id", Article.additional.score])
    query.with_additional((Article.additional.id, Article.additional.creation_time, Article.additional.vectors()))
    query.with_additional(Article.additional.group(Article.title)).with_additional({"vectors": ["body_vector"]})
    query.with_additional("distnace")  # mistake
    query.with_additional(["id", "distnace"])  # mistake
    query.with_additional(Author.additional.distance)  # mistake
    query.with_additional(Article.title)  # mistake
    query.with_additional([Article.additional.id, Article.word_count])  # basedpyright


def boosts_are_checked(client: TypedClient, built: dict[str, Any]) -> None:
    typed, named = client.query.get(Article).with_bm25("a"), client.query.get("Article").with_bm25("a")
    where: ArticleWhere = {"path": ["title"], "operator": "Equal", "valueText": "a"}
    typed.with_boost({"conditions": [{"timeDecay": {"property": "publishedAt", "scale": "7d"}}], "weight": 0.3})
    typed.with_boost(built).with_boost({"conditions": [{"filter": where, "weight": 2}]}).do()
    named.with_boost({"conditions": [{"filter": {"path": ["wordCount"], "operator": "Equal", "valueInt": 1}}]}).do()
    typed.with_boost({"conditions": [{"filter": Article.word_count > 1000}], "weight": 0.8}).do()
    typed.with_boost({"conditons": []})  # mistake
    typed.with_boost({"conditions": [{"timeDecay": {"property": "publishdAt", "scale": "7d"}}]})  # mistake
    named.with_boost({"conditions": [{"filter": {"path": ["titel"], "operator": "Equal", "valueInt": 1}}]})  # mistake


def options_of_providers_are_checked(client: TypedClient, loaded: dict[str, Any]) -> None:
    typed, named = client.query.get(Article), client.query.get("Article")
    options = {"temperature": 0.1}
    typed.with_generate("a", provider="openai", options={"temperature": 0.1, "reasoningEffort": "low"})
    typed.with_generate("a", provider="openai", options=options).with_generate("a", provider="xai", options=loaded)
    named.with_generate("a", provider="openai", options=options).with_generate("a", provider="xai", options=loaded)
    typed.with_generate("a", provider="openai", options={"temprature": 0.1})  # mistake
    named.with_generate("a", provider="openai", options={"temprature": 0.1})  # mistake
    named.with_generate("a", provider="anthropic", options={"maxTokens": "500"})  # mistake


async def checks_last_through_a_query(client: AsyncTypedClient) -> None:
    query = client.query.get(Journal).with_limit(1).with_tenant("anna").copy().with_where(Journal.issn == "a")
    await query.with_bm25("a", ["title"]).do()
    query.with_bm25("a", ["body"])  # mistake
    query.into(dict[str, str]).with_rerank("body")  # mistake
    metrics = client.query.aggregate(Article).with_where(Article.word_count > 1).with_bm25("a", [Article.title, "body"])
    await metrics.with_group_by_filter(["tags"]).with_group_by_filter([Article.tags]).do()
    metrics.with_group_by_filter(["tag"])  # mistake
    metrics.and_where({"path": ["titel"], "operator": "Equal", "valueText": "a"})  # mistake


def computed_values_pass(client: TypedClient, built: dict[str, Any], names: list[str], name: str) -> None:
    query = client.query.get(Article, [Article.title])
    near, operator, order = {"concepts": [name], "distance": 0.7}, {"operator": "And"}, {"path": name}
    where: ArticleWhere | None = {"path": ["title"], "operator": "Equal", "valueText": name} if name else None
    either = Article.word_count > 1 if name else built
    fields = [Article.additional.distance, Article.additional.id]
    declared: list[Selectable[Article]] = [Article.additional.distance]
    mixed = [name, Article.body]
    query.with_where(built).and_where(where).and_where(either).with_near_text(near).with_sort([order]).do()
    query.with_additional(fields).with_additional(declared).with_additional(declared[0]).with_additional(names).do()
    query.with_bm25("a", names).with_bm25("a", search_operator=operator).with_rerank(unchecked(name)).do()
    query.with_hybrid("a", bm25_search_operator=operator, targets=built, searches=[built]).do()
    query.with_bm25("a", mixed).do()
    query.with_rerank(name).with_additional(name).with_bm25("a", [name]).with_argument(name, 1).do()  # mypy


def a_plain_client_takes_any_name(client: weaviate.Client, name: str) -> None:
    query = client.query.get(Article).with_where({"path": ["new"], "operator": "NotLike", "valueText": "a"})
    query.with_additional("chance").with_rerank(name).with_bm25("a", ["new"]).with_argument("ef", 1).do()
    query.with_generate("a", provider="acme", options={"seed": 1}).with_near_vector({"vector": [1], "probes": 8}).do()
    client.query.aggregate(Article).with_group_by_filter([name]).do()
    client.query.get(Article).with_near_text("a", target=name).with_hybrid("a", target=name).do()  # mypy


def long(query: TypedGet[Article], metrics: TypedAggregate[Article], name: str) -> TypedGet[Article]:
    metrics.with_group_by_filter([name])
    query.with_where(Author.name == "a")  # mistake
    return query.with_where({"path": ["new"]}).with_rerank(name)


def filtered(query: Query, where: Any) -> Query:
    return query.with_where(where).with_near_text("a").with_bm25("a").with_sort({"path": ["a"]})


def filtered_for_both_clients(query: SyncOrAsync, where: Any) -> SyncOrAsync:
    return query.with_where(where).with_near_text("a").with_bm25("a").with_additional("id").with_generate("a")


def searched_by_name(query: ArticleGet) -> ArticleGet:
    return query.with_limit(1).with_bm25("a", ["title"]).with_additional("id").with_generate("a").with_rerank("body")


def a_type_variable_stays(query: ByName) -> ByName:
    return query.with_bm25("a", ["title"])


def annotations_take_and_return_checked_queries(client: TypedClient) -> None:
    query = long(client.query.get(Article), client.query.aggregate(Article), "a")
    assert_type(filtered(query, None).do(), list[Article])
    filtered(client.query.get(Article), None).with_rerank("content")  # mistake
