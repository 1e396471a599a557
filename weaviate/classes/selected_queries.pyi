"""Queries for the classes of `--strict` modules. At run time, they are the usual ones. `strict.pyi` explains the tags.

They are subclasses, since an overload for a `TypedGet` with such rows would also match `TypedGet[Any]` in generic code.
The clauses in `checked_clauses.pyi` that select more ask them for their result.
`_Row_co` is covariant, so that `query = query.with_generate(...)` passes.
"""

# mypy: disable-error-code="override, misc, type-var, overload-overlap"
# pyright: reportIncompatibleMethodOverride=false, reportInvalidTypeVarUse=false, reportInvalidTypeArguments=false
# pyright: reportOverlappingOverload=false, reportGeneralTypeIssues=false, reportMissingModuleSource=false
# pyright: reportRedeclaration=false
# ruff: noqa: PYI001

from collections.abc import Iterator, Sequence
from typing import Generic, Protocol, TypeAlias

from typing_extensions import TypeVar

from weaviate.aio.typed_queries import AsyncTypedGet
from weaviate.classes.checked_queries import Ready
from weaviate.classes.queries import Checks_co, TypedGet
from weaviate.classes.record import A, V, VectorNames
from weaviate.classes.strict import Added, Of, Tagged, Tags

Tag = TypeVar("Tag")
Result = TypeVar("Result")
Owner = TypeVar("Owner")
"""The class of selected properties. If that were `A`, mypy would join two of it, and `multi_get` would give `Any`."""
_Tag_contra = TypeVar("_Tag_contra", contravariant=True)
_First_co = TypeVar("_First_co", covariant=True)
_Second_co = TypeVar("_Second_co", covariant=True)
_Checks_co = TypeVar("_Checks_co", covariant=True)
# The defaults are for a plain client. With `Any`, mypy would find the clauses after `with_additional` ambiguous.
_Other = TypeVar("_Other", bound=str, default=str)
_State_co = TypeVar("_State_co", covariant=True, default=Ready)
_Row = TypeVar("_Row")
_Row_co = TypeVar("_Row_co", covariant=True)
_Row_contra = TypeVar("_Row_contra", contravariant=True)

MYPY = False  # mypy takes this name for True

if MYPY:
    Items: TypeAlias = Sequence[Tagged[Owner, Tag]] | Tagged[Owner, Tag]
else:
    # After an argument with an `Any` inside, as in `Article[Any]`, pyright goes on to try the overloads of all classes.
    # Beside an invariant parameter, a written list gets the declared type of items, with `Owner` from `__default__`.
    class _Declared(Protocol[_First_co, _Row]):
        def __iter__(self) -> Iterator[_First_co]: ...
        def __reversed__(self) -> Iterator[object]: ...

    Items: TypeAlias = _Declared[Tagged[Owner, Tag], None] | Tagged[Owner, Tag]

class HasDefault(Protocol[A, V, _Checks_co, _Row_co]):
    def __vector_names__(self) -> VectorNames[A, V]: ...
    def __checks__(self) -> _Checks_co: ...
    def __default__(self) -> _Row_co: ...

class Selects(Protocol[A, V, _Checks_co, Owner, _Tag_contra, _Row_co]):
    def __vector_names__(self) -> VectorNames[A, V]: ...
    def __checks__(self) -> _Checks_co: ...
    def __select__(self, tag: Tags[Owner, _Tag_contra], /) -> _Row_co: ...
    if not MYPY:  # see `Items`
        def __default__(self) -> Owner: ...

class HasDefaultWithTenants(HasDefault[A, V, _Checks_co, _Row_co], Protocol):
    def __tenant__(self) -> str: ...

class SelectsWithTenants(Selects[A, V, _Checks_co, Owner, _Tag_contra, _Row_co], Protocol):
    def __tenant__(self) -> str: ...

class _Adds(Protocol[_Row_contra, _Tag_contra, _Row_co]):
    def __widen__(self, row: _Row_contra, tag: _Tag_contra, /) -> _Row_co: ...

class _Twice(Protocol[_First_co, _Second_co]):
    """A sequence whose items have both types. So pyright collects all tags before it computes the result."""

    def __iter__(self) -> Iterator[_First_co]: ...
    def __reversed__(self) -> Iterator[_Second_co]: ...

Additions: TypeAlias = (
    _Twice[Added[Tag, object], Added[object, _Adds[_Row, Of[Tag], Result]]] | Added[Tag, _Adds[_Row, Of[Tag], Result]]
)

class _Generates(Protocol[_Row_co]):
    def __generated__(self) -> _Row_co: ...

class _Reranks(Protocol[_Row_co]):
    def __reranked__(self) -> _Row_co: ...

class SelectedGet(
    TypedGet[A, V, _Row_co, _Other, _State_co, Checks_co], Generic[A, V, _Row_co, _Other, _State_co, Checks_co]
):
    """A query whose results know what it selected. In annotations, write `TypedGet[Article]`."""

    def with_tenant(self, tenant: str) -> SelectedGet[A, V, _Row_co, _Other, Ready, Checks_co]: ...
    def __selected__(self) -> None: ...
    def __added__(self) -> SelectedGet[A, V, A, _Other, _State_co, Checks_co]: ...
    def __generated__(
        self: SelectedGet[A, V, _Generates[Result], _Other, _State_co, Checks_co],
    ) -> SelectedGet[A, V, Result, _Other, _State_co, Checks_co]: ...
    def __reranked__(
        self: SelectedGet[A, V, _Reranks[Result], _Other, _State_co, Checks_co],
    ) -> SelectedGet[A, V, Result, _Other, _State_co, Checks_co]: ...

class AsyncSelectedGet(
    AsyncTypedGet[A, V, _Row_co, _Other, _State_co, Checks_co],
    Generic[A, V, _Row_co, _Other, _State_co, Checks_co],
):
    """A query whose results know what it selected. In annotations, write `AsyncTypedGet[Article]`."""

    def with_tenant(self, tenant: str) -> AsyncSelectedGet[A, V, _Row_co, _Other, Ready, Checks_co]: ...
    def __selected__(self) -> None: ...
    def __added__(self) -> AsyncSelectedGet[A, V, A, _Other, _State_co, Checks_co]: ...
    def __generated__(
        self: AsyncSelectedGet[A, V, _Generates[Result], _Other, _State_co, Checks_co],
    ) -> AsyncSelectedGet[A, V, Result, _Other, _State_co, Checks_co]: ...
    def __reranked__(
        self: AsyncSelectedGet[A, V, _Reranks[Result], _Other, _State_co, Checks_co],
    ) -> AsyncSelectedGet[A, V, Result, _Other, _State_co, Checks_co]: ...
