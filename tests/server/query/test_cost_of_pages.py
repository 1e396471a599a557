"""The number of requests for everyday pages, in a client that is in use. Each further request is a round trip."""

import logging
import re
from datetime import UTC, datetime, timedelta

import pytest

import weaviate
from tests.support import local_mode
from tests.support.definitions import rows, rows_in, typed
from tests.support.pages import blocks
from tests.support.paths import ROOT
from tests.support.stand_ins import DisguisedLocalMode
from weaviate import classes as wv
from weaviate.util import generate_uuid5

START = datetime(2024, 1, 1, tzinfo=UTC)
VECTOR = [1, 0.5]


class Item(wv.Model):
    __collection__ = "PagedItem"

    additional = wv.Additional()
    title = wv.Text("title")
    category = wv.Text("category")
    price = wv.Number("price", required=True)
    stock = wv.Int("stock")
    rating = wv.Number("rating")
    weight = wv.Int("weight")
    released = wv.Date("released")


class Size(wv.Nested):
    width = wv.Int("width")
    depth = wv.Int("depth")


class SizedItem(wv.Model):
    __collection__ = "PagedItem"

    additional = wv.Additional()
    size = wv.Object("size", Size)


CHAIRS = Item.category == "chairs"
CHEAP = Item.price <= 80
NEWEST_FIRST = Item.released.desc()

PLACES = ONE_SHARD, TENANT, THREE_SHARDS = "one shard", "tenant", "three shards"
NO_HITS, EMPTY_NESTED_FIELD = "no hits", "an empty nested field"
ANCESTORS, TWO_PATHS = "two ancestors", "two paths that share no object"
PAGES = {
    "Equal": (1, 1, 1, lambda page: page.with_where(CHAIRS)),
    "words": (1, 1, 1, lambda page: page.with_where(Item.title.has_words("red"))),
    "price range": (1, 1, 1, lambda page: page.with_where(CHEAP)),
    "in stock": (1, 1, 1, lambda page: page.with_where(Item.stock > 0)),
    "newest": (1, 1, 2, lambda page: page.with_sort(NEWEST_FIRST)),
    "Equal, newest": (1, 1, 2, lambda page: page.with_where(CHAIRS).with_sort(NEWEST_FIRST)),
    "required, ascending": (1, 1, 2, lambda page: page.with_sort(Item.price.asc())),
    "optional, descending": (1, 1, 2, lambda page: page.with_sort(Item.rating.desc())),
    "optional, ascending": (1, 1, 3, lambda page: page.with_sort(Item.rating.asc())),
    "price range, cheapest": (1, 1, 1, lambda page: page.with_where(CHEAP).with_sort(Item.price.asc())),
    "price range, newest": (1, 1, 2, lambda page: page.with_where(CHEAP).with_sort(NEWEST_FIRST)),
    "since a date, newest": (2, 2, 3, lambda page: page.with_where(Item.released >= START).with_sort(NEWEST_FIRST)),
    "by a text": (1, 1, 1, lambda page: page.with_sort(Item.title.asc())),
    "with a range index, ascending": (1, 1, 2, lambda page: page.with_sort(Item.weight.asc())),
    NO_HITS: (1, 1, 2, lambda page: page.with_where(Item.category == "sofas")),
    EMPTY_NESTED_FIELD: (1, 1, 1, lambda page: page),
    ANCESTORS: (1, 1, 1, lambda page: page),
    TWO_PATHS: (1, 1, 1, lambda page: page),
    "bm25": (1, 1, 1, lambda page: page.with_where(CHAIRS).with_bm25("red")),
    "hybrid": (1, 1, 1, lambda page: page.with_where(CHEAP).with_hybrid("red", vector=VECTOR)),
    "hybrid, Equal on words": (1, 1, 1, lambda page: page.with_where(CHAIRS).with_hybrid("red", vector=VECTOR)),
    "vector": (1, 1, 1, lambda page: page.with_where(CHEAP).with_near_vector(VECTOR)),
    "groups": (1, 1, 1, lambda page: page.with_near_vector(VECTOR).with_group_by([Item.category], 2, 3)),
}
"""The requests of each page in the order of `PLACES`, and a function that adds its clauses."""


def linked(reference, *fields):
    return weaviate.LinkTo(reference, "PagedItem", ["title", *fields])


REFERENCES = {
    ANCESTORS: [linked("parent", linked("parent"))],
    TWO_PATHS: [linked("parent"), linked("spare", linked("parent"))],
}


def query_of(client, name):
    """Return the query of a page, with its selection."""
    if name in REFERENCES:
        return client.query.get("PagedItem", REFERENCES[name])
    return client.query.get(SizedItem if name == EMPTY_NESTED_FIELD else Item)


def item(n):
    return {
        "id": generate_uuid5(n),
        "vector": [1, n / 1000],
        "title": ("red lamp", "blue lamp", "red chair")[n % 3],
        "category": ("chairs", "tables")[n % 2],
        "price": n * 7919 % 10007 / 100,
        "stock": n % 8,
        "rating": n % 41 / 10 if n % 10 else None,
        "weight": n,
        "size": {"width": n},
        "released": START + timedelta(hours=n),
        "parent": [generate_uuid5(min(n - 1, 1))] if n else None,
        "spare": [generate_uuid5(2)] if n > 2 else None,
    }


def fill(client, place):
    """Create the class, with enough objects that the workarounds treat it as a large one."""
    settings = {
        ONE_SHARD: {"shardingConfig": {"desiredCount": 1}},
        TENANT: {"multiTenancyConfig": {"enabled": True}},
        THREE_SHARDS: {"shardingConfig": {"desiredCount": 3}},
    }
    properties = typed(title="text", category="text", price="number", stock="int", rating="number", released="date")
    properties.append({"name": "weight", "dataType": ["int"], "indexRangeFilters": True})
    properties.append({"name": "size", "dataType": ["object"], "nestedProperties": typed(width="int", depth="int")})
    properties += typed(parent="PagedItem", spare="PagedItem")
    definition = {"class": "PagedItem", "vectorIndexType": "flat", "properties": properties, **settings[place]}
    client.schema.delete_class("PagedItem")
    client.schema.create_class(definition)
    tenant = "shop" if place == TENANT else None
    if tenant:
        client.schema.add_class_tenants("PagedItem", [weaviate.Tenant(tenant)])
    items = map(item, range(2100 if place == THREE_SHARDS else 600))
    client.batch.import_objects(items, "PagedItem", uuid="id", vector="vector", tenant=tenant)


def requests_of_pages(client, place, caplog):
    """Return the number of requests that each page takes when the client reads it for the second time."""
    fill(client, place)
    caplog.set_level(logging.DEBUG, "weaviate")
    requests = {}
    for _ in range(2):
        for name, (*_, with_clauses) in PAGES.items():
            page = with_clauses(query_of(client, name).with_limit(20).with_offset(0))
            caplog.clear()
            found = (page.with_tenant("shop") if place == TENANT else page).do()
            if name in REFERENCES:
                found = rows_in(found)
            assert bool(found) == (name != NO_HITS)
            requests[name] = sum(bool(re.search(r" ms attempt \d+$", line)) for line in caplog.messages)
    return requests


def expected(place):
    return {name: row[PLACES.index(place)] for name, row in PAGES.items()}


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.filterwarnings("ignore::weaviate.local.ProductionWarning")
@pytest.mark.parametrize("place", PLACES)
def test_the_requests_of_everyday_pages(place, caplog):
    requests = expected(place)
    if place != THREE_SHARDS:
        requests["optional, ascending"] = 4  # local mode has no index, so three pages of missing values come first

    assert requests_of_pages(DisguisedLocalMode().client(), place, caplog) == requests


@pytest.mark.since("1.37")
@pytest.mark.not_for(*local_mode.BACK_ENDS, reason="it needs few of the workarounds")
@pytest.mark.parametrize("place", PLACES)
def test_a_real_server_takes_the_same_requests(client, back_end, place, caplog):
    requests = expected(place)
    if "DISABLE_GRAPHQL" in back_end.env:
        requests[TWO_PATHS] = 2  # each path has its own search message
    try:
        assert requests_of_pages(client, place, caplog) == requests
    finally:
        client.schema.delete_class("PagedItem")


@pytest.mark.since("1.37")
@pytest.mark.not_for(*local_mode.BACK_ENDS, reason="the tests of the manual run its lines there")
def test_the_index_that_the_manual_adds_is_there_for_the_next_sort(client, make_class):
    name = make_class(*typed(title="text", price="number"))
    client.batch.import_objects([{"title": "Lamp", "price": price} for price in (3.5, None, 1.5)], name)
    cheapest = client.query.get(name, ["title", "price"]).with_sort({"path": ["price"], "order": "asc"})
    before = rows(cheapest)
    (lines,) = (code for _, code in blocks(ROOT / "docs/reference/server-bugs.md") if "schema.apply" in code[-1])

    _, _, change = "\n".join(lines).split("\n\n", 2)  # after the import and the set-up
    exec(change.replace("Offer", name), {"client": client})

    try:
        assert rows(cheapest) == before
        assert client.schema.get(name)["properties"][1]["indexRangeFilters"]
    finally:
        client.schema.delete_class(name)
