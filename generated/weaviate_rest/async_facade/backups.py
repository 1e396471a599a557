# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    import builtins
    from collections.abc import Mapping

    from ..models.backup_create_request import BackupCreateRequest
    from ..models.backup_create_response import BackupCreateResponse
    from ..models.backup_create_status_response import BackupCreateStatusResponse
    from ..models.backup_list_response_item import BackupListResponseItem
    from ..models.backup_restore_request import BackupRestoreRequest
    from ..models.backup_restore_response import BackupRestoreResponse
    from ..models.backup_restore_status_response import BackupRestoreStatusResponse
    from ..models.backups_list_order import BackupsListOrder
    from ..operation import AsyncTransport


class AsyncBackupsApi:
    """Operations with the tag `backups`."""

    __slots__ = ("_transport",)

    def __init__(self, transport: AsyncTransport) -> None:
        self._transport = transport

    async def cancel(self, backend: str, id: str, *, bucket: str | None = None, path: str | None = None) -> None:
        """Stop a running backup.

        `DELETE /backups/{backend}/{id}`
        """
        from ..api.backups.backups_cancel import build

        return await self._transport.execute(build(backend, id, bucket=bucket, path=path))

    async def create(self, backend: str, *, body: BackupCreateRequest | Mapping[str, Any]) -> BackupCreateResponse:
        """Start a backup.

        `POST /backups/{backend}`
        """
        from ..api.backups.backups_create import build

        return await self._transport.execute(build(backend, body=body))

    async def create_status(
        self, backend: str, id: str, *, bucket: str | None = None, path: str | None = None
    ) -> BackupCreateStatusResponse:
        """Return the status of a backup.

        `GET /backups/{backend}/{id}`
        """
        from ..api.backups.backups_create_status import build

        return await self._transport.execute(build(backend, id, bucket=bucket, path=path))

    async def list(
        self, backend: str, *, order: BackupsListOrder | None = None
    ) -> builtins.list[BackupListResponseItem]:
        """Return the backups in a storage.

        `GET /backups/{backend}`
        """
        from ..api.backups.backups_list import build

        return await self._transport.execute(build(backend, order=order))

    async def restore(
        self, backend: str, id: str, *, body: BackupRestoreRequest | Mapping[str, Any]
    ) -> BackupRestoreResponse:
        """Start to restore a backup.

        `POST /backups/{backend}/{id}/restore`
        """
        from ..api.backups.backups_restore import build

        return await self._transport.execute(build(backend, id, body=body))

    async def restore_cancel(
        self, backend: str, id: str, *, bucket: str | None = None, path: str | None = None
    ) -> None:
        """Stop a running restore.

        `DELETE /backups/{backend}/{id}/restore`
        """
        from ..api.backups.backups_restore_cancel import build

        return await self._transport.execute(build(backend, id, bucket=bucket, path=path))

    async def restore_status(
        self, backend: str, id: str, *, bucket: str | None = None, path: str | None = None
    ) -> BackupRestoreStatusResponse:
        """Return the status of a restore.

        `GET /backups/{backend}/{id}/restore`
        """
        from ..api.backups.backups_restore_status import build

        return await self._transport.execute(build(backend, id, bucket=bucket, path=path))
