"""Schemas for the settings of vector indexes, shards and modules, which the OpenAPI document leaves untyped.

They follow https://github.com/weaviate/weaviate/tree/v1.41.3/entities/vectorindex and the file `class_settings.go` of
each module.
"""

from copy import deepcopy
from typing import Any

Json = dict[str, Any]

_VECTORIZERS = {
    "img2vec": "neural",
    "multi2multivec": "jinaai weaviate",
    "multi2vec": "aws bind clip cohere google jinaai nvidia palm twelvelabs voyageai",
    "ref2vec": "centroid",
    "text2colbert": "jinaai",
    "text2multivec": "jinaai",
    "text2vec": "aws bigram cohere contextionary databricks digitalocean google gpt4all huggingface jinaai mistral "
    "model2vec morph nvidia octoai ollama openai palm transformers voyageai weaviate",
}
_OTHER_MODULES = {
    "generative": "anthropic anyscale aws cohere contextualai databricks deepseek digitalocean friendliai google "
    "meta mistral nvidia octoai ollama openai palm xai",
    "ner": "transformers",
    "qna": "openai transformers",
    "reranker": "cohere contextualai digitalocean jinaai nvidia openai transformers typesafeai voyageai",
    "sum": "transformers",
    "text": "spellcheck",
}
_PROVIDER = (
    "apiEndpoint apiVersion baseURL deploymentId endpoint location model modelId projectId region resourceName "
    "service targetModel targetVariant instruction"
)


def with_open_settings(schemas: Json) -> Json:
    """Return a copy of a document's schemas in which index, sharding and module settings have types."""
    result = deepcopy(schemas) | _index_schemas() | _module_schemas()
    index = {"vectorIndexConfig": _ref("VectorIndexConfig"), "vectorIndexType": _enum("dynamic flat hfresh hnsw")}
    filled: dict[str, Json] = {
        "Class": index
        | {
            "moduleConfig": _ref("ModuleConfig"),
            "shardingConfig": _ref("ShardingConfig"),
            "vectorizer": _enum(" ".join(["none", *_modules(_VECTORIZERS)])),
        },
        "Meta": {"modules": {"additionalProperties": {"type": "object"}}},
        "Property": {"moduleConfig": _ref("PropertyModuleConfig")},
        "VectorConfig": index | {"vectorizer": _ref("VectorizerConfig")},
    }
    for name, properties in filled.items():
        result.get(name, {}).get("properties", {}).update(properties)
    return result


def _index_schemas() -> Json:
    return {
        "VectorIndexConfig": _object(
            boolean="skip skipDefaultQuantization trackDefaultQuantization",
            integer="cleanupIntervalSeconds dynamicEfFactor dynamicEfMax dynamicEfMin ef efConstruction "
            "flatSearchCutoff maxConnections maxPostingSizeKB replicas searchProbe threshold vectorCacheMaxObjects",
            distance=_enum("cosine dot hamming l2-squared manhattan"),
            filterStrategy=_enum("acorn pathseer sweeping"),
            multivector=_ref("MultivectorConfig"),
            **dict.fromkeys(("flat", "hnsw"), _ref("VectorIndexConfig")),
            **dict.fromkeys(("bq", "pq", "rq", "sq"), _ref("CompressionConfig")),
        ),
        "CompressionConfig": _object(
            boolean="bitCompression cache centering enabled",
            integer="bits centroids rescoreLimit segments trainingLimit",
            number="rescoreFactor",
            encoder=_ref("EncoderConfig"),
        ),
        "EncoderConfig": _object(distribution=_enum("log-normal normal"), type=_enum("kmeans tile")),
        "MultivectorConfig": _object(boolean="enabled", string="aggregation", muvera=_ref("MuveraConfig")),
        "MuveraConfig": _object(boolean="enabled", integer="dprojections ksim repetitions"),
        "ShardingConfig": _object(
            integer="actualCount actualVirtualCount desiredCount desiredVirtualCount virtualPerPhysical",
            string="function key strategy",
        ),
    }


def _module_schemas() -> Json:
    vectorizers = dict.fromkeys(["none", *_modules(_VECTORIZERS)], _ref("VectorizerSettings"))
    return {
        "ModuleConfig": _object(**vectorizers, **dict.fromkeys(_modules(_OTHER_MODULES), _ref("ModuleSettings"))),
        "VectorizerConfig": _object(**vectorizers),
        "PropertyModuleConfig": _object(**dict.fromkeys(vectorizers, _ref("PropertyVectorizerSettings"))),
        "PropertyVectorizerSettings": _object(boolean="skip vectorizePropertyName"),
        "VectorizerSettings": _object(
            boolean="isAzure useCache useGPU vectorizeClassName waitForModel",
            integer="dimensions videoIntervalSeconds",
            string=f"{_PROVIDER} endpointURL endpointUrl inferenceUrl method modelVersion passageInferenceUrl "
            "passageModel poolingStrategy queryInferenceUrl queryModel taskType titleProperty type",
            strings="audioFields depthFields imageFields imuFields properties referenceProperties textFields "
            "thermalFields videoFields",
            options={"type": "object"},
            truncate={},
            weights={"type": "object"},
        ),
        "ModuleSettings": _object(
            boolean="avoidCommentary isAzure",
            integer="k maxNewTokens maxOutputTokens maxTokenCount maxTokens maxTokensToSample tokenLimit topK topN",
            number="frequencyPenalty presencePenalty temperature topP",
            string=f"{_PROVIDER} endpointId reasoningEffort returnLikelihoods systemPrompt verbosity",
            strings="knowledge stop stopSequences",
        ),
    }


def _modules(groups: dict[str, str]) -> list[str]:
    return [f"{kind}-{name}" for kind, names in groups.items() for name in names.split()]


def _object(**members: str | Json) -> Json:
    """Return the schema of an object.

    A string argument lists the keys of one type: `integer="ef bits"` declares two integers, and `strings=` declares
    lists of strings. A dict argument is the schema of the key with that name.
    """
    properties: Json = {}
    for name, member in members.items():
        if isinstance(member, str):
            schema: Json = {"items": {"type": "string"}} if name == "strings" else {"type": name}
            properties |= dict.fromkeys(member.split(), schema)
        else:
            properties[name] = member
    return {"properties": dict(sorted(properties.items()))}


def _enum(values: str) -> Json:
    return {"type": "string", "enum": values.split()}


def _ref(name: str) -> Json:
    return {"$ref": f"#/components/schemas/{name}"}
