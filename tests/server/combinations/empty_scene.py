"""A server with something of each kind to lose, the names that `empty_calls.py` uses, and the server's whole state."""

import json
from contextlib import suppress
from pathlib import Path
from uuid import UUID

import weaviate
from tests.support.definitions import typed
from tests.support.servers import with_roles
from tests.support.tools import generated_module
from weaviate.cli.command_line import main
from weaviate.rbac import Permission, Permissions
from weaviate.util import key_uuid

KEY = "root-key"
FIRST, UNLINKED, LAST, FIRST_NOTE = (str(UUID(int=number)) for number in range(1, 5))
ROW = {"key": "row", "n": 5, "title": "Sand"}

WHOLE_TEXT = {"name": "key", "dataType": ["text"], "tokenization": "field"}
ITEM = {"class": "Item", "properties": [WHOLE_TEXT, *typed(n="int", title="text", tags="text[]", link="Item")]}
NOTE = {
    "class": "Note",
    "properties": typed(key="text", n="int", title="text"),
    "multiTenancyConfig": {"enabled": True},
}
NAMED = {"class": "Named", "vectorConfig": {"plot": {"vectorizer": {"none": {}}, "vectorIndexType": "flat"}}}


def settings(folder):
    """Return the settings of a server that has every feature of the calls, and exports into a folder."""
    return with_roles({"root": KEY}) | {
        "AUTHENTICATION_DB_USERS_ENABLED": "true",
        "BACKUP_FILESYSTEM_PATH": str(folder / "saved"),
        "EXPORT_DEFAULT_PATH": str(folder / "saved"),
        "EXPORT_ENABLED": "true",
        "REPLICA_MOVEMENT_ENABLED": "true",
        "RUNTIME_REINDEX_ENABLED": "true",
    }


class Scene:
    """Fills an empty server. The commands expect its key in the variable WEAVIATE_TEST_KEY."""

    def __init__(self, url, folder):
        self.url, self.folder = url, folder
        self.admin = weaviate.Client(url, weaviate.AuthApiKey(KEY))
        self._item = generated_module(folder / "empty_items.py", {"classes": [ITEM]}).Item
        self._add_backup()
        self._add_objects()
        self._add_access()
        self._add_files()

    def _add_backup(self):
        self.admin.schema.create_class({"class": "Gone"})
        self.admin.backup.create("old", "filesystem", wait_for_completion=True)
        self.admin.schema.delete_class("Gone")

    def _add_objects(self):
        self.admin.schema.create({"classes": [ITEM, NOTE, NAMED]})
        self.admin.schema.add_class_tenants("Note", ["ada", "bob"])
        self.admin.alias.create("Thing", "Item")
        create = self.admin.data_object.create
        link = [{"beacon": f"weaviate://localhost/Item/{UNLINKED}"}]
        create({"n": 2, "title": "Dunes", "tags": ["land"]}, "Item", UNLINKED, [1.0, 1.0])
        create({"n": 1, "title": "Tides", "tags": ["sea"], "link": link}, "Item", FIRST, [1.0, 0.0])
        create({"n": 3, "link": link}, "Item", LAST, [0.0, 1.0])
        create(ROW, "Item", key_uuid("Item", ROW["key"]))
        create({}, "Named", vector={"plot": [1.0, 0.0]})
        for tenant in "ada", "bob":
            for uuid in FIRST, FIRST_NOTE:
                create({"n": 1}, "Note", uuid, tenant=tenant)

    def _add_access(self):
        self.admin.roles.create("reader", [Permissions.data("Item", read=True), Permissions.users("*", read=True)])
        self.admin.users.create("anna")
        self.admin.users.assign_roles("anna", "reader")
        self.admin.users.groups.assign_roles("staff", "reader")

    def _add_files(self):
        (self.folder / "rows.jsonl").write_text(json.dumps(ROW | {"n": 9}))
        weaviate.Client(path=self.folder / "empty.db").close()
        with weaviate.Client(path=self.folder / "other.db") as other:
            other.schema.create_class(ITEM)

    def state(self):
        """Return all that the calls could change."""

        def get(path, **query):
            response = self.admin._connection.get(path, query)
            assert response.status_code == 200, response.text
            return response.json()

        def objects(name, tenant=None):
            found = get("/objects", **{"class": name}, tenant=tenant, include="vector")["objects"]
            return {each["id"]: [each.get(part) for part in ("properties", "vector", "vectors")] for each in found}

        return {
            "classes": {each["class"]: _with_sorted_properties(each) for each in get("/schema")["classes"]},
            "tenants": {each["name"]: each for each in get("/schema/Note/tenants")},
            "shards": {
                each["name"]: each["status"] for name in ("Item", "Note") for each in get(f"/schema/{name}/shards")
            },
            "objects": [objects("Item"), objects("Named"), objects("Note", "ada"), objects("Note", "bob")],
            "aliases": get("/aliases"),
            "roles": self.admin.roles.get_all(),
            "users": self.admin.users.get_all(),
            "groups": {group: self.admin.users.groups.get_roles(group) for group in self.admin.users.groups.get_all()},
            "index tasks": {task["id"] for tasks in get("/tasks").values() for task in tasks},
            "backups and exports": sorted(path.name for path in (self.folder / "saved").iterdir()),
            "restore": self.admin._connection.get("/backups/filesystem/old/restore").status_code,
        }

    def names(self, client):
        """Return the names that the calls use, for one client."""
        return {
            "ALL_MATCH": {"path": ["n"], "operator": "GreaterThan", "valueInt": 0},
            "CLASSIFICATION": {
                "class": "Item",
                "type": "knn",
                "basedOnProperties": ["title"],
                "classifyProperties": ["link"],
            },
            "EMPTY_SERVER": self.folder / "empty.db",
            "FIRST": FIRST,
            "FIRST_NOTE": FIRST_NOTE,
            "Item": self._item,
            "LAST": LAST,
            "NO_MATCH": {"path": ["n"], "operator": "Equal", "valueInt": 0},
            "OTHER_SERVER": self.folder / "other.db",
            "Permission": Permission,
            "Permissions": Permissions,
            "ROW": ROW,
            "ROWS_FILE": self.folder / "rows.jsonl",
            "Tenant": weaviate.Tenant,
            "classify": lambda: _classification(client),
            "client": client,
            "command": self._command,
            "json_file": self._json_file,
            "plan": lambda actions: {"planId": FIRST, "collection": "Note", "shardScaleActions": actions},
            "rest": client.rest,
        }

    def _command(self, *arguments):
        to = ["--to", "--to-api-key-env"] if arguments[0] == "copy" else ["--url", "--api-key-env"]
        texts = [str(each) if isinstance(each, Path) else "".join(each) for each in arguments]
        with suppress(SystemExit):
            return main([*texts, to[0], self.url, to[1], "WEAVIATE_TEST_KEY"])

    def _json_file(self, value):
        path = self.folder / "given.json"
        path.write_text(json.dumps(value, default=list))
        return path


def _with_sorted_properties(definition):
    """Any update of a class can change the order of its properties."""
    return definition | {"properties": sorted(definition["properties"] or (), key=lambda each: each["name"])}


def _classification(client):
    builder = client.classification.schedule().with_type("knn").with_k(1).with_class_name("Item")
    return builder.with_based_on_properties(["title"]).with_classify_properties(["link"]).with_wait_for_completion()
