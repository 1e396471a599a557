"""The clauses and type variables that all queries for a typed class share."""

# Properties offer editors only what programs use, so the modules of this package share private members.
# pyright: reportPrivateUsage=false

from __future__ import annotations

from collections.abc import Mapping, Sequence
from types import MappingProxyType
from typing import TYPE_CHECKING, Any, Generic, TypeAlias, TypeVar, Unpack, cast

from weaviate._core.arguments import beacon_of, property_name_of
from weaviate._core.hints import did_you_mean
from weaviate.classes.expressions import Filterable
from weaviate.classes.property_paths import own_name
from weaviate.classes.record import (
    A,
    Model,
    Ref,
    uuid_of,
)
from weaviate.classes.typed_conditions import Condition, check_own_properties
from weaviate.connect.flow import Flow
from weaviate.exceptions import QueryAttributeError, QueryValueError
from weaviate.gql.builder import Answer, AnyName, ClassQuery, VectorName
from weaviate.gql.searches import (
    OtherValue,
    SearchOptions,
)
from weaviate.types import UUID, AnyDict, JsonObject, is_mapping, is_text

if TYPE_CHECKING:
    from weaviate.classes._typing import checks, queries
    from weaviate.gql.argument_checker import (
        NearObject,
        Where,
    )

T = TypeVar("T")
SelfQuery = TypeVar("SelfQuery", bound="TypedClassQuery[Any, Any, Any]")
Row = TypeVar("Row", default=A)
Tenancy_co = TypeVar("Tenancy_co", covariant=True, default=AnyName)
"""Tracks whether a query of a `TypedClient` still needs a tenant.

The default lets any query be a `TypedGet[Article]`.
"""

if TYPE_CHECKING:
    Checks_co = TypeVar("Checks_co", covariant=True, default=checks.NoChecks)
    """On a `TypedClient`, the names and dicts that the clauses take. See `_typing/checks.pyi`."""
    Ready: TypeAlias = "queries.Ready"
    ReadyQuery = TypeVar("ReadyQuery", bound="queries.HasTenant")
else:
    Checks_co = TypeVar("Checks_co", covariant=True, default=Any)

Neighbor: TypeAlias = "Model | Ref[Any] | UUID | NearObject | AnyDict"
"""An object to search near: an object that was read or written, `Author.ref(uuid)`, a uuid, a beacon, or v3's dict."""


class TypedClassQuery(ClassQuery[Answer, VectorName], Generic[A, Answer, VectorName]):
    """The clauses that queries for objects and for metrics of a typed class share."""

    _raise_errors = True
    _expiring: Mapping[str, JsonObject] | None = MappingProxyType({})
    _model: type[A]

    def with_where(self: SelfQuery, content: Condition[A] | Where | AnyDict | None) -> SelfQuery:
        """Return only objects that match a filter.

        >>> query = client.query.get(Article).with_where(Article.word_count > 1000)
        >>> [article.title for article in query.do()]
        ['Eels']

        * `content`: `(Article.word_count > 1000) & Article.title.like("*sea*")`, or a dict as in v3. None leaves the
          query unchanged.

        A second filter raises `QueryValueError`. To add to the first, use `and_where`.
        """
        check_own_properties(self._model, [content])
        return super().with_where(content.content if isinstance(content, Condition) else content)

    def and_where(self: SelfQuery, content: Condition[A] | Where | AnyDict | None) -> SelfQuery:
        """Add a filter that objects must match in addition to any earlier filters. None adds nothing.

        >>> query = client.query.get(Article).with_where(Article.word_count > 500)
        >>> query.and_where(Article.section == "nature").count()
        1
        """
        check_own_properties(self._model, [content])
        return super().and_where(content.content if isinstance(content, Condition) else content)

    def with_near_object(
        self: SelfQuery, content: Neighbor, **options: Unpack[SearchOptions[VectorName, OtherValue]]
    ) -> SelfQuery:
        """Search for objects similar to a typed object, `Author.ref(uuid)`, a uuid, a beacon or a dict as in v3.

        >>> query = client.query.get(Article).with_near_object(uuid)
        >>> [article.title for article in query.do()]
        ['Tides', 'Eels']
        """
        return super().with_near_object(_near_object(content, self._class_name), **options)

    def check_tenant(self) -> None:
        """Raise `QueryAttributeError` if the class is multi-tenant and the query has no tenant."""
        if self._model.__multi_tenant__ and "tenant" not in self._arguments:
            raise QueryAttributeError(
                f"{self._model.__collection__} is multi-tenant: use with_tenant, or client.with_options(tenant=...)"
            )

    def _run(self) -> Flow[JsonObject]:
        self.check_tenant()
        return super()._run()

    def _use_model(self, model: type[A]) -> None:
        self._model = model
        if model.__expiring__ is not None:
            self._expiring = {model.__collection__: model.__expiring__}
        if not model.__multi_tenant__:  # the tenant of the client is for the other classes
            self._arguments.pop("tenant", None)

    def _names(self, properties: Sequence[str | Filterable[A]] | None, use: str) -> list[str] | None:
        """Return the server's names of properties, which are given as expressions or by either of their names."""
        if properties is None:
            return None
        if is_text(properties):  # the clause decides whether a text may stand for a list
            return cast("list[str]", self._server_name(cast("str", properties)))
        items = [*properties]
        check_own_properties(self._model, items)
        return [self._server_name(item) if isinstance(item, str) else own_name(item, use) for item in items]

    def _server_name(self, name: str) -> str:
        """Translate a Python name. A name that the server has stays, even if it is another property's Python name."""
        if name in self._model._properties:
            return name
        if name not in self._model._attributes:
            return property_name_of(name)  # as a write stores it. A server finds no groups for "Country".
        return self._model._attributes[name].name

    def _search_options(self, options: Mapping[str, Any]) -> Mapping[str, Any]:
        given, known = super()._search_options(options), self._model.__vectors__
        names = given.get("target") or ()
        if "weights" in given and is_mapping(given["weights"]):
            names = [*names, *given["weights"]]
        for name in names:
            if name not in known:
                hint = did_you_mean(str(name), known) or f": it has {', '.join(known) or 'none'}"
                raise QueryValueError(f"{self._model.__name__} has no named vector {name!r}{hint}")
        return given


def collection_of(model: type[Model]) -> str:
    if not issubclass(model, Model):  # pyright: ignore[reportUnnecessaryIsInstance]
        raise TypeError(f"class_name must be str or a typed class, {model!r} was given")
    return model.__collection__


def response_rows(answer: JsonObject, root: str, name: str) -> list[JsonObject]:
    data: JsonObject = answer.get("data") or {}
    by_name: JsonObject = data.get(root) or {}
    rows: list[JsonObject] | None = by_name.get(name)
    return rows or []


def _near_object(neighbor: Neighbor, class_name: str) -> UUID | NearObject | AnyDict:
    """Convert a typed object or `Ref` to its uuid, or to a beacon if it is not of `class_name`. Keep other values."""
    if not isinstance(neighbor, (Model, Ref)):
        return neighbor
    if isinstance(neighbor, Ref):
        uuid = neighbor.id
        collection = neighbor.collection
    else:
        uuid = uuid_of(neighbor)
        collection = type(neighbor).__collection__
    if collection == class_name:
        return uuid
    return beacon_of(uuid, collection)
