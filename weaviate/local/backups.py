"""The endpoints `/v1/backups/filesystem`. A backup or restore is finished when its request is answered.

A backup is a folder. It has `backup_config.json` and `restore_config.json`, like a real server's backup. The classes
are in a local-mode database file, which a real server can't read.
"""

import re
import shutil
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

import orjson

from weaviate.backup.class_choice import matches, patterns_among
from weaviate.exceptions import WeaviateConnectionError
from weaviate.local.exchange import VERSION, LocalRequest, LocalResponse, Refusal
from weaviate.local.json_values import mapping, sequence
from weaviate.local.objects.property_values import date_text
from weaviate.local.server_settings import ServerState
from weaviate.local.storage.store import Store

BACKUP, RESTORE, CLASSES = "backup_config.json", "restore_config.json", "classes.db"
GIGABYTE = 2**30


def create(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle POST /backups/{backend}: write a backup of the chosen classes."""
    body = mapping(request.body)
    id: str = body.get("id") or ""
    folder = _backup_folder(server, request, id)
    classes = _choose_classes(body, server.store.collections)
    if (folder / BACKUP).exists():
        raise Refusal(f"backup '{id}' already exists in {folder}")
    base: str | None = body.get("incremental_base_backup_id")
    if base and not (_backup_folder(server, request, base) / BACKUP).exists():
        # The base is only checked: every backup is a full backup.
        raise Refusal(f"the base backup '{base}' does not exist")
    started = _now(server)
    try:
        shutil.rmtree(folder, ignore_errors=True)  # left by an interrupted backup
        folder.mkdir(parents=True)
        copy = _open_copy(server, folder)
        try:
            for name in classes:
                copy.adopt(server.store.collections[name])
            for alias, name in server.store.aliases.items():
                if name in classes:
                    copy.save_alias(alias, name)
            copy.commit()
        finally:
            copy.journal.close()
        size = (folder / CLASSES).stat().st_size
        state = {"id": id, "classes": classes, "status": "SUCCESS", "serverVersion": VERSION, "size": size}
        _write(folder / BACKUP, {**state, "startedAt": started, "completedAt": _now(server)})
    except OSError as error:
        shutil.rmtree(folder, ignore_errors=True)
        raise Refusal(f"can't write the backup: {error}", 500) from error
    return LocalResponse(200, {**_show(folder), "classes": classes, "status": "STARTED"})


def restore(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle POST /backups/{backend}/{id}/restore: restore the chosen classes from a backup.

    Classes that already exist are skipped, and the status of the restore is then FAILED.
    """
    folder = _backup_folder(server, request, request.path["id"])
    classes = _choose_classes(mapping(request.body), _read(folder / BACKUP)["classes"])
    try:
        copy = _open_copy(server, folder)
        copy.journal.close()
        existing = [name for name in classes if server.store.name_conflict(name)]
        error = f"these classes already exist: {', '.join(existing)}" if existing else ""
        for name in classes:
            if name not in existing:
                server.store.adopt(copy.collections[name])
        overwrites = mapping(request.body).get("overwriteAlias")
        for alias, name in copy.aliases.items():
            is_free = not server.store.name_conflict(alias) or (overwrites and alias in server.store.aliases)
            if name in classes and name not in existing and is_free:
                server.store.save_alias(alias, name)
    except WeaviateConnectionError as failure:
        error = failure.message
    _write(folder / RESTORE, {"status": "FAILED", "error": error} if error else {"status": "SUCCESS"})
    return LocalResponse(200, {**_show(folder), "classes": classes, "status": "STARTED"})


def _open_copy(server: ServerState, folder: Path) -> Store:
    from weaviate.local.storage.sqlite import open_store  # imported late: an in-memory database needs no sqlite3

    return open_store(str(folder / CLASSES), server.store.now)


def _choose_classes(body: Mapping[str, Any], existing: Iterable[str]) -> list[str]:
    """Return the class names that the body's `include` or `exclude` list selects from `existing`."""
    include, exclude = ([str(name) for name in sequence(body.get(key))] for key in ("include", "exclude"))
    if include and exclude:
        raise Refusal("a request can't have both include and exclude")
    if len(set(include)) < len(include):
        raise Refusal(f"include has a class twice: {', '.join(include)}")
    patterns = patterns_among(include)
    named = [name for name in include if name not in patterns]
    if unknown := [name for name in named if name not in existing]:
        raise Refusal(f"classes that do not exist: {', '.join(unknown)}")
    if include:  # if only patterns are given and none matches, a server takes all classes, which nobody means
        chosen = named + [name for name in existing if name not in named and matches(name, patterns)]
    else:
        chosen = [name for name in existing if not matches(name, exclude)]
    if not chosen:
        raise Refusal("there are no classes to back up or restore")
    return chosen


def status(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle GET /backups/{backend}/{id}: return the status of a backup."""
    folder = _backup_folder(server, request, request.path["id"])
    return LocalResponse(200, {**_show(folder), **_show_state(folder, "status", "startedAt", "completedAt")})


def restore_status(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle GET /backups/{backend}/{id}/restore: return the status of a restore."""
    folder = _backup_folder(server, request, request.path["id"], 500)
    return LocalResponse(200, {**_show(folder), **_read(folder / RESTORE)})


def list_all(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle GET /backups/{backend}: list all backups."""
    folders = sorted(each.parent for each in _backups_folder(server, request).glob(f"*/{BACKUP}"))
    return LocalResponse(
        200, [_show_state(each, "id", "classes", "status", "startedAt", "completedAt") for each in folders]
    )


def cancel(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle DELETE /backups/{backend}/{id}. Returns 422 if the backup exists, because it is already finished."""
    if (_backup_folder(server, request, request.path["id"]) / BACKUP).exists():
        raise Refusal(f"backup '{request.path['id']}' is already finished")
    return LocalResponse(204)


def cancel_restore(server: ServerState, request: LocalRequest) -> LocalResponse:
    """Handle DELETE /backups/{backend}/{id}/restore. Does nothing, because a restore finishes within its request."""
    _backup_folder(server, request, request.path["id"])
    return LocalResponse(204)


def _backup_folder(server: ServerState, request: LocalRequest, id: str, error_status: int = 422) -> Path:
    """Return the folder of a backup, which need not exist."""
    root = _backups_folder(server, request, error_status)
    if not re.fullmatch(r"[a-z0-9_-]+", id):
        raise Refusal(f"'{id}' is not a valid backup id: use lower-case letters, digits, _ and -")
    return root / id


def _backups_folder(server: ServerState, request: LocalRequest, error_status: int = 422) -> Path:
    """Return the folder that holds all backups.

    Raises `Refusal` with the HTTP status `error_status` if the requested backend is not available.
    """
    if request.path["backend"] != "filesystem" or server.settings.backups is None:
        raise Refusal(
            f"the backup backend '{request.path['backend']}' is not available: local mode has filesystem, if the"
            " environment variable BACKUP_FILESYSTEM_PATH is the path of a folder",
            error_status,
        )
    path = request.query.get("path") or mapping(mapping(request.body).get("config")).get("Path")
    if path and Path(path) != Path(server.settings.backups):
        raise Refusal(f"local mode keeps all backups in BACKUP_FILESYSTEM_PATH: leave out the path '{path}'")
    return Path(server.settings.backups)


def _read(path: Path) -> dict[str, Any]:
    """Return the content of a JSON file. Raises status 404 if it does not exist."""
    try:
        document: dict[str, Any] = orjson.loads(path.read_bytes())
    except FileNotFoundError as error:
        raise Refusal(f"there is no backup or restore with the id '{path.parent.name}'", 404) from error
    return document


def _write(path: Path, document: Mapping[str, Any]) -> None:
    """Write a JSON file atomically."""
    part = path.with_suffix(".part")
    part.write_bytes(orjson.dumps(document))
    part.replace(path)


def _show(folder: Path) -> dict[str, str]:
    """Return the fields that responses about one backup share: `backend`, `id` and `path`."""
    return {"backend": "filesystem", "id": folder.name, "path": str(folder)}


def _show_state(folder: Path, *names: str) -> dict[str, Any]:
    """Return the fields `names` of a finished backup's metadata, and the backup's size in GB."""
    state = _read(folder / BACKUP)
    return {**{name: state[name] for name in names}, "size": state["size"] / GIGABYTE}


def _now(server: ServerState) -> str:
    """Return the current time as an RFC 3339 string."""
    return date_text(server.store.now() * 10**6)
