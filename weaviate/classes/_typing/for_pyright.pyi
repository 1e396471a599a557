"""The types of `by_checker.pyi` for pyright and basedpyright.

pyright solves `Computed` with one constraint for a literal and with another for a `str`. So an overload refuses a
literal if it also gives the variable a `str`. It has two ways to do that:

* A protocol, as in `ComputedDict`, takes the `str` from the result of `__repr__`. That fails for a string, because
  pyright forgets its literal before it matches a protocol.
* The keyword `_1: Computed = COMPUTED`, which no program passes. pyright doesn't complete it, as it would `_`.

An overload can't have both. After the keyword, pyright would infer the keys of a written dict as `str`.
"""

# mypy: ignore-errors
# pyright: reportInvalidTypeVarUse=false, reportIncompatibleMethodOverride=false, reportOverlappingOverload=false
# pyright: reportIncompatibleVariableOverride=false
# ruff: noqa: PYI001, PYI011

from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import (
    Any,
    Generic,
    Literal,
    LiteralString,
    Never,
    Protocol,
    TypeAlias,
    TypeAliasType,
    TypedDict,
    TypeVar,
    overload,
)

from weaviate_graphql.arguments import AdditionalTypo, Operands, Values

from weaviate.classes._typing.checks import Method, Unchecked, Widens
from weaviate.classes._typing.tenancy import MultiTenant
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

# If only some overloads return `Never`, pyright checks each call once more, to see if it returns. That takes time, and
# the types that it infers for the arguments there replace those that the other members of the union need.
NoResult = TypeVar("NoResult", bound=Never, default=Never)

# pyright asks a descriptor for `__call__` only in a call, which then must fit the union `_T_co`. In signature help, and
# if the method is passed as a value, it uses the descriptor's own `__call__`. Each subclass has a real method there.
# `_U_co` is the check for a tenant, and `_T_contra` has the classes that need none on this client.
class InCalls(Generic[_T_co, _U_co, _T_contra]):
    @overload
    def __get__(self: InCalls[Any, Any, MultiTenant], instance: object, owner: object, /) -> _T_co: ...
    @overload
    def __get__(self, instance: object, owner: object, /) -> _T_co | _U_co: ...

class Checked(Method, Generic[_T_co]):
    __call__: _T_co

class Also(Checked[_T_co]): ...
class Table(Checked[_T_co]): ...

# Strings

class _NoStr: ...  # or pyright would widen this constraint to the last

Computed = TypeVar("Computed", Unchecked, LiteralString | ConsistencyLevel | _NoStr, str)
Unlisted = TypeVar("Unlisted", Unchecked, LiteralString | ConsistencyLevel | _NoStr, str)
COMPUTED: str
AnyArgument: TypeAlias = Never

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

# Arguments of overloads without the keyword. pyright reports the last of the overloads that fit equally well, so one
# for written arguments must follow.

class _Printable(Protocol[_T_co]):
    def __repr__(self) -> _T_co: ...

class _Dict(_Printable[_U_co], Protocol[_T, _U_co]):
    def keys(self) -> Iterable[_T]: ...
    def __getitem__(self, key: _T, /) -> object: ...

class _Collection(SequenceNotStr[_T_co], _Printable[_U_co], Protocol[_T_co, _U_co]): ...

class _Sequence(_Printable[_U_co], Protocol[_T_co, _U_co]):
    def __iter__(self) -> Iterator[_T_co]: ...
    def count(self, item: Any, /) -> int: ...

ComputedDict: TypeAlias = _Dict[_T, _T]
ComputedDictsOr: TypeAlias = _Collection[Mapping[_T, object] | _U, _T]
ComputedNamesOr: TypeAlias = _Collection[_T | _U | Literal[0], _T]

# pyright solves the variables of a TypedDict on their own, so these need `Computed` itself.
class FilterWithComputedOperator(Values, Generic[Computed]):
    path: _Sequence[str, Computed]
    operator: Computed

class OperandsWithComputedOperator(TypedDict, Generic[Computed]):
    operands: _Sequence[Mapping[str, object], Computed]
    operator: Computed

class SortWithComputedOrder(TypedDict, Generic[Computed]):
    path: _Sequence[str, Computed]
    order: Computed

# Responses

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

# pyright infers a list again for each row in which it has another type, and for a typed class it tries all rows of the
# table that has the results. So those rows take all written names, and the table `_Selections` checks them.
_Written: TypeAlias = LiteralString | Unchecked | LinkTo
WrittenNames = TypeAliasType("WrittenNames", Sequence[_Written] | _Written | None, type_params=(_T,))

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

CombinedState = TypeAliasType("CombinedState", _T, type_params=(_T,))

# Error messages

Rough: TypeAlias = Never

class AClassThatFitsTheOtherArguments: ...  # editors would offer a literal

UnknownClassOrWrongProperties: TypeAlias = AClassThatFitsTheOtherArguments

class UnknownClassOrWrongPropertiesOrNoTenant: ...
