# Made by `weaviate-codegen graphql`. Not to be edited: run it again instead.
"""The arguments and results of queries for `TypedClient`. `_Name` stands for the names that a class has."""

# pyright: reportUnusedImport=false
# ruff: noqa: E501, PYI021
# fmt: off

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from typing import Any, Generic, Literal, Never, NotRequired, Protocol, TypeAlias, TypedDict, TypeVar
from uuid import UUID

from . import types

_Name = TypeVar("_Name", bound=str)
_T = TypeVar("_T")
_T_co = TypeVar("_T_co", covariant=True)

class _SequenceNotStr(Protocol[_T_co]):
    def __contains__(self, item: object, /) -> bool: ...
    def __iter__(self) -> Iterator[_T_co]: ...

class _Options(TypedDict): ...

class Operands(_Options):
    operator: Literal["And", "Not", "Or"]

class Combined(Operands, Generic[_T]):
    operands: Sequence[_T | Combined[_T]]

class _Filter(_Options, Generic[_Name]):
    path: Sequence[_Name] | _Name

class TextFilter(_Filter[_Name]):
    operator: Literal["ContainsAll", "ContainsAny", "ContainsNone", "Equal", "GreaterThan", "GreaterThanEqual", "LessThan", "LessThanEqual", "Like", "NotEqual"]
    valueText: types.TextOrList

class StringFilter(_Filter[_Name]):
    operator: Literal["ContainsAll", "ContainsAny", "ContainsNone", "Equal", "GreaterThan", "GreaterThanEqual", "LessThan", "LessThanEqual", "Like", "NotEqual"]
    valueString: types.TextOrList

class IntFilter(_Filter[_Name]):
    operator: Literal["ContainsAll", "ContainsAny", "ContainsNone", "Equal", "GreaterThan", "GreaterThanEqual", "LessThan", "LessThanEqual", "NotEqual"]
    valueInt: types.IntOrList

class NumberFilter(_Filter[_Name]):
    operator: Literal["ContainsAll", "ContainsAny", "ContainsNone", "Equal", "GreaterThan", "GreaterThanEqual", "LessThan", "LessThanEqual", "NotEqual"]
    valueNumber: types.FloatOrList

class DateFilter(_Filter[_Name]):
    operator: Literal["ContainsAll", "ContainsAny", "ContainsNone", "Equal", "GreaterThan", "GreaterThanEqual", "LessThan", "LessThanEqual", "NotEqual"]
    valueDate: types.DateOrList

class BooleanFilter(_Filter[_Name]):
    operator: Literal["ContainsAll", "ContainsAny", "ContainsNone", "Equal", "NotEqual"]
    valueBoolean: types.BooleanOrList

class NullFilter(_Filter[_Name]):
    operator: Literal["IsNull"]
    valueBoolean: bool

class GeoFilter(_Filter[_Name]):
    operator: Literal["WithinGeoRange"]
    valueGeoRange: types.GeoRange

class TextListFilter(_Filter[_Name]):
    operator: Literal["ContainsAll", "ContainsAny", "ContainsNone"]
    valueTextArray: NotRequired[_SequenceNotStr[str | UUID]]
    valueTextList: NotRequired[_SequenceNotStr[str | UUID]]
    valueStringArray: NotRequired[_SequenceNotStr[str | UUID]]
    valueStringList: NotRequired[_SequenceNotStr[str | UUID]]

class IntListFilter(_Filter[_Name]):
    operator: Literal["ContainsAll", "ContainsAny", "ContainsNone"]
    valueIntArray: NotRequired[Sequence[int]]
    valueIntList: NotRequired[Sequence[int]]

class NumberListFilter(_Filter[_Name]):
    operator: Literal["ContainsAll", "ContainsAny", "ContainsNone"]
    valueNumberArray: NotRequired[Sequence[float]]
    valueNumberList: NotRequired[Sequence[float]]

class DateListFilter(_Filter[_Name]):
    operator: Literal["ContainsAll", "ContainsAny", "ContainsNone"]
    valueDateArray: NotRequired[_SequenceNotStr[str | date]]
    valueDateList: NotRequired[_SequenceNotStr[str | date]]

class BooleanListFilter(_Filter[_Name]):
    operator: Literal["ContainsAll", "ContainsAny", "ContainsNone"]
    valueBooleanArray: NotRequired[Sequence[bool]]
    valueBooleanList: NotRequired[Sequence[bool]]

class Values(_Options):
    valueBoolean: NotRequired[types.BooleanOrList]
    valueDate: NotRequired[types.DateOrList]
    valueGeoRange: NotRequired[types.GeoRange]
    valueInt: NotRequired[types.IntOrList]
    valueNumber: NotRequired[types.FloatOrList]
    valueString: NotRequired[types.TextOrList]
    valueText: NotRequired[types.TextOrList]
    valueTextArray: NotRequired[list[str | UUID]]
    valueTextList: NotRequired[list[str | UUID]]
    valueStringArray: NotRequired[list[str | UUID]]
    valueStringList: NotRequired[list[str | UUID]]
    valueIntArray: NotRequired[list[int]]
    valueIntList: NotRequired[list[int]]
    valueNumberArray: NotRequired[list[float]]
    valueNumberList: NotRequired[list[float]]
    valueDateArray: NotRequired[list[str | date]]
    valueDateList: NotRequired[list[str | date]]
    valueBooleanArray: NotRequired[list[bool]]
    valueBooleanList: NotRequired[list[bool]]

class AnyFilter(Values):
    operator: NotRequired[Literal["And", "ContainsAll", "ContainsAny", "ContainsNone", "Equal", "GreaterThan", "GreaterThanEqual", "IsNull", "LessThan", "LessThanEqual", "Like", "Not", "NotEqual", "Or", "WithinGeoRange"]]

class Sort(TypedDict, Generic[_Name]):
    order: NotRequired[types.SortOrder]
    path: Sequence[_Name | Literal["id", "_id", "_creationTimeUnix", "_lastUpdateTimeUnix"]] | _Name

class Targets(TypedDict, Generic[_Name]):
    combinationMethod: NotRequired[types.CombinationMethod]
    targetVectors: NotRequired[Sequence[_Name]]
    weights: NotRequired[Mapping[_Name, float | Sequence[float]]]

class NearImage(TypedDict, Generic[_Name]):
    certainty: NotRequired[float | None]
    distance: NotRequired[float | None]
    image: object
    targetVectors: NotRequired[Sequence[_Name]]

class NearObject(TypedDict, Generic[_Name]):
    beacon: NotRequired[str]
    certainty: NotRequired[float | None]
    distance: NotRequired[float | None]
    id: NotRequired[str | UUID]
    targetVectors: NotRequired[Sequence[_Name]]
    targets: NotRequired[Targets[_Name]]

class NearText(TypedDict, Generic[_Name]):
    autocorrect: NotRequired[bool]
    certainty: NotRequired[float | None]
    concepts: Sequence[str]
    distance: NotRequired[float | None]
    moveAwayFrom: NotRequired[types.Move]
    moveTo: NotRequired[types.Move]
    targetVectors: NotRequired[Sequence[_Name]]
    targets: NotRequired[Targets[_Name]]

class NearVector(TypedDict, Generic[_Name]):
    certainty: NotRequired[float | None]
    distance: NotRequired[float | None]
    targetVectors: NotRequired[Sequence[_Name]]
    targets: NotRequired[Targets[_Name]]
    vector: NotRequired[types.Vector]
    vectorPerTarget: NotRequired[Mapping[_Name, types.Vector]]

Provider: TypeAlias = Literal["anthropic", "anyscale", "aws", "cohere", "contextualai", "databricks", "deepseek", "digitalocean", "friendliai", "google", "meta", "mistral", "nvidia", "octoai", "ollama", "openai", "xai"]

class ProviderOptions(TypedDict):
    apiEndpoint: NotRequired[str | None]
    apiVersion: NotRequired[str | None]
    avoidCommentary: NotRequired[bool | None]
    baseURL: NotRequired[str | None]
    deploymentId: NotRequired[str | None]
    endpoint: NotRequired[str | None]
    endpointId: NotRequired[str | None]
    frequencyPenalty: NotRequired[float | None]
    imageProperties: NotRequired[Sequence[str] | None]
    images: NotRequired[Sequence[str] | None]
    isAzure: NotRequired[bool | None]
    k: NotRequired[int | None]
    knowledge: NotRequired[Sequence[str] | None]
    location: NotRequired[str | None]
    logprobs: NotRequired[bool | None]
    maxNewTokens: NotRequired[int | None]
    maxTokens: NotRequired[int | None]
    model: NotRequired[str | None]
    n: NotRequired[int | None]
    p: NotRequired[float | None]
    presencePenalty: NotRequired[float | None]
    projectId: NotRequired[str | None]
    reasoningEffort: NotRequired[types.GenerateMetaReasoningEffort | types.GenerateOpenaiReasoningEffort | None]
    region: NotRequired[str | None]
    resourceName: NotRequired[str | None]
    service: NotRequired[str | None]
    stop: NotRequired[Sequence[str] | None]
    stopSequences: NotRequired[Sequence[str] | None]
    systemPrompt: NotRequired[str | None]
    targetModel: NotRequired[str | None]
    targetVariant: NotRequired[str | None]
    temperature: NotRequired[float | None]
    topK: NotRequired[int | None]
    topLogprobs: NotRequired[int | None]
    topP: NotRequired[float | None]
    verbosity: NotRequired[types.GenerateOpenaiVerbosity | None]

AdditionalName: TypeAlias = Literal["certainty", "creationTimeUnix", "distance", "explainScore", "id", "isConsistent", "lastUpdateTimeUnix", "queryProfile", "score", "vector"]
AdditionalObject: TypeAlias = Literal["answer", "classification", "featureProjection", "generate", "group", "interpretation", "nearestNeighbors", "rerank", "semanticPath", "spellCheck", "summary", "tokens", "vectors"]
AdditionalText: TypeAlias = Literal["_additional {certainty} ", "_additional {distance} ", "_additional {score} ", "_additional {vector} ", "_additional {id} ", "_additional{certainty}", "_additional {certainty}", "_additional { certainty }", "_additional{distance}", "_additional {distance}", "_additional { distance }", "_additional{score}", "_additional {score}", "_additional { score }", "_additional{vector}", "_additional {vector}", "_additional { vector }", "_additional{id}", "_additional {id}", "_additional { id }", "_additional{id certainty}", "_additional {id certainty}", "_additional { id certainty }", "_additional{certainty id}", "_additional {certainty id}", "_additional { certainty id }", "_additional{id distance}", "_additional {id distance}", "_additional { id distance }", "_additional{distance id}", "_additional {distance id}", "_additional { distance id }", "_additional{certainty distance}", "_additional {certainty distance}", "_additional { certainty distance }", "_additional{distance score}", "_additional {distance score}", "_additional { distance score }"]
"""No type tells GraphQL text from a misspelled name, so these are the usual texts."""

AdditionalTypo: TypeAlias = Literal["alstUpdateTimeUnix", "anser", "ansewr", "answe", "answr", "answre", "anwer", "anwser", "asnwer", "astUpdateTimeUnix", "aswer", "calssification", "cassification", "ceationTimeUnix", "cerainty", "ceratinty", "cerationTimeUnix", "certaint", "certainy", "certainyt", "certaitny", "certaity", "certanity", "certanty", "certianty", "certinty", "cetainty", "cetrainty", "clasification", "clasisfication", "classfication", "classfiication", "classifcation", "classifciation", "classifiaction", "classifiation", "classificaion", "classificaiton", "classificatin", "classificatino", "classificatio", "classificatoin", "classificaton", "classifictaion", "classifiction", "classiication", "classiifcation", "clsasification", "clssification", "core", "craetionTimeUnix", "crationTimeUnix", "creaionTimeUnix", "creaitonTimeUnix", "creatinTimeUnix", "creatinoTimeUnix", "creatioTimeUnix", "creatioTnimeUnix", "creationTieUnix", "creationTiemUnix", "creationTimUenix", "creationTimUnix", "creationTimeUinx", "creationTimeUix", "creationTimeUni", "creationTimeUnx", "creationTimeUnxi", "creationTimenUix", "creationTimenix", "creationTmeUnix", "creationTmieUnix", "creation_time_unix", "creationiTmeUnix", "creationimeUnix", "creationtimeunix", "creatoinTimeUnix", "creatonTimeUnix", "cretainty", "cretaionTimeUnix", "cretionTimeUnix", "crtainty", "csore", "d", "di", "disance", "disatnce", "distace", "distacne", "distanc", "distane", "distanec", "distnace", "distnce", "ditance", "ditsance", "dsitance", "dstance", "earestNeighbors", "eatureProjection", "ecrtainty", "ector", "ectors", "efatureProjection", "egnerate", "emanticPath", "enarestNeighbors", "enerate", "eplainScore", "epxlainScore", "erank", "errank", "ertainty", "esmanticPath", "evctor", "evctors", "exlainScore", "exlpainScore", "expainScore", "expalinScore", "explaiScore", "explaiSncore", "explainScoe", "explainScoer", "explainScor", "explainScre", "explainScroe", "explainSocre", "explainSore", "explain_score", "explaincSore", "explaincore", "explainscore", "explanScore", "explaniScore", "explianScore", "explinScore", "faetureProjection", "fatureProjection", "featreProjection", "featrueProjection", "featueProjection", "featuerProjection", "featurPerojection", "featurProjection", "featurePojection", "featurePorjection", "featurePrjection", "featurePrjoection", "featureProection", "featureProejction", "featureProjcetion", "featureProjction", "featureProjecion", "featureProjeciton", "featureProjectin", "featureProjectino", "featureProjectio", "featureProjectoin", "featureProjecton", "featureProjetcion", "featureProjetion", "feature_projection", "featureprojection", "featurerPojection", "featurerojection", "feaureProjection", "feautreProjection", "fetaureProjection", "fetureProjection", "geenrate", "geerate", "genearte", "geneate", "generae", "generaet", "generat", "genertae", "generte", "genrate", "genreate", "gneerate", "gnerate", "gorup", "goup", "grop", "gropu", "grou", "gruop", "grup", "i", "iConsistent", "iCsonsistent", "idstance", "inerpretation", "inetrpretation", "intepretation", "inteprretation", "interpertation", "interpetation", "interpreation", "interpreattion", "interpretaion", "interpretaiton", "interpretatin", "interpretatino", "interpretatio", "interpretatoin", "interpretaton", "interprettaion", "interprettion", "interprtation", "interprteation", "interretation", "interrpetation", "intrepretation", "intrpretation", "isCnosistent", "isCnsistent", "isConisstent", "isConistent", "isConsisent", "isConsisetnt", "isConsisten", "isConsistet", "isConsistetn", "isConsistnet", "isConsistnt", "isConsitent", "isConsitsent", "isConssitent", "isConsstent", "isCosistent", "isCosnistent", "is_consistent", "isconsistent", "isoCnsistent", "isonsistent", "istance", "iterpretation", "itnerpretation", "lasUpdateTimeUnix", "lasUtpdateTimeUnix", "lassification", "lastUdateTimeUnix", "lastUdpateTimeUnix", "lastUpadteTimeUnix", "lastUpateTimeUnix", "lastUpdaeTimeUnix", "lastUpdaetTimeUnix", "lastUpdatTeimeUnix", "lastUpdatTimeUnix", "lastUpdateTieUnix", "lastUpdateTiemUnix", "lastUpdateTimUenix", "lastUpdateTimUnix", "lastUpdateTimeUinx", "lastUpdateTimeUix", "lastUpdateTimeUni", "lastUpdateTimeUnx", "lastUpdateTimeUnxi", "lastUpdateTimenUix", "lastUpdateTimenix", "lastUpdateTmeUnix", "lastUpdateTmieUnix", "lastUpdateiTmeUnix", "lastUpdateimeUnix", "lastUpdtaeTimeUnix", "lastUpdteTimeUnix", "last_update_time_unix", "lastpUdateTimeUnix", "lastpdateTimeUnix", "lastupdatetimeunix", "latUpdateTimeUnix", "latsUpdateTimeUnix", "lcassification", "lsatUpdateTimeUnix", "lstUpdateTimeUnix", "naerestNeighbors", "narestNeighbors", "naswer", "neaerstNeighbors", "neaestNeighbors", "nearesNeighbors", "nearesNteighbors", "nearestNeghbors", "nearestNegihbors", "nearestNeigbhors", "nearestNeigbors", "nearestNeighbor", "nearestNeighbos", "nearestNeighbosr", "nearestNeighbros", "nearestNeighbrs", "nearestNeighobrs", "nearestNeighors", "nearestNeihbors", "nearestNeihgbors", "nearestNieghbors", "nearestNighbors", "nearest_neighbors", "nearesteNighbors", "nearesteighbors", "nearestneighbors", "nearetNeighbors", "nearetsNeighbors", "nearsetNeighbors", "nearstNeighbors", "neraestNeighbors", "nerestNeighbors", "niterpretation", "nswer", "nterpretation", "okens", "otkens", "pellCheck", "psellCheck", "qeryProfile", "qeuryProfile", "querProfile", "querPyrofile", "queryPofile", "queryPorfile", "queryPrfile", "queryPrfoile", "queryProfie", "queryProfiel", "queryProfil", "queryProfle", "queryProflie", "queryProifle", "queryProile", "query_profile", "queryprofile", "queryrPofile", "queryrofile", "queyProfile", "queyrProfile", "qureyProfile", "quryProfile", "rceationTimeUnix", "reank", "rearnk", "reationTimeUnix", "rerak", "rerakn", "reran", "rernak", "rernk", "rgoup", "roup", "rrank", "rreank", "sConsistent", "scoe", "scoer", "scor", "scre", "scroe", "seamnticPath", "seanticPath", "sellCheck", "semanicPath", "semanitcPath", "semantcPath", "semantciPath", "semantiPath", "semantiPcath", "semanticPah", "semanticPaht", "semanticPat", "semanticPtah", "semanticPth", "semantic_path", "semanticaPth", "semanticath", "semanticpath", "sematicPath", "sematnicPath", "semnaticPath", "semnticPath", "sepllCheck", "siConsistent", "smanticPath", "smeanticPath", "smmary", "smumary", "socre", "sore", "spelCheck", "spelClheck", "spellCeck", "spellCehck", "spellChcek", "spellChck", "spellChec", "spellChek", "spellChekc", "spell_check", "spellcheck", "spellhCeck", "spellheck", "splelCheck", "spllCheck", "sumamry", "sumary", "summar", "summay", "summayr", "summray", "summry", "tkens", "tkoens", "toekns", "toens", "token", "tokes", "tokesn", "toknes", "tokns", "ueryProfile", "ummary", "uqeryProfile", "usmmary", "vcetor", "vcetors", "vctor", "vctors", "vecor", "vecors", "vecotr", "vecotrs", "vecto", "vectos", "vectosr", "vectr", "vectro", "vectros", "vectrs", "vetcor", "vetcors", "vetor", "vetors", "xeplainScore", "xplainScore"]
"""A clause that takes any GraphQL text can still reject these misspelled names."""

class Reranked(TypedDict):
    score: float

class GroupedBy(TypedDict):
    path: list[str]
    value: str

class Group(TypedDict):
    count: int
    groupedBy: GroupedBy
    hits: list[dict[str, Any]]
    id: int
    maxDistance: float
    minDistance: float

class Generated(TypedDict):
    anthropic: dict[str, Any]
    cohere: dict[str, Any]
    databricks: dict[str, Any]
    debug: dict[str, str]
    deepseek: dict[str, Any]
    digitalocean: dict[str, Any]
    error: str | None
    friendliai: dict[str, Any]
    google: dict[str, Any]
    groupedResult: str | None
    meta: dict[str, Any]
    mistral: dict[str, Any]
    nvidia: dict[str, Any]
    octoai: dict[str, Any]
    openai: dict[str, Any]
    singleResult: str | None
    xai: dict[str, Any]

class Occurrence(TypedDict):
    occurs: int
    value: str

class TextMetrics(TypedDict):
    count: int
    topOccurrences: list[Occurrence]
    type: str

class ReferenceMetrics(TypedDict):
    pointingTo: list[str]
    type: str

class NumberMetrics(TypedDict):
    count: int
    maximum: float
    mean: float
    median: float
    minimum: float
    mode: float
    sum: float
    type: str

class DateMetrics(TypedDict):
    count: int
    maximum: str
    median: str
    minimum: str
    mode: str

class BooleanMetrics(TypedDict):
    count: int
    percentageFalse: float
    percentageTrue: float
    totalFalse: int
    totalTrue: int
    type: str

class Additional(TypedDict, Generic[_T]):
    answer: dict[str, Any]
    certainty: float
    classification: dict[str, Any]
    creationTimeUnix: str
    distance: float
    explainScore: str
    featureProjection: dict[str, list[float]]
    generate: Generated
    group: Group
    id: str
    interpretation: dict[str, Any]
    isConsistent: bool
    lastUpdateTimeUnix: str
    nearestNeighbors: dict[str, Any]
    queryProfile: Any
    rerank: list[Reranked]
    score: str
    semanticPath: dict[str, Any]
    spellCheck: list[dict[str, Any]]
    summary: list[dict[str, str]]
    tokens: list[dict[str, Any]]
    vector: list[float]
    vectors: _T

class Arguments(Generic[_Name]):
    additional_name: AdditionalName
    additional_object: AdditionalObject
    aggregate_argument: Literal["ask", "groupBy", "hybrid", "limit", "nearAudio", "nearDepth", "nearIMU", "nearImage", "nearObject", "nearText", "nearThermal", "nearVector", "nearVideo", "objectLimit", "tenant", "where"]
    ask: types.Ask
    fusion_type: types.FusionType
    get_argument: Literal["after", "ask", "autocut", "bm25", "consistencyLevel", "group", "groupBy", "hybrid", "limit", "nearAudio", "nearDepth", "nearIMU", "nearImage", "nearObject", "nearText", "nearThermal", "nearVector", "nearVideo", "offset", "sort", "tenant", "where"]
    hybrid_search: types.HybridSearch
    near_image: NearImage[_Name]
    near_object: NearObject[_Name]
    near_text: NearText[_Name]
    near_vector: NearVector[_Name]
    provider: Provider
    provider_options: ProviderOptions
    search_operator: types.SearchOperator
    targets: Targets[_Name]
    vector_name: _Name
