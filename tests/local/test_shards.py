"""Shards: their number, their statuses, and read-only shards."""

from pathlib import Path
from typing import Any

import pytest

from tests.support.definitions import prop, uid
from tests.support.stand_ins import Exchange, exchange_with
from weaviate.local import LocalTransport

READ_ONLY = "the shard is read-only: set its status to READY to write"
FIRST, SECOND, UNKNOWN = uid(1), uid(2), uid(9)
BEACON = {"beacon": f"weaviate://localhost/A/{SECOND}"}
EVERYTHING = {"class": "A", "where": {"path": ["n"], "operator": "GreaterThanEqual", "valueInt": 0}}


def shards(exchange: Exchange, name: str = "A") -> dict[str, str]:
    return {each["name"]: each["status"] for each in exchange("GET", f"/v1/schema/{name}/shards")[1]}


def counts(exchange: Exchange, name: str = "A") -> dict[str, int]:
    (node,) = exchange("GET", f"/v1/nodes/{name}?output=verbose")[1]["nodes"]
    return {each["name"]: each["objectCount"] for each in node["shards"]}


def close(exchange: Exchange, shard: str, name: str = "A") -> None:
    assert exchange("PUT", f"/v1/schema/{name}/shards/{shard}", {"status": "READONLY"})[0] == 200


def fill(exchange: Exchange, number_of_shards: int, number_of_objects: int) -> None:
    sharding = {"desiredCount": number_of_shards}
    properties = [prop("n", "int"), prop("t", "text"), prop("next", "A")]
    definition = {"class": "A", "vectorizer": "none", "properties": properties, "shardingConfig": sharding}
    exchange("POST", "/v1/schema", definition)
    for number in range(number_of_objects):
        exchange("POST", "/v1/objects", {"class": "A", "id": uid(number + 1), "properties": {"n": number}})


@pytest.fixture
def closed(exchange: Exchange) -> str:
    """The name of a read-only shard: the only one of a class with two objects, which refer to each other."""
    fill(exchange, 1, 2)
    exchange("POST", f"/v1/objects/A/{FIRST}/references/next", BEACON)
    (shard,) = shards(exchange)
    close(exchange, shard)
    return shard


@pytest.mark.parametrize(
    ("method", "path", "body"),
    [
        ("POST", "/v1/objects", {"class": "A", "id": UNKNOWN}),
        ("PUT", f"/v1/objects/A/{FIRST}", {"class": "A", "id": FIRST}),
        ("PATCH", f"/v1/objects/A/{FIRST}", {"class": "A", "properties": {"n": 7}}),
        ("DELETE", f"/v1/objects/A/{FIRST}", None),
        ("DELETE", f"/v1/objects/{FIRST}", None),
        ("DELETE", f"/v1/objects/A/{UNKNOWN}", None),
        ("POST", f"/v1/objects/A/{FIRST}/references/next", BEACON),
        ("PUT", f"/v1/objects/A/{FIRST}/references/next", [BEACON]),
        ("DELETE", f"/v1/objects/A/{FIRST}/references/next", BEACON),
    ],
)
def test_a_read_only_shard_refuses_writes(exchange: Exchange, closed: str, method: str, path: str, body: Any) -> None:
    before = exchange("GET", "/v1/objects?class=A")[1]

    answer = exchange(method, path, body)

    assert answer == (500, {"error": [{"message": READ_ONLY}]})
    assert exchange("GET", "/v1/objects?class=A")[1] == before


def test_a_read_only_shard_refuses_each_item_of_a_batch(exchange: Exchange, closed: str) -> None:
    failed = {"status": "FAILED", "errors": {"error": [{"message": READ_ONLY}]}}
    reference = {"from": f"weaviate://localhost/A/{UNKNOWN}/next", "to": BEACON["beacon"]}

    objects = exchange("POST", "/v1/batch/objects", {"objects": [{"class": "A", "id": UNKNOWN}]})[1]
    references = exchange("POST", "/v1/batch/references", [reference])[1]

    assert [each["result"] for each in objects + references] == [failed, failed]


@pytest.mark.parametrize(
    ("options", "failed", "objects"),
    [
        ({}, 1, [{"status": "FAILED", "errors": {"error": [{"message": READ_ONLY}]}}]),
        ({"output": "verbose"}, 1, [{"status": "FAILED", "errors": {"error": [{"message": READ_ONLY}]}}]),
        ({"output": "verbose", "dryRun": True}, 0, [{"status": "DRYRUN"}]),
    ],
)
def test_a_read_only_shard_is_one_failure_of_a_batch_delete(
    exchange: Exchange, closed: str, options: dict[str, Any], failed: int, objects: list[dict[str, Any]]
) -> None:
    results = exchange("DELETE", "/v1/batch/objects", {"match": EVERYTHING, **options})[1]["results"]

    assert results == {"failed": failed, "limit": 10000, "matches": 2, "objects": objects, "successful": 0}
    assert counts(exchange) == {closed: 2}


def test_a_read_only_shard_without_a_match_does_not_fail_a_batch_delete(exchange: Exchange, closed: str) -> None:
    match = {"class": "A", "where": {"path": ["n"], "operator": "Equal", "valueInt": 9}}

    results = exchange("DELETE", "/v1/batch/objects", {"match": match})[1]["results"]

    assert (results["failed"], results["objects"]) == (0, None)
    assert counts(exchange) == {closed: 2}


def test_a_classification_in_a_read_only_shard_fails(exchange: Exchange) -> None:
    fill(exchange, 1, 0)
    for number, vector in ((1, [1, 0]), (2, [1, 0.1])):
        exchange("POST", "/v1/objects", {"class": "A", "id": uid(number), "vector": vector})
    exchange("POST", f"/v1/objects/A/{FIRST}/references/next", BEACON)
    close(exchange, *shards(exchange))
    body = {"class": "A", "type": "knn", "basedOnProperties": ["t"], "classifyProperties": ["next"]}

    started = exchange("POST", "/v1/classifications", body)[1]

    found = exchange("GET", f"/v1/classifications/{started['id']}")[1]
    assert (found["status"], READ_ONLY in found["error"]) == ("failed", True)


def test_a_shard_can_be_made_writable_again(exchange: Exchange, closed: str) -> None:
    exchange("PUT", f"/v1/schema/A/shards/{closed}", {"status": "READY"})

    assert exchange("POST", "/v1/objects", {"class": "A", "id": UNKNOWN})[0] == 200


def test_objects_are_distributed_over_the_shards(exchange: Exchange) -> None:
    fill(exchange, 3, 60)

    assert list(shards(exchange).values()) == ["READY"] * 3
    assert counts(exchange).keys() == shards(exchange).keys()
    assert sum(counts(exchange).values()) == 60
    assert all(counts(exchange).values())


def test_shards_are_the_same_after_reopening_a_file(tmp_path: Path) -> None:
    first = LocalTransport(str(tmp_path / "library.db"))
    fill(exchange_with(first), 3, 60)
    before = counts(exchange_with(first))
    close(exchange_with(first), next(iter(before)))
    first.close()

    second = LocalTransport(str(tmp_path / "library.db"))
    found = counts(exchange_with(second)), shards(exchange_with(second))
    second.close()

    assert found == (before, dict.fromkeys(before, "READY"))


def test_a_read_only_shard_does_not_affect_the_others(exchange: Exchange) -> None:
    fill(exchange, 3, 60)
    before = counts(exchange)
    chosen = next(iter(before))
    close(exchange, chosen)

    statuses = [exchange("PATCH", f"/v1/objects/A/{uid(number + 1)}", {"class": "A"})[0] for number in range(60)]
    results = exchange("DELETE", "/v1/batch/objects", {"match": EVERYTHING})[1]["results"]

    assert (statuses.count(500), statuses.count(204)) == (before[chosen], 60 - before[chosen])
    assert (results["failed"], results["matches"], results["successful"]) == (1, 60, 60 - before[chosen])
    assert counts(exchange) == dict.fromkeys(before, 0) | {chosen: before[chosen]}


def test_deactivating_a_tenant_makes_its_shard_writable(exchange: Exchange) -> None:
    exchange("POST", "/v1/schema", {"class": "T", "multiTenancyConfig": {"enabled": True}})
    exchange("POST", "/v1/schema/T/tenants", [{"name": "a"}, {"name": "b"}])
    close(exchange, "a", "T")
    statuses = [exchange("POST", "/v1/objects", {"class": "T", "tenant": tenant})[0] for tenant in "ab"]
    assert (statuses, shards(exchange, "T")) == ([500, 200], {"a": "READONLY", "b": "READY"})

    for status in ("COLD", "HOT"):
        exchange("PUT", "/v1/schema/T/tenants", [{"name": "a", "activityStatus": status}])

    assert shards(exchange, "T") == {"a": "READY", "b": "READY"}
