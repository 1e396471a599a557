"""An aggregate has all of its groups and their whole counts, and its facets keep to its filter."""

import random
from collections import Counter

import pytest

import weaviate
from tests.support import local_mode
from tests.support.definitions import prop, rows, uid
from weaviate._query.workarounds import cut_counts
from weaviate.exceptions import QueryValueError

pytestmark = pytest.mark.not_for("file", "reopened", "http", "http_without_graphql", reason="the same as other forms")

SHOPS = 150
_draw = random.Random(2)
SALES = [{"id": uid(n), "shop": f"s{n % SHOPS}", "city": f"c{_draw.randrange(12)}"} for n in range(3 * SHOPS)]
TOP_COUNTS = [count for _, count in Counter(sale["city"] for sale in SALES).most_common(3)]


def text(name):
    return prop(name, "text", tokenization="field")


@pytest.fixture
def name(client, make_class):
    name = make_class(text("shop"), text("city"), shardingConfig={"desiredCount": 3})
    client.batch.import_objects(SALES, name)
    return name


def groups(client, name, by):
    return client.query.aggregate(name).with_group_by_filter([by]).with_meta_count()


def counts(query):
    return [row["meta"]["count"] for row in rows(query)]


def top_cities(client, name):
    [row] = rows(client.query.aggregate(name).with_fields("city { topOccurrences(limit: 3) { occurs } }"))
    return [each["occurs"] for each in row["city"]["topOccurrences"]]


def test_an_aggregate_without_a_limit_has_all_groups(client, name):
    assert counts(groups(client, name, "shop")) == [3] * SHOPS


def test_the_largest_groups_and_the_top_values_of_several_shards_have_their_whole_counts(client, name, back_end):
    assert counts(groups(client, name, "city").with_limit(3)) == top_cities(client, name) == TOP_COUNTS
    assert (top_cities(client.with_options(repairs=False), name) == TOP_COUNTS) == back_end.is_local


@pytest.mark.not_for(*local_mode.BACK_ENDS, reason="it counts all shards together")
def test_the_counts_are_whole_for_a_key_that_may_not_read_the_class(client, name, monkeypatch):
    def nothing(*_, **__):
        yield from ()
        return {}

    monkeypatch.setattr("weaviate._query.look_ups.LookUps.definition_if_known", nothing)

    assert counts(groups(client, name, "city").with_limit(3)) == top_cities(client, name) == TOP_COUNTS


def test_the_spare_values_and_their_counts_are_not_returned(client, name):
    twice = ["city { topOccurrences(limit: 2) { value } }"] * 2

    found = rows(client.query.aggregate(name).with_group_by_filter(["shop"]).with_fields(twice).with_limit(2))

    assert [list(row) for row in found] == [["city"]] * 2
    assert all(list(each) == ["value"] for row in found for each in row["city"]["topOccurrences"])


def test_what_even_the_longest_lists_cannot_answer_is_refused(client, name, monkeypatch):
    monkeypatch.setattr(cut_counts, "_SPARE_VALUES", (10, 20))

    with pytest.raises(QueryValueError, match=r"about equally frequent.*repairs=False"):
        groups(client, name, "shop").with_limit(3).do()


def test_too_many_groups_need_a_limit(client, name, monkeypatch):
    monkeypatch.setattr(cut_counts, "_MOST_GROUPS", SHOPS)
    assert len(counts(groups(client, name, "shop"))) == SHOPS

    monkeypatch.setattr(cut_counts, "_MOST_GROUPS", SHOPS - 1)
    with pytest.raises(QueryValueError, match=r"more than 149 groups, and no limit\. Call with_limit"):
        groups(client, name, "shop").do()
    assert counts(groups(client, name, "shop").with_limit(10_000)) == [3] * SHOPS


def test_the_facets_of_a_hybrid_search_show_no_values_outside_its_filter(client, make_class):
    name = make_class(text("owner"), text("label"), prop("body", "text"))
    files = [{"owner": "anna", "label": "public"}, {"owner": "ben", "label": "layoffs"}]
    client.batch.import_objects([each | {"body": "budget"} for each in files], name, vector=[[1, 0], [1, 0.1]])
    annas = client.query.aggregate(name).with_where({"path": ["owner"], "operator": "Equal", "valueText": "anna"})
    facets = annas.with_hybrid("budget", vector=[1, 0]).with_meta_count().with_fields("label{topOccurrences{value}}")

    assert rows(facets) == [{"label": {"topOccurrences": [{"value": "public"}]}, "meta": {"count": 1}}]


def test_a_search_that_pays_for_an_embedding_gets_all_groups_by_one_request():
    embedded = []

    def vectorizer(texts):
        embedded.extend(texts)
        return [[1, len(each)] for each in texts]

    with weaviate.Client(":memory:", vectorizer=vectorizer) as client:
        client.schema.create_class({"class": "Sale", "vectorizer": "text2vec-openai", "properties": [text("shop")]})
        client.batch.import_objects([{"shop": f"s{n}"} for n in range(SHOPS)], "Sale")
        embedded.clear()

        assert len(rows(groups(client, "Sale", "shop").with_near_text("sea").with_object_limit(SHOPS))) == SHOPS
        assert embedded == ["sea"]
