"""Variables of gql sessions: the text that the server gets for them."""

from enum import Enum

import httpx
import numpy as np
import pytest
from gql import GraphQLRequest
from graphql import parse, print_ast

import weaviate
from tests.support.stand_ins import HIDDEN_CLASS, client_by
from weaviate.exceptions import QueryTypeError, QueryValueError


class Level(Enum):
    ONE = "ONE"


def sent_for(query, values, operation_name=None, **config):
    """Return the only query that a session sends, as graphql-core prints it."""
    client, server = client_by(
        lambda _: httpx.Response(200, json={"data": {}}),
        additional_config=weaviate.Config(**config),
        definition=HIDDEN_CLASS,
    )
    with client.graphql.session() as session:
        session.execute(GraphQLRequest(query, variable_values=values, operation_name=operation_name))
    (body,) = server.bodies
    assert "variables" not in body
    return printed(body["query"])


def printed(text):
    return print_ast(parse(text))


def get(arguments):
    return f"{{ Get {{ C({arguments}) {{ p }} }} }}"


EQUAL = {"path": ["p"], "operator": "Equal", "valueText": "Equal"}
WRITTEN = '{path: ["p"], operator: Equal, valueText: "Equal"}'


@pytest.mark.parametrize(
    ("arguments", "value", "expected"),
    [
        ("where: $x", EQUAL, f"where: {WRITTEN}"),
        ("where: $x", EQUAL | {"valueInt": None}, f"where: {WRITTEN}"),
        ("where: $x", {"operator": "Or", "operands": [EQUAL]}, f"where: {{operator: Or, operands: [{WRITTEN}]}}"),
        ("where: {operands: $x}", (EQUAL, EQUAL), f"where: {{operands: [{WRITTEN}, {WRITTEN}]}}"),
        ("where: {operands: [{operator: $x}]}", "Like", "where: {operands: [{operator: Like}]}"),
        ("where: {valueText: $x}", ["a", "b"], 'where: {valueText: ["a", "b"]}'),
        ("where: {valueInt: [1, $x]}", 2**40, f"where: {{valueInt: [1, {2**40}]}}"),
        ("where: $x", {"unknown": "Equal"}, 'where: {unknown: "Equal"}'),
        ("group: $x", {"type": "merge", "force": 0.5}, "group: {type: merge, force: 0.5}"),
        ("consistencyLevel: $x", Level.ONE, "consistencyLevel: ONE"),
        ("hybrid: $x", {"fusionType": "rankedFusion"}, "hybrid: {fusionType: rankedFusion}"),
        ("bm25: $x", {"searchOperator": {"operator": "And"}}, "bm25: {searchOperator: {operator: And}}"),
        ("nearVector: {vector: $x}", np.array([0.5, 1]), "nearVector: {vector: [0.5, 1.0]}"),
        (
            "nearVector: {targets: $x}",
            {"combinationMethod": "manualWeights", "weights": {"order": 1}},
            "nearVector: {targets: {combinationMethod: manualWeights, weights: {order: 1}}}",
        ),
        ("limit: 1, where: $x", None, "limit: 1"),
        ('bm25: {query: "a", properties: $x}', None, 'bm25: {query: "a"}'),
    ],
)
def test_a_value_is_written_as_its_place_needs_it(arguments, value, expected):
    assert sent_for(f"query ($x: Any) {get(arguments)}", {"x": value}) == printed(get(expected))


def test_the_arguments_of_modules_and_aggregates_have_enum_values():
    query = """{
        Get { C { _additional { generate(singleResult: {openai: {verbosity: %s}}) { singleResult } } } }
        Aggregate { C(where: %s) { p { topOccurrences(limit: %s) { value } } } }
    }"""
    with_variables = "query ($a: Any, $b: Any, $c: Int) " + query % ("$a", "$b", "$c")

    assert sent_for(with_variables, {"a": "low", "b": EQUAL, "c": 2}) == printed(query % ("low", WRITTEN, 2))


@pytest.mark.parametrize("values", [{}, {"x": None}])
def test_a_variable_without_a_value_takes_its_default(values):
    assert sent_for(f"query ($x: Any! = {WRITTEN}) {get('where: $x')}", values) == printed(get(f"where: {WRITTEN}"))


@pytest.mark.parametrize(("value", "text"), [(False, "false"), (0, "0"), ("", '""'), ([], "[]")])
def test_a_false_or_empty_value_does_not_take_the_default(value, text):
    assert sent_for(f"query ($x: Any = 1) {get('new: $x')}", {"x": value}) == printed(get(f"new: {text}"))


def test_each_operation_has_its_own_variables_and_fragments():
    query = """
        query A($x: Any = ONE) { Get { ...Level } }
        query B($x: String = "ONE", $on: Boolean!) { Get { ...Outer @include(if: $on) } }
        fragment Level on GetObjectsObj { C(consistencyLevel: $x) { p } }
        fragment Outer on GetObjectsObj { ...Tenant }
        fragment Tenant on GetObjectsObj { C(tenant: $x) { p } }
    """

    assert sent_for(query, {"x": "ALL"}, "A") == printed(
        "query A { Get { ...Level } } fragment Level on GetObjectsObj { C(consistencyLevel: ALL) { p } }"
    )
    assert sent_for(query, {"on": True}, "B") == printed(
        """query B { Get { ...Outer @include(if: true) } }
        fragment Outer on GetObjectsObj { ...Tenant }
        fragment Tenant on GetObjectsObj { C(tenant: "ONE") { p } }"""
    )


def test_a_fragment_that_contains_itself_is_left_to_the_server():
    rest = "{ Get { ...F } } fragment F on GetObjectsObj { ...F C(limit: %s) { p } }"

    assert sent_for("query ($x: Int) " + rest % "$x", {"x": 1}) == printed(rest % 1)


@pytest.mark.parametrize(
    "query",
    [
        f"query ($x: Int!) {get('limit: $x')}",
        f"query ($x: Any) {get('where: {operator: And, operands: [$x]}')}",
        f"query ($x: Any) {get('nearText: {concepts: $x}')}",
        "query ($x: Boolean) { Get { C { p @skip(if: $x) } } }",
    ],
)
@pytest.mark.parametrize("values", [{}, {"x": None}])
def test_a_missing_value_is_named(query, values):
    with pytest.raises(QueryValueError, match=r"the variable \$x has no value"):
        sent_for(query, values)


@pytest.mark.parametrize("validation", ["static", "off"])
@pytest.mark.parametrize(
    "value",
    [
        {"operator": "Equal} limit:1 x:{"},
        {"operator": {"a": 1}},
        {"a:1} limit:1 x:{b": 1},
        {"valueGeoRange": {"a b": None}},
        {1: 1},
        {"valueText": ["a", None]},
        {"valueNumber": [0.5, float("nan")]},
    ],
)
def test_no_value_changes_the_structure(value, validation):
    with pytest.raises((QueryTypeError, QueryValueError), match=r"\$x"):
        sent_for(f"query ($x: Any) {get('where: $x')}", {"x": value}, validation=validation)


def test_a_value_that_contains_itself_is_refused():
    where = {"operator": "And"}
    where["operands"] = [where]

    with pytest.raises(QueryValueError, match=r"\$x is nested too deeply"):
        sent_for(f"query ($x: Any) {get('where: $x')}", {"x": where})
