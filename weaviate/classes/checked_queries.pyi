"""The query builders of `TypedClient` for names and dicts. At run time, they are the usual ones."""

# These classes take less than their bases, on purpose.
# mypy: disable-error-code="override, misc, assignment"
# pyright: reportIncompatibleMethodOverride=false, reportIncompatibleVariableOverride=false, reportRedeclaration=false
# pyright: reportInvalidTypeVarUse=false, reportGeneralTypeIssues=false
# pyright: reportInvalidTypeArguments=false, reportAssignmentType=false

from collections.abc import Iterator, Sequence
from typing import Any, Generic, Literal, Never, Protocol, TypeAlias, TypeVar

from typing_extensions import TypeAliasType

from weaviate.aio.query import AsyncAggregateBuilder, AsyncGetBuilder
from weaviate.aio.typed_queries import AsyncTypedAggregate, AsyncTypedGet
from weaviate.classes import checked_dicts as dicts
from weaviate.classes.aggregate_clauses import AggregateClauses
from weaviate.classes.checked_clauses import GetClauses
from weaviate.classes.checks import AdditionalOf
from weaviate.classes.checks import Checks as Checks
from weaviate.classes.checks import LenientClassNames as LenientClassNames
from weaviate.classes.checks import LenientNames as LenientNames
from weaviate.classes.checks import Names as Names
from weaviate.classes.clauses_by_name import AggregateClausesByName, GetClausesByName
from weaviate.classes.computed import Unchecked
from weaviate.classes.expressions import Condition, Filterable, Ordering, Sized
from weaviate.classes.queries import Aggregated, TypedAggregate, TypedAggregateQuery, TypedGet, TypedGetQuery
from weaviate.classes.record import Model, Ref, VectorNames
from weaviate.classes.released_queries import Aggregate as Aggregate
from weaviate.classes.released_queries import AsyncAggregate as AsyncAggregate
from weaviate.classes.released_queries import AsyncGet as AsyncGet
from weaviate.classes.released_queries import Get as Get
from weaviate.classes.search_clauses import Either as Either
from weaviate.classes.search_clauses import Or as Or
from weaviate.classes.search_clauses import Rough as Rough
from weaviate.gql.aggregate import AggregateBuilder
from weaviate.gql.get import GetBuilder, LinkTo
from weaviate.types import ClassName, JsonObject

class TenantMissing:
    """The class is multi-tenant: add `with_tenant` or `tenant=`, or use `client.with_options(tenant=...)`."""

class Ready(TenantMissing):
    """There is a tenant, or the class needs none."""

class UnknownClassOrProperty:
    """The result of `get` with a name that the schema or this class lacks."""

_State_co = TypeVar("_State_co", bound=TenantMissing, covariant=True)
_Class = TypeVar("_Class", bound=Model)
_Name = TypeVar("_Name", bound=str)
_Vector = TypeVar("_Vector", bound=str)
_Row = TypeVar("_Row")
_Other = TypeVar("_Other", bound=str)
_Written_co = TypeVar("_Written_co", covariant=True)
_Allowed_co = TypeVar("_Allowed_co", covariant=True)
_Checks_co = TypeVar("_Checks_co", covariant=True)

class CheckedClass(Protocol[_Class, _Vector, _Checks_co]):
    """A typed class, with the types of its clauses."""

    def __vector_names__(self) -> VectorNames[_Class, _Vector]: ...
    def __checks__(self) -> _Checks_co: ...

class CheckedClassWithTenants(CheckedClass[_Class, _Vector, _Checks_co], Protocol):
    """A multi-tenant class."""

    def __tenant__(self) -> str: ...

class NeedsNoTenant(Protocol):
    """An object that is not known to be of a multi-tenant class."""

    def __tenant__(self) -> None: ...

MYPY = False  # mypy takes this name for True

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
    class OnlyPyright: ...
    Selection: TypeAlias = Sequence[_Row] | _Row | None
    UnknownClassOrWrongPropertiesOrNoTenant = FittingClass

else:
    ClassOf: TypeAlias = _Row
    TenantOf: TypeAlias = _Row

    class OnlyMypy: ...  # as the type of `self`, it hides an overload from pyright and editors
    class OnlyPyright(Protocol): ...

    class _Names(Protocol[_Written_co, _Allowed_co]):
        def __iter__(self) -> Iterator[_Written_co]: ...
        def __reversed__(self) -> Iterator[_Allowed_co]: ...

    # Editors offer the names of all overloads together, so this type hides them. The items of a written list are
    # inferred from the first parameter, which keeps literals.
    # A single name and None have their own overloads: with a union, pyright takes four times as long for each call.
    Selection: TypeAlias = _Names[str | LinkTo | Literal[0], _Row]

    class UnknownClassOrWrongPropertiesOrNoTenant: ...  # editors would offer a literal

class GetByName(GetClausesByName, GetBuilder, Generic[_State_co, _Name, _Row, _Checks_co]):
    def __checks__(self) -> _Checks_co: ...
    def with_tenant(self, tenant: str) -> GetByName[Ready, _Name, _Row, _Checks_co]: ...
    def with_alias(self, alias: str) -> GetByName[_State_co, Any, _Row, _Checks_co]: ...
    def do(self: GetByName[Ready, Any, Any, Any]) -> dicts.Response[Literal["Get"], _Name, _Row]: ...

class AggregateByName(AggregateClausesByName, AggregateBuilder, Generic[_State_co, _Name, _Row, _Checks_co]):
    def __checks__(self) -> _Checks_co: ...
    def with_tenant(self, tenant: str) -> AggregateByName[Ready, _Name, _Row, _Checks_co]: ...
    def do(self: AggregateByName[Ready, Any, Any, Any]) -> dicts.Response[Literal["Aggregate"], _Name, _Row]: ...

class AsyncGetByName(GetClausesByName, AsyncGetBuilder, Generic[_State_co, _Name, _Row, _Checks_co]):
    def __checks__(self) -> _Checks_co: ...
    def with_tenant(self, tenant: str) -> AsyncGetByName[Ready, _Name, _Row, _Checks_co]: ...
    def with_alias(self, alias: str) -> AsyncGetByName[_State_co, Any, _Row, _Checks_co]: ...
    async def do(self: AsyncGetByName[Ready, Any, Any, Any]) -> dicts.Response[Literal["Get"], _Name, _Row]: ...

class AsyncAggregateByName(AggregateClausesByName, AsyncAggregateBuilder, Generic[_State_co, _Name, _Row, _Checks_co]):
    def __checks__(self) -> _Checks_co: ...
    def with_tenant(self, tenant: str) -> AsyncAggregateByName[Ready, _Name, _Row, _Checks_co]: ...
    async def do(
        self: AsyncAggregateByName[Ready, Any, Any, Any],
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

class TypedClauses(
    GetClauses[
        list[_Row],
        _Vector,
        _Other,
        Condition[_Class],
        Model | Ref[Any],
        Sized[_Class],
        Filterable[_Class],
        Ordering[_Class] | dicts.AnySort,
        AdditionalOf[_Class],
        Never,
    ],
    TypedGetQuery[_Class, _Vector, _Row, _Other],
    Generic[_Class, _Vector, _Row, _Other],
): ...
class TypedAggregateClauses(
    AggregateClauses[list[Aggregated[_Class]], _Vector, Condition[_Class], Model | Ref[Any], Filterable[_Class], Never],
    TypedAggregateQuery[_Class, _Vector],
    Generic[_Class, _Vector],
): ...

# For the stubs that versions 0.4.0 and 0.5.0 generated

class ClassWithTenants(Protocol[_Class, _Vector]):
    def __tenant__(self) -> str: ...
    def __vector_names__(self) -> VectorNames[_Class, _Vector]: ...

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
