"""Checks and conversions of arguments: types, names, uuids, beacons, vectors."""

import array
import decimal
import math
import re
import uuid
from uuid import UUID

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st

from tests.support.stand_ins import UUID as ID
from weaviate._core.arguments import (
    CLASS_NAME,
    PRIMITIVE_TYPES,
    PROPERTY_NAME,
    beacon_of,
    check_type,
    class_name_of,
    get_valid_uuid,
    get_vector,
    reference_source,
    split_vectors,
)


@pytest.mark.parametrize(
    ("value", "expected"),
    [
        ("a", str),
        (5, int),
        (5, float),
        (0.5, float),
        (True, bool),
        (None, int | None),
        (5, str | int),
        (5, (str, float)),
        ([], list),
        (False, object),
    ],
)
def test_a_value_of_the_expected_type_is_returned(value, expected):
    assert check_type(value, expected, "limit") is value


@pytest.mark.parametrize(
    ("value", "expected", "message"),
    [
        (5, str, "limit must be str, int was given"),
        (None, str, "limit must be str, None was given"),
        (True, int, "limit must be int, bool was given"),
        (True, float, "limit must be float, bool was given"),
        (0.5, int, "limit must be int, float was given"),
        ("5", int | None, "limit must be int or None, str was given"),
        (5, (str, UUID, list), "limit must be str, UUID or list, int was given"),
    ],
)
def test_another_type_is_refused_by_name(value, expected, message):
    with pytest.raises(TypeError, match=f"^{re.escape(message)}$"):
        check_type(value, expected, "limit")


@pytest.mark.parametrize(
    ("given", "name"),
    [
        ("article", "Article"),
        ("Article", "Article"),
        ("newsArticle", "NewsArticle"),
        ("_x", "_x"),
        ("äpfel", "Äpfel"),
        ("a", "A"),
    ],
)
def test_the_first_letter_of_a_class_is_upper_case_and_the_others_stay(given, name):
    assert class_name_of(given) == name


@pytest.mark.parametrize("value", [None, 5, b"Article", ["Article"]])
def test_a_class_is_named_by_text(value):
    with pytest.raises(TypeError, match="^from_class_name must be str, "):
        class_name_of(value, "from_class_name")


def test_an_empty_name_names_no_class():
    with pytest.raises(ValueError, match="^class_name is empty"):
        class_name_of("")


@pytest.mark.parametrize(
    "name", ["text", "text[]", "int", "number[]", "date", "uuid[]", "object", "object[]", "boolean", "string"]
)
def test_primitive_types(name):
    assert name in PRIMITIVE_TYPES


@pytest.mark.parametrize("name", ["Article", "Text", "article", "", "text[][]"])
def test_everything_else_names_a_class(name):
    assert name not in PRIMITIVE_TYPES


@pytest.mark.parametrize(
    ("grammar", "name", "fits"),
    [
        (CLASS_NAME, "Article", True),
        (CLASS_NAME, "A" * 255, True),
        (CLASS_NAME, "A" * 256, False),
        (PROPERTY_NAME, "_has1", True),
        (PROPERTY_NAME, "p" * 231, True),
        (PROPERTY_NAME, "p" * 232, False),
        *[
            (grammar, name, False)
            for grammar in (CLASS_NAME, PROPERTY_NAME)
            for name in ("", "1a", "a b", "a/b", "é", "a\n")
        ],
    ],
)
def test_grammars(grammar, name, fits):
    assert bool(grammar.fullmatch(name)) is fits


HEX = ID.replace("-", "")


@pytest.mark.parametrize(
    "form",
    [
        ID,
        ID.upper(),
        HEX,
        HEX.upper(),
        f"{{{ID}}}",
        f"urn:uuid:{ID}",
        uuid.UUID(ID),
        f"weaviate://localhost/{ID}",
        f"weaviate://localhost/Article/{ID}",
        f"weaviate://localhost/Article/{HEX}",
        f"weaviate://some-domain.org/Article/{ID}",
        f"weaviate://a.b.example.co/{ID}",
        f"http://localhost:8080/v1/objects/{ID}",
        f"http://localhost:8080/v1/objects/Article/{ID}",
        f"https://gate.example.org/prefix/x/v1/objects/Article/{ID.upper()}",
        f"http://127.0.0.1:8080/v1/objects/{ID}",
    ],
    ids=str,
)
def test_accepted_uuids(form):
    assert get_valid_uuid(form) == ID


@pytest.mark.parametrize("value", [None, 5, b"x", ["x"], uuid])
def test_refused_types(value):
    with pytest.raises(TypeError, match="uuid must be str or UUID, "):
        get_valid_uuid(value)


@given(st.uuids())
def test_every_uuid_in_every_spelling(value):
    for form in (value, str(value), str(value).upper(), value.hex, f"weaviate://localhost/A/{value}"):
        assert get_valid_uuid(form) == str(value)


@given(st.text(max_size=50) | st.text("0123456789abcdef-", min_size=30, max_size=38))
def test_whatever_is_given_an_id_comes_out_or_a_value_error(text):
    try:
        found = get_valid_uuid(text)
    except ValueError:
        return

    assert str(uuid.UUID(found)) == found


@pytest.mark.parametrize(
    ("identity", "class_name", "beacon"),
    [
        (ID, None, f"weaviate://localhost/{ID}"),
        (ID, "Article", f"weaviate://localhost/Article/{ID}"),
        (ID.upper(), "article", f"weaviate://localhost/Article/{ID}"),
        (uuid.UUID(ID), "Article", f"weaviate://localhost/Article/{ID}"),
        (f"weaviate://localhost/Other/{ID}", "Article", f"weaviate://localhost/Article/{ID}"),
    ],
)
def test_beacons(identity, class_name, beacon):
    assert beacon_of(identity, class_name) == beacon


def test_the_source_of_a_reference():
    assert reference_source(ID, "article", "hasAuthor") == f"weaviate://localhost/Article/{ID}/hasAuthor"


@pytest.mark.parametrize(
    ("make", "error"),
    [
        (lambda: beacon_of("x"), ValueError),
        (lambda: beacon_of(5), TypeError),
        (lambda: beacon_of(ID, ""), ValueError),
        (lambda: beacon_of(ID, 5), TypeError),
        (lambda: beacon_of(ID, "A/B"), ValueError),
        (lambda: beacon_of(ID, "../A"), ValueError),
        (lambda: reference_source(ID, "A", ""), ValueError),
        (lambda: reference_source(ID, "A", "x/y"), ValueError),
        (lambda: reference_source(ID, "A", "x\n"), ValueError),
        (lambda: reference_source(ID, "A", None), TypeError),
        (lambda: reference_source(ID, None, "x"), TypeError),
    ],
)
def test_refused_parts(make, error):
    with pytest.raises(error):
        make()


@given(st.text(max_size=10) | st.from_regex(r"[A-Za-z_]\w{0,5}"), st.text(max_size=10) | st.from_regex(r"[a-z]\w{0,5}"))
def test_whatever_is_given_an_address_has_its_four_parts_or_is_refused(class_name, property_name):
    try:
        source = reference_source(ID, class_name, property_name)
    except ValueError:
        return

    name = class_name[0].capitalize() + class_name[1:]  # as in v3, "ß" becomes "Ss"
    assert source.split("/") == ["weaviate:", "", "localhost", name, ID, property_name]


class Tensor:
    """As torch has it: `tolist()`, and scalars that are tensors too."""

    def __init__(self, values):
        self.values = values

    @property
    def shape(self):
        return np.shape(self.values)

    def tolist(self):
        return self.values

    def item(self):
        return self.values

    def __float__(self):
        return float(self.values)


class Variable:
    """As tensorflow has it: `numpy()` and no `tolist()`."""

    def numpy(self):
        return np.array([0.5, 1.0])


@pytest.mark.parametrize(
    ("vector", "values"),
    [
        ([0.5, 1.0], [0.5, 1.0]),
        ([1, 2.5], [1, 2.5]),
        ((0.5, 1.0), [0.5, 1.0]),
        ([], []),
        (array.array("f", [0.5, 1.0]), [0.5, 1.0]),
        (np.array([0.5, 1.0]), [0.5, 1.0]),
        (np.array([0.5, 1.0], dtype=np.float32), [0.5, 1.0]),
        (np.array([0.5, 1.0], dtype=np.float16), [0.5, 1.0]),
        (np.array([1, 2], dtype=np.int8), [1, 2]),
        (np.array([0.5]), [0.5]),
        (np.array([[0.5, 1.0]]), [0.5, 1.0]),
        (np.array([[0.5]]), [0.5]),
        ([np.float32(0.5), np.float64(1.0), np.int64(2)], [0.5, 1.0, 2]),
        (Tensor([0.5, 1.0]), [0.5, 1.0]),
        ([Tensor(0.5), Tensor(1.0)], [0.5, 1.0]),
        (Variable(), [0.5, 1.0]),
        ([3e38, 3e38, -3e38], [3e38, 3e38, -3e38]),
        # Multi-vectors.
        ([[0.5, 1.0], [1.5, 2.0]], [[0.5, 1.0], [1.5, 2.0]]),
        ([(0.5,), [1.5]], [[0.5], [1.5]]),
        ([decimal.Decimal("0.5"), 1], [0.5, 1]),
        (((0.5, 1.0),), [[0.5, 1.0]]),
        (np.array([[0.5, 1.0], [1.5, 2.0]]), [[0.5, 1.0], [1.5, 2.0]]),
        ([np.array([0.5, 1.0]), np.array([1.5, 2.0])], [[0.5, 1.0], [1.5, 2.0]]),
        ([Tensor([0.5]), Tensor([1.5])], [[0.5], [1.5]]),
    ],
)
def test_accepted_vectors(vector, values):
    found = get_vector(vector)

    assert found == values
    assert all(type(number) in {int, float} for number in np.array(found, dtype=object).flat)


@pytest.mark.parametrize(
    ("vector", "error", "message"),
    [
        (None, TypeError, "None was given"),
        (0.5, TypeError, "float was given"),
        (np.float64(0.5), TypeError, "float64 was given"),
        (np.array(0.5), TypeError, "ndarray was given"),
        ("0.5", TypeError, "str was given"),
        (b"\x00\x01", TypeError, "bytes was given"),
        ({0.5}, TypeError, "set was given"),
        (range(3), TypeError, "range was given"),
        ((x for x in [0.5]), TypeError, "generator was given"),
        (["0.5"], TypeError, r"vector\[0\] must be a number, str was given"),
        ([0.5, None], TypeError, r"vector\[1\] must be a number, None"),
        ([True, False], TypeError, r"vector\[0\] must be a number, bool"),
        ([0.5, True], TypeError, r"vector\[1\] must be a number, bool"),
        (np.array([True, False]), TypeError, r"vector\[0\] must be a number, bool"),
        (np.array(["a"]), TypeError, r"vector\[0\] must be a number, str"),
        (np.array([1j]), TypeError, r"vector\[0\] must be a number, complex"),
        ([0.5, [1.0]], TypeError, r"vector\[1\] must be a number, list"),
        ([[0.5], 1.0], TypeError, "float was given"),
        ([[0.5], "1"], TypeError, "str was given"),
        ([[[0.5]]], TypeError, r"vector\[0\]\[0\] must be a number, list"),
        (np.ones((2, 2, 2)), TypeError, r"vector\[0\]\[0\] must be a number, list"),
        ([0.5, math.nan], ValueError, r"vector\[1\] is nan"),
        ([math.inf, 0.5], ValueError, r"vector\[0\] is inf"),
        ([math.inf, -math.inf], ValueError, r"vector\[0\] is inf"),
        (np.array([0.5, np.nan], dtype=np.float32), ValueError, r"vector\[1\] is nan"),
        ([np.float32("nan")], ValueError, r"vector\[0\] is nan"),
        ([[0.5], [math.nan]], ValueError, r"vector\[1\]\[0\] is nan"),
        ([0.5, 1e39], ValueError, r"vector\[1\] is 1e\+39, a vector must hold finite numbers of 32 bits"),
        ([10**400], ValueError, r"vector\[0\] is 1000"),
    ],
)
def test_refused_vectors_name_the_place(vector, error, message):
    with pytest.raises(error, match=message):
        get_vector(vector)


floats = st.floats(-3.4e38, 3.4e38)


@given(st.lists(floats | st.integers(-(2**60), 2**60)))
def test_numbers_stay_as_they_are(values):
    assert get_vector(values) == values
    assert get_vector(tuple(values)) == values


@given(st.lists(st.floats(width=32), min_size=1))
def test_arrays_are_taken_when_every_number_is_finite(values):
    vector = np.array(values, dtype=np.float32)
    if np.isfinite(vector).all():
        assert get_vector(vector) == vector.tolist()
    else:
        with pytest.raises(ValueError, match="finite"):
            get_vector(vector)


def test_named_and_unnamed_vectors():
    assert split_vectors([0.5]) == ([0.5], None)
    assert split_vectors(np.array([0.5, 1.0])) == ([0.5, 1.0], None)
    assert split_vectors({"title": np.array([0.5]), "tokens": [[0.5], [1.0]]}) == (
        None,
        {"title": [0.5], "tokens": [[0.5], [1.0]]},
    )
    assert split_vectors({}) == (None, {})


def test_a_bad_named_vector_is_refused():
    with pytest.raises(ValueError, match=r"vector\[0\] is nan"):
        split_vectors({"title": [math.nan]})
