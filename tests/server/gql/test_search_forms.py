"""The keywords of searches answer as their dicts do, and `with_near_vectors` counts each query vector once."""

import numpy as np
import pytest

from tests.support.definitions import rows_in, typed
from tests.support.tools import generated_module
from weaviate import Client, Config, boost
from weaviate.exceptions import QueryValueError, WeaviateGraphQLError

pytestmark = pytest.mark.since("1.37")

INDEX = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
MULTI = INDEX | {"vectorIndexConfig": {"multivector": {"enabled": True}}}
TITLES = ["spring tides rise", "spring tides", "spring"]
V, W = [1.0, 0.25], [0.5, 1.0]


@pytest.fixture
def name(client, make_class):
    vectors = {"cover": INDEX, "plot": INDEX, "tokens": MULTI}
    name = make_class(*typed(title="text", likes="int"), vectorConfig=vectors)
    for number, title in enumerate(TITLES):
        vector = {"cover": [1, number], "plot": [number, 3], "tokens": [[1, number], [2, 1]]}
        client.data_object.create({"title": title, "likes": number}, name, vector=vector)
    return name


@pytest.fixture
def get(client, name):
    return lambda: client.query.get(name, ["title"]).with_additional("distance").with_limit(9)


def titles(query):
    return [row["title"] for row in rows_in(query.do())]


def distances(query):
    found = {row["title"]: row["_additional"]["distance"] for row in rows_in(query.do())}
    return np.array([found[title] for title in TITLES])


@pytest.mark.parametrize(("keywords", "count"), [({"search_operator": "And"}, 1), ({"minimum_match": 2}, 2)])
def test_a_search_needs_all_or_some_words(client, name, get, keywords, count):
    total = client.query.aggregate(name).with_bm25(TITLES[0], depth=100, **keywords).with_meta_count()

    assert titles(get().with_bm25(TITLES[0], **keywords)) == TITLES[:count]
    assert titles(get().with_hybrid(TITLES[0], alpha=0, target="plot", **keywords)) == TITLES[:count]
    assert total.do()["data"]["Aggregate"][name] == [{"meta": {"count": count}}]


def test_each_method_answers_as_its_dict(get):
    for method in "average", "minimum", "sum", "manualWeights", "relativeScore":
        weights = {"cover": 1, "plot": 3} if method in {"manualWeights", "relativeScore"} else None
        keywords = {"target": ["cover", "plot"], "combine": method, "weights": weights}
        targets = {"targetVectors": ["cover", "plot"], "combinationMethod": method, "weights": weights}
        expected = pytest.approx(distances(get().with_near_vector({"vector": V, "targets": targets})), abs=1e-5)

        assert distances(get().with_near_vector(V, **keywords)) == expected
        assert distances(get().with_near_vectors({"cover": V, "plot": V}, combine=method, weights=weights)) == expected
        hybrid = get().with_hybrid("rise", vector=V, **keywords)
        assert titles(hybrid) == titles(get().with_hybrid("rise", vector=V, targets=targets))


def test_a_target_takes_several_query_vectors(get):
    cover = distances(get().with_near_vector(V, target="cover"))
    first, second = (distances(get().with_near_vector(each, target="plot")) for each in (V, W))

    weighted = get().with_near_vectors({"plot": [V, W], "cover": V}, weights={"cover": 5, "plot": [2, 3]})
    alone = get().with_near_vectors({"plot": [V, W]}, combine="sum")

    assert distances(weighted) == pytest.approx(5 * cover + 2 * first + 3 * second, abs=1e-4)
    assert distances(alone) == pytest.approx(first + second, abs=1e-4)


@pytest.mark.parametrize("rows", [[V, W], np.array([V])], ids=["two rows", "one row"])
def test_a_multi_vector_stays_one_vector(client, get, rows):
    cover = distances(get().with_near_vector(V, target="cover"))
    tokens = distances(get().with_near_vector(rows, target="tokens"))
    vectors = {"tokens": rows, "cover": V}

    average = get().with_near_vectors(vectors, combine="average")
    weighted = get().with_near_vectors(vectors, weights={"tokens": 2, "cover": 5})

    assert distances(get().with_near_vectors({"tokens": rows})) == pytest.approx(tokens, abs=1e-4)
    assert distances(average) == pytest.approx((tokens + cover) / 2, abs=1e-4)
    assert distances(weighted) == pytest.approx(2 * tokens + 5 * cover, abs=1e-4)
    assert distances(client.query.multi_get([weighted])) == pytest.approx(distances(weighted), abs=1e-4)


@pytest.mark.parametrize("validation", ["static", "schema"])
def test_local_mode_takes_a_multi_vector_over_graphql(validation):
    local = Client(":memory:", additional_config=Config(query_api="graphql", validation=validation))
    local.schema.create_class({"class": "Book", "vectorConfig": {"cover": INDEX, "tokens": MULTI}})
    local.data_object.create({"title": "Dune"}, "Book", vector={"cover": V, "tokens": [V, W]})

    assert titles(local.query.get("Book", "title").with_near_vectors({"cover": V, "tokens": [V, W]})) == ["Dune"]


def test_a_multi_vector_takes_one_weight(get):
    with pytest.raises(QueryValueError, match="a multi-vector takes one number"):
        get().with_near_vectors({"tokens": [V, W]}, weights={"tokens": [1, 2]}).do()


@pytest.mark.since("1.39")
@pytest.mark.parametrize("vectors", [{"tokens": [V, W]}, {"tokens": [V, W], "cover": V}], ids=["alone", "mixed"])
def test_a_multi_vector_in_a_dict_counts_once(get, vectors):
    search = {"vectorPerTarget": vectors, "targets": {"targetVectors": list(vectors), "combinationMethod": "sum"}}
    expected = distances(get().with_near_vectors(vectors, combine="sum"))

    assert distances(get().with_near_vector(search)) == pytest.approx(expected, abs=1e-4)


@pytest.mark.since("1.39")
def test_a_boost_reorders_the_results(get):
    for condition in boost.property_value("likes"), boost.numeric_decay("likes", origin=2, scale=1):
        assert titles(get().with_bm25(TITLES[0]).with_boost(condition, weight=1, depth=50)) == TITLES[::-1]


@pytest.mark.since("1.39")
def test_a_condition_with_the_weight_zero_has_no_effect(get):
    is_off = boost.property_value("likes", weight=0)
    few_likes = boost.numeric_decay("likes", origin=0, scale=1, weight=0.1)

    assert titles(get().with_bm25(TITLES[0]).with_boost(is_off, weight=1)) == TITLES
    assert titles(get().with_bm25(TITLES[0]).with_boost(is_off, few_likes, weight=1)) == TITLES


@pytest.mark.only("1.37")
@pytest.mark.parametrize("validation", ["static", "schema"])
def test_on_a_server_without_boosts_the_error_names_the_version(weaviate_url, name, validation):
    with Client(weaviate_url, additional_config=Config(raise_graphql_errors=True, validation=validation)) as client:
        query = client.query.get(name, ["title"]).with_bm25("spring").with_boost(boost.property_value("likes"))

        with pytest.raises(WeaviateGraphQLError, match=r"with_boost needs Weaviate 1\.38\.3 or later"):
            query.do()


def test_an_aggregate_with_a_depth_counts_the_matches_of_every_target(client, name):
    vectors = {"cover": [1.0, 0.0], "plot": [2.0, 3.0]}  # each is near another object
    query = client.query.aggregate(name).with_meta_count()

    query.with_near_vector({"vectorPerTarget": vectors}, target=list(vectors), distance=0.01, depth=1000)

    assert query.do()["data"]["Aggregate"][name] == [{"meta": {"count": 2}}]


@pytest.mark.since("1.39")
@pytest.mark.not_for("memory", "file", "reopened", "http", "http_without_graphql", reason="only a server can panic")
def test_an_aggregate_with_two_vectors_for_one_target_is_refused_without_a_panic(weaviate_url, name):
    search = {"vectorPerTarget": {"plot": [V, W]}, "targetVectors": ["plot"]}

    with Client(weaviate_url, additional_config=Config(query_api="search")) as client:
        answer = client.query.aggregate(name).with_near_vector(search).with_object_limit(5).with_meta_count().do()

    [error] = answer["errors"]
    assert "vector" in error["message"]
    assert "panic" not in error["message"].lower()


def test_a_typed_query_has_a_profile_and_checks_its_vectors(client, name, tmp_path):
    model = getattr(generated_module(tmp_path / "form_models.py", {"classes": [client.schema.get(name)]}), name)

    first, second = client.query.get(model).with_bm25("tides").with_additional(model.additional.query_profile).do()

    assert first.title == "spring tides"
    assert [list(shard["searches"]) for shard in first.additional.query_profile] == [["keyword"]]
    assert second.additional.query_profile is None
    with pytest.raises(QueryValueError, match="no named vector 'plots'"):
        client.query.get(model).with_near_vectors({"plots": V})
    with pytest.raises(QueryValueError, match="no named vector 'plots'"):
        client.query.get(model).with_hybrid("sea", weights={"plots": 1})


def test_fewer_words_than_the_minimum_find_nothing(get):
    assert titles(get().with_bm25("spring", minimum_match=2)) == []
    assert titles(get().with_bm25("the spring", minimum_match=2)) == []


def test_a_distance_limits_the_combined_distance(get):
    vectors = {"cover": V, "plot": W}
    sums = distances(get().with_near_vectors(vectors, combine="sum"))

    within = get().with_near_vectors(vectors, combine="sum", distance=sums.max() - 0.001)

    assert set(TITLES) - set(titles(within)) == {TITLES[sums.argmax()]}
