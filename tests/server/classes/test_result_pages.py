"""`page()`: the hits, the total and the metrics of one query. `test_first_and_count.py` tries random queries."""

import threading
from collections import Counter
from contextlib import closing
from typing import NamedTuple

import httpx2
import pytest

import weaviate
from tests.support import expiring_classes
from tests.support.blocking_facade import blocking_client
from tests.support.definitions import prop, uid
from tests.support.loopback import Loopback, respond
from tests.support.stand_ins import ScriptedLocalMode
from weaviate.classes import extra_properties
from weaviate.exceptions import QueryValueError, TenantNotFoundError, WeaviateGraphQLError

PROPERTIES = [prop("n", "int"), prop("subject", "text"), prop("product", "text", tokenization="field")]
ROWS = [
    {
        "id": uid(n),
        "vector": [1, n / 100],
        "n": n,
        "subject": "refund" + " please" * n if n % 2 else "login",
        "product": "Cloud" if n % 3 else "Cloud Pro",
    }
    for n in range(30)
]


class Hit(NamedTuple):
    n: int


@pytest.fixture
def ticket(client, make_class):
    name = make_class(*PROPERTIES, vectorizer="none")
    client.batch.import_objects(ROWS, name)
    return expiring_classes.typed(client.schema.get(name))


def numbers(page):
    return [hit.n for hit in page.hits]


def products_of(shown):
    return Counter(ROWS[n]["product"] for n in shown)


def test_a_page_has_the_total_and_the_metrics_of_all_pages(client, ticket):
    products, highest = ticket.product.agg.top_occurrences(10), ticket.n.agg.maximum
    tickets = client.query.get(ticket).with_where(ticket.n < 25)
    by_keywords = tickets.copy().with_bm25("refund", depth=8)
    shown_by_query = [
        (tickets.copy().with_sort(ticket.n.asc()), range(25)),
        (by_keywords.copy(), [hit.n for hit in by_keywords.do()]),
        (tickets.copy().with_near_vector([1, 0], depth=12), range(12)),
        (tickets.copy().with_near_vector([1, 0], distance=0.0054), range(11)),
        (tickets.copy().with_hybrid("nothing", alpha=1, vector=[1, 0], depth=7), range(7)),
    ]

    for query, shown in shown_by_query:
        page = query.with_offset(2).with_limit(3).page(products, highest)

        assert numbers(page) == list(shown[2:5]), query
        assert page.total == len(shown)
        assert dict(page[products]) == products_of(shown)
        assert page[highest] == max(shown)
        assert query.page().total == len(shown)


def test_a_keyword_search_needs_no_depth(client, ticket):
    products = ticket.product.agg.top_occurrences()

    query = client.query.get(ticket).with_bm25("refund").with_limit(2).into(Hit)

    page = query.page([products])

    assert page.hits == query.do()
    assert [type(hit) for hit in page.hits] == [Hit, Hit]
    assert page.total == 15
    assert dict(page[products]) == products_of(range(1, 30, 2))


@pytest.mark.since("1.30")
def test_the_distance_of_a_hybrid_search_ends_its_pages(client, ticket):
    query = client.query.get(ticket).with_hybrid("refund", vector=[1, 0], max_vector_distance=0.0054).with_limit(4)

    pages = [query.with_offset(offset).page(ticket.n.agg.sum) for offset in (0, 4, 8, 12)]

    assert sorted(n for page in pages for n in numbers(page)) == list(range(11))
    assert {(page.total, page[ticket.n.agg.sum]) for page in pages} == {(11, 55)}


def test_a_page_without_matches_has_empty_metrics(client, ticket):
    products, highest = ticket.product.agg.top_occurrences(), ticket.n.agg.maximum
    nothing = client.query.get(ticket).with_where(ticket.n < 0)

    for query in nothing.copy(), nothing.copy().with_near_vector([1, 0], depth=5):
        page = query.page(products, highest)

        assert (page.hits, page.total, page[products], page[highest]) == ([], 0, [], None)


def test_hits_keep_their_selection(client, ticket):
    search = client.query.get(ticket, [ticket.n, ticket.additional.distance]).with_near_vector([1, 0], depth=5)
    shape = expiring_classes.typed({"class": ticket.__collection__, "properties": PROPERTIES[:1]})
    with_all = client.query.get(shape).with_all_properties().with_near_vector([1, 0], depth=5)

    assert search.page(ticket.n.agg.sum).hits == search.do()
    assert extra_properties(with_all.page(shape.n.agg.sum).hits[0]) == {"subject": "login", "product": "Cloud Pro"}


def test_errors_of_either_part_are_raised(client, ticket, make_class):
    newer = expiring_classes.typed({"class": ticket.__collection__, "properties": [*PROPERTIES, prop("age", "int")]})
    of_tenants = expiring_classes.typed(
        client.schema.get(make_class(*PROPERTIES, multiTenancyConfig={"enabled": True}))
    )

    for searched in (lambda query: query, lambda query: query.with_near_vector([1, 0], depth=5)):
        with pytest.raises(WeaviateGraphQLError, match="age"):
            searched(client.query.get(newer, [newer.n])).page(newer.age.agg.sum)
        with pytest.raises(WeaviateGraphQLError, match="age"):
            searched(client.query.get(newer, [newer.age])).page(newer.n.agg.sum)
        with pytest.raises(TenantNotFoundError):
            searched(client.query.get(of_tenants).with_tenant("nobody")).page()


def test_a_page_says_what_it_does_not_have(client, ticket):
    page = client.query.get(ticket).page()

    with pytest.raises(KeyError, match=r"sum of n: pass it to page\(\)"):
        page[ticket.n.agg.sum]
    with pytest.raises(TypeError, match=r"page\.hits"):
        list(page)
    with pytest.raises(TypeError, match="page takes metrics"):
        client.query.get(ticket).page(2)


def test_all_requests_of_a_page_share_its_total_timeout():
    ends = []

    class Timed(ScriptedLocalMode):
        def send(self, request, deadline):
            ends.append(deadline.at)
            return super().send(request, deadline)

    definition = {"class": "Ticket", "vectorizer": "none", "properties": PROPERTIES}
    ticket = expiring_classes.typed(definition)
    config = weaviate.Config(total_timeout=600)
    with weaviate.Client("http://localhost:8080", transport=Timed(), additional_config=config) as client:
        client.schema.create_class(definition)
        client.batch.import_objects(ROWS, "Ticket")
        ends.clear()

        client.query.get(ticket).with_near_vector([1, 0], depth=5).page(ticket.n.agg.sum)

    assert len(ends) >= 3
    assert set(ends) == {ends[0]} != {None}


class Rounds:
    """A proxy that holds each request until all requests of its round trip have arrived."""

    def __init__(self, url):
        self.requests = 0
        self._barriers = []
        self._server = httpx2.Client(base_url=url, trust_env=False, timeout=60)
        self._lock = threading.Lock()
        self.front = Loopback(self._pass_on)

    def expect(self, *sizes):
        """Count from here on. `sizes` has the number of requests in each of the next round trips."""
        self.requests = 0
        self._barriers = [barrier for size in sizes for barrier in [threading.Barrier(size, timeout=60)] * size]

    def _pass_on(self, exchange):
        with self._lock:
            self.requests += 1
            barrier = self._barriers.pop(0) if self._barriers else None
        if barrier:
            barrier.wait()
        method, target, _ = exchange.line.split()
        response = self._server.request(method, target, headers=exchange.headers, content=exchange.body)
        headers = [f"{key}: {value}" for key, value in response.headers.items() if key in {"content-type", "date"}]
        return respond(response.content, response.status_code, headers)(exchange)

    def close(self):
        self.front.stop()
        self._server.close()


@pytest.fixture
def far_ticket(weaviate_server):
    definition = {"class": "PagedTicket", "vectorizer": "none", "properties": PROPERTIES}
    with weaviate.Client(weaviate_server.url) as near:
        near.schema.create_class(definition)
        near.batch.import_objects(ROWS, "PagedTicket")
        yield expiring_classes.typed(definition)
        near.schema.delete_class("PagedTicket")


@pytest.mark.since("1.39")
@pytest.mark.parametrize(
    ("connect_to", "api"), [(weaviate.Client, "graphql"), (weaviate.Client, "search"), (blocking_client, "auto")]
)
def test_a_filter_takes_one_round_trip_and_a_search_two(weaviate_server, far_ticket, connect_to, api):
    ticket, questions = far_ticket, []
    facets = ticket.product.agg.top_occurrences(10), ticket.subject.agg.top_occurrences(10)

    def embed(texts):
        questions.extend(texts)
        return [[1, 0] for _ in texts]

    options = {"additional_config": weaviate.Config(query_api=api), "embed": {ticket: weaviate.Embed(embed, "subject")}}
    with closing(Rounds(weaviate_server.url)) as proxy, connect_to(url=proxy.front.url, **options) as client:
        filtered = client.query.get(ticket).with_where(ticket.product == "Cloud").with_limit(5)
        searched = client.query.get(ticket).with_hybrid("refund", depth=20).with_limit(5)
        for query in filtered, searched:  # the client looks up the class once
            query.page(*facets)
        questions.clear()

        proxy.expect(2)
        assert filtered.page(*facets).total == 20
        assert proxy.requests == 2

        proxy.expect(1, 2)
        assert searched.page(*facets).total == 20
        assert proxy.requests == 3
        assert questions == ["refund"]


@pytest.mark.since("1.39")
def test_a_clause_that_a_page_cannot_have_is_refused_before_any_request(weaviate_server, far_ticket):
    ticket = far_ticket
    with closing(Rounds(weaviate_server.url)) as proxy, weaviate.Client(proxy.front.url) as client:
        new = client.query.get(ticket).copy
        with pytest.raises(QueryValueError, match="select it once"):
            new().page(ticket.product.agg.top_occurrences(2), ticket.product.agg.top_occurrences(3))
        refused = {
            r"with_hybrid\(..., depth=1000\), or its max_vector_distance=": new().with_hybrid("refund"),
            r"with_near_text\(..., depth=1000\), or its distance=": new().with_near_text("refund"),
            "hybrid search has no fixed number of hits": new().with_hybrid("refund", alpha=0),
            r"nearVector search matches every object": new().with_near_vector([1, 0], certainty=0),
            "its distance= or certainty=": new().with_near_depth("AAAA", encode=False),
            "with groupBy": new().with_near_vector([1, 0], depth=5).with_group_by([ticket.product], 2, 2),
            "can't sort a nearVector search without a depth": new()
            .with_near_vector([1, 0], distance=0.1)
            .with_sort(ticket.n.asc()),
            "autocut and without a depth": new().with_bm25("refund").with_autocut(1),
            "Give the search a depth": new().with_bm25("refund login please", minimum_match=2),
            "only with a search": new().with_autocut(1),
        }
        proxy.expect()

        for message, query in refused.items():
            with pytest.raises(QueryValueError, match=message):
                query.page()

        assert proxy.requests == 0
