# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ...operation import Operation, expect

if TYPE_CHECKING:
    from ...models.user_export_response import UserExportResponse


def build() -> Operation[UserExportResponse]:
    return Operation(
        operation_id="exportUsers",
        method="POST",
        path="/experimental/export-db-users",
        path_values={},
        query={},
        headers={},
        body=None,
        success=(200,),
        parse=parse,
    )


def parse(status: int, value: Any) -> UserExportResponse:
    from ...models.user_export_response import UserExportResponse

    return UserExportResponse.from_dict(expect("exportUsers", status, value, dict))
