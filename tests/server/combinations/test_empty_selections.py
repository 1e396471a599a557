"""An empty list never means "all". Each call of `empty_calls.py` may return or raise, and must change nothing."""

import json
import re
import time
from itertools import batched

import pytest
from weaviate_rest.models import BackupCreateRequest

import weaviate
from tests.server.combinations.empty_calls import BY_A_FILTER, COMMANDS, EMPTY, RESOURCES, REST
from tests.server.combinations.empty_scene import KEY, Scene, settings
from tests.support.blocking_facade import blocking_client
from tests.support.servers import since, wait_until_writable
from weaviate._core.arguments import release_numbers

pytestmark = pytest.mark.filterwarnings("ignore::weaviate.warnings.WeaviateWarning")

REFUSALS = (ValueError, TypeError, KeyError, AttributeError, OSError, weaviate.WeaviateBaseError)
MISTAKE_IN_A_TABLE = re.compile(r"'[A-Z]\w+' object has no attribute|unexpected keyword|has no argument|missing \d")

TABLES = {"resources": RESOURCES, "rest": REST, "filters": BY_A_FILTER, "commands": COMMANDS}


@pytest.fixture(scope="module", params=since("1.39"))
def scene(request, server, tmp_path_factory):
    folder = tmp_path_factory.mktemp("scene")
    made = Scene(server(request.param, settings(folder)).url, folder)
    with made.admin:
        yield made


def call_with(empty, call, names):
    try:
        eval(call, names | {"X": eval(empty)})
    except REFUSALS as error:
        if MISTAKE_IN_A_TABLE.search(str(error)):
            raise


def assert_nothing_changes(scene, client, calls):
    before = scene.state()
    for some in batched(calls, 10, strict=False):  # reading the state takes longer than the calls
        for call in some:
            for empty in EMPTY:
                call_with(empty, call, scene.names(client))
            if "update_config" in call:
                wait_until_writable(scene.admin, "Item")
        assert scene.state() == before, "\n".join(["one of these calls has changed the server:", *some])


@pytest.mark.parametrize("table", TABLES)
def test_a_call_with_an_empty_value_changes_nothing(scene, table, monkeypatch):
    monkeypatch.setenv("WEAVIATE_TEST_KEY", KEY)

    with weaviate.Client(scene.url, weaviate.AuthApiKey(KEY)) as client:
        assert_nothing_changes(scene, client, TABLES[table])


def test_a_call_of_the_asyncio_client_with_an_empty_value_changes_nothing(scene):
    calls = [call for call in RESOURCES + REST if re.search("tenants|backup|export", call) and "._" not in call]

    with blocking_client(url=scene.url, auth_client_secret=weaviate.AuthApiKey(KEY)) as client:
        assert_nothing_changes(scene, client, calls)


def test_a_backup_with_an_empty_list_of_users_has_none_or_is_refused(scene):
    client = scene.admin
    body = BackupCreateRequest(id="no-users", include=["Named"], include_users=[])

    if release_numbers(client.get_meta()["version"]) < (1, 39, 9):
        with pytest.raises(ValueError, match="includeUsers is empty"):
            client.rest.backups.create("filesystem", body=body)
        return
    client.rest.backups.create("filesystem", body=body)
    while client.backup.get_create_status("no-users", "filesystem")["status"] not in {"SUCCESS", "FAILED"}:
        time.sleep(0.1)

    (saved,) = (scene.folder / "saved" / "no-users").glob("*/backup.json")
    assert json.loads(saved.read_text())["userBackups"] is None
