"""Queries for the metrics of a typed class."""

# Properties offer editors only what programs use, so the modules of this package share private members.
# pyright: reportPrivateUsage=false

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any, Generic, Self, TypeVar, Unpack, overload

from weaviate.classes.expressions import Filterable, Metric
from weaviate.classes.queries.aggregated import Aggregated
from weaviate.classes.queries.typed_class_query import (
    Checks_co,
    Tenancy_co,
    TypedClassQuery,
    collection_of,
    response_rows,
)
from weaviate.classes.record import (
    A,
)
from weaviate.connect.connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.gql.aggregate import AggregateQuery
from weaviate.gql.builder import GraphQL, VectorName
from weaviate.gql.execute import QuerySettings
from weaviate.gql.searches import (
    HybridFusion,
    HybridOptions,
    OtherValue,
)
from weaviate.gql.selection import parse_selection
from weaviate.types import AnyDict, JsonObject, Vector

if TYPE_CHECKING:
    from weaviate.classes._typing.generated import clauses
    from weaviate.classes.queries.typed_class_query import Ready, ReadyQuery
    from weaviate.gql.argument_checker import (
        FusionName,
        OperatorName,
        SearchOperator,
    )

SelfAggregate = TypeVar("SelfAggregate", bound="TypedAggregateQuery[Any, Any]")


class TypedAggregateQuery(
    TypedClassQuery[A, "list[Aggregated[A]]", VectorName], AggregateQuery["list[Aggregated[A]]", VectorName]
):
    """The base of builders for aggregate queries on a typed class. Subclasses add `do`, which sends the query."""

    def __init__(self, model: type[A], connection: BaseConnection, *, settings: QuerySettings | None = None) -> None:
        super().__init__(collection_of(model), connection, settings=settings)
        self._use_model(model)

    def with_fields(self: SelfAggregate, *metrics: Metric[A, Any] | Sequence[Metric[A, Any]]) -> SelfAggregate:
        """Select metrics, such as `Article.word_count.agg.mean`, or lists of metrics. Each call adds more metrics.

        >>> mean = Article.word_count.agg.mean
        >>> [row] = client.query.aggregate(Article).with_fields(mean).do()
        >>> row.count, row[mean]
        (2, 1500.0)

        A list property has the same metrics as one of its items.
        """
        return self._add_fields([metric.node() for item in metrics for metric in metric_list(item, "with_fields")])

    def with_group_by_filter(self: SelfAggregate, properties: Sequence[str | Filterable[A]]) -> SelfAggregate:
        """Return one row for each value of a property.

        >>> rows = client.query.aggregate(Article).with_group_by_filter([Article.tags]).do()
        >>> [(row[Article.tags], row.count) for row in rows]
        [('sea', 2), ('moon', 1)]
        """
        super().with_group_by_filter(self._names(properties, "group by") or [])
        return self._add_fields(parse_selection("groupedBy{path value}"))

    def with_bm25(
        self: SelfAggregate,
        query: str,
        properties: Sequence[str | Filterable[A]] | None = None,
        *,
        search_operator: OperatorName | OtherValue | SearchOperator | AnyDict | None = None,
        minimum_match: int | None = None,
        depth: int | None = None,
    ) -> SelfAggregate:
        """Aggregate all hits of a keyword search, in all text properties or only in `properties`.

        >>> client.query.aggregate(Article).with_bm25("tides").do()[0].count
        1

        `search_operator="And"` needs all words in one property, and "AndCross" in any of the properties.
        `minimum_match=2` needs two of the words, and works only with `depth`.

        `do` reads the class definition, and sends the keywords as a filter. With Weaviate 1.37 and later, it asks the
        server to split keywords beyond ASCII into tokens. That usually takes one request for each tokenization that the
        searched properties use.

        With `depth`, the query aggregates only the objects that you get by paging through the same search.
        """
        names = self._names(properties, "bm25")
        return super().with_bm25(
            query, names, search_operator=search_operator, minimum_match=minimum_match, depth=depth
        )

    def with_hybrid(
        self: SelfAggregate,
        query: str,
        alpha: float | None = None,
        vector: Vector | None = None,
        properties: Sequence[str | Filterable[A]] | None = None,
        *,
        fusion_type: HybridFusion | FusionName | str | None = None,
        **options: Unpack[HybridOptions[VectorName, str, OtherValue]],
    ) -> SelfAggregate:
        """Aggregate the results of a hybrid search, to get its total and facets.

        >>> client.query.aggregate(Article).with_hybrid("tides", vector=[1.0, 0.0], depth=1000).do()[0].count
        2

        With `depth`, the query aggregates exactly the objects that you get by paging through the same search. A vector
        search matches every object, so the total is `depth` unless a filter or `max_vector_distance` leaves fewer
        objects.

        `with_object_limit` aggregates that many of the best results. With neither, the server aggregates the best 100
        results of the keyword search together with the best 100 of the vector search.

        Without a depth or an object limit, a search with `properties`, and on some servers one with a filter,
        aggregates only its best 100 results. With `with_object_limit`, the query takes two requests.
        """
        names = self._names(properties, "hybrid")
        return super().with_hybrid(query, alpha, vector, names, fusion_type=fusion_type, **options)

    def _fitted(self) -> Flow[Self]:
        query = yield from super()._fitted()
        if not self._selects_count():  # every row gets a count, but prints it only if the program has asked for it
            return query.copy().with_meta_count()
        return query

    def _selects_count(self) -> bool:
        """Return True if the program asks for the count. A query without metrics or groups asks for nothing else."""
        return self._count or not self._fields

    def _read(self, answer: JsonObject) -> list[Aggregated[A]]:
        rows = response_rows(answer, "Aggregate", self._class_name)
        return [Aggregated(row, shows_count=self._selects_count()) for row in rows]


if TYPE_CHECKING:
    AggregateClauses = clauses.TypedAggregateClauses
else:
    AggregateClauses = TypedAggregateQuery


class TypedAggregate(
    AggregateClauses[A, VectorName], GraphQL["list[Aggregated[A]]"], Generic[A, VectorName, Tenancy_co, Checks_co]
):
    """A query for metrics of a typed class. The result has one row, or one for each group."""

    if TYPE_CHECKING:

        def __checks__(self) -> Checks_co: ...

    # mypy needs `self: Self`, as in `TypedGet`.
    @overload  # type: ignore[override]
    def with_tenant(self: ReadyQuery, tenant: str) -> ReadyQuery: ...
    @overload
    def with_tenant(self: Self, tenant: str) -> TypedAggregate[A, VectorName, Ready, Checks_co]: ...
    def with_tenant(self, tenant: str) -> Any:
        """Aggregate the objects of one tenant. Required for multi-tenant classes.

        >>> client.query.aggregate(Note).with_tenant("acme").do()[0].count
        1
        """
        return super().with_tenant(tenant)

    def do(self: TypedAggregate[A, Any, Ready]) -> list[Aggregated[A]]:
        """Run the query and return the metrics. Raises `WeaviateGraphQLError` if the server reports errors.

        >>> [row] = client.query.aggregate(Article).do()
        >>> row.count
        2
        """
        return super().do()


def metric_list(given: Any, method: str) -> list[Metric[Any, Any]]:
    """Return a metric, or several, as a list."""
    metrics: list[Any] = list(given) if hasattr(given, "__iter__") else [given]
    if not all(isinstance(each, Metric) for each in metrics):
        raise TypeError(f"{method} takes metrics such as Article.word_count.agg.mean, {given!r} was given")
    return metrics
