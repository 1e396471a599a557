"""The clauses that a query needs and may have, so that `count()` and `page()` can give its exact total."""

from collections.abc import Mapping
from typing import Any

from graphql import ValueNode, value_from_ast_untyped

from weaviate._query.workarounds.keyword_aggregates import check_keyword_search
from weaviate.exceptions import QueryValueError
from weaviate.gql.clause_traits import Trait, clauses_with
from weaviate.gql.searches import ALL_SEARCHES, DEPTH_SEARCHES
from weaviate.search.thresholds import has_threshold
from weaviate.types import JsonObject

COUNTED = clauses_with(Trait.COUNTED)
"""The arguments with which an aggregate finds the same objects as the pages of a query."""

_OF_COUNTS = clauses_with(Trait.COUNTED, Trait.KEEPS_TOTAL)
_OF_PAGES = _OF_COUNTS | {"autocut"} | (ALL_SEARCHES - {"ask"})
"""`page()` can also count the results of a ranking. `needs_ranking` has the conditions for these further arguments."""

_ENDS = frozenset({"certainty", "depth", "distance", "maxVectorDistance"})


def counted_arguments(arguments: Mapping[str, ValueNode]) -> dict[str, ValueNode]:
    """Return the arguments of the aggregate that counts all pages. Raises `QueryValueError` if there is none."""
    if others := arguments.keys() - _OF_COUNTS:
        raise QueryValueError(
            f"count() can't count a query with {min(others)}, because the server has no exact total for it: "
            "set a limit, and take len() of the result of do()"
        )
    for name, value in arguments.items():
        needs_depth = name in DEPTH_SEARCHES and name != "bm25"  # the others match every object
        if needs_depth and "depth" not in value_from_ast_untyped(value):
            method = name.replace("near", "near_").lower()
            raise QueryValueError(f"count() needs the depth of a {name} search, as in with_{method}(..., depth=1000)")
    return {name: value for name, value in arguments.items() if name in COUNTED}


def needs_ranking(arguments: Mapping[str, ValueNode]) -> bool:
    """Return True if only the ranking of a query's search shows which objects its pages have.

    Otherwise an aggregate with the same filter and keywords finds them. Raises `QueryValueError` if neither does.
    """
    if others := arguments.keys() - _OF_PAGES:
        raise QueryValueError(
            f"page() can't take a query with {min(others)}, because the server has no exact total for it: leave it "
            "out, or use do()"
        )
    name = min(ALL_SEARCHES.intersection(arguments), default=None)
    if name is None:
        return False
    ends = _ends_of(arguments[name])
    if name in DEPTH_SEARCHES and "depth" in ends:
        return True
    if name not in DEPTH_SEARCHES and not has_threshold({name: ends}):
        raise QueryValueError(f"a {name} search matches every object, so page() needs its distance= or certainty=")
    with_depth = f"as in with_{name.replace('near', 'near_').lower()}(..., depth=1000)"
    if "sort" in arguments:
        advice = f"give it a depth, {with_depth}" if name in DEPTH_SEARCHES else "leave with_sort out, or use do()"
        raise QueryValueError(f"page() can't sort a {name} search without a depth: {advice}")
    if "autocut" in arguments and value_from_ast_untyped(arguments["autocut"]):
        advice = f"give it a depth, {with_depth}" if name in DEPTH_SEARCHES else "use do()"
        raise QueryValueError(f"page() can't count a {name} search with autocut and without a depth: {advice}")
    if name == "bm25":
        check_keyword_search(value_from_ast_untyped(arguments[name]))
        return False
    if not ("maxVectorDistance" in ends or has_threshold({name: ends})):
        distance = "max_vector_distance" if name == "hybrid" else "distance"
        reason = "has no fixed number of hits" if name == "hybrid" else "matches every object"
        raise QueryValueError(f"a {name} search {reason}, so page() needs its depth, {with_depth}, or its {distance}=")
    return True


def _ends_of(search: Any) -> JsonObject:
    """Return the keys of a search's node that limit its results. Its vector would take long to read."""
    return {each.name.value: value_from_ast_untyped(each.value) for each in search.fields if each.name.value in _ENDS}
