"""The keyword arguments that the overloads of `client.data_object` take as `**options`.

`tests/unit/data/test_call_options.py` compares them with the methods. The types that a signature names are closed,
because ty accepts any keyword for an open one. A closed type can't be extended, so their bases are open.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any, Literal, TypeAlias, TypeVar

from weaviate.data.replication import ConsistencyLevel
from weaviate.types import UUID, AnyDict, Generic, VectorInput

if TYPE_CHECKING:
    from typing import TypedDict

    from weaviate.classes.expressions import Condition, Selectable
    from weaviate.gql.argument_checker import LevelName, Where
else:

    class TypedDict:
        """A stand-in that takes `closed`, which `typing.TypedDict` refuses before Python 3.15."""

        def __init_subclass__(cls, **_options: bool) -> None:
            super().__init_subclass__()


_Anything: TypeAlias = Any  # with a plain `Any`, mypy finds overloads ambiguous
_Class = TypeVar("_Class", default=_Anything)


class _Tenant(TypedDict, total=False):
    tenant: str | None


class _GivenTenant(TypedDict):
    tenant: str | None


class WriteOptions(_Tenant, total=False, closed=True):
    """The arguments of `update` and `replace` for an object of a typed class."""

    uuid: UUID | None
    vector: VectorInput | None
    consistency_level: ConsistencyLevel | LevelName | str | None


class _Read(TypedDict, total=False):
    node_name: str | None
    consistency_level: ConsistencyLevel | LevelName | str | None


class ReadOptions(_Read, _Tenant, closed=True):
    """The arguments of `get_by_id` for a typed class."""


class _List(_Read, total=False):
    limit: int | None
    after: UUID | None
    offset: int | None
    sort: AnyDict | None


class ListOptions(_List, _Tenant, closed=True):
    """The arguments of `get` for a typed class."""


class _Filter(TypedDict, Generic[_Class], total=False):
    where: Where | AnyDict | Condition[_Class] | None
    exact: bool


class _Properties(TypedDict, Generic[_Class], total=False):
    properties: Sequence[str | Selectable[_Class]] | None


class _Pages(TypedDict, total=False):
    consistency_level: ConsistencyLevel | LevelName | str | None
    include: Sequence[str] | None
    batch_size: int | Literal["auto"]
    after: UUID | None


class FilteredPages(_Pages, _Filter[_Class], _Tenant, closed=True):
    """The arguments of `iterate` beside `properties`."""


class PageOptions(_Pages, _Filter[_Class], _Properties[_Class], _Tenant, closed=True):
    """The arguments of `iterate`."""


class _Batches(TypedDict, total=False):
    vectors: bool | Sequence[str] | None
    parallel: int
    batch_size: int
    consistency_level: ConsistencyLevel | LevelName | str | None
    resume: str | None
    progress: bool | None


class FilteredBatches(_Batches, _Filter[_Class], _Tenant, closed=True):
    """The arguments of `export` beside `properties`."""


class ExportOptions(_Batches, _Filter[_Class], _Properties[_Class], _Tenant, closed=True):
    """The arguments of `export`."""


# The same with a required tenant


class TenantReadOptions(_Read, _GivenTenant, closed=True):
    """`ReadOptions` for a multi-tenant class."""


class TenantListOptions(_List, _GivenTenant, closed=True):
    """`ListOptions` for a multi-tenant class."""


class TenantFilteredPages(_Pages, _Filter[_Class], _GivenTenant, closed=True):
    """`FilteredPages` for a multi-tenant class."""


class TenantPageOptions(_Pages, _Filter[_Class], _Properties[_Class], _GivenTenant, closed=True):
    """`PageOptions` for a multi-tenant class."""


class TenantFilteredBatches(_Batches, _Filter[_Class], _GivenTenant, closed=True):
    """`FilteredBatches` for a multi-tenant class."""


class TenantExportOptions(_Batches, _Filter[_Class], _Properties[_Class], _GivenTenant, closed=True):
    """`ExportOptions` for a multi-tenant class."""
