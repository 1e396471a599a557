"""The pages of `data_object.iterate`: the objects of a class or of a filter, in the order of their uuids."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from weaviate._core.uuids import uuid_number
from weaviate._server.catalog import is_hidden
from weaviate.data.arrow_columns import unpacked
from weaviate.data.object_origin import with_tenant, with_twins
from weaviate.data.object_reader import ObjectReader
from weaviate.data.uuid_ranges import UuidRange
from weaviate.exceptions import UnexpectedStatusCodeException

if TYPE_CHECKING:
    from weaviate.connect.flow import Flow
    from weaviate.types import JsonObject


class Cursor(ObjectReader):
    """Reads one page after the other: from the list of the class, or with a filter as an export does."""

    job = "the iteration"

    def begin(self, after: str, include: str | None) -> None:
        """Start behind a uuid. `include` names the additional parts of objects."""
        self._pager.after, self._parts, self._vectors = after, include, include is not None
        self._rest = UuidRange(uuid_number(after) + 1 if after else 0)
        if include not in {None, "vector"}:  # only the REST API has the other parts
            self.read_only_uuids()

    def next_objects(self) -> Flow[list[JsonObject]]:
        """Return the next objects, and none at the end."""
        if self._where is None:
            page = yield from self.patience.repeat(self._next_listed, self.name)
        else:
            page = yield from self._next_matches()
        if self._parts is not None:
            page = yield from self.patience.repeat(partial(with_twins, page, self._connection), self.name)
        return with_tenant(page, self.tenant, self._connection)

    def _next_listed(self) -> Flow[list[JsonObject]]:
        yield from self._reconcile()
        return (yield from self._pager.next_page(self._parts))

    def _next_matches(self) -> Flow[list[JsonObject]]:
        try:
            page = yield from self.next_page()
        except UnexpectedStatusCodeException as error:
            if self.columns is not None or not is_hidden(error):
                raise
            self.read_only_uuids()  # which needs no definition
            page = yield from self.next_page()
        while page and self._has_only_uuids:
            listed = partial(self._pager.listed, [item["id"] for item in page], self._parts)
            if objects := (yield from self.patience.repeat(listed, self.name)):
                return objects
            page = yield from self.next_page()  # all of these were deleted meanwhile
        return sorted(unpacked(page), key=lambda item: item["id"])
