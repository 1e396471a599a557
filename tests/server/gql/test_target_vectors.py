"""Searches of several target vectors: weights that have no effect, and objects that lack one of the vectors."""

import warnings

import pytest

import weaviate
from tests.support.definitions import prop, rows_in, uid
from weaviate.exceptions import QueryValueError
from weaviate.local import ProductionWarning

pytestmark = [
    pytest.mark.since("1.30"),
    pytest.mark.not_for("file", "reopened", "http", reason="the same as other forms"),
]
WEIGHTED = {"targetVectors": ["art", "words"], "weights": {"art": 0.01, "words": 0.99}}
SEARCHES = {
    "nearVector": lambda query, targets: query.with_near_vector({"vector": [1, 0], "targets": targets}),
    "hybrid": lambda query, targets: query.with_hybrid("other", vector=[1, 0], targets=targets),
    "hybrid with a depth": lambda query, targets: query.with_hybrid("other", vector=[1, 0], targets=targets, depth=9),
}
EACH_SEARCH = pytest.mark.parametrize("search", SEARCHES.values(), ids=SEARCHES)


@pytest.fixture
def name(client, make_class):
    """Two posters. The vector "art" of the first one is nearest, and the vector "words" of the second one is near."""
    own = {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
    name = make_class(prop("title", "text"), vectorConfig={"art": own, "words": own})
    client.data_object.create({"title": "art"}, name, uid(0), vector={"art": [1, 0], "words": [0, 1]})
    client.data_object.create({"title": "words"}, name, uid(1), vector={"art": [0, 1], "words": [1, 0.1]})
    return name


def titles(answer):
    return [row["title"] for row in rows_in(answer)]


@EACH_SEARCH
@pytest.mark.parametrize("method", [None, "minimum", "sum", "average"])
def test_weights_are_refused_if_the_method_ignores_them(client, name, search, method):
    targets = WEIGHTED | ({"combinationMethod": method} if method else {})

    with pytest.raises(QueryValueError, match="weights in .*targets have no effect.*manualWeights"):
        search(client.query.get(name, ["title"]), targets).do()


@EACH_SEARCH
@pytest.mark.parametrize("method", ["manualWeights", "relativeScore"])
def test_weights_count_with_the_methods_that_the_error_names(client, name, search, method):
    with warnings.catch_warnings(action="error"):
        answer = search(client.query.get(name, ["title"]), WEIGHTED | {"combinationMethod": method}).do()

    assert titles(answer) == ["words", "art"]


@pytest.mark.parametrize("method", ["sum", "average"])
def test_equal_weights_are_accepted_with_a_sum_or_an_average(client, name, method):
    def search(**weights):
        targets = {"targetVectors": ["art", "words"], "combinationMethod": method, **weights}
        return client.query.get(name, ["title"]).with_near_vector({"vector": [1, 0], "targets": targets}).do()

    assert sorted(titles(search(weights={"art": 0.5, "words": 0.5}))) == sorted(titles(search()))


def test_ignored_weights_are_refused_in_a_raw_query(client, name):
    targets = '{targetVectors: ["art", "words"], weights: {art: 0.01, words: 0.99}}'

    with pytest.raises(QueryValueError, match="weights in nearVector.targets have no effect"):
        client.query.raw(f"{{Get{{{name}(limit: 2, nearVector: {{vector: [1, 0], targets: {targets}}}){{title}}}}}}")


@pytest.mark.parametrize(
    ("search", "content"),
    [("nearText", {"concepts": ["sea"]}), ("nearObject", {"id": uid(0)}), ("hybrid", {"query": "sea"})],
)
def test_ignored_weights_are_refused_in_every_search_that_has_targets(search, content):
    with weaviate.Client(":memory:") as client, pytest.raises(QueryValueError, match=f"weights in {search}.targets"):
        client.query.get("Poster", ["title"]).with_argument(search, content | {"targets": WEIGHTED})


@pytest.mark.not_for("http_without_graphql", reason="its warnings are those of the server's thread")
@EACH_SEARCH
@pytest.mark.parametrize("method", ["minimum", "sum", "average", "manualWeights", "relativeScore"])
def test_only_the_minimum_finds_an_object_that_lacks_a_vector(client, back_end, name, search, method):
    client.data_object.create({"title": "half"}, name, vector={"art": [1, 0.5]})
    targets = WEIGHTED if method in {"manualWeights", "relativeScore"} else {"targetVectors": ["art", "words"]}

    with warnings.catch_warnings(record=True, action="always") as caught:
        found = titles(search(client.query.get(name, ["title"]), targets | {"combinationMethod": method}).do())

    noted = [each for each in caught if each.category is ProductionWarning and "vector 'words'" in str(each.message)]
    assert set(found) == ({"art", "words", "half"} if method == "minimum" else {"art", "words"})
    assert bool(noted) == (back_end.is_local and method != "minimum")
