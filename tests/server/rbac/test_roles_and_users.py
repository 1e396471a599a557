"""`client.roles` and `client.users`, on real servers with the settings of the guide."""

import re
import time
from datetime import UTC, datetime
from functools import partial
from uuid import UUID, uuid4

import pytest

import weaviate
from tests.server.roles_guide import GUIDE, SETTINGS
from tests.support.blocking_facade import blocking_client
from tests.support.definitions import rows
from tests.support.pages import blocks, provide_library, shown_output
from tests.support.servers import NEWEST, since
from weaviate._core.arguments import release_numbers
from weaviate.exceptions import (
    BackupFailedException,
    ServerTooOldError,
    UnauthorizedException,
    UnexpectedStatusCodeException,
)
from weaviate.rbac import CurrentUser, Permissions, Role, RoleMember

pytestmark = pytest.mark.usefixtures("emptied_servers")

ALL = {"create": True, "read": True, "update": True, "delete": True}


@pytest.fixture(params=[*since("1.30", usually=["1.30", NEWEST]), f"{NEWEST}_asyncio"])
def admin(request, server):
    connect = blocking_client if "asyncio" in request.param else weaviate.Client
    with connect(
        url=server(request.param[:4], SETTINGS).url, auth_client_secret=weaviate.AuthApiKey("root-key")
    ) as client:
        yield client


@pytest.fixture
def name():
    return f"n{uuid4().hex}"


def version_of(client):
    return client.get_meta()["version"][:4]


def has_read_backups(client):
    return [*map(int, re.findall(r"\d+", client.get_meta()["version"]))] >= [1, 39, 10]


def who_has(key, admin):
    try:
        return admin.with_options(headers={"Authorization": f"Bearer {key}"}).users.get_current()
    except UnauthorizedException:
        return None


def user_with(permissions, admin, name):
    """Return a client for a new user who has only these permissions."""
    admin.roles.create(name, permissions)
    key = admin.users.create(name)
    admin.users.assign_roles(name, name)
    return admin.with_options(headers={"Authorization": f"Bearer {key}"})


@pytest.fixture(params=["auto", "graphql"])
def admin_of_each_api(request, server):
    url, config = server(NEWEST, SETTINGS).url, weaviate.Config(query_api=request.param)
    with weaviate.Client(url, weaviate.AuthApiKey("root-key"), additional_config=config) as client:
        yield client


def test_a_key_for_one_tenant_reads_sorted_pages_although_it_may_not_filter(admin_of_each_api, name):
    admin = admin_of_each_api
    class_name = name.title()
    numbers = [{"name": "n", "dataType": ["int"]}]
    admin.schema.create_class({"class": class_name, "properties": numbers, "multiTenancyConfig": {"enabled": True}})
    admin.schema.add_class_tenants(class_name, ["anna"])
    for n in range(6):  # the uuids descend, so that their order differs from that of the writes
        admin.data_object.create({"n": 1}, class_name, UUID(int=9 - n), tenant="anna")
    permissions = [Permissions.classes("*", read=True), Permissions.data(class_name, tenant="anna", read=True)]
    anna = user_with(permissions, admin, name)
    query = anna.query.get(class_name).with_additional("id").with_tenant("anna").with_limit(3)
    query = query.with_sort({"path": ["n"], "order": "desc"})

    first = rows(query.copy())
    both = anna.query.multi_get([query.copy().with_alias(alias) for alias in "ab"]).do()
    second = rows(query.copy().with_offset(3))

    assert [len(page) for page in both["data"]["Get"].values()] == [3, 3]
    assert sorted(UUID(row["_additional"]["id"]).int for row in first + second) == [*range(4, 10)]


def test_the_guide_runs_and_prints_what_it_shows(server, capsys, tmp_path, monkeypatch):
    url, namespace = server(NEWEST, SETTINGS).url, {}
    provide_library(tmp_path, monkeypatch)
    capsys.readouterr()  # the generator's output is not part of the page

    for line, code in blocks(GUIDE, ("python no-run",)):
        exec(compile("\n" * line + "\n".join(code).replace("http://localhost:8080", url), GUIDE, "exec"), namespace)

        assert capsys.readouterr().out.splitlines() == list(shown_output(code))


def test_every_permission_reads_back_as_it_was_written(admin, name):
    permissions = [
        *Permissions.data("note*", tenant="anna", **ALL),
        *Permissions.classes("Note", **ALL),
        *Permissions.tenants("Note", tenant="a*", **ALL),
        *Permissions.roles("app-*", **ALL),
        *Permissions.roles("other", scope="all", read=True),
        *Permissions.users("app-*", assign_and_revoke=True, **ALL),
        *Permissions.backups("Note"),
        *Permissions.cluster(),
        *Permissions.nodes(),
        *Permissions.nodes("Note"),
    ]
    if version_of(admin) >= "1.32":
        permissions += Permissions.aliases("Latest", class_name="Note", **ALL)
        permissions += Permissions.groups("support", read=True, assign_and_revoke=True)
        permissions += Permissions.replication("Note", shard="one", **ALL)
    if version_of(admin) >= "1.38":
        permissions += Permissions.mcp(read=True) + Permissions.namespaces("*")
    if has_read_backups(admin):
        permissions += Permissions.backups("Report", read=True)

    admin.roles.create(name, permissions)

    assert set(admin.roles.get(name).permissions) == set(permissions)


@pytest.mark.parametrize("admin", [NEWEST], indirect=True)
def test_a_key_for_one_tenant_deletes_its_objects(admin, name):
    notes, where = name.title(), {"path": ["n"], "operator": "LessThan", "valueInt": 3}
    properties = [{"name": "n", "dataType": ["int"]}]
    admin.schema.create_class({"class": notes, "properties": properties, "multiTenancyConfig": {"enabled": True}})
    admin.schema.add_class_tenants(notes, ["anna", "ben"])
    admin.batch.import_objects([{"n": n} for n in range(5)], notes, tenant="anna")
    admin.roles.create(name, [Permissions.classes(notes, read=True), Permissions.data(notes, tenant="anna", **ALL)])
    key = admin.users.create(name)
    admin.users.assign_roles(name, name)
    delete = partial(admin.with_options(headers={"Authorization": f"Bearer {key}"}).batch.delete_objects, notes)

    preview = delete(where, "verbose", dry_run=True, tenant="anna")["results"]
    by_admin = admin.batch.delete_objects(notes, where, "verbose", dry_run=True, tenant="anna")["results"]
    admin.schema.update_class_shard(notes, "READONLY", "anna")
    refused = delete(where, tenant="anna")["results"]
    admin.schema.update_class_shard(notes, "READY", "anna")
    deleted = delete(where, tenant="anna", all=True)["results"]

    assert preview | {"limit": 10_000} == by_admin
    assert [(each["matches"], each["successful"], each["failed"]) for each in (refused, deleted)] == [
        (3, 0, 3),
        (3, 3, 0),
    ]
    with pytest.raises(UnexpectedStatusCodeException, match="Delete in batch.*403"):
        delete(where, tenant="ben")
    with pytest.raises(UnexpectedStatusCodeException, match="no such prop"):
        delete(where | {"path": ["m"]}, tenant="anna")


@pytest.mark.parametrize("admin", [NEWEST, f"{NEWEST}_asyncio"], indirect=True)
@pytest.mark.parametrize("has_references", [False, True])
def test_a_key_for_one_tenant_lists_its_objects_as_the_root_key_does(admin, name, has_references):
    notes, uuids = name.title(), [str(UUID(int=n << 124)) for n in range(5)]
    properties = [{"name": "n", "dataType": ["int"]}, *[{"name": "next", "dataType": [notes]}] * has_references]
    admin.schema.create_class({"class": notes, "properties": properties, "multiTenancyConfig": {"enabled": True}})
    admin.schema.add_class_tenants(notes, ["anna", "ben"])
    admin.batch.import_objects([{"id": uuids[n], "n": n, "vector": [0.1, n]} for n in range(5)], notes, tenant="anna")
    if has_references:
        admin.data_object.reference.add(uuids[0], "next", uuids[1], notes, notes, tenant="anna")
    admin.roles.create(name, [Permissions.classes(notes, read=True), Permissions.data(notes, tenant="anna", **ALL)])
    key = admin.users.create(name)
    admin.users.assign_roles(name, name)
    anna = admin.with_options(headers={"Authorization": f"Bearer {key}"})

    def lists(objects):
        exported = objects.export(notes, tenant="anna", vectors=True, batch_size=2).to_dicts()
        return [
            [*objects.iterate(notes, tenant="anna", include=["vector"], batch_size=2)],
            [*objects.iterate(notes, tenant="anna", where={"path": ["n"], "operator": "LessThan", "valueInt": 2})],
            sorted(exported, key=lambda item: item["id"]),
            objects.get(class_name=notes, tenant="anna", limit=2, offset=1, sort={"properties": "n"})["objects"],
        ]

    assert (found := lists(anna.data_object)) == lists(admin.data_object)
    assert [*map(len, found)] == [5, 2, 5, 2]
    assert anna.batch.update_objects(notes, {"n": 9}, all_objects=True, tenant="anna").updated == 5
    with pytest.raises(UnexpectedStatusCodeException, match="403"):
        next(anna.data_object.iterate(notes, tenant="ben"))


@pytest.mark.parametrize("admin", [NEWEST, f"{NEWEST}_asyncio"], indirect=True)
@pytest.mark.parametrize("vector", [[0.1, 2], {"title": [0.1, 2], "body": [3, 4, 5]}], ids=["one", "named"])
def test_a_key_that_may_read_only_data_reads_vectors(admin, name, vector):
    notes, own = name.title(), {"vectorizer": {"none": {}}, "vectorIndexType": "hnsw"}
    named = {"vectorConfig": dict.fromkeys(vector, own)} if isinstance(vector, dict) else {}
    admin.schema.create_class({"class": notes, "multiTenancyConfig": {"enabled": True}, **named})
    admin.schema.add_class_tenants(notes, ["anna"])
    uuid = admin.data_object.create({"text": "Buy bread"}, notes, vector=vector, tenant="anna")
    admin.roles.create(name, Permissions.data(notes, tenant="anna", read=True))
    key = admin.users.create(name)
    admin.users.assign_roles(name, name)
    anna = admin.with_options(headers={"Authorization": f"Bearer {key}"})

    def reads(objects):
        return [
            objects.get_by_id(uuid, class_name=notes, tenant="anna", with_vector=True),
            *objects.get(class_name=notes, tenant="anna", with_vector=True)["objects"],
            *objects.iterate(notes, tenant="anna", include=["vector"]),
        ]

    found = reads(anna.data_object)

    assert found == reads(admin.data_object)
    assert [item.get("vectors") or item["vector"] for item in found] == [vector] * 3
    assert anna.data_object.get_by_id(UUID(int=1), class_name=notes, tenant="anna", with_vector=True) is None


@pytest.mark.parametrize("version", since("1.38"))
@pytest.mark.parametrize("reads_class", [True, False])
def test_a_key_for_one_tenant_gets_past_a_page_of_expired_objects(server, name, version, reads_class):
    url = server(version, SETTINGS).url
    admin, notes = weaviate.Client(url, weaviate.AuthApiKey("root-key")), name.title()
    expiry = {"enabled": True, "deleteOn": "end", "defaultTtl": 0, "filterExpiredObjects": True}
    settings = {"multiTenancyConfig": {"enabled": True}, "objectTtlConfig": expiry}
    admin.schema.create_class({"class": notes, "properties": [{"name": "end", "dataType": ["date"]}], **settings})
    admin.schema.add_class_tenants(notes, ["anna"])
    years = [2001, 2001, 2001, 2200, 2001, 2001, 2001, 2001, 2001, 2200, 2001, 2001, 2001]
    rows = [{"id": str(UUID(int=n + 1)), "end": f"{year}-01-01T00:00:00Z"} for n, year in enumerate(years)]
    admin.batch.import_objects(rows, notes, tenant="anna")
    definitions = [Permissions.classes(notes, read=True)] if reads_class else []
    admin.roles.create(name, [*definitions, Permissions.data(notes, tenant="anna", read=True)])
    anna = weaviate.Client(url, weaviate.AuthApiKey(admin.users.create(name)))
    admin.users.assign_roles(name, name)

    found = anna.data_object.iterate(notes, tenant="anna", batch_size=2)

    assert [item["id"] for item in found] == [rows[3]["id"], rows[9]["id"]]


def test_a_role_is_changed_and_deleted(admin, name):
    reading, writing = Permissions.data("Note", read=True), Permissions.data("Note", update=True)
    admin.roles.create(name, reading)
    assert not admin.roles.has_permissions(name, [reading, writing])
    with pytest.raises(UnexpectedStatusCodeException, match=f"Create role {name}.*409"):
        admin.roles.create(name, writing)

    admin.roles.add_permissions(name, writing)
    assert admin.roles.has_permissions(name, [reading, writing])
    admin.roles.remove_permissions(name, reading)
    assert Role(name, tuple(writing)) in admin.roles.get_all()

    admin.roles.delete(name)
    admin.roles.delete(name)
    assert not admin.roles.exists(name)


@pytest.mark.parametrize("admin", ["1.30"], indirect=True)
def test_an_older_server_stops_removing_at_a_permission_that_the_role_lacks(admin, name):
    granted = Permissions.data("Note", read=True, update=True)
    admin.roles.create(name, granted)
    removed = [
        {"action": action, "data": {"collection": "Note"}} for action in ("read_data", "create_data", "update_data")
    ]

    admin.rest.authz.remove_permissions(name, body={"permissions": removed})

    assert [each.action for each in admin.roles.get(name).permissions] == ["update_data"]


def test_permissions_are_removed_although_the_role_lacks_some_of_them(admin, name):
    admin.roles.create(name, Permissions.data("Note", read=True, update=True, delete=True))

    admin.roles.remove_permissions(name, Permissions.data("Note", create=True, update=True, delete=True))
    assert [each.action for each in admin.roles.get(name).permissions] == ["read_data"]

    admin.roles.remove_permissions(name, Permissions.data("Note", **ALL))
    assert admin.roles.get(name) == Role(name, ())


def test_built_in_roles_have_their_permissions(admin):
    roles, deleting = ["admin", "root", "viewer"], Permissions.data("*", delete=True)

    assert [role for role in roles if admin.roles.has_permissions(role, deleting)] == ["admin", "root"]
    for role in roles:
        assert admin.roles.has_permissions(role, admin.roles.get(role).permissions)


@pytest.mark.parametrize(
    ("pattern", "matches"),
    [
        ("*", {"Article", "Articles", "OldArticle"}),
        ("Article", {"Article"}),
        ("Article*", {"Article", "Articles"}),
        ("Article.+", {"Articles"}),
    ],
)
def test_the_patterns_of_the_guide_match_what_it_says(admin, name, pattern, matches):
    classes = {"Article", "Articles", "OldArticle"}
    admin.schema.ensure({"classes": [{"class": each} for each in classes]})
    reader = user_with(Permissions.classes(pattern, read=True), admin, name)

    visible = {item["class"] for item in reader.schema.get()["classes"]}

    assert f'`"{pattern}"`' in GUIDE.read_text("utf-8")
    assert visible & classes == matches


def test_a_dot_before_a_star_needs_a_character_only_on_older_servers(admin, name):
    admin.schema.ensure({"classes": [{"class": "Article"}, {"class": "Articles"}]})
    reader = user_with(Permissions.classes("Article.*", read=True), admin, name)
    release = release_numbers(admin.get_meta()["version"])

    visible = {item["class"] for item in reader.schema.get()["classes"]}

    is_newer = release >= (1, 41, 1) or (1, 40, 9) <= release < (1, 41)
    assert visible == ({"Article", "Articles"} if is_newer else {"Articles"})


@pytest.mark.parametrize("admin", [NEWEST], indirect=True)
def test_a_permission_can_name_the_group_of_the_guide_but_none_with_a_slash(admin, name):
    (group,) = re.findall(r'groups\.assign_roles\("(.+?)"', GUIDE.read_text("utf-8"))
    manager = user_with(Permissions.groups(group, read=True), admin, name)

    assert manager.users.groups.get_roles(group) == admin.users.groups.get_roles(group)
    with pytest.raises(UnexpectedStatusCodeException, match="must not contain '/'"):
        admin.roles.add_permissions(name, Permissions.groups(f"/{group}", read=True))


def migrated_class(admin, name):
    """Return the alias and the class that a migration leaves. The class has the tenant "anna"."""
    alias = name.title()
    admin.schema.create_class({"class": alias, "multiTenancyConfig": {"enabled": True}})
    admin.schema.add_class_tenants(alias, ["anna"])
    admin.data_object.create({"text": "Buy bread"}, alias, tenant="anna")
    admin.schema.apply({"class": alias, "vectorIndexType": "flat"})
    return alias, f"{alias}_v2"


@pytest.mark.parametrize("admin", [NEWEST], indirect=True)
@pytest.mark.parametrize("suffix", ["*", "_v2"])
def test_a_key_that_can_not_resolve_an_alias_is_told_to_read_the_class(admin, name, suffix):
    alias, notes = migrated_class(admin, name)
    user = user_with([Permissions.tenants(alias + suffix, **ALL), Permissions.backups(alias + suffix)], admin, name)
    calls = [
        partial(user.schema.add_class_tenants, alias, ["ben"]),
        partial(user.schema.update_class_tenants, alias, [weaviate.Tenant("ben", weaviate.TenantActivityStatus.COLD)]),
        partial(user.schema.remove_class_tenants, alias, ["anna"]),
        partial(user.backup.create, name, "filesystem", alias, wait_for_completion=True),
    ]

    for call in calls:
        with pytest.raises(UnexpectedStatusCodeException, match=rf"If {alias} is an alias.* Permissions\.classes"):
            call()
    admin.roles.add_permissions(name, Permissions.classes(alias + suffix, read=True))
    for call in calls:
        call()

    assert admin.schema.get_class_tenants(notes) == [weaviate.Tenant("ben", weaviate.TenantActivityStatus.COLD)]


@pytest.mark.parametrize("admin", [NEWEST], indirect=True)
def test_a_backup_fails_if_its_key_can_not_resolve_an_excluded_alias(admin, name):
    alias, notes = migrated_class(admin, name)
    admin.schema.create_class({"class": f"{alias}Other"})
    user = user_with(Permissions.backups(f"{alias}*"), admin, name)

    with pytest.raises(BackupFailedException, match=rf"started with {notes}, although exclude_classes has {alias}\."):
        user.backup.create(name, "filesystem", exclude_classes=alias)

    while admin.backup.get_create_status(name, "filesystem")["status"] not in {"CANCELED", "FAILED", "SUCCESS"}:
        time.sleep(0.1)  # the server makes one backup at a time


@pytest.mark.parametrize("admin", [NEWEST], indirect=True)
def test_a_key_that_may_only_delete_classes_logs_that_an_alias_would_stay(admin, name, caplog):
    alias, notes = migrated_class(admin, name)
    user = user_with(Permissions.classes(f"{alias}*", delete=True), admin, name)

    user.schema.delete_class(alias)

    assert f"can't confirm that {alias} is deleted" in caplog.text
    assert admin.schema.exists(notes)


@pytest.mark.parametrize("admin", [NEWEST], indirect=True)
def test_a_key_for_the_aliases_of_some_classes_tells_missing_aliases_from_hidden_ones(admin, name):
    notes, others = f"{name.title()}Notes", f"Other{name}"
    own = f"{name.title()}*"
    for each in notes, others:
        admin.schema.create_class({"class": each})
    admin.alias.create(f"{notes}Own", notes)
    admin.alias.create(f"{notes}Hidden", others)
    permissions = [Permissions.aliases(own, class_name=own, read=True), Permissions.classes(own, read=True)]
    user = user_with(permissions, admin, name)

    assert [user.alias.exists(each) for each in (f"{notes}Own", f"{notes}Missing", notes)] == [True, False, False]
    with pytest.raises(UnexpectedStatusCodeException, match="403"):
        user.alias.exists(f"{notes}Hidden")


@pytest.mark.parametrize("admin", [NEWEST, f"{NEWEST}_asyncio"], indirect=True)
def test_a_role_for_a_class_changes_it_through_its_alias(admin, name):
    alias, notes = migrated_class(admin, name)
    permissions = [Permissions.tenants(notes, **ALL), Permissions.backups(notes), Permissions.classes(notes, **ALL)]
    user = user_with(permissions, admin, name)

    user.schema.add_class_tenants(alias, ["ben"])
    user.schema.remove_class_tenants(alias, ["anna"])
    user.schema.property.create(alias, {"name": "words", "dataType": ["int"]})
    saved = user.backup.create(name, "filesystem", alias, wait_for_completion=True)

    assert [tenant.name for tenant in admin.schema.get_class_tenants(notes)] == ["ben"]
    assert [each["name"] for each in admin.schema.get(notes)["properties"]] == ["text", "words"]
    assert saved["classes"] == [notes]
    with pytest.raises(UnexpectedStatusCodeException, match="403"):
        user.schema.delete_class(alias)
    admin.roles.add_permissions(
        name, [Permissions.classes(alias, delete=True), Permissions.aliases(alias, delete=True)]
    )
    user.schema.delete_class(alias)
    assert not admin.schema.exists(notes)


@pytest.mark.parametrize("admin", ["1.39"], indirect=True)
def test_a_failed_restore_by_a_key_for_one_class_replaces_users_and_roles(admin, name):
    admin.schema.create_class({"class": name})
    operator = user_with(Permissions.backups(name), admin, name)
    old_key = admin.users.create(f"{name}-old")
    operator.backup.create(name, "filesystem", name, wait_for_completion=True)
    admin.users.delete(f"{name}-old")
    admin.roles.create(f"{name}-new", Permissions.cluster())

    with pytest.raises(BackupFailedException, match="already exists"):
        operator.backup.restore(name, "filesystem", wait_for_completion=True, restore_users=True, restore_roles=True)

    assert who_has(old_key, admin).name == f"{name}-old"
    assert not admin.roles.exists(f"{name}-new")


@pytest.mark.parametrize("admin", [*since("1.30", usually=["1.39", NEWEST]), f"{NEWEST}_asyncio"], indirect=True)
def test_a_key_that_reads_backups_sees_those_of_its_class_and_changes_none(admin, name):
    notes, others = name.title(), f"Other{name}"
    permissions = Permissions.backups(notes, read=True)
    if not has_read_backups(admin):
        with pytest.raises(ServerTooOldError, match=r"the permission read_backups needs Weaviate 1\.39\.10"):
            admin.roles.create(name, permissions)
        assert not admin.roles.exists(name)
        return
    for class_name in notes, others:
        admin.schema.create_class({"class": class_name})
        admin.backup.create(class_name.lower(), "filesystem", class_name, wait_for_completion=True)
    admin.schema.delete_class(notes)
    admin.schema.create_class({"class": f"{notes}New"})
    monitor = user_with(permissions + Permissions.backups(f"{notes}New", read=True), admin, name)

    assert [each.backup_id for each in monitor.backup.get_all("filesystem")] == [name]
    assert monitor.backup.get_create_status(name, "filesystem")["status"] == "SUCCESS"
    for forbidden in (
        partial(monitor.backup.get_create_status, others.lower(), "filesystem"),
        partial(monitor.backup.create, f"{name}-new", "filesystem", f"{notes}New"),
        partial(monitor.backup.restore, name, "filesystem"),
        partial(monitor.backup.cancel, name, "filesystem"),
    ):
        with pytest.raises(UnexpectedStatusCodeException, match="403"):
            forbidden()
    assert not admin.schema.exists(notes)
    assert admin.roles.has_permissions(name, permissions)
    assert not admin.roles.has_permissions(name, Permissions.backups(notes))


def test_a_user_gets_and_loses_roles(admin, name):
    admin.roles.create(name, Permissions.cluster())
    key = admin.users.create(name)
    assert (admin.users.get_roles(name), admin.roles.get_users(name)) == ([], [])

    admin.users.assign_roles(name, name)
    user = admin.users.get(name, with_last_used=True)
    assert (user.roles, user.is_active, user.is_static, user.last_used_at) == ((name,), True, False, None)
    assert key.startswith(user.key_prefix)
    assert user.created_at <= datetime.now(UTC)
    assert admin.users.get_roles(name) == [name]
    assert admin.roles.get_users(name) == [RoleMember(name, oidc=False)]
    assert who_has(key, admin) == CurrentUser(name, (admin.roles.get(name),), ())

    admin.users.revoke_roles(name, [name])
    assert who_has(key, admin).roles == ()
    assert {(name, False), ("root", True)} <= {(each.name, each.is_static) for each in admin.users.get_all()}


def test_a_key_stops_working_after_rotation_deactivation_and_deletion(admin, name):
    first = admin.users.create(name)
    second = admin.users.rotate_key(name)
    assert who_has(first, admin) is None

    admin.users.deactivate(name)
    assert who_has(second, admin) is None
    admin.users.activate(name)
    admin.users.activate(name)
    assert who_has(second, admin).name == name

    admin.users.delete(name)
    admin.users.delete(name)
    assert who_has(second, admin) is None
    assert not admin.users.exists(name)


@pytest.mark.parametrize("was_inactive", [False, True])
def test_a_revoked_key_stays_invalid(admin, name, was_inactive):
    key = admin.users.create(name)
    if was_inactive:
        admin.users.deactivate(name)

    admin.users.deactivate(name, revoke_key=True)
    assert not admin.users.get(name).is_active
    admin.users.activate(name)

    assert who_has(key, admin) is None


def test_a_group_gets_and_loses_roles(admin, name):
    group = f"/teams/{name} ü"
    admin.roles.create(name, Permissions.cluster())

    admin.users.groups.assign_roles(group, name)

    if version_of(admin) < "1.32":
        with pytest.raises(ServerTooOldError, match=r"1\.32"):
            admin.users.groups.get_roles(group)
        return
    assert (admin.users.groups.get_roles(group), admin.roles.get_groups(name)) == ([name], [group])
    assert group in admin.users.groups.get_all()
    admin.users.groups.revoke_roles(group, name)
    assert (admin.users.groups.get_roles(group), admin.roles.get_groups(name)) == ([], [])


@pytest.mark.starts_server("1.24")
def test_an_old_server_names_the_version_that_is_needed(server):
    with weaviate.Client(server("1.24").url) as client:
        with pytest.raises(ServerTooOldError, match=r"client\.roles needs Weaviate 1\.29"):
            client.roles.exists("reader")
        with pytest.raises(ServerTooOldError, match=r"client\.users needs Weaviate 1\.30"):
            client.users.delete("anna")


def test_an_incremental_backup_restores_users_roles_and_aliases(server, name):
    with weaviate.Client(server(NEWEST, SETTINGS).url, weaviate.AuthApiKey("root-key")) as admin:
        admin.schema.create({"classes": [{"class": name}, {"class": f"{name}New"}]})
        admin.backup.create(f"{name}-base", "filesystem", name, wait_for_completion=True)
        key = admin.users.create(name)
        admin.roles.create(name, Permissions.cluster())
        admin.alias.create(f"Of{name}", name)
        admin.backup.create(name, "filesystem", name, wait_for_completion=True, base_backup_id=f"{name}-base")
        admin.users.delete(name)
        admin.roles.delete(name)
        admin.alias.update(f"Of{name}", f"{name}New")
        admin.schema.delete_class(name)

        options = {"restore_users": True, "restore_roles": True, "overwrite_aliases": True}
        admin.backup.restore(name, "filesystem", wait_for_completion=True, **options)

        assert admin.backup.get_all("filesystem")[-1].base_backup_id == f"{name}-base"
        assert who_has(key, admin).name == name
        assert admin.roles.exists(name)
        assert admin.alias.get(f"Of{name}").class_name == name.capitalize()


def test_a_server_without_rbac_names_its_setting(server):
    with (
        weaviate.Client(server(NEWEST).url) as client,
        pytest.raises(UnexpectedStatusCodeException, match="RBAC_ENABLED"),
    ):
        client.roles.create("reader", Permissions.cluster())


@pytest.mark.parametrize(("tenants", "data"), [("*", "*"), ("anna", "*"), ("*", "anna")])
def test_a_plan_does_not_take_what_a_key_may_not_count_for_zero(server, name, tenants, data):
    url = server(NEWEST, SETTINGS).url
    admin, notes = weaviate.Client(url, weaviate.AuthApiKey("root-key")), name.title()
    properties = [{"name": "end", "dataType": ["date"]}]
    admin.schema.create_class({"class": notes, "properties": properties, "multiTenancyConfig": {"enabled": True}})
    admin.schema.add_class_tenants(notes, ["anna", "ben"])
    admin.data_object.create({"end": "2001-01-01T00:00:00Z"}, notes, tenant="ben")
    reading = [Permissions.tenants(notes, tenant=tenants, read=True), Permissions.data(notes, tenant=data, read=True)]
    admin.roles.create(name, [Permissions.classes(notes, read=True), *reading])
    planner = weaviate.Client(url, weaviate.AuthApiKey(admin.users.create(name)))
    admin.users.assign_roles(name, name)
    wanted = {"class": notes, "objectTtlConfig": {"enabled": True, "deleteOn": "end"}}

    assert admin.schema.diff(wanted).classes[0].expiring_objects == 1
    assert planner.schema.diff(wanted).classes[0].expiring_objects == (1 if tenants == data else None)
