"""A backup or restore takes the classes that its caller means, and their names lead to the restored objects."""

import time
from functools import partial
from uuid import uuid4

import pytest

import weaviate
from tests.server.roles_guide import SETTINGS
from tests.support import servers
from tests.support.definitions import ONE, prop, stored
from tests.support.servers import NEWEST, WITHOUT_GRAPHQL
from weaviate.exceptions import BackupFailedException, ServerTooOldError, UnexpectedStatusCodeException
from weaviate.rbac import Permissions

NAMESPACES = {"NAMESPACES_ENABLED": "true", "DISABLE_GRAPHQL": "true", "REPLICATION_MAXIMUM_FACTOR": "1"}

with_patterns = pytest.mark.since("1.36", usually=["1.39"])
once = pytest.mark.not_for(WITHOUT_GRAPHQL, reason="backups don't use GraphQL")


@pytest.fixture(autouse=True)
def impatience(monkeypatch):
    """Ask for the status more often than once a second."""
    monkeypatch.setattr("weaviate.backup.backup.POLL_SECONDS", 0.2)


@pytest.fixture
def backup_id():
    return uuid4().hex


def save(client, backup_id, **choice):
    return sorted(client.backup.create(backup_id, "filesystem", wait_for_completion=True, **choice)["classes"])


def restore(client, backup_id, **choice):
    return sorted(client.backup.restore(backup_id, "filesystem", wait_for_completion=True, **choice)["classes"])


def migrate(client, name, data_type):
    client.schema.apply({"class": name, "properties": [prop("n", data_type)]})


def class_names(client):
    return sorted(each["class"] for each in client.schema.get()["classes"])


def back_up_and_damage(client, name, backup_id):
    """Save a class as its second version. Then migrate it again, and lose its object."""
    client.data_object.create({"n": "1"}, name, ONE)
    migrate(client, name, "int")
    save(client, backup_id, include_classes=name)
    migrate(client, name, "number")
    client.data_object.delete(ONE, name)


@with_patterns
@once
def test_patterns_that_match_nothing_take_no_other_class(client, name, backup_id):
    client.schema.create_class({"class": name})

    with pytest.raises(ValueError, match="matches no class"):
        save(client, backup_id, include_classes=[f"{name}Acme*"])
    assert save(client, backup_id, include_classes=[f"{name}Acme*", f"{name}*"]) == [name]

    client.schema.delete_class(name)
    with pytest.raises(ValueError, match="matches no class"):
        restore(client, backup_id, include_classes=[f"{name}Acme*"])
    assert not client.schema.exists(name)


@with_patterns
@once
def test_a_pattern_matches_a_class_by_its_name_from_before_a_migration(client, name, backup_id):
    log, salary = f"{name}Log", f"{name}Salary"
    for each in log, salary:
        client.data_object.create({"n": "1"}, each, ONE)
    migrate(client, log, "int")

    others = save(client, uuid4().hex, exclude_classes=[f"{name}*Log", "OnlyInStaging"])
    assert [each for each in others if each.startswith(name)] == [salary]

    save(client, backup_id, include_classes=[f"{name}*Log", salary])
    for each in log, salary:
        client.schema.delete_class(each)
    assert restore(client, backup_id, include_classes=f"{name}*Log") == [f"{log}_v2"]
    assert stored(client, log) == {ONE: {"n": 1}}
    assert restore(client, backup_id, exclude_classes=f"{name}*Log") == [salary]


@pytest.mark.only(*servers.before("1.36"))
def test_a_pattern_is_refused_where_the_server_reads_none(client, name, backup_id):
    client.schema.create_class({"class": name})
    plain = partial(client.rest.backups.create, "filesystem")

    for argument in "include_classes", "exclude_classes":
        with pytest.raises(ServerTooOldError, match=r"needs Weaviate 1\.36"):
            save(client, backup_id, **{argument: f"{name}*"})

    with pytest.raises(UnexpectedStatusCodeException, match="doesn't exist"):
        plain(body={"id": backup_id, "include": [f"{name}*"]})
    assert name in plain(body={"id": backup_id, "exclude": [f"{name}*"]}).classes
    while client.backup.get_create_status(backup_id, "filesystem")["status"] not in {"SUCCESS", "FAILED"}:
        time.sleep(0.1)  # the server runs one backup at a time


@pytest.mark.since("1.33", usually=["1.39"])
@once
def test_a_restore_is_refused_until_it_says_where_a_migrated_name_leads(client, name, backup_id):
    back_up_and_damage(client, name, backup_id)

    for include in None, name:
        with pytest.raises(ValueError, match=f"{name} leads to {name}_v3 now"):
            restore(client, backup_id, include_classes=include)
    assert not client.schema.exists(f"{name}_v2")

    restore(client, backup_id, include_classes=f"{name}_v2")
    assert (stored(client, name), stored(client, f"{name}_v2")) == ({}, {ONE: {"n": 1}})

    client.schema.delete_class(f"{name}_v2")
    restore(client, backup_id, include_classes=name, overwrite_aliases=True)
    assert stored(client, name) == {ONE: {"n": 1}}


# Keys with few permissions


@pytest.fixture
def admin(server):
    with weaviate.Client(server(NEWEST, SETTINGS).url, weaviate.AuthApiKey("root-key")) as client:
        yield client
        client.schema.delete_all()


def new_user(admin, user, role):
    """Return a client for a new user who has only this role."""
    key = admin.users.create(user)
    admin.users.assign_roles(user, role)
    return admin.with_options(headers={"Authorization": f"Bearer {key}"})


def user_with(admin, permissions):
    name = f"n{uuid4().hex}"
    admin.roles.create(name, permissions)
    return new_user(admin, name, name)


@pytest.mark.starts_server(NEWEST)
def test_a_pattern_saves_classes_that_the_key_may_not_list(admin, backup_id):
    admin.schema.create({"classes": [{"class": "WardListed"}, {"class": "WardHidden"}]})
    job = user_with(admin, Permissions.backups("*") + Permissions.classes("WardListed", read=True))

    save(job, backup_id, include_classes="Ward*")
    admin.schema.delete_all()
    restore(job, backup_id)

    assert class_names(admin) == ["WardHidden", "WardListed"]


@pytest.mark.starts_server(NEWEST)
def test_a_role_for_a_pattern_needs_the_name_of_a_migrated_class(admin, backup_id):
    admin.data_object.create({"n": "1"}, "AuditLog")
    migrate(admin, "AuditLog", "int")
    permissions = Permissions.backups("Audit*Log") + Permissions.classes("*", read=True)
    job = user_with(admin, permissions)

    with pytest.raises(UnexpectedStatusCodeException, match="AuditLog_v2") as caught:
        save(job, backup_id, include_classes="Audit*Log")

    assert caught.value.status_code == 403
    job = user_with(admin, permissions + Permissions.backups("AuditLog_v2"))
    assert save(job, backup_id, include_classes="Audit*Log") == ["AuditLog_v2"]


@pytest.mark.starts_server(NEWEST)
def test_a_key_that_lists_no_aliases_learns_that_a_name_stays_on_the_damaged_class(admin, backup_id):
    back_up_and_damage(admin, "Entry", backup_id)
    job = user_with(admin, Permissions.backups("*") + Permissions.classes("Entry*", read=True))

    with pytest.raises(BackupFailedException, match=r"call alias\.update\('Entry', 'Entry_v2'\)"):
        restore(job, backup_id, include_classes="Entry")

    admin.alias.update("Entry", "Entry_v2")
    assert stored(admin, "Entry") == {ONE: {"n": 1}}


# Namespaces, which need a license key on later servers

ACME = ["acme:AuditLog_v2", "acme:Salary"]


@pytest.fixture(scope="module")
def operator(server):
    """The operator of two namespaces. Each has `Salary`, and `AuditLog` after a migration behind the alias `Live`."""
    with weaviate.Client(server("1.39", SETTINGS | NAMESPACES).url, weaviate.AuthApiKey("root-key")) as client:
        for namespace in "acme", "globex":
            client.rest.namespaces.create_namespace(namespace)
            user = new_user(client, f"{namespace}:app", "admin")
            for name in "AuditLog", "Salary":
                user.schema.create_class({"class": name, "properties": [prop("n", "text")]})
            user.alias.create("Live", "AuditLog")
            migrate(user, "Live", "int")
        yield client


@pytest.mark.starts_server("1.39")
@pytest.mark.parametrize(
    ("choice", "saved"),
    [
        ({"include_classes": "acme:*"}, ACME),
        ({"include_classes": ["acme:salary", "acme:Live"]}, ACME),
        ({"include_classes": "acme:*Log"}, ["acme:AuditLog_v2"]),
        ({"include_classes": "*Log"}, ["acme:AuditLog_v2", "globex:AuditLog_v2"]),
        ({"exclude_classes": ["globex:Salary", "globex:Live"]}, ACME),
        ({"exclude_classes": "globex*"}, ACME),
        ({"exclude_classes": "*Log"}, ["acme:Salary", "globex:Salary"]),
    ],
)
def test_an_operator_saves_only_the_chosen_classes_of_namespaces(operator, backup_id, choice, saved):
    assert save(operator, backup_id, **choice) == saved


@pytest.mark.starts_server("1.39")
def test_a_backup_of_an_unknown_namespace_is_refused(operator, backup_id):
    with pytest.raises(ValueError, match="matches no class"):
        save(operator, backup_id, include_classes="initech:*")


@pytest.mark.starts_server("1.39")
def test_an_operator_reads_and_deletes_a_class_of_a_namespace_but_can_not_restore_it(operator, backup_id):
    operator.rest.namespaces.create_namespace("umbrella")
    new_user(operator, "umbrella:app", "admin").schema.create_class({"class": "Order"})
    assert operator.schema.exists("umbrella:order")
    assert operator.schema.get("umbrella:Order")["class"] == "umbrella:Order"
    save(operator, backup_id, include_classes="umbrella:*")

    operator.schema.delete_class("umbrella:Order")

    assert not operator.schema.exists("umbrella:Order")
    with pytest.raises(BackupFailedException, match="is not a valid class name"):  # a bug of the server
        restore(operator, backup_id)
