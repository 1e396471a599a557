"""Values of arguments: the conversions, and the errors, which name the path of the value."""

import datetime
import decimal
import uuid

import numpy as np
import pytest

from tests.support.stand_ins import UUID
from weaviate.exceptions import QueryTypeError, QueryValueError
from weaviate.gql.get import GetBuilder

UTC = datetime.UTC


def query(key, value):
    """The text of a query with a value in a filter, or with a vector."""
    builder = GetBuilder("A", ["p"], connection=None)
    if key == "vector":
        return builder.with_near_vector({"vector": value}).build()
    return builder.with_where({"path": ["p"], "operator": "Equal", key: value}).build()


@pytest.mark.parametrize(
    ("key", "value", "text"),
    [
        ("valueText", "x", '"x"'),
        ("valueText", uuid.UUID(UUID), f'"{UUID}"'),
        ("valueText", np.str_("x"), '"x"'),
        ("valueDate", datetime.datetime(2024, 1, 2, 3, 4, 5, tzinfo=UTC), '"2024-01-02T03:04:05+00:00"'),
        ("valueDate", datetime.date(2024, 1, 2), '"2024-01-02T00:00:00Z"'),
        ("valueInt", 5, "5"),
        ("valueInt", 2**63 - 1, "9223372036854775807"),
        ("valueInt", np.int32(-7), "-7"),
        ("valueNumber", 5, "5"),
        ("valueNumber", 0.1, "0.1"),
        ("valueNumber", 1e-07, "1e-07"),
        ("valueNumber", np.float32(0.5), "0.5"),
        ("valueNumber", np.int64(3), "3.0"),
        ("valueBoolean", True, "true"),
        ("valueBoolean", np.False_, "false"),
        ("vector", (0.5, 1), "[0.5,1]"),
        ("vector", np.array([0.5, 1.5], dtype=np.float32), "[0.5,1.5]"),
        ("vector", np.array([[0.5, 1.5]]), "[0.5,1.5]"),
        ("vector", [[0.5], [1.5]], "[[0.5],[1.5]]"),
    ],
)
def test_accepted_values(key, value, text):
    assert f"{key}:{text}}}" in query(key, value)


@pytest.mark.parametrize(
    ("key", "value", "error"),
    [
        ("valueText", 5, QueryTypeError),
        ("valueText", b"x", QueryTypeError),
        ("valueText", "a\ud83d", QueryValueError),
        ("valueDate", datetime.datetime(2024, 1, 2), QueryTypeError),
        ("valueInt", True, QueryTypeError),
        ("valueInt", np.True_, QueryTypeError),
        ("valueInt", 5.0, QueryTypeError),
        ("valueInt", "five", QueryTypeError),
        ("valueInt", 2**63, QueryValueError),
        ("valueNumber", "5,1", QueryTypeError),
        ("valueNumber", True, QueryTypeError),
        ("valueNumber", np.True_, QueryTypeError),
        ("valueNumber", decimal.Decimal("NaN"), QueryValueError),
        ("valueNumber", float("nan"), QueryValueError),
        ("valueNumber", np.float32("inf"), QueryValueError),
        ("valueBoolean", 2, QueryTypeError),
        ("valueBoolean", "yes", QueryTypeError),
        ("vector", "0.1", QueryTypeError),
        ("vector", [0.1, "x"], QueryTypeError),
        ("vector", [0.1, True], QueryTypeError),
        ("vector", [0.1, float("nan")], QueryValueError),
        ("vector", np.array([np.inf]), QueryValueError),
    ],
)
def test_refused_values(key, value, error):
    with pytest.raises(error, match=rf"(where|nearVector)\.{key}"):
        query(key, value)
