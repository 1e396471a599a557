"""The queries by name for the stubs that versions 0.4.0 and 0.5.0 generated. Later stubs use `queries.pyi`.

Programs must check with these stubs as they did, so the clauses stay as they were: they return `Self`, and read the
names of a class from type parameters. `by_checker.pyi` explains the overloads. Add no clause here.
"""

# These classes take less than their bases, on purpose.
# mypy: disable-error-code="override, misc, overload-cannot-match"
# pyright: reportIncompatibleMethodOverride=false, reportIncompatibleVariableOverride=false, reportRedeclaration=false
# pyright: reportInvalidTypeVarUse=false, reportGeneralTypeIssues=false, reportOverlappingOverload=false
# pyright: reportInvalidTypeArguments=false, reportAssignmentType=false
# ruff: noqa: PYI011

from collections.abc import Mapping, Sequence
from typing import Any, Generic, Literal, Self, TypeAlias, TypedDict, TypeVar, Unpack, overload

from weaviate_graphql import types as graphql
from weaviate_graphql.arguments import AdditionalName, AdditionalObject, Provider, Targets

from weaviate.aio.query import AsyncAggregateBuilder, AsyncGetBuilder
from weaviate.classes import checked_dicts as dicts
from weaviate.classes._typing.by_checker import COMPUTED, BuiltDict, BuiltNames, Computed, Rough
from weaviate.classes._typing.queries import Ready, TenantMissing
from weaviate.classes.checked_queries import Either, OnlyMypy, Or
from weaviate.gql.aggregate import AggregateBuilder, AggregateQuery
from weaviate.gql.builder import ClassQuery
from weaviate.gql.get import AdditionalProperties, GetBuilder, GetQuery, HybridFusion
from weaviate.gql.searches import Media, SearchOptions
from weaviate.types import UUID, AnyDict, JsonObject, Vector

_State_co = TypeVar("_State_co", bound=TenantMissing, covariant=True)
_Name = TypeVar("_Name", bound=str)
_Property = TypeVar("_Property", bound=str)
_Vector = TypeVar("_Vector", bound=str)
_Keywords = TypeVar("_Keywords")
_Text = TypeVar("_Text")
_Where = TypeVar("_Where")
_Unfit = TypeVar("_Unfit")
_Sort = TypeVar("_Sort")
_Row = TypeVar("_Row")

_Fields: TypeAlias = Mapping[AdditionalObject, Sequence[str]]
_Additional: TypeAlias = (
    AdditionalName | list[AdditionalName] | AdditionalProperties | _Fields | tuple[_Fields, AnyDict]
)

class _HybridNames(TypedDict, Generic[_Name], total=False):
    target: _Name | Sequence[_Name] | None
    target_vectors: Sequence[_Name]
    searches: Sequence[graphql.HybridSearch]
    max_vector_distance: float
    bm25_search_operator: graphql.SearchOperator
    depth: int | None

class _HybridOptions(_HybridNames[_Name], total=False):
    targets: Targets[_Name]

_MypySelf = TypeVar("_MypySelf", bound=OnlyMypy)

class _Searches(ClassQuery[JsonObject, str], Generic[_Where, _Unfit, _Vector]):
    @overload
    def with_where(self, content: _Where | None) -> Self: ...
    @overload
    def with_where(self: _MypySelf, content: _Where | Either | Or) -> _MypySelf: ...
    @overload
    def with_where(self, content: BuiltDict[Computed] | None, *, _: Computed = COMPUTED) -> Self: ...
    @overload
    def with_where(self, content: dicts.ComputedOperator[Computed], *, _: Computed = COMPUTED) -> Self: ...
    @overload
    def with_where(self, content: _Unfit) -> Self: ...
    @overload
    def and_where(self, content: _Where | None) -> Self: ...
    @overload
    def and_where(self: _MypySelf, content: _Where | Either | Or) -> _MypySelf: ...
    @overload
    def and_where(self, content: BuiltDict[Computed] | None, *, _: Computed = COMPUTED) -> Self: ...
    @overload
    def and_where(self, content: dicts.ComputedOperator[Computed], *, _: Computed = COMPUTED) -> Self: ...
    @overload
    def and_where(self, content: _Unfit) -> Self: ...
    @overload
    def with_near_vector(
        self: _MypySelf, content: dicts.NearVector[_Vector] | Either | Or, **options: Unpack[SearchOptions[_Vector]]
    ) -> _MypySelf: ...
    @overload
    def with_near_vector(self, content: Vector, **options: Unpack[SearchOptions[_Vector]]) -> Self: ...
    @overload
    def with_near_vector(
        self,
        content: Vector | BuiltDict[Computed],
        *,
        _: Computed = COMPUTED,
        **options: Unpack[SearchOptions[_Vector | Computed]],
    ) -> Self: ...
    @overload
    def with_near_vector(
        self, content: dicts.NearVector[_Vector], **options: Unpack[SearchOptions[_Vector]]
    ) -> Self: ...
    @overload
    def with_near_text(
        self: _MypySelf, content: dicts.NearText[_Vector] | Either | Or, **options: Unpack[SearchOptions[_Vector]]
    ) -> _MypySelf: ...
    @overload
    def with_near_text(self, content: Sequence[str], **options: Unpack[SearchOptions[_Vector]]) -> Self: ...
    @overload
    def with_near_text(
        self,
        content: Sequence[str] | BuiltDict[Computed],
        *,
        _: Computed = COMPUTED,
        **options: Unpack[SearchOptions[_Vector | Computed]],
    ) -> Self: ...
    @overload
    def with_near_text(self, content: dicts.NearText[_Vector], **options: Unpack[SearchOptions[_Vector]]) -> Self: ...
    @overload
    def with_near_object(
        self: _MypySelf, content: dicts.NearObject[_Vector] | Either | Or, **options: Unpack[SearchOptions[_Vector]]
    ) -> _MypySelf: ...
    @overload
    def with_near_object(self, content: UUID, **options: Unpack[SearchOptions[_Vector]]) -> Self: ...
    @overload
    def with_near_object(
        self,
        content: UUID | BuiltDict[Computed],
        *,
        _: Computed = COMPUTED,
        **options: Unpack[SearchOptions[_Vector | Computed]],
    ) -> Self: ...
    @overload
    def with_near_object(
        self, content: dicts.NearObject[_Vector], **options: Unpack[SearchOptions[_Vector]]
    ) -> Self: ...
    @overload
    def with_near_image(
        self: _MypySelf,
        content: dicts.NearImage[_Vector] | Either | Or,
        encode: bool = True,
        **options: Unpack[SearchOptions[_Vector]],
    ) -> _MypySelf: ...
    @overload
    def with_near_image(
        self, content: Media, encode: bool = True, **options: Unpack[SearchOptions[_Vector]]
    ) -> Self: ...
    @overload
    def with_near_image(
        self,
        content: Media | BuiltDict[Computed],
        encode: bool = True,
        *,
        _: Computed = COMPUTED,
        **options: Unpack[SearchOptions[_Vector | Computed]],
    ) -> Self: ...
    @overload
    def with_near_image(
        self, content: dicts.NearImage[_Vector], encode: bool = True, **options: Unpack[SearchOptions[_Vector]]
    ) -> Self: ...

class _GetClauses(
    _Searches[_Where, _Unfit, _Vector],
    GetQuery[JsonObject, str],
    Generic[_Where, _Unfit, _Property, _Sort, _Text, _Keywords, _Vector],
):
    @overload
    def with_sort(self, content: Sequence[_Sort | dicts.ComputedSort | dicts.Untyped] | dicts.ComputedSort) -> Self: ...
    @overload
    def with_sort(self: _MypySelf, content: _Sort | Either | Or) -> _MypySelf: ...
    @overload
    def with_sort(
        self, content: BuiltDict[Computed] | Sequence[BuiltDict[Computed]], *, _: Computed = COMPUTED
    ) -> Self: ...
    @overload
    def with_sort(self, content: dicts.ComputedOrder[Computed], *, _: Computed = COMPUTED) -> Self: ...
    @overload
    def with_sort(self, content: _Sort) -> Self: ...
    @overload
    def with_additional(self, properties: _Additional) -> Self: ...
    @overload
    def with_additional(
        self, properties: Computed, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED
    ) -> Self: ...
    @overload
    def with_additional(
        self,
        properties: BuiltNames[Computed] | BuiltDict[Computed],
        *,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> Self: ...
    @overload
    def with_bm25(
        self,
        query: str,
        properties: Sequence[_Keywords] | None = None,
        *,
        search_operator: graphql.SearchOperator | None = None,
    ) -> Self: ...
    @overload
    def with_bm25(
        self,
        query: str,
        properties: BuiltNames[Computed] | None,
        *,
        search_operator: graphql.SearchOperator | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> Self: ...
    @overload
    def with_hybrid(
        self,
        query: str,
        alpha: float | None = None,
        vector: Vector | None = None,
        properties: Sequence[_Keywords] | None = None,
        fusion_type: HybridFusion | graphql.FusionType | Rough | None = None,
        **options: Unpack[_HybridOptions[_Vector]],
    ) -> Self: ...
    @overload
    def with_hybrid(
        self,
        query: str,
        alpha: float | None = None,
        vector: Vector | None = None,
        properties: Sequence[_Keywords] | BuiltNames[Computed] | None = None,
        fusion_type: HybridFusion | graphql.FusionType | Computed | None = None,
        *,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
        **options: Unpack[_HybridNames[_Vector | Computed]],
    ) -> Self: ...
    @overload
    def with_ask(self: _MypySelf, content: graphql.Ask | Either | Or) -> _MypySelf: ...
    @overload
    def with_ask(self, content: BuiltDict[Computed], *, _: Computed = COMPUTED) -> Self: ...
    @overload
    def with_ask(self, content: graphql.Ask) -> Self: ...
    @overload
    def with_consistency_level(self, consistency_level: dicts.Level | Rough) -> Self: ...
    @overload
    def with_consistency_level(
        self, consistency_level: Computed, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED
    ) -> Self: ...
    @overload
    def with_rerank(self, property: _Text | Rough, query: str | None = None) -> Self: ...
    @overload
    def with_rerank(
        self,
        property: Computed,
        query: str | None = None,
        *,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> Self: ...
    @overload
    def with_group_by(self, properties: Sequence[_Property], groups: int, objects_per_group: int) -> Self: ...
    @overload
    def with_group_by(
        self,
        properties: BuiltNames[Computed],
        groups: int,
        objects_per_group: int,
        *,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> Self: ...
    @overload
    def with_generate(
        self,
        single_prompt: str | None = None,
        grouped_task: str | None = None,
        grouped_properties: Sequence[_Property] | None = None,
        *,
        provider: Provider | Rough | None = None,
        model: str | None = None,
        options: AnyDict | None = None,
    ) -> Self: ...
    @overload
    def with_generate(
        self,
        single_prompt: str | None = None,
        grouped_task: str | None = None,
        grouped_properties: Sequence[_Property] | BuiltNames[Computed] | None = None,
        *,
        provider: Provider | Computed | None = None,
        model: str | None = None,
        options: AnyDict | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> Self: ...

class _AggregateClauses(
    _Searches[_Where, _Unfit, _Vector],
    AggregateQuery[JsonObject, str],
    Generic[_Where, _Unfit, _Property, _Keywords, _Vector],
):
    @overload
    def with_group_by_filter(self, properties: Sequence[_Property]) -> Self: ...
    @overload
    def with_group_by_filter(
        self,
        properties: BuiltNames[Computed],
        *,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> Self: ...
    @overload
    def with_bm25(
        self,
        query: str,
        properties: Sequence[_Keywords] | None = None,
        *,
        search_operator: graphql.SearchOperator | None = None,
    ) -> Self: ...
    @overload
    def with_bm25(
        self,
        query: str,
        properties: BuiltNames[Computed] | None,
        *,
        search_operator: graphql.SearchOperator | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> Self: ...
    @overload
    def with_hybrid(
        self,
        query: str,
        alpha: float | None = None,
        vector: Vector | None = None,
        properties: Sequence[_Keywords] | None = None,
        *,
        fusion_type: HybridFusion | graphql.FusionType | Rough | None = None,
        **options: Unpack[_HybridOptions[_Vector]],
    ) -> Self: ...
    @overload
    def with_hybrid(
        self,
        query: str,
        alpha: float | None = None,
        vector: Vector | None = None,
        properties: Sequence[_Keywords] | BuiltNames[Computed] | None = None,
        *,
        fusion_type: HybridFusion | graphql.FusionType | Computed | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
        **options: Unpack[_HybridNames[_Vector | Computed]],
    ) -> Self: ...

class Get(
    _GetClauses[_Where, _Unfit, _Property, _Sort, _Text, _Keywords, _Vector],
    GetBuilder,
    Generic[_State_co, _Name, _Row, _Where, _Unfit, _Property, _Sort, _Text, _Keywords, _Vector],
):
    def with_tenant(
        self, tenant: str
    ) -> Get[Ready, _Name, _Row, _Where, _Unfit, _Property, _Sort, _Text, _Keywords, _Vector]: ...
    def with_alias(
        self, alias: str
    ) -> Get[_State_co, Any, _Row, _Where, _Unfit, _Property, _Sort, _Text, _Keywords, _Vector]: ...
    def do(
        self: Get[Ready, Any, Any, Any, Any, Any, Any, Any, Any, Any],
    ) -> dicts.Response[Literal["Get"], _Name, _Row]: ...

class Aggregate(
    _AggregateClauses[_Where, _Unfit, _Property, _Keywords, _Vector],
    AggregateBuilder,
    Generic[_State_co, _Name, _Row, _Where, _Unfit, _Property, _Keywords, _Vector],
):
    def with_tenant(
        self, tenant: str
    ) -> Aggregate[Ready, _Name, _Row, _Where, _Unfit, _Property, _Keywords, _Vector]: ...
    def do(
        self: Aggregate[Ready, Any, Any, Any, Any, Any, Any, Any],
    ) -> dicts.Response[Literal["Aggregate"], _Name, _Row]: ...

class AsyncGet(
    _GetClauses[_Where, _Unfit, _Property, _Sort, _Text, _Keywords, _Vector],
    AsyncGetBuilder,
    Generic[_State_co, _Name, _Row, _Where, _Unfit, _Property, _Sort, _Text, _Keywords, _Vector],
):
    def with_tenant(
        self, tenant: str
    ) -> AsyncGet[Ready, _Name, _Row, _Where, _Unfit, _Property, _Sort, _Text, _Keywords, _Vector]: ...
    def with_alias(
        self, alias: str
    ) -> AsyncGet[_State_co, Any, _Row, _Where, _Unfit, _Property, _Sort, _Text, _Keywords, _Vector]: ...
    async def do(
        self: AsyncGet[Ready, Any, Any, Any, Any, Any, Any, Any, Any, Any],
    ) -> dicts.Response[Literal["Get"], _Name, _Row]: ...

class AsyncAggregate(
    _AggregateClauses[_Where, _Unfit, _Property, _Keywords, _Vector],
    AsyncAggregateBuilder,
    Generic[_State_co, _Name, _Row, _Where, _Unfit, _Property, _Keywords, _Vector],
):
    def with_tenant(
        self, tenant: str
    ) -> AsyncAggregate[Ready, _Name, _Row, _Where, _Unfit, _Property, _Keywords, _Vector]: ...
    async def do(
        self: AsyncAggregate[Ready, Any, Any, Any, Any, Any, Any, Any],
    ) -> dicts.Response[Literal["Aggregate"], _Name, _Row]: ...
