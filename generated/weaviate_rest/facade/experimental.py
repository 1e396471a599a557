# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ..models.user_export_response import UserExportResponse
    from ..models.user_import_request import UserImportRequest
    from ..models.user_import_response import UserImportResponse
    from ..operation import Transport


class ExperimentalApi:
    """Operations with the tag `experimental`."""

    __slots__ = ("_transport",)

    def __init__(self, transport: Transport) -> None:
        self._transport = transport

    def export_users(self) -> UserExportResponse:
        """Return the database users with the hashes of their API keys.

        `POST /experimental/export-db-users`
        """
        from ..api.experimental.export_users import build

        return self._transport.execute(build())

    def import_users(self, *, body: UserImportRequest | Mapping[str, Any]) -> UserImportResponse:
        """Create exported database users, who keep their API keys.

        `POST /experimental/import-db-users`
        """
        from ..api.experimental.import_users import build

        return self._transport.execute(build(body=body))
