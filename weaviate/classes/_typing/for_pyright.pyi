"""The types of `by_checker.pyi` for pyright and basedpyright.

An overload with `Computed` has the keyword `_: Computed = COMPUTED`, which no program passes. pyright solves the
variable with one constraint for a literal and with another for a `str`, and the default fits only the latter.
"""

# mypy: ignore-errors
# pyright: reportInvalidTypeVarUse=false, reportIncompatibleMethodOverride=false, reportOverlappingOverload=false
# ruff: noqa: PYI001, PYI011

from collections.abc import Iterator, Mapping
from typing import Any, Generic, Literal, LiteralString, Never, Protocol, TypeAlias, TypedDict, TypeVar, overload

from typing_extensions import TypeAliasType
from weaviate_graphql.arguments import AdditionalTypo, Operands, Values

from weaviate.classes._typing.checks import Unchecked, Widens
from weaviate.classes.strict import Added, Of, Tagged
from weaviate.data.replication import ConsistencyLevel
from weaviate.gql.get import LinkTo
from weaviate.types import SequenceNotStr

_T = TypeVar("_T")
_U = TypeVar("_U")
_T_co = TypeVar("_T_co", covariant=True)
_U_co = TypeVar("_U_co", covariant=True)
_T_contra = TypeVar("_T_contra", contravariant=True)
_Name = TypeVar("_Name", bound=str)
_Owner = TypeVar("_Owner")
_Tag = TypeVar("_Tag")
_Row = TypeVar("_Row")
_Result = TypeVar("_Result")

ByChecker = TypeAliasType("ByChecker", _T, type_params=(_T, _U))

# Strings

class _NoStr: ...  # or pyright would widen this constraint to the last

Computed = TypeVar("Computed", Unchecked, LiteralString | ConsistencyLevel | _NoStr, str)
COMPUTED: str

class Variable(Generic[_T]): ...  # `Computed` takes a `str` already

NoTypo = TypeVar("NoTypo", AdditionalTypo | _NoStr, str)

# Lists and dicts. Beside `Literal[0]`, pyright keeps the literals of a written list.

class _Path(Protocol[_T_co, _T_contra]):
    def __iter__(self) -> Iterator[_T_co]: ...
    def remove(self, name: _T_contra, /) -> None: ...

BuiltDict: TypeAlias = Mapping[_T, object]
BuiltNames: TypeAlias = SequenceNotStr[_T | LinkTo | Literal[0]]
BuiltNamesOr: TypeAlias = SequenceNotStr[_T | _U | Literal[0]]
BuiltPath: TypeAlias = _Path[str | Literal[0], str]

class _Twice(Protocol[_T_co, _U_co]):
    """A sequence whose items have both types. pyright infers the items of a written list from the first."""

    def __iter__(self) -> Iterator[_T_co]: ...
    def __reversed__(self) -> Iterator[_U_co]: ...

class _Declared(_Twice[_T_co, _U_co], Protocol[_T_co, _U_co, _T]):
    """The same with an invariant parameter. Beside that, pyright does not narrow the items of a written list."""

# Parts of dicts. Inside a TypedDict, `Computed` has no effect on a list or a dict.

Untyped: TypeAlias = Mapping[str, Never]  # `dict[str, Any]` fits
AnySort: TypeAlias = Never

class _ComputedPath(Values):
    path: BuiltPath
    operator: str

class _BuiltOperands(TypedDict):
    operator: str
    operands: _Declared[object, Mapping[str, object], Any]

class _OperandVariables(Operands):
    operands: list[_Declared[object, str, Any]]

ComputedFilter: TypeAlias = _ComputedPath | _BuiltOperands | _OperandVariables

class WithOperator(TypedDict, Generic[_T, _U]):
    operator: _T

class WithOrder(TypedDict, Generic[_T, _U]):
    order: _T

class Only(dict[str, Any], Generic[_Name, _T]):
    @overload
    def __getitem__(self, key: Computed, /, *, _: Computed = COMPUTED) -> _T: ...
    @overload
    def __getitem__(self, key: _Name, /) -> _T: ...

# Selections

Result = TypeVar("Result")

# Editors offer the names of all overloads together, so this type hides them. A single name and None have their own
# overloads: with a union, pyright takes four times as long for each call.
NameSelection: TypeAlias = _Twice[str | LinkTo | Literal[0], _T]

# After an argument with an `Any` inside, as in `Article[Any]`, pyright goes on to try the overloads of all classes.
# Beside an invariant parameter, a written list gets the declared type of its items, with `_Owner` from `HasOwner`.
class _Items(Protocol[_T_co, _T]):
    def __iter__(self) -> Iterator[_T_co]: ...
    def __reversed__(self) -> Iterator[object]: ...

class _NoList(Generic[_Owner, _Tag]): ...  # pyright collects the tags only in a union

ItemList: TypeAlias = _Items[Tagged[_Owner, _Tag], None] | _NoList[_Owner, _Tag]

class HasOwner(Protocol[_T_co]):
    def __default__(self) -> _T_co: ...

# With `_Twice`, pyright collects all tags before it computes the result.
Additions: TypeAlias = (
    _Twice[Added[_Tag, object], Added[object, Widens[_Row, Of[_Tag], _Result]]]
    | Added[_Tag, Widens[_Row, Of[_Tag], _Result]]
)

# Error messages

Rough: TypeAlias = Never

class UnknownClassOrWrongPropertiesOrNoTenant: ...  # editors would offer a literal
