"""Draw queries, and run each of them by every call that can: `do`, `first`, `count`, `into`, `multi_get` and others."""

import random
from collections import Counter
from dataclasses import dataclass, field
from itertools import combinations, product
from uuid import UUID

import pydantic

from tests.server.clauses import clause_rules as rules
from tests.server.clauses.clause_table import AGGREGATE_CLAUSES, GET_CLAUSES, MEDIA_SEARCHES, SEARCHES, Draft
from tests.server.clauses.offers import SERVER_NAMES
from tests.server.combinations.workbench import check, messages
from tests.support.definitions import rows_in
from weaviate.exceptions import WeaviateBaseError

COMMON_SEARCHES = ["with_bm25", "with_hybrid", "with_near_vector", "with_near_object"]
"""The searches that need no vectorizer."""


@dataclass
class SellerHit:
    full_name: str


@dataclass
class Hit:
    uuid: UUID
    headline: str
    sold_by: list[SellerHit]


class PriceHit(pydantic.BaseModel):
    uuid: UUID
    price: float | None


@dataclass
class Report:
    """`outcomes` counts the calls, and `effective` has the clauses that were part of a right result."""

    failures: list = field(default_factory=list)
    outcomes: Counter = field(default_factory=Counter)
    effective: set = field(default_factory=set)


class Trial:
    """One drawn query on one of the clients. Subclasses have a method for each of their `calls`."""

    def __init__(self, shop, draw, methods):
        self.shop = shop
        self.draw = draw
        self.shelf = draw.choice([shelf for shelf in shop.shelves if supports(shelf, methods)])
        self.model = self.shelf.model
        self.draft = Draft(draw, self.shelf, methods)
        self.client_name = draw.choice(list(shop.clients))
        self.client = shop.clients[self.client_name].with_options(tenant=self.draft.client_tenant)

    def with_clauses(self, query, clauses=None):
        for clause in self.draft.clauses if clauses is None else clauses:
            query = getattr(query, clause.method)(*clause.typed, **clause.keywords)
        return query

    def run(self, report):
        """Make the calls. The first is `do`, and the others need its result."""
        for call in self.calls:
            try:
                outcome = self.outcome_of(call)
            except Exception as error:
                outcome = "failed"
                report.failures.append(f"{call}: {error!r}\n    {self.client_name}: {self.draft}")
            report.outcomes[outcome] += 1
            if outcome == "right":
                report.effective.update(clause.method for clause in self.draft.clauses)
            if call == "do" and outcome in {"failed", "refused"}:
                return

    def outcome_of(self, call):
        """Return "right" or "refused". Raise an error if the rules allow neither."""
        with messages() as said:
            try:
                getattr(self, call)()
            except WeaviateBaseError as error:
                if any(words in str(error) for words in self.allowed_errors(call)):
                    return "refused"
                raise
        allowed = list(rules.allowed_warnings(self.draft))
        check("needless warnings", [text for text in said.warned if not any(words in text for words in allowed)], [])
        return "right"

    def check_effect(self):
        assert not rules.has_ignored_clause(self.draft), "a clause without an effect was not refused"


class GetTrial(Trial):
    clauses = GET_CLAUSES
    calls = ("do", "first", "count", "page", "copy", "into", "into_before_clauses", "multi_get", "other_order", "dicts")

    def __init__(self, shop, draw, methods):
        super().__init__(shop, draw, methods)
        seller_name = self.shelf.seller.full_name
        selections = [
            (None, list(SERVER_NAMES)),
            ([self.model.stock], ["stock"]),
            ([self.model.price, seller_name], ["price", "sold_by"]),
            ([self.model, seller_name], [*SERVER_NAMES, "sold_by"]),
        ]
        self.selection, self.selected_names = draw.choice(selections)
        self.rows_of_do = None
        if self.shelf.name == "ExpiringOffer":  # only typed queries hide expired objects
            self.calls = [call for call in self.calls if call != "dicts"]

    def allowed_errors(self, call):
        if call == "do":
            yield from rules.allowed_errors(self.draft)
        if call in {"count", "page"}:
            yield from rules.allowed_errors_of_total(self.draft)
        if call == "first" and self.draft.has("with_generate", "with_rerank") and not self.draft.limit:
            yield "first() needs a limit"
        if call == "count" and not rules.is_countable(self.draft):
            yield "count()"
        if call == "page" and not rules.has_total_on_page(self.draft):
            yield "page()"
        if call.startswith("into") and self.draft.group and not self.draft.searches:
            yield "uuid is required"  # the server's rows are empty
        if call.startswith("into") and self.draft.has("with_all_properties"):
            yield "can't be combined with with_all_properties()"
        if self.draft.has("with_consistency_level"):
            yield "consistencyLevel"  # GraphQL has it only for classes with replicas

    def query(self, clauses=None):
        return self.with_clauses(self.client.query.get(self.model, self.selection), clauses)

    def check_uuids(self, uuids):
        found = [self.shelf.offers[uuid] for uuid in uuids]
        rules.check_rows(self.draft, found)
        if self.rows_of_do is None:
            self.rows_of_do = found
        elif rules.is_ordered(self.draft):
            check("the rows of do()", rules.stocks(found), rules.stocks(self.rows_of_do))

    def check_results(self, items, names):
        self.check_effect()
        self.check_uuids(item.uuid for item in items)
        rules.check_values(self.shelf, items, names, is_grouped=bool(self.draft.group))

    def check_objects(self, items):
        self.check_results(items, self.selected_names)
        rules.check_additional_values(self.draft, items)
        if self.draft.has("with_all_properties"):
            rules.check_all_properties(self.shelf, items)

    def do(self):
        self.check_objects(self.query().do())

    def first(self):
        item = self.query().first()
        self.check_effect()
        check("has a result", item is not None, bool(self.rows_of_do))
        if item is not None:
            candidates = self.rows_of_do[:1] if rules.is_ordered(self.draft) else rules.matches(self.draft)
            assert self.shelf.offers[item.uuid] in candidates, "not the first row of do()"
            rules.check_values(self.shelf, [item], self.selected_names, is_grouped=bool(self.draft.group))

    def count(self):
        total = self.query().count()
        check("total", total, rules.total(self.draft))
        self.check_effect()

    def page(self):
        stock = self.model.stock.agg.sum
        page = self.query().page(stock)
        self.check_objects(page.hits)
        if not self.draft.has("with_autocut"):
            check("total", page.total, rules.total(self.draft))
        if not self.draft.depth:
            check("sum", page[stock] or 0, sum(rules.stocks(rules.matches(self.draft))))

    def copy(self):
        original = self.query()
        fork = original.copy()
        original.and_where(self.model.stock < 0).with_limit(1).with_sort(self.model.stock.asc()).with_alias("changed")
        self.check_objects(fork.do())

    def into(self):
        self.check_results(self.query().into(Hit).do(), ["headline", "sold_by"])

    def into_before_clauses(self):
        query = self.client.query.get(self.model).into(PriceHit)
        self.check_results(self.with_clauses(query).do(), ["price"])

    def multi_get(self):
        shelf = self.draw.choice(self.shop.shelves)
        other = self.client.query.get(shelf.model).with_sort(shelf.model.stock.asc()).with_limit(2).with_alias("other")
        if shelf.tenant:
            other.with_tenant(shelf.tenant)
        lowest, items = self.client.query.multi_get((other, self.query())).do()
        check("the other query", rules.stocks(lowest), sorted(rules.stocks(shelf.offers.values()))[:2])
        rules.check_values(shelf, lowest, SERVER_NAMES)
        self.check_objects(items)

    def other_order(self):
        """Reverse the clauses, except those that add to an earlier one or replace it."""
        dependent = {"and_where", "with_argument", "with_limit", "with_sort", "with_where"}
        kept = [clause for clause in self.draft.clauses if clause.method in dependent]
        moved = [clause for clause in reversed(self.draft.clauses) if clause.method not in dependent]
        self.check_objects(self.query(moved + kept).do())

    def dicts(self):
        has_all_properties = self.draft.has("with_all_properties")
        query = self.client.query.get(self.shelf.name, None if has_all_properties else ["title"]).with_additional("id")
        for clause in self.draft.clauses:
            query = getattr(query, clause.method)(*clause.plain, **clause.keywords)
        if self.draft.group:
            query.with_additional("group { hits { _additional { id } } }")
        if rules.is_list(self.draft) and self.draft.has("with_offset"):  # only a typed list needs no limit for that
            query.with_limit(rules.page_size(self.draft))
        rows = rows_in(query.do())
        self.check_effect()
        if self.draft.group:
            rows = [row["_additional"]["group"]["hits"][0] for row in rows]
        self.check_uuids(UUID(row["_additional"]["id"]) for row in rows)
        for row in rows if has_all_properties else ():
            undeclared = {name: row[name] for name in row.keys() - {"_additional", *SERVER_NAMES.values()}}
            check("undeclared values", undeclared, self.shelf.offers[UUID(row["_additional"]["id"])].extra)


class AggregateTrial(Trial):
    clauses = AGGREGATE_CLAUSES
    calls = ("do", "copy")

    def allowed_errors(self, _call):
        return rules.allowed_errors_of_aggregate(self.draft)

    def query(self):
        return self.with_clauses(self.client.query.aggregate(self.model).with_fields(self.model.stock.agg.sum))

    def covered_offers(self):
        """Return the objects to aggregate. Python computes no keyword scores, so a query ranks those of a depth."""
        offers = rules.matches(self.draft)
        if self.draft.depth:
            choosing = {*SEARCHES, "and_where", "with_tenant", "with_where"}
            clauses = [clause for clause in self.draft.clauses if clause.method in choosing]
            hits = self.with_clauses(self.client.query.get(self.model), clauses).do()
            offers = [self.shelf.offers[hit.uuid] for hit in hits]
        return offers[: self.draft.object_limit]

    def check_rows(self, rows):
        self.check_effect()
        is_cut_hybrid = self.draft.has("with_hybrid") and self.draft.object_limit and not self.draft.depth
        if is_cut_hybrid or rules.parts_with_own_limit(self.draft) > 1:
            rules.check_bounds(self.draft, rows)
        else:
            rules.check_metrics(self.draft, rows, self.covered_offers())

    def do(self):
        self.check_rows(self.query().do())

    def copy(self):
        original = self.query()
        fork = original.copy()
        original.and_where(self.model.stock < 0).with_object_limit(1)
        self.check_rows(fork.do())


def supports(shelf, methods):
    """Return True if a class can have these clauses. The one with tenants has no vectorizer."""
    if "with_near_vectors" in methods:  # only that class has named vectors
        return bool(shelf.tenant)
    if shelf.tenant:
        return all(method in COMMON_SEARCHES for method in methods if method in SEARCHES)
    return "with_tenant" not in methods


def searches_of(shop):
    """Return the searches that the server has. Local mode embeds no media."""
    return [search for search in SEARCHES if not (shop.is_local and search in MEDIA_SEARCHES)]


def basic_plans(shop, kind):
    """Yield lists of methods: each search, each pair of searches, and each clause with and without a search."""
    limit = "with_limit" if kind is GetTrial else "with_object_limit"
    for search in searches_of(shop):
        if kind is GetTrial or search != "with_near_vectors":
            yield [search]
            yield [search, limit]
    yield from map(list, combinations(COMMON_SEARCHES, 2))
    for clause in kind.clauses:
        yield [clause, "with_limit"] if clause == "with_after" else [clause]
        yield [clause, "with_near_vector"]
    if kind is GetTrial:
        yield from [["with_boost", "with_near_vector"]] * 3  # to meet several of its filters
        yield from ([clause, "with_near_vectors"] for clause in kind.clauses)


def pair_plans(kind):
    """Yield each pair of clauses, without a search and with each common one."""
    yield from map(list, combinations(kind.clauses, 2))
    for pair, search in product(combinations(kind.clauses, 2), COMMON_SEARCHES):
        yield [*pair, search]


def drawn_plans(kind, number, *, seed):
    draw = random.Random(seed)
    for _ in range(number):
        methods = draw.sample(kind.clauses, draw.randint(1, 4))
        if draw.random() < 0.75:
            methods.append(draw.choice(COMMON_SEARCHES))
        yield methods


def try_plans(shop, kind, plans, *, seed):
    """Draw a query for each list of methods. `kind` is `GetTrial` or `AggregateTrial`."""
    report = Report()
    for number, methods in enumerate(plans):
        draw = random.Random(f"{seed} {number}")
        kind(shop, draw, draw.sample(methods, len(methods))).run(report)
    return report
