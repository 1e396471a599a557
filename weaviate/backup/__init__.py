"""Backups: create, restore, and watch their progress."""

from typing import TYPE_CHECKING

from weaviate._core.imports import lazy_names

if TYPE_CHECKING:
    from weaviate.backup.backup import Backup, BackupInfo
else:
    __getattr__, __dir__ = lazy_names(__name__, backup=["Backup", "BackupInfo"])

__all__ = ["Backup", "BackupInfo"]
