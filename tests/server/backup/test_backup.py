"""Backups to the server's file system, and back."""

from uuid import uuid4

import pytest

from tests.support import local_mode
from tests.support.definitions import ONE, stored
from tests.support.servers import WITHOUT_GRAPHQL
from weaviate import Tenant, TenantActivityStatus
from weaviate.exceptions import BackupFailedException, ServerTooOldError, UnexpectedStatusCodeException


@pytest.fixture(autouse=True)
def impatience(monkeypatch):
    """Ask for the status more often than once a second."""
    monkeypatch.setattr("weaviate.backup.backup.POLL_SECONDS", 0.2)


@pytest.fixture
def backup_id():
    """A name that no other backup has."""
    return f"Backup-{uuid4().hex}"


@pytest.fixture
def article(client, make_class):
    """A class with one object."""
    name = make_class({"name": "title", "dataType": ["text"]})
    client.data_object.create({"title": "Tides"}, name, vector=[0.1, 0.2])
    return name


def test_a_class_is_saved_and_brought_back(client, article, backup_id):
    saved = client.backup.create(backup_id, "filesystem", include_classes=article, wait_for_completion=True)
    assert (saved["id"], saved["status"], saved["classes"]) == (backup_id.lower(), "SUCCESS", [article])
    assert client.backup.get_create_status(backup_id, "filesystem")["status"] == "SUCCESS"

    client.schema.delete_class(article)
    restored = client.backup.restore(backup_id, "filesystem", wait_for_completion=True)

    assert (restored["id"], restored["status"]) == (backup_id.lower(), "SUCCESS")
    assert client.backup.get_restore_status(backup_id, "filesystem")["status"] == "SUCCESS"
    assert [item["properties"] for item in client.data_object.iterate(article)] == [{"title": "Tides"}]


def test_some_classes_are_left_out(client, article, make_class, backup_id):
    other = make_class()

    saved = client.backup.create(backup_id, "filesystem", exclude_classes=[other], wait_for_completion=True)

    assert article in saved["classes"]
    assert other not in saved["classes"]


def test_a_restore_over_a_class_that_is_there(client, article, backup_id):
    client.backup.create(backup_id, "filesystem", include_classes=[article], wait_for_completion=True)

    with pytest.raises((BackupFailedException, UnexpectedStatusCodeException), match=article):
        client.backup.restore(backup_id, "filesystem", wait_for_completion=True)
    assert len(list(client.data_object.iterate(article))) == 1


def test_what_the_server_refuses(client, backup_id):
    with pytest.raises(UnexpectedStatusCodeException) as caught:
        client.backup.create(backup_id, "filesystem", include_classes="NoSuchClass")
    assert caught.value.status_code == 422
    for call in (client.backup.get_create_status, client.backup.get_restore_status, client.backup.restore):
        with pytest.raises(UnexpectedStatusCodeException) as caught:
            call(backup_id, "filesystem")
        assert caught.value.status_code == 404
    with pytest.raises(UnexpectedStatusCodeException) as caught:
        client.backup.create(backup_id, "s3")
    assert caught.value.status_code == 422


@pytest.mark.since("1.30")
def test_a_complete_backup_is_listed_and_can_not_be_canceled(client, article, backup_id):
    client.backup.create(backup_id, "filesystem", article, None, True, compression="BestSpeed", cpu_percentage=30)

    (found,) = [each for each in client.backup.get_all("filesystem") if each.backup_id == backup_id.lower()]

    assert (found.status, found.classes, found.base_backup_id) == ("SUCCESS", (article,), None)
    with pytest.raises(UnexpectedStatusCodeException, match="Cancel backup"):
        client.backup.cancel(backup_id, "filesystem")


@pytest.mark.since("1.30")
@pytest.mark.not_for(*local_mode.BACK_ENDS, reason="it has one location")
def test_a_backup_in_another_location_is_restored_from_there(client, article, backup_id, tmp_path):
    client.backup.create(backup_id, "filesystem", article, wait_for_completion=True, path=str(tmp_path))
    client.schema.delete_class(article)

    client.backup.restore(backup_id, "filesystem", wait_for_completion=True, path=str(tmp_path))

    assert (tmp_path / backup_id.lower()).is_dir()
    assert client.backup.get_create_status(backup_id, "filesystem", path=str(tmp_path))["status"] == "SUCCESS"
    assert client.schema.exists(article)


@pytest.mark.since("1.32", usually=["1.39"])
@pytest.mark.not_for(WITHOUT_GRAPHQL, reason="backups don't use GraphQL")
def test_a_restore_follows_an_alias_of_the_user(client, article, name, backup_id):
    client.schema.create_class({"class": f"{name}Blue"})
    client.alias.create(name, f"{name}Blue")
    client.backup.create(backup_id, "filesystem", [name, article], wait_for_completion=True)

    client.schema.delete_class(article)
    excluding = client.backup.restore(backup_id, "filesystem", exclude_classes=name, wait_for_completion=True)
    client.schema.delete_class(f"{name}Blue")
    including = client.backup.restore(backup_id, "filesystem", include_classes=name, wait_for_completion=True)

    assert (excluding["classes"], including["classes"]) == ([article], [f"{name}Blue"])


@pytest.mark.since("1.32", usually=["1.39"])
@pytest.mark.not_for(*local_mode.BACK_ENDS, reason="it has one location")
@pytest.mark.not_for(WITHOUT_GRAPHQL, reason="backups don't use GraphQL")
def test_a_name_is_excluded_from_backups_before_and_after_it_became_an_alias(client, article, name, tmp_path):
    options = {"wait_for_completion": True, "path": tmp_path}
    client.schema.create({"classes": [{"class": name}, {"class": f"{name}_v2"}]})
    client.backup.create("before", "filesystem", [name, article], **options)
    client.schema.delete_class(name)
    client.alias.create(name, f"{name}_v2")
    client.backup.create("after", "filesystem", [name, article], **options)

    for backup in ("before", "after"):
        client.schema.delete_class(article)
        restored = client.backup.restore(backup, "filesystem", exclude_classes=name, **options)

        assert restored["classes"] == [article]


@pytest.mark.since("1.30", usually=["1.30", "1.39"])
@pytest.mark.not_for(WITHOUT_GRAPHQL, reason="backups don't use GraphQL")
def test_only_newer_servers_save_the_objects_of_inactive_tenants(client, back_end, make_class, backup_id):
    notes, tenants = make_class(multiTenancyConfig={"enabled": True}), ["anna", "ben"]
    client.schema.add_class_tenants(notes, tenants)
    for tenant in tenants:
        client.data_object.create({"title": "Tides"}, notes, ONE, tenant=tenant)
    client.schema.update_class_tenants(notes, [Tenant("ben", TenantActivityStatus.COLD)])

    accepting = client.with_options(accept=["inactive-tenants"]) if back_end.version < "1.35" else client
    saved = accepting.backup.create(backup_id, "filesystem", notes, wait_for_completion=True)
    client.schema.delete_class(notes)
    client.backup.restore(backup_id, "filesystem", wait_for_completion=True)
    client.schema.update_class_tenants(notes, [Tenant("ben", TenantActivityStatus.HOT)])

    with_objects = [tenant for tenant in tenants if stored(client, notes, tenant=tenant)]
    assert saved["status"] == "SUCCESS"
    assert with_objects == (["anna"] if back_end.version < "1.35" else tenants)


@pytest.mark.only("1.24", "1.30")
def test_a_backup_that_would_lack_a_tenant_is_refused_until_the_tenant_is_active(client, make_class, backup_id):
    notes, other = make_class(multiTenancyConfig={"enabled": True}), make_class()
    client.schema.add_class_tenants(notes, ["anna", "ben"])
    client.data_object.create({"title": "Tides"}, notes, ONE, tenant="ben")
    client.schema.update_class_tenants(notes, [Tenant("ben", TenantActivityStatus.COLD)])

    for choice in ({}, {"include_classes": notes}, {"exclude_classes": other}):
        with pytest.raises(ValueError, match=f"would lack the tenants .*ben of {notes}"):
            client.backup.create(backup_id, "filesystem", **choice)
    client.backup.create(f"{backup_id}-other", "filesystem", other, wait_for_completion=True)
    client.schema.update_class_tenants(notes, [Tenant("ben", TenantActivityStatus.HOT)])
    client.backup.create(backup_id, "filesystem", notes, wait_for_completion=True)
    client.schema.delete_class(notes)
    client.backup.restore(backup_id, "filesystem", wait_for_completion=True)

    assert stored(client, notes, tenant="ben")


@pytest.mark.only("1.24")
def test_an_option_that_an_old_server_would_ignore_is_refused(client, backup_id):
    with pytest.raises(ServerTooOldError, match=r"restore_users needs Weaviate 1\.30\.9"):
        client.backup.restore(backup_id, "filesystem", restore_users=True)
    with pytest.raises(ServerTooOldError, match=r"get_all needs Weaviate 1\.30"):
        client.backup.get_all("filesystem")
