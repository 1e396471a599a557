"""Each clause has a row in the table of traits, because a clause without one counts as harmless."""

import re

import pytest
from weaviate_graphql.tables import AGGREGATE_ARGUMENTS, GET_ARGUMENTS

from tests.support.paths import ROOT
from weaviate.gql.clause_traits import CLAUSES, Trait, clauses_with

SETS_ARGUMENT = re.compile(r'\._(?:put|set\w*)\(\s*"(\w+)"')


def arguments_of_builders():
    """Return the names of the arguments that the methods of the builders set."""
    files = [*ROOT.glob("weaviate/gql/*.py"), *ROOT.glob("weaviate/classes/queries/*.py")]
    return {name for file in files for name in SETS_ARGUMENT.findall(file.read_text("utf-8"))}


def test_each_clause_has_a_row():
    missing = {*GET_ARGUMENTS, *AGGREGATE_ARGUMENTS, *arguments_of_builders()} - CLAUSES.keys()

    assert not missing, f"add a row for {', '.join(sorted(missing))} to CLAUSES in weaviate/gql/clause_traits.py"


def test_each_row_is_an_argument_of_the_server_or_of_a_builder():
    assert CLAUSES.keys() <= {*GET_ARGUMENTS, *AGGREGATE_ARGUMENTS, *arguments_of_builders()}


def test_each_search_excludes_a_search_with_a_depth():
    searches = clauses_with(Trait.VECTOR_SEARCH, Trait.SCORED_SEARCH)

    assert [name for name in searches if not CLAUSES[name].depth_conflict] == []


@pytest.mark.parametrize(
    ("one", "other"), [(Trait.COUNTED, Trait.KEEPS_TOTAL), (Trait.VECTOR_SEARCH, Trait.SCORED_SEARCH)]
)
def test_no_clause_has_traits_that_contradict_each_other(one, other):
    assert clauses_with(one) & clauses_with(other) == set()
