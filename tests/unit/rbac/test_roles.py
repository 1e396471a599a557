"""Calls for roles, and calls with a role's key, where the plain request does not do what it says."""

import httpx
import pytest

from tests.support.stand_ins import client_of
from weaviate.exceptions import UnexpectedStatusCodeException
from weaviate.rbac import Permission, Permissions

FORBIDDEN = httpx.Response(403, json={"error": [{"message": "forbidden"}]})


@pytest.mark.parametrize(
    ("version", "sizes"),
    [("1.35.23", [1, 1]), ("1.36.19", [1, 1]), ("1.36.20", [2]), ("1.38.2", [1, 1]), ("1.39.0", [2])],
)
def test_only_older_servers_get_a_request_for_each_removed_permission(version, sizes):
    client, server = client_of(httpx.Response(200))
    client._connection.server_version = version

    client.roles.remove_permissions("editor", Permissions.data("Note", create=True, delete=True))

    parts = [body["permissions"] for body in server.bodies]
    assert [len(part) for part in parts] == sizes
    assert [each["action"] for part in parts for each in part] == ["create_data", "delete_data"]


@pytest.mark.parametrize("call", ["create", "add_permissions"])
@pytest.mark.parametrize(
    "permissions",
    [
        Permissions.data("Note", tenant="user-{user_id}", read=True, update=True),
        Permissions.tenants("Note", tenant="t[0-9]{3}", read=True),
        Permission("read_data", "Note", tenant="{tenant}"),
        Permissions.nodes("{name}"),
    ],
)
def test_granting_a_name_with_braces_is_refused(call, permissions):
    client, server = client_of()

    with pytest.raises(ValueError, match="braces as a wildcard"):
        getattr(client.roles, call)("reader", permissions)

    assert not [line for line in server.lines if "/authz" in line]


def test_a_name_with_braces_can_be_checked_and_removed():
    client, _ = client_of(httpx.Response(200, json=True), httpx.Response(200))
    wide = Permissions.data("Note", tenant="{tenant}", read=True)

    assert client.roles.has_permissions("reader", wide)
    client.roles.remove_permissions("reader", wide)


def test_a_built_in_role_has_the_permissions_that_the_server_lists():
    reading = {"action": "read_data", "data": {"collection": "*", "tenant": "*", "object": "*"}}
    client, _ = client_of(httpx.Response(200, json={"name": "viewer", "permissions": [reading]}))

    assert client.roles.has_permissions("viewer", Permissions.data("*", read=True))
    assert not client.roles.has_permissions("viewer", Permissions.data("*", read=True, delete=True))


def test_a_built_in_role_that_the_server_lacks_has_no_permission():
    client, _ = client_of(httpx.Response(404))

    assert not client.roles.has_permissions("read-only", Permissions.cluster())


def test_a_change_that_is_forbidden_for_an_alias_goes_to_its_class():
    alias = httpx.Response(200, json={"alias": "Note", "class": "NoteBlue"})
    client, server = client_of(FORBIDDEN, alias, httpx.Response(200, json=[]))

    client.schema.add_class_tenants("Note", ["anna"])

    assert server.lines == ["POST /v1/schema/Note/tenants", "GET /v1/aliases/Note", "POST /v1/schema/NoteBlue/tenants"]


def test_a_change_that_is_forbidden_for_a_class_is_sent_once():
    client, server = client_of(FORBIDDEN, httpx.Response(404))

    with pytest.raises(UnexpectedStatusCodeException, match="403"):
        client.schema.add_class_tenants("Note", ["anna"])
    assert server.lines == ["POST /v1/schema/Note/tenants", "GET /v1/aliases/Note"]
