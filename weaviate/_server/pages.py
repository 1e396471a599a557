"""The list of a class: its objects in the order of their uuids, one page after the other.

It comes from one replica, whatever the consistency level. `weaviate._server.replicas` makes all replicas equal.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Literal

from weaviate._core.arguments import check_count, check_type
from weaviate._server.catalog import reading_context
from weaviate._server.error_texts import lower_limit
from weaviate.connect import operations
from weaviate.connect.operations import decode_object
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


class Pager:
    """Reads the list of a class or tenant. `limit` is the size of the next page, and `after` the uuid that it follows.

    The limit shrinks to what the server's QUERY_MAXIMUM_RESULTS allows. With the size "auto", pages grow, because each
    costs a round trip. If a larger page fails where one of the first size works, all later ones have that size: a
    timeout or a limit of bytes may be the reason.
    """

    def __init__(self, class_name: str, tenant: str | None, size: int | Literal["auto"], after: str = "") -> None:
        self._grows = size == "auto"
        self.limit = _FIRST_PAGE if size == "auto" else check_type(size, int, "batch_size")
        check_count(self.limit, "batch_size", 1)
        self.class_name, self.tenant, self.after = class_name, tenant, after

    def next_page(self, include: str | None = None) -> Flow[list[JsonObject]]:
        """Return the next objects, and none at the end."""
        try:
            page = yield from self.page(self.after, include)
        except (ResponseCannotBeDecodedException, UnexpectedStatusCodeException, WeaviateConnectionError):
            if not self._grows or self.limit <= _FIRST_PAGE:
                raise
            self.limit = _FIRST_PAGE
            page = yield from self.page(self.after, include, most=_FIRST_PAGE)
            self._grows = False
        if page:
            self.after = page[-1]["id"]
        return page

    def page(self, after: str, include: str | None = None, *, most: int | None = None) -> Flow[list[JsonObject]]:
        """Return the objects that follow a uuid: `limit` of them, or at `most` so many. The first ones follow ""."""
        limit = min(self.limit, most or self.limit)
        response = yield operations.objects_list.build(
            after=after, class_=self.class_name, include=include, limit=limit, tenant=self.tenant
        )
        if response.status_code != 200 and (lower := lower_limit(limit, response.text)):
            self.limit, self._grows = lower, False
            return (yield from self.page(after, include))
        context = yield from reading_context(self.class_name, response)
        objects: list[JsonObject] = decode_object(response, context).get("objects") or []
        if objects and objects[-1].get("id", after) == after:
            raise ResponseCannotBeDecodedException(f"{context}: the server returned the same page twice", response)
        if self._grows and most is None and len(objects) == limit:
            fitting = _PAGE_BYTES * limit // len(response.content)
            self.limit = max(_FIRST_PAGE, min(_GROWTH * limit, _LARGEST_PAGE, fitting))
        return objects
