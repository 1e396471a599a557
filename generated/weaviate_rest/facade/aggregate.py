# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..models.aggregate_request import AggregateRequest
    from ..models.aggregate_response import AggregateResponse
    from ..operation import Transport


class AggregateApi:
    """Operations with the tag `aggregate`."""

    __slots__ = ("_transport",)

    def __init__(self, transport: Transport) -> None:
        self._transport = transport

    def aggregate(self, collection: str, *, body: AggregateRequest | Mapping[str, Any]) -> AggregateResponse:
        """Count the objects of a class, in total or by group.

        `POST /aggregate/{collection}`
        """
        from ..api.aggregate.aggregate import build

        return self._transport.execute(build(collection, body=body))
