"""The clauses of `aggregate`, as type checkers see them. `search_clauses.pyi` explains the overloads."""

# These classes take less than their bases, on purpose.
# mypy: disable-error-code="override, misc, overload-cannot-match, overload-overlap"
# pyright: reportIncompatibleMethodOverride=false, reportRedeclaration=false, reportInvalidTypeVarUse=false
# pyright: reportGeneralTypeIssues=false, reportOverlappingOverload=false, reportInvalidTypeArguments=false
# ruff: noqa: PYI011

from collections.abc import Sequence
from typing import Any, Generic, TypeVar, Unpack, overload

from weaviate.classes import checked_dicts as dicts
from weaviate.classes import checks
from weaviate.classes.checks import Query
from weaviate.classes.computed import COMPUTED, BuiltDict, BuiltNamesOr, Computed, Variable
from weaviate.classes.search_clauses import Rough, SearchClauses, WithoutChecks
from weaviate.gql.aggregate import AggregateQuery
from weaviate.gql.get import HybridFusion
from weaviate.gql.searches import HybridOptions
from weaviate.types import AnyDict, Vector

_Answer = TypeVar("_Answer")
_VectorName = TypeVar("_VectorName", bound=str)

# What the clauses of a typed class take beside names and dicts. In a query by name, these are `Never`.
_Condition = TypeVar("_Condition")
_Neighbor = TypeVar("_Neighbor")
_Searched = TypeVar("_Searched")

# What a clause reads from `self`
_Self = TypeVar("_Self")
_Name = TypeVar("_Name")
_Keywords = TypeVar("_Keywords")
_Targets = TypeVar("_Targets")
_Search = TypeVar("_Search")
_Operator = TypeVar("_Operator")
_Fusion = TypeVar("_Fusion")
_Vector = TypeVar("_Vector", bound=str)

_Same = TypeVar("_Same")
"""`Never`, except where `clauses_by_name.pyi` gives mypy the type of `self` through it."""

_String = TypeVar("_String")

_Lenient = TypeVar("_Lenient", bound=WithoutChecks)

class AggregateClauses(
    SearchClauses[_Answer, _VectorName, _Condition, _Neighbor, _Same],
    AggregateQuery[_Answer, _VectorName],
    Generic[_Answer, _VectorName, _Condition, _Neighbor, _Searched, _Same],
):
    @overload
    def with_group_by_filter(self: _Lenient, properties: Sequence[str | _Searched]) -> _Lenient: ...
    @overload
    def with_group_by_filter(
        self: Query[_Self, checks.TakesProperty[_Name], object], properties: Sequence[_Name | _Searched]
    ) -> _Self | _Same: ...
    @overload
    def with_group_by_filter(
        self: Query[_Self, checks.TakesProperty[_Name], object],
        properties: BuiltNamesOr[Computed, _Searched],
        *,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> _Self | _Same: ...
    @overload
    def with_bm25(
        self: _Lenient,
        query: str,
        properties: Sequence[str | _Searched] | None = None,
        *,
        search_operator: AnyDict | None = None,
    ) -> _Lenient: ...
    @overload
    def with_bm25(
        self: Query[_Self, checks.TakesKeywords[_Keywords], checks.TakesOperator[_Operator]],
        query: str,
        properties: Sequence[_Keywords | _Searched] | None = None,
        *,
        search_operator: _Operator | None = None,
    ) -> _Self | _Same: ...
    @overload
    def with_bm25(
        self: Query[_Self, checks.TakesKeywords[_Keywords], checks.TakesOperator[_Operator]],
        query: str,
        properties: Sequence[_Keywords | _Searched] | None = None,
        *,
        search_operator: _Operator | BuiltDict[Computed] | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> _Self | _Same: ...
    @overload
    def with_bm25(
        self: Query[_Self, checks.TakesKeywords[_Keywords], checks.TakesOperator[_Operator]],
        query: str,
        properties: BuiltNamesOr[Computed, _Searched] | None = None,
        *,
        search_operator: _Operator | BuiltDict[Computed] | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> _Self | _Same: ...
    @overload
    def with_bm25(
        self: Query[_Self, checks.LenientClass, object],
        query: str,
        properties: Sequence[str | _Searched] | None = None,
        *,
        search_operator: dicts.SearchWithOperator[Computed, _String],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> _Self | _Same: ...
    @overload
    def with_hybrid(
        self: _Lenient,
        query: str,
        alpha: float | None = None,
        vector: Vector | None = None,
        properties: Sequence[str | _Searched] | None = None,
        *,
        fusion_type: HybridFusion | str | None = None,
        **options: Unpack[HybridOptions[_VectorName]],
    ) -> _Lenient: ...
    @overload
    def with_hybrid(
        self: Query[
            _Self,
            checks.TakesHybridKeywords[_Keywords],
            checks.TakesHybrid[_Vector, _Targets, _Search, _Operator, _Fusion],
        ],
        query: str,
        alpha: float | None = None,
        vector: Vector | None = None,
        properties: Sequence[_Keywords | _Searched] | None = None,
        *,
        fusion_type: HybridFusion | _Fusion | Rough | None = None,
        **options: Unpack[dicts.HybridOptions[_Vector, _Targets, _Search, _Operator]],
    ) -> _Self | _Same: ...
    @overload
    def with_hybrid(
        self: Query[
            _Self,
            checks.TakesHybridKeywords[_Keywords],
            checks.TakesHybrid[_Vector, _Targets, _Search, _Operator, _Fusion],
        ],
        query: str,
        alpha: float | None = None,
        vector: Vector | None = None,
        properties: Sequence[_Keywords | _Searched] | None = None,
        *,
        fusion_type: HybridFusion | _Fusion | Computed | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
        **options: Unpack[
            dicts.HybridOptions[
                _Vector | Computed,
                _Targets | BuiltDict[Computed],
                _Search | BuiltDict[Computed],
                _Operator | BuiltDict[Computed],
            ]
        ],
    ) -> _Self | _Same: ...
    @overload
    def with_hybrid(
        self: Query[
            _Self,
            checks.TakesHybridKeywords[_Keywords],
            checks.TakesHybrid[_Vector, _Targets, _Search, _Operator, _Fusion],
        ],
        query: str,
        alpha: float | None = None,
        vector: Vector | None = None,
        properties: BuiltNamesOr[Computed, _Searched] | None = None,
        *,
        fusion_type: HybridFusion | _Fusion | Computed | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
        **options: Unpack[
            dicts.HybridOptions[
                _Vector | Computed,
                _Targets | BuiltDict[Computed],
                _Search | BuiltDict[Computed],
                _Operator | BuiltDict[Computed],
            ]
        ],
    ) -> _Self | _Same: ...
    @overload
    def with_hybrid(
        self: Query[_Self, checks.LenientClass, checks.TakesHybrid[_Vector, _Targets, _Search, _Operator, _Fusion]],
        query: str,
        alpha: float | None = None,
        vector: Vector | None = None,
        properties: Sequence[str | _Searched] | None = None,
        *,
        fusion_type: HybridFusion | _Fusion | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
        **options: Unpack[dicts.HybridOptions[_Vector, _Targets, _Search, dicts.SearchWithOperator[Computed, _String]]],
    ) -> _Self | _Same: ...
    @overload
    def with_argument(self: _Lenient, name: str, value: Any) -> _Lenient: ...
    @overload
    def with_argument(
        self: Query[_Self, object, checks.TakesAggregateArgument[_Name]], name: _Name | Rough, value: Any
    ) -> _Self | _Same: ...
    @overload
    def with_argument(
        self: Query[_Self, object, checks.TakesAggregateArgument[_Name]],
        name: Computed | Variable[_String],
        value: Any,
        *,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> _Self | _Same: ...
