"""Without a depth, the pages of a query show each object once, also if the first page has no offset."""

import random

import pytest

import weaviate
from tests.support import local_mode
from tests.support.definitions import rows, typed, uid
from tests.support.servers import NEWEST
from weaviate import boost
from weaviate.exceptions import QueryValueError

pytestmark = pytest.mark.not_for("file", "reopened", "http", "http_without_graphql", reason="the same as other forms")
ON_SERVERS = pytest.mark.not_for(*local_mode.BACK_ENDS, reason="it does not merge shards, and reads whole ranges")
IN_SHARDS = pytest.mark.parametrize("shards", [1, 3], ids=["one shard", "three shards"])

OBJECTS, SIZE = 240, 30
VECTOR = [1.0, 0.5, 0.0, 0.0]
HIGH = boost.property_value("n")
BY_NUMBER = {"path": ["n"], "order": "asc"}
ODD = {"path": ["rest"], "operator": "Equal", "valueInt": 1}
FLAT = {"vectorizer": {"none": {}}, "vectorIndexType": "flat"}


def fill(client, name, vector_names=()):
    """Store essays in no order. All have the word "sea", many have equal scores, and their uuids are shuffled."""
    draw = random.Random(1)

    def words(most):
        return " ".join(draw.choices(["sea", "salt", "sand", "wind"], k=draw.randint(1, most)))

    def vector():
        return [draw.gauss(0, 1) for _ in VECTOR]

    with client.batch(raise_on_error=True) as batch:
        for n in draw.sample(range(OBJECTS), OBJECTS):
            values = {"n": n, "rest": n % 2, "code": f"c{n}", "title": words(3), "body": f"sea {words(9)}"}
            vectors = {each: vector() for each in vector_names} or vector()
            batch.add_data_object(values, name, uid(n * 97 % OBJECTS), vectors)


@pytest.fixture
def essays(client, make_class):
    """Return a function that creates and fills a class, and returns its name."""

    def create(shards=1, vector_names=()):
        settings = {"vectorIndexType": "flat"}
        if vector_names:
            settings = {"vectorizer": None, "vectorConfig": dict.fromkeys(vector_names, FLAT)}
        properties = typed(n="int", rest="int", code="text", title="text", body="text")
        name = make_class(*properties, shardingConfig={"desiredCount": shards}, **settings)
        fill(client, name, vector_names)
        return name

    return create


def numbers(query):
    return [row["n"] for row in rows(query)]


def walk(query, end=OBJECTS, size=SIZE):
    """Return the numbers on all pages, as a program reads them that gives the first page no offset."""
    first = query.copy().with_limit(size)
    later = (first.copy().with_offset(offset) for offset in range(size, end, size))
    return [n for page in (first.copy(), *later) for n in numbers(page)]


def check_walks(client, name, **clauses):
    """Check that the pages show all objects once, and that the server's own pages don't."""
    for label, clause in clauses.items():
        assert sorted(walk(clause(client.query.get(name, "n")))) == [*range(OBJECTS)], label
    plain = client.with_options(repairs=False)
    assert any(len(set(walk(clause(plain.query.get(name, "n"))))) < OBJECTS for clause in clauses.values())


@pytest.mark.stress
@pytest.mark.each_commit
@IN_SHARDS
def test_pages_of_keywords_and_of_a_sorted_vector_search(client, essays, shards):
    check_walks(
        client,
        essays(shards),
        keywords=lambda query: query.with_bm25("sea"),
        sorted=lambda query: query.with_near_vector(VECTOR).with_sort(BY_NUMBER),
    )


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.since("1.30")  # 1.24 orders equal scores anew for each request
@IN_SHARDS
def test_pages_of_hybrid_searches_and_of_combined_vectors(client, essays, shards):
    check_walks(
        client,
        essays(shards, ["a", "b"]),
        hybrid=lambda query: query.with_hybrid("sea", vector=VECTOR, target="a"),
        combined=lambda query: query.with_near_vector(VECTOR, weights={"a": 1, "b": 2}),
    )


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.since("1.39")
@IN_SHARDS
def test_pages_of_boosts_and_of_mmr(client, essays, shards):
    everything = {"path": ["body"], "operator": "Equal", "valueText": "sea"}

    check_walks(
        client,
        essays(shards),
        vector=lambda query: query.with_near_vector(VECTOR).with_boost(HIGH, weight=0.8),
        low_depth=lambda query: query.with_hybrid("sea", vector=VECTOR).with_boost(HIGH, weight=0.8, depth=40),
        no_search=lambda query: query.with_boost(HIGH),
        filtered=lambda query: query.with_where(everything).with_boost(boost.filter(ODD), depth=40),
        mmr=lambda query: query.with_hybrid("sea", vector=VECTOR).with_mmr(SIZE),
    )


@pytest.mark.since("1.39")
def test_a_boost_without_a_search_finds_the_best_of_all_objects(client, essays):
    best = client.query.get(essays(), "n").with_boost(HIGH).with_limit(5)

    assert numbers(best) == [239, 238, 237, 236, 235]


@pytest.mark.parametrize("offset", [SIZE, 6 * SIZE], ids=["near", "far"])
def test_a_later_page_has_exactly_the_selected_fields(client, essays, offset):
    name = essays()

    def page(*selection):
        return rows(client.query.get(name, list(selection)).with_bm25("sea").with_limit(SIZE).with_offset(offset))

    whole = page("n", "more: _additional { id score }")

    assert all(row["more"]["id"] == uid(row["n"] * 97 % OBJECTS) and float(row["more"]["score"]) for row in whole)
    assert page("n") == [{"n": row["n"]} for row in whole]
    assert page("_additional { id score }") == [{"_additional": row["more"]} for row in whole]
    assert page("n", "_additional { distance }") == [{"n": row["n"], "_additional": None} for row in whole]


@ON_SERVERS
@IN_SHARDS
def test_pages_of_filters_and_sorts_continue_a_first_page_without_an_offset(client, essays, shards):
    query = client.query.get(essays(shards), "n")
    from_ten = {"path": ["n"], "operator": "GreaterThanEqual", "valueInt": 10}
    pattern = {"path": ["code"], "operator": "Like", "valueText": "c*"}

    assert sorted(walk(query.copy().with_where(from_ten))) == [*range(10, OBJECTS)]
    assert sorted(walk(query.copy().with_where(pattern), size=20)) == [*range(OBJECTS)]
    assert sorted(walk(query.copy().with_where(ODD))) == [*range(1, OBJECTS, 2)]
    if shards > 1:
        assert sorted(walk(query.with_sort({"path": ["rest"], "order": "desc"}))) == [*range(OBJECTS)]


@ON_SERVERS
def test_a_sorted_vector_search_in_several_shards_has_only_the_nearest_objects(client, essays, back_end):
    name = essays(shards=3)

    def nearest(client):
        return client.query.get(name, "n _additional { distance }").with_near_vector(VECTOR).with_limit(10)

    expected = sorted(rows(nearest(client)), key=lambda row: row["n"])
    plain = rows(nearest(client.with_options(repairs=False)).with_sort(BY_NUMBER))

    assert rows(nearest(client).with_sort(BY_NUMBER)) == expected
    assert rows(nearest(client).with_sort(BY_NUMBER).with_limit(7).with_offset(3)) == expected[3:]
    assert (plain == expected) == ("DISABLE_GRAPHQL" in back_end.env)


@pytest.mark.parametrize("version", ["1.30", NEWEST])
def test_pages_reach_a_lowered_maximum(server, version):
    with weaviate.Client(server(version, env={"QUERY_MAXIMUM_RESULTS": "210"}).url) as client:
        client.schema.create_class({"class": "Essay", "vectorIndexType": "flat"})
        fill(client, "Essay")
        search = client.query.get("Essay", "n").with_bm25("sea")

        assert len(set(walk(search, end=210))) == 210
        assert "query maximum results exceeded" in str(search.with_limit(SIZE).with_offset(210).do()["errors"])
        if version == NEWEST:
            with pytest.raises(QueryValueError, match=r"has 210 matches or more.* give with_boost a depth"):
                client.query.get("Essay", "n").with_boost(HIGH).with_limit(5).do()
            assert len(rows(client.query.get("Essay", "n").with_boost(HIGH, depth=50).with_limit(5))) == 5
