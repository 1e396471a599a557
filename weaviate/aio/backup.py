# Made by `scripts/codegen`. Not to be edited: change the source and run it again.
# Source: backup/backup.py
# pyright: reportPrivateUsage=false
"""`client.backup`: create and restore backups."""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, cast

from weaviate.arguments import check_type
from weaviate.backup.backup import _check_place, _chosen_classes, _chosen_users, _run, _status
from weaviate.backup.stored_names import names_in_backup, names_on_server, send_with_stored_names
from weaviate.connect import operations

if TYPE_CHECKING:
    from collections.abc import Sequence

    from weaviate import responses
    from weaviate.connect.connection import AsyncConnection
    from weaviate.types import ClassName, JsonObject


class AsyncBackup:
    """Creates and restores backups of classes.

    `backend` is the server's storage for backups: "filesystem", "s3", "gcs" or "azure". `backup_id` is the name of a
    backup, in lower case.
    """

    def __init__(self, connection: AsyncConnection) -> None:
        self._connection = connection

    async def create(
        self,
        backup_id: str,
        backend: str,
        include_classes: Sequence[ClassName] | ClassName | None = None,
        exclude_classes: Sequence[ClassName] | ClassName | None = None,
        wait_for_completion: bool = False,
        *,
        include_users: Sequence[str] | str | None = None,
    ) -> responses.BackupCreateResponse:
        """Start a backup and return its status. By default it has all classes and all database users.

        `include_users` are names of users, with the wildcards * and ?. `wait_for_completion` returns when the backup is
        complete, and raises `BackupFailedException` if it fails.
        """
        name, storage = _check_place(backup_id, backend)
        body = {"id": name, **_chosen_classes(include_classes, exclude_classes)}
        if include_users is not None:
            body["includeUsers"] = _chosen_users(include_users, self._connection.server_version)
        start = send_with_stored_names(partial(operations.backups_create.build, storage), body, names_on_server)
        status = operations.backups_create_status.build(storage, name)
        wait = check_type(wait_for_completion, bool, "wait_for_completion")
        return cast(
            "responses.BackupCreateResponse",
            await self._connection.run(_run(start, status, f"backup {name}", wait=wait)),
        )

    async def get_create_status(self, backup_id: str, backend: str) -> responses.BackupCreateStatusResponse:
        """Return the status of a backup."""
        name, storage = _check_place(backup_id, backend)
        return cast(
            "responses.BackupCreateStatusResponse",
            await self._connection.run(
                _status(operations.backups_create_status.build(storage, name), f"backup {name}")
            ),
        )

    async def restore(
        self,
        backup_id: str,
        backend: str,
        include_classes: Sequence[ClassName] | ClassName | None = None,
        exclude_classes: Sequence[ClassName] | ClassName | None = None,
        wait_for_completion: bool = False,
    ) -> responses.BackupRestoreResponse:
        """Start to restore a backup and return the status. The restored classes must not exist.

        `wait_for_completion` returns when the classes are restored, and raises `BackupFailedException` if that fails.
        """
        name, storage = _check_place(backup_id, backend)
        body: JsonObject = {"config": {}, **_chosen_classes(include_classes, exclude_classes)}
        build = partial(operations.backups_restore.build, storage, name)
        start = send_with_stored_names(build, body, partial(names_in_backup, storage, name))
        status = operations.backups_restore_status.build(storage, name)
        wait = check_type(wait_for_completion, bool, "wait_for_completion")
        return cast(
            "responses.BackupRestoreResponse",
            await self._connection.run(_run(start, status, f"restore of backup {name}", wait=wait)),
        )

    async def get_restore_status(self, backup_id: str, backend: str) -> responses.BackupRestoreStatusResponse:
        """Return the status of a restore."""
        name, storage = _check_place(backup_id, backend)
        status = operations.backups_restore_status.build(storage, name)
        return cast(
            "responses.BackupRestoreStatusResponse",
            await self._connection.run(_status(status, f"restore of backup {name}")),
        )
