"""The clauses of `get`, as type checkers see them. `search_clauses.pyi` explains the overloads."""

# These classes take less than their bases, on purpose.
# mypy: disable-error-code="override, misc, overload-cannot-match, overload-overlap"
# pyright: reportIncompatibleMethodOverride=false, reportRedeclaration=false, reportInvalidTypeVarUse=false
# pyright: reportGeneralTypeIssues=false, reportOverlappingOverload=false, reportInvalidTypeArguments=false
# ruff: noqa: PYI011

from collections.abc import Mapping, Sequence
from typing import Any, Generic, Literal, Self, TypeAlias, TypeVar, Unpack, overload

from weaviate_graphql import types as graphql

from weaviate.classes import checked_dicts as dicts
from weaviate.classes import checks
from weaviate.classes import selected_queries as selected
from weaviate.classes.checks import MypyGenerates, MypyQuery, Query
from weaviate.classes.computed import COMPUTED, BuiltDict, BuiltNamesOr, Computed, NoTypo, Unpacked, Variable
from weaviate.classes.record import Model
from weaviate.classes.search_clauses import Either, MypyLenient, Or, Rough, SearchClauses, WithoutChecks
from weaviate.gql.get import AdditionalProperties, GetQuery, HybridFusion
from weaviate.gql.searches import HybridOptions
from weaviate.types import AnyDict, SequenceNotStr, Vector

_Answer = TypeVar("_Answer")
_VectorName = TypeVar("_VectorName", bound=str)
_Other = TypeVar("_Other", bound=str)

# What the clauses of a typed class take beside names and dicts. In a query by name, these are `Never`.
_Condition = TypeVar("_Condition")
_Neighbor = TypeVar("_Neighbor")
_Searched = TypeVar("_Searched")
_Filterable = TypeVar("_Filterable")
_Ordering = TypeVar("_Ordering")
_Additional = TypeVar("_Additional")

# What a clause reads from `self`
_Self = TypeVar("_Self")
_Name = TypeVar("_Name")
_Object = TypeVar("_Object")
_Dict = TypeVar("_Dict")
_Sort = TypeVar("_Sort")
_Keywords = TypeVar("_Keywords")
_Targets = TypeVar("_Targets")
_Search = TypeVar("_Search")
_Operator = TypeVar("_Operator")
_Fusion = TypeVar("_Fusion")
_Provider = TypeVar("_Provider")
_Vector = TypeVar("_Vector", bound=str)
_Class = TypeVar("_Class", bound=Model)
_Row = TypeVar("_Row")
_Text = TypeVar("_Text", bound=str)
_State = TypeVar("_State")
_Checks = TypeVar("_Checks")

_Same = TypeVar("_Same")
"""`Never`, except where `clauses_by_name.pyi` gives mypy the type of `self` through it."""

_String = TypeVar("_String")

_Fields: TypeAlias = (
    AdditionalProperties | Mapping[_Object, Sequence[str]] | tuple[Mapping[_Object, Sequence[str]], AnyDict]
)

_Lenient = TypeVar("_Lenient", bound=WithoutChecks)

class GetClauses(
    SearchClauses[_Answer, _VectorName, _Condition, _Neighbor, _Same],
    GetQuery[_Answer, _VectorName],
    Generic[_Answer, _VectorName, _Other, _Condition, _Neighbor, _Searched, _Filterable, _Ordering, _Additional, _Same],
):
    def __added__(self) -> Self: ...
    def __generated__(self) -> Self: ...
    def __reranked__(self) -> Self: ...
    @overload
    def with_sort(
        self: _Lenient,
        content: _Ordering | Sequence[_Ordering] | graphql.Sort | AnyDict | Sequence[graphql.Sort | AnyDict],
    ) -> _Lenient: ...
    @overload
    def with_sort(
        self: Query[_Self, checks.TakesSort[_Sort], object],
        content: Sequence[_Sort | _Ordering | dicts.ComputedSort | dicts.Untyped] | _Ordering | dicts.ComputedSort,
    ) -> _Self | _Same: ...
    @overload
    def with_sort(
        self: MypyQuery[_Self, checks.TakesSort[_Sort], object], content: _Sort | Either | Or
    ) -> _Self | _Same: ...
    @overload
    def with_sort(
        self: Query[_Self, checks.TakesSort[_Sort], object],
        content: BuiltDict[Computed] | Sequence[BuiltDict[Computed] | _Ordering],
        *,
        _: Computed = COMPUTED,
    ) -> _Self | _Same: ...
    @overload
    def with_sort(
        self: Query[_Self, checks.TakesSort[_Sort], object],
        content: dicts.SortWithOrder[Computed, _String],
        *,
        _: Computed = COMPUTED,
    ) -> _Self | _Same: ...
    @overload
    def with_sort(self: Query[_Self, checks.TakesSort[_Sort], object], content: _Sort) -> _Self | _Same: ...
    @overload
    def with_sort(self: MypyLenient[_Self], content: Unpacked) -> _Self | _Same: ...
    @overload
    def with_sort(
        self: MypyLenient[_Self], content: Sequence[_Ordering | dicts.AnySort | dicts.ComputedOrder[str]]
    ) -> _Self | _Same: ...
    @overload
    def with_additional(
        self: selected.SelectedGet[_Class, _Vector, _Row, _Text, _State, _Checks],
        properties: selected.Additions[selected.Tag, _Row, selected.Result],
    ) -> selected.SelectedGet[_Class, _Vector, selected.Result, _Text, _State, _Checks]: ...
    @overload
    def with_additional(
        self: selected.AsyncSelectedGet[_Class, _Vector, _Row, _Text, _State, _Checks],
        properties: selected.Additions[selected.Tag, _Row, selected.Result],
    ) -> selected.AsyncSelectedGet[_Class, _Vector, selected.Result, _Text, _State, _Checks]: ...
    @overload
    def with_additional(self: checks.SelectedAdds[_Self], properties: Any) -> _Self | _Same: ...
    @overload
    def with_additional(self: _Lenient, properties: Any) -> _Lenient: ...
    @overload
    def with_additional(
        self: checks.Adds[_Self, object, checks.TakesAdditional[_Name, _Object]],
        properties: _Name | _Additional | list[_Name | _Additional] | _Fields[_Object],
    ) -> _Self | _Same: ...
    @overload
    def with_additional(
        self: checks.Adds[_Self, object, checks.TakesAdditional[_Name, _Object]],
        properties: Computed | Variable[_String],
        *,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> _Self | _Same: ...
    @overload
    def with_additional(
        self: checks.Adds[_Self, object, checks.TakesAdditional[_Name, _Object]],
        properties: BuiltNamesOr[Computed, _Additional] | BuiltDict[Computed],
        *,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> _Self | _Same: ...
    @overload
    def with_additional(
        self: checks.Adds[_Self, object, checks.TakesAdditional[_Name, _Object]],
        properties: Sequence[_Additional],
        *,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> _Self | _Same: ...
    @overload
    def with_additional(
        self: checks.Adds[_Self, checks.LenientClass, object],
        properties: dicts.ByChecker[NoTypo, Variable[NoTypo]],
        *,
        _: NoTypo = COMPUTED,
        __: NoTypo = COMPUTED,
        ___: NoTypo = COMPUTED,
    ) -> _Self | _Same: ...
    @overload
    def with_additional(
        self: checks.Adds[_Self, checks.LenientClass, object],
        properties: SequenceNotStr[str | _Additional] | _Fields[str],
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
        fusion_type: HybridFusion | graphql.FusionType | _Other | None = None,
        **options: Unpack[HybridOptions[_VectorName, _Other]],
    ) -> _Lenient: ...
    @overload
    def with_hybrid(
        self: checks.PyrightQuery[_Lenient],
        query: str,
        alpha: float | None = None,
        vector: Vector | None = None,
        properties: Sequence[str | _Searched] | None = None,
        fusion_type: HybridFusion | graphql.FusionType | _Other | Computed | None = None,
        *,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
        **options: Unpack[HybridOptions[_VectorName | Computed, _Other]],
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
        fusion_type: HybridFusion | _Fusion | Computed | None = None,
        *,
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
        fusion_type: HybridFusion | _Fusion | Computed | None = None,
        *,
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
        fusion_type: HybridFusion | _Fusion | None = None,
        *,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
        **options: Unpack[dicts.HybridOptions[_Vector, _Targets, _Search, dicts.SearchWithOperator[Computed, _String]]],
    ) -> _Self | _Same: ...
    @overload
    def with_ask(self: _Lenient, content: graphql.Ask | AnyDict) -> _Lenient: ...
    @overload
    def with_ask(
        self: MypyQuery[_Self, object, checks.TakesAsk[_Dict]], content: _Dict | Either | Or
    ) -> _Self | _Same: ...
    @overload
    def with_ask(
        self: Query[_Self, object, checks.TakesAsk[_Dict]], content: BuiltDict[Computed], *, _: Computed = COMPUTED
    ) -> _Self | _Same: ...
    @overload
    def with_ask(self: Query[_Self, object, checks.TakesAsk[_Dict]], content: _Dict) -> _Self | _Same: ...
    @overload
    def with_ask(self: MypyLenient[_Self], content: Unpacked) -> _Self | _Same: ...
    @overload
    def with_consistency_level(self, consistency_level: dicts.Level | _Other | Rough) -> Self: ...
    @overload
    def with_consistency_level(
        self, consistency_level: Computed, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED
    ) -> Self: ...
    @overload
    def with_rerank(
        self: checks.SelectedReranks[_Self], property: str | _Filterable, query: str | None = None
    ) -> _Self | _Same: ...
    @overload
    def with_rerank(self: _Lenient, property: str | _Filterable, query: str | None = None) -> _Lenient: ...
    @overload
    def with_rerank(
        self: checks.Reranks[_Self, checks.TakesText[_Name], object],
        property: _Name | _Filterable | Rough,
        query: str | None = None,
    ) -> _Self | _Same: ...
    @overload
    def with_rerank(
        self: checks.Reranks[_Self, checks.TakesText[_Name], object],
        property: Computed | Variable[_String],
        query: str | None = None,
        *,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> _Self | _Same: ...
    @overload
    def with_group_by(
        self: _Lenient, properties: Sequence[str | _Filterable], groups: int, objects_per_group: int
    ) -> _Lenient: ...
    @overload
    def with_group_by(
        self: Query[_Self, checks.TakesProperty[_Name], object],
        properties: Sequence[_Name | _Filterable],
        groups: int,
        objects_per_group: int,
    ) -> _Self | _Same: ...
    @overload
    def with_group_by(
        self: Query[_Self, checks.TakesProperty[_Name], object],
        properties: BuiltNamesOr[Computed, _Filterable],
        groups: int,
        objects_per_group: int,
        *,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> _Self | _Same: ...
    @overload
    def with_generate(
        self: checks.SelectedGenerates[_Self],
        single_prompt: str | None = None,
        grouped_task: str | None = None,
        grouped_properties: Sequence[str | _Filterable] | None = None,
        *,
        provider: dicts.Provider | str | None = None,
        model: str | None = None,
        options: AnyDict | None = None,
    ) -> _Self | _Same: ...
    @overload
    def with_generate(
        self: _Lenient,
        single_prompt: str | None = None,
        grouped_task: str | None = None,
        grouped_properties: Sequence[str | _Filterable] | None = None,
        *,
        provider: dicts.Provider | _Other | None = None,
        model: str | None = None,
        options: AnyDict | None = None,
    ) -> _Lenient: ...
    @overload
    def with_generate(
        self: checks.PyrightQuery[_Lenient],
        single_prompt: str | None = None,
        grouped_task: str | None = None,
        grouped_properties: Sequence[str | _Filterable] | None = None,
        *,
        provider: Computed | None,
        model: str | None = None,
        options: AnyDict | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> _Lenient: ...
    @overload
    def with_generate(
        self: checks.Generates[_Self, checks.TakesProperty[_Name], checks.TakesProvider[_Provider, _Dict]],
        single_prompt: str | None = None,
        grouped_task: str | None = None,
        grouped_properties: Sequence[_Name | _Filterable] | None = None,
        *,
        provider: _Provider | Rough | None = None,
        model: str | None = None,
        options: _Dict | None = None,
    ) -> _Self | _Same: ...
    @overload
    def with_generate(
        self: checks.Generates[_Self, checks.TakesProperty[_Name], checks.TakesProvider[_Provider, _Dict]],
        single_prompt: str | None = None,
        grouped_task: str | None = None,
        grouped_properties: Sequence[_Name | _Filterable] | None = None,
        *,
        provider: _Provider | Computed | None = None,
        model: str | None = None,
        options: _Dict | BuiltDict[Computed] | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> _Self | _Same: ...
    @overload
    def with_generate(
        self: checks.Generates[_Self, checks.TakesProperty[_Name], checks.TakesProvider[_Provider, _Dict]],
        single_prompt: str | None = None,
        grouped_task: str | None = None,
        grouped_properties: BuiltNamesOr[Computed, _Filterable] | None = None,
        *,
        provider: _Provider | Computed | None = None,
        model: str | None = None,
        options: _Dict | BuiltDict[Computed] | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> _Self | _Same: ...
    @overload
    def with_generate(
        self: MypyGenerates[_Self, checks.LenientProperty[_Name], checks.TakesProvider[_Provider, _Dict]],
        single_prompt: str | None = None,
        grouped_task: str | None = None,
        grouped_properties: Sequence[_Name | _Filterable] | None = None,
        *,
        provider: _Provider | Computed | None = None,
        model: str | None = None,
        options: Unpacked,
    ) -> _Self | _Same: ...
    @overload
    def with_argument(self: _Lenient, name: str, value: Any) -> _Lenient: ...
    @overload
    def with_argument(
        self: Query[_Self, object, checks.TakesGetArgument[_Name]],
        name: _Name | Literal["boost", "mmr"] | Rough,
        value: Any,
    ) -> _Self | _Same: ...
    @overload
    def with_argument(
        self: Query[_Self, object, checks.TakesGetArgument[_Name]],
        name: Computed | Variable[_String],
        value: Any,
        *,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> _Self | _Same: ...
