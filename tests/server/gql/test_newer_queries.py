"""Named vectors, groups, aggregates, tenants and validation against the schema, on real servers."""

import math
from datetime import UTC, datetime, timedelta

import pytest

import weaviate
from tests.support.definitions import rows
from weaviate.exceptions import QueryValueError
from weaviate.gql.get import HybridFusion, LinkTo
from weaviate.schema import Tenant

CLASS, TENANTS = "NamedProbe", "TenantProbe"
IDS = [f"{number:08d}-1111-4111-8111-000000000001" for number in range(6)]


@pytest.fixture
def client(connect):
    with connect(additional_config=weaviate.Config(validation="schema")) as client:
        for name in (CLASS, TENANTS):
            client.schema.delete_class(name)
        vector = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
        client.schema.create_class(
            {
                "class": CLASS,
                "vectorConfig": {"one": vector, "two": vector},
                "properties": [
                    {"name": "title", "dataType": ["text"]},
                    {"name": "color", "dataType": ["text"], "tokenization": "field"},
                    {"name": "number", "dataType": ["int"]},
                    {"name": "next", "dataType": [CLASS]},
                ],
            }
        )
        with client.batch as batch:
            for index, identity in enumerate(IDS):
                batch.add_data_object(
                    {"title": f"title {index}", "color": ["red", "blue"][index % 2], "number": index},
                    CLASS,
                    uuid=identity,
                    vector={"one": [1.0, index / 10], "two": [index / 10, 1.0, 0.0]},
                )
            batch.add_reference(IDS[0], CLASS, "next", IDS[1], CLASS)
        assert batch.number_errors == 0
        yield client
        for name in (CLASS, TENANTS):
            client.schema.delete_class(name)


def numbers(query):
    return [row["number"] for row in rows(query)]


def get(client, properties=("number",)):
    return client.query.get(CLASS, list(properties))


def test_search_in_one_named_vector(client):
    query = get(client).with_near_vector({"vector": [0.4, 1.0, 0.0], "targetVectors": ["two"]}).with_limit(1)

    assert numbers(query) == [4]


def test_select_named_vectors(client):
    query = get(client).with_additional({"vectors": ["one", "two"]}).with_sort({"path": "number"}).with_limit(1)

    (row,) = rows(query)
    assert row["_additional"]["vectors"] == {"one": [1, 0], "two": [0, 1, 0]}


@pytest.mark.since("1.30")
def test_search_in_several_named_vectors_with_weights(client):
    targets = {
        "targetVectors": ["one", "two"],
        "combinationMethod": "manualWeights",
        "weights": {"one": 1, "two": 0.5},
    }
    content = {"vectorPerTarget": {"one": [1.0, 0.2], "two": [0.2, 1.0, 0.0]}, "targets": targets}

    assert numbers(get(client).with_near_vector(content).with_limit(1)) == [2]


def test_grouped_results(client):
    query = (
        get(client)
        .with_near_vector({"vector": [1.0, 0.0], "targetVectors": "one"})
        .with_group_by(["color"], groups=2, objects_per_group=1)
        .with_additional("group { groupedBy { value } hits { number } }")
    )

    groups = [row["_additional"]["group"] for row in rows(query)]
    assert [group["groupedBy"]["value"] for group in groups] == ["red", "blue"]
    assert [group["hits"] for group in groups] == [[{"number": 0}], [{"number": 1}]]


@pytest.mark.since("1.30")
def test_keyword_search_with_an_operator(client):
    both = {"operator": "And"}
    any_two = {"operator": "Or", "minimumOrTokensMatch": 2}

    assert numbers(get(client).with_bm25("title 3", ["title"], search_operator=both)) == [3]
    assert numbers(get(client).with_bm25("title 4", ["title"], search_operator=any_two)) == [4]


@pytest.mark.since("1.30")
def test_hybrid_search_with_newer_options(client):
    query = get(client).with_hybrid(
        "3",
        alpha=0.5,
        fusion_type=HybridFusion.RANKED,
        searches=[{"nearVector": {"vector": [1.0, 0.3]}}],
        target_vectors=["one"],
        max_vector_distance=0.001,
    )

    assert numbers(query)[0] == 3


def test_autocut(client):
    near = {"vector": [1.0, 0.0], "targetVectors": ["one"]}

    assert 1 <= len(numbers(get(client).with_near_vector(near).with_autocut(1))) <= len(IDS)


def test_links_follow_references(client):
    query = get(client, ["number", LinkTo("next", CLASS, ["number"])]).with_where(
        {"path": ["number"], "operator": "Equal", "valueInt": 0}
    )

    assert rows(query) == [{"number": 0, "next": [{"number": 1}]}]


def test_several_queries_in_one_request(client):
    first = get(client).with_sort({"path": "number"}).with_limit(1).with_alias("first")
    last = get(client).with_sort({"path": "number", "order": "desc"}).with_limit(1).with_alias("last")

    answer = client.query.multi_get([first, last]).do()

    assert answer["data"]["Get"] == {"first": [{"number": 0}], "last": [{"number": 5}]}


def test_aggregates(client):
    query = client.query.aggregate(CLASS).with_meta_count().with_fields("number { mean maximum }")

    assert query.do()["data"]["Aggregate"][CLASS] == [{"meta": {"count": 6}, "number": {"mean": 2.5, "maximum": 5}}]


def test_aggregates_by_group_with_a_filter(client):
    query = (
        client.query.aggregate(CLASS)
        .with_where({"path": ["number"], "operator": "GreaterThan", "valueInt": 0})
        .with_group_by_filter(["color"])
        .with_fields("groupedBy { value }")
        .with_meta_count()
    )

    found = query.do()["data"]["Aggregate"][CLASS]
    assert sorted((group["groupedBy"]["value"], group["meta"]["count"]) for group in found) == [("blue", 3), ("red", 2)]


def test_aggregates_of_a_search(client):
    query = client.query.aggregate(CLASS).with_near_vector({"vector": [1.0, 0.0], "targetVectors": ["one"]})

    answer = query.with_object_limit(2).with_fields("number { maximum }").do()

    assert answer["data"]["Aggregate"][CLASS] == [{"number": {"maximum": 1}}]


def test_queries_of_one_tenant(client):
    client.schema.create_class(
        {
            "class": TENANTS,
            "multiTenancyConfig": {"enabled": True},
            "properties": [{"name": "number", "dataType": ["int"]}],
        }
    )
    client.schema.add_class_tenants(TENANTS, [Tenant("t1"), Tenant("t2")])
    with client.batch as batch:
        batch.add_data_object({"number": 1}, TENANTS, tenant="t1")
        batch.add_data_object({"number": 2}, TENANTS, tenant="t2")

    query = client.query.get(TENANTS, ["number"])

    assert query.copy().with_tenant("t2").do()["data"]["Get"][TENANTS] == [{"number": 2}]
    counted = client.query.aggregate(TENANTS).with_meta_count().with_tenant("t1").do()
    assert counted["data"]["Aggregate"][TENANTS] == [{"meta": {"count": 1}}]
    with pytest.raises(QueryValueError, match="multi-tenant"):
        query.do()


def test_an_unknown_property_is_refused_before_the_query_is_sent(client):
    with pytest.raises(QueryValueError, match="numbr"):
        get(client, ["numbr"]).do()


class TestWhatOnlySearchMessagesHave:
    pytestmark = pytest.mark.since("1.38")

    @pytest.mark.parametrize(
        ("condition", "expected"),
        [
            ({"propertyValue": {"property": "number"}}, {5}),
            ({"numericDecay": {"property": "number", "origin": 2, "scale": 1, "curve": "linear"}}, {2}),
            ({"filter": {"path": ["color"], "operator": "Equal", "valueText": "blue"}}, {1, 3, 5}),
        ],
    )
    def test_a_boost_moves_objects_up_by_properties_that_are_not_selected(self, client, condition, expected):
        query = get(client, ["title"]).with_near_vector({"vector": [1.0, 0.0], "targetVectors": ["one"]})

        titles = [row["title"] for row in rows(query.with_boost({"conditions": [condition], "weight": 1}))]

        assert set(titles[: len(expected)]) == {f"title {number}" for number in expected}
        assert len(titles) == len(IDS)

    def test_a_time_decay_takes_the_origins_that_the_server_reads_and_refuses_others(self, client, make_class):
        name = make_class({"name": "day", "dataType": ["date"]})
        for distance, year in enumerate((2020, 2024, 2026)):
            client.data_object.create({"day": f"{year}-01-01T00:00:00Z"}, name, vector=[1.0, distance])
        query = client.query.get(name, ["day"]).with_near_vector({"vector": [1.0, 0.0]})

        def first_year(origin):
            decay = {"property": "day", "origin": origin, "scale": timedelta(days=30)}
            boosted = query.copy().with_boost({"conditions": [{"timeDecay": decay}], "weight": 0.8})
            return boosted.do()["data"]["Get"][name][0]["day"][:4]

        moment = datetime(2024, 1, 1, tzinfo=UTC)
        for origin in moment, moment.date(), "2024-01-01", "2024-01-01T9:00:00", "2024-01-01T00:00:00.5+02:00":
            assert first_year(origin) == "2024", origin
        for origin in str(moment), "2024-01-01T00:00", "2024-01-01T00:00:00+0000", "20240101", "2024-02-30":
            with pytest.raises(ValueError, match="origin is .*, so the server would ignore this condition"):
                first_year(origin)

    def test_diversity_prefers_objects_that_differ(self, client, make_class):
        name = make_class({"name": "number", "dataType": ["int"]})
        for number in range(6):
            # 1.39.0 compares the stored vectors as if their length was 1.
            vector = [math.cos(number / 10), math.sin(number / 10)]
            client.data_object.create({"number": number}, name, vector=vector)
        query = client.query.get(name, ["number"]).with_near_vector({"vector": [1.0, 0.0]})

        found = query.with_mmr(2, balance=0.1).do()["data"]["Get"][name]

        assert [row["number"] for row in found] == [0, 5]

    @pytest.mark.since("1.41")
    def test_diversity_by_cosine_ignores_the_lengths_of_vectors(self, client, make_class):
        name = make_class({"name": "number", "dataType": ["int"]})
        for number, vector in enumerate([[1, 0], [4, 1], [1, 1], [0, 1]]):
            client.data_object.create({"number": number}, name, vector=vector)
        query = client.query.get(name, ["number"]).with_near_vector({"vector": [1.0, 0.0]})

        found = query.with_mmr(3, balance=0).do()["data"]["Get"][name]

        assert [row["number"] for row in found] == [0, 3, 2]

    def test_a_hybrid_search_takes_a_multi_vector(self, client, make_class):
        index = {"vectorIndexType": "hnsw", "vectorIndexConfig": {"multivector": {"enabled": True}}}
        config = {"tokens": {"vectorizer": {"none": {}}, **index}}
        name = make_class({"name": "title", "dataType": ["text"]}, vectorConfig=config)
        for title, vectors in (("far", [[1.0, 0.0], [1.0, 0.0]]), ("near", [[1.0, 0.0], [0.0, 1.0]])):
            client.data_object.create({"title": title}, name, vector={"tokens": vectors})

        found = client.query.get(name, ["title"]).with_hybrid(
            "far", alpha=1, vector=[[1.0, 0.0], [0.0, 1.0]], target_vectors=["tokens"]
        )

        assert found.do()["data"]["Get"][name][0] == {"title": "near"}
