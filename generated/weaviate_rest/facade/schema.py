# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..models.class_ import Class
    from ..models.index_status_response import IndexStatusResponse
    from ..models.index_update_response import IndexUpdateResponse
    from ..models.index_upsert_request import IndexUpsertRequest
    from ..models.property_ import Property
    from ..models.property_tokenize_request import PropertyTokenizeRequest
    from ..models.schema import Schema
    from ..models.shard_status import ShardStatus
    from ..models.shard_status_get_response import ShardStatusGetResponse
    from ..models.tenant import Tenant
    from ..models.tokenize_response import TokenizeResponse
    from ..operation import Transport


class SchemaApi:
    """Operations with the tag `schema`."""

    __slots__ = ("_transport",)

    def __init__(self, transport: Transport) -> None:
        self._transport = transport

    def dump(self, *, consistency: bool | None = None) -> Schema:
        """Return the definitions of all classes (collections).

        `GET /schema`
        """
        from ..api.schema.schema_dump import build

        return self._transport.execute(build(consistency=consistency))

    def objects_create(self, *, body: Class | Mapping[str, Any]) -> Class:
        """Create a class (collection).

        `POST /schema`
        """
        from ..api.schema.schema_objects_create import build

        return self._transport.execute(build(body=body))

    def objects_delete(self, class_name: str) -> None:
        """Delete a class with its objects.

        `DELETE /schema/{className}`
        """
        from ..api.schema.schema_objects_delete import build

        return self._transport.execute(build(class_name))

    def objects_get(self, class_name: str, *, consistency: bool | None = None) -> Class:
        """Return the definition of a class.

        `GET /schema/{className}`
        """
        from ..api.schema.schema_objects_get import build

        return self._transport.execute(build(class_name, consistency=consistency))

    def objects_index_cancel(self, class_name: str, property_name: str, index_name: str) -> IndexUpdateResponse:
        """Stop building an index of a property.

        `POST /schema/{className}/properties/{propertyName}/index/{indexName}/cancel`
        """
        from ..api.schema.schema_objects_index_cancel import build

        return self._transport.execute(build(class_name, property_name, index_name))

    def objects_index_rebuild(
        self, class_name: str, property_name: str, index_name: str, *, tenants: Sequence[str] | None = None
    ) -> IndexUpdateResponse:
        """Build an index of a property again.

        `POST /schema/{className}/properties/{propertyName}/index/{indexName}/rebuild`
        """
        from ..api.schema.schema_objects_index_rebuild import build

        return self._transport.execute(build(class_name, property_name, index_name, tenants=tenants))

    def objects_index_upsert(
        self,
        class_name: str,
        property_name: str,
        index_name: str,
        *,
        body: IndexUpsertRequest | Mapping[str, Any],
        tenants: Sequence[str] | None = None,
    ) -> IndexUpdateResponse:
        """Build an index of a property, or change its settings.

        `PUT /schema/{className}/properties/{propertyName}/index/{indexName}`
        """
        from ..api.schema.schema_objects_index_upsert import build

        return self._transport.execute(build(class_name, property_name, index_name, body=body, tenants=tenants))

    def objects_indexes_get(self, class_name: str) -> IndexStatusResponse:
        """Return the status of the property indexes of a class.

        `GET /schema/{className}/indexes`
        """
        from ..api.schema.schema_objects_indexes_get import build

        return self._transport.execute(build(class_name))

    def objects_properties_add(self, class_name: str, *, body: Property | Mapping[str, Any]) -> Property:
        """Extend a class by a property.

        `POST /schema/{className}/properties`
        """
        from ..api.schema.schema_objects_properties_add import build

        return self._transport.execute(build(class_name, body=body))

    def objects_properties_delete(self, class_name: str, property_name: str, index_name: str) -> None:
        """Drop an index of a property.

        `DELETE /schema/{className}/properties/{propertyName}/index/{indexName}`
        """
        from ..api.schema.schema_objects_properties_delete import build

        return self._transport.execute(build(class_name, property_name, index_name))

    def objects_properties_tokenize(
        self, class_name: str, property_name: str, *, body: PropertyTokenizeRequest | Mapping[str, Any]
    ) -> TokenizeResponse:
        """Split a string into tokens as a property does.

        `POST /schema/{className}/properties/{propertyName}/tokenize`
        """
        from ..api.schema.schema_objects_properties_tokenize import build

        return self._transport.execute(build(class_name, property_name, body=body))

    def objects_shards_get(self, class_name: str, *, tenant: str | None = None) -> list[ShardStatusGetResponse]:
        """Return the shards of a class with their status.

        `GET /schema/{className}/shards`
        """
        from ..api.schema.schema_objects_shards_get import build

        return self._transport.execute(build(class_name, tenant=tenant))

    def objects_shards_update(
        self, class_name: str, shard_name: str, *, body: ShardStatus | Mapping[str, Any]
    ) -> ShardStatus:
        """Make a shard writable or read-only.

        `PUT /schema/{className}/shards/{shardName}`
        """
        from ..api.schema.schema_objects_shards_update import build

        return self._transport.execute(build(class_name, shard_name, body=body))

    def objects_update(self, class_name: str, *, body: Class | Mapping[str, Any]) -> Class:
        """Change the settings of a class.

        `PUT /schema/{className}`
        """
        from ..api.schema.schema_objects_update import build

        return self._transport.execute(build(class_name, body=body))

    def objects_vectors_delete(self, class_name: str, vector_index_name: str) -> None:
        """Drop the index of a named vector.

        `DELETE /schema/{className}/vectors/{vectorIndexName}/index`
        """
        from ..api.schema.schema_objects_vectors_delete import build

        return self._transport.execute(build(class_name, vector_index_name))

    def tenant_exists(self, class_name: str, tenant_name: str, *, consistency: bool | None = None) -> None:
        """Check that a class has a tenant. Raises for status 404.

        `HEAD /schema/{className}/tenants/{tenantName}`
        """
        from ..api.schema.tenant_exists import build

        return self._transport.execute(build(class_name, tenant_name, consistency=consistency))

    def tenants_create(self, class_name: str, *, body: Sequence[Tenant | Mapping[str, Any]]) -> list[Tenant]:
        """Add tenants to a class.

        `POST /schema/{className}/tenants`
        """
        from ..api.schema.tenants_create import build

        return self._transport.execute(build(class_name, body=body))

    def tenants_delete(self, class_name: str, *, body: Sequence[str]) -> None:
        """Delete tenants with their objects.

        `DELETE /schema/{className}/tenants`
        """
        from ..api.schema.tenants_delete import build

        return self._transport.execute(build(class_name, body=body))

    def tenants_get(self, class_name: str, *, consistency: bool | None = None) -> list[Tenant]:
        """Return the tenants of a class.

        `GET /schema/{className}/tenants`
        """
        from ..api.schema.tenants_get import build

        return self._transport.execute(build(class_name, consistency=consistency))

    def tenants_get_one(self, class_name: str, tenant_name: str, *, consistency: bool | None = None) -> Tenant:
        """Return one tenant of a class.

        `GET /schema/{className}/tenants/{tenantName}`
        """
        from ..api.schema.tenants_get_one import build

        return self._transport.execute(build(class_name, tenant_name, consistency=consistency))

    def tenants_update(self, class_name: str, *, body: Sequence[Tenant | Mapping[str, Any]]) -> list[Tenant]:
        """Set the activity status of tenants.

        `PUT /schema/{className}/tenants`
        """
        from ..api.schema.tenants_update import build

        return self._transport.execute(build(class_name, body=body))
