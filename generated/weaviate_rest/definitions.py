# Made by `weaviate-codegen rest`. Not to be edited: run it again instead.
"""The types of class definitions as dicts."""

from collections.abc import Mapping, Sequence
from typing import Any, Literal, Required, TypedDict

ClassDefinition = TypedDict(
    "ClassDefinition",
    {
        "class": Required[str],
        "description": str,
        "invertedIndexConfig": "InvertedIndexConfig",
        "moduleConfig": Mapping[str, Any],
        "multiTenancyConfig": "MultiTenancyConfig",
        "objectTtlConfig": "ObjectTtlConfig",
        "properties": Sequence["PropertyDefinition | Mapping[Any, Any]"],
        "replicationConfig": "ReplicationConfig",
        "shardingConfig": Mapping[str, Any],
        "vectorConfig": Mapping[str, "VectorConfig"],
        "vectorIndexConfig": Mapping[str, Any],
        "vectorIndexType": str,
        "vectorizer": str,
    },
    total=False,
)

InvertedIndexConfig = TypedDict(
    "InvertedIndexConfig",
    {
        "bm25": "BM25Config",
        "cleanupIntervalSeconds": int,
        "indexNullState": bool,
        "indexPropertyLength": bool,
        "indexTimestamps": bool,
        "stopwordPresets": Mapping[str, Sequence[str]],
        "stopwords": "StopwordConfig",
        "tokenizerUserDict": Sequence["TokenizerUserDictConfig"],
        "usingBlockMaxWAND": bool,
    },
    total=False,
)

MultiTenancyConfig = TypedDict(
    "MultiTenancyConfig",
    {
        "autoTenantActivation": bool,
        "autoTenantCreation": bool,
        "enabled": bool,
    },
    total=False,
)

ObjectTtlConfig = TypedDict(
    "ObjectTtlConfig",
    {
        "defaultTtl": int,
        "deleteOn": str,
        "enabled": bool,
        "filterExpiredObjects": bool,
    },
    total=False,
)

PropertyDefinition = TypedDict(
    "PropertyDefinition",
    {
        "bucketGeneration": int,
        "dataType": Required[Sequence[str]],
        "description": str,
        "disableDuplicatedReferences": bool,
        "indexFilterable": bool,
        "indexInverted": bool,
        "indexRangeFilters": bool,
        "indexSearchable": bool,
        "moduleConfig": Mapping[str, Any],
        "name": Required[str],
        "nestedProperties": Sequence["NestedPropertyDefinition"],
        "searchableBlockmax": bool,
        "textAnalyzer": "TextAnalyzerConfig",
        "tokenization": Literal["field", "gse", "gse_ch", "kagome_ja", "kagome_kr", "lowercase", "trigram", "whitespace", "word"],
    },
    total=False,
)

ReplicationConfig = TypedDict(
    "ReplicationConfig",
    {
        "asyncConfig": "ReplicationAsyncConfig",
        "asyncEnabled": bool,
        "deletionStrategy": Literal["DeleteOnConflict", "NoAutomatedResolution", "TimeBasedResolution"],
        "factor": int,
    },
    total=False,
)

VectorConfig = TypedDict(
    "VectorConfig",
    {
        "vectorIndexConfig": Mapping[str, Any],
        "vectorIndexType": str,
        "vectorizer": Mapping[str, Any],
    },
    total=False,
)

BM25Config = TypedDict(
    "BM25Config",
    {
        "b": float,
        "k1": float,
    },
    total=False,
)

StopwordConfig = TypedDict(
    "StopwordConfig",
    {
        "additions": Sequence[str],
        "preset": str,
        "removals": Sequence[str],
    },
    total=False,
)

TokenizerUserDictConfig = TypedDict(
    "TokenizerUserDictConfig",
    {
        "replacements": Sequence[Mapping[str, Any]],
        "tokenizer": str,
    },
    total=False,
)

NestedPropertyDefinition = TypedDict(
    "NestedPropertyDefinition",
    {
        "dataType": Required[Sequence[str]],
        "description": str,
        "indexFilterable": bool,
        "indexRangeFilters": bool,
        "indexSearchable": bool,
        "name": Required[str],
        "nestedProperties": Sequence["NestedPropertyDefinition"],
        "textAnalyzer": "TextAnalyzerConfig",
        "tokenization": Literal["field", "gse", "gse_ch", "kagome_ja", "kagome_kr", "lowercase", "trigram", "whitespace", "word"],
    },
    total=False,
)

TextAnalyzerConfig = TypedDict(
    "TextAnalyzerConfig",
    {
        "asciiFold": bool,
        "asciiFoldIgnore": Sequence[str],
        "stopwordPreset": str,
    },
    total=False,
)

ReplicationAsyncConfig = TypedDict(
    "ReplicationAsyncConfig",
    {
        "diffBatchSize": int,
        "diffPerNodeTimeout": int,
        "frequency": int,
        "frequencyWhilePropagating": int,
        "hashtreeHeight": int,
        "loggingFrequency": int,
        "prePropagationTimeout": int,
        "propagationBatchSize": int,
        "propagationConcurrency": int,
        "propagationDelay": int,
        "propagationLimit": int,
        "propagationTimeout": int,
    },
    total=False,
)
