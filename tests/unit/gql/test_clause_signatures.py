"""A clause is written out for searches and aggregates, by name and typed. Its copies must take the same arguments."""

import ast
from collections import defaultdict

import pytest

from tests.support.paths import ROOT

SOURCES = ("gql/builder.py", "gql/get.py", "gql/aggregate.py", "classes/queries/*.py", "classes/_typing/*.pyi")
DIFFERENT = {"with_fields": "it takes one text by name, and any number of metrics for a typed class"}


def copies_by_clause():
    """Return the handwritten definitions and overloads of each clause, as pairs of a class's name and parameters."""
    files = [file for pattern in SOURCES for file in sorted((ROOT / "weaviate").glob(pattern))]
    statements = [node for file in files for node in ast.parse(file.read_bytes()).body]
    copies = defaultdict(list)
    for owner in (node for node in statements if isinstance(node, ast.ClassDef)):
        for method in ast.walk(owner):
            if isinstance(method, ast.FunctionDef) and method.name.startswith(("with_", "and_")):
                copies[method.name].append((owner.name, without_types(method.args)))
    return {clause: found for clause, found in copies.items() if len(found) > 1}


def without_types(parameters):
    for node in ast.walk(parameters):
        if isinstance(node, ast.arg):
            node.annotation = None
    return ast.unparse(parameters)


COPIES = copies_by_clause()


def test_all_copies_of_a_search_are_found():
    owners = {owner for owner, _ in COPIES["with_bm25"]}

    assert owners == {"GetQuery", "AggregateQuery", "TypedGetQuery", "TypedAggregateQuery"}


@pytest.mark.parametrize("clause", sorted(COPIES.keys() - DIFFERENT.keys()))
def test_the_copies_of_a_clause_have_the_same_parameters_and_defaults(clause):
    (first, expected), *others = COPIES[clause]
    # Only a search takes `fusion_type` by position, as in v3.
    of_aggregates = expected.replace("fusion_type=", "*, fusion_type=")

    for owner, parameters in others:
        wanted = of_aggregates if "Aggregate" in owner else expected
        assert parameters == wanted, f"{owner}.{clause} differs from {first}.{clause}"
