"""Refuse the requests in which the server reads an empty list or text as "all".

The checks read the encoded request. So they hold for every container and model, and for every generated package.
"""

import re
from typing import Any
from urllib.parse import parse_qsl

import orjson

from weaviate.connect.transport import Request
from weaviate.types import JsonObject, is_list, is_object

_SELECTING_REQUEST = re.compile(
    r"(?:(?P<tenants>DELETE /v1/schema/[^/]+/tenants)"
    r"|(?P<index>(?:PUT|POST) /v1/schema/[^/]+/properties/[^/]+/index/[^?]+)"
    r"|(?P<classes>POST /v1/(?:backups|export)/[^?]+)"
    r"|(?P<permissions>POST /v1/authz/roles(?:/[^/]+/(?:add|remove)-permissions)?)"
    r"|(?P<replications>POST /v1/replication/replicate/force-delete))"
    r"/?(?:\?|$)"
)

_NAMES_IN_A_PERMISSION = ("alias", "collection", "group", "namespace", "role", "shard", "tenant", "users")

_FIRST_TO_SAVE_NO_USERS = (1, 39, 9)
"""From this release on, a backup with an empty `includeUsers` or `includeRoles` has none of them.

https://github.com/weaviate/weaviate/blob/v1.39.9/usecases/backup/scheduler.go#L875
"""


def refuse_empty_selection(request: Request, release: tuple[int, ...]) -> None:
    """Raise `ValueError` if a request selects nothing, and a server of this release would apply it to everything."""
    found = _SELECTING_REQUEST.match(f"{request.method} {request.target}")
    if found is None:
        return
    body = _decoded(request.content)
    match found.lastgroup:
        case "tenants" if body == []:
            raise _refusal("the list of tenants", "erase the objects of all tenants")
        case "index":
            _check_index_task(request.target.partition("?")[2])
        case "classes" if is_object(body):
            _check_backup_or_export(body, release)
        case "permissions" if is_object(body):
            _check_permissions(body.get("permissions"))
        case "replications" if is_object(body):
            _check_replications(body)
        case _:
            pass


def _check_index_task(query: str) -> None:
    for name, value in parse_qsl(query, keep_blank_values=True):
        if name == "tenants" and not value.strip(", "):  # the server drops blank names
            raise _refusal("tenants", "change the index of all tenants", "leave it out")


def _check_backup_or_export(body: JsonObject, release: tuple[int, ...]) -> None:
    # The two lists exclude each other. So a body that has both, as those of v3 do, writes [] for "not given".
    if body.get("include") == [] and body.get("exclude") is None:
        raise _refusal("include", "take all classes", "leave it out")
    for key, kind in ("includeUsers", "users"), ("includeRoles", "roles"):
        if body.get(key) == [] and release < _FIRST_TO_SAVE_NO_USERS:
            raise _refusal(key, f"save all {kind}", "leave it out")


def _check_permissions(permissions: Any) -> None:
    for permission in filter(is_object, permissions if is_list(permissions) else ()):
        for subject, limits in permission.items():
            for key in _NAMES_IN_A_PERMISSION:
                if is_object(limits) and limits.get(key) == "":
                    raise _refusal(f"{subject}.{key} of a permission", "let it match all names", 'pass "*"')


def _check_replications(body: JsonObject) -> None:
    for key in "collection", "id", "node", "shard":
        if body.get(key) == "":
            raise _refusal(key, f"delete the replication operations of every {key}", "leave it out")


def _decoded(content: bytes | None) -> Any:
    """Return the JSON value of a body, or None if it has none. The server rejects a body that is no JSON."""
    try:
        return orjson.loads(content or b"")
    except orjson.JSONDecodeError:
        return None


def _refusal(subject: str, harm: str, way_to_all: str = "name each of them") -> ValueError:
    return ValueError(
        f"{subject} is empty, so the server would {harm}. Give a name, or skip the call. If you mean all, {way_to_all}"
    )
