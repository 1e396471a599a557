# Made by `weaviate-codegen messages`. Not to be edited: run it again instead.
"""The messages as types. All fields may be left out."""

from collections.abc import Mapping, Sequence
from typing import Any, Literal, TypeAlias, TypedDict

Bool: TypeAlias = bool
Int: TypeAlias = int
Text: TypeAlias = str

Double: TypeAlias = float
"""A number."""

Int64: TypeAlias = int
"""An integer of up to 64 bits."""

Bytes: TypeAlias = bytes
"""Bytes."""

Json: TypeAlias = Mapping[str, Any]
"""Any JSON object."""

BoostDecayCurve: TypeAlias = Literal[
    "DECAY_CURVE_EXPONENTIAL",
    "DECAY_CURVE_GAUSS",
    "DECAY_CURVE_LINEAR",
    "DECAY_CURVE_UNSPECIFIED",
]

BoostPropertyValueModifier: TypeAlias = Literal[
    "PROPERTY_VALUE_MODIFIER_LOG1P",
    "PROPERTY_VALUE_MODIFIER_SQRT",
    "PROPERTY_VALUE_MODIFIER_UNSPECIFIED",
]

CombinationMethod: TypeAlias = Literal[
    "COMBINATION_METHOD_TYPE_AVERAGE",
    "COMBINATION_METHOD_TYPE_MANUAL",
    "COMBINATION_METHOD_TYPE_MIN",
    "COMBINATION_METHOD_TYPE_RELATIVE_SCORE",
    "COMBINATION_METHOD_TYPE_SUM",
    "COMBINATION_METHOD_UNSPECIFIED",
]

ConsistencyLevel: TypeAlias = Literal[
    "CONSISTENCY_LEVEL_ALL",
    "CONSISTENCY_LEVEL_ONE",
    "CONSISTENCY_LEVEL_QUORUM",
    "CONSISTENCY_LEVEL_UNSPECIFIED",
]

FiltersOperator: TypeAlias = Literal[
    "OPERATOR_AND",
    "OPERATOR_CONTAINS_ALL",
    "OPERATOR_CONTAINS_ANY",
    "OPERATOR_CONTAINS_NONE",
    "OPERATOR_EQUAL",
    "OPERATOR_GREATER_THAN",
    "OPERATOR_GREATER_THAN_EQUAL",
    "OPERATOR_IS_NULL",
    "OPERATOR_LESS_THAN",
    "OPERATOR_LESS_THAN_EQUAL",
    "OPERATOR_LIKE",
    "OPERATOR_NOT",
    "OPERATOR_NOT_EQUAL",
    "OPERATOR_OR",
    "OPERATOR_UNSPECIFIED",
    "OPERATOR_WITHIN_GEO_RANGE",
]

GenerativeMetaReasoningEffort: TypeAlias = Literal[
    "REASONING_EFFORT_HIGH",  # since 1.39.3
    "REASONING_EFFORT_LOW",  # since 1.39.3
    "REASONING_EFFORT_MEDIUM",  # since 1.39.3
    "REASONING_EFFORT_MINIMAL",  # since 1.39.3
    "REASONING_EFFORT_NONE",  # since 1.39.3
    "REASONING_EFFORT_UNSPECIFIED",  # since 1.39.3
    "REASONING_EFFORT_XHIGH",  # since 1.39.3
]

GenerativeOpenAIReasoningEffort: TypeAlias = Literal[
    "REASONING_EFFORT_HIGH",
    "REASONING_EFFORT_LOW",
    "REASONING_EFFORT_MEDIUM",
    "REASONING_EFFORT_MINIMAL",
    "REASONING_EFFORT_UNSPECIFIED",
]

GenerativeOpenAIVerbosity: TypeAlias = Literal[
    "VERBOSITY_HIGH",
    "VERBOSITY_LOW",
    "VERBOSITY_MEDIUM",
    "VERBOSITY_UNSPECIFIED",
]

HybridFusionType: TypeAlias = Literal[
    "FUSION_TYPE_RANKED",
    "FUSION_TYPE_RELATIVE_SCORE",
    "FUSION_TYPE_UNSPECIFIED",
]

SearchOperatorOptionsOperator: TypeAlias = Literal[
    "OPERATOR_AND",
    "OPERATOR_AND_CROSS",  # since 1.38.8
    "OPERATOR_OR",
    "OPERATOR_UNSPECIFIED",
]

TenantActivityStatus: TypeAlias = Literal[
    "TENANT_ACTIVITY_STATUS_ACTIVE",
    "TENANT_ACTIVITY_STATUS_COLD",
    "TENANT_ACTIVITY_STATUS_FREEZING",
    "TENANT_ACTIVITY_STATUS_FROZEN",
    "TENANT_ACTIVITY_STATUS_HOT",
    "TENANT_ACTIVITY_STATUS_INACTIVE",
    "TENANT_ACTIVITY_STATUS_OFFLOADED",
    "TENANT_ACTIVITY_STATUS_OFFLOADING",
    "TENANT_ACTIVITY_STATUS_ONLOADING",
    "TENANT_ACTIVITY_STATUS_UNFREEZING",
    "TENANT_ACTIVITY_STATUS_UNSPECIFIED",
]

VectorsVectorType: TypeAlias = Literal[
    "VECTOR_TYPE_MULTI_FP32",
    "VECTOR_TYPE_SINGLE_FP32",
    "VECTOR_TYPE_UNSPECIFIED",
]


class AggregateReply(TypedDict, total=False):
    groupedResults: AggregateReplyGrouped
    singleResult: AggregateReplySingle
    took: Double


class AggregateReplyAggregations(TypedDict, total=False):
    aggregations: Sequence[AggregateReplyAggregationsAggregation]


class AggregateReplyAggregationsAggregation(TypedDict, total=False):
    boolean: AggregateReplyAggregationsAggregationBoolean
    date: AggregateReplyAggregationsAggregationDate
    int: AggregateReplyAggregationsAggregationInteger
    number: AggregateReplyAggregationsAggregationNumber
    property: Text
    reference: AggregateReplyAggregationsAggregationReference
    text: AggregateReplyAggregationsAggregationText


class AggregateReplyAggregationsAggregationBoolean(TypedDict, total=False):
    count: Int64 | None
    percentageFalse: Double | None
    percentageTrue: Double | None
    totalFalse: Int64 | None
    totalTrue: Int64 | None
    type: Text | None


class AggregateReplyAggregationsAggregationDate(TypedDict, total=False):
    count: Int64 | None
    maximum: Text | None
    median: Text | None
    minimum: Text | None
    mode: Text | None
    type: Text | None


class AggregateReplyAggregationsAggregationInteger(TypedDict, total=False):
    count: Int64 | None
    maximum: Int64 | None
    mean: Double | None
    median: Double | None
    minimum: Int64 | None
    mode: Int64 | None
    sum: Int64 | None
    type: Text | None


class AggregateReplyAggregationsAggregationNumber(TypedDict, total=False):
    count: Int64 | None
    maximum: Double | None
    mean: Double | None
    median: Double | None
    minimum: Double | None
    mode: Double | None
    sum: Double | None
    type: Text | None


class AggregateReplyAggregationsAggregationReference(TypedDict, total=False):
    pointingTo: Sequence[Text]
    type: Text | None


class AggregateReplyAggregationsAggregationText(TypedDict, total=False):
    count: Int64 | None
    topOccurences: AggregateReplyAggregationsAggregationTextTopOccurrences | None
    type: Text | None


class AggregateReplyAggregationsAggregationTextTopOccurrences(TypedDict, total=False):
    items: Sequence[AggregateReplyAggregationsAggregationTextTopOccurrencesTopOccurrence]


class AggregateReplyAggregationsAggregationTextTopOccurrencesTopOccurrence(TypedDict, total=False):
    occurs: Int64
    value: Text


class AggregateReplyGroup(TypedDict, total=False):
    aggregations: AggregateReplyAggregations | None
    groupedBy: AggregateReplyGroupGroupedBy | None
    objectsCount: Int64 | None


class AggregateReplyGroupGroupedBy(TypedDict, total=False):
    boolean: Bool
    booleans: BooleanArray
    geo: GeoCoordinatesFilter
    int: Int64
    ints: IntArray
    number: Double
    numbers: NumberArray
    path: Sequence[Text]
    text: Text
    texts: TextArray


class AggregateReplyGrouped(TypedDict, total=False):
    groups: Sequence[AggregateReplyGroup]


class AggregateReplySingle(TypedDict, total=False):
    aggregations: AggregateReplyAggregations | None
    objectsCount: Int64 | None


class AggregateRequest(TypedDict, total=False):
    aggregations: Sequence[AggregateRequestAggregation]
    collection: Text
    filters: Filters
    groupBy: AggregateRequestGroupBy
    hybrid: Hybrid
    limit: Int | None
    nearAudio: NearAudioSearch
    nearDepth: NearDepthSearch
    nearImage: NearImageSearch
    nearImu: NearIMUSearch
    nearObject: NearObject
    nearText: NearTextSearch
    nearThermal: NearThermalSearch
    nearVector: NearVector
    nearVideo: NearVideoSearch
    objectLimit: Int | None
    objectsCount: Bool
    tenant: Text


class AggregateRequestAggregation(TypedDict, total=False):
    boolean: AggregateRequestAggregationBoolean
    date: AggregateRequestAggregationDate
    int: AggregateRequestAggregationInteger
    number: AggregateRequestAggregationNumber
    property: Text
    reference: AggregateRequestAggregationReference
    text: AggregateRequestAggregationText


class AggregateRequestAggregationBoolean(TypedDict, total=False):
    count: Bool
    percentageFalse: Bool
    percentageTrue: Bool
    totalFalse: Bool
    totalTrue: Bool
    type: Bool


class AggregateRequestAggregationDate(TypedDict, total=False):
    count: Bool
    maximum: Bool
    median: Bool
    minimum: Bool
    mode: Bool
    type: Bool


class AggregateRequestAggregationInteger(TypedDict, total=False):
    count: Bool
    maximum: Bool
    mean: Bool
    median: Bool
    minimum: Bool
    mode: Bool
    sum: Bool
    type: Bool


class AggregateRequestAggregationNumber(TypedDict, total=False):
    count: Bool
    maximum: Bool
    mean: Bool
    median: Bool
    minimum: Bool
    mode: Bool
    sum: Bool
    type: Bool


class AggregateRequestAggregationReference(TypedDict, total=False):
    pointingTo: Bool
    type: Bool


class AggregateRequestAggregationText(TypedDict, total=False):
    count: Bool
    topOccurences: Bool
    topOccurencesLimit: Int | None
    type: Bool


class AggregateRequestGroupBy(TypedDict, total=False):
    collection: Text
    property: Text


class BM25(TypedDict, total=False):
    properties: Sequence[Text]
    query: Text
    searchOperator: SearchOperatorOptions


class BatchDeleteObject(TypedDict, total=False):
    error: Text | None
    successful: Bool
    uuid: Bytes


class BatchDeleteReply(TypedDict, total=False):
    failed: Int64
    limit: Int64 | None  # since 1.39.7
    matches: Int64
    objects: Sequence[BatchDeleteObject]
    successful: Int64
    took: Double


class BatchDeleteRequest(TypedDict, total=False):
    collection: Text
    consistencyLevel: ConsistencyLevel | None
    dryRun: Bool
    filters: Filters
    tenant: Text | None
    verbose: Bool


class BatchObject(TypedDict, total=False):
    collection: Text
    properties: BatchObjectProperties
    tenant: Text
    uuid: Text
    vector: Sequence[Double]
    vectorBytes: Bytes
    vectors: Sequence[Vectors]


class BatchObjectMultiTargetRefProps(TypedDict, total=False):
    propName: Text
    targetCollection: Text
    uuids: Sequence[Text]


class BatchObjectProperties(TypedDict, total=False):
    booleanArrayProperties: Sequence[BooleanArrayProperties]
    emptyListProps: Sequence[Text]
    intArrayProperties: Sequence[IntArrayProperties]
    multiTargetRefProps: Sequence[BatchObjectMultiTargetRefProps]
    nonRefProperties: Json
    numberArrayProperties: Sequence[NumberArrayProperties]
    objectArrayProperties: Sequence[ObjectArrayProperties]
    objectProperties: Sequence[ObjectProperties]
    singleTargetRefProps: Sequence[BatchObjectSingleTargetRefProps]
    textArrayProperties: Sequence[TextArrayProperties]


class BatchObjectSingleTargetRefProps(TypedDict, total=False):
    propName: Text
    uuids: Sequence[Text]


class BatchObjectsReply(TypedDict, total=False):
    errors: Sequence[BatchObjectsReplyBatchError]
    took: Double


class BatchObjectsReplyBatchError(TypedDict, total=False):
    error: Text
    index: Int


class BatchObjectsRequest(TypedDict, total=False):
    consistencyLevel: ConsistencyLevel | None
    objects: Sequence[BatchObject]


class BatchReference(TypedDict, total=False):
    fromCollection: Text
    fromUuid: Text
    name: Text
    tenant: Text
    toCollection: Text | None
    toUuid: Text


class BatchReferencesReply(TypedDict, total=False):
    errors: Sequence[BatchReferencesReplyBatchError]
    took: Double


class BatchReferencesReplyBatchError(TypedDict, total=False):
    error: Text
    index: Int


class BatchReferencesRequest(TypedDict, total=False):
    consistencyLevel: ConsistencyLevel | None
    references: Sequence[BatchReference]


class BatchStreamReply(TypedDict, total=False):
    acks: BatchStreamReplyAcks
    backoff: BatchStreamReplyBackoff
    outOfMemory: BatchStreamReplyOutOfMemory
    results: BatchStreamReplyResults
    shuttingDown: BatchStreamReplyShuttingDown
    started: BatchStreamReplyStarted


class BatchStreamReplyAcks(TypedDict, total=False):
    beacons: Sequence[Text]
    uuids: Sequence[Text]


class BatchStreamReplyBackoff(TypedDict, total=False):
    batchSize: Int


class BatchStreamReplyOutOfMemory(TypedDict, total=False):
    beacons: Sequence[Text]
    uuids: Sequence[Text]
    waitTime: Int


class BatchStreamReplyResults(TypedDict, total=False):
    errors: Sequence[BatchStreamReplyResultsError]
    successes: Sequence[BatchStreamReplyResultsSuccess]


class BatchStreamReplyResultsError(TypedDict, total=False):
    beacon: Text
    error: Text
    uuid: Text


class BatchStreamReplyResultsSuccess(TypedDict, total=False):
    beacon: Text
    uuid: Text


class BatchStreamReplyShuttingDown(TypedDict, total=False):
    pass


class BatchStreamReplyStarted(TypedDict, total=False):
    pass


class BatchStreamRequest(TypedDict, total=False):
    data: BatchStreamRequestData
    start: BatchStreamRequestStart
    stop: BatchStreamRequestStop


class BatchStreamRequestData(TypedDict, total=False):
    objects: BatchStreamRequestDataObjects
    references: BatchStreamRequestDataReferences


class BatchStreamRequestDataObjects(TypedDict, total=False):
    values: Sequence[BatchObject]


class BatchStreamRequestDataReferences(TypedDict, total=False):
    values: Sequence[BatchReference]


class BatchStreamRequestStart(TypedDict, total=False):
    consistencyLevel: ConsistencyLevel | None


class BatchStreamRequestStop(TypedDict, total=False):
    pass


class BoolValues(TypedDict, total=False):
    values: Sequence[Bool]


class BooleanArray(TypedDict, total=False):
    values: Sequence[Bool]


class BooleanArrayProperties(TypedDict, total=False):
    propName: Text
    values: Sequence[Bool]


class Boost(TypedDict, total=False):
    conditions: Sequence[BoostCondition]
    depth: Int | None
    weight: Double | None


class BoostCondition(TypedDict, total=False):
    filter: Filters
    numericDecay: BoostNumericDecayFunction
    propertyValue: BoostPropertyValueFunction
    timeDecay: BoostTimeDecayFunction
    weight: Double | None


class BoostNumericDecayFunction(TypedDict, total=False):
    curve: BoostDecayCurve | None
    decayValue: Double | None
    offset: Double | None
    origin: Double
    property: Text
    scale: Double


class BoostPropertyValueFunction(TypedDict, total=False):
    modifier: BoostPropertyValueModifier | None
    property: Text


class BoostTimeDecayFunction(TypedDict, total=False):
    curve: BoostDecayCurve | None
    decayValue: Double | None
    offset: Text | None
    origin: Text
    property: Text
    scale: Text


class DateValues(TypedDict, total=False):
    values: Sequence[Text]


class FilterReferenceCount(TypedDict, total=False):
    on: Text


class FilterReferenceMultiTarget(TypedDict, total=False):
    on: Text
    target: FilterTarget
    targetCollection: Text


class FilterReferenceSingleTarget(TypedDict, total=False):
    on: Text
    target: FilterTarget


class FilterTarget(TypedDict, total=False):
    count: FilterReferenceCount
    multiTarget: FilterReferenceMultiTarget
    property: Text
    singleTarget: FilterReferenceSingleTarget


class Filters(TypedDict, total=False):
    filters: Sequence[Filters]
    on: Sequence[Text]
    operator: FiltersOperator
    target: FilterTarget
    valueBoolean: Bool
    valueBooleanArray: BooleanArray
    valueGeo: GeoCoordinatesFilter
    valueInt: Int64
    valueIntArray: IntArray
    valueNumber: Double
    valueNumberArray: NumberArray
    valueText: Text
    valueTextArray: TextArray


class GenerativeAWS(TypedDict, total=False):
    endpoint: Text | None
    imageProperties: TextArray
    images: TextArray
    maxTokens: Int64 | None
    model: Text | None
    region: Text | None
    service: Text | None
    stopSequences: TextArray
    targetModel: Text | None
    targetVariant: Text | None
    temperature: Double | None


class GenerativeAWSMetadata(TypedDict, total=False):
    pass


class GenerativeAnthropic(TypedDict, total=False):
    baseUrl: Text | None
    imageProperties: TextArray
    images: TextArray
    maxTokens: Int64 | None
    model: Text | None
    stopSequences: TextArray
    temperature: Double | None
    topK: Int64 | None
    topP: Double | None


class GenerativeAnthropicMetadata(TypedDict, total=False):
    usage: GenerativeAnthropicMetadataUsage | None


class GenerativeAnthropicMetadataUsage(TypedDict, total=False):
    inputTokens: Int64
    outputTokens: Int64


class GenerativeAnyscale(TypedDict, total=False):
    baseUrl: Text | None
    model: Text | None
    temperature: Double | None


class GenerativeAnyscaleMetadata(TypedDict, total=False):
    pass


class GenerativeCohere(TypedDict, total=False):
    baseUrl: Text | None
    frequencyPenalty: Double | None
    imageProperties: TextArray
    images: TextArray
    k: Int64 | None
    maxTokens: Int64 | None
    model: Text | None
    p: Double | None
    presencePenalty: Double | None
    stopSequences: TextArray
    temperature: Double | None


class GenerativeCohereMetadata(TypedDict, total=False):
    apiVersion: GenerativeCohereMetadataApiVersion | None
    billedUnits: GenerativeCohereMetadataBilledUnits | None
    tokens: GenerativeCohereMetadataTokens | None
    warnings: TextArray | None


class GenerativeCohereMetadataApiVersion(TypedDict, total=False):
    isDeprecated: Bool | None
    isExperimental: Bool | None
    version: Text | None


class GenerativeCohereMetadataBilledUnits(TypedDict, total=False):
    classifications: Double | None
    inputTokens: Double | None
    outputTokens: Double | None
    searchUnits: Double | None


class GenerativeCohereMetadataTokens(TypedDict, total=False):
    inputTokens: Double | None
    outputTokens: Double | None


class GenerativeContextualAI(TypedDict, total=False):
    avoidCommentary: Bool | None
    knowledge: TextArray
    maxNewTokens: Int64 | None
    model: Text | None
    systemPrompt: Text | None
    temperature: Double | None
    topP: Double | None


class GenerativeDatabricks(TypedDict, total=False):
    endpoint: Text | None
    frequencyPenalty: Double | None
    logProbs: Bool | None
    maxTokens: Int64 | None
    model: Text | None
    n: Int64 | None
    presencePenalty: Double | None
    stop: TextArray
    temperature: Double | None
    topLogProbs: Int64 | None
    topP: Double | None


class GenerativeDatabricksMetadata(TypedDict, total=False):
    usage: GenerativeDatabricksMetadataUsage | None


class GenerativeDatabricksMetadataUsage(TypedDict, total=False):
    completionTokens: Int64 | None
    promptTokens: Int64 | None
    totalTokens: Int64 | None


class GenerativeDebug(TypedDict, total=False):
    fullPrompt: Text | None


class GenerativeDeepseek(TypedDict, total=False):
    baseUrl: Text | None
    frequencyPenalty: Double | None
    maxTokens: Int64 | None
    model: Text | None
    presencePenalty: Double | None
    stop: TextArray
    temperature: Double | None
    topP: Double | None


class GenerativeDeepseekMetadata(TypedDict, total=False):
    usage: GenerativeDeepseekMetadataUsage | None


class GenerativeDeepseekMetadataUsage(TypedDict, total=False):
    completionTokens: Int64 | None
    promptTokens: Int64 | None
    totalTokens: Int64 | None


class GenerativeDigitalOcean(TypedDict, total=False):
    baseUrl: Text | None  # since 1.39.2
    frequencyPenalty: Double | None  # since 1.39.2
    maxTokens: Int64 | None  # since 1.39.2
    model: Text | None  # since 1.39.2
    presencePenalty: Double | None  # since 1.39.2
    stop: TextArray  # since 1.39.2
    temperature: Double | None  # since 1.39.2
    topP: Double | None  # since 1.39.2


class GenerativeDigitalOceanMetadata(TypedDict, total=False):
    usage: GenerativeDigitalOceanMetadataUsage | None  # since 1.39.2


class GenerativeDigitalOceanMetadataUsage(TypedDict, total=False):
    completionTokens: Int64 | None  # since 1.39.2
    promptTokens: Int64 | None  # since 1.39.2
    totalTokens: Int64 | None  # since 1.39.2


class GenerativeDummy(TypedDict, total=False):
    pass


class GenerativeDummyMetadata(TypedDict, total=False):
    pass


class GenerativeFriendliAI(TypedDict, total=False):
    baseUrl: Text | None
    maxTokens: Int64 | None
    model: Text | None
    n: Int64 | None
    temperature: Double | None
    topP: Double | None


class GenerativeFriendliAIMetadata(TypedDict, total=False):
    usage: GenerativeFriendliAIMetadataUsage | None


class GenerativeFriendliAIMetadataUsage(TypedDict, total=False):
    completionTokens: Int64 | None
    promptTokens: Int64 | None
    totalTokens: Int64 | None


class GenerativeGoogle(TypedDict, total=False):
    apiEndpoint: Text | None
    endpointId: Text | None
    frequencyPenalty: Double | None
    imageProperties: TextArray
    images: TextArray
    location: Text | None
    maxTokens: Int64 | None
    model: Text | None
    presencePenalty: Double | None
    projectId: Text | None
    region: Text | None
    stopSequences: TextArray
    temperature: Double | None
    topK: Int64 | None
    topP: Double | None


class GenerativeGoogleMetadata(TypedDict, total=False):
    metadata: GenerativeGoogleMetadataMetadata | None
    usageMetadata: GenerativeGoogleMetadataUsageMetadata | None


class GenerativeGoogleMetadataMetadata(TypedDict, total=False):
    tokenMetadata: GenerativeGoogleMetadataTokenMetadata | None


class GenerativeGoogleMetadataTokenCount(TypedDict, total=False):
    totalBillableCharacters: Int64 | None
    totalTokens: Int64 | None


class GenerativeGoogleMetadataTokenMetadata(TypedDict, total=False):
    inputTokenCount: GenerativeGoogleMetadataTokenCount | None
    outputTokenCount: GenerativeGoogleMetadataTokenCount | None


class GenerativeGoogleMetadataUsageMetadata(TypedDict, total=False):
    candidatesTokenCount: Int64 | None
    promptTokenCount: Int64 | None
    totalTokenCount: Int64 | None


class GenerativeMeta(TypedDict, total=False):
    baseUrl: Text | None  # since 1.39.3
    frequencyPenalty: Double | None  # since 1.39.3
    imageProperties: TextArray  # since 1.39.3
    images: TextArray  # since 1.39.3
    maxTokens: Int64 | None  # since 1.39.3
    model: Text | None  # since 1.39.3
    presencePenalty: Double | None  # since 1.39.3
    reasoningEffort: GenerativeMetaReasoningEffort | None  # since 1.39.3
    temperature: Double | None  # since 1.39.3
    topP: Double | None  # since 1.39.3


class GenerativeMetaMetadata(TypedDict, total=False):
    usage: GenerativeMetaMetadataUsage | None  # since 1.39.3


class GenerativeMetaMetadataUsage(TypedDict, total=False):
    completionTokens: Int64 | None  # since 1.39.3
    promptTokens: Int64 | None  # since 1.39.3
    totalTokens: Int64 | None  # since 1.39.3


class GenerativeMetadata(TypedDict, total=False):
    anthropic: GenerativeAnthropicMetadata
    anyscale: GenerativeAnyscaleMetadata
    aws: GenerativeAWSMetadata
    cohere: GenerativeCohereMetadata
    databricks: GenerativeDatabricksMetadata
    deepseek: GenerativeDeepseekMetadata
    digitalocean: GenerativeDigitalOceanMetadata  # since 1.39.2
    dummy: GenerativeDummyMetadata
    friendliai: GenerativeFriendliAIMetadata
    google: GenerativeGoogleMetadata
    meta: GenerativeMetaMetadata  # since 1.39.3
    mistral: GenerativeMistralMetadata
    nvidia: GenerativeNvidiaMetadata
    ollama: GenerativeOllamaMetadata
    openai: GenerativeOpenAIMetadata
    xai: GenerativeXAIMetadata


class GenerativeMistral(TypedDict, total=False):
    baseUrl: Text | None
    maxTokens: Int64 | None
    model: Text | None
    temperature: Double | None
    topP: Double | None


class GenerativeMistralMetadata(TypedDict, total=False):
    usage: GenerativeMistralMetadataUsage | None


class GenerativeMistralMetadataUsage(TypedDict, total=False):
    completionTokens: Int64 | None
    promptTokens: Int64 | None
    totalTokens: Int64 | None


class GenerativeNvidia(TypedDict, total=False):
    baseUrl: Text | None
    maxTokens: Int64 | None
    model: Text | None
    temperature: Double | None
    topP: Double | None


class GenerativeNvidiaMetadata(TypedDict, total=False):
    usage: GenerativeNvidiaMetadataUsage | None


class GenerativeNvidiaMetadataUsage(TypedDict, total=False):
    completionTokens: Int64 | None
    promptTokens: Int64 | None
    totalTokens: Int64 | None


class GenerativeOllama(TypedDict, total=False):
    apiEndpoint: Text | None
    imageProperties: TextArray
    images: TextArray
    model: Text | None
    temperature: Double | None


class GenerativeOllamaMetadata(TypedDict, total=False):
    pass


class GenerativeOpenAI(TypedDict, total=False):
    apiVersion: Text | None
    baseUrl: Text | None
    deploymentId: Text | None
    frequencyPenalty: Double | None
    imageProperties: TextArray
    images: TextArray
    isAzure: Bool | None
    maxTokens: Int64 | None
    model: Text | None
    n: Int64 | None
    presencePenalty: Double | None
    reasoningEffort: GenerativeOpenAIReasoningEffort | None
    resourceName: Text | None
    stop: TextArray
    temperature: Double | None
    topP: Double | None
    verbosity: GenerativeOpenAIVerbosity | None


class GenerativeOpenAIMetadata(TypedDict, total=False):
    usage: GenerativeOpenAIMetadataUsage | None


class GenerativeOpenAIMetadataUsage(TypedDict, total=False):
    completionTokens: Int64 | None
    promptTokens: Int64 | None
    totalTokens: Int64 | None


class GenerativeProvider(TypedDict, total=False):
    anthropic: GenerativeAnthropic
    anyscale: GenerativeAnyscale
    aws: GenerativeAWS
    cohere: GenerativeCohere
    contextualai: GenerativeContextualAI
    databricks: GenerativeDatabricks
    deepseek: GenerativeDeepseek
    digitalocean: GenerativeDigitalOcean  # since 1.39.2
    dummy: GenerativeDummy
    friendliai: GenerativeFriendliAI
    google: GenerativeGoogle
    meta: GenerativeMeta  # since 1.39.3
    mistral: GenerativeMistral
    nvidia: GenerativeNvidia
    ollama: GenerativeOllama
    openai: GenerativeOpenAI
    returnMetadata: Bool
    xai: GenerativeXAI


class GenerativeReply(TypedDict, total=False):
    debug: GenerativeDebug | None
    metadata: GenerativeMetadata | None
    result: Text


class GenerativeResult(TypedDict, total=False):
    values: Sequence[GenerativeReply]


class GenerativeSearch(TypedDict, total=False):
    grouped: GenerativeSearchGrouped
    groupedProperties: Sequence[Text]
    groupedResponseTask: Text
    single: GenerativeSearchSingle
    singleResponsePrompt: Text


class GenerativeSearchGrouped(TypedDict, total=False):
    debug: Bool
    properties: TextArray
    queries: Sequence[GenerativeProvider]
    task: Text


class GenerativeSearchSingle(TypedDict, total=False):
    debug: Bool
    prompt: Text
    queries: Sequence[GenerativeProvider]


class GenerativeXAI(TypedDict, total=False):
    baseUrl: Text | None
    imageProperties: TextArray
    images: TextArray
    maxTokens: Int64 | None
    model: Text | None
    temperature: Double | None
    topP: Double | None


class GenerativeXAIMetadata(TypedDict, total=False):
    usage: GenerativeXAIMetadataUsage | None


class GenerativeXAIMetadataUsage(TypedDict, total=False):
    completionTokens: Int64 | None
    promptTokens: Int64 | None
    totalTokens: Int64 | None


class GeoCoordinate(TypedDict, total=False):
    latitude: Double
    longitude: Double


class GeoCoordinatesFilter(TypedDict, total=False):
    distance: Double
    latitude: Double
    longitude: Double


class GroupBy(TypedDict, total=False):
    numberOfGroups: Int
    objectsPerGroup: Int
    path: Sequence[Text]


class GroupByResult(TypedDict, total=False):
    generative: GenerativeReply | None
    generativeResult: GenerativeResult | None
    maxDistance: Double
    minDistance: Double
    name: Text
    numberOfObjects: Int64
    objects: Sequence[SearchResult]
    rerank: RerankReply | None


class Hybrid(TypedDict, total=False):
    alpha: Double
    alphaParam: Double | None
    bm25SearchOperator: SearchOperatorOptions
    fusionType: HybridFusionType
    nearText: NearTextSearch
    nearVector: NearVector
    properties: Sequence[Text]
    query: Text
    selection: Selection
    targetVectors: Sequence[Text]
    targets: Targets
    useAlphaParam: Bool
    vector: Sequence[Double]
    vectorBytes: Bytes
    vectorDistance: Double
    vectors: Sequence[Vectors]


class IntArray(TypedDict, total=False):
    values: Sequence[Int64]


class IntArrayProperties(TypedDict, total=False):
    propName: Text
    values: Sequence[Int64]


class IntValues(TypedDict, total=False):
    values: Bytes


class ListValue(TypedDict, total=False):
    boolValues: BoolValues
    dateValues: DateValues
    intValues: IntValues
    numberValues: NumberValues
    objectValues: ObjectValues
    textValues: TextValues
    uuidValues: UuidValues


class MetadataRequest(TypedDict, total=False):
    certainty: Bool
    creationTimeUnix: Bool
    distance: Bool
    explainScore: Bool
    isConsistent: Bool
    lastUpdateTimeUnix: Bool
    queryProfile: Bool
    score: Bool
    uuid: Bool
    vector: Bool
    vectors: Sequence[Text]


class MetadataResult(TypedDict, total=False):
    certainty: Double
    certaintyPresent: Bool
    creationTimeUnix: Int64
    creationTimeUnixPresent: Bool
    distance: Double
    distancePresent: Bool
    explainScore: Text
    explainScorePresent: Bool
    generative: Text
    generativePresent: Bool
    id: Text
    idAsBytes: Bytes
    isConsistent: Bool | None
    isConsistentPresent: Bool
    lastUpdateTimeUnix: Int64
    lastUpdateTimeUnixPresent: Bool
    rerankScore: Double
    rerankScorePresent: Bool
    score: Double
    scorePresent: Bool
    vector: Sequence[Double]
    vectorBytes: Bytes
    vectors: Sequence[Vectors]


class NearAudioSearch(TypedDict, total=False):
    audio: Text
    certainty: Double | None
    distance: Double | None
    selection: Selection
    targetVectors: Sequence[Text]
    targets: Targets


class NearDepthSearch(TypedDict, total=False):
    certainty: Double | None
    depth: Text
    distance: Double | None
    selection: Selection
    targetVectors: Sequence[Text]
    targets: Targets


class NearIMUSearch(TypedDict, total=False):
    certainty: Double | None
    distance: Double | None
    imu: Text
    selection: Selection
    targetVectors: Sequence[Text]
    targets: Targets


class NearImageSearch(TypedDict, total=False):
    certainty: Double | None
    distance: Double | None
    image: Text
    selection: Selection
    targetVectors: Sequence[Text]
    targets: Targets


class NearObject(TypedDict, total=False):
    certainty: Double | None
    distance: Double | None
    id: Text
    selection: Selection
    targetVectors: Sequence[Text]
    targets: Targets


class NearTextSearch(TypedDict, total=False):
    certainty: Double | None
    distance: Double | None
    moveAway: NearTextSearchMove
    moveTo: NearTextSearchMove
    query: Sequence[Text]
    selection: Selection
    targetVectors: Sequence[Text]
    targets: Targets


class NearTextSearchMove(TypedDict, total=False):
    concepts: Sequence[Text]
    force: Double
    uuids: Sequence[Text]


class NearThermalSearch(TypedDict, total=False):
    certainty: Double | None
    distance: Double | None
    selection: Selection
    targetVectors: Sequence[Text]
    targets: Targets
    thermal: Text


class NearVector(TypedDict, total=False):
    certainty: Double | None
    distance: Double | None
    selection: Selection
    targetVectors: Sequence[Text]
    targets: Targets
    vector: Sequence[Double]
    vectorBytes: Bytes
    vectorForTargets: Sequence[VectorForTarget]
    vectorPerTarget: Mapping[Text, Bytes]
    vectors: Sequence[Vectors]


class NearVideoSearch(TypedDict, total=False):
    certainty: Double | None
    distance: Double | None
    selection: Selection
    targetVectors: Sequence[Text]
    targets: Targets
    video: Text


class NumberArray(TypedDict, total=False):
    values: Sequence[Double]


class NumberArrayProperties(TypedDict, total=False):
    propName: Text
    values: Sequence[Double]
    valuesBytes: Bytes


class NumberValues(TypedDict, total=False):
    values: Bytes


class ObjectArrayProperties(TypedDict, total=False):
    propName: Text
    values: Sequence[ObjectPropertiesValue]


class ObjectProperties(TypedDict, total=False):
    propName: Text
    value: ObjectPropertiesValue


class ObjectPropertiesRequest(TypedDict, total=False):
    objectProperties: Sequence[ObjectPropertiesRequest]
    primitiveProperties: Sequence[Text]
    propName: Text


class ObjectPropertiesValue(TypedDict, total=False):
    booleanArrayProperties: Sequence[BooleanArrayProperties]
    emptyListProps: Sequence[Text]
    intArrayProperties: Sequence[IntArrayProperties]
    nonRefProperties: Json
    numberArrayProperties: Sequence[NumberArrayProperties]
    objectArrayProperties: Sequence[ObjectArrayProperties]
    objectProperties: Sequence[ObjectProperties]
    textArrayProperties: Sequence[TextArrayProperties]


class ObjectValues(TypedDict, total=False):
    values: Sequence[Properties]


class PhoneNumber(TypedDict, total=False):
    countryCode: Int64
    defaultCountry: Text
    input: Text
    internationalFormatted: Text
    national: Int64
    nationalFormatted: Text
    valid: Bool


class Properties(TypedDict, total=False):
    fields: Mapping[Text, Value]


class PropertiesRequest(TypedDict, total=False):
    nonRefProperties: Sequence[Text]
    objectProperties: Sequence[ObjectPropertiesRequest]
    refProperties: Sequence[RefPropertiesRequest]
    returnAllNonrefProperties: Bool


class PropertiesResult(TypedDict, total=False):
    metadata: MetadataResult | None
    nonRefProps: Properties | None
    refProps: Sequence[RefPropertiesResult]
    refPropsRequested: Bool
    targetCollection: Text


class QueryProfile(TypedDict, total=False):
    shards: Sequence[QueryProfileShardProfile]


class QueryProfileSearchProfile(TypedDict, total=False):
    details: Mapping[Text, Text]


class QueryProfileShardProfile(TypedDict, total=False):
    name: Text
    node: Text
    searches: Mapping[Text, QueryProfileSearchProfile]


class RefPropertiesRequest(TypedDict, total=False):
    metadata: MetadataRequest
    properties: PropertiesRequest
    referenceProperty: Text
    targetCollection: Text


class RefPropertiesResult(TypedDict, total=False):
    propName: Text
    properties: Sequence[PropertiesResult]


class Rerank(TypedDict, total=False):
    property: Text
    query: Text | None


class RerankReply(TypedDict, total=False):
    score: Double


class SearchOperatorOptions(TypedDict, total=False):
    minimumOrTokensMatch: Int | None
    operator: SearchOperatorOptionsOperator


class SearchReply(TypedDict, total=False):
    generativeGroupedResult: Text | None
    generativeGroupedResults: GenerativeResult | None
    groupByResults: Sequence[GroupByResult]
    queryProfile: QueryProfile | None
    results: Sequence[SearchResult]
    took: Double


class SearchRequest(TypedDict, total=False):
    after: Text
    autocut: Int
    bm25Search: BM25
    boost: Boost
    collection: Text
    consistencyLevel: ConsistencyLevel | None
    filters: Filters
    generative: GenerativeSearch
    groupBy: GroupBy
    hybridSearch: Hybrid
    limit: Int
    metadata: MetadataRequest
    nearAudio: NearAudioSearch
    nearDepth: NearDepthSearch
    nearImage: NearImageSearch
    nearImu: NearIMUSearch
    nearObject: NearObject
    nearText: NearTextSearch
    nearThermal: NearThermalSearch
    nearVector: NearVector
    nearVideo: NearVideoSearch
    offset: Int
    properties: PropertiesRequest
    rerank: Rerank
    sortBy: Sequence[SortBy]
    tenant: Text
    uses123Api: Bool
    uses125Api: Bool
    uses127Api: Bool


class SearchResult(TypedDict, total=False):
    generative: GenerativeResult | None
    metadata: MetadataResult | None
    properties: PropertiesResult | None


class Selection(TypedDict, total=False):
    mmr: SelectionMMR


class SelectionMMR(TypedDict, total=False):
    balance: Double | None
    limit: Int | None


class SortBy(TypedDict, total=False):
    ascending: Bool
    path: Sequence[Text]


class Targets(TypedDict, total=False):
    combination: CombinationMethod
    targetVectors: Sequence[Text]
    weightsForTargets: Sequence[WeightsForTarget]


class Tenant(TypedDict, total=False):
    activityStatus: TenantActivityStatus
    name: Text


class TenantNames(TypedDict, total=False):
    values: Sequence[Text]


class TenantsGetReply(TypedDict, total=False):
    tenants: Sequence[Tenant]
    took: Double


class TenantsGetRequest(TypedDict, total=False):
    collection: Text
    names: TenantNames


class TextArray(TypedDict, total=False):
    values: Sequence[Text]


class TextArrayProperties(TypedDict, total=False):
    propName: Text
    values: Sequence[Text]


class TextValues(TypedDict, total=False):
    values: Sequence[Text]


class UuidValues(TypedDict, total=False):
    values: Sequence[Text]


class Value(TypedDict, total=False):
    blobValue: Text
    boolValue: Bool
    dateValue: Text
    geoValue: GeoCoordinate
    intValue: Int64
    listValue: ListValue
    nullValue: None
    numberValue: Double
    objectValue: Properties
    phoneValue: PhoneNumber
    textValue: Text
    uuidValue: Text


class VectorForTarget(TypedDict, total=False):
    name: Text
    vectorBytes: Bytes
    vectors: Sequence[Vectors]


class Vectors(TypedDict, total=False):
    index: Int64
    name: Text
    type: VectorsVectorType
    vectorBytes: Bytes


class WeightsForTarget(TypedDict, total=False):
    target: Text
    weight: Double
