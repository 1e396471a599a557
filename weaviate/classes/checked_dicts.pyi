"""The dicts that `TypedClient` takes and returns. Generated stubs fill in the names of a schema.

The dicts that the server describes are in `weaviate_graphql.arguments`.
"""

# Responses are dicts for old annotations, and take only their own keys.
# mypy: disable-error-code="override, overload-overlap"
# pyright: reportIncompatibleMethodOverride=false, reportOverlappingOverload=false, reportRedeclaration=false
# ruff: noqa: PYI011

from collections.abc import Mapping, Sequence
from typing import Any, Generic, Literal, Never, NotRequired, TypeAlias, TypedDict, TypeVar, overload

from typing_extensions import TypeAliasType
from weaviate_graphql import arguments
from weaviate_graphql import types as graphql

# The stubs of 0.4.0 and 0.5.0 look for these here.
from weaviate_graphql.arguments import Additional as Additional
from weaviate_graphql.arguments import AnyFilter as AnyFilter
from weaviate_graphql.arguments import BooleanFilter as BooleanFilter
from weaviate_graphql.arguments import BooleanListFilter as BooleanListFilter
from weaviate_graphql.arguments import BooleanMetrics as BooleanMetrics
from weaviate_graphql.arguments import Combined as Combined
from weaviate_graphql.arguments import DateFilter as DateFilter
from weaviate_graphql.arguments import DateListFilter as DateListFilter
from weaviate_graphql.arguments import GeoFilter as GeoFilter
from weaviate_graphql.arguments import GroupedBy as GroupedBy
from weaviate_graphql.arguments import IntFilter as IntFilter
from weaviate_graphql.arguments import IntListFilter as IntListFilter
from weaviate_graphql.arguments import NearImage as NearImage
from weaviate_graphql.arguments import NearObject as NearObject
from weaviate_graphql.arguments import NearText as NearText
from weaviate_graphql.arguments import NearVector as NearVector
from weaviate_graphql.arguments import NullFilter as NullFilter
from weaviate_graphql.arguments import NumberFilter as NumberFilter
from weaviate_graphql.arguments import NumberListFilter as NumberListFilter
from weaviate_graphql.arguments import NumberMetrics as NumberMetrics
from weaviate_graphql.arguments import Operands as Operands
from weaviate_graphql.arguments import ReferenceMetrics as ReferenceMetrics
from weaviate_graphql.arguments import Sort as Sort
from weaviate_graphql.arguments import StringFilter as StringFilter
from weaviate_graphql.arguments import TextFilter as TextFilter
from weaviate_graphql.arguments import TextListFilter as TextListFilter
from weaviate_graphql.arguments import TextMetrics as TextMetrics
from weaviate_rest import results, settings

from weaviate import responses
from weaviate.classes.computed import COMPUTED, BuiltPath, Computed, FilterVariable, ListVariable, Variable
from weaviate.classes.computed import Untyped as Untyped
from weaviate.data.replication import ConsistencyLevel
from weaviate.gql.get import LinkTo
from weaviate.types import Vector

_T = TypeVar("_T")
_ForMypy = TypeVar("_ForMypy")
_Name = TypeVar("_Name", bound=str)
_Root = TypeVar("_Root", bound=str)
_Targets = TypeVar("_Targets")
_String = TypeVar("_String")
_Search = TypeVar("_Search")
_Operator = TypeVar("_Operator")

Level: TypeAlias = ConsistencyLevel | graphql.ConsistencyLevel
FusionType: TypeAlias = graphql.FusionType
Provider: TypeAlias = arguments.Provider
Backend: TypeAlias = Literal["azure", "filesystem", "gcs", "s3"]
Output: TypeAlias = Literal["minimal", "verbose"]
ShardStatus: TypeAlias = Literal["READONLY", "READY"]
Vectors: TypeAlias = Vector | Mapping[_Name, Vector]

Selected: TypeAlias = LinkTo | arguments.AdditionalText
"""The fields that every class can select, besides its properties."""

# Definitions

ClassDefinition: TypeAlias = settings.Class[_Name]
PropertyDefinition: TypeAlias = settings.Property[_Name]

class SchemaDefinition(TypedDict, Generic[_Name]):
    classes: Sequence[ClassDefinition[_Name]]

StoredDefinition: TypeAlias = results.ClassKeys
StoredSchema: TypeAlias = results.SchemaKeys

# Filters whose parts are computed

MYPY = False  # mypy takes this name for True

# `ByChecker[A, B]` is `A` in pyright and `B` in mypy.
if MYPY:
    ByChecker = TypeAliasType("ByChecker", _ForMypy, type_params=(_T, _ForMypy))
else:
    ByChecker = TypeAliasType("ByChecker", _T, type_params=(_T, _ForMypy))

if MYPY:  # it names a wrong path only if the keys fit a single TypedDict
    ComputedFilter: TypeAlias = Never
else:
    class _ComputedPath(arguments.Values):
        path: BuiltPath
        operator: str

    class _BuiltOperands(TypedDict):
        operator: str
        operands: ListVariable

    class _OperandVariables(Operands):
        operands: list[FilterVariable]

    ComputedFilter: TypeAlias = _ComputedPath | _BuiltOperands | _OperandVariables

class ComputedOperator(arguments.Values, Generic[_T]):
    path: Sequence[str]
    operator: _T

# These take a computed operator or order. `_T` is `Computed` and serves pyright. `_String` is a free variable for mypy,
# which solves it with a literal only if `Variable` is in the body of the TypedDict.
if MYPY:
    class _WithOperator(TypedDict, Generic[_T, _String]):
        operator: Variable[_String]

    class _WithOrder(TypedDict, Generic[_T, _String]):
        order: Variable[_String]

else:
    class _WithOperator(TypedDict, Generic[_T, _String]):
        operator: _T

    class _WithOrder(TypedDict, Generic[_T, _String]):
        order: _T

class FilterWithOperator(arguments.Values, _WithOperator[_T, _String]):
    path: Sequence[str]

class OperandsWithOperator(_WithOperator[_T, _String]):
    operands: Sequence[Mapping[str, object]]

class AnyOperands(arguments.Operands):
    """Unchecked operands. No type accepts a computed operator in an operand and also rejects a misspelled one."""

    operands: Sequence[Mapping[str, object]]

_Unfit = TypedDict("_Unfit", {"(an operator and a value that fit the path)": Never})

class Unfit(_Unfit):
    """No dict is one. pyright names the wrong key or value for a single TypedDict, and not for a union of them."""

# Searches

if MYPY:  # it can't tell a misspelled name from a variable, and programs with typed classes let users choose the order
    AnySort: TypeAlias = Sort[str]
else:
    AnySort: TypeAlias = Never

class ComputedSort(TypedDict):
    path: BuiltPath
    order: NotRequired[str]

class ComputedOrder(TypedDict, Generic[_T]):
    path: Sequence[str]
    order: _T

class SortWithOrder(_WithOrder[_T, _String]):
    path: Sequence[str]

class SearchWithOperator(_WithOperator[_T, _String]):
    minimumOrTokensMatch: NotRequired[int]

class HybridOptions(TypedDict, Generic[_Name, _Targets, _Search, _Operator], total=False):
    target: _Name | Sequence[_Name] | None
    target_vectors: Sequence[_Name]
    targets: _Targets
    searches: Sequence[_Search]
    max_vector_distance: float | None
    bm25_search_operator: _Operator
    depth: int | None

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

class Metrics(TypedDict):
    count: int
    type: str

class RangeMetrics(arguments.DateMetrics, Generic[_T]): ...  # for the stubs of 0.4.0 and 0.5.0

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
