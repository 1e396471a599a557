"""`aggregate(...).with_bm25(...)` counts the objects that `get(...).with_bm25(...)` finds."""

import random
from collections import Counter

import pytest

import weaviate
from tests.support.definitions import prop
from weaviate.exceptions import QueryValueError, ServerTooOldError

pytestmark = pytest.mark.not_for("file", "reopened", "http", reason="the same as other forms")
TOKENIZATIONS = ("word", "lowercase", "whitespace", "field", "trigram")
WORDS = ["tide", "Tides", "moon", "Sea-Level", "sea", "Café", "café", "e-mail", "C++", "東京", "the", "A"]
EARLY = {"path": ["year"], "operator": "LessThan", "valueInt": 2}


@pytest.fixture
def name(client, make_class):
    """Model-written texts in each tokenization, for one of two tenants."""
    properties = [prop(each, "text", tokenization=each) for each in TOKENIZATIONS]
    hidden = prop("hidden", "text", indexSearchable=False)
    tenants = {"multiTenancyConfig": {"enabled": True}}
    name = make_class(*properties, prop("tags", "text[]"), hidden, prop("year", "int"), **tenants)
    client.schema.add_class_tenants(name, ["anna", "ben"])
    draw = random.Random(1)
    texts = lambda: {each: " ".join(draw.sample(WORDS, draw.randint(1, 2))) for each in (*TOKENIZATIONS, "hidden")}  # noqa: E731
    rows = [texts() | {"tags": draw.sample(WORDS, 2), "year": n % 3} for n in range(40)]
    client.batch.import_objects(rows, name, tenant="anna")
    return name


def hits_and_facets(client, name, *search, where=None, **operator):
    hits = client.query.get(name, ["year"]).with_bm25(*search, **operator).with_limit(100)
    facets = client.query.aggregate(name).with_bm25(*search, **operator).with_group_by_filter(["year"])
    facets.with_meta_count().with_fields("groupedBy { value }")
    groups = facets.with_where(where).with_tenant("anna").do()["data"]["Aggregate"][name]
    rows = hits.with_where(where).with_tenant("anna").do()["data"]["Get"][name]
    return Counter(row["year"] for row in rows), {int(g["groupedBy"]["value"]): g["meta"]["count"] for g in groups}


def test_counts_are_those_of_the_search_in_every_tokenization(client, name):
    searches = [("Sea-Level café", [each]) for each in TOKENIZATIONS if each != "field"]
    searches += [(" sea ", ["field"]), ("the moon", ["word^2", "tags"]), ("東京 TIDES C++", None)]

    for search in searches:
        hits, facets = hits_and_facets(client, name, *search, where=None if search[1] else EARLY)
        assert hits == facets != {}, search


def test_stopwords_count_only_outside_of_words(client, name, back_end):
    assert hits_and_facets(client, name, "the", ["word"]) == ({}, {})
    if back_end.version < "1.37":
        with pytest.raises(ServerTooOldError, match="the search finds the stopword 'the'"):
            hits_and_facets(client, name, "the", ["lowercase"])
    else:
        hits, facets = hits_and_facets(client, name, "the", ["lowercase"])
        assert hits == facets != {}


@pytest.mark.since("1.38")
def test_operators_that_need_all_words(client, name):
    totals = []
    for operator in ("And", "AndCross", "Or"):
        search = "the sea café", ["word", "tags"]
        hits, facets = hits_and_facets(client, name, *search, search_operator={"operator": operator})
        assert hits == facets
        totals.append(hits.total())

    assert totals[0] < totals[1] < totals[2]


@pytest.mark.parametrize(
    ("change", "reason"),
    [
        (lambda query: query.with_bm25("sea", ["titel"]), "titel.*did you mean 'title'"),
        (lambda query: query.with_bm25("sea", ["year"]), "year"),
        (lambda query: query.with_bm25(""), "bm25.query is empty"),
        (lambda query: query.with_bm25("sea").with_object_limit(3), "leave objectLimit out"),
        (lambda query: query.with_bm25("sea").with_near_vector([1]), "runs only one search"),
        (
            lambda query: query.with_bm25("sea", search_operator={"operator": "Or", "minimumOrTokensMatch": 2}),
            "minimumOrTokensMatch is 2",
        ),
    ],
)
def test_what_no_filter_can_find_is_an_error(change, reason):
    with weaviate.Client(":memory:", additional_config=weaviate.Config(validation="schema")) as client:
        client.data_object.create({"title": "sea", "year": 1}, "Article")

        with pytest.raises(QueryValueError, match=reason):
            change(client.query.aggregate("Article").with_meta_count()).do()
