"""Search messages at the edges of their arguments."""

import pytest

import weaviate


@pytest.fixture
def client():
    with weaviate.Client(":memory:", additional_config=weaviate.Config(query_api="search")) as client:
        for number in range(4):
            client.data_object.create({"n": number}, "Article", vector=[1, number / 100])
        client.data_object.create({"n": 9}, "Article", vector=[-1, 0])
        yield client


def test_an_object_limit_of_0_is_refused(client):
    response = client.query.raw("{Aggregate {Article(nearVector: {vector: [1, 0]}, objectLimit: 0) {meta {count}}}}")

    assert "objectLimit is 0: it must be at least 1" in response["errors"][0]["message"]


def test_an_error_of_the_server_has_the_location_of_its_query(client):
    response = client.query.raw("{Get {\n  Article {n}\n  wrong: Article(nearVector: {vector: [1, 0, 0]}) {n}}}")

    assert response["errors"][0]["locations"] == [{"line": 3, "column": 3}]


def test_the_offset_of_a_sorted_search_within_a_distance_is_the_same_with_autocut(client):
    query = client.query.get("Article", ["n"]).with_near_vector([1, 0], distance=0.5).with_offset(1)
    query.with_sort({"path": ["n"], "order": "desc"})

    assert query.copy().with_autocut(9).do() == query.do()
    assert len(query.do()["data"]["Get"]["Article"]) == 3


def test_a_misspelled_class_is_found_among_many(client):
    for name in ("Wave", "Wind", "Yacht", "Zone"):
        client.data_object.create({"n": 1}, name)

    assert "Article" in client.query.get("Artcle", ["n"]).do()["errors"][0]["message"]


@pytest.mark.stress
@pytest.mark.each_commit
@pytest.mark.parametrize(("count", "embeddings"), [(1199, 1), (1201, 2)])
def test_a_text_is_embedded_again_only_beyond_what_graphql_returned(count, embeddings):
    texts = []

    def embed(given):
        texts.extend(given)
        return [[1, 0]] * len(given)

    with weaviate.Client(":memory:", vectorizer=embed, additional_config=weaviate.Config(query_api="search")) as client:
        client.batch.import_objects([{"title": "Tides"}] * count, "Article")
        response = client.query.get("Article", ["title"]).with_near_text("sea", distance=0.5).do()

    assert (len(response["data"]["Get"]["Article"]), texts.count("sea")) == (count, embeddings)


@pytest.mark.parametrize("api", ["graphql", "search"])
@pytest.mark.parametrize(("count", "offset"), [(100, 3), (150, 3), (150, 120)])
def test_sorting_and_an_offset_apply_to_all_objects_within_a_distance(api, count, offset):
    rows = [{"n": n, "vector": [1 if n < count else -1, n / 1000]} for n in range(count + 5)]
    with weaviate.Client(":memory:", additional_config=weaviate.Config(query_api=api)) as client:
        client.batch.import_objects(rows, "Article")
        query = client.query.get("Article", ["n"]).with_near_vector([1, 0], distance=0.5).with_offset(offset)
        nearest_first = query.do()["data"]["Get"]["Article"]
        highest_first = query.copy().with_sort({"path": ["n"], "order": "desc"}).do()["data"]["Get"]["Article"]

    assert [row["n"] for row in nearest_first] == list(range(count))[offset:]
    assert [row["n"] for row in highest_first] == list(reversed(range(count)))[offset:]


def test_a_beacon_does_not_lend_its_vector_to_another_name(client):
    uuid = client.data_object.create({}, "Reader", vector=[1, 0])
    near = {"beacon": f"weaviate://localhost/Reader/{uuid}", "targetVectors": ["body"]}

    response = client.query.get("Article", ["n"]).with_near_object(near).do()

    assert "vector 'body' not found in object" in response["errors"][0]["message"]


def test_a_multi_vector_with_one_row_is_an_array_with_one_row():
    tokens = {
        "vectorizer": {"none": {}},
        "vectorIndexType": "hnsw",
        "vectorIndexConfig": {"multivector": {"enabled": True}},
    }
    with weaviate.Client(":memory:", additional_config=weaviate.Config(query_api="search", vectors="numpy")) as client:
        client.schema.create_class({"class": "Page", "vectorConfig": {"tokens": tokens}})
        client.data_object.create({"n": 1}, "Page", vector={"tokens": [[1, 2]]})
        (row,) = client.query.get("Page").with_additional("vectors { tokens }").do()["data"]["Get"]["Page"]

    assert row["_additional"]["vectors"]["tokens"].tolist() == [[1, 2]]
