"""A server merges the filtered pages of several shards by uuid. So a page in any other order comes from one shard."""

import logging
import re

import pytest

import weaviate
from tests.support import local_mode
from tests.support.definitions import prop, rows
from tests.support.servers import WITHOUT_GRAPHQL
from weaviate.connect import caches
from weaviate.util import generate_uuid5

pytestmark = pytest.mark.not_for(*local_mode.BACK_ENDS, reason="it does not merge shards")

EVEN = {"path": ["rest"], "operator": "Equal", "valueInt": 0}
PROPERTIES = [prop("n", "int"), prop("rest", "int")]
SIZE = 90


def write(client, name):
    """Store objects with uuids in no order, some of them in upper case, as another program might."""
    uuids = [generate_uuid5(n) if n % 3 else generate_uuid5(n).upper() for n in range(SIZE)]
    objects = [{"class": name, "id": uuids[n], "properties": {"n": n, "rest": n % 2}} for n in range(SIZE)]
    assert not any(each.result.errors for each in client.rest.batch.objects_create(body={"objects": objects}))


def page(client, name, offset, selection="n"):
    return rows(client.query.get(name, selection).with_where(EVEN).with_offset(offset).with_limit(10))


def all_pages(client, name):
    return [row["n"] for offset in range(0, SIZE // 2 + 10, 10) for row in page(client, name, offset)]


@pytest.mark.parametrize("shards", [2, 3])
def test_the_plain_pages_of_several_shards_are_in_uuid_order(client, make_class, shards):
    name = make_class(*PROPERTIES, shardingConfig={"desiredCount": shards})
    write(client, name)

    for offset in (0, 10, 30):
        found = page(client.with_options(repairs=False), name, offset, "_additional { id }")

        uuids = [row["_additional"]["id"] for row in found]
        assert len(uuids) == 10
        assert uuids == sorted(uuids)


@pytest.mark.parametrize(
    "selection", ["n", "n _additional { id }", "n more: _additional { key: id }", "n _additional { distance }"]
)
def test_a_page_of_one_shard_is_the_plain_page(client, make_class, caplog, selection):
    name = make_class(*PROPERTIES)
    write(client, name)
    plain = page(client.with_options(repairs=False), name, 10, selection)
    page(client, name, 0, selection)  # the first null makes a client check the selected names
    caplog.set_level(logging.DEBUG, "weaviate")

    assert page(client, name, 10, selection) == plain
    assert sum(bool(re.search(r" ms attempt \d+$", line)) for line in caplog.messages) == 1


@pytest.mark.parametrize("is_own", [True, False], ids=["its own at once", "another's after a minute"])
def test_an_old_client_notices_a_change_to_three_shards(connect, make_class, monkeypatch, is_own):
    old = connect()
    other = old.with_options(timeout=60) if is_own else connect()
    name = make_class(*PROPERTIES)
    write(other, name)
    assert sorted(all_pages(old, name)) == [*range(0, SIZE, 2)]
    other.schema.delete_class(name)
    other.schema.create_class({"class": name, "properties": PROPERTIES, "shardingConfig": {"desiredCount": 3}})
    write(other, name)
    if not is_own:
        monkeypatch.setattr(caches, "MEMORY_SECONDS", 0)

    by_uuid = sorted(range(0, SIZE, 2), key=generate_uuid5)

    assert all_pages(old, name) == by_uuid
    assert all_pages(connect(), name) == by_uuid


@pytest.mark.not_for(WITHOUT_GRAPHQL, *local_mode.BACK_ENDS, reason="it needs GraphQL, and shards that are merged")
@pytest.mark.parametrize("api", ["auto", "graphql"])
@pytest.mark.parametrize(
    "text",
    [
        "{Get {PAGE {...Row}}} fragment Row on NAME {n rest _additional {id}}",
        "{Get {PAGE {... on NAME {n rest _additional {id}}}}}",
        "{Get {PAGE {n} PAGE {rest}}}",
    ],
    ids=["named fragment", "inline fragment", "class twice"],
)
def test_the_first_raw_page_of_a_client_is_like_its_later_ones(connect, make_class, text, api):
    client = connect(additional_config=weaviate.Config(query_api=api))
    name = make_class(*PROPERTIES, shardingConfig={"desiredCount": 3})
    write(connect(), name)
    page_field = 'NAME(where: {path: ["rest"], operator: Equal, valueInt: 0}, offset: 10, limit: 10)'
    query = text.replace("PAGE", page_field).replace("NAME", name)
    expected = [(n, 0) for n in sorted(range(0, SIZE, 2), key=generate_uuid5)[10:20]]

    for _ in range(2):
        assert [(row["n"], row["rest"]) for row in client.query.raw(query)["data"]["Get"][name]] == expected
