# Made by `scripts/codegen`. Not to be edited: change the source and run it again.
"""The resources of `clients.pyi`, with the order of overloads for mypy."""

# The methods take less than those that they override, and comparing each pair of overloads would take minutes.
# mypy: ignore-errors

from collections.abc import Sequence
from os import PathLike
from typing import Any, Literal, Unpack, overload
from weaviate import responses
from weaviate.aio import batch, data
from weaviate.batch import crud_batch
from weaviate.batch.crud_batch import _UpdateOptions
from weaviate.batch.results import ImportResult, UpdateResult
from weaviate.classes._typing.tenancy import MultiTenant, NeedsNoTenant, Untenanted
from weaviate.classes.expressions import Condition, Selectable
from weaviate.classes.record import A, Model, Typed
from weaviate.classes.relations import ReferenceExpression
from weaviate.data import call_options, crud_data
from weaviate.data.call_options import ListOptions, ReadOptions
from weaviate.data.references import crud_references
from weaviate.files.sources import AsyncObjects, ClosedFileOptions, IfExists, Objects, UuidSource, VectorSource
from weaviate.gql.argument_checker import Where
from weaviate.types import AnyDict, ClassName, JsonObject, PydanticModel, UUID, Usable_contra, VectorInput


class Batch(crud_batch.Batch[Usable_contra]):
    @overload
    def add_data_object(
        self: Batch[NeedsNoTenant], data_object: Model, *, uuid: UUID | None = None, vector: VectorInput | None = None,
        tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: Batch[NeedsNoTenant], data_object: AnyDict | PydanticModel, class_name: ClassName,
        uuid: UUID | None = None, vector: VectorInput | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: Batch[NeedsNoTenant], data_object: AnyDict | PydanticModel, class_name: ClassName, uuid: UUID | None,
        vector: VectorInput | None, tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self, data_object: Usable_contra, *, uuid: UUID | None = None, vector: VectorInput | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    def add_data_object(
        self, data_object: AnyDict | PydanticModel, class_name: str | type[Usable_contra], uuid: UUID | None = None,
        vector: VectorInput | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    def add_reference(
        self: Batch[NeedsNoTenant], from_object_uuid: UUID | Model, from_object_class_name: ClassName,
        from_property_name: str | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: ClassName | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def add_reference(
        self: Batch[NeedsNoTenant], from_object_uuid: UUID | Model, from_object_class_name: ClassName,
        from_property_name: str | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: ClassName | None, tenant: str | None,
    ) -> None: ...
    @overload
    def add_reference(
        self, from_object_uuid: UUID | Model, from_object_class_name: str | type[Usable_contra],
        from_property_name: str | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: ClassName | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def add_reference(
        self: Batch[NeedsNoTenant], from_object_uuid: Model, from_object_class_name: ClassName,
        from_property_name: str | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: ClassName | None = None,
    ) -> None: ...
    @overload
    def import_objects(
        self: Batch[NeedsNoTenant], objects: Objects, class_name: str | type[Typed], *,
        uuid: UuidSource | Selectable[Typed] | Sequence[str | Selectable[Typed]] = None, vector: VectorSource = None,
        tenant: str | None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists | None = None, raise_on_error: bool | None = None,
        delete_missing: Where | AnyDict | Condition[Typed] | Literal['all'] | None = None,
        **options: Unpack[ClosedFileOptions],
    ) -> ImportResult: ...
    @overload
    def import_objects(
        self: Batch[NeedsNoTenant], objects: Objects, class_name: str | type[Untenanted], *,
        uuid: UuidSource | Selectable[Untenanted] | Sequence[str | Selectable[Untenanted]] = None,
        vector: VectorSource = None, tenant: str | None = None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists | None = None, raise_on_error: bool | None = None,
        delete_missing: Where | AnyDict | Condition[Untenanted] | Literal['all'] | None = None,
        **options: Unpack[ClosedFileOptions],
    ) -> ImportResult: ...
    @overload
    def import_objects(
        self, objects: Objects, class_name: str | type[Usable_contra], *, uuid: UuidSource | Sequence[str] = None,
        vector: VectorSource = None, tenant: str | None = None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists | None = None, raise_on_error: bool | None = None,
        delete_missing: Where | AnyDict | Literal['all'] | None = None, **options: Unpack[ClosedFileOptions],
    ) -> ImportResult: ...
    @overload
    def import_objects(
        self: Batch[MultiTenant], objects: Objects, class_name: str | type[Typed], *,
        uuid: UuidSource | Selectable[Typed] | Sequence[str | Selectable[Typed]] = None, vector: VectorSource = None,
        tenant: str | None = None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists | None = None, raise_on_error: bool | None = None,
        delete_missing: Where | AnyDict | Condition[Typed] | Literal['all'] | None = None,
        **options: Unpack[ClosedFileOptions],
    ) -> ImportResult: ...
    @overload
    def update_objects(
        self: Batch[NeedsNoTenant], class_name: str | type[A], changes: AnyDict | A | Objects, *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool | None = None, all_objects: bool = False,
        uuid: UuidSource | Selectable[A] | Sequence[str | Selectable[A]] = None, tenant: str | None,
        delete_missing: Where | AnyDict | Condition[A] | Literal['all'] | None = None,
        **options: Unpack[_UpdateOptions],
    ) -> UpdateResult: ...
    @overload
    def update_objects(
        self: Batch[NeedsNoTenant], class_name: str | type[A], changes: Objects, *,
        uuid: UuidSource | Selectable[A] | Sequence[str | Selectable[A]] = None,
        delete_missing: Where | AnyDict | Condition[A] | Literal['all'] | None = None,
        **options: Unpack[_UpdateOptions],
    ) -> UpdateResult: ...
    @overload
    def update_objects(
        self: Batch[NeedsNoTenant], class_name: str | type[Untenanted], changes: AnyDict | Untenanted | Objects, *,
        where: Where | AnyDict | Condition[Untenanted] | None = None, exact: bool | None = None,
        all_objects: bool = False,
        uuid: UuidSource | Selectable[Untenanted] | Sequence[str | Selectable[Untenanted]] = None,
        tenant: str | None = None,
        delete_missing: Where | AnyDict | Condition[Untenanted] | Literal['all'] | None = None,
        **options: Unpack[_UpdateOptions],
    ) -> UpdateResult: ...
    @overload
    def update_objects(
        self: Batch[MultiTenant], class_name: str | type[A], changes: AnyDict | A | Objects, *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool | None = None, all_objects: bool = False,
        uuid: UuidSource | Selectable[A] | Sequence[str | Selectable[A]] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, raise_on_error: bool | None = None,
        delete_missing: Where | AnyDict | Condition[A] | Literal['all'] | None = None,
        **options: Unpack[ClosedFileOptions],
    ) -> UpdateResult: ...
    @overload
    def delete_objects(
        self: Batch[NeedsNoTenant], class_name: str | type[A], where: Where | AnyDict | Condition[A],
        output: str = "minimal", dry_run: bool = False, *, tenant: str | None, all: bool | None = None,
        exact: bool | None = None,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: Batch[NeedsNoTenant], class_name: str | type[A], where: Where | AnyDict | Condition[A],
        output: str, dry_run: bool, tenant: str | None, *, all: bool | None = None, exact: bool | None = None,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: Batch[NeedsNoTenant], class_name: str | type[Untenanted], where: Where | AnyDict | Condition[Untenanted],
        output: str = "minimal", dry_run: bool = False, tenant: str | None = None, *, all: bool | None = None,
        exact: bool | None = None,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: Batch[MultiTenant], class_name: str | type[A], where: Where | AnyDict | Condition[A],
        output: str = "minimal", dry_run: bool = False, tenant: str | None = None, *, all: bool | None = None,
        exact: bool | None = None,
    ) -> responses.BatchDeleteResponse: ...

class Reference(crud_references.Reference[Usable_contra]):
    @overload
    def add(
        self: Reference[NeedsNoTenant], from_uuid: UUID | Model,
        from_property_name: str | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: ClassName | None = None, to_class_name: ClassName | None = None,
        consistency_level: str | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def add(
        self: Reference[NeedsNoTenant], from_uuid: UUID | Model,
        from_property_name: str | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: ClassName | None, to_class_name: ClassName | None,
        consistency_level: str | None, tenant: str | None,
    ) -> None: ...
    @overload
    def add(
        self, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: str | type[Usable_contra] | None = None, to_class_name: ClassName | None = None,
        consistency_level: str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def add(
        self: Reference[NeedsNoTenant], from_uuid: Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuid: UUID | Model, from_class_name: ClassName | None = None, to_class_name: ClassName | None = None,
        consistency_level: str | None = None,
    ) -> None: ...
    @overload
    def delete(
        self: Reference[NeedsNoTenant], from_uuid: UUID | Model,
        from_property_name: str | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: ClassName | None = None, to_class_name: ClassName | None = None,
        consistency_level: str | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def delete(
        self: Reference[NeedsNoTenant], from_uuid: UUID | Model,
        from_property_name: str | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: ClassName | None, to_class_name: ClassName | None,
        consistency_level: str | None, tenant: str | None,
    ) -> None: ...
    @overload
    def delete(
        self, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: str | type[Usable_contra] | None = None, to_class_name: ClassName | None = None,
        consistency_level: str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def delete(
        self: Reference[NeedsNoTenant], from_uuid: Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuid: UUID | Model, from_class_name: ClassName | None = None, to_class_name: ClassName | None = None,
        consistency_level: str | None = None,
    ) -> None: ...
    @overload
    def update(
        self: Reference[NeedsNoTenant], from_uuid: UUID | Model,
        from_property_name: str | ReferenceExpression[Any, Any], to_uuids: Sequence[UUID | Model] | UUID | Model,
        from_class_name: ClassName | None = None, to_class_names: Sequence[ClassName] | ClassName | None = None,
        consistency_level: str | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def update(
        self: Reference[NeedsNoTenant], from_uuid: UUID | Model,
        from_property_name: str | ReferenceExpression[Any, Any], to_uuids: Sequence[UUID | Model] | UUID | Model,
        from_class_name: ClassName | None, to_class_names: Sequence[ClassName] | ClassName | None,
        consistency_level: str | None, tenant: str | None,
    ) -> None: ...
    @overload
    def update(
        self, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: str | type[Usable_contra] | None = None,
        to_class_names: Sequence[ClassName] | ClassName | None = None,
        consistency_level: str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def update(
        self: Reference[NeedsNoTenant], from_uuid: Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: ClassName | None = None,
        to_class_names: Sequence[ClassName] | ClassName | None = None,
        consistency_level: str | None = None,
    ) -> None: ...

class DataObject(crud_data.DataObject[Usable_contra]):
    reference: Reference[Usable_contra]
    @overload
    def create(
        self: DataObject[NeedsNoTenant], data_object: Model, *, uuid: UUID | None = None,
        vector: VectorInput | None = None, consistency_level: str | None = None,
        tenant: str | None,
    ) -> str: ...
    @overload
    def create(
        self: DataObject[NeedsNoTenant], data_object: AnyDict | PydanticModel | str | PathLike[str],
        class_name: ClassName, uuid: UUID | None = None, vector: VectorInput | None = None,
        consistency_level: str | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    def create(
        self: DataObject[NeedsNoTenant], data_object: AnyDict | PydanticModel | str | PathLike[str],
        class_name: ClassName, uuid: UUID | None, vector: VectorInput | None,
        consistency_level: str | None, tenant: str | None,
    ) -> str: ...
    @overload
    def create(
        self, data_object: Usable_contra, *, uuid: UUID | None = None, vector: VectorInput | None = None,
        consistency_level: str | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    def create(
        self, data_object: AnyDict | PydanticModel | str | PathLike[str], class_name: str | type[Usable_contra],
        uuid: UUID | None = None, vector: VectorInput | None = None,
        consistency_level: str | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    def get_by_id(
        self: DataObject[NeedsNoTenant], uuid: UUID, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: type[A], **options: Unpack[call_options.TenantReadOptions],
    ) -> A | None: ...
    @overload
    def get_by_id(
        self: DataObject[MultiTenant], uuid: UUID, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: type[A], **options: Unpack[ReadOptions],
    ) -> A | None: ...
    @overload
    def get_by_id(
        self, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: str | None = None, node_name: str | None = None,
        consistency_level: str | None = None, tenant: str | None = None,
    ) -> JsonObject | None: ...
    @overload
    def get_by_id(
        self: DataObject[NeedsNoTenant], uuid: UUID, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: type[Untenanted], **options: Unpack[ReadOptions],
    ) -> Untenanted | None: ...
    @overload
    def get(
        self: DataObject[NeedsNoTenant], uuid: UUID, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: type[A], **options: Unpack[call_options.TenantReadOptions],
    ) -> A | None: ...
    @overload
    def get(
        self: DataObject[NeedsNoTenant], uuid: None = None, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: type[A], **options: Unpack[call_options.TenantListOptions],
    ) -> list[A]: ...
    @overload
    def get(
        self: DataObject[MultiTenant], uuid: UUID, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: type[A], **options: Unpack[ReadOptions],
    ) -> A | None: ...
    @overload
    def get(
        self: DataObject[MultiTenant], uuid: None = None, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: type[A], **options: Unpack[ListOptions],
    ) -> list[A]: ...
    @overload
    def get(
        self, uuid: UUID | None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: str | None = None, node_name: str | None = None,
        consistency_level: str | None = None, limit: int | None = None,
        after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, tenant: str | None = None,
    ) -> JsonObject | None: ...
    @overload
    def get(
        self: DataObject[NeedsNoTenant], uuid: UUID, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: type[Untenanted], **options: Unpack[ReadOptions],
    ) -> Untenanted | None: ...
    @overload
    def get(
        self: DataObject[NeedsNoTenant], uuid: None = None, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: type[Untenanted], **options: Unpack[ListOptions],
    ) -> list[Untenanted]: ...
    @overload
    def delete(
        self: DataObject[NeedsNoTenant], uuid: UUID | Model, class_name: ClassName | None = None,
        consistency_level: str | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def delete(
        self: DataObject[NeedsNoTenant], uuid: UUID | Model, class_name: ClassName | None,
        consistency_level: str | None, tenant: str | None,
    ) -> None: ...
    @overload
    def delete(
        self, uuid: UUID | Model, class_name: str | type[Usable_contra] | None = None,
        consistency_level: str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def exists(
        self: DataObject[NeedsNoTenant], uuid: UUID | Model, class_name: ClassName | None = None,
        consistency_level: str | None = None, *, tenant: str | None,
    ) -> bool: ...
    @overload
    def exists(
        self: DataObject[NeedsNoTenant], uuid: UUID | Model, class_name: ClassName | None,
        consistency_level: str | None, tenant: str | None,
    ) -> bool: ...
    @overload
    def exists(
        self, uuid: UUID | Model, class_name: str | type[Usable_contra] | None = None,
        consistency_level: str | None = None, tenant: str | None = None,
    ) -> bool: ...

class AsyncBatch(batch.AsyncBatch[Usable_contra]):
    @overload
    async def add_data_object(
        self: AsyncBatch[NeedsNoTenant], data_object: Model, *, uuid: UUID | None = None,
        vector: VectorInput | None = None, tenant: str | None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: AsyncBatch[NeedsNoTenant], data_object: AnyDict | PydanticModel, class_name: ClassName,
        uuid: UUID | None = None, vector: VectorInput | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: AsyncBatch[NeedsNoTenant], data_object: AnyDict | PydanticModel, class_name: ClassName, uuid: UUID | None,
        vector: VectorInput | None, tenant: str | None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self, data_object: Usable_contra, *, uuid: UUID | None = None, vector: VectorInput | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self, data_object: AnyDict | PydanticModel, class_name: str | type[Usable_contra], uuid: UUID | None = None,
        vector: VectorInput | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    async def add_reference(
        self: AsyncBatch[NeedsNoTenant], from_object_uuid: UUID | Model, from_object_class_name: ClassName,
        from_property_name: str | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: ClassName | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    async def add_reference(
        self: AsyncBatch[NeedsNoTenant], from_object_uuid: UUID | Model, from_object_class_name: ClassName,
        from_property_name: str | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: ClassName | None, tenant: str | None,
    ) -> None: ...
    @overload
    async def add_reference(
        self, from_object_uuid: UUID | Model, from_object_class_name: str | type[Usable_contra],
        from_property_name: str | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: ClassName | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def add_reference(
        self: AsyncBatch[NeedsNoTenant], from_object_uuid: Model, from_object_class_name: ClassName,
        from_property_name: str | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: ClassName | None = None,
    ) -> None: ...
    @overload
    async def import_objects(
        self: AsyncBatch[NeedsNoTenant], objects: AsyncObjects, class_name: str | type[Typed], *,
        uuid: UuidSource | Selectable[Typed] | Sequence[str | Selectable[Typed]] = None, vector: VectorSource = None,
        tenant: str | None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists | None = None, raise_on_error: bool | None = None,
        delete_missing: Where | AnyDict | Condition[Typed] | Literal['all'] | None = None,
        **options: Unpack[ClosedFileOptions],
    ) -> ImportResult: ...
    @overload
    async def import_objects(
        self: AsyncBatch[NeedsNoTenant], objects: AsyncObjects, class_name: str | type[Untenanted], *,
        uuid: UuidSource | Selectable[Untenanted] | Sequence[str | Selectable[Untenanted]] = None,
        vector: VectorSource = None, tenant: str | None = None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists | None = None, raise_on_error: bool | None = None,
        delete_missing: Where | AnyDict | Condition[Untenanted] | Literal['all'] | None = None,
        **options: Unpack[ClosedFileOptions],
    ) -> ImportResult: ...
    @overload
    async def import_objects(
        self, objects: AsyncObjects, class_name: str | type[Usable_contra], *, uuid: UuidSource | Sequence[str] = None,
        vector: VectorSource = None, tenant: str | None = None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists | None = None, raise_on_error: bool | None = None,
        delete_missing: Where | AnyDict | Literal['all'] | None = None, **options: Unpack[ClosedFileOptions],
    ) -> ImportResult: ...
    @overload
    async def import_objects(
        self: AsyncBatch[MultiTenant], objects: AsyncObjects, class_name: str | type[Typed], *,
        uuid: UuidSource | Selectable[Typed] | Sequence[str | Selectable[Typed]] = None, vector: VectorSource = None,
        tenant: str | None = None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists | None = None, raise_on_error: bool | None = None,
        delete_missing: Where | AnyDict | Condition[Typed] | Literal['all'] | None = None,
        **options: Unpack[ClosedFileOptions],
    ) -> ImportResult: ...
    @overload
    async def update_objects(
        self: AsyncBatch[NeedsNoTenant], class_name: str | type[A], changes: AnyDict | A | AsyncObjects, *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool | None = None, all_objects: bool = False,
        uuid: UuidSource | Selectable[A] | Sequence[str | Selectable[A]] = None, tenant: str | None,
        delete_missing: Where | AnyDict | Condition[A] | Literal['all'] | None = None,
        **options: Unpack[_UpdateOptions],
    ) -> UpdateResult: ...
    @overload
    async def update_objects(
        self: AsyncBatch[NeedsNoTenant], class_name: str | type[A], changes: AsyncObjects, *,
        uuid: UuidSource | Selectable[A] | Sequence[str | Selectable[A]] = None,
        delete_missing: Where | AnyDict | Condition[A] | Literal['all'] | None = None,
        **options: Unpack[_UpdateOptions],
    ) -> UpdateResult: ...
    @overload
    async def update_objects(
        self: AsyncBatch[NeedsNoTenant], class_name: str | type[Untenanted],
        changes: AnyDict | Untenanted | AsyncObjects, *, where: Where | AnyDict | Condition[Untenanted] | None = None,
        exact: bool | None = None, all_objects: bool = False,
        uuid: UuidSource | Selectable[Untenanted] | Sequence[str | Selectable[Untenanted]] = None,
        tenant: str | None = None,
        delete_missing: Where | AnyDict | Condition[Untenanted] | Literal['all'] | None = None,
        **options: Unpack[_UpdateOptions],
    ) -> UpdateResult: ...
    @overload
    async def update_objects(
        self: AsyncBatch[MultiTenant], class_name: str | type[A], changes: AnyDict | A | AsyncObjects, *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool | None = None, all_objects: bool = False,
        uuid: UuidSource | Selectable[A] | Sequence[str | Selectable[A]] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, raise_on_error: bool | None = None,
        delete_missing: Where | AnyDict | Condition[A] | Literal['all'] | None = None,
        **options: Unpack[ClosedFileOptions],
    ) -> UpdateResult: ...
    @overload
    async def delete_objects(
        self: AsyncBatch[NeedsNoTenant], class_name: str | type[A], where: Where | AnyDict | Condition[A],
        output: str = "minimal", dry_run: bool = False, *, tenant: str | None, all: bool | None = None,
        exact: bool | None = None,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: AsyncBatch[NeedsNoTenant], class_name: str | type[A], where: Where | AnyDict | Condition[A],
        output: str, dry_run: bool, tenant: str | None, *, all: bool | None = None, exact: bool | None = None,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: AsyncBatch[NeedsNoTenant], class_name: str | type[Untenanted],
        where: Where | AnyDict | Condition[Untenanted], output: str = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool | None = None, exact: bool | None = None,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: AsyncBatch[MultiTenant], class_name: str | type[A], where: Where | AnyDict | Condition[A],
        output: str = "minimal", dry_run: bool = False, tenant: str | None = None, *, all: bool | None = None,
        exact: bool | None = None,
    ) -> responses.BatchDeleteResponse: ...

class AsyncReference(data.AsyncReference[Usable_contra]):
    @overload
    async def add(
        self: AsyncReference[NeedsNoTenant], from_uuid: UUID | Model,
        from_property_name: str | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: ClassName | None = None, to_class_name: ClassName | None = None,
        consistency_level: str | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    async def add(
        self: AsyncReference[NeedsNoTenant], from_uuid: UUID | Model,
        from_property_name: str | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: ClassName | None, to_class_name: ClassName | None,
        consistency_level: str | None, tenant: str | None,
    ) -> None: ...
    @overload
    async def add(
        self, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: str | type[Usable_contra] | None = None, to_class_name: ClassName | None = None,
        consistency_level: str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def add(
        self: AsyncReference[NeedsNoTenant], from_uuid: Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuid: UUID | Model, from_class_name: ClassName | None = None, to_class_name: ClassName | None = None,
        consistency_level: str | None = None,
    ) -> None: ...
    @overload
    async def delete(
        self: AsyncReference[NeedsNoTenant], from_uuid: UUID | Model,
        from_property_name: str | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: ClassName | None = None, to_class_name: ClassName | None = None,
        consistency_level: str | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    async def delete(
        self: AsyncReference[NeedsNoTenant], from_uuid: UUID | Model,
        from_property_name: str | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: ClassName | None, to_class_name: ClassName | None,
        consistency_level: str | None, tenant: str | None,
    ) -> None: ...
    @overload
    async def delete(
        self, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: str | type[Usable_contra] | None = None, to_class_name: ClassName | None = None,
        consistency_level: str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def delete(
        self: AsyncReference[NeedsNoTenant], from_uuid: Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuid: UUID | Model, from_class_name: ClassName | None = None, to_class_name: ClassName | None = None,
        consistency_level: str | None = None,
    ) -> None: ...
    @overload
    async def update(
        self: AsyncReference[NeedsNoTenant], from_uuid: UUID | Model,
        from_property_name: str | ReferenceExpression[Any, Any], to_uuids: Sequence[UUID | Model] | UUID | Model,
        from_class_name: ClassName | None = None, to_class_names: Sequence[ClassName] | ClassName | None = None,
        consistency_level: str | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    async def update(
        self: AsyncReference[NeedsNoTenant], from_uuid: UUID | Model,
        from_property_name: str | ReferenceExpression[Any, Any], to_uuids: Sequence[UUID | Model] | UUID | Model,
        from_class_name: ClassName | None, to_class_names: Sequence[ClassName] | ClassName | None,
        consistency_level: str | None, tenant: str | None,
    ) -> None: ...
    @overload
    async def update(
        self, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: str | type[Usable_contra] | None = None,
        to_class_names: Sequence[ClassName] | ClassName | None = None,
        consistency_level: str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def update(
        self: AsyncReference[NeedsNoTenant], from_uuid: Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: ClassName | None = None,
        to_class_names: Sequence[ClassName] | ClassName | None = None,
        consistency_level: str | None = None,
    ) -> None: ...

class AsyncDataObject(data.AsyncDataObject[Usable_contra]):
    reference: AsyncReference[Usable_contra]
    @overload
    async def create(
        self: AsyncDataObject[NeedsNoTenant], data_object: Model, *, uuid: UUID | None = None,
        vector: VectorInput | None = None, consistency_level: str | None = None,
        tenant: str | None,
    ) -> str: ...
    @overload
    async def create(
        self: AsyncDataObject[NeedsNoTenant], data_object: AnyDict | PydanticModel | str | PathLike[str],
        class_name: ClassName, uuid: UUID | None = None, vector: VectorInput | None = None,
        consistency_level: str | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    async def create(
        self: AsyncDataObject[NeedsNoTenant], data_object: AnyDict | PydanticModel | str | PathLike[str],
        class_name: ClassName, uuid: UUID | None, vector: VectorInput | None,
        consistency_level: str | None, tenant: str | None,
    ) -> str: ...
    @overload
    async def create(
        self, data_object: Usable_contra, *, uuid: UUID | None = None, vector: VectorInput | None = None,
        consistency_level: str | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    async def create(
        self, data_object: AnyDict | PydanticModel | str | PathLike[str], class_name: str | type[Usable_contra],
        uuid: UUID | None = None, vector: VectorInput | None = None,
        consistency_level: str | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    async def get_by_id(
        self: AsyncDataObject[NeedsNoTenant], uuid: UUID, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: type[A], **options: Unpack[call_options.TenantReadOptions],
    ) -> A | None: ...
    @overload
    async def get_by_id(
        self: AsyncDataObject[MultiTenant], uuid: UUID, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: type[A], **options: Unpack[ReadOptions],
    ) -> A | None: ...
    @overload
    async def get_by_id(
        self, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: str | None = None, node_name: str | None = None,
        consistency_level: str | None = None, tenant: str | None = None,
    ) -> JsonObject | None: ...
    @overload
    async def get_by_id(
        self: AsyncDataObject[NeedsNoTenant], uuid: UUID, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: type[Untenanted], **options: Unpack[ReadOptions],
    ) -> Untenanted | None: ...
    @overload
    async def get(
        self: AsyncDataObject[NeedsNoTenant], uuid: UUID, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: type[A], **options: Unpack[call_options.TenantReadOptions],
    ) -> A | None: ...
    @overload
    async def get(
        self: AsyncDataObject[NeedsNoTenant], uuid: None = None, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: type[A], **options: Unpack[call_options.TenantListOptions],
    ) -> list[A]: ...
    @overload
    async def get(
        self: AsyncDataObject[MultiTenant], uuid: UUID, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: type[A], **options: Unpack[ReadOptions],
    ) -> A | None: ...
    @overload
    async def get(
        self: AsyncDataObject[MultiTenant], uuid: None = None, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: type[A], **options: Unpack[ListOptions],
    ) -> list[A]: ...
    @overload
    async def get(
        self, uuid: UUID | None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: str | None = None, node_name: str | None = None,
        consistency_level: str | None = None, limit: int | None = None,
        after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, tenant: str | None = None,
    ) -> JsonObject | None: ...
    @overload
    async def get(
        self: AsyncDataObject[NeedsNoTenant], uuid: UUID, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: type[Untenanted], **options: Unpack[ReadOptions],
    ) -> Untenanted | None: ...
    @overload
    async def get(
        self: AsyncDataObject[NeedsNoTenant], uuid: None = None, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: type[Untenanted], **options: Unpack[ListOptions],
    ) -> list[Untenanted]: ...
    @overload
    async def delete(
        self: AsyncDataObject[NeedsNoTenant], uuid: UUID | Model, class_name: ClassName | None = None,
        consistency_level: str | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    async def delete(
        self: AsyncDataObject[NeedsNoTenant], uuid: UUID | Model, class_name: ClassName | None,
        consistency_level: str | None, tenant: str | None,
    ) -> None: ...
    @overload
    async def delete(
        self, uuid: UUID | Model, class_name: str | type[Usable_contra] | None = None,
        consistency_level: str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def exists(
        self: AsyncDataObject[NeedsNoTenant], uuid: UUID | Model, class_name: ClassName | None = None,
        consistency_level: str | None = None, *, tenant: str | None,
    ) -> bool: ...
    @overload
    async def exists(
        self: AsyncDataObject[NeedsNoTenant], uuid: UUID | Model, class_name: ClassName | None,
        consistency_level: str | None, tenant: str | None,
    ) -> bool: ...
    @overload
    async def exists(
        self, uuid: UUID | Model, class_name: str | type[Usable_contra] | None = None,
        consistency_level: str | None = None, tenant: str | None = None,
    ) -> bool: ...
