"""The types of `by_checker.pyi` for mypy.

mypy infers a written list or dict from its context, which allows no name here. It distinguishes a literal from a `str`
only through `Variable`, which has no effect inside a list.
"""

# mypy: disable-error-code="override"
# pyright: reportInvalidTypeVarUse=false, reportIncompatibleMethodOverride=false, reportGeneralTypeIssues=false
# ruff: noqa: PYI001

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Generic, Literal, Never, Protocol, TypeAlias, TypeAliasType, TypedDict, TypeVar

from weaviate_graphql.arguments import AdditionalText, AdditionalTypo, Sort

from weaviate.classes._typing.checks import Unchecked, Widens
from weaviate.classes.strict import Added, Of, Tagged
from weaviate.gql.get import LinkTo

_T = TypeVar("_T")
_U = TypeVar("_U")
_T_co = TypeVar("_T_co", covariant=True)
_T_contra = TypeVar("_T_contra", contravariant=True)
_Name = TypeVar("_Name", bound=str)
_Owner = TypeVar("_Owner")
_Tag = TypeVar("_Tag")
_Row = TypeVar("_Row")
_Result = TypeVar("_Result")

ByChecker = TypeAliasType("ByChecker", _U, type_params=(_T, _U))

NoResult: TypeAlias = Never

# mypy takes a union of callables for a `Callable`. In a wrapper, they would not work with `functools.partial`.
Also = TypeAliasType("Also", _T, type_params=(_T,))
Table = TypeAliasType("Table", _T, type_params=(_T,))

# Strings

Computed = Unchecked
Unlisted = Unchecked
AnyArgument: TypeAlias = Never
COMPUTED: Any

class _OwnClass(Protocol[_T_co]):
    @property  # type: ignore[misc]
    def __class__(self) -> type[_T_co]: ...
    def casefold(self) -> str: ...

# Beside `Literal[0]`, mypy solves the variable with the literal of a written string. The class of that string is
# `str`, which is not a subtype of the literal. So only a string of the type `str` fits.
Variable: TypeAlias = _OwnClass[_T] | Literal[0]

# Each string fits `Variable[NoTypo]`, except the literals that solve the variable with its first constraint.
NoTypo = TypeVar("NoTypo", AdditionalTypo, str)

# Lists and dicts

class _Dict(Protocol[_T_contra, _T_co]):
    def __getitem__(self, key: _T_contra, /) -> object: ...
    def keys(self) -> Iterable[str]: ...

class _List(Protocol[_T_contra, _T_co]):
    def append(self, name: _T_contra, /) -> None: ...

# From 2.5 on, mypy also infers from the items, unless the context is a recursive alias.
BuiltDict: TypeAlias = _Dict[_T, BuiltDict[_T]]
BuiltNames: TypeAlias = _List[_T, BuiltNames[_T]]
BuiltNamesOr: TypeAlias = _List[_T, BuiltNamesOr[_T, _U]]
BuiltPath: TypeAlias = _List[Unchecked, BuiltPath]

# mypy rejects `{"a": 1, **more}` as a TypedDict. Without a context, it infers `dict[str, Any]` if `more` has that type,
# and only a dict with values of the type `Any` fits this bound.
Unpacked = TypeVar("Unpacked", bound=Mapping[str, Never])

# Parts of dicts

Untyped: TypeAlias = Never  # beside anything but TypedDicts, mypy no longer names a wrong key
ComputedFilter: TypeAlias = Never  # mypy names a wrong path only if the keys fit a single TypedDict
AnySort: TypeAlias = Sort[str]  # mypy can't tell a misspelled name from a variable, and users choose the order

# `_U` is a free variable. mypy solves it with a literal only if `Variable` is in the body of the TypedDict.
class WithOperator(TypedDict, Generic[_T, _U]):
    operator: Variable[_U]

class WithOrder(TypedDict, Generic[_T, _U]):
    order: Variable[_U]

class Only(dict[str, Any], Generic[_Name, _T]):
    # With overloads, mypy would describe all of `_T` for each one that doesn't fit.
    def __getitem__(self, key: _Name, /) -> _T: ...

# Selections

Result = TypeVar("Result")

NameSelection: TypeAlias = Sequence[_T] | _T | None
WrittenNames: TypeAlias = Sequence[_T | LinkTo | AdditionalText] | _T | LinkTo | AdditionalText | None
ItemList: TypeAlias = Sequence[Tagged[_Owner, _Tag]]
Additions: TypeAlias = (
    Sequence[Added[_Tag, Widens[_Row, Of[_Tag], _Result]]] | Added[_Tag, Widens[_Row, Of[_Tag], _Result]]
)

class HasOwner(Protocol[_T_co]): ...

CombinedState = TypeAliasType("CombinedState", _T, type_params=(_T,))

# Error messages. If no overload fits, mypy names the wrong argument only of the first one that fits roughly.

Rough: TypeAlias = Sequence[Never]  # a string fits it roughly

# No dict roughly fits a TypedDict, but it fits the bound of these variables. mypy can't choose between the two, so it
# solves both as `Never`, and then checks the dict against the TypedDict alone.
Either = TypeVar("Either", bound=Mapping[Never, Never])
Or = TypeVar("Or", bound=Mapping[Never, Never])

class _Object(Protocol[_T_co]):
    def __tenant__(self) -> _T_co: ...

# These take nothing. A string, a class or an object fits them roughly, and the message has their text.
_AddTenant: TypeAlias = Literal["(add tenant= for a multi-tenant class, or use client.with_options(tenant=...))"]
ClassNeedsTenant: TypeAlias = _AddTenant | Rough | type[Never]
ObjectNeedsTenant: TypeAlias = _AddTenant | _Object[Never]
UnknownClassOrWrongProperties: TypeAlias = Literal["(a class that fits the other arguments)"] | Rough | type[Never]

UnknownClassOrWrongPropertiesOrNoTenant: TypeAlias = Literal[
    "(a class that fits the other arguments, and tenant= if it is multi-tenant)"
]
