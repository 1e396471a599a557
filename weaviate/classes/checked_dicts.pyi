"""The names that the stubs of 0.4.0 to 0.6.0 use as `dicts`. Add none here."""

# pyright: reportWildcardImportFromLibrary=false
# ruff: noqa: F403

from typing import Generic, TypeVar

from weaviate_graphql import arguments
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

from weaviate.classes._typing.dicts import *

_T = TypeVar("_T")

MYPY = False  # mypy takes this name for True

class RangeMetrics(arguments.DateMetrics, Generic[_T]): ...
