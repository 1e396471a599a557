"""Filters in queries and in requests of the REST API."""

import copy

import numpy as np
import pytest

import weaviate
from weaviate.exceptions import QueryKeyError, QueryTypeError, QueryValueError
from weaviate.gql.get import GetBuilder
from weaviate.gql.where import rest_where

LEAF = {"path": ["title"], "operator": "Equal", "valueText": "x"}
GEO = {"geoCoordinates": {"latitude": 1.5, "longitude": -2}, "distance": {"max": 10}}


def where(content):
    """The text of a filter in a query."""
    query = GetBuilder("A", ["p"], connection=None).with_where(content).build()
    return query.removeprefix("{Get{A(where:").removesuffix("){p}}}")


@pytest.mark.parametrize(
    ("content", "text"),
    [
        (LEAF, '{path:["title"] operator:Equal valueText:"x"}'),
        ({**LEAF, "path": "title"}, '{path:["title"] operator:Equal valueText:"x"}'),
        (
            {"path": ["n"], "operator": "ContainsAny", "valueInt": [1, 2]},
            '{path:["n"] operator:ContainsAny valueInt:[1,2]}',
        ),
        (
            {"path": ["n"], "operator": "ContainsAll", "valueTextArray": ["a", "b"]},
            '{path:["n"] operator:ContainsAll valueText:["a","b"]}',
        ),
        (
            {"path": ["n"], "operator": "ContainsAny", "valueBooleanList": [True, False]},
            '{path:["n"] operator:ContainsAny valueBoolean:[true,false]}',
        ),
        ({"path": ["n"], "operator": "LessThan", "valueNumber": 1}, '{path:["n"] operator:LessThan valueNumber:1}'),
        ({"path": ["n"], "operator": "IsNull", "valueBoolean": True}, '{path:["n"] operator:IsNull valueBoolean:true}'),
        (
            {"path": ["p"], "operator": "WithinGeoRange", "valueGeoRange": GEO},
            '{path:["p"] operator:WithinGeoRange '
            "valueGeoRange:{geoCoordinates:{latitude:1.5 longitude:-2} distance:{max:10}}}",
        ),
        (
            {"operator": "And", "operands": [LEAF, {"operator": "Not", "operands": [LEAF]}]},
            '{operator:And operands:[{path:["title"] operator:Equal valueText:"x"},'
            '{operator:Not operands:[{path:["title"] operator:Equal valueText:"x"}]}]}',
        ),
        ({**LEAF, "valueText": None, "valueInt": 3}, '{path:["title"] operator:Equal valueInt:3}'),
    ],
)
def test_filters_in_queries(content, text):
    assert where(content) == text


@pytest.mark.parametrize(
    ("content", "error", "message"),
    [
        ([], QueryTypeError, "where must be a dict"),
        ({}, QueryKeyError, "'operator'"),
        ({**LEAF, "operator": "Equals"}, QueryValueError, "did you mean 'Equal'"),
        ({**LEAF, "operator": 5}, QueryTypeError, r"where\.operator"),
        (
            {"path": ["a"], "operator": "Equal", "valueTxt": "x"},
            QueryValueError,
            "no key 'valueTxt', did you mean 'valueText'",
        ),
        ({**LEAF, 5: "x"}, QueryTypeError, "keys of where must be str"),
        ({"path": ["a"], "operator": "Equal"}, QueryKeyError, "exactly one value key"),
        ({**LEAF, "valueInt": 3}, QueryKeyError, "valueText, valueInt"),
        ({"operator": "And"}, QueryKeyError, "'operands'"),
        ({**LEAF, "path": []}, QueryKeyError, "'path'"),
        ({"operator": "And", "operands": {}}, QueryTypeError, "operands must be a list"),
        ({"operator": "And", "operands": []}, QueryValueError, "operands is empty"),
        ({"operator": "And", "path": ["a"], "valueInt": 1}, QueryValueError, "give operands instead of path"),
        (
            {"operator": "Or", "operands": [LEAF, {**LEAF, "valueText": 5}]},
            QueryTypeError,
            r"where\.operands\[1\]\.valueText must be str, int was given",
        ),
        ({**LEAF, "valueText": ["a", 5]}, QueryTypeError, r"where\.valueText\[1\]"),
        ({"path": ["a"], "operator": "Equal", "valueInt": True}, QueryTypeError, r"where\.valueInt"),
        ({"path": ["a"], "operator": "Equal", "valueInt": [1, 2.5]}, QueryTypeError, r"where\.valueInt\[1\]"),
        (
            {"path": ["a"], "operator": "Equal", "valueGeoRange": GEO},
            QueryValueError,
            "use valueGeoRange with WithinGeoRange",
        ),
        (
            {"path": ["a"], "operator": "WithinGeoRange", "valueInt": 1},
            QueryValueError,
            "use valueGeoRange with WithinGeoRange",
        ),
        (
            {"path": ["a"], "operator": "WithinGeoRange", "valueGeoRange": {"distance": {"max": 1}}},
            QueryKeyError,
            r"where\.valueGeoRange needs the key 'geoCoordinates'",
        ),
        ({"path": [5], "operator": "Equal", "valueInt": 1}, QueryTypeError, r"where\.path\[0\]"),
        ({**LEAF, "valueTextArray": "x", "valueText": None}, QueryTypeError, "must be a list"),
    ],
)
def test_wrong_filters_are_refused(content, error, message):
    with pytest.raises(error, match=message):
        where(content)


@pytest.mark.parametrize("value", ['say \\"hi\\"', ["plain", 'say \\"hi\\"']])
def test_quotes_that_were_escaped_by_hand_cause_a_warning(value):
    with pytest.warns(UserWarning, match=r'where.valueText contains \\"'):
        where({**LEAF, "valueText": value})


def test_the_callers_dict_is_not_changed():
    content = {"operator": "And", "operands": [{**LEAF, "valueText": None, "valueTextArray": ["a"]}]}
    before = copy.deepcopy(content)

    where(content)

    assert content == before


@pytest.mark.parametrize(
    ("content", "body"),
    [
        (LEAF, LEAF),
        ({**LEAF, "path": "title"}, LEAF),
        (
            {"path": ["n"], "operator": "ContainsAny", "valueInt": [1, 2]},
            {"path": ["n"], "operator": "ContainsAny", "valueIntArray": [1, 2]},
        ),
        (
            {"path": ["n"], "operator": "ContainsAll", "valueText": "a"},
            {"path": ["n"], "operator": "ContainsAll", "valueTextArray": ["a"]},
        ),
        ({"operator": "Not", "operands": [LEAF]}, {"operator": "Not", "operands": [LEAF]}),
        (
            {"path": ["p"], "operator": "WithinGeoRange", "valueGeoRange": GEO},
            {"path": ["p"], "operator": "WithinGeoRange", "valueGeoRange": GEO},
        ),
    ],
)
def test_filters_in_the_rest_api(content, body):
    assert rest_where(content) == body


def test_wrong_values_are_refused_in_the_rest_api_too():
    with pytest.raises(QueryTypeError, match=r"where\.valueInt must be int"):
        rest_where({"path": ["n"], "operator": "Equal", "valueInt": "one"})


@pytest.mark.parametrize("empty", [[], (), np.array([])], ids=["list", "tuple", "array"])
@pytest.mark.parametrize("key", ["valueNumber", "valueNumberArray"])
def test_an_empty_list_of_numbers_is_treated_like_other_empty_lists(key, empty):
    client = weaviate.Client(":memory:")
    client.data_object.create({"price": 1.5}, "Offer")
    where = {"path": ["price"], "operator": "ContainsAny", key: empty}

    assert client.query.get("Offer", ["price"]).with_where(where).do() == {"data": {"Get": {"Offer": []}}}
    assert client.batch.delete_objects("Offer", where)["results"]["matches"] == 0
    with pytest.raises(ValueError, match="would match every object"):
        client.batch.delete_objects("Offer", where | {"operator": "ContainsNone"})


def test_operands_beside_a_comparison_are_refused():
    cheap = {"path": ["price"], "operator": "LessThan", "valueNumber": 2}
    query = weaviate.Client(":memory:").query.get("Offer", ["price"])

    with pytest.raises(ValueError, match='where has path and operands.*"operator": "And"'):
        query.with_where(cheap | {"operands": [cheap]})

    assert "operands" not in query.build()
