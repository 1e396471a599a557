"""OpenTelemetry: a span for each operation, by the semantic conventions for database clients.

Spans contain no properties of objects, and queries only with `Config(trace_queries=True)`.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, TypeVar, cast
from urllib.parse import urlsplit

from opentelemetry import trace

from weaviate.connect.encoding import encode_json
from weaviate.connect.flow import Blocking, Concurrent, Pause, intercept
from weaviate.connect.transport import Request
from weaviate.exceptions import UnexpectedStatusCodeException
from weaviate.types import is_object
from weaviate.version import __version__

if TYPE_CHECKING:
    from weaviate.connect.flow import Flow, FlowStep
    from weaviate.connect.operations import Operation
    from weaviate.connect.transport import Response

T = TypeVar("T")

_TRACER = trace.get_tracer("weaviate", __version__)


def traced(flow: Flow[T], url: str, batch_size: int | None = None, *, with_queries: bool = False) -> Flow[T]:
    """Run a flow in a span that is named after its first request."""
    span: trace.Span = trace.INVALID_SPAN
    status, queries = 0, list[str]()

    def send(step: FlowStep) -> Flow[Response]:
        nonlocal span, status
        if isinstance(step, (Pause, Blocking, Concurrent)):
            return (yield step)
        if span is trace.INVALID_SPAN:
            span = _start(step, url, batch_size)
        if with_queries and (query := _query_text(step)):
            queries.append(query)
            span.set_attribute("db.query.text", "; ".join(queries))
        response = yield step
        status = response.status_code
        span.set_attribute("db.response.status_code", str(status))
        return response

    try:
        result = yield from intercept(flow, send)
    except UnexpectedStatusCodeException as error:
        _fail(span, str(error.status_code))
        raise
    except BaseException as error:
        _fail(span, "cancelled" if isinstance(error, GeneratorExit) else type(error).__qualname__)
        raise
    else:
        if status >= 400 and status != 404:  # 404 is the answer to questions such as "does it exist?"
            _fail(span, str(status))
        return result
    finally:
        span.end()


def _start(step: Operation[Any] | Request, url: str, batch_size: int | None) -> trace.Span:
    server = urlsplit(url)
    name = f"{step.method} {step.template}" if isinstance(step, Request) else step.operation_id
    collection = None if isinstance(step, Request) else _collection(step)
    attributes = {
        "db.system.name": "weaviate",
        "db.operation.name": name,
        "db.collection.name": collection,
        "db.operation.batch.size": batch_size,
        "server.address": server.hostname,
        "server.port": server.port,
    }
    return _TRACER.start_span(
        name if collection is None else f"{name} {collection}",
        kind=trace.SpanKind.CLIENT,
        attributes={key: value for key, value in attributes.items() if value is not None},
    )


def _collection(operation: Operation[Any]) -> str | None:
    """Return the class that an operation is for, if it is for one."""
    body = operation.body if is_object(operation.body) else {}
    places = (operation.path_values.get("className"), operation.query.get("class"), body.get("class"))
    return next((str(name) for name in (*places, body.get("collection")) if name), None)


def _query_text(step: Operation[Any] | Request) -> str | None:
    """Return a query as it is sent: GraphQL, or a search message as JSON."""
    if isinstance(step, Request):
        return None
    if step.path == "/graphql":
        return str(cast("dict[str, Any]", step.body)["query"])
    return encode_json(step.body, "message").decode() if step.operation_id in {"Search", "Aggregate"} else None


def _fail(span: trace.Span, error_type: str) -> None:
    span.set_attribute("error.type", error_type)
    span.set_status(trace.StatusCode.ERROR)
