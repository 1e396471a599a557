"""Flows: what a resource yields is sent, answers and errors come back into it, and only safe things are repeated."""

import asyncio

import pytest
import weaviate_rest.models as models
from weaviate_rest import Operation

from tests.support.stand_ins import UUID, AsyncTransport, Clock, ScriptedTransport, answer, connection_over
from weaviate.config import Retry
from weaviate.connect import operations
from weaviate.connect.flow import Pause, drive, drive_async, intercept, respond
from weaviate.connect.repeatable import is_repeatable
from weaviate.exceptions import WeaviateConnectionError, WeaviateTimeoutError


def operation(method, path, body=None, **parts):
    values = {"operation_id": "some.call", "path_values": {}, "query": {}, "headers": {}, "success": (200,)}
    return Operation(**values | parts, method=method, path=path, body=body, parse=lambda status, value: value)


def run_in_task(transport, flow, *, clock=None, **settings):
    clock = clock or Clock()

    async def sleep(seconds):
        clock.sleep(seconds)

    connection = connection_over(AsyncTransport(transport), clock=clock, **settings)
    return asyncio.run(drive_async(connection.steps(flow), sleep))


def run_in_thread(transport, flow, **settings):
    return connection_over(transport, **settings).run(flow)


@pytest.fixture(params=[run_in_thread, run_in_task], ids=["blocking", "asyncio"])
def run(request):
    return request.param


def test_a_flow_gets_the_answers_to_what_it_yields(run):
    transport = ScriptedTransport([answer(200, {"n": 1}), answer(404)])

    def flow():
        first = yield operation("GET", "/meta")
        second = yield operation("POST", "/graphql", {"query": first.json()["n"]})
        return first.status_code, second.status_code

    assert run(transport, flow()) == (200, 404)
    assert [(request.method, request.target, request.content) for request in transport.requests] == [
        ("GET", "/v1/meta", None),
        ("POST", "/v1/graphql", b'{"query":1}'),
    ]


def test_a_flow_may_ask_for_nothing(run):
    def flow():
        return 5
        yield

    transport = ScriptedTransport()
    assert run(transport, flow()) == 5
    assert transport.requests == []


def test_errors_are_raised_inside_the_flow_which_may_go_on(run):
    transport = ScriptedTransport([WeaviateTimeoutError("slow"), answer(200, {"found": True})])

    def flow():
        try:
            yield operation("POST", "/objects", {})
        except WeaviateTimeoutError as error:
            response = yield operation("GET", "/objects")
            return str(error), response.json()

    assert run(transport, flow()) == ("slow", {"found": True})


@pytest.mark.parametrize("error", [WeaviateConnectionError("reset"), KeyboardInterrupt(), ZeroDivisionError()])
def test_errors_that_a_flow_does_not_catch_close_it_and_reach_the_caller(run, error):
    closed = []

    def flow():
        try:
            yield operation("GET", "/meta")
        finally:
            closed.append(True)

    with pytest.raises(type(error)) as caught:
        run(ScriptedTransport([error]), flow())
    assert caught.value is error
    assert closed == [True]


def test_retries_and_pauses(run, clock):
    transport = ScriptedTransport([answer(503), WeaviateConnectionError("reset"), answer(200, {"n": 1})])

    def flow():
        yield Pause(3.0)
        response = yield operation("GET", "/meta")
        yield Pause(2.0)
        return response

    response = run(transport, flow(), clock=clock, retry=Retry())

    assert (response.json(), response.attempts) == ({"n": 1}, 3)
    assert clock.slept == [3.0, 0.5, 1.0, 2.0]


def test_an_interrupted_wait_closes_the_flow():
    closed = []

    def flow():
        try:
            yield Pause(1.0)
        finally:
            closed.append(True)

    def interrupt(_):
        raise KeyboardInterrupt

    with pytest.raises(KeyboardInterrupt):
        drive(connection_over(ScriptedTransport()).steps(flow()), interrupt)
    assert closed == [True]


def test_a_cancelled_task_closes_the_flow():
    closed = []

    def flow():
        try:
            yield Pause(60)
        finally:
            closed.append(True)

    async def main():
        task = asyncio.create_task(drive_async(connection_over(ScriptedTransport()).steps(flow())))
        await asyncio.sleep(0)
        task.cancel()
        with pytest.raises(asyncio.CancelledError):
            await task

    asyncio.run(main())
    assert closed == [True]


@pytest.mark.parametrize("method", ["GET", "HEAD", "POST", "PUT", "PATCH", "DELETE"])
def test_every_part_of_an_operation_is_sent(method):
    transport = ScriptedTransport()
    call = operation(
        method,
        "/objects/{className}/{id}",
        path_values={"className": "Article", "id": UUID},
        query={"tenant": "a&b", "limit": 5},
        headers={"consistency": True, "X-Count": 3},
    )

    connection_over(transport, headers=(("authorization", "Bearer x"),)).run(iter_once(call))

    (request,) = transport.requests
    assert (request.method, request.target) == (method, f"/v1/objects/Article/{UUID}?tenant=a%26b&limit=5")
    assert request.template == "/objects/{className}/{id}"
    assert request.headers == (
        ("content-type", "application/json"),
        ("authorization", "Bearer x"),
        ("consistency", "true"),
        ("x-count", "3"),
    )
    assert request.content is None


def iter_once(call):
    return (yield call)


@pytest.mark.parametrize("value", ["a\r\nb: c", "ü"])
def test_a_header_of_an_operation_can_t_split_the_request(value):
    transport = ScriptedTransport()

    with pytest.raises(ValueError, match="'x-name'"):
        connection_over(transport).run(iter_once(operation("GET", "/schema", headers={"x-name": value})))
    assert transport.requests == []


ONE = "/objects/{className}/{id}"
MODEL = models.Object(class_="Article", id=UUID)

REPEATABLE = [
    ("GET", "/schema", None),
    ("GET", ONE, None),
    ("HEAD", ONE, None),
    ("PUT", ONE, {}),
    ("DELETE", ONE, None),
    ("POST", "/graphql", {}),
    ("POST", "/objects/validate", {}),
    ("POST", "/objects", {"id": UUID}),
    ("POST", "/batch/objects", b"{}"),
    ("DELETE", "/batch/objects", {"dryRun": True}),
]
NOT_REPEATABLE = [
    ("POST", "/objects", {"class": "Article"}),
    ("POST", "/objects", {"id": None}),
    ("POST", "/objects", {"id": ""}),
    ("POST", "/objects", MODEL),
    ("POST", "/batch/objects", {"objects": [{"class": "Article"}]}),
    ("POST", "/batch/references", b"[]"),
    ("DELETE", "/batch/objects", {}),
    ("DELETE", "/batch/objects", {"dryRun": False}),
    ("PATCH", ONE, {}),
    ("PUT", "/objects/{id}", {}),
    ("DELETE", "/objects/{id}", None),
    ("POST", f"{ONE}/references/{{propertyName}}", {}),
    ("PUT", f"{ONE}/references/{{propertyName}}", []),
    ("DELETE", f"{ONE}/references/{{propertyName}}", {}),
    ("POST", "/schema", {}),
    ("PUT", "/schema/{className}", {}),
    ("DELETE", "/schema/{className}", None),
    ("POST", "/schema/{className}/properties", {}),
    ("POST", "/schema/{className}/tenants", []),
    ("DELETE", "/schema/{className}/tenants", []),
    ("PUT", "/schema/{className}/shards/{shardName}", {}),
    ("POST", "/backups/{backend}", {}),
    ("POST", "/backups/{backend}/{id}/restore", {}),
    ("DELETE", "/backups/{backend}/{id}", None),
    ("POST", "/classifications", {}),
    ("POST", "/users/db/{user_id}", {}),
    ("POST", "/users/db/{user_id}/rotate-key", None),
]


@pytest.mark.parametrize(("method", "path", "body"), REPEATABLE, ids=lambda value: str(value)[:40])
def test_what_leaves_the_server_as_one_sending_would(method, path, body):
    assert is_repeatable(operation(method, path, body))


@pytest.mark.parametrize(("method", "path", "body"), NOT_REPEATABLE, ids=lambda value: str(value)[:40])
def test_what_may_not_be_sent_again(method, path, body):
    assert not is_repeatable(operation(method, path, body))


def test_the_paths_of_the_table_are_those_of_the_generated_operations():
    built = [
        operations.graphql_post.build(body={}),
        operations.batch_objects_create.build(body=b""),
        operations.objects_create.build(body={"id": UUID}),
        operations.objects_class_get.build("A", UUID),
    ]

    assert all(is_repeatable(call) for call in built)


def test_an_intercepted_flow_gets_what_the_handler_returns_or_raises():
    def ask_twice():
        try:
            yield operation("GET", "/first")
        except KeyError:
            return (yield operation("GET", "/second")).status_code

    def handler(step):
        if step.path == "/first":
            raise KeyError
        yield step
        return (yield step)

    transport = ScriptedTransport([answer(503), answer(200)])

    assert connection_over(transport).run(intercept(ask_twice(), handler)) == 200
    assert [request.template for request in transport.requests] == ["/second", "/second"]


def test_an_intercepted_flow_is_closed_with_its_caller():
    inner = respond(operation("GET", "/meta"))
    outer = intercept(inner, respond)
    next(outer)

    outer.close()

    assert inner.gi_frame is None
