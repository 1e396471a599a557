"""The options of backups, and canceling."""

from pathlib import Path

import httpx
import pytest

from tests.support.stand_ins import client_of


def test_a_backup_and_a_restore_are_canceled_in_their_location():
    client, server = client_of(httpx.Response(204))

    client.backup.cancel("Monday", "s3", bucket="archive")
    client.backup.cancel_restore("Monday", "s3", path="2026")

    assert server.lines == [
        "DELETE /v1/backups/s3/monday?bucket=archive",
        "DELETE /v1/backups/s3/monday/restore?path=2026",
    ]


@pytest.mark.parametrize(("call", "status"), [("create", "monday"), ("restore", "monday/restore")])
def test_a_wait_asks_for_the_status_in_the_same_location(call, status):
    client, server = client_of(httpx.Response(200, json={"status": "SUCCESS"}))

    getattr(client.backup, call)("monday", "s3", wait_for_completion=True, bucket="archive")

    assert [line for line in server.lines if line.startswith("GET /v1/backups")] == [
        f"GET /v1/backups/s3/{status}?bucket=archive"
    ]


def test_the_path_may_be_a_path_object():
    client, server = client_of(httpx.Response(200, json={}), httpx.Response(204))

    client.backup.create("monday", "filesystem", path=Path("archive"))
    client.backup.cancel("monday", "filesystem", path=Path("archive"))

    assert server.bodies[0]["config"] == {"Path": "archive"}
    assert server.lines[1] == "DELETE /v1/backups/filesystem/monday?path=archive"


def test_only_the_options_that_are_set_are_sent():
    client, server = client_of()

    client.backup.restore("monday", "s3", restore_users=False, restore_roles=True, path=None, node_mapping={"a": "b"})

    assert server.bodies[-1] == {
        "config": {"rolesOptions": "all"},
        "node_mapping": {"a": "b"},
        "include": [],
        "exclude": [],
    }


@pytest.mark.parametrize(
    "options",
    [
        {"compression": "zip"},
        {"cpu_percentage": 0},
        {"path": 1},
        {"restore_users": True},
        {"extra_body": ["a"]},
        {"extra_body": {"id": "tuesday"}},
    ],
)
def test_a_wrong_option_starts_no_backup(options):
    client, server = client_of()

    with pytest.raises((TypeError, ValueError), match=next(iter(options))):
        client.backup.create("monday", "s3", **options)

    assert server.requests == []


@pytest.mark.parametrize("call", ["create", "restore"])
def test_fields_of_a_newer_server_join_the_request(call):
    client, server = client_of()
    extra = {"includeRoles": ["editor"], "config": {"Threads": 2}}

    getattr(client.backup, call)("monday", "s3", cpu_percentage=10, extra_body=extra)

    assert server.bodies[-1]["includeRoles"] == ["editor"]
    assert server.bodies[-1]["config"] == {"CPUPercentage": 10, "Threads": 2}
