"""The keyword arguments that the overloads of `client.data_object` take as `**options`.

`tests/unit/data/test_call_options.py` compares them with the methods. The types that a signature names are closed,
because ty accepts any keyword for an open one. A closed type can't be extended, so their bases are open.
"""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Literal, Required

if TYPE_CHECKING:
    from collections.abc import Sequence

    from typing_extensions import TypedDict

    from weaviate.classes.expressions import Condition, Selectable, UseHasWordsOrFieldTokenization
    from weaviate.data.replication import ConsistencyLevel
    from weaviate.gql.argument_checker import Where
    from weaviate.types import UUID, AnyDict, VectorInput
else:

    class TypedDict:
        """A stand-in that takes `closed`, which `typing.TypedDict` refuses before Python 3.15."""

        def __init_subclass__(cls, **_options: bool) -> None:
            pass


class WriteOptions(TypedDict, total=False, closed=True):
    """The arguments of `create`, `update` and `replace` for an object of a typed class."""

    uuid: UUID | None
    vector: VectorInput | None
    consistency_level: ConsistencyLevel | str | None
    tenant: str | None


class _Read(TypedDict, total=False):
    node_name: str | None
    consistency_level: ConsistencyLevel | str | None
    tenant: str | None


class ReadOptions(_Read, closed=True):
    """The arguments of `get_by_id` for a typed class."""


class ListOptions(_Read, total=False, closed=True):
    """The arguments of `get` for a typed class."""

    limit: int | None
    after: UUID | None
    offset: int | None
    sort: AnyDict | None


class _Filter(TypedDict, total=False):
    where: Where | AnyDict | Condition[Any] | None
    exact: bool


class _ExactFilter(TypedDict, total=False):
    """The filter arguments with `exact=True`.

    With `exact=True`, `==` compares texts as whole values. So this type accepts `==` on any text property, even in a
    module that was generated with `--strict`.
    """

    where: Where | AnyDict | Condition[Any, UseHasWordsOrFieldTokenization] | None
    exact: Required[Literal[True]]


class _Properties(TypedDict, total=False):
    properties: Sequence[str | Selectable[Any]] | None


class _Pages(TypedDict, total=False):
    consistency_level: ConsistencyLevel | str | None
    tenant: str | None
    include: Sequence[str] | None
    batch_size: int | Literal["auto"]
    after: UUID | None


class FilteredPages(_Pages, _Filter, total=False, closed=True):
    """The arguments of `iterate` beside `properties`."""


class ExactPages(_Pages, _ExactFilter, total=False, closed=True):
    """The arguments of `iterate` with `exact=True`, beside `properties`."""


class PageOptions(_Pages, _Filter, _Properties, total=False, closed=True):
    """The arguments of `iterate`."""


class ExactPageOptions(_Pages, _ExactFilter, _Properties, total=False, closed=True):
    """The arguments of `iterate` with `exact=True`."""


class _Batches(TypedDict, total=False):
    vectors: bool | Sequence[str]
    tenant: str | None
    parallel: int
    batch_size: int
    consistency_level: ConsistencyLevel | str | None
    resume: str | None
    progress: bool | None


class FilteredBatches(_Batches, _Filter, total=False, closed=True):
    """The arguments of `export` beside `properties`."""


class ExactBatches(_Batches, _ExactFilter, total=False, closed=True):
    """The arguments of `export` with `exact=True`, beside `properties`."""


class ExportOptions(_Batches, _Filter, _Properties, total=False, closed=True):
    """The arguments of `export`."""


class ExactExportOptions(_Batches, _ExactFilter, _Properties, total=False, closed=True):
    """The arguments of `export` with `exact=True`."""
