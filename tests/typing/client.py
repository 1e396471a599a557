"""Types of the client, for mypy and basedpyright. This module is never run.

An expected error has an ignore comment. mypy reports comments that are not needed.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, assert_type

from graphql import DocumentNode
from weaviate_rest import RestApi
from weaviate_rest.models import Meta

import weaviate
from weaviate.batch.crud_batch import Batch
from weaviate.data.crud_data import DataObject
from weaviate.gql.get import GetBuilder
from weaviate.gql.query import Query
from weaviate.schema.crud_schema import Schema

if TYPE_CHECKING:
    from collections.abc import Awaitable, Callable, Mapping
    from pathlib import Path

    from weaviate_rest import Transport


def attributes_of_a_client(client: weaviate.Client) -> None:
    assert_type(client.schema, Schema)
    assert_type(client.data_object, DataObject)
    assert_type(client.batch, Batch)
    assert_type(client.query, Query)
    assert_type(client.rest, RestApi)


def with_blocks_keep_the_type() -> None:
    with weaviate.Client(":memory:") as client:
        assert_type(client, weaviate.Client)
        with client.batch as batch:
            assert_type(batch, Batch)


class OtherApi:
    """A facade as `weaviate-codegen rest` writes it, with an operation that the built-in one lacks."""

    def __init__(self, transport: Transport) -> None: ...

    def count_moons(self) -> int:
        return 95


def a_client_has_the_type_of_its_facade() -> None:
    with weaviate.Client("http://localhost:8080", rest=OtherApi) as client:
        assert_type(client, weaviate.Client[OtherApi])
        assert_type(client.rest, OtherApi)
        assert_type(client.with_options(timeout=5).rest, OtherApi)
    assert_type(weaviate.Client("http://localhost:8080").rest, RestApi)


def with_methods_return_the_builder(client: weaviate.Client) -> None:
    builder = client.query.get("Article", ["title"]).with_limit(5).with_near_vector({"vector": [0.1, 0.2]})

    assert_type(builder, GetBuilder)
    assert_type(builder.build(), str)
    assert_type(builder.ast(), DocumentNode)
    assert_type(builder.do(), dict[str, Any])


def rest_operations_return_models(client: weaviate.Client) -> None:
    assert_type(client.rest.meta.get(), Meta)


def arguments_accept_all_dicts_and_mappings(
    client: weaviate.Client, clause: dict[str, Any], read_only: Mapping[str, Any], exact: dict[str, object]
) -> None:
    for where in (clause, read_only, exact):
        client.query.get("Article", ["title"]).with_where(where).with_near_text(where).with_ask(where)
    query = client.query.get("Article", ["title"])
    tagged: dict[str, Any] = {"path": ["tags"], "operator": "ContainsAny", "valueText": ["sea"]}
    query.with_where({"operator": "And", "operands": [clause, read_only, tagged]})
    query.with_where({"operator": "Not", "operands": [{"path": ["a"], "operator": "Equal", "valueTextArray": ["b"]}]})
    client.schema.create_class(read_only)
    client.schema.create_class({"class": "Article", "properties": [clause, read_only, {"name": "a", "dataType": []}]})
    client.classification.schedule().with_source_where_filter(read_only)


def credentials_and_folders_are_read_as_text(key: weaviate.AuthApiKey, token: weaviate.AuthBearerToken) -> list[str]:
    options = weaviate.EmbeddedOptions()
    return [key.api_key.strip(), token.access_token, options.persistence_data_path + "/backups", options.binary_path]


def credentials_may_be_functions_and_folders_may_be_paths(
    current: Callable[[], str], awaited: Callable[[], Awaitable[str]], folder: Path
) -> None:
    weaviate.Client("http://localhost:8080", weaviate.AuthApiKey(current))
    weaviate.AsyncClient("http://localhost:8080", weaviate.AuthBearerToken(access_token=awaited))
    weaviate.EmbeddedOptions(folder, binary_path=folder, private=True)


def wrong_arguments_are_errors(client: weaviate.Client) -> None:
    weaviate.AuthApiKey(None)  # type: ignore[arg-type]  # pyright: ignore[reportArgumentType]
    weaviate.EmbeddedOptions(8079)  # type: ignore[arg-type]  # pyright: ignore[reportArgumentType]
    client.query.get("Article", ["title"]).with_limit("5")  # type: ignore[arg-type]  # pyright: ignore[reportArgumentType]
    client.data_object.exists("not-checked", class_nam="Article")  # type: ignore[call-arg]  # pyright: ignore[reportCallIssue]
    client.rest.meta.gett()  # type: ignore[attr-defined]  # pyright: ignore[reportAttributeAccessIssue, reportUnknownMemberType]
