"""Drawn roles read back as they were written, and their keys may make exactly the calls that plain Python allows."""

import random
from fnmatch import fnmatchcase
from itertools import product
from typing import NamedTuple

import pytest

import weaviate
from tests.server.roles_guide import SETTINGS
from tests.support.definitions import typed
from tests.support.servers import since
from weaviate import Tenant
from weaviate.exceptions import UnexpectedStatusCodeException
from weaviate.rbac import Permissions

CLASSES = ["Doc", "Docs", "Doc_x"]
TENANTS = ["eu", "eu-1", "EU"]


class Grant(NamedTuple):
    """An action on classes and tenants. `kind` is the name of a method of `Permissions`."""

    kind: str
    action: str
    classes: str
    tenants: str

    def permission(self):
        limits = {} if self.kind == "classes" else {"tenant": self.tenants}
        (permission,) = getattr(Permissions, self.kind)(self.classes, **limits, **{self.action: True})
        return permission


def draw_grants(rng, count):
    grants = []
    for _ in range(count):
        kind = rng.choice(["data", "data", "tenants", "tenants", "classes"])
        action = rng.choice(["create", "read", "update", "delete"])
        classes = rng.choice([*CLASSES, "*", "Doc*", "Doc|Docs"])
        tenants = "*" if kind == "classes" else rng.choice([*TENANTS, "*", "eu*", "eu|EU"])
        grants.append(Grant(kind, action, classes, tenants))
    return grants


def permissions_of(grants):
    return [grant.permission() for grant in grants]


def matches(pattern, name):
    return any(fnmatchcase(name, alternative) for alternative in pattern.split("|"))


def granted_actions(grants, class_name, tenant):
    """Return the kinds and actions that the grants allow for a tenant of a class."""
    return {
        (grant.kind, grant.action)
        for grant in grants
        if matches(grant.classes, class_name) and matches(grant.tenants, tenant)
    }


def accepted_actions(client, name, tenant, uuid):
    """Make a call for each kind and action. Return whether the server accepted it, by kind and action."""
    objects, schema = client.data_object, client.schema
    calls = {
        ("data", "read"): lambda: objects.get_by_id(uuid, class_name=name, tenant=tenant)["id"],
        ("data", "create"): lambda: objects.create({"n": 2}, name, tenant=tenant),
        ("data", "update"): lambda: objects.update({"n": 3}, name, uuid, tenant=tenant),
        ("data", "delete"): lambda: objects.delete(uuid, name, tenant=tenant),
        ("classes", "read"): lambda: schema.get(name),
        ("tenants", "read"): lambda: schema.get_class_tenant(name, tenant).name,
        ("tenants", "create"): lambda: schema.add_class_tenants(name, [tenant]),
        ("tenants", "update"): lambda: schema.update_class_tenants(name, [Tenant(tenant)]),
    }
    return {action: is_accepted(call) for action, call in calls.items()}


def is_accepted(call):
    try:
        call()
    except UnexpectedStatusCodeException as error:
        if error.status_code != 403 and "is an alias" not in str(error):
            raise
        return False
    return True


@pytest.fixture(scope="module", params=since("1.38"))
def admin(request, server):
    """The root user of a server with the classes. Each has all tenants, and an alias that starts with "To"."""
    with weaviate.Client(server(request.param, SETTINGS).url, weaviate.AuthApiKey("root-key")) as client:
        for name in CLASSES:
            client.schema.create_class(
                {"class": name, "properties": typed(n="int"), "multiTenancyConfig": {"enabled": True}}
            )
            client.schema.add_class_tenants(name, TENANTS)
            client.alias.create(f"To{name}", name)
        yield client


@pytest.mark.parametrize("seed", range(2))
def test_a_changed_role_has_what_was_added_and_not_removed(admin, seed):
    rng, role = random.Random(seed), f"changed-{seed}"
    first, added = draw_grants(rng, 12), draw_grants(rng, 4)
    removed = draw_grants(rng, 2) + first[:3]
    left = set(first + added) - set(removed)

    admin.roles.create(role, permissions_of(first))
    admin.roles.add_permissions(role, permissions_of(added))
    admin.roles.remove_permissions(role, permissions_of(removed))

    assert set(admin.roles.get(role).permissions) == set(permissions_of(left))
    assert {each for each in first + added + removed if admin.roles.has_permissions(role, each.permission())} == left


@pytest.mark.parametrize("seed", range(2))
def test_a_key_makes_the_calls_that_its_role_allows_and_no_others(admin, seed):
    rng, role = random.Random(seed), f"used-{seed}"
    grants = draw_grants(rng, 20)
    admin.roles.create(role, permissions_of(grants))
    key = admin.users.create(role)
    admin.users.assign_roles(role, role)
    user = admin.with_options(headers={"Authorization": f"Bearer {key}"})

    for class_name, tenant in product(CLASSES, TENANTS):
        name = rng.choice([class_name, f"To{class_name}"])
        uuid = admin.data_object.create({"n": 1}, class_name, tenant=tenant)

        accepted = accepted_actions(user, name, tenant, uuid)

        granted = granted_actions(grants, class_name, tenant)
        if name != class_name and ("classes", "read") not in granted:  # a change needs the name of the class
            granted -= {("tenants", "create"), ("tenants", "update")}
        assert accepted == {action: action in granted for action in accepted}, (name, tenant)
