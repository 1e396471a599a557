"""`import --class ALIAS` accepts the rows of the class behind the alias, if the key may read that class."""

import json

import pytest

import weaviate
from tests.server.roles_guide import SETTINGS
from tests.support.definitions import ONE, stored, typed
from tests.support.servers import NEWEST
from weaviate.cli.command_line import main
from weaviate.rbac import Permissions


@pytest.mark.starts_server(NEWEST)
def test_a_key_that_lists_no_aliases_restores_rows_by_an_alias_once_it_may_read_the_class(
    server, tmp_path, monkeypatch
):
    url = server(NEWEST, SETTINGS).url
    path = tmp_path / "old.jsonl"
    path.write_text(json.dumps({"id": ONE, "title": "Tides", "_additional": {"class": "Restored"}}))
    with weaviate.Client(url, weaviate.AuthApiKey("root-key")) as admin:
        admin.schema.create_class({"class": "Restored", "properties": typed(title="text")})
        admin.alias.create("Current", "Restored")
        admin.roles.create("restoring", Permissions.data("Restored", create=True, update=True))
        monkeypatch.setenv("WRITER_KEY", admin.users.create("writer"))
        admin.users.assign_roles("writer", "restoring")

        command = ["import", str(path), "--class", "Current", "--url", url, "--api-key-env", "WRITER_KEY"]
        assert (main(command), stored(admin, "Restored")) == (1, {})

        admin.roles.add_permissions("restoring", Permissions.classes("Restored", read=True))

        assert main(command) == 0
        assert stored(admin, "Restored") == {ONE: {"title": "Tides"}}
