# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.
"""The JSON types in the bodies of requests.

A shape is "string", "integer", "number", "boolean", "any", a key of `SCHEMAS`, a list with the shape of its items, or a
dict with the shapes of its members. The member "*" stands for all names.
"""

from collections.abc import Mapping
from typing import Final, TypeAlias

Shape: TypeAlias = "str | list[Shape] | dict[str, Shape]"

BODIES: Final[Mapping[str, Shape]] = {
    "POST /aliases": "Alias",
    "PUT /aliases/{aliasName}": {
        "class": "string",
    },
    "POST /authz/groups/{id}/assign": {
        "groupType": "GroupType",
        "roles": ["string"],
    },
    "POST /authz/groups/{id}/revoke": {
        "groupType": "GroupType",
        "roles": ["string"],
    },
    "POST /authz/roles": "Role",
    "POST /authz/roles/{id}/add-permissions": {
        "permissions": ["Permission"],
    },
    "POST /authz/roles/{id}/has-permission": "Permission",
    "POST /authz/roles/{id}/remove-permissions": {
        "permissions": ["Permission"],
    },
    "POST /authz/users/{id}/assign": {
        "roles": ["string"],
        "userType": "UserTypeInput",
    },
    "POST /authz/users/{id}/revoke": {
        "roles": ["string"],
        "userType": "UserTypeInput",
    },
    "POST /backups/{backend}": "BackupCreateRequest",
    "POST /backups/{backend}/{id}/restore": "BackupRestoreRequest",
    "DELETE /batch/objects": "BatchDelete",
    "POST /batch/objects": {
        "fields": ["string"],
        "objects": ["Object"],
    },
    "POST /batch/references": ["BatchReference"],
    "POST /classifications": "Classification",
    "POST /export/{backend}": "ExportCreateRequest",
    "POST /graphql": "GraphQLQuery",
    "POST /graphql/batch": "GraphQLQueries",
    "POST /namespaces/{namespace_id}": "NamespaceCreateRequest",
    "PUT /namespaces/{namespace_id}": "NamespaceUpdateRequest",
    "POST /objects": "Object",
    "POST /objects/validate": "Object",
    "PATCH /objects/{className}/{id}": "Object",
    "PUT /objects/{className}/{id}": "Object",
    "DELETE /objects/{className}/{id}/references/{propertyName}": "SingleRef",
    "POST /objects/{className}/{id}/references/{propertyName}": "SingleRef",
    "PUT /objects/{className}/{id}/references/{propertyName}": "MultipleRef",
    "PATCH /objects/{id}": "Object",
    "PUT /objects/{id}": "Object",
    "DELETE /objects/{id}/references/{propertyName}": "SingleRef",
    "POST /objects/{id}/references/{propertyName}": "SingleRef",
    "PUT /objects/{id}/references/{propertyName}": "MultipleRef",
    "POST /replication/replicate": "ReplicationReplicateReplicaRequest",
    "POST /replication/replicate/force-delete": "ReplicationReplicateForceDeleteRequest",
    "POST /replication/scale": "ReplicationScalePlan",
    "POST /schema": "Class",
    "PUT /schema/{className}": "Class",
    "POST /schema/{className}/properties": "Property",
    "PUT /schema/{className}/properties/{propertyName}/index/{indexName}": "IndexUpsertRequest",
    "POST /schema/{className}/properties/{propertyName}/tokenize": "PropertyTokenizeRequest",
    "PUT /schema/{className}/shards/{shardName}": "ShardStatus",
    "DELETE /schema/{className}/tenants": ["string"],
    "POST /schema/{className}/tenants": ["Tenant"],
    "PUT /schema/{className}/tenants": ["Tenant"],
    "POST /search/{collection}/near-text": "SearchNearTextRequest",
    "POST /tokenize": "TokenizeRequest",
    "POST /users/db/{user_id}": {
        "createTime": "string",
        "import": "boolean",
    },
    "POST /users/db/{user_id}/deactivate": {
        "revoke_key": "boolean",
    },
}
"""The body of each operation that has one."""

SCHEMAS: Final[Mapping[str, Shape]] = {
    "AdditionalProperties": {
        "*": "any",
    },
    "Alias": {
        "alias": "string",
        "class": "string",
    },
    "BM25Config": {
        "b": "number",
        "k1": "number",
    },
    "BackupConfig": {
        "Bucket": "string",
        "CPUPercentage": "integer",
        "ChunkSize": "integer",
        "CompressionLevel": "string",
        "Endpoint": "string",
        "Path": "string",
    },
    "BackupCreateRequest": {
        "config": "BackupConfig",
        "exclude": ["string"],
        "id": "string",
        "include": ["string"],
        "includeUsers": ["string"],
        "incremental_base_backup_id": "string",
    },
    "BackupRestoreRequest": {
        "config": "RestoreConfig",
        "exclude": ["string"],
        "include": ["string"],
        "node_mapping": {
            "*": "string",
        },
        "overwriteAlias": "boolean",
    },
    "BatchDelete": {
        "deletionTimeUnixMilli": "integer",
        "dryRun": "boolean",
        "match": {
            "class": "string",
            "where": "WhereFilter",
        },
        "output": "string",
    },
    "BatchReference": {
        "from": "string",
        "tenant": "string",
        "to": "string",
    },
    "C11yVector": ["number"],
    "Class": {
        "class": "string",
        "description": "string",
        "invertedIndexConfig": "InvertedIndexConfig",
        "moduleConfig": "any",
        "multiTenancyConfig": "MultiTenancyConfig",
        "objectTtlConfig": "ObjectTtlConfig",
        "properties": ["Property"],
        "replicationConfig": "ReplicationConfig",
        "shardingConfig": "any",
        "vectorConfig": {
            "*": "VectorConfig",
        },
        "vectorIndexConfig": "any",
        "vectorIndexType": "string",
        "vectorizer": "string",
    },
    "Classification": {
        "basedOnProperties": ["string"],
        "class": "string",
        "classifyProperties": ["string"],
        "error": "string",
        "filters": {
            "sourceWhere": "WhereFilter",
            "targetWhere": "WhereFilter",
            "trainingSetWhere": "WhereFilter",
        },
        "id": "string",
        "meta": "ClassificationMeta",
        "settings": "any",
        "status": "string",
        "type": "string",
    },
    "ClassificationMeta": {
        "completed": "string",
        "count": "integer",
        "countFailed": "integer",
        "countSucceeded": "integer",
        "started": "string",
    },
    "ExportCreateRequest": {
        "exclude": ["string"],
        "file_format": "string",
        "id": "string",
        "include": ["string"],
    },
    "GeoCoordinates": {
        "latitude": "number",
        "longitude": "number",
    },
    "GraphQLQueries": ["GraphQLQuery"],
    "GraphQLQuery": {
        "operationName": "string",
        "query": "string",
        "variables": "any",
    },
    "GroupType": "string",
    "IndexUpsertRequest": {
        "algorithm": "string",
        "tokenization": "string",
    },
    "InvertedIndexConfig": {
        "bm25": "BM25Config",
        "cleanupIntervalSeconds": "integer",
        "indexNullState": "boolean",
        "indexPropertyLength": "boolean",
        "indexTimestamps": "boolean",
        "stopwordPresets": {
            "*": ["string"],
        },
        "stopwords": "StopwordConfig",
        "tokenizerUserDict": ["TokenizerUserDictConfig"],
        "usingBlockMaxWAND": "boolean",
    },
    "MultiTenancyConfig": {
        "autoTenantActivation": "boolean",
        "autoTenantCreation": "boolean",
        "enabled": "boolean",
    },
    "MultipleRef": ["SingleRef"],
    "NamespaceCreateRequest": {
        "home_node": "string",
    },
    "NamespaceUpdateRequest": {
        "home_node": "string",
    },
    "NestedProperty": {
        "dataType": ["string"],
        "description": "string",
        "indexFilterable": "boolean",
        "indexRangeFilters": "boolean",
        "indexSearchable": "boolean",
        "name": "string",
        "nestedProperties": ["NestedProperty"],
        "textAnalyzer": "TextAnalyzerConfig",
        "tokenization": "string",
    },
    "Object": {
        "additional": "AdditionalProperties",
        "class": "string",
        "creationTimeUnix": "integer",
        "id": "string",
        "lastUpdateTimeUnix": "integer",
        "properties": "PropertySchema",
        "tenant": "string",
        "vector": "C11yVector",
        "vectorWeights": "VectorWeights",
        "vectors": "Vectors",
    },
    "ObjectTtlConfig": {
        "defaultTtl": "integer",
        "deleteOn": "string",
        "enabled": "boolean",
        "filterExpiredObjects": "boolean",
    },
    "Permission": {
        "action": "string",
        "aliases": {
            "alias": "string",
            "collection": "string",
        },
        "backups": {
            "collection": "string",
        },
        "collections": {
            "collection": "string",
        },
        "data": {
            "collection": "string",
            "object": "string",
            "tenant": "string",
        },
        "groups": {
            "group": "string",
            "groupType": "GroupType",
        },
        "namespaces": {
            "namespace": "string",
        },
        "nodes": {
            "collection": "string",
            "verbosity": "string",
        },
        "replicate": {
            "collection": "string",
            "shard": "string",
        },
        "roles": {
            "role": "string",
            "scope": "string",
        },
        "tenants": {
            "collection": "string",
            "tenant": "string",
        },
        "users": {
            "users": "string",
        },
    },
    "Property": {
        "bucketGeneration": "integer",
        "dataType": ["string"],
        "description": "string",
        "disableDuplicatedReferences": "boolean",
        "indexFilterable": "boolean",
        "indexInverted": "boolean",
        "indexRangeFilters": "boolean",
        "indexSearchable": "boolean",
        "moduleConfig": "any",
        "name": "string",
        "nestedProperties": ["NestedProperty"],
        "searchableBlockmax": "boolean",
        "textAnalyzer": "TextAnalyzerConfig",
        "tokenization": "string",
    },
    "PropertySchema": "any",
    "PropertyTokenizeRequest": {
        "text": "string",
    },
    "ReferenceMetaClassification": {
        "closestLosingDistance": "number",
        "closestOverallDistance": "number",
        "closestWinningDistance": "number",
        "losingCount": "integer",
        "losingDistance": "number",
        "meanLosingDistance": "number",
        "meanWinningDistance": "number",
        "overallCount": "integer",
        "winningCount": "integer",
        "winningDistance": "number",
    },
    "ReplicationAsyncConfig": {
        "diffBatchSize": "integer",
        "diffPerNodeTimeout": "integer",
        "frequency": "integer",
        "frequencyWhilePropagating": "integer",
        "hashtreeHeight": "integer",
        "loggingFrequency": "integer",
        "prePropagationTimeout": "integer",
        "propagationBatchSize": "integer",
        "propagationConcurrency": "integer",
        "propagationDelay": "integer",
        "propagationLimit": "integer",
        "propagationTimeout": "integer",
    },
    "ReplicationConfig": {
        "asyncConfig": "ReplicationAsyncConfig",
        "asyncEnabled": "boolean",
        "deletionStrategy": "string",
        "factor": "integer",
    },
    "ReplicationReplicateForceDeleteRequest": {
        "collection": "string",
        "dryRun": "boolean",
        "id": "string",
        "node": "string",
        "shard": "string",
    },
    "ReplicationReplicateReplicaRequest": {
        "collection": "string",
        "shard": "string",
        "sourceNode": "string",
        "targetNode": "string",
        "type": "string",
    },
    "ReplicationScalePlan": {
        "collection": "string",
        "planId": "string",
        "shardScaleActions": {
            "*": {
                "addNodes": {
                    "*": "string",
                },
                "removeNodes": ["string"],
            },
        },
    },
    "RestoreConfig": {
        "Bucket": "string",
        "CPUPercentage": "integer",
        "Endpoint": "string",
        "Path": "string",
        "rolesOptions": "string",
        "usersOptions": "string",
    },
    "Role": {
        "name": "string",
        "permissions": ["Permission"],
    },
    "SearchNearTextRequest": "any",
    "ShardStatus": {
        "status": "string",
    },
    "SingleRef": {
        "beacon": "string",
        "class": "string",
        "classification": "ReferenceMetaClassification",
        "href": "string",
        "schema": "PropertySchema",
    },
    "StopwordConfig": {
        "additions": ["string"],
        "preset": "string",
        "removals": ["string"],
    },
    "Tenant": {
        "activityStatus": "string",
        "name": "string",
    },
    "TextAnalyzerConfig": {
        "asciiFold": "boolean",
        "asciiFoldIgnore": ["string"],
        "stopwordPreset": "string",
    },
    "TokenizeRequest": {
        "analyzerConfig": "TextAnalyzerConfig",
        "stopwordPresets": {
            "*": ["string"],
        },
        "stopwords": "StopwordConfig",
        "text": "string",
        "tokenization": "string",
    },
    "TokenizerUserDictConfig": {
        "replacements": [{
            "source": "string",
            "target": "string",
        }],
        "tokenizer": "string",
    },
    "UserTypeInput": "string",
    "Vector": "any",
    "VectorConfig": {
        "vectorIndexConfig": "any",
        "vectorIndexType": "string",
        "vectorizer": "any",
    },
    "VectorWeights": "any",
    "Vectors": {
        "*": "Vector",
    },
    "WhereFilter": {
        "operands": ["WhereFilter"],
        "operator": "string",
        "path": ["string"],
        "valueBoolean": "boolean",
        "valueBooleanArray": ["boolean"],
        "valueDate": "string",
        "valueDateArray": ["string"],
        "valueGeoRange": "WhereFilterGeoRange",
        "valueInt": "integer",
        "valueIntArray": ["integer"],
        "valueNumber": "number",
        "valueNumberArray": ["number"],
        "valueString": "string",
        "valueStringArray": ["string"],
        "valueText": "string",
        "valueTextArray": ["string"],
    },
    "WhereFilterGeoRange": {
        "distance": {
            "max": "number",
        },
        "geoCoordinates": "GeoCoordinates",
    },
}
"""Shapes with a name."""
