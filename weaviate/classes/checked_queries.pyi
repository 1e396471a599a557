"""The names that the stubs of 0.4.0 to 0.6.0 use as `queries`. Add none here."""

# pyright: reportRedeclaration=false, reportInvalidTypeVarUse=false, reportWildcardImportFromLibrary=false
# pyright: reportAssignmentType=false
# ruff: noqa: F403, PYI001

from collections.abc import Mapping
from typing import Generic, Literal, Never, Protocol, TypeAlias, TypeVar

from typing_extensions import TypeAliasType

from weaviate._compat.released_clauses import Aggregate as Aggregate
from weaviate._compat.released_clauses import AsyncAggregate as AsyncAggregate
from weaviate._compat.released_clauses import AsyncGet as AsyncGet
from weaviate._compat.released_clauses import Get as Get
from weaviate.aio.typed_queries import AsyncTypedAggregate, AsyncTypedGet
from weaviate.classes._typing.by_checker import NameSelection
from weaviate.classes._typing.by_checker import Rough as Rough
from weaviate.classes._typing.by_checker import (
    UnknownClassOrWrongPropertiesOrNoTenant as UnknownClassOrWrongPropertiesOrNoTenant,
)
from weaviate.classes._typing.checks import Checks as Checks
from weaviate.classes._typing.checks import LenientClassNames as LenientClassNames
from weaviate.classes._typing.checks import LenientNames as LenientNames
from weaviate.classes._typing.checks import Names as Names
from weaviate.classes._typing.checks import Unchecked
from weaviate.classes._typing.queries import *
from weaviate.classes._typing.queries import TenantMissing as TenantMissing
from weaviate.classes.queries import TypedAggregate, TypedGet
from weaviate.classes.record import Model, VectorNames
from weaviate.types import ClassName

_Class = TypeVar("_Class", bound=Model)
_Vector = TypeVar("_Vector", bound=str)
_Row = TypeVar("_Row")

class NoTenant:
    """The class is multi-tenant: add `tenant=`, or use `client.with_options(tenant=...)`."""

NO_TENANT: NoTenant

Either = TypeVar("Either", bound=Mapping[Never, Never])
Or = TypeVar("Or", bound=Mapping[Never, Never])
FittingClass: TypeAlias = Literal["(a class that fits the other arguments, and tenant= if it is multi-tenant)"]
Selection: TypeAlias = NameSelection[_Row]

MYPY = False  # mypy takes this name for True
TYPE_CHECKING_WITH_PYREFLY = False  # pyrefly reads both branches, and takes this name for True

# As the type of `self`, `OnlyMypy` and `OnlyPyright` hide an overload from the other checker.
if MYPY:
    if not TYPE_CHECKING_WITH_PYREFLY:
        class _Nothing(Generic[_Row]): ...
        ClassOf: TypeAlias = ClassName | _Nothing[_Row]
        TenantOf: TypeAlias = NoTenant | _Nothing[_Row]

        class OnlyMypy(Protocol): ...
        class OnlyPyright: ...

else:
    ClassOf: TypeAlias = _Row
    TenantOf: TypeAlias = _Row

    class OnlyMypy: ...
    class OnlyPyright(Protocol): ...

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
