"""Queries for the objects of a typed class."""

# Properties offer editors only what programs use, so the modules of this package share private members.
# pyright: reportPrivateUsage=false

from __future__ import annotations

from collections.abc import Container, Sequence
from typing import TYPE_CHECKING, Any, Generic, Self, TypeAlias, TypeVar, Unpack, cast, overload

from graphql import DocumentNode, FieldNode, ObjectValueNode, SelectionNode

from weaviate._core.objects import EXTRA_KEYS_IN_RESULTS
from weaviate._query.conditions import listed
from weaviate._query.search_page import side_by_side
from weaviate.classes.additional import AdditionalField
from weaviate.classes.class_definition import int_properties
from weaviate.classes.expressions import Filterable, Metric, Sized
from weaviate.classes.group_rows import best_hit_selection, with_best_hit
from weaviate.classes.implied_uuids import Place, places_without_uuid, uuid_selection, with_uuids_aside
from weaviate.classes.property import original_of
from weaviate.classes.property_paths import Selectable, own_name
from weaviate.classes.queries.aggregated import Aggregated, Page
from weaviate.classes.queries.total_rules import COUNTED, counted_arguments, needs_ranking
from weaviate.classes.queries.typed_aggregate import TypedAggregate, TypedAggregateQuery, metric_list
from weaviate.classes.queries.typed_class_query import (
    Checks_co,
    Row,
    T,
    Tenancy_co,
    TypedClassQuery,
    collection_of,
    response_rows,
)
from weaviate.classes.record import (
    UNDECLARED,
    A,
    Model,
    Origin,
    example_of,
    from_row,
    properties_of,
    with_declared_nulls,
)
from weaviate.classes.relations import Path
from weaviate.classes.result_classes import ResultReader, result_reader
from weaviate.classes.typed_conditions import Ordering, check_own_properties
from weaviate.connect.connection import BaseConnection
from weaviate.connect.flow import Flow, OneDeadline
from weaviate.exceptions import QueryValueError
from weaviate.gql.builder import AnyName, GraphQL, VectorName
from weaviate.gql.clause_traits import Trait, clauses_with
from weaviate.gql.document import field_node, fields_of, query_document
from weaviate.gql.execute import QuerySettings
from weaviate.gql.get import GetQuery, is_reference_or_additional
from weaviate.gql.searches import (
    ALL_SEARCHES,
    SCORED_SEARCHES,
    SEARCHES,
    HybridFusion,
    HybridOptions,
    OtherValue,
)
from weaviate.search.thresholds import DEFAULT_LIMIT
from weaviate.types import AnyDict, ConsistencyLevel, JsonObject, Vector, is_list_or_tuple, is_mapping

if TYPE_CHECKING:
    from weaviate.classes._typing.by_checker import CombinedState
    from weaviate.classes._typing.generated import clauses
    from weaviate.classes.queries.typed_class_query import Ready, ReadyQuery
    from weaviate.gql.argument_checker import (
        FusionName,
        LevelName,
        OperatorName,
        ProviderName,
        SearchOperator,
        Sort,
    )

SelfGet = TypeVar("SelfGet", bound="TypedGetQuery[Any, Any, Any, Any]")
OtherText = TypeVar("OtherText", bound=str, default=AnyName)
"""The type of strings that a clause accepts besides the known ones. On a `TypedClient`, it is `Never`."""

Selection: TypeAlias = Sequence[Selectable[A] | Path[A] | type[A]] | Selectable[A]
"""The properties to select. A class, or a path such as `.on(Author)`, selects its uuid and its default properties."""

_NEED_MORE_RESULTS = (ALL_SEARCHES - {"hybrid"}) | clauses_with(Trait.CUTS, Trait.GROUPS, Trait.RERANKS)
"""The arguments with which a limit of 1 can change the first result.

A vector search sorts, combines target vectors and rescores compressed vectors only within its limit. A hybrid search
ranks 100 results at any lower limit.
"""

_FIXED_BY_COUNT = COUNTED | ALL_SEARCHES
"""The clauses that would change a total. A query can still be sorted after `count`, for example."""

_STORED_AS_STRINGS = frozenset({"blob", "blobHash", "date", "text", "uuid"})
"""The data types whose values a reranker receives."""

_NO_INTO = "into() selects only the fields of its class, so it can't be combined with with_all_properties()"


class TypedGetQuery(
    TypedClassQuery[A, "list[Row]", VectorName],
    GetQuery["list[Row]", VectorName],
    Generic[A, VectorName, Row, OtherText],
):
    """A query for objects of a typed class, without `do`: the base of `TypedGet` and `AsyncTypedGet`.

    To write a function for both sync and async queries, use `TypeVar("Query", bound=TypedGetQuery[Article])`.
    """

    _reader: ResultReader | None = None
    _default_task: JsonObject | None = None
    """The arguments of `with_generate`, if its grouped task was restricted to the declared properties by default."""
    _of_ranking: TypedAggregateQuery[A, Any] | None = None
    """In the copy that `page` sends, the aggregate of all results of the search."""

    if TYPE_CHECKING:

        def __tenancy__(self) -> Any: ...

    def __init__(
        self,
        model: type[A],
        properties: Selection[A] | None,
        connection: BaseConnection,
        *,
        settings: QuerySettings | None = None,
    ) -> None:
        super().__init__(collection_of(model), None, connection, settings=settings)
        self._use_model(model)
        self._has_default_selection = properties is None
        selected: Any = properties
        if properties is None:
            selected = [model]
        elif isinstance(properties, Selectable):
            selected = [properties]
        try:
            expressions = [each for item in selected or () for each in _expanded(item, model)]
            self._properties = [each._node() for each in expressions]
        except AttributeError:
            raise _selection_error(model, selected) from None
        if properties is not None:
            check_own_properties(model, expressions)

    def with_additional(self: SelfGet, properties: Any) -> SelfGet:
        """Select additional values: `Article.additional.distance`, a list of such values, or any form that v3 accepts.

        >>> query = client.query.get(Article).with_near_vector([1.0, 0.0]).with_additional(Article.additional.distance)
        >>> [article.additional.distance for article in query.do()]
        [0.0, 1.0]

        After `get(Article)` without properties, a v3 form such as "id" drops the properties that are selected by
        default. The query then selects only the additional values, as in v3.
        """
        if self._has_fixed_selection():
            return self._repeating(lambda query: query.with_additional(properties))
        items = properties if is_list_or_tuple(properties) else [properties]
        others = [item for item in items if not isinstance(item, AdditionalField)]
        if len(others) == len(items):
            super().with_additional(properties)
            if not properties:  # an empty list selects nothing, so it drops nothing
                return self
            if self._has_default_selection:
                self._properties = []
        else:
            if others:
                super().with_additional(others)
            self._properties += [item._node() for item in items if isinstance(item, AdditionalField)]
        self._has_default_selection = False
        return self

    def _beside_all_properties(self) -> list[SelectionNode]:
        """Return the selected cross-references and additional values. Raises for a blob, and after `into`."""
        if self._reader is not None:
            raise QueryValueError(_NO_INTO)
        blobs = {name for name, item in properties_of(self._model).items() if item.data_types() == ["blob"]}
        for node in self._properties:
            if isinstance(node, FieldNode) and node.name.value in blobs:
                raise QueryValueError(
                    f"with_all_properties() can't be combined with the blob {node.name.value}: leave it out, and read "
                    "it with get_by_id"
                )
        self._has_default_selection = False
        return [node for node in self._properties if is_reference_or_additional(node)]

    def with_sort(
        self: SelfGet, content: Ordering[A] | Sort | AnyDict | Sequence[Ordering[A] | Sort | AnyDict]
    ) -> SelfGet:
        """Sort the objects. Each call adds more sort keys. To sort all results of a search, give it a `depth`.

        >>> query = client.query.get(Article).with_sort(Article.word_count.desc())
        >>> [article.title for article in query.do()]
        ['Eels', 'Tides']

        * `content`: `Article.title.asc()`, `Article.title.desc()`, a dict as in v3, or a list of such orders.

        If the first sort key is a number or date, the objects without a value come last. A missing text sorts as an
        empty one.
        """
        items: Sequence[Any] = cast("Any", content) if isinstance(content, (list, tuple)) else [content]
        check_own_properties(self._model, items)
        return super().with_sort([item.content if isinstance(item, Ordering) else item for item in items])

    # `with_bm25` and `with_hybrid` inherit their docstrings, which describe typed properties too.
    def with_bm25(
        self: SelfGet,
        query: str,
        properties: Sequence[str | Sized[A]] | None = None,
        *,
        search_operator: OperatorName | OtherValue | SearchOperator | AnyDict | None = None,
        minimum_match: int | None = None,
        depth: int | None = None,
    ) -> SelfGet:
        names = self._names(properties, "bm25")
        return super().with_bm25(
            query, names, search_operator=search_operator, minimum_match=minimum_match, depth=depth
        )

    def with_hybrid(  # type: ignore[override]  # pyright: ignore[reportIncompatibleMethodOverride]
        self: SelfGet,
        query: str,
        alpha: float | None = None,
        vector: Vector | None = None,
        properties: Sequence[str | Sized[A]] | None = None,
        fusion_type: HybridFusion | FusionName | OtherText | None = None,
        **options: Unpack[HybridOptions[VectorName, OtherText, OtherValue]],
    ) -> SelfGet:
        return super().with_hybrid(query, alpha, vector, self._names(properties, "hybrid"), fusion_type, **options)

    def with_consistency_level(self: SelfGet, consistency_level: ConsistencyLevel | LevelName | OtherText) -> SelfGet:  # type: ignore[override]  # pyright: ignore[reportIncompatibleMethodOverride]
        """Set how many replicas must answer: ONE, QUORUM or ALL.

        >>> query = client.query.get(Article).with_consistency_level("QUORUM")

        GraphQL rejects a level for a class without replicas.
        """
        return super().with_consistency_level(consistency_level)

    def with_group_by(
        self: SelfGet, properties: Sequence[str | Filterable[A]], groups: int, objects_per_group: int
    ) -> SelfGet:
        """Group the hits of a search by a property, and return the best hit of each group.

        >>> query = client.query.get(Article).with_near_vector([1.0, 0.0])
        >>> query = query.with_group_by([Article.section], groups=5, objects_per_group=1)
        >>> [article.title for article in query.do()]
        ['Tides', 'Eels']

        Each result has the selected properties of that hit, also with `into`. Select `Article.additional.group(...)` to
        read the other hits.
        """
        return super().with_group_by(self._names(properties, "group by") or [], groups, objects_per_group)

    def with_generate(  # type: ignore[override]  # pyright: ignore[reportIncompatibleMethodOverride]
        self: SelfGet,
        single_prompt: str | None = None,
        grouped_task: str | None = None,
        grouped_properties: Sequence[str | Filterable[A]] | None = None,
        *,
        provider: ProviderName | OtherText | None = None,
        model: str | None = None,
        options: AnyDict | None = None,
        metadata: bool = False,
        debug: bool = False,
    ) -> SelfGet:
        """Send the objects to the class's generative module. The answers are in `row.additional.generate`.

        >>> query = client.query.get(Passage).with_bm25("tides").with_limit(1).with_generate("In French: {text}")
        >>> query.do()[0].additional.generate.single  # this model returns its prompt
        'In French: The moon moves the tides.'

        `provider`, `model` and `options`, such as `{"temperature": 0.2}` or `{"images": [...]}`, replace the settings
        of the class. With `metadata=True`, the answer's `metadata` has what the provider reports, such as its counts of
        tokens. With `debug=True`, its `prompt` is the full prompt.

        Without `grouped_properties`, a grouped task reads the properties that the typed class declares. It reads other
        stored properties only if the query has `with_all_properties`.

        Without `provider`, each query with `metadata=True` takes another request, which reads the provider from the
        class definition.
        """
        names = self._names(grouped_properties, "generate")
        settings: JsonObject = {"provider": provider, "model": model, "options": options}
        settings |= {"metadata": metadata, "debug": debug}
        is_default = grouped_task is not None and not names and not self._has_all_properties
        if is_default:  # the server's default is every stored property
            names = self._declared_for_task(options or {})
        super().with_generate(single_prompt, grouped_task, names, **settings)
        prompts = {"single_prompt": single_prompt, "grouped_task": grouped_task}
        self._default_task = prompts | settings if is_default else None
        return self

    def _declared_for_task(self, options: AnyDict) -> list[str]:
        """Return the declared properties that a model can read, and the blobs that `options` names as images."""
        declared = properties_of(self._model).values()
        names = [item.name for item in declared if not item.is_reference and item.data_types() != ["blob"]]
        if is_mapping(options):  # the clause reports other types
            names += listed(options.get("imageProperties"))
        if not names:
            raise QueryValueError(
                f"{self._model.__name__} declares no property for a grouped task: pass grouped_properties, or call "
                "with_all_properties() first"
            )
        return names

    # The docstring is inherited. A grouped task gets the added properties, whichever clause comes first.
    def with_all_properties(self: SelfGet) -> SelfGet:
        super().with_all_properties()
        if self._default_task is None:
            return self
        self._additional.remove("generate")
        return self.with_generate(**self._default_task)

    def with_rerank(self: SelfGet, property: str | Filterable[A], query: str | None = None) -> SelfGet:
        """Sort the results with the class's reranker module. The scores are in `row.additional.rerank_score`.

        >>> query = client.query.get(Passage).with_near_text("ocean").with_limit(10).with_rerank(Passage.text, "eels")
        >>> query.do()[0].text
        'Eels cross the ocean.'

        The property must be a text. After `with_near_text`, `with_bm25` or `with_hybrid`, `query` defaults to the text
        of the search. Set a limit, because providers charge for each result.
        """
        check_own_properties(self._model, [property])
        name = property if isinstance(property, str) else own_name(property, "rerank")
        declared = self._model._properties.get(name)
        if declared is not None and (data_type := declared.data_types()[0]) not in _STORED_AS_STRINGS:
            raise QueryValueError(
                f"{name} is of type {data_type}, so the reranker would get an empty text for each result: "
                "rerank by a property of type text"
            )
        return super().with_rerank(name, query)

    # The docstring is inherited.
    def ast(self) -> DocumentNode:
        if self._of_ranking is None:
            return super().ast()
        return query_document(field_node("Get", [self.field()]), field_node("Aggregate", [self._of_ranking._field()]))

    def rows(self, answer: JsonObject) -> list[Row]:
        """Return the objects in the server's response."""
        model = self._model
        origin = self._origin()
        found = response_rows(answer, "Get", self.name)
        if "groupBy" in self._arguments:
            found = [with_best_hit(row, self._selections(), has_distance=self._is_near()) for row in found]
        if self._has_all_properties:
            found = [with_declared_nulls(model, row) for row in found]
            origin = origin._replace(selectable=origin.selectable | {UNDECLARED})
        if places := self._places_without_uuid():
            found = [with_uuids_aside(row, places) for row in found]
        rows: list[Any] = [from_row(model, row, origin=origin) for row in found]
        if self._reader is None:
            return rows
        return self._reader.read_all(rows)

    _read = rows

    def _places_without_uuid(self) -> list[Place]:
        if self._has_default_selection or self._reader is not None:  # these select every uuid
            return []
        selections = [*self._properties, *self._additional.selection()]
        return places_without_uuid(selections) if selections else []

    def _selections(self) -> list[SelectionNode]:
        return [*self._properties, *self._additional.selection()]

    def _is_near(self) -> bool:
        return not self._arguments.keys().isdisjoint(SEARCHES)

    def _fitted(self) -> Flow[Self]:
        query = yield from super()._fitted()
        if places := self._places_without_uuid():
            query = query.copy()
            query._properties += map(uuid_selection, places)
        if "groupBy" in self._arguments:
            query = query.copy()
            query._properties.append(best_hit_selection(query._selections(), has_distance=self._is_near()))
        return query

    @property
    def _int_properties(self) -> dict[str, dict[str, JsonObject]]:
        ints = int_properties(self._model)
        return {self._model.__collection__: ints} if ints else {}

    def _required_properties(self, name: str) -> frozenset[str]:  # noqa: ARG002 - this query has one part
        return frozenset(item.name for item in self._model._checked if item.is_required)

    def _origin(self) -> Origin:
        selectable: set[str] = set()
        if self._arguments.keys() & SEARCHES:
            selectable |= {"certainty", "distance"}
        if self._arguments.keys() & SCORED_SEARCHES:
            selectable |= {"explainScore", "score"}
        tenant = getattr(self._arguments.get("tenant"), "value", None)
        return Origin(tenant, was_read=True, selectable=frozenset(selectable))

    def _into(self, result_class: Any) -> Any:
        if self._has_all_properties:
            raise QueryValueError(_NO_INTO)
        fork = self.copy()
        # In `shared.and_where(...).into(Hit).do()`, the clause stays in `shared`, although only this copy is sent.
        self._usage.take_page(fork._arguments)
        fork._made_from = (self._usage, *self._made_from)
        fork._reader = result_reader(self._model, result_class)
        fork._properties = list(fork._reader.selection)
        fork._has_default_selection = False
        return fork

    def _sent_by(self, call: str) -> Container[str]:
        return _FIXED_BY_COUNT if call == "count" else super()._sent_by(call)

    def _for_first_result(self) -> Self:
        """Return the query with the lowest limit that keeps its first result, unless it has a limit."""
        if "limit" in self._arguments:
            return self
        selected = {field.name.value for node in self._additional.selection() for field in fields_of(node)}
        if selected & {"generate", "rerank"}:
            raise QueryValueError(
                "first() needs a limit to rerank or generate: say how many results the model reads, as in with_limit(5)"
            )
        if self._is_plain_threshold_search():
            # A threshold only removes farther objects, so rank as many as the search does without one.
            return self.copy().with_limit(DEFAULT_LIMIT)
        if self._arguments.keys() & _NEED_MORE_RESULTS:
            return self
        query = self.copy().with_limit(1)
        if "where" in self._arguments and "offset" not in self._arguments and self._connection.apis.is_local_mode:
            # Without an offset, local mode warns that a server picks another match of a range. Any match is right here.
            query.with_offset(0)
        return query

    def _is_plain_threshold_search(self) -> bool:
        """Return True for a vector search within a distance or certainty that no other clause reorders or cuts."""
        clauses = self._arguments.keys() - {"consistencyLevel", "tenant", "where"}
        if len(clauses) != 1:
            return False
        [name] = clauses
        if not name.startswith("near"):
            return False
        search = cast("ObjectValueNode", self._arguments[name])
        return any(field.name.value in {"certainty", "distance"} for field in search.fields)

    def _run_page(self, metrics: Sequence[Any]) -> Flow[JsonObject]:
        """Return one answer with the hits under "Get", and the total and the metrics under "Aggregate"."""
        totals = TypedAggregateQuery[A, Any](self._model, self._connection, settings=self._settings)
        totals.with_meta_count().with_fields([metric for item in metrics for metric in metric_list(item, "page")])
        self.check_tenant()
        self._refuse_ignored_clauses()
        is_ranked = needs_ranking(self._arguments)
        shared = {"tenant"} if is_ranked else COUNTED
        totals._arguments = {name: value for name, value in self._arguments.items() if name in shared}
        if is_ranked:
            query = self.copy()
            query._of_ranking = totals
            return (yield from query._run())
        self.field()  # an empty selection raises before the aggregate is sent
        yield OneDeadline()
        return (yield from side_by_side(self._connection, self._run(), totals._run()))

    def _read_page(self, answer: JsonObject) -> Page[A, Row]:
        (totals,) = response_rows(answer, "Aggregate", self._class_name) or [{}]
        return Page(self.rows(answer), Aggregated[A](totals, shows_count=False))


if TYPE_CHECKING:
    GetClauses = clauses.TypedGetClauses  # with overloads for checked and computed names
else:
    GetClauses = TypedGetQuery


class TypedGet(
    GetClauses[A, VectorName, Row, OtherText],
    GraphQL["list[Row]"],
    Generic[A, VectorName, Row, OtherText, Tenancy_co, Checks_co],
):
    """A query for objects of a typed class. Clauses take properties of the class, or the dicts and names of v3.

    In annotations, write `TypedGet[Article]`. The second type parameter is the names of the class's vectors, and the
    third is the type of each result.

    `Article.details` selects a whole nested object. Only selections and filters take a property of a referenced class.

    `with_bm25`, `with_hybrid`, `with_group_by`, the `grouped_properties` of `with_generate`, and an aggregate's
    `with_group_by_filter` accept "word_count" as well as "wordCount". A name with a weight, such as "bodyText^2", must
    be the server's.
    """

    if TYPE_CHECKING:

        def __checks__(self) -> Checks_co: ...
        def __tenancy__(self) -> CombinedState[Tenancy_co]: ...

    # `self: Self` gives both overloads the same `self`. Without it, mypy 2.5 finds them ambiguous for a type variable
    # with `Any` in its bound, and returns `Any`.
    @overload  # type: ignore[override]
    def with_tenant(self: ReadyQuery, tenant: str) -> ReadyQuery: ...
    @overload
    def with_tenant(self: Self, tenant: str) -> TypedGet[A, VectorName, Row, OtherText, Ready, Checks_co]: ...
    def with_tenant(self, tenant: str) -> Any:
        """Query the objects of one tenant. Required for multi-tenant classes.

        >>> [note.text for note in client.query.get(Note).with_tenant("acme").do()]
        ['Buy tea']
        """
        return super().with_tenant(tenant)

    def into(self, result_class: type[T]) -> TypedGet[A, VectorName, T, OtherText, Tenancy_co, Checks_co]:
        """Return a copy of the query that selects the fields of your own class.

        >>> from typing import TypedDict
        >>> class Hit(TypedDict):
        ...     title: str
        >>> client.query.get(Article).with_bm25("tides").into(Hit).do()
        [{'title': 'Tides'}]

        The class is a pydantic model, a dataclass, an attrs class, a `NamedTuple` or a `TypedDict`. `do` then returns
        objects of that class, and raises `ResultValueError` if a value is missing or does not fit its annotation.
        Fields match properties and additional values by name, or by `require(...)` and `pick(...)` as their default.

        Both `word_count` and `wordCount` match. Type checkers compare `require` and `pick` with the annotation. A field
        can be an enum or a `Literal`, or your own class for nested and referenced objects: `has_authors: list[Writer]`.
        `require(Article.has_authors.on(Author).name)` gives the name of the one author, and raises if there are
        several.

        Once the copy is sent, this query counts as sent too.
        """
        query: TypedGet[A, VectorName, T, OtherText, Tenancy_co, Checks_co] = self._into(result_class)
        return query

    def do(self: TypedGet[Any, Any, Row, Any, Ready]) -> list[Row]:
        """Run the query and return the objects. Raises `WeaviateGraphQLError` if the server reports errors.

        >>> sorted(article.title for article in client.query.get(Article).do())
        ['Eels', 'Tides']

        Without a limit or a search, the result has all matches. From 10,000 matches on, or above 100 if the
        query generates or reranks, it raises `QueryValueError`: use `with_limit`, or `data_object.iterate`.
        """
        return super().do()

    def first(self: TypedGet[Any, Any, Row, Any, Ready]) -> Row | None:
        """Run the query and return its first result, or None. Without a sort or search, that is any match.

        >>> client.query.get(Article).with_sort(Article.word_count.desc()).first().title
        'Eels'

        A query that reranks or generates needs `with_limit`, and raises `QueryValueError` without it.

        The query keeps its offset and limit. With several shards, the result is any of the rows that tie for first
        place.

        If a search has no limit, `first` can read as many objects as `do`. `with_limit(1)` reads less, but can change
        the first result, as with a sort or compressed vectors. With a `distance` or `certainty` and an approximate
        index, the result can differ from `do()[0]`.
        """
        snapshot = self._snapshot("first")
        with snapshot._sending:
            query = snapshot._for_first_result()
            rows = query.do()
        return rows[0] if rows else None

    def count(self: TypedGet[Any, Any, Any, Any, Ready]) -> int:
        """Return the number of matches on all pages. The limit, offset, cursor and consistency level don't apply.

        >>> client.query.get(Article).with_where(Article.word_count > 1000).count()
        1

        The total of a search is at most its `depth`. Raises `QueryValueError` for a vector or hybrid search without a
        depth, and for autocut, groups and MMR.

        The request is an aggregate with the query's filter, search and tenant. It does not sort, boost, rerank or
        generate.
        """
        snapshot = self._snapshot("count")
        with snapshot._sending:
            query: TypedAggregate[Any] = TypedAggregate(self._model, self._connection, settings=self._settings)
            query._arguments = counted_arguments(snapshot._arguments)
            query._has_vectors_by_name = snapshot._has_vectors_by_name
            query.with_meta_count()
            rows = query.do()
        return rows[0].count if rows else 0

    def page(
        self: TypedGet[A, Any, Row, Any, Ready], *metrics: Metric[A, Any] | Sequence[Metric[A, Any]]
    ) -> Page[A, Row]:
        """Run the query, and return its `hits` together with the `total` and the metrics of all its pages.

        >>> top_tags = Article.tags.agg.top_occurrences(10)
        >>> page = client.query.get(Article).with_limit(1).page(top_tags)
        >>> len(page.hits), page.total, dict(page[top_tags])
        (1, 2, {'sea': 2, 'moon': 1})

        * `metrics`: the facets, or any other metrics of an aggregate.

        The limit, offset and cursor choose only the hits. A vector or hybrid search matches every object, so it needs a
        `depth` or a distance. It is embedded and ranked once, and the total is at most its depth, or 10,000.

        Raises `QueryValueError` before any request for groups and MMR, and for a search with a sort or autocut but
        without a depth.
        """
        query = self._snapshot("page")
        with query._sending:
            answer: JsonObject = self._connection.run(query._run_page(metrics))
        return query._read_page(answer)


def _expanded(item: Any, model: type[Model]) -> list[Selectable[Any]]:
    """Expand one item of a selection into a list of properties. A single property gives a list of itself.

    The queried class, or a referenced class such as `Article.has_authors.on(Author)`, gives the uuid and the properties
    of that class. Cross-references and `blob` properties are left out, because they are costly to read.
    """
    is_class = _is_class(item, model)
    if not is_class and not isinstance(item, Path):
        return [item]
    whole = cast("Any", item)
    owner = model if is_class else whole.__class__  # a path has the properties of the class that it leads to
    known = properties_of(owner).values()
    plain = [each for each in known if not each.is_reference and each.data_type != "blob"]
    return [*(getattr(whole, each.attribute) for each in plain), whole.additional.id]


def _selection_error(model: type[Model], selected: object) -> TypeError:
    message = f"properties must be properties of {model.__name__}, such as {example_of(model)}: {selected!r:.200}"
    items = selected if is_list_or_tuple(selected) else [selected]
    if any(isinstance(item, str) for item in items):
        message += f". {EXTRA_KEYS_IN_RESULTS}"
    return TypeError(message)


def _is_class(item: object, model: type[Model]) -> bool:
    """Return True for the queried class, and for the class from which `with_class_name` made it."""
    return item is model or (isinstance(item, type) and item is original_of(model))
