"""The options of backups and restores. Servers ignore unknown options, so the client checks the server's version."""

from __future__ import annotations

from collections.abc import Mapping
from os import PathLike
from typing import TYPE_CHECKING, Any, Literal, TypeAlias, TypedDict, get_args

from weaviate._core.arguments import check_type, path_text
from weaviate.connect.operations import require_server
from weaviate.types import JsonObject, is_mapping, is_object

Compression: TypeAlias = Literal[
    "DefaultCompression",
    "BestSpeed",
    "BestCompression",
    "ZstdDefaultCompression",
    "ZstdBestSpeed",
    "ZstdBestCompression",
    "NoCompression",
]


class BackupLocation(TypedDict, total=False):
    """Options that override the `bucket` or `path` that the server uses for backups (server 1.27.2 and later)."""

    bucket: str | None
    path: str | PathLike[str] | None


class BackupOptions(BackupLocation, total=False):
    """The options of `backup.create`, in addition to `bucket` and `path`.

    * `base_backup_id`: make an incremental backup on top of this backup, which a restore then needs too (server 1.36.3
      and later).
    * `compression`: gzip by default. Zstandard and "NoCompression" need server 1.34.1.
    * `cpu_percentage`: the share of the server's CPUs to use, from 1 to 80.
    * `extra_body`: additional fields of the request body, under the server's names, for options of newer servers. They
      can be inside "config", but can't replace a field that the method sets.
    """

    base_backup_id: str | None
    compression: Compression | None
    cpu_percentage: int | None
    extra_body: Mapping[str, Any] | None


class RestoreOptions(BackupLocation, total=False):
    """The options of `backup.restore`, in addition to `bucket` and `path`.

    * `restore_users`, `restore_roles`: replace the server's users or roles by those of the backup (1.31.2 and later).
    * `overwrite_aliases`: point existing aliases back to the restored classes (server 1.32.5 and later).
    * `node_mapping`: the new name of each node, for a cluster with other names.
    * `cpu_percentage`: the share of the server's CPUs to use, from 1 to 80.
    * `extra_body`: additional fields of the request body, under the server's names, for options of newer servers. They
      can be inside "config", but can't replace a field that the method sets.
    """

    restore_users: bool
    restore_roles: bool
    overwrite_aliases: bool
    node_mapping: Mapping[str, str] | None
    cpu_percentage: int | None
    extra_body: Mapping[str, Any] | None


# For signatures, because ty accepts any keyword for an open TypedDict. Programs may extend the open ones.
if TYPE_CHECKING:

    class ClosedBackupLocation(BackupLocation, closed=True):
        """`BackupLocation` and no others."""

    class ClosedBackupOptions(BackupOptions, closed=True):
        """`BackupOptions` and no others."""

    class ClosedRestoreOptions(RestoreOptions, closed=True):
        """`RestoreOptions` and no others."""

else:
    ClosedBackupLocation = BackupLocation
    ClosedBackupOptions = BackupOptions
    ClosedRestoreOptions = RestoreOptions


_OPTIONS: dict[str, tuple[type, str, str]] = {
    "base_backup_id": (str, "1.34.18, 1.35.13, 1.36.3", "incremental_base_backup_id"),
    "bucket": (str, "1.27.2", "config.Bucket"),
    "compression": (str, "1.24", "config.CompressionLevel"),
    "cpu_percentage": (int, "1.24", "config.CPUPercentage"),
    "node_mapping": (Mapping, "1.24", "node_mapping"),
    "overwrite_aliases": (bool, "1.32.5", "overwriteAlias"),
    "path": (str, "1.27.2", "config.Path"),
    "restore_roles": (bool, "1.30.9, 1.31.2", "config.rolesOptions"),
    "restore_users": (bool, "1.30.9, 1.31.2", "config.usersOptions"),
}
"""The type of each option, the first server versions that have it, and its place in the request."""


def options_body(options: Mapping[str, Any], kind: type, server_version: str) -> JsonObject:
    """Validate backup or restore options, and return them as fields of the request body.

    `kind` is the `TypedDict` that lists the allowed options: `BackupOptions`, `RestoreOptions` or `BackupLocation`.
    """
    body: JsonObject = {}
    for name, given in options.items():
        value = path_text(given) if name == "path" else given
        if name not in kind.__annotations__:
            raise TypeError(f"there is no option {name!r}: use {', '.join(sorted(kind.__annotations__))}")
        if name == "extra_body":  # see `with_extra_body`
            continue
        type_, since, place = _OPTIONS[name]
        if value is None or check_type(value, (type_,), name) is False:
            continue
        require_server(since, name, server_version)
        section, _, key = place.rpartition(".")
        (body.setdefault(section, {}) if section else body)[key] = _value(name, value, server_version)
    return body


def with_extra_body(body: JsonObject, extra: object, place: str = "extra_body") -> JsonObject:
    """Return a request body with the fields of `extra` merged in, at any depth.

    Raises `ValueError` if `extra` would replace an existing field. Such a field must be set through the method's own
    argument.
    """
    if extra is None:
        return body
    if not is_mapping(extra):
        raise TypeError(f"{place} must be a dict, {type(extra).__name__} was given")
    merged = dict(body)
    for key, value in extra.items():
        if is_object(body.get(key)):
            merged[key] = with_extra_body(body[key], value, f"{place}[{key!r}]")
        elif key in body:
            raise ValueError(f"{place} has {key!r}, which the method sets: use the method's argument for it")
        else:
            merged[key] = value
    return merged


def _value(name: str, value: Any, server_version: str) -> Any:
    match name:
        case "base_backup_id":
            return value.lower()
        case "compression" if value not in get_args(Compression):
            raise ValueError(f"compression must be one of {', '.join(get_args(Compression))}, {value!r} was given")
        case "compression" if value.startswith(("Zstd", "No")):
            require_server("1.32.18, 1.33.6, 1.34.1", f"compression={value!r}", server_version)
            return value
        case "cpu_percentage" if not 1 <= value <= 80:
            raise ValueError(f"cpu_percentage must be between 1 and 80, {value} was given")
        case "node_mapping":
            return dict(value)
        case "restore_roles" | "restore_users":
            return "all"
        case _:
            return value


def location_of(options: BackupLocation) -> dict[str, str | None]:
    """Return only the options `bucket` and `path`."""
    return {"bucket": options.get("bucket"), "path": path_text(options.get("path"))}
