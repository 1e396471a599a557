"""The pages of `data_object.iterate`: the objects of a class or of a filter, in the order of their uuids."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Any, Literal

from weaviate._server.catalog import is_hidden
from weaviate._server.objects import Pager
from weaviate._server.patience import Patience
from weaviate.data.object_origin import with_twins
from weaviate.data.reconciliation import reconcile
from weaviate.data.uuid_ranges import UuidRange, uuid_number
from weaviate.exceptions import UnexpectedStatusCodeException

if TYPE_CHECKING:
    from weaviate.classes.expressions import Condition
    from weaviate.connect.connection import BaseConnection
    from weaviate.connect.flow import Flow
    from weaviate.data.object_reader import ObjectReader
    from weaviate.gql.argument_checker import Where
    from weaviate.types import AnyDict, JsonObject

_MATCHES_PER_PAGE = 1000


class Cursor:
    """Reads one page after the other: from the list of the class, or with a filter as an export does."""

    def __init__(
        self,
        connection: BaseConnection,
        class_name: str,
        *,
        where: Where | AnyDict | Condition[Any] | None,
        after: str,
        batch_size: int | Literal["auto"],
        include: str | None,
        tenant: str | None,
        consistency_level: str | None,
    ) -> None:
        self._connection, self._include, self._unreconciled = connection, include, consistency_level
        self._pager = Pager(class_name, tenant, batch_size, after)
        self._patience = Patience(connection, "the iteration", needs_response=True)
        self._matches: ObjectReader | None = None
        if where is not None:
            from weaviate.data import object_reader

            self._matches = object_reader.ObjectReader(
                connection,
                class_name,
                where=where,
                properties=None,
                vectors=include is not None,
                tenant=tenant,
                batch_size=_MATCHES_PER_PAGE if batch_size == "auto" else batch_size,
                consistency_level=consistency_level,
                patience=self._patience,
            )
            self._matches.rest = UuidRange(uuid_number(after) + 1 if after else 0)
            if include not in {None, "vector"}:  # only the REST API has the other parts
                self._matches.read_only_uuids()

    def next_page(self) -> Flow[list[JsonObject]]:
        """Return the next objects, and none at the end."""
        if self._matches is not None:
            page = yield from self._next_matches(self._matches)
        else:
            page = yield from self._patience.repeat(self._next_listed, self._pager.class_name)
        if self._include is None:
            return page
        return (yield from self._patience.repeat(partial(with_twins, page, self._connection), self._pager.class_name))

    def _next_listed(self) -> Flow[list[JsonObject]]:
        yield from reconcile(self._connection, self._pager.class_name, self._pager.tenant, None, self._unreconciled)
        self._unreconciled = None
        return (yield from self._pager.next_page(self._include))

    def _next_matches(self, reader: ObjectReader) -> Flow[list[JsonObject]]:
        from weaviate.data.arrow_columns import unpacked

        try:
            page = yield from reader.next_page()
        except UnexpectedStatusCodeException as error:
            if reader.columns is not None or not is_hidden(error):
                raise
            reader.read_only_uuids()  # which needs no definition
            page = yield from reader.next_page()
        while page and reader.has_only_uuids:
            listed = partial(reader.read_listed, [item["id"] for item in page], self._include)
            if objects := (yield from self._patience.repeat(listed, reader.name)):
                return objects
            page = yield from reader.next_page()  # all of these were deleted meanwhile
        return sorted(unpacked(page), key=lambda item: item["id"])
