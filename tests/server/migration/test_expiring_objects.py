"""The number of objects that a plan announces for a time to live, and the number that a real server deletes."""

import time
from datetime import UTC, datetime, timedelta
from uuid import uuid4

import pytest

import weaviate
from tests.support.expiring_classes import EXPECTED_WARNINGS
from tests.support.servers import since
from weaviate.exceptions import MigrationError

pytestmark = pytest.mark.filterwarnings("error", *EXPECTED_WARNINGS)

DAY = 86_400


@pytest.fixture(params=since("1.35"))
def client(request, server):
    env = {"OBJECTS_TTL_DELETE_SCHEDULE": "@every 1s", "OBJECTS_TTL_MINIMUM_DEFAULT_TTL": "0s"}
    with weaviate.Client(server(request.param, env=env).url) as client:
        yield client


def count_once_below(client, name, limit):
    """Wait for the server's deletion, and return the number of objects that it leaves."""
    deadline = time.monotonic() + 60
    while (left := len(list(client.data_object.iterate(name)))) > limit and time.monotonic() < deadline:
        time.sleep(0.2)
    return left


@pytest.mark.parametrize(
    ("start", "seconds", "expiring"),
    [
        ("at", 3 * DAY, 2),
        ("at", -2 * DAY, 7),
        ("_creationTimeUnix", 0, 11),
        ("_lastUpdateTimeUnix", 0, 11),
    ],
)
def test_the_server_deletes_what_the_plan_announces(client, start, seconds, expiring):
    name = f"Order{uuid4().hex}"
    properties = [{"name": "at", "dataType": ["date"]}]
    client.schema.create_class(
        {"class": name, "properties": properties, "invertedIndexConfig": {"indexTimestamps": True}}
    )
    rows = [{"at": datetime.now(UTC) + timedelta(days=days + 0.5)} for days in range(-5, 5)]
    client.batch.import_objects([*rows, {"note": "no date"}], name)
    ttl = {"enabled": True, "deleteOn": start, "defaultTTL": seconds}

    with pytest.raises(ValueError, match=f"deletes {expiring} stored objects"):
        client.schema.update_config(name, {"objectTtlConfig": ttl})
    with pytest.raises(MigrationError, match=f"deletes {expiring} stored objects"):
        client.schema.apply({"class": name, "objectTtlConfig": ttl})
    assert not client.schema.get(name).get("objectTtlConfig")
    client.schema.apply({"class": name, "objectTtlConfig": ttl}, accept="expire")

    assert count_once_below(client, name, 11 - expiring) == 11 - expiring


@pytest.mark.parametrize(("start", "years"), [("_creationTimeUnix", 50), ("at", 1000)])
def test_the_server_deletes_new_objects_if_their_time_to_live_is_very_long(client, start, years):
    """If this fails because a new version is right, set `fixed` of `LONG_TIME_TO_LIVE`."""
    name = f"Order{uuid4().hex}"
    ttl = {"enabled": True, "deleteOn": start, "defaultTtl": years * 365 * DAY}
    order = {"class": name, "properties": [{"name": "at", "dataType": ["date"]}], "objectTtlConfig": ttl}
    with pytest.raises(ValueError, match="can delete all objects"):
        client.schema.create_class(order)
    client.with_options(repairs=False).schema.create_class(order)

    client.data_object.create({"at": datetime.now(UTC)}, name)

    assert count_once_below(client, name, 0) == 0
