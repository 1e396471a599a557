"""The clauses of queries by name, which return the type of `self` even if that is a `TypeVar`.

A clause reads its types through a protocol as the type of `self`, and there mypy replaces a `TypeVar` with its bound.
mypy does keep the `TypeVar` where a variable of a class has `Self` in its type. So for mypy, each clause is such a
variable. It returns `_Self | _Same`, in which `_Self` is `Never` and `_Same` is `Self`.
"""

# mypy: disable-error-code="override, misc, assignment"
# pyright: reportIncompatibleMethodOverride=false, reportRedeclaration=false, reportAttributeAccessIssue=false
# pyright: reportUnknownMemberType=false, reportUnknownVariableType=false

from typing import Never, Self, TypeAlias, TypeVar

from weaviate.classes.aggregate_clauses import AggregateClauses
from weaviate.classes.checked_clauses import GetClauses
from weaviate.types import JsonObject

_Same = TypeVar("_Same")
_Get: TypeAlias = GetClauses[JsonObject, str, Never, Never, Never, Never, Never, Never, Never, _Same]
_Aggregate: TypeAlias = AggregateClauses[JsonObject, str, Never, Never, Never, _Same]

MYPY = False  # mypy takes this name for True

if MYPY:
    class GetClausesByName(_Get[Never]):
        def __same__(self) -> Never: ...
        def __added__(self) -> Never: ...
        def __generated__(self) -> Never: ...
        def __reranked__(self) -> Never: ...
        def copy(self) -> Self: ...  # mypy knows `Self` only in a class that has it in a signature

        with_where = _Get[Self].with_where
        and_where = _Get[Self].and_where
        with_near_vector = _Get[Self].with_near_vector
        with_near_text = _Get[Self].with_near_text
        with_near_object = _Get[Self].with_near_object
        with_near_image = _Get[Self].with_near_image
        with_sort = _Get[Self].with_sort
        with_additional = _Get[Self].with_additional
        with_bm25 = _Get[Self].with_bm25
        with_hybrid = _Get[Self].with_hybrid
        with_ask = _Get[Self].with_ask
        with_rerank = _Get[Self].with_rerank
        with_group_by = _Get[Self].with_group_by
        with_generate = _Get[Self].with_generate
        with_argument = _Get[Self].with_argument

    class AggregateClausesByName(_Aggregate[Never]):
        def __same__(self) -> Never: ...
        def copy(self) -> Self: ...

        with_where = _Aggregate[Self].with_where
        and_where = _Aggregate[Self].and_where
        with_near_vector = _Aggregate[Self].with_near_vector
        with_near_text = _Aggregate[Self].with_near_text
        with_near_object = _Aggregate[Self].with_near_object
        with_near_image = _Aggregate[Self].with_near_image
        with_group_by_filter = _Aggregate[Self].with_group_by_filter
        with_bm25 = _Aggregate[Self].with_bm25
        with_hybrid = _Aggregate[Self].with_hybrid
        with_argument = _Aggregate[Self].with_argument

else:
    class GetClausesByName(_Get[Never]): ...
    class AggregateClausesByName(_Aggregate[Never]): ...
