"""The JSON of objects and references, and which values are refused."""

import array
import json
import math
import tracemalloc
import uuid

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st

from weaviate._core.uuids import random_uuid
from weaviate.batch._engine.item_encoding import Form, encode_object, encode_reference

ID = "6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11"


def encoded(properties=None, vector=None, tenant=None):
    payload, _ = encode_object(properties or {}, "Article", ID, vector, tenant)
    return json.loads(payload)


@pytest.mark.parametrize(
    ("vector", "expected"),
    [
        ([0.5, 1, -2.25e-9], [0.5, 1, -2.25e-9]),
        ((1.5, 2.5), [1.5, 2.5]),
        ([np.float32(0.5), 1], [0.5, 1]),
        (np.array([0.5, 1.5], dtype=np.float64), [0.5, 1.5]),
        (np.array([0.1, 1.5], dtype=np.float32), [0.1, 1.5]),
        (np.array([0.5, 1.5], dtype=np.float16), [0.5, 1.5]),
        (np.array([1, 2], dtype=np.int64), [1, 2]),
        (np.array([[0.5, 1.5]]), [0.5, 1.5]),
        (np.array([0.5, 9.0, 1.5])[::2], [0.5, 1.5]),
        (np.array([0.5, 1.5], dtype=">f4"), [0.5, 1.5]),
        (np.array([0.5]), [0.5]),
        (array.array("d", [0.5, 1.5]), [0.5, 1.5]),
    ],
    ids=repr,
)
def test_vectors(vector, expected):
    assert encoded(vector=vector) == {"class": "Article", "properties": {}, "id": ID, "vector": expected}
    assert encoded(vector={"a b": vector, "c": [1]})["vectors"] == {"a b": expected, "c": [1]}


@pytest.mark.parametrize(("rows", "expected"), [([[0.5], [1.5]], [[0.5], [1.5]]), (np.ones((2, 3)), [[1, 1, 1]] * 2)])
def test_a_multi_vector_needs_a_name(rows, expected):
    assert encoded(vector={"a b": rows, "c": [1]})["vectors"] == {"a b": expected, "c": [1]}
    with pytest.raises(ValueError, match="A multi-vector needs its name"):
        encoded(vector=rows)


@pytest.mark.parametrize(
    "vector",
    [
        [0.5, math.nan],
        [math.inf],
        [0.5, None],
        [True, 1],
        [0.5, False],
        ["0.5"],
        [0.5, "n"],
        [uuid.uuid4()],
        [{"a": 1}],
        [0.5, [1]],
        [[1], 0.5],
        [0.5, -1e39],
        [1e-9, False],
        [1e-9, 1e39, 1e-9],
        np.array([0.5, 1e39]),
        np.array([0.5, np.nan]),
        np.array([0.5, -np.inf], dtype=np.float32),
        np.array([True, False]),
        np.array(["a"]),
        np.array([0.5, None]),
        np.array(["2024-01-01"], dtype="datetime64[D]"),
        np.array(0.5),
        np.ones((2, 2, 2)),
        0.5,
        "0.5",
        {1, 2},
    ],
)
def test_other_values_are_refused_as_vectors(vector):
    with pytest.raises((TypeError, ValueError)):
        encoded(vector=vector)
    with pytest.raises((TypeError, ValueError)):
        encoded(vector={"name": vector})


@given(st.lists(st.floats(-3.4e38, 3.4e38) | st.integers(-(2**80), 2**80), min_size=1))
def test_finite_numbers_are_sent_exactly(numbers):
    assert encoded(vector=numbers)["vector"] == numbers


@given(
    st.dictionaries(st.text(), st.none() | st.booleans() | st.text() | st.floats(allow_nan=False, allow_infinity=False))
)
def test_properties_are_sent_exactly(properties):
    assert encoded(properties, [1], "tenant\n")["properties"] == properties


@given(st.text())
def test_objects_that_look_like_a_result_are_marked(text):
    _, form = encode_object({"a": {"result": {"status": text}}}, "Article", ID, None, None)
    assert not form.is_plain
    assert encode_object({"a": '"result":{"status":"SUCCESS"}' + text}, "Article", ID, None, None)[1].is_plain


@pytest.mark.parametrize(
    ("vector", "as_message", "expected"),
    [
        (None, False, Form()),
        (None, True, Form(is_message=True)),
        ({"plot": [1.0]}, True, Form(is_message=True)),
        ({"plot": [[1.0], [2.0]]}, True, Form()),
        ({"plot": np.ones((1, 2))}, True, Form(has_single_row=True)),
        (np.ones((1, 2)), True, Form(is_message=True)),
        ({"": [1.0]}, False, Form()),
        ({"": [1.0], "default": [1.0]}, True, Form(is_message=True)),
        ({"": [1.0], "plot": [2.0]}, True, Form(has_mixed_vectors=True)),
        ({"": [1.0], "plot": np.ones((1, 2))}, False, Form(has_single_row=True, has_mixed_vectors=True)),
    ],
)
def test_the_form_of_an_object_follows_from_its_vectors_and_not_from_values_that_look_alike(
    vector, as_message, expected
):
    properties = {"vector": [1.0], "vectors": {"plot": [2.0]}}
    payload, form = encode_object(properties, "Article", ID, vector, None, as_message=as_message)
    assert form == expected
    assert payload.startswith(b"{") != form.is_message


def test_references():
    made = json.loads(encode_reference(ID, "Article", "by", ("Author", ID), "a")[0])
    assert made == {
        "from": f"weaviate://localhost/Article/{ID}/by",
        "to": f"weaviate://localhost/Author/{ID}",
        "tenant": "a",
    }


@pytest.mark.parametrize("place", range(5))
def test_each_part_of_a_reference_is_checked_also_after_a_similar_one(place):
    parts = [ID, "Article", "by", "Author", ID]
    encode_reference(*parts[:3], tuple(parts[3:]), None)
    parts[place] += '"'
    with pytest.raises(ValueError, match=r"invalid|not a uuid"):
        encode_reference(*parts[:3], tuple(parts[3:]), None)


def test_random_uuids_are_of_version_4():
    made = [random_uuid() for _ in range(200)]
    assert len(set(made)) == 200
    assert {uuid.UUID(text).version for text in made} == {4}
    assert all(str(uuid.UUID(text)) == text for text in made)


@pytest.mark.parametrize(
    "encode",
    [
        lambda: encode_object({"a": "b"}, "Article", ID, [0.123456789] * 100, "tenant")[0],
        lambda: encode_object({"a": "b"}, "Article", ID, None, None)[0],
        lambda: encode_reference(ID, "Article", "by", ("Author", ID), "tenant")[0],
    ],
)
def test_queued_items_take_no_more_memory_than_their_bytes(encode):
    encode()
    tracemalloc.start()
    try:
        waiting = [encode() for _ in range(100)]
        taken, _ = tracemalloc.get_traced_memory()
    finally:
        tracemalloc.stop()

    assert taken < sum(map(len, waiting)) + 100 * 100
