"""The rules for the clauses that a query needs and may have, so that `page()` can give its exact total."""

from collections.abc import Mapping
from typing import Any

from graphql import ValueNode, value_from_ast_untyped

from weaviate._query.workarounds.keyword_aggregates import check_keyword_search
from weaviate.exceptions import QueryValueError
from weaviate.gql.searches import ALL_SEARCHES, DEPTH_SEARCHES
from weaviate.search.thresholds import has_threshold
from weaviate.types import JsonObject

_CLAUSES = {"after", "autocut", "boost", "consistencyLevel", "limit", "offset", "sort", "tenant", "where"}
_OF_PAGES = _CLAUSES | (ALL_SEARCHES - {"ask"})

_ENDS = frozenset({"certainty", "depth", "distance", "maxVectorDistance"})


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
