"""The pages of `data_object.iterate`: all objects of a class, in the order of their uuids."""

from __future__ import annotations

from typing import TYPE_CHECKING, Literal

from weaviate._core.arguments import check_count, check_type
from weaviate._server.objects import listed_objects
from weaviate.connect import operations
from weaviate.exceptions import (
    ResponseCannotBeDecodedException,
    UnexpectedStatusCodeException,
    WeaviateConnectionError,
)

if TYPE_CHECKING:
    from weaviate.connect.flow import Flow
    from weaviate.types import JsonObject

_FIRST_PAGE, _LARGEST_PAGE, _GROWTH = 100, 2000, 4

_PAGE_BYTES = 4 * 2**20
"""Pages grow to about this size. It takes much longer than a round trip to send, and little memory."""


class Cursor:
    """Reads one page after the other.

    With the size "auto", pages grow, because each costs a round trip. If a larger page fails, it and all later ones are
    read with the first size: the server's QUERY_MAXIMUM_RESULTS, a timeout or a limit of bytes may be the reason.
    """

    def __init__(
        self, class_name: str, after: str, batch_size: int | Literal["auto"], include: str | None, tenant: str | None
    ) -> None:
        self._grows = batch_size == "auto"
        self._limit = _FIRST_PAGE if batch_size == "auto" else check_type(batch_size, int, "batch_size")
        check_count(self._limit, "batch_size", 1)
        self._class_name, self._after, self._include, self._tenant = class_name, after, include, tenant

    def next_page(self) -> Flow[list[JsonObject]]:
        """Return the next objects, and none at the end."""
        try:
            return (yield from self._read())
        except (ResponseCannotBeDecodedException, UnexpectedStatusCodeException, WeaviateConnectionError):
            if not self._grows or self._limit == _FIRST_PAGE:
                raise
        self._grows, self._limit = False, _FIRST_PAGE
        return (yield from self._read())

    def _read(self) -> Flow[list[JsonObject]]:
        response = yield operations.objects_list.build(
            after=self._after, class_=self._class_name, include=self._include, limit=self._limit, tenant=self._tenant
        )
        page = yield from listed_objects(self._class_name, self._after, response)
        if page:
            self._after = page[-1]["id"]
        if self._grows and len(page) == self._limit:
            fitting = _PAGE_BYTES * len(page) // len(response.content)
            self._limit = max(_FIRST_PAGE, min(_GROWTH * self._limit, _LARGEST_PAGE, fitting))
        return page
