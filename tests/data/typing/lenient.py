"""Without `--strict`, right programs pass. Checkers flag only the marked lines."""

from collections.abc import Callable, Sequence
from typing import Any, TypeVar, assert_type

from library import Article, ArticleAggregate, ArticleGet, AsyncArticleGet, Author, TypedClient
from loose_service import Comment, Customer
from loose_service import TypedClient as ServiceClient

from weaviate.classes import TypedGet

ByName = TypeVar("ByName", bound=ArticleGet)
AsyncByName = TypeVar("AsyncByName", bound=AsyncArticleGet)
Metrics = TypeVar("Metrics", bound=ArticleAggregate)


def names_in_variables(client: TypedClient, name: str, names: Sequence[str]) -> None:
    query, metrics = client.query.get(Article), client.query.aggregate(Article)
    query.with_rerank(name).do()
    query.with_additional(name).do()
    query.with_additional([name, "id", Article.additional.score]).do()
    query.with_additional(names).do()
    query.with_additional({name: ["a"]}).do()
    query.with_argument(name, 1).do()
    query.with_bm25("a", [name, Article.body]).do()
    query.with_bm25("a", names).do()
    query.with_hybrid("a", properties=[f"{name}^2"]).do()
    query.with_group_by([name], 1, 1).do()
    query.with_generate(grouped_task="a", grouped_properties=[name, "title"]).do()
    query.with_near_text({"concepts": ["a"], "targetVectors": [name]}).do()
    query.with_sort({"path": [name], "order": name}).do()
    query.with_sort([{"path": [name], "order": name}, Article.title.asc()]).do()
    query.with_bm25("a", search_operator={"operator": name}).do()
    query.with_hybrid("a", bm25_search_operator={"operator": name}).do()
    metrics.with_group_by_filter([name]).with_bm25("a", [name]).with_argument(name, 1).do()
    client.query.get("Article", ["title"]).with_hybrid("a", properties=[name]).with_argument(name, 1).do()


def filters_with_variables(client: TypedClient, name: str, built: dict[str, Any], many: list[dict[str, Any]]) -> None:
    query = client.query.get(Article)
    query.with_where({"path": [name], "operator": "Equal", "valueText": "a"}).do()
    query.with_where({"path": ["title"], "operator": name, "valueText": "a"}).do()
    query.with_where({"operator": name, "operands": [built]}).do()
    query.with_where({"operator": "And", "operands": many}).do()
    query.and_where({"operator": "Or", "operands": [built, {"path": [name], "operator": name, "valueInt": 1}]}).do()
    query.with_where({"path": [name], "operator": "Matches", "valueText": "a"})  # mypy
    query.with_where({"path": [name], "operator": "Equal", "valueTxt": "a"})  # mistake
    query.with_where({"operator": "AND", "operands": many})  # mypy


def operands_of_a_class_with_known_paths(service: ServiceClient, name: str, built: dict[str, Any]) -> None:
    query, variable = service.query.get(Customer), {"path": ["name"], "operator": "Equal", "valueText": name}
    query.with_where({"operator": "Or", "operands": [built, {"path": ["name"], "operator": name, "valueText": "a"}]})
    query.with_where({"operator": "Or", "operands": [variable, {"path": [name], "operator": "Like", "valueText": "a"}]})


def literals_that_no_list_has(client: TypedClient) -> None:
    query = client.query.get(Article)
    query.with_bm25("a", ["title^1.5", "body^7"]).do()
    query.with_hybrid("a", properties=["title^1.5"]).do()
    query.with_additional("vectors { body_vector }").do()
    query.with_additional(["id", "featureProjection(dimensions: 2) { vector }"]).do()
    query.with_where({"path": ["details.isbn"], "operator": "Equal", "valueText": "a"}).do()
    client.query.get("Article", ["title"]).with_hybrid("a", properties=["title^1.5"]).do()


def literals_are_checked_where_a_list_has_all(client: TypedClient, service: ServiceClient) -> None:
    query = client.query.get(Article)
    query.with_rerank("content")  # mistake
    query.with_argument("autocutt", 1)  # mistake
    query.with_additional("distnace")  # mistake
    query.with_additional("explain_score")  # mistake
    query.with_additional(Author.additional.distance)  # mistake
    query.with_group_by(["tag"], 1, 1)  # basedpyright
    query.with_near_text("a", target="body")  # mistake
    query.with_near_text({"concepts": ["a"], "distanse": 0.2})  # mistake
    query.with_bm25("a", search_operator={"operator": "AND"})  # mistake
    query.with_sort({"path": ["title"], "order": "down"})  # mistake
    service.query.get(Customer).with_where({"path": ["mail"], "operator": "Equal", "valueText": "a"})  # basedpyright
    service.query.get(Comment).with_where(
        {"path": ["ticket", "Ticket", "meta.channel"], "operator": "Like", "valueText": "a"}
    )


def a_boost_takes_any_dict(client: TypedClient, name: str, built: dict[str, Any]) -> None:
    client.query.get(Article).with_boost({"conditions": [{"filter": built}, {"propertyValue": {"property": name}}]})
    client.query.get("Article").with_boost({"conditions": [{"filter": built}], **built}).do()


def unpacked_dicts(client: TypedClient, more: dict[str, Any]) -> None:
    typed, named = client.query.get(Article), client.query.get("Article", ["title"])
    typed.with_generate("a", provider="openai", options={**more}).do()
    named.with_generate("a", provider="openai", options={"temperature": 0.2, **more}).do()
    typed.with_where({**more, "operator": "Equal"}).do()
    typed.with_near_text({"concepts": ["a"], **more}).do()
    typed.with_near_vector({"vector": [0.1], **more}).do()
    typed.with_sort({"order": "asc", **more}).do()
    typed.with_ask({"question": "a", **more}).do()
    client.rest.backups.create("s3", body={"id": "a", **more})
    client.rest.backups.create("s3", body={key: value for key, value in more.items() if value})
    named.with_generate("a", provider="openai", options={"temprature": 0.2})  # mistake


def a_type_variable_stays(query: ByName) -> ByName:
    query.with_bm25("a", ["title"]).with_rerank("content")  # mistake
    searched = query.with_where({"path": ["title"], "operator": "Equal", "valueText": "a"}).with_near_text("a")
    return searched.with_bm25("a", ["title"]).with_limit(1).with_additional("id").with_generate("a").with_rerank("body")


def also_with_asyncio(query: AsyncByName) -> AsyncByName:
    return query.with_hybrid("a").with_sort({"path": ["title"]})


def also_for_metrics(query: Metrics) -> Metrics:
    return query.with_bm25("a").with_group_by_filter(["tags"])


def annotations_take_and_return_checked_queries(
    client: TypedClient, page: Callable[[TypedGet[Article]], TypedGet[Article]]
) -> None:
    query = client.query.get(Article)
    query = page(query)
    assert_type(query.with_limit(1).do(), list[Article])


def scores_are_floats(article: Article) -> float:
    assert_type(article.additional.vectors["body_vector"], Sequence[float])
    article.additional.score.upper()  # mistake
    return round(article.additional.score, 2) + article.additional.distance * article.additional.certainty
