"""The clients that the stubs of 0.7.0 use. They are today's, with tables that take any name.

Each resource there has a page of classes as its last argument. These aliases drop it, so that a union of pages has one
member.
"""

# mypy: disable-error-code="overload-overlap, overload-cannot-match"
# pyright: reportOverlappingOverload=false, reportInvalidTypeVarUse=false

from collections.abc import Mapping
from typing import Any, Generic, Protocol, TypeAlias, TypeVar, overload

from typing_extensions import TypeAliasType
from weaviate_graphql import arguments

from weaviate.classes._typing import checks, queries, tables
from weaviate.classes._typing.by_checker import NoResult
from weaviate.classes._typing.generated import resources
from weaviate.classes._typing.generated.resources import AsyncCheckedClient as AsyncCheckedClient
from weaviate.classes._typing.generated.resources import CheckedClient as CheckedClient
from weaviate.classes.record import Model

_State = TypeVar("_State", bound=queries.TenantMissing)
_Ready = TypeVar("_Ready")
_Page = TypeVar("_Page")
_T_co = TypeVar("_T_co", covariant=True)

_Dict: TypeAlias = Mapping[str, object]

class _Checks(
    checks.Checks[checks.LenientClassNames[_Dict, _Dict, str, _Dict, str, str], arguments.Arguments[str]], Protocol
): ...

class _Nothing(checks.Method):
    def __call__(self, *args: Any, **options: Any) -> NoResult: ...

class _ByName(checks.Method, Generic[_T_co]):
    @overload
    def __call__(self, class_name: checks.Unchecked, *args: Any, **options: Any) -> Any: ...
    @overload
    def __call__(self, class_name: str, *args: Any, **options: Any) -> _T_co: ...
    @overload
    def __call__(self, class_name: type[Model], *args: Any, **options: Any) -> NoResult: ...

class _Objects(checks.Method, Generic[_T_co]):
    @overload
    def __call__(self, *args: Any, class_name: str | None = None, **options: Any) -> _T_co: ...
    @overload
    def __call__(self, *args: Any, class_name: type[Model], **options: Any) -> NoResult: ...

CheckedBackup = TypeAliasType("CheckedBackup", resources.CheckedBackup[str], type_params=(_State, _Ready, _Page))
CheckedCluster = TypeAliasType("CheckedCluster", resources.CheckedCluster[str], type_params=(_State, _Ready, _Page))
CheckedSchema = TypeAliasType("CheckedSchema", resources.CheckedSchema[str], type_params=(_State, _Ready, _Page))
CheckedBatch = TypeAliasType(
    "CheckedBatch",
    resources.ReadyBatch[str, str, str, _Nothing, _Nothing, _Nothing],
    type_params=(_State, _Ready, _Page),
)
CheckedDataObject = TypeAliasType(
    "CheckedDataObject",
    resources.ReadyDataObject[
        str,
        str,
        str,
        _Nothing,
        _Objects[Any],
        _Objects[Any],
        _ByName[tables.Iterator[Any]],
        _ByName[tables.Export[Any]],
    ],
    type_params=(_State, _Ready, _Page),
)
CheckedQuery = TypeAliasType(
    "CheckedQuery",
    resources.CheckedQuery[
        _State,
        _ByName[queries.GetByName[queries.Ready, Any, Any, _Checks]],
        _ByName[queries.AggregateByName[queries.Ready, Any, Any, _Checks]],
        _Nothing,
    ],
    type_params=(_State, _Ready, _Page),
)
AsyncCheckedBackup = TypeAliasType(
    "AsyncCheckedBackup", resources.AsyncCheckedBackup[str], type_params=(_State, _Ready, _Page)
)
AsyncCheckedCluster = TypeAliasType(
    "AsyncCheckedCluster", resources.AsyncCheckedCluster[str], type_params=(_State, _Ready, _Page)
)
AsyncCheckedSchema = TypeAliasType(
    "AsyncCheckedSchema", resources.AsyncCheckedSchema[str], type_params=(_State, _Ready, _Page)
)
AsyncCheckedBatch = TypeAliasType(
    "AsyncCheckedBatch",
    resources.AsyncReadyBatch[str, str, str, _Nothing, _Nothing, _Nothing],
    type_params=(_State, _Ready, _Page),
)
AsyncCheckedDataObject = TypeAliasType(
    "AsyncCheckedDataObject",
    resources.AsyncReadyDataObject[
        str,
        str,
        str,
        _Nothing,
        _Objects[tables.Awaited[Any]],
        _Objects[tables.Awaited[Any]],
        _ByName[tables.AsyncIterator[Any]],
        _ByName[tables.AsyncExport[Any]],
    ],
    type_params=(_State, _Ready, _Page),
)
AsyncCheckedQuery = TypeAliasType(
    "AsyncCheckedQuery",
    resources.AsyncCheckedQuery[
        _State,
        _ByName[queries.AsyncGetByName[queries.Ready, Any, Any, _Checks]],
        _ByName[queries.AsyncAggregateByName[queries.Ready, Any, Any, _Checks]],
        _Nothing,
    ],
    type_params=(_State, _Ready, _Page),
)
