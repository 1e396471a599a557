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
from weaviate.classes._typing.for_pyright import BuiltDict
from weaviate.classes._typing.for_pyright import BuiltNames
from weaviate.classes._typing.for_pyright import COMPUTED
from weaviate.classes._typing.for_pyright import Computed
from weaviate.classes._typing.for_pyright import ComputedDict
from weaviate.classes._typing.for_pyright import NameSelection
from weaviate.classes._typing.for_pyright import Rough
from weaviate.classes._typing.for_pyright import UnknownClassOrWrongPropertiesOrNoTenant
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

class CheckedBackup(Backup, Generic[_State, _ReadyClass, _Page]):
    @overload
    def create(
        self: CheckedBackup[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        backup_id: str, backend: dicts.Backend | Rough,
        include_classes: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        exclude_classes: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        wait_for_completion: bool = False, *, include_users: Sequence[str] | str | None = None,
        **options: Unpack[BackupOptions],
    ) -> responses.BackupCreateResponse:
        """Start a backup and return its status. By default it has all classes and all database users.

        `include_users` are names of users, with the wildcards * and ?. `wait_for_completion` returns when the backup is
        complete, and raises `BackupFailedException` if it fails. See `BackupOptions` for the other options."""
    @overload
    def create(
        self, backup_id: str, backend: Computed, include_classes: Sequence[ClassName] | ClassName | None = None,
        exclude_classes: Sequence[ClassName] | ClassName | None = None, wait_for_completion: bool = False, *,
        include_users: Sequence[str] | str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED, **options: Unpack[BackupOptions],
    ) -> responses.BackupCreateResponse:
        """Start a backup and return its status. By default it has all classes and all database users."""
    @overload
    def create(
        self, backup_id: str, backend: str, include_classes: BuiltNames[Computed] | Computed,
        exclude_classes: Sequence[ClassName] | ClassName | None = None, wait_for_completion: bool = False, *,
        include_users: Sequence[str] | str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED, **options: Unpack[BackupOptions],
    ) -> responses.BackupCreateResponse:
        """Start a backup and return its status. By default it has all classes and all database users."""
    @overload
    def create(
        self, backup_id: str, backend: str, include_classes: Sequence[ClassName] | ClassName | None = None, *,
        exclude_classes: BuiltNames[Computed] | Computed, wait_for_completion: bool = False,
        include_users: Sequence[str] | str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED, **options: Unpack[BackupOptions],
    ) -> responses.BackupCreateResponse:
        """Start a backup and return its status. By default it has all classes and all database users."""
    @overload
    def get_create_status(
        self, backup_id: str, backend: dicts.Backend | Rough, **location: Unpack[BackupLocation],
    ) -> responses.BackupCreateStatusResponse:
        """Return the status of a backup."""
    @overload
    def get_create_status(
        self, backup_id: str, backend: Computed, *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED, **location: Unpack[BackupLocation],
    ) -> responses.BackupCreateStatusResponse:
        """Return the status of a backup."""
    @overload
    def restore(
        self: CheckedBackup[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        backup_id: str, backend: dicts.Backend | Rough,
        include_classes: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        exclude_classes: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        wait_for_completion: bool = False, **options: Unpack[RestoreOptions],
    ) -> responses.BackupRestoreResponse:
        """Start to restore a backup and return the status. The restored classes must not exist.

        `wait_for_completion` returns when the classes are restored, and raises `BackupFailedException` if that fails.
        Users and roles are only restored on request: see `RestoreOptions`."""
    @overload
    def restore(
        self, backup_id: str, backend: Computed, include_classes: Sequence[ClassName] | ClassName | None = None,
        exclude_classes: Sequence[ClassName] | ClassName | None = None, wait_for_completion: bool = False, *,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED, **options: Unpack[RestoreOptions],
    ) -> responses.BackupRestoreResponse:
        """Start to restore a backup and return the status. The restored classes must not exist."""
    @overload
    def restore(
        self, backup_id: str, backend: str, include_classes: BuiltNames[Computed] | Computed,
        exclude_classes: Sequence[ClassName] | ClassName | None = None, wait_for_completion: bool = False, *,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED, **options: Unpack[RestoreOptions],
    ) -> responses.BackupRestoreResponse:
        """Start to restore a backup and return the status. The restored classes must not exist."""
    @overload
    def restore(
        self, backup_id: str, backend: str, include_classes: Sequence[ClassName] | ClassName | None = None, *,
        exclude_classes: BuiltNames[Computed] | Computed, wait_for_completion: bool = False, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED, **options: Unpack[RestoreOptions],
    ) -> responses.BackupRestoreResponse:
        """Start to restore a backup and return the status. The restored classes must not exist."""
    @overload
    def get_restore_status(
        self, backup_id: str, backend: dicts.Backend | Rough, **location: Unpack[BackupLocation],
    ) -> responses.BackupRestoreStatusResponse:
        """Return the status of a restore."""
    @overload
    def get_restore_status(
        self, backup_id: str, backend: Computed, *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED, **location: Unpack[BackupLocation],
    ) -> responses.BackupRestoreStatusResponse:
        """Return the status of a restore."""
    @overload
    def get_all(self, backend: dicts.Backend | Rough) -> list[BackupInfo]:
        """Return all backups in a storage backend, oldest first, including running and failed backups.

        Needs server 1.31.5 or later, or a 1.30 server with patch 1.30.12 or later."""
    @overload
    def get_all(
        self, backend: Computed, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> list[BackupInfo]:
        """Return all backups in a storage backend, oldest first, including running and failed backups."""
    @overload
    def cancel(self, backup_id: str, backend: dicts.Backend | Rough, **location: Unpack[BackupLocation]) -> None:
        """Cancel a running backup. The server returns an error if the backup is already complete."""
    @overload
    def cancel(
        self, backup_id: str, backend: Computed, *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED, **location: Unpack[BackupLocation],
    ) -> None:
        """Cancel a running backup. The server returns an error if the backup is already complete."""
    @overload
    def cancel_restore(
        self, backup_id: str, backend: dicts.Backend | Rough, **location: Unpack[BackupLocation],
    ) -> None:
        """Stop a restore that is running (server 1.36 and later)."""
    @overload
    def cancel_restore(
        self, backup_id: str, backend: Computed, *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED, **location: Unpack[BackupLocation],
    ) -> None:
        """Stop a restore that is running (server 1.36 and later)."""

class CheckedBatch(Batch, Generic[_State, _ReadyClass, _Page]):
    @overload
    def configure(
        self, batch_size: int | None = ..., creation_time: float | None = None, timeout_retries: int = ...,
        connection_error_retries: int = ..., weaviate_error_retries: WeaviateErrorRetryConf | None = None,
        callback: Callback | None = ..., dynamic: bool | None = None, num_workers: int = 1,
        consistency_level: dicts.Level | None = None, *, raise_on_error: bool = False, max_bytes: int = ...,
        objects_per_minute: float | None = None,
    ) -> Self:
        """Change the settings. Settings that are not given return to their defaults.

        `batch_size`: the number of items in a request. With None, nothing is sent until you call `flush`,
        `create_objects` or `create_references`.
        `creation_time`: the number of seconds that a request may take if `dynamic` is True.
        `timeout_retries`: the number of retries after a timeout. The wait grows with each retry.
        `connection_error_retries`: the number of retries after a connection error, and after statuses such as 429 and
        503. Unless you set this argument, a batch that has reached its server before also waits up to three minutes for
        the server to restart.
        `weaviate_error_retries`: the retry settings for single items that the server rejected.
        `callback`: a function that is called with the server's results of each request. The default prints the first 10
        rejected items.
        `dynamic`: adapt the number of items in a request to the speed of the server. `batch_size` is then only the
        initial size. The default is True, unless `batch_size` is None.
        `num_workers`: the number of requests that are sent at the same time.
        `raise_on_error`: raise `BatchError` at the end of a `with` block in which items failed.
        `max_bytes`: the maximum size of a request.
        `objects_per_minute`: the maximum number of objects to send per minute, to stay within the rate limit of a
        vectorizer."""
    @overload
    def configure(
        self, batch_size: int | None = ..., creation_time: float | None = None, timeout_retries: int = ...,
        connection_error_retries: int = ..., weaviate_error_retries: WeaviateErrorRetryConf | None = None,
        callback: Callback | None = ..., dynamic: bool | None = None, num_workers: int = 1, *,
        consistency_level: Computed, raise_on_error: bool = False, max_bytes: int = ...,
        objects_per_minute: float | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> Self:
        """Change the settings. Settings that are not given return to their defaults."""
    @overload
    def __call__(
        self, batch_size: int | None = ..., creation_time: float | None = None, timeout_retries: int = ...,
        connection_error_retries: int = ..., weaviate_error_retries: WeaviateErrorRetryConf | None = None,
        callback: Callback | None = ..., dynamic: bool | None = None, num_workers: int = 1,
        consistency_level: dicts.Level | None = None, *, raise_on_error: bool = False, max_bytes: int = ...,
        objects_per_minute: float | None = None,
    ) -> Self:
        """Change the settings. Settings that are not given return to their defaults.

        `batch_size`: the number of items in a request. With None, nothing is sent until you call `flush`,
        `create_objects` or `create_references`.
        `creation_time`: the number of seconds that a request may take if `dynamic` is True.
        `timeout_retries`: the number of retries after a timeout. The wait grows with each retry.
        `connection_error_retries`: the number of retries after a connection error, and after statuses such as 429 and
        503. Unless you set this argument, a batch that has reached its server before also waits up to three minutes for
        the server to restart.
        `weaviate_error_retries`: the retry settings for single items that the server rejected.
        `callback`: a function that is called with the server's results of each request. The default prints the first 10
        rejected items.
        `dynamic`: adapt the number of items in a request to the speed of the server. `batch_size` is then only the
        initial size. The default is True, unless `batch_size` is None.
        `num_workers`: the number of requests that are sent at the same time.
        `raise_on_error`: raise `BatchError` at the end of a `with` block in which items failed.
        `max_bytes`: the maximum size of a request.
        `objects_per_minute`: the maximum number of objects to send per minute, to stay within the rate limit of a
        vectorizer."""
    @overload
    def __call__(
        self, batch_size: int | None = ..., creation_time: float | None = None, timeout_retries: int = ...,
        connection_error_retries: int = ..., weaviate_error_retries: WeaviateErrorRetryConf | None = None,
        callback: Callback | None = ..., dynamic: bool | None = None, num_workers: int = 1, *,
        consistency_level: Computed, raise_on_error: bool = False, max_bytes: int = ...,
        objects_per_minute: float | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> Self:
        """Change the settings. Settings that are not given return to their defaults."""
    @overload
    def add_data_object(
        self: CheckedBatch[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: queries.NeedsNoTenant, *, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it.

        `vector` is a vector, or a dict of named vectors. The object is serialized immediately, so an object that can't
        be serialized raises here, and later changes to `data_object` have no effect.

        If an earlier request or callback failed, this call raises that error and does not add the object. The object is
        then listed in `failed_objects` until you add it again."""
    @overload
    def add_data_object(
        self: CheckedBatch[queries.Ready, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: Model, *, uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: Model, *, uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel, class_name: _ReadyClass, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel, class_name: _KnownName | type[Model], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, *, tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel, class_name: _KnownName | type[Model], uuid: UUID | None,
        vector: dicts.Vectors[_KnownVector] | None, tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self, data_object: AnyDict | PydanticModel | Model, class_name: Computed, uuid: UUID | None = None,
        vector: VectorInput | None = None, tenant: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.First[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.First[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.First[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Second[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Second[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Second[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Third[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Third[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Third[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Fourth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Fourth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Fourth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Fifth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Fifth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Fifth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Sixth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Sixth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Sixth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Seventh[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Seventh[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Seventh[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Eighth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Eighth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Eighth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[queries.TenantMissing, Any, entries.Elsewhere[_Name]], data_object: object,
        class_name: _Name, uuid: object = None, vector: object = None, tenant: object = None,
    ) -> Never:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[queries.NeedsNoTenant], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[queries.Ready, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any]],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, *, tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID | None,
        vector: dicts.Vectors[_KnownVector] | None, tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None, tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[queries.Ready, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: BuiltDict[Computed], class_name: ClassName | None = None, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, tenant: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: BuiltDict[Computed], class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None,
        uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: CheckedBatch[queries.Ready, Any, object], data_object: AnyDict | PydanticModel | Model,
        class_name: ClassName | None = None, uuid: UUID | None = None, *, vector: BuiltDict[Computed],
        tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self, data_object: AnyDict | PydanticModel | Model,
        class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None, uuid: UUID | None = None, *,
        vector: BuiltDict[Computed], tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_reference(
        self: CheckedBatch[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_object_uuid: Model, from_object_class_name: _KnownName | type[Model],
        from_property_name: _Reference | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: _KnownName | type[Model] | None = None, tenant: str | None = None,
    ) -> None:
        """Add a cross-reference to the batch. It is sent after the objects that were added before it.

        If an earlier request or callback failed, this call raises that error and does not add the reference. The
        reference is then listed in `failed_references` until you add it again."""
    @overload
    def add_reference(
        self: CheckedBatch[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_object_uuid: UUID | Model, from_object_class_name: _ReadyClass,
        from_property_name: _Reference | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: _KnownName | type[Model] | None = None, tenant: str | None = None,
    ) -> None:
        """Add a cross-reference to the batch. It is sent after the objects that were added before it."""
    @overload
    def add_reference(
        self: CheckedBatch[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_object_uuid: UUID | Model, from_object_class_name: _KnownName | type[Model],
        from_property_name: _Reference | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: _KnownName | type[Model] | None = None, *, tenant: str | None,
    ) -> None:
        """Add a cross-reference to the batch. It is sent after the objects that were added before it."""
    @overload
    def add_reference(
        self: CheckedBatch[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_object_uuid: UUID | Model, from_object_class_name: _KnownName | type[Model],
        from_property_name: _Reference | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: _KnownName | type[Model] | None, tenant: str | None,
    ) -> None:
        """Add a cross-reference to the batch. It is sent after the objects that were added before it."""
    @overload
    def add_reference(
        self: CheckedBatch[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_object_uuid: UUID | Model,
        from_object_class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        from_property_name: _Reference | ReferenceExpression[Any, Any] | Rough, to_object_uuid: UUID | Model,
        to_object_class_name: _KnownName | type[Model] | None | Rough = None, tenant: str | None = None,
    ) -> None:
        """Add a cross-reference to the batch. It is sent after the objects that were added before it."""
    @overload
    def add_reference(
        self, from_object_uuid: UUID | Model, from_object_class_name: Computed,
        from_property_name: str | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: ClassName | None = None, tenant: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Add a cross-reference to the batch. It is sent after the objects that were added before it."""
    @overload
    def add_reference(
        self, from_object_uuid: UUID | Model, from_object_class_name: ClassName, from_property_name: Computed,
        to_object_uuid: UUID | Model, to_object_class_name: ClassName | None = None, tenant: str | None = None, *,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Add a cross-reference to the batch. It is sent after the objects that were added before it."""
    @overload
    def add_reference(
        self, from_object_uuid: UUID | Model, from_object_class_name: ClassName,
        from_property_name: str | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: Computed, tenant: str | None = None, *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> None:
        """Add a cross-reference to the batch. It is sent after the objects that were added before it."""
    @overload
    def import_objects(
        self, objects: Objects, class_name: _ReadyClass, *, uuid: UuidSource = None, vector: VectorSource = None,
        tenant: str | None = None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult:
        """Import any number of objects with the settings of this batch. The result accounts for every row.

        A warning reports objects that were not stored, including objects that can't be serialized. `result.failed`
        lists them with their reasons. With `raise_on_error`, a `BatchError` is raised instead of the warning. If an
        error ends the import, for example because the server is down, `error.result` has the result so far.

        `objects`: dicts, dataclasses, attrs objects, pydantic models or objects of a typed class; a pandas or polars
        dataframe; an Arrow table, record batch, stream or dataset; or the path of a CSV, JSON, Excel or Parquet file,
        or of a folder of Parquet files. In dataframes and tables, datetimes without a time zone are read as UTC.
        `uuid`: the key or column with the uuid, a property such as `Article.isbn`, or a function of the object. If the
        value is not a uuid, a uuid is derived from the value. "content" derives the uuid from the class, the tenant and
        the properties, so that you can repeat an import without duplicates.
        `vector`: a list or a matrix with one vector for each row, the key or column with the vector, or a function of
        the object. For named vectors, pass a dict: `vector={"body": embeddings, "title": "title_embedding"}`. Without
        `uuid` and `vector`, the import uses the keys `id`, `vector` and `vectors.NAME`, which an export has.
        `progress`: show a progress bar. By default, it is shown on terminals if `rich` is installed (extra "progress").
        `total`: the number of objects, for the progress bar.
        `objects_per_minute`: overrides the setting of `configure` for this import.
        `if_exists`: "skip" leaves out the rows whose uuid already exists in the class. These rows are not sent and not
        embedded.
        `options`: `columns`, `rename`, `null`, `schema`, `decimal`, `date_order`, and for files `detect_types`,
        `encoding`, `separator`, `quoting`, `skip_lines`, `sheet` and `rows_key`. They work like the options of
        `weaviate-typed import`. `columns=["title"]` stores only the listed columns, and `rename={"salary": None}` drops
        a column. `uuid`, `vector`, `columns` and `rename` also accept the path of a nested value, such as
        "_source.embedding".

        An import that derives uuids from keys and writes to an existing class takes two requests to search for other
        spellings of the keys, such as `101.0` for `101`. If the keys are whole numbers or the class has an alias, it
        takes one more lookup, plus one or two lookups for every 1,000 rows. With `uuid="content"`, a class with numbers
        costs the same, but only rows that may have another spelling are looked up.

        In a replicated class, a lookup of uuids takes two more requests for every 1,000 new rows. Without the
        permission `delete_data`, it takes two requests for each new row. If the replicas differ about an object, one
        more request makes the server decide whether the object exists."""
    @overload
    def import_objects(
        self: CheckedBatch[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        objects: Objects, class_name: _KnownName | type[Model], *, uuid: UuidSource = None, vector: VectorSource = None,
        tenant: str | None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult:
        """Import any number of objects with the settings of this batch. The result accounts for every row."""
    @overload
    def import_objects(
        self, objects: Objects, class_name: type[_ClassWithoutTenants], *, uuid: Selectable[_ClassWithoutTenants],
        vector: VectorSource = None, tenant: str | None = None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult:
        """Import any number of objects with the settings of this batch. The result accounts for every row."""
    @overload
    def import_objects(
        self: CheckedBatch[queries.Ready, Any, object], objects: Objects, class_name: type[A], *, uuid: Selectable[A],
        vector: VectorSource = None, tenant: str | None = None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult:
        """Import any number of objects with the settings of this batch. The result accounts for every row."""
    @overload
    def import_objects(
        self, objects: Objects, class_name: type[A], *, uuid: Selectable[A], vector: VectorSource = None,
        tenant: str | None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult:
        """Import any number of objects with the settings of this batch. The result accounts for every row."""
    @overload
    def import_objects(
        self: CheckedBatch[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        objects: Objects, class_name: _KnownName, *, uuid: Selectable[Any], vector: VectorSource = None,
        tenant: str | None = None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult:
        """Import any number of objects with the settings of this batch. The result accounts for every row."""
    @overload
    def import_objects(
        self, objects: Objects, class_name: Computed, *, uuid: UuidSource | Selectable[Typed] = None,
        vector: VectorSource = None, tenant: str | None = None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists = "replace", _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED, **options: Unpack[FileOptions],
    ) -> ImportResult:
        """Import any number of objects with the settings of this batch. The result accounts for every row."""
    @overload
    def import_objects(
        self, objects: Objects, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], *,
        uuid: UuidSource | Selectable[Typed] = None, vector: VectorSource = None, tenant: str | None = None,
        progress: bool | None = None, total: int | None = None, objects_per_minute: float | None = None,
        if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult:
        """Import any number of objects with the settings of this batch. The result accounts for every row."""
    @overload
    def update_objects(
        self, class_name: type[A], changes: AnyDict | A | Objects, *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool = False, all_objects: bool = False,
        uuid: UuidSource | Selectable[A] = None, vector: VectorSource = None, upsert: bool = False,
        tenant: str | None = None, dry_run: bool = False, parallel: int = 8, progress: bool | None = None,
        **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references.

        Vectors that you provided yourself are also kept. A warning reports objects that were not updated, and
        `result.failed` lists them. With `raise_on_error`, a `BatchError` is raised instead of the warning. If an error
        ends the update, `error.result` has the result so far.

        `changes`: with `where` or `all_objects`, one dict of new values for all matching objects. Otherwise, rows that
        each identify an object and have its new values: anything that `import_objects` accepts, or changed objects of a
        typed class. None removes a property, an empty cell leaves the property unchanged, and a list of references
        replaces the stored references.
        `exact`: compare the texts of `where` as whole values, as in `delete_objects`.
        `uuid`, `vector`, `options`: as in `import_objects`.
        `upsert`: create the object of a row if it does not exist.
        `dry_run`: change nothing, and return what would happen.
        `parallel`: the number of requests that are sent at the same time. Each object needs its own request.
        `progress`: show a progress bar. By default, it is shown on terminals if `rich` is installed (extra "progress").

        The server can recompute the wrong vectors if the class has tenants or named vectors, or if the update removes a
        text. In these cases, the update first reads each object, and sends the vectors that must not change along with
        the new values. To remove a text that a vector is computed from, the update first sets the text to an empty
        string, so that the server computes a new vector. A second request then removes the property."""
    @overload
    def update_objects(
        self, class_name: type[A], changes: AnyDict | A | Objects, *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        all_objects: bool = False, uuid: UuidSource | Selectable[A] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    def update_objects(
        self, class_name: Computed, changes: AnyDict | A | Objects, *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool = False, all_objects: bool = False,
        uuid: UuidSource | Selectable[A] = None, vector: VectorSource = None, upsert: bool = False,
        tenant: str | None = None, dry_run: bool = False, parallel: int = 8, progress: bool | None = None,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED, **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    def update_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.First[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | Objects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    def update_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | Objects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    def update_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | Objects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    def update_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | Objects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    def update_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | Objects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    def update_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | Objects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    def update_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | Objects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    def update_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | Objects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    def update_objects(
        self: CheckedBatch[queries.TenantMissing, Any, entries.Elsewhere[_Name]], class_name: _Name, changes: object, *,
        where: object = None, exact: object = False, all_objects: object = False, uuid: object = None,
        vector: object = None, upsert: object = False, tenant: object = None, dry_run: object = False,
        parallel: object = 8, progress: object = None, **options: Unpack[FileOptions],
    ) -> Never:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    def update_objects(
        self, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], changes: AnyDict | A | Objects,
        *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False, all_objects: bool = False,
        uuid: UuidSource | Selectable[A] = None, vector: VectorSource = None, upsert: bool = False,
        tenant: str | None = None, dry_run: bool = False, parallel: int = 8, progress: bool | None = None,
        **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    def update_objects(
        self, class_name: str | type[A], changes: AnyDict | A | Objects, *, where: BuiltDict[Computed],
        exact: bool = False, all_objects: bool = False, uuid: UuidSource | Selectable[A] = None,
        vector: VectorSource = None, upsert: bool = False, tenant: str | None = None, dry_run: bool = False,
        parallel: int = 8, progress: bool | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED, **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    def delete_objects(
        self, class_name: type[_ClassWithoutTenants], where: Where | AnyDict | Condition[_ClassWithoutTenants],
        output: dicts.Output = "minimal", dry_run: bool = False, tenant: str | None = None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted.

        By default, the server deletes at most 10,000 objects per request (its setting QUERY_MAXIMUM_RESULTS).
        `all=True` repeats the request until no object matches, and returns the totals. `where` is a filter as in
        queries. `output="verbose"` also lists the objects, and `dry_run=True` deletes nothing.

        The server compares texts by their words, so `Equal "a.pdf"` also matches "b.pdf". The client warns about this.
        With `exact=True`, Equal, NotEqual and the Contains operators compare whole texts, as Python's `==` does.

        >>> import weaviate
        >>> client = weaviate.Client(":memory:")
        >>> uuid = client.data_object.create({"title": "Tides"}, "Article")
        >>> where = {"path": ["title"], "operator": "Equal", "valueText": "Tides"}
        >>> client.batch.delete_objects("Article", where)["results"]["successful"]
        1"""
    @overload
    def delete_objects(
        self: CheckedBatch[queries.Ready, Any, object], class_name: type[A], where: Where | AnyDict | Condition[A],
        output: dicts.Output = "minimal", dry_run: bool = False, tenant: str | None = None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self, class_name: type[A], where: Where | AnyDict | Condition[A], output: dicts.Output = "minimal",
        dry_run: bool = False, *, tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self, class_name: type[A], where: Where | AnyDict | Condition[A], output: dicts.Output, dry_run: bool,
        tenant: str | None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self, class_name: type[_ClassWithoutTenants],
        where: Where | AnyDict | Condition[_ClassWithoutTenants, UseHasWordsOrFieldTokenization],
        output: dicts.Output = "minimal", dry_run: bool = False, tenant: str | None = None, *, all: bool = False,
        exact: Literal[True],
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[queries.Ready, Any, object], class_name: type[A],
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization], output: dicts.Output = "minimal",
        dry_run: bool = False, tenant: str | None = None, *, all: bool = False, exact: Literal[True],
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self, class_name: type[A], where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization],
        output: dicts.Output = "minimal", dry_run: bool = False, *, tenant: str | None, all: bool = False,
        exact: Literal[True],
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self, class_name: type[A], where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization],
        output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False, exact: Literal[True],
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self, class_name: Computed, where: Where | AnyDict | Condition[A], output: str = "minimal",
        dry_run: bool = False, tenant: str | None = None, *, all: bool = False, exact: bool = False,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[queries.TenantMissing, Any, entries.Elsewhere[_Name]], class_name: _Name, where: object,
        output: object = "minimal", dry_run: object = False, tenant: object = None, *, all: object = False,
        exact: object = False,
    ) -> Never:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        where: Where | AnyDict | Condition[A], output: dicts.Output | Rough = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[queries.Ready, Any, object], class_name: str | type[A], where: BuiltDict[Computed],
        output: str = "minimal", dry_run: bool = False, tenant: str | None = None, *, all: bool = False,
        exact: bool = False, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self, class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant, where: BuiltDict[Computed],
        output: str = "minimal", dry_run: bool = False,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, *, all: bool = False, exact: bool = False,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: CheckedBatch[queries.Ready, Any, object], class_name: str | type[A],
        where: Where | AnyDict | Condition[A], output: Computed, dry_run: bool = False, tenant: str | None = None, *,
        all: bool = False, exact: bool = False, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self, class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant, where: Where | AnyDict | Condition[A],
        output: Computed, dry_run: bool = False, tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, *,
        all: bool = False, exact: bool = False, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""

class CheckedCluster(Cluster, Generic[_State, _ReadyClass, _Page]):
    @overload
    def get_nodes_status(
        self: CheckedCluster[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model] | None = None, output: dicts.Output | None = None,
    ) -> responses.ListOf[responses.NodeStatus]:
        """Return the status and version of each node. With `class_name`, shards and counts cover only that class.

        `output` is "minimal" or "verbose". Servers 1.24 and later list shards only with "verbose".

        >>> import weaviate
        >>> client = weaviate.Client(":memory:")
        >>> [node["status"] for node in client.cluster.get_nodes_status()]
        ['HEALTHY']"""
    @overload
    def get_nodes_status(
        self, class_name: Computed, output: str | None = None, *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> responses.ListOf[responses.NodeStatus]:
        """Return the status and version of each node. With `class_name`, shards and counts cover only that class."""
    @overload
    def get_nodes_status(
        self, class_name: ClassName | None = None, *, output: Computed, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> responses.ListOf[responses.NodeStatus]:
        """Return the status and version of each node. With `class_name`, shards and counts cover only that class."""

class CheckedReference(Reference, Generic[_State, _ReadyClass, _Page]):
    @overload
    def add(
        self: CheckedReference[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: Model, from_property_name: _Reference | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: _KnownName | type[Model] | None = None, to_class_name: _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Add a reference.

        >>> import weaviate
        >>> client = weaviate.Client(":memory:")
        >>> client.schema.create_class({"class": "Article", "properties": [{"name": "next", "dataType": ["Article"]}]})
        >>> first, second = (client.data_object.create({}, "Article") for _ in range(2))
        >>> client.data_object.reference.add(first, "next", second, "Article", "Article")"""
    @overload
    def add(
        self: CheckedReference[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: _ReadyClass | None = None, to_class_name: _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Add a reference."""
    @overload
    def add(
        self: CheckedReference[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: _KnownName | type[Model], to_class_name: _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Add a reference."""
    @overload
    def add(
        self: CheckedReference[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any] | Rough,
        to_uuid: UUID | Model, from_class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        to_class_name: _KnownName | type[Model] | None | Rough = None,
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> None:
        """Add a reference."""
    @overload
    def add(
        self, from_uuid: UUID | Model, from_property_name: Computed, to_uuid: UUID | Model,
        from_class_name: ClassName | None = None, to_class_name: ClassName | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Add a reference."""
    @overload
    def add(
        self, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: Computed, to_class_name: ClassName | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Add a reference."""
    @overload
    def add(
        self, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: ClassName | None = None, *, to_class_name: Computed,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Add a reference."""
    @overload
    def add(
        self, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: ClassName | None = None, to_class_name: ClassName | None = None, *,
        consistency_level: Computed, tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> None:
        """Add a reference."""
    @overload
    def delete(
        self: CheckedReference[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: Model, from_property_name: _Reference | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: _KnownName | type[Model] | None = None, to_class_name: _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Delete all references from the property to one target object. It is not an error if there are none."""
    @overload
    def delete(
        self: CheckedReference[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: _ReadyClass | None = None, to_class_name: _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Delete all references from the property to one target object. It is not an error if there are none."""
    @overload
    def delete(
        self: CheckedReference[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: _KnownName | type[Model], to_class_name: _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Delete all references from the property to one target object. It is not an error if there are none."""
    @overload
    def delete(
        self: CheckedReference[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any] | Rough,
        to_uuid: UUID | Model, from_class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        to_class_name: _KnownName | type[Model] | None | Rough = None,
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> None:
        """Delete all references from the property to one target object. It is not an error if there are none."""
    @overload
    def delete(
        self, from_uuid: UUID | Model, from_property_name: Computed, to_uuid: UUID | Model,
        from_class_name: ClassName | None = None, to_class_name: ClassName | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Delete all references from the property to one target object. It is not an error if there are none."""
    @overload
    def delete(
        self, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: Computed, to_class_name: ClassName | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Delete all references from the property to one target object. It is not an error if there are none."""
    @overload
    def delete(
        self, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: ClassName | None = None, *, to_class_name: Computed,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Delete all references from the property to one target object. It is not an error if there are none."""
    @overload
    def delete(
        self, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: ClassName | None = None, to_class_name: ClassName | None = None, *,
        consistency_level: Computed, tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> None:
        """Delete all references from the property to one target object. It is not an error if there are none."""
    @overload
    def update(
        self: CheckedReference[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: Model, from_property_name: _Reference | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: _KnownName | type[Model] | None = None,
        to_class_names: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Replace all references of the property. A single name in `to_class_names` applies to all targets."""
    @overload
    def update(
        self: CheckedReference[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: _ReadyClass | None = None,
        to_class_names: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Replace all references of the property. A single name in `to_class_names` applies to all targets."""
    @overload
    def update(
        self: CheckedReference[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: _KnownName | type[Model],
        to_class_names: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Replace all references of the property. A single name in `to_class_names` applies to all targets."""
    @overload
    def update(
        self: CheckedReference[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any] | Rough,
        to_uuids: Sequence[UUID | Model] | UUID | Model,
        from_class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        to_class_names: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None | Rough = None,
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> None:
        """Replace all references of the property. A single name in `to_class_names` applies to all targets."""
    @overload
    def update(
        self, from_uuid: UUID | Model, from_property_name: Computed, to_uuids: Sequence[UUID | Model] | UUID | Model,
        from_class_name: ClassName | None = None, to_class_names: Sequence[ClassName] | ClassName | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Replace all references of the property. A single name in `to_class_names` applies to all targets."""
    @overload
    def update(
        self, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: Computed,
        to_class_names: Sequence[ClassName] | ClassName | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Replace all references of the property. A single name in `to_class_names` applies to all targets."""
    @overload
    def update(
        self, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: ClassName | None = None, *,
        to_class_names: BuiltNames[Computed] | Computed, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Replace all references of the property. A single name in `to_class_names` applies to all targets."""
    @overload
    def update(
        self, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: ClassName | None = None,
        to_class_names: Sequence[ClassName] | ClassName | None = None, *, consistency_level: Computed,
        tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Replace all references of the property. A single name in `to_class_names` applies to all targets."""

class CheckedDataObject(DataObject, Generic[_State, _ReadyClass, _Page]):
    reference: CheckedReference[_State, _ReadyClass, _Page]
    @overload
    def create(
        self: CheckedDataObject[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: queries.NeedsNoTenant, *, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one.

        Raises `ObjectAlreadyExistsException` if the class has an object with this uuid.

        >>> import weaviate
        >>> client = weaviate.Client(":memory:")
        >>> client.data_object.create({"title": "Tides"}, "Article", uuid="6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11")
        '6f1c3e8a-3c1d-4d7e-9f6a-2b8a8d5e4c11'"""
    @overload
    def create(
        self: CheckedDataObject[queries.Ready, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: Model, *, uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: Model, *, uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel | str | PathLike[str], class_name: _ReadyClass, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, _KnownVector, Any, Any],
        ],
        data_object: PydanticModel | str | PathLike[str], class_name: _KnownName | type[Model],
        uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: Computed,
        uuid: UUID | None = None, vector: VectorInput | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.First[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.First[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Second[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Second[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Third[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Third[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Fourth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Fourth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Fifth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Fifth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Sixth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Sixth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Seventh[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Seventh[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Eighth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Eighth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[queries.TenantMissing, Any, entries.Elsewhere[_Name]], data_object: object,
        class_name: _Name, uuid: object = None, vector: object = None, consistency_level: object = None,
        tenant: object = None,
    ) -> Never:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[queries.NeedsNoTenant], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[queries.Ready, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any]],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[queries.Ready, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: BuiltDict[Computed], class_name: ClassName | None = None, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: BuiltDict[Computed], class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None,
        uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[queries.Ready, Any, object],
        data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: ClassName | None = None,
        uuid: UUID | None = None, *, vector: BuiltDict[Computed],
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model,
        class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None, uuid: UUID | None = None, *,
        vector: BuiltDict[Computed], consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: CheckedDataObject[queries.Ready, Any, object],
        data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: ClassName | None = None,
        uuid: UUID | None = None, vector: VectorInput | None = None, *, consistency_level: Computed,
        tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model,
        class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None, uuid: UUID | None = None,
        vector: VectorInput | None = None, *, consistency_level: Computed,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def update(
        self: CheckedDataObject[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: Model, *, uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given.

        None removes a property. References in a dict are appended to the stored references. For an object of a typed
        class, only the properties that changed since it was read are sent, and changed references replace the stored
        references. Raises `UnexpectedStatusCodeException` if the object does not exist.

        >>> import weaviate
        >>> client = weaviate.Client(":memory:")
        >>> uuid = client.data_object.create({"title": "Tides", "words": 3}, "Article")
        >>> client.data_object.update({"title": "Currents"}, "Article", uuid)
        >>> client.data_object.get_by_id(uuid, class_name="Article")["properties"]
        {'title': 'Currents', 'words': 3}"""
    @overload
    def update(
        self: CheckedDataObject[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel | str | PathLike[str], class_name: _ReadyClass, uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, _KnownVector, Any, Any],
        ],
        data_object: PydanticModel | str | PathLike[str], class_name: _KnownName | type[Model], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: Computed,
        uuid: UUID | None = None, vector: VectorInput | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.First[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.First[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Second[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Second[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Third[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Third[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Fourth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Fourth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Fifth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Fifth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Sixth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Sixth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Seventh[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Seventh[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Eighth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Eighth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[queries.TenantMissing, Any, entries.Elsewhere[_Name]], data_object: object,
        class_name: _Name, uuid: object, vector: object = None, consistency_level: object = None, tenant: object = None,
    ) -> Never:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[queries.NeedsNoTenant], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[queries.Ready, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any]],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[queries.Ready, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: BuiltDict[Computed], class_name: ClassName | None = None, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: BuiltDict[Computed], class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None,
        uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[queries.Ready, Any, object],
        data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: ClassName | None = None,
        uuid: UUID | None = None, *, vector: BuiltDict[Computed],
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model,
        class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None, uuid: UUID | None = None, *,
        vector: BuiltDict[Computed], consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: CheckedDataObject[queries.Ready, Any, object],
        data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: ClassName | None = None,
        uuid: UUID | None = None, vector: VectorInput | None = None, *, consistency_level: Computed,
        tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model,
        class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None, uuid: UUID | None = None,
        vector: VectorInput | None = None, *, consistency_level: Computed,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def replace(
        self: CheckedDataObject[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: Model, *, uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed.

        If `data_object` is an object of a typed class that was read from the server, the vectors that you provided
        yourself are kept. Vectorizers compute their vectors again.

        To keep your vectors, the call first reads the stored vectors and the class definition."""
    @overload
    def replace(
        self: CheckedDataObject[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel | str | PathLike[str], class_name: _ReadyClass, uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, _KnownVector, Any, Any],
        ],
        data_object: PydanticModel | str | PathLike[str], class_name: _KnownName | type[Model], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: Computed,
        uuid: UUID | None = None, vector: VectorInput | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.First[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.First[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Second[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Second[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Third[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Third[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Fourth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Fourth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Fifth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Fifth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Sixth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Sixth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Seventh[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Seventh[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Eighth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Eighth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[queries.TenantMissing, Any, entries.Elsewhere[_Name]], data_object: object,
        class_name: _Name, uuid: object, vector: object = None, consistency_level: object = None, tenant: object = None,
    ) -> Never:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[queries.NeedsNoTenant], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[queries.Ready, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any]],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[queries.Ready, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: BuiltDict[Computed], class_name: ClassName | None = None, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: BuiltDict[Computed], class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None,
        uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[queries.Ready, Any, object],
        data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: ClassName | None = None,
        uuid: UUID | None = None, *, vector: BuiltDict[Computed],
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model,
        class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None, uuid: UUID | None = None, *,
        vector: BuiltDict[Computed], consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: CheckedDataObject[queries.Ready, Any, object],
        data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: ClassName | None = None,
        uuid: UUID | None = None, vector: VectorInput | None = None, *, consistency_level: Computed,
        tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model,
        class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None, uuid: UUID | None = None,
        vector: VectorInput | None = None, *, consistency_level: Computed,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def get_by_id(
        self, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: type[_ClassWithoutTenants], node_name: str | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> _ClassWithoutTenants | None:
        """Return the object with this uuid, or None if it does not exist.

        If `class_name` is a typed class, the result is an instance of that class.

        >>> import weaviate
        >>> client = weaviate.Client(":memory:")
        >>> uuid = client.data_object.create({"title": "Tides"}, "Article")
        >>> client.data_object.get_by_id(uuid, class_name="Article")["properties"]
        {'title': 'Tides'}"""
    @overload
    def get_by_id(
        self: CheckedDataObject[queries.Ready, Any, object], uuid: UUID,
        additional_properties: Sequence[str] | None = None, with_vector: bool = False, *, class_name: type[A],
        node_name: str | None = None, consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> A | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    def get_by_id(
        self, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: type[A], node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None,
    ) -> A | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    def get_by_id(
        self, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: Computed, node_name: str | None = None, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> JsonObject | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    def get_by_id(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    def get_by_id(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    def get_by_id(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    def get_by_id(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    def get_by_id(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    def get_by_id(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    def get_by_id(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    def get_by_id(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    def get_by_id(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    def get_by_id(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    def get_by_id(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    def get_by_id(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    def get_by_id(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    def get_by_id(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    def get_by_id(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    def get_by_id(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    def get_by_id(
        self: CheckedDataObject[queries.TenantMissing, Any, entries.Elsewhere[_Name]], uuid: object,
        additional_properties: object = None, with_vector: object = False, class_name: _Name = None,
        node_name: object = None, consistency_level: object = None, tenant: object = None,
    ) -> Never:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    def get_by_id(
        self, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], node_name: str | None = None,
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> JsonObject | A | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    def get_by_id(
        self: CheckedDataObject[queries.Ready, Any, object], uuid: UUID,
        additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: str | type[A] | None = None, node_name: str | None = None, *, consistency_level: Computed,
        tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> Any | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    def get_by_id(
        self, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None, node_name: str | None = None, *,
        consistency_level: Computed, tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> Any | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    def get(
        self, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: type[_ClassWithoutTenants], node_name: str | None = None,
        consistency_level: dicts.Level | None = None, limit: int | None = None, after: UUID | None = None,
        offset: int | None = None, sort: AnyDict | None = None, tenant: str | None = None,
    ) -> _ClassWithoutTenants | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`.

        Returns None if the object or the class does not exist. If `class_name` is a typed class, the result is an
        instance of that class, or a list of instances. `sort` has the form `{"properties": ["title"], "order_asc":
        [True]}`. To read a whole class, use `iterate`.

        If your key may read only one tenant, a page takes one request for each object."""
    @overload
    def get(
        self: CheckedDataObject[queries.Ready, Any, object], uuid: UUID,
        additional_properties: Sequence[str] | None = None, with_vector: bool = False, *, class_name: type[A],
        node_name: str | None = None, consistency_level: dicts.Level | None = None, limit: int | None = None,
        after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, tenant: str | None = None,
    ) -> A | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: type[A], node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None,
    ) -> A | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self, uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: type[_ClassWithoutTenants], node_name: str | None = None,
        consistency_level: dicts.Level | None = None, limit: int | None = None, after: UUID | None = None,
        offset: int | None = None, sort: AnyDict | None = None, tenant: str | None = None,
    ) -> list[_ClassWithoutTenants]:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[queries.Ready, Any, object], uuid: None = None,
        additional_properties: Sequence[str] | None = None, with_vector: bool = False, *, class_name: type[A],
        node_name: str | None = None, consistency_level: dicts.Level | None = None, limit: int | None = None,
        after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, tenant: str | None = None,
    ) -> list[A]:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self, uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: type[A], node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None,
    ) -> list[A]:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self, uuid: UUID | None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        *, class_name: Computed, node_name: str | None = None, consistency_level: ConsistencyLevel | str | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> JsonObject | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[queries.TenantMissing, Any, entries.Elsewhere[_Name]], uuid: object = None,
        additional_properties: object = None, with_vector: object = False, class_name: _Name = None,
        node_name: object = None, consistency_level: object = None, limit: object = None, after: object = None,
        offset: object = None, sort: object = None, tenant: object = None,
    ) -> Never:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self, uuid: UUID | None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        *, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], node_name: str | None = None,
        consistency_level: dicts.Level | None | Rough = None, limit: int | None = None, after: UUID | None = None,
        offset: int | None = None, sort: AnyDict | None = None, tenant: str | None = None,
    ) -> Any:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: CheckedDataObject[queries.Ready, Any, object], uuid: UUID | None = None,
        additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: ClassName | None = None, node_name: str | None = None, *, consistency_level: Computed,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> Any | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self, uuid: UUID | None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None, node_name: str | None = None, *,
        consistency_level: Computed, limit: int | None = None, after: UUID | None = None, offset: int | None = None,
        sort: AnyDict | None = None, tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> Any | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def iterate(
        self,
        class_name: type[
            selections.SelectsWithoutTenants[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]
        ],
        *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: selections.ItemList[selections.Owner, selections.Tag], tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[selections.Result]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids.

        `include=["vector"]` adds the vectors. To resume an iteration, pass the uuid of the last object as `after`.
        `properties` reads only the listed properties. `exact` and `consistency_level` work as in `export`.

        Each request reads `batch_size` objects. "auto" starts with 100 objects, and grows to 2,000 objects or about 4
        MB. With `where`, "auto" reads up to 1,000 objects in each request.

        If your key may read only one tenant, and search messages can't return the whole objects, each object takes a
        request of its own. If your key may not read the class definition, reading vectors takes two more requests for
        each object.

        >>> import weaviate
        >>> client = weaviate.Client(":memory:")
        >>> for title in ("Tides", "Currents"):
        ...     uuid = client.data_object.create({"title": title}, "Article")
        >>> sorted(article["properties"]["title"] for article in client.data_object.iterate("Article"))
        ['Currents', 'Tides']"""
    @overload
    def iterate(
        self: CheckedDataObject[queries.Ready, Any, object],
        class_name: type[selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]],
        *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: selections.ItemList[selections.Owner, selections.Tag], tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[selections.Result]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self,
        class_name: type[selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]],
        *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: selections.ItemList[selections.Owner, selections.Tag], tenant: str | None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[selections.Result]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self, class_name: type[_ClassWithoutTenants], *,
        where: Where | AnyDict | Condition[_ClassWithoutTenants] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[_ClassWithoutTenants]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_ClassWithoutTenants]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: CheckedDataObject[queries.Ready, Any, object], class_name: type[A], *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[A]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[A]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self, class_name: type[A], *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[A]] | None = None, tenant: str | None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[A]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self,
        class_name: type[
            selections.SelectsWithoutTenants[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]
        ],
        *, where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: selections.ItemList[selections.Owner, selections.Tag], tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[selections.Result]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: CheckedDataObject[queries.Ready, Any, object],
        class_name: type[selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]],
        *, where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: selections.ItemList[selections.Owner, selections.Tag], tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[selections.Result]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self,
        class_name: type[selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]],
        *, where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: selections.ItemList[selections.Owner, selections.Tag], tenant: str | None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[selections.Result]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self, class_name: type[_ClassWithoutTenants], *,
        where: Where | AnyDict | Condition[_ClassWithoutTenants, UseHasWordsOrFieldTokenization] | None = None,
        exact: Literal[True], properties: Sequence[str | Selectable[_ClassWithoutTenants]] | None = None,
        tenant: str | None = None, include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto",
        after: UUID | None = None, consistency_level: dicts.Level | None = None,
    ) -> Iterator[_ClassWithoutTenants]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: CheckedDataObject[queries.Ready, Any, object], class_name: type[A], *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: Sequence[str | Selectable[A]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[A]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self, class_name: type[A], *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: Sequence[str | Selectable[A]] | None = None, tenant: str | None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[A]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self, class_name: Computed, *, where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[Any]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: ConsistencyLevel | str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> Iterator[JsonObject]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Iterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: CheckedDataObject[queries.TenantMissing, Any, entries.Elsewhere[_Name]], class_name: _Name, *,
        where: object = None, exact: object = False, properties: object = None, tenant: object = None,
        include: object = None, batch_size: object = "auto", after: object = None, consistency_level: object = None,
    ) -> Never:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], *,
        where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[Any]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None | Rough = None,
    ) -> Iterator[Any]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: CheckedDataObject[queries.Ready, Any, object], class_name: ClassName, *, where: BuiltDict[Computed],
        exact: bool = False, properties: Sequence[str | Selectable[Any]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: ConsistencyLevel | str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> Iterator[Any]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self, class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant, *, where: BuiltDict[Computed],
        exact: bool = False, properties: Sequence[str | Selectable[Any]] | None = None,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: ConsistencyLevel | str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> Iterator[Any]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: CheckedDataObject[queries.Ready, Any, object], class_name: ClassName, *,
        where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False, properties: BuiltNames[Computed],
        tenant: str | None = None, include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto",
        after: UUID | None = None, consistency_level: ConsistencyLevel | str | None = None, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> Iterator[Any]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self, class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant, *,
        where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False, properties: BuiltNames[Computed],
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: ConsistencyLevel | str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> Iterator[Any]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: CheckedDataObject[queries.Ready, Any, object], class_name: ClassName, *,
        where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[Any]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: Computed, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> Iterator[Any]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self, class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant, *,
        where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[Any]] | None = None,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None, consistency_level: Computed,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> Iterator[Any]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def export(
        self,
        class_name: type[
            selections.SelectsWithoutTenants[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]
        ],
        *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: selections.ItemList[selections.Owner, selections.Tag], vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[selections.Result]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes.

        Iterate over the batches, or convert everything at once with `to_dicts`, `to_arrow`, `to_pandas` or `to_polars`.
        Objects are returned in no particular order. Each object that exists during the whole export is returned exactly
        once. With a filter, this is not guaranteed for objects that change during the export.

        `exact`: compare the texts of `where` as whole values, as Python's `==` does. By default, the server compares
        their words.
        `properties`: read only these properties, given by name or as properties of a typed class.
        `vectors`: True for all vectors, or a list of vector names.
        `parallel`: the number of requests that are sent at the same time.
        `batch_size`: the maximum number of objects in a batch.
        `resume`: the `position` of an earlier export, to continue after its last batch.
        `progress`: show a progress bar, which needs the package `rich`. By default, it is shown only on a terminal.
        `consistency_level`: with QUORUM or ALL, the replicas are compared and repaired first. If a permission for this
        is missing, a warning names the permission. At other levels, the objects come from one replica, which may be
        stale after a restart.

        The comparison of replicas lists the matches, and then takes one request for every 1,000 of them. If only a
        majority of the replicas is available, each page takes one more request, which checks whether a node has come
        back. A key with few permissions needs more requests, as in `iterate`.

        >>> import weaviate
        >>> client = weaviate.Client(":memory:")
        >>> uuid = client.data_object.create({"title": "Tides", "wordCount": 300}, "Article")
        >>> for batch in client.data_object.export("Article"):
        ...     for article in batch.to_dicts():
        ...         print(article["properties"])
        {'title': 'Tides', 'wordCount': 300}"""
    @overload
    def export(
        self: CheckedDataObject[queries.Ready, Any, object],
        class_name: type[selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]],
        *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: selections.ItemList[selections.Owner, selections.Tag], vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[selections.Result]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self,
        class_name: type[selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]],
        *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: selections.ItemList[selections.Owner, selections.Tag], vectors: bool | Sequence[str] = False,
        tenant: str | None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[selections.Result]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self, class_name: type[_ClassWithoutTenants], *,
        where: Where | AnyDict | Condition[_ClassWithoutTenants] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[_ClassWithoutTenants]] | None = None,
        vectors: bool | Sequence[str] = False, tenant: str | None = None, parallel: int = 4, batch_size: int = 1000,
        resume: str | None = None, progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[_ClassWithoutTenants]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: CheckedDataObject[queries.Ready, Any, object], class_name: type[A], *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[A]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[A]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self, class_name: type[A], *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[A]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[A]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self,
        class_name: type[
            selections.SelectsWithoutTenants[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]
        ],
        *, where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: selections.ItemList[selections.Owner, selections.Tag], vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[selections.Result]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: CheckedDataObject[queries.Ready, Any, object],
        class_name: type[selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]],
        *, where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: selections.ItemList[selections.Owner, selections.Tag], vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[selections.Result]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self,
        class_name: type[selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]],
        *, where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: selections.ItemList[selections.Owner, selections.Tag], vectors: bool | Sequence[str] = False,
        tenant: str | None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[selections.Result]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self, class_name: type[_ClassWithoutTenants], *,
        where: Where | AnyDict | Condition[_ClassWithoutTenants, UseHasWordsOrFieldTokenization] | None = None,
        exact: Literal[True], properties: Sequence[str | Selectable[_ClassWithoutTenants]] | None = None,
        vectors: bool | Sequence[str] = False, tenant: str | None = None, parallel: int = 4, batch_size: int = 1000,
        resume: str | None = None, progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[_ClassWithoutTenants]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: CheckedDataObject[queries.Ready, Any, object], class_name: type[A], *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: Sequence[str | Selectable[A]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[A]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self, class_name: type[A], *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: Sequence[str | Selectable[A]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[A]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self, class_name: Computed, *, where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[Any]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: ConsistencyLevel | str | None = None, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> Export[JsonObject]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: CheckedDataObject[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> Export[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: CheckedDataObject[queries.TenantMissing, Any, entries.Elsewhere[_Name]], class_name: _Name, *,
        where: object = None, exact: object = False, properties: object = None, vectors: object = False,
        tenant: object = None, parallel: object = 4, batch_size: object = 1000, resume: object = None,
        progress: object = None, consistency_level: object = None,
    ) -> Never:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], *,
        where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[Any]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None | Rough = None,
    ) -> Export[Any]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: CheckedDataObject[queries.Ready, Any, object], class_name: ClassName, *, where: BuiltDict[Computed],
        exact: bool = False, properties: Sequence[str | Selectable[Any]] | None = None,
        vectors: bool | Sequence[str] = False, tenant: str | None = None, parallel: int = 4, batch_size: int = 1000,
        resume: str | None = None, progress: bool | None = None,
        consistency_level: ConsistencyLevel | str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> Export[Any]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self, class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant, *, where: BuiltDict[Computed],
        exact: bool = False, properties: Sequence[str | Selectable[Any]] | None = None,
        vectors: bool | Sequence[str] = False, tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: ConsistencyLevel | str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> Export[Any]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: CheckedDataObject[queries.Ready, Any, object], class_name: ClassName, *,
        where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False, properties: BuiltNames[Computed],
        vectors: bool | Sequence[str] = False, tenant: str | None = None, parallel: int = 4, batch_size: int = 1000,
        resume: str | None = None, progress: bool | None = None,
        consistency_level: ConsistencyLevel | str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> Export[Any]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self, class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant, *,
        where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False, properties: BuiltNames[Computed],
        vectors: bool | Sequence[str] = False, tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: ConsistencyLevel | str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> Export[Any]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: CheckedDataObject[queries.Ready, Any, object], class_name: ClassName, *,
        where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[Any]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: Computed, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> Export[Any]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self, class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant, *,
        where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[Any]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, parallel: int = 4, batch_size: int = 1000,
        resume: str | None = None, progress: bool | None = None, consistency_level: Computed, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> Export[Any]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def delete(
        self, uuid: UUID | Model, class_name: _ReadyClass | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None:
        """Delete an object: `delete(uuid, "Article")`, or `delete(article)` for an object of a typed class.

        Deleting an object that does not exist is not an error if the class is given. Without a class name, a missing
        object raises `UnexpectedStatusCodeException`."""
    @overload
    def delete(
        self: CheckedDataObject[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        uuid: UUID | Model, class_name: _KnownName | type[Model], consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> None:
        """Delete an object: `delete(uuid, "Article")`, or `delete(article)` for an object of a typed class."""
    @overload
    def delete(
        self: CheckedDataObject[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        uuid: UUID | Model, class_name: _KnownName | type[Model], consistency_level: dicts.Level | None,
        tenant: str | None,
    ) -> None:
        """Delete an object: `delete(uuid, "Article")`, or `delete(article)` for an object of a typed class."""
    @overload
    def delete(
        self, uuid: UUID | Model, class_name: Computed, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Delete an object: `delete(uuid, "Article")`, or `delete(article)` for an object of a typed class."""
    @overload
    def delete(
        self, uuid: UUID | Model, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> None:
        """Delete an object: `delete(uuid, "Article")`, or `delete(article)` for an object of a typed class."""
    @overload
    def delete(
        self: CheckedDataObject[queries.Ready, Any, object], uuid: UUID | Model, class_name: ClassName | None = None, *,
        consistency_level: Computed, tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> None:
        """Delete an object: `delete(uuid, "Article")`, or `delete(article)` for an object of a typed class."""
    @overload
    def delete(
        self, uuid: UUID | Model, class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None, *,
        consistency_level: Computed, tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Delete an object: `delete(uuid, "Article")`, or `delete(article)` for an object of a typed class."""
    @overload
    def exists(
        self, uuid: UUID | Model, class_name: _ReadyClass | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> bool:
        """Return True if the object exists on the server. `uuid` is a uuid, or an object of a typed class."""
    @overload
    def exists(
        self: CheckedDataObject[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        uuid: UUID | Model, class_name: _KnownName | type[Model], consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> bool:
        """Return True if the object exists on the server. `uuid` is a uuid, or an object of a typed class."""
    @overload
    def exists(
        self: CheckedDataObject[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        uuid: UUID | Model, class_name: _KnownName | type[Model], consistency_level: dicts.Level | None,
        tenant: str | None,
    ) -> bool:
        """Return True if the object exists on the server. `uuid` is a uuid, or an object of a typed class."""
    @overload
    def exists(
        self, uuid: UUID | Model, class_name: Computed, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> bool:
        """Return True if the object exists on the server. `uuid` is a uuid, or an object of a typed class."""
    @overload
    def exists(
        self, uuid: UUID | Model, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> bool:
        """Return True if the object exists on the server. `uuid` is a uuid, or an object of a typed class."""
    @overload
    def exists(
        self: CheckedDataObject[queries.Ready, Any, object], uuid: UUID | Model, class_name: ClassName | None = None, *,
        consistency_level: Computed, tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> bool:
        """Return True if the object exists on the server. `uuid` is a uuid, or an object of a typed class."""
    @overload
    def exists(
        self, uuid: UUID | Model, class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None, *,
        consistency_level: Computed, tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> bool:
        """Return True if the object exists on the server. `uuid` is a uuid, or an object of a typed class."""
    @overload
    def validate(
        self: CheckedDataObject[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: _KnownName | type[Model],
        uuid: UUID | None = None, vector: VectorInput | None = None,
    ) -> responses.Validation:
        """Ask the server if it would store an object: `{"valid": bool, "error": None or a list of errors}`.

        Nothing is stored. The server reports an object without a uuid as invalid."""
    @overload
    def validate(
        self, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: Computed,
        uuid: UUID | None = None, vector: VectorInput | None = None, *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> responses.Validation:
        """Ask the server if it would store an object: `{"valid": bool, "error": None or a list of errors}`."""

class CheckedQuery(Query, Generic[_State, _ReadyClass, _Page]):
    @overload
    def get(
        self,
        class_name: type[
            selections.SelectsWithoutTenants[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]
        ],
        properties: selections.Items[selections.Owner, selections.Tag],
    ) -> selections.SelectedGet[A, _Vector, selections.Result, Never, queries.Ready, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`.

        >>> import weaviate
        >>> client = weaviate.Client(":memory:")
        >>> client.query.get("Article", ["title"]).with_limit(2).build()
        '{Get{Article(limit:2){title}}}'

        A typed class (from `weaviate-codegen classes`) takes its own properties, and `do()` returns a list of its
        objects. By default, it selects the uuid and all properties except references and blobs."""
    @overload
    def get(
        self, class_name: type[selections.HasDefaultWithoutTenants[A, _Vector, _Checks, selections.Result]],
        properties: None = None,
    ) -> selections.SelectedGet[A, _Vector, selections.Result, Never, queries.Ready, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self,
        class_name: type[
            selections.SelectsWithTenants[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]
        ],
        properties: selections.Items[selections.Owner, selections.Tag],
    ) -> selections.SelectedGet[A, _Vector, selections.Result, Never, _State, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self, class_name: type[selections.HasDefaultWithTenants[A, _Vector, _Checks, selections.Result]],
        properties: None = None,
    ) -> selections.SelectedGet[A, _Vector, selections.Result, Never, _State, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self, class_name: type[queries.CheckedClassWithoutTenants[A, _Vector, _Checks]],
        properties: Selection[A] | None = None,
    ) -> TypedGet[A, _Vector, A, Never, queries.Ready, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self, class_name: type[queries.CheckedClassWithTenants[A, _Vector, _Checks]],
        properties: Selection[A] | None = None,
    ) -> TypedGet[A, _Vector, A, Never, _State, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(self, class_name: type[A], properties: Selection[A] | None = None) -> TypedGet[A]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self, class_name: Computed, properties: Any = None, *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> GetBuilder:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.First[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.First[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *properties: *tuple[_Selected | dicts.Selected | None],
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.First[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *, properties: _Selected | dicts.Selected | None,
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Second[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Second[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *properties: *tuple[_Selected | dicts.Selected | None],
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Second[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *, properties: _Selected | dicts.Selected | None,
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Third[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Third[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *properties: *tuple[_Selected | dicts.Selected | None],
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Third[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *, properties: _Selected | dicts.Selected | None,
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *properties: *tuple[_Selected | dicts.Selected | None],
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *, properties: _Selected | dicts.Selected | None,
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *properties: *tuple[_Selected | dicts.Selected | None],
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *, properties: _Selected | dicts.Selected | None,
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *properties: *tuple[_Selected | dicts.Selected | None],
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *, properties: _Selected | dicts.Selected | None,
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *properties: *tuple[_Selected | dicts.Selected | None],
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *, properties: _Selected | dicts.Selected | None,
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *properties: *tuple[_Selected | dicts.Selected | None],
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *, properties: _Selected | dicts.Selected | None,
    ) -> queries.GetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[queries.TenantMissing, Any, entries.Elsewhere[_Name]], class_name: _Name,
        properties: object = None,
    ) -> Never:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[queries.TenantMissing, Any, entries.Schema[Any, _MultiTenant, Any, Any, Any, Any]],
        class_name: _MultiTenant, properties: BuiltNames[Computed] | Computed, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> queries.UncheckedGet[_State]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self, class_name: Any, properties: BuiltNames[Computed] | Computed, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> GetBuilder:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: CheckedQuery[queries.TenantMissing, Any, entries.Completes[_P]], *args: _P.args, **kwargs: _P.kwargs,
    ) -> queries.UnknownClassOrProperty:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def aggregate(
        self, class_name: type[queries.CheckedClassWithoutTenants[A, _Vector, _Checks]],
    ) -> TypedAggregate[A, _Vector, queries.Ready, _Checks]:
        """Create a query for metrics of a class: counts, means, most frequent values."""
    @overload
    def aggregate(
        self, class_name: type[queries.CheckedClassWithTenants[A, _Vector, _Checks]],
    ) -> TypedAggregate[A, _Vector, _State, _Checks]:
        """Create a query for metrics of a class: counts, means, most frequent values."""
    @overload
    def aggregate(self, class_name: type[A]) -> TypedAggregate[A]:
        """Create a query for metrics of a class: counts, means, most frequent values."""
    @overload
    def aggregate(
        self, class_name: Computed, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> AggregateBuilder:
        """Create a query for metrics of a class: counts, means, most frequent values."""
    @overload
    def aggregate(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.First[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AggregateByName[_Tenancy, _Name, _Metrics, _Checks]:
        """Create a query for metrics of a class: counts, means, most frequent values."""
    @overload
    def aggregate(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Second[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AggregateByName[_Tenancy, _Name, _Metrics, _Checks]:
        """Create a query for metrics of a class: counts, means, most frequent values."""
    @overload
    def aggregate(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Third[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AggregateByName[_Tenancy, _Name, _Metrics, _Checks]:
        """Create a query for metrics of a class: counts, means, most frequent values."""
    @overload
    def aggregate(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AggregateByName[_Tenancy, _Name, _Metrics, _Checks]:
        """Create a query for metrics of a class: counts, means, most frequent values."""
    @overload
    def aggregate(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AggregateByName[_Tenancy, _Name, _Metrics, _Checks]:
        """Create a query for metrics of a class: counts, means, most frequent values."""
    @overload
    def aggregate(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AggregateByName[_Tenancy, _Name, _Metrics, _Checks]:
        """Create a query for metrics of a class: counts, means, most frequent values."""
    @overload
    def aggregate(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AggregateByName[_Tenancy, _Name, _Metrics, _Checks]:
        """Create a query for metrics of a class: counts, means, most frequent values."""
    @overload
    def aggregate(
        self: CheckedQuery[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AggregateByName[_Tenancy, _Name, _Metrics, _Checks]:
        """Create a query for metrics of a class: counts, means, most frequent values."""
    @overload
    def aggregate(self: CheckedQuery[queries.TenantMissing, Any, entries.Elsewhere[_Name]], class_name: _Name) -> Never:
        """Create a query for metrics of a class: counts, means, most frequent values."""

class CheckedProperty(Property, Generic[_State, _ReadyClass, _Page]):
    @overload
    def create(
        self: CheckedProperty[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        schema_class_name: _KnownName | type[Model], schema_property: str | PathLike[str],
    ) -> None:
        """Add a property to a class. The definition is sent unchanged: a cross-reference to "author" must say "Author".

        `schema_property` is a dict, the path of a JSON file, or a URL.

        >>> import weaviate
        >>> client = weaviate.Client(":memory:")
        >>> client.schema.create_class({"class": "Article"})
        >>> client.schema.property.create("Article", {"name": "title", "dataType": ["text"]})"""
    @overload
    def create(
        self: CheckedProperty[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        schema_class_name: _KnownName | type[Model], schema_property: dicts.PropertyDefinition[_KnownName],
    ) -> None:
        """Add a property to a class. The definition is sent unchanged: a cross-reference to "author" must say "Author"."""
    @overload
    def create(
        self, schema_class_name: Computed, schema_property: PropertySettings | AnyDict | str | PathLike[str], *,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Add a property to a class. The definition is sent unchanged: a cross-reference to "author" must say "Author"."""
    @overload
    def create(
        self, schema_class_name: ClassName, schema_property: BuiltDict[Computed], *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Add a property to a class. The definition is sent unchanged: a cross-reference to "author" must say "Author"."""

class CheckedSchema(Schema, Generic[_State, _ReadyClass, _Page]):
    property: CheckedProperty[_State, _ReadyClass, _Page]
    @overload
    def create(self, schema: dicts.StoredSchema | str | PathLike[str]) -> None:
        """Create all classes of `{"classes": [...]}`, then the cross-references between them.

        If the server rejects a cross-reference, the call raises, and the classes exist without that cross-reference.
        Repeat the call to add it."""
    @overload
    def create(self, schema: ComputedDict[Computed]) -> None:
        """Create all classes of `{"classes": [...]}`, then the cross-references between them."""
    @overload
    def create(
        self: CheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        schema: dicts.SchemaDefinition[_KnownName],
    ) -> None:
        """Create all classes of `{"classes": [...]}`, then the cross-references between them."""
    @overload
    def create_class(self, schema_class: dicts.StoredDefinition | str | PathLike[str]) -> None:
        """Create one class. Unknown keys cause a warning and are sent as they are.

        Cross-references are added in a second step, so that a class may refer to itself. If the server rejects a
        cross-reference because the other class does not exist yet, the new class exists without that cross-reference,
        and the error names the cross-reference. To add it, create the other class and repeat the call.

        >>> import weaviate
        >>> client = weaviate.Client(":memory:")
        >>> client.schema.create_class({"class": "Article", "properties": [{"name": "title", "dataType": ["text"]}]})
        >>> client.schema.exists("Article")
        True"""
    @overload
    def create_class(self, schema_class: ComputedDict[Computed]) -> None:
        """Create one class. Unknown keys cause a warning and are sent as they are."""
    @overload
    def create_class(
        self: CheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        schema_class: dicts.ClassDefinition[_KnownName],
    ) -> None:
        """Create one class. Unknown keys cause a warning and are sent as they are."""
    @overload
    def delete_class(
        self: CheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model],
    ) -> None:
        """Delete a class with all its objects. Does nothing if the class does not exist.

        An alias that `apply` made is deleted with its class. For any other alias, this warns and deletes nothing."""
    @overload
    def delete_class(
        self, class_name: Computed, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Delete a class with all its objects. Does nothing if the class does not exist."""
    @overload
    def update_config(
        self: CheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], config: dicts.StoredDefinition,
    ) -> None:
        """Change settings of a class. Settings that `config` does not have stay as they are.

        >>> import weaviate
        >>> client = weaviate.Client(":memory:")
        >>> client.schema.create_class({"class": "Article"})
        >>> client.schema.update_config("Article", {"vectorIndexConfig": {"ef": 100}})
        >>> client.schema.get("Article")["vectorIndexConfig"]["ef"]
        100"""
    @overload
    def update_config(
        self: CheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], config: dicts.ClassDefinition[_KnownName],
    ) -> None:
        """Change settings of a class. Settings that `config` does not have stay as they are."""
    @overload
    def update_config(
        self, class_name: Computed, config: ClassSettings | Mapping[str, Any], *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Change settings of a class. Settings that `config` does not have stay as they are."""
    @overload
    def update_config(
        self, class_name: ClassName, config: BuiltDict[Computed], *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> None:
        """Change settings of a class. Settings that `config` does not have stay as they are."""
    @overload
    def get(self, class_name: None = None) -> responses.Schema:
        """Return the definition of a class, or the whole schema.

        Raises `UnexpectedStatusCodeException` with status 404 if the class does not exist."""
    @overload
    def get(
        self: CheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model],
    ) -> responses.Class:
        """Return the definition of a class, or the whole schema."""
    @overload
    def get(
        self, class_name: Computed, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> responses.Class:
        """Return the definition of a class, or the whole schema."""
    @overload
    def get_class_shards(
        self: CheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model],
    ) -> responses.ListOf[responses.ShardStatusGetResponse]:
        """Return the shards of a class with their names and statuses."""
    @overload
    def get_class_shards(
        self, class_name: Computed, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> responses.ListOf[responses.ShardStatusGetResponse]:
        """Return the shards of a class with their names and statuses."""
    @overload
    def update_class_shard(
        self: CheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], status: dicts.ShardStatus, shard_name: str | None = None,
    ) -> JsonObject | list[JsonObject]:
        """Set the status of one shard, or of all shards of a class, to "READY" or "READONLY".

        With `shard_name`, returns the server's answer. Without `shard_name`, returns a list with the answer for each
        shard."""
    @overload
    def update_class_shard(
        self, class_name: Computed, status: str, shard_name: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> JsonObject | list[JsonObject]:
        """Set the status of one shard, or of all shards of a class, to "READY" or "READONLY"."""
    @overload
    def update_class_shard(
        self, class_name: ClassName, status: Computed, shard_name: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> Any | list[Any]:
        """Set the status of one shard, or of all shards of a class, to "READY" or "READONLY"."""
    @overload
    def add_class_tenants(
        self: CheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], tenants: Sequence[Tenant | str],
    ) -> None:
        """Add tenants, or names of tenants, to a class with multi-tenancy. Existing tenants stay as they are.

        >>> import weaviate
        >>> client = weaviate.Client(":memory:")
        >>> client.schema.create_class({"class": "Article", "multiTenancyConfig": {"enabled": True}})
        >>> client.schema.add_class_tenants("Article", [weaviate.Tenant("reader")])
        >>> client.schema.get_class_tenants("Article")
        [Tenant(name='reader', activity_status=<TenantActivityStatus.HOT: 'HOT'>)]"""
    @overload
    def add_class_tenants(
        self, class_name: Computed, tenants: Sequence[Tenant | str], *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> None:
        """Add tenants, or names of tenants, to a class with multi-tenancy. Existing tenants stay as they are."""
    @overload
    def remove_class_tenants(
        self: CheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], tenants: Sequence[Tenant | str],
    ) -> None:
        """Delete tenants with all their objects. Unknown tenants are ignored.

        `class_name` can be an alias only if `apply` made that alias. Any other alias raises an error."""
    @overload
    def remove_class_tenants(
        self, class_name: Computed, tenants: Sequence[Tenant | str], *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> None:
        """Delete tenants with all their objects. Unknown tenants are ignored."""
    @overload
    def get_class_tenants(
        self: CheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model],
    ) -> list[Tenant]:
        """Return the tenants of a class."""
    @overload
    def get_class_tenants(
        self, class_name: Computed, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> list[Tenant]:
        """Return the tenants of a class."""
    @overload
    def get_class_tenant(
        self: CheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], tenant: Tenant | str,
    ) -> Tenant | None:
        """Return one tenant of a class, or None if the class has no such tenant."""
    @overload
    def get_class_tenant(
        self, class_name: Computed, tenant: Tenant | str, *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> Tenant | None:
        """Return one tenant of a class, or None if the class has no such tenant."""
    @overload
    def tenant_exists(
        self: CheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], tenant: Tenant | str,
    ) -> bool:
        """Return True if a class has this tenant, whatever its activity status."""
    @overload
    def tenant_exists(
        self, class_name: Computed, tenant: Tenant | str, *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> bool:
        """Return True if a class has this tenant, whatever its activity status."""
    @overload
    def update_class_tenants(
        self: CheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], tenants: Sequence[Tenant],
    ) -> None:
        """Set the activity status of tenants."""
    @overload
    def update_class_tenants(
        self, class_name: Computed, tenants: Sequence[Tenant], *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> None:
        """Set the activity status of tenants."""

class CheckedClient(Client[RestT_co]):
    def __rest__(self, api: RestT_co, /) -> RestT_co: ...
    @overload
    def with_options(
        self: entries.HasTenantClient[_Client], *, timeout: TimeoutConfig | None = None,
        headers: Mapping[str, str | Callable[[], str | Awaitable[str | None] | None]] | None = None,
        retry: Retry | Literal[False] | None = None, tenant: str, repairs: bool | None = None,
    ) -> _Client:
        """Return a copy with other settings that shares connections and credentials. Closing the copy does nothing.

        `headers` are added to this client's headers. `retry=False` turns retries off. `tenant` is the default tenant of
        query builders, objects and batches, and `tenant=None` removes the default. `query.raw` and `client.rest` don't
        use the default tenant. `repairs=False` turns off the workarounds for server bugs. The new client has its own
        batch, which starts with the settings that this client got from `batch.configure`.

        >>> import weaviate
        >>> client = weaviate.Client(":memory:")
        >>> client.with_options(timeout=(1, 5)).timeout_config
        (1, 5)"""
    @overload
    def with_options(
        self: entries.HasTypedClient[_Client], *, timeout: TimeoutConfig | None = None,
        headers: Mapping[str, str | Callable[[], str | Awaitable[str | None] | None]] | None = None,
        retry: Retry | Literal[False] | None = None, tenant: str | None, repairs: bool | None = None,
    ) -> _Client:
        """Return a copy with other settings that shares connections and credentials. Closing the copy does nothing."""
    @overload
    def with_options(
        self, *, timeout: TimeoutConfig | None = None,
        headers: Mapping[str, str | Callable[[], str | Awaitable[str | None] | None]] | None = None,
        retry: Retry | Literal[False] | None = None, repairs: bool | None = None,
    ) -> Self:
        """Return a copy with other settings that shares connections and credentials. Closing the copy does nothing."""

class AsyncCheckedBackup(AsyncBackup, Generic[_State, _ReadyClass, _Page]):
    @overload
    async def create(
        self: AsyncCheckedBackup[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        backup_id: str, backend: dicts.Backend | Rough,
        include_classes: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        exclude_classes: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        wait_for_completion: bool = False, *, include_users: Sequence[str] | str | None = None,
        **options: Unpack[BackupOptions],
    ) -> responses.BackupCreateResponse:
        """Start a backup and return its status. By default it has all classes and all database users.

        `include_users` are names of users, with the wildcards * and ?. `wait_for_completion` returns when the backup is
        complete, and raises `BackupFailedException` if it fails. See `BackupOptions` for the other options."""
    @overload
    async def create(
        self, backup_id: str, backend: Computed, include_classes: Sequence[ClassName] | ClassName | None = None,
        exclude_classes: Sequence[ClassName] | ClassName | None = None, wait_for_completion: bool = False, *,
        include_users: Sequence[str] | str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED, **options: Unpack[BackupOptions],
    ) -> responses.BackupCreateResponse:
        """Start a backup and return its status. By default it has all classes and all database users."""
    @overload
    async def create(
        self, backup_id: str, backend: str, include_classes: BuiltNames[Computed] | Computed,
        exclude_classes: Sequence[ClassName] | ClassName | None = None, wait_for_completion: bool = False, *,
        include_users: Sequence[str] | str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED, **options: Unpack[BackupOptions],
    ) -> responses.BackupCreateResponse:
        """Start a backup and return its status. By default it has all classes and all database users."""
    @overload
    async def create(
        self, backup_id: str, backend: str, include_classes: Sequence[ClassName] | ClassName | None = None, *,
        exclude_classes: BuiltNames[Computed] | Computed, wait_for_completion: bool = False,
        include_users: Sequence[str] | str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED, **options: Unpack[BackupOptions],
    ) -> responses.BackupCreateResponse:
        """Start a backup and return its status. By default it has all classes and all database users."""
    @overload
    async def get_create_status(
        self, backup_id: str, backend: dicts.Backend | Rough, **location: Unpack[BackupLocation],
    ) -> responses.BackupCreateStatusResponse:
        """Return the status of a backup."""
    @overload
    async def get_create_status(
        self, backup_id: str, backend: Computed, *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED, **location: Unpack[BackupLocation],
    ) -> responses.BackupCreateStatusResponse:
        """Return the status of a backup."""
    @overload
    async def restore(
        self: AsyncCheckedBackup[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        backup_id: str, backend: dicts.Backend | Rough,
        include_classes: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        exclude_classes: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        wait_for_completion: bool = False, **options: Unpack[RestoreOptions],
    ) -> responses.BackupRestoreResponse:
        """Start to restore a backup and return the status. The restored classes must not exist.

        `wait_for_completion` returns when the classes are restored, and raises `BackupFailedException` if that fails.
        Users and roles are only restored on request: see `RestoreOptions`."""
    @overload
    async def restore(
        self, backup_id: str, backend: Computed, include_classes: Sequence[ClassName] | ClassName | None = None,
        exclude_classes: Sequence[ClassName] | ClassName | None = None, wait_for_completion: bool = False, *,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED, **options: Unpack[RestoreOptions],
    ) -> responses.BackupRestoreResponse:
        """Start to restore a backup and return the status. The restored classes must not exist."""
    @overload
    async def restore(
        self, backup_id: str, backend: str, include_classes: BuiltNames[Computed] | Computed,
        exclude_classes: Sequence[ClassName] | ClassName | None = None, wait_for_completion: bool = False, *,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED, **options: Unpack[RestoreOptions],
    ) -> responses.BackupRestoreResponse:
        """Start to restore a backup and return the status. The restored classes must not exist."""
    @overload
    async def restore(
        self, backup_id: str, backend: str, include_classes: Sequence[ClassName] | ClassName | None = None, *,
        exclude_classes: BuiltNames[Computed] | Computed, wait_for_completion: bool = False, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED, **options: Unpack[RestoreOptions],
    ) -> responses.BackupRestoreResponse:
        """Start to restore a backup and return the status. The restored classes must not exist."""
    @overload
    async def get_restore_status(
        self, backup_id: str, backend: dicts.Backend | Rough, **location: Unpack[BackupLocation],
    ) -> responses.BackupRestoreStatusResponse:
        """Return the status of a restore."""
    @overload
    async def get_restore_status(
        self, backup_id: str, backend: Computed, *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED, **location: Unpack[BackupLocation],
    ) -> responses.BackupRestoreStatusResponse:
        """Return the status of a restore."""
    @overload
    async def get_all(self, backend: dicts.Backend | Rough) -> list[BackupInfo]:
        """Return all backups in a storage backend, oldest first, including running and failed backups.

        Needs server 1.31.5 or later, or a 1.30 server with patch 1.30.12 or later."""
    @overload
    async def get_all(
        self, backend: Computed, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> list[BackupInfo]:
        """Return all backups in a storage backend, oldest first, including running and failed backups."""
    @overload
    async def cancel(self, backup_id: str, backend: dicts.Backend | Rough, **location: Unpack[BackupLocation]) -> None:
        """Cancel a running backup. The server returns an error if the backup is already complete."""
    @overload
    async def cancel(
        self, backup_id: str, backend: Computed, *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED, **location: Unpack[BackupLocation],
    ) -> None:
        """Cancel a running backup. The server returns an error if the backup is already complete."""
    @overload
    async def cancel_restore(
        self, backup_id: str, backend: dicts.Backend | Rough, **location: Unpack[BackupLocation],
    ) -> None:
        """Stop a restore that is running (server 1.36 and later)."""
    @overload
    async def cancel_restore(
        self, backup_id: str, backend: Computed, *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED, **location: Unpack[BackupLocation],
    ) -> None:
        """Stop a restore that is running (server 1.36 and later)."""

class AsyncCheckedBatch(AsyncBatch, Generic[_State, _ReadyClass, _Page]):
    @overload
    def configure(
        self, batch_size: int | None = ..., creation_time: float | None = None, timeout_retries: int = ...,
        connection_error_retries: int = ..., weaviate_error_retries: WeaviateErrorRetryConf | None = None,
        callback: Callback | None = ..., dynamic: bool | None = None, num_workers: int = 1,
        consistency_level: dicts.Level | None = None, *, raise_on_error: bool = False, max_bytes: int = ...,
        objects_per_minute: float | None = None,
    ) -> Self:
        """Change the settings. Settings that are not given return to their defaults.

        `batch_size`: the number of items in a request. With None, nothing is sent until you call `flush`,
        `create_objects` or `create_references`.
        `creation_time`: the number of seconds that a request may take if `dynamic` is True.
        `timeout_retries`: the number of retries after a timeout. The wait grows with each retry.
        `connection_error_retries`: the number of retries after a connection error, and after statuses such as 429 and
        503. Unless you set this argument, a batch that has reached its server before also waits up to three minutes for
        the server to restart.
        `weaviate_error_retries`: the retry settings for single items that the server rejected.
        `callback`: a function that is called with the server's results of each request. The default prints the first 10
        rejected items.
        `dynamic`: adapt the number of items in a request to the speed of the server. `batch_size` is then only the
        initial size. The default is True, unless `batch_size` is None.
        `num_workers`: the number of requests that are sent at the same time.
        `raise_on_error`: raise `BatchError` at the end of a `with` block in which items failed.
        `max_bytes`: the maximum size of a request.
        `objects_per_minute`: the maximum number of objects to send per minute, to stay within the rate limit of a
        vectorizer."""
    @overload
    def configure(
        self, batch_size: int | None = ..., creation_time: float | None = None, timeout_retries: int = ...,
        connection_error_retries: int = ..., weaviate_error_retries: WeaviateErrorRetryConf | None = None,
        callback: Callback | None = ..., dynamic: bool | None = None, num_workers: int = 1, *,
        consistency_level: Computed, raise_on_error: bool = False, max_bytes: int = ...,
        objects_per_minute: float | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> Self:
        """Change the settings. Settings that are not given return to their defaults."""
    @overload
    def __call__(
        self, batch_size: int | None = ..., creation_time: float | None = None, timeout_retries: int = ...,
        connection_error_retries: int = ..., weaviate_error_retries: WeaviateErrorRetryConf | None = None,
        callback: Callback | None = ..., dynamic: bool | None = None, num_workers: int = 1,
        consistency_level: dicts.Level | None = None, *, raise_on_error: bool = False, max_bytes: int = ...,
        objects_per_minute: float | None = None,
    ) -> Self:
        """Change the settings. Settings that are not given return to their defaults.

        `batch_size`: the number of items in a request. With None, nothing is sent until you call `flush`,
        `create_objects` or `create_references`.
        `creation_time`: the number of seconds that a request may take if `dynamic` is True.
        `timeout_retries`: the number of retries after a timeout. The wait grows with each retry.
        `connection_error_retries`: the number of retries after a connection error, and after statuses such as 429 and
        503. Unless you set this argument, a batch that has reached its server before also waits up to three minutes for
        the server to restart.
        `weaviate_error_retries`: the retry settings for single items that the server rejected.
        `callback`: a function that is called with the server's results of each request. The default prints the first 10
        rejected items.
        `dynamic`: adapt the number of items in a request to the speed of the server. `batch_size` is then only the
        initial size. The default is True, unless `batch_size` is None.
        `num_workers`: the number of requests that are sent at the same time.
        `raise_on_error`: raise `BatchError` at the end of a `with` block in which items failed.
        `max_bytes`: the maximum size of a request.
        `objects_per_minute`: the maximum number of objects to send per minute, to stay within the rate limit of a
        vectorizer."""
    @overload
    def __call__(
        self, batch_size: int | None = ..., creation_time: float | None = None, timeout_retries: int = ...,
        connection_error_retries: int = ..., weaviate_error_retries: WeaviateErrorRetryConf | None = None,
        callback: Callback | None = ..., dynamic: bool | None = None, num_workers: int = 1, *,
        consistency_level: Computed, raise_on_error: bool = False, max_bytes: int = ...,
        objects_per_minute: float | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> Self:
        """Change the settings. Settings that are not given return to their defaults."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: queries.NeedsNoTenant, *, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it.

        `vector` is a vector, or a dict of named vectors. The object is serialized immediately, so an object that can't
        be serialized raises here, and later changes to `data_object` have no effect.

        If an earlier request or callback failed, this call raises that error and does not add the object. The object is
        then listed in `failed_objects` until you add it again."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[queries.Ready, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: Model, *, uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: Model, *, uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel, class_name: _ReadyClass, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, _KnownVector, Any, Any],
        ],
        data_object: PydanticModel, class_name: _KnownName | type[Model], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, *, tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, _KnownVector, Any, Any],
        ],
        data_object: PydanticModel, class_name: _KnownName | type[Model], uuid: UUID | None,
        vector: dicts.Vectors[_KnownVector] | None, tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self, data_object: AnyDict | PydanticModel | Model, class_name: Computed, uuid: UUID | None = None,
        vector: VectorInput | None = None, tenant: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.First[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.First[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.First[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Second[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Second[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Second[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Third[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Third[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Third[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Fourth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Fourth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Fourth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Fifth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Fifth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Fifth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Sixth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Sixth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Sixth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Seventh[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Seventh[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Seventh[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Eighth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Eighth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        *, tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Eighth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None, vector: dicts.Vectors[_Vector] | None,
        tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    def add_data_object(
        self: AsyncCheckedBatch[queries.TenantMissing, Any, entries.Elsewhere[_Name]], data_object: object,
        class_name: _Name, uuid: object = None, vector: object = None, tenant: object = None,
    ) -> Never:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[queries.NeedsNoTenant], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[queries.Ready, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any]],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, *, tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID | None,
        vector: dicts.Vectors[_KnownVector] | None, tenant: str | None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None, tenant: str | None = None,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[queries.Ready, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: BuiltDict[Computed], class_name: ClassName | None = None, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, tenant: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: BuiltDict[Computed], class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None,
        uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self: AsyncCheckedBatch[queries.Ready, Any, object], data_object: AnyDict | PydanticModel | Model,
        class_name: ClassName | None = None, uuid: UUID | None = None, *, vector: BuiltDict[Computed],
        tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_data_object(
        self, data_object: AnyDict | PydanticModel | Model,
        class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None, uuid: UUID | None = None, *,
        vector: BuiltDict[Computed], tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> str:
        """Add an object to the batch and return its uuid. The uuid is random unless `uuid` or the object provides it."""
    @overload
    async def add_reference(
        self: AsyncCheckedBatch[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_object_uuid: Model, from_object_class_name: _KnownName | type[Model],
        from_property_name: _Reference | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: _KnownName | type[Model] | None = None, tenant: str | None = None,
    ) -> None:
        """Add a cross-reference to the batch. It is sent after the objects that were added before it.

        If an earlier request or callback failed, this call raises that error and does not add the reference. The
        reference is then listed in `failed_references` until you add it again."""
    @overload
    async def add_reference(
        self: AsyncCheckedBatch[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_object_uuid: UUID | Model, from_object_class_name: _ReadyClass,
        from_property_name: _Reference | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: _KnownName | type[Model] | None = None, tenant: str | None = None,
    ) -> None:
        """Add a cross-reference to the batch. It is sent after the objects that were added before it."""
    @overload
    async def add_reference(
        self: AsyncCheckedBatch[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_object_uuid: UUID | Model, from_object_class_name: _KnownName | type[Model],
        from_property_name: _Reference | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: _KnownName | type[Model] | None = None, *, tenant: str | None,
    ) -> None:
        """Add a cross-reference to the batch. It is sent after the objects that were added before it."""
    @overload
    async def add_reference(
        self: AsyncCheckedBatch[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_object_uuid: UUID | Model, from_object_class_name: _KnownName | type[Model],
        from_property_name: _Reference | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: _KnownName | type[Model] | None, tenant: str | None,
    ) -> None:
        """Add a cross-reference to the batch. It is sent after the objects that were added before it."""
    @overload
    async def add_reference(
        self: AsyncCheckedBatch[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any]],
        from_object_uuid: UUID | Model,
        from_object_class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        from_property_name: _Reference | ReferenceExpression[Any, Any] | Rough, to_object_uuid: UUID | Model,
        to_object_class_name: _KnownName | type[Model] | None | Rough = None, tenant: str | None = None,
    ) -> None:
        """Add a cross-reference to the batch. It is sent after the objects that were added before it."""
    @overload
    async def add_reference(
        self, from_object_uuid: UUID | Model, from_object_class_name: Computed,
        from_property_name: str | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: ClassName | None = None, tenant: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Add a cross-reference to the batch. It is sent after the objects that were added before it."""
    @overload
    async def add_reference(
        self, from_object_uuid: UUID | Model, from_object_class_name: ClassName, from_property_name: Computed,
        to_object_uuid: UUID | Model, to_object_class_name: ClassName | None = None, tenant: str | None = None, *,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Add a cross-reference to the batch. It is sent after the objects that were added before it."""
    @overload
    async def add_reference(
        self, from_object_uuid: UUID | Model, from_object_class_name: ClassName,
        from_property_name: str | ReferenceExpression[Any, Any], to_object_uuid: UUID | Model,
        to_object_class_name: Computed, tenant: str | None = None, *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> None:
        """Add a cross-reference to the batch. It is sent after the objects that were added before it."""
    @overload
    async def import_objects(
        self, objects: AsyncObjects, class_name: _ReadyClass, *, uuid: UuidSource = None, vector: VectorSource = None,
        tenant: str | None = None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult:
        """Import any number of objects with the settings of this batch. The result accounts for every row.

        A warning reports objects that were not stored, including objects that can't be serialized. `result.failed`
        lists them with their reasons. With `raise_on_error`, a `BatchError` is raised instead of the warning. If an
        error ends the import, for example because the server is down, `error.result` has the result so far.

        `objects`: dicts, dataclasses, attrs objects, pydantic models or objects of a typed class; a pandas or polars
        dataframe; an Arrow table, record batch, stream or dataset; or the path of a CSV, JSON, Excel or Parquet file,
        or of a folder of Parquet files. In dataframes and tables, datetimes without a time zone are read as UTC.
        `uuid`: the key or column with the uuid, a property such as `Article.isbn`, or a function of the object. If the
        value is not a uuid, a uuid is derived from the value. "content" derives the uuid from the class, the tenant and
        the properties, so that you can repeat an import without duplicates.
        `vector`: a list or a matrix with one vector for each row, the key or column with the vector, or a function of
        the object. For named vectors, pass a dict: `vector={"body": embeddings, "title": "title_embedding"}`. Without
        `uuid` and `vector`, the import uses the keys `id`, `vector` and `vectors.NAME`, which an export has.
        `progress`: show a progress bar. By default, it is shown on terminals if `rich` is installed (extra "progress").
        `total`: the number of objects, for the progress bar.
        `objects_per_minute`: overrides the setting of `configure` for this import.
        `if_exists`: "skip" leaves out the rows whose uuid already exists in the class. These rows are not sent and not
        embedded.
        `options`: `columns`, `rename`, `null`, `schema`, `decimal`, `date_order`, and for files `detect_types`,
        `encoding`, `separator`, `quoting`, `skip_lines`, `sheet` and `rows_key`. They work like the options of
        `weaviate-typed import`. `columns=["title"]` stores only the listed columns, and `rename={"salary": None}` drops
        a column. `uuid`, `vector`, `columns` and `rename` also accept the path of a nested value, such as
        "_source.embedding".

        An import that derives uuids from keys and writes to an existing class takes two requests to search for other
        spellings of the keys, such as `101.0` for `101`. If the keys are whole numbers or the class has an alias, it
        takes one more lookup, plus one or two lookups for every 1,000 rows. With `uuid="content"`, a class with numbers
        costs the same, but only rows that may have another spelling are looked up.

        In a replicated class, a lookup of uuids takes two more requests for every 1,000 new rows. Without the
        permission `delete_data`, it takes two requests for each new row. If the replicas differ about an object, one
        more request makes the server decide whether the object exists."""
    @overload
    async def import_objects(
        self: AsyncCheckedBatch[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        objects: AsyncObjects, class_name: _KnownName | type[Model], *, uuid: UuidSource = None,
        vector: VectorSource = None, tenant: str | None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult:
        """Import any number of objects with the settings of this batch. The result accounts for every row."""
    @overload
    async def import_objects(
        self, objects: AsyncObjects, class_name: type[_ClassWithoutTenants], *, uuid: Selectable[_ClassWithoutTenants],
        vector: VectorSource = None, tenant: str | None = None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult:
        """Import any number of objects with the settings of this batch. The result accounts for every row."""
    @overload
    async def import_objects(
        self: AsyncCheckedBatch[queries.Ready, Any, object], objects: AsyncObjects, class_name: type[A], *,
        uuid: Selectable[A], vector: VectorSource = None, tenant: str | None = None, progress: bool | None = None,
        total: int | None = None, objects_per_minute: float | None = None, if_exists: IfExists = "replace",
        **options: Unpack[FileOptions],
    ) -> ImportResult:
        """Import any number of objects with the settings of this batch. The result accounts for every row."""
    @overload
    async def import_objects(
        self, objects: AsyncObjects, class_name: type[A], *, uuid: Selectable[A], vector: VectorSource = None,
        tenant: str | None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult:
        """Import any number of objects with the settings of this batch. The result accounts for every row."""
    @overload
    async def import_objects(
        self: AsyncCheckedBatch[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        objects: AsyncObjects, class_name: _KnownName, *, uuid: Selectable[Any], vector: VectorSource = None,
        tenant: str | None = None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult:
        """Import any number of objects with the settings of this batch. The result accounts for every row."""
    @overload
    async def import_objects(
        self, objects: AsyncObjects, class_name: Computed, *, uuid: UuidSource | Selectable[Typed] = None,
        vector: VectorSource = None, tenant: str | None = None, progress: bool | None = None, total: int | None = None,
        objects_per_minute: float | None = None, if_exists: IfExists = "replace", _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED, **options: Unpack[FileOptions],
    ) -> ImportResult:
        """Import any number of objects with the settings of this batch. The result accounts for every row."""
    @overload
    async def import_objects(
        self, objects: AsyncObjects, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], *,
        uuid: UuidSource | Selectable[Typed] = None, vector: VectorSource = None, tenant: str | None = None,
        progress: bool | None = None, total: int | None = None, objects_per_minute: float | None = None,
        if_exists: IfExists = "replace", **options: Unpack[FileOptions],
    ) -> ImportResult:
        """Import any number of objects with the settings of this batch. The result accounts for every row."""
    @overload
    async def update_objects(
        self, class_name: type[A], changes: AnyDict | A | AsyncObjects, *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool = False, all_objects: bool = False,
        uuid: UuidSource | Selectable[A] = None, vector: VectorSource = None, upsert: bool = False,
        tenant: str | None = None, dry_run: bool = False, parallel: int = 8, progress: bool | None = None,
        **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references.

        Vectors that you provided yourself are also kept. A warning reports objects that were not updated, and
        `result.failed` lists them. With `raise_on_error`, a `BatchError` is raised instead of the warning. If an error
        ends the update, `error.result` has the result so far.

        `changes`: with `where` or `all_objects`, one dict of new values for all matching objects. Otherwise, rows that
        each identify an object and have its new values: anything that `import_objects` accepts, or changed objects of a
        typed class. None removes a property, an empty cell leaves the property unchanged, and a list of references
        replaces the stored references.
        `exact`: compare the texts of `where` as whole values, as in `delete_objects`.
        `uuid`, `vector`, `options`: as in `import_objects`.
        `upsert`: create the object of a row if it does not exist.
        `dry_run`: change nothing, and return what would happen.
        `parallel`: the number of requests that are sent at the same time. Each object needs its own request.
        `progress`: show a progress bar. By default, it is shown on terminals if `rich` is installed (extra "progress").

        The server can recompute the wrong vectors if the class has tenants or named vectors, or if the update removes a
        text. In these cases, the update first reads each object, and sends the vectors that must not change along with
        the new values. To remove a text that a vector is computed from, the update first sets the text to an empty
        string, so that the server computes a new vector. A second request then removes the property."""
    @overload
    async def update_objects(
        self, class_name: type[A], changes: AnyDict | A | AsyncObjects, *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        all_objects: bool = False, uuid: UuidSource | Selectable[A] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    async def update_objects(
        self, class_name: Computed, changes: AnyDict | A | AsyncObjects, *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool = False, all_objects: bool = False,
        uuid: UuidSource | Selectable[A] = None, vector: VectorSource = None, upsert: bool = False,
        tenant: str | None = None, dry_run: bool = False, parallel: int = 8, progress: bool | None = None,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED, **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    async def update_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.First[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | AsyncObjects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    async def update_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | AsyncObjects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    async def update_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | AsyncObjects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    async def update_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | AsyncObjects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    async def update_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | AsyncObjects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    async def update_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | AsyncObjects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    async def update_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | AsyncObjects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    async def update_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[_Tenancy, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, changes: AnyDict | Model | AsyncObjects, *, where: _Where | None = None, exact: bool = False,
        all_objects: bool = False, uuid: UuidSource | Selectable[Any] = None, vector: VectorSource = None,
        upsert: bool = False, tenant: str | None = None, dry_run: bool = False, parallel: int = 8,
        progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    def update_objects(
        self: AsyncCheckedBatch[queries.TenantMissing, Any, entries.Elsewhere[_Name]], class_name: _Name,
        changes: object, *, where: object = None, exact: object = False, all_objects: object = False,
        uuid: object = None, vector: object = None, upsert: object = False, tenant: object = None,
        dry_run: object = False, parallel: object = 8, progress: object = None, **options: Unpack[FileOptions],
    ) -> Never:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    async def update_objects(
        self, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        changes: AnyDict | A | AsyncObjects, *, where: Where | AnyDict | Condition[A] | None = None,
        exact: bool = False, all_objects: bool = False, uuid: UuidSource | Selectable[A] = None,
        vector: VectorSource = None, upsert: bool = False, tenant: str | None = None, dry_run: bool = False,
        parallel: int = 8, progress: bool | None = None, **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    async def update_objects(
        self, class_name: str | type[A], changes: AnyDict | A | AsyncObjects, *, where: BuiltDict[Computed],
        exact: bool = False, all_objects: bool = False, uuid: UuidSource | Selectable[A] = None,
        vector: VectorSource = None, upsert: bool = False, tenant: str | None = None, dry_run: bool = False,
        parallel: int = 8, progress: bool | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED, **options: Unpack[FileOptions],
    ) -> UpdateResult:
        """Change some properties of any number of objects, and keep their other properties and references."""
    @overload
    async def delete_objects(
        self, class_name: type[_ClassWithoutTenants], where: Where | AnyDict | Condition[_ClassWithoutTenants],
        output: dicts.Output = "minimal", dry_run: bool = False, tenant: str | None = None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted.

        By default, the server deletes at most 10,000 objects per request (its setting QUERY_MAXIMUM_RESULTS).
        `all=True` repeats the request until no object matches, and returns the totals. `where` is a filter as in
        queries. `output="verbose"` also lists the objects, and `dry_run=True` deletes nothing.

        The server compares texts by their words, so `Equal "a.pdf"` also matches "b.pdf". The client warns about this.
        With `exact=True`, Equal, NotEqual and the Contains operators compare whole texts, as Python's `==` does."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[queries.Ready, Any, object], class_name: type[A], where: Where | AnyDict | Condition[A],
        output: dicts.Output = "minimal", dry_run: bool = False, tenant: str | None = None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self, class_name: type[A], where: Where | AnyDict | Condition[A], output: dicts.Output = "minimal",
        dry_run: bool = False, *, tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self, class_name: type[A], where: Where | AnyDict | Condition[A], output: dicts.Output, dry_run: bool,
        tenant: str | None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self, class_name: type[_ClassWithoutTenants],
        where: Where | AnyDict | Condition[_ClassWithoutTenants, UseHasWordsOrFieldTokenization],
        output: dicts.Output = "minimal", dry_run: bool = False, tenant: str | None = None, *, all: bool = False,
        exact: Literal[True],
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[queries.Ready, Any, object], class_name: type[A],
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization], output: dicts.Output = "minimal",
        dry_run: bool = False, tenant: str | None = None, *, all: bool = False, exact: Literal[True],
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self, class_name: type[A], where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization],
        output: dicts.Output = "minimal", dry_run: bool = False, *, tenant: str | None, all: bool = False,
        exact: Literal[True],
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self, class_name: type[A], where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization],
        output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False, exact: Literal[True],
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self, class_name: Computed, where: Where | AnyDict | Condition[A], output: str = "minimal",
        dry_run: bool = False, tenant: str | None = None, *, all: bool = False, exact: bool = False,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output = "minimal", dry_run: bool = False, *,
        tenant: str | None, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, where: _Where, output: dicts.Output, dry_run: bool, tenant: str | None, *, all: bool = False,
        exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    def delete_objects(
        self: AsyncCheckedBatch[queries.TenantMissing, Any, entries.Elsewhere[_Name]], class_name: _Name, where: object,
        output: object = "minimal", dry_run: object = False, tenant: object = None, *, all: object = False,
        exact: object = False,
    ) -> Never:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        where: Where | AnyDict | Condition[A], output: dicts.Output | Rough = "minimal", dry_run: bool = False,
        tenant: str | None = None, *, all: bool = False, exact: bool = False,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[queries.Ready, Any, object], class_name: str | type[A], where: BuiltDict[Computed],
        output: str = "minimal", dry_run: bool = False, tenant: str | None = None, *, all: bool = False,
        exact: bool = False, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self, class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant, where: BuiltDict[Computed],
        output: str = "minimal", dry_run: bool = False,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, *, all: bool = False, exact: bool = False,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self: AsyncCheckedBatch[queries.Ready, Any, object], class_name: str | type[A],
        where: Where | AnyDict | Condition[A], output: Computed, dry_run: bool = False, tenant: str | None = None, *,
        all: bool = False, exact: bool = False, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""
    @overload
    async def delete_objects(
        self, class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant, where: Where | AnyDict | Condition[A],
        output: Computed, dry_run: bool = False, tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, *,
        all: bool = False, exact: bool = False, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> responses.BatchDeleteResponse:
        """Delete the objects that match a filter, and return how many matched and how many were deleted."""

class AsyncCheckedCluster(AsyncCluster, Generic[_State, _ReadyClass, _Page]):
    @overload
    async def get_nodes_status(
        self: AsyncCheckedCluster[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model] | None = None, output: dicts.Output | None = None,
    ) -> responses.ListOf[responses.NodeStatus]:
        """Return the status and version of each node. With `class_name`, shards and counts cover only that class.

        `output` is "minimal" or "verbose". Servers 1.24 and later list shards only with "verbose"."""
    @overload
    async def get_nodes_status(
        self, class_name: Computed, output: str | None = None, *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> responses.ListOf[responses.NodeStatus]:
        """Return the status and version of each node. With `class_name`, shards and counts cover only that class."""
    @overload
    async def get_nodes_status(
        self, class_name: ClassName | None = None, *, output: Computed, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> responses.ListOf[responses.NodeStatus]:
        """Return the status and version of each node. With `class_name`, shards and counts cover only that class."""

class AsyncCheckedReference(AsyncReference, Generic[_State, _ReadyClass, _Page]):
    @overload
    async def add(
        self: AsyncCheckedReference[
            queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any],
        ],
        from_uuid: Model, from_property_name: _Reference | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: _KnownName | type[Model] | None = None, to_class_name: _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Add a reference."""
    @overload
    async def add(
        self: AsyncCheckedReference[
            queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any],
        ],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: _ReadyClass | None = None, to_class_name: _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Add a reference."""
    @overload
    async def add(
        self: AsyncCheckedReference[
            queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any],
        ],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: _KnownName | type[Model], to_class_name: _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Add a reference."""
    @overload
    async def add(
        self: AsyncCheckedReference[
            queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any],
        ],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any] | Rough,
        to_uuid: UUID | Model, from_class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        to_class_name: _KnownName | type[Model] | None | Rough = None,
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> None:
        """Add a reference."""
    @overload
    async def add(
        self, from_uuid: UUID | Model, from_property_name: Computed, to_uuid: UUID | Model,
        from_class_name: ClassName | None = None, to_class_name: ClassName | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Add a reference."""
    @overload
    async def add(
        self, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: Computed, to_class_name: ClassName | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Add a reference."""
    @overload
    async def add(
        self, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: ClassName | None = None, *, to_class_name: Computed,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Add a reference."""
    @overload
    async def add(
        self, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: ClassName | None = None, to_class_name: ClassName | None = None, *,
        consistency_level: Computed, tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> None:
        """Add a reference."""
    @overload
    async def delete(
        self: AsyncCheckedReference[
            queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any],
        ],
        from_uuid: Model, from_property_name: _Reference | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: _KnownName | type[Model] | None = None, to_class_name: _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Delete all references from the property to one target object. It is not an error if there are none."""
    @overload
    async def delete(
        self: AsyncCheckedReference[
            queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any],
        ],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: _ReadyClass | None = None, to_class_name: _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Delete all references from the property to one target object. It is not an error if there are none."""
    @overload
    async def delete(
        self: AsyncCheckedReference[
            queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any],
        ],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: _KnownName | type[Model], to_class_name: _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Delete all references from the property to one target object. It is not an error if there are none."""
    @overload
    async def delete(
        self: AsyncCheckedReference[
            queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any],
        ],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any] | Rough,
        to_uuid: UUID | Model, from_class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        to_class_name: _KnownName | type[Model] | None | Rough = None,
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> None:
        """Delete all references from the property to one target object. It is not an error if there are none."""
    @overload
    async def delete(
        self, from_uuid: UUID | Model, from_property_name: Computed, to_uuid: UUID | Model,
        from_class_name: ClassName | None = None, to_class_name: ClassName | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Delete all references from the property to one target object. It is not an error if there are none."""
    @overload
    async def delete(
        self, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: Computed, to_class_name: ClassName | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Delete all references from the property to one target object. It is not an error if there are none."""
    @overload
    async def delete(
        self, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: ClassName | None = None, *, to_class_name: Computed,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Delete all references from the property to one target object. It is not an error if there are none."""
    @overload
    async def delete(
        self, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any], to_uuid: UUID | Model,
        from_class_name: ClassName | None = None, to_class_name: ClassName | None = None, *,
        consistency_level: Computed, tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> None:
        """Delete all references from the property to one target object. It is not an error if there are none."""
    @overload
    async def update(
        self: AsyncCheckedReference[
            queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any],
        ],
        from_uuid: Model, from_property_name: _Reference | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: _KnownName | type[Model] | None = None,
        to_class_names: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Replace all references of the property. A single name in `to_class_names` applies to all targets."""
    @overload
    async def update(
        self: AsyncCheckedReference[
            queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any],
        ],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: _ReadyClass | None = None,
        to_class_names: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Replace all references of the property. A single name in `to_class_names` applies to all targets."""
    @overload
    async def update(
        self: AsyncCheckedReference[
            queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any],
        ],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: _KnownName | type[Model],
        to_class_names: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Replace all references of the property. A single name in `to_class_names` applies to all targets."""
    @overload
    async def update(
        self: AsyncCheckedReference[
            queries.TenantMissing, Any, entries.Schema[_KnownName, Any, _Reference, Any, Any, Any],
        ],
        from_uuid: UUID | Model, from_property_name: _Reference | ReferenceExpression[Any, Any] | Rough,
        to_uuids: Sequence[UUID | Model] | UUID | Model,
        from_class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        to_class_names: Sequence[_KnownName | type[Model]] | _KnownName | type[Model] | None | Rough = None,
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> None:
        """Replace all references of the property. A single name in `to_class_names` applies to all targets."""
    @overload
    async def update(
        self, from_uuid: UUID | Model, from_property_name: Computed, to_uuids: Sequence[UUID | Model] | UUID | Model,
        from_class_name: ClassName | None = None, to_class_names: Sequence[ClassName] | ClassName | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Replace all references of the property. A single name in `to_class_names` applies to all targets."""
    @overload
    async def update(
        self, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: Computed,
        to_class_names: Sequence[ClassName] | ClassName | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Replace all references of the property. A single name in `to_class_names` applies to all targets."""
    @overload
    async def update(
        self, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: ClassName | None = None, *,
        to_class_names: BuiltNames[Computed] | Computed, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Replace all references of the property. A single name in `to_class_names` applies to all targets."""
    @overload
    async def update(
        self, from_uuid: UUID | Model, from_property_name: str | ReferenceExpression[Any, Any],
        to_uuids: Sequence[UUID | Model] | UUID | Model, from_class_name: ClassName | None = None,
        to_class_names: Sequence[ClassName] | ClassName | None = None, *, consistency_level: Computed,
        tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Replace all references of the property. A single name in `to_class_names` applies to all targets."""

class AsyncCheckedDataObject(AsyncDataObject, Generic[_State, _ReadyClass, _Page]):
    reference: AsyncCheckedReference[_State, _ReadyClass, _Page]
    @overload
    async def create(
        self: AsyncCheckedDataObject[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: queries.NeedsNoTenant, *, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one.

        Raises `ObjectAlreadyExistsException` if the class has an object with this uuid."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[queries.Ready, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: Model, *, uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: Model, *, uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel | str | PathLike[str], class_name: _ReadyClass, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, _KnownVector, Any, Any],
        ],
        data_object: PydanticModel | str | PathLike[str], class_name: _KnownName | type[Model],
        uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: Computed,
        uuid: UUID | None = None, vector: VectorInput | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.First[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.First[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Second[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Second[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Third[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Third[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Fourth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Fourth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Fifth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Fifth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Sixth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Sixth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Seventh[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Seventh[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Eighth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Eighth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID | None = None, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    def create(
        self: AsyncCheckedDataObject[queries.TenantMissing, Any, entries.Elsewhere[_Name]], data_object: object,
        class_name: _Name, uuid: object = None, vector: object = None, consistency_level: object = None,
        tenant: object = None,
    ) -> Never:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[queries.NeedsNoTenant], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[
            queries.Ready, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[queries.Ready, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: BuiltDict[Computed], class_name: ClassName | None = None, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: BuiltDict[Computed], class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None,
        uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[queries.Ready, Any, object],
        data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: ClassName | None = None,
        uuid: UUID | None = None, *, vector: BuiltDict[Computed],
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model,
        class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None, uuid: UUID | None = None, *,
        vector: BuiltDict[Computed], consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self: AsyncCheckedDataObject[queries.Ready, Any, object],
        data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: ClassName | None = None,
        uuid: UUID | None = None, vector: VectorInput | None = None, *, consistency_level: Computed,
        tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def create(
        self, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model,
        class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None, uuid: UUID | None = None,
        vector: VectorInput | None = None, *, consistency_level: Computed,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> str:
        """Create an object and return its uuid. Without `uuid`, the server chooses a random one."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: Model, *, uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given.

        None removes a property. References in a dict are appended to the stored references. For an object of a typed
        class, only the properties that changed since it was read are sent, and changed references replace the stored
        references. Raises `UnexpectedStatusCodeException` if the object does not exist."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel | str | PathLike[str], class_name: _ReadyClass, uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, _KnownVector, Any, Any],
        ],
        data_object: PydanticModel | str | PathLike[str], class_name: _KnownName | type[Model], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: Computed,
        uuid: UUID | None = None, vector: VectorInput | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.First[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.First[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Second[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Second[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Third[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Third[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Fourth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Fourth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Fifth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Fifth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Sixth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Sixth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Seventh[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Seventh[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Eighth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Eighth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    def update(
        self: AsyncCheckedDataObject[queries.TenantMissing, Any, entries.Elsewhere[_Name]], data_object: object,
        class_name: _Name, uuid: object, vector: object = None, consistency_level: object = None, tenant: object = None,
    ) -> Never:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[queries.NeedsNoTenant], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[
            queries.Ready, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[queries.Ready, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: BuiltDict[Computed], class_name: ClassName | None = None, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: BuiltDict[Computed], class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None,
        uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[queries.Ready, Any, object],
        data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: ClassName | None = None,
        uuid: UUID | None = None, *, vector: BuiltDict[Computed],
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model,
        class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None, uuid: UUID | None = None, *,
        vector: BuiltDict[Computed], consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self: AsyncCheckedDataObject[queries.Ready, Any, object],
        data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: ClassName | None = None,
        uuid: UUID | None = None, vector: VectorInput | None = None, *, consistency_level: Computed,
        tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def update(
        self, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model,
        class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None, uuid: UUID | None = None,
        vector: VectorInput | None = None, *, consistency_level: Computed,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Change some properties of an object. Other properties are kept, and so is the vector if none is given."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: Model, *, uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed.

        If `data_object` is an object of a typed class that was read from the server, the vectors that you provided
        yourself are kept. Vectorizers compute their vectors again.

        To keep your vectors, the call first reads the stored vectors and the class definition."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: PydanticModel | str | PathLike[str], class_name: _ReadyClass, uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, _KnownVector, Any, Any],
        ],
        data_object: PydanticModel | str | PathLike[str], class_name: _KnownName | type[Model], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: Computed,
        uuid: UUID | None = None, vector: VectorInput | None = None,
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.First[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.First[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Second[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Second[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Third[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Third[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Fourth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Fourth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Fifth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Fifth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Sixth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Sixth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Seventh[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Seventh[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Eighth[entries.Written[queries.Ready, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Eighth[entries.Written[queries.TenantMissing, _Name, _Input, _Vector]],
        ],
        data_object: _Input, class_name: _Name, uuid: UUID, vector: dicts.Vectors[_Vector] | None = None,
        consistency_level: dicts.Level | None = None, *, tenant: str | None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    def replace(
        self: AsyncCheckedDataObject[queries.TenantMissing, Any, entries.Elsewhere[_Name]], data_object: object,
        class_name: _Name, uuid: object, vector: object = None, consistency_level: object = None, tenant: object = None,
    ) -> Never:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[queries.NeedsNoTenant], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[
            queries.Ready, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: type[Model], uuid: UUID,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, _KnownProperties, Any],
        ],
        data_object: _KnownProperties, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[queries.Ready, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: BuiltDict[Computed], class_name: ClassName | None = None, uuid: UUID | None = None,
        vector: dicts.Vectors[_KnownVector] | None = None, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[queries.TenantMissing, Any, entries.Schema[Any, Any, Any, _KnownVector, Any, Any]],
        data_object: BuiltDict[Computed], class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None,
        uuid: UUID | None = None, vector: dicts.Vectors[_KnownVector] | None = None,
        consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[queries.Ready, Any, object],
        data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: ClassName | None = None,
        uuid: UUID | None = None, *, vector: BuiltDict[Computed],
        consistency_level: ConsistencyLevel | str | None = None, tenant: str | None = None, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model,
        class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None, uuid: UUID | None = None, *,
        vector: BuiltDict[Computed], consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self: AsyncCheckedDataObject[queries.Ready, Any, object],
        data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: ClassName | None = None,
        uuid: UUID | None = None, vector: VectorInput | None = None, *, consistency_level: Computed,
        tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def replace(
        self, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model,
        class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None, uuid: UUID | None = None,
        vector: VectorInput | None = None, *, consistency_level: Computed,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Replace an object. Properties and vectors that are not given are removed."""
    @overload
    async def get_by_id(
        self, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: type[_ClassWithoutTenants], node_name: str | None = None,
        consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> _ClassWithoutTenants | None:
        """Return the object with this uuid, or None if it does not exist.

        If `class_name` is a typed class, the result is an instance of that class."""
    @overload
    async def get_by_id(
        self: AsyncCheckedDataObject[queries.Ready, Any, object], uuid: UUID,
        additional_properties: Sequence[str] | None = None, with_vector: bool = False, *, class_name: type[A],
        node_name: str | None = None, consistency_level: dicts.Level | None = None, tenant: str | None = None,
    ) -> A | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    async def get_by_id(
        self, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: type[A], node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None,
    ) -> A | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    async def get_by_id(
        self, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: Computed, node_name: str | None = None, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> JsonObject | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    async def get_by_id(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    async def get_by_id(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    async def get_by_id(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    async def get_by_id(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    async def get_by_id(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    async def get_by_id(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    async def get_by_id(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    async def get_by_id(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    async def get_by_id(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    async def get_by_id(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    async def get_by_id(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    async def get_by_id(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    async def get_by_id(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    async def get_by_id(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    async def get_by_id(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    async def get_by_id(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    def get_by_id(
        self: AsyncCheckedDataObject[queries.TenantMissing, Any, entries.Elsewhere[_Name]], uuid: object,
        additional_properties: object = None, with_vector: object = False, class_name: _Name = None,
        node_name: object = None, consistency_level: object = None, tenant: object = None,
    ) -> Never:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    async def get_by_id(
        self, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], node_name: str | None = None,
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> JsonObject | A | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    async def get_by_id(
        self: AsyncCheckedDataObject[queries.Ready, Any, object], uuid: UUID,
        additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: str | type[A] | None = None, node_name: str | None = None, *, consistency_level: Computed,
        tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> Any | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    async def get_by_id(
        self, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None, node_name: str | None = None, *,
        consistency_level: Computed, tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> Any | None:
        """Return the object with this uuid, or None if it does not exist."""
    @overload
    async def get(
        self, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: type[_ClassWithoutTenants], node_name: str | None = None,
        consistency_level: dicts.Level | None = None, limit: int | None = None, after: UUID | None = None,
        offset: int | None = None, sort: AnyDict | None = None, tenant: str | None = None,
    ) -> _ClassWithoutTenants | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`.

        Returns None if the object or the class does not exist. If `class_name` is a typed class, the result is an
        instance of that class, or a list of instances. `sort` has the form `{"properties": ["title"], "order_asc":
        [True]}`. To read a whole class, use `iterate`.

        If your key may read only one tenant, a page takes one request for each object."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[queries.Ready, Any, object], uuid: UUID,
        additional_properties: Sequence[str] | None = None, with_vector: bool = False, *, class_name: type[A],
        node_name: str | None = None, consistency_level: dicts.Level | None = None, limit: int | None = None,
        after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, tenant: str | None = None,
    ) -> A | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self, uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: type[A], node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None,
    ) -> A | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self, uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: type[_ClassWithoutTenants], node_name: str | None = None,
        consistency_level: dicts.Level | None = None, limit: int | None = None, after: UUID | None = None,
        offset: int | None = None, sort: AnyDict | None = None, tenant: str | None = None,
    ) -> list[_ClassWithoutTenants]:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[queries.Ready, Any, object], uuid: None = None,
        additional_properties: Sequence[str] | None = None, with_vector: bool = False, *, class_name: type[A],
        node_name: str | None = None, consistency_level: dicts.Level | None = None, limit: int | None = None,
        after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, tenant: str | None = None,
    ) -> list[A]:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self, uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False, *,
        class_name: type[A], node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None,
    ) -> list[A]:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self, uuid: UUID | None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        *, class_name: Computed, node_name: str | None = None, consistency_level: ConsistencyLevel | str | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> JsonObject | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: UUID, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> _Object | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        uuid: None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _Name = None, node_name: str | None = None, consistency_level: dicts.Level | None = None,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None, *,
        tenant: str | None,
    ) -> dicts.Page[_Object] | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def get(
        self: AsyncCheckedDataObject[queries.TenantMissing, Any, entries.Elsewhere[_Name]], uuid: object = None,
        additional_properties: object = None, with_vector: object = False, class_name: _Name = None,
        node_name: object = None, consistency_level: object = None, limit: object = None, after: object = None,
        offset: object = None, sort: object = None, tenant: object = None,
    ) -> Never:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self, uuid: UUID | None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        *, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], node_name: str | None = None,
        consistency_level: dicts.Level | None | Rough = None, limit: int | None = None, after: UUID | None = None,
        offset: int | None = None, sort: AnyDict | None = None, tenant: str | None = None,
    ) -> Any:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self: AsyncCheckedDataObject[queries.Ready, Any, object], uuid: UUID | None = None,
        additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: ClassName | None = None, node_name: str | None = None, *, consistency_level: Computed,
        limit: int | None = None, after: UUID | None = None, offset: int | None = None, sort: AnyDict | None = None,
        tenant: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> Any | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    async def get(
        self, uuid: UUID | None = None, additional_properties: Sequence[str] | None = None, with_vector: bool = False,
        class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None, node_name: str | None = None, *,
        consistency_level: Computed, limit: int | None = None, after: UUID | None = None, offset: int | None = None,
        sort: AnyDict | None = None, tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> Any | None:
        """Return the object with this uuid. Without `uuid`, return a page of objects: `{"objects": [...]}`."""
    @overload
    def iterate(
        self,
        class_name: type[
            selections.SelectsWithoutTenants[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]
        ],
        *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: selections.ItemList[selections.Owner, selections.Tag], tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[selections.Result]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids.

        `include=["vector"]` adds the vectors. To resume an iteration, pass the uuid of the last object as `after`.
        `properties` reads only the listed properties. `exact` and `consistency_level` work as in `export`.

        Each request reads `batch_size` objects. "auto" starts with 100 objects, and grows to 2,000 objects or about 4
        MB. With `where`, "auto" reads up to 1,000 objects in each request.

        If your key may read only one tenant, and search messages can't return the whole objects, each object takes a
        request of its own. If your key may not read the class definition, reading vectors takes two more requests for
        each object."""
    @overload
    def iterate(
        self: AsyncCheckedDataObject[queries.Ready, Any, object],
        class_name: type[selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]],
        *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: selections.ItemList[selections.Owner, selections.Tag], tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[selections.Result]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self,
        class_name: type[selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]],
        *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: selections.ItemList[selections.Owner, selections.Tag], tenant: str | None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[selections.Result]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self, class_name: type[_ClassWithoutTenants], *,
        where: Where | AnyDict | Condition[_ClassWithoutTenants] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[_ClassWithoutTenants]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_ClassWithoutTenants]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: AsyncCheckedDataObject[queries.Ready, Any, object], class_name: type[A], *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[A]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[A]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self, class_name: type[A], *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[A]] | None = None, tenant: str | None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[A]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self,
        class_name: type[
            selections.SelectsWithoutTenants[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]
        ],
        *, where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: selections.ItemList[selections.Owner, selections.Tag], tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[selections.Result]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: AsyncCheckedDataObject[queries.Ready, Any, object],
        class_name: type[selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]],
        *, where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: selections.ItemList[selections.Owner, selections.Tag], tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[selections.Result]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self,
        class_name: type[selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]],
        *, where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: selections.ItemList[selections.Owner, selections.Tag], tenant: str | None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[selections.Result]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self, class_name: type[_ClassWithoutTenants], *,
        where: Where | AnyDict | Condition[_ClassWithoutTenants, UseHasWordsOrFieldTokenization] | None = None,
        exact: Literal[True], properties: Sequence[str | Selectable[_ClassWithoutTenants]] | None = None,
        tenant: str | None = None, include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto",
        after: UUID | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_ClassWithoutTenants]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: AsyncCheckedDataObject[queries.Ready, Any, object], class_name: type[A], *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: Sequence[str | Selectable[A]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[A]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self, class_name: type[A], *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: Sequence[str | Selectable[A]] | None = None, tenant: str | None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[A]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self, class_name: Computed, *, where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[Any]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: ConsistencyLevel | str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> AsyncIterator[JsonObject]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None = None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, tenant: str | None, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncIterator[_Object]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: AsyncCheckedDataObject[queries.TenantMissing, Any, entries.Elsewhere[_Name]], class_name: _Name, *,
        where: object = None, exact: object = False, properties: object = None, tenant: object = None,
        include: object = None, batch_size: object = "auto", after: object = None, consistency_level: object = None,
    ) -> Never:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], *,
        where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[Any]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: dicts.Level | None | Rough = None,
    ) -> AsyncIterator[Any]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: AsyncCheckedDataObject[queries.Ready, Any, object], class_name: ClassName, *, where: BuiltDict[Computed],
        exact: bool = False, properties: Sequence[str | Selectable[Any]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: ConsistencyLevel | str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> AsyncIterator[Any]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self, class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant, *, where: BuiltDict[Computed],
        exact: bool = False, properties: Sequence[str | Selectable[Any]] | None = None,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: ConsistencyLevel | str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> AsyncIterator[Any]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: AsyncCheckedDataObject[queries.Ready, Any, object], class_name: ClassName, *,
        where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False, properties: BuiltNames[Computed],
        tenant: str | None = None, include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto",
        after: UUID | None = None, consistency_level: ConsistencyLevel | str | None = None, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> AsyncIterator[Any]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self, class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant, *,
        where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False, properties: BuiltNames[Computed],
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: ConsistencyLevel | str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> AsyncIterator[Any]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self: AsyncCheckedDataObject[queries.Ready, Any, object], class_name: ClassName, *,
        where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[Any]] | None = None, tenant: str | None = None,
        include: Sequence[str] | None = None, batch_size: int | Literal['auto'] = "auto", after: UUID | None = None,
        consistency_level: Computed, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> AsyncIterator[Any]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def iterate(
        self, class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant, *,
        where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[Any]] | None = None,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, include: Sequence[str] | None = None,
        batch_size: int | Literal['auto'] = "auto", after: UUID | None = None, consistency_level: Computed,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> AsyncIterator[Any]:
        """Iterate over all objects of a class, or all that match a filter, in the order of their uuids."""
    @overload
    def export(
        self,
        class_name: type[
            selections.SelectsWithoutTenants[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]
        ],
        *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: selections.ItemList[selections.Owner, selections.Tag], vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[selections.Result]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes.

        Iterate over the batches, or convert everything at once with `to_dicts`, `to_arrow`, `to_pandas` or `to_polars`.
        Objects are returned in no particular order. Each object that exists during the whole export is returned exactly
        once. With a filter, this is not guaranteed for objects that change during the export.

        `exact`: compare the texts of `where` as whole values, as Python's `==` does. By default, the server compares
        their words.
        `properties`: read only these properties, given by name or as properties of a typed class.
        `vectors`: True for all vectors, or a list of vector names.
        `parallel`: the number of requests that are sent at the same time.
        `batch_size`: the maximum number of objects in a batch.
        `resume`: the `position` of an earlier export, to continue after its last batch.
        `progress`: show a progress bar, which needs the package `rich`. By default, it is shown only on a terminal.
        `consistency_level`: with QUORUM or ALL, the replicas are compared and repaired first. If a permission for this
        is missing, a warning names the permission. At other levels, the objects come from one replica, which may be
        stale after a restart.

        The comparison of replicas lists the matches, and then takes one request for every 1,000 of them. If only a
        majority of the replicas is available, each page takes one more request, which checks whether a node has come
        back. A key with few permissions needs more requests, as in `iterate`."""
    @overload
    def export(
        self: AsyncCheckedDataObject[queries.Ready, Any, object],
        class_name: type[selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]],
        *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: selections.ItemList[selections.Owner, selections.Tag], vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[selections.Result]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self,
        class_name: type[selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]],
        *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: selections.ItemList[selections.Owner, selections.Tag], vectors: bool | Sequence[str] = False,
        tenant: str | None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[selections.Result]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self, class_name: type[_ClassWithoutTenants], *,
        where: Where | AnyDict | Condition[_ClassWithoutTenants] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[_ClassWithoutTenants]] | None = None,
        vectors: bool | Sequence[str] = False, tenant: str | None = None, parallel: int = 4, batch_size: int = 1000,
        resume: str | None = None, progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_ClassWithoutTenants]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: AsyncCheckedDataObject[queries.Ready, Any, object], class_name: type[A], *,
        where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[A]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[A]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self, class_name: type[A], *, where: Where | AnyDict | Condition[A] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[A]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[A]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self,
        class_name: type[
            selections.SelectsWithoutTenants[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]
        ],
        *, where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: selections.ItemList[selections.Owner, selections.Tag], vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[selections.Result]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: AsyncCheckedDataObject[queries.Ready, Any, object],
        class_name: type[selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]],
        *, where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: selections.ItemList[selections.Owner, selections.Tag], vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[selections.Result]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self,
        class_name: type[selections.Selects[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]],
        *, where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: selections.ItemList[selections.Owner, selections.Tag], vectors: bool | Sequence[str] = False,
        tenant: str | None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[selections.Result]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self, class_name: type[_ClassWithoutTenants], *,
        where: Where | AnyDict | Condition[_ClassWithoutTenants, UseHasWordsOrFieldTokenization] | None = None,
        exact: Literal[True], properties: Sequence[str | Selectable[_ClassWithoutTenants]] | None = None,
        vectors: bool | Sequence[str] = False, tenant: str | None = None, parallel: int = 4, batch_size: int = 1000,
        resume: str | None = None, progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_ClassWithoutTenants]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: AsyncCheckedDataObject[queries.Ready, Any, object], class_name: type[A], *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: Sequence[str | Selectable[A]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[A]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self, class_name: type[A], *,
        where: Where | AnyDict | Condition[A, UseHasWordsOrFieldTokenization] | None = None, exact: Literal[True],
        properties: Sequence[str | Selectable[A]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[A]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self, class_name: Computed, *, where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[Any]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: ConsistencyLevel | str | None = None, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> AsyncExport[JsonObject]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.First[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Second[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Third[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.Ready, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: AsyncCheckedDataObject[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Read[queries.TenantMissing, _Name, _Where, _Property, _Vector, _Object]],
        ],
        class_name: _Name, *, where: _Where | None = None, exact: bool = False,
        properties: Sequence[_Property] | None = None, vectors: bool | Sequence[_Vector] = False, tenant: str | None,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: dicts.Level | None = None,
    ) -> AsyncExport[_Object]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: AsyncCheckedDataObject[queries.TenantMissing, Any, entries.Elsewhere[_Name]], class_name: _Name, *,
        where: object = None, exact: object = False, properties: object = None, vectors: object = False,
        tenant: object = None, parallel: object = 4, batch_size: object = 1000, resume: object = None,
        progress: object = None, consistency_level: object = None,
    ) -> Never:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never], *,
        where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[Any]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: dicts.Level | None | Rough = None,
    ) -> AsyncExport[Any]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: AsyncCheckedDataObject[queries.Ready, Any, object], class_name: ClassName, *, where: BuiltDict[Computed],
        exact: bool = False, properties: Sequence[str | Selectable[Any]] | None = None,
        vectors: bool | Sequence[str] = False, tenant: str | None = None, parallel: int = 4, batch_size: int = 1000,
        resume: str | None = None, progress: bool | None = None,
        consistency_level: ConsistencyLevel | str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> AsyncExport[Any]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self, class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant, *, where: BuiltDict[Computed],
        exact: bool = False, properties: Sequence[str | Selectable[Any]] | None = None,
        vectors: bool | Sequence[str] = False, tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: ConsistencyLevel | str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> AsyncExport[Any]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: AsyncCheckedDataObject[queries.Ready, Any, object], class_name: ClassName, *,
        where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False, properties: BuiltNames[Computed],
        vectors: bool | Sequence[str] = False, tenant: str | None = None, parallel: int = 4, batch_size: int = 1000,
        resume: str | None = None, progress: bool | None = None,
        consistency_level: ConsistencyLevel | str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> AsyncExport[Any]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self, class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant, *,
        where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False, properties: BuiltNames[Computed],
        vectors: bool | Sequence[str] = False, tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT,
        parallel: int = 4, batch_size: int = 1000, resume: str | None = None, progress: bool | None = None,
        consistency_level: ConsistencyLevel | str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> AsyncExport[Any]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self: AsyncCheckedDataObject[queries.Ready, Any, object], class_name: ClassName, *,
        where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[Any]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None = None, parallel: int = 4, batch_size: int = 1000, resume: str | None = None,
        progress: bool | None = None, consistency_level: Computed, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> AsyncExport[Any]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    def export(
        self, class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant, *,
        where: Where | AnyDict | Condition[Any] | None = None, exact: bool = False,
        properties: Sequence[str | Selectable[Any]] | None = None, vectors: bool | Sequence[str] = False,
        tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT, parallel: int = 4, batch_size: int = 1000,
        resume: str | None = None, progress: bool | None = None, consistency_level: Computed, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> AsyncExport[Any]:
        """Read all objects of a class, or the objects that match a filter, as dicts, Arrow tables or dataframes."""
    @overload
    async def delete(
        self, uuid: UUID | Model, class_name: _ReadyClass | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> None:
        """Delete an object: `delete(uuid, "Article")`, or `delete(article)` for an object of a typed class.

        Deleting an object that does not exist is not an error if the class is given. Without a class name, a missing
        object raises `UnexpectedStatusCodeException`."""
    @overload
    async def delete(
        self: AsyncCheckedDataObject[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        uuid: UUID | Model, class_name: _KnownName | type[Model], consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> None:
        """Delete an object: `delete(uuid, "Article")`, or `delete(article)` for an object of a typed class."""
    @overload
    async def delete(
        self: AsyncCheckedDataObject[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        uuid: UUID | Model, class_name: _KnownName | type[Model], consistency_level: dicts.Level | None,
        tenant: str | None,
    ) -> None:
        """Delete an object: `delete(uuid, "Article")`, or `delete(article)` for an object of a typed class."""
    @overload
    async def delete(
        self, uuid: UUID | Model, class_name: Computed, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Delete an object: `delete(uuid, "Article")`, or `delete(article)` for an object of a typed class."""
    @overload
    async def delete(
        self, uuid: UUID | Model, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> None:
        """Delete an object: `delete(uuid, "Article")`, or `delete(article)` for an object of a typed class."""
    @overload
    async def delete(
        self: AsyncCheckedDataObject[queries.Ready, Any, object], uuid: UUID | Model,
        class_name: ClassName | None = None, *, consistency_level: Computed, tenant: str | None = None,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Delete an object: `delete(uuid, "Article")`, or `delete(article)` for an object of a typed class."""
    @overload
    async def delete(
        self, uuid: UUID | Model, class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None, *,
        consistency_level: Computed, tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Delete an object: `delete(uuid, "Article")`, or `delete(article)` for an object of a typed class."""
    @overload
    async def exists(
        self, uuid: UUID | Model, class_name: _ReadyClass | None = None, consistency_level: dicts.Level | None = None,
        tenant: str | None = None,
    ) -> bool:
        """Return True if the object exists on the server. `uuid` is a uuid, or an object of a typed class."""
    @overload
    async def exists(
        self: AsyncCheckedDataObject[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        uuid: UUID | Model, class_name: _KnownName | type[Model], consistency_level: dicts.Level | None = None, *,
        tenant: str | None,
    ) -> bool:
        """Return True if the object exists on the server. `uuid` is a uuid, or an object of a typed class."""
    @overload
    async def exists(
        self: AsyncCheckedDataObject[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        uuid: UUID | Model, class_name: _KnownName | type[Model], consistency_level: dicts.Level | None,
        tenant: str | None,
    ) -> bool:
        """Return True if the object exists on the server. `uuid` is a uuid, or an object of a typed class."""
    @overload
    async def exists(
        self, uuid: UUID | Model, class_name: Computed, consistency_level: ConsistencyLevel | str | None = None,
        tenant: str | None = None, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> bool:
        """Return True if the object exists on the server. `uuid` is a uuid, or an object of a typed class."""
    @overload
    async def exists(
        self, uuid: UUID | Model, class_name: UnknownClassOrWrongPropertiesOrNoTenant | Rough | type[Never],
        consistency_level: dicts.Level | None | Rough = None, tenant: str | None = None,
    ) -> bool:
        """Return True if the object exists on the server. `uuid` is a uuid, or an object of a typed class."""
    @overload
    async def exists(
        self: AsyncCheckedDataObject[queries.Ready, Any, object], uuid: UUID | Model,
        class_name: ClassName | None = None, *, consistency_level: Computed, tenant: str | None = None,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> bool:
        """Return True if the object exists on the server. `uuid` is a uuid, or an object of a typed class."""
    @overload
    async def exists(
        self, uuid: UUID | Model, class_name: _ReadyClass | type[Model] | queries.ClassOrNoTenant | None = None, *,
        consistency_level: Computed, tenant: str | None | queries.ClassOrNoTenant = queries.NO_TENANT,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> bool:
        """Return True if the object exists on the server. `uuid` is a uuid, or an object of a typed class."""
    @overload
    async def validate(
        self: AsyncCheckedDataObject[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: _KnownName | type[Model],
        uuid: UUID | None = None, vector: VectorInput | None = None,
    ) -> responses.Validation:
        """Ask the server if it would store an object: `{"valid": bool, "error": None or a list of errors}`.

        Nothing is stored. The server reports an object without a uuid as invalid."""
    @overload
    async def validate(
        self, data_object: AnyDict | PydanticModel | str | PathLike[str] | Model, class_name: Computed,
        uuid: UUID | None = None, vector: VectorInput | None = None, *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> responses.Validation:
        """Ask the server if it would store an object: `{"valid": bool, "error": None or a list of errors}`."""

class AsyncCheckedQuery(AsyncQuery, Generic[_State, _ReadyClass, _Page]):
    @overload
    def get(
        self,
        class_name: type[
            selections.SelectsWithoutTenants[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]
        ],
        properties: selections.Items[selections.Owner, selections.Tag],
    ) -> selections.AsyncSelectedGet[A, _Vector, selections.Result, Never, queries.Ready, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`.

        A typed class (from `weaviate-codegen classes`) takes its own properties, and `do()` returns a list of its
        objects. By default, it selects the uuid and all properties except references and blobs."""
    @overload
    def get(
        self, class_name: type[selections.HasDefaultWithoutTenants[A, _Vector, _Checks, selections.Result]],
        properties: None = None,
    ) -> selections.AsyncSelectedGet[A, _Vector, selections.Result, Never, queries.Ready, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self,
        class_name: type[
            selections.SelectsWithTenants[A, _Vector, _Checks, selections.Owner, selections.Tag, selections.Result]
        ],
        properties: selections.Items[selections.Owner, selections.Tag],
    ) -> selections.AsyncSelectedGet[A, _Vector, selections.Result, Never, _State, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self, class_name: type[selections.HasDefaultWithTenants[A, _Vector, _Checks, selections.Result]],
        properties: None = None,
    ) -> selections.AsyncSelectedGet[A, _Vector, selections.Result, Never, _State, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self, class_name: type[queries.CheckedClassWithoutTenants[A, _Vector, _Checks]],
        properties: Selection[A] | None = None,
    ) -> AsyncTypedGet[A, _Vector, A, Never, queries.Ready, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self, class_name: type[queries.CheckedClassWithTenants[A, _Vector, _Checks]],
        properties: Selection[A] | None = None,
    ) -> AsyncTypedGet[A, _Vector, A, Never, _State, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(self, class_name: type[A], properties: Selection[A] | None = None) -> AsyncTypedGet[A]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self, class_name: Computed, properties: Any = None, *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> AsyncGetBuilder:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.First[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.First[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *properties: *tuple[_Selected | dicts.Selected | None],
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.First[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *, properties: _Selected | dicts.Selected | None,
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Second[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Second[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *properties: *tuple[_Selected | dicts.Selected | None],
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Second[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *, properties: _Selected | dicts.Selected | None,
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Third[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Third[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *properties: *tuple[_Selected | dicts.Selected | None],
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Third[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *, properties: _Selected | dicts.Selected | None,
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *properties: *tuple[_Selected | dicts.Selected | None],
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *, properties: _Selected | dicts.Selected | None,
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *properties: *tuple[_Selected | dicts.Selected | None],
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *, properties: _Selected | dicts.Selected | None,
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *properties: *tuple[_Selected | dicts.Selected | None],
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *, properties: _Selected | dicts.Selected | None,
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *properties: *tuple[_Selected | dicts.Selected | None],
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *, properties: _Selected | dicts.Selected | None,
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, properties: NameSelection[_Selected | dicts.Selected] = ...,
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *properties: *tuple[_Selected | dicts.Selected | None],
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name, *, properties: _Selected | dicts.Selected | None,
    ) -> queries.AsyncGetByName[_Tenancy, _Name, _Row, _Checks]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[queries.TenantMissing, Any, entries.Elsewhere[_Name]], class_name: _Name,
        properties: object = None,
    ) -> Never:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[queries.TenantMissing, Any, entries.Schema[Any, _MultiTenant, Any, Any, Any, Any]],
        class_name: _MultiTenant, properties: BuiltNames[Computed] | Computed, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> queries.AsyncUncheckedGet[_State]:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self, class_name: Any, properties: BuiltNames[Computed] | Computed, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> AsyncGetBuilder:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def get(
        self: AsyncCheckedQuery[queries.TenantMissing, Any, entries.Completes[_P]], *args: _P.args, **kwargs: _P.kwargs,
    ) -> queries.UnknownClassOrProperty:
        """Create a query that returns the objects of a class, with the selected `properties`."""
    @overload
    def aggregate(
        self, class_name: type[queries.CheckedClassWithoutTenants[A, _Vector, _Checks]],
    ) -> AsyncTypedAggregate[A, _Vector, queries.Ready, _Checks]:
        """Create a query for metrics of a class: counts, means, most frequent values."""
    @overload
    def aggregate(
        self, class_name: type[queries.CheckedClassWithTenants[A, _Vector, _Checks]],
    ) -> AsyncTypedAggregate[A, _Vector, _State, _Checks]:
        """Create a query for metrics of a class: counts, means, most frequent values."""
    @overload
    def aggregate(self, class_name: type[A]) -> AsyncTypedAggregate[A]:
        """Create a query for metrics of a class: counts, means, most frequent values."""
    @overload
    def aggregate(
        self, class_name: Computed, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> AsyncAggregateBuilder:
        """Create a query for metrics of a class: counts, means, most frequent values."""
    @overload
    def aggregate(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.First[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AsyncAggregateByName[_Tenancy, _Name, _Metrics, _Checks]:
        """Create a query for metrics of a class: counts, means, most frequent values."""
    @overload
    def aggregate(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Second[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AsyncAggregateByName[_Tenancy, _Name, _Metrics, _Checks]:
        """Create a query for metrics of a class: counts, means, most frequent values."""
    @overload
    def aggregate(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Third[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AsyncAggregateByName[_Tenancy, _Name, _Metrics, _Checks]:
        """Create a query for metrics of a class: counts, means, most frequent values."""
    @overload
    def aggregate(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Fourth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AsyncAggregateByName[_Tenancy, _Name, _Metrics, _Checks]:
        """Create a query for metrics of a class: counts, means, most frequent values."""
    @overload
    def aggregate(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Fifth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AsyncAggregateByName[_Tenancy, _Name, _Metrics, _Checks]:
        """Create a query for metrics of a class: counts, means, most frequent values."""
    @overload
    def aggregate(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Sixth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AsyncAggregateByName[_Tenancy, _Name, _Metrics, _Checks]:
        """Create a query for metrics of a class: counts, means, most frequent values."""
    @overload
    def aggregate(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Seventh[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AsyncAggregateByName[_Tenancy, _Name, _Metrics, _Checks]:
        """Create a query for metrics of a class: counts, means, most frequent values."""
    @overload
    def aggregate(
        self: AsyncCheckedQuery[
            queries.TenantMissing, Any,
            entries.Eighth[entries.Queried[_Tenancy, _Name, _Selected, _Row, _Metrics, _Checks]],
        ],
        class_name: _Name,
    ) -> queries.AsyncAggregateByName[_Tenancy, _Name, _Metrics, _Checks]:
        """Create a query for metrics of a class: counts, means, most frequent values."""
    @overload
    def aggregate(
        self: AsyncCheckedQuery[queries.TenantMissing, Any, entries.Elsewhere[_Name]], class_name: _Name,
    ) -> Never:
        """Create a query for metrics of a class: counts, means, most frequent values."""

class AsyncCheckedProperty(AsyncProperty, Generic[_State, _ReadyClass, _Page]):
    @overload
    async def create(
        self: AsyncCheckedProperty[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        schema_class_name: _KnownName | type[Model], schema_property: str | PathLike[str],
    ) -> None:
        """Add a property to a class. The definition is sent unchanged: a cross-reference to "author" must say "Author".

        `schema_property` is a dict, the path of a JSON file, or a URL."""
    @overload
    async def create(
        self: AsyncCheckedProperty[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        schema_class_name: _KnownName | type[Model], schema_property: dicts.PropertyDefinition[_KnownName],
    ) -> None:
        """Add a property to a class. The definition is sent unchanged: a cross-reference to "author" must say "Author"."""
    @overload
    async def create(
        self, schema_class_name: Computed, schema_property: PropertySettings | AnyDict | str | PathLike[str], *,
        _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Add a property to a class. The definition is sent unchanged: a cross-reference to "author" must say "Author"."""
    @overload
    async def create(
        self, schema_class_name: ClassName, schema_property: BuiltDict[Computed], *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Add a property to a class. The definition is sent unchanged: a cross-reference to "author" must say "Author"."""

class AsyncCheckedSchema(AsyncSchema, Generic[_State, _ReadyClass, _Page]):
    property: AsyncCheckedProperty[_State, _ReadyClass, _Page]
    @overload
    async def create(self, schema: dicts.StoredSchema | str | PathLike[str]) -> None:
        """Create all classes of `{"classes": [...]}`, then the cross-references between them.

        If the server rejects a cross-reference, the call raises, and the classes exist without that cross-reference.
        Repeat the call to add it."""
    @overload
    async def create(self, schema: ComputedDict[Computed]) -> None:
        """Create all classes of `{"classes": [...]}`, then the cross-references between them."""
    @overload
    async def create(
        self: AsyncCheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        schema: dicts.SchemaDefinition[_KnownName],
    ) -> None:
        """Create all classes of `{"classes": [...]}`, then the cross-references between them."""
    @overload
    async def create_class(self, schema_class: dicts.StoredDefinition | str | PathLike[str]) -> None:
        """Create one class. Unknown keys cause a warning and are sent as they are.

        Cross-references are added in a second step, so that a class may refer to itself. If the server rejects a
        cross-reference because the other class does not exist yet, the new class exists without that cross-reference,
        and the error names the cross-reference. To add it, create the other class and repeat the call."""
    @overload
    async def create_class(self, schema_class: ComputedDict[Computed]) -> None:
        """Create one class. Unknown keys cause a warning and are sent as they are."""
    @overload
    async def create_class(
        self: AsyncCheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        schema_class: dicts.ClassDefinition[_KnownName],
    ) -> None:
        """Create one class. Unknown keys cause a warning and are sent as they are."""
    @overload
    async def delete_class(
        self: AsyncCheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model],
    ) -> None:
        """Delete a class with all its objects. Does nothing if the class does not exist.

        An alias that `apply` made is deleted with its class. For any other alias, this warns and deletes nothing."""
    @overload
    async def delete_class(
        self, class_name: Computed, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Delete a class with all its objects. Does nothing if the class does not exist."""
    @overload
    async def update_config(
        self: AsyncCheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], config: dicts.StoredDefinition,
    ) -> None:
        """Change settings of a class. Settings that `config` does not have stay as they are."""
    @overload
    async def update_config(
        self: AsyncCheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], config: dicts.ClassDefinition[_KnownName],
    ) -> None:
        """Change settings of a class. Settings that `config` does not have stay as they are."""
    @overload
    async def update_config(
        self, class_name: Computed, config: ClassSettings | Mapping[str, Any], *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> None:
        """Change settings of a class. Settings that `config` does not have stay as they are."""
    @overload
    async def update_config(
        self, class_name: ClassName, config: BuiltDict[Computed], *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> None:
        """Change settings of a class. Settings that `config` does not have stay as they are."""
    @overload
    async def get(self, class_name: None = None) -> responses.Schema:
        """Return the definition of a class, or the whole schema.

        Raises `UnexpectedStatusCodeException` with status 404 if the class does not exist."""
    @overload
    async def get(
        self: AsyncCheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model],
    ) -> responses.Class:
        """Return the definition of a class, or the whole schema."""
    @overload
    async def get(
        self, class_name: Computed, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> responses.Class:
        """Return the definition of a class, or the whole schema."""
    @overload
    async def get_class_shards(
        self: AsyncCheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model],
    ) -> responses.ListOf[responses.ShardStatusGetResponse]:
        """Return the shards of a class with their names and statuses."""
    @overload
    async def get_class_shards(
        self, class_name: Computed, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> responses.ListOf[responses.ShardStatusGetResponse]:
        """Return the shards of a class with their names and statuses."""
    @overload
    async def update_class_shard(
        self: AsyncCheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], status: dicts.ShardStatus, shard_name: str | None = None,
    ) -> JsonObject | list[JsonObject]:
        """Set the status of one shard, or of all shards of a class, to "READY" or "READONLY".

        With `shard_name`, returns the server's answer. Without `shard_name`, returns a list with the answer for each
        shard."""
    @overload
    async def update_class_shard(
        self, class_name: Computed, status: str, shard_name: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> JsonObject | list[JsonObject]:
        """Set the status of one shard, or of all shards of a class, to "READY" or "READONLY"."""
    @overload
    async def update_class_shard(
        self, class_name: ClassName, status: Computed, shard_name: str | None = None, *, _: Computed = COMPUTED,
        __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> Any | list[Any]:
        """Set the status of one shard, or of all shards of a class, to "READY" or "READONLY"."""
    @overload
    async def add_class_tenants(
        self: AsyncCheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], tenants: Sequence[Tenant | str],
    ) -> None:
        """Add tenants, or names of tenants, to a class with multi-tenancy. Existing tenants stay as they are."""
    @overload
    async def add_class_tenants(
        self, class_name: Computed, tenants: Sequence[Tenant | str], *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> None:
        """Add tenants, or names of tenants, to a class with multi-tenancy. Existing tenants stay as they are."""
    @overload
    async def remove_class_tenants(
        self: AsyncCheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], tenants: Sequence[Tenant | str],
    ) -> None:
        """Delete tenants with all their objects. Unknown tenants are ignored.

        `class_name` can be an alias only if `apply` made that alias. Any other alias raises an error."""
    @overload
    async def remove_class_tenants(
        self, class_name: Computed, tenants: Sequence[Tenant | str], *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> None:
        """Delete tenants with all their objects. Unknown tenants are ignored."""
    @overload
    async def get_class_tenants(
        self: AsyncCheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model],
    ) -> list[Tenant]:
        """Return the tenants of a class."""
    @overload
    async def get_class_tenants(
        self, class_name: Computed, *, _: Computed = COMPUTED, __: Computed = COMPUTED, ___: Computed = COMPUTED,
    ) -> list[Tenant]:
        """Return the tenants of a class."""
    @overload
    async def get_class_tenant(
        self: AsyncCheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], tenant: Tenant | str,
    ) -> Tenant | None:
        """Return one tenant of a class, or None if the class has no such tenant."""
    @overload
    async def get_class_tenant(
        self, class_name: Computed, tenant: Tenant | str, *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> Tenant | None:
        """Return one tenant of a class, or None if the class has no such tenant."""
    @overload
    async def tenant_exists(
        self: AsyncCheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], tenant: Tenant | str,
    ) -> bool:
        """Return True if a class has this tenant, whatever its activity status."""
    @overload
    async def tenant_exists(
        self, class_name: Computed, tenant: Tenant | str, *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> bool:
        """Return True if a class has this tenant, whatever its activity status."""
    @overload
    async def update_class_tenants(
        self: AsyncCheckedSchema[queries.TenantMissing, Any, entries.Schema[_KnownName, Any, Any, Any, Any, Any]],
        class_name: _KnownName | type[Model], tenants: Sequence[Tenant],
    ) -> None:
        """Set the activity status of tenants."""
    @overload
    async def update_class_tenants(
        self, class_name: Computed, tenants: Sequence[Tenant], *, _: Computed = COMPUTED, __: Computed = COMPUTED,
        ___: Computed = COMPUTED,
    ) -> None:
        """Set the activity status of tenants."""

class AsyncCheckedClient(AsyncClient[AsyncRestT_co]):
    def __rest__(self, api: AsyncRestT_co, /) -> AsyncRestT_co: ...
    @overload
    def with_options(
        self: entries.HasTenantClient[_Client], *, timeout: TimeoutConfig | None = None,
        headers: Mapping[str, str | Callable[[], str | Awaitable[str | None] | None]] | None = None,
        retry: Retry | Literal[False] | None = None, tenant: str, repairs: bool | None = None,
    ) -> _Client:
        """Return a copy with other settings that shares connections and credentials. Closing the copy does nothing.

        `headers` are added to this client's headers. `retry=False` turns retries off. `tenant` is the default tenant of
        query builders, objects and batches, and `tenant=None` removes the default. `query.raw` and `client.rest` don't
        use the default tenant. `repairs=False` turns off the workarounds for server bugs. The new client has its own
        batch, which starts with the settings that this client got from `batch.configure`.

        >>> import weaviate
        >>> client = weaviate.Client(":memory:")
        >>> client.with_options(timeout=(1, 5)).timeout_config
        (1, 5)"""
    @overload
    def with_options(
        self: entries.HasTypedClient[_Client], *, timeout: TimeoutConfig | None = None,
        headers: Mapping[str, str | Callable[[], str | Awaitable[str | None] | None]] | None = None,
        retry: Retry | Literal[False] | None = None, tenant: str | None, repairs: bool | None = None,
    ) -> _Client:
        """Return a copy with other settings that shares connections and credentials. Closing the copy does nothing."""
    @overload
    def with_options(
        self, *, timeout: TimeoutConfig | None = None,
        headers: Mapping[str, str | Callable[[], str | Awaitable[str | None] | None]] | None = None,
        retry: Retry | Literal[False] | None = None, repairs: bool | None = None,
    ) -> Self:
        """Return a copy with other settings that shares connections and credentials. Closing the copy does nothing."""
