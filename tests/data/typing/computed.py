"""Code with v3's names and dicts, whose values are computed. Checkers flag only the marked lines."""

from collections.abc import Mapping
from typing import Any, TypeVar, assert_type

from library import Article, ArticleGet, ArticleRow, ArticleWhere, AsyncArticleGet, AsyncTypedClient, TypedClient

from weaviate import responses
from weaviate.gql.get import GetBuilder, GetQuery

Query = TypeVar("Query", bound=GetQuery[Any])


def short(query: ArticleGet) -> ArticleGet:
    return query.and_where({"path": ["wordCount"], "operator": "LessThan", "valueInt": 100})


def first_page(query: Query) -> Query:
    return query.with_limit(10)


async def queries_are_values(client: TypedClient, other: AsyncTypedClient) -> tuple[GetBuilder, AsyncArticleGet]:
    query = client.query.get("Article", ["title", "_additional { id }"])
    query = first_page(short(query))
    assert_type(query.do()["data"]["Get"]["Article"][0], ArticleRow)
    return query, first_page(other.query.get("Article"))


def dicts_were_built(client: TypedClient, built: dict[str, Any], loose: Mapping[str, object], text: str) -> None:
    where = {"path": ["title"], "operator": "Equal", "valueText": text}
    near, data, order = {"concepts": [text]}, {"title": text}, {"path": "title"}
    query = client.query.get("Article", ["title"]).with_where(where).and_where(built).and_where(loose)
    query = query.with_near_text(near).with_near_vector(built).with_sort(order).with_sort([order]).with_ask(built)
    assert_type(query.do()["data"]["Get"]["Article"][0], ArticleRow)
    client.data_object.create(data, "Article")
    client.data_object.update(built, "Article", text)
    client.batch.add_data_object(data_object=data, class_name="Article", uuid=text, vector=[0.1])
    client.batch.delete_objects("Article", where)
    client.data_object.export("Article", where=built)
    client.batch.update_objects("Article", data, where=where)
    client.schema.create(built)
    client.schema.update_config("Article", built)
    query.with_where({"operator": "And", "operands": [where, built]})  # mypy
    operands = [where, where]
    query.with_where({"operator": "And", "operands": operands})  # mypy
    query.with_where({**built, "valueText": text})  # mypy
    client.data_object.create({**data, "wordCount": 1}, "Article")  # mypy


def filters_are_optional(client: TypedClient, where: ArticleWhere | None, built: dict[str, Any] | None) -> None:
    client.query.get("Article", ["title"]).with_where(where).and_where(built).and_where(None).do()
    client.query.aggregate("Article").with_where(built).and_where(where).with_meta_count().do()
    client.data_object.export("Article", where=built)


def lists_were_built(client: TypedClient, names: list[str], vectors: dict[str, list[float]]) -> None:
    client.query.get("Article", names).do()
    client.query.get("Article").with_additional(names).with_bm25("a", names).with_group_by(names, 1, 1).do()
    client.query.get("Article").with_hybrid("a", properties=names).with_generate("a", grouped_properties=names)
    client.query.get("Article").with_where({"path": names, "operator": "Equal", "valueInt": 1})  # mypy
    client.query.aggregate("Article").with_group_by_filter(names).do()
    client.data_object.create({"title": "a"}, "Article", vector=vectors)
    client.backup.create("a", "s3", include_classes=names)
    client.query.get("Article", [*names, "title"]).do()  # mypy


def names_are_variables(client: TypedClient, name: str, values: dict[str, str]) -> None:
    client.query.get(name, [name, "anything"]).with_where({"path": ["any"]}).do()["data"]["Get"][name]  # mypy
    client.query.aggregate(name).with_meta_count().do()  # mypy
    client.query.get("Article", [name, "title"]).do()  # mypy
    query = client.query.get("Article", ["title"])
    query.do()["data"]["Get"][name]  # mypy
    query.with_where({"path": [name], "operator": "Equal", "valueText": "a"})  # mypy
    query.with_where({"path": ["title"], "operator": name, "valueText": "a"})
    query.with_where({"path": ["title"], "operator": "Equal", name: "a"})  # mypy
    query.with_where({"operator": "Or", "operands": [{"path": [key], "operator": name} for key in values]})  # mypy
    query.with_sort({"path": [name], "order": name})
    query.with_sort({"path": ["title"], "order": name})
    query.with_near_text("a", target=name)  # mypy
    query.with_consistency_level(name).with_rerank(name).with_additional(name)
    query.with_hybrid("a", fusion_type=name, target=name)  # mypy
    client.query.get(Article).with_near_text("a", target=name).with_hybrid("a", target=name).do()  # mypy
    client.query.get(Article).with_consistency_level(name).with_generate("a", provider=name).do()  # mypy
    client.data_object.create({"anything": 1}, name)  # mypy
    client.data_object.create({name: 1}, "Article")  # mypy
    client.data_object.delete(name, name)  # mypy
    client.data_object.delete(name, "Article", consistency_level=name)  # mypy
    client.data_object.get_by_id(name, class_name=name)  # mypy
    client.data_object.iterate(name)  # mypy
    client.data_object.reference.add(name, name, name, "Article", "Author")  # mypy
    client.batch.add_reference(name, name, name, name, name)  # mypy
    client.batch.import_objects([values], name)  # mypy
    client.schema.delete_class(name)  # mypy
    client.schema.add_class_tenants(name, [name])  # mypy
    client.backup.create(name, name)  # mypy
    assert_type(client.schema.get(name), responses.Class)  # mypy


def tenants_are_still_needed(client: TypedClient, built: dict[str, Any], names: list[str]) -> None:
    client.query.get("Journal", names).with_tenant("anna").do()
    client.with_options(tenant="anna").query.get("Journal", names).do()
    client.query.get("Journal", names).with_limit(1).do()  # mistake
    client.data_object.create(built, "Journal", tenant="anna")
    client.batch.add_data_object(built, "Journal", None, None, "anna")
    client.with_options(tenant="anna").data_object.create(built, "Journal")
    client.data_object.create(built, "Journal")  # basedpyright
    client.batch.delete_objects("Journal", built)  # basedpyright


def filters_nest(query: ArticleGet, one: ArticleWhere, many: list[ArticleWhere], built: dict[str, Any]) -> ArticleWhere:
    query.with_where({"operator": "Or", "operands": [one, {"operator": "And", "operands": many}]})
    query.with_where({"operator": "Or", "operands": [{"operator": "Not", "operands": [one]}]})
    query.with_where({"operator": "Or", "operands": [{"operator": "Not", "operands": [built]}]})  # mypy
    query.with_where({"operator": "Or", "operands": [{"operator": "Xor", "operands": many}]})  # mypy
    return {"operator": "Or", "operands": [{"operator": "Not", "operands": [{"operator": "And", "operands": many}]}]}
