# Made by `scripts/codegen`. Not to be edited: change the source and run it again.
"""The clients and their resources. `entries.pyi` explains the pages."""

# The methods take less than those that they override, and comparing each pair of overloads would take minutes.
# mypy: ignore-errors

from collections.abc import AsyncIterator
from collections.abc import Awaitable
from collections.abc import Callable
from collections.abc import Iterator
from collections.abc import Mapping
from collections.abc import Sequence
from os import PathLike
from typing import Any
from typing import Generic
from typing import Literal
from typing import Never
from typing import ParamSpec
from typing import Self
from typing import TypeVar
from typing import Unpack
from typing import overload
from weaviate import responses
from weaviate.aio.backup import AsyncBackup
from weaviate.aio.batch import AsyncBatch
from weaviate.aio.cluster import AsyncCluster
from weaviate.aio.data import AsyncDataObject
from weaviate.aio.data import AsyncReference
from weaviate.aio.query import AsyncAggregateBuilder
from weaviate.aio.query import AsyncGetBuilder
from weaviate.aio.query import AsyncQuery
from weaviate.aio.schema import AsyncProperty
from weaviate.aio.schema import AsyncSchema
from weaviate.aio.typed_queries import AsyncTypedAggregate
from weaviate.aio.typed_queries import AsyncTypedGet
from weaviate.async_client import AsyncClient
from weaviate.async_client import AsyncRestT_co
from weaviate.backup.backup import Backup
from weaviate.backup.backup import BackupInfo
from weaviate.backup.backup_options import BackupLocation
from weaviate.backup.backup_options import BackupOptions
from weaviate.backup.backup_options import RestoreOptions
from weaviate.batch.crud_batch import Batch
from weaviate.batch.results import ImportResult
from weaviate.batch.results import UpdateResult
from weaviate.batch.settings import Callback
from weaviate.batch.settings import WeaviateErrorRetryConf
from weaviate.classes._typing import dicts
from weaviate.classes._typing import entries
from weaviate.classes._typing import queries
from weaviate.classes._typing import selections
from weaviate.classes._typing.for_mypy import BuiltDict
from weaviate.classes._typing.for_mypy import BuiltNames
from weaviate.classes._typing.for_mypy import Computed
from weaviate.classes._typing.for_mypy import Either
from weaviate.classes._typing.for_mypy import NameSelection
from weaviate.classes._typing.for_mypy import Or
from weaviate.classes._typing.for_mypy import Rough
from weaviate.classes._typing.for_mypy import UnknownClassOrWrongPropertiesOrNoTenant
from weaviate.classes.expressions import Condition
from weaviate.classes.expressions import Selectable
from weaviate.classes.expressions import UseHasWordsOrFieldTokenization
from weaviate.classes.queries import Selection
from weaviate.classes.queries import TypedAggregate
from weaviate.classes.queries import TypedGet
from weaviate.classes.record import A
from weaviate.classes.record import Model
from weaviate.classes.record import Typed
from weaviate.classes.relations import ReferenceExpression
from weaviate.client import Client
from weaviate.client import RestT_co
from weaviate.cluster.cluster import Cluster
from weaviate.config import Retry
from weaviate.data.crud_data import DataObject
from weaviate.data.export import AsyncExport
from weaviate.data.export import Export
from weaviate.data.references.crud_references import Reference
from weaviate.data.replication import ConsistencyLevel
from weaviate.files.sources import AsyncObjects
from weaviate.files.sources import FileOptions
from weaviate.files.sources import IfExists
from weaviate.files.sources import Objects
from weaviate.files.sources import UuidSource
from weaviate.files.sources import VectorSource
from weaviate.gql.aggregate import AggregateBuilder
from weaviate.gql.argument_checker import Where
from weaviate.gql.get import GetBuilder
from weaviate.gql.query import Query
from weaviate.schema.crud_schema import Schema
from weaviate.schema.crud_schema import Tenant
from weaviate.schema.properties.crud_properties import Property
from weaviate.schema.types import ClassSettings
from weaviate.schema.types import PropertySettings
from weaviate.types import AnyDict
from weaviate.types import ClassName
from weaviate.types import JsonObject
from weaviate.types import PydanticModel
from weaviate.types import TimeoutConfig
from weaviate.types import UUID
from weaviate.types import VectorInput

_State = TypeVar("_State", bound=queries.TenantMissing, covariant=True)
_ReadyClass = TypeVar("_ReadyClass", contravariant=True)
_Page = TypeVar("_Page", covariant=True)
_ClassWithoutTenants = TypeVar("_ClassWithoutTenants", bound=queries.NeedsNoTenant)
_Tenancy = TypeVar("_Tenancy", bound=queries.TenantMissing)
_P = ParamSpec("_P")
_KnownName = TypeVar("_KnownName", bound=str)
_KnownVector = TypeVar("_KnownVector", bound=str)
_Name = TypeVar("_Name", bound=str)
_Vector = TypeVar("_Vector", bound=str)
_Checks = TypeVar("_Checks")
_Client = TypeVar("_Client")
_Input = TypeVar("_Input")
_KnownProperties = TypeVar("_KnownProperties")
_KnownSelection = TypeVar("_KnownSelection")
_Metrics = TypeVar("_Metrics")
_MultiTenant = TypeVar("_MultiTenant")
_Object = TypeVar("_Object")
_Property = TypeVar("_Property")
_Reference = TypeVar("_Reference")
_Row = TypeVar("_Row")
_Selected = TypeVar("_Selected")
_Where = TypeVar("_Where")

class CheckedBackup(Backup, entries.Resource[_State, _Page], Generic[_State, _ReadyClass, _Page]):
    @overload
    def create(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        backup_id: str, backend: dicts.Backend | Rough,
        include_classes: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        exclude_classes: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        wait_for_completion: bool = False, *, include_users: Sequence[str] | str | None = None,
        **options: Unpack[BackupOptions],
    ) -> responses.BackupCreateResponse: ...
    @overload
    def create(
        self, backup_id: str, backend: Computed, include_classes: Sequence[ClassName] | ClassName | None = None,
        exclude_classes: Sequence[ClassName] | ClassName | None = None, wait_for_completion: bool = False, *,
        include_users: Sequence[str] | str | None = None, **options: Unpack[BackupOptions],
    ) -> responses.BackupCreateResponse: ...
    @overload
    def create(
        self, backup_id: str, backend: str, include_classes: BuiltNames[Computed] | Computed,
        exclude_classes: Sequence[ClassName] | ClassName | None = None, wait_for_completion: bool = False, *,
        include_users: Sequence[str] | str | None = None, **options: Unpack[BackupOptions],
    ) -> responses.BackupCreateResponse: ...
    @overload
    def create(
        self, backup_id: str, backend: str, include_classes: Sequence[ClassName] | ClassName | None = None, *,
        exclude_classes: BuiltNames[Computed] | Computed, wait_for_completion: bool = False,
        include_users: Sequence[str] | str | None = None, **options: Unpack[BackupOptions],
    ) -> responses.BackupCreateResponse: ...
    @overload
    def get_create_status(
        self, backup_id: str, backend: dicts.Backend | Rough, **location: Unpack[BackupLocation],
    ) -> responses.BackupCreateStatusResponse: ...
    @overload
    def get_create_status(
        self, backup_id: str, backend: Computed, **location: Unpack[BackupLocation],
    ) -> responses.BackupCreateStatusResponse: ...
    @overload
    def restore(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        backup_id: str, backend: dicts.Backend | Rough,
        include_classes: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        exclude_classes: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        wait_for_completion: bool = False, **options: Unpack[RestoreOptions],
    ) -> responses.BackupRestoreResponse: ...
    @overload
    def restore(
        self, backup_id: str, backend: Computed, include_classes: Sequence[ClassName] | ClassName | None = None,
        exclude_classes: Sequence[ClassName] | ClassName | None = None, wait_for_completion: bool = False,
        **options: Unpack[RestoreOptions],
    ) -> responses.BackupRestoreResponse: ...
    @overload
    def restore(
        self, backup_id: str, backend: str, include_classes: BuiltNames[Computed] | Computed,
        exclude_classes: Sequence[ClassName] | ClassName | None = None, wait_for_completion: bool = False,
        **options: Unpack[RestoreOptions],
    ) -> responses.BackupRestoreResponse: ...
    @overload
    def restore(
        self, backup_id: str, backend: str, include_classes: Sequence[ClassName] | ClassName | None = None, *,
        exclude_classes: BuiltNames[Computed] | Computed, wait_for_completion: bool = False,
        **options: Unpack[RestoreOptions],
    ) -> responses.BackupRestoreResponse: ...
    @overload
    def get_restore_status(
        self, backup_id: str, backend: dicts.Backend | Rough, **location: Unpack[BackupLocation],
    ) -> responses.BackupRestoreStatusResponse: ...
    @overload
    def get_restore_status(
        self, backup_id: str, backend: Computed, **location: Unpack[BackupLocation],
    ) -> responses.BackupRestoreStatusResponse: ...
    @overload
    def get_all(self, backend: dicts.Backend | Rough) -> list[BackupInfo]: ...
    @overload
    def get_all(self, backend: Computed) -> list[BackupInfo]: ...
    @overload
    def cancel(self, backup_id: str, backend: dicts.Backend | Rough, **location: Unpack[BackupLocation]) -> None: ...
    @overload
    def cancel(self, backup_id: str, backend: Computed, **location: Unpack[BackupLocation]) -> None: ...
    @overload
    def cancel_restore(
        self, backup_id: str, backend: dicts.Backend | Rough, **location: Unpack[BackupLocation],
    ) -> None: ...
    @overload
    def cancel_restore(self, backup_id: str, backend: Computed, **location: Unpack[BackupLocation]) -> None: ...

class CheckedBatch(Batch, entries.Resource[_State, _Page], Generic[_State, _ReadyClass, _Page]):
    @overload
    def configure(
        self, batch_size: int | None = ..., creation_time: float | None = None, timeout_retries: int = ...,
        connection_error_retries: int = ..., weaviate_error_retries: WeaviateErrorRetryConf | None = None,
        callback: Callback | None = ..., dynamic: bool | None = None, num_workers: int = 1,
        consistency_level: dicts.Level | None = None, *, raise_on_error: bool = False, max_bytes: int = ...,
        objects_per_minute: float | None = None,
    ) -> Self: ...
    @overload
    def configure(
        self, batch_size: int | None = ..., creation_time: float | None = None, timeout_retries: int = ...,
        connection_error_retries: int = ..., weaviate_error_retries: WeaviateErrorRetryConf | None = None,
        callback: Callback | None = ..., dynamic: bool | None = None, num_workers: int = 1, *,
        consistency_level: Computed, raise_on_error: bool = False, max_bytes: int = ...,
        objects_per_minute: float | None = None,
    ) -> Self: ...
    @overload
    def __call__(
        self, batch_size: int | None = ..., creation_time: float | None = None, timeout_retries: int = ...,
        connection_error_retries: int = ..., weaviate_error_retries: WeaviateErrorRetryConf | None = None,
        callback: Callback | None = ..., dynamic: bool | None = None, num_workers: int = 1,
        consistency_level: dicts.Level | None = None, *, raise_on_error: bool = False, max_bytes: int = ...,
        objects_per_minute: float | None = None,
    ) -> Self: ...
    @overload
    def __call__(
        self, batch_size: int | None = ..., creation_time: float | None = None, timeout_retries: int = ...,
        connection_error_retries: int = ..., weaviate_error_retries: WeaviateErrorRetryConf | None = None,
        callback: Callback | None = ..., dynamic: bool | None = None, num_workers: int = 1, *,
        consistency_level: Computed, raise_on_error: bool = False, max_bytes: int = ...,
        objects_per_minute: float | None = None,
    ) -> Self: ...
    @overload
    def add_data_object(
        self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never,
    ) -> _Page: ...
    @overload
    def add_data_object(
        self: object, data_object: AnyDict | PydanticModel | Model, class_name: Computed, uuid: UUID | None = None,
        vector: VectorInput | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: queries.NeedsNoTenant, *, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[queries.Ready, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: Model, *, uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: Model, *, uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel, class_name: _ReadyClass, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel, class_name: _KnownName | type[Model], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel, class_name: _KnownName | type[Model], uuid: UUID | None,
        vector: dicts.Vectors[_KnownVector] | None, tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.First[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.First[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.First[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Second[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Second[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Second[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Third[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Third[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Third[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Fourth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Fourth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Fourth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Fifth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Fifth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Fifth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Sixth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Sixth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Sixth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Seventh[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Seventh[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Seventh[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Eighth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Eighth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Eighth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[queries.TenantMissing, entries.Elsewhere[_Name]], data_object: object, class_name: _Name,
        uuid: object = None, vector: object = None, tenant: object = None,
    ) -> Never: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[queries.NeedsNoTenant], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[queries.Ready, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any]],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID | None,
        vector: dicts.Vectors[_KnownVector] | None, tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties | Either | Or,
        class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: BuiltDict[Computed], class_name: ClassName | None = None, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: object, data_object: AnyDict | PydanticModel | Model, class_name: ClassName | None = None,
        uuid: UUID | None = None, *, vector: BuiltDict[Computed], tenant: str | None = None,
    ) -> str: ...
    @overload
    def add_reference(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    def add_reference(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_object_uuid: Model, from_object_class_name: _KnownName | type[Model],
        from_property_name: _Reference | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: _KnownName | type[Model] | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def add_reference(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_object_uuid: UUID | Model, from_object_class_name: _ReadyClass,
        from_property_name: _Reference | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: _KnownName | type[Model] | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def add_reference(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_object_uuid: UUID | Model, from_object_class_name: _KnownName | type[Model],
        from_property_name: _Reference | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: _KnownName | type[Model] | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def add_reference(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_object_uuid: UUID | Model, from_object_class_name: _KnownName | type[Model],
        from_property_name: _Reference | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: _KnownName | type[Model] | None, tenant: str | None,
    ) -> None: ...
    @overload
    def add_reference(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_object_uuid: UUID | Model,
        from_object_class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        from_property_name: _Reference | ReferenceExpression[Any, Any] | Rough, to_object_uuid: UUID | Model,
        to_object_class_name: _KnownName | type[Model] | None | Rough = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def add_reference(
        self: object, from_object_uuid: UUID | Model, from_object_class_name: Computed,
        from_property_name: str | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: ClassName | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def add_reference(
        self: object, from_object_uuid: UUID | Model, from_object_class_name: ClassName, from_property_name: Computed,
        to_object_uuid: UUID | Model, to_object_class_name: ClassName | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def add_reference(
        self: object, from_object_uuid: UUID | Model, from_object_class_name: ClassName,
        from_property_name: str | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: Computed, tenant: str | None = None,
    ) -> None: ...
    @overload
    def import_objects(
        self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never,
    ) -> _Page: ...
    @overload
    def import_objects(
        self: object, objects: Objects, class_name: Computed, *, uuid: UuidSource | Selectable[Typed] = None,
        vector: VectorSource = None, tenant: str | None = None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult: ...
    @overload
    def import_objects(
        self: object, objects: Objects, class_name: _ReadyClass, *, uuid: UuidSource = None,
        vector: VectorSource = None, tenant: str | None = None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult: ...
    @overload
    def import_objects(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        objects: Objects, class_name: _KnownName | type[Model], *, uuid: UuidSource = None, vector: VectorSource = None,
        tenant: str | None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult: ...
    @overload
    def import_objects(
        self: object, objects: Objects, class_name: type[_ClassWithoutTenants], *,
        uuid: Selectable[_ClassWithoutTenants], vector: VectorSource = None, tenant: str | None = None,
        progress: bool | None = None, total: int | None = None, objects_per_minute: float | None = None,
        if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult: ...
    @overload
    def import_objects(
        self: entries.Resource[queries.Ready, object], objects: Objects, class_name: type[A], *, uuid: Selectable[A],
        vector: VectorSource = None, tenant: str | None = None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult: ...
    @overload
    def import_objects(
        self: object, objects: Objects, class_name: type[A], *, uuid: Selectable[A], vector: VectorSource = None,
        tenant: str | None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult: ...
    @overload
    def import_objects(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        objects: Objects, class_name: _KnownName, *, uuid: Selectable[Any], vector: VectorSource = None,
        tenant: str | None = None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult: ...
    @overload
    def import_objects(
        self: object, objects: Objects, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], *,
        uuid: UuidSource | Selectable[Typed] = None, vector: VectorSource = None, tenant: str | None = None,
        progress: bool | None = None, total: int | None = None, objects_per_minute: float | None = None,
        if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult: ...
    @overload
    def update_objects(
        self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never,
    ) -> _Page: ...
    @overload
    def update_objects(
        self: object, class_name: Computed, changes: AnyDict | A | Objects, *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool = False, all_objects: bool = False,
        uuid: UuidSource | Selectable[A] = None, vector: VectorSource = None, upsert: bool = False,
        tenant: str | None = None, dry_run: bool = False, parallel: int = 8, progress: bool | None = None,
        **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    def update_objects(
        self: object, class_name: type[A], changes: AnyDict | A | Objects, *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool = False, all_objects: bool = False,
        uuid: UuidSource | Selectable[A] = None, vector: VectorSource = None, upsert: bool = False,
        tenant: str | None = None, dry_run: bool = False, parallel: int = 8, progress: bool | None = None,
        **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    def update_objects(
        self: object, class_name: type[A], changes: AnyDict | A | Objects, *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        all_objects: bool = False, uuid: UuidSource | Selectable[A] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    def update_objects(
        self: entries.Resource[
            queries.TenantMissing, entries.First[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | Objects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    def update_objects(
        self: entries.Resource[
            queries.TenantMissing, entries.Second[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | Objects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    def update_objects(
        self: entries.Resource[
            queries.TenantMissing, entries.Third[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | Objects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    def update_objects(
        self: entries.Resource[
            queries.TenantMissing, entries.Fourth[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | Objects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    def update_objects(
        self: entries.Resource[
            queries.TenantMissing, entries.Fifth[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | Objects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    def update_objects(
        self: entries.Resource[
            queries.TenantMissing, entries.Sixth[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | Objects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    def update_objects(
        self: entries.Resource[
            queries.TenantMissing, entries.Seventh[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | Objects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    def update_objects(
        self: entries.Resource[
            queries.TenantMissing, entries.Eighth[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | Objects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    def update_objects(
        self: entries.Resource[queries.TenantMissing, entries.Elsewhere[_Name]], class_name: _Name, changes: object, *,
        where: object = None, exact: object = False, all_objects: object = False, uuid: object = None,
        vector: object = None, upsert: object = False, tenant: object = None, dry_run: object = False,
        parallel: object = 8, progress: object = None, **options: Unpack[FileOptions],
    ) -> Never: ...
    @overload
    def update_objects(
        self: object, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        changes: AnyDict | A | Objects, *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[A] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    def update_objects(
        self: object, class_name: str | type[A], changes: AnyDict | A | Objects, *, where: BuiltDict[Computed],
        exact: bool = False, all_objects: bool = False, uuid: UuidSource | Selectable[A] = None,
        vector: VectorSource = None, upsert: bool = False, tenant: str | None = None, dry_run: bool = False,
        parallel: int = 8, progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    def delete_objects(
        self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never,
    ) -> _Page: ...
    @overload
    def delete_objects(
        self: object, class_name: Computed, where: Where | AnyDict | Condition[A], output: str = "minimal",
        dry_run: bool = False, tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: object, class_name: type[_ClassWithoutTenants], where: Where | AnyDict | Condition[_ClassWithoutTenants],
        output: dicts.Output = "minimal", dry_run: bool = False, tenant: str | None = None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[queries.Ready, object], class_name: type[A], where: Where | AnyDict | Condition[A],
        output: dicts.Output = "minimal", dry_run: bool = False, tenant: str | None = None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: object, class_name: type[A], where: Where | AnyDict | Condition[A], output: dicts.Output = "minimal",
        dry_run: bool = False, *, tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: object, class_name: type[A], where: Where | AnyDict | Condition[A], output: dicts.Output, dry_run: bool,
        tenant: str | None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: object, class_name: type[_ClassWithoutTenants],
        where: Where | AnyDict | Condition[_ClassWithoutTenants, UseHasWordsOrFieldTokenization],
        output: dicts.Output = "minimal", dry_run: bool = False, tenant: str | None = None, *, all: bool = False,
        exact: Literal[True],
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[queries.Ready, object], class_name: type[A],
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization], output: dicts.Output = "minimal",
        dry_run: bool = False, tenant: str | None = None, *, all: bool = False, exact: Literal[True],
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: object, class_name: type[A], where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization],
        output: dicts.Output = "minimal", dry_run: bool = False, *, tenant: str | None, all: bool = False,
        exact: Literal[True],
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: object, class_name: type[A], where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization],
        output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False, exact: Literal[True],
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[queries.TenantMissing, entries.Elsewhere[_Name]], class_name: _Name, where: object,
        output: object = "minimal", dry_run: object = False, tenant: object = None, *, all: object = False,
        exact: object = False,
    ) -> Never: ...
    @overload
    def delete_objects(
        self: object, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        where: Where | AnyDict | Condition[A], output: dicts.Output | Rough = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: object, class_name: str | type[A], where: BuiltDict[Computed], output: str = "minimal",
        dry_run: bool = False, tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: object, class_name: str | type[A], where: Where | AnyDict | Condition[A], output: Computed,
        dry_run: bool = False, tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...

class CheckedCluster(Cluster, entries.Resource[_State, _Page], Generic[_State, _ReadyClass, _Page]):
    @overload
    def get_nodes_status(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model] | None = None, output: dicts.Output | None = None,
    ) -> responses.ListOf[responses.NodeStatus]: ...
    @overload
    def get_nodes_status(
        self, class_name: Computed, output: str | None = None,
    ) -> responses.ListOf[responses.NodeStatus]: ...
    @overload
    def get_nodes_status(
        self, class_name: ClassName | None = None, *, output: Computed,
    ) -> responses.ListOf[responses.NodeStatus]: ...

class CheckedReference(Reference, entries.Resource[_State, _Page], Generic[_State, _ReadyClass, _Page]):
    @overload
    def add(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    def add(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: Model, from_property_name: _Reference | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: _KnownName | type[Model] | None = None, to_class_name: _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def add(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: _ReadyClass | None = None, to_class_name: _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def add(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: _KnownName | type[Model], to_class_name: _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def add(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any] | Rough,
        to_uuid: UUID | Model, from_class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        to_class_name: _KnownName | type[Model] | None | Rough = None,
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def add(
        self: object, from_uuid: UUID | Model, from_property_name: Computed, to_uuid: UUID | Model,
        from_class_name: ClassName | None = None, to_class_name: ClassName | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def add(
        self: object, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuid: UUID | Model, from_class_name: Computed, to_class_name: ClassName | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def add(
        self: object, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuid: UUID | Model, from_class_name: ClassName | None = None, *, to_class_name: Computed,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def add(
        self: object, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuid: UUID | Model, from_class_name: ClassName | None = None, to_class_name: ClassName | None = None, *,
        consistency_level: Computed, tenant: str | None = None,
    ) -> None: ...
    @overload
    def delete(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    def delete(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: Model, from_property_name: _Reference | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: _KnownName | type[Model] | None = None, to_class_name: _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def delete(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: _ReadyClass | None = None, to_class_name: _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def delete(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: _KnownName | type[Model], to_class_name: _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def delete(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any] | Rough,
        to_uuid: UUID | Model, from_class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        to_class_name: _KnownName | type[Model] | None | Rough = None,
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def delete(
        self: object, from_uuid: UUID | Model, from_property_name: Computed, to_uuid: UUID | Model,
        from_class_name: ClassName | None = None, to_class_name: ClassName | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def delete(
        self: object, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuid: UUID | Model, from_class_name: Computed, to_class_name: ClassName | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def delete(
        self: object, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuid: UUID | Model, from_class_name: ClassName | None = None, *, to_class_name: Computed,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def delete(
        self: object, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuid: UUID | Model, from_class_name: ClassName | None = None, to_class_name: ClassName | None = None, *,
        consistency_level: Computed, tenant: str | None = None,
    ) -> None: ...
    @overload
    def update(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    def update(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: Model, from_property_name: _Reference | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: _KnownName | type[Model] | None = None,
        to_class_names: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: _ReadyClass | None = None,
        to_class_names: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: _KnownName | type[Model],
        to_class_names: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any] | Rough,
        to_uuids: Sequence[UUID | Model] | UUID | Model,
        from_class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        to_class_names: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None | Rough = None,
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def update(
        self: object, from_uuid: UUID | Model, from_property_name: Computed,
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: ClassName | None = None,
        to_class_names: Sequence[ClassName] | ClassName | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def update(
        self: object, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: Computed,
        to_class_names: Sequence[ClassName] | ClassName | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def update(
        self: object, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: ClassName | None = None, *,
        to_class_names: BuiltNames[Computed] | Computed, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    def update(
        self: object, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: ClassName | None = None,
        to_class_names: Sequence[ClassName] | ClassName | None = None, *, consistency_level: Computed,
        tenant: str | None = None,
    ) -> None: ...

class CheckedDataObject(DataObject, entries.Resource[_State, _Page], Generic[_State, _ReadyClass, _Page]):
    reference: CheckedReference[_State, _ReadyClass, _Page]
    @overload
    def create(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    def create(
        self: object, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: Computed,
        uuid: UUID | None = None, vector: VectorInput | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: queries.NeedsNoTenant, *, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[queries.Ready, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: Model, *, uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: Model, *, uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel | str | PathLike[str], class_name: _ReadyClass, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel | str | PathLike[str], class_name: _KnownName | type[Model],
        uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[
            queries.TenantMissing, entries.First[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[
            queries.TenantMissing, entries.First[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Second[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Second[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Third[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Third[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Fourth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Fourth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Fifth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Fifth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Sixth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Sixth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Seventh[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Seventh[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Eighth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Eighth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[queries.TenantMissing, entries.Elsewhere[_Name]], data_object: object, class_name: _Name,
        uuid: object = None, vector: object = None, consistency_level: object = None, tenant: object = None,
    ) -> Never: ...
    @overload
    def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[queries.NeedsNoTenant], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[queries.Ready, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any]],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties | Either | Or,
        class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None | Rough = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: BuiltDict[Computed], class_name: ClassName | None = None, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    def create(
        self: object, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model,
        class_name: ClassName | None = None, uuid: UUID | None = None, *, vector: BuiltDict[Computed],
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    def create(
        self: object, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model,
        class_name: ClassName | None = None, uuid: UUID | None = None, vector: VectorInput | None = None, *,
        consistency_level: Computed, tenant: str | None = None,
    ) -> str: ...
    @overload
    def update(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    def update(
        self: object, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: Computed,
        uuid: UUID | None = None, vector: VectorInput | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: Model, *, uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel | str | PathLike[str], class_name: _ReadyClass, uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel | str | PathLike[str], class_name: _KnownName | type[Model], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[
            queries.TenantMissing, entries.First[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[
            queries.TenantMissing, entries.First[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Second[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Second[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Third[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Third[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Fourth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Fourth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Fifth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Fifth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Sixth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Sixth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Seventh[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Seventh[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Eighth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Eighth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[queries.TenantMissing, entries.Elsewhere[_Name]], data_object: object, class_name: _Name,
        uuid: object, vector: object = None, consistency_level: object = None, tenant: object = None,
    ) -> Never: ...
    @overload
    def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[queries.NeedsNoTenant], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[queries.Ready, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any]],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties | Either | Or,
        class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None | Rough = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: BuiltDict[Computed], class_name: ClassName | None = None, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    def update(
        self: object, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model,
        class_name: ClassName | None = None, uuid: UUID | None = None, *, vector: BuiltDict[Computed],
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def update(
        self: object, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model,
        class_name: ClassName | None = None, uuid: UUID | None = None, vector: VectorInput | None = None, *,
        consistency_level: Computed, tenant: str | None = None,
    ) -> None: ...
    @overload
    def replace(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    def replace(
        self: object, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: Computed,
        uuid: UUID | None = None, vector: VectorInput | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: Model, *, uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel | str | PathLike[str], class_name: _ReadyClass, uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel | str | PathLike[str], class_name: _KnownName | type[Model], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.First[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.First[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Second[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Second[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Third[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Third[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Fourth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Fourth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Fifth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Fifth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Sixth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Sixth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Seventh[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Seventh[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Eighth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Eighth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[queries.TenantMissing, entries.Elsewhere[_Name]], data_object: object, class_name: _Name,
        uuid: object, vector: object = None, consistency_level: object = None, tenant: object = None,
    ) -> Never: ...
    @overload
    def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[queries.NeedsNoTenant], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[queries.Ready, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any]],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties | Either | Or,
        class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None | Rough = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: BuiltDict[Computed], class_name: ClassName | None = None, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    def replace(
        self: object, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model,
        class_name: ClassName | None = None, uuid: UUID | None = None, *, vector: BuiltDict[Computed],
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def replace(
        self: object, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model,
        class_name: ClassName | None = None, uuid: UUID | None = None, vector: VectorInput | None = None, *,
        consistency_level: Computed, tenant: str | None = None,
    ) -> None: ...
    @overload
    def get_by_id(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    def get_by_id(
        self: object, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: Computed, node_name: str | None = None, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None,
    ) -> JsonObject | None: ...
    @overload
    def get_by_id(
        self: object, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: type[_ClassWithoutTenants], node_name: str | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> _ClassWithoutTenants | None: ...
    @overload
    def get_by_id(
        self: entries.Resource[queries.Ready, object], uuid: UUID, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: type[A], node_name: str | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> A | None: ...
    @overload
    def get_by_id(
        self: object, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: type[A], node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None,
    ) -> A | None: ...
    @overload
    def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    def get_by_id(
        self: entries.Resource[queries.TenantMissing, entries.Elsewhere[_Name]], uuid: object,
        additional_properties: object = None, with_vector: object = False, class_name: _Name = None,
        node_name: object = None, consistency_level: object = None, tenant: object = None,
    ) -> Never: ...
    @overload
    def get_by_id(
        self: object, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], node_name: str | None = None,
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> JsonObject | A | None: ...
    @overload
    def get_by_id(
        self: object, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: str | type[A] | None = None, node_name: str | None = None, *, consistency_level: Computed,
        tenant: str | None = None,
    ) -> Any | None: ...
    @overload
    def get(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    def get(
        self: object, uuid: UUID | None = None, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: Computed, node_name: str | None = None,
        consistency_level: ConsistencyLevel | str | None = None, limit: int | None = None, after: UUID | None = None,
        offset: int | None = None, sort: AnyDict | None = None, tenant: str | None = None,
    ) -> JsonObject | None: ...
    @overload
    def get(
        self: object, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: type[_ClassWithoutTenants], node_name: str | None = None,
        consistency_level: dicts.Level | None = None, limit: int | None = None, after: UUID | None = None,
        offset: int | None = None, sort: AnyDict | None = None, tenant: str | None = None,
    ) -> _ClassWithoutTenants | None: ...
    @overload
    def get(
        self: entries.Resource[queries.Ready, object], uuid: UUID, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: type[A], node_name: str | None = None,
        consistency_level: dicts.Level | None = None, limit: int | None = None, after: UUID | None = None,
        offset: int | None = None, sort: AnyDict | None = None, tenant: str | None = None,
    ) -> A | None: ...
    @overload
    def get(
        self: object, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: type[A], node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None,
    ) -> A | None: ...
    @overload
    def get(
        self: object, uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        *, class_name: type[_ClassWithoutTenants], node_name: str | None = None,
        consistency_level: dicts.Level | None = None, limit: int | None = None, after: UUID | None = None,
        offset: int | None = None, sort: AnyDict | None = None, tenant: str | None = None,
    ) -> list[_ClassWithoutTenants]: ...
    @overload
    def get(
        self: entries.Resource[queries.Ready, object], uuid: None = None,
        additional_properties: Sequence[str] | None = None, with_vector: bool = False, *, class_name: type[A],
        node_name: str | None = None, consistency_level: dicts.Level | None = None, limit: int | None = None,
        after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, tenant: str | None = None,
    ) -> list[A]: ...
    @overload
    def get(
        self: object, uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        *, class_name: type[A], node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None,
    ) -> list[A]: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    def get(
        self: entries.Resource[queries.TenantMissing, entries.Elsewhere[_Name]], uuid: object = None,
        additional_properties: object = None, with_vector: object = False, class_name: _Name = None,
        node_name: object = None, consistency_level: object = None, limit: object = None, after: object = None,
        offset: object = None, sort: object = None, tenant: object = None,
    ) -> Never: ...
    @overload
    def get(
        self: object, uuid: UUID | None = None, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        node_name: str | None = None, consistency_level: dicts.Level | None | Rough = None, limit: int | None = None,
        after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, tenant: str | None = None,
    ) -> Any: ...
    @overload
    def get(
        self: object, uuid: UUID | None = None, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, class_name: ClassName | None = None, node_name: str | None = None, *,
        consistency_level: Computed, limit: int | None = None, after: UUID | None = None, offset: int | None = None,
        sort: AnyDict | None = None, tenant: str | None = None,
    ) -> Any | None: ...
    @overload
    def iterate(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    def iterate(
        self: object, class_name: Computed, *, where: Where | AnyDict | Condition[Any] | None = None,
        exact: bool = False, properties: Sequence[str | Selectable[Any]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: ConsistencyLevel | str | None = None,
    ) -> Iterator[JsonObject]: ...
    @overload
    def iterate(
        self: object,
        class_name: selections.SelectsWithoutTenants[
            A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result,
        ],
        *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: selections.ItemList[selections.Owner, selections.Tag], tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[selections.Result]: ...
    @overload
    def iterate(
        self: entries.Resource[queries.Ready, object],
        class_name: selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result], *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: selections.ItemList[selections.Owner, selections.Tag], tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[selections.Result]: ...
    @overload
    def iterate(
        self: object,
        class_name: selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result], *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: selections.ItemList[selections.Owner, selections.Tag], tenant: str | None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[selections.Result]: ...
    @overload
    def iterate(
        self: object, class_name: type[_ClassWithoutTenants], *,
        where: Where | AnyDict | Condition[_ClassWithoutTenants] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[_ClassWithoutTenants]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_ClassWithoutTenants]: ...
    @overload
    def iterate(
        self: entries.Resource[queries.Ready, object], class_name: type[A], *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[A]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[A]: ...
    @overload
    def iterate(
        self: object, class_name: type[A], *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[A]] | None = None, tenant: str | None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[A]: ...
    @overload
    def iterate(
        self: object,
        class_name: selections.SelectsWithoutTenants[
            A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result,
        ],
        *, where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: selections.ItemList[selections.Owner, selections.Tag], tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[selections.Result]: ...
    @overload
    def iterate(
        self: entries.Resource[queries.Ready, object],
        class_name: selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result], *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: selections.ItemList[selections.Owner, selections.Tag], tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[selections.Result]: ...
    @overload
    def iterate(
        self: object,
        class_name: selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result], *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: selections.ItemList[selections.Owner, selections.Tag], tenant: str | None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[selections.Result]: ...
    @overload
    def iterate(
        self: object, class_name: type[_ClassWithoutTenants], *,
        where: Where | AnyDict | Condition[_ClassWithoutTenants, UseHasWordsOrFieldTokenization] | None = None,
        exact: Literal[True], properties: Sequence[str | Selectable[_ClassWithoutTenants]] | None = None,
        tenant: str | None = None, include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto",
        after: UUID | None = None, consistency_level: dicts.Level | None = None,
    ) -> Iterator[_ClassWithoutTenants]: ...
    @overload
    def iterate(
        self: entries.Resource[queries.Ready, object], class_name: type[A], *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: Sequence[str | Selectable[A]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[A]: ...
    @overload
    def iterate(
        self: object, class_name: type[A], *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: Sequence[str | Selectable[A]] | None = None, tenant: str | None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[A]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[queries.TenantMissing, entries.Elsewhere[_Name]], class_name: _Name, *,
        where: object = None, exact: object = False, properties: object = None, tenant: object = None,
        include: object = None, batch_size: object = "auto", after: object = None, consistency_level: object = None,
    ) -> Never: ...
    @overload
    def iterate(
        self: object, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], *,
        where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[Any]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None | Rough = None,
    ) -> Iterator[Any]: ...
    @overload
    def iterate(
        self: object, class_name: ClassName, *, where: BuiltDict[Computed], exact: bool = False,
        properties: Sequence[str | Selectable[Any]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: ConsistencyLevel | str | None = None,
    ) -> Iterator[Any]: ...
    @overload
    def iterate(
        self: object, class_name: ClassName, *, where: Where | AnyDict | Condition[Any] | None = None,
        exact: bool = False, properties: BuiltNames[Computed], tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: ConsistencyLevel | str | None = None,
    ) -> Iterator[Any]: ...
    @overload
    def iterate(
        self: object, class_name: ClassName, *, where: Where | AnyDict | Condition[Any] | None = None,
        exact: bool = False, properties: Sequence[str | Selectable[Any]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: Computed,
    ) -> Iterator[Any]: ...
    @overload
    def export(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    def export(
        self: object, class_name: Computed, *, where: Where | AnyDict | Condition[Any] | None = None,
        exact: bool = False, properties: Sequence[str | Selectable[Any]] | None = None,
        vectors: bool | Sequence[str] = False, tenant: str | None = None, parallel: int = 4, batch_size: int = 1000,
        resume: str | None = None, progress: bool | None = None,
        consistency_level: ConsistencyLevel | str | None = None,
    ) -> Export[JsonObject]: ...
    @overload
    def export(
        self: object,
        class_name: selections.SelectsWithoutTenants[
            A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result,
        ],
        *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: selections.ItemList[selections.Owner, selections.Tag], vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[selections.Result]: ...
    @overload
    def export(
        self: entries.Resource[queries.Ready, object],
        class_name: selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result], *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: selections.ItemList[selections.Owner, selections.Tag], vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[selections.Result]: ...
    @overload
    def export(
        self: object,
        class_name: selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result], *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: selections.ItemList[selections.Owner, selections.Tag], vectors: bool | Sequence[str] = False,
        tenant: str | None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[selections.Result]: ...
    @overload
    def export(
        self: object, class_name: type[_ClassWithoutTenants], *,
        where: Where | AnyDict | Condition[_ClassWithoutTenants] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[_ClassWithoutTenants]] | None = None,
        vectors: bool | Sequence[str] = False, tenant: str | None = None, parallel: int = 4, batch_size: int = 1000,
        resume: str | None = None, progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[_ClassWithoutTenants]: ...
    @overload
    def export(
        self: entries.Resource[queries.Ready, object], class_name: type[A], *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[A]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[A]: ...
    @overload
    def export(
        self: object, class_name: type[A], *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[A]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[A]: ...
    @overload
    def export(
        self: object,
        class_name: selections.SelectsWithoutTenants[
            A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result,
        ],
        *, where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: selections.ItemList[selections.Owner, selections.Tag], vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[selections.Result]: ...
    @overload
    def export(
        self: entries.Resource[queries.Ready, object],
        class_name: selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result], *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: selections.ItemList[selections.Owner, selections.Tag], vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[selections.Result]: ...
    @overload
    def export(
        self: object,
        class_name: selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result], *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: selections.ItemList[selections.Owner, selections.Tag], vectors: bool | Sequence[str] = False,
        tenant: str | None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[selections.Result]: ...
    @overload
    def export(
        self: object, class_name: type[_ClassWithoutTenants], *,
        where: Where | AnyDict | Condition[_ClassWithoutTenants, UseHasWordsOrFieldTokenization] | None = None,
        exact: Literal[True], properties: Sequence[str | Selectable[_ClassWithoutTenants]] | None = None,
        vectors: bool | Sequence[str] = False, tenant: str | None = None, parallel: int = 4, batch_size: int = 1000,
        resume: str | None = None, progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[_ClassWithoutTenants]: ...
    @overload
    def export(
        self: entries.Resource[queries.Ready, object], class_name: type[A], *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: Sequence[str | Selectable[A]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[A]: ...
    @overload
    def export(
        self: object, class_name: type[A], *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: Sequence[str | Selectable[A]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[A]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]: ...
    @overload
    def export(
        self: entries.Resource[queries.TenantMissing, entries.Elsewhere[_Name]], class_name: _Name, *,
        where: object = None, exact: object = False, properties: object = None, vectors: object = False,
        tenant: object = None, parallel: object = 4, batch_size: object = 1000, resume: object = None,
        progress: object = None, consistency_level: object = None,
    ) -> Never: ...
    @overload
    def export(
        self: object, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], *,
        where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[Any]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None | Rough = None,
    ) -> Export[Any]: ...
    @overload
    def export(
        self: object, class_name: ClassName, *, where: BuiltDict[Computed], exact: bool = False,
        properties: Sequence[str | Selectable[Any]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: ConsistencyLevel | str | None = None,
    ) -> Export[Any]: ...
    @overload
    def export(
        self: object, class_name: ClassName, *, where: Where | AnyDict | Condition[Any] | None = None,
        exact: bool = False, properties: BuiltNames[Computed], vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: ConsistencyLevel | str | None = None,
    ) -> Export[Any]: ...
    @overload
    def export(
        self: object, class_name: ClassName, *, where: Where | AnyDict | Condition[Any] | None = None,
        exact: bool = False, properties: Sequence[str | Selectable[Any]] | None = None,
        vectors: bool | Sequence[str] = False, tenant: str | None = None, parallel: int = 4, batch_size: int = 1000,
        resume: str | None = None, progress: bool | None = None, consistency_level: Computed,
    ) -> Export[Any]: ...
    @overload
    def delete(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    def delete(
        self: object, uuid: UUID | Model, class_name: Computed, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    def delete(
        self: object, uuid: UUID | Model, class_name: _ReadyClass | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def delete(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        uuid: UUID | Model, class_name: _KnownName | type[Model], consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> None: ...
    @overload
    def delete(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        uuid: UUID | Model, class_name: _KnownName | type[Model], consistency_level: dicts.Level | None,
        tenant: str | None,
    ) -> None: ...
    @overload
    def delete(
        self: object, uuid: UUID | Model, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    def delete(
        self: object, uuid: UUID | Model, class_name: ClassName | None = None, *, consistency_level: Computed,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    def exists(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    def exists(
        self: object, uuid: UUID | Model, class_name: Computed, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None,
    ) -> bool: ...
    @overload
    def exists(
        self: object, uuid: UUID | Model, class_name: _ReadyClass | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> bool: ...
    @overload
    def exists(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        uuid: UUID | Model, class_name: _KnownName | type[Model], consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> bool: ...
    @overload
    def exists(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        uuid: UUID | Model, class_name: _KnownName | type[Model], consistency_level: dicts.Level | None,
        tenant: str | None,
    ) -> bool: ...
    @overload
    def exists(
        self: object, uuid: UUID | Model, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> bool: ...
    @overload
    def exists(
        self: object, uuid: UUID | Model, class_name: ClassName | None = None, *, consistency_level: Computed,
        tenant: str | None = None,
    ) -> bool: ...
    @overload
    def validate(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: _KnownName | type[Model],
        uuid: UUID | None = None, vector: VectorInput | None = None,
    ) -> responses.Validation: ...
    @overload
    def validate(
        self, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: Computed,
        uuid: UUID | None = None, vector: VectorInput | None = None,
    ) -> responses.Validation: ...

class CheckedQuery(Query, entries.Resource[_State, _Page], Generic[_State, _ReadyClass, _Page]):
    @overload
    def get(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    def get(self: object, class_name: Computed, properties: Any = None) -> GetBuilder: ...
    @overload
    def get(
        self: object,
        class_name: selections.SelectsWithoutTenants[
            A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result,
        ],
        properties: selections.Items[selections.Owner, selections.Tag],
    ) -> selections.SelectedGet[A, _Vector, selections.Result, Never, queries.Ready, _Checks]: ...
    @overload
    def get(
        self: object, class_name: selections.HasDefaultWithoutTenants[A, _Vector, _Checks, selections.Result],
        properties: None = None,
    ) -> selections.SelectedGet[A, _Vector, selections.Result, Never, queries.Ready, _Checks]: ...
    @overload
    def get(
        self: object,
        class_name: selections.SelectsWithTenants[
            A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result,
        ],
        properties: selections.Items[selections.Owner, selections.Tag],
    ) -> selections.SelectedGet[A, _Vector, selections.Result, Never, _State, _Checks]: ...
    @overload
    def get(
        self: object, class_name: selections.HasDefaultWithTenants[A, _Vector, _Checks, selections.Result],
        properties: None = None,
    ) -> selections.SelectedGet[A, _Vector, selections.Result, Never, _State, _Checks]: ...
    @overload
    def get(
        self: object, class_name: queries.CheckedClassWithoutTenants[A, _Vector, _Checks],
        properties: Selection[A] | None = None,
    ) -> TypedGet[A, _Vector, A, Never, queries.Ready, _Checks]: ...
    @overload
    def get(
        self: object, class_name: queries.CheckedClassWithTenants[A, _Vector, _Checks],
        properties: Selection[A] | None = None,
    ) -> TypedGet[A, _Vector, A, Never, _State, _Checks]: ...
    @overload
    def get(self: object, class_name: type[A], properties: Selection[A] | None = None) -> TypedGet[A]: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing, entries.First[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing, entries.Second[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing, entries.Third[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing, entries.Fourth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing, entries.Fifth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing, entries.Sixth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing, entries.Eighth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]: ...
    @overload
    def get(
        self: entries.Resource[queries.TenantMissing, entries.Elsewhere[_Name]], class_name: _Name,
        properties: object = None,
    ) -> Never: ...
    @overload
    def get(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, _KnownSelection]],
        class_name: _KnownName | Rough, properties: _KnownSelection | None = None,
    ) -> queries.UnknownClassOrProperty: ...
    @overload
    def get(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, _MultiTenant, Any, Any, Any, Any]],
        class_name: _MultiTenant, properties: BuiltNames[Computed] | Computed,
    ) -> queries.UncheckedGet[_State]: ...
    @overload
    def get(self: object, class_name: Any, properties: BuiltNames[Computed] | Computed) -> GetBuilder: ...
    @overload
    def aggregate(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    def aggregate(self: object, class_name: Computed) -> AggregateBuilder: ...
    @overload
    def aggregate(
        self: object, class_name: queries.CheckedClassWithoutTenants[A, _Vector, _Checks],
    ) -> TypedAggregate[A, _Vector, queries.Ready, _Checks]: ...
    @overload
    def aggregate(
        self: object, class_name: queries.CheckedClassWithTenants[A, _Vector, _Checks],
    ) -> TypedAggregate[A, _Vector, _State, _Checks]: ...
    @overload
    def aggregate(self: object, class_name: type[A]) -> TypedAggregate[A]: ...
    @overload
    def aggregate(
        self: entries.Resource[
            queries.TenantMissing, entries.First[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AggregateByName[_Tenancy, _Name, _Metrics, _Checks]: ...
    @overload
    def aggregate(
        self: entries.Resource[
            queries.TenantMissing, entries.Second[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AggregateByName[_Tenancy, _Name, _Metrics, _Checks]: ...
    @overload
    def aggregate(
        self: entries.Resource[
            queries.TenantMissing, entries.Third[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AggregateByName[_Tenancy, _Name, _Metrics, _Checks]: ...
    @overload
    def aggregate(
        self: entries.Resource[
            queries.TenantMissing, entries.Fourth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AggregateByName[_Tenancy, _Name, _Metrics, _Checks]: ...
    @overload
    def aggregate(
        self: entries.Resource[
            queries.TenantMissing, entries.Fifth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AggregateByName[_Tenancy, _Name, _Metrics, _Checks]: ...
    @overload
    def aggregate(
        self: entries.Resource[
            queries.TenantMissing, entries.Sixth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AggregateByName[_Tenancy, _Name, _Metrics, _Checks]: ...
    @overload
    def aggregate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AggregateByName[_Tenancy, _Name, _Metrics, _Checks]: ...
    @overload
    def aggregate(
        self: entries.Resource[
            queries.TenantMissing, entries.Eighth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AggregateByName[_Tenancy, _Name, _Metrics, _Checks]: ...
    @overload
    def aggregate(
        self: entries.Resource[queries.TenantMissing, entries.Elsewhere[_Name]], class_name: _Name,
    ) -> Never: ...
    @overload
    def aggregate(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | Rough,
    ) -> queries.UnknownClassOrProperty: ...

class CheckedProperty(Property, entries.Resource[_State, _Page], Generic[_State, _ReadyClass, _Page]):
    @overload
    def create(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        schema_class_name: _KnownName | type[Model], schema_property: str | PathLike[str],
    ) -> None: ...
    @overload
    def create(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        schema_class_name: _KnownName | type[Model], schema_property: dicts.PropertyDefinition[_KnownName],
    ) -> None: ...
    @overload
    def create(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        schema_class_name: _KnownName | type[Model],
        schema_property: dicts.PropertyDefinition[_KnownName] | Either | Or,
    ) -> None: ...
    @overload
    def create(
        self, schema_class_name: Computed, schema_property: PropertySettings | AnyDict | str | PathLike[str],
    ) -> None: ...
    @overload
    def create(self, schema_class_name: ClassName, schema_property: BuiltDict[Computed]) -> None: ...

class CheckedSchema(Schema, entries.Resource[_State, _Page], Generic[_State, _ReadyClass, _Page]):
    property: CheckedProperty[_State, _ReadyClass, _Page]
    @overload
    def create(self, schema: dicts.StoredSchema | str | PathLike[str]) -> None: ...
    @overload
    def create(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        schema: dicts.SchemaDefinition[_KnownName],
    ) -> None: ...
    @overload
    def create(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        schema: dicts.SchemaDefinition[_KnownName] | Either | Or,
    ) -> None: ...
    @overload
    def create(self, schema: BuiltDict[Computed]) -> None: ...
    @overload
    def create_class(self, schema_class: dicts.StoredDefinition | str | PathLike[str]) -> None: ...
    @overload
    def create_class(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        schema_class: dicts.ClassDefinition[_KnownName],
    ) -> None: ...
    @overload
    def create_class(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        schema_class: dicts.ClassDefinition[_KnownName] | Either | Or,
    ) -> None: ...
    @overload
    def create_class(self, schema_class: BuiltDict[Computed]) -> None: ...
    @overload
    def delete_class(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model],
    ) -> None: ...
    @overload
    def delete_class(self, class_name: Computed) -> None: ...
    @overload
    def update_config(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], config: dicts.StoredDefinition,
    ) -> None: ...
    @overload
    def update_config(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], config: dicts.ClassDefinition[_KnownName],
    ) -> None: ...
    @overload
    def update_config(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model] | Rough, config: dicts.ClassDefinition[_KnownName] | Either | Or,
    ) -> None: ...
    @overload
    def update_config(self, class_name: Computed, config: ClassSettings | Mapping[str, Any]) -> None: ...
    @overload
    def update_config(self, class_name: ClassName, config: BuiltDict[Computed]) -> None: ...
    @overload
    def get(self, class_name: None = None) -> responses.Schema: ...
    @overload
    def get(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model],
    ) -> responses.Class: ...
    @overload
    def get(self, class_name: Computed) -> responses.Class: ...
    @overload
    def get_class_shards(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model],
    ) -> responses.ListOf[responses.ShardStatusGetResponse]: ...
    @overload
    def get_class_shards(self, class_name: Computed) -> responses.ListOf[responses.ShardStatusGetResponse]: ...
    @overload
    def update_class_shard(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], status: dicts.ShardStatus, shard_name: str | None = None,
    ) -> JsonObject | list[JsonObject]: ...
    @overload
    def update_class_shard(
        self, class_name: Computed, status: str, shard_name: str | None = None,
    ) -> JsonObject | list[JsonObject]: ...
    @overload
    def update_class_shard(
        self, class_name: ClassName, status: Computed, shard_name: str | None = None,
    ) -> Any | list[Any]: ...
    @overload
    def add_class_tenants(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], tenants: Sequence[Tenant | str],
    ) -> None: ...
    @overload
    def add_class_tenants(self, class_name: Computed, tenants: Sequence[Tenant | str]) -> None: ...
    @overload
    def remove_class_tenants(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], tenants: Sequence[Tenant | str],
    ) -> None: ...
    @overload
    def remove_class_tenants(self, class_name: Computed, tenants: Sequence[Tenant | str]) -> None: ...
    @overload
    def get_class_tenants(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model],
    ) -> list[Tenant]: ...
    @overload
    def get_class_tenants(self, class_name: Computed) -> list[Tenant]: ...
    @overload
    def get_class_tenant(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], tenant: Tenant | str,
    ) -> Tenant | None: ...
    @overload
    def get_class_tenant(self, class_name: Computed, tenant: Tenant | str) -> Tenant | None: ...
    @overload
    def tenant_exists(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], tenant: Tenant | str,
    ) -> bool: ...
    @overload
    def tenant_exists(self, class_name: Computed, tenant: Tenant | str) -> bool: ...
    @overload
    def update_class_tenants(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], tenants: Sequence[Tenant],
    ) -> None: ...
    @overload
    def update_class_tenants(self, class_name: Computed, tenants: Sequence[Tenant]) -> None: ...

class CheckedClient(Client[RestT_co]):
    def __rest__(self, api: RestT_co, /) -> RestT_co: ...
    @overload
    def with_options(
        self: entries.HasTenantClient[_Client], *, timeout: TimeoutConfig | None = None,
        headers: Mapping[str, str | Callable[[], str | Awaitable[str | None] | None]] | None = None,
        retry: Retry | Literal[False] | None = None, tenant: str, repairs: bool | None = None,
    ) -> _Client: ...
    @overload
    def with_options(
        self: entries.HasTypedClient[_Client], *, timeout: TimeoutConfig | None = None,
        headers: Mapping[str, str | Callable[[], str | Awaitable[str | None] | None]] | None = None,
        retry: Retry | Literal[False] | None = None, tenant: str | None, repairs: bool | None = None,
    ) -> _Client: ...
    @overload
    def with_options(
        self, *, timeout: TimeoutConfig | None = None,
        headers: Mapping[str, str | Callable[[], str | Awaitable[str | None] | None]] | None = None,
        retry: Retry | Literal[False] | None = None, repairs: bool | None = None,
    ) -> Self: ...

class AsyncCheckedBackup(AsyncBackup, entries.Resource[_State, _Page], Generic[_State, _ReadyClass, _Page]):
    @overload
    async def create(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        backup_id: str, backend: dicts.Backend | Rough,
        include_classes: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        exclude_classes: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        wait_for_completion: bool = False, *, include_users: Sequence[str] | str | None = None,
        **options: Unpack[BackupOptions],
    ) -> responses.BackupCreateResponse: ...
    @overload
    async def create(
        self, backup_id: str, backend: Computed, include_classes: Sequence[ClassName] | ClassName | None = None,
        exclude_classes: Sequence[ClassName] | ClassName | None = None, wait_for_completion: bool = False, *,
        include_users: Sequence[str] | str | None = None, **options: Unpack[BackupOptions],
    ) -> responses.BackupCreateResponse: ...
    @overload
    async def create(
        self, backup_id: str, backend: str, include_classes: BuiltNames[Computed] | Computed,
        exclude_classes: Sequence[ClassName] | ClassName | None = None, wait_for_completion: bool = False, *,
        include_users: Sequence[str] | str | None = None, **options: Unpack[BackupOptions],
    ) -> responses.BackupCreateResponse: ...
    @overload
    async def create(
        self, backup_id: str, backend: str, include_classes: Sequence[ClassName] | ClassName | None = None, *,
        exclude_classes: BuiltNames[Computed] | Computed, wait_for_completion: bool = False,
        include_users: Sequence[str] | str | None = None, **options: Unpack[BackupOptions],
    ) -> responses.BackupCreateResponse: ...
    @overload
    async def get_create_status(
        self, backup_id: str, backend: dicts.Backend | Rough, **location: Unpack[BackupLocation],
    ) -> responses.BackupCreateStatusResponse: ...
    @overload
    async def get_create_status(
        self, backup_id: str, backend: Computed, **location: Unpack[BackupLocation],
    ) -> responses.BackupCreateStatusResponse: ...
    @overload
    async def restore(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        backup_id: str, backend: dicts.Backend | Rough,
        include_classes: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        exclude_classes: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        wait_for_completion: bool = False, **options: Unpack[RestoreOptions],
    ) -> responses.BackupRestoreResponse: ...
    @overload
    async def restore(
        self, backup_id: str, backend: Computed, include_classes: Sequence[ClassName] | ClassName | None = None,
        exclude_classes: Sequence[ClassName] | ClassName | None = None, wait_for_completion: bool = False,
        **options: Unpack[RestoreOptions],
    ) -> responses.BackupRestoreResponse: ...
    @overload
    async def restore(
        self, backup_id: str, backend: str, include_classes: BuiltNames[Computed] | Computed,
        exclude_classes: Sequence[ClassName] | ClassName | None = None, wait_for_completion: bool = False,
        **options: Unpack[RestoreOptions],
    ) -> responses.BackupRestoreResponse: ...
    @overload
    async def restore(
        self, backup_id: str, backend: str, include_classes: Sequence[ClassName] | ClassName | None = None, *,
        exclude_classes: BuiltNames[Computed] | Computed, wait_for_completion: bool = False,
        **options: Unpack[RestoreOptions],
    ) -> responses.BackupRestoreResponse: ...
    @overload
    async def get_restore_status(
        self, backup_id: str, backend: dicts.Backend | Rough, **location: Unpack[BackupLocation],
    ) -> responses.BackupRestoreStatusResponse: ...
    @overload
    async def get_restore_status(
        self, backup_id: str, backend: Computed, **location: Unpack[BackupLocation],
    ) -> responses.BackupRestoreStatusResponse: ...
    @overload
    async def get_all(self, backend: dicts.Backend | Rough) -> list[BackupInfo]: ...
    @overload
    async def get_all(self, backend: Computed) -> list[BackupInfo]: ...
    @overload
    async def cancel(
        self, backup_id: str, backend: dicts.Backend | Rough, **location: Unpack[BackupLocation],
    ) -> None: ...
    @overload
    async def cancel(self, backup_id: str, backend: Computed, **location: Unpack[BackupLocation]) -> None: ...
    @overload
    async def cancel_restore(
        self, backup_id: str, backend: dicts.Backend | Rough, **location: Unpack[BackupLocation],
    ) -> None: ...
    @overload
    async def cancel_restore(self, backup_id: str, backend: Computed, **location: Unpack[BackupLocation]) -> None: ...

class AsyncCheckedBatch(AsyncBatch, entries.Resource[_State, _Page], Generic[_State, _ReadyClass, _Page]):
    @overload
    def configure(
        self, batch_size: int | None = ..., creation_time: float | None = None, timeout_retries: int = ...,
        connection_error_retries: int = ..., weaviate_error_retries: WeaviateErrorRetryConf | None = None,
        callback: Callback | None = ..., dynamic: bool | None = None, num_workers: int = 1,
        consistency_level: dicts.Level | None = None, *, raise_on_error: bool = False, max_bytes: int = ...,
        objects_per_minute: float | None = None,
    ) -> Self: ...
    @overload
    def configure(
        self, batch_size: int | None = ..., creation_time: float | None = None, timeout_retries: int = ...,
        connection_error_retries: int = ..., weaviate_error_retries: WeaviateErrorRetryConf | None = None,
        callback: Callback | None = ..., dynamic: bool | None = None, num_workers: int = 1, *,
        consistency_level: Computed, raise_on_error: bool = False, max_bytes: int = ...,
        objects_per_minute: float | None = None,
    ) -> Self: ...
    @overload
    def __call__(
        self, batch_size: int | None = ..., creation_time: float | None = None, timeout_retries: int = ...,
        connection_error_retries: int = ..., weaviate_error_retries: WeaviateErrorRetryConf | None = None,
        callback: Callback | None = ..., dynamic: bool | None = None, num_workers: int = 1,
        consistency_level: dicts.Level | None = None, *, raise_on_error: bool = False, max_bytes: int = ...,
        objects_per_minute: float | None = None,
    ) -> Self: ...
    @overload
    def __call__(
        self, batch_size: int | None = ..., creation_time: float | None = None, timeout_retries: int = ...,
        connection_error_retries: int = ..., weaviate_error_retries: WeaviateErrorRetryConf | None = None,
        callback: Callback | None = ..., dynamic: bool | None = None, num_workers: int = 1, *,
        consistency_level: Computed, raise_on_error: bool = False, max_bytes: int = ...,
        objects_per_minute: float | None = None,
    ) -> Self: ...
    @overload
    async def add_data_object(
        self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never,
    ) -> _Page: ...
    @overload
    async def add_data_object(
        self: object, data_object: AnyDict | PydanticModel | Model, class_name: Computed, uuid: UUID | None = None,
        vector: VectorInput | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: queries.NeedsNoTenant, *, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[queries.Ready, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: Model, *, uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: Model, *, uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        tenant: str | None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel, class_name: _ReadyClass, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel, class_name: _KnownName | type[Model], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel, class_name: _KnownName | type[Model], uuid: UUID | None,
        vector: dicts.Vectors[_KnownVector] | None, tenant: str | None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.First[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.First[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.First[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Second[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Second[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Second[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Third[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Third[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Third[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Fourth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Fourth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Fourth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Fifth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Fifth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Fifth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Sixth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Sixth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Sixth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Seventh[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Seventh[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Seventh[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Eighth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Eighth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Eighth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str: ...
    @overload
    def add_data_object(
        self: entries.Resource[queries.TenantMissing, entries.Elsewhere[_Name]], data_object: object, class_name: _Name,
        uuid: object = None, vector: object = None, tenant: object = None,
    ) -> Never: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[queries.NeedsNoTenant], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[queries.Ready, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any]],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID | None,
        vector: dicts.Vectors[_KnownVector] | None, tenant: str | None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties | Either | Or,
        class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: BuiltDict[Computed], class_name: ClassName | None = None, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    async def add_data_object(
        self: object, data_object: AnyDict | PydanticModel | Model, class_name: ClassName | None = None,
        uuid: UUID | None = None, *, vector: BuiltDict[Computed], tenant: str | None = None,
    ) -> str: ...
    @overload
    async def add_reference(
        self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never,
    ) -> _Page: ...
    @overload
    async def add_reference(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_object_uuid: Model, from_object_class_name: _KnownName | type[Model],
        from_property_name: _Reference | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: _KnownName | type[Model] | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def add_reference(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_object_uuid: UUID | Model, from_object_class_name: _ReadyClass,
        from_property_name: _Reference | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: _KnownName | type[Model] | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def add_reference(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_object_uuid: UUID | Model, from_object_class_name: _KnownName | type[Model],
        from_property_name: _Reference | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: _KnownName | type[Model] | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    async def add_reference(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_object_uuid: UUID | Model, from_object_class_name: _KnownName | type[Model],
        from_property_name: _Reference | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: _KnownName | type[Model] | None, tenant: str | None,
    ) -> None: ...
    @overload
    async def add_reference(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_object_uuid: UUID | Model,
        from_object_class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        from_property_name: _Reference | ReferenceExpression[Any, Any] | Rough, to_object_uuid: UUID | Model,
        to_object_class_name: _KnownName | type[Model] | None | Rough = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def add_reference(
        self: object, from_object_uuid: UUID | Model, from_object_class_name: Computed,
        from_property_name: str | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: ClassName | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def add_reference(
        self: object, from_object_uuid: UUID | Model, from_object_class_name: ClassName, from_property_name: Computed,
        to_object_uuid: UUID | Model, to_object_class_name: ClassName | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def add_reference(
        self: object, from_object_uuid: UUID | Model, from_object_class_name: ClassName,
        from_property_name: str | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: Computed, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def import_objects(
        self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never,
    ) -> _Page: ...
    @overload
    async def import_objects(
        self: object, objects: AsyncObjects, class_name: Computed, *, uuid: UuidSource | Selectable[Typed] = None,
        vector: VectorSource = None, tenant: str | None = None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult: ...
    @overload
    async def import_objects(
        self: object, objects: AsyncObjects, class_name: _ReadyClass, *, uuid: UuidSource = None,
        vector: VectorSource = None, tenant: str | None = None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult: ...
    @overload
    async def import_objects(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        objects: AsyncObjects, class_name: _KnownName | type[Model], *, uuid: UuidSource = None,
        vector: VectorSource = None, tenant: str | None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult: ...
    @overload
    async def import_objects(
        self: object, objects: AsyncObjects, class_name: type[_ClassWithoutTenants], *,
        uuid: Selectable[_ClassWithoutTenants], vector: VectorSource = None, tenant: str | None = None,
        progress: bool | None = None, total: int | None = None, objects_per_minute: float | None = None,
        if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult: ...
    @overload
    async def import_objects(
        self: entries.Resource[queries.Ready, object], objects: AsyncObjects, class_name: type[A], *,
        uuid: Selectable[A], vector: VectorSource = None, tenant: str | None = None, progress: bool | None = None,
        total: int | None = None, objects_per_minute: float | None = None, if_exists: IfExists = "replace",
        **options: Unpack[FileOptions],
    ) -> ImportResult: ...
    @overload
    async def import_objects(
        self: object, objects: AsyncObjects, class_name: type[A], *, uuid: Selectable[A], vector: VectorSource = None,
        tenant: str | None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult: ...
    @overload
    async def import_objects(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        objects: AsyncObjects, class_name: _KnownName, *, uuid: Selectable[Any], vector: VectorSource = None,
        tenant: str | None = None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult: ...
    @overload
    async def import_objects(
        self: object, objects: AsyncObjects, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        *, uuid: UuidSource | Selectable[Typed] = None, vector: VectorSource = None, tenant: str | None = None,
        progress: bool | None = None, total: int | None = None, objects_per_minute: float | None = None,
        if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult: ...
    @overload
    async def update_objects(
        self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never,
    ) -> _Page: ...
    @overload
    async def update_objects(
        self: object, class_name: Computed, changes: AnyDict | A | AsyncObjects, *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool = False, all_objects: bool = False,
        uuid: UuidSource | Selectable[A] = None, vector: VectorSource = None, upsert: bool = False,
        tenant: str | None = None, dry_run: bool = False, parallel: int = 8, progress: bool | None = None,
        **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    async def update_objects(
        self: object, class_name: type[A], changes: AnyDict | A | AsyncObjects, *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool = False, all_objects: bool = False,
        uuid: UuidSource | Selectable[A] = None, vector: VectorSource = None, upsert: bool = False,
        tenant: str | None = None, dry_run: bool = False, parallel: int = 8, progress: bool | None = None,
        **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    async def update_objects(
        self: object, class_name: type[A], changes: AnyDict | A | AsyncObjects, *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        all_objects: bool = False, uuid: UuidSource | Selectable[A] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    async def update_objects(
        self: entries.Resource[
            queries.TenantMissing, entries.First[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | AsyncObjects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    async def update_objects(
        self: entries.Resource[
            queries.TenantMissing, entries.Second[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | AsyncObjects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    async def update_objects(
        self: entries.Resource[
            queries.TenantMissing, entries.Third[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | AsyncObjects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    async def update_objects(
        self: entries.Resource[
            queries.TenantMissing, entries.Fourth[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | AsyncObjects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    async def update_objects(
        self: entries.Resource[
            queries.TenantMissing, entries.Fifth[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | AsyncObjects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    async def update_objects(
        self: entries.Resource[
            queries.TenantMissing, entries.Sixth[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | AsyncObjects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    async def update_objects(
        self: entries.Resource[
            queries.TenantMissing, entries.Seventh[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | AsyncObjects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    async def update_objects(
        self: entries.Resource[
            queries.TenantMissing, entries.Eighth[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | AsyncObjects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    def update_objects(
        self: entries.Resource[queries.TenantMissing, entries.Elsewhere[_Name]], class_name: _Name, changes: object, *,
        where: object = None, exact: object = False, all_objects: object = False, uuid: object = None,
        vector: object = None, upsert: object = False, tenant: object = None, dry_run: object = False,
        parallel: object = 8, progress: object = None, **options: Unpack[FileOptions],
    ) -> Never: ...
    @overload
    async def update_objects(
        self: object, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        changes: AnyDict | A | AsyncObjects, *, where: Where | AnyDict | Condition[A] | None = None,
        exact: bool = False, all_objects: bool = False, uuid: UuidSource | Selectable[A] = None,
        vector: VectorSource = None, upsert: bool = False, tenant: str | None = None, dry_run: bool = False,
        parallel: int = 8, progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    async def update_objects(
        self: object, class_name: str | type[A], changes: AnyDict | A | AsyncObjects, *, where: BuiltDict[Computed],
        exact: bool = False, all_objects: bool = False, uuid: UuidSource | Selectable[A] = None,
        vector: VectorSource = None, upsert: bool = False, tenant: str | None = None, dry_run: bool = False,
        parallel: int = 8, progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult: ...
    @overload
    async def delete_objects(
        self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never,
    ) -> _Page: ...
    @overload
    async def delete_objects(
        self: object, class_name: Computed, where: Where | AnyDict | Condition[A], output: str = "minimal",
        dry_run: bool = False, tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: object, class_name: type[_ClassWithoutTenants], where: Where | AnyDict | Condition[_ClassWithoutTenants],
        output: dicts.Output = "minimal", dry_run: bool = False, tenant: str | None = None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[queries.Ready, object], class_name: type[A], where: Where | AnyDict | Condition[A],
        output: dicts.Output = "minimal", dry_run: bool = False, tenant: str | None = None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: object, class_name: type[A], where: Where | AnyDict | Condition[A], output: dicts.Output = "minimal",
        dry_run: bool = False, *, tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: object, class_name: type[A], where: Where | AnyDict | Condition[A], output: dicts.Output, dry_run: bool,
        tenant: str | None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: object, class_name: type[_ClassWithoutTenants],
        where: Where | AnyDict | Condition[_ClassWithoutTenants, UseHasWordsOrFieldTokenization],
        output: dicts.Output = "minimal", dry_run: bool = False, tenant: str | None = None, *, all: bool = False,
        exact: Literal[True],
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[queries.Ready, object], class_name: type[A],
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization], output: dicts.Output = "minimal",
        dry_run: bool = False, tenant: str | None = None, *, all: bool = False, exact: Literal[True],
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: object, class_name: type[A], where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization],
        output: dicts.Output = "minimal", dry_run: bool = False, *, tenant: str | None, all: bool = False,
        exact: Literal[True],
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: object, class_name: type[A], where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization],
        output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False, exact: Literal[True],
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    def delete_objects(
        self: entries.Resource[queries.TenantMissing, entries.Elsewhere[_Name]], class_name: _Name, where: object,
        output: object = "minimal", dry_run: object = False, tenant: object = None, *, all: object = False,
        exact: object = False,
    ) -> Never: ...
    @overload
    async def delete_objects(
        self: object, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        where: Where | AnyDict | Condition[A], output: dicts.Output | Rough = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: object, class_name: str | type[A], where: BuiltDict[Computed], output: str = "minimal",
        dry_run: bool = False, tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...
    @overload
    async def delete_objects(
        self: object, class_name: str | type[A], where: Where | AnyDict | Condition[A], output: Computed,
        dry_run: bool = False, tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse: ...

class AsyncCheckedCluster(AsyncCluster, entries.Resource[_State, _Page], Generic[_State, _ReadyClass, _Page]):
    @overload
    async def get_nodes_status(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model] | None = None, output: dicts.Output | None = None,
    ) -> responses.ListOf[responses.NodeStatus]: ...
    @overload
    async def get_nodes_status(
        self, class_name: Computed, output: str | None = None,
    ) -> responses.ListOf[responses.NodeStatus]: ...
    @overload
    async def get_nodes_status(
        self, class_name: ClassName | None = None, *, output: Computed,
    ) -> responses.ListOf[responses.NodeStatus]: ...

class AsyncCheckedReference(AsyncReference, entries.Resource[_State, _Page], Generic[_State, _ReadyClass, _Page]):
    @overload
    async def add(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    async def add(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: Model, from_property_name: _Reference | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: _KnownName | type[Model] | None = None, to_class_name: _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def add(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: _ReadyClass | None = None, to_class_name: _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def add(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: _KnownName | type[Model], to_class_name: _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    async def add(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any] | Rough,
        to_uuid: UUID | Model, from_class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        to_class_name: _KnownName | type[Model] | None | Rough = None,
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def add(
        self: object, from_uuid: UUID | Model, from_property_name: Computed, to_uuid: UUID | Model,
        from_class_name: ClassName | None = None, to_class_name: ClassName | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def add(
        self: object, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuid: UUID | Model, from_class_name: Computed, to_class_name: ClassName | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def add(
        self: object, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuid: UUID | Model, from_class_name: ClassName | None = None, *, to_class_name: Computed,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def add(
        self: object, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuid: UUID | Model, from_class_name: ClassName | None = None, to_class_name: ClassName | None = None, *,
        consistency_level: Computed, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def delete(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    async def delete(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: Model, from_property_name: _Reference | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: _KnownName | type[Model] | None = None, to_class_name: _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def delete(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: _ReadyClass | None = None, to_class_name: _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def delete(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: _KnownName | type[Model], to_class_name: _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    async def delete(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any] | Rough,
        to_uuid: UUID | Model, from_class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        to_class_name: _KnownName | type[Model] | None | Rough = None,
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def delete(
        self: object, from_uuid: UUID | Model, from_property_name: Computed, to_uuid: UUID | Model,
        from_class_name: ClassName | None = None, to_class_name: ClassName | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def delete(
        self: object, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuid: UUID | Model, from_class_name: Computed, to_class_name: ClassName | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def delete(
        self: object, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuid: UUID | Model, from_class_name: ClassName | None = None, *, to_class_name: Computed,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def delete(
        self: object, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuid: UUID | Model, from_class_name: ClassName | None = None, to_class_name: ClassName | None = None, *,
        consistency_level: Computed, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def update(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    async def update(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: Model, from_property_name: _Reference | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: _KnownName | type[Model] | None = None,
        to_class_names: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: _ReadyClass | None = None,
        to_class_names: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: _KnownName | type[Model],
        to_class_names: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any] | Rough,
        to_uuids: Sequence[UUID | Model] | UUID | Model,
        from_class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        to_class_names: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None | Rough = None,
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def update(
        self: object, from_uuid: UUID | Model, from_property_name: Computed,
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: ClassName | None = None,
        to_class_names: Sequence[ClassName] | ClassName | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def update(
        self: object, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: Computed,
        to_class_names: Sequence[ClassName] | ClassName | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def update(
        self: object, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: ClassName | None = None, *,
        to_class_names: BuiltNames[Computed] | Computed, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    async def update(
        self: object, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: ClassName | None = None,
        to_class_names: Sequence[ClassName] | ClassName | None = None, *, consistency_level: Computed,
        tenant: str | None = None,
    ) -> None: ...

class AsyncCheckedDataObject(AsyncDataObject, entries.Resource[_State, _Page], Generic[_State, _ReadyClass, _Page]):
    reference: AsyncCheckedReference[_State, _ReadyClass, _Page]
    @overload
    async def create(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    async def create(
        self: object, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: Computed,
        uuid: UUID | None = None, vector: VectorInput | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: queries.NeedsNoTenant, *, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[queries.Ready, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: Model, *, uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: Model, *, uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel | str | PathLike[str], class_name: _ReadyClass, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel | str | PathLike[str], class_name: _KnownName | type[Model],
        uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[
            queries.TenantMissing, entries.First[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[
            queries.TenantMissing, entries.First[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Second[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Second[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Third[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Third[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Fourth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Fourth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Fifth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Fifth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Sixth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Sixth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Seventh[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Seventh[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Eighth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Eighth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str: ...
    @overload
    def create(
        self: entries.Resource[queries.TenantMissing, entries.Elsewhere[_Name]], data_object: object, class_name: _Name,
        uuid: object = None, vector: object = None, consistency_level: object = None, tenant: object = None,
    ) -> Never: ...
    @overload
    async def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[queries.NeedsNoTenant], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[queries.Ready, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any]],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties | Either | Or,
        class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None | Rough = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    async def create(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: BuiltDict[Computed], class_name: ClassName | None = None, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None,
    ) -> str: ...
    @overload
    async def create(
        self: object, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model,
        class_name: ClassName | None = None, uuid: UUID | None = None, *, vector: BuiltDict[Computed],
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> str: ...
    @overload
    async def create(
        self: object, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model,
        class_name: ClassName | None = None, uuid: UUID | None = None, vector: VectorInput | None = None, *,
        consistency_level: Computed, tenant: str | None = None,
    ) -> str: ...
    @overload
    async def update(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    async def update(
        self: object, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: Computed,
        uuid: UUID | None = None, vector: VectorInput | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: Model, *, uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel | str | PathLike[str], class_name: _ReadyClass, uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel | str | PathLike[str], class_name: _KnownName | type[Model], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[
            queries.TenantMissing, entries.First[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[
            queries.TenantMissing, entries.First[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Second[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Second[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Third[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Third[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Fourth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Fourth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Fifth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Fifth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Sixth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Sixth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Seventh[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Seventh[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Eighth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Eighth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def update(
        self: entries.Resource[queries.TenantMissing, entries.Elsewhere[_Name]], data_object: object, class_name: _Name,
        uuid: object, vector: object = None, consistency_level: object = None, tenant: object = None,
    ) -> Never: ...
    @overload
    async def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[queries.NeedsNoTenant], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[queries.Ready, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any]],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties | Either | Or,
        class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None | Rough = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    async def update(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: BuiltDict[Computed], class_name: ClassName | None = None, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    async def update(
        self: object, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model,
        class_name: ClassName | None = None, uuid: UUID | None = None, *, vector: BuiltDict[Computed],
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def update(
        self: object, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model,
        class_name: ClassName | None = None, uuid: UUID | None = None, vector: VectorInput | None = None, *,
        consistency_level: Computed, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def replace(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    async def replace(
        self: object, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: Computed,
        uuid: UUID | None = None, vector: VectorInput | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def replace(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: Model, *, uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def replace(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel | str | PathLike[str], class_name: _ReadyClass, uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    async def replace(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel | str | PathLike[str], class_name: _KnownName | type[Model], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> None: ...
    @overload
    async def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.First[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.First[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    async def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Second[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Second[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    async def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Third[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Third[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    async def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Fourth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Fourth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    async def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Fifth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Fifth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    async def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Sixth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Sixth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    async def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Seventh[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Seventh[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    async def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Eighth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Eighth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None: ...
    @overload
    def replace(
        self: entries.Resource[queries.TenantMissing, entries.Elsewhere[_Name]], data_object: object, class_name: _Name,
        uuid: object, vector: object = None, consistency_level: object = None, tenant: object = None,
    ) -> Never: ...
    @overload
    async def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[queries.NeedsNoTenant], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    async def replace(
        self: entries.Resource[queries.Ready, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any]],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    async def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> None: ...
    @overload
    async def replace(
        self: entries.Resource[
            queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties | Either | Or,
        class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None | Rough = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    async def replace(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: BuiltDict[Computed], class_name: ClassName | None = None, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    async def replace(
        self: object, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model,
        class_name: ClassName | None = None, uuid: UUID | None = None, *, vector: BuiltDict[Computed],
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def replace(
        self: object, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model,
        class_name: ClassName | None = None, uuid: UUID | None = None, vector: VectorInput | None = None, *,
        consistency_level: Computed, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def get_by_id(
        self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never,
    ) -> _Page: ...
    @overload
    async def get_by_id(
        self: object, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: Computed, node_name: str | None = None, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None,
    ) -> JsonObject | None: ...
    @overload
    async def get_by_id(
        self: object, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: type[_ClassWithoutTenants], node_name: str | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> _ClassWithoutTenants | None: ...
    @overload
    async def get_by_id(
        self: entries.Resource[queries.Ready, object], uuid: UUID, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: type[A], node_name: str | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> A | None: ...
    @overload
    async def get_by_id(
        self: object, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: type[A], node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None,
    ) -> A | None: ...
    @overload
    async def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    async def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    async def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    async def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    async def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    async def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    async def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    async def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    async def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    async def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    async def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    async def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    async def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    async def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    async def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    async def get_by_id(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    def get_by_id(
        self: entries.Resource[queries.TenantMissing, entries.Elsewhere[_Name]], uuid: object,
        additional_properties: object = None, with_vector: object = False, class_name: _Name = None,
        node_name: object = None, consistency_level: object = None, tenant: object = None,
    ) -> Never: ...
    @overload
    async def get_by_id(
        self: object, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], node_name: str | None = None,
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> JsonObject | A | None: ...
    @overload
    async def get_by_id(
        self: object, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: str | type[A] | None = None, node_name: str | None = None, *, consistency_level: Computed,
        tenant: str | None = None,
    ) -> Any | None: ...
    @overload
    async def get(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    async def get(
        self: object, uuid: UUID | None = None, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: Computed, node_name: str | None = None,
        consistency_level: ConsistencyLevel | str | None = None, limit: int | None = None, after: UUID | None = None,
        offset: int | None = None, sort: AnyDict | None = None, tenant: str | None = None,
    ) -> JsonObject | None: ...
    @overload
    async def get(
        self: object, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: type[_ClassWithoutTenants], node_name: str | None = None,
        consistency_level: dicts.Level | None = None, limit: int | None = None, after: UUID | None = None,
        offset: int | None = None, sort: AnyDict | None = None, tenant: str | None = None,
    ) -> _ClassWithoutTenants | None: ...
    @overload
    async def get(
        self: entries.Resource[queries.Ready, object], uuid: UUID, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: type[A], node_name: str | None = None,
        consistency_level: dicts.Level | None = None, limit: int | None = None, after: UUID | None = None,
        offset: int | None = None, sort: AnyDict | None = None, tenant: str | None = None,
    ) -> A | None: ...
    @overload
    async def get(
        self: object, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: type[A], node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None,
    ) -> A | None: ...
    @overload
    async def get(
        self: object, uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        *, class_name: type[_ClassWithoutTenants], node_name: str | None = None,
        consistency_level: dicts.Level | None = None, limit: int | None = None, after: UUID | None = None,
        offset: int | None = None, sort: AnyDict | None = None, tenant: str | None = None,
    ) -> list[_ClassWithoutTenants]: ...
    @overload
    async def get(
        self: entries.Resource[queries.Ready, object], uuid: None = None,
        additional_properties: Sequence[str] | None = None, with_vector: bool = False, *, class_name: type[A],
        node_name: str | None = None, consistency_level: dicts.Level | None = None, limit: int | None = None,
        after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, tenant: str | None = None,
    ) -> list[A]: ...
    @overload
    async def get(
        self: object, uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        *, class_name: type[A], node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None,
    ) -> list[A]: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    async def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None: ...
    @overload
    def get(
        self: entries.Resource[queries.TenantMissing, entries.Elsewhere[_Name]], uuid: object = None,
        additional_properties: object = None, with_vector: object = False, class_name: _Name = None,
        node_name: object = None, consistency_level: object = None, limit: object = None, after: object = None,
        offset: object = None, sort: object = None, tenant: object = None,
    ) -> Never: ...
    @overload
    async def get(
        self: object, uuid: UUID | None = None, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, *, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        node_name: str | None = None, consistency_level: dicts.Level | None | Rough = None, limit: int | None = None,
        after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, tenant: str | None = None,
    ) -> Any: ...
    @overload
    async def get(
        self: object, uuid: UUID | None = None, additional_properties: Sequence[str] | None = None,
        with_vector: bool = False, class_name: ClassName | None = None, node_name: str | None = None, *,
        consistency_level: Computed, limit: int | None = None, after: UUID | None = None, offset: int | None = None,
        sort: AnyDict | None = None, tenant: str | None = None,
    ) -> Any | None: ...
    @overload
    def iterate(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    def iterate(
        self: object, class_name: Computed, *, where: Where | AnyDict | Condition[Any] | None = None,
        exact: bool = False, properties: Sequence[str | Selectable[Any]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: ConsistencyLevel | str | None = None,
    ) -> AsyncIterator[JsonObject]: ...
    @overload
    def iterate(
        self: object,
        class_name: selections.SelectsWithoutTenants[
            A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result,
        ],
        *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: selections.ItemList[selections.Owner, selections.Tag], tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[selections.Result]: ...
    @overload
    def iterate(
        self: entries.Resource[queries.Ready, object],
        class_name: selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result], *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: selections.ItemList[selections.Owner, selections.Tag], tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[selections.Result]: ...
    @overload
    def iterate(
        self: object,
        class_name: selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result], *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: selections.ItemList[selections.Owner, selections.Tag], tenant: str | None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[selections.Result]: ...
    @overload
    def iterate(
        self: object, class_name: type[_ClassWithoutTenants], *,
        where: Where | AnyDict | Condition[_ClassWithoutTenants] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[_ClassWithoutTenants]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_ClassWithoutTenants]: ...
    @overload
    def iterate(
        self: entries.Resource[queries.Ready, object], class_name: type[A], *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[A]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[A]: ...
    @overload
    def iterate(
        self: object, class_name: type[A], *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[A]] | None = None, tenant: str | None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[A]: ...
    @overload
    def iterate(
        self: object,
        class_name: selections.SelectsWithoutTenants[
            A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result,
        ],
        *, where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: selections.ItemList[selections.Owner, selections.Tag], tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[selections.Result]: ...
    @overload
    def iterate(
        self: entries.Resource[queries.Ready, object],
        class_name: selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result], *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: selections.ItemList[selections.Owner, selections.Tag], tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[selections.Result]: ...
    @overload
    def iterate(
        self: object,
        class_name: selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result], *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: selections.ItemList[selections.Owner, selections.Tag], tenant: str | None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[selections.Result]: ...
    @overload
    def iterate(
        self: object, class_name: type[_ClassWithoutTenants], *,
        where: Where | AnyDict | Condition[_ClassWithoutTenants, UseHasWordsOrFieldTokenization] | None = None,
        exact: Literal[True], properties: Sequence[str | Selectable[_ClassWithoutTenants]] | None = None,
        tenant: str | None = None, include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto",
        after: UUID | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_ClassWithoutTenants]: ...
    @overload
    def iterate(
        self: entries.Resource[queries.Ready, object], class_name: type[A], *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: Sequence[str | Selectable[A]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[A]: ...
    @overload
    def iterate(
        self: object, class_name: type[A], *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: Sequence[str | Selectable[A]] | None = None, tenant: str | None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[A]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]: ...
    @overload
    def iterate(
        self: entries.Resource[queries.TenantMissing, entries.Elsewhere[_Name]], class_name: _Name, *,
        where: object = None, exact: object = False, properties: object = None, tenant: object = None,
        include: object = None, batch_size: object = "auto", after: object = None, consistency_level: object = None,
    ) -> Never: ...
    @overload
    def iterate(
        self: object, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], *,
        where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[Any]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None | Rough = None,
    ) -> AsyncIterator[Any]: ...
    @overload
    def iterate(
        self: object, class_name: ClassName, *, where: BuiltDict[Computed], exact: bool = False,
        properties: Sequence[str | Selectable[Any]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: ConsistencyLevel | str | None = None,
    ) -> AsyncIterator[Any]: ...
    @overload
    def iterate(
        self: object, class_name: ClassName, *, where: Where | AnyDict | Condition[Any] | None = None,
        exact: bool = False, properties: BuiltNames[Computed], tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: ConsistencyLevel | str | None = None,
    ) -> AsyncIterator[Any]: ...
    @overload
    def iterate(
        self: object, class_name: ClassName, *, where: Where | AnyDict | Condition[Any] | None = None,
        exact: bool = False, properties: Sequence[str | Selectable[Any]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: Computed,
    ) -> AsyncIterator[Any]: ...
    @overload
    def export(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    def export(
        self: object, class_name: Computed, *, where: Where | AnyDict | Condition[Any] | None = None,
        exact: bool = False, properties: Sequence[str | Selectable[Any]] | None = None,
        vectors: bool | Sequence[str] = False, tenant: str | None = None, parallel: int = 4, batch_size: int = 1000,
        resume: str | None = None, progress: bool | None = None,
        consistency_level: ConsistencyLevel | str | None = None,
    ) -> AsyncExport[JsonObject]: ...
    @overload
    def export(
        self: object,
        class_name: selections.SelectsWithoutTenants[
            A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result,
        ],
        *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: selections.ItemList[selections.Owner, selections.Tag], vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[selections.Result]: ...
    @overload
    def export(
        self: entries.Resource[queries.Ready, object],
        class_name: selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result], *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: selections.ItemList[selections.Owner, selections.Tag], vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[selections.Result]: ...
    @overload
    def export(
        self: object,
        class_name: selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result], *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: selections.ItemList[selections.Owner, selections.Tag], vectors: bool | Sequence[str] = False,
        tenant: str | None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[selections.Result]: ...
    @overload
    def export(
        self: object, class_name: type[_ClassWithoutTenants], *,
        where: Where | AnyDict | Condition[_ClassWithoutTenants] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[_ClassWithoutTenants]] | None = None,
        vectors: bool | Sequence[str] = False, tenant: str | None = None, parallel: int = 4, batch_size: int = 1000,
        resume: str | None = None, progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_ClassWithoutTenants]: ...
    @overload
    def export(
        self: entries.Resource[queries.Ready, object], class_name: type[A], *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[A]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[A]: ...
    @overload
    def export(
        self: object, class_name: type[A], *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[A]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[A]: ...
    @overload
    def export(
        self: object,
        class_name: selections.SelectsWithoutTenants[
            A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result,
        ],
        *, where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: selections.ItemList[selections.Owner, selections.Tag], vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[selections.Result]: ...
    @overload
    def export(
        self: entries.Resource[queries.Ready, object],
        class_name: selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result], *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: selections.ItemList[selections.Owner, selections.Tag], vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[selections.Result]: ...
    @overload
    def export(
        self: object,
        class_name: selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result], *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: selections.ItemList[selections.Owner, selections.Tag], vectors: bool | Sequence[str] = False,
        tenant: str | None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[selections.Result]: ...
    @overload
    def export(
        self: object, class_name: type[_ClassWithoutTenants], *,
        where: Where | AnyDict | Condition[_ClassWithoutTenants, UseHasWordsOrFieldTokenization] | None = None,
        exact: Literal[True], properties: Sequence[str | Selectable[_ClassWithoutTenants]] | None = None,
        vectors: bool | Sequence[str] = False, tenant: str | None = None, parallel: int = 4, batch_size: int = 1000,
        resume: str | None = None, progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_ClassWithoutTenants]: ...
    @overload
    def export(
        self: entries.Resource[queries.Ready, object], class_name: type[A], *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: Sequence[str | Selectable[A]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[A]: ...
    @overload
    def export(
        self: object, class_name: type[A], *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: Sequence[str | Selectable[A]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[A]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]: ...
    @overload
    def export(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]: ...
    @overload
    def export(
        self: entries.Resource[queries.TenantMissing, entries.Elsewhere[_Name]], class_name: _Name, *,
        where: object = None, exact: object = False, properties: object = None, vectors: object = False,
        tenant: object = None, parallel: object = 4, batch_size: object = 1000, resume: object = None,
        progress: object = None, consistency_level: object = None,
    ) -> Never: ...
    @overload
    def export(
        self: object, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], *,
        where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[Any]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None | Rough = None,
    ) -> AsyncExport[Any]: ...
    @overload
    def export(
        self: object, class_name: ClassName, *, where: BuiltDict[Computed], exact: bool = False,
        properties: Sequence[str | Selectable[Any]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: ConsistencyLevel | str | None = None,
    ) -> AsyncExport[Any]: ...
    @overload
    def export(
        self: object, class_name: ClassName, *, where: Where | AnyDict | Condition[Any] | None = None,
        exact: bool = False, properties: BuiltNames[Computed], vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: ConsistencyLevel | str | None = None,
    ) -> AsyncExport[Any]: ...
    @overload
    def export(
        self: object, class_name: ClassName, *, where: Where | AnyDict | Condition[Any] | None = None,
        exact: bool = False, properties: Sequence[str | Selectable[Any]] | None = None,
        vectors: bool | Sequence[str] = False, tenant: str | None = None, parallel: int = 4, batch_size: int = 1000,
        resume: str | None = None, progress: bool | None = None, consistency_level: Computed,
    ) -> AsyncExport[Any]: ...
    @overload
    async def delete(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    async def delete(
        self: object, uuid: UUID | Model, class_name: Computed, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    async def delete(
        self: object, uuid: UUID | Model, class_name: _ReadyClass | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def delete(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        uuid: UUID | Model, class_name: _KnownName | type[Model], consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> None: ...
    @overload
    async def delete(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        uuid: UUID | Model, class_name: _KnownName | type[Model], consistency_level: dicts.Level | None,
        tenant: str | None,
    ) -> None: ...
    @overload
    async def delete(
        self: object, uuid: UUID | Model, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> None: ...
    @overload
    async def delete(
        self: object, uuid: UUID | Model, class_name: ClassName | None = None, *, consistency_level: Computed,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    async def exists(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    async def exists(
        self: object, uuid: UUID | Model, class_name: Computed, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None,
    ) -> bool: ...
    @overload
    async def exists(
        self: object, uuid: UUID | Model, class_name: _ReadyClass | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> bool: ...
    @overload
    async def exists(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        uuid: UUID | Model, class_name: _KnownName | type[Model], consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> bool: ...
    @overload
    async def exists(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        uuid: UUID | Model, class_name: _KnownName | type[Model], consistency_level: dicts.Level | None,
        tenant: str | None,
    ) -> bool: ...
    @overload
    async def exists(
        self: object, uuid: UUID | Model, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> bool: ...
    @overload
    async def exists(
        self: object, uuid: UUID | Model, class_name: ClassName | None = None, *, consistency_level: Computed,
        tenant: str | None = None,
    ) -> bool: ...
    @overload
    async def validate(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: _KnownName | type[Model],
        uuid: UUID | None = None, vector: VectorInput | None = None,
    ) -> responses.Validation: ...
    @overload
    async def validate(
        self, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: Computed,
        uuid: UUID | None = None, vector: VectorInput | None = None,
    ) -> responses.Validation: ...

class AsyncCheckedQuery(AsyncQuery, entries.Resource[_State, _Page], Generic[_State, _ReadyClass, _Page]):
    @overload
    def get(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    def get(self: object, class_name: Computed, properties: Any = None) -> AsyncGetBuilder: ...
    @overload
    def get(
        self: object,
        class_name: selections.SelectsWithoutTenants[
            A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result,
        ],
        properties: selections.Items[selections.Owner, selections.Tag],
    ) -> selections.AsyncSelectedGet[A, _Vector, selections.Result, Never, queries.Ready, _Checks]: ...
    @overload
    def get(
        self: object, class_name: selections.HasDefaultWithoutTenants[A, _Vector, _Checks, selections.Result],
        properties: None = None,
    ) -> selections.AsyncSelectedGet[A, _Vector, selections.Result, Never, queries.Ready, _Checks]: ...
    @overload
    def get(
        self: object,
        class_name: selections.SelectsWithTenants[
            A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result,
        ],
        properties: selections.Items[selections.Owner, selections.Tag],
    ) -> selections.AsyncSelectedGet[A, _Vector, selections.Result, Never, _State, _Checks]: ...
    @overload
    def get(
        self: object, class_name: selections.HasDefaultWithTenants[A, _Vector, _Checks, selections.Result],
        properties: None = None,
    ) -> selections.AsyncSelectedGet[A, _Vector, selections.Result, Never, _State, _Checks]: ...
    @overload
    def get(
        self: object, class_name: queries.CheckedClassWithoutTenants[A, _Vector, _Checks],
        properties: Selection[A] | None = None,
    ) -> AsyncTypedGet[A, _Vector, A, Never, queries.Ready, _Checks]: ...
    @overload
    def get(
        self: object, class_name: queries.CheckedClassWithTenants[A, _Vector, _Checks],
        properties: Selection[A] | None = None,
    ) -> AsyncTypedGet[A, _Vector, A, Never, _State, _Checks]: ...
    @overload
    def get(self: object, class_name: type[A], properties: Selection[A] | None = None) -> AsyncTypedGet[A]: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing, entries.First[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing, entries.Second[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing, entries.Third[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing, entries.Fourth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing, entries.Fifth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing, entries.Sixth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]: ...
    @overload
    def get(
        self: entries.Resource[
            queries.TenantMissing, entries.Eighth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]: ...
    @overload
    def get(
        self: entries.Resource[queries.TenantMissing, entries.Elsewhere[_Name]], class_name: _Name,
        properties: object = None,
    ) -> Never: ...
    @overload
    def get(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, _KnownSelection]],
        class_name: _KnownName | Rough, properties: _KnownSelection | None = None,
    ) -> queries.UnknownClassOrProperty: ...
    @overload
    def get(
        self: entries.Resource[queries.TenantMissing, entries.Schema[Any, _MultiTenant, Any, Any, Any, Any]],
        class_name: _MultiTenant, properties: BuiltNames[Computed] | Computed,
    ) -> queries.AsyncUncheckedGet[_State]: ...
    @overload
    def get(self: object, class_name: Any, properties: BuiltNames[Computed] | Computed) -> AsyncGetBuilder: ...
    @overload
    def aggregate(self: entries.Resource[queries.TenantMissing, entries.OneOfSeveral], *, page: Never) -> _Page: ...
    @overload
    def aggregate(self: object, class_name: Computed) -> AsyncAggregateBuilder: ...
    @overload
    def aggregate(
        self: object, class_name: queries.CheckedClassWithoutTenants[A, _Vector, _Checks],
    ) -> AsyncTypedAggregate[A, _Vector, queries.Ready, _Checks]: ...
    @overload
    def aggregate(
        self: object, class_name: queries.CheckedClassWithTenants[A, _Vector, _Checks],
    ) -> AsyncTypedAggregate[A, _Vector, _State, _Checks]: ...
    @overload
    def aggregate(self: object, class_name: type[A]) -> AsyncTypedAggregate[A]: ...
    @overload
    def aggregate(
        self: entries.Resource[
            queries.TenantMissing, entries.First[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AsyncAggregateByName[_Tenancy, _Name, _Metrics, _Checks]: ...
    @overload
    def aggregate(
        self: entries.Resource[
            queries.TenantMissing, entries.Second[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AsyncAggregateByName[_Tenancy, _Name, _Metrics, _Checks]: ...
    @overload
    def aggregate(
        self: entries.Resource[
            queries.TenantMissing, entries.Third[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AsyncAggregateByName[_Tenancy, _Name, _Metrics, _Checks]: ...
    @overload
    def aggregate(
        self: entries.Resource[
            queries.TenantMissing, entries.Fourth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AsyncAggregateByName[_Tenancy, _Name, _Metrics, _Checks]: ...
    @overload
    def aggregate(
        self: entries.Resource[
            queries.TenantMissing, entries.Fifth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AsyncAggregateByName[_Tenancy, _Name, _Metrics, _Checks]: ...
    @overload
    def aggregate(
        self: entries.Resource[
            queries.TenantMissing, entries.Sixth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AsyncAggregateByName[_Tenancy, _Name, _Metrics, _Checks]: ...
    @overload
    def aggregate(
        self: entries.Resource[
            queries.TenantMissing,
            entries.Seventh[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AsyncAggregateByName[_Tenancy, _Name, _Metrics, _Checks]: ...
    @overload
    def aggregate(
        self: entries.Resource[
            queries.TenantMissing, entries.Eighth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AsyncAggregateByName[_Tenancy, _Name, _Metrics, _Checks]: ...
    @overload
    def aggregate(
        self: entries.Resource[queries.TenantMissing, entries.Elsewhere[_Name]], class_name: _Name,
    ) -> Never: ...
    @overload
    def aggregate(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | Rough,
    ) -> queries.UnknownClassOrProperty: ...

class AsyncCheckedProperty(AsyncProperty, entries.Resource[_State, _Page], Generic[_State, _ReadyClass, _Page]):
    @overload
    async def create(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        schema_class_name: _KnownName | type[Model], schema_property: str | PathLike[str],
    ) -> None: ...
    @overload
    async def create(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        schema_class_name: _KnownName | type[Model], schema_property: dicts.PropertyDefinition[_KnownName],
    ) -> None: ...
    @overload
    async def create(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        schema_class_name: _KnownName | type[Model],
        schema_property: dicts.PropertyDefinition[_KnownName] | Either | Or,
    ) -> None: ...
    @overload
    async def create(
        self, schema_class_name: Computed, schema_property: PropertySettings | AnyDict | str | PathLike[str],
    ) -> None: ...
    @overload
    async def create(self, schema_class_name: ClassName, schema_property: BuiltDict[Computed]) -> None: ...

class AsyncCheckedSchema(AsyncSchema, entries.Resource[_State, _Page], Generic[_State, _ReadyClass, _Page]):
    property: AsyncCheckedProperty[_State, _ReadyClass, _Page]
    @overload
    async def create(self, schema: dicts.StoredSchema | str | PathLike[str]) -> None: ...
    @overload
    async def create(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        schema: dicts.SchemaDefinition[_KnownName],
    ) -> None: ...
    @overload
    async def create(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        schema: dicts.SchemaDefinition[_KnownName] | Either | Or,
    ) -> None: ...
    @overload
    async def create(self, schema: BuiltDict[Computed]) -> None: ...
    @overload
    async def create_class(self, schema_class: dicts.StoredDefinition | str | PathLike[str]) -> None: ...
    @overload
    async def create_class(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        schema_class: dicts.ClassDefinition[_KnownName],
    ) -> None: ...
    @overload
    async def create_class(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        schema_class: dicts.ClassDefinition[_KnownName] | Either | Or,
    ) -> None: ...
    @overload
    async def create_class(self, schema_class: BuiltDict[Computed]) -> None: ...
    @overload
    async def delete_class(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model],
    ) -> None: ...
    @overload
    async def delete_class(self, class_name: Computed) -> None: ...
    @overload
    async def update_config(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], config: dicts.StoredDefinition,
    ) -> None: ...
    @overload
    async def update_config(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], config: dicts.ClassDefinition[_KnownName],
    ) -> None: ...
    @overload
    async def update_config(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model] | Rough, config: dicts.ClassDefinition[_KnownName] | Either | Or,
    ) -> None: ...
    @overload
    async def update_config(self, class_name: Computed, config: ClassSettings | Mapping[str, Any]) -> None: ...
    @overload
    async def update_config(self, class_name: ClassName, config: BuiltDict[Computed]) -> None: ...
    @overload
    async def get(self, class_name: None = None) -> responses.Schema: ...
    @overload
    async def get(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model],
    ) -> responses.Class: ...
    @overload
    async def get(self, class_name: Computed) -> responses.Class: ...
    @overload
    async def get_class_shards(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model],
    ) -> responses.ListOf[responses.ShardStatusGetResponse]: ...
    @overload
    async def get_class_shards(self, class_name: Computed) -> responses.ListOf[responses.ShardStatusGetResponse]: ...
    @overload
    async def update_class_shard(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], status: dicts.ShardStatus, shard_name: str | None = None,
    ) -> JsonObject | list[JsonObject]: ...
    @overload
    async def update_class_shard(
        self, class_name: Computed, status: str, shard_name: str | None = None,
    ) -> JsonObject | list[JsonObject]: ...
    @overload
    async def update_class_shard(
        self, class_name: ClassName, status: Computed, shard_name: str | None = None,
    ) -> Any | list[Any]: ...
    @overload
    async def add_class_tenants(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], tenants: Sequence[Tenant | str],
    ) -> None: ...
    @overload
    async def add_class_tenants(self, class_name: Computed, tenants: Sequence[Tenant | str]) -> None: ...
    @overload
    async def remove_class_tenants(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], tenants: Sequence[Tenant | str],
    ) -> None: ...
    @overload
    async def remove_class_tenants(self, class_name: Computed, tenants: Sequence[Tenant | str]) -> None: ...
    @overload
    async def get_class_tenants(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model],
    ) -> list[Tenant]: ...
    @overload
    async def get_class_tenants(self, class_name: Computed) -> list[Tenant]: ...
    @overload
    async def get_class_tenant(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], tenant: Tenant | str,
    ) -> Tenant | None: ...
    @overload
    async def get_class_tenant(self, class_name: Computed, tenant: Tenant | str) -> Tenant | None: ...
    @overload
    async def tenant_exists(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], tenant: Tenant | str,
    ) -> bool: ...
    @overload
    async def tenant_exists(self, class_name: Computed, tenant: Tenant | str) -> bool: ...
    @overload
    async def update_class_tenants(
        self: entries.Resource[queries.TenantMissing, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], tenants: Sequence[Tenant],
    ) -> None: ...
    @overload
    async def update_class_tenants(self, class_name: Computed, tenants: Sequence[Tenant]) -> None: ...

class AsyncCheckedClient(AsyncClient[AsyncRestT_co]):
    def __rest__(self, api: AsyncRestT_co, /) -> AsyncRestT_co: ...
    @overload
    def with_options(
        self: entries.HasTenantClient[_Client], *, timeout: TimeoutConfig | None = None,
        headers: Mapping[str, str | Callable[[], str | Awaitable[str | None] | None]] | None = None,
        retry: Retry | Literal[False] | None = None, tenant: str, repairs: bool | None = None,
    ) -> _Client: ...
    @overload
    def with_options(
        self: entries.HasTypedClient[_Client], *, timeout: TimeoutConfig | None = None,
        headers: Mapping[str, str | Callable[[], str | Awaitable[str | None] | None]] | None = None,
        retry: Retry | Literal[False] | None = None, tenant: str | None, repairs: bool | None = None,
    ) -> _Client: ...
    @overload
    def with_options(
        self, *, timeout: TimeoutConfig | None = None,
        headers: Mapping[str, str | Callable[[], str | Awaitable[str | None] | None]] | None = None,
        retry: Retry | Literal[False] | None = None, repairs: bool | None = None,
    ) -> Self: ...
