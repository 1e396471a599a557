"""Printed documents: graphql-core and servers read them as they were built."""

import math

import pytest
from graphql import Visitor, parse, print_ast, visit
from graphql.language import DocumentNode
from hypothesis import given
from hypothesis import strategies as st

from tests.unit.gql.support import server_decoded
from weaviate.gql.document import (
    StringListNode,
    VectorValueNode,
    argument_node,
    boolean_node,
    enum_node,
    field_node,
    float_node,
    int_node,
    list_node,
    object_node,
    print_node,
    query_document,
    string_node,
)

names = st.from_regex(r"[_A-Za-z][_0-9A-Za-z]{0,8}", fullmatch=True)
texts = st.text(st.characters(exclude_categories=["Cs"]))
numbers = st.floats(allow_nan=False, allow_infinity=False)
leaves = st.one_of(
    texts.map(string_node),
    st.integers(-(2**63), 2**63 - 1).map(int_node),
    numbers.map(float_node),
    st.booleans().map(boolean_node),
    names.filter(lambda name: name not in {"true", "false", "null"}).map(enum_node),
)
values = st.recursive(
    leaves,
    lambda inner: st.one_of(
        st.lists(inner, max_size=4).map(list_node),
        st.dictionaries(names, inner, max_size=4).map(lambda entries: object_node(entries.items())),
    ),
    max_leaves=12,
)


def document_of(value) -> DocumentNode:
    return query_document(field_node("Get", [field_node("C", arguments=[argument_node("a", value)])]))


def as_dict(text: str) -> dict:
    return parse(text, no_location=True).to_dict()


@given(values)
def test_parsing_the_text_gives_the_document(value):
    document = document_of(value)

    assert as_dict(print_node(document)) == as_dict(print_ast(document))


@given(texts)
def test_every_string_arrives_unchanged(text):
    assert server_decoded(print_node(string_node(text))) == text


@pytest.mark.parametrize(
    ("text", "printed"),
    [
        ("plain", '"plain"'),
        ('say "hi"', r'"say \"hi\""'),
        ("C:\\new", r'"C:\\new"'),
        ("two\nlines\r\t", r'"two\nlines\r\t"'),
        ("\x00\x7f\x9f", r'"\u0000\u007f\u009f"'),
        ("🌊 مد 潮", '"🌊 مد 潮"'),
        ('"""block"""', r'"\"\"\"block\"\"\""'),
    ],
)
def test_escapes(text, printed):
    assert print_node(string_node(text)) == printed


def test_only_the_necessary_white_space_is_printed():
    query = '{ Get { a : C ( limit : 2 , after : "x" ) { p q ... on D { r } } } }'

    assert print_node(parse(query)) == '{Get{a:C(limit:2 after:"x"){p q ... on D{r}}}}'


def test_variables_and_directives_are_printed_by_graphql_core():
    query = "query Q($n: Int) { Get { C(limit: $n) @include(if: true) { p } } }"

    assert as_dict(print_node(parse(query))) == as_dict(query)


class TestStringLists:
    @given(st.lists(texts, max_size=4))
    def test_the_node_stands_for_a_list_of_string_nodes(self, strings):
        node, plain = StringListNode(strings=tuple(strings)), list_node(map(string_node, strings))

        assert print_node(node) == print_node(plain)
        assert print_ast(document_of(node)) == print_ast(document_of(plain))

    def test_a_visitor_can_replace_a_string(self):
        class Capitals(Visitor):
            def enter_string_value(self, node, *_):
                return string_node(node.value.upper())

        assert print_node(visit(StringListNode(strings=("a", "b")), Capitals())) == '["A","B"]'


class TestVectors:
    def test_numbers_have_their_shortest_exact_form(self):
        assert print_node(VectorValueNode(vector=[0.1, -2, 1e-7])) == "[0.1,-2,1e-7]"

    def test_a_multi_vector(self):
        assert print_node(VectorValueNode(vector=[[0.5], [1.5]])) == "[[0.5],[1.5]]"

    @given(st.lists(numbers, max_size=5))
    def test_graphql_core_reads_the_numbers(self, vector):
        node = VectorValueNode(vector=vector)

        printed = print_ast(document_of(node))

        (definition,) = parse(printed).definitions
        (field,) = definition.selection_set.selections[0].selection_set.selections
        read = [float(item.value) for item in field.arguments[0].value.values]
        assert [math.copysign(1, number) for number in read] == [math.copysign(1, number) for number in vector]
        assert read == vector

    def test_a_vector_is_a_list_for_graphql_core(self):
        assert VectorValueNode(vector=[1.0]).kind == "list_value"
