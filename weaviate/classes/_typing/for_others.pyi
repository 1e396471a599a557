"""The types of `by_checker.pyi` for ty and pyrefly. These can't tell what is computed, so the types take both."""

# mypy: ignore-errors
# pyright: reportInvalidTypeVarUse=false, reportIncompatibleMethodOverride=false
# ruff: noqa: PYI001

from collections.abc import Mapping, Sequence
from typing import Any, Generic, Never, Protocol, TypeAlias, TypeAliasType, TypedDict, TypeVar

from weaviate_graphql.arguments import AdditionalText

from weaviate.classes._typing.checks import Unchecked, Widens
from weaviate.classes.record import A
from weaviate.classes.strict import Added, Of, Tagged
from weaviate.gql.get import LinkTo
from weaviate.types import SequenceNotStr

_T = TypeVar("_T")
_U = TypeVar("_U")
_T_co = TypeVar("_T_co", covariant=True)
_Name = TypeVar("_Name", bound=str)
_Owner = TypeVar("_Owner")
_Tag = TypeVar("_Tag")
_Row = TypeVar("_Row")
_Result = TypeVar("_Result")

ByChecker = TypeAliasType("ByChecker", _T, type_params=(_T, _U))

NoResult: TypeAlias = Never

class Also(Any, Generic[_T_co]):  # as a subclass of `Any`, it fits every `Callable`
    __call__: _T_co

class Table(Also[_T_co]): ...

# Strings

Computed: TypeAlias = str
Unlisted: TypeAlias = Unchecked
COMPUTED: str
AnyArgument: TypeAlias = Any

class Variable(Generic[_T]): ...  # `Computed` takes a `str` already

# Lists and dicts

BuiltDict: TypeAlias = Mapping[_T, object]
BuiltNames: TypeAlias = SequenceNotStr[_T | LinkTo]
BuiltPath: TypeAlias = Sequence[str]

# Parts of dicts

Untyped: TypeAlias = Mapping[str, object]
ComputedFilter: TypeAlias = Never

class WithOperator(TypedDict, Generic[_T, _U]):
    operator: str

class WithOrder(TypedDict, Generic[_T, _U]):
    order: str

class Only(dict[str, Any], Generic[_Name, _T]):
    def __getitem__(self, key: str, /) -> _T: ...

# Selections

Result = TypeVar("Result", default=A)  # ty can't compute a selection, so its result is the plain class

NameSelection: TypeAlias = Sequence[_T] | _T | None
WrittenNames: TypeAlias = NameSelection[_T | LinkTo | AdditionalText]
ItemList: TypeAlias = Sequence[Tagged[_Owner, _Tag]]
Additions: TypeAlias = (
    Sequence[Added[_Tag, Widens[_Row, Of[_Tag], _Result]]] | Added[_Tag, Widens[_Row, Of[_Tag], _Result]]
)

class HasOwner(Protocol[_T_co]): ...

# The state of a `TypedGet[Article]` is `Any`, which would make the overloads of `multi_get` ambiguous.
CombinedState = TypeAliasType("CombinedState", Never, type_params=(_T,))

# Error messages

Rough: TypeAlias = Never
UnknownClassOrWrongProperties: TypeAlias = Never

class UnknownClassOrWrongPropertiesOrNoTenant: ...
