# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.

# ty: ignore[incompatible-mutable-override, invalid-parameter-default]
"""The operations as `TypedClient` has them: a body that is written out is checked, and a computed one passes.

A dict inside a body is completed, but takes any keys: type checkers can't tell there if it is computed.
The overload for computed bodies has two keywords that no program passes, so that pyright reports the other one.
"""

# mypy: disable-error-code="override, misc, overload-overlap, overload-cannot-match"
# pyright: reportIncompatibleMethodOverride=false, reportIncompatibleVariableOverride=false, reportRedeclaration=false
# pyright: reportInvalidTypeVarUse=false, reportOverlappingOverload=false, reportMissingModuleSource=false

import builtins
import datetime
import enum
import uuid
from collections.abc import Iterator, Mapping, Sequence
from functools import cached_property
from typing import Any, Protocol, TypeAlias, TypedDict, TypeVar, overload

from . import async_rest_api, rest_api
from .async_facade.aggregate import AsyncAggregateApi
from .async_facade.aliases import AsyncAliasesApi
from .async_facade.authz import AsyncAuthzApi
from .async_facade.backups import AsyncBackupsApi
from .async_facade.batch import AsyncBatchApi
from .async_facade.classifications import AsyncClassificationsApi
from .async_facade.experimental import AsyncExperimentalApi
from .async_facade.export import AsyncExportApi
from .async_facade.graphql import AsyncGraphqlApi
from .async_facade.namespaces import AsyncNamespacesApi
from .async_facade.objects import AsyncObjectsApi
from .async_facade.replication import AsyncReplicationApi
from .async_facade.schema import AsyncSchemaApi
from .async_facade.search import AsyncSearchApi
from .async_facade.tokenize import AsyncTokenizeApi
from .async_facade.users import AsyncUsersApi
from .computed_body import COMPUTED, BuiltDict, Computed, Either, Or, Unpacked
from .facade.aggregate import AggregateApi
from .facade.aliases import AliasesApi
from .facade.authz import AuthzApi
from .facade.backups import BackupsApi
from .facade.batch import BatchApi
from .facade.classifications import ClassificationsApi
from .facade.experimental import ExperimentalApi
from .facade.export import ExportApi
from .facade.graphql import GraphqlApi
from .facade.namespaces import NamespacesApi
from .facade.objects import ObjectsApi
from .facade.replication import ReplicationApi
from .facade.schema import SchemaApi
from .facade.search import SearchApi
from .facade.tokenize import TokenizeApi
from .facade.users import UsersApi
from .models.add_permissions_body import AddPermissionsBody
from .models.aggregate_request import AggregateRequest
from .models.aggregate_response import AggregateResponse
from .models.alias import Alias
from .models.aliases_update_body import AliasesUpdateBody
from .models.assign_role_to_group_body import AssignRoleToGroupBody
from .models.assign_role_to_user_body import AssignRoleToUserBody
from .models.backup_config import BackupConfig
from .models.backup_config_compression_level import BackupConfigCompressionLevel
from .models.backup_create_request import BackupCreateRequest
from .models.backup_create_response import BackupCreateResponse
from .models.backup_restore_request import BackupRestoreRequest
from .models.backup_restore_response import BackupRestoreResponse
from .models.batch_delete import BatchDelete
from .models.batch_delete_match import BatchDeleteMatch
from .models.batch_delete_response import BatchDeleteResponse
from .models.batch_objects_create_body import BatchObjectsCreateBody
from .models.batch_objects_create_body_fields_item import BatchObjectsCreateBodyFieldsItem
from .models.batch_reference import BatchReference
from .models.batch_reference_response import BatchReferenceResponse
from .models.bm25_config import BM25Config
from .models.class_ import Class
from .models.classification import Classification
from .models.classification_filters import ClassificationFilters
from .models.classification_meta import ClassificationMeta
from .models.classification_status import ClassificationStatus
from .models.create_user_body import CreateUserBody
from .models.db_user_credential import DBUserCredential
from .models.db_user_credential_status import DBUserCredentialStatus
from .models.deactivate_user_body import DeactivateUserBody
from .models.export_create_request import ExportCreateRequest
from .models.export_create_request_file_format import ExportCreateRequestFileFormat
from .models.export_create_response import ExportCreateResponse
from .models.geo_coordinates import GeoCoordinates
from .models.graph_ql_query import GraphQLQuery
from .models.graph_ql_response import GraphQLResponse
from .models.group_type import GroupType
from .models.index_update_response import IndexUpdateResponse
from .models.index_upsert_request import IndexUpsertRequest
from .models.inverted_index_config import InvertedIndexConfig
from .models.multi_tenancy_config import MultiTenancyConfig
from .models.namespace import Namespace
from .models.namespace_create_request import NamespaceCreateRequest
from .models.namespace_update_request import NamespaceUpdateRequest
from .models.nested_property import NestedProperty
from .models.nested_property_tokenization import NestedPropertyTokenization
from .models.object_ import Object
from .models.object_ttl_config import ObjectTtlConfig
from .models.objects_get_response import ObjectsGetResponse
from .models.permission import Permission
from .models.permission_action import PermissionAction
from .models.permission_aliases import PermissionAliases
from .models.permission_backups import PermissionBackups
from .models.permission_collections import PermissionCollections
from .models.permission_data import PermissionData
from .models.permission_groups import PermissionGroups
from .models.permission_namespaces import PermissionNamespaces
from .models.permission_nodes import PermissionNodes
from .models.permission_nodes_verbosity import PermissionNodesVerbosity
from .models.permission_replicate import PermissionReplicate
from .models.permission_roles import PermissionRoles
from .models.permission_roles_scope import PermissionRolesScope
from .models.permission_tenants import PermissionTenants
from .models.permission_users import PermissionUsers
from .models.property_ import Property
from .models.property_tokenization import PropertyTokenization
from .models.property_tokenize_request import PropertyTokenizeRequest
from .models.reference_meta_classification import ReferenceMetaClassification
from .models.remove_permissions_body import RemovePermissionsBody
from .models.replication_async_config import ReplicationAsyncConfig
from .models.replication_config import ReplicationConfig
from .models.replication_config_deletion_strategy import ReplicationConfigDeletionStrategy
from .models.replication_rebalance_create_response import ReplicationRebalanceCreateResponse
from .models.replication_rebalance_request import ReplicationRebalanceRequest
from .models.replication_replicate_force_delete_request import ReplicationReplicateForceDeleteRequest
from .models.replication_replicate_force_delete_response import ReplicationReplicateForceDeleteResponse
from .models.replication_replicate_replica_request import ReplicationReplicateReplicaRequest
from .models.replication_replicate_replica_request_type import ReplicationReplicateReplicaRequestType
from .models.replication_replicate_replica_response import ReplicationReplicateReplicaResponse
from .models.replication_scale_apply_response import ReplicationScaleApplyResponse
from .models.replication_scale_plan import ReplicationScalePlan
from .models.restore_config import RestoreConfig
from .models.restore_config_roles_options import RestoreConfigRolesOptions
from .models.restore_config_users_options import RestoreConfigUsersOptions
from .models.revoke_role_from_group_body import RevokeRoleFromGroupBody
from .models.revoke_role_from_user_body import RevokeRoleFromUserBody
from .models.role import Role
from .models.search_bm_25_request import SearchBm25Request
from .models.search_common_consistency_level import SearchCommonConsistencyLevel
from .models.search_common_return_metadata_item import SearchCommonReturnMetadataItem
from .models.search_hybrid_request import SearchHybridRequest
from .models.search_hybrid_request_fusion_type import SearchHybridRequestFusionType
from .models.search_near_object_request import SearchNearObjectRequest
from .models.search_near_text_request import SearchNearTextRequest
from .models.search_near_vector_request import SearchNearVectorRequest
from .models.search_reference_selector import SearchReferenceSelector
from .models.search_reference_selector_return_metadata_item import SearchReferenceSelectorReturnMetadataItem
from .models.search_rerank import SearchRerank
from .models.search_response import SearchResponse
from .models.set_user_expiration_body import SetUserExpirationBody
from .models.shard_status import ShardStatus
from .models.single_ref import SingleRef
from .models.stopword_config import StopwordConfig
from .models.tenant import Tenant
from .models.tenant_activity_status import TenantActivityStatus
from .models.text_analyzer_config import TextAnalyzerConfig
from .models.tokenize_request import TokenizeRequest
from .models.tokenize_request_tokenization import TokenizeRequestTokenization
from .models.tokenize_response import TokenizeResponse
from .models.tokenizer_user_dict_config import TokenizerUserDictConfig
from .models.tokenizer_user_dict_config_replacements_item import TokenizerUserDictConfigReplacementsItem
from .models.user_api_key import UserApiKey
from .models.user_import_request import UserImportRequest
from .models.user_import_response import UserImportResponse
from .models.user_type_input import UserTypeInput
from .models.where_filter import WhereFilter
from .models.where_filter_geo_range import WhereFilterGeoRange
from .models.where_filter_geo_range_distance import WhereFilterGeoRangeDistance
from .models.where_filter_operator import WhereFilterOperator

_T_co = TypeVar("_T_co", covariant=True)

_Text: TypeAlias = str | uuid.UUID | datetime.date | enum.Enum

class _List(Protocol[_T_co]):
    """A list or tuple. A `str` does not take any object in `__contains__`."""

    def __contains__(self, item: object, /) -> bool: ...
    def __iter__(self) -> Iterator[_T_co]: ...

class _AddPermissionsBodyDict(TypedDict, total=False):
    permissions: _List[_PermissionDict | Mapping[str, Any] | Permission] | None

class _AggregateRequestDict(TypedDict, total=False):
    groupBy: _Text | None
    limit: int | None
    objectLimit: int | None
    over: Any
    returnMetrics: _List[_Text] | None
    tenant: _Text | None
    where: _WhereFilterDict | Mapping[str, Any] | WhereFilter | None

_AliasKeys = TypedDict("_AliasKeys", {"class": _Text | None}, total=False)

class _AliasDict(_AliasKeys, total=False):
    alias: _Text | None

_AliasesUpdateBodyKeys = TypedDict("_AliasesUpdateBodyKeys", {"class": _Text | None}, total=False)

class _AliasesUpdateBodyDict(_AliasesUpdateBodyKeys, total=False):
    pass

class _AssignRoleToGroupBodyDict(TypedDict, total=False):
    groupType: GroupType | _Text | None
    roles: _List[_Text] | None

class _AssignRoleToUserBodyDict(TypedDict, total=False):
    roles: _List[_Text] | None
    userType: UserTypeInput | _Text | None

class _BM25ConfigDict(TypedDict, total=False):
    b: float | None
    k1: float | None

class _BackupConfigDict(TypedDict, total=False):
    Bucket: _Text | None
    CPUPercentage: int | None
    ChunkSize: int | None
    CompressionLevel: BackupConfigCompressionLevel | _Text | None
    Endpoint: _Text | None
    Path: _Text | None
    dedupeConvergenceTimeoutSeconds: int | None
    dedupeReplicas: bool | None

class _BackupCreateRequestDict(TypedDict, total=False):
    config: _BackupConfigDict | Mapping[str, Any] | BackupConfig | None
    exclude: _List[_Text] | None
    id: _Text | None
    include: _List[_Text] | None
    includeRoles: _List[_Text] | None
    includeUsers: _List[_Text] | None
    incremental_base_backup_id: _Text | None

class _BackupRestoreRequestDict(TypedDict, total=False):
    config: _RestoreConfigDict | Mapping[str, Any] | RestoreConfig | None
    exclude: _List[_Text] | None
    include: _List[_Text] | None
    node_mapping: Any
    overwriteAlias: bool | None

class _BatchDeleteDict(TypedDict, total=False):
    deletionTimeUnixMilli: int | None
    dryRun: bool | None
    match: _BatchDeleteMatchDict | Mapping[str, Any] | BatchDeleteMatch | None
    output: _Text | None

_BatchDeleteMatchKeys = TypedDict("_BatchDeleteMatchKeys", {"class": _Text | None}, total=False)

class _BatchDeleteMatchDict(_BatchDeleteMatchKeys, total=False):
    where: _WhereFilterDict | Mapping[str, Any] | WhereFilter | None

class _BatchObjectsCreateBodyDict(TypedDict, total=False):
    fields: _List[BatchObjectsCreateBodyFieldsItem | _Text] | None
    objects: _List[_ObjectDict | Mapping[str, Any] | Object] | None

_BatchReferenceKeys = TypedDict("_BatchReferenceKeys", {"from": _Text | None}, total=False)

class _BatchReferenceDict(_BatchReferenceKeys, total=False):
    tenant: _Text | None
    to: _Text | None

_ClassKeys = TypedDict("_ClassKeys", {"class": _Text | None}, total=False)

class _ClassDict(_ClassKeys, total=False):
    description: _Text | None
    invertedIndexConfig: _InvertedIndexConfigDict | Mapping[str, Any] | InvertedIndexConfig | None
    moduleConfig: Any
    multiTenancyConfig: _MultiTenancyConfigDict | Mapping[str, Any] | MultiTenancyConfig | None
    objectTtlConfig: _ObjectTtlConfigDict | Mapping[str, Any] | ObjectTtlConfig | None
    properties: _List[_PropertyDict | Mapping[str, Any] | Property] | None
    replicationConfig: _ReplicationConfigDict | Mapping[str, Any] | ReplicationConfig | None
    shardingConfig: Any
    vectorConfig: Any
    vectorIndexConfig: Any
    vectorIndexType: _Text | None
    vectorizer: _Text | None

_ClassificationKeys = TypedDict("_ClassificationKeys", {"class": _Text | None}, total=False)

class _ClassificationDict(_ClassificationKeys, total=False):
    basedOnProperties: _List[_Text] | None
    classifyProperties: _List[_Text] | None
    error: _Text | None
    filters: _ClassificationFiltersDict | Mapping[str, Any] | ClassificationFilters | None
    id: _Text | None
    meta: _ClassificationMetaDict | Mapping[str, Any] | ClassificationMeta | None
    settings: Any
    status: ClassificationStatus | _Text | None
    type: _Text | None

class _ClassificationFiltersDict(TypedDict, total=False):
    sourceWhere: _WhereFilterDict | Mapping[str, Any] | WhereFilter | None
    targetWhere: _WhereFilterDict | Mapping[str, Any] | WhereFilter | None
    trainingSetWhere: _WhereFilterDict | Mapping[str, Any] | WhereFilter | None

class _ClassificationMetaDict(TypedDict, total=False):
    completed: _Text | None
    count: int | None
    countFailed: int | None
    countSucceeded: int | None
    started: _Text | None

_CreateUserBodyKeys = TypedDict("_CreateUserBodyKeys", {"import": bool | None}, total=False)

class _CreateUserBodyDict(_CreateUserBodyKeys, total=False):
    createTime: _Text | None
    expiresAt: _Text | None

class _DBUserCredentialDict(TypedDict, total=False):
    active: bool | None
    apiKeyFirstLetters: _Text | None
    createdAt: _Text | None
    expiresAt: _Text | None
    namespace: _Text | None
    secureHash: _Text | None
    status: DBUserCredentialStatus | _Text | None
    userId: _Text | None
    userIdentifier: _Text | None

class _DeactivateUserBodyDict(TypedDict, total=False):
    revoke_key: bool | None

class _ExportCreateRequestDict(TypedDict, total=False):
    exclude: _List[_Text] | None
    file_format: ExportCreateRequestFileFormat | _Text | None
    id: _Text | None
    include: _List[_Text] | None

class _GeoCoordinatesDict(TypedDict, total=False):
    latitude: float | None
    longitude: float | None

class _GraphQLQueryDict(TypedDict, total=False):
    operationName: _Text | None
    query: _Text | None
    variables: Any

class _IndexUpsertRequestDict(TypedDict, total=False):
    algorithm: _Text | None
    tokenization: _Text | None

class _InvertedIndexConfigDict(TypedDict, total=False):
    bm25: _BM25ConfigDict | Mapping[str, Any] | BM25Config | None
    cleanupIntervalSeconds: int | None
    indexNullState: bool | None
    indexPropertyLength: bool | None
    indexTimestamps: bool | None
    stopwordPresets: Any
    stopwords: _StopwordConfigDict | Mapping[str, Any] | StopwordConfig | None
    tokenizerUserDict: _List[_TokenizerUserDictConfigDict | Mapping[str, Any] | TokenizerUserDictConfig] | None
    usingBlockMaxWAND: bool | None

class _MultiTenancyConfigDict(TypedDict, total=False):
    autoTenantActivation: bool | None
    autoTenantCreation: bool | None
    enabled: bool | None

class _NamespaceCreateRequestDict(TypedDict, total=False):
    home_node: _Text | None
    home_nodes: _List[_Text] | None

class _NamespaceUpdateRequestDict(TypedDict, total=False):
    home_node: _Text | None
    home_nodes: _List[_Text] | None

class _NestedPropertyDict(TypedDict, total=False):
    dataType: _List[_Text] | None
    description: _Text | None
    indexFilterable: bool | None
    indexRangeFilters: bool | None
    indexSearchable: bool | None
    name: _Text | None
    nestedProperties: _List[_NestedPropertyDict | Mapping[str, Any] | NestedProperty] | None
    textAnalyzer: _TextAnalyzerConfigDict | Mapping[str, Any] | TextAnalyzerConfig | None
    tokenization: NestedPropertyTokenization | _Text | None

_ObjectKeys = TypedDict("_ObjectKeys", {"class": _Text | None}, total=False)

class _ObjectDict(_ObjectKeys, total=False):
    additional: Any
    creationTimeUnix: int | None
    id: _Text | None
    lastUpdateTimeUnix: int | None
    properties: Any
    tenant: _Text | None
    vector: Any
    vectorWeights: Any
    vectors: Any

class _ObjectTtlConfigDict(TypedDict, total=False):
    defaultTtl: int | None
    deleteOn: _Text | None
    enabled: bool | None
    filterExpiredObjects: bool | None

class _PermissionDict(TypedDict, total=False):
    action: PermissionAction | _Text | None
    aliases: _PermissionAliasesDict | Mapping[str, Any] | PermissionAliases | None
    backups: _PermissionBackupsDict | Mapping[str, Any] | PermissionBackups | None
    collections: _PermissionCollectionsDict | Mapping[str, Any] | PermissionCollections | None
    data: _PermissionDataDict | Mapping[str, Any] | PermissionData | None
    groups: _PermissionGroupsDict | Mapping[str, Any] | PermissionGroups | None
    namespaces: _PermissionNamespacesDict | Mapping[str, Any] | PermissionNamespaces | None
    nodes: _PermissionNodesDict | Mapping[str, Any] | PermissionNodes | None
    replicate: _PermissionReplicateDict | Mapping[str, Any] | PermissionReplicate | None
    roles: _PermissionRolesDict | Mapping[str, Any] | PermissionRoles | None
    tenants: _PermissionTenantsDict | Mapping[str, Any] | PermissionTenants | None
    users: _PermissionUsersDict | Mapping[str, Any] | PermissionUsers | None

class _PermissionAliasesDict(TypedDict, total=False):
    alias: _Text | None
    collection: _Text | None

class _PermissionBackupsDict(TypedDict, total=False):
    collection: _Text | None

class _PermissionCollectionsDict(TypedDict, total=False):
    collection: _Text | None

class _PermissionDataDict(TypedDict, total=False):
    collection: _Text | None
    object: _Text | None
    tenant: _Text | None

class _PermissionGroupsDict(TypedDict, total=False):
    group: _Text | None
    groupType: GroupType | _Text | None

class _PermissionNamespacesDict(TypedDict, total=False):
    namespace: _Text | None

class _PermissionNodesDict(TypedDict, total=False):
    collection: _Text | None
    verbosity: PermissionNodesVerbosity | _Text | None

class _PermissionReplicateDict(TypedDict, total=False):
    collection: _Text | None
    shard: _Text | None

class _PermissionRolesDict(TypedDict, total=False):
    role: _Text | None
    scope: PermissionRolesScope | _Text | None

class _PermissionTenantsDict(TypedDict, total=False):
    collection: _Text | None
    tenant: _Text | None

class _PermissionUsersDict(TypedDict, total=False):
    users: _Text | None

class _PropertyDict(TypedDict, total=False):
    bucketGeneration: int | None
    dataType: _List[_Text] | None
    description: _Text | None
    disableDuplicatedReferences: bool | None
    indexFilterable: bool | None
    indexInverted: bool | None
    indexRangeFilters: bool | None
    indexSearchable: bool | None
    moduleConfig: Any
    name: _Text | None
    nestedProperties: _List[_NestedPropertyDict | Mapping[str, Any] | NestedProperty] | None
    searchableBlockmax: bool | None
    textAnalyzer: _TextAnalyzerConfigDict | Mapping[str, Any] | TextAnalyzerConfig | None
    tokenization: PropertyTokenization | _Text | None

class _PropertyTokenizeRequestDict(TypedDict, total=False):
    text: _Text | None

class _ReferenceMetaClassificationDict(TypedDict, total=False):
    closestLosingDistance: float | None
    closestOverallDistance: float | None
    closestWinningDistance: float | None
    losingCount: int | None
    losingDistance: float | None
    meanLosingDistance: float | None
    meanWinningDistance: float | None
    overallCount: int | None
    winningCount: int | None
    winningDistance: float | None

class _RemovePermissionsBodyDict(TypedDict, total=False):
    permissions: _List[_PermissionDict | Mapping[str, Any] | Permission] | None

class _ReplicationAsyncConfigDict(TypedDict, total=False):
    diffBatchSize: int | None
    diffPerNodeTimeout: int | None
    frequency: int | None
    frequencyWhilePropagating: int | None
    hashtreeHeight: int | None
    loggingFrequency: int | None
    prePropagationTimeout: int | None
    propagationBatchSize: int | None
    propagationConcurrency: int | None
    propagationDelay: int | None
    propagationLimit: int | None
    propagationTimeout: int | None

class _ReplicationConfigDict(TypedDict, total=False):
    asyncConfig: _ReplicationAsyncConfigDict | Mapping[str, Any] | ReplicationAsyncConfig | None
    asyncEnabled: bool | None
    deletionStrategy: ReplicationConfigDeletionStrategy | _Text | None
    factor: int | None

class _ReplicationRebalanceRequestDict(TypedDict, total=False):
    collections: _List[_Text] | None
    sourceNodes: _List[_Text] | None
    targetNodes: _List[_Text] | None

class _ReplicationReplicateForceDeleteRequestDict(TypedDict, total=False):
    collection: _Text | None
    dryRun: bool | None
    id: _Text | None
    node: _Text | None
    shard: _Text | None

class _ReplicationReplicateReplicaRequestDict(TypedDict, total=False):
    collection: _Text | None
    shard: _Text | None
    sourceNode: _Text | None
    targetNode: _Text | None
    type: ReplicationReplicateReplicaRequestType | _Text | None

class _ReplicationScalePlanDict(TypedDict, total=False):
    collection: _Text | None
    planId: _Text | None
    shardScaleActions: Any

class _RestoreConfigDict(TypedDict, total=False):
    Bucket: _Text | None
    CPUPercentage: int | None
    Endpoint: _Text | None
    Path: _Text | None
    rolesOptions: RestoreConfigRolesOptions | _Text | None
    usersOptions: RestoreConfigUsersOptions | _Text | None

class _RevokeRoleFromGroupBodyDict(TypedDict, total=False):
    groupType: GroupType | _Text | None
    roles: _List[_Text] | None

class _RevokeRoleFromUserBodyDict(TypedDict, total=False):
    roles: _List[_Text] | None
    userType: UserTypeInput | _Text | None

class _RoleDict(TypedDict, total=False):
    name: _Text | None
    permissions: _List[_PermissionDict | Mapping[str, Any] | Permission] | None

class _SearchBm25RequestDict(TypedDict, total=False):
    autoLimit: int | None
    consistencyLevel: SearchCommonConsistencyLevel | _Text | None
    groupBy: _Text | None
    groupedTask: _Text | None
    limit: int | None
    numberOfGroups: int | None
    objectsPerGroup: int | None
    offset: int | None
    query: _Text | None
    queryProperties: _List[_Text] | None
    rerank: _SearchRerankDict | Mapping[str, Any] | SearchRerank | None
    returnMetadata: _List[SearchCommonReturnMetadataItem | _Text] | None
    returnProperties: _List[_Text] | None
    returnReferences: _List[_SearchReferenceSelectorDict | Mapping[str, Any] | SearchReferenceSelector] | None
    singlePrompt: _Text | None
    tenant: _Text | None
    where: _WhereFilterDict | Mapping[str, Any] | WhereFilter | None

class _SearchHybridRequestDict(TypedDict, total=False):
    alpha: float | None
    autoLimit: int | None
    consistencyLevel: SearchCommonConsistencyLevel | _Text | None
    fusionType: SearchHybridRequestFusionType | _Text | None
    groupBy: _Text | None
    groupedTask: _Text | None
    limit: int | None
    maxVectorDistance: float | None
    numberOfGroups: int | None
    objectsPerGroup: int | None
    offset: int | None
    query: _Text | None
    queryProperties: _List[_Text] | None
    rerank: _SearchRerankDict | Mapping[str, Any] | SearchRerank | None
    returnMetadata: _List[SearchCommonReturnMetadataItem | _Text] | None
    returnProperties: _List[_Text] | None
    returnReferences: _List[_SearchReferenceSelectorDict | Mapping[str, Any] | SearchReferenceSelector] | None
    singlePrompt: _Text | None
    targetVector: _Text | None
    tenant: _Text | None
    vector: Any
    where: _WhereFilterDict | Mapping[str, Any] | WhereFilter | None

class _SearchNearObjectRequestDict(TypedDict, total=False):
    autoLimit: int | None
    certainty: float | None
    consistencyLevel: SearchCommonConsistencyLevel | _Text | None
    distance: float | None
    groupBy: _Text | None
    groupedTask: _Text | None
    id: _Text | None
    limit: int | None
    numberOfGroups: int | None
    objectsPerGroup: int | None
    offset: int | None
    rerank: _SearchRerankDict | Mapping[str, Any] | SearchRerank | None
    returnMetadata: _List[SearchCommonReturnMetadataItem | _Text] | None
    returnProperties: _List[_Text] | None
    returnReferences: _List[_SearchReferenceSelectorDict | Mapping[str, Any] | SearchReferenceSelector] | None
    singlePrompt: _Text | None
    targetVector: _Text | None
    tenant: _Text | None
    where: _WhereFilterDict | Mapping[str, Any] | WhereFilter | None

class _SearchNearTextRequestDict(TypedDict, total=False):
    autoLimit: int | None
    certainty: float | None
    consistencyLevel: SearchCommonConsistencyLevel | _Text | None
    distance: float | None
    groupBy: _Text | None
    groupedTask: _Text | None
    limit: int | None
    numberOfGroups: int | None
    objectsPerGroup: int | None
    offset: int | None
    query: _List[_Text] | None
    rerank: _SearchRerankDict | Mapping[str, Any] | SearchRerank | None
    returnMetadata: _List[SearchCommonReturnMetadataItem | _Text] | None
    returnProperties: _List[_Text] | None
    returnReferences: _List[_SearchReferenceSelectorDict | Mapping[str, Any] | SearchReferenceSelector] | None
    singlePrompt: _Text | None
    targetVector: _Text | None
    tenant: _Text | None
    where: _WhereFilterDict | Mapping[str, Any] | WhereFilter | None

class _SearchNearVectorRequestDict(TypedDict, total=False):
    autoLimit: int | None
    certainty: float | None
    consistencyLevel: SearchCommonConsistencyLevel | _Text | None
    distance: float | None
    groupBy: _Text | None
    groupedTask: _Text | None
    limit: int | None
    numberOfGroups: int | None
    objectsPerGroup: int | None
    offset: int | None
    rerank: _SearchRerankDict | Mapping[str, Any] | SearchRerank | None
    returnMetadata: _List[SearchCommonReturnMetadataItem | _Text] | None
    returnProperties: _List[_Text] | None
    returnReferences: _List[_SearchReferenceSelectorDict | Mapping[str, Any] | SearchReferenceSelector] | None
    singlePrompt: _Text | None
    targetVector: _Text | None
    tenant: _Text | None
    vector: Any
    where: _WhereFilterDict | Mapping[str, Any] | WhereFilter | None

class _SearchReferenceSelectorDict(TypedDict, total=False):
    linkOn: _Text | None
    returnMetadata: _List[SearchReferenceSelectorReturnMetadataItem | _Text] | None
    returnProperties: _List[_Text] | None
    returnReferences: _List[_SearchReferenceSelectorDict | Mapping[str, Any] | SearchReferenceSelector] | None
    targetCollection: _Text | None

class _SearchRerankDict(TypedDict, total=False):
    property: _Text | None
    query: _Text | None

class _SetUserExpirationBodyDict(TypedDict, total=False):
    expiresAt: _Text | None
    neverExpires: bool | None

class _ShardStatusDict(TypedDict, total=False):
    status: _Text | None

_SingleRefKeys = TypedDict("_SingleRefKeys", {"class": _Text | None}, total=False)

class _SingleRefDict(_SingleRefKeys, total=False):
    beacon: _Text | None
    classification: _ReferenceMetaClassificationDict | Mapping[str, Any] | ReferenceMetaClassification | None
    href: _Text | None
    schema: Any

class _StopwordConfigDict(TypedDict, total=False):
    additions: _List[_Text] | None
    preset: _Text | None
    removals: _List[_Text] | None

class _TenantDict(TypedDict, total=False):
    activityStatus: TenantActivityStatus | _Text | None
    name: _Text | None

class _TextAnalyzerConfigDict(TypedDict, total=False):
    asciiFold: bool | None
    asciiFoldIgnore: _List[_Text] | None
    stopwordPreset: _Text | None

class _TokenizeRequestDict(TypedDict, total=False):
    analyzerConfig: _TextAnalyzerConfigDict | Mapping[str, Any] | TextAnalyzerConfig | None
    stopwordPresets: Any
    stopwords: _StopwordConfigDict | Mapping[str, Any] | StopwordConfig | None
    text: _Text | None
    tokenization: TokenizeRequestTokenization | _Text | None

class _TokenizerUserDictConfigDict(TypedDict, total=False):
    replacements: (
        _List[
            _TokenizerUserDictConfigReplacementsItemDict | Mapping[str, Any] | TokenizerUserDictConfigReplacementsItem
        ]
        | None
    )
    tokenizer: _Text | None

class _TokenizerUserDictConfigReplacementsItemDict(TypedDict, total=False):
    source: _Text | None
    target: _Text | None

class _UserImportRequestDict(TypedDict, total=False):
    namespace: _Text | None
    users: _List[_DBUserCredentialDict | Mapping[str, Any] | DBUserCredential] | None

class _WhereFilterDict(TypedDict, total=False):
    operands: _List[_WhereFilterDict | Mapping[str, Any] | WhereFilter] | None
    operator: WhereFilterOperator | _Text | None
    path: _List[_Text] | None
    valueBoolean: bool | None
    valueBooleanArray: _List[bool] | None
    valueDate: _Text | None
    valueDateArray: _List[_Text] | None
    valueGeoRange: _WhereFilterGeoRangeDict | Mapping[str, Any] | WhereFilterGeoRange | None
    valueInt: int | None
    valueIntArray: _List[int] | None
    valueNumber: float | None
    valueNumberArray: Any
    valueString: _Text | None
    valueStringArray: _List[_Text] | None
    valueText: _Text | None
    valueTextArray: _List[_Text] | None

class _WhereFilterGeoRangeDict(TypedDict, total=False):
    distance: _WhereFilterGeoRangeDistanceDict | Mapping[str, Any] | WhereFilterGeoRangeDistance | None
    geoCoordinates: _GeoCoordinatesDict | Mapping[str, Any] | GeoCoordinates | None

class _WhereFilterGeoRangeDistanceDict(TypedDict, total=False):
    max: float | None

class _AggregateApi(AggregateApi):
    @overload
    def aggregate(self, collection: str, *, body: _AggregateRequestDict | Either | Or) -> AggregateResponse: ...
    @overload
    def aggregate(
        self,
        collection: str,
        *,
        body: AggregateRequest | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> AggregateResponse: ...
    @overload
    def aggregate(
        self, collection: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> AggregateResponse: ...

class _AliasesApi(AliasesApi):
    @overload
    def create(self, *, body: _AliasDict | Either | Or) -> Alias: ...
    @overload
    def create(
        self, *, body: Alias | BuiltDict[Computed], _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> Alias: ...
    @overload
    def create(self, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED) -> Alias: ...
    @overload
    def update(self, alias_name: str, *, body: _AliasesUpdateBodyDict | Either | Or) -> Alias: ...
    @overload
    def update(
        self,
        alias_name: str,
        *,
        body: AliasesUpdateBody | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> Alias: ...
    @overload
    def update(self, alias_name: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED) -> Alias: ...

class _AuthzApi(AuthzApi):
    @overload
    def add_permissions(self, id: str, *, body: _AddPermissionsBodyDict | Either | Or) -> None: ...
    @overload
    def add_permissions(
        self,
        id: str,
        *,
        body: AddPermissionsBody | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    def add_permissions(self, id: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED) -> None: ...
    @overload
    def assign_role_to_group(self, id: str, *, body: _AssignRoleToGroupBodyDict | Either | Or) -> None: ...
    @overload
    def assign_role_to_group(
        self,
        id: str,
        *,
        body: AssignRoleToGroupBody | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    def assign_role_to_group(
        self, id: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> None: ...
    @overload
    def assign_role_to_user(self, id: str, *, body: _AssignRoleToUserBodyDict | Either | Or) -> None: ...
    @overload
    def assign_role_to_user(
        self,
        id: str,
        *,
        body: AssignRoleToUserBody | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    def assign_role_to_user(
        self, id: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> None: ...
    @overload
    def create_role(self, *, body: _RoleDict | Either | Or) -> None: ...
    @overload
    def create_role(
        self, *, body: Role | BuiltDict[Computed], _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> None: ...
    @overload
    def create_role(self, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED) -> None: ...
    @overload
    def has_permission(self, id: str, *, body: _PermissionDict | Either | Or) -> bool: ...
    @overload
    def has_permission(
        self, id: str, *, body: Permission | BuiltDict[Computed], _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> bool: ...
    @overload
    def has_permission(self, id: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED) -> bool: ...
    @overload
    def remove_permissions(self, id: str, *, body: _RemovePermissionsBodyDict | Either | Or) -> None: ...
    @overload
    def remove_permissions(
        self,
        id: str,
        *,
        body: RemovePermissionsBody | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    def remove_permissions(
        self, id: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> None: ...
    @overload
    def revoke_role_from_group(self, id: str, *, body: _RevokeRoleFromGroupBodyDict | Either | Or) -> None: ...
    @overload
    def revoke_role_from_group(
        self,
        id: str,
        *,
        body: RevokeRoleFromGroupBody | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    def revoke_role_from_group(
        self, id: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> None: ...
    @overload
    def revoke_role_from_user(self, id: str, *, body: _RevokeRoleFromUserBodyDict | Either | Or) -> None: ...
    @overload
    def revoke_role_from_user(
        self,
        id: str,
        *,
        body: RevokeRoleFromUserBody | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    def revoke_role_from_user(
        self, id: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> None: ...

class _BackupsApi(BackupsApi):
    @overload
    def create(self, backend: str, *, body: _BackupCreateRequestDict | Either | Or) -> BackupCreateResponse: ...
    @overload
    def create(
        self,
        backend: str,
        *,
        body: BackupCreateRequest | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> BackupCreateResponse: ...
    @overload
    def create(
        self, backend: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> BackupCreateResponse: ...
    @overload
    def restore(
        self, backend: str, id: str, *, body: _BackupRestoreRequestDict | Either | Or
    ) -> BackupRestoreResponse: ...
    @overload
    def restore(
        self,
        backend: str,
        id: str,
        *,
        body: BackupRestoreRequest | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> BackupRestoreResponse: ...
    @overload
    def restore(
        self, backend: str, id: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> BackupRestoreResponse: ...

class _BatchApi(BatchApi):
    @overload
    def objects_create(
        self, *, body: _BatchObjectsCreateBodyDict | Either | Or, consistency_level: str | None = None
    ) -> builtins.list[ObjectsGetResponse]: ...
    @overload
    def objects_create(
        self,
        *,
        body: BatchObjectsCreateBody | BuiltDict[Computed],
        consistency_level: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> builtins.list[ObjectsGetResponse]: ...
    @overload
    def objects_create(
        self, *, body: Unpacked, consistency_level: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> builtins.list[ObjectsGetResponse]: ...
    @overload
    def objects_delete(
        self, *, body: _BatchDeleteDict | Either | Or, consistency_level: str | None = None, tenant: str | None = None
    ) -> BatchDeleteResponse: ...
    @overload
    def objects_delete(
        self,
        *,
        body: BatchDelete | BuiltDict[Computed],
        consistency_level: str | None = None,
        tenant: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> BatchDeleteResponse: ...
    @overload
    def objects_delete(
        self,
        *,
        body: Unpacked,
        consistency_level: str | None = None,
        tenant: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> BatchDeleteResponse: ...
    @overload
    def references_create(
        self, *, body: Sequence[BatchReference | _BatchReferenceDict], consistency_level: str | None = None
    ) -> builtins.list[BatchReferenceResponse]: ...
    @overload
    def references_create(
        self,
        *,
        body: Sequence[BatchReference | _BatchReferenceDict | BuiltDict[Computed]],
        consistency_level: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> builtins.list[BatchReferenceResponse]: ...

class _ClassificationsApi(ClassificationsApi):
    @overload
    def post(self, *, body: _ClassificationDict | Either | Or) -> Classification: ...
    @overload
    def post(
        self, *, body: Classification | BuiltDict[Computed], _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> Classification: ...
    @overload
    def post(self, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED) -> Classification: ...

class _ExperimentalApi(ExperimentalApi):
    @overload
    def import_users(self, *, body: _UserImportRequestDict | Either | Or) -> UserImportResponse: ...
    @overload
    def import_users(
        self, *, body: UserImportRequest | BuiltDict[Computed], _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> UserImportResponse: ...
    @overload
    def import_users(
        self, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> UserImportResponse: ...

class _ExportApi(ExportApi):
    @overload
    def create(self, backend: str, *, body: _ExportCreateRequestDict | Either | Or) -> ExportCreateResponse: ...
    @overload
    def create(
        self,
        backend: str,
        *,
        body: ExportCreateRequest | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> ExportCreateResponse: ...
    @overload
    def create(
        self, backend: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> ExportCreateResponse: ...

class _GraphqlApi(GraphqlApi):
    @overload
    def batch(self, *, body: Sequence[GraphQLQuery | _GraphQLQueryDict]) -> builtins.list[GraphQLResponse]: ...
    @overload
    def batch(
        self,
        *,
        body: Sequence[GraphQLQuery | _GraphQLQueryDict | BuiltDict[Computed]],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> builtins.list[GraphQLResponse]: ...
    @overload
    def post(self, *, body: _GraphQLQueryDict | Either | Or) -> GraphQLResponse: ...
    @overload
    def post(
        self, *, body: GraphQLQuery | BuiltDict[Computed], _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> GraphQLResponse: ...
    @overload
    def post(self, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED) -> GraphQLResponse: ...

class _NamespacesApi(NamespacesApi):
    @overload
    def create_namespace(
        self, namespace_id: str, *, body: _NamespaceCreateRequestDict | Either | Or | None = None
    ) -> Namespace: ...
    @overload
    def create_namespace(
        self,
        namespace_id: str,
        *,
        body: NamespaceCreateRequest | BuiltDict[Computed] | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> Namespace: ...
    @overload
    def create_namespace(
        self, namespace_id: str, *, body: Unpacked | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> Namespace: ...
    @overload
    def update_namespace(self, namespace_id: str, *, body: _NamespaceUpdateRequestDict | Either | Or) -> Namespace: ...
    @overload
    def update_namespace(
        self,
        namespace_id: str,
        *,
        body: NamespaceUpdateRequest | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> Namespace: ...
    @overload
    def update_namespace(
        self, namespace_id: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> Namespace: ...

class _ObjectsApi(ObjectsApi):
    @overload
    def class_patch(
        self,
        class_name: str,
        id: str,
        *,
        body: _ObjectDict | Either | Or | None = None,
        consistency_level: str | None = None,
    ) -> None: ...
    @overload
    def class_patch(
        self,
        class_name: str,
        id: str,
        *,
        body: Object | BuiltDict[Computed] | None = None,
        consistency_level: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    def class_patch(
        self,
        class_name: str,
        id: str,
        *,
        body: Unpacked | None = None,
        consistency_level: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    def class_put(
        self, class_name: str, id: str, *, body: _ObjectDict | Either | Or, consistency_level: str | None = None
    ) -> Object: ...
    @overload
    def class_put(
        self,
        class_name: str,
        id: str,
        *,
        body: Object | BuiltDict[Computed],
        consistency_level: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> Object: ...
    @overload
    def class_put(
        self,
        class_name: str,
        id: str,
        *,
        body: Unpacked,
        consistency_level: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> Object: ...
    @overload
    def class_references_create(
        self,
        class_name: str,
        id: str,
        property_name: str,
        *,
        body: _SingleRefDict | Either | Or,
        consistency_level: str | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    def class_references_create(
        self,
        class_name: str,
        id: str,
        property_name: str,
        *,
        body: SingleRef | BuiltDict[Computed],
        consistency_level: str | None = None,
        tenant: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    def class_references_create(
        self,
        class_name: str,
        id: str,
        property_name: str,
        *,
        body: Unpacked,
        consistency_level: str | None = None,
        tenant: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    def class_references_delete(
        self,
        class_name: str,
        id: str,
        property_name: str,
        *,
        body: _SingleRefDict | Either | Or,
        consistency_level: str | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    def class_references_delete(
        self,
        class_name: str,
        id: str,
        property_name: str,
        *,
        body: SingleRef | BuiltDict[Computed],
        consistency_level: str | None = None,
        tenant: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    def class_references_delete(
        self,
        class_name: str,
        id: str,
        property_name: str,
        *,
        body: Unpacked,
        consistency_level: str | None = None,
        tenant: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    def class_references_put(
        self,
        class_name: str,
        id: str,
        property_name: str,
        *,
        body: Sequence[SingleRef | _SingleRefDict],
        consistency_level: str | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    def class_references_put(
        self,
        class_name: str,
        id: str,
        property_name: str,
        *,
        body: Sequence[SingleRef | _SingleRefDict | BuiltDict[Computed]],
        consistency_level: str | None = None,
        tenant: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    def create(self, *, body: _ObjectDict | Either | Or, consistency_level: str | None = None) -> Object: ...
    @overload
    def create(
        self,
        *,
        body: Object | BuiltDict[Computed],
        consistency_level: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> Object: ...
    @overload
    def create(
        self, *, body: Unpacked, consistency_level: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> Object: ...
    @overload
    def patch(
        self, id: str, *, body: _ObjectDict | Either | Or | None = None, consistency_level: str | None = None
    ) -> None: ...
    @overload
    def patch(
        self,
        id: str,
        *,
        body: Object | BuiltDict[Computed] | None = None,
        consistency_level: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    def patch(
        self,
        id: str,
        *,
        body: Unpacked | None = None,
        consistency_level: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    def references_create(
        self, id: str, property_name: str, *, body: _SingleRefDict | Either | Or, tenant: str | None = None
    ) -> None: ...
    @overload
    def references_create(
        self,
        id: str,
        property_name: str,
        *,
        body: SingleRef | BuiltDict[Computed],
        tenant: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    def references_create(
        self,
        id: str,
        property_name: str,
        *,
        body: Unpacked,
        tenant: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    def references_delete(
        self, id: str, property_name: str, *, body: _SingleRefDict | Either | Or, tenant: str | None = None
    ) -> None: ...
    @overload
    def references_delete(
        self,
        id: str,
        property_name: str,
        *,
        body: SingleRef | BuiltDict[Computed],
        tenant: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    def references_delete(
        self,
        id: str,
        property_name: str,
        *,
        body: Unpacked,
        tenant: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    def references_update(
        self, id: str, property_name: str, *, body: Sequence[SingleRef | _SingleRefDict], tenant: str | None = None
    ) -> None: ...
    @overload
    def references_update(
        self,
        id: str,
        property_name: str,
        *,
        body: Sequence[SingleRef | _SingleRefDict | BuiltDict[Computed]],
        tenant: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    def update(self, id: str, *, body: _ObjectDict | Either | Or, consistency_level: str | None = None) -> Object: ...
    @overload
    def update(
        self,
        id: str,
        *,
        body: Object | BuiltDict[Computed],
        consistency_level: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> Object: ...
    @overload
    def update(
        self,
        id: str,
        *,
        body: Unpacked,
        consistency_level: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> Object: ...
    @overload
    def validate(self, *, body: _ObjectDict | Either | Or) -> None: ...
    @overload
    def validate(
        self, *, body: Object | BuiltDict[Computed], _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> None: ...
    @overload
    def validate(self, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED) -> None: ...

class _ReplicationApi(ReplicationApi):
    @overload
    def apply_replication_scale_plan(
        self, *, body: _ReplicationScalePlanDict | Either | Or
    ) -> ReplicationScaleApplyResponse: ...
    @overload
    def apply_replication_scale_plan(
        self, *, body: ReplicationScalePlan | BuiltDict[Computed], _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> ReplicationScaleApplyResponse: ...
    @overload
    def apply_replication_scale_plan(
        self, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> ReplicationScaleApplyResponse: ...
    @overload
    def create_rebalance_plan(
        self, *, body: _ReplicationRebalanceRequestDict | Either | Or | None = None
    ) -> ReplicationRebalanceCreateResponse: ...
    @overload
    def create_rebalance_plan(
        self,
        *,
        body: ReplicationRebalanceRequest | BuiltDict[Computed] | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> ReplicationRebalanceCreateResponse: ...
    @overload
    def create_rebalance_plan(
        self, *, body: Unpacked | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> ReplicationRebalanceCreateResponse: ...
    @overload
    def force_delete_replications(
        self, *, body: _ReplicationReplicateForceDeleteRequestDict | Either | Or | None = None
    ) -> ReplicationReplicateForceDeleteResponse: ...
    @overload
    def force_delete_replications(
        self,
        *,
        body: ReplicationReplicateForceDeleteRequest | BuiltDict[Computed] | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> ReplicationReplicateForceDeleteResponse: ...
    @overload
    def force_delete_replications(
        self, *, body: Unpacked | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> ReplicationReplicateForceDeleteResponse: ...
    @overload
    def replicate(
        self, *, body: _ReplicationReplicateReplicaRequestDict | Either | Or
    ) -> ReplicationReplicateReplicaResponse: ...
    @overload
    def replicate(
        self,
        *,
        body: ReplicationReplicateReplicaRequest | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> ReplicationReplicateReplicaResponse: ...
    @overload
    def replicate(
        self, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> ReplicationReplicateReplicaResponse: ...

class _SchemaApi(SchemaApi):
    @overload
    def objects_create(self, *, body: _ClassDict | Either | Or) -> Class: ...
    @overload
    def objects_create(
        self, *, body: Class | BuiltDict[Computed], _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> Class: ...
    @overload
    def objects_create(self, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED) -> Class: ...
    @overload
    def objects_index_upsert(
        self,
        class_name: str,
        property_name: str,
        index_name: str,
        *,
        body: _IndexUpsertRequestDict | Either | Or,
        tenants: Sequence[str] | None = None,
    ) -> IndexUpdateResponse: ...
    @overload
    def objects_index_upsert(
        self,
        class_name: str,
        property_name: str,
        index_name: str,
        *,
        body: IndexUpsertRequest | BuiltDict[Computed],
        tenants: Sequence[str] | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> IndexUpdateResponse: ...
    @overload
    def objects_index_upsert(
        self,
        class_name: str,
        property_name: str,
        index_name: str,
        *,
        body: Unpacked,
        tenants: Sequence[str] | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> IndexUpdateResponse: ...
    @overload
    def objects_properties_add(self, class_name: str, *, body: _PropertyDict | Either | Or) -> Property: ...
    @overload
    def objects_properties_add(
        self, class_name: str, *, body: Property | BuiltDict[Computed], _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> Property: ...
    @overload
    def objects_properties_add(
        self, class_name: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> Property: ...
    @overload
    def objects_properties_tokenize(
        self, class_name: str, property_name: str, *, body: _PropertyTokenizeRequestDict | Either | Or
    ) -> TokenizeResponse: ...
    @overload
    def objects_properties_tokenize(
        self,
        class_name: str,
        property_name: str,
        *,
        body: PropertyTokenizeRequest | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> TokenizeResponse: ...
    @overload
    def objects_properties_tokenize(
        self, class_name: str, property_name: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> TokenizeResponse: ...
    @overload
    def objects_shards_update(
        self, class_name: str, shard_name: str, *, body: _ShardStatusDict | Either | Or
    ) -> ShardStatus: ...
    @overload
    def objects_shards_update(
        self,
        class_name: str,
        shard_name: str,
        *,
        body: ShardStatus | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> ShardStatus: ...
    @overload
    def objects_shards_update(
        self, class_name: str, shard_name: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> ShardStatus: ...
    @overload
    def objects_update(self, class_name: str, *, body: _ClassDict | Either | Or) -> Class: ...
    @overload
    def objects_update(
        self, class_name: str, *, body: Class | BuiltDict[Computed], _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> Class: ...
    @overload
    def objects_update(
        self, class_name: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> Class: ...
    @overload
    def tenants_create(self, class_name: str, *, body: Sequence[Tenant | _TenantDict]) -> builtins.list[Tenant]: ...
    @overload
    def tenants_create(
        self,
        class_name: str,
        *,
        body: Sequence[Tenant | _TenantDict | BuiltDict[Computed]],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> builtins.list[Tenant]: ...
    @overload
    def tenants_update(self, class_name: str, *, body: Sequence[Tenant | _TenantDict]) -> builtins.list[Tenant]: ...
    @overload
    def tenants_update(
        self,
        class_name: str,
        *,
        body: Sequence[Tenant | _TenantDict | BuiltDict[Computed]],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> builtins.list[Tenant]: ...

class _SearchApi(SearchApi):
    @overload
    def bm25(self, collection: str, *, body: _SearchBm25RequestDict | Either | Or) -> SearchResponse: ...
    @overload
    def bm25(
        self,
        collection: str,
        *,
        body: SearchBm25Request | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> SearchResponse: ...
    @overload
    def bm25(
        self, collection: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> SearchResponse: ...
    @overload
    def hybrid(self, collection: str, *, body: _SearchHybridRequestDict | Either | Or) -> SearchResponse: ...
    @overload
    def hybrid(
        self,
        collection: str,
        *,
        body: SearchHybridRequest | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> SearchResponse: ...
    @overload
    def hybrid(
        self, collection: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> SearchResponse: ...
    @overload
    def near_object(self, collection: str, *, body: _SearchNearObjectRequestDict | Either | Or) -> SearchResponse: ...
    @overload
    def near_object(
        self,
        collection: str,
        *,
        body: SearchNearObjectRequest | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> SearchResponse: ...
    @overload
    def near_object(
        self, collection: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> SearchResponse: ...
    @overload
    def near_text(self, collection: str, *, body: _SearchNearTextRequestDict | Either | Or) -> SearchResponse: ...
    @overload
    def near_text(
        self,
        collection: str,
        *,
        body: SearchNearTextRequest | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> SearchResponse: ...
    @overload
    def near_text(
        self, collection: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> SearchResponse: ...
    @overload
    def near_vector(self, collection: str, *, body: _SearchNearVectorRequestDict | Either | Or) -> SearchResponse: ...
    @overload
    def near_vector(
        self,
        collection: str,
        *,
        body: SearchNearVectorRequest | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> SearchResponse: ...
    @overload
    def near_vector(
        self, collection: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> SearchResponse: ...

class _TokenizeApi(TokenizeApi):
    @overload
    def tokenize(self, *, body: _TokenizeRequestDict | Either | Or) -> TokenizeResponse: ...
    @overload
    def tokenize(
        self, *, body: TokenizeRequest | BuiltDict[Computed], _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> TokenizeResponse: ...
    @overload
    def tokenize(self, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED) -> TokenizeResponse: ...

class _UsersApi(UsersApi):
    @overload
    def create_user(self, user_id: str, *, body: _CreateUserBodyDict | Either | Or | None = None) -> UserApiKey: ...
    @overload
    def create_user(
        self,
        user_id: str,
        *,
        body: CreateUserBody | BuiltDict[Computed] | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> UserApiKey: ...
    @overload
    def create_user(
        self, user_id: str, *, body: Unpacked | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> UserApiKey: ...
    @overload
    def deactivate_user(self, user_id: str, *, body: _DeactivateUserBodyDict | Either | Or | None = None) -> None: ...
    @overload
    def deactivate_user(
        self,
        user_id: str,
        *,
        body: DeactivateUserBody | BuiltDict[Computed] | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    def deactivate_user(
        self, user_id: str, *, body: Unpacked | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> None: ...
    @overload
    def set_user_expiration(self, user_id: str, *, body: _SetUserExpirationBodyDict | Either | Or) -> None: ...
    @overload
    def set_user_expiration(
        self,
        user_id: str,
        *,
        body: SetUserExpirationBody | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    def set_user_expiration(
        self, user_id: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> None: ...

class RestApi(rest_api.RestApi):
    """All operations of the server, by tag."""

    @cached_property
    def aggregate(self) -> _AggregateApi: ...
    @cached_property
    def aliases(self) -> _AliasesApi: ...
    @cached_property
    def authz(self) -> _AuthzApi: ...
    @cached_property
    def backups(self) -> _BackupsApi: ...
    @cached_property
    def batch(self) -> _BatchApi: ...
    @cached_property
    def classifications(self) -> _ClassificationsApi: ...
    @cached_property
    def experimental(self) -> _ExperimentalApi: ...
    @cached_property
    def export(self) -> _ExportApi: ...
    @cached_property
    def graphql(self) -> _GraphqlApi: ...
    @cached_property
    def namespaces(self) -> _NamespacesApi: ...
    @cached_property
    def objects(self) -> _ObjectsApi: ...
    @cached_property
    def replication(self) -> _ReplicationApi: ...
    @cached_property
    def schema(self) -> _SchemaApi: ...
    @cached_property
    def search(self) -> _SearchApi: ...
    @cached_property
    def tokenize(self) -> _TokenizeApi: ...
    @cached_property
    def users(self) -> _UsersApi: ...

class _AsyncAggregateApi(AsyncAggregateApi):
    @overload
    async def aggregate(self, collection: str, *, body: _AggregateRequestDict | Either | Or) -> AggregateResponse: ...
    @overload
    async def aggregate(
        self,
        collection: str,
        *,
        body: AggregateRequest | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> AggregateResponse: ...
    @overload
    async def aggregate(
        self, collection: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> AggregateResponse: ...

class _AsyncAliasesApi(AsyncAliasesApi):
    @overload
    async def create(self, *, body: _AliasDict | Either | Or) -> Alias: ...
    @overload
    async def create(
        self, *, body: Alias | BuiltDict[Computed], _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> Alias: ...
    @overload
    async def create(self, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED) -> Alias: ...
    @overload
    async def update(self, alias_name: str, *, body: _AliasesUpdateBodyDict | Either | Or) -> Alias: ...
    @overload
    async def update(
        self,
        alias_name: str,
        *,
        body: AliasesUpdateBody | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> Alias: ...
    @overload
    async def update(
        self, alias_name: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> Alias: ...

class _AsyncAuthzApi(AsyncAuthzApi):
    @overload
    async def add_permissions(self, id: str, *, body: _AddPermissionsBodyDict | Either | Or) -> None: ...
    @overload
    async def add_permissions(
        self,
        id: str,
        *,
        body: AddPermissionsBody | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    async def add_permissions(
        self, id: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> None: ...
    @overload
    async def assign_role_to_group(self, id: str, *, body: _AssignRoleToGroupBodyDict | Either | Or) -> None: ...
    @overload
    async def assign_role_to_group(
        self,
        id: str,
        *,
        body: AssignRoleToGroupBody | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    async def assign_role_to_group(
        self, id: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> None: ...
    @overload
    async def assign_role_to_user(self, id: str, *, body: _AssignRoleToUserBodyDict | Either | Or) -> None: ...
    @overload
    async def assign_role_to_user(
        self,
        id: str,
        *,
        body: AssignRoleToUserBody | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    async def assign_role_to_user(
        self, id: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> None: ...
    @overload
    async def create_role(self, *, body: _RoleDict | Either | Or) -> None: ...
    @overload
    async def create_role(
        self, *, body: Role | BuiltDict[Computed], _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> None: ...
    @overload
    async def create_role(self, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED) -> None: ...
    @overload
    async def has_permission(self, id: str, *, body: _PermissionDict | Either | Or) -> bool: ...
    @overload
    async def has_permission(
        self, id: str, *, body: Permission | BuiltDict[Computed], _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> bool: ...
    @overload
    async def has_permission(
        self, id: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> bool: ...
    @overload
    async def remove_permissions(self, id: str, *, body: _RemovePermissionsBodyDict | Either | Or) -> None: ...
    @overload
    async def remove_permissions(
        self,
        id: str,
        *,
        body: RemovePermissionsBody | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    async def remove_permissions(
        self, id: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> None: ...
    @overload
    async def revoke_role_from_group(self, id: str, *, body: _RevokeRoleFromGroupBodyDict | Either | Or) -> None: ...
    @overload
    async def revoke_role_from_group(
        self,
        id: str,
        *,
        body: RevokeRoleFromGroupBody | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    async def revoke_role_from_group(
        self, id: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> None: ...
    @overload
    async def revoke_role_from_user(self, id: str, *, body: _RevokeRoleFromUserBodyDict | Either | Or) -> None: ...
    @overload
    async def revoke_role_from_user(
        self,
        id: str,
        *,
        body: RevokeRoleFromUserBody | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    async def revoke_role_from_user(
        self, id: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> None: ...

class _AsyncBackupsApi(AsyncBackupsApi):
    @overload
    async def create(self, backend: str, *, body: _BackupCreateRequestDict | Either | Or) -> BackupCreateResponse: ...
    @overload
    async def create(
        self,
        backend: str,
        *,
        body: BackupCreateRequest | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> BackupCreateResponse: ...
    @overload
    async def create(
        self, backend: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> BackupCreateResponse: ...
    @overload
    async def restore(
        self, backend: str, id: str, *, body: _BackupRestoreRequestDict | Either | Or
    ) -> BackupRestoreResponse: ...
    @overload
    async def restore(
        self,
        backend: str,
        id: str,
        *,
        body: BackupRestoreRequest | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> BackupRestoreResponse: ...
    @overload
    async def restore(
        self, backend: str, id: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> BackupRestoreResponse: ...

class _AsyncBatchApi(AsyncBatchApi):
    @overload
    async def objects_create(
        self, *, body: _BatchObjectsCreateBodyDict | Either | Or, consistency_level: str | None = None
    ) -> builtins.list[ObjectsGetResponse]: ...
    @overload
    async def objects_create(
        self,
        *,
        body: BatchObjectsCreateBody | BuiltDict[Computed],
        consistency_level: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> builtins.list[ObjectsGetResponse]: ...
    @overload
    async def objects_create(
        self, *, body: Unpacked, consistency_level: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> builtins.list[ObjectsGetResponse]: ...
    @overload
    async def objects_delete(
        self, *, body: _BatchDeleteDict | Either | Or, consistency_level: str | None = None, tenant: str | None = None
    ) -> BatchDeleteResponse: ...
    @overload
    async def objects_delete(
        self,
        *,
        body: BatchDelete | BuiltDict[Computed],
        consistency_level: str | None = None,
        tenant: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> BatchDeleteResponse: ...
    @overload
    async def objects_delete(
        self,
        *,
        body: Unpacked,
        consistency_level: str | None = None,
        tenant: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> BatchDeleteResponse: ...
    @overload
    async def references_create(
        self, *, body: Sequence[BatchReference | _BatchReferenceDict], consistency_level: str | None = None
    ) -> builtins.list[BatchReferenceResponse]: ...
    @overload
    async def references_create(
        self,
        *,
        body: Sequence[BatchReference | _BatchReferenceDict | BuiltDict[Computed]],
        consistency_level: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> builtins.list[BatchReferenceResponse]: ...

class _AsyncClassificationsApi(AsyncClassificationsApi):
    @overload
    async def post(self, *, body: _ClassificationDict | Either | Or) -> Classification: ...
    @overload
    async def post(
        self, *, body: Classification | BuiltDict[Computed], _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> Classification: ...
    @overload
    async def post(self, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED) -> Classification: ...

class _AsyncExperimentalApi(AsyncExperimentalApi):
    @overload
    async def import_users(self, *, body: _UserImportRequestDict | Either | Or) -> UserImportResponse: ...
    @overload
    async def import_users(
        self, *, body: UserImportRequest | BuiltDict[Computed], _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> UserImportResponse: ...
    @overload
    async def import_users(
        self, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> UserImportResponse: ...

class _AsyncExportApi(AsyncExportApi):
    @overload
    async def create(self, backend: str, *, body: _ExportCreateRequestDict | Either | Or) -> ExportCreateResponse: ...
    @overload
    async def create(
        self,
        backend: str,
        *,
        body: ExportCreateRequest | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> ExportCreateResponse: ...
    @overload
    async def create(
        self, backend: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> ExportCreateResponse: ...

class _AsyncGraphqlApi(AsyncGraphqlApi):
    @overload
    async def batch(self, *, body: Sequence[GraphQLQuery | _GraphQLQueryDict]) -> builtins.list[GraphQLResponse]: ...
    @overload
    async def batch(
        self,
        *,
        body: Sequence[GraphQLQuery | _GraphQLQueryDict | BuiltDict[Computed]],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> builtins.list[GraphQLResponse]: ...
    @overload
    async def post(self, *, body: _GraphQLQueryDict | Either | Or) -> GraphQLResponse: ...
    @overload
    async def post(
        self, *, body: GraphQLQuery | BuiltDict[Computed], _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> GraphQLResponse: ...
    @overload
    async def post(self, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED) -> GraphQLResponse: ...

class _AsyncNamespacesApi(AsyncNamespacesApi):
    @overload
    async def create_namespace(
        self, namespace_id: str, *, body: _NamespaceCreateRequestDict | Either | Or | None = None
    ) -> Namespace: ...
    @overload
    async def create_namespace(
        self,
        namespace_id: str,
        *,
        body: NamespaceCreateRequest | BuiltDict[Computed] | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> Namespace: ...
    @overload
    async def create_namespace(
        self, namespace_id: str, *, body: Unpacked | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> Namespace: ...
    @overload
    async def update_namespace(
        self, namespace_id: str, *, body: _NamespaceUpdateRequestDict | Either | Or
    ) -> Namespace: ...
    @overload
    async def update_namespace(
        self,
        namespace_id: str,
        *,
        body: NamespaceUpdateRequest | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> Namespace: ...
    @overload
    async def update_namespace(
        self, namespace_id: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> Namespace: ...

class _AsyncObjectsApi(AsyncObjectsApi):
    @overload
    async def class_patch(
        self,
        class_name: str,
        id: str,
        *,
        body: _ObjectDict | Either | Or | None = None,
        consistency_level: str | None = None,
    ) -> None: ...
    @overload
    async def class_patch(
        self,
        class_name: str,
        id: str,
        *,
        body: Object | BuiltDict[Computed] | None = None,
        consistency_level: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    async def class_patch(
        self,
        class_name: str,
        id: str,
        *,
        body: Unpacked | None = None,
        consistency_level: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    async def class_put(
        self, class_name: str, id: str, *, body: _ObjectDict | Either | Or, consistency_level: str | None = None
    ) -> Object: ...
    @overload
    async def class_put(
        self,
        class_name: str,
        id: str,
        *,
        body: Object | BuiltDict[Computed],
        consistency_level: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> Object: ...
    @overload
    async def class_put(
        self,
        class_name: str,
        id: str,
        *,
        body: Unpacked,
        consistency_level: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> Object: ...
    @overload
    async def class_references_create(
        self,
        class_name: str,
        id: str,
        property_name: str,
        *,
        body: _SingleRefDict | Either | Or,
        consistency_level: str | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    async def class_references_create(
        self,
        class_name: str,
        id: str,
        property_name: str,
        *,
        body: SingleRef | BuiltDict[Computed],
        consistency_level: str | None = None,
        tenant: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    async def class_references_create(
        self,
        class_name: str,
        id: str,
        property_name: str,
        *,
        body: Unpacked,
        consistency_level: str | None = None,
        tenant: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    async def class_references_delete(
        self,
        class_name: str,
        id: str,
        property_name: str,
        *,
        body: _SingleRefDict | Either | Or,
        consistency_level: str | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    async def class_references_delete(
        self,
        class_name: str,
        id: str,
        property_name: str,
        *,
        body: SingleRef | BuiltDict[Computed],
        consistency_level: str | None = None,
        tenant: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    async def class_references_delete(
        self,
        class_name: str,
        id: str,
        property_name: str,
        *,
        body: Unpacked,
        consistency_level: str | None = None,
        tenant: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    async def class_references_put(
        self,
        class_name: str,
        id: str,
        property_name: str,
        *,
        body: Sequence[SingleRef | _SingleRefDict],
        consistency_level: str | None = None,
        tenant: str | None = None,
    ) -> None: ...
    @overload
    async def class_references_put(
        self,
        class_name: str,
        id: str,
        property_name: str,
        *,
        body: Sequence[SingleRef | _SingleRefDict | BuiltDict[Computed]],
        consistency_level: str | None = None,
        tenant: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    async def create(self, *, body: _ObjectDict | Either | Or, consistency_level: str | None = None) -> Object: ...
    @overload
    async def create(
        self,
        *,
        body: Object | BuiltDict[Computed],
        consistency_level: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> Object: ...
    @overload
    async def create(
        self, *, body: Unpacked, consistency_level: str | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> Object: ...
    @overload
    async def patch(
        self, id: str, *, body: _ObjectDict | Either | Or | None = None, consistency_level: str | None = None
    ) -> None: ...
    @overload
    async def patch(
        self,
        id: str,
        *,
        body: Object | BuiltDict[Computed] | None = None,
        consistency_level: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    async def patch(
        self,
        id: str,
        *,
        body: Unpacked | None = None,
        consistency_level: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    async def references_create(
        self, id: str, property_name: str, *, body: _SingleRefDict | Either | Or, tenant: str | None = None
    ) -> None: ...
    @overload
    async def references_create(
        self,
        id: str,
        property_name: str,
        *,
        body: SingleRef | BuiltDict[Computed],
        tenant: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    async def references_create(
        self,
        id: str,
        property_name: str,
        *,
        body: Unpacked,
        tenant: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    async def references_delete(
        self, id: str, property_name: str, *, body: _SingleRefDict | Either | Or, tenant: str | None = None
    ) -> None: ...
    @overload
    async def references_delete(
        self,
        id: str,
        property_name: str,
        *,
        body: SingleRef | BuiltDict[Computed],
        tenant: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    async def references_delete(
        self,
        id: str,
        property_name: str,
        *,
        body: Unpacked,
        tenant: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    async def references_update(
        self, id: str, property_name: str, *, body: Sequence[SingleRef | _SingleRefDict], tenant: str | None = None
    ) -> None: ...
    @overload
    async def references_update(
        self,
        id: str,
        property_name: str,
        *,
        body: Sequence[SingleRef | _SingleRefDict | BuiltDict[Computed]],
        tenant: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    async def update(
        self, id: str, *, body: _ObjectDict | Either | Or, consistency_level: str | None = None
    ) -> Object: ...
    @overload
    async def update(
        self,
        id: str,
        *,
        body: Object | BuiltDict[Computed],
        consistency_level: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> Object: ...
    @overload
    async def update(
        self,
        id: str,
        *,
        body: Unpacked,
        consistency_level: str | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> Object: ...
    @overload
    async def validate(self, *, body: _ObjectDict | Either | Or) -> None: ...
    @overload
    async def validate(
        self, *, body: Object | BuiltDict[Computed], _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> None: ...
    @overload
    async def validate(self, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED) -> None: ...

class _AsyncReplicationApi(AsyncReplicationApi):
    @overload
    async def apply_replication_scale_plan(
        self, *, body: _ReplicationScalePlanDict | Either | Or
    ) -> ReplicationScaleApplyResponse: ...
    @overload
    async def apply_replication_scale_plan(
        self, *, body: ReplicationScalePlan | BuiltDict[Computed], _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> ReplicationScaleApplyResponse: ...
    @overload
    async def apply_replication_scale_plan(
        self, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> ReplicationScaleApplyResponse: ...
    @overload
    async def create_rebalance_plan(
        self, *, body: _ReplicationRebalanceRequestDict | Either | Or | None = None
    ) -> ReplicationRebalanceCreateResponse: ...
    @overload
    async def create_rebalance_plan(
        self,
        *,
        body: ReplicationRebalanceRequest | BuiltDict[Computed] | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> ReplicationRebalanceCreateResponse: ...
    @overload
    async def create_rebalance_plan(
        self, *, body: Unpacked | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> ReplicationRebalanceCreateResponse: ...
    @overload
    async def force_delete_replications(
        self, *, body: _ReplicationReplicateForceDeleteRequestDict | Either | Or | None = None
    ) -> ReplicationReplicateForceDeleteResponse: ...
    @overload
    async def force_delete_replications(
        self,
        *,
        body: ReplicationReplicateForceDeleteRequest | BuiltDict[Computed] | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> ReplicationReplicateForceDeleteResponse: ...
    @overload
    async def force_delete_replications(
        self, *, body: Unpacked | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> ReplicationReplicateForceDeleteResponse: ...
    @overload
    async def replicate(
        self, *, body: _ReplicationReplicateReplicaRequestDict | Either | Or
    ) -> ReplicationReplicateReplicaResponse: ...
    @overload
    async def replicate(
        self,
        *,
        body: ReplicationReplicateReplicaRequest | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> ReplicationReplicateReplicaResponse: ...
    @overload
    async def replicate(
        self, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> ReplicationReplicateReplicaResponse: ...

class _AsyncSchemaApi(AsyncSchemaApi):
    @overload
    async def objects_create(self, *, body: _ClassDict | Either | Or) -> Class: ...
    @overload
    async def objects_create(
        self, *, body: Class | BuiltDict[Computed], _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> Class: ...
    @overload
    async def objects_create(self, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED) -> Class: ...
    @overload
    async def objects_index_upsert(
        self,
        class_name: str,
        property_name: str,
        index_name: str,
        *,
        body: _IndexUpsertRequestDict | Either | Or,
        tenants: Sequence[str] | None = None,
    ) -> IndexUpdateResponse: ...
    @overload
    async def objects_index_upsert(
        self,
        class_name: str,
        property_name: str,
        index_name: str,
        *,
        body: IndexUpsertRequest | BuiltDict[Computed],
        tenants: Sequence[str] | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> IndexUpdateResponse: ...
    @overload
    async def objects_index_upsert(
        self,
        class_name: str,
        property_name: str,
        index_name: str,
        *,
        body: Unpacked,
        tenants: Sequence[str] | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> IndexUpdateResponse: ...
    @overload
    async def objects_properties_add(self, class_name: str, *, body: _PropertyDict | Either | Or) -> Property: ...
    @overload
    async def objects_properties_add(
        self, class_name: str, *, body: Property | BuiltDict[Computed], _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> Property: ...
    @overload
    async def objects_properties_add(
        self, class_name: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> Property: ...
    @overload
    async def objects_properties_tokenize(
        self, class_name: str, property_name: str, *, body: _PropertyTokenizeRequestDict | Either | Or
    ) -> TokenizeResponse: ...
    @overload
    async def objects_properties_tokenize(
        self,
        class_name: str,
        property_name: str,
        *,
        body: PropertyTokenizeRequest | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> TokenizeResponse: ...
    @overload
    async def objects_properties_tokenize(
        self, class_name: str, property_name: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> TokenizeResponse: ...
    @overload
    async def objects_shards_update(
        self, class_name: str, shard_name: str, *, body: _ShardStatusDict | Either | Or
    ) -> ShardStatus: ...
    @overload
    async def objects_shards_update(
        self,
        class_name: str,
        shard_name: str,
        *,
        body: ShardStatus | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> ShardStatus: ...
    @overload
    async def objects_shards_update(
        self, class_name: str, shard_name: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> ShardStatus: ...
    @overload
    async def objects_update(self, class_name: str, *, body: _ClassDict | Either | Or) -> Class: ...
    @overload
    async def objects_update(
        self, class_name: str, *, body: Class | BuiltDict[Computed], _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> Class: ...
    @overload
    async def objects_update(
        self, class_name: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> Class: ...
    @overload
    async def tenants_create(
        self, class_name: str, *, body: Sequence[Tenant | _TenantDict]
    ) -> builtins.list[Tenant]: ...
    @overload
    async def tenants_create(
        self,
        class_name: str,
        *,
        body: Sequence[Tenant | _TenantDict | BuiltDict[Computed]],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> builtins.list[Tenant]: ...
    @overload
    async def tenants_update(
        self, class_name: str, *, body: Sequence[Tenant | _TenantDict]
    ) -> builtins.list[Tenant]: ...
    @overload
    async def tenants_update(
        self,
        class_name: str,
        *,
        body: Sequence[Tenant | _TenantDict | BuiltDict[Computed]],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> builtins.list[Tenant]: ...

class _AsyncSearchApi(AsyncSearchApi):
    @overload
    async def bm25(self, collection: str, *, body: _SearchBm25RequestDict | Either | Or) -> SearchResponse: ...
    @overload
    async def bm25(
        self,
        collection: str,
        *,
        body: SearchBm25Request | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> SearchResponse: ...
    @overload
    async def bm25(
        self, collection: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> SearchResponse: ...
    @overload
    async def hybrid(self, collection: str, *, body: _SearchHybridRequestDict | Either | Or) -> SearchResponse: ...
    @overload
    async def hybrid(
        self,
        collection: str,
        *,
        body: SearchHybridRequest | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> SearchResponse: ...
    @overload
    async def hybrid(
        self, collection: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> SearchResponse: ...
    @overload
    async def near_object(
        self, collection: str, *, body: _SearchNearObjectRequestDict | Either | Or
    ) -> SearchResponse: ...
    @overload
    async def near_object(
        self,
        collection: str,
        *,
        body: SearchNearObjectRequest | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> SearchResponse: ...
    @overload
    async def near_object(
        self, collection: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> SearchResponse: ...
    @overload
    async def near_text(self, collection: str, *, body: _SearchNearTextRequestDict | Either | Or) -> SearchResponse: ...
    @overload
    async def near_text(
        self,
        collection: str,
        *,
        body: SearchNearTextRequest | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> SearchResponse: ...
    @overload
    async def near_text(
        self, collection: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> SearchResponse: ...
    @overload
    async def near_vector(
        self, collection: str, *, body: _SearchNearVectorRequestDict | Either | Or
    ) -> SearchResponse: ...
    @overload
    async def near_vector(
        self,
        collection: str,
        *,
        body: SearchNearVectorRequest | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> SearchResponse: ...
    @overload
    async def near_vector(
        self, collection: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> SearchResponse: ...

class _AsyncTokenizeApi(AsyncTokenizeApi):
    @overload
    async def tokenize(self, *, body: _TokenizeRequestDict | Either | Or) -> TokenizeResponse: ...
    @overload
    async def tokenize(
        self, *, body: TokenizeRequest | BuiltDict[Computed], _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> TokenizeResponse: ...
    @overload
    async def tokenize(
        self, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> TokenizeResponse: ...

class _AsyncUsersApi(AsyncUsersApi):
    @overload
    async def create_user(
        self, user_id: str, *, body: _CreateUserBodyDict | Either | Or | None = None
    ) -> UserApiKey: ...
    @overload
    async def create_user(
        self,
        user_id: str,
        *,
        body: CreateUserBody | BuiltDict[Computed] | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> UserApiKey: ...
    @overload
    async def create_user(
        self, user_id: str, *, body: Unpacked | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> UserApiKey: ...
    @overload
    async def deactivate_user(
        self, user_id: str, *, body: _DeactivateUserBodyDict | Either | Or | None = None
    ) -> None: ...
    @overload
    async def deactivate_user(
        self,
        user_id: str,
        *,
        body: DeactivateUserBody | BuiltDict[Computed] | None = None,
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    async def deactivate_user(
        self, user_id: str, *, body: Unpacked | None = None, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> None: ...
    @overload
    async def set_user_expiration(self, user_id: str, *, body: _SetUserExpirationBodyDict | Either | Or) -> None: ...
    @overload
    async def set_user_expiration(
        self,
        user_id: str,
        *,
        body: SetUserExpirationBody | BuiltDict[Computed],
        _: Computed = COMPUTED,
        __: Computed = COMPUTED,
    ) -> None: ...
    @overload
    async def set_user_expiration(
        self, user_id: str, *, body: Unpacked, _: Computed = COMPUTED, __: Computed = COMPUTED
    ) -> None: ...

class AsyncRestApi(async_rest_api.AsyncRestApi):
    """All operations of the server, by tag, for asyncio."""

    @cached_property
    def aggregate(self) -> _AsyncAggregateApi: ...
    @cached_property
    def aliases(self) -> _AsyncAliasesApi: ...
    @cached_property
    def authz(self) -> _AsyncAuthzApi: ...
    @cached_property
    def backups(self) -> _AsyncBackupsApi: ...
    @cached_property
    def batch(self) -> _AsyncBatchApi: ...
    @cached_property
    def classifications(self) -> _AsyncClassificationsApi: ...
    @cached_property
    def experimental(self) -> _AsyncExperimentalApi: ...
    @cached_property
    def export(self) -> _AsyncExportApi: ...
    @cached_property
    def graphql(self) -> _AsyncGraphqlApi: ...
    @cached_property
    def namespaces(self) -> _AsyncNamespacesApi: ...
    @cached_property
    def objects(self) -> _AsyncObjectsApi: ...
    @cached_property
    def replication(self) -> _AsyncReplicationApi: ...
    @cached_property
    def schema(self) -> _AsyncSchemaApi: ...
    @cached_property
    def search(self) -> _AsyncSearchApi: ...
    @cached_property
    def tokenize(self) -> _AsyncTokenizeApi: ...
    @cached_property
    def users(self) -> _AsyncUsersApi: ...
