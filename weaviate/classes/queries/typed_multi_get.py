"""Several queries for typed classes in one request."""

# Properties offer editors only what programs use, so the modules of this package share private members.
# pyright: reportPrivateUsage=false

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Protocol, TypeVar, cast

from weaviate.classes.queries.typed_class_query import (
    T,
    Tenancy_co,
)
from weaviate.classes.queries.typed_get import TypedGet, TypedGetQuery
from weaviate.connect.connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.gql.builder import Answer, GraphQL
from weaviate.gql.execute import QuerySettings
from weaviate.gql.multi_get import MultiGetQuery
from weaviate.types import JsonObject

T_co = TypeVar("T_co", covariant=True)


class HasRows(Protocol[T, Tenancy_co]):
    """A query for a typed class whose results are of type `T`."""

    def __tenancy__(self) -> Tenancy_co: ...

    def rows(self, answer: JsonObject) -> list[T]:
        """Return the results in the server's response."""
        ...


class ListOf(Protocol[T_co]):
    """A list that is only read, so its items may be of a subtype."""

    def pop(self) -> T_co:
        """Tell type checkers the type of the items."""
        ...

    def reverse(self) -> None:
        """Tell a list from a set."""


class TypedMultiGetQuery(MultiGetQuery[Answer]):
    """The base of builders that combine several queries for typed classes in one request. Subclasses add `do`."""

    _raise_errors = True

    def __init__(
        self,
        get_builder: Sequence[TypedGetQuery[Any]],
        connection: BaseConnection,
        *,
        settings: QuerySettings | None = None,
    ) -> None:
        super().__init__(get_builder, connection, settings=settings)
        self._returns_tuple = isinstance(get_builder, tuple)
        self._expiring = {name: item for query in self._queries() for name, item in (query._expiring or {}).items()}

    def check_tenants(self) -> None:
        """Raise `QueryAttributeError` if a class is multi-tenant and its query has no tenant."""
        for query in self._queries():
            query.check_tenant()

    def _run(self) -> Flow[JsonObject]:
        self.check_tenants()
        return super()._run()

    def _read(self, answer: JsonObject) -> Answer:
        rows = [query.rows(answer) for query in self._queries()]
        return cast("Answer", tuple(rows) if self._returns_tuple else rows)

    @property
    def _int_properties(self) -> dict[str, dict[str, JsonObject]]:
        merged: dict[str, dict[str, JsonObject]] = {}
        for query in self._queries():
            for name, ints in query._int_properties.items():
                merged.setdefault(name, {}).update(ints)
        return merged

    def _required_properties(self, name: str) -> frozenset[str]:
        return frozenset[str]().union(*(it._required_properties(name) for it in self._queries() if it.name == name))

    def _queries(self) -> list[TypedGetQuery[Any]]:
        return cast("list[TypedGetQuery[Any]]", self._builders)


class TypedMultiGet(TypedMultiGetQuery[Answer], GraphQL[Answer]):
    """Several queries for typed classes in one request. Queries for the same class need aliases.

    The result has a list of objects for each query. It is a tuple for a tuple of queries, a list for a list.
    """

    _kind = TypedGet

    def do(self) -> Answer:
        """Run the queries and return their objects. Raises `WeaviateGraphQLError` if the server reports errors.

        >>> articles, authors = client.query.multi_get((client.query.get(Article), client.query.get(Author))).do()
        >>> len(articles), len(authors)
        (2, 1)
        """
        return super().do()
