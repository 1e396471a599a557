"""Transports for retries, traces, event hooks and aiohttp give what the default transport gives."""

import asyncio

import httpx2
import pytest
from httpx_aiohttp.httpx2 import AiohttpTransport
from opentelemetry.instrumentation.httpx import SyncOpenTelemetryTransportHttpx2

import weaviate
from tests.support.definitions import prop, uid
from tests.support.tools import generated_module

pytestmark = [pytest.mark.large_package, pytest.mark.only("1.39")]

MILLISECONDS = 1_798_761_600_000
TEAMS = ["R&D", "R&D", '27"']
ROWS = [{"id": uid(number), "team": team, "at": MILLISECONDS + number} for number, team in enumerate(TEAMS, 1)]
EVENT = {
    "class": "TransportedEvent",
    "properties": [prop("team", "text", tokenization="field"), prop("at", "int")],
    "shardingConfig": {"desiredCount": 3},
}


class WithHook(httpx2.HTTPTransport):
    """A subclass, which the manual recommends for event hooks."""


TRANSPORTS = {
    "default": lambda: None,
    "httpx-retries": lambda: pytest.importorskip("httpx_retries").RetryTransport(),
    "OpenTelemetry": lambda: SyncOpenTelemetryTransportHttpx2(httpx2.HTTPTransport()),
    "subclass": WithHook,
}


@pytest.fixture(scope="module")
def event(tmp_path_factory):
    return generated_module(tmp_path_factory.mktemp("events") / "transported_events.py", EVENT).TransportedEvent


@pytest.fixture(params=TRANSPORTS)
def service(request, weaviate_server):
    with weaviate.Client(weaviate_server.url, transport=TRANSPORTS[request.param]()) as client:
        client.schema.create_class(EVENT)
        client.batch.import_objects(ROWS, EVENT["class"])
        yield client
        client.schema.delete_class(EVENT["class"])


def test_a_typed_query_reads_times_in_milliseconds(service, event):
    found = service.query.get(event).do()

    assert {each.at: each.team for each in found} == {row["at"]: row["team"] for row in ROWS}


def test_facets_have_their_texts_without_escapes(service):
    query = service.query.aggregate(EVENT["class"]).with_where({"path": ["at"], "operator": "NotEqual", "valueInt": 0})

    [row] = query.with_fields("team { topOccurrences { value occurs } }").do()["data"]["Aggregate"][EVENT["class"]]

    assert {each["value"]: each["occurs"] for each in row["team"]["topOccurrences"]} == {"R&D": 2, '27"': 1}


def test_an_export_checks_the_shards(service, caplog):
    with caplog.at_level("DEBUG", "weaviate"):
        exported = service.data_object.export(EVENT["class"]).to_dicts()

    assert {each["id"]: each["properties"]["at"] for each in exported} == {row["id"]: row["at"] for row in ROWS}
    assert "GET /schema/{className}/shards 200" in caplog.text


def test_jobs_by_a_filter_reach_their_objects(service, event):
    service.batch.update_objects(event, {"team": "Q&A"}, where=event.team == "R&D")
    service.batch.delete_objects(event, event.at == MILLISECONDS + 1, all=True)

    found = service.data_object.iterate(event, where=event.team == "Q&A")

    assert [(each.team, each.at) for each in found] == [("Q&A", MILLISECONDS + 2)]


def test_concurrent_queries_through_aiohttp_get_their_own_rows(weaviate_server, event):
    async def import_and_query():
        async with weaviate.AsyncClient(weaviate_server.url, transport=AiohttpTransport()) as client:
            await client.schema.create_class(EVENT)
            await client.batch.import_objects(ROWS, EVENT["class"])
            queries = [client.query.get(event).with_where(event.at == row["at"]).do() for row in ROWS * 20]
            found = await asyncio.gather(*queries)
            await client.schema.delete_class(EVENT["class"])
            return found

    found = asyncio.run(import_and_query())

    assert [(each.at, each.team) for [each] in found] == [(row["at"], row["team"]) for row in ROWS * 20]


def test_a_transport_works_after_openai_has_renamed_its_base_class(weaviate_server, monkeypatch):
    monkeypatch.setattr(httpx2.BaseTransport, "__module__", "openai")

    with weaviate.Client(weaviate_server.url, transport=TRANSPORTS["OpenTelemetry"]()) as client:
        assert client.is_ready()
