"""The query builders of `TypedClient`. At run time, they are the usual ones."""

# These classes take less than their bases, on purpose.
# mypy: disable-error-code="override, misc"
# pyright: reportIncompatibleMethodOverride=false, reportIncompatibleVariableOverride=false, reportRedeclaration=false
# pyright: reportInvalidTypeVarUse=false, reportGeneralTypeIssues=false, reportOverlappingOverload=false

from collections.abc import Mapping, Sequence
from typing import Any, Generic, Literal, Never, Protocol, Self, TypeAlias, TypeVar, Unpack, overload

from weaviate_graphql import types as graphql

from weaviate.aio.query import AsyncAggregateBuilder, AsyncGetBuilder
from weaviate.aio.typed_queries import AsyncTypedAggregate, AsyncTypedGet
from weaviate.classes import checked_dicts as dicts
from weaviate.classes.expressions import Condition, Filterable, ListExpression, Ordering, Selectable, TextExpression
from weaviate.classes.queries import Aggregated, TypedAggregate, TypedGet
from weaviate.classes.record import Model, Ref
from weaviate.gql.aggregate import AggregateBuilder
from weaviate.gql.get import AdditionalProperties, GetBuilder, HybridFusion
from weaviate.gql.searches import Media, SearchOptions
from weaviate.types import UUID, AnyDict, Vector

class TenantMissing:
    """The class is multi-tenant: add `with_tenant` or `tenant=`, or use `client.with_options(tenant=...)`."""

class Ready(TenantMissing):
    """There is a tenant, or the class needs none."""

class NeedsTenant(Generic[_Other]):
    """Appears in the error for a call that names a multi-tenant class and no tenant."""

class UncheckedNameOrWrongDict:
    """Stands for `unchecked(name)`, a computed class name. pyright also reports it for a wrong dict in a write."""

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
_Other = TypeVar("_Other")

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
_TextOf: TypeAlias = TextExpression[_Class] | ListExpression[_Class, str]

MYPY = False  # mypy takes this name for True

# If no overload fits, mypy names the wrong argument only of one that fits roughly, and no dict roughly fits a
# TypedDict. It does fit the bound of these variables. mypy can't choose between the two, so it solves both as `Never`,
# and then checks the dict against the TypedDict alone. `self: OnlyMypy` hides such overloads from pyright and editors.
Either = TypeVar("Either", bound=Mapping[Never, Never])  # noqa: PYI001 - generated stubs use it
Or = TypeVar("Or", bound=Mapping[Never, Never])  # noqa: PYI001 - generated stubs use it

if MYPY:
    class OnlyMypy(Protocol): ...

else:
    class OnlyMypy: ...

_MypySelf = TypeVar("_MypySelf", bound=OnlyMypy)

FittingClass: TypeAlias = Literal["(a class that fits the other arguments, and tenant= if it is multi-tenant)"]

class _Filters(Generic[_Where, _Unfit]):
    if MYPY:  # it names the wrong key or value only without overloads, and if the union has nothing but TypedDicts
        def with_where(self, content: _Where) -> Self: ...
    else:
        @overload
        def with_where(self, content: _Where) -> Self: ...
        @overload
        def with_where(self, content: _Unfit) -> Self: ...

# A dict has an overload of its own, the last one, whose errors pyright reports.

class _Searches(Generic[_Vector]):
    @overload
    def with_near_vector(self, content: Vector, **options: Unpack[SearchOptions[_Vector]]) -> Self: ...
    @overload
    def with_near_vector(
        self, content: dicts.NearVector[_Vector], **options: Unpack[SearchOptions[_Vector]]
    ) -> Self: ...
    @overload
    def with_near_vector(
        self: _MypySelf, content: dicts.NearVector[_Vector] | Either | Or, **options: Unpack[SearchOptions[_Vector]]
    ) -> _MypySelf: ...
    @overload
    def with_near_text(self, content: Sequence[str], **options: Unpack[SearchOptions[_Vector]]) -> Self: ...
    @overload
    def with_near_text(self, content: dicts.NearText[_Vector], **options: Unpack[SearchOptions[_Vector]]) -> Self: ...
    @overload
    def with_near_text(
        self: _MypySelf, content: dicts.NearText[_Vector] | Either | Or, **options: Unpack[SearchOptions[_Vector]]
    ) -> _MypySelf: ...
    @overload
    def with_near_object(self, content: UUID, **options: Unpack[SearchOptions[_Vector]]) -> Self: ...
    @overload
    def with_near_object(
        self, content: dicts.NearObject[_Vector], **options: Unpack[SearchOptions[_Vector]]
    ) -> Self: ...
    @overload
    def with_near_object(
        self: _MypySelf, content: dicts.NearObject[_Vector] | Either | Or, **options: Unpack[SearchOptions[_Vector]]
    ) -> _MypySelf: ...
    @overload
    def with_near_image(
        self, content: Media, encode: bool = True, **options: Unpack[SearchOptions[_Vector]]
    ) -> Self: ...
    @overload
    def with_near_image(
        self, content: dicts.NearImage[_Vector], encode: bool = True, **options: Unpack[SearchOptions[_Vector]]
    ) -> Self: ...
    @overload
    def with_near_image(
        self: _MypySelf,
        content: dicts.NearImage[_Vector] | Either | Or,
        encode: bool = True,
        **options: Unpack[SearchOptions[_Vector]],
    ) -> _MypySelf: ...

class _TypedSearches(_Searches[_Vector], Generic[_Class, _Vector]):
    def with_where(self, content: Condition[_Class] | None) -> Self: ...
    def with_near_object(
        self, content: dicts.NearObject[_Vector] | UUID | Model | Ref[Model], **options: Unpack[SearchOptions[_Vector]]
    ) -> Self: ...

class _GetClauses(Generic[_Text, _Keywords, _Vector]):
    def with_bm25(
        self,
        query: str,
        properties: Sequence[_Keywords] | None = None,
        *,
        search_operator: graphql.SearchOperator | None = None,
    ) -> Self: ...
    def with_hybrid(
        self,
        query: str,
        alpha: float | None = None,
        vector: Vector | None = None,
        properties: Sequence[_Keywords] | None = None,
        fusion_type: HybridFusion | graphql.FusionType | None = None,
        **options: Unpack[dicts.HybridOptions[_Vector]],
    ) -> Self: ...
    def with_ask(self, content: graphql.Ask) -> Self: ...
    def with_consistency_level(self, consistency_level: dicts.Level) -> Self: ...
    def with_rerank(self, property: _Text, query: str | None = None) -> Self: ...

class _PropertyClauses(Generic[_Other]):
    def with_group_by(self, properties: Sequence[_Other], groups: int, objects_per_group: int) -> Self: ...
    def with_generate(
        self,
        single_prompt: str | None = None,
        grouped_task: str | None = None,
        grouped_properties: Sequence[_Other] | None = None,
        *,
        provider: Provider | None = None,
        model: str | None = None,
        options: AnyDict | None = None,
    ) -> Self: ...

class _AggregateClauses(Generic[_Other, _Keywords, _Vector]):
    def with_group_by_filter(self, properties: Sequence[_Other]) -> Self: ...
    def with_bm25(
        self,
        query: str,
        properties: Sequence[_Keywords] | None = None,
        *,
        search_operator: graphql.SearchOperator | None = None,
    ) -> Self: ...
    def with_hybrid(
        self,
        query: str,
        alpha: float | None = None,
        vector: Vector | None = None,
        properties: Sequence[_Keywords] | None = None,
        **options: Unpack[dicts.HybridOptions[_Vector]],
    ) -> Self: ...

class _ByName(
    _Filters[_Where, _Unfit],
    _Searches[_Vector],
    _GetClauses[_Text, _Keywords, _Vector],
    _PropertyClauses[_Property],
    Generic[_Where, _Unfit, _Property, _Sort, _Text, _Keywords, _Vector],
):
    @overload
    def with_sort(self, content: Sequence[_Sort]) -> Self: ...
    @overload
    def with_sort(self, content: _Sort) -> Self: ...
    @overload
    def with_sort(self: _MypySelf, content: _Sort | Either | Or) -> _MypySelf: ...
    def with_additional(self, properties: _Additional) -> Self: ...

class _ByClass(
    _TypedSearches[_Class, _Vector],
    _GetClauses[_TextOf[_Class], _TextOf[_Class] | str, _Vector],
    _PropertyClauses[Filterable[_Class]],
):
    def with_sort(self, content: Ordering[_Class] | Sequence[Ordering[_Class]]) -> Self: ...
    def with_additional(self, properties: Selectable[_Class] | Sequence[Selectable[_Class]] | _Additional) -> Self: ...

class Get(
    _ByName[_Where, _Unfit, _Property, _Sort, _Text, _Keywords, _Vector],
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
    _Filters[_Where, _Unfit],
    _Searches[_Vector],
    _AggregateClauses[_Property, _Keywords, _Vector],
    AggregateBuilder,
    Generic[_State_co, _Name, _Row, _Where, _Unfit, _Property, _Keywords, _Vector],
):
    def with_tenant(
        self, tenant: str
    ) -> Aggregate[Ready, _Name, _Row, _Where, _Unfit, _Property, _Keywords, _Vector]: ...
    def do(
        self: Aggregate[Ready, Any, Any, Any, Any, Any, Any, Any],
    ) -> dicts.Response[Literal["Aggregate"], _Name, _Row]: ...

class GetObjects(_ByClass[_Class, _Vector], TypedGet[_Class, _Vector, _Row], Generic[_State_co, _Class, _Vector, _Row]):
    def with_tenant(self, tenant: str) -> GetObjects[Ready, _Class, _Vector, _Row]: ...
    def into(self, result_class: type[_Other]) -> GetObjects[_State_co, _Class, _Vector, _Other]: ...
    def do(self: GetObjects[Ready, Any, Any, Any]) -> list[_Row]: ...

class AggregateObjects(
    _TypedSearches[_Class, _Vector],
    _AggregateClauses[Filterable[_Class], _TextOf[_Class] | str, _Vector],
    TypedAggregate[_Class, _Vector],
    Generic[_State_co, _Class, _Vector],
):
    def with_tenant(self, tenant: str) -> AggregateObjects[Ready, _Class, _Vector]: ...
    def do(self: AggregateObjects[Ready, Any, Any]) -> list[Aggregated[_Class]]: ...

class AsyncGet(
    _ByName[_Where, _Unfit, _Property, _Sort, _Text, _Keywords, _Vector],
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
    _Filters[_Where, _Unfit],
    _Searches[_Vector],
    _AggregateClauses[_Property, _Keywords, _Vector],
    AsyncAggregateBuilder,
    Generic[_State_co, _Name, _Row, _Where, _Unfit, _Property, _Keywords, _Vector],
):
    def with_tenant(
        self, tenant: str
    ) -> AsyncAggregate[Ready, _Name, _Row, _Where, _Unfit, _Property, _Keywords, _Vector]: ...
    async def do(
        self: AsyncAggregate[Ready, Any, Any, Any, Any, Any, Any, Any],
    ) -> dicts.Response[Literal["Aggregate"], _Name, _Row]: ...

class AsyncGetObjects(
    _ByClass[_Class, _Vector], AsyncTypedGet[_Class, _Vector, _Row], Generic[_State_co, _Class, _Vector, _Row]
):
    def with_tenant(self, tenant: str) -> AsyncGetObjects[Ready, _Class, _Vector, _Row]: ...
    def into(self, result_class: type[_Other]) -> AsyncGetObjects[_State_co, _Class, _Vector, _Other]: ...
    async def do(self: AsyncGetObjects[Ready, Any, Any, Any]) -> list[_Row]: ...

class AsyncAggregateObjects(
    _TypedSearches[_Class, _Vector],
    _AggregateClauses[Filterable[_Class], _TextOf[_Class] | str, _Vector],
    AsyncTypedAggregate[_Class, _Vector],
    Generic[_State_co, _Class, _Vector],
):
    def with_tenant(self, tenant: str) -> AsyncAggregateObjects[Ready, _Class, _Vector]: ...
    async def do(self: AsyncAggregateObjects[Ready, Any, Any]) -> list[Aggregated[_Class]]: ...
