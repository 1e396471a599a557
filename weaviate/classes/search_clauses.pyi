"""The filters and vector searches of all queries, as type checkers see them.

The first overloads of a clause are for queries without checks, such as those of a plain client. The others read what
they take from `self` (see `checks.pyi`). Some are for computed arguments (see `computed.pyi`), and some for written
ones, whose errors are the useful ones. pyright reports the last overload with the fewest wrong arguments, so some of
the former have three keywords. A computed list has an overload of its own, because beside a `Sequence`, mypy would
take a written list for one.

Overloads whose `self` has `checks.LenientClass` accept more on a typed class without `--strict`.
"""

# These classes take less than their bases, on purpose.
# mypy: disable-error-code="override, misc, overload-cannot-match, overload-overlap"
# pyright: reportIncompatibleMethodOverride=false, reportRedeclaration=false, reportInvalidTypeVarUse=false
# pyright: reportGeneralTypeIssues=false, reportOverlappingOverload=false, reportInvalidTypeArguments=false
# ruff: noqa: PYI001, PYI011

from collections.abc import Mapping, Sequence
from typing import Any, Generic, Never, Self, TypeAlias, TypeVar, Unpack, overload

from weaviate_graphql import types as graphql

from weaviate.aio.typed_queries import AsyncTypedAggregate, AsyncTypedGet
from weaviate.classes import checked_dicts as dicts
from weaviate.classes import checks
from weaviate.classes.checks import MypyQuery, Query
from weaviate.classes.computed import COMPUTED, BuiltDict, Computed, Unpacked
from weaviate.classes.queries import TypedAggregate, TypedGet
from weaviate.gql.builder import ClassQuery
from weaviate.gql.searches import Media, SearchOptions
from weaviate.types import UUID, AnyDict, Vector

_Answer = TypeVar("_Answer")
_VectorName = TypeVar("_VectorName", bound=str)

# What the clauses of a typed class take beside names and dicts. In a query by name, these are `Never`.
_Condition = TypeVar("_Condition")
_Neighbor = TypeVar("_Neighbor")

# What a clause reads from `self`
_Self = TypeVar("_Self")
_Dict = TypeVar("_Dict")
_Where = TypeVar("_Where")
_Unfit = TypeVar("_Unfit")
_Vector = TypeVar("_Vector", bound=str)

_Same = TypeVar("_Same")
"""`Never`, except where `clauses_by_name.pyi` gives mypy the type of `self` through it."""

_String = TypeVar("_String")
MypyLenient: TypeAlias = MypyQuery[_Self, checks.LenientClass, object]

# If no overload fits, mypy names the wrong argument only of the first that fits roughly, and no dict roughly fits a
# TypedDict. It does fit the bound of these variables. mypy can't choose between the two, so it solves both as `Never`,
# and then checks the dict against the TypedDict alone.
Either = TypeVar("Either", bound=Mapping[Never, Never])
Or = TypeVar("Or", bound=Mapping[Never, Never])

# A query without checks. As a variable, it keeps its type in generic functions. pyright ignores a protocol as a bound.
_NoChecks: TypeAlias = checks.Checks[checks.Nothing, checks.Nothing]
WithoutChecks: TypeAlias = (
    TypedGet[Any, Any, Any, Any, Any, _NoChecks]
    | AsyncTypedGet[Any, Any, Any, Any, Any, _NoChecks]
    | TypedAggregate[Any, Any, Any, _NoChecks]
    | AsyncTypedAggregate[Any, Any, Any, _NoChecks]
)
_Lenient = TypeVar("_Lenient", bound=WithoutChecks)

MYPY = False  # mypy takes this name for True

if MYPY:
    Rough: TypeAlias = Sequence[Never]  # a string fits it roughly
else:
    Rough: TypeAlias = Never

class SearchClauses(ClassQuery[_Answer, _VectorName], Generic[_Answer, _VectorName, _Condition, _Neighbor, _Same]):
    def __same__(self) -> Self: ...
    @overload
    def with_where(self: _Lenient, content: _Condition | graphql.Where | AnyDict | None) -> _Lenient: ...
    @overload
    def with_where(
        self: Query[_Self, checks.TakesWhere[_Where, _Unfit], object], content: _Condition
    ) -> _Self | _Same: ...
    @overload
    def with_where(
        self: Query[_Self, checks.TakesWhere[_Where, _Unfit], object], content: _Where | None
    ) -> _Self | _Same: ...
    @overload
    def with_where(
        self: MypyQuery[_Self, checks.TakesWhere[_Where, _Unfit], object], content: _Where | Either | Or
    ) -> _Self | _Same: ...
    @overload
    def with_where(
        self: Query[_Self, checks.TakesWhere[_Where, _Unfit], object],
        content: BuiltDict[Computed] | None,
        *,
        _: Computed = COMPUTED,
    ) -> _Self | _Same: ...
    @overload
    def with_where(
        self: Query[_Self, checks.TakesWhere[_Where, _Unfit], object],
        content: dicts.FilterWithOperator[Computed, _String],
        *,
        _: Computed = COMPUTED,
    ) -> _Self | _Same: ...
    @overload
    def with_where(
        self: Query[_Self, checks.LenientClass, object],
        content: dicts.OperandsWithOperator[Computed, _String],
        *,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> _Self | _Same: ...
    @overload
    def with_where(self: Query[_Self, checks.TakesWhere[_Where, _Unfit], object], content: _Unfit) -> _Self | _Same: ...
    @overload
    def with_where(self: MypyLenient[_Self], content: Unpacked) -> _Self | _Same: ...
    @overload
    def and_where(self: _Lenient, content: _Condition | graphql.Where | AnyDict | None) -> _Lenient: ...
    @overload
    def and_where(
        self: Query[_Self, checks.TakesWhere[_Where, _Unfit], object], content: _Condition
    ) -> _Self | _Same: ...
    @overload
    def and_where(
        self: Query[_Self, checks.TakesWhere[_Where, _Unfit], object], content: _Where | None
    ) -> _Self | _Same: ...
    @overload
    def and_where(
        self: MypyQuery[_Self, checks.TakesWhere[_Where, _Unfit], object], content: _Where | Either | Or
    ) -> _Self | _Same: ...
    @overload
    def and_where(
        self: Query[_Self, checks.TakesWhere[_Where, _Unfit], object],
        content: BuiltDict[Computed] | None,
        *,
        _: Computed = COMPUTED,
    ) -> _Self | _Same: ...
    @overload
    def and_where(
        self: Query[_Self, checks.TakesWhere[_Where, _Unfit], object],
        content: dicts.FilterWithOperator[Computed, _String],
        *,
        _: Computed = COMPUTED,
    ) -> _Self | _Same: ...
    @overload
    def and_where(
        self: Query[_Self, checks.LenientClass, object],
        content: dicts.OperandsWithOperator[Computed, _String],
        *,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> _Self | _Same: ...
    @overload
    def and_where(self: Query[_Self, checks.TakesWhere[_Where, _Unfit], object], content: _Unfit) -> _Self | _Same: ...
    @overload
    def and_where(self: MypyLenient[_Self], content: Unpacked) -> _Self | _Same: ...
    @overload
    def with_near_vector(
        self: checks.PyrightQuery[_Lenient],
        content: Vector | graphql.NearVector | AnyDict,
        *,
        _: Computed = COMPUTED,
        **options: Unpack[SearchOptions[_VectorName | Computed]],
    ) -> _Lenient: ...
    @overload
    def with_near_vector(
        self: _Lenient, content: Vector | graphql.NearVector | AnyDict, **options: Unpack[SearchOptions[_VectorName]]
    ) -> _Lenient: ...
    @overload
    def with_near_vector(
        self: MypyQuery[_Self, object, checks.TakesNearVector[_Dict, _Vector]],
        content: _Dict | Either | Or,
        **options: Unpack[SearchOptions[_Vector]],
    ) -> _Self | _Same: ...
    @overload
    def with_near_vector(
        self: Query[_Self, object, checks.TakesNearVector[_Dict, _Vector]],
        content: Vector,
        **options: Unpack[SearchOptions[_Vector]],
    ) -> _Self | _Same: ...
    @overload
    def with_near_vector(
        self: Query[_Self, object, checks.TakesNearVector[_Dict, _Vector]],
        content: Vector | BuiltDict[Computed],
        *,
        _: Computed = COMPUTED,
        **options: Unpack[SearchOptions[_Vector | Computed]],
    ) -> _Self | _Same: ...
    @overload
    def with_near_vector(
        self: Query[_Self, object, checks.TakesNearVector[_Dict, _Vector]],
        content: _Dict,
        **options: Unpack[SearchOptions[_Vector]],
    ) -> _Self | _Same: ...
    @overload
    def with_near_vector(
        self: MypyQuery[_Self, checks.LenientClass, checks.TakesNearVector[_Dict, _Vector]],
        content: Unpacked,
        **options: Unpack[SearchOptions[_Vector]],
    ) -> _Self | _Same: ...
    @overload
    def with_near_text(
        self: checks.PyrightQuery[_Lenient],
        content: Sequence[str] | graphql.NearText | AnyDict,
        *,
        _: Computed = COMPUTED,
        **options: Unpack[SearchOptions[_VectorName | Computed]],
    ) -> _Lenient: ...
    @overload
    def with_near_text(
        self: _Lenient,
        content: Sequence[str] | graphql.NearText | AnyDict,
        **options: Unpack[SearchOptions[_VectorName]],
    ) -> _Lenient: ...
    @overload
    def with_near_text(
        self: MypyQuery[_Self, object, checks.TakesNearText[_Dict, _Vector]],
        content: _Dict | Either | Or,
        **options: Unpack[SearchOptions[_Vector]],
    ) -> _Self | _Same: ...
    @overload
    def with_near_text(
        self: Query[_Self, object, checks.TakesNearText[_Dict, _Vector]],
        content: Sequence[str],
        **options: Unpack[SearchOptions[_Vector]],
    ) -> _Self | _Same: ...
    @overload
    def with_near_text(
        self: Query[_Self, object, checks.TakesNearText[_Dict, _Vector]],
        content: Sequence[str] | BuiltDict[Computed],
        *,
        _: Computed = COMPUTED,
        **options: Unpack[SearchOptions[_Vector | Computed]],
    ) -> _Self | _Same: ...
    @overload
    def with_near_text(
        self: Query[_Self, object, checks.TakesNearText[_Dict, _Vector]],
        content: _Dict,
        **options: Unpack[SearchOptions[_Vector]],
    ) -> _Self | _Same: ...
    @overload
    def with_near_text(
        self: MypyQuery[_Self, checks.LenientClass, checks.TakesNearText[_Dict, _Vector]],
        content: Unpacked,
        **options: Unpack[SearchOptions[_Vector]],
    ) -> _Self | _Same: ...
    @overload
    def with_near_object(
        self: checks.PyrightQuery[_Lenient],
        content: UUID | _Neighbor | graphql.NearObject | AnyDict,
        *,
        _: Computed = COMPUTED,
        **options: Unpack[SearchOptions[_VectorName | Computed]],
    ) -> _Lenient: ...
    @overload
    def with_near_object(
        self: _Lenient,
        content: UUID | _Neighbor | graphql.NearObject | AnyDict,
        **options: Unpack[SearchOptions[_VectorName]],
    ) -> _Lenient: ...
    @overload
    def with_near_object(
        self: MypyQuery[_Self, object, checks.TakesNearObject[_Dict, _Vector]],
        content: _Dict | Either | Or,
        **options: Unpack[SearchOptions[_Vector]],
    ) -> _Self | _Same: ...
    @overload
    def with_near_object(
        self: Query[_Self, object, checks.TakesNearObject[_Dict, _Vector]],
        content: UUID | _Neighbor,
        **options: Unpack[SearchOptions[_Vector]],
    ) -> _Self | _Same: ...
    @overload
    def with_near_object(
        self: Query[_Self, object, checks.TakesNearObject[_Dict, _Vector]],
        content: UUID | _Neighbor | BuiltDict[Computed],
        *,
        _: Computed = COMPUTED,
        **options: Unpack[SearchOptions[_Vector | Computed]],
    ) -> _Self | _Same: ...
    @overload
    def with_near_object(
        self: Query[_Self, object, checks.TakesNearObject[_Dict, _Vector]],
        content: _Dict,
        **options: Unpack[SearchOptions[_Vector]],
    ) -> _Self | _Same: ...
    @overload
    def with_near_object(
        self: MypyQuery[_Self, checks.LenientClass, checks.TakesNearObject[_Dict, _Vector]],
        content: Unpacked,
        **options: Unpack[SearchOptions[_Vector]],
    ) -> _Self | _Same: ...
    @overload
    def with_near_image(
        self: checks.PyrightQuery[_Lenient],
        content: Media | AnyDict,
        encode: bool = True,
        *,
        _: Computed = COMPUTED,
        **options: Unpack[SearchOptions[_VectorName | Computed]],
    ) -> _Lenient: ...
    @overload
    def with_near_image(
        self: _Lenient, content: Media | AnyDict, encode: bool = True, **options: Unpack[SearchOptions[_VectorName]]
    ) -> _Lenient: ...
    @overload
    def with_near_image(
        self: MypyQuery[_Self, object, checks.TakesNearImage[_Dict, _Vector]],
        content: _Dict | Either | Or,
        encode: bool = True,
        **options: Unpack[SearchOptions[_Vector]],
    ) -> _Self | _Same: ...
    @overload
    def with_near_image(
        self: Query[_Self, object, checks.TakesNearImage[_Dict, _Vector]],
        content: Media,
        encode: bool = True,
        **options: Unpack[SearchOptions[_Vector]],
    ) -> _Self | _Same: ...
    @overload
    def with_near_image(
        self: Query[_Self, object, checks.TakesNearImage[_Dict, _Vector]],
        content: Media | BuiltDict[Computed],
        encode: bool = True,
        *,
        _: Computed = COMPUTED,
        **options: Unpack[SearchOptions[_Vector | Computed]],
    ) -> _Self | _Same: ...
    @overload
    def with_near_image(
        self: Query[_Self, object, checks.TakesNearImage[_Dict, _Vector]],
        content: _Dict,
        encode: bool = True,
        **options: Unpack[SearchOptions[_Vector]],
    ) -> _Self | _Same: ...
    @overload
    def with_near_image(
        self: MypyQuery[_Self, checks.LenientClass, checks.TakesNearImage[_Dict, _Vector]],
        content: Unpacked,
        encode: bool = True,
        **options: Unpack[SearchOptions[_Vector]],
    ) -> _Self | _Same: ...
