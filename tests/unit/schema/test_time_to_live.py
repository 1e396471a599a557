"""A time to live is not turned on or changed by a section whose duration is under a key that the server ignores."""

import asyncio
import json
import sys
from types import ModuleType

import httpx
import pytest
import weaviate_messages

import weaviate
from tests.support.stand_ins import client_by

TICKET = {"class": "Ticket", "vectorizer": "none", "properties": [{"name": "at", "dataType": ["date"]}]}
BY_DATE = {"enabled": True, "deleteOn": "at"}
REFUSAL = "class Ticket.*'timeToLive'.*'defaultTtl', in seconds"

CHANGES = {
    "update_config": lambda schema, definition: schema.update_config("Ticket", definition),
    "apply": lambda schema, definition: schema.apply(definition),
}
CALLS = CHANGES | {
    "create_class": lambda schema, definition: schema.create_class(definition),
    "create": lambda schema, definition: schema.create({"classes": [{"class": "Other"}, definition]}),
    "diff": lambda schema, definition: schema.diff(definition),
}


def ticket(**ttl):
    return TICKET | {"objectTtlConfig": ttl}


def only_ttl(**ttl):
    return {"class": "Ticket", "objectTtlConfig": ttl}


def stored_ttl(client):
    return client.schema.get("Ticket")["objectTtlConfig"]


@pytest.mark.parametrize("validation", ["static", "off"])
@pytest.mark.parametrize("call", CALLS)
def test_an_unknown_key_without_a_duration_is_refused_before_any_request(call, validation):
    config = weaviate.Config(validation=validation)
    client, server = client_by(lambda _: httpx.Response(200, json={}), additional_config=config)

    with pytest.raises(ValueError, match=REFUSAL):
        CALLS[call](client.schema, ticket(**BY_DATE, timeToLive=7776000))

    assert server.requests == []


@pytest.mark.parametrize("call", CALLS)
def test_the_asyncio_client_refuses_it_too(call):
    async def run():
        async with weaviate.AsyncClient(":memory:") as client:
            await CALLS[call](client.schema, ticket(**BY_DATE, timeToLive=7776000))

    with pytest.raises(ValueError, match=REFUSAL):
        asyncio.run(run())


def test_keys_in_another_case_do_not_get_past_the_check(client):
    with pytest.raises(ValueError, match=REFUSAL):
        client.schema.create_class(TICKET | {"ObjectTTLConfig": {"Enabled": True, "deleteOn": "at", "timeToLive": 9}})


@pytest.mark.parametrize("call", CHANGES)
def test_the_stored_duration_does_not_stand_in_for_the_given_one(call):
    client = weaviate.Client(":memory:", additional_config=weaviate.Config(validation="off"))
    client.schema.create_class(ticket(**BY_DATE, defaultTtl=60))

    with pytest.raises(ValueError, match=REFUSAL):
        CHANGES[call](client.schema, only_ttl(timeToLive=7776000, filterExpiredObjects=True))

    assert stored_ttl(client) == BY_DATE | {"defaultTtl": 60, "filterExpiredObjects": False}


def test_an_import_does_not_create_such_a_class(client, tmp_path):
    file = tmp_path / "schema.json"
    file.write_text(json.dumps(ticket(**BY_DATE, timeToLive=7776000)))

    with pytest.raises(ValueError, match=REFUSAL):
        client.batch.import_objects([{"at": "2026-01-01T00:00:00Z"}], "Ticket", schema=file)

    assert not client.schema.exists("Ticket")


def test_objects_may_expire_at_their_date_without_a_duration(client):
    client.schema.create_class(ticket(**BY_DATE))

    assert stored_ttl(client)["defaultTtl"] == 0


@pytest.mark.parametrize("call", CHANGES)
def test_a_duration_in_another_case_is_a_duration(client, call):
    client.schema.create_class(ticket(**BY_DATE, defaultTTL=60))

    CHANGES[call](client.schema, only_ttl(DefaultTTL=120))

    assert stored_ttl(client)["defaultTtl"] == 120


def test_it_can_be_turned_off_with_an_unknown_key(client):
    client.schema.create_class(ticket(**BY_DATE))

    with pytest.warns(UserWarning, match="'grace'"):
        client.schema.update_config("Ticket", only_ttl(enabled=False, grace=9))

    assert not stored_ttl(client)["enabled"]


def test_an_unknown_key_beside_a_duration_warns(client):
    with pytest.warns(UserWarning, match="'grace' in objectTtlConfig"):
        client.schema.create_class(ticket(**BY_DATE, defaultTtl=60, grace=9))

    assert stored_ttl(client)["defaultTtl"] == 60


@pytest.mark.filterwarnings("ignore:Unknown keys")
def test_a_key_that_a_newer_server_reports_can_be_changed():
    client, server = client_by(lambda _: httpx.Response(200, json=ticket(**BY_DATE, defaultTtl=60, grace=1)))

    client.schema.update_config("Ticket", only_ttl(grace=9))

    assert server.bodies[-1] == ticket(**BY_DATE, defaultTtl=60, grace=9)


def test_a_key_of_the_generated_package_is_known(monkeypatch):
    api = ModuleType("graceful_api")
    api.rest, api.graphql = ModuleType("graceful_api.rest"), ModuleType("graceful_api.graphql")
    api.messages = weaviate_messages
    settings = ModuleType("graceful_api.rest.settings")
    settings.KEYS = {"ObjectTtlConfig": {"grace": ""}}
    monkeypatch.setitem(sys.modules, settings.__name__, settings)
    client, server = client_by(lambda _: httpx.Response(200, json={}), api=api)

    client.schema.create_class(ticket(**BY_DATE, grace=9))

    assert server.bodies == [ticket(**BY_DATE, grace=9)]


@pytest.mark.parametrize("key", ["defaultTtl", "time_to_live"])
@pytest.mark.parametrize("call", CALLS)
def test_a_duration_beside_the_section_is_refused(client, call, key):
    with pytest.raises(ValueError, match=f"ignore '{key}'.*inside objectTtlConfig"):
        CALLS[call](client.schema, ticket(**BY_DATE) | {key: 7776000})


YEAR = 365 * 86_400


@pytest.mark.parametrize(("start", "years"), [("_creationTimeUnix", 50), ("at", 1000)])
@pytest.mark.parametrize("call", CALLS)
def test_a_duration_that_servers_miscalculate_is_refused(client, call, start, years):
    if call in CHANGES:
        client.schema.create_class(TICKET)
    before = client.schema.get()

    with pytest.raises(ValueError, match=f"can delete all objects of Ticket at once.*{365 * years:,} days"):
        CALLS[call](client.schema, ticket(enabled=True, deleteOn=start, defaultTtl=years * YEAR))
    assert client.schema.get() == before


@pytest.mark.parametrize(("start", "years"), [("_creationTimeUnix", 20), ("_creationTimeUnix", 100), ("at", 50)])
def test_other_long_durations_are_stored(client, start, years):
    client.schema.create_class(ticket(enabled=True, deleteOn=start, defaultTtl=years * YEAR))

    assert stored_ttl(client)["defaultTtl"] == years * YEAR


@pytest.mark.parametrize(
    "change",
    [
        {"invertedIndexConfig": {"defaultTtl": 7776000}},
        {"properties": [{"name": "at", "dataType": ["date"], "defaultTtl": 7776000}]},
        {"ttlSeconds": 7776000},
        {"objectTtlConfig": BY_DATE | {"defaultTtl": 0, "timeToLive": 7776000}},
    ],
)
def test_a_duration_in_any_other_place_is_refused(client, change):
    with pytest.raises(ValueError, match="could be deleted at once"):
        client.schema.create_class(ticket(**BY_DATE) | change)


def test_none_does_not_turn_a_stored_duration_into_zero(client):
    client.schema.create_class(ticket(**BY_DATE, defaultTtl=7776000))

    with pytest.raises(ValueError, match='reads as 0 seconds.*"enabled": False'):
        client.schema.update_config("Ticket", {"objectTtlConfig": {"defaultTtl": None}})
    client.schema.update_config("Ticket", {"objectTtlConfig": {"enabled": False, "defaultTtl": None}})
