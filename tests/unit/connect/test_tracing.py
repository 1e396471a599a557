"""OpenTelemetry spans of both clients."""

import asyncio
import json
import subprocess
import sys
from contextlib import suppress

import httpx
import pytest
from opentelemetry import baggage, context, trace
from opentelemetry.sdk.trace import TracerProvider
from opentelemetry.sdk.trace.export import SimpleSpanProcessor
from opentelemetry.sdk.trace.export.in_memory_span_exporter import InMemorySpanExporter

import weaviate
from tests.support.loopback import Loopback
from tests.support.stand_ins import client_of
from tests.unit.connect.login_world import World, status

EXPORTER = InMemorySpanExporter()
ADDRESS = {"db.system.name": "weaviate", "server.address": "local"}


@pytest.fixture
def spans(monkeypatch):
    """Return the finished spans as (name, attributes, is an error)."""
    provider = TracerProvider()
    provider.add_span_processor(SimpleSpanProcessor(EXPORTER))
    # `set_tracer_provider` can't be undone, and would add a trace header to the requests of all later tests.
    monkeypatch.setattr("weaviate.connect.tracing._TRACER", provider.get_tracer("weaviate", weaviate.__version__))
    monkeypatch.setattr(trace, "_TRACER_PROVIDER", provider)
    EXPORTER.clear()

    def finished():
        found = [(span.name, dict(span.attributes), not span.status.is_unset) for span in EXPORTER.get_finished_spans()]
        EXPORTER.clear()
        return found

    return finished


def test_an_operation_is_a_span(spans):
    with weaviate.Client(":memory:") as client:
        client.schema.create_class({"class": "Article"})
        spans()
        client.schema.exists("Article")
        client.schema.exists("Author")

    read = {**ADDRESS, "db.operation.name": "schema.objects.get"}
    assert spans() == [
        (
            "schema.objects.get Article",
            {**read, "db.collection.name": "Article", "db.response.status_code": "200"},
            False,
        ),
        (
            "schema.objects.get Author",
            {**read, "db.collection.name": "Author", "db.response.status_code": "404"},
            False,
        ),
    ]


def test_an_operation_of_the_asyncio_client_is_a_span(spans):
    async def main():
        async with weaviate.AsyncClient(":memory:") as client:
            with pytest.raises(weaviate.UnexpectedStatusCodeException):
                await client.schema.get("Article")

    asyncio.run(main())

    ((name, attributes, is_error),) = spans()
    assert (name, attributes["error.type"], is_error) == ("schema.objects.get Article", "404", True)


def test_the_size_of_a_batch(spans):
    with weaviate.Client(":memory:") as client, client.batch as batch:
        for number in range(5):
            batch.add_data_object({"title": f"secret {number}"}, "Article")

    ((name, attributes, is_error),) = [span for span in spans() if span[0].startswith("batch")]
    assert (name, attributes["db.operation.batch.size"], is_error) == ("batch.objects.create", 5, False)
    assert "secret" not in json.dumps(attributes)


@pytest.mark.parametrize("wanted", [False, True])
def test_queries_are_in_spans_on_request(spans, wanted):
    config = weaviate.Config(trace_queries=wanted, query_api="graphql")

    with weaviate.Client(":memory:", additional_config=config) as client:
        client.schema.create_class({"class": "Article"})
        spans()
        client.query.raw("{Get{Article{_additional{id}}}}")

    ((_, attributes, _),) = spans()
    assert attributes.get("db.query.text") == ("{Get{Article{_additional{id}}}}" if wanted else None)


@pytest.mark.parametrize("last", [httpx.Response(200, json={}), httpx.ConnectError("refused")])
def test_a_span_counts_its_retries(spans, last):
    config = weaviate.Config(retry=weaviate.Retry(base=0))
    client, _ = client_of(httpx.Response(503), httpx.ConnectError("refused"), last, additional_config=config)

    with suppress(ConnectionError):
        client.schema.get()

    ((_, attributes, is_error),) = spans()
    assert (attributes["http.request.resend_count"], is_error) == (2, isinstance(last, Exception))


@pytest.mark.parametrize("api", ["graphql", "search"])
@pytest.mark.parametrize("is_wrong", [False, True])
def test_errors_in_an_answer_are_errors_of_its_span(spans, api, is_wrong):
    with weaviate.Client(":memory:", additional_config=weaviate.Config(query_api=api)) as client:
        client.data_object.create({"errors": 1}, "Article")
        spans()
        client.query.get("Article", ["unknown" if is_wrong else "errors"]).do()
        with client.batch(batch_size=10, raise_on_error=False) as batch:
            batch.add_data_object({"errors": "many" if is_wrong else 2}, "Article")

    assert [is_error for _, _, is_error in spans()] == [is_wrong, is_wrong]


def test_workers_send_in_the_trace_of_each_block(spans):
    with weaviate.Client(":memory:") as client:
        client.batch.configure(batch_size=2, dynamic=False, num_workers=2)
        for _ in range(2):
            with trace.get_tracer("service").start_as_current_span("handler") as handler:
                for number in range(6):
                    client.batch.add_data_object({"number": number}, "Article")
                client.batch.flush()

            parents = [span.parent for span in EXPORTER.get_finished_spans() if span.name.startswith("batch")]
            assert parents == [handler.context] * 3
            spans()


def test_spans_can_be_turned_off(spans):
    with weaviate.Client(":memory:", additional_config=weaviate.Config(tracing=False)) as client:
        client.schema.create_class({"class": "Article"})
        client.with_options(timeout=5).schema.get()

    assert spans() == []


def test_status_requests_are_spans(spans):
    async def main():
        async with weaviate.AsyncClient(":memory:") as client:
            return await client.is_ready(), await client.is_live(), (await client.get_meta()).keys()

    with weaviate.Client(":memory:") as client:
        assert (client.is_ready(), client.is_live(), client.get_meta().keys()) == asyncio.run(main())

    assert [name for name, _, _ in spans()] == ["GET /.well-known/ready", "GET /.well-known/live", "GET /meta"] * 2


@pytest.mark.stress
@pytest.mark.each_commit
def test_opentelemetry_is_not_imported_for_programs_without_it():
    program = """
import sys, weaviate
weaviate.Client(":memory:").schema.get()
assert not any(name.startswith("opentelemetry") for name in sys.modules)
"""
    subprocess.run([sys.executable, "-c", program], check=True)


def read_schema(url, **options):
    with weaviate.Client(url, weaviate.AuthApiKey("key"), **options) as client:
        client.schema.get()
    return trace.get_current_span()


def read_schema_with_asyncio(url, **options):
    async def read():
        async with weaviate.AsyncClient(url, weaviate.AuthApiKey("key"), **options) as client:
            await client.schema.get()
        return trace.get_current_span()

    return asyncio.run(read())


@pytest.mark.parametrize("read", [read_schema, read_schema_with_asyncio])
def test_the_server_gets_the_id_of_the_span_and_no_baggage(spans, read):
    token = context.attach(baggage.set_baggage("user", "jane"))
    with Loopback() as server:
        current_afterward = read(server.url)
    context.detach(token)

    (span,) = EXPORTER.get_finished_spans()
    headers = dict(server.exchanges[-1].headers)
    assert headers["traceparent"].startswith(f"00-{span.context.trace_id:032x}-{span.context.span_id:016x}-")
    assert "baggage" not in headers
    assert current_afterward is trace.INVALID_SPAN


@pytest.mark.parametrize(
    ("options", "sent"),
    [
        ({"additional_config": weaviate.Config(tracing=False)}, None),
        ({"additional_headers": {"traceparent": "mine"}}, "mine"),
    ],
)
def test_the_program_decides_about_traceparent(spans, options, sent):
    with Loopback() as server:
        read_schema(server.url, **options)

    assert dict(server.exchanges[-1].headers).get("traceparent") == sent


def test_the_identity_provider_gets_no_traceparent(spans):
    world = World({"GET http://weaviate.test/v1/schema": [status(401), {}]})

    world.client(weaviate.AuthClientCredentials("secret", "all")).schema.get()

    sent = [(each.url.host, "traceparent" in each.headers) for each in world.requests[-3:]]
    assert sent == [("weaviate.test", True), ("idp.test", False), ("weaviate.test", True)]


@pytest.mark.large_package
@pytest.mark.parametrize("read", [read_schema, read_schema_with_asyncio])
def test_the_span_of_an_instrumented_transport_is_a_child_of_ours(spans, read):
    from opentelemetry.instrumentation.httpx import AsyncOpenTelemetryTransport, SyncOpenTelemetryTransport

    instrumented = SyncOpenTelemetryTransport if read is read_schema else AsyncOpenTelemetryTransport

    read("http://weaviate.test", transport=instrumented(httpx.MockTransport(lambda _: httpx.Response(200, json={}))))

    *_, request, operation = EXPORTER.get_finished_spans()
    assert (request.name, operation.name) == ("GET", "schema.dump")
    assert request.parent.span_id == operation.context.span_id
