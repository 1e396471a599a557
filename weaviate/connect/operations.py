"""The operations of the generated REST API that resources use, and checks of their responses.

Other modules import generated operations from here.
"""

from __future__ import annotations

from dataclasses import replace
from typing import TYPE_CHECKING, Any, TypeVar

from weaviate.connect.encoding import encode_json
from weaviate.exceptions import (
    ResponseCannotBeDecodedException,
    UnauthorizedException,
    UnexpectedStatusCodeException,
)
from weaviate.types import is_object

if TYPE_CHECKING:
    from weaviate_rest import AsyncRestApi
    from weaviate_rest.api.backups import backups_create, backups_create_status, backups_restore, backups_restore_status
    from weaviate_rest.api.batch import batch_objects_create, batch_objects_delete, batch_references_create
    from weaviate_rest.api.classifications import classifications_get, classifications_post
    from weaviate_rest.api.graphql import graphql_post
    from weaviate_rest.api.meta import meta_get
    from weaviate_rest.api.nodes import nodes_get, nodes_get_class
    from weaviate_rest.api.objects import (
        objects_class_delete,
        objects_class_get,
        objects_class_head,
        objects_class_patch,
        objects_class_put,
        objects_class_references_create,
        objects_class_references_delete,
        objects_class_references_put,
        objects_create,
        objects_delete,
        objects_get,
        objects_head,
        objects_list,
        objects_patch,
        objects_references_create,
        objects_references_delete,
        objects_references_update,
        objects_update,
        objects_validate,
    )
    from weaviate_rest.api.schema import (
        schema_dump,
        schema_objects_create,
        schema_objects_delete,
        schema_objects_get,
        schema_objects_properties_add,
        schema_objects_shards_get,
        schema_objects_shards_update,
        schema_objects_update,
        tenants_create,
        tenants_delete,
        tenants_get,
        tenants_update,
    )
    from weaviate_rest.operation import Operation, QueryValue
    from weaviate_rest.rest_api import RestApi

    from weaviate.connect.transport import Response

T = TypeVar("T")

__all__ = [
    "AsyncRestApi",
    "Operation",
    "RestApi",
    "amended",
    "backups_create",
    "backups_create_status",
    "backups_restore",
    "backups_restore_status",
    "batch_objects_create",
    "batch_objects_delete",
    "batch_references_create",
    "classifications_get",
    "classifications_post",
    "default_async_facade",
    "default_facade",
    "encoded",
    "graphql_post",
    "meta_get",
    "nodes_get",
    "nodes_get_class",
    "objects_class_delete",
    "objects_class_get",
    "objects_class_head",
    "objects_class_patch",
    "objects_class_put",
    "objects_class_references_create",
    "objects_class_references_delete",
    "objects_class_references_put",
    "objects_create",
    "objects_delete",
    "objects_get",
    "objects_head",
    "objects_list",
    "objects_patch",
    "objects_references_create",
    "objects_references_delete",
    "objects_references_update",
    "objects_update",
    "objects_validate",
    "schema_dump",
    "schema_objects_create",
    "schema_objects_delete",
    "schema_objects_get",
    "schema_objects_properties_add",
    "schema_objects_shards_get",
    "schema_objects_shards_update",
    "schema_objects_update",
    "tenants_create",
    "tenants_delete",
    "tenants_get",
    "tenants_update",
]


def default_facade() -> type[RestApi]:
    """Return the class of `client.rest`."""
    from weaviate_rest.rest_api import RestApi

    return RestApi


def default_async_facade() -> type[AsyncRestApi]:
    """Return the class of `client.rest` of the asyncio client."""
    from weaviate_rest.async_rest_api import AsyncRestApi

    return AsyncRestApi


def __getattr__(name: str) -> Any:
    """Import an operation at its first use, because a program needs only a few."""
    if name not in __all__:
        raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
    from importlib import import_module

    if name in {"AsyncRestApi", "Operation", "RestApi"}:
        value = getattr(import_module("weaviate_rest"), name)
    else:
        tag = name.partition("_")[0]
        value = import_module(f"weaviate_rest.api.{'schema' if tag == 'tenants' else tag}.{name}")
    globals()[name] = value
    return value


def encoded(body: bytes) -> Any:
    """Mark a body as encoded JSON, which is sent as it is."""
    return body


def message_call(method: str, message: dict[str, Any] | bytes) -> Operation[Any]:
    """Return a call of the server's message API: a message of its gRPC API, sent over HTTP.

    Messages and replies are binary. `message` may be encoded already.
    """
    from weaviate_rest.operation import Operation

    return Operation(
        operation_id=method,
        method="POST",
        path=f"/grpc-web/weaviate.v1.Weaviate/{method}",
        path_values={},
        query={},
        headers={"Connect-Protocol-Version": "1", "Content-Type": "application/proto"},
        body=message,
        success=(200,),
        parse=lambda _, value: value,
    )


def amended(
    operation: Operation[T], *, path: str | None = None, query: dict[str, QueryValue | None] | None = None
) -> Operation[T]:
    """Return the operation with another path, or with more query parameters, than the OpenAPI document has."""
    from weaviate_rest.operation import Operation

    more = {name: value for name, value in (query or {}).items() if value is not None}
    if not more and path is None:
        return operation
    return Operation(
        operation_id=operation.operation_id,
        method=operation.method,
        path=operation.path if path is None else path,
        path_values=operation.path_values,
        query={**operation.query, **more},
        headers=operation.headers,
        body=operation.body,
        success=operation.success,
        parse=operation.parse,
    )


def expect(response: Response, context: str, *statuses: int) -> Response:
    """Return `response` if its status is one of `statuses`. Errors start with `context`, the name of the call."""
    if response.status_code in statuses:
        return response
    raise unexpected_status(response, context)


def expect_success(response: Response, context: str) -> Response:
    """Return `response` if its status is 2xx."""
    if 200 <= response.status_code < 300:
        return response
    raise unexpected_status(response, context)


def unexpected_status(response: Response, context: str) -> UnexpectedStatusCodeException:
    """Create the exception for a response whose status is an error."""
    kind = UnauthorizedException if response.status_code == 401 else UnexpectedStatusCodeException
    return kind(context, _in_rest_form(response))


def _in_rest_form(response: Response) -> Response:
    """Give an error of the message API the body that the REST API has for it."""
    content = object_or_none(response) or {}
    if not isinstance(content.get("code"), str):
        return response
    message = str(content.get("message")).removeprefix("extract auth: ")
    body = {"code": 401, "message": message} if response.status_code == 401 else {"error": [{"message": message}]}
    return replace(response, content=encode_json(body, "error"))


def decode(response: Response, context: str) -> Any:
    """Return the JSON value of a successful response. An empty body is an error: servers send one after a panic."""
    try:
        return expect_success(response, context).json()
    except ValueError as error:
        raise ResponseCannotBeDecodedException(context, response) from error


def decode_object(response: Response, context: str) -> dict[str, Any]:
    """Return the JSON object of a successful response."""
    value = decode(response, context)
    if isinstance(value, dict):
        return value  # pyright: ignore[reportUnknownVariableType]
    raise ResponseCannotBeDecodedException(context, response)


def object_or_none(response: Response) -> dict[str, Any] | None:
    """Return the JSON object of a response with any status, or None if the body is something else."""
    try:
        value = response.json()
    except ValueError:
        return None
    return value if is_object(value) else None


def decode_list(response: Response, context: str) -> list[Any]:
    """Return the JSON list of a successful response."""
    value = decode(response, context)
    if isinstance(value, list):
        return value  # pyright: ignore[reportUnknownVariableType]
    raise ResponseCannotBeDecodedException(context, response)
