"""Types that take what a program computes, and refuse what it writes out, so that other overloads check that.

An overload with `Computed` has the keyword `_: Computed = COMPUTED`, which no program passes. pyright solves the
variable with one constraint for a literal and with another for a `str`, and the default fits only the latter.
mypy infers a written list or dict from its context, which allows no name here. It distinguishes a literal from a `str`
only through `Variable`, which has no effect inside a list.

If a checker comes to solve these in another way, it misses mistakes; right programs still pass.
"""

# pyright: reportRedeclaration=false, reportInvalidTypeVarUse=false, reportAssignmentType=false
# ruff: noqa: PYI001

from collections.abc import Iterable, Iterator, Mapping
from typing import Any, Generic, Literal, LiteralString, Never, Protocol, TypeAlias, TypeVar

from weaviate_graphql.arguments import AdditionalTypo

from weaviate.data.replication import ConsistencyLevel
from weaviate.gql.get import LinkTo
from weaviate.types import SequenceNotStr

_T = TypeVar("_T")
_T_co = TypeVar("_T_co", covariant=True)
_Item_co = TypeVar("_Item_co", covariant=True)
_T_contra = TypeVar("_T_contra", contravariant=True)
_Expression = TypeVar("_Expression")

class Unchecked(str):
    """Only the result of `unchecked(name)` is one."""

    __slots__ = ()

class _Built(Protocol[_T_co, _Item_co, _T]):  # type: ignore[misc]  # with an invariant one, items are not narrowed
    def __iter__(self) -> Iterator[_T_co]: ...
    def __reversed__(self) -> Iterator[_Item_co]: ...

# Inside a TypedDict, `Computed` has no effect. There, pyright infers the items of a written list or dict from the first
# parameter of a protocol, so that they fail its second.
FilterVariable: TypeAlias = _Built[object, str, Any]
ListVariable: TypeAlias = _Built[object, Mapping[str, object], Any]

# mypy rejects `{"a": 1, **more}` as a TypedDict. Without a context, it infers `dict[str, Any]` if `more` has that type,
# and only a dict with values of the type `Any` fits this bound.
Unpacked = TypeVar("Unpacked", bound=Mapping[str, Never])

MYPY = False  # mypy takes this name for True

if MYPY:
    Computed = Unchecked
    COMPUTED: Any

    class _Dict(Protocol[_T_contra, _T_co]):
        def __getitem__(self, key: _T_contra, /) -> object: ...
        def keys(self) -> Iterable[str]: ...

    class _List(Protocol[_T_contra, _T_co]):
        def append(self, name: _T_contra, /) -> None: ...

    # From 2.5 on, mypy also infers from the items, unless the context is a recursive alias.
    BuiltDict: TypeAlias = _Dict[_T, BuiltDict[_T]]
    BuiltNames: TypeAlias = _List[_T, BuiltNames[_T]]
    BuiltNamesOr: TypeAlias = _List[_T, BuiltNamesOr[_T, _Expression]]
    BuiltPath: TypeAlias = _List[Unchecked, BuiltPath]
    Untyped: TypeAlias = Never  # beside anything but TypedDicts, mypy no longer names a wrong key

    class _OwnClass(Protocol[_T_co]):
        @property  # type: ignore[misc]
        def __class__(self) -> type[_T_co]: ...  # type: ignore[override]
        def casefold(self) -> str: ...

    # Beside `Literal[0]`, mypy solves the variable with the literal of a written string. The class of that string is
    # `str`, which is not a subtype of the literal. So only a string of the type `str` fits.
    Variable: TypeAlias = _OwnClass[_T] | Literal[0]

    # Each string fits `Variable[NoTypo]`, except the literals that solve the variable with its first constraint.
    NoTypo = TypeVar("NoTypo", AdditionalTypo, str)

else:
    class _NoStr: ...  # or pyright would widen this constraint to the last

    Computed = TypeVar("Computed", Unchecked, LiteralString | ConsistencyLevel | _NoStr, str)
    COMPUTED: str

    class _Path(Protocol[_T_co, _T_contra]):
        def __iter__(self) -> Iterator[_T_co]: ...
        def remove(self, name: _T_contra, /) -> None: ...

    # Beside `Literal[0]`, pyright keeps the literals of a written list.
    BuiltDict: TypeAlias = Mapping[_T, object]
    BuiltNames: TypeAlias = SequenceNotStr[_T | LinkTo | Literal[0]]
    BuiltNamesOr: TypeAlias = SequenceNotStr[_T | _Expression | Literal[0]]
    BuiltPath: TypeAlias = _Path[str | Literal[0], str]
    Untyped: TypeAlias = Mapping[str, Never]  # `dict[str, Any]` fits

    class Variable(Generic[_T]): ...  # `Computed` takes a `str` already

    NoTypo = TypeVar("NoTypo", AdditionalTypo | _NoStr, str)
