"""Parsing of queries that a program wrote as text."""

import pytest
from graphql import GraphQLError, get_location, parse, print_ast

from weaviate.gql.document import parse_document

NUMBERS = [number + 0.25 for number in range(-10, 30)]
QUERY = f"{{Get{{Article(nearVector: {{vector: {NUMBERS}}}) {{title}} Author {{name}}}}}}"


def classes(document):
    (operation,) = document.definitions
    return operation.selection_set.selections[0].selection_set.selections


@pytest.mark.parametrize(
    "text",
    [
        QUERY,
        f"{{Get{{Article(hybrid: {{vector: [{NUMBERS}, {NUMBERS[::-1]}]}}) {{title}}}}}}",
        f'{{Get{{Article(bm25: {{query: "{NUMBERS}"}}) {{title}}}}}} # {NUMBERS}',
        f'{{Get{{Article(bm25: {{query: """{NUMBERS}"""}}) {{title}}}}}}',
        "{Get{Article(nearVector: {vector: [1e300]}) {title}}}",
    ],
)
def test_a_document_is_the_one_that_graphql_core_reads(text):
    assert print_ast(parse_document(text)) == print_ast(parse(text))


def test_a_long_vector_is_read_as_numbers():
    article, _ = classes(parse_document(QUERY))

    assert article.arguments[0].value.fields[0].value.vector == NUMBERS


def test_locations_are_those_of_the_text():
    _, author = classes(parse_document(QUERY))
    with pytest.raises(GraphQLError) as error:
        parse_document(QUERY[:-1])

    assert get_location(author.loc.source, author.loc.start).column == QUERY.index("Author") + 1
    assert error.value.locations[0].column == len(QUERY)
