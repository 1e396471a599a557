"""Bodies of `client.rest`. `TypedClient` checks those that are written out, and a plain client takes any."""

import uuid
from collections.abc import Mapping, Sequence
from typing import Any, assert_type

import weaviate_rest
from library import AsyncTypedClient, ClassDefinition, TypedClient
from weaviate_rest.models import BackupCreateRequest, BackupCreateResponse, Tenant

import weaviate


def written(client: TypedClient, name: str, names: Sequence[str], maybe: list[str] | None) -> None:
    assert_type(client.rest.backups.create("s3", body={"id": name, "include": ["Article"]}), BackupCreateResponse)
    client.rest.backups.create("s3", body={"include": names, "exclude": maybe, "config": {"CompressionLevel": name}})
    client.rest.objects.create(body={"class": name, "id": uuid.uuid4(), "properties": {"a": 1}, "vector": [1, 0.5]})
    client.rest.schema.tenants_create(name, body=[{"name": name, "activityStatus": name}, Tenant(name=name)])
    client.rest.schema.tenants_create(name, body=[{"name": each} for each in names])
    client.rest.schema.objects_create(body={"class": name, "properties": [{"name": name, "dataType": ["text"]}]})
    client.rest.objects.class_patch(name, name)
    client.rest.backups.create("s3", body={"id": name, "includes": ["Article"]})  # mistake
    client.rest.backups.create("s3", body={"id": name, "include": "Article"})  # mistake
    client.rest.aliases.create(body={"alias": "Live", "class": ["Article"]})  # mistake
    client.rest.schema.tenants_create(name, body=[{"nmae": name}])  # mistake
    client.with_options(tenant=name).rest.objects.create(body={"klass": name})  # mistake
    TypedClient(":memory:").rest.aliases.create(body={"name": name})  # mistake


def computed(client: TypedClient, built: dict[str, Any], loose: Mapping[str, object], wanted: ClassDefinition) -> None:
    body, tenant = {"id": "monday", "include": ["Article"]}, {"name": "anna"}
    tenants = [tenant]
    assert_type(client.rest.backups.create("s3", body=body), BackupCreateResponse)
    assert_type(client.rest.backups.create("s3", body=built), BackupCreateResponse)
    client.rest.backups.create("s3", body=loose)
    client.rest.backups.create("s3", body=built | {"id": "monday"})
    client.rest.backups.create("s3", body=BackupCreateRequest(id="monday"))
    client.rest.backups.create("s3", body={"id": "monday", "config": loose})
    client.rest.batch.objects_create(body={"objects": [built, {**built, "class": "Article"}]})
    client.rest.schema.objects_create(body=wanted)
    client.rest.schema.objects_create(body=client.schema.get("Article"))
    client.rest.schema.tenants_create("Journal", body=tenants)
    client.rest.schema.tenants_create("Journal", body=[tenant, built, Tenant(name="ben")])
    client.rest.schema.tenants_create("Journal", body=[tenant, {"name": "ben"}])  # mypy
    client.rest.backups.create("s3", body={**built, "id": "monday"})


async def awaited(client: AsyncTypedClient, built: dict[str, Any]) -> weaviate_rest.AsyncRestApi:
    assert_type(await client.rest.backups.create("s3", body=built), BackupCreateResponse)
    await client.rest.backups.create("s3", body={"id": "monday"})
    await client.rest.backups.create("s3", body={"name": "monday"})  # mistake
    return client.rest


def plain(client: weaviate.Client, typed: TypedClient, built: dict[str, Any]) -> weaviate.Client:
    client.rest.backups.create("s3", body={**built, "includeRoles": ["editor"]})
    return typed


class Newer(weaviate_rest.RestApi):
    def gained(self) -> int:
        return 1


def other_operations_stay() -> None:
    assert_type(TypedClient(":memory:", rest=Newer).rest.gained(), int)
