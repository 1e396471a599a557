# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from ...operation import Operation, QueryValue, expect

if TYPE_CHECKING:
    from ...models.object_ import Object


def build(
    class_name: str, id: str, *, body: Object | Mapping[str, Any], consistency_level: str | None = None
) -> Operation[Object]:
    _query: dict[str, QueryValue] = {}
    if consistency_level is not None:
        _query["consistency_level"] = consistency_level
    return Operation(
        operation_id="objects.class.put",
        method="PUT",
        path="/objects/{className}/{id}",
        path_values={"className": class_name, "id": id},
        query=_query,
        headers={},
        body=body,
        success=(200,),
        parse=parse,
    )


def parse(status: int, value: Any) -> Object:
    from ...models.object_ import Object

    return Object.from_dict(expect("objects.class.put", status, value, dict))
