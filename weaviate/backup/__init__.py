"""Backups: create, restore, and watch their progress."""

from weaviate.backup.backup import Backup, BackupInfo

__all__ = ["Backup", "BackupInfo"]
