"""The names that the stubs of 0.4.0 to 0.6.0 use as `dicts`. Add none here."""

# pyright: reportWildcardImportFromLibrary=false
# ruff: noqa: F403

from typing import Generic, TypeVar

from weaviate_graphql import arguments
from weaviate_graphql.arguments import *

from weaviate.classes._typing.dicts import *

_T = TypeVar("_T")

MYPY = False  # mypy takes this name for True

class RangeMetrics(arguments.DateMetrics, Generic[_T]): ...
