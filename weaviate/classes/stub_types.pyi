"""The names that the stubs of 0.5.0 and 0.6.0 import. Add none here: later stubs import `client_types.pyi`."""

from weaviate_graphql import arguments

from weaviate import responses
from weaviate.aio.backup import AsyncBackup
from weaviate.aio.batch import AsyncBatch
from weaviate.aio.cluster import AsyncCluster
from weaviate.aio.data import AsyncDataObject, AsyncReference
from weaviate.aio.query import AsyncAggregateBuilder, AsyncGetBuilder, AsyncQuery
from weaviate.aio.schema import AsyncProperty, AsyncSchema
from weaviate.async_client import AsyncClient, AsyncRestT_co
from weaviate.backup.backup import Backup, BackupInfo
from weaviate.backup.backup_options import BackupLocation, BackupOptions, RestoreOptions
from weaviate.batch.crud_batch import Batch
from weaviate.batch.results import ImportResult, UpdateResult
from weaviate.batch.settings import Callback, WeaviateErrorRetryConf
from weaviate.classes import checked_dicts as dicts
from weaviate.classes import checked_queries as queries
from weaviate.classes._typing import selections as selected
from weaviate.classes._typing.by_checker import COMPUTED, BuiltDict, BuiltNames, Computed
from weaviate.classes._typing.rest import AsyncRest, Rest
from weaviate.classes.expressions import Condition, Selectable, UseHasWordsOrFieldTokenization
from weaviate.classes.queries import Selection
from weaviate.classes.record import A, Model, Typed, WithVectorNames
from weaviate.classes.relations import ReferenceExpression
from weaviate.client import Client, RestT_co
from weaviate.cluster.cluster import Cluster
from weaviate.config import Retry
from weaviate.data.crud_data import DataObject
from weaviate.data.export import AsyncExport, Export
from weaviate.data.references.crud_references import Reference
from weaviate.data.replication import ConsistencyLevel
from weaviate.files.sources import AsyncObjects, FileOptions, IfExists, Objects, UuidSource, VectorSource
from weaviate.gql.aggregate import AggregateBuilder
from weaviate.gql.argument_checker import Where
from weaviate.gql.get import GetBuilder, LinkTo
from weaviate.gql.query import Query
from weaviate.schema.crud_schema import Schema, Tenant
from weaviate.schema.properties.crud_properties import Property
from weaviate.schema.types import ClassSettings, PropertySettings
from weaviate.types import (
    UUID,
    AnyDict,
    ClassName,
    JsonObject,
    PydanticModel,
    SequenceNotStr,
    TimeoutConfig,
    VectorInput,
)

__all__ = [
    "COMPUTED",
    "UUID",
    "A",
    "AggregateBuilder",
    "AnyDict",
    "AsyncAggregateBuilder",
    "AsyncBackup",
    "AsyncBatch",
    "AsyncClient",
    "AsyncCluster",
    "AsyncDataObject",
    "AsyncExport",
    "AsyncGetBuilder",
    "AsyncObjects",
    "AsyncProperty",
    "AsyncQuery",
    "AsyncReference",
    "AsyncRest",
    "AsyncRestT_co",
    "AsyncSchema",
    "Backup",
    "BackupInfo",
    "BackupLocation",
    "BackupOptions",
    "Batch",
    "BuiltDict",
    "BuiltNames",
    "Callback",
    "ClassName",
    "ClassSettings",
    "Client",
    "Cluster",
    "Computed",
    "Condition",
    "ConsistencyLevel",
    "DataObject",
    "Export",
    "FileOptions",
    "GetBuilder",
    "IfExists",
    "ImportResult",
    "JsonObject",
    "LinkTo",
    "Model",
    "Objects",
    "Property",
    "PropertySettings",
    "PydanticModel",
    "Query",
    "Reference",
    "ReferenceExpression",
    "Rest",
    "RestT_co",
    "RestoreOptions",
    "Retry",
    "Schema",
    "Selectable",
    "Selection",
    "SequenceNotStr",
    "Tenant",
    "TimeoutConfig",
    "Typed",
    "UpdateResult",
    "UseHasWordsOrFieldTokenization",
    "UuidSource",
    "VectorInput",
    "VectorSource",
    "WeaviateErrorRetryConf",
    "Where",
    "WithVectorNames",
    "arguments",
    "dicts",
    "queries",
    "responses",
    "selected",
]
