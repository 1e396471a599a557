"""The requests by which a backup or restore chooses its classes, and the choices that are refused."""

import pytest

import weaviate
from tests.support.server_versions import VersionStandIn
from tests.support.stand_ins import ScriptedLocalMode, answer, client_of
from weaviate import Tenant, TenantActivityStatus
from weaviate.exceptions import BackupFailedException, ServerTooOldError, UnexpectedStatusCodeException

CALLS = ("create", "restore")
CREATE, RESTORE = "POST /v1/backups/filesystem", "POST /v1/backups/filesystem/monday/restore"
CLASSES, ALIASES, BACKUPS = "GET /v1/schema", "GET /v1/aliases", "GET /v1/backups/filesystem"


@pytest.fixture
def server(tmp_path, monkeypatch):
    monkeypatch.setenv("BACKUP_FILESYSTEM_PATH", str(tmp_path))
    return ScriptedLocalMode()


@pytest.fixture
def client(server):
    """A client whose server has the classes `AuditLog` and `Salary`."""
    with weaviate.Client(":memory:", transport=server) as client:
        for name in ("AuditLog", "Salary"):
            client.data_object.create({"n": "1"}, name)
        yield client


def migrate(client, data_type, name="AuditLog", **options):
    client.schema.apply({"class": name, "properties": [{"name": "n", "dataType": [data_type]}]}, **options)


def save(client, **choice):
    return sorted(client.backup.create("monday", "filesystem", **choice)["classes"])


def restore(client, **choice):
    return sorted(client.backup.restore("monday", "filesystem", **choice)["classes"])


def requests_of(server, call, *arguments, **options):
    server.requests.clear()
    call(*arguments, **options)
    return [f"{request.method} {request.target}" for request in server.requests]


@pytest.mark.parametrize("call", CALLS)
@pytest.mark.parametrize(
    ("choice", "message"),
    [
        ({"include_classes": []}, "include_classes is empty"),
        ({"include_classes": ()}, "include_classes is empty"),
        ({"include_classes": "[!A]*"}, "no valid pattern"),
        ({"exclude_classes": "[A*"}, "no valid pattern"),
        ({"exclude_classes": "Audit.*"}, "no valid pattern"),
        ({"exclude_classes": "[AB]Log"}, "no pattern for the server"),
        ({"exclude_classes": "Audit,Secret"}, "one name in each item"),
    ],
)
def test_a_choice_that_the_server_would_misread_is_refused_before_a_request(call, choice, message):
    client, server = client_of()

    with pytest.raises(ValueError, match=message):
        getattr(client.backup, call)("monday", "s3", **choice)
    assert server.lines == []


@pytest.mark.parametrize("call", CALLS)
@pytest.mark.parametrize("argument", ["include_classes", "exclude_classes"])
def test_a_pattern_needs_a_server_that_reads_it(call, argument):
    client, server = client_of()
    client._connection.server_version = "1.35.23"

    with pytest.raises(ServerTooOldError, match=rf"the pattern 'Audit\*' in {argument} needs Weaviate 1\.36"):
        getattr(client.backup, call)("monday", "s3", **{argument: "Audit*"})
    assert server.lines == []


@pytest.mark.parametrize(
    ("choice", "saving", "restoring"),
    [
        ({}, [], []),
        ({"include_classes": "Salary"}, [], []),
        ({"include_classes": "*"}, [], []),
        ({"include_classes": ["Salary", "Audit*"]}, [], []),
        ({"exclude_classes": "Audit*"}, [], [BACKUPS]),
        ({"include_classes": "Audit*"}, [CLASSES], [BACKUPS]),
        ({"exclude_classes": "*Log"}, [CLASSES], [BACKUPS]),
    ],
)
def test_only_a_pattern_that_can_go_wrong_costs_a_lookup(client, server, choice, saving, restoring):
    assert requests_of(server, save, client, **choice) == [*saving, CREATE]
    assert sorted(requests_of(server, restore, client, **choice)) == [ALIASES, *restoring, RESTORE]


@pytest.mark.parametrize("include", [None, "Salary", "*Log"])
def test_a_client_without_repairs_sends_only_the_plain_requests(client, server, include):
    plain = client.with_options(repairs=False)

    assert requests_of(server, save, plain, include_classes=include) == [CREATE]
    assert requests_of(server, restore, plain, include_classes=include) == [RESTORE]


def test_a_restore_that_moves_aliases_does_not_read_them(client, server):
    save(client)

    assert requests_of(server, restore, client, overwrite_aliases=True) == [RESTORE]


@pytest.mark.parametrize(
    ("names", "saved"),
    [
        (["*Log"], ["AuditLog_v3"]),
        (["[^B]*Log"], ["AuditLog_v3"]),
        (["[^A]*Log", "Salary"], ["Salary"]),
        (["*Log", "*_v3"], ["AuditLog_v3"]),
        (["*Log", "AuditLog_v3"], ["AuditLog_v3"]),
        (["*Log", "AuditLog"], ["AuditLog_v3"]),
    ],
)
def test_a_pattern_covers_only_the_classes_that_a_migration_renamed(client, names, saved):
    migrate(client, "int")
    migrate(client, "number", keep_old=True)
    client.schema.create_class({"class": "OwnLog_v2"})

    assert save(client, include_classes=names) == saved


def test_a_pattern_covers_a_class_that_was_migrated_behind_an_alias_of_the_user(client):
    client.alias.create("Live", "AuditLog")
    migrate(client, "int", name="Live")

    assert save(client, exclude_classes="*Log") == ["Salary"]


@pytest.mark.parametrize(("status", "error"), [(403, ValueError), (500, UnexpectedStatusCodeException)])
def test_a_pattern_that_can_not_be_checked_starts_no_backup(client, server, status, error):
    server.answers["/v1/schema"] = answer(status)

    with pytest.raises(error):
        save(client, include_classes="*Log")
    assert client.backup.get_all("filesystem") == []


def test_a_full_name_lets_a_key_that_lists_nothing_use_a_pattern(client, server):
    server.answers["/v1/schema"] = answer(403)

    assert save(client, include_classes=["*Log", "Salary"]) == ["AuditLog", "Salary"]


def test_the_list_of_backups_says_nothing_about_another_location(client, tmp_path):
    save(client)
    client.schema.delete_all()

    with pytest.raises(ValueError, match="Name at least one class in full"):
        restore(client, include_classes="Audit*", path=tmp_path)
    assert restore(client, include_classes=["Audit*", "AuditLog"], path=tmp_path) == ["AuditLog"]


@pytest.mark.parametrize("is_listed", [True, False])
def test_a_restore_excludes_a_migrated_class_by_a_pattern(client, tmp_path, is_listed):
    migrate(client, "int")
    save(client)
    client.schema.delete_all()

    assert restore(client, exclude_classes="*Log", path=None if is_listed else tmp_path) == ["Salary"]


@pytest.fixture
def migrated_again(client):
    """The backup has `AuditLog_v2` and `Salary`. The server has only `AuditLog_v3`."""
    migrate(client, "int")
    save(client)
    migrate(client, "number")
    client.schema.delete_class("Salary")


@pytest.mark.usefixtures("migrated_again")
@pytest.mark.parametrize(
    "choice", [{}, {"include_classes": "AuditLog"}, {"include_classes": "*Log"}, {"exclude_classes": "Salary"}]
)
def test_a_restore_that_would_leave_a_name_on_a_later_version_is_refused(client, choice):
    with pytest.raises(
        ValueError, match=r"overwrite_aliases=True\. To restore it beside AuditLog_v3, name AuditLog_v2"
    ):
        restore(client, **choice)
    assert [each["class"] for each in client.schema.get()["classes"]] == ["AuditLog_v3"]


@pytest.mark.usefixtures("migrated_again")
@pytest.mark.parametrize(
    "choice", [{"include_classes": "Salary"}, {"exclude_classes": "AuditLog"}, {"exclude_classes": "*Log"}]
)
def test_other_classes_are_restored_beside_a_later_version(client, choice):
    assert restore(client, **choice) == ["Salary"]


@pytest.mark.usefixtures("migrated_again")
def test_a_restore_from_another_location_fails_if_a_name_stays_on_a_later_version(client, tmp_path):
    with pytest.raises(BackupFailedException, match=r"call alias\.update\('AuditLog', 'AuditLog_v2'\)"):
        restore(client, path=tmp_path, wait_for_completion=True)


def test_a_class_from_before_its_first_migration_is_not_restored_under_an_alias(client):
    save(client)
    migrate(client, "int")
    client.schema.delete_class("Salary")

    with pytest.raises(ValueError, match="delete the alias AuditLog first"):
        restore(client)
    client.alias.delete("AuditLog")
    assert restore(client, wait_for_completion=True) == ["AuditLog", "Salary"]


def test_a_kept_class_is_restored_beside_the_current_class_of_the_same_backup(client):
    migrate(client, "int")
    migrate(client, "number", keep_old=True)
    save(client)
    client.schema.delete_class("AuditLog_v2")

    assert restore(client, exclude_classes=["AuditLog_v3", "Salary"], wait_for_completion=True) == ["AuditLog_v2"]


def test_a_restore_that_would_leave_an_alias_of_the_user_on_a_later_version_is_refused(client):
    client.alias.create("Audits", "AuditLog")
    save(client)
    migrate(client, "int", name="Audits")
    client.schema.delete_class("Salary")

    with pytest.raises(ValueError, match=r"Audits leads to AuditLog_v2 now.*overwrite_aliases=True"):
        restore(client)
    restore(client, overwrite_aliases=True, wait_for_completion=True)
    assert client.schema.get("Audits")["class"] == "AuditLog"


def test_the_refusal_names_the_newest_version_in_the_backup_although_other_aliases_are_right(client):
    for name in "Memo_v9", "Memo_v10":
        client.schema.create_class({"class": name})
    save(client)
    for alias, name in ("Live", "Late"), ("Memo", "Memo_v11"):
        client.schema.create_class({"class": name})
        client.alias.create(alias, name)

    with pytest.raises(ValueError, match=r"^Memo leads to Memo_v11 now.* has it as Memo_v10\."):
        restore(client)


def test_a_later_version_is_restored_beside_a_class_without_a_version(client):
    client.schema.create_class({"class": "Memo_v2"})
    client.alias.create("Kept", "Memo_v2")
    save(client, include_classes="Memo_v2")
    client.schema.create_class({"class": "Memo"})
    client.schema.create_class({"class": "Other_v2"})
    client.alias.update("Kept", "Other_v2")
    client.alias.create("Live", "Memo")
    client.schema.delete_class("Memo_v2")

    assert restore(client) == ["Memo_v2"]


def test_a_restore_from_another_location_fails_if_an_alias_of_the_user_stays_on_a_later_version(client, tmp_path):
    client.alias.create("Audits", "AuditLog")
    save(client, include_classes="AuditLog")
    migrate(client, "int", name="Audits")

    with pytest.raises(BackupFailedException, match=r"call alias\.update\('Audits', 'AuditLog'\)"):
        restore(client, path=tmp_path, wait_for_completion=True)


# Inactive tenants, which older servers leave out


def with_inactive_tenants(client, name, tenants):
    client.schema.create_class({"class": name, "multiTenancyConfig": {"enabled": True}})
    client.schema.add_class_tenants(name, ["active", *(Tenant(each, TenantActivityStatus.COLD) for each in tenants)])


def client_for(server, version):
    server.script = VersionStandIn(version).answer
    return weaviate.Client(":memory:", transport=server)


@pytest.mark.parametrize("version", ["1.30.23", "1.32.0"])
def test_a_backup_is_refused_if_one_of_its_classes_has_inactive_tenants(client, server, version):
    with_inactive_tenants(client, "Mail", "abcdefghij")
    with_inactive_tenants(client, "Note", "abcdefghijk")
    with_inactive_tenants(client, "Task", "")
    old = client_for(server, version)
    mail, note = "a, b, c, d, e, f, g, h, i, j of Mail", "a, b, c, d, e, f, g, h, i, j and 1 more of Note"

    choices = [({}, f"{mail}; {note}"), ({"include_classes": "Mail"}, mail), ({"exclude_classes": "Mail"}, note)]
    for choice, tenants in choices:
        with pytest.raises(ValueError, match=rf"it would lack the tenants {tenants}\. "):
            save(old, **choice)

    assert client.backup.get_all("filesystem") == []
    assert save(old, exclude_classes=["Mail", "Note"]) == ["AuditLog", "Salary", "Task"]


def test_a_backup_by_an_alias_is_refused_for_inactive_tenants_until_the_server_is_upgraded(client, server):
    with_inactive_tenants(client, "Mail", "a")
    client.alias.create("Post", "Mail")
    old = client_for(server, "1.32.0")

    with pytest.raises(ValueError, match="the tenants a of Mail"):
        save(old, include_classes="Post")
    server.script = VersionStandIn("1.39.0").answer

    assert save(old, include_classes="Post") == ["Mail"]


def test_the_check_of_tenants_looks_for_aliases_only_if_they_can_matter(client, server):
    assert requests_of(server, save, client_for(server, "1.32.0"), include_classes="Salary") == [CLASSES, CREATE]

    with_inactive_tenants(client, "Mail", "a")
    create = client_for(server, "1.30.23").backup.create
    assert requests_of(server, create, "tuesday", "filesystem", include_classes="Salary") == [CLASSES, CREATE]


@pytest.mark.parametrize("name", ["Salaries", "Salery", "Slaary", "SALARY", "Audit_Logs", "AuditLogg"])
def test_a_misspelled_name_of_an_excluded_class_is_refused(client, name):
    migrate(client, "int")
    refusal = f"exclude_classes has '{name}'.*did you mean '(Salary|AuditLog)'"

    with pytest.raises(ValueError, match=refusal):
        save(client, exclude_classes=name)
    assert save(client, wait_for_completion=True) == ["AuditLog_v2", "Salary"]

    client.schema.delete_all()
    with pytest.raises(ValueError, match=refusal):
        restore(client, exclude_classes=name)
    assert not client.schema.contains()


@pytest.mark.parametrize("name", ["OnlyInStaging", "Salary2", "Salary_v2", "SalaryTmp", "AuditTag"])
def test_an_excluded_class_that_only_other_servers_have_passes(client, name):
    assert save(client, exclude_classes=name) == ["AuditLog", "Salary"]


def test_two_spellings_or_a_similar_alias_exclude_their_class(client):
    client.alias.create("AuditLogs", "AuditLog")
    client.data_object.create({"n": "1"}, "Note")

    assert save(client, exclude_classes=["Salaries", "Salary", "AuditLogs"]) == ["Note"]


@pytest.mark.parametrize("name", ["AuditLog", "AuditLog_v2"])
def test_a_second_spelling_passes_beside_either_name_of_a_migrated_class(client, name):
    migrate(client, "int")

    assert save(client, exclude_classes=["AuditLogs", name]) == ["Salary"]


def test_a_misspelled_name_is_refused_behind_a_right_one(client):
    with pytest.raises(ValueError, match="did you mean 'AuditLog'"):
        save(client, exclude_classes=["Salary", "AuditLogg"])


@pytest.mark.parametrize("name", ["AuditLog", "AuditLog_v2"])
def test_a_restore_excludes_a_class_of_its_backup_that_resembles_another(client, name):
    migrate(client, "int")
    for similar in "AuditLogs", "AuditLogV2":
        client.schema.create_class({"class": similar})
    save(client, wait_for_completion=True)
    client.schema.delete_all()

    assert restore(client, exclude_classes=name) == ["AuditLogV2", "AuditLogs", "Salary"]
