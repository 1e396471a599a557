"""The vector of a search is checked and copied when it is given, and is the same by both APIs."""

import math
from decimal import Decimal

import pytest

import weaviate

np = pytest.importorskip("numpy")


@pytest.fixture(scope="module", params=["graphql", "search"])
def near(request):
    with weaviate.Client(":memory:", additional_config=weaviate.Config(query_api=request.param)) as client:
        client.data_object.create({"title": "near"}, "Note", vector=[0.5, 2])
        client.data_object.create({"title": "far"}, "Note", vector=[0.5, -2])
        yield lambda vector: client.query.get("Note", ["title"]).with_near_vector({"vector": vector}).with_limit(1)


@pytest.mark.parametrize("container", [list, np.array])
@pytest.mark.parametrize("number", [float, int, Decimal, np.float32, np.float64, np.int64])
def test_a_vector_may_mix_types_of_numbers_and_change_afterwards(near, container, number):
    vector = container([0.5, number(2)])
    query = near(vector)
    vector[1] = -2

    assert query.do() == {"data": {"Get": {"Note": [{"title": "near"}]}}}


@pytest.mark.parametrize("wrong", [math.nan, -math.inf, 1e39, True, False, np.True_, None, "1", [1.0]], ids=repr)
def test_a_wrong_value_among_floats_is_refused_with_its_place(near, wrong):
    with pytest.raises((TypeError, ValueError), match=r"vector\[1\]"):
        near([0.5, wrong])
