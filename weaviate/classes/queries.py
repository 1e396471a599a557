"""Queries for typed classes. Their results are objects and metrics instead of dicts."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Generic, NamedTuple, Self, TypeAlias, TypeVar, Unpack, cast

from weaviate.arguments import beacon_of
from weaviate.classes.expressions import Condition, Filterable, Metric, Ordering, Selectable
from weaviate.classes.record import A, Model, Ref, example_of, from_row, uuid_of
from weaviate.exceptions import QueryAttributeError
from weaviate.gql.aggregate import AggregateQuery
from weaviate.gql.builder import Answer, ClassQuery, GraphQL
from weaviate.gql.get import GetQuery
from weaviate.gql.multi_get import MultiGetQuery
from weaviate.gql.selection import parse_selection

if TYPE_CHECKING:
    from collections.abc import Sequence

    from weaviate.connect.connection import BaseConnection
    from weaviate.gql.argument_checker import NearObject, Sort, Where
    from weaviate.gql.execute import QuerySettings
    from weaviate.gql.searches import HybridFusion, HybridOptions, SearchOptions
    from weaviate.types import UUID, AnyDict, JsonObject, Vector

T = TypeVar("T")

Neighbor: TypeAlias = "Model | Ref[Any] | UUID | NearObject | AnyDict"
"""An object to search near: an object that was read or written, `Author.ref(uuid)`, a uuid, a beacon, or v3's dict."""


class TypedClassQuery(ClassQuery[Answer, str], Generic[A, Answer]):
    """The clauses that queries for objects and for metrics of a typed class share."""

    _raise_errors = True
    _model: type[A]

    def with_where(self, content: Condition[A] | Where | AnyDict | None) -> Self:
        """Filter the objects: `(Article.word_count > 1000) & Article.title.like("*sea*")`."""
        return super().with_where(content.content if isinstance(content, Condition) else content)

    def with_near_object(self, content: Neighbor, **options: Unpack[SearchOptions[str]]) -> Self:
        """Search near an object, which is given itself, or by `Author.ref(uuid)`, a uuid, a beacon or v3's dict."""
        return super().with_near_object(_near_object(content, self._class_name), **options)

    def check_tenant(self) -> None:
        """Raise `QueryAttributeError` if the class is multi-tenant and the query has no tenant."""
        if self._model.__multi_tenant__ and "tenant" not in self._arguments:
            raise QueryAttributeError(f"{self._model.__collection__} is multi-tenant: use with_tenant")


class TypedGetQuery(TypedClassQuery[A, "list[A]"], GetQuery["list[A]", str]):
    """A query for objects of a typed class, without `do`."""

    def __init__(
        self,
        model: type[A],
        properties: Sequence[Selectable[A]] | Selectable[A] | None,
        connection: BaseConnection,
        *,
        settings: QuerySettings | None = None,
    ) -> None:
        super().__init__(_class_name(model), None, connection, settings=settings)
        self._model = model
        selected = [properties] if isinstance(properties, Selectable) else properties or ()
        try:
            self._properties = [item.node() for item in selected]
        except AttributeError:
            raise TypeError(
                f"properties must be properties of {model.__name__}, such as {example_of(model)}: {selected!r:.200}"
            ) from None

    def with_sort(
        self, content: Ordering[A] | Sequence[Ordering[A]] | Sort | AnyDict | Sequence[Sort | AnyDict]
    ) -> Self:
        """Sort by `Article.title.asc()`, or a list of such orders. Another call adds to them."""
        items: Sequence[Any] = cast("Any", content) if isinstance(content, (list, tuple)) else [content]
        return super().with_sort([item.content if isinstance(item, Ordering) else item for item in items])

    def with_bm25(
        self,
        query: str,
        properties: Sequence[str | Filterable[A]] | None = None,
        *,
        search_operator: AnyDict | None = None,
    ) -> Self:
        """Search for keywords in all texts, or in some: `[Article.title.boost(2), Article.body]`."""
        return super().with_bm25(query, _names(properties), search_operator=search_operator)

    def with_hybrid(
        self,
        query: str,
        alpha: float | None = None,
        vector: Vector | None = None,
        properties: Sequence[str | Filterable[A]] | None = None,
        fusion_type: HybridFusion | str | None = None,
        **options: Unpack[HybridOptions[str]],
    ) -> Self:
        """Search by keywords and by vector. See `GetBuilder.with_hybrid`."""
        return super().with_hybrid(query, alpha, vector, _names(properties), fusion_type, **options)

    def with_group_by(self, properties: Sequence[str | Filterable[A]], groups: int, objects_per_group: int) -> Self:
        """Group the hits of a search by a property. Select `Article.additional.group(...)` to read the groups."""
        return super().with_group_by(_names(properties) or [], groups, objects_per_group)

    def with_generate(
        self,
        single_prompt: str | None = None,
        grouped_task: str | None = None,
        grouped_properties: Sequence[str | Filterable[A]] | None = None,
        *,
        provider: str | None = None,
        model: str | None = None,
        options: AnyDict | None = None,
    ) -> Self:
        """Send the objects to the class's generative module. The answers are in `row.additional.generate`."""
        names = _names(grouped_properties)
        return super().with_generate(
            single_prompt, grouped_task, names, provider=provider, model=model, options=options
        )

    def with_rerank(self, property: str | Filterable[A], query: str | None = None) -> Self:
        """Sort the results with the class's reranker module. The scores are in `row.additional.rerank_score`."""
        return super().with_rerank(property if isinstance(property, str) else property.name, query)

    def rows(self, answer: JsonObject) -> list[A]:
        """Return the objects in the server's response."""
        model = self._model
        return [from_row(model, row) for row in _rows(answer, "Get", self.name)]

    _read = rows


class TypedGet(TypedGetQuery[A], GraphQL["list[A]"]):
    """A query for objects of a typed class. Clauses take properties of the class, or the dicts and names of v3."""

    def do(self) -> list[A]:
        """Run the query and return the objects. `WeaviateGraphQLError` if the server reports errors."""
        self.check_tenant()
        return super().do()


class TypedMultiGetQuery(MultiGetQuery[Answer]):
    """Several queries for typed classes, without `do`."""

    _raise_errors = True

    def __init__(
        self,
        get_builder: Sequence[TypedGetQuery[Any]],
        connection: BaseConnection,
        *,
        settings: QuerySettings | None = None,
    ) -> None:
        super().__init__(get_builder, connection, settings=settings)
        self._returns_tuple = isinstance(get_builder, tuple)

    def check_tenants(self) -> None:
        """Raise `QueryAttributeError` if a class is multi-tenant and its query has no tenant."""
        for query in self._queries():
            query.check_tenant()

    def _read(self, answer: JsonObject) -> Answer:
        rows = [query.rows(answer) for query in self._queries()]
        return cast("Answer", tuple(rows) if self._returns_tuple else rows)

    def _queries(self) -> list[TypedGetQuery[Any]]:
        return cast("list[TypedGetQuery[Any]]", self._builders)


class TypedMultiGet(TypedMultiGetQuery[Answer], GraphQL[Answer]):
    """Several queries for typed classes in one request. Queries for the same class need aliases.

    The result has a list of objects for each query. It is a tuple for a tuple of queries, a list for a list.
    """

    _kind = TypedGet

    def do(self) -> Answer:
        """Run the queries and return the objects of each. `WeaviateGraphQLError` if the server reports errors."""
        self.check_tenants()
        return super().do()


class GroupedBy(NamedTuple):
    """The property and the value that a group has in common."""

    path: list[str]
    value: Any


class Aggregated(Generic[A]):
    """The metrics of all objects, or of one group: `row[Article.word_count.agg.mean]`."""

    __slots__ = ("_data",)

    def __init__(self, data: JsonObject) -> None:
        self._data = data

    def __getitem__(self, metric: Metric[A, T]) -> T | None:
        """Return the value of a metric, or None if no object has one. `KeyError` if it was not selected."""
        metrics: JsonObject | None = self._data[metric.property]
        return None if metrics is None else cast("T | None", metric.value(metrics[metric.key]))

    @property
    def count(self) -> int | None:
        """The number of objects, if `with_meta_count` selected it."""
        meta: JsonObject = self._data.get("meta") or {}
        return meta.get("count")

    @property
    def grouped_by(self) -> GroupedBy | None:
        """The property and the value of this group."""
        group: JsonObject | None = self._data.get("groupedBy")
        return None if group is None else GroupedBy(group.get("path") or [], group.get("value"))

    def to_dict(self) -> JsonObject:
        """Return the server's JSON."""
        return dict(self._data)

    def __repr__(self) -> str:
        return f"Aggregated({self._data!r})"


class TypedAggregateQuery(TypedClassQuery[A, "list[Aggregated[A]]"], AggregateQuery["list[Aggregated[A]]", str]):
    """A query for metrics of a typed class, without `do`."""

    def __init__(self, model: type[A], connection: BaseConnection, *, settings: QuerySettings | None = None) -> None:
        super().__init__(_class_name(model), connection, settings=settings)
        self._model = model

    def with_fields(self, *metrics: Metric[A, Any] | Sequence[Metric[A, Any]]) -> Self:
        """Select metrics: `Article.word_count.agg.mean`, or a list of them. Another call adds to them."""
        for item in metrics:
            self._fields.extend(metric.node() for metric in _metrics(item))
        return self

    def with_group_by_filter(self, properties: Sequence[str | Filterable[A]]) -> Self:
        """Return one row for each value of a property. `row.grouped_by` has the value."""
        super().with_group_by_filter(_names(properties) or [])
        self._fields.extend(parse_selection("groupedBy{path value}"))
        return self

    def with_hybrid(
        self,
        query: str,
        alpha: float | None = None,
        vector: Vector | None = None,
        properties: Sequence[str | Filterable[A]] | None = None,
        **options: Unpack[HybridOptions[str]],
    ) -> Self:
        """Aggregate the hits of a hybrid search. Needs `with_object_limit`."""
        return super().with_hybrid(query, alpha, vector, _names(properties), **options)

    def _read(self, answer: JsonObject) -> list[Aggregated[A]]:
        return [Aggregated(row) for row in _rows(answer, "Aggregate", self._class_name)]


class TypedAggregate(TypedAggregateQuery[A], GraphQL["list[Aggregated[A]]"]):
    """A query for metrics of a typed class. The result has one row, or one for each group."""

    def do(self) -> list[Aggregated[A]]:
        """Run the query and return the metrics. `WeaviateGraphQLError` if the server reports errors."""
        self.check_tenant()
        return super().do()


def _metrics(given: Any) -> list[Metric[Any, Any]]:
    """Return a metric, or several, as a list."""
    metrics: list[Any] = list(given) if hasattr(given, "__iter__") else [given]
    if not all(isinstance(each, Metric) for each in metrics):
        raise TypeError(f"with_fields takes metrics such as Article.word_count.agg.mean, {given!r} was given")
    return metrics


def _class_name(model: type[Model]) -> str:
    if not issubclass(model, Model):  # pyright: ignore[reportUnnecessaryIsInstance]
        raise TypeError(f"class_name must be str or a typed class, {model!r} was given")
    return model.__collection__


def _names(properties: Sequence[str | Filterable[A]] | None) -> list[str] | None:
    if properties is None or isinstance(properties, str):
        return cast("list[str] | None", properties)  # the clause refuses a str
    return [item if isinstance(item, str) else item.name for item in properties]


def _rows(answer: JsonObject, root: str, name: str) -> list[JsonObject]:
    data: JsonObject = answer.get("data") or {}
    by_name: JsonObject = data.get(root) or {}
    rows: list[JsonObject] | None = by_name.get(name)
    return rows or []


def _near_object(neighbor: Neighbor, class_name: str) -> UUID | NearObject | AnyDict:
    """Return the uuid of a typed object, or its beacon if the query is for another class."""
    if not isinstance(neighbor, (Model, Ref)):
        return neighbor
    uuid = neighbor.id if isinstance(neighbor, Ref) else uuid_of(neighbor)
    of = neighbor.collection if isinstance(neighbor, Ref) else type(neighbor).__collection__
    return uuid if of == class_name else beacon_of(uuid, of)
