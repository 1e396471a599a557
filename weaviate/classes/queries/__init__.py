"""Queries for typed classes. Their results are objects and metrics instead of dicts."""

from typing import TYPE_CHECKING

from weaviate._core.imports import lazy_names

if TYPE_CHECKING:
    from weaviate.classes.queries.aggregated import Aggregated, GroupedBy, Page
    from weaviate.classes.queries.typed_aggregate import TypedAggregate, TypedAggregateQuery
    from weaviate.classes.queries.typed_get import TypedGet, TypedGetQuery
    from weaviate.classes.queries.typed_multi_get import TypedMultiGet

__all__ = [
    "Aggregated",
    "GroupedBy",
    "Page",
    "TypedAggregate",
    "TypedAggregateQuery",
    "TypedGet",
    "TypedGetQuery",
    "TypedMultiGet",
]

if not TYPE_CHECKING:  # type checkers would accept any name
    __getattr__, __dir__ = lazy_names(
        __name__,
        aggregated=["Aggregated", "GroupedBy", "Page"],
        typed_aggregate=["TypedAggregate", "TypedAggregateQuery"],
        typed_get=["TypedGet", "TypedGetQuery"],
        typed_multi_get=["TypedMultiGet"],
    )
