# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

from __future__ import annotations

from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence

    from ..models.object_ import Object
    from ..models.objects_list_response import ObjectsListResponse
    from ..models.single_ref import SingleRef
    from ..operation import AsyncTransport


class AsyncObjectsApi:
    """Operations with the tag `objects`."""

    __slots__ = ("_transport",)

    def __init__(self, transport: AsyncTransport) -> None:
        self._transport = transport

    async def class_delete(
        self, class_name: str, id: str, *, consistency_level: str | None = None, tenant: str | None = None
    ) -> None:
        """Delete an object by class and uuid.

        `DELETE /objects/{className}/{id}`
        """
        from ..api.objects.objects_class_delete import build

        return await self._transport.execute(build(class_name, id, consistency_level=consistency_level, tenant=tenant))

    async def class_get(
        self,
        class_name: str,
        id: str,
        *,
        consistency_level: str | None = None,
        include: str | None = None,
        node_name: str | None = None,
        tenant: str | None = None,
    ) -> Object:
        """Return an object by class and uuid.

        `GET /objects/{className}/{id}`
        """
        from ..api.objects.objects_class_get import build

        return await self._transport.execute(
            build(
                class_name, id, consistency_level=consistency_level, include=include, node_name=node_name, tenant=tenant
            )
        )

    async def class_head(
        self, class_name: str, id: str, *, consistency_level: str | None = None, tenant: str | None = None
    ) -> None:
        """Check that a class has an object. Raises for status 404.

        `HEAD /objects/{className}/{id}`
        """
        from ..api.objects.objects_class_head import build

        return await self._transport.execute(build(class_name, id, consistency_level=consistency_level, tenant=tenant))

    async def class_patch(
        self,
        class_name: str,
        id: str,
        *,
        body: Object | Mapping[str, Any] | None = None,
        consistency_level: str | None = None,
    ) -> None:
        """Change some properties of an object.

        `PATCH /objects/{className}/{id}`
        """
        from ..api.objects.objects_class_patch import build

        return await self._transport.execute(build(class_name, id, body=body, consistency_level=consistency_level))

    async def class_put(
        self, class_name: str, id: str, *, body: Object | Mapping[str, Any], consistency_level: str | None = None
    ) -> Object:
        """Replace all properties and vectors of an object.

        `PUT /objects/{className}/{id}`
        """
        from ..api.objects.objects_class_put import build

        return await self._transport.execute(build(class_name, id, body=body, consistency_level=consistency_level))

    async def class_references_create(
        self,
        class_name: str,
        id: str,
        property_name: str,
        *,
        body: SingleRef | Mapping[str, Any],
        consistency_level: str | None = None,
        tenant: str | None = None,
    ) -> None:
        """Add a cross-reference to a property.

        `POST /objects/{className}/{id}/references/{propertyName}`
        """
        from ..api.objects.objects_class_references_create import build

        return await self._transport.execute(
            build(class_name, id, property_name, body=body, consistency_level=consistency_level, tenant=tenant)
        )

    async def class_references_delete(
        self,
        class_name: str,
        id: str,
        property_name: str,
        *,
        body: SingleRef | Mapping[str, Any],
        consistency_level: str | None = None,
        tenant: str | None = None,
    ) -> None:
        """Remove a cross-reference from a property.

        `DELETE /objects/{className}/{id}/references/{propertyName}`
        """
        from ..api.objects.objects_class_references_delete import build

        return await self._transport.execute(
            build(class_name, id, property_name, body=body, consistency_level=consistency_level, tenant=tenant)
        )

    async def class_references_put(
        self,
        class_name: str,
        id: str,
        property_name: str,
        *,
        body: Sequence[SingleRef | Mapping[str, Any]],
        consistency_level: str | None = None,
        tenant: str | None = None,
    ) -> None:
        """Replace the cross-references of a property.

        `PUT /objects/{className}/{id}/references/{propertyName}`
        """
        from ..api.objects.objects_class_references_put import build

        return await self._transport.execute(
            build(class_name, id, property_name, body=body, consistency_level=consistency_level, tenant=tenant)
        )

    async def create(self, *, body: Object | Mapping[str, Any], consistency_level: str | None = None) -> Object:
        """Store a new object.

        `POST /objects`
        """
        from ..api.objects.objects_create import build

        return await self._transport.execute(build(body=body, consistency_level=consistency_level))

    async def delete(self, id: str, *, consistency_level: str | None = None, tenant: str | None = None) -> None:
        """Delete an object by its uuid alone.

        `DELETE /objects/{id}`, deprecated
        """
        from ..api.objects.objects_delete import build

        return await self._transport.execute(build(id, consistency_level=consistency_level, tenant=tenant))

    async def get(self, id: str, *, include: str | None = None) -> Object:
        """Return an object by its uuid alone.

        `GET /objects/{id}`, deprecated
        """
        from ..api.objects.objects_get import build

        return await self._transport.execute(build(id, include=include))

    async def head(self, id: str) -> None:
        """Check that any class has an object. Raises for status 404.

        `HEAD /objects/{id}`, deprecated
        """
        from ..api.objects.objects_head import build

        return await self._transport.execute(build(id))

    async def list(
        self,
        *,
        after: str | None = None,
        class_: str | None = None,
        include: str | None = None,
        limit: int | None = None,
        offset: int | None = None,
        order: str | None = None,
        sort: str | None = None,
        tenant: str | None = None,
    ) -> ObjectsListResponse:
        """Return a page of objects.

        `GET /objects`
        """
        from ..api.objects.objects_list import build

        return await self._transport.execute(
            build(
                after=after,
                class_=class_,
                include=include,
                limit=limit,
                offset=offset,
                order=order,
                sort=sort,
                tenant=tenant,
            )
        )

    async def patch(
        self, id: str, *, body: Object | Mapping[str, Any] | None = None, consistency_level: str | None = None
    ) -> None:
        """Change some properties of an object, by its uuid alone.

        `PATCH /objects/{id}`, deprecated
        """
        from ..api.objects.objects_patch import build

        return await self._transport.execute(build(id, body=body, consistency_level=consistency_level))

    async def references_create(
        self, id: str, property_name: str, *, body: SingleRef | Mapping[str, Any], tenant: str | None = None
    ) -> None:
        """Add a cross-reference, by the object's uuid alone.

        `POST /objects/{id}/references/{propertyName}`, deprecated
        """
        from ..api.objects.objects_references_create import build

        return await self._transport.execute(build(id, property_name, body=body, tenant=tenant))

    async def references_delete(
        self, id: str, property_name: str, *, body: SingleRef | Mapping[str, Any], tenant: str | None = None
    ) -> None:
        """Remove a cross-reference, by the object's uuid alone.

        `DELETE /objects/{id}/references/{propertyName}`, deprecated
        """
        from ..api.objects.objects_references_delete import build

        return await self._transport.execute(build(id, property_name, body=body, tenant=tenant))

    async def references_update(
        self, id: str, property_name: str, *, body: Sequence[SingleRef | Mapping[str, Any]], tenant: str | None = None
    ) -> None:
        """Replace cross-references, by the object's uuid alone.

        `PUT /objects/{id}/references/{propertyName}`, deprecated
        """
        from ..api.objects.objects_references_update import build

        return await self._transport.execute(build(id, property_name, body=body, tenant=tenant))

    async def update(
        self, id: str, *, body: Object | Mapping[str, Any], consistency_level: str | None = None
    ) -> Object:
        """Replace an object by its uuid alone.

        `PUT /objects/{id}`, deprecated
        """
        from ..api.objects.objects_update import build

        return await self._transport.execute(build(id, body=body, consistency_level=consistency_level))

    async def validate(self, *, body: Object | Mapping[str, Any]) -> None:
        """Check an object against the schema without storing it.

        `POST /objects/validate`
        """
        from ..api.objects.objects_validate import build

        return await self._transport.execute(build(body=body))
