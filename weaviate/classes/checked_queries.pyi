"""The query builders of `TypedClient` for names and dicts. At run time, they are the usual ones.

A clause has overloads for computed arguments (see `computed.pyi`), and for written ones, whose errors are the useful
ones. pyright reports the last overload with the fewest wrong arguments, so some of the former have three keywords.
"""

# These classes take less than their bases, on purpose.
# mypy: disable-error-code="override, misc, overload-cannot-match"
# pyright: reportIncompatibleMethodOverride=false, reportIncompatibleVariableOverride=false, reportRedeclaration=false
# pyright: reportInvalidTypeVarUse=false, reportGeneralTypeIssues=false, reportOverlappingOverload=false
# pyright: reportInvalidTypeArguments=false, reportAssignmentType=false
# ruff: noqa: PYI001, PYI011

from collections.abc import Mapping, Sequence
from typing import Any, Generic, Literal, Never, Protocol, Self, TypeAlias, TypeVar, Unpack, overload

from typing_extensions import TypeAliasType
from weaviate_graphql import types as graphql

from weaviate.aio.query import AsyncAggregateBuilder, AsyncGetBuilder
from weaviate.aio.typed_queries import AsyncTypedAggregate, AsyncTypedGet
from weaviate.classes import checked_dicts as dicts
from weaviate.classes.computed import COMPUTED, BuiltDict, BuiltNames, Computed, Unchecked
from weaviate.classes.expressions import Filterable, Sized
from weaviate.classes.queries import Neighbor, TypedAggregate, TypedGet, TypedGetQuery
from weaviate.classes.record import Model, VectorNames
from weaviate.gql.aggregate import AggregateBuilder, AggregateQuery
from weaviate.gql.builder import ClassQuery
from weaviate.gql.get import AdditionalProperties, GetBuilder, GetQuery, HybridFusion
from weaviate.gql.searches import HybridOptions, Media, SearchOptions
from weaviate.types import UUID, AnyDict, ClassName, JsonObject, Vector

class TenantMissing:
    """The class is multi-tenant: add `with_tenant` or `tenant=`, or use `client.with_options(tenant=...)`."""

class Ready(TenantMissing):
    """There is a tenant, or the class needs none."""

class UnknownClassOrProperty:
    """The result of `get` with a name that the schema or this class lacks."""

_State_co = TypeVar("_State_co", bound=TenantMissing, covariant=True)
_Class = TypeVar("_Class", bound=Model)
_Name = TypeVar("_Name", bound=str)
_Property = TypeVar("_Property", bound=str)
_Vector = TypeVar("_Vector", bound=str)
_Keywords = TypeVar("_Keywords")
_Text = TypeVar("_Text")
_Where = TypeVar("_Where")
_Unfit = TypeVar("_Unfit")
_Sort = TypeVar("_Sort")
_Row = TypeVar("_Row")
_Other = TypeVar("_Other", bound=str)

class ClassWithTenants(Protocol[_Class, _Vector]):
    """A multi-tenant class."""

    def __tenant__(self) -> str: ...
    def __vector_names__(self) -> VectorNames[_Class, _Vector]: ...

class NeedsNoTenant(Protocol):
    """An object that is not known to be of a multi-tenant class."""

    def __tenant__(self) -> None: ...

Provider: TypeAlias = Literal[
    "anthropic",
    "anyscale",
    "aws",
    "cohere",
    "contextualai",
    "databricks",
    "deepseek",
    "friendliai",
    "google",
    "mistral",
    "nvidia",
    "octoai",
    "ollama",
    "openai",
    "xai",
]
AdditionalName: TypeAlias = Literal[
    "certainty",
    "creationTimeUnix",
    "distance",
    "explainScore",
    "id",
    "isConsistent",
    "lastUpdateTimeUnix",
    "queryProfile",
    "score",
    "vector",
]
AdditionalObject: TypeAlias = Literal[
    "answer",
    "classification",
    "featureProjection",
    "generate",
    "group",
    "interpretation",
    "nearestNeighbors",
    "rerank",
    "semanticPath",
    "spellCheck",
    "summary",
    "tokens",
    "vectors",
]
_Fields: TypeAlias = Mapping[AdditionalObject, Sequence[str]]
_Additional: TypeAlias = (
    AdditionalName | list[AdditionalName] | AdditionalProperties | _Fields | tuple[_Fields, AnyDict]
)

MYPY = False  # mypy takes this name for True

# If no overload fits, mypy names the wrong argument only of the first that fits roughly, and no dict roughly fits a
# TypedDict. It does fit the bound of these variables. mypy can't choose between the two, so it solves both as `Never`,
# and then checks the dict against the TypedDict alone. `self: OnlyMypy` hides such overloads from pyright and editors.
Either = TypeVar("Either", bound=Mapping[Never, Never])
Or = TypeVar("Or", bound=Mapping[Never, Never])

FittingClass: TypeAlias = Literal["(a class that fits the other arguments, and tenant= if it is multi-tenant)"]

# One overload asks for the tenant of a call with a computed argument. pyright solves the variable of `ClassOf` with a
# class that needs one, and then the default of `tenant` doesn't fit. mypy could not refuse that name and take a `str`.
class NoTenant:
    """The class is multi-tenant: add `tenant=`, or use `client.with_options(tenant=...)`."""

NO_TENANT: NoTenant

if MYPY:
    class _Nothing(Generic[_Row]): ...
    ClassOf: TypeAlias = ClassName | _Nothing[_Row]
    TenantOf: TypeAlias = NoTenant | _Nothing[_Row]

    class OnlyMypy(Protocol): ...
    UnknownClassOrWrongPropertiesOrNoTenant = FittingClass
    Rough: TypeAlias = Sequence[Never]  # a string fits it roughly

else:
    ClassOf: TypeAlias = _Row
    TenantOf: TypeAlias = _Row

    class OnlyMypy: ...
    class UnknownClassOrWrongPropertiesOrNoTenant: ...  # editors would offer a literal
    Rough: TypeAlias = Never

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
        **options: Unpack[dicts.HybridOptions[_Vector]],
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
        **options: Unpack[dicts.HybridNames[_Vector | Computed]],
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
        **options: Unpack[dicts.HybridOptions[_Vector]],
    ) -> Self: ...
    @overload
    def with_hybrid(
        self,
        query: str,
        alpha: float | None = None,
        vector: Vector | None = None,
        properties: Sequence[_Keywords] | BuiltNames[Computed] | None = None,
        *,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
        **options: Unpack[dicts.HybridNames[_Vector | Computed]],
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

class UncheckedGet(GetBuilder, Generic[_State_co]):
    """A query of a multi-tenant class with a computed selection."""

    def with_tenant(self, tenant: str) -> UncheckedGet[Ready]: ...
    def do(self: UncheckedGet[Ready]) -> JsonObject: ...

class AsyncUncheckedGet(AsyncGetBuilder, Generic[_State_co]):
    """A query of a multi-tenant class with a computed selection."""

    def with_tenant(self, tenant: str) -> AsyncUncheckedGet[Ready]: ...
    async def do(self: AsyncUncheckedGet[Ready]) -> JsonObject: ...

# `TypedGet` on any client

HasTenant: TypeAlias = (
    TypedGet[Any, Any, Any, Any, Ready]
    | AsyncTypedGet[Any, Any, Any, Any, Ready]
    | TypedAggregate[Any, Any, Ready]
    | AsyncTypedAggregate[Any, Any, Ready]
)

class TypedClauses(TypedGetQuery[_Class, _Vector, _Row, _Other]):
    if not MYPY:
        @overload
        def with_near_vector(
            self,
            content: Vector | graphql.NearVector | AnyDict,
            *,
            _: Computed = COMPUTED,
            **options: Unpack[SearchOptions[_Vector | Computed]],
        ) -> Self: ...
        @overload
        def with_near_vector(
            self, content: Vector | graphql.NearVector | AnyDict, **options: Unpack[SearchOptions[_Vector]]
        ) -> Self: ...
        @overload
        def with_near_text(
            self,
            content: Sequence[str] | graphql.NearText | AnyDict,
            *,
            _: Computed = COMPUTED,
            **options: Unpack[SearchOptions[_Vector | Computed]],
        ) -> Self: ...
        @overload
        def with_near_text(
            self, content: Sequence[str] | graphql.NearText | AnyDict, **options: Unpack[SearchOptions[_Vector]]
        ) -> Self: ...
        @overload
        def with_near_object(
            self, content: Neighbor, *, _: Computed = COMPUTED, **options: Unpack[SearchOptions[_Vector | Computed]]
        ) -> Self: ...
        @overload
        def with_near_object(self, content: Neighbor, **options: Unpack[SearchOptions[_Vector]]) -> Self: ...
        @overload
        def with_near_image(
            self,
            content: Media | AnyDict,
            encode: bool = True,
            *,
            _: Computed = COMPUTED,
            **options: Unpack[SearchOptions[_Vector | Computed]],
        ) -> Self: ...
        @overload
        def with_near_image(
            self, content: Media | AnyDict, encode: bool = True, **options: Unpack[SearchOptions[_Vector]]
        ) -> Self: ...
        @overload
        def with_hybrid(
            self,
            query: str,
            alpha: float | None = None,
            vector: Vector | None = None,
            properties: Sequence[str | Sized[_Class]] | None = None,
            fusion_type: HybridFusion | graphql.FusionType | _Other | None = None,
            **options: Unpack[HybridOptions[_Vector, _Other]],
        ) -> Self: ...
        @overload
        def with_hybrid(
            self,
            query: str,
            alpha: float | None = None,
            vector: Vector | None = None,
            properties: Sequence[str | Sized[_Class]] | None = None,
            fusion_type: HybridFusion | graphql.FusionType | _Other | Computed | None = None,
            *,
            _: Computed = COMPUTED,
            __: Computed = COMPUTED,
            ___: Computed = COMPUTED,
            **options: Unpack[HybridOptions[_Vector | Computed, _Other]],
        ) -> Self: ...
        @overload
        def with_consistency_level(self, consistency_level: dicts.Level | _Other) -> Self: ...
        @overload
        def with_consistency_level(
            self,
            consistency_level: Computed,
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
            grouped_properties: Sequence[str | Filterable[_Class]] | None = None,
            *,
            provider: Provider | _Other | None = None,
            model: str | None = None,
            options: AnyDict | None = None,
        ) -> Self: ...
        @overload
        def with_generate(
            self,
            single_prompt: str | None = None,
            grouped_task: str | None = None,
            grouped_properties: Sequence[str | Filterable[_Class]] | None = None,
            *,
            provider: Computed | None,
            model: str | None = None,
            options: AnyDict | None = None,
            _: Computed = COMPUTED,
            __: Computed = COMPUTED,
            ___: Computed = COMPUTED,
        ) -> Self: ...

# Only the stubs that version 0.4.0 generated use the rest.

class NeedsTenant(Generic[_Row]): ...

UncheckedNameOrWrongDict: TypeAlias = Unchecked

_State = TypeVar("_State", bound=TenantMissing)

GetObjects = TypeAliasType(
    "GetObjects", TypedGet[_Class, _Vector, _Row, Never, _State], type_params=(_State, _Class, _Vector, _Row)
)
AggregateObjects = TypeAliasType(
    "AggregateObjects", TypedAggregate[_Class, _Vector, _State], type_params=(_State, _Class, _Vector)
)
AsyncGetObjects = TypeAliasType(
    "AsyncGetObjects", AsyncTypedGet[_Class, _Vector, _Row, Never, _State], type_params=(_State, _Class, _Vector, _Row)
)
AsyncAggregateObjects = TypeAliasType(
    "AsyncAggregateObjects", AsyncTypedAggregate[_Class, _Vector, _State], type_params=(_State, _Class, _Vector)
)
