"""The names under which backups know classes. Servers refuse to include an alias, and ignore one that is excluded."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from weaviate._core.marks import is_later_version
from weaviate._server.aliases import resolve, resolve_all
from weaviate.connect import operations
from weaviate.connect.operations import decode
from weaviate.types import is_list

if TYPE_CHECKING:
    from collections.abc import Callable

    from weaviate.connect.flow import Flow
    from weaviate.connect.operations import Operation
    from weaviate.connect.transport import Response
    from weaviate.types import JsonObject


def send_with_stored_names(
    build: Callable[..., Operation[Any]], body: JsonObject, stored_names: Callable[[list[str]], Flow[list[str]]]
) -> Flow[Response]:
    """Start a backup or a restore whose body may name aliases."""
    if body["exclude"]:
        body = body | {"exclude": (yield from stored_names(body["exclude"]))}
    response = yield build(body=body)
    if response.status_code != 422 or not body["include"]:
        return response
    include = yield from stored_names(body["include"])
    return response if include == body["include"] else (yield build(body=body | {"include": include}))


def names_on_server(names: list[str]) -> Flow[list[str]]:
    """Return the classes that these names stand for now. Patterns with wildcards stay."""
    classes = yield from resolve_all(name for name in names if name.isidentifier())
    return [classes.get(name, name) for name in names]


def names_in_backup(storage: str, backup_id: str, names: list[str]) -> Flow[list[str]]:
    """Return the classes of a backup that these names stand for. Their aliases may have been deleted or moved since."""
    response = yield operations.backups_list.build(storage)
    if response.status_code in {403, 404, 405, 422, 501}:  # not for this role, or not in this version
        return names
    backups = decode(response, "List backups")
    found = [item for item in backups if item.get("id") == backup_id] if is_list(backups) else []
    classes: list[str] = [name for item in found for name in item.get("classes") or ()]
    stored: list[str] = []
    for name in names:
        versions = [each for each in classes if is_later_version(each, name)]
        if name in classes or not versions:
            stored.append(name)
        else:
            stored.append(versions[0] if len(versions) == 1 else (yield from resolve(name)))
    return stored
