"""`first()`, `count()` and `page()` agree with the pages of the same query, in random queries."""

import random
import warnings
from datetime import UTC, datetime, timedelta

import pytest

import weaviate
from tests.support import expiring_classes
from tests.support.definitions import prop, uid
from tests.support.servers import NEWEST, WITHOUT_GRAPHQL, since
from weaviate.exceptions import QueryValueError

SIZE = 180
PAGE = 70
QUERIES = 24
WORDS = [f"w{number}" for number in range(25)]
PROPERTIES = [
    prop("n", "int"),
    prop("price", "int"),
    prop("title", "text"),
    prop("body", "text"),
    prop("until", "date"),
]
LAYOUTS = {
    "one shard": {},
    "three shards": {"shardingConfig": {"desiredCount": 3}},
    "tenants": {"multiTenancyConfig": {"enabled": True}},
}
COUNTABLE = ["plain", "sort", "keywords", "keywords with a depth", "hybrid with a depth"]
UNCOUNTABLE = ["hybrid", "vector", "autocut"]

pytestmark = pytest.mark.not_for(
    "1.30",
    WITHOUT_GRAPHQL,
    "file",
    "reopened",
    "http",
    "http_without_graphql",
    reason="one form of local mode and three servers are enough",
)


def random_row(draw, number):
    return {
        "id": uid(number),
        "vector": [1, draw.random(), draw.random()],
        "n": number,
        "price": draw.choice([None, *range(-3, 9)]),
        "title": " ".join(draw.choices(WORDS, k=draw.randint(2, 5))),
        "body": " ".join(draw.choices(WORDS, k=draw.randint(5, 25))),
        "until": datetime.now(UTC) + timedelta(days=draw.choice([-1, 1, 1])),
    }


def fill(client, model, draw):
    """Store random objects, and delete some. Return the client that reads them."""
    name = model.__collection__
    rows = [random_row(draw, number) for number in range(SIZE)]
    draw.shuffle(rows)
    if model.__multi_tenant__:
        client.schema.add_class_tenants(model, ["north", "south"])
        client.batch.import_objects(rows[:20], name, tenant="south")
        client = client.with_options(tenant="north")
    assert client.batch.import_objects(rows, name).stored == SIZE
    client.batch.delete_objects(model, model.n.contains_any(draw.sample(range(SIZE), 10)))
    return client


def random_filter(model, draw):
    above = model.n > draw.randrange(SIZE)
    has_word = model.title.has_words(draw.choice(WORDS))
    other_price = model.price != draw.randrange(9)
    return draw.choice([None, above, has_word, other_price, above & has_word, above | has_word, model.n < 0])


def add_order(query, model, kind, draw):
    """Add a sort or search. Return a function that gives equal values for rows that are equally good as the first."""
    words = " ".join(draw.sample(WORDS, draw.randint(1, 2)))
    vector = [1, draw.random(), draw.random()]
    depth = draw.choice([30, 150, 1000]) if "depth" in kind else None
    if kind == "plain":
        return lambda _: None
    if kind == "sort":
        query.with_sort(draw.choice([model.price.asc(), model.price.desc()]))
        return lambda row: row.price
    if kind in {"vector", "autocut"}:
        query.with_near_vector(vector).with_additional(model.additional.distance)
        if kind == "autocut":
            query.with_autocut(1)
        return lambda row: row.additional.distance
    if "keywords" in kind:
        query.with_bm25(words, depth=depth)
    else:
        query.with_hybrid(words, alpha=draw.choice([0, 0.3, 0.75]), vector=vector, depth=depth)
    query.with_additional(model.additional.score)
    return lambda row: row.additional.score


def all_pages(query, kind):
    size = SIZE if kind == "keywords" else PAGE  # without a depth, the pages of a search can overlap
    return [row for start in range(0, SIZE, size) for row in query.copy().with_offset(start).with_limit(size).do()]


def check_page(query, model, rows, kind):
    offset, limit = (0, SIZE) if kind == "keywords" else (PAGE, PAGE)
    numbers = model.n.agg.sum
    page = query.copy().with_offset(offset).with_limit(limit).page(numbers)

    assert sorted(hit.n for hit in page.hits) == sorted(row.n for row in rows[offset : offset + limit]), query
    assert page.total == len(rows), query
    assert (page[numbers] or 0) == sum(row.n for row in rows), query


def check_random_queries(client, model, seed):
    draw = random.Random(seed)
    client = fill(client, model, draw)
    kinds = COUNTABLE + UNCOUNTABLE
    for kind in kinds * (QUERIES // len(kinds)):
        query = client.query.get(model).with_where(random_filter(model, draw))
        rank = add_order(query, model, kind, draw)

        if kind in COUNTABLE:
            rows = all_pages(query, kind)
            assert query.count() == len(rows) == len({row.n for row in rows}), query
            check_page(query, model, rows, kind)
        else:
            rows = query.do()
            with pytest.raises(QueryValueError, match=r"count\(\)"):
                query.count()
            with pytest.raises(QueryValueError, match=r"page\(\).* depth"):
                query.page()

        first = query.first()
        best = [row.n for row in rows if rank(row) == pytest.approx(rank(rows[0]), abs=1e-6)]
        assert (first and first.n) in (best or [None]), query


@pytest.mark.exhaustive
@pytest.mark.parametrize("layout", LAYOUTS)
def test_first_and_count_agree_with_the_pages(client, make_class, back_end, layout):
    if back_end.version < "1.34":
        warnings.filterwarnings("ignore", ".* can count a few old versions")
    name = make_class(*PROPERTIES, vectorizer="none", **LAYOUTS[layout])

    check_random_queries(client, expiring_classes.typed(client.schema.get(name)), seed=layout)


@pytest.mark.parametrize("version", since("1.35", usually=["1.39", NEWEST]))
@pytest.mark.parametrize("layout", LAYOUTS)
def test_first_and_count_leave_out_expired_objects(server, version, layout):
    with weaviate.Client(server(version, env=expiring_classes.NO_CLEAN_UP).url) as client:
        model = expiring_classes.create(client, properties=PROPERTIES, **LAYOUTS[layout])

        check_random_queries(client, model, seed=f"{layout} with expiry")
