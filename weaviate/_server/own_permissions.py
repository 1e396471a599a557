"""The permissions of the client's own key, and what they allow."""

import re
from collections.abc import Sequence

from weaviate._core.definitions import section
from weaviate._server.catalog import Catalog
from weaviate._server.patience import may_pass
from weaviate.connect import operations
from weaviate.connect.base_connection import BaseConnection
from weaviate.connect.flow import Flow
from weaviate.connect.operations import decode_object
from weaviate.exceptions import ResponseCannotBeDecodedException, UnexpectedStatusCodeException
from weaviate.types import JsonObject, is_object

ALL_NAMES = "*"
"""A stand-in for "every name". Only a permission whose pattern covers all names matches it."""

_FIRST_WITH_OWN_INFO = (1, 29)
_CACHE_KEY = ("own permissions",)


def has_key(connection: BaseConnection) -> bool:
    """Return True if a connection sends credentials. Without any, it has no role."""
    names = [name for name, _ in (*connection.headers, *connection.header_functions)]
    return "authorization" in names or connection.login is not None


def read_own_roles(version: tuple[int, ...]) -> Flow[list[JsonObject]]:
    """Return the roles of the caller with their permissions. The list is empty on a server without roles."""
    if version < _FIRST_WITH_OWN_INFO:
        return []
    response = yield operations.get_own_info.build()
    if response.status_code in {401, 404, 422}:  # anonymous access, or local mode
        return []
    return decode_object(response, "Get the own roles").get("roles") or []


def permissions_of(roles: Sequence[JsonObject]) -> list[JsonObject]:
    """Return the permissions of all these roles as one list."""
    return [item for role in roles for item in role.get("permissions") or ()]


def read_permissions_unless_refused(version: tuple[int, ...]) -> Flow[list[JsonObject]]:
    """Read the caller's permissions, for a job that does not depend on them. An empty list stands for all."""
    try:
        return permissions_of((yield from read_own_roles(version)))
    except (ResponseCannotBeDecodedException, UnexpectedStatusCodeException) as error:
        if may_pass(error):
            raise
        return []


def recent_permissions(connection: BaseConnection) -> Flow[list[JsonObject]]:
    """Do as `read_permissions_unless_refused`, with a cache for each credential. Without a key, send no request."""
    if not has_key(connection):
        return []
    catalog = Catalog.of(connection)
    known = catalog.recall(_CACHE_KEY)
    if known.is_current:
        permissions: list[JsonObject] = known.value
        return permissions
    permissions = yield from read_permissions_unless_refused(connection.apis.release)
    catalog.keep(_CACHE_KEY, permissions)
    return permissions


def may_delete(permissions: Sequence[JsonObject], name: str, tenant: str | None) -> bool:
    """Return True if the permissions allow deleting objects of a class or tenant, or if the list is empty."""
    for_tenant = [item for item in permissions if matches(section(item, "data").get("tenant"), tenant or "")]
    return not permissions or allows(for_tenant, "delete_data", name)


def allows(permissions: Sequence[JsonObject], action: str, name: str, alias: str = ALL_NAMES) -> bool:
    """Return True if one of the permissions allows an action for a class, and for this alias if it is about aliases."""
    actions = {action, f"manage_{action.partition('_')[2]}"}
    scopes = [each for item in permissions if item["action"] in actions for each in item.values() if is_object(each)]
    return any(matches(each.get("collection"), name) and matches(each.get("alias"), alias) for each in scopes)


def matches(pattern: str | None, name: str) -> bool:
    """Return True if a permission's pattern matches a name. A pattern is a regular expression with * for any text."""
    try:
        return re.fullmatch((pattern or "*").replace("*", ".*"), name) is not None
    except re.error:
        return False
