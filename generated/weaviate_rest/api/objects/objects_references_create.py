# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from ...operation import Operation, QueryValue

if TYPE_CHECKING:
    from ...models.single_ref import SingleRef


def build(
    id: str, property_name: str, *, body: SingleRef | Mapping[str, Any], tenant: str | None = None
) -> Operation[None]:
    _query: dict[str, QueryValue] = {}
    if tenant is not None:
        _query["tenant"] = tenant
    return Operation(
        operation_id="objects.references.create",
        method="POST",
        path="/objects/{id}/references/{propertyName}",
        path_values={"id": id, "propertyName": property_name},
        query=_query,
        headers={},
        body=body,
        success=(200,),
        parse=parse,
    )


def parse(status: int, value: Any) -> None:

    return None
