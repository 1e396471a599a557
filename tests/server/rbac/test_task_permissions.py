"""The table of the page on roles: each task runs with the permissions of its row, and needs every one of them."""

import os
import re
import warnings
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from unittest.mock import patch
from uuid import uuid4

import pytest

import weaviate
from tests.server.roles_guide import GUIDE, SETTINGS_OF_THE_GUIDE
from tests.support.definitions import prop, uid
from tests.support.servers import since
from weaviate.cli.command_line import main
from weaviate.rbac import Permissions

FIRST = {"path": ["n"], "operator": "LessThan", "valueInt": 1}
TIDES = {"path": ["text"], "operator": "Equal", "valueText": "spring tides"}


@dataclass
class Task:
    """What a task works with: a class with the objects 0 and 1, and a client with a restricted key."""

    admin: weaviate.Client
    client: weaviate.Client
    name: str
    tenant: str | None
    url: str
    key: str

    def stored(self):
        return sorted(item["properties"]["n"] for item in self.admin.data_object.iterate(self.name, tenant=self.tenant))

    def tenants(self):
        return {each.name: each.activity_status.value for each in self.admin.schema.get_class_tenants(self.name)}


def definition(name, tenant, *, has_reference=True):
    properties = [prop("text", "text"), prop("n", "int"), *[prop("next", name)] * has_reference]
    tenancy = {"enabled": tenant is not None}
    return {"class": name, "vectorizer": "none", "properties": properties, "multiTenancyConfig": tenancy}


def read_by_uuid(task):
    assert task.client.data_object.get_by_id(uid(1), class_name=task.name)["properties"]["n"] == 1
    assert task.client.data_object.exists(uid(1), task.name)


def query(task):
    get = task.client.query.get(task.name, ["n"]).with_where(FIRST)
    count = task.client.query.aggregate(task.name).with_where(FIRST).with_meta_count()
    for each in get.copy().with_bm25("tides"), get.copy().with_near_vector([1, 0]), get.with_sort({"path": ["n"]}):
        assert each.do() == {"data": {"Get": {task.name: [{"n": 0}]}}}
    assert count.do() == {"data": {"Aggregate": {task.name: [{"meta": {"count": 1}}]}}}


def iterate_and_export(task):
    assert len([*task.client.data_object.iterate(task.name, where=FIRST)]) == 1
    assert len(task.client.data_object.export(task.name, vectors=True).to_dicts()) == 2


def copy_to_a_file(task):
    with TemporaryDirectory() as folder, patch.dict(os.environ, KEY=task.key):
        file = str(Path(folder, "copy.db"))
        assert main(["copy", "--from", task.url, "--from-api-key-env", "KEY", "--class", task.name, "--to", file]) == 0
        with weaviate.Client(path=file) as copy:
            assert len([*copy.data_object.iterate(task.name, tenant=task.tenant)]) == 2


def create(task):
    task.client.data_object.create({"n": 2}, task.name, uid(2))
    assert task.stored() == [0, 1, 2]


def update_and_replace(task):
    task.client.data_object.update({"n": 5}, task.name, uid(0))
    task.client.data_object.replace({"n": 6}, task.name, uid(1))
    assert task.stored() == [5, 6]


def add_reference(task):
    task.client.data_object.reference.add(uid(0), "next", uid(1), task.name, task.name)
    assert task.admin.data_object.get_by_id(uid(0), class_name=task.name, tenant=task.tenant)["properties"]["next"]


def delete(task):
    task.client.data_object.delete(uid(0), task.name)
    assert task.stored() == [1]


def add_in_a_batch(task):
    with task.client.batch as batch:
        batch.add_data_object({"n": 2}, task.name)
    assert task.stored() == [0, 1, 2]


def import_objects(task):
    task.client.batch.import_objects([{"n": 2}], task.name)
    task.client.batch.import_objects([{"id": uid(1), "n": 7}], task.name, if_exists="replace")
    assert task.stored() == [0, 2, 7]


def import_by_key(task):
    task.client.batch.import_objects([{"id": uid(2), "n": 2}], task.name)
    assert task.stored() == [0, 1, 2]


def import_a_file(task):
    with TemporaryDirectory() as folder:
        Path(folder, "rows.csv").write_text("Text,N\nneap tides,2\n")
        task.client.batch.import_objects(Path(folder, "rows.csv"), task.name)
    assert task.stored() == [0, 1, 2]


def import_missing_objects(task):
    task.client.batch.import_objects([{"id": uid(1), "n": 7}, {"id": uid(2), "n": 2}], task.name, if_exists="skip")
    assert task.stored() == [0, 1, 2]


def import_a_new_property(task):
    task.client.batch.import_objects([{"n": 2, "stars": 5}], task.name)
    assert task.stored() == [0, 1, 2]


def update_objects(task):
    task.client.batch.update_objects(task.name, {"n": 5}, where=FIRST)
    assert task.stored() == [1, 5]


def delete_objects(task):
    task.client.batch.delete_objects(task.name, FIRST)
    assert task.stored() == [1]
    task.client.batch.delete_objects(task.name, TIDES, exact=True, all=True)
    assert task.stored() == []


def create_class(task, *, has_reference):
    task.admin.schema.delete_class(task.name)
    task.client.schema.create_class(definition(task.name, task.tenant, has_reference=has_reference))
    assert task.admin.schema.exists(task.name)


def change_class(task):
    task.client.schema.property.create(task.name, prop("stars", "int"))
    task.client.schema.update_config(task.name, {"description": "Notes"})
    stored = task.admin.schema.get(task.name)
    assert (stored["description"], len(stored["properties"])) == ("Notes", 4)


def ensure_existing(task):
    task.client.schema.ensure(definition(task.name, task.tenant))


def change_in_place(task):
    wanted = definition(task.name, task.tenant)
    for change in (task.client.schema.ensure, task.client.schema.apply):
        task.admin.schema.delete_class(task.name)
        change(wanted)
        change(wanted | {"properties": [*wanted["properties"], prop("stars", "int")]})
        assert len(task.admin.schema.get(task.name)["properties"]) == 4


def delete_class(task):
    task.client.schema.delete_class(task.name)
    assert not task.admin.schema.exists(task.name)


def list_tenants(task):
    assert [each.name for each in task.client.schema.get_class_tenants(task.name)] == ["anna"]


def add_tenant(task):
    task.client.schema.add_class_tenants(task.name, ["ben"])
    assert task.tenants().keys() == {"anna", "ben"}


def create_with_automatic_tenants(task):
    task.admin.schema.update_config(task.name, {"multiTenancyConfig": {"autoTenantCreation": True}})
    create(task)  # even for a tenant that exists


def deactivate_tenant(task):
    task.client.schema.update_class_tenants(task.name, [weaviate.Tenant("anna", weaviate.TenantActivityStatus.COLD)])
    assert task.tenants() == {"anna": "COLD"}


def remove_tenant(task):
    task.client.schema.remove_class_tenants(task.name, ["anna"])
    assert task.tenants() == {}


def back_up_and_restore(task):
    backup = {"backup_id": task.name.lower(), "backend": "filesystem", "include_classes": [task.name]}
    task.client.backup.create(**backup, wait_for_completion=True)
    task.admin.schema.delete_class(task.name)
    task.client.backup.restore(**backup, wait_for_completion=True)
    assert task.admin.schema.exists(task.name)


TASKS = {
    "Read an object by its uuid": read_by_uuid,
    "Search, filter, sort or aggregate": query,
    "`iterate` or `export`": iterate_and_export,
    "`copy`, at the source": copy_to_a_file,
    "Create an object": create,
    "Update or replace an object": update_and_replace,
    "Add a cross-reference": add_reference,
    "Delete an object": delete,
    "Add objects in a `with client.batch` block": add_in_a_batch,
    '`import_objects` without keys, or with `if_exists="replace"`': import_objects,
    "`import_objects` of rows with keys": import_by_key,
    "`import_objects` from a CSV file": import_a_file,
    '`import_objects` with `if_exists="skip"`': import_missing_objects,
    "`import_objects` with a new property": import_a_new_property,
    "`update_objects`": update_objects,
    "`delete_objects`": delete_objects,
    "Create a class": partial(create_class, has_reference=False),
    "Create a class with cross-references": partial(create_class, has_reference=True),
    "Add a property, or change a setting": change_class,
    "`schema.ensure` with nothing to add": ensure_existing,
    "`schema.ensure` or `schema.apply` that creates a class or changes it in place": change_in_place,
    "Delete a class": delete_class,
    "List tenants": list_tenants,
    "Add a tenant": add_tenant,
    "Create an object for any tenant of a class with `autoTenantCreation`": create_with_automatic_tenants,
    "Activate or deactivate a tenant": deactivate_tenant,
    "Remove a tenant": remove_tenant,
    "Create or restore a backup": back_up_and_restore,
}


def table():
    """Return the permissions of each task on the page, as pairs such as ("data", "read")."""
    text = GUIDE.read_text("utf-8").partition("## What each task needs")[2].partition("\n## ")[0]
    header, *rows = (line.strip("|").split("|") for line in text.splitlines() if line.startswith("| "))
    kinds = [cell.strip(" `") for cell in header[1:]]
    return {
        task.strip(): [
            (kind, action) for kind, cell in zip(kinds, cells, strict=True) for action in re.findall(r"\w+", cell)
        ]
        for task, *cells in rows
    }


def permission(kind, action, name):
    return Permissions.backups(name) if kind == "backups" else getattr(Permissions, kind)(name, **{action: True})


def failure(url, key, title, permissions, tenant):
    """Run a task with a new role on a new class. Return its error or warning, or None if it did its work."""
    name = f"N{uuid4().hex}"
    with weaviate.Client(url, weaviate.AuthApiKey("root-key")) as admin:
        admin.schema.create_class(definition(name, tenant))
        if tenant:
            admin.schema.add_class_tenants(name, [tenant])
        for n, text in enumerate(["tides", "spring tides"]):
            admin.data_object.create({"text": text, "n": n}, name, uid(n), vector=[1, n], tenant=tenant)
        admin.roles.create(name, [permission(*each, name) for each in permissions])
        admin.users.assign_roles("application", name)
        try:
            with weaviate.Client(url, weaviate.AuthApiKey(key)) as client, warnings.catch_warnings(action="error"):
                TASKS[title](
                    Task(admin, client.with_options(tenant=tenant) if tenant else client, name, tenant, url, key)
                )
        except (weaviate.WeaviateBaseError, ValueError, AssertionError, UserWarning) as error:
            return error
        finally:
            admin.roles.delete(name)
            admin.schema.delete_class(name)
    return None


def test_the_table_has_a_row_for_each_task():
    assert [*table()] == [*TASKS]


@pytest.mark.usefixtures("emptied_servers")
@pytest.mark.parametrize("title", TASKS)
@pytest.mark.parametrize("version", since("1.38"))
def test_a_task_needs_exactly_the_permissions_of_its_row(server, version, title):
    url, listed = server(version, SETTINGS_OF_THE_GUIDE).url, table()[title]
    tenants = ["anna"] if "tenant" in title else [None, "anna"]
    with weaviate.Client(url, weaviate.AuthApiKey("root-key")) as admin:
        key = admin.users.create("application")

    for tenant in tenants:
        assert failure(url, key, title, listed, tenant) is None
    for left_out in listed:
        fewer = [each for each in listed if each != left_out]
        assert any(failure(url, key, title, fewer, tenant) for tenant in tenants), f"it works without {left_out}"
