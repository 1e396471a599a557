"""The types of the tables in a user's stub, which check the calls that have a class name in a string.

A method for objects, such as `client.data_object.create`, is a union of up to three callables. A call must fit all:

* The signature, `DataObjectCreate` in `generated/resources.pyi`, checks typed classes, enum values and all options.
* `AddTenantToCreate`, in the same file, checks only that a multi-tenant class has its tenant. A client with a
  default tenant lacks this member. It extends the check of `tenancy.pyi` to names.
* The table, `_Writes` in the stub, has a row for each class. A row checks only what belongs to that class, and takes
  anything for the other parameters. So a new option needs no new stub.

One of the three has the result, and the others return `NoResult`. A table starts with a row for decorators, and one for
all typed classes, so a checker tries no other for them. It ends with the rows for computed values and error messages.

ty and pyrefly check no names. They have the real overloads, and a union only where a table has the result.
"""

from collections.abc import AsyncIterator, Coroutine, Iterator
from os import PathLike
from typing import Any, TypeAlias, TypeVar

from weaviate.aio.query import AsyncAggregateBuilder, AsyncGetBuilder
from weaviate.classes._typing.by_checker import HasOwner
from weaviate.classes._typing.selections import Items, Owner, Tag
from weaviate.classes.record import Model
from weaviate.data.export import AsyncExport, Export
from weaviate.gql.aggregate import AggregateBuilder
from weaviate.gql.get import GetBuilder
from weaviate.types import JsonObject, PydanticModel

__all__ = [
    "AggregateBuilder",
    "AsyncAggregateBuilder",
    "AsyncExport",
    "AsyncGetBuilder",
    "AsyncIterator",
    "Awaited",
    "Export",
    "GetBuilder",
    "HasOwner",
    "Items",
    "Iterator",
    "JsonObject",
    "NoDict",
    "Owner",
    "Tag",
    "WithPages",
]

_T = TypeVar("_T")

Awaited: TypeAlias = Coroutine[Any, Any, _T]

class WithPages:
    """Turns on the rows for a read without a uuid."""

NoDict: TypeAlias = Model | PydanticModel | str | PathLike[str]
"""The objects of a write whose keys no table checks."""
