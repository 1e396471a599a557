# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

from ...operation import Operation, expect

if TYPE_CHECKING:
    from ...models.user_import_request import UserImportRequest
    from ...models.user_import_response import UserImportResponse


def build(*, body: UserImportRequest | Mapping[str, Any]) -> Operation[UserImportResponse]:
    return Operation(
        operation_id="importUsers",
        method="POST",
        path="/experimental/import-db-users",
        path_values={},
        query={},
        headers={},
        body=body,
        success=(200,),
        parse=parse,
    )


def parse(status: int, value: Any) -> UserImportResponse:
    from ...models.user_import_response import UserImportResponse

    return UserImportResponse.from_dict(expect("importUsers", status, value, dict))
