"""Programs for modules of `--strict`. Checkers flag only the marked lines."""

# ruff: noqa: B018

from datetime import date, datetime
from functools import reduce
from typing import Any, assert_type

import required_loose
import required_service
from strict_library import Article, AsyncTypedClient, Author, Journal, TypedClient
from strict_names import Contact
from strict_plain import Comment, Customer, Ticket

from weaviate import AsyncClient, Client
from weaviate.classes import Condition, Selectable, TypedGet, all_of, any_of, require


def on_a_plain_client(client: Client, wanted: list[Selectable[Ticket]], anything: Any) -> None:
    hit = client.query.get(Ticket, [Ticket.subject, Ticket.priority, Ticket.tags, Ticket.screenshot]).do()[0]
    assert_type(hit.subject, str | None)
    assert_type(hit.priority, int | None)
    assert_type(hit.tags, list[str] | None)
    assert_type(hit.screenshot, bytes | None)
    hit.opened_at  # mistake
    hit.priority = "high"  # mistake
    client.query.get(Ticket, [Comment.text])  # mistake
    client.query.get(Ticket, wanted).do()[0].body
    client.query.get(Ticket, [Ticket.subject, *wanted]).do()[0].body
    client.query.get(Ticket, [Ticket.subject, anything]).do()[0].body  # basedpyright
    client.query.get(Ticket, [Ticket.uuid, Ticket.subject]).do()[0].body
    client.query.get(Ticket, [Ticket, Ticket.customer]).do()[0].screenshot  # basedpyright pyrefly


async def with_asyncio(client: AsyncClient) -> None:
    query = client.query.get(Ticket, [Ticket.subject]).with_additional(Ticket.additional.score).with_generate("x")
    hit = (await query.with_rerank(Ticket.body).do())[0]
    assert_type(hit.additional.score, float)
    assert_type(hit.additional.rerank_score, float)
    assert_type(hit.additional.generate.single, str | None)
    hit.body  # mistake


def behind_references(client: Client) -> None:
    email = Comment.ticket.on(Ticket).customer.on(Customer).email
    comment = client.query.get(Comment, [email, Comment.ticket.on(Ticket).meta.channel]).do()[0]
    for ticket in comment.ticket or []:
        ticket.meta
        ticket.subject  # mistake
        for customer in ticket.customer or []:
            assert_type(customer.email, str | None)
            customer.name  # mistake
    whole = client.query.get(Ticket, [Ticket.subject, Ticket.customer.on(Customer)]).do()[0]
    [each.email for each in whole.customer or []]
    whole.body  # mistake
    bare = client.query.get(Ticket, [Ticket.customer]).do()[0]
    [each.uuid for each in bare.customer or []]
    [each.name for each in bare.customer or []]  # mistake
    Ticket.customer.on(Comment)  # mistake


def additional_values(client: Client, ticket: Ticket) -> None:
    values = [Ticket.additional.distance, Ticket.additional.creation_time, Ticket.additional.id]
    added = client.query.get(Ticket).with_additional(values).do()[0].additional
    assert_type(added.distance, float)
    assert_type(added.creation_time, datetime | None)
    added.certainty  # mistake
    added.rerank_score  # mistake
    assert_type(ticket.additional.score, float | None)
    groups = client.query.get(Ticket, [Ticket.additional.group(Ticket.body)]).do()
    [hit.body for row in groups if row.additional.group for hit in row.additional.group.hits]


def results_keep_their_class(client: TypedClient) -> None:
    query, additional = client.query.get(Article, [Article.title]), Article.additional
    listed = query.with_additional([additional.score, additional.explain_score]).do()[0]
    assert_type(listed.additional.score, float)
    listed.body  # mistake
    listed.titel  # everywhere
    query.do()[0].titel  # everywhere
    query.with_additional(additional.group(Article.body)).do()[0].titel  # everywhere
    query.with_additional(additional.vectors("body_vector")).do()[0].titel  # everywhere
    query.with_additional([additional.vectors(), additional.id]).do()[0].titel  # everywhere
    query.with_additional("id").with_generate("x").with_rerank("body").do()[0].titel  # everywhere
    client.query.get(Article, [Article.title, additional.group(Article.body)]).do()[0].titel  # everywhere
    client.query.get(Article, [Article.titel])  # everywhere


async def iterations_know_their_selection(client: Client, typed: TypedClient, other: AsyncTypedClient) -> None:
    ticket = next(client.data_object.iterate(Ticket, properties=[Ticket.subject, Ticket.priority], batch_size=5))
    assert_type(ticket.priority, int | None)
    ticket.body  # mistake
    ticket.bdoy  # everywhere
    next(client.data_object.iterate(Ticket, properties=["subject"])).body
    exported = next(iter(next(iter(client.data_object.export(Ticket, properties=[Ticket.subject])))))
    exported.subject
    exported.body  # mistake
    next(typed.data_object.iterate(Article, properties=[Article.title])).body  # mistake
    next(typed.data_object.iterate(Article, properties=[Article.title])).titel  # everywhere
    next(typed.data_object.iterate(Journal, properties=[Journal.title], tenant="a")).issn  # mistake
    typed.data_object.iterate(Journal, properties=[Journal.title])  # everywhere
    [each.title async for each in other.data_object.iterate(Article, properties=[Article.title])]
    [each.body async for each in other.data_object.iterate(Article, properties=[Article.title])]  # mistake


def filters_take_a_date(client: TypedClient, day: date) -> None:
    query = client.query.get(Article).with_where((Article.published_at >= day) & (Article.published_at != day))
    query.and_where(Article.published_at.contains_any([day]) | (Article.additional.creation_time < day))
    query.and_where(Article.published_at >= 2026)  # mistake
    client.batch.import_objects("articles.csv", Article)


def required_properties(client: required_service.TypedClient, customer: required_loose.Customer, uuid: str) -> None:
    model = required_service.Ticket
    hit = (
        client.query.get(model, [model.subject, model.tags, model.meta.channel]).with_where(model.priority > 1).do()[0]
    )
    assert_type(hit.subject, str)
    assert_type(hit.tags, list[str])
    assert_type(customer.name, str)
    assert_type(customer.email, str | None)
    hit.subject.upper(), hit.meta.channel, customer.name.upper()
    client.data_object.update(model(priority=3), uuid=uuid)
    client.data_object.update({"priority": 3}, "Ticket", uuid)
    hit.subject = None  # everywhere
    model(subject=None)  # everywhere
    hit.body  # mistake
    client.data_object.update({"priority": None}, "Ticket", uuid)  # mistake


def whole_objects(client: Client, uuid: str) -> None:
    ticket = client.data_object.get_by_id(uuid, class_name=Ticket)
    assert ticket is not None
    assert_type(ticket.screenshot, bytes | None)
    [each.name for each in ticket.customer or []]
    Ticket(subject="a", customer=[Customer(name="b"), uuid], tags=("c",))
    Ticket(priority="high")  # mistake


def clauses_under_conditions(client: Client, flag: bool) -> None:
    search = client.query.get(Ticket, [Ticket.subject])
    if flag:
        search = search.with_generate("x").with_rerank(Ticket.body)
    if flag:
        search = search.with_additional("score")
    search.do()[0].subject
    scored = client.query.get(Ticket).with_additional(Ticket.additional.score).with_tenant("a")
    assert_type(client.query.multi_get((scored, client.query.get(Comment))).do()[0][0].additional.score, float)


def properties_in_variables(client: Client, key: str) -> None:
    orders = {"subject": Ticket.subject, "priority": Ticket.priority, "opened": Ticket.opened_at}
    texts = [Ticket.subject, Ticket.status, Ticket.tags]
    client.query.get(Ticket).with_sort(orders[key].desc()).with_bm25(key, texts)
    client.query.aggregate(Ticket).with_fields(Ticket.priority.agg.mean, Ticket.tags.agg.count)

    class Hit:
        channel: str = require(Ticket.meta.channel)
        score: float = require(Ticket.additional.score)
        subject: int = require(Ticket.subject)  # mistake

    client.query.get(Ticket).into(Hit)


def words(client: Client) -> None:
    query, key, words = client.query.get(Ticket), Ticket.status == "open", Ticket.subject == "a"
    query.with_where(Ticket.subject != "a")
    query.and_where(words | key)
    query.with_where(~(key & words))
    query.with_where(all_of([key, words, None]))
    query.with_where(any_of([words, key]))
    query.with_where(Ticket.meta.browser == "a")
    client.batch.delete_objects(Ticket, words)
    query.with_where(any_of([key, ~key, Ticket.meta.channel == "a", Ticket.tags.has_words("a")]))
    query.with_where(reduce(lambda first, second: first & second, [key, key]))


def whole_values(client: Client, typed: TypedClient, aclient: AsyncClient, is_exact: bool) -> None:
    words, title = Ticket.subject == "a", Article.title == "a"
    client.batch.delete_objects(Ticket, words, exact=True)
    client.batch.update_objects(Ticket, {"priority": 1}, where=words, exact=True)
    next(client.data_object.iterate(Ticket, where=words, exact=True, properties=[Ticket.body])).body
    aclient.data_object.export(Ticket, where=words, exact=True)
    client.batch.delete_objects(Ticket, Ticket.status == "open", exact=is_exact)
    client.batch.delete_objects(Ticket, words, exact=is_exact)
    client.batch.delete_objects(Comment, words, exact=True)  # mistake
    client.data_object.iterate(Ticket, where=words)
    typed.batch.delete_objects(Article, title, exact=True)
    typed.batch.update_objects(Article, {"wordCount": 1}, where=title, exact=True)
    next(typed.data_object.iterate(Article, where=title, exact=True, properties=[Article.title])).title
    typed.data_object.export(Article, where=title, exact=True)
    typed.data_object.iterate("Article", properties=["title"], exact=is_exact)
    typed.batch.delete_objects(Article, title)
    typed.data_object.iterate(Article, properties=[Author.name])  # mistake
    typed.data_object.iterate("Article", properties=["titel"])  # mistake


def with_tenants(client: TypedClient, aclient: AsyncTypedClient) -> None:
    query = client.query.get(Journal, [Journal.additional.id]).with_additional(Journal.additional.score)
    query.do()  # mistake
    query.with_tenant("a").do()[0].additional.distance  # mistake
    assert_type(query.with_tenant("a").with_generate("x").do()[0].additional.score, float)
    client.with_options(tenant="a").query.get(Journal).do()
    client.query.get(Article, [Article.has_authors.on(Author).name, Article.details.isbn]).do()[0].title  # mistake
    aclient.query.get(Article).with_near_vector([0.1], target="no")  # mistake


def names_that_other_things_have(client: Client, uuid: str) -> None:
    query = client.query.get(Contact, [Contact.card.name, Contact.card.places.path, Contact.uuid])
    assert_type(query.with_where(Contact.friend.on(Contact).uuid == uuid).do()[0].uuid, str | None)


def visible(query: TypedGet[Ticket]) -> TypedGet[Ticket]:
    return query.and_where(Ticket.status == "open")


def right_but_refused(client: Client) -> None:
    search = client.query.get(Ticket, [Ticket.subject])
    search = search.with_additional(Ticket.additional.score)
    search.do()[0].additional.score  # mypy
    search = visible(search)  # mypy
    hit = client.query.get(Ticket, [Ticket.subject]).do()[0]
    hit.body = "assigned"
    hit.body  # mistake


def iterations_and_exports_have_vectors_and_times(client: Client, typed: TypedClient) -> None:
    for ticket in client.data_object.iterate(Ticket, include=["vector"], properties=[Ticket.subject]):
        print(ticket.subject, ticket.additional.vector, ticket.additional.creation_time)
        ticket.body  # mistake
    for batch in typed.data_object.export(Article, vectors=True, properties=[Article.title]):
        for article in batch:
            print(article.title, article.additional.vector, article.additional.last_update_time)
            article.body  # mistake


def a_search_gives_only_its_own_scores(client: Client, typed: TypedClient) -> None:
    values = Article.additional
    scored = typed.query.get(Article, [values.score, values.distance, values.certainty, Article.has_authors.on(Author)])
    hybrid = scored.with_hybrid("a").do()[0]
    assert_type(hybrid.additional.score, float)
    assert_type(hybrid.additional.distance, float | None)
    assert_type(hybrid.additional.certainty, float | None)
    for author in hybrid.has_authors or []:
        assert_type(author.additional.score, float | None)
    grouped = scored.with_near_text("a").with_group_by([Article.title], 1, 1).do()[0]
    assert_type(grouped.additional.score, float | None)
    assert_type(grouped.additional.distance, float)
    both = client.query.get(Ticket).with_bm25("a").with_group_by([Ticket.status], 1, 1)
    first = both.with_additional([Ticket.additional.score, Ticket.additional.distance]).do()[0]
    assert_type(first.additional.score, float | None)
    assert_type(first.additional.distance, float | None)


def one_variable_holds_different_searches(client: TypedClient, by_keywords: bool) -> list[Article]:
    query = client.query.get(Article, [Article.title])
    if by_keywords:
        search = query.with_bm25("a")
        hits = search.do()
    else:
        search = query.with_near_text("a")
        hits = search.with_group_by([Article.title], 1, 1).do()
    return hits + query.do()


def the_ways_out(client: Client) -> None:
    fields: list[Selectable[Ticket]] = [Ticket.subject]
    fields.append(Ticket.body)
    search: TypedGet[Ticket] = client.query.get(Ticket, [Ticket.subject])
    search = visible(search)
    search.with_additional(Ticket.additional.score)
    search.do()[0].additional.score
    hit: Ticket = client.query.get(Ticket, [Ticket.subject]).do()[0]
    hit.body = "assigned"
    hit.body
    conditions: list[Condition[Ticket]] = [Ticket.subject.has_words("a"), Ticket.priority > 1]
    search.with_where(all_of(conditions))
