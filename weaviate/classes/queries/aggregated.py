"""The results with metrics: a row of an aggregate, and a page with its totals."""

from __future__ import annotations

from typing import Any, Generic, NamedTuple, overload

from weaviate._core.definitions import omit, section
from weaviate.classes.expressions import Comparable, ListExpression, Metric, group_value
from weaviate.classes.metrics import Tally
from weaviate.classes.property_paths import Selectable
from weaviate.classes.queries.typed_class_query import (
    Row,
    T,
)
from weaviate.classes.record import (
    A,
)
from weaviate.classes.relations import ReferenceExpression
from weaviate.types import JsonObject, is_text


class GroupedBy(NamedTuple):
    """The property path and the value of a group, as strings. Use `row[Article.published]` for the typed value."""

    path: list[str]
    value: str


class Aggregated(Generic[A]):
    """The metrics of all objects, or of one group: `row[Article.word_count.agg.mean]`."""

    __slots__ = ("_data", "_shows_count")

    def __init__(self, data: JsonObject, *, shows_count: bool = True) -> None:
        self._data = data
        self._shows_count = shows_count

    @overload
    def __getitem__(self, metric: Tally[A, T]) -> T: ...
    @overload
    def __getitem__(self, metric: Metric[A, T]) -> T | None: ...
    @overload
    def __getitem__(self, metric: Comparable[A, T] | ListExpression[A, T]) -> T: ...
    @overload
    def __getitem__(self, metric: ReferenceExpression[A, Any]) -> str: ...
    def __getitem__(self, metric: Metric[A, Any] | Selectable[A]) -> Any:
        """Return the value of a metric, or None if no object has a value. Raises `KeyError` if it was not selected.

        For the property that the rows are grouped by, return the value of this group.
        """
        if isinstance(metric, Selectable):
            return group_value(metric, self._data.get("groupedBy"))
        if is_text(metric):
            raise TypeError(f"a row takes no name such as {metric!r}: row.grouped_by.value is its group, as a text")
        metrics: JsonObject | None = self._data.get(metric.property, {})
        if metrics is None:  # the server's answer if no object has a value
            return metric.value(None)
        if metric.key not in metrics:
            raise KeyError(f"the metric {metric.key} of {metric.property} was not selected: add it to with_fields")
        return metric.value(metrics[metric.key])

    @property
    def count(self) -> int:
        """The number of objects."""
        return section(self._data, "meta").get("count") or 0

    @property
    def grouped_by(self) -> GroupedBy | None:
        """The property and the value of this group."""
        group: JsonObject | None = self._data.get("groupedBy")
        if group is None:
            return None
        return GroupedBy(group.get("path") or [], group.get("value", ""))

    def to_dict(self) -> JsonObject:
        """Return the server's JSON for what the query selected."""
        if self._shows_count:
            return dict(self._data)
        return omit(self._data, "meta")  # only the client asked for the count

    def __repr__(self) -> str:
        return f"Aggregated({self.to_dict()!r})"


class Page(Generic[A, Row]):
    """One page of a query, with the total and the metrics of all its pages: `page[Article.word_count.agg.mean]`."""

    __slots__ = ("_metrics", "hits", "total")

    hits: list[Row]
    """The results on this page, as `do` returns them."""
    total: int
    """The number of results on all pages."""

    def __init__(self, hits: list[Row], metrics: Aggregated[A]) -> None:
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
