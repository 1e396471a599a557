# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from ...operation import Operation, QueryValue

if TYPE_CHECKING:
    from ...models.single_ref import SingleRef


def build(
    class_name: str,
    id: str,
    property_name: str,
    *,
    body: SingleRef | Mapping[str, Any],
    consistency_level: str | None = None,
    tenant: str | None = None,
) -> Operation[None]:
    _query: dict[str, QueryValue] = {}
    if consistency_level is not None:
        _query["consistency_level"] = consistency_level
    if tenant is not None:
        _query["tenant"] = tenant
    return Operation(
        operation_id="objects.class.references.delete",
        method="DELETE",
        path="/objects/{className}/{id}/references/{propertyName}",
        path_values={"className": class_name, "id": id, "propertyName": property_name},
        query=_query,
        headers={},
        body=body,
        success=(204,),
        parse=parse,
    )


def parse(status: int, value: Any) -> None:

    return None
