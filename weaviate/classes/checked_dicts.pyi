"""The dicts that `TypedClient` takes and returns. Generated stubs fill in the names of a schema."""

# Responses are dicts for old annotations, and take only their own keys.
# mypy: disable-error-code="override, overload-overlap"
# pyright: reportIncompatibleMethodOverride=false, reportOverlappingOverload=false, reportRedeclaration=false
# ruff: noqa: PYI011

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any, Generic, Literal, Never, NotRequired, Required, TypeAlias, TypedDict, TypeVar, overload

from weaviate_graphql import types as graphql
from weaviate_rest import results, settings

from weaviate import responses
from weaviate.classes.computed import COMPUTED, BuiltPath, Computed, FilterVariable, ListVariable
from weaviate.classes.computed import Untyped as Untyped
from weaviate.data.replication import ConsistencyLevel
from weaviate.gql.get import LinkTo
from weaviate.types import UUID, SequenceNotStr, Vector

_T = TypeVar("_T")
_Name = TypeVar("_Name", bound=str)
_Root = TypeVar("_Root", bound=str)

Level: TypeAlias = ConsistencyLevel | graphql.ConsistencyLevel
FusionType: TypeAlias = graphql.FusionType
Backend: TypeAlias = Literal["azure", "filesystem", "gcs", "s3"]
Output: TypeAlias = Literal["minimal", "verbose"]
ShardStatus: TypeAlias = Literal["READONLY", "READY"]
Vectors: TypeAlias = Vector | Mapping[_Name, Vector]

# No type tells GraphQL text from a misspelled name, so these are the usual spellings of the usual texts.
_AdditionalText: TypeAlias = Literal[
    "_additional{id}", "_additional {id}", "_additional { id }",
    "_additional{certainty}", "_additional {certainty}", "_additional { certainty }",
    "_additional{distance}", "_additional {distance}", "_additional { distance }",
    "_additional{score}", "_additional {score}", "_additional { score }",
    "_additional{vector}", "_additional {vector}", "_additional { vector }",
    "_additional{id certainty}", "_additional {id certainty}", "_additional { id certainty }",
    "_additional{certainty id}", "_additional {certainty id}", "_additional { certainty id }",
    "_additional{id distance}", "_additional {id distance}", "_additional { id distance }",
    "_additional{distance id}", "_additional {distance id}", "_additional { distance id }",
    "_additional{certainty distance}", "_additional {certainty distance}", "_additional { certainty distance }",
    "_additional{distance score}", "_additional {distance score}", "_additional { distance score }",
    "_additional {id} ", "_additional {certainty} ", "_additional {distance} ",
    "_additional {score} ", "_additional {vector} ",
]  # fmt: skip
Selected: TypeAlias = LinkTo | _AdditionalText
"""The fields that every class can select, besides its properties."""

# Definitions

ClassDefinition: TypeAlias = settings.Class[_Name]
PropertyDefinition: TypeAlias = settings.Property[_Name]

class SchemaDefinition(TypedDict, Generic[_Name]):
    classes: Sequence[ClassDefinition[_Name]]

StoredDefinition: TypeAlias = results.ClassKeys
StoredSchema: TypeAlias = results.SchemaKeys

# Filters. Each has another key for its value, by which type checkers choose one and report what is wrong in it.

_Contains: TypeAlias = Literal["ContainsAll", "ContainsAny", "ContainsNone"]
_Equal: TypeAlias = Literal["Equal", "NotEqual"] | _Contains
_Compare: TypeAlias = Literal["GreaterThan", "GreaterThanEqual", "LessThan", "LessThanEqual"] | _Equal

class _Filter(TypedDict, Generic[_Name]):
    path: Sequence[_Name] | _Name

class TextFilter(_Filter[_Name]):
    operator: _Compare | Literal["Like"]
    valueText: graphql.TextOrList

class StringFilter(_Filter[_Name]):
    operator: _Compare | Literal["Like"]
    valueString: graphql.TextOrList

class IntFilter(_Filter[_Name]):
    operator: _Compare
    valueInt: graphql.IntOrList

class NumberFilter(_Filter[_Name]):
    operator: _Compare
    valueNumber: graphql.FloatOrList

class DateFilter(_Filter[_Name]):
    operator: _Compare
    valueDate: graphql.DateOrList

class BooleanFilter(_Filter[_Name]):
    operator: _Equal
    valueBoolean: graphql.BooleanOrList

class NullFilter(_Filter[_Name]):
    operator: Literal["IsNull"]
    valueBoolean: bool

class GeoFilter(_Filter[_Name]):
    operator: Literal["WithinGeoRange"]
    valueGeoRange: graphql.GeoRange

class _ListFilter(_Filter[_Name]):
    operator: _Contains

class TextListFilter(_ListFilter[_Name], total=False):
    valueTextArray: SequenceNotStr[UUID]
    valueTextList: SequenceNotStr[UUID]
    valueStringArray: SequenceNotStr[UUID]
    valueStringList: SequenceNotStr[UUID]

class IntListFilter(_ListFilter[_Name], total=False):
    valueIntArray: Sequence[int]
    valueIntList: Sequence[int]

class NumberListFilter(_ListFilter[_Name], total=False):
    valueNumberArray: Sequence[float]
    valueNumberList: Sequence[float]

class DateListFilter(_ListFilter[_Name], total=False):
    valueDateArray: SequenceNotStr[str | date]
    valueDateList: SequenceNotStr[str | date]

class BooleanListFilter(_ListFilter[_Name], total=False):
    valueBooleanArray: Sequence[bool]
    valueBooleanList: Sequence[bool]

class Operands(TypedDict):
    operator: Literal["And", "Not", "Or"]

class _Values(TypedDict, total=False):
    valueBoolean: graphql.BooleanOrList
    valueBooleanArray: list[bool]
    valueBooleanList: list[bool]
    valueDate: graphql.DateOrList
    valueDateArray: list[str | date]
    valueDateList: list[str | date]
    valueInt: graphql.IntOrList
    valueIntArray: list[int]
    valueIntList: list[int]
    valueNumber: graphql.FloatOrList
    valueNumberArray: list[float]
    valueNumberList: list[float]
    valueString: graphql.TextOrList
    valueStringArray: list[UUID]
    valueStringList: list[UUID]
    valueText: graphql.TextOrList
    valueTextArray: list[UUID]
    valueTextList: list[UUID]
    valueGeoRange: graphql.GeoRange

class AnyFilter(_Values, total=False):
    operator: graphql.WhereOperator

MYPY = False  # mypy takes this name for True

if MYPY:  # it names a wrong path only if the keys fit a single TypedDict
    ComputedFilter: TypeAlias = Never
else:
    class _ComputedPath(_Values):
        path: BuiltPath
        operator: str

    class _BuiltOperands(TypedDict):
        operator: str
        operands: ListVariable

    class _OperandVariables(Operands):
        operands: list[FilterVariable]

    ComputedFilter: TypeAlias = _ComputedPath | _BuiltOperands | _OperandVariables

class Combined(Operands, Generic[_T]):
    operands: Sequence[_T | Combined[_T]]

class ComputedOperator(_Values, Generic[_T]):
    path: Sequence[str]
    operator: _T

_Unfit = TypedDict("_Unfit", {"(an operator and a value that fit the path)": Never})

class Unfit(_Unfit):
    """No dict is one. pyright names the wrong key or value for a single TypedDict, and not for a union of them."""

# Searches

class Sort(TypedDict, Generic[_Name]):
    path: Sequence[_Name | Literal["id", "_id", "_creationTimeUnix", "_lastUpdateTimeUnix"]] | _Name
    order: NotRequired[graphql.SortOrder]

class ComputedSort(TypedDict):
    path: BuiltPath
    order: NotRequired[str]

class ComputedOrder(TypedDict, Generic[_T]):
    path: Sequence[str]
    order: _T

class Targets(TypedDict, Generic[_Name], total=False):
    combinationMethod: graphql.CombinationMethod
    targetVectors: Sequence[_Name]
    weights: Mapping[_Name, float | Sequence[float]]

class _Near(TypedDict, Generic[_Name], total=False):
    certainty: float | None
    distance: float | None
    targetVectors: Sequence[_Name]
    targets: Targets[_Name]

class NearVector(_Near[_Name], total=False):
    vector: Vector
    vectorPerTarget: Mapping[_Name, Vector]

class NearText(_Near[_Name], total=False):
    concepts: Required[Sequence[str]]
    autocorrect: bool
    moveAwayFrom: graphql.Move
    moveTo: graphql.Move

class NearObject(_Near[_Name], total=False):
    id: UUID
    beacon: str

class NearImage(_Near[_Name]):
    image: object

class HybridNames(TypedDict, Generic[_Name], total=False):
    target: _Name | Sequence[_Name] | None
    target_vectors: Sequence[_Name]
    searches: Sequence[graphql.HybridSearch]
    max_vector_distance: float
    bm25_search_operator: graphql.SearchOperator

class HybridOptions(HybridNames[_Name], total=False):
    targets: Targets[_Name]

# Values

GeoCoordinates: TypeAlias = graphql.GeoCoordinates

class Beacon(TypedDict):
    beacon: str
    href: NotRequired[str]

class PhoneInput(TypedDict):
    input: str
    defaultCountry: NotRequired[str]

class PhoneNumber(TypedDict):
    input: str
    defaultCountry: str
    countryCode: int
    national: int
    internationalFormatted: str
    nationalFormatted: str
    valid: bool

# Responses

class Generated(TypedDict):
    singleResult: str | None
    groupedResult: str | None
    error: str | None

class Reranked(TypedDict):
    score: float

class GroupedBy(TypedDict):
    path: list[str]
    value: str

class Group(TypedDict):
    id: int
    count: int
    groupedBy: GroupedBy
    hits: list[dict[str, Any]]
    maxDistance: float
    minDistance: float

class Additional(TypedDict, Generic[_T]):
    id: str
    certainty: float
    creationTimeUnix: str
    distance: float
    explainScore: str
    generate: Generated
    group: Group
    isConsistent: bool
    lastUpdateTimeUnix: str
    rerank: list[Reranked]
    score: str
    vector: list[float]
    vectors: _T
    answer: dict[str, Any]
    classification: dict[str, Any]
    featureProjection: dict[str, list[float]]
    interpretation: dict[str, Any]
    nearestNeighbors: dict[str, Any]
    queryProfile: Any
    semanticPath: dict[str, Any]
    spellCheck: list[dict[str, Any]]
    summary: list[dict[str, str]]
    tokens: list[dict[str, Any]]

class Occurrence(TypedDict):
    value: str
    occurs: int

class Metrics(TypedDict):
    count: int
    type: str

class TextMetrics(Metrics):
    topOccurrences: list[Occurrence]

class RangeMetrics(Metrics, Generic[_T]):
    maximum: _T
    median: _T
    minimum: _T
    mode: _T

class NumberMetrics(RangeMetrics[float]):
    mean: float
    sum: float

class BooleanMetrics(Metrics):
    percentageFalse: float
    percentageTrue: float
    totalFalse: int
    totalTrue: int

class ReferenceMetrics(Metrics):
    pointingTo: list[str]

class Count(TypedDict):
    count: int

class Error(TypedDict):
    message: str
    path: list[str] | None
    locations: list[dict[str, int]]

class Only(dict[str, Any], Generic[_Name, _T]):
    if MYPY:  # it would describe all of `_T` for each overload that doesn't fit
        def __getitem__(self, key: _Name, /) -> _T: ...
    else:
        @overload
        def __getitem__(self, key: Computed, /, *, _: Computed = COMPUTED) -> _T: ...
        @overload
        def __getitem__(self, key: _Name, /) -> _T: ...

class Response(dict[str, Any], Generic[_Root, _Name, _T]):
    @overload
    def __getitem__(self, key: Literal["data"], /) -> Only[_Root, Only[_Name, responses.ListOf[_T]]]: ...
    @overload
    def __getitem__(self, key: Literal["errors"], /) -> responses.ListOf[Error]: ...

_Vectors = TypeVar("_Vectors")

class Stored(dict[str, Any], Generic[_T, _Vectors]):
    @overload
    def __getitem__(self, key: Literal["properties"], /) -> _T: ...
    @overload
    def __getitem__(self, key: Literal["class", "id", "tenant"], /) -> str: ...
    @overload
    def __getitem__(self, key: Literal["creationTimeUnix", "lastUpdateTimeUnix"], /) -> int: ...
    @overload
    def __getitem__(self, key: Literal["vector"], /) -> list[float]: ...
    @overload
    def __getitem__(self, key: Literal["vectors"], /) -> _Vectors: ...
    @overload
    def __getitem__(self, key: Literal["additional", "vectorWeights"], /) -> dict[str, Any]: ...

class Page(dict[str, Any], Generic[_T]):
    @overload
    def __getitem__(self, key: Literal["objects"], /) -> responses.ListOf[_T]: ...
    @overload
    def __getitem__(self, key: Literal["totalResults"], /) -> int: ...
    @overload
    def __getitem__(self, key: Literal["deprecations"], /) -> list[dict[str, Any]]: ...
