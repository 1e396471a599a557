"""The result of `page()`, and the rules for the clauses that a page can have."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Generic, TypeVar, overload

from graphql import value_from_ast_untyped

from weaviate._query.workarounds.keyword_aggregates import check_keyword_search
from weaviate.classes.metrics import Metric
from weaviate.classes.record import A
from weaviate.exceptions import QueryValueError
from weaviate.gql.searches import ALL_SEARCHES, DEPTH_SEARCHES
from weaviate.search.thresholds import has_threshold

if TYPE_CHECKING:
    from collections.abc import Mapping

    from graphql import ValueNode

    from weaviate.classes.metrics import Tally
    from weaviate.classes.queries import Aggregated
    from weaviate.types import JsonObject

T = TypeVar("T")
Hit = TypeVar("Hit")

_OF_PAGES = {"after", "autocut", "boost", "consistencyLevel", "limit", "offset", "sort", "tenant", "where"}
_OF_PAGES |= ALL_SEARCHES - {"ask"}

_ENDS = frozenset({"certainty", "depth", "distance", "maxVectorDistance"})


class Page(Generic[A, Hit]):
    """One page of a query, with the total and the metrics of all its pages: `page[Article.word_count.agg.mean]`."""

    __slots__ = ("_metrics", "hits", "total")

    hits: list[Hit]
    """The results on this page, as `do` returns them."""
    total: int
    """The number of results on all pages."""

    def __init__(self, hits: list[Hit], metrics: Aggregated[A]) -> None:
        self.hits = hits
        self.total = metrics.count
        self._metrics = metrics

    @overload
    def __getitem__(self, metric: Tally[A, T]) -> T: ...
    @overload
    def __getitem__(self, metric: Metric[A, T]) -> T | None: ...
    def __getitem__(self, metric: Metric[A, Any]) -> Any:
        """Return the value of a metric, or None if no object has a value. Raises `KeyError` if `page` didn't get it."""
        if not isinstance(metric, Metric):  # pyright: ignore[reportUnnecessaryIsInstance]
            raise TypeError(f"a page takes a metric, {metric!r} was given: its results are in page.hits")
        try:
            return self._metrics[metric]
        except KeyError:
            raise KeyError(f"the page lacks the metric {metric.key} of {metric.property}: pass it to page()") from None

    def __repr__(self) -> str:
        return f"Page(total={self.total}, hits={self.hits!r}, metrics={self._metrics.to_dict()!r})"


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
    if "sort" in arguments:
        raise QueryValueError(f"page() can't sort a {name} search: leave with_sort out, or use a filter in its place")
    ends = _ends_of(arguments[name])
    if name in DEPTH_SEARCHES and "depth" in ends:
        return True
    if name not in DEPTH_SEARCHES and not has_threshold({name: ends}):
        raise QueryValueError(f"a {name} search matches every object, so page() needs its distance= or certainty=")
    with_depth = f"as in with_{name.replace('near', 'near_').lower()}(..., depth=1000)"
    if "autocut" in arguments and value_from_ast_untyped(arguments["autocut"]):
        advice = f"give it a depth, {with_depth}" if name in DEPTH_SEARCHES else "use do()"
        raise QueryValueError(f"page() can't count a {name} search with autocut and without a depth: {advice}")
    if name == "bm25":
        check_keyword_search(value_from_ast_untyped(arguments[name]))
        return False
    if not ("maxVectorDistance" in ends or has_threshold({name: ends})):
        distance = "max_vector_distance" if name == "hybrid" else "distance"
        raise QueryValueError(
            f"a {name} search matches every object, so page() needs its depth, {with_depth}, or its {distance}="
        )
    return True


def _ends_of(search: Any) -> JsonObject:
    """Return the keys of a search's node that limit its results. Its vector would take long to read."""
    return {each.name.value: value_from_ast_untyped(each.value) for each in search.fields if each.name.value in _ENDS}
