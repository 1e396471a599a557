"""Queries for the classes of `--strict` modules. At run time, they are the usual ones. `strict.pyi` explains the tags.

They are subclasses, since an overload for a `TypedGet` with such rows would also match `TypedGet[Any]` in generic code.
Their names are in the message for a forgotten `do()`. The clauses that select more ask them for their result.
`_Row_co` is covariant, so that `query = query.with_generate(...)` passes.
"""

# mypy: disable-error-code="override, misc, type-var, overload-overlap"
# pyright: reportIncompatibleMethodOverride=false, reportInvalidTypeVarUse=false, reportInvalidTypeArguments=false
# pyright: reportOverlappingOverload=false, reportGeneralTypeIssues=false
# ruff: noqa: PYI001

from typing import Generic, Protocol, TypeAlias, TypeVar

from weaviate.aio.typed_queries import AsyncTypedGet
from weaviate.classes._typing.by_checker import HasOwner
from weaviate.classes._typing.by_checker import ItemList as ItemList
from weaviate.classes._typing.by_checker import Result as Result
from weaviate.classes._typing.queries import Ready
from weaviate.classes.queries import TypedGet
from weaviate.classes.queries.typed_class_query import Checks_co
from weaviate.classes.record import A, V, VectorNames
from weaviate.classes.strict import Tagged, Tags

Tag = TypeVar("Tag")
Owner = TypeVar("Owner")
"""The class of selected properties. If that were `A`, mypy would join two of it, and `multi_get` would give `Any`."""
_Tag_contra = TypeVar("_Tag_contra", contravariant=True)
_Checks_co = TypeVar("_Checks_co", covariant=True)
# The defaults are for a plain client. With `Any`, mypy would find the clauses after `with_additional` ambiguous.
_Other = TypeVar("_Other", bound=str, default=str)
_State_co = TypeVar("_State_co", covariant=True, default=Ready)
_Row_co = TypeVar("_Row_co", covariant=True)

Items: TypeAlias = ItemList[Owner, Tag] | Tagged[Owner, Tag]

class HasDefault(Protocol[A, V, _Checks_co, _Row_co]):
    def __vector_names__(self) -> VectorNames[A, V]: ...
    def __checks__(self) -> _Checks_co: ...
    def __default__(self) -> _Row_co: ...

class Selects(HasOwner[Owner], Protocol[A, V, _Checks_co, Owner, _Tag_contra, _Row_co]):
    def __vector_names__(self) -> VectorNames[A, V]: ...
    def __checks__(self) -> _Checks_co: ...
    def __select__(self, tag: Tags[Owner, _Tag_contra], /) -> _Row_co: ...

class SelectsStored(HasOwner[Owner], Protocol[A, V, Owner, _Tag_contra, _Row_co]):
    """The class in a call of `iterate` or `export`."""

    def __vector_names__(self) -> VectorNames[A, V]: ...
    def __stored__(self, tag: Tags[Owner, _Tag_contra], /) -> _Row_co: ...

# The same on a `TypedClient`, which tells the classes by their tenants

class HasDefaultWithoutTenants(HasDefault[A, V, _Checks_co, _Row_co], Protocol):
    def __tenant__(self) -> None: ...

class HasDefaultWithTenants(HasDefault[A, V, _Checks_co, _Row_co], Protocol):
    def __tenant__(self) -> str: ...

class SelectsWithoutTenants(Selects[A, V, _Checks_co, Owner, _Tag_contra, _Row_co], Protocol):
    def __tenant__(self) -> None: ...

class SelectsWithTenants(Selects[A, V, _Checks_co, Owner, _Tag_contra, _Row_co], Protocol):
    def __tenant__(self) -> str: ...

class StoredWithoutTenants(SelectsStored[A, V, Owner, _Tag_contra, _Row_co], Protocol):
    def __tenant__(self) -> None: ...

class GeneratingRow(Protocol[_Row_co]):
    def __generated__(self) -> _Row_co: ...

class RerankingRow(Protocol[_Row_co]):
    def __reranked__(self) -> _Row_co: ...

class KeywordRow(Protocol[_Row_co]):
    def __by_keywords__(self) -> _Row_co: ...

class GroupedRow(Protocol[_Row_co]):
    def __grouped__(self) -> _Row_co: ...

class QueryBeforeDo(
    TypedGet[A, V, _Row_co, _Other, _State_co, Checks_co], Generic[A, V, _Row_co, _Other, _State_co, Checks_co]
):
    """A query whose results know what it selected. In annotations, write `TypedGet[Article]`."""

    def with_tenant(self, tenant: str) -> QueryBeforeDo[A, V, _Row_co, _Other, Ready, Checks_co]:
        """Query the objects of one tenant. Required for multi-tenant classes."""
    def __selected__(self) -> None: ...
    def __tenancy__(self) -> _State_co: ...
    def __text__(self, text: _Other, /) -> _Other: ...
    def __added__(self) -> QueryBeforeDo[A, V, A, _Other, _State_co, Checks_co]: ...
    def __generated__(
        self: QueryBeforeDo[A, V, GeneratingRow[Result], _Other, _State_co, Checks_co],
    ) -> QueryBeforeDo[A, V, Result, _Other, _State_co, Checks_co]: ...
    def __by_keywords__(
        self: QueryBeforeDo[A, V, KeywordRow[Result], _Other, _State_co, Checks_co],
    ) -> QueryBeforeDo[A, V, Result, _Other, _State_co, Checks_co]: ...
    def __grouped__(
        self: QueryBeforeDo[A, V, GroupedRow[Result], _Other, _State_co, Checks_co],
    ) -> QueryBeforeDo[A, V, Result, _Other, _State_co, Checks_co]: ...
    def __reranked__(
        self: QueryBeforeDo[A, V, RerankingRow[Result], _Other, _State_co, Checks_co],
    ) -> QueryBeforeDo[A, V, Result, _Other, _State_co, Checks_co]: ...

class AsyncQueryBeforeDo(
    AsyncTypedGet[A, V, _Row_co, _Other, _State_co, Checks_co],
    Generic[A, V, _Row_co, _Other, _State_co, Checks_co],
):
    """A query whose results know what it selected. In annotations, write `AsyncTypedGet[Article]`."""

    def with_tenant(self, tenant: str) -> AsyncQueryBeforeDo[A, V, _Row_co, _Other, Ready, Checks_co]:
        """Query the objects of one tenant. Required for multi-tenant classes."""
    def __selected__(self) -> None: ...
    def __tenancy__(self) -> _State_co: ...
    def __text__(self, text: _Other, /) -> _Other: ...
    def __added__(self) -> AsyncQueryBeforeDo[A, V, A, _Other, _State_co, Checks_co]: ...
    def __generated__(
        self: AsyncQueryBeforeDo[A, V, GeneratingRow[Result], _Other, _State_co, Checks_co],
    ) -> AsyncQueryBeforeDo[A, V, Result, _Other, _State_co, Checks_co]: ...
    def __by_keywords__(
        self: AsyncQueryBeforeDo[A, V, KeywordRow[Result], _Other, _State_co, Checks_co],
    ) -> AsyncQueryBeforeDo[A, V, Result, _Other, _State_co, Checks_co]: ...
    def __grouped__(
        self: AsyncQueryBeforeDo[A, V, GroupedRow[Result], _Other, _State_co, Checks_co],
    ) -> AsyncQueryBeforeDo[A, V, Result, _Other, _State_co, Checks_co]: ...
    def __reranked__(
        self: AsyncQueryBeforeDo[A, V, RerankingRow[Result], _Other, _State_co, Checks_co],
    ) -> AsyncQueryBeforeDo[A, V, Result, _Other, _State_co, Checks_co]: ...
